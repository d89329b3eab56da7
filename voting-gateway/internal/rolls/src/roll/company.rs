//! Says how the participants of one election are named to each other.

use std::fmt;
use std::sync::Arc;

use voting_api::distinguished;
use voting_core::ids::{CROCKFORD, Digest, ElectionId, Pseudonym};
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_lists::columns::folded;

use super::holders::{Appointments, Representative};
use super::namesakes::Names;
use super::participant::Participant;
use super::service::Rolls;

/// The digits that tell namesakes apart who have no member number. One pair in a million gets the same.
const DISTINCTION_DIGITS: usize = 4;

/// Somebody's name, as other members see it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ShownName {
    pub name: String,
    /// Present if somebody else has that name too.
    pub distinction: Option<String>,
}

impl fmt::Display for ShownName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&distinguished(&self.name, self.distinction.as_deref()))
    }
}

/// What it takes to name any participant of one election without asking the store again.
pub struct Company {
    secret: ElectionSecret,
    appointments: Appointments,
    /// The pseudonym and the folded name of each representative, in the order of the appointments.
    outsiders: Vec<(Pseudonym, String)>,
    names: Arc<Names>,
}

impl Rolls {
    /// Returns the company of an election or a meeting. Without proxies, nobody is named to anybody else, and it costs nothing.
    pub async fn company(&self, election: &ElectionState, secret: ElectionSecret) -> Result<Company, StoreError> {
        let names = match election.terms().proxies() {
            Some(_) => self.namesakes.of(self.store.as_ref(), election).await?,
            None => Arc::default(),
        };
        let appointments = self.appointments(election).await?;
        let outsiders =
            appointments.representatives.iter().map(|one| (secret.pseudonym(&one.label()), folded(&one.name))).collect();
        Ok(Company { secret, appointments, outsiders, names })
    }
}

impl Company {
    pub const fn election(&self) -> ElectionId {
        self.secret.election()
    }

    pub const fn secret(&self) -> &ElectionSecret {
        &self.secret
    }

    pub fn pseudonym(&self, person: &Participant) -> Pseudonym {
        person.pseudonym(&self.secret)
    }

    pub fn representatives(&self) -> &[Representative] {
        &self.appointments.representatives
    }

    pub fn representative(&self, pseudonym: &Pseudonym) -> Option<&Representative> {
        self.representatives().get(self.outsiders.iter().position(|(other, _)| other == pseudonym)?)
    }

    pub fn is_chair(&self, person: &Participant) -> bool {
        self.appointments.chair.as_ref().is_some_and(|chair| *chair == person.label())
    }

    /// Whether the member with this label may find and choose a holder. Another member's outsider is none of their business.
    pub fn may_choose(&self, member: &str, holder: &Participant) -> bool {
        match holder {
            Participant::Representative(Representative { named_by: Some(other), .. }) => other == member || self.is_chair(holder),
            _ => true,
        }
    }

    pub fn shown(&self, person: &Participant) -> ShownName {
        if person.name().is_empty() {
            return ShownName { name: person.listed().label, distinction: None };
        }
        let name = folded(person.name());
        let bearers = self.names.count(&name) + self.outsiders.iter().filter(|(_, other)| *other == name).count();
        ShownName { name: person.name().to_owned(), distinction: (bearers > 1).then(|| self.distinction(person)) }
    }

    /// An address is private, so a short code stands in for it. The code leads to neither the address nor the pseudonym.
    fn distinction(&self, person: &Participant) -> String {
        let label = person.label();
        if !person.is_representative() && !label.contains('@') {
            return label;
        }
        let parts: [&[u8]; 3] = [self.secret.bytes(), &self.election().0, label.as_bytes()];
        let Digest(hash) = Digest::of_parts("voting/namesake/v1", &parts);
        hash.iter().take(DISTINCTION_DIGITS).map(|byte| char::from(CROCKFORD[usize::from(byte & 31)])).collect()
    }
}
