//! Test support: fuzz targets, a mail server, and input for generated files.

pub mod fuzz;
pub mod smtp;

/// Returns the API's names for the fields that a column of a voter list can hold.
#[must_use]
pub fn voter_list_fields() -> Vec<&'static str> {
    voting_gateway_lists::columns::Field::names()
}

/// Returns what a gateway serves as `/openapi.json`, without a request that its metrics and limits would count.
#[must_use]
pub fn description(_state: &crate::GatewayState) -> String {
    crate::router::description().to_owned()
}
