//! What the store may have lost, and the repair of a roll.

use serde::{Deserialize, Serialize};

use super::declare::complete;

complete! {
    /// Everything that may be outdated, as far as it concerns the caller.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct OutdatedList {
        /// Empty if all is well.
        pub outdated: Vec<OutdatedData>,
    }

    /// Something of which the store has lost recent changes.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct OutdatedData {
        /// `roll`, `revoked-keys`, `groups`, `representatives`, `nominations`, `requests`, `team`, `accounts`, `members` or `holds`. Later versions may add topics.
        pub topic: String,
        /// The election or meeting. Omitted for the accounts, the member list and holds.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub election_id: Option<String>,
        /// What is wrong, in English.
        pub detail: String,
        /// What to do about it, in English.
        pub remedy: String,
    }
}

/// The statement that something which was outdated has been checked, and is right again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct CheckedData {
    /// Any topic but `roll`, which has a repair of its own.
    pub topic: String,
    /// The election or meeting. Leave it out for the accounts, the member list and holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub election_id: Option<String>,
}

impl CheckedData {
    /// Names what has been checked.
    #[must_use]
    pub const fn new(topic: String, election_id: Option<String>) -> Self {
        Self { topic, election_id }
    }
}

complete! {
    /// The requests to repair one roll.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct RepairRequests {
        /// Oldest first.
        pub requests: Vec<RepairRequest>,
    }

    /// A request to repair a roll.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct RepairRequest {
        /// Its number in the election. Omitted for a draft, which is repaired at once.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub number: Option<u32>,
        /// asked, declined, agreed (but not carried out yet) or repaired.
        pub state: String,
        /// The public reason.
        pub reason: String,
        /// The entries that it changes.
        pub voters: Vec<RepairedVoter>,
        /// How many voters get a new link, because they are put back on the roll or their link is in doubt.
        pub new_links: u64,
        /// How many voters have other details in the list than on the roll, and keep those of the roll because it is not in doubt.
        pub kept: u64,
        /// Who asked for it.
        pub asked_by: String,
        /// Who answered.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub answered_by: Option<String>,
    }

    /// What a repair does to one entry of a roll.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct RepairedVoter {
        /// The member number or address.
        pub label: String,
        /// The name, or an empty text.
        pub name: String,
        /// added, removed, changed, or new-link if only the link is replaced. At most 1,000 of those are listed.
        pub action: String,
        /// The details that it sets or changes, in English.
        pub details: Vec<String>,
    }

    /// The public record that two organisers have repaired a roll after its announcement.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct RollRepair {
        /// When.
        pub repaired_at: String,
        /// Their reason.
        pub reason: String,
    }
}
