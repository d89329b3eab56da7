//! What happened during an election or a vote that fails no check, but that a reader of the result should know.

use voting_client::api::{DecidedTie, Scale, StruckModel};
use voting_client::audit::Contradiction;
use voting_core::state::{Breach, ElectionState, RecordedBreach, RollExtension, Withdrawal};

use super::counting::ListWithdrawal;
use crate::decisions::{describe_purpose, describe_strikes};
use crate::mistakes::describe_withdrawal;
use crate::output::pluralize;

/// Formats the late and the struck voters, the withdrawals, the decisions of ties and the restores, each as a paragraph.
pub(super) fn describe_history(election: &ElectionState) -> String {
    let extensions = election.roll_extensions().iter().map(|RollExtension { voters, reason, timestamp, .. }| {
        let voters = pluralize(*voters, "voter was", "voters were");
        format!("{voters} added after the election was announced, at {timestamp}: {reason}")
    });
    let withdrawals = election.withdrawals().iter().map(|Withdrawal { contest, option, reason, timestamp, .. }| {
        let name = election.definition().option_name(*contest, *option).unwrap_or("?");
        describe_withdrawal(name, &timestamp.to_string(), reason)
    });
    let from_lists: Vec<String> = ListWithdrawal::all(election).iter().map(ListWithdrawal::describe).collect();
    let restores = election.restores().iter().map(ToString::to_string);
    let changes = extensions.chain(strikes(election)).chain(withdrawals).chain(from_lists).chain(decisions(election));
    changes.chain(restores).map(|paragraph| format!("\n{paragraph}\n")).collect()
}

fn strikes(election: &ElectionState) -> Vec<String> {
    StruckModel::of(election).map(|struck| describe_strikes(&struck, str::to_owned)).unwrap_or_default()
}

fn decisions(election: &ElectionState) -> Vec<String> {
    let paragraph = |tie: DecidedTie| {
        let (among, picked) = (tie.among.join(", "), tie.picked.join(", "));
        let at = usize::from(tie.contest);
        let contest = election.rules().contests.get(at);
        let seats_go_to_lists = contest.is_some_and(|contest| election.terms().bylaws(at).apportions(contest));
        format!(
            "In `{}`, a tie between {among} was decided at {} by a person, who picked {picked} {}: {}",
            tie.title,
            tie.at,
            describe_purpose(tie.purpose, seats_go_to_lists),
            tie.by
        )
    };
    DecidedTie::all(election).into_iter().map(paragraph).collect()
}

/// Formats the warning about breaches. It is empty if there are none.
pub(super) fn describe_breaches(breaches: &[RecordedBreach], scale: Scale) -> String {
    if breaches.is_empty() {
        return String::new();
    }
    let entries = pluralize(breaches.len() as u64, "entry", "entries");
    let list: String = breaches.iter().map(|breach| format!("- {}\n", in_votes(breach, scale))).collect();
    format!("\nWARNING: the ledger has {entries} that this version would refuse. A certified result stands all the same.\n{list}")
}

/// Formats the warning about what a meeting's bundle contradicts. It is empty if there is nothing.
pub(super) fn describe_contradictions(all: &[Contradiction]) -> String {
    if all.is_empty() {
        return String::new();
    }
    let places = pluralize(all.len() as u64, "place", "places");
    let mut text =
        format!("\nWARNING: the meeting's record contradicts itself in {places}. Ask the chair before you rely on it.\n");
    for contradiction in all {
        text.push_str(&format!("- {contradiction}\n"));
    }
    text
}

/// The ledger words a breach in its own units.
fn in_votes(recorded: &RecordedBreach, scale: Scale) -> String {
    match &recorded.breach {
        Breach::AudienceWeight { name, weight, most } if scale != Scale::WHOLE => format!(
            "At {}, the group “{name}” was said to have {} votes, but the roll allows at most {}. Its quorum and its majority may be \
             too high.",
            recorded.timestamp,
            scale.format(*weight),
            scale.format(*most)
        ),
        _ => recorded.to_string(),
    }
}
