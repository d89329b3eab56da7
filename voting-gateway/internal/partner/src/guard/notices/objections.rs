//! A member's page: what is recorded in their name, and their objection to it.

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{DisputedRecord, GuardNotices, MemberNotice, NoticeVote, ScrutinyMember};
use voting_core::election::Phase;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Condition, Op, StoreError, StoreKey};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Pager, from_json};

use super::deeds::Deed;
use super::desk::{Desk, Mark, OBJECTION_PREFIX, put};
use super::due::Stage;
use super::list::Member;
use crate::guard::record::Guarded;
use crate::guard::storage::{TAG, data_key, data_path};
use crate::guard::{Guard, Replayed};

/// A member who objects, with the name and address that were approved at the time.
#[derive(Serialize, Deserialize)]
pub(super) struct Objector {
    member: Pseudonym,
    contact: ScrutinyMember,
}

impl Objector {
    /// Adds what is recorded in their name, which shows whether they disown a ballot or miss one.
    pub(super) fn shown(self, replayed: &Replayed) -> ScrutinyMember {
        let done = replayed.deeds.of(&self.member);
        let recorded = Fields::<DisputedRecord> {
            ballots: done.count(Deed::Ballot),
            proxy_ballots: done.count(Deed::ProxyBallot),
            key_changes: done.count(Deed::KeyChange),
            proxies: done.count(Deed::Proxy),
            paper_marks: done.paper_marks(),
            struck: (done.count(Deed::Strike) > 0).then_some(true),
        }
        .build();
        let mut shown = self.contact;
        shown.recorded = Some(recorded);
        shown
    }
}

impl Guard {
    /// Shows a member what is recorded in their name. It changes nothing, because mail programs open links unasked.
    pub async fn notice(&self, id: ElectionId, code: &str) -> Result<MemberNotice, Problem> {
        let (desk, pseudonym, member) = Desk::of_member(self, id, code).await?;
        let has_objected = desk.has_objected(&pseudonym).await?;
        let objections_until = desk.state.objections_until;
        let is_too_late = desk.is_too_late();
        let approved = desk.approved().await?;
        let record = desk.record.clone();
        let home = desk.home.clone();
        // A replay may take long.
        drop(desk);
        let replayed = self.replayed(&record).await?;
        let done = replayed.deeds.of(&pseudonym);
        let notice = Fields::<MemberNotice> {
            title: record.title.clone(),
            home_name: home.name.clone(),
            name: member.name,
            is_meeting: replayed.election.is_meeting(),
            is_closed: Stage::of(&replayed).has_ended(),
            ballots: done.count(Deed::Ballot),
            proxy_ballots: done.count(Deed::ProxyBallot),
            key_changes: done.count(Deed::KeyChange),
            proxies: done.count(Deed::Proxy),
            proxy_holder: approved.name_of(done.holder),
            paper_marks: done.paper_marks(),
            struck: (done.count(Deed::Strike) > 0).then_some(true),
            votes: votes_of(&replayed, pseudonym, |vote| vote.definition().title.clone()),
            has_objected,
            objections_until: objections_until.map(|until| until.to_string()),
            is_too_late: is_too_late.then_some(true),
            scrutineer: home.scrutineer.as_ref().map(|scrutineer| scrutineer.name.clone()).unwrap_or_default(),
            scrutineer_email: if has_objected { home.scrutineer.as_ref().map(|scrutineer| scrutineer.email.clone()) } else { None },
            page: record.page(&home),
        };
        Ok(notice.build())
    }

    /// Records or withdraws a member's objection. They have at most one.
    pub async fn object(&self, id: ElectionId, code: &str, objects: bool) -> Result<MemberNotice, Problem> {
        let (mut desk, pseudonym, member) = Desk::of_member(self, id, code).await?;
        if desk.has_objected(&pseudonym).await? != objects {
            if objects && desk.is_too_late() {
                let detail = format!("the time for objections has passed: contact {} or its scrutineer", desk.home.name);
                return Err(Problem::new(Code::ObjectionsClosed, detail));
            }
            let key = desk.objection_key(&pseudonym)?;
            let objector = Objector { member: pseudonym, contact: member.shown() };
            let op = if objects { put(key, &objector)? } else { Op::Delete { key, condition: Condition::Any } };
            desk.state.objections = desk.state.objections.saturating_add_signed(if objects { 1 } else { -1 });
            desk.state.objections_made += u64::from(objects);
            self.wake_notices(id);
            desk.save(vec![op]).await?;
            desk.publish_standing().await?;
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

    pub(super) async fn objectors(&self) -> Result<Vec<Objector>, StoreError> {
        let mut pager = Pager::new(self.guard.storage.0.as_ref(), TAG, data_path(self.record.id, OBJECTION_PREFIX));
        let mut objectors: Vec<Objector> = Vec::new();
        while let Some(page) = pager.page().await? {
            for (_, found) in page {
                objectors.push(from_json(&found.value)?);
            }
        }
        Ok(objectors)
    }

    fn notices(&self) -> Option<GuardNotices> {
        let notices = Fields::<GuardNotices> {
            objection_days: self.state.objection_days?,
            told: self.state.told,
            members: self.record.roll_size,
            objections_until: self.state.objections_until.map(|until| until.to_string()),
        };
        Some(notices.build())
    }

    /// Puts into the election's record how many members were told and how many object, and has home told of it.
    pub(super) async fn publish_standing(&self) -> Result<(), Problem> {
        let objections = self.state.approved.map(|_| self.state.objections).or(self.record.objections);
        let awaits_scrutineer = objections.is_none() && self.state.is_waiting && self.home.scrutineer.is_some();
        let notices = self.notices().filter(|_| objections.is_some() || awaits_scrutineer);
        // An erasure that is under way has taken the lists, and must leave the record as it was.
        if self.state.offered.is_none()
            || (objections, awaits_scrutineer, &notices)
                == (self.record.objections, self.record.awaits_scrutineer, &self.record.notices)
        {
            return Ok(());
        }
        let note = |record: &mut Guarded| {
            (record.objections, record.awaits_scrutineer, record.is_settled) = (objections, awaits_scrutineer, false);
            record.notices.clone_from(&notices);
        };
        self.guard.storage.change(self.record.id, note).await?;
        self.guard.report_again(self.record.id).await.map(drop)
    }
}

/// Lists the votes of a meeting that have a ballot in a member's name. Without the cancelled ones, a ballot would be unaccounted for.
pub(super) fn votes_of(replayed: &Replayed, member: Pseudonym, title: impl Fn(&ElectionState) -> String) -> Vec<NoticeVote> {
    let mut votes = Vec::new();
    for vote in &replayed.votes {
        let ballots = replayed.deeds.ballots_in(vote, member);
        if ballots > 0 {
            let is_cancelled = vote.phase() == Phase::Cancelled;
            votes.push(Fields::<NoticeVote> { ballots, title: title(vote), is_cancelled }.build());
        }
    }
    votes
}
