//! Takes home's list of members, and has the scrutineer approve what is new in it.

use std::sync::Arc;

use tracing::info;
use voting_api::ScrutinyList;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_core::ids::{Digest, ElectionId};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::constant_time_eq;

use super::desk::{Desk, State};
use super::list::{self, List};
use crate::guard::Guard;
use crate::guard::record::Guarded;
use crate::wire::Contact;

impl Guard {
    /// Stores the list that home offers. It is safe to repeat.
    pub(in crate::guard) async fn take_contacts(&self, id: ElectionId, contacts: Vec<Contact>) -> Result<(), Problem> {
        let offered = List::of(contacts);
        let Some(mut desk) = Desk::open(self, id).await? else { return Ok(()) };
        desk.take(&offered).await
    }

    /// Shows the scrutineer what awaits their approval, and who objects.
    pub async fn scrutiny(&self, id: ElectionId, code: &str) -> Result<ScrutinyList, Problem> {
        let desk = Desk::of_scrutineer(self, id, code).await?;
        let mut shown = desk.shown().await?;
        let objectors = desk.objectors().await?;
        let record = desk.record.clone();
        // A replay may take long.
        drop(desk);
        let replayed = self.replayed(&record).await?;
        shown.roll_size = replayed.election.roll_size();
        shown.objections = objectors.into_iter().map(|objector| objector.shown(&replayed)).collect();
        list::sort(&mut shown.objections);
        Ok(shown)
    }

    /// Approves the offered list, if it is still the `version` that the scrutineer has read.
    pub async fn approve(&self, id: ElectionId, code: &str, version: &str) -> Result<ScrutinyList, Problem> {
        let mut desk = Desk::of_scrutineer(self, id, code).await?;
        if desk.state.offered.is_none_or(|offered| offered.to_string() != version) {
            return Err(Problem::new(Code::ChangedMeanwhile, "the list has changed since you opened it; check it again"));
        }
        desk.approve().await?;
        let home = desk.home.id.clone();
        drop(desk);
        // Elections that are announced together often have the same members.
        for other in self.storage.elections(|other| other.home == home && other.id != id && !other.is_over).await? {
            if let Some(mut desk) = Desk::open(self, other.id).await?.filter(|desk| desk.state.is_waiting && !desk.state.is_whole) {
                let offered = desk.offered().await?;
                desk.take(&offered).await?;
            }
        }
        self.scrutiny(id, code).await
    }
}

impl<'a> Desk<'a> {
    async fn of_scrutineer(guard: &'a Guard, id: ElectionId, code: &str) -> Result<Self, Problem> {
        let is_theirs = |desk: &Self| {
            let expected = desk.home.scrutineer.as_ref().map(|scrutineer| desk.scrutineer_code(scrutineer));
            desk.state.offered.is_some() && expected.is_some_and(|expected| constant_time_eq(expected.as_bytes(), code.as_bytes()))
        };
        Self::open(guard, id).await?.filter(is_theirs).ok_or_else(|| Code::UnknownNotice.into())
    }

    /// Returns the newest approved list of the home's other elections, with the time of its approval, until this one has its own.
    async fn basis(&self) -> Result<Option<(Timestamp, Arc<List>)>, Problem> {
        if self.state.is_whole {
            return Ok(None);
        }
        let is_kept = |other: &Guarded| other.home == self.home.id && other.erased_at.is_none();
        let mut newest: Option<(Timestamp, Timestamp, ElectionId, Digest)> = None;
        for other in self.guard.storage.elections(is_kept).await? {
            let state = State::load(self.guard, other.id).await?;
            let approved = state.approved_at.zip(state.approved).filter(|_| state.is_whole);
            newest = newest.max(approved.map(|(at, version)| (at, other.created_at, other.id, version)));
        }
        let Some((at, _, id, version)) = newest else { return Ok(None) };
        Ok(Some((at, self.list_of(id, Some(version)).await?)))
    }

    async fn take(&mut self, offered: &List) -> Result<(), Problem> {
        let mut approved = Arc::unwrap_or_clone(self.approved().await?);
        let basis = self.basis().await?;
        if let Some((at, basis)) = &basis {
            approved.inherit(offered, basis);
            self.state.approved_at = Some(*at);
        }
        self.state.is_waiting = !approved.changes_to(offered, basis.as_ref().map(|(_, basis)| basis.as_ref())).is_empty();
        if !self.state.is_waiting {
            self.state.is_whole = !approved.0.is_empty();
            approved = approved.replaced_by(offered);
            // Should the same change come back, the scrutineer must hear of it again.
            self.state.asked.iter_mut().for_each(|asked| asked.about.clear());
        }
        Ok(self.save_lists(offered, &approved).await?)
    }

    async fn approve(&mut self) -> Result<(), Problem> {
        if !self.state.is_waiting {
            return Ok(());
        }
        let offered = self.offered().await?;
        let approved = self.approved().await?.replaced_by(&offered);
        self.state.approved_at = Some(self.guard.clock.now());
        (self.state.is_waiting, self.state.is_whole, self.state.asked) = (false, !approved.0.is_empty(), None);
        self.save_lists(&offered, &approved).await?;
        info!(election = %self.record.id, "the scrutineer has approved the list of members");
        self.publish_standing().await
    }

    /// Returns the scrutineer's page without the parts that need the ledger.
    async fn shown(&self) -> Result<ScrutinyList, Problem> {
        let offered = self.offered().await?;
        let approved = self.approved().await?;
        let basis = self.basis().await?.map(|(_, basis)| basis);
        let changes = approved.changes_to(&offered, basis.as_deref());
        let shown = Fields::<ScrutinyList> {
            title: self.record.title.clone(),
            home_name: self.home.name.clone(),
            version: self.state.offered.map(|version| version.to_string()).unwrap_or_default(),
            is_first: approved.0.is_empty() && basis.is_none(),
            added: changes.added,
            changed: changes.changed,
            removed: changes.removed,
            unchanged: changes.unchanged,
            approved_at: if self.state.is_waiting { None } else { self.state.approved_at.map(|at| at.to_string()) },
            notices: self.record.notices.clone(),
            without_address: offered.without_address(),
            roll_size: 0,
            objections: Vec::new(),
        };
        Ok(shown.build())
    }
}
