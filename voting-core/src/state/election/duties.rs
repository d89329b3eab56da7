//! What the trustees of an election must do next. Servers, command lines and browsers all ask here.

use rand_core::CryptoRng;
use thiserror::Error;

use super::ElectionState;
use crate::crypto::SigningKey;
use crate::election::Phase;
use crate::entry::TrusteeStep;
use crate::sealed::ceremony::{Dealer, DealerError};
use crate::sealed::mix::{Batch, MixRefusal, MixStep};
use crate::sealed::{DecryptionError, ShareOfKey};
use crate::state::{ContestMix, Seal, SealedState};

/// The kind of work that is due.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Duty {
    /// A step of the key ceremony.
    Ceremony,
    /// Mixing the secret rankings.
    Mix,
    /// Decrypting the rankings and the sums.
    Decrypt,
}

/// Why a trustee cannot do the work that is due.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum DutyError {
    /// The key is not a trustee's, or its share of the election's key is unusable.
    #[error(transparent)]
    Dealer(#[from] DealerError),
    /// The sums may not be decrypted.
    #[error(transparent)]
    Decryption(#[from] DecryptionError),
    /// The list is damaged.
    #[error(transparent)]
    Mix(#[from] MixRefusal),
}

impl ElectionState {
    /// Returns the numbers of the trustees who can act now, each with its duty. After the close, t of them are enough.
    #[must_use]
    pub fn duties(&self) -> Vec<(u16, Duty)> {
        let Some((trustees, sealed)) = self.definition.secrecy.trustees().zip(self.sealed()) else { return Vec::new() };
        if self.phase == Phase::Ready {
            return sealed.ceremony().missing().into_iter().map(|trustee| (trustee, Duty::Ceremony)).collect();
        }
        let is_decryptable =
            self.phase == Phase::Closed && self.check_ballots_are_final().is_ok() && self.voted >= trustees.min_ballots;
        if !is_decryptable || sealed.decryption().is_some() {
            return Vec::new();
        }
        let unmixed: Vec<_> = sealed.mixes().iter().filter(|mix| !mix.is_mixed(trustees.threshold)).collect();
        let duty = |trustee: u16| match unmixed.as_slice() {
            [] => sealed.parts().iter().all(|part| part.trustee != trustee).then_some(Duty::Decrypt),
            unmixed => unmixed.iter().any(|mix| !mix.mixers().contains(&trustee)).then_some(Duty::Mix),
        };
        sealed.ceremony().active().iter().filter_map(|trustee| Some((*trustee, duty(*trustee)?))).collect()
    }

    /// Computes the steps that the trustee with this key sends now, each after the one before is recorded. There are none if it
    /// has no [duty](ElectionState::duties). Steps that are recorded already are left out, so a trustee can resume at any point.
    ///
    /// **This state must come from a verified bundle or from the trustee's own ledger.** Otherwise a server could have single
    /// ballots decrypted. Mixing takes about a second per 5,000 ballots; `progress` is told the rows done and their total.
    ///
    /// # Errors
    /// [`DutyError`].
    pub fn steps_of(
        &self,
        key: &SigningKey,
        rng: &mut impl CryptoRng,
        progress: &mut dyn FnMut(u64, u64),
    ) -> Result<Vec<TrusteeStep>, DutyError> {
        let Some((trustees, sealed)) = self.definition.secrecy.trustees().zip(self.sealed()) else { return Ok(Vec::new()) };
        let ceremony = sealed.ceremony();
        let dealer = Dealer::of_key(ceremony.setup(), key.clone())?;
        let duty = self.duties().into_iter().find(|(trustee, _)| *trustee == dealer.index()).map(|(_, duty)| duty);
        match (duty, sealed.seal().zip(sealed.sums())) {
            (Some(Duty::Ceremony), _) => {
                Ok(dealer.next_step(ceremony)?.into_iter().map(|message| TrusteeStep::Ceremony(Box::new(message))).collect())
            }
            (Some(Duty::Mix), Some((seal, _))) => mix(sealed, seal, &dealer.finish(ceremony)?, progress),
            (Some(Duty::Decrypt), Some((seal, sums))) => {
                let share = dealer.finish(ceremony)?;
                let mut steps = decrypt_lists(sealed, seal, &share, rng, progress)?;
                steps.push(TrusteeStep::Decrypt(share.decrypt(sums, trustees.min_ballots, rng)?));
                Ok(steps)
            }
            _ => Ok(Vec::new()),
        }
    }
}

fn mix(
    sealed: &SealedState,
    seal: &Seal,
    share: &ShareOfKey,
    progress: &mut dyn FnMut(u64, u64),
) -> Result<Vec<TrusteeStep>, DutyError> {
    let (election, trustee) = (seal.election(), share.index());
    let is_due = |mix: &&ContestMix| !mix.is_mixed(election.parameters.threshold) && !mix.mixers().contains(&trustee);
    let total = sealed.mixes().iter().filter(is_due).map(ContestMix::rows).sum();
    let (mut steps, mut done) = (Vec::new(), 0);
    for due in sealed.mixes().iter().filter(is_due) {
        let place = (*seal.verifier().election(), due.contest());
        let mix = share.mix(place, &election.key, due.list(), &mut |rows| progress(done + rows as u64, total))?;
        let begun = due.attempt_of(trustee).filter(|begun| mix.parts.iter().any(|part| part.attempt == *begun.attempt()));
        steps.extend(mix.into_steps().skip(begun.map_or(0, |begun| 1 + begun.parts() as usize)).map(TrusteeStep::Mix));
        done += due.rows();
    }
    Ok(steps)
}

fn decrypt_lists(
    sealed: &SealedState,
    seal: &Seal,
    share: &ShareOfKey,
    rng: &mut impl CryptoRng,
    progress: &mut dyn FnMut(u64, u64),
) -> Result<Vec<TrusteeStep>, DutyError> {
    let total = sealed.mixes().iter().map(ContestMix::rows).sum();
    let (mut steps, mut done) = (Vec::new(), 0);
    for mix in sealed.mixes() {
        let place = (*seal.verifier().election(), mix.contest());
        for (number, rows) in (0..).zip(mix.list().batches()).skip(mix.batches_sent(share.index()) as usize) {
            if let Some(batch) = Batch::of(place, mix.list(), number) {
                steps.push(TrusteeStep::Mix(MixStep::Shares(Box::new(batch.shares(share, rng)?))));
            }
            progress(done + rows.end as u64, total);
        }
        done += mix.rows();
    }
    Ok(steps)
}
