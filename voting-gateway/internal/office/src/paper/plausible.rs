//! Refuses a teller's figures that cannot be right, or that are almost certainly in the wrong unit.

use voting_api::Scale;
use voting_api::codes::Code;
use voting_core::Pseudonym;
use voting_core::election::Precedence;
use voting_core::state::ElectionState;
use voting_core::tally::{FiguresError, PaperFigures};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::weights::gcd;

/// Checks the figures of a question that awaits them. `scale` is that of the question.
pub(super) fn check(election: &ElectionState, contest: usize, figures: &PaperFigures, scale: Scale) -> Result<(), Problem> {
    let count = election.paper().and_then(|paper| paper.contests().get(contest)).filter(|count| count.awaits_figures());
    // The ledger says why there is nothing to count.
    let Some((count, rules)) = count.zip(election.tallied().contests.get(contest)) else { return Ok(()) };
    let marked = count.turnout().weight;
    match figures.check(rules, marked) {
        Ok(()) => {
            check_complete(figures.valid + figures.blank + figures.invalid, marked, scale)?;
            check_multiples(figures, common_divisor(election, contest), scale)
        }
        Err(_) if scale == Scale::WHOLE && marked == count.turnout().voters => Ok(()),
        // The ledger refuses these too, but in its own units, which it calls ballots.
        Err(error) => in_votes(&error, scale).map_or(Ok(()), Err),
    }
}

/// What the figures leave out counts as invalid. That suits a lost ballot, but not tellers who have counted heads instead of shares.
fn check_complete(counted: u64, marked: u64, scale: Scale) -> Result<(), Problem> {
    let missing = marked.saturating_sub(counted);
    if missing <= counted {
        return Ok(());
    }
    let [counted, marked, missing] = [counted, marked, missing].map(|units| scale.format(units));
    let detail = format!(
        "the figures add up to {counted}, but those who voted on paper have {marked} votes: count each ballot with all its votes, or \
         enter the other {missing} as invalid if they really are invalid or missing"
    );
    Err(Problem::new(Code::PaperFigures, detail))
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
    let [odd, divisor] = [odd, divisor].map(|units| scale.format(units));
    let detail = format!(
        "the figure {odd} cannot be right, because every paper ballot carries a multiple of {divisor} votes: count each ballot with \
         all its votes"
    );
    Err(Problem::new(Code::PaperFigures, detail))
}

fn in_votes(error: &FiguresError, scale: Scale) -> Option<Problem> {
    let votes = |units: &u64| scale.format(*units);
    let (code, detail) = match error {
        FiguresError::Exceed { counted, marked } => (
            Code::PaperExceeds,
            format!("the figures add up to {}, but those who voted on paper have only {} votes", votes(counted), votes(marked)),
        ),
        FiguresError::Votes { name, votes: given, most } => {
            (Code::PaperFigures, format!("`{name}` has {}, but the valid ballots can give at most {}", votes(given), votes(most)))
        }
        FiguresError::Sum { sum, least, most } => {
            let [sum, least, most] = [sum, least, most].map(votes);
            (
                Code::PaperFigures,
                format!("the votes add up to {sum}, but the valid ballots give at least {least} and at most {most}"),
            )
        }
        _ => return None,
    };
    Some(Problem::new(code, detail))
}
