//! The organisation's standing list of members, from which elections fill their rolls.
//!
//! ```text
//!  file ─▶ MemberList ─ compare with the stored one ─▶ storage ─▶ Selection of groups ─▶ copy ─▶ an election's roll
//! ```
//!
//! An import replaces the whole list. A roll gets a copy of the members, so no import ever changes a roll. The
//! audiences of an election follow the groups until it is published. Of a file, only the fields of a voter and the chosen group
//! columns are kept.

mod compare;
mod groups;
mod list;
mod one;
mod service;
pub mod storage;

pub use list::member_item;
pub use service::{Filter, Members};
