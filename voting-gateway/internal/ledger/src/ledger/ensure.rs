//! The one way in which the gateway signs and writes entries: a caller states its goal as a plan.
//!
//! ```text
//!  newest state ─▶ plan ─▶ Submit ─▶ final ─▶ Ok
//!       ▲           ├────▶ Done ─────────────▶ Ok
//!       │           └────▶ a problem ────────▶ Err
//!       └── after a confirmed refusal
//! ```
//!
//! A plan that asks again for the entry that was just refused ends with that refusal.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use voting_api::codes::Code;
use voting_cluster::EntryStatus;
use voting_core::crypto::PublicKey;
use voting_core::entry::{Act, Certification, CertifiedVoter, Entry, KeyReplacement, OfficerAct, VerifiedEntry};
use voting_core::ids::{BlockHash, ElectionId, EntryHash};
use voting_core::state::{ElectionState, LedgerState, Refusal};
use voting_gateway_base::problem::Problem;

use super::service::Ledgers;

/// How many entries one request may lose to others. Each loss is a block in which somebody else got ahead.
const MAX_ATTEMPTS: usize = 20;

/// What it takes to reach a goal. A plan refuses by returning a [`Problem`] instead.
pub enum Plan {
    /// The goal is reached.
    Done,
    /// This entry would reach it.
    Submit(Box<Entry>),
}

impl Plan {
    pub fn submit(entry: Entry) -> Self {
        Self::Submit(Box::new(entry))
    }
}

/// How the ledger has answered a plan.
pub enum Ending {
    /// The goal is reached.
    Reached,
    /// The ledger has refused the entry, and the plan has no other.
    Refused(Problem),
    /// The authorities have not decided in time. The entry may still be recorded.
    Undecided,
}

/// Makes a plan for a state. It may be called several times, and its last answer counts.
pub(crate) type Planner<'a> = dyn FnMut(&Basis<'_>) -> Result<Plan, Problem> + Send + 'a;

/// The state on which a plan for one election is made. It signs the plan's entries.
pub struct Basis<'a> {
    ledgers: &'a Ledgers,
    state: LedgerState,
    id: ElectionId,
}

impl Ledgers {
    /// Carries out what `plan` finds due in an election's newest state, and returns once the goal is reached. No other act can come
    /// between the state that the plan saw and its own.
    pub fn ensure<'a>(&'a self, id: ElectionId, plan: &'a mut Planner<'a>) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(async move {
            match self.attempt(id, plan).await? {
                Ending::Reached => Ok(()),
                Ending::Refused(problem) => Err(problem),
                Ending::Undecided => Err(Code::NoQuorum.into()),
            }
        })
    }

    /// Like [`Self::ensure`], for a caller that must tell the ledger's refusal from a failure of the plan or the queue.
    pub fn attempt<'a>(&'a self, id: ElectionId, plan: &'a mut Planner<'a>) -> BoxFuture<'a, Result<Ending, Problem>> {
        Box::pin(async move {
            let mut turn = None;
            let mut refused: Option<(EntryHash, Problem)> = None;
            for _ in 0..MAX_ATTEMPTS {
                let Plan::Submit(entry) = plan(&self.basis(id))? else { return Ok(Ending::Reached) };
                if let Entry::Act(signed) = entry.as_ref() {
                    self.check_date_for(&signed.content.act)?;
                    if turn.is_none() {
                        let partition = self.chains.of(id).partition;
                        let lock = Arc::clone(self.act_locks.lock().entry(partition).or_default());
                        turn = Some(lock.lock_owned().await);
                        continue; // the acts that it has waited for may have changed the plan
                    }
                }
                let hash = entry.to_bytes().hash();
                if let Some((_, refusal)) = refused.take_if(|(earlier, _)| *earlier == hash) {
                    return Ok(Ending::Refused(refusal));
                }
                match self.submit(&entry).await? {
                    EntryStatus::Final(_) => return Ok(Ending::Reached),
                    EntryStatus::Refused { code, reason } => refused = Some((hash, Problem::refused(&code, reason))),
                    EntryStatus::Pending | EntryStatus::Unknown => return Ok(Ending::Undecided),
                }
            }
            Err(Problem::new(Code::ActSequence, "somebody else is changing this election; check it and try again"))
        })
    }

    /// Returns the newest state, as a plan would get it.
    pub fn basis(&self, id: ElectionId) -> Basis<'_> {
        Basis { ledgers: self, state: self.chains.of(id).replica.state(), id }
    }

    /// Signs an act that is valid only as the next act of this election state.
    pub fn next_act(&self, election: &ElectionState, act: Act) -> Entry {
        self.basis(election.id()).act_after(election.acts().len(), act)
    }
}

impl Basis<'_> {
    pub const fn state(&self) -> &LedgerState {
        &self.state
    }

    /// Returns the election, if it exists yet.
    pub fn find(&self) -> Option<&ElectionState> {
        self.state.election(self.id).map(Arc::as_ref)
    }

    pub fn election(&self) -> Result<&ElectionState, Problem> {
        self.find().ok_or_else(|| Problem::no_election(self.id))
    }

    /// Signs the election's next act.
    pub fn act(&self, act: Act) -> Entry {
        self.act_after(self.find().map_or(0, |election| election.acts().len()), act)
    }

    fn act_after(&self, earlier: usize, act: Act) -> Entry {
        let (chain, officer) = (self.state.chain(), &self.ledgers.signers.officer);
        Entry::act(OfficerAct { chain, election: self.id, sequence: earlier as u32 + 1, act, officer: officer.public() }, officer)
    }

    /// Signs the certification of voters' keys.
    pub fn certification(&self, voters: Vec<CertifiedVoter>) -> Entry {
        let (chain, registrar) = (self.state.chain(), &self.ledgers.signers.registrar);
        Entry::certify(Certification { chain, election: self.id, voters, registrar: registrar.public() }, registrar)
    }

    /// Signs the replacement of a voter's key.
    pub fn replacement(&self, from: PublicKey, to: PublicKey) -> Entry {
        let (chain, registrar) = (self.state.chain(), &self.ledgers.signers.registrar);
        Entry::replace(KeyReplacement { chain, election: self.id, from, to, registrar: registrar.public() }, registrar)
    }

    /// Returns the refusal that an entry would meet in this state. Not for a tally, whose lots need the hash of the last block.
    pub fn refusal_of(&self, entry: &Entry) -> Result<Option<Refusal>, Problem> {
        let entry = VerifiedEntry::verify(entry.to_bytes(), self.state.chain())?;
        Ok(self.state.could_follow_at(BlockHash::GENESIS, self.ledgers.clock.now(), &entry).err())
    }
}
