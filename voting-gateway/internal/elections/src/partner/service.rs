//! The service that knows this server's partners.

use std::collections::BTreeMap;
use std::sync::Arc;

use data_encoding::HEXLOWER;
use tokio::sync::watch;
use tokio::time::Instant;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{ElectionPartner, PASS_FRAGMENT, PairingState, PartnerContact, PartnerName, PartnerOffer};
use voting_core::crypto::PublicKey;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Clock, Condition, Store};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, Stored, to_json};
use voting_gateway_ledger::ledger::Ledgers;

use super::contact::{Contacts, Visit};
use super::records::{Guarding, PairingRecord};
use super::storage::{guarding_key, pairing_key};

/// The length of a pass for the partner's pages.
const PASS_BYTES: usize = 16;
/// The partner's own words are cut off after this many characters.
const MAX_REASON_CHARS: usize = 400;

/// The servers that guard this one's elections.
pub struct Partners {
    store: Arc<dyn Store>,
    /// Passes are derived from it.
    secret: [u8; 32],
    pub(super) ledgers: Arc<Ledgers>,
    contacts: Arc<Contacts>,
}

impl Partners {
    pub fn new(store: Arc<dyn Store>, clock: Arc<dyn Clock>, secret: [u8; 32], ledgers: Arc<Ledgers>) -> Self {
        Self { store, secret, ledgers, contacts: Arc::new(Contacts::new(clock)) }
    }

    /// Returns all pairings, the oldest first.
    pub async fn pairings(&self) -> Result<Vec<PairingRecord>, Problem> {
        let mut all = RecordKind::Pairing.list(self.store.as_ref(), &[], |_: &PairingRecord| true).await?;
        all.sort_by_key(|pairing| pairing.created_at);
        Ok(all)
    }

    pub async fn pairing(&self, id: &str) -> Result<PairingRecord, Problem> {
        self.find(id).await?.ok_or_else(|| Code::UnknownPairing.into())
    }

    async fn find(&self, id: &str) -> Result<Option<PairingRecord>, Problem> {
        let key = pairing_key(id)?;
        Ok(Stored::at(self.store.as_ref(), key).get().await?)
    }

    /// Returns the pairing that guards new elections.
    pub async fn active(&self) -> Result<Option<PairingRecord>, Problem> {
        Ok(self.pairings().await?.into_iter().rfind(|pairing| pairing.state() == PairingState::Active))
    }

    /// Stores a new pairing. Fails with `changed_meanwhile` if its id is taken.
    pub async fn insert(&self, record: &PairingRecord) -> Result<(), Problem> {
        self.store.put(pairing_key(&record.id)?, to_json(record)?, Condition::Absent, None).await?;
        self.tick();
        Ok(())
    }

    /// Deletes a pairing. What the partner has said about its elections stays.
    pub async fn remove(&self, id: &str) -> Result<(), Problem> {
        let key = pairing_key(id)?;
        self.store.delete(key, Condition::Any).await?;
        self.contacts.forget(id);
        self.tick();
        Ok(())
    }

    /// After a conflict, `change` runs again. Nothing is written if it changes nothing.
    pub async fn change(
        &self,
        id: &str,
        mut change: impl FnMut(&mut PairingRecord) -> Result<(), Problem> + Send,
    ) -> Result<PairingRecord, Problem> {
        let apply = |stored: &mut Option<PairingRecord>| {
            let record = stored.as_mut().ok_or(Code::UnknownPairing)?;
            let before = record.clone();
            change(record)?;
            Ok::<_, Problem>((record.clone(), *record != before))
        };
        let (record, has_changed) = Stored::at(self.store.as_ref(), pairing_key(id)?).update(apply).await?;
        if has_changed {
            self.tick();
        }
        Ok(record)
    }

    pub async fn guarding(&self, root: ElectionId) -> Result<Option<Guarding>, Problem> {
        let key = guarding_key(root)?;
        Ok(Stored::at(self.store.as_ref(), key).get().await?)
    }

    pub async fn guardings(&self, pairing: &str) -> Result<Vec<Guarding>, Problem> {
        Ok(RecordKind::Guarding.list(self.store.as_ref(), &[], |guarding: &Guarding| guarding.pairing == pairing).await?)
    }

    /// Like [`Self::change`]. It does not tick [`Self::changes`].
    pub async fn change_guarding(
        &self,
        root: ElectionId,
        mut change: impl FnMut(&mut Guarding) + Send,
    ) -> Result<Guarding, Problem> {
        let apply = |stored: &mut Option<Guarding>| {
            let guarding = stored.as_mut().ok_or(Code::NoPartner)?;
            change(guarding);
            Ok(guarding.clone())
        };
        Stored::at(self.store.as_ref(), guarding_key(root)?).update(apply).await
    }

    /// Notes that a pairing guards an election with this key. What the partner has said under the same key stays.
    pub(crate) async fn assign(&self, root: ElectionId, pairing: &str, key: PublicKey) -> Result<(), Problem> {
        let assign = |stored: &mut Option<Guarding>| {
            if stored.as_ref().is_none_or(|guarding| guarding.pairing != pairing || guarding.key != key) {
                *stored = Some(Guarding::new(root, pairing, key));
            }
            Ok::<_, Problem>(())
        };
        Stored::at(self.store.as_ref(), guarding_key(root)?).update(assign).await?;
        self.tick();
        Ok(())
    }

    /// Returns the guarding of the key that an election or a meeting names, and its pairing unless that was removed.
    pub(crate) async fn guard_of(&self, root: &ElectionState) -> Result<Option<(Guarding, Option<PairingRecord>)>, Problem> {
        let Some((_, key)) = PartnerName::of(root.definition()) else { return Ok(None) };
        let Some(guarding) = self.guarding(root.id()).await?.filter(|guarding| guarding.key == key) else { return Ok(None) };
        let pairing = self.find(&guarding.pairing).await?;
        Ok(Some((guarding, pairing)))
    }

    /// Ticks when a pairing changes, when a key is wanted or no longer, and when a guarding is added or its ceremony begins.
    pub fn changes(&self) -> watch::Receiver<()> {
        self.contacts.changed.subscribe()
    }

    pub(crate) fn tick(&self) {
        self.contacts.changed.send_replace(());
    }

    /// Marks a partner as present. Hold it while its request for work waits.
    pub fn visit(&self, pairing: &str) -> Visit {
        self.contacts.visit(pairing)
    }

    /// Returns whether a partner is in touch, and when it last was since this server started.
    pub fn presence(&self, pairing: &str) -> (bool, Option<Timestamp>) {
        self.contacts.presence(pairing)
    }

    /// Fails with `partner_away` unless the partner is in touch.
    pub(crate) async fn require_present(&self, pairing: &PairingRecord) -> Result<(), Problem> {
        if self.contacts.is_reachable(&pairing.id).await { Ok(()) } else { Err(away(&pairing.name)) }
    }

    /// Asks the partner for its key as a trustee of an election, and waits for it.
    pub(crate) async fn key_from(
        &self,
        pairing: &PairingRecord,
        election: ElectionId,
        voters: u64,
        until: Instant,
    ) -> Result<PublicKey, Problem> {
        self.require_present(pairing).await?;
        let answer = self.contacts.ask_for_key(&pairing.id, election, voters, until).await.ok_or_else(|| away(&pairing.name))?;
        answer.map_err(|reason| refusal(&pairing.name, &reason))
    }

    /// Returns the elections that wait for a partner's key, each with the size of its roll.
    pub fn keys_wanted(&self, pairing: &str) -> BTreeMap<ElectionId, u64> {
        self.contacts.keys_wanted(pairing)
    }

    /// Hands over a partner's key, or its reason for making none. An answer that nobody is waiting for is dropped.
    pub fn deliver_key(&self, pairing: &str, election: ElectionId, key: Result<PublicKey, String>) {
        self.contacts.deliver_key(pairing, election, &key);
    }

    /// Returns the pass for the partner's pages about an election. It opens nothing on this server.
    pub fn pass(&self, root: ElectionId) -> String {
        HEXLOWER.encode(&Digest::of_parts("voting/partner-pass/v1", &[&self.secret, &root.0]).0[..PASS_BYTES])
    }

    pub async fn offer(&self) -> Result<PartnerOffer, Problem> {
        let active = self.active().await?;
        let offer = Fields::<PartnerOffer> { partner: active.map(|pairing| self.contact(pairing.trustee(), Some(&pairing))) };
        Ok(offer.build())
    }

    /// Refuses if this server has a partner that is not responding.
    pub async fn check_present(&self) -> Result<(), Problem> {
        let Some(pairing) = self.active().await? else { return Ok(()) };
        self.require_present(&pairing).await
    }

    /// Describes the partner of an election, of a meeting, or of a vote's meeting.
    pub async fn of_election(&self, election: &Arc<ElectionState>) -> Result<Option<ElectionPartner>, Problem> {
        let root = self.ledgers.meeting_of(election);
        let Some((name, _)) = PartnerName::of(root.definition()) else { return Ok(None) };
        let mut shown =
            Fields::<ElectionPartner> { partner: Default::default(), page: String::new(), standing: Default::default() }.build();
        let mut pairing = None;
        if let Some((guarding, of_guarding)) = self.guard_of(&root).await? {
            (shown.standing, pairing) = (guarding.standing, of_guarding.filter(|found| found.ended_at.is_none()));
        }
        if pairing.is_none() && !root.was_announced() {
            pairing = self.active().await?.filter(|active| active.trustee() == name);
        }
        shown.page = name.page(root.id());
        if self.ledgers.privacy().needs_pass(&root) {
            shown.page = format!("{}{PASS_FRAGMENT}{}", shown.page, self.pass(root.id()));
        }
        shown.partner = self.contact(name, pairing.as_ref());
        Ok(Some(shown))
    }

    fn contact(&self, partner: PartnerName, pairing: Option<&PairingRecord>) -> PartnerContact {
        let (is_present, last_seen_at) = pairing.map_or((false, None), |pairing| self.presence(&pairing.id));
        let contact = Fields::<PartnerContact> {
            name: partner.name,
            url: partner.url,
            is_present,
            last_seen_at: last_seen_at.map(|at| at.to_string()),
            has_copy: pairing.is_some_and(|pairing| pairing.has_copy),
            // The test of every sum and the holding of bundles came with the same release.
            shows_held_results: pairing.is_some_and(|pairing| !pairing.tests_sums).then_some(true),
        };
        contact.build()
    }
}

/// Returns the problem of an announcement that the partner has not answered.
pub(crate) fn away(partner: &str) -> Problem {
    let detail = format!("the partner, {partner}, is not responding, so nothing was announced: try again when its server is back");
    Problem::new(Code::PartnerAway, detail)
}

/// Returns the problem for a partner's refusal. The reason is another server's text, so it is kept to one short line.
pub(crate) fn refusal(partner: &str, reason: &str) -> Problem {
    let reason: String = reason.chars().map(|it| if it.is_control() { ' ' } else { it }).take(MAX_REASON_CHARS).collect();
    Problem::worded(Code::PartnerRefuses, "refusal-partner-refuses", &[("partner", partner), ("reason", &reason)])
}
