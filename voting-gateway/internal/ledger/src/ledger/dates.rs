//! What may be done while the machine's date is in doubt, and how that is explained.
//!
//! Whichever date is right, nothing irreversible happens before it is due, and no ballot is recorded after its deadline.

use std::sync::Arc;
use std::time::Duration;

use voting_api::codes::Code;
use voting_api::{DateState, DateStatus};
use voting_cluster::clock::{Doubt, GuardedClock, Verdict};
use voting_core::election::{Phase, Timing};
use voting_core::entry::Act;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::service::Ledgers;

/// How far a confirmed time may be from the machine's: long enough to read the question.
const CONFIRMATION_TOLERANCE: Duration = Duration::from_mins(10);
/// If the agreed time is further behind the machine's, the authorities have yet to follow a jump.
const AGREEMENT_LAG_MAX: Duration = Duration::from_secs(5);
/// A ledger that is less far ahead is not worth a word.
const LEDGER_LEAD_MIN: Duration = Duration::from_mins(1);
/// A ledger that is less far ahead is best left until the time catches up. A wrong time zone stays within this.
const LEDGER_LEAD_MAX: Duration = Duration::from_hours(24);

impl Ledgers {
    /// Tells the gateway that its time comes from `guard`. Call it once, before serving.
    pub fn set_guard(&self, guard: Arc<GuardedClock>) {
        self.guard.get_or_init(|| guard);
    }

    fn verdict(&self) -> Option<Verdict> {
        self.guard.get().map(|guard| guard.verdict())
    }

    /// Returns why the machine's date is not trusted.
    pub fn doubt(&self) -> Option<Doubt> {
        self.verdict()?.doubt
    }

    /// Whether blocks are dated by counting on from the last trusted moment, which may be long ago.
    pub fn ignores_date(&self) -> bool {
        matches!(self.doubt(), Some(Doubt::Jumped | Doubt::Implausible))
    }

    /// Refuses to close, count or publish at a date that may be long past. The retention period would count from it.
    pub(super) fn check_date_for(&self, act: &Act) -> Result<(), Problem> {
        let is_ending = matches!(act, Act::Advance { to: Phase::Closed | Phase::Tallied | Phase::Published } | Act::Tally { .. });
        if is_ending && self.ignores_date() { Err(Code::DateInDoubt.into()) } else { Ok(()) }
    }

    /// Returns a time that has surely come. Irreversible steps go by it.
    pub fn earliest_now(&self) -> Timestamp {
        let now = self.clock.now();
        self.verdict().map_or(now, |verdict| verdict.earliest.min(now))
    }

    /// Returns the machine's date, trusted or not. Other programs on this machine go by it.
    pub fn machine_now(&self) -> Timestamp {
        self.verdict().map_or_else(|| self.clock.now(), |verdict| verdict.machine)
    }

    /// Refuses a ballot if its election may be open only because of a doubt about the date.
    pub fn check_deadline(&self, election: &ElectionState) -> Result<(), Problem> {
        let has_deadline = election.definition().timing == Timing::Fixed && election.phase() == Phase::Open;
        let Some(verdict) = self.verdict().filter(|_| has_deadline) else { return Ok(()) };
        let is_held = verdict.doubt.is_some() || verdict.latest.since(self.clock.now()) > AGREEMENT_LAG_MAX;
        if is_held && verdict.latest >= election.closes_at() { Err(Code::DateInDoubt.into()) } else { Ok(()) }
    }

    /// Takes an administrator's word that it is now `time`. Without a doubt, this changes nothing.
    pub fn confirm_date(&self, time: Timestamp) -> Result<(), Problem> {
        match self.guard.get() {
            Some(guard) if !guard.confirm(time, CONFIRMATION_TOLERANCE) => {
                let detail = format!("the server's machine shows {}, not {time}; set its clock first", self.machine_now());
                Err(Problem::new(Code::DateDiffers, detail))
            }
            _ => Ok(()),
        }
    }

    /// Says whether the date is trusted, and if not, why and what to do.
    pub fn date_status(&self) -> DateStatus {
        let ledger = self.chains.all().into_iter().map(|chain| chain.replica.state().timestamp()).max().unwrap_or_default();
        let (verdict, now) = (self.verdict(), self.clock.now());
        let lead = ledger.since(verdict.map_or(now, |verdict| verdict.now));
        let (state, detail) = match verdict.and_then(|verdict| Some((verdict.doubt?, verdict))) {
            Some((Doubt::Implausible, verdict)) => (DateState::Unconfirmed, Some(unconfirmed(&verdict))),
            Some((_, verdict)) => (DateState::Settling, Some(settling(&verdict))),
            None if lead > LEDGER_LEAD_MIN => (DateState::LedgerAhead, Some(ledger_ahead(ledger, lead))),
            None => (DateState::Trusted, None),
        };
        let mut status = DateStatus::new(state, verdict.map_or(now, |verdict| verdict.machine), now, ledger);
        status.needs_help = state == DateState::Unconfirmed || (state == DateState::LedgerAhead && lead > LEDGER_LEAD_MAX);
        status.detail = detail;
        status
    }
}

fn difference(verdict: &Verdict) -> String {
    let Verdict { machine, trusted, .. } = *verdict;
    let (gap, side) = if machine > trusted { (machine.since(trusted), "ahead of") } else { (trusted.since(machine), "behind") };
    format!("The machine's clock shows {machine}, which is {} {side} the last time that the server trusted", roughly(gap))
}

fn settling(verdict: &Verdict) -> String {
    format!(
        "{}. That is normal if the machine was off or asleep. Opening, closing and erasing by that date wait until it has held for \
         five minutes.",
        difference(verdict)
    )
}

fn unconfirmed(verdict: &Verdict) -> String {
    format!(
        "{}. Elections do not close, and nothing is opened or erased by that date. If it is wrong, set the clock. If it is right, confirm it on the \
         page Today, or with `voting clock confirm`.",
        difference(verdict)
    )
}

fn ledger_ahead(ledger: Timestamp, lead: Duration) -> String {
    let advice = if lead > LEDGER_LEAD_MAX {
        "If the clock is wrong now, set it. If it was wrong before, `voting backup recover --at TIME` goes back to a moment before that."
    } else {
        "This ends when the time has caught up."
    };
    format!(
        "The newest block is dated {ledger}, {} ahead of the clock. Voting goes on, but new ballots are recorded with that date. {advice}",
        roughly(lead)
    )
}

/// Rounds to the largest unit of which there are about two or more.
fn roughly(gap: Duration) -> String {
    let units = [(86_400, "days"), (3_600, "hours"), (60, "minutes")];
    let count = |unit: u64| gap.as_secs().saturating_add(unit / 2) / unit;
    let (unit, name) = units.into_iter().find(|(unit, _)| count(*unit) >= 2).unwrap_or((1, "seconds"));
    format!("{} {name}", count(unit))
}
