//! An election's voters, and their links.

use std::fmt;

use http::Method;
use voting_api::{
    AudienceList, ContestAudience, CredentialsAdded, FrozenRoll, HandOutLink, NewCredential, NewCredentials, NewVoters, VoterPage,
    VotersAdded, VotingLink, VotingLinkPage, full,
};
use voting_core::crypto::PublicKey;
use voting_core::entry::MAX_CERTIFIED_PER_ENTRY;

use super::{Election, Member};
use crate::error::Result;

/// The most links that a gateway returns at a time.
const PAGE_LEN: &str = "1000";

/// A voter's link. Whoever has it can vote in their place, so `Debug` leaves it out.
#[derive(Clone)]
#[non_exhaustive]
pub struct Invitation {
    /// The voter's member number or e-mail address.
    pub label: String,
    /// The voter's name, which may be empty.
    pub name: String,
    /// Where to send the link, if the voter has an e-mail address.
    pub email: Option<String>,
    /// The voter's postal address, with line breaks, if they have one.
    pub postal: Option<String>,
    /// The access code, which the voter can type instead of opening the link.
    pub code: String,
    /// The link. It begins with `/vote/` if the gateway has no public URL.
    pub link: String,
}

/// So that [`Client::with_link`](crate::Client::with_link) takes an invitation.
impl AsRef<str> for Invitation {
    fn as_ref(&self) -> &str {
        &self.link
    }
}

impl fmt::Debug for Invitation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Invitation").field("label", &self.label).finish_non_exhaustive()
    }
}

/// The outcome of [`Election::register_keys`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Registered {
    /// The number of keys that were new.
    pub added: u64,
    /// The number of voters on the roll afterwards, or 0 if no key was given.
    pub roll_size: u64,
}

impl Election {
    /// Puts members on the roll, until the election is published. Either all are accepted or none, and nobody is added twice.
    ///
    /// Later, it succeeds only if it would change nothing.
    pub async fn enrol(&self, members: impl IntoIterator<Item = impl Into<Member>>) -> Result<VotersAdded> {
        self.enrol_full(members).await.map(Into::into)
    }

    /// Like [`Self::enrol`], and names what was ignored: a roll keeps no groups.
    pub async fn enrol_full(&self, members: impl IntoIterator<Item = impl Into<Member>>) -> Result<full::VotersAdded> {
        let members: Vec<Member> = members.into_iter().map(Into::into).collect();
        let body = match members.iter().map(Member::as_voter).collect::<Option<Vec<_>>>() {
            Some(voters) => full::NewVoters::from(NewVoters { voters }),
            None => full::NewVoters::members(members.into_iter().map(Into::into).collect()),
        };
        self.client().request(Method::POST, self.path("/voters")).json(&body).patient().fetch().await
    }

    /// Puts keys that were made beforehand on the roll, each under its label. `progress` is told how many have been sent.
    ///
    /// They go in batches. After an error, repeat the call: no key is added twice. Give all keys in one call, because the ledger
    /// shows which were registered together.
    pub async fn register_keys(&self, keys: &[(String, PublicKey)], mut progress: impl FnMut(usize)) -> Result<Registered> {
        let (mut registered, mut sent) = (Registered::default(), 0);
        // Keys are random. In the list's order, a batch would show which part of the alphabet its voters belong to.
        let mut keys: Vec<_> = keys.iter().collect();
        keys.sort_by_key(|(_, key)| *key);
        for batch in keys.chunks(MAX_CERTIFIED_PER_ENTRY) {
            let credentials = batch.iter().map(|(label, key)| NewCredential::new(label.clone(), *key)).collect();
            let answer: CredentialsAdded = self.client().post(&self.path("/credentials"), &NewCredentials { credentials }).await?;
            registered = Registered { added: registered.added + answer.added, roll_size: answer.roll_size };
            sent += batch.len();
            progress(sent);
        }
        Ok(registered)
    }

    /// Returns the groups, exceptions and sizes of the questions that not everyone may answer, and warns of small audiences.
    pub async fn audiences(&self) -> Result<Vec<ContestAudience>> {
        Ok(self.client().get_private::<AudienceList>(self.path("/audiences")).await?.contests)
    }

    /// Lists the groups that the questions' conditions name, with who is in them and their sizes.
    pub async fn groups(&self) -> Result<Vec<ContestAudience>> {
        Ok(self.client().get_private::<full::AudienceList>(self.path("/audiences")).await?.groups)
    }

    /// Lists the voters of a secret election who are so few that the sums of those groups may show their votes.
    pub async fn groups_at_risk(&self) -> Result<Vec<voting_api::GroupDisclosure>> {
        Ok(self.client().get_private::<full::AudienceList>(self.path("/audiences")).await?.at_risk)
    }

    /// Names the audiences that are so small that, with proxies, a partner may well refuse to count.
    pub async fn proxy_risks(&self) -> Result<Vec<String>> {
        Ok(self.client().get_private::<full::AudienceList>(self.path("/audiences")).await?.proxy_risks)
    }

    /// Freezes the roll for good, so that only the voters whose keys are certified can vote.
    pub async fn freeze_roll(&self) -> Result<FrozenRoll> {
        self.client().act(self.path("/roll/freeze")).await
    }

    /// Returns the number of voters on the roll. Unlike [`Self::show`], it knows it before the election is published.
    pub async fn roll_size(&self) -> Result<u64> {
        Ok(self.client().get_private::<VoterPage>(self.path("/voters?limit=1")).await?.total)
    }

    /// Returns the link of everybody on the roll, except those who have a key of their own. The order is not that of enrolment.
    pub async fn invitations(&self) -> Result<Vec<Invitation>> {
        let query = [("limit", Some(PAGE_LEN))];
        let links = self.client().get_pages(&self.path("/links"), &query, |page: VotingLinkPage| (page.links, page.next)).await?;
        Ok(links.into_iter().map(|link| self.invitation_of(link)).collect())
    }

    /// Returns the link and the access code of the voter with this number or address, to show or to print. It stays the same, and
    /// the audit log and the voter's [card](Self::card) record that it was handed out.
    pub async fn hand_out_link(&self, label: &str) -> Result<Invitation> {
        let link = self.client().post(&self.path("/links/hand-out"), &HandOutLink::new(label)).await?;
        Ok(self.invitation_of(link))
    }

    pub(super) fn invitation_of(&self, VotingLink { label, name, email, postal, code, url, .. }: VotingLink) -> Invitation {
        Invitation { label, name, email, link: url.unwrap_or_else(|| format!("/vote/{}#{code}", self.id())), postal, code }
    }
}
