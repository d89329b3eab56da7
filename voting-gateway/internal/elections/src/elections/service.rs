//! The service that runs elections.

use std::sync::Arc;

use tokio::sync::{Notify, Semaphore};
use voting_core::crypto::PublicKey;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Clock, Store};
use voting_gateway_base::buckets::{Buckets, per_hour, per_minute};
use voting_gateway_base::limits::Limits;
use voting_gateway_ledger::files::Files;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_rolls::proposals::Proposals;
use voting_gateway_rolls::roll::Rolls;

use super::custody::Custody;
use super::open_ties::OpenTies;
use super::opened::OpenedBallots;
use super::revoked_keys::RevokedKeys;
use crate::partner::Partners;

/// Counts that are computed at once. A large mix takes a core and much memory, but should not hold up a small one.
const MAX_COUNTS: usize = 2;
/// Nobody changes their mind more often, but one voter could otherwise fill all the room that a partner has for an election.
const MAX_REPLACEMENTS_AT_ONCE: u32 = 30;

/// Carries out what organisers, trustees and voters do in an election. Whether they may is for its callers to check.
pub struct Elections {
    pub(super) clock: Arc<dyn Clock>,
    /// Trustees' invitations are derived from it.
    pub(super) secret: [u8; 32],
    /// Trustees' links begin with it.
    pub(super) public_url: Option<String>,
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) proposals: Arc<Proposals>,
    pub(super) files: Arc<Files>,
    pub(super) partners: Arc<Partners>,
    /// Ballots and challenges, by election, the voter's key and the number of the proxy.
    pub(super) ballot_rates: Buckets<(ElectionId, PublicKey, u32)>,
    /// Ballots that come with a new key, by voter.
    pub(super) first_ballot_rates: Buckets<Pseudonym>,
    /// Ballots that replace another where a partner keeps them all, by election and voter.
    pub(super) replacement_rates: Buckets<(ElectionId, Pseudonym)>,
    pub(super) opened_ballots: OpenedBallots,
    pub(super) revoked_keys: RevokedKeys,
    pub(super) open_ties: OpenTies,
    pub(super) custody: Custody,
    /// Wakes the server's work as a trustee, if this gateway is on duty.
    pub(super) work_for_server: Notify,
    /// Limits the mixes, decryptions and searches for a tie that this gateway computes at once.
    pub(super) counts: Arc<Semaphore>,
}

impl Elections {
    #[allow(clippy::too_many_arguments)] // one for each thing that the service uses
    pub fn new(
        store: Arc<dyn Store>,
        clock: Arc<dyn Clock>,
        secret: [u8; 32],
        public_url: Option<String>,
        limits: &Limits,
        ledgers: Arc<Ledgers>,
        rolls: Arc<Rolls>,
        proposals: Arc<Proposals>,
        files: Arc<Files>,
        partners: Arc<Partners>,
    ) -> Self {
        Self {
            clock,
            secret,
            public_url,
            ledgers,
            rolls,
            proposals,
            files,
            partners,
            ballot_rates: Buckets::new(per_minute(limits.ballots_per_voter)),
            first_ballot_rates: Buckets::new(per_minute(limits.ballots_per_voter)),
            replacement_rates: Buckets::new(per_hour(1, MAX_REPLACEMENTS_AT_ONCE)),
            opened_ballots: OpenedBallots::default(),
            revoked_keys: RevokedKeys::default(),
            open_ties: OpenTies::default(),
            custody: Custody::new(store, secret),
            work_for_server: Notify::new(),
            counts: Arc::new(Semaphore::new(MAX_COUNTS)),
        }
    }
}
