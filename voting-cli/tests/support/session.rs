//! Somebody who is signed in at the HTTP API.

use serde_json::{Value, json};
use voting_cluster::testing::http::{Answer, request};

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

    pub(crate) fn ask(&self, line: &str) -> Value {
        self.send(line, "")
    }
}
