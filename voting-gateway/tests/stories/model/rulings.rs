//! Which steps the guides allow.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::election::Precedence;

use super::{Ballot, Model, Phase, Session, Vote, decimals_of};
use crate::story::{Audience, CANDIDATES, GUEST, Hand, Item, Keep, NOMINATORS, Name, Step, Who};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ruling {
    Allowed,
    Refused(&'static str),
    /// What the step asks for is so already. It may be accepted or refused, but must change nothing.
    Harmless,
}

/// The first `Err` decides.
pub(super) type Check = Result<(), Ruling>;

pub(super) fn refuse_if(applies: bool, reason: &'static str) -> Check {
    if applies { Err(Ruling::Refused(reason)) } else { Ok(()) }
}

pub(super) fn harmless_if(applies: bool) -> Check {
    if applies { Err(Ruling::Harmless) } else { Ok(()) }
}

impl Model<'_> {
    pub(crate) fn ruling(&self, step: &Step) -> Ruling {
        self.check_proceedings(step).and_then(|()| self.check(step)).err().unwrap_or(Ruling::Allowed)
    }

    /// Says whether the election or meeting can be announced.
    pub(crate) fn ruling_on_announcing(&self) -> Ruling {
        // In a meeting with trustees or a partner, this holds for the groups of votes by name too.
        let as_if_secret = |rules: &Item| self.check_enough_voters(&Item { is_by_name: false, ..rules.clone() }, &self.roll);
        self.story.agenda.iter().try_for_each(as_if_secret).err().unwrap_or(Ruling::Allowed)
    }

    /// Whether a run-off, a replacement or next year's election could be set up in the same way without this member.
    pub(crate) fn can_do_without(&self, who: Who) -> bool {
        let (story, later) = (self.story, Self::new(self.story, &self.roll - &BTreeSet::from([who])));
        let is_named = story.questions().any(|question| question.audience == Audience::AllBut(who))
            || (story.nominated_item().is_some() && NOMINATORS.contains(&who));
        let needs_classes = story.is_guarded() && story.questions().any(|question| question.own.needs_youth);
        !is_named && !needs_classes && later.decimals == self.decimals && later.ruling_on_announcing() == Ruling::Allowed
    }

    fn check(&self, step: &Step) -> Check {
        match *step {
            Step::OpenMeeting => {
                harmless_if(self.session == Session::Open)?;
                refuse_if(self.session == Session::Over, "the meeting is over")
            }
            Step::Arrive { who, .. } | Step::Leave { who, .. } => {
                harmless_if(self.present.contains(&who) == matches!(step, Step::Arrive { .. }))?;
                refuse_if(self.session != Session::Open, "the meeting is not in session")?;
                self.check_on_roll(who)
            }
            Step::Grant { who, holder, hand } => {
                harmless_if(self.holder_of(who) == Some(holder))?;
                self.check_can_sign(who, hand)?;
                self.check_grant(who, holder)
            }
            Step::Revoke { who, hand } => {
                harmless_if(self.holder_of(who).is_none())?;
                self.check_can_sign(who, hand)?;
                refuse_if(self.is_over(), "voting is over")
            }
            Step::Decline { who } => {
                harmless_if(self.holder_of(who).is_none())?;
                refuse_if(self.is_over(), "voting is over")
            }
            Step::AddLate { who } => {
                refuse_if(self.roll.contains(&who), "they are on the roll")?;
                refuse_if(self.votes[0].struck.contains(&who), "they have been struck")?;
                refuse_if(self.is_over(), "voting is over")?;
                refuse_if(decimals_of(self.story.members[who].hundredths) > self.decimals, "their weight has more decimals")
            }
            Step::Strike { who } => {
                refuse_if(!self.story.desk.allows_striking, "striking was not announced")?;
                let is_in_time = matches!(self.votes[0].phase, Phase::Open | Phase::Closed);
                refuse_if(!is_in_time, "voters are struck from the opening to the final roll")?;
                refuse_if(self.votes[0].paper.contains_key(&who), "they are marked as having voted on paper")?;
                self.check_on_roll(who)
            }
            Step::OpenEarly { item } => {
                refuse_if(!self.story.is_meeting(), "only a meeting has early voting")?;
                harmless_if(matches!(self.votes[item].phase, Phase::Early | Phase::Open))?;
                refuse_if(self.votes[item].phase != Phase::Waiting, "the vote is over")?;
                self.check_enough_voters(&self.votes[item].rules, &self.roll)
            }
            Step::Open { item } => {
                let vote = &self.votes[item];
                harmless_if(vote.phase == Phase::Open)?;
                refuse_if(!matches!(vote.phase, Phase::Waiting | Phase::Early), "a vote cannot be reopened")?;
                let none = BTreeMap::new();
                self.check_call(item, &vote.rules, if self.needs_new_vote(item) { &none } else { &vote.online })
            }
            Step::Cast { item, who, caster, .. } => {
                refuse_if(self.votes[item].phase == Phase::Early && self.amended_wording(item).is_some(), "it has been amended")?;
                refuse_if(caster != who && self.is_instructed(item, who), "the member has voted early on the same question")?;
                self.check_ballot(&self.votes[item], who, caster)
            }
            Step::HandInPaper { item, who, .. } | Step::Unmark { item, who } => {
                let vote = &self.votes[item];
                harmless_if(vote.paper.contains_key(&who) == matches!(step, Step::HandInPaper { .. }))?;
                refuse_if(vote.rules.paper.is_none(), "the vote has no paper")?;
                refuse_if(!matches!(vote.phase, Phase::Open | Phase::Closed), "paper is marked from the opening to the count")?;
                refuse_if(!vote.entitled.contains(&who), "they are not entitled")?;
                refuse_if(!vote.rules.questions.iter().any(|question| self.may_answer(question, who)), "no question is for them")?;
                let is_holders = vote.represented.contains_key(&who) && !self.present.contains(&who);
                let is_bound = self.is_instructed(item, who) || self.would_replace_instruction(item, who);
                refuse_if(is_holders && is_bound, "their early ballot binds the holder")
            }
            Step::Withdraw { item, option } => self.check_withdrawal(&self.votes[item], option),
            Step::Close { item } => {
                harmless_if(matches!(self.votes[item].phase, Phase::Closed | Phase::Held | Phase::Published | Phase::Cancelled))?;
                refuse_if(self.votes[item].phase != Phase::Open, "the vote has not been opened")
            }
            Step::AnnounceOutcome { item } | Step::Publish { item } => {
                harmless_if(self.votes[item].phase == Phase::Published)?;
                refuse_if(self.votes[item].phase != Phase::Held, "the vote has no result")
            }
            Step::Again { item, keep } => self.check_again(item, keep),
            Step::Cancel { item } => {
                harmless_if(self.votes[item].phase == Phase::Cancelled)?;
                refuse_if(self.votes[item].is_counted(), "it has been counted")
            }
            Step::CloseMeeting => {
                refuse_if(self.is_voting(), "a vote is open")?;
                harmless_if(self.session == Session::Over)?;
                refuse_if(self.session == Session::Announced, "the meeting has not begun")
            }
            Step::CorrectTitle => refuse_if(self.is_over(), "voting is over"),
            Step::Correct { item, .. } => {
                refuse_if(self.is_decided(item), "it has been decided")?;
                refuse_if(self.votes[item].is_superseded, "a decision has ended its vote")?;
                refuse_if(!matches!(self.votes[item].phase, Phase::Waiting | Phase::Early | Phase::Open), "voting is over")
            }
            Step::PrepareReplacement { .. } | Step::AnnounceReplacement => {
                refuse_if(self.votes[0].is_counted(), "it has been counted")?;
                refuse_if(self.is_erased, "the roll is erased")
            }
            // The member list can always be edited. That leaves a roll alone which is finished, or does not have the member.
            Step::EditMember { who } => harmless_if(self.is_over() || !self.roll.contains(&who)),
            Step::Erase if self.story.is_meeting() => refuse_if(self.session != Session::Over, "the meeting is not over"),
            Step::Erase if self.votes[0].round == 1 => {
                refuse_if(!matches!(self.votes[0].phase, Phase::Published | Phase::Cancelled), "the election is not over")
            }
            _ => Ok(()),
        }
    }

    fn is_over(&self) -> bool {
        if self.story.is_meeting() {
            self.session == Session::Over
        } else {
            !matches!(self.votes[0].phase, Phase::Waiting | Phase::Open)
        }
    }

    /// In an election in which the first ballot counts, a voter stays with the device that cast it.
    pub(crate) fn is_bound_elsewhere(&self, who: Who) -> bool {
        !self.story.is_meeting() && !self.votes[0].rules.allows_revoting && self.votes[0].left_behind.contains(&who)
    }

    fn check_can_sign(&self, who: Who, hand: Hand) -> Check {
        refuse_if(hand == Hand::Own && self.is_bound_elsewhere(who), "they have voted on another device")
    }

    fn check_on_roll(&self, who: Who) -> Check {
        let is_admitted = who == GUEST && self.story.procedure.has_representative;
        refuse_if(!self.roll.contains(&who) && !is_admitted, "they are not on the roll")
    }

    pub(crate) fn has_a_question(&self, vote: &Vote, who: Who) -> bool {
        vote.rules.questions.iter().any(|question| self.may_answer(question, who))
    }

    fn check_grant(&self, who: Who, holder: Who) -> Check {
        refuse_if(self.story.proxies.is_none(), "proxies are not allowed")?;
        refuse_if(self.is_over(), "voting is over")?;
        self.check_on_roll(who).and(self.check_on_roll(holder))?;
        refuse_if(who == holder, "nobody holds their own proxy")?;
        let held = self.proxies.iter().filter(|(_, proxy)| proxy.holder == holder).map(|(member, _)| *member);
        let held: BTreeSet<_> = held.chain([who]).collect();
        self.check_caps(holder, &held)?;
        // A new proxy could be used at once in these votes, where the holder's earlier ballots count towards the limit.
        let takes_new_proxies = if self.story.is_meeting() { Phase::Early } else { Phase::Open };
        for vote in self.votes.iter().filter(|vote| vote.phase == takes_new_proxies) {
            self.check_caps(holder, &(&held | &vote.cast_for_others(holder)))?;
        }
        let is_due = |vote: &Vote| {
            let is_represented = vote.represented.get(&who).is_some_and(|proxy| self.proxies.get(&who) == Some(proxy))
                && !self.present.contains(&who);
            let has_voted = vote.online.contains_key(&who) || vote.paper.contains_key(&who);
            vote.phase == Phase::Open && is_represented && self.has_a_question(vote, who) && !has_voted
        };
        refuse_if(self.votes.iter().any(is_due), "the present holder has yet to cast their ballot")
    }

    fn check_caps(&self, holder: Who, members: &BTreeSet<Who>) -> Check {
        let caps = self.story.proxies.unwrap();
        let is_within_number = members.len() <= caps.most_held.into();
        let (weight, all) = (self.weight_of(members.iter().copied().chain([holder])), self.weight_of(self.roll.clone()));
        let is_within_share = caps.most_percent.is_none_or(|percent| 100 * weight <= u64::from(percent) * all);
        let is_within = if caps.either { is_within_number || is_within_share } else { is_within_number && is_within_share };
        refuse_if(!is_within, "the holder is at the limit")
    }

    fn check_call(&self, item: usize, rules: &Item, early: &BTreeMap<Who, Ballot>) -> Check {
        if !self.story.is_meeting() {
            return Ok(());
        }
        refuse_if(self.session != Session::Open, "the meeting is not in session")?;
        refuse_if(self.is_voting(), "another vote is open")?;
        refuse_if(!self.has_quorum(), "there is no quorum")?;
        self.check_offices(item, &rules.questions)?;
        self.check_enough_voters(rules, &self.entitled_at_call(early))
    }

    fn check_enough_voters(&self, rules: &Item, entitled: &BTreeSet<Who>) -> Check {
        let voters = rules.questions.iter().map(|question| entitled.iter().filter(|who| self.may_answer(question, **who)).count());
        refuse_if(voters.min() < Some(self.fewest_ballots(rules)), "too few may answer")?;
        let youth = entitled.iter().filter(|who| self.story.members[**who].is_youth).count();
        let mention_youth = rules.questions.iter().any(|question| question.own.mention_youth());
        refuse_if(mention_youth && youth < self.fewest_ballots(rules), "too few are in the group of a condition")
    }

    fn check_ballot(&self, vote: &Vote, who: Who, caster: Who) -> Check {
        refuse_if(!matches!(vote.phase, Phase::Early | Phase::Open), "the vote is not open")?;
        self.check_on_roll(who)?;
        refuse_if(vote.phase == Phase::Open && !vote.entitled.contains(&who), "they were not there when the vote opened")?;
        refuse_if(!self.has_a_question(vote, who), "no question is for them")?;
        refuse_if(vote.paper.contains_key(&who) && vote.rules.paper != Some(Precedence::OnlineWins), "they have voted on paper")?;
        let earlier = vote.online.get(&who).map(|ballot| ballot.caster);
        if caster == who {
            return refuse_if(earlier == Some(who) && !vote.rules.allows_revoting, "the first ballot counts");
        }
        refuse_if(self.holder_of(who) != Some(caster), "they do not hold that proxy")?;
        refuse_if(self.is_bound_elsewhere(caster), "the holder has voted on another device")?;
        let is_called = self.story.is_meeting() && vote.phase == Phase::Open;
        refuse_if(is_called && vote.represented.get(&who) != self.proxies.get(&who), "the proxy applies from the next vote")?;
        refuse_if(earlier == Some(who), "a holder cannot override the member")?;
        refuse_if(earlier.is_some() && !vote.rules.allows_revoting, "the first ballot counts")?;
        self.check_caps(caster, &(&vote.cast_for_others(caster) | &[who].into()))
    }

    fn check_withdrawal(&self, vote: &Vote, option: Name) -> Check {
        refuse_if(!CANDIDATES.contains(&option), "an answer cannot be withdrawn")?;
        refuse_if(!vote.standing(0).contains(&option), "they do not stand")?;
        refuse_if(matches!(vote.phase, Phase::Held | Phase::Published | Phase::Cancelled), "the vote is over")?;
        refuse_if(self.story.is_meeting() && vote.phase == Phase::Waiting, "a vote that has not opened is edited instead")?;
        refuse_if(vote.standing(0).len() == 1, "nothing would be left on the ballot")
    }

    fn check_again(&self, item: usize, keep: Keep) -> Check {
        let vote = &self.votes[item];
        let mut rules = vote.rules.clone();
        if let Some(run_off) = self.run_offs(item).first() {
            let can_drop_last =
                if run_off.is_ordered() { run_off.options(Keep::DropLast).is_some() } else { vote.offers.can_drop_last };
            refuse_if(keep == Keep::DropLast && !can_drop_last, "dropping the last is not on offer")?;
            refuse_if(self.is_erased, "the roll is erased")?;
            rules.questions = vec![run_off.among(run_off.options(keep).unwrap_or_default())];
        } else {
            refuse_if(!self.story.is_meeting() || keep != Keep::All, "no run-off is on offer")?;
            let is_over = vote.is_counted() || vote.phase == Phase::Cancelled;
            refuse_if(!vote.was_called || !is_over, "only a vote that was called and is over can be repeated")?;
            refuse_if(self.is_decided(item), "it has been decided")?;
        }
        self.check_call(item, &rules, &BTreeMap::new())
    }
}
