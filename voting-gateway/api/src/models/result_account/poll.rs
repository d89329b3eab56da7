//! A poll: a choice between answers such as *Pizza* and *Sushi*, which elects nobody.
//!
//! Names do not tell things from people, and a definition has no field for it. So a poll is marked by a setting that has no effect:
//! it has no quorum, and yet measures that quorum by weight. The mark only changes how the result is worded.

use voting_core::count::bylaws::Bylaws;
use voting_core::count::{CountMethodId, QuorumOf, Ties};
use voting_core::election::{Contest, ContestOption};

use crate::full::NewContest;

impl NewContest {
    /// Creates a choice of one answer. Its result reads "Most votes: Pizza", not "Pizza is elected", and a tie stays a tie.
    ///
    /// In JSON, this is `"method": "plurality", "ties": "fail", "quorum_of": "weight"`, with one seat and no quorum or majority.
    #[must_use]
    pub fn poll(question: String, answers: &[ContestOption]) -> Self {
        Self {
            ties: Some(Ties::Fail.into()),
            quorum_of: Some(QuorumOf::Weight.into()),
            ..Self::new(question, CountMethodId::Plurality, answers)
        }
    }
}

/// Whether a contest is one that [`NewContest::poll`] asks for. It must have its clauses.
pub(super) fn is_poll(contest: &Contest, bylaws: &Bylaws) -> bool {
    let thresholds = contest.thresholds;
    contest.method == CountMethodId::Plurality
        && contest.seats == 1
        && thresholds.ties() == Ties::Fail
        && thresholds.quorum_of() == QuorumOf::Weight
        && !thresholds.demands()
        && !thresholds.has_clauses()
        && bylaws.is_empty()
}
