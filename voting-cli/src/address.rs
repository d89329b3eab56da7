//! Chooses the server: the one given explicitly, else that of the last login, else localhost.

use crate::exit::Result;
use crate::state;

/// The default address of `voting dev`.
const LOCAL_URL: &str = "http://localhost:8000";
/// The file in the state directory that stores the address of the last login.
const FILE: &str = "server";

/// Returns the address to use. `given` comes from the command line or the environment.
pub(crate) fn choose(given: Option<String>) -> String {
    given.unwrap_or_else(default_address)
}

/// Makes `address` the default for later commands.
pub(crate) fn remember(address: &str) -> Result<()> {
    if last_login_address().as_deref() == Some(address) {
        return Ok(());
    }
    state::write(&state::root()?.join(FILE), format!("{address}\n").as_bytes())
}

/// Returns ` --url ADDRESS` for a suggested command line, or nothing if `address` is the default.
pub(crate) fn option(address: &str) -> String {
    if default_address() == address { String::new() } else { format!(" --url {address}") }
}

/// Returns the address that applies without `--url`.
fn default_address() -> String {
    std::env::var("VOTING_URL").ok().or_else(last_login_address).unwrap_or_else(|| LOCAL_URL.to_owned())
}

/// Ignores errors, because offline commands must work without a state directory. The other commands report the same error when
/// they load the session.
fn last_login_address() -> Option<String> {
    let bytes = state::read(&state::root().ok()?.join(FILE)).ok()??;
    let address = String::from_utf8(bytes).ok()?.trim().to_owned();
    (!address.is_empty()).then_some(address)
}
