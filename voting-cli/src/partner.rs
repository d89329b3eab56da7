//! Words for an election's partner: whether it is there, what it waits for, its alarms, and the members' objections.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::time::Duration;

use serde::Serialize;
use voting_client::Client;
use voting_client::api::{ElectionPartner, ExposingSum, GuardAlarm, GuardLosses, GuardStanding, GuardWait, ParsedElection};
use voting_client::office::Election;
use voting_core::ElectionId;
use voting_core::election::Phase;
use voting_gateway::{Remedy, Stop, Stopped};
use voting_gateway_statements::objections::Objections;
use voting_wording::Language;

use crate::election::is_meeting;
use crate::local_time::{format_in_full, format_reported};
use crate::output::{Output, join_with_and, pluralize};
use crate::session::now;

/// A voter's ballot is dealt with, and news of the partner is not worth a longer wait.
const VOTERS_PATIENCE: Duration = Duration::from_secs(5);

/// The titles of a meeting's votes, by id.
pub(crate) type Titles = BTreeMap<String, String>;

/// An election's partner, with the titles of the votes that its alarms name.
#[derive(Serialize)]
pub(crate) struct Status {
    #[serde(flatten)]
    reported: ElectionPartner,
    #[serde(skip)]
    titles: Titles,
}

impl Deref for Status {
    type Target = ElectionPartner;

    fn deref(&self) -> &ElectionPartner {
        &self.reported
    }
}

/// A command's result, with the partner if there is one.
#[derive(Serialize)]
pub(crate) struct WithPartner<'a, T> {
    #[serde(flatten)]
    pub(crate) shown: &'a T,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) partner: Option<&'a Status>,
}

/// Fetches the partner of an election, a meeting or a vote. A failure is only a warning, because the command works without it.
pub(crate) async fn fetch(client: &Client, election: &ParsedElection, out: &Output) -> Option<Status> {
    // A vote by name does not show whether its meeting has a partner.
    let is_by_name = election.full.meeting.is_some() && election.full.sealing.is_none();
    if election.partner().is_some() || is_by_name { fetch_by_id(client, election.id, out).await } else { None }
}

/// Like [`fetch`], for a caller that does not have the election.
pub(crate) async fn fetch_by_id(client: &Client, id: ElectionId, out: &Output) -> Option<Status> {
    match client.election_partner(id).await {
        Ok(Some(reported)) => Some(Status { titles: client.alarmed_votes(&reported.standing).await, reported }),
        Ok(None) => None,
        // A token may run an election without reading it.
        Err(error) if error.has_code("scope_required") => None,
        Err(error) => {
            out.warn(format!("a partner's alarms and objections, if there are any, could not be fetched: {error}"));
            None
        }
    }
}

/// Asks, for a voter, whether the partner has stopped. If so, says what that means for ballots that are not counted yet.
pub(crate) async fn stop_for_voter(client: &Client, id: ElectionId) -> Option<String> {
    let status = tokio::time::timeout(VOTERS_PATIENCE, client.election_partner_discreetly(id)).await.ok()?.ok()??;
    let Stop { alarm, remedy } = Stop::of(&status.standing, &id.to_string())?;
    let outlook = match remedy {
        Remedy::Cancel => "The ballots can never be counted, so expect the vote to be cancelled.",
        Remedy::CancelUnlessRestored | Remedy::Repair => "The ballots cannot be counted unless that is put right.",
        Remedy::Accept => "The ballots cannot be counted until its administrator accepts the alarm.",
    };
    let alarm = describe_alarm(alarm, &Titles::new());
    Some(format!("the partner, {}, has raised an alarm and stopped. {outlook}\n{alarm}", status.partner.name))
}

/// Describes the partner of an election or a meeting in this phase, as a paragraph after an empty line.
pub(crate) fn describe(status: &Status, phase: Phase) -> String {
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
    lines.extend(describe_standing(name, &status.standing, &status.titles));
    format!("\n{}\n", lines.join("\n"))
}

/// Returns a paragraph for each thing that the partner with this name reports.
pub(crate) fn describe_standing(partner: &str, standing: &GuardStanding, titles: &Titles) -> Vec<String> {
    let mut lines: Vec<String> = standing.alarms.iter().map(|alarm| describe_alarm(alarm, titles)).collect();
    if let Some(wait) = standing.waits_for {
        lines.push(format!("Before it decrypts, the partner is waiting for {}.", describe_wait(wait)));
    }
    if let Some(number) = standing.struck {
        lines.push(format!("{} been struck from the roll.", pluralize(number, "voter has", "voters have")));
    }
    let objections =
        Objections { standing, partner, is_of_vote: false, now: now(), time: format_in_full, language: Language::ENGLISH };
    lines.extend(objections.reservations());
    lines.extend(objections.none());
    lines
}

fn describe_sum(sum: &ExposingSum) -> String {
    let quoted = |names: &[String]| join_with_and(&names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>());
    let mut subject = sum.question.as_ref().map_or_else(|| "All online ballots".to_owned(), |title| format!("`{title}`"));
    if !sum.within.is_empty() {
        subject += &format!(", in {}", quoted(&sum.within));
    }
    if !sum.outside.is_empty() {
        subject += &format!(", outside {}", quoted(&sum.outside));
    }
    let people = sum.people.map(|people| format!(", cast by {}", pluralize(people, "person", "people"))).unwrap_or_default();
    let left = format!("{subject}: {} to count{people}.", pluralize(sum.ballots, "ballot", "ballots"));
    let mut facts = Vec::new();
    if sum.struck > 0 {
        facts.push(format!("{} struck", sum.struck));
    }
    if sum.replaced > 0 {
        facts.push(format!("{} replaced by paper", sum.replaced));
    }
    if sum.replaced_elsewhere > 0 {
        facts.push(format!("{} replaced from another device", sum.replaced_elsewhere));
    }
    if facts.is_empty() {
        return left;
    }
    // A replacement from another device is among the ballots to count, so the figures cannot simply be added up.
    let original = sum.ballots.saturating_add(sum.struck).saturating_add(sum.replaced);
    format!("{left} Taken out of the original {original}: {}.", facts.join(", "))
}

/// Describes an alarm with its losses, or with its sums and the reasons for the strikes in them.
pub(crate) fn describe_alarm(alarm: &GuardAlarm, titles: &Titles) -> String {
    let named =
        |id: &String| titles.get(id).map_or_else(|| format!(" in the vote {id}"), |title| format!(" in the vote `{title}`"));
    let vote = alarm.vote.as_ref().map(named).unwrap_or_default();
    let losses = alarm.losses.as_ref().map(|losses| format!(" {}", describe_losses(losses))).unwrap_or_default();
    let accepted =
        alarm.accepted_at.as_deref().map(|at| format!(" The partner's administrator accepted this at {}.", format_reported(at)));
    let mut sentences = vec![format!("ALARM{vote} at {}: {}{losses}", format_reported(&alarm.at), alarm.detail)];
    sentences.extend(alarm.sums.iter().map(describe_sum));
    sentences.extend(alarm.strike_reasons.iter().map(|reason| format!("Reason for striking: “{reason}”.")));
    sentences.join(" ") + &accepted.unwrap_or_default()
}

/// Completes "it is …" for another server.
pub(crate) fn presence(is_present: bool, last_seen_at: Option<&str>) -> String {
    match last_seen_at {
        _ if is_present => "connected".to_owned(),
        Some(at) => format!("not connected (last seen at {})", format_reported(at)),
        None => "not connected".to_owned(),
    }
}

/// Returns what keeps a partner from helping to count an election or a vote.
pub(crate) fn obstacle(status: &Status, id: &str) -> Option<String> {
    let ElectionPartner { partner, standing, .. } = &status.reported;
    let name = &partner.name;
    Some(match (Stop::of(standing, id), standing.waits_for) {
        (Some(stop), _) => format!("the partner, {name}, has stopped.\n{}", describe_alarm(stop.alarm, &status.titles)),
        _ if !partner.is_present => format!(
            "the partner, {name}, is {}. Nothing secret can be counted until it is back",
            presence(false, partner.last_seen_at.as_deref())
        ),
        (None, Some(wait)) => format!("before it decrypts, the partner, {name}, is waiting for {}", describe_wait(wait)),
        _ if !partner.has_copy => format!("the partner, {name}, decrypts nothing until its continuous copy works again"),
        _ => return None,
    })
}

/// Warns of an [`obstacle`], if there is a partner and it has one.
pub(crate) fn warn_of_obstacle(status: Option<&Status>, id: ElectionId, out: &Output) {
    if let Some(obstacle) = status.and_then(|status| obstacle(status, &id.to_string())) {
        out.warn(obstacle);
    }
}

/// Returns what must be done if an alarm has stopped an election, a meeting or a vote.
pub(crate) fn way_out(status: &Status, election: &ParsedElection) -> Option<String> {
    let id = election.id.to_string();
    let stopped = match election.full.meeting.as_deref() {
        _ if is_meeting(election) => Stopped::Meeting(&id),
        // A vote by name is counted without the partner.
        Some(_) if election.partner().is_none() => return None,
        Some(meeting) => Stopped::Vote { meeting, vote: &id },
        None => Stopped::Election(&id),
    };
    Stop::of(&status.standing, &id).map(|stop| stop.remedy.advice(stopped))
}

/// Warns of the groups for which the server fears that proxies leave too few people, or `only` of the one with this name.
pub(crate) async fn warn_of_proxy_risks(handle: &Election, election: &ParsedElection, only: Option<&str>, out: &Output) {
    if election.partner().is_none() || election.full.proxies.is_none() {
        return;
    }
    let (held_up, safer) = if is_meeting(election) {
        ("that vote", "take it by name")
    } else {
        ("the whole election, with all its questions", "put this question in an election of its own")
    };
    let groups = out.checked("whether proxies could keep the partner from counting", handle.proxy_risks().await);
    for group in groups.unwrap_or_default() {
        if only.is_none_or(|only| only == group) {
            out.warn(format!(
                "`{group}` is a small group, and proxies are allowed. If only one or two people cast all its ballots on a secret \
                 question, the partner raises an alarm, and may refuse to count {held_up}. To be safe, allow no proxies, or {safer}"
            ));
        }
    }
}

/// Warns if closing an election or a vote now would leave its partner too few ballots to count, or raise an alarm. Returns whether
/// it did. If nobody could accept that alarm, the server refuses to close.
pub(crate) async fn warn_of_few_ballots(handle: &Election, out: &Output) -> bool {
    let Some(shown) = out.checked("whether enough people have voted", handle.show().await) else { return false };
    let full = &shown.election.full;
    if full.lacks_voters != Some(true) {
        return false;
    }
    if full.sealing.as_ref().is_some_and(|sealing| full.voted < sealing.min_ballots) {
        out.warn("too few people have voted online: if voting closes now, the partner will not count their ballots");
        return true;
    }
    if full.partner_can_accept == Some(true) {
        out.warn(
            "only one or two people have cast the ballots on a question, so its result would show how they voted. If voting closes \
             now, the partner raises an alarm, and counts nothing unless its administrator accepts it",
        );
        return true;
    }
    false
}

/// Warns if holding an election's result back would not keep its partner from giving it away.
pub(crate) async fn warn_of_shown_result(handle: &Election, out: &Output) {
    let Some(Some(reported)) = out.checked("whether the partner holds the result back", handle.partner().await) else { return };
    if reported.partner.shows_held_results == Some(true) {
        out.warn("the partner runs an earlier release, so anybody who can open its page can count a held result from its bundle");
    }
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
        (losses.acts, "action by an organiser", "actions by organisers"),
        (losses.trustee_steps, "step in making the key or counting", "steps in making the key or counting"),
    ];
    let lost: Vec<String> =
        kinds.into_iter().filter(|(number, ..)| *number > 0).map(|(number, one, many)| pluralize(number, one, many)).collect();
    if lost.is_empty() {
        return "No entries were lost.".to_owned();
    }
    format!("This is what was lost, starting at {}: {}.", format_reported(&losses.since), join_with_and(lost.as_slice()))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn status(is_present: bool, standing: &Value) -> Status {
        let partner = json!({"name": "Riverside", "is_present": is_present, "has_copy": true});
        let reported = json!({"partner": partner, "page": "https://r.example/p", "standing": standing});
        Status { reported: serde_json::from_value(reported).unwrap(), titles: Titles::from([("a".to_owned(), "Fee".to_owned())]) }
    }

    #[test]
    fn a_result_comes_with_its_objections_and_accepted_alarms() {
        let losses = json!({"since": "noon", "ballots": 2, "acts": 1});
        let alarm = json!({"at": "one", "detail": "It was restored.", "losses": losses, "accepted_at": "two"});
        let text = describe(&status(false, &json!({"objections": 3, "alarms": [alarm]})), Phase::Published);
        for words in ["3 members have objected", "2 ballots and 1 action by an organiser", "accepted this at two", "r.example/p"] {
            assert!(text.contains(words), "{text}");
        }
        assert!(!text.contains("connected"), "a finished election no longer needs its partner: {text}");
    }

    #[test]
    fn a_sum_says_of_how_many_ballots_most_were_taken_out() {
        let sum: ExposingSum = serde_json::from_value(json!({"ballots": 5, "struck": 4, "replaced_elsewhere": 1})).unwrap();
        let text = describe_sum(&sum);
        assert!(text.ends_with("to count. Taken out of the original 9: 4 struck, 1 replaced from another device."), "{text}");
    }

    #[test]
    fn a_result_says_if_the_members_were_not_told() {
        let text = describe(&status(false, &json!({"awaits_scrutineer": true})), Phase::Published);
        assert!(text.contains("Riverside had not told the members"), "{text}");
    }

    #[test]
    fn a_draft_has_no_page_yet() {
        assert_eq!(describe(&status(true, &json!({})), Phase::Draft), "\nThe partner, Riverside, is connected.\n");
    }

    #[test]
    fn an_alarm_in_one_vote_holds_up_no_other() {
        let stopped = status(true, &json!({"alarms": [{"vote": "a", "detail": "Too few."}]}));
        assert!(obstacle(&stopped, "a").unwrap().contains("in the vote `Fee` at : Too few."));
        assert_eq!(obstacle(&stopped, "b"), None);
        assert!(obstacle(&status(false, &json!({})), "b").unwrap().contains("not connected"));
    }
}
