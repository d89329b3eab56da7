//! Walks down the method's order, and gives each seat to the next whom the limits allow.

use std::collections::BTreeSet;

use super::field::Field;
use super::room::Room;
use super::standings::{Level, Standings};
use super::{Pipeline, Sheet};
use crate::bylaws::StvLimits;
use crate::chain::Chain;
use crate::findings::{PassedOver, Reason};
use crate::sorting::set_of;
use crate::working::EarlierCount;
use crate::{Role, Tie};

/// The most times that ballots are counted again because of limits. Any seats that are open after that go to those who move up.
const MAX_RECOUNTS: usize = 10;

/// The seats of one question, as they are given out.
pub(super) struct Walk<'a> {
    pub(super) pipeline: &'a Pipeline<'a>,
    pub(super) chain: Chain<'a>,
    /// The first count, and each recount.
    pub(super) counts: Vec<Standings>,
    /// Those who have a seat, by the level that they came from, and the index of its count.
    pub(super) seated: Vec<(Level, usize)>,
    pub(super) ties: Vec<Tie>,
    room: Room<'a>,
    /// Those who may still get a seat.
    pool: BTreeSet<u16>,
    /// How many more may be seated without being needed for a minimum. A count by transfers can end with seats that nobody has won.
    unclaimed: u16,
    passed: Vec<PassedOver>,
}

impl Pipeline<'_> {
    pub(super) fn elect(&self, chain: Chain<'_>, sheet: &mut Sheet) {
        let question = self.question;
        if sheet.findings.missed_quorum().is_some() {
            sheet.outcome = question.by_sums();
            return;
        }
        let labels = question.labels();
        let chain = Chain { votes: &question.figures.sums, labels: &labels, ..chain };
        let first = self.standings(&self.leave_out(sheet), chain);
        let field = self.field(&first, chain);
        let mut walk = Walk::new(self, chain, first, &field);
        walk.give_out_seats(&field);
        sheet.is_undecided = chain.has_stopped();
        walk.note_limits(&field, sheet);
        sheet.findings.seated = walk.name_seats();
        if !sheet.is_undecided {
            sheet.findings.substitutes = walk.substitutes(&field);
        }
        walk.write_up(&field, sheet);
    }

    /// Returns those who have missed a condition or hold another office.
    fn leave_out(&self, sheet: &mut Sheet) -> Vec<u16> {
        let passed_over = &mut sheet.findings.passed_over;
        let mut out = set_of(passed_over.iter().filter_map(|passed| passed.who.option));
        if self.question.bylaws.one_office {
            for option in self.question.standing().filter(|option| self.role(*option) == Role::Person) {
                if let Some(barred) = self.question.other_office(&self.question.who(option))
                    && out.insert(option)
                {
                    passed_over.push(barred);
                }
            }
        }
        out.into_iter().collect()
    }
}

impl<'a> Walk<'a> {
    fn new(pipeline: &'a Pipeline<'a>, chain: Chain<'a>, first: Standings, field: &Field) -> Self {
        let question = pipeline.question;
        let unwanted = field.unwanted_seats();
        let winners = field.winners.iter().map(|level| level.options.len() as u16).sum();
        Self {
            pipeline,
            chain,
            counts: vec![first],
            seated: Vec::new(),
            ties: field.tie.iter().cloned().collect(),
            room: Room::new(question.bylaws, chain.labels, &field.pool, question.contest.seats - unwanted, unwanted),
            pool: set_of(field.pool.iter().copied()),
            unclaimed: if question.contest.method.transfers_votes() { winners } else { question.contest.seats },
            passed: Vec::new(),
        }
    }

    fn give_out_seats(&mut self, field: &Field) {
        let had_stopped = self.chain.has_stopped();
        let mut recount = None;
        loop {
            let field = recount.as_ref().unwrap_or(field);
            let passed_before = self.passed.len();
            let is_whole = field.winners.iter().all(|level| self.visit(level));
            if !is_whole || self.chain.has_stopped() {
                break;
            }
            if self.passed.len() == passed_before || !self.count_again() {
                self.move_up(&field.others);
                break;
            }
            for passed in &mut self.passed[passed_before..] {
                passed.caused_recount = true;
            }
            recount = Some(self.pipeline.elected_by_transfers(self.last_count()));
        }
        // A minimum may yet cost one of these their seat: "None of these" can take seats that it counts on, and the last seats of a
        // count by transfers can go to somebody who has no vote, but meets it.
        let question = self.pipeline.question;
        let may_be_rejected = self.pipeline.roles.contains(&Role::NoneOfThese);
        let pool_may_grow = question.contest.method.transfers_votes() && field.pool.len() < question.standing().count();
        if had_stopped && (may_be_rejected || pool_may_grow) && !self.room.shortfalls(false).is_empty() {
            self.seated.clear();
        }
    }

    fn move_up(&mut self, levels: &[Level]) {
        if !levels.iter().all(|level| self.visit(level)) {
            return;
        }
        // The seats that the method left empty go only to those whom a minimum needs, one at a time.
        for level in levels {
            while self.room.open > 0 && !self.chain.has_stopped() {
                let is_needed = |option: &u16| self.pool.contains(option) && self.room.wants(*option);
                let options: Vec<u16> = level.options.iter().copied().filter(is_needed).collect();
                if options.is_empty() {
                    break;
                }
                self.unclaimed = 1;
                self.visit(&Level { options, round: level.round });
            }
        }
    }

    fn open(&self) -> usize {
        self.room.open.min(self.unclaimed).into()
    }

    fn last_count(&self) -> &Standings {
        &self.counts[self.counts.len() - 1]
    }

    /// Counts again without all who can no longer win, if the rules ask for that and it can fill a seat. The seated keep their seats.
    fn count_again(&mut self) -> bool {
        let question = self.pipeline.question;
        if question.bylaws.stv_limits != Some(StvLimits::Recount) || self.room.open == 0 || self.counts.len() > MAX_RECOUNTS {
            return false;
        }
        let hopeful: Vec<u16> = self.pool.iter().copied().filter(|option| self.room.obstacle(*option).is_none()).collect();
        if hopeful.is_empty() {
            return false;
        }
        let seated: Vec<u16> = self.seated_options().collect();
        let stays =
            |option: &u16| hopeful.contains(option) || seated.contains(option) || self.pipeline.role(*option) == Role::NoneOfThese;
        let out: Vec<u16> = question.standing().filter(|option| !stays(option)).collect();
        self.counts.push(self.pipeline.standings(&out, self.chain));
        true
    }

    pub(super) fn seated_options(&self) -> impl Iterator<Item = u16> {
        self.seated.iter().flat_map(|(level, _)| level.options.iter().copied())
    }

    /// Seats as many of a level as the limits and the seats allow. Returns `false` if a tie among them is left unbroken.
    ///
    /// *None of these* is their rival if it is in their level. A seat for which the chain picks it stays vacant.
    fn visit(&mut self, level: &Level) -> bool {
        let mut left: Vec<u16> = level.options.iter().copied().filter(|option| self.pool.contains(option)).collect();
        let transfers_votes = self.pipeline.question.contest.method.transfers_votes();
        let mut rivals = if transfers_votes { Vec::new() } else { self.pipeline.rejecting_in(&level.options) };
        let mut seated = Vec::new();
        let mut is_whole = true;
        while is_whole && self.open() > 0 && !left.is_empty() {
            left.retain(|option| self.admit(*option));
            let mut tied = left.clone();
            if !left.is_empty() && left.len() + rivals.len() > self.open() && self.room.can_spare_a_seat() {
                tied.extend(&rivals);
            }
            let next = if tied.len() <= self.open() && self.room.holds(&left) {
                tied
            } else {
                let places = if self.room.may_choose_among(&left) { 1 } else { self.open() };
                let picked = self.pick(self.counts.len() - 1, &tied, places, level.round);
                is_whole = picked.len() == places;
                picked
            };
            for option in next {
                if rivals.contains(&option) {
                    rivals.retain(|rival| *rival != option);
                    self.room.leave_a_seat_vacant();
                    continue;
                }
                self.pool.remove(&option);
                self.room.seat(option);
                self.unclaimed -= 1;
                seated.push(option);
            }
            left.retain(|option| self.pool.contains(option));
        }
        self.seated.push((Level { options: seated, round: level.round }, self.counts.len() - 1));
        is_whole
    }

    /// Passes an option over unless the limits let it have a seat.
    fn admit(&mut self, option: u16) -> bool {
        let Some(reason) = self.room.obstacle(option) else { return true };
        self.pool.remove(&option);
        self.room.forget(option);
        self.passed.push(PassedOver { who: self.pipeline.question.who(option), reason, caused_recount: false });
        false
    }

    /// Returns those whom the chain picks from a level of the count with this index. It picks nobody once it has stopped.
    pub(super) fn pick(&mut self, count: usize, tied: &[u16], places: usize, round: u32) -> Vec<u16> {
        if self.chain.has_stopped() {
            return Vec::new();
        }
        let tie = self.counts[count].break_tie(self.chain, tied, places, round);
        self.ties.push(tie.clone());
        tie.picked
    }

    /// Notes whom the limits have kept from a seat, and which minimums are missed.
    fn note_limits(&mut self, field: &Field, sheet: &mut Sheet) {
        let question = self.pipeline.question;
        let has_freed_a_seat = self.room.open > 0 && !self.passed.is_empty();
        sheet.findings.passed_over.append(&mut self.passed);
        if sheet.is_undecided {
            return;
        }
        let shortfalls = self.room.shortfalls(self.seated_options().count() < usize::from(question.contest.seats));
        if let Some(short) = shortfalls.iter().find(|shortfall| shortfall.leaves_vacant) {
            for option in field.winners.iter().flat_map(|level| &level.options).filter(|option| self.pool.contains(option)) {
                let reason = Reason::Minimum { limit: short.limit, value: short.value.clone() };
                sheet.findings.passed_over.push(PassedOver { who: question.who(*option), reason, caused_recount: false });
            }
        }
        sheet.findings.shortfalls = shortfalls;
        sheet.working.rejected =
            field.rejected.iter().copied().filter(|option| has_freed_a_seat || self.room.wants(*option)).collect();
    }

    fn write_up(mut self, field: &Field, sheet: &mut Sheet) {
        let question = self.pipeline.question;
        let last = self.counts.len() - 1;
        let kept = self.seated.iter().filter(|(_, count)| *count < last);
        sheet.working.kept = kept.flat_map(|(level, _)| level.options.iter().copied()).collect();
        let Standings { mut outcome, left_out, .. } = self.counts.swap_remove(last);
        sheet.working.left_out = left_out;
        for Standings { left_out, outcome, .. } in self.counts {
            sheet.working.earlier.push(EarlierCount { left_out, outcome });
        }
        outcome.ties.append(&mut self.ties);
        outcome.seats.fill(0);
        let mut order: Vec<u16> = sheet.findings.seated.iter().filter_map(|seated| seated.who.option).collect();
        for &option in &order {
            outcome.seats[usize::from(option)] = 1;
        }
        for &(option, seats) in &field.unwanted {
            if self.pipeline.confirm(option, &mut sheet.findings) {
                outcome.seats[usize::from(option)] = seats;
                order.push(option);
            }
        }
        order.extend(sheet.findings.substitutes.iter().filter_map(|substitute| substitute.who.option));
        order.extend(outcome.order.iter().copied().chain(question.standing()));
        let mut seen = BTreeSet::new();
        order.retain(|option| seen.insert(*option));
        outcome.order = order;
        sheet.outcome = outcome;
    }
}
