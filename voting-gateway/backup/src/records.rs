//! Reads the values of a store that belong in a backup, in ascending order of their keys.

use std::collections::BTreeSet;

use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError, StoreKey, Versioned};

use super::copy::setup::record as copy_setup;
use crate::elections::custody;
use crate::erasure::storage as retention;
use crate::files::storage as files;
use crate::keyring;
use crate::mail::backup as mail;
use crate::members::storage as members;
use crate::minutes_text::storage as minutes_text;
use crate::nominations::storage as nominations;
use crate::store::{BUCKETS, Pager};
use crate::teams;
use crate::{accounts, guard, roll, webhooks};

/// Values in memory at a time.
const PAGE_LEN: usize = 500;
/// The same for the parts of files and of the member list, the texts of minutes and nominations, which can take a quarter of a megabyte each.
const LARGE_PAGE_LEN: usize = 8;

/// What a backup covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// Accounts, files, members, rolls, teams, keys and mail records.
    Store,
    /// Also the ledger, the audit log, and the values that only make sense beside the ledger of the same moment.
    Server,
}

/// A walk through the store.
pub(super) struct Records<'a> {
    /// The sections that are left, last first.
    sections: Vec<Pager<'a>>,
}

impl<'a> Records<'a> {
    pub(super) fn of(store: &'a dyn Store, elections: &BTreeSet<ElectionId>, scope: Scope) -> Self {
        let page_len = |tag: &str, prefix: &str| {
            if [members::PART_PREFIX, files::PART_PREFIX, minutes_text::PATH_PREFIX].contains(&prefix)
                || nominations::PREFIXES.contains(&prefix)
                || tag == guard::TAG
            {
                LARGE_PAGE_LEN
            } else {
                PAGE_LEN
            }
        };
        let pager = |(tag, prefix): (String, &str)| Pager::new(store, &tag, prefix).with_page_len(page_len(&tag, prefix));
        Self { sections: sections(elections, scope).into_iter().rev().map(pager).collect() }
    }

    /// Returns the next values, or `None` after the last.
    pub(super) async fn page(&mut self) -> Result<Option<Vec<(StoreKey, Versioned)>>, StoreError> {
        while let Some(section) = self.sections.last_mut() {
            if let Some(page) = section.page().await? {
                return Ok(Some(page));
            }
            self.sections.pop();
        }
        Ok(None)
    }
}

/// Lists the tags and path prefixes to read. No prefix may begin with another of the same tag.
fn sections(elections: &BTreeSet<ElectionId>, scope: Scope) -> Vec<(String, &'static str)> {
    let mut sections: Vec<_> = BUCKETS.chars().map(|digit| (accounts::tag(digit), accounts::PATH_PREFIX)).collect();
    sections.push((roll::audience::TAG.to_owned(), roll::audience::PATH_PREFIX));
    sections.push((copy_setup::TAG.to_owned(), copy_setup::PATH));
    for bucket in BUCKETS.chars() {
        sections.extend([files::RECORD_PREFIX, files::PART_PREFIX].map(|prefix| (files::tag(bucket), prefix)));
    }
    // Only a restore of the ledger tells a partner that it may have forgotten a decryption.
    if scope == Scope::Server {
        sections.push((guard::TAG.to_owned(), ""));
    }
    sections.extend(mail::GLOBAL_RECORDS.map(|(tag, prefix)| (tag.to_owned(), prefix)));
    for election in elections {
        sections.extend(mail::ELECTION_PREFIXES.map(|prefix| (mail::tag_of(*election), prefix)));
    }
    sections.extend([members::PART_PREFIX, members::SUMMARY_PATH].map(|prefix| (members::TAG.to_owned(), prefix)));
    sections.push((minutes_text::TAG.to_owned(), minutes_text::PATH_PREFIX));
    sections.extend(nominations::PREFIXES.map(|prefix| (nominations::TAG.to_owned(), prefix)));
    sections.push((crate::organisation::TAG.to_owned(), ""));
    sections.push((crate::partner::TAG.to_owned(), ""));
    sections.push((crate::rulebook::TAG.to_owned(), crate::rulebook::PATH));
    sections.extend(elections.iter().map(|election| (roll::holders::tag(*election), "")));
    let retained = [retention::COPIES_PATH, retention::ELECTION_PREFIX, retention::PERIOD_PATH];
    sections.extend(retained.map(|prefix| (retention::TAG.to_owned(), prefix)));
    for election in elections {
        if scope == Scope::Server {
            sections.push((crate::proposals::changes_tag(*election), ""));
        }
        for bucket in BUCKETS.chars() {
            sections.extend([roll::LETTERS_PATH, roll::PATH_PREFIX].map(|prefix| (roll::tag(*election, bucket), prefix)));
        }
    }
    sections.push((keyring::TAG.to_owned(), keyring::PATH_PREFIX));
    sections.push((teams::TAG.to_owned(), teams::PATH_PREFIX));
    sections.push((custody::TAG.to_owned(), ""));
    sections.push((mail::TRUSTEE_RECORDS.0.to_owned(), mail::TRUSTEE_RECORDS.1));
    sections.push((webhooks::TAG.to_owned(), ""));
    // The file's format demands ascending keys.
    sections.sort_unstable();
    sections
}

#[cfg(test)]
#[path = "records_tests.rs"]
mod tests;
