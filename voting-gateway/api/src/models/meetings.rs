//! Meetings, their votes, attendance and proxies: docs/SPEC.md, section 23.

use serde::de::Error as _;
use serde::ser::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Value, json};
use voting_core::count::{MajorityBase, RequiredMajority};
use voting_core::election::{Headcount, Phase, ProxyRules, Quorum};

use super::audiences::NewAudience;
use super::contests::NewContest;
use super::fields::{InvalidField, merged, null_as_default, parse};
use super::questions::{MajorityComparison, NewQuestion, PaperRule, take_questions};
use super::rules::{Revote, SecrecyRule};
use super::run_off::RunOffKeep;
use super::sealing::NewSealing;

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

/// A new meeting, or the new contents of its draft.
///
/// Deprecated: use [`full::NewMeeting`](crate::full::NewMeeting), which has every field.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
pub struct NewMeeting {
    /// Title.
    pub title: String,
    /// Description.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(default, deserialize_with = "null_as_default")]
    pub description: String,
    /// When the meeting is to begin, RFC 3339. It binds nobody: the chair opens the meeting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub starts_at: Option<String>,
    /// The attendance that a vote needs. Default: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<QuorumRule>,
    /// Allows proxies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxies: Option<ProxyRulesModel>,
    /// The trustees who guard the key of secret votes. Default: the server holds it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trustees: Option<NewSealing>,
    /// `open` for a meeting without a key, in which every vote is by name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secrecy: Option<SecrecyRule>,
    /// The audiences that votes can be limited to, besides those that the agenda needs. A draft that is replaced without this
    /// field keeps its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audiences: Option<Vec<NewAudience>>,
}

/// A meeting. It is the same for every caller, and shows nothing secret.
///
/// Deprecated: use [`full::Meeting`](crate::full::Meeting), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct Meeting {
    /// Id. The routes for an election's roll, links, mail, trustees and keys accept it too.
    pub id: String,
    /// Title.
    pub title: String,
    /// Description.
    #[serde(default)]
    pub description: String,
    /// When it is to begin.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub starts_at: Option<String>,
    /// When it was opened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opened_at: Option<String>,
    /// When it was closed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed_at: Option<String>,
    /// draft, ready (the trustees are making the key), scheduled (announced), open (in session), closed, published or cancelled.
    pub phase: String,
    /// Whether it has a key for secret votes.
    pub can_be_secret: bool,
    /// Present if proxies are allowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxies: Option<ProxyRulesModel>,
    /// The attendance that a vote needs.
    pub quorum_rule: QuorumRule,
    /// All members.
    pub roll: HeadcountModel,
    /// The members who are checked in.
    pub present: HeadcountModel,
    /// The absent members whose proxy is held by one who is present.
    pub represented: HeadcountModel,
    /// Whether a vote could be called now.
    pub quorum: QuorumStatus,
    /// The id of the vote that was called last.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub current: Option<String>,
    /// The votes, in the order in which they were set up.
    pub votes: Vec<MeetingVote>,
    /// The ledger's height at this state. Send it as `after` to wait for the next change.
    pub height: u64,
}

impl Meeting {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
    }
}

/// A list of meetings.
///
/// Deprecated: use [`full::MeetingList`](crate::full::MeetingList), which has every field.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MeetingList {
    /// The meetings, the earliest first.
    pub meetings: Vec<Meeting>,
}

/// A vote of a meeting.
///
/// Deprecated: use [`full::MeetingVote`](crate::full::MeetingVote), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MeetingVote {
    /// Id. The routes for an election's details, ballots, paper and result accept it too.
    pub id: String,
    /// Title.
    pub title: String,
    /// draft (on the agenda), open, closed, tallied, published or cancelled.
    pub phase: String,
    /// Whether its ballots are sealed. Otherwise it is a vote by name.
    pub secret: bool,
    /// Whether it was on the agenda before the meeting opened. Otherwise it is from the floor.
    pub prepared: bool,
    /// The id of the vote that it repeats, or whose run-off it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub follows: Option<String>,
    /// Whether it is open for ballots ahead of the meeting, and not called yet.
    pub ahead: bool,
    /// When the chair called it. That fixed who is entitled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub called_at: Option<String>,
    /// When it was closed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed_at: Option<String>,
    /// The members who were present at the call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub present: Option<HeadcountModel>,
    /// The members who were represented at the call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub represented: Option<HeadcountModel>,
    /// The other members who had voted ahead by then.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voted_ahead: Option<HeadcountModel>,
    /// The name of the audience that all its questions are limited to, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audience: Option<String>,
    /// Those who were present or represented at the call or had voted ahead, as far as they are in `audience`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entitled: Option<HeadcountModel>,
    /// The quorum at the call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<QuorumStatus>,
    /// Number of members who have voted.
    pub voted: u64,
    /// Present while a closed vote cannot be counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waiting_for: Option<VoteObstacle>,
    /// The reason for the cancellation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cancel_reason: Option<String>,
}

impl MeetingVote {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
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

/// A new vote of a meeting.
///
/// Deprecated: use [`full::NewVote`](crate::full::NewVote), which has every field.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
pub struct NewVote {
    /// Title. Default: that of the first contest.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The contests.
    pub contests: Vec<NewContest>,
    /// Whether its ballots are sealed. Otherwise it is a vote by name. Default: true if the meeting has a key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret: Option<bool>,
    /// Allows paper ballots, and says which ballot counts if somebody votes both ways.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper: Option<PaperRule>,
    /// The rule for members who cast more than one ballot. Default: `first-counts`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revote: Option<Revote>,
    /// When it opens. Default: `now`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub when: Option<VoteTime>,
}

/// The fields of a new vote's contests that [`NewContest`] lacks.
///
/// Deprecated: use [`full::NewVote`](crate::full::NewVote), which has every field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct NewVoteNotes {
    /// The further fields of each contest, in the same order. Later contests may be left out.
    pub contests: Vec<NewQuestion>,
}

/// The whole request for a new vote. In JSON, its two parts are one object.
///
/// Deprecated: use [`full::NewVote`](crate::full::NewVote), which has every field.
#[derive(Debug, Clone, Default)]
pub struct NewVoteCharter {
    /// The vote.
    pub vote: NewVote,
    /// The further fields of its contests.
    pub notes: NewVoteNotes,
}

impl NewVoteCharter {
    /// Splits a request's JSON into that of the vote and that of its notes. Parsing them reports whatever is malformed.
    #[must_use]
    pub fn split(mut request: Value) -> (Value, Value) {
        let questions = take_questions(&mut request);
        (request, json!({"contests": questions}))
    }
}

impl Serialize for NewVoteCharter {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.notes.contests.len() > self.vote.contests.len() {
            return Err(S::Error::custom("there are notes on more questions than the vote has"));
        }
        merged(&self.vote, &self.notes).map_err(S::Error::custom)?.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for NewVoteCharter {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (vote, notes) = Self::split(Value::deserialize(deserializer)?);
        Ok(Self {
            vote: NewVote::deserialize(vote).map_err(D::Error::custom)?,
            notes: NewVoteNotes::deserialize(notes).map_err(D::Error::custom)?,
        })
    }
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

/// Members, as the door and the office see them.
///
/// Deprecated: use [`full::MeetingMembers`](crate::full::MeetingMembers), which has every field.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MeetingMembers {
    /// The members.
    pub members: Vec<MeetingMember>,
}

/// A member's attendance and proxies.
///
/// Deprecated: use [`full::MeetingMember`](crate::full::MeetingMember), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MeetingMember {
    /// Their address or number on the roll.
    pub label: String,
    /// Their name.
    pub name: String,
    /// The weight of their vote.
    pub weight: u64,
    /// Whether they attend.
    pub status: Presence,
    /// The holder of their proxy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holder: Option<MemberName>,
    /// Number of proxies that they hold.
    pub holds: u32,
    /// Their arrivals, departures, grants and revocations, the oldest first.
    pub steps: Vec<MemberStep>,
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

/// What a member needs to know in order to attend and vote.
///
/// Deprecated: use [`full::Standing`](crate::full::Standing), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct Standing {
    /// Their name.
    pub name: String,
    /// Their pseudonym on the ledger.
    pub pseudonym: String,
    /// Their current key. Omitted if they have none that they can sign with.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// The sequence number of their next step.
    pub next_sequence: u32,
    /// Whether they are checked in.
    pub present: bool,
    /// The name of the holder of their proxy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holder: Option<String>,
    /// The proxies that they hold.
    pub holds: Vec<HeldProxy>,
    /// Each open vote, or the election itself if it is no meeting.
    pub votes: Vec<StandingVote>,
}

/// A proxy that a member holds.
///
/// Deprecated: use [`full::HeldProxy`](crate::full::HeldProxy), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct HeldProxy {
    /// The name of the member who granted it.
    pub name: String,
    /// Its number on the ledger.
    pub number: u32,
}

/// The ballots that a member may cast in one vote.
///
/// Deprecated: use [`full::StandingVote`](crate::full::StandingVote), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct StandingVote {
    /// The id of the vote or election.
    pub id: String,
    /// Their own ballot, if they are entitled, and one for each member whom they represent.
    pub ballots: Vec<StandingBallot>,
}

/// A ballot that a member may cast. Its sequence number is 4,096 × `proxy` + s, where s is above `last_sequence`.
///
/// Deprecated: use [`full::StandingBallot`](crate::full::StandingBallot), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct StandingBallot {
    /// The name of the member whom it is for. Omitted for one's own.
    #[cfg_attr(feature = "openapi", oai(rename = "for"))]
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    pub for_member: Option<String>,
    /// The number of the proxy, or 0 for one's own.
    pub proxy: u32,
    /// For each contest, whether the ballot may answer it.
    pub contests: Vec<bool>,
    /// The s of the last such ballot, or 0 if there is none.
    pub last_sequence: u32,
    /// Whether a ballot counts for that member.
    pub voted: bool,
    /// Whether that member cast it in person. A proxy cannot replace it.
    pub in_person: bool,
}

/// Members who could hold a proxy.
///
/// Deprecated: use [`full::Holders`](crate::full::Holders), which has every field.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct Holders {
    /// At most ten members.
    pub members: Vec<Holder>,
}

/// A member who could hold a proxy.
///
/// Deprecated: use [`full::Holder`](crate::full::Holder), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct Holder {
    /// Their name.
    pub name: String,
    /// Their pseudonym on the ledger.
    pub pseudonym: String,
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
