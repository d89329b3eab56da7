//! Acting as a trustee of a sealed election: making its key with the others, mixing its rankings, and decrypting.
//!
//! ```no_run
//! # async fn serve(client: voting_client::Client, id: voting_core::ElectionId) -> voting_client::Result<()> {
//! let key = voting_client::system::random_key()?; // the election names its public half
//! client.trustee(id, key).attend().await
//! # }
//! ```
//!
//! A trustee needs no account, and only one secret: its key. All its ceremony secrets derive from that key and the ceremony, which
//! is in the ledger. So the key is enough to resume after an interruption, or to decrypt months later.
//!
//! It decrypts only sums and mixed rankings that it has computed itself from a verified bundle. Its wallet remembers them, because two different sums
//! of one election would reveal the ballots in between. Give a trustee a wallet that lasts, and call [`Client::compare_decrypted`]
//! once the result is published.
//!
//! The trustee of a meeting makes one key, and decrypts each secret vote when it closes.

mod ceremony;
mod decryption;
mod history;
mod invitation;
mod meeting;
mod mixing;

use std::collections::BTreeMap;
use std::fmt;
use std::time::{Duration, Instant};

use http::Method;
use voting_api::proofs::proof;
use voting_api::{AwaitedDecision, TrusteeDuty};
use voting_core::crypto::SigningKey;
use voting_core::election::Phase;
use voting_core::entry::{Entry, TrusteeAct, TrusteeStep};
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::{ChainId, ElectionId};

pub use self::ceremony::VerifiedCeremony;
pub use self::decryption::Decryption;
pub use self::history::Comparison;
pub use self::invitation::Invitation;
use crate::client::Client;
use crate::error::{Result, TrusteeError};

/// Interval for polling the other trustees' progress. They are usually people.
pub const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The first such interval in each phase, for trustees that are programs.
const POLL_INTERVAL_MIN: Duration = Duration::from_millis(25);

/// One trustee of one election.
#[derive(Debug, Clone)]
pub struct Trustee {
    client: Client,
    election: ElectionId,
    key: SigningKey,
}

/// What a trustee has done, or why it could do nothing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Step {
    /// Its message for this phase of the ceremony is recorded.
    Ceremony(CeremonyPhase),
    /// Its mix of the rankings is recorded.
    Mixed,
    /// Its part of the decryption is recorded.
    Decrypted,
    /// Somebody else must act first.
    Waiting(Awaited),
    /// Nothing is left to do.
    Done,
}

/// What a trustee waits for.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Awaited {
    /// The organiser must publish the election, which starts the ceremony.
    Publication,
    /// Other trustees must take their step of the ceremony.
    Trustees {
        /// The ceremony's phase.
        phase: CeremonyPhase,
        /// Their numbers, from 1, and their names.
        missing: BTreeMap<u16, String>,
    },
    /// The key is made, and voting must close.
    Close,
    /// Other trustees must mix the rankings, or one of them is doing so.
    Mixers,
    /// The paper ballots must be counted.
    Paper,
    /// An organiser must declare that nobody else will be struck from the roll.
    FinalRoll,
}

impl Client {
    /// Returns the trustee of an election who holds this key. The key also shows them a members-only election.
    #[must_use]
    pub fn trustee(&self, election: ElectionId, key: SigningKey) -> Trustee {
        Trustee { client: self.clone().with_pass(proof(election, &key)), election, key }
    }
}

impl Trustee {
    /// Takes the next step of the ceremony, the mix or the decryption, if one is due. Never waits for others, and is safe to repeat.
    ///
    /// Before the first step, compare the other trustees' fingerprints in [`Self::ceremony`] with them over another channel.
    pub async fn step(&self) -> Result<Step> {
        let ceremony = match self.ceremony().await {
            Err(error) if error.has_code("wrong_phase") => return Ok(Step::Waiting(Awaited::Publication)),
            ceremony => ceremony?,
        };
        match self.step_in(&ceremony).await? {
            Step::Done => {}
            step => return Ok(step),
        }
        // The gateway's word only saves a download: the decryption checks the phase in the bundle.
        let phase = match self.client.election(self.election).await {
            Err(error) if error.has_code("unknown_election") => Phase::Ready, // not announced yet
            Ok(shown) if shown.election.full.quorum_rule.is_some() => return self.step_in_meeting(&ceremony).await,
            Ok(shown) if shown.election.full.awaits == Some(AwaitedDecision::FinalRoll) => {
                return Ok(Step::Waiting(Awaited::FinalRoll));
            }
            Ok(shown) if shown.election.full.awaits_paper.is_some() => return Ok(Step::Waiting(Awaited::Paper)),
            shown => shown?.election.phase,
        };
        match phase {
            Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open => Ok(Step::Waiting(Awaited::Close)),
            Phase::Closed if self.must_wait_for_mixers(&ceremony).await? => Ok(Step::Waiting(Awaited::Mixers)),
            Phase::Closed => self.step_after_close().await,
            Phase::Tallied | Phase::Published => self.last_step().await,
            Phase::Cancelled => Ok(Step::Done),
        }
    }

    /// Asks the gateway whether only others can mix now. That saves verifying the whole election each time one looks.
    pub async fn must_wait_for_mixers(&self, ceremony: &VerifiedCeremony) -> Result<bool> {
        if !ceremony.definition().is_mixed() {
            return Ok(false);
        }
        let number = self.number_in(ceremony)?;
        let due = match self.client.secrecy_full(self.election).await {
            Ok(secrecy) => secrecy.due,
            // This answer needs the gateway's store. The bundle does not, and tells whose turn it is too.
            Err(error) if error.is_transient() => return Ok(false),
            Err(error) => return Err(error),
        };
        Ok(!due.is_empty() && due.iter().all(|due| due.duty == TrusteeDuty::Mix && due.trustee != number))
    }

    /// Takes every step as it falls due, until nothing is left to do. For trustees that are programs: it compares no
    /// fingerprints. After an error, it is safe to call again.
    ///
    /// If the draft is deleted, this fails with the code `unknown_election`. Only those who run an election are told that it was
    /// cancelled before it was announced, so drop the future in that case.
    pub async fn attend(self) -> Result<()> {
        until_done(|| async { Ok((self.step().await?, ())) }).await
    }

    /// Takes part in the ceremony until the key is made. It waits for the other trustees for as long as they take.
    pub async fn make_key(&self) -> Result<VerifiedCeremony> {
        until_done(|| async {
            let ceremony = self.ceremony().await?;
            Ok((self.step_in(&ceremony).await?, ceremony))
        })
        .await
    }

    /// Fetches and replays the election's ceremony.
    pub async fn ceremony(&self) -> Result<VerifiedCeremony> {
        self.client.ceremony(self.election).await
    }

    /// This trustee's number in a ceremony, from 1.
    pub fn number_in(&self, ceremony: &VerifiedCeremony) -> Result<u16> {
        Ok(ceremony.dealer(&self.key)?.index())
    }

    /// Takes this trustee's step in a ceremony, if it is due. [`Step::Done`] means that the key is made, and can be used.
    pub async fn step_in(&self, verified: &VerifiedCeremony) -> Result<Step> {
        let (ceremony, phase) = (verified.ceremony(), verified.ceremony().phase());
        let message = verified.dealer(&self.key)?.next_step(ceremony).map_err(TrusteeError::Dealer)?;
        match message {
            Some(message) => {
                self.post(verified.chain, TrusteeStep::Ceremony(Box::new(message))).await.map(|()| Step::Ceremony(phase))
            }
            None if phase == CeremonyPhase::Done => self.check_share(verified).map(|()| Step::Done),
            None => {
                let (numbers, all) = (ceremony.missing(), verified.definition().secrecy.trustees());
                let names = all.into_iter().flat_map(|all| &all.trustees).map(|trustee| trustee.name.clone());
                let missing = (1..).zip(names).filter(|(number, _)| numbers.contains(number)).collect();
                Ok(Step::Waiting(Awaited::Trustees { phase, missing }))
            }
        }
    }

    /// Checks that this key can decrypt: recomputes its share from a finished ceremony, and compares it with the public part.
    pub fn check_share(&self, verified: &VerifiedCeremony) -> Result<()> {
        let share = verified.dealer(&self.key)?.finish(verified.ceremony()).map_err(TrusteeError::Dealer)?;
        let is_known =
            verified.ceremony().outcome().is_some_and(|outcome| outcome.trustees.iter().any(|known| share.matches(known)));
        if is_known { Ok(()) } else { Err(TrusteeError::OtherShare.into()) }
    }

    async fn post(&self, chain: ChainId, step: TrusteeStep) -> Result<()> {
        let act = TrusteeAct { chain, election: self.election, step, trustee: self.key.public() };
        let entry = Entry::trustee(act, &self.key);
        self.client.anonymous(Method::POST, format!("/elections/{}/trustees", self.election)).record(&entry).await
    }
}

/// Repeats a step until it is the last, pausing while others must act. Returns what came with the last.
async fn until_done<T, F: Future<Output = Result<(Step, T)>>>(take_step: impl Fn() -> F) -> Result<T> {
    let mut interval = POLL_INTERVAL_MIN;
    loop {
        let started = Instant::now();
        let (step, outcome) = take_step().await?;
        match step {
            Step::Done | Step::Decrypted => return Ok(outcome),
            Step::Ceremony(_) | Step::Mixed => interval = POLL_INTERVAL_MIN,
            Step::Waiting(_) => {
                // A look that had to verify a large election is not repeated at once.
                tokio::time::sleep(interval.max(started.elapsed())).await;
                interval = (interval * 2).min(POLL_INTERVAL);
            }
        }
    }
}

impl fmt::Display for Awaited {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Publication => f.write_str("waiting for the organiser to start the key ceremony"),
            Self::Trustees { phase, missing } => {
                let missing: Vec<_> = missing.values().map(String::as_str).collect();
                write!(f, "step `{phase}`: waiting for {}", missing.join(", "))
            }
            Self::Close => f.write_str("waiting for voting to close"),
            Self::Paper => f.write_str("waiting for the paper ballots to be counted"),
            Self::FinalRoll => f.write_str("waiting for an organiser to declare the roll final"),
            Self::Mixers => f.write_str("waiting for other trustees to mix the rankings"),
        }
    }
}
