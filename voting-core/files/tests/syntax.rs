//! TOML and JSON that would take too much memory, and texts as editors leave them.

use serde_json::json;
use voting_ballot_files::internal::syntax::{json, tidy, toml};
use voting_ballot_files::rules::RulesFile;

const TOO_MANY: &str = "more keys, values and lines than any election needs";

#[test]
fn a_small_file_of_very_many_tables_is_refused_before_it_is_parsed() {
    let dotted: String = (0..7_800).map(|number| format!("k{number}{}=1\n", ".a".repeat(60))).collect();
    let error = RulesFile::read(dotted.as_bytes()).unwrap_err().to_string();
    assert!(error.contains(TOO_MANY), "{error}");
    // The parser carries on after each of these, so none may hide the rest.
    for start in ["a = \"open\n", "a = b\"\"\"\n", "# \"\"\"\n", "a = '\\'\n", "a = \"\"\"\\\"\"\"\"\"\"\n", "a = \"\\\n"] {
        assert!(toml::parse(&format!("{start}{dotted}")).unwrap_err().cause.to_string().contains(TOO_MANY), "{start}");
    }
    for text in [format!("a = [{}]", "1,".repeat(500_000)), format!("a = [{}]", "{a=1},".repeat(150_000)), "\n".repeat(4_000_000)] {
        assert!(toml::parse(&text).unwrap_err().cause.to_string().contains(TOO_MANY));
    }
    let nested = format!("{{\"a\":[{}1]}}", "{\"a\":[1]},".repeat(100_000));
    assert!(json::parse(&nested).unwrap_err().cause.to_string().contains(TOO_MANY));
}

#[test]
fn the_largest_rules_and_long_texts_are_still_read() {
    let labels: String = (0..16).map(|label| format!("label{label} = \"St. Mary's, Inc.\"\n")).collect();
    let rules: String = (0..1_000).map(|number| format!("[[candidates]]\nname = \"No. {number}\"\n{labels}\n")).collect();
    let file = RulesFile::read(rules.as_bytes()).unwrap();
    assert_eq!(file.bylaws.candidates.len(), 1_000);
    assert_eq!(RulesFile::read(&serde_json::to_vec_pretty(&file).unwrap()), Ok(file));

    let option = "[[contests.options]]\nname = \"Ada\"\ndescription = \"Treasurer\"\n\n";
    let draft = format!("[[contests]]\n{}", option.repeat(1_000)).repeat(10);
    assert_eq!(toml::parse(&draft).unwrap().0["contests"][9]["options"][999]["name"], "Ada");

    let dots = ".[{,".repeat(100_000);
    let texts = format!("# {dots}\na = \"\\\"{dots}\"\nb = '{dots}'\nc = \"\"\"\n\"{dots}\"\"\"\nd = '''\n{dots}'''\n");
    assert_eq!(toml::parse(&texts).unwrap().0["d"], dots);
}

#[test]
fn accents_are_composed_and_stray_spaces_removed_except_in_the_names_of_files() {
    let mut value =
        json!({"options": ["Zoe\u{308} ", "\u{a0}Bob"], "file": ["e\u{301}"], "e\u{301}": {"a": 1, "a ": 2}, "text": "A\n\nB\n"});
    tidy(&mut value, |key| key == "file");
    assert_eq!(value, json!({"options": ["Zoë", "Bob"], "file": ["e\u{301}"], "é": {"a": 1, "a ": 2}, "text": "A\n\nB"}));
}
