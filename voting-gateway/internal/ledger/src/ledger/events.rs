//! The events of an election. They are read from final blocks, so every gateway gives the same ones.

pub use voting_api::BallotEvent;
use voting_api::full::{self, Event, Events, Fields};
use voting_api::{CertifiedEvent, PhaseEvent};
use voting_core::codec::Canonical;
use voting_core::election::Phase;
use voting_core::entry::{Act, Entry};
use voting_core::ids::Height;
use voting_core::state::{ElectionState, Position};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::cursor;
use super::feed::first_height;
use super::service::Ledgers;

/// Maximum number of blocks per scan, so that no request reads the whole ledger.
pub const MAX_BLOCKS: u64 = 2_000;
/// Blocks read at a time. A block of sealed ballots can have 2 MiB, and anybody can ask for a few events.
const PAGE_LEN: usize = 8;

/// The result of a ledger scan.
pub struct Scan<T> {
    pub found: Vec<T>,
    /// The last position scanned.
    pub until: Position,
}

impl Ledgers {
    /// Maps an election's entries after a position through `pick`, and returns at most `limit` items.
    ///
    /// One scan reads a bounded number of blocks, so a short result does not mean that there are no more.
    pub async fn scan<T>(
        &self,
        election: &ElectionState,
        after: Option<Position>,
        limit: usize,
        pick: impl Fn(Position, Timestamp, &Entry) -> Option<T>,
    ) -> Result<Scan<T>, Problem> {
        let chain = self.chains.of(election.id());
        let head = chain.replica.state().height();
        let first = first_height(election);
        let mut height = after.map_or(first, |after| after.height.max(first));
        let mut scan = Scan { found: Vec::new(), until: after.unwrap_or(Position { height: Height(0), index: 0 }) };
        let last = Height(height.0.saturating_add(MAX_BLOCKS)).min(head);
        while height <= last {
            let blocks = chain.ledger.blocks(height, PAGE_LEN).await.map_err(Problem::internal)?;
            if blocks.is_empty() {
                break;
            }
            for finalized in blocks.into_iter().filter(|finalized| finalized.block.header.height <= last) {
                let header = &finalized.block.header;
                height = header.height.next();
                for (index, bytes) in (0u32..).zip(&finalized.block.entries) {
                    let position = Position { height: header.height, index };
                    if after.is_some_and(|after| position <= after) {
                        continue;
                    }
                    let entry = Entry::from_canonical(bytes.as_slice()).map_err(Problem::internal)?;
                    let picked =
                        if entry.election() == Some(election.id()) { pick(position, header.timestamp, &entry) } else { None };
                    if picked.is_some() && scan.found.len() >= limit {
                        return Ok(scan);
                    }
                    scan.found.extend(picked);
                    scan.until = position;
                }
            }
        }
        Ok(scan)
    }

    /// Returns at most `limit` events of an election after a position.
    pub async fn events(&self, election: &ElectionState, after: Option<Position>, limit: usize) -> Result<Events, Problem> {
        let Scan { found, until } = self.scan(election, after, limit, event).await?;
        Ok(Fields::<Events> { events: found, next: cursor::format(until) }.build())
    }
}

/// Returns the phase that an act leads to, if it sets one.
pub const fn phase_after(act: &Act) -> Option<Phase> {
    match act {
        Act::Define(_) | Act::DefineWithTerms { .. } => Some(Phase::Draft),
        Act::Advance { to } => Some(*to),
        Act::Tally { .. } => Some(Phase::Tallied),
        Act::Cancel { .. } => Some(Phase::Cancelled),
        Act::SetRoll { .. } | Act::WeighRoll { .. } | Act::ExtendRoll { .. } | Act::FreezeRoll => None,
        Act::CountAudiences { .. } | Act::Paper(_) | Act::Attendance(_) | Act::CallVote => None,
        Act::OpenVote { .. } => Some(Phase::Open),
        Act::CloseCeremonyPhase | Act::Prolong { .. } | Act::Withdraw { .. } | Act::Restore { .. } => None,
    }
}

fn event(position: Position, at: Timestamp, entry: &Entry) -> Option<Event> {
    Some(match entry {
        Entry::Cast(ballot) => Event::Ballot(full::BallotEvent::new(position, at, ballot.hash())),
        Entry::Certify(certification) => {
            let count = certification.content.voters.len() as u32;
            Event::Certified(CertifiedEvent { position: cursor::format(position), at: at.to_string(), count })
        }
        Entry::Act(act) => {
            let phase = phase_after(&act.content.act)?.to_string();
            Event::Phase(PhaseEvent { position: cursor::format(position), at: at.to_string(), phase })
        }
        Entry::Trustee(_) | Entry::Challenge(_) | Entry::Replace(_) => return None,
        Entry::Prefer(_) | Entry::Change(_) | Entry::Accuse(_) => return None,
    })
}
