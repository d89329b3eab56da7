//! An election's team.

use serde::{Deserialize, Serialize};

use crate::models::TeamMember;
use crate::models::declare::with_views;

with_views! {
    /// The people who run an election or help with it, apart from administrators.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct Team {
        /// The election's creator. Omitted if the office created it or the account no longer exists.
        pub organiser: Option<TeamMember>,
        /// The helpers who have all of the organiser's rights.
        pub helpers: Vec<TeamMember>,
        /// The helpers who only work the door. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default)]
        added pub door: Vec<TeamMember>,
        /// The helpers who only count paper ballots. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default)]
        added pub tellers: Vec<TeamMember>,
        /// The value for `If-Match`. It changes with every update.
        pub version: String,
    }

    /// A request to set the helpers of an election. Each list has e-mail addresses of accounts with the role `organiser`, and nobody
    /// is in two lists.
    #[derive(Debug, Clone, Serialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
    added #[derive(Default)]
    pub struct Helpers: FromView {
        /// The complete new list of helpers who have all of the organiser's rights.
        pub helpers: Vec<String>,
        /// The complete new list of those who only work a meeting's door. If it is omitted, they stay, unless another list has them.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub door: Option<Vec<String>>,
        /// The complete new list of those who only count paper ballots. If it is omitted, they stay, unless another list has them.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub tellers: Option<Vec<String>>,
    }
}
