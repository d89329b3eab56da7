//! Repeats the checks of an election for each vote of a meeting.

use std::collections::BTreeMap;

use super::check::Checklist;
use super::recount::{BallotContent, Recount, check_codes, check_tally};
use super::sealed_history::SealedHistory;
use super::{Check, Failure, Location, Runner, sealed};
use crate::codec::Canonical as _;
use crate::entry::Entry;
use crate::epoch::Epoch;
use crate::ids::{BallotHash, ChainId, Pseudonym};
use crate::records::Records;
use crate::state::{ElectionState, EntryEffect};

/// The data of one vote, collected during the replay.
#[derive(Default)]
pub(super) struct VoteHistory {
    sealed: SealedHistory,
    /// Each member's last ballot, with their certified weight.
    ballots: BTreeMap<Pseudonym, (u64, BallotHash, BallotContent)>,
}

impl VoteHistory {
    pub(super) fn track(&mut self, entry: &Entry, effect: &EntryEffect, vote: &ElectionState, epoch: &std::sync::Arc<Epoch>) {
        self.sealed.track(entry, vote, &Records::default(), None, epoch);
        if let (Entry::Cast(signed), EntryEffect::Cast { voter, ballot, .. }) = (entry, effect) {
            let weight = vote.entitlement_of(voter).unwrap_or_default().to_certified();
            self.ballots.insert(*voter, (weight, *ballot, BallotContent::of(&signed.ballot)));
        }
    }

    /// The ballots that count, which no paper ballot has replaced.
    pub(super) fn counted(&self, vote: &ElectionState) -> impl Iterator<Item = &(u64, BallotHash, BallotContent)> {
        let counts = |member| vote.paper().is_none_or(|paper| !paper.has_replaced_ballot(member));
        self.ballots.iter().filter(move |(member, _)| counts(member)).map(|(_, ballot)| ballot)
    }

    /// Runs the checks that follow the replay, and notes those that apply to this vote as passed.
    pub(super) fn check(
        &self,
        (chain, vote): (ChainId, &ElectionState),
        runner: &Runner<'_>,
        at: Location,
        checklist: &mut Checklist,
    ) -> Result<(), Failure> {
        check_codes(vote, at)?;
        let mut counted = Recount::default();
        counted.add(self.counted(vote).map(|(weight, _, content)| (*weight, content)), vote, runner, at)?;
        let decrypted = sealed::check((chain, &self.sealed), vote, &counted, at, &mut Checklist::default())?;
        if decrypted.is_some() && !vote.needs_no_decryption() {
            checklist.pass(Check::Decryptions);
        }
        let recount = check_tally(vote, counted, decrypted, at)?;
        if let Some(((report, seed), recount)) = vote.report().zip(vote.lot_seed()).zip(recount) {
            if vote.count_as_certified(&recount, report.digest(), seed).report != **report {
                return Err(Failure::new(
                    Check::Recount,
                    at,
                    format!("the result of `{}` differs from the recount", vote.definition().title),
                ));
            }
            checklist.pass_all(&[Check::Labels, Check::Totals, Check::Recount]);
        }
        Ok(())
    }
}
