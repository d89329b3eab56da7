//! One warning about a meeting.

use std::fmt;

use serde::Serialize;
use voting_core::ids::ItemId;
use voting_core::state::ElectionState;
use voting_core::text::sanitize;

/// Something on a meeting's record that the rest of its bundle contradicts. It fails no check, because the ledger accepts it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Contradiction {
    /// What kind it is.
    pub kind: ContradictionKind,
    /// The vote, or the subject of the decision.
    pub subject: ItemId,
    /// The title of that vote or decision.
    pub title: String,
    /// What is wrong, in English sentences.
    pub message: String,
}

/// The kinds of [`Contradiction`]. docs/SPEC.md, section 28.5, defines them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ContradictionKind {
    /// A casting vote does not decide a tie of the ballots.
    CastingVote,
    /// A decision without ballots does not fit the attendance or the rules of its vote.
    Declaration,
    /// A motion or an amendment was put with different wording from the one that the meeting had arrived at.
    Wording,
    /// A repeat, a run-off or an amended motion has other rules than the vote that it comes from.
    ChangedRules,
    /// The winners of several rounds are too many, or break a limit.
    Seats,
    /// Somebody has won two offices that one person may not hold.
    OneOffice,
    /// A holder voted for a member whose own early ballot on the same question was set aside.
    EarlyBallot,
    /// Somebody is elected who had withdrawn in another round.
    Withdrawn,
}

impl Contradiction {
    pub(super) fn new(kind: ContradictionKind, subject: ItemId, title: &str, message: String) -> Self {
        Self { kind, subject, title: title.to_owned(), message }
    }

    pub(super) fn in_vote(kind: ContradictionKind, vote: &ElectionState, message: String) -> Self {
        Self::new(kind, vote.id().into(), &vote.definition().title, message)
    }
}

impl fmt::Display for Contradiction {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", sanitize(&self.title), sanitize(&self.message))
    }
}
