//! Logs requests that change something: administrative ones individually, and others only if refused, as totals per minute.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use poem::Response;
use poem::http::Method;
use voting_core::time::Timestamp;

use super::Record;
use crate::accounts::{Account, Role};
use crate::state::GatewayState;

/// Maximum number of distinct refusals per minute. An attacker can invent any number, and must not fill the disk.
const MAX_KINDS: usize = 200;
/// Maximum number of path segments in a record.
const MAX_PARTS: usize = 5;
/// Maximum length of a logged path segment: that of the longest id.
const MAX_PART: usize = 64;

/// The audit details of the current request.
#[derive(Debug, Default)]
struct Notes {
    /// The caller's account id, if their requests are logged individually.
    officer: Option<String>,
    about: Option<String>,
    refused: Option<String>,
}

tokio::task_local! {
    static NOTES: RefCell<Notes>;
}

fn note(change: impl FnOnce(&mut Notes)) {
    let _ = NOTES.try_with(|notes| change(&mut notes.borrow_mut())); // does nothing outside an audited request
}

/// Who asks.
pub(crate) fn note_caller(account: &Account) {
    let has_office = account.roles.iter().any(|role| matches!(role, Role::Admin | Role::Organiser | Role::Trustee | Role::Auditor));
    note(|notes| notes.officer = has_office.then(|| account.id.clone()));
}

/// Notes the request's subject, if its path does not name it.
pub(crate) fn note_about(id: &str) {
    note(|notes| notes.about = Some(id.to_owned()));
}

/// Notes the error code with which the request is refused.
pub(crate) fn note_refusal(code: &str) {
    note(|notes| notes.refused = Some(code.to_owned()));
}

/// The refusals of the current minute.
#[derive(Debug, Default)]
pub(crate) struct Refusals(Mutex<BTreeMap<Refusal, u64>>);

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Refusal {
    what: String,
    about: Option<String>,
    code: String,
}

impl Refusals {
    fn count(&self, refusal: Refusal) {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_new = !counts.contains_key(&refusal);
        let refusal = if is_new && counts.len() >= MAX_KINDS {
            Refusal { what: "others".to_owned(), about: None, code: "refused".to_owned() }
        } else {
            refusal
        };
        *counts.entry(refusal).or_insert(0) += 1;
    }

    /// Returns one record per kind of refusal, and resets the totals.
    pub(super) fn take(&self, at: Timestamp) -> Vec<Record> {
        let counts = std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner));
        let record = |(Refusal { what, about, code }, times)| Record { about, times, ..Record::new(at, what, code) };
        counts.into_iter().map(record).collect()
    }
}

/// Runs a request, and logs it before the response is sent.
pub(crate) async fn audited(state: &GatewayState, method: &Method, path: &str, answer: impl Future<Output = Response>) -> Response {
    if !matches!(*method, Method::POST | Method::PUT | Method::DELETE) {
        return answer.await; // other methods are read-only
    }
    let what = named(method, path);
    let work = async {
        let response = answer.await;
        (response, NOTES.with(RefCell::take))
    };
    let (response, Notes { officer, about, refused }) = NOTES.scope(RefCell::default(), work).await;
    let refused = refused.filter(|_| response.status().is_client_error() || response.status().is_server_error());
    match (officer.filter(|_| !is_of_a_voter(path)), refused) {
        // Skip noise: browsers refresh every few minutes, and a preview changes nothing.
        (Some(_), None) if path == "/auth/refresh" || path.ends_with("/voters/preview") => {}
        (officer @ Some(_), refused) => {
            let outcome = refused.unwrap_or_else(|| "done".to_owned());
            state.record(vec![Record { who: officer, about, ..Record::new(state.backend.clock.now(), what, outcome) }]).await;
        }
        (None, Some(code)) => state.refusals.count(Refusal { what, about, code }),
        (None, None) => {}
    }
    response
}

/// Whether the path is a voter's action. These are never logged with an account, whatever its roles.
fn is_of_a_voter(path: &str) -> bool {
    path.starts_with("/votes/") || path.ends_with("/key") || path.ends_with("/challenges")
}

/// Returns the method and the path, with unusual or overlong segments masked.
fn named(method: &Method, path: &str) -> String {
    let is_plain = |part: &&str| part.len() <= MAX_PART && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let parts: Vec<&str> = path.split('/').skip(1).map(|part| Some(part).filter(is_plain).unwrap_or("…")).take(MAX_PARTS).collect();
    format!("{method} /{}", parts.join("/"))
}

impl GatewayState {
    /// Writes to the audit log. A failure is only reported to the operator, because the action has already happened.
    pub(super) async fn record(&self, records: Vec<Record>) {
        let trail = self.backend.audit.clone();
        let written = tokio::task::spawn_blocking(move || trail.write(records)).await;
        let error = match written {
            Ok(Ok(())) => return,
            Ok(Err(error)) => error.to_string(),
            Err(error) => error.to_string(),
        };
        metrics::counter!("audit_log_failures_total").increment(1);
        tracing::error!(%error, "the audit log was not written");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_recorded_without_what_callers_make_up() {
        let named = |path: &str| named(&Method::POST, path);
        assert_eq!(named("/elections/0a1b/publish-result"), "POST /elections/0a1b/publish-result");
        assert_eq!(named("/votes/<script>\n/x"), "POST /votes/…/x");
        assert_eq!(named(&format!("/{}/a/b/c/d/e/f", "x".repeat(65))), "POST /…/a/b/c/d");
    }

    #[test]
    fn an_attack_makes_no_more_than_so_many_lines_a_minute() {
        let refusals = Refusals::default();
        for n in 0..10_000 {
            refusals.count(Refusal { what: format!("POST /{n}"), about: None, code: "no_such_route".to_owned() });
        }
        let lines = refusals.take(Timestamp::default());
        assert_eq!(lines.len(), MAX_KINDS + 1);
        assert_eq!(lines.iter().map(|line| line.times).sum::<u64>(), 10_000);
        assert!(refusals.take(Timestamp::default()).is_empty());
    }
}
