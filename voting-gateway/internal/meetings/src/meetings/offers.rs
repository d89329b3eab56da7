//! The run-offs that can follow a vote, given all else that its meeting has done.

use voting_api::RunOffKeep;
use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::outcome::seated_options;
use voting_gateway_elections::elections::run_off::{Offer, RunOff, Since};

use super::order::already_decided;
use super::service::Meetings;

impl Meetings {
    /// Returns the contests that need a run-off, by index. There are none until the result is public: a draft would give it away.
    pub fn offers(&self, election: &ElectionState) -> Vec<(u16, Offer)> {
        let contests = (0..=u16::MAX).take(election.rules().contests.len());
        contests.filter_map(|contest| Some((contest, self.offer(election, contest).ok()?))).collect()
    }

    /// Returns the offer for a contest of any election, or the reason why it has none.
    fn offer(&self, election: &ElectionState, contest: u16) -> Result<Offer, Problem> {
        let Some(meeting) = election.meeting_id() else { return self.elections.offer(election, contest) };
        self.outlined(meeting, |outline| {
            let business = outline.business(election.id().into()).ok_or(Code::NoRunOff)?;
            let is_overtaken = match self.elections.run_off_of(election.id(), contest) {
                Some(run_off) => run_off.phase().is_finished(),
                None => business.is_put_again(election, contest),
            };
            if is_overtaken {
                return Err(Problem::worded(Code::NoRunOff, "refusal-run-off-overtaken", &[]));
            }
            check_has_own_title(election, contest)?;
            let mut since = Since {
                seated: Vec::new(),
                withdrawn: business.withdrawn_in_cancelled(election, contest),
                offices: outline.offices_against(election, contest),
            };
            let Some(decision) = business.casting_votes(election.id()).find(|decision| decision.contest == contest) else {
                return Offer::after(election, contest, &since);
            };
            since.seated = seated_options(election, decision);
            Offer::after(election, contest, &since).map_err(|_| already_decided(decision))
        })
    }

    /// Returns the run-off that a request to repeat a vote asks for, or `None` if it asks for the same again. A request that is sent
    /// twice finds the run-off that the first has called, until that is over.
    pub(super) fn chosen_run_off(
        &self,
        earlier: &ElectionState,
        keep: RunOffKeep,
        contest: Option<u16>,
    ) -> Result<Option<RunOff>, Problem> {
        let first_offered = self.offers(earlier).first().map(|(contest, _)| *contest);
        // Naming the only question names the whole vote, unless the request may be a late one for its run-off.
        let names_whole_vote = match contest {
            None => true,
            Some(0) => earlier.definition().contests.len() == 1 && self.elections.run_off_of(earlier.id(), 0).is_none(),
            Some(_) => false,
        };
        if first_offered.is_none() && keep == RunOffKeep::All && names_whole_vote {
            self.check_run_offs_are_done(earlier)?;
            return Ok(None);
        }
        if contest.is_none() && earlier.phase() != Phase::Published {
            return Err(Code::NoRunOff.into());
        }
        // Without an offer, the first question says why it has none.
        let contest = contest.or(first_offered).unwrap_or(0);
        self.elections.choose_run_off(earlier, contest, &self.offer(earlier, contest)?, keep).map(Some)
    }

    /// Refuses to ask everything again while a run-off has left seats open. The chair more likely means to fill those.
    fn check_run_offs_are_done(&self, earlier: &ElectionState) -> Result<(), Problem> {
        for contest in (0..=u16::MAX).take(earlier.definition().contests.len()) {
            let first = self.elections.run_off_of(earlier.id(), contest);
            let latest = std::iter::successors(first, |round| self.elections.run_off_of(round.id(), 0)).last();
            if let Some(latest) = latest.filter(|latest| !self.offers(latest).is_empty()) {
                return Err(Problem::worded(
                    Code::NoRunOff,
                    "refusal-run-off-later-round",
                    &[("title", &latest.definition().title)],
                ));
            }
        }
        Ok(())
    }
}

/// The ledger ties a run-off to its question only by its words, so it would pass for that of an earlier one that reads alike.
fn check_has_own_title(vote: &ElectionState, contest: u16) -> Result<(), Problem> {
    let contests = &vote.definition().contests;
    let own = contests.get(usize::from(contest)).ok_or(Code::NoRunOff)?;
    for earlier in contests.iter().take(contest.into()) {
        if earlier.title == own.title && earlier.options.iter().any(|option| own.options.contains(option)) {
            return Err(Problem::worded(Code::NoRunOff, "refusal-run-off-same-title", &[("title", &own.title)]));
        }
    }
    Ok(())
}
