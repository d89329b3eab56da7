//! Refuses a decision that the count contradicts, and says what the chair can do instead.

use std::collections::BTreeMap;

use voting_api::OpenTie;
use voting_api::codes::Code;
use voting_core::declared::{Contradiction, Judgement, Moment, judge, vote_of};
use voting_core::election::Entitlement;
use voting_core::entry::{Decision, Manner, Ruling};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::Outline;
use voting_gateway_elections::decision_words::why_refused;
use voting_gateway_elections::elections::outcome::{Barred, Candidate, seated_options};
use voting_wording::Language;

use super::order::{invalid, out_of_order, wrong_choice};

/// Checks a decision that takes the place of a ballot. No hand may be raised for the `instructed`.
pub(super) fn check_in_hall(outline: &Outline<'_>, decision: &Decision, instructed: &[Entitlement]) -> Result<(), Problem> {
    // The ledger refuses everything then, and says how many are missing.
    if outline.meeting.quorum().is_some_and(|quorum| !quorum.is_met()) {
        return Ok(());
    }
    let Some(contradiction) = contradiction_of(outline, decision, instructed)? else { return Ok(()) };
    let advice = |id: &'static str| Refusal { contradiction: &contradiction, advice: id };
    Err(match &contradiction {
        Contradiction::NobodyPresent => advice("result-advice-check-in").out_of_order(),
        Contradiction::TooManyHands { .. } if !instructed.is_empty() => advice("result-advice-early-voters").about("hands"),
        Contradiction::TooManyHands { .. } => advice("result-advice-check-in-or-count").about("hands"),
        Contradiction::MoreHandsThanMembers { .. } => advice("result-advice-count").about("hands"),
        Contradiction::NoQuorum(_) => advice("result-advice-check-in-or-cancel").out_of_order(),
        Contradiction::Missed { is_counted: true, .. } => advice("result-advice-reject-or-count").about("hands"),
        Contradiction::Missed { .. } => advice("result-advice-check-in-or-reject").out_of_order(),
        Contradiction::Reached => advice("result-advice-outcome-or-count").about("hands"),
        Contradiction::NeedsBallot => advice("result-advice-ballot").out_of_order(),
        Contradiction::NoTie if decision.hands.is_some() => advice("result-advice-hands-or-count").about("hands"),
        Contradiction::NoTie | Contradiction::NotAChoice => advice("result-advice-hands").out_of_order(),
        Contradiction::Limit(_) | Contradiction::NotStanding(_) => advice("result-advice-others").about("elected"),
    })
}

/// Why a decision is refused, and what the chair can do instead.
struct Refusal<'a> {
    contradiction: &'a Contradiction,
    /// The id of a message.
    advice: &'static str,
}

impl Refusal<'_> {
    fn out_of_order(&self) -> Problem {
        Problem::new(Code::OutOfOrder, self.detail()).with_translations(self.translations())
    }

    fn about(&self, field: &str) -> Problem {
        Problem::about_field(Code::InvalidProceeding, field, self.detail()).with_translations(self.translations())
    }

    fn detail(&self) -> String {
        format!("{}. {}", self.contradiction, Language::ENGLISH.text(self.advice).trim_end_matches('.'))
    }

    fn translations(&self) -> BTreeMap<String, String> {
        let in_words = |language: Language| format!("{} {}", why_refused(language, self.contradiction), language.text(self.advice));
        Language::all().map(|language| (language.tag().to_owned(), in_words(language))).collect()
    }
}

/// Checks the casting vote on a tie of ballots.
pub(super) fn check_on_tie(outline: &Outline<'_>, decision: &Decision, tie: OpenTie) -> Result<(), Problem> {
    if contradiction_of(outline, decision, &[])?.is_none() {
        return Ok(());
    }
    let Some(tie) = outline.without_barred(tie) else {
        return Err(out_of_order("refusal-all-tied-barred", &[]));
    };
    let named = if let Ruling::Elected(names) = &decision.ruling { names.len() } else { 0 };
    let is_complete = named == usize::from(tie.seats);
    let id = match &tie.seat_names {
        Some(_) if is_complete => "refusal-tie-impossible-by-seat",
        Some(_) => "refusal-tie-choose-by-seat",
        None if is_complete => "refusal-tie-impossible",
        None => "refusal-tie-choose",
    };
    let order = tie.seat_names.as_deref().unwrap_or_default().join(", ");
    Err(wrong_choice(id, |words| {
        [("seats", tie.seats.to_string()), ("names", words.list(&tie.candidates)), ("order", order.clone())]
    }))
}

/// Refuses to give somebody a second office, and then asks the count.
fn contradiction_of(
    outline: &Outline<'_>,
    decision: &Decision,
    instructed: &[Entitlement],
) -> Result<Option<Contradiction>, Problem> {
    let meeting = outline.meeting;
    let vote = outline.state.election(vote_of(meeting, decision)).map(|vote| &**vote);
    let vote = vote.filter(|vote| vote.meeting_id() == Some(meeting.id()));
    let barred = match vote {
        Some(vote) => check_offices(outline, vote, decision)?,
        None => Vec::new(),
    };
    match judge(meeting, vote, decision, Moment::Now { barred: &barred, instructed }) {
        Judgement::Contradicts(contradiction) => Ok(Some(contradiction)),
        Judgement::Agrees | Judgement::Unchecked(_) => Ok(None),
    }
}

/// Returns the candidates who hold another office, or have withdrawn in another round.
fn check_offices(outline: &Outline<'_>, vote: &ElectionState, decision: &Decision) -> Result<Vec<String>, Problem> {
    outline.check_offices_known(vote, decision)?;
    // Under limits, a casting vote can also give a seat to somebody whom the chair does not name.
    let seated = if decision.manner == Manner::CastingVote { seated_options(vote, decision) } else { Vec::new() };
    let mut unavailable = Vec::new();
    for Barred { candidate, office } in outline.barred(vote, decision.contest) {
        let name = candidate.name;
        if matches!(&decision.ruling, Ruling::Elected(names) if names.contains(&name)) {
            return Err(invalid("elected", "refusal-already-elected", &[("name", &name), ("office", &office)]));
        }
        if candidate.option.is_some_and(|option| seated.contains(&option)) {
            return Err(invalid("elected", "refusal-also-elects", &[("name", &name), ("office", &office)]));
        }
        unavailable.push(name);
    }
    let by_ballots = vote.outcomes().get(usize::from(decision.contest));
    let gets_a_seat = |option: u16| seated.contains(&option) && by_ballots.is_none_or(|won| won.elected().all(|it| it != option));
    for Candidate { option, name, .. } in outline.withdrawn_elsewhere(vote, decision.contest) {
        if option.is_some_and(gets_a_seat) {
            return Err(invalid("elected", "refusal-elects-withdrawn", &[("name", &name)]));
        }
        unavailable.push(name);
    }
    check_has_no_rival(vote, decision, &unavailable)?;
    Ok(unavailable)
}

/// The minutes remark on an "unopposed" winner who had a rival. Under `one_office` they cannot, since the record does not tell a rival
/// from somebody who held another office.
fn check_has_no_rival(vote: &ElectionState, decision: &Decision, unavailable: &[String]) -> Result<(), Problem> {
    let Ruling::Elected(names) = &decision.ruling else { return Ok(()) };
    if decision.manner != Manner::Unopposed || !vote.terms().bylaws(0).one_office {
        return Ok(());
    }
    for Candidate { name, .. } in Candidate::all_in(vote, 0) {
        if !names.contains(&name) && !unavailable.contains(&name) {
            return Err(invalid("elected", "refusal-not-unopposed", &[("name", &name)]));
        }
    }
    Ok(())
}
