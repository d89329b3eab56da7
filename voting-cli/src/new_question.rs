//! The options that define what is asked, shared by `elections create` and `meetings ask`.

mod statutes;

use std::path::PathBuf;

use voting_client::draft_file::{DraftFile, LocalFiles};
use voting_core::count::{QuorumOf, Thresholds, Ties};
use voting_core::election::{Contest, CountMethodId, Majority, Order};
use voting_gateway::api::full::{NewContest, NewElection};

use self::statutes::StatuteArgs;
use crate::client::Client;
use crate::draft_files;
use crate::exit::Result;
use crate::majority::MajorityArgs;
use crate::output::Output;
use crate::rules::{OrderChoice, QuorumOfChoice, SettingArgs, TiesChoice, methods};

/// One question, or a file with several.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct QuestionArgs {
    /// Take everything from a file in TOML or JSON, as `voting elections draft` writes it
    #[arg(long, value_name = "FILE", conflicts_with_all = ["title", "candidate", "nominated", "description", "question", "method", "rules", "unranked", "earlier_stages", "tie_order", "seats", "max", "max_score", "majority", "majority_of", "quorum", "quorum_of", "ties", "order", "no_blank"], conflicts_with_all = statutes::IDS)]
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
    #[arg(long, value_name = "NAME", required_unless_present_any = ["file", "motion", "nominated"])]
    candidate: Vec<String>,
    /// Let the members nominate the candidates: see `voting nominations`. With --motion, keep a place for their motions
    #[arg(long)]
    nominated: bool,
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
    /// The rule for ties [default: fail between answers like Yes and No and in a meeting with a casting vote, otherwise lot]
    #[arg(long, value_enum, value_name = "RULE")]
    ties: Option<TiesChoice>,
    /// The order in which voters see the options
    #[arg(long, value_enum, default_value_t = OrderChoice::Listed)]
    order: OrderChoice,
    /// Refuse blank ballots
    #[arg(long)]
    no_blank: bool,
    #[command(flatten)]
    statutes: StatuteArgs,
}

impl QuestionArgs {
    /// Reads the file that takes the place of the other options, if there is one.
    pub(crate) fn read_file(&self, out: &Output) -> Result<Option<DraftFile>> {
        self.file.as_deref().map(|path| draft_files::read(path, out)).transpose()
    }

    /// Uploads the files that the options name, and returns the request. It has only texts, the question and paper.
    pub(crate) async fn into_request(self, client: &Client) -> Result<NewElection> {
        let (mut new, mut contest, files) = from_options(self)?;
        files.add_to(&mut contest, client).await?;
        new.contests = Some(vec![contest]);
        Ok(new)
    }
}

/// Returns the election without its question, the question, and the files that are still to be uploaded.
fn from_options(args: QuestionArgs) -> Result<(NewElection, NewContest, LocalFiles)> {
    let names = args.statutes.options(args.candidate);
    let title = args.title.unwrap_or_default();
    let method = args.settings.method(args.method).unwrap_or(CountMethodId::Plurality);
    let rules = args.settings.rules(method);
    let (settings, tie_order) = (rules.checked_settings()?, rules.resolve_tie_order("the election", &names, &[])?);
    let usual = Contest::new(title.as_str(), method, &names);
    let (paper, required) = (args.statutes.paper(), args.majority.required()?);
    let mut contest = NewContest::new(args.question.unwrap_or_else(|| title.clone()), method, &usual.options);
    let files = args.statutes.add_to(&mut contest, &usual)?;
    // Older gateways know a majority only by its name.
    let majority = required.map_or(Majority::MostVotes, |required| Thresholds::default().with_required(required).majority());
    contest.required_majority = required.filter(|_| majority == Majority::MostVotes).map(Into::into);
    contest.seats = Some(args.seats);
    contest.min = Some(1);
    contest.max = args.max.or((!args.nominated).then_some(usual.max));
    contest.nominated = args.nominated.then_some(true);
    contest.allow_blank = Some(!args.no_blank);
    contest.max_score = args.max_score;
    contest.majority = (majority != Majority::MostVotes).then(|| majority.into());
    contest.quorum_percent = (args.quorum > 0).then_some(args.quorum);
    contest.quorum_of = args.quorum_of.map(|choice| QuorumOf::from(choice).into());
    contest.ties = args.ties.map(|choice| Ties::from(choice).into());
    contest.order = (args.order != OrderChoice::Listed).then(|| Order::from(args.order).into());
    contest.unranked = settings.unranked.map(Into::into);
    contest.earlier_stages = settings.earlier_stages.map(Into::into);
    contest.tie_order =
        (!tie_order.is_empty()).then(|| tie_order.iter().filter_map(|place| names.get(usize::from(*place)).cloned()).collect());

    let mut election = NewElection::default();
    election.title = title;
    election.description = args.description.unwrap_or_default();
    election.paper = paper;
    Ok((election, contest, files))
}
