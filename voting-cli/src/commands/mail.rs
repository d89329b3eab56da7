//! `voting mail`: tests mail, shows what holds it up, has trustees mailed, and processes messages from mail servers.

mod trustees;

use std::io::Read as _;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::Subcommand;
use voting_gateway::api::{Bounce, BounceNoted, MailQuota, MailStatus, MailTrial, NewMailTrial};

use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::office::OfficeArgs;
use crate::output::{fields, sanitize};

/// The longest message that is read.
const MAX_BYTES: u64 = 512 * 1024;

/// Test mail, see why it is paused, have trustees mailed, and process bounces.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
    #[command(flatten)]
    place: OfficeArgs,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Show whether mail goes out, and if not, why and until when (organisers).
    #[command(after_long_help = "\
Examples:
  voting mail status
  voting mail status --config /srv/voting/voting.toml --output json")]
    Status,
    /// End a pause in sending now, instead of waiting for it to end (organisers).
    #[command(after_long_help = "\
Examples:
  voting mail resume")]
    Resume,
    /// Send a test mail, and open the mailbox with the bounces (administrators).
    #[command(after_long_help = "\
Examples:
  voting mail test
  voting mail test --to secretary@example.org --config /srv/voting/voting.toml")]
    Test {
        /// The recipient; needed with --config [default: your own address]
        #[arg(long, value_name = "ADDRESS")]
        to: Option<String>,
    },
    /// Set the trustees' addresses, and show what was mailed to them (organisers).
    ///
    /// The server mails each trustee who has an address when it is their turn, and reminds them. Addresses are never public.
    #[command(after_long_help = "\
Examples:
  voting mail trustees \"Board 2026\" --address \"Ann Lee=ann@example.org\" --address \"Ben Ott=ben@example.org\"
  voting mail trustees \"Board 2026\"
  voting mail trustees \"Board 2026\" --again \"Ann Lee\"")]
    Trustees(trustees::Args),
    /// Process a bounced email; only a bad address marks its voter as unreachable (administrators).
    ///
    /// Reads the message from standard input, as mail servers pass it to programs. Anything but a delivery report for an email
    /// from this service is ignored.
    #[command(after_long_help = "\
Examples:
  voting mail bounce --config /srv/voting/voting.toml < message
  votes: \"|/usr/bin/voting mail bounce --config /srv/voting/voting.toml\"     in /etc/aliases")]
    Bounce,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let Args { command, place } = args;
    place.run(context, |client| async move { dispatch(&command, &client, context).await }).await
}

async fn dispatch(command: &Command, client: &Client, context: &Context) -> Result<()> {
    match command {
        Command::Status => {
            let status: MailStatus = client.get("/mail/status").await?;
            context.out.result(&status, || describe(&status))
        }
        Command::Resume => {
            let status: MailStatus = client.post("/mail/resume", &serde_json::json!({})).await?;
            context.out.line(&status, || "the next mail is tried now; `voting mail status` shows whether it went out".to_owned())
        }
        Command::Test { to } => test(to.clone(), client, context).await,
        Command::Trustees(args) => trustees::run(args, client, context).await,
        Command::Bounce => bounce(client, context).await,
    }
}

fn describe(status: &MailStatus) -> String {
    let mut rows = match &status.pause {
        Some(pause) => vec![
            ("sending", format!("paused: {}", pause.trouble.describe())),
            ("reason", pause.reason.clone()),
            ("next try", pause.until.clone()),
        ],
        None if status.can_send => vec![("sending", "not paused".to_owned())],
        None => vec![("sending", "no mail server is set up".to_owned())],
    };
    rows.extend(status.quota.iter().map(|MailQuota { per_day, used }| ("last 24 hours", format!("{used} of {per_day} mails"))));
    rows.extend(status.mailbox_error.iter().map(|error| ("bounces", error.clone())));
    fields(&rows)
}

async fn test(to: Option<String>, client: &Client, context: &Context) -> Result<()> {
    let trial: MailTrial = client.post("/mail/test", &NewMailTrial { to }).await?;
    let failed = |what: String| CliError::new(Exit::Unreachable, sanitize(&what), "correct the mail settings, and test again");
    match (&trial.send_error, &trial.mailbox_error) {
        (Some(error), _) => Err(failed(format!("no mail was sent: {error}"))),
        (None, Some(error)) => Err(failed(format!("the mail was sent, but bounces cannot be read: {error}"))),
        (None, None) => context.out.line(&trial, || {
            format!("a test mail was sent to {}{}", trial.to, if trial.has_mailbox { ", and the mailbox can be read" } else { "" })
        }),
    }
}

async fn bounce(client: &Client, context: &Context) -> Result<()> {
    let mut message = Vec::new();
    // Truncating is safe: the delivery status comes first, and the returned email follows.
    let read = std::io::stdin().take(MAX_BYTES).read_to_end(&mut message);
    read.map_err(|error| CliError::failure(format!("the message cannot be read: {error}"), "pipe it into this command"))?;
    let noted: BounceNoted = client.post("/bounces", &Bounce { message: STANDARD.encode(&message) }).await?;
    context.out.line(&noted, || match noted.voters {
        0 => "this is not a bounce from a voter's address".to_owned(),
        _ => "the voter is marked as unreachable".to_owned(),
    })
}
