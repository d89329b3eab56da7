//! What a restore of the server from a backup means for voters.

use std::collections::BTreeMap;

use voting_core::election::RevoteRule;
use voting_core::state::{ElectionState, LedgerState, Restore};

/// More ballots than one voter casts between two restores.
const SEQUENCES_PER_RESTORE: u32 = 100_000;
/// The same where a voter has only 4,095 sequence numbers, because the rest names a proxy.
const SPLIT_SEQUENCES_PER_RESTORE: u32 = 100;

/// Whether voters of this election may have to vote again.
pub fn may_have_lost_ballots(election: &ElectionState) -> bool {
    election.restores().iter().any(Restore::may_have_lost_ballots)
}

/// Returns the lowest sequence number for a new ballot, if a restore has raised it.
///
/// A lost ballot is still validly signed, and anyone may have a copy. Where the last ballot counts, sending that copy would
/// override the voter's new ballot, unless the new one has a higher number.
pub fn least_sequence(election: &ElectionState) -> Option<u32> {
    let restores = u32::try_from(election.restores().len()).unwrap_or(u32::MAX);
    let step = if election.terms().allow_proxy_ballots() { SPLIT_SEQUENCES_PER_RESTORE } else { SEQUENCES_PER_RESTORE };
    (restores > 0 && election.definition().revote == RevoteRule::LastCounts).then(|| restores.saturating_mul(step))
}

/// Lists the restores that any of these chains records, each once, the oldest first.
pub fn all<'a>(chains: impl Iterator<Item = &'a LedgerState>) -> Vec<&'a Restore> {
    let mut found: BTreeMap<_, Vec<&Restore>> = BTreeMap::new();
    for restore in chains.flat_map(LedgerState::restores) {
        found.entry((restore.copied_at, restore.waited)).or_default().push(restore);
    }
    // If one copy was restored twice, the later restore covers all that the earlier one does.
    found.into_values().filter_map(|same| same.into_iter().max_by_key(|restore| restore.timestamp)).collect()
}
