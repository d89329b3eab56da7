//! Elections in files: written, edited and applied. The format itself is tested in `voting-client`.

use std::fs;

use serde_json::{Value, json};
use voting_core::SigningKey;

use crate::statutes::{PHOTO, club};
use crate::support::{Person, nobody};

/// Returns the first example of the manual's page.
fn example() -> String {
    let page = include_str!("../../docs/reference/draft-files.md");
    page.split("```toml\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap().to_owned()
}

fn edit(path: &str, from: &str, to: &str) {
    let text = fs::read_to_string(path).unwrap();
    assert!(text.contains(from), "`{from}` is missing:\n{text}");
    fs::write(path, text.replacen(from, to, 1)).unwrap();
}

#[test]
fn the_manuals_example_is_applied_edited_and_becomes_a_template() {
    let (_network, admin) = club();
    let apply = |file: &str| admin.run(&["elections", "apply", file]);
    let file = admin.write("board.toml", example());
    let created = admin.json(&["elections", "apply", &file]);
    assert_eq!(created["effect"], "created");
    let id = created["election"]["id"].as_str().unwrap();
    let again = admin.json(&["elections", "apply", &file]);
    assert_eq!((&again["effect"], &again["election"]["context"]), (&json!("unchanged"), &created["election"]["context"]));

    edit(&file, "\"Eve\"", "\"Eve\", \"Fay\"");
    admin.run(&["elections", "apply", &file, "--dry-run"]).exits(0).says("This would change");
    apply(&file).exits(0).says("Committee › options: added \"Fay\"");
    assert_eq!(admin.json(&["elections", "show", id])["end_date"], created["election"]["end_date"], "+8d has not moved");
    edit(&file, "seats = 2", "seats = 0");
    apply(&file).exits(3).says("board.toml:18:9: ").says("18 | seats = 0");
    edit(&file, "seats = 0", "sets = 2");
    apply(&file).exits(2).says("board.toml:18:1: there is no key `sets` here; did you mean `seats`?");
    edit(&file, "sets = 2", "seats = 2");

    // A second file stands in for a colleague in the browser. Its first change is one that the draft's context does not show.
    let other = admin.path("other.toml").display().to_string();
    admin.run(&["elections", "draft", id, "-o", &other]).exits(0);
    edit(&other, "members_only = true\n", "");
    apply(&other).exits(0).says("members_only: true → (default)");
    apply(&file).exits(3).says("does not know of").says("members_only: (default) → true").says("--force");
    admin.run(&["elections", "apply", &file, "--force"]).exits(0).says("members_only: (default) → true");
    // The draft is again as it was when this file was written.
    apply(&other).exits(0).says("members_only: true → (default)");
    edit(&other, "\"Annual election\"", "\"Spring election\"");
    apply(&other).exits(0).says("title: \"Annual election\" → \"Spring election\"");

    admin.run(&["voters", "fill", id, "--members"]).exits(0);
    admin.run(&["elections", "announce", id]).exits(0);
    edit(&other, "seats = 2", "seats = 3");
    apply(&other).exits(3).says("has been announced").says("voting elections correct").says("voting elections replace");
    let template = admin.run(&["elections", "draft", id]).exits(0).stdout;
    let next = admin.write("next.toml", template.replace("Spring election", "Autumn election"));
    assert_eq!(admin.json(&["elections", "apply", &next])["effect"], "created");

    let starter = admin.write("starter.toml", admin.run(&["elections", "draft"]).exits(0).stdout);
    apply(&starter).exits(0).says("Created a new draft");

    let dated = admin.write("dated.toml", "title = 'Dated'\ncandidates = ['Ada', 'Bob']\nend_date = '+2d'\n");
    admin.run(&["elections", "apply", &dated, "--dry-run"]).exits(0).says("only when you apply the file");
    let fixed = apply(&dated).exits(0);
    assert!(!fixed.stdout.contains("elections open") && !fixed.stderr.contains("has passed"), "{fixed:?}");
    edit(&dated, "end_date", "# end_date");
    let by_hand = apply(&dated).exits(0).says("You now open and close voting yourself.").stdout;
    assert!(!by_hand.contains("start_date"), "{by_hand}");
    edit(&dated, "# end_date", "start_date = '2020-01-10 09:00'\nend_date");
    let warned = apply(&dated).exits(0).says("opens and closes by itself").stderr;
    assert!(warned.contains("the start, 2020-01-10 09:00, has passed"), "{warned}");
}

#[test]
fn a_copy_through_a_file_loses_nothing() {
    let (_network, admin) = club();
    admin.write("ada.png", PHOTO);
    admin.write("ada.txt", "I row.");
    admin.write("plan.pdf", "%PDF-1.4\n%%EOF\n");
    let key = SigningKey::from_seed([7; 32]).public();
    let text = format!(
        r#"title = "Assembly"
        end_date = "2040-05-08 18:00"
        revote = "last-counts"
        paper = "paper-wins"
        members_only = true
        short_ceremony = true
        sealing.trustees = [{{ name = "Ann", key = "{key}" }}, "Ben", "The voting server"]
        sealing.min_ballots = 2
        language = "en"
        [[contests]]
        title = "Youth seat"
        options = [{{ name = "Ada", photo_file = "ada.png", statement_file = "ada.txt" }}, {{ name = "No", translations.de.name = "Nein" }}]
        reopen = "No"
        by_head = true
        order = "drawn"
        audience = {{ groups = ["Section=Youth"], except = [2] }}
        [[contests]]
        title = "Plan"
        motion = true
        majority = "3/5"
        majority_of = "entitled"
        quorum_percent = 20
        attachment_files = ["plan.pdf"]
        [[contests]]
        title = "Committee"
        method = "approval"
        seats = 2
        nominated = true"#
    );
    let file = admin.write("first.toml", text);
    let first = admin.json(&["elections", "create", "--file", &file]);
    admin.run(&["elections", "apply", &file]).exits(0).says("Nothing to change");
    let written = admin.path("written.toml").display().to_string();
    admin.run(&["elections", "draft", "Assembly", "-o", &written]).exits(0);
    admin.run(&["elections", "apply", &written]).exits(0).says("Nothing to change");

    let copy = admin.json(&["elections", "create", "--file", &written]);
    for field in ["start_date", "end_date", "timing", "revote", "paper", "languages", "contests"] {
        assert_eq!(copy[field], first[field], "{field}");
    }
    let described = admin.json(&["elections", "draft", copy["id"].as_str().unwrap()]);
    let ann = json!({"name": "Ann", "key": key});
    assert_eq!(described["sealing"], json!({"min_ballots": 2, "trustees": [ann, "Ben", "The voting server"]}));
    assert_eq!((&described["short_ceremony"], &described["members_only"]), (&Value::Bool(true), &Value::Bool(true)));
    assert_eq!(described["contests"][0]["audience"], json!({"groups": ["Section=Youth"], "except": ["2"]}));
    admin.run(&["elections", "apply", &file]).exits(2).says("several drafts have this title");

    edit(&written, "short_ceremony = true\n", "");
    admin.run(&["elections", "apply", &written]).exits(0).says("short_ceremony: true → (default)");
    edit(&file, "ada.png", "lost.png");
    admin.run(&["elections", "create", "--file", &file]).exits(1).says("first.toml:12:").says("lost.png");
}

#[test]
fn the_short_help_of_create_has_only_the_common_options() {
    let person = Person::at(&nobody());
    let short = person.line("elections create -h").exits(0).says("--candidate").stdout;
    assert!(short.lines().count() < 45 && !short.contains("--trustee"), "{short}");
    let long = person.line("elections create --help").exits(0).says("Secrecy:").says("--trustee").stdout;
    assert!(!long.contains("Other options:"), "an option lacks its heading: {long}");
}
