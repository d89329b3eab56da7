//! `voting voters`: the roll of an election.

mod add;
mod credentials;
mod edit;
mod election_flag;
mod fill;
mod late;
mod letters;
mod links;
mod list;
mod mail;
mod outcome;
mod remove;
mod send;
mod short_link;
mod strike;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::Subcommand;
use serde_json::json;
use voting_client::office::{Election, VoterList};
use voting_gateway::api::VoterCorrection;
use voting_gateway::api::full::VotersAdded;
use voting_gateway::credentials::PublicList;

use self::election_flag::ElectionFlag;
use self::mail::Purpose;
use crate::consent::Consent;
use crate::context::Context;
use crate::election::REVEALING_ROLL;
use crate::exit::{CliError, Result};
use crate::lists::{describe_ignored, print_findings, read_file};
use crate::naming::managed;
use crate::output::{fields, pluralize};
use crate::{files, journey};

/// The code of the finding that names the columns that are not read.
const COLUMNS_IGNORED: &str = "columns_ignored";

/// Put voters on the roll of an election or a meeting, list them, and invite and remind them.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    List(list::ListArgs),
    Add(add::AddArgs),
    Fill(fill::FillArgs),
    Edit(edit::EditArgs),
    Remove(remove::RemoveArgs),
    Late(late::LateArgs),
    Strike(strike::StrikeArgs),
    Invite(mail::InviteArgs),
    Remind(mail::RemindArgs),
    MailResult(mail::ResultArgs),
    Links(links::LinksArgs),
    Letters(letters::LettersArgs),
    #[command(hide = true)]
    Import(ImportArgs),
    Credentials(credentials::CredentialsArgs),
    Register(RegisterArgs),
    Freeze(FreezeArgs),
    Send(send::SendArgs),
    ShortLink(short_link::ShortLinkArgs),
}

/// Put pre-registered keys on an election's roll (organisers).
#[derive(Debug, clap::Args)]
#[command(
    override_usage = "voting voters register [OPTIONS] <ELECTION> <FILE>",
    after_long_help = "\
Examples:
  voting voters register \"Board 2026\" credentials/public.json"
)]
struct RegisterArgs {
    /// The election: its title, its id, or a prefix of either
    election: OsString,
    /// The list that `voting voters credentials` wrote
    #[arg(required_unless_present = "election_flag", conflicts_with = "election_flag")]
    file: Option<PathBuf>,
    #[command(flatten)]
    flag: ElectionFlag,
}

/// Freeze an election's roll, so that only the voters certified so far can vote (organisers).
///
/// This cannot be undone. The command prints the roll's root, which is in the ledger for voters to compare.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters freeze \"Board 2026\"")]
struct FreezeArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    #[command(flatten)]
    consent: Consent,
}

/// The earlier name of `voting voters add`, which also offers a preview.
///
/// Either all lines are accepted or none. Nobody is added twice, so importing a file again is harmless. Accounts need not exist
/// yet. The roll is fixed when the election is announced.
#[derive(Debug, clap::Args)]
#[command(
    override_usage = "voting voters import [OPTIONS] <ELECTION> <FILE>",
    after_long_help = "\
Examples:
  voting voters import \"Board 2026\" voters.csv
  printf 'email,name\\nada@example.com,Ada\\n' | voting voters import - --election 3f9a"
)]
struct ImportArgs {
    /// The election: its title, its id, or a prefix of either
    election: OsString,
    /// The file, or `-` for standard input
    #[arg(required_unless_present = "election_flag", conflicts_with = "election_flag")]
    file: Option<PathBuf>,
    #[command(flatten)]
    flag: ElectionFlag,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::List(args) => list::run(args, context).await,
        Command::Edit(args) => edit::run(args, context).await,
        Command::Invite(args) => mail::run(&args.mail, Purpose::Invitation, context).await,
        Command::Remind(args) => mail::run(&args.mail, Purpose::Reminder, context).await,
        Command::MailResult(args) => mail::run(&args.mail, Purpose::Result, context).await,
        Command::Add(args) => add::run(args, context).await,
        Command::Fill(args) => fill::run(args, context).await,
        Command::Remove(args) => remove::run(args, context).await,
        Command::Late(args) => late::run(args, context).await,
        Command::Strike(args) => strike::run(args, context).await,
        Command::Links(args) => links::run(args, context).await,
        Command::Letters(args) => letters::run(args, context).await,
        Command::Import(args) => import(args, context).await,
        Command::Credentials(args) => credentials::run(&args, context),
        Command::Register(args) => register(&args, context).await,
        Command::Freeze(args) => freeze(&args, context).await,
        Command::Send(args) => send::run(args, context).await,
        Command::ShortLink(args) => short_link::run(args, context).await,
    }
}

async fn freeze(args: &FreezeArgs, context: &Context) -> Result<()> {
    let election = managed(&context.client()?, &args.election).await?;
    if args.consent.needs_prompt(&context.out) {
        let voting_gateway::api::full::Election { title, certified, .. } = election.show().await?.election.full;
        let certified = pluralize(certified, "voter has a certified key", "voters have a certified key");
        let question = format!(
            "In `{title}`, {certified}. Once the roll is frozen, nobody else can ever vote in it.\nFreeze it at {}?",
            election.client().address()
        );
        args.consent.confirm(&context.out, &question, "the roll stays as it is")?;
    }
    let roll = election.freeze_roll().await?;
    context.out.result(&roll, || fields(&[("voters", roll.roll_size.to_string()), ("root of the roll", roll.root.clone())]))
}

async fn register(args: &RegisterArgs, context: &Context) -> Result<()> {
    let (election, file) = args.flag.election_and_path(&args.election, args.file.as_deref());
    let bytes = files::read(&file)?;
    let list: PublicList = serde_json::from_slice(&bytes).map_err(|error| {
        let what = format!("{} is not a list of credentials: {error}", file.display());
        CliError::usage(what, "give the public.json that `voting voters credentials` wrote")
    })?;
    let election = managed(&context.client()?, &election).await?;
    let keys = list.into_keys();
    let earlier = election.show().await?.election.full.certified;
    let bar = context.out.progress(keys.len() as u64, "registering keys {bar:40} {pos} of {len}");
    let registered = election.register_keys(&keys, |sent| bar.set_position(sent as u64)).await?;
    bar.finish_and_clear();
    let (added, total) = (registered.added, registered.roll_size);
    if added > 0 && earlier > 0 {
        context.out.warn(format!(
            "the ledger shows that {} registered later than the others. Anyone who knows who was added can pick out their ballots. \
             To avoid that, register one complete list in a new draft",
            pluralize(added, "key was", "keys were")
        ));
    }
    context.out.result(&json!({ "election": election.id(), "added": added, "roll_size": total }), || {
        fields(&[("added", pluralize(added, "voter", "voters")), ("on the roll", pluralize(total, "voter", "voters"))])
    })
}

async fn import(args: ImportArgs, context: &Context) -> Result<()> {
    let (election, file) = args.flag.election_and_path(&args.election, args.file.as_deref());
    let list = VoterList::csv(read_file(&file)?);
    let election = managed(&context.client()?, &election).await?;
    let corrections = print_notes(&election, &list, context).await?;
    print_added(&election.enrol_from_file_full(list).await?, &corrections, context)?;
    follow_up(&election, context).await;
    Ok(())
}

/// Prints what the gateway finds in a list, before it is used. Returns the details on the roll that the list would replace.
async fn print_notes(election: &Election, list: &VoterList, context: &Context) -> Result<Vec<VoterCorrection>> {
    let mut review = match election.review_list_full(list.clone()).await.map_err(CliError::from) {
        Ok(review) => review,
        // An older gateway has no preview, but takes the list.
        Err(error) if error.has_code("no_such_route") => return Ok(Vec::new()),
        Err(error) => return Err(error),
    };
    // The outcome of a valid list names these columns.
    if review.ignored.is_some() && review.preview.problems == 0 {
        review.reading.findings.retain(|finding| finding.code != COLUMNS_IGNORED);
    }
    print_findings(&review.reading, &context.out);
    Ok(review.preview.corrections)
}

/// Warns if the roll's weights may reveal sealed votes, and names the next step. A failure is ignored, because announcing warns
/// again.
async fn follow_up(election: &Election, context: &Context) {
    let Ok(shown) = election.show().await else { return };
    if shown.election.full.weights_may_reveal == Some(true) {
        context.out.warn(REVEALING_ROLL);
    }
    crate::link_advice::warn_of_addresses(election, &context.out).await;
    journey::lead_on(election, &shown.election, &context.out).await;
}

/// Prints the outcome of an upload.
fn print_added(response: &VotersAdded, corrections: &[VoterCorrection], context: &Context) -> Result<()> {
    context.out.result(response, || {
        let voters = |number| pluralize(number, "voter", "voters");
        let mut rows = vec![("added", voters(response.added)), ("already there", voters(response.already))];
        rows.extend(response.corrected.filter(|corrected| *corrected > 0).map(|corrected| ("corrected", voters(corrected))));
        rows.push(("on the roll", voters(response.total)));
        let corrected = add::describe_corrections(corrections, response.corrected.unwrap_or_default());
        fields(&rows) + &corrected + &describe_ignored(response.ignored.as_ref())
    })?;
    if response.ignored.iter().flat_map(|ignored| &ignored.columns).any(|column| column.reason == "unrecognised") {
        context.out.note("groups, such as a club's sections, come from the member list: see `voting members import --help`");
    }
    Ok(())
}
