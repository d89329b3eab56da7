//! Short proposals, which name their entries by hash: authorities have shared most entries before.
//!
//! ```text
//!  leader ── Proposal(hashes) ──▶ peer
//!         ◀── Wanted(missing) ──        always, even if nothing is missing
//!         ─── shared entries ───▶       if something is
//! ```
//!
//! The engine sees only whole proposals, so for it a failure here is a lost message. An authority that did not answer the leader's
//! last short proposal gets the next one whole. So older versions, which ignore these messages, need no negotiation.

use std::collections::{BTreeSet, HashMap, HashSet};

use borsh::{BorshDeserialize, BorshSerialize};
use voting_consensus::Proposal;
use voting_core::block::{Block, EntryBytes, MAX_BLOCK_ENTRIES};
use voting_core::codec::Canonical;
use voting_core::ids::{BlockHash, EntryHash};
use voting_core::seams::NodeName;
use voting_core::seams::transport::MAX_MESSAGE_BYTES;

use crate::verify::EntryCache;

/// A block with fewer bytes of entries travels whole. Its few packets cost less than a round trip for a missing entry.
const MIN_SHORTENED_BYTES: usize = 8 * 1024;

/// Travels as a consensus message. No [`voting_consensus::Message`] begins with these discriminants.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
#[borsh(use_discriminant = true)]
#[repr(u8)]
pub(crate) enum ShortMessage {
    /// A proposal whose block lacks its entries, and the hashes of those.
    Proposal(Box<Proposal>, Vec<EntryHash>) = 0x80,
    /// The answer to it: the indexes of the entries that the sender lacks.
    Wanted(BlockHash, BTreeSet<u32>) = 0x81,
}

impl Canonical for ShortMessage {
    const TAG: &'static str = "voting/short-proposal/v1";
    const MAX_BYTES: usize = MAX_MESSAGE_BYTES;
}

/// Shortens this authority's proposals, and completes those of others.
#[derive(Debug, Default)]
pub(super) struct ShortProposals {
    /// Entries that peers have shared. They may still wait for their verification.
    shared: EntryCache<EntryBytes>,
    sent: Option<SentProposal>,
    /// The latest proposal of each authority, while it lacks entries.
    incomplete: HashMap<NodeName, IncompleteProposal>,
}

/// This authority's last short proposal.
#[derive(Debug)]
struct SentProposal {
    block: BlockHash,
    entries: Vec<EntryBytes>,
    answered: HashSet<NodeName>,
}

#[derive(Debug)]
struct IncompleteProposal {
    proposal: Box<Proposal>,
    entries: Vec<(EntryHash, Option<EntryBytes>)>,
}

impl IncompleteProposal {
    /// Looks up the missing entries, and returns the indexes of those that are still missing.
    fn fill(&mut self, find: impl Fn(&EntryHash) -> Option<EntryBytes>) -> BTreeSet<u32> {
        let missing = (0..).zip(&mut self.entries).filter_map(|(index, (hash, entry))| {
            *entry = entry.take().or_else(|| find(hash));
            entry.is_none().then_some(index)
        });
        missing.collect()
    }

    /// The engine compares the entries with the header.
    fn into_proposal(mut self) -> Box<Proposal> {
        self.proposal.block.entries = self.entries.into_iter().filter_map(|(_, entry)| entry).collect();
        self.proposal
    }
}

impl ShortProposals {
    /// Returns the short form, and the peers that need no other. Returns `None` if the block is small, or is being resent.
    pub(super) fn shorten(&mut self, proposal: &Proposal) -> Option<(ShortMessage, HashSet<NodeName>)> {
        let Proposal { block, vote, parent, skips, parent_header } = proposal;
        let bytes: usize = block.entries.iter().map(|entry| entry.as_slice().len()).sum();
        if bytes < MIN_SHORTENED_BYTES || self.sent.as_ref().is_some_and(|sent| sent.block == block.hash()) {
            return None;
        }
        let before =
            self.sent.replace(SentProposal { block: block.hash(), entries: block.entries.clone(), answered: HashSet::new() });
        let bare = Proposal {
            block: Block { header: block.header.clone(), entries: Vec::new() },
            vote: *vote,
            parent: parent.clone(),
            skips: skips.clone(),
            parent_header: parent_header.clone(),
        };
        Some((ShortMessage::Proposal(Box::new(bare), block.entry_hashes()), before.map(|sent| sent.answered).unwrap_or_default()))
    }

    /// Handles an authority's short proposal. Returns the answer, and the whole proposal if all entries are known.
    ///
    /// `in_mempool` finds the entries that this authority took from the queue, and those that have waited long.
    pub(super) fn receive_proposal(
        &mut self,
        from: &NodeName,
        proposal: Box<Proposal>,
        hashes: Vec<EntryHash>,
        in_mempool: impl Fn(&EntryHash) -> Option<EntryBytes>,
    ) -> (ShortMessage, Option<Box<Proposal>>) {
        let block = proposal.block.hash();
        // One entry more than allowed is enough for the engine to drop the block.
        let entries = hashes.into_iter().take(MAX_BLOCK_ENTRIES + 1).map(|hash| (hash, None)).collect();
        let mut incomplete = IncompleteProposal { proposal, entries };
        let missing = incomplete.fill(|hash| self.shared.get(hash).cloned().or_else(|| in_mempool(hash)));
        if missing.is_empty() {
            return (ShortMessage::Wanted(block, missing), Some(incomplete.into_proposal()));
        }
        self.incomplete.insert(from.clone(), incomplete);
        (ShortMessage::Wanted(block, missing), None)
    }

    /// Handles an authority's answer, and returns the entries to send to it. Each gets them only once.
    pub(super) fn receive_wanted(&mut self, from: &NodeName, block: BlockHash, missing: &BTreeSet<u32>) -> Vec<EntryBytes> {
        let Some(sent) = self.sent.as_mut().filter(|sent| sent.block == block) else { return Vec::new() };
        if !sent.answered.insert(from.clone()) {
            return Vec::new();
        }
        missing.iter().map_while(|index| sent.entries.get(*index as usize).cloned()).collect()
    }

    /// Frees the memory of entries that are final, and so will not be proposed again.
    pub(super) fn forget(&mut self, entries: &[EntryBytes]) {
        entries.iter().for_each(|entry| self.shared.remove(&entry.hash()));
    }

    /// Remembers shared entries, and returns the proposals that they complete, with their senders.
    pub(super) fn receive_entries(&mut self, entries: &[EntryBytes]) -> Vec<(NodeName, Box<Proposal>)> {
        for entry in entries {
            self.shared.insert(entry.hash(), entry.clone(), entry.as_slice().len());
        }
        let complete =
            self.incomplete.extract_if(|_, incomplete| incomplete.fill(|hash| self.shared.get(hash).cloned()).is_empty());
        complete.map(|(from, complete)| (from, complete.into_proposal())).collect()
    }
}

#[cfg(test)]
mod model;

#[cfg(test)]
mod tests {
    use voting_consensus::Message;
    use voting_core::certificate::{Statement, Vote};
    use voting_core::entry::Entry;
    use voting_core::ids::AuthorityIndex;
    use voting_core::testing::{TestChain, ballot, definition, key};

    use super::*;

    fn proposal(ballots: u64) -> Proposal {
        let (mut chain, election) = (TestChain::new(4), definition(1, &["Ada", "Bob"]));
        chain.open_election(&election, ballots).unwrap();
        let entries: Vec<_> = (0..ballots).map(|voter| Entry::Cast(ballot(chain.chain(), &election, &key(voter), &[0]))).collect();
        let block = chain.append(&entries).unwrap().block.clone();
        let statement = Statement::Notarize { view: block.header.view, block: block.hash() };
        let vote = Vote::sign(chain.chain(), 0, statement, AuthorityIndex(0), &key(0));
        Proposal { block, vote, parent: None, skips: Vec::new(), parent_header: None }
    }

    fn short(leader: &mut ShortProposals, proposal: &Proposal) -> (Box<Proposal>, Vec<EntryHash>) {
        match leader.shorten(proposal) {
            Some((ShortMessage::Proposal(bare, hashes), _)) => (bare, hashes),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_peer_asks_only_for_what_it_lacks() {
        let (whole, mut leader, mut peer) = (proposal(100), ShortProposals::default(), ShortProposals::default());
        let entries = &whole.block.entries;
        assert_eq!(peer.receive_entries(&entries[3..]), []);
        let (bare, hashes) = short(&mut leader, &whole);
        let in_mempool = |hash: &EntryHash| (*hash == entries[1].hash()).then(|| entries[1].clone());
        let (answer, completed) = peer.receive_proposal(&"a0".into(), bare, hashes, in_mempool);
        let (block, missing) = (whole.block.hash(), BTreeSet::from([0, 2]));
        assert_eq!((answer, completed), (ShortMessage::Wanted(block, missing.clone()), None));

        let sent = leader.receive_wanted(&"a1".into(), block, &missing);
        assert_eq!(leader.receive_wanted(&"a1".into(), block, &missing), [], "a peer cannot make the leader send again and again");
        assert_eq!(peer.receive_entries(&sent[..1]), []);
        assert_eq!(peer.receive_entries(&sent[1..]), [("a0".into(), Box::new(whole))]);
        assert_eq!(peer.receive_entries(&sent), []);
    }

    #[test]
    fn only_peers_that_answered_last_time_do_without_the_whole_proposal() {
        let (mut leader, proposals) = (ShortProposals::default(), [100, 101, 102].map(proposal));
        assert_eq!(leader.shorten(&proposals[0]).unwrap().1, HashSet::new());
        assert_eq!(leader.receive_wanted(&"a1".into(), proposals[0].block.hash(), &BTreeSet::from([100, u32::MAX])), []);
        assert_eq!(leader.receive_wanted(&"a2".into(), BlockHash::GENESIS, &BTreeSet::from([0])), []);
        assert_eq!(leader.shorten(&proposals[0]), None, "a resent proposal is whole");
        assert_eq!(leader.shorten(&proposal(3)), None, "and so is a small one");
        assert_eq!(leader.shorten(&proposals[1]).unwrap().1, HashSet::from(["a1".into()]));
        assert_eq!(leader.shorten(&proposals[2]).unwrap().1, HashSet::new());
    }

    #[test]
    fn too_many_hashes_make_no_valid_block() {
        let (whole, mut peer) = (proposal(100), ShortProposals::default());
        peer.receive_entries(&whole.block.entries);
        let (bare, hashes) = short(&mut ShortProposals::default(), &whole);
        let block = peer.receive_proposal(&"a0".into(), bare, hashes.repeat(100), |_| None).1.unwrap().block;
        assert_eq!(block.entries.len(), MAX_BLOCK_ENTRIES + 1);
        assert!(block.check_payload().is_err());
    }

    #[test]
    fn the_engine_reads_no_short_message_as_its_own() {
        let (short, _) = ShortProposals::default().shorten(&proposal(100)).unwrap();
        for message in [short, ShortMessage::Wanted(BlockHash::GENESIS, BTreeSet::new())] {
            assert!(Message::from_canonical(&message.to_canonical()).is_err());
        }
    }
}
