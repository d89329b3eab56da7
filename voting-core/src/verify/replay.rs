//! Replays a bundle's blocks through the state machine: checks 1, 2, 5 to 9, 13 and 15.

use std::collections::{BTreeMap, BTreeSet};

use parking_lot::Mutex;

use super::recount::{BallotContent, CountedBallot, Recount, Voter};
use super::sealed_history::SealedHistory;
use super::signatures::{JudgedBlock, PendingBlock, SignatureJobs};
use super::votes::VoteHistory;
use super::{Check, Failure, KnownBlock, Location, Options, Progress, Runner, one_by_one};
use crate::ballot::Ballot;
use crate::block::{BlockHeader, EntryBytes, MAX_BLOCK_ENTRIES, Parent, finalizes, payload_root};
use crate::bundle::{BundleBlock, BundleItem, Opening};
use crate::codec::Canonical;
use crate::crypto::{HashRng, PublicKey};
use crate::election::RevoteRule;
use crate::entry::{Entry, EntryError, VerifiedEntry};
use crate::epoch::change::Epochs;
use crate::ids::{ChainId, Digest, ElectionId, Height};
use crate::records::{Disk, Records};
use crate::sealed::{BallotRefusal, Part};
use crate::state::{BlockContext, ElectionState, EntryEffect, LedgerState, Refusal};

/// Signatures per batch: enough to keep many cores busy, but few enough to finish quickly.
const BATCH_SIGNATURES: usize = 16_384;
/// Sealed ballots whose proofs are verified as one batch.
const PROOF_BATCH_BALLOTS: usize = 64;
/// Blocks per batch, so that empty ones cannot fill the memory.
const BATCH_BLOCKS: usize = 4_096;
/// A batch is also full when its entries reach this size.
const BATCH_BYTES: usize = 8 * 1024 * 1024;

/// The number of replayed items of each kind.
#[derive(Default)]
pub(super) struct Counters {
    pub(super) blocks: u64,
    pub(super) certificates: u64,
    pub(super) foreign: u64,
    pub(super) acts: u64,
    pub(super) certifications: u64,
    pub(super) ballots: u64,
    /// Key replacements.
    pub(super) replaced: u64,
    /// Voters with a ballot that counts.
    pub(super) voted: u64,
    /// Trustees' acts and challenges.
    pub(super) sealed: u64,
    /// Entries of a meeting's votes.
    in_votes: u64,
}

/// The verifier's state while it reads the blocks.
pub(super) struct Replay {
    pub(super) opening: Opening,
    pub(super) genesis: Digest,
    pub(super) chain: ChainId,
    pub(super) epochs: Epochs,
    pub(super) state: LedgerState,
    pub(super) counts: Counters,
    /// Number of certificates signed, by authority key.
    pub(super) signatures: BTreeMap<PublicKey, u64>,
    pub(super) voters: Records<PublicKey, Voter>,
    /// Overflow storage for large tables.
    pub(super) disk: Option<Disk>,
    pub(super) sealed: SealedHistory,
    pub(super) recount: Recount,
    /// The votes, if the election is a meeting.
    votes: BTreeMap<ElectionId, VoteHistory>,
    pub(super) first: Option<BlockHeader>,
    pub(super) last: Option<(BlockHeader, bool)>,
    known: Vec<KnownBlock>,
    randomness: Option<[u8; 32]>,
    pending: Vec<PendingBlock>,
    pending_signatures: usize,
    pending_bytes: usize,
    /// The batch before the pending one. Its signatures are verified, and it waits for its replay.
    judged: Vec<JudgedBlock>,
}

impl Replay {
    pub(super) fn begin(opening: &Opening, options: &Options, disk: Option<Disk>) -> Result<Self, Failure> {
        let genesis = &opening.genesis;
        let wrong = |reason: String| Failure::new(Check::Genesis, Location::START, reason);
        let digest = genesis.digest();
        if let Some(pinned) = options.genesis.filter(|pinned| *pinned != digest) {
            return Err(wrong(format!("the bundle's genesis has digest {digest}, expected was {pinned}")));
        }
        genesis.check().map_err(|error| wrong(error.to_string()))?;
        let epochs = Epochs::proved(genesis, opening.partition, &opening.handovers).map_err(|error| wrong(error.to_string()))?;
        let names: BTreeSet<_> = epochs.iter().flat_map(|(_, epoch)| &epoch.authorities).map(|authority| authority.key).collect();
        if !genesis.allows_election_on(opening.partition, opening.election) {
            return Err(wrong(format!("the election {} cannot be on partition {}", opening.election, opening.partition)));
        }
        Ok(Self {
            chain: genesis.chain_id(opening.partition),
            genesis: digest,
            state: LedgerState::genesis(genesis, opening.partition),
            counts: Counters::default(),
            signatures: names.into_iter().map(|key| (key, 0)).collect(),
            epochs,
            voters: Records::default(),
            disk,
            sealed: SealedHistory::default(),
            recount: Recount::default(),
            votes: BTreeMap::new(),
            randomness: options.randomness,
            first: None,
            last: None,
            known: options.known.clone(),
            pending: Vec::new(),
            pending_signatures: 0,
            pending_bytes: 0,
            judged: Vec::new(),
            opening: opening.clone(),
        })
    }

    /// Checks a block's structure and adds it to the current batch.
    pub(super) fn accept(&mut self, block: BundleBlock, byte: u64) -> Result<(), Failure> {
        let at = Location { byte, height: Some(block.header.height), entry: None };
        self.check_place(&block, at)?;
        let own = check_items(block.items, &block.header, self.first.is_none(), at)?;
        let BundleBlock { header, certificate, tail, .. } = BundleBlock { items: Vec::new(), ..block };
        if certificate.is_none() && (header.successor.is_some() || !tail.is_empty()) {
            return Err(Failure::new(Check::Certificates, at, "the last block of an epoch has no certificate"));
        }
        if let Some(certificate) = &certificate {
            if !finalizes(certificate, &header, &tail) {
                let reason = if tail.is_empty() {
                    "the certificate does not finalize this block"
                } else {
                    "the headers after this block are not a tail that leads to its certificate"
                };
                return Err(Failure::new(Check::Certificates, at, reason));
            }
            self.pending_signatures += certificate.signatures.len();
        }
        if self.first.is_none() {
            self.state = LedgerState::replay(&self.opening.genesis, self.opening.partition, header.height, &self.epochs);
            self.state.set_disk(self.disk.clone());
            self.first = Some(header.clone());
        }
        self.last = Some((header.clone(), certificate.is_some()));
        self.pending_signatures += own.len();
        self.pending_bytes += own.iter().map(|(_, bytes)| bytes.as_slice().len()).sum::<usize>();
        let foreign = if own.is_empty() { 0 } else { u64::from(header.entries) - own.len() as u64 };
        self.pending.push(PendingBlock { header, certificate, foreign, own, at });
        Ok(())
    }

    fn check_place(&self, block: &BundleBlock, at: Location) -> Result<(), Failure> {
        let wrong = |reason: &str| Err(Failure::new(Check::Parents, at, reason));
        let header = &block.header;
        if header.chain != self.chain {
            return wrong("the block belongs to another network or partition");
        }
        if header.epoch != self.epochs.at(header.height).number {
            return wrong("the block belongs to another epoch");
        }
        let next = self.epochs.at(header.height.next());
        let successor = (next.number != header.epoch).then(|| next.digest());
        if header.successor != successor {
            return wrong("the block and the changes of the authorities listed do not agree on where an epoch ends");
        }
        match &self.last {
            Some((last, _)) if !header.follows(last) => return wrong("the block does not follow the one before it"),
            None if header.height == Height(0) => return wrong("a block cannot have height 0"),
            None if (header.height == Height(1)) != (header.parent == Parent::GENESIS) => {
                return wrong("height and parent contradict each other");
            }
            _ => {}
        }
        let hash = header.hash();
        if let Some(known) = self.known.iter().find(|known| known.height == header.height && known.hash != hash) {
            let reason = format!("the block has hash {hash}, known from elsewhere is {}", known.hash);
            return Err(Failure::new(Check::Extends, at, reason));
        }
        Ok(())
    }

    pub(super) fn batch_is_full(&self) -> bool {
        self.pending_signatures >= BATCH_SIGNATURES || self.pending_bytes >= BATCH_BYTES || self.pending.len() >= BATCH_BLOCKS
    }

    /// Verifies the signatures of the current batch, and replays the batch before it.
    pub(super) fn advance(&mut self, runner: &Runner<'_>) -> Result<(), Failure> {
        let jobs = SignatureJobs::new(std::mem::take(&mut self.pending), self.epochs.clone(), self.randomness);
        (self.pending_signatures, self.pending_bytes) = (0, 0);
        let is_open =
            self.state.election(self.election()).is_some_and(|election| election.definition().secrecy.trustees().is_none());
        if is_open && !self.judged.is_empty() {
            // Open ballots are replayed on one thread, so the replay is a job beside the signatures.
            let shared = Mutex::new(&mut *self);
            let replayed = Mutex::new(Ok(()));
            runner(jobs.len() + 1, &|job| match job.checked_sub(1) {
                None => *replayed.lock() = shared.lock().replay_judged(&one_by_one),
                Some(job) => jobs.run(job),
            });
            replayed.into_inner()?;
            self.replay_judged(runner)?; // only a runner that left out the job leaves work here
        } else {
            self.replay_judged(runner)?;
            runner(jobs.len(), &|job| jobs.run(job));
        }
        self.judged = jobs.finish();
        Ok(())
    }

    /// Verifies and replays every block accepted so far.
    pub(super) fn flush(&mut self, runner: &Runner<'_>) -> Result<(), Failure> {
        self.advance(runner)?;
        self.replay_judged(runner)
    }

    fn replay_judged(&mut self, runner: &Runner<'_>) -> Result<(), Failure> {
        let mut blocks = std::mem::take(&mut self.judged).into_iter();
        let at = blocks.as_slice().last().map_or(Location::START, |last| last.block.at);
        let mut checked = BTreeSet::new();
        loop {
            for id in self.votes.keys().copied().chain([self.election()]) {
                if !checked.contains(&id) && self.check_seals(id, blocks.as_slice(), runner) {
                    checked.insert(id);
                }
            }
            let Some(block) = blocks.next() else { break };
            self.replay(block)?;
        }
        self.recount_final(runner, at)
    }

    /// Verifies the proofs of sealed ballots on `runner` and caches the results for the replay. Returns `false` if the election
    /// has no key yet.
    fn check_seals(&self, id: ElectionId, blocks: &[JudgedBlock], runner: &Runner<'_>) -> bool {
        let election = self.state.election(id);
        let Some(seal) = election.and_then(|election| election.sealed()?.seal()) else { return false };
        let entries = blocks.iter().flat_map(|block| &block.entries).flatten().flatten();
        let entries: Vec<&VerifiedEntry> = entries.filter(|entry| entry.entry().election() == Some(id)).collect();
        let batches: Vec<_> = entries.chunks(PROOF_BATCH_BALLOTS).collect();
        runner(batches.len(), &|index| {
            let Some(batch) = batches.get(index) else { return };
            match &self.randomness {
                Some(seed) => {
                    let seed =
                        [seed.as_slice(), &id.0, &self.state.height().0.to_le_bytes(), &(index as u64).to_le_bytes()].concat();
                    VerifiedEntry::check_seals(batch, seal.verifier(), &mut HashRng::new(&seed));
                }
                None => batch.iter().for_each(|entry| entry.check_seal(seal.verifier())),
            }
        });
        true
    }

    fn replay(&mut self, JudgedBlock { block, certificate: verdict, entries }: JudgedBlock) -> Result<(), Failure> {
        if let Some(certificate) = &block.certificate {
            let verdict = verdict.ok_or_else(|| Failure::new(Check::Certificates, block.at, "the certificate was not checked"))?;
            verdict.map_err(|error| Failure::new(Check::Certificates, block.at, error))?;
            let epoch = self.epochs.at(block.header.height);
            for (authority, _) in &certificate.signatures {
                if let Some(count) = epoch.authority(*authority).and_then(|author| self.signatures.get_mut(&author.key)) {
                    *count += 1;
                }
            }
            self.counts.certificates += 1;
        }
        let header = &block.header;
        let mut draft = self
            .state
            .take()
            .into_draft(BlockContext::of(header))
            .map_err(|error| Failure::new(Check::Parents, block.at, error))?;
        for ((index, bytes), verdict) in block.own.iter().zip(entries) {
            let at = block.at.entry(*index);
            let verdict = verdict.ok_or_else(|| Failure::new(Check::Signatures, at, "the signature was not checked"))?;
            let entry = verdict.map_err(|error| Failure::new(check_of_error(&error), at, error))?;
            let Some(id) = self.own_election(entry.entry()).filter(|_| entry.bytes() == bytes) else {
                return Err(Failure::new(Check::Entries, at, "the entry belongs to another election"));
            };
            draft.skip_to(*index);
            let effect =
                draft.try_apply(&entry).map_err(|refusal| Failure::new(check_of_refusal(&entry, &refusal), at, refusal))?;
            let (Some(election), epoch) = (draft.election(id), self.epochs.at(header.height)) else { continue };
            if id != self.opening.election {
                self.counts.in_votes += 1;
                self.votes.entry(id).or_default().track(entry.entry(), &effect, election, epoch);
            } else {
                let final_one = track(&mut self.voters, &mut self.counts, (entry.entry(), &effect), election);
                self.recount.waiting.extend(final_one);
                self.sealed.track(entry.entry(), election, &self.voters, self.disk.as_ref(), epoch);
            }
        }
        self.state = draft.finish();
        if let Some(disk) = &self.disk {
            self.voters.settle(disk);
        }
        self.counts.blocks += 1;
        self.counts.foreign += block.foreign;
        Ok(())
    }

    /// Returns the entry's election, if that is the bundle's or one of its votes.
    fn own_election(&self, entry: &Entry) -> Option<ElectionId> {
        let defines_a_vote = matches!(entry, Entry::Act(signed) if signed.content.act.meeting() == Some(self.election()));
        entry.election().filter(|id| *id == self.election() || defines_a_vote || self.votes.contains_key(id))
    }

    pub(super) fn votes_with_histories<'s>(
        &'s self,
        meeting: &'s ElectionState,
    ) -> impl Iterator<Item = (&'s ElectionState, &'s VoteHistory)> {
        self.state.votes_of(meeting).filter_map(|vote| Some((vote.as_ref(), self.votes.get(&vote.id())?)))
    }

    /// Tallies the ballots that cannot be replaced, so that they need not be stored.
    fn recount_final(&mut self, runner: &Runner<'_>, at: Location) -> Result<(), Failure> {
        let waiting = std::mem::take(&mut self.recount.waiting);
        let Some(election) = self.state.election(self.opening.election).filter(|_| !waiting.is_empty()) else { return Ok(()) };
        self.recount.add(waiting.iter().map(|(weight, content)| (*weight, content)), election, runner, at)
    }

    pub(super) fn progress(&self, bytes: u64) -> Progress {
        let Counters { blocks, acts, certifications, replaced, ballots, sealed, in_votes, .. } = self.counts;
        Progress { bytes, blocks, entries: acts + certifications + replaced + ballots + sealed + in_votes }
    }

    pub(super) const fn election(&self) -> ElectionId {
        self.opening.election
    }
}

/// Checks the entries listed against the header, and returns the election's own.
fn check_items(items: Vec<BundleItem>, header: &BlockHeader, first: bool, at: Location) -> Result<Vec<(u32, EntryBytes)>, Failure> {
    let wrong = |reason: String| Err(Failure::new(Check::Entries, at, reason));
    if items.is_empty() {
        return if first { wrong("the first block has no entry of this election".to_owned()) } else { Ok(Vec::new()) };
    }
    if items.len() > MAX_BLOCK_ENTRIES || items.len() != header.entries as usize {
        return wrong(format!("{} entries are listed, the header says {}", items.len(), header.entries));
    }
    let hashes: Vec<_> = items.iter().map(BundleItem::hash).collect();
    if payload_root(&hashes) != header.payload_root {
        return wrong("the entries do not hash to the header's payload root".to_owned());
    }
    let own = (0..).zip(items).filter_map(|(index, item)| match item {
        BundleItem::Own(bytes) => Some((index, bytes)),
        BundleItem::Foreign(_) => None,
    });
    let own: Vec<_> = own.collect();
    if own.is_empty() {
        return wrong("entries are listed although none is of this election".to_owned());
    }
    Ok(own)
}

/// Tracks voters and ballots for the recount, independently of the state machine. Returns the weight and content of a ballot that
/// counts and cannot be replaced.
fn track(
    voters: &mut Records<PublicKey, Voter>,
    counts: &mut Counters,
    (entry, effect): (&Entry, &EntryEffect),
    election: &ElectionState,
) -> Option<(u64, BallotContent)> {
    match entry {
        Entry::Act(_) => counts.acts += 1,
        Entry::Certify(signed) => {
            counts.certifications += 1;
            for voter in &signed.content.voters {
                voters.add_new(voter.key, Voter { pseudonym: voter.pseudonym, weight: voter.weight, counted: None });
            }
        }
        Entry::Replace(signed) => {
            counts.replaced += 1;
            if let Some(voter) = voters.get(&signed.content.from) {
                voters.replace(signed.content.from, Voter { counted: None, ..voter.clone() });
                voters.add_new(signed.content.to, voter);
            }
        }
        Entry::Cast(signed) => {
            counts.ballots += 1;
            let ballot: &Ballot = &signed.ballot;
            // With proxies, only the state machine knows whose ballot it is, and which one yields.
            let by_proxy_rules = election.terms().allow_proxy_ballots();
            let key = match effect {
                EntryEffect::Cast { voter, .. } if by_proxy_rules => election.voter(voter)?.key,
                _ => ballot.voter,
            };
            if let Some(mut voter) = voters.get(&key) {
                let replaces = match &voter.counted {
                    None => true,
                    Some(_) if by_proxy_rules => true,
                    Some(counted) => election.definition().revote == RevoteRule::LastCounts && ballot.sequence > counted.sequence,
                };
                if replaces {
                    let (content, is_final) = (BallotContent::of(ballot), !election.may_replace_ballots());
                    let (kept, counted) = if is_final { (None, Some((voter.weight, content))) } else { (Some(content), None) };
                    counts.voted += u64::from(voter.counted.is_none());
                    voter.counted = Some(CountedBallot { hash: ballot.hash(), sequence: ballot.sequence, content: kept });
                    voters.replace(key, voter);
                    return counted;
                }
            }
        }
        Entry::Trustee(_) | Entry::Challenge(_) => counts.sealed += 1,
        Entry::Prefer(_) | Entry::Change(_) | Entry::Accuse(_) => {} // these belong to no election
    }
    None
}

/// Maps a stateless error to the check that it fails.
const fn check_of_error(error: &EntryError) -> Check {
    match error {
        EntryError::Decode(_) => Check::Entries,
        EntryError::Signature(_) | EntryError::Chain(_) => Check::Signatures,
    }
}

/// Maps a refusal of the state machine to the check that it fails.
const fn check_of_refusal(entry: &VerifiedEntry, refusal: &Refusal) -> Check {
    match (entry.entry(), refusal) {
        (_, Refusal::Report { .. }) => Check::Recount,
        (_, Refusal::Ceremony(_) | Refusal::CeremonyUnfinished { .. } | Refusal::NotATrustee { .. }) => Check::Ceremony,
        (_, Refusal::Sealed(BallotRefusal::Proof { part: Part::Limit, .. })) => Check::Limits,
        (_, Refusal::Sealed(BallotRefusal::Proof { .. } | BallotRefusal::Point { .. } | BallotRefusal::Form { .. })) => {
            Check::Ranges
        }
        (_, Refusal::CiphertextSeen { .. }) => Check::UniqueBallots,
        (
            _,
            Refusal::Mix(_) | Refusal::Part(_) | Refusal::Decryption(_) | Refusal::Decrypted { .. } | Refusal::NotDecrypted { .. },
        ) => Check::Decryptions,
        (Entry::Challenge(_), _) | (_, Refusal::Voided { .. }) => Check::Challenges,
        (Entry::Act(_), _) => Check::LifeCycle,
        (Entry::Certify(_) | Entry::Replace(_), _) | (_, Refusal::NotCertified { .. } | Refusal::KeyReplaced { .. }) => {
            Check::VoterKeys
        }
        (_, Refusal::Duplicate { .. }) => Check::UniqueBallots,
        (Entry::Trustee(_), Refusal::Phase { .. } | Refusal::UnknownElection { .. }) => Check::LifeCycle,
        (_, Refusal::Phase { .. } | Refusal::UnknownElection { .. }) => Check::Window,
        (_, Refusal::AlreadyVoted { .. } | Refusal::BallotSequence { .. } | Refusal::ZeroSequence) => Check::Sequence,
        (_, Refusal::Tally(_) | Refusal::Sum(_)) => Check::Totals,
        (Entry::Trustee(_), _) => Check::LifeCycle,
        (Entry::Cast(_), _) => Check::Selections,
        (Entry::Prefer(_) | Entry::Change(_) | Entry::Accuse(_), _) => Check::Entries,
    }
}
