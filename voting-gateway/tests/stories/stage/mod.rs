//! Plays a story against a server, through `voting-client`, and compares each step with the model.

mod chair;
mod copy;
mod counting;
mod decisions;
mod desk;
mod members;
mod nominations;
mod offers;
mod organiser;
mod setting;

use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::time::Duration;

use serde_json::Value;
use tokio::time::{sleep, timeout};
use voting_client::api::{DecisionModel, EarlierLabel, ResultAccount};
use voting_client::error::VoteError;
use voting_client::{Client, Error, Office, Voter};
use voting_core::{Ballot, Digest, ElectionId, SigningKey};

use crate::fault::{Checked, Fault, Law};
use crate::laws::harmless::{self, Facts};
use crate::model::proceedings::Decided;
use crate::model::{Model, Phase, Ruling, Session};
use crate::pairs::{Feature, Used};
use crate::rollback::Rollback;
use crate::site::Site;
use crate::story::{GUEST, Matter, Step, Story, Who, label_of};
use crate::{laws, words};

/// Only a stall takes this long.
const PATIENCE: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(10);

pub(crate) struct Stage<'a, 'b> {
    pub(crate) story: &'a Story,
    pub(crate) site: &'b mut Site,
    pub(crate) office: Office,
    pub(crate) year: Year<'a>,
    backup: Option<Year<'a>>,
    changed_since_backup: Vec<Who>,
    rollback: Option<Rollback>,
    /// Each member's device, and their session on it in each election.
    devices: BTreeMap<Who, Client>,
    sessions: BTreeMap<(Who, ElectionId), Voter>,
    trustees: Vec<SigningKey>,
    /// The place of the current step in the story.
    place: usize,
    diary: &'b mut Vec<String>,
    results: Vec<Value>,
}

/// All that a restore takes back.
#[derive(Clone)]
pub(crate) struct Year<'a> {
    pub(crate) model: Model<'a>,
    /// The meeting, or each round of the election.
    pub(crate) homes: Vec<ElectionId>,
    /// The latest round of each item. A vote from the floor has no id until it is opened.
    ids: Vec<Option<ElectionId>>,
    /// The ids of the topic and of the amendments, once they exist.
    subjects: BTreeMap<Matter, String>,
    /// What the server has answered to each of the model's decisions.
    declared: Vec<DecisionModel>,
    /// The guest's label, if they may hold proxies.
    guest: Option<String>,
    /// The links that members had before an election was announced, by its id and their label.
    links: BTreeMap<(ElectionId, String), String>,
    /// The election or meeting that has called for nominations.
    pub(crate) nominated_in: Option<ElectionId>,
    /// The labels of which the organiser was told before the announcement, and a vote that had left the agenda by then.
    pub(crate) earlier_labels: Vec<EarlierLabel>,
    pub(crate) removed_vote: Option<ElectionId>,
    pub(crate) corrections: Vec<Corrected>,
    /// A replacement before its announcement, and after it. It then has the earlier election's place among the homes.
    draft: Option<ElectionId>,
    pub(crate) replacement: Option<ElectionId>,
    /// The rounds that had been announced when the server was last restored.
    restored: Vec<ElectionId>,
    pub(crate) confirmed: Vec<Confirmed>,
    pub(crate) counted: Vec<Counted<'a>>,
    used: Used,
    is_finished: bool,
}

/// A ballot for which a member holds a receipt.
#[derive(Clone)]
pub(crate) struct Confirmed {
    /// The place of its step in the story.
    pub(crate) place: usize,
    pub(crate) who: Who,
    pub(crate) caster: Who,
    pub(crate) ballot: Ballot,
    pub(crate) voter: Voter,
    /// Whether the member has been told that their paper ballot counts instead.
    pub(crate) is_known_to_be_replaced: bool,
}

/// A correction that the server has accepted.
#[derive(Clone)]
pub(crate) struct Corrected {
    /// The election, meeting or vote that had the typo.
    pub(crate) id: ElectionId,
    pub(crate) home: ElectionId,
    pub(crate) old: String,
    pub(crate) new: String,
}

/// A round that has a result.
#[derive(Clone)]
pub(crate) struct Counted<'a> {
    pub(crate) id: ElectionId,
    pub(crate) home: ElectionId,
    pub(crate) item: usize,
    /// The model at the count.
    pub(crate) model: Model<'a>,
    pub(crate) accounts: Vec<ResultAccount>,
    /// The seed of its lots.
    pub(crate) lot: Digest,
    /// Whether a lot was drawn. It orders the table even if it decides no seat.
    pub(crate) has_lot: bool,
    pub(crate) is_held: bool,
    pub(crate) is_announced: bool,
}

/// Why a step was not taken.
pub(crate) enum Setback {
    Refused(Error),
    /// There is no way to try it, or nothing happened.
    Pointless,
    Fault(Fault),
}

pub(crate) type Attempt<T = ()> = Result<T, Setback>;

impl From<Error> for Setback {
    fn from(error: Error) -> Self {
        let is_refusal = match &error {
            Error::Refused(problem) => problem.status < 500 && problem.status != 401 && !problem.is_busy(),
            Error::Vote(error) => matches!(
                error,
                VoteError::CannotVote { .. }
                    | VoteError::NotEntitled { .. }
                    | VoteError::NoQuestion { .. }
                    | VoteError::BoundToOtherDevice
                    | VoteError::AlreadyVoted { .. }
                    | VoteError::VotedOnPaper { .. }
            ),
            Error::Choice(_) => true,
            _ => false,
        };
        if is_refusal { Self::Refused(error) } else { Self::Fault(error.into()) }
    }
}

impl From<Fault> for Setback {
    fn from(fault: Fault) -> Self {
        Self::Fault(fault)
    }
}

/// What a story has left behind.
#[derive(Default)]
pub(crate) struct Played<'a> {
    /// The last year. There is none if the organisation could not even announce its election.
    pub(crate) year: Option<Year<'a>>,
    /// The features of each question that was counted.
    pub(crate) features: Vec<BTreeSet<Feature>>,
    /// Each round's election and accounts, from which a page makes the spreadsheet.
    pub(crate) results: Vec<Value>,
}

/// Plays a story, and writes it into `diary`.
pub(crate) async fn play<'a>(story: &'a Story, site: &mut Site, diary: &mut Vec<String>) -> Checked<Played<'a>> {
    play_with(story, site, None, diary).await
}

/// Like [`play`], with a store that may go back in time.
pub(crate) async fn play_with<'a>(
    story: &'a Story,
    site: &mut Site,
    rollback: Option<Rollback>,
    diary: &mut Vec<String>,
) -> Checked<Played<'a>> {
    diary.extend(words::setting(story));
    let mut stage = Stage {
        story,
        office: site.office(),
        site,
        year: Year::new(Model::of(story)),
        backup: None,
        changed_since_backup: Vec::new(),
        rollback,
        devices: BTreeMap::new(),
        sessions: BTreeMap::new(),
        trustees: Vec::new(),
        place: 0,
        diary,
        results: Vec::new(),
    };
    let played =
        timeout(PATIENCE, Box::pin(stage.run())).await.unwrap_or_else(|_| Err(Fault::new(Law::NoDeadEnd, "Nothing moves.")));
    if let Some(error) = stage.site.take_server_error() {
        return Err(Fault::new(Law::NoServerError, error));
    }
    played
}

impl<'a> Year<'a> {
    fn new(model: Model<'a>) -> Self {
        let ids = vec![None; model.votes.len()];
        Self {
            model,
            homes: Vec::new(),
            ids,
            subjects: BTreeMap::new(),
            declared: Vec::new(),
            guest: None,
            links: BTreeMap::new(),
            nominated_in: None,
            earlier_labels: Vec::new(),
            removed_vote: None,
            corrections: Vec::new(),
            draft: None,
            replacement: None,
            restored: Vec::new(),
            confirmed: Vec::new(),
            counted: Vec::new(),
            used: Used::default(),
            is_finished: false,
        }
    }

    pub(crate) fn home(&self) -> ElectionId {
        *self.homes.last().unwrap()
    }

    /// What the office types for a member or the guest.
    pub(crate) fn label(&self, who: Who) -> String {
        if who == GUEST { self.guest.clone().unwrap_or_else(|| "nobody".to_owned()) } else { label_of(who) }
    }

    /// The casting vote that stands on the first question of a round.
    pub(crate) fn casting_vote(&self, round: ElectionId) -> Option<&Decided> {
        let (mut decisions, subject) = (self.model.proceedings.decisions.iter().zip(&self.declared), round.to_string());
        decisions
            .find(|(decided, answer)| decided.stands && answer.contest.is_some() && answer.subject == subject)
            .map(|both| both.0)
    }

    fn features(&self) -> Vec<BTreeSet<Feature>> {
        self.used.in_questions(&self.model, self.counted.iter().map(|counted| (&counted.model, counted.item, counted.lot)))
    }

    /// The id of an item's latest round, which must have one.
    pub(crate) fn latest(&self, item: usize) -> ElectionId {
        self.ids[item].unwrap()
    }

    fn id(&self, item: usize) -> Attempt<ElectionId> {
        self.ids[item].ok_or(Setback::Pointless)
    }
}

impl<'a> Stage<'a, '_> {
    async fn run(&mut self) -> Checked<Played<'a>> {
        let (ruling, attempt) = (self.year.model.ruling_on_announcing(), self.announce(None).await);
        self.diary.push("The organiser announces it.".to_owned());
        if !self.judge(ruling, attempt)? {
            return Ok(Played::default());
        }
        let mut features = Vec::new();
        let place_of_backup = self.story.pick("backup", self.story.steps.len());
        for (place, step) in self.story.steps.iter().enumerate() {
            self.place = place;
            if place == place_of_backup && self.rollback.is_none() {
                Box::pin(laws::stored::check_backup(self.site)).await?;
            }
            if Box::pin(self.is_stopped_by_rollback()).await? {
                return Ok(Played::default());
            }
            match step {
                Step::Finish => self.finish().await?,
                Step::ClearTheWay => self.clear_the_way().await?,
                Step::NextYear => {
                    self.publish_everything().await?;
                    Box::pin(laws::partner::check_recounts(self)).await?;
                    self.year.used.note_copy(self.story);
                    features.extend(self.year.features());
                    self.begin_next_year().await?;
                }
                step => self.take(step).await?,
            }
        }
        self.publish_everything().await?;
        Box::pin(laws::partner::check_recounts(self)).await?;
        features.extend(self.year.features());
        laws::stored::check_declared(self.site)?;
        self.check_no_false_alarm().await?;
        Ok(Played { year: Some(self.year.clone()), features, results: self.results.clone() })
    }

    /// Lets the store go back if that is due. Returns whether the server then says so, which ends the story.
    async fn is_stopped_by_rollback(&mut self) -> Checked<bool> {
        let Some(rollback) = &mut self.rollback else { return Ok(false) };
        let Some(told) = rollback.before_step(self.site, self.place).await else { return Ok(false) };
        self.diary.push(told);
        self.sessions.clear();
        self.site.sign_out();
        let alarms = laws::stored::alarms(self.site).await?;
        self.diary.extend(alarms.iter().cloned());
        Ok(!alarms.is_empty())
    }

    async fn check_no_false_alarm(&self) -> Checked {
        if self.rollback.is_some() { Ok(()) } else { Box::pin(laws::stored::check_no_alarm(self.site)).await }
    }

    /// Tries a step. The model follows if the server accepts it.
    async fn take(&mut self, step: &Step) -> Checked {
        Box::pin(self.read_offers(step)).await?;
        let ruling = self.year.model.ruling(step);
        self.diary.push(words::step(&self.year.model, step));
        let before = (ruling == Ruling::Harmless).then(|| Facts::of_all(self.site, self.year.home()));
        let attempt = Box::pin(self.attempt(step)).await;
        let is_taken = self.judge(ruling, attempt)?;
        if let Some(before) = before {
            return harmless::check(&before, Facts::of_all(self.site, self.year.home()));
        }
        if is_taken {
            self.year.used.note_step(&self.year.model, step);
            self.year.model.apply(step);
            Box::pin(self.follow_up(step)).await?;
            // Most steps are ballots and arrivals, and these leave the agenda alone.
            let is_routine = matches!(step, Step::Cast { .. } | Step::HandInPaper { .. } | Step::Arrive { .. });
            if self.year.model.proceedings.is_used && !is_routine {
                laws::proceedings::check_agenda(self).await?;
            }
        }
        Ok(())
    }

    /// Returns whether the step was taken.
    fn judge(&mut self, ruling: Ruling, attempt: Attempt) -> Checked<bool> {
        match (attempt, ruling) {
            (Err(Setback::Fault(fault)), _) => Err(fault),
            (Ok(()), Ruling::Refused(reason)) => {
                Err(Fault::new(Law::WhatIsForbiddenIsRefused, format!("This worked, although {reason}.")))
            }
            (Ok(()), _) => Ok(true),
            (Err(Setback::Refused(error)), Ruling::Allowed) => Err(error.into()),
            (Err(Setback::Refused(error)), _) => {
                self.diary.last_mut().unwrap().push_str(&format!(" Refused: {error}"));
                Ok(false)
            }
            (Err(Setback::Pointless), _) => {
                self.diary.pop();
                Ok(false)
            }
        }
    }

    async fn attempt(&mut self, step: &Step) -> Attempt {
        match *step {
            Step::Arrive { who, hand } => self.pass_the_door(who, hand, true).await,
            Step::Leave { who, hand } => self.pass_the_door(who, hand, false).await,
            Step::Grant { who, holder, hand } => self.change_proxy(who, Some(holder), hand).await,
            Step::Revoke { who, hand } => self.change_proxy(who, None, hand).await,
            Step::Decline { who } => self.decline_proxy(who).await,
            Step::Strike { who } => Box::pin(self.strike(who)).await,
            Step::Cast { item, who, caster, ref mind } => self.cast(item, who, caster, mind).await,
            Step::ChangeDevice { who } => {
                self.sessions.retain(|(member, _), _| *member != who);
                self.changed_since_backup.push(who);
                self.devices.remove(&who).map(drop).ok_or(Setback::Pointless)
            }
            Step::Count { item } if self.year.model.votes[item].phase == Phase::Closed => Ok(self.count(item).await?),
            Step::Count { .. } => Err(Setback::Pointless),
            Step::Restart => {
                self.site.restart().await;
                Ok(self.check_no_false_alarm().await?)
            }
            Step::BackUp if self.site.clock.is_right() => {
                self.site.back_up().await;
                (self.backup, self.changed_since_backup) = (Some(self.year.clone()), Vec::new());
                Ok(())
            }
            Step::Restore if self.site.clock.is_right() => self.restore().await,
            Step::BackUp | Step::Restore => Err(Setback::Pointless),
            Step::AddLate { .. } if self.story.desk.adds_singly => Box::pin(self.act_at_the_desk(step)).await,
            Step::CorrectTitle
            | Step::Correct { .. }
            | Step::PrepareReplacement { .. }
            | Step::AnnounceReplacement
            | Step::EditMember { .. }
            | Step::Practise => Box::pin(self.act_at_the_desk(step)).await,
            _ => self.act_as_organiser(step).await,
        }
    }

    async fn follow_up(&mut self, step: &Step) -> Checked {
        match *step {
            Step::Open { item } => {
                laws::desk::check_up_to_date(self, item)?;
                if self.year.model.proceedings.is_used {
                    laws::proceedings::check_wording(self, item, self.year.latest(item)).await?;
                }
                Ok(())
            }
            Step::Again { item, .. } => laws::desk::check_up_to_date(self, item),
            Step::AnnounceReplacement => laws::desk::check_up_to_date(self, 0),
            Step::Close { item } if !self.year.model.count_needs_people(item) => self.count(item).await,
            Step::Erase => {
                self.sessions.clear();
                laws::told::check_erased(&self.office.election(self.year.homes[0])).await?;
                laws::records::check(self).await
            }
            Step::Publish { item } => {
                self.read_run_offs(item).await?;
                self.read_tie(item).await
            }
            _ => Ok(()),
        }
    }

    async fn restore(&mut self) -> Attempt {
        let earlier = self.backup.take().ok_or(Setback::Pointless)?;
        if !self.year.model.may_go_back_to(&earlier.model) {
            return Err(Setback::Pointless);
        }
        self.site.restore().await;
        self.sessions.clear();
        let lost = self.year.confirmed.split_off(earlier.confirmed.len());
        self.year = earlier;
        self.year.restored.clone_from(&self.year.homes);
        // Devices are not restored.
        self.changed_since_backup.drain(..).for_each(|who| self.year.model.apply(&Step::ChangeDevice { who }));
        Ok(laws::ballots::check_told_of_loss(&lost).await?)
    }

    /// From any state, the organiser gets each open vote to its result, or is told why there is none.
    async fn finish(&mut self) -> Checked {
        if self.year.is_finished {
            return Ok(());
        }
        for item in 0..self.story.agenda.len() {
            self.close_and_count(item).await?;
        }
        if self.story.is_meeting() && self.year.model.session != Session::Announced {
            self.take(&Step::CloseMeeting).await?;
            self.await_end_of_meeting().await?;
        }
        self.diary.push(words::step(&self.year.model, &Step::Finish));
        self.year.is_finished = true;
        laws::records::check(self).await
    }

    async fn close_and_count(&mut self, item: usize) -> Checked {
        if self.year.model.votes[item].phase == Phase::Open {
            self.take(&Step::Close { item }).await?;
        }
        self.take(&Step::Count { item }).await
    }

    async fn publish_everything(&mut self) -> Checked {
        self.finish().await?;
        let held: Vec<_> = self.year.counted.iter().filter(|counted| counted.is_held).map(|counted| counted.id).collect();
        for id in &held {
            self.diary.push("Figures that were held are published.".to_owned());
            self.publish(*id).await?;
        }
        if held.is_empty() {
            return Ok(());
        }
        self.year.model.publish_everything();
        self.await_end_of_meeting().await?;
        laws::records::check(self).await
    }

    /// A meeting's record is complete once no figures are held.
    async fn await_end_of_meeting(&self) -> Checked {
        let Ok(meeting) = self.meeting() else { return Ok(()) };
        let goal = if self.year.counted.iter().any(|counted| counted.is_held) { "closed" } else { "published" };
        until(async || Ok((meeting.show_full().await?.phase == goal).then_some(()))).await
    }

    async fn begin_next_year(&mut self) -> Checked {
        self.diary.push(words::step(&self.year.model, &Step::NextYear));
        let next = Year { used: self.year.used.next_year(), ..Year::new(self.year.model.next_year()) };
        let last = mem::replace(&mut self.year, next);
        self.backup = None;
        let attempt = Box::pin(self.announce(Some(&last))).await;
        self.judge(Ruling::Allowed, attempt).map(drop)
    }
}

/// Asks again and again for something that the server does by itself.
pub(crate) async fn until<T>(mut look: impl AsyncFnMut() -> Checked<Option<T>>) -> Checked<T> {
    loop {
        if let Some(found) = look().await? {
            return Ok(found);
        }
        sleep(POLL_INTERVAL).await;
    }
}
