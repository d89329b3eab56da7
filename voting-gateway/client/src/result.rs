//! A result together with its accounts, as a gateway reports it. Nothing here is verified.

use voting_api::full::ElectionResult;
use voting_api::{ParsedElection, ResultAccount};

use crate::client::Client;
use crate::error::Result;

impl Client {
    /// Like [`Self::reported_result_full`], but if the gateway sends no `accounts` that this version can read, they are worked out
    /// from its figures.
    pub async fn accounted_result(&self, election: &ParsedElection) -> Result<ElectionResult> {
        let mut result = self.reported_result_full(election.id).await?;
        if result.accounts.is_empty() {
            let is_mixed = election.definition.as_ref().is_some_and(|definition| definition.is_mixed());
            let mixes = if is_mixed { self.secrecy_full(election.id).await?.mixes } else { Vec::new() };
            result.accounts = ResultAccount::of_reported(&election.rules()?, &election.full, &result, &mixes);
        }
        Ok(result)
    }
}
