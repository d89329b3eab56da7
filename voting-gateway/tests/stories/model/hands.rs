//! Holds a decision without ballots against its question's rules.
//!
//! A hand shows no weight and no group. So a claim is refused only if it fails at best, and a rejection only if the proposal
//! succeeds at worst.

use std::collections::BTreeSet;

use voting_client::api::DecidedBy;
use voting_core::count::MajorityBase;

use super::Model;
use super::count::share_needed;
use super::rulings::{Check, refuse_if};
use crate::story::own_rules::OwnQuorum;
use crate::story::{Declaration, Question, Who};

/// A question, and those who could raise a hand on it.
pub(super) struct Hall<'a> {
    model: &'a Model<'a>,
    question: &'a Question,
    /// Those who are present or represented, and may answer.
    attendees: Vec<Who>,
    /// The same, without those whose holders are bound by an early ballot.
    voters: Vec<Who>,
}

/// A show of hands, and the way in which its doubts are read.
#[derive(Clone, Copy)]
struct Show {
    in_favour: usize,
    against: usize,
    /// 1 if the chair adds a vote in favour. It counts in no group.
    casting: u64,
    is_at_best: bool,
}

/// The votes behind a show of hands, among some members.
struct Votes {
    in_favour: u64,
    against: u64,
    /// Of those against together with those who abstain.
    others: u64,
}

impl<'a> Hall<'a> {
    pub(super) fn new(model: &'a Model<'a>, question: &'a Question, instructed: &BTreeSet<Who>) -> Self {
        let attendees: Vec<Who> = model.attendees(true).into_iter().filter(|who| model.may_answer(question, *who)).collect();
        let voters = attendees.iter().copied().filter(|who| model.present.contains(who) || !instructed.contains(who)).collect();
        Self { model, question, attendees, voters }
    }

    /// `can_be_wrongly_rejected` is false if nobody has said which majority the matter needs, or nobody could be elected.
    pub(super) fn check(mut self, declaration: Declaration, can_be_wrongly_rejected: bool) -> Check {
        let (model, question) = (self.model, self.question);
        refuse_if(!model.has_quorum(), "there is no quorum")?;
        if let Some((in_favour, against)) = declaration.hands {
            let is_casting_vote = declaration.by == DecidedBy::CastingVote;
            let fits = if is_casting_vote { in_favour == against } else { !declaration.is_carried || in_favour > against };
            refuse_if(!fits, "the figures say otherwise")?;
            let most = if model.has_check_in { self.voters.len() } else { model.roll.len() };
            refuse_if((in_favour + against) as usize > most, "there are more hands than members who could raise one")?;
        }
        refuse_if(model.has_check_in && model.attendees(true).is_empty(), "nobody attends")?;
        let take_part = if question.own.quorum == Some(OwnQuorum::Attendance) { &self.attendees } else { &self.voters };
        refuse_if(!model.make_own_quorum(question, take_part, &model.roll), "too few attend for the vote's own quorum")?;
        if !model.has_check_in {
            // The whole roll may be there, but nothing says who.
            let has_weights = model.roll.iter().any(|who| model.weight(*who) != 1);
            let needs_weights = !question.is_by_head || (question.takes_marks() && question.own.needs_both_units);
            if (has_weights && needs_weights) || (question.takes_marks() && question.own.needs_youth) {
                return Ok(());
            }
            self.voters = model.roll.iter().copied().filter(|who| model.may_answer(question, *who)).collect();
            self.attendees.clone_from(&self.voters);
        }
        self.check_majority(declaration, can_be_wrongly_rejected)
    }

    fn check_majority(&self, declaration: Declaration, can_be_wrongly_rejected: bool) -> Check {
        let is_casting_vote = declaration.by == DecidedBy::CastingVote;
        let at_best = |in_favour, against| Show { in_favour, against, casting: is_casting_vote.into(), is_at_best: true };
        let Some((in_favour, against)) = declaration.hands.map(|(in_favour, against)| (in_favour as usize, against as usize))
        else {
            let can_carry = if is_casting_vote {
                (1..=(self.voters.len() / 2).max(1)).any(|each| self.carries(at_best(each, each)))
            } else {
                self.carries(at_best(self.voters.len(), 0))
            };
            return refuse_if(declaration.is_carried && !can_carry, "too few attend for its majority");
        };
        if declaration.is_carried {
            refuse_if(!self.carries(at_best(in_favour, against)), "the hands miss its majority")?;
        }
        let has_surely_won = self.carries(Show { in_favour, against, casting: 0, is_at_best: false });
        if is_casting_vote {
            return refuse_if(self.question.is_motion() && has_surely_won, "the tied hands have carried it already");
        }
        let own = &self.question.own;
        let has_bar = self.question.majority.is_some() || own.have_further_sums() || own.has_default;
        let can_tell = self.question.is_motion() || (in_favour > against && (self.question.takes_marks() || !has_bar));
        refuse_if(!declaration.is_carried && can_be_wrongly_rejected && can_tell && has_surely_won, "the hands reach its majority")
    }

    fn carries(&self, show: Show) -> bool {
        let (model, question) = (self.model, self.question);
        let votes = self.votes(show, |_| true, |who| model.weight_in(question, who), show.casting);
        let has_rival = question.is_motion() || (question.seats == 1 && question.options.len() > 1);
        let needs_lead = question.own.is_yes_no || (has_rival && !(question.is_motion() && question.majority.is_some()));
        if votes.in_favour == 0 || (needs_lead && votes.in_favour <= votes.against) {
            return false;
        }
        // Hands give no points and no ranks.
        if !question.takes_marks() {
            return true;
        }
        let has_share = |votes: Votes| question.is_its_share(votes.in_favour, votes.in_favour + votes.against);
        let of_youth = self.votes(show, |who| model.story.members[who].is_youth, |who| model.weight_in(question, who), 0);
        let in_other_unit = self.votes(show, |_| true, |who| if question.is_by_head { model.weight(who) } else { 1 }, show.casting);
        self.has_majority(show, &votes)
            && (!question.own.needs_youth || has_share(of_youth))
            && (!question.own.needs_both_units || has_share(in_other_unit))
    }

    fn has_majority(&self, show: Show, votes: &Votes) -> bool {
        let (model, question) = (self.model, self.question);
        let Some(majority) = question.majority else { return true };
        let weight = |who: &Who| model.weight_in(question, *who);
        let base = match majority.base() {
            MajorityBase::Cast => votes.in_favour + votes.against,
            MajorityBase::WithAbstentions => votes.in_favour + votes.others,
            MajorityBase::Present if show.is_at_best && !model.has_check_in => votes.in_favour - show.casting + votes.others,
            MajorityBase::Present => self.attendees.iter().map(weight).sum(),
            _ => model.roll.iter().filter(|who| model.may_answer(question, **who)).map(weight).sum(),
        };
        votes.in_favour >= share_needed(majority, base)
    }

    fn votes(&self, show: Show, is_among: impl Fn(Who) -> bool, weight: impl Fn(Who) -> u64, casting: u64) -> Votes {
        let mut weights: Vec<u64> = self.voters.iter().copied().filter(|who| is_among(*who)).map(weight).collect();
        weights.sort_unstable();
        let outsiders = self.voters.len() - weights.len();
        let most = |hands: usize| weights.iter().rev().take(hands).sum::<u64>();
        let least = |hands: usize| weights.iter().take(hands.saturating_sub(outsiders)).sum::<u64>();
        if show.is_at_best {
            return Votes { in_favour: most(show.in_favour) + casting, against: least(show.against), others: least(show.against) };
        }
        let others = most(self.voters.len().saturating_sub(show.in_favour).max(show.against));
        Votes { in_favour: least(show.in_favour) + casting, against: most(show.against), others }
    }
}
