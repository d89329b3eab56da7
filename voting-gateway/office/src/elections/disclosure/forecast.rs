//! What a meeting's vote is likely to reveal, before anybody has voted.

use std::collections::{BTreeMap, BTreeSet};

use voting_api::SecrecyWarning;
use voting_core::election::Charter;
use voting_core::state::Voice;

use super::MIN_PEOPLE;
use super::blocs::Blocs;
use crate::weights::Exposure;

/// Examines each question of a sealed charter with those who are entitled to it.
pub(crate) fn forecast(Charter { definition, terms }: &Charter, entitled: &[Voice]) -> SecrecyWarning {
    let mut warning = SecrecyWarning::default();
    for (at, contest) in definition.contests.iter().enumerate() {
        let blocs = Blocs::of(entitled.iter().copied(), terms, at);
        if (1..MIN_PEOPLE).contains(&blocs.people()) {
            warning.few = warning.few.into_iter().chain([blocs.people()]).min();
        } else if !warning.by_head_helps && blocs.forecast(contest) != Exposure::Hidden {
            warning.weights = true;
            warning.by_head_helps = Blocs::by_head(entitled.iter().copied(), terms, at).forecast(contest) == Exposure::Hidden;
        }
    }
    warning
}

/// Returns how many people account for the difference between two electorates, if they are so few that the difference between
/// the two results shows their votes. A member who now votes through somebody else is no difference.
pub(crate) fn telling_difference(Charter { definition, terms }: &Charter, one: &[Voice], other: &[Voice]) -> Option<u64> {
    let in_contest = |at: usize| {
        let people = |voices: &[Voice]| -> BTreeMap<_, _> {
            let entitled = voices.iter().filter(|voice| terms.weight_in(at, voice.entitlement) > 0);
            entitled.map(|voice| (voice.member, voice.person)).collect()
        };
        let (one, other) = (people(one), people(other));
        let gone = one.iter().filter(|(member, _)| !other.contains_key(*member));
        let come = other.iter().filter(|(member, _)| !one.contains_key(*member));
        gone.chain(come).map(|(_, person)| person).collect::<BTreeSet<_>>().len() as u64
    };
    (0..definition.contests.len()).map(in_contest).filter(|people| (1..MIN_PEOPLE).contains(people)).min()
}
