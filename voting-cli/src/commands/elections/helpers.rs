//! `voting elections helpers`: who else runs an election.

use serde_json::{Value, json};
use voting_client::api::TeamMember;

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::output::fields;

/// Show, add or remove the helpers of an election or a meeting (organisers).
///
/// A helper has the same rights as its organiser, and needs an organiser's account. It takes two of you to add a forgotten voter,
/// to withdraw a candidate and to count paper ballots. Administrators run every election, and are not listed.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections helpers \"Board 2026\"
  voting elections helpers \"Board 2026\" --add chair@example.org")]
pub(super) struct Args {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// Add the organiser who has this address; may be given several times
    #[arg(long, value_name = "EMAIL")]
    add: Vec<String>,
    /// Remove the helper who has this address; may be given several times
    #[arg(long, value_name = "EMAIL")]
    remove: Vec<String>,
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    let election = managed(client, &args.election).await?;
    let is_change = !(args.add.is_empty() && args.remove.is_empty());
    let team = if is_change { election.change_helpers(&args.add, &args.remove).await? } else { election.team().await? };
    let helpers: Vec<Value> = team.helpers.iter().map(to_json).collect();
    let shown = json!({ "election": election.id(), "organiser": team.organiser.as_ref().map(to_json), "helpers": helpers });
    context.out.result(&shown, || {
        let mut rows: Vec<_> = team.organiser.iter().map(|organiser| ("organiser", describe(organiser))).collect();
        rows.extend(team.helpers.iter().map(|helper| ("helper", describe(helper))));
        if team.helpers.is_empty() {
            rows.push(("helpers", "none".to_owned()));
        }
        fields(&rows)
    })
}

fn to_json(member: &TeamMember) -> Value {
    json!({ "email": member.email, "name": member.name })
}

fn describe(member: &TeamMember) -> String {
    format!("{} <{}>", member.name, member.email)
}
