//! What lasts only as long as this process: which partners are in touch, and the keys that announcements are waiting for.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{oneshot, watch};
use tokio::time::{Instant, timeout_at};
use voting_core::crypto::PublicKey;
use voting_core::ids::ElectionId;
use voting_core::seams::Clock;
use voting_core::time::Timestamp;

/// A partner that is running sends its next request within this time, even after a failure.
const BETWEEN_VISITS: Duration = Duration::from_secs(3);

/// A key, or the partner's reason for making none.
pub(super) type KeyAnswer = Result<PublicKey, String>;

/// One partner's requests.
#[derive(Default)]
struct Visits {
    held: usize,
    last_ended: Option<(Instant, Timestamp)>,
}

/// A request to announce an election, while it waits for the partner's key.
struct Want {
    pairing: String,
    election: ElectionId,
    voters: u64,
    answer: oneshot::Sender<KeyAnswer>,
}

pub(super) struct Contacts {
    clock: Arc<dyn Clock>,
    started: Instant,
    visits: watch::Sender<BTreeMap<String, Visits>>,
    /// There are no more of them than open requests.
    wants: Mutex<Vec<Want>>,
    /// Ticks when a partner may have new work.
    pub(super) changed: watch::Sender<()>,
}

/// Shows that a partner is in touch, for as long as it is held.
#[must_use]
pub struct Visit {
    contacts: Arc<Contacts>,
    pairing: String,
}

impl Drop for Visit {
    fn drop(&mut self) {
        let ended = (Instant::now(), self.contacts.clock.now());
        self.contacts.visits.send_modify(|all| {
            if let Some(visits) = all.get_mut(&self.pairing) {
                *visits = Visits { held: visits.held.saturating_sub(1), last_ended: Some(ended) };
            }
        });
    }
}

/// Withdraws its want when the request ends, even if that is cut off.
struct Waiting<'a> {
    contacts: &'a Contacts,
    answer: oneshot::Receiver<KeyAnswer>,
}

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        self.answer.close();
        self.contacts.wants.lock().retain(|want| !want.answer.is_closed());
        self.contacts.changed.send_replace(());
    }
}

impl Contacts {
    pub(super) fn new(clock: Arc<dyn Clock>) -> Self {
        let (visits, changed) = (watch::Sender::new(BTreeMap::new()), watch::Sender::new(()));
        Self { clock, started: Instant::now(), visits, wants: Mutex::default(), changed }
    }

    pub(super) fn visit(self: &Arc<Self>, pairing: &str) -> Visit {
        self.visits.send_modify(|all| all.entry(pairing.to_owned()).or_default().held += 1);
        Visit { contacts: Arc::clone(self), pairing: pairing.to_owned() }
    }

    pub(super) fn forget(&self, pairing: &str) {
        self.visits.send_if_modified(|all| all.remove(pairing).is_some());
    }

    pub(super) fn presence(&self, pairing: &str) -> (bool, Option<Timestamp>) {
        match self.visits.borrow().get(pairing) {
            Some(Visits { held: 1.., .. }) => (true, Some(self.clock.now())),
            Some(Visits { last_ended: Some((instant, time)), .. }) => (instant.elapsed() < BETWEEN_VISITS, Some(*time)),
            _ => (false, None),
        }
    }

    /// Whether a partner is in touch. Just after this server has started, the partner gets the time that it needs to notice.
    pub(super) async fn is_reachable(&self, pairing: &str) -> bool {
        let mut visits = self.visits.subscribe();
        let has_come = async { visits.wait_for(|all| all.contains_key(pairing)).await.is_ok() };
        let _ = timeout_at(self.started + BETWEEN_VISITS, has_come).await;
        self.presence(pairing).0
    }

    /// Returns the partner's answer, unless it takes longer than `until`.
    pub(super) async fn ask_for_key(&self, pairing: &str, election: ElectionId, voters: u64, until: Instant) -> Option<KeyAnswer> {
        let (sender, answer) = oneshot::channel();
        let mut waiting = Waiting { contacts: self, answer };
        self.wants.lock().push(Want { pairing: pairing.to_owned(), election, voters, answer: sender });
        self.changed.send_replace(());
        timeout_at(until, &mut waiting.answer).await.ok().and_then(Result::ok)
    }

    pub(super) fn keys_wanted(&self, pairing: &str) -> BTreeMap<ElectionId, u64> {
        self.wants.lock().iter().filter(|want| want.pairing == pairing).map(|want| (want.election, want.voters)).collect()
    }

    pub(super) fn deliver_key(&self, pairing: &str, election: ElectionId, key: &KeyAnswer) {
        let mut wants = self.wants.lock();
        for want in wants.extract_if(.., |want| want.pairing == pairing && want.election == election) {
            let _ = want.answer.send(key.clone()); // its request may just have ended
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use voting_core::crypto::SigningKey;
    use voting_core::seams::ManualClock;

    use super::*;

    const ELECTION: ElectionId = ElectionId([7; 16]);

    fn contacts() -> Arc<Contacts> {
        Arc::new(Contacts::new(Arc::new(ManualClock::default())))
    }

    #[tokio::test(start_paused = true)]
    async fn a_partner_is_present_during_a_request_and_shortly_after() {
        let contacts = contacts();
        assert!(!contacts.is_reachable("a").await);
        let visit = contacts.visit("a");
        tokio::time::advance(BETWEEN_VISITS).await;
        assert!(contacts.is_reachable("a").await && !contacts.is_reachable("b").await);
        drop(visit);
        assert!(contacts.presence("a").0);
        tokio::time::advance(BETWEEN_VISITS).await;
        assert!(matches!(contacts.presence("a"), (false, Some(_))));
    }

    #[tokio::test(start_paused = true)]
    async fn only_the_partner_that_was_asked_answers_all_who_wait() {
        let (contacts, key) = (contacts(), SigningKey::from_seed([1; 32]).public());
        let ask = || contacts.ask_for_key("a", ELECTION, 5, Instant::now() + BETWEEN_VISITS);
        let answer = async {
            assert_eq!(contacts.keys_wanted("a"), BTreeMap::from([(ELECTION, 5)]));
            assert!(contacts.keys_wanted("b").is_empty());
            contacts.deliver_key("b", ELECTION, &Err("no".to_owned()));
            contacts.deliver_key("a", ELECTION, &Ok(key));
        };
        let (first, second, ()) = futures_util::future::join3(ask(), ask(), answer).await;
        assert_eq!((first, second), (Some(Ok(key)), Some(Ok(key))));

        assert_eq!(ask().await, None, "an answer is not kept");
        assert_eq!(ask().now_or_never(), None);
        assert!(contacts.keys_wanted("a").is_empty(), "a request that is cut off wants nothing");
    }
}
