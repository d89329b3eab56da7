//! What an organiser should know before announcing a draft.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::declare::complete;

complete! {
    /// What announcing a draft would do now.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct AnnouncementCheck {
        /// The first reason for which announcing would be refused. Omitted if there is none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub refusal: Option<AnnouncementRefusal>,
        /// The candidates' labels that only earlier versions of the draft have. Those versions are in the election's bundle, so announcing
        /// it publishes these labels too. A copy of the draft has no earlier versions.
        pub earlier_labels: Vec<EarlierLabel>,
    }

    /// The error that announcing a draft would give.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct AnnouncementRefusal {
        /// The error's code, such as `empty_roll`.
        pub code: String,
        /// An explanation for people.
        pub detail: String,
        /// The part of the draft that is at fault, such as `contests[0].title`. Omitted if the error names none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub field: Option<String>,
        /// The explanation in whole sentences, by language: `en`, and others such as `de` if it has been translated.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub translations: Option<BTreeMap<String, String>>,
    }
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
