//! Lets a leader gather entries while they keep arriving.
//!
//! Every block costs each authority several signatures and three flushes, and each follower a certificate. That is more than a
//! sealed ballot costs. Under steady load, leaders would spend all free time on blocks of one or two voters, and starve whatever
//! shares their cores. The pauses scale with recent blocks and arrivals, so they fit fast and slow machines.
//!
//! A lone voter never waits, and neither does a client that sends each ballot after the receipt of the one before.

use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::timeout;

/// The chain is busy while its blocks have this many voters on average.
const BUSY_VOTERS: u32 = 4;
/// A busy chain waits at most this many block times from one block to the next.
const BLOCK_TIMES: u32 = 6;
/// It also waits at most this part of the time after which a leader is skipped: 200 ms by default.
const TIMEOUT_PARTS: u32 = 5;
/// The newest block has this part of the weight in the averages.
const SMOOTHING: u32 = 4;
/// Blocks that are fetched late must not distort the average for long.
const MAX_BLOCK_TIME: Duration = Duration::from_secs(1);

/// Voters who trickle in share blocks if their pauses are below this part of the time after which a leader is skipped: 100 ms by default.
const TRICKLE_TIMEOUT_PARTS: u32 = 10;
/// Voters who arrive this close together begin a trickle, unless a block became final in between. On a fast disk, a block takes only
/// a millisecond, so the second may have waited for the first one's receipt.
const CLOSE_GAP: Duration = Duration::from_millis(2);
/// A trickle is over after this many blocks with a single voter.
const LONE_BLOCKS: u32 = 3;
/// A trickle has paused after this many typical gaps. Independent voters leave such a gap one time in sixteen.
const QUIET_GAPS: u32 = 5;
/// The newest gap has this part of the weight in the typical one.
const GAP_SMOOTHING: f64 = 16.0;
/// The range within which gaps count.
const MIN_GAP: Duration = Duration::from_micros(50);
const MAX_GAP: Duration = Duration::from_secs(1);

/// Returns the number of waiting entries from which the fixed cost of a block no longer matters. That cost is lower for
/// authorities that share a process.
pub(super) const fn large_block_entries(has_siblings: bool) -> usize {
    if has_siblings { 128 } else { 256 }
}

/// What recent blocks and arrivals tell about the load.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Pace {
    /// The average number of voters in a block.
    voters: u32,
    /// The average time from proposal to finality.
    block_time: Duration,
    last_arrival: Duration,
    /// Whether no block has become final since then.
    is_last_waiting: bool,
    /// The geometric mean of the gaps between voters. The one long gap in each round of waiting clients hardly moves it.
    gap: Duration,
    /// The number of blocks with a single voter that will end the trickle, or 0 if there is none.
    lone_blocks_left: u32,
}

impl Pace {
    /// Notes that a voter's entry has become ready. `now` is monotonic time.
    pub(super) fn note_arrival(&mut self, now: Duration) {
        let gap = now.saturating_sub(std::mem::replace(&mut self.last_arrival, now)).clamp(MIN_GAP, MAX_GAP);
        self.gap =
            if self.gap.is_zero() { gap } else { self.gap.mul_f64(gap.div_duration_f64(self.gap).powf(1.0 / GAP_SMOOTHING)) };
        if gap < CLOSE_GAP && self.is_last_waiting {
            self.lone_blocks_left = LONE_BLOCKS;
        }
        self.is_last_waiting = true;
    }

    pub(super) fn note_final(&mut self, voters: u32, took: Duration) {
        self.is_last_waiting = false;
        // A block of one voter ends a busy spell at once, so that the next lone voter does not wait.
        self.voters = if voters <= 1 { 0 } else { (self.voters * (SMOOTHING - 1) + voters).div_ceil(SMOOTHING) };
        self.lone_blocks_left = if voters <= 1 { self.lone_blocks_left.saturating_sub(1) } else { LONE_BLOCKS };
        self.block_time = (self.block_time * (SMOOTHING - 1) + took.min(MAX_BLOCK_TIME)) / SMOOTHING;
    }

    /// Returns the time from one block to the next, and the time without arrivals that ends it early. Both may be zero.
    fn limits(self, leader_timeout: Duration) -> (Duration, Duration) {
        let busy = ((self.block_time * BLOCK_TIMES).min(leader_timeout / TIMEOUT_PARTS), self.block_time);
        let busy = if self.voters >= BUSY_VOTERS { busy } else { Default::default() };
        let (max_quiet, quiet) = (leader_timeout / TRICKLE_TIMEOUT_PARTS, self.gap * QUIET_GAPS);
        // A slower trickle would wait for hardly anybody.
        if self.lone_blocks_left > 0 && quiet < max_quiet { (leader_timeout / TIMEOUT_PARTS, quiet.max(busy.1)) } else { busy }
    }

    /// Under steady load, waits until a large block is ready or the next block is due. It also ends when `arrivals` is quiet: a few
    /// clients that each wait for their receipt would otherwise be slowed down for nothing.
    pub(super) async fn gather(
        self,
        parent_age: Duration,
        leader_timeout: Duration,
        arrivals: &Notify,
        is_large: impl Fn() -> bool,
    ) {
        let (pause, quiet) = self.limits(leader_timeout);
        if pause <= parent_age {
            return;
        }
        let gathering = async {
            loop {
                let arrival = arrivals.notified();
                if is_large() || timeout(quiet, arrival).await.is_err() {
                    return;
                }
            }
        };
        let _ = timeout(pause - parent_age, gathering).await; // the block is due
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::{Instant, sleep};

    use super::*;

    const fn ms(count: u64) -> Duration {
        Duration::from_millis(count)
    }

    /// Returns the milliseconds that a leader waits. An entry arrives every 2 ms, until `arriving` has passed, and the block is
    /// large after `large_after`.
    async fn waited(pace: Pace, arriving: u64, large_after: u64) -> u128 {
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

    /// Returns the pace after blocks of these sizes and this time.
    fn after_blocks(sizes: &[u32], block_time: u64) -> Pace {
        let mut pace = Pace { block_time: ms(block_time), gap: MAX_GAP, ..Pace::default() };
        sizes.iter().for_each(|voters| pace.note_final(*voters, ms(block_time)));
        pace
    }

    /// Returns the limits after many blocks, each with voters who arrive after these gaps in microseconds.
    fn limits_after(gaps: &[u64]) -> (Duration, Duration) {
        let (mut pace, mut now) = (Pace::default(), Duration::ZERO);
        for _ in 0..100 {
            for gap in gaps {
                now += Duration::from_micros(*gap);
                pace.note_arrival(now);
            }
            pace.note_final(gaps.len() as u32, ms(3));
        }
        pace.limits(ms(1_000))
    }

    #[tokio::test(start_paused = true)]
    async fn a_leader_waits_only_while_that_makes_a_small_block_larger() {
        assert_eq!(waited(after_blocks(&[20], 10), 1_000, 1_000).await, 60, "six block times");
        assert_eq!(waited(after_blocks(&[20], 100), 1_000, 1_000).await, 200, "far below the leader's timeout");
        assert_eq!(waited(after_blocks(&[20], 10), 1_000, 20).await, 20, "the block is large");
        assert_eq!(waited(after_blocks(&[20], 10), 4, 1_000).await, 14, "nothing more arrives");
        assert_eq!(waited(after_blocks(&[2, 3, 2], 10), 1_000, 1_000).await, 0, "light load");
        assert_eq!(waited(after_blocks(&[500, 1], 10), 1_000, 1_000).await, 0, "the busy spell is over");
    }

    #[test]
    fn a_steady_trickle_shares_blocks_and_waiting_clients_are_not_held_up() {
        let (pause, quiet) = limits_after(&[3_000, 45_000, 12_000]);
        assert!(pause == ms(200) && quiet > ms(45), "fifty voters a second: {pause:?}, {quiet:?}");
        assert_eq!(limits_after(&[1_000, 900_000]), Default::default(), "two voters a second");
        assert_eq!(limits_after(&[5_000]), Default::default(), "one client");
        assert!(limits_after(&[10_000, 100, 100]).1 < ms(3), "three clients that wait for their receipts");
    }

    #[test]
    fn a_client_whose_receipts_come_at_once_begins_no_trickle() {
        let mut pace = Pace { gap: ms(5), ..Pace::default() };
        for at in [5, 10, 11, 16, 17, 18] {
            pace.note_arrival(ms(at));
            assert_eq!(pace.limits(ms(1_000)).0, Duration::ZERO, "at {at} ms");
            pace.note_final(1, ms(1));
        }
    }

    #[test]
    fn lone_voters_end_a_trickle() {
        let mut pace = Pace { gap: ms(10), ..Pace::default() };
        [1_000, 1_001].into_iter().for_each(|at| pace.note_arrival(ms(at)));
        for _ in 0..LONE_BLOCKS {
            assert_eq!(pace.limits(ms(1_000)).0, ms(200));
            pace.note_final(1, ms(3));
        }
        assert_eq!(pace.limits(ms(1_000)).0, Duration::ZERO);
    }
}
