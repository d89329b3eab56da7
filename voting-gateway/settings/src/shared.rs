//! What the files of gateways and of single servers have in common.

use std::path::Path;

use voting_config::{ConfigError, resolve};

use crate::backup::BackupSettings;
use crate::mail::SmtpSettings;
use crate::partners::PartnerSettings;
use crate::public_url::check_public_url;
use crate::short_links::ShortLinkSettings;
use crate::trustees::TrusteesSettings;
use crate::webhooks::WebhookSettings;

/// The settings that are lists, for [`voting_config::layered`].
pub const LISTS: [&str; 3] = ["allowed_origins", "witnesses", "trusted_proxies"];

/// The settings that have types of their own, by section, for [`voting_config::explain_unknown`].
pub const READ_APART: &[(&str, &[&str])] = &[
    ("", &["sign_in", ShortLinkSettings::RETURN_URLS, WebhookSettings::PRIVATE, PartnerSettings::PRIVATE]),
    ("mail", &crate::mail_account::KEYS),
];

/// Validates the settings that gateways and single servers share, and resolves their paths relative to the file.
///
/// # Errors
/// [`ConfigError`] naming the file and the setting.
pub fn check_and_resolve(
    path: &Path,
    public_url: Option<&str>,
    trustees: Option<&TrusteesSettings>,
    mail: Option<&mut SmtpSettings>,
    backup: Option<&mut BackupSettings>,
) -> Result<(), ConfigError> {
    let wrong = |reason: String| ConfigError::Setting { path: path.to_owned(), reason };
    if let Some(trustees) = trustees {
        trustees.trustees().check().map_err(|error| wrong(format!("trustees: {error}")))?;
    }
    match public_url {
        Some(url) => check_public_url(url).map_err(|reason| wrong(format!("public_url {reason}")))?,
        None if mail.is_some() => return Err(wrong("public_url is missing: links in mails begin with it".to_owned())),
        None => {}
    }
    if let Some(mail) = mail {
        mail.resolve(path.parent().unwrap_or(Path::new(".")));
    }
    if let Some(backup) = backup {
        backup.check().map_err(wrong)?;
        resolve(path, &mut [&mut backup.folder]);
    }
    Ok(())
}
