//! Running elections, as an organiser or an administrator.
//!
//! ```no_run
//! use voting_client::{Client, Draft, Question};
//!
//! # async fn hold(token: &str) -> voting_client::Result<()> {
//! let office = Client::new("https://vote.example.org")?.with_token(token).office();
//! let draft = Draft::new("Board").key("board-2030").question(Question::ranking("Chair", ["Ada", "Bob", "Cyd"]));
//! let election = office.create(draft).await?;
//! election.enrol(["ann@example.org", "ben@example.org"]).await?;
//! election.ensure_opened().await?;
//! election.invite().await?;
//! // The members vote.
//! election.close().await?;
//! for winner in election.verdicts().await?[0].winners() {
//!     println!("{} is elected", winner.name);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! After an error, repeat the call. If the draft has a [key](Draft::key), you can also run the whole program again: a step that has
//! been taken succeeds, and changes nothing.

mod decisions;
mod details;
mod draft;
mod election;
mod ending;
mod erasure;
mod letters;
mod list;
mod mailings;
mod meeting;
mod meeting_copy;
mod meeting_draft;
mod meeting_vote;
mod member;
mod members;
mod mistakes;
mod paper;
mod polls;
mod practice;
mod proceedings;
mod question;
mod recipients;
mod repairs;
mod representatives;
mod requests;
mod roll;
mod run_off;
mod short_link;
mod team;
mod trustee_mail;
mod visibility;
mod voters;
mod waiting;
mod webhooks;

use std::fmt;
use std::sync::Arc;

use http::Method;
use serde::Serialize;
use voting_api::{NewCharter, NewTerms, full};
use voting_core::election::Phase;
use voting_core::{ElectionId, Timestamp};

pub use self::details::Member;
pub use self::draft::Draft;
pub use self::election::{DEFAULT_PATIENCE, Election, Progress};
pub use self::ending::Ending;
pub use self::list::VoterList;
pub use self::mailings::{Delivery, Mailing, Queued};
pub use self::meeting::Meeting;
pub use self::meeting_copy::NextMeeting;
pub use self::meeting_draft::MeetingDraft;
pub use self::meeting_vote::{MeetingVote, VoteDraft};
pub use self::members::{MemberImport, Members};
pub use self::practice::Practice;
pub use self::question::{Audience, Question};
pub use self::roll::{Invitation, Registered};
pub use self::voters::{MailState, RollEntry};
pub use self::waiting::WaitsFor;
pub use self::webhooks::Webhooks;
use crate::client::Client;
use crate::election::ShownElection;
use crate::error::Result;
use crate::system::now;

/// Creates elections, and hands out a handle for each. Its client must be signed in, or have a token.
#[derive(Clone)]
pub struct Office {
    client: Client,
    now: Arc<dyn Fn() -> Timestamp + Send + Sync>,
}

impl Client {
    /// Returns the office of whoever this client authenticates as.
    #[must_use]
    pub fn office(&self) -> Office {
        Office { client: self.clone(), now: Arc::new(now) }
    }
}

impl Office {
    /// Takes the default times of drafts from another clock than this machine's.
    #[must_use]
    pub fn with_clock(self, now: impl Fn() -> Timestamp + Send + Sync + 'static) -> Self {
        Self { now: Arc::new(now), ..self }
    }

    /// Creates an election, as a draft that voters do not see yet.
    ///
    /// If the answer is lost, the request is repeated, provided that the gateway knows `Idempotency-Key` and so makes no second
    /// draft. To repeat the whole call safely on such a gateway, even after a restart of your program, give the draft a
    /// [key](Draft::key).
    pub async fn create(&self, draft: impl Into<Draft>) -> Result<Election> {
        let mut draft: Draft = draft.into();
        let (terms, is_members_only) = (draft.terms.take(), draft.is_members_only);
        let (key, new) = draft.into_request((self.now)())?;
        let created = match terms {
            Some(terms) => self.send_with_terms(&new, &terms, key).await?,
            None => self.send_new(&new, key).await?,
        };
        let election = self.election(created.election.id);
        if is_members_only {
            election.set_members_only(true).await?;
        }
        Ok(election)
    }

    /// Like [`Self::create`], from the API's own model. `terms` ask for a short ceremony or the key of an earlier election. Returns
    /// the draft as the gateway shows it.
    pub async fn create_full(&self, new: &full::NewElection, terms: Option<&NewTerms>) -> Result<ShownElection> {
        match terms {
            Some(terms) => self.send_with_terms(new, terms, None).await,
            None => self.send_new(new, None).await,
        }
    }

    /// Like [`Self::create_full`], from a deprecated view: a [`NewElection`](voting_api::NewElection) or a [`NewCharter`].
    pub async fn create_from(&self, new: &(impl Clone + Into<NewCharter>)) -> Result<ShownElection> {
        let new: NewCharter = new.clone().into();
        self.send_new(&new, None).await
    }

    /// Like [`Self::create_from`], with a short ceremony or the key of an earlier election.
    pub async fn create_with_terms(&self, new: &(impl Clone + Into<NewCharter>), terms: &NewTerms) -> Result<ShownElection> {
        let new: NewCharter = new.clone().into();
        self.send_with_terms(&new, terms, None).await
    }

    async fn send_with_terms(&self, new: &(impl Serialize + Sync), terms: &NewTerms, key: Option<String>) -> Result<ShownElection> {
        let can_resume = key.is_some();
        let created = self.send_new(new, key).await?;
        if created.election.phase != Phase::Draft {
            return Ok(created);
        }
        let election = self.election(created.election.id);
        if let Err(error) = election.set_terms_full(terms).await {
            // Without its terms, the draft may be less secret than was asked for.
            if !can_resume {
                drop(election.delete().await);
            }
            return Err(error);
        }
        election.show().await
    }

    async fn send_new(&self, new: &(impl Serialize + Sync), key: Option<String>) -> Result<ShownElection> {
        self.client.request(Method::POST, "/elections").with_key(key).json(new).fetch().await
    }

    /// Fetches what needs the caller in the elections and meetings that they run, and what is under way.
    pub async fn today(&self) -> Result<voting_api::Today> {
        self.client.get_private("/today").await
    }

    /// Returns the handle of an existing election. It asks the gateway nothing yet.
    #[must_use]
    pub fn election(&self, id: ElectionId) -> Election {
        Election::new(self.client.clone(), id)
    }

    /// The client, for the routes that have no method here.
    #[must_use]
    pub const fn client(&self) -> &Client {
        &self.client
    }
}

impl fmt::Debug for Office {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Office").field(&self.client).finish()
    }
}
