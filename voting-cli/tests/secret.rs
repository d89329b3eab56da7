//! Secret elections on a real server: the default, shared keys, mixed rankings, and a crash in the middle of a mix.

use std::time::{Duration, Instant};

use serde_json::Value;
use voting_cluster::testing::http;
use voting_core::Timestamp;
use voting_core::entry::{Entry, TrusteeStep};
use voting_core::sealed::mix::MixStep;

use crate::support::history::entries_of;
use crate::support::network::Network;
use crate::support::relay::{Relay, Rule};
use crate::support::running::Running;
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::{PATIENCE, Person};

const ROLL: &str = "email,name\nalice@example.com,Alice\nbob@example.com,Bob\ncarol@example.com,Carol\n";
const SECRET: &str = "secret; the server holds the key, so whoever operates it could decrypt";

/// Runs a command whose arguments have no spaces, and returns its standard output.
fn run(person: &Person, line: &str) -> String {
    person.line(line).exits(0).stdout
}

#[test]
fn rankings_are_secret_by_default_and_can_be_withdrawn_from_and_exported() {
    let server = Server::start("");
    let (secretary, chair) = (server.administrator("secretary@example.org"), server.administrator("chair@example.org"));
    let created =
        run(&secretary, "elections create --title Board --method schulze --candidate Ada --candidate Bob --candidate Cyd");
    assert!(created.contains(SECRET) && !created.contains("trustee"), "{created}");
    let keys = secretary.path("keys").display().to_string();
    secretary.run(&["voters", "credentials", "--count", "3", "--out", &keys]).exits(0);
    secretary.run(&["voters", "register", &format!("{keys}/public.json"), "--election", "Board"]).exits(0);
    secretary.line("elections publish Board").exits(0).on_stdout("is scheduled").on_stderr("can read all the rankings");
    run(&secretary, "elections open Board");
    for (voter, first, second) in [(1, "Ada", "Cyd"), (2, "Ada", "Cyd"), (3, "Bob", "Ada")] {
        let key = format!("{keys}/{voter:04}.key");
        let vote = ["vote", "Board", "--rank", first, "--rank", second, "--credential", &key, "--test-seal", "1"];
        let told = Person::at(&server.url).run(&vote).exits(0).stderr;
        assert!(told.contains(SECRET) && told.contains("is void"), "{told}");
    }
    run(&secretary, "elections withdraw Board --candidate Ada --reason Resigned");
    run(&chair, "elections withdraw Board --agree 1");
    let (blt, bundle) = (secretary.path("board.blt").display().to_string(), secretary.path("board.bundle").display().to_string());
    let export = ["export", "Board", "--format", "blt", "-o", &blt];
    secretary.run(&export).exits(2).on_stderr("until they are mixed");

    let relay = Relay::to(&server.url);
    let cut_off = Person::signed_in_at(&relay.url, SECRETARY, PASSWORD);
    relay.follow(Rule::CutAt { text: "/withdrawals", after: 0 });
    cut_off.line("elections close Board").says("could not check whether a request to withdraw a candidate is unanswered");
    // A plain repetition would publish the held result, if the request had arrived.
    relay.follow(Rule::CutAt { text: "/close", after: 0 });
    cut_off.line("elections close Board").exits(6).says("again with --hold-revealing");

    secretary.run(&["elections", "close", "Board"]).exits(0).says("is tallied").says("could reveal how individuals voted");
    secretary.run(&["elections", "close", "Board", "--hold-revealing"]).exits(0).says("is tallied").says("publish-result");
    secretary.run(&["elections", "results", "Board"]).exits(0).says("is held back").says("Only 3 people voted");
    secretary.run(&["voters", "mail-result", "Board"]).exits(3).says("its result is still held back").says("publish-result");
    secretary.run(&["elections", "publish-result", "Board"]).exits(0).says("is published");
    assert_eq!(secretary.json(&["elections", "results", "Board"])["contests"][0]["options"][0]["name"], "Cyd");
    secretary.run(&["export", "Board", "-o", &bundle]).exits(0);
    secretary.run(&["verify", &bundle]).exits(0).says(SECRET).says("first preferences").says("ranks above");
    let verified = secretary.json(&["verify", &bundle]);
    assert!(verified["secrecy"] == "secret" && verified["roll_frozen"] == false, "{verified}");
    secretary.run(&export).exits(0);
    let ballots = std::fs::read_to_string(&blt).unwrap();
    assert_eq!(ballots.lines().skip(1).take(4).collect::<Vec<_>>(), ["-1", "2 1 3 0", "1 2 1 0", "0"], "{ballots}");
}

#[test]
fn a_later_vote_takes_the_key_of_an_earlier_one() {
    let network = Network::start();
    let admin = network.person("admin");
    let create = "elections create --candidate Yes --candidate No --title";
    assert!(run(&admin, &format!("{create} Usual")).contains(SECRET), "simulated trustees are not the default");
    let refused = admin.run(&format!("{create} Roof --key-of Usual").split(' ').collect::<Vec<_>>()).exits(3);
    refused.says("has no key to share");
    assert!(!run(&admin, "elections list").contains("Roof"), "no draft is left that is less secret than was asked for");

    let created = run(&admin, &format!("{create} Roof --key-of Bicycle"));
    assert!(created.contains("secret, guarded by trustees; 3 of 5 must decrypt"), "{created}");
    admin.with_stdin(ROLL, &["voters", "import", "-", "--election", "Roof"]).exits(0);
    assert!(run(&admin, "elections publish Roof --wait 0").contains("is scheduled"));
    run(&admin, "elections open Roof");
    run(&network.person("alice"), "vote Roof --choice Yes");
    admin.run(&["elections", "close", "Roof", "--wait", "60"]).exits(0).says("is tallied");
}

#[test]
fn the_result_arrives_after_kills_between_the_parts_of_a_mix() {
    let mut server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    let (file, bundle) = (admin.path("ward.blt").display().to_string(), admin.path("ward.bundle").display().to_string());
    // With 100 candidates, these make eight parts.
    admin.run(&["generate", "blt", "--seed", "1", "--ballots", "1000", "--candidates", "100", "-o", &file]).exits(0);
    // Only the ledger tells afterwards where a kill has hit, so an import is repeated if all have missed.
    for round in 1..=5 {
        let (title, mut kills) = (format!("Round {round}"), Vec::new());
        let args = ["import", &file, "--method", "borda", "--sealed", "--title", &title, "--output", "json"];
        let mut import = Running::start(&admin, &args);
        let (mut closed_at, mut moved) = (None, Instant::now());
        while !import.has_ended() {
            let get = |path| http::get(&server.url, path).unwrap().json();
            let is_closed = |shown: &Value| shown["title"] == title.as_str() && shown["phase"] == "closed";
            if get("/elections").as_array().unwrap().iter().any(is_closed) {
                let height = get("/network/chains")["chains"][0]["height"].as_u64().unwrap();
                if kills.len() < 2 && height >= *closed_at.get_or_insert(height) + 3 {
                    server = server.while_down(|_| kills.push(voting_client::system::now()));
                    (closed_at, moved) = (None, Instant::now());
                }
                assert!(moved.elapsed() < PATIENCE, "the mix does not go on");
            } else {
                moved = Instant::now();
            }
            std::thread::sleep(Duration::from_millis(5)); // poll interval
        }
        assert_eq!(import.end().exits(0).json()["agrees"], true);
        admin.run(&["export", &title, "--force", "-o", &bundle]).exits(0);
        admin.run(&["verify", &bundle]).exits(0);
        let parts = times_of_parts(&bundle);
        assert_eq!(parts.len(), 8, "no part is sent twice");
        if kills.iter().any(|kill| parts[0] < *kill && *kill < parts[7]) {
            return;
        }
    }
    panic!("no kill came between two parts");
}

/// Returns the times of the blocks that have a part of a mix.
fn times_of_parts(bundle: &str) -> Vec<Timestamp> {
    let is_part =
        |entry: &Entry| matches!(entry, Entry::Trustee(act) if matches!(act.content.step, TrusteeStep::Mix(MixStep::Part(_))));
    entries_of(bundle).into_iter().filter(|(_, entry)| is_part(entry)).map(|(time, _)| time).collect()
}
