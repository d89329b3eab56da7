//! API, verifier, mail and minutes state the same verdict and figures, and none of them shows figures that are held.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;
use std::process::{Command, Stdio};

use serde_json::json;
use voting_client::api::{
    DecidingFigure, MailPreview, OptionMark, PlainVerdict, QuestionKind, QuestionOutcome, ResultAccount, Scale,
};
use voting_client::audit::{Extent, replay};
use voting_client::minutes::MinutesOptions;
use voting_client::{Client, Result};
use voting_core::ElectionId;
use voting_core::verify::Options;

use super::{ballots, desk, labels, outcome, own_rules, proceedings};
use crate::draw::TITLES;
use crate::fault::{Checked, Fault, Law, ensure};
use crate::stage::{Corrected, Counted, Stage, Year};
use crate::story::own_rules::{DEFAULT, employer_of};
use crate::story::{CANDIDATES, MOTION, REOPEN, decimal};

/// No row of a story's tables has more bytes after the name.
const LONGEST_ROW: usize = 100;

/// What the result of each round says now stands on its questions.
type Outcomes = BTreeMap<ElectionId, Vec<QuestionOutcome>>;

pub(crate) async fn check(stage: &Stage<'_, '_>) -> Checked {
    let (office, year) = (stage.office.client(), &stage.year);
    if stage.story.is_meeting() {
        proceedings::check_agenda(stage).await?;
    }
    let has_more_than_votes = !year.model.proceedings.decisions.is_empty() || !year.model.proceedings.adjournments.is_empty();
    for &home in &year.homes {
        let rounds: Vec<_> = year.counted.iter().filter(|counted| counted.home == home).collect();
        if rounds.is_empty() && !has_more_than_votes {
            continue;
        }
        let outcomes = check_api_and_verifier(stage, home, &rounds).await?;
        check_hidden(stage, home, &rounds).await?;
        if !stage.story.is_meeting() && rounds[0].is_held {
            continue;
        }
        let reader = if stage.story.is_members_only { office.clone() } else { stage.site.device() };
        let mut text = minutes(&reader, home).await?;
        for made in &year.corrections {
            text = unwrapped(text, &marked(&made.old, Some(made)));
        }
        for name in [REOPEN, DEFAULT] {
            text = unwrapped(text, name);
        }
        let text = without_leads("minutes", text, &rounds, &outcomes)?;
        check_text("minutes", &text, year, &rounds, &outcomes)?;
        proceedings::check_minutes(&text, &year.model)?;
        desk::check_remarks("minutes", &text, home, year)?;
        if stage.office.election(home).erasure_full().await?.erased_at.is_none()
            && year.model.session != crate::model::Session::Open
        {
            let mail: MailPreview = office.post(&format!("/elections/{home}/mailings/preview"), &json!({"kind": "result"})).await?;
            let text = without_leads("mail", in_one_line(&mail.text), &rounds, &outcomes)?;
            check_text("mail", &text, year, &rounds, &outcomes)?;
            proceedings::check_mail(&text, &year.model)?;
            desk::check_remarks("mail", &text, home, year)?;
        }
    }
    Ok(())
}

/// Checks that a record leads with the outcome of each question that took more than one step, and takes those passages out.
fn without_leads(record: &str, mut text: String, rounds: &[&Counted<'_>], outcomes: &Outcomes) -> Checked<String> {
    let mut seen = BTreeSet::new();
    // An amendment need not have such a passage, so it must not take that of a motion which has ended in the same way.
    let mut rounds = rounds.to_vec();
    rounds.sort_by_key(|counted| counted.model.votes[counted.item].rules.is_amendment);
    for counted in rounds {
        let rules = &counted.model.votes[counted.item].rules;
        for (outcome, question) in outcomes[&counted.id].iter().zip(&rules.questions) {
            if seen.insert((counted.item, question.title)) {
                text = outcome::without_lead(record, &text, outcome, !rules.is_amendment)?;
            }
        }
    }
    Ok(text)
}

async fn check_api_and_verifier(stage: &Stage<'_, '_>, home: ElectionId, rounds: &[&Counted<'_>]) -> Checked<Outcomes> {
    let (office, bundle) = (stage.office.client(), bundle(stage.office.client(), home).await?);
    let replayed = replay(&bundle[..], Options::default(), |_| ())?;
    let whole = replayed.clone().accept(home)?;
    let warnings = replayed.contradictions();
    ensure!(warnings.is_empty(), AnHonestMeetingGetsNoWarning, "The verifier warns of {warnings:?}.");
    proceedings::check_bundle(&bundle, whole.state(), &stage.year.model)?;
    desk::check_bundle(&bundle, home, &stage.year)?;
    labels::check(&bundle, home, &stage.year)?;
    if stage.story.is_meeting() {
        desk::check_corrections(stage, whole.state()).await?;
    }
    let mut outcomes = Outcomes::new();
    for counted in rounds {
        let result = office.reported_result_full(counted.id).await?;
        proceedings::check_casting_vote(&result.casting_votes, stage.year.casting_vote(counted.id))?;
        let asked = &counted.model.votes[counted.item].rules.questions;
        outcome::check("result", &result.outcomes, &stage.year.model, counted.item, asked)?;
        let verified = replayed.clone().accept(counted.id)?;
        ballots::check_fates(office, &stage.year.confirmed, &result, &bundle, verified.state()).await?;
        outcomes.insert(counted.id, result.outcomes);
        let now = result.accounts;
        ensure!(same(&now, &counted.accounts), AllRecordsAgree, "The result was\n  {:?}, and is now\n  {now:?}.", counted.accounts);
        let recounted = ResultAccount::of_election(verified.state(), Scale::new(counted.model.decimals).unwrap());
        ensure!(json!(recounted) == json!(now), AllRecordsAgree, "The API has\n  {now:?}, and the verifier\n  {recounted:?}.");
        desk::check_corrections(stage, verified.state()).await?;
        ballots::check(counted, &stage.year.confirmed, &bundle, verified.state())?;
    }
    Ok(outcomes)
}

/// A restore is added to the accounts of a result that is still held.
fn same(now: &[ResultAccount], earlier: &[ResultAccount]) -> bool {
    let without_restores = |account: &ResultAccount| {
        let mut account = account.clone();
        account.restores.clear();
        json!(account)
    };
    now.iter().map(without_restores).eq(earlier.iter().map(without_restores))
}

async fn check_hidden(stage: &Stage<'_, '_>, home: ElectionId, rounds: &[&Counted<'_>]) -> Checked {
    let (stranger, is_members_only) = (stage.site.device(), stage.story.is_members_only);
    for counted in rounds {
        let result = stranger.reported_result_full(counted.id).await;
        if counted.is_held || is_members_only {
            check_refused("result", result)?
        } else {
            drop(result?)
        }
        own_rules::check_explanations_held(&stranger, counted).await?;
    }
    let is_held = rounds.iter().any(|counted| counted.is_held);
    if is_held || is_members_only {
        check_refused("bundle", bundle(&stranger, home).await)?;
    }
    if is_members_only || (is_held && !stage.story.is_meeting()) {
        check_refused("minutes", stranger.minutes(home, &MinutesOptions::default()).await)?;
    }
    Ok(())
}

fn check_refused<T>(record: &str, answer: Result<T>) -> Checked {
    match answer {
        Ok(_) => Err(Fault::new(Law::StrangersLearnNothing, format!("A stranger gets the {record}."))),
        Err(error) if error.has_code("results_hidden") || error.has_code("unknown_election") => Ok(()),
        Err(error) => Err(error.into()),
    }
}

/// The story's title for a question. The server's differs for an amendment, and may for an amended motion.
fn heading(counted: &Counted<'_>, account: &ResultAccount) -> &'static str {
    counted.model.votes[counted.item].rules.questions[usize::from(account.contest)].title
}

/// The newest correction of an option's name. Stories correct only the first question.
fn correction<'a>(year: &'a Year<'_>, counted: &Counted<'_>, account: &ResultAccount) -> Option<&'a Corrected> {
    let is_of_option = |made: &Corrected| account.options.iter().any(|option| option.name == made.old || option.name == made.new);
    year.corrections.iter().rfind(|made| made.id == counted.id && account.contest == 0 && is_of_option(made))
}

/// What the records call a question that is carried or rejected.
fn proposal(counted: &Counted<'_>) -> &'static str {
    if counted.model.votes[counted.item].rules.is_amendment { "amendment" } else { "motion" }
}

/// What is said of a round in place of its own verdict, if that would mislead.
fn summary<'a>(outcomes: &'a Outcomes, counted: &Counted<'_>, account: &ResultAccount) -> Option<&'a str> {
    outcomes[&counted.id].get(usize::from(account.contest))?.round_of(&counted.id.to_string())?.summary_in("en")
}

/// Each question has a passage, from its title to the next one's.
fn check_text(record: &str, text: &str, year: &Year<'_>, rounds: &[&Counted<'_>], outcomes: &Outcomes) -> Checked {
    // The minutes go back from the amendments to their motion without its title, and a mail has that title within each amendment.
    let text = text.replace("Final wording", MOTION).replace(&format!("to “{MOTION}” Changes:"), "");
    // Whoever is left out because of another office is told which.
    let text = TITLES.iter().fold(text, |text, [first, _]| text.replace(&format!(", having won “{first}”"), ""));
    let titles: BTreeSet<_> = year.model.story.questions().map(|question| question.title).collect();
    let text = titles.iter().fold(text, |text, title| text.replace(&format!("Already elected to “{title}”"), ""));
    own_rules::check_struck(record, &text, rounds)?;
    let mut starts: Vec<_> =
        titles.iter().flat_map(|title| text.match_indices(*title)).map(|(at, _)| at).chain([text.len()]).collect();
    starts.sort_unstable();
    let mut passages: Vec<_> = starts.windows(2).map(|ends| &text[ends[0]..ends[1]]).collect();
    for (counted, account) in rounds.iter().flat_map(|counted| counted.accounts.iter().map(move |account| (counted, account))) {
        if counted.is_held {
            continue;
        }
        let mut phrases = phrases(record, account, proposal(counted), correction(year, counted, account));
        // A corrected name is longer in a record than in the API's sentences.
        if correction(year, counted, account).is_none() {
            phrases.extend(own_rules::reasons(account, counted.model.decimals > 0));
        }
        // A casting vote takes the place of the verdict, and leaves the figures as they are.
        if let Some(decided) = year.casting_vote(counted.id).filter(|_| account.contest == 0) {
            phrases[0] = proceedings::sentence(decided);
        } else if let Some(summary) = summary(outcomes, counted, account) {
            phrases[0] = summary.to_owned();
        }
        let states_it = |passage: &&str| {
            passage.starts_with(heading(counted, account)) && phrases.iter().all(|phrase| has_in_full(passage, phrase))
        };
        let place = passages.iter().position(states_it);
        ensure!(place.is_some(), AllRecordsAgree, "The {record} should say {phrases:?} of “{}”:\n  {text}", account.title);
        passages.remove(place.unwrap());
    }
    check_held(record, &passages, year, rounds, outcomes)
}

/// Whether a passage has a phrase, and does not go on with more digits or more winners.
fn has_in_full(passage: &str, phrase: &str) -> bool {
    let goes_on =
        |rest: &str| rest.starts_with(|next: char| next.is_ascii_digit()) || rest.starts_with(" and ") || rest.starts_with(", ");
    passage.match_indices(phrase).any(|(at, _)| phrase.ends_with(' ') || !goes_on(&passage[at + phrase.len()..]))
}

/// The passages that are left have no figures, and only the verdicts that the chair has announced.
fn check_held(record: &str, passages: &[&str], year: &Year<'_>, rounds: &[&Counted<'_>], outcomes: &Outcomes) -> Checked {
    let mut announced: Vec<(&str, PlainVerdict)> = Vec::new();
    for counted in rounds.iter().filter(|counted| counted.is_held) {
        for account in &counted.accounts {
            let (title, mut figures) = (heading(counted, account), figures(record, account, correction(year, counted, account)));
            figures.extend(own_rules::reasons(account, false));
            let shows_them =
                |passage: &&str| passage.starts_with(title) && figures.iter().any(|figure| has_figure(passage, figure));
            ensure!(!passages.iter().any(shows_them), StrangersLearnNothing, "The {record} has held figures: {passages:?}");
            let has_casting_vote = account.contest == 0 && year.casting_vote(counted.id).is_some();
            let is_last_word = !has_casting_vote && summary(outcomes, counted, account).is_none();
            announced.extend((counted.is_announced && is_last_word).then_some((proposal(counted), account.verdict)));
        }
    }
    for kind in ["motion", "amendment"] {
        for (verdict, outcome) in [(PlainVerdict::Carried, "carried"), (PlainVerdict::Rejected, "rejected")] {
            let due = announced.iter().filter(|held| **held == (kind, verdict)).count();
            let stated = passages.concat().matches(format!("The {kind} is {outcome}.").as_str()).count();
            ensure!(
                due == stated,
                AllRecordsAgree,
                "{due} held {kind}s are announced as {outcome}. The {record} has: {passages:?}"
            );
        }
    }
    Ok(())
}

/// Whether a passage has an option's figure. The number of vacant seats may follow a winner's name too.
fn has_figure(passage: &str, figure: &str) -> bool {
    passage.match_indices(figure).any(|(at, _)| !passage[at + figure.len()..].starts_with("seat"))
}

/// What a record says of a question. The verdict comes first.
fn phrases(record: &str, account: &ResultAccount, proposal: &str, correction: Option<&Corrected>) -> Vec<String> {
    let (carried, rejected) = (format!("The {proposal} is carried."), format!("The {proposal} is rejected."));
    let people = account.findings().filter(|_| account.kind == QuestionKind::Lists).unwrap_or_default().seated;
    let verdict = match account.verdict {
        PlainVerdict::Carried => carried.as_str(),
        PlainVerdict::Rejected => rejected.as_str(),
        PlainVerdict::Elected if !people.is_empty() => "Elected: ",
        PlainVerdict::Elected if account.kind == QuestionKind::Lists => "Seats: ",
        PlainVerdict::Elected => "Elected: ",
        PlainVerdict::Answered => "Decision: ",
        PlainVerdict::Vacant => "nominations re-open",
        PlainVerdict::NoQuorum => "the quorum was not met",
        PlainVerdict::NoMajority => "nobody reached the required majority",
        PlainVerdict::NobodyQualified => "because of the rules for this question",
        PlainVerdict::Tied => "the vote is tied",
        PlainVerdict::NoVotes => "no valid votes were cast",
        PlainVerdict::Withheld => "There is no result.",
        other => unreachable!("no story ends as {other:?}"),
    };
    let candidates = account.winners().filter(|_| account.kind == QuestionKind::Candidates);
    let candidates = candidates.map(|option| {
        // A default option that wins is the decision, and sits in no named seat.
        let seat = option.seat.as_ref().filter(|_| account.verdict != PlainVerdict::Answered);
        with(marked(&option.name, correction), seat.or(option.list.as_ref()))
    });
    let winners: Vec<_> =
        candidates.chain(people.iter().map(|person| with(person.who.name.clone(), person.list.as_ref()))).collect();
    let names = match winners.split_last() {
        None => String::new(),
        Some((only, [])) => only.clone(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
    };
    let turnout = format!("{}: {}", if record == "minutes" { "Ballots" } else { "Ballots cast" }, account.ballots);
    let blank = decimal(account.blank, account.decimals);
    let abstentions = format!("Abstentions{} {blank} ", if record == "minutes" { "" } else { ":" });
    let turnout = [turnout].into_iter().chain((account.kind == QuestionKind::Motion && account.blank > 0).then_some(abstentions));
    let turnout = turnout.filter(|_| account.verdict != PlainVerdict::Withheld);
    let withdrawn = account.withdrawals.iter().filter(|_| record == "mail" && account.verdict != PlainVerdict::Withheld);
    let withdrawn = withdrawn.map(|withdrawal| format!("Withdrawn: {}.", marked(&withdrawal.name, correction)));
    [format!("{verdict}{names}")].into_iter().chain(turnout).chain(withdrawn).chain(figures(record, account, correction)).collect()
}

/// Adds a seat or a list to a name.
fn with(name: String, detail: Option<&String>) -> String {
    match detail {
        Some(detail) if name.ends_with(')') => format!("{name} – {detail}"),
        Some(detail) => format!("{name} ({detail})"),
        None => name,
    }
}

/// An option's name, as mail and minutes have it.
fn marked(name: &str, correction: Option<&Corrected>) -> String {
    match correction.filter(|made| made.old == name) {
        Some(made) => format!("{} (corrected from {name})", made.new),
        None => name.to_owned(),
    }
}

/// Puts a long name together again where it takes two lines of a table, so that the row's figures are read in its middle.
fn unwrapped(mut text: String, name: &str) -> String {
    for (at, _) in name.match_indices(' ') {
        let (head, tail) = name.split_at(at);
        let starts: Vec<_> = text.rmatch_indices(head).map(|(start, _)| start + head.len()).collect();
        for start in starts {
            let Some((cells, _)) = text[start..].split_once(tail) else { continue };
            let figures = cells.trim_start().trim_start_matches(employer_of(CANDIDATES[0]).unwrap()).trim_start();
            let begins_with_figure = figures.starts_with(|first: char| first.is_ascii_digit());
            if begins_with_figure && cells.len() <= LONGEST_ROW && !cells.contains(head) {
                let (end, mended) = (start + cells.len() + tail.len(), format!("{tail}{cells}"));
                text.replace_range(start..end, &mended);
            }
        }
    }
    text
}

/// Each option with its figure, as the roll has it. The minutes begin with the sum from the ballots, and a mail has what decided.
fn figures(record: &str, account: &ResultAccount, correction: Option<&Corrected>) -> Vec<String> {
    let has_figures = account.verdict != PlainVerdict::Withheld;
    let standing = account.options.iter().filter(|option| has_figures && option.mark != Some(OptionMark::Withdrawn));
    let name = |option: &voting_client::api::OptionAccount| match &option.list {
        Some(list) if record == "minutes" => format!("{} {list}", marked(&option.name, correction)),
        list => with(marked(&option.name, correction), list.as_ref()),
    };
    let yes_and_no = |option: &voting_client::api::OptionAccount| {
        let [yes, no] = [option.votes, option.against?].map(|votes| decimal(votes, account.decimals));
        Some(if record == "minutes" {
            format!("{} {yes} {no} ", name(option))
        } else {
            format!("{}: {yes} yes, {no} no ", name(option))
        })
    };
    let figure = |option: &voting_client::api::OptionAccount| match record {
        "minutes" => format!("{} {} ", name(option), decimal(option.votes, account.decimals)),
        _ if option.left_out == Some(true) => {
            format!("{}: left out (first preferences: {})", name(option), decimal(option.votes, account.decimals))
        }
        _ if option.mark == Some(OptionMark::Excluded) => format!("{}: ", name(option)),
        // A limit can move somebody up whom the count had excluded.
        _ if account.figure == DecidingFigure::FinalRound && option.votes > 0 && option.deciding.parse() == Ok(0.0) => {
            format!("{}: votes transferred (first preferences: {})", name(option), decimal(option.votes, account.decimals))
        }
        _ if option.deciding.contains('.') => {
            format!("{}: {} ", name(option), option.deciding.trim_end_matches('0').trim_end_matches('.'))
        }
        _ => format!("{}: {} ", name(option), option.deciding),
    };
    standing.map(|option| yes_and_no(option).unwrap_or_else(|| figure(option))).collect()
}

pub(crate) async fn bundle(client: &Client, id: ElectionId) -> Result<Vec<u8>> {
    let (mut download, mut bytes) = (client.export(id, Extent::Election).await?, Vec::new());
    while let Some(piece) = download.chunk().await? {
        bytes.extend_from_slice(&piece);
    }
    Ok(bytes)
}

pub(crate) async fn minutes(client: &Client, id: ElectionId) -> Result<String> {
    let pdf = client.minutes(id, &MinutesOptions::default()).await?;
    let mut command = Command::new("pdftotext");
    let mut reader = command
        .args(["-layout", "-", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("pdftotext, from poppler-utils");
    reader.stdin.take().unwrap().write_all(&pdf).unwrap();
    let text = String::from_utf8(reader.wait_with_output().unwrap().stdout).unwrap();
    // A sentence may go on after a page's footer.
    let lines: Vec<&str> = text.lines().filter(|line| !is_footer(line)).collect();
    Ok(in_one_line(&lines.join(" ")))
}

fn is_footer(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    matches!(words.as_slice(), [.., "Page", _, "of", _])
}

fn in_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
