//! The roll of an election: its voters and their pseudonyms.
//!
//! A *label* identifies a voter: an e-mail address, a member number, or the name of a pre-registered credential. The pseudonym is
//! derived from the label with a secret, so the ledger alone does not identify anyone.
//!
//! This file defines how a roll is stored. [`change`] coordinates concurrent changes with each other and with publication. Code
//! that writes voters without it needs exclusive access to the roll.

mod addresses;
mod appoint;
mod assign;
pub mod audience;
mod change;
mod company;
mod compare;
mod conditions;
mod contact;
mod correct;
mod correction;
mod directory;
pub mod envelope;
mod erase;
mod fill;
mod group_changes;
pub mod holders;
mod label_index;
mod labels;
mod late;
mod late_groups;
mod letters;
mod lineage;
mod links;
mod max_weight;
mod named;
mod namesakes;
mod nominee;
mod outdated;
mod participant;
mod pending;
mod plan;
mod progress;
mod reach;
mod repair;
mod risks;
mod scales;
mod selection;
mod service;
mod short_links;
mod stamp;
mod succession;
mod units;
mod voter;
mod weights;
mod write;

use std::collections::BTreeSet;

use futures_util::future::try_join_all;
use serde::{Deserialize, Serialize};
use voting_api::Scale;
use voting_api::codes::Code;
use voting_core::count::Roll;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey, Versioned};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{BUCKETS, Pager, RecordKind, Stored, from_json, was_written};

use crate::proposals::changes_tag;
use voter::is_default;

pub use self::stamp::{renew_stamp, stamp};
pub use self::weights::are_weights_telling;
pub use assign::{CountedAudience, min_audience};
pub use audience::{Audience, AudienceBuilder};
pub use audience::{ListedGroups, MemberGroups};
pub use change::check_extendable;
pub use change::{check_changeable, or_too_late};
pub use company::{Company, ShownName};
pub use compare::differences;
pub use compare::{Difference, compare};
pub use correction::Correction;
pub use holders::Representative;
pub use late::LateVoters;
pub use letters::LETTERS_PATH;
pub use lineage::Lineage;
pub use links::{AccessCode, CodeOwner};
pub use list::{check_name, check_rows, parse};
pub use max_weight::{check_guardable, check_mixable, check_weight};
pub use nominee::NomineePass;
pub use participant::Participant;
pub use plan::Unlisted;
pub use progress::Progress;
pub use reach::Reach;
pub use repair::{Repair, Repairing};
pub use risks::risks_of_withdrawal;
pub(crate) use selection::{Selection, group_key};
pub use service::Rolls;
pub use short_links::{ShortCode, Visit};
pub use voter::Voter;
pub use voter::origin::{Fingerprint, may_be_one_person};
pub use voting_gateway_lists::columns::ParseOptions;
pub use voting_gateway_lists::{List, ListedVoter};
use voting_gateway_lists::{MAX_POSTAL_BYTES, issue, list};
pub use write::add;

/// Voters looked up at a time.
const READ_BATCH_LEN: usize = 1_000;

/// The result of an import.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ImportSummary {
    /// Voters who are new on the roll.
    pub added: u64,
    /// Voters whose details were updated.
    pub corrected: u64,
    /// Voters who were already on the roll with the same details.
    pub already: u64,
    pub total: u64,
}

/// An idempotent write or removal of one voter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    voter: Voter,
    /// The version of the record to replace, or `None` for a new voter.
    replaces: Option<u64>,
    /// The previous weight, or 0 for a new voter.
    weighed: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    is_struck_out: bool,
}

impl Size {
    /// Converts to the ledger's type.
    const fn roll(self) -> Roll {
        Roll { voters: self.voters, weight: Some(self.weight) }
    }

    /// Returns the size after `changes`.
    fn with(self, changes: &[Change]) -> Self {
        changes.iter().fold(self, |Self { voters, weight, .. }, change| Self {
            voters: (voters + u64::from(change.replaces.is_none())).saturating_sub(u64::from(change.is_struck_out)),
            weight: weight.saturating_sub(change.weighed).saturating_add(change.weighs()),
            scale: change.voter.scale(),
        })
    }
}

impl Change {
    fn condition(&self) -> Condition {
        self.replaces.map_or(Condition::Absent, Condition::Version)
    }

    fn weighs(&self) -> u64 {
        if self.is_struck_out { 0 } else { self.voter.weight }
    }
}

/// The size of a roll.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Size {
    pub voters: u64,
    /// The sum of all weights.
    pub weight: u64,
    pub scale: Scale,
}

/// The prefix of a voter's path in the store.
pub const PATH_PREFIX: &str = RecordKind::Voter.prefix();

pub fn tag(election: ElectionId, bucket: char) -> String {
    format!("roll:{election}:{bucket}")
}

fn voter_key(election: ElectionId, label: &str) -> Result<StoreKey, StoreError> {
    RecordKind::Voter.key(&[&election, &sha256_hex(label)])
}

fn count_key(election: ElectionId, bucket: char) -> Result<StoreKey, StoreError> {
    RecordKind::VoterCount.key(&[&election, &bucket])
}

/// Adds an election to the index of rolls. Call it before writing the first voter, so that backups miss none. Idempotent.
pub async fn register(store: &dyn Store, election: ElectionId) -> Result<(), StoreError> {
    let key = RecordKind::RollIndex.key(&[&election])?;
    if store.get(&key).await?.is_none() {
        was_written(store.put(key, Vec::new(), Condition::Absent, None).await)?; // a concurrent call may add it
    }
    Ok(())
}

/// Returns the elections that have a roll.
pub async fn registered(store: &dyn Store) -> Result<BTreeSet<ElectionId>, StoreError> {
    RecordKind::RollIndex.elections(store).await
}

/// Recomputes the stored number of voters in a bucket. Returns whether it was wrong.
pub async fn recount(store: &dyn Store, election: ElectionId, bucket: char) -> Result<bool, StoreError> {
    loop {
        // Read the total before the voters: a concurrent write changes its version.
        let known = store.get(&count_key(election, bucket)?).await?;
        let voters = actual_total(store, election, bucket).await?;
        if stored_total(known.as_ref()) == Some(voters) {
            return Ok(false);
        }
        let condition = known.map_or(Condition::Absent, |found| Condition::Version(found.version));
        if Stored::at(store, count_key(election, bucket)?).write_if(condition, &voters).await? {
            return Ok(true);
        }
    }
}

/// Whether a bucket's stored total would be wrong after restoring `more` voters.
pub async fn miscounted(store: &dyn Store, election: ElectionId, bucket: char, more: u64) -> Result<bool, StoreError> {
    let known = store.get(&count_key(election, bucket)?).await?;
    Ok(stored_total(known.as_ref()) != Some(actual_total(store, election, bucket).await? + more))
}

/// Parses a bucket's stored total. A missing record means 0, an unreadable one `None`.
fn stored_total(known: Option<&Versioned>) -> Option<u64> {
    known.map_or(Some(0), |found| from_json(&found.value).ok())
}

/// Returns the actual number of voters in a bucket, by reading them all.
async fn actual_total(store: &dyn Store, election: ElectionId, bucket: char) -> Result<u64, StoreError> {
    let (mut voters, mut all) = (0, Pager::new(store, tag(election, bucket), PATH_PREFIX));
    while let Some(page) = all.page().await? {
        voters += page.len() as u64;
    }
    Ok(voters)
}

/// Returns the voter with this label.
pub async fn find(store: &dyn Store, election: ElectionId, label: &str) -> Result<Option<Voter>, StoreError> {
    Stored::at(store, voter_key(election, label)?).get().await
}

/// Returns the number of voters on the roll.
pub async fn len(store: &dyn Store, election: ElectionId) -> Result<u64, StoreError> {
    let counts = BUCKETS.chars().map(|bucket| async move {
        match store.get(&count_key(election, bucket)?).await? {
            Some(found) => from_json::<u64>(&found.value),
            None => Ok(0),
        }
    });
    Ok(try_join_all(counts).await?.into_iter().sum())
}

/// Returns a page of voters in key order, each with its cursor.
pub async fn page(
    store: &dyn Store,
    election: ElectionId,
    after: Option<&str>,
    limit: usize,
) -> Result<Vec<(String, Voter)>, StoreError> {
    // Keys begin with the bucket's digit, so reading the buckets in turn gives all keys in order.
    let first = after.and_then(|after| after.strip_prefix(PATH_PREFIX)).and_then(|hash| hash.chars().next());
    let mut voters = Vec::new();
    for bucket in BUCKETS.chars().filter(|bucket| first.is_none_or(|first| *bucket >= first)) {
        if voters.len() >= limit {
            break;
        }
        let found = store.list(&tag(election, bucket), KeyClass::Account, PATH_PREFIX, after, limit - voters.len()).await?;
        for (key, found) in found {
            voters.push((key.path().to_owned(), from_json(&found.value)?));
        }
    }
    Ok(voters)
}

/// Reads a whole roll in batches, in the store's order.
pub struct RollReader<'a> {
    store: &'a dyn Store,
    election: ElectionId,
    after: Option<String>,
}

impl<'a> RollReader<'a> {
    const fn new(store: &'a dyn Store, election: ElectionId) -> Self {
        Self { store, election, after: None }
    }

    /// Returns the next voters, or `None` after the last.
    pub async fn batch(&mut self) -> Result<Option<Vec<Voter>>, StoreError> {
        let voters = page(self.store, self.election, self.after.as_deref(), READ_BATCH_LEN).await?;
        let Some((last, _)) = voters.last() else { return Ok(None) };
        self.after = Some(last.clone());
        Ok(Some(voters.into_iter().map(|(_, voter)| voter).collect()))
    }
}

/// Returns the voters whose label's hash begins with `hash`.
async fn find_by_hash_prefix(store: &dyn Store, election: ElectionId, hash: &str) -> Result<Vec<Voter>, StoreError> {
    let Some(mut alike) = page_by_hash_prefix(store, election, hash) else { return Ok(Vec::new()) };
    let mut voters = Vec::new();
    while let Some(page) = alike.page().await? {
        for (_, found) in &page {
            voters.push(from_json(&found.value)?);
        }
    }
    Ok(voters)
}

/// Returns `None` if `hash` is empty.
fn page_by_hash_prefix<'a>(store: &'a dyn Store, election: ElectionId, hash: &str) -> Option<Pager<'a>> {
    Some(Pager::new(store, tag(election, hash.chars().next()?), format!("{PATH_PREFIX}{hash}")))
}

/// Computes the size of the roll by reading every voter.
pub(crate) async fn weigh(store: &dyn Store, election: ElectionId) -> Result<Size, StoreError> {
    let buckets = try_join_all(BUCKETS.chars().map(async |bucket| {
        let (mut size, mut all) = (Size::default(), Pager::new(store, tag(election, bucket), PATH_PREFIX));
        while let Some(page) = all.page().await? {
            for (_, found) in &page {
                let voter: Voter = from_json(&found.value)?;
                size = Size { voters: size.voters + 1, weight: size.weight.saturating_add(voter.weight), scale: voter.scale() };
            }
        }
        Ok::<_, StoreError>(size)
    }));
    let sum = |all: Size, one: Size| Size {
        voters: all.voters + one.voters,
        weight: all.weight.saturating_add(one.weight),
        scale: all.scale.max(one.scale),
    };
    Ok(buckets.await?.into_iter().fold(Size::default(), sum))
}

/// Returns a voter and the version of their record.
async fn find_version(store: &dyn Store, election: ElectionId, label: &str) -> Result<Option<(Voter, u64)>, StoreError> {
    let found = store.get(&voter_key(election, label)?).await?;
    found.map(|found| Ok((from_json(&found.value)?, found.version))).transpose()
}

/// Returns the label that somebody means, which may be an address in any spelling.
pub fn typed_label(typed: &str) -> String {
    voting_gateway_lists::columns::normalized_address(typed).unwrap_or_else(|| typed.trim().to_owned())
}

/// Returns the problem for a label that is not on the roll.
pub fn unknown_voter(label: &str) -> Problem {
    Problem::worded(Code::UnknownVoter, "refusal-voter-unknown", &[("label", &format!("{label:.80}"))])
}

#[cfg(test)]
mod tests {
    use voting_gateway_base::secrets::pseudonym;

    use super::*;

    #[test]
    fn pseudonyms_differ_by_secret_election_and_label() {
        let one = pseudonym(&[1; 32], ElectionId([1; 16]), "ada@example.com");
        assert_ne!(one, pseudonym(&[2; 32], ElectionId([1; 16]), "ada@example.com"));
        assert_ne!(one, pseudonym(&[1; 32], ElectionId([2; 16]), "ada@example.com"));
        assert_ne!(one, pseudonym(&[1; 32], ElectionId([1; 16]), "bob@example.com"));
        assert_eq!(one, pseudonym(&[1; 32], ElectionId([1; 16]), "ada@example.com"));
    }
}
