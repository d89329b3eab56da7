//! What the store has lost, and its repair.

use voting_api::{CheckedData, OutdatedList, RepairRequest, RepairRequests};

use super::{Election, Office, VoterList};
use crate::error::Result;

impl Office {
    /// Lists what may be outdated because the store has lost recent changes, and what to do about it.
    pub async fn outdated(&self) -> Result<OutdatedList> {
        self.client.get_private("/network/outdated").await
    }

    /// Confirms that something outdated has been checked and put right. Returns what is still outdated.
    pub async fn confirm_checked(&self, checked: &CheckedData) -> Result<OutdatedList> {
        self.client.post("/network/outdated/checked", checked).await
    }
}

impl Election {
    /// Gives the complete list for an outdated roll. After the announcement, another organiser must agree, and the reason is public.
    pub async fn request_repair(&self, list: impl Into<VoterList>, reason: &str) -> Result<RepairRequest> {
        self.upload("/roll/repairs", list.into(), Some(reason)).await
    }

    /// Lists the requests to repair the roll.
    pub async fn repair_requests(&self) -> Result<RepairRequests> {
        self.client().get_private(self.path("/roll/repairs")).await
    }

    /// Agrees to another organiser's request, which repairs the roll.
    pub async fn agree_to_repair(&self, request: u32) -> Result<RepairRequest> {
        self.client().act(self.path(&format!("/roll/repairs/{request}/agree"))).await
    }

    /// Declines a request to repair the roll, or takes back your own.
    pub async fn decline_repair(&self, request: u32) -> Result<RepairRequest> {
        self.client().act(self.path(&format!("/roll/repairs/{request}/decline"))).await
    }
}
