//! The context that every command runs in.

use crate::client::{Client, parse_url};
use crate::exit::Result;
use crate::output::Output;
use crate::state::{self, ServerDir};

/// The global options, resolved for a command.
#[derive(Debug, Clone)]
pub(crate) struct Context {
    /// Address of the gateway, as given.
    pub(crate) url: String,
    /// Prints results and messages.
    pub(crate) out: Output,
}

impl Context {
    /// Creates a client for the gateway. Does not connect yet.
    pub(crate) fn client(&self) -> Result<Client> {
        Client::new(&self.url, self.out)
    }

    /// Returns the gateway's directory in the state directory.
    pub(crate) fn server_dir(&self) -> Result<ServerDir> {
        Ok(ServerDir::of(&state::root()?, &parse_url(&self.url)?))
    }
}
