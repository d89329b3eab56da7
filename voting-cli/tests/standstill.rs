//! The doctor reports authorities that respond but finalize nothing.

use serde_json::Value;
use voting_cluster::testing::{Deployment, Part};

use crate::support::Person;
use crate::support::deployment::{person, voting};

fn decides(person: &Person) -> Value {
    person.finding("deciding", &[])
}

#[test]
fn the_doctor_says_since_when_nothing_is_decided_and_when_it_goes_on() {
    let mut network = Deployment::start(voting(), 4, 1);
    let admin = person(&network, 0, "admin");
    assert_eq!(decides(&admin)["ok"], true);

    // Two of four are no quorum.
    let paused = [2, 3].map(Part::Authority);
    paused.iter().for_each(|part| network.pause(*part));
    let create = ["elections", "create", "--title", "Waits", "--open", "--candidate", "Ada"];
    let undecided = admin.run(&create);
    assert!(undecided.stderr.contains("not decided in time"), "{undecided:?}\n{}", network.logs());
    network.until("the doctor to notice", |_| decides(&admin)["ok"] == false);
    let found = decides(&admin);
    assert!(found["detail"].as_str().unwrap().contains("nothing has been decided since 20"), "{found}");
    let config = network.config(Part::Authority(0)).display().to_string();
    admin.run(&["cluster", "status", "--config", &config]).exits(4).on_stderr("authorities are alive, a quorum is 3");
    let absent = admin.finding("authorities", &["--config", &config]);
    assert!(absent["fix"].as_str().unwrap().contains("authority-2, authority-3"), "{absent}");

    paused.iter().for_each(|part| network.resume(*part));
    network.until("the authorities to go on", |_| decides(&admin)["ok"] == true);
    network.until("the election to be there", |_| admin.run(&["elections", "list"]).stdout.contains("Waits"));
}
