//! *Re-open nominations*: an option that stands like a candidate, and whose seats stay vacant.
//!
//! It can win several seats. Under a single transferable vote, its surplus passes to a fresh copy of itself. Under every other
//! method, nobody who finishes behind it is elected.

use crate::{Amount, CountMethodId, Lot, Outcome, Profile, RankedMethod, Settings, Step, SumMethod, Sums, Thresholds};

/// Everything that a count needs besides its ballots.
#[derive(Debug, Clone, Copy)]
pub struct Procedure<'a> {
    /// The method.
    pub method: CountMethodId,
    /// Its settings.
    pub settings: &'a Settings,
    /// The rule for ties, and the option that re-opens nominations.
    pub thresholds: Thresholds,
    /// The number of seats.
    pub seats: u16,
    /// The lot.
    pub lot: Lot,
}

impl Procedure<'_> {
    /// Counts sums. The majority and the quorum are not applied yet.
    #[must_use]
    pub fn count_sums(&self, counting: &dyn SumMethod, sums: &Sums) -> Outcome {
        self.conclude(counting.count_with(self.settings, sums, self.seats, self.lot))
    }

    /// Counts rankings.
    #[must_use]
    pub fn count_rankings(&self, counting: &dyn RankedMethod, profile: &Profile) -> Outcome {
        let Some(reopen) = self.thresholds.reopen().filter(|reopen| has_copies(self.method) && profile.standing.contains(reopen))
        else {
            return self.conclude(counting.count_with(self.settings, profile, self.seats, self.lot));
        };
        let mut outcome = counting.count_with(self.settings, &profile.with_copies(reopen, self.seats), self.seats, self.lot);
        self.thresholds.ties().settle(&mut outcome);
        fold_copies(&mut outcome, reopen, profile.options);
        outcome
    }

    fn conclude(&self, mut outcome: Outcome) -> Outcome {
        self.thresholds.ties().settle(&mut outcome);
        if let Some(reopen) = self.thresholds.reopen() {
            vacate(&mut outcome, reopen, self.seats);
        }
        outcome
    }
}

/// Whether the option that re-opens nominations needs copies to win several seats.
pub(crate) const fn has_copies(method: CountMethodId) -> bool {
    method.transfers_votes() && !method.fills_one_seat()
}

/// If `reopen` has a seat, gives it every seat that no option before it has.
fn vacate(outcome: &mut Outcome, reopen: u16, seats: u16) {
    let elected: Vec<u16> = outcome.elected().collect();
    let Some(place) = elected.iter().position(|option| *option == reopen) else { return };
    elected[place..].iter().for_each(|option| outcome.seats[usize::from(*option)] = 0);
    outcome.seats[usize::from(reopen)] = seats - place as u16; // each of those before it has one of the seats
}

/// Turns the outcome of a count with copies, which are numbered from `options`, into one in which `reopen` stands for them all.
pub(crate) fn fold_copies(outcome: &mut Outcome, reopen: u16, options: u16) {
    let (at, count) = (usize::from(reopen), usize::from(options));
    let original = |option: &mut u16| *option = if *option < options { *option } else { reopen };
    let rename = |list: &mut Vec<u16>| {
        list.iter_mut().for_each(original);
        let mut is_first = true;
        list.retain(|option| *option != reopen || std::mem::take(&mut is_first));
    };
    let add_up = |votes: &mut Vec<Amount>| {
        let copies: u128 = votes.drain(count..).map(|amount| amount.units).sum();
        votes[at].units += copies;
    };
    add_up(&mut outcome.totals);
    let seats: u16 = outcome.seats.drain(count..).sum();
    outcome.seats[at] += seats;
    rename(&mut outcome.order);
    for round in &mut outcome.rounds {
        add_up(&mut round.votes);
        round.keep.truncate(count);
        rename(&mut round.elected);
        match &mut round.step {
            Step::Surplus { option, .. } => original(option),
            Step::Exclude { options } => rename(options),
            _ => {}
        }
    }
    for tie in &mut outcome.ties {
        rename(&mut tie.options);
        tie.options.sort_unstable();
        rename(&mut tie.picked);
    }
    outcome.ties.retain(|tie| tie.options.len() > 1);
}
