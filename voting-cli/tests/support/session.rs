//! Somebody who is signed in at the HTTP API.

use serde_json::{Value, json};
use voting_cluster::clock::SystemClock;
use voting_cluster::testing::http::{Answer, request};
use voting_core::Timestamp;
use voting_core::seams::Clock as _;

use super::eventually;

pub(crate) struct Session {
    pub(crate) url: String,
    bearer: String,
}

impl Session {
    pub(crate) fn of(url: &str, email: &str, password: &str) -> Self {
        let login = json!({"email": email, "password": password}).to_string();
        let session = request(url, "POST /auth/login", &[], &login).unwrap().json();
        Self::with_token(url, session["access_token"].as_str().unwrap())
    }

    pub(crate) fn with_token(url: &str, token: &str) -> Self {
        Self { url: url.to_owned(), bearer: format!("Bearer {token}") }
    }

    pub(crate) fn request(&self, line: &str, body: &str) -> Answer {
        request(&self.url, line, &[("authorization", &self.bearer)], body).unwrap()
    }

    /// Returns the body of the answer, whatever its status.
    pub(crate) fn send(&self, line: &str, body: &str) -> Value {
        self.request(line, body).json()
    }

    /// Returns the body of the answer to a request that must succeed.
    #[track_caller]
    pub(crate) fn fetch(&self, line: &str, body: &str) -> Value {
        let answer = self.request(line, body);
        assert!(answer.status < 300, "{line}: {answer:?}");
        answer.json()
    }

    pub(crate) fn ask(&self, line: &str) -> Value {
        self.send(line, "")
    }

    /// Waits until the continuous copy has everything that has happened, and returns its place.
    pub(crate) fn copied(&self) -> Value {
        let now = SystemClock::new().now();
        let mut status = Value::Null;
        eventually("the copy catches up", || {
            status = self.ask("GET /network/copy");
            status["complete_at"].as_str().is_some_and(|at| at.parse::<Timestamp>().unwrap() > now)
        });
        status["place"].take()
    }
}
