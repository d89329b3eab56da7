//! `voting elections correct`: corrects a typo in an announced election.

use voting_client::api::{ElectionNews, NewCorrection, ParsedElection};
use voting_core::entry::Wording;

use super::ElectionArg;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::mistakes;
use crate::naming::{find_question, managed};

/// Correct a typo in an announced election, in public (organisers).
///
/// The correction appears beside the original words, with its time. Ballots that were already cast still count, so use it only if the
/// meaning stays the same. Otherwise use `voting elections replace`. It works until voting closes.
///
/// The command looks for the wrong words in the title, the description, the questions, their options and the names on closed
/// lists. Translations cannot be corrected.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections correct \"Board 2026\" --from borad --to board
  voting elections correct 3f9a --question 2 --from \"Ada Archre\" --to \"Ada Archer\" --reason \"We misspelt her name.\" --mail")]
pub(super) struct Args {
    #[command(flatten)]
    pub(super) which: ElectionArg,
    /// The wrong words, exactly as voters read them now
    #[arg(long, value_name = "TEXT", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    from: String,
    /// The right words
    #[arg(long, value_name = "TEXT")]
    to: String,
    /// Look only in this question, by number or title
    #[arg(long, value_name = "QUESTION")]
    question: Option<String>,
    /// Correct the words wherever they occur, instead of refusing if they occur more than once
    #[arg(long)]
    all: bool,
    /// An explanation, which is public
    #[arg(long = "reason", alias = "note", value_name = "TEXT")]
    note: Option<String>,
    /// Also tell the voters by email
    #[arg(long)]
    mail: bool,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    let handle = managed(client, &args.which.election).await?;
    let mut election = handle.show().await?.election;
    let corrections = requests(&election, args)?;
    context.out.note("A correction must not change the meaning, because ballots that were already cast still count.");
    let question = format!(
        "In {}, `{}` will be corrected to `{}`. Everybody will see this, and it cannot be undone.\nCorrect it at {}?",
        places(&corrections),
        args.from,
        args.to,
        client.address()
    );
    args.consent.confirm(&context.out, &question, "the election stays as it is")?;
    for correction in &corrections {
        election = handle.correct(correction).await?.election;
    }
    context.out.result(&election.full, || mistakes::describe(&election.full))?;
    if args.mail {
        // A vote has the members of its meeting.
        let roll = election.full.meeting.as_deref().and_then(|id| id.parse().ok()).unwrap_or(election.id);
        client.office().election(roll).tell_voters(ElectionNews::Corrected).await?;
        context.out.note("the voters are being told by email");
    }
    Ok(())
}

/// Returns a request for each text that has the wrong words.
fn requests(election: &ParsedElection, args: &Args) -> Result<Vec<NewCorrection>> {
    let only = args.question.as_deref().map(|wanted| find_question(&election.contests, Some(wanted))).transpose()?;
    let (mut found, mut occurrences) = (Vec::new(), 0);
    for (place, original) in texts(election)? {
        let mut request = NewCorrection::new(place, "");
        let newest = election.full.corrections.iter().rfind(|made| {
            let is_same_text = (made.place, made.question) == (request.place, request.question);
            made.vote.is_none() && is_same_text && (made.option, made.person) == (request.option, request.person)
        });
        let text = newest.map_or(original.as_str(), |made| made.corrected.as_str());
        if text.contains(&args.from) && (only.is_none() || request.question.map(usize::from) == only) {
            occurrences += text.matches(&args.from).count();
            (request.corrected, request.note) = (text.replace(&args.from, &args.to), args.note.clone());
            found.push(request);
        }
    }
    match occurrences {
        0 => Err(CliError::usage(
            format!("`{}` does not occur in the election as it reads now", args.from),
            format!("copy the words from: voting elections show {}", election.id),
        )),
        2.. if !args.all => Err(CliError::usage(
            format!("`{}` occurs {occurrences} times, in {}", args.from, places(&found)),
            "give more of the words or --question, or correct them all with --all",
        )),
        _ => Ok(found),
    }
}

/// Returns every text of an election, as it was announced.
fn texts(election: &ParsedElection) -> Result<Vec<(Wording, String)>> {
    let terms = election.full.terms()?;
    let mut texts = vec![(Wording::Title, election.full.title.clone()), (Wording::Description, election.full.description.clone())];
    // Nobody sees a meeting's own contest.
    for (question, contest) in (0_u16..).zip(&election.contests).filter(|_| terms.quorum().is_none()) {
        texts.push((Wording::Question { question }, contest.title.clone()));
        texts.push((Wording::QuestionText { question }, terms.question(usize::from(question)).text.clone()));
        for (option, words) in (0_u16..).zip(&contest.options) {
            texts.push((Wording::Option { question, option }, words.name.clone()));
            texts.push((Wording::OptionDescription { question, option }, words.description.clone()));
        }
        let bylaws = terms.bylaws(usize::from(question));
        if bylaws.has_closed_lists() {
            for (person, listed) in (0_u16..).zip(&bylaws.candidates) {
                texts.push((Wording::Person { question, person }, listed.name.clone()));
            }
        }
    }
    Ok(texts)
}

fn places(corrections: &[NewCorrection]) -> String {
    corrections.iter().map(|request| mistakes::place(request.place, request.question)).collect::<Vec<_>>().join(" and ")
}
