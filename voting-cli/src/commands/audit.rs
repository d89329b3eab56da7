//! `voting audit`: reads, copies and verifies a gateway's audit log.

use std::path::PathBuf;

use clap::Subcommand;
use voting_gateway::audit::{LogCopy, LogCopyError, Record, Summary};

use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::{fields, table};
use crate::pinned::{OfflineArgs, OfflineTrust};

/// The largest page that a gateway returns.
const PAGE_SIZE: u64 = 1_000;
/// A gateway that has lost its disk begins a new log, which is just as intact as the old one was.
const SCOPE: &str = "It covers only this gateway, and only the period below. Ask the operator for any other or earlier logs.";

/// Read, copy and verify the audit log of a gateway
///
/// The log records the changes that organisers request and their outcomes, other refused requests (summed per minute), and
/// authorities going up or down. Each line contains the hash of the previous one, and the gateway signs the head of the log.
/// Every gateway has its own log, which auditors and administrators can read.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Fields of a line:
  previous  SHA-256 of the previous line without its newline; zeros at first
  at        the gateway's time
  what      the request, or started, stopped, authority, epoch, deciding (consensus stalled or
            resumed)
  who       the account id, or `office` for a command on the server
  about     the affected account, voter or authority, or how many links were shown
  outcome   `done`, an error code, or the new state
  times     occurrences in the preceding minute, if several")]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Show(ShowArgs),
    Save(SaveArgs),
    Verify(VerifyArgs),
}

/// Show the latest records
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting audit show
  voting audit show --last 200 --output json | jq -r '.[] | select(.outcome == \"invalid_credentials\")'")]
struct ShowArgs {
    /// Number of records
    #[arg(long, default_value_t = 20, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=PAGE_SIZE))]
    last: u64,
}

/// Copy the log to a file, or update the copy
///
/// Only new lines are fetched, and they must continue the file. This detects a log that was changed or truncated since the last
/// copy.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting audit save ./gateway-0.jsonl
  voting audit save ./gateway-0.jsonl && cp gateway-0.jsonl.head /media/elsewhere/")]
struct SaveArgs {
    /// The file; the signed head is stored beside it as FILE.head
    #[arg(value_name = "FILE")]
    file: PathBuf,
}

/// Check a copy, or the gateway's own file, without any server
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting audit verify ./gateway-0.jsonl
  voting audit verify ./gateway-0.jsonl --head /media/elsewhere/gateway-0.jsonl.head --genesis genesis.json")]
struct VerifyArgs {
    /// The log
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// An older signed head that the log must extend; may be given several times
    #[arg(long, value_name = "FILE")]
    head: Vec<PathBuf>,
    #[command(flatten)]
    trust: OfflineArgs,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let summary = match args.command {
        Command::Show(args) => return show(&args, context).await,
        Command::Save(args) => LogCopy::new(args.file).update(&*context.client()?).await?,
        Command::Verify(args) => {
            let genesis = OfflineTrust::load(&args.trust, &context.server_wallet()?, &context.url)?.genesis;
            LogCopy::new(args.file).verify(&genesis, &args.head)?
        }
    };
    context.out.result(&summary, || describe(&summary))
}

async fn show(args: &ShowArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let size = client.audit_log(u64::MAX, 1).await?.size;
    let lines = client.audit_log(size.saturating_sub(args.last), args.last).await?.lines;
    let records = lines.iter().map(|line| Record::of_line(line)).collect::<Result<Vec<_>, _>>();
    let records = records.map_err(|error| CliError::failure(format!("cannot read the log: {error}"), "use a newer `voting`"))?;
    context.out.result(&records, || {
        let row = |record: &Record| {
            let (who, about) = (record.who.clone().unwrap_or_default(), record.about.clone().unwrap_or_default());
            let times = if record.times == 1 { String::new() } else { format!(" × {}", record.times) };
            [record.at.to_string(), who, record.what.clone(), about, format!("{}{times}", record.outcome)]
        };
        table(["time", "officer", "what", "about", "outcome"], records.iter().map(row))
    })
}

impl From<LogCopyError> for CliError {
    fn from(error: LogCopyError) -> Self {
        match error {
            LogCopyError::Client(error) => error.into(),
            LogCopyError::Storage(error) => error.into(),
            LogCopyError::NoLog(_) => Self::usage(error, "make a copy first: voting audit save FILE"),
            LogCopyError::NoHead(_) => Self::usage(error, "put it back beside the log, or move the log away and copy it again"),
            LogCopyError::OtherGateway { .. } => Self::failure(
                error,
                "keep one file for each gateway, and set VOTING_URL to its own address. If that gateway is gone, keep this copy, and ask the operator why",
            ),
            LogCopyError::Invalid { ref source, .. } => {
                let next = "keep both copies, and ask who could write to the gateway's disk since the last valid one";
                Self::verification(&error, next).with_code(source.code())
            }
            _ => Self::failure(error, "report this"),
        }
    }
}

fn describe(summary: &Summary) -> String {
    let time = |time: Option<voting_core::Timestamp>| time.map_or_else(|| "-".to_owned(), |time| time.to_string());
    let signed = if summary.signed == summary.lines { "all of it".to_owned() } else { format!("the first {}", summary.signed) };
    let rows = [
        ("log", summary.log.clone()),
        ("lines", summary.lines.to_string()),
        ("from", time(summary.from)),
        ("to", time(summary.to)),
        ("signed", signed),
    ];
    format!("The log is intact: every line follows the one before it.\n{SCOPE}\n{}", fields(&rows))
}
