//! Casts many ballots concurrently.
//!
//! Each ballot retries on its own, so a gateway restart only costs time. The first permanent failure ends the import. Ballots in
//! flight are then dropped, and the next run resends them.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures_util::stream::{self, StreamExt as _};
use tokio::time::Instant;
use voting_client::Notice;
use voting_client::api::ParsedElection;
use voting_client::error::CastError;
use voting_client::voter::{BallotSealer, Caster};
use voting_core::ballot::{Ballot, Selection, SignedBallot};
use voting_core::crypto::SigningKey;

use crate::error::{ImportError, Result};
use crate::journal::{Journal, Line};
use crate::progress::Progress;

/// The number of ballots that this run cast, and the time it took.
#[derive(Default)]
pub(crate) struct CastStats {
    pub(crate) ballots: u64,
    pub(crate) time: Duration,
}

/// Casts ballots in one open election.
pub(crate) struct Casting<'a> {
    pub(crate) caster: Caster<'a>,
    pub(crate) election: &'a ParsedElection,
    pub(crate) sealer: Option<BallotSealer>,
    pub(crate) in_flight: usize,
    pub(crate) report: &'a (dyn Fn(Progress<'_>) + Sync),
}

impl Casting<'_> {
    /// Casts every ballot that is not recorded yet.
    pub(crate) async fn cast_all(&self, selections: &[Selection], journal: &mut Journal) -> Result<CastStats> {
        let mut missing: Vec<usize> = (0..selections.len()).filter(|ballot| !journal.has(*ballot as u64)).collect();
        // Keys are random, and the file's order may be that of a member list.
        missing.sort_by_cached_key(|ballot| journal.keys().of(*ballot as u64).public());
        (self.report)(Progress::Casting { recorded: journal.recorded() });
        let (started, ballots) = (Instant::now(), missing.len() as u64);
        let (keys, resent) = (&journal.keys().clone(), &AtomicU64::new(0));
        let send = |at: usize| async move { (at as u64, self.cast(at as u64, &keys.of(at as u64), &selections[at], resent).await) };
        let mut sent = stream::iter(missing).map(send).buffer_unordered(self.in_flight);
        let recording = async {
            while let Some((ballot, outcome)) = sent.next().await {
                let line = outcome.map_err(|error| explain(ballot, error, journal))?;
                journal.add(line)?;
                (self.report)(Progress::Advanced(1));
            }
            Ok(CastStats { ballots, time: started.elapsed() })
        };
        let outcome = recording.await;
        (self.report)(Progress::Finished { resent: resent.load(Ordering::Relaxed) });
        journal.sync()?;
        outcome
    }

    async fn cast(&self, number: u64, key: &SigningKey, selection: &Selection, resent: &AtomicU64) -> Result<Line, CastError> {
        let ballot = self.sign(key, selection)?;
        let on_delay = |notice: Notice<'_>| {
            if let Notice::Resending(reason) = notice {
                (self.report)(Progress::Resending { times: resent.fetch_add(1, Ordering::Relaxed) + 1, reason });
            }
        };
        let recorded = self.caster.cast(&ballot, on_delay).await?.recorded;
        Ok(Line { ballot: number, hash: ballot.hash(), height: recorded.height.0, index: recorded.index })
    }

    /// Signs a ballot. Every run produces the same bytes, so resending is safe.
    fn sign(&self, key: &SigningKey, selection: &Selection) -> voting_client::Result<SignedBallot> {
        let (election, selections) = (self.election, vec![selection.clone()]);
        Ok(match &self.sealer {
            Some(sealer) => sealer.seal_deterministically(key, 1, &selections)?.cast(key),
            None => {
                Ballot { election: election.id, context: election.context, voter: key.public(), sequence: 1, selections }.sign(key)
            }
        })
    }
}

fn explain(ballot: u64, error: CastError, journal: &Journal) -> ImportError {
    match error {
        CastError::Local(error) => error.into(),
        CastError::BadReceipt { reason, bytes } => {
            ImportError::BadReceipt { ballot, reason, evidence: journal.keep_evidence(ballot, &bytes) }
        }
        error => ImportError::Ballot { ballot, error },
    }
}
