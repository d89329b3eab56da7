//! Asks at a terminal before a vote of an announced meeting publishes a label that its nominee has not agreed to.

use voting_client::api::full::NewVote;

use crate::consent::declined;
use crate::exit::Result;
use crate::output::Output;

/// Fails if the user declines. Otherwise it returns the outcome of `save`.
pub(super) async fn save_with_consent<T>(
    mut vote: NewVote,
    out: &Output,
    save: impl AsyncFn(NewVote) -> voting_client::Result<T>,
) -> Result<voting_client::Result<T>> {
    let has_rules = vote.contests.iter().any(|contest| contest.rules.is_some());
    if !has_rules || vote.labels_agreed.is_some() || !out.can_ask() {
        return Ok(save(vote).await);
    }
    let mut careful = vote.clone();
    careful.labels_agreed = Some(false);
    let error = match save(careful).await {
        Ok(saved) => return Ok(Ok(saved)),
        Err(error) => error,
    };
    // An older gateway cannot tell.
    if error.has_code("unknown_field") {
        return Ok(save(vote).await);
    }
    let Some(problem) = error.problem().filter(|problem| problem.code == "label_not_agreed") else { return Ok(Err(error)) };
    out.warn(problem.message());
    if !out.confirm("Have they agreed?") {
        return Err(declined("nothing was saved"));
    }
    vote.labels_agreed = Some(true);
    Ok(save(vote).await)
}
