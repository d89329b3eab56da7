//! Finds the command that recounts exported ballots, and tries it before anybody is given it.

use std::process::{Command, Stdio};

use serde::Deserialize;
use serde_json::Value;
use voting_client::api::{ResultAccount, Scale, counted_ballots};
use voting_core::count::findings::Findings;
use voting_core::state::{ElectionState, PaperContest};

use crate::output::sanitize;

/// Returns a command that counts the files of ballots and of rules to the certified result, or the reason why there is none.
pub(super) fn command(election: &ElectionState, at: usize, files: (&str, &str), is_weighted: bool) -> Result<String, String> {
    if let Some(reason) = counted_ballots::not_in_file(election, at, is_weighted) {
        return Err(reason);
    }
    let command = counted_ballots::command(election, at, files, is_weighted);
    let counted = run(&command)?;
    let Some(certified) = election.findings(at) else { return Ok(command) };
    let accounts = ResultAccount::without_review(election, Scale::WHOLE);
    let carried = accounts.iter().find(|account| usize::from(account.contest) == at).and_then(ResultAccount::carried);
    if counted.carried != carried || Seats::of(&counted.findings) != Seats::of(certified) {
        let differs = "counting the file does not give the certified result";
        return Err(match counted_ballots::why_it_differs(certified) {
            Some(why) => sanitize(&format!("{differs}. {why}")),
            None if lacks_invalid_ballots(election, at) => {
                format!("{differs}. The file leaves out the invalid ballots, which count towards the election's turnout")
            }
            None => differs.to_owned(),
        });
    }
    Ok(command)
}

/// Like [`command`], for a question that needs no file of rules.
pub(super) fn plain_command(election: &ElectionState, at: usize, file: &str, is_weighted: bool) -> Result<String, String> {
    let command = counted_ballots::plain_command(election, at, file, is_weighted);
    run(&command)?;
    Ok(command)
}

/// Whether the election has invalid ballots in this question. No file of ballots has a row for them.
fn lacks_invalid_ballots(election: &ElectionState, at: usize) -> bool {
    let counted = election.paper().and_then(|paper| paper.contests().get(at));
    let on_paper = counted.and_then(PaperContest::agreed).map_or(0, |(_, figures)| figures.invalid);
    let in_tally = election.tally().and_then(|tally| tally.0.get(at)).map_or(0, |tally| tally.overvotes);
    on_paper > 0 || (counted_ballots::is_mixed(election, at) && in_tally > 0)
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
    use voting_core::count::Roll;
    use voting_core::election::{Contest, CountMethodId};
    use voting_core::report::command_for;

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
