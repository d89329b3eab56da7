//! Checks the outcome of an import: no acknowledged ballot is lost, none counts twice, and the result equals an independent count
//! of the file.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::Read as _;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::Value;
use voting_cluster::testing::history::Notes;
use voting_cluster::testing::http::get;
use voting_core::ballot::SignedBallot;
use voting_core::bundle::{BundleItem, BundleReader};
use voting_core::entry::Entry;
use voting_core::epoch::Genesis;
use voting_core::epoch::change::Epochs;
use voting_core::formats::blt::Blt;
use voting_core::receipt::Receipt;
use voting_core::state::Position;
use voting_core::verify::{Options, verify};
use voting_core::{BallotHash, Canonical as _, Height, PartitionId, Timestamp};

use super::running::Running;
use super::{PATIENCE, Person};

/// Each ballot's position, according to its receipt.
pub(crate) type Receipts = BTreeMap<BallotHash, Position>;

/// Waits for a condition or for the import to exit. The import has its own timeout.
pub(crate) fn wait_until(import: &mut Running, mut reached: impl FnMut() -> bool) {
    while !reached() && !import.has_ended() {
        std::thread::sleep(Duration::from_millis(5)); // poll interval
    }
}

/// Runs `meanwhile`, and pauses the imports at `most` ballots until it returns, so that they are still running for the next step.
pub(crate) fn held_back(imports: &[Running], admins: &[Person], most: usize, meanwhile: impl FnOnce()) {
    struct Over<'a>(&'a AtomicBool);
    impl Drop for Over<'_> {
        fn drop(&mut self) {
            self.0.store(true, Ordering::SeqCst);
        }
    }
    let over = AtomicBool::new(false);
    std::thread::scope(|scope| {
        for (import, admin) in imports.iter().zip(admins) {
            let over = &over;
            scope.spawn(move || {
                let pause = || std::thread::sleep(Duration::from_millis(5)); // poll interval
                let mut arriving = Arriving::at(admin);
                while !over.load(Ordering::SeqCst) && arriving.count() <= most {
                    pause();
                }
                import.signal("STOP");
                while !over.load(Ordering::SeqCst) {
                    pause();
                }
                import.signal("CONT");
            });
        }
        let _over = Over(&over); // also when it panics
        meanwhile();
    });
}

/// Counts an import's receipts incrementally, so that polling is cheap.
pub(crate) struct Arriving<'a> {
    admin: &'a Person,
    file: Option<File>,
    lines: usize,
}

impl<'a> Arriving<'a> {
    pub(crate) const fn at(admin: &'a Person) -> Self {
        Self { admin, file: None, lines: 0 }
    }

    /// Returns the current number of receipts.
    pub(crate) fn count(&mut self) -> usize {
        if self.file.is_none() {
            self.file = self.admin.files("receipts.jsonl").first().map(|path| File::open(path).unwrap());
        }
        let mut fresh = Vec::new();
        if let Some(file) = &mut self.file {
            file.read_to_end(&mut fresh).unwrap();
        }
        self.lines += fresh.iter().filter(|byte| **byte == b'\n').count();
        self.lines
    }
}

/// Returns the receipts that the import has verified so far. The last line may be incomplete.
pub(crate) fn acknowledged(admin: &Person) -> Receipts {
    let text = admin.files("receipts.jsonl").first().map(|path| std::fs::read_to_string(path).unwrap()).unwrap_or_default();
    let whole = text.rfind('\n').map_or("", |end| &text[..end]);
    let receipt = |line: &str| {
        let line: Value = serde_json::from_str(line).unwrap();
        let hash: BallotHash = line["hash"].as_str().unwrap().parse().unwrap();
        let (height, index) = (line["height"].as_u64().unwrap(), line["index"].as_u64().unwrap());
        (hash, Position { height: Height(height), index: index as u32 })
    };
    whole.lines().map(receipt).collect()
}

/// Asserts that the result equals an independent count of the file.
fn agrees_with_the_file(result: &Value, file: &str) {
    let blt = Blt::parse(&std::fs::read(file).unwrap()).unwrap();
    let count = blt.first_preferences().unwrap();
    let expected: BTreeMap<_, _> = blt.candidates.iter().map(String::as_str).zip(count.options).collect();
    let votes = |option: &Value| option["server"].as_u64().unwrap();
    let options = result["options"].as_array().unwrap().iter();
    assert_eq!(options.map(|option| (option["name"].as_str().unwrap(), votes(option))).collect::<BTreeMap<_, _>>(), expected);
    assert_eq!(votes(&result["blank"]), count.blank);
    assert_eq!((&result["agrees"], result["ballots"].as_u64()), (&Value::Bool(true), Some(count.ballots)));
}

/// Asserts that the bundle verifies and contains exactly the acknowledged ballots at their receipts' positions, and that freshly
/// fetched receipts agree.
fn stands_in_the_bundle((url, genesis_digest): (&str, &str), admin: &Person, result: &Value, receipts: &Receipts) {
    let path = admin.export(result["election"].as_str().unwrap());
    admin.run(&["verify", &path, "--genesis", genesis_digest]).exits(0);

    let options = Options { ballots: receipts.keys().copied().collect(), ..Options::default() };
    let summary = verify(std::fs::File::open(&path).unwrap(), &options).summary.unwrap();
    assert_eq!((summary.counts.ballots, summary.counts.voted), (receipts.len() as u64, receipts.len() as u64));
    for found in &summary.ballots {
        assert_eq!(found.position.as_ref(), receipts.get(&found.ballot), "{}", found.ballot);
        assert!(found.counts, "{} does not count", found.ballot);
    }
    assert_eq!(summary.ballots.len(), receipts.len());

    let genesis = BundleReader::open(std::fs::File::open(&path).unwrap()).unwrap().opening().genesis.clone();
    assert_eq!(genesis.digest().to_string(), genesis_digest);
    let mut ballots = BTreeMap::new();
    for (_, entry) in entries_of(&path) {
        if let Entry::Cast(signed) = entry {
            ballots.insert(signed.hash(), signed);
        }
    }
    for (hash, position) in receipts {
        assert_eq!(proved(url, &genesis, &ballots[hash]), Some(*position), "{hash}");
    }
}

/// Fetches and verifies a ballot's receipt, and returns its position. Returns `None` if the gateway has no receipt.
pub(crate) fn proved(url: &str, genesis: &Genesis, ballot: &SignedBallot) -> Option<Position> {
    let answer = get(url, &format!("/ballots/{}/receipt", ballot.hash()))?;
    if answer.status != 200 {
        return None;
    }
    let receipt = Receipt::from_canonical(&BASE64.decode(answer.json()["proof"].as_str().unwrap()).unwrap()).unwrap();
    let recorded = receipt.verify(&Epochs::founded(genesis, PartitionId(0)).unwrap(), Some(ballot)).unwrap();
    Some(Position { height: recorded.height, index: recorded.index })
}

/// Returns the entries of a bundle's own election, each with the time of its block.
pub(crate) fn entries_of(bundle: &str) -> Vec<(Timestamp, Entry)> {
    let mut reader = BundleReader::open(std::io::BufReader::new(File::open(bundle).unwrap())).unwrap();
    let mut entries = Vec::new();
    while let Some(block) = reader.next_block().unwrap() {
        for item in &block.items {
            if let BundleItem::Own(bytes) = item {
                entries.push((block.header.timestamp, Entry::from_canonical(bytes.as_slice()).unwrap()));
            }
        }
    }
    entries
}

/// Asserts all invariants of a finished import. `noted` holds the receipts seen while it ran.
pub(crate) fn holds(network: (&str, &str), admin: &Person, file: &str, result: &Value, ballots: usize, noted: &Notes) {
    let receipts = acknowledged(admin);
    assert!(noted.iter().all(|(hash, position)| receipts.get(&hash) == Some(&position)), "a receipt was given and is gone");
    assert_eq!(receipts.len(), ballots, "every ballot has a receipt of its own");
    assert_eq!(receipts.values().collect::<BTreeSet<_>>().len(), ballots, "and a place of its own");
    agrees_with_the_file(result, file);
    stands_in_the_bundle(network, admin, result, &receipts);
}

/// Closes an election if necessary, waits for the count, and verifies the bundle. Returns its number of ballots.
pub(crate) fn finished(admin: &Person, election: &str) -> Value {
    let phase = || admin.json(&["elections", "show", election])["phase"].clone();
    if phase() == "open" {
        admin.json(&["elections", "close", election]);
    }
    let since = Instant::now();
    while phase() == "closed" {
        assert!(since.elapsed() < PATIENCE, "the trustees do not decrypt {election}");
    }
    let bundle = admin.path("finished.bundle").display().to_string();
    admin.json(&["export", election, "-o", &bundle, "--force"]);
    let genesis = admin.json(&["trust"]);
    admin.json(&["verify", &bundle, "--genesis", genesis["genesis"].as_str().unwrap()])["summary"]["counts"]["ballots"].clone()
}
