//! Members' attendance and proxies.

use serde::{Deserialize, Serialize};

use crate::models::fields::invalid_as_default;
use crate::models::{HeldProxy, MemberName, MemberStep, Presence, ProxyWarning, VotedBy, VoterStanding, VotingStatus};

/// Members, as the door and the office see them.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct MeetingMembers {
    /// The members.
    pub members: Vec<MeetingMember>,
    /// The proxies under which nobody may vote. For one member, these are their own and those that they hold. Omitted if there
    /// are none.
    #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<ProxyWarning>,
}

/// A member's attendance and proxies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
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
    /// The proxies under which nobody may vote. For one member, these are their own and those that they hold. Omitted if there
    /// are none.
    #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<ProxyWarning>,
}

impl MeetingMember {
    /// Creates a member without a name, a weight or any step.
    #[must_use]
    pub fn new(label: String, status: Presence) -> Self {
        Self { label, name: String::new(), weight: 0, status, holder: None, holds: 0, steps: Vec::new(), warnings: Vec::new() }
    }
}

/// What a member needs to know in order to attend and vote.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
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
    /// The proxies under which nobody may vote. For one member, these are their own and those that they hold. Omitted if there
    /// are none.
    #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<ProxyWarning>,
}

/// The ballots that a member may cast in one vote.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct StandingVote {
    /// The id of the vote or election.
    pub id: String,
    /// Their own ballot, if they are entitled, and one for each member whom they represent.
    pub ballots: Vec<StandingBallot>,
}

impl StandingVote {
    /// Lists the ballots of the vote with this id.
    #[must_use]
    pub const fn new(id: String, ballots: Vec<StandingBallot>) -> Self {
        Self { id, ballots }
    }
}

/// A ballot that a member may cast. Its sequence number is 4,096 × `proxy` + s, where s is above `last_sequence`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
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
    /// Where that member stands, as far as the caller may know. Omitted by older gateways.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
    pub standing: Option<VoterStanding>,
}

impl StandingBallot {
    /// Describes the ballot under a proxy, or one's own for `None`.
    #[must_use]
    pub fn new(proxy: Option<&HeldProxy>, last_sequence: u32, standing: VoterStanding) -> Self {
        Self {
            for_member: proxy.map(|proxy| proxy.name.clone()),
            proxy: proxy.map_or(0, |proxy| proxy.number),
            contests: standing.contests.clone(),
            last_sequence,
            voted: standing.voted.is_some(),
            in_person: standing.voted == Some(VotedBy::Voter) || standing.paper.is_some(),
            standing: Some(standing),
        }
    }

    /// Whether it is still to be cast. One's own is, even if a proxy has voted in one's place.
    #[must_use]
    pub fn is_due(&self) -> bool {
        match &self.standing {
            Some(standing) => standing.status == VotingStatus::CanVote,
            None => !self.voted || (self.proxy == 0 && !self.in_person),
        }
    }
}
