//! The second device's part in a test of the seal.

use voting_core::ballot::Selection;
use voting_core::election::{Contest, Terms};

use super::seal_test::SealTest;
use super::sealing::BallotSealer;
use crate::client::Client;
use crate::error::{Error, Result, VoteError};

/// What a tested ballot is proved to hold.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct CheckedSeal {
    /// The election's title.
    pub title: String,
    /// The ballot's code. The check means something only if the voter saw this code before deciding to test.
    pub code: String,
    /// The election's contests.
    pub contests: Vec<Contest>,
    /// The election's terms. [`Choice::of`](crate::Choice::of) needs a contest's [own rules](Terms::bylaws) to read its selection.
    pub terms: Terms,
    /// One selection for each contest. It is absent where the voter may not answer.
    pub selections: Vec<Selection>,
}

impl Client {
    /// Seals a tested ballot again, to the key that the authorities have certified, and checks that this gives its code.
    ///
    /// The gateway is asked only for the election. It learns nothing of the test.
    pub async fn check_seal(&self, test: &SealTest) -> Result<CheckedSeal> {
        let shown = self.election(test.election()).await?;
        let contests = shown.election.rules().map_err(|error| self.malformed(error))?;
        let trusted = self.verifier(shown.election.chain).await?;
        let terms = self.terms_of(&shown.election).await?;
        let sealer = BallotSealer::fetch_under(&trusted, &shown.election, terms.clone()).await?.ok_or(VoteError::NoSeal)?;
        let broken = || Error::from(VoteError::OtherSeal { code: test.code() });
        let plain = &test.plain;
        let sealed = sealer.seal_from(&test.seed, plain.voter, plain.sequence, &plain.selections).map_err(|_| broken())?;
        let (ballot, opening) = sealed.challenge();
        if (ballot.election, ballot.context, ballot.hash().ballot_code()) != (plain.election, plain.context, test.code) {
            return Err(broken());
        }
        let selections = sealer.open(&ballot, &opening)?;
        Ok(CheckedSeal { title: shown.election.full.title, code: test.code(), contests, terms, selections })
    }
}
