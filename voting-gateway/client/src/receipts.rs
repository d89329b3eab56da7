//! The ballots in a wallet, and the evidence that they count: receipts, proofs from the public board, and bundles.
//!
//! A receipt proves that a ballot *was* recorded. Only the gateway or a later bundle can say that it still is, because a restore
//! from a backup may lose ballots.

mod bundle;
mod proof;

use std::collections::HashMap;
use std::time::Duration;

use voting_api::full::ReceiptModel;
use voting_core::epoch::Genesis;
use voting_core::receipt::Receipt;
use voting_core::{BallotHash, Canonical as _, ElectionId, PartitionId, Timestamp};

pub use self::bundle::{InBundle, OwnBallots};
pub use self::proof::{BoardPosition, ProofError, parse_proof};
use crate::client::Client;
use crate::error::Result;
use crate::missing::MissingBallot;
use crate::naming::{Named, matches_ballot, matching};
use crate::wallet::{ServerWallet, StoredBallot, VoterWallet};

/// How long the gateway may take to say whether it still has a ballot. Receipts must be usable without it.
const GATEWAY_WAIT: Duration = Duration::from_secs(5);

/// A ballot in a wallet.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct HeldBallot {
    /// Its voter's part of the wallet.
    pub wallet: VoterWallet,
    /// The title of its election, if the wallet has kept it.
    pub title: Option<String>,
    /// The ballot and its outcome.
    pub stored: StoredBallot,
}

/// All ballots that a wallet holds for one gateway.
#[derive(Debug, Clone)]
pub struct HeldBallots(Vec<HeldBallot>);

/// The outcome of [`HeldBallots::find_missing`].
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Losses {
    /// The ballots that have a receipt, and that the gateway lacks.
    pub missing: HashMap<BallotHash, MissingBallot>,
    /// Whether the gateway was asked, and did not answer.
    pub is_unanswered: bool,
}

impl HeldBallot {
    /// The ballot's hash.
    #[must_use]
    pub fn hash(&self) -> BallotHash {
        self.stored.ballot.hash()
    }
}

impl Named for HeldBallot {
    fn id(&self) -> ElectionId {
        self.stored.ballot.ballot.election
    }

    fn title(&self) -> &str {
        self.title.as_deref().unwrap_or_default()
    }
}

impl HeldBallots {
    /// Reads the ballots of all voters and elections.
    pub fn read(server: &ServerWallet) -> Result<Self> {
        let mut held = Vec::new();
        for wallet in server.voters()? {
            let title = wallet.election()?.map(|election| election.full.title);
            held.extend(wallet.ballots()?.into_iter().map(|stored| HeldBallot {
                wallet: wallet.clone(),
                title: title.clone(),
                stored,
            }));
        }
        Ok(Self(held))
    }

    /// Returns them all. Those of one voter in one election stand together, oldest first.
    #[must_use]
    pub fn all(&self) -> &[HeldBallot] {
        &self.0
    }

    /// Returns the ballot with this hash.
    #[must_use]
    pub fn get(&self, ballot: BallotHash) -> Option<&HeldBallot> {
        self.0.iter().find(|held| held.hash() == ballot)
    }

    /// Returns the ballots whose code or hash begins with `typed`, or else those of the elections that it names.
    #[must_use]
    pub fn named(&self, typed: &str) -> Vec<&HeldBallot> {
        let by_code: Vec<_> = self.0.iter().filter(|held| matches_ballot(typed, held.hash())).collect();
        if by_code.is_empty() { matching(&self.0, typed) } else { by_code }
    }

    /// Asks the gateway for the ballots of these receipts, each given with the time of its recording, and notes the answers in
    /// the wallet. Without a client, or once the gateway has failed to answer, earlier findings stand.
    pub async fn find_missing(
        &self,
        client: Option<&Client>,
        receipts: impl IntoIterator<Item = (ElectionId, BallotHash, Timestamp)>,
    ) -> Result<Losses> {
        let mut losses = Losses::default();
        for (election, ballot, at) in receipts {
            let answer = match client.filter(|_| !losses.is_unanswered) {
                Some(client) => tokio::time::timeout(GATEWAY_WAIT, client.check_recorded(election, ballot, at)).await.ok(),
                None => None,
            };
            let found = match (answer, self.get(ballot)) {
                (Some(Ok(found)), Some(own)) => {
                    own.wallet.note_loss(&own.stored.ballot, found.as_ref())?;
                    found
                }
                (Some(Ok(found)), None) => found,
                (_, own) => {
                    losses.is_unanswered = client.is_some();
                    own.and_then(|own| own.stored.noted_loss())
                }
            };
            losses.missing.extend(found.map(|found| (ballot, found)));
        }
        Ok(losses)
    }

    /// Returns the losses that the voter has not made good by voting again. Those that no restore explains come first.
    #[must_use]
    pub fn unresolved<'a>(&self, losses: &'a Losses) -> Vec<&'a MissingBallot> {
        let is_open = |missing: &&MissingBallot| missing.restore.is_none() || !self.has_voted_again(missing.ballot);
        let mut open: Vec<_> = losses.missing.values().filter(is_open).collect();
        open.sort_by_key(|missing| (missing.restore.is_some(), missing.ballot));
        open
    }

    /// Whether the wallet has a receipt for a later ballot of the same voter.
    #[doc(hidden)]
    #[must_use]
    pub fn has_voted_again(&self, ballot: BallotHash) -> bool {
        let Some(earlier) = self.get(ballot) else { return false };
        let sequence = |held: &HeldBallot| held.stored.ballot.ballot.sequence;
        let mut same_voter = self.0.iter().filter(|other| other.wallet.place() == earlier.wallet.place());
        same_voter.any(|other| other.stored.receipt.is_some() && sequence(other) > sequence(earlier))
    }
}

/// Reads a receipt from its canonical bytes, or from the JSON of `GET /ballots/{hash}/receipt`. It is not verified.
///
/// # Errors
/// What is wrong with the bytes.
pub fn parse_receipt(bytes: &[u8]) -> Result<Receipt, String> {
    match serde_json::from_slice::<ReceiptModel>(bytes) {
        Ok(model) => model.receipt().map_err(|error| error.to_string()),
        Err(_) if bytes.trim_ascii_start().starts_with(b"{") => Err("the JSON has no usable field `proof`".to_owned()),
        Err(_) => Receipt::from_canonical(bytes).map_err(|error| error.to_string()),
    }
}

/// Returns the chain whose authorities a receipt must be verified against. For a receipt of another network, it is the main one.
#[must_use]
pub fn partition_of(receipt: &Receipt, genesis: &Genesis) -> PartitionId {
    receipt.headers.first().and_then(|header| PartitionId::of_chain(genesis, header.chain)).unwrap_or_default()
}
