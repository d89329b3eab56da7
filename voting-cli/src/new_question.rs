//! The options that define what is asked, shared by `elections create` and `meetings ask`.

mod groups;
mod statutes;

use std::path::PathBuf;

use voting_ballot_files::rules::{MethodName, RulesFile};
use voting_client::api::fitting::fill_in;
use voting_client::api::published_labels::notes_on_unselected_values;
use voting_client::draft_file::{DraftFile, LocalFiles, set_rules};
use voting_client::office::Meeting;
use voting_core::count::bylaws::Bar;
use voting_core::count::{QuorumOf, Thresholds, Ties};
use voting_core::election::{Contest, CountMethodId, Majority, Order};
use voting_gateway::api::full::{NewContest, NewElection};

use self::groups::Among;
use self::statutes::StatuteArgs;
use crate::client::Client;
use crate::exit::{CliError, Result};
use crate::majority::MajorityArgs;
use crate::output::Output;
use crate::own_rules::{self, HEADING, OwnRules, Quorum, Shared, TieRule, any_methods};
use crate::rules::{OrderChoice, QuorumOfChoice, SettingArgs, or_saved};
use crate::{draft_files, saved_rules};

/// One question, or a file with several.
#[derive(Debug, clap::Args)]
#[group(skip)]
#[command(mut_arg("rules", or_saved))]
pub(crate) struct QuestionArgs {
    /// Take everything from a file in TOML or JSON, as `voting elections draft` writes it
    #[arg(long, value_name = "FILE", conflicts_with_all = ["title", "candidate", "nominated", "description", "question", "method", "rules", "unranked", "earlier_stages", "tie_order", "seats", "max", "max_score", "majority", "majority_of", "quorum", "quorum_of", "ties", "order", "no_blank", "among"], conflicts_with_all = statutes::IDS, conflicts_with_all = own_rules::IDS)]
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
    #[arg(long, value_name = "NAME", required_unless_present_any = ["file", "motion", "nominated", "rules", "labels"])]
    candidate: Vec<String>,
    /// Let the members nominate the candidates: see `voting nominations`. With --motion, keep a place for their motions
    #[arg(long)]
    nominated: bool,
    /// The count method [default: plurality]
    #[arg(long, value_name = "METHOD", value_parser = any_methods())]
    method: Option<MethodName>,
    #[command(flatten)]
    settings: SettingArgs,
    /// Number of seats [default: 1]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    seats: Option<u16>,
    /// Number of options that a voter may mark, rank or score [default: one with plurality and lists, otherwise all]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    max: Option<u16>,
    /// Highest score, with --method score [default: 5]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=100))]
    max_score: Option<u16>,
    #[command(flatten)]
    majority: MajorityArgs,
    /// The share of the roll that must have voted for anyone to win: a percentage such as 25, or a fraction such as 1/3
    #[arg(long, value_name = "SHARE")]
    quorum: Option<Quorum>,
    /// The total that --quorum is a share of [default: voters]
    #[arg(long, value_enum, value_name = "WHAT", requires = "quorum")]
    quorum_of: Option<QuorumOfChoice>,
    /// The rule for ties: lot, fail, or steps such as earlier-stages,person; `voting count --help` lists them
    /// [default: fail between answers like Yes and No, and between candidates if the chair has a casting vote; otherwise lot]
    #[arg(long, value_name = "STEPS")]
    ties: Option<TieRule>,
    /// The order in which voters see the options
    #[arg(long, value_enum, default_value_t = OrderChoice::Listed)]
    order: OrderChoice,
    /// Refuse blank ballots
    #[arg(long)]
    no_blank: bool,
    #[command(flatten)]
    statutes: StatuteArgs,
    #[command(flatten)]
    own: OwnRules,
    /// Who is in a group that the rules name, as in Clergy:Order=Priest; repeat it for more [default: the member list's group of
    /// that name]
    #[arg(long, value_name = "NAME:COLUMN=VALUE", help_heading = HEADING)]
    among: Vec<Among>,
}

impl QuestionArgs {
    /// Reads the file that takes the place of the other options, if there is one.
    pub(crate) fn read_file(&self, out: &Output) -> Result<Option<DraftFile>> {
        self.file.as_deref().map(|path| draft_files::read(path, out)).transpose()
    }

    /// Uploads the files that the options name, and returns the request. It has only texts, the question and paper. `threshold` is the
    /// share of `--vote-threshold`, which each command declares itself.
    pub(crate) async fn into_request(
        self,
        client: &Client,
        threshold: Option<Bar>,
        meeting: Option<&Meeting>,
        out: &Output,
    ) -> Result<NewElection> {
        if let Some(warning) = self.quorum.and_then(Quorum::warning) {
            out.warn(warning);
        }
        let saved = match self.settings.saved_rules() {
            Some(name) => {
                saved_rules::parse(&saved_rules::find(client, name, "there is no file, statute or set of saved rules").await?)?
            }
            None => RulesFile::default(),
        };
        let shared = Shared { file: self.settings.rules_file(), threshold, ties: self.ties.as_ref() };
        let rules = self.own.file_or(saved, shared, out)?.unwrap_or_default();
        for note in notes_on_unselected_values(&rules.bylaws) {
            out.warn(note);
        }
        let named: Vec<String> = rules.bylaws.groups().into_iter().map(str::to_owned).collect();
        let among = self.among.clone();
        let (mut new, mut contest, files) = from_options(self, rules.clone())?;
        let options: Vec<String> = contest.options.iter().map(|option| option.name.clone()).collect();
        if let Some(note) = rules.note_on_unused_list(&options) {
            out.note(note);
        }
        contest.groups = groups::describe(named, &among, client, meeting).await?;
        files.add_to(&mut contest, client).await?;
        new.contests = Some(vec![contest]);
        Ok(new)
    }

    /// Refuses what a motion cannot have. Its rules may be what makes it one, so the parser cannot.
    fn check_motion(&self, method: CountMethodId) -> Result<()> {
        let (what, next) = match self.ties.as_ref().and_then(TieRule::plain) {
            _ if method != CountMethodId::Plurality => {
                ("a motion is decided by the votes for and against it", "choose other rules")
            }
            Some(Ties::Lot) => ("a tied motion is rejected, so no lot is drawn", "leave out --ties"),
            _ => return Ok(()),
        };
        Err(CliError::usage(what, next))
    }
}

/// Returns the election without its question, the question, and the files that are still to be uploaded.
fn from_options(args: QuestionArgs, mut own: RulesFile) -> Result<(NewElection, NewContest, LocalFiles)> {
    own.method = args.method.or(args.settings.method(None).map(MethodName::from)).or(own.method);
    let method = own.contest_method(None).unwrap_or(CountMethodId::Plurality);
    let is_motion = own.motion || args.statutes.is_motion();
    if is_motion {
        args.check_motion(method)?;
    }
    let has_names = !args.candidate.is_empty() || is_motion || args.nominated;
    let candidates = if has_names { args.candidate } else { own.options(method) };
    if !has_names && candidates.is_empty() {
        return Err(CliError::usage("the question has no candidates", "name each with --candidate, or give a table with --labels"));
    }
    let names = args.statutes.options(candidates, is_motion);
    let title = args.title.unwrap_or_default();
    let mut rules = args.settings.rules(method);
    rules.settings.unranked = rules.settings.unranked.or(own.unranked);
    let (settings, tie_order) = (rules.checked_settings()?, rules.resolve_tie_order("the election", &names, &[])?);
    let usual = Contest::new(title.as_str(), method, &names);
    let (paper, required) = (args.statutes.paper(), args.majority.required()?);
    let mut contest = NewContest::new(args.question.unwrap_or_else(|| title.clone()), method, &usual.options);
    let files = args.statutes.add_to(&mut contest, &usual)?;
    // Older gateways know a majority only by its name.
    let majority = required.map_or(Majority::MostVotes, |required| Thresholds::default().with_required(required).majority());
    contest.required_majority = required.filter(|_| majority == Majority::MostVotes).map(Into::into);
    contest.seats = Some(args.seats.or(own.seats).unwrap_or(1));
    contest.min = Some(1);
    contest.max = args.max.or((!args.nominated && own.marks.is_none()).then_some(usual.max));
    contest.nominated = args.nominated.then_some(true);
    contest.allow_blank = Some(!args.no_blank);
    contest.max_score = args.max_score;
    contest.majority = (majority != Majority::MostVotes).then(|| majority.into());
    let quorum_of = args.quorum_of.map(QuorumOf::from);
    let percent = args.quorum.and_then(|quorum| quorum.apply_to(&mut own, quorum_of.unwrap_or(QuorumOf::Voters), true));
    contest.quorum_percent = percent.filter(|percent| *percent > 0);
    contest.quorum_of = quorum_of.filter(|_| percent.is_some()).map(Into::into);
    contest.ties = args.ties.as_ref().and_then(TieRule::plain).map(Into::into);
    contest.order = (args.order != OrderChoice::Listed).then(|| Order::from(args.order).into());
    contest.unranked = settings.unranked.map(Into::into);
    contest.earlier_stages = settings.earlier_stages.map(Into::into);
    contest.tie_order =
        (!tie_order.is_empty()).then(|| tie_order.iter().filter_map(|place| names.get(usize::from(*place)).cloned()).collect());
    add_rules(&mut contest, own);

    let mut election = NewElection::default();
    election.title = title;
    election.description = args.description.unwrap_or_default();
    election.paper = paper;
    Ok((election, contest, files))
}

/// Adds the rules, unless all that they say is a method that the question can name itself: older gateways refuse the field.
fn add_rules(contest: &mut NewContest, own: RulesFile) {
    fill_in(contest, &own);
    let mut plain = RulesFile::default();
    plain.method = own.method.filter(|method| matches!(method, MethodName::Usual(_)));
    if own != plain {
        set_rules(contest, own);
    }
}
