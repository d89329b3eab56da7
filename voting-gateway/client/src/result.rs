//! A result together with its accounts, as a gateway reports it. Nothing here is verified.

use std::ops::Deref;

use serde::{Deserialize, Serialize};
use voting_api::{ResultAccount, ResultAccounts, RollUnits, UnopenedNotes};

use crate::client::Client;
use crate::election::{ShownElection, ShownResult};
use crate::error::Result;

/// Everything in the JSON of a result. It dereferences to the result.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct AccountedResult {
    #[serde(flatten)]
    result: ShownResult,
    #[serde(flatten)]
    unopened: UnopenedNotes,
    #[serde(flatten)]
    units: RollUnits,
    #[serde(flatten)]
    accounts: ResultAccounts,
}

impl AccountedResult {
    /// What each contest decided, and why.
    #[must_use]
    pub fn accounts(&self) -> &[ResultAccount] {
        &self.accounts.accounts
    }

    /// What the weights of the roll stand for.
    #[must_use]
    pub const fn units(&self) -> RollUnits {
        self.units
    }
}

impl Deref for AccountedResult {
    type Target = ShownResult;

    fn deref(&self) -> &ShownResult {
        &self.result
    }
}

impl Client {
    /// Like [`Self::reported_result`], with the account of each contest. If the gateway sends none that this version can read, they
    /// are worked out from its figures.
    pub async fn accounted_result(&self, shown: &ShownElection) -> Result<AccountedResult> {
        let id = shown.election.id;
        let mut reported: AccountedResult = self.get(&format!("/elections/{id}/results")).await?;
        if reported.accounts().is_empty() {
            let is_mixed = shown.election.definition.as_ref().is_some_and(|definition| definition.is_mixed());
            let mixes = if is_mixed { self.secrecy(id).await?.mixes } else { Vec::new() };
            let (rules, ShownResult { result, notes }) = (shown.rules()?, &reported.result);
            let (election, scale) = ((rules.as_slice(), &shown.notes), reported.units.scale());
            reported.accounts = ResultAccount::of_reported(election, (result, notes), &reported.unopened, &mixes, scale).into();
        }
        Ok(reported)
    }
}
