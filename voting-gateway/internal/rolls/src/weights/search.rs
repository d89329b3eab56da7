//! Finds ballots that add up to given sums.
//!
//! Voters of equal weight are interchangeable, so the search fills in a table: how many marks or points each group gave in each
//! column. It fills one column after the other, and goes back when a column cannot be filled. It starts from a proportional share
//! with random rounding, so that large rolls need almost no going back, and two searches seldom find the same table.

use std::collections::HashSet;

use super::gcd;

/// Dead ends remembered per column, which bounds the memory.
const MAX_DEAD_ENDS: usize = 1 << 16;

/// The voters of one weight.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Group {
    pub(super) weight: u64,
    pub(super) voters: u64,
}

/// The marks or points that a ballot may give unless it is blank.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Limits {
    /// The most for one option.
    pub(super) each: u64,
    /// The least for all options together.
    pub(super) min: u64,
    /// The most for all options together.
    pub(super) max: u64,
}

/// One published sum.
#[derive(Debug, Clone, Copy)]
pub(super) struct Column {
    pub(super) total: u64,
    /// Whether it counts blank ballots, which give nothing elsewhere. Such a column must be the first.
    pub(super) is_blank: bool,
}

/// The marks or points, by column and then by group.
pub(super) type Table = Vec<Vec<u64>>;

/// A condition on one cell of the table.
#[derive(Debug, Clone, Copy)]
pub(super) enum Demand {
    /// The cell holds anything but `amount`.
    Differs { column: usize, group: usize, amount: u64 },
    /// The cell holds at least one mark.
    Includes { column: usize, group: usize },
}

/// The search has used up its steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Exhausted;

/// The steps that are left, and a fixed sequence of draws, so that every gateway reaches the same verdict.
#[derive(Debug)]
pub(super) struct Effort {
    steps: u64,
    draws: u64,
}

impl Effort {
    pub(super) const fn new(steps: u64) -> Self {
        Self { steps, draws: 0 }
    }

    pub(super) fn spend(&mut self, steps: usize) -> Result<(), Exhausted> {
        let left = self.steps.checked_sub(steps as u64);
        self.steps = left.unwrap_or(0);
        left.map(drop).ok_or(Exhausted)
    }

    /// Runs `work` with at most `steps` of the remaining steps.
    pub(super) fn within<T>(&mut self, steps: u64, work: impl FnOnce(&mut Self) -> T) -> T {
        let reserve = self.steps.saturating_sub(steps);
        self.steps -= reserve;
        let done = work(self);
        self.steps += reserve;
        done
    }

    /// Rounds up with a probability equal to the fractional part.
    pub(super) fn round(&mut self, value: f64) -> u64 {
        // Knuth's linear congruential generator for MMIX. Its high bits are good enough to break ties.
        self.draws = self.draws.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (value + (self.draws >> 32) as f64 / (1u64 << 32) as f64) as u64
    }
}

/// The sums to explain.
#[derive(Debug)]
pub(super) struct Search<'a> {
    pub(super) groups: &'a [Group],
    pub(super) limits: Limits,
    pub(super) columns: &'a [Column],
    /// How strongly to prefer marks in a cell, given its column and group. It changes only which table is found first.
    pub(super) appeal: &'a [Vec<u8>],
}

impl Search<'_> {
    /// Returns a table that meets one of the demands, or `None` if there is none.
    ///
    /// An unlucky early choice can cost more than a new start. So it starts again and again, each time with twice the steps.
    pub(super) fn find(&self, mut demands: Vec<Option<Demand>>, effort: &mut Effort) -> Result<Option<Table>, Exhausted> {
        let mut steps = 8 * (self.groups.len() * self.columns.len()) as u64 + 1_000;
        while !demands.is_empty() {
            let mut undecided = Vec::new();
            for demand in demands {
                effort.spend(1)?;
                match effort.within(steps, |effort| self.attempt(demand, effort)) {
                    Ok(Some(table)) => return Ok(Some(table)),
                    Ok(None) => {}
                    Err(Exhausted) => undecided.push(demand),
                }
            }
            (demands, steps) = (undecided, steps.saturating_mul(2));
        }
        Ok(None)
    }

    fn attempt(&self, demand: Option<Demand>, effort: &mut Effort) -> Result<Option<Table>, Exhausted> {
        let mut order: Vec<usize> = (0..self.columns.len()).collect();
        if let Some(Demand::Differs { column, .. }) = demand {
            // If the demand cannot be met, find that out once, and not for every way to fill the other columns.
            order.sort_by_key(|other| (!self.columns[*other].is_blank, *other != column));
        }
        let ballots: Vec<_> = self.groups.iter().map(|group| Ballots { count: group.voters, given: 0 }).collect();
        let mut table = vec![Vec::new(); self.columns.len()];
        Ok(self.fill(&order, &ballots, demand, &mut table, effort)?.then_some(table))
    }

    /// Fills the columns in `order`. Returns whether that is possible.
    fn fill(
        &self,
        order: &[usize],
        ballots: &[Ballots],
        demand: Option<Demand>,
        table: &mut Table,
        effort: &mut Effort,
    ) -> Result<bool, Exhausted> {
        let Some((&column, later)) = order.split_first() else {
            return Ok(ballots.iter().all(|ballots| ballots.given >= ballots.count * self.limits.min));
        };
        effort.spend(ballots.len())?;
        let cells = ballots.iter().enumerate().map(|(group, ballots)| self.cell(column, group, *ballots, later, demand));
        let Some(cells) = cells.collect() else { return Ok(false) };
        let Column { total, is_blank } = self.columns[column];
        let mut splits = Splits::new(cells, total, effort);
        while let Some(amounts) = splits.next(effort)? {
            let after = |(&Ballots { count, given }, amount): (&Ballots, &u64)| {
                if is_blank { Ballots { count: count - amount, given } } else { Ballots { count, given: given + amount } }
            };
            let rest: Vec<_> = ballots.iter().zip(&amounts).map(after).collect();
            if self.fill(later, &rest, demand, table, effort)? {
                table[column] = amounts;
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns the amounts that a cell may hold, or `None` if there are none.
    fn cell(&self, column: usize, group: usize, ballots: Ballots, later: &[usize], demand: Option<Demand>) -> Option<Cell> {
        let (Limits { each, min, max }, Ballots { count, given }) = (self.limits, ballots);
        let (mut low, mut high, room) = if self.columns[column].is_blank {
            (0, count, count)
        } else {
            let room = count * max - given;
            ((count * min).saturating_sub(given + later.len() as u64 * count * each), room.min(count * each), room)
        };
        let mut except = None;
        match demand {
            Some(Demand::Differs { column: at, group: of, amount }) if (at, of) == (column, group) => match amount {
                _ if amount == low => low += 1,
                _ if amount == high => high = high.checked_sub(1)?,
                _ => except = Some(amount),
            },
            Some(Demand::Includes { column: at, group: of }) if (at, of) == (column, group) => low = low.max(1),
            Some(Demand::Includes { column: at, group: of }) if of == group && later.contains(&at) => {
                high = high.min(room.checked_sub(1)?);
            }
            _ => {}
        }
        let appeal = self.appeal.get(column).map_or(1, |appeal| appeal[group]);
        let share = if low < high { room as f64 * f64::from(appeal) } else { 0.0 };
        (low <= high).then_some(Cell { weight: self.groups[group].weight, low, high, except, share })
    }
}

/// The ballots of a group that are not blank, and what they have given in the columns so far.
#[derive(Debug, Clone, Copy)]
struct Ballots {
    count: u64,
    given: u64,
}

/// The amounts that one group may give in one column.
#[derive(Debug, Clone, Copy)]
struct Cell {
    weight: u64,
    low: u64,
    high: u64,
    except: Option<u64>,
    /// Its share of the column at the first try, relative to the other cells.
    share: f64,
}

/// What the cells from one on can add beyond their lowest amounts.
#[derive(Debug, Clone, Copy, Default)]
struct Tail {
    most: u64,
    /// Whatever they add is a multiple of this.
    unit: u64,
    shares: f64,
}

/// The state of the search at one cell. Amounts are counted from the cell's lowest.
#[derive(Debug)]
struct Choice {
    /// What this cell and the later ones must add.
    missing: u64,
    amount: u64,
    /// The amounts that are still to be tried, on either side of the first one.
    below: std::ops::Range<u64>,
    above: std::ops::Range<u64>,
    goes_up: bool,
    /// The number of splits that had been found when the search got here.
    found_before: u64,
}

impl Choice {
    /// Returns the next amount to try, moving outwards.
    fn advance(&mut self) -> Option<u64> {
        self.goes_up = !self.goes_up;
        let next = if self.goes_up { self.above.next() } else { self.below.next_back() };
        self.amount = next.or_else(|| self.above.next()).or_else(|| self.below.next_back())?;
        Some(self.amount)
    }
}

/// Lists the ways to split a column's total among its cells.
#[derive(Debug)]
struct Splits {
    cells: Vec<Cell>,
    /// One for each cell, and an empty one at the end.
    tails: Vec<Tail>,
    path: Vec<Choice>,
    /// Cells, each with a missing sum that it and the later ones cannot add.
    dead_ends: HashSet<(usize, u64)>,
    found: u64,
}

impl Splits {
    fn new(cells: Vec<Cell>, total: u64, effort: &mut Effort) -> Self {
        let mut tails = vec![Tail::default(); cells.len() + 1];
        for (at, cell) in cells.iter().enumerate().rev() {
            let Tail { most, unit, shares } = tails[at + 1];
            tails[at] = Tail {
                most: most.saturating_add(cell.weight.saturating_mul(cell.high - cell.low)),
                unit: if cell.low < cell.high { gcd(cell.weight, unit) } else { unit },
                shares: shares + cell.share * cell.weight as f64,
            };
        }
        let missing = cells.iter().try_fold(total, |missing, cell| missing.checked_sub(cell.weight.checked_mul(cell.low)?));
        let mut splits = Self { cells, tails, path: Vec::new(), dead_ends: HashSet::new(), found: 0 };
        if let Some(missing) = missing {
            splits.enter(missing, effort);
        }
        splits
    }

    fn next(&mut self, effort: &mut Effort) -> Result<Option<Vec<u64>>, Exhausted> {
        while let Some(at) = self.path.len().checked_sub(1) {
            effort.spend(1)?;
            let (cell, choice) = (self.cells[at], &mut self.path[at]);
            let Some(amount) = choice.advance() else {
                if choice.found_before == self.found && self.dead_ends.len() < MAX_DEAD_ENDS {
                    self.dead_ends.insert((at, choice.missing));
                }
                self.path.pop();
                continue;
            };
            let missing = choice.missing - amount * cell.weight;
            if cell.except == Some(cell.low + amount) {
                continue;
            }
            if at + 1 < self.cells.len() {
                self.enter(missing, effort);
                continue;
            }
            self.found += 1;
            effort.spend(self.cells.len())?;
            return Ok(Some(self.path.iter().zip(&self.cells).map(|(choice, cell)| cell.low + choice.amount).collect()));
        }
        Ok(None)
    }

    /// Goes on to the next cell, unless it is clear that `missing` cannot be added from there on.
    fn enter(&mut self, missing: u64, effort: &mut Effort) {
        let at = self.path.len();
        let (Some(cell), tail) = (self.cells.get(at), self.tails[at]) else { return };
        if missing > tail.most || !missing.is_multiple_of(tail.unit) || self.dead_ends.contains(&(at, missing)) {
            return;
        }
        let least = missing.saturating_sub(self.tails[at + 1].most).div_ceil(cell.weight);
        let most = (missing / cell.weight).min(cell.high - cell.low);
        if least > most {
            return;
        }
        let first = if least < most { effort.round(missing as f64 * cell.share / tail.shares).clamp(least, most) } else { least };
        let (below, above) = (least..first, first..most + 1);
        self.path.push(Choice { missing, amount: first, below, above, goes_up: false, found_before: self.found });
    }
}
