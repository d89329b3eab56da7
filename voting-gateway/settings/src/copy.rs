//! Settings for the continuous copy of `voting serve`. They share the section `[backup]` with those of the periodic backups.

use std::path::{Path, PathBuf};

use config::{Map, Value};
use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, invalid, parse, resolve};

/// The section, and the settings in it that belong to the copy.
const SECTION: &str = "backup";
pub(crate) const KEYS: [&str; 6] = ["to", "wait", "endpoint", "region", "access_key_id", "secret_key_file"];
const BUCKET_SCHEME: &str = "s3://";

/// Where the continuous copy goes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct CopySettings {
    /// A folder that exists, or `s3://BUCKET/PATH`.
    pub to: String,
    /// Whether a ballot is confirmed only once it is in the copy.
    #[serde(default)]
    pub wait: bool,
    /// The URL of the bucket's provider. The default is Amazon's for the region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
    /// The bucket's region. The default is `us-east-1`, which most other providers accept.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// The id of the access key. The default is the variable `AWS_ACCESS_KEY_ID`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub access_key_id: Option<String>,
    /// A file that contains only the secret key. The default is the variable `AWS_SECRET_ACCESS_KEY`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret_key_file: Option<PathBuf>,
}

/// The parts of `s3://BUCKET/PATH`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BucketAddress<'a> {
    /// The bucket's name.
    pub bucket: &'a str,
    /// The path within it, without slashes at either end. It may be empty.
    pub path: &'a str,
}

impl CopySettings {
    /// The section of a settings file that holds them.
    pub const SECTION: &str = SECTION;

    /// Settings for a copy at this place, with all others left at their defaults.
    #[must_use]
    pub fn to(place: impl Into<String>) -> Self {
        Self { to: place.into(), ..Self::default() }
    }

    /// Returns the bucket, or `None` if the copy goes to a folder.
    #[must_use]
    pub fn bucket(&self) -> Option<BucketAddress<'_>> {
        let (scheme, rest) = self.to.split_at_checked(BUCKET_SCHEME.len())?;
        let (bucket, path) = rest.split_once('/').unwrap_or((rest, ""));
        scheme.eq_ignore_ascii_case(BUCKET_SCHEME).then(|| BucketAddress { bucket, path: path.trim_matches('/') })
    }

    /// Validates the settings.
    ///
    /// # Errors
    /// A description of what is wrong. It begins with the name of the setting.
    pub fn check(&self) -> Result<(), String> {
        self.check_as("to")
    }

    /// Like [`CopySettings::check`], for a form or a command that has its own `name` for the setting `to`.
    ///
    /// # Errors
    /// A description of what is wrong.
    pub fn check_as(&self, name: &str) -> Result<(), String> {
        let Self { to, endpoint, .. } = self;
        match self.bucket() {
            Some(BucketAddress { bucket: "", .. }) => {
                Err(format!("{name} is `{to}`, which names no bucket; write s3://BUCKET/PATH"))
            }
            None if to.trim().is_empty() => Err(format!("{name} is empty; name a folder, or write s3://BUCKET/PATH")),
            None if to.contains("://") => Err(format!(
                "{name} is `{to}`; name a folder, or write s3://BUCKET/PATH and give the provider's URL as the endpoint"
            )),
            None if endpoint.is_some() => Err(format!("endpoint is for buckets, and `{to}` is a folder; write s3://BUCKET/PATH")),
            _ => match endpoint {
                Some(url) if !url.starts_with("https://") && !url.starts_with("http://") => {
                    Err(format!("endpoint is `{url}`; it must begin with https://"))
                }
                _ => Ok(()),
            },
        }
    }

    /// Moves the copy's settings out of the table that was read from the file at `path`.
    pub(crate) fn take_from(path: &Path, table: &mut Map<String, Value>) -> Result<Option<Self>, ConfigError> {
        let Some(section) = table.remove(SECTION) else { return Ok(None) };
        let section = section.into_table().map_err(invalid(path))?;
        let (own, rest): (Map<_, _>, Map<_, _>) = section.into_iter().partition(|(key, _)| KEYS.contains(&key.as_str()));
        if own.is_empty() || !rest.is_empty() {
            table.insert(SECTION.to_owned(), rest.into());
        }
        let wrong = |reason: String| ConfigError::Setting { path: path.to_owned(), reason: format!("{SECTION}.{reason}") };
        match own.keys().next() {
            None => return Ok(None),
            Some(key) if !own.contains_key("to") => return Err(wrong(format!("{key} needs {SECTION}.to, the place of the copy"))),
            Some(_) => {}
        }
        let mut settings: Self = parse(path, own)?;
        settings.check().map_err(wrong)?;
        resolve(path, &mut settings.secret_key_file.iter_mut().collect::<Vec<_>>());
        if settings.bucket().is_none() {
            let mut folder = PathBuf::from(&settings.to);
            resolve(path, &mut [&mut folder]);
            settings.to = std::path::absolute(&folder).unwrap_or(folder).display().to_string();
        }
        Ok(Some(settings))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Overrides, ServeSettings};

    const SERVER: &str = "organisation = 'Club'\npublic_url = 'http://localhost'\nlisten = '127.0.0.1:1'\ndata = 'data'\n";

    #[test]
    fn the_copy_shares_its_section_with_the_backups_and_mistakes_are_named() {
        let folder = tempfile::tempdir().unwrap();
        let load = |section: &str, overrides: &[&str]| {
            let path = folder.path().join("voting.toml");
            std::fs::write(&path, format!("{SERVER}[backup]\n{section}")).unwrap();
            ServeSettings::load(&path, &Overrides::parse(overrides).unwrap()).map_err(|error| error.to_string())
        };
        let both = load("folder = 'backups'\nto = 'nas'", &["backup.wait=true"]).unwrap();
        let to = folder.path().join("nas").display().to_string();
        assert_eq!((both.backup.is_some(), both.copy), (true, Some(CopySettings { wait: true, ..CopySettings::to(to) })));
        let alone = load("to = 'S3://club/voting/'\nsecret_key_file = 'secret'", &[]).unwrap();
        let copy = alone.copy.unwrap();
        assert_eq!((alone.backup, copy.bucket()), (None, Some(BucketAddress { bucket: "club", path: "voting" })));
        assert_eq!(copy.secret_key_file, Some(folder.path().join("secret")));
        assert_eq!(load("folder = 'backups'", &[]).unwrap().copy, None);
        for (section, named) in [
            ("wait = true", "backup.wait needs backup.to"),
            ("to = ''", "backup.to is empty"),
            ("to = 's3://'", "names no bucket"),
            ("to = 'https://s3.example.org/club'", "give the provider's URL as the endpoint"),
            ("to = 'club'\nendpoint = 'https://s3.example.org'", "backup.endpoint is for buckets"),
            ("to = 's3://club'\nendpoint = 's3.example.org'", "must begin with https://"),
            ("to = 's3://club'\nwiat = true", "wiat"),
        ] {
            let error = load(section, &[]).unwrap_err();
            assert!(error.contains(named), "{section}: {error}");
        }
    }
}
