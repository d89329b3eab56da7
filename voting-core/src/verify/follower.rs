//! Verification of an election that is still going on, without starting again for each new block.

use std::fmt;
use std::sync::Arc;

use super::replay::Replay;
use super::result::check_complete;
use super::{Check, Failure, Location, Options, Runner};
use crate::block::BlockHeader;
use crate::bundle::{BundleBlock, Closing, Manifest, Opening, StatePath};
use crate::state::{ElectionState, LedgerState};

/// Replays the blocks of a bundle as they arrive. It checks every signature, proof and rule, and counts for itself.
///
/// **Rely on its state only once [`Follower::close`] has succeeded.** Before that, the last blocks may not be final, and entries may
/// be hidden. Unlike [`verify`](super::verify), it does not repeat the sums and the count independently of the state machine.
pub struct Follower(Replay);

impl Follower {
    /// Starts before the election's first block.
    ///
    /// # Errors
    /// A [`Failure`] if the opening is not that of the pinned genesis.
    pub fn begin(opening: &Opening, options: &Options) -> Result<Self, Failure> {
        Replay::begin(opening, options, None).map(Self)
    }

    /// Replays the next blocks.
    ///
    /// # Errors
    /// The first [`Failure`]. Its location has no byte.
    pub fn extend(mut self, blocks: impl IntoIterator<Item = BundleBlock>, runner: &Runner<'_>) -> Result<Self, Failure> {
        for block in blocks {
            self.0.accept(block, 0)?;
            if self.0.batch_is_full() {
                self.0.advance(runner)?;
            }
        }
        self.0.flush(runner).map(|()| self)
    }

    /// Checks that the last block is final, and that no entry is missing. Returns the frame that would end the bundle there.
    ///
    /// # Errors
    /// A [`Failure`] if that block has no certificate, or `path` does not lead from the election to its state root.
    pub fn close(&self, path: StatePath) -> Result<Closing, Failure> {
        let at = Location { height: self.last().map(|last| last.height), ..Location::START };
        let Some((last, true)) = &self.0.last else {
            return Err(Failure::new(Check::Certificates, at, "the last block has no certificate"));
        };
        let election = self.election().ok_or_else(|| Failure::new(Check::LifeCycle, at, "the election is never defined"))?;
        let counts = &self.0.counts;
        let manifest = Manifest {
            blocks: counts.blocks,
            certificates: counts.certificates,
            foreign: counts.foreign,
            acts: counts.acts,
            certifications: counts.certifications,
            ballots: counts.ballots,
            roll_size: election.roll_size(),
            certified: election.certified(),
            voted: election.voted(),
            phase: election.phase(),
        };
        let closing = Closing { manifest, path, report: election.report().map(|report| report.as_ref().clone()) };
        check_complete(&self.0, &closing, election, last, at).map(|()| closing)
    }

    /// The header of the last block.
    #[must_use]
    pub fn last(&self) -> Option<&BlockHeader> {
        self.0.last.as_ref().map(|(header, _)| header)
    }

    /// The election or meeting after that block.
    #[must_use]
    pub fn election(&self) -> Option<&Arc<ElectionState>> {
        self.0.state.election(self.0.election())
    }

    /// The state after that block. It has only this election, or this meeting and its votes, and none of the records beside them.
    #[must_use]
    pub const fn state(&self) -> &LedgerState {
        &self.0.state
    }

    /// A meeting's votes, in the order in which they were set up.
    #[must_use]
    pub fn votes(&self) -> Vec<Arc<ElectionState>> {
        self.election().into_iter().flat_map(|meeting| self.0.state.votes_of(meeting)).cloned().collect()
    }
}

impl fmt::Debug for Follower {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Follower").field("election", &self.0.election()).finish_non_exhaustive()
    }
}
