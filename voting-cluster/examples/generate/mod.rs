//! Generates open elections quickly, with fake signatures on their ballots.

use rayon::prelude::*;
use voting_core::ballot::{Ballot, Selection, SignedBallot};
use voting_core::election::Phase;
use voting_core::entry::{Act, Certification, CertifiedVoter, Entry, MAX_CERTIFIED_PER_ENTRY, VerifiedEntry};
use voting_core::ids::ElectionId;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::{TestChain, ballot, definition, key};

pub(crate) fn voters(count: u64) -> Vec<CertifiedVoter> {
    (0..count).into_par_iter().map(|n| CertifiedVoter { pseudonym: pseudonym(n), key: key(n).public(), weight: 1 }).collect()
}

/// Opens an election, certifies the voters and casts a ballot for each.
pub(crate) fn vote(chain: &mut TestChain, number: u8, voters: &[CertifiedVoter], per_block: usize) -> ElectionId {
    let election = definition(number, &["Ada", "Bob", "Cy"]);
    let (id, of) = (election.id, chain.chain());
    let steps = [Phase::Ready, Phase::Scheduled, Phase::Open].map(|to| Act::Advance { to });
    for act in [Act::Define(election.clone()), Act::SetRoll { size: voters.len() as u64 }].into_iter().chain(steps) {
        chain.append(&[chain.act(id, act)]).unwrap();
    }
    let unverified = |entry: Entry| VerifiedEntry::from_certified(entry.to_bytes()).unwrap();
    for some in voters.chunks(MAX_CERTIFIED_PER_ENTRY) {
        let certification = Certification { chain: of, election: id, voters: some.to_vec(), registrar: election.registrar };
        chain.append_verified(&[unverified(Entry::certify(certification, &chain.registrar))]).unwrap();
    }
    let SignedBallot { ballot: blank, signature } = ballot(of, &election, &key(0), &[]);
    let cast = |voter: &CertifiedVoter| {
        let ballot = Ballot { voter: voter.key, selections: vec![Selection::Marks(vec![u16::from(voter.key.0[0] % 3)])], ..blank };
        unverified(Entry::Cast(SignedBallot { ballot, signature }))
    };
    for some in voters.chunks(per_block) {
        chain.append_verified(&some.par_iter().map(cast).collect::<Vec<_>>()).unwrap();
    }
    id
}
