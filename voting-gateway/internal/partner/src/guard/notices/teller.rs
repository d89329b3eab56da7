//! The task that looks at an election whenever somebody may be due a mail about it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::Notify;
use tokio::time::{Instant, sleep, sleep_until};
use tracing::warn;
use voting_api::Scrutineer;
use voting_core::ids::{Digest, ElectionId};
use voting_gateway_base::panics::caught;
use voting_gateway_base::problem::Problem;

use super::Next;
use super::desk::{Desk, State};
use super::due::{Stage, closed_votes};
use super::list::List;
use super::members::Progress;
use crate::guard::Guard;

/// The wait for room in the mail queue.
const SOON: Duration = Duration::from_secs(1);
/// The wait for anything else: a time to pass, or the store to answer.
const LATER: Duration = Duration::from_secs(5);

/// A list, after its election and version.
type RecentList = ((ElectionId, Digest), Arc<List>);

/// What the notices keep in memory.
#[derive(Default)]
pub(crate) struct Notices {
    /// When to look at each election.
    due: Mutex<BTreeMap<ElectionId, Instant>>,
    woken: Notify,
    /// Held by the one [`Desk`] that is open. An approval spans elections, so they share it.
    pub(super) desk: tokio::sync::Mutex<()>,
    /// The last one read comes first.
    pub(super) lists: Mutex<VecDeque<RecentList>>,
}

impl Notices {
    fn look(&self, id: ElectionId, next: Next) {
        let at = match next {
            Next::Now => Instant::now(),
            Next::Soon => Instant::now() + SOON,
            Next::Later => Instant::now() + LATER,
            Next::Idle => return,
        };
        self.due.lock().entry(id).and_modify(|due| *due = at.min(*due)).or_insert(at);
        self.woken.notify_one();
    }

    fn take_due(&self) -> Vec<ElectionId> {
        let now = Instant::now();
        self.due.lock().extract_if(.., |_, at| *at <= now).map(|(id, _)| id).collect()
    }

    fn next_due(&self) -> Option<Instant> {
        self.due.lock().values().min().copied()
    }
}

impl Guard {
    /// Has the teller look at an election.
    pub(in crate::guard) fn wake_notices(&self, id: ElectionId) {
        self.notices.look(id, Next::Now);
    }

    /// Queues the mails that are due, for ever.
    pub(in crate::guard) async fn keep_telling(&self) {
        let mut teller = Teller { guard: self, scrutineers: BTreeMap::new(), progress: BTreeMap::new() };
        let mut changed = self.changed.subscribe();
        changed.mark_changed();
        loop {
            let next = self.notices.next_due();
            let has_changed = tokio::select! {
                biased;
                Ok(()) = changed.changed() => true,
                () = self.notices.woken.notified() => false,
                () = sleep_until(next.unwrap_or_else(Instant::now)), if next.is_some() => false,
            };
            if has_changed && let Err(problem) = teller.mind_scrutineers().await {
                warn!(?problem, "the notices of guarded elections could not be resumed; it will be tried again");
                changed.mark_changed();
                sleep(LATER).await;
            }
            for id in self.notices.take_due() {
                let next = caught(teller.attend(id)).await.unwrap_or_else(|| Err(Problem::internal("a notice cannot be written")));
                if let Err(problem) = &next {
                    warn!(election = %id, ?problem, "notices could not be queued; it will be tried again");
                }
                self.notices.look(id, next.unwrap_or(Next::Later));
            }
            // The links to the homes share this task.
            tokio::task::yield_now().await;
        }
    }
}

struct Teller<'a> {
    guard: &'a Guard,
    /// By the id of the pairing.
    scrutineers: BTreeMap<String, Scrutineer>,
    progress: BTreeMap<ElectionId, Progress>,
}

impl Teller<'_> {
    /// Wakes the elections of each home that has a new scrutineer. After a start, that is every home that has one.
    async fn mind_scrutineers(&mut self) -> Result<(), Problem> {
        let storage = &self.guard.storage;
        let now: BTreeMap<_, _> = storage.homes().await?.into_iter().filter_map(|home| Some((home.id, home.scrutineer?))).collect();
        if now != self.scrutineers {
            let is_new = |home: &String| now.get(home) != self.scrutineers.get(home);
            for record in storage.elections(|record| record.erased_at.is_none() && is_new(&record.home)).await? {
                self.guard.wake_notices(record.id);
            }
        }
        self.scrutineers = now;
        Ok(())
    }

    async fn attend(&mut self, id: ElectionId) -> Result<Next, Problem> {
        let next = self.tell(id).await?;
        Ok(next.min(self.guard.erase_when_due(id).await?))
    }

    async fn tell(&mut self, id: ElectionId) -> Result<Next, Problem> {
        // It is put back only after a success, so that nobody is skipped.
        let (guard, before) = (self.guard, self.progress.remove(&id));
        if State::load(guard, id).await?.offered.is_none() {
            return Ok(Next::Idle);
        }
        let Some(mut desk) = Desk::open(guard, id).await?.filter(|desk| desk.record.is_announced) else { return Ok(Next::Idle) };
        desk.publish_standing().await?;
        let next = desk.tell_scrutineer().await?;
        let (record, state) = (desk.record.clone(), desk.state.clone());
        // A replay may take long.
        drop(desk);
        let Some((branch, version)) = record.branch.as_ref().zip(state.approved) else { return Ok(next) };
        if state.finished == Some((branch.number, version)) {
            return Ok(next);
        }
        let replayed = match before.as_ref().filter(|before| before.replayed.branch == *branch) {
            Some(before) => Arc::clone(&before.replayed),
            None => guard.replayed(&record).await?,
        };
        let Some(mut desk) = Desk::open(guard, id).await?.filter(|desk| desk.home.scrutineer.is_some()) else { return Ok(next) };
        let Some(version) = desk.state.approved else { return Ok(next) };
        let stored = desk.state.clone();
        let mut stage = Stage::of(&replayed);
        if stage == Stage::Running {
            stage = desk.state.interim.advance(replayed.branch.number, closed_votes(&replayed), guard.clock.now());
        }
        let of_clock = if !stage.has_ended() && desk.state.interim.is_waiting() { Next::Later } else { Next::Idle };
        let mut progress = Progress::after(before, &desk, replayed, stage, version).await?;
        let of_members = progress.tell(&desk).await?.min(progress.count(&mut desk).await?);
        let is_finished = of_members == Next::Idle && progress.replayed.is_over();
        if is_finished {
            desk.state.finished = Some((progress.replayed.branch.number, version));
        }
        if desk.state != stored {
            desk.save(Vec::new()).await?;
            desk.publish_standing().await?;
        }
        if !is_finished {
            self.progress.insert(id, progress);
        }
        Ok(next.min(of_members).min(of_clock))
    }
}
