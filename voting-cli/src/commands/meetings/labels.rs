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
    let mut first = vote.clone();
    if has_rules && out.can_ask() {
        first.labels_agreed.get_or_insert(false);
    }
    let is_checked = first.labels_agreed.is_some();
    let error = match save(first).await {
        Err(error) if is_checked => error,
        outcome => return Ok(outcome),
    };
    if error.has_code("unknown_field") && error.to_string().contains("labels_agreed") {
        if vote.labels_agreed.take().is_none() {
            out.warn("the server runs an older version, and cannot check that the nominees agree to their labels");
        }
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
