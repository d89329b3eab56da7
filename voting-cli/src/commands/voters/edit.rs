//! `voting voters edit`: corrects one voter's details on a roll.

use serde_json::json;
use voting_client::office::Election;
use voting_core::election::Phase;
use voting_gateway::api::{CardLink, VoterFacts};

use crate::context::Context;
use crate::exit::Result;
use crate::link_advice;
use crate::naming::managed;
use crate::output::{Output, fields};

/// Correct one voter's name, addresses or language, even after the announcement (organisers).
///
/// The member list does not change. Their link stays the same until both their name and their address have changed: then it is
/// another person's entry, and gets a new link. If the link went to somebody else, replace it: `voting members send --new-link`.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("details").required(true).multiple(true), after_long_help = "\
Examples:
  voting voters edit \"Board 2026\" 1042 --email ada@example.net && voting voters invite \"Board 2026\"
  voting voters edit \"Board 2026\" ada@example.org --name \"Ada Archer\" --language de")]
pub(super) struct EditArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// The voter, as the first column of `voting voters list` has them
    voter: String,
    /// Their name
    #[arg(long, group = "details")]
    name: Option<String>,
    /// Their email address; an empty one removes it
    #[arg(long, value_name = "ADDRESS", group = "details")]
    email: Option<String>,
    /// Their postal address, with line breaks
    #[arg(long, value_name = "ADDRESS", group = "details")]
    postal: Option<String>,
    /// The language of their emails and their letter, such as de
    #[arg(long, group = "details")]
    language: Option<String>,
}

pub(super) async fn run(args: EditArgs, context: &Context) -> Result<()> {
    let EditArgs { election, voter, name, email, postal, language } = args;
    let election = managed(&context.client()?, &election).await?;
    let address = email.as_deref().map(|address| address.trim().to_owned());
    let before = link_advice::entry(&election, &voter).await;
    let now = election.correct_voter(&voter, &VoterFacts { name, email, language, postal, ..VoterFacts::default() }).await?;
    let label = now.label.clone();
    let shown = json!({ "label": now.label, "name": now.name, "email": now.email, "postal": now.postal, "language": now.language });
    context.out.result(&shown, || {
        let mut rows = vec![
            ("voter", now.label),
            ("name", now.name),
            ("email", now.email.unwrap_or_default()),
            ("postal", now.postal.unwrap_or_default().replace('\n', ", ")),
            ("language", now.language.unwrap_or_default()),
        ];
        rows.retain(|(_, value)| !value.is_empty());
        fields(&rows)
    })?;
    if let Some(address) = &address {
        warn_if_shared(&election, &label, address, &context.out).await;
    }
    let entry = link_advice::after_correction(&election, before.as_ref(), &context.out).await;
    let is_sendable = entry.is_some_and(|entry| matches!(entry.link, CardLink::Mailable | CardLink::NoMailServer));
    if is_sendable
        && address.is_some_and(|address| !address.is_empty())
        && election.show().await.is_ok_and(|shown| shown.election.phase >= Phase::Scheduled)
    {
        context.out.next(&[format!("send their link to the new address: voting voters invite {}", election.id())]);
    }
    Ok(())
}

/// A family may share an address, but it may also be a slip that hands one voter the link of another.
async fn warn_if_shared(election: &Election, label: &str, address: &str, out: &Output) {
    if address.is_empty() {
        return;
    }
    let is_same = |other: &str| other.eq_ignore_ascii_case(address);
    let voters = election.voters(Some(address)).await.unwrap_or_default();
    if let Some(other) = voters.iter().find(|voter| voter.label != label && voter.email.as_deref().is_some_and(is_same)) {
        out.warn(format!("voter {} has this address too, so whoever reads its mail gets both links", other.label));
    }
}
