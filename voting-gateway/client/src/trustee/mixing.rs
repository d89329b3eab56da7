//! Mixing the secret rankings of a closed election, which enough trustees must do before anyone decrypts.

use voting_core::crypto::HashRng;
use voting_core::entry::TrusteeStep;
use voting_core::state::{Duty, ElectionState, SealedState};

use super::{Awaited, Step, Trustee};
use crate::audit::VerifiedElection;
use crate::error::{Result, TrustError, TrusteeError};
use crate::system::{now, random_seed};
use crate::trust::check_digest;

/// The refusals which mean that another trustee was faster.
const OVERTAKEN: [&str; 5] = ["mix_busy", "mix_stale", "mix_complete", "already_decrypted", "wrong_phase"];

impl Trustee {
    /// Mixes the rankings of a verified bundle, if it is this trustee's turn. After an interruption, it sends only the rest.
    ///
    /// Returns [`Step::Mixed`] or [`Step::Waiting`], or `None` if nothing is left to mix, so that the election can be decrypted.
    pub async fn mix(&self, verified: &VerifiedElection) -> Result<Option<Step>> {
        self.check_bundle(verified).await?;
        let election = verified.state();
        if election.awaits_final_roll() {
            return Ok(Some(Step::Waiting(Awaited::FinalRoll)));
        }
        if election.awaits_paper() {
            return Ok(Some(Step::Waiting(Awaited::Paper)));
        }
        if !awaits_mixes(election) {
            return Ok(None);
        }
        let waiting = Ok(Some(Step::Waiting(Awaited::Mixers)));
        let number = election.definition().secrecy.trustees().and_then(|trustees| trustees.number(&self.key.public()));
        let mut mixes = election.sealed().into_iter().flat_map(SealedState::mixes);
        if mixes.any(|mix| mix.turn_of_another(number.unwrap_or_default()).is_some_and(|(_, until)| now() < until)) {
            return waiting;
        }
        let steps = self.steps_in(verified).await?;
        if steps.is_empty() {
            return waiting;
        }
        for step in steps {
            match self.post(verified.summary().chain, step).await {
                Err(error) if OVERTAKEN.iter().any(|code| error.has_code(code)) => return waiting,
                sent => sent?,
            }
        }
        Ok(Some(Step::Mixed))
    }

    /// Checks that a bundle is of this trustee's election, in the trusted network.
    pub(super) async fn check_bundle(&self, verified: &VerifiedElection) -> Result<()> {
        check_digest(&self.client.genesis().await?, verified.summary().genesis)?;
        if verified.state().id() == self.election { Ok(()) } else { Err(TrustError::OtherBundle.into()) }
    }

    /// Computes the steps that are due, on a thread that may block.
    pub(super) async fn steps_in(&self, verified: &VerifiedElection) -> Result<Vec<TrusteeStep>> {
        let (election, key, mut rng) = (verified.state().clone(), self.key.clone(), HashRng::new(random_seed()?.as_slice()));
        let computing = tokio::task::spawn_blocking(move || election.steps_of(&key, &mut rng, &mut |_, _| {}));
        let steps = computing.await.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic()));
        Ok(steps.map_err(TrusteeError::from)?)
    }
}

/// Whether some trustee must mix before the election can be decrypted.
pub(super) fn awaits_mixes(election: &ElectionState) -> bool {
    election.duties().iter().any(|(_, duty)| *duty == Duty::Mix)
}
