//! The offline verifier, which recomputes every claim in a bundle.
//!
//! ```text
//!  bundle ──frame──▶ structure ──batch──▶ signatures (in parallel) ──▶ replay, block by block ──▶ final checks
//!                    parents, payload     certificates, entries       the ledger's own rules     digest, recount
//! ```
//!
//! Each [`Check`] has a number, a stable code and a title. Verification stops at the first error and reports its location. A
//! [`Summary`] exists only if every check passed, so an invalid bundle never yields a result.
//!
//! Only the genesis, which names the authorities, is trusted. Pin its digest in [`Options::genesis`]; otherwise the bundle could
//! describe any network. Even a dishonest quorum cannot produce a valid bundle in which a ballot breaks the rules, is missing
//! from its election's digest, or is counted wrongly.
//!
//! A bundle cannot show what a server lost before it was restored. [`Findings`] lists the restores that the election records, and
//! its [breaches](crate::state::Breach).
//!
//! Checks 2–4, 8, 9, 12, 13 and 15 apply only to sealed elections.

mod check;
mod findings;
mod follower;
mod recount;
mod replay;
mod result;
mod sealed;
mod sealed_history;
mod signatures;
pub(crate) mod verified;
mod votes;

use std::io;
use std::sync::Arc;

use serde::Serialize;

pub use check::{Check, CheckResult, Failure, Location, Outcome};
pub use findings::Findings;
pub use follower::Follower;

use crate::bundle::{BundleReader, Manifest, ReadBundleError};
use crate::election::Phase;
use crate::ids::{BallotHash, BlockHash, ChainId, Digest, ElectionId, Height, PartitionId};
use crate::records::Disk;
use crate::seams::Scratch;
use crate::state::{ElectionState, LedgerState, Position, RollExtension, Withdrawal};
use crate::tally::ElectionReport;
use crate::time::Timestamp;

/// Trusted inputs and resources for a verification.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// Digest of the trusted genesis. With `None`, the bundle's own genesis is accepted and reported.
    pub genesis: Option<Digest>,
    /// Blocks known from elsewhere, such as receipts and earlier bundles: this bundle must contain them.
    pub known: Vec<KnownBlock>,
    /// Ballots to look up. A missing one is not a failure; see [`Summary::ballots`].
    pub ballots: Vec<BallotHash>,
    /// Fresh and secret randomness, with which signatures and the proofs of sealed ballots are verified in batches. Without it they
    /// are verified one by one, which takes more than twice as long.
    pub randomness: Option<[u8; 32]>,
    /// Disk storage for large elections. With `None`, the verifier needs up to a kilobyte of memory per voter.
    pub scratch: Option<Arc<dyn Scratch>>,
}

/// A block known from an independent source, such as a receipt.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct KnownBlock {
    /// Its height.
    pub height: Height,
    /// Its hash.
    pub hash: BlockHash,
}

/// The progress of a verification.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Progress {
    /// Bytes read.
    pub bytes: u64,
    /// Blocks replayed.
    pub blocks: u64,
    /// Entries of the election replayed.
    pub entries: u64,
}

/// Runs jobs `0..n`, each once, in any order and on any number of threads, and returns when all are
/// done. With rayon: `|n, job| (0..n).into_par_iter().for_each(|i| job(i))`.
pub type Runner<'a> = dyn Fn(usize, &(dyn Fn(usize) + Sync)) + 'a;

/// Runs jobs one after the other.
pub fn one_by_one(jobs: usize, job: &(dyn Fn(usize) + Sync)) {
    (0..jobs).for_each(job);
}

/// The outcome of a verification.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Report {
    /// Every check in the order of the list.
    pub checks: Vec<CheckResult>,
    /// The verified facts, if every check passed.
    pub summary: Option<Summary>,
    /// The first error, if any.
    pub failure: Option<Failure>,
}

impl Report {
    /// Whether the bundle is valid.
    #[must_use]
    pub const fn holds(&self) -> bool {
        self.failure.is_none()
    }
}

/// The facts that a valid bundle proves. [`Findings`] adds the restores of the ledger.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Summary {
    /// Name of the network.
    pub network: String,
    /// Digest of its genesis.
    pub genesis: Digest,
    /// Whether the caller supplied that digest in [`Options::genesis`].
    pub genesis_pinned: bool,
    /// The chain.
    pub chain: ChainId,
    /// The chain's partition.
    pub partition: PartitionId,
    /// Number of partitions in the network. The election has one bundle for each.
    pub partitions: u16,
    /// Everyone who was an authority from the first block to the last, and how often each signed.
    pub authorities: Vec<AuthoritySummary>,
    /// Number of the epoch of the last block: how often the authorities had changed.
    pub epoch: u32,
    /// Authorities that make a quorum, at the last block.
    pub quorum: u16,
    /// Height of the first block.
    pub first_height: Height,
    /// The last block.
    pub last: KnownBlock,
    /// Time of the last block.
    pub last_timestamp: Timestamp,
    /// Root of the chain's state after it.
    pub state_root: Digest,
    /// The election.
    pub election: ElectionId,
    /// Its title.
    pub title: String,
    /// The election's phase.
    pub phase: Phase,
    /// Why it was cancelled, if it was.
    pub cancel_reason: Option<String>,
    /// Additions to the roll after the election was scheduled.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub roll_extensions: Vec<RollExtension>,
    /// Options withdrawn after the election was scheduled.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub withdrawals: Vec<Withdrawal>,
    /// The number of items of each kind in the bundle.
    pub counts: Manifest,
    /// The result, recounted; once the election is tallied.
    pub report: Option<ElectionReport>,
    /// Digest of that report.
    pub report_digest: Option<Digest>,
    /// The findings for [`Options::ballots`].
    pub ballots: Vec<BallotFinding>,
}

/// One authority in a bundle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AuthoritySummary {
    /// Its name.
    pub name: String,
    /// Fingerprint of its key, for people to compare.
    pub fingerprint: String,
    /// Certificates in the bundle that it signed.
    pub signatures: u64,
}

/// The result of looking up a ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct BallotFinding {
    /// The ballot.
    pub ballot: BallotHash,
    /// Its position, if it is recorded.
    pub position: Option<Position>,
    /// Whether it is the one that counts for its voter.
    pub counts: bool,
}

/// Verifies a bundle on this thread.
#[must_use]
pub fn verify(input: impl io::Read, options: &Options) -> Report {
    verify_with(input, options, &one_by_one, &mut |_| {})
}

/// Verifies a bundle, checking signatures and proofs on `runner`. Calls `progress` after each batch.
#[must_use]
pub fn verify_with(input: impl io::Read, options: &Options, runner: &Runner<'_>, progress: &mut dyn FnMut(Progress)) -> Report {
    verify_election(input, options, runner, progress).0
}

/// Like [`verify_with`], but also returns the replayed election if every check passed. Trustees take the sums to decrypt from it.
#[must_use]
pub fn verify_election(
    input: impl io::Read,
    options: &Options,
    runner: &Runner<'_>,
    progress: &mut dyn FnMut(Progress),
) -> (Report, Option<Arc<ElectionState>>) {
    let (report, election, _) = verify_meeting(input, options, runner, progress);
    (report, election)
}

/// Like [`verify_election`], but also returns the replayed votes if the election is a meeting. The meeting itself has its
/// [proceedings](ElectionState::proceedings).
#[must_use]
pub fn verify_meeting(
    input: impl io::Read,
    options: &Options,
    runner: &Runner<'_>,
    progress: &mut dyn FnMut(Progress),
) -> (Report, Option<Arc<ElectionState>>, Vec<Arc<ElectionState>>) {
    let (report, state) = verify_ledger(input, options, runner, progress);
    let election = report.summary.as_ref().zip(state.as_ref()).and_then(|(summary, state)| state.election(summary.election));
    let votes = election.zip(state.as_ref()).map(|(meeting, state)| state.votes_of(meeting).cloned().collect());
    let election = election.cloned();
    (report, election, votes.unwrap_or_default())
}

/// Like [`verify_meeting`], but returns the whole state. For the crates of this workspace only.
#[doc(hidden)]
#[must_use]
pub fn verify_ledger(
    input: impl io::Read,
    options: &Options,
    runner: &Runner<'_>,
    progress: &mut dyn FnMut(Progress),
) -> (Report, Option<LedgerState>) {
    let mut checklist = check::Checklist::default();
    let disk = options.scratch.clone().map(Disk::in_place);
    let outcome = run(input, options, disk.clone(), runner, progress, &mut checklist);
    let fault = disk.as_ref().and_then(Disk::fault);
    let fault = fault.map(|fault| Failure::of_machine(Location::START, format!("the scratch disk failed: {fault}")));
    match fault.map_or(outcome, Err) {
        Ok(Verified { summary, state, .. }) => {
            (Report { checks: checklist.results(None), summary: Some(summary), failure: None }, Some(state))
        }
        Err(failure) => (Report { checks: checklist.results(Some(&failure)), summary: None, failure: Some(failure) }, None),
    }
}

/// What a bundle that passed every check gives.
struct Verified {
    summary: Summary,
    election: Arc<ElectionState>,
    state: LedgerState,
}

fn read_failure(at: Location, error: &ReadBundleError) -> Failure {
    if matches!(error, ReadBundleError::Io(_)) { Failure::of_machine(at, error) } else { Failure::new(Check::Format, at, error) }
}

fn run(
    input: impl io::Read,
    options: &Options,
    disk: Option<Disk>,
    runner: &Runner<'_>,
    progress: &mut dyn FnMut(Progress),
    checklist: &mut check::Checklist,
) -> Result<Verified, Failure> {
    let mut reader = BundleReader::open(input).map_err(|error| read_failure(Location::START, &error))?;
    let mut replay = replay::Replay::begin(reader.opening(), options, disk)?;
    checklist.pass(Check::Genesis);
    loop {
        let at = reader.offset();
        let accepted = match reader.next_block() {
            Ok(None) => break,
            Ok(Some(block)) => replay.accept(block, at),
            Err(error) => Err(read_failure(Location::byte(reader.offset()), &error)),
        };
        if let Err(failure) = accepted {
            replay.flush(runner)?; // errors in earlier blocks are reported first
            return Err(failure);
        }
        if replay.batch_is_full() {
            replay.advance(runner)?;
            progress(replay.progress(reader.offset()));
        }
    }
    replay.flush(runner)?;
    progress(replay.progress(reader.offset()));
    checklist.pass_all(&Check::STREAMED);
    let at = reader.offset();
    let closing = reader.closing().ok_or_else(|| Failure::new(Check::Format, Location::byte(at), "there is no closing frame"))?;
    result::finish(replay, (closing, reader.format()), options, runner, checklist, at)
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use super::*;
    use crate::bundle::BundleWriter;
    use crate::entry::Entry;
    use crate::epoch::Genesis;
    use crate::testing::chain::key;
    use crate::testing::{TestChain, ballot, definition};

    fn finished() -> (TestChain, ElectionId, Vec<BallotHash>) {
        let mut chain = TestChain::new(4);
        let election = definition(3, &["Ada", "Bob"]);
        chain.open_election(&election, 6).unwrap();
        let ballots: Vec<_> = (0..5).map(|n| ballot(chain.chain(), &election, &key(n), &[u16::from(n > 1)])).collect();
        chain.append(&ballots.iter().cloned().map(Entry::Cast).collect::<Vec<_>>()).unwrap();
        chain.finish_election(election.id).unwrap();
        (chain, election.id, ballots.iter().map(crate::ballot::SignedBallot::hash).collect())
    }

    fn export(chain: &TestChain, election: ElectionId) -> Vec<u8> {
        let mut writer = BundleWriter::begin(Vec::new(), &chain.genesis, PartitionId(0), &[], election).unwrap();
        chain.blocks.iter().for_each(|block| writer.block(block).unwrap());
        writer.finish(&chain.state).unwrap()
    }

    fn digest(genesis: &Genesis) -> Digest {
        crate::codec::Canonical::digest(genesis)
    }

    #[test]
    fn an_honest_bundle_passes_every_check() {
        let (chain, election, ballots) = finished();
        let block = &chain.blocks[2].block;
        let options = Options {
            genesis: Some(digest(&chain.genesis)),
            known: vec![KnownBlock { height: block.header.height, hash: block.hash() }],
            ballots: vec![ballots[4], BallotHash([7; 32])],
            ..Options::default()
        };
        let report = verify(export(&chain, election).as_slice(), &options);
        assert_eq!(report.failure, None);
        let open = report.checks.iter().filter(|check| check.outcome != Outcome::Passed);
        let open: Vec<_> = open.map(|check| (check.code, check.outcome)).collect();
        let sealed = ["ceremony", "election_key", "election_hash", "ranges", "limits", "aggregates", "decryptions", "challenges"];
        assert_eq!(open, sealed.map(|code| (code, Outcome::NotApplicable)));
        let summary = report.summary.unwrap();
        assert_eq!((summary.phase, summary.counts.ballots, summary.counts.voted), (Phase::Published, 5, 5));
        assert_eq!(summary.report.unwrap().contests[0].options[0].name, "Bob");
        assert_eq!(summary.authorities.iter().map(|a| a.signatures).collect::<Vec<_>>(), [10, 10, 10, 0]);
        assert!(summary.ballots[0].counts && summary.ballots[0].position.is_some());
        assert!(!summary.ballots[1].counts && summary.ballots[1].position.is_none());
    }

    #[test]
    fn what_is_not_there_yet_is_not_applicable() {
        let mut chain = TestChain::new(4);
        let election = definition(3, &["Ada", "Bob"]);
        chain.open_election(&election, 2).unwrap();
        let report = verify(export(&chain, election.id).as_slice(), &Options::default());
        assert!(report.holds());
        let skipped = report.checks.iter().filter(|check| check.outcome == Outcome::NotApplicable).map(|check| check.code);
        let of_results = ["labels", "totals", "extends", "recount"];
        assert_eq!(skipped.filter(|code| of_results.contains(code)).collect::<Vec<_>>(), of_results);
        assert_eq!(report.summary.unwrap().phase, Phase::Open);
    }

    #[test]
    fn the_genesis_can_be_pinned() {
        let (chain, election, _) = finished();
        let options = Options { genesis: Some(Digest([1; 32])), ..Options::default() };
        let report = verify(export(&chain, election).as_slice(), &options);
        assert_eq!(report.failure.unwrap().check, Check::Genesis);
        assert_eq!(report.summary, None);
    }

    #[test]
    fn known_blocks_must_be_there() {
        let (chain, election, _) = finished();
        let bytes = export(&chain, election);
        let last = chain.blocks.last().unwrap();
        let known = |height, hash| Options { known: vec![KnownBlock { height, hash }], ..Options::default() };
        let failed = |options: &Options| verify(bytes.as_slice(), options).failure.map(|failure| failure.check);
        assert_eq!(failed(&known(last.block.header.height, last.block.hash())), None);
        assert_eq!(failed(&known(last.block.header.height, BlockHash([1; 32]))), Some(Check::Extends));
        assert_eq!(failed(&known(last.block.header.height.next(), BlockHash([1; 32]))), Some(Check::Extends));
        assert_eq!(failed(&known(Height(0), BlockHash::GENESIS)), None);
        assert_eq!(failed(&known(Height(0), BlockHash([1; 32]))), Some(Check::Extends));
    }

    #[test]
    fn jobs_may_run_in_any_order_but_none_may_be_left_out() {
        let (chain, election, _) = finished();
        let bytes = export(&chain, election);
        let ran = Mutex::new(0);
        let threaded = |jobs: usize, job: &(dyn Fn(usize) + Sync)| {
            std::thread::scope(|scope| {
                for index in (0..jobs).rev() {
                    let ran = &ran;
                    scope.spawn(move || {
                        job(index);
                        *ran.lock().unwrap() += 1;
                    });
                }
            });
        };
        let mut last = Progress::default();
        let report = verify_with(bytes.as_slice(), &Options::default(), &threaded, &mut |progress| last = progress);
        assert!(report.holds());
        assert_eq!(*ran.lock().unwrap(), 10 + 14, "ten certificates, eight acts, one certification, five ballots");
        assert_eq!(last, Progress { bytes: bytes.len() as u64, blocks: 10, entries: 14 });
        let lazy = |jobs: usize, job: &(dyn Fn(usize) + Sync)| (1..jobs).for_each(job);
        assert!(!verify_with(bytes.as_slice(), &Options::default(), &lazy, &mut |_| {}).holds());
    }

    #[test]
    fn a_report_reads_well_as_json() {
        let (chain, election, _) = finished();
        let mut bytes = export(&chain, election);
        bytes.pop();
        let json = serde_json::to_value(verify(bytes.as_slice(), &Options::default())).unwrap();
        assert_eq!(json["failure"]["code"], "format");
        assert_eq!(json["checks"][0]["outcome"], "failed");
        assert_eq!(json["checks"][5]["number"], 5);
        assert_eq!(json["summary"], serde_json::Value::Null);
    }
}
