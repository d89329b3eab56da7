//! Who is at a meeting, and who holds whose proxy. A copy costs nothing, so each vote keeps the one from when it was called.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use imbl::{OrdMap, Vector};

use crate::election::{Entitlement, Headcount, MAX_AUDIENCES};
use crate::entry::AttendanceChange;
use crate::ids::Pseudonym;
use crate::time::Timestamp;

/// The members who have arrived, left, or granted or held a proxy.
#[derive(Debug, Clone, Default)]
pub struct Attendance {
    members: OrdMap<Pseudonym, Arc<Attendee>>,
    /// Who granted each proxy, by its number.
    grantors: Vector<Pseudonym>,
    present: Headcount,
    represented: Headcount,
    /// The present and represented members of each audience, or nothing if no attendee is in any.
    audiences: Vec<Headcount>,
}

/// One member's attendance.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
#[non_exhaustive]
pub struct Attendee {
    /// The member's weight and audiences. A [representative](super::Proceedings::representative) has neither.
    pub entitlement: Entitlement,
    /// Whether the member is at the meeting.
    pub is_present: bool,
    /// The proxy that the member has granted. It rests while the member is present.
    pub proxy: Option<Proxy>,
    /// The members whose proxies this one holds.
    pub holds: Vec<Pseudonym>,
    /// The member's steps, in order.
    pub steps: Vec<StepRecord>,
}

/// A proxy that has not ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Proxy {
    /// Its number, by which [ballots name it](crate::ballot::proxy_sequence).
    pub number: u32,
    /// Who may vote under it.
    pub holder: Pseudonym,
}

/// A step that took effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct StepRecord {
    /// What the member did.
    pub change: AttendanceChange,
    /// Whether the member signed it. Otherwise it is the officer's word.
    pub is_signed: bool,
    /// Time of its block.
    pub timestamp: Timestamp,
}

impl Attendee {
    /// Returns whether the member was present, and who held their proxy, after the first steps whose times `count`.
    #[doc(hidden)]
    #[must_use]
    pub fn place_after(&self, count: impl Fn(Timestamp) -> bool) -> (bool, Option<Pseudonym>) {
        let mut is_present = false;
        let mut held_by = None;
        for step in self.steps.iter().take_while(|step| count(step.timestamp)) {
            match step.change {
                AttendanceChange::Arrive => is_present = true,
                AttendanceChange::Leave => is_present = false,
                AttendanceChange::Grant { holder } => held_by = Some(holder),
                AttendanceChange::Revoke => held_by = None,
            }
        }
        (is_present, held_by)
    }
}

impl Attendance {
    /// The members who are at the meeting.
    #[must_use]
    pub const fn present(&self) -> Headcount {
        self.present
    }

    /// The absent members whose holders are at the meeting.
    #[must_use]
    pub const fn represented(&self) -> Headcount {
        self.represented
    }

    /// One member, unless no step has named them.
    #[must_use]
    pub fn member(&self, member: &Pseudonym) -> Option<&Attendee> {
        self.members.get(member).map(Arc::as_ref)
    }

    /// Every member whom a step has named, ascending. That includes representatives.
    pub fn members(&self) -> impl Iterator<Item = (Pseudonym, &Attendee)> {
        self.members.iter().map(|(member, attendee)| (*member, attendee.as_ref()))
    }

    /// Whether a member is at the meeting.
    #[must_use]
    pub fn is_present(&self, member: &Pseudonym) -> bool {
        self.member(member).is_some_and(|attendee| attendee.is_present)
    }

    /// Whether a member is absent, and their holder is at the meeting.
    #[must_use]
    pub fn is_represented(&self, member: &Pseudonym) -> bool {
        !self.is_present(member) && self.proxy_of(member).is_some_and(|proxy| self.is_present(&proxy.holder))
    }

    /// The sequence number of a member's next step.
    #[must_use]
    pub fn next_sequence(&self, member: &Pseudonym) -> u32 {
        self.member(member).map_or(0, |attendee| attendee.steps.len() as u32) + 1
    }

    /// The member who granted a proxy, even if it has ended.
    #[must_use]
    pub fn grantor(&self, number: u32) -> Option<Pseudonym> {
        self.grantors.get(number.checked_sub(1)? as usize).copied()
    }

    /// The holder of each proxy, even if it has ended, in the order of their numbers.
    pub(super) fn holders(&self) -> Vec<Pseudonym> {
        let grants_of = |member: &Pseudonym| {
            let steps = self.member(member).into_iter().flat_map(|attendee| &attendee.steps);
            steps.filter_map(|step| if let AttendanceChange::Grant { holder } = step.change { Some(holder) } else { None })
        };
        let mut grants = BTreeMap::new();
        let next_holder = |member: Pseudonym| grants.entry(member).or_insert_with(|| grants_of(&member)).next().unwrap_or(member);
        self.grantors.iter().copied().map(next_holder).collect()
    }

    /// Whether a member is present or represented. A representative has no weight, and is no attendee even while present.
    pub(super) fn attends(&self, member: &Pseudonym) -> bool {
        self.member(member).is_some_and(|it| it.entitlement.weight > 0 && (it.is_present || self.is_represented(member)))
    }

    pub(super) fn proxy_of(&self, member: &Pseudonym) -> Option<Proxy> {
        self.member(member)?.proxy
    }

    pub(super) fn proxies_granted(&self) -> u32 {
        self.grantors.len() as u32
    }

    pub(super) fn attendees_in(&self, audience: usize) -> Headcount {
        self.audiences.get(audience).copied().unwrap_or_default()
    }

    /// Makes sure that a member is listed.
    pub(super) fn name(&mut self, member: Pseudonym, entitlement: Entitlement) {
        self.members.entry(member).or_insert_with(|| Arc::new(Attendee { entitlement, ..Attendee::default() }));
    }

    /// Applies a checked step, whose members are listed.
    pub(super) fn apply(&mut self, member: Pseudonym, step: StepRecord) {
        let mut affected = self.member(&member).map(|attendee| attendee.holds.clone()).unwrap_or_default();
        affected.push(member);
        affected.iter().for_each(|member| self.count(member, Headcount::remove_voter));
        match step.change {
            AttendanceChange::Arrive => self.edit(&member, |attendee| attendee.is_present = true),
            AttendanceChange::Leave => self.edit(&member, |attendee| attendee.is_present = false),
            AttendanceChange::Grant { holder } => self.set_holder(member, Some(holder)),
            AttendanceChange::Revoke => self.set_holder(member, None),
        }
        self.edit(&member, |attendee| attendee.steps.push(step));
        affected.iter().for_each(|member| self.count(member, Headcount::add_voter));
    }

    fn set_holder(&mut self, member: Pseudonym, holder: Option<Pseudonym>) {
        if let Some(ended) = self.proxy_of(&member) {
            self.edit(&ended.holder, |former| former.holds.retain(|other| *other != member));
        }
        if let Some(holder) = holder {
            self.grantors.push_back(member);
            self.edit(&holder, |holder| holder.holds.push(member));
        }
        let proxy = holder.map(|holder| Proxy { number: self.proxies_granted(), holder });
        self.edit(&member, |attendee| attendee.proxy = proxy);
    }

    fn edit(&mut self, member: &Pseudonym, change: impl FnOnce(&mut Attendee)) {
        if let Some(attendee) = self.members.get_mut(member) {
            change(Arc::make_mut(attendee));
        }
    }

    /// Adds a member to every headcount that they belong in, or takes them out.
    fn count(&mut self, member: &Pseudonym, change: fn(&mut Headcount, u64)) {
        let Some(attendee) = self.member(member).filter(|_| self.attends(member)) else { return };
        let (entitlement, is_present) = (attendee.entitlement, attendee.is_present);
        change(if is_present { &mut self.present } else { &mut self.represented }, entitlement.weight);
        for audience in (0..MAX_AUDIENCES).filter(|audience| entitlement.is_in(*audience)) {
            self.audiences.resize(MAX_AUDIENCES, Headcount::default());
            change(&mut self.audiences[audience], entitlement.weight);
        }
    }
}

type Stored = (Vec<(Pseudonym, Arc<Attendee>)>, Vec<Pseudonym>, Headcount, Headcount, Vec<Headcount>);

impl BorshSerialize for Attendance {
    fn serialize<W: io::Write>(&self, writer: &mut W) -> io::Result<()> {
        let Self { members, grantors, present, represented, audiences } = self.clone();
        let stored: Stored = (members.into_iter().collect(), grantors.into_iter().collect(), present, represented, audiences);
        stored.serialize(writer)
    }
}

impl BorshDeserialize for Attendance {
    fn deserialize_reader<R: io::Read>(reader: &mut R) -> io::Result<Self> {
        let (members, grantors, present, represented, audiences) = Stored::deserialize_reader(reader)?;
        Ok(Self { members: members.into_iter().collect(), grantors: grantors.into(), present, represented, audiences })
    }
}
