//! What a partner publishes at its own address, from its own history.

use http::Method;
use serde::Serialize;
use serde::de::DeserializeOwned;
use voting_api::{
    GuardCode, GuardedBallot, GuardedElection, MemberNotice, MemberObjection, PASS_FRAGMENT, ScrutinyApproval, ScrutinyList,
};
use voting_core::{Digest, ElectionId};

use crate::audit::{VerifiedElection, audit_download};
use crate::client::{Client, Download};
use crate::election::ShownElection;
use crate::error::Result;

/// A handle on another organisation's election or meeting, at the server that guards it.
///
/// If it is for members only, the client needs the [pass](GuardedLink::pass) of the partner's page, or to be an administrator's.
#[derive(Debug, Clone)]
pub struct Guarded {
    client: Client,
    id: ElectionId,
}

/// The address of a partner's page: `https://HOST/app/guarded/ELECTION`. It has no `Debug`, because it may hold a secret.
#[derive(Clone)]
#[non_exhaustive]
pub struct GuardedLink {
    /// The partner's address.
    pub server: String,
    /// The election or meeting.
    pub election: ElectionId,
    /// For [`Client::with_pass`], if the election is for members only.
    pub pass: Option<String>,
}

impl Client {
    /// Returns the handle of an election or a meeting that this client's server guards. It asks the server nothing yet.
    #[must_use]
    pub fn guarded(&self, id: ElectionId) -> Guarded {
        Guarded { client: self.clone(), id }
    }
}

impl Guarded {
    /// The id of the election or meeting.
    #[must_use]
    pub const fn id(&self) -> ElectionId {
        self.id
    }

    /// Fetches the partner's page: its recount, its alarms, and the number of objections.
    pub async fn show(&self) -> Result<GuardedElection> {
        self.client.get(&self.path("")).await
    }

    /// Fetches the rules of the election, or of one of the meeting's votes, as the partner has verified them.
    pub async fn rules(&self, election: ElectionId) -> Result<ShownElection> {
        self.client.get(&self.path(&format!("/elections/{election}"))).await
    }

    /// Looks for a ballot in the partner's history, by its code or its hash.
    pub async fn ballot(&self, ballot: &str) -> Result<GuardedBallot> {
        self.client.discreet(Method::GET, self.path(&format!("/ballots/{ballot}"))).fetch().await
    }

    /// Starts downloading the partner's copy of the bundle. Nothing is verified.
    pub async fn export(&self) -> Result<Download> {
        self.client.request(Method::GET, self.path("/bundle")).download().await
    }

    /// Downloads the partner's copy of the bundle, and verifies it as [`Client::audit`] does. `genesis` is the digest of the
    /// server that runs the election, not the partner's.
    pub async fn audit(&self, genesis: Digest) -> Result<VerifiedElection> {
        audit_download(self.export().await?, genesis, self.id).await
    }

    /// Fetches what is recorded in a member's name. `code` is what follows the `#` in the link that the partner mailed them.
    pub async fn notice(&self, code: &str) -> Result<MemberNotice> {
        self.send(Method::POST, "/notice", &guard_code(code)).await
    }

    /// Says "That was not me" for the member with this code, or withdraws that. No objection removes a ballot.
    pub async fn set_objection(&self, code: &str, objects: bool) -> Result<MemberNotice> {
        let mut objection = MemberObjection::default();
        (objection.code, objection.objects) = (code.to_owned(), objects);
        self.send(Method::PUT, "/objection", &objection).await
    }

    /// Fetches the members' addresses and objections. `code` is what follows the `#` in the scrutineer's link.
    pub async fn scrutiny(&self, code: &str) -> Result<ScrutinyList> {
        self.send(Method::POST, "/list", &guard_code(code)).await
    }

    /// Approves the list with this [version](ScrutinyList::version), so that the partner begins to tell its members.
    pub async fn approve(&self, code: &str, version: &str) -> Result<ScrutinyList> {
        let mut approval = ScrutinyApproval::default();
        (approval.code, approval.version) = (code.to_owned(), version.to_owned());
        self.send(Method::POST, "/list/approval", &approval).await
    }

    /// The code in the body is the request's only authority.
    async fn send<T: DeserializeOwned>(&self, method: Method, route: &str, body: &(impl Serialize + Sync)) -> Result<T> {
        self.client.anonymous(method, self.path(route)).json(body).fetch().await
    }

    fn path(&self, below: &str) -> String {
        format!("/guarded/{}{below}", self.id)
    }
}

impl GuardedLink {
    /// Parses the address of a partner's page, or of one below it. Returns `None` if the text is something else.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let pass = text.split_once(PASS_FRAGMENT).map(|(_, pass)| pass.to_owned());
        let (server, page) = text.split(['#', '?']).next()?.rsplit_once("/app/guarded/")?;
        let election = page.split('/').next()?.parse().ok()?;
        server.contains("://").then(|| Self { server: server.to_owned(), election, pass })
    }
}

fn guard_code(code: &str) -> GuardCode {
    let mut body = GuardCode::default();
    code.clone_into(&mut body.code);
    body
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use voting_api::PartnerName;

    use super::*;

    #[test]
    fn only_a_pass_is_taken_from_a_fragment() {
        let page = PartnerName::new("Riverside", "https://a.b").page(ElectionId([7; 16]));
        assert_eq!(GuardedLink::parse(&format!("{page}/notice#secret")).unwrap().pass, None);
        for other in ["Board", "https://a.b/app/guarded/", &page.replace("guarded", "elections"), &page.replace("https://", "")] {
            assert!(GuardedLink::parse(other).is_none(), "{other}");
        }
    }

    proptest! {
        #[test]
        fn any_page_is_read_back(url in "https://[a-z.]{1,20}(/[a-z]{1,5})?", id: [u8; 16], pass in "([0-9a-f]{8})?") {
            let pass = Some(pass).filter(|pass| !pass.is_empty());
            let fragment = pass.as_ref().map(|pass| format!("{PASS_FRAGMENT}{pass}")).unwrap_or_default();
            let link = GuardedLink::parse(&(PartnerName::new("Riverside", &url).page(ElectionId(id)) + &fragment)).unwrap();
            prop_assert_eq!((link.server, link.election, link.pass), (url, ElectionId(id), pass));
        }
    }
}
