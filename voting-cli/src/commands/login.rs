//! `voting login`: signs in and stores the session.

use std::io::{self, IsTerminal as _};
use std::path::PathBuf;

use voting_client::api::{FactorRequest, User};
use voting_client::error::LinkError;
use voting_client::sign_in::SignIn;

use crate::client::Client;
use crate::context::Context;
use crate::election::{is_meeting, vote_options};
use crate::exit::{CliError, Exit, Result};
use crate::output::Output;
use crate::session::account_name;
use crate::sign_in::browser::Browser;
use crate::sign_in::{approval, password, proof};
use crate::{address, program_token};

/// Sign in through the browser, with email and password, or with a voting link
///
/// Without --email or --link, this opens the browser, where passkeys and your organisation's account work too. It also shows a
/// page and a code, so that you can use the browser of another device.
///
/// Later commands use this server, unless --url or VOTING_URL names another.
///
/// The password comes from a hidden prompt, from --password-file, or from the first line of piped standard input. It is never
/// stored, and it cannot be an argument, because other users of the machine can read arguments.
///
/// A voting link from an email signs you in for its election only, without an account. The link for a new account, or for a
/// forgotten password, asks for a new password, or reads it from standard input, and then signs you in.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting login --url https://vote.example.com
  voting login --no-browser
  voting login --email alice@example.com
  voting login --email alice@example.com --code 123456
  voting login --email alice@example.com --password-file ~/.alice
  pass show voting | voting login --email alice@example.com
  voting login --link 'https://vote.example.org/vote/0c1f…#7K2QM-…'
  voting login --link 'https://vote.example.org/app/password#TVtG…'
  voting login --link 7K2QM-9XT4C-0W3GE-1R7ZB --url https://vote.example.org")]
pub(crate) struct Args {
    /// Your email address
    #[arg(long, conflicts_with = "in_browser")]
    email: Option<String>,
    /// A voting link, the access code from a letter, or a link for setting your password
    #[arg(long, value_name = "LINK", conflicts_with_all = ["email", "password_file", "code", "in_browser"])]
    link: Option<String>,
    /// Read the password from the first line of this file
    #[arg(long, value_name = "FILE", requires = "email", conflicts_with = "in_browser")]
    password_file: Option<PathBuf>,
    /// Your second factor: a code from your authenticator app, or a recovery code [default: ask if needed]
    #[arg(long, requires = "email", conflicts_with = "in_browser")]
    code: Option<String>,
    #[command(flatten)]
    browser: Browser,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let out = &context.out;
    program_token::warn_if_set(out);
    if let Some(link) = &args.link {
        return match link.trim().split_once("/app/password#") {
            Some((server, token)) => set_password(server, token, context).await,
            None => sign_in_with_link(&Link::parse(link)?, context).await,
        };
    }
    let client = Client::new(&context.url, *out)?;
    password::warn_if_unencrypted(&client, out);
    let user = match &args.email {
        Some(email) => sign_in_with_password(email.trim(), &args, &client, out).await?,
        None if args.browser.is_chosen() || out.can_ask() => approval::sign_in(&client, args.browser, out).await?,
        // A script must not wait for a person unless it says so.
        None => {
            let next = "give --email, --link, --browser or --no-browser; for scripts, see `voting tokens --help`";
            return Err(CliError::usage("without a terminal, you must choose a way of signing in", next));
        }
    };
    finish(&client, &user, out)
}

/// Remembers the server, and says who is signed in.
fn finish(client: &Client, user: &User, out: &Output) -> Result<()> {
    address::remember(client.address())?;
    out.result(user, || format!("signed in at {} as {} ({})", client.address(), account_name(user), user.roles.join(", ")))
}

/// Sets a password with the parts of a setup link, and signs in. The link of a gateway without a public URL has no `server`.
async fn set_password(server: &str, token: &str, context: &Context) -> Result<()> {
    let out = &context.out;
    let client = Client::new(if server.is_empty() { context.url.as_str() } else { server }, *out)?;
    password::warn_if_unencrypted(&client, out);
    out.note(format!("this link sets your password at {}", client.address()));
    let password = password::read_new(None)?;
    let user = client.set_password(token, &password).await.map_err(|error| match CliError::from(error) {
        error if error.has_code("second_factor_required") => {
            CliError { next: format!("sign in: voting login --url {} --email EMAIL", client.address()), ..error }
        }
        error => error,
    })?;
    finish(&client, &user, out)
}

async fn sign_in_with_password(email: &str, args: &Args, client: &Client, out: &Output) -> Result<User> {
    let password = password::read(&format!("Password of {email} at {}: ", client.address()), args.password_file.as_deref())?;
    match client.sign_in(email, &password).await? {
        SignIn::Done(user) => Ok(user),
        SignIn::NeedsFactor(request) => prove_factor(&request, args.code.as_deref(), client, out).await,
    }
}

async fn prove_factor(request: &FactorRequest, code: Option<&str>, client: &Client, out: &Output) -> Result<User> {
    let send = |proof| async move { Ok(client.prove_factor(request, proof).await?) };
    if let Some(code) = code {
        return send(proof::of_code(code)).await;
    }
    // Standard input may be a password manager's pipe. The prompt reads from the terminal itself.
    if !io::stderr().is_terminal() {
        let next = "add --code CODE, or use `voting login --browser`; for scripts, see `voting tokens --help`";
        return Err(CliError::new(Exit::Refused, "this account has a second factor", next).with_code("second_factor_required"));
    }
    match proof::ask_and_send(&request.methods, out, send).await? {
        Some(user) => Ok(user),
        None => approval::sign_in(client, Browser::default(), out).await,
    }
}

/// Signs in with a voting link.
async fn sign_in_with_link(link: &Link, context: &Context) -> Result<()> {
    let client = Client::new(link.server.as_ref().unwrap_or(&context.url), context.out)?;
    let user = client.sign_in_with_code(&link.code, link.election.as_deref()).await?;
    address::remember(client.address())?;
    let election = user.election_id.clone().unwrap_or_default();
    // The sign-in has worked, so a hint that cannot be fetched must not fail the command.
    let shown = match election.parse() {
        Ok(id) => client.election(id).await.ok(),
        Err(_) => None,
    };
    // A meeting has no questions of its own.
    let shown = shown.filter(|shown| !is_meeting(&shown.election));
    let how = shown.map_or("--choice NAME", |shown| vote_options(&shown.election));
    context.out.result(&user, || {
        let voter = if user.name.is_empty() { "a voter".to_owned() } else { user.name.clone() };
        format!("signed in at {} as {voter}, for one election; to vote: voting vote {election} {how}", client.address())
    })
}

/// The parts of a voting link.
#[derive(Debug, PartialEq, Eq)]
struct Link {
    server: Option<String>,
    election: Option<String>,
    code: String,
}

impl Link {
    /// Parses a link or a bare access code.
    fn parse(text: &str) -> Result<Self> {
        let text = voting_client::link::repair(text);
        if !text.contains("://") {
            return Ok(Self { server: None, election: None, code: text });
        }
        let wrong = || LinkError::NotForVoting;
        let url: reqwest::Url = text.parse().map_err(|_| wrong())?;
        let code = url.fragment().filter(|code| !code.is_empty()).ok_or_else(wrong)?.to_owned();
        let (path, election) = url.path().rsplit_once("/vote/").ok_or_else(wrong)?;
        let server = url.origin().ascii_serialization() + path;
        Ok(Self { server: Some(server), election: Some(election.to_owned()), code })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_read_whole_and_a_code_alone() {
        let link = |text: &str| Link::parse(text).map_err(|error| error.what);
        let whole =
            Link { server: Some("https://vote.example.org".into()), election: Some("0c1f".into()), code: "7K2QM-9XT4C".into() };
        assert_eq!(link("https://vote.example.org/vote/0c1f#7K2QM-9XT4C"), Ok(whole));
        let below = Link { server: Some("https://example.org/vote".into()), election: Some("0c1f".into()), code: "7K2QM".into() };
        assert_eq!(link("https://example.org/vote/vote/0c1f#7K2QM"), Ok(below));
        assert_eq!(link("<https://vote.example.org/vote/0c1f/%237K2QM>."), link("https://vote.example.org/vote/0c1f#7K2QM"));
        assert_eq!(link(" 7k2qm 9xt4c "), Ok(Link { server: None, election: None, code: "7k2qm 9xt4c".into() }));
        for cut_off in ["https://vote.example.org/vote/0c1f", "https://vote.example.org/app#7K2QM"] {
            assert!(link(cut_off).is_err(), "{cut_off}");
        }
    }
}
