//! The mail account that an administrator sets up in the browser. It is used unless the configuration has a mail server.
//!
//! Every gateway looks at the stored record whenever it needs the account, so a change needs no restart.

mod vault;

use std::sync::Arc;
use std::time::Duration;

use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use tracing::warn;
use voting_api::codes::Code;
use voting_api::{MailEndpoint, MailOAuth, MailPreset, MailSecurity, MailSetup, MailSetupSource, MailSetupState};
use voting_core::seams::StoreError;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_mail::account::{Endpoint, Login, SmtpSettingsError};
use voting_gateway_mail::oauth::{self, Application, Consent, Secret, Tokens};
use voting_gateway_mail::template::Language;
use voting_gateway_settings::{MAIL_PROVIDERS, MailProvider, Security};

use self::vault::{Stored, StoredToken, Vault};
use super::bounce::Mailbox;
use super::queue::SETUP_PATH;
use super::service::Mail;
use super::{Post, SmtpPostman};

/// The page that providers send the administrator back to.
const PAGE: &str = "/app/mail-server";
const STATE_PURPOSE: &str = "mail-consent";
/// Time enough to sign in at the provider.
const CONSENT_TIMEOUT: Duration = Duration::from_secs(30 * 60);
/// How often a refresh token is used while no mail is sent.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(6 * 3_600);

/// The `state` of a request for consent. It is encrypted, and ties the answer to the set-up and the person who asked.
#[derive(Serialize, Deserialize)]
struct State {
    setup: String,
    by: String,
    verifier: String,
    expires_at: Timestamp,
}

fn invalid(reason: impl ToString) -> Problem {
    Problem::new(Code::InvalidMailSetup, reason.to_string())
}

fn unusable(error: &SmtpSettingsError) -> Problem {
    let (id, value) = match error {
        SmtpSettingsError::Sender(sender) => ("reason-mail-sender", sender.as_str()),
        SmtpSettingsError::Host(server) => ("reason-mail-host", server.as_str()),
        SmtpSettingsError::InClear(server) => ("reason-mail-in-clear", server.as_str()),
        SmtpSettingsError::TimeZone(zone) => ("reason-mail-zone", zone.as_str()),
        SmtpSettingsError::NoLogin => ("reason-mail-login", ""),
        _ => return invalid(error),
    };
    invalid(error).translated(id, &[("value", value)])
}

fn random_hex() -> Result<String, Problem> {
    Ok(HEXLOWER.encode(&random_bytes::<32>().map_err(Problem::internal)?))
}

impl Mail {
    fn vault(&self) -> Vault {
        Vault { store: Arc::clone(&self.store), secret: self.secret }
    }

    fn redirect_uri(&self) -> String {
        format!("{}{PAGE}", self.configured.public_url.as_deref().unwrap_or_default())
    }

    /// Makes the stored set-up the current one, if it has changed.
    pub(super) async fn load_setup(&self) -> Result<(), StoreError> {
        let sealed = self.vault().sealed().await?;
        // Held while the account is prepared, so that concurrent callers share one connection and one access token.
        let mut loaded = self.loaded.lock();
        if loaded.0 == sealed {
            return Ok(());
        }
        let stored = sealed.as_ref().and_then(|sealed| self.vault().open::<Stored>(SETUP_PATH, sealed));
        let post = stored.filter(|stored| !stored.needs_consent()).and_then(|stored| {
            self.post_of(&stored).inspect_err(|error| warn!(%error, "the stored mail set-up cannot be used")).ok()
        });
        *loaded = (sealed, post.map_or_else(|| Arc::clone(&self.configured), Arc::new));
        Ok(())
    }

    fn post_of(&self, stored: &Stored) -> Result<Post, SmtpSettingsError> {
        let MailSetup { sender, user, smtp, imap, folder, oauth, per_minute, per_day, time_zone, language, certificates, .. } =
            &stored.settings;
        let endpoint = |MailEndpoint { server, port, security }: &MailEndpoint| {
            let security = match security {
                MailSecurity::Tls => Security::Tls,
                MailSecurity::Starttls => Security::Starttls,
                MailSecurity::None => Security::None,
            };
            Endpoint::new(server, *port, security, certificates.clone().map(String::into_bytes))
        };
        let login = match (user.clone(), oauth, stored.secret.clone()) {
            (Some(user), Some(oauth), _) => {
                let keeper = StoredToken { vault: self.vault(), setup: stored.id.clone() };
                let application = application(stored, oauth).map_err(SmtpSettingsError::OAuth)?;
                Some(Login::Token { user, tokens: Arc::new(Tokens::new(application, keeper)) })
            }
            (Some(user), None, Some(password)) => Some(Login::Password { user, password: Secret::new(password) }),
            (None, None, None) => None,
            _ => return Err(SmtpSettingsError::NoLogin),
        };
        let postman = SmtpPostman::at(&endpoint(smtp)?, login.clone(), sender)?;
        let post = Post::new(self.configured.public_url.clone(), Some(Arc::new(postman)), *per_minute);
        let mut post = post.localised(time_zone.as_deref(), Some(language))?;
        if let Some(imap) = imap {
            let login = login.clone().ok_or(SmtpSettingsError::NoLogin)?;
            post.mailbox = Some(Arc::new(Mailbox::new(endpoint(imap)?, login, folder.as_deref())?));
        }
        (post.login, post.per_day, post.retry_after) = (login, *per_day, self.configured.retry_after);
        Ok(post)
    }

    /// Returns the set-up without its secrets.
    pub async fn setup(&self) -> Result<MailSetupState, Problem> {
        let stored = if self.configured.is_open_to_setup() { self.vault().load().await?.0 } else { None };
        let source = match &stored {
            Some(_) => MailSetupSource::Stored,
            None if self.configured.postman.is_some() => MailSetupSource::Configuration,
            None if self.configured.is_open_to_setup() => MailSetupSource::Nowhere,
            None => MailSetupSource::Unavailable,
        };
        Ok(MailSetupState {
            source,
            has_secret: stored.as_ref().is_some_and(|stored| stored.secret.is_some()),
            needs_consent: stored.as_ref().is_some_and(Stored::needs_consent),
            settings: stored.map(|stored| stored.settings),
            redirect_uri: self.redirect_uri(),
            presets: MAIL_PROVIDERS.iter().map(preset).collect(),
            languages: Language::offered(),
        })
    }

    fn check_open_to_setup(&self) -> Result<(), Problem> {
        if self.configured.is_open_to_setup() { Ok(()) } else { Err(Code::MailSetupFixed.into()) }
    }

    /// Checks and stores a set-up. Without a new secret the old one is kept, unless it would be sent somewhere else.
    pub async fn save_setup(&self, settings: MailSetup, secret: Option<String>) -> Result<(), Problem> {
        self.check_open_to_setup()?;
        let (before, unchanged) = self.vault().load().await?;
        let secret = secret.filter(|secret| !secret.is_empty());
        let stored = match before.filter(|before| goes_to_the_same(&before.settings, &settings)) {
            Some(before) => Stored { settings, secret: secret.or(before.secret), ..before },
            None => Stored { id: random_hex()?, settings, secret, consents: 0 },
        };
        if stored.settings.user.is_some() && stored.secret.is_none() {
            let id = if stored.settings.oauth.is_some() { "refusal-mail-client-secret" } else { "refusal-mail-password" };
            return Err(Problem::worded(Code::InvalidMailSetup, id, &[]));
        }
        if let Some(oauth) = &stored.settings.oauth {
            oauth::endpoint(&oauth.authorize_url).map_err(invalid)?;
        }
        if stored.settings.certificates.as_ref().is_some_and(|text| !text.contains("-----BEGIN CERTIFICATE-----")) {
            return Err(Problem::worded(Code::InvalidMailSetup, "refusal-mail-certificate", &[]));
        }
        self.post_of(&stored).map_err(|error| unusable(&error))?;
        self.vault().save(&stored, None, unchanged).await?;
        Ok(self.start_afresh().await?)
    }

    pub async fn remove_setup(&self) -> Result<(), Problem> {
        self.check_open_to_setup()?;
        self.vault().remove().await?;
        Ok(self.start_afresh().await?)
    }

    /// The old account's troubles are not the new one's.
    async fn start_afresh(&self) -> Result<(), StoreError> {
        self.note_mailbox_error(None).await;
        self.resume().await
    }

    /// Returns the address at which the mailbox's owner gives consent. The administrator `by` must bring back the answer.
    pub async fn ask_for_consent(&self, by: &str) -> Result<String, Problem> {
        self.check_open_to_setup()?;
        let (Some(stored), _) = self.vault().load().await? else { return Err(Code::NoMailServer.into()) };
        let (Some(oauth), Some(user)) = (&stored.settings.oauth, &stored.settings.user) else {
            return Err(invalid("this account signs in with a password, and needs no consent"));
        };
        let expires_at = self.clock.now().saturating_add(CONSENT_TIMEOUT);
        let state = State { setup: stored.id.clone(), by: by.to_owned(), verifier: random_hex()?, expires_at };
        let consent = Consent { redirect_uri: &self.redirect_uri(), verifier: &state.verifier };
        let (page, sealed) = (oauth::endpoint(&oauth.authorize_url).map_err(invalid)?, self.vault().seal(STATE_PURPOSE, &state)?);
        Ok(application(&stored, oauth).map_err(invalid)?.consent_url(page, &consent, user, &oauth.scope, &sealed).into())
    }

    /// Uses the refresh token now and then. Microsoft's expires after 90 idle days, and a club may vote once a year.
    pub(super) async fn keep_consent_alive(&self) {
        loop {
            tokio::time::sleep(KEEP_ALIVE_INTERVAL).await;
            if let Some(Login::Token { tokens, .. }) = self.current().await.ok().and_then(|post| post.login.clone())
                && let Err(error) = tokens.access().await
            {
                warn!(%error, "the mail account gives no access");
            }
        }
    }

    /// Redeems the provider's answer, and keeps the refresh token.
    pub async fn take_consent(&self, by: &str, state: &str, code: &str) -> Result<(), Problem> {
        self.check_open_to_setup()?;
        let stale = || Problem::worded(Code::MailConsentFailed, "refusal-mail-consent-stale", &[]);
        let state = self.vault().open::<State>(STATE_PURPOSE, state.as_bytes());
        let state = state.filter(|state| state.by == by && self.clock.now() < state.expires_at).ok_or_else(stale)?;
        let (stored, unchanged) = self.vault().load().await?;
        let stored = stored.filter(|stored| stored.id == state.setup).ok_or_else(stale)?;
        let application = application(&stored, stored.settings.oauth.as_ref().ok_or_else(stale)?).map_err(invalid)?;
        let consent = Consent { redirect_uri: &self.redirect_uri(), verifier: &state.verifier };
        let token = application.redeem(&consent, code).await.map_err(|reason| Problem::new(Code::MailConsentFailed, reason))?;
        self.vault().save(&Stored { consents: stored.consents.saturating_add(1), ..stored }, Some(&token), unchanged).await?;
        Ok(self.start_afresh().await?)
    }
}

fn application(stored: &Stored, oauth: &MailOAuth) -> Result<Application, String> {
    let token_url = oauth::endpoint(&oauth.token_url)?;
    Ok(Application { client_id: oauth.client_id.clone(), client_secret: stored.secret.clone().map(Secret::new), token_url })
}

/// Whether the new settings send the secrets to nobody new. Otherwise an administrator could read them at a server of their own.
fn goes_to_the_same(before: &MailSetup, now: &MailSetup) -> bool {
    (&before.user, &before.smtp, &before.oauth, &before.certificates) == (&now.user, &now.smtp, &now.oauth, &now.certificates)
        && (now.imap.is_none() || now.imap == before.imap)
}

fn preset(provider: &MailProvider) -> MailPreset {
    let (server, port, security) = provider.smtp;
    let security = if security == Security::Starttls { MailSecurity::Starttls } else { MailSecurity::Tls };
    MailPreset {
        name: provider.name.to_owned(),
        smtp: MailEndpoint { server: server.to_owned(), port, security },
        imap: MailEndpoint { server: provider.imap.to_owned(), port: 993, security: MailSecurity::Tls },
        per_minute: provider.per_minute,
        per_day: provider.per_day,
        authorize_url: provider.authorize_url.to_owned(),
        token_url: provider.token_url.to_owned(),
        scope: provider.scope.to_owned(),
        imap_scope: provider.imap_scope.map(str::to_owned),
    }
}
