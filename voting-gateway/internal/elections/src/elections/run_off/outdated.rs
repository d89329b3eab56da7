//! Refuses a run-off that no longer fits what the other rounds have decided, or may yet decide.

use voting_api::codes::Code;
use voting_core::state::ElectionState;
use voting_core::text::pluralize;
use voting_gateway_base::problem::Problem;

use super::own_rules::lost_limit;
use super::rounds::RunOffs;
use crate::elections::outcome::{Barred, Candidate};

impl RunOffs<'_> {
    /// Checks an election before it is announced or opened. One that is neither a run-off nor for a vacancy always passes.
    pub(crate) fn check_up_to_date(&self, run_off: &ElectionState) -> Result<(), Problem> {
        self.check_seats_are_still_vacant(run_off)?;
        let Some((earlier, contest)) = self.earlier_round(run_off) else { return Ok(()) };
        self.check_no_by_election(earlier.id(), contest)?;
        let Some(before) = self.settled_by(earlier.id(), contest) else { return Ok(()) };
        let title = &before.outcome.title;
        if self.has_rival(run_off, earlier.id(), contest) {
            return Err(refused(format!("`{title}` already has another run-off: cancel that one, or delete this draft")));
        }
        let open = before.outcome.open_seats;
        if open == 0 {
            return Err(refused(format!("`{title}` has no seat left to fill: delete this draft")));
        }
        if run_off.definition().contests.first().is_some_and(|asked| asked.seats > open) {
            let seats = pluralize(open, "seat", "seats");
            return Err(refused(format!("`{title}` has only {seats} left to fill: give its run-off no more than that")));
        }
        if !run_off.was_announced()
            && let Some(label) = lost_limit(&earlier, contest, &self.mended(&earlier, contest), run_off)
        {
            return Err(refused(format!(
                "`{title}` limits its seats by `{label}` over all its rounds, and this draft no longer does: delete it, and set the \
                 run-off up again"
            )));
        }
        let candidates = Candidate::all_in(run_off, 0);
        let offices = self.offices_against(earlier.id(), contest);
        if !run_off.was_announced()
            && !offices.is_empty()
            && let Some(Candidate { name, .. }) = self.newcomer_in(run_off, &earlier, contest)
        {
            return Err(refused(format!(
                "nobody called {name} stood for `{title}`, so the rule of one office could not recognise them: keep the names of \
                 the last round, and correct a typo once the run-off is announced"
            )));
        }
        let seated = candidates.iter().find(|candidate| before.holders.iter().any(|holder| holder.is(candidate)));
        let seated = seated.map(|candidate| Barred { candidate: candidate.clone(), office: title.clone() });
        if let Some(Barred { candidate, office }) = seated.or_else(|| offices.barred(&candidates).into_iter().next()) {
            let advice = if run_off.was_announced() { "withdraw them" } else { "delete this draft, and set the run-off up again" };
            return Err(refused(format!("{} has been elected to `{office}`, and cannot stand here: {advice}", candidate.name)));
        }
        match offices.awaited(&candidates) {
            Some(Barred { candidate, office }) => Err(refused(format!(
                "{} also stands in the run-off for `{office}`, and may hold only one office: wait until its result is published, or \
                 cancel it",
                candidate.name
            ))),
            None => Ok(()),
        }
    }
}

fn refused(detail: String) -> Problem {
    Problem::new(Code::NoRunOff, detail)
}
