//! Background task: the coordinator asks to become the consensus leader.
//!
//! A lease outside consensus chooses the coordinator ([`crate::leadership`]). Under the elected leader policy, it submits a
//! [`PreferLeader`] entry, and repeats it when the term nears its end or it was skipped. The ledger's rules decide the outcome,
//! so a wrong or second coordinator costs at most one skipped view.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tracing::{debug, info};
use voting_core::crypto::SigningKey;
use voting_core::entry::Entry;
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::AuthorityIndex;
use voting_core::preference::{PreferLeader, Preference};

use super::{NodeStatus, Shared, intake};
use crate::leadership::Leading;
use crate::replica::EntryStatus;

/// The requested term: several seconds of blocks under load, so a dead coordinator's term soon ends.
const TERM_VIEWS: u32 = 10_000;
/// How often the coordinator checks whether it leads.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The request is repeated if it is not final within this time.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);

/// Requests the lead whenever this authority coordinates but does not lead. Ends when the candidacy is dropped.
pub(super) async fn run(shared: Arc<Shared>, status: watch::Receiver<NodeStatus>, mut leading: watch::Receiver<Leading>) {
    while leading.wait_for(|now| now.token.is_some()).await.is_ok() {
        let state = shared.replica.state();
        let last = state.preference();
        let may_ask = last.is_none_or(|last| last.next_at() <= state.timestamp());
        let seat = shared.seat();
        let me = seat.me.filter(|_| seat.epoch.leader == LeaderPolicy::Elected);
        // A preference from an earlier epoch is void.
        let in_force = last.filter(|last| last.height >= seat.first);
        if may_ask && me.is_some_and(|me| needs_lead(in_force, me, *status.borrow())) {
            request_lead(&shared, &seat.key, last).await;
        }
        if let Ok(Err(_)) = tokio::time::timeout(POLL_INTERVAL, leading.changed()).await {
            return;
        }
    }
}

/// Whether another authority leads, or more than half of this one's term is over.
fn needs_lead(last: Option<Preference>, me: AuthorityIndex, now: NodeStatus) -> bool {
    let mine = last.filter(|last| last.leader == me && now.leader == me);
    mine.is_none_or(|last| last.until.0.saturating_sub(now.view.0) < u64::from(TERM_VIEWS) / 2)
}

async fn request_lead(shared: &Shared, key: &SigningKey, last: Option<Preference>) {
    let term = last.map_or(0, |last| last.term).saturating_add(1);
    let request =
        Entry::prefer(PreferLeader { chain: shared.chain, term, views: TERM_VIEWS, authority: key.public() }, key).to_bytes();
    let waiter = shared.replica.watch(request.hash());
    intake::offer(shared, request).await;
    match waiter.wait(REQUEST_TIMEOUT).await {
        EntryStatus::Final(at) => info!(term, height = %at.height, "preferred as leader"),
        EntryStatus::Refused { reason, .. } => debug!(term, reason, "not preferred as leader"),
        EntryStatus::Pending | EntryStatus::Unknown => debug!(term, "nothing became of the wish to lead yet"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use voting_core::ids::{Height, View};
    use voting_core::time::Timestamp;

    #[test]
    fn the_lead_is_asked_for_where_it_is_anothers_lost_or_about_to_end() {
        let [me, other] = [AuthorityIndex(1), AuthorityIndex(2)];
        let status = |leader, view| {
            let authority = Some(me);
            NodeStatus {
                authority,
                epoch: 0,
                view: View(view),
                leader,
                height: Height(1),
                ready: 0,
                depth: 0,
                learning: false,
                silenced: false,
            }
        };
        let until = View(u64::from(TERM_VIEWS));
        let of = |leader| {
            let (since, height, at) = (View(1), Height(1), Timestamp::default());
            Some(Preference { term: 1, leader, since, height, at, until })
        };
        let half = u64::from(TERM_VIEWS) / 2;
        assert!(needs_lead(None, me, status(me, 1)), "nobody is preferred");
        assert!(needs_lead(of(other), me, status(other, 2)), "another is");
        assert!(needs_lead(of(me), me, status(other, 2)), "passed over");
        assert!(!needs_lead(of(me), me, status(me, half)), "half of the views are left");
        assert!(needs_lead(of(me), me, status(me, half + 1)), "fewer are");
        assert!(needs_lead(of(me), me, status(me, until.0 + 7)), "it has ended");
    }
}
