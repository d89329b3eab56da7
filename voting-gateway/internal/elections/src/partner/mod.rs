//! What this server knows of its partners: the pairings, which elections each guards, and whether it is in touch.
//!
//! The partner makes all connections. Its requests are answered in the crate `voting-gateway-partner`, which reports here.

mod contact;
mod records;
mod service;
mod stop;
mod storage;
mod trouble;

pub use contact::Visit;
pub use records::{Guarding, PairingRecord};
pub use service::Partners;
pub(crate) use service::{away, refusal};
pub use stop::{Remedy, Stop, Stopped};
pub use storage::{GUARD_TAG, guards_others, note_guards_restore};
pub use trouble::{PartnerTrouble, Patience, Reliance};

/// The numbers of the two trustees: the server that runs the election, and its partner.
pub const HOME: u16 = 1;
pub const PARTNER: u16 = 2;
/// The most that a partner keeps of one election or meeting.
pub const MAX_HISTORY_BYTES: u64 = 1 << 30;
