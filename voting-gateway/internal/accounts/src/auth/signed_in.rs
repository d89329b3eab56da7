//! What a person can do with the sessions that they have: refresh, confirm, list and end them.

use std::time::Duration;

use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use super::service::Auth;
use super::sessions::{self, ActiveSession, ListedSession, Tokens};
use crate::accounts::Account;

impl Auth {
    /// Exchanges a refresh token for new tokens. One that was spent more than `grace` ago ends its session.
    pub async fn refresh(&self, token: &str, grace: Duration) -> Result<(Account, Tokens), Problem> {
        let tokens = sessions::refresh(self.store.as_ref(), token, grace, self.clock.now()).await?;
        let gone = || Problem::new(Code::SessionEnded, "the account was removed, or its password has changed");
        let caller = self.authenticate_token(&tokens.access).await?.ok_or_else(gone)?;
        Ok((caller.full_account(), tokens))
    }

    /// Notes that a session's owner has just proved who they are.
    pub async fn confirm(&self, session: &ActiveSession) -> Result<(), Problem> {
        sessions::confirm(self.store.as_ref(), session, self.clock.now()).await
    }

    pub async fn sessions_of(&self, account: &Account) -> Result<Vec<ListedSession>, Problem> {
        sessions::list(self.store.as_ref(), &account.email).await
    }

    /// Ends one of an account's sessions by its id.
    pub async fn end_session(&self, account: &Account, id: &str) -> Result<(), Problem> {
        match sessions::end_where(self.store.as_ref(), &account.email, |listed| listed.id == id).await? {
            0 => Err(Code::NotInAccount.into()),
            _ => Ok(()),
        }
    }

    /// Ends a session, or all sessions of its account.
    pub async fn sign_out(&self, session: &ActiveSession, everywhere: bool) -> Result<(), Problem> {
        let store = self.store.as_ref();
        if everywhere { sessions::end_all(store, &session.holder.email).await } else { sessions::end(store, session).await }
    }
}
