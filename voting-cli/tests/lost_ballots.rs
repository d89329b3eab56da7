//! Voters whose receipts are from a part of the ledger that the server has lost.

use std::fs;
use std::path::Path;

use voting_cluster::{Embedded, EmbeddedConfig, EntryStatus};
use voting_core::entry::{Act, Entry, OfficerAct};
use voting_gateway::testing::smtp::MailServer;

use crate::credentials::Authority;
use crate::support::network::Network;
use crate::support::rollback::Snapshot;
use crate::support::{PATIENCE, Person};

const ROLL: &str = "email\nalice@example.com\nbob@example.com\nlink@example.org\n";
const LOST: &str = "was lost and does not count: the server was restored";

/// Puts the copy in place of the network's data. With `waited`, the ledger records that; otherwise it happens in silence.
fn put_back(copy: &Snapshot, network: Network, waited: Option<bool>) -> Network {
    copy.put_back(network, |data| {
        if let Some(waited) = waited {
            let act = Act::Restore { copied_at: copy.made_at, waited, until: None };
            tokio::runtime::Runtime::new().unwrap().block_on(record(data, act));
        }
    })
}

/// Appends an act to every unfinished election.
async fn record(data: &Path, act: Act) {
    let network = Embedded::start(EmbeddedConfig { data: Some(data.to_owned()), ..EmbeddedConfig::default() }).await.unwrap();
    let (state, officer) = (network.replica().state(), &network.identity().officer);
    for election in state.elections().filter(|election| !election.phase().is_finished()) {
        let sequence = election.acts().len() as u32 + 1;
        let act =
            OfficerAct { chain: state.chain(), election: election.id(), sequence, act: act.clone(), officer: officer.public() };
        assert!(matches!(network.submit(&Entry::act(act, officer), PATIENCE).await.unwrap(), EntryStatus::Final(_)));
    }
    network.shutdown().await.unwrap();
}

#[test]
fn a_voter_is_told_of_a_lost_ballot_keeps_its_receipt_and_votes_again() {
    let network = Network::durable();
    let admin = network.person("admin");
    let kinds: [(&str, &[&str]); 4] = [
        ("Open first", &["--open"]),
        ("Open last", &["--open", "--revote", "last-counts"]),
        ("Sealed first", &[]),
        ("Sealed last", &["--revote", "last-counts"]),
    ];
    let ids = kinds.map(|(title, options)| admin.election(title, options, ROLL));
    let links = ids.clone().map(|id| admin.links(&id)["link@example.org"].clone());
    let (alice, bob) = (network.person("alice"), network.person("bob"));
    let by_link = Person::at(&network.url);
    bob.run(&["vote", &ids[0], "--choice", "Ada"]).exits(0);
    alice.run(&["vote", &ids[1], "--choice", "Ada"]).exits(0);

    let (copy, network) = Snapshot::take(network);
    for (id, link) in ids.iter().zip(&links) {
        alice.run(&["vote", id, "--choice", "Bob"]).exits(0);
        by_link.run(&["vote", link, "--choice", "Bob"]).exits(0);
    }
    bob.run(&["vote", &ids[2], "--choice", "Bob", "--sign-only"]).exits(0);
    let gone = admin.election("Gone", &["--open"], ROLL);
    let gone_link = admin.links(&gone)["link@example.org"].clone();
    alice.run(&["vote", "Gone", "--choice", "Bob"]).exits(0);
    by_link.run(&["vote", &gone_link, "--choice", "Bob"]).exits(0);
    let receipts = |person: &Person| person.files(".receipt").into_iter().map(|file| fs::read(file).unwrap()).collect::<Vec<_>>();
    let evidence = receipts(&by_link);
    let _network = put_back(&copy, network, Some(false));

    bob.run(&["vote", &ids[0], "--choice", "Ada"]).exits(0).says("already recorded");
    bob.run(&["receipt", "verify", &ids[0]]).exits(0).says("the ballot is recorded");
    // His sealed ballot was never sent, but the certification of its key is lost.
    bob.run(&["vote", &ids[2]]).exits(0).says("Your vote is recorded.");
    by_link.run(&["receipt", "show", "Open first", "--offline"]).exits(0).says("recorded 20");
    by_link.run(&["receipt", "show", "Open first"]).exits(0).says("lost in a restore").says(LOST);
    assert_eq!(by_link.json(&["receipt", "show", "Open first", "--offline"])[0]["standing"], "lost");
    by_link.run(&["receipt", "verify", "Sealed first"]).exits(3).says("no longer has it").says(LOST);
    by_link.run(&["receipt", "proof", "Sealed first", "-o", by_link.path("proof").to_str().unwrap()]).exits(3).says(LOST);
    for (id, link) in ids.iter().zip(&links) {
        for (voter, election) in [(&alice, id), (&by_link, link)] {
            voter.run(&["vote", election]).exits(3).says(LOST);
            voter.run(&["vote", election, "--choice", "Ada"]).exits(0).says(LOST).says("Your vote is recorded.");
            voter.run(&["receipt", "verify", id]).exits(0).says(LOST);
        }
    }
    assert!(evidence.iter().all(|receipt| receipts(&by_link).contains(receipt)));
    assert_eq!(alice.json(&["vote", &ids[1]])["sequence"], 100_000, "above that of any lost ballot, on any device");
    for (voter, election) in [(&alice, "Gone"), (&alice, &gone), (&by_link, &gone_link)] {
        voter.run(&["vote", election, "--choice", "Ada"]).exits(3).says("was lost, together with its whole election");
    }

    admin.run(&["elections", "close", &ids[2]]).exits(0).on_stderr("comparing two results can reveal");
    for (id, votes) in ids.iter().zip([3, 2]) {
        assert!(!admin.run(&["elections", "close", id]).exits(0).stderr.contains("comparing two results"));
        let result = by_link.json(&["elections", "results", id]);
        assert_eq!(
            (&result["contests"][0]["options"][0]["name"], &result["contests"][0]["options"][0]["votes"]),
            (&"Ada".into(), &votes.into())
        );
        assert_eq!(result["restores"][0]["phase"], "open");
        by_link.run(&["elections", "results", id]).exits(0).says("Ballots cast between those times were lost");
    }
    by_link.run(&["elections", "show", &ids[2]]).exits(0).says("The server was restored");
}

#[test]
fn a_missing_ballot_that_no_restore_explains_is_an_alarm() {
    let network = Network::durable();
    let admin = network.person("admin");
    let id = admin.election("Board", &["--open"], ROLL);
    let alice = network.person("alice");
    let (copy, mut network) = Snapshot::take(network);
    alice.run(&["vote", &id, "--choice", "Bob"]).exits(0);
    // Neither a silent rollback explains it, nor a restore that claims to have lost nothing.
    for waited in [None, Some(true)] {
        network = put_back(&copy, network, waited);
        let shown = alice.run(&["elections", "show", &id]).exits(0).stdout;
        assert_eq!(
            (shown.contains("restored"), shown.contains("No confirmed ballot should be missing")),
            (waited.is_some(), waited.is_some())
        );
        alice.run(&["vote", &id, "--choice", "Bob"]).exits(5).says("no restore on the ledger explains that");
    }
    alice.run(&["receipt", "verify"]).exits(5).says("keep the receipt as evidence");
    alice.run(&["receipt", "verify", "--offline"]).exits(0);
    drop(network);
    alice.run(&["receipt", "verify"]).exits(0).says("could not be asked");
}

#[test]
fn voters_with_their_own_keys_are_reminded_with_the_reason() {
    let (network, server) = (Network::durable(), MailServer::start());
    let authority = Authority::new(&network, &server, "email,name\nann@example.org,Ann\nben@example.org,Ben\n");
    let id = authority.open(&network.person("admin"));
    let url = network.url.clone();
    let vote = |number: &str| {
        let key = format!("{}/{number}.key", authority.keys);
        Person::at(&url).run(&["vote", &id, "--credential", &key, "--choice", "Ada"]).exits(0);
    };
    vote("0001");
    let (copy, network) = Snapshot::take(network);
    assert_eq!(authority.send(&id, &["--reminder"]).exits(0).json()["sent"], 1);
    vote("0002");
    let _network = put_back(&copy, network, Some(false));
    assert_eq!(authority.send(&id, &["--reminder"]).exits(0).json()["sent"], 1);
    let taken = server.taken();
    let [before, after] = taken.as_slice() else { panic!("{taken:?}") };
    let explains = |data: &str| data.replace("=\r\n", "").contains("restored from a backup");
    assert_eq!((explains(&before.data), explains(&after.data), after.to.as_str()), (false, true, "ben@example.org"));
    let id_of = |data: &str| data.lines().find(|line| line.starts_with("Message-ID")).unwrap().to_owned();
    assert_ne!(id_of(&before.data), id_of(&after.data));
    vote("0002");
}

#[test]
fn the_chair_and_a_member_are_told_of_a_loss_in_a_meeting() {
    let network = Network::durable();
    let chair = network.person("admin");
    let member = Person::at(&network.url);
    let id = chair.json(&["meetings", "create", "--title", "Spring"])["id"].as_str().unwrap().to_owned();
    chair.with_stdin(ROLL, &["voters", "add", &id, "-"]).exits(0);
    chair.run(&["meetings", "open", &id]).exits(0);
    chair.run(&["meetings", "check-in", &id, "alice@example.com", "bob@example.com", "link@example.org"]).exits(0);
    chair.run(&["meetings", "ask", &id, "--title", "Boat", "--motion"]).exits(0);
    let link = chair.links(&id)["link@example.org"].clone();
    let (copy, network) = Snapshot::take(network);
    member.run(&["vote", &link, "--choice", "Against"]).exits(0);
    let _network = put_back(&copy, network, Some(false));

    chair.run(&["meetings", "show", &id]).exits(0).says("The server was restored").says("give members time to vote again");
    member.run(&["vote", &link]).exits(3).says(LOST);
    member.run(&["vote", &link, "--choice", "Against"]).exits(0).says(LOST).says("Your vote is recorded.");
}
