//! `voting backup key`: shows a server's recovery key, and creates it if there is none.

use serde::Serialize;

use crate::context::Context;
use crate::copy;
use crate::exit::Result;
use crate::office::ServerArgs;
use crate::output::fields;

/// Show the recovery key of `voting serve`, or create one
///
/// The key encrypts the continuous copy, and the file of `voting move`. With the key and the copy, `voting backup recover`
/// rebuilds the server, and so can anybody else who has both. Print it, or put it in a password manager.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup key --config /srv/voting/voting.toml")]
pub(super) struct Args {
    #[command(flatten)]
    server: ServerArgs,
}

#[derive(Debug, Serialize)]
struct KeyOutput<'a> {
    recovery_key: String,
    created: bool,
    to: Option<&'a str>,
    endpoint: Option<&'a str>,
}

pub(super) fn run(args: &Args, context: &Context) -> Result<()> {
    let (settings, _) = args.server.load()?;
    let (key, created) = copy::key_of(&settings.data)?;
    let (to, endpoint) = settings.copy.as_ref().map_or((None, None), |copy| (Some(copy.to.as_str()), copy.endpoint.as_deref()));
    context.out.result(&KeyOutput { recovery_key: key.to_string(), created, to, endpoint }, || {
        let mut rows = vec![("server", settings.organisation.clone()), ("recovery key", key.to_string())];
        rows.extend([("copy", to), ("endpoint", endpoint)].into_iter().filter_map(|(name, value)| Some((name, value?.to_owned()))));
        let missing = if to.is_some() || voting_gateway::backup::copy::last_location(&settings.data).is_some() {
            ""
        } else {
            "\nThe key needs a copy. Set one up under Settings → Backup."
        };
        format!("{}\n\nPrint this, or put it in a password manager. Keep it away from this machine.{missing}", fields(&rows))
    })
}
