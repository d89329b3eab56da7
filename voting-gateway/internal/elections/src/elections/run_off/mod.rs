//! Run-offs: a further round for the seats that a contest has left unfilled.
//!
//! A run-off is an ordinary election with one question. Its id follows from the earlier election and the contest, so nothing else
//! needs to be stored, a contest has only one, and a repeated request finds the draft and finishes what is missing.
//!
//! ```text
//!  published result ─▶ Offer ─ keep ─▶ RunOff ─▶ define the draft ─▶ copy the roll
//! ```

mod by_elections;
mod mended;
mod offer;
mod outdated;
mod own_rules;
mod rounds;
mod spellings;

use std::sync::Arc;
use std::time::Duration;

use voting_api::codes::Code;
use voting_api::{NO_END, NO_START, RunOffKeep};
use voting_core::election::{Charter, Contest, ElectionDefinition, Phase, Terms, Timing};
use voting_core::entry::Wording;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::Unlisted;

pub(super) use self::by_elections::ByElection;
pub use self::offer::Offer;
pub use self::offer::Since;
pub(super) use self::offer::choices_for;
use self::offer::narrowed;
pub(super) use self::own_rules::after_round;
pub use self::rounds::RunOffs;
use super::derive::{Derived, Start, derive};
use super::service::Elections;
use super::translations;

/// The shortest period that a run-off with fixed times gets, so that it does not end while its organiser checks the draft.
pub(super) const MIN_PERIOD: Duration = Duration::from_secs(3_600);

/// A run-off that has been chosen. It may exist already.
pub struct RunOff {
    pub id: ElectionId,
    contest: u16,
    seats: u16,
    options: Vec<u16>,
    sitting: Vec<u16>,
}

impl Elections {
    /// Returns what finds the rounds of elections outside meetings.
    pub fn run_offs(&self) -> RunOffs<'_> {
        RunOffs::new(&self.ledgers, self.rolls.lineage(), &self.secret)
    }

    /// Returns the offer for a contest outside a meeting, or the reason why it has none.
    pub fn offer(&self, election: &ElectionState, contest: u16) -> Result<Offer, Problem> {
        let offer = Offer::after(election, contest, &self.run_offs().since(election, contest))?;
        // A by-election that came after the run-off is for other seats.
        if self.run_off_of(election.id(), contest).is_none() {
            self.run_offs().check_no_by_election(election.id(), contest)?;
        }
        Ok(offer)
    }

    /// Chooses among the run-offs on offer. Once a contest has one, no other can be chosen until that is deleted or cancelled.
    pub fn choose_run_off(
        &self,
        earlier: &ElectionState,
        contest: u16,
        offer: &Offer,
        keep: RunOffKeep,
    ) -> Result<RunOff, Problem> {
        let no_choice = || Problem::worded(Code::NoRunOff, "refusal-run-off-no-choice", &[]);
        let options = offer.options(keep).ok_or_else(no_choice)?;
        if let Some(existing) = self.run_off_of(earlier.id(), contest) {
            let standing: Vec<_> = existing.definition().contests.iter().flat_map(|contest| &contest.options).collect();
            let mended = self.run_offs().mended(earlier, contest);
            // A meeting's run-off has the names as they were announced, and an election's has the corrected ones.
            let is_called = |option: u16, name: &str| {
                let place = Wording::Option { question: contest, option };
                [earlier.original_wording(&place), earlier.wording(&place), mended.wording(place)].contains(&Some(name))
            };
            if standing.len() != options.len()
                || !options.iter().zip(standing).all(|(option, named)| is_called(*option, &named.name))
            {
                return Err(Problem::worded(Code::NoRunOff, "refusal-run-off-other-candidates", &[]));
            }
        }
        let id = self.run_offs().current_id(earlier.id(), contest).ok_or(Code::NoRunOff)?;
        Ok(RunOff { id, contest, seats: offer.seats, options, sitting: offer.sitting.clone() })
    }

    /// Like [`Self::choose_run_off`], for an election outside a meeting.
    pub fn chosen_run_off(&self, earlier: &ElectionState, contest: u16, keep: RunOffKeep) -> Result<RunOff, Problem> {
        self.choose_run_off(earlier, contest, &self.offer(earlier, contest)?, keep)
    }

    /// Returns the run-off that has been set up for a contest, unless it was deleted or cancelled.
    pub fn run_off_of(&self, earlier: ElectionId, contest: u16) -> Option<Arc<ElectionState>> {
        self.run_offs().of(earlier, contest)
    }

    /// Returns the election with proxies whose run-off or replacement this is, or the cancelled run-off that it follows.
    pub fn earlier_round_with_proxies(&self, run_off: &ElectionState) -> Option<Arc<ElectionState>> {
        let has_proxies = |election: &ElectionState| election.terms().proxies().is_some() && !election.is_meeting();
        if !has_proxies(run_off) {
            return None;
        }
        if let Some(replaced) = self.rolls.lineage().predecessor(run_off.id()) {
            return has_proxies(&replaced).then_some(replaced);
        }
        let (earlier, contest) = self.run_offs().earlier_round(run_off)?;
        // An erasure after the announcement must not bring back the proxies of the round before.
        let was_announced_by =
            |time: Timestamp| run_off.acts().iter().any(|act| act.phase == Phase::Scheduled && act.timestamp <= time);
        if let Some(cancelled) = self.run_offs().last_cancelled(earlier.id(), contest)
            && has_proxies(&cancelled)
            && self.ledgers.erased_at(cancelled.id()).is_none_or(was_announced_by)
        {
            return Some(cancelled);
        }
        has_proxies(&earlier).then_some(earlier)
    }

    /// Returns the cancelled run-off whose roll a contest's next one takes, unless that roll was erased or is outdated.
    pub async fn cancelled_with_roll(&self, earlier: ElectionId, contest: u16) -> Result<Option<Arc<ElectionState>>, Problem> {
        let Some(cancelled) = self.run_offs().last_cancelled(earlier, contest) else { return Ok(None) };
        if self.ledgers.erased_at(cancelled.id()).is_some() || self.has_lost_roll(&cancelled).await? {
            return Ok(None);
        }
        Ok(Some(cancelled))
    }

    /// Whether a round was cancelled, and the store has lost changes to its roll. Nobody would repair that, so later rounds do without it.
    pub(super) async fn has_lost_roll(&self, round: &ElectionState) -> Result<bool, Problem> {
        if round.phase() != Phase::Cancelled {
            return Ok(false);
        }
        Ok(self.rolls.is_outdated(round.id()).await? || self.rolls.is_miscounted(round.id()).await?)
    }

    /// Returns the id for asking all of a vote's questions again. It is that of a run-off for a contest that cannot exist.
    pub fn repetition_id(&self, earlier: ElectionId) -> Option<ElectionId> {
        self.run_offs().current_id(earlier, u16::MAX)
    }

    /// Sets up a run-off as a draft, as far as an earlier attempt has not.
    pub async fn create_run_off(&self, earlier: &ElectionState, run_off: &RunOff, title: String) -> Result<(), Problem> {
        let cancelled = self.cancelled_with_roll(earlier.id(), run_off.contest).await?;
        let with_roll = cancelled.as_deref().unwrap_or(earlier);
        if self.ledgers.chains().election(run_off.id).is_none() {
            let mended = self.run_offs().mended(earlier, run_off.contest);
            let Derived { charter, .. } =
                derive(earlier, Start::Corrected, |whole| self.run_off_charter(earlier, mended.applied_to(whole), run_off, title))?;
            let mut audiences = Vec::new();
            for name in charter.terms.audiences() {
                // An edit may have taken a group out of the cancelled run-off.
                let source = if with_roll.terms().audiences().contains(name) { with_roll } else { earlier };
                audiences.extend(self.rolls.inherited_audience(source, name).await?);
            }
            self.create_like(charter, &audiences, earlier).await?;
        }
        self.copy_roll_once(with_roll.id(), run_off.id).await
    }

    /// Gives a draft the voters of an earlier election, unless it has some. Those may have been edited since.
    pub(super) async fn copy_roll_once(&self, earlier: ElectionId, id: ElectionId) -> Result<(), Problem> {
        if self.ledgers.chains().election(id).is_some_and(|draft| draft.phase() == Phase::Draft && draft.roll_size() == 0) {
            let (list, _) = self.rolls.as_list(earlier).await?;
            if !list.voters.is_empty() {
                self.rolls.fill(id, &list, Unlisted::Kept).await?;
            }
        }
        Ok(())
    }

    /// Returns a run-off's charter: the earlier one with a single question, and without a term for the key. It starts from the
    /// whole, so that every other rule carries over.
    pub fn run_off_charter(
        &self,
        earlier: &ElectionState,
        Charter { definition: before, terms: asked }: Charter,
        run_off: &RunOff,
        title: String,
    ) -> Result<Charter, Problem> {
        let at = usize::from(run_off.contest);
        let whole = before.contests.get(at).ok_or(Code::NoRunOff)?;
        let (contest, question) = narrowed(whole, asked.question(at), asked.bylaws(at).ballot, run_off.seats, &run_off.options);
        let counted = Contest { thresholds: earlier.rules().contests.get(at).ok_or(Code::NoRunOff)?.thresholds, ..contest.clone() };
        let bylaws = own_rules::carried(asked.bylaws(at), whole, &run_off.sitting, &counted)?;
        let audience = asked.audience_name(at);
        let audiences = audience.into_iter().chain(bylaws.groups()).map(str::to_owned).collect();
        let languages = earlier.terms().languages().map(|all| translations::narrowed(all, (at, whole), &contest));
        let (opens_at, closes_at) = match before.timing {
            Timing::Officer => (NO_START, NO_END),
            Timing::Fixed => period_like(earlier, self.clock.now()),
        };
        let id = run_off.id;
        let registrar = self.ledgers.registrar();
        let definition = ElectionDefinition { id, title, contests: vec![contest], opens_at, closes_at, registrar, ..before };
        let terms = earlier.terms().clone().with_key_terms_of(&Terms::default()).with_languages(languages);
        let charter = Charter { definition, terms }.with_questions(audiences, vec![question]).with_bylaws(vec![bylaws]);
        Ok(charter.with_nominations_of(&earlier.charter()))
    }
}

/// Returns a period that starts now, and is as long as an earlier election was planned to be.
pub(super) fn period_like(earlier: &ElectionState, now: Timestamp) -> (Timestamp, Timestamp) {
    let planned = earlier.definition();
    let opened = earlier.entered(Phase::Open).map_or(planned.opens_at, |act| act.timestamp);
    period(now, planned.closes_at.since(opened))
}

/// Returns the start and the end of a run-off with fixed times, in whole minutes. `length` is that of the earlier round.
fn period(now: Timestamp, length: Duration) -> (Timestamp, Timestamp) {
    let start = now.saturating_sub(Duration::from_millis(now.as_millis() % 60_000));
    (start, start.saturating_add(Duration::from_secs(length.max(MIN_PERIOD).as_secs().div_ceil(60) * 60)))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_run_off_with_fixed_times_lasts_as_long_as_the_earlier_round_but_at_least_an_hour() {
        let at = |time: &str| format!("2030-05-01T{time}Z").parse::<Timestamp>().unwrap();
        assert_eq!(period(at("08:15:42"), Duration::from_secs(7_199)), (at("08:15:00"), at("10:15:00")));
        assert_eq!(period(at("08:15:42"), Duration::from_secs(300)).1, at("09:15:00"));
    }
}
