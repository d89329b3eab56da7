//! Writes and verifies the audit log. `voting_gateway::audit` says what it holds.

mod chain;
pub mod notes;
pub mod refusals;
mod service;
mod trail;
mod voters;

pub use chain::is_last_line;
pub use chain::{Chain, ChainError, Record, Summary};
pub(crate) use notes::note_refusal;
pub use notes::{note_about, note_caller, note_links};
pub use service::AuditLog;
pub use trail::Page;
pub use trail::{Trail, TrailError, head_of};
pub use voters::note_voter;
