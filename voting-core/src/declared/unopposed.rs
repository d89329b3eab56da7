//! Says whether a ballot could make any difference to who is elected.

use voting_count::internal::QuestionRules;

use super::rules::{Rules, has_seat, standing};
use crate::count::Role;
use crate::count::bylaws::{Bylaws, Measure};
use crate::election::{Contest, Headcount};

/// So many that one vote among them misses any share that rules ask for.
const VOTERS: u64 = 1_000_000;

/// Whether all of a question's candidates win, each a certain seat, as long as anybody votes for them. It must have its clauses.
///
/// Each candidate gets one vote. All other voters say no in every way that the ballot has, or else do not vote.
#[must_use]
pub fn is_unopposed(contest: &Contest, bylaws: &Bylaws) -> bool {
    let has_default = bylaws.default_option.is_some() || bylaws.conditions.iter().any(|it| it.measure == Measure::AboveDefault);
    // Members can say no on such a ballot, even if the rules would let a candidate win against them.
    if bylaws.ballot.is_yes_no() || has_default || bylaws.apportions(contest) {
        return false;
    }
    let rules = Rules { question: QuestionRules { bylaws, ..QuestionRules::plain(contest) }, audience: None };
    // So they can by giving a candidate few points, or no rank.
    if rules.measures_more_than_marks() {
        return false;
    }
    let roles = contest.roles(bylaws);
    let (candidates, answers): (Vec<u16>, Vec<u16>) = standing(contest).partition(|it| roles[usize::from(*it)] == Role::Person);
    let mut trial = rules.majority();
    trial.bylaws.limits.clone_from(&bylaws.limits);
    trial.bylaws.named_seats.clone_from(&bylaws.named_seats);
    let mut sums = trial.no_votes();
    for &candidate in &candidates {
        sums[usize::from(candidate)] = 1;
    }
    for &answer in &answers {
        sums[usize::from(answer)] = VOTERS - 1;
    }
    let everybody = Headcount { voters: VOTERS, weight: VOTERS };
    // A vote for one candidate alone counts against the majority of the others.
    let can_say_no = !answers.is_empty() || candidates.len() > 1;
    let mut all = Vec::new();
    for scope in trial.scopes() {
        let mut figures = scope.figures(everybody, everybody, Headcount::default(), everybody);
        figures.valid = if can_say_no { VOTERS } else { 1 };
        figures.sums.clone_from(&sums);
        all.push(figures);
    }
    let counted = trial.count(&all);
    let has_tie = counted.findings.as_ref().is_some_and(|findings| !findings.ties.is_empty());
    !candidates.is_empty() && !has_tie && candidates.iter().all(|candidate| has_seat(&counted, *candidate))
}
