//! An open election whose invitations go through a real mail server.

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use voting_gateway::mail::{MailAccountSettings, Post, SmtpSettings};
use voting_gateway::testing::smtp::{MailServer, ReceivedMail};

use super::{Gateway, PATIENCE, roomy};

pub(crate) const PUBLIC_URL: &str = "https://vote.example.org";

/// Returns a configuration for this server, without a rate limit.
pub(crate) fn post(server: &MailServer, account: &MailAccountSettings, retry_after: Duration) -> Post {
    let settings = SmtpSettings { per_minute: 60_000, ..server.settings() };
    let mut post = Post::by_account(&settings, account, PUBLIC_URL.to_owned()).unwrap();
    post.retry_after = retry_after;
    post
}

/// Returns a configuration for this server that soon tries a mail again.
pub(crate) fn prompt_post(server: &MailServer) -> Post {
    post(server, &MailAccountSettings::default(), Duration::from_millis(50))
}

/// Starts a gateway that sends mail through this server, and returns it with the administrator's access token.
pub(crate) async fn posting(server: &MailServer) -> (Gateway, String) {
    let gateway = Gateway::with_post(roomy(), prompt_post(server), |_| {}).await;
    let admin = gateway.login("admin").await;
    (gateway, admin)
}

/// Waits until the server has taken at least so many mails, and returns them.
pub(crate) async fn received(server: &MailServer, count: usize) -> Vec<ReceivedMail> {
    until("the mails arrive", async || Some(server.taken()).filter(|mails| mails.len() >= count)).await
}

pub(crate) fn members(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("member-{number}@example.org")).collect()
}

/// Polls until `look` finds something.
pub(crate) async fn until<T>(what: &str, look: impl AsyncFn() -> Option<T>) -> T {
    let found = async {
        loop {
            match look().await {
                Some(found) => return found,
                None => tokio::time::sleep(Duration::from_millis(20)).await,
            }
        }
    };
    tokio::time::timeout(PATIENCE, found).await.expect(what)
}

/// Polls until a condition holds.
pub(crate) async fn eventually(what: &str, holds: impl AsyncFn() -> bool) {
    until(what, async || holds().await.then_some(())).await;
}

/// Fills in a file of `tests/bounces` as the answer to `mail`.
pub(crate) fn answer(file: &str, mail: &ReceivedMail) -> String {
    let template = std::fs::read_to_string(format!("{}/tests/bounces/{file}.eml", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let headers = mail.data.split("\r\n\r\n").next().unwrap();
    let id = headers.split("Message-ID:").nth(1).and_then(|rest| rest.split_whitespace().next()).unwrap();
    let template = template.replace('\n', "\r\n").replace("{TO}", &mail.to).replace("{ID}", id);
    template.replace("{HEADERS}", headers).replace("{MAIL}", &mail.data)
}

pub(crate) struct Club {
    pub(crate) gateway: Gateway,
    pub(crate) admin: String,
    /// The path of the election.
    pub(crate) election: String,
}

impl Club {
    pub(crate) async fn open(post: Post, addresses: &[String]) -> Self {
        let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
        let admin = gateway.login("admin").await;
        let election = format!("/elections/{}", gateway.draft(&admin, |_| {}).await);
        let club = Self { gateway, admin, election };
        let voters: Vec<_> = addresses.iter().map(|email| json!({"email": email})).collect();
        for (path, body) in [("voters", json!({"voters": voters})), ("publish", json!({})), ("open", json!({}))] {
            club.post(&format!("{}/{path}", club.election), body).await;
        }
        club
    }

    pub(crate) async fn ask(&self, method: reqwest::Method, path: &str, body: Option<Value>) -> Value {
        self.gateway.ok(method, path, &self.admin, body.unwrap_or_default()).await
    }

    pub(crate) async fn get(&self, path: &str) -> Value {
        self.ask(reqwest::Method::GET, path, None).await
    }

    pub(crate) async fn post(&self, path: &str, body: Value) -> Value {
        self.ask(reqwest::Method::POST, path, Some(body)).await
    }

    /// Starts a mailing, and returns its path.
    pub(crate) async fn send(&self, kind: &str) -> String {
        let mailings = format!("{}/mailings", self.election);
        format!("{mailings}/{}", self.post(&mailings, json!({"kind": kind})).await["number"])
    }

    /// Waits for the end of a mailing, and returns its counts.
    pub(crate) async fn done(&self, mailing: &str) -> Value {
        let look = async || Some(self.get(mailing).await["mailing"].clone()).filter(|mailing| mailing["state"] == "done");
        until("the mailing ends", look).await["counts"].clone()
    }

    /// Waits for a pause, and returns it.
    pub(crate) async fn paused(&self) -> Value {
        until("a pause", async || self.get("/mail/status").await.get("pause").cloned()).await
    }

    pub(crate) async fn unreached(&self) -> Vec<String> {
        let voters = self.get(&format!("{}/mailings", self.election)).await["unreached_voters"].clone();
        voters.as_array().unwrap().iter().map(|voter| voter["email"].as_str().unwrap().to_owned()).collect()
    }

    /// Hands in a message, and returns the number of voters that it has put out of reach.
    pub(crate) async fn bounce(&self, message: &str) -> u64 {
        self.post("/bounces", json!({"message": STANDARD.encode(message)})).await["voters"].as_u64().unwrap()
    }
}
