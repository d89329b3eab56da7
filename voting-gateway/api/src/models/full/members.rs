//! What an import of the member list changes.

use serde::{Deserialize, Serialize};

use crate::models::declare::{if_any, with_views};
use crate::models::{ChangedMembers, GroupColumn, Ignored, ListReading};

with_views! {
    /// How a file was read, and what importing it as the member list would change.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MemberReview {
        /// How the file was read.
        pub reading: ListReading,
        /// The changes. Omitted while the file has problems, or nobody in it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub changes: Option<MemberChanges> => if_any,
        /// The rows, columns and sheets of the list that would not be used. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub ignored: Option<Ignored>,
    }

    /// How a new member list differs from the one before it.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MemberChanges {
        /// The version of the earlier list. Send it as `If-Match` to import exactly what a preview has shown.
        pub replaces: String,
        /// Those who are only on the new list.
        pub joined: ChangedMembers,
        /// Those whose details or groups differ. The fact `number` says that they get a number, or one which they had before.
        pub changed: ChangedMembers,
        /// Those who are only on the earlier list.
        pub left: ChangedMembers,
        /// Those of `changed` and `left` who were added or edited on their own since the last import. This import undoes that.
        /// Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub undone: Option<ChangedMembers>,
        /// Number of members on the new list.
        pub total: u64,
        /// The new list's groups.
        pub columns: Vec<GroupColumn>,
        /// The earlier list's group columns that the new one does not have.
        pub dropped_columns: Vec<String>,
        /// The rows, columns and sheets of the list that were not used, if there are any. A preview has them beside its `changes`.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub ignored: Option<Ignored>,
    }
}

impl MemberReview {
    /// Creates a review.
    #[must_use]
    pub const fn new(reading: ListReading, changes: Option<MemberChanges>) -> Self {
        Self { reading, changes, ignored: None }
    }
}
