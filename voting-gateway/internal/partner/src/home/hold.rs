//! Decides when a request about an election is answered.
//!
//! | news | is sent |
//! |---|---|
//! | ballots, voters' keys, arrivals and departures | together, at most five times a second |
//! | any other entry, an erasure | at once |
//! | a close, or the partner's mix | together with this server's own step, if that is quick |
//! | a corrected name or address | within a few seconds |

use std::time::Duration;

use tokio::time::{Instant, sleep_until, timeout_at};
use voting_cluster::Replica;
use voting_core::election::Phase;
use voting_core::entry::{Act, Entry};
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::HOME;

use super::Home;
use super::report::covers;
use crate::wire::{Follow, HOLD};

/// How long routine entries gather. Each answer costs the partner a signature, and both servers a write.
const GATHER: Duration = Duration::from_millis(200);
/// How often a held request looks at the roll, whose corrections are not on the ledger.
const LOOK_EVERY: Duration = Duration::from_secs(1);
/// The partner can do nothing before this server's step. Waiting for it saves a round trip, so this is about as long as one.
const STEP_WAIT: Duration = Duration::from_millis(50);

impl Home {
    /// Waits until there is news for a partner that has every entry up to `head`, or until its request is too old.
    pub(super) async fn hold(&self, pairing: &str, request: &Follow, head: Height, began: Instant) -> Result<(), Problem> {
        let (id, chain) = (request.election, self.ledgers.chains().of(request.election));
        let (mut heights, mut changes, mut look_at) = (chain.replica.heights(), self.partners.changes(), began);
        loop {
            let state = chain.replica.state();
            let Some(root) = state.election(id).cloned() else { return Ok(()) };
            let is_behind = request.digest != Some(root.digest());
            let is_urgent = (state.erased_at(id).is_some() && request.standing.erased_at.is_none())
                || (is_behind && !has_only_routine(&chain.replica, &root, head, state.height()));
            drop(state);
            let until = began + if is_behind { GATHER } else { HOLD };
            if is_urgent || Instant::now() >= until {
                return Ok(());
            }
            if !is_behind && Instant::now() >= look_at {
                if self.has_news_beside_ledger(pairing, &root, request).await? {
                    return Ok(());
                }
                look_at = Instant::now() + LOOK_EVERY;
            }
            let wake_at = if is_behind { until } else { until.min(look_at) };
            tokio::select! {
                Ok(()) = heights.changed() => {}
                Ok(()) = changes.changed() => look_at = began,
                () = sleep_until(wake_at) => {}
            }
        }
    }

    async fn has_news_beside_ledger(&self, pairing: &str, root: &ElectionState, request: &Follow) -> Result<bool, Problem> {
        let pairing = self.partners.pairing(pairing).await?;
        if !self.may_follow(&pairing, root).await? {
            return Ok(true);
        }
        let version = self.roll_version(&pairing, root, request).await?;
        Ok(version.is_some() && version != request.roll_version)
    }

    /// Waits a moment if the news is that this server must mix or decrypt.
    pub(super) async fn await_own_step(&self, request: &Follow) {
        let (id, chain) = (request.election, self.ledgers.chains().of(request.election));
        let (mut heights, until) = (chain.replica.heights(), Instant::now() + STEP_WAIT);
        let is_news = chain.replica.state().election(id).is_some_and(|root| request.digest != Some(root.digest()));
        while is_news && owes_step(&chain.replica.state(), id) {
            if !matches!(timeout_at(until, heights.changed()).await, Ok(Ok(()))) {
                break;
            }
        }
    }
}

/// Whether all of an election's entries after `head` can wait. If their blocks are no longer in memory, they have waited enough.
fn has_only_routine(replica: &Replica, root: &ElectionState, head: Height, last: Height) -> bool {
    let can_wait = |entry: &Entry| is_routine(entry) || entry.election().is_none_or(|id| !covers(root, id));
    (head.0 + 1..=last.0)
        .all(|height| replica.recent(Height(height)).is_some_and(|block| block.entries.iter().all(|it| can_wait(it.entry()))))
}

fn is_routine(entry: &Entry) -> bool {
    match entry {
        Entry::Cast(_) | Entry::Certify(_) | Entry::Replace(_) => true,
        Entry::Act(signed) => matches!(signed.content.act, Act::Attendance(_)),
        _ => false,
    }
}

fn owes_step(state: &LedgerState, id: ElectionId) -> bool {
    let Some(root) = state.election(id) else { return false };
    let mut closed = state.votes_of(root).chain([root]).filter(|one| one.phase() == Phase::Closed);
    closed.any(|one| one.duties().iter().any(|(trustee, _)| *trustee == HOME))
}
