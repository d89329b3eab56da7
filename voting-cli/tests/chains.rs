//! Adds chains to a network of processes, and kills its parts while people vote on them.

use std::net::TcpListener;

use serde_json::Value;
use voting_cluster::deploy::{ChainSettings, ClusterSettings, NodeSettings, Overrides};
use voting_cluster::local::{Process, spread_chains, start_part};
use voting_cluster::projection::{ElectionModel, HeadModel};
use voting_cluster::redis::RedisBackends;
use voting_cluster::testing::{Deployment, Part, http};
use voting_core::PartitionId;
use voting_core::epoch::change::ApprovedChange;

use crate::support::deployment::{person, voting};
use crate::support::history::finished;
use crate::support::network::Network;
use crate::support::running::Running;
use crate::support::{Person, text};

fn chains(network: &Deployment) -> Vec<Value> {
    let listed = http::get(&network.urls()[0], "/network/chains").map(|answer| answer.json());
    listed.and_then(|listed| listed["chains"].as_array().cloned()).unwrap_or_default()
}

fn until_all_work(network: &Deployment, count: usize, epoch: u64, alive: u64) {
    network.until("all chains to work", |network| {
        let chains = chains(network);
        chains.len() == count && chains.iter().all(|chain| chain["epoch"] == epoch && chain["alive"] == alive)
    });
}

fn until_alive(network: &Deployment, chain: usize, alive: u64) {
    network.until("a number of authorities to be alive", |network| {
        chains(network).get(chain).is_some_and(|chain| chain["alive"] == alive)
    });
}

/// Writes a change with the arguments `words`, has the authorities in `by` approve it, and returns its file.
fn approved(admin: &Person, network: &Deployment, words: &[&str], by: &[usize]) -> String {
    let file = text(&admin.path(&format!("{}.json", words.concat()))).to_owned();
    admin.run(&[&["cluster", "change", "new", &file], words].concat()).exits(0);
    for number in by {
        let key = network.folder().join(format!("keys/authority-{number}.key"));
        admin.run(&["cluster", "change", "approve", &file, "--key", text(&key)]).exits(0);
    }
    file
}

/// Opens an election for the demonstration's voters, and asserts which chain it is on.
fn open_on(chain: u16, admin: &Person) -> String {
    let id = admin.draft("Treasurer", &["--open", "--closes", "+7d"]);
    assert_eq!(PartitionId::of_election(id.parse().unwrap()), PartitionId(chain));
    let roll = "email\nalice@example.com\nbob@example.com\ncarol@example.com\n";
    admin.with_stdin(roll, &["voters", "import", "-", "--election", &id]).exits(0);
    admin.publish_and_open(&id);
    id
}

fn vote(voter: &Person, election: &str) {
    voter.run(&["vote", election, "--choice", "Ada"]).exits(0);
}

/// `file` has the approved additions of two chains.
fn edited_additions_are_refused(admin: &Person, file: &str) {
    let refused = |reason: &str, edit: fn(&mut Vec<ApprovedChange>)| {
        let (mut changes, edited) = (serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap(), admin.path("edited.json"));
        edit(&mut changes);
        std::fs::write(&edited, serde_json::to_vec(&changes).unwrap()).unwrap();
        admin.run(&["cluster", "change", "submit", text(&edited)]).exits(2).says(reason);
    };
    refused("the list is empty", Vec::clear);
    refused("adds no chain to this network", |changes| changes[0].content.chain.0[0] ^= 1);
    refused("do not follow each other", |changes| changes.reverse());
    refused("authorities in office", |changes| changes[1].content.epoch.quorum = 4);
    refused("an approval does not hold", |changes| changes[1].approvals = changes[0].approvals.clone());
}

#[test]
fn a_running_network_adds_chains_and_changes_its_authorities_through_a_crash() {
    let mut network = Deployment::start_with(voting(), 4, 1, &["--messages", "redis"]);
    let [admin, alice, bob, carol] = ["admin", "alice", "bob", "carol"].map(|name| person(&network, 0, name));
    let few = approved(&admin, &network, &["--chains", "2"], &[0, 1]);
    admin.run(&["cluster", "change", "submit", &few]).exits(3).says("2 authorities approve").says("cluster change approve");

    // An authority that is down meanwhile must know the chains as new, or it would never vote on them without the others.
    network.kill(Part::Authority(3));
    let file = approved(&admin, &network, &["--chains", "3"], &[0, 1, 2]);
    edited_additions_are_refused(&admin, &file);
    for _ in 0..2 {
        assert_eq!(admin.json(&["cluster", "change", "submit", &file])["added_chains"], serde_json::json!([1, 2]));
    }
    admin.run(&["cluster", "change", "new", "unused.json", "--chains", "3"]).exits(2).says("has 3 chains");
    until_all_work(&network, 3, 0, 3);
    network.kill(Part::Authority(0));
    // Until its silence is noticed, the dead authority would be counted in place of the restarted one.
    (0..3).for_each(|chain| until_alive(&network, chain, 2));
    network.restart(Part::Authority(3));
    until_all_work(&network, 3, 0, 3);
    let elections = [open_on(1, &admin), open_on(2, &admin)];
    elections.iter().for_each(|election| vote(&alice, election));

    // Everything dies as soon as the main chain has the change, whatever the others have by then.
    let leave = approved(&admin, &network, &["--remove", "authority-0"], &[1, 2, 3]);
    let submitting = Running::start(&admin, &["cluster", "change", "submit", &leave]);
    network.until("the main chain to change", |network| chains(network).first().is_some_and(|main| main["epoch"] == 1));
    let parts = [Part::Authority(1), Part::Authority(2), Part::Authority(3), Part::Gateway(0)];
    parts.into_iter().for_each(|part| network.kill(part));
    drop(submitting);
    parts.into_iter().for_each(|part| network.restart(part));
    until_all_work(&network, 3, 1, 3);
    assert_eq!(admin.run(&["cluster", "chains"]).exits(0).stdout.matches("works").count(), 3);

    elections.iter().for_each(|election| vote(&bob, election));
    for voter in [&alice, &bob] {
        voter.run(&["receipt", "verify"]).exits(0);
    }
    for election in &elections {
        assert_eq!(finished(&admin, election), 2);
        let (bundle, board) = (carol.path(&format!("{election}.bundle")), carol.path(election));
        carol.run(&["export", election, "-o", text(&bundle)]).exits(0);
        assert_eq!(carol.json(&["verify", text(&bundle)])["summary"]["epoch"], 1);
        carol.run(&["board", "copy", election, text(&board)]).exits(0);
        assert_eq!(carol.json(&["board", "verify", text(&board)])["size"], 2);
    }

    let settings = ClusterSettings::load(&network.config(Part::Gateway(0)), &Overrides::default()).unwrap();
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let store = runtime.block_on(RedisBackends::connect(settings.redis.to_config().unwrap())).unwrap().store();
    network.until("the read models of an added chain", |_| {
        let election = runtime.block_on(ElectionModel::read(&store, elections[1].parse().unwrap())).unwrap();
        let head = runtime.block_on(HeadModel::read(&store, PartitionId(2))).unwrap();
        election.is_some_and(|election| election.voted == 2) && head.is_some_and(|head| head.height.0 > 0)
    });
}

#[test]
fn a_chain_runs_in_processes_of_its_own_and_survives_a_lost_disk() {
    let mut configs = Vec::new();
    let network =
        Deployment::start_for_chains(voting(), 1, 2, &[], |dir| configs = spread_chains(dir, 2, Deployment::CHAIN_PORT_STEP));
    let start = |number: usize| start_part(voting(), "node", &configs[number], &[]);
    let log = |number: usize| std::fs::read_to_string(configs[number].with_extension("log")).unwrap();
    let mut side: Vec<Process> = (0..4).map(start).collect();
    let [admin, alice, bob] = ["admin", "alice", "bob"].map(|name| person(&network, 0, name));
    admin.run(&["cluster", "change", "submit", &approved(&admin, &network, &["--chains", "2"], &[0, 1, 2])]).exits(0);
    until_all_work(&network, 2, 0, 4);
    let election = open_on(1, &admin);
    vote(&alice, &election);
    let has_ledger = |folder: &str| network.folder().join(format!("data/{folder}/ledger.chain-1.redb")).exists();
    assert_eq!([has_ledger("authority-2"), has_ledger("authority-2@1")], [false, true]);

    // A process starts although a chain's port is taken, and runs the chain once it is free.
    side[3].kill();
    let links = NodeSettings::load(&configs[3], &Overrides::default()).unwrap().links.unwrap();
    let taken = TcpListener::bind((links.listen.ip(), links.listen.port() + Deployment::CHAIN_PORT_STEP)).unwrap();
    until_alive(&network, 1, 3);
    side[3] = start(3);
    network.until("it to name the port", |_| log(3).contains("cannot be listened on"));
    drop(taken);
    until_alive(&network, 1, 4);

    side[2].kill();
    std::fs::remove_dir_all(network.folder().join("data/authority-2@1")).unwrap();
    side[2] = start(2);
    network.until("it to say that it may have voted", |_| log(2).contains("may have voted on the chain before"));
    network.until("it to vote again", |_| log(2).contains("this authority votes again"));
    side[0].kill();
    vote(&bob, &election);

    // The chain's processes learn of a change by following the main chain.
    admin.run(&["cluster", "change", "submit", &approved(&admin, &network, &["--remove", "authority-0"], &[1, 2, 3])]).exits(0);
    until_all_work(&network, 2, 1, 3);
    assert_eq!(finished(&admin, &election), 2);

    // Nothing waits on the idle chain, so only its heartbeats show that it has lost the quorum.
    assert_eq!(admin.finding("chains", &[])["ok"], true);
    side[1..3].iter_mut().for_each(Process::kill);
    until_alive(&network, 1, 1);
    let found = admin.finding("chains", &[]);
    assert!(found["ok"] == false && found["detail"].as_str().unwrap().starts_with("chain 1 needs"), "{found}");

    // A process does not go on without one of its chains.
    std::fs::write(network.folder().join("data/authority-1@1/ledger.chain-1.redb"), "damaged").unwrap();
    start(1).wait();
    assert!(log(1).lines().any(|line| line.starts_with("error") && line.contains("ledger.chain-1.redb")), "{}", log(1));

    // A newcomer gets the network's ports, and runs all chains.
    let like = network.config(Part::Authority(1));
    admin.run(&["cluster", "join", "authority-4", "--like", text(&like), "--listen", "127.0.0.1:7104"]).exits(0);
    let joined = ChainSettings::load(&network.config(Part::Authority(4)), &Overrides::default()).unwrap();
    assert_eq!((joined.port_step, joined.only), (Deployment::CHAIN_PORT_STEP, None));
}

#[test]
fn one_server_keeps_its_chains_when_it_moves_to_several_machines() {
    let one = Network::durable_with(&["--chains", "3"]);
    let elections = http::get(&one.url, "/elections").unwrap().json();
    let ids = elections.as_array().unwrap().iter().map(|election| election["id"].as_str().unwrap());
    let mut used: Vec<_> = ids.map(|id| PartitionId::of_election(id.parse().unwrap()).0).collect();
    used.sort_unstable();
    assert_eq!(used, [0, 0, 1, 2]);
    let alice = one.person("alice");
    alice.run(&["vote", "Bicycle shed (sealed)", "--blank", "--yes"]).exits(0);
    let (data, backup) = (one.data(), alice.path("accounts.backup"));
    let stopped = one.stopped();
    alice.run(&["backup", "create", "--data", text(&data), "-o", text(&backup)]).exits(0);

    let many = Deployment::start_moved_with(voting(), &data, 1, &["--messages", "redis"]);
    alice.run(&["backup", "restore", text(&backup), "--config", text(&many.config(Part::Gateway(0))), "--yes"]).exits(0);
    until_all_work(&many, 3, 0, 4);
    let bob = person(&many, 0, "bob");
    bob.run(&["vote", "Bicycle shed (sealed)", "--blank", "--yes"]).exits(0);
    assert_eq!(bob.json(&["elections", "show", "Bicycle shed (sealed)"])["voted"], 2);
    drop(stopped); // also deletes its folder
}
