//! An election's groups of voters, as its organisers see them.

use serde::{Deserialize, Serialize};

use crate::models::declare::with_views;
use crate::models::{ContestAudience, GroupDisclosure};

with_views! {
    /// The questions that not everyone may answer, and the groups that their conditions name.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct AudienceList {
        /// One item for each contest that not everyone may answer.
        pub contests: Vec<ContestAudience>,
        /// One item for each of a contest's `groups`. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub groups: Vec<ContestAudience>,
        /// The voters on the roll of a secret election who are so few that the sums of these groups may show their votes: in a group, in
        /// several, or in none. Omitted if there are none, and once voting has closed.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub at_risk: Vec<GroupDisclosure>,
        /// With a partner and proxies, the names of the audiences that are so small that one or two people may well cast all their
        /// ballots. The partner would then raise an alarm. For a meeting, these are about its secret votes. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub proxy_risks: Vec<String>,
    }
}
