//! The remedies for a mistake in an announced election.

use http::Method;
use voting_api::full::MailingModel;
use voting_api::{ElectionNews, NewCorrection, NewReplacement, NewsMailing};

use super::Election;
use crate::election::ShownElection;
use crate::error::Result;

impl Election {
    /// Corrects a typo in public, until voting closes. Ballots stay valid, so a change of meaning needs [`Self::replace`]. Safe to
    /// repeat.
    pub async fn correct(&self, correction: &NewCorrection) -> Result<ShownElection> {
        self.client().post(&self.path("/corrections"), correction).await
    }

    /// Sets up a draft with the same questions, rules and roll, and returns its handle. Publishing it cancels this election, whose
    /// links then admit the same voters to the new one. Read the draft's `replaces.notes` first. Safe to repeat.
    pub async fn replace(&self, new: &NewReplacement) -> Result<Self> {
        let draft: ShownElection =
            self.client().request(Method::POST, self.path("/replacement")).json(new).patient().fetch().await?;
        Ok(Self::new(self.client().clone(), draft.election.id))
    }

    /// Mails everybody on the roll about the corrections so far, or about the cancellation. Every call starts another mailing.
    pub async fn tell_voters(&self, news: ElectionNews) -> Result<MailingModel> {
        self.client().post(&self.path("/mailings/news"), &NewsMailing::new(news)).await
    }
}
