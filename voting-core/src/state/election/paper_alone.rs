//! The rules for counting paper where too few have voted online for a decryption (docs/SPEC.md, section 22.6).
//!
//! The tellers' figures are public, so paper hides no online ballot: the few online ones must stay sealed. They count towards the
//! turnout, and the paper decides, unless they [could have changed the outcome](crate::tally::UnopenedEffect).

use super::ElectionState;
use crate::election::Headcount;
use crate::entry::PaperStep;
use crate::state::{PaperRefusal, PaperState, Refusal};
use crate::tally::{ElectionTally, TallyError, UnopenedEffect, unopened};

/// A contest whose paper ballots count only after [`PaperStep::SettleAlone`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct StrandedPaper {
    /// Zero-based index of the contest.
    pub contest: usize,
    /// The number of paper ballots.
    pub paper: u64,
    /// The online ballots beside them, which are too few to be decrypted. There may be none.
    pub online: Headcount,
}

impl ElectionState {
    pub(super) fn settled_alone(mut self, paper: &mut PaperState) -> Result<Self, Refusal> {
        if paper.is_settled() && !self.may_settle_again(paper) {
            return Err(PaperRefusal::Settled.into());
        }
        if self.stranded_paper().is_empty() {
            return Err(PaperRefusal::NothingAlone.into());
        }
        if !paper.is_settled() {
            self = self.settled(paper)?;
        }
        if self.are_too_few(self.voted) {
            self.skip_all_contests();
        }
        paper.count_alone();
        Ok(self)
    }

    /// A plain settlement can be made good as long as no trustee can have acted on it.
    fn may_settle_again(&self, paper: &PaperState) -> bool {
        !paper.counts_alone() && self.are_too_few(self.voted)
    }

    pub(super) fn are_too_few(&self, ballots: u64) -> bool {
        self.definition.secrecy.trustees().is_some_and(|trustees| ballots < trustees.min_ballots)
    }

    /// Whether a sealed election has its whole tally from the tellers.
    pub(crate) fn needs_no_decryption(&self) -> bool {
        self.paper.as_ref().is_some_and(|paper| paper.counts_alone() && paper.is_complete()) && self.are_too_few(self.voted)
    }

    pub(crate) fn tally_without_decryption(&self) -> Result<ElectionTally, TallyError> {
        self.complete_decrypted(ElectionTally::new(&self.tallied))
    }

    /// Returns the step that settles the paper so that all of it is counted, or `None` if no such step is left to take.
    #[must_use]
    pub fn due_settlement(&self) -> Option<PaperStep> {
        let paper = self.paper.as_ref()?;
        let can_count_alone = !paper.is_settled() || (self.may_settle_again(paper) && !self.phase.is_finished());
        if can_count_alone && !self.stranded_paper().is_empty() {
            return Some(PaperStep::SettleAlone);
        }
        (!paper.is_settled()).then_some(PaperStep::Settle)
    }

    /// Lists the contests whose paper a plain settlement would leave uncounted as the marks stand now, or has left uncounted.
    #[must_use]
    pub fn stranded_paper(&self) -> Vec<StrandedPaper> {
        let Some(paper) = self.paper.as_ref().filter(|paper| self.sealed.is_some() && !paper.counts_alone()) else {
            return Vec::new();
        };
        let unmarked = |contest| StrandedPaper { contest, paper: 0, online: self.turnout_of(contest) };
        let (mut contests, mut voted): (Vec<_>, _) = ((0..self.definition.contests.len()).map(unmarked).collect(), self.voted);
        for (voter, entitlement) in paper.marks().filter(|(voter, _)| !self.is_paper_set_aside(voter)) {
            let replaces = self.voters.get(&voter).is_some_and(|record| record.counted.is_some());
            voted -= u64::from(replaces);
            for found in &mut contests {
                let weight = self.terms.weight_in(found.contest, entitlement);
                found.paper += u64::from(weight > 0);
                if replaces {
                    found.online.remove_voter(weight);
                }
            }
        }
        let lacks_result = |online: u64| self.are_too_few(voted) || (online > 0 && self.are_too_few(online));
        contests.retain(|found| found.paper > 0 && lacks_result(found.online.voters));
        contests
    }

    /// The online ballots of a contest that stay sealed while its paper is counted, if there are any.
    #[must_use]
    pub fn unopened_beside_paper(&self, contest: usize) -> Option<Headcount> {
        let paper = self.paper.as_ref().filter(|paper| paper.counts_alone())?.contests().get(contest)?;
        (paper.turnout().voters > 0 && self.has_unopened_ballots(contest)).then(|| self.turnout_of(contest))
    }

    /// What [those ballots](Self::unopened_beside_paper) mean for the contest, once its count is certified.
    #[must_use]
    pub fn unopened_effect(&self, contest: usize) -> Option<UnopenedEffect> {
        let (weight, outcome) = (self.unopened_beside_paper(contest)?.weight, self.outcomes.get(contest)?);
        Some(if self.has_no_result(contest) {
            UnopenedEffect::Decisive
        } else if self.terms.bylaws(contest).is_empty()
            && unopened::is_certain(self.rules.contests.get(contest)?, self.tally.0.get(contest)?, outcome, weight)
        {
            UnopenedEffect::Harmless
        } else {
            UnopenedEffect::NotRuledOut
        })
    }
}
