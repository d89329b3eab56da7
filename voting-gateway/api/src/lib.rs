#![doc = include_str!("../README.md")]

pub mod codes;
#[doc(hidden)]
pub mod counted_ballots;
pub mod cursor;
#[cfg(feature = "rules-files")]
pub mod fitting;
pub mod live;
mod models;
#[cfg(feature = "rules-files")]
#[doc(hidden)]
pub mod published_labels;
// For the crates of this workspace only.
#[doc(hidden)]
pub mod motions;
pub mod office;
pub mod proofs;
mod scale;
pub mod uploads;

pub use codes::{CODES, Code};
pub use models::*;
pub use scale::{ParseVotesError, Scale};
