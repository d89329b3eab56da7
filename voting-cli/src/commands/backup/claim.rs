//! `voting backup claim`: lets a server take a copy that it would otherwise leave alone.

use voting_gateway::backup::copy::allow_claim;

use super::file_error;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::Result;
use crate::office::ServerArgs;

/// Give the continuous copy back to this server
///
/// A server leaves its copy alone if that has vanished, or if another server has used it. Use this command if the copy was deleted
/// and a new one should begin, or if the other server was a clone that is now off for good. If the copy is only on a share that
/// is not mounted, mount that instead.
///
/// The server still refuses a copy that has ballots which it lacks.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup claim --config /srv/voting/voting.toml")]
pub(super) struct Args {
    #[command(flatten)]
    server: ServerArgs,
    #[command(flatten)]
    consent: Consent,
}

pub(super) fn run(args: &Args, context: &Context) -> Result<()> {
    let (settings, _) = args.server.load()?;
    let question =
        "Any other server that uses this copy will stop. If the copy's place is empty, a new copy begins there.\nGo ahead?";
    args.consent.confirm(&context.out, question, "nothing was changed")?;
    allow_claim(&settings.data).map_err(file_error)?;
    context.out.result(&serde_json::json!({"data": settings.data}), || {
        "The server may now take the copy when it starts, or within about a minute if it is running.\nIt will still refuse if the copy has ballots that it lacks, or if a recovered server has replaced it.".to_owned()
    })
}
