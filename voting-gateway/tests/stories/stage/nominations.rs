//! Members nominate the last candidate of a question, with the links that they then vote with.

use serde_json::Value;
use voting_client::Nominations;
use voting_client::api::full::NewContest;
use voting_client::api::{
    NewNomination, NewSealing, NominationCall, NominationDecision, NominationRules, NominationSupport, NomineeConsent,
    RulesDocument, VoteTime,
};
use voting_client::office::VoterList;
use voting_core::seams::Clock as _;

use super::organiser::REASON;
use super::setting::{list_of, new_election, new_vote};
use super::{Attempt, Stage};
use crate::fault::{Checked, Fault, Law, ensure};
use crate::site::PERIOD;
use crate::story::{NOMINATORS, REFUSED_NOMINEE, Who, label_of};

/// The call has only one post.
const POST: u16 = 1;

impl Stage<'_, '_> {
    /// Leaves an item's nominee off its questions and their rules, if it has one.
    pub(super) fn await_nominee(&self, item: usize, contests: &mut [NewContest]) {
        if self.year.model.nominated == Some(item) {
            let (contest, question) = (&mut contests[0], &self.story.agenda[item].questions[0]);
            let (nominee, mut bylaws) = (question.last_candidate(), question.bylaws());
            bylaws.candidates.retain(|candidate| candidate.name != nominee);
            contest.rules = contest.rules.is_some().then(|| RulesDocument::from(&bylaws));
            // Everybody must be on a list, and so would the place that is kept for the nominee. These rules come after the close.
            if question.own.open_lists.is_some() {
                contest.rules = None;
                contest.groups = None;
            }
            contest.options.retain(|option| option.name != nominee);
            (contest.nominated, contest.reopen) = (Some(true), contest.reopen.map(|option| option - 1));
        }
    }

    /// One member is proposed, accepts, is seconded and is admitted. The seconder stands too, and is refused.
    pub(super) async fn hold_nominations(&mut self, item: usize) -> Attempt {
        let (story, home, [proposer, nominee, seconder]) = (self.story, self.year.home(), NOMINATORS);
        let (roll, mut rules) = (self.office.election(home), NominationRules::default());
        rules.supporters = Some(2);
        let mut call = NominationCall::until(self.site.clock.now().saturating_add(PERIOD).to_string());
        call.rules = Some(rules);
        let office = roll.nominations();
        office.call(&call).await?;
        self.year.links.extend(roll.invitations().await?.into_iter().map(|link| ((home, link.label), link.link)));

        let (page, label) = (self.nominations_of(proposer).await?, label_of(nominee));
        let found = page.find_members(story.name_of(nominee)).await?.members;
        let found = found.into_iter().find(|member| member.distinction.as_ref().is_none_or(|own| *own == label));
        let mut proposal = NewNomination::for_post(POST);
        proposal.member = Some(found.ok_or_else(|| Fault::new(Law::WhatIsAllowedWorks, "The search misses the nominee."))?.id);
        proposal.name = Some(story.agenda[item].questions[0].last_candidate().to_owned());
        let number = page.propose(&proposal).await?.number;
        self.nominations_of(nominee).await?.answer(number, &NomineeConsent::new(true)).await?;
        let page = self.nominations_of(seconder).await?;
        page.support(number, &NominationSupport::new(true)).await?;
        let admit = NominationDecision::admit();
        self.check_needs_nominee("Admitting", office.decide(number, &admit)).await?;
        office.decide(number, &admit).await?;

        let mut own = NewNomination::for_post(POST);
        own.name = Some(REFUSED_NOMINEE.to_owned());
        office.decide(page.propose(&own).await?.number, &NominationDecision::refuse(REASON)).await?;
        self.check_needs_nominee("Closing", office.close_early()).await?;
        office.close_early().await?;
        self.check_warns_of_leaver(story.agenda[item].questions[0].last_candidate()).await?;
        self.sessions.clear();
        self.year.nominated_in = Some(home);
        Ok(())
    }

    /// Takes the nominee off the roll, and tries something that must then be refused. They come back with a new link.
    async fn check_needs_nominee<T>(&mut self, what: &str, attempt: impl Future<Output = voting_client::Result<T>>) -> Checked {
        let [_, nominee, _] = NOMINATORS;
        let roll = self.office.election(self.year.home());
        roll.remove_voters([label_of(nominee)]).await?;
        let answer = attempt.await.map(drop);
        let is_refused = answer.as_ref().is_err_and(|error| error.has_code("nomination_not_allowed"));
        ensure!(is_refused, WhatIsForbiddenIsRefused, "The nominee has left the roll. {what} gives {answer:?}.");
        roll.enrol_from_file(list_of(self.story, [nominee].into_iter())).await?;
        self.year.links.remove(&(roll.id(), label_of(nominee)));
        Ok(())
    }

    /// Takes the nominee off the roll after the close, and then gives their number to somebody else. The draft must say so both times.
    async fn check_warns_of_leaver(&mut self, name: &str) -> Checked {
        let [_, nominee, _] = NOMINATORS;
        let label = label_of(nominee);
        let roll = self.office.election(self.year.home());
        let warning = format!("{name} was nominated, but is no longer on the roll");
        let is_warned = async || -> voting_client::Result<bool> {
            Ok(roll.show().await?.election.full.differences.iter().any(|difference| difference.message.contains(&warning)))
        };
        ensure!(
            !is_warned().await?,
            WhatPeopleAreToldIsTrue,
            "The draft says that the nominee has left, but they are on the roll."
        );
        roll.remove_voters([label.clone()]).await?;
        ensure!(is_warned().await?, WhatPeopleAreToldIsTrue, "The nominee has left the roll, and the draft does not say so.");
        let successor = format!("Member number,Name,Email,Weight,Section\n{label},Quentin Oakes,successor@example.org,1,Adults\n");
        roll.enrol_from_file(VoterList::csv(successor)).await?;
        ensure!(
            is_warned().await?,
            WhatPeopleAreToldIsTrue,
            "Somebody else has the nominee's number, and the draft does not say so."
        );
        roll.remove_voters([label.clone()]).await?;
        roll.enrol_from_file(list_of(self.story, [nominee].into_iter())).await?;
        self.year.links.remove(&(roll.id(), label));
        Ok(())
    }

    /// Edits the question to give the nominee the labels that its rules go by, and to restore a spare seat. The draft must keep the hash of the nominations.
    pub(super) async fn label_nominee(&self, item: usize, sealing: Option<NewSealing>) -> Attempt {
        let story = self.story;
        let own = &story.agenda[item].questions[0].own;
        if !own.use_labels() && own.open_lists.is_none() && !own.has_spare_seat {
            return Ok(());
        }
        let id = self.year.ids[item].unwrap();
        let draft = self.office.election(id);
        let before = draft.show().await?.election.full;
        if story.is_meeting() {
            let vote = self.office.meeting(self.year.home()).vote(id);
            vote.replace_full(new_vote(story, &story.agenda[item], VoteTime::Later)).await?;
        } else {
            let mut new = new_election(story, sealing);
            (new.start_date, new.end_date) = (before.start_date, before.end_date);
            draft.client().put::<Value>(&format!("/elections/{id}"), &new).await?;
        }
        let hash = draft.show().await?.election.full.nominations_hash;
        if hash.is_none() || hash != before.nominations_hash {
            return Err(Fault::new(Law::AllRecordsAgree, "Labelling the nominee has lost the hash of the nominations.").into());
        }
        Ok(())
    }

    async fn nominations_of(&mut self, who: Who) -> Attempt<Nominations> {
        let member = self.member(who).await?;
        Ok(member.client().nominations(member.election_id()))
    }
}
