//! The settings of `voting serve` in a form that can move to another machine.
//!
//! The text keeps its comments. Values from the environment and the command line are written into it, and the files that it
//! names, such as the mail server's password, travel with it.

use std::fs;
use std::path::{Path, PathBuf};

use borsh::{BorshDeserialize, BorshSerialize};
use config::{Map, Value, ValueKind};
use toml_edit::{DocumentMut, Item, TableLike};
use voting_config::{ConfigError, Overrides, layered, read};
use voting_gateway_settings::{CopySettings, LISTS, ServeSettings, ShortLinkSettings};

use super::error::PlanError;
use super::serve::{ServerFiles, create};
use crate::private;

/// Ends the name of every setting that names a file.
const FILE_SUFFIX: &str = "_file";

/// The settings of a server, with the files that they name. They hold secrets.
#[derive(Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct PortableSettings {
    text: String,
    /// Each file's setting, as a path of keys, and its content.
    files: Vec<(Vec<String>, Vec<u8>)>,
}

impl std::fmt::Debug for PortableSettings {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PortableSettings").field("files", &self.files.len()).finish_non_exhaustive()
    }
}

impl PortableSettings {
    /// Collects the settings that [`ServeSettings::load`] reads.
    ///
    /// # Errors
    /// [`ConfigError`] if the settings or one of their files cannot be read.
    pub fn collect(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let (mut document, mut files) = (parse(path, &read(path)?)?, Vec::new());
        let lists = [LISTS.as_slice(), [ShortLinkSettings::RETURN_URLS].as_slice()].concat();
        for (keys, value) in leaves(&[], layered(path, overrides, &lists)?) {
            if let (true, ValueKind::String(name)) = (keys.last().is_some_and(|key| key.ends_with(FILE_SUFFIX)), &value) {
                let file = path.with_file_name("").join(name);
                files.push((keys.clone(), fs::read(&file).map_err(|source| ConfigError::File { path: file, source })?));
            }
            if let Some(value) = to_toml(&value) {
                set(&mut document, &keys, Some(value));
            }
        }
        files.sort();
        if let Some(copy) = ServeSettings::load(path, overrides)?.copy {
            set(&mut document, &[CopySettings::SECTION, "to"], Some(copy.to.into())); // a folder's path is now absolute
        }
        Ok(Self { text: document.to_string(), files })
    }

    /// Writes the settings, their files and a service into the folder of `to`, which must be absolute. The server keeps its data
    /// and its backups there too. It never overwrites the settings.
    ///
    /// `found` says where the copy was found. The server goes on copying there, unless it used a bucket and `found` is a folder,
    /// which is then only a download.
    ///
    /// # Errors
    /// [`PlanError`] naming the file.
    pub fn write(&self, to: &ServerFiles, program: &Path, found: &CopySettings) -> Result<(), PlanError> {
        let (mut document, mut files) = (parse(&to.config, &self.text)?, self.files.clone());
        let used_bucket = setting(&document, CopySettings::SECTION, "to").is_some_and(|to| CopySettings::to(to).bucket().is_some());
        if found.bucket().is_some() || !used_bucket {
            point_at(found, &mut document, &mut files)?;
        }
        let copy_folder = (found.bucket().is_none() && !used_bucket).then_some(found.to.as_str());
        Self { text: document.to_string(), files }.write_files(to, program, copy_folder, Path::to_owned)
    }

    /// Like [`Self::write`], and leaves the settings of the copy as they are. The service may write to `copy_folder`. Paths are
    /// relative to the settings, as in a new server.
    ///
    /// # Errors
    /// [`PlanError`] naming the file.
    pub fn write_unchanged(&self, to: &ServerFiles, program: &Path, copy_folder: Option<&str>) -> Result<(), PlanError> {
        self.write_files(to, program, copy_folder, |path| path.file_name().unwrap_or_default().into())
    }

    fn write_files(
        &self,
        to: &ServerFiles,
        program: &Path,
        copy_folder: Option<&str>,
        name: fn(&Path) -> PathBuf,
    ) -> Result<(), PlanError> {
        let mut document = parse(&to.config, &with_own_path(&self.text, &to.config))?;
        let beside = |name: &str| to.config.with_file_name(name);
        let text_of = |path: PathBuf| Some(name(&path).display().to_string().into());
        set(&mut document, &["data"], text_of(to.data()));
        if setting(&document, CopySettings::SECTION, "folder").is_some() {
            set(&mut document, &[CopySettings::SECTION, "folder"], text_of(beside("backups")));
        }
        for (keys, content) in &self.files {
            let path = beside(&file_name(keys));
            private::write(&path, content).map_err(PlanError::file(&path))?;
            set(&mut document, keys, text_of(path));
        }
        let mut unit = to.unit(document.get("organisation").and_then(Item::as_str).unwrap_or_default(), program).to_string();
        if let Some(folder) = copy_folder {
            unit = super::systemd::with_writable(&unit, folder);
        }
        fs::write(&to.service, unit).map_err(PlanError::file(&to.service))?;
        create(&to.config, &document.to_string())
    }

    /// Returns the server's public address.
    #[must_use]
    pub fn public_url(&self) -> Option<String> {
        Some(self.text.parse::<DocumentMut>().ok()?.get("public_url")?.as_str()?.to_owned())
    }
}

/// Corrects the comment in the first line, which says how to start the server.
fn with_own_path(text: &str, config: &Path) -> String {
    const COMMAND: &str = "voting serve --config ";
    let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
    match first.split_once(COMMAND).filter(|_| first.starts_with('#')) {
        Some((before, _)) => format!("{before}{COMMAND}{}\n{rest}", config.display().to_string().replace(char::is_control, " ")),
        None => text.to_owned(),
    }
}

/// Replaces the place of the copy. Credentials that `found` does not name stay as they were, and `wait` is never turned off.
fn point_at(found: &CopySettings, document: &mut DocumentMut, files: &mut Vec<(Vec<String>, Vec<u8>)>) -> Result<(), PlanError> {
    let CopySettings { to, endpoint, region, access_key_id, secret_key_file, .. } = found;
    for (key, value) in [("to", Some(to)), ("endpoint", endpoint.as_ref()), ("region", region.as_ref())] {
        set(document, &[CopySettings::SECTION, key], value.map(Into::into));
    }
    if found.wait {
        set(document, &[CopySettings::SECTION, "wait"], Some(true.into()));
    }
    if let Some((id, file)) = access_key_id.as_ref().zip(secret_key_file.as_ref()) {
        set(document, &[CopySettings::SECTION, "access_key_id"], Some(id.into()));
        let keys = [CopySettings::SECTION, "secret_key_file"].map(str::to_owned).to_vec();
        files.retain(|(other, _)| *other != keys);
        files.push((keys, fs::read(file).map_err(PlanError::file(file))?));
    }
    Ok(())
}

fn parse(path: &Path, text: &str) -> Result<DocumentMut, ConfigError> {
    text.parse().map_err(|error: toml_edit::TomlError| ConfigError::Setting { path: path.to_owned(), reason: error.to_string() })
}

fn setting<'a>(document: &'a DocumentMut, section: &str, key: &str) -> Option<&'a str> {
    document.get(section)?.get(key)?.as_str()
}

/// Names the file of a setting: `mail.password` for `mail.password_file`.
fn file_name(keys: &[String]) -> String {
    let plain = |letter: char| if letter.is_ascii_alphanumeric() || "._-".contains(letter) { letter } else { '-' };
    keys.join(".").trim_end_matches(FILE_SUFFIX).chars().map(plain).collect()
}

/// Lists every value that is not a table, with its path of keys.
fn leaves(above: &[String], table: Map<String, Value>) -> Vec<(Vec<String>, ValueKind)> {
    let mut found = Vec::new();
    for (key, value) in table {
        let keys = [above, &[key]].concat();
        match value.kind {
            ValueKind::Table(inner) => found.extend(leaves(&keys, inner)),
            other => found.push((keys, other)),
        }
    }
    found
}

/// Converts a value. Returns `None` for a list of tables, which only the file can set.
fn to_toml(value: &ValueKind) -> Option<toml_edit::Value> {
    Some(match value {
        ValueKind::Nil | ValueKind::Table(_) => return None,
        ValueKind::Boolean(flag) => (*flag).into(),
        ValueKind::I64(number) => (*number).into(),
        ValueKind::Array(items) => items.iter().map(|item| to_toml(&item.kind)).collect::<Option<toml_edit::Array>>()?.into(),
        other => other.to_string().into(),
    })
}

/// Sets or removes a value, and keeps the comments around it.
fn set(document: &mut DocumentMut, keys: &[impl AsRef<str>], value: Option<toml_edit::Value>) {
    let Some((last, sections)) = keys.split_last() else { return };
    let mut table: &mut dyn TableLike = document.as_table_mut();
    for section in sections {
        let Some(inner) = table.entry(section.as_ref()).or_insert(toml_edit::table()).as_table_like_mut() else { return };
        table = inner;
    }
    match (table.get_mut(last.as_ref()).and_then(Item::as_value_mut), value) {
        (Some(old), Some(mut new)) => {
            *new.decor_mut() = old.decor().clone();
            *old = new;
        }
        (None, Some(new)) => drop(table.insert(last.as_ref(), Item::Value(new))),
        (_, None) => drop(table.remove(last.as_ref())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::deploy::{NewServer, SignInSettings};

    #[test]
    fn settings_move_with_their_comments_overrides_and_files() {
        let [old, secrets, new] = [(); 3].map(|()| tempfile::tempdir().unwrap());
        let server = NewServer { organisation: "Chess Club".to_owned(), public_url: None, listen: ([127, 0, 0, 1], 80).into() };
        let config = server.write(old.path(), Path::new("voting")).unwrap().config;
        let elsewhere = secrets.path().join("provider");
        let more = format!(
            "to = 's3://club'\nwait = true\n[mail]\nserver = 'smtp'\nsender = 'a@b.c'\npassword_file = 'word'\n\
             [sign_in.providers.'../staff']\nname = 'S'\nissuer = 'i'\nclient_id = 'c'\nclient_secret_file = '{}'\n",
            elsewhere.display()
        );
        fs::write(&config, fs::read_to_string(&config).unwrap() + &more).unwrap();
        fs::write(old.path().join("word"), "mail secret").unwrap();
        fs::write(&elsewhere, "provider secret").unwrap();
        let overrides = Overrides::parse(["mail.per_minute=7", "trusted_proxies=10.0.0.1,10.0.0.2", "backup.keep=3"]).unwrap();
        let portable = PortableSettings::collect(&config, &overrides).unwrap();
        drop((old, secrets));

        let files = ServerFiles::within(new.path());
        portable.write(&files, Path::new("/usr/bin/voting"), &CopySettings::to("/tmp/downloaded")).unwrap();
        let settings = ServeSettings::load(&files.config, &Overrides::default()).unwrap();
        let (mail, backup) = (settings.mail.unwrap(), settings.backup.unwrap());
        assert_eq!((settings.organisation.as_str(), mail.per_minute, backup.keep), ("Chess Club", 7, 3));
        assert_eq!(settings.trusted_proxies, ["10.0.0.1", "10.0.0.2"]);
        assert_eq!((settings.data, backup.folder), (new.path().join("data"), new.path().join("backups")));
        assert_eq!(settings.copy.map(|copy| (copy.to, copy.wait)), Some(("s3://club".to_owned(), true)), "not the download");
        assert_eq!(fs::read_to_string(mail.password_file.unwrap()).unwrap(), "mail secret");
        let providers = SignInSettings::load(&files.config, &Overrides::default()).unwrap().providers;
        let secret = providers["../staff"].client_secret_file.clone().unwrap();
        assert_eq!((secret.parent().unwrap(), fs::read_to_string(&secret).unwrap().as_str()), (new.path(), "provider secret"));
        assert!(fs::read_to_string(&files.config).unwrap().contains("# Who holds the elections"));
        assert!(fs::read_to_string(&files.service).unwrap().contains("Voting server of Chess Club"));
    }
}
