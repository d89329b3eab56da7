//! The uploader's options for reading a file.

use voting_api::ListChoices;
use voting_api::codes::Code;
use voting_core::Timestamp;
use voting_gateway_base::problem::Problem;

use super::Field;

/// The most choices of columns, rows and cells together. Nobody makes more by hand.
const MAX_CHOICES: usize = 10_000;
/// The most filters. Each looks at every row.
const MAX_FILTERS: usize = 50;
/// The most sheets that are read together. The columns of each are compared with all others.
const MAX_SHEETS: usize = 200;

/// Checked options.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ParseOptions {
    /// The field of each column, in order. `None` skips a column.
    pub(super) columns: Option<Vec<Option<Field>>>,
    choices: ListChoices,
    /// Decides whether a date of leaving has passed. Without it, every such date has.
    pub(super) now: Option<Timestamp>,
}

impl ParseOptions {
    /// `columns` is a list such as `number,first_name,last_name,-,email`.
    pub fn new(columns: Option<&str>, choices: ListChoices, now: Option<Timestamp>) -> Result<Self, Problem> {
        let columns = columns.map(|columns| columns.split(',').map(field).collect::<Result<_, _>>()).transpose()?;
        choices.columns.iter().try_for_each(|choice| field(&choice.field).map(drop))?;
        let ListChoices { sheets, columns: chosen, filters, skip, take, corrections, .. } = &choices;
        let others = chosen.len() + skip.len() + take.len() + corrections.len();
        if sheets.len() > MAX_SHEETS || filters.len() > MAX_FILTERS || others > MAX_CHOICES {
            let most = format!("{MAX_SHEETS} sheets, {MAX_FILTERS} filters and {MAX_CHOICES} other choices");
            return Err(Problem::new(Code::InvalidRequest, format!("a list can have {most}: change the file instead")));
        }
        Ok(Self { columns, choices, now })
    }

    pub const fn choices(&self) -> &ListChoices {
        &self.choices
    }
}

fn field(name: &str) -> Result<Option<Field>, Problem> {
    match name.trim() {
        "" | "-" => Ok(None),
        name => Field::named(name).map(Some).ok_or_else(|| {
            let name: String = name.chars().take(40).collect();
            Problem::new(
                Code::InvalidRequest,
                format!("`{name}` is not a column; there are {}, and `-`", Field::names().join(", ")),
            )
        }),
    }
}
