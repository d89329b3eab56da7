//! What an organiser should know before announcing a draft.

use serde::{Deserialize, Serialize};

/// What announcing a draft would do now.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct AnnouncementCheck {
    /// The candidates' labels that only earlier versions of the draft have. Those versions are in the election's bundle, so announcing
    /// it publishes these labels too. A copy of the draft has no earlier versions.
    pub earlier_labels: Vec<EarlierLabel>,
}

/// A label that some candidates had in an earlier version of a draft, and have lost since, or now have with another value.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct EarlierLabel {
    /// The label's name, such as `born`.
    pub label: String,
    /// The candidates, as they were named then.
    pub names: Vec<String>,
}
