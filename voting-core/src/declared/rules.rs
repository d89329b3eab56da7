//! Puts one part of a question's rules at a time to the count, with figures that stand in for ballots.
//!
//! The parts are apart because one hand pulls them in different directions: a vote against helps a quorum, and hurts a majority.

use voting_count::internal::{Counted, Crowd, Figures, Question, QuestionRules};

use crate::count::bylaws::{Bylaws, Condition, Measure, TieStep};
use crate::count::findings::Findings;
use crate::count::sentences::Sentence;
use crate::count::{CountMethodId, Edition, Lot, Settings, Thresholds};
use crate::election::{Contest, Headcount};
use crate::ids::Digest;
use crate::state::ElectionState;

/// The rules of one question.
#[derive(Debug, Clone, Copy)]
pub(super) struct Rules<'a> {
    pub(super) question: QuestionRules<'a>,
    /// The group that may vote, unless everybody may.
    pub(super) audience: Option<&'a str>,
}

/// A part of those rules, as a question whose ballots are marks.
pub(super) struct Trial<'a> {
    pub(super) contest: Contest,
    pub(super) bylaws: Bylaws,
    whole: Rules<'a>,
}

/// The voters whose figures a count asks for, and their unit.
pub(super) struct Scope {
    pub(super) group: Option<String>,
    is_by_head: bool,
    /// Whether they are all who may vote on the question.
    pub(super) is_everybody: bool,
}

impl<'a> Rules<'a> {
    pub(super) fn of(vote: &'a ElectionState, contest: usize) -> Option<Self> {
        let terms = vote.terms();
        let question = terms.rules_for(contest, vote.rules().contests.get(contest)?);
        Some(Self { question, audience: terms.audience_name(contest) })
    }

    pub(super) fn quorums(&self) -> Trial<'a> {
        let mut trial = self.trial();
        trial.bylaws.conditions = self.conditions(|measure| !measure.is_per_option());
        trial
    }

    /// What a motion or a candidate needs to win, as far as marks can tell.
    pub(super) fn majority(&self) -> Trial<'a> {
        let mut trial = self.trial();
        if takes_marks(self.question.contest) {
            trial.bylaws.conditions = self.conditions(|measure| measure == Measure::Votes);
            if let Some(required) = self.question.contest.thresholds.required() {
                trial.contest.thresholds = trial.contest.thresholds.with_required(required);
            }
        }
        trial
    }

    /// Whether winners need something that only rankings or points can show.
    pub(super) fn measures_more_than_marks(&self) -> bool {
        let has_bar = self.question.contest.thresholds.required().is_some() || !self.conditions(Measure::is_per_option).is_empty();
        has_bar && !takes_marks(self.question.contest)
    }

    pub(super) fn limits(&self) -> Trial<'a> {
        let mut trial = self.trial();
        trial.bylaws.limits.clone_from(&self.question.bylaws.limits);
        trial.bylaws.ties = vec![TieStep::Listed];
        trial
    }

    fn conditions(&self, is_wanted: impl Fn(Measure) -> bool) -> Vec<Condition> {
        self.question.bylaws.conditions.iter().filter(|condition| is_wanted(condition.measure)).cloned().collect()
    }

    /// The question with none of its demands. No lot is drawn in a hall, so a tie fails.
    fn trial(&self) -> Trial<'a> {
        let mut contest = Contest { thresholds: Thresholds::default(), max_score: 0, ..self.question.contest.clone() };
        if self.question.contest.thresholds.is_motion() {
            contest.thresholds = contest.thresholds.as_motion();
        }
        if let Some(reopen) = self.question.contest.thresholds.reopen() {
            contest.thresholds = contest.thresholds.with_reopen(reopen);
        }
        if !takes_marks(&contest) {
            contest.method = CountMethodId::Approval;
        }
        let mut bylaws = Bylaws::default();
        bylaws.ties = vec![TieStep::Fail];
        bylaws.candidates.clone_from(&self.question.bylaws.candidates);
        if self.question.bylaws.ballot.is_yes_no() {
            bylaws.ballot = self.question.bylaws.ballot;
        }
        Trial { contest, bylaws, whole: *self }
    }
}

impl Trial<'_> {
    pub(super) const fn rules(&self) -> QuestionRules<'_> {
        QuestionRules { contest: &self.contest, bylaws: &self.bylaws, ..self.whole.question }
    }

    /// Returns the question's own scope, and then that of each of its views.
    pub(super) fn scopes(&self) -> Vec<Scope> {
        let own = self.whole.audience.map(str::to_owned);
        let mut scopes = vec![Scope { group: own.clone(), is_by_head: self.rules().is_by_head, is_everybody: true }];
        for view in self.rules().views() {
            let group = view.among.or_else(|| own.clone());
            scopes.push(Scope { is_everybody: group == own, group, is_by_head: view.is_by_head });
        }
        scopes
    }

    /// Whether the number of all voters is enough to count it, on a roll that `is_weighted` or not.
    pub(super) fn needs_only_heads(&self, is_weighted: bool) -> bool {
        self.scopes().iter().all(|scope| scope.is_everybody && (scope.is_by_head || !is_weighted))
    }

    /// Returns a sum of 0 for each option, and for each *no* if the ballot has those.
    pub(super) fn no_votes(&self) -> Vec<u64> {
        let options = self.contest.options.len();
        vec![0; if self.bylaws.ballot.is_yes_no() { 2 * options } else { options }]
    }

    /// Counts with the figures of each of the [scopes](Self::scopes). Nothing of it is certified, so the latest edition does.
    pub(super) fn count(&self, figures: &[Figures]) -> Counted {
        let Some((own, views)) = figures.split_first() else { return Counted::default() };
        let settings = Settings::default();
        let lot = Lot { seed: Digest::ZERO, contest: 0 };
        Question { views, ..Question::new(self.rules(), Edition::LATEST, &settings, own, lot) }.count()
    }

    /// Returns what the count says of the conditions that were missed by the whole question, or by one of these options.
    ///
    /// The ledger does not know the decimals of weights, so if the roll `is_weighted`, only figures by heads are stated.
    pub(super) fn missed_conditions(&self, counted: Counted, options: &[u16], is_weighted: bool) -> Vec<Sentence> {
        let mut missed = Findings::default();
        for mut result in counted.findings.unwrap_or_default().conditions {
            let is_theirs = |option: u16| options.contains(&option);
            result.checks.retain(|check| !check.holds && check.who.as_ref().and_then(|who| who.option).is_none_or(is_theirs));
            if !result.checks.is_empty() && (!is_weighted || self.rules().counts_heads(&result.condition)) {
                missed.conditions.push(result);
            }
        }
        let mut sentences = self.sentences(&missed);
        sentences.retain(|sentence| sentence.id() != "no-quorum");
        sentences
    }

    pub(super) fn sentences(&self, findings: &Findings) -> Vec<Sentence> {
        self.rules().explain(findings, 0)
    }
}

impl Scope {
    /// Returns what a member with this weight on the roll counts for.
    pub(super) const fn weigh(&self, weight: u64) -> u64 {
        if self.is_by_head { 1 } else { weight }
    }

    /// Returns figures that say who voted and who could, but nothing yet of how they voted.
    pub(super) fn figures(&self, voted: Headcount, present: Headcount, ahead: Headcount, entitled: Headcount) -> Figures {
        let crowd = |figure: &dyn Fn(Headcount) -> u64| Crowd {
            voted: figure(voted),
            present: Some(figure(present)),
            entitled: Some(figure(entitled)),
            ahead: figure(ahead),
        };
        let heads = crowd(&|count| count.voters);
        let weight = if self.is_by_head { heads } else { crowd(&|count| count.weight) };
        Figures { heads, weight, ..Figures::default() }
    }
}

/// Whether a ballot gives an option one vote or none, as a hand does.
pub(super) const fn takes_marks(contest: &Contest) -> bool {
    matches!(contest.method, CountMethodId::Plurality | CountMethodId::Approval)
}

pub(super) fn standing(contest: &Contest) -> impl Iterator<Item = u16> {
    (0..contest.options.len() as u16).filter(move |option| !contest.withdrawn.contains(option))
}

pub(super) fn has_seat(counted: &Counted, option: u16) -> bool {
    counted.outcome.seats.get(usize::from(option)).is_some_and(|seats| *seats > 0)
}
