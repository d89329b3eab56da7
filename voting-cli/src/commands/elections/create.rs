//! `voting elections create`: a draft, from the command line or from a file.

use std::time::Duration;

use voting_core::Timestamp;
use voting_core::election::{ResultVisibility, RevoteRule, Timing};
use voting_gateway::api::{NO_END, NO_START, NewTerms, Scale, SecrecyRule};

use super::show::{describe, note_single_votes};
use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::local_time::parse_time;
use crate::naming::resolve;
use crate::new_question::QuestionArgs;
use crate::rules::{ProxyArgs, ResultsChoice, RevoteChoice, SealingArgs, TimingChoice};
use crate::session::now;

/// The default of --closes, from now.
const DEFAULT_PERIOD: Duration = Duration::from_secs(7 * 86_400);

/// The options that an election file replaces, beside those of the question.
const IN_FILE: [&str; 9] = ["opens", "closes", "timing", "revote", "results", "open", "secret", "trustees", "proxies"];

/// Create a draft election (organisers).
///
/// Define one question with the options below, or several with --file: a JSON file in the format of POST /elections. Times are
/// absolute (2040-05-01T08:00:00Z) or relative (now, +90m, +2h, +7d). By default you open and close voting yourself, and need no
/// times. With --timing fixed the election opens and closes by itself, and voters are told when.
///
/// Ballots are secret. The server holds the key, so whoever operates it could decrypt them. To have trustees guard the key
/// instead, name them with --trustee, or reuse those of an earlier election with --key-of. If the office has trustees of its own,
/// they are the default. With --open the office can read the ballots.
///
/// Next steps: `voters add`, `elections announce`, `elections open`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections create --title \"Board 2026\" --candidate Ada --candidate Bob
  voting elections create --title \"Board 2026\" --candidate Ada --candidate Bob --timing fixed --closes +7d
  voting elections create --title \"Which days?\" --method approval --max 3 --candidate Mon --candidate Tue --candidate Wed --open
  voting elections create --title Shed --candidate Yes --candidate No --trustee Ann=KEY --trustee Ben=KEY --trustee Cem=KEY
  voting elections create --title Shed --candidate Yes --candidate No --trustee Ann --trustee Ben --trustee \"The voting server\" --short-ceremony
  voting elections create --title Roof --candidate Yes --candidate No --key-of Shed
  voting elections create --title \"New statutes?\" --candidate Yes --candidate No --majority two-thirds --quorum 50 --quorum-of weight
  voting elections create --title \"Board 2026\" --candidate Ada --candidate Bob --order drawn
  voting elections create --title Mayor --candidate Ada --candidate Bob --candidate Cyd --rules maine --tie-order Cyd,Ada,Bob
  voting elections create --title \"Amend section 5\" --motion --text-file wording.txt --attach draft.pdf --majority 3/4
  voting elections create --title \"Discharge the treasurer\" --motion --except 1017 --by-head
  voting elections create --title \"Youth seat\" --candidate Ada --candidate Bob --group Section=Youth --reopen --photo Ada=ada.jpg
  voting elections create --title \"Board 2026\" --candidate Ada --candidate Bob --paper paper-wins
  voting elections create --title \"Board 2026\" --candidate Ada --candidate Bob --proxies 2
  voting elections create --file election.json

election.json with two questions:
  {\"title\": \"Assembly\", \"start_date\": \"2040-05-01T08:00:00Z\", \"end_date\": \"2040-05-08T18:00:00Z\",
   \"contests\": [
     {\"title\": \"Chair\",  \"method\": \"plurality\", \"options\": [{\"name\": \"Ada\"}, {\"name\": \"Bob\"}]},
     {\"title\": \"Budget\", \"method\": \"plurality\", \"allow_blank\": true, \"options\": [{\"name\": \"Yes\"}, {\"name\": \"No\"}]}]}

Beyond the fields of POST /elections, the file can name other files, by paths from its own folder. They are uploaded for you:
  {\"title\": \"Assembly\", \"paper\": \"paper-wins\",
   \"contests\": [
     {\"title\": \"Youth seat\", \"method\": \"plurality\", \"audience\": {\"groups\": [{\"column\": \"Section\", \"value\": \"Youth\"}]},
      \"options\": [{\"name\": \"Ada\", \"photo_file\": \"ada.jpg\", \"statement_file\": \"ada.txt\"}, {\"name\": \"Nobody\"}], \"reopen\": 1},
     {\"title\": \"Amend section 5\", \"motion\": true, \"text_file\": \"wording.txt\", \"attachment_files\": [\"draft.pdf\"],
      \"required_majority\": {\"numerator\": 3, \"denominator\": 4, \"comparison\": \"at-least\", \"base\": \"cast\"}}]}")]
#[command(mut_arg("file", |file| file.conflicts_with_all(IN_FILE)))]
pub(super) struct Args {
    #[command(flatten)]
    question: QuestionArgs,
    /// When voting opens [default with --timing fixed: now]
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    opens: Option<Timestamp>,
    /// When voting closes [default with --timing fixed: +7d]
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    closes: Option<Timestamp>,
    /// Whether these times are binding
    #[arg(long, value_enum, default_value_t = TimingChoice::Officer)]
    timing: TimingChoice,
    /// Which of a voter's ballots counts
    #[arg(long, value_enum, default_value_t = RevoteChoice::FirstCounts)]
    revote: RevoteChoice,
    /// The people who may see results before they are published
    #[arg(long, value_enum, default_value_t = ResultsChoice::AfterClose)]
    results: ResultsChoice,
    /// Hide the election from everybody but its voters and those who run it
    #[arg(long)]
    members_only: bool,
    /// Do not seal the ballots: the office can see each voter's choice, and everyone can see each pseudonym's
    #[arg(long, conflicts_with = "trustees")]
    open: bool,
    /// Let the server alone hold the key, even if the office has trustees of its own
    #[arg(long, conflicts_with_all = ["open", "trustees"])]
    secret: bool,
    #[command(flatten)]
    sealing: SealingArgs,
    /// Let the trustees make their key in two steps instead of five. Older programs cannot read such an election
    #[arg(long, conflicts_with_all = ["open", "secret"])]
    short_ceremony: bool,
    /// Use the trustees and the key of this election, and hold no ceremony. Older programs cannot read such an election
    #[arg(long, value_name = "ELECTION", conflicts_with_all = ["open", "secret", "trustees", "short_ceremony"])]
    key_of: Option<String>,
    #[command(flatten)]
    proxies: ProxyArgs,
}

pub(super) async fn run(client: &Client, context: &Context, args: Args) -> Result<()> {
    client.signed_in().await?;
    let terms = match &args.key_of {
        Some(earlier) => Some(NewTerms { key_of: Some(resolve(client, earlier).await?.to_string()), ..NewTerms::default() }),
        None => args.short_ceremony.then(|| NewTerms { short_ceremony: Some(true), ..NewTerms::default() }),
    };
    let is_from_file = args.question.is_from_file();
    let (opens, closes) = match (Timing::from(args.timing), args.opens, args.closes) {
        (Timing::Officer, None, None) => (NO_START, NO_END),
        (_, opens, closes) => (opens.unwrap_or_else(now), closes.unwrap_or_else(|| now().saturating_add(DEFAULT_PERIOD))),
    };
    let mut new = args.question.into_request(client).await?;
    if !is_from_file {
        new.start_date = opens.to_string();
        new.end_date = closes.to_string();
        new.timing = Some(Timing::from(args.timing).into());
        new.revote = Some(RevoteRule::from(args.revote).into());
        new.results = Some(ResultVisibility::from(args.results).into());
        new.secrecy = args.open.then_some(SecrecyRule::Open).or(args.secret.then_some(SecrecyRule::Secret));
        new.sealing = args.sealing.to_model();
        new.proxies = args.proxies.to_model();
    }
    let election = client.office().create_full(&new, terms.as_ref()).await?.election;
    if args.members_only {
        client.office().election(election.id).set_members_only(true).await?;
    }
    let text = describe(&election, Scale::WHOLE, &context.out)?;
    if election.closes_at != NO_END && election.definition.as_ref().is_some_and(|definition| definition.timing == Timing::Officer) {
        context.out.note(
            "you open and close this election yourself, so voters are not shown its times; --timing fixed makes them binding",
        );
    }
    note_single_votes(&election, &context.out);
    context.out.result(&election.full, || {
        let id = election.id;
        let is_nominated = election.full.contests.iter().any(|contest| contest.nominated == Some(true));
        let nominate = if is_nominated {
            format!("  voting nominations call {id} --deadline TIME\n  voting nominations mail {id}\n  voting nominations close {id}\n")
        } else {
            String::new()
        };
        format!("{text}\nNext:\n  voting voters add {id} FILE\n{nominate}  voting elections announce {id}\n  voting elections open {id}\n")
    })
}
