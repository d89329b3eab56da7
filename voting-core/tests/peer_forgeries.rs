//! The vectors `forks/mix.json` and `forks/statutes.json`. Each forgery is well formed, so only a verifier that checks the proof or the
//! figures refuses it.

use voting_core::Ranking;
use voting_core::ballot::Selection;
use voting_core::election::{Phase, Precedence, Terms};
use voting_core::entry::{Act, Entry, PaperStep, TrusteeStep};
use voting_core::sealed::mix::{MixPart, MixStep};
use voting_core::tally::PaperFigures;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, mixed, statutes};

use crate::common::elections::tell;
use crate::mix_ledger::forged_mix;
use crate::peer_sealed::Trial;
use crate::peer_statutes::sizes;

/// The entries of the first trustee's [`forged_mix`].
fn mix_with(sealed: &SealedChain, change: fn(&mut MixPart)) -> [Entry; 2] {
    forged_mix(sealed, 1, change).map(|step| sealed.trustee(1, step))
}

#[test]
fn false_mixes_and_false_shares_are_refused() {
    let mut trial = Trial::ready(mixed::charter(1, 3, (1, 1), Terms::short_ceremony()), 3);
    trial.sealed = trial.sealed.opened(3).unwrap();
    let ballots = [(0, [0, 1]), (1, [2, 0]), (2, [1, 2])];
    let ballots = ballots.map(|(voter, ranking)| trial.sealed.cast(voter, 1, &mixed::answers(ranking[0] % 2, &ranking)));
    trial.sealed.chain.append(&ballots).unwrap();
    trial.sealed.advance(Phase::Closed).unwrap();

    let changes: [fn(&mut MixPart); 4] = [
        |part| part.outputs[0].beta = part.outputs[1].beta,
        |part| part.outputs[0] = part.outputs[1],
        |part| part.outputs.swap(0, 2),
        |_| {},
    ];
    changes.into_iter().for_each(|change| trial.fork(&mix_with(&trial.sealed, change)));
    trial.sealed.chain.append(&mix_with(&trial.sealed, |_| {})).unwrap();

    let [TrusteeStep::Mix(MixStep::Shares(shares)), TrusteeStep::Decrypt(sums)] = &trial.sealed.steps(1)[..] else {
        panic!("a short list is decrypted in one batch")
    };
    let (mut swapped, mut replaced) = (shares.clone(), shares.clone());
    swapped.shares.swap(0, 1);
    replaced.shares[2] = replaced.a;
    [swapped, replaced].into_iter().for_each(|shares| trial.fork_step(1, TrusteeStep::Mix(MixStep::Shares(shares))));
    trial.sealed.send(1, TrusteeStep::Mix(MixStep::Shares(shares.clone()))).unwrap();
    let mut swapped = sums.clone();
    swapped.contests[0].swap(0, 1);
    trial.fork_step(1, TrusteeStep::Decrypt(swapped));
    trial.sealed.send(1, TrusteeStep::Decrypt(sums.clone())).unwrap();

    trial.sealed.chain.certify_and_publish(trial.sealed.id).unwrap();
    trial.pin_and_compare("mix", "mix_proof mix_share_proof sealed_decryption_proof");
}

#[test]
fn false_audiences_and_impossible_paper_figures_are_refused() {
    let mut trial = Trial::of(statutes::open(TestChain::new(1), statutes::charter(1, false, Precedence::PaperWins), 0..9).unwrap());
    for youth in [(5, 8), (3, 7), (4, 6), (10, 18)] {
        trial.fork_act(sizes(youth, (3, 6)));
    }
    let online = trial.sealed.vote(0, 1, statutes::answers(0, Selection::Marks(vec![0])));
    trial.sealed.chain.append(&[online]).unwrap();
    // They weigh 2 and 3.
    trial.sealed.act(statutes::marks([4, 5])).unwrap();
    trial.sealed.advance(Phase::Closed).unwrap();
    trial.sealed.act(Act::Paper(PaperStep::Settle)).unwrap();

    for (valid, votes) in [(6, vec![6, 0]), (5, vec![6, 0]), (5, vec![3, 3]), (5, vec![2, 2]), (5, vec![5]), (5, vec![2, 3])] {
        trial.fork_act(tell(0, "Ann", PaperFigures { valid, votes, ..PaperFigures::default() }));
    }
    for (ranking, weight) in [(vec![0], 3), (vec![0, 0], 2), (vec![7], 2), (vec![1, 0], 2)] {
        let rankings = vec![(Ranking::strict(ranking), weight)];
        trial.fork_act(tell(2, "Ann", PaperFigures { valid: 2, rankings, ..PaperFigures::default() }));
    }
    trial.sealed.finish_with_paper().unwrap();
    trial.pin_and_compare("statutes", "audience_sizes paper_exceeds paper_figures");
}
