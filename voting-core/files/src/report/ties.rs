//! Chooses the sentences about the ties of a count.

use voting_count::text::join_with_and;
use voting_count::{CountMethodId, ListTie, Tie, TieBreak, TiePurpose};

use super::file_count::FileCount;
use crate::english::message;

/// Describes every tie and how it was broken, in the order of the count.
pub(super) fn describe(counted: &FileCount) -> Vec<String> {
    if counted.findings.is_some() {
        return counted.explained.ties.clone();
    }
    if counted.method.is_list_method() {
        let in_seat = |tie: &ListTie| message!("report-tie-for-seat", number = tie.round + 1, tie = list_tie(counted, tie));
        return counted.outcome.equal_averages(counted.method).iter().map(in_seat).collect();
    }
    counted.outcome.ties.iter().map(|found| tie(counted, found)).collect()
}

fn in_words(counted: &FileCount, options: &[u16]) -> String {
    join_with_and(&options.iter().map(|option| counted.name(*option)).collect::<Vec<_>>())
}

/// Says how a tie was broken, unless it was not.
fn way(tie: &Tie) -> Option<String> {
    match tie.by {
        TieBreak::Fails => None,
        TieBreak::Lot => Some(message!("sentence-by-lot").to_owned()),
        TieBreak::Order => Some(message!("sentence-by-drawn-order").to_owned()),
        TieBreak::EarlierRound(round) => Some(message!("report-tie-by-stage", number = round + 1)),
    }
}

/// Describes lists with the same average once, although their tie may last for several seats.
fn list_tie(counted: &FileCount, tie: &ListTie) -> String {
    let names = in_words(counted, &tie.options);
    if !tie.decides_a_seat() {
        return message!("report-tie-all-seated", names = names);
    }
    let seats = match tie.picked.len() {
        1 => message!("sentence-last-seats-one").to_owned(),
        number => message!("sentence-last-seats", number = number),
    };
    let has_loser = |drawn: &&Tie| drawn.round >= tie.round && drawn.options.iter().any(|list| !tie.picked.contains(list));
    let drawn = counted.outcome.ties.iter().find(has_loser).map(|drawn| (&drawn.options, way(drawn)));
    let by_votes = message!("sentence-by-votes");
    let (by, did_votes_decide) = match drawn {
        Some((among, None)) => {
            let tied = message!("result-tie-between", names = in_words(counted, among));
            return [tied.as_str(), message!("result-tie-fails")].join(" ");
        }
        Some((among, Some(by))) if *among == tie.options => (by, false),
        Some((among, Some(by))) => {
            let next = message!("report-tie-among", by = by, names = in_words(counted, among));
            (message!("sentence-then", first = by_votes, next = next), true)
        }
        None => (by_votes.to_owned(), true),
    };
    let mut sentences = vec![
        message!("sentence-lists-tied", names = names, seats = seats, claim = message!("sentence-same-average")),
        message!("sentence-tie-election", by = by, picked = in_words(counted, &tie.picked)),
    ];
    if did_votes_decide {
        sentences.push(message!("report-tie-advice").to_owned());
    }
    sentences.join(" ")
}

fn tie(counted: &FileCount, tie: &Tie) -> String {
    let names = in_words(counted, &tie.options);
    let votes = |option: u16| counted.outcome.totals.get(usize::from(option)).map_or(0, |total| total.units);
    let mattered = counted.method.lot_mattered(tie.options.iter().map(|option| (votes(*option), counted.won(*option))));
    if !mattered && tie.by != TieBreak::Fails {
        return message!("report-tie-harmless", names = names);
    }
    let mut sentences = vec![match tie.purpose {
        TiePurpose::Order => message!("report-tie-harmless", names = names),
        _ => message!("result-tie-between", names = names),
    }];
    let left = tie.after_earlier_stages(&counted.outcome.rounds, counted.method, &counted.settings);
    if (2..tie.options.len()).contains(&left.len()) {
        sentences.push(message!("report-tie-narrowed", names = in_words(counted, &left)));
    }
    sentences.extend(ending(counted, tie));
    let text = sentences.join(" ");
    if counted.has_transfers() { message!("report-tie-in-stage", number = tie.round + 1, tie = text) } else { text }
}

/// Says what came of a tie. One about the mere order costs nobody a seat, even if it stays unbroken.
fn ending(counted: &FileCount, tie: &Tie) -> Option<String> {
    let Some(by) = way(tie) else {
        return (tie.purpose != TiePurpose::Order).then(|| message!("result-tie-fails").to_owned());
    };
    let picked = in_words(counted, &tie.picked);
    Some(match tie.purpose {
        TiePurpose::Exclusion => message!("sentence-tie-exclusion", by = by, picked = picked),
        _ if tie.picked.len() == tie.options.len() => message!("report-tie-ranked", by = by, names = picked),
        _ if counted.method == CountMethodId::RankedPairs => message!("report-tie-victories", by = by),
        TiePurpose::Surplus => message!("sentence-tie-surplus", by = by, picked = picked),
        TiePurpose::Election | TiePurpose::Order => message!("sentence-tie-election", by = by, picked = picked),
    })
}
