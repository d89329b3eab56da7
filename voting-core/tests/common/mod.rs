//! A test ledger without consensus, in which tests choose the block times.

pub(crate) mod bundles;
pub(crate) mod elections;
pub(crate) mod model;
pub(crate) mod pinned;
pub(crate) mod recount;
pub(crate) mod sealed;

use std::time::Duration;

use voting_core::ballot::{Ballot, Selection};
use voting_core::block::{BlockHeader, Parent, payload_root};
use voting_core::codec::Canonical;
use voting_core::crypto::SigningKey;
use voting_core::election::{ElectionDefinition, Phase};
use voting_core::entry::{Act, Certification, CertifiedVoter, Entry, KeyReplacement, OfficerAct, VerifiedEntry};
use voting_core::epoch::{Authority, Genesis, LeaderPolicy, Officer};
use voting_core::ids::{BlockHash, ChainId, Digest, ElectionId, Height, PartitionId, View};
use voting_core::preference::PreferLeader;
use voting_core::state::{BlockContext, ElectionState, EntryEffect, LedgerState, Refusal};
use voting_core::tally::ElectionReport;
use voting_core::testing::chain::{authority_key, pseudonym};
use voting_core::testing::{TestChain, definition, key};
use voting_core::time::Timestamp;

/// Refusals that occur only in sealed elections; `tests/sealed_refusals.rs` triggers them.
pub(crate) const REFUSED_IN_SEALED_ELECTIONS: [&str; 17] = [
    "NotSealed",
    "NotATrustee",
    "Ceremony",
    "CeremonyUnfinished",
    "SealedElection",
    "RollBelowMinBallots",
    "SealedWeight",
    "Sealed",
    "Voided",
    "CiphertextSeen",
    "Opening",
    "TooManyChallenges",
    "Sum",
    "Part",
    "Decryption",
    "Decrypted",
    "NotDecrypted",
];

/// The key number of a second officer.
const SECOND_OFFICER: u64 = 3_000_000;

pub(crate) const PHASES: [Phase; 8] =
    [Phase::Draft, Phase::Ready, Phase::Scheduled, Phase::Open, Phase::Closed, Phase::Tallied, Phase::Published, Phase::Cancelled];

/// The election of the tests that need no particular one.
pub(crate) fn election() -> ElectionDefinition {
    definition(1, &["Ada", "Bob", "Cyd"])
}

/// The id of [`election`].
pub(crate) fn id() -> ElectionId {
    election().id
}

/// The time `millis` milliseconds after the genesis.
pub(crate) fn at(millis: u64) -> Timestamp {
    TestChain::FOUNDED.saturating_add(Duration::from_millis(millis))
}

/// One partition's chain, with the signers' keys.
#[derive(Debug, Clone)]
pub(crate) struct Ledger {
    pub(crate) genesis: Genesis,
    pub(crate) partition: PartitionId,
    pub(crate) officers: [SigningKey; 2],
    pub(crate) registrar: SigningKey,
    pub(crate) state: LedgerState,
    pub(crate) blocks: Vec<(BlockHeader, Vec<VerifiedEntry>)>,
}

impl Ledger {
    pub(crate) fn new() -> Self {
        Self::of_partition(0, 1)
    }

    pub(crate) fn of_partition(partition: u16, partitions: u16) -> Self {
        let TestChain { mut genesis, officer, registrar, .. } = TestChain::new(1);
        let officers = [officer, key(SECOND_OFFICER)];
        genesis.officers.push(Officer { name: "second officer".to_owned(), key: officers[1].public() });
        genesis.partitions = partitions;
        let partition = PartitionId(partition);
        let state = LedgerState::genesis(&genesis, partition);
        Self { genesis, partition, officers, registrar, state, blocks: Vec::new() }
    }

    /// A ledger with two authorities under the elected leader policy.
    pub(crate) fn elected() -> Self {
        let mut ledger = Self::new();
        ledger.genesis.epoch.leader = LeaderPolicy::Elected;
        ledger.genesis.epoch.authorities =
            [0, 1].map(|n| Authority { name: format!("a{n}"), key: authority_key(n).public() }).to_vec();
        ledger.state = LedgerState::genesis(&ledger.genesis, ledger.partition);
        ledger
    }

    /// A new ledger with one election, which [`Ledger::bring`] has taken to a phase.
    pub(crate) fn in_phase(definition: &ElectionDefinition, phase: Phase, roll: u64, voters: u64) -> Self {
        let mut ledger = Self::new();
        ledger.bring(definition, phase, roll, voters).expect("an election by the rules");
        ledger
    }

    /// Signs a leadership request.
    pub(crate) fn wish(&self, authority: &SigningKey, term: u32, views: u32) -> Entry {
        Entry::prefer(PreferLeader { chain: self.chain(), term, views, authority: authority.public() }, authority)
    }

    pub(crate) fn chain(&self) -> ChainId {
        self.state.chain()
    }

    pub(crate) fn election(&self, id: ElectionId) -> &ElectionState {
        self.state.election(id).expect("the election is on the ledger")
    }

    /// The context of the next block at the given time.
    pub(crate) fn place(&self, timestamp: Timestamp) -> BlockContext {
        let height = self.state.height();
        let parent = if height == Height(0) { BlockHash::GENESIS } else { block_hash(height) };
        BlockContext { height: height.next(), parent, timestamp, view: View(2 * height.0 + 2) }
    }

    /// Applies a block at the given time, or returns its first refusal. Asserts that a refused entry changes nothing.
    pub(crate) fn block_at(&mut self, timestamp: Timestamp, entries: &[Entry]) -> Result<Vec<EntryEffect>, Refusal> {
        let place = self.place(timestamp);
        let mut draft = self.state.begin(place).expect("the next height and a later time");
        let (mut kept, mut applied) = (Vec::new(), Vec::new());
        for entry in entries {
            let entry =
                VerifiedEntry::verify_across_chains(entry.to_bytes(), self.chain()).expect("signed by the key that it names");
            let before = draft.clone().finish();
            match draft.try_apply(&entry) {
                Ok(effect) => applied.push(effect),
                Err(refusal) => {
                    assert_eq!(draft.len() as usize, applied.len(), "a refused entry takes no place: {refusal}");
                    assert_eq!(everything(&draft.finish()), everything(&before), "a refused entry changes nothing: {refusal}");
                    return Err(refusal);
                }
            }
            kept.push(entry);
        }
        self.state = draft.finish();
        self.blocks.push((self.header(place, &kept), kept));
        Ok(applied)
    }

    /// Builds the header of the block that produced the current state.
    pub(crate) fn header(&self, place: BlockContext, entries: &[VerifiedEntry]) -> BlockHeader {
        let hashes: Vec<_> = entries.iter().map(VerifiedEntry::hash).collect();
        BlockHeader {
            chain: self.chain(),
            epoch: self.state.epoch().number - u32::from(self.state.successor().is_some()),
            view: place.view,
            height: place.height,
            parent: Parent { view: View(place.view.0 - 2), hash: place.parent },
            payload_root: payload_root(&hashes),
            entries: entries.len() as u32,
            state_root: self.state.root(),
            timestamp: place.timestamp,
            preference: self.state.preference(),
            successor: self.state.successor(),
        }
    }

    /// Applies a block one second after the previous one.
    pub(crate) fn block(&mut self, entries: &[Entry]) -> Result<Vec<EntryEffect>, Refusal> {
        self.block_at(self.state.timestamp().saturating_add(Duration::from_secs(1)), entries)
    }

    /// Applies a block with one entry.
    pub(crate) fn apply(&mut self, entry: Entry) -> Result<EntryEffect, Refusal> {
        self.block(&[entry]).map(|mut applied| applied.remove(0))
    }

    /// Replays all blocks from the genesis.
    pub(crate) fn replayed(&self) -> LedgerState {
        self.blocks.iter().fold(LedgerState::genesis(&self.genesis, self.partition), |state, (header, entries)| {
            state.apply(header, entries).expect("what was accepted is accepted again, with the same root").1
        })
    }

    /// Signs the next act on an election.
    pub(crate) fn act(&self, election: ElectionId, act: Act) -> Entry {
        let sequence = self.state.election(election).map_or(0, |election| election.acts().len()) as u32 + 1;
        self.act_by(&self.officers[0], election, sequence, act)
    }

    pub(crate) fn act_by(&self, officer: &SigningKey, election: ElectionId, sequence: u32, act: Act) -> Entry {
        Entry::act(OfficerAct { chain: self.chain(), election, sequence, act, officer: officer.public() }, officer)
    }

    /// Advances an election through phases, a block each.
    pub(crate) fn advance(&mut self, election: ElectionId, phases: &[Phase]) -> Result<(), Refusal> {
        phases.iter().try_for_each(|to| self.apply(self.act(election, Act::Advance { to: *to })).map(|_| ()))
    }

    /// Signs a certification of voters, each given as (number, weight).
    pub(crate) fn certify(&self, election: ElectionId, voters: impl IntoIterator<Item = (u64, u64)>) -> Entry {
        self.certify_by(
            &self.registrar,
            election,
            voters.into_iter().map(|(voter, weight)| certified(voter, voter, weight)).collect(),
        )
    }

    pub(crate) fn certify_by(&self, registrar: &SigningKey, election: ElectionId, voters: Vec<CertifiedVoter>) -> Entry {
        Entry::certify(Certification { chain: self.chain(), election, voters, registrar: registrar.public() }, registrar)
    }

    /// Signs a replacement of key `from` by key `to`.
    pub(crate) fn replace_key(&self, election: ElectionId, from: u64, to: u64) -> Entry {
        let (from, to, registrar) = (key(from).public(), key(to).public(), self.registrar.public());
        Entry::replace(KeyReplacement { chain: self.chain(), election, from, to, registrar }, &self.registrar)
    }

    /// A voter's ballot.
    pub(crate) fn cast(&self, definition: &ElectionDefinition, voter: u64, sequence: u32, selections: &[Selection]) -> Entry {
        let content = Ballot {
            election: definition.id,
            context: definition.context(self.chain()),
            voter: key(voter).public(),
            sequence,
            selections: selections.to_vec(),
        };
        Entry::Cast(content.sign(&key(voter)))
    }

    /// Brings an election into a phase, with a roll of the given size and the first `voters` numbers certified.
    pub(crate) fn bring(&mut self, definition: &ElectionDefinition, to: Phase, roll: u64, voters: u64) -> Result<(), Refusal> {
        let id = definition.id;
        self.apply(self.act(id, Act::Define(definition.clone())))?;
        self.apply(self.act(id, Act::SetRoll { size: roll }))?;
        if voters > 0 {
            self.apply(self.certify(id, (0..voters).map(|voter| (voter, 1))))?;
        }
        if to == Phase::Cancelled {
            return self.apply(self.act(id, Act::Cancel { reason: "Nobody stood".to_owned() })).map(|_| ());
        }
        while self.election(id).phase() != to {
            let act = match self.election(id).phase() {
                Phase::Closed => Act::Tally { report: self.report(id).digest() },
                phase => Act::Advance { to: phase.next().expect("the phase asked for follows") },
            };
            self.apply(self.act(id, act))?;
        }
        Ok(())
    }

    /// The report that the next block accepts for a closed election.
    pub(crate) fn report(&self, id: ElectionId) -> ElectionReport {
        let election = self.election(id);
        let closed = election.closed_height().expect("the election is closed");
        election.result(Digest(block_hash(closed).0)).expect("open ballots are counted as they come")
    }
}

/// The code of a refusal that is expected.
#[track_caller]
pub(crate) fn code(result: Result<impl Sized, Refusal>) -> &'static str {
    result.err().expect("it is refused").code()
}

/// A fake hash for the block at a height.
pub(crate) fn block_hash(height: Height) -> BlockHash {
    BlockHash(Digest::of_parts("voting/test-block/v1", &[&height.0.to_le_bytes()]).0)
}

/// A voter with a key, both given by number.
pub(crate) fn certified(voter: u64, key_number: u64, weight: u64) -> CertifiedVoter {
    CertifiedVoter { pseudonym: pseudonym(voter), key: key(key_number).public(), weight }
}

/// Returns a selection with these marks, or a blank if there are none.
pub(crate) fn marks(options: &[u16]) -> Selection {
    if options.is_empty() { Selection::Blank } else { Selection::Marks(options.to_vec()) }
}

/// Dumps the observable state except individual voters, including data that the root covers only through the log.
pub(crate) fn everything(state: &LedgerState) -> String {
    let mut text = format!("{} {} {} {}", state.chain(), state.height(), state.timestamp(), state.root());
    text += &format!(" {:?}", state.added_chains());
    for e in state.elections() {
        let counts = (e.phase(), e.roll_size(), e.certified(), e.ballots(), e.voted(), e.closed_height(), e.lot_seed());
        text += &format!("\n{:?} {counts:?} {:?} {:?}", e.definition(), e.acts(), e.cancel_reason());
        text += &format!("\n{:?} {:?}", e.tally(), e.report());
    }
    text
}
