//! `voting mail trustees`: sets the trustees' addresses, and shows what has been mailed to them.

use voting_gateway::api::{MailedTrustee, TrusteeContact, TrusteeMails, TrusteeTurn};

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::output::fields;

#[derive(Debug, clap::Args)]
pub(super) struct Args {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// A trustee's address; `NAME=` removes it; may be given several times
    #[arg(long, value_name = "NAME=ADDRESS", value_parser = parse_address)]
    address: Vec<(String, String)>,
    /// The language of the mails to these addresses, such as fr [default: unchanged, at first the server's]
    #[arg(long, requires = "address")]
    language: Option<String>,
    /// Mail this trustee about their current turn now, even if that was done before; may be given several times
    #[arg(long, value_name = "NAME")]
    again: Vec<String>,
}

fn parse_address(typed: &str) -> std::result::Result<(String, String), &'static str> {
    let (name, address) = typed.rsplit_once('=').ok_or("write it as \"Ann Lee=ann@example.org\"")?;
    Ok((name.to_owned(), address.to_owned()))
}

pub(super) async fn run(args: &Args, client: &Client, context: &Context) -> Result<()> {
    let election = managed(client, &args.election).await?;
    let addresses = args.address.iter().cloned();
    let addresses =
        addresses.map(|(name, email)| TrusteeContact { name, email: Some(email), language: args.language.clone(), again: None });
    let again = args.again.iter().cloned().map(|name| TrusteeContact { name, again: Some(true), ..TrusteeContact::default() });
    let changes: Vec<_> = addresses.chain(again).collect();
    let mails = if changes.is_empty() { election.trustee_mail().await? } else { election.set_trustee_mail(changes).await? };
    context.out.result(&mails, || describe(&mails))
}

fn describe(mails: &TrusteeMails) -> String {
    if mails.trustees.is_empty() {
        return "This election has no trustees to mail.\n".to_owned();
    }
    let mut parts: Vec<_> = mails.trustees.iter().map(describe_trustee).collect();
    if !mails.can_send {
        parts.push("No mail server is set up. Send each trustee their link yourself when it is their turn.\n".to_owned());
    }
    parts.join("\n")
}

fn describe_trustee(trustee: &MailedTrustee) -> String {
    let address = match (trustee.email.as_deref(), trustee.inherited) {
        (Some(email), false) => email.to_owned(),
        (Some(email), true) => format!("{email}, from the election whose key this one shares"),
        (None, true) => "from the election whose key this one shares".to_owned(),
        (None, false) => "none".to_owned(),
    };
    let turn = trustee.turn.map(|turn| match turn {
        TrusteeTurn::Key => "create their key",
        TrusteeTurn::Ceremony => "take a step in the key ceremony",
        TrusteeTurn::Mix => "mix the ballots",
        TrusteeTurn::Decrypt => "decrypt",
    });
    let rows = [
        ("trustee", Some(trustee.name.as_str())),
        ("address", Some(address.as_str())),
        ("needs to", turn),
        ("last mailed", trustee.mailed_at.as_deref()),
        ("failed", trustee.failure.as_deref()),
        ("next mail", trustee.next_at.as_deref()),
        ("link", Some(trustee.link.as_str())),
    ];
    fields(&rows.into_iter().filter_map(|(label, value)| Some((label, value?.to_owned()))).collect::<Vec<_>>())
}
