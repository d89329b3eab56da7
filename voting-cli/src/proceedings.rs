//! Words what a meeting does besides its ballots: amendments, decisions on the chair's word, and ties that await the chair.

use voting_client::api::full::Meeting;
use voting_client::api::{
    AgendaItem, AmendmentModel, AmendmentStatus, DecidedBy, DecisionModel, DecisionOutcome, HandCount, OpenTie, QuestionOutcome,
    TextChange, TextRun,
};

use crate::output::{join_with_and, pluralize, sanitize};

/// Formats what stands on a question as a line.
pub(crate) fn describe_outcome(outcome: &QuestionOutcome) -> String {
    format!("Outcome: {}\n", sanitize(outcome.summary_in("en")))
}

/// Formats a decision as a line, which always says whose word it is.
pub(crate) fn describe_decision(decision: &DecisionModel) -> String {
    let outcome = match decision.outcome {
        DecisionOutcome::Carried => "carried".to_owned(),
        DecisionOutcome::Rejected => "rejected".to_owned(),
        DecisionOutcome::Elected => format!("{} elected", join_with_and(decision.elected.as_slice())),
        _ => "decided".to_owned(),
    };
    let manner = match decision.by {
        DecidedBy::Hands => "by a show of hands",
        DecidedBy::Unopposed => "unopposed",
        DecidedBy::CastingVote => "by the casting vote",
        _ => "without a ballot",
    };
    let hands = decision.hands.map(|hands| format!(", with {}", describe_hands(hands))).unwrap_or_default();
    let taken_back = decision.retracted_because.as_ref().map(|reason| format!(" TAKEN BACK: {reason}")).unwrap_or_default();
    let unchecked = decision.unchecked_reason.as_ref().map(|reason| format!(" Rule not checked: {reason}.")).unwrap_or_default();
    format!("Decision (the chair's word): {outcome} {manner}{hands}.{unchecked}{taken_back}\n")
}

/// Like [`describe_decision`], with the number that `voting meetings retract --decision` takes.
pub(crate) fn describe_numbered_decision(decision: &DecisionModel) -> String {
    format!("{} [entry {} of the record]\n", describe_decision(decision).trim_end(), decision.number)
}

/// Formats the figures of a show of hands.
pub(crate) fn describe_hands(hands: HandCount) -> String {
    let abstentions = hands.abstaining.map(|number| format!(", {}", pluralize(number, "abstention", "abstentions")));
    format!("{} for, {} against{}", hands.in_favour, hands.against, abstentions.unwrap_or_default())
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
