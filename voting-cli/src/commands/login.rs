//! `voting login`: signs in and stores the session.

use std::io::{self, IsTerminal as _, Read as _};
use std::path::{Path, PathBuf};

use reqwest::Method;
use voting_gateway::api::{AccessCodeModel, Login, User};
use zeroize::Zeroizing;

use crate::client::{Auth, Client, Response};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::links::is_key;
use crate::session::{self, Session};
use crate::{address, state};

/// More than any gateway accepts. It guards against endless input.
const MAX_PASSWORD_BYTES: u64 = 4_096;

/// Sign in with e-mail and password, or with a voting link
///
/// Later commands use this server, unless --url or VOTING_URL names another.
///
/// The password comes from a hidden prompt, from --password-file, or from the first line of piped standard input. It is never
/// stored, and it cannot be an argument, because other users of the machine can read arguments.
///
/// A voting link from an e-mail signs you in for its election only, without an account.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting login --email alice@example.com
  voting login --email alice@example.com --url https://vote.example.com
  voting login --email alice@example.com --password-file ~/.alice
  pass show voting | voting login --email alice@example.com
  voting login --link 'https://vote.example.org/vote/0c1f…#7K2QM-…'
  voting login --link 7K2QM-9XT4C-0W3GE-1R7ZB --url https://vote.example.org")]
pub(crate) struct Args {
    /// Your e-mail address
    #[arg(long, required_unless_present = "link")]
    email: Option<String>,
    /// A voting link, or the access code from a letter
    #[arg(long, value_name = "LINK", conflicts_with_all = ["email", "password_file"])]
    link: Option<String>,
    /// Read the password from the first line of this file
    #[arg(long, value_name = "FILE")]
    password_file: Option<PathBuf>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    if let Some(link) = &args.link {
        return sign_in_with_link(&Link::parse(link)?, context).await;
    }
    let client = context.client()?;
    if !is_secure(&client) {
        context.out.warn(format!("{} is not encrypted: others on the way can read the password", client.address()));
    }
    let email = args.email.as_deref().unwrap_or_default().trim();
    let password = password(email, args.password_file.as_deref(), context)?;
    let body = Login { email: email.to_owned(), password: password.to_string(), client: Some("cli".to_owned()) };
    let response = client.send_json(Method::POST, "/auth/login", &body, Auth::None).await?;
    let user = store_session(&client, &response).await?;
    context.out.result(&user, || format!("signed in at {} as {} ({})", client.address(), user.email, user.roles.join(", ")))
}

/// Stores the session from a login response.
async fn store_session(client: &Client, response: &Response) -> Result<User> {
    let session = Session::new(response.json().map_err(|error| client.explain(error))?)?;
    let user = session.user.clone();
    let _lock = session::lock(client.dir()).await?;
    client.set_session(Some(session)).await?;
    address::remember(client.address())?;
    Ok(user)
}

/// Signs in with a voting link.
async fn sign_in_with_link(link: &Link, context: &Context) -> Result<()> {
    if is_key(&link.code) {
        let next = "vote with it, without signing in: voting vote 'LINK' --choice NAME";
        return Err(CliError::usage("this link has a voter's own key in it, which no server is told", next));
    }
    let client = match &link.server {
        Some(server) => Client::new(server, context.out)?,
        None => context.client()?,
    };
    let body = AccessCodeModel { code: link.code.clone(), election_id: link.election.clone() };
    let response = client.send_json(Method::POST, "/auth/link", &body, Auth::None).await?;
    let user = store_session(&client, &response).await?;
    let election = user.election_id.clone().unwrap_or_default();
    context.out.result(&user, || {
        let voter = if user.name.is_empty() { "a voter".to_owned() } else { user.name.clone() };
        format!("signed in at {} as {voter}, for one election; to vote: voting vote {election} --choice NAME", client.address())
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
        let text = text.trim();
        if !text.contains("://") {
            return Ok(Self { server: None, election: None, code: text.to_owned() });
        }
        let wrong = || CliError::usage("this is no voting link", "give it in quotes, with what stands behind the #");
        let url: reqwest::Url = text.parse().map_err(|_| wrong())?;
        let code = url.fragment().filter(|code| !code.is_empty()).ok_or_else(wrong)?.to_owned();
        let (path, election) = url.path().rsplit_once("/vote/").ok_or_else(wrong)?;
        let server = url.origin().ascii_serialization() + path;
        Ok(Self { server: Some(server), election: Some(election.trim_end_matches('/').to_owned()), code })
    }
}

fn is_secure(client: &Client) -> bool {
    let host = client.url().host_str().unwrap_or_default().trim_matches(['[', ']']);
    let loopback = host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback());
    client.url().scheme() == "https" || loopback
}

fn password(email: &str, file: Option<&Path>, context: &Context) -> Result<Zeroizing<String>> {
    let password = if let Some(path) = file {
        first_line(std::fs::File::open(path).map_err(|error| state::io_error("read", path, &error))?, path)?
    } else if io::stdin().is_terminal() {
        rpassword::prompt_password(format!("Password of {email} at {}: ", context.url)).map(Zeroizing::new).map_err(|error| {
            CliError::failure(format!("the password cannot be read: {error}"), "give it in a file with --password-file")
        })?
    } else {
        first_line(io::stdin(), Path::new("standard input"))?
    };
    if password.is_empty() {
        return Err(CliError::usage(
            "the password is empty",
            "type it when asked, or give it with --password-file or on standard input",
        ));
    }
    Ok(password)
}

fn first_line(input: impl io::Read, path: &Path) -> Result<Zeroizing<String>> {
    let mut text = Zeroizing::new(String::new());
    input.take(MAX_PASSWORD_BYTES).read_to_string(&mut text).map_err(|error| state::io_error("read", path, &error))?;
    Ok(Zeroizing::new(text.lines().next().unwrap_or_default().to_owned()))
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
        assert_eq!(link(" 7k2qm 9xt4c "), Ok(Link { server: None, election: None, code: "7k2qm 9xt4c".into() }));
        for cut_off in ["https://vote.example.org/vote/0c1f", "https://vote.example.org/app#7K2QM"] {
            assert!(link(cut_off).is_err(), "{cut_off}");
        }
    }

    #[test]
    fn a_password_is_the_first_line_without_its_end() {
        let read = |text: &str| first_line(text.as_bytes(), Path::new("x")).unwrap().to_string();
        assert_eq!(read("s3 cret\n"), "s3 cret");
        assert_eq!(read("s3cret\r\nmore"), "s3cret");
        assert_eq!(read(" s\u{e9}cret "), " s\u{e9}cret ", "spaces may belong to it");
        assert_eq!(read(""), "");
    }
}
