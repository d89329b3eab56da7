//! Paper ballots beside online ones that are too few to be decrypted.

use voting_core::Ranking;
use voting_core::ballot::Selection;
use voting_core::election::{BallotForm, Charter, Contest, CountMethodId, ElectionDefinition, Phase, Precedence, Question};
use voting_core::entry::{Act, PaperStep};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;
use voting_core::tally::PaperFigures;
use voting_core::tally::UnopenedEffect::{Decisive, Harmless, NotRuledOut};
use voting_core::testing::TestChain;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::statutes::{answers, charter, marks, open};

use crate::archives::from_archive;
use crate::common::elections::tell;
use crate::peer::agree;
use crate::peer_sealed::Trial;

const SETTLE: Act = Act::Paper(PaperStep::Settle);
const SETTLE_ALONE: Act = Act::Paper(PaperStep::SettleAlone);

/// The fixture's election, closed. `online` have voted for the motion, and `on_paper` are marked.
fn closed(online: &[u64], on_paper: &[u64]) -> SealedChain {
    let mut election = open(TestChain::new(1), charter(1, true, Precedence::PaperWins), 0..9).unwrap();
    for voter in online {
        election.chain.append(&[election.vote(*voter, 1, answers(*voter, Selection::Marks(vec![0])))]).unwrap();
    }
    election.act(marks(on_paper.iter().copied())).unwrap();
    election.advance(Phase::Closed).unwrap();
    election
}

/// Counts the paper, which is all for option 1, and has both verifiers check the result.
fn finish(election: &mut SealedChain, name: &str) {
    election.finish_with_paper().unwrap();
    voting_core::verify(election.bundle()).unwrap();
    agree(name, &election.bundle(), None);
}

fn seats(election: &ElectionState, contest: usize) -> &[u16] {
    &election.outcomes()[contest].seats
}

#[test]
fn an_election_wholly_on_paper_needs_no_trustee() {
    let mut election = closed(&[], &[0, 1, 2, 6, 7, 8]);
    assert_eq!(election.election().due_settlement(), Some(PaperStep::SettleAlone));
    election.act(SETTLE_ALONE).unwrap();
    assert_eq!((election.election().tally(), election.election().due_settlement()), (None, None));
    finish(&mut election, "all-on-paper");
    let state = election.election();
    assert!(election.sealed().parts().is_empty() && (0..4).all(|at| state.unopened_effect(at).is_none()));
    assert_eq!([0, 1, 3].map(|at| seats(state, at)), [[0, 1]; 3]);
}

#[test]
fn one_online_ballot_does_not_void_a_groups_paper() {
    // Voter 0 is the only one of the youth to vote online, and 6 and 7 are two of the three wardens.
    let mut election = closed(&[0, 4, 6, 7], &[1, 2, 3, 8]);
    election.act(SETTLE_ALONE).unwrap();
    finish(&mut election, "group-on-paper");
    assert!(election.sealed().parts()[0].contests[1].is_empty() && election.sealed().mixes().iter().all(|mix| mix.contest() == 2));

    for state in [election.election(), &*from_archive(&election)] {
        assert_eq!([0, 1, 2, 3].map(|at| state.unopened_effect(at)), [None, Some(Harmless), None, Some(Decisive)]);
        assert_eq!([1, 3].map(|at| (seats(state, at), state.is_withheld(at))), [(&[0, 1][..], false), (&[0, 0][..], true)]);
        assert_eq!(state.report().unwrap().contests[1].counts.ballots, 4, "the sealed ballot counts towards the quorum");
    }
}

#[test]
fn the_paper_rejects_a_motion_unless_the_sealed_ballots_could_have_carried_it() {
    // It needs three quarters. The weights online and on paper are 4 to 6, and then 6 to 1.
    for (online, on_paper, effect) in [([1, 4], &[2, 5][..], Harmless), ([2, 5], &[0], Decisive)] {
        let mut election = closed(&online, on_paper);
        election.act(SETTLE_ALONE).unwrap();
        finish(&mut election, "motion-on-paper");
        assert_eq!(election.election().unopened_effect(0), Some(effect));
    }
}

#[test]
fn a_plain_settlement_keeps_its_result_and_names_the_paper_that_it_lost() {
    let mut election = closed(&[0, 4, 5], &[1, 2, 3]);
    election.act(SETTLE).unwrap();
    assert_eq!(election.act(SETTLE_ALONE).unwrap_err().code(), "paper_settled");
    election.finish_with_paper().unwrap();
    let lost: Vec<_> = election.election().stranded_paper().iter().map(|it| (it.contest, it.paper, it.online.voters)).collect();
    assert_eq!((lost, election.election().is_withheld(1)), (vec![(1, 3, 1)], true));
}

#[test]
fn an_election_that_a_plain_settlement_left_without_a_result_can_still_be_counted() {
    // Paper replaces one of the three online ballots.
    let mut trial = Trial::of(closed(&[0, 4, 5], &[0, 1, 2, 3, 6, 7, 8]));
    trial.fork_act(SETTLE_ALONE);
    trial.act(SETTLE);
    trial.sealed.tellers_acts().into_iter().for_each(|act| trial.act(act));
    trial.fork_act(Act::Tally { report: Digest::ZERO });
    assert_eq!(trial.sealed.election().due_settlement(), Some(PaperStep::SettleAlone));
    trial.act(SETTLE_ALONE);
    trial.fork_act(SETTLE_ALONE);
    assert_eq!(trial.sealed.election().duties(), []);
    assert_eq!(trial.sealed.election().tally().unwrap().0[0].options, [0, 13]);
    trial.judge("settled-again", "not_decrypted paper_settled");
}

#[test]
fn the_step_is_refused_where_all_paper_counts_anyway() {
    let mut trial = Trial::of(closed(&[0, 1, 2], &[3, 8]));
    assert_eq!(trial.sealed.election().due_settlement(), Some(PaperStep::Settle));
    trial.fork_act(SETTLE_ALONE);
    trial.act(SETTLE);
    trial.sealed.tellers_acts().into_iter().for_each(|act| trial.act(act));
    trial.sealed.work(&[1, 1]).unwrap();
    trial.judge("nothing-alone", "paper_contest");
}

/// Two vote online and seven on paper, by head. Each method gets a clear paper result, and one that two ballots can overturn.
#[test]
fn under_every_method_the_paper_decides_unless_the_sealed_ballots_could_have() {
    let cases: Vec<_> = CountMethodId::ALL.into_iter().flat_map(|method| [(method, [6, 1]), (method, [4, 3])]).collect();
    let contests = cases.iter().map(|(method, split)| Contest::new(format!("{method} {split:?}"), *method, ["Ada", "Bob"]));
    let Charter { definition, terms } = charter(1, true, Precedence::PaperWins);
    let by_head = Question { is_by_head: true, ..Question::default() };
    let mut questions = vec![by_head.clone(); cases.len()];
    // The fixture's roll has two groups, and each needs a question.
    questions.extend([0, 1].map(|audience| Question { audience: Some(audience), ..by_head.clone() }));
    let groups = ["Youth", "Wardens"].map(|title| Contest::new(title, CountMethodId::Plurality, ["Ada", "Bob"]));
    let definition = ElectionDefinition { contests: contests.chain(groups).collect(), ..definition };
    let charter = Charter { definition, terms }.with_questions(vec!["Youth".to_owned(), "Wardens".to_owned()], questions);

    let mut election = open(TestChain::new(1), charter.clone(), 0..9).unwrap();
    for voter in [4, 5] {
        let selections = cases.iter().map(|_| Selection::Blank).chain([Selection::absent(), Selection::absent()]);
        election.chain.append(&[election.vote(voter, 1, selections.collect())]).unwrap();
    }
    for act in [marks([0, 1, 2, 3, 6, 7, 8]), Act::Advance { to: Phase::Closed }, SETTLE_ALONE] {
        election.act(act).unwrap();
    }
    for ((contest, (method, [ada, bob])), rules) in (0..).zip(&cases).zip(&charter.definition.contests) {
        let mut figures = PaperFigures { valid: 7, ..PaperFigures::default() };
        match method.form() {
            BallotForm::Ranking => figures.rankings = vec![(Ranking::strict([0, 1]), *ada), (Ranking::strict([1, 0]), *bob)],
            _ => figures.votes = [ada, bob].map(|ballots| ballots * u64::from(rules.max_score.max(1))).into(),
        }
        for teller in ["Ann", "Ben"] {
            election.act(tell(contest, teller, figures.clone())).unwrap();
        }
    }
    finish(&mut election, "paper-under-every-method");
    for (at, (method, split)) in cases.into_iter().enumerate() {
        let expected: (&[u16], _) = match method {
            _ if split == [4, 3] => (&[0, 0], Decisive),
            CountMethodId::Borda | CountMethodId::ScottishStv | CountMethodId::WigmStv | CountMethodId::MeekStv => {
                (&[1, 0], NotRuledOut)
            }
            _ => (&[1, 0], Harmless),
        };
        let state = election.election();
        assert_eq!((seats(state, at), state.unopened_effect(at).unwrap()), expected, "{method} {split:?}");
    }
}
