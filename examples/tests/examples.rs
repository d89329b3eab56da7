//! Runs every example and checks its output.

use std::collections::BTreeSet;
use std::fs::File;
use std::net::Ipv4Addr;
use std::process::{Command, Stdio};

use voting_client::{Draft, Question};
use voting_cluster::projection::read_models;
use voting_cluster::redis::RedisBackends;
use voting_cluster::testing::RedisServers;
use voting_core::Canonical as _;
use voting_core::ids::PartitionId;
use voting_core::seams::{Condition, Store as _};
use voting_core::testing::{TestChain, definition};
use voting_gateway::Server;

const TUTORIAL: &str = include_str!("../../docs/start/rust-election.md");

fn run(example: &str, args: &[&str]) -> String {
    run_with_input(example, args, Stdio::null())
}

fn run_with_input(example: &str, args: &[&str], input: Stdio) -> String {
    let mut binary = std::env::current_exe().expect("the test knows where it is");
    binary.pop(); // deps
    binary.pop();
    let output = Command::new(binary.join("examples").join(example))
        .args(args)
        .stdin(input)
        .output()
        .expect("`make test-examples` builds the examples");
    let shown = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{example}: {shown}{}", String::from_utf8_lossy(&output.stderr));
    shown
}

#[test]
fn the_front_page_quotes_an_example() {
    let quoted = include_str!("../../README.md").split_once("```rust").unwrap().1.split_once("```").unwrap().0;
    let bare = |code: &str| code.split_whitespace().collect::<String>();
    assert!(quoted.contains(".vote(") && bare(include_str!("../examples/hold_election.rs")).contains(&bare(quoted)));
}

/// A block may leave out lines of its example, but not change or reorder them.
#[test]
fn the_page_on_embedding_quotes_the_examples() {
    let examples = [
        include_str!("../examples/hold_election.rs"),
        include_str!("../examples/vote_remote.rs"),
        include_str!("../examples/verify_bundle.rs"),
        include_str!("../examples/mount_gateway.rs"),
    ];
    let blocks: Vec<_> = include_str!("../../docs/embedding/rust.md").split("```rust\n").skip(1).collect();
    assert!(blocks.len() >= examples.len());
    for rest in blocks {
        let block = rest.split_once("```").unwrap().0;
        let is_quoted = examples.iter().any(|example| {
            let mut lines = example.lines();
            block.lines().all(|quoted| lines.any(|line| line.trim() == quoted.trim()))
        });
        assert!(is_quoted, "no example has these lines:\n{block}");
    }
}

#[test]
fn a_file_is_counted() {
    let shown = run("count_file", &[concat!(env!("CARGO_MANIFEST_DIR"), "/data/council.blt")]);
    assert_eq!(shown, "985 valid ballots elect Dana Turner, Ines Joiner, Femi Baker.\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_vote_on_a_remote_gateway_counts_once() {
    let server = Server::builder().listen((Ipv4Addr::LOCALHOST, 0)).start().await.unwrap();
    let draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"])).open_ballots();
    let election = server.office().create(draft).await.unwrap();
    election.enrol(["ann@example.org"]).await.unwrap();
    election.open().await.unwrap();

    let folder = tempfile::tempdir().unwrap();
    let (link, wallet) = (folder.path().join("link"), folder.path().join("wallet"));
    std::fs::write(&link, &election.invitations().await.unwrap()[0].link).unwrap();
    let args = [&server.genesis().digest().to_string(), wallet.to_str().unwrap(), "Ada"];
    let vote = || run_with_input("vote_remote", &args, File::open(&link).unwrap().into());
    let shown = vote();
    assert!(shown.contains("is recorded in block") && vote() == shown, "{shown}");

    election.close().await.unwrap();
    assert_eq!(election.result().await.unwrap().contests[0].options[0].votes, 1);
    server.shutdown().await.unwrap();
}

#[test]
fn a_network_is_embedded() {
    let shown = run("embed_network", &[]);
    assert!(shown.contains("is recorded at height") && shown.contains("Coffee: 1") && shown.contains("Tea: 0"), "{shown}");
}

#[test]
fn a_bundle_is_verified_and_a_flipped_bit_found() {
    let shown = run("verify_bundle", &[]);
    let (whole, damaged) = shown.split_once("with one bit flipped:").expect("both runs are shown");
    assert!(!whole.contains("Failed") && damaged.contains("Failed"), "{shown}");
}

#[test]
fn a_store_of_ones_own_passes_the_suite() {
    assert!(run("own_store", &[]).contains("keeps every promise"));
}

#[tokio::test]
async fn turnout_is_read_from_redis() {
    let (mut chain, election, servers) = (TestChain::new(4), definition(1, &["Tea", "Coffee"]), RedisServers::single());
    chain.open_election(&election, 5).unwrap();
    let store = RedisBackends::connect(servers.config("club")).await.unwrap().store();
    for (key, value) in read_models(&chain.state, chain.head(), PartitionId(0)).unwrap() {
        store.put(key, value, Condition::Any, None).await.unwrap();
    }
    let shown = run("turnout", &[&servers.urls()[0], "club", &election.id.to_string()]);
    assert!(shown.contains("0 of 5 have voted"), "{shown}");
}

#[test]
fn a_sealed_election_is_held_in_one_process() {
    let shown = run("hold_election", &[]);
    assert_eq!(shown.matches("has voted").count(), 3, "{shown}");
    assert!(shown.ends_with("Ada: 2\nBob: 1\n"), "{shown}");
    let documented = TUTORIAL.split("```text\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap();
    let without_codes =
        |text: &str| text.lines().map(|line| line.split(" receipt ").next().unwrap().to_owned()).collect::<BTreeSet<_>>();
    assert_eq!(without_codes(documented), without_codes(&shown));
}

#[test]
fn the_gateway_is_mounted_in_another_application() {
    let shown = run("mount_gateway", &[]);
    assert!(shown.contains("is recorded through http://127.0.0.1:") && shown.ends_with("/voting\n"), "{shown}");
}

#[test]
fn an_election_runs_on_the_callers_store_transport_and_clock() {
    let shown = run("own_seams", &[]);
    assert!(shown.contains("recorded at 2040-05-01T18:0") && shown.contains("elected: Bob"), "{shown}");
    for counted in ["writes to the store: ", "messages between authorities: "] {
        let count: u64 = shown.lines().find_map(|line| line.strip_prefix(counted)).unwrap().parse().unwrap();
        assert!(count > 0, "{shown}");
    }
}

#[test]
fn the_manual_shows_the_example_as_it_is() {
    let example = include_str!("../examples/hold_election.rs");
    assert!(TUTORIAL.contains(&example[example.find("\nuse ").unwrap()..]));
}
