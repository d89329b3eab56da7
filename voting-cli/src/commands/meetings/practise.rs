//! `voting meetings practise`: a disposable copy of a meeting.

use super::MeetingArg;
use crate::context::Context;
use crate::exit::Result;
use crate::practice::{self, PracticeOptions};

/// Try a meeting out on a disposable copy with invented members (organisers).
///
/// The copy is in session at once, and ends after four hours. It mails no member, and leaves nothing on the ledger. The command prints
/// a link with which you chair it in a browser, and a voting link for your phone. A new practice replaces your earlier one.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings practise \"Annual Meeting\"
  voting meetings practise \"Annual Meeting\" --simulate     the others check in, and vote on whatever is put
  voting meetings practise \"Annual Meeting\" --end")]
pub(super) struct Args {
    #[command(flatten)]
    which: MeetingArg,
    #[command(flatten)]
    options: PracticeOptions,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let meeting = args.which.managed(&context.client()?).await?;
    practice::run(&meeting.roll(), &args.options, context).await
}
