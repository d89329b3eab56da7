//! Tells the chair before a step sets early ballots aside. [`voting_gateway_elections::agenda`] says which they are.

use voting_api::codes::Code;
use voting_core::state::ElectionState;
use voting_core::text::pluralize;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::Item;

use super::service::Meetings;

impl Meetings {
    /// Refuses to cancel or repeat a vote whose early ballots count, unless the chair has confirmed that they are set aside.
    pub fn check_early_ballots(&self, vote: &ElectionState, is_confirmed: bool) -> Result<(), Problem> {
        let Some(meeting) = vote.meeting_id() else { return Ok(()) };
        if is_confirmed {
            return Ok(());
        }
        self.outlined(meeting, |outline| {
            let Some((item, None)) = outline.find(vote.id().into()) else { return Ok(()) };
            let (counting, _) = item.early_ballots();
            if counting == 0 {
                return Ok(());
            }
            let mut detail = format!("`{}` has {}, which this would set aside", item.title(), early_ballots(counting));
            if vote.is_called() {
                detail.push_str(
                    ". Those members are asked to vote again, but can only do so if they or their proxy are checked in. As long as \
                     the choices are the same as when they voted, their proxies cannot vote for them, although they still count as \
                     represented",
                );
            }
            Err(Problem::new(Code::EarlyBallots, detail))
        })
    }
}

/// Refuses a decision in place of a ballot that leaves out those who voted early, unless the chair has confirmed that.
pub(super) fn check_decision_sets_aside(item: &Item<'_>, is_confirmed: bool) -> Result<(), Problem> {
    if is_confirmed {
        return Ok(());
    }
    let (counting, set_aside) = item.early_ballots();
    let title = item.title();
    if counting > 0 {
        let detail =
            format!("`{title}` has {}: call the vote, or confirm that early ballots will not count", early_ballots(counting));
        return Err(Problem::new(Code::EarlyBallots, detail));
    }
    // When the vote was cancelled, these members were told that they could vote again.
    if set_aside > 0 && item.own.decisions.is_empty() && item.vote().is_some_and(ElectionState::is_called) {
        let proxies = if item.binds_holders() {
            "and their proxies may not raise a hand for them"
        } else {
            "unless a proxy raises a hand for them"
        };
        let detail = format!(
            "the cancelled vote on `{title}` had {}. Absent members have no say without a ballot, {proxies}: repeat the vote, \
             or confirm that early ballots will not count",
            early_ballots(set_aside)
        );
        return Err(Problem::new(Code::EarlyBallots, detail));
    }
    Ok(())
}

fn early_ballots(number: u64) -> String {
    pluralize(number, "early ballot", "early ballots")
}
