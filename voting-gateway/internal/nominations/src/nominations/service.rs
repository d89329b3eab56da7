//! The service that keeps the nominations of all elections.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{CalledPost, NominationList, NominationStage, OpenCall, awaits_nominations};
use voting_core::election::{Charter, Phase, Timing};
use voting_core::ids::ElectionId;
use voting_core::seams::{Clock, Condition, Store};
use voting_core::state::ElectionState;
use voting_gateway_base::buckets::{Buckets, per_minute};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_elections::agenda::venue;
use voting_gateway_elections::elections::Elections;
use voting_gateway_ledger::files::Files;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_meetings::meetings::Meetings;
use voting_gateway_rolls::members::Members;
use voting_gateway_rolls::roll::{Rolls, Voter};

use super::acts::Moment;
use super::admission::Visitor;
use super::book::{Actor, Book, Call, Member, Nomination, Post};
use super::leavers::Leavers;
use super::person::Person;
use super::reserved::ReservedSeat;
use super::support::Tally;
use super::{storage, view};

/// Changes and searches by one person in a minute. Nobody types faster.
const ACTS_PER_MINUTE: u32 = 60;
/// Photos from one person in a minute. Each takes a core for a second or so.
const PHOTOS_PER_MINUTE: u32 = 5;

/// One act on a book.
pub(super) type Act<'a> = dyn Fn(&Book, &Moment) -> Result<Nomination, Problem> + Sync + 'a;

/// Collects nominations, and fills ballots with them. Whether the caller runs the election is for its callers to check.
pub struct Nominations {
    pub(super) store: Arc<dyn Store>,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) files: Arc<Files>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) members: Arc<Members>,
    pub(super) elections: Arc<Elections>,
    pub(super) meetings: Arc<Meetings>,
    pub(super) mail: Arc<Mail>,
    /// Serialises this gateway's writes, so that they compete only with those of other gateways.
    pub(super) lock: tokio::sync::Mutex<()>,
    /// By election and person.
    pub(super) act_rates: Buckets<(ElectionId, String)>,
    pub(super) photo_rates: Buckets<(ElectionId, String)>,
}

/// A book after an act.
pub(super) struct Changed {
    pub(super) book: Book,
    pub(super) nomination: Nomination,
    /// The nomination before the act, unless the act has made it.
    pub(super) previous: Option<Nomination>,
    /// False if the act was a repetition.
    pub(super) is_new: bool,
}

/// Whether it is too late to change the ballot of an election, or the agenda of a meeting.
pub fn is_over(election: &ElectionState) -> bool {
    match election.phase() {
        Phase::Draft => false,
        Phase::Ready | Phase::Scheduled | Phase::Open => !election.is_meeting(),
        _ => true,
    }
}

/// Applies an act. One that changes nothing is never late: it may repeat a request that arrived in time, but whose answer was lost.
fn apply(act: &Act<'_>, book: &Book, at: &Moment) -> Result<Nomination, Problem> {
    match act(book, at) {
        Err(late) if late.is(Code::NominationsOver) => match act(book, &Moment { now: book.call.called_at, seed: at.seed }) {
            Ok(nomination) if book.find(nomination.number) == Some(&nomination) => Ok(nomination),
            _ => Err(late),
        },
        outcome => outcome,
    }
}

impl Nominations {
    #[allow(clippy::too_many_arguments)] // one for each service that it uses
    pub fn new(
        store: Arc<dyn Store>,
        clock: Arc<dyn Clock>,
        ledgers: Arc<Ledgers>,
        files: Arc<Files>,
        rolls: Arc<Rolls>,
        members: Arc<Members>,
        elections: Arc<Elections>,
        meetings: Arc<Meetings>,
        mail: Arc<Mail>,
    ) -> Self {
        let (act_rates, photo_rates) = (Buckets::new(per_minute(ACTS_PER_MINUTE)), Buckets::new(per_minute(PHOTOS_PER_MINUTE)));
        let lock = tokio::sync::Mutex::new(());
        Self { store, clock, ledgers, files, rolls, members, elections, meetings, mail, lock, act_rates, photo_rates }
    }

    /// Returns the number of nominations that wait for the office's decision.
    pub async fn waiting(&self, election: ElectionId) -> Result<usize, Problem> {
        if self.ledgers.chains().election(election).is_none_or(|known| is_over(&known)) {
            return Ok(0);
        }
        Ok(self.find(election).await?.map_or(0, |(book, _)| Tally::of(&book).ready().len()))
    }

    /// Whether nominations are still open although their last deadline has passed.
    pub async fn is_overdue(&self, election: &ElectionState) -> Result<bool, Problem> {
        if is_over(election) {
            return Ok(false);
        }
        let call = storage::call(self.store.as_ref(), election.id()).await?;
        Ok(call.is_some_and(|call| call.closing.is_none() && self.clock.now() > call.support_deadline))
    }

    /// Returns the calls whose last deadline has not passed, each with its election, in the order of their next deadlines.
    pub async fn open_calls(&self) -> Result<Vec<(Arc<ElectionState>, OpenCall)>, Problem> {
        let (now, mut open) = (self.clock.now(), Vec::new());
        for id in storage::called(self.store.as_ref(), None).await? {
            let Some(election) = self.ledgers.chains().election(id).filter(|election| !is_over(election)) else { continue };
            let call = storage::call(self.store.as_ref(), id).await?;
            let Some(call) = call.filter(|call| call.closing.is_none() && now <= call.support_deadline) else { continue };
            let next = if now <= call.deadline { call.deadline } else { call.support_deadline };
            let model = Fields::<OpenCall> {
                election: id.to_string(),
                title: election.definition().title.clone(),
                meeting: election.is_meeting(),
                deadline: next.to_string(),
            };
            open.push((election, model.build()));
        }
        open.sort_by(|(_, one), (_, other)| one.deadline.cmp(&other.deadline));
        Ok(open)
    }

    pub async fn show(&self, id: ElectionId, visitor: &Visitor) -> Result<NominationList, Problem> {
        let election = self.ledgers.current(id)?;
        let (book, _) = self.book(id).await?;
        let actor = self.actor(&book.call, visitor).await?;
        let mut list = view::list(&book, &actor, self.clock.now());
        list.title.clone_from(&election.definition().title);
        list.organiser.clone_from(&election.definition().created_by);
        list.meeting = election.is_meeting();
        list.announced = election.was_announced();
        let fixed = (election.definition().timing == Timing::Fixed).then_some(election.definition().opens_at);
        let start = if election.is_meeting() { venue(&election).starts_at } else { fixed };
        list.opens_at = start.map(|at| at.to_string());
        self.add_posts(&mut list, &book);
        if actor.is_office {
            Box::pin(self.add_groups(&mut list, &election, &book)).await?;
        }
        if let Some(closing) = &book.call.closing {
            let ballots = self.ballots(&election, &book);
            if actor.is_office && ballots.iter().any(|ballot| !book.is_done_with(&ballot.charter())) {
                list.stage = NominationStage::Deciding; // closing was interrupted, and must be repeated
            }
            let is_empty = closing.leaves_nothing && election.definition().contests.iter().any(awaits_nominations);
            list.nothing_to_vote_on = is_empty.then_some(true);
        }
        if actor.is_office
            && let Some(mailing) = self.mail.last_call(id).await?.filter(|mailing| mailing.created_at >= book.call.called_at)
        {
            (list.mailed_at, list.mailing) = (Some(mailing.created_at.to_string()), Some(mailing.number));
        }
        Ok(list)
    }

    fn add_posts(&self, list: &mut NominationList, book: &Book) {
        let mut called = Vec::new();
        for (at, post) in book.call.posts.iter().enumerate() {
            let charter = self.charter_of(book, post);
            let contests = charter.iter().flat_map(|charter| &charter.definition.contests);
            let question = (0_u16..).zip(contests).find(|(_, contest)| contest.title == post.title).map(|(index, _)| index);
            called.extend(question.map(|index| CalledPost::new(post.vote.map(|vote| vote.to_string()), index)));
            let fixed = book.call.closing.as_ref().and_then(|closing| closing.slates.get(at));
            let slate = fixed.cloned().unwrap_or_else(|| book.slate(post, charter.as_ref()));
            let mut model = view::post(post, slate, fixed.is_some() || list.managed);
            let reserved: Vec<String> = ReservedSeat::of_post(post, charter.as_ref()).iter().map(ReservedSeat::tag).collect();
            model.reserved_for = Some(reserved).filter(|tags| !tags.is_empty());
            list.posts.push(model);
        }
        list.call.posts = Some(called);
    }

    /// Returns the charter that has a post, unless that was cancelled or deleted.
    pub(super) fn charter_of(&self, book: &Book, post: &Post) -> Option<Charter> {
        let ballot = self.ledgers.chains().election(post.vote.unwrap_or(book.election));
        ballot.filter(|ballot| ballot.phase() != Phase::Cancelled).map(|ballot| ballot.charter())
    }

    /// Returns an election's book if it has one, and the condition for writing to it.
    pub(super) async fn find(&self, id: ElectionId) -> Result<Option<(Book, Condition)>, Problem> {
        let Some((book, unchanged)) = storage::read(self.store.as_ref(), id).await? else { return Ok(None) };
        let is_over = is_over(&*self.ledgers.current(id)?);
        let departed = if is_over { Leavers::default() } else { self.departed(&book).await? };
        Ok(Some((Book { is_over, departed, ..book }, unchanged)))
    }

    /// Returns those in the book who are no longer on the roll or in their group. They count again if they come back.
    async fn departed(&self, book: &Book) -> Result<Leavers, Problem> {
        if book.nominations.is_empty() {
            return Ok(Leavers::default());
        }
        let roll = self.rolls.directory(book.election).await?;
        let mut leavers = Leavers::from_roll(
            &book.people(),
            roll.entries().map(|(label, name, fingerprint)| Person { label, name, fingerprint }),
        );
        let Some(groups) = book.call.rules.may_stand.as_deref() else { return Ok(leavers) };
        for nomination in &book.nominations {
            if let Some(nominee) = nomination.nominated_member()
                && !leavers.has_left_roll(nominee)
                && !self.member(&book.call, &Voter::new(nominee.label)).await?.is_in(Some(groups))
            {
                leavers.of_groups.insert(nomination.number);
            }
        }
        Ok(leavers)
    }

    pub(super) async fn book(&self, id: ElectionId) -> Result<(Book, Condition), Problem> {
        self.find(id).await?.ok_or_else(|| Code::NoNominations.into())
    }

    pub(super) fn moment(&self) -> Result<Moment, Problem> {
        Ok(Moment { now: self.clock.now(), seed: random_bytes().map_err(Problem::internal)? })
    }

    pub(super) async fn actor(&self, call: &Call, visitor: &Visitor) -> Result<Actor, Problem> {
        let member = match &visitor.member {
            Some(voter) => Some(self.member(call, voter).await?),
            None => None,
        };
        Ok(Actor { is_office: visitor.runs_it, member, outsider: visitor.nominee })
    }

    /// Groups are those of the member list as it is now.
    pub(super) async fn member(&self, call: &Call, voter: &Voter) -> Result<Member, Problem> {
        let listed = if call.names_groups() { self.members.find(&voter.label).await } else { Ok(None) };
        let groups = match listed {
            Ok(found) => found.map(|(member, _)| member.groups).unwrap_or_default(),
            Err(problem) if problem.is(Code::InvalidRequest) => Vec::new(), // several members share this address
            Err(problem) => return Err(problem),
        };
        Ok(Member::new(voter, groups))
    }

    /// Applies an act to the newest book, and stores the outcome. `photo` goes with it. The ballot follows in [`Self::follow`].
    pub(super) async fn change(&self, id: ElectionId, act: &Act<'_>, photo: Option<&[u8]>) -> Result<Changed, Problem> {
        let language = self.language(id).await?;
        let _one_at_a_time = self.lock.lock().await;
        for _ in 0..storage::MAX_ATTEMPTS {
            let (before, unchanged) = self.book(id).await?;
            let nomination = apply(act, &before, &self.moment()?)?;
            let previous = before.find(nomination.number).cloned();
            if previous.as_ref() == Some(&nomination) {
                return Ok(Changed { book: before, nomination, previous, is_new: false });
            }
            let mut book = before.clone();
            book.put(nomination.clone());
            self.check_ballot_can_follow((&before, &book), &nomination, language)?;
            if storage::write(self.store.as_ref(), (id, &book.call), unchanged, std::slice::from_ref(&nomination), photo).await? {
                return Ok(Changed { book, nomination, previous, is_new: true });
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }

    /// Brings the ballot up to date with a nomination, and describes that to `viewer`.
    pub(super) async fn follow(&self, changed: &Changed, viewer: &Actor) -> Result<voting_api::Nomination, Problem> {
        let Changed { book, nomination, .. } = changed;
        if !nomination.ballot_names.is_empty() {
            self.settle(book.election, Some(nomination.number)).await?;
        }
        Ok(view::nomination(&Tally::of(book), nomination, viewer, self.clock.now()))
    }
}
