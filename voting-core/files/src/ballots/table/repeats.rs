//! Decides whether the rows of a name that has several totals may be added up.
//!
//! They may if a known heading says that they come from different places. Under any other heading they could be separate votes, and
//! without one a row pasted twice, or a namesake. Even a place is in doubt if it has the sums of other places.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher as _, RandomState};

use indexmap::IndexSet;

use super::account::Account;
use super::contests::Contests;
use super::entry::MAX_LABELS;
use super::groups::{Groups, shortened};
use super::people::headings::{
    MAX_COLUMNS, describes_a_person, is_a_row_detail, may_name_a_home, names_a_family, names_a_list, names_a_person, names_a_place,
    names_part_of_a_name,
};
use super::plan::Plan;
use super::sheet::Sheet;
use super::totals::{self, names_votes};
use super::vocabulary::{VOTES, folded, is_sum_word, may_be_a_name};
use crate::ballots::names::key;
use crate::ballots::words::non_vote;
use crate::ballots::{Advice, ReadError, ReadOptions, Reason, Setting};
use crate::blt::clip;

/// Most columns of places among which sums are sought. Every combination of them is tried.
const MAX_PLACES: usize = 4;
/// Fewest votes with which a place is unlikely to equal others by chance.
const MIN_UNLIKELY_VOTES: u64 = 10;

/// What the rows of a table are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Candidates,
    Lists,
    /// People on lists. The roster knows which of them may have several rows.
    People,
    /// The totals of answers, or voters who have several votes.
    Answers,
    /// Ballots of which several may be alike.
    Ballots,
}

/// A column that may tell the rows of one name apart.
struct Column<'a> {
    /// It is `None` for the number of the table, where several follow each other.
    at: Option<usize>,
    heading: &'a str,
    is_place: bool,
    /// A place may be named only in its first row.
    latest: String,
}

/// A counted row.
struct Total {
    line: u64,
    name: u64,
    votes: u64,
    /// For each column, the index of its text.
    cells: Vec<usize>,
}

/// The counted rows of a table.
pub(super) struct Repeats<'a> {
    kind: Kind,
    columns: Vec<Column<'a>>,
    /// The columns that say which of a list's people a row is about.
    person: Vec<usize>,
    texts: IndexSet<String>,
    /// The first [`MAX_LABELS`] rows.
    rows: Vec<Total>,
    hashes: RandomState,
    seen: HashSet<u64>,
    /// The line and name of the first row whose name already has one, and of the first that has one from the same place.
    second: Option<(u64, String)>,
    copy: Option<(u64, String)>,
}

impl Column<'_> {
    fn label(&self) -> String {
        if self.at.is_some() { format!("`{}`", clip(self.heading)) } else { "the tables".to_owned() }
    }
}

impl<'a> Repeats<'a> {
    /// `taken` are the columns of the names and their votes.
    pub(super) fn new(kind: Kind, headings: &[&'a str], taken: &[usize]) -> Self {
        let mut columns = vec![Column { at: None, heading: "", is_place: true, latest: "table 1".to_owned() }];
        let mut person = Vec::new();
        let may_be_voters = matches!(kind, Kind::Answers | Kind::Ballots);
        for (at, heading) in headings.iter().copied().enumerate().take(MAX_COLUMNS) {
            // `No` may number the motions just as well as the rows.
            let is_a_detail = is_a_row_detail(heading) && !matches!(folded(heading).as_str(), "" | "id" | "no" | "nr" | "number");
            if taken.contains(&at) || is_a_detail || heading.contains('%') || names_a_list(heading) {
                continue;
            }
            let is_place = names_a_place(heading);
            if describes_a_person(heading) || (names_part_of_a_name(heading) && !may_be_voters) {
                person.extend(matches!(kind, Kind::Lists | Kind::People).then_some(at));
            } else if is_place || !names_votes(heading) {
                columns.push(Column { at: Some(at), heading, is_place, latest: String::new() });
            }
        }
        let hashes = RandomState::new();
        Self {
            kind,
            columns,
            person,
            texts: IndexSet::new(),
            rows: Vec::new(),
            hashes,
            seen: HashSet::new(),
            second: None,
            copy: None,
        }
    }

    /// Takes the places from a row, even one that is not counted.
    pub(super) fn locate(&mut self, cells: &[&str]) {
        for column in &mut self.columns {
            if let Some(cell) = column.at.and_then(|at| cells.get(at)).filter(|cell| !cell.is_empty()) {
                column.latest = shortened(cell);
            }
        }
    }

    /// Adds the row that was located last.
    pub(super) fn add(&mut self, line: u64, name: &str, votes: u64, cells: &[&str]) {
        let mut id = self.hashes.hash_one(key(name));
        for cell in self.person.iter().filter_map(|at| cells.get(*at)) {
            id = self.mix(id, self.hashes.hash_one(key(cell)));
        }
        let mut here = id;
        for column in self.columns.iter().filter(|column| column.is_place) {
            here = self.mix(here, self.hashes.hash_one(&column.latest));
        }
        for (hash, first) in [(id, &mut self.second), (here, &mut self.copy)] {
            if votes > 0 && first.is_none() && !self.seen.insert(hash) {
                *first = Some((line, clip(name)));
            }
        }
        if self.rows.len() < MAX_LABELS {
            let mut cells = Vec::new();
            for column in &self.columns {
                cells.push(self.texts.insert_full(column.latest.clone()).0);
            }
            self.rows.push(Total { line, name: id, votes, cells });
        }
    }

    fn mix(&self, one: u64, other: u64) -> u64 {
        self.hashes.hash_one((one, other))
    }

    /// Returns a hash of a row's name and its cells in these columns.
    fn id(&self, row: &Total, columns: &[usize]) -> u64 {
        columns.iter().fold(row.name, |id, column| self.mix(id, row.cells[*column] as u64))
    }

    /// Returns the first two rows of a name that agree in the columns `same`, but not in `column`.
    fn split_by(&self, column: usize, same: &[usize]) -> Option<[&Total; 2]> {
        let mut first = HashMap::<u64, u64>::new();
        for (at, row) in (0..).zip(&self.rows) {
            if !self.texts[row.cells[column]].is_empty() {
                let earlier = &self.rows[*first.entry(self.id(row, same)).or_insert(at) as usize];
                if earlier.cells[column] != row.cells[column] {
                    return Some([earlier, row]);
                }
            }
        }
        None
    }

    /// Whether each row has a text of its own in a column.
    fn is_unique(&self, column: usize) -> bool {
        let mut seen = HashSet::new();
        self.rows.iter().all(|row| seen.insert(row.cells[column] as u64))
    }

    /// Refuses the rows that may not be added up, and notes across which columns the others are.
    pub(super) fn settle(&self, account: &mut Account) -> Result<(), ReadError> {
        let mut places = Vec::new();
        let mut unknown = Vec::new();
        // Whether each row names somebody else, such as a shareholder or a person on the list.
        let mut has_owners = false;
        for (at, column) in self.columns.iter().enumerate() {
            if self.split_by(at, &[]).is_none() {
                continue;
            }
            if column.is_place {
                places.push(at);
            } else if self.is_unique(at) {
                has_owners |= column.latest.contains(char::is_alphabetic);
            } else {
                unknown.push(at);
            }
        }
        if matches!(self.kind, Kind::Answers | Kind::Ballots) && has_owners {
            return Ok(());
        }
        if self.rows.len() == MAX_LABELS && self.columns.len() > 1 {
            account.remark(format!("only the first {MAX_LABELS} rows are checked for subtotals of places and for separate votes"));
        }
        for column in unknown {
            let mut contests = Contests::default();
            for row in self.split_by(column, &places).into_iter().flatten() {
                contests.insert(&self.texts[row.cells[column]], row.line);
            }
            let heading = self.columns[column].heading;
            let refusal = if matches!(self.kind, Kind::People) && is_a_row_detail(heading) {
                let advice = "call the column `position` if these are different people, or `station` to add up their votes";
                contests.error(heading, "beside the same name", Reason::Wrong, advice.into())
            } else {
                contests.refusal(heading)
            };
            if let Some(refusal) = refusal {
                return Err(refusal);
            }
        }
        self.check_copies(&places, has_owners, account)?;
        let mut labels = Vec::new();
        for column in &places {
            self.check_sums(*column, &places)?;
            labels.push(self.columns[*column].label());
        }
        if !labels.is_empty() {
            account.remark(format!("rows are added up across {}", labels.join(", ")));
        }
        Ok(())
    }

    /// Refuses a name whose rows no place tells apart.
    fn check_copies(&self, places: &[usize], has_owners: bool, account: &mut Account) -> Result<(), ReadError> {
        let mut rows = Sums::default();
        for row in &self.rows {
            rows.add(row.name, 1);
        }
        let rows_by_name = rows.0;
        // If only one name repeats, its branches may be where two namesakes belong.
        let are_homes = self.kind == Kind::Candidates
            && rows_by_name.len() > 1
            && rows_by_name.values().filter(|rows| **rows > 1).count() == 1
            && places.iter().all(|place| may_name_a_home(self.columns[*place].heading));
        let Some((line, name)) = (if are_homes { &self.second } else { &self.copy }) else { return Ok(()) };
        match self.kind {
            Kind::People | Kind::Ballots => {}
            Kind::Answers => account.remark(format!("line {line}: `{name}` has several rows, which are added up as one vote")),
            // Lists have no namesakes, and a slip would not repeat them all equally often.
            Kind::Lists if has_owners || rows_by_name.values().min() == rows_by_name.values().max() => {
                account.remark("the rows of each list are added up".to_owned());
            }
            _ => {
                let what = format!("`{name}` already has a row, and no polling station tells the two apart");
                let advice = "delete the row if it is a copy, give namesakes different names, or add a column such as `station`";
                return Err(ReadError::new(Reason::Wrong, what, advice).at(*line));
            }
        }
        Ok(())
    }

    /// Refuses a place that is called a total, or that has the sums of other places.
    fn check_sums(&self, column: usize, places: &[usize]) -> Result<(), ReadError> {
        let is_a_total = |word: &str| is_sum_word(word) && !may_be_a_name(word);
        let mut found = self.rows.iter().find(|row| folded(&self.texts[row.cells[column]]).split(' ').any(is_a_total));
        let mut others = places.to_vec();
        others.retain(|other| *other != column);
        others.truncate(MAX_PLACES - 1);
        for choice in 0..1 << others.len() {
            let mut group = Vec::new();
            for (bit, other) in others.iter().enumerate() {
                group.extend(((choice >> bit) & 1 == 1).then_some(*other));
            }
            found = found.or_else(|| self.sum_in(column, &group, false)).or_else(|| self.sum_in(column, &group, true));
        }
        let Some(row) = found else { return Ok(()) };
        let place = clip(&self.texts[row.cells[column]]);
        let what = format!("in {}, `{place}` seems to repeat the votes of other rows", self.columns[column].label());
        let advice = "delete its rows if they are totals, or else add up the rows of each name yourself";
        Err(ReadError::new(Reason::Wrong, what, advice).at(row.line))
    }

    /// Returns the first row of a place in which every name has as many votes as in the other places of its `group`, or in those
    /// above it.
    fn sum_in(&self, column: usize, group: &[usize], only_above: bool) -> Option<&Total> {
        let with_place = [group, &[column]].concat();
        let mut votes = Sums::default();
        let mut rows = Sums::default();
        // For each name in each place, the votes and rows of its group so far.
        let mut so_far = HashMap::<u64, u64>::new();
        let mut rows_so_far = HashMap::<u64, u64>::new();
        for row in &self.rows {
            let own = self.id(row, &with_place);
            let all = self.id(row, group);
            votes.add(own, row.votes);
            so_far.insert(own, votes.add(all, row.votes));
            rows_so_far.insert(own, rows.add(all, 1));
        }
        let mut differing = HashSet::new();
        let mut names = Sums::default();
        let mut evidence = Sums::default();
        for row in &self.rows {
            let place = row.cells[column] as u64;
            let own = self.id(row, &with_place);
            let all = self.id(row, group);
            let (sum, parts) = if only_above { (so_far[&own], rows_so_far[&own]) } else { (votes.of(all), rows.of(all)) };
            if votes.of(own).checked_mul(2) != Some(sum) {
                differing.insert(place);
            }
            // A sum of several places is rarely chance. A copy of one may be, if both are unanimous or further places follow.
            if parts > 2 || (row.votes > 0 && !only_above) {
                names.add(place, 1);
                evidence.add(place, row.votes);
            }
        }
        self.rows.iter().find(|row| {
            let place = row.cells[column] as u64;
            !differing.contains(&place) && names.of(place) > 1 && evidence.of(place) >= MIN_UNLIKELY_VOTES
        })
    }
}

/// Numbers that are added up by a hash or an index.
#[derive(Default)]
struct Sums(HashMap<u64, u64>);

impl Sums {
    fn of(&self, id: u64) -> u64 {
        self.0.get(&id).copied().unwrap_or(0)
    }

    /// Returns the new sum.
    fn add(&mut self, id: u64, number: u64) -> u64 {
        let sum = self.0.entry(id).or_default();
        *sum = sum.saturating_add(number);
        *sum
    }
}

/// Checks the rows that are counted. `column` has their names, and `weight` their votes.
pub(super) fn check(
    sheet: &mut Sheet<'_, '_>,
    plan: &Plan,
    (column, weight): (usize, usize),
    has_people: bool,
    options: &ReadOptions,
    account: &mut Account,
) -> Result<(), ReadError> {
    let headings: Vec<&str> = plan.headings.iter().map(String::as_str).collect();
    let heading = headings[column];
    // Like `vote,count`, `option,count` may head ballots of which several are alike.
    let has_votes = folded(headings[weight]).split(' ').any(|word| VOTES.contains(&word));
    let kind = if has_people {
        Kind::People
    } else if plan.voters.iter().any(|voter| folded(headings[*voter]) != "id") {
        Kind::Ballots
    } else if names_a_list(heading) {
        Kind::Lists
    } else if names_a_family(heading) || (names_a_person(heading) && (has_votes || folded(heading) != "option")) {
        Kind::Candidates
    } else if has_votes {
        Kind::Answers
    } else {
        Kind::Ballots
    };
    let mut repeats = Repeats::new(kind, &headings, &[column, weight]);
    // The tables of several polling stations may follow each other, each with its headings.
    let mut tables = 1_u64;
    let mut are_single_ballots = true;
    let may_have_offices = options.candidates.is_empty() && matches!(kind, Kind::Candidates | Kind::Lists);
    let mut groups = if may_have_offices { Groups::of(&headings, &[column, weight]) } else { Vec::new() };
    // So may those of several offices, which have different candidates.
    let mut by_table = Groups::default();
    // An office may also follow each name in brackets.
    let mut by_remark = Groups::default();
    let mut are_apart = false;
    let mut line_above = 0;
    sheet.rows(&mut |row| {
        let follows_gap = row.line > line_above + 1;
        line_above = row.line;
        if row.line <= plan.head_line {
            return Ok(true);
        }
        if plan.is_repeated_in(row) {
            tables += 1;
            are_apart |= follows_gap;
            repeats.columns[0].latest = format!("table {tables}");
            return Ok(true);
        }
        let cells: Vec<&str> = row.cells().collect();
        repeats.locate(&cells);
        let name = row.cell(column);
        let is_counted = if options.candidates.is_empty() { non_vote(name).is_none() } else { account.may_count(name) };
        if !is_counted || !name.contains(char::is_alphanumeric) || account.is_skipped(row.line) {
            return Ok(true);
        }
        let votes = totals::votes(row.cell(weight)).unwrap_or(0);
        are_single_ballots &= votes <= 1;
        for groups in &mut groups {
            groups.add(row.cell(groups.column), row.line, name, name, votes);
        }
        if may_have_offices {
            by_table.add(&repeats.columns[0].latest, row.line, name, name, votes);
            if let Some((person, remark)) = name.strip_suffix(')').and_then(|name| name.rsplit_once('('))
                // An abbreviation is usually a party.
                && remark.contains(char::is_lowercase)
            {
                by_remark.add(remark, row.line, person, person, votes);
            }
        }
        repeats.add(row.line, name, votes, &cells);
        Ok(true)
    })?;
    if are_single_ballots {
        return Ok(());
    }
    for groups in &groups {
        groups.check(headings[groups.column], account)?;
    }
    if by_table.are_contests() {
        let what = "the tables have different candidates; if they are separate votes, give each a file of its own";
        // Without an empty line between them, they may well be the pages of one table.
        if are_apart {
            return Err(ReadError::ambiguous(Setting::Candidates, what, Advice::NameCandidates));
        }
        account.remark(what.to_owned());
    }
    if by_remark.are_contests() {
        account.remark("all rows are counted as one contest; if the words in brackets are offices, give each a file".to_owned());
    }
    repeats.settle(account)
}
