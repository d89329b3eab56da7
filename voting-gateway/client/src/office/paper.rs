//! Paper ballots beside online ones: mark who has voted on paper, close, settle, and have two tellers enter the same figures.

use data_encoding::BASE64;
use voting_api::full::PaperStatus;
use voting_api::{
    BallotFileFigures, BallotFileUpload, FiguresModel, NewSettlement, PaperFilter, PaperMarks, PaperVersion, PaperVersions,
    PaperVoter, PaperVoterPage, PaperVoters,
};

use super::Election;
use crate::error::Result;

/// The longest page that needs no confirmation with a second factor.
const PAGE_LEN: &str = "200";

impl Election {
    /// Fetches how many voters are marked, how far the tellers are, and which online ballots are too few to be decrypted.
    pub async fn paper_full(&self) -> Result<PaperStatus> {
        self.client().get_private(self.path("/paper")).await
    }

    /// Lists the voters who pass a filter and match all words of `search`, sorted by name.
    pub async fn paper_voters(&self, filter: PaperFilter, search: Option<&str>) -> Result<Vec<PaperVoter>> {
        let show = match filter {
            PaperFilter::All => "all",
            PaperFilter::Marked => "marked",
            PaperFilter::SetAside => "set-aside",
        };
        let query = [("show", Some(show)), ("search", search), ("limit", Some(PAGE_LEN))];
        self.client().get_pages(&self.path("/paper/voters"), &query, |page: PaperVoterPage| (page.voters, page.next)).await
    }

    /// Lists the versions of the ballot paper: one for each combination of questions that voters have.
    pub async fn paper_versions(&self) -> Result<Vec<PaperVersion>> {
        Ok(self.client().get_private::<PaperVersions>(self.path("/paper/versions")).await?.versions)
    }

    /// Marks voters as having voted on paper. If one of them is unknown, nobody is marked.
    pub async fn mark_paper(&self, voters: &PaperVoters) -> Result<PaperMarks> {
        self.client().post(&self.path("/paper/mark"), voters).await
    }

    /// Takes marks back, until the paper is settled.
    pub async fn unmark_paper(&self, voters: &PaperVoters) -> Result<PaperMarks> {
        self.client().post(&self.path("/paper/unmark"), voters).await
    }

    /// Makes the marks of a closed election final. With `marked`, it fails if that is not their number.
    pub async fn settle_paper_full(&self, marked: Option<u64>) -> Result<PaperStatus> {
        self.client().post(&self.path("/paper/settle"), &NewSettlement { marked }).await
    }

    /// Enters the figures of a question, counted from 0. The teller is the person who is signed in.
    pub async fn count_paper_full(&self, contest: u16, figures: &FiguresModel) -> Result<PaperStatus> {
        self.client().put(&self.path(&format!("/paper/figures/{contest}")), figures).await
    }

    /// Has a file of ranked ballots read, and returns the figures for [`Self::count_paper`].
    pub async fn read_ballot_file(&self, contest: u16, file: &[u8]) -> Result<BallotFileFigures> {
        self.client().post(&self.path("/paper/ballot-file"), &BallotFileUpload { contest, file: BASE64.encode(file) }).await
    }
}
