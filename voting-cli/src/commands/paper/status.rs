//! `voting paper status`: how far the paper ballots are, and who has cast them.

use serde::Serialize;
use voting_client::office::Election;
use voting_core::ElectionId;
use voting_core::election::{Contest, Terms};
use voting_gateway::api::full::PaperStatus;
use voting_gateway::api::{PaperCount, PaperCountState, PaperFilter, PaperRule, PaperStage, PaperVoter, RollUnits, Scale};

use crate::context::Context;
use crate::exit::Result;
use crate::output::{fields, table};
use crate::units::count_votes;

/// Show the marks, the envelopes to set aside, and which figures are missing (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting paper status \"Board 2026\"
  voting paper status \"Board 2026\" --search lovelace")]
pub(super) struct StatusArgs {
    /// The election: its title, its id, or a prefix of either
    pub(super) election: String,
    /// List the marked voters instead
    #[arg(long)]
    marked: bool,
    /// List the voters with all these words in their name, label or address instead
    #[arg(long, value_name = "WORDS")]
    search: Option<String>,
}

#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    status: &'a PaperStatus,
    #[serde(flatten)]
    units: RollUnits,
    /// Omitted for somebody who only counts, and so may not list the voters.
    #[serde(skip_serializing_if = "Option::is_none")]
    set_aside: Option<&'a [PaperVoter]>,
}

pub(super) async fn run(election: &Election, args: &StatusArgs, context: &Context) -> Result<()> {
    if !args.marked && args.search.is_none() {
        return print(election, &election.paper_full().await?, context).await;
    }
    let filter = if args.marked { PaperFilter::Marked } else { PaperFilter::All };
    let voters = election.paper_voters(filter, args.search.as_deref()).await?;
    context.out.result(&voters, || if voters.is_empty() { "Nobody was found.\n".to_owned() } else { voter_table(&voters) })
}

/// Prints the state, the envelopes to set aside and the next step.
pub(super) async fn print(election: &Election, status: &PaperStatus, context: &Context) -> Result<()> {
    let shown = election.show().await?.election;
    let lists_voters = shown.full.duty.is_none();
    let (units, terms, contests) = (shown.full.units, shown.full.terms()?, shown.contests);
    let sets_aside = status.both_ways > 0 && status.precedence != PaperRule::PaperWins;
    let set_aside = if sets_aside && lists_voters { election.paper_voters(PaperFilter::SetAside, None).await? } else { Vec::new() };
    context.out.result(&Shown { status, units, set_aside: lists_voters.then_some(set_aside.as_slice()) }, || {
        let mut parts = vec![summary(status)];
        if !set_aside.is_empty() {
            parts.push(format!("Set these envelopes aside unopened:\n{}", voter_table(&set_aside)));
        }
        if sets_aside && !lists_voters {
            parts.push(
                "Some envelopes may have to be set aside unopened. Ask an organiser which, before you open any.\n".to_owned(),
            );
        }
        if !status.contests.is_empty() {
            parts.push(count_table(&status.contests, &contests, &terms, units.scale()));
        }
        if !lists_voters && matches!(status.stage, PaperStage::Marking | PaperStage::Settling) {
            parts.push("You can start counting once voting has closed and an organiser has settled the paper.\n".to_owned());
        } else {
            parts.push(next_step(status.stage, election.id()));
        }
        parts.join("\n")
    })
}

fn summary(status: &PaperStatus) -> String {
    let rule = match status.precedence {
        PaperRule::PaperWins => "the paper ballot counts",
        PaperRule::OnlineWins => "the online ballot counts",
        PaperRule::FirstWins => "the first ballot counts",
    };
    fields(&[
        ("voted on paper", status.marked.to_string()),
        ("voted both ways", format!("{} ({rule})", status.both_ways)),
        ("online ballots", status.online.to_string()),
    ])
}

fn count_table(counts: &[PaperCount], contests: &[Contest], terms: &Terms, scale: Scale) -> String {
    let rows = counts.iter().zip(contests).map(|(count, contest)| {
        let state = match count.state {
            PaperCountState::Awaited => "awaited",
            PaperCountState::Differs => "differ",
            PaperCountState::Agreed => "agreed",
            PaperCountState::NotNeeded => "not needed",
        };
        let scale = scale.in_contest(terms, count.contest.into());
        let is_weighted = count.weight != count.ballots.saturating_mul(scale.one());
        let ballots = if is_weighted { format!(" ({})", count_votes(count.weight, scale)) } else { String::new() };
        let (number, tellers) = ((u32::from(count.contest) + 1).to_string(), count.tellers.join(", "));
        [number, contest.title.clone(), format!("{}{ballots}", count.ballots), state.to_owned(), tellers]
    });
    table(["no", "question", "paper ballots", "figures", "tellers"], rows) + "\n"
}

pub(super) fn voter_table(voters: &[PaperVoter]) -> String {
    let rows = voters.iter().map(|voter| {
        let voted = match (voter.marked, voter.voted_online) {
            _ if voter.set_aside => "both ways: set the envelope aside",
            (true, true) => "both ways: the paper counts",
            (true, false) => "on paper",
            (false, true) => "online",
            (false, false) => "not yet",
        };
        [voter.label.clone(), voter.name.clone(), voted.to_owned()]
    });
    table(["voter", "name", "voted"], rows) + "\n"
}

pub(super) fn next_step(stage: PaperStage, id: ElectionId) -> String {
    match stage {
        PaperStage::NotOpen => "Voters can be marked once voting is open.\n".to_owned(),
        PaperStage::Marking => format!("Mark each voter whose envelope arrives: voting paper mark {id} CODE\n"),
        PaperStage::Settling => format!("Voting is closed. When all paper voters are marked: voting paper settle {id}\n"),
        PaperStage::Counting => format!("Two tellers must each enter the figures of every question: voting paper count {id}\n"),
        PaperStage::Complete => "The paper ballots are counted.\n".to_owned(),
        PaperStage::Cancelled => "The election was cancelled.\n".to_owned(),
    }
}
