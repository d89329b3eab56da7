//! Who has come to an election's nominations.

use voting_api::NewNomination;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_gateway_base::secrets::constant_time_eq;
use voting_gateway_rolls::roll::{NomineePass, Rolls, Voter};

use super::storage;

/// A caller's part in an election. An organiser may be a member too.
#[derive(Debug, Clone, Default)]
pub struct Visitor {
    pub runs_it: bool,
    pub member: Option<Voter>,
    /// The number of the nomination whose link they have, as a nominee who is no member.
    pub nominee: Option<u32>,
}

impl Visitor {
    /// Whether they make a nomination as the office, and not in their own name.
    pub const fn records(&self, new: &NewNomination) -> bool {
        new.proposer.is_some() || new.label.is_some() || (self.runs_it && self.member.is_none())
    }
}

/// Returns the number of the nomination that a bearer token is the pass of.
pub async fn nominee_with(store: &dyn Store, rolls: &Rolls, election: ElectionId, token: &str) -> Result<Option<u32>, StoreError> {
    let Some(number) = NomineePass::number_in(token) else { return Ok(None) };
    let Some(nomination) = storage::nomination(store, election, number).await? else { return Ok(None) };
    let Some(secret) = rolls.keyring().load(election).await? else { return Ok(None) };
    let is_outsider = nomination.nominee.is_some_and(|nominee| nominee.label.is_none());
    let expected = NomineePass { number, salt: nomination.salt }.token(&secret);
    Ok((is_outsider && constant_time_eq(expected.as_bytes(), token.as_bytes())).then_some(number))
}
