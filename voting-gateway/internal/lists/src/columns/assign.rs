//! Assigns fields to the columns of a sheet: by heading where the cells agree, or else by content.

use std::collections::HashSet;

use voting_core::formats::table::{Row, Table};

use super::Field;
use super::guess::{Certainty, guess, is_short_number};
use super::layout::MAX_COLUMNS;
use super::serial::{counts_rows, first_serial};
use super::weight::{Weight, without_unit};
use super::words::{Words, answer, has_digit, has_letter, is_digits, plain, words};

/// The number of cells to inspect when recognising a column by content.
pub(super) const INSPECTED_CELLS: usize = 200;
/// Few phone numbers with an area code are shorter, and few member numbers are as long.
const MIN_PHONE_DIGITS: usize = 9;

static MASS: Words = Words::new("kg kgs kilo kilos kilogram kilograms kilogramm lb lbs pounds g gramm stone");
static BODY_WEIGHT: Words = Words::new("weight gewicht");
/// Parts of headings beside which a weight is a body's.
static BODY: Words = Words::new("height groesse belt guertel weightclass gewichtsklasse bmi");
/// Parts of headings that say votes, and not just shares, which have serial numbers too.
static VOTE_PARTS: Words = Words::new("vot weight stimm gewicht voix stemm");
static MAIL: Words = Words::new("mail courriel correo epost");
static FIRST: Words = Words::new("1 primary main preferred haupt");
/// Words for a further address of the same person.
static FURTHER: Words = Words::new(
    "e mail email address adresse value secondary second additional alternate alternative alt other home personal private privat \
     work business office geschaeftlich dienstlich beruflich weitere zweite",
);
/// Words for somebody else's address, or for what only looks like one.
static FOREIGN: Words = Words::new(
    "parent parents guardian manager supervisor spouse partner emergency eltern billing invoice rechnung by principal login \
     username upn display",
);
static PREMISES: Words = Words::new("unit building");
static SALUTATIONS: Words = Words::new("mr mrs ms miss mx dr prof herr frau m mme f w");
static STANDING: Words = Words::new("active inactive pending enabled disabled current expired lapsed resigned deceased cancelled");

/// A column's heading and its first cells that are not empty.
struct Profile<'a> {
    heading: &'a str,
    cells: Vec<&'a str>,
    filled: usize,
}

impl Profile<'_> {
    fn mostly(&self, holds: impl Fn(&str) -> bool) -> bool {
        self.cells.iter().filter(|cell| holds(cell)).count() * 2 > self.cells.len()
    }

    fn has_addresses(&self) -> bool {
        self.mostly(|cell| cell.contains('@'))
    }

    fn has_names(&self) -> bool {
        self.mostly(|cell| !has_digit(cell) && !cell.contains('@') && has_letter(cell) && answer(cell).is_none())
    }
}

/// The columns of a sheet while their fields are being settled.
struct Columns<'a> {
    table: &'a Table,
    /// The index of the first row below the headings.
    first: usize,
    profiles: Vec<Profile<'a>>,
    fields: Vec<Option<Field>>,
}

/// Returns the field of each column. `head` is the index of the row of headings.
pub(super) fn assign(table: &Table, head: Option<usize>) -> Vec<Option<Field>> {
    let heading = |at| head.and_then(|head| table.row(head)).map_or("", |row| row.cell(at));
    let profile = |at| Profile { heading: heading(at), cells: Vec::new(), filled: 0 };
    let mut profiles: Vec<Profile<'_>> = (0..table.width().min(MAX_COLUMNS)).map(profile).collect();
    let first = head.map_or(0, |head| head + 1);
    for row in table.rows().skip(first) {
        for (profile, cell) in profiles.iter_mut().zip(row.cells()).filter(|(_, cell)| !cell.is_empty()) {
            profile.filled += 1;
            profile.cells.extend((profile.filled <= INSPECTED_CELLS).then_some(cell));
        }
    }
    let mut columns = Columns { table, first, fields: vec![None; profiles.len()], profiles };
    columns.by_headings();
    columns.find_addresses();
    columns.settle_names();
    columns.drop_needless();
    columns.fields
}

/// Whether a column called `Weight` is about bodies. `headings` are all of the list's.
pub(super) fn is_body_weight<'a>(heading: &str, sample: &str, mut headings: impl Iterator<Item = &'a str>) -> bool {
    MASS.has_any(&words(heading))
        || MASS.has_any(&words(sample))
        || BODY_WEIGHT.is(heading) && headings.any(|other| BODY.is_part_of(&plain(other)))
}

/// Whether the heading is one for a further e-mail address of the same person.
pub(super) fn is_further_address(heading: &str) -> bool {
    MAIL.is_part_of(&plain(heading)) && words(heading).iter().all(|word| FURTHER.has(word) || is_digits(word))
}

impl<'a> Columns<'a> {
    fn rows(&self) -> impl Iterator<Item = Row<'a>> + use<'a> {
        self.table.rows().skip(self.first)
    }

    fn find(&self, field: Field) -> Option<usize> {
        self.fields.iter().position(|found| *found == Some(field))
    }

    fn by_headings(&mut self) {
        let guesses: Vec<_> = self.profiles.iter().enumerate().map(|(at, profile)| self.confirmed(at, profile)).collect();
        for (at, (field, certainty)) in guesses.iter().enumerate().filter_map(|(at, guess)| Some((at, (*guess)?))) {
            let rivals = guesses.iter().enumerate().filter_map(|(at, guess)| Some((at, guess.filter(|guess| guess.0 == field)?.1)));
            let best = rivals.rev().max_by_key(|(at, certainty)| (self.profiles[*at].filled > 0, *certainty));
            // Two plain headings for what decides a vote are both assigned, and so reported.
            let is_tie = certainty == Certainty::Sure && self.profiles[at].filled > 0;
            let is_decisive = matches!(field, Field::Number | Field::Email | Field::Weight);
            self.fields[at] = match field {
                _ if best.is_some_and(|(best, _)| best == at) || field.is_repeatable() || is_tie && is_decisive => Some(field),
                Field::Name => Some(Field::OtherName),
                _ => None,
            };
        }
    }

    /// Returns what the heading says, unless the cells contradict it.
    fn confirmed(&self, at: usize, column: &Profile<'_>) -> Option<(Field, Certainty)> {
        let short = || is_short_number(column.heading).then_some((Field::Number, Certainty::Short));
        let (field, certainty) = guess(column.heading).or_else(short)?;
        let is_answer = column.mostly(|cell| !has_digit(cell)) && column.cells.iter().all(|cell| answer(cell).is_some());
        let is_borne_out = match field {
            Field::Postal if column.has_addresses() => return Some((Field::Email, Certainty::Likely)),
            Field::Name if column.mostly(is_digits) && self.identifies(column) => return Some((Field::Number, Certainty::Weak)),
            Field::Name | Field::OtherName => !is_answer && (certainty == Certainty::Sure || !column.has_addresses()),
            Field::Number if certainty == Certainty::Short => self.has_member_numbers(at, column),
            Field::Number if certainty == Certainty::Bare => self.identifies(column) && !self.numbers_something_else(at),
            Field::Number if certainty == Certainty::Weak => self.identifies(column),
            Field::Number if certainty == Certainty::Likely => column.filled > 0,
            Field::Weight => {
                let headings = self.profiles.iter().map(|other| other.heading);
                !is_answer
                    && !is_body_weight(column.heading, column.cells.first().unwrap_or(&""), headings)
                    && (certainty == Certainty::Sure || column.mostly(is_number))
                    && (VOTE_PARTS.is_part_of(&plain(column.heading))
                        || first_serial(self.rows().map(|row| row.cell(at))).is_none())
            }
            Field::Region => !column.mostly(|cell| STANDING.is(cell)),
            _ => true,
        };
        is_borne_out.then_some((field, certainty))
    }

    /// Whether nearly every row has a value of its own.
    fn identifies(&self, column: &Profile<'_>) -> bool {
        let distinct: HashSet<&str> = column.cells.iter().copied().collect();
        let most = self.profiles.iter().map(|other| other.filled).max().unwrap_or(0);
        column.mostly(has_digit)
            && !column.has_addresses()
            && column.filled * 4 >= most * 3
            && distinct.len() * 4 >= column.cells.len() * 3
    }

    /// Whether a column headed just `No` leaves no doubt. A row's number would pass to another person when somebody leaves.
    fn has_member_numbers(&self, at: usize, column: &Profile<'_>) -> bool {
        let is_address = |other: &Profile<'_>| matches!(guess(other.heading), Some((Field::Street | Field::Postal, _)));
        let is_beside_address = at > 0 && self.profiles.iter().skip(at - 1).take(3).any(is_address);
        let mut seen = HashSet::new();
        self.identifies(column)
            && column.cells.iter().filter(|cell| has_digit(cell)).all(|cell| seen.insert(*cell))
            && !is_beside_address
            && !self.numbers_something_else(at)
            && !counts_rows(self.rows().map(|row| row.cell(at)))
    }

    /// Whether a column headed just `Number` has the numbers of houses or phones, or the totals of a sheet without people.
    fn numbers_something_else(&self, at: usize) -> bool {
        let field = |column: &Profile<'_>| guess(column.heading).map(|(field, _)| field);
        let follows_street = self.profiles[..at].last().and_then(field) == Some(Field::Street);
        let is_personal =
            |column: &Profile<'_>| column.has_addresses() || field(column).is_some_and(|field| field != Field::Number);
        let is_summary = self.profiles.len() > 1 && !self.profiles.iter().any(is_personal);
        follows_street || is_summary || self.profiles[at].mostly(is_phone_number)
    }

    fn find_addresses(&mut self) {
        let unread = |at: &usize| self.fields[*at].is_none() && self.profiles[*at].has_addresses();
        let mut columns: Vec<usize> = (0..self.fields.len()).filter(unread).collect();
        columns.sort_by_key(|at| {
            let words = words(self.profiles[*at].heading);
            (FOREIGN.has_any(&words), !MAIL.is_part_of(&words.concat()), !FIRST.has_any(&words))
        });
        for at in columns {
            self.fields[at] = match self.find(Field::Email) {
                None => Some(Field::Email),
                Some(_) => is_further_address(self.profiles[at].heading).then_some(Field::OtherEmail),
            };
        }
    }

    fn settle_names(&mut self) {
        match [Field::Name, Field::FirstName, Field::LastName].map(|field| self.find(field)) {
            // Beside one half of a name, `Name` is the other half, unless it is the whole.
            [Some(name), Some(half), None] => self.pair(name, half, Field::LastName),
            [Some(name), None, Some(half)] => self.pair(name, half, Field::FirstName),
            [Some(name), Some(_), Some(_)] => self.fields[name] = Some(Field::OtherName),
            [None, None, None] => match self.find(Field::OtherName) {
                Some(at) => self.fields[at] = Some(Field::Name),
                None if self.profiles.iter().all(|column| Field::of_heading(column.heading).is_none()) => self.find_names(),
                None => {}
            },
            _ => {}
        }
    }

    fn pair(&mut self, name: usize, half: usize, other_half: Field) {
        if self.rows().take(INSPECTED_CELLS).all(|row| row.cell(name).contains(row.cell(half))) {
            self.fields[half] = None;
        } else {
            self.fields[name] = Some(other_half);
        }
    }

    /// Finds names by their form.
    fn find_names(&mut self) {
        let mostly = |at: usize, holds: fn(&str) -> bool| self.profiles[at].mostly(holds);
        let texts: Vec<usize> = (0..self.fields.len())
            .filter(|at| self.fields[*at].is_none() && self.profiles[*at].has_names() && !mostly(*at, |cell| SALUTATIONS.is(cell)))
            .collect();
        // Logins and keywords have neither capitals nor spaces.
        let is_keyword = |cell: &str| cell.is_ascii() && !cell.contains(|c: char| c.is_uppercase() || c == ' ');
        let names: Vec<usize> = texts.iter().copied().filter(|at| !mostly(*at, is_keyword)).collect();
        match *(if names.is_empty() { &texts } else { &names }).as_slice() {
            [first, last, ref rest @ ..] if !mostly(first, |cell| cell.contains(' ')) && (rest.is_empty() || last == first + 1) => {
                (self.fields[first], self.fields[last]) = (Some(Field::FirstName), Some(Field::LastName));
            }
            [first, ..] => self.fields[first] = Some(Field::Name),
            [] => {}
        }
    }

    /// Drops the columns that only add to others, where there is nothing to add to.
    fn drop_needless(&mut self) {
        let columns = |fields: &[Field]| fields.iter().filter_map(|field| self.find(*field)).collect::<Vec<_>>();
        let (names, address) = (columns(&[Field::Name, Field::FirstName, Field::LastName]), columns(&[Field::Email]));
        let has_street = !columns(&[Field::Street, Field::Postal]).is_empty();
        for at in 0..self.fields.len() {
            let fills_gap = |main: &[usize]| {
                self.rows().any(|row| !row.cell(at).is_empty() && main.iter().all(|main| row.cell(*main).is_empty()))
            };
            let is_postal = |at: usize| self.fields.get(at).is_some_and(|field| field.is_some_and(Field::is_postal));
            let is_needed = match self.fields[at] {
                Some(Field::OtherName) => fills_gap(&names),
                Some(Field::OtherEmail) => fills_gap(&address),
                // Away from the address, a unit is a department, or the flat that an owner lets.
                Some(Field::AddressExtra) if PREMISES.is(self.profiles[at].heading) => has_street && is_postal(at.wrapping_sub(1)),
                Some(Field::AddressExtra | Field::Region) => has_street,
                _ => true,
            };
            self.fields[at] = self.fields[at].filter(|_| is_needed);
        }
    }
}

fn is_phone_number(cell: &str) -> bool {
    let is_dialled = cell.starts_with(['+', '(', '0']) || cell.contains([' ', '-']);
    is_dialled && !has_letter(cell) && cell.chars().filter(char::is_ascii_digit).count() >= MIN_PHONE_DIGITS
}

/// Whether a cell is a number, even one that is no valid weight.
pub(super) fn is_number(cell: &str) -> bool {
    Weight::parse(without_unit(cell)) != Err(crate::issue::Kind::Weight)
}
