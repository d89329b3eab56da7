//! Lets a leader gather entries while they keep arriving.
//!
//! Every block costs each authority several signatures and two flushes, and each follower a certificate. Under steady load, leaders
//! would spend all free time on blocks of a few entries, and starve whatever shares their cores. The pauses scale with the time
//! that recent blocks took, so they fit fast and slow machines.

use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::timeout;

/// The chain is busy while its blocks have this many entries on average.
const BUSY_ENTRIES: u32 = 4;
/// With this many entries waiting, the fixed cost of a block no longer matters.
pub(super) const LARGE_BLOCK_ENTRIES: usize = 256;
/// A busy chain waits at most this many block times from one block to the next.
const BLOCK_TIMES: u32 = 6;
/// It also waits at most this part of the time after which a leader is skipped: 200 ms by default.
const TIMEOUT_PARTS: u32 = 5;
/// The newest block has this part of the weight in the averages.
const SMOOTHING: u32 = 4;
/// Blocks that are fetched late must not distort the average for long.
const MAX_BLOCK_TIME: Duration = Duration::from_secs(1);

/// The average size of recent blocks, and their time from proposal to finality.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Pace {
    entries: u32,
    block_time: Duration,
}

impl Pace {
    pub(super) fn note_final(&mut self, entries: u32, took: Duration) {
        // A block of one entry ends a busy spell at once, so that the next lone voter does not wait.
        self.entries = if entries <= 1 { 0 } else { (self.entries * (SMOOTHING - 1) + entries).div_ceil(SMOOTHING) };
        self.block_time = (self.block_time * (SMOOTHING - 1) + took.min(MAX_BLOCK_TIME)) / SMOOTHING;
    }

    /// On a busy chain, waits until a large block is ready or the next block is due. It also ends when `arrivals` is quiet for a
    /// block time: a few clients that each wait for their receipt would otherwise be slowed down for nothing.
    pub(super) async fn gather(
        self,
        parent_age: Duration,
        leader_timeout: Duration,
        arrivals: &Notify,
        is_large: impl Fn() -> bool,
    ) {
        let pause = (self.block_time * BLOCK_TIMES).min(leader_timeout / TIMEOUT_PARTS).saturating_sub(parent_age);
        if self.entries < BUSY_ENTRIES || pause.is_zero() {
            return;
        }
        let gathering = async {
            loop {
                let arrival = arrivals.notified();
                if is_large() || timeout(self.block_time, arrival).await.is_err() {
                    return;
                }
            }
        };
        let _ = timeout(pause, gathering).await; // the block is due
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::{Instant, sleep};

    use super::*;

    const fn ms(count: u64) -> Duration {
        Duration::from_millis(count)
    }

    /// Returns the milliseconds that a leader waits after blocks of these sizes and this time. An entry arrives every 2 ms, until
    /// `arriving` has passed, and the block is large after `large_after`.
    async fn waited(sizes: &[u32], block_time: u64, arriving: u64, large_after: u64) -> u128 {
        let mut pace = Pace { entries: 0, block_time: ms(block_time) };
        sizes.iter().for_each(|entries| pace.note_final(*entries, ms(block_time)));
        let (arrivals, began) = (Notify::new(), Instant::now());
        let arrive = async {
            while began.elapsed() < ms(arriving) {
                sleep(ms(2)).await;
                arrivals.notify_waiters();
            }
            std::future::pending().await
        };
        tokio::select! {
            () = pace.gather(Duration::ZERO, ms(1_000), &arrivals, || began.elapsed() >= ms(large_after)) => began.elapsed().as_millis(),
            never = arrive => never,
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_leader_waits_only_while_that_makes_a_small_block_larger() {
        assert_eq!(waited(&[20], 10, 1_000, 1_000).await, 60, "six block times");
        assert_eq!(waited(&[20], 100, 1_000, 1_000).await, 200, "far below the leader's timeout");
        assert_eq!(waited(&[20], 10, 1_000, 20).await, 20, "the block is large");
        assert_eq!(waited(&[20], 10, 4, 1_000).await, 14, "nothing more arrives");
        assert_eq!(waited(&[2, 3, 2], 10, 1_000, 1_000).await, 0, "light load");
        assert_eq!(waited(&[500, 1], 10, 1_000, 1_000).await, 0, "the busy spell is over");
    }
}
