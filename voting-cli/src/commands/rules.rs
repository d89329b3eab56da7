//! `voting rules`: reads files of rules back, and keeps the organisation's rules on its server.

mod reading;

use std::path::{Path, PathBuf};

use clap::Subcommand;
use serde_json::json;
use voting_ballot_files::rules::{MethodName, RulesFile};
use voting_client::api::{RulesDocument, SavedRules};
use voting_core::count::Statute;
use voting_core::count::bylaws::Flaw;

use self::reading::Reading;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::{Output, table};
use crate::own_rules::{OwnRules, Shared, any_methods, read_rules};
use crate::saved_rules::{find, parse};

const MISSING: &str = "there are no saved rules";

/// Check a file of rules, and save it for later elections
///
/// Rules are a short file in TOML or JSON: conditions, limits on who wins together, lists, and steps for ties. Give the file, or the
/// name under which you have saved it, to --rules of `voting elections create` or `voting meetings ask`.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Check(Check),
    /// List the organisation's saved rules (organisers)
    #[command(after_long_help = "Examples:\n  voting rules list")]
    List,
    /// Print saved rules as a file, with their meaning in comments (organisers)
    #[command(after_long_help = "Examples:\n  voting rules show Board > board.toml")]
    Show {
        /// Their name
        name: String,
    },
    /// Save rules for the whole organisation, in place of any that have this name (organisers)
    ///
    /// Candidates and their labels are left out, because the next election has others.
    #[command(after_long_help = "Examples:\n  voting rules save Board board.toml")]
    Save {
        /// The name to give to --rules
        name: String,
        /// The file of rules
        file: PathBuf,
    },
    /// Delete saved rules. Elections that use them keep their own copy (organisers)
    #[command(after_long_help = "Examples:\n  voting rules delete Board")]
    Delete {
        /// Their name
        name: String,
        #[command(flatten)]
        consent: Consent,
    },
}

/// Read a file of rules back in sentences, without a server
///
/// It refuses rules that contradict each other. If you give the candidates, with --candidate or --labels, it also checks that the rules
/// fit them, and warns of labels that look misspelt.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting rules check board.toml
  voting rules check board.toml --labels people.csv --seats 5")]
struct Check {
    /// The file of rules
    file: PathBuf,
    /// A candidate or an answer; repeat it for each
    #[arg(long, value_name = "NAME")]
    candidate: Vec<String>,
    /// The count method [default: from the file, or plurality]
    #[arg(long, value_name = "METHOD", value_parser = any_methods(), hide_possible_values = true)]
    method: Option<MethodName>,
    /// Number of seats [default: from the file, or 1]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    seats: Option<u16>,
    #[command(flatten)]
    own: OwnRules,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let out = &context.out;
    match args.command {
        Command::Check(args) => check(args, out),
        Command::List => list(&organiser(context).await?, out).await,
        Command::Show { name } => show(&find(&organiser(context).await?, &name, MISSING).await?, out),
        Command::Save { name, file } => {
            if Statute::named(&name).is_some() {
                return Err(CliError::usage(format!("to --rules, `{name}` means a statute"), "choose another name"));
            }
            let rules = read_rules(&file)?;
            let contradiction = |flaw: Flaw| CliError::usage(describe_flaw(&file, &rules, &flaw), "correct the file");
            rules.bylaws.check_alone(rules.seats).map_err(contradiction)?;
            let document = RulesDocument::of(&rules);
            let saved = organiser(context).await?.save_rules(&name, document).await?;
            let text = Reading::of(&parse(&saved)?, Vec::new()).describe();
            out.result(&saved, || format!("The rules are saved as `{}`.\n\n{text}", saved.name))
        }
        Command::Delete { name, consent } => {
            let client = organiser(context).await?;
            let name = find(&client, &name, MISSING).await?.name;
            consent.confirm(out, &format!("Delete the rules `{name}`?"), "the rules are still saved")?;
            client.delete_rules(&name).await?;
            out.result(&json!({ "deleted": name }), || format!("The rules `{name}` are deleted."))
        }
    }
}

async fn organiser(context: &Context) -> Result<Client> {
    let client = context.client()?;
    client.signed_in().await?;
    Ok(client)
}

fn check(args: Check, out: &Output) -> Result<()> {
    let mut file = args.own.file(Shared { file: Some(args.file.as_path()), ..Shared::default() }, out)?.unwrap_or_default();
    (file.method, file.seats) = (args.method.or(file.method), args.seats.or(file.seats));
    let reading = Reading::of(&file, args.candidate);
    if let Some(flaw) = &reading.flaw {
        let next = if args.own.has_limits() && flaw.field.starts_with("limits") {
            "--at-most and --at-least change the file's limits: correct them, or the file"
        } else {
            "correct the file, or give the election's --method, --seats and --labels"
        };
        return Err(CliError::usage(describe_flaw(&args.file, &file, flaw), next));
    }
    reading.cautions.iter().for_each(|caution| out.warn(caution));
    if !reading.is_checked {
        out.note("to check that these rules fit an election, give its candidates with --candidate or --labels");
    }
    out.result(&reading, || reading.describe())
}

/// Names a limit by its label and numbers too, because an option may have added or changed it.
fn describe_flaw(path: &Path, rules: &RulesFile, flaw: &Flaw) -> String {
    let index = flaw.field.strip_prefix("limits[").and_then(|rest| rest.split_once(']')?.0.parse::<usize>().ok());
    let limit = index.and_then(|index| rules.bylaws.limits.get(index)).map(|limit| {
        let value = limit.value.as_ref().map(|value| format!(":{value}")).unwrap_or_default();
        let least = if limit.at_least > 0 { format!(", at least {}", limit.at_least) } else { String::new() };
        let most = limit.at_most.map(|most| format!(", at most {most}")).unwrap_or_default();
        format!(" ({}{value}{least}{most})", limit.label)
    });
    format!("{}: `{}`{}: {}", path.display(), flaw.field, limit.unwrap_or_default(), flaw.reason)
}

async fn list(client: &Client, out: &Output) -> Result<()> {
    let all = client.saved_rules().await?;
    let row = |saved: &SavedRules| {
        let file = parse(saved).unwrap_or_default();
        let seats = file.seats.map(|seats| seats.to_string());
        [saved.name.clone(), file.method.map(|method| method.to_string()).unwrap_or_default(), seats.unwrap_or_default()]
    };
    out.result(&all, || match all.as_slice() {
        [] => "No rules are saved. To save some: voting rules save NAME FILE".to_owned(),
        _ => table(["name", "method", "seats"], all.iter().map(row)),
    })
}

fn show(saved: &SavedRules, out: &Output) -> Result<()> {
    let sentences = Reading::of(&parse(saved)?, Vec::new()).sentences;
    let comments: String = sentences.iter().map(|sentence| format!("# {sentence}\n")).collect();
    out.result(saved, || comments + &saved.text)
}
