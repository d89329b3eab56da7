//! The rounds of a count in RCTab's JSON format, which visualizers read.
//!
//! A round in that format holds the votes at its start and the events that follow: elections, eliminations and their transfers. A
//! candidate has at most one event, so a winner with a deferred surplus is reported as elected in the round before its transfer.

use serde_json::{Map, Value, json};
use voting_count::{Amount, Setting, Step};

use super::file_count::FileCount;
use super::{FileCountError, Result};
use crate::sheet::{Change, Stage, Standing, stages};

pub(super) fn rounds(counted: &FileCount) -> Result<String> {
    if !Setting::EarlierStages.fits(counted.method) {
        return Err(FileCountError::NoRounds(counted.method));
    }
    if counted.is_overruled() {
        return Err(FileCountError::Overruled);
    }
    let stages = stages(&counted.outcome);
    let mut elected = vec![false; counted.candidates.len()];
    let results = stages.iter().enumerate().map(|(at, stage)| {
        let tally: Map<String, Value> = (0u16..)
            .zip(&stage.cells)
            .filter(|(option, _)| !counted.withdrawn.contains(option) && !counted.is_left_out(*option) && !is_out(stage, *option))
            .map(|(option, cell)| (counted.name(option).to_owned(), text(cell.votes)))
            .collect();
        json!({
            "round": at + 1,
            "tally": tally,
            "tallyResults": events_after(counted, stage, stages.get(at + 1..).unwrap_or_default(), &mut elected),
            "inactiveBallots": {
                "exhaustedChoices": text(stage.exhausted.votes), "overvotes": "0", "repeatedRankings": "0", "skippedRankings": "0",
            },
            "threshold": stage.round.quota.map_or(Value::Null, text),
        })
    });
    let results: Vec<Value> = results.collect();
    let quota = stages.last().and_then(|stage| stage.round.quota).map_or(Value::Null, text);
    let summary = json!({
        "config": {
            "contest": counted.title, "date": "", "generatedBy": format!("voting {}", env!("CARGO_PKG_VERSION")), "jurisdiction": "", "office": "",
            "threshold": quota,
        },
        "jsonFormatVersion": "1",
        "results": results,
        "summary": {
            "finalThreshold": quota,
            "numCandidates": counted.candidates.len() - counted.withdrawn.len(),
            "numWinners": counted.seats,
            "totalNumBallots": counted.ballots.ballots.to_string(),
            "undervotes": counted.ballots.blank,
        },
    });
    Ok(format!("{summary:#}\n"))
}

fn text(amount: Amount) -> Value {
    Value::String(amount.to_string())
}

/// Whether an option is excluded by now.
fn is_out(stage: &Stage<'_>, option: u16) -> bool {
    matches!(stage.standing.get(usize::from(option)), Some(Standing::Excluded(_)))
}

/// Returns the events that follow a round, with their transfers.
fn events_after(counted: &FileCount, stage: &Stage<'_>, later: &[Stage<'_>], reported: &mut [bool]) -> Vec<Value> {
    let next = later.first();
    let step = next.map(|next| &next.round.step);
    let mut results = Vec::new();
    let moved = next.map(|next| transfers(counted, next)).unwrap_or_default();
    for (option, standing) in (0u16..).zip(&stage.standing) {
        let Some(reported) = reported.get_mut(usize::from(option)).filter(|reported| !**reported) else { continue };
        let is_transferred_next = matches!(step, Some(Step::Surplus { option: other, .. }) if *other == option);
        let is_due = matches!(standing, Standing::Elected(_)) && (is_transferred_next || !has_later_transfer(later, option));
        if is_due {
            *reported = true;
            let transfers = if is_transferred_next { moved.clone() } else { Map::new() };
            results.push(json!({ "elected": counted.name(option), "transfers": transfers }));
        }
    }
    if let Some(Step::Exclude { options }) = step {
        results.extend(options.iter().map(|option| json!({ "eliminated": counted.name(*option), "transfers": moved })));
    }
    results
}

/// Whether an elected option has a surplus that a later round passes on.
fn has_later_transfer(later: &[Stage<'_>], option: u16) -> bool {
    later.iter().any(|stage| matches!(stage.round.step, Step::Surplus { option: other, .. } if other == option))
}

/// Returns the votes that each recipient gains in a round.
fn transfers(counted: &FileCount, stage: &Stage<'_>) -> Map<String, Value> {
    let gained = |change: Option<Change>| match change {
        Some(Change::Gain(amount)) => Some(text(amount)),
        _ => None,
    };
    let mut transfers: Map<String, Value> = (0u16..)
        .zip(&stage.cells)
        .filter_map(|(option, cell)| Some((counted.name(option).to_owned(), gained(cell.change)?)))
        .collect();
    transfers.extend(gained(stage.exhausted.change).map(|votes| ("exhausted".to_owned(), votes)));
    transfers.extend(gained(stage.lost.change).map(|votes| ("residual surplus".to_owned(), votes)));
    transfers
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use voting_count::{CountMethodId, Digest};

    use super::*;
    use crate::ballots::{self, ReadOptions};
    use crate::report::{Rules, Source};

    fn rounds_of(blt: &str, method: CountMethodId) -> Result<Value> {
        let file = ballots::read(&mut Cursor::new(blt.as_bytes()), &ReadOptions::default()).unwrap();
        let counted = Source { name: String::new(), digest: Digest::ZERO, file }.count(&Rules::of(method))?;
        Ok(serde_json::from_str(&counted.to_rctab()?).unwrap())
    }

    /// Every round begins with the votes of the one before it, moved as that one says; each winner and loser is named once.
    #[test]
    fn rounds_follow_from_each_other() {
        let board = "5 2\n60 1 2 0\n50 2 3 0\n20 3 0\n14 4 1 5 0\n9 5 4 3 0\n0\nAda\nBob\nCyd\nDan\nEve\nBoard\n";
        for method in [CountMethodId::ScottishStv, CountMethodId::WigmStv, CountMethodId::InstantRunoff] {
            let summary = rounds_of(board, method).unwrap();
            let results = summary["results"].as_array().unwrap();
            let number = |value: &Value| value.as_str().unwrap().parse::<f64>().unwrap();
            let (mut elected, mut eliminated) = (Vec::new(), Vec::new());
            for (at, result) in results.iter().enumerate() {
                let mut tally: Map<String, Value> = result["tally"].as_object().unwrap().clone();
                for event in result["tallyResults"].as_array().unwrap() {
                    let moved = event["transfers"].as_object().unwrap();
                    let all: f64 = moved.values().map(number).sum();
                    let (name, is_out) = match event["elected"].as_str() {
                        Some(name) => (name, false),
                        None => (event["eliminated"].as_str().unwrap(), true),
                    };
                    if is_out {
                        eliminated.push(name.to_owned())
                    } else {
                        elected.push(name.to_owned())
                    };
                    tally[name] = json!((number(&tally[name]) - all).to_string());
                    for (to, votes) in moved.iter().filter(|(to, _)| !matches!(to.as_str(), "exhausted" | "residual surplus")) {
                        tally[to] = json!((number(&tally[to]) + number(votes)).to_string());
                    }
                }
                if let Some(next) = results.get(at + 1) {
                    for (name, votes) in next["tally"].as_object().unwrap() {
                        assert!((number(votes) - number(&tally[name])).abs() < 0.001, "{method}, round {}: {name}", at + 2);
                    }
                }
            }
            let seats = if method == CountMethodId::InstantRunoff { 1 } else { 2 };
            assert_eq!(elected.len(), seats, "{method}: {elected:?}");
            assert!(!eliminated.iter().any(|name| elected.contains(name)));
            assert_eq!((&summary["config"]["contest"], &summary["summary"]["numWinners"]), (&json!("Board"), &json!(seats)));
        }
        assert!(rounds_of(board, CountMethodId::Schulze).is_err() && rounds_of(board, CountMethodId::MeekStv).is_err());
    }
}
