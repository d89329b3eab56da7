//! Idempotency keys, which make it safe to repeat a `POST`, at any gateway that shares the store.
//!
//! ```text
//!  take the key's lease, or wait for it ─▶ read its record
//!      none ────────────▶ record "begun" ─▶ handler ─┬─ success ─▶ record "done", keep the response
//!      begun ─▶ resume, or 409 `maybe_done` ─▲       ├─ refusal ─▶ delete the record
//!      done ──▶ the response, or 409 `already_done`  └─ 5xx or a crash ─▶ it stays "begun"
//! ```
//!
//! [`operations`] says what a key does on each route. `docs/adr/0045-a-repeated-request-goes-no-further.md` has the reasons.

mod key;
pub(crate) mod operations;
mod service;

pub(crate) use key::{Key, MAX_KEY_BYTES, is_resumed, mark_resumed};
pub(crate) use service::{Admission, Attempt, Claim, Outcome, Repetitions};
pub(crate) use voting_gateway_base::kept_responses::Answer;
