//! The command against a whole network: four authorities and a gateway, started by `voting dev`.

use serde_json::Value;

use crate::support::network::Network;
use crate::support::running::Running;
use crate::support::{Person, nobody};

#[test]
fn an_election_from_its_draft_to_a_verified_bundle() {
    let network = Network::start();
    let admin = network.person("admin");
    let create = ["elections", "create", "--title", "Board 2030", "--open", "--results", "voters"];
    let draft = admin.json(&[&create[..], &["--candidate", "Ada", "--candidate", "Bob"]].concat());
    assert_eq!(draft["phase"], "draft");
    let id = draft["id"].as_str().unwrap();

    let roll = "email,name,weight\nalice@example.com,Alice,1\nbob@example.com,Bob,1\ncarol@example.com,Carol,3\n";
    let import = ["voters", "import", "-", "--election", id, "--output", "json"];
    assert_eq!(admin.with_stdin(roll, &import).exits(0).json()["added"], 3);
    assert_eq!(admin.with_stdin(roll, &import).exits(0).json()["already"], 3);
    admin.with_stdin("email,weight\nnobody,0\n", &import).exits(3).on_stderr("line 2");

    let alice = network.person("alice");
    assert!(!alice.json(&["elections", "list"]).to_string().contains(id), "drafts are nobody's business");
    assert_eq!(admin.json(&["elections", "publish", id])["phase"], "scheduled");
    alice.run(&["vote", id, "--choice", "Ada"]).exits(3).on_stderr("it is not open yet");
    assert_eq!(admin.json(&["elections", "open", id])["phase"], "open");

    let vote = alice.json(&["vote", "Board 2030", "--choice", "Ada"]);
    assert_eq!((&vote["new"], vote["signers"].as_array().unwrap().len() >= 3), (&Value::Bool(true), true));
    assert_eq!(alice.json(&["vote", "Board 2030", "--choice", "Ada"])["new"], false);
    alice.run(&["vote", id, "--choice", "Bob"]).exits(3).on_stderr("the first ballot counts");
    let bob = network.person("bob");
    bob.run(&["elections", "results", id]).exits(3).on_stderr("results_hidden");
    bob.json(&["vote", id, "--blank"]);
    network.person("carol").json(&["vote", id, "--choice", "2"]);
    assert_eq!(alice.json(&["elections", "results", id])["final"], false);

    assert_eq!(admin.json(&["elections", "close", id])["phase"], "published");
    let result = Person::at(&network.url).json(&["elections", "results", id]);
    let votes: Vec<_> = result["contests"][0]["options"]
        .as_array()
        .unwrap()
        .iter()
        .map(|o| (o["name"].as_str().unwrap(), o["votes"].as_u64().unwrap(), o["elected"].as_bool().unwrap()))
        .collect();
    assert_eq!(votes, [("Bob", 3, true), ("Ada", 1, false)]);
    network.person("bob").run(&["vote", id, "--choice", "Ada"]).exits(3).on_stderr("closed");

    let bundle = admin.export(id);
    let offline = Person::at(&nobody());
    let report = offline.json(&["verify", &bundle, "--genesis", &network.genesis]);
    assert_eq!(report["summary"]["report"]["contests"][0]["options"][0]["name"], "Bob");
    assert_eq!(report["summary"]["counts"]["ballots"], 3);
    alice.run(&["verify", &bundle]).exits(0).on_stderr("is in the bundle");

    drop(network); // receipts outlive the servers
    assert_eq!(alice.json(&["receipt", "verify", "Board 2030"])[0]["ballot_checked"], true);
    alice.run(&["elections", "list"]).exits(4);
}

#[test]
fn the_doctor_finds_a_healthy_network() {
    let network = Network::start();
    let person = network.person("alice");
    person.json(&["trust", "--genesis", &network.genesis]);
    let findings = person.json(&["doctor"]);
    assert!(findings.as_array().unwrap().iter().all(|finding| finding["ok"] == true), "{findings:#}");
    person.run(&["logout", "--everywhere"]).exits(0);
    person.run(&["whoami"]).exits(3);
}

#[test]
fn a_cancelled_election_says_why() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = admin.json(&["elections", "create", "--title", "Doomed", "--open", "--candidate", "Ada"])["id"]
        .as_str()
        .unwrap()
        .to_owned();
    admin.run(&["elections", "publish", &id]).exits(3); // nobody is on the roll
    let alice = network.person("alice");
    alice.run(&["elections", "cancel", &id, "--reason", "no"]).exits(3).on_stderr("voting whoami");
    let cancelled = admin.json(&["elections", "cancel", &id, "--reason", "The candidate withdrew."]);
    assert_eq!((&cancelled["phase"], &cancelled["cancel_reason"]), (&"cancelled".into(), &"The candidate withdrew.".into()));
}

#[test]
fn a_network_that_was_killed_goes_on_with_every_vote_and_session() {
    let network = Network::durable();
    let (alice, bob) = (network.person("alice"), network.person("bob"));
    let vote = alice.json(&["vote", "Board election", "--choice", "1"]);
    let genesis = network.genesis.clone();
    let network = network.kill_and_restart();
    assert_eq!(network.genesis, genesis);
    let listed = alice.json(&["elections", "list"]);
    let board = listed.as_array().unwrap().iter().find(|election| election["title"] == "Board election").unwrap();
    assert_eq!((&board["voted"], &board["hasVoted"]), (&1.into(), &Value::Bool(true)));
    assert_eq!(bob.json(&["vote", "Board election", "--choice", "2"])["new"], true);
    let bundle = alice.export("Board election");
    let report = alice.json(&["verify", &bundle]);
    assert_eq!(report["summary"]["counts"]["ballots"], 2);
    assert_eq!(report["summary"]["ballots"][0]["ballot"], vote["ballot_hash"]);
}

/// A file of 2,000 valid ballots (1,000 for Ada, 700 for Bob, 250 for Cyd, 50 blank) and two invalid ones.
const BALLOTS: &str =
    "3 2\n400 1 2 0\n700 2 0\n600 1 0\n250 - 3 1 0\n50 0\n2 1=2 0\n0\n\"Ada\"\n\"Bob\"\n\"Cyd\"\n\"Imported board\"\n";

#[test]
fn an_import_survives_the_death_of_the_network_and_its_own() {
    let network = Network::durable();
    let admin = network.person("admin");
    let file = admin.write("board.blt", BALLOTS);

    let mut import = Running::start(&admin, &["import", &file, "--concurrency", "16"]);
    import.wait_for_receipts(&admin, 200);
    let network = network.kill_and_restart();
    import.wait_for_receipts(&admin, 600);
    drop(import); // killed

    let done = admin.run(&["import", &file, "--output", "json"]).exits(0).on_stderr("2 ballots without a clear first preference");
    let result = done.json();
    assert_eq!((&result["agrees"], &result["ballots"], &result["left_out"]), (&Value::Bool(true), &2000.into(), &2.into()));
    assert!(result["cast"].as_u64().unwrap() < 1500, "it went on where it was: {result}");
    let votes: Vec<_> = result["options"].as_array().unwrap().iter().map(|option| option["server"].as_u64().unwrap()).collect();
    assert_eq!((votes.as_slice(), &result["blank"]["server"]), ([1000, 700, 250].as_slice(), &50.into()));
    let again = admin.json(&["import", &file]);
    assert_eq!((&again["election"], &again["cast"]), (&result["election"], &0.into()));

    let bundle = admin.export(result["election"].as_str().unwrap());
    let report = admin.json(&["verify", &bundle]);
    assert_eq!((&report["summary"]["counts"]["ballots"], &report["summary"]["counts"]["voted"]), (&2000.into(), &2000.into()));
    drop(network);
}

#[test]
fn an_import_can_be_done_anew_and_in_part() {
    let network = Network::start();
    let admin = network.person("admin");
    let file = admin.write("board.blt", BALLOTS);
    let import = ["import", &file, "--limit", "30", "--title", "Part"];
    let first = admin.json(&import);
    assert_eq!((&first["ballots"], &first["title"], &first["agrees"]), (&30.into(), &"Part".into(), &Value::Bool(true)));
    let anew = admin.json(&[&import[..], &["--new"]].concat());
    assert_ne!(anew["election"], first["election"]);
    assert_eq!(admin.json(&import)["election"], anew["election"]);
    let alice = network.person("alice");
    alice.run(&import).exits(3);
    std::fs::write(&file, "3 2\n1 4 0\n").unwrap();
    admin.run(&["import", &file]).exits(2).on_stderr("line 2");
}
