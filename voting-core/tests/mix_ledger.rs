//! Elections with secret rankings on a ledger, with honest, stalling and lying trustees.

use voting_core::ballot::Selection;
use voting_core::election::{ElectionDefinition, Phase, Secrecy, Terms};
use voting_core::entry::{Act, Entry, TrusteeStep};
use voting_core::sealed::Point;
use voting_core::sealed::mix::{MixPart, MixShares, MixStatement, MixStep};
use voting_core::state::Duty;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::mixed::{answers, charter, open};
use voting_core::testing::sealed::{SealedChain, trustees};
use voting_core::testing::{TestChain, key};
use voting_core::verify::Check;

use crate::archives::from_archive;
use crate::common::code;
use crate::common::elections::{copy_of, vote};
use crate::mix_rows::points_with;

fn choice(voter: u64) -> Vec<Selection> {
    let ranking = [voter % 3, (voter + 1) % 3, 3].map(|option| option as u16);
    answers((voter % 2) as u16, &ranking[..voter as usize % 4])
}

/// A closed election of 2 of 3 trustees, in which everyone has cast their [`choice`].
fn closed(voters: u64, candidates: u16) -> SealedChain {
    let mut sealed = open(charter(1, candidates, (2, 3), Terms::short_ceremony()), voters);
    let (sealer, mut draws) = (sealed.sealer(), voting_core::testing::Draws::new("ballots"));
    let cast = |voter| Entry::Cast(sealer.seal(key(voter).public(), 1, &choice(voter), &mut draws).unwrap().cast(&key(voter)));
    let ballots: Vec<_> = (0..voters).map(cast).collect();
    sealed.chain.append(&ballots).unwrap();
    sealed.advance(Phase::Closed).unwrap();
    sealed
}

/// 138 rows of width 4 need two parts and two batches.
fn closed_with_two_parts() -> SealedChain {
    static CLOSED: std::sync::LazyLock<SealedChain> = std::sync::LazyLock::new(|| closed(138, 100));
    copy_of(&CLOSED)
}

fn wait(sealed: &mut SealedChain, seconds: u8) {
    for _ in 0..seconds {
        sealed.chain.append(&[]).unwrap();
    }
}

fn part(step: &mut TrusteeStep) -> &mut MixPart {
    let TrusteeStep::Mix(MixStep::Part(part)) = step else { panic!("it is a part") };
    part
}

fn shares(step: &mut TrusteeStep) -> &mut MixShares {
    let TrusteeStep::Mix(MixStep::Shares(shares)) = step else { panic!("they are shares") };
    shares
}

/// A trustee's mix of a short list with other outputs, and with every hash adjusted to them.
pub(crate) fn forged_mix(sealed: &SealedChain, trustee: u16, change: impl FnOnce(&mut MixPart)) -> [TrusteeStep; 2] {
    let [TrusteeStep::Mix(MixStep::Begin(mut begin)), mut last] = <[_; 2]>::try_from(sealed.steps(trustee)).unwrap() else {
        panic!("a short list is mixed in one part")
    };
    let forged = part(&mut last);
    change(forged);
    begin.links = forged.links();
    let election = *sealed.sealed().seal().unwrap().verifier().election();
    forged.attempt = MixStatement::new(election, 1, trustee, sealed.sealed().mixes()[0].list()).challenges(&begin).attempt;
    [TrusteeStep::Mix(MixStep::Begin(begin)), last]
}

#[test]
fn mixed_rankings_give_the_tally_of_open_ones_and_the_bundle_verifies() {
    let mut sealed = closed_with_two_parts();
    let first = sealed.sealed().mixes()[0].list().clone();
    sealed.work(&[3, 1]).unwrap();
    let mix = &sealed.sealed().mixes()[0];
    assert_eq!((mix.contest(), mix.rows(), mix.mixers()), (1, 138, [3, 1].as_slice()));
    assert!(mix.list().slice(0..138).iter().all(|after| !first.slice(0..138).contains(after)), "every ciphertext is new");
    sealed.work(&[3]).unwrap();
    assert!(sealed.election().tally().is_none());
    sealed.work(&[1]).unwrap();

    let definition = ElectionDefinition { secrecy: Secrecy::Open, ..ElectionDefinition::clone(sealed.election().definition()) };
    let mut chain = TestChain::new(4);
    chain.open_election(&definition, 138).unwrap();
    let ballots: Vec<_> =
        (0..138).map(|voter| Entry::Cast(vote(&chain, &definition, voter, 1, choice(voter)).sign(&key(voter)))).collect();
    chain.append(&ballots).unwrap();
    let (secret, open) = (sealed.election().tally().unwrap(), chain.state.election(sealed.id).unwrap().tally().unwrap());
    assert_eq!((&secret.0[0].options, &secret.0[1]), (&open.0[0].options, &open.0[1]));

    sealed.chain.certify_and_publish(sealed.id).unwrap();
    let bundle = sealed.bundle();
    assert_eq!(voting_core::verify(&bundle).unwrap().summary.report.as_ref(), sealed.election().report().map(|report| &**report));
    assert_eq!(voting_core::verify([b"voting/bundle/v1", &bundle[16..]].concat()).unwrap_err().check, Check::Format);
}

#[test]
fn only_the_last_ballot_is_mixed_and_an_invalid_one_counts_for_nobody() {
    let mut sealed = open(charter(1, 3, (1, 1), Terms::default()), 3);
    let twice_first = points_with(&[1, 3, 3]).next().unwrap();
    let ballots =
        [sealed.cast(0, 1, &answers(0, &[0])), sealed.cast(1, 1, &answers(0, &[2, 1])), sealed.cast_points(2, 1, &[twice_first])];
    sealed.chain.append(&ballots).unwrap();
    sealed.chain.append(&[sealed.cast(0, 2, &answers(1, &[2, 1]))]).unwrap();
    sealed.act(Act::Withdraw { contest: 1, option: 2, reason: "Moved".into() }).unwrap();
    sealed.advance(Phase::Closed).unwrap();
    sealed.work(&[1, 1]).unwrap();
    sealed.chain.certify_and_publish(sealed.id).unwrap();
    let report = &voting_core::verify(sealed.bundle()).unwrap().summary.report.unwrap().contests[1];
    assert_eq!((report.counts.ballots, report.counts.overvotes), (3, 1));
    assert!(report.options[0].elected() && report.options[0].option == 1, "the withdrawn candidate's ballots pass on");
}

#[test]
fn a_single_ballot_is_mixed_only_if_the_election_allows_so_few() {
    for min_ballots in [1, 2] {
        let mut charter = charter(1, 3, (1, 1), Terms::default());
        charter.definition.secrecy = Secrecy::Sealed(trustees(1, 1, min_ballots));
        let mut sealed = open(charter, 2);
        sealed.chain.append(&[sealed.cast(0, 1, &answers(0, &[1]))]).unwrap();
        sealed.advance(Phase::Closed).unwrap();
        let (seal, list) = (sealed.sealed().seal().unwrap(), sealed.sealed().mixes()[0].list());
        let share = sealed.dealers[0].finish(sealed.sealed().ceremony()).unwrap();
        let mix = share.mix((*seal.verifier().election(), 1), &seal.election().key, list, &mut |_| {}).unwrap();
        let sent = mix.into_steps().try_for_each(|step| sealed.send(1, TrusteeStep::Mix(step)));
        sealed.work(&[1]).unwrap();
        let ranked = sealed.election().tally().map(|tally| tally.0[1].options.clone());
        let expected = if min_ballots == 1 { (Ok(()), Some(vec![0, 1, 0])) } else { (Err("too_few_ballots"), None) };
        assert_eq!((sent.map_err(|refusal| refusal.code()), ranked), expected);
    }
}

#[test]
fn nothing_is_decrypted_before_t_different_trustees_have_mixed() {
    let mut sealed = closed(4, 4);
    let mut ahead = closed(4, 4);
    ahead.work(&[1, 2]).unwrap();
    let decryption = ahead.steps(1);
    assert_eq!(sealed.election().duties(), [1, 2, 3].map(|trustee| (trustee, Duty::Mix)));
    let outdated = sealed.steps(2);
    sealed.work(&[1]).unwrap();
    assert_eq!(sealed.election().duties(), [(2, Duty::Mix), (3, Duty::Mix)]);
    assert_eq!(sealed.steps(1), []);
    for step in decryption.clone() {
        assert_eq!(code(sealed.send(1, step)), "mix_unfinished");
    }
    assert_eq!(code(sealed.send(1, sealed.steps(2).remove(0))), "mix_twice");
    let late = sealed.send(2, outdated[0].clone()).unwrap_err();
    assert!(late.code() == "mix_stale" && late.is_permanent());

    sealed.work(&[2]).unwrap();
    assert_eq!(code(sealed.send(3, outdated[0].clone())), "mix_complete");
    assert_eq!(sealed.election().duties(), [1, 2, 3].map(|trustee| (trustee, Duty::Decrypt)));
    assert_eq!(code(sealed.send(1, decryption[1].clone())), "mix_unfinished", "the sums come last");
    sealed.work(&[1, 2]).unwrap();
    assert_eq!(sealed.election().duties(), []);
    assert_eq!(code(sealed.send(3, decryption[0].clone())), "already_decrypted");
}

#[test]
fn a_trustee_who_stalls_holds_the_others_up_only_for_a_moment() {
    let mut sealed = closed_with_two_parts();
    let stalled = sealed.steps(1);
    stalled[..2].iter().for_each(|step| sealed.send(1, step.clone()).unwrap());
    let begin = sealed.steps(2).remove(0);
    let busy = sealed.send(2, begin).unwrap_err();
    assert!(busy.code() == "mix_busy" && !busy.is_permanent());
    wait(&mut sealed, 4);
    sealed.work(&[2]).unwrap();
    let late = sealed.send(1, stalled[2].clone()).unwrap_err();
    assert!(late.code() == "mix_stale" && late.is_permanent());
    assert_eq!(sealed.sealed().mixes()[0].mixers(), [2]);
}

#[test]
fn an_interrupted_trustee_sends_only_the_rest() {
    let mut sealed = closed_with_two_parts();
    sealed.work(&[2]).unwrap();
    let mix = sealed.steps(1);
    assert_eq!(mix.len(), 3);
    assert!(!sealed.send(1, mix[1].clone()).unwrap_err().is_permanent(), "a part may overtake its beginning");
    sealed.send(1, mix[0].clone()).unwrap();
    assert_eq!(code(sealed.send(1, mix[2].clone())), "mix_order");
    sealed.send(1, mix[1].clone()).unwrap();
    assert_eq!(sealed.steps(1), mix[2..]);
    sealed.work(&[1]).unwrap();

    let decryption = sealed.steps(1);
    assert_eq!(code(sealed.send(1, decryption[1].clone())), "mix_order");
    sealed.send(1, decryption[0].clone()).unwrap();
    assert_eq!(sealed.steps(1).len(), 2);
    // Trustee 1 never returns, so the two batches are decrypted by different pairs.
    sealed.work(&[2, 3]).unwrap();
    assert_eq!(sealed.election().tally().map(|tally| (tally.0[1].ballots, tally.0[1].overvotes)), Some((138, 0)));
}

#[test]
fn a_trustee_who_lies_is_refused_has_three_attempts_and_fails_a_bundle() {
    let mut sealed = closed(5, 4);
    for copy in 1..=3 {
        let [begin, forged] = forged_mix(&sealed, 1, |part| part.outputs[0] = part.outputs[copy]);
        sealed.send(1, begin).unwrap();
        assert_eq!(code(sealed.send(1, forged.clone())), "mix_proof");
        let mut dishonest = copy_of(&sealed);
        dishonest.chain.append_unchecked(&[sealed.trustee(1, forged)]);
        assert_eq!(voting_core::verify(dishonest.bundle()).unwrap_err().check, Check::Decryptions);
    }
    assert_eq!(code(sealed.work(&[1])), "mix_attempts");
    wait(&mut sealed, 5);
    sealed.work(&[2, 3]).unwrap();

    let mut swapped = sealed.steps(1).remove(0);
    shares(&mut swapped).shares.swap(0, 1);
    assert_eq!(code(sealed.send(1, swapped)), "mix_share_proof");
    assert_eq!(code(sealed.send(1, sealed.steps(2).remove(0))), "mix_share_proof", "another's shares");
    sealed.work(&[2, 3]).unwrap();
    assert!(sealed.election().tally().is_some());
}

#[test]
fn malformed_steps_are_refused_and_change_nothing() {
    let mut sealed = closed(3, 4);
    let [begin, honest] = sealed.steps(1).try_into().unwrap();
    sealed.send(1, begin).unwrap();
    type Change = fn(&mut MixPart);
    let changes: [(Change, &str); 5] = [
        (|part| part.contest = 0, "mix_contest"),
        (|part| part.contest = 9, "mix_contest"),
        (|part| part.outputs.truncate(2), "mix_form"),
        (|part| part.responses.clear(), "mix_form"),
        (|part| part.chain[0] = Point([0; 32]), "mix_link"),
    ];
    for (change, expected) in changes {
        let mut step = honest.clone();
        change(part(&mut step));
        assert_eq!(code(sealed.send(1, step)), expected);
    }
    assert_eq!(code(sealed.send(2, honest.clone())), "mix_stale", "another's attempt");
    sealed.send(1, honest).unwrap();
}

#[test]
fn a_block_takes_four_steps_of_one_election() {
    let (mut sealed, mut ahead) = (closed_with_two_parts(), closed_with_two_parts());
    let mut entries = Vec::new();
    for trustee in [1, 2] {
        entries.extend(ahead.steps(trustee).into_iter().map(|step| ahead.trustee(trustee, step)));
        ahead.work(&[trustee]).unwrap();
    }
    let full = sealed.chain.append(&entries[..5]).unwrap_err();
    assert!(full.code() == "mix_block_full" && !full.is_permanent());
    sealed.chain.append(&entries[..4]).unwrap();
    sealed.chain.append(&entries[4..]).unwrap();
}

#[test]
fn weights_and_large_rolls_are_refused_before_publication() {
    let ready = |roll| SealedChain::ready_under(TestChain::new(4), charter(1, 3, (1, 1), Terms::default()), roll);
    assert_eq!(code(ready(100_001)), "mix_roll");
    let mut sealed = ready(100_000).unwrap();
    assert_eq!(code(sealed.act(Act::WeighRoll { size: 5, weight: 6 })), "mix_weight");
    let heavy = sealed.chain.certification(sealed.id, std::iter::once((pseudonym(0), 2, 0)));
    assert_eq!(code(sealed.chain.append(&[heavy])), "mix_weight");
    let mut sealed = sealed.opened(1).unwrap();
    let extend = |voters, weight| Act::ExtendRoll { voters, weight, reason: "Forgotten".into() };
    assert_eq!(code(sealed.act(extend(1, 1))), "mix_roll");
    assert_eq!(code(open(charter(1, 3, (1, 1), Terms::default()), 1).act(extend(1, 2))), "mix_weight");
}

#[test]
fn the_hash_of_the_ballots_tells_two_sets_of_rankings_apart() {
    let hashes = [0, 1].map(|first| {
        let mut charter = charter(1, 3, (1, 1), Terms::default());
        charter.definition.contests.remove(0);
        let mut sealed = open(charter, 1);
        sealed.chain.append(&[sealed.cast(0, 1, &answers(0, &[first])[1..])]).unwrap();
        sealed.advance(Phase::Closed).unwrap();
        let before = sealed.sealed().ballots_hash();
        sealed.work(&[1, 1]).unwrap();
        assert_eq!(sealed.sealed().ballots_hash(), before);
        (sealed.sealed().sums().unwrap().hash(), before)
    });
    assert!(hashes[0].0 == hashes[1].0 && hashes[0].1 != hashes[1].1);
}

#[test]
fn an_archive_keeps_terms_mixers_and_rankings() {
    let mut sealed = closed(4, 4);
    sealed.work(&[2, 1, 1, 2]).unwrap();
    sealed.chain.certify_and_publish(sealed.id).unwrap();
    let facts = |election: &voting_core::state::ElectionState| {
        let state = election.sealed().unwrap();
        (election.format(), election.charter(), election.tally().cloned(), state.mixes()[0].mixers().to_vec(), state.ballots_hash())
    };
    assert_eq!(facts(&from_archive(&sealed)), facts(sealed.election()));
}
