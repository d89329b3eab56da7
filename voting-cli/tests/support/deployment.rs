//! Helpers for tests against a deployed network.

use std::path::Path;

use serde_json::Value;
use voting_cluster::testing::Deployment;
use voting_cluster::testing::history::{Notes, Summary, check};
use voting_cluster::testing::http::get;
use voting_core::PartitionId;

use super::Person;

/// The program under test.
pub(crate) fn voting() -> &'static Path {
    Path::new(env!("CARGO_BIN_EXE_voting"))
}

/// Returns a user of the demonstration who is signed in at a gateway.
pub(crate) fn person(network: &Deployment, gateway: usize, name: &str) -> Person {
    Person::of_demo(&network.urls()[gateway], name)
}

/// Returns the id of the demonstration's election of an evening.
pub(crate) fn evening(person: &Person) -> String {
    let elections = person.json(&["elections", "list"]);
    let named = |item: &&Value| item["title"].as_str().is_some_and(|title| title.starts_with("Evening"));
    elections.as_array().unwrap().iter().find(named).unwrap()["id"].as_str().unwrap().to_owned()
}

/// Fetches all events of an election, switching gateways after each page.
pub(crate) fn events(urls: &[String], election: &str) -> Vec<Value> {
    let (mut all, mut after) = (Vec::new(), None::<String>);
    for url in urls.iter().cycle() {
        let after_this = after.as_ref().map_or(String::new(), |after| format!("&after={after}"));
        let answer = get(url, &format!("/elections/{election}/events?limit=97{after_this}")).expect("the gateway answers");
        let page = answer.json();
        let events = page["events"].as_array().unwrap_or_else(|| panic!("{answer:?}"));
        let next = page["next"].as_str().map(str::to_owned);
        if events.is_empty() && next == after {
            break;
        }
        all.extend(events.iter().cloned());
        after = next;
    }
    all
}

/// Stops the authorities, and asserts that their ledgers agree and contain every acknowledged ballot.
pub(crate) fn judged(network: &mut Deployment, noted: &Notes) -> Summary {
    let summary = network.records().and_then(|records| check(network.genesis(), PartitionId(0), &records, noted));
    summary.unwrap_or_else(|violation| panic!("{violation}\n{}", network.logs()))
}
