//! The organisation's standing list of members, from which elections fill their rolls.
//!
//! ```text
//!  file ─▶ MemberList ─ compare with the stored one ─▶ storage ─▶ Selection of groups ─▶ copy ─▶ an election's roll
//! ```
//!
//! An import replaces the whole list, and so does the change of one member. A roll gets a copy of the members, so neither ever
//! changes a roll. The audiences of an election follow the groups until it is published. Of a file, only the fields of a voter
//! and the chosen group columns are kept.

mod compare;
mod edit;
mod groups;
mod list;
mod one;
mod service;
pub mod storage;

pub use edit::MemberEdit;
pub use list::member_item;
pub use one::Known;
pub use service::{Filter, Members, Saved};
