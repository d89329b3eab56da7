//! Makes the ledger's drafts say what the book asks for.

use std::sync::Arc;

use sha2::{Digest as _, Sha256};
use voting_api::codes::Code;
use voting_api::{FileKind, VoteTime};
use voting_core::election::{Charter, Phase};
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::preconditions::check_draft;
use voting_gateway_mail::template::Language;

use super::book::{Book, Nomination};
use super::filling::motion_charter;
use super::permissions::settled;
use super::service::Nominations;
use super::storage;

/// Passes over the ballots. Each but the last has written something, or has lost to somebody else's edit.
const MAX_PASSES: usize = 20;

/// One write to the ledger.
enum Step {
    Redefine(Arc<ElectionState>, Box<Charter>),
    /// Puts a motion on the agenda.
    Add(Box<Charter>),
    /// Takes a vote off an agenda without a trace.
    Delete(Arc<ElectionState>),
    /// Drops a vote that members have been told of, because nobody stands.
    Cancel(Arc<ElectionState>),
}

impl Nominations {
    /// The language of the texts that go into a charter which states none.
    pub(super) async fn language(&self, id: ElectionId) -> Result<Language, Problem> {
        Ok(self.mail.mail_settings(id).await?.language)
    }

    /// Returns the drafts that a book fills: an election itself, or a meeting's votes on its posts and its admitted motions.
    pub(super) fn ballots(&self, election: &Arc<ElectionState>, book: &Book) -> Vec<Arc<ElectionState>> {
        let mut ballots = vec![Arc::clone(election)];
        if election.is_meeting() {
            let motions = book.nominations.iter().filter_map(|nomination| nomination.vote(book.election));
            let ids: Vec<ElectionId> = book.call.posts.iter().filter_map(|post| post.vote).chain(motions).collect();
            ballots = self.ledgers.votes_of(election);
            ballots.retain(|vote| ids.contains(&vote.id()));
        }
        ballots.retain(|ballot| ballot.phase() == Phase::Draft);
        ballots
    }

    fn steps(&self, book: &Book, language: Language, refreshed: Option<u32>) -> Result<Vec<Step>, Problem> {
        let election = self.ledgers.current(book.election)?;
        let mut steps = Vec::new();
        if book.is_over {
            return Ok(steps);
        }
        for ballot in self.ballots(&election, book) {
            let before = ballot.charter();
            let revised = book.revise(&before, language, refreshed);
            if revised.is_empty && election.is_meeting() {
                // Members were asked for nominations, so the post must stay in the minutes and the result mail.
                steps.push(Step::Cancel(ballot));
            } else if revised.charter != before {
                steps.push(Step::Redefine(ballot, Box::new(revised.charter)));
            }
        }
        for motion in book.of_post(None).filter(|_| election.is_meeting()) {
            let wanted = motion.vote(book.election);
            for id in motion.votes(book.election) {
                match (self.ledgers.chains().election(id), wanted == Some(id)) {
                    (None, true) => {
                        let charter = election.vote_charter(motion_charter(election.definition(), id, motion, language));
                        steps.push(Step::Add(Box::new(charter)));
                    }
                    (Some(vote), false) if vote.phase() == Phase::Draft => steps.push(Step::Delete(vote)),
                    _ => {}
                }
            }
        }
        Ok(steps)
    }

    /// Refuses a book that the ledger could not follow, such as one with more text than a charter holds.
    pub(super) fn check_ledger_takes(&self, book: &Book, language: Language, refreshed: Option<u32>) -> Result<(), Problem> {
        for step in self.steps(book, language, refreshed)? {
            match step {
                Step::Redefine(_, charter) | Step::Add(charter) => check_draft(&charter)?,
                Step::Delete(vote) => self.meetings.check_may_delete(&vote)?,
                Step::Cancel(vote) => self.meetings.check_may_cancel(&vote)?,
            }
        }
        Ok(())
    }

    /// Like [`Self::check_ledger_takes`], for the change of one nomination.
    pub(super) fn check_ballot_can_follow(
        &self,
        (before, after): (&Book, &Book),
        changed: &Nomination,
        language: Language,
    ) -> Result<(), Problem> {
        let known = before.find(changed.number);
        if !changed.is_admitted() && !known.is_some_and(Nomination::is_admitted) {
            return Ok(());
        }
        let vote = known.and_then(|known| known.vote(before.election)).and_then(|id| self.ledgers.chains().election(id));
        if vote.is_some_and(|vote| !matches!(vote.phase(), Phase::Draft | Phase::Cancelled)) {
            return Err(settled("the vote on this motion has been opened"));
        }
        if changed.is_admitted() {
            let charter = match changed.post.and_then(|number| before.call.post(number)) {
                Some(post) => self.charter_of(before, post).ok_or_else(|| settled("this post is no longer on the agenda"))?,
                None => self.ledgers.current(before.election)?.charter(),
            };
            before.check_name_is_free(changed, &charter)?;
        }
        self.check_ledger_takes(after, language, Some(changed.number))
    }

    /// Writes until the ledger agrees with the newest book. The candidate with the number `refreshed` gets their files anew.
    pub(super) async fn settle(&self, id: ElectionId, mut refreshed: Option<u32>) -> Result<(), Problem> {
        let language = self.language(id).await?;
        for _ in 0..MAX_PASSES {
            let (book, _) = self.book(id).await?;
            let steps = self.steps(&book, language, refreshed)?;
            if steps.is_empty() {
                return Ok(());
            }
            self.publish_files(&book).await?;
            match Box::pin(self.take(id, steps, language)).await {
                Ok(()) => refreshed = None,
                Err(problem) if problem.is(Code::ChangedMeanwhile) => {}
                Err(problem) => return Err(problem),
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }

    async fn take(&self, id: ElectionId, steps: Vec<Step>, language: Language) -> Result<(), Problem> {
        for step in steps {
            match step {
                Step::Redefine(ballot, charter) => self.redefine(&ballot, *charter).await?,
                Step::Add(charter) => {
                    let meeting = self.ledgers.current(id)?;
                    self.meetings.create_vote(&meeting, *charter, VoteTime::Later).await?;
                }
                Step::Delete(vote) => self.elections.delete_draft(&vote).await?,
                Step::Cancel(vote) => {
                    let reason = language.text("result-nominations-cancelled");
                    self.meetings.cancel_vote(vote.id(), reason).await?;
                }
            }
        }
        Ok(())
    }

    /// Replaces a draft or a vote, unless somebody has changed it since.
    pub(super) async fn redefine(&self, ballot: &ElectionState, charter: Charter) -> Result<(), Problem> {
        if let Some(meeting) = ballot.meeting_id() {
            let meeting = self.ledgers.current(meeting)?;
            return self.meetings.revise_vote(&meeting, ballot, charter).await;
        }
        let known = self.rolls.audiences(ballot).await?;
        let mut audiences = Vec::new();
        for name in charter.terms.audiences() {
            audiences.extend(known.iter().find(|audience| audience.name == *name).cloned());
        }
        self.elections.replace_draft(ballot, charter, &audiences, Some(ballot.context())).await
    }

    /// Stores the statements and photos of admitted candidates as files, so that a charter can name them.
    async fn publish_files(&self, book: &Book) -> Result<(), Problem> {
        for nomination in &book.nominations {
            if nomination.post.is_none() || !nomination.is_admitted() {
                continue;
            }
            if let Some(hash) = nomination.statement()
                && !self.files.has(hash).await?
            {
                self.files.add_prepared(FileKind::Statement, hash, nomination.text.as_bytes()).await?;
            }
            if let Some(hash) = nomination.photo
                && !self.files.has(hash).await?
                && let Some(photo) = storage::photo(self.store.as_ref(), book.election, nomination.number).await?
                // It may have been replaced since the book was read.
                && Digest(Sha256::digest(&photo).into()) == hash
            {
                self.files.add_prepared(FileKind::Photo, hash, &photo).await?;
            }
        }
        Ok(())
    }
}
