//! What an operator is told when a backup fails, and that a move to a network never leaves the accounts behind.

use std::path::Path;
use std::sync::Arc;

use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{GatewaySettings, Overrides, WebhookSettings};
use voting_cluster::store::{MemoryStore, RedbStore};
use voting_core::ids::{Digest, Height};
use voting_core::seams::{Clock as _, Condition, KeyClass, Store as _, StoreKey};
use voting_gateway::backup::{self, Metadata};

use crate::support::server::Server;
use crate::support::{Person, assert_owner_only, eventually, nobody, text};

const CAUSE: &str = "`{organisation}motto` is not a key that a backup holds";

/// Adds a record that no backup takes, as a later version might leave behind.
fn add_unknown_record(data: &Path) {
    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let store = RedbStore::open(data.join("store.redb"), Arc::new(SystemClock::new())).unwrap();
        let key = StoreKey::new("organisation", KeyClass::Account, "motto").unwrap();
        store.put(key, vec![1], Condition::Any, None).await.unwrap();
        store.close().await.unwrap();
    });
}

#[test]
fn every_command_gives_the_true_cause() {
    let server = Server::start("");
    let admin = server.administrator("ann@example.org");
    let config = server.config.clone();
    let server = server.while_stopped(|data| {
        add_unknown_record(data);
        std::fs::remove_dir_all(data.with_file_name("backups")).unwrap(); // so that one is due
    });
    eventually("the cause is on Today", || admin.run(&["today"]).exits(0).stdout.contains(CAUSE));
    let finding = server.home.finding("backups", &["--config", text(&config)]);
    assert!(finding["ok"] == false && finding["detail"].as_str().unwrap().contains(CAUSE), "{finding}");
    assert!(finding["detail"].as_str().unwrap().contains("there is none"), "{finding}");

    let file = admin.path("a.backup");
    let create = || {
        let failed = admin.run(&["backup", "create", "--config", text(&config), "-o", text(&file)]).exits(1).says(CAUSE);
        assert!(!failed.stderr.contains("disk") && !failed.stderr.contains("stopped"), "{failed:?}");
        assert!(failed.stderr.contains("report this") && !file.exists(), "{failed:?}");
    };
    create();
    // The server starts again afterwards, so it was not moved.
    server.while_stopped(|data| {
        create();
        let network = admin.path("network");
        admin.run(&["cluster", "init", text(&network), "--from", text(data)]).exits(1).says(CAUSE).says("nothing was moved");
        assert!(!network.exists());
    });
}

#[test]
fn a_server_with_saved_rules_is_backed_up_before_during_and_after_a_move() {
    let server = Server::start("");
    let admin = server.administrator("ann@example.org");
    admin.line("elections create --title Board --candidate Ada --candidate Bob").exits(0);
    admin.with_stdin("email\nvera@example.org\n", &["voters", "import", "-", "--election", "Board"]).exits(0);
    let rules = admin.write("board.toml", "name = \"Board\"\nmethod = \"approval\"\nseats = 2\n");
    admin.run(&["rules", "save", "Board", &rules]).exits(0);
    let config = server.config.clone();
    let data = config.with_file_name("data");
    let file = admin.path("a.backup");
    std::fs::write(&file, "").unwrap();
    let create = ["backup", "create", "--data", text(&data), "-o", text(&file), "--force"];
    assert_eq!(admin.json(&create)["voters"], 1);
    let key = admin.write("mail.password", "secret");
    let marker = data.join("marker");
    std::fs::write(&marker, "").unwrap();
    let socket = admin.path("a.sock");
    let _listener = std::os::unix::net::UnixListener::bind(&socket).unwrap();
    let alike = admin.write("notes.json", r#"{"format":"voting-backup","notes":"mine"}"#);
    for own in [data.join("identity.json"), data.join("store.redb"), config.clone(), key.into(), marker, socket, alike.into()] {
        admin.run(&["backup", "create", "--data", text(&data), "-o", text(&own), "--force"]).exits(2).says("own files");
    }

    let home = server.stop();
    home.run(&["cluster", "init", text(&data), "--from", text(&data)]).exits(1).says("choose another folder");
    assert!(!data.join("for-network.backup").exists(), "a failed move leaves no personal data lying around");
    let moved = home.json(&["cluster", "init", text(&home.path("network")), "--from", text(&data)]);
    assert_eq!(home.json(&["backup", "verify", moved["backup"].as_str().unwrap()])["voters"], 1);

    for folder in ["network", "another"] {
        home.run(&["cluster", "init", text(&home.path(folder)), "--from", text(&data)]).exits(1).says("use that network");
    }
    assert!(!home.path("another").exists() && data.join("for-network.backup").exists());
    home.run(&["serve", "--config", text(&config)]).exits(1).says("was moved to").says("voting backup create --data");
    assert_eq!(home.json(&create)["voters"], 1);
    home.run(&["backup", "restore", text(&file), "--data", text(&data)]).exits(1).says("a gateway of the new network");
}

#[test]
fn the_doctor_does_not_vouch_for_a_damaged_backup() {
    let server = Server::start("");
    let config = server.config.clone();
    let backup = || {
        let files = std::fs::read_dir(config.with_file_name("backups")).ok()?;
        files.flatten().map(|entry| entry.path()).find(|path| path.extension().is_some_and(|ending| ending == "backup"))
    };
    eventually("there is a backup", || backup().is_some());
    let home = server.stop();
    let finding = || home.finding("backups", &["--config", text(&config)]);
    assert_eq!(finding()["ok"], true);

    let file = backup().unwrap();
    let bytes = std::fs::read(&file).unwrap();
    std::fs::write(&file, &bytes[..bytes.len() - 10]).unwrap();
    let damaged = finding();
    assert!(damaged["ok"] == false && damaged["detail"].as_str().unwrap().contains("cannot be used"), "{damaged}");
}

#[test]
fn a_move_without_a_store_says_that_nothing_was_saved() {
    let server = Server::start("");
    let data = server.config.with_file_name("data");
    let home = server.stop();
    std::fs::remove_file(data.join("store.redb")).unwrap();
    home.run(&["cluster", "init", text(&home.path("network")), "--from", text(&data)])
        .exits(0)
        .says("no accounts or rolls were saved");
}

#[test]
fn a_move_keeps_the_settings_for_backups_and_webhooks() {
    let elsewhere = tempfile::tempdir().unwrap();
    for (folder, names_file) in [("backups", false), (text(elsewhere.path()), true)] {
        let server = Server::start("");
        let config = server.config.clone();
        let home = server.stop();
        let settings = std::fs::read_to_string(&config).unwrap();
        let settings = settings.replace("# private_webhooks", "private_webhooks").replace("keep = 14", "keep = 30");
        std::fs::write(&config, settings.replace("folder = \"backups\"", &format!("folder = {folder:?}"))).unwrap();
        let from = if names_file { config } else { config.with_file_name("data") };
        let network = home.path("network");
        home.run(&["cluster", "init", text(&network), "--from", text(&from)]).exits(0);

        let gateway = network.join("gateway-1.toml");
        assert!(WebhookSettings::load(&gateway, &Overrides::default()).unwrap().private_webhooks);
        let backup = GatewaySettings::load(&gateway, &Overrides::default()).unwrap().backup.unwrap();
        assert_eq!((backup.keep, backup.folder), (30, if names_file { folder.into() } else { network.join("data/backups") }));
        let service = std::fs::read_to_string(network.join("systemd/voting-gateway-1.service")).unwrap();
        assert_eq!(service.contains(text(elsewhere.path())), names_file, "{service}");
    }
}

/// Earlier versions wrote such files.
#[test]
fn the_backup_of_an_emptied_store_does_not_pass_for_good() {
    let person = Person::at(&nobody());
    for (height, exit) in [(Some(Height(0)), 0), (Some(Height(9)), 5), (None, 5)] {
        let clock = Arc::new(SystemClock::new());
        let metadata = Metadata { network: "Club".to_owned(), genesis: Digest::ZERO, created_at: clock.now(), height };
        let file = person.path("empty.backup");
        tokio::runtime::Runtime::new()
            .unwrap()
            .block_on(backup::create(&MemoryStore::new(clock), &metadata, [], &file, true))
            .unwrap();
        let verified = person.run(&["backup", "verify", text(&file)]).exits(exit);
        assert_eq!(verified.stderr.contains("no accounts and no voters"), exit != 0, "{verified:?}");
    }
}

#[test]
fn a_configuration_with_the_password_of_redis_is_private() {
    let person = Person::at(&nobody());
    let network = person.path("network");
    person.run(&["cluster", "init", text(&network), "--redis", "redis://default:heron@127.0.0.1:6379"]).exits(0);
    for name in ["authority-0.toml", "gateway-0.toml"] {
        assert_owner_only(&network.join(name));
    }
}
