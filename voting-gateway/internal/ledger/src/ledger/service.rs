//! The service through which all others read the chains and write to them.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use lru::LruCache;
use parking_lot::Mutex;
use voting_cluster::Chain;
use voting_cluster::clock::GuardedClock;
use voting_core::crypto::{PublicKey, Signature, SigningKey};
use voting_core::election::Phase;
use voting_core::epoch::Genesis;
use voting_core::ids::{BallotHash, Digest, ElectionId, Height, PartitionId};
use voting_core::receipt::BlockReceipts;
use voting_core::seams::Clock;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::caches::{MAX_RECEIPT_BLOCKS, MAX_REPLACEMENT_COUNTS, MAX_SUBMITTED_BALLOTS, SubmittedBallot, UnrecordedBallots};
use super::chains::Chains;
use super::copy_progress::CopyProgress;
use super::privacy::Privacy;
use super::restore_times::RestoreTimes;
use super::visibility::{is_visible, unknown_election};

/// The ledgers of all chains, and the only keys with which this gateway signs entries.
pub struct Ledgers {
    pub(super) chains: Chains,
    pub(super) genesis: Arc<Genesis>,
    pub(super) clock: Arc<dyn Clock>,
    /// What `clock` is derived from, if the authorities share this machine.
    pub(super) guard: OnceLock<Arc<GuardedClock>>,
    pub(super) signers: Signers,
    pub(super) waits: Waits,
    /// Entries of ballots that were submitted here and may not be final yet.
    pub(super) submitted_ballots: Mutex<LruCache<BallotHash, SubmittedBallot>>,
    /// Those of them whose requests have not seen them recorded.
    pub(super) unrecorded_ballots: UnrecordedBallots,
    /// The data that all receipts of a block share, for the most recently prepared blocks.
    pub(super) receipts: Mutex<LruCache<(PartitionId, Height), Arc<BlockReceipts>>>,
    /// How many voters had a ballot replaced from elsewhere, by the digest of a counted election.
    pub(super) replacement_counts: tokio::sync::Mutex<LruCache<Digest, u64>>,
    /// Serialises this gateway's acts on each chain, so that they do not compete for a sequence number.
    pub(super) act_locks: Mutex<BTreeMap<PartitionId, Arc<tokio::sync::Mutex<()>>>>,
    /// The continuous copy, if this server has one.
    pub(super) copy: parking_lot::RwLock<Option<Arc<dyn CopyProgress>>>,
    restore_times: RestoreTimes,
    privacy: Arc<Privacy>,
}

/// The keys of the election office.
pub struct Signers {
    /// Signs officers' acts.
    pub officer: SigningKey,
    /// Certifies voters' keys.
    pub registrar: SigningKey,
}

/// How long to wait for an entry to become final.
pub struct Waits {
    pub ballot: Duration,
    /// For every other entry.
    pub act: Duration,
}

impl Ledgers {
    pub fn new(
        main: Chain,
        genesis: Arc<Genesis>,
        clock: Arc<dyn Clock>,
        signers: Signers,
        waits: Waits,
        privacy: Privacy,
    ) -> Self {
        Self {
            chains: Chains::new(main),
            genesis,
            clock,
            guard: OnceLock::new(),
            signers,
            waits,
            submitted_ballots: Mutex::new(LruCache::sparse(MAX_SUBMITTED_BALLOTS)),
            unrecorded_ballots: UnrecordedBallots::new(),
            receipts: Mutex::new(LruCache::new(MAX_RECEIPT_BLOCKS)),
            replacement_counts: tokio::sync::Mutex::new(LruCache::sparse(MAX_REPLACEMENT_COUNTS)),
            act_locks: Mutex::default(),
            copy: parking_lot::RwLock::default(),
            restore_times: RestoreTimes::default(),
            privacy: Arc::new(privacy),
        }
    }

    pub const fn chains(&self) -> &Chains {
        &self.chains
    }

    pub const fn privacy(&self) -> &Arc<Privacy> {
        &self.privacy
    }

    pub fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    pub fn officer(&self) -> PublicKey {
        self.signers.officer.public()
    }

    /// Signs a digest with the officer's key. An entry's signed bytes are longer, so this can never sign one.
    pub fn sign_as_office(&self, digest: Digest) -> Signature {
        self.signers.officer.sign(&digest.0)
    }

    pub fn registrar(&self) -> PublicKey {
        self.signers.registrar.public()
    }

    pub const fn ballot_wait(&self) -> Duration {
        self.waits.ballot
    }

    /// Returns when an election's chain was restored. The others are left out, because a gateway may be behind on them.
    pub(crate) fn restore_times(&self, election: ElectionId) -> Arc<[Timestamp]> {
        self.restore_times.of(PartitionId::of_election(election), &self.chains.of(election).replica.state())
    }

    /// Returns a meeting's votes as they are now. Other elections have none.
    pub fn votes_of(&self, meeting: &ElectionState) -> Vec<Arc<ElectionState>> {
        self.chains.of(meeting.id()).replica.state().votes_of(meeting).cloned().collect()
    }

    /// Whether an election needs its voters no longer: it [is over](is_over), or a restore has brought it back after its erasure.
    pub fn is_concluded(&self, election: &ElectionState) -> bool {
        is_over(election, || self.votes_of(election)) || self.erased_at(election.id()).is_some()
    }

    /// Returns the newest state of an election, visible or not.
    pub fn current(&self, id: ElectionId) -> Result<Arc<ElectionState>, Problem> {
        self.chains.election(id).ok_or_else(|| Problem::no_election(id))
    }

    /// Returns the election that has the roll and the keys of this one: a vote's meeting, or else the election itself.
    pub fn meeting_of(&self, election: &Arc<ElectionState>) -> Arc<ElectionState> {
        election.meeting_id().and_then(|id| self.chains.election(id)).unwrap_or_else(|| Arc::clone(election))
    }

    /// Looks up an election. Whether a caller may see drafts is for `Access` to decide.
    pub fn election(&self, id: &str, sees_drafts: bool) -> Result<Arc<ElectionState>, Problem> {
        let known: ElectionId = id.parse().map_err(|_| unknown_election(id))?;
        let election = self.chains.election(known).ok_or_else(|| unknown_election(id))?;
        if is_visible(&election, sees_drafts) { Ok(election) } else { Err(unknown_election(id)) }
    }
}

/// Whether nothing is left to count. That includes a closed meeting whose `votes` are all counted or cancelled, which the ledger
/// cannot finish while the figures of one are held.
pub fn is_over(election: &ElectionState, votes: impl FnOnce() -> Vec<Arc<ElectionState>>) -> bool {
    if election.is_meeting() && election.phase() == Phase::Closed {
        return votes().iter().all(|vote| vote.phase() == Phase::Tallied || vote.phase().is_finished());
    }
    election.phase().is_finished()
}
