//! Notices a motion that is counted against what its options say. Earlier releases announced such motions.

use serde::{Deserialize, Serialize};
use voting_core::count::internal::Sides;
use voting_core::election::Contest;

/// What a motion's options count for, although their names suggest otherwise.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct MisleadingSides {
    /// The original name of the option whose votes count for the motion.
    pub in_favour: String,
    /// The original name of the option whose votes count against it.
    pub against: String,
}

impl MisleadingSides {
    pub(super) fn of(contest: &Contest) -> Option<Self> {
        let [first, second] = contest.options.as_slice() else { return None };
        Sides::mislead_in(contest).then(|| Self { in_favour: first.name.clone(), against: second.name.clone() })
    }
}
