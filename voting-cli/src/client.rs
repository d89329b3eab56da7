//! The library's client, set up for the command line: with the state directory as its wallet, and its notices on stderr.

use std::ops::Deref;

use futures_util::future::BoxFuture;
use voting_client::api::User;
use voting_client::error::CastError;
pub(crate) use voting_client::transport::parse_url;
use voting_client::{Error, Notice};
use voting_core::ElectionId;

use crate::exit::{CliError, Exit, Result};
use crate::output::Output;
use crate::{program_token, state};

/// Asks the user to confirm the client's session.
pub(crate) type Confirmer = fn(Client, Output) -> BoxFuture<'static, Result<()>>;

/// A client for one server. Its own methods return errors with advice; `?` adds that to those of the library's.
#[derive(Clone)]
pub(crate) struct Client {
    inner: voting_client::Client,
    /// Whether it authenticates with `VOTING_TOKEN`.
    is_program: bool,
}

impl Deref for Client {
    type Target = voting_client::Client;

    fn deref(&self) -> &Self::Target {
        &self.inner
    }
}

impl Client {
    /// Creates a client that uses the stored session. Does not connect yet.
    pub(crate) fn new(url: &str, out: Output) -> Result<Self> {
        let inner = connect(url, out)?.with_wallet(state::wallet()?);
        inner.session()?; // report a damaged one before anything is done
        Ok(Self { inner, is_program: false })
    }

    /// Warns if an election or a vote cannot have today's counting rules. A program token may run what it may not read.
    pub(crate) async fn warn_of_counting_rules(&self, id: ElectionId, out: &Output) {
        if let Ok(Some(warning)) = self.inner.counting_warning(id).await {
            out.warn(&warning.message);
        }
    }

    /// Creates a client that authenticates with `token` and stores nothing.
    pub(crate) fn with_token(url: &str, token: String, out: Output) -> Result<Self> {
        Ok(Self { inner: connect(url, out)?.with_token(token), is_program: false })
    }

    /// Creates a client that authenticates with a program token, and leaves the stored session alone.
    pub(crate) fn for_program(url: &str, token: String, out: Output) -> Result<Self> {
        let inner = connect(url, out)?.with_wallet(state::wallet()?).with_token(token);
        program_token::note_use(inner.address());
        Ok(Self { inner, is_program: true })
    }

    /// Lets the client read the members-only election that `pass` is for.
    pub(crate) fn with_pass(self, pass: &str) -> Self {
        Self { inner: self.inner.with_pass(pass), ..self }
    }

    /// Authenticates as the voter whose link this is.
    pub(crate) async fn for_voter(&self, link: &str) -> Result<Self> {
        Ok(Self { inner: self.inner.with_link(link).await?.client().clone(), is_program: false })
    }

    /// Lets the client ask for a confirmation when a request needs one.
    pub(crate) fn with_confirmer(self, confirmer: Confirmer, out: Output) -> Self {
        let inner = self.inner.on_confirmation(move |inner| async move {
            confirmer(Self { inner, is_program: false }, out).await.map_err(|error| Error::Callback(Box::new(error)))
        });
        Self { inner, ..self }
    }

    /// Fails early if there is neither a session nor a token.
    pub(crate) async fn signed_in(&self) -> Result<()> {
        if self.has_token() { Ok(()) } else { self.user().map(drop) }
    }

    /// Returns the person who is signed in, for commands that no program may run.
    pub(crate) fn user(&self) -> Result<User> {
        if self.is_program {
            let next = "unset VOTING_TOKEN, and sign in with `voting login`";
            return Err(CliError::new(Exit::Refused, "no program token may do this", next).with_code("scope_required"));
        }
        Ok(self.require_session()?.user)
    }
}

fn connect(url: &str, out: Output) -> Result<voting_client::Client> {
    Ok(voting_client::Client::new(url)?.on_notice(move |notice| show(notice, out)))
}

fn show(notice: Notice<'_>, out: Output) {
    match notice {
        Notice::Request { method, path } => out.detail(format!("{method} {path}")),
        Notice::Busy(wait) => out.detail(format!("the server is busy; retrying in {} s", wait.as_secs_f32())),
        Notice::Progress { done, of } => out.server_progress(done, of),
        Notice::Outage => out.note("the server is not responding; still trying …"),
        Notice::FirstContact { server, genesis } => {
            let digest = voting_core::Canonical::digest(genesis);
            out.note(format!("first contact with {server}: network `{}`, genesis {digest}", genesis.network));
        }
        Notice::KeyCertified(key) => out.detail(format!("key certified for pseudonym {}, weight {}", key.pseudonym, key.weight)),
        Notice::Resending(reason) => out.note(format!("not recorded yet ({reason}); sending the same bytes again")),
        Notice::Pending => out.instruct(format!("{}; still waiting", CastError::Pending)),
        Notice::BallotLost { missing, place } => out.warn(format!("{missing}. Its receipt is kept in {}", place.display())),
        _ => {}
    }
}
