//! Refuses a run-off that no longer fits what the other rounds have decided, or may yet decide.

use voting_api::codes::Code;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::own_rules::lost_limit;
use super::rounds::RunOffs;
use crate::elections::outcome::{Barred, Candidate};

impl RunOffs<'_> {
    /// Checks an election before it is announced or opened. One that is neither a run-off nor for a vacancy always passes.
    pub(crate) fn check_up_to_date(&self, run_off: &ElectionState) -> Result<(), Problem> {
        self.check_by_election(run_off)?;
        let Some((earlier, contest)) = self.earlier_round(run_off) else { return Ok(()) };
        self.check_no_by_election(earlier.id(), contest)?;
        let Some(before) = self.settled_by(earlier.id(), contest) else { return Ok(()) };
        let title = &before.outcome.title;
        if self.has_rival(run_off, earlier.id(), contest) {
            return Err(refused("refusal-run-off-twice", &[("title", title)]));
        }
        let open = before.outcome.open_seats;
        if open == 0 {
            return Err(refused("refusal-run-off-no-seat", &[("title", title)]));
        }
        if run_off.definition().contests.first().is_some_and(|asked| asked.seats > open) {
            let id = if open == 1 { "refusal-run-off-one-seat" } else { "refusal-run-off-fewer-seats" };
            return Err(refused(id, &[("title", title), ("seats", &open.to_string())]));
        }
        if !run_off.was_announced()
            && let Some(label) = lost_limit(&earlier, contest, &self.mended(&earlier, contest), run_off)
        {
            return Err(refused("refusal-run-off-lost-limit", &[("title", title), ("label", &label)]));
        }
        let candidates = Candidate::all_in(run_off, 0);
        let offices = self.offices_against(earlier.id(), contest);
        if !run_off.was_announced()
            && !offices.is_empty()
            && let Some(Candidate { name, .. }) = self.newcomer_in(run_off, &earlier, contest)
        {
            return Err(refused("refusal-run-off-newcomer", &[("name", &name), ("title", title)]));
        }
        let seated = candidates.iter().find(|candidate| before.holders.iter().any(|holder| holder.is(candidate)));
        let seated = seated.map(|candidate| Barred { candidate: candidate.clone(), office: title.clone() });
        if let Some(Barred { candidate, office }) = seated.or_else(|| offices.barred(&candidates).into_iter().next()) {
            let id = if run_off.was_announced() { "refusal-run-off-withdraw-holder" } else { "refusal-run-off-has-holder" };
            return Err(refused(id, &[("name", &candidate.name), ("office", &office)]));
        }
        match offices.awaited(&candidates) {
            Some(Barred { candidate, office }) => {
                Err(refused("refusal-run-off-awaited", &[("name", &candidate.name), ("office", &office)]))
            }
            None => Ok(()),
        }
    }

    /// Refuses to close a run-off, or to publish it, if it would give somebody a second office. Announcing it has checked that too,
    /// unless an earlier release did so, or a name has been corrected since.
    pub(crate) fn check_no_second_office(&self, run_off: &ElectionState) -> Result<(), Problem> {
        let Some((earlier, contest)) = self.earlier_round(run_off) else { return Ok(()) };
        let mut candidates = Candidate::all_in(run_off, 0);
        let mut id = "refusal-run-off-withdraw-holder";
        if let Some(counted) = run_off.report().and_then(|report| report.contests.first()) {
            let has_won = |option: u16| counted.options.get(usize::from(option)).is_some_and(|line| line.seats > 0);
            candidates.retain(|candidate| candidate.option.is_some_and(has_won));
            id = "refusal-run-off-second-office";
        }
        match self.offices_against(earlier.id(), contest).barred(&candidates).first() {
            Some(Barred { candidate, office }) => Err(refused(id, &[("name", &candidate.name), ("office", office)])),
            None => Ok(()),
        }
    }
}

fn refused(id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::NoRunOff, id, values)
}
