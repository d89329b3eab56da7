//! `voting voters links`: the voters' personal links, for an organiser who hands them out.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use voting_client::office::{Election, Invitation};
use voting_gateway::credentials::links_csv;

use super::list::invitations_unknown;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::output::pluralize;
use crate::{state, voting_links};

/// Print each voter's voting link, or save the links for a mail merge (organisers).
///
/// Keep the links secret: anyone who has one can vote in that voter's place. Voters whose keys were generated offline are left out;
/// they get theirs from `voting voters send`. The audit log records that you listed the links.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters links \"Board 2026\"
  voting voters links \"Board 2026\" --out links.csv
  voting voters links \"Board 2026\" --not-invited --out letters.csv")]
pub(super) struct LinksArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// Only those whom no invitation has reached, such as voters without an email address
    #[arg(long)]
    not_invited: bool,
    /// Write the links, with postal addresses and access codes, to a CSV file that only you can read
    #[arg(short = 'o', long = "out", alias = "csv", value_name = "FILE")]
    csv: Option<PathBuf>,
    /// Replace the file if it exists
    #[arg(long, requires = "csv")]
    force: bool,
}

pub(super) async fn run(args: LinksArgs, context: &Context) -> Result<()> {
    let election = managed(&context.client()?, &args.election).await?;
    let mut invitations = voting_links::of(&election).await?;
    let has_links = !invitations.is_empty();
    if args.not_invited {
        let labels = not_invited(&election).await?;
        invitations.retain(|invitation| labels.contains(&invitation.label));
    }
    if !has_links {
        context.out.warn("nobody has a link: the roll is empty, or all its keys were generated offline");
    } else if invitations.is_empty() {
        context.out.note("the invitation has reached everybody");
    } else {
        context.out.note(voting_links::KEEP_SECRET);
    }
    // Only a hint: the list stands without it.
    if election.show().await.is_ok_and(|shown| shown.election.full.roll_outdated == Some(true)) {
        context.out.warn("the roll is outdated, so some of these links will never work; `voting repair` says what to do first");
    }
    match &args.csv {
        Some(path) => save(&invitations, path, args.force, context)?,
        None => print(&invitations, context)?,
    }
    if args.not_invited && !invitations.is_empty() {
        context.out.next(&[format!("once their letters are out, say so: voting voters letters {} --sent", election.id())]);
    }
    Ok(())
}

/// Returns the labels of the voters whom no invitation has reached.
async fn not_invited(election: &Election) -> Result<HashSet<String>> {
    let mut labels = HashSet::new();
    for voter in election.voters(None).await? {
        if voter.invitation.ok_or_else(invitations_unknown)?.is_missing() {
            labels.insert(voter.label);
        }
    }
    Ok(labels)
}

fn save(invitations: &[Invitation], path: &Path, force: bool, context: &Context) -> Result<()> {
    state::write_unless_exists(path, links_csv(invitations).as_bytes(), force)?;
    let (file, count) = (path.display().to_string(), invitations.len() as u64);
    context
        .out
        .result(&json!({ "file": file, "count": count }), || format!("wrote {} to {file}", pluralize(count, "link", "links")))
}

fn print(invitations: &[Invitation], context: &Context) -> Result<()> {
    let object = |to: &Invitation| json!({ "label": to.label, "name": to.name, "email": to.email, "postal": to.postal, "code": to.code, "link": to.link });
    let links: Vec<Value> = invitations.iter().map(object).collect();
    // Not a table, which would break long links at the terminal's edge.
    let lines = || invitations.iter().map(voting_links::describe).collect::<Vec<_>>().join("\n");
    context.out.result(&json!({ "links": links }), lines)
}
