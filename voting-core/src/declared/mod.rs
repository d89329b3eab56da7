//! Holds what a chair declares against the rules of its vote, by asking the count. The gateway refuses what this contradicts, and
//! verifiers warn of it. The ledger knows nothing of it. For the crates of this workspace only: it may change in any release.
//!
//! ```text
//!  decision ─┬─ without ballots ─▶ hall ─▶ best and worst case ─▶ count ─┬─▶ Judgement
//!            └─ after a tie ─────▶ each way to cast the vote ───▶ count ─┘
//! ```

mod cases;
mod casting;
mod hall;
mod hands;
mod judge;
mod judgement;
mod quorum;
mod rules;
#[cfg(test)]
mod tests;
mod unopposed;

pub use casting::{CastingTie, SeatHolder, casting_tie, is_beyond_casting_vote, option_named, seated_after_casting_vote};
pub use judge::{Moment, judge, vote_of};
pub use judgement::{Contradiction, Judgement, Untold};
pub use quorum::{MissedQuorum, missed_quorum};
pub use unopposed::is_unopposed;

/// How a withdrawal's reason begins if a meeting leaves out the holder of another office. Such a withdrawal lasts only as long as
/// that office. Ledgers have these words, so they must not change.
pub const ELECTED_ELSEWHERE: &str = "Already elected to “";
