//! `voting elections helpers`: who else runs an election.

use serde_json::{Value, json};
use voting_client::api::{HelperDuty, TeamMember};

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::output::fields;

/// Show, add or remove the helpers of an election or a meeting (organisers).
///
/// A helper needs an organiser's account. Use --duty for whoever only works the door or counts paper ballots. Otherwise a helper
/// has all your rights, and can see every voting link. It takes two people with all rights to add a forgotten voter or to withdraw
/// a candidate. Administrators run every election, and are not listed.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections helpers \"Board 2026\"
  voting elections helpers \"Board 2026\" --add teller@example.org --duty teller
  voting elections helpers \"Board 2026\" --add chair@example.org")]
pub(super) struct Args {
    /// The election or meeting: its title, its id, or a prefix of either
    pub(super) election: String,
    /// Add the organiser who has this address; may be given several times
    #[arg(long, value_name = "EMAIL")]
    add: Vec<String>,
    /// What those named with --add may do, even if they are helpers already [default: all]
    #[arg(long, value_enum, requires = "add")]
    duty: Option<Duty>,
    /// Remove the helper who has this address; may be given several times
    #[arg(long, value_name = "EMAIL")]
    remove: Vec<String>,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum Duty {
    /// Only check people in and out of a meeting, and record written proxies
    Door,
    /// Only enter the figures of the paper ballots
    Teller,
    /// Everything the organiser can do
    All,
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    let election = managed(client, &args.election).await?;
    let duty = match args.duty {
        Some(Duty::Door) => Some(HelperDuty::Door),
        Some(Duty::Teller) => Some(HelperDuty::Teller),
        Some(Duty::All) | None => None,
    };
    let is_change = !(args.add.is_empty() && args.remove.is_empty());
    let team =
        if is_change { election.change_helpers_full(&args.add, duty, &args.remove).await? } else { election.team_full().await? };
    let list = |members: &[TeamMember]| members.iter().map(to_json).collect::<Vec<_>>();
    let shown = json!({
        "election": election.id(), "organiser": team.organiser.as_ref().map(to_json),
        "helpers": list(&team.helpers), "door": list(&team.door), "tellers": list(&team.tellers),
    });
    context.out.result(&shown, || {
        let mut rows: Vec<_> = team.organiser.iter().map(|organiser| ("organiser", describe(organiser))).collect();
        for (label, members) in [("helper", &team.helpers), ("door only", &team.door), ("teller only", &team.tellers)] {
            rows.extend(members.iter().map(|member| (label, describe(member))));
        }
        if team.helpers.is_empty() && team.door.is_empty() && team.tellers.is_empty() {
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
