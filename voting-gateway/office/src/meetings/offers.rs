//! The run-offs that can follow a vote, given all else that its meeting has done.

use voting_api::RunOffKeep;
use voting_core::election::Phase;
use voting_core::state::ElectionState;

use super::order::already_decided;
use super::service::Meetings;
use crate::codes::Code;
use crate::elections::run_off::{Offer, RunOff};
use crate::problem::Problem;

impl Meetings {
    /// Returns the contests that need a run-off, by index. There are none until the result is public: a draft would give it away.
    pub fn offers(&self, election: &ElectionState) -> Vec<(u16, Offer)> {
        let contests = (0..=u16::MAX).take(election.rules().contests.len());
        contests.filter_map(|contest| Some((contest, self.offer(election, contest).ok()?))).collect()
    }

    /// Returns the offer for a contest of any election, or the reason why it has none.
    fn offer(&self, election: &ElectionState, contest: u16) -> Result<Offer, Problem> {
        let Some(meeting) = election.meeting_id() else { return self.elections.offer(election, contest) };
        let offices = self.outlined(meeting, |outline| {
            let (item, moved) = outline.find(election.id().into()).ok_or(Code::NoRunOff)?;
            let business = moved.map_or(&item.own, |moved| &moved.own);
            if let Some(decision) = business.casting_votes(election.id()).find(|decision| decision.contest == contest) {
                return Err(already_decided(decision));
            }
            if business.is_put_again(election, contest) && self.elections.run_off_of(election.id(), contest).is_none() {
                return Err(Problem::new(Code::NoRunOff, "this question has been put again since: go on from its latest round"));
            }
            Ok(outline.offices_against(election, contest))
        })?;
        Offer::after(election, contest, &offices)
    }

    /// Returns the run-off that a request to repeat a vote asks for, or `None` if it asks for the same again.
    pub(super) fn chosen_run_off(
        &self,
        earlier: &ElectionState,
        keep: RunOffKeep,
        contest: Option<u16>,
    ) -> Result<Option<RunOff>, Problem> {
        let offered: Vec<u16> = self.offers(earlier).into_iter().map(|(contest, _)| contest).collect();
        // A request that is sent twice finds the run-off that the first has called.
        let is_due = |contest: &&u16| {
            self.elections.run_off_of(earlier.id(), **contest).is_none_or(|run_off| !run_off.phase().is_finished())
        };
        let is_sole_question = earlier.definition().contests.len() == 1 && contest == Some(0);
        if offered.is_empty() && keep == RunOffKeep::All && (contest.is_none() || is_sole_question) {
            return Ok(None);
        }
        let Some(contest) = contest.or_else(|| offered.iter().find(is_due).or(offered.first()).copied()) else {
            // The first question says why it has none.
            let why = self.offer(earlier, 0).err().filter(|_| earlier.phase() == Phase::Published);
            return Err(why.unwrap_or_else(|| Code::NoRunOff.into()));
        };
        self.elections.choose_run_off(earlier, contest, &self.offer(earlier, contest)?, keep).map(Some)
    }
}
