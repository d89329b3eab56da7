//! Finding out whether a gateway still has a recorded ballot, and whether a restore from a backup explains it if not.

use std::time::Duration;

use http::Method;
use voting_api::full::{BallotStatus, Election};
use voting_api::{BallotFate, BallotStage, ParsedElection, RestoreList, RestoreModel, VotingStatus};
use voting_core::{BallotHash, ElectionId, Timestamp};

use crate::client::Client;
use crate::error::{Error, Result};
use crate::missing::MissingBallot;
use crate::wallet::VoterWallet;

/// How long a gateway gets to catch up with the one that gave the receipt, before a missing ballot is an alarm.
const CATCH_UP: Duration = Duration::from_secs(2);

impl Client {
    /// Asks the gateway for a ballot that a receipt shows as recorded. Returns `None` if it is there.
    pub async fn check_recorded(
        &self,
        election: ElectionId,
        ballot: BallotHash,
        recorded_at: Timestamp,
    ) -> Result<Option<MissingBallot>> {
        if self.has_ballot(ballot).await? {
            return Ok(None);
        }
        let shown = self.discreet(Method::GET, format!("/elections/{election}")).fetch::<Election>();
        let (restores, lacks_election) = match shown.await {
            Ok(shown) => (shown.restores, false),
            // The session of a voting link ends with its election, so asking as a member fails too.
            Err(error) if error.has_code("unknown_election") || error.has_code("session_ended") => (self.restores().await?, true),
            Err(error) => return Err(error),
        };
        let restore = restores.into_iter().find(|restore| restore.explains_loss(recorded_at));
        if restore.is_none() {
            self.check_same_network().await?;
            tokio::time::sleep(CATCH_UP).await;
            if self.has_ballot(ballot).await? {
                return Ok(None);
            }
        }
        Ok(Some(MissingBallot { ballot, recorded_at, restore, lacks_election }))
    }

    /// Like [`Self::check_recorded`], for a voter's newest ballot that has a receipt. Notes the finding in the wallet.
    pub async fn check_last_recorded(&self, wallet: &VoterWallet) -> Result<Option<MissingBallot>> {
        let newest = wallet.ballots()?.into_iter().rev().find_map(|stored| Some((stored.recorded_at()?, stored.ballot)));
        let Some((recorded_at, signed)) = newest else { return Ok(None) };
        let missing = self.check_recorded(signed.ballot.election, signed.hash(), recorded_at).await?;
        wallet.note_loss(&signed, missing.as_ref())?;
        Ok(missing)
    }

    /// Whether an election was cancelled, so that none of its ballots counts. It asks once, and without a session, so that the
    /// gateway cannot match the caller with a receipt that they check. A members-only election is therefore unknown to it.
    pub async fn is_cancelled(&self, election: ElectionId) -> Result<bool> {
        let shown: ParsedElection = self.anonymous(Method::GET, format!("/elections/{election}")).send_once().await?.json()?;
        Ok(shown.standing().status == VotingStatus::Cancelled)
    }

    /// Says why a recorded ballot does not count, if its election was cancelled or its voter was struck from the roll. It asks like
    /// [`Self::is_cancelled`]. [`Self::fate`] knows all the other causes too.
    pub async fn why_void(&self, election: ElectionId, ballot: BallotHash) -> Result<Option<VotingStatus>> {
        let shown: ParsedElection = self.anonymous(Method::GET, format!("/elections/{election}")).send_once().await?.json()?;
        if shown.standing().status == VotingStatus::Cancelled {
            return Ok(Some(VotingStatus::Cancelled));
        }
        if shown.full.struck.is_none_or(|struck| struck.ballots == 0) {
            return Ok(None);
        }
        Ok((self.fate(ballot).await? == Some(BallotFate::Struck)).then_some(VotingStatus::Struck))
    }

    async fn has_ballot(&self, ballot: BallotHash) -> Result<bool> {
        // No retries: someone who checks a receipt without a connection should not have to wait.
        let status: BallotStatus = self.anonymous(Method::GET, format!("/ballots/{ballot}")).send_once().await?.json()?;
        Ok(!matches!(status.stage(), Ok(BallotStage::Unknown | BallotStage::Refused)))
    }

    async fn restores(&self) -> Result<Vec<RestoreModel>> {
        match self.anonymous(Method::GET, "/network/restores").fetch::<RestoreList>().await {
            Err(Error::Refused(_)) => Ok(Vec::new()), // an older gateway records none
            listed => Ok(listed?.restores),
        }
    }
}
