//! The message by which an authority tells followers and its peers of the entries that it has refused, and at which height.
//!
//! Released followers read only a plain list of refusals, and a second message could be lost on its own. So the height is the list's
//! first item, under a hash that no entry has. They take it for the refusal of an entry that nobody waits for.

use borsh::{BorshDeserialize, BorshSerialize};
use voting_core::codec::Canonical;
use voting_core::ids::{EntryHash, Height};
use voting_core::seams::transport::MAX_MESSAGE_BYTES;

use crate::replica::Replica;

/// Marks the item whose `reason` is the height, in decimal.
const NO_ENTRY: EntryHash = EntryHash([0; 32]);
/// The part of a code that is kept. A replica remembers many refusals, and a faulty authority could fill a whole message with each.
const MAX_CODE_BYTES: usize = 64;
/// Likewise for a reason, which is one sentence.
const MAX_REASON_BYTES: usize = 512;

/// Entries that were refused, reported by the authority that took them from the queue.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct RefusedEntries(pub(crate) Vec<RefusedEntry>);

/// A refused entry and the reason.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct RefusedEntry {
    pub(crate) entry: EntryHash,
    pub(crate) code: String,
    pub(crate) reason: String,
}

impl Canonical for RefusedEntries {
    const TAG: &'static str = "voting/refused-entries/v1";
    const MAX_BYTES: usize = MAX_MESSAGE_BYTES;
}

impl RefusedEntries {
    /// Reports refusals that were judged on the final state at `height`.
    pub(crate) fn judged_at(height: Height, refusals: Vec<RefusedEntry>) -> Self {
        let first = RefusedEntry { entry: NO_ENTRY, code: "height".to_owned(), reason: height.to_string() };
        Self(std::iter::once(first).chain(refusals).collect())
    }

    /// Whether the message says at which height its entries were judged.
    pub(crate) fn has_height(&self) -> bool {
        self.0.first().is_some_and(|item| item.entry == NO_ENTRY)
    }

    /// Marks the entries as refused, and wakes their waiters.
    pub(crate) fn note_in(self, replica: &Replica) {
        let (height, refusals) = self.into_parts();
        for RefusedEntry { entry, code, reason } in refusals {
            let (code, reason) = (shortened(code, MAX_CODE_BYTES), shortened(reason, MAX_REASON_BYTES));
            match height {
                Some(height) => replica.note_refused_at(entry, height, code, reason),
                None => replica.note_refused(entry, code, reason),
            }
        }
    }

    /// Returns the height, which released authorities do not send, and the refusals.
    fn into_parts(self) -> (Option<Height>, Vec<RefusedEntry>) {
        let (marked, refusals): (Vec<_>, Vec<_>) = self.0.into_iter().partition(|item| item.entry == NO_ENTRY);
        (marked.first().and_then(|item| item.reason.parse().ok()).map(Height), refusals)
    }
}

/// Cuts a text to at most `max_bytes`, and frees the rest.
fn shortened(mut text: String, max_bytes: usize) -> String {
    text.truncate(text.floor_char_boundary(max_bytes));
    text.shrink_to_fit();
    text
}

#[cfg(test)]
mod tests {
    use voting_core::testing::TestChain;

    use super::*;
    use crate::boards::Boards;
    use crate::replica::EntryStatus;

    #[test]
    fn a_replica_keeps_only_the_beginning_of_a_long_refusal() {
        let (chain, entry) = (TestChain::new(4), EntryHash([4; 32]));
        let replica = Replica::new(chain.state.clone(), None, Boards::new(chain.chain()));
        let refusal = RefusedEntry { entry, code: "c".repeat(1_000), reason: "€".repeat(1_000) };
        RefusedEntries::judged_at(Height(7), vec![refusal]).note_in(&replica);
        let (code, reason) = ("c".repeat(MAX_CODE_BYTES), "€".repeat(MAX_REASON_BYTES / "€".len()));
        assert_eq!(replica.status(&entry), EntryStatus::Refused { code: code.into(), reason });
    }

    #[test]
    fn released_and_new_processes_read_each_others_refusals() {
        let released = (EntryHash([4; 32]), "inquorate".to_owned(), "too few".to_owned());
        let refusal = RefusedEntry { entry: released.0, code: released.1.clone(), reason: released.2.clone() };
        let read = |bytes: &[u8]| RefusedEntries::from_canonical(bytes).unwrap().into_parts();

        let sent = RefusedEntries::judged_at(Height(7), vec![refusal.clone()]).to_canonical();
        assert_eq!(read(&sent), (Some(Height(7)), vec![refusal.clone()]));
        assert!(borsh::from_slice::<Vec<(EntryHash, String, String)>>(&sent).unwrap().contains(&released));
        assert_eq!(read(&borsh::to_vec(&vec![released]).unwrap()), (None, vec![refusal]));
    }
}
