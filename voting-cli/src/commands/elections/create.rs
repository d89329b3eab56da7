//! `voting elections create`: a draft, from the command line or from a file.

use std::time::Duration;

use voting_ballot_files::internal::syntax::shares::parse_share;
use voting_client::api::motions::put_in_order;
use voting_core::Timestamp;
use voting_core::count::bylaws::Bar;
use voting_core::election::{Phase, ResultVisibility, RevoteRule, Timing};
use voting_gateway::api::full::NewElection;
use voting_gateway::api::{NO_END, NO_START, NewTerms, ParsedElection, Scale, SecrecyRule};

use super::show::{describe, note_single_votes, warn_of_rules};
use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local_time::{format_compact, parse_time};
use crate::naming::resolve;
use crate::new_question::QuestionArgs;
use crate::output::Output;
use crate::own_rules;
use crate::rules::{ProxyArgs, ResultsChoice, RevoteChoice, TimingChoice, TrusteeArgs};
use crate::session::now;

/// The default of --closes, from now.
const DEFAULT_PERIOD: Duration = Duration::from_secs(7 * 86_400);

/// A start that has passed by less than this was meant as "now".
const STILL_NOW: Duration = Duration::from_secs(3_600);

/// The options that an election file replaces, beside those of the question.
const IN_FILE: [&str; 13] = [
    "opens",
    "closes",
    "timing",
    "revote",
    "results",
    "open",
    "secret",
    "partner",
    "trustees",
    "threshold",
    "vote_threshold",
    "proxies",
    "striking",
];

/// The options that `-h` shows. Most elections need no others.
const COMMON: [&str; 12] =
    ["file", "title", "description", "candidate", "motion", "method", "seats", "max", "opens", "closes", "timing", "members_only"];

/// The headings of the other options in `--help`.
const HEADINGS: [(&str, &[&str]); 8] = [
    ("The ballot", &["question", "nominated", "reopen", "order", "no_blank", "max_score"]),
    ("Counting", &["majority", "majority_of", "quorum", "quorum_of", "ties", "tie_order", "unranked", "earlier_stages"]),
    (
        own_rules::HEADING,
        &["rules", "labels", "at_most", "at_least", "stv_limits", "substitutes", "quota", "among", "vote_threshold"],
    ),
    ("Texts and files", &["text", "text_file", "attach", "photo", "statement"]),
    ("Who may answer", &["groups", "except", "group_name", "by_head"]),
    ("Voting and results", &["revote", "results", "paper", "striking"]),
    ("Secrecy", &["open", "secret", "partner", "trustees", "threshold", "min_ballots", "short_ceremony", "key_of"]),
    ("Proxies", &["proxies", "proxy_percent", "proxy_either"]),
];

/// Create a draft election (organisers).
///
/// Define one question with the options below. For several, write a file with `voting elections draft`, and give it with --file.
/// Times are local ("2040-05-01 18:00"), in UTC (2040-05-01T16:00:00Z) or relative (now, +90m, +2h, +7d). By default you open and
/// close voting yourself, and need no times. With --timing fixed the election opens and closes by itself, and voters are told when.
///
/// Ballots are secret. The server holds the key, so whoever operates it could decrypt them. To have trustees guard the key
/// instead, name them with --trustee, or reuse those of an earlier election with --key-of. If the office has trustees of its own,
/// they are the default. If too many trustees lose their keys, there is no result. With --open the office can read the ballots. If
/// the server has a partner, --partner gives it half the key.
///
/// Next steps: `voters add`, `elections announce`, `elections open`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections create --title \"Board 2026\" --candidate Ada --candidate Bob
  voting elections create --title \"Board 2026\" --candidate Ada --candidate Bob --timing fixed --closes +7d
  voting elections create --title \"Which days?\" --method approval --max 3 --candidate Mon --candidate Tue --candidate Wed --open
  voting elections create --title Shed --candidate Yes --candidate No --partner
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
  voting elections create --title Board --method schulze --seats 5 --labels people.csv --at-most employer=2
  voting elections create --title Council --method dhondt --seats 9 --labels people.csv --vote-threshold 5%
  voting elections create --title \"Canon 12\" --rules three-houses.toml --among Clergy:Order=Priest
  voting elections create --file board.toml

board.toml with two questions:
  title = \"Assembly\"

  [[contests]]
  title = \"Chair\"
  options = [\"Ada\", \"Bob\"]

  [[contests]]
  title = \"Amend section 5\"
  motion = true
  majority = \"3/4\"")]
#[command(
    after_help = "--help has the options for majorities, quorums, further rules, groups, photos, trustees, paper and proxies."
)]
#[command(mut_arg("file", |file| file.conflicts_with_all(IN_FILE)), mut_args(arranged))]
pub(super) struct Args {
    #[command(flatten)]
    question: QuestionArgs,
    /// When voting opens [default with --timing fixed: now]
    #[arg(long = "starts", alias = "opens", value_name = "TIME", value_parser = parse_time)]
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
    /// Give half the key to this server's partner, so that neither can decrypt alone; see `voting partner --help`
    #[arg(long, conflicts_with_all = ["open", "secret", "short_ceremony", "key_of"])]
    partner: bool,
    #[command(flatten)]
    sealing: TrusteeArgs,
    /// Number of trustees needed to decrypt. Below the default, the server's operator could obtain two results and compare them
    /// [default: more than half of the people, plus the server if it is a trustee]
    #[arg(long, value_name = "T", value_parser = Threshold::parse)]
    threshold: Vec<Threshold>,
    /// The share of the valid votes that a list or candidate needs to stay in the count, such as 4/100 or 5%
    #[arg(long, value_name = "SHARE", value_parser = parse_share)]
    vote_threshold: Option<Bar>,
    /// Let the trustees make their key in two steps instead of five. Older programs cannot read such an election
    #[arg(long, conflicts_with_all = ["open", "secret"])]
    short_ceremony: bool,
    /// Use the trustees and the key of this election, and hold no ceremony. Older programs cannot read such an election
    #[arg(long, value_name = "ELECTION", conflicts_with_all = ["open", "secret", "trustees", "short_ceremony"])]
    key_of: Option<String>,
    #[command(flatten)]
    proxies: ProxyArgs,
    /// Announce that ineligible voters may be struck from the roll. The count then waits for `voting elections final-roll`
    #[arg(long, conflicts_with = "proxies")]
    striking: bool,
}

/// A value of `--threshold`. A share is the earlier way to say `--vote-threshold`.
#[derive(Debug, Clone, Copy)]
enum Threshold {
    Trustees(u16),
    Share(Bar),
}

impl Threshold {
    fn parse(text: &str) -> Result<Self, String> {
        match text.parse::<u16>() {
            Ok(trustees @ 1..) => Ok(Self::Trustees(trustees)),
            _ => parse_share(text).map(Self::Share).map_err(|advice| format!("{advice}, or a number of trustees")),
        }
    }
}

impl Args {
    /// Returns the number of trustees and the share of the votes.
    fn thresholds(&self) -> Result<(Option<u16>, Option<Bar>)> {
        let mut given = self.threshold.clone();
        if let Some(share) = self.vote_threshold {
            given.push(Threshold::Share(share));
        }
        let (trustees, share) = match *given.as_slice() {
            [] => (None, None),
            [Threshold::Share(share)] => (None, Some(share)),
            [Threshold::Trustees(number)] => (Some(number), None),
            [Threshold::Trustees(number), Threshold::Share(share)] | [Threshold::Share(share), Threshold::Trustees(number)] => {
                (Some(number), Some(share))
            }
            _ => {
                let next = "give one number of trustees with --threshold, and one share of the votes with --vote-threshold";
                return Err(CliError::usage("--threshold is given too often", next));
            }
        };
        match trustees.filter(|_| self.sealing.to_model(None).is_none()) {
            Some(number) => Err(CliError::usage(
                format!("--threshold {number} is a number of trustees, and none is named"),
                format!("name them with --trustee; for a share of the votes, write --vote-threshold {number}%"),
            )),
            None => Ok((trustees, share)),
        }
    }
}

/// Puts an option under its heading. Several commands share these options, and each needs them in another order.
fn arranged(option: clap::Arg) -> clap::Arg {
    let id = option.get_id().to_string();
    if COMMON.contains(&id.as_str()) {
        return option.help_heading(None::<&str>);
    }
    let heading = HEADINGS.iter().find(|(_, ids)| ids.contains(&id.as_str())).map_or("Other options", |(heading, _)| *heading);
    option.help_heading(heading).hide_short_help(true)
}

pub(super) async fn run(client: &Client, context: &Context, args: Args) -> Result<()> {
    args.sealing.check_beside(args.partner)?;
    let thresholds = args.thresholds()?;
    let file = args.question.read_file(&context.out)?;
    client.signed_in().await?;
    let terms = match &args.key_of {
        Some(earlier) => Some(NewTerms { key_of: Some(resolve(client, earlier).await?.to_string()), ..NewTerms::default() }),
        None => args.short_ceremony.then(|| NewTerms { short_ceremony: Some(true), ..NewTerms::default() }),
    };
    let is_members_only = args.members_only;
    let created = match file {
        Some(file) => file.create(client, terms.as_ref()).await?,
        None => {
            let mut new = request(args, thresholds, client, &context.out).await?;
            for note in put_in_order(&mut new) {
                context.out.warn(note);
            }
            client.office().create_full(&new, terms.as_ref()).await?
        }
    };
    let election = created.election;
    if is_members_only {
        client.office().election(election.id).set_members_only(true).await?;
    }
    let text = describe_new(&election, &context.out)?;
    context.out.result(&election.full, || text)
}

/// Returns the request that the options define.
async fn request(args: Args, (trustees, share): (Option<u16>, Option<Bar>), client: &Client, out: &Output) -> Result<NewElection> {
    let (opens, closes) = match (Timing::from(args.timing), args.opens, args.closes) {
        (Timing::Officer, None, None) => (NO_START, NO_END),
        (_, opens, closes) => (opens.unwrap_or_else(now), closes.unwrap_or_else(|| now().saturating_add(DEFAULT_PERIOD))),
    };
    let mut new = args.question.into_request(client, share, None, out).await?;
    new.start_date = opens.to_string();
    new.end_date = closes.to_string();
    new.timing = Some(Timing::from(args.timing).into());
    new.revote = Some(RevoteRule::from(args.revote).into());
    new.results = Some(ResultVisibility::from(args.results).into());
    new.secrecy = args.open.then_some(SecrecyRule::Open).or(args.secret.then_some(SecrecyRule::Secret));
    new.partner = args.partner.then_some(true);
    new.sealing = args.sealing.to_model(trustees);
    new.striking = args.striking.then_some(true);
    new.proxies = args.proxies.to_model();
    Ok(new)
}

/// Formats a new draft with its next steps, and points out the defaults that may surprise.
pub(super) fn describe_new(election: &ParsedElection, out: &Output) -> Result<String> {
    let text = describe(election, Scale::WHOLE, out)?;
    if election.closes_at != NO_END && election.definition.as_ref().is_some_and(|definition| definition.timing == Timing::Officer) {
        out.note("you open and close this election yourself, so voters are not shown its times; --timing fixed makes them binding");
    }
    warn_of_past_start(election, out);
    warn_of_rules(election, out);
    note_single_votes(election, out);
    let id = election.id;
    let is_nominated = election.full.contests.iter().any(|contest| contest.nominated == Some(true));
    let nominate = if is_nominated {
        format!("  voting nominations call {id} --closes TIME\n  voting nominations mail {id}\n  voting nominations close {id}\n")
    } else {
        String::new()
    };
    let open = if is_fixed(election) { String::new() } else { format!("  voting elections open {id}\n") };
    Ok(format!("{text}\nNext:\n  voting voters add {id} FILE\n{nominate}  voting elections announce {id}\n{open}"))
}

/// Points out a draft whose start has passed, as it has in a copy of last year's file.
pub(super) fn warn_of_past_start(election: &ParsedElection, out: &Output) {
    let is_draft = matches!(election.phase, Phase::Draft | Phase::Ready);
    if is_draft && is_fixed(election) && election.opens_at.saturating_add(STILL_NOW) < now() {
        out.warn(format!(
            "the start, {}, has passed: voting opens as soon as the election is announced, and its record keeps that date",
            format_compact(election.opens_at)
        ));
    }
}

fn is_fixed(election: &ParsedElection) -> bool {
    election.definition.as_ref().is_some_and(|definition| definition.timing == Timing::Fixed)
}
