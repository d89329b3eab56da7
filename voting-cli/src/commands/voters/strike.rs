//! `voting voters strike`: strikes voters from the roll after voting has begun.

use std::path::{Path, PathBuf};

use voting_client::api::{StrikeRequest, StrikeRequestVoter};
use voting_client::office::Election;
use voting_core::election::Phase;

use crate::consent::Consent;
use crate::context::Context;
use crate::decisions::{awaited_step, describe_too_few};
use crate::exit::{CliError, Result};
use crate::lists::read_file;
use crate::naming::managed;
use crate::output::{Output, pluralize, table};
use crate::requests::{describe_state, note_who_can_agree, warn_of_risks};

/// Strike voters from the roll, and take their ballots out of the count (organisers).
///
/// This works only in an election that announced it, from the opening until `voting elections final-roll`. It takes two organisers:
/// one makes the request with a reason, and another agrees. If you run the election alone, add somebody with
/// `voting elections helpers` first.
///
/// The number of voters, the time and the reason are then public, so the reason should name nobody. Each voter is told by email.
/// Secret ballots are taken out without being decrypted. Without voters, the command shows the requests.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("voters").requires("reason"), after_long_help = "\
Examples:
  voting voters strike \"Board 2026\" 17 42 --reason \"Were no longer members when voting opened\"
  voting voters strike \"Board 2026\"                 shows what others ask for
  voting voters strike \"Board 2026\" --agree 1")]
pub(super) struct StrikeArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// The voters, as the first column of `voting voters list` has them
    #[arg(value_name = "VOTER", group = "voters")]
    labels: Vec<String>,
    /// A text with one such voter on each line, or `-` for standard input
    #[arg(long, value_name = "FILE", group = "voters")]
    file: Option<PathBuf>,
    /// The reason why they may not vote, which is public
    #[arg(long, value_name = "TEXT", requires = "voters")]
    reason: Option<String>,
    /// Agree to another organiser's request, by its number
    #[arg(long, value_name = "NUMBER", conflicts_with_all = ["voters", "decline"])]
    agree: Option<u32>,
    /// Decline a request, or take back your own
    #[arg(long, value_name = "NUMBER", conflicts_with = "voters")]
    decline: Option<u32>,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(args: StrikeArgs, context: &Context) -> Result<()> {
    let labels = args.file.as_deref().map_or(Ok(args.labels), read_labels)?;
    let election = managed(&context.client()?, &args.election).await?;
    match (args.agree, args.decline, args.reason) {
        (Some(number), ..) => agree(&election, number, args.consent, context).await,
        (_, Some(number), _) => context.out.result(&election.decline_strike(number).await?, || "Nobody was struck.\n".to_owned()),
        (.., Some(reason)) => ask(&election, labels, &reason, context).await,
        (None, None, None) => list(&election, context).await,
    }
}

fn read_labels(path: &Path) -> Result<Vec<String>> {
    let text = String::from_utf8(read_file(path)?).map_err(|_| {
        CliError::usage(format!("{} is not a text in UTF-8", path.display()), "save it with one voter on each line")
    })?;
    Ok(text.trim_start_matches('\u{feff}').lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect())
}

async fn ask(election: &Election, labels: Vec<String>, reason: &str, context: &Context) -> Result<()> {
    let (id, request) = (election.id(), election.request_strike(labels, reason).await?);
    context.out.result(&request, || {
        format!(
            "Asked to strike {}: {}.\nThis takes effect when another organiser agrees: voting voters strike {id} --agree {}\n",
            pluralize(request.voters.len() as u64, "voter", "voters"),
            names(&request.voters),
            request.number
        )
    })?;
    warn(&request, &context.out);
    note_who_can_agree(id, &context.out);
    Ok(())
}

async fn agree(election: &Election, number: u32, consent: Consent, context: &Context) -> Result<()> {
    let (all, out) = (election.strikes().await?, &context.out);
    if let Some(request) = all.requests.iter().find(|request| request.number == number && request.may_agree) {
        warn(request, out);
        if consent.needs_prompt(out) {
            let question = format!(
                "{} would be struck from the roll: {}\nNo ballot of theirs will be counted. This cannot be undone.\nStrike them?",
                names(&request.voters),
                request.reason
            );
            consent.confirm(out, &question, "the roll stays as it is")?;
        }
    }
    let request = election.agree_to_strike(number).await?;
    out.result(&request, || format!("Struck from the roll: {}.\n", names(&request.voters)))?;
    let untold: Vec<_> = request.voters.iter().filter(|voter| !voter.by_mail).cloned().collect();
    if !untold.is_empty() {
        out.warn(format!("the server cannot email {}, so please tell them yourself", names(&untold)));
    }
    // A hint is not worth an error.
    out.next(election.show().await.ok().and_then(|shown| awaited_step(&shown.election)).as_slice());
    Ok(())
}

async fn list(election: &Election, context: &Context) -> Result<()> {
    let all = election.strikes().await?;
    let is_too_late = election.show().await.is_ok_and(|shown| {
        shown.election.phase > Phase::Closed || shown.election.full.struck.is_some_and(|struck| struck.is_final)
    });
    for request in &all.requests {
        warn(request, &context.out);
    }
    context.out.result(&all, || describe(&all.requests, is_too_late))
}

fn warn(request: &StrikeRequest, out: &Output) {
    warn_of_risks(request.number, &request.risks, out);
    // An older gateway knows only this one.
    if let Some(too_few) = request.too_few
        && request.risks.is_empty()
    {
        out.warn(describe_too_few(too_few));
    }
}

fn names(voters: &[StrikeRequestVoter]) -> String {
    let name = |voter: &StrikeRequestVoter| match voter.name.as_str() {
        "" => voter.label.clone(),
        name => format!("{name} ({})", voter.label),
    };
    voters.iter().map(name).collect::<Vec<_>>().join(", ")
}

fn describe(requests: &[StrikeRequest], is_too_late: bool) -> String {
    if requests.is_empty() {
        return "There is no request to strike a voter.\n".to_owned();
    }
    let rows = requests.iter().map(|request| {
        [
            request.number.to_string(),
            names(&request.voters),
            request.reason.clone(),
            request.asked_by.clone(),
            describe_state(&request.state, is_too_late),
            request.answered_by.clone().unwrap_or_default(),
        ]
    });
    table(["number", "voters", "reason", "asked by", "state", "answered by"], rows) + "\n"
}
