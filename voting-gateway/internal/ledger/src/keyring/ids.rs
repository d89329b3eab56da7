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

/// Where the mark is. An older election's id has it by chance once in four billion.
const MARK: Range<usize> = 6..10;

/// Returns the id of a new election on `chain`.
pub fn marked(lasting: &[u8; 32], chain: PartitionId, mut random: [u8; 16]) -> ElectionId {
    let mac = mac(lasting, &random);
    random[MARK].copy_from_slice(&mac[MARK]);
    ElectionId::on_chain(chain, random)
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
