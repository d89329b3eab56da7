//! Keeps an organiser's edit of a draft from undoing what members have nominated for, and what has been admitted.

use voting_api::awaits_nominations;
use voting_api::codes::Code;
use voting_api::full::NewContest;
use voting_core::election::{Charter, Phase};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::outcome::unvoted::{check_posts_are_kept, check_vacancies_are_kept};
use voting_gateway_ledger::ledger::members::roll_id;

use super::book::Book;
use super::service::Nominations;
use super::storage;

fn still_open(id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::NominationsOpen, id, values)
}

impl Nominations {
    /// Checks the questions that are to replace those of a draft or a vote, and marks those that must go on waiting.
    pub async fn keep_open(&self, draft: &ElectionState, contests: &mut [NewContest]) -> Result<(), Problem> {
        match self.find(roll_id(draft)).await? {
            Some((book, _)) if draft.phase() == Phase::Draft => book.keep_open(&draft.charter(), contests),
            _ => Ok(()),
        }
    }

    /// Gives the charter that is to replace a draft's the hash of its own nominations. A hash that the draft has inherited, as a
    /// copy does, lasts only while the options are the same. Refuses a charter that has lost what closing wrote into its texts.
    pub async fn keep_record(&self, draft: &ElectionState, new: Charter) -> Result<Charter, Problem> {
        if matches!(draft.phase(), Phase::Draft | Phase::Ready) && self.elections.run_offs().follows_nominations(draft) {
            check_posts_are_kept(draft, &new)?;
            check_vacancies_are_kept(draft, &new)?;
        }
        let Some(hash) = draft.terms().nominations() else { return Ok(new) };
        let closing = storage::call(self.store.as_ref(), roll_id(draft)).await?.and_then(|call| call.closing);
        if closing.is_some_and(|closing| closing.hash == hash) {
            return Ok(Charter { terms: new.terms.with_nominations(Some(hash)), definition: new.definition });
        }
        Ok(new.with_nominations_of(&draft.charter()))
    }

    /// Says why nominations keep an election from being announced. Its kept places would too, but cannot tell the reason.
    pub async fn check_closed(&self, election: &ElectionState) -> Result<(), Problem> {
        if election.is_meeting() || election.phase() != Phase::Draft {
            return Ok(());
        }
        let Some((book, _)) = self.find(election.id()).await? else { return Ok(()) };
        if !book.is_done_with(&election.charter()) {
            return Err(still_open("refusal-announce-while-nominating", &[]));
        }
        let leaves_nothing = book.call.closing.is_some_and(|closing| closing.leaves_nothing);
        if leaves_nothing && election.definition().contests.iter().any(awaits_nominations) {
            return Err(Problem::new(Code::TooFewCandidates, "nominations have left nothing to vote on"));
        }
        Ok(())
    }
}

impl Book {
    pub(super) fn keep_open(&self, before: &Charter, contests: &mut [NewContest]) -> Result<(), Problem> {
        if self.is_done_with(before) {
            return Ok(());
        }
        for post in self.call.posts.iter().filter(|post| self.is_on(post, before)) {
            let title = &post.title;
            let contest = contests.iter_mut().find(|contest| contest.title == *title && contest.motion != Some(true));
            let contest = contest.ok_or_else(|| still_open("refusal-post-keeps-title", &[("title", title)]))?;
            contest.nominated = Some(true);
            let mut admitted = self.of_post(Some(post.number)).filter(|nomination| nomination.is_admitted());
            if let Some(missing) = admitted.find(|nomination| contest.options.iter().all(|option| option.name != nomination.name)) {
                return Err(still_open("refusal-nominee-admitted", &[("name", &missing.name)]));
            }
        }
        let (id, is_election) = (before.definition.id, before.definition.id == self.election);
        for motion in self.of_post(None).filter(|motion| motion.is_admitted()) {
            let is_it =
                |contest: &NewContest| contest.title == motion.name && contest.text.as_deref().unwrap_or_default() == motion.text;
            if (is_election || motion.vote(self.election) == Some(id)) && !contests.iter().any(is_it) {
                return Err(still_open("refusal-motion-admitted", &[("title", &motion.name)]));
            }
        }
        if is_election && self.call.takes_motions { keep_place_for_motions(before, contests) } else { Ok(()) }
    }
}

/// A program that does not know the mark sends the place back as an ordinary motion.
fn keep_place_for_motions(before: &Charter, contests: &mut [NewContest]) -> Result<(), Problem> {
    let mut all = before.definition.contests.iter().enumerate();
    let place = all.find(|(at, contest)| before.terms.question(*at).is_motion && awaits_nominations(contest));
    let Some((_, place)) = place else { return Ok(()) };
    let found = contests
        .iter_mut()
        .find(|contest| contest.motion == Some(true) && (contest.nominated == Some(true) || contest.title == place.title));
    let found = found.ok_or_else(|| still_open("refusal-place-for-motions", &[("title", &place.title)]))?;
    found.nominated = Some(true);
    Ok(())
}
