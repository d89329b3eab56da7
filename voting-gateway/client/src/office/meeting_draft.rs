//! Describing a new meeting, with its agenda.

use http::Method;
use voting_api::full::{Meeting as ShownMeeting, NewMeeting};
use voting_api::{MeetingRules, NewSealing, NewTopic, NewTrustee, QuorumRule, SecrecyRule, VoteTime};
use voting_core::crypto::PublicKey;
use voting_core::election::ProxyRules;
use voting_core::{Digest, Timestamp};

use super::{Audience, Meeting, Office, VoteDraft};
use crate::error::Result;

/// A new meeting, for [`Office::convene`]. By default it needs no quorum, allows no proxies, and its votes are secret.
///
/// The server holds the key, unless you ask for its [partner](Self::partner) or name [trustees](Self::trustee). For a rule that has no
/// method here, fill in a [`NewMeeting`], and convert it.
///
/// ```
/// use voting_client::{MeetingDraft, ProxyRules, Question, Quorum, Timestamp};
///
/// # let start = "2026-05-01T18:00:00Z";
/// let draft = MeetingDraft::new("Annual Meeting")
///     .key("annual-meeting")
///     .starts_at(start.parse::<Timestamp>()?)
///     .place("The boathouse")
///     .quorum(Quorum { members: 20, ..Quorum::default() })
///     .proxies(ProxyRules { most_held: 2, most_percent: None, is_either: false })
///     .topic("The treasurer's report")
///     .vote(Question::motion("Buy a boat"));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct MeetingDraft {
    new: NewMeeting,
    key: Option<String>,
    agenda: Vec<Item>,
    is_members_only: bool,
}

#[derive(Debug, Clone)]
enum Item {
    Topic(NewTopic),
    Vote(VoteDraft),
}

impl MeetingDraft {
    /// Begins a draft with an empty agenda.
    pub fn new(title: impl Into<String>) -> Self {
        let mut new = NewMeeting::default();
        new.title = title.into();
        new.into()
    }

    /// Adds a text that members see above the agenda.
    pub fn description(mut self, text: impl Into<String>) -> Self {
        self.new.description = text.into();
        self
    }

    /// Says when the meeting is to begin, for its notice and its calendar entry. You still open it yourself.
    pub fn starts_at(mut self, time: Timestamp) -> Self {
        self.new.starts_at = Some(time.to_string());
        self
    }

    /// Says where the meeting is held.
    pub fn place(mut self, place: impl Into<String>) -> Self {
        self.new.place = Some(place.into());
        self
    }

    /// Sets the attendance that a vote needs: a [`Quorum`](crate::Quorum), or the API's own rule.
    pub fn quorum(mut self, quorum: impl Into<QuorumRule>) -> Self {
        self.new.quorum = Some(quorum.into());
        self
    }

    /// Sets the quorum that applies once the meeting has been adjourned without one.
    pub fn second_call_quorum(mut self, quorum: impl Into<QuorumRule>) -> Self {
        self.rules().second_call_quorum = Some(quorum.into());
        self
    }

    /// Lets members grant each other proxies, within these limits.
    pub fn proxies(mut self, rules: ProxyRules) -> Self {
        self.new.proxies = Some(rules.into());
        self
    }

    /// Lets people who are not members hold [proxies](Self::proxies).
    pub fn outside_holders(mut self) -> Self {
        self.rules().outside_holders = Some(true);
        self
    }

    /// Lets the chair decide a tie.
    pub fn casting_vote(mut self) -> Self {
        self.rules().casting_vote = Some(true);
        self
    }

    /// Adds an item that is no vote, such as a report, to the agenda.
    pub fn topic(mut self, title: impl Into<String>) -> Self {
        self.agenda.push(Item::Topic(NewTopic::new(title)));
        self
    }

    /// Adds a vote to the agenda, where it waits to be [called](super::MeetingVote::call). [`Meeting::vote_on`] finds it.
    pub fn vote(mut self, vote: impl Into<VoteDraft>) -> Self {
        self.agenda.push(Item::Vote(vote.into().when(VoteTime::Later)));
        self
    }

    /// Adds an audience that votes from the floor can be limited to. A vote on the agenda brings its own.
    pub fn audience(mut self, audience: Audience) -> Self {
        self.new.audiences.get_or_insert_default().push(audience.into());
        self
    }

    /// Gives the meeting no key, so that every vote is by name.
    pub const fn open_ballots(mut self) -> Self {
        self.new.secrecy = Some(SecrecyRule::Open);
        self
    }

    /// Gives half the key to the server's partner, as [`Draft::partner`](super::Draft::partner) does. It helps to count each secret
    /// vote by itself.
    pub const fn partner(mut self) -> Self {
        self.new.partner = Some(true);
        self
    }

    /// Adds a trustee, who makes the meeting's key with the others and helps to decrypt each secret vote.
    pub fn trustee(mut self, name: impl Into<String>, key: PublicKey) -> Self {
        self.sealing().trustees.push(NewTrustee { name: name.into(), key: Some(key.to_string()) });
        self
    }

    /// Sets how many trustees must decrypt, as [`Draft::threshold`](super::Draft::threshold) does.
    pub fn threshold(mut self, trustees: u16) -> Self {
        self.sealing().threshold = Some(trustees);
        self
    }

    /// Hides the meeting from everybody but its members and those who run it.
    pub fn members_only(self) -> Self {
        Self { is_members_only: true, ..self }
    }

    /// Names this draft, so that convening it again returns the same meeting. The key has up to 255 visible ASCII characters.
    ///
    /// The gateway refuses the same key with other contents. You may add items to the end of the agenda.
    pub fn key(self, key: impl Into<String>) -> Self {
        Self { key: Some(key.into()), ..self }
    }

    fn rules(&mut self) -> &mut MeetingRules {
        self.new.rules.get_or_insert_default()
    }

    fn sealing(&mut self) -> &mut NewSealing {
        self.new.trustees.get_or_insert_with(|| NewSealing { threshold: None, min_ballots: None, trustees: Vec::new() })
    }
}

impl From<NewMeeting> for MeetingDraft {
    fn from(new: NewMeeting) -> Self {
        Self { new, key: None, agenda: Vec::new(), is_members_only: false }
    }
}

impl Office {
    /// Creates a meeting with its agenda, as a draft that members do not see yet.
    ///
    /// If the draft has a [key](MeetingDraft::key), the call is safe to repeat, even after a restart of your program. It then adds
    /// only what an interruption has left out.
    pub async fn convene(&self, draft: impl Into<MeetingDraft>) -> Result<Meeting> {
        let MeetingDraft { new, key, agenda, is_members_only } = draft.into();
        let request = self.client.request(Method::POST, "/meetings").with_key(key.clone());
        let created: ShownMeeting = request.json(&new).fetch().await?;
        let meeting = self.meeting(self.client.parse_id(&created.id)?);
        if is_members_only {
            meeting.roll().set_members_only(true).await?;
        }
        for (place, item) in agenda.into_iter().enumerate() {
            meeting.put_on_agenda(item, key.as_deref().map(|key| item_key(key, place))).await?;
        }
        Ok(meeting)
    }
}

impl Meeting {
    async fn put_on_agenda(&self, item: Item, key: Option<String>) -> Result<()> {
        let request = match item {
            Item::Topic(topic) => self.client().request(Method::POST, self.path("/topics")).with_key(key).json(&topic),
            Item::Vote(vote) => {
                let (own_key, new) = vote.into_request();
                self.client().request(Method::POST, self.path("/votes")).with_key(own_key.or(key)).json(&new)
            }
        };
        match request.send().await {
            // The gateway remembers the key for longer than the response.
            Err(error) if error.has_code("already_done") => Ok(()),
            sent => sent.map(drop),
        }
    }
}

/// Returns the idempotency key of an item of the agenda. It is a hash, because the meeting's key may be as long as is allowed.
fn item_key(meeting: &str, place: usize) -> String {
    Digest::of_parts("voting/agenda-key/v1", &[meeting.as_bytes(), place.to_string().as_bytes()]).to_string()
}
