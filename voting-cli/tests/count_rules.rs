//! Counting ballot files under an organisation's own rules, from options and from files.

use std::path::Path;

use serde_json::{Value, json};

use crate::support::{Person, nobody};

const EXAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../examples/rules");
/// Ada and RON have two votes each, and Cyd has one.
const ADA_FIRST: &str = "3 2\n2 1 0\n2 2 0\n1 3 0\n0\nAda\nRON\nCyd\n";
const RON_FIRST: &str = "3 2\n2 1 0\n2 2 0\n1 3 0\n0\nRON\nAda\nCyd\n";

fn example(name: &str) -> String {
    Path::new(EXAMPLES).join(name).display().to_string()
}

fn report(person: &Person, args: &[&str]) -> Value {
    person.run(&[&["count", "--output", "json"], args].concat()).exits(0).json()
}

#[test]
fn options_state_limits_and_override_a_file() {
    let person = Person::at(&nobody());
    let [ballots, rules, labels] = [".txt", ".toml", "-labels.csv"].map(|ending| example(&format!("staggered-terms{ending}")));
    let capped = [ballots.as_str(), "--method", "meek-stv", "--seats", "3", "--labels", &labels, "--at-most", "Employer=1"];
    person.run(&[&["count"], &capped[..]].concat()).exits(2).says("--stv-limits");
    let moved_up = report(&person, &[&capped[..], &["--stv-limits", "move-up", "--quorum", "1/3", "--roll", "300"]].concat());
    assert_eq!(moved_up["elected"], json!(["Ada", "Cyd", "Dan"]));
    let again = "--labels staggered-terms-labels.csv --stv-limits move-up --at-most 'Employer=1' --quorum 1/3 --roll 300";
    assert!(moved_up["command"].as_str().unwrap().ends_with(again), "{moved_up}");

    let by_file =
        |more: &[&str]| report(&person, &[&[ballots.as_str(), "--rules", &rules, "--labels", &labels][..], more].concat());
    assert_eq!(by_file(&[])["elected"], moved_up["elected"]);
    assert_eq!(by_file(&["--at-most", "employer=2"])["elected"], json!(["Ada", "Bob", "Cyd"]));
    assert_eq!(by_file(&["--quorum", "33.34", "--roll", "300"])["decision"], "no_quorum");
}

#[test]
fn a_quorum_of_a_bare_half_keeps_its_meaning_with_a_warning() {
    let person = Person::at(&nobody());
    let file = person.write("motion.csv", "vote\nYes\nYes\nYes\nYes\nYes\nYes\nNo\nNo\nNo\nNo\n");
    let count = |quorum: &str| person.run(&["count", &file, "--motion", "--roll", "40", "--quorum", quorum]).exits(0);
    let bare = count("0.5");
    let stated = count("0.5%");
    assert!(bare.stderr.contains("half a percent; write 50%"), "{bare:?}");
    assert!(!stated.stderr.contains("--quorum"), "{stated:?}");
    assert_eq!(bare.stdout, stated.stdout);
}

#[test]
fn lists_take_a_threshold_and_largest_remainders() {
    let person = Person::at(&nobody());
    let file = person.write("lists.csv", "list,votes\nA,61\nB,30\nC,9\n");
    let seats = |more: &[&str]| {
        report(&person, &[&[file.as_str(), "--method", "largest-remainder", "--seats", "10"][..], more].concat())["outcome"]["seats"].clone()
    };
    assert_eq!([seats(&[]), seats(&["--vote-threshold", "10%"])], [json!([6, 3, 1]), json!([7, 3, 0])]);
    person.run(&["count", &file, "--method", "dhondt", "--vote-threshold", "4"]).exits(2).says("4/100");
}

#[test]
fn a_tie_for_a_person_stops_the_count_and_names_the_option() {
    let person = Person::at(&nobody());
    let file = person.write("tied.txt", "2: Ada > Bob\n2: Bob > Ada\n");
    let tied = [file.as_str(), "--method", "schulze", "--ties", "beats-more,person"];
    person.run(&[&["count"], &tied[..]].concat()).exits(2).says("Ada and Bob are tied").says("--decide NAME");
    let decided = report(&person, &[&tied[..], &["--decide", "Bob", "--decided-by", "The chair"]].concat());
    assert_eq!((&decided["elected"], &decided["findings"]["ties"][0]["decided_by"]), (&json!(["Bob"]), &json!("The chair")));
}

#[test]
fn an_open_tie_has_its_figures_and_what_each_decision_leads_to() {
    let person = Person::at(&nobody());
    let file = person.write("chair.txt", "2: Ada\n2: Bob\n");
    let count = |options: &str| person.line(&format!("count {file} --title Chair --ties person {options}"));
    count("--method plurality").exits(2).says(
        "In `Chair`, these are tied:\n  Ada (2 votes)\n  Bob (2 votes)\nA seat is at stake.\nWho wins?\n  Ada: This elects Ada.\n  \
         Bob: This elects Bob.\n",
    );
    count("--method instant-runoff")
        .exits(2)
        .says("Pick 1 of them to be excluded from the count.\n  Ada: This elects Bob.\n  Bob: This elects Ada.\n");
    assert_eq!(count("--method instant-runoff --decide Ada --output json").exits(0).json()["elected"], json!(["Bob"]));
}

#[test]
fn lists_with_different_votes_are_tied_by_their_averages() {
    let person = Person::at(&nobody());
    for (method, red, divisor) in [("dhondt", 4, 2), ("sainte-lague", 6, 3)] {
        let file = person.write("lists.csv", format!("list,votes\nRed,{red}\nBlue,2\n"));
        person.line(&format!("count {file} --method {method} --seats 2 --ties person")).exits(2).says(&format!(
            "  Blue (2 votes ÷ 1)\n  Red ({red} votes ÷ {divisor})\n\
             Blue and Red have the same claim to the last seat (the same average after division)."
        ));
    }
}

#[test]
fn a_decision_with_too_few_names_says_how_many_are_missing() {
    let person = Person::at(&nobody());
    let file = person.write("board.txt", "2: Ada\n2: Bob\n2: Cyd\n");
    let count = format!("count {file} --method plurality --seats 2 --ties person --decide Cyd");
    person.line(&count).exits(2).says("the decision picks only Cyd, so one more name is missing: the choice is among Ada and Bob");
    person.line(&format!("{count} --decide Ada --decided-by -coin-")).exits(0).says("by a person (“-coin-”)");
}

#[test]
fn one_seat_is_filled_and_an_answer_is_not_elected() {
    let person = Person::at(&nobody());
    let file = person.write("board.txt", "2: Ada\n0: Bob\n");
    let count = format!("count {file} --method plurality --seats 2 --majority absolute --roll 3");
    person.line(&count).exits(0).says("1 seat is not filled.");
    let file = person.write("question.txt", "4: Yes\n2: No\n");
    let count = format!("count {file} --method plurality --majority simple");
    let report = person.line(&count).exits(0).says("66.7 %   chosen").says("Simple majority: an answer needs 4 votes.");
    assert!(!report.stdout.contains("elected"), "{report:?}");
}

#[test]
fn a_mistake_in_the_rules_has_its_file_and_line() {
    let person = Person::at(&nobody());
    let (ballots, rules) = (example("homeowners.csv"), person.path("rules.toml").display().to_string());
    person.run(&["count", &ballots, "--rules", &rules]).exits(2).says("cannot read");
    std::fs::write(&rules, "points = 3\nseat = 3\n").unwrap();
    person.run(&["count", &ballots, "--rules", &rules]).exits(2).says("rules.toml: line 2").says("did you mean `seats`?");
    person.run(&["count", &ballots, "--rules", "Board rules"]).exits(2).says("voting rules show NAME > rules.toml");
    person.run(&["import", &ballots, "--rules", &rules]).exits(2).says("possible values: alaska");
}

/// Returns the options that have seats, each with their number.
fn seats(person: &Person, ballots: &str, options: &str) -> Value {
    let file = person.write("ballots.txt", ballots);
    let counted = person.line(&format!("count {file} --output json {options}")).exits(0).json();
    let won = counted["options"].as_array().unwrap().iter().filter(|option| option["seats"] != 0);
    Value::Object(won.map(|option| (option["name"].as_str().unwrap().to_owned(), option["seats"].clone())).collect())
}

#[test]
fn asking_for_a_substitute_changes_no_seat() {
    let person = Person::at(&nobody());
    let by_majority = "--method plurality --seats 2 --reopen RON --majority absolute --roll 10";
    let by_approval = "--method approval --seats 2 --reopen RON --ties fail";
    for (ballots, options, expected) in [
        ("4: Ada\n3: RON\n2: Bob\n1: Cy\n", by_majority, json!({})),
        ("5: Ada = RON\n1: Bob\n", by_approval, json!({ "Ada": 1, "RON": 1 })),
    ] {
        assert_eq!(seats(&person, ballots, options), expected, "{options}");
        assert_eq!(seats(&person, ballots, &format!("{options} --substitutes 1")), expected, "{options}");
    }
}

#[test]
fn the_order_of_names_decides_no_seat() {
    let person = Person::at(&nobody());
    for method in ["plurality", "approval", "borda"] {
        for ballots in [ADA_FIRST, RON_FIRST] {
            let options = format!("--method {method} --seats 2 --ties fail --reopen RON");
            assert_eq!(seats(&person, ballots, &options), json!({ "Ada": 1, "RON": 1 }), "{method}: {ballots}");
        }
    }
}

#[test]
fn the_first_edition_repeats_an_old_result() {
    let person = Person::at(&nobody());
    let options = "--method borda --seats 2 --ties fail --reopen RON";
    assert_eq!(seats(&person, RON_FIRST, &format!("{options} --edition 1")), json!({ "RON": 2 }));
    let file = person.write("old.blt", RON_FIRST);
    person.line(&format!("count {file} {options} --edition 1")).exits(0).says("earlier counting rules").says(" --edition 1\n");
    person.line(&format!("count {file} {options} --edition 3")).exits(2).says("numbered from 1 to 2");
}
