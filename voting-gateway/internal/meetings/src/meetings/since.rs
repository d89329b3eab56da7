//! What a meeting has done since a round, which a vote that follows it must keep, or say that it undoes.

use voting_api::VoteDifference;
use voting_api::codes::Code;
use voting_core::election::{Charter, Phase};
use voting_core::entry::{Correction, Wording};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{Business, Outline, office_holders_on};
use voting_gateway_elections::elections::derive::{
    carried_corrections, carry_corrections, difference, in_every_language, listed, number_of,
};
use voting_gateway_elections::elections::disclosure::is_held;
use voting_gateway_rolls::current_charter::is_withdrawn_for_office;

/// Refuses to go on from a round that the meeting has left behind. That would bring back the winners and the seats of that time.
pub(super) fn check_is_current(outline: &Outline<'_>, earlier: &ElectionState) -> Result<(), Problem> {
    let Some(business) = outline.business(earlier.id().into()) else { return Ok(()) };
    if business.has_gone_past(earlier) {
        return Err(Problem::new(Code::WrongPhase, "this question has been put again since: go on from its latest round"));
    }
    if business.has_lost_its_casting_vote(earlier) {
        let detail = "this run-off followed a casting vote that has been taken back: go on from the round that was tied";
        return Err(Problem::new(Code::WrongPhase, detail));
    }
    Ok(())
}

/// Marks as withdrawn whoever has withdrawn in another round. `charter` has the questions and the options of `earlier`.
pub(super) fn with_all_withdrawals(outline: &Outline<'_>, earlier: &ElectionState, mut charter: Charter) -> Charter {
    let Some(business) = outline.business(earlier.id().into()) else { return charter };
    for (at, contest) in (0_u16..).zip(&mut charter.definition.contests) {
        contest.withdrawn.extend(business.withdrawn_in_past_rounds(earlier, at));
        contest.withdrawn.sort_unstable();
        contest.withdrawn.dedup();
    }
    let mut all_bylaws = charter.terms.all_bylaws().to_vec();
    for (at, bylaws) in all_bylaws.iter_mut().enumerate() {
        let mut gone = Vec::new();
        for (index, person) in (0_u16..).zip(people_on_lists(business, earlier, &charter, at)) {
            if person.has_withdrawn {
                gone.push(index);
            }
        }
        *bylaws = bylaws.without_people(&gone).into_owned();
    }
    Charter { definition: charter.definition, terms: charter.terms.with_bylaws(all_bylaws) }
}

/// What has become of somebody on a closed list.
struct ListedPerson<'a> {
    /// Every spelling of their name, since a round starts from the corrected one of the round that it follows.
    names: Vec<&'a str>,
    correction: Option<&'a Correction>,
    has_withdrawn: bool,
}

/// Follows the people on the closed lists of a charter's question through the rounds that were held after `earlier`.
fn people_on_lists<'a>(business: &Business<'a>, earlier: &ElectionState, charter: &'a Charter, at: usize) -> Vec<ListedPerson<'a>> {
    let bylaws = charter.terms.bylaws(at);
    let Some(contest) = charter.definition.contests.get(at) else { return Vec::new() };
    if !bylaws.has_closed_lists() {
        return Vec::new();
    }
    let mut people = Vec::new();
    for candidate in &bylaws.candidates {
        people.push(ListedPerson { names: vec![candidate.name.as_str()], correction: None, has_withdrawn: false });
    }
    for round in business.votes_after(earlier.id()) {
        // Seats that go to lists have no run-off, so such a question keeps its place.
        let is_asked = round.definition().contests.get(at).is_some_and(|asked| asked.title == contest.title);
        let Ok(question) = u16::try_from(at) else { break };
        if !is_asked || round.phase() <= Phase::Open {
            continue;
        }
        for (index, candidate) in (0_u16..).zip(&round.terms().bylaws(at).candidates) {
            let Some(person) = people.iter_mut().find(|person| person.names.contains(&candidate.name.as_str())) else { continue };
            person.has_withdrawn |= round.determinations().withdrawn_in(question).any(|gone| gone == index);
            for made in round.corrections() {
                if *made.correction.place() == (Wording::Person { question, person: index }) {
                    person.names.push(made.correction.corrected());
                    person.correction = Some(&made.correction);
                }
            }
        }
    }
    people
}

/// Returns the corrections that a vote needs if it follows `earlier`: that round's, and those of the rounds since.
pub(super) fn all_corrections(outline: &Outline<'_>, earlier: &ElectionState, charter: &Charter) -> Vec<Correction> {
    let mut corrections = carried_corrections(earlier, charter);
    let Some(business) = outline.business(earlier.id().into()) else { return corrections };
    for later in business.votes_after(earlier.id()) {
        if later.id() != charter.definition.id {
            carry_corrections(&mut corrections, later, charter);
        }
    }
    for question in (0..=u16::MAX).take(charter.definition.contests.len()) {
        for (person, listed) in (0_u16..).zip(people_on_lists(business, earlier, charter, question.into())) {
            if let Some(made) = listed.correction
                && listed.names.first() != Some(&made.corrected())
            {
                let place = Wording::Person { question, person };
                corrections.push(Correction::new(place, made.corrected().to_owned(), made.note().to_owned()));
            }
        }
    }
    corrections
}

/// Says what is lost if all of `earlier` is put again as `repeat`, and who is back in it. It uses only what is public.
pub(super) fn undone_by_repeat(outline: &Outline<'_>, earlier: &ElectionState, repeat: &Charter) -> Vec<VoteDifference> {
    let mut sentences = Vec::new();
    if earlier.phase() != Phase::Cancelled {
        sentences.push(difference("result-change-superseded", &[]));
        sentences.extend(lost_wins(outline, earlier));
    }
    if is_held(earlier) && earlier.definition().contests.iter().any(|contest| contest.seats > 1) {
        sentences.push(difference("result-change-held", &[]));
    }
    let still_barred = office_holders_on(outline.state, repeat);
    for withdrawal in earlier.withdrawals() {
        let question = withdrawal.contest;
        let option = withdrawal.option;
        let is_barred = still_barred.iter().any(|(at, barred)| *at == question && barred.candidate.option == Some(option));
        if is_withdrawn_for_office(earlier, question, option) && !is_barred {
            let name = earlier.wording(&Wording::Option { question, option }).unwrap_or_default();
            sentences.push(difference("result-change-out-of-office", &[("name", name)]));
        }
    }
    sentences
}

/// Says how to settle a tie that is only about who has which seat. No run-off does, and a repeat puts the seats themselves at stake.
pub(super) fn unsettled_seat_names(meeting: &ElectionState, earlier: &ElectionState) -> Vec<VoteDifference> {
    // A tie is held back with its figures.
    if earlier.phase() != Phase::Published {
        return Vec::new();
    }
    let mut sentences = Vec::new();
    for (question, bylaws) in (0_u16..).zip(earlier.terms().all_bylaws()) {
        let Some(findings) = earlier.findings(question.into()) else { continue };
        if bylaws.named_seats.is_empty() || meeting.proceedings().decision(earlier.id().into(), question).is_some() {
            continue;
        }
        let unnamed = findings.seated.iter().filter(|seated| seated.seat.is_none()).filter_map(|seated| seated.who.option);
        let names: Vec<&str> = unnamed.filter_map(|option| earlier.wording(&Wording::Option { question, option })).collect();
        if names.len() > 1 {
            sentences.push(in_every_language(|words| words.say("result-advice-seat-names", &[("names", &listed(&names, words))])));
        }
    }
    sentences
}

/// Names those who have won in `earlier`, or in a round that rests on it.
fn lost_wins(outline: &Outline<'_>, earlier: &ElectionState) -> Vec<VoteDifference> {
    let Some((item, None)) = outline.find(earlier.id().into()) else { return Vec::new() };
    let id = earlier.id().to_string();
    let mut sentences = Vec::new();
    for outcome in outline.outcomes(item, &[]) {
        let Some(first) = outcome.rounds.iter().position(|round| round.vote.as_ref() == Some(&id)) else { continue };
        let winners = outcome.winners.iter().filter(|winner| usize::from(winner.round) >= first);
        let names: Vec<&str> = winners.map(|winner| winner.name.as_str()).collect();
        if !names.is_empty() {
            sentences.push(in_every_language(|language| {
                let number = number_of(names.len());
                let names = listed(&names, language);
                language.say("result-change-lost-win", &[("names", &names), ("title", &outcome.title), ("number", number)])
            }));
        }
    }
    sentences
}
