//! The options and notes of every command that uploads a list of people.

use std::io::Read as _;
use std::path::Path;

use voting_client::api::uploads::MAX_LIST_BYTES;
use voting_client::office::VoterList;
use voting_gateway::api::{
    CellCorrection, CellValue, ColumnChoice, Ignored, ListChoices, ListFinding, ListReading, RowFilter, RowMatch,
};

use crate::exit::{CliError, Result};
use crate::output::{Output, pluralize, sanitize};
use crate::state;

/// The most that a gateway accepts. It also guards against endless input.
const MAX_FILE_BYTES: u64 = MAX_LIST_BYTES as u64;
/// A remedy that takes more options than these is better made in the file.
const REMEDY_OPTIONS_MAX: usize = 8;
/// Maximum number of ignored rows, and of ignored columns, to print.
const IGNORED_MAX: usize = 20;

/// How to read a list.
#[derive(Debug, Default, clap::Args)]
#[command(next_help_heading = "Reading the list")]
pub(crate) struct ListArgs {
    /// A sheet to read, by name or number; repeat it for several [default: the first with voters]
    #[arg(long, value_name = "NAME")]
    sheet: Vec<String>,
    /// The meaning of one column, such as "Mem. No.=number"; the meanings are those of --columns
    #[arg(long, value_name = "COLUMN=MEANING", value_parser = meaning)]
    column: Vec<CellValue>,
    /// The meaning of each column, in order: number, email, name, first_name, last_name, weight, language, postal, street,
    /// house_number, address_extra, postal_code, city, region, country, other_name, other_email, or - to ignore it
    #[arg(long, value_name = "COLUMNS", allow_hyphen_values = true)]
    columns: Option<String>,
    /// Keep only the rows with this value, such as Status=active, or Left= for an empty cell; repeat it to allow more values. Name each
    /// value of a status column with --keep or --skip
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = cell)]
    keep: Vec<CellValue>,
    /// Leave out the rows with this value, such as Status=resigned or "Member no=31"
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = cell)]
    skip: Vec<CellValue>,
    /// Read the rows with this value, even if they are hidden, are filtered out or look like a total
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = cell)]
    take: Vec<CellValue>,
    /// In the rows with the first value, read the second, as in --correct "Member no=31" Email=ann@example.org
    #[arg(long, num_args = 2, value_names = ["COLUMN=VALUE", "COLUMN=NEW"], value_parser = cell)]
    correct: Vec<CellValue>,
    /// Read the rows that the workbook hides, by hand or by a filter
    #[arg(long)]
    take_hidden: bool,
    /// Read the rows that are struck through
    #[arg(long)]
    take_struck: bool,
    /// Leave out a row that gives exactly the same voter as an earlier one
    #[arg(long)]
    skip_repeats: bool,
    /// Encoding of a text file that does not declare one, such as windows-1250, or cp850 for Excel's MS-DOS CSV
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
}

impl ListArgs {
    /// Returns a file's contents with these options.
    pub(crate) fn list(&self, contents: Vec<u8>) -> VoterList {
        let mut list = VoterList::new(contents).choices(self.choices());
        if let Some(encoding) = &self.encoding {
            list = list.encoding(&sanitize(encoding));
        }
        if let Some(columns) = &self.columns {
            list = list.columns(columns);
        }
        list
    }

    /// Writes a file's name and these options as they would be typed, for a command that is to read the list in the same way.
    pub(crate) fn typed_with(&self, file: &Path) -> String {
        let pair = |CellValue { column, value }: &CellValue| quoted(&format!("{column}={value}"));
        let mut words = vec![quoted(&file.to_string_lossy())];
        words.extend(self.sheet.iter().map(|sheet| format!("--sheet {}", quoted(sheet))));
        words.extend(self.columns.iter().map(|columns| format!("--columns {}", quoted(columns))));
        for (option, cells) in [("--column", &self.column), ("--keep", &self.keep), ("--skip", &self.skip), ("--take", &self.take)]
        {
            words.extend(cells.iter().map(|cell| format!("{option} {}", pair(cell))));
        }
        words.extend(self.correct.as_chunks::<2>().0.iter().map(|[row, new]| format!("--correct {} {}", pair(row), pair(new))));
        let flags =
            [("--take-hidden", self.take_hidden), ("--take-struck", self.take_struck), ("--skip-repeats", self.skip_repeats)];
        words.extend(flags.into_iter().filter(|(_, is_set)| *is_set).map(|(flag, _)| flag.to_owned()));
        words.extend(self.encoding.iter().map(|name| format!("--encoding {}", quoted(name))));
        words.join(" ")
    }

    fn choices(&self) -> ListChoices {
        let rows = |cell: &CellValue| RowMatch { cells: vec![cell.clone()], occurrence: None };
        let field = |CellValue { column, value }| ColumnChoice { column, field: value };
        let correction = |[row, new]: &[CellValue; 2]| CellCorrection {
            row: rows(row),
            column: new.column.clone(),
            old: None,
            value: new.value.clone(),
        };
        ListChoices {
            sheets: self.sheet.clone(),
            columns: self.column.iter().cloned().map(field).collect(),
            filters: [filters(&self.keep, true), filters(&self.skip, false)].concat(),
            take: self.take.iter().map(rows).collect(),
            corrections: self.correct.as_chunks().0.iter().map(correction).collect(),
            take_hidden: self.take_hidden.then_some(true),
            take_struck: self.take_struck.then_some(true),
            skip_repeats: self.skip_repeats.then_some(true),
            ..ListChoices::default()
        }
    }
}

/// Reads a voter list, and rejects an empty or oversized file before the upload.
pub(crate) fn read_file(path: &Path) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let read = if path == Path::new("-") {
        std::io::stdin().take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes)
    } else {
        std::fs::File::open(path).and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes))
    };
    read.map_err(|error| state::io_error("read", path, &error))?;
    let wrong = |what: &str, next: &str| Err(CliError::usage(format!("{}: {what}", path.display()), next));
    if bytes.len() as u64 > MAX_FILE_BYTES {
        return wrong(
            &format!("the file is larger than {} MiB", MAX_FILE_BYTES >> 20),
            "leave out columns that are not needed, or split it",
        );
    }
    if bytes.trim_ascii().is_empty() {
        return wrong("the file is empty", "give a list with a voter on each line");
    }
    Ok(bytes)
}

/// Prints what was found in a list to standard error, even with `--quiet`.
pub(crate) fn print_findings(reading: &ListReading, out: &Output) {
    for finding in &reading.findings {
        let text = describe_finding(finding, reading);
        if finding.is_warning { out.warn(text) } else { out.instruct(format!("note: {text}")) }
    }
}

/// Returns a paragraph on the parts of a list that were not used. It is empty if there are none.
pub(crate) fn describe_ignored(ignored: Option<&Ignored>) -> String {
    let Some(Ignored { row_count, rows, column_count, columns, sheets, .. }) = ignored else { return String::new() };
    let more = |all: u64, one: &str, many: &str| {
        let rest = all.saturating_sub(IGNORED_MAX as u64);
        (rest > 0).then(|| format!("and {}", pluralize(rest, one, many)))
    };
    let mut lines: Vec<String> = sheets.iter().map(|sheet| format!("sheet {sheet}")).collect();
    lines.extend(rows.iter().take(IGNORED_MAX).map(|row| {
        let sheet = row.sheet.as_ref().map(|sheet| format!(" of {sheet}")).unwrap_or_default();
        format!("row {}{sheet} ({}): {}", row.row, row.text, row.message)
    }));
    lines.extend(more(*row_count, "more row", "more rows"));
    lines.extend(columns.iter().take(IGNORED_MAX).map(|column| format!("column {}: {}", column.name, column.message)));
    lines.extend(more(*column_count, "more column", "more columns"));
    format!("\nignored\n  {}\n", lines.join("\n  "))
}

/// Returns a finding's message, and the options that settle it.
pub(crate) fn describe_finding(finding: &ListFinding, reading: &ListReading) -> String {
    let column = reading.columns.iter().find(|column| column.name == finding.value);
    if let Some(column) = column.filter(|_| finding.code == "statuses_unanswered") {
        let values: Vec<String> = column.values.iter().map(|count| quoted(&format!("{}={}", column.name, count.value))).collect();
        return format!("{}\n    put --keep or --skip before each of these: {}", finding.message, values.join(" "));
    }
    let purpose = match finding.code.as_str() {
        "sheets_unread" | "hidden_rows" | "struck_rows" | "vacant_rows" => "to read them",
        "weights_unread" | "weights_not_votes" | "weights_serial" | "number_column" | "address_column" => "to use that column",
        "encoding_ambiguous" => "to read it that way",
        "weights_doubtful" => "for one vote each",
        "shared_address" => "to send letters instead",
        "same_person" | "repeated_rows" => "to keep only the first",
        _ => "to leave them out",
    };
    match finding.remedy.as_ref().and_then(|remedy| options(remedy, reading)) {
        Some(options) => format!("{}\n    {purpose}: {options}", finding.message),
        None => finding.message.clone(),
    }
}

/// Writes choices as options. Returns `None` if that takes too many, or a row has nothing to name it by.
fn options(choices: &ListChoices, reading: &ListReading) -> Option<String> {
    let pair = |column: &str, value: &str| quoted(&format!("{column}={value}"));
    let row = |row: &RowMatch| {
        let of_field = |field: &str| {
            let column = reading.columns.iter().find(|column| column.field == field)?;
            row.cells.iter().find(|cell| cell.column == column.name && !cell.value.is_empty())
        };
        of_field("number").or_else(|| of_field("email")).map(|cell| pair(&cell.column, &cell.value))
    };
    let mut options: Vec<String> = choices.sheets.iter().map(|sheet| format!("--sheet {}", quoted(sheet))).collect();
    options.extend(choices.encoding.iter().map(|name| format!("--encoding {}", quoted(name))));
    options.extend(choices.columns.iter().map(|choice| format!("--column {}", pair(&choice.column, &choice.field))));
    for RowFilter { column, values, keep } in &choices.filters {
        options.extend(values.iter().map(|value| format!("--{} {}", if *keep { "keep" } else { "skip" }, pair(column, value))));
    }
    for (option, rows) in [("--skip", &choices.skip), ("--take", &choices.take)] {
        options.extend(rows.iter().map(|rows| Some(format!("{option} {}", row(rows)?))).collect::<Option<Vec<_>>>()?);
    }
    for CellCorrection { row: rows, column, old, value } in &choices.corrections {
        // A remedy replaces a value wherever it occurs.
        let rows = old.as_ref().map(|old| pair(column, old)).or_else(|| row(rows))?;
        options.push(format!("--correct {rows} {}", pair(column, value)));
    }
    let flags =
        [("--take-hidden", choices.take_hidden), ("--take-struck", choices.take_struck), ("--skip-repeats", choices.skip_repeats)];
    options.extend(flags.into_iter().filter(|(_, is_set)| *is_set == Some(true)).map(|(flag, _)| flag.to_owned()));
    options.dedup();
    (options.len() <= REMEDY_OPTIONS_MAX.max(choices.sheets.len())).then(|| options.join(" "))
}

/// Quotes a text for a POSIX shell, so that a cell cannot become a command when the line is pasted.
pub(crate) fn quoted(text: &str) -> String {
    let is_plain = !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "=@._-/".contains(c));
    if is_plain { text.to_owned() } else { format!("'{}'", text.replace('\'', r"'\''")) }
}

/// One filter for each column.
fn filters(cells: &[CellValue], keep: bool) -> Vec<RowFilter> {
    let mut filters: Vec<RowFilter> = Vec::new();
    for CellValue { column, value } in cells {
        match filters.iter_mut().find(|filter| filter.column.to_lowercase() == column.to_lowercase()) {
            Some(filter) => filter.values.push(value.clone()),
            None => filters.push(RowFilter { column: column.clone(), values: vec![value.clone()], keep }),
        }
    }
    filters
}

fn cell(text: &str) -> Result<CellValue, String> {
    split(text.split_once('='), "write a column's heading, `=` and a value, as in Status=active")
}

/// Unlike a value, a meaning has no `=`, so the heading may.
fn meaning(text: &str) -> Result<CellValue, String> {
    split(text.rsplit_once('='), "write a column's heading, `=` and its meaning, as in Nr=number")
}

fn split(parts: Option<(&str, &str)>, advice: &str) -> Result<CellValue, String> {
    let (column, value) = parts.filter(|(column, _)| !column.trim().is_empty()).ok_or(advice)?;
    Ok(CellValue { column: column.trim().to_owned(), value: value.trim().to_owned() })
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Line {
        #[command(flatten)]
        reading: ListArgs,
    }

    #[test]
    fn every_option_is_written_as_it_was_typed() {
        let typed = "--sheet Youth --columns - --column Card=number --keep Left= --skip Card=31 --take Card=5 \
                     --correct Card=17 Email=ann@example.org --take-hidden --take-struck --skip-repeats --encoding cp850";
        let Line { reading } = Line::parse_from(std::iter::once("voting").chain(typed.split(' ')));
        assert_eq!(reading.typed_with(Path::new("our list.xlsx")), format!("'our list.xlsx' {typed}"));
    }
}
