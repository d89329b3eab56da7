//! Words for an election's partner: whether it is there, what it waits for, its alarms, and the members' objections.

use serde::Serialize;
use voting_client::api::{ElectionPartner, GuardAlarm, GuardLosses, GuardStanding, GuardWait, ParsedElection};
use voting_core::election::Phase;
use voting_core::{ElectionId, Timestamp};

use crate::client::Client;
use crate::local_time::format_relative;
use crate::output::{Output, join_with_and, pluralize};

/// A command's result, with the partner if there is one.
#[derive(Serialize)]
pub(crate) struct WithPartner<'a, T> {
    #[serde(flatten)]
    pub(crate) shown: &'a T,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) partner: Option<&'a ElectionPartner>,
}

/// Fetches the partner of an election, a meeting or a vote. A failure is only a warning, because the command works without it.
pub(crate) async fn fetch(client: &Client, election: &ParsedElection, out: &Output) -> Option<ElectionPartner> {
    // A vote by name does not show whether its meeting has a partner.
    let is_by_name = election.full.meeting.is_some() && election.full.sealing.is_none();
    if election.partner().is_some() || is_by_name { fetch_by_id(client, election.id, out).await } else { None }
}

/// Like [`fetch`], for a caller that does not have the election.
pub(crate) async fn fetch_by_id(client: &Client, id: ElectionId, out: &Output) -> Option<ElectionPartner> {
    match client.election_partner(id).await {
        Ok(partner) => partner,
        // A token may run an election without reading it.
        Err(error) if error.has_code("scope_required") => None,
        Err(error) => {
            out.warn(format!("a partner's alarms and objections, if there are any, could not be fetched: {error}"));
            None
        }
    }
}

/// Describes the partner of an election or a meeting in this phase, as a paragraph after an empty line.
pub(crate) fn describe(status: &ElectionPartner, phase: Phase) -> String {
    let (name, mut lines) = (&status.partner.name, Vec::new());
    if phase < Phase::Tallied {
        lines.push(format!(
            "The partner, {name}, is {}.",
            presence(status.partner.is_present, status.partner.last_seen_at.as_deref())
        ));
        if status.partner.is_present && !status.partner.has_copy {
            lines.push(
                "Its continuous copy is not working. Until it does, the partner makes no key and decrypts nothing.".to_owned(),
            );
        }
    }
    if phase >= Phase::Scheduled {
        lines.push(format!("{name} publishes its own record of this at {}", status.page));
    }
    lines.extend(describe_standing(&status.standing));
    format!("\n{}\n", lines.join("\n"))
}

/// Returns a sentence for each thing that a partner reports.
pub(crate) fn describe_standing(standing: &GuardStanding) -> Vec<String> {
    let wait = standing.waits_for.map(|wait| format!("Before it decrypts, the partner is waiting for {}.", describe_wait(wait)));
    let objections = standing.objections.map(|number| match number {
        0 => "No member has objected to what was recorded in their name.".to_owned(),
        _ => format!(
            "{} objected to what was recorded in their name. An objection does not remove a ballot.",
            pluralize(number, "member has", "members have")
        ),
    });
    standing.alarms.iter().map(describe_alarm).chain(wait).chain(objections).collect()
}

/// Describes an alarm with its losses.
pub(crate) fn describe_alarm(alarm: &GuardAlarm) -> String {
    let vote = alarm.vote.as_ref().map(|vote| format!(" in the vote {vote}")).unwrap_or_default();
    let losses = alarm.losses.as_ref().map(|losses| format!(" {}", describe_losses(losses))).unwrap_or_default();
    let accepted = alarm.accepted_at.as_deref().map(|at| format!(" The partner's administrator accepted this at {}.", time(at)));
    format!("ALARM{vote} at {}: {}{losses}{}", time(&alarm.at), alarm.detail, accepted.unwrap_or_default())
}

/// Completes "it is …" for another server.
pub(crate) fn presence(is_present: bool, last_seen_at: Option<&str>) -> String {
    match last_seen_at {
        _ if is_present => "connected".to_owned(),
        Some(at) => format!("not connected (last seen at {})", time(at)),
        None => "not connected".to_owned(),
    }
}

/// Returns what keeps a partner from helping to count an election or a vote, and what can be done about it.
pub(crate) fn obstacle(status: &ElectionPartner, id: &str) -> Option<String> {
    let ElectionPartner { partner, standing, .. } = status;
    let name = &partner.name;
    let stops = |alarm: &&GuardAlarm| alarm.accepted_at.is_none() && alarm.vote.as_deref().is_none_or(|vote| vote == id);
    Some(match (standing.alarms.iter().filter(stops).min_by_key(|alarm| alarm.can_accept), standing.waits_for) {
        (Some(alarm), _) if alarm.can_accept => format!(
            "the partner, {name}, has stopped. Its administrator can let it go on, on their server: voting partner accept-alarm\n{}",
            describe_alarm(alarm)
        ),
        (Some(alarm), _) => format!("the partner, {name}, has stopped.\n{}", describe_alarm(alarm)),
        _ if !partner.is_present => format!(
            "the partner, {name}, is {}. Nothing secret can be counted until it is back",
            presence(false, partner.last_seen_at.as_deref())
        ),
        (None, Some(wait)) => format!("before it decrypts, the partner, {name}, is waiting for {}", describe_wait(wait)),
        _ if !partner.has_copy => format!("the partner, {name}, decrypts nothing until its continuous copy works again"),
        _ => return None,
    })
}

/// Formats a time of the API for use after "at".
pub(crate) fn time(text: &str) -> String {
    text.parse::<Timestamp>().map_or_else(|_| text.to_owned(), format_relative)
}

const fn describe_wait(wait: GuardWait) -> &'static str {
    match wait {
        GuardWait::Copy => "its continuous copy to work",
        GuardWait::Deadline => "the deadline to pass by its own clock",
        GuardWait::Roll => "the roll",
        _ => "something that this version of the program does not know",
    }
}

fn describe_losses(losses: &GuardLosses) -> String {
    let kinds = [
        (losses.ballots, "ballot", "ballots"),
        (losses.keys, "voter's key", "voters' keys"),
        (losses.acts, "act of the office", "acts of the office"),
        (losses.trustee_steps, "step of the key ceremony or the count", "steps of the key ceremony or the count"),
    ];
    let lost: Vec<String> =
        kinds.into_iter().filter(|(number, ..)| *number > 0).map(|(number, one, many)| pluralize(number, one, many)).collect();
    if lost.is_empty() {
        return "No entries were lost.".to_owned();
    }
    format!("Lost, from {} on: {}.", time(&losses.since), join_with_and(lost.as_slice()))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn status(is_present: bool, standing: &Value) -> ElectionPartner {
        let partner = json!({"name": "Riverside", "is_present": is_present, "has_copy": true});
        serde_json::from_value(json!({"partner": partner, "page": "https://r.example/p", "standing": standing})).unwrap()
    }

    #[test]
    fn a_result_comes_with_its_objections_and_accepted_alarms() {
        let losses = json!({"since": "noon", "ballots": 2, "acts": 1});
        let alarm = json!({"at": "one", "detail": "It was restored.", "losses": losses, "accepted_at": "two"});
        let text = describe(&status(false, &json!({"objections": 3, "alarms": [alarm]})), Phase::Published);
        for words in ["3 members have objected", "2 ballots and 1 act of the office", "accepted this at two", "r.example/p"] {
            assert!(text.contains(words), "{text}");
        }
        assert!(!text.contains("connected"), "a finished election no longer needs its partner: {text}");
    }

    #[test]
    fn a_draft_has_no_page_yet() {
        assert_eq!(describe(&status(true, &json!({})), Phase::Draft), "\nThe partner, Riverside, is connected.\n");
    }

    #[test]
    fn an_alarm_in_one_vote_holds_up_no_other() {
        let stopped = status(true, &json!({"alarms": [{"vote": "a", "detail": "Too few."}]}));
        assert!(obstacle(&stopped, "a").unwrap().contains("Too few."));
        assert_eq!(obstacle(&stopped, "b"), None);
        assert!(obstacle(&status(false, &json!({})), "b").unwrap().contains("not connected"));
    }
}
