//! What a meeting's secret votes may reveal, and the results that are held back because of it.

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::group_disclosure::GroupDisclosure;
use super::result_account::MisleadingSides;

complete! {
    /// The ways in which a secret vote may show how members voted. It follows from who is entitled, so it is known beforehand.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct SecrecyWarning {
        /// The number of people who can vote. Present if they are fewer than three. A holder of proxies is one person.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub few: Option<u64>,
        /// Present with `few` if a partner guards the vote. It raises an alarm before it decrypts what so few people have voted on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub uncountable: Option<bool>,
        /// Whether the totals are likely to add up in only one way. A holder's ballots count as one weight.
        pub weights: bool,
        /// Whether members' unequal weights cause that, so that counting by head would help.
        pub by_head_helps: bool,
        /// The number of people who have come or gone since an earlier round. Present if it is one or two, so that the difference
        /// between the results may show their votes.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub differs_by: Option<u64>,
        /// The same for the groups that a question's rules add up separately. Omitted if none is at risk.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub groups: Vec<GroupDisclosure>,
    }
}

impl SecrecyWarning {
    /// Whether there is nothing to warn of.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The outcome of a question, without its figures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct AnnouncedVerdict {
    /// The question.
    pub title: String,
    /// What was decided.
    pub outcome: AnnouncedOutcome,
    /// The options that won, in the order of the ballot. Empty for a motion.
    pub winners: Vec<AnnouncedWinner>,
    /// Present if the paper decided, and online ballots that stay sealed might have changed it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub inconclusive: Option<bool>,
    /// Present if a motion was announced with, say, "No" as its first option, which counts in favour.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub misleading_sides: Option<MisleadingSides>,
}

impl AnnouncedVerdict {
    /// Creates a verdict.
    #[must_use]
    pub const fn new(title: String, outcome: AnnouncedOutcome, winners: Vec<AnnouncedWinner>) -> Self {
        Self { title, outcome, winners, inconclusive: None, misleading_sides: None }
    }
}

/// What a question decided. It does not tell a tie from a missed majority, which would give figures away.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum AnnouncedOutcome {
    /// The motion is carried.
    Carried,
    /// The motion is rejected.
    Rejected,
    /// The winners are elected.
    Elected,
    /// The winner is an answer, such as yes or no.
    Answered,
    /// Nobody is elected.
    Nobody,
    /// Nothing is decided, because too few voted.
    Undecided,
}

/// An option that has won.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct AnnouncedWinner {
    /// Its name.
    pub name: String,
    /// Its seats. Only a party list can have several.
    pub seats: u16,
}

impl AnnouncedWinner {
    /// Creates a winner.
    #[must_use]
    pub const fn new(name: String, seats: u16) -> Self {
        Self { name, seats }
    }
}
