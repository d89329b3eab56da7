//! Words what a meeting does besides its ballots: amendments, decisions on the chair's word, and ties that await the chair.

use voting_client::api::full::Meeting;
use voting_client::api::{
    AgendaItem, AmendmentModel, AmendmentStatus, DecisionModel, OpenTie, QuestionOutcome, TextChange, TextRun,
};
use voting_gateway_statements::declared::{chairs_word, sentence};
use voting_wording::Language;

use crate::local_time::format_reported_in_full;
use crate::output::join_with_and;

/// Formats what stands on a question as a line.
pub(crate) fn describe_outcome(outcome: &QuestionOutcome) -> String {
    Language::ENGLISH.labelled("result-outcome", outcome.summary_in("en")) + "\n"
}

/// Formats a decision as text, which always says whose word it is.
pub(crate) fn describe_decision(decision: &DecisionModel) -> String {
    let language = Language::ENGLISH;
    let declared = format!("{} {}", sentence(language, decision), chairs_word(language, decision));
    let Some(at) = &decision.retracted_at else { return declared + "\n" };
    let at = format_reported_in_full(at);
    let reason = decision.retracted_because.as_deref().unwrap_or_default();
    let retraction = language.say("minutes-decision-retracted", &[("at", &at), ("reason", reason)]);
    format!("{retraction}\n{}\n", language.labelled("minutes-decision-was", &declared))
}

/// Like [`describe_decision`], with the number that `voting meetings retract --decision` takes.
pub(crate) fn describe_numbered_decision(decision: &DecisionModel) -> String {
    format!("{} [entry {} of the record]\n", describe_decision(decision).trim_end(), decision.number)
}

/// Formats an amendment with its change marked, and the decisions on it. `heading` names it.
pub(crate) fn describe_amendment(heading: &str, amendment: &AmendmentModel) -> String {
    let status = match amendment.status {
        AmendmentStatus::Voting => "members are voting",
        AmendmentStatus::Carried => "carried",
        AmendmentStatus::Rejected => "rejected",
        AmendmentStatus::Withdrawn => "withdrawn",
        _ => "not decided",
    };
    let mark = |run: &TextRun| match run.change {
        TextChange::Removed => format!("[-{}-]", run.text),
        TextChange::Added => format!("{{+{}+}}", run.text),
        _ => run.text.clone(),
    };
    let marked: String = amendment.changes.iter().map(mark).collect();
    let decisions: String = amendment.decisions.iter().map(describe_numbered_decision).collect();
    format!("{heading}: {status}\n{}{decisions}", quote(&marked))
}

/// Says how the chair can decide the open ties of one vote, if it has any.
pub(crate) fn describe_ties_of(meeting: &Meeting, vote: &str) -> String {
    let ties = meeting.agenda.iter().flat_map(|item| item.ties.iter().map(move |tie| (item, tie)));
    ties.filter(|(_, tie)| tie.vote == vote).map(|(item, tie)| describe_tie(meeting, item, tie)).collect()
}

/// Says how the chair can decide a tie on an item, or on its amendment.
pub(crate) fn describe_tie(meeting: &Meeting, item: &AgendaItem, tie: &OpenTie) -> String {
    let (between, outcome) = match tie.candidates.as_slice() {
        [] => (String::new(), "--carried or --rejected"),
        [only] => (format!(" for {only}"), "--elected NAME"),
        names => (format!(" between {}", join_with_and(names)), "--elected NAME"),
    };
    let order =
        tie.seat_names.as_ref().map(|names| format!(" for each seat, in this order ({}),", names.join(", "))).unwrap_or_default();
    let amendment = if item.votes.contains(&tie.vote) { "" } else { " --amendment" };
    let question = if tie.contest > 0 { format!(" --question {}", u32::from(tie.contest) + 1) } else { String::new() };
    format!(
        "The chair's casting vote can still decide the tie{between}. Add {outcome}{order} to:\n  \
         voting meetings decide {} {}{amendment}{question} --by casting-vote\n",
        meeting.id, item.id
    )
}

/// Marks every line of a wording, so that none can pass for a line of this program.
pub(crate) fn quote(wording: &str) -> String {
    wording.lines().map(|line| format!("│ {line}\n")).collect()
}
