//! Validates the rows of a list and detects duplicates.

use std::collections::HashMap;

use unicode_normalization::UnicodeNormalization as _;
use voting_core::election::MAX_WEIGHT;
use voting_core::formats::table::Row;
use voting_core::text::{check_paragraph, text_of_cell};

use super::address::{self, Mailbox};
use super::weight::{Weight, scientific};
use super::{Field, language};
use crate::roll::issue::{Issue, Kind, check_text};
use crate::roll::{List, ListedVoter, MAX_POSTAL_BYTES};

/// Labels of a totals row at the end of a list.
const TOTALS: [&str; 7] = ["total", "totals", "sum", "grand total", "summe", "gesamt", "insgesamt"];

/// Collects distinct voters and the issues of invalid rows.
#[derive(Debug, Default)]
pub(crate) struct Collector {
    list: List,
    issues: Vec<Issue>,
    /// The first line of each label.
    seen: HashMap<String, u64>,
}

/// A row's fields before validation.
#[derive(Debug, Default)]
struct RawVoter {
    number: String,
    email: String,
    name: String,
    weight: Option<Weight>,
    language: Option<String>,
    postal: Option<String>,
}

impl Collector {
    /// Records an invalid line.
    pub(super) fn refuse(&mut self, issue: Issue) {
        self.issues.push(issue);
    }

    /// Adds a row of a table.
    pub(super) fn row(&mut self, row: Row<'_>, indices: &HashMap<Field, usize>) {
        let cell = |field: Field| indices.get(&field).map_or("", |at| row.cell(*at));
        let issue = |kind, field| Issue::new(row.line(), kind, cell(field));
        let weight = Some(cell(Field::Weight)).filter(|weight| !weight.is_empty()).map(Weight::parse).transpose();
        let weight = match weight {
            Ok(weight) => weight,
            Err(kind) => return self.refuse(issue(kind, Field::Weight)),
        };
        let language = Some(cell(Field::Language)).filter(|language| !language.is_empty());
        let spoken = language.and_then(language::parse);
        if language.is_some() && spoken.is_none() {
            return self.refuse(issue(Kind::Language, Field::Language));
        }
        let name = match cell(Field::Name) {
            "" => joined(&[cell(Field::FirstName), cell(Field::LastName)], " "),
            name => name.to_owned(),
        };
        let street = joined(&[cell(Field::Street), cell(Field::HouseNumber)], " ");
        let city = joined(&[cell(Field::PostalCode), cell(Field::City)], " ");
        let postal = match cell(Field::Postal) {
            "" => joined(&[&street, &city, cell(Field::Country)], "\n"),
            postal => joined(&[postal, &street, &city, cell(Field::Country)], "\n"),
        };
        let postal = Some(postal).filter(|postal| !postal.is_empty());
        let (number, email) = (cell(Field::Number).to_owned(), cell(Field::Email).to_owned());
        self.take(row.line(), RawVoter { number, email, name, weight, language: spoken, postal });
    }

    /// Adds a voter who is identified by e-mail address.
    pub(crate) fn voter(&mut self, line: u64, email: String, name: Option<String>, weight: Option<u64>) {
        self.take(
            line,
            RawVoter { email, name: name.unwrap_or_default(), weight: weight.map(Weight::whole), ..RawVoter::default() },
        );
    }

    fn take(&mut self, line: u64, raw: RawVoter) {
        match validate(line, raw) {
            Ok(voter) => {
                if let Some(first) = self.seen.insert(voter.label.clone(), line) {
                    let kind = if voter.email.is_none() && voter.label.contains('@') { Kind::AddressTwice } else { Kind::Twice };
                    self.refuse(Issue::new(line, kind, &voter.label).with(first));
                    self.seen.insert(voter.label, first);
                    return;
                }
                let decimals = voter.weight.map_or(0, |weight| weight.decimals);
                self.list.decimals = self.list.decimals.max(decimals);
                self.list.voters.push(voter);
            }
            Err(issue) => self.refuse(issue),
        }
    }

    /// Returns the valid voters and the issues.
    pub(crate) fn done(self) -> (List, Vec<Issue>) {
        (self.list, self.issues)
    }
}

/// Validates one row.
fn validate(line: u64, raw: RawVoter) -> Result<ListedVoter, Issue> {
    let issue = |kind, value: &str| Issue::new(line, kind, value);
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
        let is_sum = TOTALS.contains(&number.trim_end_matches(':').to_lowercase().as_str());
        if is_sum && name.is_none() && address.is_none() {
            return Err(issue(Kind::Total, &number));
        }
        if number.contains("E+") && scientific(&number).is_some() {
            return Err(issue(Kind::NumberShortened, &number));
        }
        if !number.contains(char::is_alphanumeric) {
            return Err(issue(Kind::NumberText, &number).with("has neither letters nor digits"));
        }
        check_text(&number).map_err(|reason| issue(Kind::NumberText, &number).with(reason))?;
        (number, address)
    } else {
        let kind = if raw.name.is_empty() { Kind::Address } else { Kind::Nobody };
        (address.ok_or_else(|| issue(kind, &raw.email))?, None)
    };
    if let Some(weight) = raw.weight
        && (weight.units == 0 || weight.units > MAX_WEIGHT)
    {
        return Err(issue(Kind::WeightRange, &weight.to_string()));
    }
    let postal = raw.postal.map(|postal| postal.nfc().collect::<String>());
    if let Some(postal) = &postal {
        check_paragraph(postal, MAX_POSTAL_BYTES).map_err(|reason| issue(Kind::PostalText, postal).with(reason))?;
    }
    Ok(ListedVoter { line, label, name, weight: raw.weight, key: None, email, language: raw.language, postal })
}

/// Normalises text to one line in NFC, without invisible characters.
pub(crate) fn one_line(text: &str) -> String {
    let seen: String = text.nfc().filter(|c| !matches!(c, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}')).collect();
    joined(&text_of_cell(&seen).split_whitespace().collect::<Vec<_>>(), " ")
}

fn joined(parts: &[&str], between: &str) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(between)
}
