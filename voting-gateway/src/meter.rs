//! Request metrics, and the help texts of the gateway's metrics.
//!
//! The recorder buffers every duration until its upkeep runs, and `/metrics` may never be scraped. So requests trigger the upkeep
//! themselves, which also works in a program that embeds the service without our listener.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use metrics::{describe_counter, describe_gauge, describe_histogram};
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
            describe_metrics();
            handle
        })
        .clone()
}

/// Gives the metrics their `HELP` lines.
fn describe_metrics() {
    describe_gauge!("ledger_height", "This gateway's height of the main chain.");
    describe_gauge!("elections", "Elections on all chains.");
    describe_gauge!("elections_archived", "Archived elections on all chains.");
    describe_gauge!("chain_height", "This gateway's height of each chain.");
    describe_gauge!("chain_authorities_silent", "Authorities that are not heard on the chain.");
    describe_gauge!("chain_has_quorum", "1 while a quorum of authorities is alive on the chain.");
    describe_gauge!("clock_state", "1 for the current state of the node's clock.");
    describe_gauge!("clock_offset_seconds", "Correction still to apply; NaN without a source.");
    describe_gauge!("clock_bound_seconds", "Largest possible error of the clock.");
    describe_gauge!("clock_machine_offset_seconds", "Machine time minus corrected time; NaN while unsynced.");
    describe_gauge!("clock_rate_ppm", "Drift correction.");
    describe_gauge!("clock_outliers", "Clocks that the node finds wrong.");
    describe_counter!("http_requests_total", "HTTP responses, including scrapes.");
    describe_histogram!("http_request_seconds", "Latency: quantiles of the last minute, sum and count since the start.");
    describe_gauge!("http_connections", "Open HTTP connections, without WebSockets.");
    describe_gauge!("meeting_connections", "Open HTTP connections that follow a meeting. They are not among `http_connections`.");
    describe_gauge!("live_sockets", "Open WebSockets.");
    describe_counter!("live_clients_too_slow_total", "WebSockets that were closed for lagging.");
    describe_gauge!("backup_last_success_timestamp_seconds", "Time of this gateway's last successful backup.");
    describe_counter!("backup_failures_total", "Backups that this gateway failed to write.");
    describe_gauge!("backup_copy_failing", "1 while the continuous copy cannot be written, or is more than half a minute behind.");
    describe_gauge!("backup_copy_waits", "1 if ballots are confirmed only once they are in the continuous copy.");
    describe_gauge!(
        "mail_server_closed",
        "1 while sending is paused because the mail server is unavailable or refuses the sender."
    );
    describe_counter!("mails_total", "Attempts to send a mail, by outcome: sent, refused, later or closed.");
    describe_counter!("audit_log_failures_total", "Failed writes to the audit log.");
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
