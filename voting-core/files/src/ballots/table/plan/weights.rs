//! Columns of numbers beside single ballots, which may be weights or may only number the rows.
//!
//! Either mistake can change the winner. So a guess is named in a note, and refused where the numbers speak against it.

use voting_count::internal::SharedSort as _;
use voting_count::{CountMethodId, MAX_SCORE};

use super::super::cells::whole;
use super::super::people::names_a_station;
use super::super::scale::SHORT_SCALE;
use super::super::sheet::Row;
use super::super::vocabulary::{Heading, VOTES, ends_like_a_share, folded, names_a_holding, names_a_weight};
use super::{Column, ColumnStats, Layout, Table, distinct};
use crate::ballots::names::is_read_as;
use crate::ballots::{Advice, Note, ReadError, Reason, Setting, listed};
use crate::blt::clip;

/// Fewer rows have the same sum by chance.
const MIN_ROWS_WITH_ONE_SUM: usize = 4;

/// Whether a cell is a quantity such as `12`, `10,5 %` or `120/1000`. Dates and times are not.
fn is_quantity(cell: &str) -> bool {
    cell.starts_with(|c: char| c.is_ascii_digit())
        && cell.chars().all(|c| c.is_ascii_digit() || c.is_whitespace() || ".,'%/".contains(c))
        && cell.matches('/').count() < 2
}

impl Table<'_> {
    /// Returns the column of weights, unless it numbers the ballots. Refuses a table whose weights may stay unread.
    pub(super) fn checked_weight(&self, layout: &Layout) -> Result<Option<usize>, ReadError> {
        let mut weight = self.weight(layout)?;
        let is_settled = !self.options.rank_columns.is_empty() || !self.options.candidate_columns.is_empty();
        if self.options.weight_column.is_some() {
            if is_settled
                && let Some(column) = weight
                && layout.uses(column)
            {
                let what = format!("`{}` cannot have both the choices and their weights", clip(self.name(column)));
                return Err(ReadError::new(Reason::Wrong, what, "name it as only one of them"));
            }
            return Ok(weight);
        }
        let (setting, one_each) = match layout {
            Layout::Ranks(columns) => (Setting::RankColumns, Some(Advice::OrderRankColumns(self.labels(columns)))),
            Layout::OneCell(column) => (Setting::RankColumns, Some(Advice::OrderRankColumns(self.labels(&[*column])))),
            Layout::Candidates(_) => (Setting::CandidateColumns, Some(Advice::NameCandidateColumns)),
            _ => (Setting::WeightColumn, None),
        };
        let mut doubt = None;
        let numbers = match weight {
            Some(column) => self.may_number_ballots(column, layout).then_some(column),
            None => self.serial_or_votes(layout),
        };
        if one_each.is_some()
            && let Some(column) = numbers
        {
            doubt = Some((column, "could number the ballots, or say how often each counts"));
            weight = None;
        }
        if weight.is_some() {
            return Ok(weight);
        }
        let unread: Vec<usize> = self.quantities().filter(|column| !layout.uses(*column)).collect();
        if self.is_weighted && !unread.is_empty() {
            let what = format!("the votes are weighted, but it is not clear which column has the weights: {}", self.named(&unread));
            return Err(ReadError::ambiguous(Setting::WeightColumn, what, Advice::NameWeightColumn));
        }
        if layout.only_column().is_some()
            && let Some(column) = unread.iter().find(|column| self.has_unequal_points(**column))
        {
            doubt = Some((*column, "could have the votes for each name, but would not be read"));
        }
        let has_weights = |column: usize| self.has_shares(column) || (names_a_holding(self.name(column)) && self.varies(column));
        if let Some(column) = unread.iter().find(|column| has_weights(**column)) {
            doubt = Some((*column, "looks like the voters' weights, but would not be read"));
        }
        if let Layout::Candidates(columns) = layout
            && let Some(column) = self.weights_among(columns)
        {
            doubt = Some((column, "could be a candidate, or have the voters' weights"));
        }
        if let Layout::Candidates(columns) = layout
            && self.is_weighted
            && doubt.is_none()
            && !is_settled
            && self.options.candidates.is_empty()
            && self.kinds.len() > columns.len()
            && columns.iter().any(|column| self.could_weigh(column.at))
        {
            let what = "the votes are weighted, but no column is known to have the weights";
            return Err(ReadError::ambiguous(Setting::WeightColumn, what, Advice::NameWeightColumn).at(self.head.line));
        }
        match (doubt, one_each) {
            (Some((column, what)), Some(advice)) if !is_settled => {
                let advice = Advice::WeighByOr(self.labels(&[column]).concat(), Box::new(advice));
                Err(ReadError::ambiguous(setting, format!("`{}` {what}", clip(self.name(column))), advice).at(self.head.line))
            }
            _ => Ok(None),
        }
    }

    /// Names the column of weights, unless the user has, or its heading leaves no doubt.
    pub(super) fn note_on_weight(&self, column: usize) -> Option<Note> {
        let heading = self.name(column);
        let is_plain = names_a_weight(heading) || folded(heading).split(' ').any(|word| word == "count" || VOTES.contains(&word));
        if is_plain || self.options.weight_column.is_some() {
            return None;
        }
        Some(Note(format!("`{}` is read as the number of votes in each row", clip(heading))))
    }

    /// Adds to some advice that a column of numbers may have the voters' weights, unless the user has named those.
    pub(super) fn offer_weights(&self, advice: Advice) -> Advice {
        let may_weigh = |column: &usize| self.kinds[*column] != Heading::Metadata || self.has_shares(*column);
        let has_more_than_ticks = |column: &usize| self.stats(*column).most > 1 || self.stats(*column).texts > 0;
        let columns: Vec<usize> = self.quantities().filter(may_weigh).filter(has_more_than_ticks).collect();
        match self.labels(&columns).as_slice() {
            _ if self.options.weight_column.is_some() => advice,
            [] => advice,
            [only] => Advice::WeighByOr(only.clone(), Box::new(advice)),
            several => Advice::WeighByOneOr(several.to_vec(), Box::new(advice)),
        }
    }

    /// Naming the columns of votes also settles that each row counts once, so such advice must not pass over the voters' shares.
    pub(super) fn with_advice_on_shares(&self, error: ReadError) -> ReadError {
        let names_columns = matches!(
            error.advice,
            Advice::ChooseColumn(_) | Advice::OrderRankColumns(_) | Advice::NameColumns(_) | Advice::CandidatesOrRanks(_)
        );
        if !names_columns || self.kinds.contains(&Heading::Weight) {
            return error;
        }
        let Some(shares) = self.quantities().find(|column| self.has_shares(*column)) else { return error };
        ReadError { advice: Advice::WeighByOr(self.labels(&[shares]).concat(), Box::new(error.advice)), ..error }
    }

    fn named(&self, columns: &[usize]) -> String {
        listed(&self.labels(columns))
    }

    pub(super) fn filled(&self, column: usize) -> impl Iterator<Item = &str> {
        self.rows.iter().map(move |row| row.cell(column)).filter(|cell| !cell.is_empty())
    }

    /// The columns that mostly have numbers, except those that are known to identify a row.
    fn quantities(&self) -> impl Iterator<Item = usize> + '_ {
        (0..self.kinds.len()).filter(|column| {
            let stats = self.stats(*column);
            let is_serial = matches!(self.kinds[*column], Heading::Metadata | Heading::Number) && stats.counts_up && stats.most > 1;
            let numbers = self.filled(*column).filter(|cell| is_quantity(cell)).count();
            let is_id = self.kinds[*column] == Heading::Voter || (is_serial && !self.has_shares(*column));
            !is_id && 2 * numbers > self.filled(*column).count()
        })
    }

    /// Whether a column gives the rows unequal parts of a whole, by its heading or as `10%` and `120/1000` do.
    fn has_shares(&self, column: usize) -> bool {
        let heading = folded(self.name(column));
        let first = self.filled(column).next().unwrap_or_default();
        let unit = first.find(['%', '/']).map(|at| &first[at..]);
        let has_unit = unit.is_some_and(|unit| self.filled(column).all(|cell| cell.ends_with(unit)));
        let is_named = heading.split(' ').any(ends_like_a_share) || self.name(column).contains('%');
        (is_named || (has_unit && self.kinds[column] != Heading::Metadata)) && self.varies(column)
    }

    /// Finds the one among the candidates' columns that is called like weights, or whose numbers do not fit the ballot.
    fn weights_among(&self, columns: &[Column]) -> Option<usize> {
        let is_approval = self.options.method.is_some_and(CountMethodId::counts_approvals);
        let is_ticked = |stats: ColumnStats| stats.numbers > stats.digits || (is_approval && stats.least == 0);
        let has_ticks = columns.iter().any(|column| is_ticked(self.stats(column.at)));
        // Beside numbers, a doubtful column is left out or asked about later. Beside ticks, it would make the table unreadable.
        let suspects: Vec<&Column> = columns.iter().filter(|column| has_ticks || !column.is_doubtful).collect();
        let by_numbers = if !self.options.candidates.is_empty() {
            None
        } else if has_ticks {
            let mut numbered = suspects.iter().copied().filter(|column| self.stats(column.at).most > 1);
            let only = numbered.next().filter(|column| numbered.next().is_none() && self.could_weigh(column.at));
            let only = only.filter(|column| !self.ends_with_count_of_ticks(column.at));
            only.or_else(|| self.only_odd(&suspects, 1))
        } else if self.has_scale {
            let column = self.only_odd(&suspects, SHORT_SCALE).or_else(|| self.only_odd(&suspects, u64::from(MAX_SCORE)));
            let column = column.filter(|column| !self.is_landslide(column.at, columns));
            column.or_else(|| suspects.iter().copied().find(|column| self.is_beside_divided_points(column.at, columns)))
        } else {
            // If a doubtful column is beyond the ranks too, the numbers may be scores.
            let all: Vec<&Column> = columns.iter().collect();
            self.only_odd(&all, columns.len() as u64).filter(|column| !column.is_doubtful)
        };
        let by_heading = columns.iter().find(|column| self.options.candidates.is_empty() && self.has_holdings(column, columns));
        let column = by_numbers.or_else(|| self.only_odd(&suspects, u64::MAX)).or(by_heading)?;
        let is_listed = self.options.candidates.iter().any(|name| is_read_as(name, &column.name));
        ((columns.len() > 2 || by_heading.is_some()) && !is_listed).then_some(column.at)
    }

    /// Whether a column is called like weights and has numbers, unless each is a rank that no other column shares.
    fn has_holdings(&self, column: &Column, columns: &[Column]) -> bool {
        if !names_a_holding(&column.name) || self.stats(column.at).digits == 0 {
            return false;
        }
        let has_own_rank = |row: &&Row| {
            let cell = row.cell(column.at);
            cell.is_empty() || columns.iter().filter(|other| row.cell(other.at) == cell).count() == 1
        };
        let are_ranks = !self.has_scale && self.stats(column.at).most <= columns.len() as u64;
        !(are_ranks && self.rows.iter().all(has_own_rank))
    }

    /// Returns the only column that has shares or numbers above `top`, if it has shares or those numbers are most of it.
    fn only_odd<'c>(&self, columns: &[&'c Column], top: u64) -> Option<&'c Column> {
        let mut odd = Vec::new();
        for column in columns {
            let beyond = self.filled(column.at).filter_map(whole).filter(|number| *number > top).count();
            if self.has_shares(column.at) || beyond > 0 {
                odd.push((*column, beyond));
            }
        }
        // One mistyped score says nothing about the scale.
        let slip = odd.iter().position(|(column, beyond)| self.has_scale && *beyond == 1 && !self.has_shares(column.at));
        if let Some(at) = slip {
            odd.remove(at);
        }
        let [(column, beyond)] = odd[..] else { return None };
        (self.has_shares(column.at) || (2 * beyond > self.rows.len() && self.varies(column.at))).then_some(column)
    }

    /// Whether a column's high scores are a candidate's. That is so if the table has nothing but the candidates, as an election's
    /// export does, if hardly anybody else has scores, or if most voters divide the same number of points in different ways.
    fn is_landslide(&self, high: usize, columns: &[Column]) -> bool {
        let mut by_sum: Vec<(u64, &str)> = Vec::new();
        for row in &self.rows {
            let sum = columns.iter().filter_map(|column| whole(row.cell(column.at))).fold(0, u64::saturating_add);
            if sum > 0 {
                by_sum.push((sum, row.cell(high)));
            }
        }
        by_sum.shared_sort_by(Ord::cmp);
        let is_divided = |rows: &[(u64, &str)]| 2 * rows.len() > by_sum.len() && rows.first() != rows.last();
        let scored = columns.iter().filter(|column| self.stats(column.at).digits > 0).count();
        self.kinds.len() == columns.len() || scored < 3 || by_sum.chunk_by(|one, other| one.0 == other.0).any(is_divided)
    }

    /// Whether every row has a number above 0 in a column, and not always the same.
    fn could_weigh(&self, column: usize) -> bool {
        let stats = self.stats(column);
        stats.digits == self.rows.len() && stats.least > 0 && self.varies(column)
    }

    /// Whether every row has a 1 in a column, except the last, which has their sum.
    fn ends_with_count_of_ticks(&self, column: usize) -> bool {
        let Some((last, above)) = self.rows.split_last() else { return false };
        whole(last.cell(column)) == Some(above.len() as u64) && above.iter().all(|row| whole(row.cell(column)) == Some(1))
    }

    /// Whether a column could have weights, and all voters divide the same number of points among the other columns.
    /// Two columns often add up by chance, because voters give one rival the highest score and the other none.
    fn is_beside_divided_points(&self, column: usize, columns: &[Column]) -> bool {
        let others: Vec<usize> = columns.iter().map(|other| other.at).filter(|other| *other != column).collect();
        let mut sums = self.rows.iter().map(|row| others.iter().filter_map(|at| whole(row.cell(*at))).fold(0, u64::saturating_add));
        let first = sums.next();
        self.rows.len() >= MIN_ROWS_WITH_ONE_SUM
            && self.kinds.len() > columns.len()
            && self.could_weigh(column)
            && sums.all(|sum| Some(sum) == first)
            && others.iter().filter(|other| self.varies(**other)).count() > 2
    }

    fn has_unequal_points(&self, column: usize) -> bool {
        let has_gaps = self.stats(column).most > 0 && self.filled(column).count() < self.rows.len();
        self.kinds[column] == Heading::ScoreOfLine && (has_gaps || self.varies(column))
    }

    fn varies(&self, column: usize) -> bool {
        let first = self.filled(column).next();
        self.filled(column).any(|cell| Some(cell) != first)
    }

    /// Whether the heading allows it, and no number repeats although a choice does. Totals would have one row for that choice.
    fn may_number_ballots(&self, column: usize, layout: &Layout) -> bool {
        // The German for a ballot is its own plural.
        if self.kinds[column] != Heading::Number && folded(self.name(column)) != "stimmzettel" {
            return false;
        }
        let compared: Vec<usize> = (0..self.kinds.len()).filter(|at| layout.uses(*at) || names_a_station(self.name(*at))).collect();
        let count_distinct = |columns: &[usize]| {
            let mut keys = Vec::new();
            for row in &self.rows {
                keys.push(columns.iter().map(|column| row.cell(*column)).collect::<Vec<_>>().join("\t"));
            }
            distinct(keys.iter().map(String::as_str)).len()
        };
        count_distinct(&[column]) == self.rows.len() && count_distinct(&compared) < self.rows.len()
    }
}
