//! One history of an election, replayed as its blocks arrive.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rayon::iter::{IntoParallelIterator as _, ParallelIterator as _};
use voting_core::block::{BlockHeader, EntryBytes};
use voting_core::board::BoardTree;
use voting_core::bundle::{BundleBlock, BundleItem, Closing, Opening, StatePath};
use voting_core::codec::Canonical as _;
use voting_core::entry::{Act, Determination, Entry, PaperStep};
use voting_core::ids::{Digest, ElectionId, Height, Pseudonym};
use voting_core::state::{BallotOrigins, ElectionState, LedgerState, Position};
use voting_core::time::Timestamp;
use voting_core::verify::{Follower, Options};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_elections::partner::MAX_HISTORY_BYTES;
use voting_gateway_ledger::ledger::is_over;

use super::fork::Mark;
use super::notices::Deeds;
use super::record::{Branch, history_name};
use super::storage::Storage;
use crate::wire::{Bytes, Head, PAGE_BYTES};

/// An opening is kept in the election's record. That of a single server takes about a kilobyte.
const MAX_OPENING_BYTES: usize = 128 * 1024;

pub(super) struct History {
    follower: Follower,
    pub(super) opening: Opening,
    /// See [`Branch`].
    pub(super) number: u32,
    pub(super) parts: u32,
    pub(super) bytes: u64,
    /// Present while the last block is known to be final, and no entry to be hidden.
    closing: Option<Closing>,
    pub(super) seen: Seen,
}

/// What a partner needs to know about the entries, beyond the state that they lead to.
#[derive(Default)]
pub(super) struct Seen {
    /// The blocks that have any.
    pub(super) marks: Vec<Mark>,
    /// Each pseudonym that was certified, marked or struck, with the weight and groups that it was given.
    pub(super) claims: BTreeSet<(Pseudonym, u64)>,
    pub(super) boards: BTreeMap<ElectionId, BoardTree>,
    deeds: Deeds,
    origins: BallotOrigins,
    casts: imbl::OrdMap<Position, Pseudonym>,
    times: imbl::OrdMap<Height, Timestamp>,
}

impl History {
    /// Errors of this type say why home's data cannot be taken.
    pub(super) fn begin(id: ElectionId, genesis: Digest, opening: &Bytes, number: u32) -> Result<Self, String> {
        if opening.0.len() > MAX_OPENING_BYTES {
            return Err("its opening is too large".to_owned());
        }
        let opening = Opening::from_canonical(&opening.0).map_err(|error| error.to_string())?;
        if opening.election != id {
            return Err("it is that of another election".to_owned());
        }
        let randomness = Some(random_bytes().map_err(|error| error.to_string())?);
        let options = Options { genesis: Some(genesis), randomness, ..Options::default() };
        let follower = Follower::begin(&opening, &options).map_err(|failure| failure.reason)?;
        Ok(Self { follower, opening, number, parts: 0, bytes: 0, closing: None, seen: Seen::default() })
    }

    /// Replays a stored history.
    pub(super) async fn load(storage: &Storage, id: ElectionId, genesis: Digest, branch: &Branch) -> Result<Self, Problem> {
        let frames = storage.parts(id, &history_name(branch.number), Some(branch.parts)).await?;
        let begun = Self::begin(id, genesis, &branch.opening, branch.number).map_err(Problem::internal)?;
        let loaded = begun.extend(Arc::new(frames), Some(branch.path.clone())).await.map_err(Problem::internal)?;
        Ok(loaded.with_parts(branch.parts))
    }

    /// Notes how many parts in the store hold its blocks.
    pub(super) fn with_parts(self, parts: u32) -> Self {
        Self { parts, ..self }
    }

    /// Replays more blocks on other threads. With a `path`, they must complete the history.
    pub(super) async fn extend(self, frames: Arc<Vec<u8>>, path: Option<StatePath>) -> Result<Self, String> {
        tokio::task::spawn_blocking(move || self.replay(&frames, path)).await.map_err(|error| error.to_string())?
    }

    fn replay(mut self, mut frames: &[u8], path: Option<StatePath>) -> Result<Self, String> {
        self.bytes += frames.len() as u64;
        if self.bytes > MAX_HISTORY_BYTES {
            return Err(format!("it takes more than {} MiB", MAX_HISTORY_BYTES >> 20));
        }
        let all_cores = |jobs: usize, job: &(dyn Fn(usize) + Sync)| (0..jobs).into_par_iter().for_each(job);
        while !frames.is_empty() {
            let blocks = read_page(&mut frames)?;
            let own: Vec<_> = blocks.iter().map(|block| (block.header.clone(), own_entries(block).cloned().collect())).collect();
            self.follower = self.follower.extend(blocks, &all_cores).map_err(|failure| failure.reason)?;
            self.seen.note(&self.follower, own)?;
        }
        self.closing = path.map(|path| self.follower.close(path)).transpose().map_err(|failure| failure.reason)?;
        Ok(self)
    }

    pub(super) fn head(&self) -> Option<Head> {
        self.follower.last().map(|last| Head { height: last.height, hash: last.hash() })
    }

    /// Returns the election's digest, if the history is complete.
    pub(super) fn digest(&self) -> Option<Digest> {
        self.closing.as_ref().and(self.follower.election()).map(|election| election.digest())
    }

    /// Returns the present state, if the history is complete. Nothing else may be signed, decrypted or shown.
    pub(super) fn complete(&self) -> Option<Replayed> {
        let closing = self.closing.clone()?;
        let branch = Branch {
            number: self.number,
            parts: self.parts,
            bytes: self.bytes,
            opening: Bytes(self.opening.to_canonical()),
            head: self.head()?,
            path: closing.path.clone(),
        };
        Some(Replayed {
            election: Arc::clone(self.follower.election()?),
            votes: self.follower.votes(),
            state: self.follower.state().clone(),
            last: self.follower.last()?.clone(),
            opening: self.opening.clone(),
            closing,
            branch,
            deeds: self.seen.deeds.clone(),
            origins: self.seen.origins.clone(),
            casts: self.seen.casts.clone(),
            times: self.seen.times.clone(),
        })
    }
}

impl Seen {
    /// Notes the entries of blocks that `follower` has accepted.
    fn note(&mut self, follower: &Follower, blocks: Vec<(BlockHeader, Vec<EntryBytes>)>) -> Result<(), String> {
        let (Some(root), votes) = (follower.election(), follower.votes()) else { return Ok(()) };
        for (header, entries) in blocks.into_iter().filter(|(_, entries)| !entries.is_empty()) {
            let mut mark = Mark::of(&header);
            for bytes in entries {
                let entry = Entry::from_canonical(bytes.as_slice()).map_err(|error| error.to_string())?;
                let election = votes.iter().find(|vote| Some(vote.id()) == entry.election()).unwrap_or(root);
                mark.count(&entry);
                self.note_entry(&entry, &bytes, election, root);
                self.deeds.note(&entry, election, root);
            }
            self.marks.push(mark);
            self.times.insert(header.height, header.timestamp);
        }
        Ok(())
    }

    fn note_entry(&mut self, entry: &Entry, bytes: &EntryBytes, election: &ElectionState, root: &ElectionState) {
        match entry {
            Entry::Cast(signed) => {
                if let Some(position) = election.ballot_position(signed.hash()) {
                    self.origins.note(position, &signed.ballot);
                    if let Some((member, _)) = election.voter_of_ballot(root, &signed.ballot) {
                        self.casts.insert(position, member);
                    }
                }
                self.boards.entry(election.id()).or_default().push(bytes.as_slice());
            }
            Entry::Certify(signed) => self.claims.extend(signed.content.voters.iter().map(|voter| (voter.pseudonym, voter.weight))),
            // The ledger itself holds the marks of a meeting's vote against the certified members.
            Entry::Act(signed) if election.meeting_id().is_none() => {
                if let Act::Paper(PaperStep::Mark { voters }) = &signed.content.act {
                    self.claims.extend(voters.iter().map(|mark| (mark.pseudonym, mark.entitlement)));
                }
                // Striking invented voters, or inflating their weights, would lower the quorum.
                if let Some(Determination::Strike { voters, .. }) = signed.content.act.determination() {
                    self.claims.extend(voters.iter().map(|voter| (voter.pseudonym, voter.entitlement)));
                }
            }
            _ => {}
        }
    }
}

/// Reads the blocks of about one answer, so that a whole history is never decoded at once.
pub(super) fn read_page(frames: &mut &[u8]) -> Result<Vec<BundleBlock>, String> {
    let (before, mut blocks) = (frames.len(), Vec::new());
    while before - frames.len() < PAGE_BYTES
        && let Some(block) = BundleBlock::read_frame(frames).map_err(|error| error.to_string())?
    {
        blocks.push(block);
    }
    Ok(blocks)
}

pub(super) fn own_entries(block: &BundleBlock) -> impl Iterator<Item = &EntryBytes> {
    block.items.iter().filter_map(|item| if let BundleItem::Own(bytes) = item { Some(bytes) } else { None })
}

/// An election or a meeting after a complete history.
pub struct Replayed {
    pub election: Arc<ElectionState>,
    /// A meeting's votes.
    pub votes: Vec<Arc<ElectionState>>,
    pub(super) state: LedgerState,
    pub last: BlockHeader,
    pub opening: Opening,
    pub(super) closing: Closing,
    pub(super) branch: Branch,
    pub(super) deeds: Deeds,
    /// Those of all its ballots.
    pub(super) origins: BallotOrigins,
    /// The member in whose name each ballot was cast.
    pub(super) casts: imbl::OrdMap<Position, Pseudonym>,
    /// The times of the blocks that have its entries.
    pub(super) times: imbl::OrdMap<Height, Timestamp>,
}

impl Replayed {
    /// The election or meeting, and then its votes.
    pub fn all(&self) -> impl Iterator<Item = &Arc<ElectionState>> {
        std::iter::once(&self.election).chain(&self.votes)
    }

    /// Whether nothing is left to decrypt.
    pub(super) fn is_over(&self) -> bool {
        is_over(&self.election, || self.votes.clone())
    }
}
