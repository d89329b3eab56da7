//! `voting trustee`: creates the key of a sealed election with the other trustees, mixes its rankings, and decrypts.

mod accept;
mod key_use;

use std::path::{Path, PathBuf};

use clap::Subcommand;
use serde::Serialize;
use serde_json::json;
use voting_client::VerifiedElection;
use voting_client::api::proofs::proof;
use voting_client::api::{AwaitedDecision, PartnerName, StruckModel};
use voting_client::audit::Extent;
use voting_client::trustee::{Awaited, Comparison, Decryption, POLL_INTERVAL, Step, VerifiedCeremony};
use voting_cluster::deploy::{generate_key, read_key, write_key};
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::verify::Options;
use voting_core::{Canonical as _, ElectionId};

use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::decisions::{describe_strikes, describe_total};
use crate::election::WEAK_THRESHOLD;
use crate::exit::{CliError, Exit, Result};
use crate::keys::key_file_error;
use crate::naming::{readable, resolve};
use crate::output::{Output, fields, table};
use crate::requests::{UNANSWERED_WITHDRAWAL, warn_before_counting};
use crate::signals::stop_requested;
use crate::{bundle, state};

/// Act as a trustee of a sealed election: create its key with the others, and decrypt its result.
///
/// Neither the other trustees nor the servers ever learn your share of the key. You need no account, because you sign each step
/// with the key that the election names. A key file from the browser works too, after `chmod 600`. The commands check the pinned
/// network, the election's definition and every message of the ceremony. They are listed in the order in which you need them.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Keygen(KeygenArgs),
    Accept(accept::Args),
    Ceremony(CeremonyArgs),
    Check(CheckArgs),
    Decrypt(DecryptArgs),
    Status(StatusArgs),
}

/// Generate a trustee's key, and print the public key for the election.
///
/// Make a new key for each election. You can then delete it when that election is erased, so that its ballots stay secret for good.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting trustee keygen trustee.key
  cp trustee.key /media/usb/ && voting keys show /media/usb/trustee.key      a backup, loaded again")]
struct KeygenArgs {
    /// The new file; one that exists is never overwritten
    #[arg(value_name = "FILE")]
    file: PathBuf,
}

/// Take part in the key ceremony until the election has its key.
///
/// The command first shows the election and the other trustees. Confirm their fingerprints with them over another channel. It
/// then waits for the others at each step. You can stop it and run it again at any time.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting trustee ceremony 3f9a2c5e81d04b6f9c7a1e2d3b4c5d6e --key trustee.key
  voting trustee ceremony 3f9a2c5e81d04b6f9c7a1e2d3b4c5d6e --key trustee.key --yes --once")]
struct CeremonyArgs {
    #[command(flatten)]
    who: TrusteeArgs,
    #[command(flatten)]
    consent: Consent,
    /// Take the steps that are possible now, and do not wait for the others
    #[arg(long)]
    once: bool,
}

/// Check that a key file can decrypt.
///
/// Use this on your backup copy. It recomputes your share of the key from the file and the ceremony, and compares it with the
/// share's public part.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting trustee check 3f9a2c5e81d04b6f9c7a1e2d3b4c5d6e --key /media/usb/trustee.key")]
struct CheckArgs {
    #[command(flatten)]
    who: TrusteeArgs,
}

/// Contribute your part to decrypting a closed election.
///
/// The command fetches and verifies the whole bundle, and adds up the ballots itself. It decrypts only these sums, never any that
/// a server supplies.
///
/// Rankings are decrypted only after enough trustees have mixed them. The command mixes when it is your turn. If others must still
/// mix after you, it says so: run it again later, or let it wait. After an interruption, it resumes where it stopped.
///
/// Two different sums of one election would reveal the ballots in which they differ. So the command warns you if the server was
/// restored from a backup before voting closed, and refuses if this device has decrypted other sums of the election.
///
/// Run it once more when the result is published. It then checks that the result comes from the sums that you decrypted, and
/// fails with exit code 5 if it does not.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting trustee decrypt Shed --key trustee.key
  voting trustee decrypt Chair --key trustee.key --yes --wait                   mix, wait for the others, and decrypt
  voting trustee decrypt Shed --key trustee.key --bundle shed.bundle --yes      a bundle fetched before")]
struct DecryptArgs {
    #[command(flatten)]
    who: TrusteeArgs,
    /// Verify this bundle instead of fetching one
    #[arg(long, value_name = "FILE")]
    bundle: Option<PathBuf>,
    /// Decrypt although this device has decrypted other sums of the election, which can reveal how people voted
    #[arg(long)]
    allow_second_decryption: bool,
    /// If other trustees must still mix the rankings, wait for them
    #[arg(long)]
    wait: bool,
    #[command(flatten)]
    consent: Consent,
}

/// Show the state of an election's key ceremony.
///
/// If this device has decrypted the election, it checks that the result comes from the same sums. Once the election is erased, it
/// also says who should delete their key.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting trustee status 3f9a2c5e81d04b6f9c7a1e2d3b4c5d6e")]
struct StatusArgs {
    /// The election: its id; once it is announced also its title, or a prefix of either
    election: String,
    /// Your trustee key, which admits you to a members-only election
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
}

/// The arguments that identify a trustee and an election.
#[derive(Debug, clap::Args)]
struct TrusteeArgs {
    /// The election: its id; once it is announced also its title, or a prefix of either
    election: String,
    /// The trustee's key, as `voting trustee keygen` writes it
    #[arg(long, value_name = "FILE")]
    key: PathBuf,
}

/// One trustee in the output.
#[derive(Debug, Serialize)]
struct Trustee {
    number: u16,
    name: String,
    fingerprint: String,
    /// Whether it takes part.
    active: bool,
    /// Whether the ceremony waits for it.
    awaited: bool,
}

/// The output for a ceremony.
#[derive(Debug, Serialize)]
struct CeremonySummary {
    election: ElectionId,
    title: String,
    phase: CeremonyPhase,
    threshold: u16,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    weak_threshold: bool,
    trustees: Vec<Trustee>,
    /// The name of the partner, if the second trustee is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    partner: Option<String>,
    /// Hash of all messages. It is equal for all trustees who saw the same ceremony.
    #[serde(skip_serializing_if = "Option::is_none")]
    transcript: Option<String>,
    /// The key that ballots are sealed to.
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<String>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::Keygen(args) => keygen(&args.file, context),
        Command::Accept(args) => accept::run(&args, context).await,
        Command::Ceremony(args) => {
            tokio::select! {
                () = stop_requested() => Err(stopped()),
                done = attend(&args, context) => done,
            }
        }
        Command::Check(args) => check(&args.who, context).await,
        Command::Decrypt(args) => decrypt(&args, context).await,
        Command::Status(args) => {
            let (client, id) = match args.key {
                Some(key) => {
                    let (_, client, id) = TrusteeArgs { election: args.election, key }.connect(context).await?;
                    (client, id)
                }
                None => readable(context, &args.election).await?,
            };
            let verified = client.ceremony(id).await?;
            key_use::advise(&client, &verified, None, &context.out).await;
            let summary = summarize(&verified);
            context.out.result(&summary, || describe(&summary))?;
            match client.compare_decrypted(id).await {
                Err(error) if error.has_code("unknown_election") => {} // not announced yet
                compared => note_comparison(compared?, &context.out),
            }
            Ok(())
        }
    }
}

fn keygen(file: &Path, context: &Context) -> Result<()> {
    let key = generate_key().map_err(key_file_error)?;
    write_key(file, &key).map_err(key_file_error)?;
    let public = key.public();
    let answer = json!({ "file": file, "public_key": public, "fingerprint": public.fingerprint() });
    context.out.result(&answer, || {
        let rows =
            [("file", file.display().to_string()), ("public key", public.to_string()), ("fingerprint", public.fingerprint())];
        format!(
            "{}Give the public key to whoever sets up the election, and the fingerprint to the other trustees.\n\
             Copy the file to a safe place now, and load the copy again: voting keys show COPY\n\
             Without it your part of the election's key is lost; with it, anyone can act as you.\n",
            fields(&rows)
        )
    })
}

/// Takes part until there is nothing left to do.
async fn attend(args: &CeremonyArgs, context: &Context) -> Result<()> {
    let ((trustee, client, _), out) = (args.who.connect(context).await?, &context.out);
    let mut verified = trustee.ceremony().await?;
    let number = trustee.number_in(&verified)?;
    key_use::advise(&client, &verified, Some(number), out).await;
    if verified.ceremony().phase() != CeremonyPhase::Done && args.consent.needs_prompt(out) {
        out.note(describe(&summarize(&verified)));
        let question = format!("Take part as trustee {number} of `{}`?", verified.definition().title);
        args.consent.confirm(out, &question, "nothing was sent: take part when you have compared the fingerprints")?;
    }
    let mut waited_in = None;
    loop {
        let phase = verified.ceremony().phase();
        match trustee.step_in(&verified).await? {
            Step::Ceremony(_) => out.note(format!("step `{phase}` is done")),
            Step::Waiting(awaited) if !args.once => {
                if waited_in.replace(phase) != Some(phase) {
                    out.note(awaited.to_string());
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            _ => break,
        }
        verified = trustee.ceremony().await?;
    }
    let summary = summarize(&verified);
    out.result(&summary, || describe(&summary))
}

async fn check(who: &TrusteeArgs, context: &Context) -> Result<()> {
    let (trustee, client, id) = who.connect(context).await?;
    let verified = trustee.ceremony().await?;
    trustee.check_share(&verified)?;
    let (number, title) = (trustee.number_in(&verified)?, &verified.definition().title);
    key_use::advise(&client, &verified, Some(number), &context.out).await;
    context.out.result(&json!({ "election": id, "trustee": number, "opens": true }), || {
        format!("This key file works: it can decrypt `{title}` for trustee {number}.\n")
    })
}

async fn decrypt(args: &DecryptArgs, context: &Context) -> Result<()> {
    let ((mut trustee, client, mut id), out) = (args.who.connect(context).await?, &context.out);
    if args.bundle.is_none() && client.meeting_full(id).await.is_ok() {
        let Some(vote) = trustee.due_vote().await? else {
            return conclude(&client, id, "No vote is waiting for you.\n", out).await;
        };
        (trustee, id) = (trustee.in_vote(vote), vote);
    }
    let (mut saved, mut has_mixed, mut has_waited) = (args.bundle.as_deref(), false, false);
    let election = loop {
        let Some(election) = audit(&client, id, saved.take(), context).await? else { return not_needed(&client, id, out).await };
        let Some(step) = trustee.mix(&election).await? else { break election };
        if step == Step::Waiting(Awaited::FinalRoll) {
            if !args.wait {
                let answer = json!({ "election": id, "needed": true, "mixed": false, "waits_for": "final-roll" });
                let next = "An organiser must declare the roll final first. Run this command again when it is, or add --wait.\n";
                return out.result(&answer, || next.to_owned());
            }
            out.note(Awaited::FinalRoll.to_string());
            while client.election(id).await?.election.full.awaits == Some(AwaitedDecision::FinalRoll) {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            continue;
        }
        if step == Step::Waiting(Awaited::Paper) {
            if !args.wait {
                let answer = json!({ "election": id, "needed": true, "mixed": false, "waits_for": "paper" });
                let next = "The paper ballots must be counted first. Run this command again when they are, or add --wait.\n";
                return out.result(&answer, || next.to_owned());
            }
            out.note(Awaited::Paper.to_string());
            while client.election(id).await?.election.full.awaits_paper.is_some() {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            continue;
        }
        if step == Step::Mixed {
            has_mixed = true;
            out.note("your mix of the rankings is recorded");
        }
        let ceremony = trustee.ceremony().await?;
        let mut must_wait = step != Step::Mixed || trustee.must_wait_for_mixers(&ceremony).await?;
        if must_wait && !args.wait {
            let answer = json!({ "election": id, "needed": true, "mixed": has_mixed, "waits_for": "mixers" });
            let next = "Other trustees must mix the rankings first. Run this command again when they have, or add --wait.\n";
            return out.result(&answer, || next.to_owned());
        }
        while must_wait {
            if !std::mem::replace(&mut has_waited, true) {
                out.note(Awaited::Mixers.to_string());
            }
            tokio::time::sleep(POLL_INTERVAL).await;
            must_wait = trustee.must_wait_for_mixers(&ceremony).await?;
        }
    };
    let Some(mut decryption) = trustee.prepare_decryption(&election).await? else { return not_needed(&client, id, out).await };
    let (number, ballots) = (decryption.trustee(), decryption.ballots());
    out.note(format!("the bundle is valid; {ballots} ballots are added up here"));
    if let Some(struck) = StruckModel::of(election.state()) {
        out.note(describe_total(&struck));
        describe_strikes(&struck, str::to_owned).iter().for_each(|strike| out.note(strike));
        if struck.ballots > ballots {
            out.warn("more than half of the ballots were taken out, so the result could expose how the remaining voters voted");
        }
    }
    let restore = decryption.allow_restore().inspect(|danger| out.warn(danger.to_string()));
    match decryption.other_sums()? {
        Some(danger) if args.allow_second_decryption => {
            out.warn(danger.to_string());
            decryption.allow_other_sums();
        }
        Some(danger) => return Err(danger.into()),
        None => {}
    }
    let secrecy = out.checked(UNANSWERED_WITHDRAWAL, client.secrecy_full(id).await);
    if secrecy.is_some_and(|secrecy| secrecy.withdrawal_pending == Some(true)) {
        warn_before_counting(out);
    }
    let despite = if restore.is_some() { " despite the restore" } else { "" };
    let what = if election.state().definition().is_mixed() { "the mixed ballots" } else { "the sums" };
    let question = format!("Decrypt {what} of `{}` as trustee {number}{despite}?", election.summary().title);
    args.consent.confirm(out, &question, "nothing was decrypted")?;
    match decryption.submit().await {
        Err(error) if Decryption::is_overtaken(&error) => return not_needed(&client, id, out).await,
        sent => sent?,
    }
    let answer = json!({ "election": id, "needed": true, "trustee": number, "ballots": ballots });
    out.result(&answer, || format!("Trustee {number}'s part of the decryption is recorded.\n"))?;
    note_comparison(Comparison::Pending, out);
    Ok(())
}

/// Verifies a saved bundle, or fetches one. Returns `None` if the result is decrypted, but held back until it is published.
async fn audit(client: &Client, id: ElectionId, saved: Option<&Path>, context: &Context) -> Result<Option<VerifiedElection>> {
    let options = Options { genesis: Some(client.genesis().await?.digest()), ..Options::default() };
    let replay = match saved {
        Some(path) => bundle::verify(path, options, context)?,
        None => {
            let dir = tempfile::tempdir().map_err(|error| state::io_error("write", &std::env::temp_dir(), &error))?;
            let path = dir.path().join("bundle");
            match bundle::download(client, id, Extent::Election, &path, context).await {
                Err(error) if error.has_code("results_hidden") => return Ok(None),
                downloaded => downloaded?,
            };
            bundle::verify(&path, options, context)?
        }
    };
    Ok(Some(replay.accept(id)?))
}

async fn not_needed(client: &Client, id: ElectionId, out: &Output) -> Result<()> {
    conclude(client, id, "nothing to do\n", out).await?;
    out.note("enough trustees have decrypted already; nothing more is needed from you");
    Ok(())
}

/// Says that nothing is left to do, unless the result contradicts what this device has decrypted.
async fn conclude(client: &Client, id: ElectionId, text: &str, out: &Output) -> Result<()> {
    let comparison = client.compare_decrypted(id).await?;
    out.result(&json!({ "election": id, "needed": false, "comparison": comparison }), || text.to_owned())?;
    note_comparison(comparison, out);
    Ok(())
}

fn note_comparison(comparison: Comparison, out: &Output) {
    match comparison {
        Comparison::Same => out.note("checked: the result comes from the ballots that you decrypted"),
        Comparison::Pending => {
            out.note("once the result is published, run this command again: it checks that the same ballots were counted");
        }
        _ => {}
    }
}

impl TrusteeArgs {
    async fn connect(&self, context: &Context) -> Result<(voting_client::Trustee, Client, ElectionId)> {
        let key = read_key(&self.key).map_err(key_file_error)?;
        let client = context.client()?;
        client.genesis().await?;
        let id = resolve(&client, &self.election).await?;
        let client = client.with_pass(&proof(id, &key));
        Ok((client.trustee(id, key), client, id))
    }
}

fn summarize(verified: &VerifiedCeremony) -> CeremonySummary {
    let (definition, ceremony) = (verified.definition(), verified.ceremony());
    let outcome = ceremony.outcome();
    let missing = ceremony.missing();
    let trustees = definition.secrecy.trustees();
    let named = trustees.map(|trustees| trustees.trustees.as_slice()).unwrap_or_default();
    let trustee = |(number, trustee): (u16, &voting_core::election::Trustee)| Trustee {
        number,
        name: trustee.name.clone(),
        fingerprint: trustee.key.fingerprint(),
        active: ceremony.active().contains(&number),
        awaited: missing.contains(&number),
    };
    CeremonySummary {
        election: definition.id,
        title: definition.title.clone(),
        phase: ceremony.phase(),
        threshold: trustees.map_or(0, |trustees| trustees.threshold),
        weak_threshold: definition.secrecy.has_weak_threshold(),
        trustees: (1..).zip(named).map(trustee).collect(),
        partner: PartnerName::of(definition).map(|(partner, _)| partner.name),
        transcript: outcome.as_ref().map(|outcome| outcome.transcript.to_string()),
        key: outcome.as_ref().map(|outcome| outcome.key.to_string()),
    }
}

fn describe(summary: &CeremonySummary) -> String {
    let rows = summary.trustees.iter().map(|trustee| {
        let state = match (trustee.active, trustee.awaited) {
            (false, _) => "left out",
            (true, true) => "awaited",
            (true, false) => "done",
        };
        [trustee.number.to_string(), trustee.name.clone(), trustee.fingerprint.clone(), state.to_owned()]
    });
    let mut lines = vec![
        ("election", format!("{} ({})", summary.title, summary.election)),
        ("decrypt", format!("{} of {} trustees together", summary.threshold, summary.trustees.len())),
        ("step", summary.phase.to_string()),
    ];
    if summary.weak_threshold {
        lines.push(("warning", WEAK_THRESHOLD.to_owned()));
    }
    lines.extend(
        summary.partner.as_ref().map(|name| ("partner", format!("{name}; both trustees are servers, and act by themselves"))),
    );
    let short = |hex: &String| hex.chars().take(32).collect::<String>();
    if let (Some(transcript), Some(key)) = (&summary.transcript, &summary.key) {
        lines.push(("transcript", format!("{}… (compare it with the other trustees)", short(transcript))));
        lines.push(("key", key.clone()));
    }
    format!("{}{}", fields(&lines), table(["No", "Trustee", "Fingerprint", "This step"], rows))
}

fn stopped() -> CliError {
    CliError::new(Exit::Unknown, "stopped before the ceremony was over", "run the same command again: it resumes where it stopped")
}
