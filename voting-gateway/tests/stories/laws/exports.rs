//! The ballots that the server hands out elect the certified winners, if they are counted as it says.

use std::collections::BTreeMap;
use std::error::Error;
use std::mem;

use voting_ballot_files::ballots::Meanings;
use voting_ballot_files::rules::{MethodName, RulesFile};
use voting_ballot_files::{FileCount, FileCounter, ReadOptions};
use voting_client::Client;
use voting_client::api::full::BallotExport;
use voting_client::api::{PlainVerdict, ResultAccount};
use voting_count::{CountMethodId, Edition, MajorityBase, QuorumOf, RequiredMajority, Rules, Seed, Ties};

use crate::fault::{Checked, Fault, Law, ensure};
use crate::stage::Counted;
use crate::story::own_rules::{DEFAULT, OpenLists};
use crate::story::{FOR, Question, REOPEN};

const COMMAND: &str = "# voting count BALLOTS ";
/// The options that a story's rules can need. `--decided-by` changes no result.
const KNOWN_OPTIONS: &str = "--decide --decided-by --edition --lot-question --majority --majority-of --max-score --method --motion \
    --quorum --quorum-of --reopen --roll --roll-weight --rules --seats --seed --ties --weighted --withdrawn";

/// Returns whether some question of a published round was recounted.
pub(crate) async fn check(client: &Client, counted: &Counted<'_>) -> Checked<bool> {
    let questions = &counted.model.votes[counted.item].rules.questions;
    let mut is_recounted = false;
    for (place, (account, question)) in counted.accounts.iter().zip(questions).enumerate() {
        let export: BallotExport = match client.get(&format!("/elections/{}/ballot-file?contest={place}", counted.id)).await {
            Err(error) if error.has_code("invalid_definition") && !must_have_file(counted, place) => continue,
            answer => answer?,
        };
        let BallotExport { ballots, rules, caveat, .. } = &export;
        ensure!(
            caveat.is_none() || may_have_caveat(counted, question),
            TheExportGivesTheResult,
            "A plain vote has a caveat:\n{rules}"
        );
        let Some(command) = rules.lines().find_map(|line| line.strip_prefix(COMMAND)) else {
            ensure!(caveat.is_some(), TheExportGivesTheResult, "There is no command, and no reason:\n{rules}");
            continue;
        };
        let certified = certified(account, question);
        let found = match recount(&export, command) {
            Ok(count) => {
                is_recounted |= caveat.is_none();
                winners(&count, question)
            }
            // A file without a valid ballot is refused.
            Err(_) if account.weight == account.blank + account.invalid => BTreeMap::new(),
            Err(error) => return Err(Fault::new(Law::TheExportGivesTheResult, format!("{error}:\n{rules}\n{ballots}"))),
        };
        let is_right = found == certified || caveat.is_some();
        ensure!(is_right, TheExportGivesTheResult, "A recount elects {found:?}, not {certified:?}:\n{rules}\n{ballots}");
    }
    Ok(is_recounted)
}

/// A caveat excuses any recount, so it needs a cause: paper, own rules, or a majority of those present.
fn may_have_caveat(counted: &Counted<'_>, question: &Question) -> bool {
    let has_paper = !counted.model.votes[counted.item].paper.is_empty();
    let has_own_rules = counted.model.story.questions().any(|question| !question.own.are_none());
    let needs_attendance = question.majority.is_some_and(|majority| majority.base() == MajorityBase::Present);
    has_paper || has_own_rules || needs_attendance
}

/// There is no file of sealed ballots, of paper that has only totals, or of a list whose people are all struck out.
fn must_have_file(counted: &Counted<'_>, place: usize) -> bool {
    let vote = &counted.model.votes[counted.item];
    let question = &vote.rules.questions[place];
    let account = &counted.accounts[place];
    if question.is_ranked() {
        return account.unopened.is_none() && account.verdict != PlainVerdict::Withheld;
    }
    let has_paper = !counted.model.paper_answers(vote, place).is_empty();
    let may_have_bare_list = question.own.open_lists == Some(OpenLists::StrikeOuts) && vote.has_withdrawals();
    !counted.model.story.is_secret(&vote.rules) && !has_paper && !may_have_bare_list
}

/// Returns the seats of each winner. A motion that is carried has one for `For`.
fn certified(account: &ResultAccount, question: &Question) -> BTreeMap<String, u16> {
    if account.verdict == PlainVerdict::Carried {
        return [(FOR.to_owned(), 1)].into();
    }
    let seats_of = |name: &str| account.winners().find(|option| option.name == name).map(|option| option.seats);
    with_seats(account.winner_names(), seats_of, question)
}

fn winners(count: &FileCount, question: &Question) -> BTreeMap<String, u16> {
    let names = count.elected().into_iter().map(str::to_owned).collect();
    let seats_of = |name: &str| count.candidates.iter().position(|other| other == name).map(|option| count.won(option as u16));
    with_seats(names, seats_of, question)
}

fn with_seats(names: Vec<String>, seats_of: impl Fn(&str) -> Option<u16>, question: &Question) -> BTreeMap<String, u16> {
    let mut winners = BTreeMap::new();
    for name in names {
        let holds_no_seat = [REOPEN, DEFAULT].contains(&name.as_str()) || (question.is_motion() && name != FOR);
        if !holds_no_seat {
            winners.insert(name.clone(), seats_of(&name).unwrap_or(1));
        }
    }
    winners
}

/// Does what `voting count` does with these options.
fn recount(export: &BallotExport, command: &str) -> Result<FileCount, Box<dyn Error>> {
    let words = words(command);
    for word in &words {
        if word.starts_with("--") && !KNOWN_OPTIONS.split(' ').any(|option| option == word) {
            return Err(format!("the stories do not know {word}").into());
        }
    }
    let all = |option: &str| -> Vec<String> { words.windows(2).filter(|two| two[0] == option).map(|two| two[1].clone()).collect() };
    let one = |option: &str| all(option).pop();
    let number = |option: &str| one(option).map(|text| text.parse::<u64>().unwrap());
    let has = |option: &str| words.iter().any(|word| word == option);

    let mut file = if has("--rules") { RulesFile::read(export.rules.as_bytes())? } else { RulesFile::default() };
    file.method = Some(one("--method").ok_or("no method")?.parse::<MethodName>()?);
    file.motion |= has("--motion");
    let mut rules = Rules::of(file.contest_method(None).unwrap_or(CountMethodId::Plurality));
    rules.seats = number("--seats").map(|seats| seats as u16);
    rules.withdrawn = all("--withdrawn");
    rules.ties = match one("--ties").as_deref() {
        Some("fail") => Some(Ties::Fail),
        Some("lot") => Some(Ties::Lot),
        Some(other) => return Err(format!("the stories do not know --ties {other}").into()),
        None => None,
    };
    rules.roll = number("--roll");
    rules.roll_weight = number("--roll-weight");
    rules.is_weighted = has("--weighted");
    rules.max_score = number("--max-score").map(|score| score as u16);
    rules.seed = one("--seed").map_or(Seed::File, |seed| Seed::parse(&seed));
    rules.thresholds.quorum_percent = number("--quorum").unwrap_or(0) as u8;
    if one("--quorum-of").as_deref() == Some("weight") {
        rules.thresholds = rules.thresholds.with_quorum_of(QuorumOf::Weight);
    }
    if let Some(name) = one("--majority") {
        rules.thresholds = rules.thresholds.with_required(majority(&name, one("--majority-of").as_deref())?);
    }
    let mut counter = FileCounter::new(rules, file);
    counter.decided = all("--decide");
    counter.lot_contest = number("--lot-question").map_or(0, |question| question as u16 - 1);
    counter.edition = number("--edition").map_or(Edition::LATEST, |number| Edition::numbered(number.try_into().unwrap()).unwrap());

    let name = format!("ballots.{}", export.format);
    let source = counter.read(&name, export.ballots.as_bytes(), &ReadOptions::default(), &Meanings::default())?;
    let source = counter.settle_doubts(source)?;
    if let Some(reopen) = one("--reopen") {
        let option = source.file.candidates.iter().position(|name| *name == reopen).ok_or("no such option")?;
        counter.rules.thresholds = counter.rules.thresholds.with_reopen(option as u16);
    }
    Ok(counter.count(source)?)
}

fn majority(name: &str, base: Option<&str>) -> Result<RequiredMajority, Box<dyn Error>> {
    let share = match name {
        "simple" => RequiredMajority::SIMPLE,
        "two-thirds" => RequiredMajority::TWO_THIRDS,
        "absolute" => RequiredMajority::ABSOLUTE,
        fraction => fraction.parse()?,
    };
    Ok(match base {
        Some("with-abstentions") => share.of(MajorityBase::WithAbstentions),
        Some("entitled") => share.of(MajorityBase::Entitled),
        Some(other) => return Err(format!("the stories do not know --majority-of {other}").into()),
        None => share,
    })
}

/// Splits a command at the spaces outside its quotes. No name in a story has an apostrophe.
fn words(command: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut word = String::new();
    let mut is_quoted = false;
    for letter in command.chars().chain([' ']) {
        match letter {
            '\'' => is_quoted = !is_quoted,
            ' ' if !is_quoted => words.push(mem::take(&mut word)),
            _ => word.push(letter),
        }
    }
    words
}
