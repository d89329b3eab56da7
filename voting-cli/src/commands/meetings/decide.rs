//! `voting meetings decide` and `retract`: decisions without ballots, on the chair's word.

use clap::ValueEnum;
use voting_client::api::full::Meeting;
use voting_client::api::{
    AgendaItem, AgendaKind, AgendaStatus, DecidedBy, DecisionModel, DecisionOutcome, HandCount, NewDecision, QuestionOutcome,
    RoundStatus,
};
use voting_client::naming::is_same_title;
use voting_client::office::Election;
use voting_core::election::Phase;

use super::{FloorArg, MeetingArg};
use crate::agenda::{find_item, find_item_or_floor, pending_amendment};
use crate::consent::Consent;
use crate::context::Context;
use crate::documents::TextArgs;
use crate::exit::{CliError, Result};
use crate::output::Output;
use crate::proceedings::{describe_decision, describe_outcome, quote};
use crate::requests::confirm_unanswered_withdrawal;

const FIGURES: &str = "Figures, if the hands were counted";

/// Record a decision without ballots: by hands, unopposed, or by the casting vote (organisers).
///
/// The decision goes on the ledger as the chair's word, which nobody can verify. It needs the quorum, and no vote in progress.
/// It is refused if the hands or the attendance contradict it. If they cannot tell, you are warned, and the minutes say so.
///
/// Name an item of the agenda, or give a matter from the floor a --title. If that is the title of an undecided item, it is that
/// item. With neither, the decision is on the item before the meeting, and a casting vote is otherwise on the last vote.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings decide \"Annual Meeting\" --title \"Approve the minutes\" --by hands --carried
  voting meetings decide \"Annual Meeting\" \"Buy a boat\" --by hands --rejected --for 9 --against 14 --abstaining 2
  voting meetings decide \"Annual Meeting\" --amendment --by hands --carried
  voting meetings decide \"Annual Meeting\" Treasurer --by unopposed
  voting meetings decide \"Annual Meeting\" Chair --by casting-vote --elected Ada")]
pub(super) struct Args {
    #[command(flatten)]
    which: FloorArg,
    /// The title of a matter from the floor, or of an undecided item
    #[arg(long, value_name = "TEXT", conflicts_with = "item")]
    title: Option<String>,
    #[command(flatten)]
    text: TextArgs,
    /// Decide the item's pending amendment, and not the item
    #[arg(long, conflicts_with = "title")]
    amendment: bool,
    /// How it was decided
    #[arg(long, value_enum, value_name = "HOW")]
    by: Manner,
    /// It is carried
    #[arg(long, group = "outcome")]
    carried: bool,
    /// It is rejected
    #[arg(long, group = "outcome")]
    rejected: bool,
    /// This person is elected; repeat it for more [default: all candidates of an unopposed election]
    #[arg(long, value_name = "NAME", group = "outcome")]
    elected: Vec<String>,
    /// The number of the tied question, if the vote had several [default: the first that is tied]
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..))]
    question: Option<u16>,
    /// Decide it although members have voted early on it. Their ballots then do not count
    #[arg(long)]
    set_aside_early_ballots: bool,
    /// The hands for it
    #[arg(long = "for", help_heading = FIGURES, value_name = "N", requires = "against")]
    in_favour: Option<u32>,
    /// The hands against it
    #[arg(long, help_heading = FIGURES, value_name = "N", requires = "in_favour")]
    against: Option<u32>,
    /// The abstentions
    #[arg(long, help_heading = FIGURES, value_name = "N", requires = "in_favour")]
    abstaining: Option<u32>,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Manner {
    /// By a show of hands
    Hands,
    /// Nobody objects, or nobody else stands
    Unopposed,
    /// By the chair, after a tie. The meeting's rules must allow that
    CastingVote,
}

/// Take back a decision that was recorded by mistake (organisers).
///
/// The decision and the reason stay in the record, and the item can be dealt with again. Early ballots that were set aside stay so.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings retract \"Annual Meeting\" \"Buy a boat\" --reason \"The hands were miscounted.\"
  voting meetings retract \"Annual Meeting\" --decision 7 --reason \"Recorded for the wrong amendment.\"")]
pub(super) struct RetractArgs {
    #[command(flatten)]
    which: MeetingArg,
    /// The item that was decided: its number on the agenda, its title, its id, or a prefix of either
    #[arg(required_unless_present = "decision")]
    item: Option<String>,
    /// Name the decision by its entry's number in `voting meetings agenda list` instead, as you must for an amendment
    #[arg(long, value_name = "NUMBER", conflicts_with = "item")]
    decision: Option<u32>,
    /// The reason, which is public
    #[arg(long)]
    reason: String,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let mut new = args.declaration()?;
    let client = context.client()?;
    let (meeting, shown) = args.which.meeting.shown(&client).await?;
    new.subject = args.subject(&shown, &context.out)?;
    if new.subject.is_none() {
        new.title.clone_from(&args.title);
        args.confirm_namesake(&shown, &context.out)?;
        args.confirm_open_seats(&shown, &context.out)?;
    }
    args.confirm_tie(&shown, &context.out)?;
    if let Some(subject) = &new.subject {
        args.confirm_held_tie(&shown, subject, &context.out)?;
        if let Some(vote) = latest_vote(&shown, subject) {
            let election = meeting.vote(client.parse_id(vote)?).election();
            confirm_unanswered_withdrawal(&election, args.consent, &context.out, "nothing was recorded").await?;
            if shown.votes.iter().any(|listed| listed.id == vote && matches!(listed.phase(), Ok(Phase::Draft | Phase::Cancelled))) {
                args.confirm_nominees(&election, &context.out).await?;
            }
        }
    }
    let decision = meeting.decide(&new).await?;
    if let Some(reason) = &decision.unchecked_reason {
        let rules: String = decision.unchecked_rules.get("en").into_iter().flatten().map(|rule| format!("\n  {rule}")).collect();
        context.out.warn(format!(
            "this was recorded, but not checked against its rule: {reason}{rules}\n  \
             the minutes will say so; if the outcome is in doubt, take it back with `voting meetings retract`, and hold a ballot"
        ));
    }
    // The decision is recorded by now, so a failure only loses the line on the outcome.
    let now = meeting.show_full().await.unwrap_or(shown);
    context.out.result(&decision, || describe(&now, &decision))
}

impl Args {
    /// Returns the request, still without what it is about.
    fn declaration(&self) -> Result<NewDecision> {
        let mut new = NewDecision::default();
        new.by = match self.by {
            Manner::Hands => DecidedBy::Hands,
            Manner::Unopposed => DecidedBy::Unopposed,
            Manner::CastingVote => DecidedBy::CastingVote,
        };
        new.outcome = self.carried.then_some(DecisionOutcome::Carried).or(self.rejected.then_some(DecisionOutcome::Rejected));
        new.elected = Some(self.elected.clone()).filter(|names| !names.is_empty());
        if new.outcome.is_none() && new.elected.is_none() && self.by != Manner::Unopposed {
            return Err(CliError::usage("the decision has no outcome", "add --carried, --rejected or --elected NAME"));
        }
        new.wording = self.text.read()?;
        new.contest = self.question.map(|number| number.saturating_sub(1));
        new.hands =
            self.in_favour.zip(self.against).map(|(in_favour, against)| HandCount::new(in_favour, against, self.abstaining));
        new.set_aside_early_ballots = self.set_aside_early_ballots.then_some(true);
        Ok(new)
    }

    /// Asks before a matter from the floor takes the title of a vote, because the minutes would then seem to have two outcomes for it.
    fn confirm_namesake(&self, meeting: &Meeting, out: &Output) -> Result<()> {
        let Some(title) = &self.title else { return Ok(()) };
        let is_namesake =
            |item: &AgendaItem| item.status == AgendaStatus::Done && !item.votes.is_empty() && is_same_title(title, &item.title);
        if !meeting.agenda.iter().any(is_namesake) {
            return Ok(());
        }
        out.warn(format!("members have already voted on `{title}`: this is a separate matter, and that vote's result stands"));
        self.consent.confirm(out, "Record it under the same title?", "nothing was recorded")
    }

    /// Asks before a matter from the floor elects somebody while a vote has left a seat open, because it may be meant to fill that.
    fn confirm_open_seats(&self, meeting: &Meeting, out: &Output) -> Result<()> {
        let is_unfilled = |outcome: &&QuestionOutcome| {
            let has_result = outcome.rounds.iter().any(|round| round.is_ballot() && round.status == RoundStatus::Stands);
            has_result && outcome.open_seats > 0 && !outcome.kind.is_proposal()
        };
        let Some(outcome) = meeting.agenda.iter().flat_map(|item| &item.outcomes).find(is_unfilled) else { return Ok(()) };
        if self.elected.is_empty() {
            return Ok(());
        }
        out.warn(format!(
            "`{}` still has a seat to fill, and only a ballot can fill it: this is a separate matter, outside that vote's rules",
            outcome.title
        ));
        self.consent.confirm(out, "Record it as a separate matter?", "nothing was recorded")
    }

    /// Gives the warnings on nominees that calling the vote would have given, such as that one has left the roll.
    async fn confirm_nominees(&self, vote: &Election, out: &Output) -> Result<()> {
        let Some(shown) = out.checked("the nominees", vote.show().await) else { return Ok(()) };
        let warnings = &shown.election.full.differences;
        if warnings.is_empty() {
            return Ok(());
        }
        for warning in warnings {
            out.warn(&warning.message);
        }
        self.consent.confirm(out, "Record it anyway?", "nothing was recorded")
    }

    /// Asks before a casting vote gives away the figures that are held back to keep the votes secret.
    fn confirm_held_tie(&self, meeting: &Meeting, subject: &str, out: &Output) -> Result<()> {
        let of_items = meeting.agenda.iter().map(|item| &item.votes);
        let of_amendments = meeting.agenda.iter().flat_map(|item| &item.amendments).map(|amendment| &amendment.votes);
        let Some(rounds) = of_items.chain(of_amendments).find(|rounds| rounds.iter().any(|id| id == subject)) else {
            return Ok(());
        };
        let last = meeting.votes.iter().rfind(|vote| rounds.contains(&vote.id) && vote.cancel_reason.is_none());
        let is_held = last.is_some_and(|vote| vote.held.is_some() && vote.phase() == Ok(Phase::Tallied));
        if self.by != Manner::CastingVote || !is_held {
            return Ok(());
        }
        out.warn("the figures are held back, but a casting vote would reveal a tie, which may show how members voted");
        self.consent.confirm(out, "Give it anyway?", "nothing was recorded")
    }

    /// Points to the casting vote before tied hands go on record, because only a retraction could make way for it afterwards.
    fn confirm_tie(&self, meeting: &Meeting, out: &Output) -> Result<()> {
        let is_tie = self.by == Manner::Hands && self.rejected && self.in_favour.is_some() && self.in_favour == self.against;
        if !is_tie || meeting.rules.and_then(|rules| rules.casting_vote) != Some(true) {
            return Ok(());
        }
        out.warn(
            "the hands are tied, and the chair has a casting vote\n  \
             to use it, give the same figures with --by casting-vote; once a rejection is recorded, you must retract that first",
        );
        self.consent.confirm(out, "Record it as rejected, without the casting vote?", "nothing was recorded")
    }

    /// Returns the id of the item, the amendment or the tied vote, or `None` for a matter from the floor.
    fn subject(&self, meeting: &Meeting, out: &Output) -> Result<Option<String>> {
        let is_tie = self.by == Manner::CastingVote;
        if let Some(title) = &self.title {
            return Ok(item_titled(meeting, title, is_tie)?.map(|item| item.id.clone()));
        }
        if is_tie && !self.amendment && self.which.item.is_none() {
            match &meeting.floor {
                None if meeting.current.is_some() => return Ok(meeting.current.clone()),
                Some(floor) if meeting.agenda.iter().any(|item| item.id != floor.item && !item.ties.is_empty()) => {
                    let what = format!("`{}` is before the meeting, but the vote on another item is tied", floor.title);
                    return Err(CliError::usage(what, "name the item that you mean"));
                }
                _ => {}
            }
        }
        let item = find_item_or_floor(meeting, self.which.item.as_deref(), out)?;
        if self.amendment {
            return Ok(Some(pending_amendment(item)?.id.clone()));
        }
        if item.status != AgendaStatus::Dropped && pending_amendment(item).is_ok() {
            let next = "add --amendment to decide that; `voting meetings amendment` puts it to a ballot, or withdraws it";
            return Err(CliError::usage(format!("an amendment to `{}` is pending, and comes first", item.title), next));
        }
        Ok(Some(item.id.clone()))
    }
}

/// Returns the id of the latest vote on the item that a decision is about, if it has any.
fn latest_vote<'a>(meeting: &'a Meeting, subject: &str) -> Option<&'a str> {
    let item = meeting.agenda.iter().find(|item| item.id == subject || item.votes.iter().any(|id| id == subject))?;
    item.votes.last().map(String::as_str)
}

/// Returns the item that a title means. Only a whole title does, because a matter from the floor may begin like an item.
fn item_titled<'a>(meeting: &'a Meeting, title: &str, is_tie: bool) -> Result<Option<&'a AgendaItem>> {
    let is_open = |item: &&AgendaItem| match item.status {
        _ if standing(item).next().is_some() => false,
        AgendaStatus::Done | AgendaStatus::Dropped => item.kind == AgendaKind::Topic || (is_tie && !item.votes.is_empty()),
        _ => true,
    };
    let named: Vec<&AgendaItem> = meeting.agenda.iter().filter(|item| is_same_title(title, &item.title)).collect();
    let mut open: Vec<&AgendaItem> = named.iter().copied().filter(is_open).collect();
    // A vote that was called and then cancelled is still undecided, unless it has been added again.
    if named.iter().all(|item| item.status == AgendaStatus::Dropped) && open.is_empty() {
        let was_called = |id: &String| meeting.votes.iter().any(|vote| vote.id == *id && vote.called_at.is_some());
        open.extend(named.iter().filter(|item| item.votes.iter().any(was_called)));
    }
    match open.as_slice() {
        // A repeated command must not record its decision again as a new matter. Only what came from the floor may come twice.
        [] => Ok(named.into_iter().rfind(|item| standing(item).next().is_some() && !(item.from_floor && item.votes.is_empty()))),
        [only] => Ok(Some(*only)),
        several => {
            let next = format!("leave --title out, and name one by its number in `voting meetings agenda list {}`", meeting.id);
            Err(CliError::usage(format!("{} undecided items are called `{title}`", several.len()), next))
        }
    }
}

pub(super) async fn retract(args: &RetractArgs, context: &Context) -> Result<()> {
    let (meeting, shown) = args.which.shown(&context.client()?).await?;
    let number = match args.decision {
        Some(number) => number,
        None => only_decision(&shown, find_item(&shown, args.item.as_deref().unwrap_or_default(), &context.out)?)?,
    };
    let now = meeting.retract(number, args.reason.as_str()).await?;
    let on_amendments = now.agenda.iter().flat_map(|item| &item.amendments).flat_map(|amendment| &amendment.decisions);
    let mut all = now.agenda.iter().flat_map(|item| &item.decisions).chain(on_amendments);
    let decision = all.find(|decision| decision.number == number);
    context.out.result(&decision, || decision.map(|decision| describe(&now, decision)).unwrap_or_default())
}

/// Returns the number of the one decision that stands on an item.
fn only_decision(meeting: &Meeting, item: &AgendaItem) -> Result<u32> {
    let numbers: Vec<u32> = standing(item).map(|decision| decision.number).collect();
    let what = match numbers.as_slice() {
        [only] => return Ok(*only),
        [] => format!("no decision stands on `{}` itself", item.title),
        several => format!("{} decisions stand on `{}`", several.len(), item.title),
    };
    Err(CliError::usage(what, format!("name one with --decision; `voting meetings agenda list {}` has their numbers", meeting.id)))
}

fn standing(item: &AgendaItem) -> impl Iterator<Item = &DecisionModel> {
    item.decisions.iter().filter(|decision| decision.retracted_at.is_none())
}

fn describe(meeting: &Meeting, decision: &DecisionModel) -> String {
    let amended = meeting.agenda.iter().find(|item| {
        item.amendments.iter().any(|amendment| amendment.id == decision.subject || amendment.votes.contains(&decision.subject))
    });
    let title = amended.map_or_else(|| decision.title.clone(), |item| format!("Amendment to `{}`", item.title));
    let mut outcomes = meeting.agenda.iter().flat_map(|item| &item.outcomes);
    // The decision alone says neither who has which seat, nor that some stay open.
    let says_more =
        |it: &QuestionOutcome| it.has_history || it.winners.iter().any(|winner| it.open_seats > 0 || winner.seat.is_some());
    let outcome = outcomes.find(|it| says_more(it) && it.rounds.iter().any(|round| round.decision == Some(decision.number)));
    let lead = outcome.map(describe_outcome).unwrap_or_default();
    format!("{title}\n{}{lead}{}", quote(&decision.wording), describe_decision(decision))
}
