//! What keeps an organiser from a silent mistake: labels read back, cautions, early checks, and what is at stake in a tie.

use serde_json::{Value, json};
use voting_count::CountMethodId::{Approval, InstantRunoff};
use voting_count::bylaws::Bylaws;
use voting_count::findings::Findings;
use voting_count::{Contest, CountMethodId, Rules};

use crate::elections::{PEOPLE, ballots, bylaws, english, explanation};

fn board() -> Contest {
    Contest::new("Board", Approval, PEOPLE)
}

fn limited(limit: Value, values: &[&str]) -> Bylaws {
    let candidates: Value = PEOPLE.iter().zip(values).map(|(name, value)| json!({"name": name, "firm": value})).collect();
    bylaws(json!({"limits": [limit], "candidates": candidates}))
}

#[test]
fn labels_are_read_back_as_they_came_out() {
    let limit = json!({"label": "firm", "value": "Bolt", "at_least": 1, "held": {"Core": 1}});
    let rules = limited(limit.clone(), &["Acme", "Dyno", "Acme"]);
    assert_eq!(
        english(&rules.sentences(&board(), true))[1],
        "The candidates by “firm”: Acme (Ada and Cyd) and Dyno (Bob). The rules do not record this label for Dee. \
         The rules name “firm: Bolt” and “firm: Core”, which no candidate has."
    );
    assert_eq!(
        english(&rules.cautions(&board())),
        ["A rule is about “firm: Bolt”, but no candidate has that label. Check the spelling."]
    );
    let translated = Contest::new("Board", Approval, ["Ада", "Bob", "Cyd"]);
    assert!(!english(&rules.sentences(&translated, true))[1].contains("Ада"));
    let early = limited(limit, &[]);
    assert_eq!((early.sentences(&board(), true).len(), early.cautions(&Contest::new("Board", Approval, [""; 0])).len()), (1, 0));
}

#[test]
fn a_garbled_value_looks_like_the_right_one() {
    let rules = limited(json!({"label": "firm", "at_most": 1}), &["Müller AG", "MÃ¼ller AG", "Miller SA", "Zed"]);
    let cautions = english(&rules.cautions(&board()));
    assert!(cautions.len() == 1 && cautions[0].contains("MÃ¼ller AG"), "{cautions:?}");
    for (right, garbled) in [("Škoda", "Å koda"), ("AT&T", "AT&amp;T"), ("Société", "Soci&eacute;t&#233;")] {
        let rules = limited(json!({"label": "firm", "at_most": 1}), &[right, garbled, "Miller SA", "Zed"]);
        assert_eq!(rules.cautions(&board()).len(), 1, "{garbled}");
    }
}

#[test]
fn a_maximum_beside_a_reserved_seat_names_those_without_the_label() {
    let mut rules = limited(json!({"label": "firm", "value": "Acme", "at_most": 1}), &["Acme", "Bolt", "Acme"]);
    assert!(rules.cautions(&board()).is_empty());
    rules.limits.push(serde_json::from_value(json!({"label": "firm", "value": "Bolt", "at_least": 1})).unwrap());
    assert_eq!(
        english(&rules.cautions(&board())),
        ["No limit on “firm” applies to anyone without that label. It is missing for Dee."]
    );
}

#[test]
fn an_omitted_value_is_not_read_back() {
    let limit = json!({"label": "firm", "value": "Acme", "at_most": 1, "held": {"Bolt": 1}});
    let rules = limited(limit.clone(), &["Acme", "≠ acme", "≠ acme", "≠ acme"]);
    assert_eq!(rules.check(&board()), Ok(()));
    assert_eq!(english(&rules.sentences(&board(), true))[1], "The candidates by “firm”: Acme (Ada).");
    assert!(rules.cautions(&board()).is_empty());
    assert!(limited(json!({"label": "firm", "value": "Bolt", "at_most": 1}), &["≠ acme"]).cautions(&board()).is_empty());
    assert_eq!(
        english(&limited(limit, &["≠ acme"]).cautions(&board())),
        ["A rule is about “firm: Acme”, but no candidate has that label. Check the spelling."]
    );
}

#[test]
fn a_rule_that_needs_an_omitted_value_is_refused() {
    let candidates = json!([{"name": "Ada", "firm": "Bolt"}, {"name": "Bob", "firm": "≠ acme ≠ bolt two"}]);
    for mut rules in [
        json!({"limits": [{"label": "firm", "at_most": 1}]}),
        json!({"limits": [{"label": "firm", "value": "Bolt", "at_most": 1}]}),
        json!({"limits": [{"label": "firm", "value": "Bolt", "at_least": 1}]}),
        json!({"conditions": [{"measure": "votes", "needs": 5, "only": ["firm=Bolt"]}]}),
        json!({"conditions": [{"measure": "votes", "needs": 5, "except": ["firm=Bolt"]}]}),
        json!({"ties": [{"lowest": "firm"}, "lot"]}),
    ] {
        rules["candidates"] = candidates.clone();
        let flaw = bylaws(rules).check(&board()).unwrap_err();
        assert!(flaw.reason.starts_with("this rule needs to know `firm` for Bob"), "{flaw}");
    }
    for value in ["Acme", "Bolt Two"] {
        let rules = json!({"limits": [{"label": "firm", "value": value, "at_most": 1}], "candidates": candidates});
        assert_eq!(bylaws(rules).check(&board()), Ok(()));
    }
}

#[test]
fn values_that_look_alike_get_a_caution_but_no_refusal() {
    let cautions = |values: [&str; 2]| {
        let rules = limited(json!({"label": "firm", "at_most": 1}), &values);
        rules.check(&board()).unwrap();
        english(&rules.cautions(&Contest::new("Board", Approval, ["Ada", "Bob"])))
    };
    assert_eq!(
        cautions(["Acme", "Acne"]),
        ["“firm: Acme” and “firm: Acne” look alike, but count as different values. Check the spelling."]
    );
    for pair in ["woman/women", "Zürich/Zurich", "Acme/Amce", "city/cities", "coach/coaches", "Bolt/Bolts", "Big Co/BigCo."] {
        assert_eq!(cautions(pair.split_once('/').unwrap().into()).len(), 1, "{pair}");
    }
    for pair in ["F/Female", "St Mary's/Saint Mary’s", "01/1", "x/yes"] {
        assert_eq!(cautions(pair.split_once('/').unwrap().into()).len(), 1, "{pair}");
    }
    for pair in ["1/11", "N/NE", "x/no", "F/M", "man/woman", "East/West", "Ward A/Ward B", "1960/1970", "Ward1/Ward2", "+/-"] {
        assert!(cautions(pair.split_once('/').unwrap().into()).is_empty(), "{pair}");
    }
}

#[test]
fn a_motion_that_a_tie_would_carry_gets_a_caution() {
    let cautions = |majority: &str| {
        let mut motion = Contest::new("Dues", CountMethodId::Plurality, ["For", "Against"]);
        motion.thresholds = motion.thresholds.with_required(majority.parse().unwrap()).as_motion();
        english(&Bylaws::none().cautions(&motion))
    };
    assert_eq!(
        cautions("50%"),
        ["The motion passes even if as many vote against it as for it. To prevent that, require a simple majority."]
    );
    assert!(cautions("more-than-1/2").is_empty() && cautions("2/3").is_empty());
}

#[test]
fn a_reserved_seat_for_which_nobody_stands_gets_a_caution_but_no_refusal() {
    let ballots = ballots("Ada Bob Cyd Dee", &[(2, "Bob")]);
    for (if_too_few, elected) in [("lapse", &["Bob"][..]), ("vacant", &[])] {
        let rules = limited(json!({"label": "firm", "value": "Bolt", "at_least": 1, "if_too_few": if_too_few}), &[]);
        assert_eq!(
            english(&rules.cautions(&board())),
            ["A rule is about “firm: Bolt”, but no candidate has that label. Check the spelling."]
        );
        assert_eq!(ballots.count_under(&Rules::of(Approval), &rules, &[]).unwrap().elected(), elected);
    }
    for limit in [json!({"label": "firm", "value": "Bolt", "at_most": 1}), json!({"label": "firm", "at_least": 1})] {
        assert!(limited(limit, &[]).check(&board()).unwrap_err().reason.contains("no candidate has the label"));
    }
}

#[test]
fn only_those_who_stand_for_a_reserved_seat_need_its_label() {
    let rules = limited(json!({"label": "firm", "value": "Bolt", "at_least": 1}), &["Bolt"]);
    assert_eq!((rules.check(&board()), english(&rules.cautions(&board()))), (Ok(()), Vec::new()));
}

#[test]
fn a_limit_for_each_value_names_gaps_and_words_for_no_value() {
    let cautions = |values: &[&str]| english(&limited(json!({"label": "firm", "at_most": 1}), values).cautions(&board()));
    assert_eq!(
        cautions(&["Acme", "Bolt", "Core"]),
        ["No limit on “firm” applies to anyone without that label. It is missing for Dee."]
    );
    for word in ["none", "N/A", "-", "Keine"] {
        let said = cautions(&["Acme", "Bolt", word, word]);
        assert!(
            matches!(&said[..], [only] if only.starts_with(&format!("“firm: {word}” counts like any other value"))),
            "{said:?}"
        );
    }
}

#[test]
fn a_list_without_people_gets_a_caution() {
    let contest = Contest::new("Council", CountMethodId::Dhondt, ["Red", "Blue"]);
    for (if_exhausted, outcome) in [("pass-on", "go to other lists"), ("vacant", "stay vacant")] {
        let rules = bylaws(json!({"lists": {"if_exhausted": if_exhausted}, "candidates": [{"name": "Ada", "list": "Red"}]}));
        assert_eq!(
            english(&rules.cautions(&contest)),
            [format!("Nobody is named for Blue, so any seats won there {outcome}. Add the people to the labels.")]
        );
    }
}

#[test]
fn none_of_the_above_gets_a_caution_where_it_can_cost_others_a_seat() {
    let cautions = |contest: &Contest| english(&Bylaws::none().cautions(contest));
    let mut contest = Contest::new("Board", Approval, ["Ada", "Bob", "None of the above"]);
    assert!(cautions(&contest).is_empty());
    contest.seats = 2;
    assert_eq!(
        cautions(&contest),
        ["Under today’s counting rules, “None of the above” can win several seats, which then stay vacant."]
    );
    contest.thresholds = contest.thresholds.with_reopen(2);
    assert!(cautions(&contest).is_empty());
}

#[test]
fn an_answer_lacks_no_label() {
    let rules = limited(json!({"label": "firm", "at_most": 1}), &["Acme", "Dyno"]);
    let contest = Contest::new("Board", Approval, ["Ada", "Bob", "None of the above"]);
    assert_eq!(english(&rules.sentences(&contest, true))[1], "The candidates by “firm”: Acme (Ada) and Dyno (Bob).");
}

#[test]
fn an_option_for_abstaining_gets_a_caution() {
    for names in [["Yes", "No", "Abstain"], ["Ada", "Bob", "Abstain"]] {
        let cautions = english(&Bylaws::none().cautions(&Contest::new("Question", Approval, names)));
        assert!(matches!(&cautions[..], [only] if only.starts_with("“Abstain” counts like any other option")), "{cautions:?}");
    }
}

#[test]
fn an_answer_among_lists_gets_a_caution() {
    let contest = Contest::new("Council", voting_count::CountMethodId::Dhondt, ["Red", "Blue", "None of the above"]);
    assert_eq!(
        english(&Bylaws::none().cautions(&contest)),
        ["“None of the above” counts as a list like any other, and can win seats."]
    );
}

#[test]
fn yes_and_no_get_a_caution_unless_the_rejected_cannot_win() {
    let cautions = |conditions| english(&bylaws(json!({"ballot": "yes-no", "conditions": conditions})).cautions(&board()));
    assert!(cautions(json!([]))[0].contains(r#"needs = "more than 1/2", of = "for-and-against""#));
    assert_eq!(cautions(json!([{"measure": "votes", "needs": "1/3"}])).len(), 1);
    assert!(cautions(json!([{"measure": "votes", "needs": "more than 1/2", "of": "for-and-against"}])).is_empty());
}

#[test]
fn a_majority_that_keeps_every_tie_from_a_person_gets_a_caution() {
    let chair = Contest::new("Chair", CountMethodId::Plurality, PEOPLE);
    let needing = |bar: &str| bylaws(json!({"ties": ["person"], "conditions": [{"measure": "votes", "needs": bar}]}));
    assert!(english(&needing("more than 1/2").cautions(&chair))[0].contains("nobody will be asked to decide a tie"));
    assert!(needing("at least 1/2").cautions(&chair).is_empty());
    let thresholds = chair.thresholds.with_required(voting_count::RequiredMajority::SIMPLE);
    assert_eq!(bylaws(json!({"ties": ["person"]})).cautions(&Contest { thresholds, ..chair }).len(), 1);
}

#[test]
fn the_impossible_is_found_without_candidates() {
    let women = |seats| json!({"label": "gender", "value": "woman", "at_least": seats});
    for (rules, needs_seats) in [
        (json!({"limits": [women(6)]}), true),
        (json!({"limits": [{"label": "region", "at_least": 6}]}), true),
        (json!({"limits": [women(3), {"label": "gender", "value": "man", "at_least": 3}]}), true),
        (json!({"named_seats": [{"name": "chair", "seats": 1}]}), true),
        (json!({"limits": [women(3), {"label": "gender", "at_most": 2}]}), false),
        (json!({"conditions": [{"measure": "turnout", "needs": "more than 100%"}]}), false),
        (json!({"ties": ["lot", "person"]}), false),
    ] {
        let rules = bylaws(rules);
        assert_eq!((rules.check_alone(Some(5)).is_err(), rules.check_alone(None).is_ok()), (true, needs_seats), "{rules:?}");
    }
    bylaws(json!({"limits": [women(5), {"label": "region", "at_least": 6, "held": {"North": 1}}]})).check_alone(Some(5)).unwrap();
}

/// Ada leads, and Bob and Cyd are tied. Returns the stake, and all that is said once Cyd has been picked.
fn tie(method: CountMethodId, seats: u16, mut rules: Value) -> (String, String) {
    let ballots = ballots("Ada Bob Cyd", &[(3, "Ada"), (2, "Bob"), (2, "Cyd")]);
    rules["ties"] = json!(["person"]);
    let (bylaws, rules) = (bylaws(rules), Rules { seats: Some(seats), ..Rules::of(method) });
    let findings = ballots.count_under(&rules, &bylaws, &[]).unwrap().findings.unwrap();
    let contest = Contest { seats, ..Contest::new("Board", method, ["Ada", "Bob", "Cyd"]) };
    let stake = findings.stake_of_open_tie(&bylaws, &contest).unwrap().to_string();
    let decided = ballots.count_under(&rules, &bylaws, &[findings.open_tie.unwrap().decide(vec![2], "The chair")]).unwrap();
    (stake, explanation(&decided))
}

#[test]
fn a_tie_says_what_is_at_stake() {
    let terms = json!({"named_seats": [{"name": "long", "seats": 2}, {"name": "short", "seats": 1}]});
    let posts = json!({"named_seats": [{"name": "chair", "seats": 1}, {"name": "deputy", "seats": 1}]});
    for ((stake, decided), open, past) in [
        (tie(Approval, 2, json!({})), "A seat is at stake.", "A seat was at stake."),
        (tie(Approval, 2, posts), "A seat “deputy” is at stake.", "A seat “deputy” was at stake."),
        (
            tie(Approval, 3, terms),
            "All of them are elected either way; whoever is picked gets a seat “long”.",
            "All of them are elected; the tie decided who gets a seat “long”.",
        ),
        (
            tie(Approval, 1, json!({"substitutes": 1})),
            "No seat is at stake; whoever is picked becomes substitute number 1.",
            "No seat was at stake, only who becomes substitute number 1.",
        ),
        (tie(InstantRunoff, 1, json!({})), "Whoever is picked is excluded from the count.", "Cyd left the count."),
    ] {
        assert!(stake == open && decided.contains(past), "{stake} / {decided}");
    }
}

#[test]
fn a_failed_tie_is_not_called_a_lack_of_substitutes() {
    let ballots = ballots("Ada Bob", &[(2, "Ada"), (2, "Bob")]);
    let count = ballots.count_under(&Rules::of(Approval), &bylaws(json!({"substitutes": 1, "ties": ["fail"]})), &[]).unwrap();
    let said = explanation(&count);
    assert!(said.contains("the choice of substitutes is incomplete") && !said.contains("Too few"), "{said}");
}

#[test]
fn a_missing_substitute_is_mentioned() {
    let (_, decided) = tie(Approval, 2, json!({"substitutes": 2}));
    assert!(decided.ends_with("The substitute is Bob. Too few substitutes were found, so one place stays empty."), "{decided}");
}

#[test]
fn the_votes_of_the_withdrawn_are_accounted_for() {
    let contest = Contest { withdrawn: vec![3], ..Contest::new("Chair", InstantRunoff, PEOPLE) };
    assert_eq!(
        english(&Findings::default().sentences(Bylaws::none(), &contest, 0, true)),
        ["Votes for Dee (withdrawn) count for the next preference from the first round on."]
    );
}
