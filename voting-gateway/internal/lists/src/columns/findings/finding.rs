//! A finding, and its wording.

use std::fmt;

use voting_api::{ListChoices, ListFinding};

use super::facts::caption;
use crate::columns::grid::Record;

/// The number of examples in a message.
const EXAMPLES: usize = 3;

/// Something to know about a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::columns) struct Finding {
    pub(in crate::columns) kind: Kind,
    /// The rows that it is about, in order.
    pub(in crate::columns) rows: Vec<usize>,
    /// The column, sheet or value that it is about.
    pub(super) value: String,
    /// Examples, or a further detail.
    pub(super) other: String,
    pub(super) count: usize,
    pub(super) remedy: Option<ListChoices>,
}

/// Declares each kind with its stable code, and whether the roll may be wrong because of it.
macro_rules! kinds {
    ($($kind:ident = $code:literal, $is_warning:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(in crate::columns) enum Kind {
            $($kind,)*
        }

        impl Kind {
            pub(in crate::columns) const fn code(self) -> &'static str {
                match self {
                    $(Self::$kind => $code,)*
                }
            }

            pub(in crate::columns) const fn is_warning(self) -> bool {
                match self {
                    $(Self::$kind => $is_warning,)*
                }
            }
        }
    };
}

kinds! {
    SheetsUnread = "sheets_unread", true;
    HiddenRows = "hidden_rows", true;
    StruckRows = "struck_rows", true;
    StruckCells = "struck_cells", true;
    FormattingLost = "formatting_lost", true;
    AboveHeadings = "above_headings", true;
    UnknownHeadings = "unknown_headings", true;
    VacantRows = "vacant_rows", true;
    Nameless = "nameless", true;
    ChoicesUnused = "choices_unused", true;
    FormerMembers = "former_members", true;
    NotEntitled = "not_entitled", true;
    StatusesKept = "statuses_unanswered", true;
    StatusesLeftOut = "statuses_unanswered", true;
    FormerSection = "former_section", true;
    RepeatedRows = "repeated_rows", true;
    SamePerson = "same_person", true;
    SharedAddress = "shared_address", true;
    WeightsMissing = "weights_missing", true;
    WeightsUnread = "weights_unread", true;
    WeightsNotVotes = "weights_not_votes", true;
    WeightsDoubtful = "weights_doubtful", true;
    WeightsMixed = "weights_mixed", true;
    WeightsSum = "weights_sum", true;
    NumberColumn = "number_column", true;
    AddressColumn = "address_column", true;
    EncodingAmbiguous = "encoding_ambiguous", true;
    Garbled = "garbled", true;
    PostalIncomplete = "postal_incomplete", true;
    PostalCodeShort = "postal_code_short", true;
    SheetsIgnored = "sheets_ignored", false;
    TotalRows = "total_rows", false;
    Subheadings = "subheadings", false;
    RowsLeftOut = "rows_left_out", false;
    StatusesAnswered = "statuses_answered", false;
    WeightsSerial = "weights_serial", false;
    SameName = "same_name", false;
    LanguageUnknown = "language_unknown", false;
    NoHeadings = "no_headings", false;
    ColumnsIgnored = "columns_ignored", false;
    EncodingAssumed = "encoding_assumed", false;
    WithoutAddress = "without_address", false;
}

impl Finding {
    pub(super) fn new(kind: Kind, value: impl Into<String>) -> Self {
        Self { kind, value: value.into(), other: String::new(), count: 0, rows: Vec::new(), remedy: None }
    }

    /// A finding about some rows, with the first of them as examples. There is none without rows.
    pub(super) fn about(kind: Kind, value: &str, rows: &[Record<'_>]) -> Option<Self> {
        let mut indexes: Vec<usize> = rows.iter().map(|row| row.at).collect();
        indexes.sort_unstable();
        let other = examples(rows.iter().map(|row| caption(*row)));
        (!rows.is_empty()).then(|| Self { count: rows.len(), rows: indexes, other, ..Self::new(kind, value) })
    }

    pub(super) fn with(self, other: impl Into<String>) -> Self {
        Self { other: other.into(), ..self }
    }

    pub(super) fn remedy(self, remedy: Option<ListChoices>) -> Self {
        Self { remedy, ..self }
    }
}

/// Lists the first few distinct items.
pub(super) fn examples(items: impl IntoIterator<Item = String>) -> String {
    let mut listed = Vec::new();
    for item in items {
        if !listed.contains(&item) {
            if listed.len() == EXAMPLES {
                return listed.join(", ") + ", …";
            }
            listed.push(item);
        }
    }
    listed.join(", ")
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { value, other, count, .. } = self;
        let (rows, voters, are, have, look) = match count {
            1 => ("1 row".to_owned(), "1 voter".to_owned(), "is", "has", "looks"),
            _ => (format!("{count} rows"), format!("{count} voters"), "are", "have", "look"),
        };
        match self.kind {
            Kind::SheetsUnread => write!(f, "these sheets seem to list voters ({rows}), but are not read: {value}"),
            Kind::HiddenRows => write!(f, "{rows} {are} hidden or filtered out in the workbook, and {are} left out: {other}"),
            Kind::StruckRows => write!(f, "{rows} {are} struck through, and {are} left out: {other}"),
            Kind::StruckCells => write!(f, "{voters} {have} a cell that is struck through, and it is read all the same: {other}"),
            Kind::FormattingLost => write!(
                f,
                "hidden rows, struck-through rows and leading zeros cannot be seen in this kind of workbook: if it has any, save it as .xlsx"
            ),
            Kind::AboveHeadings => write!(f, "`{value}` is above the headings, and is not read"),
            Kind::UnknownHeadings => {
                write!(f, "`{value}` is taken for a heading, and is left out; if it is a voter, give them an address or a number")
            }
            Kind::VacantRows => {
                write!(f, "{rows} {have} only a number, like a total or an unused number, and {are} left out: {other}")
            }
            Kind::Nameless => write!(f, "{voters} {have} neither a name nor an address; check that this is not a total: {other}"),
            Kind::ChoicesUnused => write!(f, "these choices match no row: {value}"),
            Kind::FormerMembers => {
                write!(f, "the column `{value}` suggests that {voters} {have} left or died, and would still get a vote: {other}")
            }
            Kind::NotEntitled => {
                write!(f, "the column `{value}` suggests that {voters} may not vote, and would still get a vote: {other}")
            }
            Kind::StatusesKept => {
                write!(f, "say whether these values of the column `{value}` may vote: {other}; until then, they get a vote")
            }
            Kind::StatusesLeftOut => {
                write!(f, "say whether these values of the column `{value}` may vote: {other}; until then, they are left out")
            }
            Kind::StatusesAnswered => write!(f, "by the column `{value}`, these {other}"),
            Kind::WeightsSerial => write!(f, "the column `{value}` looks like serial numbers ({other}), and is not read as votes"),
            Kind::EncodingAmbiguous => write!(f, "the file's encoding is ambiguous: it is {other} if `{value}` is spelled right"),
            Kind::FormerSection => write!(f, "{voters} {are} listed under `{value}`, and would still get a vote: {other}"),
            Kind::RepeatedRows => write!(f, "{rows} {are} the same as an earlier one: {other}"),
            Kind::SamePerson => write!(f, "{voters} may be on the list twice, and would get two votes: {other}"),
            Kind::SharedAddress => {
                write!(f, "`{value}` looks like a placeholder, and would get the voting links of {voters}: {other}")
            }
            Kind::WeightsMissing => {
                write!(f, "{voters} {have} no weight in the column `{value}`, which means one vote for a new voter: {other}")
            }
            Kind::WeightsUnread => write!(f, "the column `{value}` may hold weights ({other}), but is not read"),
            Kind::WeightsNotVotes => {
                write!(f, "the column `{value}` looks like body weights in kg or lb ({other}), and is not read as votes")
            }
            Kind::WeightsDoubtful => write!(
                f,
                "the column `{value}` is read as weights ({other}): check that these are votes, and not kg, money, years or serial numbers"
            ),
            Kind::WeightsMixed => {
                write!(
                    f,
                    "`{value}` has both percentages and plain numbers ({other}), and `25%` is read as 25: write them all alike"
                )
            }
            Kind::WeightsSum => write!(f, "the last row has as much weight as all the others, so it may be their total: {other}"),
            Kind::NumberColumn => {
                write!(f, "the column `{value}` looks like member numbers ({other}), which would tell the voters apart")
            }
            Kind::AddressColumn => write!(f, "mail goes to the addresses in the column `{other}`, but `{value}` has addresses too"),
            Kind::Garbled => write!(f, "{voters} {have} a name with garbled letters, as from a wrong encoding: {other}"),
            Kind::PostalIncomplete => write!(f, "{voters} without an email address {have} an incomplete postal address: {other}"),
            Kind::PostalCodeShort => write!(f, "{voters} {have} a postal code that may have lost a leading zero: {other}"),
            Kind::SheetsIgnored => write!(f, "only the sheet {other} is read, and not {value}"),
            Kind::TotalRows => write!(f, "{rows} {look} like a total, and {are} left out: {other}"),
            Kind::Subheadings => write!(f, "{rows} {look} like a subheading or a remark, and {are} left out: {other}"),
            Kind::RowsLeftOut => write!(f, "{rows} {are} left out as you chose"),
            Kind::SameName => write!(f, "{voters} {have} the same name as another, and may be listed twice: {other}"),
            Kind::LanguageUnknown => {
                write!(f, "{voters} {have} a language that is not known here, and will get the default one: {other}")
            }
            Kind::NoHeadings => write!(f, "the list has no headings: its columns were recognised by their content"),
            Kind::ColumnsIgnored => write!(f, "these columns are not read: {value}"),
            Kind::EncodingAssumed => {
                write!(f, "the file does not state its encoding, and was read as {other}: check that `{value}` looks right")
            }
            Kind::WithoutAddress => write!(f, "{voters} {have} no email address and will need a letter"),
        }
    }
}

impl From<&Finding> for ListFinding {
    fn from(finding: &Finding) -> Self {
        Self {
            code: finding.kind.code().to_owned(),
            is_warning: finding.kind.is_warning(),
            value: finding.value.clone(),
            other: finding.other.clone(),
            count: finding.count as u64,
            message: finding.to_string(),
            remedy: finding.remedy.clone(),
        }
    }
}
