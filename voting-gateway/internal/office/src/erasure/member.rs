//! Finds all that is stored about one member, and erases them from the member list.

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::{Fields, MemberErased};
use voting_api::{MemberItem, MemberNomination, Remainder};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::kept_responses::forget_responses;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::Kind;
use voting_gateway_mailings::mail::queue::Delivery;
use voting_gateway_nominations::nominations::{DataSubject, storage as nominations};
use voting_gateway_rolls::roll::{Voter, typed_label};

use super::service::Erasures;
use super::storage::{self, Stage};

/// What is stored about one member.
pub struct Dossier {
    pub member: Option<MemberItem>,
    pub listings: Vec<Listing>,
    /// The elections whose entry under their number may be somebody else's.
    pub left_out: Vec<ElectionId>,
    /// The elections whose entry is among the listings, but may have one person's name and another's address.
    pub to_check: Vec<ElectionId>,
    pub nominations: Vec<MemberNomination>,
}

/// A member's entry on one roll, with the mails to them.
pub struct Listing {
    pub election: Arc<ElectionState>,
    pub voter: Voter,
    pub mails: Vec<(Kind, Delivery)>,
}

impl Erasures {
    /// Collects what is stored about the member with this number or address. They need not be in the member list.
    pub async fn dossier(&self, typed: &str) -> Result<Dossier, Problem> {
        let label = typed_label(typed);
        let member = self.members.find(&label).await?.map(|(member, _)| member);
        let known = self.members.known(&label).await?;
        let labels = known.as_ref().map_or_else(|| BTreeSet::from([label.clone()]), |known| known.labels.iter().cloned().collect());
        let mut listings = self.listings(&labels).await?;
        let described = known.as_ref().map(|known| known.voter.clone()).or_else(|| described_by_rolls(&listings, &label));
        // A roll may have the number's earlier holder, or a later one.
        let is_left_out = |listing: &mut Listing| described.as_ref().is_none_or(|person| may_show_another(&listing.voter, person));
        let left_out: Vec<ElectionId> = listings.extract_if(.., is_left_out).map(|listing| listing.election.id()).collect();
        let mut to_check = Vec::new();
        if described.as_ref().is_some_and(Voter::is_half_changed) {
            to_check.extend(listings.iter().map(|listing| listing.election.id()));
        }
        let mut parts = Vec::new();
        for (election, on_roll) in self.entries_in_calls(&labels).await? {
            let on_roll = on_roll.filter(|_| !left_out.contains(&election.id()));
            // Of somebody who has left the member list, the election's own roll knows best who they were at the time.
            let person = known.as_ref().map(|known| &known.voter).or(on_roll.as_ref()).or(described.as_ref());
            let subject = DataSubject::new(labels.clone(), person, on_roll.as_ref());
            parts.extend(nominations::of_member(self.store.as_ref(), &election, &subject).await?);
        }
        if member.is_none() && listings.is_empty() && left_out.is_empty() && parts.is_empty() {
            return Err(Problem::new(Code::UnknownMember, "neither the member list nor any roll has this number or address"));
        }
        Ok(Dossier { member, listings, left_out, to_check, nominations: parts })
    }

    /// Erases a member from the member list and from nominations. Rolls keep their copies, because their elections depend on them.
    pub async fn erase_member(&self, typed: &str) -> Result<MemberErased, Problem> {
        let member = self.members.known(&typed_label(typed)).await?.ok_or(Code::UnknownMember)?;
        let labels: BTreeSet<String> = member.labels.into_iter().collect();
        self.check_holds().await?;
        self.order_purge().await?;
        // Once the list has lost them, a repetition would not find them.
        self.erase_nominations(&member.voter, &labels).await?;
        self.members.remove(&member.voter.label, None).await?;
        self.erase_deleted_drafts().await?;
        forget_responses(self.store.as_ref()).await?;
        let in_files = (!self.store.purge().await?).then_some(Remainder::StoreFiles);
        let listings = self.listings(&labels).await?;
        let erased = Fields::<MemberErased> {
            still_on: listings.iter().map(|listing| listing.election.definition().title.clone()).collect(),
            remains: in_files.into_iter().chain([Remainder::Backups]).collect(),
            former_copies: Vec::new(),
            buckets: Vec::new(),
        };
        Ok(erased.build())
    }

    /// Erases what somebody has proposed, stood for and supported, except in elections that are on hold.
    async fn erase_nominations(&self, member: &Voter, labels: &BTreeSet<String>) -> Result<(), Problem> {
        let store = self.store.as_ref();
        for (election, on_roll) in self.entries_in_calls(labels).await? {
            if !matches!(storage::stage(store, election.id()).await?, Stage::Held(_)) {
                let subject = DataSubject::new(labels.clone(), Some(member), on_roll.as_ref()).for_erasure();
                nominations::erase_member(store, election.id(), &subject).await?;
            }
        }
        Ok(())
    }

    /// Returns each election that has nominations, with the entry that its roll has under one of these labels.
    async fn entries_in_calls(&self, labels: &BTreeSet<String>) -> Result<Vec<(Arc<ElectionState>, Option<Voter>)>, Problem> {
        let mut found = Vec::new();
        for id in nominations::called(self.store.as_ref(), None).await? {
            let Some(election) = self.ledgers.chains().election(id) else { continue };
            let on_roll = self.voter_among(&election, labels).await?;
            found.push((election, on_roll));
        }
        Ok(found)
    }

    /// Returns the entries of the person whom a roll may know by any of these labels, oldest election first.
    async fn listings(&self, labels: &BTreeSet<String>) -> Result<Vec<Listing>, Problem> {
        let mut listings = Vec::new();
        for id in self.rolls.elections().await? {
            let Some(election) = self.ledgers.chains().election(id) else { continue };
            if let Some(voter) = self.voter_among(&election, labels).await? {
                let mut mails = self.mail.deliveries_to(id, &voter.label).await?;
                // The entry may have been somebody else's when a mail went out.
                mails.retain(|(_, mail)| !recipient_of(mail).is_stranger_to(&voter));
                listings.push(Listing { election, voter, mails });
            }
        }
        listings.sort_by_key(|listing| listing.election.acts().first().map(|act| act.timestamp));
        Ok(listings)
    }

    async fn voter_among(&self, election: &ElectionState, labels: &BTreeSet<String>) -> Result<Option<Voter>, Problem> {
        for label in labels {
            if let Some(voter) = self.rolls.voter(election.id(), label).await? {
                return Ok(Some(voter));
            }
        }
        match labels.iter().find(|label| label.contains('@')) {
            Some(address) => Ok(self.rolls.only_voter_at(election, address).await?),
            None => Ok(None),
        }
    }
}

/// Returns the newest entry that says who somebody outside the member list is. `label` is the number or address that was asked for.
fn described_by_rolls(listings: &[Listing], label: &str) -> Option<Voter> {
    // In an entry that is passing on, the address and the name are two people's.
    let describes = |voter: &&Voter| voter.label == label || !voter.is_half_changed();
    listings.iter().map(|listing| &listing.voter).rfind(describes).cloned()
}

/// Whether a roll's entry may have the name or the address of somebody other than this person.
fn may_show_another(entry: &Voter, person: &Voter) -> bool {
    if entry.is_half_changed() || person.is_half_changed() { !entry.has_details_of(person) } else { entry.is_stranger_to(person) }
}

fn recipient_of(mail: &Delivery) -> Voter {
    Voter { name: mail.name.clone(), email: mail.address.clone(), ..Voter::new(mail.label.clone()) }
}
