//! Decides who runs an election: its team, and all administrators.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use poem::http::HeaderMap;
use voting_api::HelperDuty;
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, Record};
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_ledger::ledger::privacy::Setting;
use voting_gateway_ledger::ledger::visibility::{is_visible, unknown_election};

use super::boxed;
use super::duties::outside_duty;
use super::service::Access;
use super::teams::{self, Team};
use crate::accounts::Role;

/// The helpers that a request gives an election.
#[derive(Default)]
pub(crate) struct NewHelpers {
    /// Those who have all rights.
    pub(crate) helpers: BTreeSet<String>,
    pub(crate) duties: BTreeMap<String, HelperDuty>,
    /// The duties that the request does not mention. Their helpers stay.
    pub(crate) kept: Vec<HelperDuty>,
}

impl Access {
    /// Reads an election's team from the store. A vote has that of its meeting.
    pub(crate) async fn team(&self, election: ElectionId) -> Result<Team, Problem> {
        Ok(teams::find(self.store.as_ref(), self.team_owner(election)).await?)
    }

    fn team_owner(&self, election: ElectionId) -> ElectionId {
        self.ledgers.chains().election(election).and_then(|known| known.meeting_id()).unwrap_or(election)
    }

    /// Stores the caller as the organiser of an election that is about to be created.
    pub(crate) async fn set_organiser(&self, election: ElectionId, caller: &Caller) -> Result<(), Problem> {
        let organiser = Some(caller.account.email.clone()).filter(|email| !email.is_empty());
        let change = |team: &mut Team| {
            team.organiser.clone_from(&organiser);
            true
        };
        self.teams.change(self.store.as_ref(), election, change).await?;
        Ok(())
    }

    /// Hides an election that is about to be created from outsiders, so that its draft never exists without the setting.
    pub(crate) async fn hide_new(&self, election: ElectionId) -> Result<(), Problem> {
        let change = |team: &mut Team| {
            team.is_members_only = Some(true);
            true
        };
        self.teams.change(self.store.as_ref(), election, change).await?;
        self.ledgers.ensure_record(election, Record::MembersOnly).await
    }

    /// Gives an election that is about to be created the organiser, the helpers and the visibility of another.
    pub(crate) async fn copy_team(&self, from: ElectionId, to: ElectionId) -> Result<(), Problem> {
        let earlier = self.team(from).await?;
        let is_members_only = self.settings.hides(from, &earlier);
        let change = |team: &mut Team| {
            (team.organiser, team.helpers) = (earlier.organiser.clone(), earlier.helpers.clone());
            team.duties.clone_from(&earlier.duties);
            team.is_members_only = is_members_only.then_some(true);
            true
        };
        self.teams.change(self.store.as_ref(), to, change).await?;
        if is_members_only { self.ledgers.ensure_record(to, Record::MembersOnly).await } else { Ok(()) }
    }

    /// Replaces an election's helpers, if the team still has the `expected` version.
    pub(crate) async fn set_helpers(
        &self,
        election: ElectionId,
        expected: Option<&str>,
        new: &NewHelpers,
    ) -> Result<Team, Problem> {
        let change = |team: &mut Team| {
            let is_expected = expected.is_none_or(|expected| expected == team.version());
            team.helpers.clone_from(&new.helpers);
            team.duties.retain(|email, duty| new.kept.contains(duty) && !new.helpers.contains(email));
            team.duties.extend(new.duties.clone());
            is_expected
        };
        let changed = self.teams.change(self.store.as_ref(), self.team_owner(election), change).await?;
        let detail = "somebody else has just changed the helpers: check them, then try again";
        changed.ok_or_else(|| Problem::new(Code::ChangedMeanwhile, detail))
    }

    /// Hides a draft from outsiders, or makes it public. Repeating the current setting is allowed in every phase.
    pub(crate) async fn set_members_only(&self, election: &ElectionState, is_members_only: bool) -> Result<(), Problem> {
        let id = election.id();
        let change = |team: &mut Team| {
            let may_change = self.ledgers.chains().election(id).is_some_and(|now| !now.was_announced());
            let is_repeated = self.settings.hides(id, team) == is_members_only;
            team.is_members_only = Some(is_members_only);
            is_repeated || may_change
        };
        if self.teams.change(self.store.as_ref(), id, change).await?.is_none() {
            return Err(Problem::new(Code::WrongPhase, "who may see an election cannot change once it is announced"));
        }
        self.ledgers.privacy().note(election, Setting { is_members_only, is_final: false });
        if is_members_only { self.ledgers.ensure_record(id, Record::MembersOnly).await } else { Ok(()) }
    }

    /// Whether the caller runs an election. An outdated team leaves it to the administrators.
    #[boxed]
    pub(crate) async fn runs(&self, caller: &Caller, election: ElectionId) -> Result<bool, Problem> {
        if caller.is(Role::Admin) {
            return Ok(true);
        }
        let is_in_team = caller.is(Role::Organiser) && self.team(election).await?.has(&caller.account.email);
        Ok(is_in_team && !Box::pin(self.rolls.is_team_outdated(self.team_owner(election))).await?)
    }

    /// Explains a refusal: it fails if the caller would run the election, but for changes that the store has lost.
    pub(super) async fn check_not_outdated(&self, caller: &Caller, election: ElectionId) -> Result<(), Problem> {
        caller.check_not_outdated(&[Role::Admin])?;
        let is_organiser = caller.is(Role::Organiser) || caller.outdated_roles.contains(&Role::Organiser);
        if !is_organiser {
            return Ok(());
        }
        let team = self.team(election).await?;
        if team.has(&caller.account.email) || team.duties.contains_key(&caller.account.email) {
            caller.check_not_outdated(&[Role::Organiser])?;
            Box::pin(self.rolls.check_team(self.team_owner(election))).await?;
        }
        Ok(())
    }

    /// Returns the elections that the caller runs.
    pub(crate) async fn run_by(&self, caller: Option<&Caller>) -> Result<ManagedElections, Problem> {
        let ManagedElections::Some(own) = self.run_by_even_if_outdated(caller).await? else { return Ok(ManagedElections::All) };
        let outdated = Box::pin(self.rolls.with_outdated_teams(&own)).await?;
        Ok(ManagedElections::Some(&own - &outdated))
    }

    /// Like [`Self::run_by`], for the routes that say what the store has lost.
    pub(crate) async fn run_by_even_if_outdated(&self, caller: Option<&Caller>) -> Result<ManagedElections, Problem> {
        match caller {
            Some(caller) if caller.is(Role::Admin) => Ok(ManagedElections::All),
            Some(caller) if caller.is(Role::Organiser) => {
                let teams = teams::all(self.store.as_ref()).await?;
                let own = teams.into_iter().filter(|(_, team)| team.has(&caller.account.email));
                Ok(ManagedElections::Some(own.map(|(election, _)| election).collect()))
            }
            _ => Ok(ManagedElections::Some(BTreeSet::new())),
        }
    }

    /// Requires that the caller runs the election, or that their [duty](super::duties) includes the request. Returns both. Other
    /// organisers get 404.
    #[boxed]
    pub(crate) async fn require_manager(&self, headers: &HeaderMap, id: &str) -> Result<(Caller, Arc<ElectionState>), Problem> {
        let caller = self.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        let election = self.ledgers.election(id, true)?;
        self.rolls.keyring().load(roll_id(&election)).await?;
        if !self.runs_or_is_on_duty(&caller, &election).await? {
            self.check_not_outdated(&caller, election.id()).await?;
            let duty = Box::pin(self.duty(&caller.account, &election)).await?;
            return Err(duty.map_or_else(|| unknown_election(id), outside_duty));
        }
        Ok((caller, election))
    }

    /// Like [`Self::require_manager`], for an action that cannot be undone.
    #[boxed]
    pub(crate) async fn require_confirmed_manager(
        &self,
        headers: &HeaderMap,
        id: &str,
    ) -> Result<(Caller, Arc<ElectionState>), Problem> {
        let (caller, election) = self.require_manager(headers, id).await?;
        caller.check_confirmed()?;
        Ok((caller, election))
    }

    /// Like [`Self::require_manager`], for what concerns the roll, the mail or the key. A vote has none of its own.
    #[boxed]
    pub(crate) async fn require_roll_manager(
        &self,
        headers: &HeaderMap,
        id: &str,
    ) -> Result<(Caller, Arc<ElectionState>), Problem> {
        let (caller, election) = self.require_manager(headers, id).await?;
        if let Some(meeting) = election.meeting_id() {
            let detail = format!("a vote has the members, the links, the mail and the key of its meeting: use the id {meeting}");
            return Err(Problem::new(Code::NotInAMeeting, detail));
        }
        Ok((caller, election))
    }

    /// Like [`Self::require_roll_manager`], for an action that cannot be undone.
    #[boxed]
    pub(crate) async fn require_confirmed_roll_manager(
        &self,
        headers: &HeaderMap,
        id: &str,
    ) -> Result<(Caller, Arc<ElectionState>), Problem> {
        let (caller, election) = self.require_roll_manager(headers, id).await?;
        caller.check_confirmed()?;
        Ok((caller, election))
    }

    /// Like [`Self::require_manager`], and refuses an election that is no meeting.
    #[boxed]
    pub(crate) async fn require_meeting_manager(
        &self,
        headers: &HeaderMap,
        id: &str,
    ) -> Result<(Caller, Arc<ElectionState>), Problem> {
        let (caller, election) = self.require_manager(headers, id).await?;
        Ok((caller, as_meeting(election)?))
    }

    /// Authenticates a request that needs no session, and returns the election if its sender may see it.
    #[boxed]
    pub(crate) async fn reader(&self, headers: &HeaderMap, id: &str) -> Result<(Option<Caller>, Arc<ElectionState>), Problem> {
        let caller = self.caller(headers).await?;
        let election = self.election_for(caller.as_ref(), id).await?;
        Ok((caller, election))
    }

    /// Returns an election if the caller may see it. Only those who run a draft see it, unless it is on an announced agenda.
    #[boxed]
    pub(crate) async fn election_for(&self, caller: Option<&Caller>, id: &str) -> Result<Arc<ElectionState>, Problem> {
        let election = self.ledgers.election(id, true)?;
        let is_public = is_visible(&self.ledgers.meeting_of(&election), false);
        match caller {
            _ if is_public => Ok(election),
            Some(caller) if self.runs(caller, election.id()).await? => Ok(election),
            Some(caller) => {
                self.check_not_outdated(caller, election.id()).await?;
                Err(unknown_election(id))
            }
            None => Err(unknown_election(id)),
        }
    }
}

/// Refuses an election that is no meeting.
pub(crate) fn as_meeting(election: Arc<ElectionState>) -> Result<Arc<ElectionState>, Problem> {
    if election.is_meeting() { Ok(election) } else { Err(Problem::new(Code::NoMeeting, "this is not a meeting")) }
}

/// The elections that somebody runs.
pub(crate) enum ManagedElections {
    All,
    Some(BTreeSet<ElectionId>),
}

impl ManagedElections {
    pub(crate) fn has(&self, election: ElectionId) -> bool {
        match self {
            Self::All => true,
            Self::Some(own) => own.contains(&election),
        }
    }
}
