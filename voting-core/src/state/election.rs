//! The state of one election and the queries on it. The submodules hold the rules that change it.
//!
//! Every rule finishes its checks before it changes anything, so a refused entry leaves the state as it was.

mod acts;
mod archived;
mod attendance;
mod audiences;
mod ballots;
mod breaches;
mod bylaws;
mod corrections;
mod counting;
mod determinations;
mod due_count;
mod duties;
mod fate;
mod paper;
mod paper_alone;
mod proceedings;
mod records;
mod restore;
mod review;
mod roll;
mod trustees;
mod voices;
mod votes;
mod weights;

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

pub(crate) use archived::{ArchivedElection, ArchivedVersion2};
pub(super) use breaches::charter_breach;
pub use corrections::Corrected;
pub use duties::{Duty, DutyError};
pub use fate::{BallotOrigins, Fate, UnreadBallot};
pub use paper_alone::StrandedPaper;
pub use records::{ActRecord, CountedBallot, RollExtension, VoterRecord, Withdrawal};
pub use restore::Restore;
pub use review::{OtherResult, OtherWinner};
pub use voices::Voice;
pub(super) use votes::Surroundings;

use self::audiences::Headcounts;
use self::breaches::Watch;
use self::due_count::DueCount;
use self::review::Review;
use super::sealed::{self, SealedState};
use super::{Attendance, Determinations, PaperState, Position, Proceedings, Refusal, VoteState};
use crate::codec::Canonical;
use crate::count::findings::Findings;
use crate::count::{Outcome, Roll};
use crate::crypto::PublicKey;
use crate::election::{Charter, ElectionDefinition, Headcount, Phase, Precedence, Terms};
use crate::entry::CertifiedVoter;
use crate::ids::{BallotCode, BallotHash, ChainId, Digest, ElectionId, EntryHash, Height, Pseudonym};
use crate::records::{Disk, Records};
use crate::sealed::Sealer;
use crate::tally::{ElectionReport, ElectionTally};
use crate::time::Timestamp;

/// The ledger's state of one election.
#[derive(Debug, Clone)]
pub struct ElectionState {
    chain: ChainId,
    definition: Arc<ElectionDefinition>,
    /// The definition with its questions' rules, and with all later withdrawals applied.
    rules: Arc<ElectionDefinition>,
    tallied: Arc<ElectionDefinition>,
    terms: Arc<Terms>,
    /// The highest format version of any definition or record so far.
    format: u8,
    context: Digest,
    phase: Phase,
    acts: Vec<ActRecord>,
    cancel_reason: Option<Arc<str>>,
    roll_size: u64,
    /// Total weight of the roll, if declared.
    roll_weight: Option<u64>,
    /// Merkle root of the roll, if it is frozen.
    frozen_roll: Option<Digest>,
    extensions: Arc<Vec<RollExtension>>,
    withdrawals: Arc<Vec<Withdrawal>>,
    restores: Arc<Vec<Restore>>,
    /// The closing time, including any prolongation.
    closes_at: Timestamp,
    voters: Records<Pseudonym, VoterRecord>,
    keys: Records<PublicKey, Pseudonym>,
    /// The audiences of the certified voters who are in any, until the election is finished.
    memberships: Records<Pseudonym, u32>,
    headcounts: Headcounts,
    watch: Watch,
    paper: Option<PaperState>,
    attendance: Attendance,
    proceedings: Proceedings,
    corrections: Arc<Vec<Corrected>>,
    determinations: Determinations,
    /// The votes of a meeting.
    votes: Arc<Vec<ElectionId>>,
    vote: Option<VoteState>,
    /// In a vote that has been called, the members of each audience who had voted ahead and did not attend.
    ahead_in: Vec<Headcount>,
    ballots: Records<BallotHash, Position>,
    entries: Records<EntryHash, Position>,
    voted: u64,
    certified_weight: u64,
    /// In a sealed election, empty until the trustees have decrypted the sums.
    tally: ElectionTally,
    sealed: Option<SealedState>,
    closed_height: Option<Height>,
    lot_seed: Option<Digest>,
    /// Set while the election is closed.
    due_count: Option<Arc<DueCount>>,
    report: Option<Arc<ElectionReport>>,
    outcomes: Arc<[Outcome]>,
    findings: Arc<[Option<Findings>]>,
    review: Arc<Review>,
    log: Digest,
}

/// An election's contribution to the state root. The `log` hash covers the rest of its state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ElectionSummary {
    /// The election.
    pub id: ElectionId,
    /// See [`ElectionState::ballot_context`].
    pub context: Digest,
    /// The current phase.
    pub phase: Phase,
    /// Number of acts.
    pub acts: u32,
    /// Number of voters on the roll.
    pub roll_size: u64,
    /// Voters with a certified key.
    pub certified: u64,
    /// Ballots recorded.
    pub ballots: u64,
    /// Voters whose ballot counts.
    pub voted: u64,
    /// Hash chain over all entries of the election.
    pub log: Digest,
}

impl Canonical for ElectionSummary {
    const TAG: &'static str = "voting/election-summary/v1";
    const MAX_BYTES: usize = 256;
}

impl ElectionState {
    /// Creates an empty draft. The definition is not validated yet.
    pub(super) fn new(chain: ChainId, definition: &ElectionDefinition) -> Self {
        let shared = Arc::new(definition.clone());
        Self {
            chain,
            context: definition.context(chain),
            tally: ElectionTally::new(definition),
            definition: Arc::clone(&shared),
            tallied: Arc::clone(&shared),
            rules: shared,
            terms: Arc::default(),
            format: 1,
            phase: Phase::Draft,
            acts: Vec::new(),
            cancel_reason: None,
            roll_size: 0,
            roll_weight: None,
            frozen_roll: None,
            extensions: Arc::default(),
            withdrawals: Arc::default(),
            restores: Arc::default(),
            closes_at: definition.closes_at,
            voters: Records::default(),
            keys: Records::default(),
            memberships: Records::default(),
            headcounts: Headcounts::default(),
            watch: Watch::default(),
            paper: None,
            attendance: Attendance::default(),
            proceedings: Proceedings::default(),
            corrections: Arc::default(),
            votes: Arc::default(),
            vote: None,
            ahead_in: Vec::new(),
            ballots: Records::default(),
            entries: Records::default(),
            voted: 0,
            certified_weight: 0,
            sealed: None,
            closed_height: None,
            lot_seed: None,
            due_count: None,
            report: None,
            outcomes: Arc::default(),
            findings: Arc::default(),
            review: Arc::default(),
            determinations: Determinations::default(),
            log: Digest::ZERO,
        }
    }

    /// Moves full batches of records to a scratch disk.
    pub(super) fn settle(&mut self, disk: &Disk) {
        self.voters.settle(disk);
        self.keys.settle(disk);
        self.memberships.settle(disk);
        self.ballots.settle(disk);
        self.entries.settle(disk);
        if let Some(sealed) = &mut self.sealed {
            sealed.settle(disk);
        }
    }

    /// Whether another ledger may use this state: none of its records is bound for this ledger's disk or archive.
    pub(super) fn is_portable(&self) -> bool {
        let tables = [
            self.voters.is_portable(),
            self.keys.is_portable(),
            self.memberships.is_portable(),
            self.ballots.is_portable(),
            self.entries.is_portable(),
        ];
        !tables.contains(&false) && self.sealed.as_ref().is_none_or(SealedState::is_portable)
    }

    /// Whether `later`, a later state of this election, has the same content. Only an entry or the lot's seed changes that.
    pub(super) fn is_unchanged_in(&self, later: &Self) -> bool {
        (self.log, self.lot_seed) == (later.log, later.lot_seed)
    }

    /// Indexes an entry other than a cast ballot, and adds it to the running hash.
    fn record(&mut self, entry: EntryHash, position: Position) {
        self.entries.add_new(entry, position);
        self.extend_log(entry);
    }

    pub(super) fn extend_log(&mut self, entry: EntryHash) {
        self.log = Digest::of_parts("voting/election-log/v1", &[&self.log.0, &entry.0]);
        self.discard_count();
    }

    pub(super) fn set_lot_seed(&mut self, seed: Digest) {
        self.lot_seed = Some(seed);
    }

    const fn wrong_phase(&self, action: &'static str) -> Refusal {
        Refusal::Phase { phase: self.phase, action }
    }

    /// The digest that represents this election in the state root.
    #[must_use]
    pub fn digest(&self) -> Digest {
        self.summary().digest()
    }

    /// The input of [`ElectionState::digest`].
    #[must_use]
    pub fn summary(&self) -> ElectionSummary {
        ElectionSummary {
            id: self.definition.id,
            context: self.ballot_context(),
            phase: self.phase,
            acts: self.acts.len() as u32,
            roll_size: self.roll_size,
            certified: self.voters.len(),
            ballots: self.ballots.len(),
            voted: self.voted,
            log: self.log,
        }
    }

    /// The election's id.
    #[must_use]
    pub fn id(&self) -> ElectionId {
        self.definition.id
    }

    /// The current definition.
    #[must_use]
    pub const fn definition(&self) -> &Arc<ElectionDefinition> {
        &self.definition
    }

    /// The [rules](Charter::rules) of the charter, with all later withdrawals applied. Ballot validation and the count use this.
    #[must_use]
    pub const fn rules(&self) -> &Arc<ElectionDefinition> {
        &self.rules
    }

    /// The terms beside the definition.
    #[must_use]
    pub fn terms(&self) -> &Terms {
        &self.terms
    }

    /// Returns a copy of the definition and the terms.
    #[must_use]
    pub fn charter(&self) -> Charter {
        Charter { definition: ElectionDefinition::clone(&self.definition), terms: Terms::clone(&self.terms) }
    }

    /// The format version that a program needs to replay this election. It covers earlier drafts too and, from version 7
    /// on, a meeting's votes.
    #[must_use]
    pub const fn format(&self) -> u8 {
        self.format
    }

    /// The digest of the charter and the chain; see [`Charter::context`].
    #[must_use]
    pub const fn context(&self) -> Digest {
        self.context
    }

    /// The context that ballots must have. This is [`ElectionState::context`], or, once the key of a sealed election is fixed,
    /// the [`SealedHash::context`](crate::sealed::SealedHash::context) of H_E.
    #[must_use]
    pub fn ballot_context(&self) -> Digest {
        let seal = self.sealed.as_ref().and_then(SealedState::seal);
        seal.map_or(self.context, |seal| seal.verifier().context())
    }

    /// The additional state of a sealed election, available from the ready phase.
    #[must_use]
    pub const fn sealed(&self) -> Option<&SealedState> {
        self.sealed.as_ref()
    }

    /// The current phase.
    #[must_use]
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// Every act so far, in order; the next one has sequence number `acts().len() + 1`.
    #[must_use]
    pub fn acts(&self) -> &[ActRecord] {
        &self.acts
    }

    /// The act with which it entered a phase, if it has.
    #[must_use]
    pub fn entered(&self, phase: Phase) -> Option<&ActRecord> {
        self.acts.iter().find(|act| act.phase == phase)
    }

    /// The reason for the cancellation, if any.
    #[must_use]
    pub fn cancel_reason(&self) -> Option<&str> {
        self.cancel_reason.as_deref()
    }

    /// Builds a [`Sealer`] for this election. Returns `None` if the election is not sealed or its key is not fixed yet.
    #[must_use]
    pub fn sealer(&self) -> Option<Sealer> {
        let bound = self.sealed()?.seal()?.election();
        let contests = self.charter().sealed_contests().ok()?;
        Sealer::new(self.definition.id, bound.hash(), &bound.key, contests).ok()
    }

    /// Number of voters on the roll, including any who have been struck from it. [`ElectionState::roll`] is without them.
    #[must_use]
    pub const fn roll_size(&self) -> u64 {
        self.roll_size
    }

    /// Total weight of the roll, or `None` if only its size was declared.
    #[must_use]
    pub const fn roll_weight(&self) -> Option<u64> {
        self.roll_weight
    }

    /// The size and weight of the whole roll, without those who have been struck. A contest's own is [`ElectionState::roll_of`].
    #[must_use]
    pub const fn roll(&self) -> Roll {
        let struck = self.determinations.struck();
        let weight = if let Some(weight) = self.roll_weight { Some(weight.saturating_sub(struck.weight)) } else { None };
        Roll { voters: self.roll_size.saturating_sub(struck.voters), weight }
    }

    /// Computes the RFC 6962 root over the certified voters, sorted by pseudonym, in linear time. A leaf is `pseudonym ‖ key ‖
    /// u64 weight`, with the weight as it was certified.
    #[must_use]
    pub fn roll_root(&self) -> Digest {
        sealed::roll_root(self.voters.iter().map(|(pseudonym, record)| {
            let weight = self.entitlement(&pseudonym, &record).to_certified();
            CertifiedVoter { pseudonym, key: record.key, weight }
        }))
    }

    /// The [`ElectionState::roll_root`], if the roll is frozen.
    #[must_use]
    pub const fn frozen_roll(&self) -> Option<Digest> {
        self.frozen_roll
    }

    /// The closing time, including any prolongation.
    #[must_use]
    pub const fn closes_at(&self) -> Timestamp {
        self.closes_at
    }

    /// Whether the election was ever scheduled, and so visible to voters.
    #[must_use]
    pub fn was_announced(&self) -> bool {
        self.acts.iter().any(|act| !matches!(act.phase, Phase::Draft | Phase::Ready | Phase::Cancelled))
    }

    /// The additions to the roll since the election was scheduled, in order.
    #[must_use]
    pub fn roll_extensions(&self) -> &[RollExtension] {
        &self.extensions
    }

    /// The withdrawals since the election was scheduled, in order.
    #[must_use]
    pub fn withdrawals(&self) -> &[Withdrawal] {
        &self.withdrawals
    }

    /// The restores of the ledger since the election was first defined, in order.
    #[must_use]
    pub fn restores(&self) -> &[Restore] {
        &self.restores
    }

    /// The restores whose lost part may have decrypted other ballots than those that count now: those before the close and, where
    /// paper wins or voters may be struck, those after it too, because the lost part may have taken out other ballots.
    pub fn restores_that_endanger_secrecy(&self) -> impl Iterator<Item = &Restore> {
        let takes_out = self.terms.paper() == Some(Precedence::PaperWins) || self.terms.allow_striking();
        self.restores.iter().filter(move |restore| restore.precedes_close() || (takes_out && restore.phase == Phase::Closed))
    }

    /// Number of voters with a certified key.
    #[must_use]
    pub fn certified(&self) -> u64 {
        self.voters.len()
    }

    /// Number of voters whose online ballot counts.
    #[must_use]
    pub const fn voted(&self) -> u64 {
        self.voted
    }

    /// Number of ballots recorded, replaced ones included.
    #[must_use]
    pub fn ballots(&self) -> u64 {
        self.ballots.len()
    }

    /// A voter by pseudonym.
    #[must_use]
    pub fn voter(&self, pseudonym: &Pseudonym) -> Option<VoterRecord> {
        self.voters.get(pseudonym)
    }

    /// Looks up a voter by a current or replaced key. The record has the current key.
    #[must_use]
    pub fn voter_of_key(&self, key: &PublicKey) -> Option<(Pseudonym, VoterRecord)> {
        let pseudonym = self.keys.get(key)?;
        Some((pseudonym, self.voters.get(&pseudonym)?))
    }

    /// Returns the position of a recorded ballot.
    #[must_use]
    pub fn ballot_position(&self, ballot: BallotHash) -> Option<Position> {
        self.ballots.get(&ballot)
    }

    /// Looks up a ballot's hash and position by its code.
    #[must_use]
    pub fn ballot_of_code(&self, code: BallotCode) -> Option<(BallotHash, Position)> {
        let hashes = Some(code.hashes()).filter(|hashes| self.ballots.may_contain(hashes.start()))?;
        self.ballots.first_from(hashes.start()).filter(|(hash, _)| hashes.contains(hash))
    }

    /// Finds a code that two ballots share, in linear time.
    pub(crate) fn shared_code(&self) -> Option<BallotCode> {
        let mut last = None;
        self.ballots.iter().map(|(hash, _)| hash.ballot_code()).find(|code| last.replace(*code) == Some(*code))
    }

    /// Returns the position of an entry other than a cast ballot.
    #[must_use]
    pub fn entry_position(&self, entry: EntryHash) -> Option<Position> {
        self.entries.get(&entry)
    }

    /// The running tally, or `None` in a sealed election until the sums are decrypted, or its paper is counted alone.
    /// The gateway decides who may see it.
    #[must_use]
    pub fn tally(&self) -> Option<&ElectionTally> {
        let closed =
            self.definition.secrecy.trustees().is_some() && self.sealed.as_ref().is_none_or(|sealed| sealed.decryption().is_none());
        (!closed || self.needs_no_decryption()).then_some(&self.tally)
    }

    /// Height of the block that closed it.
    #[must_use]
    pub const fn closed_height(&self) -> Option<Height> {
        self.closed_height
    }

    /// The seed for drawing lots: the hash of the closing block, available from the next block.
    #[must_use]
    pub const fn lot_seed(&self) -> Option<Digest> {
        self.lot_seed
    }

    /// The certified report, from the tallied phase on.
    #[must_use]
    pub const fn report(&self) -> Option<&Arc<ElectionReport>> {
        self.report.as_ref()
    }

    /// The rounds of the certified count, per contest. Empty before the tallied phase.
    #[must_use]
    pub fn outcomes(&self) -> &[Outcome] {
        &self.outcomes
    }
}
