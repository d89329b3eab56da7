#![allow(clippy::unwrap_used)]

use serde_json::{from_value, json};
use voting_api::{NO_START, awaits_nominations, kept_places};
use voting_core::count::bylaws::Condition;
use voting_core::count::{QuorumOf, RequiredMajority, Thresholds};
use voting_core::election::{Charter, Contest, CountMethodId, ElectionDefinition, Question, VoteOf};
use voting_core::ids::{Digest, ElectionId};
use voting_core::time::Timestamp;

use super::afresh::without_withdrawn;
use super::posts::{for_next_year, with_called_seats};
use super::quorum::with_intended_quorums;
use super::{Differences, History, quorums_of_heads};
use crate::elections::by_head::{by_head, condition_by_weight};

fn charter(contests: Vec<Contest>) -> Charter {
    let usual = voting_core::testing::definition(1, &["Ada"]);
    ElectionDefinition { contests, description: String::new(), ..usual }.into()
}

fn post(title: &str, seats: u16, names: &[&str]) -> Contest {
    Contest { seats, ..Contest::new(title, CountMethodId::Approval, names.iter().copied()) }
}

fn called(title: &str, seats: u16, names: &[&str]) -> Contest {
    let places = kept_places(names.len(), seats);
    let all: Vec<&str> = names.iter().copied().chain(places.iter().map(String::as_str)).collect();
    post(title, seats, &all)
}

fn sentences(old: &Charter, new: &Charter) -> Vec<String> {
    Differences::between(old, new).into_sentences().into_iter().map(|difference| difference.message).collect()
}

#[test]
fn a_post_with_too_few_left_keeps_its_seats_and_brings_nobody_back() {
    let chair = Contest { withdrawn: vec![0], ..post("Chair", 1, &["Ada", "Bob", "Cyd"]) };
    let old = charter(vec![chair, Contest { withdrawn: vec![1], ..post("Auditors", 2, &["Dan", "Eve"]) }]);
    let new = without_withdrawn(old.clone());
    new.check().unwrap();
    let expected = [
        "“Chair”: Ada has withdrawn, and is not on the ballot.",
        "“Auditors”: Eve has withdrawn, and is not on the ballot.",
        "“Auditors”: There are fewer candidates than seats.",
    ];
    assert_eq!(sentences(&old, &new), expected);
}

#[test]
fn somebody_whom_the_rules_need_stays_on_the_ballot_as_withdrawn() {
    let rules = json!({"limits": [{"label": "employer", "at_most": 1}], "candidates": [{"name": "Ada", "employer": "Acme"}]});
    let board = Contest { withdrawn: vec![0], ..post("Board", 2, &["Ada", "Bob", "Cyd"]) };
    let chair = Contest { withdrawn: vec![0], ..post("Chair", 1, &["Ada", "Bob"]) };
    let old = charter(vec![board.clone(), chair]).with_bylaws(vec![from_value(rules).unwrap()]);
    let new = without_withdrawn(old);
    assert_eq!(new.definition.contests, [board, post("Chair", 1, &["Bob"])]);
}

/// Nobody stood for Law, Ada alone for Chair, and two for three auditors' seats.
fn after_nominations() -> (Charter, History) {
    let motion = Contest::new("Dues", CountMethodId::Plurality, ["Yes", "No"]);
    let mut before =
        charter(vec![called("Law", 2, &[]), motion.clone(), called("Chair", 1, &["Ada"]), called("Auditors", 3, &["Dan", "Eve"])]);
    before.definition.description = "Welcome.".to_owned();
    let remark = Question { text: "There are fewer candidates than the 3 seats.".to_owned(), ..Question::default() };
    let mut after =
        charter(vec![motion, post("Auditors", 2, &["Dan", "Eve"])]).with_questions(Vec::new(), vec![Question::default(), remark]);
    after.definition.description =
        "Welcome.\n\nThere are no candidates for “Law”.\n\nElected unopposed for “Chair”: Adda.".to_owned();
    after.terms = after.terms.with_nominations(Some(Digest::ZERO));
    (after.clone(), History::of(&[before, after]))
}

#[test]
fn a_replacement_has_the_seats_that_nominations_were_called_for() {
    let (old, history) = after_nominations();
    let new = with_called_seats(old.clone(), &old, &history);
    new.check().unwrap();
    let expected = [
        "“Auditors”: It fills 3 seats, not 2.",
        "“Auditors”: There are fewer candidates than seats.",
        "“Auditors”: The wording is different.",
    ];
    assert_eq!(sentences(&old, &new), expected);
    assert_eq!(history.reduced_posts(), [("Auditors".to_owned(), 3)]);
}

#[test]
fn next_year_has_every_post_in_its_place_and_no_word_about_last_years_candidates() {
    let (announced, history) = after_nominations();
    let mut corrected = announced.clone();
    corrected.definition.description = announced.definition.description.replace("Adda", "Ada");
    let new = for_next_year(corrected, &announced, &history);
    let contests = new.definition.contests.iter();
    let posts: Vec<_> = contests.map(|contest| (contest.title.as_str(), contest.seats, awaits_nominations(contest))).collect();
    assert_eq!(posts, [("Law", 2, true), ("Dues", 1, false), ("Chair", 1, true), ("Auditors", 3, true)]);
    assert_eq!(new.definition.contests[3], called("Auditors", 3, &[]));
    assert_eq!(new.definition.description, "Welcome.");
    assert!(new.terms.questions().is_empty());
}

#[test]
fn next_year_counts_by_weight_again_unless_the_organiser_edited_the_vote() {
    let mut weighted = charter(vec![post("Chair", 1, &["Ada", "Bob"])]);
    weighted.definition.opens_at = NO_START;
    weighted.terms = weighted.terms.with_vote(VoteOf { meeting: ElectionId([1; 16]), follows: None });
    let edited = by_head(weighted.clone());
    let mut changed = edited.clone();
    changed.definition.opens_at = Timestamp::MAX;
    let next = |last: &Charter| for_next_year(last.clone(), last, &History::of(&[weighted.clone(), last.clone()]));
    assert_eq!(sentences(&changed, &next(&changed)), ["“Chair”: Votes count by weight, not one for each voter."]);
    assert_eq!(next(&edited), edited);
}

fn with_quorum(quorum_percent: u8, of: QuorumOf) -> Charter {
    let thresholds = Thresholds { quorum_percent, ..Thresholds::default() }.with_quorum_of(of);
    charter(vec![Contest { thresholds, ..post("Chair", 1, &["Ada", "Bob"]) }])
}

#[test]
fn a_quorum_of_weight_keeps_the_chair_from_counting_by_head() {
    assert_eq!(condition_by_weight(&with_quorum(60, QuorumOf::Weight)), Some("Chair"));
    assert_eq!(condition_by_weight(&with_quorum(60, QuorumOf::Voters)), None);
    assert_eq!(condition_by_weight(&with_quorum(0, QuorumOf::Weight)), None);
}

#[test]
fn an_older_quorum_of_weight_in_a_vote_by_head_is_warned_of_or_mended() {
    let old = by_head(with_quorum(60, QuorumOf::Weight));
    let warnings = quorums_of_heads(&old);
    assert_eq!(warnings.len(), 1);
    assert!(warnings[0].message.starts_with("“Chair”: The quorum counts voters"), "{warnings:?}");

    let new = with_intended_quorums(old.clone());
    new.check().unwrap();
    assert_eq!(new.definition.contests[0].thresholds, Thresholds::default());
    let quorum: Condition = from_value(json!({"measure": "turnout", "needs": "60/100", "by": "weight"})).unwrap();
    assert_eq!(new.terms.bylaws(0).conditions, [quorum]);
    assert!(quorums_of_heads(&new).is_empty());
    let expected = "“Chair”: The quorum now counts by weight, as it was meant to. In the earlier election, it counted voters.";
    assert_eq!(sentences(&old, &new), [expected]);
}

#[test]
fn a_percentage_of_turnout_without_a_unit_is_doubted_in_a_vote_by_head() {
    let with_condition = |condition: serde_json::Value| {
        let charter = with_quorum(0, QuorumOf::Voters);
        let mut sheets = super::sheet::Sheet::all(&charter);
        sheets[0].bylaws.conditions.push(from_value(condition).unwrap());
        super::sheet::with_sheets(charter, &sheets)
    };
    let older = with_condition(json!({"measure": "turnout", "needs": "60/100"}));
    assert!(quorums_of_heads(&older).is_empty(), "only a vote by head lost the unit");
    let warnings = quorums_of_heads(&by_head(older));
    assert_eq!(warnings.len(), 1);
    assert!(warnings[0].message.starts_with("“Chair”: The quorum counts voters, not their weight."), "{warnings:?}");

    for sound in [
        json!({"measure": "turnout", "needs": "60/100", "by": "heads"}),
        json!({"measure": "turnout", "needs": "60/100", "by": "weight"}),
        json!({"measure": "turnout", "needs": "2/3"}),
        json!({"measure": "attendance", "needs": "60/100"}),
    ] {
        assert!(quorums_of_heads(&by_head(with_condition(sound.clone()))).is_empty(), "{sound}");
    }
}

#[test]
fn every_other_quorum_stays_as_it_is() {
    let poll = by_head(with_quorum(0, QuorumOf::Weight));
    for sound in [with_quorum(60, QuorumOf::Weight), by_head(with_quorum(60, QuorumOf::Voters)), poll] {
        assert!(quorums_of_heads(&sound).is_empty());
        assert_eq!(with_intended_quorums(sound.clone()), sound);
    }
}

#[test]
fn every_change_of_a_charter_is_named() {
    let old = charter(vec![Contest { withdrawn: vec![2], ..post("Chair", 1, &["Ada", "Bob", "Cyd"]) }, post("Board", 1, &["Dan"])]);
    assert!(sentences(&old, &old).is_empty());
    type Change = fn(&mut Contest);
    let changes: [(Change, &str); 9] = [
        (|chair| chair.withdrawn.clear(), "Cyd had withdrawn, but is on the ballot again."),
        (|chair| chair.options.swap(0, 1), "The options are in a different order."),
        (|chair| chair.options[0].description.push('!'), "Ada has a different description, photo or statement."),
        (|chair| chair.title.push('s'), "It was called “Chair”."),
        (|chair| chair.seats = 2, "It fills 2 seats, not 1."),
        (|chair| chair.max = 1, "Voters can choose only one option, not 3."),
        (|chair| chair.allow_blank = false, "Voters can no longer leave it blank."),
        (|chair| chair.thresholds.quorum_percent = 10, "The quorum is 10%, not 0%."),
        (
            |chair| chair.thresholds = chair.thresholds.with_required(RequiredMajority::SIMPLE),
            "This majority is now needed: “More than half of the votes cast, not counting blank ballots”.",
        ),
    ];
    for (change, expected) in changes {
        let mut new = old.clone();
        change(&mut new.definition.contests[0]);
        assert_eq!(sentences(&old, &new), [format!("“{}”: {expected}", new.definition.contests[0].title)]);
    }
    let quorum = from_value(json!({"conditions": [{"measure": "turnout", "needs": 5}]})).unwrap();
    let dropped = sentences(&old.clone().with_bylaws(vec![quorum]), &old);
    assert!(
        dropped.iter().any(|one| one.starts_with("“Chair”: This rule no longer applies: ") && one.contains('5')),
        "{dropped:?}"
    );
    let fewer = charter(old.definition.contests[..1].to_vec());
    assert_eq!(sentences(&old, &fewer), ["“Board” is left off the ballot."]);
}

#[test]
fn a_post_that_was_renamed_after_its_nominations_gets_its_seats_back() {
    let before = charter(vec![called("Audit", 3, &["Dan", "Eve"])]);
    let mut after = charter(vec![post("Audit", 2, &["Dan", "Eve"])]);
    after.terms = after.terms.with_nominations(Some(Digest::ZERO));
    let mut renamed = after.clone();
    renamed.definition.contests[0].title = "Auditors".to_owned();
    let history = History::of(&[before, after, renamed.clone()]);
    assert_eq!(history.reduced_posts(), [("Auditors".to_owned(), 3)]);
    assert_eq!(with_called_seats(renamed.clone(), &renamed, &history).definition.contests[0].seats, 3);
    assert_eq!(for_next_year(renamed.clone(), &renamed, &history).definition.contests, [called("Auditors", 3, &[])]);
}

#[test]
fn a_simple_majority_is_no_difference_for_a_motion() {
    let motion = Question { is_motion: true, ..Question::default() };
    let old =
        charter(vec![Contest::new("Boat", CountMethodId::Plurality, ["For", "Against"])]).with_questions(Vec::new(), vec![motion]);
    let mut new = old.clone();
    new.definition.contests[0].thresholds = old.definition.contests[0].thresholds.with_required(RequiredMajority::SIMPLE);
    assert!(sentences(&old, &new).is_empty());
}

#[test]
fn a_difference_is_worded_in_every_language() {
    let old = charter(vec![Contest { withdrawn: vec![0, 1], ..post("Chair", 1, &["Ada", "Bob", "Cyd"]) }]);
    let found = Differences::between(&old, &without_withdrawn(old.clone())).into_sentences();
    assert_eq!(found[0].message_in("de"), "„Chair“: Ada und Bob haben zurückgezogen und stehen nicht auf dem Stimmzettel.");
    assert_eq!(found[0].message_in("es"), "«Chair»: Ada y Bob se han retirado y no figuran en la papeleta.");
}

#[test]
fn next_year_drops_a_remark_of_the_closing_that_was_corrected_before_a_replacement() {
    let (announced, history) = after_nominations();
    let mut replacement = announced.clone();
    replacement.definition.description = announced.definition.description.replace("Adda", "Ada");
    let history = History::of(&[history.closings[0].before.clone(), announced, replacement.clone()]);
    assert_eq!(for_next_year(replacement.clone(), &replacement, &history).definition.description, "Welcome.");
}

#[test]
fn a_second_call_for_nominations_does_not_lose_the_posts_of_the_first() {
    let (announced, mut history) = after_nominations();
    let titles = |history: &History| {
        let next = for_next_year(announced.clone(), &announced, history);
        next.definition.contests.into_iter().map(|contest| contest.title).collect::<Vec<_>>()
    };
    let expected = titles(&history);
    assert!(expected.len() > announced.definition.contests.len());
    history.closings.push(super::history::Closing { before: announced.clone(), after: announced.clone() });
    assert_eq!(titles(&history), expected);
}

#[test]
fn a_run_off_does_not_drop_the_rules_that_hold_across_rounds() {
    let with = |title: &str, rules| {
        let mut charter = charter(vec![post("Board", 1, &["Ada", "Bob"])]).with_bylaws(vec![from_value(rules).unwrap()]);
        title.clone_into(&mut charter.definition.title);
        charter
    };
    let first = with("Board", json!({"one_office": true, "limits": [{"label": "firm", "at_most": 2}]}));
    let run_off = with("Board (round 2)", json!({"limits": [{"label": "firm", "at_most": 2, "held": {"Acme": 1}}]}));
    assert_eq!(Differences::of_run_off(&first, &run_off).into_sentences(), []);
}
