//! A vote's own quorum, which its rules ask for in addition to the meeting's.

use serde::{Deserialize, Serialize};

use super::declare::complete;

complete! {
    /// A quorum of a vote that those who attend do not reach, even if all of them vote.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct MissedQuorum {
        /// The contest's index, from 0.
        pub contest: u16,
        /// The name of the group in which it must hold. Omitted if it is about all members.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub group: Option<String>,
        /// Whether the two figures are weights, in the roll's units. Otherwise they are numbers of members.
        pub by_weight: bool,
        /// The least that it takes.
        pub needed: u64,
        /// Those who are present or represented, or have voted ahead.
        pub attending: u64,
    }
}
