//! Gathers what a count under bylaws needs from an election's state, and decides which further sums may be decrypted.

use std::collections::BTreeMap;

use voting_count::internal::{Crowd, Figures, OfficeHolder, Pipeline};

use super::ElectionState;
use crate::count::findings::Findings;
use crate::count::{Lot, Method, Outcome, Participation, Profile, Roll, Verdict};
use crate::election::{Contest, ElectionDefinition, Headcount};
use crate::tally::{ContestTally, ElectionTally, sums_of};

impl ElectionState {
    /// What the certified count found under a contest's bylaws. `None` if it has none or no result, and before the tallied phase.
    #[must_use]
    pub fn findings(&self, contest: usize) -> Option<&Findings> {
        self.findings.get(contest)?.as_ref()
    }

    /// The definition as the tally has it: each contest with an option for each of its [cells](crate::count::bylaws::Bylaws::cells), and
    /// then a copy of its contest for each [further sum](crate::election::Terms::further_sums). Withdrawals are not applied.
    #[must_use]
    pub fn tallied(&self) -> &ElectionDefinition {
        &self.tallied
    }

    /// Counts one contest, with `own` in place of its part of `tally`.
    pub(super) fn count_under_bylaws(
        &self,
        (contest, own): (&Contest, &ContestTally),
        tally: &ElectionTally,
        office_holders: &[OfficeHolder],
        lot: Lot,
    ) -> (Outcome, Option<Verdict>, Findings) {
        let (at, first) = (usize::from(lot.contest), self.definition.contests.len());
        let (bylaws, is_by_head) = (self.terms.bylaws(at), self.terms.question(at).is_by_head);
        let cells = bylaws.cells(contest);
        let further = tally.0.iter().enumerate().skip(first).zip(self.terms.further_sums()).filter(|(_, sum)| sum.contest == at);
        let views: Vec<_> =
            further.map(|((index, part), _)| self.figures(index, &cells, part, self.turnout_with_paper(index))).collect();
        let figures = self.figures(at, &cells, own, Headcount { voters: own.ballots, weight: own.weight });
        let decisions: Vec<_> = self.determinations.decisions_in(lot.contest).cloned().collect();
        let settings = contest.settings();
        Pipeline {
            contest,
            settings: &settings,
            bylaws,
            is_by_head,
            figures: &figures,
            views: &views,
            office_holders,
            decisions: &decisions,
            lot,
        }
        .count()
    }

    /// The voters behind the sum at this index, online or on paper.
    fn turnout_with_paper(&self, index: usize) -> Headcount {
        let mut turnout = self.turnout_of(index);
        self.paper
            .iter()
            .flat_map(|paper| paper.counting())
            .for_each(|voter| turnout.add_voter(self.terms.weight_in(index, voter)));
        turnout
    }

    fn figures(&self, index: usize, cells: &Contest, tally: &ContestTally, turnout: Headcount) -> Figures {
        let (present, entitled) = (self.entitled_in(index), self.members_in(index));
        let weight = |roll: Roll| {
            Participation { roll: roll.voters, ballots: turnout.voters, weight: turnout.weight }.roll_weight(roll.weight)
        };
        let figures = Figures {
            heads: Crowd { voted: turnout.voters, present: Some(present.voters), entitled: Some(entitled.voters) },
            weight: Crowd { voted: turnout.weight, present: weight(present), entitled: weight(entitled) },
            invalid: tally.overvotes,
            ..Figures::default()
        };
        match cells.method.implementation() {
            Method::Ranked(method) => {
                let profile =
                    Profile::read(&cells.settings(), method, cells.options.len() as u16, &cells.withdrawn, tally.rankings.sorted());
                figures.with_profile(profile.unwrap_or_default())
            }
            Method::Sums(_) => {
                let sums = sums_of(cells, tally);
                Figures { valid: (sums.attainable / u128::from(cells.max_score.max(1))) as u64, sums: sums.options, ..figures }
            }
        }
    }

    /// Whether a contest's sums, or differences between them, would be those of fewer than `least` ballots. So its voters are sorted by
    /// which of the audiences with a sum they are in, and every such class must be large enough, even that of those who are in none.
    /// It does not cover what weights reveal, alone or beside a sum by heads.
    pub(super) fn has_small_class(&self, contest: usize, least: u64) -> bool {
        let sums = self.terms.further_sums().filter(|sum| sum.contest == contest && sum.has_votes);
        let audiences = sums.filter_map(|sum| sum.audience).fold(0u32, |all, audience| all | 1 << audience);
        if audiences == 0 || self.terms.question(contest).audience.is_some() {
            return false;
        }
        let mut classes = BTreeMap::<u32, u64>::new();
        for (voter, record) in self.voters.iter().filter(|(_, record)| record.counted.is_some()) {
            *classes.entry(self.entitlement(&voter, &record).audiences & audiences).or_default() += 1;
        }
        classes.values().any(|ballots| *ballots < least)
    }
}
