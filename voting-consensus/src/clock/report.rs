//! The status of a clock, for operators and metrics.

use std::fmt;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

/// The synchronisation state of a clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ClockState {
    /// No time is agreed yet. The clock shows the machine's time, and must not be relied on.
    #[default]
    Unsynced,
    /// The clock follows the master, within the agreed interval.
    Synced,
    /// The clock has no source to follow. It keeps its last rate, and its error grows.
    Holdover,
    /// The clock is outside the agreed interval, and is slewing back.
    Faulty,
}

impl ClockState {
    /// Whether a leader may take a block's time from this clock. A faulty clock qualifies, because the other authorities check
    /// the time.
    #[must_use]
    pub const fn is_usable(self) -> bool {
        !matches!(self, Self::Unsynced)
    }

    /// Returns the name used in the API, in metrics and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unsynced => "unsynced",
            Self::Synced => "synced",
            Self::Holdover => "holdover",
            Self::Faulty => "faulty",
        }
    }
}

impl fmt::Display for ClockState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// A condition that needs an operator's attention.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClockAlarm {
    /// The master's clock is outside the agreed interval, and is ignored.
    MasterOutlier {
        /// The master.
        name: String,
        /// Its offset from the midpoint of the agreed interval, in microseconds.
        off_us: i64,
    },
    /// The master does not answer.
    MasterSilent {
        /// The master.
        name: String,
    },
    /// Fewer clocks than a quorum are reachable.
    NoQuorum {
        /// The number of reachable clocks.
        heard: usize,
        /// The quorum.
        needed: usize,
    },
    /// Enough clocks are reachable, but no quorum agrees: too many are wrong.
    Disagreement {
        /// How far the clocks are apart, in microseconds.
        spread_us: i64,
    },
    /// The corrected time is too far outside the agreed interval to slew back soon.
    FarOff {
        /// Its offset from the interval's midpoint, in microseconds. Negative if it is behind.
        ahead_us: i64,
    },
}

impl fmt::Display for ClockAlarm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ms = |us: &i64| *us as f64 / 1_000.0;
        match self {
            Self::MasterOutlier { name, off_us } => {
                write!(
                    f,
                    "{name}, whose clock the others go by, is {:+.1} ms off what a quorum agrees on, and not followed",
                    ms(off_us)
                )
            }
            Self::MasterSilent { name } => write!(f, "{name}, whose clock the others go by, does not answer"),
            Self::NoQuorum { heard, needed } => write!(f, "{heard} clocks are heard, {needed} are needed"),
            Self::Disagreement { spread_us } => {
                write!(f, "no quorum agrees on the time: the clocks are {:.1} ms apart", ms(spread_us))
            }
            Self::FarOff { ahead_us } => write!(f, "{:+.1} ms off what a quorum agrees on", ms(ahead_us)),
        }
    }
}

/// How a source compares with the agreed interval.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SourceStatus {
    /// The source is this node's own clock.
    Own,
    /// The source overlaps the agreed interval.
    Agrees,
    /// The source is outside the agreed interval.
    Outlier,
    /// There is no agreed interval, or no recent sample.
    Unknown,
    /// The source does not respond.
    Silent,
}

/// The status of one authority's clock, as this node measures it.
#[derive(Debug, Clone, PartialEq)]
pub struct SourceReport {
    /// The authority's name.
    pub name: String,
    /// How it compares with the agreed interval.
    pub standing: SourceStatus,
    /// Its machine's time minus our corrected one, in microseconds.
    pub offset_us: Option<i64>,
    /// The round-trip delay of its best sample, in microseconds.
    pub delay_us: Option<i64>,
    /// Its drift against our monotonic time, in parts per million.
    pub ppm: Option<f64>,
    /// See [`super::Regression::residual_us`].
    pub residual_us: Option<f64>,
}

/// The status of a node's clock.
#[derive(Debug, Clone, PartialEq)]
pub struct ClockReport {
    /// The synchronisation state.
    pub state: ClockState,
    /// The master's name. Without a master, the clock follows the midpoint of the agreed interval.
    pub master: Option<String>,
    /// The followed time minus the corrected time, in microseconds. `None` if the clock follows nothing.
    pub offset_us: Option<i64>,
    /// The error bound of the corrected time, in microseconds. It holds while at most n − q clocks are wrong.
    pub bound_us: i64,
    /// The round-trip delay to the master, in microseconds. 0 on the master itself.
    pub delay_us: Option<i64>,
    /// The correction of the machine's rate, in parts per million.
    pub ppm: f64,
    /// The machine's own time minus the corrected one, in microseconds.
    pub machine_us: i64,
    /// The active alarms.
    pub alarms: Vec<ClockAlarm>,
    /// Every authority, in the order of the epoch.
    pub sources: Vec<SourceReport>,
}

impl ClockReport {
    /// Returns the authorities whose clocks are outside the agreed interval. This node can be one of them.
    pub fn outliers(&self) -> impl Iterator<Item = &str> {
        self.sources.iter().filter(|source| source.standing == SourceStatus::Outlier).map(|source| source.name.as_str())
    }
}
