//! Running a meeting: its roll, its door and its votes.
//!
//! ```no_run
//! use voting_client::{MeetingDraft, Question, VoteDraft};
//!
//! # async fn hold(office: voting_client::Office) -> voting_client::Result<()> {
//! let meeting = office.convene(MeetingDraft::new("Annual Meeting").key("annual-2030")).await?;
//! meeting.roll().enrol(["ann@example.org", "ben@example.org"]).await?;
//! meeting.open_full().await?;
//! meeting.check_in("ann@example.org").await?;
//! let vote = meeting.ask(VoteDraft::new(Question::motion("Buy a boat")).key("annual-2030-boat")).await?;
//! // The members vote.
//! vote.close().await?;
//! meeting.close().await?;
//! # Ok(())
//! # }
//! ```
//!
//! With these keys, the whole program can be run again after an interruption.

use http::Method;
use voting_api::full::{Meeting as ShownMeeting, MeetingMember, MeetingMembers};
use voting_api::{DeclaredAudiences, DoorRequest, MeetingAudience, MeetingAudiences, NewMeeting, NewProxy, full};
use voting_core::ElectionId;
use voting_core::election::Phase;

use super::meeting_vote::{MeetingVote, VoteDraft};
use super::{Audience, Election, Office};
use crate::client::{Auth, Client, with_query};
use crate::error::Result;

/// A handle on one meeting, for those who run it. Its steps, check-ins and proxies are safe to repeat.
#[derive(Debug, Clone)]
pub struct Meeting {
    client: Client,
    id: ElectionId,
}

impl Office {
    /// Like [`Self::create_meeting_full`], from the deprecated view, which has no place and no further rules.
    pub async fn create_meeting(&self, new: &NewMeeting) -> Result<Meeting> {
        self.create_meeting_full(&new.clone().into()).await
    }

    /// Like [`Self::convene`], from the API's own model. Every call creates another meeting.
    pub async fn create_meeting_full(&self, new: &full::NewMeeting) -> Result<Meeting> {
        self.convene(new.clone()).await
    }

    /// Returns the handle of an existing meeting. It asks the gateway nothing yet.
    #[must_use]
    pub fn meeting(&self, id: ElectionId) -> Meeting {
        Meeting { client: self.client.clone(), id }
    }
}

impl Meeting {
    /// The meeting's id.
    #[must_use]
    pub const fn id(&self) -> ElectionId {
        self.id
    }

    /// The meeting as an election: for its roll, its links, its [proxies](Election::record_proxy) and its bundle.
    #[must_use]
    pub fn roll(&self) -> Election {
        Election::new(self.client.clone(), self.id)
    }

    /// Fetches the meeting's attendance and votes. [`Client::meeting_after_full`] waits for them to change.
    pub async fn show_full(&self) -> Result<ShownMeeting> {
        self.client.meeting_full(self.id).await
    }

    /// Replaces the meeting's draft. Its roll and its agenda stay.
    pub async fn replace(&self, new: &full::NewMeeting) -> Result<ShownMeeting> {
        self.client.put(&self.path(""), new).await
    }

    /// Fixes the roll, and makes the links work: members can grant proxies and vote ahead. With trustees, the phase stays `ready`
    /// until they have made the key. A partner makes it during the call, which fails with `partner_away` if it is not there. A
    /// meeting that has been closed since is returned as it is.
    pub async fn announce_full(&self) -> Result<ShownMeeting> {
        self.or_as_closed(self.announce_now().await).await
    }

    /// Like [`Self::announce_full`], but a meeting that is over is refused.
    pub async fn announce_now(&self) -> Result<ShownMeeting> {
        self.client.act(self.path("/announce")).await
    }

    /// Opens the meeting for check-ins and votes, and announces it first if necessary. It also resumes an adjourned meeting.
    /// A meeting that has been closed since is returned as it is, and stays closed.
    pub async fn open_full(&self) -> Result<ShownMeeting> {
        self.or_as_closed(self.open_now().await).await
    }

    /// Like [`Self::open_full`], but a meeting that is over is refused.
    pub async fn open_now(&self) -> Result<ShownMeeting> {
        self.client.act(self.path("/open")).await
    }

    /// Ends the meeting, and cancels the votes on its agenda that were never opened.
    pub async fn close_full(&self) -> Result<ShownMeeting> {
        self.client.act(self.path("/close")).await
    }

    /// Lists the members with their attendance: all of them, or those who match a search.
    pub async fn members_full(&self, search: Option<&str>) -> Result<Vec<MeetingMember>> {
        Ok(self.attendance(search).await?.members)
    }

    /// Like [`Self::members_full`], with the representatives who are not members.
    pub async fn attendance(&self, search: Option<&str>) -> Result<MeetingMembers> {
        self.client.get_private(with_query(&self.path("/members"), &[("q", search)])).await
    }

    /// Returns the attendance list for the files, as CSV: who attended in person or by proxy, without times. Older
    /// gateways include them.
    pub async fn attendance_list(&self) -> Result<Vec<u8>> {
        self.sheet("false").await
    }

    /// Returns the attendance list with each arrival and departure, as CSV. The times give each member's pseudonym, even after an
    /// erasure.
    pub async fn attendance_list_with_times(&self) -> Result<Vec<u8>> {
        self.sheet("true").await
    }

    /// Records, on the door's word, that the member with this number or address has arrived.
    pub async fn check_in_full(&self, label: &str) -> Result<MeetingMember> {
        self.at_the_door("/check-in", label).await
    }

    /// Records, on the door's word, that the member has left.
    pub async fn check_out_full(&self, label: &str) -> Result<MeetingMember> {
        self.at_the_door("/check-out", label).await
    }

    /// Lists the audiences that the meeting's votes can be limited to.
    pub async fn audiences(&self) -> Result<Vec<MeetingAudience>> {
        Ok(self.client.get_private::<MeetingAudiences>(self.path("/audiences")).await?.audiences)
    }

    /// Sets the audiences that votes from the floor can be limited to, until the meeting is announced. A vote that is put on the
    /// agenda by then brings its own.
    pub async fn declare_audiences(&self, audiences: impl IntoIterator<Item = Audience>) -> Result<Vec<MeetingAudience>> {
        let declared = DeclaredAudiences { audiences: audiences.into_iter().map(Into::into).collect() };
        let all: MeetingAudiences = self.client.request(Method::PUT, self.path("/audiences")).json(&declared).fetch().await?;
        Ok(all.audiences)
    }

    /// Sets up a vote. Unless the draft says otherwise, it is called at once, which fixes who is entitled.
    ///
    /// Every call sets up another vote, unless the draft has a [key](VoteDraft::key).
    pub async fn ask(&self, draft: impl Into<VoteDraft>) -> Result<MeetingVote> {
        let (key, new) = draft.into().into_request();
        let request = self.client.request(Method::POST, self.path("/votes")).with_key(key);
        let created: voting_api::full::MeetingVote = request.json(&new).fetch().await?;
        Ok(self.vote(self.client.parse_id(&created.id)?))
    }

    /// Returns the handle of one of the meeting's votes. It asks the gateway nothing yet.
    #[must_use]
    pub fn vote(&self, id: ElectionId) -> MeetingVote {
        MeetingVote::new(self.client.clone(), self.id, id)
    }

    /// Finds the vote that was set up for the first item of the agenda with this title.
    pub async fn vote_on(&self, title: &str) -> Result<Option<MeetingVote>> {
        let agenda = self.show_full().await?.agenda;
        let found = agenda.iter().filter(|item| item.title == title).find_map(|item| item.votes.first());
        found.map(|id| self.client.parse_id(id).map(|id| self.vote(id))).transpose()
    }

    /// Takes the refusal of an early step for its repetition, if the meeting has been held and closed.
    async fn or_as_closed(&self, stepped: Result<ShownMeeting>) -> Result<ShownMeeting> {
        match stepped {
            Err(error) if error.has_code("wrong_phase") => {
                let shown = self.show_full().await?;
                if shown.phase().is_ok_and(|phase| matches!(phase, Phase::Closed | Phase::Published)) {
                    Ok(shown)
                } else {
                    Err(error)
                }
            }
            stepped => stepped,
        }
    }

    async fn at_the_door(&self, route: &str, label: &str) -> Result<MeetingMember> {
        self.client.post(&self.path(route), &DoorRequest { label: Some(label.to_owned()), code: None }).await
    }

    async fn sheet(&self, times: &str) -> Result<Vec<u8>> {
        let path = with_query(&self.path("/members"), &[("format", Some("csv")), ("times", Some(times))]);
        Ok(self.client.request(Method::GET, path).auth(Auth::Required).send().await?.bytes)
    }

    pub(super) const fn client(&self) -> &Client {
        &self.client
    }

    pub(super) fn path(&self, below: &str) -> String {
        format!("/meetings/{}{below}", self.id)
    }
}

impl Election {
    /// Records a member's written proxy, or revokes their proxy if there is no holder. Both are named by number or address.
    pub async fn record_proxy_full(&self, member: &str, holder: Option<&str>) -> Result<MeetingMember> {
        // A revocation says `null`, which `Request::json` would leave out.
        let body = serde_json::json!(NewProxy { member: member.to_owned(), holder: holder.map(str::to_owned) }).to_string();
        self.client().request(Method::POST, self.path("/proxies")).bytes("application/json", body).fetch().await
    }

    /// Lists the proxies that are in force, by the members who have granted them, and warns of those under which nobody may vote.
    pub async fn proxies_full(&self) -> Result<MeetingMembers> {
        let mut list: MeetingMembers = self.client().get_private(self.path("/proxies")).await?;
        list.members.retain(|member| member.holder.is_some());
        Ok(list)
    }
}
