//! Stores what is known beside the roll: a meeting's representatives, its chair, and declined proxies.
//!
//! These records have a tag of their own, so nothing that reads, counts or copies a roll meets them.

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, Stored};

use super::register;
use super::service::Rolls;
use super::voter::is_default;
use super::voter::origin::{Details, LinkId, LinkOrigin};

/// Begins a representative's label. A voter's is one line, so the two never share a pseudonym or an access code.
const LABEL_PREFIX: &str = "representative\n";

/// Somebody who may hold proxies in a meeting without being a member. They are deliberately no [`Voter`](super::Voter).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Representative {
    /// What the office types in place of a member number. It is random, and never changes.
    pub id: String,
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// A language code such as `de`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// How often their link was replaced.
    #[serde(default, skip_serializing_if = "is_default")]
    pub link: u32,
    /// Their first link needs no seed, because their id is random.
    #[serde(default, skip_serializing_if = "is_default")]
    pub origin: LinkOrigin,
    /// The label of the member who named them, unless the office added them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub named_by: Option<String>,
}

impl Representative {
    /// Returns what their pseudonym and their access code derive from. People never see it.
    pub fn label(&self) -> String {
        format!("{LABEL_PREFIX}{}", self.id)
    }

    pub(super) const fn link_id(&self) -> LinkId {
        (self.link, self.origin.seed())
    }

    pub(super) fn renew_link(&mut self) {
        self.link = self.link.saturating_add(1);
        self.origin.renew();
    }

    /// Renews the link if it went to an address that has changed, or if the entry has passed to another person.
    pub(super) fn renew_link_if_moved(&mut self, before: &Self) {
        let has_left_address = before.email.is_some() && before.email != self.email;
        if has_left_address || self.origin.passes_on(before.details(), self.details()) {
            self.renew_link();
        }
    }

    fn details(&self) -> Option<Details> {
        Details::of(&self.name, self.email.as_deref())
    }

    pub(super) fn has_id(&self, typed: &str) -> bool {
        self.id.eq_ignore_ascii_case(typed.trim())
    }
}

/// A meeting's representatives and its chair. They are one record, so that the limits hold at several gateways.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Appointments {
    pub(super) representatives: Vec<Representative>,
    /// The label of whoever takes proxies as the chair.
    pub(super) chair: Option<String>,
}

pub(super) fn is_label_of_representative(label: &str) -> bool {
    label.starts_with(LABEL_PREFIX)
}

fn declined_key(election: ElectionId, member: &Pseudonym, step: u32) -> Result<StoreKey, StoreError> {
    RecordKind::DeclinedProxy.key(&[&election, &format!("{member}:{step}")])
}

impl Rolls {
    /// Returns the appointments that apply. A draft may have dropped the rule that allowed them.
    pub(super) async fn appointments(&self, meeting: &ElectionState) -> Result<Appointments, StoreError> {
        if !meeting.is_meeting() || meeting.terms().proxies().is_none() {
            return Ok(Appointments::default());
        }
        let mut appointments = self.stored_appointments(meeting.id())?.get().await?.unwrap_or_default();
        if !meeting.proceedings().procedure().allows_representatives {
            appointments.representatives.clear();
        }
        Ok(appointments)
    }

    /// Changes the appointments of a meeting that is not over. `change` may be called several times.
    pub(super) async fn change_appointments<T: Send>(
        &self,
        meeting: &ElectionState,
        change: impl Fn(&mut Appointments) -> Result<T, Problem> + Send + Sync,
    ) -> Result<T, Problem> {
        meeting.terms().proxies().ok_or(Code::NoProxies)?;
        if !meeting.is_meeting() {
            return Err(Problem::new(Code::NoMeeting, "only a meeting has a chair and representatives"));
        }
        if meeting.phase() > Phase::Open {
            return Err(Problem::new(Code::WrongPhase, "the meeting is over"));
        }
        let id = meeting.id();
        register(self.store.as_ref(), id).await?; // backups and erasures go by that index, and a draft may have no voter yet
        self.stored_appointments(id)?.update_or_default(change).await
    }

    fn stored_appointments(&self, id: ElectionId) -> Result<Stored<'_, Appointments>, StoreError> {
        Ok(Stored::at(self.store.as_ref(), RecordKind::Appointments.key(&[&id])?))
    }

    /// Notes that the member's step with this sequence number is a holder's refusal. The ledger shows only a revocation.
    pub async fn note_declined(&self, election: ElectionId, member: &Pseudonym, step: u32) -> Result<(), StoreError> {
        self.store.put(declined_key(election, member, step)?, Vec::new(), Condition::Any, None).await
    }

    pub async fn was_declined(&self, election: ElectionId, member: &Pseudonym, step: u32) -> Result<bool, StoreError> {
        Ok(self.store.get(&declined_key(election, member, step)?).await?.is_some())
    }
}
