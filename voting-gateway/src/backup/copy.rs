//! The continuous, encrypted copy of a server in one process, in a folder or an S3-compatible bucket.
//!
//! ```text
//!  Source ─▶ moment ─▶ what is new since the last one ─▶ pieces, encrypted ─▶ Place        (Copier)
//!  Place ─▶ the newest generation's pieces ─▶ a backup file ─▶ Rebuild, settings and keys   (Download)
//! ```
//!
//! A *generation* begins with the whole server, its settings and keys included, and goes on with what changes. Each *piece* names
//! the one before it, and is written once under a name that is never used again. A piece that completes a [moment](super::Moment)
//! is an *end*: the copy is whatever leads up to its newest end. So a write that fails, arrives late or is repeated harms
//! nothing.
//!
//! A copy has one owner, and a server confirms a ballot only while it is that owner. `fence` says how, and `custody` who may become
//! it.
//!
//! A new generation begins each day, if anything has changed, and two are kept. That bounds the number of pieces, replaces damaged
//! ones, and lets deleted data disappear from the copy too.
//!
//! Litestream, which copies SQLite databases, is the model.

pub use voting_gateway_backup::copy::{
    Copier, CopyError, CopyMonitor, CopyPlan, CopyReport, Creation, Damage, Download, ParseKeyError, Place, PlaceError,
    RecoveryKey, allow_claim, is_set_up_in, last_location, open_place,
};
