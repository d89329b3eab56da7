//! What the further sums of a question reveal: those of its groups, and those in the other unit.

use std::collections::{BTreeMap, BTreeSet};

use voting_api::{GroupDisclosure, GroupRisk};
use voting_core::ids::Pseudonym;
use voting_core::state::{ElectionState, Voice};
use voting_core::tally::ContestTally;
use voting_gateway_rolls::weights::{Classes, Exposure, Form};

use super::Threshold;
use super::blocs::Blocs;

/// The most groups that a warning names for one question. One is reason enough, and each may cost a whole search.
pub(super) const MAX_NAMED: usize = 4;

/// Examines the further sums of a decrypted contest. Returns what everybody's heads and weights tell together, and the groups at
/// risk. A contest with such sums has no paper ballots.
pub(super) fn in_result(
    election: &ElectionState,
    contest: usize,
    form: &Form,
    all: &[ContestTally],
) -> (Exposure, Vec<GroupDisclosure>) {
    let (terms, threshold, mut together) = (election.terms(), Threshold::of(election), Exposure::Hidden);
    let voters = election.online_voices().map(|voice| (voice.entitlement, 1));
    let Some(classes) = Classes::of(terms, contest, voters) else { return (together, Vec::new()) };
    let mut found = few(&classes, election.online_voices(), threshold.min_people(), GroupRisk::Few);
    if !found.is_empty() {
        return (together, found);
    }
    for part in classes.parts(form.cells.max_score) {
        let tally = part.tally(all);
        if form.are_alike(&tally) {
            found.extend((threshold == Threshold::TellsMuch && !part.is_everyone()).then(|| part.name(GroupRisk::Alike)));
        } else {
            let blocs = Blocs::in_part(election.online_voices(), terms, &part);
            match blocs.in_result(std::slice::from_ref(form), &[tally]).into_iter().max() {
                None | Some(Exposure::Hidden) => {}
                Some(exposure) if part.is_everyone() => together = exposure,
                Some(_) => found.push(part.name(GroupRisk::Weights)),
            }
        }
        if found.len() == MAX_NAMED {
            break;
        }
    }
    (together, found)
}

/// Names the classes of a decrypted contest whose ballots one or two people have cast.
pub(super) fn singled_out(election: &ElectionState, contest: usize) -> Vec<GroupDisclosure> {
    let voters = election.online_voices().map(|voice| (voice.entitlement, 1));
    let Some(classes) = Classes::of(election.terms(), contest, voters) else { return Vec::new() };
    few(&classes, election.online_voices(), Threshold::SinglesOut.min_people(), GroupRisk::Few)
}

/// Names the classes in which some of these voices, but fewer than `least` people, vote.
pub(super) fn few(
    classes: &Classes<'_>,
    voices: impl Iterator<Item = Voice>,
    least: u64,
    cause: GroupRisk,
) -> Vec<GroupDisclosure> {
    let mut people = BTreeMap::<u32, BTreeSet<Pseudonym>>::new();
    for (class, person) in voices.filter_map(|voice| Some((classes.class_of(voice.entitlement)?, voice.person))) {
        let known = people.entry(class).or_default();
        // A roll of millions must not need memory for each voter.
        if (known.len() as u64) < least {
            known.insert(person);
        }
    }
    let mut found = classes.small(people.into_iter().map(|(class, people)| (class, people.len() as u64)), least, cause);
    found.truncate(MAX_NAMED);
    found
}
