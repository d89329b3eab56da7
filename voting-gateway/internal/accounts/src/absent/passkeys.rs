//! Stands in for passkeys in a build without the feature `passkeys`.
//!
//! A passkey that another gateway has stored stays, and its account still needs a second factor.

use serde_json::Value;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use crate::accounts::{Account, Passkey};
use crate::auth::Auth;

pub struct Challenge {
    pub ticket: String,
    pub options: Value,
}

impl Auth {
    pub const fn passkey_origin(&self) -> Option<String> {
        None
    }

    pub fn begin_passkey(&self, _: &Account) -> Result<Challenge, Problem> {
        Err(not_built())
    }

    pub async fn finish_passkey(&self, _: &Account, _ticket: &str, _: &Value) -> Result<Passkey, Problem> {
        Err(not_built())
    }

    pub fn challenge_passkey(&self, _: Option<&Account>) -> Result<Challenge, Problem> {
        Err(not_built())
    }

    pub async fn verify_passkey(&self, _: Option<&Account>, _ticket: &str, _: &Value) -> Result<Account, Problem> {
        Err(not_built())
    }
}

fn not_built() -> Problem {
    Problem::new(Code::NoPasskeys, "this gateway was built without the feature `passkeys`")
}
