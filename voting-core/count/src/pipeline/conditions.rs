//! Measures each condition, and notes who drops out.

use std::collections::BTreeSet;

use super::{Figures, Pipeline};
use crate::Role;
use crate::bylaws::{Base, Condition, Measure};
use crate::findings::{Checked, ConditionResult, Findings, PassedOver, Reason, Who};
use crate::pairwise::compare_with;

/// A figure, with what it may be a share of.
#[derive(Default)]
pub(super) struct Support {
    who: Option<Who>,
    figure: u64,
    against: u64,
    /// All the votes that were cast.
    cast: u128,
}

impl Pipeline<'_> {
    /// Measures everything but *None of these* and *Against*. They cannot drop out, because that would help those whom they oppose.
    pub(super) fn check_conditions(&self) -> Findings {
        let opposes = |option: u16| self.role(option) == Role::NoneOfThese || (self.is_motion() && option > 0);
        let tested: Vec<u16> = self.question.standing().filter(|option| !opposes(*option)).collect();
        let mut findings = Findings::default();
        for condition in self.question.rules().conditions() {
            findings.conditions.push(ConditionResult { checks: self.check(&condition, &tested), condition });
        }
        if findings.missed_quorum().is_some() {
            return findings;
        }
        let mut dropped = BTreeSet::new();
        for (condition, result) in (0..).zip(&findings.conditions) {
            for who in result.checks.iter().filter(|check| !check.holds).filter_map(|check| check.who.as_ref()) {
                if dropped.insert((who.option, &who.name)) {
                    let reason = Reason::Condition { condition };
                    findings.passed_over.push(PassedOver { who: who.clone(), reason, caused_recount: false });
                }
            }
        }
        findings
    }

    pub(super) fn is_motion(&self) -> bool {
        self.question.contest.thresholds.is_motion()
    }

    /// Whether an option has the contest's own majority.
    pub(super) fn has_own_majority(&self, option: u16) -> bool {
        let own = self.question.rules().own_conditions();
        own.iter().all(|condition| self.check(condition, &[option]).iter().all(|check| check.holds))
    }

    /// Measures *None of these* once it has won. It holds no seat on less support than a candidate would need.
    pub(super) fn confirm(&self, option: u16, findings: &mut Findings) -> bool {
        for (condition, result) in (0..).zip(&mut findings.conditions) {
            if let Some(missed) = self.check(&result.condition, &[option]).into_iter().find(|check| !check.holds) {
                result.checks.push(missed);
                let reason = Reason::Condition { condition };
                findings.passed_over.push(PassedOver { who: self.question.who(option), reason, caused_recount: false });
                return false;
            }
        }
        true
    }

    fn figures_for(&self, condition: &Condition) -> &Figures {
        let question = self.question;
        let Some(view) = question.rules().view(condition) else { return question.figures };
        let at = question.rules().views().iter().position(|other| other.is_like(&view));
        at.and_then(|at| question.views.get(at)).unwrap_or(question.figures)
    }

    fn check(&self, condition: &Condition, options: &[u16]) -> Vec<Checked> {
        let narrow = |number: u128| u64::try_from(number).unwrap_or(u64::MAX);
        let mut checks = Vec::new();
        for support in self.supports(condition, options) {
            let base = self.base(condition, &support);
            // A share of nothing is no support.
            let least = u128::from(condition.measure.is_per_option());
            let needed = self.needed(condition, &support).map(|needed| needed.max(least));
            let holds = needed.is_some_and(|needed| u128::from(support.figure) >= needed);
            let Support { who, figure, .. } = support;
            checks.push(Checked { who, figure, base: base.map(narrow), needed: needed.map(narrow), holds });
        }
        checks
    }

    /// Returns the least figure that clears a condition's bar, or `None` if its base is unknown.
    pub(super) fn needed(&self, condition: &Condition, support: &Support) -> Option<u128> {
        match condition.base() {
            None => Some(condition.needs.needed(1)),
            Some(Base::RootOfEntitled) => Some(condition.needs.needed_of_root(self.crowd(condition).entitled?)),
            Some(_) => Some(condition.needs.needed(self.base(condition, support)?)),
        }
    }

    fn base(&self, condition: &Condition, support: &Support) -> Option<u128> {
        let crowd = self.crowd(condition);
        let most = |ballots: u64| if condition.measure == Measure::Votes { self.most_votes(ballots) } else { ballots.into() };
        match condition.base()? {
            Base::Cast => Some(support.cast),
            Base::WithAbstentions => Some(most(crowd.voted.saturating_sub(self.figures_for(condition).invalid))),
            Base::Entitled => crowd.entitled.map(most),
            Base::Present => crowd.present.map(most),
            Base::ForAndAgainst => Some(u128::from(support.figure) + u128::from(support.against)),
            Base::RootOfEntitled => crowd.entitled.map(u128::from),
        }
    }

    fn crowd(&self, condition: &Condition) -> super::Crowd {
        let figures = self.figures_for(condition);
        let is_in_heads = self.question.rules().counts_heads(condition) && !condition.measure.needs_ballots();
        if is_in_heads { figures.heads } else { figures.weight }
    }

    /// The most votes or points that so many ballots can give one option.
    fn most_votes(&self, ballots: u64) -> u128 {
        u128::from(ballots) * u128::from(self.question.contest.max_score.max(1))
    }

    /// An option without votes, for asking what a majority needs.
    pub(super) fn no_support(&self) -> Support {
        Support { cast: self.most_votes(self.question.figures.valid), ..Support::default() }
    }

    fn supports(&self, condition: &Condition, options: &[u16]) -> Vec<Support> {
        let question = self.question;
        let figures = self.figures_for(condition);
        let crowd = self.crowd(condition);
        let of_all = |figure: u64| vec![Support { figure, ..Support::default() }];
        let mut supports = match condition.measure {
            Measure::Turnout => return of_all(crowd.voted),
            Measure::ValidBallots => return of_all(figures.valid + figures.emptied), // parts of the weight of all ballots
            Measure::Attendance => return of_all(crowd.present.unwrap_or(0).saturating_sub(crowd.ahead)),
            Measure::Votes if question.bylaws.apportions(question.contest) => self.votes_of_lists(figures),
            Measure::Votes => self.votes_of_options(figures, options),
            Measure::AboveDefault => self.against_default(figures, options),
        };
        supports.retain(|support| {
            support.who.iter().all(|who| condition.applies_to(&who.name, who.option.and(question.bylaws.labels_of(&who.name))))
        });
        supports
    }

    fn votes_of_options(&self, figures: &Figures, options: &[u16]) -> Vec<Support> {
        let support = |option: &u16| Support {
            who: Some(self.question.who(*option)),
            figure: figures.sum(*option),
            against: self.question.noes(figures, *option),
            cast: self.most_votes(figures.valid),
        };
        options.iter().map(support).collect()
    }

    fn votes_of_lists(&self, figures: &Figures) -> Vec<Support> {
        let lists = self.list_votes(figures);
        let cast = lists.iter().map(|(_, votes)| u128::from(*votes)).sum();
        let stands = |(who, _): &(Who, u64)| who.option.is_none_or(|option| !self.question.contest.withdrawn.contains(&option));
        lists.into_iter().filter(stands).map(|(who, figure)| Support { who: Some(who), figure, against: 0, cast }).collect()
    }

    fn against_default(&self, figures: &Figures, options: &[u16]) -> Vec<Support> {
        let question = self.question;
        let Some((profile, default)) = figures.profile.as_ref().zip(question.bylaws.default_index(question.contest)) else {
            return Vec::new();
        };
        let (above, below) = compare_with(profile, default, question.settings.unranked.unwrap_or_default());
        let support = |option: &u16| Support {
            who: Some(question.who(*option)),
            figure: above[usize::from(*option)],
            against: below[usize::from(*option)],
            cast: figures.valid.into(),
        };
        options.iter().filter(|option| **option != default).map(support).collect()
    }
}
