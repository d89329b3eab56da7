//! The service that writes and reads this gateway's audit log.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_core::seams::Clock;

use super::chain::Record;
use super::refusals::Refusals;
use super::trail::{Page, Trail, TrailError};
use crate::problem::Problem;

/// The audit log, and the refusals that are not in it yet.
pub struct AuditLog {
    trail: Trail,
    pub clock: Arc<dyn Clock>,
    /// The refusals of the current minute.
    pub refusals: Refusals,
}

impl AuditLog {
    pub fn new(trail: Trail, clock: Arc<dyn Clock>) -> Self {
        Self { trail, clock, refusals: Refusals::default() }
    }

    /// Returns at most `limit` lines after the first `after`, with the signed head.
    pub async fn page(&self, after: u64, limit: usize) -> Result<Page, Problem> {
        let trail = self.trail.clone();
        let read = tokio::task::spawn_blocking(move || trail.page(after, limit)).await;
        read.map_err(Problem::internal)?.map_err(|error| match error {
            TrailError::Gone { .. } => Problem::new(Code::LinesGone, format!("{error}; set `audit_log` to keep all")),
            error => Problem::internal(error),
        })
    }

    /// Returns one record per kind of refusal since the last call.
    pub fn take_refusals(&self) -> Vec<Record> {
        self.refusals.take(self.clock.now())
    }

    /// Writes to the audit log. A failure is only reported to the operator, because the action has already happened.
    pub async fn record(&self, records: Vec<Record>) {
        let trail = self.trail.clone();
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
