//! `voting count`: counts a file of ballots offline.

use std::path::PathBuf;

use serde_json::json;
use voting_count::{Contest, CountMethodId, MAX_SCORE, Rules, Seed, Thresholds, Ties};

use crate::ballots::{self, Columns};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files;
use crate::majority::MajorityArgs;
use crate::naming::find_listed_option;
use crate::output::{Format, sanitize};
use crate::rules::{MarkArgs, PaperArgs, QuorumOfChoice, SettingArgs, TiesChoice, methods};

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

Ties:
  Where all candidates are answers, such as Yes and No, a tie fails; between people and lists a lot
  decides. --ties chooses. Lots are drawn from the file's SHA-256, so anyone can reproduce them, but
  the file's author could vary it until the lot suits them. Where that matters, agree on a --seed
  that nobody can know or choose before the file is fixed, such as a future lottery draw, or draw an
  order with --tie-order.

  Of lists with equal averages, the one with more votes comes first. With --ties lot, the lot or the
  tie order settles that too.

Fields of --output json:
  Votes and ballots are decimal strings, to preserve precision. Indices start at 0. The parameters
  title, method, seats, rules, roll, roll_weight and max_score appear where they apply.

  version    1; changes only for incompatible changes
  file       name, sha256, format (blt, csv-ranks, …)
  settings   if set: overvote, skipped_ranks, unranked, earlier_stages, tie_order (names)
  ballots    total, valid, blank, invalid; with --weighted they are weights, and heads is the number
  lots       seed, and its source in from: file, seed or text. A given text becomes the seed by
             SHA-256 with the tag voting/count-seed/v1
  ties       lot or fail
  decision   elected, no_quorum, no_majority, tied or no_votes
  share_of   the votes that equal 100%
  elected    names, in order of election
  carried    with --motion: true or false. The options are then for and against, in this order
  vacant_seats
             with --reopen: the seats that it won. It is never among the elected
  write_ins  if any: names of the pooled write-ins that were excluded first; in options they are
             withdrawn
  options[]  option (index), name, total, share (percent), seats, elected, withdrawn, place (from 1)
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
  list_ties[]
             if any: equal averages of lists, where more votes come first: round, options, picked,
             and decides_a_seat
  command    repeats the count")]
pub(crate) struct Args {
    /// The file of ballots
    file: PathBuf,
    /// The count method. A motion needs none
    #[arg(long, value_name = "METHOD", value_parser = methods())]
    method: Option<CountMethodId>,
    #[command(flatten)]
    paper: PaperArgs,
    #[command(flatten)]
    marks: MarkArgs,
    #[command(flatten)]
    settings: SettingArgs,
    /// Number of seats [default: from the file, or 1]
    #[arg(long, value_name = "N")]
    seats: Option<u16>,
    /// A candidate who has withdrawn, by name; may be given several times
    #[arg(long, value_name = "NAME")]
    withdrawn: Vec<String>,
    /// The option that means "re-open nominations". The seats that it wins stay vacant
    #[arg(long, value_name = "NAME")]
    reopen: Option<String>,
    /// Count a motion, and say whether it is carried. Words such as Yes and No are recognised; blank ballots abstain
    #[arg(long, conflicts_with = "reopen")]
    motion: bool,
    /// The answer that supports the motion, if the file has other words than those like Yes and No
    #[arg(long = "for", value_name = "ANSWER", requires = "motion", allow_hyphen_values = true)]
    in_favour: Option<String>,
    #[command(flatten)]
    majority: MajorityArgs,
    /// Percentage of the roll that must have voted (plurality, approval and score)
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u8).range(0..=100))]
    quorum: u8,
    /// The total that --quorum is a percentage of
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
    /// The rule for ties [default: fail between answers like Yes and No, otherwise lot; between lists, more votes and then lot]
    #[arg(long, value_enum, value_name = "WHAT")]
    ties: Option<TiesChoice>,
    /// Highest score of the scale [default: the highest in the file]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=i64::from(MAX_SCORE)))]
    max_score: Option<u16>,
    /// Seed for drawing lots: 64 hexadecimal digits, or any text [default: the hash of the file]
    #[arg(long, value_name = "SEED")]
    seed: Option<String>,
    /// Title of the report, if not the file's own
    #[arg(long)]
    title: Option<String>,
    /// File for the report [default: standard output]
    #[arg(long, short = 'o', value_name = "FILE")]
    out: Option<PathBuf>,
    /// Overwrite an existing file
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    columns: Columns,
}

pub(crate) fn run(args: Args, context: &Context) -> Result<()> {
    let method = args.settings.method(args.method).or(args.motion.then_some(CountMethodId::Plurality));
    let method = method.ok_or_else(|| {
        CliError::usage(
            "no count method is given",
            "add --motion for a motion, or else --method or --rules; `voting count --help` lists the methods",
        )
    })?;
    let required = args.majority.required()?;
    if required.is_some_and(|required| required.base() == voting_core::count::MajorityBase::Present) {
        return Err(CliError::usage(
            "a file does not say who was present",
            "say --majority-of entitled, and give their number with --roll",
        ));
    }
    if args.motion && args.ties.map(Ties::from).is_some_and(|ties| ties != Ties::Fail) {
        return Err(CliError::usage("a tied motion is rejected, so no lot is drawn", "leave out --ties"));
    }
    let mut source = ballots::read(&args.file, &args.columns.reading(method), &args.columns.meanings(), &context.out)?;
    source.file = args.marks.apply_to(source.file);
    if let Some(answer) = &args.in_favour {
        source.file = source.file.with_for(answer);
    }
    let thresholds = Thresholds { quorum_percent: args.quorum, ..Thresholds::default() }.with_quorum_of(args.quorum_of.into());
    let mut rules = Rules {
        seats: args.seats,
        withdrawn: args.withdrawn,
        thresholds: required.map_or(thresholds, |required| thresholds.with_required(required)),
        ties: args.motion.then_some(Ties::Fail).or(args.ties.map(Ties::from)),
        roll: args.roll,
        is_weighted: args.weighted,
        roll_weight: args.roll_weight,
        max_score: args.max_score,
        seed: args.seed.as_deref().map_or(Seed::File, Seed::parse),
        title: args.title,
        ..args.settings.on_paper(method, args.paper)
    };
    if args.motion {
        rules.thresholds = rules.thresholds.as_motion();
    }
    let source = source.settle_doubts(&rules)?;
    // Only now are the options' indices final.
    if let Some(name) = &args.reopen {
        let options = Contest::new(source.name.as_str(), method, &source.file.candidates);
        rules.thresholds = rules.thresholds.with_reopen(find_listed_option(&options, name)?);
    }
    source.file.notes_for_count().iter().for_each(|note| context.out.note(ballots::note_text(note)));
    let counted = source.count(&rules)?;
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
