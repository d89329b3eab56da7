//! Closes nominations: fixes the record, and puts its hash into the charter.

use voting_api::codes::Code;
use voting_api::{NominationRecord, PostOutcome};
use voting_core::ids::{Digest, ElectionId};
use voting_core::text::join_with_and;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::book::{Book, Closing, Slate};
use super::service::Nominations;
use super::storage;
use super::support::Tally;

impl Book {
    /// Returns what closing fixes. `slates` are those of the call's posts.
    pub(super) fn closing(&self, slates: Vec<Slate>, is_early: bool, now: Timestamp) -> Result<Closing, Problem> {
        self.check_open()?;
        if now <= self.call.support_deadline && !is_early {
            return Err(Problem::worded(
                Code::NominationsOpen,
                "refusal-before-deadline",
                &[("time", &self.call.support_deadline.to_string())],
            ));
        }
        let tally = Tally::of(self);
        let ready: Vec<_> = tally.ready().into_iter().map(|nomination| format!("`{}`", nomination.name)).collect();
        if !ready.is_empty() {
            return Err(Problem::new(Code::NominationsUndecided, format!("admit or refuse {} first", join_with_and(&ready))));
        }
        for nomination in &self.nominations {
            if nomination.is_admitted() && !nomination.is_withdrawn {
                self.check_may_still_stand(nomination)?;
            }
        }
        if let Some((post, _)) = self.call.posts.iter().zip(&slates).find(|(_, slate)| slate.outcome == PostOutcome::MustExtend) {
            let detail =
                format!("`{}` has too few candidates, so the rules demand a new deadline once this one has passed", post.title);
            return Err(Problem::new(Code::TooFewCandidates, detail));
        }
        let support = self.nominations.iter().map(|nomination| (nomination.number, tally.count(nomination))).collect();
        let mut closing = Closing { at: now, slates, support, leaves_nothing: false, hash: Digest::ZERO };
        closing.hash = self.record(&closing).hash().map_err(Problem::internal)?;
        Ok(closing)
    }
}

impl Nominations {
    /// Closes nominations. After a failure, a repetition does the rest.
    pub async fn close(&self, id: ElectionId, is_early: bool) -> Result<(), Problem> {
        self.fix_record(id, is_early).await?;
        self.mail.stop_calls(id).await?;
        self.settle(id, None).await
    }

    async fn fix_record(&self, id: ElectionId, is_early: bool) -> Result<(), Problem> {
        let language = self.language(id).await?;
        let _one_at_a_time = self.lock.lock().await;
        for _ in 0..storage::MAX_ATTEMPTS {
            let (mut book, unchanged) = self.book(id).await?;
            if book.call.closing.is_some() {
                return Ok(());
            }
            let slates = book.call.posts.iter().map(|post| book.slate(post, self.charter_of(&book, post).as_ref())).collect();
            let closing = book.closing(slates, is_early, self.clock.now())?;
            book.call.closing = Some(closing.clone());
            let election = self.ledgers.current(id)?;
            let leaves_nothing = !election.is_meeting() && book.revise(&election.charter(), language, None).is_empty;
            book.call.closing = Some(Closing { leaves_nothing, ..closing });
            self.check_ledger_takes(&book, language, None)?;
            if storage::write(self.store.as_ref(), (id, &book.call), unchanged, &[], None).await? {
                return Ok(());
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }

    /// Returns a meeting's votes that left its agenda when nominations closed, because nobody stood.
    pub async fn vacant_votes(&self, meeting: ElectionId) -> Result<Vec<ElectionId>, Problem> {
        let Some(call) = storage::call(self.store.as_ref(), meeting).await? else { return Ok(Vec::new()) };
        let mut votes = Vec::new();
        for (post, slate) in call.posts.iter().zip(call.closing.iter().flat_map(|closing| &closing.slates)) {
            // A post without seats had been taken off the agenda before.
            if slate.outcome == PostOutcome::Vacant && slate.seats > 0 {
                votes.extend(post.vote);
            }
        }
        Ok(votes)
    }

    pub async fn record(&self, id: ElectionId) -> Result<NominationRecord, Problem> {
        let (book, _) = self.book(id).await?;
        let closing =
            book.call.closing.as_ref().ok_or_else(|| Problem::worded(Code::NominationsOpen, "refusal-close-nominations", &[]))?;
        Ok(book.record(closing))
    }
}
