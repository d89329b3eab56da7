//! A meeting that its chair runs over HTTP.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::Client;
use voting_client::office::Meeting;
use voting_core::ballot::Selection;
use voting_core::crypto::HashRng;

use crate::minutes::pdf_text;
use crate::support::site::text;
use crate::support::{Gateway, expect_status, key_of, marks};

pub(crate) const MEMBERS: [&str; 3] = ["alice", "bob", "carol"];

pub(crate) struct Hall {
    pub(crate) gateway: Gateway,
    /// The chair's access token.
    pub(crate) chair: String,
    pub(crate) id: String,
    /// Each has the key with their index.
    pub(super) members: &'static [&'static str],
}

#[track_caller]
pub(super) fn ok((status, body): (u16, Value)) -> Value {
    assert!(matches!(status, 200 | 201 | 204), "{status}: {body}");
    body
}

pub(crate) fn id_of(model: &Value) -> String {
    text(&model["id"])
}

impl Hall {
    pub(crate) async fn draft(gateway: Gateway, chair: String, members: &'static [&'static str], mut new: Value) -> Self {
        new["title"] = "Annual meeting".into();
        let id = id_of(&ok(gateway.post("/meetings", Some(&chair), new).await));
        let voters: Value = members.iter().map(|name| json!({"email": format!("{name}@example.com"), "name": name})).collect();
        ok(gateway.post(&format!("/elections/{id}/voters"), Some(&chair), json!({"voters": voters})).await);
        Self { gateway, chair, id, members }
    }

    pub(crate) fn client(&self) -> Client {
        self.gateway.client().with_token(&self.chair)
    }

    pub(crate) fn meeting(&self) -> Meeting {
        self.client().office().meeting(self.id.parse().unwrap())
    }

    /// Sends a request that must succeed. `ID` in its path stands for the meeting.
    pub(crate) async fn request(&self, method: Method, path: &str, body: Value) -> Value {
        self.gateway.ok(method, &path.replace("ID", &self.id), &self.chair, body).await
    }

    pub(crate) async fn try_post(&self, route: &str, body: Value) -> (u16, Value) {
        self.gateway.post(&format!("/meetings/{}/{route}", self.id), Some(&self.chair), body).await
    }

    pub(crate) async fn post(&self, route: &str, body: Value) -> Value {
        ok(self.try_post(route, body).await)
    }

    pub(crate) async fn step(&self, route: &str) -> Value {
        self.post(route, json!({})).await
    }

    pub(crate) async fn certify_all(&self) {
        for (number, name) in (0..).zip(self.members) {
            self.gateway.certify(&self.id, &self.gateway.login(name).await, &key_of(number)).await;
        }
    }

    pub(crate) async fn check_in(&self, name: &str) {
        self.post("check-in", json!({"label": format!("{name}@example.com")})).await;
    }

    /// Begins a sitting, to which these members come.
    pub(crate) async fn open_with(&self, present: &[&str]) {
        self.step("open").await;
        for name in present {
            self.check_in(name).await;
        }
    }

    /// Creates a vote, and returns its id.
    pub(crate) async fn ask(&self, vote: Value) -> String {
        id_of(&self.post("votes", vote).await)
    }

    pub(crate) async fn cast(&self, vote: &str, member: u64, option: u16) {
        self.cast_selections(vote, member, marks(&[option])).await;
    }

    pub(crate) async fn cast_selections(&self, vote: &str, member: u64, selections: Vec<Selection>) {
        let key = key_of(member);
        let ballot = match self.gateway.election(vote).sealer() {
            Some(sealer) => sealer.seal(key.public(), 1, &selections, &mut HashRng::new(&member.to_le_bytes())).unwrap().cast(&key),
            None => self.gateway.ballot(vote, &key, 1, selections).await,
        };
        expect_status(201, self.gateway.cast(vote, &ballot).await);
    }

    /// Calls a vote, has the first members choose these options, and closes it. Returns the id of the vote that was held.
    pub(crate) async fn hold(&self, vote: &str, options: &[u16]) -> String {
        let vote = id_of(&self.step(&format!("votes/{vote}/open")).await);
        for (member, option) in (0..).zip(options) {
            self.cast(&vote, member, *option).await;
        }
        self.step(&format!("votes/{vote}/close")).await;
        vote
    }

    pub(crate) async fn minutes(&self, token: Option<&str>) -> String {
        pdf_text(&self.gateway, &format!("/elections/{}/minutes.pdf", self.id), token).await
    }
}
