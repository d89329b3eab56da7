//! Tells from the heartbeats whether this authority's state is recent enough to judge entries by.
//!
//! An authority that is cut off from its peers may still reach the queue. It would refuse every ballot of an election or a voter that
//! it has not heard of. None of those counts as work, so it would not notice a stall either.

use super::Shared;
use crate::membership::{Health, Member};
use crate::mempool::MAX_HOLD_TIME;

impl Shared {
    /// Whether so many authorities have fallen silent that the rest are not a quorum.
    pub(super) fn is_cut_off(&self) -> bool {
        !self.has_quorum_of(|member| matches!(member.health, Health::Alive | Health::Unknown))
    }

    /// Whether a quorum has reported, within the time for which an entry is held, that it has no newer block.
    pub(super) fn is_up_to_date(&self) -> bool {
        let height = self.replica.state().height();
        self.has_quorum_of(|member| {
            member.silent_for().is_some_and(|silence| silence < MAX_HOLD_TIME)
                && member.heartbeat.as_ref().is_some_and(|heartbeat| heartbeat.height <= height)
        })
    }

    fn has_quorum_of(&self, counts: impl Fn(&Member) -> bool) -> bool {
        let quorum = usize::from(self.seat().epoch.quorum);
        self.members.borrow().iter().filter(|member| counts(member)).count() >= quorum
    }
}
