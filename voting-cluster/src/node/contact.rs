//! Tells whether this authority's state is recent enough to judge entries by: from their heights, and from the heartbeats.
//!
//! An authority that is cut off from its peers may still reach the queue. It would refuse every ballot of an election or a voter that
//! it has not heard of. None of those counts as work, so it would not notice a stall either.

use std::sync::Arc;

use voting_core::entry::VerifiedEntry;
use voting_core::ids::{EntryHash, Height};
use voting_core::state::Refusal;

use super::Shared;
use crate::membership::{Health, Member};
use crate::mempool::{MAX_HOLD_TIME, Tip};

impl Shared {
    /// Whether so many authorities have fallen silent that the rest are not a quorum.
    pub(super) fn is_cut_off(&self) -> bool {
        !self.has_quorum_of(|member| matches!(member.health, Health::Alive | Health::Unknown))
    }

    /// Removes newly final entries from the mempool, and returns those that `tip` refuses. An entry for which `tip` may be too old is
    /// not refused. It stays in the queue, which hands it out again.
    pub(super) fn revalidate_mempool(&self, finalized: &[Arc<VerifiedEntry>], tip: &Tip) -> Vec<(EntryHash, Refusal)> {
        let is_observer = self.seat().me.is_none();
        let (refused, undecided) = {
            let mut mempool = self.mempool();
            mempool.set_is_observer(is_observer);
            (mempool.finalized(finalized, tip, self.clock.monotonic()), mempool.take_undecided())
        };
        let (refused, too_new): (Vec<_>, Vec<_>) =
            refused.into_iter().partition(|(hash, refusal)| self.may_refuse(hash, refusal, tip.state.height()));
        self.taken.remove(undecided.into_iter().chain(too_new.into_iter().map(|(hash, _)| hash)));
        refused
    }

    /// Whether the state at `height` is recent enough for this refusal.
    ///
    /// The sender's height is enough only if no later block can help. A first ballot, for one, needs a certification that its sender
    /// has not seen recorded, and that another authority may have taken.
    fn may_refuse(&self, entry: &EntryHash, refusal: &Refusal, height: Height) -> bool {
        match self.taken.height_of(entry) {
            Some(seen) if height < seen => false,
            Some(_) if refusal.is_permanent() => true,
            _ => self.is_newest(height),
        }
    }

    /// Whether a quorum has reported, within the time for which an entry is held, that it has no block above `height`.
    fn is_newest(&self, height: Height) -> bool {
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
