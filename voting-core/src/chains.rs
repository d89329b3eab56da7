//! The chains of a network, and which election lives on which.
//!
//! A network begins with its main chain. A quorum of the authorities may add more. Each chain has its own leaders, blocks and
//! certificates, so the chains work side by side.
//!
//! * **An election's id names its chain** ([`PartitionId::of_election`]). So an election never moves when chains are added,
//!   everyone finds it without asking, and no second chain can certify another result under the same id.
//! * **The main chain decides** which chains exist and who the authorities are. An added chain begins with the authorities who
//!   were in office when it was added. It then repeats each later change, after that change is final on the main chain.
//!
//! A genesis with [several partitions](Genesis::partitions) divides the voters of every election instead, and can add no chains.

use crate::codec::Canonical as _;
use crate::epoch::Genesis;
use crate::ids::{ChainId, Digest, ElectionId, EntryHash, ItemId, PartitionId};
use crate::state::Position;
use crate::time::Timestamp;

/// Maximum number of chains, the main one included. A client tries them all to find the number for a chain's id.
pub const MAX_CHAINS: u16 = 256;

/// The random part of an election's id. The other six bytes are a masked number.
const RANDOM_BYTES: usize = 10;

/// A chain that the main chain has added.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct AddedChain {
    /// Its number.
    pub partition: PartitionId,
    /// The number of the epoch that it begins with.
    pub epoch: u32,
    /// The time of the block that added it.
    pub at: Timestamp,
    /// The entry that added it.
    pub entry: EntryHash,
    /// The position of that entry in the main chain.
    pub position: Position,
}

impl PartitionId {
    /// The chain that every network has.
    pub const MAIN: Self = Self(0);

    /// Returns the chain that an election's id names. Nearly every id names the main chain: a random one names another with a
    /// probability of 2⁻⁴⁰.
    #[must_use]
    pub fn of_election(id: ElectionId) -> Self {
        let number =
            id.0[RANDOM_BYTES..].iter().zip(mask(id)).fold(0, |number, (byte, mask)| (number << 8) | u64::from(byte ^ mask));
        u16::try_from(number).ok().filter(|number| *number < MAX_CHAINS).map_or(Self::MAIN, Self)
    }

    /// Returns the number of a network's chain, if the network can have a chain with this id.
    #[must_use]
    pub fn of_chain(genesis: &Genesis, chain: ChainId) -> Option<Self> {
        let network = genesis.digest();
        let possible = if genesis.partitions > 1 { genesis.partitions } else { MAX_CHAINS };
        (0..possible).map(Self).find(|partition| ChainId::of(network, *partition) == chain)
    }
}

impl ChainId {
    /// Computes a chain's id from the digest of its genesis.
    #[must_use]
    pub fn of(genesis: Digest, partition: PartitionId) -> Self {
        Self(Digest::of_parts("voting/chain/v1", &[&genesis.0, &partition.0.to_le_bytes()]).0)
    }
}

impl ElectionId {
    /// Makes the id of a new election on a chain from random bytes.
    ///
    /// ```
    /// # use voting_core::{ElectionId, PartitionId};
    /// let id = ElectionId::on_chain(PartitionId(3), [7; 16]);
    /// assert_eq!(PartitionId::of_election(id), PartitionId(3));
    /// ```
    #[must_use]
    pub fn on_chain(partition: PartitionId, random: [u8; 16]) -> Self {
        let mut id = Self(random);
        if PartitionId::of_election(id) != partition {
            let ([high, low], mask) = (partition.0.to_be_bytes(), mask(id));
            for ((byte, number), mask) in id.0[RANDOM_BYTES..].iter_mut().zip([0, 0, 0, 0, high, low]).zip(mask) {
                *byte = number ^ mask;
            }
        }
        id
    }

    /// Makes an id on a chain from a hash, so that whoever repeats a step arrives at the same one.
    ///
    /// ```
    /// # use voting_core::ids::{Digest, ElectionId, PartitionId};
    /// assert_eq!(ElectionId::derived(PartitionId(3), Digest([7; 32])), ElectionId::on_chain(PartitionId(3), [7; 16]));
    /// ```
    #[must_use]
    pub fn derived(partition: PartitionId, digest: Digest) -> Self {
        let mut bytes = [0; Self::LEN];
        bytes.copy_from_slice(&digest.0[..Self::LEN]);
        Self::on_chain(partition, bytes)
    }

    /// Returns the id of the vote that takes the place of this one, if it cannot be put as it was set up (docs/SPEC.md, 25.2).
    #[doc(hidden)]
    #[must_use]
    pub fn successor(self) -> Self {
        Self::derived(PartitionId::of_election(self), Digest::of_parts("voting/amended-vote/v1", &[&self.0]))
    }
}

impl ItemId {
    /// Makes the id of a meeting's item from a hash. It names the meeting's chain, because a vote on the item gets the same bytes.
    #[must_use]
    pub fn derived(meeting: ElectionId, digest: Digest) -> Self {
        ElectionId::derived(PartitionId::of_election(meeting), digest).into()
    }
}

impl Genesis {
    /// Whether an election's entries may be on this chain.
    #[must_use]
    pub fn allows_election_on(&self, partition: PartitionId, election: ElectionId) -> bool {
        is_home(self.partitions, partition, election)
    }
}

pub(crate) fn is_home(partitions: u16, partition: PartitionId, election: ElectionId) -> bool {
    if partitions > 1 { partition.0 < partitions } else { PartitionId::of_election(election) == partition }
}

/// The mask keeps ids that people choose, such as counters, on the main chain.
fn mask(id: ElectionId) -> [u8; 32] {
    Digest::of_parts("voting/election-chain/v1", &[&id.0[..RANDOM_BYTES]]).0
}
