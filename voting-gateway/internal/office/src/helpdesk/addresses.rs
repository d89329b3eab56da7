//! Finds the voters whose link may go, or has gone, to the wrong address.

use std::collections::HashMap;

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{AddressCheck, AddressFinding, AddressFindings, FactCorrection};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::display_address;
use voting_gateway_lists::search::plain_spelling;
use voting_gateway_mail::template::Kind;
use voting_gateway_mailings::mail::Deed;
use voting_gateway_rolls::roll::{ListedVoter, Voter, differences};

use super::service::Helpdesk;

/// Voters who are named for each kind of finding.
const MAX_NAMED: usize = 20;

impl Helpdesk {
    /// Compares a roll with the member list, and with the addresses and names that its links went to. It reads the whole roll.
    pub async fn check_addresses(&self, election: &ElectionState) -> Result<AddressCheck, Problem> {
        let id = election.id();
        let mut check = Fields::<AddressCheck> {
            outdated: Default::default(),
            mailed_elsewhere: Default::default(),
            renamed: Default::default(),
        }
        .build();
        if election.phase() > Phase::Open {
            return Ok(check);
        }
        let members = match self.voters_for(id, Vec::new()).await {
            Err(problem) if problem.is(Code::NoMembers) => Vec::new(),
            list => list?.voters,
        };
        let is_draft = !election.was_announced();
        let may_be_out = !is_draft
            || self.rolls.lineage().predecessor(id).is_some()
            || !self.mail.mailings(id).await?.is_empty()
            || self.rolls.has_letters_out(id).await?;
        if members.is_empty() && !may_be_out {
            return Ok(check);
        }
        let list_has_emails = members.iter().any(|member| member.email.is_some() || member.label.contains('@'));
        let members: HashMap<&str, &ListedVoter> = members.iter().map(|member| (member.label.as_str(), member)).collect();
        let mut reader = self.rolls.reader(id);
        while let Some(voters) = reader.batch().await? {
            for voter in voters.iter().filter(|voter| voter.key.is_none()) {
                if let Some(member) = members.get(voter.label.as_str()) {
                    let facts = listed_otherwise(voter, member, list_has_emails);
                    if !facts.is_empty() {
                        note(&mut check.outdated, voter, facts);
                    }
                }
                // Only a draft takes imports. A correction by hand offers a new link there and then.
                if is_draft && self.went_to_another_name(id, voter).await? {
                    note(&mut check.renamed, voter, Vec::new());
                }
                if may_be_out
                    && voter.has_moved()
                    && let Some(old) = self.link_also_at(id, voter).await?
                {
                    let new = voter.mail_address().map(display_address).unwrap_or_default();
                    note(&mut check.mailed_elsewhere, voter, vec![FactCorrection { fact: "email".to_owned(), old, new }]);
                }
            }
        }
        Ok(check)
    }

    /// Whether a link that admits a voter without an email address was handed out under another name, as to the seller of their flat.
    async fn went_to_another_name(&self, election: ElectionId, voter: &Voter) -> Result<bool, Problem> {
        if voter.mail_address().is_some() || !voter.is_renamed() {
            return Ok(false);
        }
        let history = self.mail.history(election, &voter.label).await?;
        let was_handed_out = history.iter().any(|help| matches!(help.deed, Deed::CodeShown | Deed::LetterPrinted));
        if was_handed_out || self.rolls.is_letter_out(election, voter).await? {
            return Ok(true);
        }
        let earlier = self.rolls.earlier_entries(election, &voter.label).await?;
        Ok(earlier.iter().any(|(_, entry)| plain_spelling(&entry.name) != plain_spelling(&voter.name)))
    }

    /// Returns an earlier address that has a link which admits this voter. It may be that of an election which this one replaces.
    pub(super) async fn link_also_at(&self, election: ElectionId, voter: &Voter) -> Result<Option<String>, Problem> {
        let mut entries = vec![(election, voter.clone())];
        entries.extend(self.rolls.earlier_entries(election, &voter.label).await?);
        for (election, entry) in entries {
            for (kind, delivery) in self.mail.deliveries_to(election, &entry.label).await? {
                let had_link = !matches!(kind, Kind::Result | Kind::Corrected | Kind::Cancelled) && delivery.is_for_link_of(&entry);
                if had_link && let Some(address) = delivery.sent_elsewhere(voter.mail_address()) {
                    return Ok(Some(display_address(address)));
                }
            }
        }
        Ok(None)
    }
}

/// Returns the addresses that the member list has otherwise, and with them the name if that differs too.
///
/// A roll from another file may know more than the list. But a list that has email addresses may have dropped a wrong one.
fn listed_otherwise(voter: &Voter, member: &ListedVoter, list_has_emails: bool) -> Vec<FactCorrection> {
    let listed = Voter {
        name: member.name.clone().unwrap_or_else(|| voter.name.clone()),
        email: if list_has_emails { member.email.clone() } else { voter.email.clone() },
        postal: member.postal.clone().or_else(|| voter.postal.clone()),
        ..voter.clone()
    };
    // The buyer of a flat gets letters at the seller's address.
    let may_be_successor =
        voter.mail_address().is_none() && !voter.name.is_empty() && plain_spelling(&listed.name) != plain_spelling(&voter.name);
    let has_same_addresses = listed.mail_address() == voter.mail_address() && listed.postal == voter.postal;
    if has_same_addresses && !may_be_successor && !voter.is_passing_to(&listed) {
        return Vec::new();
    }
    differences(voter, &listed).into_iter().map(|(fact, old, new)| FactCorrection { fact: fact.to_owned(), old, new }).collect()
}

fn note(findings: &mut AddressFindings, voter: &Voter, facts: Vec<FactCorrection>) {
    findings.count += 1;
    if findings.first.len() < MAX_NAMED {
        let finding = Fields::<AddressFinding> { label: voter.label.clone(), name: voter.name.clone(), facts };
        findings.first.push(finding.build());
    }
}
