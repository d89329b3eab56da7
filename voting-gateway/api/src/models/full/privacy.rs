//! How secret an election is, what is stored about a member, and what an erasure has left.

use serde::{Deserialize, Serialize};

use crate::models::declare::with_views;
use crate::models::{
    DueModel, ErasureHold, ErasureReport, LevelOfSecrecy, MemberItem, MemberNomination, MixModel, Remainder, RollEntry,
};

with_views! {
    /// An election's level of secrecy, its terms, and the progress of its trustees.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct SecrecyModel {
        /// Who could read the ballots.
        pub level: LevelOfSecrecy,
        /// The version of the format that clients and verifiers must understand, from 1.
        pub format: u8,
        /// Whether the key ceremony needs only two steps from each trustee.
        pub short_ceremony: bool,
        /// Whether the election uses the key of an earlier one, and so has no ceremony.
        pub shared_key: bool,
        /// The most visits that a trustee needs before the election if they come one at a time, including the one to make their key.
        pub visits: u8,
        /// The trustees who can act now.
        pub due: Vec<DueModel>,
        /// The ranked contests of a closed election.
        pub mixes: Vec<MixModel>,
        /// Present if the level is `guarded`, but two sets of trustees can decrypt that have no person in common. The server's operator
        /// could then obtain two results, and work out votes by comparing them. Tell voters before they cast.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub weak_threshold: Option<bool>,
        /// Present if voting has closed and a request to withdraw a candidate is pending. The count makes it lapse, so warn a trustee
        /// before they decrypt. Only a request with a trustee's key proof or link code in `X-Election-Pass` is told.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub withdrawal_pending: Option<bool>,
    }

    /// Whether an election's personal data is erased. Only those who run the election see more than `erased_at`.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct ErasureStatus {
        /// When the ledger recorded the erasure.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub erased_at: Option<String>,
        /// When the retention period will erase it. Omitted during a hold.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub due_at: Option<String>,
        /// The hold that keeps it from being erased.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub hold: Option<ErasureHold>,
        /// What was erased. Omitted until the erasure is complete.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub report: Option<ErasureReport>,
        /// The folders and buckets that the server's continuous copy has left, and that may still hold the erased data. Nothing
        /// expires there, so the operator must delete them. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub former_copies: Vec<String>,
        /// The buckets that the copy is or was in. Their provider may keep old versions of deleted files, and so the erased data,
        /// until a lifecycle rule removes them. The server cannot see whether it does. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub buckets: Vec<String>,
        /// The name of the election's partner, from the erasure until the partner has confirmed its own. It may still have its half
        /// of the key, the roll, and any names and addresses that it was given.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub awaited_partner: Option<String>,
    }

    /// What the server stores about one member. It never says how they voted.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MemberExport {
        /// When the export was made.
        pub exported_at: String,
        /// Their entry in the member list.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub member_list: Option<MemberItem>,
        /// Their entries on the rolls of elections and meetings.
        pub rolls: Vec<RollEntry>,
        /// The nominations in which they are the nominee, the proposer or a supporter. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub nominations: Vec<MemberNomination>,
        /// The ids of those elections in `rolls` that have struck them from the roll. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub struck_from: Vec<String>,
        /// The ids of the elections whose entry under their number is left out, because it may be somebody else's. Omitted if there
        /// are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub left_out: Vec<String>,
        /// The ids of those elections in `rolls` whose entry may have one person's name and another's address. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub to_check: Vec<String>,
    }

    /// The outcome of erasing one member from the member list.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MemberErased {
        /// The titles of the elections and meetings whose rolls still have an entry under their number or address.
        pub still_on: Vec<String>,
        /// What else the server could not erase.
        pub remains: Vec<Remainder>,
        /// The folders and buckets that the server's continuous copy has left, and that may still hold the erased data. Nothing
        /// expires there, so the operator must delete them. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub former_copies: Vec<String>,
        /// The buckets that the copy is or was in. Their provider may keep old versions of deleted files, and so the erased data,
        /// until a lifecycle rule removes them. The server cannot see whether it does. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub buckets: Vec<String>,
    }
}

impl SecrecyModel {
    /// Creates a description in which no trustee has anything to do.
    #[must_use]
    pub fn new(level: LevelOfSecrecy, format: u8) -> Self {
        Self {
            level,
            format,
            short_ceremony: false,
            shared_key: false,
            visits: 0,
            due: Vec::new(),
            mixes: Vec::new(),
            weak_threshold: None,
            withdrawal_pending: None,
        }
    }
}
