//! Repeats checks 2, 3, 4, 12 and 13 for a sealed election, independently of the state machine.

use super::check::Checklist;
use super::recount::Recount;
use super::sealed_history::SealedHistory;
use super::{Check, Failure, Location};
use crate::election::Trustees;
use crate::ids::{ChainId, Digest};
use crate::sealed::ceremony::Ceremony;
use crate::sealed::{Aggregate, Decryption, SealVerifier, SealedElection, combine};
use crate::state::{ElectionState, Seal, SealedState};
use crate::tally::ElectionTally;

/// Runs the checks for a sealed election. Returns its tally if it was decrypted.
pub(super) fn check(
    (chain, history): (ChainId, &SealedHistory),
    election: &ElectionState,
    recount: &Recount,
    at: Location,
    checklist: &mut Checklist,
) -> Result<Option<ElectionTally>, Failure> {
    let all = [
        Check::Ceremony,
        Check::ElectionKey,
        Check::ElectionHash,
        Check::Ranges,
        Check::Limits,
        Check::Challenges,
        Check::Aggregates,
        Check::Decryptions,
    ];
    let sealed = election.definition().secrecy.trustees().zip(election.sealed());
    let fixed = sealed.and_then(|(trustees, sealed)| Some((trustees, sealed, sealed.seal()?)));
    let Some((trustees, sealed, seal)) = fixed else {
        all.into_iter().for_each(|check| checklist.not_applicable(check));
        return Ok(None);
    };
    let verifier = check_seal((chain, history), election, trustees, seal, at)?;
    checklist.pass_all(&all[..6]);
    // The sums must also belong to the recomputed election hash.
    let mut sums = recount.sums.clone().unwrap_or_else(|| Aggregate::new(*verifier.election(), verifier.contests()));
    sums.skip(election.skipped_contests());
    if sealed.sums() != Some(&sums) || sums.election() != verifier.election() {
        return Err(Failure::new(Check::Aggregates, at, "adding up the ballots that count gives other sums than the running ones"));
    }
    checklist.pass(Check::Aggregates);
    let Some(decrypted) = check_decryption(history, trustees, sealed, seal, &sums, at)? else {
        checklist.not_applicable(Check::Decryptions);
        let of_paper = election.needs_no_decryption().then(|| election.tally_without_decryption());
        return of_paper.transpose().map_err(|error| Failure::new(Check::Totals, at, error));
    };
    checklist.pass(Check::Decryptions);
    // Checking the mixes a second time would double the work. The replay has verified them, and counted their rows.
    let online = sealed.with_rankings(ElectionTally::decrypted(election.tallied(), &sums, &decrypted));
    election.complete_decrypted(online).map(Some).map_err(|error| Failure::new(Check::Totals, at, error))
}

/// Replays the ceremony and recomputes the election hash. Returns a verifier for the result.
fn check_seal(
    (chain, history): (ChainId, &SealedHistory),
    election: &ElectionState,
    trustees: &Trustees,
    seal: &Seal,
    at: Location,
) -> Result<SealVerifier, Failure> {
    let context = election.charter().context(chain);
    let mut record = election.terms().first_record(trustees, context, history.attempt);
    record.events.extend_from_slice(&history.events);
    let ceremony = Ceremony::replay(&record).map_err(|(event, error)| {
        Failure::new(Check::Ceremony, at, format!("the ceremony's event {event} does not hold: {error}"))
    })?;
    let outcome = ceremony.outcome().ok_or_else(|| Failure::new(Check::Ceremony, at, "the ceremony was never ended"))?;
    let bound = seal.election();
    if outcome.key != bound.key || outcome.trustees != seal.trustees() {
        return Err(Failure::new(Check::ElectionKey, at, "the election's key is not the one that the ceremony gives"));
    }
    let recomputed = SealedElection {
        parameters: outcome.parameters,
        context,
        key: outcome.key,
        ceremony: outcome.transcript,
        roll_root: history.roll_root.unwrap_or(Digest::ZERO),
        authorities: history.authorities.unwrap_or(Digest::ZERO),
    };
    if recomputed != *bound || recomputed.hash().context() != election.ballot_context() {
        return Err(Failure::new(Check::ElectionHash, at, "ballots are bound to something other than what this bundle describes"));
    }
    let contests = election.charter().sealed_contests().map_err(|error| Failure::new(Check::ElectionHash, at, error))?;
    SealVerifier::new(recomputed.hash(), &outcome.key, contests).map_err(|error| Failure::new(Check::ElectionKey, at, error))
}

/// Combines the partial decryptions again and compares the totals.
fn check_decryption(
    history: &SealedHistory,
    trustees: &Trustees,
    sealed: &SealedState,
    seal: &Seal,
    sums: &Aggregate,
    at: Location,
) -> Result<Option<Decryption>, Failure> {
    let Some(claimed) = sealed.decryption() else { return Ok(None) };
    let wrong = |reason: String| Failure::new(Check::Decryptions, at, reason);
    let (parameters, contests) = (&seal.election().parameters, seal.verifier().contests());
    let combined = combine(parameters, seal.trustees(), contests, sums, &history.parts, trustees.min_ballots);
    let combined = combined.map_err(|error| wrong(error.to_string()))?;
    if combined.totals != claimed.totals || !combined.refused.is_empty() {
        return Err(wrong("combining the trustees' parts again gives other totals".to_owned()));
    }
    Ok(Some(combined))
}
