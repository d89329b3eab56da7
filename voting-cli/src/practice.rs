//! What `voting elections practise` and `voting meetings practise` share.

use serde_json::json;
use voting_client::api::{NewPractice, PracticeModel};
use voting_client::office::Election;

use crate::context::Context;
use crate::exit::Result;
use crate::local_time::format_field;
use crate::output::fields;

#[derive(Debug, clap::Args)]
pub(crate) struct PracticeOptions {
    /// The number of invented voters in a new practice, from 4 to 60 [default: 24]
    #[arg(long, value_name = "N")]
    voters: Option<u32>,
    /// Let the simulated voters take part. This goes on with your running practice, if you have one
    #[arg(long)]
    simulate: bool,
    /// End your running practice
    #[arg(long, conflicts_with_all = ["voters", "simulate"])]
    end: bool,
}

/// Starts, continues or ends the user's practice of an election or a meeting.
pub(crate) async fn run(original: &Election, options: &PracticeOptions, context: &Context) -> Result<()> {
    if options.end {
        original.end_practice().await?;
        return context.out.result(&json!({ "original": original.id(), "ended": true }), || "The practice has ended.".to_owned());
    }
    let running = if options.simulate { original.running_practice().await? } else { None };
    let practice = match running {
        Some(practice) => practice,
        None => {
            let mut new = NewPractice::default();
            new.voters = options.voters;
            original.practise(&new).await?
        }
    };
    let details = if options.simulate { practice.simulate_voters().await? } else { practice.details().clone() };
    context.out.result(&details, || describe(&details))
}

fn describe(practice: &PracticeModel) -> String {
    let simulated = match (practice.is_simulating, practice.is_meeting) {
        (false, _) => "wait for --simulate",
        (true, false) => "vote",
        (true, true) => "check in, and vote on whatever is put",
    };
    let rows = fields(&[
        ("title", practice.title.clone()),
        ("run it at", practice.organiser_link.clone()),
        ("vote at", practice.voter_link.clone()),
        ("voters", format!("{}, all invented: you are {}, and the others {simulated}", practice.voters, practice.voter_name)),
        ("ends", format_field(Some(&practice.ends_at))),
    ]);
    let differences = practice.differences.iter().map(|difference| difference.explanation());
    let differences = differences.chain(practice.ballot_differences.iter().map(|difference| difference.message.as_str()));
    let notes: Vec<_> = std::iter::once("Nothing in it counts, and no member gets a mail.").chain(differences).collect();
    format!("{rows}\n{}\n", notes.join("\n"))
}
