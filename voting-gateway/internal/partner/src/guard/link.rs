//! The connection to one home: it learns which elections to follow, and hands over new keys.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use tokio::task::{AbortHandle, JoinSet};
use tokio::time::{Instant, sleep, sleep_until};
use tracing::{info, warn};
use voting_api::codes::Code;
use voting_core::ids::{Digest, ElectionId};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::Guard;
use super::failure::{Failure, RETRY_MAX, RETRY_MIN};
use super::follow::Following;
use super::keys::MAX_RUNNING;
use super::record::{Guarded, HomeRecord};
use super::remote::Remote;
use crate::wire::{self, KeyAnswer, Watch, Work};

const COPY_LOOK_EVERY: Duration = Duration::from_millis(500);
/// A home may restart without its partner's administrator getting a mail.
const AWAY_GRACE: Duration = Duration::from_mins(2);
/// The pause of an ending pairing that waits for objections. Home takes a longer one for an absence.
const ENDING_PAUSE: Duration = Duration::from_secs(2);
/// The keys that one answer can ask for. Each waits for the continuous copy.
const MAX_KEYS_WANTED: usize = 5;

/// How the contact with a home stands.
#[derive(Debug, Clone, Default)]
pub(super) struct Contact {
    pub(super) last_seen_at: Option<Timestamp>,
    /// Why the last request failed, as a sentence.
    pub(super) problem: Option<String>,
    /// Since when requests fail, if an election needs them.
    missed_since: Option<Instant>,
}

impl Contact {
    pub(super) const fn is_present(&self) -> bool {
        self.last_seen_at.is_some() && self.problem.is_none()
    }

    pub(super) fn trouble(&self) -> Option<String> {
        self.problem.clone().filter(|_| self.missed_since.is_some_and(|since| since.elapsed() >= AWAY_GRACE))
    }
}

struct Link {
    guard: Arc<Guard>,
    id: String,
    /// Home's address, and the connections to it.
    remote: Option<(String, Arc<Remote>)>,
    keys: BTreeMap<ElectionId, KeyAnswer>,
    seen: Option<Digest>,
    tasks: JoinSet<()>,
    running: BTreeMap<ElectionId, AbortHandle>,
}

impl Guard {
    /// Keeps in touch with a home until the pairing has ended.
    pub(super) async fn keep_link(self: Arc<Self>, id: String) {
        let mut changed = self.changed.subscribe();
        let mut link = Link {
            guard: self,
            id,
            remote: None,
            keys: BTreeMap::new(),
            seen: None,
            tasks: JoinSet::new(),
            running: BTreeMap::new(),
        };
        let mut pause = RETRY_MIN;
        loop {
            changed.mark_unchanged();
            let home = match link.guard.storage.home(&link.id).await {
                Ok(home) if home.ended_at.is_none() => home,
                Err(problem) if !problem.is(Code::UnknownPairing) => {
                    sleep(RETRY_MAX).await;
                    continue;
                }
                _ => break,
            };
            match link.round(&home, &mut changed).await {
                Ok(()) => pause = RETRY_MIN,
                Err(failure) => {
                    link.note_failure(&home, failure).await;
                    sleep(pause).await;
                    pause = (pause * 2).min(RETRY_MAX);
                }
            }
        }
        link.guard.contacts.lock().remove(&link.id);
    }

    /// Returns once home's knowledge of the continuous copy is out of date, as it is just after a start.
    async fn copy_differs_from(&self, reported: bool) {
        while self.has_copy() == reported {
            sleep(COPY_LOOK_EVERY).await;
        }
    }

    pub(super) fn contact_with(&self, home: &str) -> Contact {
        self.contacts.lock().get(home).cloned().unwrap_or_default()
    }
}

impl Link {
    async fn round(&mut self, home: &HomeRecord, changed: &mut tokio::sync::watch::Receiver<()>) -> Result<(), Failure> {
        let remote = self.connect(home).await?;
        self.follow_those_with_news(home, &remote);
        let request = self.request(home);
        let asked_at = Instant::now();
        let work: Work = tokio::select! {
            work = remote.ask(wire::WATCH, &request) => work?,
            _ = changed.changed() => return Ok(()),
            () = self.guard.copy_differs_from(request.has_copy) => return Ok(()),
        };
        self.note_answer();
        let home = self.guard.storage.change_home(&self.id, |home| take_over(home, &work)).await?;
        // A home that never holds a request must not keep a core busy.
        let is_news = std::mem::replace(&mut self.seen, work.version) != work.version;
        if !is_news {
            sleep_until(asked_at + RETRY_MIN).await;
        }
        if home.is_confirmed {
            for id in work.elections.iter().take(2 * MAX_RUNNING) {
                self.follow_listed(&home, &remote, *id, is_news).await?;
            }
        }
        // A refusal is not kept, so that the next announcement is judged anew.
        self.keys.clear();
        for (id, voters) in work.keys_wanted.iter().take(MAX_KEYS_WANTED) {
            self.keys.insert(*id, self.guard.answer_for_key(&home, *id, *voters).await?);
        }
        if home.is_ending && work.is_ending && work.elections.is_empty() && self.is_idle() {
            if self.guard.owes_any_members(&home).await? {
                sleep(ENDING_PAUSE).await;
                return Ok(());
            }
            self.end().await?;
            let _: Result<Work, _> = remote.ask(wire::WATCH, &Watch { has_ended: true, seen: None, ..self.request(&home) }).await;
        }
        Ok(())
    }

    fn request(&self, home: &HomeRecord) -> Watch {
        Watch { keys: self.keys.clone(), seen: self.seen, ..self.guard.state_for(home) }
    }

    /// At the first call, and after home has moved, it takes up the unsettled elections.
    async fn connect(&mut self, home: &HomeRecord) -> Result<Arc<Remote>, Failure> {
        if let Some((_, remote)) = self.remote.as_ref().filter(|(url, _)| *url == home.url) {
            return Ok(Arc::clone(remote));
        }
        self.tasks.shutdown().await;
        let guard = &self.guard;
        let key = guard.open_key(&home.id, &home.sealed_key).ok_or_else(|| Problem::internal("a pairing has other keys"))?;
        let remote = Arc::new(Remote::new(&home.url, home.genesis.clone(), key, guard.allows_private()));
        let is_unsettled = |record: &Guarded| record.home == home.id && record.branch.is_some() && !record.is_settled;
        let unsettled = guard.storage.elections(is_unsettled).await?;
        guard.to_report.lock().extend(unsettled.into_iter().map(|record| (record.home, record.id)));
        self.remote = Some((home.url.clone(), Arc::clone(&remote)));
        Ok(remote)
    }

    fn follow_those_with_news(&mut self, home: &HomeRecord, remote: &Arc<Remote>) {
        self.forget_finished();
        let is_due = |(of, id): &(String, ElectionId)| *of == home.id && !self.running.contains_key(id);
        let due: BTreeSet<_> = self.guard.to_report.lock().extract_if(.., is_due).collect();
        due.into_iter().for_each(|(_, id)| self.follow(remote, id));
    }

    async fn follow_listed(
        &mut self,
        home: &HomeRecord,
        remote: &Arc<Remote>,
        id: ElectionId,
        is_news: bool,
    ) -> Result<(), Problem> {
        self.forget_finished();
        if self.running.contains_key(&id) || self.running.len() >= 2 * MAX_RUNNING {
            return Ok(());
        }
        let guard = &self.guard;
        match guard.storage.find(id).await? {
            Some(record) if record.home != home.id => return Ok(()),
            // Home lists it until this server has erased it too, which may take weeks.
            Some(record) if !is_news && record.is_settled && record.is_erasure_due && record.erased_at.is_none() => return Ok(()),
            Some(_) => {}
            None if guard.lack_of_room(home).await?.is_some() => return Ok(()),
            // Following it is the way to say that the key is missing.
            None => {
                guard.storage.insert_election(&Guarded::new(id, &home.id, guard.clock.now(), guard.own_restore().await?)).await?
            }
        }
        self.follow(remote, id);
        Ok(())
    }

    fn follow(&mut self, remote: &Arc<Remote>, id: ElectionId) {
        let following = Following::new(Arc::clone(&self.guard), Arc::clone(remote), id);
        self.running.insert(id, self.tasks.spawn(following.run()));
    }

    fn forget_finished(&mut self) {
        while self.tasks.try_join_next().is_some() {}
        self.running.retain(|_, task| !task.is_finished());
    }

    fn is_idle(&mut self) -> bool {
        self.forget_finished();
        self.running.is_empty()
    }

    async fn end(&mut self) -> Result<(), Problem> {
        self.tasks.shutdown().await;
        let (guard, now) = (&self.guard, self.guard.clock.now());
        for record in guard.storage.elections(|record| record.home == self.id && record.erased_at.is_none()).await? {
            guard.erase(record.id).await?;
        }
        let end = |home: &mut HomeRecord| {
            home.ended_at = Some(now);
            Ok(())
        };
        guard.storage.change_home(&self.id, end).await?;
        info!(pairing = self.id, "a pairing has ended");
        Ok(())
    }

    fn note_answer(&self) {
        let contact = Contact { last_seen_at: Some(self.guard.clock.now()), problem: None, missed_since: None };
        if self.guard.contacts.lock().insert(self.id.clone(), contact).is_some_and(|before| before.problem.is_some()) {
            info!(pairing = self.id, "the server that this one guards is back");
        }
    }

    async fn note_failure(&mut self, home: &HomeRecord, failure: Failure) {
        self.seen = None;
        let error = match failure {
            Failure::Home(error) => error,
            Failure::Here(problem) => return warn!(pairing = self.id, ?problem, "a pairing could not be attended to"),
        };
        let is_needed =
            |record: &Guarded| record.home == home.id && record.branch.is_some() && !record.is_over && !record.is_given_up();
        // A home that is gone cannot agree to the end, and none of its elections is left to strand.
        if home.is_ending
            && self.guard.storage.elections(is_needed).await.is_ok_and(|needed| needed.is_empty())
            && self.guard.owes_any_members(home).await.is_ok_and(|owes| !owes)
            && self.end().await.is_ok()
        {
            return;
        }
        let is_idle = self.is_idle();
        let mut contacts = self.guard.contacts.lock();
        let contact = contacts.entry(self.id.clone()).or_default();
        if contact.problem.replace(format!("This server guards {} at {}, but {error}.", home.name, home.url)).is_none() {
            warn!(pairing = self.id, %error, "the server that this one guards is out of reach");
        }
        contact.missed_since = if is_idle { None } else { contact.missed_since.or_else(|| Some(Instant::now())) };
    }
}

fn take_over(home: &mut HomeRecord, work: &Work) -> Result<(), Problem> {
    home.is_confirmed_there = work.is_confirmed;
    home.is_ending |= work.is_ending;
    home.shares_addresses = work.shares_addresses;
    home.decrypts_second = work.decrypts_second;
    Ok(())
}
