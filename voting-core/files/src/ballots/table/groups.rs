//! Finds a column of a table of totals that may name the office, whatever its heading.
//!
//! The same candidates stand at every polling station, but each office has its own. So does each party, and only the heading tells
//! the two apart. Under any other heading, the user has to confirm that the candidates stand against each other.

use std::collections::HashMap;

use voting_count::MAX_OPTIONS;

use super::account::Account;
use super::contests::{Contests, is_a_place, names_a_contest};
use super::people::headings::{
    MAX_COLUMNS, describes_a_person, is_a_row_detail, names_a_list, names_a_station, names_part_of_a_name,
};
use super::totals::names_votes;
use super::vocabulary::folded;
use crate::ballots::answers::side;
use crate::ballots::words::has_word;
use crate::ballots::{Advice, ReadError, Reason, Setting};
use crate::blt::clip;

/// Most characters by which groups and places are told apart.
const MAX_CHARACTERS: usize = 200;
/// Most digits of a number that is no year.
const MAX_SMALL_DIGITS: usize = 2;
/// Words in the heading of a column that sorts the candidates of one contest.
const TRAITS: &str = "suffix age alter âge edad gender sex geschlecht sexe sexo affiliation incumbent result outcome winner \
    gewählt ergebnis élu résultat";

/// Words in the heading of a column whose numbers say how well somebody did, or where they stand on a list.
const STANDINGS: &str = "seats sitze mandate sièges escaños place rank order reihenfolge lfd volgnummer";

/// Cuts a cell short. It may stand for all the rows below it, and each of them copies it.
pub(super) fn shortened(cell: &str) -> String {
    cell.chars().take(MAX_CHARACTERS).collect()
}

/// The groups into which one column splits the rows.
#[derive(Default)]
pub(super) struct Groups {
    pub(super) column: usize,
    /// Whether numbers or dates name the groups, such as years or wards, rather than words.
    are_numbered: bool,
    first_two: Contests,
    /// The group of the latest row, and the number of runs of rows with the same group.
    current: String,
    runs: usize,
    /// The only rival in each group, and the only group of each name. It is empty if there are several.
    rival_in: HashMap<String, String>,
    group_of: HashMap<String, String>,
    votes_of: HashMap<String, u64>,
}

impl Groups {
    /// Returns the groups by words and the groups by numbers of each column that is not `taken`, unless its heading says what it has.
    pub(super) fn of(headings: &[&str], taken: &[usize]) -> Vec<Self> {
        let mut all = Vec::new();
        for (column, heading) in headings.iter().enumerate().take(MAX_COLUMNS) {
            let is_a_trait = |word: &str| has_word(word, TRAITS) || names_a_list(word);
            let is_known = names_a_contest(heading) || names_a_station(heading) || names_part_of_a_name(heading);
            let is_a_detail = is_a_row_detail(heading) || folded(heading).split(' ').any(is_a_trait);
            if !taken.contains(&column) && !is_known && !is_a_detail {
                all.push(Self { column, ..Self::default() });
                let is_a_figure = names_votes(heading) || heading.contains('%') || has_word(&folded(heading), STANDINGS);
                if !is_a_figure && !describes_a_person(heading) {
                    all.push(Self { column, are_numbered: true, ..Self::default() });
                }
            }
        }
        all
    }

    /// Adds a row. `rival` is what competes for the seats: the name, or its list.
    pub(super) fn add(&mut self, cell: &str, line: u64, name: &str, rival: &str, votes: u64) {
        let is_a_word = cell.contains(char::is_alphabetic) && !is_a_place(cell) && side(cell).is_none();
        let names_a_group = if self.are_numbered { is_a_place(cell) } else { is_a_word };
        // A group may be named only in its first row.
        if names_a_group {
            let group = folded(&shortened(cell));
            self.runs += usize::from(group != self.current);
            self.current = group;
            self.first_two.add(cell, line);
        }
        if self.current.is_empty() || self.rival_in.len().max(self.group_of.len()) > MAX_OPTIONS {
            return;
        }
        record(&mut self.rival_in, &self.current, &folded(rival));
        let name = folded(name);
        record(&mut self.group_of, &name, &self.current);
        let sum = self.votes_of.entry(name).or_default();
        *sum = sum.saturating_add(votes);
    }

    /// Whether the groups look like contests.
    pub(super) fn are_contests(&self) -> bool {
        let contested = self.rival_in.values().filter(|rival| rival.is_empty()).count();
        let are_blocks = self.runs == self.rival_in.len();
        let are_contests = if self.are_numbered {
            // Two neighbours may well have the same age.
            contested == self.rival_in.len() || (are_blocks && 2 * contested > self.rival_in.len())
        } else {
            // An office may have a single candidate, but then the rows are in blocks. Those of an occupation or a town are scattered.
            contested == self.rival_in.len() || (are_blocks && contested > 0)
        };
        // Votes decide this, because a station may have a few write-ins of its own.
        let mut in_one = 0;
        let mut in_several = 0;
        for (name, votes) in &self.votes_of {
            if self.group_of.get(name).is_some_and(String::is_empty) {
                in_several += u128::from(*votes);
            } else {
                in_one += u128::from(*votes);
            }
        }
        self.rival_in.len() > 1 && are_contests && in_one > in_several
    }

    /// Whether small numbers are scattered over the rows, as school grades and places on a list are.
    fn may_describe_people(&self) -> bool {
        let is_small = |group: &String| group.chars().count() <= MAX_SMALL_DIGITS;
        self.are_numbered && self.runs > self.rival_in.len() && self.rival_in.keys().all(is_small)
    }

    /// Refuses the column if its groups look like contests, or notes it if they may just as well describe the people.
    pub(super) fn check(&self, heading: &str, account: &mut Account) -> Result<(), ReadError> {
        if !self.are_contests() {
            return Ok(());
        }
        if self.may_describe_people() {
            let heading = clip(heading);
            account.remark(format!(
                "all rows are counted as one contest; if `{heading}` tells separate votes apart, give each a file"
            ));
            return Ok(());
        }
        let consequence = "with different candidates; give separate votes a file each, or confirm that this is one vote";
        let refusal = self.first_two.error(heading, consequence, Reason::Ambiguous(Setting::Candidates), Advice::NameCandidates);
        refusal.map_or(Ok(()), Err)
    }
}

/// Keeps the value of a key for as long as it has no other.
fn record(values: &mut HashMap<String, String>, key: &str, value: &str) {
    let is_only = values.get(key).is_none_or(|known| known == value);
    values.insert(key.to_owned(), if is_only { value.to_owned() } else { String::new() });
}
