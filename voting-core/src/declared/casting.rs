//! Asks the count which seats a casting vote could decide after a ballot, and what each choice leads to.
//!
//! The chair's choice is an order of preference. It becomes the last step for ties, in the place of failing. Half is no majority,
//! so the count does not call two halves a tie: there the choice is one more vote as well.

use std::collections::BTreeSet;

use voting_count::internal::{Counted, Figures, Question};

use super::rules::{has_seat, standing, takes_marks};
use crate::count::bylaws::{Bylaws, Labelled, TieStep};
use crate::count::findings::Reason;
use crate::count::{CountMethodId, Role};
use crate::entry::{Decision, Ruling, Wording};
use crate::state::ElectionState;

/// The label that holds the chair's order. No rules can have it, because of the control character.
const PREFERENCE: &str = "\0casting vote";
/// The most of the tied who are tried first and last, at two counts each. Any others are taken to be in the running.
const MAX_TRIED: usize = 32;

/// What a casting vote can decide about a counted question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CastingTie {
    /// Those whose seat depends on it, by their original names. There are none if it carries or rejects a proposal.
    pub candidates: Vec<String>,
    /// How many of them get a seat.
    pub seats: u16,
    /// The names of those seats, in the order in which the chair fills them. There are none unless they differ.
    pub seat_names: Vec<String>,
}

/// An option that has a seat.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatHolder {
    /// Its index.
    pub option: u16,
    /// The name of the seat, if seats have names.
    pub seat: Option<String>,
}

/// What a casting vote for some candidates leads to.
pub(super) struct Choice {
    pub(super) holders: Vec<SeatHolder>,
    /// Those of the tied whom the chair has not named, although there are seats for them.
    pub(super) left_out: Vec<u16>,
}

/// A counted question, ready to be counted again with the chair's choice.
pub(super) struct Recount<'a> {
    question: &'a Question<'a>,
    roles: Vec<Role>,
    /// Those whom the ballots have elected. They keep a seat.
    winners: Vec<u16>,
    /// Those of them whose seat has its name. They keep that too.
    settled: Vec<u16>,
    open_seats: usize,
    /// Those who have equal votes, and too few for a majority.
    level: Vec<u16>,
}

/// One way for the count to end.
struct Ending {
    holders: Vec<SeatHolder>,
    /// All between whom the chair had to choose on the way.
    tied: BTreeSet<u16>,
}

/// Whether no casting vote can decide a question's ties: its seats go to lists, or ranked pairs has bylaws and so needs its lot.
#[must_use]
pub fn is_beyond_casting_vote(method: CountMethodId, bylaws: &Bylaws) -> bool {
    bylaws.apportions_under(method) || (method == CountMethodId::RankedPairs && !bylaws.is_empty())
}

/// Returns what a casting vote can decide about a question of a counted vote. It does not look at any decision since.
#[must_use]
pub fn casting_tie(vote: &ElectionState, contest: u16) -> Option<CastingTie> {
    recount(vote, contest, |recount| recount.tie())
}

/// Returns all who hold a seat after a casting vote on an election, with the winners of its ballots. Returns `None` for a proposal,
/// and if the count does not offer that choice.
#[must_use]
pub fn seated_after_casting_vote(vote: &ElectionState, decision: &Decision) -> Option<Vec<SeatHolder>> {
    let named = named_options(vote, decision).ok()?;
    let choice = recount(vote, decision.contest, |recount| recount.choose(&named))?;
    (decision.ruling != Ruling::Carried).then_some(choice.holders)
}

/// Returns the options that a decision elects, or else the first name under which nobody stands.
pub(super) fn named_options(vote: &ElectionState, decision: &Decision) -> Result<Vec<u16>, String> {
    let Ruling::Elected(names) = &decision.ruling else { return Ok(Vec::new()) };
    let contest = vote.rules().contests.get(usize::from(decision.contest));
    let stands = |option: &u16| contest.is_some_and(|contest| !contest.withdrawn.contains(option));
    names.iter().map(|name| option_named(vote, decision.contest, name).filter(stands).ok_or_else(|| name.clone())).collect()
}

/// Finds an option, withdrawn or not, by any name that it has had. The ledger lets no correction give it another option's.
#[must_use]
pub fn option_named(vote: &ElectionState, question: u16, name: &str) -> Option<u16> {
    for made in vote.corrections() {
        if let Wording::Option { question: corrected, option } = *made.correction.place()
            && corrected == question
            && made.correction.corrected() == name
        {
            return Some(option);
        }
    }
    let options = &vote.definition().contests.get(usize::from(question))?.options;
    u16::try_from(options.iter().position(|option| option.name == name)?).ok()
}

pub(super) fn recount<T>(vote: &ElectionState, contest: u16, ask: impl FnOnce(&Recount<'_>) -> Option<T>) -> Option<T> {
    let at = usize::from(contest);
    let filled: u32 = vote.outcomes().get(at)?.seats.iter().map(|seats| u32::from(*seats)).sum();
    let has_failed = vote.findings(at).is_some_and(|findings| findings.ties.iter().any(|tie| tie.ended_by == TieStep::Fail));
    // Most results are complete, and need no further count.
    if filled >= u32::from(vote.rules().contests.get(at)?.seats) && !has_failed {
        return None;
    }
    vote.ask_certified(contest, |question| ask(&Recount::of(question)?))?
}

impl<'a> Recount<'a> {
    /// Returns `None` if the question has missed its quorum, or [is beyond a casting vote](is_beyond_casting_vote).
    pub(super) fn of(question: &'a Question<'a>) -> Option<Self> {
        let contest = question.contest;
        if is_beyond_casting_vote(contest.method, question.bylaws) {
            return None;
        }
        let certified = question.count();
        // Only a count with bylaws says why somebody has no seat.
        let mut bylaws = question.bylaws.clone();
        bylaws.ties = tie_steps(question);
        let findings = Question { bylaws: &bylaws, ..*question }.count().findings?;
        if findings.missed_quorum().is_some() {
            return None;
        }
        let roles = contest.roles(Bylaws::none());
        let filled: usize = certified.outcome.seats.iter().map(|seats| usize::from(*seats)).sum();
        let open_seats = usize::from(contest.seats).saturating_sub(filled);
        let mut short = Vec::new();
        let mut hopeful: Vec<u16> = standing(contest).filter(|option| !has_seat(&certified, *option)).collect();
        for passed in &findings.passed_over {
            match passed.reason {
                Reason::Condition { .. } => short.extend(passed.who.option),
                _ => hopeful.retain(|option| Some(*option) != passed.who.option),
            }
        }
        let mut level = tied_for_most(question, hopeful, open_seats);
        if !level.iter().any(|option| short.contains(option)) {
            level.clear();
        }
        let winners = certified.outcome.elected().filter(|it| roles[usize::from(*it)] != Role::NoneOfThese).collect();
        let named = findings.seated.iter().filter(|seated| seated.seat.is_some());
        let settled = named.filter_map(|seated| seated.who.option).collect();
        Some(Self { question, roles, winners, settled, open_seats, level })
    }

    pub(super) fn tie(&self) -> Option<CastingTie> {
        let (contenders, endings) = self.contenders()?;
        if self.is_between_sides(&endings) {
            let can_carry = contenders.iter().any(|option| self.role(*option) == Role::For);
            return can_carry.then(|| CastingTie { candidates: Vec::new(), seats: 0, seat_names: Vec::new() });
        }
        let mut seats: Vec<&SeatHolder> = Vec::new();
        for ending in &endings {
            let theirs: Vec<&SeatHolder> = ending.holders.iter().filter(|holder| contenders.contains(&holder.option)).collect();
            if theirs.len() > seats.len() {
                seats = theirs;
            }
        }
        seats.sort_by_key(|holder| self.place_of_seat(holder));
        let mut seat_names: Vec<String> = seats.iter().filter_map(|holder| holder.seat.clone()).collect();
        if seat_names.iter().all(|name| Some(name) == seat_names.first()) {
            seat_names.clear();
        }
        let options = &self.question.contest.options;
        let candidates = contenders.iter().map(|option| options[usize::from(*option)].name.clone()).collect();
        (!seats.is_empty()).then_some(CastingTie { candidates, seats: seats.len() as u16, seat_names })
    }

    /// Returns what it leads to if the chair elects these, unless one of them is not in the tie, or cannot have a seat beside the
    /// others and in this order.
    pub(super) fn choose(&self, named: &[u16]) -> Option<Choice> {
        let (contenders, endings) = self.contenders()?;
        if self.is_between_sides(&endings) || !named.iter().all(|option| contenders.contains(option)) {
            return None;
        }
        let mut ways: Vec<Ending> = self.ending(named).into_iter().collect();
        // Where votes are transferred, the winner may depend on who comes last, and the chair has not said that.
        if self.question.contest.method.transfers_votes() && !named.is_empty() {
            ways.extend(endings);
        }
        let mut holders = ways.into_iter().find(|way| self.seats_in_order(way, named))?.holders;
        let is_seated = |option: &u16| contenders.contains(option) && holders.iter().any(|holder| holder.option == *option);
        let left_out: Vec<u16> = contenders.iter().copied().filter(|option| is_seated(option) && !named.contains(option)).collect();
        holders.retain(|holder| !left_out.contains(&holder.option) || self.winners.contains(&holder.option));
        Some(Choice { holders, left_out })
    }

    /// Whether all of these have a seat, and none has a later one than somebody who is named after them.
    fn seats_in_order(&self, ending: &Ending, named: &[u16]) -> bool {
        let mut places = Vec::new();
        for &option in named {
            let Some(holder) = ending.seat_of(option) else { return false };
            places.push(self.place_of_seat(holder));
        }
        places.is_sorted()
    }

    /// Seats without a name come last.
    fn place_of_seat(&self, holder: &SeatHolder) -> usize {
        let names = &self.question.bylaws.named_seats;
        names.iter().position(|seats| Some(&seats.name) == holder.seat.as_ref()).unwrap_or(names.len())
    }

    /// Returns those of the tied whose seat depends on the chair, and the endings that show it.
    fn contenders(&self) -> Option<(Vec<u16>, Vec<Ending>)> {
        let first = self.ending(&[])?;
        let tied: Vec<u16> = first.tied.iter().copied().collect();
        let mut endings = vec![first];
        for &option in tied.iter().take(MAX_TRIED) {
            let others: Vec<u16> = tied.iter().copied().filter(|other| *other != option).collect();
            endings.extend(self.ending(&[option]));
            endings.extend(self.ending(&others));
        }
        // If a vote for any rival would unseat a winner, all endings are alike. The seat is still the chair's to give.
        let needs_vote = |option: u16| self.level.contains(&option) && endings[0].seat_of(option).is_some();
        let varies = |option: &u16| {
            needs_vote(*option) || endings.iter().any(|ending| ending.seat_of(*option) != endings[0].seat_of(*option))
        };
        let was_tied = |option: &u16| endings.iter().any(|ending| ending.tied.contains(option));
        let mut contenders: Vec<u16> = standing(self.question.contest).filter(varies).collect();
        // If votes are still to be transferred, the choice may be about others than the tied, and naming a winner would misstate it.
        if contenders.is_empty() || (self.question.contest.method.transfers_votes() && !contenders.iter().all(was_tied)) {
            return None;
        }
        contenders.extend(tied.iter().skip(MAX_TRIED));
        contenders.sort_unstable();
        contenders.dedup();
        // Where a question has further answers, the chair has to name one.
        let is_question = self.roles.iter().any(|role| matches!(role, Role::For | Role::Against));
        contenders.retain(|option| was_tied(option) && (is_question || self.role(*option) == Role::Person));
        Some((contenders, endings))
    }

    fn is_between_sides(&self, endings: &[Ending]) -> bool {
        endings.iter().flat_map(|ending| &ending.tied).all(|option| matches!(self.role(*option), Role::For | Role::Against))
    }

    /// Counts as if the chair preferred these, then *none of these*, then all others. Returns `None` if that unseats a winner.
    fn ending(&self, named: &[u16]) -> Option<Ending> {
        let question = self.question;
        let rejecting = standing(question.contest).filter(|option| self.role(*option) == Role::NoneOfThese);
        let mut order: Vec<u16> =
            self.settled.iter().chain(named).copied().chain(rejecting).chain(standing(question.contest)).collect();
        let mut seen = BTreeSet::new();
        order.retain(|option| seen.insert(*option));
        // Between rivals the chair votes for somebody, but between yes and no perhaps for nobody.
        let choices = if self.level.len() > self.open_seats { order.as_slice() } else { named };
        let marked: Vec<u16> = choices.iter().copied().filter(|option| self.level.contains(option)).take(self.open_seats).collect();
        let figures = with_ballot(question.figures, &marked);
        let mut views = Vec::new();
        for (view, own) in question.rules().views().iter().zip(question.views) {
            views.push(if view.among.is_none() { with_ballot(own, &marked) } else { own.clone() });
        }
        let bylaws = self.preferring(&order);
        let counted = Question { bylaws: &bylaws, figures: &figures, views: &views, ..*question }.count();
        self.winners.iter().all(|winner| has_seat(&counted, *winner)).then(|| self.read(counted))
    }

    /// Returns the bylaws with this order in the place of a failing tie.
    fn preferring(&self, order: &[u16]) -> Bylaws {
        let mut bylaws = self.question.bylaws.clone();
        // A casting vote decides seats, and no substitute's place.
        bylaws.substitutes = 0;
        bylaws.ties = tie_steps(self.question);
        if bylaws.ties.last() == Some(&TieStep::Fail) {
            bylaws.ties.pop();
            // The copies of "none of these" in a count by transfers have no labels.
            bylaws.ties.extend([TieStep::Lowest(PREFERENCE.to_owned()), TieStep::Listed]);
        }
        for (rank, option) in order.iter().enumerate() {
            let name = &self.question.contest.options[usize::from(*option)].name;
            match bylaws.candidates.iter_mut().find(|candidate| candidate.name == *name) {
                Some(candidate) => {
                    candidate.labels.insert(PREFERENCE.to_owned(), rank.to_string());
                }
                None => bylaws.candidates.push(Labelled::new(name).with(PREFERENCE, rank.to_string())),
            }
        }
        bylaws
    }

    fn read(&self, counted: Counted) -> Ending {
        let findings = counted.findings.unwrap_or_default();
        let mut holders = Vec::new();
        for option in counted.outcome.elected().filter(|option| self.role(*option) != Role::NoneOfThese) {
            let seated = findings.seated.iter().find(|seated| seated.who.option == Some(option));
            holders.push(SeatHolder { option, seat: seated.and_then(|seated| seated.seat.clone()) });
        }
        let mut tied: BTreeSet<u16> = self.level.iter().copied().collect();
        for tie in findings.ties.iter().filter(|tie| matches!(&tie.ended_by, TieStep::Lowest(label) if label == PREFERENCE)) {
            tied.extend(&tie.narrowed_to);
        }
        Ending { holders, tied }
    }

    fn role(&self, option: u16) -> Role {
        self.roles[usize::from(option)]
    }
}

impl Ending {
    fn seat_of(&self, option: u16) -> Option<&SeatHolder> {
        self.holders.iter().find(|holder| holder.option == option)
    }
}

fn tie_steps(question: &Question<'_>) -> Vec<TieStep> {
    if question.bylaws.ties.is_empty() {
        return TieStep::usual(question.contest, question.settings, question.bylaws);
    }
    question.bylaws.ties.clone()
}

/// Returns those of some options who share the most votes, if they are more than the open seats or have as many votes against.
fn tied_for_most(question: &Question<'_>, mut options: Vec<u16>, open_seats: usize) -> Vec<u16> {
    if open_seats == 0 || !takes_marks(question.contest) {
        return Vec::new();
    }
    let sum = |cell: usize| question.figures.sums.get(cell).copied().unwrap_or(0);
    let most = options.iter().map(|option| sum(usize::from(*option))).max().unwrap_or(0);
    options.retain(|option| most > 0 && sum(usize::from(*option)) == most);
    if options.len() <= open_seats {
        options.retain(|option| sum(question.contest.options.len() + usize::from(*option)) == most);
    }
    options
}

/// Adds a ballot that marks these options, if there are any.
fn with_ballot(figures: &Figures, marked: &[u16]) -> Figures {
    let mut figures = figures.clone();
    let ballots = u64::from(!marked.is_empty());
    for total in [&mut figures.valid, &mut figures.heads.voted, &mut figures.weight.voted] {
        *total = total.saturating_add(ballots);
    }
    for &option in marked {
        if let Some(sum) = figures.sums.get_mut(usize::from(option)) {
            *sum = sum.saturating_add(1);
        }
    }
    figures
}
