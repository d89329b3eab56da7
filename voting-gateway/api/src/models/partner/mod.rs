//! Two servers that guard an election together. *Home* runs it. Its *partner* holds half the key, and verifies all of it.

mod guarded;
mod name;
mod notices;
mod pairings;
mod standing;
mod statement;

pub use guarded::*;
pub use name::*;
pub use notices::*;
pub use pairings::*;
pub use standing::*;
pub use statement::*;
