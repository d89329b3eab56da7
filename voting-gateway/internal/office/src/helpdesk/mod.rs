//! Helps one member: it connects their entry in the member list with their entries on rolls, and with the mail to them.
//!
//! ```text
//!  member list ─ label, former labels, address ─▶ each current roll ─▶ mailings and history ─▶ card
//! ```
//!
//! It stores nothing itself. A roll is a copy, so a change of the list reaches it only when an organiser says so.

mod addresses;
mod card;
mod history;
mod links;
mod listing;
mod service;

pub use service::{Helpdesk, Runs};
