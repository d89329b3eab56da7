//! What the organiser calls for, and the rules.

use serde::{Deserialize, Serialize};

use crate::models::MemberGroup;

/// A call for nominations. Only the deadline is needed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NominationCall {
    /// The last moment to propose, RFC 3339.
    pub deadline: String,
    /// The last moment to accept, to support, and to hand in a statement or a photo. Default: the deadline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub support_deadline: Option<String>,
    /// The organiser's own words to the members, up to 2,000 bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The questions that candidates are wanted for. Default: all that are marked `nominated`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub posts: Option<Vec<CalledPost>>,
    /// Whether members may propose motions. By default they may if the draft keeps a place for motions, if an earlier call let them,
    /// or in a meeting without posts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub motions: Option<bool>,
    /// The rules. Default: every member may propose and stand, and nobody needs supporters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rules: Option<NominationRules>,
    /// The rules for motions, if they differ. They replace `rules` whole.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub motion_rules: Option<NominationRules>,
}

impl NominationCall {
    /// Creates a call with the default rules.
    pub fn until(deadline: impl Into<String>) -> Self {
        Self { deadline: deadline.into(), ..Self::default() }
    }
}

/// A question that candidates are wanted for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct CalledPost {
    /// In a meeting, the id of the vote.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<String>,
    /// The index of the question, from 0.
    pub question: u16,
}

impl CalledPost {
    /// Names a question of an election, or of a meeting's `vote`.
    #[must_use]
    pub const fn new(vote: Option<String>, question: u16) -> Self {
        Self { vote, question }
    }
}

/// Who may take part in nominations, and what a nomination needs. Groups are those of the member list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NominationRules {
    /// The groups that may propose. Default: everyone on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub may_propose: Option<Vec<MemberGroup>>,
    /// The groups that may stand. Default: everyone on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub may_stand: Option<Vec<MemberGroup>>,
    /// The groups that may support. Default: everyone on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub may_support: Option<Vec<MemberGroup>>,
    /// Whether people who are not on the roll may stand. Default: false.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outsiders: Option<bool>,
    /// How many members must support a nomination. Its proposer is the first, and its nominee never counts, so a proposer and a
    /// seconder are 2. Default: 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supporters: Option<u32>,
    /// The same as a share, in place of `supporters`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supporter_share: Option<SupporterShare>,
    /// A group column of the member list, such as `Employer`. Supporters who share a value in it count once, and those without a
    /// value do not count.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supporters_differ_in: Option<String>,
    /// Whether somebody who stands for a post may support other candidates. Default: true.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub candidates_may_support: Option<bool>,
    /// Whether a member may support only one nomination for each post, or only one motion. Default: false.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exclusive_support: Option<bool>,
    /// The most words in a statement or a motion, up to 3,000. Default: 300 for a statement, and 1,000 for a motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub word_limit: Option<u32>,
    /// What happens to a post that has no more candidates than seats. Default: `vote`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub too_few: Option<TooFewCandidates>,
}

/// A share of the members who may support, rounded up. It is worked out from the roll whenever the call is saved.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct SupporterShare {
    /// The 1 in one twentieth.
    pub numerator: u32,
    /// The 20 in one twentieth.
    pub denominator: u32,
    /// The fewest supporters, however small the roll is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_least: Option<u32>,
    /// The number that is always enough.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<u32>,
}

impl SupporterShare {
    /// Creates a share without a floor or a ceiling.
    #[must_use]
    pub const fn new(numerator: u32, denominator: u32) -> Self {
        Self { numerator, denominator, at_least: None, at_most: None }
    }
}

/// What happens to a post that has no more candidates than seats.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum TooFewCandidates {
    /// Members vote anyway. Seats without a candidate stay vacant, and the question says so.
    #[default]
    Vote,
    /// Nominations cannot be closed until the deadline has been moved once. After that, members vote anyway.
    Extend,
    /// The candidates are elected without a vote. An election drops the question, and its description names them. In a meeting,
    /// the item stays on the agenda for the chair to declare. Members vote anyway if the rules have limits, several names for seats, or
    /// allow only one office.
    Elect,
}
