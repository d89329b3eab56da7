//! Validates the rows of a list and detects duplicates.

use std::collections::HashMap;

use voting_core::election::MAX_WEIGHT;
use voting_core::text::{check_paragraph, is_formula_error, text_of_cell};
pub use voting_gateway_base::text::one_line;

use super::address::{self, Mailbox};
use super::grid::Record;
use super::weight::{Weight, scientific, without_unit};
use super::words::{composed, joined};
use super::{Field, language};
use crate::issue::{Issue, Kind, Place, check_text};
use crate::{List, ListedVoter, MAX_POSTAL_BYTES};

/// Collects distinct voters and the issues of invalid rows.
#[derive(Debug, Default)]
pub struct Collector {
    list: List,
    issues: Vec<Issue>,
    /// The index of the voter with each label.
    seen: HashMap<String, usize>,
    /// The mark that the list's weights use for decimals, if that is plain.
    pub(super) decimal_mark: Option<char>,
}

/// What became of a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Voter,
    /// It gives exactly the same voter as an earlier row.
    Repeat,
    Refused,
}

/// Why a row is not read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LeftOut {
    Skipped,
    Filtered,
    Hidden,
    Struck,
    Total,
    Subheading,
    Vacant,
    Headings,
    Repeat,
}

impl LeftOut {
    pub(super) const fn code(self) -> &'static str {
        match self {
            Self::Skipped => "skipped",
            Self::Filtered => "filtered",
            Self::Hidden => "hidden",
            Self::Struck => "struck",
            Self::Total => "total",
            Self::Subheading => "subheading",
            Self::Vacant => "vacant",
            Self::Headings => "headings",
            Self::Repeat => "repeat",
        }
    }

    pub(super) const fn message(self) -> &'static str {
        match self {
            Self::Skipped => "it was skipped on request",
            Self::Filtered => "it does not pass a filter",
            Self::Hidden => "it is hidden in the workbook",
            Self::Struck => "it is struck through",
            Self::Total => "it looks like a total",
            Self::Subheading => "it looks like a subheading or a remark",
            Self::Vacant => "it has only a number",
            Self::Headings => "it repeats the headings",
            Self::Repeat => "it repeats an earlier row",
        }
    }

    /// Whether the row is no person at all.
    pub(super) const fn is_stray(self) -> bool {
        matches!(self, Self::Total | Self::Subheading | Self::Vacant | Self::Headings)
    }
}

/// A row's fields before validation.
#[derive(Debug, Default)]
pub(super) struct RawVoter {
    pub(super) number: String,
    pub(super) email: String,
    pub(super) name: String,
    pub(super) weight: Option<Weight>,
    pub(super) language: Option<String>,
    pub(super) postal: Option<String>,
}

impl Collector {
    /// Makes room for this many labels, because a growing table would hash them all again.
    pub(super) fn with_capacity(rows: usize) -> Self {
        Self { seen: HashMap::with_capacity(rows), ..Self::default() }
    }

    /// Records an invalid line.
    pub(super) fn refuse(&mut self, issue: Issue) -> Outcome {
        self.issues.push(issue);
        Outcome::Refused
    }

    /// Adds a row of a list. With `skips_repeats`, a row that gives the same voter as an earlier one is no issue.
    pub(super) fn row(&mut self, row: Record<'_>, skips_repeats: bool) -> Outcome {
        let place = row.place();
        self.take(read(row, self.decimal_mark).and_then(|raw| validate(&place, raw)), skips_repeats)
    }

    /// Adds a voter who is identified by e-mail address.
    pub fn voter(&mut self, line: u64, email: String, name: Option<String>, weight: Option<u64>) {
        let raw = RawVoter { email, name: name.unwrap_or_default(), weight: weight.map(Weight::whole), ..RawVoter::default() };
        self.take(validate(&Place::line(line), raw), false);
    }

    /// Adds a voter, unless they are invalid or the list has their label already.
    pub(super) fn take(&mut self, voter: Result<ListedVoter, Issue>, skips_repeats: bool) -> Outcome {
        let voter = match voter {
            Ok(voter) => voter,
            Err(issue) => return self.refuse(issue),
        };
        if let Some(first) = self.seen.get(&voter.label).and_then(|at| self.list.voters.get(*at)) {
            let is_repeat = *first == ListedVoter { line: first.line, sheet: first.sheet.clone(), ..voter.clone() };
            if !(is_repeat && skips_repeats) {
                let kind = if voter.email.is_none() && voter.label.contains('@') { Kind::AddressTwice } else { Kind::Twice };
                self.issues.push(Issue::at(&voter.place(), kind, &voter.label).with(first.place()));
            }
            return if is_repeat { Outcome::Repeat } else { Outcome::Refused };
        }
        self.seen.insert(voter.label.clone(), self.list.voters.len());
        self.list.decimals = self.list.decimals.max(voter.weight.map_or(0, |weight| weight.decimals));
        self.list.voters.push(voter);
        Outcome::Voter
    }

    /// Returns the valid voters and the issues.
    pub fn done(self) -> (List, Vec<Issue>) {
        (self.list, self.issues)
    }
}

/// Gathers the fields of a row.
fn read(row: Record<'_>, decimal_mark: Option<char>) -> Result<RawVoter, Issue> {
    let issue = |kind, value: &str| Issue::at(&row.place(), kind, value);
    if let Some(cell) = row.extra_cell() {
        return Err(issue(Kind::ExtraCell, cell));
    }
    let is_needed = |field: Field| field != Field::Language && !field.is_repeatable();
    if let Some((column, cell)) = row.columns().find(|(column, cell)| is_formula_error(cell) && column.field.is_some_and(is_needed))
    {
        return Err(issue(Kind::FormulaError, cell).with(&column.name));
    }
    let weight = Some(row.get(Field::Weight)).filter(|weight| !weight.is_empty());
    let weight =
        weight.map(|cell| Weight::parse_with(without_unit(cell), decimal_mark).map_err(|kind| issue(kind, cell))).transpose()?;
    Ok(RawVoter {
        number: row.get(Field::Number).to_owned(),
        email: text_of_cell(row.email()).to_owned(),
        name: row.name(),
        weight,
        language: language::of_cell(row.get(Field::Language)),
        postal: Some(postal(row)).filter(|postal| !postal.is_empty()),
    })
}

/// Lays out the postal address. Where a state is part of it, the postal code comes last.
fn postal(row: Record<'_>) -> String {
    let street = joined(&[row.get(Field::Street), row.get(Field::HouseNumber)], " ");
    let city = match [Field::PostalCode, Field::City, Field::Region].map(|field| row.get(field)) {
        [code, city, ""] => joined(&[code, city], " "),
        [code, city, region] => joined(&[city, region, code], " "),
    };
    let (care_of, extras): (Vec<&str>, Vec<&str>) =
        row.all(Field::AddressExtra).partition(|extra| extra.get(..3).is_some_and(|begin| begin.eq_ignore_ascii_case("c/o")));
    joined(&[care_of, vec![row.get(Field::Postal), &street], extras, vec![&city, row.get(Field::Country)]].concat(), "\n")
}

/// Validates one row.
pub(super) fn validate(place: &Place, raw: RawVoter) -> Result<ListedVoter, Issue> {
    let issue = |kind, value: &str| Issue::at(place, kind, value);
    let mailbox = address::parse(&raw.email).map_err(|kind| issue(kind, &raw.email))?;
    let number = one_line(&raw.number);
    let (address, written) = mailbox.map_or((None, None), |Mailbox { address, name }| (Some(address), name));
    let name = Some(one_line(&raw.name)).filter(|name| !name.is_empty()).or(written.as_deref().map(one_line));
    if let Some(name) = &name {
        check_text(name).map_err(|reason| issue(Kind::NameText, name).with(reason))?;
    }
    // The number column may hold e-mail addresses.
    let (label, email) = if number.contains('@') {
        let label = address::normalized(&number).ok_or_else(|| issue(Kind::Address, &number))?;
        let email = address.filter(|address| *address != label);
        (label, email)
    } else if !number.is_empty() {
        if number.contains("E+") && scientific(&number).is_some() {
            return Err(issue(Kind::NumberShortened, &number));
        }
        if !number.contains(char::is_alphanumeric) {
            return Err(issue(Kind::NumberText, &number).with("has neither letters nor digits"));
        }
        check_text(&number).map_err(|reason| issue(Kind::NumberText, &number).with(reason))?;
        (number, address)
    } else {
        (address.ok_or_else(|| issue(Kind::Nobody, name.as_deref().unwrap_or_default()))?, None)
    };
    if let Some(weight) = raw.weight
        && (weight.units == 0 || weight.units > MAX_WEIGHT)
    {
        return Err(match weight.decimals {
            0 => issue(Kind::WeightRange, &weight.to_string()),
            decimals => issue(Kind::WeightTooLarge, &weight.to_string()).with(Weight::largest(decimals)),
        });
    }
    let postal = raw.postal.map(|postal| composed(&postal).into_owned());
    if let Some(postal) = &postal {
        check_paragraph(postal, MAX_POSTAL_BYTES).map_err(|reason| issue(Kind::PostalText, postal).with(reason))?;
    }
    let Place { sheet, line } = place.clone();
    Ok(ListedVoter {
        line,
        sheet,
        label,
        name,
        weight: raw.weight,
        key: None,
        email,
        language: raw.language,
        postal,
        name_is_older: false,
        address_is_older: false,
    })
}
