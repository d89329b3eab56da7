//! Decrypting an election's sums, but never two different ones: their difference would reveal the ballots in between.
//!
//! A ledger closes an election once, but a server that is restored from a backup can close it again with other ballots. Two
//! safeguards stand against that: the restores that the ledger records, and the sums that this wallet has decrypted.

use voting_core::crypto::HashRng;
use voting_core::election::Phase;
use voting_core::entry::TrusteeStep;
use voting_core::sealed::ceremony::Dealer;
use voting_core::sealed::{Aggregate, SealedHash, ShareOfKey};
use voting_core::state::Restore;

use super::history::History;
use super::mixing::awaits_mixes;
use super::{Awaited, Step, Trustee};
use crate::audit::VerifiedElection;
use crate::error::{Error, Result, TrusteeError};
use crate::system::random_seed;

/// A trustee's part of a decryption, before it is computed and sent.
#[derive(Debug)]
pub struct Decryption<'a> {
    trustee: &'a Trustee,
    election: &'a VerifiedElection,
    share: ShareOfKey,
    sums: &'a Aggregate,
    /// Names the ballots, those of secret rankings too.
    ballots_hash: SealedHash,
    min_ballots: u64,
    /// The restores that stand in the way.
    restores: Vec<Restore>,
    allows_other_sums: bool,
}

impl Trustee {
    /// Audits the closed election, and contributes this trustee's part to decrypting it. Rankings are mixed first, if it is this
    /// trustee's turn.
    ///
    /// Returns `false` if enough trustees have decrypted already, and fails with [`TrusteeError::NotMixed`] if others must still
    /// mix. To overrule a safeguard, use [`Self::prepare_decryption`].
    pub async fn decrypt(&self) -> Result<bool> {
        loop {
            match self.step_after_close().await? {
                Step::Mixed => {}
                Step::Waiting(Awaited::FinalRoll) => return Err(TrusteeError::RollNotFinal.into()),
                Step::Waiting(Awaited::Paper) => return Err(TrusteeError::PaperUnfinished.into()),
                Step::Waiting(_) => return Err(TrusteeError::NotMixed.into()),
                step => return Ok(step == Step::Decrypted),
            }
        }
    }

    /// Audits the closed election, and either mixes or decrypts.
    pub(super) async fn step_after_close(&self) -> Result<Step> {
        let election = match self.client.audit(self.election).await {
            // The sums are already decrypted, but hidden until publication because they reveal too much about individuals.
            Err(error) if error.has_code("results_hidden") => return self.last_step().await,
            election => election?,
        };
        if let Some(step) = self.mix(&election).await? {
            return Ok(step);
        }
        let Some(decryption) = self.prepare_decryption(&election).await? else { return Ok(Step::Done) };
        match decryption.submit().await {
            Err(error) if Decryption::is_overtaken(&error) => Ok(Step::Done),
            sent => sent.map(|()| Step::Decrypted),
        }
    }

    /// Prepares to decrypt the sums of a verified bundle. Returns `None` if enough trustees have decrypted already, or the
    /// paper ballots are counted alone.
    ///
    /// Fails with [`TrusteeError::OtherResult`] or [`TrusteeError::Reopened`] if the bundle contradicts what this wallet has decrypted.
    pub async fn prepare_decryption<'a>(&'a self, verified: &'a VerifiedElection) -> Result<Option<Decryption<'a>>> {
        self.check_bundle(verified).await?;
        let election = verified.state();
        self.history_of(verified).compare(election)?;
        let (trustees, sealed) = election.definition().secrecy.trustees().zip(election.sealed()).ok_or(TrusteeError::NotSealed)?;
        // A strike can still change the sums, and the difference between two decryptions would be the ballots that it took out.
        if election.awaits_final_roll() {
            return Err(TrusteeError::RollNotFinal.into());
        }
        let sums = sealed.sums().zip(sealed.ballots_hash()).filter(|_| !matches!(election.phase(), Phase::Scheduled | Phase::Open));
        let (sums, ballots_hash) = sums.ok_or(TrusteeError::NotClosed(election.phase()))?;
        if election.tally().is_some() {
            return Ok(None);
        }
        // The settlement can still change the sums, and a part that has left the device cannot be taken back.
        if election.awaits_paper() {
            return Err(TrusteeError::PaperUnfinished.into());
        }
        if awaits_mixes(election) {
            return Err(TrusteeError::NotMixed.into());
        }
        let dealer = Dealer::of_key(&sealed.ceremony().record().setup, self.key.clone());
        Ok(Some(Decryption {
            trustee: self,
            election: verified,
            share: dealer.and_then(|dealer| dealer.finish(sealed.ceremony())).map_err(TrusteeError::Dealer)?,
            sums,
            ballots_hash,
            min_ballots: trustees.min_ballots,
            restores: election.restores_that_endanger_secrecy().copied().collect(),
            allows_other_sums: false,
        }))
    }

    /// Ends the trustee's work, unless the result contradicts what it has decrypted.
    pub(super) async fn last_step(&self) -> Result<Step> {
        self.client.compare_decrypted(self.election).await.map(|_| Step::Done)
    }

    fn history_of(&self, verified: &VerifiedElection) -> History {
        History::of(&self.client, verified.summary().chain, self.election)
    }
}

impl Decryption<'_> {
    /// The trustee's number, from 1.
    #[must_use]
    pub fn trustee(&self) -> u16 {
        self.share.index()
    }

    /// Number of ballots in the sums.
    #[must_use]
    pub fn ballots(&self) -> u64 {
        self.sums.ballots()
    }

    /// Overrules [`TrusteeError::Restored`]. Returns that error if it applied, for a person to read before [`Self::submit`].
    pub fn allow_restore(&mut self) -> Option<TrusteeError> {
        let restores = std::mem::take(&mut self.restores);
        (!restores.is_empty()).then_some(TrusteeError::Restored(restores))
    }

    /// Overrules [`TrusteeError::OtherSums`], which can reveal how people voted.
    pub const fn allow_other_sums(&mut self) {
        self.allows_other_sums = true;
    }

    /// Returns [`TrusteeError::OtherSums`] if this wallet has decrypted other sums, whether or not the ledger admits to a restore.
    pub fn other_sums(&self) -> Result<Option<TrusteeError>> {
        let other = self.history().other_than(self.ballots_hash)?;
        Ok(other.map(|other| TrusteeError::OtherSums { before: other.ballots, at: other.at, now: self.ballots() }))
    }

    /// Checks the safeguards, decrypts, and sends the trustee's part.
    pub async fn submit(mut self) -> Result<()> {
        let other_sums = if self.allows_other_sums { None } else { self.other_sums()? };
        if let Some(danger) = other_sums.or_else(|| self.allow_restore()) {
            return Err(danger.into());
        }
        let part = self.share.decrypt(self.sums, self.min_ballots, &mut HashRng::new(random_seed()?.as_slice()));
        let part = part.map_err(TrusteeError::Sums)?;
        let shares = self.trustee.steps_in(self.election).await?.into_iter().filter(|step| matches!(step, TrusteeStep::Mix(_)));
        // Before the part leaves the device: a request that seems to fail may have arrived.
        self.history().add(self.ballots_hash, self.ballots())?;
        for step in shares.chain([TrusteeStep::Decrypt(part)]) {
            self.trustee.post(self.election.summary().chain, step).await?;
        }
        Ok(())
    }

    /// Whether [`Self::submit`] failed only because enough other trustees were faster.
    #[must_use]
    pub fn is_overtaken(error: &Error) -> bool {
        error.has_code("already_decrypted") || error.has_code("wrong_phase")
    }

    fn history(&self) -> History {
        self.trustee.history_of(self.election)
    }
}
