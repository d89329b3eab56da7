//! Exporting an election as a bundle, and recounting it.
//!
//! A bundle holds every act, certification and ballot of one election, with the authorities' signatures. Verifying it replays the
//! election, so its result rests on no server's word. A meeting's bundle holds all its votes, which have none of their own.

mod origins;
mod review;

use std::io::{self, BufReader, Seek as _, Write as _};
use std::sync::Arc;

use http::Method;
use rayon::iter::{IntoParallelIterator as _, ParallelIterator as _};
use voting_core::state::{ElectionState, LedgerState};
use voting_core::verify::{Options, Progress, Report, Summary, verify_ledger};
use voting_core::{Canonical as _, Digest, ElectionId};

pub use self::review::{Contradiction, ContradictionKind};
#[doc(hidden)]
pub use self::review::{MeetingRecord, wording_of};
use crate::client::{Client, Download};
use crate::error::{Result, StorageError, TrustError};
use crate::system::random_seed;

/// A large buffer suits bundles, which are read once, sequentially.
const BUFFER_BYTES: usize = 1 << 20;

/// Where a bundle ends.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Extent {
    /// Soon after the result, if the election is over. Such a bundle does not grow with the ledger.
    #[default]
    Election,
    /// At the newest block.
    NewestBlock,
}

/// An election that was replayed from its bundle, and passed every check.
#[derive(Debug, Clone)]
pub struct VerifiedElection {
    summary: Summary,
    state: Arc<ElectionState>,
    votes: Vec<Arc<ElectionState>>,
}

/// The outcome of [`replay`].
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Replay {
    /// The checks, and what they prove.
    pub report: Report,
    /// The election or meeting, if all checks pass.
    pub election: Option<Arc<ElectionState>>,
    /// A meeting's votes, in the order in which they were set up.
    pub votes: Vec<Arc<ElectionState>>,
    /// The ledger's state that has them. For the crates of this workspace only.
    #[doc(hidden)]
    pub state: Option<LedgerState>,
}

impl Client {
    /// Starts downloading an election's bundle. Nothing is verified.
    pub async fn export(&self, election: ElectionId, extent: Extent) -> Result<Download> {
        let query = if extent == Extent::Election { "?short=true" } else { "" };
        self.request(Method::GET, format!("/elections/{election}/bundle{query}")).download().await
    }

    /// Downloads an election's bundle to a temporary file, and verifies it against the trusted genesis on all cores.
    ///
    /// This needs up to a kilobyte of memory per voter. For less, save the [`Self::export`], and [`verify`] it with a scratch disk.
    pub async fn audit(&self, election: ElectionId) -> Result<VerifiedElection> {
        self.audit_with(election, "short=true").await
    }

    /// Like [`Self::audit`], to check the roll. Until its first ballot, this also works for an open election whose results are hidden.
    pub async fn audit_roll(&self, election: ElectionId) -> Result<VerifiedElection> {
        self.audit_with(election, "short=true&for_roll=true").await
    }

    async fn audit_with(&self, election: ElectionId, query: &str) -> Result<VerifiedElection> {
        let genesis = self.genesis().await?.digest();
        let download = self.request(Method::GET, format!("/elections/{election}/bundle?{query}")).download().await?;
        audit_download(download, genesis, election).await
    }
}

/// Saves a bundle to a temporary file, and verifies it against the genesis with this digest.
pub(crate) async fn audit_download(mut download: Download, genesis: Digest, election: ElectionId) -> Result<VerifiedElection> {
    let options = Options { genesis: Some(genesis), ..Options::default() };
    let cannot = |error| StorageError::io("write", std::env::temp_dir(), error);
    let mut file = tempfile::tempfile().map_err(cannot)?;
    while let Some(piece) = download.chunk().await? {
        file.write_all(&piece).map_err(cannot)?;
    }
    file.rewind().map_err(cannot)?;
    let verifying = tokio::task::spawn_blocking(move || replay(file, options, |_| ()));
    verifying.await.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic()))?.accept(election)
}

impl Replay {
    /// Lists what a meeting's own bundle contradicts. It is empty for any other election, and if a check failed.
    #[must_use]
    pub fn contradictions(&self) -> Vec<Contradiction> {
        self.election.as_deref().map(|meeting| contradictions_of(meeting, &self.votes)).unwrap_or_default()
    }

    /// Returns the election, meeting or vote with this id, if every check has passed and the bundle holds it.
    pub fn accept(self, id: ElectionId) -> Result<VerifiedElection> {
        let Self { report, election, votes, .. } = self;
        let Some((meeting, vote)) = election.clone().zip(votes.iter().find(|vote| vote.id() == id).cloned()) else {
            return Ok(VerifiedElection { votes, ..VerifiedElection::new(id, report, election)? });
        };
        let summary = Summary {
            election: id,
            title: vote.definition().title.clone(),
            phase: vote.phase(),
            cancel_reason: vote.cancel_reason().map(str::to_owned),
            withdrawals: vote.withdrawals().to_vec(),
            report: vote.report().map(|report| (**report).clone()),
            report_digest: vote.report().map(|report| report.digest()),
            ..VerifiedElection::new(meeting.id(), report, Some(meeting))?.summary
        };
        Ok(VerifiedElection { summary, state: vote, votes: Vec::new() })
    }
}

impl VerifiedElection {
    /// Accepts the outcome of [`verify`], if every check has passed and the bundle is that of `election`.
    pub fn new(election: ElectionId, report: Report, state: Option<Arc<ElectionState>>) -> Result<Self> {
        if let Some(failure) = report.failure {
            return Err(TrustError::Bundle(Box::new(failure)).into());
        }
        let (summary, state) = report.summary.zip(state.filter(|state| state.id() == election)).ok_or(TrustError::OtherBundle)?;
        Ok(Self { summary, state, votes: Vec::new() })
    }

    /// The facts that the bundle proves. Its `report` is the recounted result, once the election is tallied. The `counts`
    /// of a vote are those of its meeting.
    #[must_use]
    pub const fn summary(&self) -> &Summary {
        &self.summary
    }

    /// The election as the ledger has it at the end of the bundle.
    #[must_use]
    pub fn state(&self) -> &ElectionState {
        &self.state
    }

    /// The votes of a meeting, each with its recounted [report](ElectionState::report).
    #[must_use]
    pub fn votes(&self) -> &[Arc<ElectionState>] {
        &self.votes
    }

    /// Lists what a meeting's own bundle contradicts. Ask the meeting: it is empty for one of its votes, as for any other election.
    #[must_use]
    pub fn contradictions(&self) -> Vec<Contradiction> {
        contradictions_of(&self.state, &self.votes)
    }
}

fn contradictions_of(meeting: &ElectionState, votes: &[Arc<ElectionState>]) -> Vec<Contradiction> {
    MeetingRecord::new(meeting, votes.iter().map(Arc::as_ref)).contradictions()
}

/// Verifies a bundle on all cores, and blocks meanwhile. Also returns the replayed election if all checks pass.
pub fn verify(
    bundle: impl io::Read,
    options: Options,
    progress: impl FnMut(Progress),
) -> Result<(Report, Option<Arc<ElectionState>>)> {
    replay(bundle, options, progress).map(|Replay { report, election, .. }| (report, election))
}

/// Like [`verify`], but also returns the votes of a meeting.
pub fn replay(bundle: impl io::Read, options: Options, mut progress: impl FnMut(Progress)) -> Result<Replay> {
    let options = Options { randomness: Some(*random_seed()?), ..options };
    let all_cores = |jobs: usize, job: &(dyn Fn(usize) + Sync)| (0..jobs).into_par_iter().for_each(job);
    let bundle = BufReader::with_capacity(BUFFER_BYTES, bundle);
    let (report, state) = verify_ledger(bundle, &options, &all_cores, &mut progress);
    let mut replay = Replay { report, election: None, votes: Vec::new(), state };
    if let Some((summary, state)) = replay.report.summary.as_ref().zip(replay.state.as_ref())
        && let Some(election) = state.election(summary.election)
    {
        replay.votes = state.votes_of(election).cloned().collect();
        replay.election = Some(Arc::clone(election));
    }
    Ok(replay)
}
