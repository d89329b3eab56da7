#![doc = include_str!("../README.md")]

mod catalogue;
mod formats;
mod language;
mod rule;
mod tie;
mod verdict;

pub use formats::Time;
pub use language::Language;
pub use rule::{Base, Majority, Rule};
pub use tie::{TieBreak, TiePurpose};
pub use verdict::{Unopened, Verdict};
