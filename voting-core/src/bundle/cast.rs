//! Extracts the ballots that count from a bundle.

use std::io;

use super::{BundleItem, BundleReader, ReadBundleError};
use crate::ballot::Ballot;
use crate::codec::Canonical as _;
use crate::entry::Entry;
use crate::state::ElectionState;

/// Visits every ballot that counts, with its weight, in ledger order. `election` must come from verifying the same bundle: it
/// identifies each voter's last ballot.
///
/// # Errors
/// [`ReadBundleError`].
pub fn ballots_that_count(
    mut bundle: BundleReader<impl io::Read>,
    election: &ElectionState,
    mut visit: impl FnMut(Ballot, u64),
) -> Result<(), ReadBundleError> {
    while let Some(block) = bundle.next_block()? {
        for item in block.items {
            let BundleItem::Own(bytes) = item else { continue };
            // The verifier has already rejected bundles with malformed entries.
            let Ok(Entry::Cast(cast)) = Entry::from_canonical(bytes.as_slice()) else { continue };
            let Some((_, voter)) = election.voter_of_key(&cast.ballot.voter) else { continue };
            if voter.counted.is_some_and(|counted| counted.hash == cast.hash()) {
                visit(cast.ballot, voter.weight);
            }
        }
    }
    Ok(())
}
