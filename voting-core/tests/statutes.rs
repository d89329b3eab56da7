//! Questions, audiences and paper on a ledger, open and sealed.

use voting_core::Ranking;
use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::count::{RequiredMajority, Roll};
use voting_core::election::Precedence::{FirstWins, OnlineWins, PaperWins};
use voting_core::election::{Charter, Headcount, Phase, Precedence, Question, RevoteRule};
use voting_core::entry::{Act, Entry, PaperStep};
use voting_core::state::{ElectionState, Refusal};
use voting_core::tally::PaperFigures;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::statutes::{SIZES, answers, charter, draft, entitlement, marks, open};
use voting_core::testing::{TestChain, definition};
use voting_core::verify::Check;

use crate::archives::from_archive;
use crate::common::code;
use crate::common::elections::{copy_of, paper_mark, tell};

fn mark(option: u16) -> Selection {
    Selection::Marks(vec![option])
}

fn cast(election: &mut SealedChain, voter: u64, motion: Selection) -> Result<(), Refusal> {
    election.chain.append(&[election.vote(voter, 1, answers(voter, motion))]).map(|_| ())
}

/// An open-for-voting election in which the voters below 8 have keys, and `voters` have voted for the motion.
fn voted(is_sealed: bool, precedence: Precedence, voters: impl IntoIterator<Item = u64>) -> SealedChain {
    let mut election = open(TestChain::new(4), charter(1, is_sealed, precedence), 0..8).unwrap();
    voters.into_iter().for_each(|voter| cast(&mut election, voter, mark(0)).unwrap());
    election
}

/// Closes, counts and verifies. Returns each contest's votes by option.
fn finish(election: &mut SealedChain) -> Vec<Vec<u64>> {
    election.advance(Phase::Closed).unwrap();
    election.finish_with_paper().unwrap();
    let verified = voting_core::verify(election.bundle()).unwrap();
    assert_eq!(verified.summary.report.as_ref(), election.election().report().map(|report| &**report));
    election.election().tally().unwrap().0.iter().map(|contest| contest.options.clone()).collect()
}

fn seats(election: &SealedChain, contest: usize) -> Vec<u16> {
    election.election().outcomes()[contest].seats.clone()
}

#[test]
fn each_question_has_its_own_voters_weights_and_rule() {
    for is_sealed in [false, true] {
        let mut election = voted(is_sealed, PaperWins, [0, 1, 2, 4]);
        election.chain.append(&[election.entitle(8..9)]).unwrap();
        for (voter, motion) in [(6, mark(1)), (7, Selection::Blank), (8, mark(0))] {
            cast(&mut election, voter, motion).unwrap();
        }
        assert_eq!(finish(&mut election), [vec![11, 1], vec![3, 0], vec![0, 0, 7], vec![3, 0]], "sealed: {is_sealed}");
        let (state, report) = (election.election(), election.election().report().unwrap());
        let verdict = |contest: usize| report.contests[contest].verdict.map(|it| (it.needed, it.quorum, it.ballots));
        assert_eq!((verdict(0), verdict(1)), (Some((Some(9), 0, 7)), Some((Some(0), 2, 3))));
        assert_eq!((seats(&election, 0), seats(&election, 2)), (vec![1, 0], vec![0, 0, 2]));
        assert_eq!(
            (state.roll_of(0), state.roll_of(1)),
            (Roll { voters: 9, weight: Some(18) }, Roll { voters: 4, weight: Some(4) })
        );
        assert_eq!(
            (state.turnout_of(0), state.turnout_of(3)),
            (Headcount { voters: 7, weight: 14 }, Headcount { voters: 3, weight: 3 })
        );
    }
}

#[test]
fn a_ballot_answers_exactly_its_voters_questions_even_if_a_quorum_says_otherwise() {
    for is_sealed in [false, true] {
        let mut election = voted(is_sealed, PaperWins, []);
        let (intruder, evader) = (election.vote(4, 1, answers(0, mark(0))), election.vote(0, 1, answers(4, mark(0))));
        let ranked = election.vote(5, 1, answers(6, mark(0)));
        for (entry, expected) in [(intruder, "not_entitled"), (ranked, "not_entitled"), (evader, "unanswered")] {
            assert_eq!(code(election.chain.append(std::slice::from_ref(&entry))), expected);
            let mut dishonest = copy_of(&election);
            dishonest.chain.append_unchecked(&[entry]);
            assert_eq!(voting_core::verify(dishonest.bundle()).unwrap_err().check, Check::Selections);
        }
        let Entry::Cast(mut skipping) = election.vote(4, 1, answers(4, mark(0))) else { panic!() };
        skipping.ballot.selections[0] = Selection::absent();
        let skipping = Entry::Cast(skipping.ballot.sign(&voting_core::testing::key(4)));
        assert_eq!(code(election.chain.append(&[skipping])), if is_sealed { "sealed_open" } else { "undervote" });
    }
}

#[test]
fn a_ballot_with_absent_contests_can_be_tested_and_replaced() {
    let mut charter = charter(1, true, OnlineWins);
    charter.definition.revote = RevoteRule::LastCounts;
    let mut election = open(TestChain::new(4), charter, 0..9).unwrap();
    let (ballot, opening) = election.prepare(6, 9, &answers(6, mark(1))).challenge();
    assert_eq!(election.sealer().open(&ballot, &opening).unwrap(), answers(6, mark(1)));
    election.chain.append(&[election.challenge(6, 9, &answers(6, mark(1)))]).unwrap();
    (6..9).for_each(|voter| cast(&mut election, voter, mark(0)).unwrap());
    election.chain.append(&[election.vote(8, 2, answers(8, mark(1)))]).unwrap();
    assert_eq!(finish(&mut election), [vec![3, 3], vec![0, 0], vec![0, 0, 3], vec![3, 0]]);
}

#[test]
fn a_question_that_too_few_answered_is_never_decrypted() {
    let mut election = voted(true, PaperWins, [0, 1, 4, 5]);
    election.act(marks([2, 7])).unwrap();
    assert_eq!(finish(&mut election), [vec![8, 5], vec![0, 0], vec![0, 2, 4], vec![0, 1]]);
    let (state, sealed) = (election.election(), election.sealed());
    assert_eq!([1, 3].map(|contest| state.is_withheld(contest)), [true, false], "nobody answered the last one online");
    assert!(sealed.parts()[0].contests[1].is_empty() && sealed.mixes().iter().all(|mix| mix.contest() == 2));
    assert_eq!((seats(&election, 1), seats(&election, 3)), (vec![0, 0], vec![0, 1]));
    assert_eq!(state.report().unwrap().contests[1].verdict, None);
}

#[test]
fn whoever_votes_both_ways_counts_once_as_the_election_says() {
    // Voter 2 weighs 3 and votes online first. Voter 4 weighs 2 and votes on paper first. Voter 8 weighs 3 and never has a key.
    let cases = [(PaperWins, [4, 8], (1, 0)), (FirstWins, [7, 5], (0, 1)), (OnlineWins, [9, 3], (0, 2))];
    for (is_sealed, (precedence, motion, both_ways)) in
        [false, true].into_iter().flat_map(|sealed| cases.map(|case| (sealed, case)))
    {
        let mut election = voted(is_sealed, precedence, [0, 1, 2, 3]);
        election.act(marks([2, 4, 8])).unwrap();
        let late = cast(&mut election, 4, mark(0)).err().map(|refusal| refusal.code());
        assert_eq!(late, (precedence != OnlineWins).then_some("voted_on_paper"));
        assert_eq!(election.election().is_paper_set_aside(&pseudonym(2)), precedence != PaperWins);
        let votes = finish(&mut election);
        assert_eq!(votes[0], motion, "{precedence:?}");
        assert_eq!(votes[2].iter().sum::<u64>(), 6, "six people voted");
        let paper = election.election().paper().unwrap();
        assert_eq!((paper.replaced(), paper.set_aside()), both_ways);
        assert_eq!(paper.contests()[0].agreed().unwrap().0, ["First teller", "Second teller"]);
    }
}

#[test]
fn nothing_is_decrypted_or_counted_until_two_tellers_agree() {
    let mut election = voted(true, PaperWins, [0, 1, 2]);
    election.act(marks([4, 5])).unwrap();
    assert_eq!(code(election.act(Act::Paper(PaperStep::Settle))), "wrong_phase");
    election.advance(Phase::Closed).unwrap();
    let count = |contest, teller: &str, valid, votes: &[u64]| {
        tell(contest, teller, PaperFigures { valid, votes: votes.to_vec(), ..PaperFigures::default() })
    };
    assert_eq!(code(election.act(count(0, "Ann", 5, &[5, 0]))), "paper_unsettled");
    assert_eq!(election.election().duties(), []);
    election.act(Act::Paper(PaperStep::Settle)).unwrap();
    let mut ahead = copy_of(&election);
    ahead.tellers_acts().into_iter().for_each(|act| ahead.act(act).unwrap());
    assert_eq!(code(election.send(1, ahead.steps(1).remove(0))), "paper_unfinished");
    assert_eq!(code(election.act(Act::Tally { report: voting_core::ids::Digest::ZERO })), "paper_unfinished");

    let ranked =
        |ranking: &[u16]| PaperFigures { valid: 1, rankings: vec![(Ranking::strict(ranking.to_vec()), 1)], ..Default::default() };
    let refused = [
        (marks([6]), "paper_settled"),
        (Act::Paper(PaperStep::Settle), "paper_settled"),
        (count(0, "Ann", 6, &[6, 0]), "paper_exceeds"),
        (count(0, "Ann", 5, &[4, 2]), "paper_figures"),
        (count(0, "Ann", 5, &[5]), "paper_figures"),
        (count(0, " ", 5, &[5, 0]), "paper_teller"),
        (count(1, "Ann", 0, &[0, 0]), "paper_contest"),
        (tell(2, "Ann", ranked(&[0, 0])), "paper_figures"),
    ];
    refused.into_iter().for_each(|(act, expected)| assert_eq!(code(election.act(act)), expected));
    let is_agreed = |election: &SealedChain| election.election().paper().unwrap().contests()[0].agreed().is_some();
    for act in [count(0, "Ann", 5, &[5, 0]), count(0, "Ann", 5, &[5, 0]), count(0, "Ben", 3, &[0, 3])] {
        election.act(act).unwrap();
        assert!(!is_agreed(&election), "neither one teller twice nor two who differ");
    }
    election.act(count(0, "Ann", 3, &[0, 3])).unwrap();
    assert_eq!(code(election.act(count(0, "Ben", 5, &[5, 0]))), "paper_contest");
    election.finish_with_paper().unwrap();
    let motion = &election.election().tally().unwrap().0[0];
    assert_eq!((motion.options.as_slice(), motion.ballots, motion.overvotes), ([6, 3].as_slice(), 5, 2));
    assert_eq!(seats(&election, 0), [0, 0], "two thirds are not three quarters");
}

#[test]
fn marks_and_keys_together_never_exceed_the_roll_or_an_audience() {
    let mut election = voted(false, FirstWins, []);
    assert_eq!(code(election.act(paper_mark(20, 1 << 32 | 1))), "audience_full");
    assert_eq!(code(election.act(paper_mark(20, 1 << 34 | 1))), "invalid_weight");
    assert_eq!(code(election.act(paper_mark(20, 4))), "roll_full", "too heavy");
    assert_eq!(code(election.act(paper_mark(0, 1))), "paper_mismatch");
    assert_eq!((code(election.act(marks([1, 1]))), code(election.act(marks([])))), ("paper_marked", "paper_size"));
    election.act(paper_mark(20, 3)).unwrap();
    assert_eq!(code(election.chain.append(&[election.entitle(8..9)])), "roll_full");
    election.act(Act::Paper(PaperStep::Unmark { voter: pseudonym(20) })).unwrap();
    assert_eq!(code(election.act(Act::Paper(PaperStep::Unmark { voter: pseudonym(20) }))), "paper_unmarked");

    election.act(marks([8])).unwrap();
    let certify =
        |election: &SealedChain, weight| election.chain.certification(election.id, [(pseudonym(8), weight, 8)].into_iter());
    assert_eq!(code(election.chain.append(&[certify(&election, 3)])), "paper_mismatch");
    election.chain.append(&[certify(&election, entitlement(8).to_certified())]).unwrap();
    election.act(Act::Paper(PaperStep::Unmark { voter: pseudonym(8) })).unwrap();
    cast(&mut election, 8, mark(0)).unwrap();

    let mut plain = TestChain::new(4);
    let definition = definition(1, &["Yes"]);
    plain.open_election(&definition, 1).unwrap();
    assert_eq!(code(plain.append(&[plain.act(definition.id, marks([0]))])), "no_paper");
}

#[test]
fn audiences_are_large_enough_and_only_grow_with_the_roll() {
    let sizes = |voters, weight| Act::CountAudiences { sizes: vec![Headcount { voters, weight }, SIZES[1]] };
    let mut small = draft(TestChain::new(4), charter(1, true, PaperWins)).unwrap();
    small.act(sizes(2, 3)).unwrap();
    assert_eq!(code(small.advance(Phase::Ready)), "audience_too_small");
    assert_eq!(code(small.chain.append(&[small.entitle(0..3)])), "audience_full");
    small.chain.append(&[small.entitle(0..2)]).unwrap();
    let mut renamed = charter(1, true, PaperWins);
    let questions = renamed.terms.questions().to_vec();
    renamed = renamed.with_questions(vec!["Wardens".to_owned(), "Youth".to_owned()], questions);
    assert_eq!(code(small.act(renamed.into_act())), "wrong_phase", "the bits of certified voters would change their meaning");

    let mut election = voted(false, PaperWins, []);
    for act in [sizes(3, 7), sizes(5, 8), sizes(10, 20), Act::CountAudiences { sizes: Vec::new() }] {
        assert_eq!(code(election.act(act)), "audience_sizes");
    }
    election.act(Act::ExtendRoll { voters: 1, weight: 1, reason: "Forgotten".to_owned() }).unwrap();
    assert_eq!(code(election.act(sizes(6, 9))), "audience_sizes");
    election.act(sizes(5, 8)).unwrap();
    assert_eq!(election.election().roll_of(1).voters, 5);
}

#[test]
fn where_paper_wins_a_restore_after_the_close_can_change_the_sums() {
    for (precedence, expected) in [(PaperWins, 1), (OnlineWins, 0)] {
        let mut election = voted(true, precedence, []);
        election.advance(Phase::Closed).unwrap();
        election.act(Act::Restore { copied_at: Default::default(), waited: true, until: None }).unwrap();
        assert_eq!(election.election().restores_that_endanger_secrecy().count(), expected);
    }
}

#[test]
fn secret_rankings_take_a_weighted_roll_only_by_head() {
    let by_weight = with_question(charter(1, true, PaperWins), 2, |question| question.is_by_head = false);
    assert_eq!(code(draft(TestChain::new(4), by_weight).unwrap().advance(Phase::Ready)), "mix_weight");
}

fn with_question(charter: Charter, contest: usize, change: impl FnOnce(&mut Question)) -> Charter {
    let (audiences, mut questions) = (charter.terms.audiences().to_vec(), charter.terms.questions().to_vec());
    change(&mut questions[contest]);
    Charter { terms: charter.terms.with_questions(audiences, questions), ..charter }
}

#[test]
fn an_invalid_question_is_refused_with_the_name_of_its_field() {
    let refusal = |contest, change: fn(&mut Question)| {
        with_question(charter(1, false, PaperWins), contest, change).check_acceptable().unwrap_err().to_string()
    };
    type Change = fn(&mut Question);
    let cases: [(usize, Change, &str); 9] = [
        (0, |it| it.text = "x".repeat(20_001), "contests[0].text"),
        (0, |it| it.attachments = vec![it.attachments[0].clone(); 11], "contests[0].attachments"),
        (0, |it| it.reopen = Some(1), "contests[0].motion"),
        (0, |it| it.majority = Some(RequiredMajority::TWO_THIRDS), "contests[0].required_majority"),
        (1, |it| it.is_motion = true, "contests[1].motion"),
        (1, |it| it.audience = Some(2), "contests[1].audience"),
        (2, |it| it.majority = "3/4".parse().ok(), "contests[2].required_majority"),
        (2, |it| it.reopen = Some(3), "contests[2].reopen"),
        (2, |it| it.presentations[0].photo = None, "contests[2].presentations"),
    ];
    cases.into_iter().for_each(|(contest, change, field)| assert!(refusal(contest, change).starts_with(field), "{field}"));
    assert!(refusal(0, |it| it.text = "x".repeat(20_001)).replace(',', "").contains("20000"));
    assert!(refusal(1, |it| it.audience = None).contains("has no question"));
    assert!(charter(1, false, PaperWins).rules().check_acceptable().is_err(), "its encoding would lose the rules");
}

#[test]
fn the_terms_say_who_answers_a_question_and_with_what_weight() {
    let charter = charter(1, false, PaperWins);
    let terms = &charter.terms;
    assert_eq!([0, 1, 2, 3].map(|at| terms.audience_name(at)), [None, Some("Youth"), None, Some("Wardens")]);
    assert_eq!([0, 1, 2, 3].map(|at| terms.weighing(at).weigh(2, 70)), [70, 2, 2, 2]);
    assert_eq!(Question::from(terms.weighing(3)), *terms.question(3));
    assert!(!terms.weigh_rankings(&charter.definition));

    let rules = charter.rules();
    let motion = terms.rules_for(0, &rules.contests[0]);
    let majority = motion.conditions().pop().unwrap();
    assert!(!motion.counts_heads(&majority));
    assert!(terms.rules_for(1, &rules.contests[1]).counts_heads(&majority));
}

#[test]
fn a_majority_of_version_1_stays_in_version_1() {
    let with = |majority: &str| {
        let question = Question { majority: majority.parse().ok(), ..Question::default() };
        Charter::from(definition(1, &["Yes", "No"])).with_questions(Vec::new(), vec![question])
    };
    assert_eq!([">1/2", "4/6", "1/2", "3/4"].map(|majority| with(majority).format()), [1, 1, 2, 2]);
    for majority in ["2/3", "3/4"] {
        let decoded = Charter::from_canonical(&with(majority).to_canonical()).unwrap();
        assert_eq!(decoded.rules().contests[0].thresholds.required(), majority.parse().ok());
    }
}

#[test]
fn an_archive_keeps_rules_turnouts_and_paper() {
    let mut election = voted(true, PaperWins, [0, 1, 2, 4, 5]);
    election.act(marks([2, 7])).unwrap();
    finish(&mut election);
    let facts = |state: &ElectionState| {
        let contests: Vec<_> = (0..4).map(|at| (state.roll_of(at), state.turnout_of(at), state.is_withheld(at))).collect();
        let paper = state.paper().map(|paper| (paper.has_replaced_ballot(&pseudonym(2)), paper.contests()[0].tellers().to_vec()));
        (state.rules().clone(), state.result(state.lot_seed().unwrap()), contests, paper)
    };
    assert_eq!(facts(&from_archive(&election)), facts(election.election()));
}
