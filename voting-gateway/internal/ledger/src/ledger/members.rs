//! Finds voters, keys and ballots where a meeting keeps them for its votes, or where a proxy stands between key and voter.

use std::collections::BTreeSet;

use voting_core::crypto::PublicKey;
use voting_core::entry::Proceeding;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::{Attendance, CountedBallot, ElectionState};

use super::caches::vacant_key;

/// Returns the id under which an election's voters have their labels, pseudonyms and access codes. A vote uses its meeting's.
pub fn roll_id(election: &ElectionState) -> ElectionId {
    election.meeting_id().unwrap_or_else(|| election.id())
}

/// Returns a voter's counted ballot, unless the holder of their proxy has cast it.
pub fn own_ballot(election: &ElectionState, voter: &Pseudonym) -> Option<CountedBallot> {
    election.voter(voter)?.counted.filter(|ballot| election.proxy_number(ballot.sequence) == 0)
}

/// Returns the members who have ever granted a proxy. It follows the proxies' numbers, so a full hall costs nothing.
pub fn grantors(attendance: &Attendance) -> BTreeSet<Pseudonym> {
    (1..=u32::MAX).map_while(|number| attendance.grantor(number)).collect()
}

/// Returns a voter's or a representative's current key, unless it is a vacant one. `meeting` comes from [`meeting_of`](super::Ledgers::meeting_of).
pub fn own_key(meeting: &ElectionState, voter: &Pseudonym) -> Option<PublicKey> {
    let key = meeting.voter(voter).map(|record| record.key).or_else(|| meeting.proceedings().representative(voter))?;
    (!meeting.terms().have_attendance() || key != vacant_key(meeting.id(), voter)).then_some(key)
}

/// Returns the voter or the representative who has, or had, this key. `meeting` comes from [`meeting_of`](super::Ledgers::meeting_of).
pub fn signer_of(meeting: &ElectionState, key: &PublicKey) -> Option<Pseudonym> {
    meeting.voter_of_key(key).map(|(voter, _)| voter).or_else(|| {
        meeting.proceedings().iter().find_map(|minuted| match &minuted.proceeding {
            Proceeding::Representative { pseudonym, key: own } if own == key => Some(*pseudonym),
            _ => None,
        })
    })
}

#[cfg(test)]
mod tests {
    use voting_core::election::Phase;
    use voting_core::entry::AttendanceChange;
    use voting_core::testing::chain::{TestChain, pseudonym};
    use voting_core::testing::meetings::{announce, charter, grant};

    use super::*;

    #[test]
    fn those_who_only_attend_are_no_grantors() {
        let mut meeting = announce(TestChain::new(1), charter(1)).unwrap();
        meeting.advance(Phase::Open).unwrap();
        meeting.attend([0, 1], grant(2)).unwrap();
        meeting.attend([0], grant(3)).unwrap();
        meeting.attend([1], AttendanceChange::Revoke).unwrap();
        for arrivals in [2..3, 3..6] {
            meeting.attend(arrivals, AttendanceChange::Arrive).unwrap();
            assert_eq!(grantors(meeting.election().attendance()), BTreeSet::from([pseudonym(0), pseudonym(1)]));
        }
    }
}
