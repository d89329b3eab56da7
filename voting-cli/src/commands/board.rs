//! `voting board`: copies and verifies an election's public board.

use std::path::PathBuf;

use clap::Subcommand;
use voting_client::board::{BoardCopy, CopySummary, Cosignature, WitnessedCheckpoint};
use voting_core::board::VerifierKey;

use crate::context::Context;
use crate::exit::Result;
use crate::naming::readable;
use crate::output::fields;
use crate::pinned::{OfflineArgs, OfflineTrust};

/// Copy the public board of an election, and check that it only grows.
///
/// The board lists all ballots as a transparency log that other programs can read. A quorum of the authorities signs its
/// checkpoints.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Copy(CopyArgs),
    Verify(VerifyArgs),
}

/// Copy a board to a folder, or update the copy.
///
/// Only new data is fetched, all of it is verified, and the new checkpoint must extend the stored one. If the authorities changed
/// or removed a ballot, the new checkpoint goes into a second folder: two valid folders prove that a quorum signed conflicting
/// histories. The copy includes the ballots if you may see the result, and otherwise only their hashes.
///
/// The copy also notes the election's close. If the server later shows it open, closed at another time or with more ballots, that
/// is a second history, and is refused. So update the copy as soon as voting has closed, and again once the result is out.
///
/// A server that was restored from a backup may have lost ballots. Its board is refused too; the error names the restore, and
/// says how to keep the old copy and start a new one.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting board copy \"Board 2026\" ./board
  watch -n 60 voting board copy \"Board 2026\" ./board      every minute")]
struct CopyArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// The folder; created if it does not exist
    #[arg(value_name = "DIR")]
    dir: PathBuf,
    #[command(flatten)]
    witnesses: Witnesses,
}

/// The witnesses whose cosignatures are required.
#[derive(Debug, clap::Args)]
struct Witnesses {
    /// Require a cosignature by this witness key, as printed by `voting witness key`; may be given several times
    #[arg(long = "witness", value_name = "KEY")]
    keys: Vec<VerifierKey>,
}

/// Check a copy, without any server.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting board verify ./board
  voting board verify ./board --genesis genesis.bin --epochs epochs.json")]
struct VerifyArgs {
    /// The folder
    #[arg(value_name = "DIR")]
    dir: PathBuf,
    #[command(flatten)]
    trust: OfflineArgs,
    #[command(flatten)]
    witnesses: Witnesses,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let summary = match args.command {
        Command::Copy(args) => copy(args, context).await?,
        Command::Verify(args) => verify(args, context)?,
    };
    context.out.result(&summary, || describe(&summary))
}

async fn copy(args: CopyArgs, context: &Context) -> Result<CopySummary> {
    let (client, election) = readable(context, &args.election).await?;
    let summary = BoardCopy::new(args.dir).with_witnesses(args.witnesses.keys).update(&client, election).await?;
    if !summary.ballots {
        context.out.note("you cannot see the ballots yet, so the copy has only their hashes");
    }
    Ok(summary)
}

fn verify(args: VerifyArgs, context: &Context) -> Result<CopySummary> {
    let server = context.server_wallet()?;
    let trust = OfflineTrust::load(&args.trust, &server, &context.url)?;
    let copy = BoardCopy::new(args.dir).with_witnesses(args.witnesses.keys);
    Ok(copy.verify(&trust.epochs(copy.partition()?)?)?)
}

fn describe(summary: &CopySummary) -> String {
    let CopySummary { election, size, root, signers, extends, ballots, witnessed, .. } = summary;
    let mut rows = vec![
        ("election", election.to_string()),
        ("ballots", if *ballots { size.to_string() } else { format!("{size}, as hashes") }),
        ("root", root.to_string()),
        ("signed by", signers.join(", ")),
    ];
    if let Some(extends) = extends {
        rows.push(("extends", format!("the copy of {extends} ballots: none of these was changed")));
    }
    if let Some(WitnessedCheckpoint { size, by }) = witnessed {
        let by: Vec<_> = by.iter().map(|Cosignature { witness, at }| format!("{witness} at {at}")).collect();
        rows.push(("witnessed", format!("{size} ballots, by {}", by.join(", "))));
    }
    format!("The copy is the board that a quorum has signed.\n{}", fields(&rows))
}
