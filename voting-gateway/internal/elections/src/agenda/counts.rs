//! What the agenda needs to know of a counted vote: whether it is carried, and which ties a casting vote could end.

use std::sync::LazyLock;

use voting_api::full::Fields;
use voting_api::{OpenTie, PlainVerdict, ResultAccount, Scale};
use voting_core::declared::casting_tie;
use voting_core::entry::Wording;
use voting_core::state::{ElectionState, LedgerState};

use crate::elections::disclosure::Memo;
use crate::elections::outcome::is_public;

/// The counts that were read, by the digest of their vote's state. A projector asks for the agenda four times a second.
static READ: LazyLock<Memo<Count>> = LazyLock::new(Memo::default);

/// The outcome of a vote.
#[derive(Clone)]
pub(super) struct Count {
    /// Whether its first question is a motion that is carried.
    pub(super) is_carried: bool,
    /// They give figures away, so they may be shown only once the vote is published.
    pub(super) ties: Vec<OpenTie>,
}

impl Count {
    /// Returns the outcome of a vote once it is public.
    pub(super) fn of(state: &LedgerState, vote: &ElectionState) -> Option<Self> {
        if !is_public(state, vote) {
            return None;
        }
        Some(READ.get(vote.digest(), || Self::read(vote)))
    }

    fn read(vote: &ElectionState) -> Self {
        let accounts = ResultAccount::without_review(vote, Scale::WHOLE);
        Self {
            is_carried: accounts.first().is_some_and(|account| account.verdict == PlainVerdict::Carried),
            ties: accounts.iter().filter_map(|account| tie_in(vote, account.contest)).collect(),
        }
    }
}

/// Returns the original and the present name of each of a question's options.
pub fn spellings(vote: &ElectionState, question: u16) -> Vec<(&str, &str)> {
    let options = vote.definition().contests.get(usize::from(question)).into_iter().flat_map(|contest| &contest.options);
    let present = |option: u16| vote.wording(&Wording::Option { question, option });
    (0_u16..).zip(options).map(|(at, option)| (option.name.as_str(), present(at).unwrap_or(&option.name))).collect()
}

/// Returns a name as it reads after all corrections.
pub fn as_corrected(spellings: &[(&str, &str)], name: &str) -> String {
    spellings.iter().find(|(original, _)| *original == name).map_or(name, |(_, present)| *present).to_owned()
}

fn tie_in(vote: &ElectionState, contest: u16) -> Option<OpenTie> {
    let found = casting_tie(vote, contest)?;
    let spellings = spellings(vote, contest);
    let tie = Fields::<OpenTie> {
        vote: vote.id().to_string(),
        contest,
        candidates: found.candidates.iter().map(|name| as_corrected(&spellings, name)).collect(),
        seats: found.seats,
        seat_names: Some(found.seat_names).filter(|names| !names.is_empty()),
    };
    Some(tie.build())
}
