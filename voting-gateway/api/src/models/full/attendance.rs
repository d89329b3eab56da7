//! Members' attendance and proxies.

use serde::{Deserialize, Serialize};

use crate::models::{HeldProxy, MemberName, MemberStep, Presence, ProxyWarning, StandingVote};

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
