//! Holds `one_office` across a meeting's votes, rounds and decisions.
//!
//! The count sees only one ballot. So whoever has been elected to another office is withdrawn from a vote as it is called, and the
//! chair cannot declare them elected.

use voting_api::codes::Code;
use voting_core::election::{Charter, Contest, Terms};
use voting_core::entry::{Decision, Ruling};
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_gateway_base::problem::Problem;

use super::item::{Item, successor_id};
use super::outline::Outline;
use crate::elections::outcome::{Barred, Candidate, Offices, exclude_each_other};

/// A question of a vote that is about to be called.
struct Asked {
    contest: u16,
    rules: Contest,
    candidates: Vec<Candidate>,
    offices: Offices,
}

/// Returns those who must be withdrawn from a vote with this charter, each with the index of their contest.
pub fn office_holders_on(state: &LedgerState, charter: &Charter) -> Vec<(u16, Barred)> {
    let mut holders = Vec::new();
    for asked in asked_by(state, charter) {
        holders.extend(asked.offices.barred(&asked.candidates).into_iter().map(|barred| (asked.contest, barred)));
    }
    holders
}

/// Refuses to call a vote that could give somebody a second office, even after [withdrawals](office_holders_on).
pub fn check_one_office(state: &LedgerState, charter: &Charter) -> Result<(), Problem> {
    for Asked { rules, candidates, offices, .. } in asked_by(state, charter) {
        if rules.thresholds.is_motion() {
            offices.check_motion(&rules.title)?;
        }
        check_known(&offices, &candidates)?;
        offices.check_no_motion_names(&candidates)?;
        let barred = offices.barred(&candidates);
        let Some(first) = barred.iter().min_by_key(|barred| barred.candidate.option.is_some()) else { continue };
        let left = rules.options.len().saturating_sub(rules.withdrawn.len() + barred.len());
        let id = if first.candidate.option.is_none() {
            "refusal-barred-on-list"
        } else if barred.len() == candidates.len() || left < usize::from(rules.min) {
            "refusal-barred-too-few-left"
        } else {
            continue;
        };
        let name = &first.candidate.name;
        return Err(Problem::worded(Code::OutOfOrder, id, &[("name", name), ("office", &first.office), ("title", &rules.title)]));
    }
    Ok(())
}

fn check_known(offices: &Offices, candidates: &[Candidate]) -> Result<(), Problem> {
    let Some(Barred { candidate, office }) = offices.awaited(candidates) else { return Ok(()) };
    Err(Problem::worded(Code::OutOfOrder, "refusal-office-awaited", &[("name", &candidate.name), ("office", &office)]))
}

fn asked_by(state: &LedgerState, charter: &Charter) -> Vec<Asked> {
    let Some(term) = charter.terms.vote() else { return Vec::new() };
    let Some(meeting) = state.election(term.meeting) else { return Vec::new() };
    if !has_rule(&charter.terms) && !state.votes_of(meeting).any(|vote| has_rule(vote.terms())) {
        return Vec::new();
    }
    let id = charter.definition.id;
    let outline = Outline::of(state, meeting);
    let is_amended_to_it = |item: &&Item<'_>| successor_id(item.own.id.vote()) == id;
    let item = match outline.find(term.follows.unwrap_or(id).into()) {
        Some((_, Some(_))) => return Vec::new(),
        Some((item, None)) => Some(item),
        None => outline.items.iter().find(is_amended_to_it),
    };
    let existing = state.election(id);
    let contests = existing.map_or_else(|| charter.rules().contests, |vote| vote.rules().contests.clone());
    let question = |contest: u16| item.map_or(contest, |item| item.own.question_after(term.follows, &charter.definition, contest));
    // The count keeps apart the questions that are on this ballot.
    let on_ballot: Vec<u16> = (0..=u16::MAX).take(contests.len()).map(question).collect();
    let terms = item.and_then(Item::vote).map_or(&charter.terms, |first| first.terms());
    let mut all = Vec::new();
    for (contest, rules) in (0..=u16::MAX).zip(contests) {
        let mut candidates = match existing {
            Some(vote) => Candidate::all_in(vote, contest),
            None => Candidate::all_on(&rules, charter.terms.bylaws(contest.into())),
        };
        // A further round has the announced names until its corrections are carried over.
        if let Some(item) = item {
            correct_names(item, question(contest), &mut candidates);
        }
        all.push(Asked { contest, rules, candidates, offices: outline.offices_beside(item, terms, question(contest), &on_ballot) });
    }
    all
}

fn correct_names(item: &Item<'_>, question: u16, candidates: &mut [Candidate]) {
    for candidate in candidates {
        if let Some(name) = item.own.corrected_name(question, candidate) {
            name.clone_into(&mut candidate.name);
        }
    }
}

fn has_rule(terms: &Terms) -> bool {
    terms.all_bylaws().iter().any(|bylaws| bylaws.one_office)
}

/// Whether a question's `one_office` looks beyond its own ballot. Only a vote's first question can mean nothing else by it.
fn reaches_other_votes(terms: &Terms, question: u16) -> bool {
    terms.bylaws(0).one_office && terms.bylaws(question.into()).one_office
}

impl Outline<'_> {
    /// Returns the candidates of a vote's contest who hold an office that cannot be held together with this one.
    pub fn barred(&self, vote: &ElectionState, contest: u16) -> Vec<Barred> {
        let offices = self.offices_against(vote, contest);
        let mut barred = Vec::new();
        for (candidate, now) in Candidate::all_in(vote, contest).into_iter().zip(self.candidates_now(vote, contest)) {
            if let Some(Barred { office, .. }) = offices.barred(&[now]).pop() {
                barred.push(Barred { candidate, office });
            }
        }
        barred
    }

    /// Returns the candidates of a vote's contest, with the corrections of later rounds too.
    fn candidates_now(&self, vote: &ElectionState, contest: u16) -> Vec<Candidate> {
        let mut candidates = Candidate::all_in(vote, contest);
        if let Some((item, None)) = self.find(vote.id().into()) {
            correct_names(item, item.own.question_of(vote, contest), &mut candidates);
        }
        candidates
    }

    /// Refuses a decision on a vote's contest while it is unknown whether it would give somebody a second office.
    pub fn check_offices_known(&self, vote: &ElectionState, decision: &Decision) -> Result<(), Problem> {
        // One on an amendment comes with the motion's vote.
        if decision.subject.vote() != vote.id() {
            return Ok(());
        }
        let offices = self.offices_against(vote, decision.contest);
        match &decision.ruling {
            Ruling::Carried => offices.check_motion(&decision.title),
            Ruling::Elected(names) => {
                let mut candidates = Candidate::all_in(vote, decision.contest);
                check_known(&offices, &self.candidates_now(vote, decision.contest))?;
                candidates.retain(|candidate| names.contains(&candidate.name));
                offices.check_no_motion_names(&candidates)
            }
            _ => Ok(()),
        }
    }

    /// Returns the offices that cannot be held together with that of a vote's contest.
    pub fn offices_against(&self, vote: &ElectionState, contest: u16) -> Offices {
        if !self.state.votes_of(self.meeting).any(|any| has_rule(any.terms())) {
            return Offices::default();
        }
        let Some((item, None)) = self.find(vote.id().into()) else { return Offices::default() };
        let terms = item.vote().unwrap_or(vote).terms();
        self.offices_beside(Some(item), terms, item.own.question_of(vote, contest), &[])
    }

    /// `terms` are those of the item's first vote, since a run-off has no other question to speak of. Its `skipped` questions are left
    /// out. Without an `item`, the question is new, and comes after all others.
    fn offices_beside(&self, item: Option<&Item<'_>>, terms: &Terms, question: u16, skipped: &[u16]) -> Offices {
        let own = item.and_then(|item| self.items.iter().position(|other| other.own.id == item.own.id));
        let is_exclusive = reaches_other_votes(terms, question);
        let mut offices = Offices::default();
        for (at, other) in self.items.iter().enumerate() {
            // Whoever is chosen under a topic or from the floor, such as a teller, holds no office.
            let Some(first) = other.vote() else { continue };
            for theirs in 0..other.questions() {
                let is_other_exclusive = reaches_other_votes(first.terms(), theirs);
                let excludes = match own {
                    None => is_exclusive,
                    Some(own) if own == at => exclude_each_other(terms, question, theirs) && !skipped.contains(&theirs),
                    Some(own) => (is_exclusive && self.comes_after(own, at)) || (is_other_exclusive && self.comes_after(at, own)),
                };
                if excludes {
                    offices.add(self.settle(other, theirs));
                }
            }
        }
        offices
    }

    /// Whether an item is after another on the agenda, or is put to the meeting after it. A chair may take them in any order.
    fn comes_after(&self, one: usize, other: usize) -> bool {
        let first_put = |at: usize| -> Option<Position> { self.items[at].own.moments().map(|(position, _)| position).min() };
        one > other || first_put(other).is_some_and(|earlier| first_put(one).is_none_or(|later| later > earlier))
    }
}
