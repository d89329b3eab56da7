//! Reads a verified bundle again, to find out who signed the ballots on which a fate depends.

use std::collections::BTreeMap;
use std::io::{self, BufReader};

use voting_core::bundle::{BundleItem, BundleReader, ReadBundleError};
use voting_core::entry::Entry;
use voting_core::state::{BallotOrigins, ElectionState, Position, UnreadBallot};
use voting_core::{BallotHash, Canonical as _};

use super::{BUFFER_BYTES, Replay};

impl Replay {
    /// Returns the origins that give the fates of these ballots, and of all that do not count. `bundle` is the one that was
    /// replayed. As long as every ballot counts, it is not read.
    ///
    /// # Errors
    /// If the bundle cannot be read again.
    #[doc(hidden)]
    pub fn ballot_origins(&self, bundle: impl io::Read, ballots: &[BallotHash]) -> Result<BallotOrigins, ReadBundleError> {
        let mut origins = BallotOrigins::default();
        let Some(meeting) = &self.election else { return Ok(origins) };
        let mut wanted: BTreeMap<Position, &ElectionState> = BTreeMap::new();
        for election in std::iter::once(meeting).chain(&self.votes) {
            let named = ballots.iter().filter_map(|ballot| election.ballot_position(*ballot));
            for position in named.chain(election.uncounted_ballots()) {
                if election.fate_of(meeting, position, &origins).is_err() {
                    wanted.insert(position, election);
                }
            }
        }
        if wanted.is_empty() {
            return Ok(origins);
        }
        let mut reader = BundleReader::open(BufReader::with_capacity(BUFFER_BYTES, bundle))?;
        while let Some(block) = reader.next_block()? {
            for (index, item) in (0_u32..).zip(&block.items) {
                let position = Position { height: block.header.height, index };
                let (Some(election), BundleItem::Own(bytes)) = (wanted.remove(&position), item) else { continue };
                let Ok(Entry::Cast(signed)) = Entry::from_canonical(bytes.as_slice()) else { continue };
                // The file may have changed since it was verified.
                if election.ballot_position(signed.hash()) != Some(position) {
                    continue;
                }
                origins.note(position, &signed.ballot);
                // The ballot that has replaced this one is still to come.
                if let Err(UnreadBallot(later)) = election.fate_of(meeting, position, &origins) {
                    wanted.insert(later, election);
                }
            }
        }
        Ok(origins)
    }
}
