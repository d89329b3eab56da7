//! What a change to an announced election would do to its result, or to the secrecy of its ballots.

use serde::{Deserialize, Serialize};

use super::declare::complete;

/// Something that adding a voter, striking one or withdrawing a candidate would bring about or make worse.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct ChangeRisk {
    /// What it is.
    pub kind: RiskKind,
    /// The title of the question, or of the election if it is about all of them.
    pub title: String,
    /// The names of the groups that the voters concerned are in. Empty if it is about all who may answer, or about those in no group.
    pub groups: Vec<String>,
    /// The number of voters, ballots, people or candidates that would be left. With `out-of-reach` it is in the condition's unit.
    pub left: u64,
    /// The number that it takes.
    pub needed: u64,
    /// The same in English, without a capital or a full stop.
    pub message: String,
}

/// What is at risk, and why.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RiskKind {
    /// The election has too few online ballots to be decrypted.
    FewBallots,
    /// So few may answer a question that it cannot be decrypted, even if they all vote.
    FewVoters,
    /// Too few of those who may answer a question have voted for it to be decrypted.
    FewAnswers,
    /// A question's rules add up groups, and so few voters share one combination of them that it has no result if any of them votes.
    SmallGroup,
    /// The same for the ballots that have been cast.
    FewInGroup,
    /// Everybody else is in one of the groups that a question's rules name, and some voters would be in none.
    NoGroup,
    /// A quorum or a majority cannot be reached.
    OutOfReach,
    /// So few people vote that the result may show how they did.
    Revealing,
    /// The weights may show how somebody voted.
    RevealingWeights,
    /// A struck voter's ballot is open, and the strike points to it.
    OpenBallot,
    /// Fewer candidates stand than there are seats.
    FewCandidates,
    /// Too few candidates stand for the seats that are reserved for them. `groups` has their label and its value.
    ReservedSeats,
    /// Ballots for a withdrawn candidate may keep the others from a majority that is not one of the valid votes.
    HarderMajority,
    /// A late voter has the name of somebody on the roll, and may get a second vote. `title` has that name.
    Namesake,
}

impl ChangeRisk {
    /// Creates one that is about no group, and has no figures.
    #[must_use]
    pub const fn new(kind: RiskKind, title: String, message: String) -> Self {
        Self { kind, title, groups: Vec::new(), left: 0, needed: 0, message }
    }
}

complete! {
    /// The groups of an election that a late voter will be in.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct LateVoterGroups {
        /// Their label on the roll.
        pub label: String,
        /// The names of the groups.
        pub groups: Vec<String>,
    }
}
