//! Entries of the main chain, signed with the keys of a network.

use voting_cluster::embedded::Identity;
use voting_core::election::{ElectionDefinition, Phase};
use voting_core::entry::{Act, Certification, CertifiedVoter, Entry, MAX_CERTIFIED_PER_ENTRY, OfficerAct};
use voting_core::ids::{ElectionId, PartitionId};
use voting_core::testing::{chain::pseudonym, definition, key};

pub(crate) fn election_for(identity: &Identity) -> ElectionDefinition {
    ElectionDefinition { registrar: identity.registrar.public(), ..definition(1, &["Ada", "Bob"]) }
}

pub(crate) fn numbered_act(identity: &Identity, election: ElectionId, sequence: u32, act: Act) -> Entry {
    let chain = identity.genesis.chain_id(PartitionId::MAIN);
    Entry::act(OfficerAct { chain, election, sequence, act, officer: identity.officer.public() }, &identity.officer)
}

pub(crate) fn certification(identity: &Identity, election: ElectionId, voters: impl IntoIterator<Item = u64>) -> Entry {
    let chain = identity.genesis.chain_id(PartitionId::MAIN);
    let voters = voters.into_iter().map(|n| CertifiedVoter { pseudonym: pseudonym(n), key: key(n).public(), weight: 1 }).collect();
    Entry::certify(Certification { chain, election, voters, registrar: identity.registrar.public() }, &identity.registrar)
}

/// The acts that define an election and open it. They certify nobody.
pub(crate) fn opening_acts(identity: &Identity, election: &ElectionDefinition, roll: u64) -> Vec<Entry> {
    let acts = [
        Act::Define(election.clone()),
        Act::SetRoll { size: roll },
        Act::Advance { to: Phase::Ready },
        Act::Advance { to: Phase::Scheduled },
        Act::Advance { to: Phase::Open },
    ];
    (1..).zip(acts).map(|(sequence, act)| numbered_act(identity, election.id, sequence, act)).collect()
}

/// The entries that open an election and certify its whole roll.
pub(crate) fn opening(identity: &Identity, election: &ElectionDefinition, voters: u64) -> Vec<Entry> {
    let mut entries = opening_acts(identity, election, voters);
    for some in Vec::from_iter(0..voters).chunks(MAX_CERTIFIED_PER_ENTRY) {
        entries.push(certification(identity, election.id, some.iter().copied()));
    }
    entries
}
