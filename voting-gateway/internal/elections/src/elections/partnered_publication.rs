//! Announces an election or a meeting that has a partner, in one request.
//!
//! ```text
//!  draft:  all checks ─▶ ask for the key ─▶ store its guarding ─▶ name it in the draft ─▶ begin the ceremony
//!  ready:  the ceremony's steps, in turn with the partner ─▶ announce
//! ```
//!
//! Each step follows from the ledger, and the partner gives the same key again. So a request may be cut off anywhere, be repeated,
//! or run beside another. Naming the key changes the draft's context, so drafts are compared without it.

use std::time::Duration;

use tokio::time::{Instant, timeout_at};
use voting_api::PartnerName;
use voting_api::codes::Code;
use voting_core::election::{Charter, Phase};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::partnered::{check_size, set_partner};
use super::phases::changed_meanwhile;
use super::service::Elections;
use crate::partner::{Guarding, PairingRecord, away, refusal};

/// How long a request waits for the partner in all. The announcement must still fit into the request's timeout.
const PARTNER_WAIT: Duration = Duration::from_secs(20);
/// An undisturbed request takes two steps, and looks once more. A step is taken again if another request gets in its way.
const MAX_STEPS: usize = 10;

impl Elections {
    /// Like [`Self::publish`]. `expected` may be the context from before an earlier attempt named the partner's key.
    pub(super) async fn publish_with_partner(
        &self,
        seen: &ElectionState,
        partner: &PartnerName,
        expected: Option<Digest>,
    ) -> Result<(), Problem> {
        let (id, draft, until) = (seen.id(), self.context_without_key(seen), Instant::now() + PARTNER_WAIT);
        if expected.is_some_and(|expected| expected != seen.context() && expected != draft) {
            return Err(changed_meanwhile(seen, expected));
        }
        for _ in 0..MAX_STEPS {
            let now = self.ledgers.current(id)?;
            if self.context_without_key(&now) != draft {
                return Err(changed_meanwhile(&now, expected));
            }
            let outcome = match now.phase() {
                Phase::Draft | Phase::Ready => self.take_step(&now, partner, until).await,
                Phase::Scheduled | Phase::Open if seen.phase() <= Phase::Scheduled => return Ok(()),
                // This words the refusal.
                _ => return self.advance_publication(&now, None).await,
            };
            let has_moved_on = self.ledgers.current(id)?.phase() != now.phase();
            outcome.or_else(|problem| if has_moved_on || problem.is(Code::ChangedMeanwhile) { Ok(()) } else { Err(problem) })?;
        }
        Err(Problem::new(Code::ActSequence, "others keep changing this election; check it and try again"))
    }

    /// A ceremony that has begun goes on while its pairing is ending. Once that has ended, it needs a new key, like a draft.
    async fn take_step(&self, election: &ElectionState, partner: &PartnerName, until: Instant) -> Result<(), Problem> {
        self.server_key(election).await?;
        let guard = self.partners.guard_of(election).await?;
        match guard {
            Some((_, Some(pairing))) if election.phase() == Phase::Ready && pairing.ended_at.is_none() => {
                self.finish_ceremony(election, &pairing, until).await?;
                self.advance_publication(election, None).await
            }
            _ => self.begin_ceremony(election, partner, until).await,
        }
    }

    /// Asks for the key even if the draft names one: the partner destroys a key that stays unused.
    async fn begin_ceremony(&self, draft: &ElectionState, partner: &PartnerName, until: Instant) -> Result<(), Problem> {
        let (id, pairing) = (draft.id(), self.pairing_with(partner).await?);
        let roll = self.rolls.check_publishable(id, |election, roll| self.check_can_be_held(election, roll)).await?;
        check_partner_takes(draft, roll.voters, partner, &pairing)?;
        let key = self.partners.key_from(&pairing, id, roll.voters, until).await?;
        // A new definition would discard a ceremony that another request has begun.
        let is_unchanged = |now: Option<&ElectionState>| -> Result<(), Problem> {
            match now {
                Some(now) if now.phase() == draft.phase() && now.context() == draft.context() => Ok(()),
                _ => Err(Code::ChangedMeanwhile.into()),
            }
        };
        is_unchanged(self.ledgers.chains().election(id).as_deref())?;
        self.partners.assign(id, &pairing.id, key).await?;

        let mut charter = draft.charter();
        set_partner(&mut charter.definition, partner, key);
        let context = self.context_of(&charter);
        if context != draft.context() {
            self.define(charter, &is_unchanged).await?;
        }
        let with_key = self.ledgers.chains().election(id).filter(|now| now.phase() == Phase::Draft && now.context() == context);
        match with_key {
            Some(with_key) => self.advance_publication(&with_key, None).await,
            None => Ok(()),
        }
    }

    /// Takes this server's steps, and waits for the partner's.
    async fn finish_ceremony(&self, ready: &ElectionState, pairing: &PairingRecord, until: Instant) -> Result<(), Problem> {
        let id = ready.id();
        self.partners.tick();
        self.partners.require_present(pairing).await?;
        let mut heights = self.ledgers.chains().of(id).replica.heights();
        let is_over = loop {
            self.hold_ceremony(id).await?;
            if self.ledgers.chains().election(id).is_none_or(|now| now.phase() != Phase::Ready || now.duties().is_empty()) {
                break true;
            }
            if Instant::now() >= until || !matches!(timeout_at(until, heights.changed()).await, Ok(Ok(()))) {
                break false;
            }
        };
        let guarding = self.partners.guarding(id).await?;
        match guarding.as_ref().and_then(why_stopped) {
            Some(reason) => Err(refusal(&pairing.name, reason)),
            None if is_over => Ok(()),
            None => Err(away(&pairing.name)),
        }
    }

    /// Returns the context that an election has with a placeholder for its partner's key.
    fn context_without_key(&self, election: &ElectionState) -> Digest {
        let mut charter = election.charter();
        if let Some((partner, _)) = PartnerName::of(&charter.definition) {
            self.await_partner(&mut charter.definition, &partner);
        }
        self.context_of(&charter)
    }

    pub(super) fn context_of(&self, charter: &Charter) -> Digest {
        charter.context(self.ledgers.chains().of(charter.definition.id).replica.state().chain())
    }
}

/// Checks that a partner can guard a draft with so many voters.
pub(super) fn check_partner_takes(
    draft: &ElectionState,
    voters: u64,
    partner: &PartnerName,
    pairing: &PairingRecord,
) -> Result<(), Problem> {
    check_size(draft, voters, partner)?;
    // An announcement that failed at its last step may have named the edition before the draft had this partner.
    if !pairing.reads(draft.format()) {
        let reason = "it runs an older version, which cannot read this draft; have it upgraded, or start from a new draft";
        return Err(refusal(&partner.name, reason));
    }
    Ok(())
}

fn why_stopped(guarding: &Guarding) -> Option<&str> {
    let alarm = guarding.standing.alarms.iter().find(|alarm| alarm.accepted_at.is_none());
    guarding.standing.is_stopped.then(|| alarm.map_or("it has raised an alarm", |alarm| alarm.detail.as_str()))
}
