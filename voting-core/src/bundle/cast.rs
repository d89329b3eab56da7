//! Extracts the ballots that count from a bundle.

use std::collections::BTreeMap;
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
    // A ballot by proxy is not signed with its member's key. Such elections are small enough for a table.
    let by_hash: Option<BTreeMap<_, _>> = election.terms().allow_proxy_ballots().then(|| election.counted_hashes().collect());
    while let Some(block) = bundle.next_block()? {
        for item in block.items {
            let BundleItem::Own(bytes) = item else { continue };
            // The verifier has already rejected bundles with malformed entries.
            let Ok(Entry::Cast(cast)) = Entry::from_canonical(bytes.as_slice()) else { continue };
            let hash = cast.hash();
            let by_key = || {
                let (_, voter) = election.voter_of_key(&cast.ballot.voter)?;
                (voter.counted?.hash == hash).then_some(voter.weight)
            };
            if let Some(weight) = by_hash.as_ref().map_or_else(by_key, |counted| counted.get(&hash).copied()) {
                visit(cast.ballot, weight);
            }
        }
    }
    Ok(())
}
