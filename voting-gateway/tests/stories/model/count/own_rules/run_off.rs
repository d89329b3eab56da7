//! Which run-off a published count leaves on offer, and who stands in it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use voting_count::bylaws::{Bylaws, IfTooFew, TieDecision, TieStep};
use voting_count::{Count, CountMethodId, Rules, Step, TieBreak};

use super::seats::contenders;
use super::{Race, owned};
use crate::model::count::Decision;
use crate::model::{Model, Phase, Vote};
use crate::story::own_rules::is_from_the_south;
use crate::story::{Answer, Keep, Name, Question, REOPEN};

/// A run-off that is on offer.
#[derive(Debug, Clone)]
pub(crate) struct RunOff {
    /// The place of its question in the round before.
    pub(crate) place: usize,
    /// What it asks if nobody is dropped.
    pub(crate) question: Question,
    /// Its candidates in the order of the count, equals together. `None` if the model cannot tell.
    levels: Option<Vec<Vec<Name>>>,
    /// The seats that nobody has, however few could fill them.
    unfilled: u16,
}

impl Model<'_> {
    /// Returns the run-offs that can follow an item's latest round.
    pub(crate) fn run_offs(&self, item: usize) -> Vec<RunOff> {
        let vote = &self.votes[item];
        if vote.phase != Phase::Published {
            return Vec::new();
        }
        (0..vote.rules.questions.len()).filter_map(|place| self.run_off(item, place)).collect()
    }

    fn run_off(&self, item: usize, place: usize) -> Option<RunOff> {
        let vote = &self.votes[item];
        let asked = &vote.rules.questions[place];
        let Decision::Seats(won) = &vote.tallies[place].decision else { return None };
        if asked.is_motion() || asked.apportions() || asked.own.has_default {
            return None;
        }
        let mut winners: Vec<Name> = won.keys().copied().filter(|name| *name != REOPEN).collect();
        if let Some(decided) = self.decision_on(item, asked.title, Some(vote.round)) {
            winners.clone_from(&decided.seated);
        }
        let unfilled = asked.seats.saturating_sub(winners.len() as u16 + won.get(REOPEN).unwrap_or(&0));
        if unfilled == 0 {
            return None;
        }
        let contest = self.contest(vote, place, vote.lot);
        let race = self.race(vote, place, &contest, vote.lot, &[])?;
        let is_unopened = self.is_unopened(vote, place);
        // A result stands beside unopened ballots only if they could not have changed it, and they could have ended any tie.
        let is_due = if is_unopened { asked.has_threshold() } else { race.has_votes() && race.is_undecided() };
        if !is_due {
            return None;
        }
        let question = self.question_for_run_off(item, vote, place, &winners, unfilled)?;
        let mut levels = if is_unopened { None } else { race.levels() };
        if let Some(levels) = &mut levels {
            for level in levels.iter_mut() {
                level.retain(|name| *name != REOPEN && question.options.contains(name));
            }
            levels.retain(|level| !level.is_empty());
        }
        Some(RunOff { place, question, levels, unfilled })
    }

    /// Leaves out the winners, and those who could not have a seat. Returns `None` if nobody could.
    fn question_for_run_off(&self, item: usize, vote: &Vote, place: usize, winners: &[Name], unfilled: u16) -> Option<Question> {
        let mut question = vote.rules.questions[place].clone();
        let own = &mut question.own;
        let has_south = |names: &[Name]| names.iter().any(|name| is_from_the_south(name));
        let keeps_a_seat = own.minimum == Some(IfTooFew::Vacant) && !has_south(&own.sitting);
        if own.has_limits() || own.has_named_seats {
            own.sitting.extend(winners);
        }
        own.has_one_office = false;
        let holders = self.offices_against(item, question.title, &[]).holders;
        question.options = vote.standing(place);
        question.options.retain(|name| !winners.contains(name) && !holders.contains(name) && !own.keep_apart(name, &own.sitting));
        let candidates = question.options.iter().filter(|name| **name != REOPEN).count() as u16;
        let is_all_kept = keeps_a_seat && unfilled == 1 && !has_south(&own.sitting) && !has_south(&question.options);
        if candidates == 0 || is_all_kept {
            return None;
        }
        question.seats = if keeps_a_seat { unfilled } else { unfilled.min(candidates) };
        Some(question)
    }
}

impl RunOff {
    pub(crate) fn is_ordered(&self) -> bool {
        self.levels.is_some()
    }

    /// Returns the options on its ballot. There is none if the last cannot be dropped. Without an order, nobody is dropped.
    pub(crate) fn options(&self, keep: Keep) -> Option<Vec<Name>> {
        let mut options = self.question.options.clone();
        let Some(levels) = &self.levels else { return Some(options) };
        let seats = usize::from(self.question.seats);
        let mut kept = contenders(&self.question.own, levels, self.unfilled);
        let mut ahead = 0;
        for (rank, level) in levels.iter().enumerate() {
            let stays = match keep {
                Keep::All => true,
                Keep::DropLast => rank + 1 < levels.len(),
                Keep::TopTwo => ahead < 2 * seats,
            };
            if stays {
                kept.extend(level);
            }
            ahead += level.iter().filter(|name| kept.contains(name)).count();
        }
        // Nobody wins by being left alone on the ballot.
        if keep == Keep::DropLast && (ahead <= seats || ahead == levels.concat().len()) {
            return None;
        }
        options.retain(|name| *name == REOPEN || kept.contains(name));
        Some(options)
    }

    /// Returns its question with these options.
    pub(crate) fn among(&self, options: Vec<Name>) -> Question {
        let mut question = Question { options, ..self.question.clone() };
        question.own.has_spare_seat = usize::from(question.seats) > question.options.len();
        question
    }
}

impl Race<'_> {
    pub(super) fn has_votes(&self) -> bool {
        if self.contest.question.is_ranked() {
            return self.contest.standing().any(|name| self.is_on_a_ballot(name));
        }
        self.contest.sums(&self.answers).values().any(|votes| *votes > 0)
    }

    fn is_on_a_ballot(&self, name: Name) -> bool {
        self.answers.iter().any(|(_, answer)| answer.contains(&name))
    }

    /// Whether an option has missed a threshold, or a tie has failed.
    fn is_undecided(&self) -> bool {
        let question = self.contest.question;
        if !self.failed.is_empty() || (!self.may_reopen && self.contest.standing().any(|name| name == REOPEN)) {
            return true;
        }
        if !question.ties_fail {
            return false;
        }
        if !question.is_ranked() {
            return self.elect().is_some_and(|(_, effects)| effects.is_none());
        }
        self.count_without(&self.out(), &question.bylaws_of_count(), &[]).is_some_and(|count| {
            let mut recorded = count.findings.iter().flat_map(|findings| &findings.ties);
            recorded.any(|tie| tie.ended_by == TieStep::Fail) || count.outcome.ties.iter().any(|tie| tie.by == TieBreak::Fails)
        })
    }

    /// Calls the count method. Returns `None` if nobody is left to count.
    pub(super) fn count_without(&self, out: &[Name], bylaws: &Bylaws, decisions: &[TieDecision]) -> Option<Count> {
        if self.contest.standing().all(|name| out.contains(&name)) {
            return None;
        }
        // Somebody who has won another office need not stand here.
        let left_out = self.contest.standing().filter(|name| out.contains(name));
        let withdrawn = owned(self.contest.withdrawn.iter().copied().chain(left_out));
        let mut rules = Rules { withdrawn, ..self.contest.rules() };
        // Ranked pairs takes no decision of a person. Between two options, it is a simple majority, as Schulze's method is.
        if rules.method == CountMethodId::RankedPairs && self.contest.standing().count() <= 2 {
            rules.method = CountMethodId::Schulze;
        }
        if !bylaws.ties.is_empty() {
            rules.ties = None;
        }
        Some(self.contest.ballot_box(&self.answers).count_under(&rules, bylaws, decisions).unwrap())
    }

    /// Puts those who stand in the method's order, whether or not they have met the conditions.
    fn levels(&self) -> Option<Vec<Vec<Name>>> {
        let question = self.contest.question;
        let names: Vec<Name> = self.contest.standing().filter(|name| !self.barred.contains(name)).collect();
        if !question.is_ranked() {
            let sums = self.contest.sums(&self.answers);
            return Some(best_first(&names, |name| sums[name]));
        }
        if question.method == CountMethodId::Schulze {
            return self.by_majorities(&names);
        }
        // A lot or a person may have decided who lasted longer, and so may a lot between equal victories.
        if question.method == CountMethodId::RankedPairs || (question.method.transfers_votes() && !question.ties_fail) {
            return None;
        }
        let mut bylaws = Bylaws::default();
        bylaws.method = question.own.method;
        bylaws.allows_vacancies = question.own.has_spare_seat;
        let outcome = self.count_without(&self.barred, &bylaws, &[])?.outcome;
        let index = |name: Name| question.options.iter().position(|option| *option == name).unwrap();
        if !question.method.transfers_votes() {
            return Some(best_first(&names, |name| outcome.totals[index(name)].units));
        }
        let staying_power = |name: Name| {
            let excludes = |step: &Step| matches!(step, Step::Exclude { options } if options.contains(&(index(name) as u16)));
            let rounds: Vec<_> = outcome.rounds.iter().take_while(|round| !excludes(&round.step)).collect();
            let votes = rounds.last().map_or(0, |round| round.votes[index(name)].units);
            if self.is_on_a_ballot(name) { Some((rounds.len(), votes)) } else { None }
        };
        Some(best_first(&names, staying_power))
    }

    /// Returns the order in which each beats all on later levels and ties with those on their own, if there is one.
    fn by_majorities(&self, names: &[Name]) -> Option<Vec<Vec<Name>>> {
        let rank = |answer: &Answer, name: Name| answer.iter().position(|other| *other == name).unwrap_or(usize::MAX);
        let prefer = |one: Name, other: Name| -> u64 {
            self.answers.iter().filter(|(_, answer)| rank(answer, one) < rank(answer, other)).map(|(weight, _)| weight).sum()
        };
        let beats = |one: Name, other: Name| prefer(one, other) > prefer(other, one);
        let victories = |one: Name| names.iter().filter(|other| beats(one, other)).count();
        let agrees = |one: &Name| names.iter().all(|other| beats(one, other) == (victories(one) > victories(other)));
        names.iter().all(agrees).then(|| best_first(names, victories))
    }
}

/// Puts names with equal figures together.
fn best_first<T: Ord>(names: &[Name], figure: impl Fn(Name) -> T) -> Vec<Vec<Name>> {
    let mut levels: BTreeMap<Reverse<T>, Vec<Name>> = BTreeMap::new();
    for &name in names {
        levels.entry(Reverse(figure(name))).or_default().push(name);
    }
    levels.into_values().collect()
}
