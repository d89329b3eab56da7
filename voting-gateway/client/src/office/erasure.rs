//! Erasing personal data, holds, the retention period, and one member's data.

use http::Method;
use voting_api::full::{ErasureStatus, MemberErased, MemberExport};
use voting_api::{MemberLookup, NewHold, Retention};

use super::{Election, Members, Office};
use crate::error::Result;

impl Election {
    /// Returns whether the personal data is erased. Those who run the election also get its hold and its report.
    pub async fn erasure_full(&self) -> Result<ErasureStatus> {
        self.client().get(&self.path("/erasure")).await
    }

    /// Erases the personal data of a finished election or meeting, for good. The result and the bundle stay.
    pub async fn erase_full(&self) -> Result<ErasureStatus> {
        self.client().request(Method::POST, self.path("/erasure")).patient().fetch().await
    }

    /// Keeps the personal data from being erased, until an administrator lifts the hold.
    pub async fn hold_full(&self, reason: impl Into<String>) -> Result<ErasureStatus> {
        self.client().put(&self.path("/erasure/hold"), &NewHold { reason: reason.into() }).await
    }

    /// Lifts the hold. Only administrators may.
    pub async fn lift_hold_full(&self) -> Result<ErasureStatus> {
        self.client().request(Method::DELETE, self.path("/erasure/hold")).fetch().await
    }
}

impl Office {
    /// Returns after how many days finished elections are erased, if at all.
    pub async fn retention(&self) -> Result<Retention> {
        self.client().get_private("/retention").await
    }

    /// Sets the retention period, or turns it off. It erases nothing in the first 24 hours.
    pub async fn set_retention(&self, days: Option<u32>) -> Result<Retention> {
        self.client().put("/retention", &Retention { days }).await
    }
}

impl Members {
    /// Returns what the server stores about the member with this number or address.
    pub async fn export_full(&self, member: impl Into<String>) -> Result<MemberExport> {
        self.client.request(Method::POST, "/members/export").json(&MemberLookup { member: member.into() }).patient().fetch().await
    }

    /// Erases the member with this number or address from the list. Rolls keep their copies.
    pub async fn erase_full(&self, member: impl Into<String>) -> Result<MemberErased> {
        self.client.request(Method::POST, "/members/erase").json(&MemberLookup { member: member.into() }).patient().fetch().await
    }
}
