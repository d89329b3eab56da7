//! The rules for striking voters, and for ties that a person decides: docs/SPEC.md, section 31.

use std::collections::BTreeSet;

use super::ElectionState;
use crate::count::bylaws::{TieDecision, TieStep};
use crate::count::findings::OpenTie;
use crate::crypto::PublicKey;
use crate::election::{MAX_TITLE_BYTES, Phase};
use crate::entry::{Determination, MAX_CERTIFIED_PER_ENTRY, MAX_REASON_BYTES, StruckVoter};
use crate::ids::Pseudonym;
use crate::state::{DeterminationRefusal, Determinations, Determined, MAX_STRUCK, Position, Refusal};
use crate::text::check_line;
use crate::time::Timestamp;

impl ElectionState {
    /// Who has been struck, and which ties people have decided.
    #[must_use]
    pub const fn determinations(&self) -> &Determinations {
        &self.determinations
    }

    /// Whether the election is closed, but can be neither decrypted nor counted until its roll is declared final.
    #[must_use]
    pub fn awaits_final_roll(&self) -> bool {
        self.phase == Phase::Closed && self.terms.allow_striking() && !self.determinations.is_roll_final()
    }

    /// Returns the first tie for which the count waits, with the index of its contest. If the bylaws leave ties to a person, this
    /// takes as long as a count.
    #[must_use]
    pub fn open_tie(&self) -> Option<(u16, OpenTie)> {
        let asks_a_person = self.terms.all_bylaws().iter().any(|bylaws| bylaws.ties.contains(&TieStep::Person));
        let is_due = asks_a_person && self.phase == Phase::Closed && self.check_ballots_are_final().is_ok();
        self.count_tally(self.tally().filter(|_| is_due)?, self.lot_seed?).open_tie()
    }

    /// Checks that nothing can change any more which ballots count.
    pub(super) fn check_ballots_are_final(&self) -> Result<(), Refusal> {
        self.check_roll_is_final()?;
        Ok(self.check_paper_is_complete()?)
    }

    pub(super) fn check_roll_is_final(&self) -> Result<(), DeterminationRefusal> {
        if self.awaits_final_roll() { Err(DeterminationRefusal::RollNotFinal) } else { Ok(()) }
    }

    pub(super) fn check_not_struck(&self, voter: Pseudonym) -> Result<(), DeterminationRefusal> {
        if self.determinations.is_struck(&voter) { Err(DeterminationRefusal::Struck { voter }) } else { Ok(()) }
    }

    /// Checks a determination and applies it.
    pub(super) fn determine(
        &mut self,
        determination: &Determination,
        (officer, position, timestamp): (PublicKey, Position, Timestamp),
    ) -> Result<(), Refusal> {
        let (mut ballots, mut without_key) = (0, 0);
        match determination {
            Determination::Strike { voters, reason } => {
                without_key = self.check_strike(voters, reason)?;
                let mut after = self.clone();
                ballots = after.take_out_ballots(voters)?;
                *self = after;
            }
            Determination::FinalRoll => {
                self.check_may_strike(&[Phase::Closed], "declaring the roll final")?;
                if self.paper.is_none() {
                    self.fix_ballots();
                }
            }
            Determination::Tie { contest, decision } => self.check_decides_open_tie(*contest, decision)?,
        }
        let (number, determination) = (self.determinations.next_number(), determination.clone());
        self.determinations
            .push(Determined { number, determination, ballots, without_key, officer, position, timestamp }, &self.terms);
        Ok(())
    }

    fn check_may_strike(&self, phases: &[Phase], action: &'static str) -> Result<(), Refusal> {
        match phases.contains(&self.phase) {
            _ if !self.terms.allow_striking() => Err(DeterminationRefusal::NotAnnounced.into()),
            _ if self.determinations.is_roll_final() => Err(DeterminationRefusal::RollFinal.into()),
            false => Err(self.wrong_phase(action)),
            true => Ok(()),
        }
    }

    /// Checks whether a block would accept a strike of these voters now. Returns how many of them have no key.
    ///
    /// # Errors
    /// The [`Refusal`] that the state machine would return.
    pub fn check_strike(&self, voters: &[StruckVoter], reason: &str) -> Result<u32, Refusal> {
        self.check_may_strike(&[Phase::Open, Phase::Closed], "striking a voter")?;
        let total = self.determinations.struck().voters + voters.len() as u64;
        if !(1..=MAX_CERTIFIED_PER_ENTRY).contains(&voters.len()) || total > MAX_STRUCK {
            return Err(DeterminationRefusal::Size.into());
        }
        check_line(reason, MAX_REASON_BYTES).map_err(Refusal::Reason)?;
        let (mut seen, mut without_key) = (BTreeSet::new(), 0);
        for &StruckVoter { pseudonym: voter, entitlement } in voters {
            let (stated, known) = (self.terms.entitlement(entitlement), self.entitlement_of(&voter));
            if self.determinations.is_struck(&voter) || !seen.insert(voter) {
                return Err(DeterminationRefusal::Struck { voter }.into());
            }
            if self.paper.as_ref().is_some_and(|paper| paper.is_marked(&voter)) {
                return Err(DeterminationRefusal::OnPaper { voter }.into());
            }
            if !self.terms.allow(stated) || known.is_some_and(|known| known != stated) {
                return Err(DeterminationRefusal::Mismatch { voter }.into());
            }
            without_key += u32::from(known.is_none());
        }
        let on_paper = self.paper.as_ref().map_or(0, |paper| paper.without_key.voters);
        let known = self.voters.len() + on_paper + self.determinations.struck_without_key() + u64::from(without_key);
        if known > self.roll_size { Err(Refusal::RollFull { size: self.roll_size }) } else { Ok(without_key) }
    }

    /// Returns how many ballots these voters had. It may leave the election half changed.
    fn take_out_ballots(&mut self, voters: &[StruckVoter]) -> Result<u32, Refusal> {
        let before = self.voted;
        for voter in voters {
            if let Some(record) = self.voters.get(&voter.pseudonym).filter(|record| record.counted.is_some()) {
                self.take_out_ballot(voter.pseudonym, record, self.terms.entitlement(voter.entitlement))?;
            }
        }
        Ok((before - self.voted) as u32)
    }

    fn check_decides_open_tie(&self, contest: u16, decision: &TieDecision) -> Result<(), Refusal> {
        check_line(&decision.by, MAX_TITLE_BYTES).map_err(Refusal::Reason)?;
        let fits = self.open_tie().is_some_and(|(open, tie)| open == contest && tie.is_decided_by(decision));
        if fits { Ok(()) } else { Err(DeterminationRefusal::NoSuchTie.into()) }
    }
}
