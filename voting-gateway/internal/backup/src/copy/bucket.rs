//! A copy in an S3-compatible bucket. It uses only the four requests that every provider has: put, get, list and delete.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use futures_util::TryStreamExt as _;
use object_store::aws::{AmazonS3, AmazonS3Builder, Checksum};
use object_store::path::Path;
use object_store::{ClientOptions, ObjectStore as _, ObjectStoreExt as _, PutOptions, PutPayload, PutResult, RetryConfig};
use voting_gateway_base::outbound::root_cause;
use voting_gateway_settings::{BucketAddress, CopySettings};

use super::{Place, PlaceError};

#[cfg(test)]
#[path = "bucket_tests.rs"]
mod tests;

/// The time for one request: enough for the largest piece at 1 Mbit/s.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Quick repetitions of a request, for a connection that the provider has closed. After them, the failure is reported.
const QUICK_RETRIES: usize = 2;
/// Characters of a provider's answer that are shown.
const MAX_REASON_CHARS: usize = 300;

pub(super) struct Bucket {
    name: String,
    host: Option<String>,
    plain: AmazonS3,
    with_checksums: AmazonS3,
    wants_checksums: AtomicBool,
    /// This server's folder within the bucket.
    own: Path,
}

impl Bucket {
    pub(super) fn new(
        settings: &CopySettings,
        secret: Option<&str>,
        address: BucketAddress<'_>,
        own: &str,
    ) -> Result<Self, String> {
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
        let _ = rustls::crypto::ring::default_provider().install_default(); // fails only if one is already installed
        // Without credentials of its own, the library would ask a cloud's metadata service for some.
        let (id, secret) = credentials(settings, secret)?;
        let is_plain = settings.endpoint.as_ref().is_some_and(|url| url.starts_with("http://"));
        let options = ClientOptions::new()
            .with_timeout(REQUEST_TIMEOUT)
            .with_connect_timeout(CONNECT_TIMEOUT)
            .with_allow_http(is_plain)
            .with_no_system_certificates(is_plain);
        let mut builder = AmazonS3Builder::new()
            .with_bucket_name(address.bucket)
            .with_access_key_id(id)
            .with_secret_access_key(secret)
            .with_client_options(options)
            .with_retry(RetryConfig { max_retries: QUICK_RETRIES, retry_timeout: CONNECT_TIMEOUT, ..RetryConfig::default() })
            .with_disable_bulk_delete(true);
        let mut host = None;
        if let Some(endpoint) = &settings.endpoint {
            let url = url::Url::parse(endpoint).map_err(|error| format!("the endpoint `{endpoint}` is not a URL: {error}"))?;
            host = url.host_str().map(str::to_owned);
            // Cloudflare's dashboard shows the endpoint with the bucket's name, which the library appends again.
            let has_bucket = url.path().trim_matches('/') == address.bucket;
            builder = builder.with_endpoint(if has_bucket { url.origin().ascii_serialization() } else { endpoint.clone() });
        }
        if let Some(region) = settings.region.as_deref().or_else(|| amazon_region(host.as_deref()?)) {
            builder = builder.with_region(region);
        }
        // The library puts these into a URL and a header without checking them.
        let is_plain_word = |word: &str| word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
        if let Some(wrong) =
            [Some(address.bucket), settings.region.as_deref()].into_iter().flatten().find(|word| !is_plain_word(word))
        {
            return Err(format!("`{wrong}` cannot be the name of a bucket or a region"));
        }
        let with_checksums =
            builder.clone().with_checksum_algorithm(Checksum::SHA256).build().map_err(|error| error.to_string())?;
        let plain = builder.build().map_err(|error| error.to_string())?;
        let own = Path::from(format!("{}/{own}", address.path));
        Ok(Self { name: settings.to.clone(), host, plain, with_checksums, wants_checksums: AtomicBool::new(false), own })
    }

    fn path(&self, name: &str) -> Path {
        self.own.clone().join(name)
    }

    /// Sends checksums only to a bucket that has asked for them. One with Object Lock does, and some providers refuse them.
    async fn put_opts(&self, path: &Path, payload: PutPayload, options: PutOptions) -> object_store::Result<PutResult> {
        if !self.wants_checksums.load(Ordering::Relaxed) {
            match self.plain.put_opts(path, payload.clone(), options.clone()).await {
                // "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters"
                Err(error) if root_cause(&error).contains("Content-MD5") => self.wants_checksums.store(true, Ordering::Relaxed),
                done => return done,
            }
        }
        self.with_checksums.put_opts(path, payload, options).await
    }

    /// Describes an error by the provider's own words, or by its root cause.
    fn failed(&self, error: &object_store::Error) -> PlaceError {
        let text = root_cause(error);
        let element = |name: &str| Some(text.split_once(&format!("<{name}>"))?.1.split_once('<')?.0);
        let reason = match (element("Code"), element("Message")) {
            (Some(code), Some(message)) => format!("{message} ({code})"),
            (Some(code), None) => format!("the provider answers {code}"),
            // Amazon's answer for a bucket in another region. The library drops the header that names the right one.
            _ if text.contains("redirect without LOCATION") => {
                "the bucket is in another region; set the region that your provider shows for it, such as eu-central-1".to_owned()
            }
            _ => text.clone(),
        };
        let reason = reason.chars().filter(|letter| !letter.is_control()).take(MAX_REASON_CHARS).collect();
        PlaceError { place: self.name.clone(), reason }
    }
}

/// Returns the region in a host name such as `s3.eu-central-1.amazonaws.com`.
fn amazon_region(host: &str) -> Option<&str> {
    host.strip_prefix("s3.")?.strip_suffix(".amazonaws.com")?.rsplit('.').next()
}

fn credentials(settings: &CopySettings, secret: Option<&str>) -> Result<(String, String), String> {
    let variable = |name: &str| std::env::var(name).ok();
    let id = settings.access_key_id.clone().or_else(|| variable("AWS_ACCESS_KEY_ID"));
    let secret = match &settings.secret_key_file {
        Some(file) => Some(std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?),
        None => secret.map(str::to_owned).or_else(|| variable("AWS_SECRET_ACCESS_KEY")),
    };
    // Editors add a line break, and some a byte order mark.
    let clean = |text: String| Some(text.trim_start_matches('\u{feff}').trim().to_owned()).filter(|text| !text.is_empty());
    match (id.and_then(clean), secret.and_then(clean)) {
        (Some(id), Some(secret)) if id.bytes().all(|byte| byte.is_ascii_graphic()) => Ok((id, secret)),
        (Some(id), Some(_)) => Err(format!("`{id}` cannot be the id of an access key")),
        (None, _) => Err("the id of the bucket's access key is missing".to_owned()),
        (_, None) => Err("the bucket's secret key is missing".to_owned()),
    }
}

#[async_trait]
impl Place for Bucket {
    fn name(&self) -> &str {
        &self.name
    }

    fn host(&self) -> Option<&str> {
        self.host.as_deref()
    }

    async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), PlaceError> {
        self.put_opts(&self.path(name), bytes.into(), PutOptions::default()).await.map(drop).map_err(|error| self.failed(&error))
    }

    async fn get(&self, name: &str, limit: usize) -> Result<Option<Vec<u8>>, PlaceError> {
        match self.plain.get(&self.path(name)).await {
            Ok(object) if object.meta.size > limit as u64 => Ok(Some(Vec::new())),
            Ok(object) => object.bytes().await.map(|bytes| Some(bytes.into())).map_err(|error| self.failed(&error)),
            Err(object_store::Error::NotFound { .. }) => Ok(None),
            Err(error) => Err(self.failed(&error)),
        }
    }

    async fn list(&self) -> Result<Vec<String>, PlaceError> {
        let names = self.plain.list(Some(&self.own)).map_ok(|object| object.location.filename().unwrap_or_default().to_owned());
        names.try_collect().await.map_err(|error| self.failed(&error))
    }

    async fn delete(&self, name: &str) -> Result<(), PlaceError> {
        match self.plain.delete(&self.path(name)).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(error) => Err(self.failed(&error)),
        }
    }

    async fn create(&self, name: &str, bytes: Vec<u8>) -> Result<super::Creation, PlaceError> {
        match self.put_opts(&self.path(name), bytes.into(), object_store::PutMode::Create.into()).await {
            Ok(_) => Ok(super::Creation::Created),
            Err(object_store::Error::AlreadyExists { .. }) => Ok(super::Creation::Exists),
            Err(error) => Err(self.failed(&error)),
        }
    }
}
