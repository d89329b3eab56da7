//! Counts under bylaws: limits against brute force, today's rules as conditions and chains, and each concept by hand.

use proptest::prelude::*;
use serde_json::{Value, json};
use voting_count::bylaws::{Bylaws, IfTooFew, Labelled, Limit, TieStep};
use voting_count::findings::Reason;
use voting_count::{BallotBox, Count, CountMethodId, Decision, Majority, Rules, RulesError, Seed, Thresholds, Ties};

use crate::elections::{ballots, bylaws, findings, rules};

const NAMES: [&str; 8] = ["Ada", "Bob", "Cyd", "Dan", "Eve", "Fay", "Gus", "Hal"];

fn votes(votes: &[u64]) -> BallotBox {
    let mut ballots = BallotBox::new(NAMES[..votes.len()].iter().copied());
    NAMES.iter().zip(votes).for_each(|(name, votes)| ballots.add_ranking(*votes, [*name]).unwrap());
    ballots
}

fn labels(label: &str, values: &[&str]) -> Value {
    NAMES.iter().zip(values).map(|(name, value)| json!({"name": name, label: value})).collect()
}

fn count(ballots: &BallotBox, method: CountMethodId, seats: u16, document: Value) -> Count {
    ballots.count_under(&rules(method, seats), &bylaws(document), &[]).unwrap()
}

fn passed_over(count: &Count) -> Vec<&str> {
    findings(count).passed_over.iter().map(|passed| passed.who.name.as_str()).collect()
}

fn flaw(ballots: &BallotBox, method: CountMethodId, seats: u16, document: Value) -> String {
    match ballots.count_under(&rules(method, seats), &bylaws(document), &[]) {
        Err(RulesError::Bylaws(flaw)) => flaw.reason,
        other => panic!("not refused: {other:?}"),
    }
}

/// Tries every committee, and returns the one that prefers earlier candidates.
fn best_committee(bylaws: &Bylaws, seats: u16) -> Option<Vec<&str>> {
    let people = bylaws.candidates.len();
    let members =
        |committee: u32| (0..people).filter(move |at| committee >> (people - 1 - at) & 1 == 1).map(|at| &bylaws.candidates[at]);
    let meets = |committee: u32, limit: &Limit| {
        let value = limit.value.as_deref().unwrap();
        let held = members(committee).filter(|member| member.get(&limit.label) == Some(value)).count() as u16;
        held + limit.held_by(value) >= limit.at_least
            && limit.at_most.is_none_or(|most| held <= most.saturating_sub(limit.held_by(value)))
    };
    let is_allowed =
        |committee: &u32| committee.count_ones() <= seats.into() && bylaws.limits.iter().all(|limit| meets(*committee, limit));
    Some(members((0..1 << people).rev().find(is_allowed)?).map(|member| member.name.as_str()).collect())
}

fn any_limit() -> impl Strategy<Value = Limit> {
    (0..2usize, 0..3u8, 0..3u16, 0..4u16, 0..2u16).prop_map(|(label, value, least, more, held)| {
        let mut limit = Limit::at_most(["region", "sex"][label], least + more).only_for(value.to_string());
        limit.at_least = least;
        limit.held.insert(value.to_string(), held);
        limit
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 1_500, rng_seed: proptest::test_runner::RngSeed::Fixed(72), ..ProptestConfig::default() })]

    #[test]
    fn limits_agree_with_brute_force(
        people in prop::collection::vec((0..3u8, 0..3u8), 5..=8),
        limits in prop::collection::vec(any_limit(), 1..5),
        seats in 1..6u16,
    ) {
        let mut bylaws = Bylaws::default();
        let person = |(name, (region, sex)): (&&str, &(u8, u8))| Labelled::new(*name).with("region", region.to_string()).with("sex", sex.to_string());
        (bylaws.candidates, bylaws.limits) = (NAMES.iter().zip(&people).map(person).collect(), limits);
        let ballots = votes(&[80, 70, 60, 50, 40, 30, 20, 10][..people.len()]);
        match (ballots.count_under(&rules(CountMethodId::Plurality, seats), &bylaws, &[]), best_committee(&bylaws, seats)) {
            (Ok(count), Some(best)) => prop_assert_eq!((count.elected(), findings(&count).shortfalls.len()), (best, 0)),
            (Ok(count), None) => prop_assert!(!findings(&count).shortfalls.is_empty()),
            (Err(refusal), best) => prop_assert!(best.is_none(), "{refusal}, although {best:?} would do"),
        }
    }

    #[test]
    fn a_majority_a_quorum_and_the_usual_ties_mean_the_same_as_conditions_and_a_chain(
        method in prop::sample::select(CountMethodId::ALL.to_vec()),
        lines in prop::collection::vec((1..4u64, prop::sample::subsequence(NAMES[..5].to_vec(), 1..=5).prop_shuffle()), 1..7),
        (seats, fails, reopens) in (1..4u16, any::<bool>(), any::<bool>()),
        majority in prop::sample::select(vec![Majority::MostVotes, Majority::Simple, Majority::TwoThirds, Majority::Absolute]),
        quorum_percent in prop::sample::select(vec![0, 25, 50]),
    ) {
        let method = if method == CountMethodId::Score { CountMethodId::Approval } else { method };
        let mut ballots = ballots("Ada Bob Cyd Dan Eve", &[]);
        lines.iter().for_each(|(count, names)| ballots.add_ranking(*count, names.iter().copied()).unwrap());
        let mut thresholds = if method.takes_thresholds() { Thresholds { majority, quorum_percent } } else { Thresholds::default() };
        if reopens && !method.is_list_method() {
            thresholds = thresholds.with_reopen(4);
        }
        let ties = (fails && (method.takes_thresholds() || method.transfers_votes())).then_some(Ties::Fail);
        let rules = Rules { thresholds, ties, roll: Some(20), ..rules(method, if method.fills_one_seat() { 1 } else { seats }) };
        let (plain, under) = (ballots.count(&rules).unwrap(), ballots.count_under(&rules, &bylaws(json!({"allows_vacancies": true})), &[]).unwrap());
        prop_assert_eq!(&plain.outcome.seats, &under.outcome.seats);
        prop_assert_eq!(plain.decision() == Decision::NoQuorum, under.decision() == Decision::NoQuorum);
    }
}

#[test]
fn a_cap_counts_sitting_members_and_names_seats_and_substitutes_in_order() {
    let document = json!({
        "limits": [{"label": "employer", "at_most": 2, "held": {"Acme": 1}}],
        "named_seats": [{"name": "two years", "seats": 1}, {"name": "one year", "seats": 1}],
        "substitutes": 1,
        "candidates": labels("employer", &["Acme", "Acme", "Bolt", "Bolt"]),
    });
    let count = count(&votes(&[9, 8, 7, 6, 5]), CountMethodId::Plurality, 2, document);
    let seats: Vec<_> =
        findings(&count).seated.iter().map(|seated| (seated.who.name.as_str(), seated.seat.as_deref().unwrap())).collect();
    assert_eq!(seats, [("Ada", "two years"), ("Cyd", "one year")]);
    assert_eq!(findings(&count).passed_over[0].reason, Reason::Maximum { limit: 0, value: "Acme".to_owned() });
    assert_eq!(findings(&count).substitutes[0].who.name, "Bob", "the cap may no longer bar him when a seat falls vacant");
}

#[test]
fn a_minimum_without_candidates_lapses_or_leaves_seats_vacant() {
    let mut bylaws = bylaws(
        json!({"limits": [{"label": "sex", "value": "f", "at_least": 2}], "candidates": labels("sex", &["m", "m", "m", "f"])}),
    );
    let count = |bylaws: &Bylaws| votes(&[9, 8, 7, 1]).count_under(&rules(CountMethodId::Plurality, 3), bylaws, &[]).unwrap();
    assert_eq!(count(&bylaws).elected(), ["Ada", "Bob", "Dan"]);
    bylaws.limits[0].if_too_few = IfTooFew::Vacant;
    let vacant = count(&bylaws);
    assert_eq!((vacant.elected(), findings(&vacant).vacant), (vec!["Ada", "Dan"], 1));
}

#[test]
fn moving_up_and_recounting_can_elect_different_people() {
    let ballots = ballots("Ada Bob Cyd Dan", &[(10, "Ada"), (9, "Bob Dan"), (5, "Cyd"), (2, "Dan")]);
    let elected = |how| {
        let limits = json!([{"label": "employer", "at_most": 1}]);
        let count = count(
            &ballots,
            CountMethodId::ScottishStv,
            2,
            json!({"limits": limits, "stv_limits": how, "candidates": labels("employer", &["Acme", "Acme"])}),
        );
        assert_eq!(passed_over(&count), ["Bob"]);
        count.elected().join(" ")
    };
    assert_eq!((elected("move-up").as_str(), elected("recount").as_str()), ("Ada Cyd", "Ada Dan"));
}

#[test]
fn an_option_that_misses_its_majority_against_the_default_drops_out_before_the_paths() {
    let ballots = ballots("Ada Bob Cyd", &[(60, "Ada Bob Cyd"), (40, "Bob Cyd Ada")]);
    let conditions = json!([
        {"measure": "above-default", "needs": "3/2", "of": "root-of-entitled"},
        {"measure": "above-default", "needs": "3/4", "only": ["Ada"]},
    ]);
    let bylaws = bylaws(json!({"method": "debian", "default_option": "Cyd", "conditions": conditions}));
    let count = ballots.count_under(&Rules { roll: Some(1_000), ..rules(CountMethodId::Schulze, 1) }, &bylaws, &[]).unwrap();
    assert_eq!((count.elected(), passed_over(&count)), (vec!["Bob"], vec!["Ada"]));
    assert_eq!(findings(&count).conditions[0].checks[0].needed, Some(48), "1.5 × √1000 is 47.4");
}

#[test]
fn a_third_is_exact() {
    let bylaws = bylaws(json!({"conditions": [{"measure": "turnout", "needs": "1/3"}]}));
    let decision = |roll| {
        votes(&[20, 13])
            .count_under(&Rules { roll: Some(roll), ..rules(CountMethodId::MeekStv, 1) }, &bylaws, &[])
            .unwrap()
            .decision()
    };
    assert_eq!((decision(99), decision(100)), (Decision::Elected, Decision::NoQuorum));
}

#[test]
fn a_chain_narrows_a_tie_and_waits_for_a_person() {
    let born = labels("born", &["1980-01-01", "1975-06-30", "1975-06-30"]);
    let (ballots, bylaws) = (votes(&[4, 4, 4]), bylaws(json!({"ties": [{"lowest": "born"}, "person"], "candidates": born})));
    let waiting = ballots.count_under(&rules(CountMethodId::Plurality, 1), &bylaws, &[]).unwrap();
    let open = findings(&waiting).open_tie.clone().unwrap();
    assert_eq!((open.among.as_slice(), open.places, waiting.elected().len()), (&[1, 2][..], 1, 0));
    assert!(!open.is_decided_by(&open.decide(vec![0], "The chair")) && !open.is_decided_by(&open.decide(vec![1, 2], "The chair")));

    let decided = ballots.count_under(&rules(CountMethodId::Plurality, 1), &bylaws, &[open.decide(vec![2], "The chair")]).unwrap();
    let tie = &findings(&decided).ties[0];
    assert_eq!((decided.elected(), &tie.ended_by, tie.decided_by.as_deref()), (vec!["Cyd"], &TieStep::Person, Some("The chair")));
}

#[test]
fn a_tie_for_the_longer_term_is_broken_and_reported() {
    let named = json!([{"name": "two years", "seats": 1}, {"name": "one year", "seats": 1}]);
    let winner = |seed: u8| {
        let rules = Rules { seed: Seed::Words(seed.to_string()), ..rules(CountMethodId::ScottishStv, 2) };
        let count = votes(&[5, 5, 1]).count_under(&rules, &bylaws(json!({"named_seats": named})), &[]).unwrap();
        assert_eq!(findings(&count).ties[0].between, [0, 1]);
        count.elected()[0].to_owned()
    };
    assert!((0..8).any(|seed| winner(seed) == "Ada") && (0..8).any(|seed| winner(seed) == "Bob"));
}

#[test]
fn yes_and_no_order_by_yes_votes_or_by_their_share() {
    let mut ballots = ballots("Ada Bob Cyd", &[]);
    ballots.add_scores(6, [("Ada", 1)]).unwrap();
    ballots.add_scores(4, [("Ada", 0), ("Bob", 1)]).unwrap();
    let elected = |ballot, seats| count(&ballots, CountMethodId::Approval, seats, json!({"ballot": ballot})).elected().join(" ");
    assert_eq!([elected("yes-no", 1), elected("yes-no-by-share", 1), elected("yes-no-by-share", 3)], ["Ada", "Bob", "Bob Ada"]);
}

#[test]
fn several_winners_can_each_have_more_yes_than_no_although_a_ballot_has_one_yes() {
    let contest =
        voting_count::Contest { seats: 2, max: 1, ..voting_count::Contest::new("Auditors", CountMethodId::Approval, NAMES) };
    let conditions = json!([{"measure": "votes", "needs": "more than 1/2", "of": "for-and-against"}]);
    assert_eq!(bylaws(json!({"ballot": "yes-no", "conditions": conditions})).check(&contest), Ok(()));
}

#[test]
fn a_ranking_fills_at_most_200_seats() {
    let contest = |seats| voting_count::Contest { seats, ..voting_count::Contest::new("Council", CountMethodId::MeekStv, NAMES) };
    assert_eq!(
        [200, 201].map(|seats| bylaws(json!({"allows_vacancies": true})).check_applicable(&contest(seats)).is_ok()),
        [true, false]
    );
}

#[test]
fn a_ballot_with_too_many_points_is_invalid() {
    let mut ballots = ballots("Ada Bob", &[]);
    ballots.add_scores(1, [("Ada", 3)]).unwrap();
    ballots.add_scores(5, [("Ada", 1), ("Bob", 3)]).unwrap();
    let count = count(&ballots, CountMethodId::Score, 1, json!({"total_points": 3}));
    assert_eq!((count.elected(), count.ballots.invalid), (vec!["Ada"], 5));
}

#[test]
fn largest_remainders_take_back_a_seat_that_a_rounded_quota_gives_out_twice() {
    let seats = |quota, votes: &BallotBox, seats| {
        count(votes, CountMethodId::Dhondt, seats, json!({"method": "largest-remainder", "quota": quota})).outcome.seats
    };
    assert_eq!(seats("hare", &votes(&[47_000, 16_000, 15_800, 12_000, 6_100, 3_100]), 10), [5, 2, 1, 1, 1, 0]);
    assert_eq!(seats("droop", &votes(&[47_000, 16_000, 15_800, 12_000, 6_100, 3_100]), 10), [5, 2, 2, 1, 0, 0]);
    assert_eq!(seats("hagenbach-bischoff", &votes(&[21, 20]), 3), [2, 1], "the quota is 10, which each list has twice");
}

#[test]
fn a_list_promotes_its_favourites_and_passes_on_the_seats_that_it_cannot_fill() {
    let document = |lists| json!({"ballot": "people", "method": "dhondt", "lists": lists, "candidates": labels("list", &["Red", "Red", "Red", "Blue"])});
    let elected =
        |lists, ballots: &[u64], seats| count(&votes(ballots), CountMethodId::Approval, seats, document(lists)).elected().join(" ");
    assert_eq!(elected(json!({"order": "promote", "bar": "11/10"}), &[9, 10, 11, 1], 2), "Cyd Ada");
    assert_eq!(elected(json!({"order": "votes"}), &[9, 10, 11, 1], 2), "Cyd Bob");
    assert_eq!(elected(json!({}), &[1, 1, 1, 90], 2), "Dan Ada");
    assert_eq!(elected(json!({"if_exhausted": "vacant"}), &[1, 1, 1, 90], 2), "Dan");
}

#[test]
fn a_minimum_takes_the_weakest_seat_and_looks_to_other_lists_last() {
    let person = |name, list, sex| json!({"name": name, "list": list, "sex": sex});
    let people = [
        person("A1", "Ada", "m"),
        person("A2", "Ada", "m"),
        person("A3", "Ada", "f"),
        person("B1", "Bob", "m"),
        person("C1", "Cyd", "f"),
    ];
    let document = json!({"lists": {}, "limits": [{"label": "sex", "value": "f", "at_least": 2}], "candidates": people});
    let count = count(&votes(&[100, 40, 10]), CountMethodId::Dhondt, 3, document);
    assert_eq!((count.elected(), passed_over(&count)), (vec!["A1", "A3", "C1"], vec!["B1", "A2"]));
    assert_eq!(count.outcome.seats, [2, 0, 1]);
}

#[test]
fn contradictions_are_refused_with_their_reason() {
    let (ballots, sexes) = (votes(&[3, 2, 1]), labels("sex", &["f", "m", "m"]));
    let cases = [
        (json!({"limits": [{"label": "sex", "at_least": 2}], "candidates": sexes}), "add up to 4 seats, but the question fills 2"),
        (
            json!({"limits": [{"label": "sex", "at_most": 1}, {"label": "sex", "value": "m", "at_least": 2}], "candidates": sexes}),
            "may win at most 1",
        ),
        (json!({"limits": [{"label": "employer", "at_most": 1}], "candidates": sexes}), "no candidate has the label `employer`"),
        (json!({"limits": [{"label": "sex", "value": "F", "at_least": 1}], "candidates": sexes}), "differ only in their capitals"),
        (json!({"conditions": [{"measure": "votes", "needs": "2/3"}]}), "2 winners cannot each have"),
        (json!({"conditions": [{"measure": "turnout", "needs": "4/3"}]}), "nothing can reach"),
        (json!({"ties": ["lot", "person"]}), "must be the last"),
        (json!({"named_seats": [{"name": "chair", "seats": 1}]}), "add up to 1"),
    ];
    for (document, reason) in cases {
        let said = flaw(&ballots, CountMethodId::Plurality, 2, document);
        assert!(said.contains(reason), "{said}");
    }
}
