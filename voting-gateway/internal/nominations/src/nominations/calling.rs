//! Calls for nominations, tells the members, and calls them off.

use std::collections::HashSet;
use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::motions::is_proposal;
use voting_api::{
    CalledPost, NominationCall, NominationLetter, NominationLetters, NominationRules, TooFewCandidates, awaits_nominations,
};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::Condition;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_mailings::mail::CallNews;
use voting_gateway_rolls::roll::MemberGroups as _;
use voting_gateway_rolls::roll::envelope::for_envelope;

use super::acts::invalid;
use super::book::{Book, Post, spelling};
use super::call::{self, Scope};
use super::service::{Nominations, is_over};
use super::storage;

/// Letters in one response. Each is worded by itself.
const LETTERS_PER_PAGE: usize = 200;

impl Nominations {
    /// Calls for nominations, or changes the call.
    pub async fn call(&self, election: &Arc<ElectionState>, asked: &NominationCall) -> Result<(), Problem> {
        let id = election.id();
        if is_over(election) {
            let detail = "nominations need a draft whose key ceremony has not begun, or a meeting that is not over";
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        let (mut scope, language) = (self.scope(election, asked).await?, self.language(id).await?);
        let one_at_a_time = self.lock.lock().await;
        for _ in 0..storage::MAX_ATTEMPTS {
            let earlier = self.find(id).await?;
            let unchanged = earlier.as_ref().map_or(Condition::Absent, |(_, unchanged)| *unchanged);
            let earlier = earlier.map(|(book, _)| book);
            scope.takes_motions |= asked.motions.is_none() && earlier.as_ref().is_some_and(|book| book.call.takes_motions);
            let call = call::read(asked, &scope, earlier.as_ref(), &self.moment()?)?;
            // Its draft would never be announced, so the post would not learn who holds the seat.
            if call.rules.too_few == Some(TooFewCandidates::Elect) && self.elections.run_offs().post_filled_by(election).is_some() {
                return Err(invalid("rules.too_few", "refusal-vacancy-needs-vote", &[]));
            }
            let (nominations, departed) = earlier.map(|book| (book.nominations, book.departed)).unwrap_or_default();
            let book = Book { election: id, call, nominations, is_over: false, departed };
            self.check_ledger_takes(&book, language, None)?;
            if storage::write(self.store.as_ref(), (id, &book.call), unchanged, &[], None).await? {
                drop(one_at_a_time);
                return self.settle(id, None).await;
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }

    async fn scope(&self, election: &Arc<ElectionState>, asked: &NominationCall) -> Result<Scope, Problem> {
        let roll = self.rolls.len(election.id()).await?;
        if roll == 0 {
            return Err(Problem::new(Code::EmptyRoll, "nobody is on the roll: add the members, then call for nominations"));
        }
        let mut drafts = if election.is_meeting() { self.ledgers.votes_of(election) } else { vec![Arc::clone(election)] };
        drafts.retain(|draft| draft.phase() == Phase::Draft);
        let (waiting, keeps_place) = waiting_in(&drafts);
        let mut posts = Vec::new();
        for post in asked.posts.as_ref().unwrap_or(&waiting) {
            posts.push(post_in(&drafts, post)?);
        }
        let takes_motions = asked.motions.unwrap_or(keeps_place || (election.is_meeting() && posts.is_empty()));
        let rules = asked.rules.clone().unwrap_or_default();
        let supporters = self.check_groups(election.id(), &rules).await?.unwrap_or(roll);
        let supporters_of_motions = match &asked.motion_rules {
            Some(own) => self.check_groups(election.id(), own).await?.unwrap_or(roll),
            None => supporters,
        };
        Ok(Scope { posts, takes_motions, supporters, supporters_of_motions })
    }

    /// Checks that the member list has what the rules name. Returns how many on the roll may support, unless all may.
    async fn check_groups(&self, id: ElectionId, rules: &NominationRules) -> Result<Option<u64>, Problem> {
        if let Some(column) = rules.supporters_differ_in.as_deref().map(spelling).filter(|column| !column.is_empty()) {
            let summary = self.members.summary().await?;
            if summary.columns.iter().all(|known| spelling(&known.name) != column) {
                return Err(Problem::new(Code::UnknownGroup, format!("the member list has no group column `{column:.80}`")));
            }
        }
        for groups in [rules.may_propose.clone().unwrap_or_default(), rules.may_stand.clone().unwrap_or_default()] {
            if !groups.is_empty() {
                self.members.labels(groups).await?;
            }
        }
        let Some(groups) = rules.may_support.clone().filter(|groups| !groups.is_empty()) else { return Ok(None) };
        let labels: HashSet<String> = self.members.labels(groups).await?.into_iter().collect();
        let may_support = |label: &str| labels.contains(label);
        Ok(Some(self.rolls.search_among(id, &may_support, None, None, 1).await?.found))
    }

    /// Deletes the call and all nominations. Whoever has been admitted stays on the ballot.
    pub async fn call_off(&self, id: ElectionId) -> Result<(), Problem> {
        let ((book, _), language) = (self.book(id).await?, self.language(id).await?);
        if book.call.closing.is_some() {
            return Err(Problem::new(Code::NominationsOver, "nominations are closed, and their record is final"));
        }
        self.mail.stop_calls(id).await?;
        storage::erase(self.store.as_ref(), id).await?;
        let election = self.ledgers.current(id)?;
        for ballot in self.ballots(&election, &book) {
            let released = book.release(&ballot.charter(), language);
            if released != ballot.charter() {
                self.redefine(&ballot, released).await?;
            }
        }
        Ok(())
    }

    async fn news(&self, id: ElectionId) -> Result<CallNews, Problem> {
        let (book, _) = self.book(id).await?;
        book.check_open()?;
        let seats_of = |post: &Post| book.slate(post, self.charter_of(&book, post).as_ref()).seats;
        let posts = book.call.posts.iter().map(|post| (post.title.clone(), seats_of(post))).collect();
        let call = book.call;
        if self.clock.now() > call.support_deadline {
            return Err(Problem::new(Code::NominationsOver, "the deadline has passed: move it first"));
        }
        Ok(CallNews {
            called_at: call.called_at,
            deadline: call.deadline,
            support_deadline: call.support_deadline,
            message: call.message,
            posts,
            is_open_to_all: call.rules.may_propose.is_none() && call.rules.may_stand.is_none(),
            supporters: call.needed,
            supporters_of_motions: call.takes_motions.then_some(call.needed_for_motions),
        })
    }

    /// Mails the call to every member who has not had it as it reads now. `by` and `reply_to` are the sender's name and address.
    pub async fn mail_call(&self, id: ElectionId, by: String, reply_to: Option<String>) -> Result<(), Problem> {
        let news = self.news(id).await?;
        self.mail.send_call(id, &news, by, reply_to).await
    }

    /// Returns a page of letters, to be posted in the country `home`, for those whom mail does not reach.
    pub async fn letters(&self, election: &ElectionState, after: Option<&str>, home: &str) -> Result<NominationLetters, Problem> {
        let id = election.id();
        let (news, secret, can_send) = (self.news(id).await?, self.rolls.secret(id).await?, self.mail.can_send().await?);
        let unreached: HashSet<String> = self.rolls.directory(id).await?.unreached().map(str::to_owned).collect();
        let needs_one = |label: &str| !can_send || unreached.contains(label);
        let found = self.rolls.search_among(id, &needs_one, None, after, LETTERS_PER_PAGE).await?;
        let (words, language) = (self.mail.call_words(&news), self.language(id).await?);
        let mut page = Fields::<NominationLetters> { next: found.next, letters: Vec::new() }.build();
        for voter in found.voters {
            if voter.key.is_some() {
                continue;
            }
            let worded = self.mail.call_letter((election, &secret), &voter, &words, language, true).await?;
            let code = voter.code(&secret).to_string();
            let letter = Fields::<NominationLetter> {
                url: self.rolls.nominations_link(id, &code),
                code,
                subject: worded.subject,
                text: worded.text,
                postal: voter.postal.map(|postal| for_envelope(&postal, home)),
                label: voter.label,
                name: voter.name,
            };
            page.letters.push(letter.build());
        }
        Ok(page)
    }
}

/// Returns the questions that wait for candidates, and whether a place is kept for motions.
fn waiting_in(drafts: &[Arc<ElectionState>]) -> (Vec<CalledPost>, bool) {
    let (mut posts, mut keeps_place) = (Vec::new(), false);
    for draft in drafts {
        for (index, _) in (0_u16..).zip(&draft.definition().contests).filter(|(_, contest)| awaits_nominations(contest)) {
            if draft.terms().question(usize::from(index)).is_motion {
                keeps_place = true;
            } else {
                posts.push(CalledPost::new(draft.meeting_id().map(|_| draft.id().to_string()), index));
            }
        }
    }
    (posts, keeps_place)
}

/// Returns the vote and the title of a question that can take candidates.
fn post_in(drafts: &[Arc<ElectionState>], post: &CalledPost) -> Result<(Option<ElectionId>, String), Problem> {
    let vote_of = |draft: &ElectionState| draft.meeting_id().map(|_| draft.id());
    let draft = drafts.iter().find(|draft| vote_of(draft).map(|vote| vote.to_string()) == post.vote);
    let draft = draft.ok_or_else(|| invalid("posts", "refusal-post-needs-vote", &[]))?;
    let contests = &draft.rules().contests;
    let contest = contests.get(usize::from(post.question)).ok_or_else(|| invalid("posts", "refusal-no-such-question", &[]))?;
    let obstacle = if is_proposal(contest) {
        "refusal-post-elects-nobody"
    } else if draft.terms().bylaws(post.question.into()).apportions(contest) {
        "refusal-post-of-lists"
    } else if !contest.settings().tie_order.is_empty() {
        "refusal-post-has-tie-order"
    } else if contests.iter().filter(|other| other.title == contest.title).count() > 1 {
        "refusal-post-title-twice"
    } else {
        return Ok((vote_of(draft), contest.title.clone()));
    };
    Err(invalid("posts", obstacle, &[("title", &contest.title)]))
}
