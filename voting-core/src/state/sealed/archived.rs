//! The archived form of [`SealedState`].

use std::io;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::SealedState;
use super::mixing::MixSummary;
use super::rankings::SecretRankings;
use crate::election::Charter;
use crate::ids::BallotHash;
use crate::paged::{Index, Reader, Writer, damaged};
use crate::records::Records;
use crate::sealed::ceremony::{Ceremony, CeremonyRecord};
use crate::sealed::{Ciphertext, Decryption, PartialDecryption, SealedElection, SeenCiphertexts};
use crate::tally::ElectionTally;

#[derive(BorshSerialize, BorshDeserialize)]
pub(crate) struct ArchivedSeal {
    ceremony: CeremonyRecord,
    /// None if the election was cancelled before its key was fixed.
    sums: Option<Sums>,
    challenged: Index<BallotHash>,
    parts: Vec<Arc<PartialDecryption>>,
    /// The decrypted sums, and the trustees who decrypted them.
    decryption: Option<(Vec<Vec<u64>>, Vec<u16>)>,
}

#[derive(BorshSerialize, BorshDeserialize)]
struct Sums {
    election: SealedElection,
    ballots: u64,
    weight: u64,
    ciphertexts: Vec<Vec<Ciphertext>>,
}

impl ArchivedSeal {
    pub(crate) fn write(sealed: &SealedState, out: &mut Writer<'_>) -> io::Result<Self> {
        let sums = sealed.seal().zip(sealed.sums()).map(|(seal, sums)| Sums {
            election: seal.election.clone(),
            ballots: sums.ballots(),
            weight: sums.weight(),
            ciphertexts: sums.ciphertexts(),
        });
        Ok(Self {
            ceremony: sealed.ceremony.record(),
            sums,
            challenged: Index::write(out, sealed.challenged.iter())?,
            parts: sealed.parts.clone(),
            decryption: sealed.decryption().map(|decryption| (decryption.totals.clone(), decryption.trustees.clone())),
        })
    }

    pub(crate) fn open(self, charter: &Charter, reader: &Reader) -> io::Result<SealedState> {
        let mut sealed = SealedState {
            ceremony: Arc::new(Ceremony::replay(&self.ceremony).map_err(|(_, reason)| damaged(reason))?),
            seal: None,
            sums: None,
            seen: SeenCiphertexts::default(),
            challenged: Records::archived(self.challenged, reader),
            challenges: Records::default(),
            parts: self.parts,
            // The ledger contains no invalid partial decryptions.
            decryption: self.decryption.map(|(totals, trustees)| Arc::new(Decryption { totals, trustees, refused: Vec::new() })),
            rankings: SecretRankings::default(),
        };
        if let Some(Sums { election, ballots, weight, ciphertexts }) = self.sums {
            sealed.fix_key(charter, election.context, election.roll_root, election.authorities).map_err(damaged)?;
            sealed.sums =
                sealed.sums.map(|empty| empty.with_ciphertexts(ballots, weight, &ciphertexts)).transpose().map_err(damaged)?;
        }
        Ok(sealed)
    }
}

impl SealedState {
    /// Drops the data that is only needed to validate new ballots.
    pub(crate) fn finish(&mut self) {
        self.seen = SeenCiphertexts::default();
        self.challenges = Records::default();
        self.challenged.freeze();
        self.rankings.finish();
    }

    pub(crate) fn mix_summaries(&self) -> Vec<MixSummary> {
        self.mixes().iter().map(|mix| mix.summary().clone()).collect()
    }

    pub(crate) fn restore_mixes(&mut self, summaries: Vec<MixSummary>, tally: &ElectionTally) {
        self.rankings = SecretRankings::archived(summaries, tally);
    }

    /// Switches the records to the archive of the same election.
    pub(crate) fn read_from(&self, archived: &Self) {
        self.challenged.read_from(&archived.challenged);
    }
}
