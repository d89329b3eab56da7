//! Loads settings. Flags override the environment, which overrides the TOML file, which overrides the defaults.
//!
//! The setting `redis.namespace` is `VOTING__REDIS__NAMESPACE` in the environment and `--set redis.namespace=x` as a flag.

use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use config::{Config, Environment, File, FileFormat, Map, Source as _, Value};
use serde::de::DeserializeOwned;

use crate::encoding::decode;
use crate::error::ConfigError;
use crate::passwords::hide_passwords;

/// The largest settings file. Parsing TOML can take 800 times the size of the text.
const MAX_BYTES: usize = 128 * 1024;
/// Prefix and separator of variables in the environment.
const PREFIX: &str = "VOTING";
const SEPARATOR: &str = "__";
/// An authority's settings that are lists: in the environment they are separated by commas.
const LISTS: [&str; 2] = ["redis.servers", "chains.only"];

/// Settings given on the command line, as `KEY=VALUE`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Overrides(Vec<(String, String)>);

impl Overrides {
    /// Parses `KEY=VALUE` pairs.
    ///
    /// # Errors
    /// [`ConfigError::Override`] with the first malformed pair.
    pub fn parse<S: AsRef<str>>(pairs: impl IntoIterator<Item = S>) -> Result<Self, ConfigError> {
        let split = |pair: S| {
            let pair = pair.as_ref();
            let found = pair.split_once('=').filter(|(key, _)| !key.trim().is_empty());
            let (key, value) = found.ok_or_else(|| ConfigError::Override(hide_passwords(pair).chars().take(60).collect()))?;
            Ok((key.trim().to_owned(), value.trim().to_owned()))
        };
        pairs.into_iter().map(split).collect::<Result<_, _>>().map(Self)
    }
}

/// Reads a settings file, then applies the environment and the overrides.
///
/// # Errors
/// [`ConfigError`] naming the file and the setting.
pub fn load<T: DeserializeOwned>(path: &Path, overrides: &Overrides) -> Result<T, ConfigError> {
    parse(path, layered(path, overrides, &[])?)
}

/// Reads typed settings from a table that came from the file at `path`.
///
/// # Errors
/// [`ConfigError`] naming the file and the setting.
pub fn parse<T: DeserializeOwned>(path: &Path, table: Map<String, Value>) -> Result<T, ConfigError> {
    Value::from(table).try_deserialize().map_err(invalid(path))
}

/// Returns a function that attributes an error to the file at `path`.
pub fn invalid(path: &Path) -> impl Fn(config::ConfigError) -> ConfigError + Copy {
    move |error| ConfigError::Setting { path: path.to_owned(), reason: hide_passwords(&error.to_string()) }
}

/// Returns the text of a settings file in UTF-8, UTF-16 or, where that leaves no doubt, Windows-1252.
///
/// # Errors
/// [`ConfigError::File`].
pub fn read(path: &Path) -> Result<String, ConfigError> {
    let refuse = |source: io::Error| ConfigError::File { path: path.to_owned(), source };
    let file = std::fs::File::open(path).map_err(refuse)?;
    let mut bytes = Vec::new();
    file.take(MAX_BYTES as u64 + 1).read_to_end(&mut bytes).map_err(refuse)?;
    if bytes.len() > MAX_BYTES {
        let reason = format!("a settings file can have at most {} KiB; check that it is the right file", MAX_BYTES / 1024);
        return Err(refuse(io::Error::new(io::ErrorKind::InvalidData, reason)));
    }
    decode(&bytes).map_err(|reason| refuse(io::Error::new(io::ErrorKind::InvalidData, reason)))
}

/// Returns the settings of a file, with the environment and the overrides applied. `more_lists` names the settings that
/// are lists, besides those of an authority.
///
/// # Errors
/// [`ConfigError`] naming the file and the setting.
pub fn layered(path: &Path, overrides: &Overrides, more_lists: &[&str]) -> Result<Map<String, Value>, ConfigError> {
    let (text, setting) = (read(path)?, invalid(path));
    let mut environment =
        Environment::with_prefix(PREFIX).prefix_separator(SEPARATOR).separator(SEPARATOR).try_parsing(true).list_separator(",");
    let lists = [&LISTS[..], more_lists].concat();
    for list in &lists {
        environment = environment.with_list_parse_key(list);
    }
    let mut builder = Config::builder().add_source(File::from_str(&text, FileFormat::Toml)).add_source(environment);
    for (key, value) in &overrides.0 {
        builder = if lists.contains(&key.as_str()) {
            let items: Vec<String> = value.split(',').map(|item| item.trim().to_owned()).collect();
            builder.set_override(key, items).map_err(setting)?
        } else {
            builder.set_override(key, value.as_str()).map_err(setting)?
        };
    }
    builder.build().and_then(|config| config.collect()).map_err(setting)
}

/// Resolves `paths` relative to the folder of `file`.
pub fn resolve(file: &Path, paths: &mut [&mut PathBuf]) {
    let folder = file.parent().unwrap_or(Path::new("."));
    for path in paths {
        **path = folder.join(&**path);
    }
}
