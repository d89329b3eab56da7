#![doc = include_str!("../README.md")]

pub mod codes;
pub mod cursor;
#[cfg(feature = "rules-files")]
pub mod fitting;
pub mod live;
mod models;
pub mod office;
pub mod proofs;
mod scale;
pub mod uploads;

pub use codes::{CODES, Code};
pub use models::*;
pub use scale::{ParseVotesError, Scale};
