//! The rules for officers' acts, which move an election through its life cycle.

use std::borrow::Cow;
use std::sync::Arc;

use super::ElectionState;
use super::records::{ActRecord, RollExtension, Withdrawal};
use super::restore::Restore;
use super::review::Review;
use super::votes::Surroundings;
use crate::codec::Canonical as _;
use crate::count::Roll;
use crate::election::{Charter, DefinitionError, ElectionDefinition, Phase, Timing};
use crate::english::message;
use crate::entry::{Act, MAX_REASON_BYTES, OfficerAct, PaperStep};
use crate::ids::{Digest, ElectionId, EntryHash};
use crate::state::sealed::SealedState;
use crate::state::{DeterminationRefusal, PaperState, Position, Refusal};
use crate::tally::ElectionTally;
use crate::text::check_line;
use crate::time::Timestamp;

impl ElectionState {
    /// Applies an officer's act.
    pub(in crate::state) fn apply_act(
        &mut self,
        act: &OfficerAct,
        entry: EntryHash,
        position: Position,
        now: Timestamp,
        around: &Surroundings,
    ) -> Result<(), Refusal> {
        let expected = self.acts.len() as u32 + 1;
        if act.sequence != expected {
            return Err(Refusal::ActSequence { actual: act.sequence, expected });
        }
        self.check_act_belongs(&act.act)?;
        match &act.act {
            Act::Define(definition) => self.set_charter(act.election, definition.clone().into(), false, around)?,
            Act::DefineWithTerms { definition, terms } => {
                self.set_charter(act.election, Charter { definition: definition.clone(), terms: terms.clone() }, true, around)?;
            }
            Act::OpenVote { definition, terms, is_ahead } => {
                let mut vote = self.clone();
                if terms.vote().is_none() && matches!(self.phase, Phase::Draft | Phase::Ready) {
                    return Err(DefinitionError::Terms { reason: message!("terms-open-at-once") }.into());
                }
                vote.set_charter(act.election, Charter { definition: definition.clone(), terms: terms.clone() }, true, around)?;
                vote.open_vote(*is_ahead, around, (position, now))?;
                *self = vote;
            }
            Act::CallVote => self.call_vote(around, (position, now))?,
            Act::Attendance(steps) => self.attendance = self.attendance_after(steps, now)?,
            Act::SetRoll { size } => self.set_roll(Roll { voters: *size, weight: None })?,
            Act::WeighRoll { size, weight } => self.set_roll(Roll { voters: *size, weight: Some(*weight) })?,
            Act::Advance { to } => self.advance(*to, position, now, around)?,
            Act::Tally { report } => self.certify_report(*report)?,
            Act::Cancel { reason } => self.cancel(reason, around)?,
            Act::FreezeRoll => self.freeze_roll()?,
            Act::ExtendRoll { voters, weight, reason } => {
                let extension =
                    RollExtension { voters: *voters, weight: *weight, reason: reason.clone(), timestamp: now, position };
                self.extend_roll(extension)?;
            }
            Act::Prolong { until } => self.prolong(*until, now)?,
            Act::Withdraw { contest, option, reason } => {
                let withdrawal =
                    Withdrawal { contest: *contest, option: *option, reason: reason.clone(), timestamp: now, position };
                self.withdraw(withdrawal)?;
            }
            Act::CountAudiences { sizes } => self.count_audiences(sizes)?,
            Act::Paper(PaperStep::Proceeding(proceeding)) => {
                self.proceed(proceeding, &around.votes, (act.officer, position, now))?
            }
            Act::Paper(PaperStep::Correction(correction)) => {
                self.correct(correction, around.meeting.as_deref(), (act.officer, position, now))?;
            }
            Act::Paper(PaperStep::Determination(determination)) => self.determine(determination, (act.officer, position, now))?,
            Act::Paper(step) => self.apply_paper(step, around.meeting.as_deref())?,
            Act::CloseCeremonyPhase => self.close_ceremony_phase()?,
            &Act::Restore { copied_at, waited, until } => {
                self.restore(Restore { copied_at, waited, until, phase: self.phase, timestamp: now, position })?;
            }
        }
        self.acts.push(ActRecord { phase: self.phase, officer: act.officer, position, timestamp: now });
        self.record(entry, position);
        if self.phase.is_finished() {
            self.finish();
        }
        Ok(())
    }

    /// Replaces the definition and returns to the draft phase. Discards any key ceremony. `has_terms` is about the act.
    fn set_charter(&mut self, id: ElectionId, charter: Charter, has_terms: bool, around: &Surroundings) -> Result<(), Refusal> {
        let (definition, format) = (&charter.definition, charter.format());
        if !matches!(self.phase, Phase::Draft | Phase::Ready) {
            return Err(self.wrong_phase("changing the definition"));
        }
        if definition.id != id {
            return Err(Refusal::DefinitionId);
        }
        charter.check_acceptable()?;
        // Authorities that know only version 1 must come to the same verdict on every act that they can read.
        if (format > 1) != has_terms {
            return Err(DefinitionError::Terms { reason: message!("terms-format") }.into());
        }
        if !self.voters.is_empty() && definition.registrar != self.definition.registrar {
            return Err(self.wrong_phase("changing the registrar after voters were certified"));
        }
        if !self.voters.is_empty() && charter.terms.audiences() != self.terms.audiences() {
            return Err(self.wrong_phase("changing who may answer a question after voters were given keys"));
        }
        self.vote = self.vote_under(&charter, around)?;
        self.keep_corrections_under(&charter);
        self.headcounts.redefine(&self.terms, &charter.terms);
        self.paper = charter.terms.paper().map(PaperState::new);
        self.context = charter.context(self.chain);
        self.closes_at = definition.closes_at;
        self.definition = Arc::new(charter.definition);
        self.terms = Arc::new(charter.terms);
        self.format = self.format.max(format);
        self.rules = Arc::clone(&self.definition);
        self.complete_rules();
        self.tally = ElectionTally::new(&self.tallied);
        self.sealed = None;
        self.phase = Phase::Draft;
        Ok(())
    }

    /// Puts the questions' rules for the count into [`ElectionState::rules`], whose encoding lacks them, and works out what is
    /// [tallied](ElectionState::tallied).
    pub(super) fn complete_rules(&mut self) {
        self.tallied = match self.terms.tallied(&self.definition) {
            Cow::Owned(tallied) => Arc::new(tallied),
            Cow::Borrowed(_) => Arc::clone(&self.definition),
        };
        if !self.terms.questions().is_empty() {
            self.rules = Arc::new(self.terms.complete(ElectionDefinition::clone(&self.rules)));
        }
    }

    /// Moves to the next phase.
    fn advance(&mut self, to: Phase, position: Position, now: Timestamp, around: &Surroundings) -> Result<(), Refusal> {
        let action = match to {
            Phase::Ready => "marking it ready",
            Phase::Scheduled => "scheduling it",
            Phase::Open => "opening it",
            Phase::Closed => "closing it",
            Phase::Published => "publishing the result",
            Phase::Draft | Phase::Tallied | Phase::Cancelled => "entering this phase by an advance",
        };
        // A meeting has no count of its own.
        let next = if self.is_meeting() && self.phase == Phase::Closed { Some(Phase::Published) } else { self.phase.next() };
        if next != Some(to) || to == Phase::Tallied {
            return Err(self.wrong_phase(action));
        }
        if to == Phase::Ready {
            if self.roll_size == 0 {
                return Err(Refusal::EmptyRoll);
            }
            self.check_roll(self.roll(), self.audience_sizes())?;
        }
        let not_before = match (self.definition.timing, to) {
            (Timing::Fixed, Phase::Open) => self.definition.opens_at,
            (Timing::Fixed, Phase::Closed) => self.closes_at,
            _ => now,
        };
        if now < not_before {
            return Err(Refusal::TooEarly { action, not_before, now });
        }
        self.check_may_enter(to, around)?;
        let definition = Arc::clone(&self.definition);
        if let Some(trustees) = definition.secrecy.trustees() {
            match to {
                Phase::Ready => {
                    let record = self.terms.first_record(trustees, self.context, self.acts.len() as u32 + 1);
                    self.sealed = Some(SealedState::begin(&record)?);
                }
                Phase::Scheduled => self.fix_seal(around.authorities)?,
                Phase::Closed if self.paper.is_none() && !self.terms.allow_striking() => self.fix_ballots(),
                _ => {}
            }
        }
        self.phase = to;
        if to == Phase::Closed {
            self.closed_height = Some(position.height);
        }
        Ok(())
    }

    /// Postpones the close. Once a fixed deadline has passed, voting cannot be reopened this way.
    fn prolong(&mut self, until: Timestamp, now: Timestamp) -> Result<(), Refusal> {
        self.check_close_can_move()?;
        if self.definition.timing == Timing::Fixed && now >= self.closes_at {
            return Err(Refusal::ClosePassed { closes_at: self.closes_at, now });
        }
        self.move_close(until)
    }

    /// Records a restore. It may move a deadline that has passed, because nobody could vote while the server was lost.
    fn restore(&mut self, restore: Restore) -> Result<(), Refusal> {
        if self.phase.is_finished() {
            return Err(self.wrong_phase("recording a restore"));
        }
        if let Some(until) = restore.until {
            self.check_close_can_move()?;
            self.move_close(until)?;
        }
        Arc::make_mut(&mut self.restores).push(restore);
        Ok(())
    }

    const fn check_close_can_move(&self) -> Result<(), Refusal> {
        match self.phase {
            Phase::Scheduled | Phase::Open => Ok(()),
            _ => Err(self.wrong_phase("letting voting go on for longer")),
        }
    }

    fn move_close(&mut self, until: Timestamp) -> Result<(), Refusal> {
        if until <= self.closes_at || until > Timestamp::MAX {
            return Err(Refusal::CloseNotLater { until, closes_at: self.closes_at });
        }
        self.closes_at = until;
        Ok(())
    }

    /// Excludes an option from the count. Recorded ballots are not changed.
    fn withdraw(&mut self, withdrawal: Withdrawal) -> Result<(), Refusal> {
        let rules = self.rules_without(withdrawal.contest, withdrawal.option)?;
        check_line(&withdrawal.reason, MAX_REASON_BYTES).map_err(Refusal::Reason)?;
        self.rules = Arc::new(rules);
        Arc::make_mut(&mut self.withdrawals).push(withdrawal);
        Ok(())
    }

    /// Checks that an option can be withdrawn now.
    ///
    /// # Errors
    /// The [`Refusal`] that the state machine would return.
    pub fn check_withdrawal(&self, contest: u16, option: u16) -> Result<(), Refusal> {
        self.rules_without(contest, option)?;
        self.withdrawal_breach(contest, option).map_or(Ok(()), |breach| Err(breach.into()))
    }

    /// Returns the rules with one more option withdrawn. Until the close, enough options must remain for a valid ballot.
    fn rules_without(&self, contest: u16, option: u16) -> Result<ElectionDefinition, Refusal> {
        let takes_ballots = match self.phase {
            Phase::Scheduled | Phase::Open => true,
            Phase::Closed => false,
            phase => return Err(Refusal::Phase { phase, action: "leaving somebody out of the count" }),
        };
        let mut rules = ElectionDefinition::clone(&self.rules);
        let affected = rules.contests.get_mut(usize::from(contest)).filter(|affected| usize::from(option) < affected.options.len());
        let affected = affected.ok_or(Refusal::UnknownOption { contest, option })?;
        let Err(at) = affected.withdrawn.binary_search(&option) else { return Err(Refusal::Withdrawn { contest, option }) };
        affected.withdrawn.insert(at, option);
        let (standing, needed) = (affected.options.len() - affected.withdrawn.len(), if takes_ballots { affected.min } else { 1 });
        if standing < usize::from(needed) {
            return Err(Refusal::TooFewStand { contest, standing, needed });
        }
        Ok(rules)
    }

    /// Counts the tally, and stores the report if it has the digest that the officer signed.
    fn certify_report(&mut self, report: Digest) -> Result<(), Refusal> {
        if self.phase != Phase::Closed {
            return Err(self.wrong_phase("stating the count"));
        }
        let seed = self.lot_seed.ok_or(Refusal::ClosedInThisBlock)?;
        self.check_ballots_are_final()?;
        self.check_decrypted()?;
        let counted = self.in_certified_form(self.counted(seed).into_owned(), report);
        if let Some((contest, _)) = counted.open_tie() {
            return Err(DeterminationRefusal::TieOpen { contest }.into());
        }
        let expected = counted.report.digest();
        if report != expected {
            return Err(Refusal::Report { actual: report, expected });
        }
        self.report = Some(Arc::new(counted.report));
        (self.outcomes, self.findings) = (counted.outcomes.into(), counted.findings.into());
        self.review = Arc::new(Review::of(counted.workings));
        self.phase = Phase::Tallied;
        Ok(())
    }

    /// Ends the election without a result.
    fn cancel(&mut self, reason: &str, around: &Surroundings) -> Result<(), Refusal> {
        if !self.phase.can_cancel() {
            return Err(self.wrong_phase("cancelling"));
        }
        check_line(reason, MAX_REASON_BYTES).map_err(Refusal::Reason)?;
        self.check_may_enter(Phase::Cancelled, around)?;
        self.cancel_reason = Some(reason.into());
        self.phase = Phase::Cancelled;
        Ok(())
    }
}
