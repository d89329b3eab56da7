//! The service that keeps the rolls of all elections, and the ways to read them.

use std::collections::BTreeSet;
use std::sync::Arc;

use parking_lot::Mutex;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Clock, Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::Revisions;
use voting_gateway_ledger::keyring::{ElectionSecret, Keyring};
use voting_gateway_ledger::ledger::Ledgers;

use super::addresses::Addresses;
use super::audience::MemberGroups;
use super::directory::{Directories, Directory, Page};
use super::label_index::Labels;
use super::lineage::Lineage;
use super::namesakes::Namesakes;
use super::progress::Imports;
use super::reach::Reaches;
use super::scales::FixedScales;
use super::voter::Voter;
use super::weights::RollWeights;
use super::{RollReader, find, find_by_hash_prefix, len, page, write};
use crate::proposals::Proposals;

/// Who may vote in each election.
pub struct Rolls {
    pub(super) store: Arc<dyn Store>,
    /// The same store, which also tells what it has lost.
    pub(super) revisions: Arc<Revisions>,
    pub(super) clock: Arc<dyn Clock>,
    /// Pseudonyms and access codes are derived from its secrets.
    pub(super) keyring: Arc<Keyring>,
    /// Voting links begin with it.
    pub(super) public_url: Option<String>,
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) proposals: Arc<Proposals>,
    pub(super) groups: Arc<dyn MemberGroups>,
    /// Serialises this gateway's changes, so that they do not compete for a sequence number.
    pub(super) lock: tokio::sync::Mutex<()>,
    pub(super) directories: Directories,
    pub(super) reaches: Reaches,
    pub(super) imports: Imports,
    pub(super) addresses: Addresses,
    pub(super) labels: Labels,
    pub(super) namesakes: Namesakes,
    pub(super) weights: RollWeights,
    pub(super) scales: FixedScales,
    /// The rolls that differed from the ledger's total when they were last checked.
    pub(super) miscounted: Mutex<BTreeSet<ElectionId>>,
    lineage: Lineage,
}

impl Rolls {
    pub fn new(
        revisions: Arc<Revisions>,
        clock: Arc<dyn Clock>,
        keyring: Arc<Keyring>,
        public_url: Option<String>,
        ledgers: Arc<Ledgers>,
        proposals: Arc<Proposals>,
        groups: Arc<dyn MemberGroups>,
    ) -> Self {
        let store: Arc<dyn Store> = Arc::clone(&revisions) as _;
        Self {
            lineage: Lineage::new(Arc::clone(&keyring), Arc::clone(&ledgers)),
            imports: Imports::new(Arc::clone(&store)),
            store,
            revisions,
            clock,
            keyring,
            public_url,
            ledgers,
            proposals,
            groups,
            lock: tokio::sync::Mutex::new(()),
            directories: Directories::default(),
            reaches: Reaches::default(),
            addresses: Addresses::default(),
            labels: Labels::default(),
            namesakes: Namesakes::default(),
            weights: RollWeights::default(),
            scales: FixedScales::default(),
            miscounted: Mutex::default(),
        }
    }

    pub const fn keyring(&self) -> &Arc<Keyring> {
        &self.keyring
    }

    pub const fn lineage(&self) -> &Lineage {
        &self.lineage
    }

    /// Returns the secret from which the pseudonyms and access codes of an election or a meeting derive.
    pub async fn secret(&self, election: ElectionId) -> Result<ElectionSecret, Problem> {
        self.keyring.secret(election).await
    }

    /// Returns the name under which the ledger knows the voter with this label, for callers that cannot wait for [`Self::secret`].
    /// The secret must be loaded, as it is for an election that `Access` has looked up for a caller.
    pub fn pseudonym(&self, election: ElectionId, label: &str) -> Result<Pseudonym, Problem> {
        Ok(self.keyring.loaded(election)?.pseudonym(label))
    }

    /// Whether the voter with this label has been struck from an election's roll. The store still has them.
    pub async fn is_struck(&self, election: &ElectionState, label: &str) -> Result<bool, Problem> {
        let all = election.determinations();
        Ok(all.struck().voters > 0 && all.is_struck(&self.secret(election.id()).await?.pseudonym(label)))
    }

    /// Returns the voter with this label.
    pub async fn voter(&self, election: ElectionId, label: &str) -> Result<Option<Voter>, StoreError> {
        find(self.store.as_ref(), election, label).await
    }

    /// Returns the voters whose label's hash begins with `hash`.
    pub async fn voters_by_hash(&self, election: ElectionId, hash: &str) -> Result<Vec<Voter>, StoreError> {
        find_by_hash_prefix(self.store.as_ref(), election, hash).await
    }

    /// Returns the voter who has this address beside their label, unless several share it.
    pub async fn only_voter_at(&self, election: &ElectionState, address: &str) -> Result<Option<Voter>, StoreError> {
        Ok(self.addresses.voters(self.store.as_ref(), election, address, 1, self.clock.now()).await?.pop())
    }

    /// Returns the voters whose mail goes to this address. If more than `max` have it beside their label, they are left out.
    pub async fn voters_at(&self, election: &ElectionState, address: &str, max: usize) -> Result<Vec<Voter>, StoreError> {
        let mut voters = self.addresses.voters(self.store.as_ref(), election, address, max, self.clock.now()).await?;
        voters.extend(self.voter(election.id(), address).await?.filter(|voter| voter.email.is_none()));
        Ok(voters)
    }

    /// Whether another voter's mail goes to this voter's address too.
    pub async fn shares_address(&self, election: &ElectionState, voter: &Voter) -> Result<bool, StoreError> {
        if self.addresses.is_shared(self.store.as_ref(), election, voter, self.clock.now()).await? {
            return Ok(true);
        }
        let Some(address) = voter.mail_address().filter(|address| *address != voter.label) else { return Ok(false) };
        Ok(self.voter(election.id(), address).await?.is_some_and(|other| other.email.is_none()))
    }

    /// Returns the number of voters on a roll.
    pub async fn len(&self, election: ElectionId) -> Result<u64, StoreError> {
        len(self.store.as_ref(), election).await
    }

    pub fn reader(&self, election: ElectionId) -> RollReader<'_> {
        RollReader::new(self.store.as_ref(), election)
    }

    /// Returns a page of voters in the store's order, each with its cursor.
    pub async fn page(&self, election: ElectionId, after: Option<&str>, limit: usize) -> Result<Vec<(String, Voter)>, StoreError> {
        page(self.store.as_ref(), election, after, limit).await
    }

    /// Returns a page of the voters who match `search`, sorted by name.
    pub async fn search(
        &self,
        election: ElectionId,
        search: Option<&str>,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Page, Problem> {
        self.search_among(election, &|_| true, search, after, limit).await
    }

    /// Like [`Self::search`], among the voters whose labels `is_included` accepts.
    pub async fn search_among(
        &self,
        election: ElectionId,
        is_included: &(dyn Fn(&str) -> bool + Sync),
        search: Option<&str>,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Page, Problem> {
        self.directories.page(self.store.as_ref(), election, is_included, search, after, limit).await
    }

    /// Returns the index of a roll, from the cache if possible.
    pub async fn directory(&self, election: ElectionId) -> Result<Arc<Directory>, StoreError> {
        self.directories.get(self.store.as_ref(), election).await
    }

    /// Returns the completed and the total number of steps, or `None` if no import is running.
    pub async fn import_progress(&self, election: ElectionId) -> Result<Option<(u64, u64)>, StoreError> {
        self.imports.of(election).await
    }

    /// Whether to warn that the weights may reveal sealed votes.
    pub async fn weights_may_reveal(&self, election: &ElectionState) -> bool {
        self.weights.may_reveal(self.store.as_ref(), election).await
    }

    /// Returns the weights and audiences on the roll of an election or a meeting. They are cached.
    pub async fn entitlements(&self, election: &ElectionState) -> Result<Arc<crate::weights::Entitlements>, StoreError> {
        self.weights.entitlements(self.store.as_ref(), election).await
    }

    /// Writes voters without telling the ledger, and returns the size of the roll. Nobody else may change that roll meanwhile.
    pub async fn seed(&self, election: ElectionId, voters: &[Voter]) -> Result<u64, Problem> {
        Ok(write::add(self.store.as_ref(), election, voters).await?.total)
    }
}
