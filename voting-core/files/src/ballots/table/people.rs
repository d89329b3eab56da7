//! Tables with a row for each person on a list, and their total of votes: `list;candidate;votes`.

mod headings;
mod roster;

use std::collections::{HashMap, HashSet};

use voting_count::RankedBallot;
use voting_count::bylaws::Labelled;
use voting_count::ranking::{Ranking, RankingWriter};

pub(crate) use self::headings::{MAX_TITLE_ROWS, by_position, list_column, name_columns, names_a_person};
pub(super) use self::headings::{are_parts_of_a_name, names_a_list};
use self::headings::{identity_column, position_column};
use self::roster::{Person, Roster};
use super::super::names::Names;
use super::super::words::{NonVote, non_vote};
use super::account::Account;
use super::plan::find_column;
use super::totals::{self, Entry, Subtotals, is_summary, names_votes};
use super::vocabulary::folded;
use crate::ballots::{BallotFile, Ballots, Format, Note, ReadError, Reason, Setting};
use crate::blt::clip;
use crate::table::{Row, Table};

/// Most words for blank and spoilt ballots that get a note each.
const MAX_NOTES: usize = 20;
/// Most columns of a table of people or labels. Each is looked at in every row, however short the rows are.
pub(crate) const MAX_COLUMNS: usize = 100;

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
            (!name.is_empty() && head.cells().any(names_votes)).then_some(Self { table, head, list, name })
        })
    }

    /// Reads the rows, and gives each person their list under `label`. `wanted` is the column of votes, if the user has named it.
    pub(crate) fn read(&self, label: &str, wanted: Option<&str>) -> Result<People<'a>, ReadError> {
        if self.head.len() > MAX_COLUMNS {
            let what = format!("a table of people can have at most {MAX_COLUMNS} columns");
            return Err(ReadError::new(Reason::TooLarge, what, "delete the ones you do not need").at(self.head.line()));
        }
        let mut account = Account::new(self.head.cells());
        let rows = self.rows_below_headings(&mut account);
        let votes = self.votes_column(&rows, wanted)?;
        let rows = self.without_subtotals(rows, votes, &mut account)?;
        let mut notes = Vec::new();
        let mut ballots = Vec::new();
        let mut named = Vec::new();
        let mut words = HashSet::new();
        for row in &rows {
            account.use_row(|column| row.cell(column).is_empty());
            let count = self.votes(*row, votes)?;
            let name = self.name(*row);
            let list = row.cell(self.list);
            let word = if name.is_empty() { list } else { &name };
            if let Some(meaning) = non_vote(word) {
                if count > 0 && words.len() < MAX_NOTES && words.insert(folded(word)) {
                    notes.push(Note(format!("line {}: `{}` is read as no candidate", row.line(), clip(word))));
                }
                ballots.push(RankedBallot { count, ranking: for_nobody(meaning) });
            } else if list.is_empty() || name.is_empty() {
                return Err(ReadError::wrong(row.line(), "this row needs both a list and a candidate"));
            } else {
                named.push((*row, count));
            }
        }
        let persons = self.persons(&named, votes, &mut account, &mut notes)?;
        let first_rows: Vec<Row<'a>> = persons.iter().filter_map(|person| Some(person.rows.first()?.0)).collect();
        let order = by_position(self.head, &first_rows, Some(self.list))?;
        let mut people = Vec::new();
        for (option, person) in (0u16..).zip(order.iter().map(|at| &persons[*at])) {
            people.push(Labelled::new(&person.name).with(label, &person.list));
            ballots.extend(person.rows.iter().map(|(_, count)| RankedBallot { count: *count, ranking: Ranking::strict([option]) }));
        }
        let taken = [self.name.as_slice(), &[self.list, votes]].concat();
        let position = position_column(self.head, &first_rows);
        account.use_columns(|column, _| taken.contains(&column) || position == Some(column));
        let candidates = people.iter().map(|person| person.name.clone()).collect();
        let file = BallotFile::new(Format::CsvListTotals, candidates, Ballots::Rankings(ballots), rows.len() as u64);
        let file = BallotFile { notes, is_workbook: !self.table.is_text(), ..file };
        Ok(People { file, people, rows: order.iter().map(|at| first_rows[*at]).collect(), taken, account })
    }

    fn rows_below_headings(&self, account: &mut Account) -> Vec<Row<'a>> {
        let line = self.head.line();
        if self.table.rows().any(|row| row.line() < line) {
            account.remark(format!("line {line} is read as the headings, and nothing above it is counted"));
        }
        let mut rows = Vec::new();
        for row in self.table.rows().filter(|row| row.line() > line) {
            if row.cells().eq(self.head.cells()) {
                account.skip_row(row.line());
            } else {
                rows.push(row);
            }
        }
        rows
    }

    fn votes_column(&self, rows: &[Row<'a>], wanted: Option<&str>) -> Result<usize, ReadError> {
        if let Some(wanted) = wanted {
            let headings: Vec<String> = self.head.cells().map(str::to_owned).collect();
            return find_column(&headings, wanted, Setting::WeightColumn).map_err(|error| error.with_choices(&headings));
        }
        let headings: Vec<&str> = self.head.cells().collect();
        let of_people = rows.iter().filter(|row| !is_summary(&self.name(**row)) && !is_summary(row.cell(self.list)));
        let cells: Vec<Vec<&str>> = of_people.map(|row| row.cells().collect()).collect();
        let found = totals::votes_column(&headings, &cells).map_err(|error| error.at(self.head.line()))?;
        found.ok_or_else(|| ReadError::wrong(self.head.line(), "no column has numbers of votes"))
    }

    fn without_subtotals(&self, mut rows: Vec<Row<'a>>, column: usize, account: &mut Account) -> Result<Vec<Row<'a>>, ReadError> {
        let mut subtotals = Subtotals::default();
        for row in &rows {
            let name = self.name(*row);
            let votes = totals::votes(row.cell(column)).unwrap_or(0);
            let first = if self.name.contains(&0) { "" } else { row.cell(0) };
            let others = [first];
            let entry =
                Entry { line: row.line(), name: &name, list: row.cell(self.list), others: &others, votes, has_voter: false };
            subtotals.add(&entry, account)?;
        }
        subtotals
            .settle(account, |what| ReadError::new(Reason::Wrong, what, "delete the row if it is a total, or else rename it"))?;
        rows.retain(|row| !account.is_skipped(row.line()));
        for line in self.totals_of_lists(&rows, column) {
            account.skip_row(line);
        }
        rows.retain(|row| !account.is_skipped(row.line()));
        Ok(rows)
    }

    /// Returns the lines that name only a list, if those of every list equal its people's votes. Otherwise they may be votes for a
    /// list alone.
    fn totals_of_lists(&self, rows: &[Row<'a>], column: usize) -> Vec<u64> {
        let mut lines = Vec::new();
        let mut differences = HashMap::<String, i128>::new();
        for row in rows {
            let name = self.name(*row);
            let list = row.cell(self.list);
            if list.is_empty() || non_vote(list).is_some() || non_vote(&name).is_some() {
                continue;
            }
            let votes = i128::from(totals::votes(row.cell(column)).unwrap_or(0));
            let difference = differences.entry(folded(list)).or_default();
            if name.is_empty() {
                lines.push(row.line());
                *difference -= votes;
            } else {
                *difference += votes;
            }
        }
        if differences.values().all(|difference| *difference == 0) { lines } else { Vec::new() }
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
        for (row, count) in rows {
            let name = names.place(&self.name(*row), row.line(), *count)?.unwrap_or(0);
            let list = lists.place(row.cell(self.list), row.line(), *count)?.unwrap_or(0);
            places.push((usize::from(name), usize::from(list)));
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

    fn name(&self, row: Row<'_>) -> String {
        self.name.iter().map(|column| row.cell(*column)).collect::<Vec<_>>().join(" ").trim().to_owned()
    }

    fn votes(&self, row: Row<'_>, column: usize) -> Result<u64, ReadError> {
        let cell = row.cell(column);
        let what = format_args!("field {}: `{}` is not clearly a number of votes", column + 1, clip(cell));
        totals::votes(cell).filter(|_| row.len() <= self.head.len()).ok_or(ReadError::wrong(row.line(), what))
    }
}

/// Whether somebody has the label that a heading gives.
pub(crate) fn has_label(people: &[Labelled], heading: &str) -> bool {
    let heading = folded(heading);
    people.iter().flat_map(|person| person.labels.keys()).any(|label| folded(label) == heading)
}

fn for_nobody(meaning: NonVote) -> Ranking {
    let mut ranking = RankingWriter::default();
    if meaning == NonVote::Invalid {
        ranking.overvote();
    }
    ranking.ranking()
}
