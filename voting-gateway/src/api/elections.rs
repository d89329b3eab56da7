//! Routes that list, set up and run elections.

use std::collections::HashSet;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::param::{Header, Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_api::full::{
    ContestModel, DisclosureModel, Election, ElectionListItem, ElectionProofModel, Fields, NewContest, NewElection,
};
use voting_api::motions::put_in_order;
use voting_api::{AnnouncementCheck, AnnouncementRefusal, RollUnits, SecrecyWarning, ServerReason, VotingStatus};
use voting_core::codec::Canonical as _;
use voting_core::count::bylaws::Bylaws;
use voting_core::crypto::PublicKey;
use voting_core::election::{
    Charter, CountMethodId, ElectionDefinition, Entitlement, Phase, ResultVisibility, RevoteRule, Secrecy, Timing, Trustees,
};
use voting_core::ids::{Digest, ElectionId, Pseudonym};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::corrections::corrections;
use voting_gateway_elections::elections::disclosure::Disclosure;
use voting_gateway_elections::elections::motions::check_sides;
use voting_gateway_elections::elections::partnered::lacks_voters;
use voting_gateway_elections::elections::phases::Publish;
use voting_gateway_elections::elections::preconditions::check_draft;
use voting_gateway_elections::elections::small_sums::{may_have_small_sums, small_sums};
use voting_gateway_elections::elections::translations;
use voting_gateway_ledger::ledger::members::{own_ballot, own_key};
use voting_gateway_ledger::ledger::restores;
use voting_gateway_ledger::ledger::visibility::{Turnout, is_listed, is_visible};
use voting_gateway_rolls::roll::{Audience, AudienceBuilder};

use super::models::{
    AwaitedDecision, AwaitedPaper, Cancel, Candidate, Close, NO_END, NO_START, Prolong, RestoreModel, RollExtensionModel,
    RollPlace, StruckModel, TimingRule, VoterStanding, WithdrawalModel, is_kept_place, word,
};
use super::own_rules::{Venue, add_groups, check_not_dropped, dropped_labels, fill_in, fitted, flawed, requested_file};
use super::paging::{Paging, chronological};
use super::questions::{default_contest, requested_contest, requested_question};
use super::sealing::{Keys, default_secrecy, name_partner, requested_secrecy, sealing_model, secrecy_word};
use crate::accounts::Role;
use crate::backup::announced::{await_backup, lacks_backup};
use crate::demo;
use crate::idempotency::{Key, is_resumed};
use crate::state::GatewayState;

/// Addresses listed with an election; more are paged through `/elections/{id}/voters`.
const MAX_LISTED_VOTERS: usize = 1_000;

pub(crate) struct ElectionsApi(pub(super) GatewayState);

/// An election was set up.
#[derive(ApiResponse)]
enum CreateResponse {
    /// Set up, as a draft.
    #[oai(status = 201)]
    Created(Json<Election>),
}

/// A page of elections.
#[derive(ApiResponse)]
enum ListResponse {
    /// The elections, the earliest first.
    #[oai(status = 200)]
    Page(
        Json<Vec<ElectionListItem>>,
        /// Pass this as `after` to get the next page. Omitted on the last page.
        #[oai(header = "x-next")]
        Option<String>,
    ),
}

/// The elections in a list, of those that the caller may see.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Listed {
    All,
    VotedIn,
}

/// A caller's status in one election, from the roll and the ledger.
struct VoterStatus {
    /// Their weight, if they are on the roll.
    weight: Option<u64>,
    key: Option<PublicKey>,
    /// The sequence of their counted ballot, if they have cast it themselves.
    sequence: Option<u32>,
    standing: VoterStanding,
    /// Who they are on the ledger, with their weight and audiences.
    voter: Option<(Pseudonym, Entitlement)>,
}

impl VoterStatus {
    const fn is_eligible(&self) -> bool {
        self.weight.is_some() && !matches!(self.standing.status, VotingStatus::Struck)
    }
}

#[OpenApi]
impl ElectionsApi {
    /// List elections
    ///
    /// Lists every published election that the caller may see, without meetings and their votes. Organisers also see their own drafts, and administrators see all drafts.
    #[oai(path = "/elections", method = "get", operation_id = "listElections")]
    async fn list(
        &self,
        headers: &HeaderMap,
        /// The `x-next` of the page before.
        after: Query<Option<String>>,
        /// The most elections on a page, up to 1,000. Without this and `after`, the response has them all.
        limit: Query<Option<usize>>,
    ) -> Result<ListResponse, Problem> {
        let caller = self.0.access.caller(headers).await?;
        self.page(caller.as_ref(), Listed::All, Paging::or_all(after.as_deref(), limit.0)?).await
    }

    /// List the elections that the caller has voted in
    #[oai(path = "/user/voted-elections", method = "get", operation_id = "listVotedElections")]
    async fn voted(
        &self,
        headers: &HeaderMap,
        /// The `x-next` of the page before.
        after: Query<Option<String>>,
        /// The most elections on a page, up to 1,000. Without this and `after`, the response has them all.
        limit: Query<Option<usize>>,
    ) -> Result<ListResponse, Problem> {
        let caller = self.0.access.signed_in(headers).await?;
        self.page(Some(&caller), Listed::VotedIn, Paging::or_all(after.as_deref(), limit.0)?).await
    }

    /// Create an election
    ///
    /// For organisers and administrators. It starts as a draft, visible only to those who run it.
    #[oai(path = "/elections", method = "post", operation_id = "createElection")]
    async fn create(&self, headers: &HeaderMap, body: Json<NewElection>) -> Result<CreateResponse, Problem> {
        let caller = self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        let (mut new, chain) = (body.0, self.0.monitor.least_busy_chain());
        name_partner(&self.0, new.partner, &mut new.secrecy, &mut new.sealing).await?;
        let id = match Key::of(headers)? {
            Some(key) => {
                let check = |id| self.charter(id, new.clone(), None, &[]).map(drop);
                self.0.access.id_for_key(&caller, &key, &new.in_stable_order(), chain, check).await?
            }
            None => self.0.rolls.keyring().new_id(chain)?,
        };
        let dropped = dropped_labels(new.contests.as_deref().unwrap_or_default());
        if self.0.ledgers.chains().election(id).is_none() {
            let is_members_only = new.members_only == Some(true);
            let (charter, audiences) = self.charter(id, new, None, &[])?;
            self.0.access.set_organiser(id, &caller).await?;
            if is_members_only {
                self.0.access.hide_new(id).await?;
            }
            self.0.elections.create(charter, &audiences).await?;
        }
        // The draft may have been deleted since the first attempt.
        self.0.access.election_for(Some(&caller), &id.to_string()).await?;
        let mut shown = self.show(id, Some(&caller)).await?;
        shown.0.dropped_labels = dropped;
        Ok(CreateResponse::Created(shown))
    }

    /// Get an election
    #[oai(path = "/elections/:id", method = "get", operation_id = "getElection")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.reader(headers, &id).await?;
        self.show(election.id(), caller.as_ref()).await
    }

    /// Get a proof of an election's state
    ///
    /// A quorum certifies the state, including the context that ballots are bound to and thus the key of a sealed election. A
    /// client that trusts the authorities need not trust this server for them.
    #[oai(path = "/elections/:id/proof", method = "get", operation_id = "getElectionProof")]
    async fn proof(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// Also returns the genesis and the handovers, which verifying the proof takes.
        trust_root: Query<Option<bool>>,
    ) -> Result<Json<ElectionProofModel>, Problem> {
        let (_, election) = self.0.access.reader(headers, &id).await?;
        let proof = self.0.ledgers.election_proof(election.id()).await?;
        let mut genesis = None;
        let mut handovers = None;
        if trust_root.0 == Some(true) {
            // This state is no older than the proof's, so its handovers reach the authorities that signed.
            let chain = self.0.ledgers.chains().of(election.id());
            let state = chain.replica.state();
            let signed = self.0.ledgers.chains().handovers(&chain, &state).await?;
            genesis = Some(STANDARD.encode(self.0.ledgers.genesis().to_canonical()));
            handovers = Some(signed.iter().map(|handover| STANDARD.encode(handover.to_canonical())).collect());
        }
        let proof = STANDARD.encode(proof.to_canonical());
        Ok(Json(Fields::<ElectionProofModel> { election_id: election.id().to_string(), proof, genesis, handovers }.build()))
    }

    /// Replace a draft
    ///
    /// For those who run the election, until it is published. To detect a concurrent edit, send the draft's `context` in quotes
    /// as `If-Match`. The response is 412 if the draft has changed.
    #[oai(path = "/elections/:id", method = "put", operation_id = "replaceElection")]
    async fn replace(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        #[oai(name = "If-Match")] if_match: Header<Option<String>>,
        body: Json<NewElection>,
    ) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        refuse_in_meetings(
            &election,
            "replace the draft with `PUT /meetings/{id}`, or the vote with `PUT /meetings/{id}/votes/{vote}`",
        )?;
        let id = election.id();
        let expected = expected_context(if_match.0.as_deref())?;
        let earlier = self.0.rolls.drafted_audiences(&election).await?;
        let mut new = body.0;
        name_partner(&self.0, new.partner, &mut new.secrecy, &mut new.sealing).await?;
        let members_only = new.members_only;
        check_not_dropped(&election, new.contests.as_deref().unwrap_or_default())?;
        new.striking.get_or_insert(election.terms().allow_striking());
        self.0.nominations.keep_open(&election, new.contests.as_deref_mut().unwrap_or_default()).await?;
        let dropped = dropped_labels(new.contests.as_deref().unwrap_or_default());
        let (charter, audiences) = self.charter(id, new, Some(&election), &earlier)?;
        let charter = self.0.nominations.keep_record(&election, charter).await?;
        self.0.elections.replace_draft(&election, charter, &audiences, expected).await?;
        if let Some(is_members_only) = members_only {
            self.0.access.set_members_only(&election, is_members_only).await?;
        }
        let mut shown = self.show(id, Some(&caller)).await?;
        shown.0.dropped_labels = dropped;
        Ok(shown)
    }

    /// List an election's candidates
    #[oai(path = "/elections/:id/candidates", method = "get", operation_id = "listCandidates")]
    async fn candidates(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Vec<Candidate>>, Problem> {
        let (_, election) = self.0.access.reader(headers, &id).await?;
        refuse_meeting(&election)?;
        let contests = election.definition().contests.iter().enumerate();
        let candidates = contests.flat_map(|(contest, questions)| {
            questions.options.iter().enumerate().filter(|(_, named)| !is_kept_place(&named.name)).map(move |(option, named)| {
                Candidate {
                    id: format!("{contest}-{option}"),
                    contest: contest as u16,
                    option: option as u16,
                    name: named.name.clone(),
                    description: named.description.clone(),
                }
            })
        });
        Ok(Json(candidates.collect()))
    }

    /// Check a draft before announcing it
    ///
    /// For those who run the election. Changes nothing. Makes the checks of publishing, and gives the first `refusal`, if any. Also
    /// names the labels that only earlier versions of the draft have, and that its bundle would publish. Fails with `wrong_phase`
    /// once the election is announced.
    #[oai(path = "/elections/:id/announcement", method = "get", operation_id = "checkAnnouncement")]
    async fn check_announcement(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<AnnouncementCheck>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        refuse_vote(&election)?;
        if !matches!(election.phase(), Phase::Draft | Phase::Ready) {
            return Err(Problem::new(Code::WrongPhase, "the election is no longer a draft"));
        }
        let mut outcome = self.0.nominations.check_closed(&election).await;
        if outcome.is_ok() {
            outcome = Box::pin(self.0.elections.check_ready(&election)).await;
        }
        let refusal = match outcome {
            Ok(()) => None,
            // These say nothing about the draft.
            Err(problem) if problem.is(Code::Internal) || problem.is(Code::StoreUnavailable) => return Err(problem),
            Err(problem) => Some(refusal_model(&problem)),
        };
        let earlier_labels = self.0.elections.earlier_labels(&election).await?;
        Ok(Json(Fields::<AnnouncementCheck> { refusal, earlier_labels }.build()))
    }

    /// Publish an election
    ///
    /// For those who run the election. Fixes the definition and the roll. If people are among its trustees, the first call starts the key
    /// ceremony; a second call after the ceremony fixes the key. `If-Match` works as when replacing a draft, and prevents
    /// publishing unseen changes. An election that cannot work is refused with `too_late`, `empty_roll`, `roll_below_min_ballots`,
    /// `sealed_weight`, `mix_roll`, `mix_weight`, `audience_too_small`, `unknown_group`, `exception_not_on_roll`,
    /// `nominations_open`, `too_few_candidates` or `invalid_definition`. Publishing a replacement cancels the election that it replaces.
    ///
    /// With a partner, one call does everything, and changes the `context` by adding the partner's key. It may fail with
    /// `no_partner`, `partner_away` or `partner_refuses`, and can always be repeated, also with the same `If-Match`.
    ///
    /// In a network, the call waits up to ten seconds for a backup of the election. Without one, the response has `lacks_backup`.
    #[oai(path = "/elections/:id/publish", method = "post", operation_id = "publishElection")]
    async fn publish(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        #[oai(name = "If-Match")] if_match: Header<Option<String>>,
    ) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        refuse_vote(&election)?;
        self.0.nominations.check_closed(&election).await?;
        let outcome = self.0.elections.publish(&election, expected_context(if_match.0.as_deref())?).await;
        self.unless_reached(headers, election.id(), Phase::Scheduled, outcome)?;
        self.0.door.carry_proxies_over(election.id()).await?;
        await_backup(&self.0, election.id()).await;
        self.show(election.id(), Some(&caller)).await
    }

    /// Delete a draft
    ///
    /// For those who run the election. The API hides the draft, but it remains on the ledger. A published election can only be
    /// cancelled.
    #[oai(path = "/elections/:id", method = "delete", operation_id = "deleteDraft")]
    async fn delete(&self, headers: &HeaderMap, id: Path<String>) -> Result<DraftDeleted, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        if election.is_meeting() {
            self.0.meetings.delete_draft(&election).await?;
        } else {
            self.0.meetings.check_may_delete(&election)?;
            self.0.elections.delete_draft(&election).await?;
        }
        Ok(DraftDeleted::NoContent)
    }

    /// Extend the voting period
    ///
    /// For those who run the election, from its publication to its end. The new end is public, and must be later than the current
    /// one. An election without an end stays as it is: it is open until it is closed.
    #[oai(path = "/elections/:id/prolong", method = "post", operation_id = "prolongElection")]
    async fn prolong(&self, headers: &HeaderMap, id: Path<String>, body: Json<Prolong>) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        refuse_in_meetings(&election, "nothing has a fixed end: the chair closes it")?;
        let id = election.id();
        let until = body.end_date.parse::<Timestamp>();
        let until = until.map_err(|error| Problem::new(Code::CloseNotLater, format!("end_date: {error}")))?;
        let is_endless = election.closes_at() == NO_END && matches!(election.phase(), Phase::Scheduled | Phase::Open);
        if !is_endless {
            self.0.elections.prolong(&election, until).await?;
        }
        self.show(id, Some(&caller)).await
    }

    /// Open an election
    ///
    /// For those who run the election. An election with fixed times opens automatically, and cannot be opened early.
    #[oai(path = "/elections/:id/open", method = "post", operation_id = "openElection")]
    async fn open(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        refuse_vote(&election)?;
        self.0.door.carry_proxies_over(election.id()).await?;
        let outcome = self.0.elections.open(&election).await;
        self.unless_reached(headers, election.id(), Phase::Open, outcome)?;
        self.show(election.id(), Some(&caller)).await
    }

    /// Close an election
    ///
    /// For those who run the election. Also has the result certified, and publishes it unless `publish` is false. Repeat the call
    /// to resume after an interruption. An election with trustees is counted later, once they have decrypted the tally. If the
    /// server holds the key, it decrypts at once, and cancels an election in which nobody voted. If a mix takes long, or no
    /// quorum is available to certify the count, the gateway finishes later by itself. The same goes for an election with a
    /// partner, also if that is away. It is cancelled if it has fewer ballots than its minimum.
    ///
    /// The count stops while the election `awaits` its final roll or the decision of a tie, and goes on when that comes.
    ///
    /// A result that reveals how people voted is held until `POST /elections/{id}/publish-result`. Deprecated: a second `close`
    /// publishes it too, unless it has `hold_revealing=true` or the first one's `Idempotency-Key`. Never retry without one of them.
    #[oai(path = "/elections/:id/close", method = "post", operation_id = "closeElection")]
    async fn close(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// Never publish a result that reveals how people voted, even if the call is repeated. A meeting's vote never is.
        hold_revealing: Query<Option<bool>>,
        body: Json<Close>,
    ) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        let id = election.id();
        let publish = match (body.publish, hold_revealing.0) {
            (Some(false), _) => Publish::No,
            (_, Some(true)) => Publish::UnlessRevealing,
            // A retry is no consent: its sender has not seen the warning.
            _ if is_resumed(headers) => Publish::UnlessRevealing,
            _ => Publish::OnceWarned,
        };
        if publish == Publish::No {
            refuse_in_meetings(&election, "a result is published as soon as it is counted, unless it would reveal votes")?;
        }
        match (election.is_meeting(), election.meeting_id()) {
            (true, _) => self.0.meetings.close(id).await?,
            (_, Some(_)) => self.0.meetings.close_vote(id).await?,
            _ => {
                let outcome = self.0.elections.close(&election, publish).await;
                self.unless_reached(headers, id, Phase::Closed, outcome)?;
            }
        }
        self.show(election.id(), Some(&caller)).await
    }

    /// Publish a certified result
    ///
    /// For those who run the election, if closing it did not publish the result. This releases a held result, whatever it
    /// reveals: look at the election's `discloses` first.
    #[oai(path = "/elections/:id/publish-result", method = "post", operation_id = "publishResult")]
    async fn publish_result(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        refuse_meeting(&election)?;
        let outcome = self.0.elections.publish_result(&election).await;
        self.unless_reached(headers, election.id(), Phase::Published, outcome)?;
        self.show(election.id(), Some(&caller)).await
    }

    /// Cancel an election
    ///
    /// For those who run the election. The reason is public.
    #[oai(path = "/elections/:id/cancel", method = "post", operation_id = "cancelElection")]
    async fn cancel(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// For a meeting's vote, confirms that its early ballots are set aside. Without it, one that has any is refused.
        set_aside_early_ballots: Query<Option<bool>>,
        body: Json<Cancel>,
    ) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        let id = election.id();
        let outcome = if election.is_meeting() {
            self.0.meetings.cancel(&election, body.0.reason).await
        } else {
            self.0.meetings.check_may_cancel(&election)?;
            if !election.phase().is_finished() {
                self.0.meetings.check_early_ballots(&election, set_aside_early_ballots.0 == Some(true))?;
            }
            self.0.elections.cancel(id, body.0.reason).await
        };
        self.unless_reached(headers, id, Phase::Cancelled, outcome)?;
        self.0.mail.tell_of_set_aside(id).await;
        self.show(id, Some(&caller)).await
    }
}

/// An empty response.
#[derive(ApiResponse)]
enum DraftDeleted {
    /// Deleted.
    #[oai(status = 204)]
    NoContent,
}

/// Refuses a meeting and its votes, with advice on what applies to them.
pub(super) fn refuse_in_meetings(election: &ElectionState, advice: &str) -> Result<(), Problem> {
    if is_listed(election) { Ok(()) } else { Err(Problem::new(Code::NotInAMeeting, format!("in a meeting, {advice}"))) }
}

/// Refuses a meeting where a route is about options, ballots or a result.
pub(super) fn refuse_meeting(election: &ElectionState) -> Result<(), Problem> {
    if election.is_meeting() {
        refuse_in_meetings(election, "each vote has its own options and result: use its id")
    } else {
        Ok(())
    }
}

fn refusal_model(problem: &Problem) -> AnnouncementRefusal {
    let refusal = Fields::<AnnouncementRefusal> {
        code: problem.code().to_owned(),
        detail: problem.detail().to_owned(),
        field: problem.field_path().map(str::to_owned),
        translations: Some(problem.sentences()),
    };
    refusal.build()
}

/// Refuses a vote where a route would publish or open it.
fn refuse_vote(election: &ElectionState) -> Result<(), Problem> {
    match election.meeting_id() {
        Some(meeting) => refuse_in_meetings(election, &format!("open a vote with `POST /meetings/{meeting}/votes/{{vote}}/open`")),
        None => Ok(()),
    }
}

/// Returns the time when an election entered `phase`.
fn entered_at(election: &ElectionState, phase: Phase) -> Option<Timestamp> {
    election.acts().iter().find(|act| act.phase == phase).map(|act| act.timestamp)
}

/// Returns the time that lists are sorted by. An election without dates comes last until it is opened.
fn start_of(election: &ElectionState) -> Timestamp {
    let stated = Some(election.definition().opens_at).filter(|start| *start != NO_START);
    stated.or_else(|| entered_at(election, Phase::Open)).unwrap_or(Timestamp::MAX)
}

/// Parses the context in an `If-Match` header.
pub(super) fn expected_context(if_match: Option<&str>) -> Result<Option<Digest>, Problem> {
    let Some(value) = if_match else { return Ok(None) };
    let wrong = || {
        let value: String = value.chars().take(80).collect();
        Problem::new(Code::InvalidRequest, format!("If-Match: `{value}` is not one context in double quotes"))
    };
    let context = value.trim().strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).ok_or_else(wrong)?;
    context.parse().map(Some).map_err(|_| wrong())
}

impl ElectionsApi {
    /// Drops the refusal of a resumed request if the election has reached `goal`: an earlier attempt may have taken it there.
    fn unless_reached(
        &self,
        headers: &HeaderMap,
        id: ElectionId,
        goal: Phase,
        outcome: Result<(), Problem>,
    ) -> Result<(), Problem> {
        let has_reached = |now: Arc<ElectionState>| match now.phase() {
            // Closing cancels a secret election in which nobody voted, and one with a partner in which too few did.
            Phase::Cancelled if goal == Phase::Closed => {
                let has_too_few = now.voted() == 0 || now.cancel_reason() == Some(ServerReason::TooFewBallots.as_str());
                now.closed_height().is_some() && has_too_few
            }
            Phase::Cancelled => goal == Phase::Cancelled,
            phase => phase >= goal,
        };
        let is_done = || is_resumed(headers) && self.0.ledgers.chains().election(id).is_some_and(has_reached);
        outcome.or_else(|problem| if problem.is(Code::WrongPhase) && is_done() { Ok(()) } else { Err(problem) })
    }

    async fn status(&self, caller: Option<&Caller>, election: &Arc<ElectionState>) -> Result<VoterStatus, Problem> {
        let account = self.0.access.identified(caller.map(|caller| caller.account.clone()), election).await?;
        let account = account.as_ref();
        let meeting = self.0.ledgers.meeting_of(election);
        let pseudonym = account.and_then(|account| self.0.access.pseudonym_of(account, meeting.id()));
        let key = pseudonym.and_then(|pseudonym| own_key(&meeting, &pseudonym));
        let sequence = pseudonym.and_then(|pseudonym| own_ballot(election, &pseudonym)).map(|ballot| ballot.sequence);
        let weighs = pseudonym.and_then(|pseudonym| meeting.voter(&pseudonym)).map(|record| record.weight);
        let (weight, entitlement) = match account.and_then(|account| account.label_in(meeting.id())) {
            Some(label) => match self.0.rolls.voter(meeting.id(), label).await? {
                Some(voter) => (Some(weighs.unwrap_or(voter.weight)), Some(self.0.rolls.entitlement(election, &voter))),
                None => (None, None),
            },
            // The caller has signed in by key proof, or is no voter here. A finished election no longer knows a key's audiences.
            None if meeting.phase().is_finished() && !election.terms().audiences().is_empty() => (weighs, None),
            None => (weighs, pseudonym.and_then(|pseudonym| meeting.entitlement_of(&pseudonym))),
        };
        let place = match (caller, weight) {
            (None, _) => RollPlace::SignedOut,
            (Some(_), None) => RollPlace::NotListed,
            (Some(_), Some(_)) => RollPlace::Listed(entitlement),
        };
        let is_safe = |height| self.0.ledgers.is_safe(election.id(), height);
        let mut standing = VoterStanding::of_voter(election, &meeting, pseudonym.as_ref(), place, &is_safe);
        if matches!(standing.status, VotingStatus::CanVote | VotingStatus::CanVoteAgain)
            && voting_gateway_elections::agenda::is_outdated(&self.0.ledgers.chains().of(election.id()).replica.state(), election)
        {
            (standing.status, standing.proxies_left) = (VotingStatus::Closed, 0);
        }
        if let Some(holder) = pseudonym.as_ref().filter(|_| standing.proxies_left > 0) {
            let state = self.0.ledgers.chains().of(election.id()).replica.state();
            if let Some(instructions) = voting_gateway_elections::agenda::Instructions::in_vote(&state, election) {
                instructions.restrict(&mut standing, election, &meeting, holder);
            }
        }
        Ok(VoterStatus { weight, key, sequence, standing, voter: pseudonym.zip(entitlement) })
    }

    async fn page(&self, caller: Option<&Caller>, wanted: Listed, paging: Paging) -> Result<ListResponse, Problem> {
        let state = self.0.ledgers.chains().snapshot();
        let run = self.0.access.run_by(caller).await?;
        let visible: Vec<_> =
            state.elections().filter(|election| is_listed(election) && is_visible(election, run.has(election.id()))).collect();
        let mut listed = Vec::new();
        for election in visible {
            let is_admitted = run.has(election.id()) || self.0.access.admits(caller, election).await?;
            if is_admitted && (wanted == Listed::All || self.status(caller, election).await?.standing.online) {
                listed.push(Arc::clone(election));
            }
        }
        let ids: HashSet<ElectionId> = listed.iter().map(|election| election.id()).collect();
        let (page, next) = paging.cut(listed, |one| chronological(start_of(one), &one.definition().title, one.id()));
        let mut items = Vec::new();
        for election in page {
            let mut item = list_item(&election, self.status(caller, &election).await?);
            item.managed = run.has(election.id());
            item.erased = (item.managed && self.0.ledgers.erased_at(election.id()).is_some()).then_some(true);
            if let Some(helper) = caller.filter(|_| !item.managed) {
                item.duty = Box::pin(self.0.access.duty(&helper.account, &election)).await?;
            }
            let newest = self.0.rolls.lineage().successors(&election).last().map(|newest| newest.id());
            item.replaced_by = newest.filter(|id| ids.contains(id)).map(|id| id.to_string());
            items.push(item);
        }
        Ok(ListResponse::Page(Json(items), next))
    }

    pub(super) async fn show(&self, id: ElectionId, caller: Option<&Caller>) -> Result<Json<Election>, Problem> {
        let state = self.0.ledgers.chains().of(id).replica.state();
        let election = state.election(id).ok_or_else(|| Problem::no_election(id))?;
        let status = self.status(caller, election).await?;
        let definition = election.definition();
        let managed = match caller {
            Some(caller) => self.0.access.runs(caller, id).await?,
            None => false,
        };
        let may_export = caller.is_some_and(|caller| !caller.is_program() && caller.check_confirmed().is_ok());
        let eligible_voters = if managed && may_export {
            let page = self.0.rolls.page(id, None, MAX_LISTED_VOTERS).await?;
            page.into_iter().map(|(_, voter)| voter.label).collect()
        } else {
            Vec::new()
        };
        let hands_out_links = managed
            && election.phase() == Phase::Draft
            && election.meeting_id().is_none()
            && !caller.is_some_and(Caller::is_program);
        let link = |name: &str| hands_out_links.then(|| self.0.elections.trustee_link(id, name));
        let mut shown = public_model(election);
        shown.eligible_voters = eligible_voters;
        shown.sealing =
            definition.secrecy.trustees().map(|trustees| sealing_model(trustees, election, self.0.elections.invitations(id), link));
        shown.discloses = managed.then(|| Disclosure::of(election)).flatten().map(disclosure_model);
        // A tie is part of the result, so it is hidden with it.
        if election.may_have_open_tie()
            && (managed || self.0.access.shows_results(caller, election).await?)
            && self.0.elections.open_tie(election).await?.is_some()
        {
            shown.awaits = Some(AwaitedDecision::Tie);
        }
        shown.chain = state.chain().to_string();
        shown.has_voted = status.standing.online;
        shown.eligible = status.is_eligible();
        shown.managed = managed;
        if let Some(helper) = caller.filter(|_| !managed) {
            shown.duty = Box::pin(self.0.access.duty(&helper.account, election)).await?;
        }
        shown.my_weight = status.weight;
        shown.my_key = status.key.map(|key| key.to_string());
        shown.my_sequence = status.sequence;
        shown.reason = status.standing.reason(election.phase()).map(word);
        shown.standing = (!election.is_meeting()).then_some(status.standing);
        shown.weights_may_reveal = self.weights_may_reveal(election).await.then_some(true);
        shown.small_sums = Box::pin(self.small_sums(election, status.voter)).await?;
        if managed && lacks_voters(election) {
            shown.lacks_voters = Some(true);
            shown.partner_can_accept = self.0.elections.partner_can_accept(election).await?.then_some(true);
        }
        shown.lacks_backup = (managed && lacks_backup(&self.0, election).await?).then_some(true);
        let roll = voting_gateway_ledger::ledger::members::roll_id(election);
        shown.roll_outdated = self.0.rolls.seems_outdated(roll).then_some(true);
        shown.roll_repairs = self.0.rolls.repairs(roll).await?;
        shown.units = self.0.rolls.units(election).await;
        shown.corrections = corrections(&state, id);
        Box::pin(self.add_lineage(&mut shown, election, caller)).await?;
        if managed {
            shown.differences = Box::pin(self.0.elections.draft_differences(election, may_export)).await;
            shown.differences.extend(Box::pin(self.0.nominations.nominee_warnings(election)).await);
        }
        Ok(Json(shown))
    }

    /// Says what an election replaces, and what replaces it.
    async fn add_lineage(&self, shown: &mut Election, election: &ElectionState, caller: Option<&Caller>) -> Result<(), Problem> {
        shown.replaces = self.0.access.replaced_election(caller, election).await?;
        shown.replaced_by = self.0.access.successor(caller, election).await?.map(|newest| newest.id().to_string());
        let Some(organiser) = caller.filter(|_| shown.managed) else { return Ok(()) };
        if let Some(earlier) = &mut shown.replaces {
            earlier.notes = self.0.elections.replacement_notes(election).await?;
        }
        if let Some(draft) = self.0.rolls.lineage().replacement(election).filter(|later| !later.was_announced())
            && self.0.access.runs(organiser, draft.id()).await?
        {
            shown.replacement_draft = Some(draft.id().to_string());
        }
        Ok(())
    }

    async fn weights_may_reveal(&self, election: &ElectionState) -> bool {
        if election.is_called() {
            self.0.meetings.warning(election).is_some_and(|warning| warning.weights)
        } else {
            self.0.rolls.weights_may_reveal(election).await
        }
    }

    /// A vote that is called has a warning of its own, which knows who is entitled.
    async fn small_sums(
        &self,
        election: &Arc<ElectionState>,
        reader: Option<(Pseudonym, Entitlement)>,
    ) -> Result<Option<SecrecyWarning>, Problem> {
        let home = self.0.ledgers.meeting_of(election);
        let takes_ballots = matches!(election.phase(), Phase::Scheduled | Phase::Open) && !election.is_meeting();
        if !takes_ballots || election.is_called() || !may_have_small_sums(election, &home) {
            return Ok(None);
        }
        let roll = self.0.rolls.entitlements(&home).await?;
        Ok(Some(small_sums(election, &home, &roll, reader)).filter(|warning| !warning.is_empty()))
    }

    /// Returns the charter that a request asks for, without a term for the key, and its audiences. `earlier` are those of `before`.
    pub(super) fn charter(
        &self,
        id: ElectionId,
        new: NewElection,
        before: Option<&ElectionState>,
        earlier: &[Audience],
    ) -> Result<(Charter, Vec<Audience>), Problem> {
        let (charter, audiences) = self.requested_charter(id, new, before, AudienceBuilder::new(earlier), Venue::Election)?;
        check_draft(&charter)?;
        Ok((charter, audiences))
    }

    /// Like [`Self::charter`], but its terms are not checked yet, so that those of a meeting or a vote can be added.
    pub(super) fn requested_charter(
        &self,
        id: ElectionId,
        mut election: NewElection,
        before: Option<&ElectionState>,
        mut audiences: AudienceBuilder<'_>,
        venue: Venue,
    ) -> Result<(Charter, Vec<Audience>), Problem> {
        put_in_order(&mut election);
        let (mut questions, mut all_bylaws) = (Vec::new(), Vec::new());
        for (index, contest) in election.contests.iter_mut().flatten().enumerate() {
            let file = requested_file(index, contest)?;
            fill_in(contest, &file);
            questions.push(requested_question(index, contest, &mut audiences)?);
            let bylaws = fitted(contest, &file, venue).map_err(|flaw| flawed(index, flaw))?;
            add_groups(index, contest, &bylaws, &mut audiences)?;
            all_bylaws.push(bylaws);
        }
        let audiences = audiences.done();
        let names = audiences.iter().map(|audience| audience.name.clone()).collect();
        let options_of = |contest: &NewContest| {
            contest.options.iter().map(|option| option.name.clone()).filter(|name| !is_kept_place(name)).collect()
        };
        let requested: Vec<_> = election.contests.iter().flatten().map(options_of).chain(election.candidates.clone()).collect();
        let (languages, paper, proxies) = (election.languages.take(), election.paper, election.proxies);
        let allows_striking = election.striking == Some(true);
        let Charter { definition, terms } = self.with_bylaws(id, election, before, all_bylaws)?.with_questions(names, questions);
        let terms =
            terms.with_languages(languages.map(|given| translations::fitted(given.into(), &requested, &definition.contests)));
        let terms = terms.with_paper(paper.map(Into::into)).with_proxies(proxies.map(Into::into)).with_striking(allows_striking);
        let charter = Charter { definition, terms };
        check_sides(&charter)?;
        Ok((charter, audiences))
    }

    /// Returns the definition that a request asks for, with no term but these bylaws. Its check needs them.
    fn with_bylaws(
        &self,
        id: ElectionId,
        new: NewElection,
        before: Option<&ElectionState>,
        bylaws: Vec<Bylaws>,
    ) -> Result<Charter, Problem> {
        let has_no_dates = new.start_date.is_empty() && new.end_date.is_empty();
        let timing = Timing::from(new.timing.unwrap_or(if has_no_dates { TimingRule::Officer } else { TimingRule::Fixed }));
        let time = |field: &str, text: &str, none: Timestamp| match (text, timing) {
            ("", Timing::Officer) => Ok(none),
            ("", Timing::Fixed) => Err(Problem::worded(Code::InvalidDefinition, "refusal-time-missing", &[]).about(field)),
            _ => text.parse::<Timestamp>().map_err(|error| Problem::invalid_field(field, error)),
        };
        let contests = match (new.contests, new.candidates) {
            (Some(contests), None) => contests
                .into_iter()
                .enumerate()
                .map(|(index, contest)| requested_contest(index, contest))
                .collect::<Result<_, _>>()?,
            (None, Some(candidates)) => {
                vec![default_contest(new.title.clone(), CountMethodId::Plurality, candidates)]
            }
            _ => return Err(Problem::invalid_at("contests", "give either `contests` or `candidates`")),
        };
        let office = self.0.config.trustees.as_ref();
        let keys = Keys::new(self.0.elections.invitations(id), before);
        let secrecy = requested_secrecy(new.secrecy, new.sealing, office, &keys)?;
        let definition = ElectionDefinition {
            id,
            title: new.title,
            description: new.description,
            contests,
            opens_at: time("start_date", &new.start_date, NO_START)?,
            closes_at: time("end_date", &new.end_date, NO_END)?,
            timing,
            revote: new.revote.map_or(RevoteRule::FirstCounts, Into::into),
            secrecy: secrecy.clone().unwrap_or(Secrecy::Open),
            results: new.results.map_or(ResultVisibility::AfterClose, Into::into),
            registrar: self.0.ledgers.registrar(),
            created_by: self.0.config.office.clone(),
        };
        let Charter { mut definition, terms } = Charter::from(definition).with_bylaws(bylaws);
        definition.check_under(&terms).map_err(|error| Problem::invalid_definition(&error, &definition.contests))?;
        if secrecy.is_none() {
            // Simulated trustees guard nothing, so a demonstration uses them only on request.
            let is_simulated = |office: &&Trustees| self.0.config.is_demo && demo::are_simulated(&self.0, office);
            definition.secrecy = default_secrecy(&definition, office.filter(|office| !is_simulated(office)), &keys)?;
            definition.check_under(&terms)?;
        }
        if definition.timing == Timing::Fixed && definition.closes_at <= self.0.clock.now() {
            let reason = format!("the end, {}, has passed", definition.closes_at);
            return Err(Problem::invalid_field("end_date", reason).translated("reason-end-passed", &[]));
        }
        Ok(Charter { definition, terms })
    }
}

/// Describes an election for a list, without what depends on other elections or on who runs it.
fn list_item(election: &ElectionState, status: VoterStatus) -> ElectionListItem {
    let definition = election.definition();
    let item = Fields::<ElectionListItem> {
        id: election.id().to_string(),
        title: definition.title.clone(),
        description: definition.description.clone(),
        start_date: definition.opens_at.to_string(),
        end_date: election.closes_at().to_string(),
        has_voted: status.standing.online,
        phase: election.phase().to_string(),
        eligible: status.is_eligible(),
        roll_size: election.roll().voters,
        voted: Turnout::with_paper(election),
        secrecy: secrecy_word(&definition.secrecy).to_owned(),
        timing: Some(word(definition.timing)),
        titles: election.terms().languages().map(translations::titles),
        standing: Some(status.standing),
        // These need more than the election's state, and are filled in later.
        managed: false,
        duty: None,
        replaced_by: None,
        erased: None,
    };
    item.build()
}

/// Describes what an election's state says, the same for every caller.
pub(super) fn public_model(election: &ElectionState) -> Election {
    let (id, definition, terms, turnout) = (election.id(), election.definition(), election.terms(), Turnout::of(election));
    let is_earlier = election.was_announced() && terms.have_bylaws() && election.edition() < voting_core::count::Edition::LATEST;
    let shown = Fields::<Election> {
        id: id.to_string(),
        title: definition.title.clone(),
        description: definition.description.clone(),
        start_date: definition.opens_at.to_string(),
        end_date: definition.closes_at.to_string(),
        closes_at: election.closes_at().to_string(),
        opened_at: entered_at(election, Phase::Open).map(|at| at.to_string()),
        closed_at: entered_at(election, Phase::Closed).map(|at| at.to_string()),
        created_by: definition.created_by.clone(),
        contests: ContestModel::all(election),
        phase: election.phase().to_string(),
        timing: word(definition.timing),
        revote: word(definition.revote),
        results: word(definition.results),
        secrecy: secrecy_word(&definition.secrecy).to_owned(),
        roll_size: election.roll().voters,
        roll_weight: election.roll().weight,
        struck: StruckModel::of(election),
        frozen_roll: election.frozen_roll().map(|root| root.to_string()),
        roll_extensions: election.roll_extensions().iter().map(RollExtensionModel::from).collect(),
        withdrawals: WithdrawalModel::of_options(election),
        certified: election.certified(),
        voted: turnout.voted,
        ballots: turnout.ballots,
        cancel_reason: election.cancel_reason().map(str::to_owned),
        registrar: definition.registrar.to_string(),
        context: election.context().to_string(),
        ballot_context: election.ballot_context().to_string(),
        restores: election.restores().iter().map(RestoreModel::of_election).collect(),
        least_sequence: restores::least_sequence(election),
        paper: terms.paper().map(Into::into),
        striking: terms.allow_striking().then_some(true),
        awaits_paper: AwaitedPaper::of(election),
        awaits: election.awaits_final_roll().then_some(AwaitedDecision::FinalRoll),
        earlier_edition: is_earlier.then(|| election.edition().number()),
        proxies: terms.proxies().map(Into::into),
        meeting: election.meeting_id().or_else(|| election.is_meeting().then_some(id)).map(|id| id.to_string()),
        meeting_audiences: if is_listed(election) { Vec::new() } else { terms.audiences().to_vec() },
        quorum_rule: terms.quorum().map(Into::into),
        languages: terms.languages().map(|languages| translations::shown(languages, &definition.contests)).as_ref().map(Into::into),
        nominations_hash: terms.nominations().map(|record| record.to_string()),
        follows: terms.vote().and_then(|vote| vote.follows).map(|id| id.to_string()),
        // These need more than the election's state, and are filled in later.
        eligible_voters: Vec::new(),
        sealing: None,
        discloses: None,
        chain: String::new(),
        has_voted: false,
        eligible: false,
        managed: false,
        duty: None,
        my_key: None,
        my_weight: None,
        my_sequence: None,
        reason: None,
        standing: None,
        roll_outdated: None,
        roll_repairs: Vec::new(),
        weights_may_reveal: None,
        small_sums: None,
        lacks_voters: None,
        partner_can_accept: None,
        lacks_backup: None,
        dropped_labels: None,
        corrections: Vec::new(),
        replaces: None,
        replaced_by: None,
        replacement_draft: None,
        differences: Vec::new(),
        units: RollUnits::default(),
    };
    shown.build()
}

fn disclosure_model(found: Disclosure) -> DisclosureModel {
    let model = Fields::<DisclosureModel> {
        few: found.few,
        few_in: found.few_in,
        alike: found.alike,
        weights: found.weights,
        weights_undecided: found.weights_undecided,
        groups: found.groups,
    };
    model.build()
}
