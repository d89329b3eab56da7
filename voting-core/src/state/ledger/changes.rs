//! The entries that a quorum of the authorities approves: a change of the authorities, or a new chain.

use std::sync::Arc;

use super::LedgerState;
use crate::chains::{AddedChain, MAX_CHAINS};
use crate::codec::Canonical as _;
use crate::epoch::change::{ApprovedChange, EpochChange, MAX_CHANGES};
use crate::ids::{ChainId, EntryHash, Height, PartitionId};
use crate::state::{EntryEffect, Position, Refusal};

impl LedgerState {
    /// The chain's number.
    #[must_use]
    pub const fn partition(&self) -> PartitionId {
        self.partition
    }

    /// The chains that this main chain has added, by ascending number.
    #[must_use]
    pub fn added_chains(&self) -> &[AddedChain] {
        &self.added
    }

    /// Returns the state before the first block of a chain that this main chain has added.
    #[must_use]
    pub fn origin_of(&self, partition: PartitionId) -> Option<Self> {
        let added = self.added.iter().find(|added| added.partition == partition)?;
        let epoch = Arc::clone(self.epoch_numbered(added.epoch)?);
        Some(Self {
            chain: ChainId::of(self.network, partition),
            network: self.network,
            partition,
            partitions: self.partitions,
            officers: Arc::clone(&self.officers),
            epochs: Arc::new(vec![(Height(1), epoch)]),
            changes: Arc::default(),
            added: Arc::default(),
            accused: imbl::OrdMap::new(),
            successor: None,
            height: Height(0),
            timestamp: added.at,
            elections: imbl::OrdMap::new(),
            preferred: None,
            last_breach: None,
            disk: None,
        })
    }

    /// Returns the proposals that raise the number of chains to `count`. They must be approved and submitted in this order.
    #[must_use]
    pub fn chain_additions(&self, count: u16) -> Vec<EpochChange> {
        let epoch = self.epoch();
        let addition =
            |number| EpochChange { chain: ChainId::of(self.network, PartitionId(number)), epoch: epoch.as_ref().clone() };
        (self.next_chain().0..count).map(addition).collect()
    }

    fn next_chain(&self) -> PartitionId {
        self.added.last().map_or(PartitionId(1), |last| PartitionId(last.partition.0 + 1))
    }

    /// A change that names the main chain hands over, there and on every added chain. One that names a new chain adds it.
    pub(super) fn change(&mut self, change: &ApprovedChange, entry: (EntryHash, Position)) -> Result<EntryEffect, Refusal> {
        let named = change.content.chain;
        let deciding = if self.partitions > 1 { self.chain } else { ChainId::of(self.network, PartitionId::MAIN) };
        if named == deciding {
            return self.hand_over(change, entry);
        }
        if self.partitions > 1 || self.partition != PartitionId::MAIN {
            return Err(Refusal::OtherChain);
        }
        let added = (1..MAX_CHAINS).map(PartitionId).find(|partition| ChainId::of(self.network, *partition) == named);
        self.add_chain(added.ok_or(Refusal::OtherChain)?, change, entry)
    }

    fn hand_over(&mut self, change: &ApprovedChange, entry: (EntryHash, Position)) -> Result<EntryEffect, Refusal> {
        let next = &change.content.epoch;
        let expected = self.epoch().number.saturating_add(1);
        if next.number != expected {
            return Err(Refusal::EpochNumber { actual: next.number, expected });
        }
        if expected as usize > MAX_CHANGES {
            return Err(Refusal::TooManyChanges);
        }
        next.check().map_err(Refusal::Epoch)?;
        self.check_approvals(change)?;
        self.successor = Some(next.digest());
        Arc::make_mut(&mut self.changes).push(entry);
        Arc::make_mut(&mut self.epochs).push((self.height.next(), Arc::new(next.clone())));
        Ok(EntryEffect::Changed)
    }

    fn add_chain(
        &mut self,
        partition: PartitionId,
        change: &ApprovedChange,
        (entry, position): (EntryHash, Position),
    ) -> Result<EntryEffect, Refusal> {
        let expected = self.next_chain();
        if partition != expected {
            return Err(Refusal::ChainNumber { actual: partition, expected });
        }
        let epoch = self.epoch().number;
        if change.content.epoch != **self.epoch() {
            return Err(Refusal::ChainAuthorities { epoch });
        }
        self.check_approvals(change)?;
        Arc::make_mut(&mut self.added).push(AddedChain { partition, epoch, at: self.timestamp, entry, position });
        Ok(EntryEffect::Changed)
    }

    fn check_approvals(&self, change: &ApprovedChange) -> Result<(), Refusal> {
        let current = self.epoch();
        if let Some((key, _)) = change.approvals.iter().find(|(key, _)| current.index_of(key).is_none()) {
            return Err(Refusal::NotAnAuthority { key: *key });
        }
        let (actual, quorum) = (change.approvals.len(), current.quorum);
        if actual < usize::from(quorum) {
            return Err(Refusal::Approvals { actual, quorum });
        }
        Ok(())
    }
}
