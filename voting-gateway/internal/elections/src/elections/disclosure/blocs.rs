//! Groups the ballots of a contest by the people who cast them.

use std::collections::BTreeMap;

use voting_core::election::Terms;
use voting_core::state::Voice;
use voting_core::tally::ContestTally;
use voting_gateway_rolls::weights::{Exposure, Form, Part, Weights};

/// The weights in a contest: of each ballot, and of each person's ballots together.
pub(super) struct Blocs {
    ballots: Weights,
    people: Weights,
}

impl Blocs {
    /// Takes the voices that may answer a contest.
    pub(super) fn of(voices: impl Iterator<Item = Voice>, terms: &Terms, contest: usize) -> Self {
        Self::weighed(voices.map(|voice| (voice, terms.weight_in(contest, voice.entitlement))), terms)
    }

    /// Takes the voices that are in a part.
    pub(super) fn in_part(voices: impl Iterator<Item = Voice>, terms: &Terms, part: &Part<'_>) -> Self {
        Self::weighed(voices.map(|voice| (voice, part.weight_of(voice.entitlement))), terms)
    }

    fn weighed(voices: impl Iterator<Item = (Voice, u64)>, terms: &Terms) -> Self {
        // A roll of millions has no proxies, and must not need memory for each voter.
        if !terms.allow_proxy_ballots() {
            let ballots: Weights = voices.map(|(_, weight)| weight).collect();
            return Self { people: ballots.clone(), ballots };
        }
        let (mut ballots, mut by_person) = (Weights::default(), BTreeMap::<_, u64>::new());
        for (voice, weight) in voices {
            ballots.extend([weight]);
            *by_person.entry(voice.person).or_default() += weight;
        }
        Self { ballots, people: by_person.into_values().collect() }
    }

    pub(super) fn people(&self) -> u64 {
        self.people.voters()
    }

    /// Examines the results of contests that have these weights.
    pub(super) fn in_result(&self, forms: &[Form], tallies: &[ContestTally]) -> Vec<Exposure> {
        let single = self.ballots.in_result(forms, tallies);
        if self.people == self.ballots {
            return single;
        }
        let in_sums = self.people.as_blocs_in_result(forms, tallies);
        let mut all = Vec::new();
        for (at, form) in forms.iter().enumerate() {
            let together = if form.has_sums() { in_sums[at] } else { self.people.as_blocs_in_rankings(&tallies[at]) };
            all.push(single[at].max(together));
        }
        all
    }

    /// Examines the results that a contest is likely to have if all of them vote.
    pub(super) fn forecast(&self, form: &Form) -> Exposure {
        if form.has_sums() {
            return self.people.in_hall(&form.cells);
        }
        // Rankings reveal at least as much as their first preferences do.
        let mut first_preferences = form.cells.clone();
        first_preferences.min = 1;
        first_preferences.max = 1;
        self.people.in_hall(&first_preferences)
    }
}
