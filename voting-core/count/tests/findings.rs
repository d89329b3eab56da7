//! Elections that the first edition gets wrong, with their right results.

use serde_json::{Value, json};
use voting_count::bylaws::{Bylaws, TieStep};
use voting_count::findings::Findings;
use voting_count::internal::{Figures, Question};
use voting_count::{BallotBox, Contest, CountMethodId, Decision, Digest, Edition, Role, Rules, Seed, Thresholds, Ties};

use crate::elections::{NONE, a_woman, ask, ballots, count, explanation, findings, labelled, rules};
use CountMethodId::{Approval, Dhondt, InstantRunoff, Plurality, Schulze, ScottishStv, WigmStv};

/// The winners under the first edition, and under the latest.
fn before_and_now(ballots: &BallotBox, rules: &Rules, bylaws: &Value) -> [String; 2] {
    [Edition::First, Edition::LATEST].map(|edition| {
        let mut ballots = ballots.clone();
        ballots.edition = edition;
        let count = count(&ballots, rules, bylaws);
        let mut winners = count.elected();
        winners.sort_unstable();
        winners.join(", ")
    })
}

#[test]
fn options_have_roles_whatever_their_order() {
    use Role::{Against, Answer, For, List, NoneOfThese, Person};
    assert_eq!(Role::of_names(["No", "Maybe", "Yes", "None of these"]), [Against, Answer, For, Answer]);
    assert_eq!(Role::of_names(["Aucune dette nouvelle", "Aucun d’entre eux"]), [Person, NoneOfThese]);
    assert_eq!(Role::of_names(["Ada", "Si", "Abstain", "Aucun des candidats"]), [Person, Answer, Answer, NoneOfThese]);
    assert_eq!(Role::of_names(["Nein", "Enthaltung"]), [Against, Answer]);
    assert_eq!(Contest::new("", Dhondt, ["Red", "No"]).roles(Bylaws::none()), [List, List]);
    let debian = serde_json::from_value(json!({"conditions": [{"measure": "above-default", "needs": 1}]})).unwrap();
    assert_eq!(Contest::new("", Schulze, ["Ada", "Further discussion"]).roles(&debian), [Person, Answer]);
}

#[test]
fn none_of_the_above_gives_way_to_no_minimum() {
    let ballots = ballots("Ada Bob None", &[(4, NONE), (1, "Ada")]);
    assert_eq!(before_and_now(&ballots, &rules(Plurality, 1), &a_woman("Ada:f")), ["Ada", "None of the above"]);
    let told = explanation(&count(&ballots, &rules(Plurality, 1), &a_woman("Ada:f")));
    assert!(told.ends_with("A limit cannot seat anyone whom the voters put below “None of the above”: Ada."), "{told}");
}

#[test]
fn a_seat_that_a_maximum_frees_is_tied_with_none_of_the_above() {
    let ballots = ballots("Ada Bob Cyd None", &[(5, "Ada"), (4, "Bob"), (2, "Cyd"), (2, NONE)]);
    let mut bylaws = json!({"limits": [{"label": "firm", "at_most": 1}], "candidates": labelled("firm", "Ada:a Bob:a Cyd:c")});
    bylaws["ties"] = json!(["person"]);
    let open = count(&ballots, &rules(Plurality, 2), &bylaws);
    assert_eq!((open.elected(), &findings(&open).open_tie.as_ref().unwrap().among), (vec!["Ada"], &vec![2, 3]));
    let decided = |picked| {
        let decision = findings(&open).open_tie.as_ref().unwrap().decide(vec![picked], "The chair");
        ballots.count_under(&rules(Plurality, 2), &serde_json::from_value(bylaws.clone()).unwrap(), &[decision]).unwrap()
    };
    assert_eq!(decided(2).elected(), ["Ada", "Cyd"]);
    assert_eq!((decided(3).elected(), findings(&decided(3)).vacant), (vec!["Ada"], 1));

    // A minimum that needs her settles the tie.
    bylaws["limits"].as_array_mut().unwrap().push(json!({"label": "firm", "value": "c", "at_least": 1}));
    assert_eq!(count(&ballots, &rules(Plurality, 2), &bylaws).elected(), ["Ada", "Cyd"]);
}

#[test]
fn a_seat_that_a_maximum_leaves_vacant_is_explained() {
    let ballots = ballots("Ada Bob Cyd None", &[(5, "Ada"), (4, "Bob"), (1, "Cyd"), (2, NONE)]);
    let bylaws = json!({"limits": [{"label": "firm", "at_most": 1}], "candidates": labelled("firm", "Ada:a Bob:a Cyd:c")});
    let told = explanation(&count(&ballots, &rules(Plurality, 2), &bylaws));
    assert!(told.ends_with("A limit cannot seat anyone whom the voters put below “None of the above”: Cyd."), "{told}");
}

#[test]
fn a_recount_names_everybody_whom_it_leaves_out() {
    let ballots = ballots("Ada Bob Cyd Dan", &[(5, "Ada"), (4, "Bob Cyd"), (2, "Cyd"), (1, "Dan")]);
    let people = labelled("firm", "Ada:a Bob:a Cyd:a");
    let bylaws = json!({"limits": [{"label": "firm", "at_most": 1}], "stv_limits": "recount", "candidates": people});
    let told = explanation(&count(&ballots, &rules(ScottishStv, 2), &bylaws));
    assert!(told.contains("The last count left out everyone who could no longer win: Bob and Cyd."), "{told}");
}

#[test]
fn an_abstention_gets_no_named_seat() {
    let ballots = ballots("Ada Bob Abstain", &[(5, "Ada"), (4, "Abstain"), (1, "Bob")]);
    let bylaws = json!({"named_seats": [{"name": "chair", "seats": 1}, {"name": "deputy", "seats": 1}]});
    assert_eq!(explanation(&count(&ballots, &rules(Plurality, 2), &bylaws)), "The seat “chair” goes to Ada.");
}

#[test]
fn a_tie_on_a_list_is_not_put_down_to_its_peoples_votes() {
    let ballots = ballots("Ada Bob Cyd", &[(2, "Ada"), (2, "Bob"), (1, "Cyd")]);
    let people = labelled("list", "Ada:Red Bob:Red Cyd:Blue");
    let bylaws =
        json!({"ballot": "people", "method": "dhondt", "lists": {"order": "votes"}, "ties": ["person"], "candidates": people});
    let open = count(&ballots, &rules(Plurality, 1), &bylaws);
    let tie = findings(&open).open_tie.as_ref().unwrap();
    let decision = tie.decide(vec![tie.among[1]], "The chair");
    let decided = ballots.count_under(&rules(Plurality, 1), &serde_json::from_value(bylaws).unwrap(), &[decision]).unwrap();
    let told = explanation(&decided);
    assert!(told.contains("Red won 1 seat with 4 votes: Bob.") && !told.contains("changed the order"), "{told}");
}

#[test]
fn nobody_behind_none_of_the_above_gets_one_of_several_seats() {
    let ballots = ballots("Ada Bob None", &[(5, "Ada"), (4, NONE), (1, "Bob")]);
    assert_eq!(
        before_and_now(&ballots, &rules(Plurality, 3), &json!({})),
        ["Ada, Bob, None of the above", "Ada, None of the above"]
    );
    assert_eq!(ballots.count(&rules(Plurality, 3)).unwrap().outcome.seats, [1, 0, 2]);
}

#[test]
fn a_reserved_seat_goes_by_how_the_voters_compare_her_with_reopening() {
    let rules = Rules { thresholds: Thresholds::default().with_reopen(4), ..rules(WigmStv, 3) };
    let liked = ballots("Ben Dev Huw Chloe RON", &[(4, "Ben Chloe"), (5, "Dev Chloe"), (6, "Huw Chloe"), (1, "RON")]);
    let rejected = ballots("Ben Dev Huw Chloe RON", &[(9, "Ben RON"), (10, "Dev RON"), (11, "Huw RON"), (2, "Chloe")]);
    for way in ["move-up", "recount"] {
        let mut bylaws = a_woman("Chloe:f");
        bylaws["stv_limits"] = way.into();
        bylaws["method"] = "ers97".into();
        assert_eq!(before_and_now(&liked, &rules, &bylaws), ["Ben, Dev, Huw", "Chloe, Dev, Huw"], "{way}");
        assert_eq!(before_and_now(&rejected, &rules, &bylaws)[1], "Ben, Dev, Huw", "{way}");
    }
}

#[test]
fn reopening_needs_the_majority_too() {
    let ballots = ballots("Ada RON Bob Cy", &[(4, "Ada"), (3, "RON"), (2, "Bob"), (1, "Cy")]);
    let thresholds = Thresholds::default().with_required(voting_count::RequiredMajority::ABSOLUTE).with_reopen(1);
    let rules = Rules { thresholds, roll: Some(10), ..rules(Plurality, 2) };
    assert_eq!(before_and_now(&ballots, &rules, &json!({"substitutes": 1})), ["RON", ""]);
    assert_eq!(count(&ballots, &rules, &json!({"substitutes": 1})).decision(), Decision::NoMajority);
}

#[test]
fn somebody_level_with_reopening_is_not_behind_it() {
    let ballots = ballots("RON Ada Bob", &[(5, "Ada RON"), (1, "Bob")]);
    let rules = Rules { thresholds: Thresholds::default().with_reopen(0), ties: Some(Ties::Fail), ..rules(Approval, 2) };
    assert_eq!(before_and_now(&ballots, &rules, &json!({})), ["RON", "Ada, RON"]);
    assert_eq!(before_and_now(&ballots, &rules, &json!({"substitutes": 1})), ["", "Ada, RON"]);
}

#[test]
fn a_failed_tie_unseats_nobody_who_wins_either_way() {
    let cap = |firms| json!({"limits": [{"label": "firm", "at_most": 1}], "ties": ["fail"], "candidates": labelled("firm", firms)});
    let mut idle = cap("Ada:X Bob:Y Cyd:Z");
    idle["stv_limits"] = "move-up".into();
    assert_eq!(
        before_and_now(&ballots("Ada Bob Cyd", &[(4, "Ada"), (1, "Bob"), (1, "Cyd")]), &rules(ScottishStv, 2), &idle),
        ["", "Ada"]
    );

    let colleagues = ballots("Ada Bob Cyd", &[(5, "Ada"), (5, "Bob"), (3, "Cyd")]);
    assert_eq!(before_and_now(&colleagues, &rules(Plurality, 2), &cap("Ada:X Bob:X Cyd:Z")), ["", "Cyd"]);
    let told = explanation(&count(&colleagues, &rules(Plurality, 2), &cap("Ada:X Bob:X Cyd:Z")));
    assert!(told.ends_with("Elected however the tie ends: Cyd."), "{told}");

    let hopeless = ballots("Ada Bob Cyd Dan", &[(4, "Ada"), (3, "Bob"), (1, "Cyd Ada"), (1, "Dan")]);
    assert_eq!(before_and_now(&hopeless, &Rules { ties: Some(Ties::Fail), ..rules(InstantRunoff, 1) }, &json!({})), ["", "Ada"]);
}

#[test]
fn with_too_many_ways_to_end_a_tie_only_those_elected_before_it_are_seated() {
    let fails = Rules { ties: Some(Ties::Fail), ..rules(InstantRunoff, 1) };
    let cast = [(4, "Ada"), (3, "Bob"), (2, "Cyd Ada")];
    // Four without votes can leave in 24 orders, which takes 41 counts. Five take 206.
    assert_eq!(ballots("Ada Bob Cyd D E F G", &cast).count(&fails).unwrap().elected(), ["Ada"]);
    assert_eq!(ballots("Ada Bob Cyd D E F G H", &cast).count(&fails).unwrap().decision(), Decision::Tied);
}

#[test]
fn a_tie_about_a_longer_term_unseats_nobody() {
    let ballots = ballots("Ada Bob Cyd Dan", &[(6, "Ada"), (6, "Bob"), (5, "Cyd"), (1, "Dan")]);
    let bylaws = json!({"named_seats": [{"name": "long", "seats": 1}, {"name": "short", "seats": 2}], "ties": ["fail"]});
    assert_eq!(before_and_now(&ballots, &rules(Plurality, 3), &bylaws), ["", "Ada, Bob, Cyd"]);
    let count = count(&ballots, &rules(Plurality, 3), &bylaws);
    assert_eq!(
        findings(&count).seated.iter().map(|seated| seated.seat.as_deref()).collect::<Vec<_>>(),
        [None, None, Some("short")]
    );
    assert!(explanation(&count).contains("They are elected, but it stays open who has which seat."));
}

#[test]
fn a_withdrawal_does_not_cost_the_quorum() {
    let ballots = ballots("Ada Bob Cyd", &[(4, "Ada"), (2, "Bob")]);
    for method in [Plurality, InstantRunoff] {
        let rules = Rules { roll: Some(10), withdrawn: vec!["Bob".to_owned()], ..rules(method, 1) };
        assert_eq!(
            before_and_now(&ballots, &rules, &json!({"conditions": [{"measure": "valid-ballots", "needs": "1/2"}]})),
            ["", "Ada"]
        );
    }
}

#[test]
fn a_seat_without_votes_is_the_statutes_or_nobodys() {
    let blank = ballots("Ada Bob", &[(3, "")]);
    assert_eq!(before_and_now(&blank, &rules(ScottishStv, 2), &json!({})), ["Ada, Bob", ""]);
    let one = ballots("Ada Bob", &[(3, "Ada")]);
    assert_eq!(before_and_now(&one, &rules(Schulze, 2), &json!({})), ["Ada, Bob", "Ada"]);
    let filled = one.count(&rules(ScottishStv, 2)).unwrap();
    assert_eq!(filled.elected(), ["Ada", "Bob"]);
    assert_eq!(
        explanation(&filled),
        "Elected without a single vote, because the method gives the last seats to whoever is left: Bob."
    );
}

#[test]
fn a_recount_leaves_the_winner_whom_the_limit_allowed_her_seat() {
    let ballots = ballots("Ada Bob Cyd Dan", &[(5, "Ada"), (4, "Bob Cyd"), (2, "Cyd"), (1, "Dan")]);
    let firms = labelled("firm", "Ada:X Bob:X Cyd:X Dan:Y");
    let bylaws = json!({"limits": [{"label": "firm", "at_most": 1}], "stv_limits": "recount", "candidates": firms});
    assert_eq!(before_and_now(&ballots, &rules(ScottishStv, 2), &bylaws), ["Cyd, Dan", "Ada, Dan"]);
    let working = count(&ballots, &rules(ScottishStv, 2), &bylaws).working;
    assert_eq!((working.earlier.len(), &working.earlier[0].outcome.seats), (1, &vec![1, 1, 0, 0]));
    assert_eq!((working.left_out, working.kept), (vec![1, 2], vec![0]));
}

#[test]
fn where_not_every_region_can_have_a_seat_the_votes_say_which_goes_without() {
    let person = |name, region, firm| json!({"name": name, "region": region, "firm": firm});
    let people = [person("Ada", "north", "X"), person("Bob", "south", "X"), person("Cyd", "west", "Y")];
    let bylaws = json!({"limits": [{"label": "region", "at_least": 1}, {"label": "firm", "at_most": 1}], "candidates": people});
    let ballots = ballots("Ada Bob Cyd", &[(1, "Ada"), (5, "Bob"), (2, "Cyd")]);
    assert_eq!(before_and_now(&ballots, &rules(Plurality, 3), &bylaws), ["Ada, Cyd", "Bob, Cyd"]);
}

fn two_lists(ties: &str) -> Value {
    let person = |name, list, sex| json!({"name": name, "list": list, "sex": sex});
    let people = [person("Al", "Red", "m"), person("Ann", "Red", "f"), person("Bob", "Blue", "m"), person("Bea", "Blue", "f")];
    json!({"lists": {}, "limits": [{"label": "sex", "value": "f", "at_least": 1}], "ties": [ties], "candidates": people})
}

#[test]
fn a_person_decides_which_of_two_equally_weak_seats_gives_way() {
    let bylaws: Bylaws = serde_json::from_value(two_lists("person")).unwrap();
    let contest = Contest { seats: 2, ..Contest::new("Council", Dhondt, ["Red", "Blue"]) };
    let sums = Figures::of_sums(&contest, &[2, 2], 4);
    let outlook = ask(&contest, &bylaws, &sums, |question| Question { is_by_head: true, ..*question }.tie_outlook()).unwrap();
    let figures: Vec<_> = outlook.contenders.iter().map(|tied| format!("{} {}", tied.name, tied.figure)).collect();
    assert_eq!(figures, ["Red 2", "Blue 2"]);
    let winners = |findings: &Findings| {
        let mut names: Vec<_> = findings.seated.iter().map(|seated| seated.who.name.clone()).collect();
        names.sort_unstable();
        names.join(" ")
    };
    let choices: Vec<_> =
        outlook.choices.iter().map(|choice| (choice.picked[0], winners(choice.counted.findings.as_ref().unwrap()))).collect();
    assert_eq!(choices, [(0, "Ann Bob".to_owned()), (1, "Al Bea".to_owned())]);
    assert_eq!(winners(outlook.so_far.findings.as_ref().unwrap()), "");
}

#[test]
fn somebody_can_leave_a_closed_list() {
    let rules = Rules { withdrawn: vec!["al".to_owned()], ..rules(Dhondt, 2) };
    assert_eq!(count(&ballots("Red Blue", &[(3, "Red"), (2, "Blue")]), &rules, &two_lists("lot")).elected(), ["Ann", "Bob"]);
}

#[test]
fn a_tie_within_a_list_is_reported_and_goes_through_the_chain() {
    let ballots = ballots("Ada Bob Cyd", &[(2, "Ada"), (2, "Bob"), (1, "Cyd")]);
    let mut bylaws = json!({"ballot": "people", "method": "dhondt", "lists": {"order": "votes"}, "candidates": labelled("list", "Ada:Red Bob:Red Cyd:Blue")});
    let listed = count(&ballots, &rules(Plurality, 1), &bylaws);
    assert_eq!((listed.elected(), &findings(&listed).ties[0].ended_by), (vec!["Ada"], &TieStep::Listed));
    assert!(explanation(&listed).starts_with("Ada and Bob had the same number of votes on their list."));
    bylaws["ties"] = json!(["person"]);
    let waiting = count(&ballots, &rules(Plurality, 1), &bylaws);
    let tie = findings(&waiting).open_tie.as_ref().unwrap();
    assert_eq!((waiting.elected().len(), &tie.among), (0, &vec![2, 3]));
    let decided = ballots.count_under(&rules(Plurality, 1), &waiting.bylaws, &[tie.decide(vec![3], "The chair")]).unwrap();
    assert_eq!(decided.elected(), ["Bob"]);
}

#[test]
fn equal_votes_far_from_the_weakest_seat_are_no_tie() {
    let ballots = ballots("A B C D E Bob Bea", &[(10, "A B C D E"), (9, "Bob")]);
    let person = |name: &str| json!({"name": name, "list": name.len().to_string(), "sex": if name == "Bea" { "f" } else { "m" }});
    let mut bylaws = json!({"ballot": "people", "method": "dhondt", "lists": {"order": "votes"}, "ties": ["fail"]});
    bylaws["limits"] = a_woman("Bea:f")["limits"].clone();
    bylaws["candidates"] = ballots.candidates.iter().map(|name| person(name)).collect();
    let count = count(&ballots, &rules(Approval, 6), &bylaws);
    assert_eq!((count.elected(), findings(&count).ties.len()), (vec!["A", "B", "C", "D", "E", "Bea"], 0));
}

#[test]
fn nobody_is_promoted_without_a_vote() {
    let people = labelled("list", "Ada:Red Bob:Red Cyd:Red");
    let lists = json!({"order": "promote", "bar": "11/10"});
    let bylaws = json!({"ballot": "people", "method": "dhondt", "lists": lists, "ties": ["fail"], "candidates": people});
    assert_eq!(count(&ballots("Ada Bob Cyd", &[(2, "Ada")]), &rules(Approval, 2), &bylaws).elected(), ["Ada", "Bob"]);
}

#[test]
fn a_limit_moves_no_abstention_up() {
    let ballots = ballots("Ada Bob Abstain Cyd", &[(10, "Ada"), (9, "Bob"), (5, "Abstain"), (4, "Cyd")]);
    let bylaws = json!({"limits": [{"label": "firm", "at_most": 1}], "candidates": labelled("firm", "Ada:X Bob:X Cyd:Y")});
    assert_eq!(before_and_now(&ballots, &rules(Plurality, 2), &bylaws), ["Abstain, Ada", "Ada, Cyd"]);
}

#[test]
fn reopening_does_not_come_between_two_who_are_tied() {
    let ballots = ballots("Ada Bob Cyd Dan RON", &[(2, "Ada"), (2, "RON"), (2, "Bob"), (1, "Cyd")]);
    let people = json!([{"name": "Ada", "firm": "X", "born": "1970"}, {"name": "Bob", "firm": "X", "born": "1950"}]);
    let ties = json!([{"lowest": "born"}, "listed"]);
    let bylaws = json!({"limits": [{"label": "firm", "at_most": 1}], "stv_limits": "move-up", "ties": ties, "candidates": people});
    for seed in 0..20 {
        let thresholds = Thresholds::default().with_reopen(4);
        let rules = Rules { thresholds, seed: Seed::Given(Digest([seed; 32])), ..rules(ScottishStv, 4) };
        let count = count(&ballots, &rules, &bylaws);
        assert!(count.elected().contains(&"Bob"), "{:?} with the seed {seed}", count.elected());
    }
}

#[test]
fn during_a_tie_nobody_is_seated_whom_somebody_without_votes_could_displace() {
    let person = |name, sex, firm| json!({"name": name, "sex": sex, "firm": firm});
    let limits = json!([{"label": "firm", "at_most": 1}, {"label": "sex", "value": "f", "at_least": 1}]);
    let people = [person("Cyd", "m", "X"), person("Dee", "f", "X")];
    let bylaws = json!({"limits": limits, "stv_limits": "move-up", "ties": ["person"], "candidates": people});
    let count = count(&ballots("Cyd Dee A B C D", &[(1, "Cyd")]), &rules(ScottishStv, 3), &bylaws);
    assert!(findings(&count).open_tie.is_some() && count.elected().is_empty(), "{:?}", count.elected());
}

#[test]
fn a_tied_list_has_the_age_of_whoever_would_get_the_seat() {
    let person = |name, list, born| json!({"name": name, "list": list, "born": born});
    let people =
        [person("Ada", "Red", "1960"), person("Bob", "Red", "1960"), person("Cyd", "Blue", "1970"), person("Dan", "Blue", "1950")];
    let ties = json!([{"lowest": "born"}, "fail"]);
    let bylaws = json!({"ballot": "people", "method": "dhondt", "lists": {"order": "votes"}, "ties": ties, "candidates": people});
    let ballots = ballots("Ada Bob Cyd Dan", &[(1, "Ada Bob Cyd Dan")]);
    assert_eq!(before_and_now(&ballots, &rules(Approval, 3), &bylaws)[1], "Ada, Bob, Dan");
}
