//! Votes that follow another: the same questions again, or a run-off for one of them.
//!
//! Such a vote's id follows from the earlier one, as that of an election's run-off does. So two chairs open only one.

use voting_api::codes::Code;
use voting_api::{RepeatVote, RunOffKeep, VoteTime};
use voting_core::election::{Charter, Phase, VoteOf};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::derive::{Derived, Start, derive, standing};
use voting_gateway_elections::elections::disclosure::is_held;

use super::service::Meetings;
use super::since::{all_corrections, check_is_current, undone_by_repeat, unsettled_seat_names, with_all_withdrawals};

impl Meetings {
    /// Calls the vote that follows `earlier`, and returns its id. `title` makes its title from the subject.
    pub async fn repeat_vote(
        &self,
        meeting: &ElectionState,
        earlier: &ElectionState,
        request: RepeatVote,
        title: impl FnOnce(&str) -> String,
    ) -> Result<ElectionId, Problem> {
        let next = self.derive_repeat(meeting, earlier, request, title)?;
        self.call_derived(meeting, next.charter).await
    }

    /// Returns the vote that [`Self::repeat_vote`] would call.
    pub fn derive_repeat(
        &self,
        meeting: &ElectionState,
        earlier: &ElectionState,
        RepeatVote { keep, contest }: RepeatVote,
        title: impl FnOnce(&str) -> String,
    ) -> Result<Derived, Problem> {
        if !(earlier.phase().is_finished() || is_held(earlier)) || !earlier.is_called() {
            return Err(Problem::new(Code::WrongPhase, "only a vote that has been called and is over can be repeated"));
        }
        if is_held(earlier) && (keep != RunOffKeep::All || contest.is_some_and(|contest| contest > 0)) {
            return Err(Code::FiguresHeld.into());
        }
        self.outlined(meeting.id(), |outline| check_is_current(outline, earlier))?;
        let run_off = self.chosen_run_off(earlier, keep, contest)?;
        let start = if run_off.is_some() { Start::RunOff } else { Start::BoundWords };
        let mut derived = derive(earlier, start, |whole| {
            let mut charter = match &run_off {
                Some(run_off) => self.elections.run_off_charter(earlier, whole, run_off, String::new())?,
                None => {
                    let whole = self.outlined(meeting.id(), |outline| Ok(with_all_withdrawals(outline, earlier, whole)))?;
                    self.same_again(earlier, whole)?
                }
            };
            charter.definition.title = title(&self.subject(earlier, &charter));
            charter.terms = charter.terms.with_vote(VoteOf { meeting: meeting.id(), follows: Some(earlier.id()) });
            Ok(charter)
        })?;
        // A request that is sent twice finds the vote that the first has called, until that is over.
        if self.ledgers.chains().election(derived.charter.definition.id).is_some_and(|again| again.phase().is_finished()) {
            return Err(Problem::new(Code::WrongPhase, "this vote has been repeated already: go on from its latest round"));
        }
        if run_off.is_none() {
            let undone = self.outlined(meeting.id(), |outline| Ok(undone_by_repeat(outline, earlier, &derived.charter)))?;
            derived.differences.ballot = [undone, derived.differences.ballot].concat();
        }
        derived.differences.ballot.extend(unsettled_seat_names(meeting, earlier));
        Ok(derived)
    }

    /// Calls a vote, and returns its id. If it follows another, it has that one's typos, so it gets their corrections too.
    pub(super) async fn call_derived(&self, meeting: &ElectionState, charter: Charter) -> Result<ElectionId, Problem> {
        let id = charter.definition.id;
        let corrections = match charter.terms.vote().and_then(|vote| vote.follows) {
            Some(earlier) => {
                let earlier = self.current(earlier)?;
                self.outlined(meeting.id(), |outline| Ok(all_corrections(outline, &earlier, &charter)))?
            }
            None => Vec::new(),
        };
        self.create_vote(meeting, charter, VoteTime::Now).await?;
        for correction in corrections {
            let vote = self.current(id)?;
            // A repeated request adds only what is missing.
            let is_corrected = vote.corrections().iter().any(|made| made.correction.place() == correction.place());
            if vote.phase() == Phase::Open && !is_corrected {
                Box::pin(self.elections.correct(&vote, *correction.place(), correction.corrected(), correction.note())).await?;
            }
        }
        Ok(id)
    }

    /// Gives a charter the id of the vote that asks all of `earlier`'s questions again.
    pub(super) fn same_again(&self, earlier: &ElectionState, mut charter: Charter) -> Result<Charter, Problem> {
        charter.definition.id = self.elections.repetition_id(earlier.id()).ok_or(Code::NoRunOff)?;
        Ok(charter)
    }

    /// Returns what the vote that follows `earlier` is about, in corrected words: its only question, or the first round's title.
    fn subject(&self, earlier: &ElectionState, next: &Charter) -> String {
        if let [only] = next.definition.contests.as_slice() {
            let mut both = earlier.definition().contests.iter().zip(standing(earlier).definition.contests);
            return both.find(|(bound, _)| bound.title == only.title).map_or_else(|| only.title.clone(), |(_, now)| now.title);
        }
        let before = |vote: &ElectionState| self.ledgers.chains().election(vote.terms().vote()?.follows?);
        let first = std::iter::successors(before(earlier), |vote| before(vote)).last();
        standing(first.as_deref().unwrap_or(earlier)).definition.title
    }
}
