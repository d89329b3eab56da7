//! `voting receipt`: lists and verifies the receipts stored on this machine.

mod fates;
mod partner;

use std::fmt;
use std::path::{Path, PathBuf};

use clap::Subcommand;
use serde::Serialize;
use voting_client::api::BallotFate;
use voting_client::naming::Named as _;
use voting_client::receipts::{self, BoardPosition, HeldBallot, HeldBallots, Losses, ProofError, parse_proof, parse_receipt};
use voting_client::wallet::ServerWallet;
use voting_client::{MissingBallot, board};
use voting_core::board::LogProof;
use voting_core::receipt::{Receipt, VerifiedReceipt};
use voting_core::{BallotHash, ElectionId, Height, PartitionId, Timestamp};

use self::fates::Fates;
use self::partner::{PartnerPart, confirmations};
use crate::advice::{INVALID_RECEIPT, invalid_receipt};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files;
use crate::output::{describe_signers, fields, table};
use crate::pinned::{OfflineArgs, OfflineTrust};
use crate::state;

/// Show and verify the receipts of your votes.
///
/// This needs no server. But only the server can say whether each ballot still counts, so it is asked too: a later ballot may have
/// replaced one, or a restore from a backup may have lost it. If a partner guards the election, its signed confirmation of the ballot is fetched, verified and kept too.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// List the ballots signed on this machine, with their outcomes
    #[command(after_long_help = "\
Examples:
  voting receipt show                      all at this server
  voting receipt show \"Board 2026\"         those of one election
  voting receipt show K3Q7-9FZA-M2XR       one, by the beginning of its code or hash")]
    Show(ShowArgs),
    Verify(VerifyArgs),
    Proof(ProofArgs),
}

#[derive(Debug, clap::Args)]
struct ShowArgs {
    /// A ballot's code or hash, an election's title or id, or a prefix of one of these [default: all]
    which: Option<String>,
    /// Do not ask the server whether the ballots still count
    #[arg(long)]
    offline: bool,
}

/// Verify receipts against the pinned network; this needs no server.
///
/// A receipt proves that a quorum of the authorities recorded a ballot. If this machine has the ballot, the two are checked
/// against each other; without it, the receipt proves only that some entry is recorded. A receipt does not reveal the choice. You
/// can also give a file: the bytes of a receipt, the JSON from GET /ballots/{hash}/receipt, or a proof from `voting receipt
/// proof`. The exit code is 3 if a restore has lost the ballot and you have not voted again, and 5 if the ballot is missing
/// without a restore.
///
/// On a single server, all the signatures are one operator's.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting receipt verify                    every receipt at this server
  voting receipt verify \"Board 2026\"
  voting receipt verify receipt.json
  voting receipt verify receipt.json --genesis genesis.bin --epochs epochs.json")]
struct VerifyArgs {
    /// A ballot's code or hash, an election's title or id, a prefix of one of these, or a file [default: all]
    which: Option<String>,
    #[command(flatten)]
    trust: OfflineArgs,
    /// Do not ask the server whether the ballots still count; --genesis implies this
    #[arg(long)]
    offline: bool,
}

/// Save a proof of one of your votes that other programs can read.
///
/// The proof shows the ballot's position on the public board, signed by a quorum of the authorities, in the C2SP format
/// tlog-proof. It is verified before it is written, and does not reveal the choice.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting receipt proof K3Q7-9FZA-M2XR -o ballot.tlog-proof
  voting receipt proof \"Board 2026\" -o ballot.tlog-proof
  voting receipt verify ballot.tlog-proof          without any server")]
struct ProofArgs {
    /// The ballot: its code or hash, or its election's title or id, or the beginning of one of them
    ballot: String,
    /// The file to write
    #[arg(long, short = 'o', value_name = "FILE")]
    out: PathBuf,
    /// Overwrite an existing file
    #[arg(long)]
    force: bool,
}

/// One ballot, as it is listed.
#[derive(Debug, Serialize)]
struct BallotRow {
    election: ElectionId,
    title: String,
    ballot_hash: BallotHash,
    code: String,
    sequence: u32,
    /// `recorded`, `refused`, `unknown`, `lost` in a restore, or `missing` without one.
    standing: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    height: Option<Height>,
    #[serde(skip_serializing_if = "Option::is_none")]
    index: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    /// Whether a recorded ballot counts, if the server has said.
    #[serde(skip_serializing_if = "Option::is_none")]
    fate: Option<BallotFate>,
    #[serde(skip_serializing_if = "Option::is_none")]
    partner: Option<PartnerPart>,
}

/// The output for a verified receipt.
#[derive(Debug, Serialize)]
struct ReceiptOutput {
    election: ElectionId,
    ballot_hash: BallotHash,
    code: String,
    #[serde(flatten)]
    recorded: VerifiedReceipt,
    /// Why the ballot is no longer on the ledger.
    #[serde(skip_serializing_if = "Option::is_none")]
    lost: Option<String>,
    /// Whether a recorded ballot counts, if the server has said.
    #[serde(skip_serializing_if = "Option::is_none")]
    fate: Option<BallotFate>,
    #[serde(skip_serializing_if = "Option::is_none")]
    partner: Option<PartnerPart>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let server = context.server_wallet()?;
    match args.command {
        Command::Show(args) => show(&args, &server, context).await,
        Command::Verify(args) => verify(&args, &server, context).await,
        Command::Proof(args) => save_proof(&args, &server, context).await,
    }
}

/// Finds the receipts whose ballots the server lacks.
async fn find_missing(
    receipts: impl Iterator<Item = (ElectionId, BallotHash, Timestamp)>,
    held: &HeldBallots,
    is_offline: bool,
    context: &Context,
) -> Result<Losses> {
    let client = context.client().ok().filter(|_| !is_offline);
    let losses = held.find_missing(client.as_deref(), receipts).await?;
    if losses.is_unanswered {
        context.out.note(format!("{} could not be asked whether it still has the ballots", context.url));
    }
    Ok(losses)
}

async fn show(args: &ShowArgs, server: &ServerWallet, context: &Context) -> Result<()> {
    let held = HeldBallots::read(server)?;
    let ballots = meant(&held, args.which.as_deref());
    let receipts = ballots.iter().filter_map(|ballot| Some((ballot.id(), ballot.hash(), ballot.stored.recorded_at()?)));
    let losses = find_missing(receipts, &held, args.offline, context).await?;
    let mut confirmed = confirmations(ballots.iter().copied(), &losses, args.offline, context).await?;
    let mut lines: Vec<_> =
        ballots.iter().map(|ballot| line(ballot, losses.missing.get(&ballot.hash()), confirmed.remove(&ballot.hash()))).collect();
    if let (Some(which), true) = (&args.which, lines.is_empty()) {
        return Err(no_such_receipt(which, context));
    }
    let recorded = lines.iter().filter(|line| line.standing == "recorded").map(|line| (line.election, line.ballot_hash));
    let fates = if args.offline || losses.is_unanswered { Fates::default() } else { Fates::ask(recorded.collect(), context).await };
    for line in &mut lines {
        line.fate = fates.of(line.ballot_hash);
    }
    context.out.result(&lines, || {
        if lines.is_empty() {
            return "no ballots were signed on this machine for this server".to_owned();
        }
        let rows = lines.iter().map(|line| {
            let what = match (&line.reason, line.recorded_at, line.height, line.index) {
                _ if line.standing == "lost" => "lost in a restore of the server; it does not count".to_owned(),
                _ if line.standing == "missing" => "MISSING from the server".to_owned(),
                (Some(reason), ..) => format!("refused: {reason}"),
                (None, Some(at), Some(height), Some(index)) => {
                    format!("recorded {at} in block {height}, entry {index}\ncounts: {}", fates::describe(line.fate))
                }
                _ => "not known yet: run the vote command again".to_owned(),
            };
            let partner = line.partner.as_ref().map(|partner| format!("\n{}", partner.describe())).unwrap_or_default();
            [line.title.clone(), line.code.clone(), what + &partner]
        });
        table(["election", "code", "outcome"], rows)
    })?;
    for missing in held.unresolved(&losses) {
        let CliError { what, next, .. } = missing.clone().into();
        context.out.warn(format!("{what}; {next}"));
    }
    fates.warn(&held, context);
    Ok(())
}

fn line(ballot: &HeldBallot, missing: Option<&MissingBallot>, partner: Option<PartnerPart>) -> BallotRow {
    let stored = &ballot.stored;
    BallotRow {
        election: stored.ballot.ballot.election,
        title: title(ballot).to_owned(),
        ballot_hash: stored.ballot.hash(),
        code: stored.ballot.hash().code(),
        sequence: stored.ballot.ballot.sequence,
        standing: match (&stored.receipt, &stored.refused) {
            _ if missing.is_some_and(|missing| missing.restore.is_some()) => "lost",
            _ if missing.is_some() => "missing",
            (Some(_), _) => "recorded",
            (None, Some(_)) => "refused",
            (None, None) => "unknown",
        },
        height: stored.receipt.as_ref().map(|receipt| receipt.position.height),
        index: stored.receipt.as_ref().map(|receipt| receipt.position.index),
        recorded_at: stored.recorded_at(),
        reason: missing.map(MissingBallot::to_string).or_else(|| stored.refused.as_ref().map(|refusal| refusal.detail.clone())),
        fate: None,
        partner,
    }
}

async fn verify(args: &VerifyArgs, server: &ServerWallet, context: &Context) -> Result<()> {
    let trust = OfflineTrust::load(&args.trust, server, &context.url)?;
    let held = HeldBallots::read(server)?;
    let mut proved = match args.which.as_deref().map(Path::new).filter(|which| which.is_file()) {
        Some(path) => {
            let bytes = files::read(path)?;
            if LogProof::has_header(&bytes) {
                let wrong = |error| invalid_proof(error, &path.display());
                let proof = parse_proof(&bytes).map_err(wrong)?;
                let found = held.locate(&proof, &trust.epochs(board::partition_of(&proof.checkpoint))?).map_err(wrong)?;
                return context.out.result(&found, || describe_position(&found));
            }
            vec![verify_file(path, &bytes, &trust, &held)?]
        }
        None => verify_stored(args.which.as_deref(), &trust, &held, context)?,
    };
    let receipts = proved.iter().map(|proved| (proved.election, proved.ballot_hash, proved.recorded.timestamp));
    let is_offline = args.offline || !trust.is_pinned();
    let losses = find_missing(receipts, &held, is_offline, context).await?;
    let title_of = |hash: BallotHash| held.get(hash).map_or("(title not kept)", title);
    proved.iter_mut().for_each(|proved| proved.lost = losses.missing.get(&proved.ballot_hash).map(MissingBallot::to_string));
    let own = proved.iter().filter_map(|proved| held.get(proved.ballot_hash));
    let mut confirmed = confirmations(own, &losses, is_offline, context).await?;
    proved.iter_mut().for_each(|proved| proved.partner = confirmed.remove(&proved.ballot_hash));
    let recorded = proved.iter().filter(|proved| proved.lost.is_none()).map(|proved| (proved.election, proved.ballot_hash));
    let fates = if is_offline || losses.is_unanswered { Fates::default() } else { Fates::ask(recorded.collect(), context).await };
    for proved in &mut proved {
        proved.fate = fates.of(proved.ballot_hash);
    }
    context.out.result(&proved, || match proved.as_slice() {
        [] => "no receipts are held for this server".to_owned(),
        [one] => describe(one),
        several => {
            table(
                ["election", "code", "block", "entry", "time", "counts"],
                several.iter().map(|proved| {
                    let VerifiedReceipt { height, index, timestamp, .. } = &proved.recorded;
                    [
                        title_of(proved.ballot_hash).to_owned(),
                        proved.code.clone(),
                        height.to_string(),
                        index.to_string(),
                        timestamp.to_string(),
                        describe_counting(proved),
                    ]
                }),
            ) + "\nEvery receipt holds.\n"
                + &several.iter().filter_map(|proved| Some(format!("But {}.\n", proved.lost.as_ref()?))).collect::<String>()
                + &several.iter().filter_map(describe_partner).collect::<String>()
        }
    })?;
    fates.warn(&held, context);
    held.unresolved(&losses).into_iter().next().map_or(Ok(()), |missing| Err(missing.clone().into()))
}

fn verify_stored(
    which: Option<&str>,
    trust: &OfflineTrust<'_>,
    held: &HeldBallots,
    context: &Context,
) -> Result<Vec<ReceiptOutput>> {
    let mut proved = Vec::new();
    for ballot in meant(held, which) {
        if let Some(receipt) = &ballot.stored.receipt {
            proved.push(check(receipt, Some(ballot), trust, &ballot.wallet.place())?);
        }
    }
    match which {
        Some(which) if proved.is_empty() => Err(no_such_receipt(which, context)),
        _ => Ok(proved),
    }
}

fn verify_file(path: &Path, bytes: &[u8], trust: &OfflineTrust<'_>, held: &HeldBallots) -> Result<ReceiptOutput> {
    let receipt = parse_receipt(bytes).map_err(|reason| {
        CliError::verification(
            format!("{} is no receipt: {reason}", path.display()),
            "give the bytes of a receipt, the JSON that GET /ballots/{hash}/receipt serves, or what `voting receipt proof` wrote",
        )
    })?;
    check(&receipt, held.get(receipt.ballot), trust, path)
}

/// Verifies the receipt that was found in `place`.
fn check(receipt: &Receipt, own: Option<&HeldBallot>, trust: &OfflineTrust<'_>, place: &Path) -> Result<ReceiptOutput> {
    let epochs = trust.epochs(receipts::partition_of(receipt, &trust.genesis))?;
    let recorded = receipt.verify(&epochs, own.map(|own| &own.stored.ballot));
    let recorded = recorded.map_err(|error| invalid_receipt(&error, &place.display()))?;
    Ok(ReceiptOutput {
        election: receipt.election,
        ballot_hash: receipt.ballot,
        code: receipt.ballot.code(),
        recorded,
        lost: None,
        fate: None,
        partner: None,
    })
}

fn describe(proved: &ReceiptOutput) -> String {
    let VerifiedReceipt { height, index, timestamp, signers, ballot_checked, .. } = &proved.recorded;
    let same = if *ballot_checked {
        "yes: it is the ballot signed on this machine"
    } else {
        "not checked: this machine does not hold the ballot, so its hash is the issuer's word"
    };
    let standing = if proved.lost.is_some() {
        "was recorded, but the server no longer has it"
    } else if proved.fate.is_some_and(|fate| fate != BallotFate::Counts) {
        "was recorded, but does not count"
    } else {
        "is recorded"
    };
    let partner = describe_partner(proved).unwrap_or_default();
    format!(
        "The receipt is valid: the ballot {standing}.\n{}{partner}",
        fields(&[
            ("code", proved.code.clone()),
            ("election", proved.election.to_string()),
            ("place", format!("block {height}, entry {index}")),
            ("time", timestamp.to_string()),
            ("signed by", describe_signers(signers)),
            ("ballot", same.to_owned()),
            ("counts", describe_counting(proved)),
        ])
    )
}

fn describe_counting(proved: &ReceiptOutput) -> String {
    if proved.lost.is_some() { "no, because the server no longer has it".to_owned() } else { fates::describe(proved.fate) }
}

fn describe_partner(proved: &ReceiptOutput) -> Option<String> {
    proved.partner.as_ref().map(|partner| format!("Ballot {}: {}.\n", proved.code, partner.describe()))
}

async fn save_proof(args: &ProofArgs, server: &ServerWallet, context: &Context) -> Result<()> {
    if args.out.exists() && !args.force {
        return Err(state::exists_error(&args.out));
    }
    let held = HeldBallots::read(server)?;
    let ballot = match held.named(&args.ballot).as_slice() {
        [one] => *one,
        [] => return Err(no_such_receipt(&args.ballot, context)),
        several => {
            let line = |ballot: &&HeldBallot| format!("\n  {} ({})", ballot.hash().code(), title(ballot));
            let lines: String = several.iter().map(line).collect();
            let what = format!("`{}` can mean {} ballots:{lines}", args.ballot, several.len());
            return Err(CliError::usage(what, "name one by its code"));
        }
    };
    let client = context.client()?;
    if let Some(at) = ballot.stored.recorded_at()
        && let Some(missing) = client.check_recorded(ballot.id(), ballot.hash(), at).await?
    {
        return Err(missing.into());
    }
    let epochs = client.epochs(PartitionId::of_election(ballot.id())).await?;
    let bytes = client.board_proof(ballot.id(), ballot.hash()).await?;
    let found = parse_proof(&bytes).and_then(|proof| held.locate(&proof, &epochs));
    let found = found.map_err(|error| invalid_proof(error, &client.address()))?;
    if found.ballot_hash != ballot.hash() {
        let what = format!("{} answered with the proof of another ballot, {}", client.address(), found.code);
        return Err(CliError::verification(what, "ask another gateway"));
    }
    files::write(&args.out, &bytes, args.force)?;
    context.out.result(&found, || describe_position(&found))
}

fn describe_position(found: &BoardPosition) -> String {
    format!(
        "The proof is valid: the ballot is on the public board.\n{}",
        fields(&[
            ("code", found.code.clone()),
            ("election", found.election.to_string()),
            ("place", format!("{} of {}", found.index + 1, found.size)),
            ("signed by", describe_signers(&found.signers)),
            ("counts", "not checked: a proof cannot show whether its ballot was replaced or set aside later".to_owned()),
        ])
    )
}

fn invalid_proof(error: ProofError, place: &impl fmt::Display) -> CliError {
    match error {
        ProofError::Invalid(error) => {
            CliError::verification(format!("the proof in {place} is not valid: {error}"), INVALID_RECEIPT).with_code(error.code())
        }
        _ => CliError::usage(error, "check it on the machine that the vote was cast from"),
    }
}

/// Returns the ballots that `which` names, or all of them.
fn meant<'a>(held: &'a HeldBallots, which: Option<&str>) -> Vec<&'a HeldBallot> {
    which.map_or_else(|| held.all().iter().collect(), |typed| held.named(typed))
}

fn title(ballot: &HeldBallot) -> &str {
    ballot.title.as_deref().unwrap_or("(title not kept)")
}

fn no_such_receipt(which: &str, context: &Context) -> CliError {
    CliError::usage(
        format!("no receipt for `{which}` is held here for {}", context.url),
        "`voting receipt show` lists the stored ones; receipts are kept per server, see --url",
    )
}
