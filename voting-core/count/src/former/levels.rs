//! Runs the method, and turns its outcome into levels: an order in which those who are equal stay together.

use std::borrow::Cow;
use std::cmp::Ordering;

use super::{FirstEdition, has_failed};
use crate::bylaws::{BallotKind, TieStep};
use crate::chain::Chain;
use crate::copies::{fold_copies, has_copies};
use crate::findings::BrokenTie;
use crate::methods::{put_in_order, transfer};
use crate::pairwise::Matrix;
use crate::sorting::SortOptions as _;
use crate::ties::Draw;
use crate::{CountMethodId, Method, Outcome, Profile, Step, TieBreak, TiePurpose};

/// Options that the method does not tell apart, ascending, and the round in which it left them so.
#[derive(Debug, Clone)]
pub(super) struct Level {
    pub(super) options: Vec<u16>,
    pub(super) round: u32,
}

/// What the method alone says.
#[derive(Debug)]
pub(super) struct Standings {
    pub(super) outcome: Outcome,
    /// Those who can get a seat, best first.
    pub(super) levels: Vec<Level>,
    /// Whether "re-open nominations" would have a seat without limits, and with everybody in the count.
    pub(super) reopen_wins: bool,
    /// The figures of [`TieStep::BeatsMore`].
    pub(super) victories: Vec<u64>,
    /// The ties between equal victories in ranked pairs, which only a draw can break.
    pub(super) drawn: Vec<BrokenTie>,
}

impl FirstEdition<'_> {
    /// Counts as if those who are `out` were not on the ballot. Sums stay as they are, so there they keep their place.
    pub(super) fn standings(&self, out: &[u16], chain: Chain<'_>) -> Standings {
        let (Some(profile), Method::Ranked(method)) = (&self.figures.profile, self.contest.method.implementation()) else {
            return self.conclude(self.by_sums(), self.levels_of_sums(), Vec::new());
        };
        let profile = if out.is_empty() { Cow::Borrowed(profile) } else { Cow::Owned(profile.without(out)) };
        let compares = chain.steps.contains(&TieStep::BeatsMore) && !self.contest.method.compares_pairs();
        let mut victories = if compares { Matrix::of(&profile, self.settings.unranked).victories() } else { Vec::new() };
        if self.contest.method.transfers_votes() {
            return self.by_transfers(&profile, Chain { victories: &victories, ..chain });
        }
        let mut outcome = put_in_order(method, self.bylaws.method, self.settings, &profile, self.contest.seats, self.lot);
        let total = |option: &u16| outcome.totals[usize::from(*option)].units;
        let is_one_level = |one: &u16, next: &u16| match self.contest.method {
            CountMethodId::Borda => total(one) == total(next),
            _ => outcome
                .ties
                .iter()
                .any(|tie| tie.picked.len() == tie.options.len() && tie.options.contains(one) && tie.options.contains(next)),
        };
        // Whoever is left alone in the count gets no points, however many rank them.
        let needs_points = self.contest.method == CountMethodId::Borda && profile.standing.len() > 1;
        let has_support = |option: &u16| !profile.is_empty() && (!needs_points || total(option) > 0);
        let mut levels = group(&outcome.order, is_one_level, |_| 0);
        if self.contest.method.compares_pairs() {
            victories = outcome.totals.iter().map(|total| total.units as u64).collect();
        }
        let order = levels.iter().flat_map(|level| level.options.iter().copied()).collect();
        levels.retain(|level| level.options.iter().all(has_support));
        outcome.order = order;
        outcome.ties.retain(|tie| self.contest.method == CountMethodId::RankedPairs && tie.picked.len() < tie.options.len());
        self.conclude(outcome, levels, victories)
    }

    fn conclude(&self, mut outcome: Outcome, levels: Vec<Level>, victories: Vec<u64>) -> Standings {
        let has_reopen = |level: &Level| self.contest.thresholds.reopen().is_some_and(|reopen| level.options.contains(&reopen));
        let ahead: usize = levels.iter().take_while(|level| !has_reopen(level)).map(|level| level.options.len()).sum();
        let drawn = outcome.ties.iter().map(|tie| BrokenTie {
            round: 0,
            purpose: tie.purpose,
            between: tie.options.clone(),
            narrowed_to: tie.options.clone(),
            picked: tie.picked.clone(),
            ended_by: if tie.by == TieBreak::Lot { TieStep::Lot } else { TieStep::DrawnOrder },
            decided_in: None,
            decided_by: None,
        });
        let drawn = drawn.collect();
        if self.bylaws.ballot == BallotKind::YesNoByShare {
            outcome
                .order
                .sort_options_by_key(|option| levels.iter().position(|level| level.options.contains(option)).unwrap_or(usize::MAX));
        }
        outcome.seats.fill(0);
        Standings { outcome, levels, reopen_wins: ahead < usize::from(self.contest.seats), victories, drawn }
    }

    fn levels_of_sums(&self) -> Vec<Level> {
        let votes = |cell: u16| u128::from(self.figures.sum(cell));
        let compare = |one: &u16, other: &u16| match self.bylaws.ballot {
            // y/(y + n) > y'/(y' + n') exactly if y·n' > y'·n.
            BallotKind::YesNoByShare => {
                (votes(*other) * votes(self.options().end + one)).cmp(&(votes(*one) * votes(self.options().end + other)))
            }
            _ => votes(*other).cmp(&votes(*one)),
        };
        let mut order: Vec<u16> = self.standing().filter(|option| votes(*option) > 0).collect();
        order.sort_options(&compare);
        group(&order, |one, next| compare(one, next) == Ordering::Equal, |_| 0)
    }

    fn by_transfers(&self, profile: &Profile, chain: Chain<'_>) -> Standings {
        let (method, seats) = (self.contest.method, self.contest.seats);
        let reopen = self.contest.thresholds.reopen().filter(|reopen| has_copies(method) && profile.standing.contains(reopen));
        let copies = reopen.map(|reopen| profile.with_copies(reopen, seats));
        let chain = Chain { copies_of: reopen.map(|reopen| (reopen, profile.options)), ..chain };
        let draw = Draw::of_chain(self.settings, self.lot, &chain);
        let mut outcome = transfer(method, self.bylaws.method, copies.as_ref().unwrap_or(profile), seats, draw);
        let failed = outcome.ties.iter().position(has_failed);
        if let Some(failed) = failed {
            outcome.cut_at(failed);
        }
        if let Some(reopen) = reopen {
            fold_copies(&mut outcome, reopen, profile.options);
        }
        outcome.ties.retain(|tie| tie.purpose != TiePurpose::Order);
        let mut order = outcome.order.clone();
        let reopen_wins = self.contest.thresholds.reopen().is_some_and(|reopen| outcome.seats[usize::from(reopen)] > 0);
        if reopen_wins || failed.is_some() || profile.is_empty() {
            order.retain(|option| outcome.seats[usize::from(*option)] > 0 && !profile.is_empty());
            order.sort_options_by_key(|option| Some(*option) == reopen);
        }
        let standing = |option: &u16| fate(&outcome, *option);
        let is_reopen = |option: &u16| reopen_wins && Some(*option) == reopen;
        let levels = group(&order, |one, next| standing(one) == standing(next) && !is_reopen(next), |option| standing(&option).1);
        Standings { outcome, levels, reopen_wins, victories: chain.victories.to_vec(), drawn: Vec::new() }
    }
}

/// Returns how a count by transfers ended for an option: elected, continuing or excluded, in which round, and with how many votes.
fn fate(outcome: &Outcome, option: u16) -> (u8, u32, u128) {
    let excludes = |step: &Step| matches!(step, Step::Exclude { options } if options.contains(&option));
    let elected = outcome.rounds.iter().position(|round| round.elected.contains(&option)).map(|round| (0, round));
    let excluded = || outcome.rounds.iter().position(|round| excludes(&round.step)).map(|round| (2, round.saturating_sub(1)));
    let (kind, round) = elected.or_else(excluded).unwrap_or((1, outcome.rounds.len().saturating_sub(1)));
    let votes = outcome.rounds.get(round).map_or(0, |round| round.votes[usize::from(option)].units);
    (kind, round as u32, votes)
}

fn group(order: &[u16], is_one_level: impl Fn(&u16, &u16) -> bool, round: impl Fn(u16) -> u32) -> Vec<Level> {
    let level = |equal: &[u16]| {
        let mut options = equal.to_vec();
        options.sort_unstable();
        Level { round: options.first().map_or(0, |first| round(*first)), options }
    };
    order.chunk_by(is_one_level).map(level).collect()
}
