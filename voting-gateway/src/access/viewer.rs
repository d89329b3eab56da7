//! Read permissions: which drafts, ballots and results a person may see.

use std::sync::Arc;

use voting_core::election::{Phase, ResultVisibility};
use voting_core::state::ElectionState;

use super::teams::Teams;
use crate::accounts::{Account, Role};
use crate::elections::disclosure::Disclosure;
use crate::ledger::members::roll_id;
use crate::ledger::visibility::is_visible;

/// A reader of the API or of live updates, signed in or not.
#[derive(Debug, Clone, Default)]
pub(crate) struct Viewer {
    account: Option<Account>,
    teams: Arc<Teams>,
}

impl Viewer {
    pub(crate) const fn new(account: Option<Account>, teams: Arc<Teams>) -> Self {
        Self { account, teams }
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

    /// Whether they may see the election. Only those who run a draft see it.
    pub(crate) fn sees(&self, election: &ElectionState) -> bool {
        is_visible(election, self.runs(election))
    }

    /// Whether they may see the ballots.
    ///
    /// Open ballots are as visible as the result. Sealed ballots are public, unless the election was cancelled after decryption
    /// or its tally would reveal individual votes.
    pub(crate) fn sees_ballots(&self, secret: &[u8; 32], election: &ElectionState) -> bool {
        let announced = match election.phase() {
            Phase::Draft | Phase::Ready => false,
            Phase::Cancelled => election.tally().is_none(),
            _ => Disclosure::of(election).is_none(),
        };
        (election.definition().secrecy.trustees().is_some() && announced) || self.sees_results(secret, election)
    }

    /// Whether they may see the tally or the result.
    ///
    /// * Nobody sees that of a cancelled election, or of a sealed one before its count.
    /// * Everyone sees a published result.
    /// * Until then, only those who run the election see a result that would reveal individual votes.
    /// * Otherwise the election's [`ResultVisibility`] decides.
    pub(crate) fn sees_results(&self, secret: &[u8; 32], election: &ElectionState) -> bool {
        let is_counted = matches!(election.phase(), Phase::Tallied | Phase::Published);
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
            let pseudonym = account.pseudonym_in(secret, roll_id(election));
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
