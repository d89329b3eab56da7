//! Signing in and out, and confirming a session.
//!
//! Signing in stores the session in the wallet. The client renews it from then on.

use std::time::Duration;

use http::Method;
use tokio::time::Instant;
use url::Url;
use voting_api::{
    AccessCodeModel, DeviceCodes, DevicePoll, DeviceProgress, FactorRequest, IdentityProof, Login, NewPassword, PasswordChange,
    SecondFactor, SignInStep, User,
};

use crate::client::{Auth, Client, Response};
use crate::error::{Error, LinkError, Result};
use crate::link::is_key;
use crate::notice::Notice;
use crate::wallet::Session;

/// Asks for the refresh token in the response's body instead of a cookie.
pub(crate) const WITHOUT_COOKIES: &str = "cli";
/// Long enough for a gateway to restart, or for a laptop to change networks.
const MAX_OUTAGE: Duration = Duration::from_secs(120);
/// The longest pause between polls, whatever the server asks for.
const MAX_INTERVAL: Duration = Duration::from_secs(30);

/// How far a password has got.
#[derive(Debug)]
#[must_use = "the account may need a second factor"]
pub enum SignIn {
    /// This user is signed in.
    Done(User),
    /// The account has a second factor. Pass this to [`Client::prove_factor`].
    NeedsFactor(FactorRequest),
}

/// A request that a person must approve in a browser, where passkeys and their organisation's account work too.
pub struct Approval<'a> {
    client: &'a Client,
    auth: Auth,
    codes: DeviceCodes,
    page: Url,
}

impl Client {
    /// Signs in with an e-mail address and a password.
    pub async fn sign_in(&self, email: &str, password: &str) -> Result<SignIn> {
        let login = Login { email: email.to_owned(), password: password.to_owned(), client: Some(WITHOUT_COOKIES.to_owned()) };
        let response = match self.anonymous(Method::POST, "/auth/sign-in").json(&login).send().await {
            // An older gateway has no second factors.
            Err(Error::Refused(problem)) if problem.is_unknown_route() => {
                return self.start_session("/auth/login", &login).await.map(SignIn::Done);
            }
            response => response?,
        };
        match response.json()? {
            SignInStep { session: Some(session), .. } => self.keep_session(session, &response).await.map(SignIn::Done),
            SignInStep { second_factor: Some(request), .. } => Ok(SignIn::NeedsFactor(request)),
            _ => Err(self.malformed("it has neither a session nor a next step")),
        }
    }

    /// Completes a sign-in with a second factor. After a wrong code, the same request may be tried again.
    pub async fn prove_factor(&self, request: &FactorRequest, proof: IdentityProof) -> Result<User> {
        let body = SecondFactor { ticket: request.ticket.clone(), proof, client: Some(WITHOUT_COOKIES.to_owned()) };
        self.start_session("/auth/second-factor", &body).await
    }

    /// Signs in for one election, with the access code from a letter or a voting link. The gateway can find the election itself.
    pub async fn sign_in_with_code(&self, code: &str, election: Option<&str>) -> Result<User> {
        if is_key(code) {
            return Err(LinkError::HoldsKey.into());
        }
        self.start_session("/auth/link", &AccessCodeModel { code: code.to_owned(), election_id: election.map(str::to_owned) }).await
    }

    /// Sets an account's password with `token`, the part of its setup link after the `#`, and signs in.
    ///
    /// If the account has a second factor, the password is set, but the error `second_factor_required` asks to sign in with both.
    pub async fn set_password(&self, token: &str, password: &str) -> Result<User> {
        let body = NewPassword { token: token.to_owned(), password: password.to_owned(), client: Some(WITHOUT_COOKIES.to_owned()) };
        self.start_session("/auth/password", &body).await
    }

    /// Starts signing in as the person who approves in a browser.
    pub async fn sign_in_by_approval(&self) -> Result<Approval<'_>> {
        Approval::request(self, Auth::None).await
    }

    /// Proves that the person who signed in is still there. Actions that cannot be undone need this, within five minutes.
    pub async fn confirm(&self, proof: IdentityProof) -> Result<()> {
        self.request(Method::POST, "/account/confirm").auth(Auth::Confirming).json(&proof).send().await.map(drop)
    }

    /// Like [`Self::confirm`], in a browser.
    pub async fn confirm_by_approval(&self) -> Result<Approval<'_>> {
        Approval::request(self, Auth::Confirming).await
    }

    /// Changes the signed-in user's password, which needs a confirmation. The gateway replaces the session.
    pub async fn change_password(&self, password: &str) -> Result<()> {
        let body = PasswordChange { password: password.to_owned(), client: Some(WITHOUT_COOKIES.to_owned()) };
        let response = self.request(Method::POST, "/account/password").json(&body).send().await?;
        self.keep_session(response.json()?, &response).await.map(drop)
    }

    /// Ends the session at the gateway, and then removes it from the wallet. Keys, ballots and receipts stay.
    pub async fn sign_out(&self) -> Result<()> {
        self.sign_out_at("/auth/logout").await
    }

    /// Like [`Self::sign_out`], for every session of the account.
    pub async fn sign_out_everywhere(&self) -> Result<()> {
        self.sign_out_at("/auth/logout-everywhere").await
    }

    pub(crate) async fn start_session(&self, path: &str, body: &impl serde::Serialize) -> Result<User> {
        let response = self.anonymous(Method::POST, path).json(body).send().await?;
        self.keep_session(response.json()?, &response).await
    }

    async fn keep_session(&self, session: voting_api::Session, response: &Response) -> Result<User> {
        let session = Session::new(session, response.date())?;
        self.set_session(Some(&session)).await?;
        Ok(session.user)
    }

    async fn sign_out_at(&self, path: &str) -> Result<()> {
        match self.request(Method::POST, path).send().await {
            Ok(_) | Err(Error::NotSignedIn { .. } | Error::SessionEnded { .. }) => self.set_session(None).await,
            Err(error) => Err(error),
        }
    }
}

impl<'a> Approval<'a> {
    async fn request(client: &'a Client, auth: Auth) -> Result<Self> {
        let codes: DeviceCodes = client.request(Method::POST, "/auth/device").auth(auth).fetch().await?;
        let page = web_page(client.address(), &codes.url);
        let page = page.ok_or_else(|| client.malformed(format!("`{:.200}` is not a web page", codes.url)))?;
        Ok(Self { client, auth, codes, page })
    }

    /// The page to open, on any device. With [`Self::code`] as its fragment, it has the code filled in.
    #[must_use]
    pub const fn page(&self) -> &Url {
        &self.page
    }

    /// The code that the person enters or compares there.
    #[must_use]
    pub fn code(&self) -> &str {
        &self.codes.user_code
    }

    /// Polls until the person has decided, and returns the signed-in user.
    ///
    /// The gateway decides when the request expires, because the clocks may differ. It then refuses with `unknown_device_code`.
    pub async fn wait(self) -> Result<User> {
        let (progress, response) = self.poll().await?;
        if self.auth == Auth::Confirming {
            return Ok(self.client.require_session()?.user);
        }
        let session = progress.session.ok_or_else(|| self.client.malformed("it has no session"))?;
        self.client.keep_session(session, &response).await
    }

    async fn poll(&self) -> Result<(DeviceProgress, Response)> {
        let interval = Duration::from_secs(self.codes.interval.max(1).into()).min(MAX_INTERVAL);
        let body = DevicePoll { device_code: self.codes.device_code.clone() };
        let request = self.client.request(Method::POST, "/auth/device/poll").auth(self.auth).json(&body);
        let mut outage = None;
        loop {
            tokio::time::sleep(interval).await;
            match request.send().await.and_then(|response| Ok((response.json::<DeviceProgress>()?, response))) {
                Ok((progress, response)) if progress.approved => return Ok((progress, response)),
                Ok(_) => outage = None,
                Err(error) if error.is_transient() && outage.is_none_or(|since: Instant| since.elapsed() < MAX_OUTAGE) => {
                    if outage.is_none() {
                        self.client.notify(Notice::Outage);
                        outage = Some(Instant::now());
                    }
                }
                Err(error) => return Err(error.of_reading()),
            }
        }
    }
}

/// Accepts only web pages: other schemes would let a server start programs on this machine.
fn web_page(gateway: &str, url: &str) -> Option<Url> {
    let absolute = if url.starts_with('/') { format!("{gateway}{url}") } else { url.to_owned() };
    Url::parse(&absolute).ok().filter(|page| matches!(page.scheme(), "http" | "https"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_web_pages_are_opened() {
        let page = |url| web_page("http://a.example/vote", url).map(String::from);
        assert_eq!(page("/app/device").unwrap(), "http://a.example/vote/app/device");
        assert_eq!(page("https://b.example/app/device").unwrap(), "https://b.example/app/device");
        for other in ["file:///page.html", "javascript:1", "--option", ""] {
            assert_eq!(page(other), None, "{other}");
        }
    }
}
