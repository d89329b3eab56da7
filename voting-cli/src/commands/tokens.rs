//! `voting tokens`: creates, lists and revokes program tokens.

use clap::Subcommand;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use voting_gateway::api::{NewToken, TokenInfo, TokenScope};

use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::local_time::format_field;
use crate::output::{Output, table};

/// Manage tokens for scripts and other programs
///
/// A token acts in your name, within its scopes, and is never asked for a second factor. With VOTING_TOKEN and VOTING_URL in the
/// environment, commands use it instead of a session. No token can vote, or change accounts or authorities.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Create(Create),
    /// List your tokens
    #[command(after_long_help = "\
Examples:
  voting tokens list
  voting tokens list --output json | jq -r '.[] | select(.used_at == null) | .id'")]
    List,
    /// Revoke a token: it stops working at once
    #[command(after_long_help = "\
Examples:
  voting tokens revoke 3f9a1c07be52")]
    Revoke {
        /// Its id, from `voting tokens list`
        id: String,
    },
}

/// Create a token and print it; it is shown only once
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Scopes:
  read     read elections and results, and export them; every token may do this
  drafts   create, change and delete drafts
  members  read, replace and delete the member list
  rolls    read and change rolls, and fill them from the member list
  links    read and replace voting links; their reader can vote in the voters' place
  mail     send mailings and report bounces
  run      announce, open, prolong, close and cancel elections, and freeze rolls
  audit    read the audit log
  webhooks add, test and remove webhooks, if you are an administrator

Tokens need no confirmation. None can withdraw candidates or manage people.

Examples:
  voting tokens create \"Member database\" --scope drafts,rolls --days 90
  token=$(voting tokens create \"Nightly copy\" --scope audit)
  VOTING_TOKEN=$token VOTING_URL=https://vote.example.org voting audit save audit.jsonl")]
struct Create {
    /// A name to recognise it by
    name: String,
    /// What it may do; may be given several times
    #[arg(long, required = true, value_delimiter = ',', value_parser = scopes())]
    scope: Vec<TokenScope>,
    /// Days until it expires, at most 366
    #[arg(long, value_name = "N", default_value_t = 30, value_parser = clap::value_parser!(u32).range(1..=366))]
    days: u32,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    match args.command {
        Command::Create(args) => create(args, &client, &context.out).await,
        Command::List => list(&client, &context.out).await,
        Command::Revoke { id } => revoke(&id, &client, &context.out).await,
    }
}

async fn create(Create { name, scope, days }: Create, client: &Client, out: &Output) -> Result<()> {
    let created = client.create_token(&NewToken { name, scopes: scope, days }).await?;
    let token = created.token.clone().ok_or_else(|| client.malformed("it has no token"))?;
    out.note(format!("token {} ({}) works until {}", created.id, scope_names(&created), format_field(Some(&created.expires_at))));
    out.note(format!("it is shown only now; give it to the program as VOTING_TOKEN, with VOTING_URL={}", client.address()));
    out.result(&created, || token)
}

async fn list(client: &Client, out: &Output) -> Result<()> {
    let tokens = client.tokens().await?;
    out.result(&tokens, || {
        if tokens.is_empty() {
            return "no tokens".to_owned();
        }
        let rows = tokens.iter().map(|token| {
            let (expires, used) = (format_field(Some(&token.expires_at)), format_field(token.used_at.as_deref()));
            [token.id.clone(), token.name.clone(), scope_names(token), expires, used]
        });
        table(["id", "name", "scopes", "expires", "last used"], rows)
    })
}

async fn revoke(id: &str, client: &Client, out: &Output) -> Result<()> {
    let unknown = || CliError::new(Exit::Refused, "you have no token with this id", "see voting tokens list");
    let token = client.revoke_token(id).await?.ok_or_else(|| unknown().with_code("not_in_account"))?;
    out.result(&token, || format!("the token `{}` is revoked", token.name))
}

fn scopes() -> impl TypedValueParser<Value = TokenScope> {
    PossibleValuesParser::new(TokenScope::ALL.iter().map(|scope| scope.as_str()))
        .try_map(|name| serde_json::from_value(name.into()))
}

fn scope_names(token: &TokenInfo) -> String {
    token.scopes.iter().map(|scope| scope.as_str()).collect::<Vec<_>>().join(", ")
}
