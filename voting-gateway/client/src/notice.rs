//! What the client reports while it works.

use std::path::Path;
use std::time::Duration;

use http::Method;
use voting_api::CertifiedKey;
use voting_core::epoch::Genesis;

use crate::missing::MissingBallot;

/// Something that a front end may want to show. None of these needs an answer.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum Notice<'a> {
    /// A request is about to be sent.
    Request {
        /// Its method.
        method: &'a Method,
        /// Its path and query.
        path: &'a str,
    },
    /// The gateway is busy. The request is repeated after this time.
    Busy(Duration),
    /// The gateway is still working on a long request, such as an import.
    Progress {
        /// The number of completed steps.
        done: u64,
        /// The total number of steps, or 0 while it is unknown.
        of: u64,
    },
    /// The gateway refuses a request because of this field, such as `contests[0].seats`. The call then fails.
    InvalidField(&'a str),
    /// The gateway does not answer, and the client keeps trying.
    Outage,
    /// A genesis was trusted on first use. Compare its digest with the published one.
    FirstContact {
        /// The gateway's address.
        server: &'a str,
        /// The genesis, which is now in the wallet.
        genesis: &'a Genesis,
    },
    /// The voter's key was certified in a step of its own.
    KeyCertified(&'a CertifiedKey),
    /// A ballot is sent again, for this reason.
    Resending(&'a str),
    /// The gateway has held a ballot for longer than usual.
    Pending,
    /// A restore has lost the voter's earlier ballot. The new one takes its place.
    BallotLost {
        /// The lost ballot.
        missing: &'a MissingBallot,
        /// Where the wallet keeps its receipt.
        place: &'a Path,
    },
}
