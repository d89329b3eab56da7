//! After an erasure, no file and no newer backup contains a voter: on the store of one server, and on Redis.

use std::path::{Path, PathBuf};

use data_encoding::BASE64;
use serde_json::{Value, json};
use voting_cluster::testing::{Deployment, Part};
use voting_gateway::testing::smtp::{MailServer, Step};

use crate::support::bucket::{ACCESS_KEY, Bucket, PLACE, SECRET_KEY};
use crate::support::deployment::{person, voting};
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::session::Session;
use crate::support::terminal::typed;
use crate::support::{Person, eventually, text};

const ROLL: &str = "Member no;Name;E-mail;Address\n\
    Q-70419;Ysolde Quarrington;yquarr@example.org;9 Vexmoor Lane\n\
    Q-70533;Zebedee Wyndlesham;zwyndle@example.org;4 Jorvik Crescent\n";
const ON_THE_ROLL: [&str; 8] = ["Q-70419", "Q-70533", "Quarrington", "Wyndlesham", "yquarr", "zwyndle", "Vexmoor", "Jorvik"];
const MEMBERS: &str = "Member no;Name;Section\n1;Xanthe Okonkwo;Falconry\n2;Ulrich Przybylski;Rowing\n";
const LEAVES: [&str; 2] = ["Okonkwo", "Falconry"];
/// Finding this member shows that the search can read the rewritten files.
const STAYS: [&str; 1] = ["Przybylski"];

/// An administrator at the command line and at the API.
struct Office {
    admin: Person,
    session: Session,
}

impl Office {
    fn of(admin: Person, email: &str, password: &str) -> Self {
        Self { session: Session::of(&admin.url, email, password), admin }
    }

    /// Holds a secret election, and returns its id. `invite` runs while it is open.
    fn hold_election(&self, invite: impl FnOnce(&str)) -> String {
        let id = self.admin.draft("Committee", &[]);
        self.admin.with_stdin(ROLL, &["voters", "import", "-", "--election", &id]).exits(0);
        self.admin.with_stdin(MEMBERS, &["members", "import", "-", "--group-by", "Section"]).exits(0);
        self.admin.publish_and_open(&id);
        self.session.fetch(&format!("POST /elections/{id}/voters/Q-70419/link"), "{}");
        invite(&id);
        for link in self.admin.links(&id).into_values() {
            Person::at(&self.admin.url).run(&["vote", &link, "--choice", "Ada"]).exits(0);
        }
        self.admin.run(&["elections", "erase", &id]).exits(3).says("only after the result is published");
        self.admin.close(&id);
        id
    }

    fn back_up(&self, config: &Path, name: &str) -> PathBuf {
        let file = self.admin.path(name);
        self.admin
            .run(&["backup", "create", "--config", text(config), "-o", text(&file)])
            .exits(0)
            .on_stderr("not encrypted, so keep it secret");
        file
    }

    /// Erases the election and a member, and checks `folders`, a new backup, the bundle and the audit log.
    fn erase_and_search(&self, id: &str, config: &Path, folders: &[&Path]) {
        let (admin, everybody) = (&self.admin, [&ON_THE_ROLL[..], &LEAVES, &STAYS].concat());
        assert_eq!(found(&[&self.back_up(config, "before.backup")], &everybody), everybody);
        assert_eq!(found(folders, &["Quarrington", "Okonkwo"]).len(), 2);
        assert_eq!(admin.json(&["members", "export", "yquarr@example.org"])["rolls"][0]["voter"]["name"], "Ysolde Quarrington");

        admin.run(&["elections", "hold", id, "--reason", "A challenge"]).exits(0);
        admin.run(&["elections", "erase", id]).exits(3).says("A challenge");
        admin.run(&["elections", "hold", id, "--lift"]).exits(0);
        typed(admin, &["elections", "erase", id], &[("[y/N]", "n\n")]).exits(2).says("First save the minutes");
        let erased = admin.json(&["elections", "erase", id]);
        assert_eq!((&erased["report"]["voters"], &erased["report"]["remains"]), (&json!(2), &json!(["backups"])), "{erased}");
        assert_eq!(found(folders, &ON_THE_ROLL), [""; 0]);
        admin.run(&["members", "erase", "1"]).exits(0);
        assert_eq!(found(folders, &everybody), STAYS);
        assert_eq!(found(&[&self.back_up(config, "after.backup")], &everybody), STAYS);

        admin.run(&["elections", "show", id]).exits(0).says("Personal data erased");
        let (bundle, log) = (admin.path("committee.bundle"), admin.path("audit.jsonl"));
        admin.run(&["export", id, "-o", text(&bundle)]).exits(0);
        admin.run(&["verify", text(&bundle)]).exits(0);
        admin.run(&["audit", "save", text(&log)]).exits(0);
        admin.run(&["audit", "verify", text(&log)]).exits(0);
    }
}

/// Returns the bytes of a file or of all files in a folder. A backup's values are added decoded.
fn contents(path: &Path) -> Vec<u8> {
    if let Ok(entries) = std::fs::read_dir(path) {
        return entries.flat_map(|entry| contents(&entry.unwrap().path())).collect();
    }
    let mut bytes = std::fs::read(path).unwrap_or_default(); // a socket has none
    if path.extension().is_some_and(|ending| ending == "backup") {
        let lines = serde_json::Deserializer::from_slice(&bytes).into_iter::<Value>().map(Result::unwrap);
        let values: Vec<_> = lines.filter_map(|line| Some(BASE64.decode(line["value"].as_str()?.as_bytes()).unwrap())).collect();
        bytes.extend(values.concat());
    }
    bytes
}

/// Returns the words that occur in these files and folders.
fn found<'a>(places: &[&Path], words: &[&'a str]) -> Vec<&'a str> {
    let all: Vec<_> = places.iter().map(|place| String::from_utf8_lossy(&contents(place)).into_owned()).collect();
    words.iter().copied().filter(|word| all.iter().any(|text| text.contains(word))).collect()
}

#[test]
fn no_file_of_a_server_contains_an_erased_voter() {
    let mail = MailServer::start();
    let server = Server::start(&crate::mail::section(&mail));
    let office = Office::of(server.administrator(SECRETARY), SECRETARY, PASSWORD);
    let id = office.hold_election(|id| {
        office.session.fetch(&format!("POST /elections/{id}/mailings"), r#"{"kind": "invitation"}"#);
        eventually("the mailing is done", || {
            office.session.fetch(&format!("GET /elections/{id}/mailings/1"), "")["mailing"]["state"] == "done"
        });
    });
    let data = server.config.with_file_name("data");
    office.erase_and_search(&id, &server.config, &[&data]);

    assert_eq!(office.admin.json(&["elections", "retention", "--days", "90"])["days"], 90);
    let _server = server.kill_and_restart();
    office.admin.run(&["elections", "retention"]).exits(0).says("90 days");
    assert_eq!(found(&[&data], &ON_THE_ROLL), [""; 0]);
}

#[test]
fn an_erasure_names_the_place_that_the_copy_has_left_until_it_is_deleted() {
    let mut server = Server::start("");
    let office = Office::of(server.administrator(SECRETARY), SECRETARY, PASSWORD);
    let [earlier, first, second] = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let copy_to = |folder: &Path| office.session.fetch("PUT /network/copy/setup", &json!({"place": {"to": folder}}).to_string());
    copy_to(earlier.path());
    copy_to(first.path());
    let id = office.hold_election(|_| ());
    copy_to(second.path());

    let left = std::fs::read_dir(first.path()).unwrap().next().unwrap().unwrap().path();
    let erase = ["elections", "erase", &id];
    assert_eq!(office.admin.json(&erase)["former_copies"], json!([left]), "the earlier place never had this election");
    assert!(server.logged("an old copy of the server").contains(text(&left)));
    let _server = server.kill_and_restart();
    office.admin.run(&erase).exits(0).says(text(&left));
    office.admin.run(&["members", "erase", "1"]).exits(0).says(text(&left)).says(text(earlier.path()));

    std::fs::remove_dir_all(left).unwrap();
    let erased = office.admin.json(&erase);
    assert_eq!((erased.get("former_copies"), erased.get("buckets")), (None, None));
    office.session.fetch("DELETE /network/copy/setup", "");
    office.admin.run(&erase).exits(0).says(text(second.path()));
}

#[test]
fn an_erasure_warns_of_old_versions_if_the_copy_is_or_was_in_a_bucket() {
    let (bucket, mut server) = (Bucket::start(), Server::start(""));
    let office = Office::of(server.administrator(SECRETARY), SECRETARY, PASSWORD);
    let place = json!({"to": PLACE, "endpoint": bucket.endpoint, "access_key_id": ACCESS_KEY});
    office.session.fetch("PUT /network/copy/setup", &json!({"place": place, "secret_key": SECRET_KEY}).to_string());
    let id = office.hold_election(|_| ());
    let erase = ["elections", "erase", &id];
    let erased = office.admin.json(&erase);
    assert!(erased["buckets"][0].as_str().unwrap().starts_with(PLACE) && erased.get("former_copies").is_none(), "{erased}");
    assert!(server.logged("old versions").contains(PLACE));
    office.session.fetch("DELETE /network/copy/setup", "");
    office.admin.run(&erase).exits(0).says("may keep old versions");
    office.admin.run(&["members", "erase", "1"]).exits(0).says("may keep old versions");
}

#[test]
fn the_log_has_the_codes_of_a_refusal_and_none_of_its_words() {
    let mail = MailServer::start();
    let mut server = Server::start(&crate::mail::section(&mail));
    let office = Office::of(server.administrator(SECRETARY), SECRETARY, PASSWORD);
    let refuse_with = |codes: &'static str, reason: &'static str| {
        mail.answer(move |step, to| matches!(step, Step::Recipient).then(|| format!("{codes} Quarrington <{to}>: {reason}")));
    };
    let mut assert_logs = |line: &str, codes: &str| {
        let logged = server.logged(line);
        assert!(logged.contains(codes) && !logged.contains("Quarrington") && !logged.contains('@'), "{logged}");
    };
    let invite = |email: &str| office.admin.run(&["people", "add", email, "--role", "organiser"]).exits(0);
    refuse_with("550 5.1.1", "no such user");
    invite("yquarr@example.org");
    assert_logs("a mail was refused", "550 5.1.1");
    refuse_with("554 5.7.0", "daily sending limit exceeded");
    invite("zwyndle@example.org");
    assert_logs("no mail goes out", "554 5.7.0");
}

#[test]
fn no_file_of_redis_or_of_a_network_contains_an_erased_voter() {
    // Backups keep erased data for a while, so they are written elsewhere.
    let backups = tempfile::tempdir().unwrap();
    let network = Deployment::start_for_chains(voting(), 1, 1, &[], |folder| {
        let config = folder.join("gateway-0.toml");
        let settings = std::fs::read_to_string(&config).unwrap();
        std::fs::write(&config, settings.replace("data/backups", text(backups.path()))).unwrap();
    });
    let office = Office::of(person(&network, 0, "admin"), "admin@example.com", "adminpass");
    let id = office.hold_election(|_| ());
    office.erase_and_search(&id, &network.config(Part::Gateway(0)), &[network.servers.folder(), &network.folder()]);
}
