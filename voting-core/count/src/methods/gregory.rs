//! Single transferable vote with the weighted inclusive Gregory method: the Scottish rules, and the reference rule of the
//! Proportional Representation Foundation.
//!
//! All ballots of a candidate with a surplus are transferred at a reduced value: surplus × value ÷ votes, truncated to the rule's
//! decimals. The largest surplus goes first. When none is left, the last candidate is excluded, and those ballots are transferred
//! at their current value. By default, earlier rounds break a tie, the latest first, and then the lot.

use crate::piles::Piles;
use crate::ties::{Draw, Extreme, break_tie};
use crate::{Amount, EarlierStages, Equals, Gaps, Lot, Outcome, Profile, RankedMethod, Round, Settings, Step, Tie, TiePurpose};

/// The rules of Scottish local government elections: whole quota, five decimals.
#[derive(Debug, Clone, Copy)]
pub struct ScottishStv;

/// The weighted inclusive Gregory method as the Proportional Representation Foundation defines it: a quota of four
/// decimals, and values of four decimals.
#[derive(Debug, Clone, Copy)]
pub struct WigmStv;

impl RankedMethod for ScottishStv {
    fn equals(&self) -> Equals {
        Equals::End
    }

    fn gaps(&self) -> Gaps {
        Gaps::End
    }

    /// Scottish law puts earlier stages first, even before a tie order.
    fn default_earlier_stages(&self, _has_tie_order: bool) -> EarlierStages {
        EarlierStages::Decide
    }

    fn count_with(&self, settings: &Settings, profile: &Profile, seats: u16, lot: Lot) -> Outcome {
        scottish(profile, seats, Draw::with_earlier_stages(self, settings, lot))
    }
}

impl RankedMethod for WigmStv {
    fn equals(&self) -> Equals {
        Equals::End
    }

    fn gaps(&self) -> Gaps {
        Gaps::Close
    }

    fn count_with(&self, settings: &Settings, profile: &Profile, seats: u16, lot: Lot) -> Outcome {
        wigm(profile, seats, Draw::with_earlier_stages(self, settings, lot))
    }
}

pub(super) fn scottish(profile: &Profile, seats: u16, draw: Draw<'_>) -> Outcome {
    let quota = (u128::from(profile.valid()) / (u128::from(seats) + 1) + 1) * 100_000;
    Count::new(profile, seats, draw, 5, quota).run()
}

pub(super) fn wigm(profile: &Profile, seats: u16, draw: Draw<'_>) -> Outcome {
    let quota = u128::from(profile.valid()) * 10_000 / (u128::from(seats) + 1) + 1;
    Count::new(profile, seats, draw, 4, quota).run()
}

struct Count<'a> {
    profile: &'a Profile,
    piles: Piles<'a>,
    seats: usize,
    draw: Draw<'a>,
    decimals: u8,
    quota: u128,
    /// Votes lost by truncation.
    lost: u128,
    elected: Vec<u16>,
    excluded: Vec<u16>,
    /// Elected options whose surplus is not yet transferred.
    pending: Vec<u16>,
    rounds: Vec<Round>,
    ties: Vec<Tie>,
}

impl<'a> Count<'a> {
    fn new(profile: &'a Profile, seats: u16, draw: Draw<'a>, decimals: u8, quota: u128) -> Self {
        Self {
            profile,
            piles: Piles::new(profile, 10u64.pow(u32::from(decimals))),
            seats: usize::from(seats),
            draw,
            decimals,
            quota,
            lost: 0,
            elected: Vec::new(),
            excluded: Vec::new(),
            pending: Vec::new(),
            rounds: Vec::new(),
            ties: Vec::new(),
        }
    }

    fn run(mut self) -> Outcome {
        self.record(Step::First);
        loop {
            let left = self.piles.continuing();
            if self.elected.len() >= self.seats || left.is_empty() {
                break;
            }
            match self.next_surplus() {
                Some(option) => self.transfer(option),
                None => self.exclude_last(&left),
            }
        }
        self.piles.outcome(self.elected, &self.excluded, self.rounds, self.ties, self.decimals)
    }

    /// Records a round and elects the options that have reached the quota. Elects all continuing options if there are enough
    /// seats for them.
    fn record(&mut self, step: Step) {
        let amount = |units| Amount::new(units, self.decimals);
        self.rounds.push(Round {
            step,
            votes: self.piles.all_votes().map(amount).collect(),
            exhausted: amount(self.piles.exhausted),
            lost: amount(self.lost),
            quota: Some(amount(self.quota)),
            keep: Vec::new(),
            elected: Vec::new(),
        });
        let mut reached = self.piles.continuing();
        reached.retain(|option| self.piles.votes(*option) >= self.quota);
        let mut newly = Vec::new();
        while !reached.is_empty() && self.elected.len() + newly.len() < self.seats {
            let Some(next) = self.most(&reached, TiePurpose::Order) else { break };
            reached.retain(|option| *option != next);
            newly.push(next);
        }
        for option in &newly {
            self.piles.stop(*option);
            if self.piles.votes(*option) > self.quota {
                self.pending.push(*option);
            }
        }
        let open = self.seats - self.elected.len() - newly.len();
        let mut left = self.profile.contenders(self.piles.continuing(), open);
        if left.len() <= open {
            while let Some(next) = self.most(&left, TiePurpose::Order) {
                left.retain(|option| *option != next);
                self.piles.stop(next);
                newly.push(next);
            }
        }
        self.elected.extend(&newly);
        if let Some(round) = self.rounds.last_mut() {
            round.elected = newly;
        }
    }

    /// Returns the option with the most votes, breaking a tie if needed.
    fn most(&mut self, options: &[u16], purpose: TiePurpose) -> Option<u16> {
        let most = options.iter().map(|option| self.piles.votes(*option)).max();
        let tied: Vec<u16> = options.iter().copied().filter(|option| Some(self.piles.votes(*option)) == most).collect();
        break_tie(&tied, Extreme::Highest, purpose, &self.rounds, self.draw, &mut self.ties)
    }

    /// Takes the option with the largest pending surplus.
    fn next_surplus(&mut self) -> Option<u16> {
        let pending = self.pending.clone();
        let next = self.most(&pending, TiePurpose::Surplus)?;
        self.pending.retain(|option| *option != next);
        Some(next)
    }

    fn transfer(&mut self, option: u16) {
        let votes = self.piles.votes(option);
        let surplus = votes - self.quota; // only options with a surplus are pending
        let one = 10u128.pow(u32::from(self.decimals));
        let mut passed = 0;
        for parcel in self.piles.take(option) {
            // A value is at most one vote, the surplus less than the votes: the new value is no greater than the old one.
            let value = u128::from(parcel.value) * surplus / votes;
            passed += self.piles.transfer(parcel, value as u64);
        }
        self.piles.set_votes(option, self.quota);
        self.lost += surplus - passed;
        self.record(Step::Surplus { option, value: Amount::new(one * surplus / votes, self.decimals) });
    }

    fn exclude_last(&mut self, continuing: &[u16]) {
        let left = self.profile.excludable(continuing);
        let least = left.iter().map(|option| self.piles.votes(*option)).min();
        let last: Vec<u16> = left.iter().copied().filter(|option| Some(self.piles.votes(*option)) == least).collect();
        let out = break_tie(&last, Extreme::Lowest, TiePurpose::Exclusion, &self.rounds, self.draw, &mut self.ties);
        let Some(out) = out else { return };
        let options = self.profile.leaving_with(out, continuing);
        options.iter().for_each(|option| self.piles.stop(*option));
        self.excluded.extend(&options);
        for parcel in self.piles.take(out) {
            self.piles.transfer(parcel, parcel.value);
        }
        self.record(Step::Exclude { options });
    }
}
