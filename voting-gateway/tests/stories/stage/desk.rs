//! What the organiser does on the side: corrections, a replacement, single members and a practice.

use serde_json::Value;
use voting_client::api::{MailKind, MemberDetails, NewCorrection, NewPractice, NewReplacement, RollAddition};
use voting_core::ElectionId;
use voting_core::entry::Wording;

use super::organiser::REASON;
use super::{Attempt, Corrected, Setback, Stage};
use crate::fault::{Fault, Law};
use crate::laws;
use crate::model::{Phase, Ruling};
use crate::story::{MISSING_TEXT, MISSING_YEAR, Step, Story, Who, address_of, decimal, full_name, label_of};

const NEW_ADDRESS: &str = "1 Quay Street";
/// Few, because each of them casts a ballot.
const INVENTED_VOTERS: u32 = 6;

impl Stage<'_, '_> {
    pub(super) async fn act_at_the_desk(&mut self, step: &Step) -> Attempt {
        let is_allowed = self.year.model.ruling(step) == Ruling::Allowed;
        // During a count, the server writes to the real ledger by itself. That would pass for a trace of a practice.
        let is_counting = self.year.model.votes.iter().any(|vote| vote.phase == Phase::Closed);
        match *step {
            // The model knows one wording, so it cannot follow a replacement that was drafted before the correction.
            Step::CorrectTitle | Step::Correct { .. } if is_allowed && self.year.draft.is_some() => Err(Setback::Pointless),
            Step::CorrectTitle => {
                let home = self.year.home();
                let title = self.office.election(home).show().await?.election.full.title.clone();
                self.correct(home, Wording::Title, &title, &format!("{title} {MISSING_YEAR}")).await
            }
            Step::Correct { item, takes_back } => self.correct_item(item, takes_back).await,
            Step::PrepareReplacement { stops } => {
                let mut request = NewReplacement::new(REASON);
                request.stop = Some(stops);
                self.year.draft = Some(self.office.election(self.year.home()).replace(&request).await?.id());
                Ok(())
            }
            Step::AnnounceReplacement => Box::pin(self.announce_replacement()).await,
            Step::AddLate { who } => self.add_singly(who).await,
            Step::EditMember { who } if is_allowed => self.edit_member(who).await,
            Step::EditMember { who } => {
                self.office.members().put(&label_of(who), &edited_details_of(self.story, who)).await?;
                Ok(())
            }
            Step::Practise if !is_counting => Box::pin(self.practise()).await,
            _ => Err(Setback::Pointless),
        }
    }

    async fn correct_item(&mut self, item: usize, takes_back: bool) -> Attempt {
        let (id, question) = (self.year.id(item)?, self.year.model.votes[item].rules.questions[0].clone());
        if question.is_motion() {
            return self.correct(id, Wording::QuestionText { question: 0 }, question.text, MISSING_TEXT).await;
        }
        let (place, name) = (Wording::Option { question: 0, option: 0 }, question.options[0]);
        let full_name = full_name(name);
        self.correct(id, place, name, &full_name).await?;
        if takes_back {
            let attempt = self.correct(id, place, &full_name, name).await;
            self.judge(Ruling::Allowed, attempt)?;
        }
        Ok(())
    }

    async fn correct(&mut self, id: ElectionId, place: Wording, old: &str, new: &str) -> Attempt {
        self.office.election(id).correct(&NewCorrection::new(place, new)).await?;
        let home = self.year.home();
        self.year.corrections.push(Corrected { id, home, old: old.to_owned(), new: new.to_owned() });
        Ok(())
    }

    /// A meeting's further round has the very words of the one before, so it must have that one's corrections too.
    pub(super) fn expect_corrections(&mut self, item: usize) {
        let (id, home) = (self.year.latest(item), self.year.home());
        let model = &self.year.model;
        let question = &model.votes[item].rules.questions[0];
        for name in question.options.iter().filter(|name| model.corrected.contains(&(question.title, **name))) {
            let (old, new) = if question.is_motion() { (question.text, MISSING_TEXT.to_owned()) } else { (*name, full_name(name)) };
            self.year.corrections.push(Corrected { id, home, old: old.to_owned(), new });
        }
    }

    /// Nobody gets a new link. The replacement opens at once, as a run-off does.
    async fn announce_replacement(&mut self) -> Attempt {
        let (earlier, id) = (self.year.home(), self.year.draft.take().ok_or(Setback::Pointless)?);
        let links = self.office.election(earlier).invitations().await?;
        if self.story.has_trustees() {
            self.send_trustees_keys(&self.office.election(id)).await?;
        }
        self.publish_with_ceremony(id).await?;
        let opened = self.open_election(id).await;
        self.judge(Ruling::Allowed, opened)?;
        laws::desk::check_old_link(&self.site.device(), &links[0].link, id).await?;
        // The page of the old link passes its code on like this.
        self.year.links.extend(links.into_iter().map(|link| ((id, link.label), format!("/vote/{id}#{}", link.code))));
        let shown = self.office.election(id).show().await?.election;
        laws::desk::check_title(&shown.full.title, earlier, &self.year)?;
        let next = laws::run_off::check_repeat(&self.year.model, 0, &shown.contests)?;
        self.year.model.replace(next.questions, next.withdrawn);
        self.year.homes.pop();
        self.year.homes.push(id);
        (self.year.ids[0], self.year.replacement) = (Some(id), Some(id));
        Ok(())
    }

    async fn add_singly(&mut self, who: Who) -> Attempt {
        self.office.members().put(&label_of(who), &details_of(self.story, who)).await?;
        let [first, second] = self.site.officers().await.clone().map(|officer| officer.election(self.year.home()));
        // Adding somebody who is on the roll changes nothing.
        let missing = first.add_member(&RollAddition::new(label_of(who)).because(REASON)).await?.missing;
        let request = missing.ok_or(Setback::Pointless)?.request;
        let number = request.ok_or_else(|| Fault::new(Law::WhatIsAllowedWorks, "Nobody is asked to approve the addition."))?;
        self.give_up_unless(second.agree_to_late_voters(number).await, second.decline_late_voters(number)).await
    }

    async fn edit_member(&self, who: Who) -> Attempt {
        let (members, roll, label) = (self.office.members(), self.office.election(self.year.home()), label_of(who));
        // Other stories share the list, so it may have somebody else under this number.
        members.put(&label, &details_of(self.story, who)).await?;
        let before = roll.hand_out_link(&label).await?;
        let saved = members.put(&label, &edited_details_of(self.story, who)).await?;
        let outdated = saved.outdated_rolls.iter().find(|outdated| outdated.election == roll.id().to_string());
        let unnoticed = || Fault::new(Law::WhatPeopleAreToldIsTrue, "The organiser is not told that the roll is outdated.");
        members.update_roll(outdated.ok_or_else(unnoticed)?).await?;
        Ok(laws::desk::check_moved(&before, &roll.hand_out_link(&label).await?, NEW_ADDRESS)?)
    }

    async fn practise(&self) -> Attempt {
        let (home, mut request) = (self.year.home(), NewPractice::default());
        request.voters = Some(INVENTED_VOTERS);
        let before = self.site.traces(home).await;
        let practice = self.office.election(home).practise(&request).await?;
        practice.election().mail(MailKind::Invitation).await?;
        practice.simulate_voters().await?;
        let took_part = if self.story.is_meeting() {
            practice.meeting().show_full().await?.present.voters > 0
        } else {
            let shown: Value = practice.client().get(&format!("/elections/{}", practice.election().id())).await?;
            shown["voted"].as_u64() > Some(0)
        };
        practice.end().await?;
        Ok(laws::desk::check_practice(took_part, &before, &self.site.traces(home).await)?)
    }
}

/// A new address, and one vote more. A roll that is announced takes only the address, so every count must go by the old weight.
fn edited_details_of(story: &Story, who: Who) -> MemberDetails {
    details_of(story, who).with_postal(NEW_ADDRESS).with_weight(decimal(story.members[who].hundredths + 100, 2))
}

/// What a secretary types for one member. It is what their row in a list says.
fn details_of(story: &Story, who: Who) -> MemberDetails {
    let member = story.members[who];
    let mut details = MemberDetails::named(story.name_of(who)).with_weight(decimal(member.hundredths, 2));
    details.email = member.has_address.then(|| address_of(who));
    details.in_group("Section", member.section())
}
