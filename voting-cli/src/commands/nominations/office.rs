//! What the organiser does after the call: tell the members, decide, close, and keep the record.

use std::path::{Path, PathBuf};

use serde_json::json;
use voting_client::api::{NominationDecision, NominationLetter, NominationRecord};
use voting_core::Digest;

use super::seen::{Seen, advise};
use super::show::{describe, report};
use super::{One, Which};
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files;
use crate::output::{pluralize, table};
use crate::state;

/// Mail the call to the members, each with their own link (organisers).
///
/// Run it again after adding members, or after changing the call. Nobody gets the same mail twice.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting nominations mail \"Board 2031\"")]
pub(super) struct MailArgs {
    #[command(flatten)]
    which: Which,
}

/// List the links of the members whom mail does not reach, or write their letters (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting nominations letters \"Board 2031\"
  voting nominations letters \"Board 2031\" -o letters.txt")]
pub(super) struct LettersArgs {
    #[command(flatten)]
    which: Which,
    /// Write the letters to a new text file, one on each page
    #[arg(long, short = 'o', value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Refuse a nomination, and tell its nominee and its proposer why (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting nominations refuse \"Board 2031\" 3 --reason \"A member for less than a year\"")]
pub(super) struct RefuseArgs {
    #[command(flatten)]
    one: One,
    /// The reason
    #[arg(long, value_name = "TEXT")]
    reason: String,
}

/// Close nominations, so that the ballot can be put to the vote (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting nominations close \"Board 2031\"")]
pub(super) struct CloseArgs {
    #[command(flatten)]
    which: Which,
    /// Close them although a deadline has not passed
    #[arg(long)]
    early: bool,
    #[command(flatten)]
    consent: Consent,
}

/// Delete the call and every nomination (organisers).
///
/// What has been admitted stays on the ballot.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting nominations call-off \"Board 2031\"")]
pub(super) struct CallOffArgs {
    #[command(flatten)]
    which: Which,
    #[command(flatten)]
    consent: Consent,
}

/// Save the record of closed nominations, with its salts (organisers).
///
/// It names supporters and refused nominees. The server erases its own with the election.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting nominations record \"Board 2031\" -o nominations.json")]
pub(super) struct RecordArgs {
    #[command(flatten)]
    which: Which,
    /// The file to create
    #[arg(long, short = 'o', value_name = "FILE")]
    out: PathBuf,
}

/// Check that a record of nominations is the one whose hash is on the ledger, and print it.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting nominations check nominations.json
  voting nominations check nominations.json --hash HASH")]
pub(super) struct CheckArgs {
    /// The file that `voting nominations record` has written
    file: PathBuf,
    /// Work offline, with the hash that `voting verify` prints [default: ask the gateway]
    #[arg(long)]
    hash: Option<Digest>,
}

fn write_private(path: &Path, contents: &[u8]) -> Result<()> {
    if state::write_new(path, contents)? {
        Ok(())
    } else {
        Err(CliError::usage(format!("{} exists", path.display()), "choose another name"))
    }
}

pub(super) async fn mail(args: &MailArgs, context: &Context) -> Result<()> {
    let list = args.which.open(context).await?.mail().await?;
    context.out.note(format!("For those whom mail does not reach: voting nominations letters {}", list.election));
    context.out.result(&list, || "The call is on its way to the members.\n".to_owned())
}

pub(super) async fn letters(args: &LettersArgs, context: &Context) -> Result<()> {
    let letters = args.which.open(context).await?.letters().await?;
    context.out.note("Keep these secret: anyone who has a member's link or code can act in their place.");
    let Some(path) = &args.out else {
        let row = |letter: &NominationLetter| {
            [letter.label.clone(), letter.name.clone(), letter.code.clone(), letter.url.clone().unwrap_or_default()]
        };
        return context.out.result(&letters, || table(["member", "name", "code", "link"], letters.iter().map(row)) + "\n");
    };
    let page = |letter: &NominationLetter| {
        format!("{}\n{}\n\n\n{}\n\n{}\n", letter.name, letter.postal.as_deref().unwrap_or_default(), letter.subject, letter.text)
    };
    write_private(path, letters.iter().map(page).collect::<Vec<_>>().join("\u{c}").as_bytes())?;
    let written = pluralize(letters.len() as u64, "letter", "letters");
    context.out.result(&json!({"file": path, "letters": letters.len()}), || format!("Wrote {written} to {}.\n", path.display()))
}

pub(super) async fn admit(one: &One, context: &Context) -> Result<()> {
    decide(one, NominationDecision::admit(), context).await
}

pub(super) async fn refuse(args: &RefuseArgs, context: &Context) -> Result<()> {
    decide(&args.one, NominationDecision::refuse(args.reason.as_str()), context).await
}

async fn decide(one: &One, mut decision: NominationDecision, context: &Context) -> Result<()> {
    let nominations = one.which.open(context).await?;
    decision.revision = Seen::revision(&nominations, one.number, context).await?;
    let decided = nominations.decide(one.number, &decision).await.map_err(|error| advise(error, one.number))?;
    report(&decided, context)
}

pub(super) async fn link(one: &One, context: &Context) -> Result<()> {
    let link = one.which.open(context).await?.nominee_link(one.number).await?;
    context.out.note("Give this to nobody else: anyone who has it can answer in the nominee's place.");
    context.out.result(&link, || format!("{}\n", link.url.as_ref().unwrap_or(&link.token)))
}

pub(super) async fn close(args: &CloseArgs, context: &Context) -> Result<()> {
    let nominations = args.which.open(context).await?;
    args.consent.confirm(&context.out, "Closed nominations cannot be opened again. Close them?", "nominations stay open")?;
    let list = if args.early { nominations.close_early().await? } else { nominations.close().await? };
    context.out.result(&list, || describe(&list))
}

pub(super) async fn call_off(args: &CallOffArgs, context: &Context) -> Result<()> {
    let nominations = args.which.open(context).await?;
    args.consent.confirm(&context.out, "Delete the call, and every nomination with its supporters?", "nominations stay open")?;
    nominations.call_off().await?;
    context.out.result(&json!({"called_off": true}), || "Nominations are called off.\n".to_owned())
}

pub(super) async fn record(args: &RecordArgs, context: &Context) -> Result<()> {
    let record = args.which.open(context).await?.record().await?;
    write_private(&args.out, format!("{:#}\n", json!(record)).as_bytes())?;
    context.out.result(&json!({"file": args.out}), || format!("Wrote the record to {}.\n", args.out.display()))
}

pub(super) async fn check(args: &CheckArgs, context: &Context) -> Result<()> {
    let no_record = |reason: String| {
        CliError::usage(format!("{} is no record: {reason}", args.file.display()), "save one with `voting nominations record`")
    };
    let bytes = files::read(&args.file)?;
    let record: NominationRecord = serde_json::from_slice(&bytes).map_err(|error| no_record(error.to_string()))?;
    let hash = record.hash().map_err(|error| no_record(error.to_string()))?;
    let is_right = match args.hash {
        Some(expected) => hash == expected,
        None => {
            let client = context.client()?;
            client.nominations(client.parse_id(&record.election)?).is_record(&record).await?
        }
    };
    if !is_right {
        let what = format!("the record has the hash {hash}, which is not the election's");
        return Err(CliError::verification(what, "it has been changed, or belongs to another election: ask the organiser"));
    }
    context.out.result(&json!({"election": record.election, "hash": hash}), || {
        let entries: Vec<_> = record.entries.iter().map(|entry| entry.text.as_deref().unwrap_or("(erased)")).collect();
        format!("{}\n\nThis is the record whose hash is {hash}.\n", entries.join("\n\n"))
    })
}
