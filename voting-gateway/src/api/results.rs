//! Routes for results, events and bundles.

use std::sync::Arc;
use std::time::Duration;

use poem::Body;
use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::{Attachment, AttachmentType, Json};
use serde_json::Value;
use voting_api::full::{BallotExport, ContestResult, ElectionResult, Event, Events, Fields};
use voting_api::{QuestionOutcome, RollUnits, Scale};
use voting_core::ballot::Selection;
use voting_core::codec::Canonical;
use voting_core::count::{Outcome, Tie, TieBreak, TiePurpose, Verdict, share};
use voting_core::election::Phase;
use voting_core::entry::Entry;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, Fate, Position};
use voting_core::tally::ContestReport;
use voting_core::time::Timestamp;
use voting_gateway_base::limits::{MAX_EVENT_WAIT, MAX_PAGE_LEN, page_len};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{casting_votes, stated_outcomes};
use voting_gateway_elections::elections::disclosure::why_hidden;
use voting_gateway_ledger::keyring::KnownSecrets;
use voting_gateway_ledger::ledger::bundles::BundleBytes;
use voting_gateway_ledger::ledger::cursor;
use voting_gateway_ledger::ledger::visibility::counted_voters;
use voting_gateway_meetings::meetings::Withheld;

use super::ballot_export::export;
use super::elections::refuse_meeting;
use super::models::{
    CandidateResult, Decision, PairsModel, PaperShare, PlainVerdict, ResultAccount, RollModel, RoundModel, TieAccount, TieEnding,
    TieModel, TieStake, UnopenedBallots, VerdictModel, VoteRecord, WithdrawalModel, is_counted, word,
};
use crate::access::viewer::Viewer;
use crate::state::GatewayState;

pub(crate) struct ResultsApi(pub(super) GatewayState);

#[OpenApi]
impl ResultsApi {
    /// Get an election's result
    ///
    /// A published result is public. Before that, the election's `results` setting decides who sees it. A cancelled election has
    /// none. `final` tells whether the authorities have certified it. `votes` adds the votes of that many ballots, in ledger order,
    /// starting after the cursor `votes_after`. It lists at most 1,000 counted ballots, each under its voter's pseudonym.
    ///
    /// Read what stands from `outcomes`, which include casting votes, run-offs and repeats, and what these ballots gave from
    /// `accounts`. A contest's `decision` is `elected` whenever an option has won, even Against.
    #[oai(path = "/elections/:id/results", method = "get", operation_id = "getResults")]
    async fn results(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        votes: Query<Option<usize>>,
        votes_after: Query<Option<String>>,
    ) -> Result<Json<ElectionResult>, Problem> {
        refuse_meeting(&*self.0.ledgers.election(&id, false)?)?;
        let election = self.visible(headers, &id, Viewer::sees_results).await?;
        let after = votes_after.as_deref().map(cursor::parse).transpose()?;
        let units = self.0.rolls.units(&election).await;
        let meeting = self.0.ledgers.meeting_of(&election);
        let mut result = {
            let election = Arc::clone(&election);
            let meeting = Arc::clone(&meeting);
            let scale = units.scale();
            let gateway = self.0.clone();
            let describe = move || {
                let mut result = result_model(&election, &meeting, scale);
                result.outcomes = outcomes_now(&gateway, &election);
                result.posts_without_vote = gateway.elections.run_offs().posts_without_vote(&election);
                result
            };
            // The first account of an old result counts it again.
            tokio::task::spawn_blocking(describe).await.map_err(Problem::internal)?
        };
        result.units = units;
        result.replaced_elsewhere = Some(self.0.ledgers.replaced_elsewhere(&election).await?).filter(|voters| *voters > 0);
        let limit = votes.unwrap_or(0).min(MAX_PAGE_LEN);
        if limit > 0 {
            let scan = self
                .0
                .ledgers
                .scan(&election, after, limit, |position, at, entry| vote_records(&election, &meeting, position, at, entry))
                .await?;
            result.votes = scan.found.into_iter().flatten().collect();
            result.votes_next = Some(cursor::format(scan.until));
        }
        Ok(Json(result))
    }

    /// List an election's events
    ///
    /// Returns the events after a position, in ledger order. Every gateway returns the same ones. With `wait_ms`, the request waits
    /// for the first new event. It waits at most 20,000 ms. Events never contain choices.
    #[oai(path = "/elections/:id/events", method = "get", operation_id = "listEvents")]
    async fn events(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
        wait_ms: Query<Option<u64>>,
    ) -> Result<Json<Events>, Problem> {
        let (_, election) = self.0.access.reader(headers, &id).await?;
        let after = after.as_deref().map(cursor::parse).transpose()?;
        let limit = page_len(limit.0);
        let until = tokio::time::Instant::now() + Duration::from_millis(wait_ms.unwrap_or(0)).min(MAX_EVENT_WAIT);
        let mut blocks = self.0.ledgers.chains().of(election.id()).replica.subscribe();
        loop {
            let mut found = self.0.ledgers.events(&election, after, limit).await?;
            // A lagging subscription still tells that there is something new.
            let waited = tokio::time::timeout_at(until, blocks.recv());
            if !found.events.is_empty() || waited.await.is_err() {
                self.mark_replaced(election.id(), &mut found.events).await?;
                return Ok(Json(found));
            }
        }
    }

    /// Download an election's bundle
    ///
    /// The file lets `voting verify` check the election offline; docs/SPEC.md defines it. The bundle of a sealed election is
    /// public until its decryption. From then on it reveals the result, as that of an open election always does, so it needs the same
    /// permission. It ends at the newest block. With `short=true`, the bundle of an archived election ends soon after its result, and
    /// does not grow with the ledger.
    ///
    /// A vote has the bundle of its meeting. That is public, except while it would show how an unfinished vote by name stands.
    /// From the decryption of a secret vote until its result is published, it is only for those who run the meeting and for its
    /// trustees. The same holds for any secret vote from a teller's first figures until its count. Others get `results_hidden`.
    #[oai(path = "/elections/:id/bundle", method = "get", operation_id = "getBundle")]
    async fn bundle(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        short: Query<Option<bool>>,
        /// Asks for the bundle in order to check the roll. That needs no permission between the announcement and the first ballot.
        for_roll: Query<Option<bool>>,
    ) -> Result<Attachment<Body>, Problem> {
        let is_for_roll = for_roll.unwrap_or(false);
        let election = self.exportable(headers, &id, is_for_roll).await?;
        let body = match self.0.ledgers.bundle(election.id(), short.unwrap_or(false)).await? {
            BundleBytes::Whole(bytes) => Body::from(bytes),
            BundleBytes::Pieces(pieces) => Body::from_bytes_stream(pieces),
        };
        // The bundle may end at a later block, which may have brought a ballot or a decryption.
        self.exportable(headers, &id, is_for_roll).await?;
        let name = format!("election-{}.bundle", election.id());
        Ok(Attachment::new(body).attachment_type(AttachmentType::Attachment).filename(name))
    }

    /// Get the ballots as a file
    ///
    /// For those who may have the bundle, once the result is published. Returns the ballots that count in one question, and its rules,
    /// for `voting count`. Of secret ballots, only mixed rankings can be had. A question with paper ballots is refused, unless the
    /// tellers have entered them as rankings. So is one in which a ballot strikes out a whole list.
    #[oai(path = "/elections/:id/ballot-file", method = "get", operation_id = "getBallotFile")]
    async fn ballot_file(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The index of the question. Default: 0.
        contest: Query<Option<u16>>,
    ) -> Result<Json<BallotExport>, Problem> {
        self.exportable(headers, &id, false).await?;
        let election = self.visible(headers, &id, Viewer::sees_ballots).await?;
        Ok(Json(export(&self.0, election, contest.0.unwrap_or_default().into()).await?))
    }
}

impl ResultsApi {
    /// Returns the election or meeting whose bundle has this id, if the caller may read that bundle now.
    async fn exportable(&self, headers: &HeaderMap, id: &str, is_for_roll: bool) -> Result<Arc<ElectionState>, Problem> {
        let meeting = self.0.ledgers.meeting_of(&self.0.ledgers.election(id, false)?);
        for withheld in Withheld::in_bundle(&meeting, &self.0.ledgers.votes_of(&meeting)) {
            if !(withheld.is_shown_to_officers() && self.0.access.shows_held_votes(headers, &meeting).await?) {
                return Err(withheld.problem());
            }
        }
        let is_unused = matches!(meeting.phase(), Phase::Scheduled | Phase::Open) && meeting.ballots() == 0;
        if meeting.is_meeting() || (is_for_roll && is_unused) {
            return Ok(meeting);
        }
        self.visible(headers, id, Viewer::sees_ballots).await
    }

    /// Marks the ballots that have given way to paper ones, or whose voters have been struck.
    async fn mark_replaced(&self, id: ElectionId, events: &mut [Event]) -> Result<(), Problem> {
        let (mut positions, mut ballots) = (Vec::new(), Vec::new());
        for event in events {
            if let Event::Ballot(ballot) = event {
                positions.push(cursor::parse(&ballot.position)?);
                ballots.push(ballot);
            }
        }
        let fates = self.0.ledgers.taken_out(id, &positions).await?;
        for (fate, ballot) in fates.into_iter().zip(ballots) {
            ballot.replaced_by_paper = (fate == Some(Fate::ReplacedByPaper)).then_some(true);
            ballot.struck = (fate == Some(Fate::Struck)).then_some(true);
        }
        Ok(())
    }

    /// Returns the election if the caller has the permission that `sees` tests.
    pub(super) async fn visible(
        &self,
        headers: &HeaderMap,
        id: &str,
        sees: impl Fn(&Viewer, &KnownSecrets, &ElectionState) -> bool,
    ) -> Result<Arc<ElectionState>, Problem> {
        let caller = self.0.access.caller(headers).await?;
        let election = self.0.ledgers.election(id, false)?;
        if self.0.access.shows(caller, &election, sees).await? { Ok(election) } else { Err(why_hidden(&election)) }
    }
}

/// Returns one vote per mark of a ballot, or `None` if the entry is not a voter's current ballot.
fn vote_records(
    election: &ElectionState,
    meeting: &ElectionState,
    position: Position,
    at: Timestamp,
    entry: &Entry,
) -> Option<Vec<VoteRecord>> {
    let Entry::Cast(signed) = entry else { return None };
    let (pseudonym, record) = election.voter_of_ballot(meeting, &signed.ballot)?;
    record.counted.filter(|counted| counted.position == position)?;
    let vote = |contest: usize, option: String| VoteRecord {
        election_id: election.id().to_string(),
        candidate_id: format!("{contest}-{option}"),
        timestamp: at.to_string(),
        voter_id: pseudonym.to_string(),
        rank: None,
        score: None,
    };
    let contests = signed.ballot.selections.iter().enumerate();
    let votes = contests.flat_map(|(contest, selection)| match selection {
        Selection::Blank => vec![vote(contest, "blank".to_owned())],
        Selection::Sealed(_) => Vec::new(), // the marks are encrypted
        Selection::Marks(marks) => marks.iter().map(|mark| vote(contest, cell_name(election, contest, *mark))).collect(),
        Selection::Scores(scores) => {
            scores.iter().map(|(option, score)| VoteRecord { score: Some(*score), ..vote(contest, option.to_string()) }).collect()
        }
        Selection::Ranking(ranking) => {
            let ranked = (1..).zip(ranking.tiers()).flat_map(|(rank, tier)| tier.options().map(move |option| (rank, option)));
            ranked.map(|(rank, option)| VoteRecord { rank: Some(rank), ..vote(contest, option.to_string()) }).collect()
        }
    });
    Some(votes.collect())
}

/// Names a mark by its option. The cells after the options are a no for one of them, or a list.
fn cell_name(election: &ElectionState, contest: usize, cell: u16) -> String {
    let options = election.definition().contests.get(contest).map_or(0, |contest| contest.options.len());
    match usize::from(cell).checked_sub(options) {
        None => cell.to_string(),
        Some(option) if election.terms().bylaws(contest).ballot.is_yes_no() => format!("no:{option}"),
        Some(list) => format!("list:{list}"),
    }
}

/// Returns what stands now on each question of a counted election.
pub(super) fn outcomes_now(gateway: &GatewayState, election: &ElectionState) -> Vec<QuestionOutcome> {
    let state = gateway.ledgers.chains().of(election.id()).replica.state();
    stated_outcomes(&state, gateway.elections.run_offs(), election)
}

/// Describes an election's certified result, or else its running tally. `meeting` is the election that has its roll, and `scale`
/// is that of the roll.
pub(crate) fn result_model(election: &ElectionState, meeting: &ElectionState, scale: Scale) -> ElectionResult {
    let certified = election.report().filter(|_| is_counted(election.phase()));
    let mut contests: Vec<ContestResult> = match certified {
        Some(report) => {
            let counted = report.contests.iter().zip(election.outcomes()).enumerate();
            counted.map(|(place, (report, outcome))| contest(election, place, report, Some(outcome))).collect()
        }
        // Nobody is elected before the count is certified.
        None => {
            let tallies = election.tally().map(|tally| tally.0.as_slice()).unwrap_or_default();
            let running = election.rules().contests.iter().zip(tallies).enumerate();
            running.map(|(place, (rules, tally))| contest(election, place, &ContestReport::running(rules, tally), None)).collect()
        }
    };
    let accounts = ResultAccount::of_election(election, scale);
    for (contest, account) in contests.iter_mut().zip(&accounts).filter(|(_, account)| account.rules.is_some()) {
        follow_account(contest, account);
    }
    let candidates = contests.iter().flat_map(|contest| &contest.options).map(|option| CandidateResult {
        id: option.id.clone(),
        contest: option.contest,
        name: option.name.clone(),
        votes: option.votes,
        total: option.total.clone(),
        elected: option.elected,
        seats: option.seats,
        share: option.share.clone(),
    });
    let result = Fields::<ElectionResult> {
        election_id: election.id().to_string(),
        candidates: candidates.collect(),
        total_votes: counted_voters(election),
        phase: election.phase().to_string(),
        is_final: certified.is_some(),
        report: certified.map(|report| report.digest().to_string()),
        lot_seed: certified.map(|report| report.seed.to_string()),
        contests,
        withdrawals: WithdrawalModel::all(election),
        unopened: UnopenedBallots::all(election),
        accounts,
        casting_votes: casting_votes(meeting, election),
        votes: Vec::new(),
        votes_next: None,
        outcomes: Vec::new(),
        posts_without_vote: Vec::new(),
        replaced_elsewhere: None,
        units: RollUnits::default(),
    };
    result.build()
}

fn contest(election: &ElectionState, place: usize, report: &ContestReport, outcome: Option<&Outcome>) -> ContestResult {
    let (rules, roll) = (election.rules().contests.get(place), election.roll_of(place));
    let share_of = rules.and_then(|rules| report.share_of(rules, roll)).filter(|base| *base > 0 && !election.is_withheld(place));
    let stands = |option: u16| rules.is_none_or(|rules| !rules.withdrawn.contains(&option));
    let options = report.options.iter().map(|option| CandidateResult {
        id: format!("{place}-{}", option.option),
        contest: place as u16,
        name: option.name.clone(),
        votes: option.votes,
        total: outcome.map(|_| option.total.to_string()),
        elected: option.elected(),
        seats: option.seats,
        share: share_of.filter(|_| stands(option.option)).map(|base| share(option.votes.into(), base)),
    });
    let (terms, question) = (election.terms(), election.terms().question(place));
    let result = Fields::<ContestResult> {
        title: report.title.clone(),
        method: report.method.into(),
        seats: report.seats,
        options: options.collect(),
        ballots: report.counts.ballots,
        weight: report.counts.weight,
        blank: report.counts.blank,
        undervotes: report.counts.undervotes,
        decided_by_lot: report.decided_by_lot.clone(),
        rounds: outcome.iter().flat_map(|outcome| &outcome.rounds).map(RoundModel::of).collect(),
        pairs: outcome.and_then(PairsModel::of),
        ties: outcome.map(|outcome| ties(outcome, report)).unwrap_or_default(),
        verdict: report.verdict.as_ref().and_then(verdict),
        decision: outcome.map(|_| report.decision().into()),
        share_of: share_of.and_then(|base| base.try_into().ok()),
        roll: RollModel { voters: roll.voters, weight: roll.weight },
        required_majority: rules.and_then(|rules| rules.thresholds.required()).map(Into::into),
        motion: question.is_motion.then_some(true),
        reopen: question.reopen,
        by_head: question.is_by_head.then_some(true),
        audience: terms.audience_name(place).map(str::to_owned),
        withheld: election.is_withheld(place).then_some(true),
        paper: PaperShare::of(election, place),
        counted_by: None,
    };
    result.build()
}

/// Under a contest's own rules, only the account knows which shares, thresholds and ties are true.
fn follow_account(result: &mut ContestResult, account: &ResultAccount) {
    result.counted_by.clone_from(&account.counted_by);
    result.share_of = account.share_of;
    if account.share_of.is_none() {
        result.options.iter_mut().for_each(|option| option.share = None);
    }
    result.ties = account.ties.iter().map(tie_of_account).collect();
    result.decision = match account.verdict {
        PlainVerdict::NobodyQualified | PlainVerdict::NoMajority => Some(Decision::NoMajority),
        PlainVerdict::NoVotes => Some(Decision::NoVotes),
        PlainVerdict::Tied => Some(Decision::Tied),
        _ => result.decision,
    };
    let needed = account.majority.map_or(Some(0), |majority| majority.needed.map(u128::from));
    let has_majority = account.majority.is_some_and(|majority| majority.reached.is_some());
    let (quorum, ballots) = account.quorum.map_or((0, account.ballots), |quorum| (quorum.needed, quorum.cast));
    result.verdict = verdict(&Verdict { needed, quorum, ballots }).filter(|_| has_majority || account.quorum.is_some());
}

fn tie_of_account(tie: &TieAccount) -> TieModel {
    let purpose = match tie.stake {
        TieStake::Exclusion => TiePurpose::Exclusion,
        TieStake::Surplus => TiePurpose::Surplus,
        _ => TiePurpose::Election,
    };
    TieModel {
        round: tie.round,
        purpose: word(purpose),
        options: tie.between.clone(),
        picked: tie.picked.clone(),
        by: if tie.ended_by == TieEnding::Nothing { "fails".to_owned() } else { word(tie.ended_by) },
        decided_in: tie.decided_in,
    }
}

fn verdict(verdict: &Verdict) -> Option<Value> {
    serde_json::to_value(VerdictModel::try_from(verdict).ok()?).ok()
}

/// Returns the ties that the outcome records, at their places in it, and then those between lists that more votes broke.
fn ties(outcome: &Outcome, report: &ContestReport) -> Vec<TieModel> {
    let by_votes = outcome.list_ties(report.method).into_iter().map(|tie| TieModel {
        round: tie.round,
        purpose: word(if tie.decides_a_seat() { TiePurpose::Election } else { TiePurpose::Order }),
        options: tie.options,
        picked: tie.picked,
        by: "more-votes".to_owned(),
        decided_in: None,
    });
    outcome.ties.iter().map(tie).chain(by_votes).collect()
}

fn tie(tie: &Tie) -> TieModel {
    let (by, decided_in) = match tie.by {
        TieBreak::EarlierRound(round) => ("earlier-round", Some(round)),
        TieBreak::Lot => ("lot", None),
        TieBreak::Fails => ("fails", None),
        TieBreak::Order => ("order", None),
    };
    TieModel {
        round: tie.round,
        purpose: word(tie.purpose),
        options: tie.options.clone(),
        picked: tie.picked.clone(),
        by: by.to_owned(),
        decided_in,
    }
}
