//! Reading a list of people from a file: what the uploader chooses, and what the gateway found.
//!
//! Choices name sheets, headings and the content of rows, never positions. They can thus be kept for the next version of the file.

use serde::{Deserialize, Serialize};

use super::roll::ListProblem;

/// The content type of a [`ListUpload`].
pub const LIST_UPLOAD_TYPE: &str = "application/vnd.voting.list+json";

/// A file, with choices on how to read it.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct ListUpload {
    /// The workbook or text, in Base64.
    pub file: String,
    /// How to read it.
    pub choices: Option<ListChoices>,
    /// The rows that a preview should show. Without it, it shows none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub window: Option<RowWindow>,
}

/// How to read a list. Names and values are compared without regard to letter case and accents.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(
    feature = "openapi",
    derive(poem_openapi::Object),
    oai(deny_unknown_fields, skip_serializing_if_is_none, skip_serializing_if_is_empty)
)]
#[serde(default)]
pub struct ListChoices {
    /// The encoding of a text file that does not declare one, such as `windows-1250`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub encoding: Option<String>,
    /// The sheets to read. If there are none, the first one with voters is read.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub sheets: Vec<String>,
    /// The fields of some columns. Those of the others are detected.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub columns: Vec<ColumnChoice>,
    /// A row is read only if it passes all of these.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub filters: Vec<RowFilter>,
    /// Rows to leave out.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub skip: Vec<RowMatch>,
    /// Rows to read although they are hidden, struck through or filtered out, or look like a total or a subheading.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub take: Vec<RowMatch>,
    /// Cells to read differently.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub corrections: Vec<CellCorrection>,
    /// Whether to read the rows that a workbook hides, by hand or by a filter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub take_hidden: Option<bool>,
    /// Whether to read the rows that are struck through.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub take_struck: Option<bool>,
    /// Whether to leave out a row that gives exactly the same voter as an earlier one. Otherwise it is a problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skip_repeats: Option<bool>,
}

/// The field of a column.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct ColumnChoice {
    /// The column's name, or its number from 1.
    pub column: String,
    /// A field such as `number` or `email`, or `-` to ignore the column.
    pub field: String,
}

/// Selects rows by one column. It does not apply to a sheet without that column.
///
/// Two filters say which statuses may vote: one keeps those that may, and one leaves out the others. A status that neither names
/// gets the warning `statuses_unanswered`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct RowFilter {
    /// The column's name, or its number from 1.
    pub column: String,
    /// The values. An empty one stands for an empty cell.
    pub values: Vec<String>,
    /// Whether to keep only the rows with one of the values. Otherwise those are left out.
    pub keep: bool,
}

/// The rows that have all of these cells in the file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct RowMatch {
    /// The cells; at least one.
    pub cells: Vec<CellValue>,
    /// Which of these rows is meant, from 1. Without it, all are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occurrence: Option<u32>,
}

/// A value in a column.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct CellValue {
    /// The column's name, or its number from 1.
    pub column: String,
    /// The value.
    pub value: String,
}

/// Another value for a cell.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct CellCorrection {
    /// The row, or several.
    pub row: RowMatch,
    /// The column's name, or its number from 1.
    pub column: String,
    /// If given, the correction applies only while the file has this value there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub old: Option<String>,
    /// The value to read.
    pub value: String,
}

/// A range of a list's rows.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct RowWindow {
    /// `all` (the default), `attention` for rows with a problem or a doubt, or `left_out`.
    pub show: Option<String>,
    /// Words that must all occur in a row.
    pub search: Option<String>,
    /// The number of such rows to pass over.
    pub offset: Option<u64>,
    /// The number of rows to return: at most 1,000, which is also the default.
    pub limit: Option<u64>,
}

/// How a list was read. It says nothing of what the list is for.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ListReading {
    /// The sheets of a workbook. A text has none.
    pub sheets: Vec<ListSheet>,
    /// The columns of the sheets that were read.
    pub columns: Vec<ReadColumn>,
    /// Number of rows below the headings.
    pub total: u64,
    /// Number of rows that were left out.
    pub left_out: u64,
    /// Number of rows with a problem or a doubt.
    pub attention: u64,
    /// Number of problems. The list is accepted only if this is 0.
    pub problems: u64,
    /// The first 1,000 problems.
    pub errors: Vec<ListProblem>,
    /// What to know before importing the list, the warnings first.
    pub findings: Vec<ListFinding>,
    /// Number of rows that fit the window's `show` and `search`.
    pub found: u64,
    /// The rows in the window.
    pub rows: Vec<ListRow>,
    /// The choices, without those that name a sheet, column or row that the file lacks.
    pub choices: ListChoices,
}

/// A sheet of a workbook.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ListSheet {
    /// Its name.
    pub name: String,
    /// Number of rows below its headings.
    pub rows: u64,
    /// Whether it was read.
    pub is_read: bool,
    /// Whether the workbook hides it.
    pub is_hidden: bool,
}

/// A column, and what is in it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ReadColumn {
    /// Its unique name in choices: the heading, or else its number.
    pub name: String,
    /// Its heading; empty if it has none.
    pub heading: String,
    /// Its field, or `-` if it is ignored.
    pub field: String,
    /// Sample values.
    pub samples: Vec<String>,
    /// Its values, the most frequent first. Empty if it has more than 50. Without a window, only a status column has them.
    pub values: Vec<ValueCount>,
}

/// A value of a column.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ValueCount {
    /// The value; empty for an empty cell.
    pub value: String,
    /// Number of rows that have it.
    pub rows: u64,
}

/// Something to know about a list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ListFinding {
    /// Stable code, such as `hidden_rows` or `former_members`.
    pub code: String,
    /// Whether the wrong people may get a vote, or the wrong number of votes.
    pub is_warning: bool,
    /// The column, sheet or value that it is about.
    pub value: String,
    /// Examples, or a further detail.
    pub other: String,
    /// Number of rows that it is about.
    pub count: u64,
    /// A readable explanation.
    pub message: String,
    /// Choices that settle it, to be added to those made so far.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remedy: Option<ListChoices>,
}

/// A row of a list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ListRow {
    /// Its sheet, if several were read.
    pub sheet: Option<String>,
    /// Its line, from 1.
    pub line: u64,
    /// A cell for each column, with corrections.
    pub cells: Vec<String>,
    /// What the file has in the cells that were corrected.
    pub originals: Vec<CellValue>,
    /// Names this row, and no other, in choices.
    pub key: RowMatch,
    /// Why it is not read: `skipped`, `filtered`, `hidden`, `struck`, `total`, `subheading`, `vacant`, `headings` or `repeat`.
    pub left_out: Option<String>,
    /// Why it cannot be accepted.
    pub problem: Option<ListProblem>,
    /// The codes of the warnings about it.
    pub doubts: Vec<String>,
}
