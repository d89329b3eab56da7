//! The service, and how it finds a member on the rolls.

use std::sync::Arc;

use voting_api::{FactCorrection, MemberRecord};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_lists::columns::display_address;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_rolls::members::{Known, Members};
use voting_gateway_rolls::roll::{Rolls, Voter};

/// Elections on one card. Each costs a few reads of the store, and nobody would read about more.
const MAX_ELECTIONS: usize = 50;

/// Says whether the caller runs an election.
pub type Runs<'a> = &'a (dyn Fn(ElectionId) -> bool + Sync);

/// What organisers do for a member who cannot vote.
pub struct Helpdesk {
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) members: Arc<Members>,
    pub(super) mail: Arc<Mail>,
}

impl Helpdesk {
    pub const fn new(ledgers: Arc<Ledgers>, rolls: Arc<Rolls>, members: Arc<Members>, mail: Arc<Mail>) -> Self {
        Self { ledgers, rolls, members, mail }
    }

    /// Returns the caller's elections and meetings in which voting is not over: open ones first, and drafts with voters last.
    pub(super) fn current(&self, runs: Runs<'_>) -> Vec<Arc<ElectionState>> {
        let rank = |election: &ElectionState| match election.phase() {
            _ if election.meeting_id().is_some() => None, // a vote has no roll of its own
            Phase::Open => Some(0),
            Phase::Scheduled => Some(1),
            Phase::Draft | Phase::Ready if election.roll_size() > 0 => Some(2),
            _ => None,
        };
        let all = self.ledgers.chains().snapshot();
        let mut current: Vec<_> = all.elections().filter(|one| rank(one).is_some() && runs(one.id())).cloned().collect();
        current.sort_by_cached_key(|one| (rank(one), one.closes_at(), one.definition().title.clone()));
        current.truncate(MAX_ELECTIONS);
        current
    }

    /// Finds a member on a roll, under any label that it may have for them.
    pub(super) async fn on_roll(&self, election: &ElectionState, member: &Known) -> Result<Option<Voter>, StoreError> {
        match self.first_of(election.id(), &member.labels).await? {
            None if member.record.number.is_none() && member.has_own_address => {
                self.rolls.only_voter_at(election, &member.record.label).await
            }
            found => Ok(found),
        }
    }

    /// Returns the voter with the first of these labels that the roll has.
    pub(super) async fn first_of(&self, election: ElectionId, labels: &[String]) -> Result<Option<Voter>, StoreError> {
        for label in labels {
            if let Some(voter) = self.rolls.voter(election, label).await? {
                return Ok(Some(voter));
            }
        }
        Ok(None)
    }
}

/// Returns the addresses that the member list has, and that a roll has otherwise.
pub(super) fn outdated(voter: &Voter, member: &MemberRecord) -> Vec<FactCorrection> {
    let email = voter.mail_address().map(display_address);
    let facts = [("email", email, member.email.clone()), ("postal", voter.postal.clone(), member.postal.clone())];
    let differing = facts.into_iter().filter(|(_, old, new)| old != new);
    let fact = |(fact, old, new): (&str, Option<String>, Option<String>)| FactCorrection {
        fact: fact.to_owned(),
        old: old.unwrap_or_default(),
        new: new.unwrap_or_default(),
    };
    differing.map(fact).collect()
}

/// Adds the member's name if the roll has somebody else's, and its address is about to change or already has. With the address
/// alone, the member would share that person's link. None of that person's addresses may stay either.
pub(super) fn add_other_name(facts: &mut Vec<FactCorrection>, voter: &Voter, member: &Known) {
    if voter.is_passing_to(&member.voter) || (!facts.is_empty() && voter.is_stranger_to(&member.voter)) {
        for fact in outdated(voter, &member.record) {
            if facts.iter().all(|other| other.fact != fact.fact) {
                facts.push(fact);
            }
        }
        facts.push(FactCorrection { fact: "name".to_owned(), old: voter.name.clone(), new: member.voter.name.clone() });
    }
}

/// Returns what a history calls an organiser.
pub(super) fn name_of(account: &Account) -> &str {
    if account.name.is_empty() { &account.email } else { &account.name }
}
