//! Counts files under an organisation's own rules, and reads the reports.

use serde_json::json;
use voting_ballot_files::report::command_under;
use voting_ballot_files::rules::RulesFile;
use voting_ballot_files::{FileCount, FileCountError, FileCounter, Source};
use voting_count::{Contest, CountMethodId, Decision, Roll, Rules};

use crate::support::{STV, by, count, count_with, counter, json, read_for};

const PEOPLE: &str = "list;candidate;votes\nRed;Ada;30\nRed;Bob;36\nRed;Cyd;4\nBlue;Dan;9\nBlue;Eve;21\nInvalid;;3\nTotal;;103\n";
const CAP: &str = "method = 'scottish-stv'\nseats = 2\nlimits = [{ label = 'employer', at_most = 1 }]\n\
                   candidates = [{ name = 'Ada', employer = 'A<b>' }, { name = 'Bob', employer = 'A<b>' }]\n";

fn plainly(ballots: &str, rules: &Rules) -> FileCount {
    Source::from_reader("ballots.csv", ballots.as_bytes(), &by(rules.method)).unwrap().count(rules).unwrap()
}

#[test]
fn without_rules_every_report_stays_as_it_is() {
    for method in [CountMethodId::Plurality, CountMethodId::MeekStv, CountMethodId::Schulze, CountMethodId::Dhondt] {
        let rules = Rules { seats: Some(2), ..Rules::of(method) };
        let [one, other] = [count_with(FileCounter::new(rules.clone(), RulesFile::default()), STV).unwrap(), plainly(STV, &rules)];
        assert_eq!((one.text(), one.page(), one.to_json()), (other.text(), other.page(), other.to_json()));
    }
}

#[test]
fn nobody_who_is_passed_over_is_called_elected() {
    let counted = count(&format!("{CAP}stv_limits = 'move-up'"), STV);
    assert_eq!(counted.elected(), ["Ada", "Cyd"]);
    for report in [counted.text(), counted.page()] {
        let says_elected = |line: &&str| line.contains("Bob") && line.contains("elected") && !line.contains("do not allow it");
        assert_eq!(report.lines().find(says_elected), None);
        assert!(report.contains("passed over") && report.contains("elected, moved up") && report.contains("--rules rules.toml"));
    }
    assert!(!counted.page().contains("A<b>"));
    assert_eq!(counted.to_rctab(), Err(FileCountError::Overruled));
    let report = json(&counted);
    assert_eq!((&report["options"][1]["elected"], &report["rules"]["stv_limits"]), (&json!(false), &json!("move-up")));
    assert_eq!(report["findings"]["passed_over"][0]["who"]["name"], "Bob");

    let recounted = count(&format!("{CAP}stv_limits = 'recount'"), STV);
    assert_eq!(recounted.elected(), ["Ada", "Dan"]);
    assert!(!recounted.to_rctab().unwrap().contains("Bob"));
}

#[test]
fn reports_name_the_method_that_has_counted() {
    let counted = count("method = 'ers97'\nseats = 2", STV);
    for report in [counted.text(), counted.page(), counted.to_json().unwrap()] {
        assert!(report.contains("--method ers97") && !report.contains("wigm") && !report.contains("Gregory"), "{report}");
    }
}

#[test]
fn a_table_of_totals_names_its_people_and_keeps_its_lists() {
    let counted = count("method = 'dhondt'\nseats = 3", PEOPLE);
    assert_eq!((counted.elected(), counted.ballots.invalid), (vec!["Bob", "Ada", "Eve"], 3));
    let (report, of_lists) =
        (json(&counted), json(&plainly(PEOPLE, &Rules { seats: Some(3), ..Rules::of(CountMethodId::Dhondt) })));
    for field in ["method", "ballots", "options", "outcome", "decision"] {
        assert_eq!(report[field], of_lists[field], "{field}");
    }
    assert_eq!((&report["people"][2]["name"], &report["people"][2]["substitute"]), (&json!("Cyd"), &json!(1)));
    assert_eq!(report["findings"]["lists"][1]["who"], json!({ "name": "Red", "option": 1 }));
    assert_eq!(count("method = 'dhondt'\nseats = 3\n[lists]", PEOPLE).elected(), ["Ada", "Bob", "Dan"]);

    let mut without_red = counter("method = 'dhondt'\nseats = 2");
    without_red.rules.withdrawn = vec!["red".to_owned()];
    assert_eq!(count_with(without_red, PEOPLE).unwrap().elected(), ["Eve", "Dan"]);
    // Votes for a list alone belong to nobody, so the lists are counted by themselves.
    assert_eq!(count("method = 'dhondt'", &format!("{PEOPLE}Blue;;50\n")).elected(), ["Blue"]);
    let quorum = counter("method = 'dhondt'\nconditions = [{ measure = 'turnout', needs = 5 }]");
    assert!(count_with(quorum, PEOPLE).unwrap_err().to_string().contains("how many people voted"));
}

#[test]
fn yes_and_no_are_read_in_any_wording() {
    for [yes, no, neither] in
        [["Yes", "No", "Abstain"], ["Support", "Oppose", "Neutral"], ["Ja", "Nein", "Enthaltung"], ["1", "0", ""]]
    {
        let table =
            format!("Ada,Bob,Cyd,Dan\n{yes},{no},{neither},{no}\n{yes},{yes},{neither},{no}\n{no},{neither},{neither},{no}\n");
        let counted = count("ballot = 'yes-no'", &table);
        assert_eq!((counted.elected(), &json(&counted)["findings"]["against"]), (vec!["Ada"], &json!([1, 1, 0, 3])), "{yes}");
    }
    let rejected = count("ballot = 'yes-no'", "Timestamp,Ada\n2026-03-04 10:00,No\n2026-03-04 10:01,No\n");
    assert_eq!((rejected.decision(), rejected.ballots.valid()), (Decision::NoMajority, 2));
    let refused = count_with(counter("ballot = 'yes-no'"), "2 1\n3 1 0\n0\nAda\nBob\nTitle\n").unwrap_err();
    assert!(refused.to_string().contains("does not say who voted no"), "{refused}");
}

#[test]
fn a_tie_waits_for_a_person() {
    let decided = |names: &[&str]| {
        let mut counter = counter("ties = ['person']");
        counter.decided = names.iter().map(|name| (*name).to_owned()).collect();
        count_with(counter, "2: Ada\n2: Bob\n1: Cyd\n")
    };
    assert_eq!(
        decided(&[]).unwrap_err().to_string(),
        "Ada and Bob are tied, and the rules let a person decide which of them comes first"
    );
    let counted = decided(&["bob"]).unwrap();
    assert!(counted.elected() == ["Bob"] && counted.text().contains("by a person") && counted.text().contains("--decide bob"));
    assert_eq!(decided(&["Cyd"]).unwrap_err().to_string(), "`Cyd` cannot be picked: the choice is among Ada and Bob");
    assert_eq!(decided(&["Ada", "Bob"]).unwrap_err().to_string(), "`Bob` cannot be picked: no tie waits for a decision");
}

#[test]
fn the_command_for_an_export_says_who_decided_a_tie() {
    let mut counter = counter("ties = ['person']");
    counter.decided = vec!["Bob".to_owned()];
    counter.decided_by = Some("The chair's $5 coin".to_owned());
    let counted = count_with(counter, "2: Ada\n2: Bob\n").unwrap();
    let contest = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
    let roll = Roll { voters: 4, weight: None };
    let command = command_under(("c.csv", "c.toml"), (&contest, &counted.bylaws), counted.findings.as_ref(), roll, false);
    assert!(command.ends_with(r"--decide Bob --decided-by 'The chair'\''s $5 coin'"), "{command}");
}

#[test]
fn seats_beyond_the_candidates_stay_vacant() {
    for method in ["approval", "meek-stv", "schulze"] {
        let counted = count(&format!("method = '{method}'\nseats = 6"), STV);
        assert!(counted.elected().len() == 4 && counted.elected_line().ends_with("2 seats stay vacant"), "{}", counted.text());
    }
}

#[test]
fn a_ballot_with_too_many_marks_is_invalid() {
    let counted = count("method = 'plurality'\nseats = 2\nmarks = 2", "count,Ada,Bob,Cyd\n3,x,x,\n1,x,,x\n9,x,x,x\n");
    assert_eq!((counted.elected(), counted.ballots.invalid), (vec!["Ada", "Bob"], 9));
}

#[test]
fn a_table_of_lists_and_votes_is_called_that() {
    let (mut counter, table) = (counter("method = 'dhondt'\nseats = 3"), "list,votes\nRed,50\nBlue,30\n");
    let source = read_for(&mut counter, table);
    assert_eq!(source.file.describe_format(), "CSV, a choice and its number of votes in each row");
}

#[test]
fn the_notes_point_to_labels_that_look_alike() {
    let mut counter = counter(
        "method = 'approval'\nseats = 2\nlimits = [{ label = 'firm', at_most = 1 }]\n\
         candidates = [{ name = 'Ada', firm = 'Acme' }, { name = 'Bob', firm = 'Acne' }]",
    );
    let source = read_for(&mut counter, STV);
    let notes = counter.settle_doubts(source).unwrap().file.notes;
    assert!(notes.iter().any(|note| note.0.contains("“firm: Acme” and “firm: Acne” look alike")), "{notes:?}");
}
