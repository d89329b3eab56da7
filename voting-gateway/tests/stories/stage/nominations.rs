//! Members nominate the last candidate of a question, with the links that they then vote with.

use voting_client::Nominations;
use voting_client::api::full::NewContest;
use voting_client::api::{NewNomination, NominationCall, NominationDecision, NominationRules, NominationSupport, NomineeConsent};
use voting_core::seams::Clock as _;

use super::organiser::REASON;
use super::{Attempt, Stage};
use crate::fault::{Fault, Law};
use crate::site::PERIOD;
use crate::story::{NOMINATORS, REFUSED_NOMINEE, Who, label_of};

/// The call has only one post.
const POST: u16 = 1;

impl Stage<'_, '_> {
    /// Leaves an item's nominee off its questions, if it has one.
    pub(super) fn await_nominee(&self, item: usize, contests: &mut [NewContest]) {
        if self.year.model.nominated == Some(item) {
            let (contest, nominee) = (&mut contests[0], self.story.agenda[item].questions[0].last_candidate());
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
        office.decide(number, &NominationDecision::admit()).await?;

        let mut own = NewNomination::for_post(POST);
        own.name = Some(REFUSED_NOMINEE.to_owned());
        office.decide(page.propose(&own).await?.number, &NominationDecision::refuse(REASON)).await?;
        office.close_early().await?;
        self.sessions.clear();
        self.year.nominated_in = Some(home);
        Ok(())
    }

    async fn nominations_of(&mut self, who: Who) -> Attempt<Nominations> {
        let member = self.member(who).await?;
        Ok(member.client().nominations(member.election_id()))
    }
}
