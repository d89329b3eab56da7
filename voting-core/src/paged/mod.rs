//! Immutable, checksummed files of sorted tables: the storage layer below [`crate::archive`].
//!
//! Such files need no database, cache or open descriptor, and every read reveals damage.

mod file;
mod pages;

pub use file::OnFault;
pub(crate) use file::{Reader, Writer, damaged};
pub(crate) use pages::{Index, Pages, Storable};
