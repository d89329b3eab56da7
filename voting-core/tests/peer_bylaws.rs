//! Whole elections under bylaws, with forgeries of their rules, compared with the Python verifier in the manner of `peer_sealed.rs`.
//! They are pinned as `vectors/bundles/bylaws-*.bundle` and `vectors/forks/bylaws-*.json`.

use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT as G;
use curve25519_dalek::scalar::Scalar as Exponent;
use serde_json::{Value, json};
use voting_core::Ranking;
use voting_core::ballot::{Ballot, Selection};
use voting_core::count::bylaws::TieDecision;
use voting_core::count::{MajorityBase, TiePurpose};
use voting_core::election::{
    Charter, Contest, CountMethodId, ElectionDefinition, Entitlement, Phase, Precedence, Question, Secrecy, Terms,
};
use voting_core::entry::{Act, AttendanceChange, Determination, Entry, PaperStep};
use voting_core::ids::Digest;
use voting_core::sealed::{Branch, RangeProof, SealedSelection, proof_hash};
use voting_core::tally::PaperFigures;
use voting_core::testing::sealed::{SealedChain, trustees};
use voting_core::testing::{Draws, TestChain, definition, key, meetings};

use crate::common::elections::{cast_all, copy_of, paper_mark, seated, tell};
use crate::common::pinned;
use crate::common::sealed::{Contests as _, RangeStatement, decode, draw, encode, hash, scalar};
use crate::peer::agree;
use crate::peer_sealed::Trial;
use crate::random_bylaws::{draft, open, strike};

pub(crate) fn charter(groups: &[&str], contests: Vec<(Contest, Question, Value)>) -> Charter {
    let bylaws = contests.iter().map(|(.., rules)| serde_json::from_value(rules.clone()).unwrap()).collect();
    let (contests, questions) = contests.into_iter().map(|(contest, question, _)| (contest, question)).unzip();
    let charter = Charter::from(ElectionDefinition { contests, ..definition(1, &[]) });
    charter.with_questions(groups.iter().map(|group| (*group).to_owned()).collect(), questions).with_bylaws(bylaws)
}

pub(crate) fn sealed(mut charter: Charter) -> Charter {
    charter.definition.secrecy = Secrecy::Sealed(trustees(1, 1, 2));
    Charter { terms: charter.terms.with_key_terms_of(&Terms::short_ceremony()), ..charter }
}

/// Opens an election in which the last voter has no key.
fn begin(charter: &Charter, voters: &[Entitlement]) -> Trial {
    let mut election = draft(charter, voters).unwrap();
    open(&mut election, &voters[..voters.len() - 1]).unwrap();
    Trial::of(election)
}

pub(crate) fn voter((weight, audiences): (u64, u32)) -> Entitlement {
    Entitlement { weight, audiences }
}

pub(crate) fn marks(cells: &[u16]) -> Selection {
    Selection::Marks(cells.to_vec())
}

pub(crate) fn mark(number: u64, voter: Entitlement) -> Act {
    paper_mark(number, voter.to_certified())
}

fn final_roll() -> Act {
    Determination::FinalRoll.into_act()
}

fn decide(contest: u16, among: &[u16], picked: &[u16], by: &str) -> Act {
    let decision = json!({ "purpose": TiePurpose::Election, "among": among, "picked": picked, "by": by });
    Determination::Tie { contest, decision: serde_json::from_value::<TieDecision>(decision).unwrap() }.into_act()
}

pub(crate) fn pin(trial: Trial, name: &str, codes: &str) {
    let bundle = trial.sealed.bundle();
    pinned::pin(&format!("bundles/{name}.bundle"), &bundle);
    trial.pin_and_compare(name, codes);
    let mut understated = bundle;
    understated[15] -= 1;
    agree(&format!("{name}-understated"), &understated, Some("format"));
}

/// Ada becomes the chair by a casting vote, and so cannot be on the board, where Bob and Cyd have one employer.
#[test]
fn an_open_election_is_judged_alike() {
    let plain = Question::default;
    let firms = json!([{ "name": "Bob", "firm": "Acme" }, { "name": "Cyd", "firm": "Acme" }]);
    let people = [("Eve", "Red", "m"), ("Fay", "Red", "m"), ("Gil", "Red", "f"), ("Hal", "Blue", "m")];
    let people = people.map(|(name, list, sex)| json!({ "name": name, "list": list, "sex": sex }));
    let contests = vec![
        (Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]), plain(), json!({ "ties": ["person"] })),
        (
            Contest { seats: 2, ..Contest::new("Board", CountMethodId::ScottishStv, ["Ada", "Bob", "Cyd", "Dan"]) },
            plain(),
            json!({ "one_office": true, "limits": [{ "label": "firm", "at_most": 1 }], "stv_limits": "recount", "candidates": firms }),
        ),
        (
            Contest { seats: 3, ..Contest::new("Council", CountMethodId::Dhondt, ["Red", "Blue"]) },
            plain(),
            json!({ "lists": {}, "limits": [{ "label": "sex", "value": "f", "at_least": 1 }], "candidates": people }),
        ),
    ];
    let voters = [voter((1, 0)); 7];
    let mut trial = begin(&charter(&[], contests), &voters);
    let ranking = |options: &[u16]| Selection::Ranking(Ranking::strict(options.iter().copied()));
    let orders: [&[u16]; 6] = [&[0, 1], &[0, 1], &[1, 2], &[1, 3], &[2, 3], &[2, 3]];
    cast_all(
        &mut trial.sealed,
        (0..).zip(orders).map(|(at, order)| vec![marks(&[at % 2]), ranking(order), marks(&[u16::from(at > 3)])]),
    );
    let chosen = || decide(0, &[0, 1], &[0], "The chair, by casting vote");
    [chosen(), strike([(0, voters[0])])].into_iter().for_each(|act| trial.fork_act(act));
    trial.sealed.advance(Phase::Closed).unwrap();
    let others = [decide(1, &[0, 1], &[0], "Ann"), decide(0, &[1, 0], &[0], "Ann"), decide(0, &[0, 1], &[0, 1], "Ann")];
    let unfit =
        [decide(0, &[0, 1], &[2], "Ann"), decide(0, &[0, 1], &[0], ""), final_roll(), Act::Tally { report: Digest([1; 32]) }];
    others.into_iter().chain(unfit).for_each(|act| trial.fork_act(act));
    trial.sealed.act(chosen()).unwrap();
    trial.fork_act(decide(0, &[0, 1], &[1], "Ann"));
    trial.sealed.chain.certify_and_publish(trial.sealed.id).unwrap();
    assert_eq!([0, 1, 2].map(|contest| seated(trial.sealed.election(), contest).join(" ")), ["Ada", "Bob Dan", "Eve Fay Gil"]);
    pin(trial, "bylaws-open", "striking_not_announced no_such_tie invalid_reason tie_open");
}

/// Yes or no with one yes, three points to give, and a list with strike-outs.
fn bounded() -> Vec<(Contest, Question, Value)> {
    let approval = |title| Contest::new(title, CountMethodId::Approval, ["Ada", "Bob"]);
    let people = json!([{ "name": "Ada", "list": "Red" }, { "name": "Bob", "list": "Blue" }]);
    vec![
        (Contest { max: 1, ..approval("Auditor") }, Question::default(), json!({ "ballot": "yes-no" })),
        (
            Contest { max_score: 2, ..Contest::new("Director", CountMethodId::Score, ["Ada", "Bob"]) },
            Question::default(),
            json!({ "total_points": 3 }),
        ),
        (
            approval("Council"),
            Question::default(),
            json!({ "ballot": "strike-outs", "method": "dhondt", "lists": {}, "candidates": people }),
        ),
    ]
}

fn bounded_answers(voter: u16) -> Vec<Selection> {
    let council: &[u16] = if voter == 0 { &[3] } else { &[0, 2] };
    vec![marks(if voter == 1 { &[1] } else { &[0, 3] }), Selection::Scores(vec![(0, 1), (1, 2 - voter % 2)]), marks(council)]
}

/// The values of the cells and of blank: yes and no together, two yes votes, four points, somebody off the list, and two lists.
const UNBOUNDED: [(usize, &[u16]); 5] =
    [(0, &[1, 0, 1, 0, 0]), (0, &[1, 1, 0, 0, 0]), (1, &[2, 2, 0]), (2, &[0, 1, 1, 0, 0]), (2, &[0, 0, 1, 1, 0])];

/// Seals any values as the specification says. Where a sum is out of range, the challenges still add up, so only an equation fails.
fn seal_anyway(election: &SealedChain, (voter, at): (u64, usize), values: &[u16]) -> SealedSelection {
    let bound_to = election.sealed().seal().unwrap().election();
    let rules = election.election().charter().sealed_contests().unwrap().remove(at);
    let (ballot, draws) = (proof_hash(&bound_to.hash(), &key(voter).public(), 1), &mut Draws::new("forged bounds"));
    let prove = |(option, value): (usize, &u16)| {
        let statement =
            RangeStatement { key: &bound_to.key, ballot, contest: at as u16, option: option as u16, high: rules.max_value(option) };
        // The proof draws its randomness first.
        (draw(&mut draws.clone()), statement.prove(*value, draws))
    };
    let (randomness, options): (Vec<_>, Vec<_>) = values.iter().enumerate().map(prove).unzip();
    let pair = |cell: usize| [options[cell].ciphertext.alpha.0.to_vec(), options[cell].ciphertext.beta.0.to_vec()];
    let k = decode(&bound_to.key);
    let mut prove = |tag: &str, statement: Vec<Vec<u8>>, terms: Vec<(usize, Exponent)>, range: std::ops::RangeInclusive<u32>| {
        let r: Exponent = terms.iter().map(|(cell, weight)| weight * randomness[*cell]).sum();
        let m: Exponent = terms.iter().map(|(cell, weight)| weight * Exponent::from(values[*cell])).sum();
        let claimed = range.clone().position(|j| Exponent::from(j) == m).unwrap_or(0);
        let mut parts: Vec<_> = range.map(|j| (m - Exponent::from(j), draw(draws), draw(draws))).collect();
        parts[claimed].2 = Exponent::ZERO;
        let points: Vec<_> = parts.iter().map(|(off, s, c)| [encode(&(s * G)), encode(&(s * k + c * off * G))]).collect();
        let place = [ballot.0.to_vec(), (at as u16).to_le_bytes().to_vec()];
        let inputs = place.iter().chain(&statement).map(Vec::as_slice).chain(points.iter().flatten().map(|point| &point.0[..]));
        let others: Exponent = parts.iter().map(|part| part.2).sum();
        parts[claimed].2 = Exponent::from_bytes_mod_order_wide(&hash(tag, &inputs.collect::<Vec<_>>())) - others;
        let branch = |((_, s, c), [a, b]): (&(_, Exponent, Exponent), [_; 2])| Branch {
            a,
            b,
            challenge: scalar(c),
            response: scalar(&(s - c * r)),
        };
        parts.iter().zip(points).map(branch).collect::<Vec<_>>()
    };
    let (limit, cells) = (rules.limit().unwrap(), 0..values.len());
    let start = [limit.start().to_le_bytes().to_vec(), limit.end().to_le_bytes().to_vec(), bound_to.key.0.to_vec()];
    let statement = start.into_iter().chain(cells.clone().flat_map(pair)).collect();
    let mut branches =
        prove("voting/sealed-limit/v1", statement, cells.map(|cell| (cell, rules.limit_weight(cell).into())).collect(), limit);
    for (index, bound) in (0u16..).zip(rules.bounds()) {
        let mut statement =
            vec![index.to_le_bytes().to_vec(), u32::from(bound.most).to_le_bytes().to_vec(), bound_to.key.0.to_vec()];
        let mut terms = Vec::new();
        for (cells, sign) in [(&bound.plus, Exponent::ONE), (&bound.minus, -Exponent::ONE)] {
            statement.push((cells.len() as u16).to_le_bytes().to_vec());
            statement.extend(cells.iter().flat_map(|cell| [cell.to_le_bytes().to_vec()].into_iter().chain(pair((*cell).into()))));
            terms.extend(cells.iter().map(|cell| (usize::from(*cell), sign)));
        }
        branches.extend(prove("voting/sealed-bound/v8", statement, terms, 0..=bound.most.into()));
    }
    SealedSelection { options, limit: Some(RangeProof { branches }) }
}

#[test]
fn sealed_ballots_that_break_a_bound_are_refused() {
    let mut trial = begin(&sealed(charter(&[], bounded())), &[voter((1, 0)); 2]);
    let honest = trial.sealed.prepare(0, 1, &bounded_answers(0)).ballot().clone();
    let with = |trial: &Trial, (at, values): (usize, &[u16])| {
        let mut ballot = honest.clone();
        *ballot.contest_mut(at) = seal_anyway(&trial.sealed, (0, at), values);
        ballot
    };
    let mut without_bounds = honest.clone();
    without_bounds.contest_mut(0).limit.as_mut().unwrap().branches.truncate(2);
    trial.fork_ballot(0, without_bounds);
    for forged in UNBOUNDED {
        let entry = [Entry::Cast(with(&trial, forged).sign(&key(0)))];
        assert_eq!(trial.sealed.chain.clone().append(&entry).err().map(|refusal| refusal.code()), Some("sealed_limit"));
        trial.fork(&entry);
    }
    // The same prover's ballot is accepted if it keeps the bounds.
    trial.sealed.chain.append(&[Entry::Cast(with(&trial, (2, &[1, 0, 1, 0, 0])).sign(&key(0)))]).unwrap();
    trial.pin_and_compare("bylaws-bounds", "sealed_form sealed_limit");
}

/// Nobody of the third house votes, so its sum is skipped. The last question is withheld, because only one of its voters
/// is an elder.
#[test]
fn a_sealed_election_is_judged_alike() {
    let motion = |title, conditions: Value| {
        (
            Contest::motion(title, ["For", "Against"]),
            Question { is_motion: true, ..Question::default() },
            json!({ "conditions": conditions }),
        )
    };
    let within = |group| json!({ "measure": "votes", "needs": "1/2", "among": group });
    let turnout = json!({ "measure": "turnout", "needs": "1/2", "among": "Laity" });
    let mut contests = bounded();
    contests.extend([
        motion("Houses", json!([within("Clergy"), within("Laity"), within("Bishops")])),
        motion("Heads and shares", json!([{ "measure": "votes", "needs": "more than 1/2", "by": "heads" }, turnout])),
        motion("Elders", json!([within("Elders")])),
    ]);
    let mut charter = sealed(charter(&["Clergy", "Laity", "Bishops", "Elders"], contests));
    charter.terms = charter.terms.with_striking(true);
    let voters = [(1, 9), (2, 1), (1, 2), (3, 2), (2, 2), (1, 12), (1, 4)].map(voter);
    let mut trial = begin(&charter, &voters);
    let answers = |voter: u16| [bounded_answers(voter), vec![marks(&[u16::from(voter > 3)]); 3]].concat();
    cast_all(&mut trial.sealed, (0..5).map(answers));
    trial.sealed.advance(Phase::Closed).unwrap();

    // A trustee's share of the sums that still have the ballot.
    let mut unstruck = copy_of(&trial.sealed);
    unstruck.act(final_roll()).unwrap();
    let early = unstruck.steps(1).remove(0);
    trial.fork_step(1, early.clone());
    trial.sealed.act(strike([(4, voters[4])])).unwrap();
    trial.sealed.act(final_roll()).unwrap();
    trial.fork_step(1, early);
    [strike([(0, voters[0])]), final_roll()].into_iter().for_each(|act| trial.fork_act(act));
    trial.sealed.work(&[1]).unwrap();
    trial.sealed.chain.certify_and_publish(trial.sealed.id).unwrap();
    assert_eq!([0, 1, 2, 3, 4].map(|contest| seated(trial.sealed.election(), contest).join(" ")), ["Ada", "Bob", "Ada", "", "For"]);
    assert!(trial.sealed.election().is_withheld(5));
    pin(trial, "bylaws-sealed", "roll_not_final roll_final sealed_decryption_sums");
}

#[test]
fn strikes_and_paper_are_judged_alike() {
    let mut contests = bounded();
    contests[0].2["conditions"] = json!([{ "measure": "turnout", "needs": "1/1", "among": "Youth" }]);
    let mut charter = charter(&["Youth"], contests);
    charter.terms = charter.terms.with_striking(true).with_paper(Some(Precedence::OnlineWins));
    let voters = [(1, 1), (2, 1), (2, 1), (1, 0), (2, 0), (2, 0)].map(voter);
    let mut election = draft(&charter, &voters).unwrap();
    open(&mut election, &voters[..4]).unwrap();
    let mut trial = Trial::of(election);
    let Entry::Cast(honest) = trial.sealed.vote(0, 1, bounded_answers(0)) else { panic!("it is a ballot") };
    for (at, values) in UNBOUNDED {
        let (given, mut selections) = ((0..).zip(values).filter(|(_, value)| **value > 0), bounded_answers(0));
        selections[at] = match at {
            1 => Selection::Scores(given.map(|(cell, value)| (cell, *value)).collect()),
            _ => Selection::Marks(given.map(|(cell, _)| cell).collect()),
        };
        trial.fork_ballot(0, Ballot { selections, ..honest.ballot.clone() });
    }
    cast_all(&mut trial.sealed, (0..2).map(bounded_answers));
    trial.sealed.act(mark(2, voters[2])).unwrap();
    // The two voters without a key weigh 4 together, and neither is young.
    let unfit = [(2, voters[2]), (0, voters[1]), (4, voter((0, 0))), (4, voter((4, 0))), (4, voter((1, 1)))];
    unfit.into_iter().for_each(|struck| trial.fork_act(strike([struck])));
    [strike([]), strike([(1, voters[1]); 2]), final_roll()].into_iter().for_each(|act| trial.fork_act(act));
    trial.sealed.act(strike([1, 3, 4].map(|number| (number, voters[number as usize])))).unwrap();

    trial.fork(&[trial.sealed.vote(3, 1, bounded_answers(3))]);
    [(4..5, 2), (5..7, 1), (5..6, 3), (5..6, 2)]
        .into_iter()
        .for_each(|(who, weight)| trial.fork(&[trial.certification(who, weight)]));
    [strike([(4, voters[4])]), mark(4, voters[4]), mark(5, voter((3, 0)))].into_iter().for_each(|act| trial.fork_act(act));
    trial.fork(&[trial.replacement(trial.sealed.id, 3, 9)]);
    trial.sealed.advance(Phase::Closed).unwrap();
    [Act::Paper(PaperStep::Settle), Act::Tally { report: Digest([1; 32]) }].into_iter().for_each(|act| trial.fork_act(act));
    [final_roll(), Act::Paper(PaperStep::Settle)].into_iter().for_each(|act| trial.sealed.act(act).unwrap());

    let figures = |values: &[u16]| {
        let votes = values[..values.len() - 1].iter().map(|value| 2 * u64::from(*value)).collect();
        PaperFigures { valid: 2, votes, ..PaperFigures::default() }
    };
    UNBOUNDED.into_iter().for_each(|(at, values)| trial.fork_act(tell(at as u16, "Ann", figures(values))));
    trial.fork_act(tell(3, "Ann", figures(&[0, 1, 1, 0, 0])));
    for (at, values) in (0..).zip([&[0, 1, 1, 0, 0][..], &[2, 1, 0], &[0, 1, 0, 1, 0]]) {
        ["Ann", "Ben"].into_iter().for_each(|teller| trial.sealed.act(tell(at, teller, figures(values))).unwrap());
    }
    trial.sealed.chain.certify_and_publish(trial.sealed.id).unwrap();
    assert_eq!([0, 1, 2].map(|contest| seated(trial.sealed.election(), contest).join(" ")), ["Bob", "Ada", "Bob"]);
    let codes =
        "overvote invalid_strike roll_full audience_full voter_struck wrong_phase roll_outweighed roll_not_final paper_figures";
    trial.pin_and_compare("bylaws-strikes", codes);
}

/// The vote was announced without rules, so one that has them is from the floor.
#[test]
fn a_meetings_vote_is_judged_alike() {
    let mut meeting = meetings::announce(TestChain::new(1), meetings::charter(1)).unwrap();
    meeting.put_on_agenda(2).and_then(|()| meeting.advance(Phase::Open)).unwrap();
    meeting.attend(0..4, AttendanceChange::Arrive).unwrap();
    let conditions = json!([{ "measure": "attendance", "needs": "1/3" }, { "measure": "votes", "needs": "1/2", "of": "present", "by": "heads" }]);
    let rules = serde_json::from_value(json!({ "conditions": conditions })).unwrap();
    let vote = meeting.ask(meeting.motion(2, false, MajorityBase::Cast).with_bylaws(vec![rules]), false).unwrap();
    meeting.cast_in(vote, (0, 0), 0).unwrap();
    let counted = meeting.conclude(vote).unwrap();
    let checks =
        counted.findings(0).unwrap().conditions.iter().rev().take(2).map(|result| (result.checks[0].base, result.checks[0].holds));
    assert_eq!(checks.collect::<Vec<_>>(), [(Some(4), false), (Some(meeting.election().roll_size()), true)]);
    assert!(!counted.vote().unwrap().is_prepared() && meeting.bundle().starts_with(b"voting/bundle/v8"));
    agree("bylaws-meeting", &meeting.bundle(), None);
}

/// The paper gives the seat to Blue by one vote, and the ballot that stays sealed weighs two.
#[test]
fn an_unopened_ballot_is_tried_for_each_list() {
    let mut charter = sealed(charter(&[], bounded().split_off(2)));
    charter.terms = charter.terms.with_paper(Some(Precedence::PaperWins));
    let voters = [(2, 0), (3, 0)].map(voter);
    let mut trial = begin(&charter, &voters);
    cast_all(&mut trial.sealed, [vec![marks(&[0, 2])]]);
    let figures = PaperFigures { valid: 3, votes: vec![1, 2, 1, 2], ..PaperFigures::default() };
    let paper = [mark(1, voters[1]), Act::Advance { to: Phase::Closed }, Act::Paper(PaperStep::SettleAlone)];
    let told = ["Ann", "Ben"].map(|teller| tell(0, teller, figures.clone()));
    paper.into_iter().chain(told).for_each(|act| trial.sealed.act(act).unwrap());
    trial.sealed.chain.certify_and_publish(trial.sealed.id).unwrap();
    assert!(trial.sealed.election().is_withheld(0));
    agree("bylaws-unopened", &trial.sealed.bundle(), None);
}
