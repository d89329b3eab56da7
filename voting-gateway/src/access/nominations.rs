//! Admits members and nominees to nominations, which are the only part of a draft that they may see.

use std::collections::BTreeSet;
use std::sync::Arc;

use poem::http::HeaderMap;
use voting_api::NOMINEE_PREFIX;
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::visibility::{is_visible, unknown_election};
use voting_gateway_nominations::nominations::{Visitor, nominee_with, storage};

use super::authenticate::bearer_token;
use super::boxed;
use super::links::is_callable_draft;
use super::service::Access;

impl Access {
    /// Returns the drafts whose access codes work already, because they have a call: all of them, or `only` this one.
    pub(super) async fn called_drafts(&self, only: Option<ElectionId>) -> Result<BTreeSet<ElectionId>, StoreError> {
        let mut called = storage::called(self.store.as_ref(), only).await?;
        called.retain(|id| self.ledgers.chains().election(*id).is_some_and(|election| is_callable_draft(&election)));
        Ok(called)
    }

    /// Returns the election that a voting link names, if its codes work.
    pub(crate) async fn linked_election(&self, id: &str) -> Result<Arc<ElectionState>, Problem> {
        let election = self.ledgers.election(id, true)?;
        let takes_codes = is_visible(&election, false) || !self.called_drafts(Some(election.id())).await?.is_empty();
        if takes_codes { Ok(election) } else { Err(unknown_election(id)) }
    }

    /// Returns the number of the nomination whose pass a request has.
    pub(crate) async fn nominee(&self, headers: &HeaderMap, election: ElectionId) -> Result<Option<u32>, StoreError> {
        match bearer_token(headers) {
            Some(token) => nominee_with(self.store.as_ref(), &self.rolls, election, token).await,
            None => Ok(None),
        }
    }

    /// Requires that the caller runs the election, is on its roll, or has a nominee's pass.
    #[boxed]
    pub(crate) async fn visitor(&self, headers: &HeaderMap, id: &str) -> Result<(Arc<ElectionState>, Visitor), Problem> {
        self.admit_visitor(headers, id, false).await
    }

    /// Like [`Self::visitor`], for a change. A provider's person can match two voters, and must not act as both.
    #[boxed]
    pub(crate) async fn acting_visitor(&self, headers: &HeaderMap, id: &str) -> Result<(Arc<ElectionState>, Visitor), Problem> {
        self.admit_visitor(headers, id, true).await
    }

    async fn admit_visitor(&self, headers: &HeaderMap, id: &str, binds: bool) -> Result<(Arc<ElectionState>, Visitor), Problem> {
        if bearer_token(headers).is_some_and(|token| token.starts_with(NOMINEE_PREFIX)) {
            let election = self.ledgers.election(id, true)?;
            let number = self.nominee(headers, election.id()).await?.ok_or_else(|| unknown_election(id))?;
            return Ok((election, Visitor { nominee: Some(number), ..Visitor::default() }));
        }
        let caller = self.signed_in(headers).await?;
        let election = self.ledgers.election(id, true)?;
        let runs_it = self.runs(&caller, election.id()).await?;
        if !runs_it && let Err(unknown) = self.linked_election(id).await {
            self.check_not_outdated(&caller, election.id()).await?;
            return Err(unknown);
        }
        let (mut account, mut member) = (caller.account.clone(), None);
        self.identify(&mut account, &election).await?;
        // A program works for the office, and is not the member who made its token.
        if let Some(label) = account.label_in(election.id()).filter(|_| !caller.is_program()) {
            member = self.rolls.voter(election.id(), label).await?;
        }
        match &member {
            Some(voter) if binds => {
                self.rolls.check_entry(election.id(), &voter.label).await?;
                self.bind_label(&account, election.id(), &voter.label).await?;
            }
            None if !runs_it => {
                self.check_not_outdated(&caller, election.id()).await?;
                return Err(if is_visible(&election, false) { Code::NotOnRoll.into() } else { unknown_election(id) });
            }
            _ => {}
        }
        Ok((election, Visitor { runs_it, member, nominee: None }))
    }
}
