//! Reads mail that comes back.

#[cfg(feature = "smtp")]
pub mod imap;
mod prose;
pub mod report;

/// Maximum number of messages per look at a folder or a mailbox.
pub const BATCH_LEN: usize = 200;
