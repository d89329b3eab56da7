//! Changes to a roll: voter lists, corrections and late additions.

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;
use voting_core::state::RollExtension;

use super::fields::valid;

/// The changes that a voter list would make to the roll. A preview changes nothing.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(rename = "ListChanges", skip_serializing_if_is_none))]
pub struct ListPreview {
    /// The columns, and how each was interpreted.
    pub columns: Vec<ListColumn>,
    /// Line number of the headings. Omitted if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub headings: Option<u64>,
    /// Number of voters who would be added.
    pub added: u64,
    /// Number of voters whose details would be corrected.
    pub corrected: u64,
    /// Number of voters who are already on the roll with the same details.
    pub already: u64,
    /// The corrections for the first 200 corrected voters.
    pub corrections: Vec<VoterCorrection>,
    /// Number of invalid lines. The list is accepted only if this is 0.
    pub problems: u64,
    /// The first 1,000 invalid lines.
    pub errors: Vec<ListProblem>,
    /// Remarks to read before importing the list.
    pub notes: Vec<ListNote>,
}

/// A column of a list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ListColumn {
    /// Its heading; empty if it has none.
    pub heading: String,
    /// The field that the column maps to, named as in the parameter `columns`. `-` means that it is ignored.
    pub field: String,
    /// Sample values from the column.
    pub samples: Vec<String>,
}

/// The corrections that a list makes to one voter.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct VoterCorrection {
    /// Line in the list.
    pub line: u64,
    /// The voter's identifier.
    pub label: String,
    /// Name.
    pub name: String,
    /// The details that differ.
    pub facts: Vec<FactCorrection>,
}

/// A detail that differs between the roll and the list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct FactCorrection {
    /// `name`, `weight`, `email`, `language` or `postal`.
    pub fact: String,
    /// The value on the roll.
    pub old: String,
    /// The value in the list.
    pub new: String,
}

/// An invalid line of a voter list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ListProblem {
    /// Line in the list, from 1.
    pub line: u64,
    /// Stable code of the problem.
    pub code: String,
    /// The invalid value.
    pub value: String,
    /// The line, column or voter that the value conflicts with.
    pub other: String,
    /// A readable explanation, with advice.
    pub message: String,
}

/// A remark about a voter list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ListNote {
    /// `weights_in_parts`, or the code of a finding, such as `columns_ignored` or `hidden_rows`.
    pub code: String,
    /// The value that the remark refers to.
    pub value: String,
    /// A readable explanation.
    pub message: String,
}

/// The progress of an import.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ImportProgress {
    /// Number of completed steps.
    pub done: u64,
    /// Total number of steps, or 0 if no import is running.
    pub of: u64,
}

/// Changes to a voter's details. An omitted field keeps its value, and an empty one clears it.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct VoterFacts {
    /// Name.
    pub name: Option<String>,
    /// Weight of their ballot, in the ledger's whole units unless the request gives `decimals`. It can change only until the roll is fixed.
    pub weight: Option<u64>,
    /// E-mail address.
    pub email: Option<String>,
    /// The voter's language, such as `de`.
    pub language: Option<String>,
    /// Postal address, with line breaks.
    pub postal: Option<String>,
    /// The reason why e-mail cannot be delivered. Changing the address clears it.
    pub undeliverable: Option<String>,
}

/// The outcome of removing a voter from the roll.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct VoterStruckOut {
    /// Number of voters now on the roll.
    pub total: u64,
}

/// The number of voters by the way they receive their voting link.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct VoterReach {
    /// Voters with an e-mail address that has not bounced.
    pub by_mail: u64,
    /// Voters who need a letter. If the gateway sends no e-mail, these are all voters without a pre-registered key.
    pub by_letter: u64,
    /// Voters whose letter is marked as sent.
    pub letters_out: u64,
    /// Voters who need no link because they have a pre-registered key.
    pub own_key: u64,
}

/// A request to mark letters as sent or unsent.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct LettersOut {
    /// Whether the letters have been sent to all voters who need one.
    pub out: bool,
}

/// An addition to the roll after the election was published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct RollExtensionModel {
    /// When the voters were added.
    #[serde(deserialize_with = "valid::<Timestamp, _>")]
    pub at: String,
    /// Number of voters added.
    pub voters: u64,
    /// Their total weight.
    pub weight: u64,
    /// Why they were not on the roll before.
    pub reason: String,
}

impl From<&RollExtension> for RollExtensionModel {
    fn from(RollExtension { voters, weight, reason, timestamp, .. }: &RollExtension) -> Self {
        Self { at: timestamp.to_string(), voters: *voters, weight: *weight, reason: reason.clone() }
    }
}
