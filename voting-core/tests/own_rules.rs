//! Format version 8 on a ledger: secret counts equal open ones, further sums, striking, and ties that a person decides.

use serde_json::{Value, json};
use voting_core::Canonical as _;
use voting_core::ballot::Selection;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{
    Charter, Contest, CountMethodId, ElectionDefinition, Entitlement, Phase, Precedence, Question, Secrecy, Terms,
};
use voting_core::entry::{Act, Determination, PaperStep, StruckVoter};
use voting_core::ranking::Ranking;
use voting_core::sealed::ceremony::Dealer;
use voting_core::tally::Decision;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::{SealedChain, trustee_key, trustees};
use voting_core::testing::{Draws, TestChain, definition, key};

use crate::archives::from_archive;
use crate::common::code;
use crate::common::elections::{cast_all, do_duties, paper_mark, seated};
use crate::peer_bylaws::marks;
use crate::random_bylaws;

const PEOPLE: [&str; 4] = ["Ada", "Bob", "Cyd", "Dan"];

fn charter(is_secret: bool, contests: Vec<(Contest, Value)>) -> Charter {
    let (contests, documents): (Vec<_>, Vec<_>) = contests.into_iter().unzip();
    let bylaws: Vec<Bylaws> = documents.into_iter().map(|document| serde_json::from_value(document).unwrap()).collect();
    let groups = bylaws.iter().flat_map(Bylaws::groups).map(str::to_owned).collect();
    let questions =
        contests.iter().map(|contest: &Contest| Question { is_motion: contest.title == "Motion", ..Question::default() }).collect();
    let (secrecy, terms) =
        if is_secret { (Secrecy::Sealed(trustees(1, 1, 3)), Terms::short_ceremony()) } else { (Secrecy::Open, Terms::default()) };
    Charter { definition: ElectionDefinition { contests, secrecy, ..definition(1, &[]) }, terms }
        .with_questions(groups, questions)
        .with_bylaws(bylaws)
}

fn voter(weight: u64, audiences: u32) -> Entitlement {
    Entitlement { weight, audiences }
}

/// Opens an election whose roll has these voters, with keys, and one more without.
fn open(charter: Charter, voters: &[Entitlement]) -> SealedChain {
    charter.check().unwrap();
    let mut election = random_bylaws::draft(&charter, &[voters, &[voter(1, 0)]].concat()).unwrap();
    random_bylaws::open(&mut election, voters).unwrap();
    election
}

/// Publishes a closed election, and checks that its bundle verifies and its archive keeps what it found.
fn publish(election: &mut SealedChain) {
    do_duties(election);
    election.chain.certify_and_publish(election.id).unwrap();
    voting_core::verify(election.bundle()).unwrap();
    let (now, stored) = (election.election(), from_archive(election));
    assert_eq!((stored.findings(0), stored.roll(), stored.tally()), (now.findings(0), now.roll(), now.tally()));
}

fn hold(charter: Charter, voters: &[Entitlement], ballots: impl IntoIterator<Item = Vec<Selection>>) -> SealedChain {
    let mut election = open(charter, voters);
    cast_all(&mut election, ballots);
    election.advance(Phase::Closed).unwrap();
    publish(&mut election);
    election
}

fn strike(voters: &[u64]) -> Act {
    let voters = voters.iter().map(|voter| StruckVoter::new(pseudonym(*voter), 1)).collect();
    Determination::Strike { voters, reason: "Their membership had lapsed".to_owned() }.into_act()
}

fn bounded_contests() -> Vec<(Contest, Value)> {
    let of = |title, method| Contest { seats: 2, ..Contest::new(title, method, PEOPLE) };
    let lists: Value =
        PEOPLE.iter().zip(["Red", "Red", "Blue", "Blue"]).map(|(name, list)| json!({"name": name, "list": list})).collect();
    let demote = json!({"average": true, "order": "demote", "bar": "10%"});
    vec![
        (Contest { max: 2, ..of("Committee", CountMethodId::Approval) }, json!({"ballot": "yes-no-by-share"})),
        (Contest { max_score: 2, ..of("Board", CountMethodId::Score) }, json!({"total_points": 3, "one_office": true})),
        (
            of("Council", CountMethodId::Approval),
            json!({"ballot": "strike-outs", "method": "dhondt", "lists": demote, "candidates": lists}),
        ),
    ]
}

#[test]
fn secret_ballots_under_bounds_give_what_open_ones_do() {
    let ballots = [
        vec![marks(&[0, 1]), Selection::Scores(vec![(0, 2), (2, 1)]), marks(&[1, 4])],
        vec![marks(&[0, 2, 5]), Selection::Scores(vec![(0, 1), (3, 2)]), marks(&[0, 1, 4])],
        vec![marks(&[1, 6, 7]), Selection::Blank, marks(&[2, 3, 5])],
    ];
    for is_secret in [false, true] {
        let election = hold(charter(is_secret, bounded_contests()), &[voter(1, 0); 3], ballots.clone());
        assert_eq!([0, 1, 2].map(|contest| seated(election.election(), contest)), [["Ada", "Bob"], ["Dan", "Cyd"], ["Bob", "Cyd"]]);
        assert_eq!(election.election().findings(0).unwrap().against, [0, 1, 1, 1]);
    }
}

#[test]
fn a_ballot_that_breaks_a_bound_is_neither_recorded_nor_sealed() {
    let broken = [
        (0, marks(&[0, 4])),
        (0, marks(&[0, 1, 2])),
        (1, Selection::Scores(vec![(0, 2), (1, 2)])),
        (2, marks(&[4, 5])),
        (2, marks(&[2, 4])),
    ];
    let [mut in_the_open, secret] = [false, true].map(|is_secret| open(charter(is_secret, bounded_contests()), &[voter(1, 0); 3]));
    for (contest, selection) in broken {
        let mut selections = vec![Selection::Blank; 3];
        selections[contest] = selection;
        assert!(secret.sealer().seal(key(0).public(), 1, &selections, &mut Draws::new("forger")).is_err());
        let entry = in_the_open.vote(0, 1, selections);
        assert_eq!(code(in_the_open.chain.append(&[entry])), "overvote");
    }
}

fn motion_in_houses() -> Vec<(Contest, Value)> {
    let house = |name| json!({"measure": "votes", "needs": "2/3", "among": name});
    vec![(Contest::motion("Motion", ["For", "Against"]), json!({"conditions": [house("Clergy"), house("Laity")]}))]
}

#[test]
fn a_motion_that_most_support_is_lost_in_one_house() {
    let voters = [1, 1, 1, 1, 2, 2, 2].map(|house| voter(1, house));
    for is_secret in [false, true] {
        let held = |votes: [u16; 7]| hold(charter(is_secret, motion_in_houses()), &voters, votes.map(|vote| vec![marks(&[vote])]));
        let lost = held([0, 0, 0, 0, 0, 1, 1]);
        let figures: Vec<_> = lost
            .election()
            .findings(0)
            .unwrap()
            .conditions
            .iter()
            .map(|result| (result.checks[0].figure, result.checks[0].holds))
            .collect();
        assert_eq!((figures, seated(lost.election(), 0)), (vec![(4, true), (1, false)], vec![]));
        assert_eq!(seated(held([0, 0, 0, 1, 0, 0, 1]).election(), 0), ["For"]);
    }
}

#[test]
fn no_sum_is_decrypted_if_a_difference_would_be_that_of_a_few() {
    for (outsiders, is_withheld) in [(vec![0], true), (vec![3, 3], true), (vec![0, 0, 0], false)] {
        let voters: Vec<_> = [1, 1, 1, 2, 2, 2].into_iter().chain(outsiders).map(|houses| voter(1, houses)).collect();
        let election = hold(charter(true, motion_in_houses()), &voters, voters.iter().map(|_| vec![marks(&[0])]));
        let totals = &election.sealed().decryption().unwrap().totals;
        assert_eq!((election.election().is_withheld(0), totals.iter().all(Vec::is_empty)), (is_withheld, is_withheld));
    }
}

#[test]
fn heads_and_shares_must_both_agree() {
    let conditions =
        json!([{"measure": "votes", "needs": ">1/2", "by": "heads"}, {"measure": "votes", "needs": "2/3", "of": "entitled"}]);
    let contests = vec![(Contest::motion("Motion", ["For", "Against"]), json!({"conditions": conditions}))];
    let is_carried = |votes: [u16; 3]| {
        let election = hold(
            charter(true, contests.clone()),
            &[10, 2, 2].map(|weight| voter(weight, 0)),
            votes.map(|vote| vec![marks(&[vote])]),
        );
        seated(election.election(), 0) == ["For"]
    };
    assert_eq!([[0, 1, 1], [1, 0, 0], [0, 0, 1]].map(is_carried), [false, false, true]);
}

fn with_striking(mut charter: Charter) -> Charter {
    charter.terms = charter.terms.with_striking(true);
    charter
}

#[test]
fn a_struck_voter_leaves_the_ballots_and_the_base_before_anything_is_decrypted() {
    let quorum = json!({"conditions": [{"measure": "turnout", "needs": "3/4"}]});
    let contests = vec![
        (Contest::new("Chair", CountMethodId::InstantRunoff, PEOPLE), quorum),
        (Contest::new("Venue", CountMethodId::Plurality, PEOPLE), json!({})),
    ];
    let ballot = |option| vec![Selection::Ranking(Ranking::strict([option])), marks(&[option])];
    for is_secret in [false, true] {
        let mut election = open(with_striking(charter(is_secret, contests.clone())), &[voter(1, 0); 6]);
        cast_all(&mut election, [1, 1, 1, 0, 0].map(ballot));
        election.act(strike(&[0])).unwrap();
        let again = election.vote(0, 2, ballot(1));
        assert_eq!([code(election.chain.append(&[again])), code(election.act(strike(&[0])))], ["voter_struck"; 2]);
        election.advance(Phase::Closed).unwrap();
        election.act(strike(&[1, 6])).unwrap();
        assert_eq!(code(election.act(strike(&[7]))), "roll_full");
        assert!(election.election().duties().is_empty());
        assert_eq!(code(election.act(Act::Tally { report: voting_core::Digest::ZERO })), "roll_not_final");

        election.act(Determination::FinalRoll.into_act()).unwrap();
        assert_eq!(code(election.act(strike(&[2]))), "roll_final");
        publish(&mut election);
        let report = election.election().report().unwrap();
        assert_eq!(
            (seated(election.election(), 0), report.contests[0].decision()),
            (vec!["Ada"], Decision::Elected),
            "3 of the 4 who remain have voted"
        );
        assert_eq!((report.contests[1].options[0].name.as_str(), report.contests[1].counts.ballots), ("Ada", 3));
    }
}

#[test]
fn a_trustee_cannot_decrypt_before_the_final_roll_or_after_too_many_strikes() {
    let plain = || charter(true, vec![(Contest::new("Chair", CountMethodId::Plurality, PEOPLE), json!({}))]);
    assert_eq!(code(open(plain(), &[voter(1, 0); 3]).act(strike(&[0]))), "striking_not_announced");

    let mut election = open(with_striking(plain()), &[voter(1, 0); 3]);
    election.dealers = vec![Dealer::of_key(election.sealed().ceremony().setup(), trustee_key(1)).unwrap()];
    cast_all(&mut election, [0, 1, 2].map(|option| vec![marks(&[option])]));
    election.advance(Phase::Closed).unwrap();
    assert_eq!(code(election.decrypt(1)), "roll_not_final");
    election.act(strike(&[0])).and_then(|()| election.act(Determination::FinalRoll.into_act())).unwrap();
    assert!(election.election().duties().is_empty() && election.election().tally().is_none());
}

#[test]
fn paper_is_settled_only_after_the_final_roll_and_never_has_a_struck_voter() {
    let mut charter = with_striking(charter(false, vec![(Contest::new("Chair", CountMethodId::Plurality, PEOPLE), json!({}))]));
    charter.terms = charter.terms.with_paper(Some(Precedence::PaperWins));
    let mut election = open(charter, &[voter(1, 0); 3]);
    election
        .act(paper_mark(0, 1))
        .and_then(|()| election.act(strike(&[1])))
        .and_then(|()| election.advance(Phase::Closed))
        .unwrap();
    let refused = [strike(&[0]), paper_mark(1, 1), Act::Paper(PaperStep::Settle)].map(|act| code(election.act(act)));
    assert_eq!(refused, ["invalid_strike", "voter_struck", "roll_not_final"]);
}

#[test]
fn the_count_waits_for_a_person_and_the_decision_reaches_the_next_office() {
    let office = |title| Contest::new(title, CountMethodId::Plurality, PEOPLE);
    let contests = vec![(office("Chair"), json!({"ties": ["person"]})), (office("Treasurer"), json!({"one_office": true}))];
    let mut election = open(charter(true, contests), &[voter(1, 0); 4]);
    cast_all(&mut election, [[0, 1], [0, 1], [1, 1], [1, 2]].map(|votes| votes.map(|vote| marks(&[vote])).into()));
    election.advance(Phase::Closed).unwrap();
    assert_eq!(election.election().open_tie(), None, "nothing is decrypted yet");
    do_duties(&mut election);

    let (contest, tie) = election.election().open_tie().unwrap();
    let so_far = election.election().result(election.election().lot_seed().unwrap()).unwrap().digest();
    assert_eq!(code(election.act(Act::Tally { report: so_far })), "tie_open");
    let decide =
        |picked| Determination::Tie { contest, decision: tie.decide(vec![picked], "The chair, by casting vote") }.into_act();
    assert_eq!(code(election.act(decide(2))), "no_such_tie");
    election.act(decide(1)).unwrap();
    assert_eq!(code(election.act(decide(0))), "no_such_tie");
    publish(&mut election);
    assert_eq!([seated(election.election(), 0), seated(election.election(), 1)], [["Bob"], ["Cyd"]]);
}

#[test]
fn a_ledger_refuses_bylaws_that_no_count_can_apply() {
    let charter = charter(false, vec![(Contest::new("Chair", CountMethodId::Plurality, PEOPLE), json!({"ties": ["more-votes"]}))]);
    let mut election = SealedChain { chain: TestChain::new(1), id: charter.definition.id, dealers: Vec::new() };
    let refusal = election.act(charter.into_act()).unwrap_err().to_string();
    assert!(refusal.contains("contests[0].rules.ties: the last step for ties must settle them all"), "{refusal}");
}

#[test]
fn more_seats_than_candidates_leave_vacancies() {
    let contests = vec![(Contest { seats: 5, ..Contest::new("Board", CountMethodId::MeekStv, ["Ada", "Bob"]) }, json!({}))];
    let election = hold(
        charter(true, contests),
        &[voter(1, 0); 3],
        [0, 0, 1].map(|option| vec![Selection::Ranking(Ranking::strict([option]))]),
    );
    assert_eq!((seated(election.election(), 0), election.election().findings(0).unwrap().vacant), (vec!["Ada", "Bob"], 3));
}
