//! Declarations and ties under all kinds of rules, without a ledger.

use serde_json::{Value, from_value, json};
use voting_count::internal::{Crowd, Figures, Question, QuestionRules};

use super::cases::Raised;
use super::casting::Recount;
use super::hall::Hall;
use super::hands::{Claim, judge_hands};
use super::rules::Rules;
use super::{Contradiction, Judgement, Untold, is_unopposed};
use crate::count::bylaws::Bylaws;
use crate::count::{Comparison, CountMethodId, Edition, Lot, MajorityBase, RequiredMajority, Thresholds, Ties};
use crate::election::{Contest, Entitlement, Headcount};
use crate::entry::Manner;
use crate::ids::Digest;
use crate::ranking::Ranking;

const CARRIED: bool = false;
const REJECTED: bool = true;

fn bylaws(rules: &Value) -> Bylaws {
    from_value(rules.clone()).unwrap()
}

fn no_lot() -> Thresholds {
    Thresholds::default().with_ties(Ties::Fail)
}

fn motion(required: Option<RequiredMajority>) -> Contest {
    let thresholds = required.map_or(no_lot(), |required| no_lot().with_required(required)).as_motion();
    Contest { thresholds, ..Contest::motion("Boat", ["For", "Against"]) }
}

fn board(method: CountMethodId, seats: u16, names: &[&str]) -> Contest {
    Contest { seats, thresholds: no_lot(), ..Contest::new("Board", method, names.iter().copied()) }
}

fn votes_need(bar: &str) -> Value {
    json!({"conditions": [{"measure": "votes", "needs": bar}]})
}

fn labelled(limit: &Value, values: &[&str]) -> Value {
    let candidates: Value = ["A", "B", "C"].iter().zip(values).map(|(name, value)| json!({"name": name, "kind": value})).collect();
    json!({"limits": [limit], "candidates": candidates})
}

/// Twelve members, six in each house. Those who attend are given by weight and house.
fn hall(attendees: impl IntoIterator<Item = (u64, u32)>) -> Hall {
    let attendees: Vec<_> = attendees.into_iter().map(|(weight, house)| Entitlement { weight, audiences: 1 << house }).collect();
    let more: u64 = attendees.iter().map(|member| member.weight - 1).sum();
    let house = |name: &str| (name.to_owned(), Headcount { voters: 6, weight: 6 });
    Hall {
        voters: attendees.clone(),
        attendees,
        has_check_in: true,
        roll: Headcount { voters: 12, weight: 12 + more },
        groups: vec![house("Clergy"), house("Laity")],
        added_since: Headcount::default(),
    }
}

fn present(members: u32) -> Hall {
    hall((0..members).map(|member| (1, member % 2)))
}

fn claim(manner: Manner, hands: Option<Raised>, is_rejected: bool) -> Claim {
    Claim { manner, hands, is_rejected, elected: Vec::new(), eligible: Vec::new() }
}

fn hands(in_favour: u64, against: u64, is_rejected: bool) -> Claim {
    claim(Manner::Hands, Some(Raised::new(in_favour, against, None)), is_rejected)
}

fn judged(contest: &Contest, rules: &Value, hall: &Hall, claim: &Claim) -> Judgement {
    let bylaws = bylaws(rules);
    let question = QuestionRules { bylaws: &bylaws, ..QuestionRules::plain(contest) };
    judge_hands(claim, Rules { question, audience: None }, hall)
}

#[track_caller]
fn assert_refused(judgement: Judgement, words: &str) {
    let Judgement::Contradicts(contradiction) = judgement else { panic!("{judgement:?}") };
    assert!(contradiction.to_string().contains(words), "{contradiction}");
}

#[test]
fn hands_are_held_against_the_base_of_their_majority() {
    let of = |base| motion(Some(RequiredMajority::TWO_THIRDS.of(base)));
    let none = json!({});
    let all = of(MajorityBase::Entitled);
    assert_refused(
        judged(&all, &none, &present(5), &hands(4, 1, CARRIED)),
        "4 of 12 possible votes were for the motion; it needed 8",
    );
    assert_eq!(judged(&all, &none, &present(5), &hands(4, 1, REJECTED)), Judgement::Agrees);
    assert_eq!(judged(&all, &none, &present(9), &hands(8, 1, CARRIED)), Judgement::Agrees);
    assert_refused(judged(&of(MajorityBase::Present), &none, &present(5), &hands(2, 0, CARRIED)), "it needed 4");
    let with_abstentions = of(MajorityBase::WithAbstentions);
    assert_eq!(judged(&with_abstentions, &none, &present(9), &hands(4, 1, CARRIED)), Judgement::Unchecked(Untold::Abstentions));
    let counted = |abstaining| claim(Manner::Hands, Some(Raised::new(4, 1, Some(abstaining))), CARRIED);
    assert_eq!(judged(&with_abstentions, &none, &present(9), &counted(1)), Judgement::Agrees);
    assert_refused(judged(&with_abstentions, &none, &present(9), &counted(2)), "it needed 5");
}

#[test]
fn both_spellings_of_a_majority_judge_alike_and_either_slip_is_refused() {
    let flag = motion(Some(RequiredMajority::TWO_THIRDS));
    for in_favour in 0..=9 {
        for against in 0..=9 - in_favour {
            let is_carried = in_favour > 0 && in_favour >= 2 * against;
            for is_rejected in [CARRIED, REJECTED] {
                let claim = hands(in_favour, against, is_rejected);
                let judgement = judged(&flag, &json!({}), &present(9), &claim);
                assert_eq!(judgement == Judgement::Agrees, is_carried != is_rejected, "{in_favour}:{against}");
                assert!(!matches!(judgement, Judgement::Unchecked(_)));
                assert_eq!(judged(&motion(None), &votes_need("at least 2/3"), &present(9), &claim), judgement);
            }
        }
    }
    assert_eq!(
        judged(&motion(None), &json!({}), &present(10), &hands(8, 2, REJECTED)),
        Judgement::Contradicts(Contradiction::Reached)
    );
}

#[test]
fn without_figures_only_the_attendance_can_contradict() {
    let of_all = motion(Some(RequiredMajority::TWO_THIRDS.of(MajorityBase::Entitled)));
    let two_thirds = motion(Some(RequiredMajority::TWO_THIRDS));
    let judge = |contest: &Contest, members, manner, is_rejected| {
        judged(contest, &json!({}), &present(members), &claim(manner, None, is_rejected))
    };
    for manner in [Manner::Hands, Manner::Unopposed] {
        assert_refused(judge(&of_all, 5, manner, CARRIED), "even if all of them are in favour");
        assert_eq!(judge(&of_all, 8, manner, CARRIED), Judgement::Unchecked(Untold::Figures));
        assert_eq!(judge(&motion(None), 5, manner, CARRIED), Judgement::Agrees);
    }
    assert_eq!(judge(&motion(None), 5, Manner::Hands, REJECTED), Judgement::Agrees);
    assert_eq!(judge(&two_thirds, 9, Manner::Unopposed, CARRIED), Judgement::Agrees);
    assert_eq!(judge(&two_thirds, 9, Manner::Hands, CARRIED), Judgement::Unchecked(Untold::Figures));
    assert_refused(judge(&motion(None), 0, Manner::Hands, CARRIED), "no member is checked in");
}

#[test]
fn a_casting_vote_on_hands_is_one_more_vote() {
    let tie = |hands| claim(Manner::CastingVote, hands, CARRIED);
    for hands in [Some(Raised::new(2, 2, None)), None] {
        assert_eq!(judged(&motion(None), &votes_need("more than 1/2"), &present(4), &tie(hands)), Judgement::Agrees);
        assert_refused(judged(&motion(None), &votes_need("at least 3/4"), &present(4), &tie(hands)), "no tie");
    }
}

#[test]
fn what_the_ledger_cannot_record_needs_a_ballot() {
    let third = motion(Some(RequiredMajority::new(1, 3, Comparison::AtLeast, MajorityBase::Cast).unwrap()));
    for is_rejected in [CARRIED, REJECTED] {
        let judgement = judged(&third, &json!({}), &present(9), &hands(4, 5, is_rejected));
        assert_eq!(judgement, Judgement::Contradicts(Contradiction::NeedsBallot));
    }
    assert_eq!(judged(&third, &json!({}), &present(9), &hands(2, 7, REJECTED)), Judgement::Agrees);
}

#[test]
fn weights_leave_the_outcome_open_only_if_they_could_change_it() {
    let shares = hall([1, 1, 1, 1, 3].map(|weight| (weight, 0)));
    let judge = |claim: Claim| judged(&motion(None), &json!({}), &shares, &claim);
    assert_eq!(judge(hands(4, 1, CARRIED)), Judgement::Agrees);
    assert_eq!(judge(hands(4, 1, REJECTED)), Judgement::Contradicts(Contradiction::Reached));
    for is_rejected in [CARRIED, REJECTED] {
        assert_eq!(judge(hands(3, 2, is_rejected)), Judgement::Unchecked(Untold::Weights));
    }
    assert_eq!(judge(hands(2, 3, CARRIED)), Judgement::Contradicts(Contradiction::NeedsBallot));
}

#[test]
fn each_house_needs_its_own_majority() {
    let each = ["Clergy", "Laity"].map(|house| json!({"measure": "votes", "needs": "more than 1/2", "among": house}));
    let judge = |hall: &Hall, claim: Claim| judged(&motion(None), &json!({"conditions": each}), hall, &claim);
    assert_refused(judge(&hall([(1, 0); 5]), hands(5, 0, CARRIED)), "Laity");
    assert_eq!(judge(&present(10), hands(6, 4, CARRIED)), Judgement::Unchecked(Untold::Groups));
    assert_eq!(judge(&present(10), hands(9, 1, CARRIED)), Judgement::Agrees);
}

#[test]
fn a_quorum_counts_those_in_the_hall_whatever_the_outcome() {
    let turnout = json!({"conditions": [{"measure": "turnout", "needs": "1/2"}]});
    let judge = |members, claim: Claim| judged(&motion(None), &turnout, &present(members), &claim);
    assert_refused(judge(5, hands(1, 4, REJECTED)), "The turnout was 5 of 12");
    assert_eq!(judge(8, hands(4, 1, CARRIED)), Judgement::Unchecked(Untold::Abstentions));
    assert_refused(judge(8, claim(Manner::Hands, Some(Raised::new(4, 1, Some(0))), CARRIED)), "own quorum");
    assert_eq!(judge(8, hands(5, 1, CARRIED)), Judgement::Agrees);
}

#[test]
fn a_meeting_without_check_in_has_only_its_roll() {
    let empty = Hall { has_check_in: false, ..present(0) };
    let two_thirds = motion(Some(RequiredMajority::TWO_THIRDS));
    assert_eq!(judged(&two_thirds, &json!({}), &empty, &hands(6, 3, CARRIED)), Judgement::Unchecked(Untold::Attendance));
    assert_refused(judged(&two_thirds, &json!({}), &empty, &hands(5, 4, CARRIED)), "it needed 6");
    assert_refused(judged(&two_thirds, &json!({}), &empty, &hands(500, 10, CARRIED)), "only 12 members may vote");
    let turnout = json!({"conditions": [{"measure": "turnout", "needs": "1/2"}]});
    assert_eq!(judged(&motion(None), &turnout, &empty, &hands(5, 1, CARRIED)), Judgement::Unchecked(Untold::Attendance));
    let all_counted = claim(Manner::Hands, Some(Raised::new(4, 1, Some(0))), CARRIED);
    assert_refused(judged(&motion(None), &turnout, &empty, &all_counted), "The turnout was 5 of 12");
}

#[test]
fn a_rival_who_holds_another_office_is_no_choice() {
    let contest = board(CountMethodId::Plurality, 1, &["A", "B"]);
    let judge = |eligible: &[u16]| {
        let claim = Claim { elected: vec![1], eligible: eligible.to_vec(), ..claim(Manner::Unopposed, None, CARRIED) };
        judged(&contest, &json!({"one_office": true}), &present(5), &claim)
    };
    assert_eq!(judge(&[1]), Judgement::Agrees);
    assert_eq!(judge(&[0, 1]), Judgement::Unchecked(Untold::Choice));
}

#[test]
fn hands_cannot_set_a_limit_aside() {
    let contest = board(CountMethodId::Approval, 2, &["A", "B", "C"]);
    let elect = |rules: &Value, elected: &[u16], eligible: &[u16]| {
        let claim = Claim { elected: elected.to_vec(), eligible: eligible.to_vec(), ..claim(Manner::Hands, None, CARRIED) };
        judged(&contest, rules, &present(5), &claim)
    };
    let reserved = labelled(&json!({"label": "kind", "value": "woman", "at_least": 1}), &["man", "man", "woman"]);
    assert_refused(elect(&reserved, &[0, 1], &[0, 1, 2]), "the minimum of 1 seat");
    assert_eq!(elect(&reserved, &[0, 2], &[0, 1, 2]), Judgement::Agrees);
    assert_eq!(elect(&reserved, &[0, 1], &[0, 1]), Judgement::Agrees, "she holds another office");
    let cap = labelled(&json!({"label": "kind", "at_most": 1}), &["Acme", "Acme", "Bolt"]);
    assert_refused(elect(&cap, &[0, 1], &[0, 1, 2]), "the only seat that Acme may have");
}

#[test]
fn candidates_are_unopposed_only_if_no_ballot_could_stop_them() {
    let sole = board(CountMethodId::Plurality, 1, &["A"]);
    let pair = board(CountMethodId::ScottishStv, 2, &["A", "B"]);
    let needing = |required| Contest { thresholds: no_lot().with_required(required), ..sole.clone() };
    let cap = |values: &[&str]| labelled(&json!({"label": "kind", "at_most": 1}), values);
    let terms = json!({"named_seats": [{"name": "long", "seats": 1}, {"name": "short", "seats": 1}]});
    let cases = [
        (sole.clone(), json!({}), true),
        (pair.clone(), cap(&["Acme", "Bolt"]), true),
        (needing(RequiredMajority::SIMPLE), json!({}), true),
        (needing(RequiredMajority::ABSOLUTE), json!({}), false),
        (board(CountMethodId::Approval, 2, &["A", "B"]), json!({}), true),
        (board(CountMethodId::Approval, 2, &["A", "B"]), votes_need("more than 1/2"), false),
        (board(CountMethodId::Approval, 2, &["A", "B"]), votes_need("at least 1/20"), false),
        (Contest { method: CountMethodId::Score, max_score: 5, ..needing(RequiredMajority::TWO_THIRDS) }, json!({}), false),
        (board(CountMethodId::Approval, 1, &["A"]), json!({"ballot": "yes-no"}), false),
        (board(CountMethodId::Approval, 2, &["A", "Re-open nominations"]), json!({}), false),
        (board(CountMethodId::Approval, 1, &["A", "B"]), json!({}), false),
        (pair.clone(), cap(&["Acme", "Acme"]), false),
        (pair, terms, false),
        (motion(None), json!({}), false),
    ];
    for (contest, rules, expected) in cases {
        assert_eq!(is_unopposed(&contest, &bylaws(&rules)), expected, "{rules} in {contest:?}");
    }
}

/// Counts so many ballots with these sums, or with these first preferences, by each edition. Both must give the same answer.
fn recounted<T: PartialEq + std::fmt::Debug>(
    contest: &Contest,
    rules: &Value,
    (ballots, sums): (u64, &[u64]),
    ask: impl Fn(&Recount<'_>) -> Option<T>,
) -> Option<T> {
    let rankings: Vec<Ranking> = (0..sums.len() as u16).map(|option| Ranking::strict([option])).collect();
    recounted_with(contest, rules, (ballots, sums), &rankings, ask)
}

/// In a ranked count, each of the `rankings` is cast as often as `sums` says.
fn recounted_with<T: PartialEq + std::fmt::Debug>(
    contest: &Contest,
    rules: &Value,
    (ballots, sums): (u64, &[u64]),
    rankings: &[Ranking],
    ask: impl Fn(&Recount<'_>) -> Option<T>,
) -> Option<T> {
    let bylaws = bylaws(rules);
    let weighted: Vec<_> = rankings.iter().zip(sums.iter().copied()).collect();
    let votes = Figures::of_rankings(contest, &bylaws, &weighted).unwrap_or_else(|| Figures::of_sums(contest, sums, ballots));
    let crowd = Crowd { voted: ballots, present: Some(100), entitled: Some(100), ahead: 0 };
    let figures = Figures { heads: crowd, weight: crowd, ..votes };
    let [first, latest] = [Edition::First, Edition::LATEST].map(|edition| {
        let question = Question {
            edition,
            contest,
            settings: &contest.settings(),
            bylaws: &bylaws,
            is_by_head: false,
            draws_list_ties: false,
            figures: &figures,
            views: &[],
            office_holders: &[],
            decisions: &[],
            lot: Lot { seed: Digest::ZERO, contest: 0 },
        };
        ask(&Recount::of(&question)?)
    });
    assert_eq!(first, latest, "{rules} {sums:?}");
    latest
}

/// Returns the seats and the candidates of the tie that ballots with one mark each leave.
fn tie(contest: &Contest, rules: &Value, sums: &[u64]) -> Option<(u16, String)> {
    let tie = recounted(contest, rules, (sums.iter().sum(), sums), |recount| recount.tie())?;
    Some((tie.seats, tie.candidates.concat()))
}

fn among(seats: u16, names: &str) -> Option<(u16, String)> {
    Some((seats, names.to_owned()))
}

#[test]
fn a_motion_is_tied_only_if_one_more_vote_would_carry_it() {
    let none = json!({});
    let halves = [(motion(None), none.clone()), (motion(Some(RequiredMajority::SIMPLE)), none.clone())];
    for (contest, rules) in halves.into_iter().chain([(motion(None), votes_need("more than 1/2"))]) {
        assert_eq!(tie(&contest, &rules, &[5, 5]), among(0, ""), "{rules}");
        assert_eq!([[5, 6], [6, 5], [0, 0]].map(|votes| tie(&contest, &rules, &votes)), [None, None, None]);
    }
    for majority in [RequiredMajority::TWO_THIRDS, RequiredMajority::ABSOLUTE] {
        assert_eq!(tie(&motion(Some(majority)), &none, &[5, 5]), None, "{majority:?}");
    }
    assert_eq!(tie(&motion(None), &votes_need("at least 2/3"), &[5, 5]), None);
    assert_eq!(tie(&motion(None), &json!({"conditions": [{"measure": "turnout", "needs": 11}]}), &[5, 5]), None, "no quorum");
}

#[test]
fn candidates_are_tied_only_for_a_seat_that_stays_open() {
    let plurality = |seats, thresholds, votes: [u64; 3]| {
        tie(&Contest { thresholds, ..board(CountMethodId::Plurality, seats, &["A", "B", "C"]) }, &json!({}), &votes)
    };
    assert_eq!(plurality(1, no_lot(), [4, 1, 4]), among(1, "AC"));
    assert_eq!(plurality(2, no_lot(), [9, 4, 4]), among(1, "BC"));
    assert_eq!(plurality(2, no_lot(), [4, 4, 4]), among(2, "ABC"));
    assert_eq!(plurality(1, no_lot().with_reopen(2), [4, 4, 1]), among(1, "AB"));
    assert_eq!(plurality(1, no_lot(), [9, 4, 4]), None);
    assert_eq!(plurality(1, Thresholds::default(), [4, 1, 4]), None, "a lot has decided");
    let majority = Thresholds::default().with_required(RequiredMajority::SIMPLE);
    assert_eq!(plurality(1, majority, [5, 5, 0]), among(1, "AB"));
    assert_eq!(plurality(1, majority, [5, 5, 2]), None, "it needs a run-off");
}

#[test]
fn a_casting_vote_elects_no_answer() {
    let asked = |names: [&str; 3], votes: [u64; 3]| tie(&board(CountMethodId::Plurality, 1, &names), &json!({}), &votes);
    assert_eq!(asked(["No", "Abstain", "Yes"], [4, 1, 4]), among(0, ""), "it carries or rejects");
    assert_eq!(asked(["A", "None of the above", "Abstain"], [4, 4, 1]), among(1, "A"));
    assert_eq!(asked(["A", "None of the above", "Abstain"], [1, 4, 4]), None);
}

#[test]
fn a_ranked_count_is_tied_only_if_a_seat_depends_on_it() {
    let contest = board(CountMethodId::InstantRunoff, 1, &["A", "B", "C"]);
    assert_eq!(tie(&contest, &json!({}), &[4, 4, 1]), among(1, "AB"));
    assert_eq!(tie(&contest, &json!({}), &[4, 3, 3]), None);
}

#[test]
fn the_chair_can_elect_each_of_those_who_are_tied_before_a_transfer() {
    let contest = board(CountMethodId::InstantRunoff, 1, &["A", "B", "C"]);
    let circle = [[0, 2], [1, 0], [2, 1]].map(Ranking::strict);
    let tie = recounted_with(&contest, &json!({}), (3, &[1, 1, 1]), &circle, |recount| recount.tie()).unwrap();
    assert_eq!(tie.candidates.concat(), "ABC");
    for named in 0..3 {
        let winner = |recount: &Recount<'_>| Some(recount.choose(&[named])?.holders[0].option);
        assert_eq!(recounted_with(&contest, &json!({}), (3, &[1, 1, 1]), &circle, winner), Some(named));
    }
}

#[test]
fn the_chair_cannot_give_a_seat_to_somebody_who_is_tied_only_for_a_later_one() {
    let contest = board(CountMethodId::Approval, 3, &["A", "B", "C", "D"]);
    let seats = ["long", "middle", "short"].map(|name| json!({"name": name, "seats": 1}));
    let terms = json!({"named_seats": seats});
    let is_accepted = |named: &[u16]| recounted(&contest, &terms, (2, &[2, 2, 1, 1]), |it| it.choose(named).map(drop)).is_some();
    assert!(is_accepted(&[1, 0, 3]));
    assert!(!is_accepted(&[2, 0, 1]));
}

#[test]
fn the_chair_decides_ties_under_limits_but_cannot_break_one() {
    let contest = board(CountMethodId::Approval, 2, &["A", "B", "C"]);
    let cap = labelled(&json!({"label": "kind", "at_most": 1}), &["Acme", "Acme", "Bolt"]);
    let reserved = labelled(&json!({"label": "kind", "value": "woman", "at_least": 1}), &["man", "man", "woman"]);
    for rules in [cap, reserved] {
        assert_eq!(tie(&contest, &rules, &[3, 3, 1]), among(1, "AB"), "{rules}");
        let seated = |named: &[u16]| {
            let options =
                |recount: &Recount<'_>| Some(recount.choose(named)?.holders.iter().map(|it| it.option).collect::<Vec<_>>());
            recounted(&contest, &rules, (4, &[3, 3, 1]), options)
        };
        assert_eq!(seated(&[1]), Some(vec![1, 2]));
        assert_eq!(seated(&[0, 1]), None);
    }
}

#[test]
fn the_chair_names_those_who_are_tied_for_named_seats_in_their_order() {
    let contest = board(CountMethodId::Approval, 2, &["A", "B", "C"]);
    let terms = json!({"named_seats": [{"name": "long", "seats": 1}, {"name": "short", "seats": 1}]});
    let tie = recounted(&contest, &terms, (3, &[3, 3, 0]), |recount| recount.tie()).unwrap();
    assert_eq!((tie.candidates.concat(), tie.seats, tie.seat_names.join(" ")), ("AB".to_owned(), 2, "long short".to_owned()));
    let holders = recounted(&contest, &terms, (3, &[3, 3, 0]), |recount| Some(recount.choose(&[1, 0])?.holders)).unwrap();
    let seats: Vec<_> = holders.iter().map(|holder| (holder.option, holder.seat.as_deref())).collect();
    assert_eq!(seats, [(1, Some("long")), (0, Some("short"))]);
}

#[test]
fn as_many_noes_as_ayes_are_a_tie_for_a_sole_candidate() {
    let rules =
        json!({"ballot": "yes-no", "conditions": [{"measure": "votes", "needs": "more than 1/2", "of": "for-and-against"}]});
    let contest = board(CountMethodId::Approval, 1, &["A"]);
    assert_eq!(tie(&contest, &rules, &[2, 2]), among(1, "A"));
    assert_eq!(tie(&contest, &rules, &[2, 3]), None);
}
