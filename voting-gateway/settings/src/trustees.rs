//! The section `[trustees]` of a configuration.

use serde::{Deserialize, Serialize};
use voting_core::election::{Trustee, Trustees};

/// The trustees of an office.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrusteesSettings {
    /// The number of trustees needed to decrypt. The default is more than half of the people, plus the server if it is a trustee.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub threshold: Option<u16>,
    /// The minimum number of ballots whose sums may be decrypted. The default is 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_ballots: Option<u64>,
    /// The trustees, each with a `name` and the `key` that `voting trustee keygen` printed.
    pub members: Vec<Trustee>,
}

impl TrusteesSettings {
    /// Returns the trustees in the form that an election definition uses.
    #[must_use]
    pub fn trustees(&self) -> Trustees {
        Trustees::of(self.members.clone(), self.threshold, self.min_ballots)
    }
}
