//! Members' attendance and proxies.

use serde::{Deserialize, Serialize};

use crate::models::declare::{each, with_views};
use crate::models::fields::invalid_as_default;
use crate::models::{
    DeclinedProxy, ListedHolder, MemberName, MemberStep, Presence, ProxyWarning, VotedBy, VoterStanding, VotingStatus,
    distinguished,
};

with_views! {
    /// Members, as the door and the office see them.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MeetingMembers {
        /// The members.
        pub members: Vec<MeetingMember> => each,
        /// The people who may hold proxies without being members. Omitted if there are none, and in the list of proxies.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub representatives: Vec<MeetingMember>,
        /// The proxies under which nobody may vote. For one member, these are their own and those that they hold. Omitted if there
        /// are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub warnings: Vec<ProxyWarning>,
    }

    /// A member's attendance and proxies.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MeetingMember {
        /// Their address or number on the roll, or their label as a representative.
        pub label: String,
        /// Their name.
        pub name: String,
        /// The weight of their vote.
        pub weight: u64,
        /// Whether they attend.
        pub status: Presence,
        /// How they have attended so far: `present` if they ever came, or else `represented` if a holder of their proxy did. It
        /// outlasts a departure and an adjournment. Omitted outside meetings, and by older gateways.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub attended: Option<Presence>,
        /// Present if they are not a member, and only hold proxies. Their weight is 0.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub representative: Option<bool>,
        /// The holder of their proxy.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub holder: Option<MemberName>,
        /// Everybody who has held their proxy, the present holder included: the earliest first or, in a list without times, by name.
        /// Omitted if nobody has.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub holders: Vec<ListedHolder>,
        /// Number of proxies that they hold.
        pub holds: u32,
        /// Their arrivals, departures, grants and revocations, the oldest first.
        pub steps: Vec<MemberStep>,
        /// The proxies under which nobody may vote. For one member, these are their own and those that they hold. Omitted if there
        /// are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub warnings: Vec<ProxyWarning>,
    }

    /// What a member needs to know in order to attend and vote.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct Standing {
        /// Their name.
        pub name: String,
        /// What other members see beside their name, because somebody else has it too.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub distinction: Option<String>,
        /// Present if they are not a member. They then cast only the ballots of those whom they represent, and cannot grant a proxy.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub representative: Option<bool>,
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
        /// What tells that holder from others of the same name. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub holder_distinction: Option<String>,
        /// Present if their last holder has declined the proxy, until they grant another.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub declined: Option<DeclinedProxy>,
        /// The proxies that they hold.
        pub holds: Vec<HeldProxy> => each,
        /// Each open vote, or the election itself if it is no meeting.
        pub votes: Vec<StandingVote> => each,
        /// The proxies under which nobody may vote. For one member, these are their own and those that they hold. Omitted if there
        /// are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub warnings: Vec<ProxyWarning>,
    }

    /// A proxy that somebody holds.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct HeldProxy {
        /// The name of the member who granted it.
        pub name: String,
        /// What tells that member from others of the same name. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub distinction: Option<String>,
        /// Its number on the ledger.
        pub number: u32,
    }

    /// People who could hold a member's proxy.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default, PartialEq, Eq)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct Holders {
        /// At most ten people. If the chair is among them, the chair comes first.
        pub members: Vec<Holder> => each,
    }

    /// Somebody who could hold a member's proxy.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct Holder {
        /// Their name.
        pub name: String,
        /// What tells them from others of the same name: their member number, or else a short code that they see on their own page.
        /// Omitted if there are no others.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub distinction: Option<String>,
        /// Their pseudonym on the ledger.
        pub pseudonym: String,
        /// Present if they take proxies as the chair.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub chair: Option<bool>,
        /// Present if they are not a member.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub representative: Option<bool>,
    }

    /// The ballots that a member may cast in one vote.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct StandingVote {
        /// The id of the vote or election.
        pub id: String,
        /// Their own ballot, if they are entitled, and one for each member whom they represent.
        pub ballots: Vec<StandingBallot> => each,
        /// Present if they have a holder, and can give a binding instruction now by casting their own ballot ahead. The holder then
        /// learns only that it has been cast, and cannot replace it.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub can_instruct: Option<bool>,
    }

    /// A ballot that a member may cast. Its sequence number is 4,096 × `proxy` + s, where s is above `last_sequence`.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct StandingBallot {
        /// The name of the member whom it is for. Omitted for one's own.
        #[cfg_attr(feature = "openapi", oai(rename = "for"))]
        #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
        pub for_member: Option<String>,
        /// What tells that member from others of the same name. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub distinction: Option<String>,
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
        /// Present if that member voted early on the same question, in a vote that was then cancelled or repeated. Only they can cast
        /// this ballot, and their holder cannot.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub instructed: Option<bool>,
        /// Where that member stands, as far as the caller may know. Omitted by older gateways.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        added pub standing: Option<VoterStanding>,
    }
}

impl MeetingMember {
    /// Creates a member without a name, a weight or any step.
    #[must_use]
    pub fn new(label: String, status: Presence) -> Self {
        Self {
            label,
            name: String::new(),
            weight: 0,
            status,
            attended: None,
            representative: None,
            holder: None,
            holders: Vec::new(),
            holds: 0,
            steps: Vec::new(),
            warnings: Vec::new(),
        }
    }
}

impl Holder {
    /// Returns their name, with its distinction if it has one.
    #[must_use]
    pub fn distinguished_name(&self) -> String {
        distinguished(&self.name, self.distinction.as_deref())
    }
}

impl StandingVote {
    /// Lists the ballots of the vote with this id.
    #[must_use]
    pub const fn new(id: String, ballots: Vec<StandingBallot>) -> Self {
        Self { id, ballots, can_instruct: None }
    }
}

impl StandingBallot {
    /// Describes the ballot under a proxy, or one's own for `None`.
    #[must_use]
    pub fn new(proxy: Option<&HeldProxy>, last_sequence: u32, standing: VoterStanding) -> Self {
        Self {
            for_member: proxy.map(|proxy| proxy.name.clone()),
            distinction: proxy.and_then(|proxy| proxy.distinction.clone()),
            proxy: proxy.map_or(0, |proxy| proxy.number),
            contests: standing.contests.clone(),
            last_sequence,
            voted: standing.voted.is_some(),
            in_person: standing.voted == Some(VotedBy::Voter) || standing.paper.is_some(),
            instructed: None,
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
