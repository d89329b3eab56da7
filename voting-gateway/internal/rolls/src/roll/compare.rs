//! Compares a voter list with a roll.

use std::collections::{HashMap, HashSet};

use futures_util::future::try_join_all;
use voting_core::election::MAX_WEIGHT;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_gateway_base::store::from_json;
use voting_gateway_lists::columns::{Weight, display_address};

use super::directory::Directory;
use super::issue::{Issue, Kind};
use super::progress::Progress;
use super::scales::stored_scale;
use super::{Change, List, ListedVoter, READ_BATCH_LEN, RollReader, Voter, voter_key};

/// Maximum number of corrections to report in detail.
const MAX_REPORTED_CORRECTIONS: usize = 200;

/// The changes that an edit would make.
#[derive(Debug, Default)]
pub struct Difference {
    pub(super) changes: Vec<Change>,
    /// Voters who are new.
    pub added: u64,
    /// The number of voters whose details differ.
    pub corrected: u64,
    /// The number of those whose entry passes to another person, and gets a new link.
    pub renewed: u64,
    /// The details of the first corrections.
    pub corrections: Vec<CorrectedVoter>,
    /// The number of voters who are on the roll, but not on a list that fills it.
    pub unlisted: u64,
    /// The number of voters who are removed.
    pub removed: u64,
    /// The labels that should be removed, but are not on the roll.
    pub absent: Vec<String>,
    /// The lines that cannot be imported.
    pub issues: Vec<Issue>,
    /// A label that is on the roll with a different key.
    pub other_key: Option<String>,
    /// The number of decimals in all weights after the import.
    pub decimals: u8,
}

/// A voter whose details differ between the roll and the list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CorrectedVoter {
    pub line: u64,
    pub label: String,
    pub name: String,
    /// Each differing field: its name, old value and new value.
    pub facts: Vec<(&'static str, String, String)>,
}

/// Compares a list with a roll. `known` is the roll's directory, if there is anybody on it.
pub async fn compare(
    store: &dyn Store,
    election: ElectionId,
    list: &List,
    known: Option<&Directory>,
    progress: &Progress,
) -> Result<Difference, StoreError> {
    let before = stored_scale(store, election).await?.unwrap_or_default().decimals();
    let after = before.max(list.decimals);
    let mut difference = Difference { decimals: after, ..Difference::default() };
    let others = known.map(AliasIndex::of);
    for some in list.voters.chunks(READ_BATCH_LEN) {
        // Skip the lookups if the roll is empty.
        let found =
            some.iter().filter(|_| known.is_some()).map(async |listed| store.get(&voter_key(election, &listed.label)?).await);
        let found = try_join_all(found).await?;
        for (listed, found) in some.iter().zip(found.into_iter().chain(std::iter::repeat(None))) {
            if listed.weight.is_some_and(|weight| weight.in_parts(after) > MAX_WEIGHT) {
                let weight = listed.weight.map(|weight| weight.to_string()).unwrap_or_default();
                difference.issues.push(Issue::at(&listed.place(), Kind::WeightTooLarge, weight).with(Weight::largest(after)));
                continue;
            }
            let Some(found) = found else {
                if let Some(issue) = others.as_ref().filter(|_| listed.key.is_none()).and_then(|others| others.collision(listed)) {
                    difference.issues.push(issue);
                    continue;
                }
                difference.added += 1;
                difference.changes.push(Change { voter: new(listed, after), replaces: None, weighed: 0, is_struck_out: false });
                continue;
            };
            let stored: Voter = from_json(&found.value)?;
            if stored.key != listed.key {
                difference.other_key = Some(listed.label.clone());
                return Ok(difference);
            }
            difference.compare(listed, stored, found.version);
        }
        progress.step(some.len());
    }
    if after > before && known.is_some() {
        rescale_weights(store, election, list, &mut difference).await?;
    }
    Ok(difference)
}

impl Difference {
    /// Compares a listed voter with their record on the roll.
    fn compare(&mut self, listed: &ListedVoter, stored: Voter, version: u64) {
        let before = in_parts(&stored, self.decimals);
        let mut voter = before.clone();
        // A credential cannot change: its weight is certified with its key.
        if listed.key.is_none() {
            apply_listed(&mut voter, listed);
            voter.renew_link_if_passed_on(&before);
            self.renewed += u64::from(!voter.has_link_of(&before));
        }
        let facts = differences(&before, &voter);
        if !facts.is_empty() {
            self.corrected += 1;
            if self.corrections.len() < MAX_REPORTED_CORRECTIONS {
                let (label, name) = (voter.label.clone(), voter.name.clone());
                self.corrections.push(CorrectedVoter { line: listed.line, label, name, facts });
            }
        }
        if voter != stored {
            self.changes.push(Change { voter, replaces: Some(version), weighed: stored.weight, is_struck_out: false });
        }
    }
}

/// Rescales the weights of the voters who are not on the list to the list's number of decimals.
pub(super) async fn rescale_weights(
    store: &dyn Store,
    election: ElectionId,
    list: &List,
    difference: &mut Difference,
) -> Result<(), StoreError> {
    let divided = list.voters.iter().find(|voter| voter.weight.is_some_and(|weight| weight.decimals > 0));
    let (line, weight) = divided.map_or((1, Weight::whole(1)), |voter| (voter.line, voter.weight.unwrap_or(Weight::whole(1))));
    let listed: HashSet<&str> = list.voters.iter().map(|voter| voter.label.as_str()).collect();
    let mut reader = RollReader::new(store, election);
    while let Some(voters) = reader.batch().await? {
        let others: Vec<_> = voters.into_iter().filter(|voter| !listed.contains(voter.label.as_str())).collect();
        let found = try_join_all(others.iter().map(async |voter| store.get(&voter_key(election, &voter.label)?).await)).await?;
        for found in found.into_iter().flatten() {
            let stored: Voter = from_json(&found.value)?;
            let voter = in_parts(&stored, difference.decimals);
            let issue = match voter.weight {
                _ if voter.key.is_some() => Issue::new(line, Kind::WeightCertified, weight.to_string()).with(&voter.label),
                units if units > MAX_WEIGHT => {
                    Issue::new(line, Kind::WeightTooLarge, voter.scale().format(units)).with(Weight::largest(voter.decimals))
                }
                _ => {
                    let (replaces, weighed) = (Some(found.version), stored.weight);
                    difference.changes.push(Change { voter, replaces, weighed, is_struck_out: false });
                    continue;
                }
            };
            difference.issues.push(issue);
            return Ok(());
        }
    }
    Ok(())
}

/// Returns the voter with their weight scaled to `decimals` decimals.
fn in_parts(voter: &Voter, decimals: u8) -> Voter {
    let weight = Weight { units: voter.weight, decimals: voter.decimals }.in_parts(decimals);
    Voter { weight, decimals, ..voter.clone() }
}

fn new(listed: &ListedVoter, decimals: u8) -> Voter {
    let weight = Weight::whole(1).in_parts(decimals);
    let mut voter = Voter { weight, decimals, key: listed.key, ..Voter::new(listed.label.clone()) };
    apply_listed(&mut voter, listed);
    voter.origin.name_is_older = listed.name_is_older;
    voter.origin.address_is_older = listed.address_is_older;
    voter.with_new_link()
}

/// Copies the fields that the list provides into `voter`.
fn apply_listed(voter: &mut Voter, listed: &ListedVoter) {
    let ListedVoter { name, weight, email, language, postal, .. } = listed.clone();
    if let Some(name) = name {
        voter.name = name;
    }
    if let Some(weight) = weight {
        voter.weight = weight.in_parts(voter.decimals);
    }
    if email.is_some() && email.as_deref() != voter.mail_address() {
        // A new address clears the old one's bounce.
        (voter.email, voter.undeliverable) = (email, None);
    }
    voter.language = language.or(voter.language.take());
    voter.postal = postal.or(voter.postal.take());
}

/// Returns each differing field with its old and new value.
pub fn differences(before: &Voter, after: &Voter) -> Vec<(&'static str, String, String)> {
    let facts = |voter: &Voter| {
        let text = |text: Option<&str>| text.unwrap_or_default().to_owned();
        [
            ("name", voter.name.clone()),
            ("weight", Weight { units: voter.weight, decimals: voter.decimals }.to_string()),
            ("email", voter.mail_address().map(display_address).unwrap_or_default()),
            ("language", text(voter.language.as_deref())),
            ("postal", text(voter.postal.as_deref())),
        ]
    };
    let both = facts(before).into_iter().zip(facts(after));
    both.filter(|(before, after)| before != after).map(|((fact, before), (_, after))| (fact, before, after)).collect()
}

/// Indexes voters by their other identifiers, to keep one person from being on the roll twice.
struct AliasIndex<'a> {
    by_address: HashMap<&'a str, &'a str>,
    by_number: HashMap<&'a str, &'a str>,
    labels: HashSet<&'a str>,
}

/// Strips leading zeros from a numeric label, as spreadsheets do, and the `.0` that scripts add.
fn without_zeros(label: &str) -> Option<&str> {
    let label = label.strip_suffix(".0").unwrap_or(label);
    label.bytes().all(|byte| byte.is_ascii_digit()).then(|| label.trim_start_matches('0'))
}

impl<'a> AliasIndex<'a> {
    fn of(directory: &'a Directory) -> Self {
        let people = directory.people();
        Self {
            by_address: people.iter().filter_map(|person| Some((person.email.as_deref()?, &*person.label))).collect(),
            by_number: people.iter().filter_map(|person| Some((without_zeros(&person.label)?, &*person.label))).collect(),
            labels: people.iter().map(|person| &*person.label).collect(),
        }
    }

    /// Returns an issue if a seemingly new voter is on the roll under another label.
    fn collision(&self, listed: &ListedVoter) -> Option<Issue> {
        let label = listed.label.as_str();
        let issue = |kind, value: &str, other: &str| Some(Issue::at(&listed.place(), kind, value).with(other));
        if let Some(email) = listed.email.as_deref().filter(|email| self.labels.contains(email)) {
            return issue(Kind::KnownByAddress, email, label);
        }
        if let Some(other) = Some(label).filter(|label| label.contains('@')).and_then(|label| self.by_address.get(label)) {
            return issue(Kind::KnownByNumber, label, other);
        }
        let other = without_zeros(label).and_then(|number| self.by_number.get(number))?;
        issue(Kind::KnownWithZeros, label, other)
    }
}
