//! Says by which edition of the count an election's rules are to be explained.

use voting_core::count::Edition;
use voting_core::election::Phase;
use voting_core::state::ElectionState;

/// Returns the edition that an election has or, while it is a draft, expects to get.
pub(crate) fn expected_edition(election: &ElectionState) -> Edition {
    if matches!(election.phase(), Phase::Draft | Phase::Ready) { Edition::LATEST } else { election.edition() }
}
