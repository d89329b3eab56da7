//! The copy that `recover` and `drill` read, and the server that may still be writing it.

use std::path::{Path, PathBuf};
use std::time::Duration;

use voting_client::api::full::Network;
use voting_cluster::deploy::CopySettings;
use voting_core::Timestamp;
use voting_gateway::backup::copy::{Download, RecoveryKey, open_place};

use crate::context::Context;
use crate::copy::{KeySource, explain};
use crate::exit::{CliError, Result};
use crate::state;

const HELP: &str = "see `voting backup recover --help`";
/// A lost server usually gives no answer at all.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);

/// Options that name a copy.
#[derive(Debug, clap::Args)]
pub(super) struct PlaceArgs {
    /// The place of the copy: a folder, or s3://BUCKET/PATH
    #[arg(value_name = "COPY")]
    from: String,
    #[command(flatten)]
    key: KeySource,
    /// The URL of the bucket's provider [default: Amazon's]
    #[arg(long, value_name = "URL")]
    endpoint: Option<String>,
    /// The bucket's region [default: us-east-1]
    #[arg(long, value_name = "REGION")]
    region: Option<String>,
    /// The id of the bucket's access key
    #[arg(long, value_name = "ID", requires = "secret_key_file")]
    access_key_id: Option<String>,
    /// A file that contains only the bucket's secret key
    #[arg(long, value_name = "FILE", requires = "access_key_id")]
    secret_key_file: Option<PathBuf>,
}

/// A copy, and the key that opens it.
pub(super) struct Found {
    pub(super) place: CopySettings,
    key: RecoveryKey,
}

impl PlaceArgs {
    /// Checks the options, and asks for the key.
    pub(super) fn read(&self) -> Result<Found> {
        let mut place = CopySettings::to(&self.from);
        (place.endpoint, place.region) = (self.endpoint.clone(), self.region.clone());
        (place.access_key_id, place.secret_key_file) = (self.access_key_id.clone(), self.secret_key_file.clone());
        place.check_as("the copy").map_err(|reason| CliError::usage(reason, HELP))?;
        if place.bucket().is_none() {
            let folder = std::path::absolute(&self.from).map_err(|error| state::io_error("read", self.from.as_ref(), &error))?;
            place.to = folder.display().to_string();
        }
        let key = self.key.read()?;
        open_place(&place, &key).map_err(|error| CliError::usage(error, HELP))?;
        Ok(Found { place, key })
    }
}

impl Found {
    pub(super) async fn fetch(&self, scratch: &Path, as_of: Option<Timestamp>, context: &Context) -> Result<Download> {
        let place = open_place(&self.place, &self.key).map_err(|error| CliError::usage(error, HELP))?;
        context.out.note(format!("fetching the copy from {} …", self.place.to));
        Download::fetch_as_of(place, &self.key, scratch, as_of.unwrap_or(Timestamp::MAX)).await.map_err(explain)
    }
}

/// A server that answers at the public address of the copied one, under the same keys.
pub(super) struct Running {
    pub(super) url: String,
    pub(super) height: u64,
}

pub(super) async fn running_server(download: &Download) -> Option<Running> {
    let url = download.settings()?.public_url()?;
    let client = voting_client::Client::new(&url).ok()?;
    let asking = client.request(reqwest::Method::GET, "/network").auth(voting_client::Auth::None);
    let network: Network = tokio::time::timeout(ANSWER_TIMEOUT, asking.send_once()).await.ok()?.ok()?.json().ok()?;
    (network.genesis == download.summary().store.genesis.to_string()).then_some(Running { url, height: network.height })
}
