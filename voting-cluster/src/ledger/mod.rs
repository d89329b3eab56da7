//! Backends of [`voting_core::seams::Ledger`].

mod blocks;
pub(crate) mod checksum;
mod copy;
pub(crate) mod disk;
pub(crate) mod error;
mod examine;
pub(crate) mod file;
mod identity;
pub(crate) mod log;
mod memory;
mod page;
mod read_only;
mod redb;
mod rules;
mod tables;
mod writer;

pub(crate) use self::copy::copy_missing_blocks;
#[doc(hidden)]
pub use self::examine::find_damage;
pub(crate) use self::page::{MAX_PENDING_BYTES, message_of_blocks};
pub use self::redb::RedbLedger;
pub use memory::MemoryLedger;

/// Returns the name of the file that holds a chain's ledger.
pub(crate) fn file_name(stem: &str, partition: voting_core::PartitionId) -> String {
    if partition == voting_core::PartitionId::MAIN { format!("{stem}.redb") } else { format!("{stem}.chain-{partition}.redb") }
}
