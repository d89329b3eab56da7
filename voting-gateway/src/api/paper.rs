//! Routes for paper ballots.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{Fields, PaperStatus};
use voting_core::election::{Phase, Precedence};
use voting_core::entry::Wording;
use voting_core::state::{Corrected, ElectionState, PaperContest, PaperState};
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::limits::{MAX_UNCONFIRMED_VOTERS, page_len};
use voting_gateway_base::problem::Problem;
use voting_gateway_office::paper::{Teller, figures_model, paper_of, read_ballot_file};

use super::models::{
    AwaitedPaper, BallotFileFigures, BallotFileUpload, FiguresModel, NewSettlement, PaperCount, PaperCountState, PaperFilter,
    PaperMarks, PaperStage, PaperVersions, PaperVoterPage, PaperVoters, UnopenedBallots,
};
use crate::state::GatewayState;

pub(crate) struct PaperApi(pub(super) GatewayState);

#[OpenApi]
impl PaperApi {
    /// Get the state of the paper ballots
    ///
    /// For those who run the election, and its tellers. It shows the caller's own figures, and those of other tellers only once two
    /// agree. Until the result is published, somebody who is only a teller gets these only for questions that they have counted.
    #[oai(path = "/elections/:id/paper", method = "get", operation_id = "getPaper")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<PaperStatus>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        self.status(&caller, &election).await
    }

    /// List voters with their paper marks
    ///
    /// For those who run the election. Sorted by name and paged. A page has at most 1,000 voters.
    #[oai(path = "/elections/:id/paper/voters", method = "get", operation_id = "listPaperVoters")]
    async fn voters(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// Which voters to list. Default: all.
        show: Query<Option<PaperFilter>>,
        /// Words that must all occur in the label, the name or the e-mail address.
        search: Query<Option<String>>,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
    ) -> Result<Json<PaperVoterPage>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        let limit = page_len(limit.0);
        if after.is_some() || limit > MAX_UNCONFIRMED_VOTERS {
            caller.check_confirmed()?;
        }
        Ok(Json(self.0.paper.voters(&election, show.unwrap_or_default(), search.as_deref(), after.as_deref(), limit).await?))
    }

    /// List the versions of the ballot paper
    ///
    /// For those who run the election. Voters who have the same questions share a version.
    #[oai(path = "/elections/:id/paper/versions", method = "get", operation_id = "listPaperVersions")]
    async fn versions(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<PaperVersions>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        Ok(Json(PaperVersions { versions: self.0.paper.versions(&election).await? }))
    }

    /// Mark voters who have voted on paper
    ///
    /// For those who run the election, from its opening until the paper is settled. Voters who are marked already stay so. If a
    /// code or a label is unknown, nobody is marked, and `errors` numbers the codes from 1 and then the labels.
    #[oai(path = "/elections/:id/paper/mark", method = "post", operation_id = "markPaper")]
    async fn mark(&self, headers: &HeaderMap, id: Path<String>, body: Json<PaperVoters>) -> Result<Json<PaperMarks>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        Ok(Json(self.0.paper.mark(&election, body.0).await?))
    }

    /// Take paper marks back
    ///
    /// For those who run the election, until the paper is settled. It is safe to repeat.
    #[oai(path = "/elections/:id/paper/unmark", method = "post", operation_id = "unmarkPaper")]
    async fn unmark(&self, headers: &HeaderMap, id: Path<String>, body: Json<PaperVoters>) -> Result<Json<PaperMarks>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        Ok(Json(self.0.paper.unmark(&election, body.0).await?))
    }

    /// Settle who has voted on paper
    ///
    /// For those who run the election, once it is closed. The marks become final, and so does the vote that counts for anyone who
    /// has voted both ways. Where too few have voted online for a decryption, the paper is counted alone. It is safe to repeat.
    #[oai(path = "/elections/:id/paper/settle", method = "post", operation_id = "settlePaper")]
    async fn settle(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewSettlement>) -> Result<Json<PaperStatus>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        self.0.elections.check_partner_can_count_rest(&election).await?;
        self.0.paper.settle(election.id(), body.marked).await?;
        self.status(&caller, self.0.ledgers.current(election.id())?.as_ref()).await
    }

    /// Enter a teller's figures
    ///
    /// For tellers and people who run the election, once the paper is settled. The figures replace the caller's earlier ones, and go on
    /// the ledger under the caller's name. When two tellers' figures are equal, they are final. What they leave out counts as invalid;
    /// if that is more than half of the paper's weight, they are refused with `paper_figures`.
    #[oai(path = "/elections/:id/paper/figures/:contest", method = "put", operation_id = "countPaper")]
    async fn count(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// Index of the contest, from 0.
        contest: Path<u16>,
        body: Json<FiguresModel>,
    ) -> Result<Json<PaperStatus>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        let teller = self.teller(&caller, &election, paper_of(&election)?).ok_or(Code::NotATeller)?;
        self.0.paper.count(election.id(), contest.0, &teller, body.0).await?;
        self.status(&caller, self.0.ledgers.current(election.id())?.as_ref()).await
    }

    /// Read a file of ranked paper ballots
    ///
    /// For tellers and those who run the election. Returns the figures to enter, and records nothing. A name that is not on the ballot
    /// is refused. A ballot with irregular marks counts as far as its order is clear. The file counts votes as the roll has them, and the
    /// figures are in the ledger's whole units.
    #[oai(path = "/elections/:id/paper/ballot-file", method = "post", operation_id = "readBallotFile")]
    async fn read(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<BallotFileUpload>,
    ) -> Result<Json<BallotFileFigures>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        paper_of(&election)?;
        let contest = election.definition().contests.get(usize::from(body.contest)).cloned();
        let contest = contest.ok_or_else(|| {
            Problem::new(Code::PaperContest, format!("there is no question {}; questions are counted from 0", body.contest))
        })?;
        let bytes = STANDARD.decode(&body.file);
        let bytes = bytes.map_err(|error| Problem::new(Code::InvalidRequest, format!("`file` is not Base64: {error}")))?;
        let scale = self.0.paper.scale(&election, body.contest).await;
        let mut corrected = Vec::new();
        for Corrected { correction, .. } in election.corrections() {
            if let Wording::Option { question, option } = *correction.place()
                && question == body.contest
            {
                corrected.push((option, correction.corrected().to_owned()));
            }
        }
        let read = tokio::task::spawn_blocking(move || read_ballot_file(&contest, &corrected, &bytes, scale))
            .await
            .map_err(Problem::internal)?;
        Ok(Json(read?))
    }
}

impl PaperApi {
    /// Returns the caller's name as a teller. Only a person who is signed in has one.
    fn teller(&self, caller: &Caller, election: &ElectionState, paper: &PaperState) -> Option<Teller> {
        caller.session().map(|_| self.0.paper.teller(election.id(), paper, &caller.account))
    }

    async fn status(&self, caller: &Caller, election: &ElectionState) -> Result<Json<PaperStatus>, Problem> {
        let sees_all = election.phase() == Phase::Published || self.0.access.runs(caller, election.id()).await?;
        let paper = paper_of(election)?;
        let teller = self.teller(caller, election, paper);
        let both_ways = both_ways(election, paper);
        let will_replace = !paper.is_settled() && paper.precedence() == Precedence::PaperWins;
        let mut contests: Vec<_> =
            (0..).zip(paper.contests()).map(|(contest, count)| count_model(contest, count, teller.as_ref())).collect();
        // The paper may be the whole result, or one member's vote.
        for count in &mut contests {
            if !sees_all && count.mine.is_none() {
                count.agreed = None;
            }
        }
        let status = Fields::<PaperStatus> {
            precedence: paper.precedence().into(),
            stage: stage(election),
            marked: paper.marked(),
            both_ways,
            online: election.voted().saturating_sub(if will_replace { both_ways } else { 0 }),
            contests,
            teller: teller.map(|teller| teller.name().to_owned()),
            unopened: UnopenedBallots::all(election),
            withdrawal_pending: self.0.elections.count_would_end_withdrawal(election).await?.then_some(true),
        };
        Ok(Json(status.build()))
    }
}

fn both_ways(election: &ElectionState, paper: &PaperState) -> u64 {
    if paper.is_settled() {
        return paper.set_aside() + paper.replaced();
    }
    paper.marks().filter(|(voter, _)| election.voter(voter).is_some_and(|record| record.counted.is_some())).count() as u64
}

fn stage(election: &ElectionState) -> PaperStage {
    match (election.phase(), AwaitedPaper::of(election)) {
        (Phase::Cancelled, _) => PaperStage::Cancelled,
        (Phase::Draft | Phase::Ready | Phase::Scheduled, _) => PaperStage::NotOpen,
        (Phase::Open, _) => PaperStage::Marking,
        (_, Some(AwaitedPaper::Settlement)) => PaperStage::Settling,
        (_, Some(AwaitedPaper::Figures)) => PaperStage::Counting,
        (_, None) => PaperStage::Complete,
    }
}

fn count_model(contest: u16, count: &PaperContest, teller: Option<&Teller>) -> PaperCount {
    let mine = count.tellers().iter().find(|(name, _)| teller.is_some_and(|teller| teller.name() == name));
    PaperCount {
        contest,
        state: match count.agreed() {
            Some(_) => PaperCountState::Agreed,
            None if !count.awaits_figures() => PaperCountState::NotNeeded,
            None if count.tellers().len() > 1 => PaperCountState::Differs,
            None => PaperCountState::Awaited,
        },
        ballots: count.turnout().voters,
        weight: count.turnout().weight,
        tellers: match count.agreed() {
            Some((names, _)) => names.map(str::to_owned).into(),
            None => count.tellers().iter().map(|(name, _)| name.clone()).collect(),
        },
        mine: mine.map(|(_, figures)| figures_model(figures)),
        agreed: count.agreed().map(|(_, figures)| figures_model(figures)),
    }
}
