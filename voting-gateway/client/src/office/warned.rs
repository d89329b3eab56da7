//! The steps of the door and the office, with the warnings about proxies that follow from them.

use http::Method;
use serde::{Deserialize, Serialize};
use voting_api::{DoorRequest, MeetingMember, NewProxy, ProxyNotes, ProxyWarning};

use super::{Election, Meeting};
use crate::error::Result;

/// A member, with the warnings about their own proxy and about those that they hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WarnedMember {
    /// The member.
    #[serde(flatten)]
    pub member: MeetingMember,
    /// The proxies under which nobody may vote.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<ProxyWarning>,
}

impl Meeting {
    /// Like [`Self::check_in`], with the warnings.
    pub async fn check_in_warned(&self, label: &str) -> Result<WarnedMember> {
        self.at_the_door("check-in", label).await
    }

    /// Like [`Self::check_out`], with the warnings.
    pub async fn check_out_warned(&self, label: &str) -> Result<WarnedMember> {
        self.at_the_door("check-out", label).await
    }

    async fn at_the_door(&self, route: &str, label: &str) -> Result<WarnedMember> {
        let request = DoorRequest { label: Some(label.to_owned()), code: None };
        self.roll().client().post(&format!("/meetings/{}/{route}", self.id()), &request).await
    }
}

impl Election {
    /// Like [`Self::record_proxy`], with the warnings.
    pub async fn record_proxy_warned(&self, member: &str, holder: Option<&str>) -> Result<WarnedMember> {
        // A revocation says `null`, which `Request::json` would leave out.
        let body = serde_json::json!(NewProxy { member: member.to_owned(), holder: holder.map(str::to_owned) }).to_string();
        self.client().request(Method::POST, self.path("/proxies")).bytes("application/json", body).fetch().await
    }

    /// Lists all proxies under which nobody may vote.
    pub async fn proxy_warnings(&self) -> Result<Vec<ProxyWarning>> {
        Ok(self.client().get_private::<ProxyNotes>(self.path("/proxies")).await?.warnings)
    }
}
