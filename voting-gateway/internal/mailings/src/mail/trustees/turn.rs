//! Reads from the ledger whom a sealed election is waiting for.

use serde::{Deserialize, Serialize};
use voting_core::election::{Phase, Trustee};
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::state::{Duty, ElectionState, SealedState};
use voting_gateway_elections::elections::trustees::{Invitations, is_person};

/// What somebody is asked to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Task {
    /// An invited trustee makes their key.
    Key,
    /// An organiser starts the ceremony, now that all keys have arrived.
    StartCeremony,
    /// A trustee takes this step of the ceremony.
    Ceremony(CeremonyPhase),
    /// An organiser publishes the election, now that the ceremony is done.
    Publish,
    Mix,
    Decrypt,
}

/// One occasion for a task. Editing an election after its ceremony has begun brings the same tasks round again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::mail) struct Turn {
    /// The number of ceremonies that have begun.
    pub(super) round: u32,
    pub(super) task: Task,
}

impl Turn {
    pub(super) fn of(election: &ElectionState, task: Task) -> Self {
        Self { round: round(election), task }
    }
}

pub(super) fn round(election: &ElectionState) -> u32 {
    let phases = || election.acts().iter().map(|act| act.phase);
    let begun = phases().zip(phases().skip(1)).filter(|step| *step == (Phase::Draft, Phase::Ready));
    u32::try_from(begun.count()).unwrap_or(u32::MAX)
}

/// Returns the trustees other than the server and its partner, with their numbers.
pub(super) fn people(election: &ElectionState) -> impl Iterator<Item = (u16, &Trustee)> {
    let trustees = election.definition().secrecy.trustees().into_iter().flat_map(|trustees| &trustees.trustees);
    (1..).zip(trustees).filter(|(_, trustee)| is_person(trustee))
}

/// Returns the trustees who can act now.
pub(super) fn of_trustees<'a>(election: &'a ElectionState, invitations: Invitations<'_>) -> Vec<(&'a Trustee, Turn)> {
    let duties = election.duties();
    let task = |number: u16, trustee: &Trustee| {
        if election.phase() == Phase::Draft {
            return invitations.is_awaited(trustee).then_some(Task::Key);
        }
        Some(match duties.iter().find(|(due, _)| *due == number)?.1 {
            Duty::Ceremony => Task::Ceremony(election.sealed()?.ceremony_phase()),
            Duty::Mix => Task::Mix,
            Duty::Decrypt => Task::Decrypt,
            _ => return None,
        })
    };
    people(election).filter_map(|(number, trustee)| Some((trustee, Turn::of(election, task(number, trustee)?)))).collect()
}

/// Returns the organisers' turn, if the trustees have done all that they can before publication.
pub(super) fn of_organisers(election: &ElectionState, invitations: Invitations<'_>) -> Option<Turn> {
    let task = match (election.phase(), election.sealed().map(SealedState::ceremony_phase)) {
        (Phase::Draft, _) if !people(election).any(|(_, trustee)| invitations.is_awaited(trustee)) => Task::StartCeremony,
        (Phase::Ready, Some(CeremonyPhase::Done)) => Task::Publish,
        _ => return None,
    };
    people(election).next().map(|_| Turn::of(election, task))
}

/// Returns the most visits that a trustee has to make after this task and before voting opens, unless somebody complains.
pub(super) fn visits_after(election: &ElectionState, task: Task) -> usize {
    use CeremonyPhase::{Check, Commit, Deal, Reveal, Sign};
    let steps: &[CeremonyPhase] =
        if election.terms().has_short_ceremony() { &[Deal, Check] } else { &[Commit, Reveal, Deal, Check, Sign] };
    // Somebody who waits for nobody but the server takes all steps in one visit.
    let is_alone = people(election).count() == 1;
    match task {
        Task::Key if is_alone => 1,
        Task::Key => steps.len(),
        Task::Ceremony(now) if !is_alone => steps.iter().filter(|step| **step > now).count(),
        Task::Ceremony(_) | Task::StartCeremony | Task::Publish | Task::Mix | Task::Decrypt => 0,
    }
}
