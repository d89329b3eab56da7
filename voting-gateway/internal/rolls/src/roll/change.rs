//! Changes a roll safely while other gateways may change it too, or publish the election.
//!
//! The store lists the voters and the ledger holds their number, but no write covers both. So the ledger orders the changes. A
//! gateway reads the election's next act number, then reads the roll, and then submits an act with that number. The ledger
//! accepts one act per number, so this act succeeds only if nothing came in between.
//!
//! ```text
//!  change:   read election ─▶ finish pending ─▶ compare ─▶ store as pending ─▶ act "n voters, weight w" ─▶ write voters
//!  publish:  read election ─▶ finish pending ─▶ weigh the roll ─▶ act "n voters, weight w", if the ledger differs
//!                                                              ─▶ assign voters to audiences, if there are any
//!                                                              ─▶ act "published"
//! ```
//!
//! # Why every added voter can vote
//!
//! 1. Voters are written only after their change's act is on the ledger.
//! 2. Let act p publish the election. No change with a higher number is accepted: a gateway submits one only if it sees
//!    a draft, and the ledger judges the act against that same state.
//! 3. A change with a lower number was on the ledger when the publisher read the election. Either it was complete, or
//!    it was pending and the publisher wrote its voters before weighing the roll.
//!
//! So the publisher sees all voters. A gateway that crashes leaves a pending change with its signed act. The next gateway submits
//! that act, and then writes or discards the voters. Nothing depends on timing or locks; the mutex only avoids conflicts within
//! one gateway.
//!
//! Late voters are added in the same way after publication. Their act states how many they are, and why. It removes nobody.
//!
//! A refused change leaves no trace. If the ledger does not decide, the whole change stays pending.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use voting_api::codes::Code;
use voting_core::count::Roll;
use voting_core::election::{Entitlement, Phase};
use voting_core::entry::{Act, Entry};
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Condition, Store, StoreError};
use voting_core::state::{ElectionState, Refusal};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::{Ending, Plan};

use super::audience::Strictness;
use super::max_weight::{check_guardable, check_mixable, check_weight};
use super::plan::Edit;
use super::progress::Progress;
use super::scales::stored_scale;
use super::service::Rolls;
use super::write::write;
use super::{Change, Difference, ImportSummary, List, Size, len, pending, register, weigh};

/// Attempts when other acts take the sequence number first.
pub(super) const MAX_ATTEMPTS: usize = 20;

impl Edit<'_> {
    fn check_allowed(&self, election: &ElectionState) -> Result<(), Problem> {
        match self {
            Self::Extend { .. } => check_extendable(election),
            _ => check_changeable(election),
        }
    }
}

/// The outcome of an act with a fixed sequence number.
enum ActOutcome {
    /// The act is final.
    Final,
    /// Another act has its number.
    Overtaken,
    /// The ledger refused it.
    Refused(Box<Problem>),
    /// The authorities have not decided in time.
    Undecided,
}

impl Rolls {
    /// Imports a list: adds new voters and updates the others. On error nobody was added, unless the problem says otherwise.
    pub async fn enrol(&self, id: ElectionId, list: &List) -> Result<ImportSummary, Problem> {
        let progress = self.imports.begin(id, list.voters.len());
        let (difference, size) = self.edit_roll(id, &Edit::Enrol(list), &progress).await?;
        let Difference { added, corrected, .. } = difference;
        Ok(ImportSummary { added, corrected, already: list.voters.len() as u64 - added - corrected, total: size.voters })
    }

    /// Applies an edit with the protocol described above, and then updates the audiences.
    pub(super) async fn edit_roll(
        &self,
        id: ElectionId,
        edit: &Edit<'_>,
        progress: &Progress,
    ) -> Result<(Difference, Size), Problem> {
        let edited = self.edit_voters(id, edit, progress).await?;
        match edit {
            // No publication follows that would catch up.
            Edit::Extend { .. } => drop(self.assign_audiences(id).await?),
            // Only a list that changes nothing gets this far once voting has ended.
            _ if self.ledgers.current(id)?.phase() > Phase::Open => {}
            _ => self.try_assign_audiences(id).await,
        }
        Ok(edited)
    }

    async fn edit_voters(&self, id: ElectionId, edit: &Edit<'_>, progress: &Progress) -> Result<(Difference, Size), Problem> {
        let _one_at_a_time = self.lock.lock().await;
        let store = self.store.as_ref();
        register(store, id).await?;
        for _ in 0..MAX_ATTEMPTS {
            let election = self.ledgers.current(id)?;
            let free = self.end_pending(id).await?;
            // Voters whom the store has lost would be counted a second time.
            if matches!(edit, Edit::Extend { .. }) {
                Box::pin(self.check_whole(id)).await?;
            }
            progress.start_again();
            let difference = self.plan(&election, edit, progress).await?;
            let changes = &difference.changes;
            progress.expect(changes.len());
            let size = size_of(store, &election).await?.with(changes);
            let may_change = edit.check_allowed(&election);
            if changes.is_empty() && (may_change.is_err() || size.voters == election.roll_size()) {
                return Ok((difference, size));
            }
            may_change?;
            check_weight(election.definition(), size)?;
            // A draft's rules can still be changed to suit its roll.
            if election.phase() != Phase::Draft {
                check_guardable(election.definition(), size.voters)?;
                check_mixable(&election, size)?;
            }
            let act = match edit {
                Edit::Extend { reason, .. } => {
                    let weight = changes.iter().map(Change::weighs).sum();
                    Act::ExtendRoll { voters: changes.len() as u64, weight, reason: (*reason).to_owned() }
                }
                _ => size_act(size.roll()),
            };
            if self.commit(&election, free, act, changes, progress).await? {
                return Ok((difference, size));
            }
        }
        Err(Problem::new(Code::ActSequence, "others keep changing this election, so nobody was added; try again"))
    }

    /// Submits `act` as the next one of this state of the election, and writes `changes` once it is final. Returns false if another
    /// change or act came first.
    pub(super) async fn commit(
        &self,
        election: &ElectionState,
        free: Condition,
        act: Act,
        changes: &[Change],
        progress: &Progress,
    ) -> Result<bool, Problem> {
        let (store, id, act) = (self.store.as_ref(), election.id(), self.ledgers.next_act(election, act));
        let Some(slot) = pending::begin(store, id, free, &act, changes).await? else { return Ok(false) };
        match self.decide(id, &act).await? {
            ActOutcome::Final => {
                let written = async {
                    write(store, id, changes, sequence_of(&act), progress).await?;
                    pending::end(store, id, &slot).await
                };
                written.await.map(|()| true).map_err(|_| listed_later())
            }
            ActOutcome::Undecided => Err(undecided_list()),
            ActOutcome::Overtaken => Ok(pending::end(store, id, &slot).await.map(|()| false)?),
            ActOutcome::Refused(problem) => {
                pending::end(store, id, &slot).await?;
                Err(*problem)
            }
        }
    }

    /// Publishes an election, or starts the ceremony of a sealed one.
    ///
    /// Fails with `changed` if the election's context is no longer `expected_context`. `check` checks that the election can be held with
    /// its roll. `last_step` runs once nothing but the announcement is left.
    pub async fn publish_election(
        &self,
        id: ElectionId,
        expected_context: Digest,
        changed: impl Fn(&ElectionState) -> Problem,
        check: impl Fn(&ElectionState, Size) -> Result<(), Problem>,
        last_step: BoxFuture<'_, Result<(), Problem>>,
    ) -> Result<(), Problem> {
        let _one_at_a_time = self.lock.lock().await;
        let store = self.store.as_ref();
        let (mut began, mut last_step) = (None, Some(last_step));
        for _ in 0..MAX_ATTEMPTS {
            let election = self.ledgers.current(id)?;
            if election.context() != expected_context {
                return Err(changed(&election));
            }
            let phase = election.phase();
            let is_sealed = election.definition().secrecy.trustees().is_some();
            let to = match (phase, *began.get_or_insert(phase)) {
                (Phase::Draft, _) => Phase::Ready,
                // Somebody else has begun the ceremony, or published it, at the same moment.
                (Phase::Ready, Phase::Draft) if is_sealed => return Ok(()),
                (Phase::Scheduled | Phase::Open, Phase::Draft | Phase::Ready) => return Ok(()),
                (Phase::Ready, _) => Phase::Scheduled,
                _ => return Err(Refusal::Phase { phase, action: "publishing it" }.into()),
            };
            let free = self.end_pending(id).await?;
            let (size, is_weighed) = size_to_publish(store, &election).await?;
            check(&election, size)?;
            if is_weighed && !self.assignment_step(&election, free, Strictness::Publication).await? {
                continue;
            }
            if is_weighed {
                self.check_assigned(&election, None).await?;
            }
            if let Some(step) = last_step.take_if(|_| is_weighed && to == Phase::Scheduled) {
                step.await?;
                // It may have taken the number of the next act.
                if self.ledgers.current(id)?.acts().len() > election.acts().len() {
                    continue;
                }
            }
            let act = if is_weighed { Act::Advance { to } } else { size_act(size.roll()) };
            match self.decide(id, &self.ledgers.next_act(&election, act)).await? {
                ActOutcome::Final | ActOutcome::Overtaken => {}
                ActOutcome::Refused(problem) => return Err(*problem),
                ActOutcome::Undecided => return Err(Code::NoQuorum.into()),
            }
            if self.ledgers.current(id)?.phase() == Phase::Scheduled {
                pending::sweep(store, id).await?;
                // The election is announced all the same: its roll has the scale, and an erasure tries again.
                if let Err(problem) = self.record_decimals(id).await {
                    tracing::warn!(election = %id, code = problem.code(), "cannot record the decimals of the weights");
                }
            }
        }
        Err(Problem::new(Code::ActSequence, "others keep changing this election; check it and try again"))
    }

    /// Makes the checks of [`Self::publish_election`] ahead of it, and returns the size of the roll.
    pub async fn check_publishable(
        &self,
        id: ElectionId,
        check: impl Fn(&ElectionState, Size) -> Result<(), Problem>,
    ) -> Result<Size, Problem> {
        let _one_at_a_time = self.lock.lock().await;
        let election = self.ledgers.current(id)?;
        let free = self.end_pending(id).await?;
        let (size, is_weighed) = size_to_publish(self.store.as_ref(), &election).await?;
        check(&election, size)?;
        if is_weighed {
            self.assignment_step(&election, free, Strictness::Publication).await?;
        }
        Box::pin(self.check_draft(id)).await?;
        Ok(size)
    }

    /// Makes the checks of [`Self::publish_election`] without writing anything. Returns the size of the roll, and whether the ledger
    /// has that size and those of the audiences already.
    pub async fn try_publication(
        &self,
        draft: &ElectionState,
        check: impl Fn(&ElectionState, Size) -> Result<(), Problem>,
    ) -> Result<(Size, bool), Problem> {
        let (size, is_weighed) = size_to_publish(self.store.as_ref(), draft).await?;
        check(draft, size)?;
        let planned = Box::pin(self.try_assignment(draft)).await?;
        self.check_assigned(draft, planned.as_deref()).await?;
        Ok((size, is_weighed && planned.is_none()))
    }

    /// The last checks of a roll. Its voters must be assigned to their audiences, or else `planned` says how they will be.
    async fn check_assigned(&self, election: &ElectionState, planned: Option<&[Entitlement]>) -> Result<(), Problem> {
        Box::pin(self.check_all_conditions(election, planned)).await?;
        Box::pin(self.check_draft(election.id())).await
    }

    /// Completes or discards a pending change from any gateway. Returns the store condition for starting the next one.
    pub(super) async fn end_pending(&self, id: ElectionId) -> Result<Condition, Problem> {
        let store = self.store.as_ref();
        loop {
            let slot = pending::read(store, id).await?;
            let Some(change) = &slot.pending else { return Ok(slot.condition) };
            match self.decide(id, &change.act()?).await? {
                ActOutcome::Final => {
                    if let Some(changes) = pending::changes(store, id, change).await? {
                        write(store, id, &changes, sequence_of(&change.act()?), &Progress::default()).await?;
                    }
                }
                ActOutcome::Overtaken => {}
                // Another authority may still accept the act. Submit a no-op with the same number, so that one of the two
                // becomes final.
                ActOutcome::Refused(_) => {
                    let election = self.ledgers.current(id)?;
                    if let ActOutcome::Refused(problem) =
                        self.decide(id, &self.ledgers.next_act(&election, no_op_act(&election))).await?
                    {
                        return Err(*problem);
                    }
                    continue;
                }
                ActOutcome::Undecided => return Err(Code::NoQuorum.into()),
            }
            pending::end(store, id, &slot).await?;
        }
    }

    /// Submits an act and waits for its outcome. Its plan never changes, because the act goes with what was read from the store.
    async fn decide(&self, id: ElectionId, entry: &Entry) -> Result<ActOutcome, Problem> {
        let ending = self.ledgers.attempt(id, &mut |_| Ok(Plan::submit(entry.clone()))).await?;
        Ok(match ending {
            Ending::Reached => ActOutcome::Final,
            Ending::Refused(problem) if problem.is(Code::ActSequence) => ActOutcome::Overtaken,
            Ending::Refused(problem) => ActOutcome::Refused(Box::new(problem)),
            Ending::Undecided => ActOutcome::Undecided,
        })
    }

    /// Fixes the voters' keys, so that no further one can be certified. Returns the election afterwards.
    pub async fn freeze(&self, before: &ElectionState) -> Result<Arc<ElectionState>, Problem> {
        let id = before.id();
        // A concurrent request may freeze it first. A repeated one is refused.
        let is_overtaken = |now: &ElectionState| before.frozen_roll().is_none() && now.frozen_roll().is_some();
        self.ledgers.act_unless(id, Act::FreezeRoll, &is_overtaken).await?;
        self.ledgers.election(&id.to_string(), true)
    }
}

/// Returns an act's sequence number.
fn sequence_of(entry: &Entry) -> Option<u32> {
    if let Entry::Act(act) = entry { Some(act.content.sequence) } else { None }
}

/// An act that uses up its number and changes nothing.
fn no_op_act(election: &ElectionState) -> Act {
    match election.phase() {
        Phase::Draft | Phase::Ready => size_act(election.roll()),
        _ => Act::ExtendRoll { voters: 0, weight: 0, reason: "Nobody was added.".to_owned() },
    }
}

/// Returns the act that sets the roll's size and weight.
fn size_act(Roll { voters: size, weight }: Roll) -> Act {
    weight.map_or(Act::SetRoll { size }, |weight| Act::WeighRoll { size, weight })
}

/// Returns the size of the stored roll. Uses the ledger's weight if the numbers of voters agree, to avoid reading every voter.
async fn size_of(store: &dyn Store, election: &ElectionState) -> Result<Size, StoreError> {
    let voters = len(store, election.id()).await?;
    match election.roll() {
        Roll { voters: stated, weight: Some(weight) } if stated == voters => {
            Ok(Size { voters, weight, scale: stored_scale(store, election.id()).await?.unwrap_or_default() })
        }
        _ => weigh(store, election.id()).await,
    }
}

/// Returns the size with which a roll would be published, and whether the ledger has it.
async fn size_to_publish(store: &dyn Store, election: &ElectionState) -> Result<(Size, bool), StoreError> {
    let (id, stated) = (election.id(), election.roll());
    // On a frozen roll, only the certified voters may vote.
    if election.frozen_roll().is_some() {
        let scale = stored_scale(store, id).await?.unwrap_or_default();
        return Ok((Size { voters: stated.voters, weight: stated.weight.unwrap_or(stated.voters), scale }, true));
    }
    let size = weigh(store, id).await?;
    Ok((size, stated == size.roll()))
}

/// Checks that late voters can be added.
pub fn check_extendable(election: &ElectionState) -> Result<(), Problem> {
    match election.phase() {
        _ if election.frozen_roll().is_some() => Err(Refusal::RollFrozen.into()),
        Phase::Scheduled | Phase::Open => Ok(()),
        Phase::Draft | Phase::Ready => Err(Problem::new(
            Code::WrongPhase,
            "the election is not announced yet: add voters to its roll directly, without a second person",
        )),
        phase => Err(Problem::new(
            Code::WrongPhase,
            format!("{}: nobody can be added any more", voting_gateway_base::problem::standing(phase)),
        )),
    }
}

/// Checks that the roll is not fixed yet.
pub fn check_changeable(election: &ElectionState) -> Result<(), Problem> {
    match election.phase() {
        _ if election.frozen_roll().is_some() => Err(Refusal::RollFrozen.into()),
        Phase::Draft | Phase::Ready => Ok(()),
        phase => {
            let may_strike =
                election.terms().allow_striking() && !election.determinations().is_roll_final() && !phase.is_finished();
            let way_out = if may_strike { ". Once voting has opened, two organisers can strike a voter from it" } else { "" };
            let standing = voting_gateway_base::problem::standing(phase);
            Err(Problem::new(Code::WrongPhase, format!("{standing}; its roll is fixed, and nobody was added or removed{way_out}")))
        }
    }
}

/// Returns the refusal of a list. A fixed roll takes only one that changes nothing, so mending its lines would not help the sender.
pub fn or_too_late(election: &ElectionState, problem: Problem) -> Problem {
    check_changeable(election).err().filter(|_| problem.status() < 500).unwrap_or(problem)
}

fn undecided_list() -> Problem {
    let detail = "the authorities have not decided in time whether this list is on the roll: all of it will be, or nothing; send the \
                  same list again later";
    Problem::new(Code::NoQuorum, detail)
}

fn listed_later() -> Problem {
    let detail =
        "the ledger has taken this list, and the store cannot be reached to show its voters; send the same list again later";
    Problem::new(Code::StoreUnavailable, detail)
}
