//! Names that released programs still use. The modules that had them export them.

#[cfg(any(test, feature = "testing"))]
pub(crate) mod testing;

use std::time::Duration;

#[cfg(feature = "reports")]
#[allow(deprecated, reason = "released path")]
pub use voting_count::internal::CountError;

use crate::board::{Cosigner, LogProof, TileId};
use crate::count::FlaggedMajority;
use crate::election::Trustees;
use crate::mempool::{MAX_HOLD_TIME, Mempool};
use crate::receipt::VerifiedReceipt;
use crate::sealed::{ShareOfKey, TrusteeKey};
use crate::state::{BlockContext, Equivocation};
use crate::tally::BallotTotals;
use crate::text::{pluralize, sanitize};
use crate::time::Timestamp;

/// The former name of [`MAX_HOLD_TIME`].
#[deprecated(note = "renamed to `MAX_HOLD_TIME`")]
pub const HOLD: Duration = MAX_HOLD_TIME;

/// The former name of [`Cosigner`].
#[deprecated(note = "renamed to `Cosigner`")]
pub type Cosigned = Cosigner;

/// The former name of [`VerifiedReceipt`].
#[deprecated(note = "renamed to `VerifiedReceipt`")]
pub type Recorded = VerifiedReceipt;

/// The former name of [`BlockContext`].
#[deprecated(note = "renamed to `BlockContext`")]
pub type Place = BlockContext;

/// The former name of [`Equivocation`].
#[deprecated(note = "renamed to `Equivocation`")]
pub type Accused = Equivocation;

/// The former name of [`EntryEffect`](crate::state::EntryEffect).
#[deprecated(note = "renamed to `EntryEffect`")]
pub use crate::state::EntryEffect as Applied;

/// The former name of [`BallotTotals`].
#[deprecated(note = "renamed to `BallotTotals`")]
pub type Counts = BallotTotals;

/// The former name of [`SubmitOutcome`](crate::seams::SubmitOutcome).
#[deprecated(note = "renamed to `SubmitOutcome`")]
pub use crate::seams::SubmitOutcome as Submitted;

/// The former name of [`FlaggedMajority`].
#[deprecated(note = "renamed to `FlaggedMajority`")]
pub type RulesBeside = FlaggedMajority;

/// The former name of [`ReadOptions`](crate::formats::ballots::ReadOptions).
#[cfg(feature = "tables")]
#[deprecated(note = "renamed to `ReadOptions`")]
pub type Reading = voting_ballot_files::ReadOptions;

/// The former name of [`FileCount`](crate::report::FileCount).
#[cfg(feature = "reports")]
#[deprecated(note = "renamed to `FileCount`")]
pub type Counted = voting_ballot_files::FileCount;

/// The former name of [`sanitize`].
#[deprecated(note = "renamed to `sanitize`")]
#[must_use]
pub fn harmless(text: &str) -> String {
    sanitize(text)
}

/// The former name of [`pluralize`].
#[deprecated(note = "renamed to `pluralize`")]
#[must_use]
pub fn count(number: impl Into<u64>, one: &str, many: &str) -> String {
    pluralize(number, one, many)
}

impl LogProof {
    /// The former name of [`Self::has_header`].
    #[deprecated(note = "renamed to `has_header`")]
    #[must_use]
    pub fn is_meant(text: &[u8]) -> bool {
        Self::has_header(text)
    }
}

impl TileId {
    /// The former name of [`Self::exists_at_size`].
    #[deprecated(note = "renamed to `exists_at_size`")]
    #[must_use]
    pub fn is_of(self, size: u64) -> bool {
        self.exists_at_size(size)
    }
}

impl ShareOfKey {
    /// The former name of [`Self::matches`].
    #[deprecated(note = "renamed to `matches`")]
    #[must_use]
    pub fn opens(&self, key: &TrusteeKey) -> bool {
        self.matches(key)
    }
}

impl Trustees {
    /// The former name of [`Self::DEFAULT_MIN_BALLOTS`].
    #[deprecated(note = "renamed to `DEFAULT_MIN_BALLOTS`")]
    pub const USUAL_MIN_BALLOTS: u64 = Self::DEFAULT_MIN_BALLOTS;
}

impl Mempool {
    /// The former name of [`Self::set_time`].
    #[deprecated(note = "renamed to `set_time`")]
    pub const fn tell_time(&mut self, now: Timestamp) {
        self.set_time(now);
    }

    /// Says whether there may be final blocks that this authority lacks. A held entry that is past its deadline is then not refused,
    /// but left [undecided](Self::take_undecided).
    #[deprecated(note = "compare the state's height with `DeliveryAt::height`")]
    pub const fn set_may_be_behind(&mut self, may_be_behind: bool) {
        self.may_be_behind = may_be_behind;
    }
}
