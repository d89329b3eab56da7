//! The clock status that an authority sends in its heartbeats.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use voting_consensus::clock::{ClockReport, ClockState, SourceStatus};
use voting_core::ids::AuthorityIndex;

/// The maximum number of outliers in a heartbeat: more than a network of thirty tolerates.
pub const MAX_OUTLIERS_NAMED: usize = 16;

/// A summary of an authority's clock.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct ClockSummary {
    /// How reliable the clock is.
    pub state: ClockState,
    /// The authority chosen as time source.
    pub master: Option<AuthorityIndex>,
    /// The source's time minus the corrected time, in microseconds. `None` without a source.
    pub offset_us: Option<i64>,
    /// The error bound of the corrected time, in microseconds.
    pub bound_us: i64,
    /// The round-trip time to the master, in microseconds.
    pub delay_us: Option<i64>,
    /// The correction of its machine's rate, in parts per billion.
    pub rate_ppb: i32,
    /// Its machine's clock minus its corrected time, in microseconds; none while there is no corrected time.
    pub machine_us: Option<i64>,
    /// Up to [`MAX_OUTLIERS_NAMED`] authorities whose machine clocks lie outside the interval that a quorum agrees on.
    pub outliers: Vec<AuthorityIndex>,
}

impl ClockSummary {
    /// Longest encoding in bytes.
    pub(crate) const MAX_BYTES: usize = 1 + 3 + 9 + 8 + 9 + 4 + 9 + 4 + 2 * MAX_OUTLIERS_NAMED;

    /// Whether the master is an outlier, and therefore not followed.
    #[must_use]
    pub fn is_master_outlier(&self) -> bool {
        self.master.is_some_and(|master| self.outliers.contains(&master))
    }
}

impl From<&ClockReport> for ClockSummary {
    fn from(report: &ClockReport) -> Self {
        let index_of = |name: &String| report.sources.iter().position(|source| source.name == *name);
        let index = |at: usize| AuthorityIndex(u16::try_from(at).unwrap_or(u16::MAX));
        let outliers = report.sources.iter().enumerate().filter(|(_, source)| source.standing == SourceStatus::Outlier);
        Self {
            state: report.state,
            master: report.master.as_ref().and_then(index_of).map(index),
            offset_us: report.offset_us,
            bound_us: report.bound_us,
            delay_us: report.delay_us,
            rate_ppb: (report.ppm * 1_000.0).round() as i32,
            machine_us: report.state.is_usable().then_some(report.machine_us),
            outliers: outliers.map(|(at, _)| index(at)).take(MAX_OUTLIERS_NAMED).collect(),
        }
    }
}
