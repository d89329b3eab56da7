//! `voting elections visibility`: who may see an election, and the link that shows a hidden one.

use serde_json::json;

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::output::fields;

/// Show or change who may see an election or a meeting (organisers).
///
/// A members-only election is hidden from everybody but its voters, its trustees and those who run it. Give its viewing link to
/// observers and witnesses: it shows the election, but lets nobody vote. The setting is fixed once the election is announced.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections visibility \"Board 2026\"
  voting elections visibility \"Board 2026\" --members-only")]
pub(super) struct Args {
    /// The election or meeting: its title, its id, or a prefix of either
    pub(super) election: String,
    /// Hide it from outsiders
    #[arg(long)]
    members_only: bool,
    /// Let everybody see it
    #[arg(long, conflicts_with = "members_only")]
    public: bool,
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    let election = managed(client, &args.election).await?;
    let is_change = args.members_only || args.public;
    let visibility = if is_change { election.set_members_only(args.members_only).await? } else { election.visibility().await? };
    let link = election.viewing_link().await?;
    if visibility.members_only {
        context.out.note("Once you have shared the viewing link, you cannot take it back.");
    }
    context.out.result(&json!({ "election": election.id(), "members_only": visibility.members_only, "link": link }), || {
        let audience = if visibility.members_only { "members only" } else { "everybody" };
        fields(&[("visible to", audience.to_owned()), ("viewing link", link.clone())])
    })
}
