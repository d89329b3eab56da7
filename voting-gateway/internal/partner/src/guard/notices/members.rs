//! Works through the members of one election who may be due a mail.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use voting_core::ids::{Digest, Pseudonym};
use voting_core::seams::{Op, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::Language;

use super::Next;
use super::desk::{Desk, Mark, put};
use super::due::{Stage, Told};
use super::letters::{Account, Writer};
use super::list::{List, Member};
use super::objections::votes_of;
use super::post::{Post, Readers};
use crate::guard::Replayed;
use crate::wire::digest_of;

/// The members who are looked at in one turn, while pages and other elections wait for the desk.
const MEMBERS_PER_TURN: usize = 500;
/// The pause between two counts of those who were told, for each member. After each, a finished election is replayed for its report.
const COUNT_GAP_PER_MEMBER: Duration = Duration::from_millis(10);

/// How far the teller has got. It only saves work: without it, every member is looked at once more.
pub(super) struct Progress {
    pub(super) replayed: Arc<Replayed>,
    stage: Stage,
    version: Digest,
    list: Arc<List>,
    backlog: BTreeSet<Pseudonym>,
    /// When those who were told may be counted again.
    count_from: Instant,
}

impl Progress {
    /// Adds the members who have news in `replayed`. That is all of them after another list, history or stage.
    pub(super) async fn after(
        before: Option<Self>,
        desk: &Desk<'_>,
        replayed: Arc<Replayed>,
        stage: Stage,
        version: Digest,
    ) -> Result<Self, StoreError> {
        match before {
            Some(mut same)
                if (same.version, same.stage, same.replayed.branch.number) == (version, stage, replayed.branch.number) =>
            {
                same.backlog.extend(replayed.deeds.since(&same.replayed.deeds));
                same.replayed = replayed;
                Ok(same)
            }
            _ => {
                let list = desk.approved().await?;
                Ok(Self { replayed, stage, version, backlog: list.0.keys().copied().collect(), list, count_from: Instant::now() })
            }
        }
    }

    /// Counts those who were told, unless that was done a moment ago. Says when to look again for mails that are under way.
    pub(super) async fn count(&mut self, desk: &mut Desk<'_>) -> Result<Next, Problem> {
        if Instant::now() < self.count_from {
            return Ok(Next::Soon);
        }
        // The queue is looked at first, so that no mail slips through between the two.
        let are_under_way = desk.guard.mail.has_guest_mail(desk.record.id).await?;
        desk.count_told(&self.list, &self.replayed.deeds, self.stage).await?;
        self.count_from = Instant::now() + COUNT_GAP_PER_MEMBER.saturating_mul(self.list.0.len() as u32);
        Ok(if are_under_way { Next::Soon } else { Next::Idle })
    }

    /// Queues as many of the due mails as there is room for.
    pub(super) async fn tell(&mut self, desk: &Desk<'_>) -> Result<Next, Problem> {
        if self.backlog.is_empty() {
            return Ok(Next::Idle);
        }
        let post = Post::open(desk, Readers::Members).await?;
        if post.left_today() == 0 {
            return Ok(Next::Later);
        }
        let room = desk.guard.mail.guest_room(desk.record.id).await?.min(post.left_today());
        if room == 0 {
            return Ok(Next::Soon);
        }
        let mut turn = Turn { desk, writer: desk.writer().await?, post, marks: Vec::new() };
        for _ in 0..MEMBERS_PER_TURN {
            let Some(pseudonym) = self.backlog.pop_first() else { break };
            if let Some(member) = self.list.0.get(&pseudonym) {
                turn.tell_former(&self.replayed.election, pseudonym, member).await?;
                turn.tell_current(self, pseudonym, member).await?;
            }
            if turn.marks.len() >= room {
                break;
            }
        }
        turn.post.send(desk, turn.marks).await?;
        Ok(if self.backlog.is_empty() { Next::Idle } else { Next::Now })
    }
}

struct Turn<'a> {
    desk: &'a Desk<'a>,
    writer: Writer,
    post: Post,
    marks: Vec<Op>,
}

impl Turn<'_> {
    async fn tell_former(&mut self, election: &ElectionState, pseudonym: Pseudonym, member: &Member) -> Result<(), Problem> {
        for email in &member.former {
            let (code, mark) = self.mark(pseudonym, email).await?;
            if !mark.is_replaced {
                let letter = self.writer.replaced(self.language(election, member), (&member.name, email));
                self.post.add(self.desk, &format!("{code} replaced {:?}", mark.told), letter)?;
                self.marks.push(put(Mark::key(self.desk.record.id, &code)?, &Mark { is_replaced: true, ..mark })?);
            }
        }
        Ok(())
    }

    async fn tell_current(&mut self, progress: &Progress, pseudonym: Pseudonym, member: &Member) -> Result<(), Problem> {
        let (replayed, stage) = (&progress.replayed, progress.stage);
        let done = replayed.deeds.of(&pseudonym);
        // Most members have nothing to be told, whatever their mark says.
        let Some(email) = member.email.as_ref().filter(|_| Told::default().due(&done, stage).is_some()) else { return Ok(()) };
        let (code, mark) = self.mark(pseudonym, email).await?;
        let Some(due) = mark.told.due(&done, stage) else { return Ok(()) };
        let language = self.language(&replayed.election, member);
        let votes = votes_of(replayed, pseudonym, |vote| title_in(vote, language));
        let account =
            Account { title: title_in(&replayed.election, language), done, holder: progress.list.name_of(done.holder), votes };
        let told = mark.told.after(&done, stage);
        let letter = self.writer.notice(language, (&member.name, email), &code, due, &account);
        let sent = self.desk.sent_key(&pseudonym, email, &done, stage.has_ended())?;
        self.post.add_notice(self.desk, sent, &format!("{code} {}", digest_of(&told)), letter)?;
        self.marks.push(put(Mark::key(self.desk.record.id, &code)?, &Mark { member: pseudonym, told, is_replaced: false })?);
        Ok(())
    }

    /// Returns the code and the mark of one address.
    async fn mark(&self, member: Pseudonym, email: &str) -> Result<(String, Mark), StoreError> {
        let code = self.desk.member_code(&member, email);
        let mark = Mark::load(self.desk.guard, self.desk.record.id, &code).await?;
        Ok((code, mark.unwrap_or_else(|| Mark { member, told: Told::default(), is_replaced: false })))
    }

    fn language(&self, election: &ElectionState, member: &Member) -> Language {
        member.language.or_else(|| Language::of(&election.terms().languages()?.original)).unwrap_or(self.writer.language)
    }
}

fn title_in(election: &ElectionState, language: Language) -> String {
    let translation = election.terms().languages().and_then(|languages| languages.translation(language.as_str()));
    translation.map(|texts| &texts.title).filter(|title| !title.is_empty()).unwrap_or(&election.definition().title).clone()
}
