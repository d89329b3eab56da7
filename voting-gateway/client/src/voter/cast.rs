//! Sending a signed ballot until its outcome is known.
//!
//! ```text
//!            ┌──────────── resend the same bytes ◀──────────┐
//!            ▼                                              │
//!  PUT /votes/{election} ── 200, 201 ──▶ receipt ── verify ──▶ recorded
//!            ├── 202 ──▶ GET /ballots/{hash} until final, refused or unknown ─┤
//!            ├── lost, unreachable, 429, 5xx ── wait ───────┘
//!            └── 4xx ── is an earlier copy recorded? ── no ──▶ refused
//! ```
//!
//! Resending is harmless: a ballot's identity is the hash of its content, and the same bytes get the same
//! receipt. The request carries a session only if it also asks for the key to be certified. A receipt
//! counts only after it was verified here against the pinned genesis.

use std::time::Duration;

use http::{Method, StatusCode};
use tokio::time::{Instant, sleep};
use voting_api::full::{BallotStatus, ReceiptModel};
use voting_api::{BallotStage, CastBallot, ProblemBody};
use voting_core::BallotHash;
use voting_core::ballot::SignedBallot;
use voting_core::receipt::{Receipt, VerifiedReceipt};

use crate::client::Response;
use crate::error::{CastError, Error};
use crate::notice::Notice;
use crate::problem::Problem;
use crate::system::jittered;
use crate::trust::ProofVerifier;

/// Delay before the first retry.
const BACKOFF_MIN: Duration = Duration::from_millis(150);
/// Longest delay between retries, so that a restarted server is noticed soon.
const BACKOFF_MAX: Duration = Duration::from_secs(5);
/// Upper limit for `Retry-After`: a longer wait would look like a hang.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(60);
/// Interval for polling a pending ballot.
const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// A ballot that is pending for this long is worth a word. Most are recorded within a second.
const PENDING_NOTICE: Duration = Duration::from_secs(2);

/// A recorded ballot.
#[derive(Debug, Clone)]
pub struct RecordedBallot {
    /// The proof.
    pub receipt: Receipt,
    /// The facts that the receipt proves.
    pub recorded: VerifiedReceipt,
}

/// Sends ballots that were signed elsewhere. It stores nothing: keep each ballot until its outcome is known.
#[derive(Debug, Clone, Copy)]
pub struct Caster<'a> {
    /// Verifies the receipts. Its client sends the ballots.
    pub trusted: &'a ProofVerifier,
    /// How long to wait for a ballot's outcome.
    pub timeout: Duration,
}

/// What the gateway knows of a ballot's key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Key {
    Certified,
    /// The voter has no key there. This one is certified together with the ballot, which saves a round of consensus.
    First,
}

/// Why one attempt brought no receipt.
enum Setback {
    Final(CastError),
    Retry { reason: String, wait: Option<Duration>, sent: bool },
}

impl Caster<'_> {
    /// Sends a ballot until its outcome is known. Calls `on_delay` with [`Notice::Resending`] and [`Notice::Pending`].
    pub async fn cast(&self, ballot: &SignedBallot, on_delay: impl Fn(Notice<'_>)) -> Result<RecordedBallot, CastError> {
        self.cast_with(ballot, Key::Certified, on_delay).await
    }

    pub(super) async fn cast_with(
        &self,
        ballot: &SignedBallot,
        key: Key,
        on_delay: impl Fn(Notice<'_>),
    ) -> Result<RecordedBallot, CastError> {
        let deadline = Instant::now() + self.timeout;
        let mut backoff = BACKOFF_MIN;
        let mut any_sent = false;
        loop {
            let (reason, wait) = match self.attempt(ballot, key, deadline, &on_delay).await {
                Ok(response) => return self.verify_receipt(ballot, &response).await,
                Err(Setback::Final(error)) => return Err(error),
                Err(Setback::Retry { reason, wait, sent }) => {
                    any_sent |= sent;
                    (reason, wait.unwrap_or_else(|| jittered(backoff)))
                }
            };
            backoff = (backoff * 2).min(BACKOFF_MAX);
            // All of the wait counts: a server that asks for more than is left would only refuse again.
            if wait >= deadline.saturating_duration_since(Instant::now()) {
                return Err(CastError::Unknown { reason, sent: any_sent });
            }
            on_delay(Notice::Resending(&reason));
            sleep(wait.min(RETRY_AFTER_MAX)).await;
        }
    }

    /// Sends the ballot once, and returns the response that holds its receipt.
    async fn attempt(
        &self,
        ballot: &SignedBallot,
        key: Key,
        deadline: Instant,
        on_delay: &impl Fn(Notice<'_>),
    ) -> Result<Response, Setback> {
        let (path, hash) = (format!("/votes/{}", ballot.ballot.election), ballot.hash());
        let request = match key {
            Key::Certified => self.trusted.client().anonymous(Method::PUT, path),
            Key::First => self.trusted.client().request(Method::PUT, format!("{path}?certify=true")),
        };
        let problem = match request.json(&CastBallot::from(ballot)).send_once().await {
            Ok(response) if response.status == StatusCode::ACCEPTED => return self.await_final(hash, deadline, on_delay).await,
            Ok(response) => return Ok(response),
            Err(Error::Refused(problem)) if problem.is_busy() => {
                return Err(Setback::Retry {
                    reason: describe(&problem),
                    wait: problem.retry_after,
                    sent: problem.may_take_effect(),
                });
            }
            Err(Error::Refused(problem)) if problem.status < 500 => problem,
            Err(Error::Unreachable { reason, .. }) => return Err(Setback::Retry { reason, wait: None, sent: false }),
            Err(error) => return Err(error.into()),
        };
        // A copy sent earlier may have been recorded although this one is refused.
        let is_same = problem.ballot_hash.as_ref().and_then(|first| first.parse().ok()) == Some(hash);
        match self.fetch_status(hash).await?.0 {
            BallotStage::Final => self.fetch_receipt(hash).await,
            BallotStage::Pending => self.await_final(hash, deadline, on_delay).await,
            _ if is_same => Err(Setback::retry("the receipt is not there yet")),
            _ => Err(Setback::Final(CastError::Refused(problem))),
        }
    }

    async fn await_final(&self, hash: BallotHash, deadline: Instant, on_delay: &impl Fn(Notice<'_>)) -> Result<Response, Setback> {
        let mut notice_at = Some(Instant::now() + PENDING_NOTICE);
        while Instant::now() < deadline {
            sleep(POLL_INTERVAL).await;
            match self.fetch_status(hash).await? {
                (BallotStage::Final, _) => return self.fetch_receipt(hash).await,
                (BallotStage::Pending, _) => {
                    if notice_at.take_if(|at| *at <= Instant::now()).is_some() {
                        on_delay(Notice::Pending);
                    }
                }
                (BallotStage::Unknown, _) => return Err(Setback::retry("the server lost the ballot before it was recorded")),
                (BallotStage::Refused, status) => return Err(Setback::Final(CastError::Refused(Box::new(late_refusal(status))))),
            }
        }
        Err(Setback::Final(CastError::Pending))
    }

    async fn fetch_status(&self, hash: BallotHash) -> Result<(BallotStage, BallotStatus), Error> {
        let status: BallotStatus = self.get(format!("/ballots/{hash}")).await?.json()?;
        Ok((status.stage()?, status))
    }

    async fn fetch_receipt(&self, hash: BallotHash) -> Result<Response, Setback> {
        Ok(self.get(format!("/ballots/{hash}/receipt")).await?)
    }

    async fn get(&self, path: String) -> Result<Response, Error> {
        self.trusted.client().anonymous(Method::GET, path).send_once().await
    }

    async fn verify_receipt(&self, ballot: &SignedBallot, response: &Response) -> Result<RecordedBallot, CastError> {
        let bad = |reason: String| CastError::BadReceipt { reason, bytes: response.bytes.clone() };
        let model: ReceiptModel = serde_json::from_slice(&response.bytes).map_err(|error| bad(error.to_string()))?;
        let receipt = model.receipt().map_err(|error| bad(error.to_string()))?;
        let recorded = self.trusted.verify_receipt(&receipt, ballot).await.map_err(bad)?;
        Ok(RecordedBallot { receipt, recorded })
    }
}

impl Setback {
    /// Another attempt, after one whose ballot may have arrived.
    fn retry(reason: impl Into<String>) -> Self {
        Self::Retry { reason: reason.into(), wait: None, sent: true }
    }
}

/// Treats every error as temporary, except one of this machine.
impl From<Error> for Setback {
    fn from(error: Error) -> Self {
        match error {
            Error::Unreachable { reason, .. } | Error::Lost { reason, .. } | Error::Malformed { reason, .. } => Self::retry(reason),
            Error::Refused(problem) => Self::retry(describe(&problem)),
            error => Self::Final(error.into()),
        }
    }
}

/// The refusal of a ballot that the gateway had accepted.
fn late_refusal(BallotStatus { reason_code, reason, .. }: BallotStatus) -> Problem {
    Problem::from(ProblemBody {
        status: 422,
        code: reason_code.unwrap_or_else(|| "refused".to_owned()),
        detail: reason.unwrap_or_else(|| "this ballot breaks the ledger's rules".to_owned()),
        ..ProblemBody::default()
    })
}

fn describe(problem: &Problem) -> String {
    format!("the server answers {}: {}", problem.status, problem.message())
}
