//! Test support: a network of processes, a seeded fault schedule, and a checker for the resulting history.
//!
//! ```text
//!  schedule ──faults──▶ deployment ──ledgers──▶ history ──▶ Summary or Violation
//!                       clients' notes ───────────▲
//! ```
//!
//! Set-up failures panic. The history check returns errors, so that a test can add context. `docs/testing.md` has examples.

pub mod deployment;
pub mod fuzz;
pub mod history;
pub mod http;
mod readdress;
pub mod schedule;

pub use crate::local::{NODE_TIMEOUT, Process, RedisServers, ServerId, Spawn};
pub use deployment::{Deployment, Part};
