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
//! receipt. The request carries no session, so only the ballot itself identifies the voter. A receipt
//! counts only after it was verified here against the pinned genesis.

use std::time::Duration;

use reqwest::{Method, StatusCode};
use serde_json::Value;
use tokio::time::{Instant, sleep};
use voting_core::BallotHash;
use voting_core::ballot::SignedBallot;
use voting_core::receipt::{Receipt, Recorded};
use voting_gateway::api::{BallotStage, BallotStatus, CastBallot, ReceiptModel};

use crate::client::{Answer, Auth, Body, CallError, Client, json_body};
use crate::exit::CliError;
use crate::pinned::Trusted;
use crate::problem::Problem;

/// Delay before the first retry.
const BACKOFF_MIN: Duration = Duration::from_millis(150);
/// Longest delay between retries, so that a restarted server is noticed soon.
const BACKOFF_MAX: Duration = Duration::from_secs(5);
/// Upper limit for `Retry-After`: a longer wait would look like a hang.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(60);
/// Interval for polling a pending ballot.
const POLL: Duration = Duration::from_millis(300);

/// A recorded ballot.
#[derive(Debug, Clone)]
pub(crate) struct Cast {
    pub(crate) receipt: Receipt,
    /// The facts that the receipt proves.
    pub(crate) recorded: Recorded,
}

/// Why a ballot is not known to be recorded.
#[derive(Debug)]
pub(crate) enum CastError {
    /// The ledger's rules or the server's limits reject the ballot.
    Refused(Box<Problem>),
    /// The server's receipt is invalid.
    BadReceipt { reason: String, bytes: Vec<u8> },
    /// The timeout expired. `sent` is true if a copy may have reached the server.
    Unknown { reason: String, sent: bool },
    /// An error on this machine.
    Local(CliError),
}

/// Casts ballots at one server.
pub(crate) struct Caster<'a> {
    pub(crate) client: &'a Client,
    /// Verifies the receipts.
    pub(crate) trusted: &'a Trusted,
    /// How long to wait for a ballot's outcome.
    pub(crate) patience: Duration,
}

/// The outcome of one attempt.
enum Step {
    Recorded(Answer),
    Refused(Box<Problem>),
    Again { reason: String, wait: Option<Duration>, sent: bool },
}

impl Caster<'_> {
    /// Sends a ballot until its outcome is known. Calls `on_retry` with the reason for each retry.
    pub(crate) async fn cast(&self, ballot: &SignedBallot, trouble: impl Fn(&str)) -> Result<Cast, CastError> {
        let body = body(ballot).map_err(CastError::Local)?;
        let deadline = Instant::now() + self.patience;
        let mut backoff = BACKOFF_MIN;
        let mut any_sent = false;
        loop {
            let step = self.attempt(ballot, &body, deadline).await.map_err(CastError::Local)?;
            let (reason, wait) = match step {
                Step::Recorded(answer) => return self.check(ballot, &answer).await,
                Step::Refused(problem) => return Err(CastError::Refused(problem)),
                Step::Again { reason, wait, sent } => {
                    any_sent |= sent;
                    (reason, wait.unwrap_or_else(|| jittered(backoff)).min(RETRY_AFTER_MAX))
                }
            };
            backoff = (backoff * 2).min(BACKOFF_MAX);
            if Instant::now() + wait >= deadline {
                return Err(CastError::Unknown { reason, sent: any_sent });
            }
            trouble(&reason);
            sleep(wait).await;
        }
    }

    async fn attempt(&self, ballot: &SignedBallot, body: &Value, deadline: Instant) -> Result<Step, CliError> {
        let path = format!("/votes/{}", ballot.ballot.election);
        match self.client.call(Method::PUT, &path, Body::Json(body), Auth::None).await {
            Ok(answer) if answer.status == StatusCode::ACCEPTED => self.await_final(ballot.hash(), deadline).await,
            Ok(answer) => Ok(Step::Recorded(answer)),
            Err(CallError::Refused(problem)) if problem.is_busy() => {
                Ok(Step::Again { reason: describe(&problem), wait: problem.retry_after, sent: problem.may_take_effect() })
            }
            Err(CallError::Refused(problem)) if problem.status >= 500 => {
                Ok(Step::Again { reason: describe(&problem), wait: None, sent: true })
            }
            Err(CallError::Refused(problem)) => self.really_refused(ballot.hash(), problem, deadline).await,
            Err(CallError::Unreachable(reason)) => Ok(Step::Again { reason, wait: None, sent: false }),
            Err(CallError::Lost(reason) | CallError::Malformed(reason)) => Ok(Step::Again { reason, wait: None, sent: true }),
            Err(CallError::Local(error)) => Err(error),
        }
    }

    /// A copy sent earlier may have been recorded although this one is refused.
    async fn really_refused(&self, hash: BallotHash, problem: Box<Problem>, deadline: Instant) -> Result<Step, CliError> {
        let same = problem.ballot_hash.is_some_and(|first| first == hash);
        match self.standing(hash).await? {
            Ok((BallotStage::Final, _)) => self.fetch(hash).await,
            Ok((BallotStage::Pending, _)) => self.await_final(hash, deadline).await,
            Ok(_) if same => Ok(Step::Again { reason: "the receipt is not there yet".to_owned(), wait: None, sent: true }),
            Ok(_) => Ok(Step::Refused(problem)),
            Err(reason) => Ok(Step::Again { reason, wait: None, sent: true }),
        }
    }

    async fn await_final(&self, hash: BallotHash, deadline: Instant) -> Result<Step, CliError> {
        while Instant::now() < deadline {
            sleep(POLL).await;
            match self.standing(hash).await? {
                Ok((BallotStage::Final, _)) => return self.fetch(hash).await,
                Ok((BallotStage::Pending, _)) => {}
                Ok((BallotStage::Unknown, _)) => {
                    return Ok(Step::Again {
                        reason: "the server has lost the ballot on its way".to_owned(),
                        wait: None,
                        sent: true,
                    });
                }
                Ok((BallotStage::Refused, BallotStatus { reason_code, reason, .. })) => {
                    return Ok(Step::Refused(Box::new(Problem {
                        status: 422,
                        code: reason_code.unwrap_or_else(|| "refused".to_owned()),
                        detail: reason.unwrap_or_else(|| "the ledger's rules are against this ballot".to_owned()),
                        ..Problem::default()
                    })));
                }
                Err(reason) => return Ok(Step::Again { reason, wait: None, sent: true }),
            }
        }
        Ok(Step::Again { reason: "the ballot is still on its way".to_owned(), wait: None, sent: true })
    }

    /// Fetches a ballot's status. The inner error is temporary.
    async fn standing(&self, hash: BallotHash) -> Result<Result<(BallotStage, BallotStatus), String>, CliError> {
        let answer = self.client.call(Method::GET, &format!("/ballots/{hash}"), Body::Empty, Auth::None).await;
        match answer.and_then(|answer| answer.json()).and_then(|status: BallotStatus| Ok((status.stage()?, status))) {
            Ok(status) => Ok(Ok(status)),
            Err(error) => transient(error),
        }
    }

    async fn fetch(&self, hash: BallotHash) -> Result<Step, CliError> {
        match self.client.call(Method::GET, &format!("/ballots/{hash}/receipt"), Body::Empty, Auth::None).await {
            Ok(answer) => Ok(Step::Recorded(answer)),
            Err(error) => transient(error).map(|error: Result<(), _>| Step::Again {
                reason: error.err().unwrap_or_default(),
                wait: None,
                sent: true,
            }),
        }
    }

    async fn check(&self, ballot: &SignedBallot, answer: &Answer) -> Result<Cast, CastError> {
        let bad = |reason: String| CastError::BadReceipt { reason, bytes: answer.bytes.clone() };
        let shown: ReceiptModel = serde_json::from_slice(&answer.bytes).map_err(|error| bad(error.to_string()))?;
        let receipt = shown.receipt().map_err(|error| bad(error.to_string()))?;
        let recorded = self.trusted.verify(self.client, &receipt, ballot).await.map_err(bad)?;
        Ok(Cast { receipt, recorded })
    }
}

/// Body of the request that casts a ballot.
pub(crate) fn body(ballot: &SignedBallot) -> Result<Value, CliError> {
    json_body(&CastBallot::from(ballot))
}

/// Returns a random 50 to 100 % of `wait`, so that clients do not all retry at once.
fn jittered(wait: Duration) -> Duration {
    let draw = getrandom::u32().unwrap_or(u32::MAX) % 1024;
    wait / 2 + wait / 2 * draw / 1024
}

fn describe(problem: &Problem) -> String {
    format!("the server answers {}: {}", problem.status, problem.message())
}

/// Treats every error as temporary, except a local one.
fn transient<T>(error: CallError) -> Result<Result<T, String>, CliError> {
    match error {
        CallError::Local(error) => Err(error),
        CallError::Unreachable(reason) | CallError::Lost(reason) | CallError::Malformed(reason) => Ok(Err(reason)),
        CallError::Refused(problem) => Ok(Err(describe(&problem))),
    }
}
