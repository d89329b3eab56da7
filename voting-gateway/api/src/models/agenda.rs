//! A meeting's agenda as it stands: its items, amendments, decisions without ballots and adjournments.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::fields::invalid_as_default;
use super::meetings::{HeadcountModel, QuorumRule, QuorumStatus};
use super::outcome::QuestionOutcome;

complete! {
    /// A meeting's rules besides its quorum and the limits on proxies. They are final once it is announced.
    #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
    #[serde(deny_unknown_fields)]
    pub struct MeetingRules {
        /// Whether the chair decides a tie. Default: false.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub casting_vote: Option<bool>,
        /// The quorum once the meeting has been adjourned without one. An empty rule means that any attendance is enough. Default: the
        /// quorum stays.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub second_call_quorum: Option<QuorumRule>,
        /// Whether people who are not members may hold proxies. Default: false.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub outside_holders: Option<bool>,
    }

    /// An item of a meeting's agenda. The meeting's notice has its full wording.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct AgendaItem {
        /// Id. If the item was set up as a vote, this is that vote's id.
        pub id: String,
        /// Title.
        pub title: String,
        /// What it is.
        pub kind: AgendaKind,
        /// How far it has come.
        pub status: AgendaStatus,
        /// Whether it was added or reworded after the meeting opened, other than by an amendment.
        pub from_floor: bool,
        /// When the meeting first turned to it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub taken_up_at: Option<String>,
        /// The ids of its votes, in order: the one that was set up, the one on its amended wording, and any repeats and run-offs.
        pub votes: Vec<String>,
        /// The candidates. Present while it is an undecided election with no more of them than seats.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub unopposed: Option<Vec<String>>,
        /// The name of each seat. Present while it is an undecided election whose seats have different names. A decision without
        /// ballots then names the elected in this order.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub seat_names: Option<Vec<String>>,
        /// The number of early ballots that will count if it is put to the vote as it was announced, or that count in that vote.
        pub early_ballots: u64,
        /// The number of early ballots that were set aside. They are bound to its first vote, and count in no other.
        pub set_aside: u64,
        /// The step that set them aside. Omitted if there are none, and by older gateways.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub set_aside_by: Option<SetAsideBy>,
        /// The motion as it reads now. Present while carried amendments make it differ from the original.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub final_wording: Option<String>,
        /// Its amendments, in the order in which they were moved.
        pub amendments: Vec<AmendmentModel>,
        /// The chair's decisions on it, the oldest first. Those that were taken back are among them.
        pub decisions: Vec<DecisionModel>,
        /// The ties that the chair's casting vote may still decide, also those on an amendment. A vote whose figures are held has none.
        pub ties: Vec<OpenTie>,
        /// What stands now on each of its questions, after all votes and decisions. Show it before those. Omitted for a topic without a
        /// decision, and by older gateways.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "invalid_as_default")]
        pub outcomes: Vec<QuestionOutcome>,
    }
}

/// The step that has set an item's early ballots aside.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum SetAsideBy {
    /// The motion was amended.
    Amendment,
    /// The chair declared it decided without a ballot.
    Decision,
    /// Their vote was cancelled.
    Cancellation,
    /// They counted in the first round, and a repeat or a run-off has followed.
    Repeat,
}

/// What an item of the agenda is.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum AgendaKind {
    /// Something that is not set up as a vote, such as a report, or a matter from the floor that the chair has declared decided.
    #[default]
    Topic,
    /// A vote on one motion. It can be amended.
    Motion,
    /// A vote on one question that is no motion.
    Election,
    /// A vote on several questions. It can only be decided by ballots.
    Ballot,
}

/// How far an item of the agenda has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum AgendaStatus {
    /// The meeting has yet to deal with it.
    #[default]
    Waiting,
    /// It is before the meeting.
    Debating,
    /// Members are voting on it, or on its amendment.
    Voting,
    /// It has been voted on or decided, or the meeting has moved on from the topic.
    Done,
    /// It was cancelled, or the meeting ended without dealing with it.
    Dropped,
}

complete! {
    /// A proposal to reword a motion.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct AmendmentModel {
        /// Id. If the amendment is put to a ballot, that vote has the same.
        pub id: String,
        /// When it was moved.
        pub moved_at: String,
        /// The whole motion as it reads if the amendment is carried.
        pub wording: String,
        /// How that differs from the wording before it.
        pub changes: Vec<TextRun>,
        /// What has become of it.
        pub status: AmendmentStatus,
        /// The ids of the vote on it, and of any repeats.
        pub votes: Vec<String>,
        /// The chair's decisions on it, the oldest first. Those that were taken back are among them.
        pub decisions: Vec<DecisionModel>,
        /// What stands now on its one question. Omitted by older gateways.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "invalid_as_default")]
        pub outcomes: Vec<QuestionOutcome>,
    }
}

/// What has become of an amendment.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum AmendmentStatus {
    /// It is not decided. That includes a vote whose result is held back, a tie that awaits the casting vote, and an amendment to
    /// a motion that was dropped.
    #[default]
    Pending,
    /// Members are voting on it.
    Voting,
    /// The motion now has its wording.
    Carried,
    /// The motion keeps its wording.
    Rejected,
    /// It was withdrawn.
    Withdrawn,
}

complete! {
    /// A piece of a text that is being changed. The kept and the added pieces make up the new text.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct TextRun {
        /// The characters, with their spaces.
        pub text: String,
        /// What happens to them.
        pub change: TextChange,
    }
}

/// What happens to a piece of a text.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum TextChange {
    /// It stays.
    #[default]
    Kept,
    /// It is new.
    Added,
    /// It is struck out.
    Removed,
}

complete! {
    /// A decision without ballots. It is the chair's word: the ledger shows that it was declared, but not that it is true.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct DecisionModel {
        /// Its number among the meeting's proceedings.
        pub number: u32,
        /// The id of the item, the amendment or the tied vote.
        pub subject: String,
        /// The index of the tied question, from 0. Present if a casting vote has decided a ballot.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub contest: Option<u16>,
        /// The title of the matter.
        pub title: String,
        /// The wording that was decided on. It may be empty.
        pub wording: String,
        /// How it was decided.
        pub by: DecidedBy,
        /// The outcome.
        pub outcome: DecisionOutcome,
        /// Who is elected.
        pub elected: Vec<String>,
        /// The hands, if they were counted.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub hands: Option<HandCount>,
        /// When it was recorded.
        pub at: String,
        /// The members who were present.
        pub present: HeadcountModel,
        /// The members who were represented.
        pub represented: HeadcountModel,
        /// The quorum at that time.
        pub quorum: QuorumStatus,
        /// When it was taken back. It then has no effect.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub retracted_at: Option<String>,
        /// The reason for that.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub retracted_because: Option<String>,
        /// Why the figures do not show that it meets its rule. Absent if they do, and if it was taken back.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub unchecked: Option<UncheckedBecause>,
        /// The same in English, as a clause such as `hands do not show voting weights`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub unchecked_reason: Option<String>,
        /// The rules that it was not checked against, as the minutes print them, for each language of the server, such as `en`. Omitted
        /// unless it is `unchecked` and there are any to state.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub unchecked_rules: BTreeMap<String, Vec<String>>,
    }
}

/// Why a decision without ballots could not be checked against its rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum UncheckedBecause {
    /// The record does not show who was present.
    Attendance,
    /// The hands were not counted.
    Figures,
    /// It depends on the weight behind each hand.
    Weights,
    /// It depends on how each group voted.
    Groups,
    /// It depends on the abstentions, which were not counted.
    Abstentions,
    /// The rule measures rankings or points.
    Marks,
    /// It is declared unopposed, but a ballot would have given members a choice.
    Choice,
    /// It is rejected with more hands for than against, and was never set up as a vote with a larger majority.
    Rule,
    /// The record contradicts it. Only an earlier release has accepted such a decision.
    Contradicted,
}

/// How a decision without ballots is taken.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum DecidedBy {
    /// By a show of hands.
    #[default]
    Hands,
    /// Nobody objects, or nobody else stands.
    Unopposed,
    /// By the chair, after a tie of ballots or hands. The meeting's rules must allow that.
    CastingVote,
}

/// The outcome of a decision without ballots.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum DecisionOutcome {
    /// The proposal is accepted.
    #[default]
    Carried,
    /// It is not.
    Rejected,
    /// Somebody is elected.
    Elected,
}

/// The figures of a show of hands.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct HandCount {
    /// The hands for it.
    pub in_favour: u32,
    /// The hands against it.
    pub against: u32,
    /// The abstentions, if they were counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub abstaining: Option<u32>,
}

impl HandCount {
    /// Creates the figures.
    #[must_use]
    pub const fn new(in_favour: u32, against: u32, abstaining: Option<u32>) -> Self {
        Self { in_favour, against, abstaining }
    }
}

complete! {
    /// A tie of ballots that the chair's casting vote may decide.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct OpenTie {
        /// The id of the vote.
        pub vote: String,
        /// The index of its question, from 0.
        pub contest: u16,
        /// The tied candidates. It is empty for a motion, and for a question with two answers such as yes and no.
        pub candidates: Vec<String>,
        /// How many of them the chair elects. It is 0 if there are none.
        pub seats: u16,
        /// The names of those seats, if they differ. The chair then names the elected in this order.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub seat_names: Option<Vec<String>>,
    }

    /// The item that is before the meeting.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct Floor {
        /// Its id.
        pub item: String,
        /// Its title.
        pub title: String,
        /// Its wording with all carried amendments. It may be empty.
        pub wording: String,
        /// The amendment that is being debated or voted on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub amendment: Option<AmendmentModel>,
    }

    /// The end of a sitting.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct Adjournment {
        /// When the meeting was adjourned.
        pub at: String,
        /// When it is to go on. If that was changed, this is the last time given.
        pub until: String,
        /// Where, if that is another place.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub place: Option<String>,
        /// The members who were present until then.
        pub present: HeadcountModel,
        /// The members who were represented until then.
        pub represented: HeadcountModel,
        /// The quorum at that time.
        pub quorum: QuorumStatus,
        /// When the meeting went on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub resumed_at: Option<String>,
    }
}
