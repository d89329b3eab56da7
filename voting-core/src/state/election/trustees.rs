//! The rules that connect a sealed election's key ceremony and decryption to its life cycle.

use std::sync::Arc;

use super::ElectionState;
use crate::election::Phase;
use crate::entry::{TrusteeAct, TrusteeStep, VerifiedEntry};
use crate::ids::Digest;
use crate::sealed::ceremony::CeremonyPhase;
use crate::state::{Position, Refusal};
use crate::time::Timestamp;

impl ElectionState {
    /// Applies a trustee's ceremony message, step of a mix or partial decryption.
    pub(in crate::state) fn apply_trustee_act(
        &mut self,
        act: &TrusteeAct,
        entry: &VerifiedEntry,
        position: Position,
        now: Timestamp,
    ) -> Result<(), Refusal> {
        let definition = Arc::clone(&self.definition);
        let trustees = definition.secrecy.trustees().ok_or(Refusal::NotSealed)?;
        let (expected, action) = match act.step {
            TrusteeStep::Ceremony(_) => (Phase::Ready, "a step of the key ceremony"),
            TrusteeStep::Decrypt(_) => (Phase::Closed, "decrypting"),
            TrusteeStep::Mix(_) => (Phase::Closed, "mixing or decrypting rankings"),
        };
        if let Some(position) = self.entries.get(&entry.hash()) {
            return Err(Refusal::Duplicate { position });
        }
        let mut sealed = self.sealed.clone().filter(|_| self.phase == expected).ok_or(self.wrong_phase(action))?;
        self.check_ballots_are_final()?;
        sealed.step(act, trustees, entry, (position.height, now))?;
        if let Some(tally) = sealed.tally(&self.tallied) {
            self.tally = self.complete_decrypted(tally)?;
        }
        self.sealed = Some(sealed);
        self.record(entry.hash(), position);
        Ok(())
    }

    /// Ends the ceremony's current phase without the trustees that it is waiting for.
    pub(super) fn close_ceremony_phase(&mut self) -> Result<(), Refusal> {
        let over = self.sealed.as_ref().is_some_and(|sealed| sealed.ceremony_phase() == CeremonyPhase::Done);
        if self.phase != Phase::Ready || over {
            return Err(self.wrong_phase("ending a phase of the ceremony"));
        }
        self.sealed.as_mut().ok_or(Refusal::NotSealed)?.close_ceremony_phase()
    }

    /// Fixes the key, roll and authorities that the ballots of a sealed election are bound to.
    pub(super) fn fix_seal(&mut self, authorities: Digest) -> Result<(), Refusal> {
        self.check_decryptable_weight(self.certified_weight)?;
        let (roll_root, charter) = (self.roll_root(), self.charter());
        let Some(sealed) = &mut self.sealed else { return Ok(()) };
        sealed.fix_key(&charter, self.context, roll_root, authorities)
    }

    /// In a sealed election, checks that the sums have been decrypted.
    pub(super) fn check_decrypted(&self) -> Result<(), Refusal> {
        match (&self.sealed, self.definition.secrecy.trustees()) {
            (Some(sealed), Some(trustees)) if sealed.decryption().is_none() && !self.needs_no_decryption() => {
                Err(Refusal::NotDecrypted { valid: sealed.parts().len(), needed: trustees.threshold })
            }
            _ => Ok(()),
        }
    }
}
