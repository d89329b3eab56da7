//! Tables with a row for each person on a list, and their total of votes: `list;candidate;votes`.

use voting_count::bylaws::Labelled;
use voting_count::ranking::{Ranking, RankingWriter};
use voting_count::{MAX_OPTIONS, RankedBallot};

use super::super::names::Names;
use super::super::words::{NonVote, non_vote};
use super::cells;
use super::vocabulary::{Heading, folded, is_summary_label};
use crate::ballots::{BallotFile, Ballots, Format, Note, ReadError};
use crate::blt::clip;
use crate::table::{Row, Table};

/// The rows among which the headings are looked for.
pub(crate) const MAX_TITLE_ROWS: usize = 20;
/// Headings above the names of lists, folded.
const LISTS: [&str; 12] =
    ["list", "lists", "party list", "party", "parties", "slate", "liste", "partei", "wahlvorschlag", "parti", "lista", "partido"];
/// Headings above people's names, folded, the most telling first.
const PEOPLE: [&str; 19] = [
    "candidate",
    "candidate name",
    "candidates",
    "nominee",
    "kandidat",
    "kandidatin",
    "kandidat in",
    "kandidierende",
    "bewerber",
    "candidat",
    "candidato",
    "candidata",
    "full name",
    "name",
    "names",
    "nom",
    "nombre",
    "option",
    "person",
];

/// Whether a heading announces people's names.
pub(crate) fn names_a_person(heading: &str) -> bool {
    PEOPLE.contains(&folded(heading).as_str())
}

/// Returns the column whose heading announces people's names.
pub(crate) fn person_column(head: Row<'_>) -> Option<usize> {
    let headings: Vec<String> = head.cells().map(folded).collect();
    PEOPLE.iter().find_map(|word| headings.iter().position(|heading| heading == word))
}

/// The headings of such a table, and the columns that matter.
#[derive(Clone, Copy)]
pub(crate) struct Columns<'a> {
    table: &'a Table,
    pub(crate) head: Row<'a>,
    list: usize,
    person: usize,
    votes: usize,
}

/// What such a table says.
pub(crate) struct People<'a> {
    /// One ballot for each vote. Its candidates are the `people`.
    pub(crate) file: BallotFile,
    /// Each person with their list, in the order of the table.
    pub(crate) people: Vec<Labelled>,
    /// The first row of each.
    pub(crate) rows: Vec<Row<'a>>,
}

impl<'a> Columns<'a> {
    /// Recognises such a table. `label` is a further heading for the lists.
    pub(crate) fn of(table: &'a Table, label: &str) -> Option<Self> {
        table.rows().take(MAX_TITLE_ROWS).find_map(|head| {
            let list = head.cells().position(|heading| folded(heading) == folded(label));
            let list = list.or_else(|| head.cells().position(|heading| LISTS.contains(&folded(heading).as_str())))?;
            let has = |kind: Heading| head.cells().position(|heading| Heading::of(heading) == kind);
            let votes = has(Heading::Weight).or_else(|| has(Heading::Sum))?;
            Some(Self { table, head, list, person: person_column(head)?, votes })
        })
    }

    /// The columns that are no further labels.
    pub(crate) const fn taken(self) -> [usize; 3] {
        [self.list, self.person, self.votes]
    }

    /// Reads the rows, and gives each person their list under `label`. Several rows for one person are added up.
    pub(crate) fn read(self, label: &str) -> Result<People<'a>, ReadError> {
        let (mut people, mut rows, mut ballots, mut notes) = (Vec::<Labelled>::new(), Vec::new(), Vec::new(), Vec::new());
        let (mut names, mut lists, mut list_of) = (Names::new(&[])?, Names::new(&[])?, Vec::new());
        for row in self.table.rows().filter(|row| row.line() > self.head.line() && !row.cells().eq(self.head.cells())) {
            let (list, name, line) = (row.cell(self.list), row.cell(self.person), row.line());
            if is_summary_label(list) || is_summary_label(name) {
                continue;
            }
            let count = self.votes(row)?;
            let word = if name.is_empty() { list } else { name };
            if let Some(meaning) = non_vote(word) {
                notes.extend(Some(Note(format!("line {line}: `{}` is read as no candidate", clip(word)))).filter(|_| count > 0));
                ballots.push(RankedBallot { count, ranking: for_nobody(meaning) });
                continue;
            }
            if list.is_empty() || name.is_empty() {
                return Err(ReadError::wrong(line, "this row needs both a list and a candidate"));
            }
            let (option, list) = (names.place(name, line, count)?.unwrap_or(0), lists.place(list, line, count)?.unwrap_or(0));
            match list_of.get(usize::from(option)) {
                Some(first) if *first == list => {}
                Some(_) => return Err(ReadError::wrong(line, format_args!("`{}` is on two lists", clip(name)))),
                None => {
                    list_of.push(list);
                    rows.push(row);
                }
            }
            ballots.push(RankedBallot { count, ranking: Ranking::strict([option]) });
        }
        if rows.is_empty() || notes.len() > MAX_OPTIONS {
            return Err(ReadError::wrong(self.head.line(), "the rows below the headings are not candidates"));
        }
        let (names, lists) = (names.finish(), lists.finish());
        for (place, list) in names.places.iter().zip(list_of) {
            let list = &lists.names[usize::from(lists.places[usize::from(list)])];
            people.push(Labelled::new(&names.names[usize::from(*place)]).with(label, list));
        }
        let (candidates, lines) = (people.iter().map(|person| person.name.clone()).collect(), ballots.len() as u64);
        let file = BallotFile::new(Format::CsvListTotals, candidates, Ballots::Rankings(ballots), lines);
        Ok(People {
            file: BallotFile { notes: [notes, lists.notes].concat(), is_workbook: !self.table.is_text(), ..file },
            people,
            rows,
        })
    }

    fn votes(self, row: Row<'_>) -> Result<u64, ReadError> {
        let cell = row.cell(self.votes);
        let what = format_args!("field {}: `{}` is not clearly a number of votes", self.votes + 1, clip(cell));
        cells::ballots(cell).ok().flatten().filter(|_| row.len() <= self.head.len()).ok_or(ReadError::wrong(row.line(), what))
    }
}

fn for_nobody(meaning: NonVote) -> Ranking {
    let mut ranking = RankingWriter::default();
    if meaning == NonVote::Invalid {
        ranking.overvote();
    }
    ranking.ranking()
}
