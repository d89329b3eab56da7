//! The ledger state machine, which applies the entries of blocks.
//!
//! It is deterministic and total: the same blocks give the same [`LedgerState::root`] on every authority, and every entry is
//! either applied or refused with a [`Refusal`]. A block that contains a refused entry is invalid. States use persistent maps and
//! clone in O(1), so authorities can hold one for each block that is not final yet.
//!
//! ```text
//!  state ──begin(context)──▶ BlockDraft ──try_apply(entry)…──▶ finish() ──▶ next state, root
//! ```
//!
//! Whoever builds a new block uses [`BlockDraft::try_admit`], which also refuses a [`Breach`]. What no [`Act`](crate::entry::Act)
//! can say is a [`Record`].

mod attendance;
mod breach;
mod determinations;
mod effect;
mod election;
mod ledger;
mod limits;
mod paper;
mod position;
mod proceedings;
mod record;
mod refusal;
mod sealed;
mod vote;

pub use attendance::{Attendance, Attendee, Proxy, StepRecord};
pub use breach::{Breach, ImpossibleFigures, RecordedBreach};
pub use determinations::{Determinations, Determined};
pub use effect::EntryEffect;
pub use election::{
    ActRecord, Corrected, CountedBallot, Duty, DutyError, ElectionState, ElectionSummary, OtherResult, OtherWinner, Restore,
    RollExtension, StrandedPaper, Voice, VoterRecord, Withdrawal,
};
pub(crate) use election::{ArchivedElection, ArchivedVersion2};
#[doc(hidden)]
pub use election::{BallotOrigins, Fate, UnreadBallot};
pub use ledger::{ApplyError, BlockContext, BlockDraft, Equivocation, LedgerState};
pub use limits::{
    MAX_CHALLENGES, MAX_CORRECTIONS, MAX_ELECTIONS, MAX_KEY_REPLACEMENTS, MAX_MEETING_KEY_REPLACEMENTS, MAX_MEETING_ROLL,
    MAX_MIX_ATTEMPTS, MAX_MIX_STEPS_PER_BLOCK, MAX_PAPER_MARKS, MAX_PROCEEDINGS, MAX_REPRESENTATIVE_KEYS, MAX_REPRESENTATIVES,
    MAX_STEPS_PER_MEMBER, MAX_STRUCK, MAX_TELLERS, MAX_VOTES,
};
pub use paper::{PaperContest, PaperState};
pub use position::Position;
pub use proceedings::{Minuted, Proceedings};
pub use record::{Record, RecordError, Recorded, Recorder};
pub use refusal::{AudienceRefusal, CorrectionRefusal, DeterminationRefusal, MeetingRefusal, PaperRefusal, Refusal};
#[doc(hidden)] // for the gateway
pub use sealed::max_total_weight;
pub(crate) use sealed::roll_root;
pub use sealed::{ContestMix, Seal, SealedState};
pub use vote::{Call, QuorumCount, VoteState};

#[allow(deprecated, reason = "released path")]
pub use crate::deprecated::{Accused, Applied, Place};
