//! Finds those who win however the ties end that nothing breaks, by trying every way.

use super::outlook::ways_to_decide;
use super::{Pipeline, Question, Sheet};
use crate::BallotForm;
use crate::bylaws::TieStep;
use crate::sorting::SharedSort as _;
use crate::sorting::SortOptions as _;

/// The most counts that are tried. With more ways than that, only those keep a seat who were elected before the tie.
const MAX_TRIALS: usize = 64;
/// Each trial of a ranking is a whole count, so there are none with more options or seats than this.
const MAX_RANKED_OPTIONS: usize = 20;

impl Pipeline<'_> {
    pub(super) fn seat_those_who_win_either_way(&self, sheet: &mut Sheet) {
        let Some(mut endings) = self.endings() else { return };
        let Some(Sheet { mut outcome, mut findings, .. }) = endings.pop() else { return };
        for ending in &endings {
            findings.seated.retain(|seated| ending.findings.seated.contains(seated));
            for (seats, other) in outcome.seats.iter_mut().zip(&ending.outcome.seats) {
                *seats = (*seats).min(*other);
            }
            for (list, other) in findings.lists.iter_mut().zip(&ending.findings.lists) {
                list.seats = list.seats.min(other.seats);
            }
        }
        let before = &mut sheet.findings.seated;
        before.retain(|seated| findings.seated.iter().any(|certain| certain.who == seated.who));
        findings.seated.retain(|certain| before.iter().all(|seated| seated.who != certain.who));
        findings.seated.shared_sort_by_key(|seated| self.place_in_order(&sheet.outcome.order, &seated.who));
        sheet.working.either_way = findings.seated.iter().map(|seated| seated.who.clone()).collect();
        before.append(&mut findings.seated);
        sheet.findings.passed_over.retain(|passed| !sheet.working.either_way.contains(&passed.who));
        sheet.findings.lists = findings.lists;
        sheet.outcome.seats = outcome.seats;
        sheet.outcome.order.sort_options_by_key(|option| sheet.outcome.seats[usize::from(*option)] == 0);
    }

    /// Options come in the `order` of the result, and people on closed lists as they are listed.
    fn place_in_order(&self, order: &[u16], who: &crate::findings::Who) -> Option<usize> {
        match who.option {
            Some(option) => order.iter().position(|other| *other == option),
            None => self.question.bylaws.candidates.iter().position(|candidate| candidate.name == who.name),
        }
    }

    /// Returns the count for each way in which a person could decide the ties, or `None` if there are too many.
    fn endings(&self) -> Option<Vec<Sheet>> {
        let question = self.question;
        let contest = question.contest;
        let is_simple = !contest.method.transfers_votes() && question.bylaws.limits.is_empty() && question.bylaws.lists.is_none();
        let is_large = contest.method.form() == BallotForm::Ranking
            && question.standing().count().max(contest.seats.into()) > MAX_RANKED_OPTIONS;
        // In a simple count, each of the tied can lose.
        if is_simple || is_large {
            return None;
        }
        let mut steps = question.tie_steps();
        *steps.last_mut()? = TieStep::Person;
        let mut bylaws = question.bylaws.clone();
        bylaws.named_seats.clear();
        bylaws.substitutes = 0;
        let mut untried = vec![question.decisions.to_vec()];
        let mut trials = 1;
        let mut endings = Vec::new();
        while let Some(decisions) = untried.pop() {
            let trial = Question { bylaws: &bylaws, decisions: &decisions, ..*question };
            let sheet = Pipeline::new(&trial).run(&steps);
            let Some(tie) = &sheet.findings.open_tie else {
                endings.push(sheet);
                continue;
            };
            for picked in ways_to_decide(tie, MAX_TRIALS - trials)? {
                trials += 1;
                untried.push([decisions.as_slice(), &[tie.decide(picked, "")]].concat());
            }
        }
        Some(endings)
    }
}
