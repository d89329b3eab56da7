//! Commands that run on the server itself, with its configuration in place of an account.

use std::path::{Path, PathBuf};

use voting_cluster::deploy::{Overrides, ServeSettings};
use voting_gateway::{LocalOffice, LocalOfficeError, WebSettings};

use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::output::Output;
use crate::server::invalid_config;

/// Options for running on the server, as the office.
#[derive(Debug, clap::Args)]
pub(crate) struct OfficeArgs {
    /// On the server itself: the configuration of `voting serve` or of a gateway; no account is needed then
    #[arg(long, value_name = "FILE", global = true)]
    config: Option<PathBuf>,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE", global = true, requires = "config")]
    set: Vec<String>,
}

impl OfficeArgs {
    /// Runs a command as the office if a configuration is given, and otherwise as whoever is signed in.
    pub(crate) async fn run<F: Future<Output = Result<()>>>(
        &self,
        context: &Context,
        command: impl FnOnce(Client) -> F,
    ) -> Result<()> {
        let Some(config) = &self.config else {
            let client = context.client()?;
            client.signed_in().await?;
            return command(client).await;
        };
        let office = Office::load(config, &self.set)?;
        command(office.client(context.out)?).await.map_err(|error| office.explain(error))
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct ServerArgs {
    /// The settings of the server
    #[arg(long, value_name = "FILE")]
    pub(crate) config: PathBuf,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE")]
    set: Vec<String>,
}

impl ServerArgs {
    pub(crate) fn load(&self) -> Result<(ServeSettings, Overrides)> {
        let overrides = Overrides::parse(&self.set).map_err(invalid_config)?;
        Ok((ServeSettings::load(&self.config, &overrides).map_err(invalid_config)?, overrides))
    }
}

/// The gateway on this machine.
pub(crate) struct Office {
    local: LocalOffice,
    /// The command line that starts it, for error messages.
    start: String,
}

/// Reads the configuration of a gateway or of a server.
pub(crate) fn settings(config: &Path, set: &[String]) -> Result<WebSettings> {
    WebSettings::load(config, &Overrides::parse(set).map_err(invalid_config)?).map_err(invalid_config)
}

impl Office {
    pub(crate) fn load(config: &Path, set: &[String]) -> Result<Self> {
        let settings = settings(config, set)?;
        let command = if matches!(settings, WebSettings::Gateway(_)) { "gateway" } else { "serve" };
        let start = format!("voting {command} --config {}", config.display());
        let local = LocalOffice::load(&settings).map_err(|error| match error {
            LocalOfficeError::Config(_) => invalid_config(error),
            LocalOfficeError::NeverRun => CliError::new(Exit::Unreachable, error, format!("start it: {start}")),
            _ => CliError::failure(error, "run this as the user that the gateway runs as, for example with sudo -u voting"),
        })?;
        Ok(Self { local, start })
    }

    /// Returns a client that authenticates as the office.
    pub(crate) fn client(&self, out: Output) -> Result<Client> {
        Client::with_token(&format!("http://{}", self.local.address()), self.local.token(), out)
    }

    /// Adds the start command to an error about an unreachable gateway.
    pub(crate) fn explain(&self, error: CliError) -> CliError {
        match error.exit {
            Exit::Unreachable => CliError {
                what: format!("the gateway is not running: nothing answers at {}", self.local.address()),
                next: format!("start it, then run this command again: {}", self.start),
                ..error
            },
            _ => error,
        }
    }
}
