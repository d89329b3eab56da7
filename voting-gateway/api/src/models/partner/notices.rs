//! A partner tells members what was recorded in their name. A scrutineer checks the addresses first, and gets the objections.

use serde::{Deserialize, Serialize};

use super::GuardNotices;
use crate::models::declare::complete;

/// The code from a link that a partner has mailed to a member or to the scrutineer.
#[derive(Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[serde(default)]
#[non_exhaustive]
pub struct GuardCode {
    /// The part of the link after the `#`.
    pub code: String,
}

complete! {
    /// What is recorded in one member's name. It has no codes and no times, which would lead to their ballot.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct MemberNotice {
        /// The title of the election or meeting.
        pub title: String,
        /// The organisation that holds it.
        pub home_name: String,
        /// The member's name.
        pub name: String,
        /// Whether it is a meeting.
        pub is_meeting: bool,
        /// Whether voting is over.
        pub is_closed: bool,
        /// Ballots that were cast with their own key.
        pub ballots: u64,
        /// Ballots that the holder of their proxy has cast.
        pub proxy_ballots: u64,
        /// How often their key was replaced, as it is on a new device.
        pub key_changes: u64,
        /// How often a proxy was granted in their name.
        pub proxies: u64,
        /// The name of the member who got the last of those proxies, if they are on the approved list.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub proxy_holder: Option<String>,
        /// Paper ballots that were marked in their name.
        pub paper_marks: u64,
        /// Present if they have been struck from the roll, so that no ballot of theirs counts.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        pub struck: Option<bool>,
        /// The votes of a meeting that have a ballot in their name.
        pub votes: Vec<NoticeVote>,
        /// Whether they have said "That was not me".
        pub has_objected: bool,
        /// Until when they can object. Omitted while voting goes on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub objections_until: Option<String>,
        /// Present once that time has passed by the partner's clock.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub is_too_late: Option<bool>,
        /// The name of the person who gets their objection.
        pub scrutineer: String,
        /// That person's address. Only a member who objects gets it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub scrutineer_email: Option<String>,
        /// The address of the partner's page about the election, with a pass if that needs one.
        pub page: String,
    }

    /// A vote of a meeting that has a ballot in a member's name.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct NoticeVote {
        /// Its title.
        pub title: String,
        /// The ballots in their name, whether their own, by proxy or on paper. At most one counts.
        pub ballots: u64,
        /// Whether it was cancelled.
        pub is_cancelled: bool,
    }
}

/// A member's objection, or its withdrawal.
#[derive(Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[serde(default)]
#[non_exhaustive]
pub struct MemberObjection {
    /// The part of their link after the `#`.
    pub code: String,
    /// False to withdraw it.
    pub objects: bool,
}

complete! {
    /// The addresses that home has supplied for an election, compared with the last ones that were approved.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct ScrutinyList {
        /// The title of the election or meeting.
        pub title: String,
        /// The organisation that holds it.
        pub home_name: String,
        /// Names this list in an approval.
        pub version: String,
        /// The number of voters on the roll, by the ledger.
        pub roll_size: u64,
        /// Whether there is no earlier list to compare with.
        pub is_first: bool,
        /// New members. In a first list, these are all.
        pub added: Vec<ScrutinyMember>,
        /// Members with another name or address.
        pub changed: Vec<ScrutinyMember>,
        /// Members who are no longer there.
        pub removed: Vec<ScrutinyMember>,
        /// The number of the others.
        pub unchanged: u64,
        /// The number of members on this list who have no address.
        pub without_address: u64,
        /// When this version was approved.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub approved_at: Option<String>,
        /// The members who say "That was not me".
        pub objections: Vec<ScrutinyMember>,
        /// How many members were told, and how long they can object.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub notices: Option<GuardNotices>,
    }

    /// A member on a scrutineer's list.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct ScrutinyMember {
        /// Their name.
        pub name: String,
        /// Their address.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub email: Option<String>,
        /// Their name before, if it has changed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub former_name: Option<String>,
        /// Their address before, if it has changed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub former_email: Option<String>,
        /// What is recorded in their name. Present only among the objections.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub recorded: Option<DisputedRecord>,
    }

    /// What is recorded in the name of a member who objects.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct DisputedRecord {
        /// Ballots that were cast with their own key.
        pub ballots: u64,
        /// Ballots that the holder of their proxy has cast.
        pub proxy_ballots: u64,
        /// How often their key was replaced.
        pub key_changes: u64,
        /// How often a proxy was granted in their name.
        pub proxies: u64,
        /// Paper ballots that were marked in their name.
        pub paper_marks: u64,
        /// Present if they have been struck from the roll, so that no ballot of theirs counts.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        pub struck: Option<bool>,
    }
}

/// A scrutineer's approval of a list.
#[derive(Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[serde(default)]
#[non_exhaustive]
pub struct ScrutinyApproval {
    /// The part of their link after the `#`.
    pub code: String,
    /// The `version` of the list that they have read.
    pub version: String,
}
