//! Which counting rules an election or a vote has, who has left its closed lists, and where today's rules give another result.

use serde::Serialize;
use voting_client::api::{OtherResultAccount, ResultAccount, Scale};
use voting_core::Timestamp;
use voting_core::count::Edition;
use voting_core::entry::Determination;
use voting_core::state::ElectionState;
use voting_gateway_statements::counted::Counted;
use voting_wording::Language;

/// What decides how the ballots of an election or a vote are counted, beyond its definition.
#[derive(Serialize)]
pub(super) struct CountingPart {
    edition: u8,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    list_withdrawals: Vec<ListWithdrawal>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    other_results: Vec<OtherResultPart>,
}

/// Somebody who has left a closed list.
#[derive(Serialize)]
pub(super) struct ListWithdrawal {
    contest: u16,
    person: u16,
    name: String,
    reason: String,
    at: Timestamp,
}

#[derive(Serialize)]
struct OtherResultPart {
    contest: u16,
    title: String,
    #[serde(flatten)]
    result: OtherResultAccount,
    message: String,
}

impl CountingPart {
    pub(super) fn of(election: &ElectionState) -> Self {
        let accounts = if election.report().is_some() { ResultAccount::of_election(election, Scale::WHOLE) } else { Vec::new() };
        let mut other_results = Vec::new();
        for account in accounts {
            let message = Counted { account: &account, shown: &[], language: Language::ENGLISH }.other_result();
            if let Some((result, message)) = account.other_result.zip(message) {
                other_results.push(OtherResultPart { contest: account.contest, title: account.title, result, message });
            }
        }
        Self { edition: election.edition().number(), list_withdrawals: ListWithdrawal::all(election), other_results }
    }
}

impl ListWithdrawal {
    pub(super) fn all(election: &ElectionState) -> Vec<Self> {
        let mut all = Vec::new();
        for made in election.determinations().iter() {
            let Determination::Withdrawal { contest, person, reason } = &made.determination else { continue };
            let candidate = election.terms().bylaws(usize::from(*contest)).candidates.get(usize::from(*person));
            let name = candidate.map_or("?", |candidate| candidate.name.as_str()).to_owned();
            all.push(Self { contest: *contest, person: *person, name, reason: reason.clone(), at: made.timestamp });
        }
        all
    }

    pub(super) fn describe(&self) -> String {
        let question = u32::from(self.contest) + 1;
        format!("{} was withdrawn from their list in question {question} at {}: {}", self.name, self.at, self.reason)
    }
}

/// Names the edition that counts an election or a vote.
pub(super) fn describe_edition(election: &ElectionState) -> String {
    let number = election.edition().number();
    if election.edition() == Edition::LATEST {
        format!("{number} (today's counting rules)")
    } else if election.depends_on_edition() {
        format!("{number} (the earlier counting rules)")
    } else {
        format!("{number} (counts these questions as today's rules do)")
    }
}

/// Formats the warning about the results that today's counting rules would change. It is empty if there are none.
pub(super) fn describe_other_results<'a>(parts: impl Iterator<Item = &'a CountingPart>) -> String {
    let mut list = String::new();
    for other in parts.flat_map(|part| &part.other_results) {
        list.push_str(&format!("- {}: {}\n", other.title, other.message));
    }
    if list.is_empty() {
        return list;
    }
    format!("\nWARNING: today’s counting rules would change these results. They stand as certified.\n{list}")
}
