//! Reading the roll: who is on it, whether their invitation has reached them, and whether they have voted.
//!
//! ```no_run
//! use voting_client::office::MailState;
//!
//! # async fn check(election: voting_client::office::Election) -> voting_client::Result<()> {
//! for voter in election.voters(None).await? {
//!     if voter.invitation == Some(MailState::Bounced) {
//!         println!("{} needs a new address", voter.name);
//!     }
//! }
//! # Ok(())
//! # }
//! ```

use std::collections::HashMap;

use serde::Serialize;
use voting_api::{MailedVoter, ParsedElection, RollPage, RollVoter, Scale};
use voting_core::election::Phase;

use super::{Election, Mailing};
use crate::client::with_query;
use crate::error::Result;

/// The longest first page that needs no confirmation of the session. Every later page needs one.
const FIRST_PAGE_LEN: &str = "200";
/// The longest page that a gateway returns.
pub(super) const PAGE_LEN: &str = "1000";

/// One voter, as those who run the election see them. It has no access code, and never says how they voted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct RollEntry {
    /// Their member number, or else their e-mail address or the label of their key.
    pub label: String,
    /// Their name, which may be empty.
    pub name: String,
    /// Where their mail goes.
    pub email: Option<String>,
    /// Their postal address, with line breaks.
    pub postal: Option<String>,
    /// Their language, such as `de`.
    pub language: Option<String>,
    /// The votes that their ballot weighs, such as `1` or `12.5`.
    pub weight: String,
    /// Why mail does not reach their address.
    pub undeliverable: Option<String>,
    /// What has become of the invitation to all voters. A link that was mailed to them alone is only on their
    /// [card](Election::card). `None` for a meeting's vote, and if the caller may not see the mailings.
    pub invitation: Option<MailState>,
    /// Whether a ballot was cast for them. `None` for a draft, a cancelled election and a meeting.
    pub has_voted: Option<bool>,
    /// Whether they have been struck from the roll. They cannot vote then, and no ballot of theirs counts.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub struck: bool,
}

/// What has become of one voter's mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum MailState {
    /// None was sent to their current address.
    NotSent,
    /// The mail server has deferred it, and the gateway will try again.
    Waiting,
    /// The mail server has accepted it.
    Sent,
    /// It was refused or came back, or their address is known not to work.
    Bounced,
    /// They have no e-mail address.
    NoAddress,
    /// They did not need it, for example because they had voted.
    NotNeeded,
}

impl MailState {
    /// Returns its name in JSON, such as `not-sent`.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NotSent => "not-sent",
            Self::Waiting => "waiting",
            Self::Sent => "sent",
            Self::Bounced => "bounced",
            Self::NoAddress => "no-address",
            Self::NotNeeded => "not-needed",
        }
    }

    /// Whether the voter needs the mail and has not had it.
    #[must_use]
    pub const fn is_missing(self) -> bool {
        !matches!(self, Self::Sent | Self::NotNeeded)
    }
}

/// What one mailing has done for each voter, by label.
pub(super) struct MailLog(HashMap<String, MailedVoter>);

impl MailLog {
    pub(super) fn state_of(&self, voter: &RollEntry) -> MailState {
        if voter.struck {
            return MailState::NotNeeded;
        }
        let Some(email) = &voter.email else { return MailState::NoAddress };
        if voter.undeliverable.is_some() {
            return MailState::Bounced;
        }
        let record = self.0.get(&voter.label).filter(|record| record.email.as_deref().is_some_and(|to| is_same_mailbox(to, email)));
        match record.map(|record| record.state.as_str()) {
            Some("sent") => MailState::Sent,
            Some("waiting") => MailState::Waiting,
            Some("refused") => MailState::Bounced,
            Some("voted" | "no-question" | "own-key") => MailState::NotNeeded,
            _ => MailState::NotSent,
        }
    }
}

impl RollEntry {
    /// Returns the word for a column that says who has voted: `yes`, `no` or `struck`. `None` if the roll does not tell.
    #[must_use]
    pub fn turnout(&self) -> Option<&'static str> {
        if self.struck { Some("struck") } else { self.has_voted.map(|has_voted| if has_voted { "yes" } else { "no" }) }
    }

    fn of(RollVoter { voter, struck, .. }: RollVoter, shows_votes: bool) -> Self {
        let by_label = Some(voter.label.clone()).filter(|label| label.contains('@'));
        Self {
            email: voter.email.or(by_label).filter(|address| !address.is_empty()),
            weight: voter.decimals.and_then(Scale::new).unwrap_or_default().format(voter.weight),
            has_voted: shows_votes.then_some(voter.has_voted),
            struck: struck == Some(true),
            invitation: None,
            label: voter.label,
            name: voter.name,
            postal: voter.postal,
            language: voter.language,
            undeliverable: voter.undeliverable,
        }
    }
}

impl Election {
    /// Lists the voters, sorted by name: all, or those whose label, name or address has all words of `search`.
    ///
    /// It fetches every page. For more than 200 voters, a person's session must be [confirmed](crate::Client::on_confirmation).
    pub async fn voters(&self, search: Option<&str>) -> Result<Vec<RollEntry>> {
        let mut voters = self.roll_entries(search).await?;
        match self.mail_log(&Mailing::invitation()).await {
            Ok(log) => voters.iter_mut().for_each(|voter| voter.invitation = Some(log.state_of(voter))),
            Err(error) if error.has_code("scope_required") || error.has_code("not_in_a_meeting") => {}
            Err(error) => return Err(error),
        }
        Ok(voters)
    }

    /// Like [`Self::voters`], without a look at the mailings.
    pub(super) async fn roll_entries(&self, search: Option<&str>) -> Result<Vec<RollEntry>> {
        let shows_votes = shows_votes(&self.show().await?.election);
        let (mut entries, mut after) = (Vec::new(), None::<String>);
        loop {
            let limit = if after.is_none() { FIRST_PAGE_LEN } else { PAGE_LEN };
            let query = [("limit", Some(limit)), ("search", search), ("after", after.as_deref())];
            let RollPage { voters, next, .. } = self.client().get_private(with_query(&self.path("/voters"), &query)).await?;
            entries.extend(voters.into_iter().map(|voter| RollEntry::of(voter, shows_votes)));
            if next.is_none() {
                return Ok(entries);
            }
            after = next;
        }
    }

    /// Fetches the log of the mailing that `mailing` would continue. It is empty if there is none.
    pub(super) async fn mail_log(&self, mailing: &Mailing) -> Result<MailLog> {
        let number = mailing.continues(&self.mailings().await?).map(|earlier| earlier.number);
        let records = match number {
            Some(number) => self.mailed_voters(number).await?,
            None => Vec::new(),
        };
        Ok(MailLog(records.into_iter().map(|record| (record.label.clone(), record)).collect()))
    }
}

/// A meeting takes no ballots, and those of a cancelled election do not count.
fn shows_votes(election: &ParsedElection) -> bool {
    election.full.quorum_rule.is_none() && !matches!(election.phase, Phase::Draft | Phase::Ready | Phase::Cancelled)
}

/// The roll spells a domain in its own script, and a mailing spells it in ASCII.
fn is_same_mailbox(one: &str, other: &str) -> bool {
    let parts = |address: &str| address.rsplit_once('@').map(|(user, domain)| (user.to_owned(), url::Host::parse(domain).ok()));
    one == other || parts(one).is_some_and(|one| one.1.is_some() && Some(one) == parts(other))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use super::*;

    fn entry(voter: Value) -> RollEntry {
        RollEntry::of(from_value(voter).unwrap(), false)
    }

    #[test]
    fn an_entry_has_the_address_that_mail_goes_to_and_the_weight_in_votes() {
        let by_label = entry(json!({"label": "ann@example.org", "name": "", "weight": 125, "decimals": 1, "has_voted": true}));
        assert_eq!((by_label.email.as_deref(), by_label.weight.as_str()), (Some("ann@example.org"), "12.5"));
        assert_eq!(by_label.has_voted, None);
        assert_eq!(entry(json!({"label": "ann@example.org", "name": "", "email": ""})).email, None);
        assert_eq!(entry(json!({"label": "17", "name": "Ann"})).email, None);
    }

    #[test]
    fn a_mail_counts_only_if_it_went_to_the_current_address() {
        let state = |address: &str, mailed_to: &str, became: &str| {
            let record = json!({"label": "1", "name": "", "email": mailed_to, "state": became, "at": ""});
            let log = MailLog(HashMap::from([("1".to_owned(), from_value(record).unwrap())]));
            log.state_of(&entry(json!({"label": "1", "name": "", "email": address})))
        };
        assert_eq!(state("ann@example.org", "ann@example.org", "sent"), MailState::Sent);
        assert_eq!(state("ann@bücher.example", "ann@xn--bcher-kva.example", "sent"), MailState::Sent);
        assert_eq!(state("ann@example.net", "ann@example.org", "sent"), MailState::NotSent);
        assert_eq!(state("ann@example.net", "ann@example.org", "refused"), MailState::NotSent);
        assert_eq!(state("ann@example.org", "ann@example.org", "refused"), MailState::Bounced);
        assert_eq!(state("ann@example.org", "ann@example.org", "voted"), MailState::NotNeeded);
        assert_eq!(state("", "ann@example.org", "sent"), MailState::NoAddress);
    }
}
