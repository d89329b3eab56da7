//! `voting organisation`: the name, logo, colour and contact that members see.

use std::path::PathBuf;

use clap::Subcommand;
use voting_client::Client;
use voting_client::api::{OrganisationAppearance, OrganisationProfile};

use crate::context::Context;
use crate::exit::Result;
use crate::files;
use crate::output::fields;

/// Show or set the organisation's name, logo, colour and contact.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Show(ShowArgs),
    Set(Box<SetArgs>),
}

/// Show what pages, mails, letters and minutes say about the organisation.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting organisation show")]
struct ShowArgs {}

/// Change the organisation's details (administrators).
///
/// Details that you leave out stay as they are, and an empty value removes one. All of them are public.
#[derive(Debug, clap::Args)]
#[group(required = true, multiple = true)]
#[command(after_long_help = "\
Examples:
  voting organisation set --name 'Thornbury Rowing Club' --colour '#7a1f3d' --logo logo.png
  voting organisation set --contact 'Jo Baker, Secretary' --email secretary@example.org
  voting organisation set --phone '' --no-logo")]
struct SetArgs {
    /// The organisation's name
    #[arg(long)]
    name: Option<String>,
    /// Its colour; pages make it darker or lighter where text needs more contrast
    #[arg(long, alias = "color", value_name = "#RRGGBB")]
    colour: Option<String>,
    /// Its logo: a PNG, JPEG or WebP picture. A white one on a transparent background gets a dark one
    #[arg(long, value_name = "FILE")]
    logo: Option<PathBuf>,
    /// Remove the logo
    #[arg(long, conflicts_with = "logo")]
    no_logo: bool,
    /// Who answers members' questions
    #[arg(long, value_name = "NAME")]
    contact: Option<String>,
    /// That person's email address
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// That person's phone number
    #[arg(long, value_name = "NUMBER")]
    phone: Option<String>,
    /// A line of the postal address; repeat it for each line
    #[arg(long, value_name = "LINE")]
    address: Vec<String>,
    /// The organisation's country, as a two-letter code such as GB
    #[arg(long, value_name = "CODE")]
    country: Option<String>,
    /// The web address of its privacy notice
    #[arg(long, value_name = "URL")]
    privacy_url: Option<String>,
    /// The web address of its imprint
    #[arg(long, value_name = "URL")]
    imprint_url: Option<String>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    if let Command::Set(changes) = args.command {
        set(*changes, &client).await?;
    }
    let appearance = client.organisation().await?;
    context.out.result(&appearance, || describe(&appearance))
}

async fn set(changes: SetArgs, client: &Client) -> Result<()> {
    // Read first, so that a mistyped path changes nothing.
    let logo = changes.logo.as_deref().map(files::read).transpose()?;
    let old = client.organisation().await?.profile;
    let profile = OrganisationProfile {
        name: changes.name.unwrap_or(old.name),
        colour: changes.colour.unwrap_or(old.colour),
        contact: changes.contact.unwrap_or(old.contact),
        email: changes.email.unwrap_or(old.email),
        phone: changes.phone.unwrap_or(old.phone),
        address: if changes.address.is_empty() { old.address } else { changes.address.join("\n") },
        country: changes.country.unwrap_or(old.country),
        privacy_url: changes.privacy_url.unwrap_or(old.privacy_url),
        imprint_url: changes.imprint_url.unwrap_or(old.imprint_url),
    };
    client.set_organisation(&profile).await?;
    if let Some(picture) = logo {
        client.set_logo(picture).await?;
    } else if changes.no_logo {
        client.remove_logo().await?;
    }
    Ok(())
}

fn describe(OrganisationAppearance { profile, logo, .. }: &OrganisationAppearance) -> String {
    let mut rows = vec![
        ("name", profile.name.clone()),
        ("colour", profile.colour.clone()),
        ("logo", logo.as_ref().map(|logo| format!("{} by {} pixels", logo.width, logo.height)).unwrap_or_default()),
        ("contact", profile.contact.clone()),
        ("email", profile.email.clone()),
        ("phone", profile.phone.clone()),
        ("address", profile.address.replace('\n', ", ")),
        ("country", profile.country.clone()),
        ("privacy notice", profile.privacy_url.clone()),
        ("imprint", profile.imprint_url.clone()),
    ];
    rows.retain(|(_, value)| !value.is_empty());
    if rows.is_empty() {
        return "Nothing is set yet. Start with `voting organisation set --name NAME`.".to_owned();
    }
    fields(&rows)
}
