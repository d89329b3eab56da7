//! `voting elections practise`: a disposable copy of an election.

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::practice::{self, PracticeOptions};

/// Try an election out on a disposable copy with invented voters (organisers).
///
/// The copy is open at once, and ends after four hours. It mails no member, and leaves nothing on the ledger. The command prints a
/// link with which you run it in a browser, and a voting link for your phone. A new practice replaces your earlier one.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections practise \"Board 2026\"
  voting elections practise \"Board 2026\" --simulate     the other voters vote
  voting elections practise \"Board 2026\" --end")]
pub(super) struct Args {
    /// The election: its title, its id, or a prefix of either
    election: String,
    #[command(flatten)]
    options: PracticeOptions,
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    practice::run(&managed(client, &args.election).await?, &args.options, context).await
}
