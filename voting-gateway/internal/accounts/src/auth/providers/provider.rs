//! A provider with validated settings.

use std::path::Path;

use openidconnect::{ClientSecret, IssuerUrl, RedirectUrl};
use reqwest::Certificate;
use url::Url;
use voting_core::text::check_line;
use voting_gateway_settings::ProviderSettings;

use super::discovery::Discovery;
use super::error::ProviderError;
use super::http::{Http, is_secure};

/// The page to which providers return after signing in.
pub const SIGNED_IN_PATH: &str = "/app/signed-in";
/// The page to which they return after signing out.
pub const SIGNED_OUT_PATH: &str = "/app/login";
const MAX_ID_BYTES: usize = 40;
const MAX_NAME_BYTES: usize = 100;

#[derive(Debug)]
pub struct Provider {
    pub id: String,
    /// The settings, with `domains` in the form that addresses have.
    pub settings: ProviderSettings,
    pub(super) issuer: IssuerUrl,
    pub(super) secret: Option<ClientSecret>,
    pub(super) signed_in_url: RedirectUrl,
    pub(super) signed_out_url: String,
    pub(super) http: Http,
    pub(super) discovery: Discovery,
}

impl Provider {
    /// Validates the settings and reads their files. It does not contact the provider, which may be down.
    ///
    /// `location` is the URL at which the provider answers. Except in the demonstration, that is its issuer.
    pub fn new(id: &str, settings: &ProviderSettings, location: &str, public_url: &str) -> Result<Self, String> {
        check_texts(id, settings)?;
        let location = parse_issuer(location)?;
        let mut settings = settings.clone();
        settings.domains = settings.domains.iter().map(|domain| parse_domain(domain)).collect::<Result<_, _>>()?;
        let roots = settings.ca_file.as_deref().map(read_certificates).transpose()?.unwrap_or_default();
        let http = Http::new(&location, roots).map_err(|reason| format!("TLS cannot be set up; check ca_file: {reason}"))?;
        let page = |path| format!("{}{path}", public_url.trim_end_matches('/'));
        Ok(Self {
            id: id.to_owned(),
            issuer: IssuerUrl::new(settings.issuer.clone()).map_err(|error| format!("issuer: {error}"))?,
            secret: settings.client_secret_file.as_deref().map(read_secret).transpose()?,
            signed_in_url: RedirectUrl::new(page(SIGNED_IN_PATH)).map_err(|error| format!("public_url: {error}"))?,
            signed_out_url: page(SIGNED_OUT_PATH),
            discovery: Discovery::new(http.clone(), location, settings.issuer.clone()),
            http,
            settings,
        })
    }

    /// Fetches the provider's endpoints and keys, and describes the outcome to an operator.
    pub async fn check(&self) -> Result<String, ProviderError> {
        self.discovery.fetch().await?;
        Ok(format!("{} answers; it must allow the redirect URI {}", self.settings.issuer, self.signed_in_url.as_str()))
    }
}

fn check_texts(id: &str, settings: &ProviderSettings) -> Result<(), String> {
    let fits_url = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    if !(1..=MAX_ID_BYTES).contains(&id.len()) || !id.bytes().all(fits_url) {
        return Err(format!("an id has 1 to {MAX_ID_BYTES} letters, digits, `-` or `_`"));
    }
    check_line(&settings.name, MAX_NAME_BYTES).map_err(|error| format!("name {error}"))?;
    let texts = [
        ("client_id", std::slice::from_ref(&settings.client_id)),
        ("scopes", &settings.scopes),
        ("member_claim", settings.member_claim.as_slice()),
        ("groups_claim", settings.groups_claim.as_slice()),
        ("organiser_groups", &settings.organiser_groups),
        ("admin_groups", &settings.admin_groups),
    ];
    match texts.iter().find(|(_, values)| values.iter().any(|value| value.trim().is_empty())) {
        Some((setting, _)) => Err(format!("{setting} has an empty value")),
        None => Ok(()),
    }
}

fn parse_issuer(text: &str) -> Result<Url, String> {
    let url = Url::parse(text).ok().filter(is_secure).ok_or("issuer must be an https URL; only loopback may use http")?;
    let has_user = !url.username().is_empty() || url.password().is_some();
    if has_user || url.query().is_some() || url.fragment().is_some() || url.path().contains("/.well-known/") {
        return Err("issuer must have no user, query or fragment, and end before /.well-known".to_owned());
    }
    Ok(url)
}

fn parse_domain(text: &str) -> Result<String, String> {
    let domain = idna::domain_to_ascii_strict(text).ok().filter(|domain| domain.contains('.'));
    domain.ok_or_else(|| format!("domains: `{text}` is not a domain such as `example.org`"))
}

fn read_secret(path: &Path) -> Result<ClientSecret, String> {
    let text = std::fs::read_to_string(path).map_err(|error| format!("client_secret_file {}: {error}", path.display()))?;
    if text.trim().lines().count() != 1 {
        return Err(format!("client_secret_file {} must hold the secret as its only line", path.display()));
    }
    Ok(ClientSecret::new(text.trim().to_owned()))
}

fn read_certificates(path: &Path) -> Result<Vec<Certificate>, String> {
    let pem = std::fs::read(path).map_err(|error| format!("ca_file {}: {error}", path.display()))?;
    let roots = Certificate::from_pem_bundle(&pem).ok().filter(|roots| !roots.is_empty());
    roots.ok_or_else(|| format!("ca_file {} holds no PEM certificate", path.display()))
}
