//! Erasing personal data, holds, the retention period, and one member's data.

use http::Method;
use serde::{Deserialize, Serialize};
use voting_api::{ErasureNotes, ErasureStatus, MemberErased, MemberExport, MemberLookup, NewHold, Retention};

use super::{Election, Members, Office};
use crate::error::Result;

/// The outcome of an erasure, with its notes. It has the JSON of the API.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Erased<T> {
    /// What was erased, and what remains on the server.
    #[serde(flatten)]
    pub outcome: T,
    /// What remains elsewhere.
    #[serde(flatten)]
    pub notes: ErasureNotes,
}

impl Election {
    /// Returns whether the personal data is erased. Those who run the election also get its hold and its report.
    pub async fn erasure(&self) -> Result<ErasureStatus> {
        self.client().get(&self.path("/erasure")).await
    }

    /// Erases the personal data of a finished election or meeting, for good. The result and the bundle stay.
    pub async fn erase(&self) -> Result<ErasureStatus> {
        Ok(self.erase_with_notes().await?.outcome)
    }

    /// Like [`Self::erase`], and names the old copies of the server that may still hold the data.
    pub async fn erase_with_notes(&self) -> Result<Erased<ErasureStatus>> {
        self.client().request(Method::POST, self.path("/erasure")).patient().fetch().await
    }

    /// Keeps the personal data from being erased, until an administrator lifts the hold.
    pub async fn hold(&self, reason: impl Into<String>) -> Result<ErasureStatus> {
        self.client().put(&self.path("/erasure/hold"), &NewHold { reason: reason.into() }).await
    }

    /// Lifts the hold. Only administrators may.
    pub async fn lift_hold(&self) -> Result<ErasureStatus> {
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
    pub async fn export(&self, member: impl Into<String>) -> Result<MemberExport> {
        self.client.request(Method::POST, "/members/export").json(&MemberLookup { member: member.into() }).patient().fetch().await
    }

    /// Erases the member with this number or address from the list. Rolls keep their copies.
    pub async fn erase(&self, member: impl Into<String>) -> Result<MemberErased> {
        Ok(self.erase_with_notes(member).await?.outcome)
    }

    /// Like [`Self::erase`], and names the old copies of the server that may still hold the member.
    pub async fn erase_with_notes(&self, member: impl Into<String>) -> Result<Erased<MemberErased>> {
        self.client.request(Method::POST, "/members/erase").json(&MemberLookup { member: member.into() }).patient().fetch().await
    }
}
