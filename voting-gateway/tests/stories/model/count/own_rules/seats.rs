//! Gives seats to candidates, best first. Whether the limits leave room for somebody is settled by trying every possible board.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use voting_count::bylaws::{IfTooFew, NamedSeats, TieStep};
use voting_count::findings::{BrokenTie, Findings, Seated};
use voting_count::{Count, CountMethodId, Rules, TiePurpose};

use super::{Effects, Filled, Race, owned};
use crate::story::own_rules::{DEFAULT, OwnRules, is_from_the_south};
use crate::story::{Name, Question, REOPEN};

/// What the method alone says.
#[derive(Default)]
struct Finish {
    /// Those who can have a seat. Equal ones are together, the best first. Within a level, the first would win a tie.
    levels: Vec<Vec<Name>>,
    /// How many of them win without limits.
    winners: usize,
    /// The seats that "re-open nominations" wins without limits.
    reopened: u16,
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
        let question = self.contest.question;
        if question.is_ranked() {
            return self.by_ranks(&self.out());
        }
        let mut filled = self.fill_by_sums(self.by_precedence());
        if question.ties_fail {
            // Only those have a seat who have one however the ties end.
            for precedence in orders(&self.by_precedence()) {
                let other = self.fill_by_sums(precedence);
                filled.1 = filled.1.filter(|effects| Some(effects) == other.1.as_ref() && filled.0 == other.0);
                filled.0.iter_mut().for_each(|(name, seats)| *seats = other.0.get(name).map_or(0, |other| *other.min(seats)));
                filled.0.retain(|_, seats| *seats > 0);
            }
        }
        Some(filled)
    }

    /// Those who stand, but cannot win whatever the method says.
    pub(super) fn out(&self) -> Vec<Name> {
        self.contest.standing().filter(|name| self.failed.contains(name) || self.barred.contains(name)).collect()
    }

    /// `precedence` has the options as they would win a tie.
    pub(super) fn fill_by_sums(&self, precedence: Vec<Name>) -> Filled {
        let out = self.out();
        self.fill(&self.by_sums(precedence, &out), &out)
    }

    fn fill(&self, Finish { levels, winners, reopened }: &Finish, out: &[Name]) -> Filled {
        let (question, own) = (self.contest.question, &self.contest.question.own);
        let all = levels.concat();
        let board = Board::new(own, all.clone(), (question.seats - reopened).into(), *reopened > 0);
        let allowance = if question.method.transfers_votes() { *winners } else { board.seats };
        let (mut seated, mut passed_over) = (Vec::<Name>::new(), out.to_vec());
        for mut left in levels.iter().cloned() {
            while seated.len() < board.seats.min(allowance) && !left.is_empty() {
                let fits = |name: &Name| board.can_have(&[seated.as_slice(), &[*name]].concat());
                passed_over.extend(left.iter().filter(|name| !fits(name)));
                left.retain(fits);
                if !left.is_empty() {
                    seated.push(left.remove(0));
                }
            }
        }
        let has_south = |seated: &[Name]| own.sitting.iter().chain(seated).any(|&name| is_from_the_south(name));
        if board.needs_south && !has_south(&seated) {
            seated.extend(
                all.iter().find(|&&name| is_from_the_south(name) && board.can_have(&[seated.as_slice(), &[name]].concat())),
            );
        }
        if own.minimum == Some(IfTooFew::Vacant) && !has_south(&seated) && seated.len() < question.seats.into() {
            let mut ahead = 0;
            for level in levels {
                ahead += level.len();
                passed_over.extend(level.iter().filter(|name| ahead <= *winners && !seated.contains(name)));
            }
        }
        let substitutes =
            all.iter().copied().filter(|name| !seated.contains(name) && *name != DEFAULT).take(own.substitutes.into());
        let substitutes = owned(substitutes);
        let mut seats: BTreeMap<Name, u16> = seated.iter().map(|name| (*name, 1)).collect();
        match reopened {
            0 => {}
            _ if self.may_reopen => _ = seats.insert(REOPEN, *reopened),
            _ => passed_over.push(REOPEN),
        }
        let with_seat =
            |(place, name): (usize, Name)| (name.to_owned(), own.has_named_seats.then(|| own.seat_name(place).to_owned()));
        let seated = seated.into_iter().enumerate().map(with_seat).collect();
        (seats, Some(Effects { seated, substitutes, passed_over: owned(passed_over) }))
    }

    /// `order` has the options as they would win a tie.
    fn by_sums(&self, mut order: Vec<Name>, out: &[Name]) -> Finish {
        let sums = self.contest.sums(&self.answers);
        let seats = usize::from(self.contest.question.seats);
        order.retain(|name| sums[*name] > 0 && !out.contains(name) && Some(&sums[*name]) >= sums.get(REOPEN));
        order.sort_by_key(|name| Reverse(sums[*name]));
        let mut levels: Vec<Vec<Name>> = order.chunk_by(|one, next| sums[*one] == sums[*next]).map(<[Name]>::to_vec).collect();
        // Whether "re-open nominations" wins is settled before any limit applies.
        let beyond = order.len().saturating_sub(seats);
        if let Some(last) = levels.last_mut().filter(|last| last.contains(&REOPEN) && last.len() > beyond) {
            let losers = last.split_off(last.len() - beyond);
            levels.push(losers);
        }
        levels.iter_mut().for_each(|level| level.retain(|name| *name != REOPEN));
        let winners = order.iter().take(seats).filter(|name| **name != REOPEN).count();
        let reopened = if order.iter().take(seats).any(|name| *name == REOPEN) { seats - winners } else { 0 };
        Finish { levels, winners, reopened: reopened as u16 }
    }

    fn by_ranks(&self, out: &[Name]) -> Option<Filled> {
        let Some((finish, has_failed)) = self.finish_by_ranks(out) else {
            return self.is_nobody_sure_to_win().then(|| (BTreeMap::new(), None));
        };
        let (seats, effects) = self.fill(&finish, out);
        let has_passed_over = effects.as_ref().is_some_and(|effects| effects.passed_over.len() > out.len());
        if self.contest.question.own.recounts && has_passed_over {
            return Some((self.fill(&self.recounted(finish)?, out).0, None));
        }
        Some((seats, effects.filter(|_| !has_failed)))
    }

    /// Keeps the winners whom the limits allow, and counts again without all who can no longer win. Returns the order that results,
    /// unless a tie between winners is in the way.
    fn recounted(&self, first: Finish) -> Option<Finish> {
        let question = self.contest.question;
        let pool = first.levels.concat();
        let board = Board::new(&question.own, pool.clone(), (question.seats - first.reopened).into(), first.reopened > 0);
        let (winners, reopened) = (first.winners, first.reopened);
        let mut seated: Vec<Name> = Vec::new();
        let mut count = first;
        loop {
            if count.levels.iter().any(|level| level.len() > 1) {
                return None;
            }
            let order = count.levels.concat();
            let mut has_passed_over = false;
            for name in order.iter().take(count.winners).filter(|name| pool.contains(name)) {
                if !seated.contains(name) && seated.len() < board.seats.min(winners) {
                    let fits = board.can_have(&[seated.as_slice(), &[*name]].concat());
                    seated.extend(fits.then_some(*name));
                    has_passed_over |= !fits;
                }
            }
            let can_win = |name: &Name| pool.contains(name) && board.can_have(&[seated.as_slice(), &[*name]].concat());
            let has_hopefuls = pool.iter().any(|name| !seated.contains(name) && can_win(name));
            if !has_passed_over || seated.len() == board.seats || !has_hopefuls {
                let mut all = seated.clone();
                for name in order.iter().filter(|name| pool.contains(name)).chain(&pool) {
                    if !all.contains(name) {
                        all.push(name);
                    }
                }
                return Some(Finish { levels: all.into_iter().map(|name| vec![name]).collect(), winners, reopened });
            }
            let out: Vec<Name> = self.contest.standing().filter(|name| *name != REOPEN && !can_win(name)).collect();
            count = self.finish_by_ranks(&out)?.0;
        }
    }

    /// Takes the order from a count without conditions or limits, in which every loser is a substitute. Returns it with whether a tie
    /// has failed.
    fn finish_by_ranks(&self, out: &[Name]) -> Option<(Finish, bool)> {
        let question = self.contest.question;
        if self.contest.standing().all(|name| out.contains(&name)) {
            return Some((Finish::default(), false));
        }
        let (count, has_limits) = (self.count_rankings(out)?, question.own.has_limits());
        let Findings { seated, substitutes, ties, .. } = count.findings.as_ref()?;
        let reopen = question.options.iter().position(|name| *name == REOPEN).map(|place| place as u16);
        let reopened = reopen.map_or(0, |reopen| count.won(reopen));
        let default = question.options.iter().position(|name| *name == DEFAULT).map(|place| place as u16);
        let is_for_seat = |tie: &&BrokenTie| tie.purpose == TiePurpose::Election;
        // In these cases, the order does not show who was level, or who was behind the place where it ends.
        let hides_a_level = |tie: &BrokenTie| {
            question.method == CountMethodId::RankedPairs || [reopen, default].iter().flatten().any(|it| tie.between.contains(it))
        };
        let has_failed = ties.iter().any(|tie| tie.ended_by == TieStep::Fail);
        let has_other_lot = self.contest.lot.is_none() && ties.iter().any(|tie| tie.ended_by == TieStep::Lot);
        if has_other_lot || (has_failed && has_limits) || (has_limits && ties.iter().any(hides_a_level)) {
            return None;
        }
        let index = |placed: &Seated| placed.who.option;
        // The default option can win, but it neither moves up nor is a substitute.
        let losers = substitutes.iter().filter_map(index).filter(|option| Some(*option) != default);
        let order: Vec<u16> = seated.iter().filter_map(index).chain(losers).collect();
        let were_tied = |one: &u16, next: &u16| {
            has_limits && ties.iter().filter(is_for_seat).any(|tie| tie.between.contains(one) && tie.between.contains(next))
        };
        let names = |level: &[u16]| -> Vec<Name> { level.iter().map(|index| question.options[usize::from(*index)]).collect() };
        let finish = Finish { levels: order.chunk_by(were_tied).map(names).collect(), winners: seated.len(), reopened };
        Some((finish, has_failed))
    }

    /// Returns `None` if a run-off has left too little of the rules for a count.
    fn count_rankings(&self, out: &[Name]) -> Option<Count> {
        let (question, mut decisions) = (self.contest.question, Vec::new());
        let mut bylaws = question.bylaws();
        (bylaws.conditions, bylaws.limits, bylaws.stv_limits, bylaws.one_office) = (Vec::new(), Vec::new(), None, false);
        (bylaws.substitutes, bylaws.allows_vacancies) = (question.options.len() as u16, true);
        bylaws.default_option = None;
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
    /// A minimum that nobody can meet lapses, or takes a seat with it unless one is vacant anyway.
    fn new(own: &'a OwnRules, pool: Vec<Name>, seats: usize, has_vacancy: bool) -> Self {
        let board = Self { own, pool, seats, needs_south: own.minimum.is_some() };
        if board.can_have(&[]) {
            return board;
        }
        Self { seats: seats - usize::from(own.minimum == Some(IfTooFew::Vacant) && !has_vacancy), needs_south: false, ..board }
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

/// Whether the limits let all of these have a seat, if the others in the `pool` could have one too.
pub(crate) fn can_all_sit(question: &Question, pool: &[Name], names: &[Name]) -> bool {
    Board::new(&question.own, pool.to_vec(), question.seats.into(), false).can_have(names)
}

/// Returns those who could get one of so many seats, if these were given out in this order. Nothing chooses within a level.
pub(super) fn contenders(own: &OwnRules, levels: &[Vec<Name>], seats: u16) -> Vec<Name> {
    let board = Board::new(own, levels.concat(), seats.into(), false);
    let fits = |seated: &[Name], name: Name| board.can_have(&[seated, &[name]].concat());
    let mut seated = Vec::new();
    let mut contenders = Vec::new();
    for level in levels {
        let allowed: Vec<Name> = level.iter().copied().filter(|name| fits(&seated, name)).collect();
        for name in allowed {
            if fits(&seated, name) {
                seated.push(name);
            }
            contenders.push(name);
        }
    }
    contenders
}

/// Every order of these.
pub(super) fn orders<T: Copy>(names: &[T]) -> Vec<Vec<T>> {
    let Some((last, others)) = names.split_last() else { return vec![Vec::new()] };
    let mut all = Vec::new();
    for order in orders(others) {
        all.extend((0..=order.len()).map(|at| [&order[..at], &[*last], &order[at..]].concat()));
    }
    all
}
