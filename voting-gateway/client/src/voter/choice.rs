//! A voter's answers, by the names of the options.

use voting_core::ballot::{Selection, SelectionError};
use voting_core::count::bylaws::{BallotKind, Bylaws};
use voting_core::election::{Contest, Terms};
use voting_core::ranking::Ranking;
use voting_core::text::is_same_name;

use crate::error::ChoiceError;

/// The answer to one question. Names are looked up with [`option_named`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Choice {
    /// No option.
    Blank,
    /// The marked options. On a ballot with yes and no, a mark is a yes. On one with strike-outs, it is for a whole list.
    Marks(Vec<String>),
    /// The ranks, the best first. Options in one rank are equal.
    Ranking(Vec<Vec<String>>),
    /// Options with their scores. Those left out get 0.
    Scores(Vec<(String, u16)>),
    /// Yes or no to each candidate, where the question's rules ask for that. The voter abstains on those who are left out.
    YesNo {
        /// Those who get a yes.
        yes: Vec<String>,
        /// Those who get a no.
        no: Vec<String>,
    },
    /// A list without some of its people, where the question's rules allow strike-outs.
    StrikeOuts {
        /// The list.
        list: String,
        /// Those who are struck out.
        struck: Vec<String>,
    },
}

impl Choice {
    /// Marks one option.
    pub fn one(name: impl Into<String>) -> Self {
        Self::several([name])
    }

    /// Marks several options.
    pub fn several(names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::Marks(names.into_iter().map(Into::into).collect())
    }

    /// Ranks options, the best first.
    pub fn ranked(names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::Ranking(names.into_iter().map(|name| vec![name.into()]).collect())
    }

    /// Gives options their scores.
    pub fn scored(scores: impl IntoIterator<Item = (impl Into<String>, u16)>) -> Self {
        Self::Scores(scores.into_iter().map(|(name, score)| (name.into(), score)).collect())
    }

    /// Says yes to some candidates, and no to others.
    pub fn yes_no(yes: impl IntoIterator<Item = impl Into<String>>, no: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::YesNo { yes: yes.into_iter().map(Into::into).collect(), no: no.into_iter().map(Into::into).collect() }
    }

    /// Chooses a list, and strikes some of its people out.
    pub fn list_without(list: impl Into<String>, struck: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::StrikeOuts { list: list.into(), struck: struck.into_iter().map(Into::into).collect() }
    }

    /// Converts the choice to what a ballot holds, and checks it against a question that has no rules of its own.
    pub fn selection(&self, contest: &Contest) -> Result<Selection, ChoiceError> {
        self.selection_under(contest, Bylaws::none())
    }

    /// Like [`Self::selection`], for a question with [these rules](Terms::bylaws).
    pub fn selection_under(&self, contest: &Contest, bylaws: &Bylaws) -> Result<Selection, ChoiceError> {
        let (question, ballot) = (|| contest.title.clone(), bylaws.ballot);
        let other_ballot = || ChoiceError::OtherBallot { question: question(), ballot };
        let selection = match self {
            Self::Blank => Selection::Blank,
            Self::Marks(names) if ballot == BallotKind::StrikeOuts => {
                let [list] = names.as_slice() else { return Err(other_ballot()) };
                strike_outs(contest, bylaws, list, &[])?
            }
            Self::Marks(names) => Selection::Marks(find_all(contest, names)?),
            Self::Ranking(ranks) => {
                let tiers = ranks.iter().map(|names| find_all(contest, names));
                Selection::Ranking(Ranking::from_tiers(tiers.collect::<Result<Vec<_>, _>>()?))
            }
            Self::Scores(scores) => {
                Selection::Scores(sorted(scores.iter().map(|(name, score)| Ok((find(contest, name)?, *score))))?)
            }
            Self::YesNo { yes, no } if ballot.is_yes_no() => answers(contest, yes, no)?,
            Self::StrikeOuts { list, struck } if ballot == BallotKind::StrikeOuts => strike_outs(contest, bylaws, list, struck)?,
            Self::YesNo { .. } | Self::StrikeOuts { .. } => return Err(other_ballot()),
        };
        selection.check_under(contest, bylaws).map_err(|reason| ChoiceError::NotAllowed { question: question(), reason })?;
        Ok(selection)
    }

    /// Reads a selection back by names. Returns `None` if it is sealed or absent.
    #[must_use]
    pub fn of(selection: &Selection, contest: &Contest, bylaws: &Bylaws) -> Option<Self> {
        let name = |option: u16| contest.options.get(usize::from(option)).map_or("?", |option| option.name.as_str()).to_owned();
        let options = contest.options.len() as u16;
        Some(match selection {
            _ if selection.is_absent() => return None,
            Selection::Sealed(_) => return None,
            Selection::Blank => Self::Blank,
            Selection::Marks(cells) if bylaws.ballot.is_yes_no() => {
                let (yes, no) = (
                    cells.iter().copied().filter(|cell| *cell < options),
                    cells.iter().filter_map(|cell| cell.checked_sub(options)),
                );
                Self::yes_no(yes.map(name), no.map(name))
            }
            Selection::Marks(cells) if bylaws.ballot == BallotKind::StrikeOuts => {
                let list = cells.iter().find_map(|cell| cell.checked_sub(options))?;
                let struck = standing_on(contest, bylaws, list).into_iter().filter(|option| !cells.contains(option));
                Self::list_without(*bylaws.list_names(contest).get(usize::from(list))?, struck.map(name))
            }
            Selection::Marks(marks) => Self::several(marks.iter().copied().map(name)),
            Selection::Scores(scores) => Self::scored(scores.iter().map(|(option, score)| (name(*option), *score))),
            Selection::Ranking(ranking) => Self::Ranking(ranking.tiers().map(|tier| tier.options().map(name).collect()).collect()),
        })
    }
}

/// Finds an option's index by its exact name, or else by the only name that differs just in case and joiners.
#[must_use]
pub fn option_named(contest: &Contest, name: &str) -> Option<u16> {
    index_among(&contest.options.iter().map(|option| option.name.as_str()).collect::<Vec<_>>(), name)
}

/// Converts one choice for each of these questions, which come with their indexes.
pub(super) fn selections(choices: &[Choice], questions: &[(usize, Contest)], terms: &Terms) -> Result<Vec<Selection>, ChoiceError> {
    if choices.len() != questions.len() {
        return Err(ChoiceError::Count { given: choices.len(), questions: questions.len() });
    }
    choices.iter().zip(questions).map(|(choice, (at, contest))| choice.selection_under(contest, terms.bylaws(*at))).collect()
}

fn index_among(names: &[&str], name: &str) -> Option<u16> {
    let numbered = || (0..=u16::MAX).zip(names.iter().copied());
    let lower = name.to_lowercase();
    let mut alike = numbered().filter(|(_, other)| is_same_name(&other.to_lowercase(), &lower));
    let found = numbered().find(|(_, other)| *other == name).or_else(|| alike.next().filter(|_| alike.next().is_none()));
    found.map(|(index, _)| index)
}

fn find(contest: &Contest, name: &str) -> Result<u16, ChoiceError> {
    option_named(contest, name).ok_or_else(|| ChoiceError::UnknownOption { question: contest.title.clone(), name: name.to_owned() })
}

fn find_all(contest: &Contest, names: &[String]) -> Result<Vec<u16>, ChoiceError> {
    sorted(names.iter().map(|name| find(contest, name)))
}

/// The cells for no follow those for yes.
fn answers(contest: &Contest, yes: &[String], no: &[String]) -> Result<Selection, ChoiceError> {
    let (mut cells, mut against) = (find_all(contest, yes)?, Vec::new());
    for name in no {
        let option = find(contest, name)?;
        if cells.contains(&option) {
            return Err(ChoiceError::YesAndNo { question: contest.title.clone(), name: name.clone() });
        }
        // The ballot's own check would name the cell, and not the option.
        if contest.withdrawn.contains(&option) {
            return Err(ChoiceError::NotAllowed { question: contest.title.clone(), reason: SelectionError::Withdrawn { option } });
        }
        against.push(contest.options.len() as u16 + option);
    }
    against.sort_unstable();
    cells.extend(against);
    Ok(if cells.is_empty() { Selection::Blank } else { Selection::Marks(cells) })
}

/// A ballot marks those who are left on the list, and then the list.
fn strike_outs(contest: &Contest, bylaws: &Bylaws, list: &str, struck: &[String]) -> Result<Selection, ChoiceError> {
    let question = || contest.title.clone();
    let chosen = index_among(&bylaws.list_names(contest), list);
    let chosen = chosen.ok_or_else(|| ChoiceError::UnknownList { question: question(), name: list.to_owned() })?;
    let (mut cells, lists) = (standing_on(contest, bylaws, chosen), bylaws.list_indexes(contest));
    for name in struck {
        let option = find(contest, name)?;
        if lists.get(usize::from(option)) != Some(&chosen) {
            return Err(ChoiceError::OffTheList { question: question(), name: name.clone(), list: list.to_owned() });
        }
        cells.retain(|cell| *cell != option);
    }
    cells.push(contest.options.len() as u16 + chosen);
    Ok(Selection::Marks(cells))
}

/// Returns the options on a list that have not withdrawn.
fn standing_on(contest: &Contest, bylaws: &Bylaws, list: u16) -> Vec<u16> {
    let options = (0..=u16::MAX).zip(bylaws.list_indexes(contest));
    options.filter(|(option, own)| *own == list && !contest.withdrawn.contains(option)).map(|(option, _)| option).collect()
}

fn sorted<T: Ord>(items: impl Iterator<Item = Result<T, ChoiceError>>) -> Result<Vec<T>, ChoiceError> {
    let mut items = items.collect::<Result<Vec<_>, _>>()?;
    items.sort_unstable();
    Ok(items)
}

#[cfg(test)]
mod tests {
    use voting_core::count::bylaws::{Labelled, Lists};
    use voting_core::election::CountMethodId;
    use voting_core::testing::definition;

    use super::*;

    #[test]
    fn each_question_takes_one_choice_that_its_rules_allow() {
        let contests: Vec<_> = definition(1, &["Ada", "Bob", "BOB"]).contests.into_iter().enumerate().collect();
        let select = |choice| selections(&[choice], &contests, &Terms::default());
        assert_eq!(select(Choice::one("ada")).unwrap(), [Selection::Marks(vec![0])]);
        assert_eq!(select(Choice::one("BOB")).unwrap(), [Selection::Marks(vec![2])]);
        for unknown in ["bob", "1", ""] {
            assert!(matches!(select(Choice::one(unknown)), Err(ChoiceError::UnknownOption { .. })), "{unknown}");
        }
        for wrong in [Choice::several(["Bob", "Ada"]), Choice::ranked(["Ada"]), Choice::scored([("Ada", 1)])] {
            assert!(matches!(select(wrong), Err(ChoiceError::NotAllowed { .. })));
        }
        assert!(matches!(select(Choice::yes_no(["Ada"], ["Bob"])), Err(ChoiceError::OtherBallot { .. })));
        assert_eq!(selections(&[], &contests, &Terms::default()), Err(ChoiceError::Count { given: 0, questions: 1 }));
    }

    /// Ada, Bob and Dan stand for Red, and Cyd for Blue. Dan has withdrawn.
    fn question(ballot: BallotKind) -> (Contest, Bylaws) {
        let people = [("Ada", "Red"), ("Bob", "Red"), ("Cyd", "Blue"), ("Dan", "Red")];
        let contest = Contest::new("Council", CountMethodId::Approval, people.map(|(name, _)| name));
        let mut bylaws = Bylaws::default();
        (bylaws.ballot, bylaws.lists) = (ballot, (ballot == BallotKind::StrikeOuts).then(Lists::default));
        bylaws.candidates = people.map(|(name, list)| Labelled::new(name).with("list", list)).into();
        (Contest { max: 2, withdrawn: vec![3], ..contest }, bylaws)
    }

    #[test]
    fn yes_and_no_become_cells_and_are_read_back() {
        let (contest, bylaws) = question(BallotKind::YesNo);
        let select = |choice: Choice| choice.selection_under(&contest, &bylaws);
        let (choice, cells) = (Choice::yes_no(["Bob"], ["Ada", "Cyd"]), Selection::Marks(vec![1, 4, 6]));
        assert_eq!((select(choice.clone()), Choice::of(&cells, &contest, &bylaws)), (Ok(cells.clone()), Some(choice)));
        assert!(matches!(select(Choice::yes_no(["Ada"], ["ada"])), Err(ChoiceError::YesAndNo { .. })));
        for wrong in [Choice::several(["Ada", "Bob", "Cyd"]), Choice::yes_no(["Ada"], ["Dan"])] {
            assert!(matches!(select(wrong), Err(ChoiceError::NotAllowed { .. })));
        }
    }

    #[test]
    fn strike_outs_leave_the_rest_of_a_list_and_are_read_back() {
        let (contest, bylaws) = question(BallotKind::StrikeOuts);
        let select = |choice: Choice| choice.selection_under(&contest, &bylaws);
        let (choice, cells) = (Choice::list_without("Red", ["Ada"]), Selection::Marks(vec![1, 4]));
        assert_eq!((select(choice.clone()), Choice::of(&cells, &contest, &bylaws)), (Ok(cells.clone()), Some(choice)));
        assert_eq!(select(Choice::one("blue")), Ok(Selection::Marks(vec![2, 5])));
        assert!(matches!(select(Choice::one("Ada")), Err(ChoiceError::UnknownList { .. })));
        assert!(matches!(select(Choice::list_without("Red", ["Cyd"])), Err(ChoiceError::OffTheList { .. })));
    }
}
