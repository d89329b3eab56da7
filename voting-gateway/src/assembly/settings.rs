//! Turns a file of settings into a builder.

use std::path::Path;
use std::time::Duration;

use voting_cluster::deploy::{ChainSettings, GatewaySettings, Overrides};
use voting_gateway_backup::copy::setup::SettingsFile;
use voting_gateway_base::limits::Limits;
use voting_gateway_settings::{
    BackupSettings, MailAccountSettings, PartnerSettings, ServeSettings, ShortLinkSettings, SmtpSettings, TrusteesSettings,
    WebhookSettings,
};

use super::builder::ServerBuilder;
use super::error::StartError;
use crate::backup::copy::CopyPlan;
use crate::backup::schedule::Plan;
use crate::config::Config;
use crate::mail::Post;
use crate::server::proxies::Proxies;
use crate::sign_in::SignIn;

impl ServerBuilder {
    /// Describes the server that `voting serve` runs with this file.
    ///
    /// # Errors
    /// [`StartError`] naming the setting.
    pub fn from_server_file(path: &Path, overrides: &Overrides) -> Result<Self, StartError> {
        let settings = ServeSettings::load(path, overrides)?;
        let builder = Self::default().organisation(&settings.organisation).data(&settings.data).listen(settings.listen);
        #[cfg(not(feature = "https"))]
        if settings.https.is_some() {
            return Err(StartError::Setting { name: "https", source: "this gateway was built without the feature `https`".into() });
        }
        // Unless the proxy is configured as trusted, all clients appear to come from its address. Without a proxy, one address
        // must not be able to take every connection.
        let per_address = if settings.https.is_some() { settings.connections.div_ceil(2) } else { settings.connections };
        let limits = Limits {
            connections: settings.connections,
            connections_per_address: per_address,
            sockets: settings.sockets,
            sockets_per_address: settings.sockets,
            ..Limits::default()
        };
        let config = Config {
            limits,
            secure_cookies: settings.is_secure(),
            proxies: proxies(&settings.trusted_proxies, settings.proxy_protocol)?,
            witnesses: settings.witnesses.clone(),
            trustees: settings.trustees.as_ref().map(TrusteesSettings::trustees),
            ..builder.config.clone()
        };
        Ok(Self {
            config,
            allowed_origins: settings.allowed_origins.clone(),
            return_urls: ShortLinkSettings::load(path, overrides)?.return_urls,
            #[cfg(feature = "https")]
            https: https(&settings)?,
            sign_in: SignIn::from_file(path, overrides, Some(&settings.public_url))?,
            post: post(Some(&settings.public_url), settings.mail.as_ref(), &MailAccountSettings::load(path, overrides)?)?,
            private_webhooks: WebhookSettings::load(path, overrides)?.private_webhooks,
            private_partners: PartnerSettings::load(path, overrides)?.private_partners,
            backups: settings.backup.as_ref().map(backup_plan),
            copy: CopyPlan::from_settings(&settings, path, overrides)?,
            server_file: Some(SettingsFile { path: path.to_owned(), overrides: overrides.clone() }),
            ..builder
        })
    }

    /// Describes the gateway that `voting gateway` runs with this file. Its authorities run elsewhere, and it shares store and
    /// queue with them through Redis. So it cannot take the caller's store, queue, transport or clock, nor keep a copy.
    ///
    /// # Errors
    /// [`StartError`] naming the setting.
    pub fn from_gateway_file(path: &Path, overrides: &Overrides) -> Result<Self, StartError> {
        let settings = GatewaySettings::load(path, overrides)?;
        let limits = Limits {
            connections: settings.connections,
            connections_per_address: settings.connections_per_address,
            sockets: settings.sockets,
            sockets_per_address: settings.sockets_per_address,
            ..Limits::default()
        };
        let config = Config {
            name: settings.name.clone(),
            is_demo: settings.demo,
            limits,
            secure_cookies: settings.secure_cookies,
            allowed_origins: settings.allowed_origins.clone(),
            proxies: proxies(&settings.trusted_proxies, settings.proxy_protocol)?,
            witnesses: settings.witnesses.clone(),
            trustees: settings.trustees.as_ref().map(TrusteesSettings::trustees),
            office: settings.office.clone(),
            ..Config::default()
        };
        Ok(Self {
            config,
            listen: Some(settings.listen),
            return_urls: ShortLinkSettings::load(path, overrides)?.return_urls,
            sign_in: SignIn::from_file(path, overrides, settings.public_url.as_deref())?,
            post: post(settings.public_url.as_ref(), settings.mail.as_ref(), &MailAccountSettings::load(path, overrides)?)?,
            private_webhooks: WebhookSettings::load(path, overrides)?.private_webhooks,
            backups: settings.backup.as_ref().map(backup_plan),
            deployed: Some(Box::new((settings, ChainSettings::load(path, overrides)?))),
            ..Self::default()
        })
    }
}

#[cfg_attr(not(feature = "smtp"), expect(unused_variables))]
fn post(public_url: Option<&String>, mail: Option<&SmtpSettings>, account: &MailAccountSettings) -> Result<Post, StartError> {
    match (public_url, mail) {
        #[cfg(not(feature = "smtp"))]
        (Some(_), Some(_)) => {
            Err(StartError::Setting { name: "mail", source: "this gateway was built without the feature `smtp`".into() })
        }
        #[cfg(feature = "smtp")]
        (Some(url), Some(mail)) => Post::by_account(mail, account, url.clone()).map_err(StartError::setting("mail")),
        _ => Ok(Post::new(public_url.cloned(), None, 0)),
    }
}

#[cfg(feature = "https")]
fn https(server: &ServeSettings) -> Result<Option<crate::https::Https>, StartError> {
    let https = server.https.as_ref().map(|settings| crate::https::Https::new(settings, &server.public_url, &server.data));
    https.transpose().map_err(|reason| StartError::Setting { name: "https", source: reason.into() })
}

fn proxies(trusted: &[String], begin_with_address: bool) -> Result<Proxies, StartError> {
    Ok(Proxies::at(trusted).map_err(StartError::setting("trusted_proxies"))?.with_proxy_protocol(begin_with_address))
}

fn backup_plan(backup: &BackupSettings) -> Plan {
    let every = Duration::from_secs(u64::from(backup.every_hours) * 3_600);
    Plan { folder: backup.folder.clone(), every, keep: backup.keep }
}
