//! What the count makes of a declaration.

use std::fmt;

use crate::count::sentences::Sentence;
use crate::text::{pluralize, sanitize};

/// Whether a declaration fits its figures, the attendance and the rules. Nothing can show that those figures are true.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Judgement {
    /// The count comes to the same outcome, whoever raised which hand.
    Agrees,
    /// It may or may not.
    Unchecked(Untold),
    /// It cannot.
    Contradicts(Contradiction),
}

/// What an outcome depends on, although the record does not tell it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Untold {
    /// Who was there.
    Attendance,
    /// How many were in favour.
    Figures,
    /// The weight behind each hand.
    Weights,
    /// The group behind each hand.
    Groups,
    /// How many abstained.
    Abstentions,
    /// The rankings or points that the rules measure.
    Marks,
    /// Whether members would have used their ballot to say no, or to choose.
    Choice,
    /// The majority of a matter that was never set up as a vote.
    Rule,
}

/// Why a declaration cannot be right.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Contradiction {
    /// The meeting checks its members in, and none was there.
    NobodyPresent,
    /// There are more hands than members who could raise one.
    TooManyHands {
        /// The hands.
        counted: u64,
        /// Those members.
        attending: u64,
        /// The group that may vote, unless everybody may.
        group: Option<String>,
    },
    /// The meeting checks nobody in, and there are more hands than members who may vote.
    MoreHandsThanMembers {
        /// The hands.
        counted: u64,
        /// Those members.
        members: u64,
    },
    /// A quorum of the vote is missed, as the count says here.
    NoQuorum(Vec<Sentence>),
    /// It cannot have had its majority.
    Missed {
        /// Whether the hands were counted. Otherwise all who attend would have been too few.
        is_counted: bool,
        /// What the count says of the best case.
        reasons: Vec<Sentence>,
    },
    /// It is declared rejected, but has its majority.
    Reached,
    /// The rules may carry it without more hands for than against, which the ledger cannot record.
    NeedsBallot,
    /// These people cannot all have a seat, as the count says here.
    Limit(Vec<Sentence>),
    /// Somebody is elected who does not stand.
    NotStanding(String),
    /// There is a casting vote, but nothing that it could decide.
    NoTie,
    /// A casting vote ends its tie in a way that the count does not offer.
    NotAChoice,
}

impl fmt::Display for Untold {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Attendance => "the record does not show who was present",
            Self::Figures => "the hands were not counted",
            Self::Weights => "hands do not show voting weights",
            Self::Groups => "hands do not show how each group voted",
            Self::Abstentions => "the abstentions were not counted",
            Self::Marks => "hands do not show rankings or points",
            Self::Choice => "a ballot would have given members a choice",
            Self::Rule => "more hands were for it than against it, and no larger majority is on record",
        })
    }
}

impl fmt::Display for Contradiction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NobodyPresent => f.write_str("no member is checked in"),
            Self::TooManyHands { counted, attending, group } => {
                let counted = pluralize(*counted, "hand was", "hands were");
                write!(f, "{counted} counted, but only {}", pluralize(*attending, "member attends", "members attend"))?;
                match group {
                    Some(group) => write!(f, " from the group `{}`", sanitize(group)),
                    None => Ok(()),
                }
            }
            Self::MoreHandsThanMembers { counted, members } => {
                let counted = pluralize(*counted, "hand was", "hands were");
                write!(f, "{counted} counted, but only {} vote on this", pluralize(*members, "member may", "members may"))
            }
            Self::NoQuorum(reasons) => explain(f, "too few members attend or take part for the vote's own quorum", reasons),
            Self::Missed { is_counted: true, reasons } => explain(f, "the hands fall short of the majority", reasons),
            Self::Missed { is_counted: false, reasons } => {
                explain(f, "too few members attend for the majority, even if all of them are in favour", reasons)
            }
            Self::Reached => f.write_str("the hands reach the majority, so it cannot be rejected"),
            Self::NeedsBallot => f.write_str("the rules can carry this without more hands for than against, which takes a ballot"),
            Self::Limit(reasons) => explain(f, "the count would not give all of these people a seat", reasons),
            Self::NotStanding(name) => write!(f, "`{}` is not a candidate", sanitize(name)),
            Self::NoTie => f.write_str("there is no tie that one more vote would decide"),
            Self::NotAChoice => f.write_str("the rules do not let the tie end in this way"),
        }
    }
}

/// Writes a clause and the count's own sentences, without the last full stop.
fn explain(f: &mut fmt::Formatter<'_>, clause: &str, reasons: &[Sentence]) -> fmt::Result {
    f.write_str(clause)?;
    for reason in reasons {
        write!(f, ". {}", reason.to_string().trim_end_matches('.'))?;
    }
    Ok(())
}
