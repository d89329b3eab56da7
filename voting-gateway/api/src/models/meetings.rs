//! Meetings, their votes, attendance and proxies: docs/SPEC.md, section 23.

use serde::{Deserialize, Serialize};
use voting_core::count::{MajorityBase, RequiredMajority};
use voting_core::election::{Headcount, ProxyRules, Quorum};

use super::fields::InvalidField;
use super::questions::MajorityComparison;
use super::run_off::RunOffKeep;

/// A number of members, and their total weight.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(rename = "Headcount"))]
pub struct HeadcountModel {
    /// The number of members.
    pub voters: u64,
    /// Their total weight.
    pub weight: u64,
}

impl From<Headcount> for HeadcountModel {
    fn from(Headcount { voters, weight }: Headcount) -> Self {
        Self { voters, weight }
    }
}

/// A share of the roll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Fraction {
    /// The 1 in one third.
    pub numerator: u16,
    /// The 3 in one third. At most 10,000.
    pub denominator: u16,
    /// Whether exactly this share is enough.
    pub comparison: MajorityComparison,
}

impl From<RequiredMajority> for Fraction {
    fn from(share: RequiredMajority) -> Self {
        Self { numerator: share.numerator(), denominator: share.denominator(), comparison: share.comparison().into() }
    }
}

/// The attendance that a meeting needs in order to vote. All conditions must be met.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct QuorumRule {
    /// The least number of members.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<u32>,
    /// The least share of the members on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of_members: Option<Fraction>,
    /// The least share of the roll's weight.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of_weight: Option<Fraction>,
    /// Whether members count who are represented by a proxy. Default: true.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counts_proxies: Option<bool>,
}

impl From<Quorum> for QuorumRule {
    fn from(quorum: Quorum) -> Self {
        Self {
            members: Some(quorum.members).filter(|members| *members > 0),
            of_members: quorum.of_members.map(Into::into),
            of_weight: quorum.of_weight.map(Into::into),
            counts_proxies: Some(quorum.counts_proxies),
        }
    }
}

impl QuorumRule {
    /// Checks the shares, and returns the rule as the ledger has it.
    pub fn quorum(&self) -> Result<Quorum, InvalidField> {
        let share = |field, share: Option<Fraction>| {
            let share =
                share.map(|it| RequiredMajority::new(it.numerator, it.denominator, it.comparison.into(), MajorityBase::Entitled));
            share.transpose().map_err(|error| InvalidField::new(field, error))
        };
        Ok(Quorum {
            members: self.members.unwrap_or_default(),
            of_members: share("quorum.of_members", self.of_members)?,
            of_weight: share("quorum.of_weight", self.of_weight)?,
            counts_proxies: self.counts_proxies.unwrap_or(true),
        })
    }
}

/// The attendance, compared with the quorum.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct QuorumStatus {
    /// The members who count towards the quorum.
    pub counted: HeadcountModel,
    /// The least that is enough. A 0 means that there is no such condition.
    pub needed: HeadcountModel,
    /// Whether both figures are reached.
    pub met: bool,
}

/// The limits on the proxies that one member may hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(
    feature = "openapi",
    derive(poem_openapi::Object),
    oai(rename = "ProxyRules", deny_unknown_fields, skip_serializing_if_is_none)
)]
pub struct ProxyRulesModel {
    /// The most proxies, from 1 to 1,000.
    pub most_held: u16,
    /// The most weight, including the holder's own, as a percentage of the roll's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub most_percent: Option<u8>,
    /// Whether it is enough to stay within one of the two limits. Default: false.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub either: Option<bool>,
}

impl From<ProxyRules> for ProxyRulesModel {
    fn from(rules: ProxyRules) -> Self {
        Self { most_held: rules.most_held, most_percent: rules.most_percent, either: rules.is_either.then_some(true) }
    }
}

impl From<ProxyRulesModel> for ProxyRules {
    fn from(model: ProxyRulesModel) -> Self {
        Self { most_held: model.most_held, most_percent: model.most_percent, is_either: model.either.unwrap_or_default() }
    }
}

/// What a closed vote lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum VoteObstacle {
    /// The tellers have not finished with the paper ballots.
    Paper,
    /// The trustees have not decrypted it.
    Trustees,
    /// It has too few ballots to be decrypted, and can only be cancelled.
    Ballots,
}

/// When a new vote opens.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum VoteTime {
    /// It is called at once.
    #[default]
    Now,
    /// It goes on the agenda.
    Later,
    /// It opens for ballots at once, and is called in the meeting.
    Ahead,
}

/// A request to open a vote that is on the agenda, or to call one that is open ahead.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct OpenVote {
    /// Whether to open it for ballots ahead of the meeting, without calling it. Default: false.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ahead: Option<bool>,
}

/// A request to vote again.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct RepeatVote {
    /// The candidates who stand again. `all` without a `contest` repeats the whole vote, unless it offers a run-off.
    pub keep: RunOffKeep,
    /// The index of the contest that needs a run-off, from 0. Default: the first that offers one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub contest: Option<u16>,
}

/// How each member voted in a vote by name.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct VoteNames {
    /// The members whose online ballot counts, ordered by label.
    pub members: Vec<NamedBallot>,
}

/// One member's ballot in a vote by name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct NamedBallot {
    /// The member's address or number on the roll.
    pub label: String,
    /// The member's name.
    pub name: String,
    /// Whether the holder of their proxy cast it.
    pub by_proxy: bool,
    /// What was chosen in each contest. An empty text is an abstention.
    pub choices: Vec<String>,
}

/// Whether a member attends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum Presence {
    /// They are checked in.
    Present,
    /// They are not, but the holder of their proxy is.
    Represented,
    /// Neither.
    Absent,
}

/// A member of the roll.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct MemberName {
    /// Their address or number on the roll.
    pub label: String,
    /// Their name.
    pub name: String,
}

/// A recorded change of a member's attendance or proxy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MemberStep {
    /// What changed.
    pub change: StepChange,
    /// When it was recorded.
    pub at: String,
    /// Whether the member signed it. Otherwise it is the word of the door or the office.
    pub signed: bool,
}

/// A change of a member's attendance or proxy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum StepChange {
    /// The member checks in.
    Arrive,
    /// The member checks out.
    Leave,
    /// The member grants a proxy, which ends any earlier one.
    Grant,
    /// The member revokes their proxy.
    Revoke,
}

/// The member to check in or out. Give one of the two fields.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct DoorRequest {
    /// Their address or number on the roll, or a representative's label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// Their voting link or access code, as scanned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

/// A written proxy, or its revocation.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewProxy {
    /// The label of the member who grants it.
    pub member: String,
    /// The label of the member or representative who is to hold it. Null revokes it.
    #[cfg_attr(feature = "openapi", oai(nullable))]
    pub holder: Option<String>,
}

/// A change of attendance or proxy that the member has signed: docs/SPEC.md, section 23.1.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct SignedStep {
    /// The member's `next_sequence`.
    pub sequence: u32,
    /// What changes.
    pub change: StepChange,
    /// The pseudonym of the member who is to hold the proxy. Only for `grant`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holder: Option<String>,
    /// The member's current key.
    pub key: String,
    /// Their signature.
    pub signature: String,
}
