//! What a meeting's vote is likely to reveal, before anybody has voted.

use std::collections::{BTreeMap, BTreeSet};

use voting_api::{GroupDisclosure, GroupRisk, PartnerName, SecrecyWarning};
use voting_core::election::{Charter, Terms};
use voting_core::ids::Pseudonym;
use voting_core::state::Voice;
use voting_gateway_rolls::weights::{Classes, Exposure, Form};

use super::MIN_PEOPLE;
use super::blocs::Blocs;
use super::groups::{MAX_NAMED, few};
use crate::elections::by_head::{by_head, condition_by_weight};

/// Examines each question of a sealed charter with those who are entitled to it.
pub fn forecast(charter: &Charter, entitled: &[Voice]) -> SecrecyWarning {
    let terms = &charter.terms;
    let mut warning = SecrecyWarning::default();
    let with_heads = condition_by_weight(charter).is_none().then(|| by_head(charter.clone()).terms);
    for (at, contest) in charter.definition.contests.iter().enumerate() {
        let (form, people) = (Form::of(contest, terms.bylaws(at)), Blocs::of(entitled.iter().copied(), terms, at).people());
        if (1..MIN_PEOPLE).contains(&people) {
            warning.few = warning.few.into_iter().chain([people]).min();
            warning.uncountable = PartnerName::of(&charter.definition).map(|_| true);
            continue;
        }
        let small =
            classes_of(terms, at, entitled.iter()).map(|all| few(&all, entitled.iter().copied(), MIN_PEOPLE, GroupRisk::Few));
        warning.groups.extend(small.into_iter().flatten());
        let (of_all, of_groups) = weights(terms, at, &form, entitled);
        if (of_all || !of_groups.is_empty()) && !warning.by_head_helps {
            warning.by_head_helps =
                with_heads.as_ref().is_some_and(|terms| weights(terms, at, &form, entitled) == (false, Vec::new()));
        }
        warning.weights |= of_all;
        warning.groups.extend(of_groups);
    }
    warning
}

/// Returns whether everybody's sums are likely to add up in only one way, and otherwise the groups whose sums are.
fn weights(terms: &Terms, contest: usize, form: &Form, entitled: &[Voice]) -> (bool, Vec<GroupDisclosure>) {
    if Blocs::of(entitled.iter().copied(), terms, contest).forecast(form) != Exposure::Hidden {
        return (true, Vec::new());
    }
    let Some(classes) = classes_of(terms, contest, entitled.iter()) else { return (false, Vec::new()) };
    let exposed = classes.parts(form.cells.max_score).into_iter().filter(|part| {
        let blocs = Blocs::in_part(entitled.iter().copied(), terms, part);
        blocs.people() >= MIN_PEOPLE && blocs.forecast(form) != Exposure::Hidden
    });
    let (everyone, groups): (Vec<_>, Vec<_>) = exposed.take(MAX_NAMED).partition(|part| part.is_everyone());
    (!everyone.is_empty(), groups.iter().map(|part| part.name(GroupRisk::Weights)).collect())
}

/// Warns if so few people account for the difference between two electorates, overall or in a group, that the difference between
/// the two results shows their votes. A member who now votes through somebody else is no difference.
pub fn warn_of_difference(warning: &mut SecrecyWarning, Charter { definition, terms }: &Charter, one: &[Voice], other: &[Voice]) {
    for at in 0..definition.contests.len() {
        let (before, now) = (by_member(terms, at, one), by_member(terms, at, other));
        let gone = before.values().filter(|voice| !now.contains_key(&voice.member));
        let changed: Vec<Voice> = gone.chain(now.values().filter(|voice| !before.contains_key(&voice.member))).copied().collect();
        let people = changed.iter().map(|voice| voice.person).collect::<BTreeSet<_>>().len() as u64;
        if (1..MIN_PEOPLE).contains(&people) {
            warning.differs_by = warning.differs_by.into_iter().chain([people]).min();
        } else if let Some(classes) = classes_of(terms, at, one.iter().chain(other)) {
            let mut found = few(&classes, changed.into_iter(), MIN_PEOPLE, GroupRisk::Difference);
            found.retain(|group| !warning.groups.contains(group));
            warning.groups.extend(found);
        }
    }
}

fn by_member(terms: &Terms, contest: usize, voices: &[Voice]) -> BTreeMap<Pseudonym, Voice> {
    voices.iter().filter(|voice| terms.weight_in(contest, voice.entitlement) > 0).map(|voice| (voice.member, *voice)).collect()
}

fn classes_of<'a, 'v>(terms: &'a Terms, contest: usize, voices: impl Iterator<Item = &'v Voice>) -> Option<Classes<'a>> {
    Classes::of(terms, contest, voices.map(|voice| (voice.entitlement, 1)))
}
