//! The steps around every handler. [`pipeline`] runs them in this order:
//!
//! ```text
//!  prefix ─▶ CORS preflight ─▶ body limits, strict JSON ─▶ newest blocks ─▶ idempotency key ─▶ handler ─▶ audit log ─▶ headers ─▶ metrics
//! ```
//!
//! In a [job](voting_gateway_base::jobs), the handler and the audit log go on after the response. A request for a [`practice`] leaves after the
//! prefix, and takes all these steps in the gateway of that practice.

mod audited;
pub(crate) mod body;
mod catch_up;
mod headers;
mod idempotency;
mod jobs;
mod members_only;
pub(crate) mod pipeline;
mod practice;
pub(crate) mod prefix;
pub(crate) mod schemas;
pub(crate) mod strict_json;
mod wrong_token;
