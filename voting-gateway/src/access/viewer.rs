//! Read permissions: which elections, drafts, ballots and results a person may see.
//!
//! A members-only election admits those who run it or help with it, the voters on its roll, and whoever has a pass: its own, the code
//! of a trustee's link, or a trustee's key proof. [`Access::admission`] decides that for requests, and [`Viewer::sees`] for live
//! updates, which cannot wait for the store. Whoever is admitted sees as much as they would of a public election.

use std::collections::BTreeSet;
use std::sync::Arc;

use poem::http::HeaderMap;
use voting_api::PASS_HEADER;
use voting_api::codes::Code;
use voting_api::proofs::KeyProof;
use voting_core::election::{Phase, ResultVisibility};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::constant_time_eq;
use voting_gateway_elections::elections::disclosure::{Disclosure, has_public_sealed_ballots, has_unpublished_result};
use voting_gateway_ledger::keyring::KnownSecrets;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_ledger::ledger::visibility::is_visible;

use super::authenticate::bearer_token;
use super::boxed;
use super::service::Access;
use super::settings::Settings;
use super::teams::Teams;
use crate::access::pseudonym_in;
use crate::accounts::{Account, Role};

/// Whether a caller may know that an election exists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Admission {
    /// The election is not for members only.
    Public,
    /// It is, and admits the caller.
    Member,
    /// The caller must be told that there is no such election.
    Outsider,
}

impl Access {
    /// Returns a reader whose permissions follow the cached teams.
    pub(crate) fn viewer(&self, account: Option<Account>) -> Viewer {
        Viewer::new(account, Arc::clone(&self.teams))
    }

    /// Whether the caller may see a part of an election. `sees` is a method such as [`Viewer::sees_results`].
    pub(crate) async fn shows(
        &self,
        caller: Option<Caller>,
        election: &ElectionState,
        sees: impl Fn(&Viewer, &KnownSecrets, &ElectionState) -> bool,
    ) -> Result<bool, StoreError> {
        let viewer = self.viewer_of(caller.map(|caller| caller.account), election).await?;
        Ok(sees(&viewer, self.rolls.keyring().known(), election))
    }

    /// Whether the caller may see an election's result.
    pub(crate) async fn shows_results(&self, caller: Option<&Caller>, election: &ElectionState) -> Result<bool, StoreError> {
        let viewer = self.viewer_of(caller.map(|caller| caller.account.clone()), election).await?;
        Ok(viewer.sees_results(self.rolls.keyring().known(), election))
    }

    /// Returns a reader of one election. Unlike live updates, a request can wait until its team is read and checked.
    async fn viewer_of(&self, account: Option<Account>, election: &ElectionState) -> Result<Viewer, StoreError> {
        let account = self.identified(account, election).await?;
        if account.as_ref().is_some_and(|account| account.roles.contains(&Role::Organiser)) {
            Box::pin(self.teams.refresh(self.store.as_ref())).await?;
            // The cache goes by what this finds.
            Box::pin(self.rolls.is_team_outdated(roll_id(election))).await?;
        }
        Ok(self.viewer(account))
    }

    /// Decides on a request by its headers. A token that is not valid makes its sender an outsider.
    pub(crate) async fn admission(&self, headers: &HeaderMap, election: &Arc<ElectionState>) -> Result<Admission, Problem> {
        if !self.settings.is_members_only(election).await? {
            return Ok(Admission::Public);
        }
        let pass = headers.get(PASS_HEADER).and_then(|pass| pass.to_str().ok());
        if pass.is_some_and(|pass| self.is_pass(pass, &self.ledgers.meeting_of(election))) {
            return Ok(Admission::Member);
        }
        let caller = match bearer_token(headers) {
            Some(token) => self.authenticate_reader(token).await?,
            None => None,
        };
        if self.admits(caller.as_ref(), election).await? {
            return Ok(Admission::Member);
        }
        if let Some(caller) = &caller {
            self.check_not_outdated(caller, election.id()).await?;
        }
        Ok(Admission::Outsider)
    }

    /// Like [`Self::admission`], by id. There is nothing to hide about an election that does not exist.
    pub(crate) async fn admission_to(&self, headers: &HeaderMap, id: ElectionId) -> Result<Admission, Problem> {
        match self.ledgers.chains().election(id) {
            Some(election) => self.admission(headers, &election).await,
            None => Ok(Admission::Public),
        }
    }

    /// Decides on something that several elections share, such as a file. One that admits the caller is enough.
    pub(crate) async fn admission_to_any(&self, headers: &HeaderMap, ids: &BTreeSet<ElectionId>) -> Result<Admission, Problem> {
        let mut found = Admission::Public;
        for election in ids.iter().filter_map(|id| self.ledgers.chains().election(*id)) {
            found = match self.admission(headers, &election).await {
                Err(problem) if problem.is(Code::StoreOutdated) => Admission::Outsider,
                admission => admission?,
            };
            if found != Admission::Outsider {
                break;
            }
        }
        Ok(found)
    }

    /// Whether an election is public, or the caller runs it or takes part in it.
    #[boxed]
    pub(crate) async fn admits(&self, caller: Option<&Caller>, election: &Arc<ElectionState>) -> Result<bool, Problem> {
        if !self.settings.is_members_only(election).await? {
            return Ok(true);
        }
        let Some(caller) = caller else { return Ok(false) };
        Ok(self.runs(caller, election.id()).await? || self.takes_part(&caller.account, election).await?)
    }

    /// Whether a person is on an election's roll, or has a duty in it.
    pub(crate) async fn takes_part(&self, account: &Account, election: &ElectionState) -> Result<bool, Problem> {
        Ok(self.is_on_roll(account, election).await? || Box::pin(self.duty(account, election)).await?.is_some())
    }

    /// Whether a person is a voter of an election, or a member of a vote's meeting.
    pub(crate) async fn is_on_roll(&self, account: &Account, election: &ElectionState) -> Result<bool, Problem> {
        let id = roll_id(election);
        if let Some(only) = account.only_election() {
            return Ok(only == id); // their link or key was just found on that roll
        }
        let mut account = account.clone();
        self.identify(&mut account, election).await?;
        let Some(label) = account.label_in(id) else { return Ok(false) };
        Ok(self.rolls.voter(id, label).await?.is_some())
    }

    /// Whether this is the hash or the code of a ballot in the election. Only members can know one.
    pub(crate) fn is_ballot_of(&self, id: ElectionId, ballot: &str) -> bool {
        let found = self.ledgers.resolve_ballot(ballot).ok().zip(self.ledgers.chains().election(id));
        found.is_some_and(|(hash, election)| election.ballot_position(hash).is_some())
    }

    /// `election` is no vote: its meeting has the trustees.
    fn is_pass(&self, pass: &str, election: &ElectionState) -> bool {
        constant_time_eq(pass.as_bytes(), self.ledgers.privacy().pass(election).as_bytes()) || self.is_trustees_pass(pass, election)
    }

    /// Whether the caller may read a meeting's bundle although it has the decryption of a held vote. Trustees need it for the
    /// votes that follow.
    pub(crate) async fn shows_held_votes(&self, headers: &HeaderMap, meeting: &ElectionState) -> Result<bool, Problem> {
        if self.has_trustees_pass(headers, meeting) {
            return Ok(true);
        }
        Ok(self.shows(self.caller(headers).await?, meeting, |viewer, _, meeting| viewer.runs(meeting)).await?)
    }

    /// Whether a request has the pass of a trustee of an election, or of a vote's meeting.
    pub(crate) fn is_from_trustee(&self, headers: &HeaderMap, election: &Arc<ElectionState>) -> bool {
        self.has_trustees_pass(headers, &self.ledgers.meeting_of(election))
    }

    fn has_trustees_pass(&self, headers: &HeaderMap, election: &ElectionState) -> bool {
        let pass = headers.get(PASS_HEADER).and_then(|pass| pass.to_str().ok());
        pass.is_some_and(|pass| self.is_trustees_pass(pass, election))
    }

    fn is_trustees_pass(&self, pass: &str, election: &ElectionState) -> bool {
        if let Some(proof) = KeyProof::parse(pass) {
            let mut trustees = election.definition().secrecy.trustees().into_iter().flat_map(|all| &all.trustees);
            let signed_for = self.ledgers.chains().election(proof.election).map(|named| roll_id(&named));
            return signed_for == Some(election.id()) && trustees.any(|trustee| trustee.key == proof.key) && proof.verify();
        }
        self.elections.invitee(election, pass).is_ok()
    }
}

/// A reader of the API or of live updates, signed in or not.
#[derive(Debug, Clone, Default)]
pub(crate) struct Viewer {
    account: Option<Account>,
    teams: Arc<Teams>,
    /// The members-only elections and meetings on whose rolls they were found, or in which they have a duty.
    rolls: BTreeSet<ElectionId>,
}

impl Viewer {
    pub(crate) const fn new(account: Option<Account>, teams: Arc<Teams>) -> Self {
        Self { account, teams, rolls: BTreeSet::new() }
    }

    pub(crate) fn with_rolls(self, rolls: BTreeSet<ElectionId>) -> Self {
        Self { rolls, ..self }
    }

    pub(crate) const fn rolls(&self) -> &BTreeSet<ElectionId> {
        &self.rolls
    }

    pub(crate) const fn account(&self) -> Option<&Account> {
        self.account.as_ref()
    }

    /// Returns the drafts that they may see.
    pub(crate) fn drafts(&self) -> Drafts {
        match &self.account {
            Some(account) if account.roles.contains(&Role::Admin) => Drafts::All,
            Some(account) if account.roles.contains(&Role::Organiser) => Drafts::Of(account.id.clone()),
            _ => Drafts::None,
        }
    }

    /// Whether they run an election.
    pub(crate) fn runs(&self, election: &ElectionState) -> bool {
        let runs = |account: &Account| account.roles.contains(&Role::Admin) || self.teams.has(roll_id(election), account);
        self.account.as_ref().is_some_and(runs)
    }

    /// Whether they may see the election. Only those who run a draft see it. One whose setting is not loaded counts as hidden.
    pub(crate) fn sees(&self, settings: &Settings, election: &ElectionState) -> bool {
        let runs = self.runs(election);
        is_visible(election, runs) && (runs || settings.is_public(election) || self.rolls.contains(&roll_id(election)))
    }

    /// Whether they may see the ballots, and with them an election's bundle.
    ///
    /// Open ballots are as visible as the result. Sealed ballots are public until they are decrypted, and as visible as the result
    /// from then on. Those who run the election keep them while the count waits for a decision.
    pub(crate) fn sees_ballots(&self, secrets: &KnownSecrets, election: &ElectionState) -> bool {
        has_public_sealed_ballots(election)
            || self.sees_results(secrets, election)
            || (has_unpublished_result(election) && self.runs(election))
    }

    /// Whether they may see the tally or the result.
    ///
    /// * Nobody sees that of a cancelled election, or of a sealed one before its count.
    /// * Everyone sees a published result.
    /// * Until then, only those who run the election see a result that would reveal individual votes.
    /// * Otherwise the election's [`ResultVisibility`] decides.
    pub(crate) fn sees_results(&self, secrets: &KnownSecrets, election: &ElectionState) -> bool {
        self.sees_count(secrets, election, matches!(election.phase(), Phase::Tallied | Phase::Published))
    }

    /// Whether they may see the figures of a tie for which the count waits: they decide it, and will see the finished count.
    pub(crate) fn sees_figures_of_tie(&self, secrets: &KnownSecrets, election: &ElectionState) -> bool {
        self.runs(election) && self.sees_count(secrets, election, true)
    }

    fn sees_count(&self, secrets: &KnownSecrets, election: &ElectionState, is_counted: bool) -> bool {
        let is_sealed = election.definition().secrecy.trustees().is_some() && !is_counted;
        if is_sealed || election.phase() == Phase::Cancelled {
            return false;
        }
        if Disclosure::of(election).is_some() {
            return self.runs(election);
        }
        if election.phase() == Phase::Published || election.definition().results == ResultVisibility::Public {
            return !matches!(election.phase(), Phase::Draft | Phase::Ready);
        }
        if election.definition().results == ResultVisibility::AfterClose {
            return is_counted && self.runs(election);
        }
        self.account.as_ref().is_some_and(|account| {
            let pseudonym = pseudonym_in(account, secrets, roll_id(election));
            pseudonym.and_then(|pseudonym| election.voter(&pseudonym)).is_some_and(|record| record.counted.is_some())
        })
    }
}

/// The drafts that a viewer may see.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) enum Drafts {
    /// None.
    #[default]
    None,
    /// All drafts, for an administrator.
    All,
    /// Those that an organiser runs, by the id of the account.
    Of(String),
}
