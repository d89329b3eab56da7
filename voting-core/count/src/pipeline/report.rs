//! Puts a finished count into the form that is certified.
//!
//! Where the edition does not [matter](crate::Edition::matters_for), released verifiers check the report too. They expect every lot that the
//! method would draw by itself, even one that decided no seat.

use super::{Counted, Pipeline, Sheet};
use crate::bylaws::Measure;
use crate::ties::Draw;
use crate::{Method, Outcome, QuorumOf, Step, Tie, TiePurpose, Ties, Verdict};

impl Pipeline<'_> {
    pub(super) fn report(&self, mut sheet: Sheet) -> Counted {
        let question = self.question;
        if question.bylaws.is_empty() {
            if !question.depends_on_edition() {
                self.add_idle_lots(&mut sheet.outcome);
            }
            let verdict = self.figures_needed(&sheet);
            return Counted { outcome: sheet.outcome, verdict, findings: None, working: sheet.working };
        }
        let verdict = why_nobody_won(&sheet);
        let Sheet { mut outcome, mut findings, working, .. } = sheet;
        // The findings have every tie that matters.
        outcome.ties.retain(|tie| tie.purpose != TiePurpose::Order);
        if question.bylaws.ballot.is_yes_no() {
            findings.against = question.options().map(|option| question.noes(question.figures, option)).collect();
        }
        let has_people = !question.contest.method.is_list_method() || question.bylaws.lists.is_some();
        let held = if has_people { findings.seated.len() as u16 } else { outcome.seats.iter().sum() };
        findings.vacant = question.contest.seats.saturating_sub(held);
        Counted { outcome, verdict, findings: Some(findings), working }
    }

    /// The verdict of a question without bylaws states what its majority and its quorum need.
    fn figures_needed(&self, sheet: &Sheet) -> Option<Verdict> {
        let thresholds = self.question.contest.thresholds;
        let figures = self.question.figures;
        let ballots = if thresholds.quorum_of() == QuorumOf::Weight { figures.weight.voted } else { figures.heads.voted };
        let mut verdict = Verdict { needed: Some(0), quorum: 0, ballots };
        for result in &sheet.findings.conditions {
            let needed = self.needed(&result.condition, &self.no_support());
            if result.condition.measure == Measure::Votes {
                verdict.needed = needed;
            } else {
                verdict.quorum = needed.and_then(|needed| u64::try_from(needed).ok()).unwrap_or(u64::MAX);
            }
        }
        thresholds.demands().then_some(verdict)
    }

    fn add_idle_lots(&self, outcome: &mut Outcome) {
        let question = self.question;
        let contest = question.contest;
        match (contest.method.implementation(), &question.figures.profile) {
            _ if contest.method.is_list_method() => outcome.ties = self.lots_between_lists(outcome),
            (Method::Ranked(method), Some(profile)) if profile.is_empty() => {
                *outcome = method.count_with(question.settings, profile, contest.seats, question.lot);
            }
            (Method::Sums(method), _) if contest.thresholds.demands() && !(self.is_motion() && outcome.seats[0] > 0) => {
                let mut unconditional = method.count_with(question.settings, &question.sums(), contest.seats, question.lot);
                if contest.thresholds.ties() == Ties::Fail {
                    Ties::Fail.settle(&mut unconditional);
                }
                outcome.order = unconditional.order;
                outcome.ties = unconditional.ties;
            }
            _ => {}
        }
    }

    /// Returns a tie for each seat that the draw gave to one list before another.
    fn lots_between_lists(&self, outcome: &Outcome) -> Vec<Tie> {
        let question = self.question;
        let by = Draw::new(question.settings, question.lot).by();
        let mut divisors = vec![1; outcome.seats.len()];
        let step = u128::from(question.divisor_step());
        let mut ties = Vec::new();
        for (round, seat) in (0..).zip(&outcome.rounds) {
            let Step::Seat { option, votes, divisor } = seat.step else { continue };
            let is_tied = |other: &u16| {
                let own = question.figures.sum(*other);
                let has_average = u128::from(own) * u128::from(divisor) == u128::from(votes) * divisors[usize::from(*other)];
                has_average && (own == votes || question.draws_list_ties)
            };
            let options: Vec<u16> = question.standing().filter(is_tied).collect();
            if options.len() > 1 {
                ties.push(Tie { round, purpose: TiePurpose::Election, options, picked: vec![option], by });
            }
            divisors[usize::from(option)] += step;
        }
        ties
    }
}

/// The verdict under bylaws only lets a reader of the report tell a missed quorum, and a rule that barred everybody, from a tie.
fn why_nobody_won(sheet: &Sheet) -> Option<Verdict> {
    let findings = &sheet.findings;
    if let Some((_, missed)) = findings.missed_quorum() {
        return Some(Verdict { needed: Some(0), quorum: missed.needed.unwrap_or(u64::MAX), ballots: missed.figure });
    }
    let has_barred = !findings.passed_over.is_empty() || !findings.shortfalls.is_empty();
    let is_empty = !sheet.is_undecided && sheet.outcome.elected().next().is_none();
    (has_barred && is_empty).then_some(Verdict { needed: None, quorum: 0, ballots: 0 })
}
