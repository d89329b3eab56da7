//! Sets an election or a meeting up, and announces it.

use std::time::Duration;

use serde_json::Value;
use voting_client::api::full::{NewContest, NewElection, NewMeeting, NewVote};
use voting_client::api::{
    Fraction, MajorityComparison, MeetingRules, NewRepresentative, NewSealing, NewTrustee, ProxyRulesModel, QuorumBase, QuorumRule,
    RollSource, RulesDocument, SecrecyRule, TieRule, VoteTime,
};
use voting_client::office::{Election, MemberImport, VoterList};
use voting_client::system::random_key;
use voting_client::{Draft, Trustee};
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Phase, RevoteRule, SERVER_TRUSTEE, Timing};
use voting_core::seams::Clock as _;
use voting_core::{Contest, CountMethodId, ElectionId};

use super::{Attempt, Stage, Year, until};
use crate::fault::{Fault, Law};
use crate::site::PERIOD;
use crate::story::own_rules::{OwnQuorum, OwnRules, TieChain, YOUTH};
use crate::story::{
    Audience, CANDIDATES, GUEST, Item, Occasion, PLACE, Procedure, Question, Quorum, REOPEN, Secrecy, Story, TOP_SCORE, Who,
    address_of, decimal, label_of,
};

pub(super) const TITLE: &str = "Annual vote";

impl Stage<'_, '_> {
    /// Takes the roll from `last_year`, or the whole meeting if the story copies it.
    pub(super) async fn announce(&mut self, last_year: Option<&Year<'_>>) -> Attempt {
        let story = self.story;
        if story.questions().any(|question| question.audience == Audience::Youth || question.own.mention_youth()) {
            let import = MemberImport::new(list_of(story, 0..story.members.len())).group_by(["Section"]);
            self.office.members().import(&import).await?;
        }
        let sealing = self.appoint_trustees();
        let home = match last_year {
            Some(earlier) if story.procedure.is_copied => self.copy_meeting(earlier).await?,
            _ => self.create(sealing.clone(), last_year).await?,
        };
        self.year.homes.push(home);
        if !story.is_meeting() {
            self.year.ids[0] = Some(home);
        }
        let meeting = self.office.meeting(home);
        for (place, item) in story.agenda.iter().enumerate() {
            if item.is_prepared() && self.year.ids[place].is_none() {
                let mut vote = new_vote(story, item, VoteTime::Later);
                self.await_nominee(place, &mut vote.contests);
                self.year.ids[place] = Some(meeting.ask(vote).await?.id());
            }
        }
        if story.procedure.has_representative {
            self.year.guest = Some(meeting.add_representative(&NewRepresentative::new(story.name_of(GUEST), None)).await?.label);
        }
        if story.desk.drops_labels && last_year.is_none() {
            Box::pin(self.drop_labels(sealing.clone())).await?;
        }
        if let Some(item) = self.year.model.nominated {
            Box::pin(self.hold_nominations(item)).await?;
            Box::pin(self.label_nominee(item, sealing)).await?;
        }
        self.year.earlier_labels = self.office.election(home).check_announcement().await?.earlier_labels;
        self.publish_with_ceremony(home).await
    }

    /// Saves a question whose candidates have labels, and takes it back. A meeting replaces its first vote, or removes a further one.
    async fn drop_labels(&mut self, sealing: Option<NewSealing>) -> Attempt {
        let story = self.story;
        let home = self.year.home();
        let own = OwnRules { has_maximum: true, ties: Some(TieChain::EldestThenPerson), ..OwnRules::default() };
        let options = CANDIDATES.to_vec();
        let question = Question { method: CountMethodId::Approval, options, own, ..Question::plain_motion("Steward") };
        let labelled = vec![new_contest(&question)];
        if !story.is_meeting() {
            let before = self.office.election(home).show().await?.election.full;
            let mut new = new_election(story, sealing);
            new.start_date = before.start_date;
            new.end_date = before.end_date;
            let mut contests = new.contests.take().unwrap();
            self.prepare_to_replace(&mut contests);
            for version in [labelled, contests] {
                new.contests = Some(version);
                self.office.client().put::<Value>(&format!("/elections/{home}"), &new).await?;
            }
            return Ok(());
        }
        let meeting = self.office.meeting(home);
        let mut vote = new_vote(story, &story.agenda[0], VoteTime::Later);
        self.prepare_to_replace(&mut vote.contests);
        let mut earlier = vote.clone();
        earlier.contests = labelled;
        if story.pick("labels", 2) == 0
            && let Some(id) = self.year.ids[0]
        {
            meeting.vote(id).replace_full(earlier).await?;
            meeting.vote(id).replace_full(vote).await?;
        } else {
            let removed = meeting.ask(earlier).await?.id();
            self.office.election(removed).delete().await?;
            self.year.removed_vote = Some(removed);
        }
        Ok(())
    }

    /// Rules are removed only by a request that says so.
    fn prepare_to_replace(&self, contests: &mut [NewContest]) {
        self.await_nominee(0, contests);
        contests[0].rules.get_or_insert_with(|| RulesDocument::from(&Bylaws::default()));
    }

    async fn create(&self, sealing: Option<NewSealing>, last_year: Option<&Year<'_>>) -> Attempt<ElectionId> {
        let roll = match self.story.occasion {
            Occasion::Election { .. } => self.office.create(self.draft(sealing)).await?,
            Occasion::Meeting { quorum } => {
                self.office.create_meeting_full(&new_meeting(self.story, quorum, sealing)).await?.roll()
            }
        };
        if self.story.is_members_only {
            roll.set_members_only(true).await?;
        }
        self.fill(&roll, last_year).await?;
        Ok(roll.id())
    }

    pub(super) async fn fill(&self, roll: &Election, last_year: Option<&Year<'_>>) -> Attempt {
        if let Some(earlier) = last_year {
            match (roll.fill_roll(&RollSource::election(earlier.home())).await, earlier.model.is_erased) {
                (Ok(_), true) => return Err(Fault::new(Law::WhatIsForbiddenIsRefused, "An erased roll was copied.").into()),
                (copied, false) => return Ok(copied.map(drop)?),
                (Err(_), true) => {}
            }
        }
        Ok(roll.enrol_from_file(list_of(self.story, self.year.model.roll.iter().copied())).await.map(drop)?)
    }

    /// Announces an election or a meeting. Its trustees, if it has any, make their key.
    pub(super) async fn publish_with_ceremony(&self, id: ElectionId) -> Attempt {
        self.site.await_partner().await?;
        let announce = async || {
            if self.story.is_meeting() {
                let announced = self.office.meeting(id).announce_full().await.map(|meeting| meeting.phase != "ready");
                return announced.or_else(|error| if error.has_code("ceremony_unfinished") { Ok(false) } else { Err(error) });
            }
            Ok(self.office.election(id).with_patience(Duration::ZERO).publish().await?.shown.election.phase != Phase::Ready)
        };
        if !announce().await? {
            until(async || {
                for trustee in self.trustees_of(id) {
                    trustee.step().await?;
                }
                Ok(announce().await?.then_some(()))
            })
            .await?;
        }
        Ok(())
    }

    /// The trustees come with empty wallets, so they do not remember what they decrypted before a restore.
    pub(super) fn trustees_of(&self, id: ElectionId) -> Vec<Trustee> {
        self.trustees.iter().map(|key| self.site.device().trustee(id, key.clone())).collect()
    }

    fn appoint_trustees(&mut self) -> Option<NewSealing> {
        let Secrecy::Trustees { with_server } = self.story.secrecy else { return None };
        self.trustees = (0..2 - usize::from(with_server)).map(|_| random_key().unwrap()).collect();
        let people = self.trustees.iter().zip(["Tess", "Theo"]).map(|(key, name)| (name, Some(key.public().to_string())));
        let trustees = people.chain(with_server.then_some((SERVER_TRUSTEE, None)));
        let trustees = trustees.map(|(name, key)| NewTrustee { name: name.to_owned(), key }).collect();
        Some(NewSealing { threshold: None, min_ballots: None, trustees })
    }

    fn draft(&self, sealing: Option<NewSealing>) -> Draft {
        let (story, mut new) = (self.story, new_election(self.story, sealing));
        self.await_nominee(0, new.contests.as_deref_mut().unwrap_or_default());
        let mut draft = Draft::from(new);
        if story.has_trustees() {
            draft = draft.short_ceremony();
        }
        if story.has_fixed_times() {
            let opens = self.site.clock.now().saturating_add(PERIOD);
            draft = draft.fixed_times(opens, opens.saturating_add(PERIOD));
        }
        draft
    }
}

/// Writes these members as a secretary's spreadsheet has them.
pub(super) fn list_of(story: &Story, members: impl DoubleEndedIterator<Item = Who>) -> VoterList {
    let row = |who: Who| {
        let member = &story.members[who];
        let address = if member.has_address { address_of(who) } else { String::new() };
        let section = member.section();
        format!("{},{},{address},{},{section}\n", label_of(who), story.name_of(who), decimal(member.hundredths, 2))
    };
    let rows: String = if story.is_listed_backwards { members.rev().map(row).collect() } else { members.map(row).collect() };
    VoterList::csv(format!("Member number,Name,Email,Weight,Section\n{rows}"))
}

/// It has no dates yet.
pub(super) fn new_election(story: &Story, sealing: Option<NewSealing>) -> NewElection {
    let (item, mut new) = (&story.agenda[0], NewElection::default());
    (new.title, new.contests) = (TITLE.to_owned(), Some(item.questions.iter().map(new_contest).collect()));
    (new.paper, new.revote, new.proxies) = (item.paper.map(Into::into), Some(revote(item).into()), proxy_rules(story));
    (new.secrecy, new.sealing) = ((story.secrecy == Secrecy::Open).then_some(SecrecyRule::Open), sealing);
    new.partner = story.has_partner().then_some(true);
    new.striking = story.desk.allows_striking.then_some(true);
    let timing = if story.has_fixed_times() { Timing::Fixed } else { Timing::Officer };
    new.timing = Some(timing.into());
    new
}

fn new_meeting(story: &Story, quorum: Option<Quorum>, trustees: Option<NewSealing>) -> NewMeeting {
    let half = Fraction { numerator: 1, denominator: 2, comparison: MajorityComparison::AtLeast };
    let quorum = quorum.map(|Quorum { is_by_weight, counts_proxies }| QuorumRule {
        members: None,
        of_members: (!is_by_weight).then_some(half),
        of_weight: is_by_weight.then_some(half),
        counts_proxies: Some(counts_proxies),
    });
    let mut new = NewMeeting::default();
    (new.title, new.quorum, new.proxies, new.trustees) = (TITLE.to_owned(), quorum, proxy_rules(story), trustees);
    new.secrecy = (story.secrecy == Secrecy::Open).then_some(SecrecyRule::Open);
    new.partner = story.has_partner().then_some(true);
    // A form sends these even if they are empty, and that must not change the meeting's format.
    new.place = Some((if story.procedure.has_place { PLACE } else { "" }).to_owned());
    new.rules = Some(further_rules(story.procedure));
    new
}

fn further_rules(procedure: Procedure) -> MeetingRules {
    let at_least = |members: usize| QuorumRule { members: (members > 0).then_some(members as u32), ..QuorumRule::default() };
    let mut rules = MeetingRules::default();
    (rules.casting_vote, rules.outside_holders) = (Some(procedure.has_casting_vote), Some(procedure.has_representative));
    rules.second_call_quorum = procedure.second_call.map(at_least);
    rules
}

pub(super) fn new_vote(story: &Story, item: &Item, when: VoteTime) -> NewVote {
    let mut new = NewVote::default();
    (new.contests, new.secret) = (item.questions.iter().map(new_contest).collect(), Some(story.is_secret(item)));
    (new.paper, new.revote, new.when) = (item.paper.map(Into::into), Some(revote(item).into()), Some(when));
    new
}

fn new_contest(question: &Question) -> NewContest {
    let Contest { title, options, .. } = Contest::new(question.title, question.method, question.options.clone());
    let mut new = NewContest::new(title, question.method, &options);
    (new.seats, new.max) = (Some(question.seats), (!question.is_scored()).then_some(question.most_choices() as u16));
    new.max_score = question.is_scored().then_some(TOP_SCORE);
    (new.motion, new.by_head) = (question.is_motion().then_some(true), question.is_by_head.then_some(true));
    (new.required_majority, new.quorum_percent) =
        (question.majority.map(Into::into), Some(question.quorum).filter(|percent| *percent > 0));
    if question.own.quorum == Some(OwnQuorum::Weight) {
        new.quorum_percent = Some(OwnQuorum::PERCENT_OF_WEIGHT);
        new.quorum_of = Some(QuorumBase::Weight);
    }
    new.text = (!question.text.is_empty()).then(|| question.text.to_owned());
    new.ties = Some(if question.ties_fail || question.is_motion() { TieRule::Fail } else { TieRule::Lot });
    new.reopen = question.options.iter().position(|option| *option == REOPEN).map(|option| option as u16);
    new.audience = match question.audience {
        Audience::Everyone => None,
        Audience::Youth => Some(voting_client::Audience::group("Section", "Youth").into()),
        Audience::AllBut(who) => Some(voting_client::Audience::everyone().except([label_of(who)]).into()),
    };
    new.rules = (!question.own.are_none()).then(|| RulesDocument::from(&question.bylaws()));
    new.groups = question.own.mention_youth().then(|| vec![voting_client::Audience::group("Section", "Youth").named(YOUTH).into()]);
    new
}

fn revote(item: &Item) -> RevoteRule {
    if item.allows_revoting { RevoteRule::LastCounts } else { RevoteRule::FirstCounts }
}

fn proxy_rules(story: &Story) -> Option<ProxyRulesModel> {
    story.proxies.map(|caps| ProxyRulesModel {
        most_held: caps.most_held,
        most_percent: caps.most_percent,
        either: Some(caps.either),
    })
}
