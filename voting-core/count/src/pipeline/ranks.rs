//! Puts all who stand in the method's order, whether or not they have met the conditions. A further round chooses from it.

use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::standings::Standings;
use super::{Pipeline, Question};
use crate::chain::{Chain, TieLog};

impl Question<'_> {
    /// Returns the options that stand and are not `out`, best first. Those whom the method does not tell apart are together, and those
    /// without any support come last.
    #[must_use]
    pub fn order(&self, out: &[u16]) -> Vec<Vec<u16>> {
        let pipeline = Pipeline::new(self);
        let steps = self.tie_steps();
        let labels = self.labels();
        let log = RefCell::new(TieLog::default());
        let chain = Chain { votes: &self.figures.sums, labels: &labels, ..pipeline.chain(&steps, &log) };
        let standings = pipeline.standings(out, chain);
        let mut order = if self.contest.method.transfers_votes() {
            by_staying_power(&standings)
        } else {
            standings.levels.into_iter().map(|level| level.options).collect()
        };
        let is_missing = |option: &u16| !out.contains(option) && !order.iter().any(|equal| equal.contains(option));
        let rest: Vec<u16> = self.standing().filter(is_missing).collect();
        order.push(rest);
        order.retain(|equal| !equal.is_empty());
        order
    }
}

/// A count by transfers that stops at a tie lists those whom it has excluded in the order of the ballot. Here, whoever lasted longer
/// comes first.
fn by_staying_power(standings: &Standings) -> Vec<Vec<u16>> {
    let outcome = &standings.outcome;
    let mut ranks: BTreeMap<_, Vec<u16>> = BTreeMap::new();
    for level in &standings.levels {
        for &option in &level.options {
            let at = usize::from(option);
            let votes = outcome.rounds.get(level.round as usize).map_or(0, |round| round.votes[at].units);
            let elected_in = if outcome.seats[at] > 0 { level.round } else { u32::MAX };
            ranks.entry((elected_in, Reverse(level.round), Reverse(votes))).or_default().push(option);
        }
    }
    ranks.into_values().collect()
}
