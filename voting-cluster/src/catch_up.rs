//! Waits for a replica to reach the heights that the authorities report.
//!
//! The highest report matters, because a client may have seen that block at another gateway. But it may be a lie. So it is worth only a
//! short wait, and a replica counts as behind only if more authorities say so than can be faulty.

use std::time::Duration;

use tokio::time::timeout;
use voting_core::ids::Height;

use crate::replica::Replica;

/// How long to wait for a block that only a few authorities report. A faulty one can delay each caller by this much.
const UNVOUCHED_WAIT: Duration = Duration::from_millis(250);

/// Returns false if, after `patience`, the replica still lacks a block that more than `faulty` authorities have reported.
pub(crate) async fn reach(replica: &Replica, mut reported: Vec<Height>, faulty: usize, patience: Duration) -> bool {
    reported.sort_unstable_by(|one, other| other.cmp(one));
    let [highest, vouched] = [0, faulty].map(|rank| reported.get(rank).copied().unwrap_or(Height(0)));
    if timeout(patience, replica.reached(vouched)).await.is_err() {
        return false;
    }
    let _ = timeout(UNVOUCHED_WAIT, replica.reached(highest)).await; // it may never come
    true
}

#[cfg(test)]
mod tests {
    use tokio::time::Instant;
    use voting_core::testing::TestChain;

    use super::*;
    use crate::boards::Boards;

    #[tokio::test(start_paused = true)]
    async fn one_authority_can_delay_a_replica_but_not_declare_it_behind() {
        let (chain, patience) = (TestChain::new(4), Duration::from_secs(3));
        let replica = Replica::new(chain.state.clone(), None, Boards::new(chain.chain()));
        for (reported, expected) in [
            (vec![], (true, Duration::ZERO)),
            (vec![0, 0, 0, 0], (true, Duration::ZERO)),
            (vec![0, u64::MAX, 0, 0], (true, UNVOUCHED_WAIT)),
            (vec![0, 1, 0, 1], (false, patience)),
        ] {
            let began = Instant::now();
            let is_current = reach(&replica, reported.iter().copied().map(Height).collect(), 1, patience).await;
            assert_eq!((is_current, began.elapsed()), expected, "{reported:?}");
        }
    }
}
