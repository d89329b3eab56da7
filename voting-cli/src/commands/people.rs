//! `voting people`: manages accounts and roles.

use clap::Subcommand;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use voting_gateway::Role;
use voting_gateway::api::{NewPerson, Person, PersonChange, SetupLink};

use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::office::OfficeArgs;
use crate::output::{fields, table};
use crate::session::real_address;

/// Manage accounts and roles.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
    #[command(flatten)]
    place: OfficeArgs,
}

#[derive(Debug, Subcommand)]
enum Command {
    List(List),
    Add(Add),
    Change(Change),
    ResetFactors(ResetFactors),
    Remove(Remove),
}

/// List people, in order of name (administrators).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting people list
  voting people list --search example.org --output json | jq -r '.[].email'")]
struct List {
    /// List only people whose name or address contains this text
    #[arg(long, value_name = "TEXT", default_value = "")]
    search: String,
}

/// Add a person, and print or email a link for setting a password; it works once, within 24 hours (administrators).
///
/// If the gateway sends mail, it mails the link instead, unless you run the command on the server with --config. An existing
/// account gets a new link and keeps its other roles, so this also recovers lost access.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting people add secretary@example.org --role admin --config /srv/voting/voting.toml     the first administrator
  voting people add ada@example.org --name \"Ada Lovelace\" --role organiser")]
struct Add {
    /// Their email address
    email: String,
    /// Their name [default: the part of the address before the at sign]
    #[arg(long)]
    name: Option<String>,
    /// Their role; may be given several times
    #[arg(long, required = true, value_parser = roles())]
    role: Vec<Role>,
    /// Public address of the service, if its configuration has none
    #[arg(long, value_name = "URL")]
    public_url: Option<String>,
}

/// Change somebody's name or roles (administrators).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting people change ada@example.org --role organiser --role auditor
  voting people change ada@example.org --name \"Ada King\"")]
struct Change {
    /// Their email address, or their id if they have none
    email: String,
    /// Their name
    #[arg(long, required_unless_present = "role")]
    name: Option<String>,
    /// Their new roles, which replace the old ones; may be given several times
    #[arg(long, value_parser = roles())]
    role: Vec<Role>,
}

/// Remove somebody's passkeys, authenticator app and recovery codes, after they have lost them (administrators).
///
/// Make sure who is asking: afterwards their password is enough to sign in. Their sessions and tokens end.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting people reset-factors ada@example.org
  voting people reset-factors secretary@example.org --config /srv/voting/voting.toml     the only administrator")]
struct ResetFactors {
    /// Their email address, or their id if they have none
    email: String,
    #[command(flatten)]
    consent: Consent,
}

/// Remove somebody's account: they are signed out at once (administrators).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting people remove ada@example.org --yes")]
struct Remove {
    /// Their email address, or their id if they have none
    email: String,
    #[command(flatten)]
    consent: Consent,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let Args { command, place } = args;
    place.run(context, |client| async move { dispatch(command, &client, context).await }).await
}

async fn dispatch(command: Command, client: &Client, context: &Context) -> Result<()> {
    match command {
        Command::List(args) => list(&args, client, context).await,
        Command::Add(args) => add(args, client, context).await,
        Command::Change(args) => change(&args, client, context).await,
        Command::ResetFactors(args) => reset_factors(&args, client, context).await,
        Command::Remove(args) => remove(&args, client, context).await,
    }
}

async fn list(args: &List, client: &Client, context: &Context) -> Result<()> {
    let people = client.people().search(&args.search).await?;
    context.out.result(&people, || {
        if people.is_empty() {
            return "nobody".to_owned();
        }
        let rows = people.iter().map(|person| {
            let state = if person.invited { "invited" } else { "" };
            [person.name.clone(), handle(person).to_owned(), role_names(&person.roles), state.to_owned()]
        });
        table(["name", "email", "roles", ""], rows)
    })
}

async fn add(args: Add, client: &Client, context: &Context) -> Result<()> {
    let added = client.people().invite(&NewPerson { email: args.email, name: args.name, roles: args.role }).await?;
    let front = args.public_url.as_deref().unwrap_or_else(|| client.address()).trim_end_matches('/');
    let link = added.link.map(|link| if link.starts_with('/') { format!("{front}{link}") } else { link });
    let added = SetupLink { link, ..added };
    context.out.result(&added, || {
        let Person { email, roles, .. } = &added.person;
        match &added.link {
            Some(link) => format!(
                "{email} ({}) can set a password with this link, which works once within 24 hours:\n{link}",
                role_names(roles)
            ),
            None => format!("{email} ({}) will get an email with a link to set a password", role_names(roles)),
        }
    })
}

async fn change(args: &Change, client: &Client, context: &Context) -> Result<()> {
    let person = find_person(client, &args.email).await?;
    let roles = Some(args.role.clone()).filter(|roles| !roles.is_empty());
    let person = client.people().change(&person, &PersonChange { name: args.name.clone(), roles }).await?;
    context.out.result(&person, || {
        fields(&[("name", person.name.clone()), ("email", handle(&person).to_owned()), ("roles", role_names(&person.roles))])
    })
}

async fn reset_factors(args: &ResetFactors, client: &Client, context: &Context) -> Result<()> {
    let person = find_person(client, &args.email).await?;
    let question = format!("Remove all second factors of {} ({})?", person.name, handle(&person));
    args.consent.confirm(&context.out, &question, "the second factors stay")?;
    client.people().reset_factors(&person).await?;
    context.out.result(&person, || format!("{} no longer has a second factor, and is signed out", handle(&person)))
}

async fn remove(args: &Remove, client: &Client, context: &Context) -> Result<()> {
    let person = find_person(client, &args.email).await?;
    let question = format!("Remove the account of {} ({})?", person.name, handle(&person));
    args.consent.confirm(&context.out, &question, "the account stays as it is")?;
    client.people().remove(&person).await?;
    context.out.result(&person, || format!("{} no longer has an account", handle(&person)))
}

/// Returns the word that names a person in commands: their address, or their id if they have none.
fn handle(person: &Person) -> &str {
    real_address(&person.email).unwrap_or(&person.id)
}

/// Finds the person with this email address or id.
async fn find_person(client: &Client, email: &str) -> Result<Person> {
    client.people().find(email).await?.ok_or_else(|| {
        let email = email.trim().to_lowercase();
        CliError::new(Exit::Refused, format!("nobody has an account with the address {email}"), "see voting people list")
    })
}

/// Parses a role by its name in the API.
fn roles() -> impl TypedValueParser<Value = Role> {
    let all = [Role::Voter, Role::Admin, Role::Organiser, Role::Trustee, Role::Auditor, Role::Observer];
    PossibleValuesParser::new(all.map(Role::as_str)).try_map(|name| serde_json::from_value(name.into()))
}

fn role_names(roles: &[Role]) -> String {
    roles.iter().map(|role| role.as_str()).collect::<Vec<_>>().join(", ")
}
