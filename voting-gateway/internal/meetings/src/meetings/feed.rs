//! Tells a hall full of phones when its meeting changes.
//!
//! A meeting's description is built and serialised once for each change, and shared by all requests. Of the requests that wait,
//! only one follows the ledger; the others sleep until it has news for them. When it ends, the next takes its place. So a block of
//! ballots wakes one request instead of thousands, and a meeting that nobody follows costs nothing.
//!
//! The question of a called vote is likewise serialised by one request, for all that the call wakes.

use std::num::NonZeroUsize;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use lru::LruCache;
use parking_lot::Mutex;
use tokio::sync::watch;
use voting_api::RollUnits;
use voting_api::full::Meeting;
use voting_core::ids::{ElectionId, Height};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::Ledgers;

use super::latest::Latest;
use super::shared_json::SharedJson;
use super::view::{agenda_height, disclosed_vote, meeting_model, running_vote, vote_model, without_agenda};

/// Far more meetings than one gateway has in session. A feed that drops out goes on for the requests that have it.
const MAX_FEEDS: NonZeroUsize = NonZeroUsize::new(256).expect("not zero");
/// How long a request waits for attendance and turnout at least, so that a rush at the door costs four responses a second.
pub(super) const TURNOUT_PAUSE: Duration = Duration::from_millis(250);

/// The changes that a request waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Interest {
    /// Phases, votes, calls and proceedings.
    Agenda,
    /// Also attendance and turnout.
    Turnout,
}

/// How much of a called vote a request wants.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuestionForm {
    /// What it takes to show it.
    Lean,
    /// Also what it takes to verify it.
    Proven,
}

/// A meeting as it has been since the height in its model.
pub struct View {
    /// Without its agenda and what its votes disclose, so that it is quick to build and compare.
    pub model: Meeting,
    pub disclosed: Meeting,
    /// Its JSON, and the units in it.
    pub json: OnceLock<(RollUnits, SharedJson)>,
    running: Option<(Height, ElectionId)>,
    /// A member who votes again changes no turnout, but may no longer be among an item's early voters.
    replaced_ballots: u64,
}

impl View {
    /// Returns the vote that is being held, unless somebody who has seen the height `seen` knows of its call.
    pub fn called_after(&self, seen: Option<u64>) -> Option<ElectionId> {
        self.running.filter(|(called_at, _)| seen.is_none_or(|seen| called_at.0 > seen)).map(|(_, vote)| vote)
    }

    /// Returns the meeting as `write` serialises it. All who wait for a meeting share one such text.
    pub fn json(&self, units: RollUnits, write: fn(&Meeting) -> String) -> SharedJson {
        let serialise = || {
            let mut meeting = self.disclosed.clone();
            meeting.units = units;
            SharedJson::new(write(&meeting))
        };
        // A draft's voters, who have the units, are written after the act that changes the view.
        let (written_with, json) = self.json.get_or_init(|| (units, serialise()));
        if *written_with == units { json.clone() } else { serialise() }
    }
}

/// The feeds of the meetings that were asked for last.
pub struct Feeds {
    pub ledgers: Arc<Ledgers>,
    pub recent: Mutex<LruCache<ElectionId, Arc<Feed>>>,
}

#[derive(Default)]
pub struct Feed {
    /// The newest view, and the height up to which it is known to hold.
    pub latest: Mutex<Option<(Arc<View>, Height)>>,
    /// The heights of the last changes, by [`Interest`].
    pub agenda: watch::Sender<u64>,
    pub turnout: watch::Sender<u64>,
    /// Held by the request that follows the ledger.
    pub follower: tokio::sync::Mutex<()>,
    /// One hall may ask for both forms, so neither must displace the other.
    lean_question: LatestQuestion,
    proven_question: LatestQuestion,
}

type LatestQuestion = Latest<(ElectionId, Height, RollUnits), Option<SharedJson>>;

impl Feeds {
    pub(super) fn new(ledgers: Arc<Ledgers>) -> Self {
        Self { ledgers, recent: Mutex::new(LruCache::sparse(MAX_FEEDS)) }
    }

    /// Returns a meeting as it is now.
    pub fn view(&self, id: ElectionId) -> Result<Arc<View>, Problem> {
        self.refresh(id, &self.of(id))
    }

    /// Returns a vote's question as `write` serialises it, which happens at most once for each block and form. A failure is shared
    /// too, so that a hall does not repeat it in turn.
    pub async fn question<F: Future<Output = Option<SharedJson>>>(
        &self,
        meeting: ElectionId,
        vote: ElectionId,
        units: RollUnits,
        form: QuestionForm,
        write: impl FnOnce() -> F,
    ) -> Option<SharedJson> {
        let (feed, height) = (self.of(meeting), self.ledgers.chains().of(meeting).replica.state().height());
        let latest = match form {
            QuestionForm::Lean => &feed.lean_question,
            QuestionForm::Proven => &feed.proven_question,
        };
        latest.get((vote, height, units), write).await
    }

    /// Returns once a meeting has changed after the height `after`, which may be never.
    pub async fn changed(&self, id: ElectionId, after: u64, interest: Interest) -> Result<(), Problem> {
        let feed = self.of(id);
        self.refresh(id, &feed)?;
        let turnout = async {
            tokio::time::sleep(TURNOUT_PAUSE).await;
            passes(&feed.turnout, after).await;
        };
        tokio::select! {
            biased;
            () = passes(&feed.agenda, after) => Ok(()),
            () = turnout, if interest == Interest::Turnout => Ok(()),
            outcome = self.follow(id, &feed) => outcome,
        }
    }

    /// Keeps a feed up to date, once no other request does.
    pub async fn follow(&self, id: ElectionId, feed: &Feed) -> Result<(), Problem> {
        let _alone = feed.follower.lock().await;
        let mut heights = self.ledgers.chains().of(id).replica.heights();
        loop {
            heights.mark_unchanged();
            self.refresh(id, feed)?;
            heights.changed().await.map_err(Problem::internal)?;
        }
    }

    pub fn of(&self, meeting: ElectionId) -> Arc<Feed> {
        Arc::clone(self.recent.lock().get_or_insert(meeting, Arc::default))
    }

    pub fn refresh(&self, id: ElectionId, feed: &Feed) -> Result<Arc<View>, Problem> {
        let state = self.ledgers.chains().of(id).replica.state();
        let mut latest = feed.latest.lock();
        if let Some((view, _)) = latest.as_ref().filter(|(_, known_until)| *known_until >= state.height()) {
            return Ok(Arc::clone(view));
        }
        let meeting = state.election(id).ok_or_else(|| Problem::no_election(id))?;
        let (model, agenda) = (without_agenda(&state, meeting, vote_model), agenda_height(&state, meeting).0);
        let replaced_ballots = state.votes_of(meeting).map(|vote| vote.ballots().saturating_sub(vote.voted())).sum();
        let still_holds = |view: &Arc<View>| {
            let mut then = model.clone();
            then.height = view.model.height;
            agenda <= view.model.height && view.model == then && view.replaced_ballots == replaced_ballots
        };
        let unchanged = latest.take().map(|(view, _)| view).filter(still_holds);
        // What the votes disclose changes only together with the agenda or the attendance.
        let view = unchanged.unwrap_or_else(|| {
            let disclosed = meeting_model(&state, meeting, |vote| disclosed_vote(&state, vote));
            Arc::new(View { model, disclosed, replaced_ballots, json: OnceLock::new(), running: running_vote(&state, meeting) })
        });
        *latest = Some((Arc::clone(&view), state.height()));
        for (sender, height) in [(&feed.agenda, agenda), (&feed.turnout, view.model.height)] {
            sender.send_if_modified(|known| std::mem::replace(known, height) != height);
        }
        Ok(view)
    }
}

pub(super) async fn passes(heights: &watch::Sender<u64>, after: u64) {
    let _ = heights.subscribe().wait_for(|height| *height > after).await; // the sender is ours
}
