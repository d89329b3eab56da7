//! `voting partner accept-alarm`: the partner's administrator lets an election go on.

use voting_client::api::{GuardAlarm, GuardAlarmKind, PairedElection, PairingList, PairingRole};
use voting_client::naming::{Named, matching};
use voting_client::partner::Partners;
use voting_core::ElectionId;

use super::show::is_pending;
use crate::consent::Consent;
use crate::exit::{CliError, Result};
use crate::output::Output;
use crate::partner::{Titles, describe_alarm};

/// Let an election that this server guards go on despite an alarm
///
/// The command shows the alarm and what was lost, and in a terminal asks first. Talk to the other organisation before you accept:
/// ballots that were lost do not count. The alarm stays on the public page, marked as accepted. Some alarms cannot be accepted,
/// such as a second history after a count.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting partner accept-alarm
  voting partner accept-alarm \"Board 2026\" --alarm 5be07c31a9d2 --yes")]
pub(super) struct Args {
    /// The election or meeting: its title, its id, or a prefix of either [default: the only one with an alarm to accept]
    election: Option<String>,
    /// The alarm's id, if there are several. In a script, it makes sure that no newer alarm is accepted unread
    #[arg(long, value_name = "ID")]
    alarm: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

/// An alarm that has not been accepted.
struct Raised<'a> {
    id: ElectionId,
    election: &'a PairedElection,
    alarm: &'a GuardAlarm,
}

impl Named for Raised<'_> {
    fn id(&self) -> ElectionId {
        self.id
    }

    fn title(&self) -> &str {
        &self.election.title
    }
}

pub(super) async fn run(partners: &Partners, args: &Args, out: &Output) -> Result<()> {
    let list = partners.list().await?;
    let titles = partners.alarmed_votes(&list.pairings).await;
    let Raised { id, election, alarm } = pick(&list, args.election.as_deref(), args.alarm.as_deref(), &titles)?;
    let title = &election.title;
    // A script gets no prompt, but its log should still show what was accepted.
    out.instruct(format!("{title} ({id})\n{}", describe_alarm(alarm, &titles)));
    let is_lost = alarm.kind == GuardAlarmKind::Vanished;
    if alarm.can_accept {
        let ask = if is_lost { "Accept that the election is lost?" } else { "Let the election go on?" };
        let question = format!("Everybody who can see the election's page will see that you accepted this.\n{ask}");
        args.consent.confirm(out, &question, "the alarm was not accepted")?;
    }
    let standing = partners.accept_alarm(id, &alarm.id).await?;
    out.result(&standing, || format!("the alarm in {title} is accepted"))?;
    let step = if is_lost {
        "nothing more on this server; the organisation that ran the election has to set it up again, if it still needs it"
    } else if standing.is_stopped {
        "another alarm still stops this election; see it on this server: voting partner list"
    } else {
        "nothing more on either server: this one goes on by itself"
    };
    out.next(&[step.to_owned()]);
    Ok(())
}

fn pick<'a>(list: &'a PairingList, election: Option<&str>, alarm: Option<&str>, titles: &Titles) -> Result<Raised<'a>> {
    let mut found: Vec<Raised<'a>> = Vec::new();
    for guarded in list.pairings.iter().filter(|one| one.role == PairingRole::Home).flat_map(|one| &one.elections) {
        let Ok(id) = guarded.id.parse::<ElectionId>() else { continue };
        let open = guarded.standing.alarms.iter().filter(|one| one.accepted_at.is_none() && alarm.is_none_or(|id| id == one.id));
        found.extend(open.map(|alarm| Raised { id, election: guarded, alarm }));
    }
    if let Some(typed) = election {
        found = matching(found, typed);
    }
    // If none can be accepted, the server says why.
    if found.iter().any(|one| is_pending(one.alarm)) {
        found.retain(|one| is_pending(one.alarm));
    }
    if found.len() > 1 {
        let line = |one: &Raised<'_>| format!("\n  {} in {}: {}", one.alarm.id, one.title(), describe_alarm(one.alarm, titles));
        let lines: String = found.iter().map(line).collect();
        return Err(CliError::usage(
            format!("there are {} alarms to choose from:{lines}", found.len()),
            "name one with --alarm ID",
        ));
    }
    found.pop().ok_or_else(|| {
        let next = "`voting partner list` shows the alarms; one in this server's own elections is accepted on the partner's server";
        CliError::usage("the elections that this server guards have no such alarm to accept", next)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_an_alarm_of_a_guarded_election_is_picked_and_never_one_of_several() {
        let election = |id: u8, title: &str| {
            let alarms = json!([{"id": "old", "can_accept": true, "accepted_at": "then"}, {"id": title, "can_accept": true}]);
            json!({"id": ElectionId([id; 16]), "title": title, "standing": {"alarms": alarms}})
        };
        let pairings = json!([
            {"role": "partner", "elections": [election(1, "Ours")]},
            {"role": "home", "elections": [election(2, "Board"), election(3, "Fee")]},
        ]);
        let list: PairingList = serde_json::from_value(json!({ "pairings": pairings })).unwrap();
        let picked = |election, alarm| pick(&list, election, alarm, &Titles::new()).map(|one| one.alarm.id.clone());
        assert_eq!(
            (picked(Some("boa"), None).unwrap(), picked(None, Some("Fee")).unwrap()),
            ("Board".to_owned(), "Fee".to_owned())
        );
        assert!(picked(None, None).unwrap_err().what.contains("2 alarms"));
        assert!(picked(Some("Ours"), None).is_err());
    }
}
