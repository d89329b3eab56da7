//! Checks that need a server's configuration: disk, keys, public URL, mail and providers.

use std::path::{Path, PathBuf};
use std::time::Duration;

use reqwest::Url;
use serde::Serialize;
use voting_client::transport::{root_cause, with_tls};
use voting_cluster::deploy::{
    BackupSettings, ChainSettings, ConfigError, GatewaySettings, NodeSettings, Overrides, PartnerSettings, RedisSettings,
    ServeSettings, ShortLinkSettings, SmtpSettings, WebhookSettings, read_key, read_settings_text,
};
use voting_gateway::mail::{MailAccountSettings, Post, SmtpPostman};
use voting_gateway::{SignIn, local_url};
use voting_gateway_base::troubles::{Space, is_renewal_overdue};

use crate::finding::Finding;
use crate::frontend::Frontend;

const TIMEOUT: Duration = Duration::from_secs(10);

/// The settings of any kind of server.
#[derive(Serialize)]
#[serde(untagged)]
pub(crate) enum Settings {
    Serve(Box<ServeSettings>),
    Gateway(Box<GatewaySettings>),
    Node(Box<NodeSettings>),
}

/// The settings at the top of a server's or a gateway's file that have types of their own.
#[derive(Serialize)]
pub(crate) struct Integration {
    #[serde(flatten)]
    short_links: ShortLinkSettings,
    #[serde(flatten)]
    webhooks: WebhookSettings,
    #[serde(flatten)]
    partners: PartnerSettings,
}

impl Integration {
    pub(crate) fn load(path: &Path) -> Result<Self, ConfigError> {
        let overrides = Overrides::default();
        Ok(Self {
            short_links: ShortLinkSettings::load(path, &overrides)?,
            webhooks: WebhookSettings::load(path, &overrides)?,
            partners: PartnerSettings::load(path, &overrides)?,
        })
    }
}

impl Settings {
    /// Loads the settings. A key that is unique to one kind of server identifies the kind.
    pub(crate) fn load(path: &Path) -> Result<Self, ConfigError> {
        let text = read_settings_text(path)?;
        let has = |setting: &str| text.lines().any(|line| line.split('=').next().is_some_and(|name| name.trim() == setting));
        let overrides = Overrides::default();
        Ok(if has("organisation") {
            Self::Serve(Box::new(ServeSettings::load(path, &overrides)?))
        } else if has("officer_key") {
            ChainSettings::load(path, &overrides)?;
            Self::Gateway(Box::new(GatewaySettings::load(path, &overrides)?))
        } else {
            ChainSettings::load(path, &overrides)?;
            Self::Node(Box::new(NodeSettings::load(path, &overrides)?))
        })
    }

    /// Returns the local URL of the web server, if there is one.
    pub(crate) fn url(&self) -> Option<String> {
        match self {
            Self::Serve(settings) => Some(local_url(settings.listen)),
            Self::Gateway(settings) => Some(local_url(settings.listen)),
            Self::Node(_) => None,
        }
    }

    pub(crate) fn data(&self) -> &Path {
        match self {
            Self::Serve(settings) => &settings.data,
            Self::Gateway(settings) => &settings.data,
            Self::Node(settings) => &settings.data,
        }
    }

    fn keys(&self) -> Vec<&PathBuf> {
        match self {
            Self::Serve(_) => Vec::new(), // it generates its own keys
            Self::Gateway(settings) => vec![&settings.officer_key, &settings.registrar_key, &settings.pseudonym_secret],
            Self::Node(settings) => std::iter::once(&settings.key).chain(&settings.next_key).collect(),
        }
    }

    pub(crate) fn redis(&self) -> Option<&RedisSettings> {
        match self {
            Self::Serve(_) => None,
            Self::Gateway(settings) => Some(&settings.redis),
            Self::Node(settings) => Some(&settings.redis),
        }
    }

    pub(crate) fn web_settings(&self) -> (Option<&str>, Option<&SmtpSettings>, Option<&BackupSettings>) {
        match self {
            Self::Serve(settings) => (Some(&settings.public_url), settings.mail.as_ref(), settings.backup.as_ref()),
            Self::Gateway(settings) => (settings.public_url.as_deref(), settings.mail.as_ref(), settings.backup.as_ref()),
            Self::Node(_) => (None, None, None),
        }
    }

    /// Checks the disk, the keys, the address and the mail server that the settings in the file at `path` name.
    pub(crate) async fn check_all(&self, path: &Path) -> Vec<Finding> {
        let (public_url, ..) = self.web_settings();
        let mut findings = vec![check_disk(self.data())];
        if !self.keys().is_empty() {
            findings.push(keys(&self.keys()));
        }
        let has_https = matches!(self, Self::Serve(settings) if settings.https.is_some());
        if has_https {
            findings.push(crate::certificate::check(self.data()));
        }
        if let Some(url) = public_url {
            findings.push(check_public_url(url, has_https).await);
        }
        findings.extend(self.check_mail(path).await);
        findings
    }

    /// Checks the section `[mail]` of the file at `path`, and signs in to its servers.
    async fn check_mail(&self, path: &Path) -> Vec<Finding> {
        let (Some(url), Some(smtp), _) = self.web_settings() else { return Vec::new() };
        let account = MailAccountSettings::load(path, &Overrides::default()).unwrap_or_default();
        let mut findings = vec![check_mail_server(smtp, &account).await];
        if account.imap.is_some() {
            let opened = match Post::by_account(smtp, &account, url.to_owned()) {
                Ok(post) => post.check_mailbox().await.unwrap_or(Ok(())).map_err(|error| error.to_string()),
                Err(error) => Err(error.to_string()),
            };
            findings.push(match opened {
                Ok(()) => Finding::good("bounces", "the mailbox can be read"),
                Err(reason) => Finding::bad("bounces", reason, "correct [mail.imap]; until then, bad addresses go unnoticed"),
            });
        }
        findings
    }

    /// Checks the section `[sign_in]` of the file at `path`, and contacts its providers.
    pub(crate) async fn check_providers(&self, path: &Path, frontend: &dyn Frontend) -> Vec<Finding> {
        let sign_in = match SignIn::from_file(path, &Overrides::default(), self.web_settings().0) {
            Ok(sign_in) => sign_in,
            Err(error) => return vec![frontend.failed("sign_in", error)],
        };
        let fix = "correct its issuer or ca_file, or ask whoever runs it; the other ways of signing in still work";
        let outcomes = sign_in.check_providers().await.into_iter();
        outcomes
            .map(|outcome| match outcome {
                Ok(found) => Finding::good("provider", found),
                Err(error) => Finding::bad("provider", error.to_string(), fix),
            })
            .collect()
    }
}

fn check_disk(data: &Path) -> Finding {
    let Ok(folder) = data.canonicalize() else {
        return Finding::bad("disk", format!("{} is not there", data.display()), "start the server once, which makes it");
    };
    judge_disk(&folder, Space::of(&folder))
}

/// Applies the rule by which the server itself warns of a full disk.
fn judge_disk(folder: &Path, space: Option<Space>) -> Finding {
    let Some(space) = space else {
        return Finding::good("disk", "this system does not say how much room is left");
    };
    let found = format!("{:.1} GiB of {:.1} are free for {}", gib(space.free), gib(space.total), folder.display());
    if space.shortage(folder).is_some() {
        Finding::bad("disk", found, "make room, or move the folder to a larger disk: without room nothing can be recorded")
    } else {
        Finding::good("disk", found)
    }
}

fn gib(bytes: u64) -> f64 {
    bytes as f64 / f64::from(1 << 30)
}

fn keys(paths: &[&PathBuf]) -> Finding {
    match paths.iter().find_map(|path| read_key(path).err()) {
        None => Finding::good("keys", "all are there, and only their owner can read them"),
        Some(error) => Finding::bad("keys", error.to_string(), "put the key back, or close it: chmod 600 FILE"),
    }
}

/// Checks that the public URL responds and that its certificate does not expire soon.
async fn check_public_url(url: &str, has_https: bool) -> Finding {
    let fix = if has_https {
        "once there is a certificate, look at the name's entry in DNS, and open port 443 in the firewall"
    } else {
        "look at the proxy and at the name's entry in DNS; docs/operating/deployment.md has settings for proxies"
    };
    let Ok(address) = Url::parse(&format!("{}/version", url.trim_end_matches('/'))) else {
        return Finding::bad("public_url", format!("`{url}` is no address"), "correct it");
    };
    let client = with_tls(reqwest::Client::builder(), &address).timeout(TIMEOUT).no_proxy();
    #[cfg(feature = "tls")]
    let client = client.tls_info(true);
    let response = match client.build() {
        Ok(client) => client.get(address).send().await.and_then(reqwest::Response::error_for_status),
        Err(error) => Err(error),
    };
    match response {
        Err(error) => Finding::bad("public_url", format!("{url} does not lead here: {}", root_cause(&error)), fix),
        Ok(response) => match validity(&response) {
            Some((lifetime, left)) => judge_certificate(url, lifetime, left, has_https),
            None => Finding::good("public_url", format!("{url} leads here")),
        },
    }
}

fn judge_certificate(url: &str, lifetime: Duration, left: Duration, has_https: bool) -> Finding {
    let expires = match left.as_secs() / 3_600 {
        0..2 => "expires in less than two hours".to_owned(),
        hours @ 2..48 => format!("expires in {hours} hours"),
        hours => format!("expires in {} days", hours / 24),
    };
    // The check `certificate` reports on the server's own.
    if !has_https && is_renewal_overdue(lifetime, left) {
        let found = format!("the certificate of {url} {expires}");
        return Finding::bad("public_url", found, "renew it, and find out why that does not happen by itself");
    }
    Finding::good("public_url", format!("{url} leads here; its certificate {expires}"))
}

/// Returns the whole lifetime of the certificate, and how much of it is left.
#[cfg(feature = "tls")]
fn validity(response: &reqwest::Response) -> Option<(Duration, Duration)> {
    let info = response.extensions().get::<reqwest::tls::TlsInfo>()?;
    let (_, certificate) = x509_parser::parse_x509_certificate(info.peer_certificate()?).ok()?;
    let now = i64::try_from(voting_client::system::now().as_millis() / 1_000).ok()?;
    let end = certificate.validity().not_after.timestamp();
    let until_end = |from: i64| Duration::from_secs(u64::try_from(end - from).unwrap_or(0));
    Some((until_end(certificate.validity().not_before.timestamp()), until_end(now)))
}

#[cfg(not(feature = "tls"))]
fn validity(_: &reqwest::Response) -> Option<(Duration, Duration)> {
    None
}

async fn check_mail_server(settings: &SmtpSettings, account: &MailAccountSettings) -> Finding {
    let entered = match SmtpPostman::with_account(settings, account) {
        Ok(postman) => postman.check_connection().await.map_err(|error| error.to_string()),
        Err(error) => Err(error.to_string()),
    };
    match entered {
        Ok(()) => Finding::good("mail", format!("{} lets this server in", settings.server)),
        Err(reason) => Finding::bad("mail", reason, "correct [mail], or ask whoever runs the mail server; mails wait meanwhile"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proxys_certificate_is_judged_by_its_own_lifetime() {
        let day = Duration::from_secs(86_400);
        let is_well = |lifetime: u32, left: u32| judge_certificate("https://example.org", day * lifetime, day * left, false).ok;
        assert!(is_well(6, 2) && is_well(90, 15));
        assert!(!is_well(6, 1) && !is_well(90, 13));
    }

    #[test]
    fn a_large_disk_with_plenty_of_room_is_well_however_full_it_is() {
        let is_well =
            |free: u64, total: u64| judge_disk(Path::new("/data"), Some(Space { free: free << 30, total: total << 30 })).ok;
        assert!(is_well(22, 252));
        assert!(!is_well(1, 252));
    }
}
