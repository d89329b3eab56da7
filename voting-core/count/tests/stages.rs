//! The parts of the count that the elections of the laws do not reach.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use voting_count::bylaws::Bylaws;
use voting_count::internal::{Counted, Crowd, Figures, TieOutlook};
use voting_count::ranking::Ranking;
use voting_count::{
    Amount, BallotBox, Comparison, Contest, Count, CountMethodId, Decision, Digest, Edition, MajorityBase, QuorumOf,
    RequiredMajority, Rules, Seed, Thresholds, TiePurpose, Ties,
};

use crate::elections::{NONE, a_woman, ask, ballots, bylaws, count, findings, labelled, rules};
use CountMethodId::{Approval, Borda, Dhondt, InstantRunoff, Plurality, Schulze, Score, ScottishStv, WigmStv};

fn without_bob(method: CountMethodId) -> Contest {
    Contest { withdrawn: vec![1], ..Contest::new("Chair", method, ["Ada", "Bob", "Cyd"]) }
}

#[test]
fn sums_show_an_emptied_ballot_only_if_it_has_one_mark() {
    let read = |contest: &Contest| {
        let figures = Figures::of_sums(contest, &[4, 2, 1], 7);
        (figures.valid, figures.emptied, figures.sums)
    };
    assert_eq!(read(&without_bob(Plurality)), (5, 2, vec![4, 0, 1]));
    assert_eq!(read(&Contest { max: 2, ..without_bob(Approval) }), (7, 0, vec![4, 0, 1]));
    assert_eq!(read(&Contest { max: 1, ..without_bob(Score) }), (7, 0, vec![4, 0, 1]));
}

#[test]
fn rankings_give_first_preferences_and_emptied_ballots() {
    let [ada, bob, cyd] = [vec![0], vec![1], vec![1, 2]].map(Ranking::strict);
    let equal = Ranking::from_tiers([[0, 2]]);
    let rankings = [(&ada, 4), (&bob, 2), (&cyd, 1), (&equal, 3)];
    let read = |measure: &str| {
        let bylaws = bylaws(json!({"conditions": [{"measure": measure, "needs": 1}]}));
        let figures = Figures::of_rankings(&without_bob(InstantRunoff), &bylaws, &rankings).unwrap();
        (figures.valid, figures.emptied, figures.invalid, figures.sums)
    };
    assert_eq!(read("valid-ballots"), (5, 2, 3, vec![4, 0, 1]));
    assert_eq!(read("turnout"), (5, 0, 3, vec![4, 0, 1]), "nothing asks for the emptied ballots");
    assert!(Figures::of_rankings(&without_bob(Plurality), Bylaws::none(), &rankings).is_none());
}

fn office_holders(contest: &Contest, bylaws: &Bylaws, sums: &[u64]) -> Vec<String> {
    let figures = Figures::of_sums(contest, sums, sums.iter().sum());
    let holders = ask(contest, bylaws, &figures, |question| question.new_office_holders(&question.count()));
    holders.into_iter().map(|holder| holder.person).collect()
}

#[test]
fn only_people_hold_an_office() {
    let board = Contest { seats: 3, ..Contest::new("Board", Plurality, ["Ada", "Abstain", "None of the above", "Bob"]) };
    assert_eq!(office_holders(&board, Bylaws::none(), &[4, 3, 2, 1]), ["Ada"]);
    assert_eq!(office_holders(&board, &bylaws(json!({"substitutes": 1})), &[4, 3, 2, 1]), ["Ada"]);
    let council = Contest::new("Council", Dhondt, ["Red", "Blue"]);
    assert!(office_holders(&council, Bylaws::none(), &[2, 1]).is_empty());
    let closed = bylaws(json!({"lists": {}, "candidates": labelled("list", "Ann:Red Bea:Blue")}));
    assert_eq!(office_holders(&council, &closed, &[2, 1]), ["Ann"]);
}

#[test]
fn each_quota_is_rounded_in_its_own_way() {
    let quota = |name: &str, red: u64, seats: u16| {
        let ballots = ballots("Red Blue", &[(red, "Red"), (1, "Blue")]);
        let count = count(&ballots, &rules(Dhondt, seats), &json!({"method": "largest-remainder", "quota": name}));
        findings(&count).quota.unwrap().to_string()
    };
    assert_eq!([quota("hare", 40, 3), quota("hare", 41, 3)], ["13.66", "14"]);
    assert_eq!([quota("droop", 42, 3), quota("droop", 43, 3)], ["11", "12"]);
    let rounded = |red, seats| quota("hagenbach-bischoff", red, seats);
    assert_eq!([rounded(40, 3), rounded(41, 3), rounded(35, 4), rounded(36, 4), rounded(37, 4)], ["10", "11", "7", "7", "8"]);
    assert_eq!(rounded(2, 9), "1");
}

fn outlook(ballots: &BallotBox, rules: &Rules, mut document: Value) -> TieOutlook {
    document["ties"] = json!(["person"]);
    ballots.tie_outlook(rules, &bylaws(document), &[]).unwrap().unwrap()
}

fn tied(outlook: &TieOutlook) -> Vec<(&str, u128)> {
    let votes = |figure: Amount| figure.to_string().split('.').next().unwrap().parse().unwrap();
    outlook.contenders.iter().map(|contender| (contender.name.as_str(), votes(contender.figure))).collect()
}

#[test]
fn a_tie_shows_the_votes_at_which_it_arose() {
    let after_a_transfer = ballots("Ada Bob Cyd Dan", &[(5, "Ada"), (3, "Bob"), (2, "Cyd"), (1, "Dan Cyd")]);
    assert_eq!(tied(&outlook(&after_a_transfer, &rules(InstantRunoff, 1), json!({}))), [("Bob", 3), ("Cyd", 3)]);

    // Both have since passed their surpluses on, and stand at the quota.
    let terms = json!({"named_seats": [{"name": "long", "seats": 1}, {"name": "short", "seats": 2}]});
    let elected = ballots("Ada Bob Cyd Dan Eve", &[(9, "Ada Cyd"), (9, "Bob Dan"), (2, "Cyd"), (1, "Dan"), (2, "Eve Cyd")]);
    let mut decisions = Vec::new();
    let mut document = terms;
    document["ties"] = json!(["person"]);
    let named = loop {
        let open = elected.tie_outlook(&rules(ScottishStv, 3), &bylaws(document.clone()), &decisions).unwrap().unwrap();
        if open.tie.purpose == TiePurpose::Election {
            break open;
        }
        decisions.push(open.tie.decide(vec![open.tie.among[0]], "The chair"));
    };
    assert_eq!(tied(&named), [("Ada", 9), ("Bob", 9)]);

    // Both have since been excluded, in one round.
    let mut reserved = a_woman("Bea:f Cyd:f");
    reserved["stv_limits"] = "move-up".into();
    reserved["method"] = "ers97".into();
    let excluded = ballots("Ada Bob Bea Cyd", &[(10, "Ada"), (9, "Bob"), (1, "Bea"), (1, "Cyd")]);
    assert_eq!(tied(&outlook(&excluded, &rules(WigmStv, 1), reserved)), [("Bea", 1), ("Cyd", 1)]);
}

#[test]
fn a_tie_on_a_list_shows_its_peoples_own_votes() {
    let ballots = ballots("Ada Bob Cyd", &[(1, "Ada"), (3, "Bob"), (3, "Cyd")]);
    let people = labelled("list", "Ada:Blue Bob:Red Cyd:Red");
    let open = json!({"ballot": "people", "method": "dhondt", "lists": {"order": "votes"}, "candidates": people});
    assert_eq!(tied(&outlook(&ballots, &rules(Plurality, 1), open)), [("Bob", 3), ("Cyd", 3)]);
}

fn numbered(number: usize) -> Vec<String> {
    (0..number).map(|number| format!("P{number}")).collect()
}

#[test]
fn up_to_twenty_choices_are_counted_ahead() {
    let choices = |tied: usize, seats: u16| {
        let names = numbered(tied).join(" ");
        outlook(&ballots(&names, &[(1, &names)]), &rules(Approval, seats), json!({})).choices.len()
    };
    assert_eq!([choices(4, 2), choices(6, 3), choices(20, 1), choices(21, 1)], [6, 20, 20, 0]);
}

#[test]
fn the_ways_to_end_a_tie_are_tried_for_rankings_of_up_to_twenty_options() {
    let decision = |options: usize| {
        let names = numbered(options);
        let mut ballots = BallotBox::new(names.clone());
        // Only the two weakest are tied, and the strongest has no majority until they are gone.
        for (votes, name) in (0..).zip(&names) {
            ballots.add_ranking(votes.max(1), [name.as_str()]).unwrap();
        }
        ballots.count(&Rules { ties: Some(Ties::Fail), ..rules(InstantRunoff, 1) }).unwrap().decision()
    };
    assert_eq!([decision(20), decision(21)], [Decision::Elected, Decision::Tied]);
}

#[test]
fn ballots_are_counted_again_at_most_ten_times() {
    // Each count gives all open seats to the strongest firm that is left, and the cap allows it one.
    let firms: Vec<usize> = (1..=13).rev().flat_map(|open| std::iter::repeat_n(open, open)).collect();
    let names = numbered(firms.len());
    let mut ballots = BallotBox::new(names.clone());
    for (at, name) in (0..).zip(&names) {
        ballots.add_ranking(200 - at, [name.as_str()]).unwrap();
    }
    let people: Vec<Value> = names.iter().zip(firms).map(|(name, firm)| json!({"name": name, "firm": firm.to_string()})).collect();
    let capped = json!({"limits": [{"label": "firm", "at_most": 1}], "stv_limits": "recount", "candidates": people});
    let count = count(&ballots, &rules(ScottishStv, 13), &capped);
    assert_eq!((count.elected().len(), count.working.earlier.len()), (13, 10));
}

#[test]
fn none_of_the_above_competes_only_for_a_seat_that_no_minimum_needs() {
    let person = |name: &str, firm: &str, sex: &str| json!({"name": name, "firm": firm, "sex": sex});
    let elected = |women: [&str; 3], seats: u16| {
        let people = [
            person("Ada", "a", women[0]),
            person("Bob", "a", "m"),
            person("Al", "a", "m"),
            person("Cyd", "c", women[1]),
            person("Dee", "d", women[2]),
        ];
        let ballots = ballots("None Ada Bob Al Cyd Dee", &[(5, "Ada"), (4, "Bob"), (3, "Al"), (2, "Cyd"), (2, "Dee"), (2, NONE)]);
        let limits = json!([{"label": "firm", "at_most": 1}, {"label": "sex", "value": "f", "at_least": 1}]);
        count(&ballots, &rules(Plurality, seats), &json!({"limits": limits, "ties": ["listed"], "candidates": people}))
            .elected()
            .join(" ")
    };
    assert_eq!(elected(["f", "m", "m"], 2), "Ada");
    assert_eq!(elected(["m", "m", "f"], 2), "Ada Dee");
    assert_eq!(elected(["m", "m", "f"], 3), "Ada Dee");
}

#[test]
fn equal_ranks_give_nobody_a_first_preference() {
    let equal = Ranking::from_tiers([[0, 2]]);
    let figures = Figures::of_rankings(&without_bob(Schulze), Bylaws::none(), &[(&equal, 3)]).unwrap();
    assert_eq!((figures.valid, figures.sums), (3, vec![0, 0, 0]));
}

/// Two voters of ten have voted, with 60 of the 100 shares.
fn of_shareholders(contest: &Contest, sums: &[u64]) -> Figures {
    let crowd = |voted, roll| Crowd { voted, present: Some(roll), entitled: Some(roll), ahead: 0 };
    Figures { heads: crowd(2, 10), weight: crowd(60, 100), ..Figures::of_sums(contest, sums, 60) }
}

#[test]
fn each_condition_is_measured_in_its_own_unit() {
    let measured = |contest: &Contest, condition: Value| {
        let bylaws = bylaws(json!({"conditions": [condition]}));
        let counted = ask(contest, &bylaws, &of_shareholders(contest, &[40, 20]), |question| question.count());
        let check = &counted.findings.unwrap().conditions[0].checks[0];
        (check.figure, check.base.unwrap())
    };
    let chair = Contest::new("Chair", Plurality, ["Ada", "Bob"]);
    assert_eq!(measured(&chair, json!({"measure": "turnout", "needs": "1/2"})), (2, 10));
    assert_eq!(measured(&chair, json!({"measure": "turnout", "needs": "1/2", "by": "weight"})), (60, 100));
    let scored = Contest { max_score: 5, ..Contest::new("Chair", Score, ["Ada", "Bob"]) };
    assert_eq!(measured(&scored, json!({"measure": "votes", "needs": "1/2", "of": "entitled"})), (40, 500));
    assert_eq!(measured(&scored, json!({"measure": "turnout", "needs": "1/2"})), (2, 10));
}

#[test]
fn a_verdict_gives_the_turnout_in_the_unit_of_the_quorum() {
    let turnout = |of: QuorumOf| {
        let thresholds = Thresholds::default().with_required(RequiredMajority::SIMPLE).with_quorum_of(of);
        let contest = Contest { thresholds, ..Contest::new("Chair", Plurality, ["Ada", "Bob"]) };
        ask(&contest, Bylaws::none(), &of_shareholders(&contest, &[40, 20]), |question| question.count()).verdict.unwrap().ballots
    };
    assert_eq!([turnout(QuorumOf::default()), turnout(QuorumOf::Weight)], [2, 60]);
}

fn motion(numerator: u16, denominator: u16) -> Rules {
    let required = RequiredMajority::new(numerator, denominator, Comparison::AtLeast, MajorityBase::Cast).unwrap();
    Rules { thresholds: Thresholds::default().with_required(required).as_motion(), ..rules(Plurality, 1) }
}

fn sides(ayes: u64, noes: u64) -> BallotBox {
    ballots("For Against", &[(ayes, "For"), (noes, "Against")])
}

#[test]
fn a_motion_that_a_minority_may_carry_comes_first() {
    let outcome = sides(2, 3).count(&motion(1, 3)).unwrap().outcome;
    assert_eq!((outcome.seats, outcome.order), (vec![1, 0], vec![0, 1]));
}

#[test]
fn against_wins_only_if_it_is_ahead_and_has_the_majority() {
    assert_eq!(sides(1, 4).count(&motion(2, 3)).unwrap().outcome.seats, [0, 1]);
    assert_eq!(sides(2, 3).count(&motion(2, 3)).unwrap().outcome.seats, [0, 0]);
    let needs_five = json!({"conditions": [{"measure": "votes", "needs": 5}]});
    assert_eq!(count(&sides(2, 2), &motion(1, 3), &needs_five).outcome.seats, [0, 0]);
}

#[test]
fn a_person_decides_only_what_the_earlier_steps_leave_open() {
    let ballots = ballots("Ada Bob Cyd", &[(1, "Ada Bob Cyd")]);
    let by_age = json!({"ties": [{"lowest": "born"}, "person"], "candidates": labelled("born", "Ada:1950 Bob:1960 Cyd:1960")});
    let count = count(&ballots, &rules(Approval, 2), &by_age);
    let tie = findings(&count).open_tie.as_ref().unwrap();
    assert_eq!((count.elected(), &tie.among, tie.places), (vec!["Ada"], &vec![1, 2], 1));
}

#[test]
fn an_abstention_that_is_level_with_a_person_is_tied_with_them() {
    let fails = Rules { ties: Some(Ties::Fail), ..rules(Plurality, 1) };
    assert_eq!(ballots("Ada Abstain", &[(3, "Ada"), (3, "Abstain")]).count(&fails).unwrap().decision(), Decision::Tied);
}

#[test]
fn victories_head_to_head_can_break_a_tie() {
    let steps = json!({"ties": ["beats-more", "fail"]});
    let level_on_points = ballots("Ada Bob Cyd", &[(2, "Bob Ada Cyd"), (1, "Ada Cyd Bob")]);
    assert_eq!(count(&level_on_points, &rules(Borda, 1), &steps).elected(), ["Bob"]);
    let level_on_votes = ballots("Ada Bob Cyd", &[(3, "Ada Cyd"), (2, "Bob Cyd"), (2, "Cyd Bob")]);
    let count = count(&level_on_votes, &rules(InstantRunoff, 1), &steps);
    assert_eq!((count.elected(), &findings(&count).ties[0].picked), (vec!["Cyd"], &vec![1]));
}

#[test]
fn a_file_can_have_lots_drawn_between_lists_with_different_votes() {
    let ballots = ballots("Red Blue", &[(4, "Red"), (2, "Blue")]);
    let seats_of_blue = |ties: Option<Ties>| {
        let count = |seed: u8| ballots.count(&Rules { ties, seed: Seed::Given(Digest([seed; 32])), ..rules(Dhondt, 2) }).unwrap();
        (0..20).map(|seed| count(seed).outcome.seats[1]).collect::<BTreeSet<u16>>()
    };
    assert_eq!([seats_of_blue(None), seats_of_blue(Some(Ties::Lot))], [[0].into(), [0, 1].into()]);
}

#[test]
fn the_ties_of_a_repeated_count_are_certified_since_the_second_edition() {
    let ballots = ballots("Ada Bob Cyd Dan", &[(3, "Ada"), (3, "Bob"), (2, "Cyd"), (2, "Dan")]);
    let people = labelled("firm", "Ada:a Bob:a Cyd:c Dan:d");
    let capped = json!({"limits": [{"label": "firm", "at_most": 1}], "stv_limits": "recount", "candidates": people});
    let count = count(&ballots, &rules(ScottishStv, 2), &capped);
    let earlier = count.working.earlier[0].outcome.ties.len();
    let last = count.outcome.ties.len();
    let counted = Counted { outcome: count.outcome, working: count.working, ..Counted::default() };
    assert!(earlier > 0 && last > 0);
    assert_eq!([Edition::First, Edition::Second].map(|edition| counted.certified_ties(edition).count()), [last, earlier + last]);
}

#[test]
fn a_tie_between_copies_of_reopening_is_not_reported() {
    let ballots = ballots("Ada Bob Cyd Dan RON", &[(3, "Ada"), (4, "Bob"), (5, "Cyd"), (2, "Dan"), (1, "RON")]);
    let rules = Rules { thresholds: Thresholds::default().with_reopen(4), ..rules(ScottishStv, 3) };
    let count = count(&ballots, &rules, &json!({"substitutes": 1}));
    assert_eq!((count.elected().len(), findings(&count).ties.len()), (3, 0));
}

#[test]
fn a_minimum_for_each_value_that_is_met_keeps_no_seat_vacant() {
    let ballots = ballots("Ada Bob Cyd", &[(3, "Ada"), (2, "Bob"), (1, "Cyd")]);
    let people = labelled("region", "Ada:north Bob:north Cyd:south");
    let regions = json!({"limits": [{"label": "region", "at_least": 1, "if_too_few": "vacant"}], "candidates": people});
    assert_eq!(count(&ballots, &rules(Plurality, 3), &regions).elected(), ["Ada", "Bob", "Cyd"]);
}

#[test]
fn a_list_with_strike_outs_competes_with_its_ballots() {
    let ballots = ballots("Ada Bob Cyd Dan", &[(3, "Ada Bob"), (2, "Bob"), (3, "Cyd Dan"), (1, "Cyd")]);
    let people = labelled("list", "Ada:Red Bob:Red Cyd:Blue Dan:Blue");
    let lists = json!({"order": "demote", "bar": "2/5"});
    let struck = json!({"ballot": "strike-outs", "method": "dhondt", "lists": lists, "candidates": people});
    let count = count(&ballots, &rules(Approval, 1), &struck);
    assert_eq!(findings(&count).lists.iter().map(|list| list.votes).collect::<Vec<_>>(), [5, 4]);
    assert_eq!(count.elected(), ["Bob"]);
}

/// Open lists that must seat so many women. Each person is `name:list:sex`.
fn with_women(at_least: u16, people: &str) -> Value {
    let person = |person: &str| {
        let parts: Vec<&str> = person.split(':').collect();
        json!({"name": parts[0], "list": parts[1], "sex": parts[2]})
    };
    json!({
        "ballot": "people",
        "method": "dhondt",
        "lists": {"order": "votes"},
        "limits": [{"label": "sex", "value": "f", "at_least": at_least}],
        "ties": ["fail"],
        "candidates": people.split(' ').map(person).collect::<Value>(),
    })
}

#[test]
fn the_weakest_seat_does_not_give_way_if_a_woman_has_it() {
    let ballots = ballots("Al Ann Bea Bev", &[(3, "Al"), (2, "Bea")]);
    let bylaws = with_women(2, "Al:Red:m Ann:Red:f Bea:Blue:f Bev:Blue:f");
    assert_eq!(count(&ballots, &rules(Plurality, 2), &bylaws).elected(), ["Ann", "Bea"]);
}

#[test]
fn equal_votes_are_no_tie_if_both_give_way() {
    let ballots = ballots("Al Art Ann Amy", &[(5, "Al"), (5, "Art"), (2, "Ann"), (1, "Amy")]);
    let count = count(&ballots, &rules(Plurality, 2), &with_women(2, "Al:Red:m Art:Red:m Ann:Red:f Amy:Red:f"));
    assert_eq!((count.elected().len(), findings(&count).ties.len()), (2, 0));
}

#[test]
fn somebody_who_gives_way_has_no_seat_while_his_successors_are_tied() {
    // There are too many of them for every way to be tried.
    let women = numbered(70);
    let ballots = ballots(&format!("Al {}", women.join(" ")), &[(5, "Al")]);
    let bylaws = with_women(1, &format!("Al:Red:m {}:Red:f", women.join(":Red:f ")));
    assert_eq!(count(&ballots, &rules(Plurality, 1), &bylaws).decision(), Decision::Tied);
}

/// A draft with such a minimum is refused, but a ledger accepts it.
#[test]
fn a_minimum_above_the_number_of_seats_leaves_no_filled_seat_vacant() {
    let limit = json!({"label": "sex", "value": "f", "at_least": 2, "if_too_few": "vacant"});
    let people = json!({"limits": [limit], "candidates": [{"name": "Ann", "list": "Red", "sex": "f"}]});
    let mut lists = people.clone();
    lists["lists"] = json!({});
    let board = Contest::new("Board", Plurality, ["Ann", "Bob"]);
    let council = Contest::new("Council", Dhondt, ["Red", "Blue"]);
    for (contest, document) in [(board, people), (council, lists)] {
        let figures = Figures::of_sums(&contest, &[2, 1], 3);
        let found = ask(&contest, &bylaws(document), &figures, |question| question.count()).findings.unwrap();
        assert_eq!((found.seated.len(), found.shortfalls[0].missing, found.shortfalls[0].leaves_vacant), (1, 1, false));
    }
}

/// A cap on firms frees two of three seats, and Cyd and Dee have these votes beside two for "None of the above".
fn with_two_freed_seats(votes_of_dee: u64, firm_of_dee: &str) -> Count {
    let cast = [(5, "Ada"), (4, "Bob"), (3, "Al"), (2, NONE), (2, "Cyd"), (votes_of_dee, "Dee")];
    let people = labelled("firm", &format!("Ada:a Bob:a Al:a Cyd:c Dee:{firm_of_dee}"));
    let capped = json!({"limits": [{"label": "firm", "at_most": 1}], "ties": ["listed"], "candidates": people});
    count(&ballots("None Ada Bob Al Cyd Dee", &cast), &rules(Plurality, 3), &capped)
}

#[test]
fn none_of_the_above_wins_a_tie_for_freed_seats_only_once() {
    assert_eq!(with_two_freed_seats(2, "c").elected(), ["Ada", "Cyd"]);
}

#[test]
fn those_below_none_of_the_above_are_named_when_a_freed_seat_stays_vacant() {
    let count = with_two_freed_seats(1, "d");
    assert_eq!((count.elected(), &count.working.rejected), (vec!["Ada", "Cyd"], &vec![5]));
}
