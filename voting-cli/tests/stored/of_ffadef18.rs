//! The servers that ffadef18 left go on: one with elections under own rules, nominations and an adjourned meeting, and a pair.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use voting_cluster::testing::http::get;
use voting_core::Timestamp;

use super::archive::{Stored, votes};
use super::{config, sign_in, start};
use crate::support::history::finished;
use crate::support::running::Running;
use crate::support::{Person, eventually};

const RELEASE: &str = "ffadef18";
/// What the saved rules say.
const CAP: &str = "No two winners may have the same employer.";

/// The outcome of each question of `board.toml`.
const BOARD: [&str; 8] = [
    "elected Ada",
    "elected Cyd",
    "elected Ada Cyd, substitute Dan",
    "elected Ada Cyd",
    "elected Abe Finn Dora, substitute Carl, substitute Gwen",
    "elected Bob Cyd, substitute Ada",
    "elected Declare",
    "rejected",
];

/// The outcome of each question of `quirks.toml`. Most are not what the voters meant, but they follow from the announced rules.
const QUIRKS: [&str; 13] = [
    "vacant",
    "elected Bob",
    "vacant",
    "elected Ada",
    "tied",
    "elected Abe Gwen, substitute Dora, substitute Finn",
    "elected Ada, substitute Bob",
    "tied",
    "tied",
    "no-quorum",
    "elected Bob",
    "elected Abe Carl",
    "elected Bob Ada",
];

/// Returns each question's verdict, followed by its winners and substitutes.
fn outcomes(admin: &Person, title: &str) -> Vec<String> {
    let results = admin.json(&["elections", "results", title]);
    items(&results["accounts"]).map(outcome).collect()
}

fn outcome(account: &Value) -> String {
    let mut outcome = account["verdict"].as_str().unwrap().to_owned();
    let mut add = |before: &str, who: &Value| outcome.extend([before, who["name"].as_str().unwrap()]);
    let findings = &account["findings"];
    if findings.is_null() {
        for option in items(&account["options"]).filter(|option| option["mark"] == "won") {
            add(" ", option);
        }
    }
    for seat in items(&findings["seated"]) {
        add(" ", &seat["who"]);
    }
    for substitute in items(&findings["substitutes"]) {
        add(", substitute ", &substitute["who"]);
    }
    outcome
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// To its continuous copy, an unpacked folder looks like a clone of a running server.
fn claim_the_copy(operator: &Person, folder: &Path) {
    operator.run(&["backup", "claim", "--config", &config(folder)]).exits(0);
}

/// Starts a server, and signs its administrator in. It has been off for years, so it needs to be told that the date is right.
fn wake(operator: &Person, folder: &Path) -> (Running, Person) {
    let (server, url) = start(operator, folder);
    let listen = format!("listen=127.0.0.1:{}", url.rsplit(':').next().unwrap());
    let clock = |command: &str, field: &str| -> Timestamp {
        let status = operator.json(&["clock", command, "--config", &config(folder), "--set", &listen]);
        status[field].as_str().unwrap().parse().unwrap()
    };
    let confirmed = clock("confirm", "machine_time");
    // A session that began before the jump would expire with it.
    eventually("the server goes by today's date", || clock("status", "server_time") >= confirmed);
    (server, sign_in(&url, "admin"))
}

fn results_stand(admin: &Person) {
    assert_eq!(outcomes(admin, "Board"), BOARD);
    assert_eq!(outcomes(admin, "Quirks"), QUIRKS);
    admin.line("elections results Quirks").exits(0).says("rules would elect nobody. The certified result stands.");
    assert_eq!(outcomes(admin, "Paper"), ["elected Ada"]);
    assert_eq!(outcomes(admin, "Struck"), ["elected Bbo"], "the certified result has the name as it was announced");
    admin.line("elections results Struck").exits(0).says("Bob (corrected from Bbo)").says("Left in May").says("The chair");
}

fn finish_the_elections(club: &Stored, admin: &Person) {
    let chair = sign_in(&admin.url, "chair");
    let ballot = "1:Ada 2:Cyd 3:Cyd 4:Cyd 5:Blue 6:Cyd 7:Discuss 8:Against".replace(' ', " --question ");
    club.vote(admin, "Committee", "10", &format!("--question {ballot}"));
    assert_eq!(finished(admin, "Committee"), 10);
    assert_eq!(outcomes(admin, "Committee"), BOARD);

    assert_eq!(finished(admin, "Doubts"), 10);
    assert_eq!(outcomes(admin, "Doubts"), QUIRKS, "an upgrade does not change the rules of a running election");

    chair.line("voters strike Senate --agree 1").exits(0).says("Struck from the roll: Cem");
    club.vote(admin, "Senate", "4", "--list Red");
    admin.line("elections close Senate").exits(0);
    admin.line("elections final-roll Senate").exits(0);
    assert_eq!(finished(admin, "Senate"), 4);
    admin.line("elections results Senate").exits(0).says("Red won 1 seat with 2 votes: Bob.");

    admin.run(&["nominations", "check", &club.path("nominations.json")]).exits(0).says("supported by Jon");
    chair.line("elections decide-tie Tied --decide Ben --decided-by Toss").exits(0);
    assert_eq!(finished(admin, "Tied"), 2);
    assert_eq!(outcomes(admin, "Tied"), ["elected Ben"]);
}

fn finish_the_nominations(club: &Stored, admin: &Person) {
    admin.line("nominations support Council 2 --for 9").exits(0);
    admin.line("nominations admit Council 2").exits(0);
    admin.line("nominations close Council --early --yes").exits(0);
    admin.line("elections announce Council").exits(0);
    admin.line("elections open Council").exits(0);
    club.vote(admin, "Council", "3", "--choice Ben");
    assert_eq!(finished(admin, "Council"), 1);
    assert_eq!(votes(admin, "Council"), json!({"Ann": 0, "Ben": 1}));
}

fn finish_the_meeting(club: &Stored, admin: &Person) {
    admin.line("meetings show Spring").exits(0).says("Pier").says("Carried on a show of hands: 3 for, 2 against");
    admin.line("meetings open Spring").exits(0).says("resumed");
    admin.line("meetings check-in Spring 1 2 3 4 5").exits(0);
    admin.line("meetings open-vote Spring Boat").exits(0).says("as amended:\n│ Spend 500 euros.");
    club.vote(admin, "Spring", "1", "--choice For");
    admin.line("meetings close-vote Spring").exits(0).says("The motion is carried.");

    admin.line("meetings open-vote Spring Dues").exits(0);
    club.vote(admin, "Spring", "1", "--choice For");
    club.vote(admin, "Spring", "2", "--choice Against");
    admin.line("meetings close-vote Spring --wait 60").exits(0);
    assert_eq!(votes(admin, "Dues"), json!({"For": 2, "Against": 1}), "Jon's early ballot counts");
    assert_eq!(outcomes(admin, "Dues"), ["rejected"], "it needs three quarters");

    admin.line("meetings close Spring").exits(0);
    admin.line("meetings minutes Spring").exits(0).says("A lively debate.");
    admin.run(&["export", "Spring", "-o", &club.path("spring.bundle")]).exits(0);
    // That release let three hands out of five carry a motion that needed three quarters.
    let verified = admin.run(&["verify", &club.path("spring.bundle")]).exits(0).says("No check fails");
    verified.says("contradicts itself in 1 place").says("- Flag: It was decided by a show of hands, but the hands fall short");
}

/// Starts the server, and finishes everything that was under way. Returns the text of its saved rules, if it has them.
fn go_on(club: &Stored) -> String {
    let (_server, admin) = wake(&club.operator, &club.folder);
    results_stand(&admin);
    finish_the_elections(club, &admin);
    finish_the_nominations(club, &admin);
    finish_the_meeting(club, &admin);
    admin.line("rules show Cap").stdout
}

#[test]
fn a_server_that_was_killed_goes_on_with_a_ballot_that_only_its_logs_hold() {
    let club = Stored::unpack(RELEASE, "server");
    let ballot = fs::read(club.path("last.ballot")).unwrap();
    let has_ballot = |file: &str| fs::read(club.path(file)).unwrap().windows(ballot.len()).any(|bytes| bytes == ballot);
    for authority in 0..4 {
        assert!(has_ballot(&format!("server/data/authority-{authority}.redb.wal")));
        assert!(!has_ballot(&format!("server/data/authority-{authority}.redb")));
    }
    claim_the_copy(&club.operator, &club.folder);
    // The ballot is one of the ten that `Committee` counts.
    assert!(go_on(&club).contains(CAP));
    assert!(!club.folder.join("server/data/damaged-1").exists(), "no ledger had to be rebuilt");
}

#[test]
fn its_continuous_copy_rebuilds_it() {
    let club = Stored::unpack(RELEASE, "server");
    club.recover();
    assert!(go_on(&club).contains(CAP));
}

#[test]
fn its_backup_restores_it() {
    let club = Stored::unpack(RELEASE, "server");
    club.restore("server.backup");
    go_on(&club);
}

/// The release itself could not write this backup.
#[test]
fn its_folder_is_backed_up_with_its_saved_rules() {
    let club = Stored::unpack(RELEASE, "server");
    club.operator.json(&["backup", "create", "--data", &club.path("server/data"), "-o", &club.path("new.backup")]);
    club.restore("new.backup");
    let (_server, admin) = wake(&club.operator, &club.folder);
    admin.line("rules show Cap").exits(0).says(CAP);
    assert_eq!(admin.json(&["elections", "show", "Committee"])["voted"], 9);
}

#[test]
fn a_members_receipts_hold_without_the_server() {
    assert_eq!(Stored::unpack(RELEASE, "server").verify_receipts(), 9);
}

#[test]
fn a_pair_that_was_killed_counts_its_guarded_election() {
    let pair = Stored::unpack(RELEASE, "pair");
    let (_home, admin) = wake(&pair.operator, &pair.folder.join("home"));
    let operator = Person::at(&admin.url);
    claim_the_copy(&operator, &pair.folder.join("partner"));
    let (_partner, guardian) = wake(&operator, &pair.folder.join("partner"));
    // Tests listen on any free port.
    guardian.run(&["partner", "move", "--to", &admin.url]).exits(0);
    pair.vote(&admin, "Guarded", "4", "--choice Ada");
    assert_eq!(finished(&admin, "Guarded"), 4);
    admin.line("elections publish-result Guarded").exits(0);
    assert_eq!(votes(&admin, "Guarded"), json!({"Ada": 3, "Bob": 2, "Cyd": 1}));
    assert_eq!(outcomes(&admin, "Guarded"), ["elected Ada Cyd"]);

    let election = admin.json(&["elections", "show", "Guarded"]);
    let path = format!("/guarded/{}", election["id"].as_str().unwrap());
    let standing = || get(&guardian.url, &path).unwrap().json()["standing"].take();
    eventually("the partner destroys its key", || standing()["key_destroyed_at"].is_string());
    assert_eq!(standing()["alarms"], json!([]));
}
