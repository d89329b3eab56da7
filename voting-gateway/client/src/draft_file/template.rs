//! Turns an election into the start of another, as its gateway derives that.

use voting_api::NewAudience;
use voting_api::full::{ElectionTemplate, NewContest, NewElection};
use voting_core::ElectionId;

use crate::client::Client;
use crate::error::Result;
use crate::problem::Problem;

/// Fetches an election's template. An older gateway has none, and nobody who does not run the election gets one.
pub(super) async fn fetch(client: &Client, election: ElectionId) -> Result<Option<ElectionTemplate>> {
    match client.get_private(format!("/elections/{election}/template")).await {
        Err(error) if error.problem().is_some_and(Problem::is_unknown_route) => Ok(None),
        fetched => fetched.map(Some),
    }
}

/// Gives a request the template's texts and questions, and returns the differences.
pub(super) fn apply(request: &mut NewElection, template: ElectionTemplate) -> Vec<String> {
    let mut known = template.audiences;
    known.extend(request.contests.iter_mut().flatten().flat_map(audiences_of).map(|audience| audience.clone()));
    let mut contests: Vec<NewContest> = template.contests.iter().map(NewContest::from).collect();
    for audience in contests.iter_mut().flat_map(audiences_of) {
        if let Some(rule) = known.iter().find(|rule| rule.name == audience.name) {
            audience.clone_from(rule);
        }
    }
    request.title = template.title;
    request.description = template.description;
    request.contests = Some(contests);
    request.languages = template.languages;
    template.differences.into_iter().map(|difference| difference.message).collect()
}

fn audiences_of(contest: &mut NewContest) -> impl Iterator<Item = &mut NewAudience> {
    contest.audience.iter_mut().chain(contest.groups.iter_mut().flatten())
}
