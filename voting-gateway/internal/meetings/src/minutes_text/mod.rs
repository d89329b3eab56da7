//! The secretary's own text in a meeting's minutes.
//!
//! It has names, and is often written after the meeting is published. So it is in the store and not on the ledger, and is erased
//! with the meeting's personal data.

mod check;
mod service;

pub use service::MinutesTexts;
