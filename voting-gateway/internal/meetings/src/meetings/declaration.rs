//! Turns what a chair declares into a decision for the ledger, and refuses what contradicts the agenda or the attendance.
//!
//! Nothing here can show that a declaration is true. The checks catch slips: the wrong button, name or figure.

use std::collections::BTreeSet;

use voting_api::codes::Code;
use voting_api::motions::is_proposal;
use voting_api::{DecidedBy, DecisionOutcome, NewDecision, OpenTie};
use voting_core::election::{Contest, MAX_TEXT_BYTES};
use voting_core::entry::{Decision, Hands, Manner, Proceeding, Ruling, Wording};
use voting_core::ids::ItemId;
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{
    Business, Item, Matter, Moved, Outline, as_corrected, candidates, corrected_wording, spellings,
};
use voting_gateway_elections::elections::outcome::{Candidate, is_public};
use voting_gateway_elections::elections::own_rules::default_option;
use voting_gateway_elections::elections::preconditions::check_nominated;

use super::early::check_decision_sets_aside;
use super::hands::{check_in_hall, check_on_tie};
use super::order::{
    already_decided, check_nobody_is_voting, check_not_being_amended, check_open, check_sitting, check_undecided, check_unsettled,
    invalid, item_id, line, out_of_order, passage, wrong_choice,
};

/// A request to record a decision, with its texts tidied.
pub(super) struct Declaration {
    subject: Option<ItemId>,
    /// The id that it gets if it is a matter from the floor.
    new_id: ItemId,
    contest: Option<u16>,
    title: Option<String>,
    wording: Option<String>,
    manner: Manner,
    outcome: Option<DecisionOutcome>,
    elected: Vec<String>,
    hands: Option<Hands>,
    sets_aside_early_ballots: bool,
}

/// The decision that a declaration amounts to.
pub(super) struct Finding {
    pub(super) decision: Decision,
    /// Whether the ledger has it already.
    pub(super) is_recorded: bool,
}

/// What the meeting was asked.
enum Asked {
    /// Whatever the chair says: it was never set up as a vote.
    Anything,
    Proposal,
    Election {
        candidates: Vec<String>,
        seats: u16,
        /// The original and the present spelling of each name that was corrected.
        typos: Vec<(String, String)>,
    },
}

impl Asked {
    /// `candidates` may have their original or their present names.
    fn election(vote: &ElectionState, contest: u16, candidates: &[String], seats: u16) -> Self {
        let spellings = spellings(vote, contest);
        let is_present = |name: &str| spellings.iter().any(|(_, present)| *present == name);
        let mut typos = Vec::new();
        for (original, present) in spellings.iter().filter(|(original, _)| !is_present(original)) {
            typos.push(((*original).to_owned(), (*present).to_owned()));
        }
        let candidates = candidates.iter().map(|name| as_corrected(&spellings, name)).collect();
        Self::Election { candidates, seats, typos }
    }
}

impl Declaration {
    pub(super) fn of(new: &NewDecision, new_id: ItemId) -> Result<Self, Problem> {
        let names = new.elected.iter().flatten().enumerate().map(|(at, name)| line(&format!("elected[{at}]"), name));
        let title = new.title.as_deref().filter(|title| !title.trim().is_empty());
        Ok(Self {
            subject: new.subject.as_deref().map(item_id).transpose()?,
            new_id,
            contest: new.contest,
            title: title.map(|title| line("title", title)).transpose()?,
            wording: new.wording.as_deref().map(|wording| passage("wording", wording, MAX_TEXT_BYTES)).transpose()?,
            manner: match new.by {
                DecidedBy::Unopposed => Manner::Unopposed,
                DecidedBy::CastingVote => Manner::CastingVote,
                _ => Manner::Hands,
            },
            outcome: new.outcome,
            elected: names.collect::<Result<_, _>>()?,
            hands: new.hands.map(|hands| Hands::new(hands.in_favour, hands.against, hands.abstaining)),
            sets_aside_early_ballots: new.set_aside_early_ballots.unwrap_or(false),
        })
    }

    /// Returns the decision, if the meeting has it or can take it now.
    pub(super) fn examine(&self, outline: &Outline<'_>) -> Result<Finding, Problem> {
        let meeting = outline.meeting;
        check_open(meeting)?;
        if self.manner == Manner::CastingVote && !meeting.proceedings().procedure().has_casting_vote {
            return Err(out_of_order("refusal-no-casting-vote", &[]));
        }
        let Some(subject) = self.subject else { return self.examine_new_matter(outline) };
        let (item, moved) = outline.find(subject).ok_or(Code::NoItem)?;
        let business = moved.map_or(&item.own, |moved| &moved.own);
        let (decision, tie) = if business.has_ballot() {
            let (decision, tie) = self.on_tie(outline, business, subject)?;
            (decision, Some(tie))
        } else {
            (self.on_item(outline, item, moved)?, None)
        };
        match meeting.proceedings().decision(decision.subject, decision.contest) {
            Some((_, standing)) if *standing == decision => return Ok(Finding { decision, is_recorded: true }),
            Some((_, standing)) => return Err(already_decided(standing)),
            None => check_undecided(business)?,
        }
        check_can_decide(outline)?;
        if let Some(moved) = moved {
            check_unsettled(item, moved)?;
        }
        match tie {
            Some(tie) => check_on_tie(outline, &decision, tie)?,
            // Nobody has voted early on an amendment.
            None if moved.is_some() => check_in_hall(outline, &decision, &[])?,
            None => self.check_in_place_of_ballot(outline, item, &decision)?,
        }
        Ok(Finding { decision, is_recorded: false })
    }

    fn examine_new_matter(&self, outline: &Outline<'_>) -> Result<Finding, Problem> {
        let title = self.title.clone().ok_or_else(|| invalid("title", "refusal-decision-untitled", &[]))?;
        let decision = self.decision(self.new_id, title, self.wording.clone().unwrap_or_default(), &Asked::Anything)?;
        let just_recorded = outline.meeting.proceedings().iter().next_back().and_then(|last| match &last.proceeding {
            Proceeding::Decision(last) => Some(last.subject),
            _ => None,
        });
        // An earlier attempt has recorded it, or another chair has just recorded the same.
        let earlier = [Some(self.new_id), just_recorded].into_iter().flatten().find_map(|id| {
            let Matter::Floor(earlier) = outline.item(id)?.matter else { return None };
            let mut same = decision.clone();
            same.subject = id;
            (id == self.new_id || *earlier == same).then_some(same)
        });
        if let Some(decision) = earlier {
            return Ok(Finding { decision, is_recorded: true });
        }
        check_can_decide(outline)?;
        check_in_hall(outline, &decision, &[])?;
        Ok(Finding { decision, is_recorded: false })
    }

    /// Returns the decision that takes the place of a ballot on an item, or on its amendment.
    fn on_item(&self, outline: &Outline<'_>, item: &Item<'_>, moved: Option<&Moved<'_>>) -> Result<Decision, Problem> {
        let id = item.own.id;
        let title = item.title().to_owned();
        let decision = match (moved, item.matter) {
            (Some(moved), _) => {
                let id = moved.own.changed_round().map_or(moved.own.id, |round| round.id().into());
                self.decision(id, title, moved.amendment.wording.clone(), &Asked::Proposal)?
            }
            (None, Matter::Vote(first)) => {
                let changed = item.own.changed_round();
                let vote = changed.unwrap_or(first);
                let wording = changed.map_or(item.wording, corrected_wording);
                let wording = if wording == title { "" } else { wording };
                // Somebody who is named in spite of another office gets a refusal that says so.
                let question = if self.elected.is_empty() { outline.as_if_called(item) } else { item.question() };
                let decision = self.decision(vote.id().into(), title, wording.to_owned(), &asked_in(vote, question.as_ref())?)?;
                if let Ruling::Elected(names) = &decision.ruling
                    && self.elected.is_empty()
                {
                    check_goes_without_saying(item, vote, names)?;
                }
                decision
            }
            (None, Matter::Topic(_)) => self.decision(id, title, self.wording.clone().unwrap_or_default(), &Asked::Anything)?,
            (None, Matter::Floor(retracted)) => {
                let wording = self.wording.clone().unwrap_or_else(|| retracted.wording.clone());
                self.decision(id, self.title.clone().unwrap_or(title), wording, &Asked::Anything)?
            }
        };
        if self.title.as_ref().is_some_and(|given| *given != decision.title) {
            return Err(invalid("title", "refusal-decision-retitled", &[]));
        }
        if self.wording.as_deref().is_some_and(|given| !["", decision.wording.as_str(), item.wording].contains(&given)) {
            return Err(invalid("wording", "refusal-decision-reworded", &[]));
        }
        Ok(decision)
    }

    /// Returns the casting vote on a tie of ballots, and that tie. Without a `contest` it is the first tie, even if that is decided, so that a
    /// repeated request never reaches the next.
    fn on_tie(&self, outline: &Outline<'_>, business: &Business<'_>, subject: ItemId) -> Result<(Decision, OpenTie), Problem> {
        if business.is_voting() {
            check_nobody_is_voting(outline.state, outline.meeting)?;
        }
        if self.manner != Manner::CastingVote || self.hands.is_some() {
            return Err(out_of_order("refusal-decided-by-ballot", &[]));
        }
        let mut ties =
            business.ties(outline.state).into_iter().filter(|(vote, _)| subject == business.id || subject.vote() == vote.id());
        let Some((vote, tie)) = ties.find(|(_, tie)| self.contest.is_none_or(|contest| contest == tie.contest)) else {
            let id = if business.ballots().all(|vote| is_public(outline.state, vote)) {
                "refusal-no-tie"
            } else if business.ballots().any(ElectionState::may_have_open_tie) {
                "refusal-tie-for-a-person"
            } else {
                "refusal-result-not-public"
            };
            return Err(out_of_order(id, &[]));
        };
        let question = tie.contest;
        check_names_are_current(business, vote, question, &self.elected)?;
        let words = |place: Wording| vote.wording(&place).unwrap_or_default().to_owned();
        let asked =
            if tie.candidates.is_empty() { Asked::Proposal } else { Asked::election(vote, question, &tie.candidates, tie.seats) };
        if tie.seat_names.is_some() && self.elected.is_empty() {
            let id = if tie.seats == 1 { "refusal-name-one-in-order" } else { "refusal-name-in-order" };
            return Err(invalid("elected", id, &[("seats", &tie.seats.to_string())]));
        }
        let title = words(Wording::Question { question });
        let mut decision = self.ruled(vote.id().into(), title, words(Wording::QuestionText { question }), &asked)?;
        decision.contest = question;
        Ok((decision, tie))
    }

    /// Like [`Self::ruled`], for a subject that has only one question.
    fn decision(&self, subject: ItemId, title: String, wording: String, asked: &Asked) -> Result<Decision, Problem> {
        if self.contest.is_some_and(|contest| contest > 0) {
            return Err(invalid("contest", "refusal-decision-has-question", &[]));
        }
        self.ruled(subject, title, wording, asked)
    }

    fn ruled(&self, subject: ItemId, title: String, wording: String, asked: &Asked) -> Result<Decision, Problem> {
        let mut decision = Decision::new(subject, title, self.manner, self.ruling(asked)?);
        decision.wording = wording;
        decision.hands = self.hands;
        Ok(decision)
    }

    fn ruling(&self, asked: &Asked) -> Result<Ruling, Problem> {
        let has_names = !self.elected.is_empty();
        let elects = has_names || self.outcome == Some(DecisionOutcome::Elected);
        match (self.outcome, asked) {
            (Some(DecisionOutcome::Rejected), _) if has_names => Err(invalid("elected", "refusal-rejected-elects", &[])),
            (Some(DecisionOutcome::Rejected), _) => Ok(Ruling::Rejected),
            (None, _) if !has_names && self.manner != Manner::Unopposed => Err(invalid("outcome", "refusal-no-outcome", &[])),
            (_, Asked::Proposal) if elects => Err(invalid("outcome", "refusal-no-election", &[])),
            (_, Asked::Anything) if has_names => distinct(self.elected.clone()).map(Ruling::Elected),
            (_, Asked::Anything) if elects => Err(invalid("elected", "refusal-nobody-named", &[])),
            (_, Asked::Anything | Asked::Proposal) => Ok(Ruling::Carried),
            (_, Asked::Election { candidates, seats, typos }) => {
                let corrected =
                    |name: &String| typos.iter().find(|(typo, _)| typo == name).map_or(name, |(_, right)| right).clone();
                let names: Vec<String> = self.elected.iter().map(corrected).collect();
                chosen(&names, candidates, *seats).map(Ruling::Elected)
            }
        }
    }

    fn check_in_place_of_ballot(&self, outline: &Outline<'_>, item: &Item<'_>, decision: &Decision) -> Result<(), Problem> {
        if item.vote().is_none() {
            return check_in_hall(outline, decision, &[]);
        }
        // A vote that was called and then cancelled, say because the network failed, can still be taken by hands.
        if !item.is_waiting() && !item.own.votes.iter().any(|round| round.is_called()) {
            return Err(out_of_order("refusal-item-cancelled", &[("title", item.title())]));
        }
        check_not_being_amended(item)?;
        check_in_hall(outline, decision, &item.instructed_absentees(outline.meeting))?;
        check_decision_sets_aside(item, self.sets_aside_early_ballots)
    }
}

/// Checks that the meeting can decide anything now.
fn check_can_decide(outline: &Outline<'_>) -> Result<(), Problem> {
    check_sitting(outline.meeting)?;
    check_nobody_is_voting(outline.state, outline.meeting)
}

/// A casting vote is checked against the tied round, so it cannot be recorded with a name that only a later round has.
fn check_names_are_current(business: &Business<'_>, tied: &ElectionState, contest: u16, named: &[String]) -> Result<(), Problem> {
    for candidate in Candidate::all_in(tied, contest) {
        let Some(right) = business.corrected_name(business.question_of(tied, contest), &candidate) else { continue };
        let typo = candidate.name;
        if right != typo && named.iter().any(|name| name == right) {
            return Err(invalid("elected", "refusal-name-on-tied-ballot", &[("right", right), ("typo", &typo)]));
        }
    }
    Ok(())
}

/// Checks that the chair need not name those who are elected, because there are seats for all.
fn check_goes_without_saying(item: &Item<'_>, vote: &ElectionState, names: &[String]) -> Result<(), Problem> {
    // A meeting may choose a default option such as "Further discussion", but never as one of all its candidates.
    if vote.rules().contests.iter().any(|rules| default_option(vote.terms().bylaws(0), rules).is_some()) {
        return Err(invalid("elected", "refusal-default-option", &[]));
    }
    match item.seat_names() {
        Some(seats) if names.len() > 1 => {
            Err(wrong_choice("refusal-name-by-seat", |words| [("names", words.list(names)), ("order", seats.join(", "))]))
        }
        _ => Ok(()),
    }
}

/// `question` is the vote's only one.
fn asked_in(vote: &ElectionState, question: Option<&Contest>) -> Result<Asked, Problem> {
    check_nominated(vote.definition())?;
    let needs_ballots = |id: &str| Err(out_of_order(id, &[("title", &vote.definition().title)]));
    match question {
        Some(rules) if is_proposal(rules) => Ok(Asked::Proposal),
        Some(rules) if vote.terms().bylaws(0).apportions(rules) => needs_ballots("refusal-lists-need-ballots"),
        Some(rules) => Ok(Asked::election(vote, 0, &candidates(rules), rules.seats)),
        None => needs_ballots("refusal-questions-need-ballots"),
    }
}

/// Returns the candidates with these names, as the ballot spells them. Without a name, all are elected if there are seats for all.
fn chosen(names: &[String], candidates: &[String], seats: u16) -> Result<Vec<String>, Problem> {
    if candidates.is_empty() {
        return Err(invalid("elected", "refusal-no-candidate-left", &[]));
    }
    if names.is_empty() {
        if candidates.len() <= usize::from(seats) {
            return Ok(candidates.to_vec());
        }
        return Err(wrong_choice("refusal-choose-from", |words| [("names", words.list(candidates))]));
    }
    if names.len() > usize::from(seats) {
        let id = if seats == 1 { "refusal-more-than-one-named" } else { "refusal-too-many-named" };
        return Err(invalid("elected", id, &[("seats", &seats.to_string())]));
    }
    let spelt = |name: &String| {
        let exact = candidates.iter().find(|candidate| is_same_name(candidate, name));
        let found = exact.or_else(|| candidates.iter().find(|candidate| candidate.to_lowercase() == name.to_lowercase()));
        found.cloned().ok_or_else(|| {
            wrong_choice("refusal-not-standing", |words| [("name", name.clone()), ("names", words.list(candidates))])
        })
    };
    distinct(names.iter().map(spelt).collect::<Result<_, _>>()?)
}

fn distinct(names: Vec<String>) -> Result<Vec<String>, Problem> {
    let mut seen = BTreeSet::new();
    if let Some(name) = names.iter().find(|name| !seen.insert(name.as_str())) {
        return Err(invalid("elected", "refusal-named-twice", &[("name", name)]));
    }
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(names: &[&str]) -> Vec<String> {
        names.iter().map(|name| (*name).to_owned()).collect()
    }

    #[test]
    fn only_candidates_are_elected_and_no_more_than_there_are_seats() {
        let elect =
            |given: &[&str], seats| chosen(&names(given), &names(&["Ada", "Bob"]), seats).map_err(|it| it.detail().to_owned());
        assert_eq!(elect(&["bob"], 1), Ok(names(&["Bob"])));
        assert_eq!(elect(&[], 2), Ok(names(&["Ada", "Bob"])));
        assert_eq!(elect(&[], 1).unwrap_err(), "elected: choose from Ada and Bob");
        assert_eq!(elect(&["Ada", "Bob"], 1).unwrap_err(), "elected: name no more than 1 person");
        assert_eq!(elect(&["Ada", "ada"], 2).unwrap_err(), "elected: `Ada` is named twice");
        assert!(elect(&["Cyd"], 1).unwrap_err().contains("`Cyd` cannot be elected"));
    }
}
