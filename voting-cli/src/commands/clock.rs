//! `voting clock`: shows whether a server trusts its machine's date, and confirms it.

use std::path::PathBuf;

use clap::Subcommand;
use voting_gateway::api::{DateConfirmation, DateState, DateStatus};

use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::Result;
use crate::office::Office;
use crate::output::fields;

const ROUTE: &str = "/network/clock";

/// See whether the server trusts its date, and confirm it after a jump.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
    /// On the server itself: the configuration of `voting serve`; no account is needed then
    #[arg(long, value_name = "FILE", global = true)]
    config: Option<PathBuf>,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE", global = true, requires = "config")]
    set: Vec<String>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Show the machine's date, the time that the server goes by, and why they differ.
    #[command(after_long_help = "\
Examples:
  voting clock status
  voting clock status --config /srv/voting/voting.toml")]
    Status,
    /// Tell the server that its machine's date is right (administrators).
    ///
    /// Elections whose end has passed by that date then close, and personal data that is due is erased. This cannot be undone.
    #[command(after_long_help = "\
Examples:
  voting clock confirm
  voting clock confirm --config /srv/voting/voting.toml")]
    Confirm {
        #[command(flatten)]
        consent: Consent,
    },
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let office = args.config.as_deref().map(|config| Office::load(config, &args.set)).transpose()?;
    // A new client for each request, because an office token may expire while the question waits for its answer.
    let connect = || office.as_ref().map_or_else(|| context.client(), |office| office.client(context.out));
    let done = dispatch(args.command, connect, context).await;
    match &office {
        Some(office) => done.map_err(|error| office.explain(error)),
        None => done,
    }
}

async fn dispatch(command: Command, connect: impl Fn() -> Result<Client>, context: &Context) -> Result<()> {
    let mut status: DateStatus = connect()?.get(ROUTE).await?;
    if let Command::Confirm { consent } = command
        && matches!(status.state, DateState::Settling | DateState::Unconfirmed)
    {
        let question = format!("Is it now {}? Whatever is due by then will be closed or erased.", status.machine_time);
        consent.confirm(&context.out, &question, "the date was not confirmed")?;
        let confirmation = DateConfirmation::new(status.machine_time.as_str());
        status = connect()?.put(ROUTE, &confirmation).await?;
    }
    context.out.result(&status, || {
        let times = fields(&[("machine's date", status.machine_time.clone()), ("server goes by", status.server_time.clone())]);
        format!("{times}\n{}", status.detail.as_deref().unwrap_or("The server trusts its clock."))
    })
}
