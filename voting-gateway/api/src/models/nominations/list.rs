//! Nominations as the office, a member or a nominee sees them.

use serde::{Deserialize, Serialize};

use super::call::NominationCall;
use crate::models::MemberGroup;
use crate::models::declare::complete;

complete! {
    /// The nominations of an election or a meeting. It has all that a member needs, who cannot read the draft itself.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationList {
        /// The id of the election or the meeting.
        pub election: String,
        /// Its title.
        pub title: String,
        /// The organiser's name.
        pub organiser: String,
        /// Whether it is a meeting.
        pub meeting: bool,
        /// Whether it has been announced. A member's code then also opens `/vote/{id}`.
        pub announced: bool,
        /// When voting opens, if that is fixed, or when the meeting begins.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub opens_at: Option<String>,
        /// Whether the caller runs it.
        pub managed: bool,
        /// How far nominations have come.
        pub stage: NominationStage,
        /// The call. Its `posts` and `motions` are always present, so the office can change it and send it back.
        pub call: NominationCall,
        /// Whether the deadline was moved after it had passed.
        pub extended: bool,
        /// The questions that candidates are wanted for.
        pub posts: Vec<NominationPost>,
        /// What a candidate needs. Present if there are posts.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub for_candidates: Option<NominationNeeds>,
        /// What a motion needs. Present if members may propose motions.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub for_motions: Option<NominationNeeds>,
        /// The nominations, oldest first. A member sees their own, those that they support, and all that are `collecting`, `ready` or
        /// `admitted`. A nominee who is no member sees only their own.
        pub nominations: Vec<Nomination>,
        /// The caller, if they are a member or a nominee.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub me: Option<Nominator>,
        /// For the office: when the call was last mailed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub mailed_at: Option<String>,
        /// For the office: the number of that mailing. `GET /elections/{id}/mailings/{number}` has its progress, but no list has it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub mailing: Option<u32>,
        /// When nominations were closed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub closed_at: Option<String>,
        /// The hash of the record, once they are closed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub record_hash: Option<String>,
        /// Present if closing left an election without a question. It then needs no vote, and cannot be announced as it is.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub nothing_to_vote_on: Option<bool>,
    }

    /// The calls for nominations in which a member can still propose or support.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct OpenCalls {
        /// The calls, in the order of their deadlines.
        pub calls: Vec<OpenCall>,
    }

    /// A call for nominations that is open.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct OpenCall {
        /// The id of the election or the meeting.
        pub election: String,
        /// Its title.
        pub title: String,
        /// Whether it is a meeting.
        pub meeting: bool,
        /// The next deadline: that for proposals, or else that for support.
        pub deadline: String,
    }
}

/// How far nominations have come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NominationStage {
    /// Members can propose, accept and support.
    #[default]
    Proposing,
    /// It is too late to propose, but not to accept or support.
    Supporting,
    /// The deadlines have passed. The office decides, and can still record what came on paper.
    Deciding,
    /// The office has closed them, or the election or meeting is over.
    Closed,
}

complete! {
    /// A question that candidates are wanted for.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationPost {
        /// Its number in the call, from 1. It never changes.
        pub number: u16,
        /// The question.
        pub title: String,
        /// In a meeting, the id of the vote.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub vote: Option<String>,
        /// The number of seats.
        pub seats: u16,
        /// The names on the ballot, with any that the organiser has entered. Without *re-open nominations*.
        pub candidates: Vec<String>,
        /// The labels for which it reserves seats, such as `gender=woman`. Ask each nominee whether they stand for those.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub reserved_for: Option<Vec<String>>,
        /// What closing did with it. The office also sees, until then, what closing now would do.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub outcome: Option<PostOutcome>,
    }
}

/// What closing nominations does with a post.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PostOutcome {
    /// It has more candidates than seats, and members vote.
    #[default]
    Contested,
    /// It has no more candidates than seats, and members vote anyway.
    Uncontested,
    /// Its candidates are elected without a vote. In a meeting, the chair has yet to declare that.
    Unopposed,
    /// Nobody stands, so it is taken off the ballot.
    Vacant,
    /// It has too few candidates, and the rules demand a later deadline first.
    MustExtend,
}

complete! {
    /// What a nomination needs, worked out from the rules.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationNeeds {
        /// The number of supporters.
        pub supporters: u32,
        /// The most words in its statement or wording. White space separates words.
        pub word_limit: u32,
        /// Whether the caller may propose one now, as a member.
        pub may_propose: bool,
        /// Whether the caller belongs to those who may stand. It is false for motions.
        pub may_stand: bool,
    }

    /// The member or nominee who is calling.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct Nominator {
        /// Their name. It may be empty.
        pub name: String,
        /// Whether they are on the roll.
        pub member: bool,
    }

    /// A candidate or a motion that somebody has proposed.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct Nomination {
        /// Its number, from 1.
        pub number: u32,
        /// The number of the post. Omitted for a motion.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub post: Option<u16>,
        /// How far it has come.
        pub status: NominationStatus,
        /// The candidate's name on the ballot, or the motion's title.
        pub name: String,
        /// The candidate's statement, or the motion's wording. It may be empty.
        pub text: String,
        /// The SHA-256 of the candidate's photo, if there is one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub photo: Option<String>,
        /// The reserved seats that the nominee stands for. These labels go on the ballot with their name.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub stands_for: Option<Vec<String>>,
        /// It rises whenever the name, the text, the photo or `stands_for` changes.
        pub revision: u32,
        /// When it was proposed.
        pub proposed_at: String,
        /// The number of supporters who count.
        pub support: u32,
        /// The reason for a refusal. Only the office, the nominee and the proposer see it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub reason: Option<String>,
        /// Who proposed it. Only the office and the nominee see that.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub proposer: Option<NominationParty>,
        /// For the office: who stands. Their `at` is the time of their answer.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub nominee: Option<NominationParty>,
        /// For the office: the supporters, oldest first.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub supporters: Option<Vec<NominationParty>>,
        /// The caller's part in it.
        pub mine: OwnPart,
    }
}

/// How far a nomination has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NominationStatus {
    /// The nominee has yet to accept.
    #[default]
    Proposed,
    /// It needs more supporters.
    Collecting,
    /// It has all that it needs, and waits for the office.
    Ready,
    /// It is on the ballot or the agenda.
    Admitted,
    /// The office has refused it.
    Refused,
    /// The nominee does not stand.
    Declined,
    /// Its proposer has taken it back.
    Withdrawn,
    /// Nominations closed before it had all that it needed.
    Lapsed,
}

complete! {
    /// A proposer, nominee or supporter.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationParty {
        /// Their name. It may be empty.
        pub name: String,
        /// For the office: a member's label on the roll.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub label: Option<String>,
        /// For the office: the address of a nominee who is no member.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub email: Option<String>,
        /// When they acted, or when the office recorded it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub at: Option<String>,
        /// Whether the office recorded it for them.
        pub on_paper: bool,
        /// Why a supporter does not count.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub uncounted: Option<SupportObstacle>,
        /// For the office, in the list: their groups in the member list as it is now. Omitted if they are in none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub groups: Option<Vec<MemberGroup>>,
        /// For the office, in the list: the name of the group that votes on the post, if they are not in it. This is only a warning.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub outside: Option<String>,
    }

    /// The caller's part in a nomination, and what they can do now.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct OwnPart {
        /// Whether they proposed it.
        pub proposer: bool,
        /// Whether they are its nominee.
        pub nominee: bool,
        /// Whether they support it.
        pub supports: bool,
        /// Whether they can give their support, or take it back.
        pub may_support: bool,
        /// The rule that keeps them from supporting it, or their support from counting.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub obstacle: Option<SupportObstacle>,
        /// Whether they can accept it. A nominee can decline until nominations are closed.
        pub may_accept: bool,
        /// Whether they can change its words or its photo.
        pub may_edit: bool,
        /// Whether they can take it back as its proposer.
        pub may_withdraw: bool,
    }
}

/// A rule that stands against somebody's support.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum SupportObstacle {
    /// They are not in the groups that may support, or no longer on the roll.
    #[default]
    NotEntitled,
    /// They are its nominee.
    OwnNomination,
    /// They are a candidate themselves.
    Candidate,
    /// Support is exclusive, and they support another nomination.
    SupportsAnother,
    /// They share a value with an earlier supporter in the column in which supporters must differ, or have no value there.
    SameGroup,
}

complete! {
    /// The members whose names match a search of at least two letters. It lists up to ten.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct FoundMembers {
        /// The members, in order of name.
        pub members: Vec<FoundMember>,
        /// Whether there are more.
        pub more: bool,
    }

    /// A member who can be proposed.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct FoundMember {
        /// An id for this election. It says nothing about them.
        pub id: String,
        /// Their name.
        pub name: String,
        /// Their member number or a short code, if another member has the same name.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub distinction: Option<String>,
    }

    /// A page of letters for the members whom mail does not reach.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationLetters {
        /// The letters, in order of name.
        pub letters: Vec<NominationLetter>,
        /// The `after` of the next page.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub next: Option<String>,
    }

    /// The call for nominations as a letter to one member, in their language.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationLetter {
        /// The member's label on the roll.
        pub label: String,
        /// Their name.
        pub name: String,
        /// Their postal address, with line breaks.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub postal: Option<String>,
        /// Their access code.
        pub code: String,
        /// Their link. Omitted if the gateway has no public URL configured.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub url: Option<String>,
        /// The heading.
        pub subject: String,
        /// The whole letter as plain text, with the link and the code.
        pub text: String,
    }

    /// The access of a nominee who is no member.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NomineeLink {
        /// Their bearer token.
        pub token: String,
        /// Their link. Omitted if the gateway has no public URL configured.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub url: Option<String>,
    }
}
