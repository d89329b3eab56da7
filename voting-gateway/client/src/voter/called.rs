//! Showing a meeting's vote to a member: its question, verified, and the ballots that they may cast.

use voting_api::ParsedElection;
use voting_api::full::CalledVote;

use super::Voter;
use super::booth::check_context;
use super::meeting::OpenBallot;
use super::sealing::{ballot_context, check_certified, check_proof};
use crate::error::{Result, TrustError};

/// A vote of a meeting, ready to be shown.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct OpenQuestion {
    /// The vote. A quorum has certified its wording, its options, its secrecy and its key. Show its `weights_may_reveal` to the
    /// member before they cast. Of the fields that describe the caller, only `my_weight` can be relied on.
    pub election: ParsedElection,
    /// The member's own ballot, if they are entitled, and one for each member whom they represent.
    pub ballots: Vec<OpenBallot>,
}

impl Voter {
    /// Returns the question of a meeting's vote, after verifying it as it is verified before a ballot is signed.
    ///
    /// If the vote came with the news that [`Self::next_question`] waited for, this makes no request, and describes that moment.
    /// [`Self::election`] and [`Self::ballots`] always ask the gateway, and so does casting.
    pub async fn question(&self) -> Result<OpenQuestion> {
        let question = match &self.called {
            Some(called) => self.verify_called(called).await?,
            None => self.fetch_question().await?,
        };
        if question.election.id != self.election {
            return Err(self.client.malformed("it shows another election"));
        }
        // Without a registrar there is no definition to compare with the context. Only gateways without meetings leave it out.
        if question.election.definition.is_none() {
            return Err(TrustError::Election { reason: "the server does not name the registrar".to_owned() }.into());
        }
        Ok(question)
    }

    async fn verify_called(&self, called: &CalledVote) -> Result<OpenQuestion> {
        let mut shown = called.election.clone();
        shown.my_weight = called.my_weight;
        let election = ParsedElection::try_from(shown).map_err(|error| self.client.malformed(error))?;
        let mut terms = election.full.terms().map_err(|error| self.client.malformed(error))?;
        if let Some(charter) = called.charter().map_err(|error| self.client.malformed(error))? {
            terms = terms.with_key_terms_of(&charter.terms);
        }
        check_context(&election, terms)?;
        let trusted = self.client.stored_verifier(election.chain).await?;
        check_proof(&trusted, called.proof(), election.id, ballot_context(&election)?).await?;
        Ok(OpenQuestion { election, ballots: self.ballots_by(&called.standing) })
    }

    async fn fetch_question(&self) -> Result<OpenQuestion> {
        let election = self.election().await?.election;
        self.client.terms_of(&election).await?;
        let trusted = self.client.stored_verifier(election.chain).await?;
        check_certified(&trusted, election.id, ballot_context(&election)?).await?;
        Ok(OpenQuestion { election, ballots: self.ballots().await? })
    }
}
