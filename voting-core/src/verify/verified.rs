//! Verification in one call.

use super::{Failure, Options, Summary, Verified, check::Checklist, one_by_one, run};
use crate::ids::Digest;
use crate::state::{Corrected, Minuted, RecordedBreach, Restore};

/// What a bundle that passed every check proves.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct VerifiedBundle {
    /// The network, the election and its recounted result.
    pub summary: Summary,
    /// The restores of the ledger during the election, in order. A restore may have lost ballots, which no check can show.
    pub restores: Vec<Restore>,
    /// The entries that no new block could contain, in order. The result stands, but may not be what voters chose.
    pub breaches: Vec<RecordedBreach>,
    /// A meeting's proceedings, in order. They are an officer's word: no ballots prove a decision among them, and a later one may
    /// retract it. The state from [`verify_meeting`](super::verify_meeting) says which stand.
    pub proceedings: Vec<Minuted>,
    /// The corrections of the wording, in order. Ballots and the result keep the original words. Those of a meeting's votes are in
    /// the states from [`verify_meeting`](super::verify_meeting).
    pub corrections: Vec<Corrected>,
    /// The salted hash of the nominations' record, if the election has one. The record itself is in no bundle.
    pub nominations: Option<Digest>,
}

/// Verifies a bundle in memory, on this thread: every signature, every ballot and the count.
///
/// This accepts the bundle's own genesis, so **compare [`Summary::genesis`] with a digest that you trust**. The module
/// [`verify`](mod@crate::verify) can pin it, stream a large bundle, use several threads and list each check.
///
/// # Errors
/// The first [`Failure`], with its check and its location.
pub fn verify(bundle: impl AsRef<[u8]>) -> Result<VerifiedBundle, Failure> {
    let Verified { summary, election, .. } =
        run(bundle.as_ref(), &Options::default(), None, &one_by_one, &mut |_| {}, &mut Checklist::default())?;
    Ok(VerifiedBundle {
        summary,
        restores: election.restores().to_vec(),
        breaches: election.breaches().to_vec(),
        proceedings: election.proceedings().iter().cloned().collect(),
        corrections: election.corrections().to_vec(),
        nominations: election.terms().nominations(),
    })
}
