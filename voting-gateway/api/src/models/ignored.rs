//! What an import did not use.

use serde::{Deserialize, Serialize};

use super::declare::complete;

/// The rows, columns and sheets of a list that were not used. Empty ones are not named.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct Ignored {
    /// Number of rows that were ignored, on the sheets that were read.
    pub row_count: u64,
    /// The first 1,000 of them.
    pub rows: Vec<IgnoredRow>,
    /// Number of columns that were ignored.
    pub column_count: u64,
    /// The first 1,000 of them.
    pub columns: Vec<IgnoredColumn>,
    /// The names of a workbook's sheets that were not read; at most 1,000.
    pub sheets: Vec<String>,
}

complete! {
    /// A row that was ignored.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct IgnoredRow {
        /// Its sheet, if several were read.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub sheet: Option<String>,
        /// Its number as a spreadsheet shows it, or the member's place in the JSON array. Both count from 1.
        pub row: u64,
        /// Stable code: `skipped`, `filtered`, `hidden`, `struck`, `total`, `subheading`, `vacant`, `headings`, `repeat`,
        /// `above_headings` or `already_on_roll`. More may be added.
        pub reason: String,
        /// The reason in words.
        pub message: String,
        /// The name in the row, or else its first cells.
        pub text: String,
    }

    /// A column that was ignored.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct IgnoredColumn {
        /// Its heading, or else its number from 1. In JSON, the `column` of the members' groups.
        pub name: String,
        /// Stable code: `unrecognised`, `overruled`, `row_numbers`, `skipped`, `filter`, `groups` or `beyond_limit`. More may be added.
        pub reason: String,
        /// The reason in words.
        pub message: String,
    }
}
