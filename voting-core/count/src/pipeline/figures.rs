//! The figures that a count under bylaws starts from.

use crate::Profile;

/// The voters behind some ballots, in one unit.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Crowd {
    /// Those who cast a ballot.
    pub voted: u64,
    /// Those who could, if that is known. Outside a meeting they are the `entitled`.
    pub present: Option<u64>,
    /// Everyone on the roll, if that is known.
    pub entitled: Option<u64>,
}

/// A contest's ballots, or one [view](crate::bylaws::View) of them.
#[derive(Debug, Clone, Default)]
pub struct Figures {
    /// The voters by heads.
    pub heads: Crowd,
    /// The voters in the unit of all that follows.
    pub weight: Crowd,
    /// The ballots that are neither blank nor invalid.
    pub valid: u64,
    /// The invalid ballots.
    pub invalid: u64,
    /// The sum of each cell, with 0 for withdrawn options. In a ranked contest, the first preferences.
    pub sums: Vec<u64>,
    /// The rankings, in a ranked contest.
    pub profile: Option<Profile>,
}

impl Figures {
    /// Completes the figures of a ranked contest from its rankings.
    #[must_use]
    pub fn with_profile(self, profile: Profile) -> Self {
        let mut sums = vec![0; usize::from(profile.options)];
        for (mut tiers, weight) in profile.tiers() {
            if let Some(first) = tiers.next().and_then(crate::ranking::Tier::single) {
                sums[usize::from(first)] += weight; // a part of the weight of all ballots
            }
        }
        Self { valid: profile.valid(), invalid: self.invalid + profile.overvotes, sums, profile: Some(profile), ..self }
    }

    pub(super) fn sum(&self, cell: u16) -> u64 {
        self.sums.get(usize::from(cell)).copied().unwrap_or(0)
    }
}
