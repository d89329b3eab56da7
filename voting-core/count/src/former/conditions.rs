//! Measures each condition, and notes who drops out.

use super::FirstEdition;
use crate::bylaws::{Base, Condition, Measure};
use crate::findings::{Checked, ConditionResult, Findings, PassedOver, Reason, Who};
use crate::pairwise::compare_with;
use crate::pipeline::Figures;

/// Somebody's figure, with that of those against them, and with all the votes that were cast.
struct Support {
    who: Who,
    figure: u64,
    against: u64,
    cast: u128,
}

impl FirstEdition<'_> {
    pub(super) fn check_conditions(&self) -> Findings {
        let conditions =
            self.contest.thresholds.conditions(self.is_by_head).into_iter().chain(self.bylaws.conditions.iter().cloned());
        let conditions = conditions.map(|condition| ConditionResult { checks: self.check(&condition), condition }).collect();
        let mut findings = Findings { conditions, ..Findings::default() };
        if findings.missed_quorum().is_some() {
            return findings;
        }
        for (condition, result) in (0..).zip(&findings.conditions) {
            for who in result.checks.iter().filter(|check| !check.holds).filter_map(|check| check.who.as_ref()) {
                if findings.passed_over.iter().all(|known| known.who != *who) {
                    findings.passed_over.push(PassedOver {
                        who: who.clone(),
                        reason: Reason::Condition { condition },
                        caused_recount: false,
                    });
                }
            }
        }
        findings
    }

    fn figures_for(&self, condition: &Condition) -> &Figures {
        let known = self.bylaws.views(self.is_by_head);
        let at = condition.view(self.is_by_head).and_then(|view| known.iter().position(|other| other.is_like(&view)));
        at.and_then(|at| self.views.get(at)).unwrap_or(self.figures)
    }

    fn check(&self, condition: &Condition) -> Vec<Checked> {
        let (figures, measure) = (self.figures_for(condition), condition.measure);
        let crowd =
            if condition.counts_heads(self.is_by_head) && !measure.needs_ballots() { figures.heads } else { figures.weight };
        let per_ballot = if measure == Measure::Votes { u128::from(self.contest.max_score.max(1)) } else { 1 };
        let judge = |who: Option<Who>, figure: u64, against: u64, cast: u128| {
            let most = |ballots: u64| u128::from(ballots) * per_ballot;
            let base = condition.base().and_then(|base| match base {
                Base::Cast => Some(cast),
                Base::WithAbstentions => Some(most(crowd.voted.saturating_sub(figures.invalid))),
                Base::Entitled => crowd.entitled.map(most),
                Base::Present => crowd.present.map(most),
                Base::ForAndAgainst => Some(u128::from(figure) + u128::from(against)),
                Base::RootOfEntitled => crowd.entitled.map(u128::from),
            });
            let needed = match condition.base() {
                None => Some(condition.needs.needed(1)),
                Some(Base::RootOfEntitled) => crowd.entitled.map(|entitled| condition.needs.needed_of_root(entitled)),
                Some(_) => base.map(|base| condition.needs.needed(base)),
            };
            // A share of nothing is no support.
            let needed = needed.map(|needed| needed.max(measure.is_per_option().into()));
            let narrow = |number: u128| u64::try_from(number).unwrap_or(u64::MAX);
            Checked {
                who,
                figure,
                base: base.map(narrow),
                needed: needed.map(narrow),
                holds: needed.is_some_and(|needed| u128::from(figure) >= needed),
            }
        };
        let supports = match measure {
            Measure::Turnout => return vec![judge(None, crowd.voted, 0, 0)],
            Measure::ValidBallots => return vec![judge(None, figures.valid, 0, 0)],
            Measure::Attendance => return vec![judge(None, crowd.present.unwrap_or(0), 0, 0)],
            Measure::Votes if self.bylaws.apportions(self.contest) => self.votes_of_lists(figures),
            Measure::Votes => self.votes_of_options(figures, u128::from(figures.valid) * per_ballot),
            Measure::AboveDefault => self.against_default(figures),
        };
        let applies = |support: &Support| {
            condition.applies_to(&support.who.name, support.who.option.and(self.bylaws.labels_of(&support.who.name)))
        };
        supports
            .into_iter()
            .filter(applies)
            .map(|Support { who, figure, against, cast }| judge(Some(who), figure, against, cast))
            .collect()
    }

    /// The options that can drop out: not the one that re-opens nominations, and in a motion only *for*.
    fn tested(&self) -> impl Iterator<Item = u16> {
        let thresholds = self.contest.thresholds;
        self.standing().filter(move |option| thresholds.reopen() != Some(*option) && (*option == 0 || !thresholds.is_motion()))
    }

    fn votes_of_options(&self, figures: &Figures, cast: u128) -> Vec<Support> {
        let against = |option| if self.bylaws.ballot.is_yes_no() { figures.sum(self.options().end + option) } else { 0 };
        self.tested()
            .map(|option| Support { who: self.who(option), figure: figures.sum(option), against: against(option), cast })
            .collect()
    }

    fn votes_of_lists(&self, figures: &Figures) -> Vec<Support> {
        let lists = self.list_votes(figures);
        let cast = lists.iter().map(|(_, votes)| u128::from(*votes)).sum();
        let stands = |(who, _): &(Who, u64)| who.option.is_none_or(|option| !self.contest.withdrawn.contains(&option));
        lists.into_iter().filter(stands).map(|(who, figure)| Support { who, figure, against: 0, cast }).collect()
    }

    fn against_default(&self, figures: &Figures) -> Vec<Support> {
        let Some((profile, default)) = figures.profile.as_ref().zip(self.bylaws.default_index(self.contest)) else {
            return Vec::new();
        };
        let (above, below) = compare_with(profile, default, self.settings.unranked.unwrap_or_default());
        let support = |option: u16| {
            let (figure, against) = (above[usize::from(option)], below[usize::from(option)]);
            Support { who: self.who(option), figure, against, cast: figures.valid.into() }
        };
        self.tested().filter(|option| *option != default).map(support).collect()
    }
}
