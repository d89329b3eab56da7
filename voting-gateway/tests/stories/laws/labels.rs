//! A bundle has every saved version of a draft, so its organiser must know of each label that is no longer on the ballot.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::bundle::{BundleItem, BundleReader};
use voting_core::entry::{Act, Entry};
use voting_core::{Canonical as _, ElectionId};

use crate::fault::{Checked, ensure};
use crate::stage::Year;

/// A candidate's name, a label, and its value.
type Labels = BTreeSet<[String; 3]>;

/// Each label in a bundle is on a final ballot, or was named by the check before the announcement. That check names no others.
pub(crate) fn check(bundle: &[u8], home: ElectionId, year: &Year<'_>) -> Checked {
    let mut published = Labels::new();
    let mut last_versions = BTreeMap::new();
    for (id, labels) in versions(bundle) {
        published.extend(labels.clone());
        if year.removed_vote != Some(id) {
            last_versions.insert(id, labels);
        }
    }
    let on_ballots: Labels = last_versions.into_values().flatten().collect();
    let lost = &published - &on_ballots;
    for [name, label, value] in &lost {
        let was_named = year.earlier_labels.iter().any(|named| named.label == *label && named.names.contains(name));
        ensure!(was_named, NoLabelIsPublishedInSilence, "The bundle has {label}={value} for {name}, and nobody was told.");
    }
    // A run-off or a replacement has a bundle of its own, which the check was not about.
    if home != year.homes[0] || year.replacement == Some(home) {
        return Ok(());
    }
    for named in &year.earlier_labels {
        for name in &named.names {
            let is_lost = lost.iter().any(|[other, label, _]| other == name && *label == named.label);
            ensure!(
                is_lost,
                WhatPeopleAreToldIsTrue,
                "The check warns of {} for {name}, but the bundle has {lost:?}.",
                named.label
            );
        }
    }
    Ok(())
}

/// Returns the labels of each saved version of an election or a vote, the oldest first.
fn versions(bundle: &[u8]) -> Vec<(ElectionId, Labels)> {
    let mut reader = BundleReader::open(bundle).unwrap();
    let mut versions = Vec::new();
    while let Some(block) = reader.next_block().unwrap() {
        for item in &block.items {
            let BundleItem::Own(bytes) = item else { continue };
            let Entry::Act(signed) = Entry::from_canonical(bytes.as_slice()).unwrap() else { continue };
            let all_bylaws = match &signed.content.act {
                Act::Define(_) => &[],
                Act::DefineWithTerms { terms, .. } => terms.all_bylaws(),
                _ => continue,
            };
            let mut labels = Labels::new();
            for candidate in all_bylaws.iter().flat_map(|bylaws| &bylaws.candidates) {
                for (label, value) in &candidate.labels {
                    labels.insert([candidate.name.clone(), label.clone(), value.clone()]);
                }
            }
            versions.push((signed.content.election, labels));
        }
    }
    versions
}
