//! Answers a partner's request for work.

use std::time::Duration;

use futures_util::future::select_all;
use tokio::sync::watch::Receiver;
use tokio::time::{Instant, sleep, sleep_until};
use voting_api::PartnerName;
use voting_core::ids::Height;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::{Guarding, PairingRecord};

use super::Home;
use crate::text::line;
use crate::wire::{self, HOLD, KeyAnswer, Watch, Work};

/// The least time between two looks that blocks cause. Each goes through all elections.
const LOOK_GAP: Duration = Duration::from_millis(100);
/// The hold once nothing is left but for the partner to end the pairing. It does that after an answer that finds it idle.
const LAST_HOLD: Duration = Duration::from_millis(500);
/// A partner's reason for making no key.
const MAX_REASON_BYTES: usize = 300;

impl Home {
    pub(super) async fn watch(&self, id: &str, request: &Watch) -> Result<Work, Problem> {
        let (_visit, began) = (self.partners.visit(id), Instant::now());
        self.note_state(id, request).await?;
        for (election, answer) in &request.keys {
            let key = match answer {
                KeyAnswer::Key(key) => key.check().map(|_| *key).map_err(|_| "it has sent a key that cannot be used".to_owned()),
                KeyAnswer::Refused(reason) => Err(line(reason, MAX_REASON_BYTES)),
            };
            self.partners.deliver_key(id, *election, key);
        }
        loop {
            // Subscribing comes before reading, so that no change slips in between.
            let (mut changes, mut reports) = (self.partners.changes(), self.summaries.changes());
            let mut heights: Vec<_> = self.ledgers.chains().all().iter().map(|chain| chain.replica.heights()).collect();
            let work = self.work_for(id).await?;
            // An announcement that is repeated at once asks for the same key again, which gives the same version.
            let is_asked_again = !request.keys.is_empty() && !work.keys_wanted.is_empty();
            let until = began + if work.is_ending && work.elections.is_empty() { LAST_HOLD } else { HOLD };
            if work.version != request.seen || is_asked_again || Instant::now() >= until {
                return Ok(work);
            }
            tokio::select! {
                Ok(()) = changes.changed() => {}
                Ok(()) = reports.changed() => {}
                () = next_block(&mut heights) => {}
                () = sleep_until(until) => {}
            }
        }
    }

    async fn note_state(&self, id: &str, request: &Watch) -> Result<(), Problem> {
        let (now, scrutineer) = (self.clock.now(), request.scrutineer.as_deref().map(|name| line(name, PartnerName::MAX_BYTES)));
        let note = |pairing: &mut PairingRecord| {
            if pairing.ended_at.is_none() {
                (pairing.is_confirmed_there, pairing.has_copy) = (request.is_confirmed, request.has_copy);
                pairing.format = request.format;
                pairing.tests_sums = request.tests_sums;
                pairing.objection_days = request.objection_days;
                pairing.scrutineer.clone_from(&scrutineer);
                pairing.is_ending |= request.is_ending || request.has_ended;
                pairing.ended_at = request.has_ended.then_some(now);
            }
            Ok(())
        };
        let pairing = self.partners.change(id, note).await?;
        if request.has_ended {
            self.note_erasures(id).await?;
        }
        self.end_if_due(pairing).await.map(drop)
    }

    /// A partner erases all rolls and keys before it ends a pairing.
    async fn note_erasures(&self, id: &str) -> Result<(), Problem> {
        let now = self.clock.now().to_string();
        for guarding in self.partners.guardings(id).await? {
            let note = |guarding: &mut Guarding| {
                guarding.standing.key_destroyed_at.get_or_insert_with(|| now.clone());
                guarding.standing.erased_at.get_or_insert_with(|| now.clone());
            };
            self.partners.change_guarding(guarding.election, note).await?;
        }
        Ok(())
    }

    async fn work_for(&self, id: &str) -> Result<Work, Problem> {
        let pairing = self.partners.pairing(id).await?;
        let work = Work {
            is_confirmed: pairing.is_confirmed,
            is_ending: pairing.is_ending,
            shares_addresses: pairing.shares_addresses,
            decrypts_second: true,
            elections: self.due_for(&pairing).await?,
            keys_wanted: self.partners.keys_wanted(id),
            version: None,
        };
        Ok(Work { version: Some(wire::digest_of(&work)), ..work })
    }
}

/// Waits for a block on any chain. There is always the main one.
async fn next_block(heights: &mut [Receiver<Height>]) {
    sleep(LOOK_GAP).await;
    let changes: Vec<_> = heights.iter_mut().map(|height| Box::pin(height.changed())).collect();
    drop(select_all(changes).await);
}
