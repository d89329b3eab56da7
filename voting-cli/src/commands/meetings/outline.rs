//! Formats a meeting's agenda, and says what it makes of each vote.

use voting_client::api::full::{Meeting, MeetingVote};
use voting_client::api::{AgendaItem, AgendaKind, AgendaStatus, RoundStatus};

use crate::agenda::{describe_status, item_of, numbered_items};
use crate::meeting::{describe_kind, describe_stage};
use crate::output::{pluralize, table};
use crate::proceedings::{describe_amendment, describe_numbered_decision, describe_tie, quote};
use crate::question::indented;

/// Formats what stands on each item that the meeting has dealt with.
pub(super) fn describe_outcomes(meeting: &Meeting) -> String {
    let mut lines = Vec::new();
    for item in &meeting.agenda {
        for outcome in item.outcomes.iter().filter(|outcome| outcome.has_history || item.status == AgendaStatus::Done) {
            let title = if item.outcomes.len() > 1 { format!("{}, {}", item.title, outcome.title) } else { outcome.title.clone() };
            let amended = if item.final_wording.is_some() { ", as amended" } else { "" };
            lines.push(format!("{title}{amended}: {}", outcome.summary_in("en")));
        }
    }
    if lines.is_empty() { String::new() } else { format!("\nOutcomes\n{}", indented(lines)) }
}

/// Formats the items as a table, followed by the amendments, decisions and open ties of each.
pub(super) fn describe(meeting: &Meeting) -> String {
    let items = numbered_items(meeting);
    if items.is_empty() {
        return "The agenda is empty.\n".to_owned();
    }
    let rows = (1u32..).zip(&items).map(|(number, item)| {
        let kind = match item.kind {
            AgendaKind::Motion => "motion",
            AgendaKind::Election => "election",
            AgendaKind::Ballot => "several questions",
            _ => "topic",
        };
        let origin = if item.from_floor { ", from the floor" } else { "" };
        [number.to_string(), item.title.clone(), format!("{kind}{origin}"), describe_status(item.status).to_owned()]
    });
    let mut text = table(["", "item", "kind", "status"], rows) + "\n";
    for (number, item) in (1u32..).zip(&items) {
        let course = describe_course(meeting, item);
        if !course.is_empty() {
            text.push_str(&format!("\n{number}. {}\n{}", item.title, indented(course.lines().map(str::to_owned))));
        }
    }
    text
}

/// Formats what has happened to an item, other than its ballots.
fn describe_course(meeting: &Meeting, item: &AgendaItem) -> String {
    let amendments = (1u32..).zip(&item.amendments);
    let mut text: String = amendments.map(|(number, it)| describe_amendment(&format!("Amendment {number}"), it)).collect();
    text.extend(item.final_wording.as_deref().map(|wording| format!("As amended:\n{}", quote(wording))));
    for decision in &item.decisions {
        if decision.title != item.title {
            text.push_str(&format!("On `{}`:\n", decision.title));
        }
        // A vote has its wording in the notice. A topic has it only here.
        if item.kind == AgendaKind::Topic {
            text.push_str(&quote(&decision.wording));
        }
        text.push_str(&describe_numbered_decision(decision));
    }
    if item.set_aside_by == Some(voting_client::api::SetAsideBy::Repeat) {
        text.push_str(&format!(
            "{} counted in the first round only.\n",
            pluralize(item.set_aside, "early ballot", "early ballots")
        ));
    } else if item.set_aside > 0 {
        text.push_str(&format!("{} set aside.\n", pluralize(item.set_aside, "early ballot was", "early ballots were")));
    }
    text.extend(item.ties.iter().map(|tie| describe_tie(meeting, item, tie)));
    text
}

/// Says how a vote is held, and where it comes from. The vote on an amended motion comes from wherever the motion did.
pub(super) fn kind_of(meeting: &Meeting, vote: &MeetingVote) -> String {
    let original = item_of(meeting, &vote.id).filter(|item| item.id != vote.id && vote.follows.is_none());
    let kind = describe_kind(vote.secret, original.map_or(vote.prepared, |item| !item.from_floor), vote.follows.is_some());
    if original.is_some_and(|item| item.final_wording.is_some()) { kind + ", as amended" } else { kind }
}

/// Says where a vote stands. One whose item is decided stays a draft until the meeting closes.
pub(super) fn stage_of(meeting: &Meeting, vote: &MeetingVote) -> String {
    let mut decisions = meeting.agenda.iter().flat_map(|item| &item.decisions);
    let is_decided = decisions.any(|it| it.subject == vote.id && it.contest.is_none() && it.retracted_at.is_none());
    let item = item_of(meeting, &vote.id);
    let has_successor = item.is_some_and(|item| item.id == vote.id && vote.called_at.is_none() && item.votes.len() > 1);
    let of_amendments = meeting.agenda.iter().flat_map(|item| &item.amendments).flat_map(|amendment| &amendment.outcomes);
    let outcomes = item.iter().flat_map(|item| &item.outcomes).chain(of_amendments);
    let rounds: Vec<_> = outcomes.filter_map(|outcome| outcome.round_of(&vote.id)).collect();
    let stage = if is_decided {
        "decided without a ballot"
    } else if has_successor && item.is_some_and(|item| item.final_wording.is_some()) {
        "put as amended"
    } else if has_successor {
        "put in another vote"
    } else if !rounds.is_empty() && rounds.iter().all(|round| round.status == RoundStatus::Superseded) {
        "superseded by a repeat"
    } else {
        describe_stage(vote)
    };
    stage.to_owned()
}
