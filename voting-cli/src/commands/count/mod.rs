//! `voting count`: counts a file of ballots offline.

use std::path::PathBuf;

use serde_json::json;
use voting_ballot_files::FileCounter;
use voting_ballot_files::internal::syntax::shares::parse_share;
use voting_ballot_files::report::WaitingTie;
use voting_ballot_files::rules::{MethodName, RulesFile};
use voting_client::api::AskedFor;
use voting_count::bylaws::Bar;
use voting_count::{Contest, Edition, MAX_SCORE, MajorityBase, QuorumOf, Rules, Seed, Thresholds, Ties};
use voting_gateway::tie_without_election;

use crate::ballots::{self, Columns};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::majority::MajorityArgs;
use crate::naming::find_listed_option;
use crate::output::{Format, Output, sanitize};
use crate::own_rules::{HEADING, OwnRules, Quorum, Shared, TieRule, any_methods};
use crate::rules::{MarkArgs, PaperArgs, QuorumOfChoice, SettingArgs};
use crate::{files, open_tie};

/// Count a file of ballots, by any method, without a server
///
/// The file can be a table (CSV, Excel, LibreOffice) from a form, a voting machine or a person; BLT; PrefLib; cast vote records;
/// or rankings such as `4: Ada > Bob`. `-` is standard input. Standard error says how its words and numbers were read. The
/// report shows every step, every tie and how it was broken, and all you need to repeat the count: the file's hash, the method
/// and the seed for lots.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting count ward1.blt --method scottish-stv
  voting count ward1.blt --method meek-stv --withdrawn 'Ada Archer' --output html -o ward1.html
  voting count board.csv --method schulze --output json
  voting count answers.xlsx --method instant-runoff --rank-columns 'Favourite,Runner-up'
  voting count mayor.csv --rules maine
  voting count motion.csv --method plurality --majority two-thirds --quorum 50 --roll 240
  voting count statutes.csv --motion --majority 3/4
  voting count hall.csv --motion --for Sell
  voting count poll.csv --method schulze --best highest
  voting count board.blt --method meek-stv --reopen 'Re-open nominations'
  voting count shares.csv --method plurality --majority absolute --weighted --roll-weight 10000
  voting count lists.blt --method dhondt --seats 12 --seed 'drawn in public: 4 8 15 16 23 42'
  voting count lists.csv --method dhondt --seats 12 --vote-threshold 4/100
  voting count board.csv --method schulze --seats 5 --labels people.csv --at-most employer=2
  voting count council.csv --rules works-council.toml --labels people.csv

Ties:
  Where all candidates are answers, such as Yes and No, a tie fails; between people and lists a lot
  decides. --ties chooses. Lots are drawn from the file's SHA-256, so anyone can reproduce them, but
  the file's author could vary it until the lot suits them. Where that matters, agree on a --seed
  that nobody can know or choose before the file is fixed, such as a future lottery draw, or draw an
  order with --tie-order.

  Of lists with equal averages, the one with more votes comes first. With --ties lot, the lot or the
  tie order settles that too.

  --ties also takes steps, separated by commas: any of earlier-stages, first-stages, more-votes,
  beats-more and lowest:LABEL, and then one of lot, listed, person and fail. With person, the count
  stops and shows the tied, their figures and what each choice leads to; count again with --decide.

Fields of --output json:
  Votes and ballots are decimal strings, to preserve precision. Indices start at 0. The parameters
  title, method, seats, rules, roll, roll_weight and max_score appear where they apply.

  version    1; changes only for incompatible changes
  edition    with --edition, unless it is today's
  file       name, sha256, format (blt, csv-ranks, …)
  settings   if set: overvote, skipped_ranks, unranked, earlier_stages, tie_order (names)
  ballots    total, valid, blank, invalid; with --weighted they are weights, and heads is the number
  lots       seed, and its source in from: file, seed or text. A given text becomes the seed by
             SHA-256 with the tag voting/count-seed/v1. With --lot-question, also question
  ties       lot or fail, unless further rules have steps for them
  decision   elected, no_quorum, no_majority (also if further rules let nobody win), tied or
             no_votes
  share_of   the votes that equal 100%
  elected    names, in order of election; the people, if lists have any
  carried    with --motion: true or false. The options are then for and against, in this order
  vacant_seats
             with --reopen, or an option such as None of the above: the seats that it won. It is
             never among the elected
  write_ins  if any: names of the pooled write-ins that were excluded first; in options they are
             withdrawn
  options[]  option (index), name, total, share (percent), seats, elected, withdrawn, place (from 1).
             If a tie decided the last seat, total is the figure at that tie
  verdict    majority, quorum_percent, quorum_of, votes_needed (null: unreachable), ballots_needed,
             quorate. A majority without a name is required_majority instead: numerator,
             denominator, comparison (more-than or at-least) and base
  outcome    totals and seats per option; order, best first; and:
    rounds[] step, votes, exhausted, lost, quota, keep (Meek), elected. A step's kind is first,
             surplus (option, value), exclude (options), adjust, fill or seat (option, votes,
             divisor)
    pairs    preferences and paths (64-bit numbers, a against b at a·n+b); locked (winner, loser)
    ties[]   round, purpose, options, picked, and by, whose kind is lot, order, fails or
             earlier-round (round)
  working    if there is any: earlier[] (left_out and outcome of each count that a limit had
             repeated), left_out (of the last count), kept (seats from an earlier count), rejected
             (below None of the above), without_votes and either_way (winners however a tie ends)
  explanations
             if there are any: the working and the findings in sentences
  list_ties[]
             if any: equal averages of lists, where more votes come first: round, options, picked,
             and decides_a_seat
  command    repeats the count

  Under further rules, verdict is left out, the rounds show whom the method alone elected, and
  the options of a list election are its lists. There are also:

  rules      the rules, as a document that --rules reads; the name of a statute is then in statute
  findings   conditions, seated, substitutes, passed_over, shortfalls, lists, quota, against (no
             votes), ties and vacant; its figures are plain numbers. In a tie, the indices after
             those of the lists stand for the candidates in rules
  people[]   on lists: name, list, votes, elected, withdrawn, passed_over, substitute (from 1)")]
pub(crate) struct Args {
    /// The file of ballots
    file: PathBuf,
    /// The count method. A motion needs none, and --rules may name one
    #[arg(long, value_name = "METHOD", value_parser = any_methods())]
    method: Option<MethodName>,
    #[command(flatten)]
    paper: PaperArgs,
    #[command(flatten)]
    marks: MarkArgs,
    #[command(flatten)]
    settings: SettingArgs,
    /// Number of seats [default: from the file, or 1]
    #[arg(long, value_name = "N")]
    seats: Option<u16>,
    /// A candidate who has withdrawn, also from a closed list, by name; may be given several times
    #[arg(long, value_name = "NAME")]
    withdrawn: Vec<String>,
    /// The option that means "re-open nominations". The seats that it wins stay vacant
    #[arg(long, value_name = "NAME")]
    reopen: Option<String>,
    /// Count a motion, and say whether it is carried. Words such as Yes and No are recognised; blank ballots abstain
    #[arg(long, conflicts_with = "reopen")]
    motion: bool,
    /// The answer that supports the motion, if the file has other words than those like Yes and No
    #[arg(long = "for", value_name = "ANSWER", allow_hyphen_values = true)]
    in_favour: Option<String>,
    #[command(flatten)]
    majority: MajorityArgs,
    /// The share of the roll that must have voted: a percentage such as 25 or 33.33, or a fraction such as 1/3
    #[arg(long, value_name = "SHARE")]
    quorum: Option<Quorum>,
    /// The total that --quorum is a share of
    #[arg(long, value_enum, value_name = "WHAT", default_value_t = QuorumOfChoice::Voters)]
    quorum_of: QuorumOfChoice,
    /// How many voters are on the roll
    #[arg(long, value_name = "N")]
    roll: Option<u64>,
    /// Treat each line as one ballot, and its number as a weight instead of a number of ballots
    #[arg(long)]
    weighted: bool,
    /// Total weight of the roll
    #[arg(long, value_name = "N", requires = "weighted")]
    roll_weight: Option<u64>,
    /// The rule for ties: lot, fail, or steps such as beats-more,lot [default: fail between answers like Yes and No, otherwise lot;
    /// between lists, more votes and then lot]
    #[arg(long, value_name = "STEPS")]
    ties: Option<TieRule>,
    /// Highest score of the scale [default: the highest in the file]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=i64::from(MAX_SCORE)))]
    max_score: Option<u16>,
    /// Seed for drawing lots: 64 hexadecimal digits, or any text [default: the hash of the file]
    #[arg(long, value_name = "SEED")]
    seed: Option<String>,
    /// Draw the lots of an election's question with this number. `voting export` gives it, with the election's --seed
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..))]
    lot_question: u16,
    /// The edition of the counting rules: 1 repeats a result that a release up to 0.1.3 would certify [default: 2, today's]
    #[arg(long, value_name = "N", value_parser = parse_edition)]
    edition: Option<Edition>,
    /// Title of the report, if not the file's own
    #[arg(long)]
    title: Option<String>,
    /// File for the report [default: standard output]
    #[arg(long, short = 'o', value_name = "FILE")]
    out: Option<PathBuf>,
    /// Overwrite an existing file
    #[arg(long)]
    force: bool,
    /// The share of the valid votes that a list or candidate needs to stay in the count, such as 4/100 or 5%
    #[arg(long = "vote-threshold", alias = "threshold", value_name = "SHARE", value_parser = parse_share, help_heading = HEADING)]
    threshold: Option<Bar>,
    #[command(flatten)]
    own: OwnRules,
    /// The one who is picked in a tie that a person decides; may be given several times
    #[arg(long, value_name = "NAME", help_heading = HEADING)]
    decide: Vec<String>,
    /// Who decided and how, for the report
    #[arg(long, value_name = "WORDS", requires = "decide", allow_hyphen_values = true, help_heading = HEADING)]
    decided_by: Option<String>,
    #[command(flatten)]
    columns: Columns,
}

pub(crate) fn run(args: Args, context: &Context) -> Result<()> {
    if let Some(warning) = args.quorum.and_then(Quorum::warning) {
        context.out.warn(warning);
    }
    let mut counter = counter(&args, &context.out)?;
    let mut source = ballots::read_for(&mut counter, &args.file, &args.columns, &context.out)?;
    source.file = args.marks.apply_to(source.file);
    if let Some(answer) = &args.in_favour {
        source.file = source.file.with_for(answer);
    }
    let mut source = counter.settle_doubts_without_notes(source)?;
    // Only now are the options' indices final.
    if let Some(name) = &args.reopen {
        let options = Contest::new(source.name.as_str(), counter.rules.method, &source.file.candidates);
        counter.rules.thresholds = counter.rules.thresholds.with_reopen(find_listed_option(&options, name)?);
    }
    counter.add_notes(&mut source);
    source.file.notes_for_count().iter().for_each(|note| context.out.note(ballots::note_text(note)));
    let title = args.title.clone().unwrap_or_else(|| source.name.clone());
    let (counted, waiting) = counter.count_with_outlook(source);
    let counted = counted.map_err(|error| {
        let mut error = CliError::from(error);
        if let Some(tie) = waiting.and_then(|waiting| describe_tie(waiting, title, counter.edition)) {
            error.what = format!("{}\n{}", error.what, tie.trim_end());
        }
        error
    })?;
    let report = match context.out.format() {
        Format::Table => sanitize(&counted.text()),
        Format::Json => counted.to_json()?,
        Format::Html => counted.page(),
        Format::Rctab => counted.to_rctab()?,
    };
    let Some(path) = &args.out else { return context.out.raw(report.as_bytes()) };
    files::write(path, &report, args.force)?;
    context.out.result(&json!({ "file": path, "title": counted.title(), "elected": counted.elected() }), || {
        format!("{} is written: {}", path.display(), counted.elected_line())
    })
}

/// Gives the figures of a tie, and what each name after --decide leads to.
fn describe_tie(waiting: WaitingTie, title: String, edition: Edition) -> Option<String> {
    let contest = Contest { title, ..waiting.contest };
    let mut tie = tie_without_election(&contest, &waiting.bylaws, edition, &waiting.outlook)?;
    // In a tie for exclusion, --decide always names who is excluded. Asking for the winner would get the opposite.
    if tie.ask_for == Some(AskedFor::Winner) {
        tie.ask_for = None;
    }
    Some(open_tie::describe(&tie))
}

/// Puts the options on top of the file of rules.
fn counter(args: &Args, out: &Output) -> Result<FileCounter> {
    let shared = Shared { file: args.settings.rules_file(), threshold: args.threshold, ties: args.ties.as_ref() };
    let mut file = args.own.file(shared, out)?.unwrap_or_default();
    let mut arguments = args.own.arguments(shared);
    file.method = args.method.or(args.settings.method(None).map(MethodName::from)).or(file.method);
    file.motion |= args.motion;
    let method = file.contest_method(None).ok_or_else(|| {
        CliError::usage(
            "no count method is given",
            "add --motion for a motion, or else --method or --rules; `voting count --help` lists the methods",
        )
    })?;
    let (required, ties) = (args.majority.required()?, args.ties.as_ref().and_then(TieRule::plain));
    check(args, &file, required.map(|required| required.base()), ties)?;
    let of = if args.weighted { QuorumOf::from(args.quorum_of) } else { QuorumOf::Voters };
    let mut thresholds = Thresholds::default();
    let takes_percent = method.takes_thresholds() && !file.apportions();
    match args.quorum.map(|quorum| (quorum, quorum.apply_to(&mut file, of, takes_percent))) {
        Some((_, Some(quorum_percent @ 1..))) => {
            thresholds = Thresholds { quorum_percent, ..thresholds }.with_quorum_of(args.quorum_of.into());
        }
        Some((quorum, _)) => {
            arguments.push(("quorum".to_owned(), quorum.to_string()));
            arguments.extend((of == QuorumOf::Weight).then(|| ("quorum-of".to_owned(), "weight".to_owned())));
        }
        None => {}
    }
    let rules = Rules {
        seats: args.seats,
        withdrawn: args.withdrawn.clone(),
        thresholds: required.map_or(thresholds, |required| thresholds.with_required(required)),
        ties,
        roll: args.roll,
        is_weighted: args.weighted,
        roll_weight: args.roll_weight,
        max_score: args.max_score,
        seed: args.seed.as_deref().map_or(Seed::File, Seed::parse),
        title: args.title.clone(),
        ..args.settings.clone().on_paper(method, args.paper)
    };
    let mut counter = FileCounter::new(rules, file);
    (counter.arguments, counter.decided, counter.decided_by) = (arguments, args.decide.clone(), args.decided_by.clone());
    counter.lot_contest = args.lot_question - 1;
    counter.edition = args.edition.unwrap_or(Edition::LATEST);
    Ok(counter)
}

fn parse_edition(text: &str) -> std::result::Result<Edition, String> {
    let edition = text.parse().ok().and_then(Edition::numbered);
    edition.ok_or_else(|| format!("the editions are numbered from 1 to {}", Edition::LATEST.number()))
}

/// Refuses options that do not go together. The file may be what makes the count a motion, so the parser cannot.
fn check(args: &Args, file: &RulesFile, base: Option<MajorityBase>, ties: Option<Ties>) -> Result<()> {
    let (what, next) = match file.motion {
        _ if base == Some(MajorityBase::Present) => {
            ("a file does not say who was present", "say --majority-of entitled, and give their number with --roll")
        }
        true if ties == Some(Ties::Lot) => ("a tied motion is rejected, so no lot is drawn", "leave out --ties"),
        true if args.reopen.is_some() => ("a motion has no nominations to re-open", "leave out --reopen"),
        false if args.in_favour.is_some() => ("--for names the answer that supports a motion", "add --motion"),
        _ => return Ok(()),
    };
    Err(CliError::usage(what, next))
}
