//! What counts as a revealed choice in one contest.
//!
//! * Where a ballot has one mark: the option that a voter chose, or that they left it blank. Knowing only one option that they
//!   did not choose is no alarm; an option without votes tells that about everybody.
//! * Elsewhere: a voter's mark, missing mark or score for any one option, or that they left it blank. Two cases are no alarm,
//!   because they single nobody out: an option that got all or nothing, and one that a whole crowd of equal weight passed over.

use super::Exposure;
use super::search::{Column, Demand, Effort, Exhausted, Group, Limits, Search, Table};

/// This many voters of one weight are a crowd. A result needs as many ballots to be published automatically.
const MIN_CROWD: u64 = 10;
/// The largest table to search, which bounds the memory.
const MAX_CELLS: usize = 200_000;
/// How much a search prefers the voters whose choice is still in question. One search then clears many of them.
const APPEAL: u8 = 32;

/// The published sums of one contest, and the weights behind them.
#[derive(Debug)]
pub(super) struct Sums<'a> {
    groups: &'a [Group],
    limits: Limits,
    /// The sums above zero. The small ones come first, because they are the hardest to hit.
    columns: Vec<Column>,
    /// The weight of all ballots.
    weight: u64,
}

impl<'a> Sums<'a> {
    pub(super) fn new(groups: &'a [Group], mut limits: Limits, options: &[u64], blank: u64) -> Self {
        let weight = groups.iter().fold(0u64, |sum, group| sum.saturating_add(group.weight.saturating_mul(group.voters)));
        let mut columns: Vec<_> = options.iter().map(|&total| Column { total, is_blank: false }).collect();
        columns.push(Column { total: blank, is_blank: limits.max > 1 });
        if limits.max == 1 {
            // A blank ballot is then one more choice, and so is a ballot without a mark.
            let unmarked = columns.iter().fold(weight, |rest, column| rest.saturating_sub(column.total));
            columns.push(Column { total: unmarked, is_blank: false });
            limits.min = 1;
        }
        columns.retain(|column| column.total > 0);
        columns.sort_by_key(|column| (!column.is_blank, column.total));
        Self { groups, limits, columns, weight }
    }

    /// Returns `None` if no way of filling in the ballots gives these sums.
    pub(super) fn exposure(&self, effort: &mut Effort) -> Option<Exposure> {
        if self.groups.len() < 2 {
            return Some(Exposure::Hidden);
        }
        if self.groups.len() * self.columns.len() > MAX_CELLS {
            return Some(Exposure::Undecided);
        }
        self.examine(effort).unwrap_or(Some(Exposure::Undecided))
    }

    /// Finds one table, and then for each choice that it shows another table that contradicts it.
    fn examine(&self, effort: &mut Effort) -> Result<Option<Exposure>, Exhausted> {
        let find = |demands, appeal: &[Vec<u8>], effort: &mut Effort| {
            Search { groups: self.groups, limits: self.limits, columns: &self.columns, appeal }.find(demands, effort)
        };
        let Some(first) = find(vec![None], &[], effort)? else { return Ok(None) };
        let cells = (0..self.groups.len()).flat_map(|group| (0..self.columns.len()).map(move |column| (column, group)));
        let mut in_question: Vec<_> =
            cells.filter(|&(column, group)| self.shows_choice(column, group, first[column][group])).collect();
        while let Some(&(column, group)) = in_question.first() {
            let demands = self.contradictions(column, group, first[column][group]);
            let Some(other) = find(demands, &self.appeal(&first, &in_question), effort)? else {
                return Ok(Some(Exposure::Revealed));
            };
            in_question.retain(|&(column, group)| other[column][group] == first[column][group]);
        }
        Ok(Some(Exposure::Hidden))
    }

    /// Whether a cell would show a voter's choice if it always held this amount.
    fn shows_choice(&self, column: usize, group: usize, amount: u64) -> bool {
        let (Column { total, is_blank }, voters) = (self.columns[column], self.groups[group].voters);
        if is_blank || self.limits.max == 1 {
            return amount == voters && total < self.weight;
        }
        let is_unanimous = total == self.weight.saturating_mul(self.limits.each);
        !is_unanimous && (voters == 1 || amount == voters * self.limits.each || (amount == 0 && voters < MIN_CROWD))
    }

    /// Returns the ways in which a table can have another amount in a cell.
    fn contradictions(&self, column: usize, group: usize, amount: u64) -> Vec<Option<Demand>> {
        if self.limits.max > 1 {
            return vec![Some(Demand::Differs { column, group, amount })];
        }
        let others = (0..self.columns.len()).rev().filter(|other| *other != column);
        others.map(|column| Some(Demand::Includes { column, group })).collect()
    }

    /// Favours the empty cells in which a mark would contradict the first table.
    fn appeal(&self, first: &Table, in_question: &[(usize, usize)]) -> Vec<Vec<u8>> {
        let mut appeal = vec![vec![1; self.groups.len()]; self.columns.len()];
        for &(column, group) in in_question {
            let columns = if self.limits.max == 1 { 0..self.columns.len() } else { column..column + 1 };
            columns.filter(|column| first[*column][group] == 0).for_each(|column| appeal[column][group] = APPEAL);
        }
        appeal
    }
}
