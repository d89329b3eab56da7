//! What an administrator does with the pairings in which this server is guarded.

use std::cmp::Reverse;

use tracing::info;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{PASS_FRAGMENT, PairedElection, Pairing, PairingChange, PairingRole, PartnerName, Scrutineer};
use voting_core::election::Phase;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::{Guarding, PairingRecord};
use voting_gateway_mailings::mail::quota::DAY;

use super::Home;

impl Home {
    /// Returns the pairings, the oldest first.
    pub async fn list(&self) -> Result<Vec<Pairing>, Problem> {
        let mut shown = Vec::new();
        for pairing in self.partners.pairings().await? {
            shown.push(self.show(pairing).await?);
        }
        Ok(shown)
    }

    /// Notes that the six words are the same on both servers.
    pub async fn confirm(&self, id: &str) -> Result<Pairing, Problem> {
        let confirm = |pairing: &mut PairingRecord| {
            if pairing.is_ending {
                return Err(Problem::worded(Code::InvalidPairing, "refusal-pairing-ended-invite", &[]));
            }
            pairing.is_confirmed = true;
            Ok(())
        };
        let pairing = self.partners.change(id, confirm).await?;
        self.show(pairing).await
    }

    /// Has the partner guard no new election. The pairing lasts until the unfinished ones are over.
    pub async fn end(&self, id: &str) -> Result<Pairing, Problem> {
        let end = |pairing: &mut PairingRecord| {
            pairing.is_ending = true;
            Ok(())
        };
        let pairing = self.partners.change(id, end).await?;
        self.show(pairing).await
    }

    pub async fn change(&self, id: &str, change: &PairingChange) -> Result<Pairing, Problem> {
        let apply = |pairing: &mut PairingRecord| {
            if change.scrutineer.is_some() {
                return Err(invalid("only the partner's administrator can name the scrutineer"));
            }
            if change.objection_days.is_some() {
                return Err(invalid("only the partner's administrator can set the period for objections"));
            }
            if change.url.is_some() {
                return Err(invalid(
                    "ballots name the partner by its address, so it cannot change: end the pairing, and pair again",
                ));
            }
            if pairing.ended_at.is_some() {
                return Err(Problem::worded(Code::InvalidPairing, "refusal-pairing-over", &[]));
            }
            pairing.shares_addresses = change.shares_addresses.unwrap_or(pairing.shares_addresses);
            Ok(())
        };
        let pairing = self.partners.change(id, apply).await?;
        self.show(pairing).await
    }

    /// Deletes a pairing that has ended.
    pub async fn remove(&self, id: &str) -> Result<(), Problem> {
        let pairing = self.partners.pairing(id).await?;
        if self.end_if_due(pairing).await?.ended_at.is_none() {
            return Err(invalid("only a pairing that has ended can be removed"));
        }
        self.partners.remove(id).await
    }

    /// Ends an ending pairing without the partner's last word, if that strands nothing and there is no use in waiting for it.
    pub(super) async fn end_if_due(&self, pairing: PairingRecord) -> Result<PairingRecord, Problem> {
        let will_answer = pairing.is_confirmed && pairing.is_confirmed_there && self.partners.presence(&pairing.id).0;
        if !pairing.is_ending || pairing.ended_at.is_some() || will_answer || self.is_needed(&pairing.id).await? {
            return Ok(pairing);
        }
        let now = self.clock.now();
        // Without the pairing, objections would no longer reach this server's pages and minutes.
        let guardings = self.partners.guardings(&pairing.id).await?;
        if guardings.iter().filter_map(|guarding| self.objections_until(guarding)).any(|until| now < until) {
            return Ok(pairing);
        }
        let end = |pairing: &mut PairingRecord| {
            pairing.ended_at.get_or_insert(now);
            Ok(())
        };
        let ended = self.partners.change(&pairing.id, end).await?;
        info!(pairing = ended.id, "a pairing has ended");
        Ok(ended)
    }

    /// Returns until when members can object. A partner that is lost never says, so the period then counts from the last act.
    fn objections_until(&self, guarding: &Guarding) -> Option<Timestamp> {
        let notices = guarding.standing.notices.as_ref().filter(|_| guarding.standing.erased_at.is_none())?;
        if let Some(until) = &notices.objections_until {
            return until.parse().ok();
        }
        let root = self.ledgers.chains().election(guarding.election)?;
        let last_act = root.acts().last()?.timestamp;
        Some(last_act.saturating_add(DAY.saturating_mul(notices.objection_days.into())))
    }

    async fn show(&self, pairing: PairingRecord) -> Result<Pairing, Problem> {
        let pairing = self.end_if_due(pairing).await?;
        let (is_present, last_seen_at) = self.partners.presence(&pairing.id);
        let elections = self.elections_of(&pairing.id).await?;
        let shown = Fields::<Pairing> {
            elections,
            role: PairingRole::Partner,
            state: pairing.state(),
            created_at: pairing.created_at.to_string(),
            is_present: is_present && pairing.ended_at.is_none(),
            last_seen_at: last_seen_at.map(|at| at.to_string()),
            problem: problem_of(&pairing, is_present),
            shares_addresses: pairing.shares_addresses,
            objection_days: pairing.objection_days,
            scrutineer: pairing.scrutineer.map(|name| Fields::<Scrutineer> { name, email: String::new() }.build()),
            id: pairing.id,
            name: pairing.name,
            url: pairing.url,
            words: pairing.words,
        };
        Ok(shown.build())
    }

    /// Returns the elections that were announced, and those whose announcement has got as far as the ceremony.
    async fn elections_of(&self, pairing: &str) -> Result<Vec<PairedElection>, Problem> {
        let mut all = Vec::new();
        for guarding in self.partners.guardings(pairing).await? {
            let Some(root) = self.ledgers.chains().election(guarding.election) else { continue };
            let Some((partner, key)) = PartnerName::of(root.definition()) else { continue };
            if key != guarding.key || !(root.was_announced() || root.phase() == Phase::Ready) {
                continue;
            }
            let pass = self.pass_for(&root).await?.map(|pass| format!("{PASS_FRAGMENT}{pass}")).unwrap_or_default();
            let shown = Fields::<PairedElection> {
                id: root.id().to_string(),
                title: root.definition().title.clone(),
                phase: root.phase().to_string(),
                standing: guarding.standing,
                page: format!("{}{pass}", partner.page(root.id())),
            };
            all.push((root.acts().first().map(|act| act.timestamp), shown.build()));
        }
        all.sort_by_key(|(created_at, _)| Reverse(*created_at));
        Ok(all.into_iter().map(|(_, shown)| shown).collect())
    }
}

fn problem_of(PairingRecord { name, ended_at, has_copy, .. }: &PairingRecord, is_present: bool) -> Option<String> {
    match (ended_at, is_present, has_copy) {
        (None, false, _) => {
            Some(format!("The server of {name} is not responding. Voting goes on, but announcing and counting must wait."))
        }
        (None, true, false) => Some(format!("The continuous copy of {name} is not working, so announcing and counting must wait.")),
        _ => None,
    }
}

fn invalid(detail: &str) -> Problem {
    Problem::new(Code::InvalidPairing, detail)
}
