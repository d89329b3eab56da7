//! Trustees' addresses: what organisers enter, what a shared key brings along, and what has been mailed to each.

use std::collections::BTreeMap;

use voting_api::codes::Code;
use voting_core::crypto::PublicKey;
use voting_core::election::{Phase, Trustee};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::trustees::Invitations;
use voting_gateway_lists::columns::normalized_address;
use voting_gateway_mail::template::Language;

use super::record::{self, Address, Contact, Record};
use super::turn::{self, Task};
use crate::mail::compose;
use crate::mail::service::Mail;

/// How much of a wrong name or address an error quotes, in characters.
const MAX_QUOTED_CHARS: usize = 80;

/// An organiser's change to one trustee's contact. What is `None` stays as it is.
pub struct ContactChange {
    pub name: String,
    /// As typed. An empty one removes the address.
    pub address: Option<String>,
    pub language: Option<Language>,
    /// Whether to mail the trustee about their current turn now, even if that was done before.
    pub again: bool,
}

/// Where a trustee's mails go.
pub struct Mailbox {
    pub address: String,
    pub language: Language,
    /// The election that the address was entered for, if that is another one.
    pub inherited_from: Option<ElectionId>,
}

/// A trustee, as their organisers see them.
pub struct TrusteeStatus {
    pub number: u16,
    pub name: String,
    pub link: String,
    pub task: Option<Task>,
    pub mailbox: Option<Mailbox>,
    pub mailed_at: Option<Timestamp>,
    pub failure: Option<String>,
    pub next_at: Option<Timestamp>,
}

/// What is needed, besides an election's own record, to find a trustee's mailbox.
pub(super) struct Fallbacks {
    /// The election whose key is shared, and its contacts by the trustees' keys.
    origin: Option<(ElectionId, BTreeMap<PublicKey, Contact>)>,
    language: Language,
}

impl Fallbacks {
    pub(super) fn mailbox(&self, record: &Record, trustee: &Trustee) -> Option<Mailbox> {
        let own = record.contacts.get(&trustee.name).cloned().unwrap_or_default();
        let earlier = self.origin.as_ref().and_then(|(id, contacts)| Some((*id, contacts.get(&trustee.key)?)));
        let (address, inherited_from) = match (own.address, earlier) {
            (Address::Given(address), _) => (address, None),
            (Address::Inherited, Some((id, Contact { address: Address::Given(address), .. }))) => (address.clone(), Some(id)),
            _ => return None,
        };
        let language = own.language.or_else(|| earlier?.1.language).unwrap_or(self.language);
        Some(Mailbox { address, language, inherited_from })
    }
}

impl Mail {
    /// Returns an election's trustees, except the server.
    pub async fn trustees(&self, election: &ElectionState) -> Result<Vec<TrusteeStatus>, StoreError> {
        let (record, _) = record::find(self.store.as_ref(), election.id()).await?;
        let fallbacks = self.fallbacks(election).await?;
        let turns = turn::of_trustees(election, self.invitations(election));
        let status = |(number, trustee): (u16, &Trustee)| {
            let turn = turns.iter().find(|(due, _)| *due == trustee).map(|(_, turn)| *turn);
            let mailbox = fallbacks.mailbox(&record, trustee);
            let history = mailbox.as_ref().and_then(|mailbox| record.history(&trustee.name, &mailbox.address));
            TrusteeStatus {
                number,
                name: trustee.name.clone(),
                link: self.trustee_link(election, trustee),
                task: turn.map(|turn| turn.task),
                mailbox,
                mailed_at: history.and_then(|history| history.mailed_at),
                failure: history.and_then(|history| history.failure.clone()),
                next_at: history.filter(|history| !history.is_undeliverable).and_then(|history| history.schedule.next(turn?)),
            }
        };
        Ok(turn::people(election).map(status).collect())
    }

    /// Gives a draft's trustees the addresses that were entered for them in an earlier election, unless the draft has any.
    pub async fn copy_trustee_contacts(&self, from: ElectionId, to: ElectionId) -> Result<(), Problem> {
        let Some(draft) = self.ledgers.chains().election(to) else { return Ok(()) };
        let (earlier, _) = record::find(self.store.as_ref(), from).await?;
        let given = |(_, trustee): (u16, &Trustee)| {
            let Contact { address: Address::Given(address), language } = earlier.contacts.get(&trustee.name)?.clone() else {
                return None;
            };
            Some(ContactChange { name: trustee.name.clone(), address: Some(address), language, again: false })
        };
        let changes: Vec<_> = turn::people(&draft).filter_map(given).collect();
        if changes.is_empty() || !record::find(self.store.as_ref(), to).await?.0.contacts.is_empty() {
            return Ok(());
        }
        self.change_trustees(&draft, &changes, earlier.reply_to.clone()).await
    }

    /// Makes all changes, or none. Trustees' replies go to `reply_to` from now on.
    pub async fn change_trustees(
        &self,
        election: &ElectionState,
        changes: &[ContactChange],
        reply_to: Option<String>,
    ) -> Result<(), Problem> {
        if election.phase().is_finished() {
            return Err(Problem::new(Code::WrongPhase, voting_gateway_base::problem::standing(election.phase())));
        }
        let checked = changes.iter().map(|change| Ok((named(election, &change.name)?, typed_address(change)?, change)));
        let checked = checked.collect::<Result<Vec<_>, Problem>>()?;
        let (fallbacks, now) = (self.fallbacks(election).await?, self.clock.now());
        let turns = turn::of_trustees(election, self.invitations(election));
        let apply = |record: &mut Record| {
            let is_listed = |name: &String| turn::people(election).any(|(_, trustee)| trustee.name == *name);
            record.contacts.retain(|name, _| is_listed(name));
            record.histories.retain(|name, _| is_listed(name));
            for (trustee, address, change) in &checked {
                let contact = record.contacts.entry(trustee.name.clone()).or_default();
                contact.language = change.language.or(contact.language);
                if let Some(address) = address {
                    contact.address = address.clone();
                }
                record.reply_to = reply_to.clone().or_else(|| record.reply_to.take());
                let Some(mailbox) = fallbacks.mailbox(record, trustee) else {
                    record.histories.remove(&trustee.name);
                    continue;
                };
                let history = record.history_mut(&trustee.name, &mailbox.address);
                if change.again {
                    history.is_undeliverable = false;
                    if let Some((_, turn)) = turns.iter().find(|(due, _)| due == trustee) {
                        history.schedule.start(*turn, now);
                    }
                }
            }
        };
        Ok(record::change(self.store.as_ref(), election.id(), apply).await?)
    }

    pub(super) async fn fallbacks(&self, election: &ElectionState) -> Result<Fallbacks, StoreError> {
        let language = self.post().language();
        let origin = election.terms().key_record().and_then(|shared| {
            self.ledgers.chains().snapshot().elections().find(|other| other.context() == shared.setup.context).cloned()
        });
        let Some(origin) = origin else { return Ok(Fallbacks { origin: None, language }) };
        let (mut record, _) = record::find(self.store.as_ref(), origin.id()).await?;
        let contacts = turn::people(&origin).filter_map(|(_, trustee)| Some((trustee.key, record.contacts.remove(&trustee.name)?)));
        Ok(Fallbacks { origin: Some((origin.id(), contacts.collect())), language })
    }

    pub(super) fn invitations(&self, election: &ElectionState) -> Invitations<'_> {
        Invitations::new(&self.secret, election.id())
    }

    /// Returns the link to a trustee's page. It has their secret code only while they need it to send a key.
    pub(super) fn trustee_link(&self, election: &ElectionState, trustee: &Trustee) -> String {
        // A meeting's page decrypts all its votes, whereas a vote's own page would stop after that one.
        let invitations = Invitations::new(&self.secret, election.meeting_id().unwrap_or_else(|| election.id()));
        let is_awaited = election.phase() == Phase::Draft && invitations.is_awaited(trustee);
        let path = if is_awaited {
            invitations.path(&trustee.name)
        } else {
            self.ledgers.privacy().viewing_path(election, &invitations.page())
        };
        compose::page(self, &path)
    }
}

fn named<'a>(election: &'a ElectionState, name: &str) -> Result<&'a Trustee, Problem> {
    let found = turn::people(election).map(|(_, trustee)| trustee).find(|trustee| is_same_name(&trustee.name, name.trim()));
    found.ok_or_else(|| {
        let names: Vec<_> = turn::people(election).map(|(_, trustee)| trustee.name.as_str()).collect();
        let known = if names.is_empty() { "it has none".to_owned() } else { format!("they are {}", names.join(", ")) };
        let detail = format!("`{}` is not one of this election's trustees who can get mail: {known}", quoted(name));
        Problem::with_second_status(Code::InvalidRequest, detail)
    })
}

fn typed_address(change: &ContactChange) -> Result<Option<Address>, Problem> {
    match change.address.as_deref().map(str::trim) {
        None => Ok(None),
        Some("") => Ok(Some(Address::Removed)),
        Some(typed) => normalized_address(typed).map(|address| Some(Address::Given(address))).ok_or_else(|| {
            let problem = Problem::with_second_status(Code::InvalidRequest, format!("`{}` is not an email address", quoted(typed)));
            problem.translated("reason-address", &[("address", &quoted(typed))])
        }),
    }
}

fn quoted(text: &str) -> String {
    crate::mail::one_line(text).chars().take(MAX_QUOTED_CHARS).collect()
}
