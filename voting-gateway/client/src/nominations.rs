//! Nominations: the office calls for them and decides, members propose and support, and nominees answer.
//!
//! ```no_run
//! use voting_client::api::{NewNomination, NominationCall, NominationDecision};
//! use voting_client::{Draft, Question};
//!
//! # async fn run(office: voting_client::Office, client: voting_client::Client, link: &str, deadline: &str) -> voting_client::Result<()> {
//! let chair = Question::choose_one("Chair", Vec::<String>::new()).nominated();
//! let election = office.create(Draft::new("Board").question(chair)).await?;
//! election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await?;
//! election.nominations().call(&NominationCall::until(deadline)).await?;
//!
//! // A member stands, with the link that they will vote with.
//! let mut new = NewNomination::for_post(1);
//! new.name = Some("Ann Lee".to_owned());
//! let made = client.nominations_by_link(link).await?.propose(&new).await?;
//!
//! election.nominations().decide(made.number, &NominationDecision::admit()).await?;
//! election.nominations().close().await?;
//! # Ok(())
//! # }
//! ```

use bytes::Bytes;
use http::Method;
use voting_api::{
    CloseNominations, FoundMembers, NOMINEE_PREFIX, NewNomination, Nomination, NominationCall, NominationDecision,
    NominationLetter, NominationLetters, NominationList, NominationRecord, NominationSupport, NominationWords, NomineeConsent,
    NomineeLink, OpenCall, OpenCalls,
};
use voting_core::ElectionId;

use crate::client::{Auth, Client, with_query};
use crate::error::{LinkError, Result};
use crate::link::repair;
use crate::office::{Election, Meeting};

/// A handle on the nominations of one election or meeting. What it may do depends on whom its client authenticates as.
#[derive(Debug, Clone)]
pub struct Nominations {
    client: Client,
    election: ElectionId,
}

impl Client {
    /// Returns the nominations of an election or a meeting, for the signed-in user. It asks the gateway nothing yet.
    #[must_use]
    pub fn nominations(&self, election: ElectionId) -> Nominations {
        Nominations { client: self.clone(), election }
    }

    /// Returns the nominations for the member or the nominee whose link this is. It goes to this client's gateway, whatever
    /// address it has.
    pub async fn nominations_by_link(&self, link: &str) -> Result<Nominations> {
        let link = repair(link);
        if let Some((page, token)) = link.split_once('#').filter(|(_, token)| token.starts_with(NOMINEE_PREFIX)) {
            let (_, election) = page.rsplit_once("/vote/").ok_or(LinkError::NotForVoting)?;
            let election = election.parse().map_err(|_| LinkError::NoElection)?;
            return Ok(self.clone().with_token(token).nominations(election));
        }
        let member = self.with_link(&link).await?;
        Ok(member.client().nominations(member.election_id()))
    }

    /// Lists the calls in which the signed-in user can still propose or support.
    pub async fn open_calls(&self) -> Result<Vec<OpenCall>> {
        Ok(self.get_private::<OpenCalls>("/nominations").await?.calls)
    }
}

impl Election {
    /// Returns the handle of this draft's nominations.
    #[must_use]
    pub fn nominations(&self) -> Nominations {
        self.client().nominations(self.id())
    }
}

impl Meeting {
    /// Returns the handle of this meeting's nominations.
    #[must_use]
    pub fn nominations(&self) -> Nominations {
        self.roll().nominations()
    }
}

/// For members, nominees and the office.
impl Nominations {
    /// Fetches the call, and the nominations that the caller may see.
    pub async fn show(&self) -> Result<NominationList> {
        self.client.get_private(self.path("")).await
    }

    /// Finds members to propose, by at least two letters of their name.
    pub async fn find_members(&self, name: &str) -> Result<FoundMembers> {
        self.client.get_private(with_query(&self.path("/members"), &[("search", Some(name))])).await
    }

    /// Proposes a candidate or a motion.
    pub async fn propose(&self, new: &NewNomination) -> Result<Nomination> {
        self.client.post(&self.path(""), new).await
    }

    /// Changes a nomination's name or text.
    pub async fn reword(&self, number: u32, words: &NominationWords) -> Result<Nomination> {
        self.client.put(&self.path(&format!("/{number}")), words).await
    }

    /// Accepts or declines a nomination.
    pub async fn answer(&self, number: u32, consent: &NomineeConsent) -> Result<Nomination> {
        self.client.put(&self.path(&format!("/{number}/consent")), consent).await
    }

    /// Supports a nomination, or stops supporting it.
    pub async fn support(&self, number: u32, support: &NominationSupport) -> Result<Nomination> {
        self.client.put(&self.path(&format!("/{number}/support")), support).await
    }

    /// Takes a proposal back.
    pub async fn withdraw(&self, number: u32) -> Result<Nomination> {
        self.client.act(self.path(&format!("/{number}/withdraw"))).await
    }

    /// Replaces a nominee's photo with a JPEG, PNG or WebP picture.
    pub async fn set_photo(&self, number: u32, picture: impl Into<Bytes>) -> Result<Nomination> {
        let request = self.client.request(Method::PUT, self.path(&format!("/{number}/photo")));
        request.bytes("application/octet-stream", picture).fetch().await
    }

    /// Removes a nominee's photo.
    pub async fn remove_photo(&self, number: u32) -> Result<Nomination> {
        self.client.request(Method::DELETE, self.path(&format!("/{number}/photo"))).fetch().await
    }

    /// Fetches a nominee's photo as a JPEG.
    pub async fn photo(&self, number: u32) -> Result<Vec<u8>> {
        let request = self.client.request(Method::GET, self.path(&format!("/{number}/photo")));
        Ok(request.auth(Auth::Required).send().await?.bytes)
    }

    fn path(&self, below: &str) -> String {
        format!("/elections/{}/nominations{below}", self.election)
    }
}

/// For those who run the election.
impl Nominations {
    /// Calls for nominations, or replaces the call.
    pub async fn call(&self, call: &NominationCall) -> Result<NominationList> {
        self.client.put(&self.path(""), call).await
    }

    /// Deletes the call and every nomination. What has been admitted stays on the ballot.
    pub async fn call_off(&self) -> Result<()> {
        self.client.delete(&self.path("")).await
    }

    /// Mails the call to every member who has not had it as it reads now.
    pub async fn mail(&self) -> Result<NominationList> {
        self.client.act(self.path("/mail")).await
    }

    /// Fetches the call as letters, for the members whom mail does not reach. Each has a member's link.
    pub async fn letters(&self) -> Result<Vec<NominationLetter>> {
        self.client.get_pages(&self.path("/letters"), &[], |page: NominationLetters| (page.letters, page.next)).await
    }

    /// Admits a nomination to the ballot, or refuses it.
    pub async fn decide(&self, number: u32, decision: &NominationDecision) -> Result<Nomination> {
        self.client.post(&self.path(&format!("/{number}/decision")), decision).await
    }

    /// Fetches the link of a nominee who is no member.
    pub async fn nominee_link(&self, number: u32) -> Result<NomineeLink> {
        self.client.act(self.path(&format!("/{number}/link"))).await
    }

    /// Closes nominations once their deadlines have passed. It cannot be undone.
    pub async fn close(&self) -> Result<NominationList> {
        self.client.act(self.path("/close")).await
    }

    /// Like [`Self::close`], before a deadline. The record shows that.
    pub async fn close_early(&self) -> Result<NominationList> {
        let mut request = CloseNominations::default();
        request.early = Some(true);
        self.client.post(&self.path("/close"), &request).await
    }

    /// Fetches the record of closed nominations.
    pub async fn record(&self) -> Result<NominationRecord> {
        self.client.get_private(self.path("/record")).await
    }

    /// Whether a record has the hash that the gateway shows for the election, or for one of the meeting's votes. Whoever may see
    /// the election can ask. To trust no gateway, compare [`NominationRecord::hash`] with a verified bundle.
    pub async fn is_record(&self, record: &NominationRecord) -> Result<bool> {
        let Ok(hash) = record.hash().map(|hash| hash.to_string()) else { return Ok(false) };
        let shown = self.client.election(self.election).await?.election.full;
        if shown.meeting.as_deref() != Some(shown.id.as_str()) {
            return Ok(shown.nominations_hash == Some(hash));
        }
        for vote in self.client.office().meeting(self.election).show_full().await?.votes {
            let vote = self.client.election(self.client.parse_id(&vote.id)?).await?.election.full;
            if vote.nominations_hash.as_ref() == Some(&hash) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
