//! What a meeting's proceedings and votes add up to: its time and place, its agenda, and what it has decided.
//!
//! ```text
//!  proceedings ─┬─▶ venue, adjournments, rules
//!               └─┬─▶ Outline ─┬─▶ items, floor, notice    what everybody is shown
//!  votes ─────────┘            └─▶ the checks of `meetings`
//! ```
//!
//! Everything here is a function of the ledger's state. So it needs no store, and outlives an erasure. It uses only the outcomes
//! that are public, so that a held result shows nowhere.

mod barred;
mod business;
mod counts;
mod decision_rules;
mod declared;
mod early;
mod fate;
mod item;
mod items;
mod lots;
mod notice;
mod offices;
mod origin;
mod outcomes;
mod outline;
mod rules;
mod stated;
mod vacant;
mod venue;

pub use business::Business;
pub use counts::{as_corrected, spellings};
pub use decision_rules::{decision_rules, decision_sentence};
pub use declared::{Declared, casting_votes};
pub use early::Instructions;
pub use fate::ballot_fate;
pub use item::{Item, Matter, Moved, candidates, corrected_wording, successor_id, wording_of};
pub use items::{amendment_model, floor, is_outdated, item_model, items};
pub use lots::exception_to_casting_vote;
pub use notice::notice;
pub use offices::{check_one_office, office_holders_on};
pub use origin::{is_from_floor, keeping_origin};
pub use outline::Outline;
pub use rules::{procedure, quorum_status, rules};
pub use stated::stated_outcomes;
pub use vacant::is_vacant_post;
pub use venue::{Venue, adjournments, last_notice, venue};
