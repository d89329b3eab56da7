//! API, verifier, mail and minutes state the proceedings that the model has, and mark each decision as the chair's word.

use voting_client::api::full::Meeting;
use voting_client::api::{
    AgendaItem, AmendmentStatus, DecidedBy, DecisionModel, DecisionOutcome, OpenTie, ServerReason, SetAsideBy,
};
use voting_client::office::NextMeeting;
use voting_core::entry::{Manner, Proceeding, Ruling};
use voting_core::state::ElectionState;
use voting_core::{ElectionId, Timestamp};

use super::outcome;
use crate::fault::{Checked, ensure};
use crate::model::count::RankedTie;
use crate::model::proceedings::{Decided, Fate};
use crate::model::{Model, Phase, Session};
use crate::stage::Stage;
use crate::story::own_rules::DEFAULT;
use crate::story::{Declaration, MISSING_TEXT, Matter, Name};

const CHAIRS_WORD: &str = "Declared by the chair.";

/// A decision, as any record has it.
#[derive(Debug, PartialEq)]
struct Stated {
    by: DecidedBy,
    is_carried: bool,
    elected: String,
    hands: Option<(u32, u32)>,
    stands: bool,
}

impl Stated {
    fn by_model(decided: &Decided) -> Self {
        let Declaration { by, is_carried, hands, .. } = decided.declaration;
        Self { by, is_carried, elected: decided.elected.join(" and "), hands, stands: decided.stands }
    }

    fn by_api(decision: &DecisionModel) -> Self {
        Self {
            by: decision.by,
            is_carried: decision.outcome != DecisionOutcome::Rejected,
            elected: decision.elected.join(" and "),
            hands: decision.hands.map(|hands| (hands.in_favour, hands.against)),
            stands: decision.retracted_at.is_none(),
        }
    }
}

/// The meeting shows the model's notice, sittings, agenda and decisions. So it says nothing of an amendment whose result is held.
pub(crate) async fn check_agenda(stage: &Stage<'_, '_>) -> Checked {
    let (model, shown) = (&stage.year.model, stage.office.meeting(stage.year.home()).show_full().await?);
    check_sittings(&shown, model)?;
    check_order(&shown.agenda, &model.proceedings.notice.agenda, model)?;
    let mut decisions: Vec<&DecisionModel> = Vec::new();
    for (listed, matter) in shown.agenda.iter().zip(&model.proceedings.notice.agenda) {
        decisions.extend(listed.amendments.iter().flat_map(|amendment| &amendment.decisions).chain(&listed.decisions));
        if let Matter::Item(item) = *matter {
            check_item(&shown, listed, model, item)?;
        }
    }
    decisions.sort_by_key(|decision| decision.number);
    check_decisions("API", &decisions.into_iter().map(Stated::by_api).collect::<Vec<_>>(), model)
}

fn check_sittings(shown: &Meeting, model: &Model<'_>) -> Checked {
    let (record, time) = (&model.proceedings, |text: &str| text.parse::<Timestamp>().unwrap());
    let found = (shown.place.as_deref().unwrap_or_default(), shown.starts_at.as_deref().map(time));
    // A second call cannot begin before its time, so the chair has brought that forward.
    let was_moved = model.second_call().is_some() && model.session != Session::Adjourned;
    let expected = (record.notice.place, if was_moved { found.1 } else { record.starts_at.map(time) });
    ensure!(found == expected, WhatPeopleAreToldIsTrue, "The place and the time are {found:?}, not {expected:?}.");

    let (quorums, is_sitting) = (shown.adjournments.iter().map(|end| end.quorum.met), model.session == Session::Open);
    let found = (quorums.collect::<Vec<_>>(), shown.is_adjourned(), shown.second_call.is_some(), is_sitting && shown.quorum.met);
    let is_adjourned = model.session == Session::Adjourned;
    let expected = (record.adjournments.clone(), is_adjourned, model.second_call().is_some(), is_sitting && model.has_quorum());
    let what = "The quorums of past sittings, and whether it is adjourned, at the second call and quorate";
    ensure!(found == expected, WhatPeopleAreToldIsTrue, "{what}: {found:?}, not {expected:?}.");
    Ok(())
}

fn check_order(agenda: &[AgendaItem], matters: &[Matter], model: &Model<'_>) -> Checked {
    let found: Vec<_> = agenda.iter().map(|item| item.title.as_str()).collect();
    let expected: Vec<_> = matters.iter().map(|matter| model.story.title_of(*matter)).collect();
    ensure!(found == expected, WhatPeopleAreToldIsTrue, "The agenda is {found:?}, not {expected:?}.");
    Ok(())
}

fn check_item(shown: &Meeting, listed: &AgendaItem, model: &Model<'_>, item: usize) -> Checked {
    let fate = |status: AmendmentStatus| match status {
        AmendmentStatus::Carried => Fate::Carried,
        AmendmentStatus::Rejected => Fate::Rejected,
        AmendmentStatus::Withdrawn => Fate::Withdrawn,
        _ => Fate::Pending,
    };
    let found: Vec<_> = listed.amendments.iter().map(|amendment| fate(amendment.status)).collect();
    let expected: Vec<_> = model.amendments_to(item).into_iter().map(|amendment| model.fate(amendment)).collect();
    let (found, expected) = ((found, listed.final_wording.as_deref()), (expected, model.amended_wording(item)));
    ensure!(found == expected, TheResultIsTheModels, "The amendments and the wording are {found:?}, not {expected:?}.");

    for (shown, amendment) in listed.amendments.iter().zip(model.amendments_to(item)) {
        outcome::check("amendment", &shown.outcomes, model, amendment, &model.story.agenda[amendment].questions)?;
    }
    outcome::check("agenda", &listed.outcomes, model, item, &model.story.agenda[item].questions)?;
    check_early_ballots(shown, listed, model, item)
}

fn check_early_ballots(shown: &Meeting, listed: &AgendaItem, model: &Model<'_>, item: usize) -> Checked {
    // The server may have cancelled such a vote, or taken its paper into account, by itself.
    if model.votes[item].phase == Phase::Closed {
        return Ok(());
    }
    let (found, expected) = ((listed.early_ballots, listed.set_aside), model.early_ballots(item));
    ensure!(
        found == expected,
        NoBallotIsSetAsideInSilence,
        "The early ballots that count and do not are {found:?}, not {expected:?}."
    );
    let reason = shown.votes.iter().find(|vote| vote.id == listed.id).and_then(|vote| vote.cancel_reason.as_deref());
    let is_explained = match listed.set_aside_by {
        None => listed.set_aside == 0,
        Some(SetAsideBy::Decision) => reason.and_then(ServerReason::of) == Some(ServerReason::DecidedWithoutBallot),
        Some(SetAsideBy::Repeat) => reason.is_none(),
        Some(_) => reason.is_some(),
    };
    ensure!(is_explained, NoBallotVanishes, "Those who voted early are told of {:?} and {reason:?}.", listed.set_aside_by);
    Ok(())
}

/// The vote that has just opened asks about the wording that the meeting has arrived at. If that is new, it has no ballots yet.
pub(crate) async fn check_wording(stage: &Stage<'_, '_>, item: usize, id: ElectionId) -> Checked {
    let (model, vote) = (&stage.year.model, &stage.year.model.votes[item]);
    let shown = stage.office.election(id).show().await?.election.full;
    let question = &shown.contests[0];
    let asked = question.text.as_deref().filter(|text| !text.is_empty()).unwrap_or(question.title.as_str());
    let wording = model.amended_wording(item).unwrap_or(vote.rules.questions[0].wording());
    // A vote that takes the place of another has its corrected words.
    ensure!(
        asked == wording || asked == MISSING_TEXT,
        NoBallotCountsForAnotherWording,
        "The ballot asks about “{asked}”, not “{wording}”."
    );
    let has_ballots = stage.year.confirmed.iter().any(|confirmed| confirmed.ballot.election == id);
    ensure!(!has_ballots || !vote.online.is_empty(), NoBallotCountsForAnotherWording, "The vote keeps its early ballots.");
    Ok(())
}

/// Checks the casting vote that is offered after a ranking. Returns who is tied, and for how many seats.
pub(crate) fn check_tie(tie: Option<&OpenTie>, model: &Model<'_>, item: usize) -> Checked<Option<(Vec<Name>, usize)>> {
    if !model.story.procedure.has_casting_vote || model.session != Session::Open || model.is_decided(item) {
        return Ok(None);
    }
    let question = &model.votes[item].rules.questions[0];
    let offered = |tie: &OpenTie| -> Vec<Name> {
        question.people().into_iter().filter(|name| tie.candidates.contains(&model.spelling(question.title, name))).collect()
    };
    let found = tie.map(|tie| (offered(tie), usize::from(tie.seats)));
    let expected = model.ranked_tie(item);
    let is_right = match (&expected, &found) {
        (RankedTie::Nothing | RankedTie::Tangled(_), None) => true,
        (RankedTie::Among(tied, seats), Some(found)) => (tied, seats) == (&found.0, &found.1),
        (RankedTie::Tangled(open), Some((offered, _))) => offered.iter().all(|name| open.contains(name)),
        _ => false,
    };
    let names_others = tie.is_some_and(|tie| tie.candidates.iter().filter(|name| *name != DEFAULT).count() != offered(tie).len());
    ensure!(is_right && !names_others, TheResultIsTheModels, "The chair is offered {tie:?}, and the model has {expected:?}.");
    Ok(found)
}

/// A copy has the agenda that was announced, and the members unless they were erased.
pub(crate) fn check_copy(next: &NextMeeting, agenda: &[AgendaItem], earlier: &Model<'_>) -> Checked {
    let members = if earlier.is_erased { 0 } else { earlier.roll.len() as u64 };
    ensure!(next.members == members, WhatPeopleAreToldIsTrue, "The copy has {} members, not {members}.", next.members);
    check_order(agenda, &earlier.as_announced().agenda, earlier)
}

/// A result has the casting vote on it, unless that was taken back.
pub(crate) fn check_casting_vote(beside_result: &[DecisionModel], decided: Option<&Decided>) -> Checked {
    let found: Vec<_> = beside_result.iter().map(Stated::by_api).collect();
    let expected: Vec<_> = decided.into_iter().map(Stated::by_model).collect();
    ensure!(found == expected, AllRecordsAgree, "The result has the casting votes {found:?}, not {expected:?}.");
    Ok(())
}

pub(crate) fn check_bundle(bundle: &[u8], verified: &ElectionState, model: &Model<'_>) -> Checked {
    let (proceedings, is_used) = (verified.proceedings(), model.proceedings.is_used);
    // Later versions have a law of their own.
    let is_later = [b"voting/bundle/v7", b"voting/bundle/v8", b"voting/bundle/v9"].iter().any(|magic| bundle.starts_with(*magic));
    let has_format = bundle.starts_with(b"voting/bundle/v6") == is_used || is_later;
    let is_right = has_format && proceedings.is_empty() != is_used;
    ensure!(is_right, APlainMeetingKeepsItsFormat, "The bundle is a {}, with {proceedings:?}.", bundle[..16].escape_ascii());
    let mut found = Vec::new();
    for minuted in proceedings.iter() {
        let Proceeding::Decision(decision) = &minuted.proceeding else { continue };
        found.push(Stated {
            by: match decision.manner {
                Manner::Unopposed => DecidedBy::Unopposed,
                Manner::CastingVote => DecidedBy::CastingVote,
                _ => DecidedBy::Hands,
            },
            is_carried: decision.ruling != Ruling::Rejected,
            elected: if let Ruling::Elected(names) = &decision.ruling { names.join(" and ") } else { String::new() },
            hands: decision.hands.map(|hands| (hands.in_favour, hands.against)),
            stands: proceedings.decision(decision.subject, decision.contest).is_some_and(|(last, _)| last.number == minuted.number),
        });
    }
    check_decisions("verifier", &found, model)
}

fn check_decisions(record: &str, found: &[Stated], model: &Model<'_>) -> Checked {
    let expected: Vec<_> = model.proceedings.decisions.iter().map(Stated::by_model).collect();
    ensure!(found == expected.as_slice(), AllRecordsAgree, "The {record} has the decisions\n  {found:?}, not\n  {expected:?}.");
    Ok(())
}

/// The minutes keep every decision, and say which were taken back.
pub(crate) fn check_minutes(text: &str, model: &Model<'_>) -> Checked {
    let record = &model.proceedings;
    check_sentences("minutes", text, &record.decisions.iter().collect::<Vec<_>>())?;
    let adjourned = |had_quorum: bool| record.adjournments.iter().filter(|had| **had == had_quorum).count();
    let counts = [
        ("This decision was taken back", record.decisions.iter().filter(|decided| !decided.stands).count()),
        ("The meeting was adjourned.", adjourned(true)),
        ("There was no quorum, and the meeting was adjourned.", adjourned(false)),
    ];
    for (phrase, times) in counts {
        ensure!(
            text.matches(phrase).count() == times,
            AllRecordsAgree,
            "The minutes should say “{phrase}” {times} times:\n  {text}"
        );
    }
    let set_aside: Vec<u64> =
        (0..model.votes.len()).map(|item| model.early_ballots(item).1).filter(|ballots| *ballots > 0).collect();
    let phrase = "Early ballots set aside: ";
    let is_stated = |ballots: &u64| text.contains(&format!("{phrase}{ballots}."));
    ensure!(
        text.matches(phrase).count() == set_aside.len() && set_aside.iter().all(is_stated),
        NoBallotIsSetAsideInSilence,
        "The minutes should count {set_aside:?} early ballots as set aside:\n  {text}"
    );
    let wordings =
        (0..model.votes.len()).filter_map(|item| model.amended_wording(item)).map(|text| format!("Final wording {text}"));
    for phrase in wordings {
        ensure!(text.contains(&phrase), AllRecordsAgree, "The minutes should say “{phrase}”:\n  {text}");
    }
    Ok(())
}

/// The mail has only the decisions that stand.
pub(crate) fn check_mail(text: &str, model: &Model<'_>) -> Checked {
    check_sentences("mail", text, &model.proceedings.decisions.iter().filter(|decided| decided.stands).collect::<Vec<_>>())
}

fn check_sentences(record: &str, text: &str, decisions: &[&Decided]) -> Checked {
    let sentences: Vec<_> = decisions.iter().copied().map(sentence).collect();
    for one in &sentences {
        let times = sentences.iter().filter(|other| *other == one).count();
        ensure!(
            text.matches(one.as_str()).count() == times,
            AllRecordsAgree,
            "The {record} should say “{one}” {times} times:\n  {text}"
        );
    }
    let (marks, due) = (text.matches(CHAIRS_WORD).count(), decisions.len());
    ensure!(marks == due, ADecisionIsTheChairsWord, "The {record} has {marks} times “{CHAIRS_WORD}”, not {due}:\n  {text}");
    Ok(())
}

/// States a decision as mail and minutes should.
pub(crate) fn sentence(decided: &Decided) -> String {
    let Stated { by, is_carried, hands, .. } = Stated::by_model(decided);
    let mut names = decided.elected.clone();
    // A vote can be changed once its decision is taken back, so its seats are no longer named.
    if decided.stands {
        for (name, seat) in names.iter_mut().zip(&decided.seats) {
            *name = format!("{name} ({seat})");
        }
    }
    let elected = match names.as_slice() {
        [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        one_or_none => one_or_none.concat(),
    };
    let manner = match by {
        DecidedBy::Unopposed if elected.is_empty() => "without objection",
        DecidedBy::Unopposed => "unopposed",
        DecidedBy::CastingVote => "on the chair’s casting vote",
        _ => "on a show of hands",
    };
    let outcome = match (elected.is_empty(), is_carried) {
        (false, _) => format!("Elected {manner}: {elected}"),
        (true, true) => format!("Carried {manner}"),
        (true, false) => format!("Rejected {manner}"),
    };
    match hands.map(|(in_favour, against)| format!("{in_favour} for, {against} against")) {
        None => format!("{outcome}."),
        Some(figures) if by == DecidedBy::CastingVote => format!("{outcome}, after a tied show of hands ({figures})."),
        Some(figures) if elected.is_empty() => format!("{outcome}: {figures}."),
        Some(figures) => format!("{outcome} ({figures})."),
    }
}
