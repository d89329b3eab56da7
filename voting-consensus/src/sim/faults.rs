//! The faults that can affect a single node.

use std::fmt;

/// A node's active faults. Each `…_until` is a simulated time in milliseconds.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ActiveFaults {
    pub(super) disk_full_until: u64,
    pub(super) disk_slow_until: u64,
    pub(super) write_ms: u64,
    pub(super) paused_until: u64,
    pub(super) clock_off_until: u64,
    pub(super) clock_off_ms: i64,
    pub(super) deaf: bool,
    pub(super) mute: bool,
    pub(super) permanently_down: bool,
    pub(super) crash: Option<PlannedCrash>,
}

/// A crash that a later step will trigger.
#[derive(Debug, Clone, Copy)]
pub(super) struct PlannedCrash {
    pub(super) moment: CrashTrigger,
    pub(super) point: CrashPoint,
    pub(super) down_ms: u64,
}

/// The step that triggers a crash.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CrashTrigger {
    /// Immediately, even during a write.
    Now,
    /// At the next step that writes to disk.
    Write,
    /// At the next step in which the node votes.
    Vote,
    /// At the next step in which the node proposes.
    Proposal,
    /// At the next step that makes a block final.
    Commit,
}

/// The point within the step at which the node crashes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CrashPoint {
    /// Before anything is written.
    BeforeWrite,
    /// After this many thousandths of the bytes are written.
    WithinWrite(u64),
    /// After the write, and this many thousandths of the remaining actions.
    After(u64),
}

/// A permanent fault of an honest authority outside the core.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PermanentFault {
    Down,
    CutOff,
    Deaf,
    Mute,
    DiskFull,
    DiskSlow,
    Hung,
    ClockWrong(i64),
}

impl fmt::Display for CrashTrigger {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Now => "whatever it is doing",
            Self::Write => "its next step that writes",
            Self::Vote => "its next step with a vote",
            Self::Proposal => "its next step with a proposal",
            Self::Commit => "its next step with a final block",
        })
    }
}

impl fmt::Display for CrashPoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::BeforeWrite => f.write_str("before the writing"),
            Self::WithinWrite(share) => write!(f, "{share} ‰ into the writing"),
            Self::After(share) => write!(f, "{share} ‰ into the sending"),
        }
    }
}

impl fmt::Display for PermanentFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Down => f.write_str("is down"),
            Self::CutOff => f.write_str("is cut off"),
            Self::Deaf => f.write_str("hears nothing"),
            Self::Mute => f.write_str("is heard by nobody"),
            Self::DiskFull => f.write_str("has a full disk"),
            Self::DiskSlow => f.write_str("has a slow disk"),
            Self::Hung => f.write_str("hangs"),
            Self::ClockWrong(by) => write!(f, "has a clock that is off by {by} ms"),
        }
    }
}
