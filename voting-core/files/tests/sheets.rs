//! What a returning officer needs to defend a count: every recount, the figures of a tie, and the right names for seats and ties.

use serde_json::json;
use voting_ballot_files::report::command_as_counted;
use voting_ballot_files::{FileCountError, FileCounter};
use voting_count::{Digest, Edition, Lot, Seed};

use crate::support::{STV, count, count_with, counter, json, read_for};

const RECOUNT: &str = "method = 'scottish-stv'\nseats = 2\nstv_limits = 'recount'\nlimits = [{ label = 'employer', at_most = 1 }]\n\
                       candidates = [{ name = 'Ada', employer = 'Acme' }, { name = 'Bob', employer = 'Acme' }]\n";

/// Returns the words of the first line below a heading that has this name.
fn row<'a>(text: &'a str, heading: &str, name: &str) -> Vec<&'a str> {
    let (_, below) = text.split_once(&format!("\n{heading}\n")).unwrap();
    below.lines().find(|line| line.contains(name)).unwrap().split_whitespace().collect()
}

#[test]
fn each_count_has_its_own_table_and_quota() {
    for edition in [Edition::First, Edition::Second] {
        let mut counter = counter(RECOUNT);
        counter.edition = edition;
        let counted = count_with(counter, STV).unwrap();
        let text = counted.text();
        for report in [&text, &counted.page()] {
            assert!(report.contains("Nobody is left out of this count. The quota was 34"), "{report}");
            assert!(report.contains("This count leaves out Bob. The quota was 34"), "{report}");
        }
        assert_eq!(row(&text, "Votes: count 1 of 2", "Bob")[1], "35.00000");
        assert_eq!(row(&text, "Votes: count 1 of 2", "Dan")[1], "10.00000");
        assert_eq!(row(&text, "Votes: count 2 of 2", "Dan")[1], "45.00000");
        let working = &json(&counted)["working"];
        assert_eq!(working["left_out"], json!([1]));
        assert_eq!(working["earlier"][0]["outcome"]["rounds"][0]["elected"], json!([0, 1]));
    }
    let text = count(RECOUNT, STV).text();
    assert!(text.contains("elected, count 1\n") && text.contains("elected, count 2, stage 1\n"), "{text}");
}

#[test]
fn a_report_of_the_first_edition_says_so() {
    let mut former = counter(RECOUNT);
    former.edition = Edition::First;
    let counted = count_with(former, STV).unwrap();
    assert_eq!(counted.elected(), ["Dan", "Ada"]);
    assert!(counted.text().contains("the earlier counting rules (edition 1)"));
    let report = json(&counted);
    assert_eq!(report["edition"], 1);
    assert!(report["command"].as_str().unwrap().ends_with(" --edition 1"));
    assert!(!count(RECOUNT, STV).text().contains("edition"));
}

#[test]
fn a_final_tie_keeps_its_figures() {
    for method in ["instant-runoff", "scottish-stv"] {
        let counted = count(&format!("method = '{method}'"), "16: Ada\n16: Bob\n");
        let text = counted.text();
        for name in ["Ada", "Bob"] {
            assert_eq!(row(&text, "Result", name)[2].trim_end_matches(".00000"), "16", "{text}");
        }
        let options = &json(&counted)["options"];
        assert_eq!(options[0]["total"], options[1]["total"]);
    }
}

#[test]
fn a_winner_without_a_vote_is_explained_without_any_rules() {
    let counted = count("method = 'scottish-stv'\nseats = 2", "2 2\n3 1 0\n0\nAda\nBob\n");
    assert_eq!(counted.working.without_votes, [1]);
    let sentence = counted.sentences().1[0].to_string();
    assert!(counted.text().contains(&sentence) && counted.page().contains(&sentence), "{sentence}");
    assert_eq!(json(&counted)["explanations"], json!([sentence]));
}

#[test]
fn none_of_the_above_is_never_elected() {
    for rules in ["method = 'plurality'\nseats = 3", "method = 'plurality'\nseats = 3\nsubstitutes = 1"] {
        let counted = count(rules, "4 3\n5 1 0\n4 2 0\n2 3 0\n1 4 0\n0\nAda\n\"None of the above\"\nBob\nCyd\n");
        assert_eq!(counted.elected_line(), "elected: Ada; 2 seats stay vacant");
        assert!(counted.text().contains("2 seats stay vacant: the voters chose “None of the above”."));
        assert!(!counted.text().contains("The count left") && !counted.page().contains("The count left"));
        assert!(!counted.text().contains("not filled"));
        let report = json(&counted);
        assert_eq!(report["vacant_seats"], 2);
        assert_eq!(report["options"][1]["elected"], false);
    }
}

#[test]
fn a_tie_between_people_on_a_list_has_their_names() {
    let people = "list;candidate;votes\nRed;Ada;30\nRed;Bob;30\nBlue;Cyd;9\n";
    let drawn = count("method = 'dhondt'\nseats = 1\nties = ['lot']", people);
    assert!(row(&drawn.text(), "Ties", "Ada").concat().contains("Bob"), "{}", drawn.text());
    assert!(drawn.outcome.ties.is_empty(), "its options are the lists");

    let mut by_person = counter("method = 'dhondt'\nseats = 1\nties = ['person']");
    let open = count_with(by_person.clone(), people).unwrap_err();
    assert_eq!(open.to_string(), "Ada and Bob are tied, and the rules let a person decide which of them comes first");
    by_person.decided = vec!["Bob".to_owned()];
    assert_eq!(count_with(by_person, people).unwrap().elected(), ["Bob"]);
}

#[test]
fn a_withdrawal_from_a_closed_list_is_reported_and_repeated() {
    let mut counter = counter(
        "method = 'dhondt'\nseats = 1\nlists = { label = 'list' }\n\
         candidates = [{ name = 'Ada', list = 'Red' }, { name = 'Bob', list = 'Red' }, { name = 'Cyd', list = 'Blue' }]",
    );
    counter.rules.withdrawn = vec!["Ada".to_owned()];
    let counted = count_with(counter, "5: Red\n2: Blue\n").unwrap();
    assert_eq!(counted.elected(), ["Bob"]);
    assert!(json(&counted)["command"].as_str().unwrap().contains(" --withdrawn Ada "));
}

#[test]
fn a_file_draws_the_lot_of_any_question() {
    let seed = Digest([7; 32]);
    let mut winners = Vec::new();
    for contest in 0..8 {
        let mut counter = counter("method = 'scottish-stv'");
        counter.rules.seed = Seed::Given(seed);
        counter.lot_contest = contest;
        let counted = count_with(counter, "1: Ada\n1: Bob\n").unwrap();
        let first = Lot { seed, contest }.order([0, 1])[0];
        assert_eq!(counted.elected(), [counted.name(first)]);
        assert_eq!(counted.text().contains(&format!(" --lot-question {}\n", contest + 1)), contest > 0);
        winners.push(first);
    }
    assert!(winners.contains(&0) && winners.contains(&1));
    let command = command_as_counted("voting count a.blt", &["Ada Lark"], Some(Lot { seed, contest: 1 }), Edition::First);
    assert_eq!(command, format!("voting count a.blt --withdrawn 'Ada Lark' --seed {seed} --lot-question 2 --edition 1"));
}

#[test]
fn a_person_decides_which_list_gives_way() {
    let mut counter = counter(
        "method = 'dhondt'\nseats = 2\nties = ['person']\nlists = { label = 'list' }\n\
         limits = [{ label = 'sex', value = 'f', at_least = 1 }]\n\
         candidates = [{ name = 'Al', list = 'Red', sex = 'm' }, { name = 'Ann', list = 'Red', sex = 'f' }, \
         { name = 'Bob', list = 'Blue', sex = 'm' }, { name = 'Bea', list = 'Blue', sex = 'f' }]",
    );
    let ballots = "2 2\n2 1 0\n2 2 0\n0\nRed\nBlue\n";
    let open = count_with(counter.clone(), ballots).unwrap_err();
    assert_eq!(open, FileCountError::WhoGivesWay { among: vec!["Red".to_owned(), "Blue".to_owned()] });
    counter.decided = vec!["Red".to_owned()];
    let counted = count_with(counter, ballots).unwrap();
    let mut elected = counted.elected();
    elected.sort_unstable();
    assert_eq!(elected, ["Ann", "Bob"]);
}

#[test]
fn none_of_the_above_needs_no_label_but_gets_a_caution() {
    let notes = |counter: &mut FileCounter| {
        let ballots = "3 2\n5 1 0\n4 2 0\n2 3 0\n0\nAda\nBob\n\"None of the above\"\n";
        let source = read_for(counter, ballots);
        counter.settle_doubts(source).unwrap().file.notes.iter().map(|note| note.0.as_str()).collect::<String>()
    };
    let mut counter = counter(
        "method = 'plurality'\nlimits = [{ label = 'employer', at_most = 1 }]\n\
         candidates = [{ name = 'Ada', employer = 'Acme' }, { name = 'Bob', employer = 'Bolt' }]",
    );
    let said = notes(&mut counter);
    assert!(said.contains("“None of the above” can win several seats") && !said.contains("employer"), "{said}");
    counter.edition = Edition::First;
    assert!(!notes(&mut counter).contains("None of the above"));
}

#[test]
fn an_answer_is_not_elected() {
    assert_eq!(count("method = 'plurality'", "3: Yes\n2: No\n").elected_line(), "answer: Yes");
    assert_eq!(count("method = 'plurality'", "3: Ada\n2: No\n").elected_line(), "elected: Ada");
}

#[test]
fn among_answers_none_of_these_is_one_more() {
    let counted = count("method = 'plurality'", "3 1\n1 1 0\n2 2 0\n4 3 0\n0\nYes\nNo\n\"None of the above\"\n");
    assert!(!counted.text().contains("vacant"), "{}", counted.text());
}

#[test]
fn the_first_edition_adds_up_both_kinds_of_vacancy() {
    let mut former = counter("method = 'plurality'\nseats = 3\nsubstitutes = 1");
    former.edition = Edition::First;
    let counted = count_with(former, "4 3\n5 1 0\n4 2 0\n0\nAda\n\"None of the above\"\nBob\nCyd\n").unwrap();
    assert_eq!(counted.elected_line(), "elected: Ada; 2 seats stay vacant");
}

#[test]
fn a_seat_that_a_limit_leaves_unfilled_is_told_from_a_chosen_vacancy() {
    let rules = "method = 'plurality'\nseats = 3\nlimits = [{ label = 'firm', at_most = 1 }]\n\
                 candidates = [{ name = 'Ada', firm = 'X' }, { name = 'Bob', firm = 'X' }]";
    let text = count(rules, "5: Ada\n4: Bob\n3: None of the above\n").text();
    assert!(text.contains("1 seat stays vacant: the voters chose “None of the above”. 1 seat is not filled.\n"), "{text}");
    assert!(!text.contains("The count left"), "{text}");
}

#[test]
fn a_tie_is_not_said_to_decide_what_it_does_not() {
    let circle = count("method = 'ranked-pairs'", "1: Ada > Bob > Cyd\n1: Bob > Cyd > Ada\n1: Cyd > Ada > Bob\n").text();
    assert!(!circle.contains("in favour of"), "{circle}");
    let mut unbroken = counter("method = 'scottish-stv'\nseats = 3");
    unbroken.rules.ties = Some(voting_count::Ties::Fail);
    let surpluses = count_with(unbroken, "10: Ada > Cyd\n10: Bob > Dan\n2: Cyd\n2: Dan\n").unwrap().text();
    assert!(surpluses.contains("so the count ended there"), "{surpluses}");
}
