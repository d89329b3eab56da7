//! Decides which rows of a table of totals belong to one person.
//!
//! A name recurs where the table has a row for each polling station, but also where two people share it. And a slip in one station's
//! row makes two people of one. Either mistake moves votes, so the number of each person's rows has to fit the rest of the table.

use std::collections::{HashMap, HashSet};

use voting_count::MAX_OPTIONS;

use super::super::account::Account;
use super::headings::{names_a_place, names_a_station};
use crate::ballots::names::{differ_by_one_letter, key};
use crate::ballots::{ReadError, Reason, listed};
use crate::blt::clip;
use crate::table::Row;

/// Most pairs of similar names that get a note each.
const MAX_NOTES: usize = 10;

/// Somebody on a list.
pub(super) struct Person<'a> {
    pub(super) name: String,
    pub(super) list: String,
    /// Their position, number or date of birth; empty if the table has none.
    identity: &'a str,
    /// Each row with its votes. There is at least one.
    pub(super) rows: Vec<(Row<'a>, u64)>,
}

impl Person<'_> {
    fn line(&self) -> u64 {
        self.rows.first().map_or(0, |(row, _)| row.line())
    }

    /// Whether no two of their rows are alike in these columns.
    fn rows_differ_in(&self, columns: &[usize]) -> bool {
        let mut seen = HashSet::<Vec<&str>>::new();
        self.rows.iter().all(|(row, _)| seen.insert(columns.iter().map(|column| row.cell(*column)).collect()))
    }
}

/// The people of a table, in its order.
#[derive(Default)]
pub(super) struct Roster<'a> {
    people: Vec<Person<'a>>,
    by_name: HashMap<String, Vec<usize>>,
}

impl<'a> Roster<'a> {
    /// Adds a row. Names and lists must already have one spelling each.
    pub(super) fn add(&mut self, name: &str, list: &str, identity: &'a str, row: (Row<'a>, u64)) -> Result<(), ReadError> {
        let namesakes = self.by_name.entry(name.to_owned()).or_default();
        for at in namesakes.iter() {
            let person = &mut self.people[*at];
            if person.list == list && (person.identity == identity || person.identity.is_empty() || identity.is_empty()) {
                person.rows.push(row);
                return Ok(());
            }
        }
        if self.people.len() == MAX_OPTIONS {
            let what = format_args!("there are more than {MAX_OPTIONS} people");
            return Err(ReadError::new(Reason::TooLarge, what, "give the totals of the lists alone").at(row.0.line()));
        }
        namesakes.push(self.people.len());
        self.people.push(Person { name: name.to_owned(), list: list.to_owned(), identity, rows: vec![row] });
        Ok(())
    }

    /// Returns the people, each with a name of their own. `others` are the columns that have no votes.
    pub(super) fn finish(mut self, head: Row<'_>, others: &[usize], account: &mut Account) -> Result<Vec<Person<'a>>, ReadError> {
        self.check_split(account)?;
        self.check_merged(head, others, account)?;
        self.note_on_every_list(account);
        let mut renamed = Vec::new();
        for namesakes in self.by_name.values().filter(|namesakes| namesakes.len() > 1) {
            for at in namesakes {
                let person = &self.people[*at];
                let shares_list = namesakes.iter().any(|other| other != at && self.people[*other].list == person.list);
                let detail = if shares_list { format!("{}, {}", person.list, clip(person.identity)) } else { person.list.clone() };
                let name = format!("{} ({detail})", person.name);
                self.people[*at].name.clone_from(&name);
                renamed.push(name);
            }
        }
        if !renamed.is_empty() {
            renamed.sort_unstable();
            account.remark(format!("people who share a name are counted separately: {}", listed(&renamed)));
        }
        Ok(self.people)
    }

    /// A name that every list has may stand for the votes for the list alone.
    fn note_on_every_list(&self, account: &mut Account) {
        let lists: HashSet<&str> = self.people.iter().map(|person| person.list.as_str()).collect();
        for (at, person) in self.people.iter().enumerate() {
            // Each name is checked once, however many people have it.
            let Some(namesakes) = self.by_name.get(&person.name).filter(|namesakes| namesakes.first() == Some(&at)) else {
                continue;
            };
            let own: HashSet<&str> = namesakes.iter().map(|at| self.people[*at].list.as_str()).collect();
            if lists.len() > 1 && own == lists {
                let name = clip(&person.name);
                account.remark(format!(
                    "`{name}` is on every list, and can be elected; if it is no person, give one total for each list"
                ));
                return;
            }
        }
    }

    /// Refuses a name that has more rows than polling stations explain.
    fn check_merged(&self, head: Row<'_>, others: &[usize], account: &mut Account) -> Result<(), ReadError> {
        let mut numbers: Vec<usize> = self.people.iter().map(|person| person.rows.len()).collect();
        numbers.sort_unstable();
        let usual = numbers.get(numbers.len().saturating_sub(1) / 2).copied().unwrap_or(1);
        let has_stations = usual > 1 || head.cells().any(names_a_station);
        let places: Vec<usize> = others.iter().copied().filter(|column| names_a_place(head.cell(*column))).collect();
        let mut merged = Vec::new();
        let mut doubt = None;
        for person in self.people.iter().filter(|person| person.rows.len() > 1) {
            let is_explained = person.rows.len() <= usual || (has_stations && person.rows_differ_in(others));
            if !is_explained {
                let what = format_args!("`{}` has more rows than most others, and may be two people", clip(&person.name));
                let advice = "delete a row that is a copy, give each person a name of their own, or add up the rows of one person";
                let error = ReadError::new(Reason::Wrong, what, advice).at(person.line());
                // A copy would add to the votes of its list too. Rows from different places would not.
                if !person.rows_differ_in(&places) {
                    return Err(error.into_final());
                }
                doubt.get_or_insert(error);
            }
            merged.push(clip(&person.name));
        }
        if !merged.is_empty() {
            account.remark(format!("rows with the same name are added up: {}", listed(&merged)));
        }
        doubt.map_or(Ok(()), Err)
    }

    /// Refuses two people with nearly the same name, if one of them lacks rows that the other may have.
    fn check_split(&self, account: &mut Account) -> Result<(), ReadError> {
        let most = self.people.iter().map(|person| person.rows.len()).max().unwrap_or(0);
        let keys: Vec<String> = self.people.iter().map(|person| key(&person.name)).collect();
        let mut notes = 0;
        let mut doubt = None;
        for (at, other) in self.people.iter().enumerate() {
            for (one, spelling) in self.people.iter().zip(&keys).take(at) {
                let is_same = *spelling == keys[at];
                let is_alike = one.list == other.list && differ_by_one_letter(spelling, &keys[at]);
                if !is_same && !is_alike {
                    continue;
                }
                let [first, second] =
                    [one, other].map(|person| format!("`{}` ({}, line {})", clip(&person.name), clip(&person.list), person.line()));
                if one.rows.len() + other.rows.len() <= most {
                    let what = format_args!("{first} and {second} may be one person, whose votes would be split");
                    let advice = "write one person alike in every row, or give each of two people a row for every polling station";
                    let error = ReadError::new(Reason::Wrong, what, advice).at(other.line());
                    // A slip in the name of a list splits its votes too.
                    if one.list != other.list {
                        return Err(error.into_final());
                    }
                    doubt.get_or_insert(error);
                }
                if is_alike && notes < MAX_NOTES {
                    notes += 1;
                    account.remark(format!("{first} and {second} are nearly the same name, but are counted as two people"));
                }
            }
        }
        doubt.map_or(Ok(()), Err)
    }
}
