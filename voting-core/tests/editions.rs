//! Format version 9: the record that names an edition, people who leave closed lists or are corrected, and what explains a count.

use std::sync::Arc;

use serde_json::{Value, json};
use voting_core::Ranking;
use voting_core::ballot::Selection;
use voting_core::count::bylaws::Bylaws;
use voting_core::count::{Edition, MajorityBase, Role};
use voting_core::election::{Charter, Contest, CountMethodId, Entitlement, Phase, Precedence, Question};
use voting_core::entry::AttendanceChange::Arrive;
use voting_core::entry::{Act, Determination, PaperStep, Wording};
use voting_core::tally::PaperFigures;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, meetings};

use crate::archives::from_archive;
use crate::common::elections::{cast_all, copy_of, seated, tell};
use crate::corrections::correct;
use crate::editions_vectors::{board, people};
use crate::peer::agree;
use crate::peer_bylaws::{charter, mark, marks, sealed, voter};
use crate::random_bylaws::{draft, leave_list, open, second_edition};

const NONE: &str = "None of the above";

pub(crate) fn voters(number: usize) -> Vec<Entitlement> {
    vec![voter((1, 0)); number]
}

/// Corrects the name of somebody on the lists of [`chair_and_council`].
pub(crate) fn rename(person: u16, name: &str) -> Act {
    correct(Wording::Person { question: 1, person }, name)
}

pub(crate) fn meeting() -> SealedChain {
    meetings::announce(TestChain::new(1), meetings::charter(1)).unwrap()
}

pub(crate) fn chair_and_council() -> Charter {
    let lists = people(&["list"], &["Al Red", "Ann Red", "Abe Red", "Bob Blue", "Bea Blue"]);
    let council = json!({ "lists": {}, "one_office": true, "candidates": lists });
    charter(
        &[],
        vec![
            (Contest::new("Chair", CountMethodId::Plurality, ["Bob", NONE]), Question::default(), json!({})),
            (board(CountMethodId::Dhondt, 3, &["Red", "Blue"]), Question::default(), council),
        ],
    )
}

fn single(contest: Contest, rules: Value) -> Charter {
    charter(&[], vec![(contest, Question::default(), rules)])
}

/// Opens an election, and lets its first voters cast these ballots.
fn voted(charter: &Charter, edition: Edition, voters: &[Entitlement], ballots: Vec<Vec<Selection>>) -> SealedChain {
    let mut election = draft(charter, voters).unwrap();
    if edition == Edition::Second {
        election.act(second_edition()).unwrap();
    }
    open(&mut election, voters).unwrap();
    cast_all(&mut election, ballots);
    election
}

fn published(mut election: SealedChain) -> SealedChain {
    election.advance(Phase::Closed).unwrap();
    election.finish_with_paper().unwrap();
    election
}

/// Ada and Bob win the first count, but have one employer.
pub(crate) fn recounted(is_sealed: bool) -> SealedChain {
    let firms = people(&["firm"], &["Ada Acme", "Bob Acme"]);
    let rules = json!({ "limits": [{ "label": "firm", "at_most": 1 }], "stv_limits": "recount", "candidates": firms });
    let plain = single(board(CountMethodId::ScottishStv, 2, &["Ada", "Bob", "Cyd", "Dan"]), rules);
    let orders: [&[u16]; 6] = [&[0], &[0], &[0], &[1, 3], &[1, 3], &[2]];
    let ballots = orders.map(|order| vec![Selection::Ranking(Ranking::strict(order.iter().copied()))]);
    published(voted(&if is_sealed { sealed(plain) } else { plain }, Edition::Second, &voters(6), ballots.into()))
}

fn refusal(election: &SealedChain, act: Act) -> Option<&'static str> {
    copy_of(election).act(act).err().map(|refusal| refusal.code())
}

#[test]
fn the_published_meanings_give_the_roles() {
    let names: Value = serde_json::from_str(include_str!("vectors/answers.json")).unwrap();
    let lists = [
        ("yes", "No", Role::For),
        ("no", "Yes", Role::Against),
        ("abstention", "Ada", Role::Answer),
        ("abstention_beginnings", "Ada", Role::Answer),
        ("none_beginnings", "Ada", Role::NoneOfThese),
    ];
    for (list, other, role) in lists {
        for name in names["meanings"][list].as_array().unwrap() {
            let contest = board(CountMethodId::Plurality, 1, &[other, name.as_str().unwrap()]);
            assert_eq!(contest.roles(&Bylaws::default())[1], role, "{name}");
        }
    }
}

#[test]
fn the_second_edition_is_named_once_and_before_voting() {
    let mut election = draft(&chair_and_council(), &voters(2)).unwrap();
    for number in [0, 1, 3] {
        assert_eq!(refusal(&election, Determination::Edition(number).into_act()), Some("invalid_edition"));
    }
    for phase in [Phase::Ready, Phase::Scheduled, Phase::Open] {
        assert_eq!(refusal(&election, second_edition()), None);
        election.advance(phase).unwrap();
    }
    assert_eq!(refusal(&election, second_edition()), Some("wrong_phase"));
    assert_eq!((election.election().edition(), election.election().format()), (Edition::First, 8));

    let mut election = draft(&chair_and_council(), &voters(2)).unwrap();
    election.act(second_edition()).unwrap();
    election.act(single(board(CountMethodId::Borda, 1, &["Ada", "Bob"]), json!({})).into_act()).unwrap();
    assert_eq!((election.election().edition(), election.election().format()), (Edition::Second, 9));
    assert_eq!(refusal(&election, second_edition()), Some("invalid_edition"));
}

/// Of the four young members, one attends and two have voted ahead.
#[test]
fn those_who_voted_ahead_do_not_attend_even_in_an_archive() {
    for (edition, attendance, seats) in [(Edition::First, [6, 3], 1), (Edition::Second, [4, 1], 0)] {
        let mut meeting = meeting();
        if edition == Edition::Second {
            meeting.act(second_edition()).unwrap();
        }
        let of_all = json!({ "measure": "attendance", "needs": "1/2" });
        let of_youth = json!({ "measure": "attendance", "needs": "1/2", "among": "Youth" });
        let rules = serde_json::from_value(json!({ "conditions": [of_all, of_youth] })).unwrap();
        let motion = meeting.motion(2, false, MajorityBase::Cast);
        let questions = vec![motion.terms.question(0).clone()];
        let motion = motion.with_questions(vec!["Youth".to_owned(), "Wardens".to_owned()], questions).with_bylaws(vec![rules]);
        let id = meeting.ask(motion, true).unwrap();
        (0..2).for_each(|member| meeting.cast_in(id, (member, 0), 0).unwrap());
        meeting.advance(Phase::Open).and_then(|()| meeting.attend(3..7, Arrive)).unwrap();
        meeting.within(id, |vote| vote.act(Act::CallVote)).unwrap();
        let live = meeting.conclude(id).unwrap();
        let figures: Vec<_> = live.findings(0).unwrap().conditions[1..].iter().map(|result| result.checks[0].figure).collect();
        assert_eq!((live.edition(), figures, live.outcomes()[0].seats[0]), (edition, attendance.to_vec(), seats));
        agree(&format!("attendance-{edition:?}"), &meeting.bundle(), None);

        let kept = meeting.within(id, |vote| from_archive(vote));
        assert_eq!((kept.edition(), kept.findings(0)), (edition, live.findings(0)));
        assert_eq!(kept.result(kept.lot_seed().unwrap()).as_ref(), live.report().map(Arc::as_ref));
    }
}

#[test]
fn people_leave_closed_lists_and_are_corrected_under_either_edition() {
    for edition in [Edition::First, Edition::Second] {
        let ballots = (0..5).map(|voter| vec![marks(&[1]), marks(&[u16::from(voter > 2)])]).collect();
        let mut election = voted(&chair_and_council(), edition, &voters(5), ballots);
        election.act(rename(1, "Anne")).unwrap();
        assert_eq!(election.election().format(), 9);
        election.act(leave_list(1, 0)).unwrap();
        for (contest, person) in [(1, 0), (1, 5), (0, 0), (2, 0)] {
            assert_eq!(refusal(&election, leave_list(contest, person)), Some("no_such_person"));
        }
        for (person, name) in [(2, "Ann"), (2, "Anne"), (5, "Eve")] {
            assert_eq!(refusal(&election, rename(person, name)), Some("invalid_correction"));
        }
        let election = published(election);
        assert_eq!(refusal(&election, leave_list(1, 2)), Some("wrong_phase"));
        agree(&format!("closed-lists-{edition:?}"), &election.bundle(), None);
        let kept = from_archive(&election);
        for state in [election.election(), &*kept] {
            assert_eq!((state.format(), state.edition(), seated(state, 1)), (9, edition, vec!["Ann", "Bob", "Abe"]));
            assert_eq!(state.wording(&Wording::Person { question: 1, person: 1 }), Some("Anne"));
            assert_eq!(state.determinations().withdrawn_in(1).collect::<Vec<_>>(), [0]);
        }
    }
}

#[test]
fn a_result_of_the_first_edition_says_where_the_second_differs() {
    let office = |title, name, rules| (Contest::new(title, CountMethodId::Plurality, [name, NONE]), Question::default(), rules);
    let offices = charter(&[], vec![office("Chair", "Ada", json!({})), office("Treasurer", "Bob", json!({ "one_office": true }))]);
    let ballots: Vec<_> = (0..5).map(|voter| vec![marks(&[u16::from(voter > 0)]); 2]).collect();
    let first = published(voted(&offices, Edition::First, &voters(5), ballots.clone()));
    let kept = from_archive(&first);
    for state in [first.election(), &*kept] {
        assert_eq!((seated(state, 1), state.other_result(0)), (vec!["Bob"], None));
        let other = state.other_result(1).unwrap();
        assert!(other.winners.is_empty() && !other.awaits_tie);
    }
    let second = published(voted(&offices, Edition::Second, &voters(5), ballots));
    assert_eq!((&second.election().outcomes()[1].seats[..], second.election().other_result(1)), (&[0, 1][..], None));
}

#[test]
fn an_archive_gives_the_same_working() {
    for is_sealed in [false, true] {
        let election = recounted(is_sealed);
        let working = election.election().working(0).unwrap();
        assert_eq!(working.earlier.iter().map(|count| count.outcome.seats.clone()).collect::<Vec<_>>(), [[1, 1, 0, 0]]);
        assert_eq!((&working.left_out[..], seated(election.election(), 0)), (&[1][..], vec!["Ada", "Dan"]));
        assert_eq!(from_archive(&election).working(0), Some(working));
    }
}

#[test]
fn an_open_tie_shows_its_figures_and_what_each_choice_leads_to() {
    let tied = single(board(CountMethodId::Plurality, 2, &["Ada", "Bob", "Cyd"]), json!({ "ties": ["person"] }));
    let mut election = voted(&tied, Edition::Second, &voters(4), [0, 0, 1, 2].map(|option| vec![marks(&[option])]).into());
    election.advance(Phase::Closed).unwrap();
    election.chain.append(&[]).unwrap();
    let state = election.election();
    let (contest, outlook) = state.tie_outlook(state.lot_seed().unwrap()).unwrap();
    let contenders: Vec<_> = outlook.contenders.iter().map(|one| format!("{} {}", one.name, one.figure)).collect();
    assert_eq!((contest, contenders.join(", ")), (0, "Bob 1, Cyd 1".to_owned()));
    assert_eq!(outlook.so_far.outcome.seats, [1, 0, 0]);
    let choices: Vec<_> =
        outlook.choices.iter().map(|choice| (choice.picked.clone(), choice.counted.outcome.seats.clone())).collect();
    assert_eq!(choices, [(vec![1], vec![1, 1, 0]), (vec![2], vec![1, 0, 1])]);
}

#[test]
fn a_withdrawal_keeps_the_quorum() {
    let rules = json!({ "conditions": [{ "measure": "valid-ballots", "needs": "1/2" }] });
    for method in [CountMethodId::Plurality, CountMethodId::InstantRunoff] {
        let chair = single(board(method, 1, &["Ada", "Bob", "Cyd"]), rules.clone());
        let ballot = |option| match method {
            CountMethodId::Plurality => vec![marks(&[option])],
            _ => vec![Selection::Ranking(Ranking::strict([option]))],
        };
        for (edition, winners) in [(Edition::First, ""), (Edition::Second, "Ada")] {
            let mut election = voted(&chair, edition, &voters(10), [0, 0, 0, 0, 1, 1].map(ballot).into());
            election.act(Act::Withdraw { contest: 0, option: 1, reason: "Stands down".to_owned() }).unwrap();
            assert_eq!(seated(published(election).election(), 0).concat(), winners);
        }
    }
}

/// The paper gives Ada 5:1 and Bob 4:3. The ballot that stays sealed weighs two, and could make that 5:3 and 6:3.
#[test]
fn an_unopened_ballot_is_tried_with_yes_and_no_together() {
    let mut auditor = sealed(single(board(CountMethodId::Approval, 1, &["Ada", "Bob"]), json!({ "ballot": "yes-no-by-share" })));
    auditor.terms = auditor.terms.with_paper(Some(Precedence::PaperWins));
    let roll = [(2, 0), (7, 0)].map(voter);
    for edition in [Edition::First, Edition::Second] {
        let mut election = voted(&auditor, edition, &roll, vec![vec![marks(&[1, 2])]]);
        let figures = PaperFigures { valid: 7, votes: vec![5, 4, 1, 3], ..PaperFigures::default() };
        let paper = [mark(1, roll[1]), Act::Advance { to: Phase::Closed }, Act::Paper(PaperStep::SettleAlone)];
        let told = ["Ann", "Ben"].map(|teller| tell(0, teller, figures.clone()));
        paper.into_iter().chain(told).for_each(|act| election.act(act).unwrap());
        election.chain.certify_and_publish(election.id).unwrap();
        assert_eq!(election.election().is_withheld(0), edition == Edition::Second);
        agree(&format!("unopened-{edition:?}"), &election.bundle(), None);
    }
}
