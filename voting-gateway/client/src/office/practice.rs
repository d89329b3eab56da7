//! Practising on a disposable copy of an election or a meeting, with invented voters.
//!
//! ```no_run
//! use voting_client::api::NewPractice;
//!
//! # async fn rehearse(election: voting_client::office::Election) -> voting_client::Result<()> {
//! let practice = election.practise(&NewPractice::default()).await?;
//! println!("Vote on your phone: {}", practice.details().voter_link);
//! practice.simulate_voters().await?;
//! practice.election().close().await?;
//! practice.end().await?;
//! # Ok(())
//! # }
//! ```

use voting_api::{NewPractice, PracticeModel, PracticeSignIn};
use voting_core::{Digest, ElectionId};

use super::{Election, Meeting};
use crate::client::Client;
use crate::error::Result;
use crate::sign_in::WITHOUT_COOKIES;
use crate::voter::Voter;

/// The code of the refusal that says that there is no such practice, or no longer.
const NO_PRACTICE: &str = "no_practice";

/// A handle on a running practice, as its organiser. Its session, keys and ballots are in memory, and never in the real wallet.
#[derive(Debug, Clone)]
pub struct Practice {
    real: Client,
    client: Client,
    copy: ElectionId,
    details: PracticeModel,
}

impl Election {
    /// Starts a practice of this election or meeting, in place of the caller's earlier one. Its copy is open at once.
    pub async fn practise(&self, new: &NewPractice) -> Result<Practice> {
        let details = self.client.post(&self.practice_path(), new).await?;
        Practice::enter(&self.client, details, false).await
    }

    /// Returns the caller's running practice of this election or meeting.
    pub async fn running_practice(&self) -> Result<Option<Practice>> {
        match self.client.get_private::<PracticeModel>(self.practice_path()).await {
            Err(error) if error.has_code(NO_PRACTICE) => Ok(None),
            details => Practice::enter(&self.client, details?, false).await.map(Some),
        }
    }

    /// Ends the caller's practice of this election or meeting, if there is one.
    pub async fn end_practice(&self) -> Result<()> {
        self.client.delete(&self.practice_path()).await
    }

    fn practice_path(&self) -> String {
        format!("/elections/{}/practice", self.id())
    }
}

impl Meeting {
    /// Starts a practice of this meeting, in place of the caller's earlier one. Its copy is in session at once.
    pub async fn practise(&self, new: &NewPractice) -> Result<Practice> {
        self.roll().practise(new).await
    }
}

impl Practice {
    async fn enter(real: &Client, details: PracticeModel, is_second: bool) -> Result<Self> {
        let genesis: Digest = details.genesis.parse().map_err(|_| real.malformed("a digest is not 64 hexadecimal digits"))?;
        // A practice's id has the form of an election's, so parsing it keeps anything else out of the path.
        let (id, copy) = (real.parse_id(&details.id)?, real.parse_id(&details.election)?);
        let client = real.below(format!("/practice/{id}")).pin(genesis);
        let mut request = PracticeSignIn::default();
        request.key = details.key.clone();
        request.second = Some(is_second);
        request.client = Some(WITHOUT_COOKIES.to_owned());
        client.start_session("/practice/sign-in", &request).await?;
        Ok(Self { real: real.clone(), client, copy, details })
    }

    /// Its links, its end, and how it differs from the original.
    #[must_use]
    pub const fn details(&self) -> &PracticeModel {
        &self.details
    }

    /// A client of the practice's own gateway, signed in as its organiser.
    #[must_use]
    pub const fn client(&self) -> &Client {
        &self.client
    }

    /// The copy of an election. For a meeting, it is [the meeting as an election](Meeting::roll).
    #[must_use]
    pub fn election(&self) -> Election {
        self.client.office().election(self.copy)
    }

    /// The copy of a meeting.
    #[must_use]
    pub fn meeting(&self) -> Meeting {
        self.client.office().meeting(self.copy)
    }

    /// Returns the invented voter who is not simulated.
    pub async fn own_voter(&self) -> Result<Voter> {
        self.client.with_link(&self.details.voter_link).await
    }

    /// Returns the same practice as its second organiser, for the steps that take two people.
    pub async fn as_second_organiser(&self) -> Result<Self> {
        Self::enter(&self.real, self.details.clone(), true).await
    }

    /// Lets the simulated voters check in, and vote in whatever is open, now or later. Returns once they have done so, or after 25
    /// seconds. Call it again to wait for their ballots in a vote that has just opened.
    pub async fn simulate_voters(&self) -> Result<PracticeModel> {
        self.client.act("/practice/simulation").await
    }

    /// Ends the practice, unless it has ended. Everything in it is gone.
    pub async fn end(&self) -> Result<()> {
        match self.client.delete("/practice").await {
            Err(error) if error.has_code(NO_PRACTICE) => Ok(()),
            outcome => outcome,
        }
    }
}
