//! Takes an election through its phases.
//!
//! ```text
//!  create ─▶ draft ─▶ publish ─▶ open ─▶ close ─▶ certify_result ─▶ publish_result
//! ```

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::{NewTieDecision, PartnerName};
use voting_core::codec::Canonical as _;
use voting_core::election::{Phase, Timing};
use voting_core::entry::Act;
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::{ElectionState, Refusal};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::has_reached;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_ledger::ledger::visibility::DELETED_REASON;
use voting_gateway_rolls::roll::Size;

use super::custody::{is_server_alone, server_in};
use super::disclosure::Disclosure;
use super::partnered::is_decrypted_by_servers;
use super::preconditions;
use super::server_trustee::{has_nothing_to_count, lacks_only_server};
use super::service::Elections;

/// Whether closing an election publishes its result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Publish {
    No,
    /// Not if it reveals how people voted.
    UnlessRevealing,
    /// A revealing result too, if the request comes after the decryption, and so after the warning.
    OnceWarned,
}

impl Elections {
    /// Hides a draft for good. The ledger forgets nothing, so the draft is cancelled with a reason that marks it as deleted.
    pub async fn delete_draft(&self, election: &ElectionState) -> Result<(), Problem> {
        let is_draft = |now: Option<&ElectionState>| match now {
            Some(now) if now.was_announced() => {
                Err(Problem::new(Code::WrongPhase, "the election has been announced: cancel it instead, and give a reason"))
            }
            _ => Ok(()),
        };
        is_draft(Some(election))?;
        if election.phase() == Phase::Cancelled {
            return Ok(());
        }
        self.ledgers.act_if(election.id(), Act::Cancel { reason: DELETED_REASON.to_owned() }, &is_draft).await
    }

    /// Publishes an election, or starts the ceremony if it needs people as trustees. It must still have the `expected`
    /// context, or else that of `election`.
    pub async fn publish(&self, election: &ElectionState, expected: Option<Digest>) -> Result<(), Problem> {
        let saved = Box::pin(self.drop_stored_labels(election, expected)).await?;
        let expected = if saved.is_some() { None } else { expected };
        let election = saved.as_deref().unwrap_or(election);
        let id = election.id();
        self.rolls.keyring().check_stored(id).await?;
        if let Some((partner, _)) = PartnerName::of(election.definition()) {
            return Box::pin(self.publish_with_partner(election, &partner, expected)).await;
        }
        // A program that expects a ceremony publishes a second time after it.
        if election.phase() == Phase::Scheduled
            && is_server_alone(election.definition())
            && is_published_as(election, election, expected)
        {
            return Ok(());
        }
        if !matches!(election.phase(), Phase::Draft | Phase::Ready) || server_in(election.definition()).is_none() {
            return self.advance_publication(election, expected).await;
        }
        self.server_key(election).await?;
        if !is_server_alone(election.definition()) {
            self.advance_publication(election, expected).await?;
            self.work_for_server.notify_one();
            return Ok(());
        }
        if election.phase() == Phase::Draft {
            self.advance_publication(election, expected).await?;
        }
        self.hold_ceremony(id).await?;
        match self.advance_publication(election, expected).await {
            // A simultaneous request was faster.
            Err(_) if self.ledgers.chains().election(id).is_some_and(|now| is_published_as(&now, election, expected)) => Ok(()),
            outcome => outcome,
        }
    }

    pub(super) async fn advance_publication(&self, election: &ElectionState, expected: Option<Digest>) -> Result<(), Problem> {
        let changed = |now: &ElectionState| changed_meanwhile(now, expected);
        let can_be_held = |election: &ElectionState, roll| self.check_can_be_held(election, roll);
        let (id, context) = (election.id(), expected.unwrap_or_else(|| election.context()));
        self.rolls.publish_election(id, context, changed, can_be_held, Box::pin(self.make_way_for(id))).await
    }

    pub(super) fn check_can_be_held(&self, election: &ElectionState, roll: Size) -> Result<(), Problem> {
        self.check_may_replace(election.id())?;
        self.run_offs().check_up_to_date(election)?;
        self.check_trustees(election)?;
        preconditions::check(election, roll, self.clock.now())
    }

    /// Opens an election, unless its end has passed, or the server has lost its key.
    pub async fn open(&self, election: &ElectionState) -> Result<(), Problem> {
        // Nobody can know whether the scheduler will be faster.
        if election.phase() == Phase::Open && election.definition().timing == Timing::Fixed {
            return Ok(());
        }
        if election.phase() == Phase::Scheduled {
            preconditions::check_end(election, self.clock.now())?;
            self.run_offs().check_up_to_date(election)?;
            self.check_countable(election).await?;
        }
        self.ledgers.advance(election, Phase::Open).await
    }

    /// Checks that the server still has the election's secret, and its key if the ballots could not be counted without it.
    /// The same goes for its partner's key, as far as the partner has said.
    pub async fn check_countable(&self, election: &ElectionState) -> Result<(), Problem> {
        let active = election.sealed().map_or(0, |sealed| sealed.ceremony().active().len());
        if election.definition().secrecy.trustees().is_some_and(|trustees| usize::from(trustees.threshold) >= active) {
            self.server_key(election).await?;
        }
        self.check_partner_has_key(election).await?;
        self.rolls.secret(roll_id(election)).await.map(drop)
    }

    /// Moves an election's end. Repeating it changes nothing.
    pub async fn prolong(&self, election: &ElectionState, until: Timestamp) -> Result<(), Problem> {
        self.ledgers.act_unless(election.id(), Act::Prolong { until }, &|now| now.closes_at() == until).await
    }

    /// Closes an election and counts it, unless that needs people or takes long.
    ///
    /// An election with paper stays closed until its paper is counted. The scheduler then does the rest. One that waits for its
    /// final roll or for the decision of a tie stays closed until that comes.
    pub async fn close(&self, before: &ElectionState, publish: Publish) -> Result<(), Problem> {
        let (id, publishes) = (before.id(), publish != Publish::No);
        let may_reveal = publish == Publish::OnceWarned && before.tally().is_some();
        if !matches!(before.phase(), Phase::Closed | Phase::Tallied) {
            self.check_partner_can_count(before).await?;
            if before.phase() == Phase::Open {
                self.run_offs().check_no_second_office(before)?;
            }
            self.ledgers.advance(before, Phase::Closed).await?;
        }
        let closed = self.ledgers.current(id)?;
        let needs_nobody = is_decrypted_by_servers(closed.definition());
        let may_wait = closed.awaits_paper() || closed.terms().allow_striking() || closed.may_have_open_tie();
        if closed.phase() == Phase::Closed && (needs_nobody || may_wait || lacks_only_server(&closed)) {
            self.order_count(&closed, publishes).await?;
        }
        self.finish_count(&closed, publishes, may_reveal).await
    }

    /// Records a person's decision of the tie for which a count waits, and goes on with the count. It is safe to repeat.
    pub async fn decide_tie(&self, election: &Arc<ElectionState>, decision: NewTieDecision) -> Result<(), Problem> {
        self.record_decision(election, decision).await?;
        self.resume_count(election.id()).await
    }

    /// Goes on with a count that has waited for a decision, as far as closing would have taken it. A revealing result stays held.
    pub async fn resume_count(&self, id: ElectionId) -> Result<(), Problem> {
        let closed = self.ledgers.current(id)?;
        if !matches!(closed.phase(), Phase::Closed | Phase::Tallied) {
            return Ok(());
        }
        // The scheduler would publish these a moment later.
        let publishes_itself = closed.definition().timing == Timing::Fixed || closed.meeting_id().is_some();
        let publishes = publishes_itself || self.is_publication_ordered(id).await?;
        if is_decrypted_by_servers(closed.definition()) || lacks_only_server(&closed) {
            self.wait_for_servers(&closed).await?;
        }
        self.finish_count(&closed, publishes, false).await
    }

    /// Certifies and publishes the result of an election that was like `closed` before the server had its turn, unless it waits.
    async fn finish_count(&self, closed: &ElectionState, publishes: bool, may_reveal: bool) -> Result<(), Problem> {
        let id = closed.id();
        if has_nothing_to_count(closed) || closed.awaits_paper() || closed.awaits_final_roll() {
            return Ok(());
        }
        let decrypted = self.ledgers.current(id)?;
        if decrypted.phase() == Phase::Closed && decrypted.tally().is_some() && self.open_tie(&decrypted).await?.is_none() {
            self.certify_result(id).await?;
        }
        let counted = self.ledgers.current(id)?;
        if publishes && counted.phase() == Phase::Tallied && (may_reveal || Disclosure::of(&counted).is_none()) {
            self.publish_result(&counted).await?;
        }
        if self.ledgers.current(id)?.phase() == Phase::Cancelled {
            return Err(Problem::new(Code::WrongPhase, "the election was cancelled meanwhile; it has no result"));
        }
        Ok(())
    }

    /// Counts a closed election and submits the report's digest, unless somebody else has. The authorities certify it if their own
    /// count agrees.
    pub async fn certify_result(&self, id: ElectionId) -> Result<(), Problem> {
        let snapshot = self.ledgers.chains().of(id).replica.state();
        let election = snapshot.election(id).ok_or_else(|| Problem::no_election(id))?;
        if has_reached(election, Phase::Tallied)? {
            return Ok(());
        }
        if election.awaits_final_roll() {
            return Err(Code::RollNotFinal.into());
        }
        if election.awaits_paper() {
            return Err(Code::PaperUnfinished.into());
        }
        if self.open_tie(election).await?.is_some() {
            return Err(Code::TieOpen.into());
        }
        let seed = self.lot_seed(election).await?;
        let needed = election.definition().secrecy.trustees().map_or(0, |trustees| trustees.threshold);
        let counted = Arc::clone(election);
        let counting = tokio::task::spawn_blocking(move || {
            // The replica may be about to begin this count. Both then share it.
            if counted.expect_count(seed) {
                counted.finish_count();
            }
            counted.result(seed)
        });
        let report = counting.await.map_err(Problem::internal)?.ok_or_else(|| {
            let valid = election.sealed().map_or(0, |sealed| sealed.parts().len());
            Problem::from(Refusal::NotDecrypted { valid, needed })
        })?;
        self.ledgers.reach(id, Phase::Tallied, Act::Tally { report: report.digest() }).await
    }

    /// Makes a counted election's result public.
    pub async fn publish_result(&self, election: &ElectionState) -> Result<(), Problem> {
        if election.phase() == Phase::Tallied {
            self.run_offs().check_no_second_office(election)?;
        }
        self.ledgers.advance(election, Phase::Published).await
    }

    /// Ends an election without a result. Everyone can read the reason.
    pub async fn cancel(&self, id: ElectionId, reason: String) -> Result<(), Problem> {
        self.ledgers.act_if(id, Act::Cancel { reason }, &check_stays_hidden).await
    }
}

/// A cancelled election's bundle is hidden once it is decrypted, but a vote's decryption would be public with its meeting.
fn check_stays_hidden(election: Option<&ElectionState>) -> Result<(), Problem> {
    if election.is_some_and(|vote| vote.meeting_id().is_some() && Disclosure::of(vote).is_some()) {
        return Err(Problem::new(Code::WrongPhase, "this vote is counted: announce its outcome or publish it, or repeat it"));
    }
    Ok(())
}

/// Returns the refusal to publish a draft that is no longer the one that the request has seen.
pub(super) fn changed_meanwhile(now: &ElectionState, expected: Option<Digest>) -> Problem {
    match expected {
        Some(_) => Problem::draft_changed(now.context()),
        None => Problem::new(
            Code::ChangedMeanwhile,
            "somebody else changed the election at the same time, so it was not announced: check it, then try again",
        ),
    }
}

/// Whether an election is published with the context that a request to publish `seen` expects.
fn is_published_as(now: &ElectionState, seen: &ElectionState, expected: Option<Digest>) -> bool {
    matches!(now.phase(), Phase::Scheduled | Phase::Open) && now.context() == expected.unwrap_or_else(|| seen.context())
}
