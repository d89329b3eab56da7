//! Checks a place that an administrator has entered, and tries it out.

use std::net::IpAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use url::Url;
use voting_api::codes::Code;
use voting_api::{CopyPlace, NewCopySetup};
use voting_gateway_base::problem::Problem;
use voting_gateway_settings::CopySettings;

use crate::copy::{Place, RecoveryKey, open_place_with};

/// Longer than any path, URL or key in use, and short enough for a line of the audit log.
const MAX_FIELD_BYTES: usize = 512;
/// Shorter than a proxy's patience with the request.
const TRIAL_TIMEOUT: Duration = Duration::from_secs(20);
/// No piece has such a name, so a copier ignores it.
const TRIAL_NAME: &str = "trial";
const TRIAL_BYTES: &[u8] = b"The voting server has tried this place for its copy.";

pub(super) fn invalid(reason: impl ToString) -> Problem {
    Problem::new(Code::InvalidCopySetup, reason.to_string())
}

pub(super) fn settings_of(place: &CopyPlace) -> CopySettings {
    let mut settings = CopySettings::to(&place.to);
    (settings.endpoint, settings.region) = (place.endpoint.clone(), place.region.clone());
    settings.access_key_id.clone_from(&place.access_key_id);
    settings
}

/// Fills in the stored secret key, if none is given and it would go to the same place as before.
pub(super) fn keep_secret_of(stored: &NewCopySetup, setup: &mut NewCopySetup) {
    if setup.secret_key.as_deref().is_none_or(str::is_empty) && tidied(setup.place.clone()) == stored.place {
        setup.secret_key.clone_from(&stored.secret_key);
    }
}

fn tidy(text: Option<String>) -> Option<String> {
    text.map(|text| text.trim().to_owned()).filter(|text| !text.is_empty())
}

fn tidied(CopyPlace { to, endpoint, region, access_key_id }: CopyPlace) -> CopyPlace {
    CopyPlace { to: to.trim().to_owned(), endpoint: tidy(endpoint), region: tidy(region), access_key_id: tidy(access_key_id) }
}

/// Returns the set-up without stray blanks, if it is fit for the server with the data folder `data`.
pub(super) fn checked(NewCopySetup { place, secret_key }: NewCopySetup, data: &Path) -> Result<NewCopySetup, Problem> {
    let (place, secret_key) = (tidied(place), tidy(secret_key));
    let optional = [&place.endpoint, &place.region, &place.access_key_id, &secret_key];
    if optional.into_iter().flatten().chain([&place.to]).any(|text| text.len() > MAX_FIELD_BYTES || text.contains(char::is_control))
    {
        return Err(invalid(format!("each entry must be one line of at most {MAX_FIELD_BYTES} bytes")));
    }
    let settings = settings_of(&place);
    settings.check_as("the place").map_err(invalid)?;
    if settings.bucket().is_none() {
        check_folder(Path::new(&place.to), data)?;
        return Ok(NewCopySetup { place: CopyPlace { to: place.to, ..CopyPlace::default() }, secret_key: None });
    }
    // Otherwise the keys in the server's environment would be used, at a provider that its operator has not chosen.
    if place.access_key_id.is_none() || secret_key.is_none() {
        return Err(invalid("a bucket needs the id of its access key, and the secret key"));
    }
    if place.endpoint.as_deref().is_some_and(|endpoint| !is_private_enough(endpoint)) {
        return Err(invalid("the provider's address must be a URL that begins with https://"));
    }
    Ok(NewCopySetup { place, secret_key })
}

fn check_folder(folder: &Path, data: &Path) -> Result<(), Problem> {
    if !folder.is_absolute() {
        return Err(invalid("enter the folder's whole path, such as /mnt/nas/voting"));
    }
    if folder.canonicalize().ok().zip(data.canonicalize().ok()).is_some_and(|(folder, data)| folder.starts_with(data)) {
        return Err(invalid("that folder is part of the server's own data; choose one on another disk or machine"));
    }
    Ok(())
}

/// Whether requests to a provider are encrypted, or stay on this machine.
fn is_private_enough(endpoint: &str) -> bool {
    let is_local =
        |host: &str| host == "localhost" || host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
    Url::parse(endpoint).is_ok_and(|url| url.scheme() == "https" || url.host_str().is_some_and(is_local))
}

pub(super) fn open(setup: &NewCopySetup, key: &RecoveryKey) -> Result<Arc<dyn Place>, Problem> {
    open_place_with(&settings_of(&setup.place), setup.secret_key.as_deref(), key).map_err(invalid)
}

/// Does everything that a copier will: write, read, list and delete.
pub(super) async fn try_out(place: &dyn Place) -> Result<(), Problem> {
    let trial = async {
        place.put(TRIAL_NAME, TRIAL_BYTES.to_vec()).await?;
        let (read, names) = (place.get(TRIAL_NAME, TRIAL_BYTES.len()).await?, place.list().await?);
        let is_kept = read.as_deref() == Some(TRIAL_BYTES) && names.iter().any(|name| name == TRIAL_NAME);
        place.delete(TRIAL_NAME).await.map(|()| is_kept)
    };
    match tokio::time::timeout(TRIAL_TIMEOUT, trial).await {
        Ok(Ok(true)) => Ok(()),
        Ok(Ok(false)) => Err(invalid(format!("{} did not give back what was written to it", place.name()))),
        Ok(Err(error)) => Err(invalid(error)),
        Err(_) => Err(invalid(format!("{} did not answer in time", place.name()))),
    }
}

#[cfg(unix)]
pub(super) fn is_on_disk_of(place: &CopyPlace, data: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    let disk = |path: &Path| path.metadata().ok().map(|found| found.dev());
    settings_of(place).bucket().is_none() && disk(Path::new(&place.to)).is_some_and(|found| Some(found) == disk(data))
}

#[cfg(not(unix))]
pub(super) fn is_on_disk_of(_: &CopyPlace, _: &Path) -> bool {
    false
}
