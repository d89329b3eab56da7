//! Finds the command that recounts exported ballots under a question's own rules, and tries it before anybody is given it.

use std::process::{Command, Stdio};

use serde::Deserialize;
use serde_json::Value;
use voting_client::api::{ResultAccount, Scale, counted_ballots};
use voting_core::count::bylaws::{Base, Condition, Measure};
use voting_core::count::findings::{Findings, Reason};
use voting_core::count::{Edition, Lot, Roll};
use voting_core::report::{command_as_counted, command_for, command_under};
use voting_core::state::ElectionState;

use crate::output::sanitize;

/// Returns the roll that a question's conditions refer to. In a meeting, that is either all members or those present.
pub(super) fn roll(election: &ElectionState, at: usize) -> Roll {
    let is_of_all = !election.terms().bylaws(at).is_empty() && refers_to(election, at, &[Base::Entitled, Base::RootOfEntitled]);
    if is_of_all { election.members_in(at) } else { election.roll_of(at) }
}

/// Returns a command that counts the files of ballots and of rules to the certified result, or the reason why there is none.
pub(super) fn command(election: &ElectionState, at: usize, files: (&str, &str), is_weighted: bool) -> Result<String, String> {
    if let Some(what) = not_in_file(election, at, is_weighted) {
        return Err(format!("the rules depend on {what}, which a file of ballots does not show"));
    }
    let certified = election.findings(at);
    let bylaws = election.terms().bylaws(at).without_people(&withdrawn_people(election, at));
    let command =
        command_under(files, (&election.rules().contests[at], bylaws.as_ref()), certified, roll(election, at), is_weighted);
    let command = as_counted(&command, election, at);
    let counted = run(&command)?;
    let Some(certified) = certified else { return Ok(command) };
    let accounts = ResultAccount::without_review(election, Scale::WHOLE);
    let carried = accounts.iter().find(|account| usize::from(account.contest) == at).and_then(ResultAccount::carried);
    if counted.carried != carried || Seats::of(&counted.findings) != Seats::of(certified) {
        return Err(why_it_differs(certified));
    }
    Ok(command)
}

/// A file can leave out the winner of another question only as withdrawn, which takes their votes out of a majority or threshold too.
fn why_it_differs(certified: &Findings) -> String {
    let differs = "counting the file does not give the certified result";
    for passed in &certified.passed_over {
        if let Reason::OtherOffice { question } = &passed.reason {
            let name = &passed.who.name;
            return sanitize(&format!(
                "{differs}. {name} was left out for having won “{question}”, but a count of a file can only treat them as withdrawn"
            ));
        }
    }
    differs.to_owned()
}

/// Returns the command for a question without rules of its own.
pub(super) fn plain_command(election: &ElectionState, at: usize, file: &str, is_weighted: bool) -> String {
    as_counted(&command_for(file, &election.rules().contests[at], roll(election, at), is_weighted), election, at)
}

/// Adds who left a closed list, the election's lot, and its edition where that matters.
fn as_counted(command: &str, election: &ElectionState, at: usize) -> String {
    let bylaws = election.terms().bylaws(at);
    let names = counted_ballots::withdrawn_from_lists(election, at);
    let lot = election.lot_seed().map(|seed| Lot { seed, contest: at as u16 }); // an election has far fewer contests
    let matters = Edition::matters_for(&election.rules().contests[at], bylaws);
    command_as_counted(command, &names, lot, if matters { election.edition() } else { Edition::LATEST })
}

fn withdrawn_people(election: &ElectionState, at: usize) -> Vec<u16> {
    election.determinations().withdrawn_in(at as u16).collect()
}

fn refers_to(election: &ElectionState, at: usize, bases: &[Base]) -> bool {
    let terms = election.terms();
    let own = election.rules().contests[at].thresholds.conditions(terms.question(at).is_by_head);
    own.iter().chain(&terms.bylaws(at).conditions).filter_map(Condition::base).any(|base| bases.contains(&base))
}

/// Names something that the conditions need, and that neither a file of ballots nor an option of its count can give.
fn not_in_file(election: &ElectionState, at: usize, is_weighted: bool) -> Option<&'static str> {
    let (bylaws, is_by_head) = (election.terms().bylaws(at), election.terms().question(at).is_by_head);
    let has_weights = election.roll_weight().is_some_and(|weight| weight != election.roll_size());
    let in_other_unit = |condition: &Condition| match condition.counts_heads(is_by_head) {
        true => is_weighted && condition.measure.needs_ballots(),
        false => is_by_head && has_weights,
    };
    let needs_attendees = refers_to(election, at, &[Base::Present]) && roll(election, at).voters != election.entitled_in(at).voters;
    let needs = [
        (!bylaws.groups().is_empty(), "who is in which group"),
        (needs_attendees || bylaws.conditions.iter().any(|condition| condition.measure == Measure::Attendance), "who attended"),
        (bylaws.conditions.iter().any(in_other_unit), "both the heads and the weights"),
    ];
    needs.into_iter().find_map(|(is_needed, what)| is_needed.then_some(what))
}

/// The part of a count's report that is compared.
#[derive(Deserialize)]
struct Counted {
    carried: Option<bool>,
    #[serde(default)]
    findings: Findings,
}

/// What a count has decided.
#[derive(PartialEq)]
struct Seats<'a> {
    is_quorate: bool,
    seated: Vec<(&'a str, Option<&'a str>)>,
    lists: Vec<(&'a str, u16)>,
    substitutes: Vec<&'a str>,
}

impl<'a> Seats<'a> {
    fn of(found: &'a Findings) -> Self {
        let mut seated: Vec<_> = found.seated.iter().map(|one| (one.who.name.as_str(), one.seat.as_deref())).collect();
        let mut lists: Vec<_> =
            found.lists.iter().filter(|list| list.seats > 0).map(|list| (list.who.name.as_str(), list.seats)).collect();
        seated.sort_unstable();
        lists.sort_unstable();
        let substitutes = found.substitutes.iter().map(|one| one.who.name.as_str()).collect();
        Self { is_quorate: found.missed_quorum().is_none(), seated, lists, substitutes }
    }
}

/// Runs a command with this very program, and without a shell. So the options are tried too, exactly as they are printed.
fn run(command: &str) -> Result<Counted, String> {
    let output = std::env::current_exe().and_then(|program| {
        Command::new(program).args(words(command).iter().skip(1)).args(["--output", "json"]).stdin(Stdio::null()).output()
    });
    let output = output.map_err(|error| format!("a count of the file could not be started: {error}"))?;
    serde_json::from_slice(&output.stdout).ok().filter(|_| output.status.success()).ok_or_else(|| {
        let said = String::from_utf8_lossy(&output.stderr);
        let error = said.lines().last().and_then(|line| serde_json::from_str::<Value>(line).ok()).unwrap_or_default();
        let what = error["error"]["what"].as_str().map(|what| format!(": {what}"));
        format!("the file cannot be counted under these rules{}", what.unwrap_or_default())
    })
}

/// Splits a command as a shell would, if it has only single quotes and backslashes.
fn words(command: &str) -> Vec<String> {
    let (mut words, mut word, mut is_quoted) = (Vec::new(), String::new(), false);
    let mut letters = command.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '\'' => is_quoted = !is_quoted,
            '\\' if !is_quoted => word.extend(letters.next()),
            ' ' if !is_quoted => words.push(std::mem::take(&mut word)),
            _ => word.push(letter),
        }
    }
    words.push(word);
    words
}

#[cfg(test)]
mod tests {
    use voting_core::election::{Contest, CountMethodId};

    use super::*;

    #[test]
    fn every_short_name_survives_its_quotes() {
        let contest = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
        let parts = ["", "é", " ", "'", "\\", "\"", "$"];
        for name in parts.iter().flat_map(|a| parts.iter().flat_map(move |b| parts.map(|c| format!("{a}{b}{c}")))) {
            let command = command_for(&name, &contest, Roll { voters: 2, weight: None }, false);
            assert_eq!(words(&command)[..4], ["voting", "count", name.as_str(), "--method"], "{command}");
        }
    }
}
