//! Help, exit codes, and the use of stdout and stderr.

use serde_json::Value;
use voting_core::Canonical as _;

use crate::support;
use crate::support::{Ended, Person, Stub, assert_owner_only, bundle, nobody};

const COMMANDS: &[&[&str]] = &[
    &["backup", "drill"],
    &["backup", "claim"],
    &["move", "out"],
    &["move", "in"],
    &["move", "cancel"],
    &["login"],
    &["logout"],
    &["whoami"],
    &["today"],
    &["account"],
    &["account", "confirm"],
    &["account", "password"],
    &["account", "sessions"],
    &["account", "end-session"],
    &["tokens", "create"],
    &["tokens", "list"],
    &["tokens", "revoke"],
    &["clock", "status"],
    &["clock", "confirm"],
    &["people", "reset-factors"],
    &["people", "list"],
    &["people", "add"],
    &["people", "change"],
    &["people", "remove"],
    &["mail", "bounce"],
    &["mail", "status"],
    &["mail", "resume"],
    &["mail", "test"],
    &["elections"],
    &["elections", "list"],
    &["elections", "show"],
    &["elections", "create"],
    &["elections", "publish"],
    &["elections", "open"],
    &["elections", "close"],
    &["elections", "publish-result"],
    &["elections", "cancel"],
    &["elections", "results"],
    &["voters", "import"],
    &["voters", "add"],
    &["vote"],
    &["check-seal"],
    &["receipt", "show"],
    &["receipt", "verify"],
    &["generate", "blt"],
    &["import"],
    &["rules", "check"],
    &["rules", "list"],
    &["rules", "show"],
    &["rules", "save"],
    &["rules", "delete"],
    &["count"],
    &["export"],
    &["verify"],
    &["trust"],
    &["simulate"],
    &["doctor"],
    &["completions"],
    &["man"],
    &["dev"],
    &["serve"],
    &["bench"],
    &["backup", "create"],
    &["backup", "verify"],
    &["backup", "restore"],
];

#[test]
fn every_command_has_help_with_examples_on_stdout() {
    let person = Person::at(&nobody());
    for &command in COMMANDS {
        let help = person.run(&[command, &["--help"]].concat()).exits(0);
        assert!(help.stderr.is_empty() && help.stdout.contains("Usage: voting"), "{command:?}: {help:?}");
        assert!(command == ["elections"] || help.stdout.contains("Examples:"), "{command:?} has no examples");
    }
    let help = person.run(&["--help"]).exits(0).stdout;
    for word in ["Exit codes:", "import", "VOTING_URL"] {
        assert!(help.contains(word), "{word} is missing from:\n{help}");
    }
}

#[test]
fn wrong_command_lines_end_with_2_and_say_nothing_on_stdout() {
    let person = Person::at(&nobody());
    let lines: [&[&str]; 8] = [
        &[],
        &["vot"],
        &["vote"],
        &["elections", "create", "--title", "x"],
        &["elections", "create", "--title", "x", "--candidate", "A", "--closes", "soon"],
        &["vote", "x", "--choice", "a", "--contest", "1:a"],
        &["whoami", "--url", "localhost:8000"],
        &["voters", "import", "/dev/null", "--election", "x"],
    ];
    for line in lines {
        let ended = person.run(line).exits(2);
        assert!(ended.stdout.is_empty() && !ended.stderr.is_empty(), "{line:?}: {ended:?}");
    }
}

#[test]
fn without_a_server_commands_end_with_4_and_say_what_to_do() {
    let person = Person::at(&nobody());
    for line in [&["elections", "list"][..], &["trust"], &["export", "00000000000000000000000000000000", "-o", "/tmp/never"]] {
        let ended = person.run(line).exits(4);
        assert!(ended.stdout.is_empty() && ended.stderr.contains("next: ") && ended.stderr.contains("voting dev"), "{ended:?}");
    }
    let json = person.run(&["elections", "list", "--output", "json"]).exits(4);
    let error: Value = serde_json::from_str(&json.stderr).unwrap();
    assert_eq!(error["error"]["kind"], "unreachable");
    let doctor = person.run(&["doctor", "--output", "json"]).exits(4);
    assert!(doctor.json().as_array().unwrap().iter().any(|finding| finding["check"] == "server" && finding["ok"] == false));
}

#[test]
fn certification_authorities_are_needed_for_https_only() {
    let person = Person::at(&nobody());
    let without = |url: &str| {
        let mut command = person.command();
        command.env("SSL_CERT_FILE", "/nonexistent").env("SSL_CERT_DIR", "/nonexistent");
        Ended::of(command.args(["elections", "list", "--url", url]).output().unwrap())
    };
    without(&nobody()).exits(4);
    without(&nobody().replace("http", "https")).exits(1).on_stderr("ca-certificates");
}

#[test]
fn signing_in_takes_the_password_from_stdin_or_a_file_and_keeps_a_private_session() {
    let stub = Stub::start();
    let person = Person::at(&stub.url);
    person.run(&["whoami"]).exits(3);
    person.with_stdin("wrong\n", &["login", "--email", "alice@example.com"]).exits(3).on_stderr("invalid_credentials");
    let file = person.write("password", "alicepass\n");
    let login = person.run(&["login", "--email", "alice@example.com", "--password-file", &file, "--output", "json"]).exits(0);
    assert_eq!(login.json(), support::user());
    assert_eq!(person.json(&["whoami"])["email"], "alice@example.com");
    let session = &person.files("session.json")[0];
    assert_owner_only(session);
    assert!(!std::fs::read_to_string(session).unwrap().contains("alicepass"));
    person.run(&["logout"]).exits(0);
    assert!(person.files("session.json").is_empty());
    person.run(&["whoami"]).exits(3);
}

#[test]
fn json_is_all_there_is_on_stdout() {
    let stub = Stub::start();
    let person = Person::signed_in(&stub);
    let lines: [&[&str]; 6] = [
        &["whoami"],
        &["elections", "list"],
        &["elections", "show", "Test election 1"],
        &["trust"],
        &["receipt", "show"],
        &["doctor"],
    ];
    for line in lines {
        person.run(&[line, &["--output", "json", "-v"]].concat()).exits(0).json();
    }
    let quiet = person.run(&["elections", "list", "--output", "json", "--quiet"]).exits(0);
    assert_eq!(quiet.stderr, "");
}

#[test]
fn the_simulator_runs_seeds_and_says_the_same_however_many_at_a_time() {
    let person = Person::at(&nobody());
    let simulate = |args: &[&str]| person.run(&[&["simulate", "--output", "json"], args].concat()).exits(0).json();
    let mut summary = simulate(&["--seeds", "8", "--seed", "7"]);
    assert_eq!((&summary["seeds"], &summary["violations"]), (&8.into(), &0.into()));
    assert!(summary["simulated_hours"].as_f64().unwrap() > 0.05, "{summary}");
    for what in ["blocks", "entries", "liars"] {
        assert!(summary[what].as_u64().unwrap() > 0, "no {what}: {summary}");
    }
    for fault in ["message lost", "crash before the journal is durable", "partition"] {
        assert!(summary["faults"][fault].as_u64().unwrap() > 0, "no {fault}: {summary}");
    }
    let mut alone = simulate(&["--seeds", "8", "--seed", "7", "--jobs", "1"]);
    summary["seconds"] = 0.into();
    alone["seconds"] = 0.into();
    assert_eq!(alone, summary);

    let one = simulate(&["--seed", "7"]);
    assert_eq!((&one["seed"], &one["violation"]), (&7.into(), &Value::Null));
    assert_eq!(simulate(&["--seed", "7", "--seeds", "1"])["trace"], one["trace"]);
    person.run(&["simulate", "--seed", "7"]).exits(0).on_stdout("No rule was broken.").on_stdout("message lost");
}

#[test]
fn the_simulator_tells_the_story_of_a_run_and_writes_its_events() {
    let person = Person::at(&nobody());
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("run.jsonl");
    let text = person.run(&["simulate", "--seed", "7", "--trace", "--events", file.to_str().unwrap()]).exits(0).stdout;
    for part in ["seed 7: a0, a1", " proposes block ", " votes to finalize block ", " final: height 1, ", "No rule was broken."] {
        assert!(text.contains(part), "no {part:?}: {text}");
    }
    let events = std::fs::read_to_string(&file).unwrap();
    let events: Vec<Value> = events.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let (first, last) = (&events[0], &events[events.len() - 1]);
    assert_eq!((&first["event"], &first["seed"], &last["event"]), (&"run".into(), &7.into(), &"end".into()));
    assert!(events.is_sorted_by_key(|event| event["at_ms"].as_u64().unwrap()), "in order of time");
    let nodes = first["nodes"].as_array().unwrap();
    let messages: Vec<_> = events.iter().filter(|event| event["event"] == "message").collect();
    assert!(messages.iter().all(|message| nodes.contains(&message["from"]) && nodes.contains(&message["to"])));
    assert!(messages.iter().any(|message| message["arrives_ms"].is_null()) && messages.len() > 500, "some are lost");
    let again = person.json(&["simulate", "--seed", "7", "--trace"]);
    assert!(text.contains(again["story"][0].as_str().unwrap()), "{again}");

    let too_many = ["--authorities", "5", "--quorum", "3", "--liars", "twins=1"];
    let seeds = person.run(&[&["simulate", "--output", "json", "--seeds", "20"][..], &too_many].concat()).exits(1).json();
    let seed = seeds["first_violations"][0]["seed"].to_string();
    let broken =
        person.run(&[&["simulate", "--output", "json", "--seed", &seed, "--shrink"][..], &too_many].concat()).exits(1).json();
    assert!(broken["shortest"].as_array().unwrap().len() < 30, "{broken}");
    for (wrong, advice) in
        [(["--liars", "thief=1"], "withholder"), (["--trace", "--shrink"], "--seed"), (["--seeds", "1e9"], "digit")]
    {
        person.run(&[&["simulate"][..], &wrong].concat()).exits(2).on_stderr(advice);
    }
}

#[test]
fn the_simulator_writes_a_page_that_holds_the_run_and_needs_nothing_else() {
    let person = Person::at(&nobody());
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("run.html");
    let simulate = |more: &[&str]| person.run(&[&["simulate", "--seed", "7", "--page", file.to_str().unwrap()], more].concat());
    let story = simulate(&["--trace", "--output", "json"]).exits(0).json()["story"].clone();
    let page = std::fs::read_to_string(&file).unwrap();
    assert!(page.contains("default-src 'none'") && !page.contains("{{"), "everything is filled in");
    let (_, data) = page.split_once("<script type=\"application/json\" id=\"run\">").unwrap();
    let run: Value = serde_json::from_str(data.split_once("</script>").unwrap().0).unwrap();
    let (told, story) = (run["events"].as_array().unwrap(), story.as_array().unwrap());
    assert_eq!(told.len(), story.len());
    assert!(told.iter().zip(story).all(|(event, line)| line.as_str().unwrap().ends_with(event["line"].as_str().unwrap())));
    assert!(run["messages"].as_array().unwrap().len() > 500);
    let partition = told.iter().find(|event| event["kind"] == "partition").unwrap();
    assert!(partition["for_ms"].as_u64() > Some(0) && !partition["nodes"].as_array().unwrap().is_empty(), "{partition}");

    simulate(&[]).exits(2).on_stderr("--force");
    simulate(&["--force"]).exits(0);
    person.run(&["simulate", "--page", "x.html"]).exits(2).on_stderr("--seed");
}

#[test]
fn the_simulator_finds_what_too_many_liars_break_and_says_how_to_see_it_again() {
    let person = Person::at(&nobody());
    let too_many = ["--authorities", "5", "--quorum", "3", "--twins", "1"];
    let broken = person.run(&[&["simulate", "--output", "json", "--seeds", "40"][..], &too_many].concat()).exits(1);
    let summary = broken.json();
    assert!(summary["violations"].as_u64().unwrap() > 0, "{summary}");
    let first = &summary["first_violations"][0];
    assert!(broken.stderr.contains(first["reproduce"].as_str().unwrap()), "{broken:?}");
    let again: Vec<_> = first["reproduce"].as_str().unwrap().split(' ').skip(1).chain(["--output", "json"]).collect();
    let again = person.run(&again).exits(1).json();
    assert_eq!((&again["violation"], &again["liars"][0]["how"]), (first, &"twins".into()));
    let seed = again["seed"].to_string();
    let text = person.run(&[&["simulate", "--seeds", "1", "--seed", &seed][..], &too_many].concat()).exits(1).stdout;
    assert!(text.contains("1 seed broke a rule:") && text.contains(first["reproduce"].as_str().unwrap()), "{text}");

    let tolerated = ["--authorities", "4", "--quorum", "byzantine", "--silent", "1"];
    person.run(&[&["simulate", "--seeds", "10"][..], &tolerated].concat()).exits(0);
    for (wrong, advice) in
        [(["--authorities", "2"], "from 3 to 32"), (["--quorum", "3"], "--authorities"), (["--seeds", "0"], "1..")]
    {
        person.run(&[&["simulate"][..], &wrong].concat()).exits(2).on_stderr(advice);
    }
}

#[test]
fn bad_lines_of_a_roll_are_named() {
    let stub = Stub::start();
    let person = Person::signed_in(&stub);
    let ended = person.with_stdin("email\nx\n", &["voters", "import", "-", "--election", "Test election 1"]).exits(3);
    assert!(ended.stderr.contains("line 2: `x` is not an email address"), "{ended:?}");
    let unknown = person.with_stdin("email\nx\n", &["voters", "import", "-", "--election", "nothing"]).exits(2);
    assert!(unknown.stderr.contains("voting elections list"), "{unknown:?}");
}

#[test]
fn a_network_other_than_the_pinned_one_is_refused() {
    let (first, second) = (Stub::start(), Stub::start());
    second.state().chain.genesis.network = "another".to_owned();
    let digest = first.state().chain.genesis.digest().to_string();
    let other = second.state().chain.genesis.digest().to_string();
    let person = Person::at(&first.url);
    person.run(&["trust", "--genesis", &other]).exits(5).on_stderr("nothing was pinned");
    assert_eq!(person.json(&["trust", "--genesis", &digest])["genesis"], digest.as_str());
    first.state().chain.genesis.network = "another".to_owned();
    let doctor = person.run(&["doctor", "--output", "json"]).exits(1).json();
    let finding = doctor.as_array().unwrap().iter().find(|finding| finding["check"] == "genesis").unwrap();
    assert!(finding["ok"] == false && finding["fix"].as_str().unwrap().contains("voting trust --forget"), "{finding}");
    person.run(&["trust", "--forget"]).exits(0);
    assert_eq!(person.json(&["trust"])["genesis"], other.as_str());
}

#[test]
fn bundles_are_verified_offline_and_damage_is_named() {
    let stub = Stub::start();
    let person = Person::at(&stub.url);
    let path = person.path("e.bundle").display().to_string();
    let export = person.json(&["export", "Test election 1", "-o", &path]);
    assert_eq!(export["bytes"].as_u64().unwrap(), std::fs::metadata(&path).unwrap().len());
    person.run(&["export", "Test election 1", "-o", &path]).exits(2).on_stderr("--force");

    let offline = Person::at(&nobody());
    let report = offline.json(&["verify", &path]);
    assert_eq!((&report["summary"]["genesis_pinned"], &report["failure"]), (&Value::Bool(false), &Value::Null));
    offline.run(&["verify", &path]).exits(0).on_stdout("Every check holds.").on_stdout("NOT pinned");
    let digest = stub.state().chain.genesis.digest().to_string();
    let pinned = offline.json(&["verify", &path, "--genesis", &digest]);
    assert_eq!(pinned["summary"]["genesis_pinned"], true);
    offline.run(&["verify", &path, "--genesis", &"0".repeat(64)]).exits(5).on_stderr("(genesis) failed");

    let mut bytes = bundle(&stub.state().chain, stub.definition.id);
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    std::fs::write(&path, bytes).unwrap();
    let damaged = offline.run(&["verify", &path, "--output", "json"]).exits(5);
    let failure = &damaged.json()["failure"];
    assert!(failure["code"].is_string() && failure["reason"].is_string(), "{failure}");
    assert!(damaged.json()["checks"].as_array().unwrap().iter().any(|check| check["outcome"] == "failed"));
    std::fs::write(&path, "something else").unwrap();
    offline.run(&["verify", &path]).exits(5);
    offline.run(&["verify", "/nowhere"]).exits(1).on_stderr("cannot read /nowhere");
    // A local read error is not reported as an invalid bundle.
    let unread = offline.run(&["verify", "/"]).exits(1).on_stderr("could not be carried out").on_stderr("can be read");
    assert!(!unread.stdout.contains("FAILS"), "{unread:?}");
}

#[test]
fn completions_and_manual_pages_are_made() {
    let person = Person::at(&nobody());
    for shell in ["bash", "zsh", "fish"] {
        person.run(&["completions", shell]).exits(0).on_stdout("voting");
    }
    let offered = person.run(&["completions", "bash"]).exits(0).stdout.replace("__subcmd", "");
    assert!(offered.contains("voting__voters__add") && !offered.contains("voting__voters__import"));
    person.run(&["man"]).exits(0).says(".TH voting").says(".SS \"For organisers\"");
    let dir = person.path("man").display().to_string();
    person.run(&["man", "--out", &dir]).exits(0);
    for page in ["voting.1", "voting-vote.1", "voting-elections-create.1"] {
        assert!(person.path("man").join(page).exists(), "{page}");
    }
}
