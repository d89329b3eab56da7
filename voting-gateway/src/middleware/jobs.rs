//! Turns a slow request into a [job](voting_gateway_base::jobs), if its sender prefers that.

use std::sync::Arc;
use std::time::Duration;

use poem::http::header::LOCATION;
use poem::http::{HeaderMap, StatusCode};
use poem::{IntoResponse as _, Response};
use poem_openapi::payload::Json;
use tokio::sync::OwnedSemaphorePermit;
use voting_gateway_base::jobs::Activity;

use crate::state::GatewayState;

/// Most lists are done by then, and need no job.
const DEFAULT_WAIT: Duration = Duration::from_secs(1);
/// Well below the timeouts of clients and proxies.
const MAX_WAIT: Duration = Duration::from_secs(20);

/// A request that becomes a job unless it is done in time.
pub(super) struct Candidate {
    owner: String,
    wait: Duration,
    slot: OwnedSemaphorePermit,
    pub(super) activity: Arc<Activity>,
}

impl Candidate {
    /// Returns `None` if the sender prefers to wait, or the gateway has no room for another job.
    pub(super) fn of(state: &GatewayState, headers: &HeaderMap, owner: String) -> Option<Self> {
        Some(Self { owner, wait: preferred_wait(headers)?, slot: state.jobs.slot()?, activity: Arc::default() })
    }

    /// Returns the response of `work`, or 202 if it takes too long.
    pub(super) async fn run(self, state: &GatewayState, work: impl Future<Output = Response> + Send + 'static) -> Response {
        let Self { owner, wait, slot, activity } = self;
        let mut work = Box::pin(Arc::clone(&activity).follow(work));
        let waited = async {
            activity.begun().await;
            tokio::time::sleep(wait).await;
        };
        tokio::select! {
            biased;
            response = &mut work => return response,
            () = waited => {}
        }
        let work = tokio::spawn(async move {
            let (_slot, response) = (slot, work.await);
            (response.status().as_u16(), response.into_body().into_vec().await.unwrap_or_default())
        });
        match state.jobs.adopt(owner, activity, work).await {
            Ok(job) => {
                let location = format!("{}/jobs/{}", state.path, job.id);
                Json(job).with_status(StatusCode::ACCEPTED).with_header(LOCATION, location).into_response()
            }
            Err(problem) => problem.into_response(),
        }
    }
}

/// Returns how long the sender wants to wait for a response, if `Prefer` has `respond-async` (RFC 7240, 4.1 and 4.3).
fn preferred_wait(headers: &HeaderMap) -> Option<Duration> {
    let values = headers.get_all("prefer").iter().filter_map(|value| value.to_str().ok());
    let preferences = values.flat_map(|value| value.split(',')).filter_map(|preference| preference.split(';').next());
    let preferences: Vec<_> = preferences.map(|preference| preference.split_once('=').unwrap_or((preference, ""))).collect();
    let value_of =
        |wanted: &str| preferences.iter().find(|(name, _)| name.trim().eq_ignore_ascii_case(wanted)).map(|found| found.1);
    value_of("respond-async")?;
    let seconds = value_of("wait").and_then(|seconds| seconds.trim().trim_matches('"').parse().ok());
    Some(seconds.map_or(DEFAULT_WAIT, Duration::from_secs).min(MAX_WAIT))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn preferences_are_read_in_any_order_and_case() {
        for (header, seconds) in [
            ("respond-async", Some(1)),
            ("wait = 5, Respond-Async; x=1", Some(5)),
            ("respond-async, wait=9999", Some(20)),
            ("respond-async, wait=soon", Some(1)),
            ("wait=5", None),
            ("", None),
        ] {
            let headers = HeaderMap::from_iter([("prefer".parse().unwrap(), header.parse().unwrap())]);
            assert_eq!(preferred_wait(&headers), seconds.map(Duration::from_secs), "{header}");
        }
    }
}
