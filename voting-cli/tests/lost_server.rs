//! A server in one process loses its disk, and comes back from a backup or from its continuous copy.

use std::path::Path;

use serde_json::Value;
use voting_cluster::testing::history::Notes;
use voting_cluster::testing::http::get;
use voting_cluster::testing::schedule::seed_of_run;

use crate::support::bucket::{Bucket, Condition, PLACE};
use crate::support::club::{Ashes, Club, MEMBERS, copy_folder};
use crate::support::history::{Arriving, acknowledged, finished, holds, wait_until};
use crate::support::running::Running;
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::{Person, eventually, text};

/// Returns what `voting verify` says about an election.
fn verified(club: &Club, election: &str) -> String {
    finished(&club.secretary, election);
    club.secretary.run(&["verify", text(&club.secretary.path("finished.bundle"))]).exits(0).stdout
}

#[test]
fn a_server_that_waits_for_its_copy_burns_and_no_confirmed_ballot_is_lost() {
    const BALLOTS: usize = if cfg!(debug_assertions) { 1_000 } else { 2_000 };
    let seed = seed_of_run("VOTING_KILL_SEED");
    let moment = 100 + usize::try_from(seed).unwrap() % (BALLOTS - 400);
    println!("VOTING_KILL_SEED={seed} burns the server again after {moment} ballots");
    let bucket = Bucket::start();
    let club = Club::start(&bucket.settings(true));

    let trustee = Person::at(&club.server.url);
    let trustee_key = trustee.path("trustee.key");
    let named = format!("Trustee={}", trustee.json(&["trustee", "keygen", text(&trustee_key)])["public_key"].as_str().unwrap());
    let sealed = club.draft("Sealed", &["--trustee", &named]);
    trustee.json(&["trustee", "ceremony", &sealed, "--key", text(&trustee_key), "--yes"]);
    club.secretary.publish_and_open(&sealed);
    let sealed = club.with_members(sealed);
    let early: Vec<_> = (0..3).map(|member| sealed.vote(member)).collect();

    let file = club.secretary.generate(&format!("--seed {seed} --ballots {BALLOTS} --candidates 6"));
    let import = ["import", &file, "--title", "Ward", "--wait", "200"];
    let (mut running, mut arriving) = (Running::start(&club.secretary, &import), Arriving::at(&club.secretary));
    wait_until(&mut running, || arriving.count() >= moment);
    let genesis = get(&club.server.url, "/network").unwrap().json()["genesis"].as_str().unwrap().to_owned();
    let ashes = club.burn();
    drop(running);
    let (confirmed, mut noted) = (acknowledged(&ashes.secretary), Notes::new());
    assert!((moment..BALLOTS).contains(&confirmed.len()), "it burnt while ballots were cast: {}", confirmed.len());
    noted.note_all(confirmed.clone()).unwrap();
    for piece in bucket.pieces() {
        let bytes = String::from_utf8_lossy(&std::fs::read(piece).unwrap()).into_owned();
        assert!(["example.org", "Sealed", "officer"].iter().all(|word| !bytes.contains(word)), "the provider can read nothing");
    }

    let recovered = ashes.recover(&bucket, &[]).exits(0).says("Every ballot that was confirmed to a voter is there");
    recovered.says("replaced a voting link").says("erased a member or an election").says("check that this still holds");
    let club = ashes.start();
    club.copied(); // until its own copy has them, the new server calls its ballots pending
    for (hash, position) in &confirmed {
        let status = get(&club.server.url, &format!("/ballots/{hash}")).unwrap().json();
        assert_eq!((&status["height"], &status["index"]), (&position.height.0.into(), &position.index.into()), "{status}");
    }
    let imported = club.secretary.json(&import);
    holds((&club.server.url, &genesis), &club.secretary, &file, &imported, BALLOTS, &noted);

    for (member, receipt) in early.iter().enumerate() {
        assert_eq!(sealed.vote(member)["code"], receipt["code"], "the first ballot still counts");
    }
    sealed.vote(3);
    club.secretary.json(&["elections", "close", &sealed.id]);
    trustee.json(&["trustee", "decrypt", &sealed.id, "--key", text(&trustee_key), "--yes"]);
    assert_eq!(finished(&club.secretary, &sealed.id), 4);
    assert_eq!(club.copy_finding()["ok"], true, "the new server has a copy of its own: {}", club.copy_finding());
}

#[test]
fn without_waiting_ballots_can_be_lost_and_everybody_is_told() {
    let bucket = Bucket::start();
    let club = Club::start(&bucket.settings(false));
    let election = club.open("Board");
    let kept = election.vote(0);
    club.copied();
    bucket.set(Condition::Down);
    let lost = election.vote(1);
    eventually("the doctor finds the outage", || club.copy_finding()["ok"] == false);
    assert!(club.copy_finding()["detail"].as_str().unwrap().contains("would be lost"), "{}", club.copy_finding());
    assert!(get(&club.server.url, "/metrics").unwrap().body.contains("\nbackup_copy_failing 1"));
    let ashes = club.burn();
    ashes.recover(&bucket, &[]).exits(4).says(PLACE);

    bucket.set(Condition::Sound);
    let recovered = ashes.recover(&bucket, &["--output", "json"]).exits(0).json();
    assert_eq!(
        (&recovered["ledger"]["may_have_lost_ballots"], &recovered["ledger"]["elections"][0]["voted"]),
        (&true.into(), &1.into())
    );
    ashes.recover(&bucket, &[]).exits(2).says("already holds a server");
    let club = ashes.start();
    let status =
        |receipt: &Value| get(&club.server.url, &format!("/ballots/{}/receipt", receipt["code"].as_str().unwrap())).unwrap().status;
    assert_eq!((status(&kept), status(&lost)), (200, 404));
    let (member, link) = &election.members[1];
    member.run(&["vote", link, "--choice", "Bob", "--yes"]).exits(0).says("restored");
    assert_eq!(club.voted(&election), 2);
    assert!(verified(&club, &election.id).contains("restored"));
    club.secretary.run(&["elections", "results", &election.id]).exits(0).says("restored");
    let log = club.ask("GET /audit?limit=1000").to_string();
    assert!(log.contains("restored") && log.contains("/publish"), "the audit log goes on: {log}");
}

#[test]
fn a_ballot_stays_pending_while_the_bucket_is_down_or_full() {
    let bucket = Bucket::start();
    let club = Club::start(&bucket.settings(true));
    let election = club.open("Board");
    let first = election.vote(0);
    for (member, fault) in [(1, Condition::Full), (2, Condition::Down)] {
        bucket.set(fault);
        let (person, link) = &election.members[member];
        let pending = person.run(&["vote", link, "--choice", "Ada", "--yes", "--wait", "1"]).exits(6).says("pending");
        assert_eq!(club.voted(&election), member + 1, "the ledger has it: {pending:?}");
        let hash = person.json(&["receipt", "show"])[0]["ballot_hash"].as_str().unwrap().to_owned();
        assert_eq!(get(&club.server.url, &format!("/ballots/{hash}")).unwrap().json()["status"], "pending");
        let status = club.ask("GET /network/copy");
        assert_eq!((&status["state"], &status["waits"]), (&"failing".into(), &true.into()), "{status}");
        assert_eq!(status["error"].as_str().unwrap().contains("The bucket is full"), fault == Condition::Full, "{status}");
        bucket.set(Condition::Sound);
        election.vote(member);
    }
    eventually("the doctor is content again", || club.copy_finding()["ok"] == true);

    // A server starts while its copy is away, and still proves what the copy is known to have.
    let Club { server, .. } = club;
    let server = server.while_stopped(|_| bucket.set(Condition::Down));
    assert_eq!(get(&server.url, &format!("/ballots/{}/receipt", first["code"].as_str().unwrap())).unwrap().status, 200);
}

#[test]
fn a_damaged_or_missing_piece_is_named_and_never_skipped_in_silence() {
    let bucket = Bucket::start();
    let club = Club::start(&bucket.settings(true));
    let election = club.open("Board");
    election.vote(0);
    let before = bucket.pieces().len();
    (1..4).for_each(|member| drop(election.vote(member)));
    let Club { server, secretary, key } = club;
    let url = server.url.clone();
    server.stop();
    let mut ashes = Ashes { new_machine: Person::at(&url), secretary, key };
    ashes.recover(&bucket, &["--dry-run"]).exits(0).says("A server can be rebuilt");

    let pieces = bucket.pieces();
    for (piece, is_missing) in [(pieces.len() - 1, true), (before, true), (before, false), (0, false)] {
        let (path, bytes) = (&pieces[piece], std::fs::read(&pieces[piece]).unwrap());
        let mut damaged = bytes.clone();
        damaged[bytes.len() / 2] ^= 1;
        if is_missing { std::fs::remove_file(path) } else { std::fs::write(path, damaged) }.unwrap();
        let name = &path.file_name().unwrap().to_str().unwrap()[..33];
        let refused = ashes.recover(&bucket, &[]).exits(5).says(name).says(if is_missing { "is missing" } else { "is damaged" });
        assert_eq!(refused.stderr.contains("--accept-loss"), piece > 0, "without the first piece, nothing is left: {refused:?}");
        assert!(!ashes.folder().join("data").exists());
        std::fs::write(path, bytes).unwrap();
    }

    let right = std::mem::replace(&mut ashes.key, voting_gateway::backup::copy::RecoveryKey::generate().unwrap().to_string());
    ashes.recover(&bucket, &[]).exits(2).says("there is no copy for this recovery key");
    ashes.key = format!("{}{}", if right.starts_with('7') { '8' } else { '7' }, &right[1..]);
    ashes.recover(&bucket, &[]).exits(2).says("typing error");
    ashes.key = right;

    std::fs::remove_file(&pieces[before]).unwrap();
    ashes.recover(&bucket, &["--accept-loss"]).exits(0).says("is lost, including ballots");
    let club = ashes.start();
    assert_eq!(club.voted(&election), 1);
    election.vote(2);
}

#[test]
fn a_server_that_was_replaced_or_rolled_back_refuses_to_start() {
    let disk = tempfile::tempdir().unwrap();
    let club = Club::with_copy_in(disk.path());
    let election = club.open("Board");
    let (image, file) = (club.secretary.path("image"), club.secretary.path("old.backup"));
    club.secretary.json(&["backup", "create", "--config", text(&club.server.config), "-o", text(&file)]);
    let Club { server, secretary, key } = club;
    let server = server.while_stopped(|data| copy_folder(data, &image));
    election.vote(0);
    let (url, config) = (server.url.clone(), server.config.clone());
    let old = server.stop();
    let start = |data: &Path| {
        old.run(&["serve", "--config", text(&config), "--listen", "127.0.0.1:0", "--set", &format!("data={}", data.display())])
    };
    start(&image).exits(1).says("the copy has blocks that this server's ledger lacks").says("voting backup recover");

    // Restoring an older file is just as wrong while the copy has more.
    let from_file = old.path("from-file");
    std::fs::create_dir(&from_file).unwrap();
    for name in ["identity.json", "recovery.key"] {
        std::fs::copy(image.join(name), from_file.join(name)).unwrap();
    }
    old.json(&["backup", "restore", text(&file), "--data", text(&from_file)]);
    start(&from_file).exits(1).says("the copy has blocks");

    let ashes = Ashes { new_machine: Person::at(&url), secretary, key };
    ashes.new_machine.with_stdin(&ashes.key, &["backup", "recover", text(disk.path()), "--into", text(&ashes.folder())]).exits(0);
    let club = ashes.start();
    election.vote(1);
    assert_eq!(club.voted(&election), 2);
    start(&config.with_file_name("data")).exits(1).says("this server was replaced");
}

#[test]
fn a_backup_of_a_running_server_brings_back_everything_and_can_give_voters_more_time() {
    let club = Club::start("");
    let done = club.open("Last year");
    done.vote(0);
    club.secretary.json(&["elections", "close", &done.id]);
    let timed = club.draft("On time", &["--open", "--timing", "fixed", "--closes", "+1h"]);
    eventually("it opens", || club.secretary.json(&["elections", "show", &timed])["phase"] == "open");
    let timed = club.with_members(timed);
    timed.vote(0);
    let (file, data) = (club.secretary.path("server.backup"), club.server.config.with_file_name("data"));
    let made = club.secretary.json(&["backup", "create", "--data", text(&data), "-o", text(&file)]);
    assert_eq!((&made["accounts"], &made["voters"]), (&1.into(), &(2 * MEMBERS).into()), "{made}");
    assert_eq!(club.secretary.json(&["backup", "verify", text(&file)]), made);
    let blocks = std::fs::read_to_string(&file).unwrap().lines().filter(|line| line.starts_with("{\"chain\"")).count();
    assert_eq!(made["chains"][0]["height"], blocks, "each block once");
    let daily = std::fs::read_dir(club.server.config.with_file_name("backups")).unwrap().next().unwrap().unwrap().path();
    assert!(club.secretary.json(&["backup", "verify", text(&daily)])["chains"][0].is_object(), "the daily backup is whole too");
    timed.vote(1);

    let Club { server, secretary, key } = club;
    let server = server.while_down(|data| {
        let identity = std::fs::read(data.join("identity.json")).unwrap();
        std::fs::remove_dir_all(data).unwrap();
        std::fs::create_dir(data).unwrap();
        std::fs::write(data.join("identity.json"), identity).unwrap();
        let restore = ["backup", "restore", text(&file), "--data", text(data), "--vote-until", "2099-01-01T00:00:00Z"];
        secretary.run(&[&restore[..], &["--dry-run"]].concat()).exits(0).says("would be recorded");
        assert!(!data.join("authority-0.redb").exists());
        secretary.run(&restore).exits(0).says("On time");
        assert_eq!(secretary.json(&restore).get("ledger"), None, "a second restore changes nothing");
    });
    secretary.sign_in(SECRETARY, PASSWORD);
    let club = Club { server, secretary, key };
    assert_eq!(club.secretary.json(&["elections", "show", &timed.id])["closes_at"], "2099-01-01T00:00:00Z");
    assert_eq!(club.voted(&timed), 1);
    timed.vote(1);
    timed.vote(2);
    assert_eq!(club.voted(&timed), 3);
    assert!(!verified(&club, &done.id).contains("restored"), "a finished election has lost nothing");
}

#[test]
fn what_is_left_of_damaged_ledgers_is_saved_and_a_lost_election_is_explained() {
    let club = Club::start("");
    let (file, old) = (club.secretary.path("left.backup"), club.secretary.path("old"));
    let Club { server, secretary, key } = club;
    let club = Club { server: server.while_stopped(|data| copy_folder(data, &old)), secretary, key };
    let election = club.open("Board");
    election.vote(0);
    // Two ledgers are gone, and the others are from before the election. The server's own advice is followed.
    let server = club.server.while_stopped(|data| {
        std::fs::remove_dir_all(data).unwrap();
        std::fs::create_dir(data).unwrap();
        for lost in ["authority-0.redb", "authority-2.redb"] {
            std::fs::write(old.join(lost), "damaged").unwrap();
        }
        club.secretary.json(&["backup", "create", "--data", text(&old), "-o", text(&file)]);
        std::fs::copy(old.join("identity.json"), data.join("identity.json")).unwrap();
        club.secretary
            .run(&["backup", "restore", text(&file), "--data", text(data)])
            .exits(0)
            .says("recorded publicly all the same");
    });
    assert_eq!(get(&server.url, "/elections").unwrap().json(), serde_json::json!([]));
    assert_eq!(get(&server.url, "/network/restores").unwrap().json()["restores"].as_array().unwrap().len(), 1);
    election.members[0].0.run(&["receipt", "verify"]).exits(3).says("restored");
}

/// Runs the `sh` blocks of the manual's page. The server is started where the page starts it, and burns where the page says so.
#[test]
fn the_commands_of_the_manual_bring_a_lost_server_back() {
    let page = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/operating/lost-server.md")).unwrap();
    let blocks = |kind: &str| {
        page.split(&format!("```{kind}\n")).skip(1).map(|rest| rest.split("```").next().unwrap().to_owned()).collect::<Vec<_>>()
    };
    let (bucket, machine) = (Bucket::start(), Person::at("http://localhost"));
    let folder = machine.path("voting");
    let localize =
        |text: &str| text.replace("/srv/voting", folder.to_str().unwrap()).replace("https://s3.example.org", &bucket.endpoint);
    let listen = format!("127.0.0.1:{}", voting_cluster::local::free_ports(1));
    let key = machine.json(&["serve", "--init", text(&folder), "--listen", &listen])["recovery_key"].as_str().unwrap().to_owned();
    let config = folder.join("voting.toml");
    let settings = localize(&blocks("toml")[0]).replace("[backup]\n", "");
    std::fs::write(&config, std::fs::read_to_string(&config).unwrap() + &settings).unwrap();
    for place in [folder.clone(), machine.path("")] {
        std::fs::copy(bucket.secret_file(), place.join("bucket.secret")).unwrap();
    }
    let shell = |script: &str| {
        let path = format!("{}:{}", machine.program.parent().unwrap().display(), std::env::var("PATH").unwrap());
        let mut bash = assert_cmd::Command::new("bash");
        bash.env_clear().env("PATH", path).env("HOME", machine.path("")).current_dir(machine.path(""));
        bash.args(["-euc", &localize(script)]).write_stdin(key.clone()).assert().success();
    };
    let start = || Server::of(Person::at(&format!("http://{listen}")), config.clone());
    let [show_key, rehearse, back_up, recover, restore] = blocks("sh").try_into().unwrap();

    shell(&show_key);
    let server = start();
    let club = Club { secretary: server.administrator(SECRETARY), key: key.clone(), server };
    let election = club.open("Board");
    election.vote(0);
    shell(&rehearse);
    shell(&back_up);
    election.vote(1);
    drop(club);
    std::fs::remove_dir_all(&folder).unwrap();
    shell(&recover);
    let voted = |server: Server| get(&server.url, &format!("/elections/{}", election.id)).unwrap().json()["voted"].clone();
    assert_eq!(voted(start()), 2);

    std::fs::remove_dir_all(&folder).unwrap();
    shell(&restore.replace("voting serve --init", &format!("voting serve --listen {listen} --init")));
    assert_eq!(voted(start()), 1);
}
