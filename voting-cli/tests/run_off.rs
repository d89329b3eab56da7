//! Run-offs with the real program, at each level of secrecy.

use serde_json::{Value, json};

use crate::statutes::{PHOTO, booth, club, draft};
use crate::support::Person;

const CHAIR: &str = "--title Chair --candidate Ada --candidate Bob --candidate Cyd --majority simple --by-head";

/// Holds an election in which the members, from number 1 on, choose these options.
fn hold(admin: &Person, id: &str, choices: &[&str]) {
    admin.open(id);
    let vote = booth(admin, id);
    for (member, choice) in (1..).zip(choices) {
        vote(member, &format!("--choice {choice}")).exits(0);
    }
    admin.close(id);
}

fn names(election: &Value) -> Vec<&str> {
    election["contests"][0]["options"].as_array().unwrap().iter().map(|option| option["name"].as_str().unwrap()).collect()
}

#[test]
fn rounds_follow_each_other_with_the_same_voters_rules_and_photos() {
    let (_network, admin) = club();
    let photo = admin.write("cyd.png", PHOTO);
    let first = draft(
        &admin,
        &format!("{CHAIR} --open --reopen --photo Cyd={photo} --group Section=Youth --group Section=Adults --except 5"),
    );
    admin.line(&format!("elections run-off {first} --keep all")).exits(3).says("only follow a published result");
    hold(&admin, &first, &["Ada", "Ada", "Cyd", "4"]);
    admin.run(&["elections", "results", &first]).exits(0).says(&format!("voting elections run-off {first}"));
    admin.run(&["elections", "run-off", &first]).exits(0).says("--keep top-two    Ada, Cyd, Re-open nominations");

    // Who may answer was settled by the first round, whatever the member list says now.
    admin.with_stdin("Member no;Name;Section\n1;Ann;Honorary\n", &["members", "import", "-"]).exits(0);
    let run_off = || admin.json(&["elections", "run-off", &first, "--keep", "top-two"]);
    let (deleted, before) = (run_off(), admin.json(&["elections", "show", &first]));
    assert_eq!(run_off()["id"], deleted["id"]);
    admin.run(&["elections", "run-off", &first]).exits(0).says(deleted["id"].as_str().unwrap());
    admin.run(&["elections", "run-off", &first, "--keep", "all"]).exits(3).says("already has a run-off");
    admin.run(&["elections", "delete", deleted["id"].as_str().unwrap()]).exits(0);
    let second = run_off();
    assert_ne!(second["id"], deleted["id"]);
    assert_eq!((&second["title"], names(&second)), (&json!("Chair (round 2)"), vec!["Ada", "Cyd", "Re-open nominations"]));
    let (asked, asked_before) = (&second["contests"][0], &before["contests"][0]);
    for same in ["/roll_size", "/roll_weight", "/secrecy", "/contests/0/thresholds", "/contests/0/audience", "/contests/0/by_head"]
    {
        assert!(second.pointer(same).is_some() && second.pointer(same) == before.pointer(same), "{same}: {second}");
    }
    assert_eq!(asked["presentations"], json!([{ "option": 1, "photo": asked_before["presentations"][0]["photo"] }]));
    assert_eq!(asked["reopen"], 2);

    let second = second["id"].as_str().unwrap();
    hold(&admin, second, &["Ada", "Ada", "Cyd", "Cyd"]);
    admin.line(&format!("elections run-off {second} --keep drop-last")).exits(3).says("would leave voters no choice");
    let third = admin.json(&["elections", "run-off", second, "--keep", "all"]);
    assert_eq!((&third["title"], &third["contests"][0]["audience"]["voters"]), (&json!("Chair (round 3)"), &json!(4)));
    let third = third["id"].as_str().unwrap();
    hold(&admin, third, &["Ada", "Cyd", "Cyd"]);
    admin.run(&["elections", "run-off", third]).exits(0).says("No run-off is on offer.");
    admin.run(&["elections", "run-off", third, "--keep", "all"]).exits(3).says("no_run_off");
}

#[test]
fn the_server_makes_a_new_key_and_trustees_use_theirs_again() {
    let (_network, admin) = club();
    for (secrecy, shares_key) in [("--secret", false), ("--key-of Bicycle", true)] {
        let first = draft(&admin, &format!("{CHAIR} {secrecy}"));
        hold(&admin, &first, &["Ada", "Ada", "Bob", "Bob", "Cyd"]);
        let second = admin.json(&["elections", "run-off", &first, "--keep", "drop-last"])["id"].as_str().unwrap().to_owned();
        admin.run(&["elections", "publish", &second, "--wait", "0"]).exits(0).says("is scheduled");
        let [before, after] = [&first, &second].map(|id| admin.json(&["elections", "show", id])["sealing"].clone());
        assert!(after["key"].is_string() && (after["key"] == before["key"]) == shares_key, "{before}\n{after}");
        assert_eq!((&after["threshold"], &after["min_ballots"]), (&before["threshold"], &before["min_ballots"]));
        admin.run(&["elections", "open", &second]).exits(0);
        let vote = booth(&admin, &second);
        for (member, choice) in [(1, "Ada"), (2, "Bob"), (3, "Bob")] {
            vote(member, &format!("--choice {choice}")).exits(0);
        }
        admin.close(&second);
        let winner = &admin.json(&["elections", "results", &second])["contests"][0]["options"][0];
        assert_eq!((&winner["name"], &winner["elected"]), (&json!("Bob"), &json!(true)));
    }
}

#[test]
fn reopened_nominations_lead_to_a_new_election() {
    let (_network, admin) = club();
    let first = draft(&admin, &format!("{CHAIR} --open --reopen"));
    admin.run(&["elections", "fill-vacancy", &first, "--question", "1"]).exits(2).says("there is no post to fill");
    hold(&admin, &first, &["4", "4", "Ada"]);
    admin.run(&["elections", "results", &first]).exits(0).says(&format!("voting elections fill-vacancy {first}"));
    admin.run(&["elections", "fill-vacancy", &first]).exits(0).says("1 seat is vacant");
    admin.run(&["elections", "fill-vacancy", &first, "--resigned", "Ada"]).exits(2).says("no post has");
    let created = admin.json(&["elections", "fill-vacancy", &first, "--question", "Chair"]);
    let second = admin.json(&["elections", "show", created["id"].as_str().unwrap()]);
    assert_eq!(names(&second), ["Re-open nominations"]);
    let id = created["id"].as_str().unwrap();
    admin.run(&["elections", "fill-vacancy", &first]).exits(0).says(&format!("New election: {id}"));
}

#[test]
fn a_resignation_of_somebody_who_lost_names_the_holders() {
    let (_network, admin) = club();
    let id = draft(&admin, &format!("{CHAIR} --open"));
    hold(&admin, &id, &["Ada", "Ada", "Bob"]);
    admin.run(&["elections", "fill-vacancy", &id, "--resigned", "Bob"]).exits(2).says("Bob among its winners (Chair: Ada)");
}

#[test]
fn a_run_off_and_a_replacement_name_an_unanswered_withdrawal() {
    const UNANSWERED: &str = "A request to withdraw Ada has not been answered";
    let (_network, admin) = club();
    let first = draft(&admin, &format!("{CHAIR} --open"));
    admin.open(&first);
    admin.line(&format!("elections withdraw {first} --candidate Ada --reason Died")).exits(0);
    let vote = booth(&admin, &first);
    for (member, choice) in (1..).zip(["Ada", "Bob", "Cyd"]) {
        vote(member, &format!("--choice {choice}")).exits(0);
    }
    admin.close(&first);
    admin.line(&format!("elections run-off {first} --keep all")).exits(0).says(UNANSWERED);

    let other = draft(&admin, "--title Auditor --candidate Ada --candidate Bob --candidate Cyd --open");
    admin.open(&other);
    admin.line(&format!("elections withdraw {other} --candidate Ada --reason Died")).exits(0);
    admin.line(&format!("elections replace {other} --reason Mistake --stop")).exits(0).says(UNANSWERED);
}
