//! A member's page: what is recorded in their name, and their objection to it.

use std::sync::Arc;

use voting_api::{MemberNotice, ScrutinyMember};
use voting_core::election::Phase;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Condition, Op, StoreError, StoreKey};
use voting_core::state::ElectionState;

use super::deeds::Deed;
use super::desk::{Desk, Mark, OBJECTION_PREFIX, put};
use super::due::Stage;
use super::list::{self, Member};
use crate::codes::Code;
use crate::guard::record::Guarded;
use crate::guard::storage::{TAG, data_key, data_path};
use crate::guard::{Guard, Replayed};
use crate::problem::Problem;
use crate::store::{Pager, from_json};

impl Guard {
    /// Shows a member what is recorded in their name. It changes nothing, because mail programs open links unasked.
    pub async fn notice(&self, id: ElectionId, code: &str) -> Result<MemberNotice, Problem> {
        let (desk, pseudonym, member) = Desk::of_member(self, id, code).await?;
        let mut notice = MemberNotice::default();
        notice.title.clone_from(&desk.record.title);
        notice.home_name.clone_from(&desk.home.name);
        notice.name = member.name;
        notice.has_objected = desk.has_objected(&pseudonym).await?;
        notice.scrutineer = desk.home.scrutineer.as_ref().map(|scrutineer| scrutineer.name.clone()).unwrap_or_default();
        notice.page = desk.record.page(&desk.home);
        let record = desk.record.clone();
        // A replay may take long.
        drop(desk);
        let replayed = self.replayed(&record).await?;
        let done = replayed.deeds.of(&pseudonym);
        notice.is_meeting = replayed.election.is_meeting();
        notice.is_closed = Stage::of(&replayed) != Stage::Running;
        notice.ballots = done.count(Deed::Ballot);
        notice.proxy_ballots = done.count(Deed::ProxyBallot);
        notice.key_changes = done.count(Deed::KeyChange);
        notice.proxies = done.count(Deed::Proxy);
        notice.paper_marks = done.paper_marks();
        notice.votes = votes_of(&replayed, pseudonym).map(|vote| vote.definition().title.clone()).collect();
        Ok(notice)
    }

    /// Records or withdraws a member's objection. They have at most one.
    pub async fn object(&self, id: ElectionId, code: &str, objects: bool) -> Result<MemberNotice, Problem> {
        let (mut desk, pseudonym, member) = Desk::of_member(self, id, code).await?;
        if desk.has_objected(&pseudonym).await? != objects {
            let key = desk.objection_key(&pseudonym)?;
            let op = if objects { put(key, &member.shown())? } else { Op::Delete { key, condition: Condition::Any } };
            desk.state.objections = desk.state.objections.saturating_add_signed(if objects { 1 } else { -1 });
            desk.state.objections_made += u64::from(objects);
            self.wake_notices(id);
            desk.save(vec![op]).await?;
            desk.publish_objections().await?;
        }
        drop(desk);
        self.notice(id, code).await
    }
}

impl<'a> Desk<'a> {
    /// A link works only while its address is the member's approved one.
    async fn of_member(guard: &'a Guard, id: ElectionId, code: &str) -> Result<(Self, Pseudonym, Member), Problem> {
        let pseudonym = Mark::load(guard, id, code).await?.ok_or(Code::UnknownNotice)?.member;
        let desk = Self::open(guard, id).await?.ok_or(Code::UnknownNotice)?;
        let approved = desk.approved().await?;
        let is_current = |member: &Member| member.email.as_ref().is_some_and(|email| desk.member_code(&pseudonym, email) == code);
        let member = approved.0.get(&pseudonym).cloned().filter(is_current).ok_or(Code::UnknownNotice)?;
        Ok((desk, pseudonym, member))
    }

    fn objection_key(&self, member: &Pseudonym) -> Result<StoreKey, StoreError> {
        data_key(self.record.id, &format!("{OBJECTION_PREFIX}{member}"))
    }

    async fn has_objected(&self, member: &Pseudonym) -> Result<bool, StoreError> {
        Ok(self.guard.storage.0.get(&self.objection_key(member)?).await?.is_some())
    }

    pub(super) async fn objectors(&self) -> Result<Vec<ScrutinyMember>, StoreError> {
        let mut pager = Pager::new(self.guard.storage.0.as_ref(), TAG, data_path(self.record.id, OBJECTION_PREFIX));
        let mut objectors: Vec<ScrutinyMember> = Vec::new();
        while let Some(page) = pager.page().await? {
            for (_, found) in page {
                objectors.push(from_json(&found.value)?);
            }
        }
        list::sort(&mut objectors);
        Ok(objectors)
    }

    /// Once members are told, puts the number of objections into the election's record, and has home told of it.
    pub(super) async fn publish_objections(&self) -> Result<(), Problem> {
        let objections = self.state.approved.map(|_| self.state.objections);
        if objections.is_none() || objections == self.record.objections {
            return Ok(());
        }
        let note = |record: &mut Guarded| {
            (record.objections, record.is_settled) = (objections, false);
            Ok(())
        };
        self.guard.storage.change(self.record.id, note).await?;
        self.guard.report_again(self.record.id).await.map(drop)
    }
}

/// Lists the votes of a meeting in which a ballot counts for a member.
pub(super) fn votes_of(replayed: &Replayed, member: Pseudonym) -> impl Iterator<Item = &Arc<ElectionState>> {
    replayed.votes.iter().filter(move |vote| {
        let is_online = vote.voter(&member).is_some_and(|voter| voter.counted.is_some());
        vote.phase() != Phase::Cancelled && (is_online || vote.paper().is_some_and(|paper| paper.is_marked(&member)))
    })
}
