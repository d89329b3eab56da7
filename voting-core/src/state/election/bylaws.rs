//! Gathers what a count needs from an election's state, and decides which further sums may be decrypted.

use std::collections::BTreeMap;

use voting_count::internal::{Crowd, Figures, Question, QuestionRules};

use super::ElectionState;
use super::counting::Counting;
use crate::count::findings::Findings;
use crate::count::{Lot, Participation, Roll};
use crate::election::{ElectionDefinition, Headcount};
use crate::tally::ContestTally;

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

    /// Asks something of one contest's question, with `own` in place of its part of the tally.
    pub(super) fn ask<T>(
        &self,
        at: u16,
        own: &ContestTally,
        around: Counting<'_>,
        ask: impl FnOnce(&Question<'_>) -> T,
    ) -> Option<T> {
        let index = usize::from(at);
        let contest = self.rules.contests.get(index)?;
        let withdrawn: Vec<u16> = self.determinations.withdrawn_in(at).collect();
        let bylaws = self.terms.bylaws(index).without_people(&withdrawn);
        let cells = bylaws.cells(contest);
        let parts = around.tally.0.iter().enumerate().skip(self.definition.contests.len());
        let mut views = Vec::new();
        for ((further, part), _) in parts.zip(self.terms.further_sums()).filter(|(_, sum)| sum.contest == index) {
            views.push(self.figures(further, part.figures(&cells, &bylaws), self.turnout_with_paper(further)));
        }
        let figures = self.figures(index, own.figures(&cells, &bylaws), Headcount { voters: own.ballots, weight: own.weight });
        let decisions: Vec<_> = self.determinations.decisions_in(at).cloned().collect();
        let rules = QuestionRules { bylaws: &bylaws, ..self.terms.rules_for(index, contest) };
        let settings = contest.settings();
        let alone = Question::new(rules, around.edition, &settings, &figures, Lot { seed: around.seed, contest: at });
        Some(ask(&Question { views: &views, office_holders: around.office_holders, decisions: &decisions, ..alone }))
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

    /// Adds who voted, and who could, to the figures of the sum at this index.
    fn figures(&self, index: usize, of_ballots: Figures, turnout: Headcount) -> Figures {
        let present = self.entitled_in(index);
        let entitled = self.members_in(index);
        let ahead = self.ahead_of_the_meeting(index);
        let weight = |roll: Roll| {
            Participation { roll: roll.voters, ballots: turnout.voters, weight: turnout.weight }.roll_weight(roll.weight)
        };
        Figures {
            heads: Crowd {
                voted: turnout.voters,
                present: Some(present.voters),
                entitled: Some(entitled.voters),
                ahead: ahead.voters,
            },
            weight: Crowd { voted: turnout.weight, present: weight(present), entitled: weight(entitled), ahead: ahead.weight },
            ..of_ballots
        }
    }

    /// The members, of one audience or of all, who had voted ahead and did not attend when this vote was called.
    #[doc(hidden)]
    #[must_use]
    pub fn voted_ahead(&self, audience: Option<usize>) -> Headcount {
        let ahead = match audience {
            Some(audience) => self.ahead_in.get(audience).copied(),
            None => self.vote.as_ref().and_then(|vote| vote.call()).map(|call| call.ahead),
        };
        ahead.unwrap_or_default()
    }

    /// Those who have a part in the sum at this index only because they voted ahead, with their weight in it.
    fn ahead_of_the_meeting(&self, index: usize) -> Headcount {
        let sum = self.terms.sum_at(index);
        let ahead = self.voted_ahead(sum.audience.map(usize::from));
        Headcount { weight: self.terms.weighing(index).weigh(ahead.voters, ahead.weight), ..ahead }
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
