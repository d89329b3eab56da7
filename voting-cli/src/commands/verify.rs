//! `voting verify`: checks a bundle offline, on all cores, and trusts no server.

mod counting;
mod fates;
mod history;
mod meeting;
mod own_rules;
mod paper;
mod partner;
mod proceedings;
mod rules;
mod wording;

use std::fs::File;
use std::io::{BufReader, Read as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use voting_client::api::{BallotFate, DecidedTie, LevelOfSecrecy, QuestionKind, ResultAccount, Scale, StruckModel};
use voting_client::audit::{Contradiction, MeetingRecord, Replay};
use voting_client::receipts::{InBundle, OwnBallots};
use voting_client::wallet::ServerWallet;
use voting_core::bundle::BundleReader;
use voting_core::election::{Contest, CountMethodId, Phase};
use voting_core::state::{ElectionState, Restore};
use voting_core::tally::ElectionReport;
use voting_core::verify::{CheckResult, Findings, Options, Outcome, Report, Summary};
use voting_core::{BallotHash, Canonical as _, Digest, Timestamp};

use self::counting::{CountingPart, describe_edition, describe_other_results};
use self::fates::Fates;
use self::history::{describe_breaches, describe_contradictions, describe_history};
use self::meeting::{Steps, VotePart, describe_votes};
use self::own_rules::RulesPart;
use self::paper::PaperPart;
use self::partner::PartnerPart;
use self::proceedings::ProceedingsPart;
use self::wording::{WordingPart, corrections};
use crate::advice::{advice_on_fate, invalid_receipt};
use crate::bundle::verify;
use crate::context::Context;
use crate::decision::Wording;
use crate::election::describe_secrecy;
use crate::exit::{CliError, Result};
use crate::output::{fields, table};
use crate::question::counted_by;
use crate::result::{mark_corrections, options_table, rules_of};
use crate::state;

/// Verify an election from its bundle, without a server.
///
/// Checks every signature, certificate and rule, and recounts the ballots. The first failure is reported with exit code 5.
///
/// All checks depend on the genesis, which names the authorities. Give its published digest with --genesis. Otherwise the
/// networks pinned on this machine are trusted. A bundle from any other network is checked for consistency, and its digest is
/// printed for you to compare. The command also says whether the ballots signed on this machine are in the bundle and count,
/// how many voters had a ballot replaced from another device, and if the server was restored from a backup during the election. Paper ballots cannot be verified: the command says how
/// many there are, and names the tellers who counted them.
///
/// It lists withdrawals, late voters, lots, the hash of the nominations, and each correction beside its original words.
/// It also warns of anything that earlier versions accepted and this one would refuse,
/// such as a motion whose Against was withdrawn. That fails no check: the certified result stands.
/// The same holds if today's counting rules would elect somebody else. The warning then names them.
///
/// For a meeting, the command replays who was entitled in each vote, its quorum and its majority. It also says how many check-ins
/// and proxies the members signed, and how many rest on the officer's word. It lists adjournments, amendments and decisions
/// without ballots. Those decisions are the chair's word, which no check can prove. But the command warns of whatever the bundle
/// contradicts, such as a casting vote without a tie, or a repeat under another majority. That fails no check either.
///
/// A bundle has weights in whole units. If the roll's weights had decimals, the minutes name the --decimals that gives their figures.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting verify board.bundle
  voting verify board.bundle --genesis 9c1e…
  voting verify board.bundle --output json | jq .summary.report")]
pub(crate) struct Args {
    /// The bundle
    bundle: PathBuf,
    /// Digest of the genesis to trust, 64 hexadecimal digits
    #[arg(long, value_name = "HEX")]
    genesis: Option<Digest>,
    /// Show votes with this many decimals, as the roll had them: with 2, 43275 units are 432.75 votes. JSON keeps the units
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u8).range(0..=i64::from(Scale::FINEST.decimals())))]
    decimals: Option<u8>,
}

/// The findings, with the level of secrecy that the bundle proves, and what it cannot prove.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    findings: &'a Findings,
    #[serde(skip_serializing_if = "Option::is_none")]
    secrecy: Option<LevelOfSecrecy>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    weak_threshold: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    partner: Option<PartnerPart>,
    #[serde(skip_serializing_if = "Option::is_none")]
    roll_frozen: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    struck: Option<StruckModel>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    decided_ties: Vec<DecidedTie>,
    #[serde(skip_serializing_if = "Option::is_none")]
    paper: Option<PaperPart<'a>>,
    /// The indices of the contests whose result is withheld.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    withheld: Vec<usize>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    own_rules: Vec<RulesPart>,
    #[serde(skip_serializing_if = "Option::is_none")]
    steps: Option<Steps>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    votes: Vec<VotePart<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    proceedings: Option<ProceedingsPart<'a>>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    contradictions: &'a [Contradiction],
    #[serde(flatten)]
    wording: Option<WordingPart<'a>>,
    #[serde(flatten)]
    counting: Option<CountingPart>,
    #[serde(flatten)]
    fates: &'a Fates,
}

pub(crate) fn run(args: Args, context: &Context) -> Result<()> {
    let path = &args.bundle;
    let opening = open(path)?.ok().map(|reader| reader.opening().clone());
    let own_ballots = match &opening {
        Some(opening) => OwnBallots::read(state::wallet()?, opening.election)?,
        None => OwnBallots::default(), // the verifier reports the error below
    };
    let genesis = match (args.genesis, &opening) {
        (Some(digest), _) => Some(digest),
        (None, Some(opening)) => pinned_here(opening.genesis.digest())?,
        (None, None) => None,
    };
    let ballots: Vec<BallotHash> = own_ballots.hashes().collect();
    let options = Options { genesis, ballots: ballots.clone(), ..Options::default() };
    let replay = verify(path, options, context)?;
    let fates = Fates::read(path, &replay, &ballots)?;
    let Replay { report, election, votes, .. } = replay;
    let findings = Findings::new(report, election.as_deref());
    let secrecy = election.as_ref().map(|election| election.definition().secrecy.level().into());
    let paper = election.as_deref().and_then(PaperPart::of);
    let record = election.as_deref().map(|meeting| MeetingRecord::new(meeting, votes.iter().map(Arc::as_ref)));
    let contradictions = record.as_ref().map(MeetingRecord::contradictions).unwrap_or_default();
    let shown = Shown {
        findings: &findings,
        secrecy,
        weak_threshold: election.as_ref().is_some_and(|election| election.definition().secrecy.has_weak_threshold()),
        partner: election.as_ref().and_then(|election| PartnerPart::of(election.definition())),
        roll_frozen: election.as_ref().map(|election| election.frozen_roll().is_some()),
        struck: election.as_deref().and_then(StruckModel::of),
        decided_ties: election.as_deref().map(DecidedTie::all).unwrap_or_default(),
        paper,
        withheld: election.as_deref().map(withheld).unwrap_or_default(),
        own_rules: election.as_deref().map(RulesPart::all).unwrap_or_default(),
        steps: election.as_deref().and_then(Steps::of),
        votes: record.iter().flat_map(|record| votes.iter().map(|vote| VotePart::of(vote, record, &contradictions))).collect(),
        proceedings: record.as_ref().and_then(ProceedingsPart::of),
        contradictions: &contradictions,
        wording: election.as_deref().map(WordingPart::of),
        counting: election.as_deref().filter(|election| !election.is_meeting()).map(CountingPart::of),
        fates: &fates,
    };
    let scale = args.decimals.and_then(Scale::new).unwrap_or_default();
    let is_pdf = opening.is_none() && begins_like_pdf(path);
    context
        .out
        .result(&shown, || if is_pdf { String::new() } else { describe(&findings.report, election.as_deref(), &shown, scale) })?;
    let Findings { report, restores, .. } = findings;
    if let Some(failure) = report.failure.as_ref().filter(|failure| failure.of_machine) {
        let next = "nothing was found wrong with the bundle; see that the file can be read and that there is room on the disk \
                    (TMPDIR=FOLDER names another one), and try again";
        return Err(CliError::failure(format!("{}: {failure}", path.display()), next));
    }
    if let Some(failure) = report.failure.as_ref().filter(|_| is_pdf) {
        let next = "verify the election's bundle instead: voting export ELECTION -o election.bundle";
        let what = format!("{} is a PDF, not a bundle", path.display());
        return Err(CliError::verification(what, next).with_code(failure.check.code()));
    }
    if let Some(failure) = &report.failure {
        return Err(CliError::verification(
            format!("{}: {failure}", path.display()),
            "do not rely on this file; export the election again, from another gateway too, and tell whoever runs it",
        )
        .with_code(failure.check.code()));
    }
    let Some((summary, opening)) = report.summary.as_ref().zip(opening.as_ref()) else { return Ok(()) };
    for (ballot, finding) in own_ballots.compare(opening, summary, &restores) {
        let found = describe_own(ballot, finding, summary)?;
        match fates.own_ballots.get(&ballot).and_then(|fate| Some((*fate, fate.reason()?))) {
            None => context.out.note(found),
            Some((BallotFate::Replaced, reason)) => context.out.note(format!("{found}, but does not count: {reason}")),
            Some((fate, reason)) => context.out.warn(format!("{found}, but does not count: {reason}{}", advice_on_fate(fate))),
        }
    }
    Ok(())
}

/// Returns the indices of the contests whose result is withheld.
fn withheld(election: &ElectionState) -> Vec<usize> {
    (0..election.rules().contests.len()).filter(|at| election.is_withheld(*at)).collect()
}

fn open(path: &Path) -> Result<Result<BundleReader<BufReader<File>>, voting_core::bundle::ReadBundleError>> {
    let file = File::open(path).map_err(|error| state::io_error("read", path, &error))?;
    Ok(BundleReader::open(BufReader::new(file)))
}

fn begins_like_pdf(path: &Path) -> bool {
    let mut start = [0; 5];
    File::open(path).and_then(|mut file| file.read_exact(&mut start)).is_ok() && start == *b"%PDF-"
}

/// The digest, if a network with it is pinned on this machine.
fn pinned_here(digest: Digest) -> Result<Option<Digest>> {
    for server in ServerWallet::all(state::wallet()?)? {
        if server.genesis()?.is_some_and(|genesis| genesis.digest() == digest) {
            return Ok(Some(digest));
        }
    }
    Ok(None)
}

/// Returns the note on a ballot that was signed on this machine, or the error if it is missing.
fn describe_own(ballot: BallotHash, finding: InBundle<'_>, summary: &Summary) -> Result<String> {
    let code = ballot.code();
    match finding {
        InBundle::Present => Ok(format!("your ballot {code} is in the bundle")),
        InBundle::Later => Ok(format!("the bundle ends before your ballot {code} was recorded; export it again")),
        InBundle::Replaced => Ok(format!("your ballot {code} was lost in a restore; the one you cast afterwards is in the bundle")),
        InBundle::Lost { recorded_at, restore } => Err(lost(&code, recorded_at, restore, summary)),
        InBundle::Absent(height) => Err(CliError::verification(
            format!("your ballot {code} has a valid receipt for block {height}, but the bundle does not contain it there"),
            "keep the bundle and the receipt: together they prove that authorities signed two histories; tell whoever runs the election",
        )),
        InBundle::InvalidReceipt(error) => Err(invalid_receipt(&error, &"the state directory")),
    }
}

/// The error for a ballot that was recorded before a restore and is missing after it.
fn lost(code: &str, recorded_at: Timestamp, restore: &Restore, summary: &Summary) -> CliError {
    let what = format!("your ballot {code} was recorded at {recorded_at}, but is not in the bundle. {restore}");
    let next = match (restore.may_have_lost_ballots(), summary.phase <= Phase::Open) {
        (true, true) => "your ballot does not count: vote again while the election is open",
        (true, false) => "your ballot was not counted: keep the receipt, which proves it, and tell whoever runs the election",
        (false, _) => {
            "keep the bundle and the receipt: they prove that a ballot is missing all the same; tell whoever runs the election"
        }
    };
    CliError::verification(what, next).with_code("ballot_lost")
}

fn describe(report: &Report, election: Option<&ElectionState>, shown: &Shown<'_>, scale: Scale) -> String {
    let mut text = table(["", "check", "proves", "outcome"], report.checks.iter().map(check_row));
    text.push('\n');
    if let Some(summary) = &report.summary {
        text.push_str(&describe_summary(summary, election, shown, scale));
    }
    text
}

fn describe_contest(account: &ResultAccount, contests: &[Contest], is_in_meeting: bool, is_amendment: bool) -> String {
    let title = &account.title;
    let words = Wording(account);
    let rules = rules_of(account, contests, is_in_meeting);
    if account.options.is_empty() {
        return format!("\n{title}\n{rules}{}", words.lines_on(is_amendment));
    }
    let (options, method) =
        (options_table(account), counted_by(CountMethodId::from(account.method), &account.bylaws().unwrap_or_default()));
    // A proposal is decided by its majority, which the lines below state. The method's name would suggest another rule.
    let is_by_majority = account.kind == QuestionKind::Motion || (account.kind.is_proposal() && account.majority.is_some());
    let by = method.filter(|_| !is_by_majority).map(|method| format!(" by {method}")).unwrap_or_default();
    let mut text = format!("\n{title}, recounted here{by}\n{rules}{options}\n{}", words.lines_on(is_amendment));
    if account.rules.is_none() && account.quorum.is_some_and(|quorum| quorum.percent == 0 && !quorum.reached) {
        text.push_str(
            "This question has no quorum, but was certified as having missed one, as earlier versions did by mistake. \
             The certified result stands.\n",
        );
    }
    text
}

fn check_row(check: &CheckResult) -> [String; 4] {
    let outcome = match check.outcome {
        Outcome::Passed => "holds",
        Outcome::Failed => "FAILS",
        Outcome::NotCompleted => "not reached",
        Outcome::NotApplicable => "nothing to check",
    };
    [check.number.to_string(), check.code.to_owned(), check.title.to_owned(), outcome.to_owned()]
}

fn describe_summary(summary: &Summary, election: Option<&ElectionState>, shown: &Shown<'_>, scale: Scale) -> String {
    let counts = &summary.counts;
    let pinned = if summary.genesis_pinned { "the one relied on" } else { "NOT pinned: compare it with the published digest" };
    let is_meeting = election.is_some_and(ElectionState::is_meeting);
    let secrecy = match election {
        Some(_) if shown.partner.is_some() => "secret; decrypting takes two keys".to_owned(),
        Some(election) => describe_secrecy(election.definition()),
        None => "unknown".to_owned(),
    };
    let mut rows = vec![
        ("network", summary.network.clone()),
        ("genesis", format!("{} ({pinned})", summary.genesis)),
        ("authorities", format!("{} of {} make a quorum", summary.quorum, summary.authorities.len())),
        (if is_meeting { "meeting" } else { "election" }, format!("{} ({})", summary.title, summary.election)),
        ("secrecy", secrecy),
        ("phase", summary.phase.to_string()),
        ("blocks", format!("{} to {}, until {}", summary.first_height, summary.last.height, summary.last_timestamp)),
    ];
    if is_meeting {
        rows.extend([("members", format!("{} on the roll", counts.roll_size)), ("votes", shown.votes.len().to_string())]);
    } else {
        let online = if election.is_some_and(|election| election.terms().paper().is_some()) { " online" } else { "" };
        let struck = shown.struck.as_ref().map_or(0, |struck| struck.voters);
        let (left, gone) = (
            counts.roll_size.saturating_sub(struck),
            if struck > 0 { format!(", {struck} struck from it") } else { String::new() },
        );
        let voters = format!("{} voted{online}, {} certified, {left} on the roll{gone}", counts.voted, counts.certified);
        rows.extend([("ballots", counts.ballots.to_string()), ("voters", voters)]);
    }
    rows.extend(election.map(|election| ("roll", describe_roll(election).to_owned())));
    rows.extend(election.filter(|_| !is_meeting).map(|election| ("edition", describe_edition(election))));
    let mut text = fields(&rows);
    let rows = summary
        .authorities
        .iter()
        .map(|authority| [authority.name.clone(), authority.fingerprint.clone(), authority.signatures.to_string()]);
    text.push_str(&format!("\n{}\n", table(["authority", "fingerprint of its key", "signatures"], rows)));
    text.push_str(
        "\nNo bundle shows who holds these keys. On a single server one operator holds them all, so these signatures do not prove that \
         this is the election's only history.\n",
    );
    text.extend(shown.partner.as_ref().map(PartnerPart::describe));
    text.extend(election.map(describe_history));
    text.push_str(&shown.fates.describe());
    text.extend(shown.wording.as_ref().map(WordingPart::describe));
    if let Some(reason) = &summary.cancel_reason {
        text.push_str(&format!("\nThe election was cancelled: {reason}\n"));
    }
    text.extend(election.and_then(|election| describe_units(election, scale)));
    text.extend(election.map(|election| describe_outcome(summary.report.as_ref(), election, scale, false)));
    text.extend(election.map(|meeting| describe_votes(&shown.votes, meeting.proceedings(), scale)));
    text.extend(shown.proceedings.as_ref().map(|proceedings| proceedings.describe(scale)));
    text.extend(election.and_then(Steps::of).map(|steps| format!("\n{}", steps.describe())));
    text.push_str(if shown.contradictions.is_empty() { "\nEvery check holds.\n" } else { "\nNo check fails, but see below.\n" });
    text.push_str(&describe_contradictions(shown.contradictions));
    text.extend(election.map(|election| describe_breaches(election.breaches(), scale)));
    text.push_str(&describe_other_results(shown.counting.iter().chain(shown.votes.iter().map(|vote| &vote.counting))));
    text
}

fn describe_roll(election: &ElectionState) -> &'static str {
    match election.frozen_roll() {
        Some(_) => "frozen: no further voter can get a key",
        None if election.phase() >= Phase::Closed => "not frozen: the server could certify voters' keys until the close",
        None => "not frozen: the server can certify voters' keys until the close",
    }
}

/// Says what the votes of a weighted roll stand for, which a bundle does not tell.
fn describe_units(election: &ElectionState, scale: Scale) -> Option<String> {
    if scale != Scale::WHOLE {
        return Some(format!("\nVotes are shown as you asked, with {} units of the ledger as one vote.\n", scale.one()));
    }
    let text = "\nVotes are shown in the ledger's whole units. If the roll had decimals, add --decimals as the minutes say.\n";
    election.roll_weight().filter(|weight| *weight != election.roll_size()).map(|_| text.to_owned())
}

/// Formats the recounted contests of an election or a vote, the fingerprint that its minutes have, and its paper ballots.
fn describe_outcome(report: Option<&ElectionReport>, election: &ElectionState, scale: Scale, is_amendment: bool) -> String {
    let accounts = if report.is_some() { ResultAccount::of_election(election, scale) } else { Vec::new() };
    let corrections = corrections(election);
    let mut contests = election.rules().contests.clone();
    let mut text = String::new();
    for mut account in accounts {
        mark_corrections(&mut account, &mut contests, &corrections, scale);
        text.push_str(&describe_contest(&account, &contests, election.vote().is_some(), is_amendment));
    }
    text.extend(report.map(|report| format!("\nResult fingerprint: {}\n", report.digest())));
    text.extend(PaperPart::of(election).map(|paper| format!("\n{}", paper.describe())));
    text
}
