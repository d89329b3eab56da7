//! Copies, updates and verifies public boards, and detects authorities that rewrite them.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use voting_core::board::{BoardTree, Checkpoint, SignedCheckpoint, tiles_of};

use crate::support::network::Network;
use crate::support::rollback::Snapshot;
use crate::support::{self, Ended, Person, nobody, text};

/// An open election on which the demo's voters vote.
struct Board {
    network: Network,
    id: String,
    /// A user without an account.
    observer: Person,
}

impl Board {
    fn open() -> Self {
        Self::open_at(Network::durable())
    }

    fn open_at(network: Network) -> Self {
        let admin = network.person("admin");
        let id = admin.draft("Seen", &["--open", "--results", "voters"]);
        let roll = "email,name\nalice@example.com,Alice\nbob@example.com,Bob\ncarol@example.com,Carol\n";
        admin.with_stdin(roll, &["voters", "import", "-", "--election", &id]).exits(0);
        admin.publish_and_open(&id);
        let observer = Person::at(&network.url);
        Self { network, id, observer }
    }

    fn vote(&self, name: &str) -> Person {
        let person = self.network.person(name);
        person.run(&["vote", &self.id, "--choice", "Ada"]).exits(0);
        person
    }

    fn copy(&self, person: &Person, dir: &Path) -> Value {
        person.json(&["board", "copy", &self.id, text(dir)])
    }

    /// Writes a copy of another history with this many ballots, signed by a quorum whose keys the test has.
    fn forge(&self, dir: &Path, size: u64) {
        let mut tree = BoardTree::new();
        for number in 0..size {
            tree.push(format!("another ballot {number}").as_bytes());
        }
        for id in tiles_of(size).filter(|id| id.to_string().starts_with("tile/0")) {
            let path = dir.join(id.to_string());
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, tree.tile(id).unwrap()).unwrap();
        }
        let identity = self.network.identity();
        let chain = identity.genesis.chain_id(voting_core::PartitionId(0));
        let checkpoint = Checkpoint { origin: format!("voting/{chain}/{}", self.id), size, root: tree.root() };
        let mut signed = SignedCheckpoint::unsigned(checkpoint);
        identity.authorities.iter().take(3).for_each(|key| signed.sign(key).unwrap());
        fs::write(dir.join("checkpoint"), signed.to_string()).unwrap();
    }
}

#[test]
fn a_copy_grows_with_the_board_and_holds_without_a_server() {
    let board = Board::open();
    let dir = board.observer.path("board");
    let empty = board.copy(&board.observer, &dir);
    assert_eq!((&empty["size"], &empty["extends"]), (&0.into(), &Value::Null));
    let alice = board.vote("alice");
    board.vote("bob");
    let hashes = board.observer.run(&["board", "copy", "Seen", text(&dir)]).exits(0);
    assert!(hashes.stdout.contains("2, as hashes") && hashes.stdout.contains("extends"), "{hashes:?}");
    assert!(hashes.stderr.contains("cannot see the ballots yet"), "{hashes:?}");
    let shown = board.copy(&alice, &alice.path("board"));
    assert_eq!((&shown["size"], &shown["ballots"]), (&2.into(), &true.into()), "she has voted, and may look");
    board.vote("carol");
    let grown = board.copy(&board.observer, &dir);
    assert_eq!((&grown["size"], &grown["extends"], grown["signers"].as_array().unwrap().len() >= 3), (&3.into(), &2.into(), true));
    board.network.person("admin").run(&["elections", "close", &board.id]).exits(0);
    assert_eq!(board.copy(&board.observer, &dir)["ballots"], true, "the result is published");

    let genesis = board.observer.path("genesis.bin");
    fs::write(&genesis, voting_core::Canonical::to_canonical(&board.network.identity().genesis)).unwrap();
    drop(board.network);
    let verify = ["board", "verify", text(&dir), "--output", "json"];
    let held = board.observer.run(&verify).exits(0).json();
    assert_eq!((&held["size"], &held["root"], &held["ballots"]), (&3.into(), &grown["root"], &true.into()));
    // Another user verifies with only the folder and the published genesis.
    let other = Person::at(&nobody());
    other.run(&["board", "verify", text(&dir)]).exits(2);
    other.run(&["board", "verify", text(&dir), "--genesis", text(&genesis)]).exits(0);

    // Every changed or missing file is reported.
    let mut tampered = 0;
    for path in support::tree(&dir).into_iter().filter(|path| path.is_file()) {
        let before = fs::read(&path).unwrap();
        let is_of_newest = tiles_of(3).any(|id| path.ends_with(id.to_string())) || path.ends_with("checkpoint");
        for at in [0, before.len() / 2, before.len() - 1] {
            let mut bytes = before.clone();
            bytes[at] ^= 4;
            fs::write(&path, &bytes).unwrap();
            let answer = board.observer.run(&verify);
            if is_of_newest {
                answer.exits(5);
                tampered += 1;
            } else {
                answer.exits(0); // a partial tile that is not needed any more
            }
        }
        fs::remove_file(&path).unwrap();
        if is_of_newest && !text(&path).contains("entries") {
            board.observer.run(&verify).exits(if path.ends_with("checkpoint") { 2 } else { 5 });
        }
        fs::write(&path, before).unwrap();
    }
    assert!(tampered >= 9, "{tampered}");
    board.observer.run(&verify).exits(0);
}

#[test]
fn authorities_that_sign_two_histories_are_found_out() {
    let board = Board::open();
    board.vote("alice");
    let dir = board.observer.path("board");
    board.copy(&board.observer, &dir);

    // Forge a history with a different first ballot, as if a quorum had replaced it since.
    board.forge(&dir, 1);
    board.vote("bob");
    let found = board.observer.run(&["board", "copy", &board.id, text(&dir), "--output", "json"]).exits(5);
    assert_eq!(found.error_code(), "history_changed", "{found:?}");
    assert!(found.stderr.contains("the first 1 ballots") && dir.join("conflict/checkpoint").exists(), "{found:?}");
    // Both checkpoints verify on their own, so the signers cannot deny the conflict.
    let conflict = dir.join("conflict");
    for proof in [&dir, &conflict] {
        board.observer.run(&["board", "verify", text(proof)]).exits(0);
    }

    // A copy that is longer than the current board is also a conflict.
    let longer = board.observer.path("longer");
    board.forge(&longer, 5);
    let found = board.observer.run(&["board", "copy", &board.id, text(&longer), "--output", "json"]).exits(5);
    assert_eq!(found.error_code(), "history_changed", "{found:?}");
}

#[test]
fn what_is_no_copy_of_this_board_is_refused_by_name() {
    let board = Board::open();
    board.vote("alice");
    let dir = board.observer.path("board");
    board.copy(&board.observer, &dir);
    let code = |args: &[&str]| board.observer.run(&[args, &["--output", "json"]].concat()).exits(5).error_code();
    let copy = ["board", "copy", &board.id, text(&dir)];
    let good = fs::read_to_string(dir.join("checkpoint")).unwrap();

    let few: String = good.split_inclusive('\n').take(5).collect();
    for (text, expected) in [
        ("nonsense".to_owned(), "malformed_checkpoint"),
        (few, "checkpoint_quorum"),
        (good.replace(&board.id, &"0".repeat(board.id.len())), "wrong_log"),
    ] {
        fs::write(dir.join("checkpoint"), text).unwrap();
        assert_eq!(code(&copy), expected);
    }
    // A damaged local file is not blamed on the board.
    fs::write(dir.join("checkpoint"), &good).unwrap();
    fs::write(dir.join("tile/0/000.p/1"), [7; 32]).unwrap();
    assert_eq!(code(&copy), "wrong_root");
    assert!(!dir.join("conflict").exists(), "and nothing is left that looks like proof");
    fs::remove_file(dir.join("tile/0/000.p/1")).unwrap();
    board.copy(&board.observer, &dir);
    board.observer.run(&["board", "copy", "Nothing like it", text(&dir)]).exits(2);
}

/// A witness with its own key.
struct Witness {
    person: Person,
    key_file: String,
    /// The public key that verifies its cosignatures.
    key: String,
}

impl Witness {
    const NAME: &str = "witness.example.org/board";

    fn new() -> Self {
        let person = Person::at(&nobody());
        let key_file = text(&person.path("witness.key")).to_owned();
        person.run(&["keys", "generate", &key_file]).exits(0);
        let key = person.run(&["witness", "key", "--key", &key_file, "--name", Self::NAME]).exits(0);
        let key = key.stdout.trim().to_owned();
        Self { person, key_file, key }
    }

    fn dir(&self) -> PathBuf {
        self.person.path("witness")
    }

    /// Runs the witness once against a gateway's boards.
    fn looks(&self, board: &Board, id: &str) -> Ended {
        let dir = self.dir();
        let args = ["witness", "run", "--key", &self.key_file, "--name", Self::NAME, "--dir", text(&dir), "--once", id];
        board.observer.run(&[&args[..], &["--output", "json"]].concat())
    }
}

#[test]
fn a_witness_cosigns_what_only_grew_and_readers_ask_for_it() {
    let witness = Witness::new();
    let board = Board::open_at(Network::durable_with(&["--witness", &witness.key]));
    let dir = board.observer.path("board");
    let copy = ["board", "copy", &board.id, text(&dir), "--witness", &witness.key, "--output", "json"];
    assert_eq!(board.observer.run(&copy).exits(3).error_code(), "not_witnessed");
    board.vote("alice");
    assert_eq!(witness.looks(&board, &board.id).exits(0).json()[0]["size"], 1);
    board.vote("bob");
    let seen = board.observer.run(&copy).exits(0).json();
    assert_eq!((&seen["size"], &seen["witnessed"]["size"]), (&2.into(), &1.into()), "it has not looked again yet");
    assert_eq!(seen["witnessed"]["by"][0]["witness"], Witness::NAME);
    assert_eq!(witness.looks(&board, "Seen").exits(0).json()[0]["size"], 2);
    assert_eq!(board.observer.run(&copy).exits(0).json()["witnessed"]["size"], 2);
    let verify = ["board", "verify", text(&dir), "--witness"];
    let held = board.observer.run(&[&verify[..], &[&witness.key]].concat()).exits(0);
    assert!(held.stdout.contains("2 ballots, by witness.example.org/board at 20"), "{held:?}");

    // A witness that is ahead of the copy is not in conflict with it.
    board.vote("carol");
    witness.looks(&board, &board.id).exits(0);
    board.copy(&board.observer, &board.observer.path("longer"));
    board.observer.run(&["board", "copy", &board.id, text(&board.observer.path("longer")), "--witness", &witness.key]).exits(0);
    fs::copy(board.observer.path("longer").join("witnessed"), dir.join("witnessed")).unwrap();
    let behind = board.observer.run(&[&verify[..], &[&witness.key]].concat()).exits(1);
    assert!(behind.stderr.contains("the witnesses have seen 3 ballots, the copy has 2"), "{behind:?}");
    board.observer.run(&copy).exits(0);

    // Neither the reader nor the gateway accepts one witness in place of another.
    let stranger = Witness::new();
    assert_eq!(
        board.observer.run(&[&verify[..], &[&stranger.key, "--output", "json"]].concat()).exits(5).error_code(),
        "checkpoint_witnesses"
    );
    assert_eq!(stranger.looks(&board, &board.id).exits(3).error_code(), "not_a_witness");
    board.observer.run(&[&verify[..], &["witness.example.org+1+2"]].concat()).exits(2).on_stderr("hexadecimal");
}

#[test]
fn a_witness_that_remembers_another_history_cosigns_nothing() {
    let witness = Witness::new();
    let board = Board::open_at(Network::durable_with(&["--witness", &witness.key]));
    board.vote("alice");
    let remembered = witness.dir().join(&board.id);
    board.forge(&remembered, 1);
    let before = fs::read_to_string(remembered.join("checkpoint")).unwrap();
    witness.looks(&board, &board.id).exits(5).on_stderr("history_changed").on_stderr("is not cosigned");
    assert_eq!(fs::read_to_string(remembered.join("checkpoint")).unwrap(), before, "it does not forget");
    let dir = board.observer.path("board");
    let copy = ["board", "copy", &board.id, text(&dir), "--witness", &witness.key, "--output", "json"];
    assert_eq!(board.observer.run(&copy).exits(3).error_code(), "not_witnessed");
}

/// Runs the `mv` that an error recommends, and returns where the old copy is kept.
fn move_aside_as_told(refused: &Ended) -> PathBuf {
    assert_eq!(refused.error_code(), "history_changed", "{refused:?}");
    assert!(refused.stderr.contains("The server reports that it was restored at 20"), "{refused:?}");
    let quoted: Vec<_> = refused.stderr.rsplit_once("mv ").unwrap().1.split('\'').collect();
    fs::rename(quoted[1], quoted[3]).unwrap();
    PathBuf::from(quoted[3])
}

#[test]
fn a_restore_is_refused_and_explained_until_the_old_copy_is_moved_aside() {
    let witness = Witness::new();
    let mut board = Board::open_at(Network::durable_with(&["--witness", &witness.key]));
    board.vote("alice");
    let (early, dir) = (board.observer.path("early"), board.observer.path("board"));
    board.copy(&board.observer, &early);
    let snapshot;
    (snapshot, board.network) = Snapshot::take(board.network);
    let bob = board.vote("bob");
    board.copy(&board.observer, &dir);
    witness.looks(&board, &board.id).exits(0);
    assert!(!dir.join("restores").exists());
    board.network = snapshot.restore(board.network, &board.id);

    // The board is shorter than the copy, as that of a lagging gateway would be.
    let copy = |dir: &Path| board.observer.run(&["board", "copy", &board.id, text(dir), "--output", "json"]);
    copy(&dir).exits(5).says("it has 1 of the 2 ballots").says("was restored");
    witness.looks(&board, &board.id).exits(5).says("it has 1 of the 2 ballots");
    assert_eq!(copy(&early).exits(0).json()["extends"], 1, "a copy from before the backup has lost nothing");

    board.vote("carol");
    let kept = move_aside_as_told(&copy(&dir).exits(5));
    for proof in [kept.join("conflict"), kept] {
        board.observer.run(&["board", "verify", text(&proof)]).exits(0);
    }
    move_aside_as_told(&witness.looks(&board, &board.id).exits(5));
    assert_eq!(witness.looks(&board, &board.id).exits(0).json()[0]["size"], 2);
    board.observer.run(&["board", "copy", &board.id, text(&dir), "--witness", &witness.key]).exits(0);

    // The same restore does not explain what changes after it.
    board.forge(&dir, 1);
    let unexplained = copy(&dir).exits(5).says("together they prove it");
    assert!(!unexplained.stderr.contains("restored"), "{unexplained:?}");

    // Bob's receipt is from the lost part, and Carol's ballot has taken its place.
    let (admin, bundle) = (board.network.person("admin"), bob.path("bundle"));
    let carol = board.network.person("carol");
    carol.run(&["export", &board.id, "-o", text(&bundle)]).exits(0);
    let lost = bob.run(&["verify", text(&bundle), "--output", "json"]).exits(5).says("vote again while the election is open");
    assert_eq!(
        (lost.error_code().as_str(), &lost.json()["summary"]["restores"][0]["may_have_lost_ballots"]),
        ("ballot_lost", &true.into())
    );
    bob.sign_in("bob@example.com", "bobpass");
    bob.run(&["vote", &board.id, "--choice", "Bob"]).exits(0);
    admin.run(&["elections", "close", &board.id]).exits(0);
    bob.run(&["export", &board.id, "-o", text(&bundle), "--force"]).exits(0);
    let verified = bob.run(&["verify", text(&bundle)]).exits(0).says("is in the bundle");
    verified.says("Ballots recorded between these two times may be missing.");
}

#[test]
fn a_voter_saves_a_proof_that_holds_without_a_server() {
    let board = Board::open();
    let (alice, bob) = (board.vote("alice"), board.vote("bob"));
    let code_held = |person: &Person| {
        let held = person.json(&["receipt", "show"]);
        held[0]["code"].as_str().unwrap().to_owned()
    };
    let (code, proof) = (code_held(&alice), alice.path("ballot.tlog-proof"));
    let save = ["receipt", "proof", &code, "--out", text(&proof), "--output", "json"];
    let saved = alice.run(&save).exits(0).json();
    assert_eq!((&saved["code"], &saved["index"], &saved["size"]), (&code.as_str().into(), &0.into(), &2.into()));
    alice.run(&save).exits(2); // nothing is overwritten
    let by_title = ["receipt", "proof", "see", "--out", text(&proof), "--force", "--output", "json"];
    assert_eq!(alice.run(&by_title).exits(0).json(), saved);
    alice.run(&["receipt", "proof", &code_held(&bob), "-o", text(&alice.path("other"))]).exits(2).on_stderr("no receipt for");

    let genesis = board.observer.path("genesis.bin");
    fs::write(&genesis, voting_core::Canonical::to_canonical(&board.network.identity().genesis)).unwrap();
    drop(board.network);
    let verify = ["receipt", "verify", text(&proof), "--output", "json"];
    assert_eq!(alice.run(&verify).exits(0).json(), saved);
    assert_eq!(bob.run(&verify).exits(5).error_code(), "not_in_log", "it is for none of his");
    let other = Person::at(&nobody());
    other.run(&["receipt", "verify", text(&proof), "--genesis", text(&genesis)]).exits(2).on_stderr("no ballot of it is held here");

    // Each line is needed; signatures beyond a quorum are not.
    let whole = fs::read_to_string(&proof).unwrap();
    let refused = |changed: &str| {
        fs::write(&proof, changed).unwrap();
        alice.run(&verify).exits(5).error_code()
    };
    assert_eq!(refused(&whole.replace("index 0", "index 1")), "not_in_log");
    assert_eq!(refused(&whole.replacen("tlog-proof@v1", "tlog-proof@v1 ", 1)), "malformed_log_proof");
    let hash = whole.lines().nth(2).unwrap();
    assert_eq!(refused(&whole.replacen(&format!("{hash}\n"), "", 1)), "not_in_log");
    let signatures = whole.lines().filter(|line| line.starts_with('\u{2014}')).count();
    assert!(signatures >= 3, "{whole}");
    let two: Vec<_> = whole.lines().collect();
    assert_eq!(refused(&format!("{}\n", two[..two.len() + 2 - signatures].join("\n"))), "checkpoint_quorum");
}
