//! The service behind the public boards: signed checkpoints, witnesses' cosignatures and tiles of ballots.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64;
use parking_lot::Mutex;
use voting_api::PartnerConfirmation;
use voting_api::codes::Code;
use voting_cluster::Chain;
use voting_cluster::boards::Board;
use voting_core::board::{CheckpointError, EntryBundle, Origin, SignedCheckpoint, TileId, VerifierKey};
use voting_core::epoch::Epoch;
use voting_core::ids::{BallotHash, ElectionId, Height};
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_core::state::{ElectionState, Position};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::was_written;

use crate::ledger::Ledgers;
use crate::ledger::chains::block_at;

/// How long to wait for a quorum to sign a checkpoint.
const CHECKPOINT_TIMEOUT: Duration = Duration::from_secs(2);
/// Attempts to store a cosignature when several witnesses post at once.
const MAX_ATTEMPTS: usize = 8;

/// The boards of all elections.
pub struct Boards {
    store: Arc<dyn Store>,
    ledgers: Arc<Ledgers>,
    /// Keys of the witnesses whose cosignatures are accepted.
    witnesses: Vec<VerifierKey>,
    /// Each has a lock, so only one request at a time fetches it.
    checkpoints: Mutex<HashMap<ElectionId, CheckpointSlot>>,
}

impl Boards {
    pub fn new(store: Arc<dyn Store>, ledgers: Arc<Ledgers>, witnesses: Vec<VerifierKey>) -> Self {
        Self { store, ledgers, witnesses, checkpoints: Mutex::default() }
    }

    /// Verifies a checkpoint that a witness has cosigned, and keeps it unless there is a newer one.
    pub async fn accept_cosigned(&self, election: ElectionId, text: &str) -> Result<(), Problem> {
        self.store_witnessed(election, &self.verify_cosigned(election, text)?).await
    }

    /// Returns a tile of ballots, if the log has grown to it. The caller must be allowed to see them.
    pub async fn entries_tile(&self, election: &ElectionState, id: TileId) -> Result<Option<Vec<u8>>, Problem> {
        let first = id.index().saturating_mul(voting_core::board::TILE_WIDTH as u64);
        let chain = self.ledgers.chains().of(election.id());
        let positions = {
            let boards = chain.replica.boards();
            let Some(board) = boards.get(election.id()).filter(|board| id.exists_at_size(board.size())) else { return Ok(None) };
            board.positions(first, id.width())
        };
        let bundle = EntryBundle(Self::entries_at(&chain, &positions).await?);
        bundle.to_bytes().map(Some).ok_or_else(|| Problem::internal("a ballot is longer than a tile can hold"))
    }

    /// Returns a signed checkpoint that covers all entries in the replica. Concurrent callers share one fetch.
    pub async fn checkpoint(&self, election: ElectionId) -> Result<SignedCheckpoint, Problem> {
        let slot = Arc::clone(self.checkpoints.lock().entry(election).or_default());
        let mut known = slot.lock().await;
        let chain = self.ledgers.chains().of(election);
        let size = chain.replica.boards().get(election).map_or(0, Board::size);
        let epoch = chain.replica.state().epoch().number;
        if let Some(CachedCheckpoint { signed, .. }) =
            known.as_ref().filter(|known| known.epoch == epoch && known.signed.checkpoint().size == size)
        {
            return Ok(signed.clone());
        }
        let signed = chain.network.checkpoint(election, CHECKPOINT_TIMEOUT).await.map_err(|error| match error {
            CheckpointError::Quorum { .. } => Problem::new(Code::CheckpointQuorum, error.to_string()),
            error => Problem::internal(error),
        })?;
        let last = signed.checkpoint().size.checked_sub(1);
        let last = last.and_then(|index| chain.replica.boards().get(election)?.positions(index, 1).pop());
        self.ledgers.require_safe(election, last.map_or(Height(0), |position| position.height)).await?;
        *known = Some(CachedCheckpoint { signed: signed.clone(), epoch });
        Ok(signed)
    }

    /// Returns the newest cosigned checkpoint of an election, and its version in the store.
    pub async fn witnessed(&self, election: ElectionId) -> Result<Option<(SignedCheckpoint, u64)>, Problem> {
        let Some(found) = self.store.get(&witnessed_key(election)?).await? else { return Ok(None) };
        let text = String::from_utf8(found.value).map_err(Problem::internal)?;
        Ok(Some((text.parse().map_err(Problem::internal)?, found.version)))
    }

    /// Proves that a partner's statement, the `note`, covers a ballot of this election or vote.
    pub async fn confirmation(&self, election: ElectionId, ballot: BallotHash, note: &str) -> Result<PartnerConfirmation, Problem> {
        let chain = self.ledgers.chains().of(election);
        let position = chain.replica.state().election(election).and_then(|election| election.ballot_position(ballot));
        let position = position.ok_or_else(|| Problem::new(Code::UnknownBallot, "no such ballot is recorded in this election"))?;
        let signed: SignedCheckpoint = note.parse().map_err(|_| Code::NotConfirmedYet)?;
        let inclusion = {
            let (boards, size) = (chain.replica.boards(), signed.checkpoint().size);
            // After a restore, the partner's last statement may be about ballots that this server has lost.
            let is_ours = boards.checkpoint(election, size).as_ref() == Some(signed.checkpoint());
            boards.get(election).filter(|_| is_ours).and_then(|board| board.prove(board.index_of(position)?, size))
        };
        let mut confirmation = PartnerConfirmation::new(note, &inclusion.ok_or(Code::NotConfirmedYet)?);
        // The entry of a vote by name would show its choices.
        let is_sealed = chain.replica.state().election(election).is_some_and(|vote| vote.definition().secrecy.trustees().is_some());
        if is_sealed {
            confirmation.entry = Self::entries_at(&chain, &[position]).await?.pop().map(|entry| BASE64.encode(&entry));
        }
        Ok(confirmation)
    }

    /// Verifies a cosigned checkpoint against the local log. Returns it with only the signatures of authorities and known
    /// witnesses.
    fn verify_cosigned(&self, election: ElectionId, text: &str) -> Result<SignedCheckpoint, Problem> {
        let malformed = |error: CheckpointError| Problem::new(Code::MalformedCheckpoint, error.to_string());
        let offered: SignedCheckpoint = text.parse().map_err(malformed)?;
        let chain = self.ledgers.chains().of(election);
        let ours = chain.replica.boards().checkpoint(election, offered.checkpoint().size);
        if ours.as_ref() != Some(offered.checkpoint()) {
            let detail = format!("the log has no checkpoint like this of {} entries", offered.checkpoint().size);
            return Err(Problem::new(Code::WrongCheckpoint, detail));
        }
        let refused = |error: CheckpointError| match error {
            CheckpointError::Witnesses { .. } => {
                Problem::new(Code::NotAWitness, "none of the witnesses that this gateway knows has cosigned the checkpoint")
            }
            error => Problem::new(Code::NotAWitness, error.to_string()),
        };
        offered.verify_witnesses(&self.witnesses, 1).map_err(refused)?;
        let state = chain.replica.state();
        let origin = Origin { chain: state.chain(), election };
        let of = |(_, epoch): &&(Height, Arc<Epoch>)| offered.verify(origin, epoch).is_ok();
        let Some((_, epoch)) = state.epochs().iter().rev().find(of) else {
            return Err(refused(CheckpointError::Quorum { actual: 0, quorum: state.epoch().quorum }));
        };
        let authorities = offered.authority_keys(epoch).map_err(Problem::internal)?;
        Ok(offered.only(&[authorities, self.witnesses.clone()].concat()))
    }

    /// Stores a cosigned checkpoint, unless the store has a newer one.
    async fn store_witnessed(&self, election: ElectionId, offered: &SignedCheckpoint) -> Result<(), Problem> {
        for _ in 0..MAX_ATTEMPTS {
            let (merged, condition) = match self.witnessed(election).await? {
                Some((known, _)) if known.checkpoint().size > offered.checkpoint().size => return Ok(()),
                Some((mut known, version)) => {
                    if known.merge(offered).is_err() {
                        known = offered.clone();
                    }
                    (known, Condition::Version(version))
                }
                None => (offered.clone(), Condition::Absent),
            };
            let bytes = merged.to_string().into_bytes();
            if was_written(self.store.put(witnessed_key(election)?, bytes, condition, None).await)? {
                return Ok(());
            }
        }
        Err(Problem::new(Code::ChangedMeanwhile, "other witnesses cosign at the same moment; try again"))
    }

    /// Reads the bytes of the entries at these ledger positions.
    async fn entries_at(chain: &Chain, positions: &[Position]) -> Result<Vec<Vec<u8>>, Problem> {
        let mut entries = Vec::with_capacity(positions.len());
        for of_block in positions.chunk_by(|one, next| one.height == next.height) {
            let height = of_block.first().map_or(Height(0), |position| position.height);
            let block = block_at(chain, height).await?;
            for position in of_block {
                let entry = block.block.entries.get(position.index as usize);
                let entry = entry.ok_or_else(|| Problem::internal(format!("block {height} has no entry {}", position.index)))?;
                entries.push(entry.as_slice().to_vec());
            }
        }
        Ok(entries)
    }
}

fn witnessed_key(election: ElectionId) -> Result<StoreKey, StoreError> {
    StoreKey::new("boards:0", KeyClass::Ephemeral, format!("witnessed:{election}"))
}

/// The newest signed checkpoint of one election.
struct CachedCheckpoint {
    signed: SignedCheckpoint,
    /// The epoch whose authorities signed it.
    epoch: u32,
}

type CheckpointSlot = Arc<tokio::sync::Mutex<Option<CachedCheckpoint>>>;
