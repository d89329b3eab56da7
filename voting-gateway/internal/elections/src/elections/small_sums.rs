//! Finds the sums of a sealed election that so few people are behind that its voters must be warned before they cast.
//!
//! It counts people as if everybody voted and every proxy were used. A group is small below [`MIN_ANONYMOUS_BALLOTS`], as for the
//! organiser. Everybody knows how large the whole roll is, so that is named only if it comes down to one or two people.

use voting_api::{GroupDisclosure, GroupRisk, SecrecyWarning};
use voting_core::election::Entitlement;
use voting_core::entry::Determination;
use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;
use voting_gateway_rolls::weights::{Classes, Entitlements, MIN_PEOPLE};

use super::disclosure::MIN_ANONYMOUS_BALLOTS;
use super::few_people::people_with_all_proxies;

/// A longer list would not be read.
const MAX_NAMED: usize = 8;

/// Whether an election can have such a sum at all. `home` has the roll and the proxies: it is the election, or a vote's meeting.
pub fn may_have_small_sums(election: &ElectionState, home: &ElectionState) -> bool {
    election.definition().secrecy.trustees().is_some()
        && (!election.terms().audiences().is_empty() || home.terms().proxies().is_some())
}

/// Examines an election with this roll. A `reader` gets only the sums that have their ballot, or one that they hold a proxy for.
pub fn small_sums(
    election: &ElectionState,
    home: &ElectionState,
    roll: &Entitlements,
    reader: Option<(Pseudonym, Entitlement)>,
) -> SecrecyWarning {
    let mut warning = SecrecyWarning::default();
    if !may_have_small_sums(election, home) {
        return warning;
    }
    let terms = election.terms();
    let voters = without_struck(election, roll);
    let stakes = reader.map(|(person, own)| cast_by(home, &person, own));
    // Returns the number of people behind a sum, if it has any and concerns the reader.
    let people_in = |size: u64, is_in: &dyn Fn(Entitlement) -> bool| {
        let concerns_reader = stakes.as_ref().is_none_or(|stakes| stakes.iter().any(|voter| is_in(*voter)));
        (size > 0 && concerns_reader).then(|| people_with_all_proxies(election, home, size, is_in))
    };
    for at in 0..election.definition().contests.len() {
        let may_answer = |voter: Entitlement| terms.may_answer(at, voter);
        let size: u64 = voters.iter().filter(|(voter, _)| may_answer(*voter)).map(|(_, count)| *count).sum();
        let Some(people) = people_in(size, &may_answer) else { continue };
        match terms.audience_name(at) {
            Some(name) if people < MIN_ANONYMOUS_BALLOTS => {
                let mut group = GroupDisclosure::new(at as u16, vec![name.to_owned()], Vec::new(), GroupRisk::Few);
                group.people = Some(people);
                warning.groups.push(group);
            }
            None if people < MIN_PEOPLE => warning.few = Some(people),
            _ => {}
        }
        let Some(classes) = Classes::of(terms, at, voters.iter().copied()) else { continue };
        let mut people = Vec::new();
        for (class, size) in classes.sizes() {
            if let Some(count) = people_in(size, &|voter| classes.class_of(voter) == Some(class)) {
                people.push((class, count));
            }
        }
        warning.groups.extend(classes.small(people.into_iter(), MIN_ANONYMOUS_BALLOTS, GroupRisk::Few));
    }
    warning.groups.sort_by_key(|group| group.people);
    warning.groups.truncate(MAX_NAMED);
    warning
}

/// Lists each entitlement with the number of voters who have it, and were not struck.
fn without_struck(election: &ElectionState, roll: &Entitlements) -> Vec<(Entitlement, u64)> {
    let mut left = roll.clone();
    for determined in election.determinations().iter() {
        let Determination::Strike { voters, .. } = &determined.determination else { continue };
        for voter in voters {
            let Entitlement { weight, audiences } = election.terms().entitlement(voter.entitlement);
            left.entry((weight, audiences)).and_modify(|count| *count = count.saturating_sub(1));
        }
    }
    left.retain(|_, count| *count > 0);
    left.into_iter().map(|((weight, audiences), count)| (Entitlement { weight, audiences }, count)).collect()
}

/// Lists the entitlements of the ballots that a person can cast.
fn cast_by(home: &ElectionState, person: &Pseudonym, own: Entitlement) -> Vec<Entitlement> {
    let attendance = home.attendance();
    let mut all = vec![own];
    if let Some(holder) = attendance.member(person) {
        all.extend(holder.holds.iter().filter_map(|member| attendance.member(member)).map(|member| member.entitlement));
    }
    all
}
