//! Classifies a table's columns from the user's options, the headings and the first rows.

mod questions;
mod results;
mod roll_call;
mod voters;
mod weights;

use indexmap::IndexSet;
use voting_count::text::tidied;
use voting_count::{BallotForm, MAX_OPTIONS};

use self::questions::is_question;
use super::super::answers::{Side, side};
use super::cells::{Mark, is_like_points, is_negative, mark, whole};
use super::head::{self, Head, Kind};
use super::people::names_a_list;
use super::sheet::Row;
use super::signs::is_sign;
use super::totals::VoteColumns;
use super::totals::no_votes_column;
use super::vocabulary::{Heading, answer, folded, in_brackets, is_neutral, is_summary_label};
use crate::ballots::{Advice, Best, Meanings, Note, ReadError, ReadOptions, Reason, Setting, listed};
use crate::blt::clip;

/// Most columns: enough for a grid of every candidate with several ranks, and metadata.
const MAX_COLUMNS: usize = 16 * MAX_OPTIONS;
/// The highest number that may stand for an answer, as 3 does for an abstention.
const MAX_CODE: u64 = 3;
/// Words for a voter, in headings such as `Judge 1`.
const JUDGES: [&str; 7] = ["judge", "juror", "jury", "juré", "juez", "reviewer", "voter"];
/// Headings above what such voters judge.
const ENTRIES: [&str; 9] =
    ["entry", "entries", "entrant", "contestant", "competitor", "applicant", "project", "proposal", "beitrag"];

/// The role of each column of a table.
#[derive(Debug, Clone)]
pub(super) struct Plan {
    pub(super) headings: Vec<String>,
    /// The last line that belongs to the headings.
    pub(super) head_line: u64,
    pub(super) layout: Layout,
    /// The column with the number of ballots.
    pub(super) weight: Option<usize>,
    /// In a table of totals, the columns that hold votes or may, unless the user has chosen one.
    pub(super) votes: Option<VoteColumns>,
    /// Columns that identify voters or ballots.
    pub(super) voters: Vec<usize>,
    pub(super) seats: Option<u16>,
    /// Whether any heading is typical of ballot exports.
    pub(super) has_known_heading: bool,
    /// Say where the ballots begin and where their weights are, unless that is obvious.
    pub(super) notes: Vec<Note>,
}

/// The arrangement of the votes in a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Layout {
    /// A column per rank, best first: the cells name candidates.
    Ranks(Vec<usize>),
    /// A column per candidate: the cells are ranks, scores or ticks.
    Candidates(Vec<Column>),
    /// A column per candidate and rank: the cells are ticks.
    Grid { columns: Vec<(usize, head::Mark)>, contest: String },
    /// One column, in which a cell names one candidate or several.
    OneCell(usize),
    /// One row per ballot and candidate.
    Lines { voter: Option<usize>, rank: Option<usize>, candidate: usize, score: Option<usize> },
}

/// A candidate's column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Column {
    pub(super) at: usize,
    pub(super) name: String,
    /// Whether it may be other data, such as a table number or an age.
    pub(super) is_doubtful: bool,
}

/// Statistics of a column's first rows.
#[derive(Debug, Clone, Copy, Default)]
struct ColumnStats {
    /// Numbers and ticks.
    numbers: usize,
    /// Numbers without the ticks.
    digits: usize,
    /// Words such as `Yes`, which are also ticks, and words such as `No`, which are also `answers`.
    ayes: usize,
    noes: usize,
    /// Signs and letters that mean yes or no only where the ballot asks for that.
    signs: usize,
    texts: usize,
    /// Short texts that start with a digit: probably mistyped numbers.
    typos: usize,
    /// Texts such as `xxx` and `three`.
    points: usize,
    /// Dashes and answers such as `No opinion`.
    answers: usize,
    /// Whether each number is one more than that above it.
    counts_up: bool,
    last: Option<u64>,
    least: u64,
    most: u64,
}

impl ColumnStats {
    fn at(rows: &[&Row], column: usize, are_answers: bool) -> Self {
        let mut stats = Self { counts_up: true, least: u64::MAX, ..Self::default() };
        for cell in rows.iter().map(|row| row.cell(column)).filter(|cell| !cell.is_empty()) {
            if are_answers && is_sign(cell) {
                stats.signs += 1;
                continue;
            }
            stats.ayes += usize::from(side(cell) == Some(Side::For));
            stats.noes += usize::from(side(cell) == Some(Side::Against));
            match mark(cell) {
                Mark::Number(number) => {
                    stats.numbers += 1;
                    stats.digits += 1;
                    stats.most = stats.most.max(number);
                    stats.counts_up &= whole(cell).is_some() && stats.last.is_none_or(|last| last + 1 == number);
                    stats.last = Some(number);
                    stats.least = stats.least.min(number);
                }
                Mark::Tick => stats.numbers += 1,
                Mark::Nothing | Mark::NoOpinion => stats.answers += 1,
                Mark::Other if is_like_points(cell) && !cell.starts_with(|c: char| c.is_ascii_digit()) => {
                    stats.texts += 1;
                    stats.points += 1;
                }
                Mark::Other if answer(cell).is_some() || (are_answers && is_neutral(cell)) => stats.answers += 1,
                Mark::Other => {
                    stats.texts += 1;
                    let is_like_number = (cell.starts_with(|c: char| c.is_ascii_digit()) || is_negative(cell)) && cell.len() < 8;
                    stats.typos += usize::from(is_like_number);
                    stats.points += usize::from(!is_like_number && is_like_points(cell));
                }
            }
        }
        // Among other names, `J` is one too, and not the German for yes.
        if stats.texts > 0 && !are_answers {
            let letters = rows.iter().filter(|row| row.cell(column).eq_ignore_ascii_case("j")).count();
            stats.numbers -= letters;
            stats.texts += letters;
        }
        stats
    }

    const fn has_numbers(self) -> bool {
        self.numbers + self.typos > 0 && self.numbers + 2 * self.typos >= self.texts
    }

    /// Whether the cells are mostly words such as `Yes` and `No`.
    const fn has_words(self) -> bool {
        let words = self.ayes + self.noes + self.signs;
        words > 0 && words >= self.texts + self.digits
    }

    const fn has_texts(self) -> bool {
        self.texts > self.numbers
    }
}

/// The evidence for classifying the columns.
struct Table<'a> {
    head: &'a Head,
    kinds: Vec<Heading>,
    column_stats: Vec<ColumnStats>,
    rows: Vec<&'a Row>,
    options: &'a ReadOptions,
    /// Whether the numbers are scores or the like, which can be higher than any rank.
    has_scale: bool,
    /// Whether the ballot is known to have yes and no for each candidate.
    are_answers: bool,
    /// Whether the user says that the voters have weights.
    is_weighted: bool,
}

pub(super) fn plan(rows: &[Row], options: &ReadOptions, meanings: &Meanings) -> Result<Plan, ReadError> {
    let Meanings { best, are_answers, is_weighted } = *meanings;
    let head = Head::of(rows, &options.candidates)?;
    let below: Vec<&Row> = rows
        .iter()
        .filter(|row| row.line > head.line && !row.cells().find(|cell| !cell.is_empty()).is_some_and(is_summary_label))
        .collect();
    let columns = head.names.len().max(below.iter().map(|row| row.width()).max().unwrap_or(0));
    if columns > MAX_COLUMNS {
        return Err(ReadError::new(
            Reason::TooLarge,
            format_args!("there are more than {MAX_COLUMNS} columns"),
            "delete the ones you do not need",
        ));
    }
    let kinds = head.names.iter().map(|name| Heading::of(name)).collect();
    let column_stats = (0..head.names.len()).map(|column| ColumnStats::at(&below, column, are_answers)).collect();
    let has_scale = options.expects_scores() || best == Some(Best::Highest);
    let mut table = Table { head: &head, kinds, column_stats, rows: below, options, has_scale, are_answers, is_weighted };
    table.reconsider_headings();
    table.reconsider_roll_call();
    table.reconsider_outcomes();
    table.reconsider_points();
    let named_weight = options.weight_column.as_ref().and_then(|name| table.find(name, Setting::WeightColumn).ok());
    if let Some(kind) = named_weight.and_then(|column| table.kinds.get_mut(column)) {
        *kind = Heading::Weight;
    }
    table.reconsider_user_names();
    table.check_one_row_of_headings()?;
    let layout = table.layout().map_err(|error| table.with_advice_on_shares(error));
    let found = layout.and_then(|layout| Ok((table.checked_weight(&layout)?, layout)));
    // With candidates from the user or from a grid, a count without ballots is possible.
    let lacks_candidates = options.candidates.is_empty() && matches!(found, Ok((_, Layout::Ranks(_) | Layout::OneCell(_))));
    if rows.iter().all(|row| row.line <= head.line) && (found.is_err() || lacks_candidates) {
        let what = "the table has headings, but no ballots below them";
        return Err(ReadError::new(Reason::Unknown, what, "check that it is the right file, and that it is complete").at(head.line));
    }
    let (weight, layout) = found.map_err(|error| error.with_choices(&head.names))?;
    if weight.is_none() {
        table.check_no_answers_beside(&layout)?;
    }
    let note_on_voters = table.check_not_voters(&layout, weight)?;
    let used = |column: usize| weight == Some(column) || layout.uses(column);
    // Beside a single ballot, a name is the voter's.
    let is_name =
        |column: usize| weight.is_none() && matches!(folded(table.name(column)).as_str(), "name" | "full name" | "your name");
    let is_voter = |column: usize| table.kinds[column] == Heading::Voter || is_name(column) || table.has_user_names(column);
    let voters = (0..table.kinds.len()).filter(|column| is_voter(*column) && !used(*column)).collect();
    let votes = table.votes_of_totals(&layout)?.filter(|votes| weight == Some(votes.total));
    let seats = match &layout {
        Layout::Grid { columns, .. } => columns.first().and_then(|(_, mark)| mark.seats),
        _ => None,
    };
    let has_known_heading = table.kinds.iter().any(|kind| !matches!(kind, Heading::Other | Heading::MaybeMetadata));
    let note = match (&head.kind, &layout) {
        (Kind::None, _) => Some("there seem to be no headings, so the first line is counted as a ballot".to_owned()),
        _ if head.has_lines_above => Some(format!("line {} is read as the headings, and nothing above it is counted", head.line)),
        (_, Layout::OneCell(column)) if head.line > 0 => {
            Some(format!("`{}` is read as a question, and the cells below it as the votes", clip(table.name(*column))))
        }
        _ => None,
    };
    let mut notes = Vec::from_iter(note.map(Note));
    notes.extend(note_on_voters);
    notes.extend(weight.and_then(|_| table.note_on_lists(&layout)));
    notes.extend(weight.and_then(|column| table.note_on_weight(column)));
    Ok(Plan { head_line: head.line, layout, weight, votes, voters, seats, has_known_heading, notes, headings: head.names })
}

impl Plan {
    /// Whether a row repeats the headings.
    pub(super) fn is_repeated_in(&self, row: &Row) -> bool {
        self.head_line > 0
            && self.headings.iter().zip(row.cells()).all(|(heading, cell)| heading == cell)
            && row.cells().len() >= self.headings.len()
    }
}

impl Layout {
    /// Returns the column of names, if there is only one.
    pub(super) fn only_column(&self) -> Option<usize> {
        match self {
            Self::Ranks(columns) if columns.len() == 1 => columns.first().copied(),
            Self::OneCell(column) => Some(*column),
            _ => None,
        }
    }

    /// Whether a column holds votes.
    pub(super) fn uses(&self, at: usize) -> bool {
        match self {
            Self::Ranks(columns) => columns.contains(&at),
            Self::Candidates(columns) => columns.iter().any(|column| column.at == at),
            Self::Grid { columns, .. } => columns.iter().any(|(column, _)| *column == at),
            Self::OneCell(column) => *column == at,
            Self::Lines { voter, rank, candidate, score } => [*voter, *rank, Some(*candidate), *score].contains(&Some(at)),
        }
    }
}

/// Finds a column by heading, or by number from 1.
pub(super) fn find_column(headings: &[String], named: &str, setting: Setting) -> Result<usize, ReadError> {
    let exact = headings.iter().position(|name| name == tidied(named).as_ref());
    let folded_name = folded(named);
    let alike = || headings.iter().position(|name| !folded_name.is_empty() && folded(name) == folded_name);
    let numbered =
        || whole(named.trim()).and_then(|number| usize::try_from(number).ok()?.checked_sub(1)).filter(|at| *at < headings.len());
    exact.or_else(alike).or_else(numbered).ok_or_else(|| {
        let what = format!("no column is called `{named}`");
        ReadError::ambiguous(setting, what, format!("name it as the file does: {}", listed(headings)))
    })
}

/// Removes duplicates, keeping the order.
fn distinct<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    texts.collect::<IndexSet<_>>().into_iter().collect()
}

impl Table<'_> {
    fn columns_of<'a>(&'a self, kind: &'a Heading) -> impl Iterator<Item = usize> + 'a {
        self.kinds.iter().enumerate().filter(move |(_, other)| *other == kind).map(|(column, _)| column)
    }

    fn name(&self, column: usize) -> &str {
        self.head.names.get(column).map_or("", String::as_str)
    }

    fn stats(&self, column: usize) -> ColumnStats {
        self.column_stats.get(column).copied().unwrap_or_default()
    }

    fn find(&self, named: &str, setting: Setting) -> Result<usize, ReadError> {
        find_column(&self.head.names, named, setting)
    }

    /// Formats columns for [`Table::find`]: by heading, or by number if the heading is ambiguous.
    fn labels(&self, columns: &[usize]) -> Vec<String> {
        let labels = columns.iter().map(|column| {
            let name = self.name(*column);
            let is_only = self.head.names.iter().filter(|other| *other == name).count() == 1;
            if is_only && !name.contains([',', '\'']) { name.to_owned() } else { (column + 1).to_string() }
        });
        labels.collect()
    }

    /// Among scores or marks, `three` is a mistyped number, and must not cost a candidate their column. Elsewhere it is an answer.
    fn reconsider_points(&mut self) {
        let has_marks = self.columns_of(&Heading::Other).any(|column| self.stats(column).has_numbers());
        if has_marks || self.has_scale {
            for stats in &mut self.column_stats {
                stats.typos += stats.points;
            }
        }
    }

    fn layout(&self) -> Result<Layout, ReadError> {
        let found =
            |columns: &[String], setting| columns.iter().map(|name| self.find(name, setting)).collect::<Result<Vec<_>, _>>();
        if !self.options.rank_columns.is_empty() {
            return Ok(Layout::Ranks(found(&self.options.rank_columns, Setting::RankColumns)?));
        }
        if !self.options.candidate_columns.is_empty() {
            let columns = found(&self.options.candidate_columns, Setting::CandidateColumns)?;
            return Ok(Layout::Candidates(columns.into_iter().map(|at| self.column(at, false)).collect()));
        }
        if let Some(columns) = if self.are_answers { self.candidates()? } else { None } {
            self.check_not_totals()?;
            return Ok(Layout::Candidates(columns));
        }
        match &self.head.kind {
            Kind::Grid(marks) => return self.grid(marks),
            Kind::None if self.head.names.len() > 1 => return self.unheaded_ranks(),
            Kind::None => return Ok(Layout::OneCell(0)),
            Kind::Usual => {}
        }
        if let Some(lines) = self.lines() {
            return Ok(lines);
        }
        if let Some(columns) = self.ranks()? {
            return Ok(Layout::Ranks(columns));
        }
        if let Some(layout) = self.question()? {
            return Ok(layout);
        }
        if let Some(column) = self.totals() {
            self.check_one_column_of_names()?;
            return Ok(Layout::Ranks(vec![column]));
        }
        if let Some(column) = self.column_of_choice() {
            self.check_not_totals()?;
            return Ok(Layout::OneCell(column));
        }
        if let Some(columns) = self.candidates()? {
            self.check_not_totals()?;
            self.check_not_judges(&columns)?;
            self.check_no_votes_elsewhere(&columns)?;
            return Ok(Layout::Candidates(columns));
        }
        self.answers()
    }

    /// Takes the columns of a table without headings as ranks, unless one holds times, addresses or answers such as `Yes`.
    fn unheaded_ranks(&self) -> Result<Layout, ReadError> {
        let is_data = |cell: &str| cell.starts_with(|c: char| c.is_ascii_digit()) || cell.contains('@');
        let has_no_names = |column: usize| {
            let mut cells = self.rows.iter().map(|row| row.cell(column)).filter(|cell| !cell.is_empty()).peekable();
            self.stats(column).has_words() || (cells.peek().is_some() && cells.all(is_data))
        };
        let columns = 0..self.head.names.len();
        if columns.clone().any(has_no_names) {
            let what = "the columns have no headings, and they do not all look like the ranks of a ballot";
            return Err(ReadError::ambiguous(Setting::RankColumns, what, Advice::NameRankColumns));
        }
        Ok(Layout::Ranks(columns.collect()))
    }

    /// Detects the layout with one row per ballot and candidate.
    fn lines(&self) -> Option<Layout> {
        let first = |kind| self.columns_of(&kind).next();
        let (voter, rank, score) = (first(Heading::Voter), first(Heading::RankOfLine), first(Heading::ScoreOfLine));
        let mut candidate = first(Heading::CandidateOfLine)?;
        if names_a_list(self.name(candidate)) {
            candidate = self.likeliest_names().first().copied().unwrap_or(candidate);
        }
        let takes_several = rank.is_some() || self.options.method.is_some_and(|method| method.form() != BallotForm::Marks);
        (voter.is_some() && takes_several && (rank.is_some() || score.is_some())).then_some(Layout::Lines {
            voter,
            rank,
            candidate,
            score: if rank.is_some() { None } else { score },
        })
    }

    /// Detects the rank columns of the selected contest, best rank first.
    fn ranks(&self) -> Result<Option<Vec<usize>>, ReadError> {
        let named: Vec<(usize, usize, &str)> = self
            .kinds
            .iter()
            .enumerate()
            .filter_map(|(column, kind)| match kind {
                Heading::Rank { rank, question } => Some((*rank, column, question.as_str())),
                _ => None,
            })
            .collect();
        if named.is_empty() {
            let lone = self.kinds.iter().enumerate().filter_map(|(column, kind)| match kind {
                Heading::BareNumber(rank) if !self.stats(column).has_numbers() => Some((*rank, column, "")),
                _ => None,
            });
            let lone: Vec<_> = lone.collect();
            let has_names = lone.iter().any(|(_, column, _)| self.stats(*column).has_texts());
            return Ok(in_order(&lone).filter(|_| has_names));
        }
        if let Some(columns) = in_order(&named) {
            return self.check_not_ambiguous(columns).map(Some);
        }
        let question = self.contest(&distinct(named.iter().map(|(_, _, question)| *question)))?;
        let of_it: Vec<_> = named.into_iter().filter(|(_, _, other)| *other == question).collect();
        if let Some(columns) = in_order(&of_it) {
            return self.check_not_ambiguous(columns).map(Some);
        }
        let missing = (1..).zip(by_rank(&of_it)).find(|(expected, (rank, _))| expected != rank).map_or(1, |(expected, _)| expected);
        let what = format!("the rank columns must be numbered 1, 2, 3 and so on; {missing} is missing or repeated");
        Err(ReadError::ambiguous(Setting::RankColumns, what, Advice::OrderRankColumns(Vec::new())))
    }

    /// Rejects headings like `Choice 1` above numbers, which could be ranks or candidate numbers.
    fn check_not_ambiguous(&self, columns: Vec<usize>) -> Result<Vec<usize>, ReadError> {
        let is_choice = |column: &usize| matches!(folded(self.name(*column)).split([' ', '1']).next(), Some("choice" | "vote"));
        let is_either = columns.len() > 1 && columns.iter().all(|column| is_choice(column) && self.stats(*column).has_numbers());
        if !is_either {
            return Ok(columns);
        }
        let what = format!(
            "columns such as `{}` contain numbers, which could be ranks or candidates' numbers",
            columns.first().map_or("", |column| self.name(*column))
        );
        let next = Advice::CandidatesOrRanks(self.labels(&columns));
        Err(ReadError::ambiguous(Setting::RankColumns, what, next))
    }

    /// Selects the requested contest, or the only one.
    fn contest<'a>(&self, questions: &[&'a str]) -> Result<&'a str, ReadError> {
        if let ([only], None) = (questions, &self.options.contest) {
            return Ok(only);
        }
        let wanted = self.options.contest.as_deref().map(folded);
        let exact = questions.iter().find(|question| wanted.as_ref().is_some_and(|wanted| *wanted == folded(question)));
        let mut within =
            questions.iter().filter(|question| wanted.as_ref().is_some_and(|wanted| folded(question).contains(wanted.as_str())));
        let found = exact.or_else(|| within.next().filter(|_| within.next().is_none()));
        found.copied().ok_or_else(|| {
            let names: Vec<String> = questions.iter().map(|question| (*question).to_owned()).collect();
            let what = match &self.options.contest {
                Some(wanted) => format!("no question of the file is called `{wanted}`"),
                None => format!("the file has votes on {} questions", questions.len()),
            };
            ReadError::ambiguous(Setting::Contest, what, Advice::ChooseContest(names.clone())).with_choices(&names)
        })
    }

    /// Detects columns headed by candidates.
    fn candidates(&self) -> Result<Option<Vec<Column>>, ReadError> {
        let most = self.rows.len().max(1);
        let worded = self.worded_columns();
        let is_one = |column: usize| {
            let stats = self.stats(column);
            // A candidate may get a `No` from everybody.
            let is_answered = (worded.len() > 1 || self.are_answers) && (stats.has_words() || stats.ayes + stats.signs > 0);
            let is_answered = is_answered || (self.are_answers && stats.texts == 0);
            let has_marks = stats.has_numbers() || is_answered || (stats.texts == 0 && stats.numbers + stats.answers < most);
            !self.name(column).is_empty()
                && match self.kinds.get(column) {
                    Some(Heading::Other | Heading::BareNumber(_)) => has_marks,
                    Some(Heading::MaybeMetadata) => stats.has_numbers(),
                    _ => false,
                }
        };
        let columns: Vec<usize> = (0..self.kinds.len()).filter(|column| is_one(*column)).collect();
        let is_sure = |column: &usize| {
            let has_marks = self.stats(*column).has_numbers() || (self.are_answers && self.stats(*column).has_words());
            has_marks && self.kinds.get(*column) != Some(&Heading::MaybeMetadata)
        };
        if !columns.iter().any(is_sure) {
            return Ok(None);
        }
        self.check_not_a_question(&columns)?;
        let questions = distinct(columns.iter().filter_map(|column| Some(in_brackets(self.name(*column))?.0)));
        if questions.is_empty() {
            let of_both = self.common_prefix_len(&columns);
            // A form may also ask something like "Are you a member?", to which everybody says yes.
            let has_names = columns.iter().any(|column| !is_question(self.name(*column)));
            let has_crosses = columns.iter().any(|column| self.stats(*column).numbers > self.stats(*column).ayes);
            let column = |at: usize| {
                let is_aside =
                    self.stats(at).ayes > 0 && ((has_crosses && worded == [at]) || (has_names && is_question(self.name(at))));
                let column = self.column(at, true).without(of_both);
                Column { is_doubtful: column.is_doubtful || is_aside, ..column }
            };
            return Ok(Some(columns.iter().copied().map(column).collect()));
        }
        let question = self.contest(&questions)?;
        let named = columns.iter().filter_map(|column| {
            let (_, name) = in_brackets(self.name(*column)).filter(|(other, _)| *other == question)?;
            Some(Column { at: *column, name: name.to_owned(), is_doubtful: false })
        });
        Ok(Some(named.collect()))
    }

    /// Rejects a single column of marks that may hold the answers to a question. As the only candidate, it would always win.
    fn check_not_a_question(&self, columns: &[usize]) -> Result<(), ReadError> {
        let is_aside = |column: usize| self.kinds.get(column) == Some(&Heading::MaybeMetadata);
        let marked: Vec<usize> = columns.iter().copied().filter(|column| self.stats(*column).numbers > 0).collect();
        let mut sure = marked.iter().copied().filter(|column| !is_aside(*column));
        let (Some(only), None) = (sure.next(), sure.next()) else { return Ok(()) };
        let (stats, name) = (self.stats(only), self.name(only));
        let has_codes = marked.len() == 1 && stats.digits > 0 && (stats.least, stats.most) != (1, 1);
        if self.options.expects_scores()
            || !self.options.candidates.is_empty()
            || !(has_codes || (is_question(name) && !stats.has_words()))
        {
            return Ok(());
        }
        let texts: Vec<usize> = self.open_columns().filter(|column| self.stats(*column).has_texts()).collect();
        if texts.is_empty() {
            self.check_not_weights(only)?;
        }
        let mut what = format!("`{name}` could be the only candidate, or a question whose answers are in the cells below");
        let mut advice = Advice::CandidatesOrRanks(self.labels(&[only]));
        if let [names] = texts[..] {
            let repeats = distinct(self.rows.iter().map(|row| row.cell(names))).len() < self.rows.len();
            if !repeats && stats.most > MAX_CODE && !self.is_weighted {
                let headings: Vec<&str> = self.head.names.iter().map(String::as_str).collect();
                return Err(no_votes_column(self.name(names), &headings).at(self.head.line));
            }
            if self.kinds[names] == Heading::CandidateOfLine {
                what = format!("`{name}` could be the only candidate, or say something about each `{}`", self.name(names));
                advice = Advice::OrderRankColumns(self.labels(&[names]));
            }
        }
        if !texts.is_empty() {
            advice = self.offer_weights(advice);
        }
        Err(ReadError::ambiguous(Setting::RankColumns, what, advice))
    }

    /// Refuses a sheet with the entries in its rows and the judges in its columns, which would elect a judge.
    fn check_not_judges(&self, columns: &[Column]) -> Result<(), ReadError> {
        let is_judge = |column: &Column| {
            folded(&column.name).split_once(' ').is_some_and(|(word, number)| JUDGES.contains(&word) && number.len() < 3)
        };
        let has_entries = ENTRIES.contains(&folded(self.name(0)).as_str()) && self.stats(0).has_texts();
        if !self.options.candidates.is_empty() || !(has_entries || columns.iter().filter(|column| is_judge(column)).count() > 1) {
            return Ok(());
        }
        let what = "the rows seem to be candidates and the columns voters; if so, swap them, so that each row is a ballot";
        Err(ReadError::ambiguous(Setting::CandidateColumns, what, Advice::NameCandidateColumns).at(self.head.line))
    }

    /// Returns the length of a question that prefixes every heading: `Rank the candidates - Ada`.
    fn common_prefix_len(&self, columns: &[usize]) -> usize {
        let Some((first, others)) = columns.split_first() else { return 0 };
        let name = self.name(*first);
        let length = name.rfind(" - ").map_or(0, |at| at + " - ".len());
        let shared = name.get(..length).unwrap_or_default();
        if !others.is_empty() && others.iter().all(|column| self.name(*column).starts_with(shared)) { length } else { 0 }
    }

    fn column(&self, at: usize, may_be_doubtful: bool) -> Column {
        let stats = self.stats(at);
        let is_known = self.kinds.get(at).is_some_and(|kind| *kind == Heading::MaybeMetadata);
        // No rank is higher than the number of candidates, but years and ages are.
        let is_too_high = stats.digits > 0 && stats.least > self.kinds.len() as u64 && !self.has_scale;
        let name = self.name(at);
        let name = in_brackets(name).map_or(name, |(_, part)| part).to_owned();
        Column { at, name, is_doubtful: may_be_doubtful && (is_known || is_too_high) && side(self.name(at)).is_none() }
    }

    fn grid(&self, marks: &[Option<head::Mark>]) -> Result<Layout, ReadError> {
        let contest = self.contest(&distinct(marks.iter().flatten().map(|mark| mark.contest.as_str())))?;
        let columns =
            marks.iter().enumerate().filter_map(|(at, mark)| Some((at, mark.clone().filter(|mark| mark.contest == contest)?)));
        Ok(Layout::Grid { columns: columns.collect(), contest: contest.to_owned() })
    }

    /// Detects a single column of answers, each with one name or several.
    fn answers(&self) -> Result<Layout, ReadError> {
        let is_one = |column: &usize| {
            let stats = self.stats(*column);
            !self.name(*column).is_empty()
                && match self.kinds.get(*column) {
                    Some(Heading::Other | Heading::MaybeMetadata) => stats.has_texts(),
                    Some(Heading::CandidateOfLine) => stats.texts + stats.numbers > 0,
                    _ => false,
                }
        };
        let columns: Vec<usize> = (0..self.kinds.len()).filter(is_one).collect();
        match columns.as_slice() {
            [only] => Ok(Layout::OneCell(*only)),
            [] => {
                let what = "no column contains recognisable votes";
                let next = Advice::NameColumns(self.head.names.clone());
                Err(ReadError::ambiguous(Setting::CandidateColumns, what, next).at(self.head.line.max(1)))
            }
            several if self.may_include_voters(several) => {
                let what = format!("{} could each say whom the votes are for", listed(&self.labels(several)));
                Err(ReadError::ambiguous(Setting::RankColumns, what, Advice::ChooseColumn(self.labels(several))).at(self.head.line))
            }
            several => {
                let names: Vec<String> = several.iter().map(|column| self.name(*column).to_owned()).collect();
                let what = format!(
                    "{} contain names, but it is not clear which is the first choice; each row must be one ballot, with the chosen \
                     names in some columns, or with `x` or a number below each candidate; if only one of them belongs to this \
                     vote, name only that one",
                    listed(&names)
                );
                let next = Advice::OrderRankColumns(self.labels(several));
                Err(ReadError::ambiguous(Setting::RankColumns, what, next).at(self.head.line))
            }
        }
    }

    /// Finds the column with each row's number of ballots.
    fn weight(&self, layout: &Layout) -> Result<Option<usize>, ReadError> {
        if let Some(name) = &self.options.weight_column {
            return self.find(name, Setting::WeightColumn).map(Some);
        }
        let is_free = |column: &usize| !layout.uses(*column);
        let is_no_index = |column: &usize| !self.stats(*column).counts_up || self.rows.len() < 2;
        let numbers: Vec<usize> = self.columns_of(&Heading::Number).filter(is_free).filter(is_no_index).collect();
        let mut found: Vec<usize> = self.columns_of(&Heading::Weight).filter(is_free).collect();
        if let Some(VoteColumns { total: column, .. }) = self.votes_of_totals(layout)? {
            let is_lone_total = found.is_empty() && self.columns_of(&Heading::Sum).any(|sum| sum == column);
            if !is_lone_total || numbers.is_empty() {
                return Ok(Some(column));
            }
            // Beside `n`, a total may be all the votes cast. Beside a list's `number`, it is that list's votes.
            found = [numbers, vec![column]].concat();
        } else if found.is_empty() {
            found = numbers;
        }
        if found.is_empty() {
            found = self.columns_of(&Heading::Sum).filter(is_free).filter(|column| !self.adds_up(*column, layout)).collect();
        }
        match found.as_slice() {
            [] => Ok(None),
            [only] => Ok(Some(*only)),
            several => {
                let names: Vec<String> = several.iter().map(|column| self.name(*column).to_owned()).collect();
                let what = format!("{} could each be the number of ballots", listed(&names));
                Err(ReadError::ambiguous(Setting::WeightColumn, what, Advice::NameWeightColumn).at(self.head.line))
            }
        }
    }

    /// Whether a column is the row sum of the vote columns.
    fn adds_up(&self, sum: usize, layout: &Layout) -> bool {
        self.rows.iter().all(|row| {
            let others = (0..self.kinds.len()).filter(|column| layout.uses(*column)).filter_map(|column| whole(row.cell(column)));
            Some(others.fold(0_u64, u64::saturating_add)) == whole(row.cell(sum))
        })
    }
}

impl Column {
    /// Strips a prefix of `length` bytes from the name.
    fn without(mut self, length: usize) -> Self {
        if let Some(name) = self.name.get(length..).filter(|name| !name.is_empty()) {
            self.name = name.to_owned();
        }
        self
    }
}

/// Sorts columns by rank. Returns `None` unless the ranks are 1, 2, 3 and so on.
fn in_order(named: &[(usize, usize, &str)]) -> Option<Vec<usize>> {
    let named = by_rank(named);
    let are_all = !named.is_empty() && (1..).zip(&named).all(|(expected, (rank, _))| expected == *rank);
    are_all.then(|| named.into_iter().map(|(_, column)| column).collect())
}

/// Returns each rank with its column, ascending.
fn by_rank(named: &[(usize, usize, &str)]) -> Vec<(u64, usize)> {
    let mut ranks: Vec<(u64, usize)> = named.iter().map(|(rank, column, _)| (*rank as u64, *column)).collect();
    ranks.sort_unstable();
    ranks
}
