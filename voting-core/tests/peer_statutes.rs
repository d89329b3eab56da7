//! Compares the library with the Python verifier on questions, audiences and paper: on forgeries of every rule, in the manner of
//! `peer_sealed.rs`, and on the reports of random elections.

use std::collections::BTreeMap;

use borsh::{BorshDeserialize, BorshSerialize};
use voting_core::Ranking;
use voting_core::ballot::{Ballot, Selection};
use voting_core::count::{Comparison, MajorityBase, QuorumOf, RequiredMajority, Thresholds, Ties};
use voting_core::election::{
    BallotForm, Charter, Contest, CountMethodId, ElectionDefinition, Headcount, Phase, Precedence, Question, RevoteRule, Terms,
};
use voting_core::entry::{Act, Challenge, Entry, PaperStep, TrusteeStep};
use voting_core::ids::Digest;
use voting_core::tally::PaperFigures;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::statutes::{SIZES, VOTERS, answers, charter, draft, entitlement, marks, open};
use voting_core::testing::{Numbers, TestChain, definition, key};

use crate::common::elections::{copy_of, do_duties, paper_mark, tell};
use crate::common::pinned::vector_path;
use crate::peer::{agree, python};
use crate::peer_sealed::Trial;

const YOUNG: u64 = 1 << 32;
const SETTLE: Act = Act::Paper(PaperStep::Settle);
const PRECEDENCES: [Precedence; 3] = [Precedence::PaperWins, Precedence::OnlineWins, Precedence::FirstWins];

/// Copies of a value with one of the two lowest bits of a byte flipped, except in words and in the fixture's hashes. Copies that no
/// longer decode are left out.
pub(crate) fn flipped<T: BorshSerialize + BorshDeserialize>(value: &T) -> Vec<T> {
    let bytes = borsh::to_vec(value).unwrap();
    let flip = |(at, bit): (usize, u8)| {
        let mut bytes = bytes.clone();
        bytes[at] ^= bit;
        borsh::from_slice(&bytes).ok()
    };
    let places = (0..bytes.len()).filter(|at| !bytes[*at].is_ascii_alphabetic() && !matches!(bytes[*at], 7 | 8));
    places.flat_map(|at| [(at, 1), (at, 2)]).filter_map(flip).collect()
}

pub(crate) fn sizes(youth: (u64, u64), wardens: (u64, u64)) -> Act {
    Act::CountAudiences { sizes: [youth, wardens].map(|(voters, weight)| Headcount { voters, weight }).into() }
}

fn unmark(voter: u64) -> Act {
    Act::Paper(PaperStep::Unmark { voter: pseudonym(voter) })
}

/// A ballot that is for the motion.
fn in_favour(trial: &Trial, voter: u64, sequence: u32) -> Entry {
    trial.sealed.vote(voter, sequence, answers(voter, Selection::Marks(vec![0])))
}

fn fork_certifying(trial: &mut Trial, voter: u64, entitlement: u64) {
    trial.fork(&[trial.certification(voter..voter + 1, entitlement)]);
}

/// Forges the ballot of a young voter who is no warden.
fn fork_ballots(trial: &mut Trial, voter: u64) {
    let Entry::Cast(signed) = in_favour(trial, voter, 1) else { panic!("it is a ballot") };
    let ballot = signed.ballot;
    for (contest, selection) in
        [(0, Selection::absent()), (1, Selection::absent()), (3, Selection::Blank), (3, ballot.selections[2].clone())]
    {
        let mut forged = ballot.clone();
        forged.selections[contest] = selection;
        trial.fork_ballot(voter, forged);
    }
    trial.fork_ballot(voter, Ballot { selections: ballot.selections[..3].to_vec(), ..ballot });
}

/// Completes the paper. Every teller's act is first forged, and so is what must wait for it.
fn tell_and_forge(trial: &mut Trial, forge_figures: bool) {
    for (at, act) in trial.sealed.tellers_acts().into_iter().enumerate() {
        let Act::Paper(step) = &act else { panic!("tellers count paper") };
        if forge_figures && at % 2 == 0 {
            flipped(step).into_iter().for_each(|step| trial.fork_act(Act::Paper(step)));
        }
        trial.fork_act(Act::Tally { report: Digest([1; 32]) });
        trial.sealed.act(act.clone()).unwrap();
        trial.fork_act(act);
    }
}

#[test]
fn questions_are_judged_alike() {
    let honest = charter(1, false, Precedence::FirstWins);
    let mut trial = Trial::of(draft(TestChain::new(1), honest.clone()).unwrap());
    let define = |definition: &ElectionDefinition, terms| Act::DefineWithTerms { definition: definition.clone(), terms };
    let paper_twice = borsh::from_slice(&[2, 0, 0, 0, 3, 0, 3, 1]).unwrap();
    let others = [
        paper_twice,
        Terms::default().with_paper(Some(Precedence::PaperWins)),
        honest.terms.clone().with_key_terms_of(&Terms::short_ceremony()),
    ];
    for terms in flipped(&honest.terms).into_iter().chain(others) {
        trial.fork_act(define(&honest.definition, terms));
    }
    for motion in flipped(&honest.definition.contests[0]) {
        let contests = [&[motion], &honest.definition.contests[1..]].concat();
        trial.fork_act(define(&ElectionDefinition { contests, ..honest.definition.clone() }, honest.terms.clone()));
    }

    let methods = [CountMethodId::Approval, CountMethodId::Score, CountMethodId::Borda, CountMethodId::Dhondt];
    for contest in methods.map(|method| Contest { seats: 2, max: 1, ..Contest::new("Who?", method, ["A", "B"]) }) {
        let alone = ElectionDefinition { contests: vec![contest], ..honest.definition.clone() };
        let fractions = [[1, 2], [2, 4], [1, 3], [2, 3], [0, 1]].map(|[p, q]| [p, 0, q, 0]);
        let rules =
            fractions.into_iter().flat_map(|fraction| (0..6).map(move |rule| [&fraction[..], &[rule % 2, rule / 2]].concat()));
        let majorities = rules.map(|bytes| Question { majority: Some(borsh::from_slice(&bytes).unwrap()), ..Question::default() });
        for question in majorities.chain([Question { reopen: Some(1), ..Question::default() }]) {
            trial.fork_act(define(&alone, Terms::default().with_questions(Vec::new(), vec![question])));
        }
    }

    let renamed = honest.terms.clone().with_questions(vec!["A".to_owned(), "B".to_owned()], honest.terms.questions().to_vec());
    trial.act(define(&honest.definition, renamed));
    trial.fork_act(Act::Advance { to: Phase::Ready });
    trial.act(sizes((4, 7), (3, 6)));
    trial.record(trial.sealed.entitle(0..1));
    trial.fork_act(honest.clone().into_act());
    trial.fork_act(Act::FreezeRoll);
    trial.record(trial.sealed.entitle(5..7));
    trial.act(Act::FreezeRoll);
    trial.fork_act(sizes((1, 1), (1, 1)));
    [Phase::Ready, Phase::Scheduled, Phase::Open].into_iter().for_each(|to| trial.act(Act::Advance { to }));
    trial.fork_act(marks([1]));
    trial.record(in_favour(&trial, 0, 1));
    trial.act(Act::Advance { to: Phase::Closed });
    trial.act(SETTLE);
    trial.judge("questions", "invalid_definition audience_too_small wrong_phase roll_frozen roll_full");
}

fn open_election_is_judged_alike(precedence: Precedence) {
    let mut honest = charter(1, false, precedence);
    honest.definition.revote = RevoteRule::LastCounts;
    let mut trial = Trial::of(draft(TestChain::new(1), honest).unwrap());
    trial.fork_act(marks([0]));
    trial.fork_act(Act::CountAudiences { sizes: SIZES[..1].to_vec() });
    trial.record(trial.sealed.entitle(0..3));
    trial.act(Act::Advance { to: Phase::Ready });
    for wardens in [(0, 0), (10, 18), (2, 1), (1, 1_000_000_001), (9, 99)] {
        trial.fork_act(sizes((4, 7), wardens));
    }
    trial.fork_act(sizes((4, 6), (3, 6)));
    [Phase::Scheduled, Phase::Open].into_iter().for_each(|to| trial.act(Act::Advance { to }));
    for entitlement in [YOUNG, 4 * YOUNG + 1, YOUNG + 2, YOUNG + 1, 8] {
        fork_certifying(&mut trial, 3, entitlement);
        trial.fork_act(paper_mark(3, entitlement));
    }
    trial.fork_act(sizes((5, 8), (3, 6)));
    trial.act(Act::ExtendRoll { voters: 1, weight: 1, reason: "Forgotten".to_owned() });
    for youth in [(6, 9), (3, 7), (4, 8)] {
        trial.fork_act(sizes(youth, (3, 6)));
    }
    trial.fork_act(sizes((4, 7), (3, 5)));
    trial.act(sizes((5, 8), (3, 6)));
    trial.fork_act(sizes((5, 8), (4, 7)));

    fork_ballots(&mut trial, 0);
    trial.sealed.chain.append(&[in_favour(&trial, 0, 1), in_favour(&trial, 2, 1)]).unwrap();
    for act in [marks([]), marks([4, 4]), paper_mark(1, 2), unmark(1), SETTLE, tell(0, "Ann", PaperFigures::default())] {
        trial.fork_act(act);
    }
    trial.act(marks([1, 2, 4, 5, 6, 8]));
    trial.fork_act(marks([8]));
    trial.fork(&[in_favour(&trial, 1, 1)]);
    trial.fork(&[in_favour(&trial, 2, 2)]);
    fork_certifying(&mut trial, 4, 1);
    fork_certifying(&mut trial, 7, 3);
    trial.fork(&[trial.certification(10..14, 1)]);
    trial.record(trial.sealed.entitle(4..5));
    trial.act(Act::Advance { to: Phase::Closed });
    for act in [Act::Tally { report: Digest([1; 32]) }, tell(0, "Ann", PaperFigures::default()), sizes((5, 8), (3, 6))] {
        trial.fork_act(act);
    }
    trial.act(unmark(5));
    trial.act(SETTLE);
    for act in [SETTLE, marks([5]), unmark(4), tell(4, "Ann", PaperFigures::default()), tell(0, "", PaperFigures::default())] {
        trial.fork_act(act);
    }
    let unlike =
        |number: u64| PaperFigures { blank: number % 3, invalid: number / 3, votes: vec![0, 0], ..PaperFigures::default() };
    let names = ["عل\u{200c}ی", "علی", "B", "C", "D", "E", "F", "G", "H"];
    for (number, teller) in [0].into_iter().chain(0..).zip(names) {
        trial.sealed.act(tell(0, teller, unlike(number))).unwrap();
    }
    let mut ahead = copy_of(&trial.sealed);
    let mut entries = Vec::new();
    for (number, teller) in (8..).zip(["Ninth", "Tenth", "Eleventh"]) {
        entries.push(ahead.chain.act(ahead.id, tell(0, teller, unlike(number))));
        trial.fork(&entries);
        ahead.chain.append_unchecked(&entries[entries.len() - 1..]);
    }
    for rankings in [[vec![1], vec![0]], [vec![0], vec![0]], [vec![0], vec![0, 1]], [vec![0], vec![1, 1]], [vec![], vec![0]]] {
        let rankings = rankings.map(|options| (Ranking::strict(options), 1)).into();
        trial.fork_act(tell(2, "Ann", PaperFigures { valid: 2, rankings, ..PaperFigures::default() }));
    }
    tell_and_forge(&mut trial, precedence == Precedence::PaperWins);
    let marked = if precedence == Precedence::OnlineWins { "" } else { "voted_on_paper" };
    let codes = "audience_sizes audience_too_small audience_full invalid_weight roll_full not_entitled unanswered undervote \
                 wrong_phase paper_size paper_marked paper_mismatch paper_unmarked paper_settled paper_unsettled paper_contest \
                 paper_teller paper_figures paper_unfinished";
    let exceeds = if precedence == Precedence::PaperWins { "paper_exceeds" } else { "" };
    trial.judge(&format!("{precedence:?}"), &format!("{codes} {marked} {exceeds}"));
}

#[test]
fn audiences_and_paper_are_judged_alike() {
    PRECEDENCES.into_iter().for_each(open_election_is_judged_alike);
}

/// Paper replaces a warden's ballot, which leaves too few for their question.
#[test]
fn a_sealed_election_with_paper_is_judged_alike() {
    let mut trial = Trial::of(open(TestChain::new(1), charter(1, true, Precedence::PaperWins), 0..9).unwrap());
    fork_ballots(&mut trial, 0);
    let (ballot, opening) = trial.sealed.prepare(4, 1, &answers(4, Selection::Blank)).challenge();
    let mut padded = opening.clone();
    padded.contests[1] = padded.contests[0].clone();
    trial.fork(&[Entry::challenge(Challenge { ballot: ballot.clone(), opening: padded }, &key(4))]);
    trial.record(Entry::challenge(Challenge { ballot, opening }, &key(4)));
    trial.sealed.chain.append(&[0, 1, 2, 6, 7, 8].map(|voter| in_favour(&trial, voter, 1))).unwrap();
    trial.act(marks([3, 8]));
    trial.act(Act::Advance { to: Phase::Closed });

    let mut ahead = copy_of(&trial.sealed);
    ahead.act(SETTLE).unwrap();
    ahead.tellers_acts().into_iter().for_each(|act| ahead.act(act).unwrap());
    let begin = ahead.steps(1).remove(0);
    [1, 2].into_iter().for_each(|trustee| trial.fork_step(trustee, begin.clone()));
    trial.act(SETTLE);
    trial.fork_step(1, begin.clone());
    trial.fork_act(tell(3, "Ann", PaperFigures::default()));
    tell_and_forge(&mut trial, false);
    // The contest follows the two variants.
    let mut of_withheld = borsh::to_vec(&begin).unwrap();
    of_withheld[2] = 3;
    trial.fork_step(1, borsh::from_slice::<TrusteeStep>(&of_withheld).unwrap());
    trial.sealed.work(&[1, 1]).unwrap();
    assert!(trial.sealed.election().is_withheld(3));
    trial.judge(
        "sealed-paper",
        "not_entitled unanswered sealed_open sealed_opening_form paper_unfinished paper_contest mix_contest",
    );
}

/// Nobody answers the wardens' question, and the board is not elected by head, so everyone must weigh 1.
#[test]
fn a_sealed_election_without_paper_is_judged_alike() {
    let mut weighed = charter(1, true, Precedence::PaperWins);
    let mut questions = weighed.terms.questions().to_vec();
    questions[2].is_by_head = false;
    weighed.terms = weighed.terms.clone().with_paper(None).with_questions(weighed.terms.audiences().to_vec(), questions);
    let mut trial = Trial::of(draft(TestChain::new(1), weighed).unwrap());
    trial.fork_act(Act::Advance { to: Phase::Ready });
    trial.act(Act::SetRoll { size: VOTERS });
    fork_certifying(&mut trial, 0, YOUNG + 2);
    trial.record(trial.certification(0..3, YOUNG + 1));
    trial.act(Act::Advance { to: Phase::Ready });
    trial.fork_act(sizes((4, 7), (2, 2)));
    trial.fork_act(Act::FreezeRoll);
    do_duties(&mut trial.sealed);
    [Phase::Scheduled, Phase::Open].into_iter().for_each(|to| trial.act(Act::Advance { to }));
    trial.fork_act(marks([3]));
    trial.sealed.chain.append(&[0, 1, 2].map(|voter| in_favour(&trial, voter, 1))).unwrap();
    trial.act(Act::Advance { to: Phase::Closed });
    trial.sealed.work(&[1, 1]).unwrap();
    trial.judge("sealed-audiences", "mix_weight audience_too_small no_paper");
}

fn pick<T: Copy>(numbers: &mut Numbers, items: &[T]) -> T {
    items[numbers.below(items.len() as u64) as usize]
}

/// A contest with a random question that it accepts. `method` is `None` for a motion.
fn random_question(numbers: &mut Numbers, method: Option<CountMethodId>, is_weighed: bool) -> (Contest, Question) {
    loop {
        let mut contest = method.map_or_else(|| Contest::motion("Motion", ["For", "Against"]), |method| numbers.contest(method));
        let quorum_of = if is_weighed { pick(numbers, &[QuorumOf::Voters, QuorumOf::Weight]) } else { QuorumOf::Voters };
        let quorum = Thresholds { quorum_percent: pick(numbers, &[0, 0, 50, 90]), ..Thresholds::default() };
        contest.thresholds = quorum.with_ties(pick(numbers, &[Ties::Lot, Ties::Lot, Ties::Fail])).with_quorum_of(quorum_of);
        let majority = RequiredMajority::new(
            pick(numbers, &[1, 1, 2, 3]),
            pick(numbers, &[2, 3, 4, 5]),
            pick(numbers, &[Comparison::MoreThan, Comparison::AtLeast]),
            pick(numbers, &[MajorityBase::Cast, MajorityBase::WithAbstentions, MajorityBase::Entitled]),
        );
        let question = Question {
            is_motion: method.is_none(),
            majority: majority.ok().filter(|_| numbers.below(4) > 0),
            reopen: pick(numbers, &[None, Some(0), Some(1), Some(2), Some(4), Some(4)]),
            is_by_head: numbers.below(2) == 0,
            ..Question::default()
        };
        let alone = Charter::from(ElectionDefinition { contests: vec![contest.clone()], ..definition(1, &[]) });
        if alone.with_questions(Vec::new(), vec![question.clone()]).check().is_ok() {
            return (contest, question);
        }
    }
}

/// A random selection. In every third contest, most rankings begin with re-opening nominations, so that it wins several seats.
fn random_selection(numbers: &mut Numbers, charter: &Charter, at: usize) -> Selection {
    let contest = &charter.definition.contests[at];
    let favourite = charter.terms.question(at).reopen.filter(|option| at.is_multiple_of(3) && !contest.withdrawn.contains(option));
    match (numbers.selection(contest), favourite) {
        (Selection::Ranking(ranking), Some(first)) if numbers.below(3) > 0 => {
            Selection::Ranking(Ranking::strict([first].into_iter().chain(ranking.options().filter(|option| *option != first))))
        }
        (selection, _) => selection,
    }
}

/// The figures of random paper ballots of weight 1. Some are invalid, and some are missing.
fn random_figures(numbers: &mut Numbers, charter: &Charter, at: usize, weight: u64) -> PaperFigures {
    let contest = &charter.definition.contests[at];
    let options = if contest.method.form() == BallotForm::Ranking { 0 } else { contest.options.len() };
    let mut figures = PaperFigures { invalid: numbers.below(2), votes: vec![0; options], ..PaperFigures::default() };
    let mut rankings = BTreeMap::<Ranking, u64>::new();
    for _ in figures.invalid + numbers.below(2)..weight {
        let selection = random_selection(numbers, charter, at);
        *if selection == Selection::Blank { &mut figures.blank } else { &mut figures.valid } += 1;
        match selection {
            Selection::Marks(marks) => marks.into_iter().for_each(|option| figures.votes[usize::from(option)] += 1),
            Selection::Scores(scores) => {
                scores.into_iter().for_each(|(option, score)| figures.votes[usize::from(option)] += u64::from(score));
            }
            Selection::Ranking(ranking) => *rankings.entry(ranking).or_default() += 1,
            _ => {}
        }
    }
    PaperFigures { rankings: rankings.into_iter().collect(), ..figures }
}

/// An open election with 45 random questions, whose result is published.
fn random_election(number: u8) -> (Charter, SealedChain) {
    let (numbers, is_weighed) = (&mut Numbers::new(700 + u64::from(number)), !number.is_multiple_of(4));
    let stv = [CountMethodId::ScottishStv, CountMethodId::WigmStv, CountMethodId::MeekStv].map(|method| [Some(method); 9]);
    let methods = CountMethodId::ALL.map(Some).into_iter().chain([None; 6]).chain(stv.into_iter().flatten());
    let (contests, mut questions): (Vec<_>, Vec<_>) = methods.map(|method| random_question(numbers, method, is_weighed)).unzip();
    for (at, question) in questions.iter_mut().enumerate() {
        question.audience = [Some(0), None, None, Some(1), None][(at + usize::from(number)) % 5];
    }
    let terms = Terms::default().with_paper(Some(PRECEDENCES[usize::from(number) % 3]));
    let charter = Charter { definition: ElectionDefinition { contests, ..definition(number, &[]) }, terms }
        .with_questions(vec!["Youth".to_owned(), "Wardens".to_owned()], questions);

    let mut election = draft(TestChain::new(1), charter.clone()).unwrap();
    if !is_weighed {
        election.act(Act::SetRoll { size: VOTERS }).unwrap();
    }
    election.chain.append(&[election.entitle(0..VOTERS)]).unwrap();
    [Phase::Ready, Phase::Scheduled, Phase::Open].into_iter().for_each(|to| election.advance(to).unwrap());
    let voters = numbers.order((0..VOTERS).collect());
    for voter in &voters[..usize::from(number % 9)] {
        let answer = |at| {
            if charter.terms.may_answer(at, entitlement(*voter)) {
                random_selection(numbers, &charter, at)
            } else {
                Selection::absent()
            }
        };
        let selections = (0..charter.definition.contests.len()).map(answer).collect();
        election.chain.append(&[election.vote(*voter, 1, selections)]).unwrap();
    }
    for act in [marks(voters[5..8].to_vec()), Act::Advance { to: Phase::Closed }, SETTLE] {
        election.act(act).unwrap();
    }
    let turnouts: Vec<_> = election.election().paper().unwrap().contests().iter().map(|paper| paper.turnout().weight).collect();
    for (at, weight) in turnouts.into_iter().enumerate().filter(|(_, weight)| *weight > 0) {
        let figures = random_figures(numbers, &charter, at, weight);
        ["Ann", "Ben"].into_iter().for_each(|teller| election.act(tell(at as u16, teller, figures.clone())).unwrap());
    }
    election.chain.certify_and_publish(election.id).unwrap();
    (charter, election)
}

#[test]
fn random_elections_are_counted_alike() {
    let (mut vacant, mut carried, mut lots) = (0, 0, 0);
    for number in 0..18 {
        let (charter, election) = random_election(number);
        agree(&format!("statutes-{number}"), &election.bundle(), None);
        for (question, result) in charter.terms.questions().iter().zip(&election.election().report().unwrap().contests) {
            let seats_of = |option| result.options.iter().find(|line| Some(line.option) == option).map_or(0, |line| line.seats);
            vacant += u32::from(seats_of(question.reopen) > 1);
            carried += u32::from(question.is_motion && seats_of(Some(0)) == 1);
            lots += u32::from(question.reopen.is_some_and(|option| result.decided_by_lot.contains(&option)));
        }
    }
    assert!(vacant > 10 && carried > 10 && lots > 10, "too little was compared: {vacant}, {carried}, {lots}");
}

#[test]
fn the_peer_says_what_rests_on_the_tellers_word() {
    let bundle = vector_path("bundles/statutes-sealed.bundle");
    let said = String::from_utf8(python("verify_bundle.py", &[bundle.to_str().unwrap()]).stdout).unwrap();
    let expected = "rest on the tellers' word: 2.\n  Amend the statutes: 2, counted by First teller and Second teller.\n";
    assert!(said.contains(expected), "{said}");
}
