//! Requests that take longer than clients and proxies wait.
//!
//! An organiser's request with `Prefer: respond-async` (RFC 7240) becomes a *job* unless it is done in a moment. It gets 202, and
//! goes on in the background for as long as it makes progress. Its state is in the store, so any gateway can report on it.
//!
//! ```text
//!  POST ─▶ handler ─ report(done, of) ─▶ Activity ─▶ store ◀─ GET /jobs/ID
//!             └──────── response ─────────────────────▲
//! ```
//!
//! A job ends with its gateway. Every such request is atomic and safe to repeat, so the client then sends it again.

mod activity;
mod service;

pub use activity::{Activity, pulse, report};
pub use service::Jobs;

/// The operations that may become jobs, by id. They also take larger bodies from organisers.
pub const LONG_OPERATIONS: &[&str] = &[
    "addVoters",
    "previewVoters",
    "askToAddVoters",
    "askToRepairRoll",
    "agreeToRepairRoll",
    "createRunOff",
    "createReplacement",
    "copyMeeting",
    "fillVacancy",
    "fillRoll",
    "previewFill",
    "removeVoters",
    "importMembers",
    "previewMembers",
    "uploadFile",
    "startPoll",
    "previewPoll",
];
