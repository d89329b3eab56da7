//! Sealed elections end to end: trustees with key files, voters who test the seal, and a server that presents a wrong key. No
//! choice appears in the server's memory.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::FileExt as _;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use data_encoding::HEXLOWER;
use serde_json::{Value, json};
use voting_cluster::testing::http;
use voting_core::Canonical as _;
use voting_core::ballot::Selection;
use voting_core::crypto::{HashRng, SigningKey};
use voting_core::sealed::{SealedContest, SealedElection, Sealer};

use crate::support;
use crate::support::network::Network;
use crate::support::rollback::Snapshot;
use crate::support::running::Running;
use crate::support::session::Session;
use crate::support::terminal::typed;
use crate::support::{Ended, Person, eventually};

const ROLL: &str = "email,name\nalice@example.com,Alice\nbob@example.com,Bob\ncarol@example.com,Carol\n";

fn get(url: &str, path: &str) -> Value {
    http::get(url, path).unwrap().json()
}

/// The id of the demonstration's sealed election.
fn demo(url: &str) -> String {
    let elections = get(url, "/elections");
    let sealed = elections.as_array().unwrap().iter().find(|election| election["title"] == "Bicycle shed (sealed)").unwrap();
    sealed["id"].as_str().unwrap().to_owned()
}

/// The values of `--trustee` that name the demonstration's trustees.
fn demo_trustees(url: &str) -> Vec<String> {
    let shown = get(url, &format!("/elections/{}", demo(url)));
    let named = |trustee: &Value| format!("{}={}", trustee["name"].as_str().unwrap(), trustee["key"].as_str().unwrap());
    shown["sealing"]["trustees"].as_array().unwrap().iter().map(named).collect()
}

/// Five trustees who have made their keys, and an election that names them, waiting for its ceremony.
struct Shed {
    network: Network,
    admin: Person,
    trustees: Vec<(Person, String)>,
    id: String,
}

impl Shed {
    fn new() -> Self {
        Self::on(Network::start())
    }

    fn on(network: Network) -> Self {
        Self::with_method(network, "plurality")
    }

    fn with_method(network: Network, method: &str) -> Self {
        let admin = network.person("admin");
        let trustees: Vec<_> = (1..=5)
            .map(|_| {
                let person = Person::at(&network.url);
                let file = person.path("trustee.key").to_str().unwrap().to_owned();
                (person, file)
            })
            .collect();
        let named: Vec<String> = (1..)
            .zip(&trustees)
            .map(|(number, (person, file))| {
                let made = person.json(&["trustee", "keygen", file]);
                assert_eq!(person.json(&["keys", "show", file])["public_key"], made["public_key"]);
                let key = made["public_key"].as_str().unwrap();
                // The last trustee is invited by a link.
                if number == 5 { format!("Trustee {number}") } else { format!("Trustee {number}={key}") }
            })
            .collect();
        let mut create =
            vec!["elections", "create", "--title", "Shed", "--candidate", "Yes", "--candidate", "No", "--threshold", "3"];
        named.iter().for_each(|trustee| create.extend(["--trustee", trustee]));
        create.extend(["--method", method, "--min-ballots", "2", "--output", "json"]);
        let id = admin.run(&create).exits(0).json()["id"].as_str().unwrap().to_owned();
        admin.with_stdin(ROLL, &["voters", "import", "-", "--election", &id]).exits(0);
        let shown = admin.run(&["elections", "show", &id]).exits(0).stdout;
        let link = shown.lines().find_map(|line| line.strip_prefix("link for Trustee 5 to make a key: ")).unwrap();
        let link = if link.starts_with('/') { format!("{}{link}", network.url) } else { link.to_owned() };
        let (last, file) = &trustees[4];
        let accepted = last.json(&["trustee", "accept", &link, "--key", file]);
        assert_eq!((accepted["name"].as_str(), accepted["title"].as_str()), (Some("Trustee 5"), Some("Shed")));
        admin.run(&["elections", "publish", &id, "--wait", "0"]).exits(0).says("the key ceremony is waiting for");
        Self { network, admin, trustees, id }
    }

    fn trustee<'a>(&'a self, number: usize, command: &'a str, more: &[&'a str]) -> (&'a Person, Vec<&'a str>) {
        let (person, file) = &self.trustees[number - 1];
        (person, [&["trustee", command, &self.id, "--key", file], more].concat())
    }

    fn run(&self, number: usize, command: &str, more: &[&str]) -> Ended {
        let (person, args) = self.trustee(number, command, more);
        person.run(&args)
    }

    fn sealing(&self) -> Value {
        self.admin.json(&["elections", "show", &self.id])["sealing"].clone()
    }

    /// Runs the ceremony with one process per trustee.
    fn hold_ceremony(&self, numbers: &[usize]) {
        let running: Vec<_> = numbers
            .iter()
            .map(|number| {
                let (person, args) = self.trustee(*number, "ceremony", &["--yes", "--output", "json"]);
                Running::start(person, &args)
            })
            .collect();
        let ended: Vec<_> = running.into_iter().map(Running::end).collect();
        let told: Vec<Value> = ended.into_iter().map(|ended| ended.exits(0).json()).collect();
        assert!(told[0]["transcript"].is_string());
        assert!(told.iter().all(|each| each["phase"] == "done" && each["transcript"] == told[0]["transcript"]), "{told:#?}");
    }

    fn open(&self) {
        self.admin.publish_and_open(&self.id);
    }
}

#[test]
fn trustees_mix_rankings_one_after_the_other_and_may_wait_for_the_rest() {
    let shed = Shed::with_method(Network::start(), "schulze");
    shed.hold_ceremony(&[1, 2, 3, 4, 5]);
    shed.open();
    for (name, first) in [("alice", "No"), ("bob", "Yes"), ("carol", "No")] {
        shed.network.person(name).run(&["vote", &shed.id, "--rank", first]).exits(0);
    }
    shed.admin.run(&["elections", "close", &shed.id, "--wait", "0"]).exits(0);
    let decrypt = |number| shed.run(number, "decrypt", &["--yes", "--output", "json"]).exits(0).json();

    let first = decrypt(1);
    assert_eq!((&first["mixed"], &first["waits_for"]), (&json!(true), &json!("mixers")));
    assert_eq!(decrypt(1)["mixed"], false, "nobody mixes twice");
    let (person, args) = shed.trustee(2, "decrypt", &["--yes", "--wait"]);
    let mut waiting = Running::start(person, &args);
    waiting.wait_for("waiting for other trustees to mix");
    assert_eq!(decrypt(4)["ballots"], 3, "the last mixer decrypts at once");
    waiting.end().exits(0).says("part of the decryption is recorded");
    assert_eq!(decrypt(1)["ballots"], 3);

    shed.admin.run(&["elections", "close", &shed.id, "--wait", "60"]).exits(0);
    assert_eq!(shed.admin.json(&["elections", "results", &shed.id])["contests"][0]["options"][0]["name"], "No");
}

#[test]
fn three_of_five_trustees_open_what_the_voters_have_sealed() {
    let shed = Shed::new();
    let early = shed.admin.run(&["elections", "publish", &shed.id, "--output", "json"]).exits(3);
    assert_eq!(early.error_code(), "ceremony_unfinished");
    assert!(early.stderr.contains("[1, 2, 3, 4, 5]"), "{early:?}");
    // An unknown key is refused. A real trustee can run a single step.
    let stranger = Person::at(&shed.network.url);
    let other = stranger.path("other.key").to_str().unwrap().to_owned();
    stranger.run(&["trustee", "keygen", &other]).exits(0);
    stranger.run(&["trustee", "keygen", &other]).exits(1);
    stranger.run(&["trustee", "ceremony", &shed.id, "--key", &other, "--yes"]).exits(1).on_stderr("trustee");
    shed.run(1, "ceremony", &["--yes", "--once"]).exits(0);
    assert_eq!(shed.sealing()["waits_for"], json!([2, 3, 4, 5]));
    shed.run(1, "check", &[]).exits(1);

    shed.hold_ceremony(&[1, 2, 3, 4, 5]);
    shed.run(2, "check", &[]).exits(0);
    stranger.run(&["trustee", "check", &shed.id, "--key", &other]).exits(1);
    shed.open();

    let alice = shed.network.person("alice");
    let tests = alice.path("tests").display().to_string();
    let vote = ["vote", &shed.id, "--choice", "Yes", "--test-seal", "2", "--save-tests", &tests, "--output", "json"];
    let voted = alice.run(&vote).exits(0);
    assert_eq!(voted.stderr.matches("opened on this machine only, and is void").count(), 2, "{voted:?}");
    assert_eq!(alice.json(&["elections", "show", &shed.id])["sealing"]["challenged"], 0);
    // A second device needs only the link or the file.
    let (second, link) =
        (Person::at(&shed.network.url), voted.stderr.split_whitespace().find(|word| word.contains("/app/check-seal#")));
    let checked = second.json(&["check-seal", link.unwrap()]);
    let tested = checked["code"].as_str().unwrap();
    assert!(checked["held"][0] == "Shed: Yes" && voted.stderr.contains(&format!("this ballot is {tested}")), "{checked}");
    second.run(&["check-seal", &format!("{tests}/seal-test-{tested}.txt")]).exits(0).says("Shed: Yes");
    second.run(&["check-seal", &link.unwrap()[..100]]).exits(2).says("a part of it is missing");
    assert_eq!(voted.stderr.matches("  Shed: Yes").count(), 2, "{voted:?}");
    let code = voted.json()["code"].as_str().unwrap().to_owned();
    assert!(voted.stderr.contains(&code), "the code is shown before the ballot is cast");
    // Voting again returns the first ballot's code. That ballot counts, and its choice stays secret.
    assert_eq!(alice.json(&["vote", &shed.id, "--choice", "No"])["code"], code.as_str());
    shed.network.person("bob").run(&["vote", &shed.id, "--choice", "No"]).exits(0);
    shed.network.person("carol").run(&["vote", &shed.id, "--choice", "Yes"]).exits(0);
    let hidden = alice.run(&["elections", "results", &shed.id, "--output", "json"]).exits(3);
    assert_eq!(hidden.error_code(), "results_hidden");
    let early = shed.run(1, "decrypt", &["--yes", "--output", "json"]).exits(3);
    assert_eq!(early.error_code(), "wrong_phase");

    shed.admin.run(&["elections", "close", &shed.id, "--wait", "0"]).exits(0).says("waiting for 3 of these trustees to decrypt");
    for number in [1, 3] {
        let part = shed.run(number, "decrypt", &["--yes", "--output", "json"]).exits(0).json();
        assert_eq!((&part["ballots"], &part["needed"]), (&3.into(), &true.into()));
        assert_eq!(shed.sealing()["decrypted"], false);
    }
    assert_eq!(shed.run(3, "decrypt", &["--yes", "--output", "json"]).exits(3).error_code(), "sealed_decryption_twice");
    // Trustees refuse to decrypt a tampered bundle.
    let bundle = shed.admin.export(&shed.id);
    let mut bytes = fs::read(&bundle).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    fs::write(&bundle, &bytes).unwrap();
    shed.run(5, "decrypt", &["--yes", "--bundle", &bundle]).exits(5);
    shed.run(5, "decrypt", &["--yes"]).exits(0);
    let late = shed.run(4, "decrypt", &["--yes", "--output", "json"]).exits(0).json();
    assert_eq!(late["needed"], false);
    shed.run(5, "decrypt", &["--yes"]).exits(0).says("nothing more is needed from you");

    // A result with three voters reveals much about each, so the organiser is warned before publishing it.
    typed(&shed.admin, &["elections", "close", &shed.id], &[("[y/N] ", "y\n")]).exits(0).on_stdout("Only 3 people voted");
    let result = alice.json(&["elections", "results", &shed.id]);
    let votes: Vec<_> =
        result["contests"][0]["options"].as_array().unwrap().iter().map(|line| (&line["name"], &line["votes"])).collect();
    assert_eq!(votes, [(&json!("Yes"), &json!(2)), (&json!("No"), &json!(1))]);
    let report = alice.json(&["verify", &alice.export(&shed.id)]);
    let unchecked = report["checks"].as_array().unwrap().iter().filter(|check| check["outcome"] != "passed");
    assert_eq!(unchecked.map(|check| check["code"].as_str().unwrap()).collect::<Vec<_>>(), ["extends"]);
}

#[test]
fn after_a_restore_trustees_are_warned_and_none_decrypts_a_second_time_unasked() {
    let mut shed = Shed::on(Network::durable());
    shed.hold_ceremony(&[1, 2, 3, 4, 5]);
    shed.open();
    for name in ["alice", "bob"] {
        shed.network.person(name).run(&["vote", &shed.id, "--choice", "Yes"]).exits(0);
    }
    let snapshot;
    (snapshot, shed.network) = Snapshot::take(shed.network);
    shed.network.person("carol").run(&["vote", &shed.id, "--choice", "No"]).exits(0);
    let close = |shed: &Shed| shed.network.person("admin").run(&["elections", "close", &shed.id]).exits(0);
    close(&shed);
    let first = shed.run(1, "decrypt", &["--yes"]).exits(0);
    assert!(!first.stderr.contains("restore"), "{first:?}");

    // The two sums would differ by Carol's ballot alone.
    shed.network = snapshot.restore(shed.network, &shed.id);
    close(&shed);
    let refused = shed.run(1, "decrypt", &["--yes", "--output", "json"]).exits(3).says("3 ballots at 20").says("now there are 2");
    assert_eq!(refused.error_code(), "other_sums_decrypted");

    let (second, args) = shed.trustee(2, "decrypt", &[]);
    typed(second, &args, &[("despite the restore? [y/N] ", "n\n")]).exits(2).says("a second result would reveal the ballots");
    shed.run(2, "decrypt", &["--yes", "--quiet"]).exits(0).says("The server was restored at");
    shed.run(3, "decrypt", &["--yes"]).exits(0);
    assert_eq!(shed.run(1, "decrypt", &["--yes", "--allow-second-decryption", "--output", "json"]).exits(0).json()["needed"], true);
}

#[test]
fn a_ceremony_goes_on_without_trustees_who_do_not_come() {
    let shed = Shed::new();
    for number in [1, 2, 4] {
        shed.run(number, "ceremony", &["--yes", "--once"]).exits(0);
    }
    shed.network.person("alice").run(&["elections", "leave-out", &shed.id]).exits(3);
    shed.admin.run(&["elections", "leave-out", &shed.id]).exits(0);
    shed.hold_ceremony(&[1, 2, 4]);
    let active: Vec<_> = shed.sealing()["trustees"].as_array().unwrap().iter().map(|trustee| trustee["active"] == true).collect();
    assert_eq!(active, [true, true, false, true, false]);
    shed.run(3, "ceremony", &["--yes"]).exits(1);
    shed.open();
    shed.network.person("alice").run(&["vote", &shed.id, "--choice", "Yes"]).exits(0);
    shed.admin.run(&["elections", "close", &shed.id]).exits(0);
    // One ballot: its sum would be the vote itself.
    shed.run(1, "decrypt", &["--yes"]).exits(3).on_stderr("ballots");
}

#[test]
fn an_imported_file_is_sealed_counted_and_agrees() {
    let network = Network::start();
    let admin = network.person("admin");
    let file = admin.generate("--ballots 150 --candidates 4 --seed 5");
    let mut import = vec!["import", file.as_str(), "--output", "json", "--threshold", "3"];
    let trustees = demo_trustees(&network.url);
    trustees.iter().for_each(|trustee| import.extend(["--trustee", trustee]));
    let done = admin.run(&import).exits(0).json();
    assert_eq!((&done["agrees"], &done["ballots"]), (&true.into(), &150.into()));
    let shown = get(&network.url, &format!("/elections/{}", done["election"].as_str().unwrap()));
    assert_eq!((&shown["secrecy"], &shown["sealing"]["decrypted"]), (&"sealed".into(), &true.into()));
}

#[test]
fn credentials_made_elsewhere_vote_without_accounts_and_nobody_votes_for_the_others() {
    let network = Network::start();
    let admin = network.person("admin");
    // Generate the keys offline.
    let authority = Person::at(&support::nobody());
    let dir = authority.path("credentials");
    let dir = dir.to_str().unwrap();
    assert_eq!(authority.json(&["voters", "credentials", "--count", "4", "-o", dir])["credentials"], 4);
    authority.run(&["voters", "credentials", "--count", "4", "-o", dir]).exits(1);
    let labels = authority.path("labels.txt");
    fs::write(&labels, "a\nb\na\n").unwrap();
    let other = authority.path("other");
    let twice = ["voters", "credentials", "--file", labels.to_str().unwrap(), "-o", other.to_str().unwrap()];
    authority.run(&twice).exits(2).on_stderr("`a` cannot be a label");

    let trustees = demo_trustees(&network.url);
    let mut create =
        vec!["elections", "create", "--title", "Members", "--candidate", "Ada", "--candidate", "Bob", "--output", "json"];
    trustees.iter().for_each(|trustee| create.extend(["--trustee", trustee]));
    create.extend(["--min-ballots", "2", "--threshold", "3"]);
    let id = admin.run(&create).exits(0).json()["id"].as_str().unwrap().to_owned();
    let list = format!("{dir}/public.json");
    let registered = ["voters", "register", &list, "--election", &id, "--output", "json"];
    assert_eq!(admin.run(&registered).exits(0).json()["roll_size"], 4);
    assert_eq!(admin.run(&registered).exits(0).json()["added"], 0, "again is harmless");
    let root = admin.json(&["voters", "freeze", &id])["root"].clone();
    let late = admin.with_stdin(ROLL, &["voters", "import", "-", "--election", &id, "--output", "json"]).exits(3);
    assert_eq!(late.error_code(), "roll_frozen");
    admin.run(&["elections", "publish", &id]).exits(0);
    // The simulated trustees hold their ceremony by themselves.
    eventually("the ceremony is done", || get(&network.url, &format!("/elections/{id}/ceremony"))["phase"] == "done");
    admin.publish_and_open(&id);
    let open = get(&network.url, &format!("/elections/{id}"));
    assert_eq!((&open["frozen_roll"], &open["sealing"]["roll_root"]), (&root, &root));

    let voter = Person::at(&network.url);
    let vote = |number: u32, choice: &str| {
        let file = format!("{dir}/{number:04}.key");
        voter.run(&["vote", &id, "--choice", choice, "--credential", &file, "--test-seal", "1", "--output", "json"])
    };
    vote(1, "Ada").exits(0);
    vote(2, "Ada").exits(0);
    vote(4, "Bob").exits(0);
    // An unregistered key cannot vote, and the registrar cannot certify another key for the third voter.
    let stray = voter.path("stray.key").to_str().unwrap().to_owned();
    voter.run(&["keys", "generate", &stray]).exits(0);
    let refused = voter.run(&["vote", &id, "--choice", "Bob", "--credential", &stray, "--output", "json"]).exits(3);
    assert_eq!(refused.error_code(), "key_not_certified");
    admin.run(&["elections", "close", &id]).exits(0);
    eventually("the trustees decrypt", || get(&network.url, &format!("/elections/{id}"))["phase"] == "tallied");
    admin.run(&["elections", "close", &id]).exits(0);
    let result = voter.json(&["elections", "results", &id]);
    assert_eq!(result["contests"][0]["options"][0]["votes"], 2);
    let shown = get(&network.url, &format!("/elections/{id}"));
    assert_eq!((&shown["roll_size"], &shown["certified"], &shown["voted"]), (&4.into(), &4.into(), &3.into()));
}

/// Starts a proxy that replaces `truth` in responses with `lie`, which has the same length.
fn lying_proxy(url: &str, truth: String, lie: String) -> String {
    assert_eq!(truth.len(), lie.len());
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let server = url.trim_start_matches("http://").replace("localhost", "127.0.0.1");
    std::thread::spawn(move || {
        for client in listener.incoming() {
            let (mut client, mut upstream) = (client.unwrap(), TcpStream::connect(&server).unwrap());
            let (mut requests, mut to_server) = (client.try_clone().unwrap(), upstream.try_clone().unwrap());
            std::thread::spawn(move || std::io::copy(&mut requests, &mut to_server).map(|_| ()));
            let (truth, lie) = (truth.clone().into_bytes(), lie.clone().into_bytes());
            std::thread::spawn(move || {
                let (mut held, mut piece) = (Vec::new(), [0; 4_096]);
                while let Ok(length @ 1..) = upstream.read(&mut piece) {
                    held.extend_from_slice(&piece[..length]);
                    while let Some(at) = held.windows(truth.len()).position(|window| window == truth) {
                        held[at..at + lie.len()].copy_from_slice(&lie);
                    }
                    // Hold back a suffix that could be the start of a match.
                    let keep = (0..truth.len().min(held.len() + 1)).rev().find(|keep| held.ends_with(&truth[..*keep])).unwrap();
                    let rest = held.split_off(held.len() - keep);
                    if client.write_all(&held).is_err() {
                        break;
                    }
                    held = rest;
                }
            });
        }
    });
    address
}

#[test]
fn a_server_that_shows_another_key_gets_no_ballot() {
    let network = Network::start();
    let id = demo(&network.url);
    let sealing = get(&network.url, &format!("/elections/{id}"))["sealing"].clone();
    let alice = network.person("alice");
    // The group's generator is a public key whose secret everyone knows.
    let known = "e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76".to_owned();
    let trustee = |at: usize| sealing["trustees"][at]["key"].as_str().unwrap().to_owned();
    let lies = [
        (sealing["key"].as_str().unwrap().to_owned(), known),
        (sealing["ceremony_hash"].as_str().unwrap().to_owned(), "0".repeat(128)),
        (trustee(0), trustee(1)),
        // Nor does one that hides the seal to get an open ballot, or shows another option.
        (r#""sealing":"#.to_owned(), r#""ignored":"#.to_owned()),
        (r#""name":"No""#.to_owned(), r#""name":"Ok""#.to_owned()),
    ];
    for (truth, lie) in lies {
        let proxy = lying_proxy(&network.url, truth, lie);
        let at_proxy = Person::of_demo(&proxy, "alice");
        let refused = at_proxy.run(&["vote", &id, "--choice", "Yes"]).exits(5);
        assert!(at_proxy.files(".ballot").is_empty(), "a ballot was made: {refused:?}");
    }
    alice.run(&["vote", &id, "--choice", "Yes"]).exits(0);
}

/// Searches bytes for several patterns at once.
struct Search {
    needles: Vec<Vec<u8>>,
    found: Vec<bool>,
    /// The number of bytes searched, excluding all-zero regions.
    bytes: usize,
}

impl Search {
    fn new(needles: Vec<Vec<u8>>) -> Self {
        Self { found: vec![false; needles.len()], needles, bytes: 0 }
    }

    fn look(&mut self, place: &[u8]) {
        const PAGE: usize = 4_096;
        // Comparing every needle at every byte takes a minute in a debug build.
        let mut begins_needle = [false; 256];
        self.needles.iter().for_each(|needle| begins_needle[usize::from(needle[0])] = true);
        for (number, page) in place.chunks(PAGE).enumerate().filter(|(_, page)| **page != [0; PAGE]) {
            self.bytes += PAGE;
            for at in (0..page.len()).filter(|at| begins_needle[usize::from(page[*at])]) {
                for (needle, found) in self.needles.iter().zip(&mut self.found) {
                    *found |= place[number * PAGE + at..].starts_with(needle);
                }
            }
        }
    }

    /// Searches a process's writable memory: heap, stacks and data.
    fn memory(&mut self, process: u32) {
        const PIECE: u64 = 1 << 20;
        let maps = fs::read_to_string(format!("/proc/{process}/maps")).unwrap();
        let memory = fs::File::open(format!("/proc/{process}/mem")).unwrap();
        for line in maps.lines().filter(|line| line.split(' ').nth(1).is_some_and(|rights| rights.starts_with("rw"))) {
            let (from, to) = line.split(' ').next().unwrap().split_once('-').unwrap();
            let (from, to) = (u64::from_str_radix(from, 16).unwrap(), u64::from_str_radix(to, 16).unwrap());
            for at in (from..to).step_by(PIECE as usize) {
                let mut bytes = vec![0; (to - at).min(PIECE + 256) as usize];
                if memory.read_exact_at(&mut bytes, at).is_ok() {
                    self.look(&bytes);
                }
            }
        }
    }
}

/// Casts a ballot whose randomness the test knows. The server must hold its ciphertexts, but none of that randomness.
#[test]
fn nothing_that_opens_a_ballot_is_in_the_servers_memory_or_on_its_disks() {
    let network = Network::durable();
    let id = demo(&network.url);
    let shown = get(&network.url, &format!("/elections/{id}"));
    let sealing = &shown["sealing"];
    let parse = |value: &Value| value.as_str().unwrap().to_owned();
    let bound = SealedElection {
        parameters: voting_core::sealed::Parameters::new(3, 5).unwrap(),
        context: parse(&shown["context"]).parse().unwrap(),
        key: parse(&sealing["key"]).parse().unwrap(),
        ceremony: parse(&sealing["ceremony_hash"]).parse().unwrap(),
        roll_root: parse(&sealing["roll_root"]).parse().unwrap(),
        authorities: parse(&sealing["authorities"]).parse().unwrap(),
    };
    let contest = SealedContest::marks(3, 1, 1, true).unwrap();
    let sealer = Sealer::new(id.parse().unwrap(), bound.hash(), &bound.key, vec![contest]).unwrap();
    let voter = SigningKey::from_seed([77; 32]);
    let alice = Session::of(&network.url, "alice@example.com", "alicepass");
    let body = json!({ "key": voter.public() }).to_string();
    let certified = alice.request(&format!("POST /elections/{id}/key"), &body);
    assert!(certified.status < 300);
    let seal = || sealer.seal(voter.public(), 1, &[Selection::Marks(vec![1])], &mut HashRng::new(b"planted")).unwrap();
    let (ballot, opening) = seal().challenge();
    let body = json!({ "ballot": BASE64.encode(seal().cast(&voter).to_canonical()) });
    let cast = http::request(&network.url, &format!("PUT /votes/{id}"), &[], &body.to_string()).unwrap();
    assert_eq!(cast.status, 201, "{cast:?}");

    let Selection::Sealed(sealed) = &ballot.selections[0] else { panic!("it is sealed") };
    let alphas: Vec<Vec<u8>> = sealed.options.iter().map(|option| option.ciphertext.alpha.0.to_vec()).collect();
    let secrets = opening.contests[0].iter().map(|opened| opened.randomness.to_bytes().to_vec());
    let secrets: Vec<Vec<u8>> = secrets.flat_map(|secret| [HEXLOWER.encode(&secret).into_bytes(), secret]).collect();
    let mut found = Search::new(alphas.iter().chain(&secrets).cloned().collect());
    found.memory(network.process());
    assert!(found.bytes > 1_000_000, "{} bytes", found.bytes);
    assert_eq!(found.found[..alphas.len()], [true; 4], "what the server has is found");
    let files = fs::read_dir(network.data()).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_file());
    files.for_each(|file| found.look(&fs::read(file).unwrap()));
    assert_eq!(found.found[alphas.len()..], [false; 8], "the randomness of a ballot, as bytes or as text");
    // No request reveals the running tally, for any role.
    let admin = Session::of(&network.url, "admin@example.com", "adminpass");
    for caller in [&alice, &admin] {
        let asked = caller.request(&format!("GET /elections/{id}/results?votes=10"), "");
        assert_eq!(asked.status, 403);
    }
}

#[test]
fn an_election_that_names_no_trustees_is_sealed_by_those_of_the_office() {
    let network = Network::start();
    let admin = network.person("admin");
    let file = admin.write("usual.json", r#"{"title": "Usual", "candidates": ["Ada", "Bob"], "secrecy": "sealed"}"#);
    let created = admin.json(&["elections", "create", "--file", &file]);
    assert_eq!((&created["secrecy"], created["sealing"]["trustees"].as_array().unwrap().len()), (&"sealed".into(), 5));
    assert_eq!(created["sealing"]["trustees"][4]["name"], "Simulated trustee 5");
    let said = admin.run(&["elections", "show", "Usual"]).exits(0).stdout;
    assert!(said.contains("secret, guarded by trustees; 3 of 5 must decrypt: Simulated trustee 1, "), "{said}");
    admin.with_stdin(ROLL, &["voters", "import", "-", "--election", "Usual"]).exits(0);
    // One command each is enough if the trustees answer. Scripts that run it twice still work.
    for _ in 0..2 {
        assert_eq!(admin.json(&["elections", "publish", "Usual", "--wait", "60"])["phase"], "scheduled");
    }
    admin.run(&["elections", "open", "Usual"]).exits(0);
    let alice = network.person("alice");
    alice.run(&["vote", "Usual", "--choice", "Bob"]).exits(0);
    admin
        .run(&["elections", "close", "Usual", "--wait", "60"])
        .exits(0)
        .says("is tallied")
        .says("could reveal how individuals voted");
    for _ in 0..2 {
        admin.run(&["elections", "close", "Usual"]).exits(0).says("is published");
    }
    let result = Person::at(&network.url).json(&["elections", "results", "Usual"]);
    assert_eq!(result["contests"][0]["options"][0]["votes"], 1, "{result}");
}

#[test]
fn accepting_an_invitation_makes_a_key_for_that_election() {
    let network = Network::start();
    let (admin, trustee) = (network.person("admin"), Person::at(&network.url));
    let invite = || {
        let created =
            admin.line("elections create --title Shed --candidate Yes --candidate No --trustee Ann --trustee Ben --output json");
        let id = created.exits(0).json()["id"].as_str().unwrap().to_owned();
        let shown = admin.run(&["elections", "show", &id]).exits(0).stdout;
        let path =
            shown.split_whitespace().find_map(|word| word.split_once("/app/trustee/").filter(|(_, rest)| rest.contains('#')));
        (format!("{}/app/trustee/{}", network.url, path.unwrap().1), id)
    };
    let accept = |link: &str| {
        let ended =
            trustee.command().current_dir(trustee.path("")).args(["trustee", "accept", link, "--output", "json"]).output().unwrap();
        assert!(ended.status.success(), "{ended:?}");
        serde_json::from_slice::<Value>(&ended.stdout).unwrap()["public_key"].take()
    };
    let ((first, id), (second, _)) = (invite(), invite());
    let key = accept(&first);
    assert!(trustee.path(&format!("trustee-{id}.key")).exists());
    assert_eq!(accept(&first), key, "a second attempt sends the same key");
    assert_ne!(accept(&second), key);
}
