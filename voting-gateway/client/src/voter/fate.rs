//! Asks a gateway whether a recorded ballot counts.

use http::Method;
use voting_api::BallotFate;
use voting_api::full::BallotStatus;
use voting_core::BallotHash;

use crate::client::Client;
use crate::error::Result;

impl Client {
    /// Asks what has become of a recorded ballot. A receipt stays valid when its ballot is replaced, so it cannot tell.
    ///
    /// Returns `None` if the gateway does not have the ballot, or is too old to say. The answer is the gateway's word. It is asked
    /// once and without a session, so that it cannot match the caller with the ballot.
    pub async fn fate(&self, ballot: BallotHash) -> Result<Option<BallotFate>> {
        let status: BallotStatus = self.anonymous(Method::GET, format!("/ballots/{ballot}")).send_once().await?.json()?;
        // An older gateway knows only these two.
        let struck = (status.struck == Some(true)).then_some(BallotFate::Struck);
        let on_paper = (status.replaced_by_paper == Some(true)).then_some(BallotFate::ReplacedByPaper);
        Ok(status.fate.or(struck).or(on_paper))
    }
}
