//! `voting nominations show`, and the words that the other commands use for a nomination.

use voting_client::api::{Nomination, NominationList, NominationParty, NominationStage, NominationStatus, PostOutcome};

use super::Which;
use super::seen::Seen;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local_time::format_field;
use crate::output::{Format, fields, pluralize, table};

/// Show the call and the nominations.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting nominations show \"Board 2031\"
  voting nominations show LINK 3")]
pub(super) struct Args {
    #[command(flatten)]
    which: Which,
    /// Show this nomination in full
    number: Option<u32>,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let list = args.which.open(context).await?.show().await?;
    let Some(number) = args.number else {
        if context.out.format() == Format::Json {
            Seen::note_read(&list, &list.nominations, context);
        } else {
            Seen::note_listed(&list, context);
        }
        return context.out.result(&list, || describe(&list));
    };
    let found = list.nominations.iter().find(|nomination| nomination.number == number);
    let found = found
        .ok_or_else(|| CliError::usage(format!("there is no nomination {number} that you may see"), "leave out the number"))?;
    Seen::note_read(&list, std::slice::from_ref(found), context);
    context.out.result(found, || describe_in_full(found))
}

pub(super) fn describe(list: &NominationList) -> String {
    let stage = match list.stage {
        NominationStage::Proposing => "open for proposals",
        NominationStage::Supporting => "open for consent and support",
        NominationStage::Deciding => "waiting for the organiser",
        _ => "closed",
    };
    let mut rows = vec![
        ("title", list.title.clone()),
        ("nominations", stage.to_owned()),
        ("deadline", format_field(Some(list.call.deadline.as_str()))),
    ];
    rows.extend(list.call.support_deadline.as_deref().map(|time| ("support until", format_field(Some(time)))));
    for (subject, needs) in [("a candidate needs", &list.for_candidates), ("a motion needs", &list.for_motions)] {
        rows.extend(needs.as_ref().map(|needs| (subject, pluralize(needs.supporters, "supporter", "supporters"))));
    }
    rows.extend(list.record_hash.clone().map(|hash| ("record", hash)));
    let mut text = fields(&rows);
    for post in &list.posts {
        let outcome = match post.outcome.filter(|_| list.closed_at.is_some()) {
            Some(PostOutcome::Unopposed) if list.meeting => "; unopposed, for the chair to declare",
            Some(PostOutcome::Unopposed) => "; elected unopposed",
            Some(PostOutcome::Vacant) => "; vacant",
            _ => "",
        };
        let nobody = if list.closed_at.is_some() { "nobody" } else { "nobody admitted yet" };
        let names = if post.candidates.is_empty() { nobody.to_owned() } else { post.candidates.join(", ") };
        let seats = pluralize(post.seats, "seat", "seats");
        text.push_str(&format!("Post {}: {} ({seats}): {names}{outcome}\n", post.number, post.title));
        if let Some(tags) = &post.reserved_for {
            text.push_str(&format!("  Seats are reserved for: {}\n", tags.join(", ")));
        }
    }
    if list.nothing_to_vote_on == Some(true) {
        text.push_str("Nothing is left to vote on.\n");
    }
    if list.nominations.is_empty() {
        return text;
    }
    let row = |nomination: &Nomination| {
        let post = nomination.post.map_or_else(|| "motion".to_owned(), |post| format!("post {post}"));
        let reason = nomination.reason.as_ref().map(|reason| format!(": {reason}")).unwrap_or_default();
        let outside = nomination.nominee.as_ref().map(describe_outside).unwrap_or_default();
        let status = format!("{}{reason}{outside}", describe_status(nomination.status));
        [nomination.number.to_string(), post, nomination.name.clone(), nomination.support.to_string(), status]
    };
    format!("{text}\n{}\n", table(["number", "for", "name", "supporters", "status"], list.nominations.iter().map(row)))
}

const fn describe_status(status: NominationStatus) -> &'static str {
    match status {
        NominationStatus::Proposed => "waiting for the nominee",
        NominationStatus::Collecting => "collecting support",
        NominationStatus::Ready => "waiting for the organiser",
        NominationStatus::Admitted => "admitted",
        NominationStatus::Refused => "refused",
        NominationStatus::Declined => "declined",
        NominationStatus::Withdrawn => "withdrawn",
        _ => "lapsed",
    }
}

/// Prints where a nomination stands after a command.
pub(super) fn report(nomination: &Nomination, context: &Context) -> Result<()> {
    context.out.result(nomination, || summary(nomination))
}

fn summary(nomination: &Nomination) -> String {
    format!("Nomination {}, {}: {}.\n", nomination.number, nomination.name, describe_status(nomination.status))
}

fn describe_outside(party: &NominationParty) -> String {
    party.outside.as_ref().map(|group| format!("; not in the group that votes on this post ({group})")).unwrap_or_default()
}

fn describe_in_full(nomination: &Nomination) -> String {
    let party = |party: &NominationParty| {
        let known_as = party.label.as_ref().or(party.email.as_ref()).map(|label| format!(" ({label})")).unwrap_or_default();
        let on_paper = if party.on_paper { ", on paper" } else { "" };
        let uncounted = if party.uncounted.is_some() { ", does not count" } else { "" };
        let groups: Vec<String> = party.groups.iter().flatten().map(ToString::to_string).collect();
        let groups = if groups.is_empty() { String::new() } else { format!("; {}", groups.join(", ")) };
        format!("{}{known_as}{on_paper}{uncounted}{groups}{}", party.name, describe_outside(party))
    };
    let mut rows = vec![("supporters", nomination.support.to_string())];
    rows.extend(nomination.nominee.iter().map(|nominee| ("nominee", party(nominee))));
    rows.extend(nomination.stands_for.iter().map(|tags| ("stands for", tags.join(", "))));
    rows.extend(nomination.proposer.iter().map(|proposer| ("proposed by", party(proposer))));
    rows.extend(nomination.supporters.iter().flatten().map(|supporter| ("supported by", party(supporter))));
    rows.extend(nomination.reason.clone().map(|reason| ("reason", reason)));
    let text = if nomination.text.is_empty() { String::new() } else { format!("\n{}\n", nomination.text) };
    format!("{}{}{text}", summary(nomination), fields(&rows))
}
