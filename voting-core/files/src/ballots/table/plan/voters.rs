//! Columns of names that may be either the voters or the candidates.
//!
//! If the question's heading looks like other data, as `Preferred date` does, the voters are the only names left to count.

use std::collections::HashSet;

use super::super::head::Kind;
use super::super::people::names_a_list;
use super::super::totals::names_votes;
use super::super::vocabulary::{Heading, ends_like_a_share, folded, is_share_word, names_a_weight};
use super::questions::is_question;
use super::{Layout, Table, distinct};
use crate::ballots::{Advice, Note, ReadError, Setting, listed};
use crate::blt::clip;

/// Headings of those who often have several votes.
const OWNERS: [&str; 3] = ["company", "owner", "shareholder"];
/// With fewer rows, even the columns of a ranking may have no name in common.
const ROWS_BEYOND_CHANCE: usize = 4;
const BETWEEN_CHOICES: [char; 5] = [',', ';', '|', '>', '\n'];

impl Table<'_> {
    pub(super) fn has_user_names(&self, column: usize) -> bool {
        folded(self.name(column)) == "user name"
    }

    /// Takes a column of user names for the voters, if another column may say whom they chose. If none does, they are the candidates.
    pub(super) fn reconsider_user_names(&mut self) {
        let Some(users) = self.columns_of(&Heading::Other).find(|column| self.has_user_names(*column)) else { return };
        let may_count = |column: usize| self.kinds[column] == Heading::Weight || names_votes(self.name(column));
        let has_totals = (0..self.kinds.len()).any(|column| may_count(column) && !self.weighs_voters(column));
        if (0..self.kinds.len()).any(|column| column != users && self.may_have_choices(column, has_totals)) {
            self.kinds[users] = Heading::Voter;
        }
    }

    /// Whether one of several columns of names looks like the voters, so that they are hardly a ranking.
    pub(super) fn may_include_voters(&self, columns: &[usize]) -> bool {
        for &column in columns {
            if self.has_user_names(column) {
                return true;
            }
            let names: HashSet<&str> = self.filled(column).collect();
            let mut elsewhere = columns.iter().filter(|other| **other != column).flat_map(|other| self.filled(*other));
            if names.len() >= ROWS_BEYOND_CHANCE && self.may_have_voters(column) && !elsewhere.any(|name| names.contains(name)) {
                return true;
            }
        }
        false
    }

    /// Refuses to count names that hardly ever repeat, while a column that does repeat stays unread. What looks like totals gets a note.
    pub(super) fn check_not_voters(&self, layout: &Layout, weight: Option<usize>) -> Result<Option<Note>, ReadError> {
        let Some(names) = layout.only_column() else { return Ok(None) };
        if !self.options.rank_columns.is_empty() || !self.may_have_voters(names) || self.has_listed_candidates(names) {
            return Ok(None);
        }
        let answers: Vec<usize> =
            (0..self.kinds.len()).filter(|column| Some(*column) != weight && self.may_have_answers(*column, names)).collect();
        let has_misplaced_list = answers.iter().any(|column| self.has_listed_candidates(*column));
        if answers.is_empty() || (!self.options.candidates.is_empty() && !has_misplaced_list) {
            return Ok(None);
        }
        if !has_misplaced_list && weight.is_some_and(|weight| self.look_like_totals(names, weight)) {
            let names = clip(self.name(names));
            return Ok(Some(Note(format!(
                "the votes are counted for each `{names}`; if those are the voters, call that column `Voter`"
            ))));
        }
        let what = format!(
            "`{}` may list the candidates or the voters; if it lists the voters, their answers may be in {}",
            clip(self.name(names)),
            listed(&self.labels(&answers))
        );
        // In a column of ranks, the names of one cell would share a rank.
        let has_lists = matches!(layout, Layout::OneCell(_)) && self.filled(names).any(|cell| cell.contains(BETWEEN_CHOICES));
        if has_lists && !has_misplaced_list {
            let advice = Advice::NameCandidatesOrRankColumns(clip(self.name(names)));
            return Err(ReadError::ambiguous(Setting::Candidates, what, advice).at(self.head.line));
        }
        let advice = Advice::ChooseColumn(self.labels(&[&[names], answers.as_slice()].concat()));
        Err(ReadError::ambiguous(Setting::RankColumns, what, advice).with_choices(&self.head.names).at(self.head.line))
    }

    /// Refuses to take the voters' weights for their answers, which must then be in a column that looks like other data.
    pub(super) fn check_not_weights(&self, numbers: usize) -> Result<(), ReadError> {
        let may_have_answers = |column: &usize| self.kinds[*column] != Heading::Voter && self.stats(*column).has_texts();
        let others: Vec<usize> = (0..self.kinds.len()).filter(may_have_answers).collect();
        if !self.weighs_voters(numbers) || others.is_empty() {
            return Ok(());
        }
        let what =
            format!("`{}` looks like the voters' weights, and it is not clear where their choices are", clip(self.name(numbers)));
        Err(ReadError::ambiguous(Setting::RankColumns, what, Advice::ChooseColumn(self.labels(&others))))
    }

    fn has_listed_candidates(&self, column: usize) -> bool {
        let listed: HashSet<String> = self.options.candidates.iter().map(|name| folded(name)).collect();
        let is_listed = |name: &str| listed.contains(&folded(name));
        !listed.is_empty() && self.filled(column).any(|cell| is_listed(cell) || cell.split(BETWEEN_CHOICES).any(is_listed))
    }

    /// Totals have one row for each candidate, so their names do not repeat either.
    fn look_like_totals(&self, names: usize, weight: usize) -> bool {
        let are_single = self.weighs_voters(weight) || (self.is_weighted && !names_votes(self.name(weight)));
        !are_single && !self.is_headed_like_voters(names)
    }

    fn is_headed_like_voters(&self, column: usize) -> bool {
        let heading = folded(self.name(column));
        self.has_user_names(column) || OWNERS.contains(&heading.trim_end_matches("name").trim_end())
    }

    fn may_have_voters(&self, column: usize) -> bool {
        let heading = self.name(column);
        let is_known = matches!(self.kinds.get(column), Some(Heading::CandidateOfLine | Heading::Rank { .. }))
            || is_question(heading)
            || self.stats(column).has_words();
        if is_known || self.kinds.contains(&Heading::Voter) || !matches!(self.head.kind, Kind::Usual) {
            return false;
        }
        let cells: HashSet<&str> = self.filled(column).collect();
        if self.is_headed_like_voters(column) {
            // Somebody with two flats has two rows.
            return 2 * cells.len() > self.filled(column).count();
        }
        // A cell may have several choices. Those repeat even if whole cells do not. But so do the parts of `Acme, Inc.`
        let has_lists = do_commas_separate(&cells);
        let is_separator = |sign: char| BETWEEN_CHOICES.contains(&sign) && (has_lists || sign != ',');
        let names: Vec<&str> = self.filled(column).flat_map(|cell| cell.split(is_separator)).map(str::trim).collect();
        4 * distinct(names.iter().copied()).len() > 3 * names.len()
    }

    /// Whether a column that is not read is filled in like the answers of those `voters`.
    fn may_have_answers(&self, column: usize, voters: usize) -> bool {
        let heading = self.name(column);
        let is_unknown =
            matches!(self.kinds[column], Heading::Other | Heading::BareNumber(_) | Heading::Metadata | Heading::MaybeMetadata);
        let has_figures = names_votes(heading) || heading.contains('%') || is_share_word(&folded(heading));
        // A form puts the time of each response before the answers.
        let is_from_form = column < voters && !self.is_headed_like_voters(voters) && self.filled(column).all(is_timestamp);
        if column == voters || heading.is_empty() || !is_unknown || has_figures || is_from_form {
            return false;
        }
        let filled = self.filled(column).count();
        2 * filled > self.rows.len() && distinct(self.filled(column)).len() < filled
    }

    /// Whether a heading says that its numbers belong to single voters, and not to totals.
    fn weighs_voters(&self, column: usize) -> bool {
        let heading = self.name(column);
        names_a_weight(heading) || folded(heading).split(' ').any(ends_like_a_share)
    }

    /// Beside totals, a list or an unknown column describes the candidates, unless it has a question or ticks.
    fn may_have_choices(&self, column: usize, has_totals: bool) -> bool {
        let name = self.name(column);
        let stats = self.stats(column);
        let has_ticks = stats.numbers > stats.digits + stats.ayes;
        match self.kinds[column] {
            Heading::Rank { .. } => true,
            Heading::CandidateOfLine => !(has_totals && names_a_list(name)),
            Heading::Other | Heading::BareNumber(_) => !has_totals || is_question(name) || has_ticks,
            // `Preferred date` may well be the question.
            Heading::Metadata | Heading::MaybeMetadata => is_question(name) || (!has_totals && stats.has_texts()),
            _ => false,
        }
    }
}

/// Whether a text beside a comma also stands alone, or on the other side of one. `Inc.` and family names keep their places.
fn do_commas_separate(cells: &HashSet<&str>) -> bool {
    let first: HashSet<&str> = cells.iter().filter_map(|cell| cell.split(',').next()).map(str::trim).collect();
    let mut lists = cells.iter().filter_map(|cell| cell.split_once(','));
    lists.any(|(head, rest)| cells.contains(head.trim()) || rest.split(',').any(|part| first.contains(part.trim())))
}

/// Whether a cell has both a date and a time, as `1/5/2026 10:00` does.
fn is_timestamp(cell: &str) -> bool {
    let Some((date_and_hour, _)) = cell.split_once(':') else { return false };
    cell.starts_with(|c: char| c.is_ascii_digit()) && date_and_hour.contains(['/', '-', '.'])
}
