//! The questions that are put to a hall, and how its members answer them.

use voting_client::{Choice, Question};

const CANDIDATES: [&str; 5] = ["Ada", "Bob", "Cyd", "Dan", "Eve"];

#[derive(Clone, Copy)]
pub(crate) enum Kind {
    Motion,
    Ranking,
}

impl Kind {
    pub(crate) fn question(self) -> Question {
        match self {
            Self::Motion => Question::motion("Buy a boat"),
            Self::Ranking => Question::ranking("Chair", CANDIDATES),
        }
    }

    pub(crate) fn choice(self, member: usize) -> Choice {
        match self {
            Self::Motion => Choice::one(if member.is_multiple_of(3) { "Against" } else { "For" }),
            Self::Ranking => Choice::ranked(CANDIDATES.into_iter().cycle().skip(member % 7).take(CANDIDATES.len())),
        }
    }
}
