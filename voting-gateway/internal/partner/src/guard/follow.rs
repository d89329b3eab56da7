//! The task that follows one election: it reports to home, and takes in what home answers.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tracing::{debug, warn};
use voting_api::codes::Code;
use voting_api::{GuardAlarmKind, GuardWait};
use voting_core::codec::Canonical as _;
use voting_core::election::Phase;
use voting_core::ids::{Digest, ElectionId};
use voting_gateway_base::problem::Problem;

use super::alarms::Alarm;
use super::failure::{Failure, RETRY_MAX, RETRY_MIN};
use super::fork::Mark;
use super::history::History;
use super::record::{Guarded, HISTORY_PREFIX, HomeRecord, history_name};
use super::remote::Remote;
use super::roll::Voters;
use super::sums::Forecast;
use super::{Followed, Guard};
use crate::wire::{self, Blocks, Bytes, Follow, MAX_REQUEST_BYTES, MAX_VOTERS, Roll, Update};

/// The pause after an answer that cannot be used. The next one may mean replaying the whole history.
const UNUSABLE_PAUSE: Duration = Duration::from_secs(10);
/// How often a count looks whether this server's own copy or clock lets it go ahead. Home cannot tell it that.
const LOOK_AGAIN: Duration = Duration::from_secs(1);
/// The entries and statements in one request. They leave room for base64 and the rest.
const SENT_BYTES: usize = MAX_REQUEST_BYTES / 2;
/// A pass is shown on pages and in mails.
const MAX_PASS_BYTES: usize = 64;

pub(super) struct Following {
    pub(super) guard: Arc<Guard>,
    remote: Arc<Remote>,
    pub(super) id: ElectionId,
    wake: Arc<Notify>,
    /// What home shows now. That is the history which the record names, or a rival of it.
    pub(super) history: Option<History>,
    /// While it is a rival, the blocks of the former.
    pub(super) own_marks: Vec<Mark>,
    pub(super) voters: Voters,
    pub(super) forecast: Option<Forecast>,
    /// A roll that home has sent and that is not taken yet, with its version.
    pub(super) offered: Option<(Digest, Roll)>,
    /// Steps as a trustee that are still to be sent.
    pub(super) outbox: VecDeque<Bytes>,
    /// The statements that home has, by the digest of their states.
    reported: BTreeMap<ElectionId, Digest>,
    /// Whether home has answered since the task began. It may have news of an election that seemed to be over.
    has_heard: bool,
}

enum Next {
    Again,
    After(Duration),
    /// After a long pause, or as soon as the record is changed.
    AwaitingAdministrator,
    Done,
}

impl Following {
    pub(super) fn new(guard: Arc<Guard>, remote: Arc<Remote>, id: ElectionId) -> Self {
        let followed = Followed::default();
        let wake = Arc::clone(&followed.wake);
        guard.followed.lock().insert(id, followed);
        Self {
            guard,
            remote,
            id,
            wake,
            history: None,
            own_marks: Vec::new(),
            voters: Voters::default(),
            forecast: None,
            offered: None,
            outbox: VecDeque::new(),
            reported: BTreeMap::new(),
            has_heard: false,
        }
    }

    /// Runs until the election is over, and home knows all that there is to say about it.
    pub(super) async fn run(mut self) {
        let mut retry = RETRY_MIN;
        loop {
            let pause = match self.round().await {
                Ok(Next::Again) => {
                    retry = RETRY_MIN;
                    continue;
                }
                Ok(Next::After(pause)) => pause,
                Ok(Next::AwaitingAdministrator) => {
                    timeout(UNUSABLE_PAUSE, self.wake.notified()).await.ok();
                    Duration::ZERO
                }
                Ok(Next::Done) => return,
                Err(Failure::Here(problem)) if problem.is(Code::UnknownElection) || problem.is(Code::UnknownPairing) => return,
                Err(Failure::Here(problem)) => {
                    warn!(election = %self.id, ?problem, "a guarded election could not be followed; it will be tried again");
                    self.history = None;
                    RETRY_MAX
                }
                // The link reports it.
                Err(Failure::Home(error)) => {
                    debug!(election = %self.id, %error, "home has not answered");
                    self.reported.clear();
                    retry = (retry * 2).min(RETRY_MAX);
                    retry
                }
            };
            // Steps are worked out anew from what home turns out to have.
            self.outbox.clear();
            self.has_heard = false;
            sleep(pause).await;
        }
    }

    async fn round(&mut self) -> Result<Next, Failure> {
        let record = self.guard.storage.election(self.id).await?;
        let home = self.guard.storage.home(&record.home).await?;
        if record.erased_at.is_some() {
            self.voters = Voters::default();
        }
        if self.history.is_none()
            && let Some(branch) = &record.branch
        {
            self.voters = Voters::load(&self.guard.storage, self.id, record.roll.stored).await?;
            self.history = Some(History::load(&self.guard.storage, self.id, home.genesis.digest(), branch).await?);
        }
        // After a pause, the history may be long out of date, and alarms about home's answers must not be lifted.
        let record = if self.has_heard { self.judge(&home, record).await? } else { record };
        self.note_trouble(&home, &record);
        // An election that has gone back to its draft would keep the pairing from ending.
        if self.has_heard && home.is_ending && record.branch.is_some() && record.phase == Phase::Draft {
            return Ok(self.mind_absence(&home, &record).await?);
        }

        let (request, asked_at) = (self.request(&record), Instant::now());
        let waits_here = matches!(record.waits_for, Some(GuardWait::Copy | GuardWait::Deadline));
        let answer: wire::Followed = tokio::select! {
            answer = self.remote.ask(wire::FOLLOW, &request) => answer?,
            () = self.wake.notified(), if request.may_hold => return Ok(Next::Again),
            () = sleep(LOOK_AGAIN), if request.may_hold && waits_here => return Ok(Next::Again),
        };
        let Some(update) = answer else { return Ok(self.mind_absence(&home, &record).await?) };
        self.has_heard = true;
        self.reported.extend(request.statements.keys().filter_map(|id| Some((*id, record.statements.get(id)?.of))));
        let knows_of_erasure = !update.is_erased || record.is_erasure_due || record.erased_at.is_some();
        let is_last = request.is_done && update.blocks.is_none() && knows_of_erasure;
        if is_last && self.settle(&record).await? {
            return Ok(Next::Done);
        }
        // A home that never holds a request must not keep a core busy.
        if request.may_hold && update.blocks.as_ref().is_none_or(|blocks| blocks.frames.0.is_empty()) && update.roll.is_none() {
            sleep_until(asked_at + RETRY_MIN).await;
        }
        Ok(self.take(&home, &record, update).await?)
    }

    fn request(&mut self, record: &Guarded) -> Follow {
        let mut room = SENT_BYTES;
        let mut fits = |bytes: usize| room.checked_sub(bytes).inspect(|left| room = *left).is_some();
        let sent = self.outbox.iter().take_while(|entry| fits(entry.0.len())).count();
        let entries: Vec<_> = self.outbox.drain(..sent).collect();
        let unreported = record.statements.iter().filter(|(id, statement)| self.reported.get(id) != Some(&statement.of));
        let statements = unreported.filter(|(_, statement)| fits(statement.note.len()));
        let digest = self.history.as_ref().and_then(History::digest);
        let is_done = record.is_over && self.has_heard && digest.is_some();
        Follow {
            election: self.id,
            head: self.history.as_ref().and_then(History::head),
            digest,
            roll_version: self.offered.as_ref().map(|(version, _)| *version).or(record.roll.version),
            may_hold: self.has_heard && !is_done && entries.is_empty(),
            entries,
            statements: statements.map(|(id, statement)| (*id, statement.note.clone())).collect(),
            standing: record.standing(),
            is_done,
        }
    }

    async fn take(&mut self, home: &HomeRecord, record: &Guarded, update: Update) -> Result<Next, Problem> {
        let Update { blocks, roll_version, roll, pass, units, is_erased, refusal } = update;
        // Home answers at once until it hears that this server has erased too.
        if is_erased && record.is_erasure_due && record.erased_at.is_none() && blocks.is_none() {
            sleep(LOOK_AGAIN).await;
        }
        let pass = pass.map(|pass| pass.chars().filter(char::is_ascii_alphanumeric).take(MAX_PASS_BYTES).collect::<String>());
        let describe = |record: &mut Guarded| {
            // Otherwise home could hide a page that has an alarm on it.
            if !record.is_announced {
                record.pass.clone_from(&pass);
            }
            record.is_erasure_due |= is_erased;
            record.units = if units.is_known() { units } else { record.units };
        };
        self.guard.storage.change(self.id, describe).await?;
        // Late additions may take a roll beyond the size for which a key is made.
        if roll.as_ref().is_some_and(|roll| roll.voters.len() as u64 > 2 * MAX_VOTERS) {
            return self.refuse("its roll is too large").await;
        }
        if let Some(offered) = roll_version.zip(roll) {
            self.offered = Some(offered);
        }
        if let Some(blocks) = blocks
            && let Err(reason) = self.take_blocks(home, record, blocks).await?
        {
            return self.refuse(&reason).await;
        }
        let Some(refusal) = refusal else { return Ok(Next::Again) };
        debug!(election = %self.id, refusal, "home has not recorded a step");
        Ok(Next::After(RETRY_MAX / 4))
    }

    async fn refuse(&self, reason: &str) -> Result<Next, Problem> {
        warn!(election = %self.id, reason, "the history of a guarded election does not verify");
        let cause: String = reason.chars().filter(|letter| !letter.is_control()).take(300).collect();
        self.raise(Alarm::new(GuardAlarmKind::InvalidHistory, b"", self.guard.clock.now()).because(&cause).passing(true)).await?;
        Ok(Next::After(UNUSABLE_PAUSE))
    }

    /// Verifies blocks, and stores them. The inner error says why they cannot be taken, and leaves no history in memory.
    async fn take_blocks(&mut self, home: &HomeRecord, record: &Guarded, blocks: Blocks) -> Result<Result<(), String>, Problem> {
        let (storage, Blocks { is_from_start, opening, frames, path }) = (self.guard.storage.clone(), blocks);
        let genesis = home.genesis.digest();
        let before = match self.history.take() {
            Some(history) if !is_from_start && history.opening.to_canonical() == opening.0 => Ok(history),
            // The authorities have changed, and a replay must know of that from its start.
            Some(history) if !is_from_start => {
                let stored = Arc::new(storage.parts(self.id, &history_name(history.number), Some(history.parts)).await?);
                match History::begin(self.id, genesis, &opening, history.number) {
                    Ok(begun) => begun.extend(stored, None).await.map(|again| again.with_parts(history.parts)),
                    refused => refused,
                }
            }
            former => {
                self.outbox.clear();
                if let Some((former, own)) = former.zip(record.branch.as_ref()).filter(|(former, own)| former.number == own.number)
                {
                    self.own_marks = former.seen.marks.into_iter().filter(|mark| mark.height <= own.head.height).collect();
                }
                let number = record.branch.as_ref().map_or(0, |own| own.number + 1);
                storage.delete_data(self.id, &format!("{}:", history_name(number))).await?;
                History::begin(self.id, genesis, &opening, number)
            }
        };
        let frames = Arc::new(frames.0);
        let after = match before {
            Ok(_) if frames.is_empty() && path.is_none() => Err("an answer has neither blocks nor an end".to_owned()),
            Ok(before) => before.extend(Arc::clone(&frames), path).await,
            refused => refused,
        };
        let after = match after {
            Ok(after) => after,
            Err(reason) => return Ok(Err(reason)),
        };
        if !self.guard.has_room_for(home, self.id, after.bytes).await? {
            return Ok(Err("the partner has no room for more of this server's elections".to_owned()));
        }
        let parts = storage.put_parts(self.id, &history_name(after.number), after.parts, &frames).await?;
        self.history = Some(after.with_parts(parts));
        Ok(Ok(()))
    }

    /// Deals with an election that home does not know, or that no longer names this server.
    async fn mind_absence(&self, home: &HomeRecord, record: &Guarded) -> Result<Next, Problem> {
        if !record.is_announced {
            // The key stays for a while, because home may be asking for it again right now.
            let forget = |record: &mut Guarded| {
                let fresh = Guarded::new(record.id, &record.home, record.created_at, record.known_restore);
                *record = Guarded { key: record.key, sealed_key: record.sealed_key.take(), ..fresh };
            };
            self.guard.storage.change(self.id, forget).await?;
            self.guard.storage.delete_data(self.id, "").await?;
            return Ok(Next::Done);
        }
        if record.is_over {
            return Ok(if self.settle(record).await? { Next::Done } else { Next::After(RETRY_MIN) });
        }
        // The link follows it again if home ever lists it.
        if record.is_given_up() {
            return Ok(Next::Done);
        }
        let now = self.guard.clock.now();
        let alarm = if home.is_ending { Alarm::new(GuardAlarmKind::Vanished, b"", now) } else { record.absence(now) };
        let record = self.guard.storage.change(self.id, |record| record.alarms.supersede(&alarm)).await?;
        self.note_trouble(home, &record);
        Ok(if home.is_ending { Next::Done } else { Next::AwaitingAdministrator })
    }

    /// Notes that home has heard the last word. Returns false if the record has changed since it was `reported`.
    async fn settle(&self, reported: &Guarded) -> Result<bool, Problem> {
        self.guard.to_report.lock().remove(&(reported.home.clone(), self.id));
        let record =
            self.guard.storage.change(self.id, |record| record.is_settled = record.standing() == reported.standing()).await?;
        // A rival history is of no more use.
        if record.is_settled && self.history.as_ref().map(|history| history.number) != record.branch.as_ref().map(|own| own.number)
        {
            self.guard.storage.delete_data_except(self.id, HISTORY_PREFIX, &record.history_names()).await?;
        }
        Ok(record.is_settled)
    }

    async fn raise(&self, alarm: Alarm) -> Result<(), Problem> {
        self.guard.storage.change(self.id, |record| record.alarms.raise(&alarm)).await.map(drop)
    }

    fn note_trouble(&self, home: &HomeRecord, record: &Guarded) {
        let waits = "The count waits until the continuous copy of this server works again.";
        let detail = record.alarms.stopping().or_else(|| record.alarms.undecided()).map(|alarm| alarm.detail.as_str());
        let detail = detail.or_else(|| (record.waits_for == Some(GuardWait::Copy)).then_some(waits));
        if let Some(followed) = self.guard.followed.lock().get_mut(&self.id) {
            followed.trouble = detail.map(|detail| format!("This server guards “{}” for {}. {detail}", record.title, home.name));
        }
    }
}

impl Drop for Following {
    fn drop(&mut self) {
        let ended = self.guard.followed.lock().remove(&self.id);
        // Most people look at a result soon after it is out.
        if let Some(replayed) = ended.and_then(|followed| followed.replayed) {
            self.guard.recent.keep(replayed);
        }
    }
}
