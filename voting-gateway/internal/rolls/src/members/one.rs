//! Finds one member in the list, describes them, and takes them out of it.

use voting_api::MemberRecord;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_lists::columns::{Weight, display_address};

use super::list::{Member, MemberList};
use crate::roll::Voter;

/// Hexadecimal digits of a member's version.
const VERSION_DIGITS: usize = 16;

/// A member, with all that it takes to find them on a roll, or to put them on one.
#[derive(Debug, Clone)]
pub struct Known {
    pub record: MemberRecord,
    pub voter: Voter,
    /// The labels that a roll may have for them, the likeliest first.
    pub labels: Vec<String>,
    /// Whether they have an address that no other member has.
    pub has_own_address: bool,
    /// Whether anybody in the list has an email address. If nobody has, a roll may know theirs all the same.
    pub list_has_emails: bool,
}

impl MemberList {
    /// Returns the member who has this label.
    pub(super) fn get(&self, label: &str) -> Option<&Member> {
        self.iter().find(|member| member.label == label)
    }

    /// Returns the member who had this label before.
    pub(super) fn formerly(&self, label: &str) -> Option<&Member> {
        self.iter().find(|member| member.formerly.iter().any(|former| former == label))
    }

    /// Returns the member who has or had this label, or else the only one who has it as their address.
    pub(super) fn find(&self, label: &str) -> Result<Option<&Member>, Problem> {
        if let Some(member) = self.get(label).or_else(|| self.formerly(label)) {
            return Ok(Some(member));
        }
        match self.at_address(label).collect::<Vec<_>>()[..] {
            [] => Ok(None),
            [member] => Ok(Some(member)),
            _ => Err(Problem::new(Code::InvalidRequest, "several members share this address: give the member number")),
        }
    }

    pub(super) fn known(&self, member: &Member) -> Known {
        let voter = member.voter();
        // An address that they share could be a relative's label.
        let own = voter.mail_address().filter(|address| self.at_address(address).count() == 1).map(str::to_owned);
        let mut labels: Vec<_> = std::iter::once(&member.label).chain(&member.formerly).cloned().collect();
        let has_own_address = own.is_some();
        if let Some(address) = own.filter(|address| !labels.contains(address)) {
            labels.push(address);
        }
        let list_has_emails = self.iter().any(|other| other.details.email.is_some() || other.label.contains('@'));
        Known { record: self.record(member), voter, labels, has_own_address, list_has_emails }
    }

    pub(super) fn record(&self, member: &Member) -> MemberRecord {
        let voter = member.voter();
        let mut record = Fields::<MemberRecord> {
            number: Some(voter.label.clone()).filter(|label| voter.email.is_some() || !label.contains('@')),
            email: voter.mail_address().map(display_address),
            weight: Weight { units: voter.weight, decimals: voter.decimals }.to_string(),
            label: voter.label,
            name: voter.name,
            postal: voter.postal,
            language: voter.language,
            groups: self.groups.named(&member.groups),
            former_labels: member.formerly.clone(),
            edited_at: member.edited_at.map(|at| at.to_string()),
            version: String::new(),
        }
        .build();
        record.groups.retain(|group| !group.value.is_empty());
        record.version = version_of(&record);
        record
    }

    /// Returns this list without a member, and without the groups that only they were in.
    pub(super) fn without(&self, label: &str) -> Self {
        let members = self.members.iter().filter(|member| member.label != label).cloned().collect();
        Self::recounted(members, self.groups.clone())
    }

    pub(super) fn at_address<'a>(&'a self, address: &str) -> impl Iterator<Item = &'a Member> {
        self.iter().filter(move |member| member.details.email.as_ref().unwrap_or(&member.label) == address)
    }
}

/// Hashes what a member's entry says. So the version outlives changes to other members, and an import that leaves this one alone.
fn version_of(record: &MemberRecord) -> String {
    let optional = [&record.email, &record.postal, &record.language].map(|field| field.clone().unwrap_or_default());
    let mut fields = vec![record.label.clone(), record.name.clone(), record.weight.clone()];
    fields.extend(optional);
    fields.extend(record.groups.iter().map(ToString::to_string));
    // No field has a control character other than the line feed.
    sha256_hex(&fields.join("\0")).chars().take(VERSION_DIGITS).collect()
}
