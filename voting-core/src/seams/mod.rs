//! The seams: traits through which the logic performs I/O.
//!
//! Each trait documents its behaviour on cancellation, retry and crash. Each has a conformance suite in the module `testing` that
//! every backend runs.

pub mod archives;
pub mod clock;
pub mod ledger;
pub mod lock;
pub mod queue;
pub mod scratch;
pub mod store;
pub mod transport;

pub use archives::Archives;
pub use clock::{Clock, ClockReading, ManualClock};
pub use ledger::{JournalRecord, Ledger, LedgerBatch, LedgerError, LedgerHead};
pub use lock::{FencingToken, Lease, LockError, LockManager};
pub use queue::{BallotQueue, Delivery, DeliveryAt, QueueDepth, QueueError, SubmitOutcome};
pub use scratch::Scratch;
pub use store::{Condition, KeyClass, Op, Store, StoreError, StoreKey, Versioned};
pub use transport::{Envelope, MessageKind, NodeName, Transport, TransportError};

#[allow(deprecated, reason = "released path")]
pub use crate::deprecated::Submitted;
