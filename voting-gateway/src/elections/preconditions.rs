//! Preconditions that reject an unworkable election before anyone votes.

use voting_core::election::{ElectionDefinition, Timing};
use voting_core::sealed::MAX_TOTAL;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;

use crate::codes::Code;
use crate::problem::Problem;
use crate::roll::Size;

/// Checks that an election can be held with its roll.
pub(crate) fn check(election: &ElectionState, roll: Size, now: Timestamp) -> Result<(), Problem> {
    let definition = election.definition();
    // A draft may be older than some of the rules.
    definition.check().map_err(|error| Problem::new(Code::InvalidDefinition, error.to_string()))?;
    check_end(election, now)?;
    if roll.voters == 0 {
        return Err(Problem::new(Code::EmptyRoll, "nobody is on the roll: add voters, then publish the election"));
    }
    if let Some(trustees) = definition.secrecy.trustees()
        && roll.voters < trustees.min_ballots
    {
        let detail = format!(
            "the roll has {} voters, and the sums of fewer than {} ballots are not decrypted: add voters, or set up the election with a \
             lower `min_ballots`",
            roll.voters, trustees.min_ballots
        );
        return Err(Problem::new(Code::RollBelowMinBallots, detail));
    }
    check_weight(definition, roll)
}

/// Checks that the sealed tally can still be decrypted if everyone on the roll votes.
pub(crate) fn check_weight(definition: &ElectionDefinition, roll: Size) -> Result<(), Problem> {
    let (weight, most) = (roll.weight, max_weight(definition));
    if definition.secrecy.trustees().is_none() || weight <= most {
        return Ok(());
    }
    let detail = format!(
        "the votes of this roll weigh {weight} together, and sums of sealed ballots can be decrypted up to {most}: give the weights in \
         larger units, or set up the election with open ballots"
    );
    Err(Problem::new(Code::SealedWeight, detail))
}

/// Checks that there is time left to vote.
pub(crate) fn check_end(election: &ElectionState, now: Timestamp) -> Result<(), Problem> {
    if has_ended(election, now) {
        let detail = format!(
            "the election was to end at {}, which has passed: replace the draft with one that ends later, or cancel the election and set \
             up another",
            election.closes_at()
        );
        return Err(Problem::new(Code::TooLate, detail));
    }
    Ok(())
}

/// Whether an election has fixed times and its end has passed.
pub(crate) fn has_ended(election: &ElectionState, now: Timestamp) -> bool {
    election.definition().timing == Timing::Fixed && election.closes_at() <= now
}

/// The largest sum of weights whose sealed ballots can be decrypted.
fn max_weight(definition: &ElectionDefinition) -> u64 {
    let highest = definition.contests.iter().map(|contest| u64::from(contest.max_score.max(1))).max();
    MAX_TOTAL / highest.unwrap_or(1)
}
