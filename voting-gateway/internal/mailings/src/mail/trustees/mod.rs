//! Mails that tell trustees when it is their turn, and organisers when the trustees are done.
//!
//! ```text
//!  the ledger ──▶ whose turn is it? ──▶ ONE write: the election's record · a notice on the queue
//!  the sender ──▶ is it still their turn? ──▶ send ──▶ note the outcome in the record
//! ```
//!
//! The ledger decides whose turn it is, and the record only remembers what was mailed. The write is conditional on the record's
//! version, so a turn is mailed once, however many gateways look at it.

mod contacts;
mod deletion;
mod delivery;
mod follow;
pub(super) mod record;
mod schedule;
mod texts;
mod turn;

pub use contacts::{ContactChange, TrusteeStatus};
pub(super) use deletion::KeyDeletion;
pub(super) use delivery::{BOUNCE_NUMBER, TurnMail};
pub use follow::may_wait_for_people;
pub use turn::Task;
