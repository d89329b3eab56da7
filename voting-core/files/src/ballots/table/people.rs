//! Tables with a row for each person on a list, and their total of votes: `list;candidate;votes`.

pub(crate) mod headings;
mod left_out;
mod roster;

use std::collections::HashSet;

use voting_count::RankedBallot;
use voting_count::bylaws::Labelled;
use voting_count::ranking::{Ranking, RankingWriter};

pub(crate) use self::headings::{
    MAX_COLUMNS, MAX_TITLE_ROWS, by_position, list_column, name_columns, names_a_person, note_on_order,
};
pub(super) use self::headings::{are_parts_of_a_name, describes_a_person, names_a_family, names_a_list, names_a_station};
use self::headings::{counts_people, identity_column, position_column};
use self::left_out::LeftOut;
use self::roster::{Person, Roster};
use super::super::names::Names;
use super::super::words::{NonVote, non_vote, speaks_of_ballots};
use super::account::Account;
use super::contests::{Contests, names_a_contest};
use super::entry::Entry;
use super::groups::Groups;
use super::plan::find_column;
use super::repeats::{Kind, Repeats};
use super::sheet::is_fence;
use super::subtotals::{Subtotals, is_summary};
use super::totals::{self, VoteColumns, names_votes};
use super::vocabulary::{folded, may_be_a_name};
#[cfg(feature = "reports")]
pub(crate) use super::workbook::choose_sheet;
use crate::ballots::advice::advice_on_number;
use crate::ballots::irregular::is_pool;
use crate::ballots::{BallotFile, Ballots, Format, Note, ReadError, ReadOptions, Reason, Setting};
use crate::blt::clip;
use crate::table::{Row, Table};

/// Most words for blank and spoilt ballots that get a note each.
const MAX_NOTES: usize = 20;
/// What offices write in place of a person, above the votes for a list alone.
const LIST_ALONE: [&str; 7] =
    ["above the line", "list only", "party only", "listenstimmen", "zusatzstimmen", "parteistimmen", "lijststemmen"];

/// The headings of such a table, and the columns that say whom a row is about.
pub(crate) struct Columns<'a> {
    table: &'a Table,
    pub(crate) head: Row<'a>,
    list: usize,
    /// One column, or those of the given and the family name.
    name: Vec<usize>,
}

/// What such a table says.
pub(crate) struct People<'a> {
    /// One ballot for each vote. Its candidates are the `people`.
    pub(crate) file: BallotFile,
    /// Each person with their list, in the order of their positions or else of the table.
    pub(crate) people: Vec<Labelled>,
    /// The first row of each.
    pub(crate) rows: Vec<Row<'a>>,
    /// The columns that are no further labels.
    pub(crate) taken: Vec<usize>,
    /// It is still open, because the rules may use further columns as labels.
    pub(crate) account: Account,
}

impl<'a> Columns<'a> {
    /// Recognises such a table. `label` is a further heading for the lists.
    pub(crate) fn of(table: &'a Table, label: &str) -> Option<Self> {
        table.rows().take(MAX_TITLE_ROWS).find_map(|head| {
            let list = list_column(head, label)?;
            let name = name_columns(head, table);
            let has_names = name.first().is_some_and(|column| !counts_people(head, table, *column));
            (has_names && head.cells().any(names_votes)).then_some(Self { table, head, list, name })
        })
    }

    /// Whether a list of candidates names people of this table, rather than its lists.
    pub(crate) fn has_any_of(&self, candidates: &[String]) -> bool {
        let listed: HashSet<String> = candidates.iter().map(|name| folded(name)).collect();
        let is_listed = |name: &str| listed.contains(&folded(name));
        self.table.rows().any(|row| is_listed(&self.name(row)) && !is_listed(row.cell(self.list)))
    }

    /// Reads the rows, and gives each person their list under `label`. The options may name the column of votes and the people.
    pub(crate) fn read(&self, label: &str, options: &ReadOptions) -> Result<People<'a>, ReadError> {
        if self.head.len() > MAX_COLUMNS {
            let what = format!("a table of people can have at most {MAX_COLUMNS} columns");
            return Err(ReadError::new(Reason::TooLarge, what, "delete the ones you do not need").at(self.head.line()));
        }
        let mut account = Account::new(self.head.cells()).with_candidates(&options.candidates);
        let has_listed = !options.candidates.is_empty();
        let rows = self.rows_below_headings(&mut account);
        let votes = self.votes_column(&rows, options.weight_column.as_deref(), &mut account)?;
        let rows = self.without_subtotals(rows, votes, has_listed, &mut account).map_err(ReadError::into_final)?;
        let has_lists = rows.iter().any(|row| !row.cell(self.list).is_empty());
        self.demand_one_contest(&rows, &mut account);
        let mut notes = Vec::new();
        let mut ballots = Vec::new();
        let mut named = Vec::new();
        let mut words = HashSet::new();
        let mut left_out = LeftOut::default();
        let mut incomplete = None;
        for row in &rows {
            account.use_row(|column| row.cell(column).is_empty());
            let count = self.votes(*row, votes)?;
            let name = self.name(*row);
            let list = row.cell(self.list);
            let word = if name.is_empty() { list } else { &name };
            if let Some(meaning) = non_vote(word).filter(|_| !account.is_listed(word)) {
                if count > 0 && words.len() < MAX_NOTES && words.insert(folded(word)) {
                    notes.push(Note(format!("line {}: `{}` is read as no candidate", row.line(), clip(word))));
                }
                ballots.push(RankedBallot { count, ranking: for_nobody(meaning) });
            } else if list.is_empty() || name.is_empty() {
                if has_lists {
                    check_has_list(row.line(), &name, list, count)?;
                }
                incomplete.get_or_insert(row.line());
            } else if has_listed && !account.is_listed(&name) {
                left_out.add(row.line(), &name, list, count);
            } else {
                named.push((*row, count));
            }
        }
        notes.extend(left_out.notes());
        let taken = [self.name.as_slice(), &[self.list, votes]].concat();
        self.check_repeats(&rows, &named, &taken, &mut account).map_err(ReadError::into_final)?;
        let persons = self.persons(&named, votes, &mut account, &mut notes);
        // The lists alone may be counted after this refusal, so it must not hide a final one.
        if let Some(line) = incomplete
            && !persons.as_ref().is_err_and(|error| error.is_final)
        {
            return Err(ReadError::wrong(line, "this row needs both a list and a candidate"));
        }
        let persons = persons?;
        if !has_listed {
            self.demand_one_group(&named, &taken, &mut account);
        }
        let first_rows: Vec<Row<'a>> = persons.iter().filter_map(|person| Some(person.rows.first()?.0)).collect();
        let order = by_position(self.head, &first_rows, Some(self.list))?;
        let mut people = Vec::new();
        for (option, person) in (0u16..).zip(order.iter().map(|at| &persons[*at])) {
            people.push(Labelled::new(&person.name).with(label, &person.list));
            ballots.extend(person.rows.iter().map(|(_, count)| RankedBallot { count: *count, ranking: Ranking::strict([option]) }));
        }
        let position = position_column(self.head, &first_rows);
        if let Some(note) = note_on_order(self.head, &first_rows, &order) {
            account.remark(note);
        }
        account.use_columns(|column, _| taken.contains(&column) || position == Some(column));
        let candidates = people.iter().map(|person| person.name.clone()).collect();
        let file = BallotFile::new(Format::CsvListTotals, candidates, Ballots::Rankings(ballots), rows.len() as u64);
        let file = BallotFile { notes, is_workbook: !self.table.is_text(), ..file };
        Ok(People { file, people, rows: order.iter().map(|at| first_rows[*at]).collect(), taken, account })
    }

    /// Refuses to add up a person's rows across anything but places. `counted` are some of the `rows`, with their votes.
    fn check_repeats(
        &self,
        rows: &[Row<'a>],
        counted: &[(Row<'a>, u64)],
        taken: &[usize],
        account: &mut Account,
    ) -> Result<(), ReadError> {
        let headings: Vec<&str> = self.head.cells().collect();
        let mut repeats = Repeats::new(Kind::People, &headings, taken);
        let mut counted = counted.iter().peekable();
        for row in rows {
            let cells: Vec<&str> = row.cells().collect();
            repeats.locate(&cells);
            if let Some((_, votes)) = counted.next_if(|(next, _)| next.line() == row.line()) {
                repeats.add(row.line(), &format!("{} ({})", self.name(*row), row.cell(self.list)), *votes, &cells);
            }
        }
        repeats.settle(account)
    }

    /// A column such as `office` may have several values only if a rule uses it as a label.
    fn demand_one_contest(&self, rows: &[Row<'a>], account: &mut Account) {
        for (column, heading) in self.head.cells().enumerate().filter(|(_, heading)| names_a_contest(heading)) {
            let mut contests = Contests::under(heading);
            for row in rows {
                contests.add(row.cell(column), row.line());
            }
            if let Some(refusal) = contests.refusal(heading) {
                account.demand_use(column, refusal.into_final());
            }
        }
    }

    /// So may any other column that looks like one of offices.
    fn demand_one_group(&self, rows: &[(Row<'a>, u64)], taken: &[usize], account: &mut Account) {
        let headings: Vec<&str> = self.head.cells().collect();
        for mut groups in Groups::of(&headings, taken) {
            for (row, votes) in rows {
                groups.add(row.cell(groups.column), row.line(), &self.name(*row), row.cell(self.list), *votes);
            }
            if let Err(refusal) = groups.check(headings[groups.column], account) {
                account.demand_use(groups.column, refusal);
            }
        }
    }

    fn rows_below_headings(&self, account: &mut Account) -> Vec<Row<'a>> {
        let line = self.head.line();
        if self.table.rows().any(|row| row.line() < line && !is_fence(row.cell(0))) {
            account.remark(format!("line {line} is read as the headings, and nothing above it is counted"));
        }
        let mut rows = Vec::new();
        for row in self.table.rows().filter(|row| row.line() > line && !(row.len() == 1 && is_fence(row.cell(0)))) {
            if row.cells().eq(self.head.cells()) || (rows.is_empty() && self.has_units(row)) {
                account.skip_row(row.line());
            } else {
                rows.push(row);
            }
        }
        rows
    }

    /// Whether a row continues the headings, with a unit such as `Anzahl` in place of a number of votes.
    fn has_units(&self, row: Row<'_>) -> bool {
        let mut below_votes = self.head.cells().zip(row.cells()).filter(|(heading, _)| names_votes(heading));
        below_votes.any(|(_, cell)| totals::is_row_of_units(cell, row.cells()))
    }

    fn votes_column(&self, rows: &[Row<'a>], wanted: Option<&str>, account: &mut Account) -> Result<usize, ReadError> {
        if let Some(wanted) = wanted {
            let headings: Vec<String> = self.head.cells().map(str::to_owned).collect();
            return find_column(&headings, wanted, Setting::WeightColumn).map_err(|error| error.with_choices(&headings));
        }
        let headings: Vec<&str> = self.head.cells().collect();
        let of_people = rows.iter().filter(|row| !is_summary(&self.name(**row)) && !is_summary(row.cell(self.list)));
        let cells: Vec<Vec<&str>> = of_people.map(|row| row.cells().collect()).collect();
        let names = [self.name.as_slice(), &[self.list]].concat();
        let found = VoteColumns::find(&headings, &cells, &names).map_err(|error| error.at(self.head.line()))?;
        let found = found.ok_or_else(|| ReadError::wrong(self.head.line(), "no column has numbers of votes"))?;
        for (column, refusal) in found.refusals(&headings) {
            account.demand_use(column, refusal);
        }
        Ok(found.total)
    }

    fn without_subtotals(
        &self,
        mut rows: Vec<Row<'a>>,
        column: usize,
        has_listed: bool,
        account: &mut Account,
    ) -> Result<Vec<Row<'a>>, ReadError> {
        let mut subtotals = Subtotals::new(false, has_listed);
        let mut blank_on_list = None;
        for row in &rows {
            let name = self.name(*row);
            let list = row.cell(self.list);
            let votes = totals::votes(row.cell(column)).unwrap_or(0);
            let other = if self.name.contains(&0) || self.list == 0 { "" } else { row.cell(0) };
            subtotals.add(&Entry { line: row.line(), name: &name, list, other, votes, has_voter: false }, account)?;
            // Blank, Blanc and Leer are also family names.
            let is_on_list = list.contains(char::is_alphanumeric) && non_vote(list).is_none();
            if votes > 0 && is_on_list && non_vote(&name) == Some(NonVote::Blank) && may_be_a_name(&name) && !has_listed {
                blank_on_list.get_or_insert((row.line(), name));
            }
        }
        if let Some((line, name)) = blank_on_list {
            return Err(subtotals.refusal(line, format!("`{}` could be a person on this list, or votes for nobody", clip(&name))));
        }
        subtotals.settle(account)?;
        rows.retain(|row| !account.is_skipped(row.line()));
        Ok(rows)
    }

    /// Gives every name and list one spelling, and gathers each person's rows.
    fn persons(
        &self,
        rows: &[(Row<'a>, u64)],
        votes: usize,
        account: &mut Account,
        notes: &mut Vec<Note>,
    ) -> Result<Vec<Person<'a>>, ReadError> {
        if rows.is_empty() {
            return Err(ReadError::wrong(self.head.line(), "the rows below the headings are not candidates"));
        }
        let mut names = Names::new(&[])?;
        let mut lists = Names::new(&[])?;
        let mut places = Vec::new();
        let mut own_row = None;
        let with_own_row = self.lists_with_own_row(rows);
        for (row, count) in rows {
            let name = self.name(*row);
            let list = row.cell(self.list);
            let text = folded(&name);
            let is_own_row = with_own_row.contains(&text) && text == folded(list);
            // A single list may well be named after its leader.
            let is_the_list = LIST_ALONE.contains(&text.as_str()) || (is_own_row && with_own_row.len() > 1);
            if (is_the_list || speaks_of_ballots(&name)) && !is_pool(&name) && !account.is_listed(&name) {
                let what = format!("`{}` would be counted as a person", clip(&name));
                let advice = "rename it if it is a person; otherwise give one total for each list, without a rule on the ballot, and list \
                              the people in a table of labels, in the order in which they take the seats";
                return Err(ReadError::new(Reason::Wrong, what, advice).at(row.line()));
            }
            if is_own_row && !account.is_listed(&name) {
                own_row.get_or_insert_with(|| clip(&name));
            }
            let name = names.place(&name, row.line(), *count)?.unwrap_or(0);
            let list = lists.place(list, row.line(), *count)?.unwrap_or(0);
            places.push((usize::from(name), usize::from(list)));
        }
        if let Some(name) = own_row {
            account.remark(format!(
                "`{name}` is counted as a person on the list of that name; if it is no person, give one total for each list"
            ));
        }
        let names = names.finish();
        let lists = lists.finish();
        let identity = identity_column(self.head, &rows.iter().map(|(row, _)| *row).collect::<Vec<_>>());
        let mut roster = Roster::default();
        for (row, (name, list)) in rows.iter().zip(places) {
            let name = &names.names[usize::from(names.places[name])];
            let list = &lists.names[usize::from(lists.places[list])];
            roster.add(name, list, identity.map_or("", |column| row.0.cell(column)), *row)?;
        }
        notes.extend(lists.notes);
        let others: Vec<usize> = (0..self.head.len()).filter(|at| *at != votes && !names_votes(self.head.cell(*at))).collect();
        roster.finish(self.head, &others, account)
    }

    /// Returns the lists, folded, that have their own name among those of other people. Somebody who stands alone is no such case.
    fn lists_with_own_row(&self, rows: &[(Row<'a>, u64)]) -> HashSet<String> {
        let mut with_own = HashSet::new();
        let mut with_others = HashSet::new();
        for (row, _) in rows {
            let list = folded(row.cell(self.list));
            if folded(&self.name(*row)) == list {
                with_own.insert(list);
            } else {
                with_others.insert(list);
            }
        }
        with_own.retain(|list| with_others.contains(list));
        with_own
    }

    fn name(&self, row: Row<'_>) -> String {
        self.name.iter().map(|column| row.cell(*column)).collect::<Vec<_>>().join(" ").trim().to_owned()
    }

    fn votes(&self, row: Row<'_>, column: usize) -> Result<u64, ReadError> {
        if row.len() > self.head.len() {
            let what = format_args!("column {} has no heading, and may hold votes", row.len());
            return Err(ReadError::new(Reason::Wrong, what, "give it a heading, or delete it").at(row.line()));
        }
        let cell = row.cell(column);
        let what = format_args!("field {}: `{}` is not clearly a number of votes", column + 1, clip(cell));
        totals::votes(cell).ok_or_else(|| ReadError::new(Reason::Wrong, what, advice_on_number(cell)).at(row.line()))
    }
}

/// Whether somebody has the label that a heading gives.
pub(crate) fn has_label(people: &[Labelled], heading: &str) -> bool {
    let heading = folded(heading);
    people.iter().flat_map(|person| person.labels.keys()).any(|label| folded(label) == heading)
}

/// Refuses a row that gives votes to a person, but names no list. Counting the lists alone would lose them, so the refusal is final.
pub(super) fn check_has_list(line: u64, name: &str, list: &str, votes: u64) -> Result<(), ReadError> {
    let is_a_person = name.contains(char::is_alphabetic) && non_vote(name).is_none();
    if !is_a_person || votes == 0 || list.contains(char::is_alphanumeric) {
        return Ok(());
    }
    let what = format!("`{}` has votes, but no list", clip(name));
    let advice = if is_pool(name) {
        "write `Write-ins` as the list too, or delete the row if these votes do not count"
    } else {
        "write the list in every row, without merged cells; give somebody who stands alone a list of their own"
    };
    Err(ReadError::new(Reason::Wrong, what, advice).at(line).into_final())
}

fn for_nobody(meaning: NonVote) -> Ranking {
    let mut ranking = RankingWriter::default();
    if meaning == NonVote::Invalid {
        ranking.overvote();
    }
    ranking.ranking()
}
