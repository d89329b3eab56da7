//! Helpers for tests against a deployed network.

use std::path::Path;

use voting_cluster::testing::Deployment;
use voting_cluster::testing::history::{Notes, Summary, check};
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

/// Stops the authorities, and asserts that their ledgers agree and contain every acknowledged ballot.
pub(crate) fn judged(network: &mut Deployment, noted: &Notes) -> Summary {
    let summary = network.records().and_then(|records| check(network.genesis(), PartitionId(0), &records, noted));
    summary.unwrap_or_else(|violation| panic!("{violation}\n{}", network.logs()))
}
