//! Recomputes the tally independently of the state machine, for checks 10, 11, 12 and 14.
//!
//! A ballot that cannot be replaced is tallied with its batch, so its content need not be stored.

use borsh::{BorshDeserialize, BorshSerialize};
use parking_lot::Mutex;

use super::{Check, Failure, Location, Runner};
use crate::ballot::{Ballot, Selection};
use crate::election::Terms;
use crate::ids::{BallotHash, Pseudonym};
use crate::sealed::{Aggregate, Ciphertext, SealVerifier, ciphertexts};
use crate::state::{ElectionState, SealedState};
use crate::tally::{ElectionTally, Weighing};

/// Sealed ballots that are added up as one job.
const BALLOTS_PER_JOB: usize = 1_024;

/// A voter, tracked independently of the state machine.
#[derive(Debug, Clone, BorshSerialize, BorshDeserialize)]
pub(super) struct Voter {
    pub(super) pseudonym: Pseudonym,
    /// As it was certified, so with the voter's audiences.
    pub(super) weight: u64,
    pub(super) counted: Option<CountedBallot>,
}

/// The ballot that currently counts for a voter.
#[derive(Debug, Clone, BorshSerialize, BorshDeserialize)]
pub(super) struct CountedBallot {
    pub(super) hash: BallotHash,
    pub(super) sequence: u32,
    /// Its content, stored only if a later ballot may replace it. Otherwise it is tallied at once.
    pub(super) content: Option<BallotContent>,
}

/// A ballot's selections or ciphertexts.
#[derive(Debug, Clone, BorshSerialize, BorshDeserialize)]
pub(super) enum BallotContent {
    Open(Vec<Selection>),
    Sealed(Box<[Ciphertext]>),
}

impl BallotContent {
    pub(super) fn of(ballot: &Ballot) -> Self {
        let sealed: Box<[_]> = ciphertexts(ballot).copied().collect();
        if sealed.is_empty() { Self::Open(ballot.selections.clone()) } else { Self::Sealed(sealed) }
    }
}

/// The verifier's own running tally.
#[derive(Default)]
pub(super) struct Recount {
    /// Weights and contents of the ballots to tally with the next batch.
    pub(super) waiting: Vec<(u64, BallotContent)>,
    /// The tally of an open election.
    pub(super) tally: Option<ElectionTally>,
    /// The encrypted sums of a sealed election.
    pub(super) sums: Option<Aggregate>,
}

impl Recount {
    /// Tallies weighted ballots. Sealed ones are added up on `runner`.
    pub(super) fn add<'s>(
        &mut self,
        ballots: impl Iterator<Item = (u64, &'s BallotContent)>,
        election: &ElectionState,
        runner: &Runner<'_>,
        at: Location,
    ) -> Result<(), Failure> {
        let (definition, terms) = (election.tallied(), election.terms());
        let Some(seal) = election.sealed().and_then(SealedState::seal) else {
            let tally = self.tally.get_or_insert_with(|| ElectionTally::new(definition));
            for (weight, content) in ballots {
                let BallotContent::Open(selections) = content else {
                    return Err(Failure::new(Check::LastVote, at, "a sealed ballot stands among open ones"));
                };
                let weighing = Weighing { definition, terms, voter: terms.entitlement(weight) };
                tally.add_answers(weighing, selections).map_err(|error| Failure::new(Check::LastVote, at, error))?;
            }
            return Ok(());
        };
        let ballots: Vec<_> = ballots.collect();
        let sums = self.sums.get_or_insert_with(|| Aggregate::new(*seal.verifier().election(), seal.verifier().contests()));
        let added =
            add_up(&ballots, seal.verifier(), terms, runner).and_then(|more| sums.merge(&more).map_err(|error| error.to_string()));
        added.map_err(|reason| Failure::new(Check::Aggregates, at, reason))
    }
}

/// Computes the encrypted sums of sealed ballots.
fn add_up(
    ballots: &[(u64, &BallotContent)],
    verifier: &SealVerifier,
    terms: &Terms,
    runner: &Runner<'_>,
) -> Result<Aggregate, String> {
    let nothing = || Aggregate::new(*verifier.election(), verifier.contests());
    let parts: Vec<_> = ballots.chunks(BALLOTS_PER_JOB).collect();
    let total = Mutex::new(Ok(nothing()));
    runner(parts.len(), &|index| {
        let mut sums = nothing();
        let added = parts.get(index).into_iter().copied().flatten().try_for_each(|(weight, content)| {
            let ciphertexts = match content {
                BallotContent::Sealed(ciphertexts) => &**ciphertexts,
                BallotContent::Open(selections) if selections.iter().all(Selection::is_absent) => &[],
                BallotContent::Open(_) => return Err("an open ballot stands among sealed ones".to_owned()),
            };
            let voter = terms.entitlement(*weight);
            let read = verifier.read(&mut ciphertexts.iter(), &|contest| terms.may_answer(contest, voter));
            let read = read.map_err(|error| error.to_string())?;
            sums.add_answers(&read, voter.weight, &|contest| terms.weight_in(contest, voter)).map_err(|error| error.to_string())
        });
        let mut total = total.lock();
        if let Ok(all) = total.as_mut() {
            let merged = added.and_then(|()| all.merge(&sums).map_err(|error| error.to_string()));
            if let Err(error) = merged {
                *total = Err(error);
            }
        }
    });
    total.into_inner()
}

/// Checks that ballot codes are unique, so that each code finds its ballot.
pub(super) fn check_codes(election: &ElectionState, at: Location) -> Result<(), Failure> {
    election.shared_code().map_or(Ok(()), |code| Err(Failure::new(Check::Codes, at, format!("two ballots have the code {code}"))))
}

/// Checks the recomputed tally against the state machine's and returns it. A sealed election has none until it is decrypted.
pub(super) fn check_tally(
    election: &ElectionState,
    counted: Recount,
    decrypted: Option<ElectionTally>,
    at: Location,
) -> Result<Option<ElectionTally>, Failure> {
    let is_sealed = election.definition().secrecy.trustees().is_some();
    let with_paper = |online| election.with_paper(online).map_err(|error| Failure::new(Check::Totals, at, error));
    let recounted = if is_sealed { decrypted } else { counted.tally.map(with_paper).transpose()? };
    if recounted.as_ref() != election.tally() {
        return Err(Failure::new(Check::LastVote, at, "counting the last ballot of each voter differs from the running count"));
    }
    Ok(recounted)
}
