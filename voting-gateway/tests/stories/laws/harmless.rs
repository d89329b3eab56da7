//! A step that asks for what is so already may be accepted or refused, but leaves the ledger as it was.

use voting_core::ElectionId;
use voting_core::election::Phase;
use voting_core::state::ElectionState;

use crate::fault::{Checked, ensure};
use crate::site::Site;

/// What the ledger has on an election, a meeting or one of its votes. Keys are left out, because any new device gets one.
#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    id: ElectionId,
    phase: Phase,
    is_called: bool,
    voters: u64,
    ballots: u64,
    marks: u64,
    arrivals_and_proxies: usize,
    proceedings: usize,
    changes: usize,
}

impl Facts {
    pub(crate) fn of_all(site: &Site, home: ElectionId) -> Vec<Self> {
        let state = site.backend().replica.state();
        let own = state.elections().filter(|election| election.id() == home || election.meeting_id() == Some(home));
        own.map(|election| Self::of(election)).collect()
    }

    fn of(election: &ElectionState) -> Self {
        Self {
            id: election.id(),
            phase: election.phase(),
            is_called: election.is_called(),
            voters: election.roll_size(),
            ballots: election.ballots(),
            marks: election.paper().map_or(0, |paper| paper.marked()),
            arrivals_and_proxies: election.attendance().members().map(|(_, member)| member.steps.len()).sum(),
            proceedings: election.proceedings().iter().count(),
            changes: election.withdrawals().len() + election.corrections().len(),
        }
    }
}

pub(crate) fn check(before: &[Facts], mut after: Vec<Facts>) -> Checked {
    // The server takes what is closed further by itself.
    for (earlier, later) in before.iter().zip(&mut after).filter(|(earlier, _)| earlier.phase == Phase::Closed) {
        later.phase = earlier.phase;
    }
    ensure!(before == after, ARepetitionChangesNothing, "The ledger had\n  {before:?}, and has\n  {after:?}.");
    Ok(())
}
