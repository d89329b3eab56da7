//! A quick vote: one question, set up and opened by one call.

use http::Method;
use voting_api::{NewPoll, PollPreview, PollVoters, StartedPoll};

use super::Office;
use crate::error::Result;

impl Office {
    /// Returns what to know about the voters of a quick vote, such as the lines of their list that are left out. Changes nothing.
    ///
    /// Whether weights may reveal votes also depends on the number of `answers`.
    pub async fn preview_poll(&self, voters: &PollVoters, answers: usize) -> Result<PollPreview> {
        self.client.request(Method::POST, format!("/polls/preview?answers={answers}")).json(voters).patient().fetch().await
    }

    /// Creates a secret election with one question, fills its roll and opens it. If the answer is lost, the request is repeated,
    /// and no second election is made.
    pub async fn start_poll(&self, poll: &NewPoll) -> Result<StartedPoll> {
        self.client.request(Method::POST, "/polls").json(poll).patient().fetch().await
    }
}
