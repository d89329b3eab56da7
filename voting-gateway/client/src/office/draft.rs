//! Describing a new election.

use std::time::Duration;

use voting_api::full::NewElection;
use voting_api::{NO_END, NO_START, NewSealing, NewTerms, NewTrustee, SecrecyRule};
use voting_core::crypto::PublicKey;
use voting_core::election::{Languages, Precedence, ProxyRules, ResultVisibility, RevoteRule, SERVER_TRUSTEE, Timing};
use voting_core::{ElectionId, Timestamp};

use super::question::Question;
use crate::error::{Error, Result};

/// The length of an election with fixed timing whose draft names no times.
const DEFAULT_PERIOD: Duration = Duration::from_secs(7 * 86_400);

/// A new election. By default you open and close it yourself, and its ballots are secret.
///
/// The server holds the key, unless you ask for its [partner](Self::partner), name [trustees](Self::trustee), or the gateway has its
/// own. For a rule that has no method here, fill in a [`NewElection`], and convert it.
#[derive(Debug, Clone)]
#[must_use]
pub struct Draft {
    new: NewElection,
    key: Option<String>,
    pub(super) terms: Option<NewTerms>,
    pub(super) is_members_only: bool,
}

impl Draft {
    /// Begins a draft without questions.
    pub fn new(title: impl Into<String>) -> Self {
        let mut new = NewElection::default();
        new.title = title.into();
        new.timing = Some(Timing::Officer.into());
        new.into()
    }

    /// Adds a text that voters see above the questions.
    pub fn description(mut self, text: impl Into<String>) -> Self {
        self.new.description = text.into();
        self
    }

    /// Adds a question.
    pub fn question(mut self, question: impl Into<Question>) -> Self {
        self.new.contests.get_or_insert_default().push(question.into().contest);
        self
    }

    /// Allows paper ballots beside online ones, and says which counts if somebody votes both ways.
    pub fn paper(mut self, precedence: Precedence) -> Self {
        self.new.paper = Some(precedence.into());
        self
    }

    /// Lets voters grant each other proxies, within these limits. Older clients cannot read such an election.
    pub fn proxies(mut self, rules: ProxyRules) -> Self {
        self.new.proxies = Some(rules.into());
        self
    }

    /// Announces that ineligible voters may be struck from the roll. The count then waits until the roll is declared final. Older
    /// clients cannot read such an election.
    pub const fn striking(mut self) -> Self {
        self.new.striking = Some(true);
        self
    }

    /// Gives the texts in further languages, which voters see if their page is in one. Older clients cannot read such an election.
    pub fn languages(mut self, languages: &Languages) -> Self {
        self.new.languages = Some(languages.into());
        self
    }

    /// Records when voting is planned. You still open and close it yourself, so pages and mails do not show these times.
    pub fn announced_times(mut self, opens: Timestamp, closes: Timestamp) -> Self {
        (self.new.start_date, self.new.end_date) = (opens.to_string(), closes.to_string());
        self
    }

    /// Lets the gateway open and close the election at these times. They are binding.
    pub fn fixed_times(mut self, opens: Timestamp, closes: Timestamp) -> Self {
        self.new.timing = Some(Timing::Fixed.into());
        self.announced_times(opens, closes)
    }

    /// Leaves the ballots unsealed: the office can see each voter's choice, and everyone can see each pseudonym's.
    pub const fn open_ballots(mut self) -> Self {
        self.new.secrecy = Some(SecrecyRule::Open);
        self
    }

    /// Lets the server alone hold the key, even if the gateway has trustees. Whoever operates the server could decrypt the ballots.
    pub const fn secret_ballots(mut self) -> Self {
        self.new.secrecy = Some(SecrecyRule::Secret);
        self
    }

    /// Gives half the key to the server's [partner](crate::partner), so that neither can decrypt alone. There are no other trustees.
    ///
    /// The partner must be there when the election is announced and when it is counted, which takes at least three ballots. No
    /// person has to do anything.
    pub const fn partner(mut self) -> Self {
        self.new.partner = Some(true);
        self
    }

    /// Adds a trustee, who makes the election's key with the others and helps to decrypt its sums.
    pub fn trustee(mut self, name: impl Into<String>, key: PublicKey) -> Self {
        self.sealing().trustees.push(NewTrustee { name: name.into(), key: Some(key.to_string()) });
        self
    }

    /// Makes the server one of the trustees. It does its part by itself.
    pub fn server_as_trustee(mut self) -> Self {
        self.sealing().trustees.push(NewTrustee { name: SERVER_TRUSTEE.to_owned(), key: None });
        self
    }

    /// Lets the trustees make their key in two steps instead of five. Older clients cannot read such an election.
    pub fn short_ceremony(self) -> Self {
        Self { terms: Some(NewTerms { short_ceremony: Some(true), key_of: None }), ..self }
    }

    /// Uses the trustees and the key of an earlier election, so that there is no ceremony. Older clients cannot read such an election.
    pub fn key_of(self, earlier: ElectionId) -> Self {
        Self { terms: Some(NewTerms { short_ceremony: None, key_of: Some(earlier.to_string()) }), ..self }
    }

    /// Sets how many trustees must decrypt. The default is more than half of the people, plus the server if it is a trustee.
    /// A lower one is [weak](voting_core::election::Secrecy::has_weak_threshold).
    pub fn threshold(mut self, trustees: u16) -> Self {
        self.sealing().threshold = Some(trustees);
        self
    }

    /// Sets which of a voter's ballots counts. The default is the first.
    pub fn revote(mut self, rule: RevoteRule) -> Self {
        self.new.revote = Some(rule.into());
        self
    }

    /// Sets who may see results before they are published. The default is only those who run the election, after the count.
    pub fn results(mut self, visibility: ResultVisibility) -> Self {
        self.new.results = Some(visibility.into());
        self
    }

    /// Hides the election from everybody but its voters and those who run it.
    pub fn members_only(self) -> Self {
        Self { is_members_only: true, ..self }
    }

    /// Names this draft, so that creating it again returns the same election. The key has up to 255 visible ASCII characters.
    ///
    /// The gateway refuses the same key with other contents, so such a draft must name its times if they are fixed.
    pub fn key(self, key: impl Into<String>) -> Self {
        Self { key: Some(key.into()), ..self }
    }

    fn sealing(&mut self) -> &mut NewSealing {
        self.new.sealing.get_or_insert_with(|| NewSealing { threshold: None, min_ballots: None, trustees: Vec::new() })
    }

    /// Returns the key, if there is one, and the request.
    pub(super) fn into_request(self, now: Timestamp) -> Result<(Option<String>, NewElection)> {
        let Self { new, key, .. } = match self {
            _ if !self.new.start_date.is_empty() => self,
            // Older gateways refuse a request without dates.
            _ if self.new.timing.map(Timing::from) == Some(Timing::Officer) => self.announced_times(NO_START, NO_END),
            Self { key: None, .. } => self.announced_times(now, now.saturating_add(DEFAULT_PERIOD)),
            _ => return Err(Error::InvalidRequest { reason: "a draft with a key must name its times".to_owned() }),
        };
        Ok((key, new))
    }
}

impl From<NewElection> for Draft {
    fn from(new: NewElection) -> Self {
        Self { new, key: None, terms: None, is_members_only: false }
    }
}
