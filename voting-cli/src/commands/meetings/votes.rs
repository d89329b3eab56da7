//! The chair's commands for one vote of a meeting, from `voting meetings ask` to `repeat`.

use std::time::Duration;

use voting_ballot_files::internal::syntax::shares::parse_share;
use voting_client::api::full::{self, NewElection, NewVote, NextVote};
use voting_client::api::motions::put_in_order;
use voting_client::api::{ForAgainst, SecrecyRule, TimingRule, VoteObstacle, VoteTime};
use voting_client::meeting::MeetingChanges;
use voting_client::office::{DEFAULT_PATIENCE, Meeting, MeetingVote};
use voting_core::count::RequiredMajority;
use voting_core::count::bylaws::{Bar, Bylaws};
use voting_core::election::{Contest, CountMethodId, Phase, RevoteRule};

use super::early::{EarlyBallots, note_set_aside};
use super::groups::warn_of_proxy_risks;
use super::labels::save_with_consent;
use super::shown_vote::{print, print_verdict};
use super::{MeetingArg, differences};
use crate::agenda::item_of;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::meeting::{find_vote_or_current, find_vote_or_warn};
use crate::naming::find_question;
use crate::new_question::QuestionArgs;
use crate::output::Output;
use crate::own_rules::HEADING;
use crate::question::indented;
use crate::requests::{confirm_unanswered_withdrawal, warn_of_unanswered_withdrawal};
use crate::rules::{KeepChoice, RevoteChoice};
use crate::vote_numbers::ambiguity;

const NO_WEIGHTS: &str = "every member already has one vote, so counting by head changes no result. If the vote is open, this \
step cancels it, and everybody has to vote again";

/// Put a question to the meeting (organisers).
///
/// The vote is called at once. That needs the quorum, and fixes who is entitled: the members who are present or represented.
/// It is secret unless you say --by-name. The options for the question are those of `voting elections create`.
///
/// Until the meeting is announced, --group and --except can choose any members. After that, they must match one of the groups
/// that `voting meetings groups` lists. --group-name alone chooses such a group by its name.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings ask \"Annual Meeting\" --title \"Buy a boat\" --motion
  voting meetings ask \"Annual Meeting\" --title \"Amend section 5\" --motion --majority 2/3 --majority-of present --by-name
  voting meetings ask \"Annual Meeting\" --title Chair --candidate Ada --candidate Bob --majority simple --later
  voting meetings ask \"Annual Meeting\" --title Treasurer --candidate Ada --for-against
  voting meetings ask \"Annual Meeting\" --title \"Discharge the treasurer\" --motion --except 1017 --later
  voting meetings ask Synod --title \"Canon 12\" --rules three-houses.toml --later
  voting meetings ask \"Annual Meeting\" --title \"Buy two boats\" --motion --replace \"Buy a boat\"")]
pub(super) struct AskArgs {
    #[command(flatten)]
    which: MeetingArg,
    #[command(flatten)]
    question: QuestionArgs,
    /// Put a candidate who stands alone as a motion, so that members can vote against them
    #[arg(long)]
    for_against: bool,
    /// Do not seal the ballots: the record shows how each member voted
    #[arg(long, alias = "open")]
    by_name: bool,
    /// Which of a member's ballots counts [default: first-counts]
    #[arg(long, value_enum)]
    revote: Option<RevoteChoice>,
    /// Only put the question on the agenda
    #[arg(long)]
    later: bool,
    /// Open it now for early voting by members who cannot come, and call it in the meeting with open-vote
    #[arg(long, alias = "ahead", conflicts_with = "later")]
    early: bool,
    /// Put the question in the place of this vote on the agenda: its number, its title, its id, or a prefix of either
    #[arg(long, value_name = "VOTE", conflicts_with = "early")]
    replace: Option<String>,
    /// Confirm that the candidates agree to the labels that their nominations lack. An announced agenda publishes them at once
    #[arg(long, help_heading = HEADING)]
    labels_agreed: bool,
    /// The share of the valid votes that a list or candidate needs to stay in the count, such as 4/100 or 5%
    #[arg(long = "vote-threshold", alias = "threshold", value_name = "SHARE", value_parser = parse_share, help_heading = HEADING, conflicts_with = "file")]
    threshold: Option<Bar>,
}

/// Call a vote that is on the agenda or open for early voting (organisers).
///
/// If a motion has been amended, members vote on its final wording, and its early ballots are set aside.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings open-vote \"Annual Meeting\" Chair
  voting meetings open-vote \"Annual Meeting\" 2 --early")]
pub(super) struct OpenArgs {
    #[command(flatten)]
    which: MeetingArg,
    /// The vote: its number, its title, its id, or a prefix of either
    vote: String,
    /// Only open it for early voting, by members who cannot come
    #[arg(long, alias = "ahead")]
    early: bool,
    #[command(flatten)]
    consent: Consent,
}

/// Close a vote, count it and publish the result (organisers).
///
/// The figures of a secret vote are held back if fewer than three people voted, or if weights would show how somebody voted. Only
/// organisers can look at them then, with `voting meetings results`. Go on with announce-vote or publish-vote.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings close-vote \"Annual Meeting\"")]
pub(super) struct CloseArgs {
    #[command(flatten)]
    which: VoteArg,
    /// How many seconds to wait for trustees or a partner to decrypt
    #[arg(long, value_name = "SECONDS", default_value_t = DEFAULT_PATIENCE.as_secs())]
    wait: u64,
    #[command(flatten)]
    consent: Consent,
}

/// Announce the outcome of a vote whose figures are held back, without the figures (organisers).
///
/// The projector, the members' phones and the minutes then say what was decided. The meeting's record stays hidden from the
/// public, because it has the figures.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings announce-vote \"Annual Meeting\"")]
pub(super) struct AnnounceArgs {
    #[command(flatten)]
    which: VoteArg,
}

/// Publish a vote's held-back figures, although they show how members voted (organisers).
///
/// This cannot be undone, so a number is refused if the minutes or the agenda give it to something else.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings publish-vote \"Annual Meeting\"")]
pub(super) struct PublishArgs {
    #[command(flatten)]
    which: VoteArg,
}

/// Give every member one vote, so that weights cannot show how they voted (organisers).
///
/// A vote on the agenda is changed. One that has been called is cancelled unread and called again, so members vote again.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings by-head \"Annual Meeting\"")]
pub(super) struct ByHeadArgs {
    #[command(flatten)]
    which: VoteArg,
    #[command(flatten)]
    consent: Consent,
    #[command(flatten)]
    early: EarlyBallots,
}

/// End a vote without a result (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings cancel-vote \"Annual Meeting\" --reason \"The motion was withdrawn.\"")]
pub(super) struct CancelArgs {
    #[command(flatten)]
    which: VoteArg,
    #[command(flatten)]
    early: EarlyBallots,
    /// The reason, which is public
    #[arg(long)]
    reason: String,
    #[command(flatten)]
    consent: Consent,
}

/// Call a finished vote again, or its run-off (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings repeat \"Annual Meeting\"
  voting meetings repeat \"Annual Meeting\" Chair --keep top-two
  voting meetings repeat \"Annual Meeting\" --question Treasurer --keep top-two")]
pub(super) struct RepeatArgs {
    #[command(flatten)]
    which: VoteArg,
    #[command(flatten)]
    early: EarlyBallots,
    /// The candidates who stand again
    #[arg(long, value_enum, value_name = "WHO", default_value_t = KeepChoice::All)]
    keep: KeepChoice,
    /// The question that needs a run-off, by number or title, if the vote has several [default: the first that does]
    #[arg(long, value_name = "QUESTION")]
    question: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Debug, clap::Args)]
struct VoteArg {
    #[command(flatten)]
    meeting: MeetingArg,
    /// The vote: its number in `voting meetings show`, its title, its id, or a prefix of either [default: the one that was called last]
    vote: Option<String>,
}

pub(super) async fn ask(args: AskArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let meeting = args.which.managed(&client).await?;
    let (file, is_early) = (args.question.read_file(&context.out)?, args.early);
    let mut election = match &file {
        Some(file) => file.request(&client).await?,
        None => args.question.into_request(&client, args.threshold, Some(&meeting), &context.out).await?,
    };
    if !election.description.is_empty() || election.sealing.is_some() || election.proxies.is_some() {
        let next = "give the wording with --text; trustees and proxies belong to `voting meetings create`";
        return Err(CliError::usage("a vote has no description, trustees or proxies of its own", next));
    }
    if election.partner == Some(true) {
        let next = "take `partner` out of the file; `voting meetings create --partner` has the whole meeting guarded";
        return Err(CliError::usage("a vote has no partner of its own", next));
    }
    if election.languages.is_some() {
        let next = "take the translations out of the file, and put the wording in each language into the question's `text`";
        return Err(CliError::usage("a meeting's vote cannot have translations", next));
    }
    for note in put_in_order(&mut election) {
        context.out.warn(note);
    }
    for field in ignored_fields(&election) {
        context.out.warn(format!("`{field}` is ignored: it does not apply to a meeting's vote"));
    }
    let mut new = NewVote::default();
    new.title = Some(election.title);
    new.contests = election.contests.unwrap_or_default();
    new.secret = if args.by_name { Some(false) } else { election.secrecy.map(|secrecy| secrecy != SecrecyRule::Open) };
    new.paper = election.paper;
    new.revote = args.revote.map(|choice| RevoteRule::from(choice).into()).or(election.revote);
    new.when = args.later.then_some(VoteTime::Later).or(args.early.then_some(VoteTime::Ahead));
    new.labels_agreed = args.labels_agreed.then_some(true);
    if args.for_against {
        if new.sole_candidate().is_none() {
            return Err(CliError::usage("--for-against needs one candidate who stands alone for one seat", "leave it out"));
        }
        new.put_for_against(&ForAgainst::default());
    }
    let sole_candidate = new.sole_candidate().map(str::to_owned);
    let cautions = cautions(&new);
    let has_rules = new.contests.iter().any(|contest| contest.rules.is_some() || contest.quorum_percent.is_some());
    let has_lists = new.contests.iter().any(|contest| CountMethodId::from(contest.method).is_list_method());
    let watched = file.as_ref().map_or_else(|| meeting.clone(), |file| file.watching(&client).office().meeting(meeting.id()));
    let explain = |error: voting_client::Error| match &file {
        Some(file) => CliError::from(file.explain(error)),
        None => CliError::from(error),
    };
    let vote = match &args.replace {
        Some(typed) => {
            let replaced = watched.vote(find_vote_or_warn(&meeting.show_full().await?, typed, &context.out)?);
            // The gateway lets a vote lose its rules only if it is told so, and an older one refuses the field.
            let earlier = client.election(replaced.id()).await;
            if earlier.is_ok_and(|shown| shown.election.full.contests.iter().any(|contest| contest.rules.is_some())) {
                for contest in &mut new.contests {
                    contest.rules.get_or_insert_default();
                }
            }
            save_with_consent(new, &context.out, async |new| replaced.replace_full(new).await).await?.map_err(explain)?
        }
        None => match save_with_consent(new, &context.out, async |new| watched.ask(new).await).await? {
            Ok(asked) => asked.show_full().await?,
            Err(error) if is_early => return Err(explain_draft(explain(error), &meeting).await),
            Err(error) => return Err(explain(error)),
        },
    };
    if let Some(group) = vote.audience.as_deref().filter(|_| vote.secret) {
        warn_of_proxy_risks(&meeting, Some(group), &context.out).await;
    }
    if let Some(name) = sole_candidate {
        context.out.warn(describe_sole_candidate(&name, &meeting, &vote));
    }
    for caution in cautions {
        context.out.warn(caution);
    }
    if has_rules {
        read_rules_back(&client, &vote, &context.out).await;
    }
    if has_rules || has_lists {
        differences::warn(&meeting.vote(client.parse_id(&vote.id)?), &context.out).await;
    }
    print(&client, &meeting, &vote, context).await
}

/// Returns what is allowed in a vote, but may not do what the chair expects.
fn cautions(vote: &NewVote) -> Vec<String> {
    let mut cautions = Vec::new();
    for new in &vote.contests {
        let mut contest = Contest::new("", new.method.into(), new.options.iter().map(|option| option.name.as_str()));
        contest.seats = new.seats.unwrap_or(1);
        if let Some(reopen) = new.reopen {
            contest.thresholds = contest.thresholds.with_reopen(reopen);
        }
        if let Some(Ok(majority)) = new.required_majority.map(RequiredMajority::try_from) {
            contest.thresholds = contest.thresholds.with_required(majority);
        }
        if new.motion == Some(true) {
            contest.thresholds = contest.thresholds.as_motion();
        }
        cautions.extend(Bylaws::none().cautions(&contest).iter().map(|caution| format!("{}: {caution}", new.title)));
    }
    cautions
}

/// The vote exists by now, so a failure only loses this note.
async fn read_rules_back(client: &Client, vote: &full::MeetingVote, out: &Output) {
    let Ok(id) = client.parse_id(&vote.id) else { return };
    for contest in client.election_rules(id, None).await.unwrap_or_default() {
        out.note(format!("the rules of question {}:\n{}", u32::from(contest.contest) + 1, indented(contest.rules).trim_end()));
    }
    let Ok(shown) = client.election(id).await else { return };
    for (contest, full) in shown.election.contests.iter().zip(&shown.election.full.contests) {
        // Those that need no rules have been given already.
        let usual = Bylaws::none().cautions(contest);
        for caution in full.bylaws().unwrap_or_default().cautions(contest).iter().filter(|caution| !usual.contains(caution)) {
            out.warn(format!("{}: {caution}", contest.title));
        }
    }
}

/// Names the step that must come first, if a vote was refused because its meeting is still a draft.
async fn explain_draft(error: CliError, meeting: &Meeting) -> CliError {
    if !error.has_code("no_meeting") {
        return error;
    }
    match meeting.show_full().await {
        Ok(shown) if shown.phase().is_ok_and(|phase| phase < Phase::Scheduled) => {
            let next = format!("announce it first: voting meetings announce {}", shown.id);
            CliError { what: format!("`{}` has not been announced yet", shown.title), next, ..error }
        }
        _ => error,
    }
}

/// Says that nobody can vote against a candidate, and what the chair can do about it.
fn describe_sole_candidate(name: &str, meeting: &Meeting, vote: &full::MeetingVote) -> String {
    let ids = format!("{} {}", meeting.id(), vote.id);
    let oppose = match vote.phase() {
        Ok(Phase::Draft) => format!(": voting meetings agenda edit {ids} --for-against"),
        _ => ", cancel this vote and ask again with --for-against".to_owned(),
    };
    let first = if vote.called_at.is_some() { ", cancel it and record that" } else { "" };
    format!(
        "{name} is the only candidate, and nobody can vote against them\n  to let members say no{oppose}\n  \
         if nobody objects{first}: voting meetings decide {ids} --by unopposed"
    )
}

/// Names the fields of an election's file that mean nothing for a vote, which the chair opens and closes.
fn ignored_fields(election: &NewElection) -> impl Iterator<Item = &'static str> {
    let given = [
        ("start_date", !election.start_date.is_empty()),
        ("end_date", !election.end_date.is_empty()),
        ("timing", election.timing == Some(TimingRule::Fixed)),
        ("results", election.results.is_some()),
        ("striking", election.striking == Some(true)),
        ("members_only", election.members_only.is_some()),
    ];
    given.into_iter().filter_map(|(field, is_given)| is_given.then_some(field))
}

pub(super) async fn open(args: &OpenArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let meeting = args.which.managed(&client).await?;
    let vote = meeting.vote(find_vote_or_warn(&meeting.show_full().await?, &args.vote, &context.out)?);
    differences::confirm(&vote, NextVote::Open, args.consent, &context.out).await?;
    let opened = if args.early { vote.open_ahead_full().await } else { vote.open_full().await };
    match opened {
        Ok(opened) => {
            note_set_aside(&meeting, &opened.id, &context.out).await;
            print(&client, &meeting, &opened, context).await
        }
        Err(error) if args.early => Err(explain_draft(error.into(), &meeting).await),
        Err(error) => Err(error.into()),
    }
}

pub(super) async fn close(args: &CloseArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let (meeting, handle) = args.which.confirmed(&client, args.consent, &context.out).await?;
    let has_requests = crate::requests::warn_of_unanswered(&handle.election(), &context.out).await;
    let has_few_ballots = crate::partner::warn_of_few_ballots(&handle.election(), &context.out).await;
    if has_requests || has_few_ballots {
        args.consent.confirm(&context.out, "Close it anyway?", "the vote stays open")?;
    }
    let mut vote = handle.close_full().await?;
    if is_being_counted(&vote) {
        if let Ok(counted) = tokio::time::timeout(Duration::from_secs(args.wait), wait_for_count(&client, &meeting, &vote.id)).await
        {
            counted?;
        }
        vote = handle.show_full().await?;
    }
    // The server publishes a moment after it has counted, unless it holds the figures back. Closing again never overrules that.
    if vote.phase()? == Phase::Tallied {
        vote = handle.close_full().await?;
    }
    print(&client, &meeting, &vote, context).await
}

pub(super) async fn announce(args: &AnnounceArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let (meeting, handle) = args.which.unambiguous(&client).await?;
    warn_of_unanswered_withdrawal(&handle.election(), &context.out).await;
    print_verdict(&meeting, &handle.announce_verdict().await?, context).await
}

pub(super) async fn publish(args: &PublishArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let (meeting, vote) = args.which.unambiguous(&client).await?;
    warn_of_unanswered_withdrawal(&vote.election(), &context.out).await;
    print(&client, &meeting, &vote.publish().await?, context).await
}

pub(super) async fn by_head(args: &ByHeadArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let (meeting, vote) = args.which.unambiguous(&client).await?;
    // Only a warning, because a script may take this step whatever the roll is.
    let roll = meeting.show_full().await?.roll;
    if roll.voters > 0 && roll.weight == roll.voters {
        context.out.warn(NO_WEIGHTS);
        args.consent.confirm(&context.out, "Go on anyway?", "the vote stays as it is")?;
    }
    differences::confirm(&vote, NextVote::ByHead, args.consent, &context.out).await?;
    let counted = args.early.confirmed(vote).count_by_head().await?.show_full().await?;
    note_set_aside(&meeting, &counted.id, &context.out).await;
    print(&client, &meeting, &counted, context).await
}

pub(super) async fn cancel(args: &CancelArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let (meeting, vote) = args.which.confirmed(&client, args.consent, &context.out).await?;
    confirm_unanswered_withdrawal(&vote.election(), args.consent, &context.out, "the vote stays as it is").await?;
    print(&client, &meeting, &args.early.confirmed(vote).cancel_full(&args.reason).await?, context).await
}

pub(super) async fn repeat(args: &RepeatArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let (meeting, vote) = args.which.confirmed(&client, args.consent, &context.out).await?;
    let (vote, contest) = match &args.question {
        Some(question) => {
            let (round, contest) = round_with(&client, &meeting, vote, question, args.which.vote.is_none()).await?;
            (round, Some(contest))
        }
        None => (vote, None),
    };
    let keep = args.keep.into();
    differences::confirm_repeat(&vote, keep, contest, args.consent, &context.out).await?;
    let vote = args.early.confirmed(vote);
    let repeated = match contest {
        Some(contest) => vote.run_off(contest, keep).await?,
        None => vote.repeat(keep).await?,
    };
    let repeated = repeated.show_full().await?;
    note_set_aside(&meeting, &repeated.id, &context.out).await;
    print(&client, &meeting, &repeated, context).await
}

/// Finds a question in a vote. If that vote `is_default`, it may be another question's run-off, so this finds the question's own latest
/// round in the same item.
async fn round_with(
    client: &Client,
    meeting: &Meeting,
    vote: MeetingVote,
    question: &str,
    is_default: bool,
) -> Result<(MeetingVote, u16)> {
    let shown = meeting.show_full().await?;
    let mut rounds = vec![vote.id()];
    if let Some(item) = item_of(&shown, &vote.id().to_string()).filter(|_| is_default) {
        let called = shown.votes.iter().filter(|round| item.votes.contains(&round.id) && round.called_at.is_some());
        rounds.clear();
        for round in called.filter(|round| round.cancel_reason.is_none()) {
            rounds.push(client.parse_id(&round.id)?);
        }
    }
    let first = client.election(rounds.first().copied().unwrap_or(vote.id())).await?.election;
    let at = find_question(&first.contests, Some(question))?;
    for &round in rounds.iter().skip(1).rev() {
        let contests = &client.election(round).await?.election.contests;
        if let Some(contest) = contests.iter().position(|contest| contest.title == first.contests[at].title) {
            return Ok((meeting.vote(round), contest as u16));
        }
    }
    Ok((meeting.vote(first.id), at as u16))
}

impl VoteArg {
    /// Refuses a number that the minutes or the agenda give to something else.
    async fn unambiguous(&self, client: &Client) -> Result<(Meeting, MeetingVote)> {
        match self.find(client).await? {
            (_, _, Some(ambiguity)) => Err(CliError::usage(ambiguity, "name the vote by its title or its id")),
            (meeting, vote, None) => Ok((meeting, vote)),
        }
    }

    /// Only warns of such a number, and asks at a terminal, because scripts rely on its meaning.
    async fn confirmed(&self, client: &Client, consent: Consent, out: &Output) -> Result<(Meeting, MeetingVote)> {
        let (meeting, vote, ambiguity) = self.find(client).await?;
        if let Some(ambiguity) = ambiguity {
            out.warn(format!("{ambiguity}; this command uses the numbers of the votes in `voting meetings show`"));
            consent.confirm(out, "Go on with that vote?", "the vote stays as it is")?;
        }
        Ok((meeting, vote))
    }

    async fn find(&self, client: &Client) -> Result<(Meeting, MeetingVote, Option<String>)> {
        let meeting = self.meeting.managed(client).await?;
        let (shown, typed) = (meeting.show_full().await?, self.vote.as_deref());
        let vote = meeting.vote(find_vote_or_current(&shown, typed)?);
        Ok((meeting, vote, typed.and_then(|typed| ambiguity(&shown, typed))))
    }
}

fn is_being_counted(vote: &full::MeetingVote) -> bool {
    vote.phase() == Ok(Phase::Closed) && matches!(vote.waiting_for, None | Some(VoteObstacle::Trustees))
}

async fn wait_for_count(client: &Client, meeting: &Meeting, id: &str) -> Result<()> {
    let mut shown = meeting.show_full().await?;
    while shown.votes.iter().any(|vote| vote.id == id && is_being_counted(vote)) {
        shown = client.meeting_after_full(&shown, MeetingChanges::Votes).await?;
    }
    Ok(())
}
