//! Changes after publication. Each takes two organisers: one asks, with a reason that becomes public, and another agrees.

use voting_api::{LateRequest, LateRequests, NewWithdrawal, WithdrawalRequest, WithdrawalRequests, full};

use super::{Election, VoterList};
use crate::error::Result;

impl Election {
    /// Asks to add voters who were forgotten. The response names the rows and columns that were ignored.
    pub async fn request_late_voters_full(&self, list: impl Into<VoterList>, reason: &str) -> Result<full::LateRequest> {
        self.upload("/late-voters", list.into(), Some(reason)).await
    }

    /// Lists the requests to add voters.
    pub async fn late_voters(&self) -> Result<LateRequests> {
        self.late_voters_full().await.map(Into::into)
    }

    /// Like [`Self::late_voters`], with each voter's groups and with what agreeing would risk.
    pub async fn late_voters_full(&self) -> Result<full::LateRequests> {
        self.client().get_private(self.path("/late-voters")).await
    }

    /// Agrees to another organiser's request, which puts its voters on the roll.
    pub async fn agree_to_late_voters(&self, request: u32) -> Result<LateRequest> {
        self.client().act(self.path(&format!("/late-voters/{request}/agree"))).await
    }

    /// Declines a request to add voters, or takes back your own.
    pub async fn decline_late_voters(&self, request: u32) -> Result<LateRequest> {
        self.client().act(self.path(&format!("/late-voters/{request}/decline"))).await
    }

    /// Asks to leave an option out of the count. Questions and options are counted from 0. The people on closed lists are numbered on
    /// from the last list, in the order of the rules' candidates.
    pub async fn request_withdrawal(&self, contest: u16, option: u16, reason: &str) -> Result<WithdrawalRequest> {
        self.request_withdrawal_full(contest, option, reason).await.map(Into::into)
    }

    /// Like [`Self::request_withdrawal`], with what agreeing would risk.
    pub async fn request_withdrawal_full(&self, contest: u16, option: u16, reason: &str) -> Result<full::WithdrawalRequest> {
        self.client().post(&self.path("/withdrawals"), &NewWithdrawal { contest, option, reason: reason.to_owned() }).await
    }

    /// Lists the requests to leave an option out.
    pub async fn withdrawals(&self) -> Result<WithdrawalRequests> {
        self.withdrawals_full().await.map(Into::into)
    }

    /// Like [`Self::withdrawals`], with what agreeing would risk.
    pub async fn withdrawals_full(&self) -> Result<full::WithdrawalRequests> {
        self.client().get_private(self.path("/withdrawals")).await
    }

    /// Agrees to another organiser's request, which leaves its option out for good.
    pub async fn agree_to_withdrawal(&self, request: u32) -> Result<WithdrawalRequest> {
        self.client().act(self.path(&format!("/withdrawals/{request}/agree"))).await
    }

    /// Declines a request to leave an option out, or takes back your own.
    pub async fn decline_withdrawal(&self, request: u32) -> Result<WithdrawalRequest> {
        self.client().act(self.path(&format!("/withdrawals/{request}/decline"))).await
    }
}
