//! How a new vote differs from the one that it is made from.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::declare::complete;

complete! {
    /// One way in which a new vote differs from the one that it is made from.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct VoteDifference {
        /// The difference as a sentence in English.
        pub message: String,
        /// The same in each other language of the server, such as `de`.
        pub translations: BTreeMap<String, String>,
    }
}

impl VoteDifference {
    /// Returns the sentence in a language such as `de`, or else in English.
    #[must_use]
    pub fn message_in(&self, language: &str) -> &str {
        self.translations.get(language).unwrap_or(&self.message)
    }
}
