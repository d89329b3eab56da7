//! Stands in for the web application in a build without the feature `web`.

use poem::handler;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use crate::state::GatewayState;

#[derive(Clone)]
pub(crate) struct Index;

impl Index {
    pub(crate) const fn of(_state: &GatewayState) -> Self {
        Self
    }
}

#[handler]
pub(crate) fn page() -> Problem {
    Problem::new(Code::NoSuchRoute, "this gateway was built without the feature `web`, so it has only its API; see /docs")
}

pub(crate) use {page as file, page as manual_file};
