//! Whatever is added to a file of rules or a table of labels is used, named or refused.

use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};
use voting_ballot_files::rules::{RulesFile, drop_unused_labels, read_labels_with_notes};

const RULES: &str = "
method = 'approval'
seats = 2
ties = [{ lowest = 'born' }, 'lot']
conditions = [{ measure = 'turnout', needs = '1/3' }]
limits = [{ label = 'employer', at_most = 2, held = { Acme = 1 } }]
named_seats = [{ name = 'chair', seats = 2 }]
candidates = [{ name = 'Ada', employer = 'Acme', born = '1961' }, { name = 'Bob', employer = 'Bolt', born = '1990' }]
";
const TABLES: [&str; 8] =
    ["", "/ties/0", "/conditions/0", "/limits/0", "/limits/0/held", "/named_seats/0", "/candidates/0", "/candidates/1"];
const KEYS: [&str; 10] = ["phone", "list", "Employer", "seats ", "substitutes", "value", "at_least", "quorum", "among", "person"];
const LABELS: &str = "name,employer\nAda,Acme\nBob,Bolt";
const HEADINGS: [&str; 8] = ["", "name", "phone", "list", "born", "Employer", "position", "statement"];

/// Returns the rules as they would be announced, and all that is said of them.
fn announced(file: &RulesFile, mut said: Vec<String>) -> Option<(RulesFile, String)> {
    let options = file.options(voting_count::CountMethodId::Approval);
    said.extend(file.note_on_unused_labels(&[]));
    said.extend(file.note_on_unused_list(&options));
    let mut fitted = file.clone();
    fitted.bylaws = file.bylaws_for(&options).ok()?;
    drop_unused_labels(&mut fitted.bylaws);
    Some((fitted, said.join("\n")))
}

fn of_rules(text: &str) -> Option<(RulesFile, String)> {
    announced(&RulesFile::read(text.as_bytes()).ok()?, Vec::new())
}

fn of_labels(table: &str) -> Option<(RulesFile, String)> {
    let mut file = RulesFile::read(b"limits = [{ label = 'employer', at_most = 1 }]").unwrap();
    let (people, notes) = read_labels_with_notes(table.as_bytes()).ok()?;
    let mut said: Vec<String> = notes.iter().map(ToString::to_string).collect();
    said.extend(file.note_on_unused_labels(&people));
    file.add_labels(people);
    announced(&file, said)
}

fn is_accounted_for(before: Option<(RulesFile, String)>, after: Option<(RulesFile, String)>, word: &str) -> bool {
    let (before, said) = before.unwrap();
    assert_eq!(said, "");
    after.is_none_or(|(after, said)| after != before || said.contains(word))
}

/// Writes a value as inline TOML.
fn inline(value: &Value) -> String {
    match value {
        Value::Array(items) => format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", ")),
        Value::Object(_) => format!("{{ {} }}", pairs(value).join(", ")),
        plain => plain.to_string(),
    }
}

fn pairs(table: &Value) -> Vec<String> {
    table.as_object().unwrap().iter().map(|(key, value)| format!("{key:?} = {}", inline(value))).collect()
}

fn cell() -> impl Strategy<Value = String> {
    select(vec!["1".to_owned(), "Red".to_owned(), "name".to_owned(), "employer".to_owned(), "long ".repeat(100)])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 600, rng_seed: RngSeed::Fixed(91), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_key_added_to_rules_is_used_named_or_refused(
        table in select(&TABLES[..]),
        key in select(&KEYS[..]),
        value in select(vec![json!(1), json!("Red"), json!(true), json!(["Red"]), json!({"a": 1})]),
    ) {
        let mut document = serde_json::to_value(RulesFile::read(RULES.as_bytes()).unwrap()).unwrap();
        document.pointer_mut(table).unwrap()[key] = value;
        for text in [document.to_string(), pairs(&document).join("\n")] {
            prop_assert!(is_accounted_for(of_rules(RULES), of_rules(&text), key), "{text}");
        }
    }

    #[test]
    fn a_column_added_to_labels_is_used_named_or_refused(heading in select(&HEADINGS[..]), ada in cell(), bob in cell()) {
        let changed = format!("name,employer,{heading}\nAda,Acme,{ada}\nBob,Bolt,{bob}");
        let word = if heading.is_empty() { "column 3" } else { heading };
        prop_assert!(is_accounted_for(of_labels(LABELS), of_labels(&changed), word), "{changed}");
    }

    #[test]
    fn a_row_added_to_labels_is_used_named_or_refused(place: Index, name in cell(), employer in cell()) {
        let row = format!("{name},{employer}");
        let mut lines: Vec<&str> = LABELS.lines().collect();
        lines.insert(place.index(4), &row);
        let changed = lines.join("\n");
        prop_assert!(is_accounted_for(of_labels(LABELS), of_labels(&changed), "line "), "{changed}");
    }
}

#[test]
fn a_key_that_would_replace_another_is_refused() {
    for text in [
        r#"{"seats": 1, "seats": 2}"#,
        r#"{"seats": 1, "seats ": 2}"#,
        "candidates = [{ name = 'Ada', employer = 'Acme', Employer = 'Bolt' }]",
    ] {
        let error = RulesFile::read(text.as_bytes()).unwrap_err().to_string();
        assert!(error.contains("twice"), "{error}");
    }
}
