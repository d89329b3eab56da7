//! Rules that came after ledgers were already in use.
//!
//! A final block must replay for ever, and a finished election keeps its result. So an entry that breaks one of these rules is
//! still valid. Honest authorities keep it out of new blocks, and a verifier points it out.
//!
//! ```text
//!                  ┌─ new block ─── try_admit ──▶ Refusal::Breach
//!  entry, breach ──┤
//!                  └─ final block ─ try_apply ──▶ applied, and listed in ElectionState::breaches
//! ```

use std::fmt;

use serde::ser::SerializeStruct as _;
use serde::{Serialize, Serializer};
use thiserror::Error;

use super::Position;
use crate::ids::{ElectionId, Pseudonym};
use crate::time::Timestamp;

/// Why a valid entry must not go into a new block. docs/SPEC.md lists the rules under *Breaches*.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum Breach {
    /// With this ballot, a holder has voted for more members than the caps allow, because some proxies have ended since.
    #[error("this voter has already voted for as many members as the rules allow; a ballot counts even after its proxy has ended")]
    ProxyBallots {
        /// The holder.
        holder: Pseudonym,
        /// The number of members whose counted ballot the holder has cast, with this one.
        members: usize,
    },
    /// An [answer](crate::election::Contest::is_answer) is withdrawn.
    #[error("`{name}` is an answer, not a candidate, so it cannot be withdrawn: its votes would count as blank")]
    AnswerWithdrawn {
        /// The contest's title.
        question: String,
        /// The option's name.
        name: String,
    },
    /// An audience weighs more than the roll, or has gained more than the roll while voting is open.
    #[error("the group `{name}` cannot have {weight} votes: the roll allows at most {most}")]
    AudienceWeight {
        /// The audience's name.
        name: String,
        /// Its stated weight.
        weight: u64,
        /// The most that it can weigh.
        most: u64,
    },
    /// No pile of ballots can give a teller's figures.
    #[error("{reason}")]
    Figures {
        /// The contest's title.
        question: String,
        /// What is impossible.
        reason: ImpossibleFigures,
    },
    /// A vote claims to repeat one that asked something else.
    #[error("a repeat or run-off must ask the same question as the earlier vote, and cannot add options")]
    OtherQuestion {
        /// The title of the vote.
        title: String,
    },
    /// A meeting's vote has translations. Its meeting's bundle would not show that it needs format version 4.
    #[error("a meeting's vote cannot have translations")]
    TranslatedVote,
    /// The record of a shared key closes a phase after the ceremony is done.
    #[error("the record of the shared key goes on after the end of its ceremony")]
    LateClose,
}

/// How a teller's figures contradict the ballot paper.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum ImpossibleFigures {
    /// There are blank ballots in a contest that allows none.
    #[error("this question may not be left blank, so blank ballots belong among the invalid ones")]
    Blank,
    /// An option has votes, although the definition withdraws it.
    #[error("`{name}` has votes, but was not on the ballot")]
    Withdrawn {
        /// The option's name.
        name: String,
    },
    /// The options have more points than the valid ballots can give.
    #[error("the points add up to more than the valid ballots can give")]
    Points,
}

impl Breach {
    /// The stable name of the rule.
    #[must_use]
    pub const fn rule(&self) -> &'static str {
        match self {
            Self::ProxyBallots { .. } => "proxy_ballots",
            Self::AnswerWithdrawn { .. } => "answer_withdrawn",
            Self::AudienceWeight { .. } => "audience_weight",
            Self::Figures { .. } => "impossible_figures",
            Self::OtherQuestion { .. } => "other_question",
            Self::TranslatedVote => "translated_vote",
            Self::LateClose => "late_close",
        }
    }

    /// The code of the refusal.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::ProxyBallots { .. } => "proxy_ballots",
            Self::AnswerWithdrawn { .. } => "not_a_candidate",
            Self::AudienceWeight { .. } => "audience_sizes",
            Self::Figures { .. } => "paper_figures",
            Self::OtherQuestion { .. } => "meeting_mismatch",
            Self::TranslatedVote | Self::LateClose => "invalid_definition",
        }
    }
}

/// A breach in a final block. In JSON it has its `rule`, and its text as `notice`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct RecordedBreach {
    /// The election, meeting or vote of the entry.
    pub election: ElectionId,
    /// The rule that the entry breaks.
    pub breach: Breach,
    /// Time of its block.
    pub timestamp: Timestamp,
    /// Its position in the ledger.
    pub position: Position,
}

/// Says in plain sentences what happened, and what that means for the result.
impl fmt::Display for RecordedBreach {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "At {}, ", self.timestamp)?;
        match &self.breach {
            Breach::ProxyBallots { holder, members } => write!(
                f,
                "the proxy holder {holder} had voted for {members} members, which is more than the rules allow. \
                 These ballots were accepted."
            ),
            Breach::AnswerWithdrawn { question, name } => write!(
                f,
                "the answer “{name}” was withdrawn from “{question}”. Votes for it are not counted, \
                 so the result may be the opposite of what voters chose."
            ),
            Breach::AudienceWeight { name, weight, most } => write!(
                f,
                "the group “{name}” was said to have {weight} votes, but the roll allows at most {most}. \
                 Its quorum and its majority may be too high."
            ),
            Breach::Figures { question, reason } => write!(f, "a teller entered impossible figures for “{question}”: {reason}."),
            Breach::OtherQuestion { title } => {
                write!(f, "the vote “{title}” was opened as a repeat or run-off, but asks another question or has other options.")
            }
            Breach::TranslatedVote => f.write_str("a vote was given translations. This does not affect its result."),
            Breach::LateClose => {
                f.write_str("a key was shared whose record goes on after its ceremony. This does not affect the key or the result.")
            }
        }
    }
}

impl Serialize for RecordedBreach {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut fields = serializer.serialize_struct("RecordedBreach", 5)?;
        fields.serialize_field("rule", self.breach.rule())?;
        fields.serialize_field("election", &self.election)?;
        fields.serialize_field("timestamp", &self.timestamp)?;
        fields.serialize_field("position", &self.position)?;
        fields.serialize_field("notice", &self.to_string())?;
        fields.end()
    }
}
