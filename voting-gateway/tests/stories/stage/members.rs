//! What members do.

use voting_client::{Choice, Error, Voter};

use super::{Attempt, Confirmed, Setback, Stage};
use crate::fault::{Fault, Law};
use crate::laws;
use crate::model::{Phase, Ruling};
use crate::story::own_rules::{OpenLists, employer_of};
use crate::story::{Answer, GUEST, Hand, Mind, Name, Person, Question, Step, Who, label_of};

impl Stage<'_, '_> {
    /// Opens the link of a member or the guest on their device.
    pub(super) async fn member(&mut self, who: Who) -> Attempt<Voter> {
        let home = self.year.home();
        if !self.sessions.contains_key(&(who, home)) {
            let (roll, label) = (self.office.election(home), self.year.label(who));
            let known = self.year.links.get(&(home, label.clone())).filter(|_| !self.year.model.is_erased).cloned();
            let link = if known.is_some() {
                known
            } else if who == GUEST {
                Some(roll.hand_out_link(&label).await?.link)
            } else if self.story.desk.has_short_links {
                Some(roll.short_link(&label, None).await?.link)
            } else {
                roll.invitations().await?.into_iter().find(|link| link.label == label).map(|link| link.link)
            };
            if link.is_none() && self.year.model.roll.contains(&who) && !self.year.model.is_erased {
                return Err(Fault::new(Law::WhatIsAllowedWorks, format!("{} has no link.", Person(who))).into());
            }
            let device = self.devices.entry(who).or_insert_with(|| self.site.device());
            self.sessions.insert((who, home), device.with_link(link.ok_or(Setback::Pointless)?).await?);
        }
        Ok(self.sessions[&(who, home)].clone())
    }

    pub(super) async fn pass_the_door(&mut self, who: Who, hand: Hand, arrives: bool) -> Attempt {
        let meeting = self.meeting()?;
        match (hand, arrives) {
            (Hand::Office, true) => drop(meeting.check_in_full(&self.year.label(who)).await?),
            (Hand::Office, false) => drop(meeting.check_out_full(&self.year.label(who)).await?),
            (Hand::Own, true) => drop(self.member(who).await?.check_in_full().await?),
            (Hand::Own, false) => drop(self.member(who).await?.check_out_full().await?),
        }
        Ok(())
    }

    pub(super) async fn change_proxy(&mut self, who: Who, holder: Option<Who>, hand: Hand) -> Attempt {
        match (hand, holder) {
            (Hand::Office, _) => {
                let roll = self.office.election(self.year.home());
                roll.record_proxy_full(&label_of(who), holder.map(|holder| self.year.label(holder)).as_deref()).await?;
            }
            (Hand::Own, None) => drop(self.member(who).await?.revoke_proxy_full().await?),
            (Hand::Own, Some(holder)) => {
                // The holder tells the member which of several namesakes they are.
                let (member, pseudonym) = (self.member(who).await?, self.member(holder).await?.standing_full().await?.pseudonym);
                let found =
                    member.find_holders(self.story.name_of(holder)).await?.into_iter().find(|found| found.pseudonym == pseudonym);
                let missing = || Fault::new(Law::WhatIsAllowedWorks, "The search does not find the holder.").into();
                member.grant_proxy_full(&found.ok_or_else(|| if who == holder { Setback::Pointless } else { missing() })?).await?;
            }
        }
        Ok(())
    }

    pub(super) async fn decline_proxy(&mut self, who: Who) -> Attempt {
        let holder = self.year.model.holder_of(who).ok_or(Setback::Pointless)?;
        let (phone, is_allowed) = (self.member(holder).await?, self.year.model.ruling(&Step::Decline { who }) == Ruling::Allowed);
        let number = self.proxy_number(&phone, who).await?;
        phone.decline_proxy(number.ok_or_else(|| without_proxy(holder, is_allowed))?).await?;
        Ok(laws::told::check_declined(&self.member(who).await?, self.story.name_of(holder)).await?)
    }

    pub(super) async fn cast(&mut self, item: usize, who: Who, caster: Who, mind: &Mind) -> Attempt {
        let (id, mut voter) = (self.year.id(item)?, self.member(caster).await?);
        let is_allowed = self.year.model.ruling(&Step::Cast { item, who, caster, mind: mind.clone() }) == Ruling::Allowed;
        if self.story.is_meeting() {
            voter = voter.in_vote(id);
        }
        if who == caster {
            // A vote that is only on the agenda is hidden from members.
            if self.year.model.votes[item].phase != Phase::Waiting {
                laws::told::check_standing(&voter, is_allowed).await?;
            }
        } else {
            let number = self.proxy_number(&voter, who).await?;
            voter = voter.by_proxy(number.ok_or_else(|| without_proxy(caster, is_allowed))?);
        }
        let (vote, answers) = (&self.year.model.votes[item], self.year.model.answers(item, who, mind));
        let asked = vote.rules.questions.iter().zip(&vote.withdrawn).zip(&answers);
        let choices = asked.filter_map(|((question, withdrawn), answer)| Some(choice(question, withdrawn, answer.as_ref()?)));
        let cast = voter.cast(choices).await;
        // "You have already voted" would make a holder believe that nothing is left to do.
        let is_misleading = matches!(&cast, Err(error @ Error::Refused(_)) if error.has_code("already_voted"));
        if is_misleading && !vote.online.contains_key(&who) {
            return Err(Fault::new(Law::WhatPeopleAreToldIsTrue, "The answer is that a ballot is already recorded.").into());
        }
        let cast = cast?;
        if !cast.is_new {
            let stands = vote.online.get(&who).is_some_and(|ballot| (ballot.caster, &ballot.answers) == (caster, &answers));
            let untrue = Fault::new(Law::NoBallotVanishes, "The device shows an earlier receipt, and casts nothing.");
            return Err(if is_allowed && !stands { untrue.into() } else { Setback::Pointless });
        }
        let ballot = cast.ballot.ballot;
        self.year.confirmed.push(Confirmed { place: self.place, who, caster, ballot, voter, is_known_to_be_replaced: false });
        Ok(())
    }

    async fn proxy_number(&self, holder: &Voter, who: Who) -> Attempt<Option<u32>> {
        let (name, number) = (self.story.name_of(who), label_of(who));
        let held = holder.standing_full().await?.holds;
        let found = held.iter().find(|proxy| proxy.name == name && proxy.distinction.as_ref().is_none_or(|own| *own == number));
        Ok(found.map(|proxy| proxy.number))
    }
}

/// A holder does not find a proxy on their page. That is a fault if the model lets them use it.
fn without_proxy(holder: Who, is_allowed: bool) -> Setback {
    let fault = Fault::new(Law::WhatIsAllowedWorks, format!("{} does not have that proxy.", Person(holder)));
    if is_allowed { fault.into() } else { Setback::Pointless }
}

fn choice(question: &Question, withdrawn: &[Name], answer: &Answer) -> Choice {
    match answer.clone() {
        names if names.is_empty() => Choice::Blank,
        names if question.own.open_lists == Some(OpenLists::StrikeOuts) => {
            let list = employer_of(names[0]).unwrap();
            let struck = question.people_on(list).into_iter().filter(|name| !names.contains(name) && !withdrawn.contains(name));
            Choice::list_without(list, struck)
        }
        names if question.own.is_yes_no => {
            let (no, yes): (Answer, Answer) = names.into_iter().partition(|&name| question.says_no(answer, name));
            Choice::yes_no(yes, no)
        }
        names if question.is_ranked() => Choice::ranked(names),
        names if question.is_scored() => Choice::scored(names.iter().map(|name| (*name, question.worth(answer, name) as u16))),
        names => Choice::several(names),
    }
}
