//! Refuses a teller's figures that cannot be right, or that are almost certainly in the wrong unit.

use voting_api::Scale;
use voting_api::codes::Code;
use voting_core::Pseudonym;
use voting_core::election::{Headcount, Precedence};
use voting_core::state::ElectionState;
use voting_core::tally::{FiguresError, PaperFigures};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::weights::gcd;
use voting_wording::Language;

/// Checks the figures of a question that awaits them. `scale` is that of the question.
pub(super) fn check(election: &ElectionState, contest: usize, figures: &PaperFigures, scale: Scale) -> Result<(), Problem> {
    let count = election.paper().and_then(|paper| paper.contests().get(contest)).filter(|count| count.awaits_figures());
    // The ledger says why there is nothing to count.
    let Some((count, rules)) = count.zip(election.tallied().contests.get(contest)) else { return Ok(()) };
    let marked = count.turnout().weight;
    match figures.check(rules, marked) {
        Ok(()) => {
            check_complete(figures.valid + figures.blank + figures.invalid, count.turnout(), scale)?;
            check_multiples(figures, common_divisor(election, contest), scale)
        }
        Err(_) if scale == Scale::WHOLE && marked == count.turnout().voters => Ok(()),
        // The ledger refuses these too, but in its own units, which it calls ballots.
        Err(error) => in_votes(&error, scale).map_or(Ok(()), Err),
    }
}

/// What the figures leave out counts as invalid. That suits a lost ballot, but not tellers who have counted heads instead of shares.
fn check_complete(counted: u64, turnout: Headcount, scale: Scale) -> Result<(), Problem> {
    let marked = turnout.weight;
    let missing = marked.saturating_sub(counted);
    let counts_heads = missing > 0 && counted == turnout.voters.saturating_mul(scale.one());
    if missing <= counted && !counts_heads {
        return Ok(());
    }
    Err(refusal(
        Code::PaperFigures,
        "refusal-paper-incomplete",
        scale,
        [("counted", counted), ("marked", marked), ("missing", missing)],
    ))
}

/// Returns the greatest common divisor of the weights on a question's paper ballots, without those that were set aside.
fn common_divisor(election: &ElectionState, contest: usize) -> u64 {
    let Some(paper) = election.paper() else { return 1 };
    let is_online = |voter: &Pseudonym| election.voter(voter).is_some_and(|record| record.counted.is_some());
    let counted = paper.marks().filter(|(voter, _)| paper.precedence() == Precedence::PaperWins || !is_online(voter));
    counted.map(|(_, entitlement)| election.terms().weight_in(contest, entitlement)).fold(0, gcd).max(1)
}

/// Every figure is a sum of whole ballots' weights, each perhaps times a score, so what divides all weights divides it too. This
/// misses some impossible figures, but finding them all is a subset-sum problem.
fn check_multiples(figures: &PaperFigures, divisor: u64, scale: Scale) -> Result<(), Problem> {
    let rankings = figures.rankings.iter().map(|(_, weight)| *weight);
    let mut all = figures.votes.iter().copied().chain(rankings).chain([figures.blank, figures.invalid, figures.valid]);
    let Some(odd) = all.find(|&figure| gcd(figure, divisor) != divisor) else { return Ok(()) };
    Err(refusal(Code::PaperFigures, "refusal-paper-no-multiple", scale, [("odd", odd), ("divisor", divisor)]))
}

fn in_votes(error: &FiguresError, scale: Scale) -> Option<Problem> {
    Some(match error {
        FiguresError::Exceed { counted, marked } => {
            refusal(Code::PaperExceeds, "refusal-paper-exceeds", scale, [("counted", *counted), ("marked", *marked)])
        }
        FiguresError::Votes { name, votes, most } => Problem::worded_by(Code::PaperFigures, "refusal-paper-votes", |words| {
            [("name", name.clone()), ("votes", figure(words, scale, *votes)), ("most", figure(words, scale, *most))]
        }),
        FiguresError::Sum { sum, least, most } => {
            refusal(Code::PaperFigures, "refusal-paper-sum", scale, [("sum", *sum), ("least", *least), ("most", *most)])
        }
        _ => return None,
    })
}

/// Words a message whose values are all in the ledger's units.
fn refusal<const N: usize>(code: Code, id: &str, scale: Scale, values: [(&'static str, u64); N]) -> Problem {
    Problem::worded_by(code, id, |words| values.map(|(name, units)| (name, figure(words, scale, units))))
}

/// Writes votes as a teller types them: with the language's decimal mark, and without groups of digits.
fn figure(words: Language, scale: Scale, units: u64) -> String {
    scale.format(units).replace('.', &words.text("format-decimal"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_vote_for_each_weighted_paper_is_not_taken_for_missing_papers() {
        let is_accepted =
            |counted: u64, weight: u64| check_complete(counted, Headcount { voters: 2, weight }, Scale::WHOLE).is_ok();
        assert!(!is_accepted(2, 4));
        assert!(is_accepted(3, 4) && is_accepted(4, 4) && is_accepted(2, 2));
    }
}
