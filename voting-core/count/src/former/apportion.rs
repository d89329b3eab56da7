//! Gives seats to lists, and through them to people.
//!
//! Each seat goes to the list with the highest *claim*. Under highest averages, that is its votes divided by a growing divisor. Under
//! largest remainders, it is its votes less a quota for each seat that it has. This also takes back the right seats where a rounded
//! quota gives out too many.

use std::cmp::{Ordering, Reverse};

use super::slates::{Person, Slate};
use super::{FirstEdition, has_failed};
use crate::bylaws::{FurtherMethod, IfExhausted, IfTooFew, Limit, Quota};
use crate::chain::Chain;
use crate::findings::{Findings, ListResult, PassedOver, Reason, Seated, Shortfall};
use crate::sorting::SortOptions as _;
use crate::{Amount, CountMethodId, Outcome, Round, Step, Tie, TiePurpose};

/// How a list's claim to its next seat falls.
#[derive(Clone, Copy)]
enum Rule {
    /// The step from one divisor to the next.
    Divisors(u64),
    /// The quota, as a numerator and a denominator.
    Quota(u128, u128),
}

struct Allocation<'a> {
    slates: Vec<Slate<'a>>,
    rule: Rule,
    chain: Chain<'a>,
    /// Each seat in the order in which it was won: the list, and the holder if there is one.
    seats: Vec<(u16, Option<Person<'a>>)>,
    ties: Vec<Tie>,
}

impl FirstEdition<'_> {
    pub(super) fn apportion(&self, chain: Chain<'_>, findings: &mut Findings) -> Outcome {
        let slates = self.slates(findings);
        let rule = self.rule(&slates);
        let mut allocation = Allocation { slates, rule, chain, seats: Vec::new(), ties: Vec::new() };
        let needs_people = self.bylaws.lists.as_ref().is_some_and(|lists| lists.if_exhausted == IfExhausted::PassOn);
        while allocation.seats.len() < usize::from(self.contest.seats) && !chain.has_stopped() {
            let (round, open) = (allocation.seats.len(), usize::from(self.contest.seats) - allocation.seats.len());
            let next =
                allocation.next_lists(open, round, &|slate| if needs_people { slate.waiting.first().map(|_| 0) } else { Some(0) });
            if next.is_empty() {
                break;
            }
            for list in next {
                let holder = allocation.win(list, 0);
                allocation.seats.push((list, holder));
            }
        }
        let rounds = if self.contest.method.is_list_method() { allocation.rounds() } else { Vec::new() };
        if let Some(limit) = self.bylaws.limits.first().filter(|_| !allocation.seats.is_empty() && !chain.has_stopped()) {
            allocation.meet_minimum(limit, self.contest.seats, findings);
        }
        if let Rule::Quota(votes, seats) = rule {
            findings.quota = (!allocation.seats.is_empty()).then(|| cut_off(votes, seats));
        }
        self.write_up_lists(&allocation, findings);
        Outcome { rounds, ties: allocation.ties, ..self.outcome_of(findings) }
    }

    fn rule(&self, slates: &[Slate<'_>]) -> Rule {
        let votes: u128 = slates.iter().filter(|slate| slate.competes).map(|slate| u128::from(slate.votes)).sum();
        let seats = u128::from(self.contest.seats);
        match (self.bylaws.method, self.bylaws.quota) {
            (Some(FurtherMethod::LargestRemainder), Quota::Hare) => Rule::Quota(votes, seats),
            (Some(FurtherMethod::LargestRemainder), Quota::Droop) => Rule::Quota(votes / (seats + 1) + 1, 1),
            (Some(FurtherMethod::LargestRemainder), Quota::HagenbachBischoff) => {
                Rule::Quota(((2 * votes + seats + 1) / (2 * (seats + 1))).max(1), 1)
            }
            (method, _) if method.map_or(self.contest.method, FurtherMethod::carrier) == CountMethodId::SainteLague => {
                Rule::Divisors(2)
            }
            (None | Some(FurtherMethod::Dhondt | FurtherMethod::SainteLague | FurtherMethod::Ers97 | FurtherMethod::Debian), _) => {
                Rule::Divisors(1)
            }
        }
    }

    fn write_up_lists(&self, Allocation { slates, seats, .. }: &Allocation<'_>, findings: &mut Findings) {
        let seated = |slate: &Slate<'_>, person: &Person<'_>| Seated {
            who: person.who.clone(),
            seat: None,
            list: Some(slate.who.name.clone()),
        };
        findings.seated =
            seats.iter().filter_map(|(list, holder)| Some(seated(&slates[usize::from(*list)], holder.as_ref()?))).collect();
        let substitutes = if self.bylaws.substitutes == 0 { usize::MAX } else { self.bylaws.substitutes.into() };
        let averages = self.bylaws.lists.as_ref().is_some_and(|lists| lists.average);
        for (list, slate) in (0..).zip(slates) {
            let seats = seats.iter().filter(|(winner, _)| *winner == list).count() as u16;
            let average = averages.then(|| cut_off(slate.strength.0.into(), slate.strength.1.into()));
            findings.lists.push(ListResult { who: slate.who.clone(), votes: slate.votes, average, seats });
            findings
                .substitutes
                .extend(slate.waiting.iter().filter(|_| seats > 0).take(substitutes).map(|person| seated(slate, person)));
        }
    }

    /// Lists come by seats and then by votes. People come in the order in which they won, and then by votes.
    fn outcome_of(&self, findings: &Findings) -> Outcome {
        let mut outcome = self.by_sums();
        if self.contest.method.is_list_method() {
            outcome.seats = findings.lists.iter().map(|list| list.seats).collect();
            outcome.order.sort_options_by_key(|list| Reverse(outcome.seats[usize::from(*list)]));
        } else {
            let winners: Vec<u16> = findings.seated.iter().filter_map(|seated| seated.who.option).collect();
            winners.iter().for_each(|option| outcome.seats[usize::from(*option)] = 1);
            outcome.order.sort_options_by_key(|option| winners.iter().position(|winner| winner == option).unwrap_or(usize::MAX));
        }
        outcome
    }
}

impl<'a> Allocation<'a> {
    /// Returns a list's claim to its next seat, as a numerator and a denominator. Their products fit: votes are below 2^64, and seats
    /// and people at most 1,000.
    fn claim(&self, list: u16) -> (i128, i128) {
        let Slate { strength: (votes, people), won, .. } = self.slates[usize::from(list)];
        match self.rule {
            Rule::Divisors(step) => (votes.into(), i128::from(people) * i128::from(step * u64::from(won) + 1)),
            Rule::Quota(quota, scale) => (i128::from(votes) * scale as i128 - i128::from(won) * quota as i128, 1),
        }
    }

    fn compare(&self, one: u16, other: u16) -> Ordering {
        let ((a, b), (c, d)) = (self.claim(one), self.claim(other));
        (a * d).cmp(&(c * b))
    }

    /// Returns the lists with the highest claim, or as many of them as there are `places`. `next` gives the position of the person
    /// who would get a list's seat, or `None` if it cannot take one.
    fn next_lists(&mut self, places: usize, round: usize, next: &dyn Fn(&Slate<'_>) -> Option<usize>) -> Vec<u16> {
        let mut lists: Vec<u16> =
            (0..).zip(&self.slates).filter(|(_, slate)| slate.competes && next(slate).is_some()).map(|(list, _)| list).collect();
        let Some(best) = lists.iter().copied().max_by(|one, other| self.compare(*one, *other)) else { return lists };
        lists.retain(|list| self.compare(*list, best).is_eq());
        if lists.len() <= places {
            lists.sort_options_by_key(|list| Reverse(self.slates[usize::from(*list)].votes));
            return lists;
        }
        let votes: Vec<u64> = self.slates.iter().map(|slate| slate.votes).collect();
        let labels: Vec<_> =
            self.slates.iter().map(|slate| slate.labels.or_else(|| Some(slate.waiting.get(next(slate)?)?.labels))).collect();
        let tie =
            Chain { votes: &votes, labels: &labels, ..self.chain }.pick(&lists, places, TiePurpose::Election, round as u32, &[]);
        self.ties.push(tie.clone());
        tie.picked
    }

    /// Uses up a list's claim, and returns the person at this position among those who wait.
    fn win(&mut self, list: u16, position: usize) -> Option<Person<'a>> {
        let slate = &mut self.slates[usize::from(list)];
        slate.won += 1;
        (position < slate.waiting.len()).then(|| slate.waiting.remove(position))
    }

    /// Replaces the holders of the weakest seats, as section 15 of the election order for German works councils does: from their own
    /// list, or else from the list with the highest unused claim that has somebody suitable.
    fn meet_minimum(&mut self, limit: &Limit, seats: u16, findings: &mut Findings) {
        let value = limit.value.clone().unwrap_or_default();
        let counts = |person: &Person<'_>| person.labels.get(&limit.label) == Some(&value);
        let first = |slate: &Slate<'_>| slate.waiting.iter().position(counts);
        let met = self.seats.iter().filter_map(|(_, holder)| holder.as_ref()).filter(|holder| counts(holder)).count();
        let mut missing = limit.at_least.saturating_sub(limit.held_by(&value)).saturating_sub(met as u16);
        let keeps_seats = limit.if_too_few == IfTooFew::Vacant;
        let mut vacant = seats - self.seats.iter().filter(|(_, holder)| holder.is_some()).count() as u16;
        for at in (0..self.seats.len()).rev() {
            let (own, Some(holder)) = self.seats[at].clone() else { continue };
            if missing == 0 || counts(&holder) {
                continue;
            }
            let has_own = first(&self.slates[usize::from(own)]).is_some();
            let list = if has_own { Some(own) } else { self.next_lists(1, at, &first).pop() };
            match list.and_then(|list| Some((list, first(&self.slates[usize::from(list)])?))) {
                _ if self.ties.last().is_some_and(has_failed) => return self.seats[at].1 = None,
                Some((list, position)) => {
                    self.seats[at] = (list, self.win(list, position));
                    self.slates[usize::from(list)].won -= u16::from(has_own);
                    missing -= 1;
                }
                None if keeps_seats && vacant < missing => (self.seats[at].1, vacant) = (None, vacant + 1),
                None => break,
            }
            let reason = Reason::Minimum { limit: 0, value: value.clone() };
            findings.passed_over.push(PassedOver { who: holder.who.clone(), reason, caused_recount: false });
            self.slates[usize::from(own)].waiting.insert(0, holder);
        }
        if missing > 0 {
            findings.shortfalls.push(Shortfall {
                limit: 0,
                value: value.clone(),
                missing,
                leaves_vacant: keeps_seats && vacant > 0,
            });
        }
    }

    /// Returns one round for each seat under highest averages.
    fn rounds(&self) -> Vec<Round> {
        let (Rule::Divisors(step), mut won) = (self.rule, vec![0; self.slates.len()]) else { return Vec::new() };
        let round = |(option, _): &(u16, _)| {
            let (option, at) = (*option, usize::from(*option));
            let step = Step::Seat { option, votes: self.slates[at].votes, divisor: step * won[at] + 1 };
            won[at] += 1;
            let (votes, nothing) = (won.iter().copied().map(Amount::whole).collect(), Amount::default());
            Round { step, votes, exhausted: nothing, lost: nothing, quota: None, keep: Vec::new(), elected: vec![option] }
        };
        self.seats.iter().map(round).collect()
    }
}

/// Divides to two decimals, or to none if the quotient is whole.
fn cut_off(numerator: u128, denominator: u128) -> Amount {
    if numerator.is_multiple_of(denominator) {
        Amount::new(numerator / denominator, 0)
    } else {
        Amount::new(100 * numerator / denominator, 2)
    }
}
