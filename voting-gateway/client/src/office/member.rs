//! One member: their entry in the member list, their card, and getting their link to them.

use http::Method;
use voting_api::{
    CardElection, CardEvent, MemberCard, MemberDetails, MemberRecord, MemberSaved, NO_MEMBER_VERSION, OutdatedRoll, ResendLink,
    RollAddition, VoterFacts, VoterItem,
};

use super::{Election, Invitation, Members};
use crate::client::{Client, segment, with_query};
use crate::error::Result;

impl Members {
    /// Returns the member with this label: their number, or their address if they have none.
    pub async fn get(&self, label: &str) -> Result<Option<MemberRecord>> {
        match self.client.get_private(member_path(label)).await {
            Err(error) if error.has_code("unknown_member") => Ok(None),
            found => found.map(Some),
        }
    }

    /// Adds the member with this label, or replaces all that the list says about them. Repeating it changes nothing, so a program
    /// can put each of its members whenever it likes. No roll changes. A [`Member`](super::Member) converts to its details.
    ///
    /// ```no_run
    /// use voting_client::api::MemberDetails;
    ///
    /// # async fn join(members: voting_client::office::Members) -> voting_client::Result<()> {
    /// let ann = MemberDetails::named("Ann Lee").with_email("ann@example.org").in_group("Section", "Rowing");
    /// for roll in members.put("1042", &ann).await?.outdated_rolls {
    ///     members.update_roll(&roll).await?;
    /// }
    /// # Ok(())
    /// # }
    /// ```
    pub async fn put(&self, label: &str, details: &MemberDetails) -> Result<MemberSaved> {
        self.client.put(&member_path(label), details).await
    }

    /// Like [`Self::put`], but fails with `member_exists` if another member has this label.
    pub async fn add(&self, label: &str, details: &MemberDetails) -> Result<MemberSaved> {
        self.put_if(label, NO_MEMBER_VERSION, details).await
    }

    /// Like [`Self::put`], but fails with `changed_meanwhile` if the member is no longer as they were read.
    pub async fn replace(&self, read: &MemberRecord, details: &MemberDetails) -> Result<MemberSaved> {
        self.put_if(&read.label, &read.version, details).await
    }

    /// Removes a member from the list, and returns whether it had them. Rolls keep their copies.
    pub async fn remove(&self, label: &str) -> Result<bool> {
        match self.client.delete(&member_path(label)).await {
            Err(error) if error.has_code("unknown_member") => Ok(false),
            removed => removed.map(|()| true),
        }
    }

    /// Gives a roll the new address of a member who has been saved. Their link stays the same, unless the roll had somebody else's name.
    pub async fn update_roll(&self, roll: &OutdatedRoll) -> Result<()> {
        let new = |name: &str| roll.facts.iter().find(|fact| fact.fact == name).map(|fact| fact.new.clone());
        let facts = VoterFacts { name: new("name"), email: new("email"), postal: new("postal"), ..VoterFacts::default() };
        let path = format!("/elections/{}/voters/{}", segment(&roll.election), segment(&roll.label));
        self.client.put::<VoterItem>(&path, &facts).await.map(drop)
    }

    /// Returns where the person with this number or address stands in each current election and meeting that the caller runs.
    pub async fn card(&self, member: &str) -> Result<MemberCard> {
        self.client.get_private(format!("{}/card", member_path(member))).await
    }

    async fn put_if(&self, label: &str, version: &str, details: &MemberDetails) -> Result<MemberSaved> {
        self.client
            .request(Method::PUT, member_path(label))
            .header("if-match", format!("\"{version}\""))
            .json(details)
            .fetch()
            .await
    }
}

impl Election {
    /// Like [`Members::card`], for this election alone, in whatever phase it is.
    pub async fn card(&self, voter: &str) -> Result<MemberCard> {
        let (path, id) = (format!("{}/card", member_path(voter)), self.id().to_string());
        self.client().get_private(with_query(&path, &[("election", Some(id.as_str()))])).await
    }

    /// Puts a member of the member list on the roll. Once the election is announced, that needs a reason, and makes a request to
    /// which another organiser must [agree](Self::agree_to_late_voters).
    pub async fn add_member(&self, addition: &RollAddition) -> Result<CardElection> {
        self.client().post(&self.path("/roll/add"), addition).await
    }

    /// Mails the voter with this label their link. Their [card](Self::card) shows what becomes of the mail.
    pub async fn mail_link(&self, label: &str) -> Result<CardEvent> {
        self.client().request(Method::POST, self.voter_path(label, "/mail")).at_most_once().fetch().await
    }

    /// Gives the voter with this label a new link, and returns it. Their earlier ones stop working.
    pub async fn replace_link(&self, label: &str) -> Result<Invitation> {
        Ok(self.invitation_of(self.client().act(self.voter_path(label, "/link")).await?))
    }

    /// Corrects the details of the voter with this label. The weight can change only until the election is announced.
    pub async fn correct_voter(&self, label: &str, facts: &VoterFacts) -> Result<VoterItem> {
        self.client().put(&self.voter_path(label, ""), facts).await
    }

    pub(super) fn voter_path(&self, label: &str, below: &str) -> String {
        self.path(&format!("/voters/{}{below}", segment(label)))
    }
}

impl Client {
    /// Has the links of all current elections and meetings mailed to a voter's address. Needs no session. It succeeds whether or
    /// not any roll has the address.
    pub async fn request_links(&self, email: impl Into<String>) -> Result<()> {
        self.anonymous(Method::POST, "/auth/lost-code").json(&ResendLink { email: email.into() }).send().await.map(drop)
    }
}

fn member_path(label: &str) -> String {
    format!("/members/{}", segment(label))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_label_leads_to_another_route() {
        assert_eq!(member_path("2019/17?"), "/members/2019%2F17%3F");
        assert_eq!(["", " ", ".", ".."].map(member_path), ["/members/%2D"; 4]);
    }
}
