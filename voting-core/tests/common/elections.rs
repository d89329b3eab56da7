//! Acts, ballots and steps that tests need on the way to what they test.

use std::ops::Range;

use voting_core::ballot::{Ballot, Selection};
use voting_core::election::{Charter, ElectionDefinition};
use voting_core::entry::{Act, Entry, KeyReplacement, PaperMark, PaperStep, TrusteeStep};
use voting_core::state::{ElectionState, Refusal};
use voting_core::tally::PaperFigures;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::{SealedChain, honest_message};
use voting_core::testing::{TestChain, key};
use voting_core::{ElectionId, PublicKey};

/// Records an officer's acts, a block each.
pub(crate) fn record_acts(chain: &mut TestChain, election: ElectionId, acts: impl IntoIterator<Item = Act>) {
    for act in acts {
        chain.append(&[chain.act(election, act)]).unwrap();
    }
}

/// Defines an election, and states the size of its roll.
pub(crate) fn drafted(mut chain: TestChain, charter: Charter, roll: u64) -> SealedChain {
    let id = charter.definition.id;
    record_acts(&mut chain, id, [charter.into_act(), Act::SetRoll { size: roll }]);
    SealedChain { chain, id, dealers: Vec::new() }
}

/// A copy to try something on. It has no dealers.
pub(crate) fn copy_of(election: &SealedChain) -> SealedChain {
    SealedChain { chain: election.chain.clone(), id: election.id, dealers: Vec::new() }
}

/// Certifies these voters in one block, each with the key of their number and a weight of 1.
pub(crate) fn certify(election: &mut SealedChain, voters: Range<u64>) -> Result<(), Refusal> {
    let entry = election.chain.certification(election.id, voters.map(|voter| (pseudonym(voter), 1, voter)));
    election.chain.append(&[entry]).map(|_| ())
}

/// Signs the replacement of a voter's key by the key with the number `to`.
pub(crate) fn replacement(chain: &TestChain, election: ElectionId, from: PublicKey, to: u64) -> Entry {
    let registrar = chain.registrar.public();
    Entry::replace(KeyReplacement { chain: chain.chain(), election, from, to: key(to).public(), registrar }, &chain.registrar)
}

/// An open ballot, not yet signed.
pub(crate) fn vote(
    chain: &TestChain,
    election: &ElectionDefinition,
    voter: u64,
    sequence: u32,
    selections: Vec<Selection>,
) -> Ballot {
    Ballot { election: election.id, context: election.context(chain.chain()), voter: key(voter).public(), sequence, selections }
}

/// Records the first ballots of the voters 0, 1 and so on, in one block.
pub(crate) fn cast_all(election: &mut SealedChain, ballots: impl IntoIterator<Item = Vec<Selection>>) {
    let entries: Vec<_> = (0..).zip(ballots).map(|(voter, selections)| election.vote(voter, 1, selections)).collect();
    election.chain.append(&entries).unwrap();
}

/// An honest trustee's next step in the ceremony.
pub(crate) fn next_step(sealed: &SealedChain, trustee: u16) -> TrusteeStep {
    let message = honest_message(sealed.sealed().ceremony(), &sealed.dealers[usize::from(trustee) - 1]).unwrap();
    TrusteeStep::Ceremony(Box::new(message))
}

/// Lets the only trustee work until nothing is due.
pub(crate) fn do_duties(election: &mut SealedChain) {
    while !election.election().duties().is_empty() {
        election.work(&[1]).unwrap();
    }
}

/// The act that marks a voter as having voted on paper.
pub(crate) fn paper_mark(voter: u64, entitlement: u64) -> Act {
    Act::Paper(PaperStep::Mark { voters: vec![PaperMark { pseudonym: pseudonym(voter), entitlement }] })
}

/// The act by which a teller reports the paper ballots.
pub(crate) fn tell(contest: u16, teller: &str, figures: PaperFigures) -> Act {
    Act::Paper(PaperStep::Count { contest, teller: teller.to_owned(), figures })
}

pub(crate) fn seated(election: &ElectionState, contest: usize) -> Vec<&str> {
    election.findings(contest).unwrap().seated.iter().map(|seated| seated.who.name.as_str()).collect()
}
