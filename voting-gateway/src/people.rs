//! People who run elections: how they get in, how they are reached, and who runs which election.

mod teams;

use crate::accounts::AccountError;
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

pub(crate) use crate::mail::PersonMail;
pub(crate) use teams::{PATHS, TAG, Team, Teams, parse_path};

/// Issues a link for setting a password, and invalidates the previous one. Returns `None` if the account does not exist.
///
/// The link works once, within 24 hours. It begins with `/` if no public URL is configured.
pub(crate) async fn setup_link(state: &GatewayState, email: &str) -> Result<Option<String>, Problem> {
    let (store, now) = (state.backend.store.as_ref(), state.backend.clock.now());
    let token = state.accounts.draw_token(store, email, now).await.map_err(refused)?;
    let here = state.post.public_url.as_deref().unwrap_or_default();
    Ok(token.map(|token| format!("{here}/app/password#{token}")))
}

/// Converts an account error into a response.
pub(crate) fn refused(error: AccountError) -> Problem {
    match error {
        AccountError::Store(error) => error.into(),
        AccountError::Randomness(reason) => Problem::internal(reason),
        error => Problem::new(Code::InvalidPerson, error.to_string()),
    }
}

impl GatewayState {
    /// Whether people can be reached by mail.
    pub(crate) fn sends_mail(&self) -> bool {
        self.post.postman.is_some() && self.post.public_url.is_some()
    }
}
