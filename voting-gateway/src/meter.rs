//! Request metrics.
//!
//! The recorder buffers every duration until its upkeep runs, and `/metrics` may never be scraped. So requests trigger the upkeep
//! themselves, which also works in a program that embeds the service without our listener.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use metrics_exporter_prometheus::{PrometheusBuilder, PrometheusHandle};
use poem::http::{Method, StatusCode};

/// Requests between two upkeeps: few enough that an upkeep causes no noticeable delay.
const UPKEEP_INTERVAL: usize = 256;

/// The metrics of one service's requests.
pub(crate) struct Meter {
    recorder: PrometheusHandle,
    requests: AtomicUsize,
}

impl Meter {
    pub(crate) const fn new(recorder: PrometheusHandle) -> Self {
        Self { recorder, requests: AtomicUsize::new(1) }
    }

    /// Records a finished request.
    pub(crate) fn record(&self, method: &Method, status: StatusCode, took: Duration) {
        let method = method_label(method);
        metrics::counter!("http_requests_total", "method" => method, "status" => status.as_str().to_owned()).increment(1);
        metrics::histogram!("http_request_seconds", "method" => method).record(took.as_secs_f64());
        if self.requests.fetch_add(1, Ordering::Relaxed).is_multiple_of(UPKEEP_INTERVAL) {
            self.recorder.run_upkeep();
        }
    }
}

/// Returns the process's metrics recorder, and installs it on first use.
pub(crate) fn metrics_handle() -> PrometheusHandle {
    static HANDLE: OnceLock<PrometheusHandle> = OnceLock::new();
    HANDLE
        .get_or_init(|| {
            let recorder = PrometheusBuilder::new().build_recorder();
            let handle = recorder.handle();
            // This fails if an embedding program has its own recorder. That one then gets the metrics, and /metrics is empty.
            let _ = metrics::set_global_recorder(recorder);
            handle
        })
        .clone()
}

/// Returns the metrics label of a method. Unknown methods share one, because callers can invent any number.
fn method_label(method: &Method) -> &'static str {
    match method.as_str() {
        "GET" => "GET",
        "HEAD" => "HEAD",
        "POST" => "POST",
        "PUT" => "PUT",
        "DELETE" => "DELETE",
        "OPTIONS" => "OPTIONS",
        _ => "other",
    }
}

#[cfg(test)]
mod tests {
    use metrics_exporter_prometheus::PrometheusBuilder;

    use super::*;

    #[test]
    fn times_are_added_up_while_nobody_asks() {
        let recorder = PrometheusBuilder::new().build_recorder();
        let meter = Meter::new(recorder.handle());
        for request in 1..=UPKEEP_INTERVAL {
            metrics::with_local_recorder(&recorder, || meter.record(&Method::GET, StatusCode::OK, Duration::from_secs(1)));
            // Inspect the debug output, because rendering would run the upkeep itself.
            assert_eq!(format!("{:?}", meter.recorder).contains("RollingSummary"), request == UPKEEP_INTERVAL);
        }
    }
}
