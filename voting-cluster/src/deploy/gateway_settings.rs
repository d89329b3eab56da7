//! The settings file of a gateway process.
//!
//! [`GatewayParts`](super::GatewayParts) reads its keys, links, clock and Redis. The other settings are for `voting-gateway`, and this
//! crate only carries them.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, explain_unknown, layered, parse, resolve};
use voting_core::board::VerifierKey;
use voting_gateway_settings::defaults::functions as defaults;
use voting_gateway_settings::{
    BackupSettings, LISTS, MailAccountSettings, PartnerSettings, READ_APART, ShortLinkSettings, SmtpSettings, TrusteesSettings,
    WebhookSettings, check_and_resolve,
};

use super::config::{GatewayLinks, RedisSettings, check_clock, is_default};
use crate::clock::ClockConfig;

/// Settings of one gateway.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GatewaySettings {
    /// Its name in the network, unique.
    pub name: String,
    /// The genesis of the network.
    pub genesis: PathBuf,
    /// Where blocks are cached; may be deleted at any time.
    pub data: PathBuf,
    /// Address to listen on.
    #[serde(default = "defaults::gateway_listen")]
    pub listen: SocketAddr,
    /// The file of the key that signs officers' acts.
    pub officer_key: PathBuf,
    /// The file of the key that certifies voters.
    pub registrar_key: PathBuf,
    /// The file of the key that encrypts each election's own secret. Older elections derive their pseudonyms from it directly.
    pub pseudonym_secret: PathBuf,
    /// Whether cookies are marked `Secure`. It may be `false` only on loopback.
    #[serde(default = "defaults::secure_cookies")]
    pub secure_cookies: bool,
    /// Web origins, besides its own, that may call the API from a browser.
    #[serde(default)]
    pub allowed_origins: Vec<String>,
    /// Addresses and networks of the proxies that may report a client's address. The default is loopback.
    #[serde(default = "defaults::trusted_proxies")]
    pub trusted_proxies: Vec<String>,
    /// Whether trusted proxies use the PROXY protocol.
    #[serde(default, skip_serializing_if = "is_default")]
    pub proxy_protocol: bool,
    /// Keys of the witnesses that may co-sign checkpoints: `NAME+ID+KEY`, as `voting witness key` prints them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub witnesses: Vec<VerifierKey>,
    /// The office's trustees: they decrypt elections that name none of their own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trustees: Option<TrusteesSettings>,
    /// Name shown to voters as the creator of elections.
    #[serde(default = "defaults::office")]
    pub office: String,
    /// The maximum number of open connections. Further ones are closed at once.
    #[serde(default = "defaults::gateway_connections")]
    pub connections: usize,
    /// The maximum number of connections from one address. Trusted proxies are exempt.
    #[serde(default = "defaults::connections_per_address")]
    pub connections_per_address: usize,
    /// The maximum number of WebSockets. Further ones are refused.
    #[serde(default = "defaults::sockets")]
    pub sockets: usize,
    /// The maximum number of WebSockets from one address.
    #[serde(default = "defaults::sockets_per_address")]
    pub sockets_per_address: usize,
    /// Whether to create the demo accounts and elections. Their passwords are public.
    #[serde(default)]
    pub demo: bool,
    /// Shared state and the queue.
    pub redis: RedisSettings,
    /// How its clock is synchronised with the authorities'.
    #[serde(default, skip_serializing_if = "is_default")]
    pub clock: ClockConfig,
    /// Shifts the machine's clock by this many milliseconds. For testing only.
    #[serde(default, skip_serializing_if = "is_default")]
    pub clock_offset_ms: i64,
    /// Direct links; without them messages go through Redis.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub links: Option<GatewayLinks>,
    /// The audit log file. Without it the newest 10,000 lines are kept in memory, and lost when the gateway stops.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub audit_log: Option<PathBuf>,
    /// The public URL of the gateways, optionally with a path. Voting links and links in mails start with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub public_url: Option<String>,
    /// The outgoing mail server. It requires `public_url`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail: Option<SmtpSettings>,
    /// Automatic backups of accounts, rolls and elections' keys. `voting cluster init` writes this section. Without it there are none,
    /// and administrators are warned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupSettings>,
}

impl GatewaySettings {
    /// Reads a gateway's settings.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut others = READ_APART.to_vec();
        others.push(("", &["chains"]));
        Self::read(path, overrides).map_err(|error| explain_unknown::<Self>(error, &others))
    }

    fn read(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut table = layered(path, overrides, &LISTS)?;
        table.retain(|key, _| key != "sign_in" && key != "chains"); // other types read these
        table.remove(ShortLinkSettings::RETURN_URLS);
        MailAccountSettings::take_from(path, &mut table)?;
        table.remove(WebhookSettings::PRIVATE);
        table.remove(PartnerSettings::PRIVATE); // it has no effect: a network cannot pair
        let mut settings: Self = parse(path, table)?;
        check_clock(path, &settings.clock)?;
        let Self { genesis, data, officer_key, registrar_key, pseudonym_secret, links, .. } = &mut settings;
        resolve(path, &mut [genesis, data, officer_key, registrar_key, pseudonym_secret]);
        if let Some(links) = links {
            resolve(path, &mut [&mut links.key]);
        }
        if let Some(audit_log) = &mut settings.audit_log {
            resolve(path, &mut [audit_log]);
        }
        let GatewaySettings { public_url, trustees, mail, backup, .. } = &mut settings;
        check_and_resolve(path, public_url.as_deref(), trustees.as_ref(), mail.as_mut(), backup.as_mut())?;
        Ok(settings)
    }
}

#[cfg(test)]
mod tests {
    use voting_core::testing;

    use super::*;

    const GATEWAY: &str = r#"
        name = "gateway-0"
        genesis = "genesis.json"
        data = "data"
        officer_key = "o.key"
        registrar_key = "r.key"
        pseudonym_secret = "p.key"
        [redis]
        servers = ["redis://one:7000"]
    "#;

    fn written(text: &str) -> (tempfile::TempDir, PathBuf) {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("gateway-0.toml");
        std::fs::write(&path, text).unwrap();
        (folder, path)
    }

    #[test]
    fn witnesses_of_a_gateway_are_keys_that_fit_their_names() {
        const KEY: &str = "witness.example.org/board+fc1b4a61+BDQA63J5suTQuJ7zT369e4a3fWxpG/30QbNYOnpJGWtF";
        let gateway = |witness: &str| {
            let (_folder, path) = written(&format!("witnesses = [\"{witness}\"]\n{GATEWAY}"));
            GatewaySettings::load(&path, &Overrides::default())
        };
        assert_eq!(gateway(KEY).unwrap().witnesses[0].to_string(), KEY);
        for (wrong, named) in
            [("witness.example.org", "witnesses"), (&KEY.replace("fc1b", "fc1c"), "id is not that of name and key")]
        {
            let error = gateway(wrong).unwrap_err().to_string();
            assert!(error.contains("gateway-0.toml") && error.contains(named), "{error}");
        }
    }

    #[test]
    fn trustees_of_an_office_can_carry_out_a_ceremony() {
        let member =
            |name: &str, key: u64| format!("[[trustees.members]]\nname = \"{name}\"\nkey = \"{}\"\n", testing::key(key).public());
        let gateway = |trustees: &str| {
            let (_folder, path) = written(&format!("{GATEWAY}{trustees}"));
            GatewaySettings::load(&path, &Overrides::default())
        };
        let both = format!("{}{}", member("Ann", 1), member("Ben", 2));
        let trustees = gateway(&both).unwrap().trustees.unwrap().trustees();
        assert_eq!((trustees.threshold, trustees.min_ballots, trustees.trustees[1].name.as_str()), (2, 3, "Ben"));
        let trustees =
            gateway(&format!("[trustees]\nthreshold = 1\nmin_ballots = 9\n{both}")).unwrap().trustees.unwrap().trustees();
        assert_eq!((trustees.threshold, trustees.min_ballots), (1, 9));
        assert_eq!(gateway("").unwrap().trustees, None);
        for (wrong, named) in [
            (format!("[trustees]\nthreshold = 3\n{both}"), "trustees: trustees: 3 of 2"),
            (format!("[trustees]\nmin_ballots = 0\n{both}"), "min_ballots"),
            (format!("{}{}", member("Ann", 1), member("Ann", 2)), "two trustees are named `Ann`"),
            (both.replace(&testing::key(2).public().to_string(), "zz"), "key"),
            ("[trustees]\nthreshold = 2\n".to_owned(), "members"),
        ] {
            let error = gateway(&wrong).unwrap_err().to_string();
            assert!(error.contains("gateway-0.toml") && error.contains(named), "{named}: {error}");
        }
    }

    #[test]
    fn backups_are_off_until_a_folder_is_named_and_bad_values_are_named() {
        let load = |backup: &str, overrides: &[&str]| {
            let folder = tempfile::tempdir().unwrap();
            let path = folder.path().join("gateway-0.toml");
            std::fs::write(&path, format!("{GATEWAY}{backup}")).unwrap();
            let loaded = GatewaySettings::load(&path, &Overrides::parse(overrides).unwrap());
            loaded.map(|settings| (settings, folder)).map_err(|error| error.to_string())
        };
        assert_eq!(load("", &[]).unwrap().0.backup, None);
        let (settings, folder) = load("[backup]\nfolder = \"backups\"\n", &[]).unwrap();
        let expected = BackupSettings { folder: folder.path().join("backups"), every_hours: 24, keep: 14 };
        assert_eq!(settings.backup, Some(expected));
        let (settings, _) = load("", &["backup.folder=/b", "backup.every_hours=1", "backup.keep=2"]).unwrap();
        assert_eq!(settings.backup, Some(BackupSettings { folder: "/b".into(), every_hours: 1, keep: 2 }));
        let cases = [
            ("every_hours = 0", "backup.every_hours is 0"),
            ("every_hours = 9000", "backup.every_hours is 9000"),
            ("keep = 0", "backup.keep is 0"),
            ("keep = 1001", "backup.keep is 1001"),
            ("every_hours = -1", "every_hours"),
            ("often = 3", "often"),
        ];
        for (setting, named) in cases {
            let error = load(&format!("[backup]\nfolder = \"b\"\n{setting}\n"), &[]).unwrap_err();
            assert!(error.contains("gateway-0.toml") && error.contains(named), "{setting}: {error}");
        }
        assert!(load("[backup]\nkeep = 3\n", &[]).unwrap_err().contains("folder"));
        assert!(load("[backup]\nfolder = \"\"\n", &[]).unwrap_err().contains("backup.folder"));
    }
}
