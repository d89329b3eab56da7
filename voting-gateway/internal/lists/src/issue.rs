//! Errors in the lines of a voter list. Each message says how to fix the line.

use std::fmt;
use std::sync::Arc;

use voting_api::ListProblem;
use voting_api::codes::Code;
use voting_core::election::MAX_WEIGHT;
use voting_gateway_base::problem::{LineError, Problem};

use super::MAX_LABEL_BYTES;

/// Maximum number of characters quoted from a cell.
const MAX_QUOTED_CHARS: usize = 60;

/// Where a row is.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Place {
    /// Its sheet, if several were read.
    pub sheet: Option<Arc<str>>,
    pub line: u64,
}

impl Place {
    pub const fn line(line: u64) -> Self {
        Self { sheet: None, line }
    }
}

/// `17`, or `17 (Youth)`.
impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.line)?;
        self.sheet.iter().try_for_each(|sheet| write!(f, " ({sheet})"))
    }
}

/// An error in one line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Issue {
    pub line: u64,
    /// The line's sheet, if several were read.
    pub sheet: Option<Arc<str>>,
    pub kind: Kind,
    /// The offending value.
    pub value: String,
    /// The line, column or voter that it conflicts with, or a further explanation.
    pub other: String,
}

/// The kind of error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Empty,
    NoColumn,
    ColumnTwice,
    ExtraCell,
    Nobody,
    Address,
    SeveralAddresses,
    Twice,
    AddressTwice,
    NumberText,
    NumberShortened,
    Total,
    NameText,
    PostalText,
    Language,
    Weight,
    WeightAmbiguous,
    WeightDecimals,
    WeightRange,
    WeightTooLarge,
    WeightCertified,
    FormulaError,
    UnknownSheet,
    UnknownColumn,
    TooManyChoices,
    KnownByAddress,
    KnownByNumber,
    KnownWithZeros,
}

impl Kind {
    /// Whether it is about one row, and not about the whole list.
    pub(crate) const fn is_about_row(self) -> bool {
        !matches!(
            self,
            Self::Empty | Self::NoColumn | Self::ColumnTwice | Self::UnknownSheet | Self::UnknownColumn | Self::TooManyChoices
        )
    }

    /// Returns the stable code for programs.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Empty => "empty",
            Self::NoColumn => "no_column",
            Self::ColumnTwice => "column_twice",
            Self::ExtraCell => "extra_cell",
            Self::Nobody => "nobody",
            Self::Address => "address",
            Self::SeveralAddresses => "several_addresses",
            Self::Twice => "twice",
            Self::AddressTwice => "address_twice",
            Self::NumberText => "number_text",
            Self::NumberShortened => "number_shortened",
            Self::Total => "total",
            Self::NameText => "name_text",
            Self::PostalText => "postal_text",
            Self::Language => "language",
            Self::Weight => "weight",
            Self::WeightAmbiguous => "weight_ambiguous",
            Self::WeightDecimals => "weight_decimals",
            Self::WeightRange => "weight_range",
            Self::WeightTooLarge => "weight_too_large",
            Self::WeightCertified => "weight_certified",
            Self::FormulaError => "formula_error",
            Self::UnknownSheet => "unknown_sheet",
            Self::UnknownColumn => "unknown_column",
            Self::TooManyChoices => "too_many_choices",
            Self::KnownByAddress => "known_by_address",
            Self::KnownByNumber => "known_by_number",
            Self::KnownWithZeros => "known_with_zeros",
        }
    }
}

impl Issue {
    pub fn new(line: u64, kind: Kind, value: impl AsRef<str>) -> Self {
        Self::at(&Place::line(line), kind, value)
    }

    pub fn at(place: &Place, kind: Kind, value: impl AsRef<str>) -> Self {
        let value = value.as_ref().chars().take(MAX_QUOTED_CHARS).collect();
        Self { line: place.line, sheet: place.sheet.clone(), kind, value, other: String::new() }
    }

    pub fn with(self, other: impl ToString) -> Self {
        Self { other: other.to_string(), ..self }
    }
}

impl fmt::Display for Issue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { value, other, .. } = self;
        self.sheet.iter().try_for_each(|sheet| write!(f, "in the sheet `{sheet}`, "))?;
        match self.kind {
            Kind::Empty => write!(f, "the list is empty"),
            Kind::NoColumn => write!(
                f,
                "no column has email addresses or member numbers: call one `Email` or `Member number`, or say which it is"
            ),
            Kind::ColumnTwice => {
                write!(f, "the columns `{other}` and `{value}` seem to mean the same: say which one to use, or rename one")
            }
            Kind::ExtraCell => {
                write!(f, "`{value}` is beyond the last column: a cell with a separator in it needs quotation marks")
            }
            Kind::Nobody => {
                let who = if value.is_empty() { "the row".to_owned() } else { format!("`{value}`") };
                write!(f, "{who} has neither a member number nor an email address: fill in one, or leave out the row")
            }
            Kind::Address => write!(f, "`{value}` is not an email address"),
            Kind::SeveralAddresses => write!(f, "`{value}` has several email addresses: keep one"),
            Kind::Twice => write!(f, "`{value}` appears twice, first in line {other}: keep one of the two lines"),
            Kind::AddressTwice => write!(
                f,
                "`{value}` appears twice, first in line {other}: keep one of the two lines, or tell voters who share an address apart by a column with member numbers"
            ),
            Kind::NumberText => write!(f, "the member number `{value}` {other}: correct it"),
            Kind::NumberShortened => write!(
                f,
                "a spreadsheet has shortened the member number to `{value}`: format the column as text, and save the list again"
            ),
            Kind::Total => write!(f, "`{value}` looks like a total, not a voter: leave out the row"),
            Kind::NameText => write!(f, "the name `{value}` {other}: correct it"),
            Kind::PostalText => write!(f, "the postal address `{value}` {other}: correct it"),
            Kind::Language => write!(f, "the language `{value}` is not a code such as `en` or `de`"),
            Kind::Weight => write!(f, "the weight `{value}` is not a number: write one such as 2 or 12.5"),
            Kind::WeightAmbiguous => write!(
                f,
                "the weight `{value}` can be read in two ways, with thousands or with decimals: write thousands without a separator, or add a 0 to the decimals"
            ),
            Kind::WeightDecimals => {
                write!(f, "the weight `{value}` has more than four decimals: round it")
            }
            Kind::WeightRange => write!(f, "the weight is {value}; it must be above 0 and at most {MAX_WEIGHT}{other}"),
            Kind::WeightTooLarge => write!(
                f,
                "the weight {value} is too large: with this many decimals on the roll, no weight can be above {other}; round the weights to fewer decimals"
            ),
            Kind::WeightCertified => write!(
                f,
                "the weight `{value}` has more decimals than the roll had when the key of `{other}` was certified: round it"
            ),
            Kind::FormulaError => {
                write!(f, "the column `{other}` has `{value}`, from a formula that failed: fill in the right value")
            }
            Kind::UnknownSheet => write!(f, "no sheet is called `{value}`; the file has {other}"),
            Kind::UnknownColumn => write!(f, "no column is called `{value}`; the list has {other}"),
            Kind::TooManyChoices => write!(f, "too many rows are skipped or corrected one by one: change the file instead"),
            Kind::KnownByAddress => write!(
                f,
                "`{value}` is on the roll already, known by this address instead of the member number {other}: remove that voter, or read the list without its member numbers"
            ),
            Kind::KnownByNumber => write!(
                f,
                "`{value}` is on the roll already, known as `{other}`: use a list with member numbers, or remove that voter"
            ),
            Kind::KnownWithZeros => {
                write!(f, "`{value}` is on the roll as `{other}`: write the member number like that, or remove that voter")
            }
        }
    }
}

impl From<&Issue> for LineError {
    fn from(issue: &Issue) -> Self {
        Self { line: issue.line, message: issue.to_string() }
    }
}

impl From<&Issue> for ListProblem {
    fn from(issue: &Issue) -> Self {
        let LineError { line, message } = issue.into();
        Self { line, code: issue.kind.code().to_owned(), value: issue.value.clone(), other: issue.other.clone(), message }
    }
}

/// Returns the problem for a list with invalid lines.
pub fn refused_list(issues: &[Issue]) -> Problem {
    let (noun, verb) = if issues.len() == 1 { ("line", "is") } else { ("lines", "are") };
    let detail = format!("{} {noun} {verb} invalid; nothing was added", issues.len());
    Problem::new(Code::InvalidVoters, detail).with_list_problems(issues.iter().map(ListProblem::from).collect())
}

/// Like [`refused_list`], for people who were sent as data. They are entries, not lines or rows.
pub(crate) fn refused_entries(issues: &[Issue]) -> Problem {
    let entry = |issue: &Issue| {
        let message = match issue.kind {
            Kind::Nobody => "this entry needs `number` or `email`".to_owned(),
            Kind::Twice | Kind::AddressTwice => format!("`{}` appears twice, first in entry {}", issue.value, issue.other),
            _ => issue.to_string(),
        };
        LineError { line: issue.line, message }
    };
    let entries = if issues.len() == 1 { "entry is" } else { "entries are" };
    let detail = format!("{} {entries} invalid; nothing was added", issues.len());
    Problem::new(Code::InvalidVoters, detail).with_lines(issues.iter().map(entry).collect())
}

/// Checks that a name or member number is one line of acceptable length.
pub fn check_text(text: &str) -> Result<(), String> {
    // Joiners are part of Persian and Indian names, and of emoji.
    let text = text.replace(['\u{200c}', '\u{200d}'], "");
    voting_core::text::check_line(&text, MAX_LABEL_BYTES).map_err(|error| error.to_string())
}
