//! The policy for results that would reveal individual votes although the ballots are sealed. Elections and meetings share it.
//!
//! It counts people, not ballots: a holder of proxies knows all the ballots that they cast, and usually fills them in alike. With
//! few people, each learns much about the others. Unequal [weights](voting_gateway_rolls::weights) can give votes away too.
//!
//! | when | who is examined | type | what follows |
//! |---|---|---|---|
//! | before a meeting's vote | those entitled to it | [`forecast()`] | the chair and the members are warned |
//! | after the decryption | those who voted | [`Disclosure`] | only the organisers see the result, until they publish it |
//!
//! Where conditions have groups added up separately, the same goes for each [part](voting_gateway_rolls::weights::Part) of the voters whose sums
//! follow from the result.
//!
//! [`Threshold`] is the only difference between an election and a hall.

mod blocs;
pub mod forecast;
mod groups;
mod memo;
mod public;
mod result;

use voting_core::state::ElectionState;
use voting_gateway_rolls::weights::MIN_PEOPLE;

pub use forecast::{forecast, warn_of_difference};
pub use memo::Memo;
pub use public::{has_public_sealed_ballots, has_unpublished_result, why_hidden};
pub use result::{Disclosure, has_unexamined_figures, is_held};

/// With fewer people than this, each learns much about the others.
pub const MIN_ANONYMOUS_BALLOTS: u64 = 10;

/// How readily a result is held.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Threshold {
    /// Only if it singles somebody out. A hall waits for its result, and many of its votes are small or unanimous.
    SinglesOut,
    /// Also if it is small or unanimous. An organiser's second look at an election delays nobody.
    TellsMuch,
}

impl Threshold {
    fn of(election: &ElectionState) -> Self {
        if election.meeting_id().is_some() { Self::SinglesOut } else { Self::TellsMuch }
    }

    const fn min_people(self) -> u64 {
        match self {
            Self::SinglesOut => MIN_PEOPLE,
            Self::TellsMuch => MIN_ANONYMOUS_BALLOTS,
        }
    }
}
