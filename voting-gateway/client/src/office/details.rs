//! A member as a program describes them.

use voting_api::{MemberDetails, NewVoter};

/// Somebody who may vote: for a [roll](super::Election::enrol), or for the [member list](super::Members::sync). An e-mail address
/// converts to one.
///
/// ```
/// use voting_client::api::MemberDetails;
/// use voting_client::office::Member;
///
/// let ann = Member::numbered("0042").named("Ann Lee").with_email("ann@example.org").in_group("Section", "Rowing").speaking("de");
/// assert_eq!(MemberDetails::from(ann).number.as_deref(), Some("0042"));
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct Member(MemberDetails);

impl Member {
    /// A member with one vote, who is known by their e-mail address.
    pub fn new(email: impl Into<String>) -> Self {
        Self(MemberDetails::default().with_email(email))
    }

    /// A member with one vote, who is known by their member number. It is taken as it is written, so `0017` is not `17`.
    pub fn numbered(number: impl ToString) -> Self {
        Self(MemberDetails::default().with_number(number.to_string()))
    }

    /// Sets the name that organisers see, and that mails use.
    pub fn named(mut self, name: impl Into<String>) -> Self {
        self.0.name = Some(name.into());
        self
    }

    /// Sets the e-mail address. Members with numbers may share one, or have none.
    pub fn with_email(self, email: impl Into<String>) -> Self {
        Self(self.0.with_email(email))
    }

    /// Sets the postal address, with line breaks.
    pub fn with_postal(self, postal: impl Into<String>) -> Self {
        Self(self.0.with_postal(postal))
    }

    /// Sets how many votes the member's ballot weighs.
    pub fn weighing(self, weight: u64) -> Self {
        self.with_weight(weight)
    }

    /// Like [`Self::weighing`], for a weight with up to four decimals, such as `"12.5"`.
    pub fn with_weight(self, weight: impl ToString) -> Self {
        Self(self.0.with_weight(weight))
    }

    /// Adds the member to a group, such as `Rowing` in `Section`. Only the member list keeps groups.
    pub fn in_group(self, column: impl Into<String>, value: impl Into<String>) -> Self {
        Self(self.0.in_group(column, value))
    }

    /// Sets the language of the member's mails and letters, such as `de`.
    pub fn speaking(self, language: impl Into<String>) -> Self {
        Self(self.0.with_language(language))
    }

    /// Returns the member in the form that older gateways take too, if it has room for all their details.
    pub(super) fn as_voter(&self) -> Option<NewVoter> {
        let MemberDetails { number: None, email: Some(email), postal: None, language: None, name, weight, groups, .. } = &self.0
        else {
            return None;
        };
        let weight = weight.as_deref().map(str::parse::<u64>).transpose().ok()?;
        groups.is_empty().then(|| NewVoter { email: email.clone(), name: name.clone(), weight })
    }
}

impl From<&str> for Member {
    fn from(email: &str) -> Self {
        Self::new(email)
    }
}

impl From<String> for Member {
    fn from(email: String) -> Self {
        Self::new(email)
    }
}

impl From<MemberDetails> for Member {
    fn from(details: MemberDetails) -> Self {
        Self(details)
    }
}

/// For [`Members::put`](super::Members::put).
impl From<Member> for MemberDetails {
    fn from(member: Member) -> Self {
        member.0
    }
}
