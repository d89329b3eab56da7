//! `voting elections create`: a draft, from the command line or from a file.

mod local_files;
mod statutes;

use std::path::{Path, PathBuf};
use std::time::Duration;

use serde_json::Value;
use voting_core::Timestamp;
use voting_core::count::{QuorumOf, Thresholds, Ties};
use voting_core::election::{Contest, CountMethodId, Majority, Order, ResultVisibility, RevoteRule, Timing};
use voting_gateway::api::{
    NO_END, NO_START, NewCharter, NewContest, NewElection, NewElectionNotes, NewQuestion, NewTerms, SecrecyRule,
};

use self::local_files::LocalFiles;
use self::statutes::StatuteArgs;
use super::show::describe;
use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local_time::parse_time;
use crate::majority::MajorityArgs;
use crate::naming::resolve;
use crate::rules::{
    OrderChoice, QuorumOfChoice, ResultsChoice, RevoteChoice, SealingArgs, SettingArgs, TiesChoice, TimingChoice, methods,
};
use crate::session::now;
use crate::state;

/// The default of --closes, from now.
const DEFAULT_PERIOD: Duration = Duration::from_secs(7 * 86_400);

/// Create a draft election (organisers).
///
/// Define one question with the options below, or several with --file: a JSON file in the format of POST /elections. Times are
/// absolute (2026-05-01T08:00:00Z) or relative (now, +90m, +2h, +7d). By default you open and close voting yourself, and need no
/// times. With --timing fixed the election opens and closes by itself, and voters are told when.
///
/// Ballots are secret. The server holds the key, so whoever operates it could decrypt them. To have trustees guard the key
/// instead, name them with --trustee, or reuse those of an earlier election with --key-of. If the office has trustees of its own,
/// they are the default. With --open the office can read the ballots.
///
/// Next steps: `voters add`, `elections publish`, `elections open`.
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
  voting elections create --file election.json

election.json with two questions:
  {\"title\": \"Assembly\", \"start_date\": \"2026-05-01T08:00:00Z\", \"end_date\": \"2026-05-08T18:00:00Z\",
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
pub(super) struct Args {
    /// Take everything from a JSON file
    #[arg(long, value_name = "FILE", conflicts_with_all = ["title", "candidate", "description", "question", "method", "rules", "unranked", "earlier_stages", "tie_order", "seats", "max", "max_score", "majority", "majority_of", "quorum", "quorum_of", "ties", "order", "no_blank", "opens", "closes", "timing", "revote", "results", "open", "secret", "trustees"], conflicts_with_all = statutes::IDS)]
    file: Option<PathBuf>,
    /// Title
    #[arg(long, required_unless_present = "file")]
    title: Option<String>,
    /// Description
    #[arg(long)]
    description: Option<String>,
    /// The question, if it is not the title
    #[arg(long)]
    question: Option<String>,
    /// A candidate or an answer; repeat it, in the order of the ballot
    #[arg(long, value_name = "NAME", required_unless_present_any = ["file", "motion"])]
    candidate: Vec<String>,
    /// The count method [default: plurality]
    #[arg(long, value_name = "METHOD", value_parser = methods())]
    method: Option<CountMethodId>,
    #[command(flatten)]
    settings: SettingArgs,
    /// Number of seats
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..))]
    seats: u16,
    /// Number of options that a voter may mark, rank or score [default: one with plurality and lists, otherwise all]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    max: Option<u16>,
    /// Highest score, with --method score [default: 5]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=100))]
    max_score: Option<u16>,
    #[command(flatten)]
    majority: MajorityArgs,
    /// Percentage of the roll that must have voted for anyone to win
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u8).range(0..=100))]
    quorum: u8,
    /// The total that --quorum is a percentage of [default: voters]
    #[arg(long, value_enum, value_name = "WHAT", requires = "quorum")]
    quorum_of: Option<QuorumOfChoice>,
    /// The rule for ties [default: fail between answers like Yes and No, otherwise lot]
    #[arg(long, value_enum, value_name = "RULE")]
    ties: Option<TiesChoice>,
    /// The order in which voters see the options
    #[arg(long, value_enum, default_value_t = OrderChoice::Listed)]
    order: OrderChoice,
    /// Refuse blank ballots
    #[arg(long)]
    no_blank: bool,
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
    statutes: StatuteArgs,
}

pub(super) async fn run(client: &Client, context: &Context, args: Args) -> Result<()> {
    client.signed_in().await?;
    let terms = match &args.key_of {
        Some(earlier) => Some(NewTerms { key_of: Some(resolve(client, earlier).await?.to_string()), ..NewTerms::default() }),
        None => args.short_ceremony.then(|| NewTerms { short_ceremony: Some(true), ..NewTerms::default() }),
    };
    let (mut new, files) = match &args.file {
        Some(path) => from_file(path)?,
        None => from_options(args)?,
    };
    for (files, question) in files.into_iter().zip(&mut new.notes.contests) {
        files.add_to(question, client).await?;
    }
    let shown = match terms {
        Some(terms) => client.office().create_with_terms(&new, &terms).await?,
        None => client.office().create_from(&new).await?,
    };
    let (election, text) = (&shown.election, describe(&shown, &context.out)?);
    if election.closes_at != NO_END && election.definition.as_ref().is_some_and(|definition| definition.timing == Timing::Officer) {
        context.out.note(
            "you open and close this election yourself, so voters are not shown its times; --timing fixed makes them binding",
        );
    }
    context.out.result(&shown, || {
        let id = election.id;
        format!("{text}\nNext:\n  voting voters add {id} FILE\n  voting elections publish {id}\n  voting elections open {id}\n")
    })
}

/// Returns the request in a file, and the files of each of its contests.
fn from_file(path: &Path) -> Result<(NewCharter, Vec<LocalFiles>)> {
    let wrong = |reason: String| {
        let what = format!("{} is no election: {reason}", path.display());
        CliError::usage(what, "`voting elections create --help` shows the form of the file")
    };
    let bytes = std::fs::read(path).map_err(|error| state::io_error("read", path, &error))?;
    let mut request: Value = serde_json::from_slice(&bytes).map_err(|error| wrong(error.to_string()))?;
    let contests = request.get_mut("contests").and_then(Value::as_array_mut).into_iter().flatten();
    let files =
        contests.map(|contest| LocalFiles::take_from(contest, state::parent(path))).collect::<Result<_, _>>().map_err(wrong)?;
    Ok((serde_json::from_value(request).map_err(|error| wrong(error.to_string()))?, files))
}

/// Like [`from_file`], for the one question that the options define.
fn from_options(args: Args) -> Result<(NewCharter, Vec<LocalFiles>)> {
    let names = args.statutes.options(args.candidate);
    let title = args.title.unwrap_or_default();
    let method = args.settings.method(args.method).unwrap_or(CountMethodId::Plurality);
    let rules = args.settings.rules(method);
    let (settings, tie_order) = (rules.checked_settings()?, rules.resolve_tie_order("the election", &names, &[])?);
    let usual = Contest::new(title.as_str(), method, &names);
    let (paper, required) = (args.statutes.paper(), args.majority.required()?);
    let (question, files) = args.statutes.into_question(&usual)?;
    // Older gateways know a majority only by its name.
    let majority = required.map_or(Majority::MostVotes, |required| Thresholds::default().with_required(required).majority());
    let question =
        NewQuestion { required_majority: required.filter(|_| majority == Majority::MostVotes).map(Into::into), ..question };
    let contest = NewContest {
        seats: Some(args.seats),
        min: Some(1),
        max: Some(args.max.unwrap_or(usual.max)),
        allow_blank: Some(!args.no_blank),
        max_score: args.max_score,
        majority: (majority != Majority::MostVotes).then(|| majority.into()),
        quorum_percent: (args.quorum > 0).then_some(args.quorum),
        quorum_of: args.quorum_of.map(|choice| QuorumOf::from(choice).into()),
        ties: args.ties.map(|choice| Ties::from(choice).into()),
        order: (args.order != OrderChoice::Listed).then(|| Order::from(args.order).into()),
        unranked: settings.unranked.map(Into::into),
        earlier_stages: settings.earlier_stages.map(Into::into),
        tie_order: (!tie_order.is_empty())
            .then(|| tie_order.iter().filter_map(|place| names.get(usize::from(*place)).cloned()).collect()),
        ..NewContest::new(args.question.unwrap_or_else(|| title.clone()), method, &usual.options)
    };
    let (opens, closes) = match (Timing::from(args.timing), args.opens, args.closes) {
        (Timing::Officer, None, None) => (NO_START, NO_END),
        (_, opens, closes) => (opens.unwrap_or_else(now), closes.unwrap_or_else(|| now().saturating_add(DEFAULT_PERIOD))),
    };
    let election = NewElection {
        title,
        description: args.description.unwrap_or_default(),
        start_date: opens.to_string(),
        end_date: closes.to_string(),
        contests: Some(vec![contest]),
        timing: Some(Timing::from(args.timing).into()),
        revote: Some(RevoteRule::from(args.revote).into()),
        results: Some(ResultVisibility::from(args.results).into()),
        secrecy: args.open.then_some(SecrecyRule::Open).or(args.secret.then_some(SecrecyRule::Secret)),
        sealing: args.sealing.to_model(),
        ..NewElection::default()
    };
    Ok((NewCharter { election, notes: NewElectionNotes { contests: vec![question], paper, proxies: None } }, vec![files]))
}
