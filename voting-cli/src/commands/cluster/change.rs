//! `voting cluster change`: hand over to other authorities, or add chains.
//!
//! ```text
//!  new ──▶ change.json ──approve, by each authority──▶ change.json ──submit──▶ ledger
//! ```

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use reqwest::Method;
use serde::Serialize;
use voting_cluster::deploy::read_key;
use voting_core::Height;
use voting_core::chains::MAX_CHAINS;
use voting_core::crypto::PublicKey;
use voting_core::epoch::change::{ApprovedChange, EpochChange, Epochs};
use voting_core::epoch::{Authority, Epoch, Genesis, LeaderPolicy, QuorumRule};
use voting_gateway::api::Change;

use super::chains::Additions;
use crate::client::{Auth, Client};
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::heartbeats::PARTITION;
use crate::keys::key_file_error;
use crate::output::{fields, table};
use crate::{pinned, state};

/// Add or remove authorities, replace their keys, or add chains
///
/// A change is a file. Each authority approves it with its own key, wherever that key is stored. Once a quorum of the current
/// authorities has approved, the change can be submitted. It takes effect with the block that contains it, and anyone who trusts
/// the genesis can verify it. Start a new authority beforehand, so that it follows the network. An authority that changes its key
/// needs both keys (`next_key`).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting cluster change new change.json --add authority-4=55c6571e…
  voting cluster change new change.json --remove authority-0 --quorum byzantine
  voting cluster change new change.json --rekey authority-1=0f3a…
  voting cluster change new change.json --chains 4
  voting cluster change approve change.json --key keys/authority-0.key
  voting cluster change show change.json
  voting cluster change submit change.json")]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    New(New),
    Approve(Approve),
    /// Show what a change would do, and who has approved it
    #[command(after_long_help = "\
Examples:
  voting cluster change show change.json
  voting cluster change show change.json --output json | jq .approved")]
    Show(File),
    /// Submit an approved change to the authorities
    #[command(after_long_help = "\
Examples:
  voting cluster change submit change.json         signed in as an administrator")]
    Submit(Submit),
}

/// Write a file that proposes a change to the current authorities
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting cluster change new change.json --add authority-4=55c6571e…
  voting cluster change new change.json --remove authority-0 --add authority-4=55c6571e… --quorum 3")]
struct New {
    /// The new file
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// An authority to add, with its public key; may be given several times
    #[arg(long, value_name = "NAME=KEY", value_parser = named_key)]
    add: Vec<(String, PublicKey)>,
    /// An authority to remove; may be given several times
    #[arg(long, value_name = "NAME")]
    remove: Vec<String>,
    /// An authority that gets another key; may be given several times
    #[arg(long, value_name = "NAME=KEY", value_parser = named_key)]
    rekey: Vec<(String, PublicKey)>,
    /// How many authorities make a quorum: byzantine, majority, or a number
    #[arg(long, default_value = "byzantine", value_name = "RULE")]
    quorum: QuorumRule,
    /// Leader policy [default: unchanged]
    #[arg(long, value_name = "POLICY")]
    leader: Option<LeaderPolicy>,
    /// Leave the authorities as they are, and add chains until the network has this many. A chain cannot be removed
    #[arg(long, value_name = "N", conflicts_with_all = ["add", "remove", "rekey", "quorum", "leader"], value_parser = clap::value_parser!(u16).range(2..=i64::from(MAX_CHAINS)))]
    chains: Option<u16>,
}

/// Approve a change as an authority in office
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting cluster change approve change.json --key keys/authority-0.key")]
struct Approve {
    /// The change
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// The authority's key file
    #[arg(long, value_name = "FILE")]
    key: PathBuf,
}

#[derive(Debug, clap::Args)]
struct Submit {
    #[command(flatten)]
    file: File,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Debug, clap::Args)]
struct File {
    /// The change
    #[arg(value_name = "FILE")]
    file: PathBuf,
}

/// The output for a change.
#[derive(Debug, Serialize)]
struct ChangeSummary {
    epoch: u32,
    added: Vec<String>,
    removed: Vec<String>,
    other_key: Vec<String>,
    authorities: usize,
    /// Quorum of the new authorities.
    quorum: u16,
    byzantine_safe: usize,
    down_tolerated: usize,
    leader: String,
    /// Authorities in office that approve.
    approved: Vec<String>,
    /// Approvals needed.
    needed: u16,
    #[serde(skip_serializing_if = "Option::is_none")]
    first_height: Option<Height>,
}

fn named_key(text: &str) -> Result<(String, PublicKey), String> {
    let (name, key) = text.split_once('=').ok_or("write NAME=KEY, as in authority-4=55c6571e…")?;
    let key: PublicKey = key.parse().map_err(|error| format!("the key of {name}: {error}"))?;
    Ok((name.to_owned(), key))
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    let genesis = pinned::ensure(&client, &context.out).await?;
    let epochs = pinned::epochs(&client, &genesis, PARTITION).await?;
    let current = epochs.last();
    match args.command {
        Command::New(new) => {
            let proposal = match new.chains {
                Some(count) => Proposal::Chains(Additions::new(&client, &genesis, current, count).await?),
                None => Proposal::Authorities(ApprovedChange::new(EpochChange {
                    chain: epochs.chain(),
                    epoch: next_epoch(current, &new)?,
                })),
            };
            if !state::write_new(&new.file, &proposal.to_json()?)? {
                return Err(CliError::usage(format!("{} exists already", new.file.display()), "choose another name"));
            }
            proposal.print(&epochs, context)
        }
        Command::Approve(Approve { file, key }) => {
            let (mut proposal, key) = (Proposal::read(&file, &genesis, &epochs)?, read_key(&key).map_err(key_file_error)?);
            if current.index_of(&key.public()).is_none() {
                return Err(CliError::usage(
                    format!("{} is not the key of an authority in office", key.public()),
                    "approve with the key that the authority votes with now",
                ));
            }
            match &mut proposal {
                Proposal::Authorities(change) => change.approve(&key),
                Proposal::Chains(additions) => additions.approve(&key),
            }
            state::write(&file, &proposal.to_json()?)?;
            proposal.print(&epochs, context)
        }
        Command::Show(File { file }) => Proposal::read(&file, &genesis, &epochs)?.print(&epochs, context),
        Command::Submit(Submit { file, consent }) => match Proposal::read(&file.file, &genesis, &epochs)? {
            Proposal::Authorities(change) => {
                if consent.needs_prompt(&context.out) {
                    let change = describe(&ChangeSummary::new(&change, &epochs, None), &change.content.epoch);
                    let question = format!("{change}\n\nHand over to these authorities at {}?", client.address());
                    consent.confirm(&context.out, &question, "the authorities stay in office")?;
                }
                submit(&client, &change).await?;
                let now = pinned::epochs(&client, &genesis, PARTITION).await?;
                let first = now.iter().find(|(_, epoch)| epoch.number == change.content.epoch.number).map(|(first, _)| *first);
                print(&change, &epochs, first, context)
            }
            Proposal::Chains(additions) => {
                let summary = additions.summary(current);
                if consent.needs_prompt(&context.out) {
                    let question = format!("{}\n\nAdd these chains at {}, for good?", summary.describe(), client.address());
                    consent.confirm(&context.out, &question, "no chain was added")?;
                }
                additions.submit(&client).await?;
                context.out.result(&summary, || {
                    format!("{}\nThe chains exist. `voting cluster chains` shows when they work.", summary.describe())
                })
            }
        },
    }
}

/// The content of a change's file.
enum Proposal {
    Authorities(ApprovedChange),
    Chains(Additions),
}

impl Proposal {
    /// Reads a proposal, and checks that it fits the current epoch and that its approvals are valid.
    fn read(path: &Path, genesis: &Genesis, epochs: &Epochs) -> Result<Self> {
        let bytes = std::fs::read(path).map_err(|error| state::io_error("read", path, &error))?;
        match serde_json::from_slice(&bytes) {
            Ok(changes) => Additions::checked(changes, genesis, epochs.last(), path).map(Self::Chains),
            Err(_) => read_change(&bytes, path, epochs).map(Self::Authorities),
        }
    }

    fn to_json(&self) -> Result<Vec<u8>> {
        let text = match self {
            Self::Authorities(change) => serde_json::to_string_pretty(change),
            Self::Chains(additions) => serde_json::to_string_pretty(&additions.changes()),
        };
        Ok((text.map_err(|error| CliError::failure(error, "this is a fault of the program"))? + "\n").into_bytes())
    }

    fn print(&self, epochs: &Epochs, context: &Context) -> Result<()> {
        match self {
            Self::Authorities(change) => print(change, epochs, None, context),
            Self::Chains(additions) => {
                let summary = additions.summary(epochs.last());
                context.out.result(&summary, || summary.describe())
            }
        }
    }
}

async fn submit(client: &Client, change: &ApprovedChange) -> Result<()> {
    let body = Change::from(change);
    client.send_json(Method::POST, "/network/epochs", &body, Auth::Required).await.map(|_| ())
}

/// Builds the next epoch from the current one and the requested changes.
fn next_epoch(current: &Epoch, new: &New) -> Result<Epoch> {
    let names: BTreeSet<&str> = current.authorities.iter().map(|authority| authority.name.as_str()).collect();
    let mut authorities = current.authorities.clone();
    let mentioned = new.remove.iter().chain(new.rekey.iter().map(|(name, _)| name));
    if let Some(unknown) = mentioned.clone().find(|name| !names.contains(name.as_str())) {
        let known = current.authorities.iter().map(|authority| authority.name.as_str()).collect::<Vec<_>>().join(", ");
        return Err(CliError::usage(format!("there is no authority `{unknown}`"), format!("in office are: {known}")));
    }
    authorities.retain(|authority| !new.remove.contains(&authority.name));
    for (name, key) in &new.rekey {
        if let Some(authority) = authorities.iter_mut().find(|authority| authority.name == *name) {
            authority.key = *key;
        }
    }
    authorities.extend(new.add.iter().map(|(name, key)| Authority { name: name.clone(), key: *key }));
    let impossible = |error: &dyn std::fmt::Display| CliError::usage(error, "see `voting cluster change new --help`");
    let quorum = new.quorum.threshold(authorities.len()).map_err(|error| impossible(&error))?;
    let leader = new.leader.unwrap_or(current.leader);
    let epoch = Epoch { number: current.number + 1, authorities, quorum, leader, timers: current.timers };
    epoch.check().map_err(|error| impossible(&error))?;
    if (&epoch.authorities, epoch.quorum, epoch.leader) == (&current.authorities, current.quorum, current.leader) {
        return Err(CliError::usage("nothing would change", "say what: --add, --remove, --rekey, --quorum, --leader or --chains"));
    }
    Ok(epoch)
}

fn read_change(bytes: &[u8], path: &Path, epochs: &Epochs) -> Result<ApprovedChange> {
    let wrong =
        |reason: String| CliError::usage(format!("{}: {reason}", path.display()), "write it anew with `voting cluster change new`");
    let change: ApprovedChange = serde_json::from_slice(bytes).map_err(|error| wrong(format!("not a change: {error}")))?;
    if change.content.chain != epochs.chain() {
        return Err(wrong("the change is for another network".to_owned()));
    }
    let (number, current) = (change.content.epoch.number, epochs.last().number);
    if number != current + 1 {
        return Err(wrong(format!("the change leads to epoch {number}, the next one is {}", current + 1)));
    }
    change.content.epoch.check().map_err(|error| wrong(error.to_string()))?;
    if !change.verify() {
        return Err(wrong("an approval does not hold: somebody has changed the file since".to_owned()));
    }
    Ok(change)
}

fn print(change: &ApprovedChange, epochs: &Epochs, first_height: Option<Height>, context: &Context) -> Result<()> {
    let summary = ChangeSummary::new(change, epochs, first_height);
    context.out.result(&summary, || describe(&summary, &change.content.epoch))
}

impl ChangeSummary {
    fn new(change: &ApprovedChange, epochs: &Epochs, first_height: Option<Height>) -> Self {
        let (current, next) =
            (epochs.at(first_height.map_or(Height(u64::MAX), |first| Height(first.0 - 1))), &change.content.epoch);
        let before: BTreeMap<&str, PublicKey> = current.authorities.iter().map(|one| (one.name.as_str(), one.key)).collect();
        let after: BTreeMap<&str, PublicKey> = next.authorities.iter().map(|one| (one.name.as_str(), one.key)).collect();
        let names = |names: Vec<&&str>| names.into_iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let name_of = |key: &PublicKey| Some(current.authority(current.index_of(key)?)?.name.clone());
        Self {
            epoch: next.number,
            added: names(after.keys().filter(|name| !before.contains_key(**name)).collect()),
            removed: names(before.keys().filter(|name| !after.contains_key(**name)).collect()),
            other_key: names(
                after.iter().filter(|(name, key)| before.get(*name).is_some_and(|old| old != *key)).map(|(n, _)| n).collect(),
            ),
            authorities: next.len(),
            quorum: next.quorum,
            byzantine_safe: next.byzantine_safe(),
            down_tolerated: next.down_tolerated(),
            leader: next.leader.to_string(),
            approved: change.approvals.iter().filter_map(|(key, _)| name_of(key)).collect(),
            needed: current.quorum,
            first_height,
        }
    }
}

fn describe(summary: &ChangeSummary, next: &Epoch) -> String {
    let list = |names: &[String]| if names.is_empty() { "–".to_owned() } else { names.join(", ") };
    let mut rows = vec![
        ("epoch", summary.epoch.to_string()),
        ("added", list(&summary.added)),
        ("removed", list(&summary.removed)),
        ("other key", list(&summary.other_key)),
        (
            "quorum",
            format!(
                "{} of {}: safe with {} lying, goes on with {} down",
                summary.quorum, summary.authorities, summary.byzantine_safe, summary.down_tolerated
            ),
        ),
        ("leaders", summary.leader.clone()),
        ("approved by", format!("{} ({} of {} needed)", list(&summary.approved), summary.approved.len(), summary.needed)),
    ];
    if let Some(first) = summary.first_height {
        rows.push(("in office", format!("from block {first} on")));
    }
    let authorities = next.authorities.iter().map(|one| [one.name.clone(), one.key.fingerprint()]);
    format!("{}\n{}", fields(&rows), table(["authority", "fingerprint of its key"], authorities))
}
