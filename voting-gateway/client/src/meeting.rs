//! Meetings as a gateway shows them, and waiting for them to change. Nothing here is verified.

use std::time::Duration;

use http::Method;
use tokio::time::{Instant, sleep};
use voting_api::MeetingNotice;
use voting_api::full::{Meeting, MeetingList, MeetingVote};
use voting_core::ElectionId;
use voting_core::election::Phase;

use crate::client::Client;
use crate::error::Result;
use crate::notice::Notice;
use crate::system::jittered;

/// How long a wait outlasts a gateway that does not answer: long enough for it to restart.
const MAX_OUTAGE: Duration = Duration::from_secs(120);
/// The pause before asking such a gateway again.
const RETRY_INTERVAL: Duration = Duration::from_millis(500);

/// The changes of a meeting that end a wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MeetingChanges {
    /// Its phase, its notice, its agenda, its votes, and their phases.
    Votes,
    /// Attendance and turnout too.
    Turnout,
}

impl Client {
    /// Lists the meetings that the caller may see.
    pub async fn meetings_full(&self) -> Result<Vec<Meeting>> {
        Ok(self.get::<MeetingList>("/meetings").await?.meetings)
    }

    /// Fetches a meeting with its attendance and its votes.
    pub async fn meeting_full(&self, id: ElectionId) -> Result<Meeting> {
        self.get(&format!("/meetings/{id}")).await
    }

    /// Fetches a meeting's notice: its time and place, and its agenda with all wordings, candidates and papers.
    pub async fn meeting_notice(&self, id: ElectionId) -> Result<MeetingNotice> {
        self.get(&format!("/meetings/{id}/notice")).await
    }

    /// Fetches one vote of a meeting. Show its `warning` to members before they cast.
    pub async fn meeting_vote(&self, meeting: ElectionId, vote: ElectionId) -> Result<MeetingVote> {
        let (meeting, id) = (self.meeting_full(meeting).await?, vote.to_string());
        meeting.votes.into_iter().find(|vote| vote.id == id).ok_or_else(|| self.malformed("the meeting lacks this vote"))
    }

    /// Returns a meeting as soon as it has changed since `seen`, or unchanged after about 25 seconds. It outlasts a restart of
    /// the gateway.
    pub async fn meeting_after_full(&self, seen: &Meeting, changes: MeetingChanges) -> Result<Meeting> {
        self.meeting_above(&seen.id, seen.height, changes).await
    }

    pub(crate) async fn meeting_above(&self, id: &str, height: u64, changes: MeetingChanges) -> Result<Meeting> {
        let turnout = if changes == MeetingChanges::Turnout { "&turnout=true" } else { "" };
        self.await_meeting(format!("/meetings/{}?after={height}{turnout}", self.parse_id(id)?)).await
    }

    /// Sends a request that waits for a meeting to change, and repeats it while the gateway is out of reach.
    pub(crate) async fn await_meeting(&self, path: String) -> Result<Meeting> {
        let mut failed_at = None;
        loop {
            match self.request(Method::GET, path.as_str()).fetch().await {
                Err(error) if error.is_transient() && failed_at.is_none_or(|at: Instant| at.elapsed() < MAX_OUTAGE) => {
                    if failed_at.is_none() {
                        failed_at = Some(Instant::now());
                        self.notify(Notice::Outage);
                    }
                    sleep(jittered(RETRY_INTERVAL)).await;
                }
                outcome => return outcome,
            }
        }
    }

    /// Parses an id in a response of this gateway.
    pub fn parse_id(&self, id: &str) -> Result<ElectionId> {
        id.parse().map_err(|_| self.malformed("an id is not 32 hexadecimal digits"))
    }
}

/// Whether no further vote can open.
pub(crate) fn is_over(meeting: &Meeting) -> bool {
    matches!(meeting.phase(), Ok(Phase::Closed | Phase::Tallied | Phase::Published | Phase::Cancelled))
}

/// Like [`Meeting::open_votes`], for the deprecated view.
#[must_use]
pub fn open_votes(meeting: &voting_api::Meeting) -> Vec<&voting_api::MeetingVote> {
    let mut open: Vec<_> = meeting.votes.iter().filter(|vote| matches!(vote.phase(), Ok(Phase::Open))).collect();
    open.sort_by_key(|vote| vote.ahead);
    open
}
