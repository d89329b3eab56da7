//! The mark in the id of an election that has its own secret.
//!
//! The store cannot say which elections have one. If it lost a record, the gateway would fall back to the lasting secret, derive
//! other pseudonyms and certify every voter again. So the id says it:
//!
//! ```text
//!   6 bytes   random
//!   4 bytes   a MAC of those, under the lasting secret
//!   6 bytes   random on the main chain; otherwise they name the chain
//! ```

use std::ops::Range;

use voting_core::ids::{Digest, ElectionId, PartitionId};

use crate::ledger::Ledgers;

/// Where the mark is. An older election's id has it by chance once in four billion.
const MARK: Range<usize> = 6..10;

/// Returns the id of a new election on `chain`.
pub fn marked(lasting: &[u8; 32], chain: PartitionId, mut random: [u8; 16]) -> ElectionId {
    let mac = mac(lasting, &random);
    random[MARK].copy_from_slice(&mac[MARK]);
    ElectionId::on_chain(chain, random)
}

/// Returns the id that a run-off, a replacement or a by-election has, or would get now, given its `plain` one.
///
/// Voters' devices and a partner may still know an election that a restore has lost, and would take a new one with its id for a forged
/// history. So each restore leads to a further id, and the first of them that the ledger has is the election's.
pub fn despite_restores(lasting: &[u8; 32], ledgers: &Ledgers, plain: ElectionId) -> ElectionId {
    let mut id = plain;
    for time in ledgers.restore_times(plain).iter() {
        if ledgers.chains().election(id).is_some() {
            break;
        }
        let Digest(hash) = Digest::of_parts("voting/after-restore/v1", &[lasting, &plain.0, &time.as_millis().to_be_bytes()]);
        id = marked(lasting, PartitionId::of_election(plain), std::array::from_fn(|at| hash[at]));
    }
    id
}

pub(super) fn is_marked(lasting: &[u8; 32], id: ElectionId) -> bool {
    id.0[MARK] == mac(lasting, &id.0)[MARK]
}

fn mac(lasting: &[u8; 32], id: &[u8; 16]) -> [u8; 32] {
    Digest::of_parts("voting/own-secret/v1", &[lasting, &id[..MARK.start]]).0
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_marked_id_still_names_its_chain(random in any::<[u8; 16]>(), chain in 0u16..4) {
            let id = marked(&[7; 32], PartitionId(chain), random);
            prop_assert_eq!(PartitionId::of_election(id), PartitionId(chain));
            prop_assert!(is_marked(&[7; 32], id));
            prop_assert!(!is_marked(&[8; 32], id));
            prop_assert!(!is_marked(&[7; 32], ElectionId::on_chain(PartitionId(chain), random)));
        }
    }
}
