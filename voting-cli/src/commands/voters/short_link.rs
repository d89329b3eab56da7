//! `voting voters short-link`: a link for one voter that soon expires.

use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;

/// Print a link that lets one voter in if they open it within ten minutes (organisers).
///
/// It is for an application that sends its signed-in member to vote. Their lasting link stays valid. The audit log and the voter's
/// card record it.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters short-link \"Board 2026\" 1042
  voting voters short-link \"Board 2026\" ada@example.org --return-to https://club.example/thanks")]
pub(super) struct ShortLinkArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// The voter's member number, or their email address if they have no number
    member: String,
    /// The address that the voter's pages offer as the way back; the server's `return_urls` must allow it
    #[arg(long, value_name = "URL")]
    return_to: Option<String>,
}

pub(super) async fn run(args: ShortLinkArgs, context: &Context) -> Result<()> {
    let election = managed(&context.client()?, &args.election).await?;
    let made = election.short_link(&args.member, args.return_to.as_deref()).await?;
    context.out.result(&made, || made.link.clone())
}
