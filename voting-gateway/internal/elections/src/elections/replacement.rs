//! Replaces an election that no correction can mend.
//!
//! ```text
//!  choose ─▶ (stop the earlier one) ─▶ the draft ─▶ the roll ┄ edit ┄▶ all checks ─▶ cancel the earlier one ─▶ announce
//! ```
//!
//! The cancellation comes before the announcement, so the two never take ballots at once, wherever a gateway crashes. Every step
//! first looks whether it is done, so a repeated request finishes what is missing.

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{NewReplacement, ReplacedElection, ReplacementNote};
use voting_core::election::{Charter, ElectionDefinition, Phase, Terms, Timing, Trustees};
use voting_core::entry::{Act, Determination, MAX_REASON_BYTES};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::text::check_reason;
use voting_gateway_rolls::roll::Lineage;
use voting_gateway_rolls::teams::ReplacementOrder;

use super::derive::{Start, derive};
use super::preconditions::check_draft;
use super::run_off::{MIN_PERIOD, period_like};
use super::service::Elections;

/// The reason for the cancellation, if the store has lost the organiser's.
const USUAL_REASON: &str = "This election was stopped so that it can be held again.";

impl Elections {
    /// Checks a request to replace an election. Returns the replacement's id, and what to store with its team.
    pub fn choose_replacement(
        &self,
        earlier: &ElectionState,
        request: &NewReplacement,
    ) -> Result<(ElectionId, ReplacementOrder), Problem> {
        let refused = |detail: &str| Problem::new(Code::WrongPhase, detail);
        let id = self.rolls.lineage().replacement_id(earlier);
        let id = id.ok_or_else(|| refused("the election is not announced yet: edit it directly"))?;
        check_uncounted(earlier)?;
        self.ledgers.check_not_erased(earlier.id())?;
        if self.ledgers.chains().election(id).is_some_and(|later| later.was_announced()) {
            return Err(refused("the election has been replaced already: correct or replace the new one"));
        }
        let reason = earlier.cancel_reason().or(request.reason.as_deref()).unwrap_or_default().trim();
        check_reason(reason, MAX_REASON_BYTES)?;
        Ok((id, ReplacementOrder { reason: reason.to_owned(), has_new_links: request.new_links == Some(true) }))
    }

    /// Cancels an election, unless that has happened.
    pub async fn stop(&self, id: ElectionId, reason: String) -> Result<(), Problem> {
        self.ledgers.act_unless(id, Act::Cancel { reason }, &|now| now.phase() == Phase::Cancelled).await
    }

    /// Sets up a replacement as a draft, as far as an earlier attempt has not. `standing` are the office's trustees.
    pub async fn create_replacement(
        &self,
        earlier: &ElectionState,
        id: ElectionId,
        standing: Option<&Trustees>,
    ) -> Result<(), Problem> {
        let current = || self.ledgers.chains().election(id);
        if current().is_none() {
            let mut charter = self.replacement_charter(earlier, id, standing).await?;
            let terms = earlier.terms();
            self.rolls.copy_audiences(earlier, id, &|_| true).await?;
            self.inherit_partner(&mut charter.definition).await?;
            // Trustees who were spared a ceremony, or half of one, get the short one.
            self.create_with_ceremony(charter, terms.has_short_ceremony() || terms.key_record().is_some()).await?;
        }
        // A roll that has voters may have been edited since.
        if current().is_some_and(|draft| draft.phase() == Phase::Draft && draft.roll_size() == 0) {
            self.rolls.hand_on(earlier.id(), id).await?;
        }
        Ok(())
    }

    /// Starts from the whole of the earlier charter, so that every rule carries over. The key does not: it may be the mistake.
    pub async fn replacement_charter(
        &self,
        earlier: &ElectionState,
        id: ElectionId,
        standing: Option<&Trustees>,
    ) -> Result<Charter, Problem> {
        let history = self.history(earlier).await?;
        let now = self.clock.now();
        let derived = derive(earlier, Start::Replacement(&history), |Charter { definition, terms }| {
            let (opens_at, closes_at) = match definition.timing {
                Timing::Fixed if definition.closes_at < now.saturating_add(MIN_PERIOD) => period_like(earlier, now),
                _ => (definition.opens_at, definition.closes_at),
            };
            let mut definition = ElectionDefinition { id, opens_at, closes_at, registrar: self.ledgers.registrar(), ..definition };
            self.invite_again(&mut definition, standing);
            Ok(Charter { definition, terms: terms.with_key_terms_of(&Terms::default()) })
        })?;
        check_draft(&derived.charter)?;
        Ok(derived.charter)
    }

    /// Checks that the election which a draft is to replace, if any, can still be cancelled.
    pub(super) fn check_may_replace(&self, id: ElectionId) -> Result<(), Problem> {
        self.rolls.lineage().predecessor(id).map_or(Ok(()), |earlier| check_uncounted(&earlier))
    }

    /// Takes the last steps before a draft is announced. It fixes the edition, which may be refused, and only then cancels the election
    /// that the draft replaces, unless the ledger would refuse to announce the draft.
    pub(super) async fn make_way_for(&self, id: ElectionId) -> Result<(), Problem> {
        self.choose_edition(id).await?;
        let Some(earlier) = self.rolls.lineage().predecessor(id) else { return Ok(()) };
        if self.ledgers.basis(id).state().election(earlier.id()).is_some_and(|earlier| earlier.phase() == Phase::Cancelled) {
            return Ok(());
        }
        self.check_ledger_takes(id, Phase::Scheduled)?;
        let reason = self.rolls.replacement_order(id).await?.map_or_else(|| USUAL_REASON.to_owned(), |order| order.reason);
        self.stop(earlier.id(), reason).await
    }

    /// Returns what the organiser of a replacement should know before announcing it.
    pub async fn replacement_notes(&self, draft: &ElectionState) -> Result<Vec<ReplacementNote>, Problem> {
        let earlier = self.rolls.lineage().predecessor(draft.id()).filter(|_| draft.phase() <= Phase::Ready);
        let Some(earlier) = earlier else { return Ok(Vec::new()) };
        if check_uncounted(&earlier).is_err() {
            return Ok(vec![ReplacementNote::Counted]);
        }
        let had_own_keys = self.rolls.reach(earlier.id(), true).await?.own_key > 0;
        let lacks_own_keys = had_own_keys && self.rolls.reach(draft.id(), true).await?.own_key == 0;
        let has_new_links = self.rolls.replacement_order(draft.id()).await?.is_none_or(|order| order.has_new_links);
        let notes = [
            (ReplacementNote::StillRunning, earlier.phase() != Phase::Cancelled),
            (ReplacementNote::ChangedSince, has_changed_since(&earlier, draft)),
            (ReplacementNote::OwnKeys, lacks_own_keys),
            (ReplacementNote::Frozen, earlier.frozen_roll().is_some() && draft.frozen_roll().is_none()),
            (ReplacementNote::Paper, earlier.paper().is_some() && draft.paper().is_some()),
            (ReplacementNote::Proxies, earlier.terms().proxies().is_some() && draft.terms().proxies().is_some()),
            (ReplacementNote::NewLinks, has_new_links),
        ];
        Ok(notes.into_iter().filter_map(|(note, applies)| applies.then_some(note)).collect())
    }
}

/// Describes what an election replaces, for those who may see both. A second replacement hides nothing that the first had to say.
pub fn replaced_election(lineage: &Lineage, id: ElectionId) -> Option<ReplacedElection> {
    let all = lineage.predecessors(id);
    let earlier = all.first()?;
    let model = Fields::<ReplacedElection> {
        id: Some(earlier.id().to_string()),
        reason: earlier.cancel_reason().map(str::to_owned),
        was_open: all.iter().flat_map(|earlier| earlier.acts()).any(|act| act.phase == Phase::Open),
        result_may_be_known: all.iter().any(|earlier| may_result_be_known(earlier)),
        notes: Vec::new(),
    };
    Some(model.build())
}

/// Whoever has the ledger can add up open ballots. One trustee's part of a decryption may be all that another needs.
fn may_result_be_known(election: &ElectionState) -> bool {
    let is_readable = election
        .sealed()
        .is_none_or(|sealed| !sealed.parts().is_empty() || sealed.mixes().iter().any(|mix| !mix.mixers().is_empty()));
    (is_readable && election.ballots() > 0) || election.paper().is_some_and(|paper| paper.is_settled() && paper.counted() > 0)
}

fn has_changed_since(earlier: &ElectionState, draft: &ElectionState) -> bool {
    let changes = [
        earlier.roll_extensions().last().map(|added| added.position),
        earlier.withdrawals().last().map(|withdrawal| withdrawal.position),
        earlier.corrections().last().map(|made| made.position),
        earlier
            .determinations()
            .iter()
            .rfind(|made| matches!(made.determination, Determination::Strike { .. } | Determination::Withdrawal { .. }))
            .map(|made| made.position),
    ];
    changes.into_iter().flatten().max() > draft.acts().first().map(|act| act.position)
}

fn check_uncounted(election: &ElectionState) -> Result<(), Problem> {
    if matches!(election.phase(), Phase::Tallied | Phase::Published) {
        let detail = format!("`{}` has been counted: its result stands, and it cannot be replaced", election.definition().title);
        return Err(Problem::new(Code::WrongPhase, detail));
    }
    Ok(())
}
