//! The test that a partner applies to every sum before it helps to decrypt a count.
//!
//! A sum passes if at least three people cast its ballots, and at most half of its ballots were taken out: by a strike, by paper, or
//! by a ballot from another device. Otherwise whoever runs the election could choose whose ballots are decrypted by themselves.
//! A question has one sum of all who answer it, and one for each [class](voting_gateway_rolls::weights::Classes) that its conditions set apart.

use std::collections::{BTreeMap, BTreeSet};

use voting_api::{ExposingSum, GroupRisk};
use voting_core::election::{Entitlement, Phase};
use voting_core::ids::Pseudonym;
use voting_core::state::{ElectionState, Voice};
use voting_gateway_rolls::weights::{Classes, MIN_PEOPLE};

/// The online ballots of a count: those that are left, and those that were taken out.
struct Ballots<'a> {
    left: Vec<Voice>,
    struck: &'a [Entitlement],
    replaced: Vec<Entitlement>,
    replaced_elsewhere: &'a BTreeSet<Pseudonym>,
}

/// Returns the sums that fail the test, if a count is due. The state does not know the other two arguments: the entitlement of each
/// struck voter who had a ballot, and the voters whose ballot was replaced from another device.
pub fn exposing_sums(
    election: &ElectionState,
    struck: &[Entitlement],
    replaced_elsewhere: &BTreeSet<Pseudonym>,
) -> Vec<ExposingSum> {
    if election.phase() != Phase::Closed || election.duties().is_empty() {
        return Vec::new();
    }
    let ballots =
        Ballots { left: election.online_voices().collect(), struck, replaced: replaced_by_paper(election), replaced_elsewhere };
    let terms = election.terms();
    let mut found = Vec::new();
    for (at, contest) in election.definition().contests.iter().enumerate() {
        if election.has_unopened_ballots(at) {
            continue;
        }
        if let Some((_, mut whole)) = ballots.failing(|voter| terms.may_answer(at, voter).then_some(0)).pop() {
            whole.question = terms.question(at).audience.map(|_| contest.title.clone());
            if !found.contains(&whole) {
                found.push(whole);
            }
        }
        let Some(classes) = Classes::of(terms, at, ballots.left.iter().map(|voice| (voice.entitlement, 1))) else { continue };
        // A class of everybody is the sum that was just tested.
        if classes.sizes().count() < 2 {
            continue;
        }
        for (class, mut sum) in ballots.failing(|voter| classes.class_of(voter)) {
            let group = classes.name_of(class, GroupRisk::Few);
            sum.question = Some(contest.title.clone());
            sum.within = group.within;
            sum.outside = group.outside;
            found.push(sum);
        }
    }
    found
}

fn replaced_by_paper(election: &ElectionState) -> Vec<Entitlement> {
    let Some(paper) = election.paper() else { return Vec::new() };
    paper.marks().filter(|(voter, _)| paper.has_replaced_ballot(voter)).map(|(_, entitlement)| entitlement).collect()
}

impl Ballots<'_> {
    /// Sorts the ballots into the sums that `sum_of` names, and returns those that fail.
    fn failing(&self, sum_of: impl Fn(Entitlement) -> Option<u32>) -> Vec<(u32, ExposingSum)> {
        let mut sums = BTreeMap::<u32, (ExposingSum, BTreeSet<Pseudonym>)>::new();
        for voice in &self.left {
            let Some(key) = sum_of(voice.entitlement) else { continue };
            let (sum, people) = sums.entry(key).or_default();
            sum.ballots += 1;
            sum.replaced_elsewhere += u64::from(self.replaced_elsewhere.contains(&voice.member));
            if (people.len() as u64) < MIN_PEOPLE {
                people.insert(voice.person);
            }
        }
        // A sum with no ballot left shows nothing.
        for key in self.struck.iter().filter_map(|voter| sum_of(*voter)) {
            sums.entry(key).and_modify(|(sum, _)| sum.struck += 1);
        }
        for key in self.replaced.iter().filter_map(|voter| sum_of(*voter)) {
            sums.entry(key).and_modify(|(sum, _)| sum.replaced += 1);
        }
        let mut failing = Vec::new();
        for (key, (mut sum, people)) in sums {
            sum.people = Some(people.len() as u64).filter(|people| *people < MIN_PEOPLE);
            let taken_out = sum.struck + sum.replaced + sum.replaced_elsewhere;
            if sum.people.is_some() || taken_out > sum.ballots - sum.replaced_elsewhere {
                failing.push((key, sum));
            }
        }
        failing
    }
}
