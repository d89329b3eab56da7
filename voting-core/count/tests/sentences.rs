//! The exact sentences that read rules back and explain results.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use voting_count::CountMethodId::{Approval, Dhondt, InstantRunoff, Plurality, Schulze, Score, WigmStv};
use voting_count::bylaws::Bylaws;
use voting_count::findings::Findings;
use voting_count::sentences::{ENGLISH, Sentence};
use voting_count::{BallotBox, Contest, Count, CountMethodId, Rules, Thresholds};

use crate::elections::{PEOPLE, bylaws, english};

fn read(contest: &Contest, rules: Value) -> Vec<String> {
    english(&bylaws(rules).sentences(contest, false))
}

fn contest(method: CountMethodId) -> Contest {
    Contest::new("Board", method, PEOPLE)
}

fn motion() -> Contest {
    Contest { thresholds: Thresholds::default().as_motion(), ..Contest::motion("Dues", ["For", "Against"]) }
}

/// Each ballot has its names in one text.
fn ballots(names: &[&str], ballots: &[(u64, &str)]) -> BallotBox {
    let mut all = BallotBox::new(names.iter().copied());
    ballots.iter().for_each(|(count, names)| all.add_ranking(*count, names.split(' ')).unwrap());
    all
}

fn count(ballots: &BallotBox, method: CountMethodId, seats: u16, rules: Value) -> Count {
    ballots.count_under(&Rules { seats: Some(seats), roll: Some(30), ..Rules::of(method) }, &bylaws(rules), &[]).unwrap()
}

fn explained(ballots: &BallotBox, method: CountMethodId, seats: u16, rules: Value) -> Vec<String> {
    english(&count(ballots, method, seats, rules).sentences().1)
}

fn labelled(label: &str, values: [&str; 4]) -> Value {
    PEOPLE.iter().zip(values).map(|(name, value)| json!({"name": name, label: value})).collect()
}

/// Ada has 10 approvals, Bob 9, Cyd 7 and Dee 4.
fn approvals() -> BallotBox {
    ballots(&PEOPLE, &[(4, "Ada Bob Cyd Dee"), (3, "Ada Bob Cyd"), (2, "Ada Bob"), (1, "Ada")])
}

#[test]
fn conditions_are_read_back() {
    let (marks, ranks, lists) = (contest(Approval), contest(Schulze), contest(Dhondt));
    let cases = [
        (&marks, json!({"measure": "turnout", "needs": "1/3"}), "At least a third of those entitled must vote."),
        (&marks, json!({"measure": "turnout", "needs": 25, "among": "Laity"}), "Among Laity, at least 25 people must vote."),
        (
            &marks,
            json!({"measure": "turnout", "needs": 2500, "by": "weight"}),
            "The turnout must be at least 2,500 (counted by weight).",
        ),
        (
            &marks,
            json!({"measure": "attendance", "needs": "more than 50%"}),
            "More than 50% of those entitled must be present or represented.",
        ),
        (
            &marks,
            json!({"measure": "valid-ballots", "needs": "5/6"}),
            "The valid votes must come to at least 5/6 of the votes of those entitled.",
        ),
        (&lists, json!({"measure": "votes", "needs": "4/100"}), "A list needs at least 4% of the valid votes."),
        (
            &lists,
            json!({"measure": "votes", "needs": 1, "except": ["Ada", "minority=yes"]}),
            "A list needs at least 1 vote. This does not apply to Ada and those labelled “minority: yes”.",
        ),
        (
            &marks,
            json!({"measure": "votes", "needs": "2/3", "by": "heads", "only": ["Bob"]}),
            "The votes for a candidate must come to at least two thirds of the valid ballots (one vote per person). \
             This applies only to Bob.",
        ),
        (
            &contest(Score),
            json!({"measure": "votes", "needs": "2.5%"}),
            "A candidate needs at least 2.5% of the possible points, not counting blank ballots.",
        ),
        (&ranks, json!({"measure": "votes", "needs": 5}), "The first preferences for a candidate must come to at least 5."),
        (
            &ranks,
            json!({"measure": "above-default", "needs": "more than 1/2"}),
            "More votes must rank an option above “Dee” than below it.",
        ),
        (
            &ranks,
            json!({"measure": "above-default", "needs": "3/2", "of": "root-of-entitled", "by": "heads"}),
            "The votes that rank an option above “Dee” must come to at least 1.5 times the square root of the number entitled \
             (one vote per person).",
        ),
    ];
    for (contest, condition, expected) in cases {
        assert_eq!(read(contest, json!({"conditions": [condition]})), [expected]);
    }
    assert_eq!(
        read(&motion(), json!({"conditions": [{"measure": "votes", "needs": "2/3", "among": "Laity"}], "ties": ["person"]})),
        [
            "Among Laity, the motion needs at least two thirds of the valid votes.",
            "The motion also needs more votes for it than against it.",
            "If the vote is tied, a person decides, and the count waits for that decision."
        ]
    );
}

#[test]
fn limits_seats_and_ties_are_read_back() {
    let rules = json!({
        "method": "ers97", "one_office": true, "stv_limits": "move-up", "substitutes": 2, "allows_vacancies": true,
        "limits": [
            {"label": "employer", "at_most": 2, "held": {"Acme": 1}},
            {"label": "student", "value": "yes", "at_least": 1, "if_too_few": "vacant"},
            {"label": "region", "at_least": 1},
        ],
        "named_seats": [{"name": "three years", "seats": 2}, {"name": "one year", "seats": 1}],
        "ties": ["more-votes", {"lowest": "born"}, "fail"],
    });
    assert_eq!(
        read(&contest(WigmStv), rules),
        [
            "Anyone who wins an earlier question on the ballot is left out of this one.",
            "The count uses the single transferable vote, under the Electoral Reform Society’s rules of 1997.",
            "At most 2 of the winners may have the same employer. Sitting members count towards this: Acme (1 seat).",
            "At least 1 seat must go to candidates labelled “student: yes”. If that is not possible, those seats stay vacant.",
            "Each region that has a candidate must get at least 1 seat. If that is not possible, others may have those seats.",
            "If a winner would break a limit, the next in the final order of the count moves up.",
            "The winners get the seats in this order: “three years” (2 seats) and “one year” (1 seat).",
            "Up to 2 runners-up become substitutes, in order.",
            "If there are too few candidates, the remaining seats stay vacant.",
            "A tie is decided by the number of first preferences, then by the label “born” (the lowest or earliest wins). \
             If it remains, none of those still tied wins, and the count ends there."
        ]
    );
    assert!(read(&contest(WigmStv), json!({})).is_empty());
}

#[test]
fn ballots_and_lists_are_read_back() {
    let yes_no =
        json!({"ballot": "yes-no", "conditions": [{"measure": "votes", "needs": "more than 1/2", "of": "for-and-against"}]});
    assert_eq!(
        read(&Contest { max: 2, ..contest(Approval) }, yes_no),
        [
            "Voters may answer yes or no for each candidate. The most yes votes win. A voter may say yes to at most 2 of them.",
            "A candidate needs more yes votes than no votes."
        ]
    );
    assert_eq!(
        read(&contest(Score), json!({"total_points": 7})),
        ["Each voter may give up to 7 points in all, and up to 5 to any one candidate."]
    );
    let lists = json!({"ballot": "strike-outs", "method": "dhondt", "lists": {"average": true, "order": "demote", "bar": "10%"}});
    assert_eq!(
        read(&contest(Approval), lists),
        [
            "Each voter chooses one list, and may strike people off it.",
            "The seats go to the lists in proportion, by D’Hondt’s method.",
            "A list competes with the average of its people’s votes.",
            "A list’s seats go to its people in the order in which they are listed. \
             But those who are struck off by at least 10% of their list’s votes move to the end, in order of votes.",
            "If a list runs out of people, its further seats go to the lists that are next in line.",
            "On each list that wins a seat, the remaining people become substitutes."
        ]
    );
}

#[test]
fn whoever_is_passed_over_learns_why() {
    let candidates = labelled("employer", ["Acme", "Acme", "Acme", "Bolt"]);
    let capped = |limit: Value| explained(&approvals(), Approval, 3, json!({"limits": [limit], "candidates": candidates}));
    assert_eq!(
        capped(json!({"label": "employer", "at_most": 2})),
        ["Cyd was passed over, because Ada and Bob already hold the 2 seats that Acme may have."]
    );
    assert_eq!(
        capped(json!({"label": "employer", "at_most": 2, "held": {"Acme": 1}})),
        [
            "Bob and Cyd were passed over, because Ada and a sitting member already hold the 2 seats that Acme may have.",
            "The count left 1 seat vacant."
        ]
    );
    let rules = json!({
        "limits": [{"label": "student", "value": "yes", "at_least": 2}], "substitutes": 1,
        "named_seats": [{"name": "chair", "seats": 1}, {"name": "deputy", "seats": 1}],
        "candidates": labelled("student", ["no", "no", "yes", "no"]),
    });
    assert_eq!(
        explained(&approvals(), Approval, 2, rules),
        [
            "Bob was passed over, because of the minimum of 2 seats for candidates labelled “student: yes”.",
            "The minimum for candidates labelled “student: yes” was missed by 1 seat. No seat was kept vacant for it.",
            "The seat “chair” goes to Ada.",
            "The seat “deputy” goes to Cyd.",
            "The substitute is Bob."
        ]
    );
}

#[test]
fn a_recount_names_the_limit_and_not_who_holds_its_seats() {
    let rules = json!({
        "limits": [{"label": "town", "at_most": 1}], "stv_limits": "recount",
        "candidates": labelled("town", ["ely", "ely", "York", "Hull"]),
    });
    assert_eq!(
        explained(&ballots(&PEOPLE, &[(9, "Ada"), (8, "Bob Cyd"), (2, "Cyd"), (1, "Dee")]), WigmStv, 2, rules),
        [
            "The ballots were counted again without Bob, because “town: ely” may have at most 1 seat.",
            "The first round of a recount may differ from the first preferences as cast.",
            "Elected before the last recount, and not affected by it: Ada."
        ]
    );
}

#[test]
fn after_a_missed_quorum_nothing_else_is_said() {
    let rules = |quorum| json!({"conditions": [{"measure": "turnout", "needs": quorum}, {"measure": "votes", "needs": 8}]});
    assert_eq!(
        explained(&approvals(), Approval, 3, rules("1/2")),
        ["The turnout was 10 of 30, which falls short of the quorum of 15.", "Without a quorum, nothing is decided."]
    );
    assert_eq!(
        explained(&approvals(), Approval, 2, rules("1/3")),
        [
            "The turnout was 10 of 30, which meets the quorum of 10.",
            "Cyd (7) and Dee (4) had too few votes and dropped out; the threshold was 8."
        ]
    );
}

#[test]
fn groups_have_their_figures_and_only_weights_have_decimals() {
    let result = |condition: Value, (figure, base, needed): (u64, u64, Option<u64>)| {
        let who = (condition["measure"] == "votes").then(|| json!({"name": "For", "option": 0}));
        let holds = needed.is_some_and(|needed| figure >= needed);
        json!({"condition": condition, "checks": [{"who": who, "figure": figure, "base": base, "needed": needed, "holds": holds}]})
    };
    let explain = |conditions: Vec<Value>| {
        let findings: Findings = serde_json::from_value(json!({"conditions": conditions, "vacant": 1})).unwrap();
        english(&findings.sentences(Bylaws::none(), &motion(), 2, false))
    };
    assert_eq!(
        explain(vec![
            result(json!({"measure": "turnout", "needs": "1/2"}), (206, 300, Some(150))),
            result(json!({"measure": "votes", "needs": "2/3", "among": "Laity", "by": "heads"}), (132, 206, Some(138))),
            result(json!({"measure": "votes", "needs": "1/2", "of": "entitled"}), (123_450, 200_000, Some(100_000))),
        ]),
        [
            "The turnout was 206 of 300, which meets the quorum of 150.",
            "Among Laity, 132 of 206 votes were for the motion (one vote per person); it needed 138.",
            "1,234.5 of 2,000 possible votes were for the motion; it needed 1,000."
        ]
    );
    assert_eq!(
        explain(vec![result(json!({"measure": "turnout", "needs": "1/2", "by": "weight"}), (5, 0, None))])[0],
        "A condition (counted by weight) counts as missed, because the total weight of those entitled is unknown."
    );
}

#[test]
fn each_option_has_its_own_figures_against_the_default() {
    let rules = json!({"conditions": [{"measure": "above-default", "needs": "more than 1/2"}], "default_option": "None"});
    assert_eq!(
        explained(&ballots(&["de Vries", "Bob", "None"], &[(3, "None Bob")]), Schulze, 1, rules.clone()),
        ["de Vries (0 of 3, needing 2) and Bob (0 of 3, needing 2) had too few votes above “None” and dropped out."]
    );
    assert_eq!(
        explained(&ballots(&["Ada", "None"], &[(3, "Ada"), (1, "None")]), Schulze, 1, rules),
        ["Ada (3 of 4, needing 3) had enough votes above “None”."]
    );
}

#[test]
fn a_tie_names_the_step_that_ended_it() {
    let tied = ballots(&PEOPLE, &[(2, "Ada"), (2, "Bob"), (2, "Cyd")]);
    let rules =
        |last| json!({"ties": [{"lowest": "born"}, last], "candidates": labelled("born", ["1970", "1960", "1960", "1950"])});
    let narrowed = "Ada, Bob and Cyd were tied. The first steps for ties narrowed this down to Bob and Cyd.";
    assert_eq!(
        explained(&tied, Plurality, 1, rules("listed")),
        [format!("{narrowed} The tie was decided by the order in which they are listed, in favour of Bob. A seat was at stake.")]
    );
    assert_eq!(
        explained(&tied, Plurality, 1, rules("fail")),
        [
            format!("{narrowed} Nothing in the rules separates them, so the count ended there."),
            "The count left 1 seat vacant.".into()
        ]
    );

    let waiting = count(&tied, Plurality, 1, rules("person"));
    assert_eq!(
        english(&waiting.sentences().1),
        ["Bob and Cyd are tied. The count waits for a person to pick 1 of them. A seat is at stake."]
    );
    let decision = waiting.findings.unwrap().open_tie.unwrap().decide(vec![2], "The chair");
    let decided = tied.count_under(&Rules::of(Plurality), &waiting.bylaws, &[decision]).unwrap();
    assert_eq!(
        english(&decided.sentences().1),
        [format!("{narrowed} The tie was decided by a person (“The chair”), in favour of Cyd. A seat was at stake.")]
    );

    let transfers = ballots(&PEOPLE, &[(5, "Ada"), (3, "Bob Ada"), (2, "Cyd Ada"), (1, "Dee Cyd")]);
    assert_eq!(
        explained(&transfers, InstantRunoff, 1, json!({"ties": ["earlier-stages", "lot"]})),
        ["Bob and Cyd were tied in round 2. The tie was decided by the votes in round 1, and Cyd left the count."]
    );
}

#[test]
fn tied_lists_have_the_same_claim_and_a_changed_order_is_explained() {
    let said = |method: &str, votes: u64, lists: Value| {
        let candidates = labelled("list", ["Red", "Red", "Blue", "Blue"]);
        let rules = json!({"method": method, "ballot": "people", "lists": lists, "candidates": candidates, "ties": ["listed"]});
        explained(&ballots(&PEOPLE, &[(votes, "Bob"), (2, "Cyd")]), Approval, 2, rules)
    };
    let decided = "The tie was decided by the order in which they are listed, in favour of Red.";
    let by_votes = said("dhondt", 4, json!({"order": "votes"}));
    assert_eq!(
        by_votes[0],
        format!("Red and Blue had the same claim to the last seat (the same average after division). {decided}")
    );
    assert_eq!(
        by_votes[1],
        "Red won 2 seats with 4 votes: Bob and Ada. Its people’s own votes changed the order in which they were listed."
    );
    let by_remainders = said("largest-remainder", 6, json!({}));
    assert_eq!(by_remainders[0], format!("Red and Blue had the same claim to the last seat (the same remainder). {decided}"));
    let averaged = said("dhondt", 6, json!({"average": true}));
    assert_eq!(averaged[0], "Red won 2 seats with 6 votes and an average of 3 votes per candidate: Ada and Bob.");
}

#[test]
fn a_list_election_with_140_candidates_takes_a_few_lines() {
    let lists = ["Red", "Blue", "Green", "Gold", "Grey", "Pink", "Teal"];
    let people = lists.iter().flat_map(|list| (1..=20).map(move |at| json!({"name": format!("{list} {at}"), "list": list})));
    let rules = json!({
        "method": "largest-remainder", "lists": {}, "candidates": people.collect::<Value>(),
        "conditions": [{"measure": "votes", "needs": "4%"}],
    });
    let votes = ballots(&lists, &[(1200, "Red"), (700, "Blue"), (100, "Green"), (30, "Gold"), (20, "Grey"), (1, "Pink")]);
    let count = votes.count_under(&Rules { seats: Some(3), ..Rules::of(Dhondt) }, &bylaws(rules), &[]).unwrap();
    let (rules, explanations) = count.sentences();
    assert_eq!(
        rules[1].to_string(),
        "Each list gets a seat for every full quota of votes, and the largest remainders get the seats that are left. \
         The quota is the votes divided by the seats (Hare). The votes of lists that drop out are not included."
    );
    let explanations = english(&explanations);
    assert_eq!(
        explanations[..5],
        [
            "Gold (30), Grey (20), Pink (1) and Teal (0) had too few votes and dropped out; the threshold was 83.",
            "The quota was about 666.66 votes.",
            "Red won 2 seats with 1,200 votes: Red 1 and Red 2.",
            "Blue won 1 seat with 700 votes: Blue 1.",
            "Green (100 votes) won no seat."
        ]
    );
    assert!(explanations[5].starts_with("The substitutes for Red are, in order: Red 3, Red 4,"), "{explanations:?}");
    assert!(explanations[5].ends_with("Red 12 and 8 more.") && explanations.len() == 7, "{explanations:?}");
}

#[test]
fn a_sentence_survives_json_and_keeps_a_users_braces() {
    let sentences = bylaws(json!({"limits": [{"label": "{number}", "at_most": 2}]})).sentences(&contest(Approval), false);
    let back: Vec<Sentence> = serde_json::from_str(&serde_json::to_string(&sentences).unwrap()).unwrap();
    assert_eq!((back[0].id(), &back), ("at-most-alike", &sentences));
    assert_eq!(english(&back), ["At most 2 of the winners may have the same {number}."]);
}

#[test]
fn every_rule_has_a_phrase_with_the_gaps_that_it_fills() {
    assert_eq!(ENGLISH.iter().map(|(id, _)| id).collect::<BTreeSet<_>>().len(), ENGLISH.len());
    let mut rules = Vec::new();
    for measure in ["turnout", "valid-ballots", "attendance", "votes", "above-default"] {
        let bases = ["cast", "with-abstentions", "entitled", "present", "for-and-against", "root-of-entitled"];
        let shares = bases.into_iter().zip(["1/2", "1/4", "3/4"].into_iter().cycle());
        let conditions: Value = shares.map(|(of, needs)| json!({"measure": measure, "needs": needs, "of": of})).collect();
        let ballots = ["usual", "yes-no", "yes-no-by-share", "people", "strike-outs"];
        rules.extend(ballots.map(|ballot| json!({"ballot": ballot, "conditions": conditions})));
    }
    rules.extend(["debian", "sainte-lague"].map(|method| json!({"method": method, "substitutes": 1, "stv_limits": "recount"})));
    rules.extend(["droop", "hagenbach-bischoff"].map(|quota| json!({"method": "largest-remainder", "quota": quota})));
    let lists = |(order, substitutes)| json!({"lists": {"order": order, "bar": "1/2", "if_exhausted": "vacant"}, "substitutes": substitutes});
    rules.extend([("votes", 1), ("promote", 2)].map(lists));
    for most in 0..3 {
        rules.push(
            json!({"limits": [{"label": "a", "at_most": most}, {"label": "a", "value": "b", "at_most": most, "at_least": 1}]}),
        );
    }
    let steps = json!(["earlier-stages", "first-stages", "more-votes", "beats-more", "drawn-order", "lot", "person"]);
    rules.extend([json!({"ties": steps}), json!({"ties": ["fail"]})]);
    let answers = Contest::new("Dues", Plurality, ["Yes", "No"]);
    for contest in [Plurality, Approval, Score, Schulze, Dhondt].map(contest).into_iter().chain([motion(), answers]) {
        for sentence in rules.iter().flat_map(|rules| read(&contest, rules.clone())) {
            assert!(sentence.starts_with(char::is_uppercase) && sentence.ends_with('.'), "{sentence}");
        }
    }
}
