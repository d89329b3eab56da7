//! What an election adds up: one sum for each contest, and then the further sums that its bylaws ask for.

use std::borrow::Cow;

use voting_count::internal::QuestionRules;

use super::{BallotForm, Contest, DefinitionError, ElectionDefinition, Terms, Weighing};
use crate::count::bylaws::{Base, Bylaws, Flaw, Measure};
use crate::english::message;
use crate::sealed::{MAX_SEALED_SUMS, SealedContest, check_contests};

/// A part of one contest's ballots that is added up a second time: those of one audience, or all of them in another unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct FurtherSum {
    /// The index of the contest.
    pub contest: usize,
    /// The index of the audience whose ballots it has, or `None` for everyone's.
    pub audience: Option<u8>,
    /// Whether every voter counts once.
    pub is_by_head: bool,
    /// Whether it adds up the votes. Otherwise it only counts who voted, which is public anyway.
    pub has_votes: bool,
}

impl Terms {
    /// The further sums, contest by contest. In a tally and in the encrypted sums, they follow the last contest, and
    /// [`Terms::weight_in`] takes their index there.
    pub fn further_sums(&self) -> impl Iterator<Item = FurtherSum> {
        self.all_bylaws().iter().enumerate().flat_map(move |(contest, bylaws)| {
            let question = self.question(contest);
            bylaws.views(question.is_by_head).into_iter().map(move |view| {
                let among = view.among.and_then(|group| self.audiences().iter().position(|name| *name == group));
                let audience = among.map(|audience| audience as u8).or(question.audience);
                FurtherSum { contest, audience, is_by_head: view.is_by_head, has_votes: view.has_sums }
            })
        })
    }

    /// Describes the sum at this index of a tally, whether it is a contest's own or a further one.
    #[must_use]
    pub fn sum_at(&self, index: usize) -> FurtherSum {
        let further = index.checked_sub(self.all_bylaws().len()).and_then(|at| self.further_sums().nth(at));
        let question = self.question(index);
        further.unwrap_or(FurtherSum {
            contest: index,
            audience: question.audience,
            is_by_head: question.is_by_head,
            has_votes: true,
        })
    }

    /// Says whose ballots the sum at this index has, and what they weigh. A contest's own sum has the contest's index.
    #[doc(hidden)]
    #[must_use]
    pub fn weighing(&self, index: usize) -> Weighing {
        let FurtherSum { audience, is_by_head, .. } = self.sum_at(index);
        Weighing { audience, is_by_head }
    }

    /// [Joins](super::Question::rules_for) the contest at this index with its other rules.
    #[doc(hidden)]
    #[must_use]
    pub fn rules_for<'a>(&'a self, at: usize, contest: &'a Contest) -> QuestionRules<'a> {
        self.question(at).rules_for(contest, self.bylaws(at))
    }

    /// Whether weights count in any question whose ballots are rankings.
    #[doc(hidden)]
    #[must_use]
    pub fn weigh_rankings(&self, definition: &ElectionDefinition) -> bool {
        let mut contests = definition.contests.iter().enumerate();
        contests.any(|(at, contest)| contest.method.form() == BallotForm::Ranking && self.weighing(at).is_weighted())
    }

    /// Returns the definition as ballots and tellers see it: with an option for each of a contest's [cells](Bylaws::cells).
    #[must_use]
    pub fn cells<'a>(&self, definition: &'a ElectionDefinition) -> Cow<'a, ElectionDefinition> {
        let mut cells = Cow::Borrowed(definition);
        for (at, (bylaws, contest)) in self.all_bylaws().iter().zip(&definition.contests).enumerate() {
            if let Cow::Owned(contest) = bylaws.cells(contest) {
                cells.to_mut().contests[at] = contest;
            }
        }
        cells
    }

    /// Like [`Terms::cells`], with a copy of its contest for each further sum.
    pub(crate) fn tallied<'a>(&self, definition: &'a ElectionDefinition) -> Cow<'a, ElectionDefinition> {
        let mut tallied = self.cells(definition);
        for sum in self.further_sums() {
            let copy = tallied.contests.get(sum.contest).cloned();
            tallied.to_mut().contests.extend(copy);
        }
        tallied
    }

    /// Returns the sealed form of each contest, with its bounds and its further sums.
    pub(super) fn sealed_contests(&self, definition: &ElectionDefinition) -> Result<Vec<SealedContest>, DefinitionError> {
        let seal = |(contest, rules): (usize, &Contest)| {
            let sealed = SealedContest::under(rules, self.bylaws(contest), self.question(contest).is_by_head);
            let sealed = sealed.map_err(|reason| DefinitionError::Unsealable { contest, method: rules.method, reason })?;
            Ok(if self.question(contest).audience.is_some() { sealed.optional() } else { sealed })
        };
        let contests = definition.contests.iter().enumerate().map(seal).collect::<Result<Vec<_>, DefinitionError>>()?;
        check_contests(&contests).map_err(DefinitionError::SealedBallot)?;
        if contests.iter().map(SealedContest::all_sums).sum::<usize>() > MAX_SEALED_SUMS {
            return Err(DefinitionError::Terms { reason: message!("terms-many-sums") });
        }
        Ok(contests)
    }

    /// Checks each contest's bylaws against the election. New ones must not contradict each other either.
    pub(super) fn check_bylaws(&self, definition: &ElectionDefinition, is_new: bool) -> Result<(), DefinitionError> {
        let all = self.all_bylaws();
        if !self.have_bylaws() {
            return Ok(());
        }
        if all.len() != definition.contests.len() || all.iter().all(Bylaws::is_empty) || self.quorum().is_some() {
            return Err(DefinitionError::Terms { reason: message!("terms-bylaws") });
        }
        let rules = self.complete(definition.clone());
        all.iter().zip(&rules.contests).enumerate().filter(|(_, (bylaws, _))| !bylaws.is_empty()).try_for_each(
            |(contest, (bylaws, rules))| {
                let own = if is_new { bylaws.check(rules) } else { bylaws.check_applicable(rules) };
                let is_mixed = definition.secrecy.trustees().is_some() && rules.method.form() == BallotForm::Ranking;
                own.and_then(|()| self.check_conditions(contest, is_mixed))
                    .map_err(|flaw| DefinitionError::Bylaws { contest, flaw })
            },
        )
    }

    fn check_conditions(&self, contest: usize, is_mixed: bool) -> Result<(), Flaw> {
        let question = self.question(contest);
        for (at, condition) in self.bylaws(contest).conditions.iter().enumerate() {
            let field = |key: &str| format!("conditions[{at}].{key}");
            if let Some(group) = &condition.among {
                Flaw::require(self.audiences().contains(group), &field("among"), message!("flaw-no-group").with("group", group))?;
                Flaw::require(question.audience.is_none(), &field("among"), message!("flaw-group-question"))?;
            }
            let needs_meeting = condition.measure == Measure::Attendance || condition.base() == Some(Base::Present);
            Flaw::require(!needs_meeting || self.vote().is_some(), &field("measure"), message!("flaw-no-meeting"))?;
            let key = field(if condition.among.is_some() { "among" } else { "by" });
            let adds_votes = condition.view(question.is_by_head).is_some_and(|view| view.has_sums);
            Flaw::require(!adds_votes || !is_mixed, &key, message!("flaw-mixed"))?;
            let reason = message!("flaw-paper");
            Flaw::require(!adds_votes || self.paper().is_none(), &key, reason)?;
        }
        Ok(())
    }

    /// Whether a condition is a share of the roll, so that the roll must be weighed.
    pub(crate) fn need_roll_weight(&self) -> bool {
        let mut conditions = self.all_bylaws().iter().flat_map(|bylaws| &bylaws.conditions);
        conditions.any(|condition| matches!(condition.base(), Some(Base::Entitled | Base::RootOfEntitled)))
    }
}
