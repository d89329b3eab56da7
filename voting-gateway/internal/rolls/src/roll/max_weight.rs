//! Limits a roll to what the trustees of a sealed election can mix and decrypt, and to what a partner can follow.

use voting_api::codes::Code;
use voting_api::{PartnerName, Scale};
use voting_core::election::ElectionDefinition;
use voting_core::sealed::mix::MAX_MIXED_BALLOTS;
use voting_core::state::{ElectionState, max_total_weight};
use voting_gateway_base::problem::Problem;

use super::Size;

/// The roll goes to a partner in one message, which has room for this many. The partner itself sets a lower limit for a draft.
const MAX_GUARDED_VOTERS: u64 = 100_000;

/// Checks that an election's partner, if it has one, can still be sent a roll with this many voters.
pub fn check_guardable(definition: &ElectionDefinition, voters: u64) -> Result<(), Problem> {
    if voters <= MAX_GUARDED_VOTERS || PartnerName::of(definition).is_none() {
        return Ok(());
    }
    Err(Problem::worded(
        Code::PartnerRefuses,
        "refusal-partner-too-many-voters",
        &[("voters", &voters.to_string()), ("most", &MAX_GUARDED_VOTERS.to_string())],
    ))
}

/// Checks that the sealed tally can still be decrypted if everyone on the roll votes.
pub fn check_weight(definition: &ElectionDefinition, roll: Size) -> Result<(), Problem> {
    let (weight, most) = (roll.weight, max_total_weight(definition));
    if definition.secrecy.trustees().is_none() || weight <= most {
        return Ok(());
    }
    let (weight, most) = (roll.scale.format(weight), roll.scale.format(most));
    let (condition, advice) = match roll.scale {
        Scale::WHOLE => (String::new(), "use smaller weights"),
        scale => (format!(" in steps of {}", scale.format(1_u64)), "round the weights to fewer decimals"),
    };
    let detail = format!(
        "this roll's total weight is {weight}, but sealed ballots allow at most {most}{condition}: {advice}, or set up the election with open ballots"
    );
    Err(Problem::new(Code::SealedWeight, detail))
}

/// Checks that the rankings of everyone on the roll can be mixed, if the election has secret ones.
pub fn check_mixable(election: &ElectionState, roll: Size) -> Result<(), Problem> {
    let definition = election.definition();
    if !definition.is_mixed() {
        return Ok(());
    }
    let advice = "choose a count method without rankings, or open ballots";
    if roll.voters > MAX_MIXED_BALLOTS {
        let detail =
            format!("rankings can be secret for up to {MAX_MIXED_BALLOTS} voters, and this roll has {}: {advice}", roll.voters);
        return Err(Problem::new(Code::MixRoll, detail));
    }
    if election.terms().weigh_rankings(definition) && roll.weight != roll.voters {
        let reason =
            "rankings cannot be secret if votes have different weights, because a ballot's weight would identify its voter";
        return Err(Problem::new(
            Code::MixWeight,
            format!("{reason}: give everyone a weight of 1, count the rankings by head, or {advice}"),
        ));
    }
    Ok(())
}
