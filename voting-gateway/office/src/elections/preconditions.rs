//! Preconditions that reject an unworkable election before anyone votes.

use voting_api::awaits_nominations;
use voting_api::published_labels::is_reserved_seat;
use voting_core::count::Role;
use voting_core::count::bylaws::Flaw;
use voting_core::election::{Charter, DefinitionError, ElectionDefinition, Timing};
use voting_core::state::ElectionState;
use voting_core::text::join_with_and;
use voting_core::time::Timestamp;

use super::motions::check_sides;
use super::namesakes::check_spellings;
use super::outcome::check_offices_are_traceable;
use super::own_rules::{default_option, is_given, needed_labels};
use crate::codes::Code;
use crate::problem::Problem;
use crate::roll::{Size, check_guardable, check_mixable, check_weight};

/// Checks that an election can be held with its roll.
pub fn check(election: &ElectionState, roll: Size, now: Timestamp) -> Result<(), Problem> {
    let definition = election.definition();
    check_nominated(definition)?;
    check_labelled(&election.charter())?;
    // A draft may be older than some of the rules.
    election.charter().check()?;
    check_spellings(&election.charter())?;
    check_offices_are_traceable(&election.charter())?;
    check_sides(&election.charter())?;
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

/// Like [`Charter::check`], for a draft. Nominees have no labels until the organiser gives them some, which may be after nominations
/// have closed. So contradictions in the rules of such a draft are left for the announcement, or for the call of a vote.
pub fn check_draft(charter: &Charter) -> Result<(), DefinitionError> {
    let is_waiting = |contest: usize| charter.definition.contests.get(contest).is_some_and(awaits_nominations);
    match charter.check() {
        Err(DefinitionError::Bylaws { contest, .. }) if is_waiting(contest) || charter.terms.nominations().is_some() => {
            charter.check_acceptable()
        }
        outcome => outcome,
    }
}

/// Refuses a ballot that nominations have filled while its candidates lack the labels that its rules go by. Elsewhere a candidate
/// without labels may be meant to have none, but a nominee who was overlooked would escape every limit. The label of a reserved seat
/// is only for those who stand for it.
pub(crate) fn check_labelled(charter: &Charter) -> Result<(), DefinitionError> {
    if charter.terms.nominations().is_none() {
        return Ok(());
    }
    for (at, (contest, bylaws)) in charter.rules().contests.iter().zip(charter.terms.all_bylaws()).enumerate() {
        let roles = contest.roles(bylaws);
        let is_answer =
            |option: u16| roles.get(usize::from(option)) != Some(&Role::Person) || default_option(bylaws, contest) == Some(option);
        let mut for_everybody = bylaws.clone();
        for_everybody.limits.retain(|limit| !is_reserved_seat(limit));
        for label in needed_labels(&for_everybody) {
            let standing =
                (0_u16..).zip(&contest.options).filter(|(option, _)| !contest.withdrawn.contains(option) && !is_answer(*option));
            let lacking = standing.filter(|(_, option)| !is_given(bylaws, label) || bylaws.labels_of(&option.name).is_none());
            let names: Vec<_> = lacking.map(|(_, option)| format!("`{}`", option.name)).collect();
            if !names.is_empty() {
                let (title, names) = (&contest.title, join_with_and(&names));
                let reason = format!("the rules of `{title}` need the label `{label}`: edit the question, and add it for {names}");
                return Err(DefinitionError::Bylaws { contest: at, flaw: Flaw::new("candidates", reason) });
            }
        }
    }
    charter.check()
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
