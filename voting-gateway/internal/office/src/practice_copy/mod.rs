//! Copies an election or a meeting from the real gateway into the empty gateway of a practice.
//!
//! ```text
//!  real:      look, files, charter, agenda, mail settings        the shape of the roll
//!                               │                                         │
//!  practice:                    └─▶ a marked draft ◀── invented voters ◀──┘
//! ```
//!
//! The real services are only read. Nothing about a member crosses over: no name, address, weight or group.

mod charter;
mod steps;
mod voters;

pub use steps::{Copied, Services};
pub use voters::{DEFAULT_VOTERS, VOTERS};
