//! The records of one election's notices. Whoever has a [`Desk`] has them to themselves.
//!
//! | name | value |
//! |---|---|
//! | `notices-desk` | the [`State`], which sorts first and so is erased first |
//! | `notices-list-DIGEST` | the offered list, and the approved one |
//! | `notices-mark:HASH` | a [`Mark`], by the hash of the code in its address's links |
//! | `notices-objection:PSEUDONYM` | a member who objects, with their name and address |
//! | `notices-sent:PSEUDONYM:HASH:IS_FINAL` | when the mail server accepted a notice, by the hash of its deeds and its address's code |

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tokio::sync::MutexGuard;
use voting_api::{GuardedTelling, Scrutineer};
use voting_core::ids::{Digest, ElectionId, Pseudonym};
use voting_core::seams::{Condition, Op, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{from_json, to_json};

use super::due::Told;
use super::interim::Interim;
use super::list::List;
use crate::guard::Guard;
use crate::guard::record::{Guarded, HomeRecord};
use crate::guard::storage::data_key;

const PREFIX: &str = "notices-";
const STATE: &str = "notices-desk";
const LIST_PREFIX: &str = "notices-list-";
const MARK_PREFIX: &str = "notices-mark:";
pub(super) const OBJECTION_PREFIX: &str = "notices-objection:";
pub(super) const SENT_PREFIX: &str = "notices-sent:";
/// The lists that stay in memory, so that a member's visit does not read the whole roll.
const MAX_RECENT_LISTS: usize = 4;
/// The hexadecimal digits of a link's code: 128 bits.
const CODE_DIGITS: usize = 32;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct State {
    /// Names the list that home has sent last.
    pub(super) offered: Option<Digest>,
    /// Whether that needs the scrutineer's approval.
    pub(super) is_waiting: bool,
    /// Names the entries that are approved, for this election or another. Only these members are told.
    pub(super) approved: Option<Digest>,
    pub(super) approved_at: Option<Timestamp>,
    /// Whether they are a whole list that was offered for this election, and so can be the basis of another's.
    pub(super) is_whole: bool,
    /// How many of the members on those lists can be told.
    pub(super) reach: GuardedTelling,
    /// The period for objections when the first list came. It is `None` if that was under release 0.1.3, whose mails went uncounted.
    pub(super) objection_days: Option<u16>,
    /// How many members were told at the last count, and when the mail server had last accepted a notice.
    pub(super) told: u64,
    pub(super) last_sent: Timestamp,
    /// Present once voting has ended.
    pub(super) objections_until: Option<Timestamp>,
    pub(super) interim: Interim,
    pub(super) objections: u64,
    /// How many objections were ever made, including those that are withdrawn.
    pub(super) objections_made: u64,
    /// The scrutineer's last mail about the list, and about objections.
    pub(super) asked: Option<Mailed>,
    pub(super) reported: Option<Mailed>,
    /// The number of a history that is over, and an approved list whose members have been told all of it.
    pub(super) finished: Option<(u32, Digest)>,
}

impl State {
    pub(super) async fn load(guard: &Guard, id: ElectionId) -> Result<Self, StoreError> {
        guard.storage.0.get(&data_key(id, STATE)?).await?.map_or_else(|| Ok(Self::default()), |found| from_json(&found.value))
    }
}

/// What one member has been told at one address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Mark {
    pub(super) member: Pseudonym,
    pub(super) told: Told,
    /// Whether it has been told that another address has replaced it.
    pub(super) is_replaced: bool,
}

impl Mark {
    pub(super) fn key(id: ElectionId, code: &str) -> Result<StoreKey, StoreError> {
        data_key(id, &format!("{MARK_PREFIX}{}", sha256_hex(code)))
    }

    pub(super) async fn load(guard: &Guard, id: ElectionId, code: &str) -> Result<Option<Self>, StoreError> {
        guard.storage.0.get(&Self::key(id, code)?).await?.map(|found| from_json(&found.value)).transpose()
    }
}

pub(super) struct Desk<'a> {
    pub(super) guard: &'a Guard,
    pub(super) record: Guarded,
    pub(super) home: HomeRecord,
    pub(super) state: State,
    _turn: MutexGuard<'a, ()>,
}

impl<'a> Desk<'a> {
    /// Returns `None` if the election is unknown or erased.
    pub(super) async fn open(guard: &'a Guard, id: ElectionId) -> Result<Option<Self>, Problem> {
        let turn = guard.notices.desk.lock().await;
        let Some(record) = guard.storage.find(id).await?.filter(|record| record.erased_at.is_none()) else { return Ok(None) };
        let home = guard.storage.home(&record.home).await?;
        let state = State::load(guard, id).await?;
        Ok(Some(Self { guard, record, home, state, _turn: turn }))
    }

    /// Stores the state together with `ops`.
    pub(super) async fn save(&self, mut ops: Vec<Op>) -> Result<(), StoreError> {
        ops.push(put(data_key(self.record.id, STATE)?, &self.state)?);
        self.guard.storage.0.batch(ops).await
    }

    /// Reads a list of this or another election. Without a version, it is empty.
    pub(super) async fn list_of(&self, id: ElectionId, version: Option<Digest>) -> Result<Arc<List>, StoreError> {
        let Some(version) = version else { return Ok(Arc::default()) };
        let recent = &self.guard.notices.lists;
        let known = recent.lock().iter().find(|(name, _)| *name == (id, version)).map(|(_, list)| Arc::clone(list));
        if let Some(list) = known {
            return Ok(list);
        }
        let list: Arc<List> = Arc::new(from_json(&self.guard.storage.parts(id, &list_name(version), None).await?)?);
        let mut recent = recent.lock();
        recent.push_front(((id, version), Arc::clone(&list)));
        recent.truncate(MAX_RECENT_LISTS);
        Ok(list)
    }

    pub(super) async fn offered(&self) -> Result<Arc<List>, StoreError> {
        self.list_of(self.record.id, self.state.offered).await
    }

    pub(super) async fn approved(&self) -> Result<Arc<List>, StoreError> {
        self.list_of(self.record.id, self.state.approved).await
    }

    /// Stores both lists with the state, and deletes those that they replace.
    pub(super) async fn save_lists(&mut self, offered: &List, approved: &List) -> Result<(), StoreError> {
        let has_approved = !approved.0.is_empty();
        if self.state.offered.is_none() {
            self.state.objection_days = Some(self.home.objection_days);
        }
        let offered_version = self.store_list(offered).await?;
        self.state.approved = if has_approved { Some(self.store_list(approved).await?) } else { None };
        self.state.offered = Some(offered_version);
        self.state.reach = approved.reach(offered);
        // The teller has to wait for this desk, and so looks even if the caller is cancelled.
        self.guard.wake_notices(self.record.id);
        self.save(Vec::new()).await?;
        let kept: Vec<_> = [self.state.offered, self.state.approved].into_iter().flatten().map(list_name).collect();
        self.guard.storage.delete_data_except(self.record.id, LIST_PREFIX, &kept).await
    }

    async fn store_list(&self, list: &List) -> Result<Digest, StoreError> {
        let bytes = to_json(list)?;
        let version = Digest::of_parts("voting/partner-list/v1", &[&bytes]);
        if ![self.state.offered, self.state.approved].contains(&Some(version)) {
            self.guard.storage.put_parts(self.record.id, &list_name(version), 0, &bytes).await?;
        }
        Ok(version)
    }

    /// Returns the code in the links to one address of a member. It does not reveal their pseudonym.
    pub(super) fn member_code(&self, member: &Pseudonym, email: &str) -> String {
        self.code("voting/partner-notice/v1", &member.0, email)
    }

    pub(super) fn scrutineer_code(&self, scrutineer: &Scrutineer) -> String {
        self.code("voting/partner-scrutiny/v1", sha256_hex(&scrutineer.name).as_bytes(), &scrutineer.email)
    }

    fn code(&self, purpose: &'static str, person: &[u8], email: &str) -> String {
        let code = Digest::of_parts(purpose, &[&self.guard.secret, &self.record.id.0, person, email.as_bytes()]);
        code.to_string().chars().take(CODE_DIGITS).collect()
    }
}

impl Guard {
    /// Says how many members can be told, if any are to be.
    pub(in crate::guard) async fn telling(&self, record: &Guarded) -> Result<Option<GuardedTelling>, Problem> {
        let state = State::load(self, record.id).await?;
        if state.offered.is_none() || self.storage.home(&record.home).await?.scrutineer.is_none() {
            return Ok(None);
        }
        let mut telling = state.reach;
        let listed = telling.with_address + telling.unapproved + telling.without_address;
        telling.unlisted = self.replayed(record).await?.election.roll_size().saturating_sub(listed);
        telling.approved_at = state.approved.and(state.approved_at).map(|at| at.to_string());
        Ok(Some(telling))
    }

    /// Deletes an election's lists, marks, objectors and mails. The number of objections stays in its record.
    pub(in crate::guard) async fn erase_notices(&self, id: ElectionId) -> Result<(), Problem> {
        let _turn = self.notices.desk.lock().await;
        self.wake_notices(id);
        self.notices.lists.lock().retain(|((of, _), _)| *of != id);
        // A mail that goes out meanwhile leaves a record among the data.
        self.mail.erase_guest_mail(id).await?;
        Ok(self.storage.delete_data(id, PREFIX).await?)
    }
}

pub(super) fn put(key: StoreKey, value: &impl Serialize) -> Result<Op, StoreError> {
    Ok(Op::Put { key, value: to_json(value)?, condition: Condition::Any, expires_in: None })
}

fn list_name(version: Digest) -> String {
    format!("{LIST_PREFIX}{version}")
}

/// A mail to the scrutineer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Mailed {
    /// The hash of its link's code, which changes with the scrutineer.
    pub(super) to: String,
    /// Names the state that it was about.
    pub(super) about: String,
    pub(super) at: Timestamp,
}
