//! Changes the authorities of a deployed network while people vote.

use std::path::Path;

use serde_json::Value;
use voting_cluster::testing::{Deployment, Part};
use voting_core::epoch::change::ApprovedChange;

use crate::support::Person;
use crate::support::deployment::{evening, person, voting};
use crate::support::history::finished;

fn key_file(network: &Deployment, name: &str) -> String {
    network.folder().join(format!("keys/{name}.key")).display().to_string()
}

/// Proposes a change with the arguments `words`, and has the authorities in `by` approve it.
fn approved(admin: &Person, network: &Deployment, file: &str, words: &[&str], by: &[usize]) -> Value {
    let shown = admin.run(&[&["cluster", "change", "new", file, "--output", "json"], words].concat()).exits(0).json();
    assert_eq!(shown["approved"], Value::Array(Vec::new()));
    let mut shown = shown;
    for number in by {
        let key = key_file(network, &format!("authority-{number}"));
        shown = admin.json(&["cluster", "change", "approve", file, "--key", &key]);
    }
    assert_eq!(shown["approved"].as_array().unwrap().len(), by.len());
    shown
}

fn vote(person: &Person, election: &str, choice: &str) {
    person.run(&["vote", election, "--choice", choice]).exits(0);
}

#[test]
fn operators_add_an_authority_and_remove_another_while_people_vote() {
    // Messages go through Redis, where a newcomer needs no address.
    let mut network = Deployment::start_with(voting(), 4, 2, &["--messages", "redis"]);
    let admin = person(&network, 0, "admin");
    let alice = person(&network, 0, "alice");
    let bob = person(&network, 1, "bob");
    let election = evening(&alice);
    vote(&alice, &election, "Tuesday");

    let like = network.config(Part::Authority(0)).display().to_string();
    let join = ["cluster", "join", "authority-4", "--like", &like, "--output", "json"];
    let key = admin.run(&join).exits(0).json();
    admin.run(&join).exits(1); // existing files are not overwritten
    let added = format!("authority-4={}", key["public_key"].as_str().unwrap());
    network.join();

    // Bad input first: nothing is written, nothing is changed.
    let file = admin.path("change.json").display().to_string();
    let refused = |words: &[&str], said: &str| {
        let ended = admin.run(&[&["cluster", "change", "new", &file], words].concat()).exits(2);
        assert!(ended.stderr.contains(said), "{words:?}: {}", ended.stderr);
        assert!(!Path::new(&file).exists());
    };
    refused(&[], "nothing would change");
    refused(&["--remove", "authority-9"], "there is no authority `authority-9`");
    refused(&["--add", "authority-4=12"], "the key of authority-4");
    refused(&["--add", &added.replace("authority-4", "authority-0")], "shares its name or its key");
    refused(&["--add", &added, "--quorum", "2"], "more than half");

    let shown = approved(&admin, &network, &file, &["--add", &added], &[0, 2]);
    assert_eq!((&shown["added"][0], &shown["quorum"], &shown["needed"]), (&"authority-4".into(), &4.into(), &3.into()));
    admin.run(&["cluster", "change", "submit", &file]).exits(3).on_stderr("2 authorities approve, but the quorum is 3");
    let stranger = admin.run(&["cluster", "change", "approve", &file, "--key", &key_file(&network, "authority-4")]).exits(2);
    assert!(stranger.stderr.contains("not the key of an authority in office"), "{}", stranger.stderr);
    admin.run(&["cluster", "change", "approve", &file, "--key", &key_file(&network, "authority-3")]).exits(0);
    let mut altered: ApprovedChange = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    altered.content.epoch.quorum = 5;
    let other = admin.write("altered.json", serde_json::to_vec(&altered).unwrap());
    admin.run(&["cluster", "change", "submit", &other]).exits(2).on_stderr("an approval does not hold");
    let now = admin.json(&["cluster", "change", "submit", &file]);
    assert!(now["first_height"].as_u64().unwrap() > 1, "{now}");

    // Alice's receipt is from the old epoch and Bob's from the new one. Both verify.
    vote(&bob, &election, "Thursday");
    for voter in [&alice, &bob] {
        voter.run(&["receipt", "verify"]).exits(0);
    }
    let trusted = bob.json(&["trust"]);
    assert_eq!((&trusted["changes"], trusted["authorities"].as_array().unwrap().len()), (&1.into(), 5));
    admin.run(&["cluster", "change", "submit", &file]).exits(2).on_stderr("leads to epoch 1, the next one is 2");

    // A founding authority leaves and can be stopped. With another one down, the newcomer's vote is needed.
    let leave = admin.path("leave.json").display().to_string();
    approved(&admin, &network, &leave, &["--remove", "authority-0"], &[0, 1, 3, 4]);
    admin.run(&["cluster", "change", "submit", &leave]).exits(0);
    network.kill(Part::Authority(0));
    network.kill(Part::Authority(1));
    let carol = person(&network, 1, "carol");
    vote(&carol, &election, "Tuesday");
    network.restart(Part::Authority(1));

    let config = network.config(Part::Gateway(0)).display().to_string();
    network.until("the new authorities to be listed", |_| {
        let status: Value =
            serde_json::from_str(&admin.run(&["cluster", "status", "--config", &config, "--output", "json"]).stdout).unwrap();
        let alive = status["authorities"].as_array().unwrap().iter().filter(|one| one["health"] == "alive");
        let names: Vec<_> = alive.map(|one| one["name"].as_str().unwrap()).collect();
        status["epoch"] == 2 && names == ["authority-1", "authority-2", "authority-3", "authority-4"]
    });

    let log = admin.json(&["audit", "show", "--last", "1000"]);
    let changes = log.as_array().unwrap().iter().filter(|record| record["what"] == "epoch").map(|record| &record["outcome"]);
    assert_eq!(changes.collect::<Vec<_>>(), ["epoch 1", "epoch 2"]);

    // Everything is verified offline, across both changes.
    admin.run(&["elections", "close", &election]).exits(0);
    let bundle = carol.export(&election);
    let verified = carol.json(&["verify", &bundle]);
    assert_eq!((&verified["summary"]["epoch"], &verified["summary"]["counts"]["voted"]), (&2.into(), &3.into()));
    assert_eq!(verified["summary"]["authorities"].as_array().unwrap().len(), 5);
}

/// An authority restarts with an empty folder, and abstains until it cannot contradict any vote that it sent before.
#[test]
fn an_authority_whose_disk_is_lost_comes_back() {
    let mut network = Deployment::start(voting(), 4, 1);
    let marker = |number: usize| network.folder().join(format!("data/authority-{number}/first-start"));
    assert!((0..4).all(|number| !marker(number).exists()), "a first start is the first once");
    let alice = person(&network, 0, "alice");
    let election = evening(&alice);
    vote(&alice, &election, "Tuesday");
    let data = network.folder().join("data/authority-2");
    network.kill(Part::Authority(2));
    std::fs::remove_dir_all(&data).unwrap();
    network.restart(Part::Authority(2));
    network.until("the authority to say what it has lost", |network| {
        network.log(Part::Authority(2)).contains("what this authority has voted is lost")
    });
    network.until("it to vote again", |network| network.log(Part::Authority(2)).contains("this authority votes again"));
    // Its vote is needed from now on.
    network.kill(Part::Authority(0));
    let bob = person(&network, 0, "bob");
    vote(&bob, &election, "Thursday");
}

/// Changes a process's configuration and restarts it.
fn reconfigure(network: &mut Deployment, part: Part, change: impl Fn(String) -> String) {
    let path = network.config(part);
    std::fs::write(&path, change(std::fs::read_to_string(&path).unwrap())).unwrap();
    network.replace(part, voting());
}

/// Follows docs/operating/authorities.md, with direct links: one key is lost and another is compromised.
#[test]
fn authorities_whose_keys_are_lost_or_known_get_others() {
    let mut network = Deployment::start(voting(), 4, 1);
    let admin = person(&network, 0, "admin");
    let [for_known, for_lost] = ["next", "authority-3"].map(|name| {
        let file = key_file(&network, name);
        let _ = std::fs::remove_file(&file); // lose the key
        admin.json(&["keys", "generate", &file])["public_key"].as_str().unwrap().to_owned()
    });
    reconfigure(&mut network, Part::Authority(3), |settings| format!("name = \"authority-3\"\n{settings}"));
    reconfigure(&mut network, Part::Authority(2), |settings| format!("next_key = \"keys/next.key\"\n{settings}"));
    let election = evening(&admin);
    vote(&person(&network, 0, "alice"), &election, "Tuesday");

    let file = admin.path("change.json").display().to_string();
    let words = ["--rekey", &format!("authority-2={for_known}"), "--rekey", &format!("authority-3={for_lost}")];
    approved(&admin, &network, &file, &words, &[0, 1, 2]);
    admin.run(&["cluster", "change", "submit", &file]).exits(0);
    vote(&person(&network, 0, "bob"), &election, "Tuesday");

    std::fs::rename(key_file(&network, "next"), key_file(&network, "authority-2")).unwrap();
    for part in (0..4).map(Part::Authority).chain([Part::Gateway(0)]) {
        reconfigure(&mut network, part, |settings| {
            let settings = settings.replace("next_key = \"keys/next.key\"", "name = \"authority-2\"");
            format!("{settings}\n[links.joined]\nauthority-2 = \"{for_known}\"\nauthority-3 = \"{for_lost}\"\n")
        });
    }
    // Both new keys are needed from now on.
    network.kill(Part::Authority(0));
    vote(&person(&network, 0, "carol"), &election, "Thursday");
    assert_eq!(finished(&admin, &election), 3);
}
