//! A network is upgraded machine by machine while ballots are cast, as docs/operating/deployment.md says. `make upgrade-test` runs this.

use std::path::PathBuf;
use std::time::Instant;

use voting_cluster::testing::history::Notes;
use voting_cluster::testing::{Deployment, Part};
use voting_core::Canonical as _;

use crate::support::Person;
use crate::support::deployment::{judged, person, voting};
use crate::support::history::{acknowledged, finished, held_back, holds};
use crate::support::running::Running;

/// Ballots per gateway for each replaced process: half during the replacement, and half after it.
const STEP: usize = 60;
const PARTS: [Part; 6] =
    [Part::Authority(0), Part::Authority(1), Part::Authority(2), Part::Authority(3), Part::Gateway(0), Part::Gateway(1)];
const BALLOTS: usize = STEP * (PARTS.len() + 2);
/// The methods of the elections that run entirely while every block needs votes from both versions.
const METHODS: [&str; 5] = ["instant-runoff", "scottish-stv", "meek-stv", "schulze", "dhondt"];
const SEALED: &str = "Bicycle shed (sealed)";

#[test]
#[ignore = "needs an older program: make upgrade-test"]
fn with_direct_links() {
    upgrades(&[]);
}

#[test]
#[ignore = "needs an older program: make upgrade-test"]
fn with_messages_through_redis_and_an_elected_leader() {
    upgrades(&["--messages", "redis", "--leader", "elected"]);
}

fn older() -> PathBuf {
    std::env::var_os("VOTING_OLDER").expect("VOTING_OLDER names the older program").into()
}

/// Returns a signed-in user who keeps using the older binary.
fn behind(network: &Deployment, gateway: usize, name: &str) -> Person {
    let mut person = Person::at(&network.urls()[gateway]);
    person.program = older();
    person.sign_in(&format!("{name}@example.com"), &format!("{name}pass"));
    person
}

fn ballots(admin: &Person, seed: usize, count: usize) -> String {
    admin.generate(&format!("--seed {seed} --ballots {count} --candidates 5 --seats 1"))
}

/// Replaces a process, and waits as the manual prescribes.
fn replace(network: &mut Deployment, part: Part) {
    network.replace(part, voting());
    let Part::Authority(n) = part else { return };
    network.until("the authority to run again", |network| network.log(part).matches("the authority runs").count() == 2);
    let since = Instant::now();
    network.until("it to be as far as the others", |network| {
        let running_for = since.elapsed().as_millis() as i64;
        let row = &network.status()["authorities"][n];
        row["lag"] == 0 && row["heartbeat_age_ms"].as_i64().is_some_and(|age| age < running_for)
    });
}

/// Waits until the doctor lists the processes still to upgrade, unless both binaries report the same version.
fn doctor_names(network: &Deployment, left: &str) {
    let (operator, config) = (Person::at(&network.urls()[1]), network.config(Part::Gateway(1)));
    network.until(&format!("the doctor to name `{left}`"), |_| {
        let found = operator.finding("versions", &["--config", config.to_str().unwrap()]);
        match found["fix"].as_str() {
            Some(fix) => fix.starts_with(&format!("upgrade {left}")) && !left.is_empty(),
            None => found["detail"].as_str().is_some_and(|all| all.contains("authority-3, gateway-0, gateway-1")),
        }
    });
}

fn upgrades(founding: &[&str]) {
    let mut network = Deployment::start_with(&older(), 4, 2, founding);
    let [alice, bob, mut carol, clerk] = ["alice", "bob", "carol", "admin"].map(|name| behind(&network, 1, name));
    alice.json(&["vote", SEALED, "--choice", "Yes"]);

    let mut admins = [0, 1].map(|gateway| behind(&network, gateway, "admin"));
    let files = [0, 1].map(|n| ballots(&admins[n], n, BALLOTS));
    let mut imports = [0, 1].map(|n| {
        let mut import = Running::start(&admins[n], &["import", &files[n], "--concurrency=4", "--wait=600", "--output=json"]);
        import.wait_for_receipts(&admins[n], 1);
        import
    });
    let mut noted = [Notes::new(), Notes::new()];
    for (step, part) in (1..).zip(PARTS) {
        held_back(&imports, &admins, step * STEP - STEP / 2, || {
            replace(&mut network, part);
            if part == Part::Authority(1) {
                doctor_names(&network, "authority-2, authority-3, gateway-");
                bob.json(&["vote", SEALED, "--choice", "No"]);
                let file = ballots(&clerk, 7, 12);
                for method in METHODS {
                    assert_eq!(clerk.json(&["import", &file, "--method", method])["agrees"], true, "{method}");
                }
            } else if part == Part::Gateway(0) {
                doctor_names(&network, "gateway-1;");
            }
        });
        held_back(&imports, &admins, step * STEP, || {
            let go_on = |_: &Deployment| admins.iter().all(|admin| acknowledged(admin).len() >= step * STEP);
            network.until(&format!("ballots to be recorded after {part:?}"), go_on);
        });
        for n in [0, 1] {
            assert!(!imports[n].has_ended(), "import {n} is under way after {part:?}");
            noted[n].note_all(acknowledged(&admins[n])).unwrap();
        }
    }
    doctor_names(&network, "");

    let (genesis, mut all) = (network.genesis().digest().to_string(), Notes::new());
    for (n, import) in imports.into_iter().enumerate() {
        let imported = import.end().exits(0).json();
        admins[n].program = voting().to_owned();
        holds((&network.urls()[n], &genesis), &admins[n], &files[n], &imported, BALLOTS, &noted[n]);
        all.note_all(acknowledged(&admins[n])).unwrap();
    }
    // An old session stays valid, and ballots sealed by either version are decrypted together.
    carol.program = voting().to_owned();
    carol.json(&["vote", SEALED, "--choice", "Yes"]);
    assert_eq!(finished(&person(&network, 0, "admin"), SEALED), 3);
    alice.json(&["vote", "Board election", "--choice", "1"]);
    alice.json(&["receipt", "verify"]);

    let summary = judged(&mut network, &all);
    println!("{} blocks with {} entries on four disks; {} receipts hold", summary.height, summary.entries, summary.acknowledged);
    assert_eq!(summary.acknowledged, 2 * BALLOTS);
}
