//! `voting cluster change`: hand over to other authorities, or add chains.

use std::path::{Path, PathBuf};

use voting_cluster::deploy::proposal::{Additions, AdditionsSummary, Amendment, ChangeSummary, Proposal, ProposalError};
use voting_cluster::deploy::read_key;
use voting_core::chains::MAX_CHAINS;
use voting_core::epoch::change::{ApprovedChange, Epochs};
use voting_core::epoch::{Authority, Epoch, LeaderPolicy, QuorumRule};
use voting_core::{Height, PartitionId};

use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files;
use crate::keys::key_file_error;
use crate::output::{fields, table};
use crate::state;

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
    add: Vec<Authority>,
    /// An authority to remove; may be given several times
    #[arg(long, value_name = "NAME")]
    remove: Vec<String>,
    /// An authority that gets another key; may be given several times
    #[arg(long, value_name = "NAME=KEY", value_parser = named_key)]
    rekey: Vec<Authority>,
    /// How many authorities make a quorum: byzantine, majority, or a number. The current rule is not kept unless you repeat it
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

fn named_key(text: &str) -> Result<Authority, String> {
    let (name, key) = text.split_once('=').ok_or("write NAME=KEY, as in authority-4=55c6571e…")?;
    let key = key.parse().map_err(|error| format!("the key of {name}: {error}"))?;
    Ok(Authority { name: name.to_owned(), key })
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    let genesis = client.genesis().await?;
    let epochs = client.epochs(PartitionId::MAIN).await?;
    let current = epochs.last();
    let explain = |error| explain(&error, current);
    let read = |path: &Path| {
        let bytes = files::read(path)?;
        let wrong =
            |error| CliError::usage(format!("{}: {error}", path.display()), "write it again with `voting cluster change new`");
        Proposal::from_json(&bytes, &genesis, &epochs).map_err(wrong)
    };
    let proposal = match args.command {
        Command::New(New { file, add, remove, rekey, quorum, leader, chains }) => {
            let proposal = match chains {
                Some(wanted) => Additions::new(&genesis, current, client.chain_count().await?, wanted).map(Proposal::Chains),
                None => Amendment { add, remove, rekey, quorum, leader }.propose(&epochs).map(Proposal::Authorities),
            };
            let proposal = proposal.map_err(explain)?;
            if !state::write_new(&file, proposal.to_json().map_err(explain)?.as_bytes())? {
                return Err(CliError::usage(format!("{} exists already", file.display()), "choose another name"));
            }
            proposal
        }
        Command::Approve(Approve { file, key }) => {
            let mut proposal = read(&file)?;
            proposal.approve(&read_key(&key).map_err(key_file_error)?, current).map_err(explain)?;
            state::write(&file, proposal.to_json().map_err(explain)?.as_bytes())?;
            proposal
        }
        Command::Show(File { file }) => read(&file)?,
        Command::Submit(Submit { file, consent }) => match read(&file.file)? {
            Proposal::Authorities(change) => {
                if consent.needs_prompt(&context.out) {
                    let change = describe(&ChangeSummary::new(&change, &epochs, None), &change.content.epoch);
                    let question = format!("{change}\n\nHand over to these authorities at {}?", client.address());
                    consent.confirm(&context.out, &question, "the authorities stay in office")?;
                }
                client.submit_change(&change).await?;
                let now = client.epochs(PartitionId::MAIN).await?;
                let first = now.iter().find(|(_, epoch)| epoch.number == change.content.epoch.number).map(|(first, _)| *first);
                return print(&change, &epochs, first, context);
            }
            Proposal::Chains(additions) => {
                let summary = additions.summary(current);
                let text = describe_additions(&summary);
                if consent.needs_prompt(&context.out) {
                    let question = format!("{text}\n\nAdd these chains at {} permanently?", client.address());
                    consent.confirm(&context.out, &question, "no chain was added")?;
                }
                for change in additions.starting_at(client.chain_count().await?) {
                    client.submit_change(change).await?;
                }
                return context
                    .out
                    .result(&summary, || format!("{text}\nThe chains exist. `voting cluster chains` shows when they work."));
            }
        },
    };
    match proposal {
        Proposal::Authorities(change) => print(&change, &epochs, None, context),
        Proposal::Chains(additions) => {
            let summary = additions.summary(current);
            context.out.result(&summary, || describe_additions(&summary))
        }
    }
}

fn explain(error: &ProposalError, current: &Epoch) -> CliError {
    let names: Vec<_> = current.authorities.iter().map(|authority| authority.name.as_str()).collect();
    let next = match error {
        ProposalError::UnknownAuthority(_) => &format!("in office are: {}", names.join(", ")),
        ProposalError::NoChange => "specify a change: --add, --remove, --rekey, --quorum, --leader or --chains",
        ProposalError::FewerChains(_) => "give a higher number",
        ProposalError::NotInOffice(_) => "approve with the key that the authority votes with now",
        _ => "see `voting cluster change new --help`",
    };
    CliError::usage(error, next)
}

fn print(change: &ApprovedChange, epochs: &Epochs, first_height: Option<Height>, context: &Context) -> Result<()> {
    let summary = ChangeSummary::new(change, epochs, first_height);
    context.out.result(&summary, || describe(&summary, &change.content.epoch))
}

fn list(names: &[String]) -> String {
    if names.is_empty() { "–".to_owned() } else { names.join(", ") }
}

fn describe_additions(summary: &AdditionsSummary) -> String {
    let chains: Vec<_> = summary.added_chains.iter().map(ToString::to_string).collect();
    let approved = format!("{} ({} of {} needed)", list(&summary.approved), summary.approved.len(), summary.needed);
    fields(&[("added chains", chains.join(", ")), ("authorities", "unchanged".to_owned()), ("approved by", approved)])
}

fn describe(summary: &ChangeSummary, next: &Epoch) -> String {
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
