//! Runs the method, and turns its outcome into levels: an order in which those who are equal stay together.

use std::borrow::Cow;
use std::cmp::Ordering;

use super::Pipeline;
use crate::bylaws::{BallotKind, TieStep};
use crate::chain::Chain;
use crate::copies::{fold_copies, has_copies};
use crate::findings::BrokenTie;
use crate::methods::{put_in_order, transfer};
use crate::pairwise::Matrix;
use crate::sorting::SortOptions as _;
use crate::sorting::set_of;
use crate::ties::Draw;
use crate::{CountMethodId, Method, Outcome, Profile, RankedMethod, Role, Step, Tie, TieBreak, TiePurpose, Ties};

/// Options that the method does not tell apart, and the round in which it left them so.
#[derive(Debug, Clone)]
pub(super) struct Level {
    pub(super) options: Vec<u16>,
    pub(super) round: u32,
}

/// What the method alone says.
#[derive(Debug, Default)]
pub(super) struct Standings {
    /// Those who stand, but were not in this count.
    pub(super) left_out: Vec<u16>,
    /// Its seats mean something only if the method transfers votes.
    pub(super) outcome: Outcome,
    /// Those who can get a seat, best first.
    pub(super) levels: Vec<Level>,
    /// The figures of [`TieStep::BeatsMore`].
    pub(super) victories: Vec<u64>,
}

impl Standings {
    /// Lets the chain pick some of a level for election.
    pub(super) fn break_tie(&self, chain: Chain<'_>, tied: &[u16], places: usize, round: u32) -> Tie {
        let earlier = self.outcome.rounds.get(..round as usize).unwrap_or_default();
        Chain { victories: &self.victories, ..chain }.pick(tied, places, TiePurpose::Election, round, earlier)
    }
}

impl Pipeline<'_> {
    /// Counts as if those who are `out` were not on the ballot.
    pub(super) fn standings(&self, out: &[u16], chain: Chain<'_>) -> Standings {
        let question = self.question;
        let mut standings = match (&question.figures.profile, question.contest.method.implementation()) {
            (Some(profile), Method::Ranked(method)) => {
                let profile = if out.is_empty() { Cow::Borrowed(profile) } else { Cow::Owned(profile.without(out)) };
                self.by_rankings(method, &profile, chain)
            }
            _ => self.by_votes(out),
        };
        standings.left_out = out.to_vec();
        standings
    }

    /// Sums do not depend on who else stands, so those who are `out` keep their figures and their place in the order.
    fn by_votes(&self, out: &[u16]) -> Standings {
        let question = self.question;
        let yes = |option: u16| u128::from(question.figures.sum(option));
        let no = |option: u16| u128::from(question.noes(question.figures, option));
        let compare = |one: &u16, other: &u16| match question.bylaws.ballot {
            // y/(y + n) > y'/(y' + n') exactly if y·n' > y'·n.
            BallotKind::YesNoByShare => (yes(*other) * no(*one)).cmp(&(yes(*one) * no(*other))),
            _ => yes(*other).cmp(&yes(*one)),
        };
        let mut outcome = question.by_sums();
        let supported = outcome.order.iter().take_while(|option| yes(**option) > 0).count();
        outcome.order[..supported].sort_options(&compare);
        let out = set_of(out.iter().copied());
        let mut order = outcome.order[..supported].to_vec();
        if self.is_motion() {
            order = self.sides(order, out.contains(&0));
        }
        order.retain(|option| !out.contains(option));
        let levels = group(&order, |one, next| compare(one, next) == Ordering::Equal, |_| 0);
        Standings { outcome, levels, ..Standings::default() }
    }

    /// A motion that has its majority is carried, even without the most votes. *Against* wins only with both.
    fn sides(&self, order: Vec<u16>, has_failed: bool) -> Vec<u16> {
        let question = self.question;
        if has_failed || question.contest.withdrawn.contains(&0) {
            let is_ahead = question.figures.sum(1) > question.figures.sum(0);
            return if is_ahead && self.has_own_majority(1) { vec![1] } else { Vec::new() };
        }
        if question.contest.thresholds.required().is_some() { vec![0] } else { order }
    }

    fn by_rankings(&self, method: &dyn RankedMethod, profile: &Profile, chain: Chain<'_>) -> Standings {
        let question = self.question;
        if profile.is_empty() {
            return Standings { outcome: question.by_sums(), ..Standings::default() };
        }
        let id = question.contest.method;
        let mut victories = Vec::new();
        if chain.steps.contains(&TieStep::BeatsMore) && !id.compares_pairs() {
            victories = Matrix::of(profile, question.settings.unranked).victories();
        }
        let (outcome, mut levels) = if id.transfers_votes() {
            self.by_transfers(profile, Chain { victories: &victories, ..chain })
        } else {
            self.by_comparison(method, profile, chain)
        };
        if id.compares_pairs() {
            victories = outcome.totals.iter().map(|total| total.units as u64).collect();
        }
        // Only the rules of a single transferable vote give a seat to somebody whom no ballot ranks.
        let is_ranked = profile.ranked_options();
        let was_filled = |option: usize| id.transfers_votes() && outcome.seats[option] > 0;
        // Whoever is left alone in a Borda count gets no points, however many rank them.
        let needs_points = id == CountMethodId::Borda && profile.standing.len() > 1;
        let has_support = |option: usize| is_ranked[option] && (!needs_points || outcome.totals[option].units > 0);
        for level in &mut levels {
            level.options.retain(|option| has_support(usize::from(*option)) || was_filled(usize::from(*option)));
        }
        Standings { outcome, levels, victories, left_out: Vec::new() }
    }

    /// Borda's and Condorcet's methods put all options in order.
    fn by_comparison(&self, method: &dyn RankedMethod, profile: &Profile, chain: Chain<'_>) -> (Outcome, Vec<Level>) {
        let question = self.question;
        let seats = question.contest.seats;
        let mut outcome = put_in_order(method, question.bylaws.method, question.settings, profile, seats, question.lot);
        let points = |option: &u16| outcome.totals[usize::from(*option)].units;
        let is_group = |tie: &Tie| tie.picked.len() == tie.options.len();
        if !question.contest.method.compares_pairs() {
            let mut order = outcome.order.clone();
            order.sort_options_by_key(|option| (std::cmp::Reverse(points(option)), *option));
            let levels = group(&order, |one, next| points(one) == points(next), |_| 0);
            return (Outcome { order, ties: Vec::new(), ..outcome }, levels);
        }
        let between_victories: Vec<Tie> = outcome.ties.iter().filter(|tie| !is_group(tie)).cloned().collect();
        if let Some(tie) = between_victories.first().filter(|_| chain.steps == [TieStep::Fail]) {
            // No lot may order equal victories, so only those are sure who are preferred to all who follow.
            chain.pick(&tie.options, 1, tie.purpose, 0, &[]);
            Ties::Fail.settle(&mut outcome);
            let levels = outcome.elected().map(|option| Level { options: vec![option], round: 0 }).collect();
            return (outcome, levels);
        }
        chain.log.borrow_mut().ties.extend(between_victories.iter().map(drawn));
        let are_grouped = |one: &u16, next: &u16| {
            outcome.ties.iter().any(|tie| is_group(tie) && tie.options.contains(one) && tie.options.contains(next))
        };
        let levels = group(&outcome.order, are_grouped, |_| 0);
        outcome.ties.retain(|tie| !is_group(tie) || tie.purpose == TiePurpose::Order);
        (outcome, levels)
    }

    fn by_transfers(&self, profile: &Profile, chain: Chain<'_>) -> (Outcome, Vec<Level>) {
        let question = self.question;
        let method = question.contest.method;
        let seats = question.contest.seats;
        let copied = self.first_to_reject(&profile.standing).filter(|_| has_copies(method));
        let copies = copied.map(|option| profile.with_copies(option, seats));
        let chain = Chain { copies_of: copied.map(|option| (option, profile.options)), ..chain };
        let mut draw = Draw::of_chain(question.settings, question.lot, &chain);
        if chain.steps.contains(&TieStep::EarlierStages) && method != CountMethodId::MeekStv {
            draw = draw.looking_back();
        }
        let mut outcome = transfer(method, question.bylaws.method, copies.as_ref().unwrap_or(profile), seats, draw);
        if let Some(failed) = outcome.ties.iter().position(|tie| tie.by == TieBreak::Fails) {
            outcome.cut_at(failed);
        }
        if let Some(option) = copied {
            fold_copies(&mut outcome, option, profile.options);
        }
        let fates: Vec<Fate> = question.options().map(|option| Fate::of(&outcome, option)).collect();
        let fate = |option: u16| fates[usize::from(option)];
        // "None of these" shares its fate with its copies, so in the order it would come between two who are equal.
        let mut order = outcome.order.clone();
        order.retain(|option| self.role(*option) != Role::NoneOfThese);
        let levels = group(&order, |one, next| fate(*one) == fate(*next), |option| fate(option).round);
        (outcome, levels)
    }

    /// Returns the one of these options that takes the seats for which the voters want nobody, if several could.
    pub(super) fn first_to_reject(&self, options: &[u16]) -> Option<u16> {
        let reopen = self.question.contest.thresholds.reopen().filter(|reopen| options.contains(reopen));
        reopen.or_else(|| options.iter().copied().filter(|option| self.role(*option) == Role::NoneOfThese).min())
    }
}

/// How a count by transfers ended for an option.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Fate {
    is_elected: bool,
    is_excluded: bool,
    /// The round that elected it, the one before its exclusion, or else the last.
    round: u32,
    votes: u128,
}

impl Fate {
    fn of(outcome: &Outcome, option: u16) -> Self {
        let excludes = |step: &Step| matches!(step, Step::Exclude { options } if options.contains(&option));
        let elected_in = outcome.rounds.iter().position(|round| round.elected.contains(&option));
        let excluded_in = outcome.rounds.iter().position(|round| excludes(&round.step));
        let round = elected_in.unwrap_or_else(|| excluded_in.unwrap_or(outcome.rounds.len()).saturating_sub(1));
        let votes = outcome.rounds.get(round).map_or(0, |round| round.votes[usize::from(option)].units);
        Self { is_elected: elected_in.is_some(), is_excluded: excluded_in.is_some(), round: round as u32, votes }
    }
}

/// Only a draw can break a tie between equal victories in ranked pairs.
fn drawn(tie: &Tie) -> BrokenTie {
    BrokenTie {
        round: 0,
        purpose: tie.purpose,
        between: tie.options.clone(),
        narrowed_to: tie.options.clone(),
        picked: tie.picked.clone(),
        ended_by: if tie.by == TieBreak::Lot { TieStep::Lot } else { TieStep::DrawnOrder },
        decided_in: None,
        decided_by: None,
    }
}

fn group(order: &[u16], is_one_level: impl Fn(&u16, &u16) -> bool, round: impl Fn(u16) -> u32) -> Vec<Level> {
    order.chunk_by(is_one_level).map(|equal| Level { options: equal.to_vec(), round: round(equal[0]) }).collect()
}
