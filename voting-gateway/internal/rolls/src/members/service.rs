//! The service that keeps the member list.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;
use voting_api::codes::Code;
use voting_api::full::{Fields, MemberChanges, MemberReview};
use voting_api::{MemberGroup, MemberItem, MemberPage, MemberRecord, MemberSummary, RowWindow};
use voting_core::seams::{Clock, StoreError};
use voting_gateway_base::jobs;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::store::revisions::{Revisions, Subject, Topic};
use voting_gateway_lists::columns::ParsedList;

use super::compare::{check_leavers, compare, is_same};
use super::edit::MemberEdit;
use super::list::{GroupBy, MemberList};
use super::one::Known;
use super::storage::{self, Writer};
use crate::roll::{List, ListedGroups, MemberGroups, typed_label};

/// The version of the list while there is none.
const NO_VERSION: &str = "none";
/// How long the list stays in memory after it was read: long enough to page through it, or to import after a preview.
const CACHE_TTL: Duration = Duration::from_secs(60);
/// Attempts to change one member while other gateways change the list too.
const MAX_ATTEMPTS: u32 = 12;
/// The longest pause after the first attempt. It grows with each, so that two writers stop overtaking each other.
const PAUSE: Duration = Duration::from_millis(40);

/// A version of the list, and its members.
type Version = (String, Arc<MemberList>);
/// Returns the list that is to replace this one, or `None` if it stays.
type Change = dyn Fn(&MemberList) -> Result<Option<MemberList>, Problem> + Send + Sync;

/// The organisation's members.
pub struct Members {
    store: Arc<Revisions>,
    clock: Arc<dyn Clock>,
    /// The version that was read or written last. Only one is held, however fast a program changes members.
    cached: Arc<Mutex<Option<Version>>>,
    /// Serialises this gateway's writers, so that they do not take the fence from each other.
    lock: tokio::sync::Mutex<()>,
}

/// A member before and after an edit.
pub struct Saved {
    pub before: Option<Known>,
    pub after: Known,
}

/// Which members to show.
pub struct Filter {
    /// Words that must all occur in the label, the name or the address.
    pub search: String,
    pub groups: Vec<MemberGroup>,
}

impl Members {
    pub fn new(store: Arc<Revisions>, clock: Arc<dyn Clock>) -> Self {
        Self { store, clock, cached: Arc::default(), lock: tokio::sync::Mutex::default() }
    }

    /// Returns the list's size and groups, without reading its members.
    pub async fn summary(&self) -> Result<MemberSummary, Problem> {
        Ok(match storage::summary(self.store.as_ref()).await? {
            Some(found) => MemberSummary {
                imported_at: Some(found.imported_at.to_string()),
                total: found.members,
                columns: found.groups.model(),
                version: found.version,
            },
            None => MemberSummary { version: NO_VERSION.to_owned(), imported_at: None, total: 0, columns: Vec::new() },
        })
    }

    /// Returns a page of members. A cursor is only valid for the version that it came from.
    pub async fn page(&self, filter: Filter, after: Option<&str>, limit: usize) -> Result<MemberPage, Problem> {
        let (version, list) = self.current().await?;
        let skipped = match after.map(|after| after.split_once('-').and_then(|(of, skipped)| Some((of, skipped.parse().ok()?)))) {
            None => 0,
            Some(None) => return Err(Code::InvalidCursor.into()),
            Some(Some((of, _))) if of != version => return Err(changed_meanwhile()),
            Some(Some((_, skipped))) => skipped,
        };
        let (found, members) = blocking(move || list.search(&filter.search, &filter.groups, skipped, limit)).await??;
        let next = Some(skipped.saturating_add(limit)).filter(|next| *next < found).map(|next| format!("{version}-{next}"));
        Ok(MemberPage { found: found as u64, members, next })
    }

    /// Returns the members in these groups as voters.
    pub async fn voters(&self, groups: Vec<MemberGroup>) -> Result<List, Problem> {
        self.check_current().await?;
        let list = self.imported().await?;
        blocking(move || list.voters(&groups)).await?
    }

    /// Returns how a file was read, and what importing it would change. Without `group_by`, the group columns stay the same.
    pub async fn review(
        &self,
        file: ParsedList,
        group_by: Option<Vec<String>>,
        window: Option<RowWindow>,
    ) -> Result<MemberReview, Problem> {
        let (version, old) = self.current().await?;
        blocking(move || {
            let mut reading = file.reading(window.as_ref())?;
            // It would name the group columns too.
            reading.findings.retain(|finding| finding.code != "columns_ignored");
            let is_acceptable = file.issues.is_empty() && !file.list.voters.is_empty();
            let group_by = GroupBy::of(group_by, &file, &old);
            let new = is_acceptable.then(|| successor(&old, &file, &group_by)).transpose()?;
            let review = Fields::<MemberReview> {
                reading,
                changes: new.map(|new| compare(&old, &new, version)),
                ignored: file.ignored_beside(group_by.headings()),
            };
            Ok(review.build())
        })
        .await?
    }

    /// Replaces the list, if it still has the `expected` version. On error, the list is the old one or the new one.
    ///
    /// Typed members come from a program, which may send them at any time. So they are not written again if nothing differs, and
    /// most members can leave only if a version is expected.
    pub async fn import(
        &self,
        file: ParsedList,
        group_by: Option<Vec<String>>,
        expected: Option<&str>,
    ) -> Result<MemberChanges, Problem> {
        if !file.issues.is_empty() {
            return Err(file.refusal());
        }
        let is_typed = file.is_typed();
        if file.list.voters.is_empty() {
            let source = if is_typed { "request" } else { "file" };
            return Err(Problem::new(Code::InvalidVoters, format!("the {source} has no members; the list stays as it is")));
        }
        let (version, old) = self.current().await?;
        let compared = blocking(move || {
            let group_by = GroupBy::of(group_by, &file, &old);
            let new = successor(&old, &file, &group_by)?;
            let mut changes = compare(&old, &new, version);
            changes.ignored = file.ignored_beside(group_by.headings());
            let is_repeated = is_typed && is_same(&old, &new, &changes);
            Ok::<_, Problem>((changes, new, is_repeated))
        });
        let (changes, new, is_repeated) = compared.await??;
        // Before the precondition, so that a request whose answer was lost can be repeated. It may have left old parts.
        if is_repeated {
            let _one_at_a_time = self.lock.lock().await;
            storage::tidy(self.store.as_ref()).await?;
            return Ok(changes);
        }
        if expected.is_some_and(|expected| expected != changes.replaces) {
            return Err(Problem::with_second_status(Code::ChangedMeanwhile, CHANGED_MEANWHILE));
        }
        if is_typed && expected.is_none() {
            check_leavers(&changes)?;
        }
        let _one_at_a_time = self.lock.lock().await;
        let writer = Writer::begin(self.store.as_ref()).await.map_err(write_problem)?;
        if writer.version().unwrap_or(NO_VERSION) != changes.replaces {
            return Err(changed_meanwhile());
        }
        writer.replace(&new, self.clock.now()).await.map_err(write_problem)?;
        Ok(changes)
    }

    /// Deletes the list. Rolls keep their copies.
    pub async fn delete(&self) -> Result<(), Problem> {
        let _one_at_a_time = self.lock.lock().await;
        Writer::begin(self.store.as_ref()).await.map_err(write_problem)?.delete().await.map_err(write_problem)
    }

    /// Returns the member with this label or address, and the labels that a roll may have for them.
    pub async fn find(&self, label: &str) -> Result<Option<(MemberItem, BTreeSet<String>)>, Problem> {
        let ((_, list), label) = (self.current().await?, label.to_owned());
        blocking(move || Ok(list.find(&label)?.map(|member| (list.model(member), list.known(member).labels.into_iter().collect()))))
            .await?
    }

    /// Like [`Self::find`], with all that the list says about them.
    pub async fn known(&self, label: &str) -> Result<Option<Known>, Problem> {
        let ((_, list), label) = (self.current().await?, label.to_owned());
        blocking(move || Ok(list.find(&label)?.map(|member| list.known(member)))).await?
    }

    /// Returns the groups of the people who have or had these labels. The list may be outdated, so a roll must not rely on it.
    pub async fn groups_as_listed(&self, labels: Vec<String>) -> Result<ListedGroups, Problem> {
        let (_, list) = self.current().await?;
        blocking(move || {
            let mut members = HashMap::new();
            for label in labels {
                if let Some(member) = list.get(&label).or_else(|| list.formerly(&label)) {
                    members.insert(label, list.groups.named(&member.groups));
                }
            }
            ListedGroups { columns: list.groups.model(), members }
        })
        .await
    }

    /// Returns the member who has exactly this label.
    pub async fn get(&self, label: &str) -> Result<MemberRecord, Problem> {
        let ((_, list), label) = (self.current().await?, typed_label(label));
        let found = blocking(move || list.get(&label).map(|member| list.record(member))).await?;
        found.ok_or_else(|| Code::UnknownMember.into())
    }

    /// Returns the present label of the member who had this one before.
    pub async fn formerly(&self, label: &str) -> Result<Option<String>, Problem> {
        let ((_, list), label) = (self.current().await?, label.to_owned());
        blocking(move || list.formerly(&label).map(|member| member.label.clone())).await
    }

    /// Returns the address of their own that a member with a number would lose by an edit.
    pub async fn abandoned_address(&self, edit: &MemberEdit) -> Result<Option<String>, Problem> {
        let ((_, list), edit) = (self.current().await?, edit.clone());
        blocking(move || list.abandoned_address(&edit)).await
    }

    /// Returns the present and the former labels of each member who has had several, by the present one.
    pub async fn renamed(&self) -> Result<HashMap<String, Vec<String>>, Problem> {
        let (_, list) = self.current().await?;
        let mut renamed = HashMap::new();
        for member in list.members.iter().filter(|member| !member.formerly.is_empty()) {
            renamed.insert(member.label.clone(), std::iter::once(&member.label).chain(&member.formerly).cloned().collect());
        }
        Ok(renamed)
    }

    /// Adds a member, or replaces their entry.
    pub async fn put(&self, edit: MemberEdit) -> Result<Saved, Problem> {
        let (wanted, now) = (edit.clone(), self.clock.now());
        let (old, new) = self.change(Arc::new(move |list: &MemberList| list.with(&wanted, now))).await?;
        blocking(move || {
            let after = new.get(edit.label()).ok_or_else(|| Problem::internal("a member who was saved is not in the list"))?;
            Ok(Saved { before: old.subject_of(&edit).map(|member| old.known(member)), after: new.known(after) })
        })
        .await?
    }

    /// Replaces the list with one that lacks this member, if they have the `expected` version, and deletes every earlier list.
    pub async fn remove(&self, label: &str, expected: Option<&str>) -> Result<(), Problem> {
        let (label, expected) = (label.to_owned(), expected.map(str::to_owned));
        let without = move |list: &MemberList| -> Result<Option<MemberList>, Problem> {
            let Some(member) = list.get(&label) else { return Ok(None) };
            list.check_version(Some(member), expected.as_deref())?;
            Ok(Some(list.without(&label)))
        };
        self.change(Arc::new(without)).await?;
        // `replace` tolerates a failure to delete the old version.
        let _one_at_a_time = self.lock.lock().await;
        Ok(storage::tidy(self.store.as_ref()).await?)
    }

    /// Applies a change to the current list. If another writer comes first, it applies it again, to that writer's list. Returns the
    /// list before and after.
    async fn change(&self, change: Arc<Change>) -> Result<(Arc<MemberList>, Arc<MemberList>), Problem> {
        let _one_at_a_time = self.lock.lock().await;
        for attempt in 1..=MAX_ATTEMPTS {
            let (version, old) = self.current().await?;
            let (list, change) = (Arc::clone(&old), Arc::clone(&change));
            let Some(new) = blocking(move || change(&list)).await?? else { return Ok((Arc::clone(&old), old)) };
            match self.write(&version, &new).await {
                Ok(Some(written)) => return Ok((old, self.cache(written, new))),
                Ok(None) | Err(StoreError::Conflict { .. }) => {}
                Err(error) => return Err(error.into()),
            }
            let [share] = random_bytes::<1>().map_err(Problem::internal)?;
            tokio::time::sleep(PAUSE * attempt * u32::from(share) / 256).await;
        }
        Err(Problem::new(Code::ChangedMeanwhile, "others keep changing the member list, so nothing was changed; try again"))
    }

    /// Replaces this version of the list, and returns the new version. Returns `None` if it is not the current one any more.
    async fn write(&self, replaced: &str, list: &MemberList) -> Result<Option<String>, StoreError> {
        let writer = Writer::begin(self.store.as_ref()).await?;
        if writer.version().unwrap_or(NO_VERSION) != replaced {
            return Ok(None);
        }
        if list.members.is_empty() {
            return writer.delete().await.map(|()| Some(NO_VERSION.to_owned()));
        }
        let imported_at = writer.imported_at().unwrap_or_else(|| self.clock.now());
        writer.replace(list, imported_at).await.map(Some)
    }

    /// Guards the use of the list for a roll. An outdated one could bring back somebody who has left or was erased.
    pub async fn check_current(&self) -> Result<(), Problem> {
        let subject = Subject { election: None, topic: Topic::Members, bucket: None };
        if !self.store.outdated(&[subject]).await?.is_empty() {
            let detail = "the store has lost recent changes to the member list; an administrator must check it first";
            return Err(Problem::new(Code::StoreOutdated, detail));
        }
        Ok(())
    }

    /// Returns the list, which must exist.
    async fn imported(&self) -> Result<Arc<MemberList>, Problem> {
        let (_, list) = self.current().await?;
        if list.members.is_empty() { Err(Code::NoMembers.into()) } else { Ok(list) }
    }

    /// Returns the current version and its members, from the cache if possible.
    async fn current(&self) -> Result<Version, StoreError> {
        let (store, mut incomplete) = (self.store.as_ref(), None);
        loop {
            let Some(summary) = storage::summary(store).await? else { return Ok((NO_VERSION.to_owned(), Arc::default())) };
            let cached = self.cached.lock().clone();
            if let Some(cached) = cached.filter(|(version, _)| *version == summary.version) {
                return Ok(cached);
            }
            match storage::read(store, &summary).await? {
                Some(list) => return Ok((summary.version.clone(), self.cache(summary.version, list))),
                None if incomplete.as_ref() == Some(&summary.version) => {
                    return Err(StoreError::Damaged(
                        "a part of the member list is missing; delete the list and import it".to_owned(),
                    ));
                }
                None => incomplete = Some(summary.version), // an import has just replaced it
            }
        }
    }

    fn cache(&self, version: String, list: MemberList) -> Arc<MemberList> {
        let list = Arc::new(list);
        *self.cached.lock() = Some((version.clone(), Arc::clone(&list)));
        let cached = Arc::clone(&self.cached);
        tokio::spawn(async move {
            tokio::time::sleep(CACHE_TTL).await;
            let expired = cached.lock().take_if(|(held, _)| *held == version);
            drop(expired);
        });
        list
    }
}

#[async_trait]
impl MemberGroups for Members {
    async fn labels(&self, groups: Vec<MemberGroup>) -> Result<Vec<String>, Problem> {
        self.check_current().await?;
        let list = self.imported().await?;
        // A roll may still know a member by a former label.
        blocking(move || {
            Ok(list.selected(&groups)?.flat_map(|member| std::iter::once(&member.label).chain(&member.formerly)).cloned().collect())
        })
        .await?
    }

    async fn groups_of(&self, labels: Vec<String>) -> Result<ListedGroups, Problem> {
        self.check_current().await?;
        self.groups_as_listed(labels).await
    }
}

/// Makes the list that would replace `old`.
fn successor(old: &MemberList, file: &ParsedList, group_by: &GroupBy) -> Result<MemberList, Problem> {
    let mut new = MemberList::of(file, group_by)?;
    new.inherit(old);
    Ok(new)
}

const CHANGED_MEANWHILE: &str = "somebody else has changed the member list in the meantime; look at it again";

fn changed_meanwhile() -> Problem {
    Problem::new(Code::ChangedMeanwhile, CHANGED_MEANWHILE)
}

fn write_problem(error: StoreError) -> Problem {
    if matches!(error, StoreError::Conflict { .. }) { changed_meanwhile() } else { error.into() }
}

/// Runs work that grows with the list, without holding up other requests.
async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
    jobs::pulse();
    tokio::task::spawn_blocking(work).await.map_err(Problem::internal)
}
