//! This server as the one whose elections a partner guards.
//!
//! ```text
//!  administrator ─▶ pairings
//!  partner ───────▶ answer ─┬─ join:    an invitation becomes a pairing
//!                           ├─ watch:   its state and its keys ─▶ hold ─▶ the elections that it must follow
//!                           └─ follow:  its report and its steps ─▶ hold ─▶ blocks and roll
//! ```
//!
//! Home never connects to a partner. It trusts none of the partner's text, and shows it no election that does not name its key.

mod follow;
mod guardings;
mod hold;
mod join;
mod pairings;
mod report;
mod roll;
mod service;
mod watch;

pub use service::{Answer, Home, HomeParts};
