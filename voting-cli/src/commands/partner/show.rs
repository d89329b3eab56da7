//! Prints pairings, each with what to do next, and on which server.

use voting_client::api::{GuardAlarm, PairedElection, Pairing, PairingList, PairingRole, PairingState};
use voting_client::partner::Partners;
use voting_gateway::{Remedy, Stop};

use crate::exit::Result;
use crate::local_time::format_reported;
use crate::output::{Output, fields};
use crate::partner::{Titles, describe_standing, presence};

pub(super) const NO_COPY: &str = "this server's continuous copy is not working, and until it does, the server makes no key and decrypts \
nothing for others. `voting doctor` checks it, and `voting backup --help` says how to set one up";

/// Prints a pairing with all its elections.
pub(super) async fn print(partners: &Partners, pairing: &Pairing, out: &Output) -> Result<()> {
    let titles = partners.alarmed_votes(std::slice::from_ref(pairing)).await;
    out.result(pairing, || describe(pairing, &titles, |_| true))?;
    out.next(&next_steps(pairing));
    Ok(())
}

/// Prints all pairings, with the elections that need attention.
pub(super) async fn list(partners: &Partners, out: &Output) -> Result<()> {
    let list = partners.list().await?;
    let titles = partners.alarmed_votes(&list.pairings).await;
    out.result(&list, || describe_list(&list, &titles))?;
    if !list.has_copy && list.pairings.iter().any(|one| one.role == PairingRole::Home && one.state != PairingState::Ended) {
        out.warn(NO_COPY);
    }
    if list.can_pair && list.pairings.is_empty() && list.invitation_expires_at.is_none() {
        let step = "to get a partner: voting partner invite\n       to become one: voting partner accept LINK";
        out.next(&[step.to_owned()]);
    }
    let is_due = |one: &&Pairing| !matches!(one.state, PairingState::Active | PairingState::Ended) || !alarm_steps(one).is_empty();
    list.pairings.iter().filter(is_due).for_each(|one| out.next(&next_steps(one)));
    Ok(())
}

pub(super) fn words(pairing: &Pairing) -> String {
    pairing.words.join(" ")
}

/// Says in a sentence who is whose partner.
pub(super) fn relation(pairing: &Pairing) -> String {
    match pairing.role {
        PairingRole::Home => format!("This pairing is for this server to guard the elections of {}.", pairing.name),
        _ => format!("This pairing is for {} to guard this server's elections.", pairing.name),
    }
}

/// Returns the step that the other administrator must still take before members are told.
pub(super) fn step_to_tell(pairing: &Pairing) -> Option<String> {
    let command = match (pairing.role, pairing.shares_addresses, &pairing.scrutineer) {
        (PairingRole::Home, false, _) => "agrees, on their server: voting partner tell-members",
        (PairingRole::Partner, _, None) => {
            "names a scrutineer, on their server: voting partner tell-members --scrutineer NAME --email ADDRESS"
        }
        _ => return None,
    };
    Some(format!("the administrator of {} {command}", pairing.name))
}

/// Whether an alarm waits for the partner's administrator.
pub(super) const fn is_pending(alarm: &GuardAlarm) -> bool {
    alarm.can_accept && alarm.accepted_at.is_none()
}

fn describe_list(list: &PairingList, titles: &Titles) -> String {
    let needs_attention = |election: &PairedElection| {
        !matches!(election.phase.as_str(), "published" | "cancelled")
            || election.standing.alarms.iter().any(|alarm| alarm.accepted_at.is_none())
    };
    let mut parts: Vec<String> = list.pairings.iter().map(|one| describe(one, titles, needs_attention)).collect();
    if parts.is_empty() {
        let text = if list.can_pair {
            "no pairings\n"
        } else {
            "no pairings: only a single server can pair, not a network or a practice\n"
        };
        parts.push(text.to_owned());
    }
    parts.extend(
        list.invitation_expires_at.as_deref().map(|at| format!("An invitation can be accepted until {}.\n", format_reported(at))),
    );
    parts.join("\n")
}

fn describe(pairing: &Pairing, titles: &Titles, is_listed: impl Fn(&PairedElection) -> bool) -> String {
    let label = if pairing.role == PairingRole::Home { "partner of" } else { "partner" };
    let mut rows = vec![
        (label, format!("{} ({})", pairing.name, pairing.url)),
        ("id", pairing.id.clone()),
        ("state", describe_state(pairing.state).to_owned()),
        ("words", words(pairing)),
    ];
    if pairing.state != PairingState::Ended {
        rows.push(("server", presence(pairing.is_present, pairing.last_seen_at.as_deref())));
        rows.push(("members", describe_telling(pairing)));
        if let Some(days) = pairing.objection_days {
            rows.push(("objections", format!("members who are told have {days} days")));
        }
    }
    rows.extend(pairing.problem.clone().map(|problem| ("problem", problem)));
    // A pairing has only the name of the other server.
    let partner = if pairing.role == PairingRole::Home { "this server" } else { pairing.name.as_str() };
    let mut text = fields(&rows);
    text.extend(
        pairing
            .elections
            .iter()
            .filter(|election| is_listed(election))
            .map(|election| describe_election(partner, election, titles)),
    );
    text
}

const fn describe_state(state: PairingState) -> &'static str {
    match state {
        PairingState::Unconfirmed => "waiting for you to confirm the words",
        PairingState::AwaitsOther => "waiting for the other administrator to confirm the words",
        PairingState::Active => "active",
        PairingState::Ending => "ending; elections that are under way are still guarded",
        PairingState::Ended => "ended",
        _ => "unknown to this version of the program",
    }
}

fn describe_telling(pairing: &Pairing) -> String {
    match (&pairing.scrutineer, pairing.shares_addresses) {
        (Some(scrutineer), true) => {
            format!("told what is recorded in their name, once {} has approved their addresses", scrutineer.name)
        }
        (Some(_), false) => "not told: their addresses are not shared".to_owned(),
        (None, true) => "not told: the partner has named no scrutineer".to_owned(),
        (None, false) => "not told".to_owned(),
    }
}

fn describe_election(partner: &str, election: &PairedElection, titles: &Titles) -> String {
    let PairedElection { id, title, phase, page, standing, .. } = election;
    let mut lines = vec![format!("\n  {title} ({id}) is {phase}"), page.clone()];
    lines.extend(describe_standing(partner, standing, titles));
    lines.extend(
        standing
            .key_destroyed_at
            .as_deref()
            .map(|at| format!("The partner destroyed its half of the key at {}.", format_reported(at))),
    );
    lines.extend(
        standing.erased_at.as_deref().map(|at| format!("The partner erased its personal data at {}.", format_reported(at))),
    );
    lines.join("\n    ") + "\n"
}

fn next_steps(pairing: &Pairing) -> Vec<String> {
    let (id, name, is_guard) = (&pairing.id, &pairing.name, pairing.role == PairingRole::Home);
    let mut steps = alarm_steps(pairing);
    match pairing.state {
        PairingState::Unconfirmed => steps.extend([
            format!("call the administrator of {name}, and compare the six words; on their server, `voting partner show` has them"),
            format!(
                "if they are the same, on this server: voting partner confirm {id}\n       if they differ: voting partner end {id}"
            ),
        ]),
        PairingState::AwaitsOther => {
            steps.push(format!("the administrator of {name} confirms the words, on their server: voting partner confirm {id}"));
        }
        PairingState::Active if !steps.is_empty() => {}
        PairingState::Active if is_guard => {
            steps.push(format!("nothing more on this server; on theirs, {name} can create elections and meetings with --partner"));
        }
        PairingState::Active => steps.push("create elections and meetings on this server with --partner".to_owned()),
        PairingState::Ending => {
            let server = if is_guard { format!("the server of {name}") } else { "this server".to_owned() };
            steps.push(format!("the pairing ends by itself once its elections are finished or cancelled, on {server}, and any time for objections is over"));
        }
        PairingState::Ended => steps.push(format!("when you no longer need it, on this server: voting partner remove {id}")),
        _ => {}
    }
    steps
}

fn alarm_steps(pairing: &Pairing) -> Vec<String> {
    let who = if pairing.role == PairingRole::Home {
        "you can accept the alarm, on this server".to_owned()
    } else {
        format!("the administrator of {} can accept the alarm, on their server", pairing.name)
    };
    // Accepting one alarm is no help beside another that nobody can accept.
    let can_go_on =
        |election: &&PairedElection| Stop::anywhere(&election.standing).is_some_and(|stop| stop.remedy == Remedy::Accept);
    let stopped = pairing.elections.iter().filter(can_go_on);
    stopped
        .map(|election| format!("to let `{}` go on, {who}: voting partner accept-alarm {}", election.title, election.id))
        .collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn pairing(role: &str) -> Pairing {
        let stopped = json!({"alarms": [{"detail": "It was restored.", "can_accept": true}], "waits_for": "roll"});
        let elections = json!([
            {"id": "e1", "title": "Board", "phase": "closed", "standing": stopped},
            {"id": "e2", "title": "Budget", "phase": "published"},
        ]);
        serde_json::from_value(json!({"name": "Riverside", "role": role, "state": "active", "elections": elections})).unwrap()
    }

    #[test]
    fn the_list_has_what_needs_attention() {
        let mut list = PairingList::default();
        list.pairings.push(pairing("partner"));
        let text = describe_list(&list, &Titles::new());
        for words in ["not connected", "Board (e1) is closed", "It was restored.", "waiting for the roll"] {
            assert!(text.contains(words), "{text}");
        }
        assert!(!text.contains("Budget"), "{text}");
    }

    #[test]
    fn a_step_names_its_server() {
        assert!(next_steps(&pairing("home")).concat().ends_with("on this server: voting partner accept-alarm e1"));
        assert!(next_steps(&pairing("partner")).concat().ends_with("on their server: voting partner accept-alarm e1"));
    }
}
