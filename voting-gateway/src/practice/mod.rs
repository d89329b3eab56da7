//! Practices: disposable copies of elections and meetings, each in a gateway of its own that lives in this process's memory.
//!
//! ```text
//!  POST /elections/ID/practice ─▶ Practices ─ Order ─▶ the server's task ─▶ one authority, store, outbox, Crowd
//!  /practice/ID/…              ─▶ Practices ─▶ that gateway's own middleware and handlers
//! ```
//!
//! The practice's gateway holds nothing of the real one, so it cannot reach the real ledger, store or mail server. It differs from
//! any other gateway only by having a [`Practice`].

mod allowance;
mod choices;
mod crowd;
mod inside;
mod service;

pub(crate) use crowd::Crowd;
pub(crate) use inside::{ORGANISERS, Practice};
pub(crate) use service::{MOUNT, Order, Orders, Practices};
