//! Remembers the ballots that earlier clients have opened to this gateway, so that it does not take them.

use std::collections::VecDeque;

use parking_lot::Mutex;
use voting_core::ids::BallotHash;

/// A ballot that is cast in spite of its test follows within moments, so the newest tests suffice.
const MAX_REMEMBERED: usize = 1024;

/// The hashes of the ballots whose choices this gateway has seen. They tell nothing about those choices.
#[derive(Default)]
pub(super) struct OpenedBallots(Mutex<VecDeque<BallotHash>>);

impl OpenedBallots {
    pub(super) fn add(&self, ballot: BallotHash) {
        let mut hashes = self.0.lock();
        hashes.truncate(MAX_REMEMBERED - 1);
        hashes.push_front(ballot);
    }

    pub(super) fn contains(&self, ballot: BallotHash) -> bool {
        self.0.lock().contains(&ballot)
    }
}
