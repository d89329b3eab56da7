//! Meets a minimum for people on lists, as section 15 of the election order for German works councils does.
//!
//! The holders of the weakest seats give way: to somebody from their own list, or else from the list with the highest unused claim that
//! has somebody suitable.

use super::allotment::{Allotment, Claim, Seat};
use super::slates::Person;
use crate::TiePurpose;
use crate::bylaws::{IfTooFew, Limit};
use crate::findings::{Findings, PassedOver, Reason, Shortfall};
use crate::sorting::SharedSort as _;

/// The one minimum that lists can have.
#[derive(Clone, Copy)]
struct Minimum<'a> {
    label: &'a str,
    value: &'a str,
}

impl Minimum<'_> {
    fn counts(self, person: &Person<'_>) -> bool {
        person.labels.get(self.label) == Some(self.value)
    }

    /// Whether the holder of a seat could have to give way.
    fn may_take(self, seat: &Seat<'_>) -> bool {
        seat.holder.as_ref().is_some_and(|holder| !self.counts(holder))
    }
}

impl<'a> Allotment<'a> {
    pub(super) fn meet_minimum(&mut self, limit: &Limit, all_seats: u16, findings: &mut Findings) {
        let minimum = Minimum { label: &limit.label, value: limit.value.as_deref().unwrap_or_default() };
        let wanted = usize::from(limit.at_least.saturating_sub(limit.held_by(minimum.value)));
        let keeps_seats = limit.if_too_few == IfTooFew::Vacant;
        let missing = wanted.saturating_sub(self.holders().filter(|holder| minimum.counts(holder)).count());
        let competing = self.slates.iter().filter(|slate| slate.competes);
        let available = competing.flat_map(|slate| &slate.waiting).filter(|person| minimum.counts(person)).count();
        let mut giving_way = missing.min(available);
        if keeps_seats {
            // After a tie that nothing broke, a seat without a holder is no sign that it will stay so.
            let vacant = if self.chain.has_stopped() { 0 } else { usize::from(all_seats) - self.holders().count() };
            giving_way += (missing - giving_way).saturating_sub(vacant);
        }
        if giving_way > 0 {
            let at_risk = self.groups_at_risk(minimum, giving_way);
            match self.weakest_seats(minimum, giving_way, &at_risk) {
                Some(weakest) => self.replace(&weakest, minimum, findings),
                None => self.remove(at_risk.concat().into_iter().filter(|at| minimum.may_take(&self.seats[*at])).collect()),
            }
        }
        let missing = wanted.saturating_sub(self.holders().filter(|holder| minimum.counts(holder)).count());
        if missing > 0 && !self.chain.has_stopped() {
            let leaves_vacant = keeps_seats && self.holders().count() < usize::from(all_seats);
            findings.shortfalls.push(Shortfall {
                limit: 0,
                value: minimum.value.to_owned(),
                missing: missing as u16,
                leaves_vacant,
            });
        }
    }

    fn holders(&self) -> impl Iterator<Item = &Person<'a>> {
        self.seats.iter().filter_map(|seat| seat.holder.as_ref())
    }

    /// Groups the indexes of each list's seats by equal holders. Returns the groups in which somebody could be among the `number` who
    /// give way, in whatever order equal holders are put.
    fn groups_at_risk(&self, minimum: Minimum<'_>, number: usize) -> Vec<Vec<usize>> {
        let holder = |at: &usize| self.seats[*at].holder.as_ref();
        let are_equal = |one: &usize, next: &usize| holder(one).zip(holder(next)).is_some_and(|(one, next)| one.is_tied_with(next));
        let mut groups: Vec<Vec<usize>> = Vec::new();
        let mut best_claims: Vec<Claim> = Vec::new();
        for list in (0..).take(self.slates.len()) {
            let own: Vec<usize> = (0..self.seats.len()).filter(|at| self.seats[*at].list == list).collect();
            for equal in own.chunk_by(are_equal) {
                let others = equal.iter().filter(|at| minimum.may_take(&self.seats[**at])).count();
                best_claims.extend(equal[..others].iter().map(|at| self.seats[*at].claim));
                groups.push(equal.to_vec());
            }
        }
        best_claims.shared_sort_by(|one, other| one.compare(*other));
        if let Some(line) = best_claims.get(number - 1) {
            groups.retain(|group| group.iter().any(|at| self.seats[*at].claim.compare(*line).is_le()));
        }
        groups
    }

    /// Returns the indexes of the seats whose holders give way, the weakest first, or `None` if a tie leaves that open.
    fn weakest_seats(&mut self, minimum: Minimum<'_>, number: usize, at_risk: &[Vec<usize>]) -> Option<Vec<usize>> {
        if number < self.seats.iter().filter(|seat| minimum.may_take(seat)).count() {
            for group in at_risk {
                self.order_holders(group, minimum);
            }
        }
        if self.chain.has_stopped() {
            return None;
        }
        let at_stake: Vec<(usize, Seat<'a>)> =
            self.seats.iter().cloned().enumerate().rev().filter(|(_, seat)| minimum.may_take(seat)).collect();
        let mut weakest = Vec::new();
        for equal in at_stake.chunk_by(|(_, one), (_, next)| one.claim.compare(next.claim).is_eq()) {
            let open = number - weakest.len();
            if equal.len() <= open {
                weakest.extend(equal.iter().map(|(at, _)| *at));
                continue;
            }
            if open > 0 {
                let tied: Vec<_> =
                    equal.iter().map(|(_, seat)| (seat.list, seat.holder.as_ref().map(|holder| holder.labels))).collect();
                let picked = self.pick_lists(&tied, open, TiePurpose::Exclusion, equal[0].0);
                weakest.extend(equal.iter().filter(|(_, seat)| picked.contains(&seat.list)).map(|(at, _)| *at));
            }
            break;
        }
        (!self.chain.has_stopped()).then_some(weakest)
    }

    /// Lets the chain say who has the stronger seat, where people on one list have equal votes and one of them could have to give way.
    fn order_holders(&mut self, group: &[usize], minimum: Minimum<'_>) {
        let mut left: Vec<Person<'a>> = group.iter().filter_map(|at| self.seats[*at].holder.clone()).collect();
        let mut ordered = Vec::new();
        while !left.iter().all(|person| minimum.counts(person)) {
            let Some(first) = self.first_of(&left, 1).pop() else { break };
            left.retain(|person| person.contender != first.contender);
            ordered.push(first);
        }
        ordered.append(&mut left);
        for (at, holder) in group.iter().zip(ordered) {
            self.seats[*at].holder = Some(holder);
        }
    }

    /// A seat that nobody suitable can take is vacant, and no list's.
    fn replace(&mut self, weakest: &[usize], minimum: Minimum<'_>, findings: &mut Findings) {
        let mut suitable = self.waiting(|person| minimum.counts(person));
        let mut places = Vec::new();
        let mut seats = Vec::new();
        let mut lost = Vec::new();
        for &at in weakest {
            let own = &mut suitable[usize::from(self.seats[at].list)];
            if own.is_empty() {
                lost.push(at);
            } else {
                own.remove(0);
                places.push(at);
                seats.push(Seat { holder: None, ..self.seats[at].clone() });
            }
        }
        seats.extend(self.allot(lost.len(), Some(&suitable)));
        places.append(&mut lost);
        self.fill(&mut seats, |person| minimum.counts(person));
        for &at in weakest {
            let Some(holder) = self.seats[at].holder.take() else { continue };
            let reason = Reason::Minimum { limit: 0, value: minimum.value.to_owned() };
            findings.passed_over.push(PassedOver { who: holder.who.clone(), reason, caused_recount: false });
            self.slates[usize::from(self.seats[at].list)].waiting.insert(0, holder);
        }
        let vacant = places.split_off(seats.len());
        for (at, seat) in places.into_iter().zip(seats) {
            self.seats[at] = seat;
        }
        self.remove(vacant);
    }

    fn remove(&mut self, mut seats: Vec<usize>) {
        seats.shared_sort_by(Ord::cmp);
        for at in seats.into_iter().rev() {
            self.seats.remove(at);
        }
    }
}
