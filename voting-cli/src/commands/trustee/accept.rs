//! `voting trustee accept`: accepts an invitation to be a trustee.

use std::path::PathBuf;

use serde_json::json;
use voting_client::api::TrusteeInvitation;
use voting_client::trustee::Invitation;
use voting_cluster::deploy::{generate_key, read_key, write_key};
use voting_core::election::{Secrecy, Trustee, Trustees};

use crate::client::Client;
use crate::context::Context;
use crate::election::WEAK_THRESHOLD;
use crate::exit::Result;
use crate::keys::key_file_error;

/// Accept an invitation link by sending your public key.
///
/// The command makes a new key for this election, in the file trustee-ELECTION.key in the current folder. Delete that file once
/// the election is erased. The secret key stays in its file. A link accepts only one key, but you can send that key again.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting trustee accept 'https://vote.example.org/app/trustee/0c1f…#x3Jb…'
  voting trustee accept 'https://vote.example.org/app/trustee/0c1f…#x3Jb…' --key trustee.key")]
pub(super) struct Args {
    /// The link, in single quotes
    link: String,
    /// Use this key instead of a new one. If it serves several elections, you can delete it only when all of them are erased
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let link: Invitation = args.link.parse()?;
    let file = args.key.clone().unwrap_or_else(|| format!("trustee-{}.key", link.election).into());
    // The file exists before its key is sent, and a second attempt sends the same key.
    if args.key.is_none() && !file.exists() {
        write_key(&file, &generate_key().map_err(key_file_error)?).map_err(key_file_error)?;
        context.out.note(format!("your new key is in {}: copy it to a safe place, because nobody can replace it", file.display()));
    }
    let public = read_key(&file).map_err(key_file_error)?.public();
    let client = Client::new(&link.server, context.out)?;
    let TrusteeInvitation { name, title, trustees, threshold, .. } = client.accept_invitation(&link, public).await?;
    // Only the names and the threshold matter here, so one key stands in for all.
    let named = trustees.iter().map(|name| Trustee { name: name.clone(), key: public }).collect();
    if Secrecy::Sealed(Trustees::of(named, Some(threshold), None)).has_weak_threshold() {
        context.out.warn(WEAK_THRESHOLD);
    }
    let summary = json!({
        "election": link.election, "title": title, "name": name, "trustees": trustees, "threshold": threshold,
        "public_key": public, "fingerprint": public.fingerprint(), "file": file,
    });
    context.out.result(&summary, || {
        format!(
            "{name} is a trustee of `{title}`. Trustees: {}. It takes {threshold} of {} to decrypt.\n\
             Your fingerprint, for the others: {}\n\
             Once the key ceremony has begun: voting trustee ceremony {} --key {}\n",
            trustees.join(", "),
            trustees.len(),
            public.fingerprint(),
            link.election,
            file.display()
        )
    })
}
