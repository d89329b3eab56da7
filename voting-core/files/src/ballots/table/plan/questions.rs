//! Columns of answers such as `Yes` and `No`.
//!
//! One such column is a question, and its answers are the options. Several are candidates who are each approved or not, or else
//! several questions, of which the user must choose one.

use super::super::super::answers::{Side, are_opposites, side};
use super::super::people::names_a_list;
use super::super::vocabulary::{Heading, folded, in_brackets};
use super::{Column, Layout, Row, Table};
use crate::ballots::words::non_vote;
use crate::ballots::{Advice, ReadError, Reason, Setting, listed};
use crate::blt::clip;

/// In this many rows, some vote repeats. A column without repetition holds something else, such as the voters' names.
const ROWS_WITH_REPETITION: usize = 6;
/// A heading of this many words is a sentence, in which `date` or `age` does not announce metadata.
const WORDS_OF_A_SENTENCE: usize = 4;

/// Whether a heading asks something. In `Whom do you approve of? [Ada]` only the part in brackets matters.
pub(super) fn is_question(heading: &str) -> bool {
    in_brackets(heading).map_or(heading, |(_, part)| part).contains(['?', '？'])
}

impl Table<'_> {
    /// Corrects the kinds that a heading alone suggests, where the answers around it show otherwise.
    pub(super) fn reconsider_headings(&mut self) {
        let ayes: Vec<&String> = self.head.names.iter().filter(|name| side(name) == Some(Side::For)).collect();
        for ((kind, name), stats) in self.kinds.iter_mut().zip(&self.head.names).zip(&self.column_stats) {
            let is_sentence = is_question(name) || name.split(' ').count() >= WORDS_OF_A_SENTENCE;
            let holds_votes = match kind {
                // Beside `Yes`, `No` is not short for "number", unless it numbers the rows.
                Heading::Metadata | Heading::Number if ayes.iter().any(|aye| are_opposites(aye, name)) => {
                    !(stats.counts_up && stats.digits > 1 && stats.most > 1)
                }
                Heading::Metadata => stats.has_words() && is_sentence,
                Heading::Weight | Heading::RankOfLine => stats.has_words(),
                _ => false,
            };
            if holds_votes {
                *kind = Heading::Other;
            }
        }
    }

    /// Refuses a first row that names no voter, unlike all others, and continues the headings. It would be an extra ballot.
    pub(super) fn check_one_row_of_headings(&self) -> Result<(), ReadError> {
        let Some(voter) = self.columns_of(&Heading::Voter).next() else { return Ok(()) };
        let [first, others @ ..] = self.rows.as_slice() else { return Ok(()) };
        if !first.cell(voter).is_empty() || others.is_empty() || others.iter().any(|row| row.cell(voter).is_empty()) {
            return Ok(());
        }
        // One heading spans several options, or stands above a word such as `Response`.
        let is_heading = |(column, cell): (usize, &str)| {
            let is_spanned = self.name(column).is_empty() && others.iter().any(|row| row.cell(column) == cell);
            (is_spanned && !cell.is_empty()) || Heading::of(cell) == Heading::CandidateOfLine
        };
        if first.cell(0).is_empty() && first.cells().enumerate().any(is_heading) {
            let what = format!("the line has no `{}`, and looks like a second row of headings", clip(self.name(voter)));
            let advice = "keep only one row of headings, or fill in its voter if it is a ballot";
            return Err(ReadError::new(Reason::Wrong, what, advice).at(first.line));
        }
        Ok(())
    }

    /// Refuses a question whose heading may span further columns, as it does where each option has one. Their votes would be lost.
    pub(super) fn check_no_answers_beside(&self, layout: &Layout) -> Result<(), ReadError> {
        let Layout::OneCell(question) = *layout else { return Ok(()) };
        let mut columns = vec![question];
        columns.extend((question + 1..self.kinds.len()).take_while(|column| self.name(*column).is_empty()));
        // A remark stands beside a vote, rather than in its place.
        let is_lost = |row: &&Row| {
            row.cell(question).is_empty()
                && columns.iter().map(|column| row.cell(*column)).any(|cell| !cell.is_empty() && non_vote(cell).is_none())
        };
        if self.rows.iter().copied().filter(is_lost).count() < 2 {
            return Ok(());
        }
        let what = format!(
            "the columns after `{}` have no heading, but seem to have votes; if they do not, give them a heading such as `Notes`",
            clip(self.name(question))
        );
        let numbers = columns.iter().map(|column| (column + 1).to_string()).collect();
        Err(ReadError::ambiguous(Setting::RankColumns, what, Advice::OrderRankColumns(numbers)).at(self.head.line))
    }

    /// Returns the columns that may hold votes and consist of words such as `Yes` and `No`.
    pub(super) fn worded_columns(&self) -> Vec<usize> {
        self.open_columns().filter(|column| self.stats(*column).has_words()).collect()
    }

    /// Detects a column with the answers to one question.
    pub(super) fn question(&self) -> Result<Option<Layout>, ReadError> {
        if self.has_columns_for_named_candidates() {
            return Ok(None);
        }
        let worded = self.worded_columns();
        let questions: Vec<usize> =
            (0..self.kinds.len()).filter(|column| worded.contains(column) || self.has_other_answers(*column)).collect();
        let is_question = match worded.as_slice() {
            [] => self.options.contest.is_some() && questions.len() > 1,
            [only] => self.is_lone_question(*only)?,
            several => self.options.contest.is_some() || self.are_questions(several),
        };
        match questions.as_slice() {
            _ if !is_question => Ok(None),
            [only] => Ok(Some(Layout::OneCell(*only))),
            _ => self.choose(&questions).map(Some),
        }
    }

    /// Returns the column of answers whose heading the user gave as the question.
    pub(super) fn column_of_choice(&self) -> Option<usize> {
        let contest = folded(self.options.contest.as_deref()?);
        // Beside larger numbers, a row may be a total rather than a ballot.
        if self.has_columns_for_named_candidates() || self.open_columns().any(|column| self.stats(column).most > 1) {
            return None;
        }
        let has_answers = |column: usize| self.stats(column).has_texts() || self.stats(column).has_words();
        let mut found = self.open_columns().filter(|column| has_answers(*column) && folded(self.name(*column)) == contest);
        found.next().filter(|_| found.next().is_none())
    }

    /// Refuses to elect the column `Newsletter` of `Name,Newsletter,Vote`. A lone column of marks would win beside any answers.
    pub(super) fn check_no_votes_elsewhere(&self, columns: &[Column]) -> Result<(), ReadError> {
        let standing: Vec<&Column> = columns.iter().filter(|column| !column.is_doubtful).collect();
        // A column such as `Party` more often describes the voter.
        let mut elsewhere = self.named_columns().find(|column| !names_a_list(self.name(*column)));
        if standing.len() <= 1 {
            let has_answers = |column: usize| self.has_other_answers(column) || self.stats(column).has_words();
            let stands = |column: usize| standing.iter().any(|one| one.at == column);
            elsewhere = elsewhere.or_else(|| self.open_columns().find(|column| !stands(*column) && has_answers(*column)));
        }
        let (Some(answers), Some(first)) = (elsewhere, standing.first().copied().or(columns.first())) else { return Ok(()) };
        if self.has_columns_for_named_candidates() {
            return Ok(());
        }
        let what = format!(
            "the votes could be the marks under `{}`, or the answers under `{}`",
            clip(&first.name),
            clip(self.name(answers))
        );
        Err(ReadError::ambiguous(Setting::RankColumns, what, Advice::NameColumns(self.head.names.clone())).at(self.head.line))
    }

    /// The columns whose headings do not rule out votes.
    pub(super) fn open_columns(&self) -> impl Iterator<Item = usize> + '_ {
        let is_open = |kind: &Heading| matches!(kind, Heading::Other | Heading::BareNumber(_) | Heading::CandidateOfLine);
        self.kinds.iter().enumerate().filter(move |(_, kind)| is_open(kind)).map(|(column, _)| column)
    }

    /// Whether the user has named a candidate who has a column, or a question that has a column for each candidate.
    fn has_columns_for_named_candidates(&self) -> bool {
        let listed: Vec<String> = self.options.candidates.iter().map(|name| folded(name)).collect();
        let contest = self.options.contest.as_deref().map(folded);
        self.open_columns().any(|column| {
            let (question, name) = in_brackets(self.name(column)).unwrap_or(("", self.name(column)));
            let is_listed = listed.contains(&folded(name)) && !(side(name).is_some() && self.stats(column).has_words());
            is_listed || contest.as_ref().is_some_and(|contest| !question.is_empty() && folded(question).contains(contest))
        })
    }

    /// Whether a column could answer another question, with names or codes. Remarks are rarer than votes, and do not repeat.
    pub(super) fn has_other_answers(&self, column: usize) -> bool {
        let cells = || self.rows.iter().map(|row| row.cell(column)).filter(|cell| !cell.is_empty());
        let repeats = || cells().enumerate().any(|(at, cell)| cells().take(at).any(|other| other == cell));
        let are_like_votes = || repeats() || (cells().count() * 2 > self.rows.len() && cells().count() < ROWS_WITH_REPETITION);
        let stats = self.stats(column);
        match self.kinds.get(column) {
            Some(Heading::CandidateOfLine) => stats.has_texts(),
            Some(Heading::Other | Heading::BareNumber(_)) => stats.has_texts() && are_like_votes(),
            Some(Heading::Metadata) => is_question(self.name(column)) && stats.texts + stats.digits > 0 && are_like_votes(),
            _ => false,
        }
    }

    /// Whether the only column of words is a question, rather than one of several candidates.
    fn is_lone_question(&self, column: usize) -> Result<bool, ReadError> {
        if self.totals() == Some(column) {
            return Ok(true);
        }
        let (stats, name) = (self.stats(column), self.name(column));
        let others = || self.open_columns().filter(|other| *other != column && !self.name(*other).is_empty());
        let name_columns = Advice::NameColumns(self.head.names.clone());
        let ask = |what: String, advice| Err(ReadError::ambiguous(Setting::CandidateColumns, what, advice).at(self.head.line));
        if let Some(other) = others().find(|other| self.stats(*other).digits > 0 && self.stats(*other).has_numbers()) {
            let advice = self.offer_weights(name_columns);
            let other = self.name(other);
            return ask(
                format!("`{name}` has answers in words and `{other}` has numbers, so it is not clear which are the votes"),
                advice,
            );
        }
        if others().any(|other| self.stats(other).has_numbers()) {
            return Ok(false);
        }
        // If nobody says no, an empty column may be a candidate whom nobody wants.
        let is_empty = |other: usize| self.stats(other).texts == 0;
        let is_sure = stats.noes > 0 || is_question(name) || self.kinds.get(column) == Some(&Heading::CandidateOfLine);
        match is_sure || !others().any(is_empty) {
            true => Ok(true),
            false if self.takes_several_marks() => Ok(false),
            false => ask(format!("`{name}` could be a question or a candidate"), name_columns),
        }
    }

    /// Whether several columns of words are questions, rather than candidates.
    fn are_questions(&self, columns: &[usize]) -> bool {
        let says_yes = |cell: &str| side(cell) == Some(Side::For);
        let has_several_marks = || self.rows.iter().any(|row| columns.iter().filter(|at| says_yes(row.cell(**at))).count() > 1);
        let asks = || columns.iter().any(|column| is_question(self.name(*column)));
        columns.iter().any(|column| self.kinds.get(*column) == Some(&Heading::CandidateOfLine))
            || (!self.takes_several_marks() && (asks() || (self.options.method.is_some() && has_several_marks())))
    }

    fn takes_several_marks(&self) -> bool {
        self.options.expects_scores() || self.options.method.is_some_and(|method| method.counts_approvals())
    }

    /// Selects the question that the user has named, or asks for one.
    fn choose(&self, columns: &[usize]) -> Result<Layout, ReadError> {
        let names: Vec<&str> = columns.iter().map(|column| self.name(*column)).collect();
        if self.options.contest.is_none() {
            let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
            let what = format!("{} look like separate questions, which are counted one at a time", listed(&names));
            let advice =
                if self.takes_several_marks() { Advice::ChooseContest(Vec::new()) } else { Advice::ChooseContestOrApproval };
            return Err(ReadError::ambiguous(Setting::Contest, what, advice).with_choices(&names));
        }
        let chosen = self.contest(&names)?;
        let named: Vec<usize> = columns.iter().copied().filter(|column| self.name(*column) == chosen).collect();
        match named.as_slice() {
            [only] => Ok(Layout::OneCell(*only)),
            _ => Err(ReadError::ambiguous(
                Setting::RankColumns,
                format!("several columns are called `{chosen}`"),
                Advice::NameRankColumns,
            )),
        }
    }
}
