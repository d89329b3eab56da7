//! A cached index of a roll, sorted by name, for paging and searching.
//!
//! The store sorts voters by the hash of their label, so building the index reads them all. The roll's stamp
//! shows which parts of a cached index are still current, and only the others are read again. Every bounce changes a part, while
//! organisers' pages ask every few seconds.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use futures_util::future::try_join_all;
use parking_lot::Mutex;
use tokio::time::{Instant, sleep_until};
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_gateway_base::jobs;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{BUCKETS, Pager, from_json};
use voting_gateway_lists::columns::display_address;
use voting_gateway_lists::search::{Search, Searchable, plain_spelling};

use super::contact::{ContactMethod, LetterMark};
use super::{Fingerprint, PATH_PREFIX, Voter, find, stamp, tag};

/// How long a directory is cached after its last use.
const IDLE_TTL: Duration = Duration::from_secs(60);
/// Even one that is in use is then read afresh, because a store that has lost a write gives its version to another.
const MAX_AGE: Duration = Duration::from_secs(10 * 60);

/// One voter in a directory.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Person {
    /// The sort key: the name in its plain spelling, or else the label.
    name: Box<str>,
    pub(super) label: Box<str>,
    /// What a search looks at. They are spelled once, so that a search of a large roll allocates nothing.
    by_name: Searchable,
    by_address: Searchable,
    /// The mail address, if it is not the label.
    pub(super) email: Option<Box<str>>,
    pub(super) contact: ContactMethod,
    pub(super) mark: LetterMark,
    has_name: bool,
    fingerprint: Option<Fingerprint>,
    bucket: char,
}

/// The index of one roll.
#[derive(Debug, Clone, Default)]
pub struct Directory {
    stamp: Vec<Option<u64>>,
    people: Vec<Person>,
}

/// The cache of directories.
#[derive(Debug, Default)]
pub(crate) struct Directories(Arc<Mutex<HashMap<ElectionId, Cached>>>);

#[derive(Debug)]
struct Cached {
    directory: Slot,
    used_at: Instant,
}

/// Its lock lets concurrent requests share one reading.
type Slot = Arc<tokio::sync::Mutex<Arc<Directory>>>;

/// A page of a roll.
pub struct Page {
    pub total: u64,
    /// The number of voters who match the search.
    pub found: u64,
    pub voters: Vec<Voter>,
    /// The cursor of the next page.
    pub next: Option<String>,
}

impl Person {
    fn of(voter: Voter, bucket: char) -> Self {
        let (contact, mark) = (ContactMethod::of(&voter), LetterMark::of(&voter));
        let has_name = !voter.name.is_empty();
        let fingerprint = voter.fingerprint();
        let name = plain_spelling(if has_name { &voter.name } else { &voter.label }).into_boxed_str();
        let email = voter.email.filter(|email| !email.is_empty() && *email != voter.label).map(String::into_boxed_str);
        let (shown_label, shown_email) = (display_address(&voter.label), display_address(email.as_deref().unwrap_or_default()));
        let stored_label = if shown_label == voter.label { "" } else { voter.label.as_str() };
        let by_address = Searchable::of(&[shown_label.as_str(), shown_email.as_str(), stored_label]);
        let by_name = Searchable::of(&[voter.name.as_str()]);
        Self { name, label: voter.label.into_boxed_str(), by_name, by_address, email, contact, mark, has_name, fingerprint, bucket }
    }

    pub(super) fn is_called(&self, name: &str) -> bool {
        *self.name == *plain_spelling(name)
    }

    fn cursor(&self) -> String {
        BASE64URL_NOPAD.encode(format!("{}\n{}", self.name, self.label).as_bytes())
    }
}

impl Directory {
    pub(super) fn people(&self) -> &[Person] {
        &self.people
    }

    /// Returns each label with the plain spelling of its name, which may be empty, and its fingerprint.
    pub fn entries(&self) -> impl Iterator<Item = (&str, &str, Option<Fingerprint>)> {
        self.people.iter().map(|person| (&*person.label, if person.has_name { &*person.name } else { "" }, person.fingerprint))
    }

    /// Labels of those whom mail does not reach, in order of name.
    pub fn unreached(&self) -> impl Iterator<Item = &str> {
        self.people.iter().filter(|person| person.contact == ContactMethod::Letter).map(|person| &*person.label)
    }

    /// Labels of those whose name has all of these words, in order of name.
    pub(super) fn named<'a>(&'a self, words: &'a Search) -> impl Iterator<Item = &'a str> {
        self.people.iter().filter(move |person| words.finds(&[&person.by_name])).map(|person| &*person.label)
    }

    /// Returns the buckets that have another version in `stamp`. A new directory has no versions yet.
    fn changed_buckets(&self, stamp: &[Option<u64>]) -> Vec<char> {
        let mut changed = Vec::new();
        for (place, bucket) in BUCKETS.chars().enumerate() {
            if self.stamp.get(place) != stamp.get(place) {
                changed.push(bucket);
            }
        }
        changed
    }

    /// Replaces everybody in these buckets with `people`.
    fn replace(&mut self, buckets: &[char], mut people: Vec<Person>, stamp: Vec<Option<u64>>) {
        people.sort_unstable();
        self.people.retain(|person| !buckets.contains(&person.bucket));
        self.people.append(&mut people);
        self.people.sort(); // this only merges the two sorted runs
        self.people.shrink_to_fit();
        self.stamp = stamp;
    }
}

async fn read_people(store: &dyn Store, election: ElectionId, buckets: &[char]) -> Result<Vec<Person>, StoreError> {
    let mut people = Vec::new();
    for &bucket in buckets {
        let mut pager = Pager::new(store, tag(election, bucket), PATH_PREFIX);
        while let Some(page) = pager.page().await? {
            for (_, found) in page {
                people.push(Person::of(from_json(&found.value)?, bucket));
            }
            jobs::pulse();
        }
    }
    Ok(people)
}

impl Directories {
    /// Returns the current directory of a roll, from the cache if possible.
    pub(super) async fn get(&self, store: &dyn Store, election: ElectionId) -> Result<Arc<Directory>, StoreError> {
        let stamp = stamp(store, election).await?;
        let slot = self.slot(election);
        let mut directory = slot.lock().await;
        let changed = directory.changed_buckets(&stamp);
        if !changed.is_empty() {
            let people = read_people(store, election, &changed).await?;
            // It is copied only while an earlier request still uses it.
            Arc::make_mut(&mut *directory).replace(&changed, people, stamp);
        }
        Ok(Arc::clone(&*directory))
    }

    pub(super) fn forget(&self, election: ElectionId) {
        self.0.lock().remove(&election);
    }

    /// Returns a roll's place in the cache, and notes its use.
    fn slot(&self, election: ElectionId) -> Slot {
        let now = Instant::now();
        let mut all = self.0.lock();
        if let Some(cached) = all.get_mut(&election) {
            cached.used_at = now;
            return Arc::clone(&cached.directory);
        }
        let slot = Slot::default();
        all.insert(election, Cached { directory: Arc::clone(&slot), used_at: now });
        tokio::spawn(Self(Arc::clone(&self.0)).expire(election, now));
        slot
    }

    /// Removes a directory once it is idle or too old.
    async fn expire(self, election: ElectionId, made_at: Instant) {
        let mut end = made_at + IDLE_TTL;
        loop {
            sleep_until(end).await;
            let mut all = self.0.lock();
            let Some(cached) = all.get(&election) else { return };
            end = (cached.used_at + IDLE_TTL).min(made_at + MAX_AGE);
            if end <= Instant::now() {
                all.remove(&election);
                return;
            }
        }
    }

    /// Returns the voters after a cursor who are included and match `search`, sorted by name.
    pub(super) async fn page(
        &self,
        store: &dyn Store,
        election: ElectionId,
        is_included: &(dyn Fn(&str) -> bool + Sync),
        search: Option<&str>,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Page, Problem> {
        let directory = self.get(store, election).await?;
        let words = Search::of(search.unwrap_or_default());
        let begin = match after {
            None => 0,
            Some(after) => {
                let cursor = BASE64URL_NOPAD.decode(after.as_bytes()).ok().and_then(|bytes| String::from_utf8(bytes).ok());
                let cursor = cursor.as_deref().and_then(|cursor| cursor.split_once('\n'));
                let cursor = cursor.ok_or(Code::InvalidCursor)?;
                directory.people.partition_point(|person| (&*person.name, &*person.label) <= cursor)
            }
        };
        let all = directory.people.len();
        let matches = |person: &Person| is_included(&person.label) && words.finds(&[&person.by_name, &person.by_address]);
        let found = directory.people.iter().filter(|person| matches(person)).count();
        let mut here: Vec<&Person> = directory.people.iter().skip(begin).filter(|person| matches(person)).take(limit + 1).collect();
        let next = if here.len() > limit { here.get(limit - 1).map(|last| last.cursor()) } else { None };
        here.truncate(limit);
        let voters = try_join_all(here.iter().map(|person| find(store, election, &person.label))).await?;
        Ok(Page { total: all as u64, found: found as u64, voters: voters.into_iter().flatten().collect(), next })
    }
}

#[cfg(test)]
#[path = "directory_tests.rs"]
mod tests;
