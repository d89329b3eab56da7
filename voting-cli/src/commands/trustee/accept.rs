//! `voting trustee accept`: accepts an invitation to be a trustee.

use std::path::PathBuf;

use reqwest::Method;
use serde_json::json;
use voting_cluster::deploy::read_key;
use voting_core::ElectionId;
use voting_gateway::api::{TrusteeAnswer, TrusteeInvitation};

use crate::client::{Auth, Client};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::keys::key_file_error;

/// Accept an invitation link by sending your public key.
///
/// The secret key stays in its file. A link accepts only one key, but you can send that key again.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting trustee keygen trustee.key
  voting trustee accept 'https://vote.example.org/app/trustee/0c1f…#x3Jb…' --key trustee.key")]
pub(super) struct Args {
    /// The link, in single quotes
    link: String,
    /// Your key, as `voting trustee keygen` writes it
    #[arg(long, value_name = "FILE")]
    key: PathBuf,
}

/// The parts of an invitation link.
#[derive(Debug)]
struct Link<'a> {
    server: &'a str,
    election: ElectionId,
    code: &'a str,
}

impl<'a> Link<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (server, rest) = text.trim().rsplit_once("/app/trustee/")?;
        let (election, code) = rest.split_once('#')?;
        Some(Self { server, election: election.parse().ok()?, code }).filter(|_| !code.is_empty())
    }
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let link = Link::parse(&args.link).ok_or_else(|| {
        CliError::usage("this is no link for a trustee", "copy the whole link, in single quotes: 'https://…/app/trustee/…#…'")
    })?;
    let public = read_key(&args.key).map_err(key_file_error)?.public();
    let client = Client::new(link.server, context.out)?;
    let body = TrusteeAnswer { code: link.code.to_owned(), key: public.to_string() };
    let response = client.send_json(Method::PUT, &format!("/elections/{}/trustees/key", link.election), &body, Auth::None).await?;
    let TrusteeInvitation { name, title, trustees, threshold, .. } = response.json().map_err(|error| client.explain(error))?;
    let summary = json!({
        "election": link.election, "title": title, "name": name, "trustees": trustees, "threshold": threshold,
        "public_key": public, "fingerprint": public.fingerprint(),
    });
    context.out.result(&summary, || {
        format!(
            "{name} is a trustee of `{title}`, with {}: {threshold} of {} decrypt.\n\
             Your fingerprint, for the others: {}\n\
             Once the election is published: voting trustee ceremony {} --key {}\n",
            trustees.join(", "),
            trustees.len(),
            public.fingerprint(),
            link.election,
            args.key.display()
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_names_server_election_and_code() {
        let id = "0c1f0c1f0c1f0c1f0c1f0c1f0c1f0c1f";
        for server in ["https://vote.example.org", "https://example.org/voting"] {
            let text = format!(" {server}/app/trustee/{id}#x3Jb ");
            let read = Link::parse(&text).map(|link| (link.server, link.election.to_string(), link.code));
            assert_eq!(read, Some((server, id.to_owned(), "x3Jb")));
        }
        for wrong in ["", "https://a.b/vote/1#2", &format!("https://a.b/app/trustee/{id}"), "https://a.b/app/trustee/1#2"] {
            assert!(Link::parse(wrong).is_none(), "{wrong}");
        }
    }
}
