//! Repeating a request: while the gateway is busy, and under an idempotency key after an answer was lost.

use std::time::Duration;

use data_encoding::HEXLOWER;
use http::Method;
use serde_json::Value;

use super::Request;
use crate::client::{Auth, Client, Response};
use crate::error::{Error, Result};
use crate::notice::Notice;
use crate::system::random_seed;

const KEY_HEADER: &str = "idempotency-key";
/// How often a request is repeated.
const RETRIES: u32 = 3;
/// Keeps `Retry-After: 0`, or a proxy that fails at once, from causing a burst.
const WAIT_MIN: Duration = Duration::from_millis(100);
/// A longer `Retry-After` is reported as an error instead of keeping the user waiting.
const WAIT_MAX: Duration = Duration::from_secs(10);

/// How a request and its retries ended.
pub(crate) struct Attempts {
    pub(crate) last: Result<Response>,
    /// Whether an attempt before the last may have taken effect.
    may_have_worked: bool,
}

impl Attempts {
    /// Whether the last attempt was refused with `code`, possibly because an earlier one had worked.
    pub(crate) fn is_refused_retry(&self, code: &str) -> bool {
        self.may_have_worked && self.last.as_ref().is_err_and(|error| error.has_code(code))
    }
}

/// A failure after which another attempt may succeed.
struct Setback {
    wait: Duration,
    /// Whether no answer arrived. Otherwise the gateway was busy.
    is_lost: bool,
    may_have_worked: bool,
}

impl Setback {
    fn of(error: &Error) -> Option<Self> {
        if matches!(error, Error::Lost { .. }) {
            return Some(Self { wait: WAIT_MIN, is_lost: true, may_have_worked: true });
        }
        let problem = error.problem().filter(|problem| problem.is_busy())?;
        let wait = problem.retry_after.filter(|wait| *wait <= WAIT_MAX)?.max(WAIT_MIN);
        Some(Self { wait, is_lost: false, may_have_worked: problem.may_take_effect() })
    }
}

impl Request<'_> {
    /// Sets the idempotency key, if the caller has chosen one.
    pub(crate) fn with_key(self, key: Option<String>) -> Self {
        match key {
            Some(key) => self.header(KEY_HEADER, key),
            None => self,
        }
    }

    /// Like [`Self::send`], for a request that the gateway refuses once it has taken effect.
    pub(crate) async fn attempts(&self) -> Attempts {
        let keyed = match self.with_fresh_key() {
            Ok(keyed) => keyed,
            Err(error) => return Attempts { last: Err(error), may_have_worked: false },
        };
        keyed.as_ref().unwrap_or(self).repeat().await
    }

    async fn repeat(&self) -> Attempts {
        let (mut last, mut may_have_worked) = (self.send_once().await, false);
        for _ in 0..RETRIES {
            let Some(setback) = last.as_ref().err().and_then(Setback::of) else { break };
            let needs_key = setback.is_lost || (setback.may_have_worked && !self.is_repeatable);
            if needs_key && !(self.takes_key() && Box::pin(honours_keys(self.client)).await) {
                break;
            }
            may_have_worked |= setback.may_have_worked;
            if !setback.is_lost {
                self.client.notify(Notice::Busy(setback.wait));
            }
            tokio::time::sleep(setback.wait).await;
            match self.send_once().await {
                // That would say that nothing has changed, although the earlier request may have arrived.
                Err(Error::Unreachable { .. }) if setback.is_lost => break,
                // The earlier error says the same, and why.
                Err(error) if setback.may_have_worked && error.has_code("maybe_done") => break,
                again => last = again,
            }
        }
        Attempts { last, may_have_worked }
    }

    /// Signing in and out takes no key. The few other routes that ignore one are safe to repeat without it.
    fn takes_key(&self) -> bool {
        let is_sign_in = self.path.starts_with("/auth/") || self.path == "/account/password";
        self.method == Method::POST && self.auth == Auth::Required && !is_sign_in
    }

    /// Returns a copy with a random key, if the request takes one and has none.
    fn with_fresh_key(&self) -> Result<Option<Self>> {
        if !self.takes_key() || self.headers.iter().any(|(name, _)| name == KEY_HEADER) {
            return Ok(None);
        }
        let (method, path, headers, body) = (self.method.clone(), self.path.clone(), self.headers.clone(), self.body.clone());
        let seed = random_seed()?;
        Ok(Some(Self { method, path, headers, body, ..*self }.header(KEY_HEADER, HEXLOWER.encode(&seed[..16]))))
    }
}

/// Whether the gateway says that it honours keys. An older one ignores them without a word.
async fn honours_keys(client: &Client) -> bool {
    let Ok(response) = client.anonymous(Method::GET, "/version").send_once().await else { return false };
    let version: Value = response.json().unwrap_or_default();
    version["features"].as_array().is_some_and(|features| features.iter().any(|feature| *feature == "idempotency-keys"))
}
