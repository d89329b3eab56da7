//! Which of an election's questions a voter may answer.

use voting_api::{EntitlementModel, ParsedElection};
use voting_core::ballot::Selection;
use voting_core::election::{Contest, Precedence, Terms};

use super::booth::Booth;
use super::choice::{self, Choice};
use super::standing::{Seat, Standing};
use crate::error::{ChoiceError, Error, Result, VoteError};

impl Booth {
    /// The election's terms, which the context that ballots are bound to confirms. They have each contest's
    /// [question](Terms::question), with its text, files and audience, and its [own rules](Terms::bylaws).
    #[must_use]
    pub const fn terms(&self) -> &Terms {
        &self.terms
    }

    /// Returns the contests that this voter may answer, each with its index. Their thresholds have the required majority, and the
    /// withdrawn options are marked.
    pub fn questions(&self) -> Result<Vec<(usize, Contest)>> {
        let mut own = Vec::new();
        for (at, contest) in self.contests.iter().enumerate() {
            if self.may_answer(at)? {
                own.push((at, contest.clone()));
            }
        }
        Ok(own)
    }

    /// Converts one choice for each of [`Self::questions`] to a whole ballot.
    pub fn selections(&self, choices: &[Choice]) -> Result<Vec<Selection>> {
        self.check_has_question()?;
        self.complete(choice::selections(choices, &self.questions()?, &self.terms)?)
    }

    /// Completes one selection for each of [`Self::questions`] to a whole ballot, in which the other contests are absent.
    pub fn complete(&self, own: Vec<Selection>) -> Result<Vec<Selection>> {
        let questions = self.questions()?;
        if own.len() != questions.len() {
            return Err(ChoiceError::Count { given: own.len(), questions: questions.len() }.into());
        }
        let mut all = vec![Selection::absent(); self.contests.len()];
        for ((at, _), selection) in questions.into_iter().zip(own) {
            if let Some(place) = all.get_mut(at) {
                *place = selection;
            }
        }
        Ok(all)
    }

    /// Whether the office has marked this voter as having voted on paper.
    #[must_use]
    pub const fn is_on_paper(&self) -> bool {
        matches!(self.standing, Standing::Known(EntitlementModel { on_paper: true, .. }))
    }

    fn may_answer(&self, contest: usize) -> Result<bool> {
        if let Seat::Entitled(ballot) = &self.seat {
            return Ok(ballot.contests.get(contest).copied().unwrap_or_default());
        }
        match &self.standing {
            _ if self.terms.question(contest).audience.is_none() => Ok(true),
            Standing::Known(entitlement) => Ok(entitlement.contests.get(contest).copied().unwrap_or_default()),
            Standing::Refused(problem) => {
                self.check_eligible()?;
                Err(Error::Refused(problem.clone()))
            }
            Standing::Unasked => Ok(true),
        }
    }

    /// The ledger accepts a ballot that answers nothing, and its voter would believe that they had voted.
    pub(super) fn check_has_question(&self) -> Result<(), VoteError> {
        if !self.questions().is_ok_and(|questions| questions.is_empty()) {
            return Ok(());
        }
        self.check_eligible()?;
        Err(VoteError::NoQuestion { election: self.election.id, title: self.election.full.title.clone() })
    }

    /// Checks that an online ballot of this voter could count.
    pub(super) fn check_not_on_paper(&self) -> Result<(), VoteError> {
        if !self.is_on_paper() || self.terms.paper() == Some(Precedence::OnlineWins) {
            return Ok(());
        }
        let ParsedElection { id, full, .. } = &self.election;
        Err(VoteError::VotedOnPaper { election: *id, title: full.title.clone() })
    }
}
