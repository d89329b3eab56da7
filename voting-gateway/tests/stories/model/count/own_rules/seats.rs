//! Gives seats to candidates, best first. Whether the limits leave room for somebody is settled by trying every possible board.

use std::cmp::Reverse;

use voting_count::bylaws::{IfTooFew, NamedSeats, TieStep};
use voting_count::findings::{BrokenTie, Findings, Seated};
use voting_count::{Count, CountMethodId, Rules, TiePurpose};

use super::{Effects, Filled, Race, owned};
use crate::story::own_rules::{FIRST_SEAT, OTHER_SEATS, OwnRules, is_from_the_south};
use crate::story::{Name, REOPEN};

/// What the method alone says.
struct Finish {
    /// Those who are equal, best first. Within a level, the first would win a tie.
    levels: Vec<Vec<Name>>,
    /// Whether "re-open nominations" has beaten enough candidates for a seat.
    reopens: bool,
}

/// What the limits demand of the winners.
struct Board<'a> {
    own: &'a OwnRules,
    /// Those who could win.
    pool: Vec<Name>,
    seats: usize,
    needs_south: bool,
}

impl Race<'_> {
    pub(super) fn elect(&self) -> Option<Filled> {
        let (question, own) = (self.contest.question, &self.contest.question.own);
        let out: Vec<Name> =
            self.contest.standing().filter(|name| self.failed.contains(name) || self.barred.contains(name)).collect();
        let Finish { mut levels, reopens } = if question.is_ranked() { self.by_ranks(&out)? } else { self.by_sums() };
        levels.iter_mut().for_each(|level| level.retain(|name| !out.contains(name)));
        let last = levels.iter().position(|level| level.contains(&REOPEN));
        levels.truncate(last.map_or(usize::MAX, |place| place + 1));
        let board = Board::new(own, levels.concat(), question.seats.into());
        let (mut seated, mut substitutes, mut passed_over, mut reopened) = (Vec::<Name>::new(), Vec::<Name>::new(), out, 0);
        'count: for mut left in levels {
            while seated.len() < board.seats || substitutes.len() < usize::from(own.substitutes) {
                let open = board.seats - seated.len();
                let fits = |more: &[Name]| board.can_have(&[seated.as_slice(), more].concat());
                let (kept, unfit): (Vec<Name>, Vec<Name>) =
                    left.iter().copied().partition(|name| open == 0 || *name == REOPEN || fits(&[*name]));
                passed_over.extend(unfit);
                let Some((&next, others)) = kept.split_first() else { break };
                let has_first_seat = own.has_named_seats && own.sitting.is_empty() && seated.is_empty();
                let have_like_seats = kept.len() <= open && !has_first_seat && !kept.contains(&REOPEN) && fits(&kept);
                if question.ties_fail && !others.is_empty() && !have_like_seats {
                    break 'count;
                }
                if next == REOPEN {
                    reopened = if reopens { open as u16 } else { 0 };
                    break 'count;
                }
                if open > 0 {
                    seated.push(next);
                } else {
                    substitutes.push(next);
                }
                left = others.to_vec();
            }
        }
        let seats = seated.iter().map(|name| (*name, 1)).chain((reopened > 0).then_some((REOPEN, reopened))).collect();
        let with_seat = |(place, name): (usize, Name)| {
            let seat = if place == 0 && own.sitting.is_empty() { FIRST_SEAT } else { OTHER_SEATS };
            (name.to_owned(), own.has_named_seats.then(|| seat.to_owned()))
        };
        let seated = seated.into_iter().enumerate().map(with_seat).collect();
        Some((seats, Effects { seated, substitutes: owned(substitutes), passed_over: owned(passed_over) }))
    }

    fn by_sums(&self) -> Finish {
        let (sums, mut order) = (self.contest.sums(&self.answers), self.by_precedence());
        order.retain(|name| sums[*name] > 0);
        order.sort_by_key(|name| Reverse(sums[*name]));
        let levels = order.chunk_by(|one, next| sums[*one] == sums[*next]).map(<[Name]>::to_vec).collect();
        let ahead = sums.values().filter(|votes| Some(*votes) > sums.get(REOPEN)).count();
        Finish { levels, reopens: ahead < usize::from(self.contest.question.seats) }
    }

    /// Takes the order from a count without conditions or limits, in which every loser is a substitute.
    fn by_ranks(&self, out: &[Name]) -> Option<Finish> {
        let question = self.contest.question;
        if self.contest.standing().all(|name| out.contains(&name)) {
            return Some(Finish { levels: Vec::new(), reopens: false });
        }
        let (count, has_limits) = (self.count_rankings(out)?, question.own.has_limits());
        let Findings { seated, substitutes, ties, .. } = count.findings.as_ref()?;
        let reopen = question.options.iter().position(|name| *name == REOPEN).map(|place| place as u16);
        let reopens = reopen.is_some_and(|reopen| count.won(reopen) > 0);
        let is_for_seat = |tie: &&BrokenTie| tie.purpose == TiePurpose::Election;
        // In these cases, the order does not show who was level, or who was behind the place where it ends.
        let hides_a_level = |tie: &BrokenTie| {
            question.method == CountMethodId::RankedPairs || reopen.is_some_and(|reopen| tie.between.contains(&reopen))
        };
        let has_failed = ties.iter().any(|tie| tie.ended_by == TieStep::Fail);
        let has_other_lot = self.contest.lot.is_none() && ties.iter().any(|tie| tie.ended_by == TieStep::Lot);
        if has_other_lot || (has_failed && (has_limits || reopens)) || (has_limits && ties.iter().any(hides_a_level)) {
            return None;
        }
        let index = |placed: &Seated| placed.who.option;
        let order: Vec<u16> = seated.iter().chain(substitutes).filter_map(index).chain(reopen.filter(|_| reopens)).collect();
        let were_tied = |one: &u16, next: &u16| {
            has_limits && ties.iter().filter(is_for_seat).any(|tie| tie.between.contains(one) && tie.between.contains(next))
        };
        let names = |level: &[u16]| -> Vec<Name> { level.iter().map(|index| question.options[usize::from(*index)]).collect() };
        Some(Finish { levels: order.chunk_by(were_tied).map(names).collect(), reopens })
    }

    /// Returns `None` if a run-off has left too little of the rules for a count.
    fn count_rankings(&self, out: &[Name]) -> Option<Count> {
        let (question, mut decisions) = (self.contest.question, Vec::new());
        let mut bylaws = question.bylaws();
        (bylaws.conditions, bylaws.limits, bylaws.stv_limits, bylaws.one_office) = (Vec::new(), Vec::new(), None, false);
        (bylaws.substitutes, bylaws.allows_vacancies) = (question.options.len() as u16, true);
        if question.own.has_limits() {
            // With a name for each seat, all who are level are recorded as tied.
            bylaws.named_seats = (0..question.seats).map(|seat| NamedSeats::new(seat.to_string(), 1)).collect();
        }
        let withdrawn = owned(self.contest.withdrawn.iter().chain(out).copied());
        let (ballots, rules) = (self.contest.ballot_box(&self.answers), Rules { withdrawn, ..self.contest.rules() });
        // No tie is decided twice, and a few options have only a few.
        loop {
            let count = ballots.count_under(&rules, &bylaws, &decisions).ok()?;
            let Some(tie) = count.findings.as_ref().and_then(|findings| findings.open_tie.clone()) else { return Some(count) };
            decisions.push(tie.decide(tie.among.iter().rev().take(tie.places.into()).copied().collect(), "The model"));
        }
    }
}

impl<'a> Board<'a> {
    /// A minimum that nobody can meet lapses, or takes a seat with it.
    fn new(own: &'a OwnRules, pool: Vec<Name>, seats: usize) -> Self {
        let board = Self { own, pool, seats, needs_south: own.minimum.is_some() };
        if board.can_have(&[]) {
            return board;
        }
        Self { seats: seats - usize::from(own.minimum == Some(IfTooFew::Vacant)), needs_south: false, ..board }
    }

    /// Whether some board that meets the limits has all these.
    fn can_have(&self, names: &[Name]) -> bool {
        (0..1_usize << self.pool.len()).any(|bits| {
            let is_on_it = |(place, _): &(usize, Name)| (bits >> place) & 1 == 1;
            let board: Vec<Name> = self.pool.iter().copied().enumerate().filter(is_on_it).map(|(_, name)| name).collect();
            board.len() <= self.seats && names.iter().all(|name| board.contains(name)) && self.meets_limits(&board)
        })
    }

    fn meets_limits(&self, winners: &[Name]) -> bool {
        let all = [self.own.sitting.as_slice(), winners].concat();
        let has_too_many = winners.iter().any(|&name| self.own.keep_apart(name, &all));
        !has_too_many && (!self.needs_south || all.iter().any(|&name| is_from_the_south(name)))
    }
}
