//! Verifies the ledger and the audit log in a backup, with nothing but its genesis.
//!
//! A quorum signed each certificate after applying the entries, and the headers commit to them. So following the headers from
//! the genesis proves every block, and needs neither the state nor memory that grows.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry as Slot;

use voting_core::block::{BlockHeader, FinalizedBlock, Parent};
use voting_core::board::SignedCheckpoint;
use voting_core::codec::Canonical as _;
use voting_core::entry::Entry;
use voting_core::epoch::Genesis;
use voting_core::epoch::change::{Epochs, Handover};
use voting_core::ids::{Height, PartitionId};
use voting_core::seams::LedgerHead;
use voting_gateway_base::audit;

use super::item::{ChainEnd, Extent};

/// The progress of a verification. Errors are descriptions, to which the reader adds the line.
pub(super) struct Check {
    genesis: Genesis,
    extent: Extent,
    chains: BTreeMap<PartitionId, Followed>,
    /// The main chain's handovers, of which an added chain inherits the earlier ones.
    handovers: Vec<Handover>,
    audit: audit::Chain,
    audit_head: SignedCheckpoint,
}

struct Followed {
    epochs: Epochs,
    last: Option<BlockHeader>,
    is_certified: bool,
}

impl Check {
    pub(super) fn new(genesis: Genesis, extent: Extent) -> Result<Self, String> {
        genesis.check().map_err(|error| format!("the genesis is not valid: {error}"))?;
        let is_ascending = extent.chains.is_sorted_by(|one, next| one.chain < next.chain);
        if !is_ascending || extent.chains.first().is_none_or(|first| first.chain != PartitionId::MAIN) {
            return Err("the chains are not listed in order, beginning with the main chain".to_owned());
        }
        let audit_head: SignedCheckpoint = extent.audit_head.parse().map_err(|error| format!("the audit log's head: {error}"))?;
        let officers: Vec<_> = genesis.officers.iter().map(|officer| officer.key).collect();
        let audit = audit::Chain::signed_in(&audit_head, &officers).map_err(|error| format!("the audit log: {error}"))?;
        Ok(Self { genesis, extent, chains: BTreeMap::new(), handovers: Vec::new(), audit, audit_head })
    }

    /// Verifies the next block of a chain.
    pub(super) fn block(&mut self, chain: PartitionId, bytes: &[u8]) -> Result<(), String> {
        let finalized = FinalizedBlock::from_canonical(bytes).map_err(|error| format!("it holds no block: {error}"))?;
        let header = &finalized.block.header;
        let wrong = |reason: String| format!("block {} of chain {chain}: {reason}", header.height);
        if header.height > self.extent.height(chain) {
            return Err(wrong("the backup says that the chain ends before it".to_owned()));
        }
        let followed = match self.chains.entry(chain) {
            Slot::Occupied(followed) => followed.into_mut(),
            Slot::Vacant(place) => {
                let inherited = self.handovers.get(..header.epoch as usize).unwrap_or_default();
                let epochs = Epochs::proved(&self.genesis, chain, inherited).map_err(|error| wrong(error.to_string()))?;
                place.insert(Followed { epochs, last: None, is_certified: true })
            }
        };
        let handover = followed.advance(&finalized).map_err(wrong)?;
        self.handovers.extend(handover.filter(|_| chain == PartitionId::MAIN));
        Ok(())
    }

    /// Verifies the next line of the audit log.
    pub(super) fn audit_line(&mut self, line: &str) -> Result<(), String> {
        self.audit.accept(line).map(drop).map_err(|error| format!("the audit log: {error}"))
    }

    /// Checks that everything that the backup announced has come.
    pub(super) fn finish(&self) -> Result<(), String> {
        for stated in &self.extent.chains {
            let followed = self.chains.get(&stated.chain);
            let reached = ChainEnd::of(stated.chain, followed.and_then(|followed| followed.last.as_ref()).map(LedgerHead::of));
            let ChainEnd { chain, height, .. } = stated;
            if reached != *stated {
                return Err(format!("chain {chain} should end with block {height}, and its blocks lead to {}", reached.height));
            }
            if followed.is_some_and(|followed| !followed.is_certified) {
                return Err(format!("block {height}, the last of chain {chain}, has no certificate"));
            }
        }
        if self.audit.lines() != self.extent.audit_lines || !self.audit.ends_at(&self.audit_head) {
            return Err("the lines of the audit log are not those that its head signs".to_owned());
        }
        Ok(())
    }
}

impl Followed {
    /// Verifies the next block. Returns the handover, if the block ends its epoch.
    fn advance(&mut self, finalized: &FinalizedBlock) -> Result<Option<Handover>, String> {
        let (header, epoch) = (&finalized.block.header, self.epochs.last());
        let follows = match &self.last {
            Some(last) => header.follows(last),
            None => header.height == Height(1) && header.parent == Parent::GENESIS,
        };
        if !follows || header.chain != self.epochs.chain() || header.epoch != epoch.number {
            return Err("it does not follow the block before it".to_owned());
        }
        finalized.block.check_payload().map_err(|error| error.to_string())?;
        if finalized.certificate.is_some() {
            let certificate = finalized.proof().ok_or("its certificate is for another block")?;
            certificate.verify(header.chain, epoch).map_err(|error| format!("its certificate is not valid: {error}"))?;
        }
        (self.last, self.is_certified) = (Some(header.clone()), finalized.certificate.is_some());
        if header.successor.is_none() {
            return Ok(None);
        }
        let handover = match finalized.block.entries.last().map(|entry| Entry::from_canonical(entry.as_slice())) {
            Some(Ok(Entry::Change(change))) => Handover::of(finalized, &change.content.epoch),
            _ => None,
        };
        let handover = handover.ok_or("it ends its epoch without a certified change of the authorities")?;
        self.epochs.extend(&handover).map_err(|error| error.to_string())?;
        Ok(Some(handover))
    }
}
