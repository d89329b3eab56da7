//! How one member voted in a vote by name.

use voting_core::ballot::{Selection, split_sequence};
use voting_core::count::bylaws::{BallotKind, Bylaws};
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
    /// Their choice, without words of any language, such as `Ada > Grace = Alan`, or `Ada (+), Alan (-)` for yes and no.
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
        let answer = |(place, (contest, chosen))| NamedAnswer::under(contest, vote.terms().bylaws(place), chosen);
        let answers = contests.iter().zip(counted.selections()?).enumerate().map(answer).collect();
        Some(Self { is_by_proxy: split_sequence(counted.sequence).0 > 0, is_on_paper: false, answers })
    }
}

impl NamedAnswer {
    /// Like [`Self::of`], where marks beyond the options stand for a no or for a list.
    pub(super) fn under(contest: &Contest, bylaws: &Bylaws, selection: &Selection) -> Self {
        let marks = match selection {
            Selection::Marks(marks) if !selection.is_absent() => marks,
            _ => return Self::of(contest, selection),
        };
        let (options, is_marked) = (contest.options.len() as u16, |cell: u16| marks.contains(&cell));
        let people = (0_u16..).zip(&contest.options);
        if bylaws.ballot.is_yes_no() {
            let answers = people.filter(|(at, _)| is_marked(*at) || is_marked(options + at));
            let answers = answers.map(|(at, option)| format!("{} ({})", option.name, if is_marked(at) { '+' } else { '-' }));
            Self::Chose(answers.collect::<Vec<_>>().join(", "))
        } else if bylaws.ballot == BallotKind::StrikeOuts {
            let list = (options..).zip(bylaws.list_names(contest)).find(|(at, _)| is_marked(*at)).map_or("", |(_, name)| name);
            let kept: Vec<_> = people.filter(|(at, _)| is_marked(*at)).map(|(_, option)| option.name.as_str()).collect();
            Self::Chose(format!("{list} ({})", kept.join(", ")))
        } else {
            Self::of(contest, selection)
        }
    }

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
