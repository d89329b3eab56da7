//! Turns the section `[mail]` into a transport and a mailbox.

use std::sync::Arc;
use std::time::Duration;

use voting_gateway_mail::account::{Endpoint, Login, SmtpSettingsError};
use voting_gateway_settings::{MailAccountSettings, SmtpSettings};

use super::bounce::Mailbox;
use super::{Post, PostError, SmtpPostman};

impl Post {
    /// Creates a configuration that sends by SMTP. Validates the settings and reads their files, but does not connect.
    ///
    /// # Errors
    /// [`SmtpSettingsError`].
    pub fn by_smtp(settings: &SmtpSettings, public_url: String) -> Result<Self, SmtpSettingsError> {
        Self::by_account(settings, &MailAccountSettings::default(), public_url)
    }

    /// Like [`Self::by_smtp`], with the rest of the section `[mail]`.
    ///
    /// # Errors
    /// [`SmtpSettingsError`].
    pub fn by_account(smtp: &SmtpSettings, account: &MailAccountSettings, public_url: String) -> Result<Self, SmtpSettingsError> {
        let login = Login::of(smtp, account)?;
        let postman = SmtpPostman::at(&Endpoint::smtp(smtp)?, login.clone(), &smtp.sender)?;
        let post = Self::new(Some(public_url), Some(Arc::new(postman)), smtp.per_minute);
        let mut post = post.localised(smtp.time_zone.as_deref(), smtp.language.as_deref())?;
        if let Some(seconds) = smtp.retry_seconds {
            post.retry_after = Duration::from_secs(seconds.into());
        }
        if let Some(imap) = &account.imap {
            let own = Login::from_file(imap.user.as_deref(), imap.password_file.as_deref())?;
            let login = own.or_else(|| login.clone()).ok_or(SmtpSettingsError::NoLogin)?;
            post.mailbox = Some(Arc::new(Mailbox::new(Endpoint::imap(imap, smtp)?, login, imap.folder.as_deref())?));
        }
        (post.login, post.per_day) = (login, account.per_day);
        post.bounces.clone_from(&smtp.bounces);
        Ok(post)
    }

    pub(super) fn localised(mut self, zone: Option<&str>, language: Option<&str>) -> Result<Self, SmtpSettingsError> {
        if let Some(zone) = zone {
            self = self.in_time_zone(zone).ok_or_else(|| SmtpSettingsError::TimeZone(zone.to_owned()))?;
        }
        if let Some(language) = language {
            self = self.in_language(language).ok_or_else(|| SmtpSettingsError::Language(language.to_owned()))?;
        }
        Ok(self)
    }

    /// Checks that the mailbox with the bounces can be opened. Returns `None` if there is none.
    pub async fn check_mailbox(&self) -> Option<Result<(), PostError>> {
        Some(self.mailbox.as_ref()?.check().await.map_err(PostError::Closed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_zone_or_language_is_named() {
        let good: SmtpSettings = serde_json::from_str(r#"{"server":"mail.example.org","sender":"votes@example.org"}"#).unwrap();
        let wrong =
            |settings: SmtpSettings| Post::by_smtp(&settings, "https://vote.example.org".to_owned()).unwrap_err().to_string();
        assert!(wrong(SmtpSettings { time_zone: Some("Vienna".into()), ..good.clone() }).contains("`Vienna` is not a time zone"));
        assert!(wrong(SmtpSettings { language: Some("xx".into()), ..good }).contains("not available in the language `xx`"));
    }
}
