//! `voting cluster chains`, and the file that adds chains.

use std::path::Path;

use reqwest::Method;
use serde::Serialize;
use voting_core::PartitionId;
use voting_core::crypto::SigningKey;
use voting_core::epoch::change::{ApprovedChange, EpochChange};
use voting_core::epoch::{Epoch, Genesis};
use voting_gateway::api::{ChainList, Change};

use crate::client::{Auth, Client};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::{fields, table};

/// Show the chains of a network
///
/// Each election lives on one chain. A new election goes to the working chain with the fewest unfinished elections. To add chains,
/// see `voting cluster change new --chains`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting cluster chains
  voting cluster chains --output json | jq '.chains[].epoch'")]
pub(crate) struct Args {}

pub(crate) async fn run(_: Args, context: &Context) -> Result<()> {
    let list = fetch(&context.client()?).await?;
    context.out.result(&list, || {
        let newest = list.chains.iter().map(|chain| chain.epoch).max();
        let rows = list.chains.iter().map(|chain| {
            let state = match &chain.undecided_since {
                _ if !chain.has_quorum() => format!("no quorum: {} are needed", chain.quorum),
                Some(since) => format!("nothing decided since {since}"),
                None if Some(chain.epoch) < newest => "still has the former authorities".to_owned(),
                None => "works".to_owned(),
            };
            let elections = format!("{} of {}", chain.running, chain.elections);
            [chain.number.to_string(), chain.height.to_string(), chain.epoch.to_string(), chain.alive.to_string(), elections, state]
        });
        table(["chain", "height", "epoch", "authorities alive", "elections running", "state"], rows)
    })
}

async fn fetch(client: &Client) -> Result<ChainList> {
    client.get("/network/chains", Auth::None).await
}

/// Returns the number of the next chain.
async fn next_number(client: &Client) -> Result<u16> {
    Ok(fetch(client).await?.chains.last().map_or(1, |last| last.number.saturating_add(1)))
}

/// Proposals for consecutive new chains. Their file is a JSON list, while that of a change of the authorities is an object.
pub(super) struct Additions(Vec<(PartitionId, ApprovedChange)>);

/// The output for additions.
#[derive(Debug, Serialize)]
pub(super) struct AdditionsSummary {
    added_chains: Vec<PartitionId>,
    /// Authorities in office that approve.
    approved: Vec<String>,
    /// Approvals needed.
    needed: u16,
}

impl Additions {
    /// Proposes the chains that the network lacks to have `count`.
    pub(super) async fn new(client: &Client, genesis: &Genesis, epoch: &Epoch, count: u16) -> Result<Self> {
        let next = next_number(client).await?;
        if count <= next {
            return Err(CliError::usage(format!("the network has {next} chains, and none can be removed"), "give a higher number"));
        }
        let addition = |chain| (chain, ApprovedChange::new(EpochChange { chain: genesis.chain_id(chain), epoch: epoch.clone() }));
        Ok(Self((next..count).map(PartitionId).map(addition).collect()))
    }

    /// Checks that the proposals of a file only add chains to this network, with its current authorities.
    pub(super) fn checked(changes: Vec<ApprovedChange>, genesis: &Genesis, epoch: &Epoch, path: &Path) -> Result<Self> {
        let wrong = |reason: &str| {
            CliError::usage(format!("{}: {reason}", path.display()), "write it anew with `voting cluster change new`")
        };
        let first = changes.first().ok_or_else(|| wrong("the list is empty"))?.content.chain;
        let first = PartitionId::of_chain(genesis, first).filter(|first| *first != PartitionId::MAIN);
        let first = first.ok_or_else(|| wrong("it adds no chain to this network"))?;
        let numbered: Vec<_> = (first.0..=u16::MAX).map(PartitionId).zip(changes).collect();
        for (chain, change) in &numbered {
            if change.content.chain != genesis.chain_id(*chain) {
                return Err(wrong("its chains do not follow each other"));
            }
            if change.content.epoch != *epoch {
                return Err(wrong("the chains would not begin with the authorities in office"));
            }
            if !change.verify() {
                return Err(wrong("an approval does not hold: somebody has changed the file since"));
            }
        }
        Ok(Self(numbered))
    }

    pub(super) fn changes(&self) -> Vec<&ApprovedChange> {
        self.0.iter().map(|(_, change)| change).collect()
    }

    pub(super) fn approve(&mut self, key: &SigningKey) {
        self.0.iter_mut().for_each(|(_, change)| change.approve(key));
    }

    /// Adds the chains in order. It skips those that exist, so it can be repeated after an interruption.
    pub(super) async fn submit(&self, client: &Client) -> Result<()> {
        let next = next_number(client).await?;
        for (_, change) in self.0.iter().filter(|(chain, _)| chain.0 >= next) {
            client.send_json(Method::POST, "/network/epochs", &Change::from(change), Auth::Required).await?;
        }
        Ok(())
    }

    pub(super) fn summary(&self, epoch: &Epoch) -> AdditionsSummary {
        let approves = |key| self.0.iter().all(|(_, change)| change.approvals.iter().any(|(approver, _)| *approver == key));
        let approved = epoch.authorities.iter().filter(|authority| approves(authority.key));
        AdditionsSummary {
            added_chains: self.0.iter().map(|(chain, _)| *chain).collect(),
            approved: approved.map(|authority| authority.name.clone()).collect(),
            needed: epoch.quorum,
        }
    }
}

impl AdditionsSummary {
    pub(super) fn describe(&self) -> String {
        let chains: Vec<_> = self.added_chains.iter().map(ToString::to_string).collect();
        let names = if self.approved.is_empty() { "–".to_owned() } else { self.approved.join(", ") };
        let approved = format!("{names} ({} of {} needed)", self.approved.len(), self.needed);
        fields(&[("added chains", chains.join(", ")), ("authorities", "unchanged".to_owned()), ("approved by", approved)])
    }
}
