//! What a trustee's wallet has decrypted, and the alarm when the server later shows something else.
//!
//! A server can close an election twice, from a copy of its disk, and ask other trustees the second time. Those who decrypted
//! the first sums are the only ones who can tell, by comparing them with the result.

use serde::{Deserialize, Serialize};
use voting_core::election::Phase;
use voting_core::sealed::SealedHash;
use voting_core::state::ElectionState;
use voting_core::{ChainId, ElectionId, Timestamp};

use crate::audit::VerifiedElection;
use crate::client::Client;
use crate::error::{Result, TrusteeError};
use crate::system::now;
use crate::wallet::Section;

/// How an election's result compares with what this wallet has decrypted, if there is no cause for alarm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Comparison {
    /// This wallet has decrypted nothing of the election.
    NothingDecrypted,
    /// The result comes from the sums that this wallet has decrypted.
    Same,
    /// There is no result yet, or it is held back. Compare again once it is published.
    Pending,
}

/// The record of one decryption. Its name is the hash of the ballots.
#[derive(Serialize, Deserialize)]
pub(super) struct Decrypted {
    pub(super) ballots: u64,
    pub(super) at: Timestamp,
}

/// The decryptions of one election that a wallet has taken part in.
pub(super) struct History(Section);

impl History {
    pub(super) fn of(client: &Client, chain: ChainId, election: ElectionId) -> Self {
        Self(client.wallet().decrypted(chain, election))
    }

    pub(super) fn add(&self, ballots_hash: SealedHash, ballots: u64) -> Result<()> {
        let name = record_name(ballots_hash);
        let record = serde_json::to_vec(&Decrypted { ballots, at: now() }).map_err(|error| self.0.damaged(&name, error))?;
        self.0.write_new(&name, &record).map(drop)
    }

    /// Returns a decryption of other ballots, unless these were decrypted too.
    pub(super) fn other_than(&self, ballots_hash: SealedHash) -> Result<Option<Decrypted>> {
        if self.0.list()?.contains(&record_name(ballots_hash)) { Ok(None) } else { Ok(self.all()?.into_iter().next()) }
    }

    /// Compares a verified election with the records.
    pub(super) fn compare(&self, election: &ElectionState) -> Result<Comparison> {
        let Some(first) = self.all()?.into_iter().next() else { return Ok(Comparison::NothingDecrypted) };
        if election.phase() < Phase::Closed {
            return Err(first.reopened().into());
        }
        let counted = election.sealed().filter(|_| election.tally().is_some());
        let Some((sums, ballots_hash)) = counted.and_then(|sealed| sealed.sums().zip(sealed.ballots_hash())) else {
            return Ok(Comparison::Pending);
        };
        self.other_than(ballots_hash)?.map_or(Ok(Comparison::Same), |other| Err(other.but_counted(sums.ballots()).into()))
    }

    /// Compares what the gateway says of an election whose bundle it withholds. That can raise the alarm, but never allay it.
    fn compare_unverified(&self, phase: Phase, voted: u64) -> Result<Comparison> {
        let all = self.all()?;
        match all.first() {
            None => Ok(Comparison::NothingDecrypted),
            Some(first) if phase < Phase::Closed => Err(first.reopened().into()),
            Some(first) if matches!(phase, Phase::Tallied | Phase::Published) && all.iter().all(|one| one.ballots != voted) => {
                Err(first.but_counted(voted).into())
            }
            Some(_) => Ok(Comparison::Pending),
        }
    }

    fn all(&self) -> Result<Vec<Decrypted>> {
        let names = self.0.list()?;
        names.iter().filter(|name| name.ends_with(".json")).filter_map(|name| self.0.read_json(name).transpose()).collect()
    }
}

impl Decrypted {
    const fn reopened(&self) -> TrusteeError {
        TrusteeError::Reopened { before: self.ballots, at: self.at }
    }

    const fn but_counted(&self, now: u64) -> TrusteeError {
        TrusteeError::OtherResult { before: self.ballots, at: self.at, now }
    }
}

impl Client {
    /// Checks that the result of an election, or of each vote of a meeting, comes from the sums that this wallet has decrypted as
    /// a trustee. Call it once the result is published. It downloads the bundle only if there is something to compare.
    ///
    /// Fails with [`TrusteeError::OtherResult`] or [`TrusteeError::Reopened`] if the server shows a second history.
    pub async fn compare_decrypted(&self, election: ElectionId) -> Result<Comparison> {
        let chain = self.ceremony(election).await?.chain;
        let mut ids = vec![election];
        if self.election(election).await?.election.full.quorum_rule.is_some() {
            ids = self.meeting_full(election).await?.votes.iter().map(|vote| self.parse_id(&vote.id)).collect::<Result<_>>()?;
        }
        let mut decrypted = Vec::new();
        for id in ids {
            let history = History::of(self, chain, id);
            if !history.all()?.is_empty() {
                decrypted.push((id, history));
            }
        }
        if decrypted.is_empty() {
            return Ok(Comparison::NothingDecrypted);
        }
        let verified = match self.audit(election).await {
            Err(error) if error.has_code("results_hidden") || error.has_code("cancelled") => None,
            verified => Some(verified?),
        };
        let mut outcome = Comparison::Same;
        for (id, history) in decrypted {
            outcome = outcome.max(match verified.as_ref().and_then(|verified| state_of(verified, id)) {
                Some(state) => history.compare(state)?,
                None => {
                    let shown = self.election(id).await?.election;
                    history.compare_unverified(shown.phase, shown.full.voted)?
                }
            });
        }
        Ok(outcome)
    }
}

fn state_of(verified: &VerifiedElection, id: ElectionId) -> Option<&ElectionState> {
    verified.votes().iter().map(|vote| &**vote).chain([verified.state()]).find(|state| state.id() == id)
}

fn record_name(ballots_hash: SealedHash) -> String {
    format!("{ballots_hash}.json")
}
