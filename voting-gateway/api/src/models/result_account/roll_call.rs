//! How one member voted in a vote by name.

use voting_core::ballot::{Selection, split_sequence};
use voting_core::election::{Contest, Phase, Secrecy};
use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;

/// The ballot that counts for a member in a vote by name.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct MemberVote {
    /// Whether the holder of their proxy cast it online.
    pub is_by_proxy: bool,
    /// Whether it is on paper.
    pub is_on_paper: bool,
    /// Their answer to each question.
    pub answers: Vec<NamedAnswer>,
}

/// A member's answer to one question.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum NamedAnswer {
    /// Their choice, without words of any language, such as `Ada > Grace = Alan`.
    Chose(String),
    /// They left it blank.
    Abstained,
    /// They were not allowed to answer it.
    NotEntitled,
    /// It is on paper, so the ledger has only the tellers' sums.
    OnPaper,
}

impl MemberVote {
    /// Looks up a member's ballot. Returns `None` if none counts, if the vote is secret, and until it is published.
    #[must_use]
    pub fn of(vote: &ElectionState, member: &Pseudonym) -> Option<Self> {
        if vote.definition().secrecy != Secrecy::Open || vote.phase() != Phase::Published {
            return None;
        }
        let contests = &vote.definition().contests;
        if vote.paper().is_some_and(|paper| paper.is_marked(member)) && !vote.is_paper_set_aside(member) {
            let entitlement = vote.entitlement_of(member)?;
            let may_answer =
                |place: usize| vote.terms().question(place).audience.is_none_or(|group| entitlement.is_in(group.into()));
            let answer = |place: usize| if may_answer(place) { NamedAnswer::OnPaper } else { NamedAnswer::NotEntitled };
            return Some(Self { is_by_proxy: false, is_on_paper: true, answers: (0..contests.len()).map(answer).collect() });
        }
        let counted = vote.voter(member)?.counted?;
        let answers =
            contests.iter().zip(counted.selections()?).map(|(contest, chosen)| NamedAnswer::of(contest, chosen)).collect();
        Some(Self { is_by_proxy: split_sequence(counted.sequence).0 > 0, is_on_paper: false, answers })
    }
}

impl NamedAnswer {
    pub(super) fn of(contest: &Contest, selection: &Selection) -> Self {
        let name = |option: u16| contest.options.get(usize::from(option)).map_or("", |option| option.name.as_str());
        Self::Chose(match selection {
            _ if selection.is_absent() => return Self::NotEntitled,
            Selection::Blank | Selection::Sealed(_) => return Self::Abstained,
            Selection::Marks(marks) => marks.iter().map(|mark| name(*mark)).collect::<Vec<_>>().join(", "),
            Selection::Scores(scores) => {
                scores.iter().map(|(option, score)| format!("{}: {score}", name(*option))).collect::<Vec<_>>().join(", ")
            }
            Selection::Ranking(ranking) => {
                ranking.tiers().map(|tier| tier.options().map(name).collect::<Vec<_>>().join(" = ")).collect::<Vec<_>>().join(" > ")
            }
        })
    }
}
