//! The service that keeps the member list.

use std::collections::BTreeSet;
use std::sync::{Arc, Weak};
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;
use voting_api::{MemberChanges, MemberGroup, MemberItem, MemberPage, MemberReview, MemberSummary, RowWindow};
use voting_core::seams::{Clock, Store, StoreError};

use super::compare::compare;
use super::list::{GroupBy, MemberList};
use super::storage::{self, Writer};
use crate::codes::Code;
use crate::jobs;
use crate::problem::Problem;
use crate::roll::columns::ParsedList;
use crate::roll::{List, MemberGroups, refused_list};

/// The version of the list while there is none.
const NO_VERSION: &str = "none";
/// How long the list stays in memory after it was read: long enough to page through it, or to import after a preview.
const CACHE_TTL: Duration = Duration::from_secs(60);

/// The organisation's members.
pub struct Members {
    store: Arc<dyn Store>,
    clock: Arc<dyn Clock>,
    /// The version that was read last.
    cached: Mutex<(String, Weak<MemberList>)>,
}

/// Which members to show.
pub struct Filter {
    /// Words that must all occur in the label, the name or the address.
    pub search: String,
    pub groups: Vec<MemberGroup>,
}

impl Members {
    pub fn new(store: Arc<dyn Store>, clock: Arc<dyn Clock>) -> Self {
        Self { store, clock, cached: Mutex::default() }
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
            let new = is_acceptable.then(|| successor(&old, &file, group_by)).transpose()?;
            Ok(MemberReview { reading, changes: new.map(|new| compare(&old, &new, version)) })
        })
        .await?
    }

    /// Replaces the list, if it still has the `expected` version. On error, the list is the old one or the new one.
    pub async fn import(
        &self,
        file: ParsedList,
        group_by: Option<Vec<String>>,
        expected: Option<&str>,
    ) -> Result<MemberChanges, Problem> {
        if !file.issues.is_empty() {
            return Err(refused_list(&file.issues));
        }
        if file.list.voters.is_empty() {
            return Err(Problem::new(Code::InvalidVoters, "the file has no members; the list stays as it is"));
        }
        let (version, old) = self.current().await?;
        let compared = blocking(move || successor(&old, &file, group_by).map(|new| (compare(&old, &new, version), new)));
        let (changes, new) = compared.await??;
        if expected.is_some_and(|expected| expected != changes.replaces) {
            return Err(Problem::with_second_status(Code::ChangedMeanwhile, CHANGED_MEANWHILE));
        }
        let writer = Writer::begin(self.store.as_ref()).await.map_err(write_problem)?;
        if writer.current.as_deref().unwrap_or(NO_VERSION) != changes.replaces {
            return Err(changed_meanwhile());
        }
        writer.replace(&new, self.clock.now()).await.map_err(write_problem)?;
        Ok(changes)
    }

    /// Deletes the list. Rolls keep their copies.
    pub async fn delete(&self) -> Result<(), Problem> {
        Writer::begin(self.store.as_ref()).await.map_err(write_problem)?.delete().await.map_err(write_problem)
    }

    /// Returns the member with this label or address, and the labels that a roll may have for them.
    pub async fn find(&self, label: &str) -> Result<Option<(MemberItem, BTreeSet<String>)>, Problem> {
        let ((_, list), label) = (self.current().await?, label.to_owned());
        blocking(move || Ok(list.find(&label)?.map(|member| (list.model(member), list.labels_of(member))))).await?
    }

    /// Replaces the list with one that lacks this member, and deletes every earlier version.
    pub async fn remove(&self, label: &str) -> Result<(), Problem> {
        let (store, label) = (self.store.as_ref(), label.to_owned());
        let writer = Writer::begin(store).await.map_err(write_problem)?;
        let Some(summary) = storage::summary(store).await? else { return Ok(()) };
        let (_, old) = self.current().await?;
        let new = blocking(move || old.without(&label)).await?;
        let written = if new.members.is_empty() { writer.delete().await } else { writer.replace(&new, summary.imported_at).await };
        written.map_err(write_problem)?;
        // `replace` tolerates a failure to delete the old version.
        Ok(storage::tidy(store).await?)
    }

    /// Returns the list, which must exist.
    async fn imported(&self) -> Result<Arc<MemberList>, Problem> {
        let (_, list) = self.current().await?;
        if list.members.is_empty() { Err(Code::NoMembers.into()) } else { Ok(list) }
    }

    /// Returns the current version and its members, from the cache if possible.
    async fn current(&self) -> Result<(String, Arc<MemberList>), StoreError> {
        let (store, mut incomplete) = (self.store.as_ref(), None);
        loop {
            let Some(summary) = storage::summary(store).await? else { return Ok((NO_VERSION.to_owned(), Arc::default())) };
            let (version, cached) = self.cached.lock().clone();
            if let Some(list) = cached.upgrade().filter(|_| version == summary.version) {
                return Ok((version, list));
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
        *self.cached.lock() = (version, Arc::downgrade(&list));
        let held = Arc::clone(&list);
        tokio::spawn(async move {
            tokio::time::sleep(CACHE_TTL).await;
            drop(held);
        });
        list
    }
}

#[async_trait]
impl MemberGroups for Members {
    async fn labels(&self, groups: Vec<MemberGroup>) -> Result<Vec<String>, Problem> {
        let list = self.imported().await?;
        blocking(move || Ok(list.selected(&groups)?.map(|member| member.label.clone()).collect())).await?
    }
}

/// Makes the list that would replace `old`.
fn successor(old: &MemberList, file: &ParsedList, group_by: Option<Vec<String>>) -> Result<MemberList, Problem> {
    let remembered = || GroupBy::Remembered(old.groups.column_names().map(str::to_owned).collect());
    MemberList::of(file, &group_by.map_or_else(remembered, GroupBy::Chosen))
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
