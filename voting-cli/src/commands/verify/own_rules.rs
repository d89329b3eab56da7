//! The questions that have rules of their own, and what the recount has found under those.

use serde::Serialize;
use voting_client::api::{FindingsDocument, ResultAccount, RulesDocument, Scale};
use voting_core::election::Contest;
use voting_core::state::ElectionState;

/// One such question. The certified report has neither its true method nor the people on its lists.
#[derive(Serialize)]
pub(super) struct RulesPart {
    contest: usize,
    /// The method that counts.
    method: &'static str,
    rules: RulesDocument,
    sentences: Vec<String>,
    /// Absent until there is a result, like the findings and the explanations.
    #[serde(skip_serializing_if = "Option::is_none")]
    elected: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    findings: Option<FindingsDocument>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    explanations: Vec<String>,
}

impl RulesPart {
    pub(super) fn all(election: &ElectionState) -> Vec<Self> {
        let terms = election.terms();
        let mut stated: Vec<_> = election.rules().contests.iter().enumerate().collect();
        stated.retain(|(at, contest)| terms.rules_for(*at, contest).has_rules_to_state());
        if stated.is_empty() {
            return Vec::new();
        }
        let accounts = if election.report().is_some() { ResultAccount::of_election(election, Scale::WHOLE) } else { Vec::new() };
        let part = |(at, contest): (usize, &Contest)| {
            let bylaws = terms.bylaws(at);
            let account = accounts.iter().find(|account| usize::from(account.contest) == at && account.findings.is_some());
            Self {
                contest: at,
                method: bylaws.method_name(contest.method),
                rules: bylaws.into(),
                sentences: crate::question::own_rules(contest, terms, at, election.edition()),
                elected: account.map(ResultAccount::winner_names),
                findings: account.and_then(|account| account.findings.clone()),
                explanations: account.map(|account| account.explanations.clone()).unwrap_or_default(),
            }
        };
        stated.into_iter().map(part).collect()
    }
}
