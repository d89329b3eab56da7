//! Preconditions that reject an unworkable election before anyone votes.

use voting_api::awaits_nominations;
use voting_core::election::{Charter, DefinitionError, ElectionDefinition, Timing};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;

use crate::codes::Code;
use crate::problem::Problem;
use crate::roll::{Size, check_guardable, check_mixable, check_weight};

/// Checks that an election can be held with its roll.
pub fn check(election: &ElectionState, roll: Size, now: Timestamp) -> Result<(), Problem> {
    let definition = election.definition();
    check_nominated(definition)?;
    // A draft may be older than some of the rules.
    election.charter().check()?;
    check_end(election, now)?;
    if roll.voters == 0 {
        return Err(Problem::new(Code::EmptyRoll, "nobody is on the roll: add voters, then announce the election"));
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
    check_guardable(definition, roll.voters)?;
    check_mixable(election, roll)?;
    check_weight(definition, roll)
}

/// Like [`Charter::check`], for a draft. Nominees have no labels yet, so contradictions in a question that waits for them are left
/// for the close of nominations, and those in later questions for the announcement.
pub fn check_draft(charter: &Charter) -> Result<(), DefinitionError> {
    let is_waiting = |contest: usize| charter.definition.contests.get(contest).is_some_and(awaits_nominations);
    match charter.check() {
        Err(DefinitionError::Bylaws { contest, .. }) if is_waiting(contest) => charter.check_acceptable(),
        outcome => outcome,
    }
}

/// Refuses a ballot that still keeps places for nominees. It needs no store, so not even a lost one lets such a ballot through.
pub(crate) fn check_nominated(definition: &ElectionDefinition) -> Result<(), Problem> {
    let Some(waiting) = definition.contests.iter().find(|contest| awaits_nominations(contest)) else { return Ok(()) };
    let detail = format!("`{}` is waiting for nominations: close them first, or fill the ballot yourself", waiting.title);
    Err(Problem::new(Code::NominationsOpen, detail))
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
pub fn has_ended(election: &ElectionState, now: Timestamp) -> bool {
    election.definition().timing == Timing::Fixed && election.closes_at() <= now
}
