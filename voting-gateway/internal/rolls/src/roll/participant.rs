//! Somebody who can attend a meeting or hold a proxy: a member or a representative.
//!
//! Only the door, signing in and the mails about proxies deal with both. Everything else reads [`Voter`]s.

use voting_api::MemberName;
use voting_api::codes::Code;
use voting_core::ids::Pseudonym;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::keyring::ElectionSecret;

use super::holders::{Representative, is_label_of_representative};
use super::links::AccessCode;
use super::service::Rolls;
use super::voter::Voter;
use super::{typed_label, unknown_voter};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Participant {
    Member(Voter),
    Representative(Representative),
}

impl Participant {
    /// Returns what their pseudonym and their access code derive from.
    pub fn label(&self) -> String {
        match self {
            Self::Member(voter) => voter.label.clone(),
            Self::Representative(representative) => representative.label(),
        }
    }

    /// Returns their name, which a roll need not have.
    pub fn name(&self) -> &str {
        match self {
            Self::Member(Voter { name, .. }) | Self::Representative(Representative { name, .. }) => name,
        }
    }

    /// Returns their name, and what the office types for them.
    pub fn listed(&self) -> MemberName {
        let (Self::Member(Voter { label, .. }) | Self::Representative(Representative { id: label, .. })) = self;
        MemberName { label: label.clone(), name: self.name().to_owned() }
    }

    pub const fn is_representative(&self) -> bool {
        matches!(self, Self::Representative(_))
    }

    /// Returns their entry on the roll, for what only members can do.
    pub fn member(&self) -> Result<&Voter, Problem> {
        match self {
            Self::Member(voter) => Ok(voter),
            Self::Representative(_) => Err(Problem::new(Code::NotOnRoll, "a representative has no vote, and so no proxy to give")),
        }
    }

    pub fn pseudonym(&self, secret: &ElectionSecret) -> Pseudonym {
        secret.pseudonym(&self.label())
    }

    /// Returns their access code, unless their key was made offline.
    pub fn code(&self, secret: &ElectionSecret) -> Option<AccessCode> {
        match self {
            Self::Member(voter) => voter.key.is_none().then(|| voter.code(secret)),
            Self::Representative(representative) => Some(representative.code(secret)),
        }
    }

    /// Returns their email address, unless it is known to fail.
    pub fn working_address(&self) -> Option<&str> {
        match self {
            Self::Member(voter) => voter.working_address(),
            Self::Representative(representative) => representative.email.as_deref(),
        }
    }

    pub fn language(&self) -> Option<&str> {
        match self {
            Self::Member(Voter { language, .. }) | Self::Representative(Representative { language, .. }) => language.as_deref(),
        }
    }

    /// Returns how often their link was replaced.
    pub const fn replaced_links(&self) -> u32 {
        match self {
            Self::Member(Voter { link, .. }) | Self::Representative(Representative { link, .. }) => *link,
        }
    }
}

impl Rolls {
    /// Returns whoever has this [label](Participant::label).
    pub async fn participant(&self, election: &ElectionState, label: &str) -> Result<Option<Participant>, StoreError> {
        if is_label_of_representative(label) {
            return Ok(self.representative(election, label).await?.map(Participant::Representative));
        }
        Ok(self.voter(election.id(), label).await?.map(Participant::Member))
    }

    /// Returns the representative with this label. A voter's label costs no look at the store.
    pub async fn representative(&self, meeting: &ElectionState, label: &str) -> Result<Option<Representative>, StoreError> {
        if !is_label_of_representative(label) {
            return Ok(None);
        }
        Ok(self.appointments(meeting).await?.representatives.into_iter().find(|one| one.label() == label))
    }

    /// Finds whom the office means: a member by their label or by an address that is theirs alone, or a representative by their id.
    pub async fn participant_named(&self, election: &ElectionState, typed: &str) -> Result<Participant, Problem> {
        if let Some(voter) = self.by_label(election.id(), typed).await? {
            return Ok(Participant::Member(voter));
        }
        let found = if typed.contains('@') {
            self.only_voter_at(election, &typed_label(typed)).await?.map(Participant::Member)
        } else {
            self.representative_with_id(election, typed).await?.map(Participant::Representative)
        };
        found.ok_or_else(|| unknown_voter(typed))
    }
}
