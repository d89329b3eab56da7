//! Warns of proxies that leave a question of an election with a partner to one or two people.
//!
//! ```text
//!  a question has    fewer than three ballots            it is left out, and the others are counted
//!                    enough, from three people or more   it is counted
//!                    enough, from one or two people      the partner raises an alarm, and every question waits
//! ```
//!
//! The ledger counts ballots, a partner counts people, and a decryption is for all questions or none. Until the close, one more
//! person's ballot avoids the alarm, and every step on the way says so. Nobody can accept it at a partner of release 0.1.3, so with
//! such a partner the step that leads there is refused.

use std::collections::BTreeSet;

use voting_api::PartnerName;
use voting_api::codes::Code;
use voting_core::election::{Entitlement, Phase, Precedence, Trustees};
use voting_core::entry::Wording;
use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::grantors;
use voting_gateway_rolls::current_charter::standing;

use super::disclosure::MIN_ANONYMOUS_BALLOTS;

/// The fewest people whose ballots a partner decrypts.
const MIN_PEOPLE: u64 = Trustees::DEFAULT_MIN_BALLOTS;

/// Returns the fewest ballots that are decrypted, if a partner guards the election or vote and its ballots can be cast by proxy.
fn min_ballots_with_proxies(election: &ElectionState) -> Option<u64> {
    PartnerName::of(election.definition())?;
    if !election.terms().allow_proxy_ballots() {
        return None;
    }
    Some(election.definition().secrecy.trustees()?.min_ballots)
}

/// Whether one or two people may well cast all the ballots of a group with so many voters. `home` has the roll and the proxies.
pub fn is_group_at_risk(election: &ElectionState, home: &ElectionState, voters: u64) -> bool {
    let Some(min_ballots) = min_ballots_with_proxies(election) else { return false };
    let Some(rules) = home.terms().proxies() else { return false };
    let mut most_held = u64::from(rules.most_held);
    if let Some(percent) = rules.most_percent
        && rules.is_either
    {
        most_held = most_held.max(home.roll().voters * u64::from(percent) / 100);
    }
    // A group that is too small for any result has a warning of its own.
    voters >= min_ballots && (voters < MIN_ANONYMOUS_BALLOTS || voters <= (MIN_PEOPLE - 1) * (1 + most_held))
}

/// Returns the questions of an election that too few people would answer if everybody voted, and all proxies were used.
pub fn questions_left_to_few(election: &ElectionState) -> Vec<usize> {
    if election.is_meeting() || min_ballots_with_proxies(election).is_none() {
        return Vec::new();
    }
    let people = |contest: usize| {
        let may_answer = |voter: Entitlement| election.terms().may_answer(contest, voter);
        people_with_all_proxies(election, election, election.entitled_in(contest).voters, &may_answer)
    };
    (0..election.definition().contests.len()).filter(|contest| people(*contest) < MIN_PEOPLE).collect()
}

/// Counts the people who would cast the ballots of the `voters` who are in a sum. `home` has the proxies.
pub(super) fn people_with_all_proxies(
    election: &ElectionState,
    home: &ElectionState,
    voters: u64,
    is_in: &dyn Fn(Entitlement) -> bool,
) -> u64 {
    let attendance = home.attendance();
    let may_answer = |member: &Pseudonym| attendance.member(member).is_some_and(|attendee| is_in(attendee.entitlement));
    let mut represented = BTreeSet::new();
    let mut holders = BTreeSet::new();
    for member in grantors(attendance) {
        if let Some(proxy) = attendance.member(&member).and_then(|attendee| attendee.proxy)
            && may_answer(&member)
            && !has_voted_in_person(election, &member)
        {
            represented.insert(member);
            holders.insert(proxy.holder);
        }
    }
    let in_person = voters.saturating_sub(represented.len() as u64);
    // A holder who answers it in person is among those already.
    holders.retain(|holder| !may_answer(holder) || represented.contains(holder));
    in_person + holders.len() as u64
}

/// Whether a member's counted online ballot is their own.
pub fn has_voted_in_person(election: &ElectionState, member: &Pseudonym) -> bool {
    let ballot = election.voter(member).and_then(|record| record.counted);
    ballot.is_some_and(|ballot| election.proxy_number(ballot.sequence) == 0)
}

/// Returns the first question that would raise an alarm in an open election or vote if it closed now.
pub fn question_with_too_few_people(election: &ElectionState) -> Option<u16> {
    let min_ballots = min_ballots_with_proxies(election)?;
    if election.phase() != Phase::Open {
        return None;
    }
    let mut questions = (0..=u16::MAX).take(election.definition().contests.len());
    questions.find(|question| has_ballots_of_few_people(election, usize::from(*question), min_ballots))
}

fn has_ballots_of_few_people(election: &ElectionState, contest: usize, min_ballots: u64) -> bool {
    let paper_wins = election.terms().paper() == Some(Precedence::PaperWins);
    let mut ballots = 0;
    let mut people = BTreeSet::new();
    for voice in election.online_voices() {
        // Such a ballot is only taken out after the close, when it is too late for another.
        let gives_way = paper_wins && election.paper().is_some_and(|paper| paper.is_marked(&voice.member));
        if gives_way || !election.terms().may_answer(contest, voice.entitlement) {
            continue;
        }
        ballots += 1;
        people.insert(voice.person);
        if people.len() as u64 >= MIN_PEOPLE {
            return false;
        }
    }
    ballots >= min_ballots
}

/// Refuses to settle paper marks that would take out so many online ballots that those of too few people are left.
pub(super) fn check_marks_leave_enough_people(election: &ElectionState) -> Result<(), Problem> {
    let Some(min_ballots) = min_ballots_with_proxies(election) else { return Ok(()) };
    if election.terms().paper() != Some(Precedence::PaperWins) || election.phase() != Phase::Closed {
        return Ok(());
    }
    for (at, contest) in standing(election).definition.contests.iter().enumerate() {
        if has_ballots_of_few_people(election, at, min_ballots) {
            return Err(Problem::worded(Code::TooFewPeople, "refusal-too-few-after-marks", &[("title", &contest.title)]));
        }
    }
    Ok(())
}

/// Refuses to close an election or a meeting's vote by hand if it could then only be cancelled.
pub(super) fn check_enough_people(election: &ElectionState) -> Result<(), Problem> {
    let Some(question) = question_with_too_few_people(election) else { return Ok(()) };
    let title = election.wording(&Wording::Question { question }).unwrap_or_default();
    let id = if election.meeting_id().is_some() { "refusal-too-few-in-vote" } else { "refusal-too-few-in-election" };
    Err(Problem::worded(Code::TooFewPeople, id, &[("title", title)]))
}
