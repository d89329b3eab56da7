//! `voting vote`: signs a ballot, sends it until its outcome is known, and stores the receipt.

mod choices;
mod detours;
mod lost;
mod meeting;

use std::path::PathBuf;
use std::time::Duration;

use serde::Serialize;
use voting_client::api::{BallotFate, CastBallot, ParsedElection};
use voting_client::error::VoteError;
use voting_client::voter::{Booth, Marked, NewBallot, Plan, SealTest};
use voting_client::{Error, Link, Vote, Voter, files, json_body};
use voting_cluster::deploy::read_key;
use voting_core::count::Edition;
use voting_core::election::{Phase, Precedence, Secrecy, Terms};
use voting_core::{BallotHash, Digest, ElectionId, Height, Timestamp};

use self::choices::{OwnQuestion, choices, lot, no_choice, parse_contest_choice, single_answer};
use crate::advice::advice_on_fate;
use crate::client::Client;
use crate::consent::{Consent, declined};
use crate::context::Context;
use crate::decision;
use crate::election::describe_secrecy;
use crate::exit::{CliError, Result};
use crate::keys::key_file_error;
use crate::naming::{options_in_order, resolve};
use crate::output::{Output, describe_signers, fields};
use crate::question::{self, has_files, indented, own_rules, wording};
use crate::selection::read_back;
use crate::{mistakes, partner, standing, state};

/// The message when the voter does not confirm.
const NOTHING_CAST: &str = "no ballot was cast";

/// The warning in a sealed election whose weights may reveal votes.
const REVEALING_WEIGHTS: &str = "your vote may not stay secret. Your ballot is sealed, but weights or proxies give some people \
more votes than others, and those numbers are public. From them and the totals, others may be able to work out how you voted";

/// Vote.
///
/// The ballot is signed on this machine with a key that never leaves it, written to the state directory,
/// and only then sent, without the session. If the connection breaks, the same bytes are sent again until the outcome is known;
/// if it stays unknown, run the same command again. No other ballot is signed meanwhile. The receipt is verified against the
/// network pinned at first contact before the vote is called recorded.
///
/// A choice is the name of an option, or its number as `voting elections show` prints it. In a motion it is For, Against or
/// Abstain. If some questions are only for a group, you answer just your own. Without a choice, the command lists them.
///
/// The link of a replaced election leads into its replacement. A choice by number is not cast there: the command shows the new
/// ballot and its link instead.
///
/// In a meeting, you vote on the question that is open. Check in first, with `voting meetings check-in`. If you hold proxies, cast
/// one ballot for each member with --for, or the same for all with --for-all.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting vote \"Board 2026\" --choice Ada
  voting vote 3f9a --choice 2
  voting vote \"Which days?\" --choice Mon --choice Wed       where several may be marked
  voting vote Council --rank Ada --rank Cyd                 where options are ranked, the best first
  voting vote Logo --score Owl=5 --score Fox=2              where options are scored; those left out get 0
  voting vote Committee --yes-to Ada --no-to Bob            where each candidate gets a yes or a no
  voting vote Senate --list Red --strike Bob                where people may be struck off a list
  voting vote \"Amend section 5\" --choice Abstain          a motion: For, Against or Abstain
  voting vote Assembly --question 1:Ada --question 2:Yes    several questions
  voting vote Assembly --question 1:Ada --blank             the rest left blank
  voting vote Shed --choice Yes --test-seal 1               sealed ballots: test one seal, then vote
  voting vote \"Board 2026\" --choice Ada --credential 0017.key     with a key that was handed out
  voting vote 'https://vote.example.org/vote/3f9a…#…' --choice Ada  with the link from a mail, without an account
  voting vote \"Annual Meeting\" --choice For --for-all       in a meeting, for yourself and all whom you represent
  voting vote \"Board 2026\"                                  settle a ballot whose outcome is unknown
  voting vote 3f9a --choice 2 --sign-only > ballot.json     to be sent from elsewhere: PUT /votes/ELECTION

Files:
  Each election has a folder in the state directory, which you can delete once the election is over.
  These files in it cannot be recreated:

  key            your certified key; if you lose it, it must be replaced before you can vote
  N.ballot       your signed ballot; an open one reveals your vote
  N.receipt      the proof that the ballot is recorded
  N.refused      why it was refused; without this file or a receipt, the ballot is sent again
  N.lost         the restore of the server in which the recorded ballot was lost
  N.bad-receipt  an invalid receipt, kept as evidence")]
pub(crate) struct Args {
    /// The election or meeting: its title, its id, or a prefix of either; or the link from a mail or letter, in single quotes
    election: String,
    /// Mark this option; repeat it where several may be marked
    #[arg(long, short, value_name = "NAME_OR_NUMBER")]
    choice: Vec<String>,
    /// Rank this option next, the best first; NAME=NAME ranks options equal where that is allowed
    #[arg(long, value_name = "NAME_OR_NUMBER", conflicts_with = "choice")]
    rank: Vec<String>,
    /// Give an option a score
    #[arg(long, value_name = "NAME_OR_NUMBER=SCORE", conflicts_with_all = ["choice", "rank"])]
    score: Vec<String>,
    /// Say yes to this candidate, where the ballot has yes and no; you abstain on those whom you leave out
    #[arg(long, value_name = "NAME_OR_NUMBER", conflicts_with_all = ["choice", "rank", "score", "contest", "list"])]
    yes_to: Vec<String>,
    /// Say no to this candidate
    #[arg(long, value_name = "NAME_OR_NUMBER", conflicts_with_all = ["choice", "rank", "score", "contest", "list"])]
    no_to: Vec<String>,
    /// Choose this list
    #[arg(long, value_name = "NAME", conflicts_with_all = ["choice", "rank", "score", "contest"])]
    list: Option<String>,
    /// Strike this person off the list, where the rules allow that
    #[arg(long, value_name = "NAME_OR_NUMBER", requires = "list", conflicts_with_all = ["choice", "rank", "score", "contest", "yes_to", "no_to"])]
    strike: Vec<String>,
    /// With several questions: mark, rank (best first) or score (NAME=SCORE) an option of question N, counted from 1. NAME=yes, NAME=no
    /// and NAME=struck give the other answers
    #[arg(long = "question", alias = "contest")]
    #[arg(value_name = "N:NAME_OR_NUMBER", conflicts_with_all = ["choice", "rank", "score"], value_parser = parse_contest_choice)]
    contest: Vec<(usize, String)>,
    /// Leave all questions without a choice blank
    #[arg(long)]
    blank: bool,
    /// In a meeting: the vote, by number, title or id. If it is closed, nothing is cast [default: the one that is open]
    #[arg(long, value_name = "VOTE")]
    vote: Option<String>,
    /// Cast the ballot of this member, whose proxy you hold. Name a namesake as in "Kim Lund (17)"
    #[arg(long = "for", value_name = "NAME")]
    for_member: Option<String>,
    /// Cast the same choices for yourself and for every member whom you represent
    #[arg(long, conflicts_with_all = ["for_member", "sign_only"])]
    for_all: bool,
    #[command(flatten)]
    consent: Consent,
    /// In a sealed election, first test the encryption of this many ballots. Each is opened on this machine and never
    /// sent. You get a link for checking it on a second device
    #[arg(long, value_name = "TIMES", default_value_t = 0, value_parser = clap::value_parser!(u8).range(0..=20))]
    test_seal: u8,
    /// Also save each test of the seal as a file in this folder. The file shows what you chose
    #[arg(long, value_name = "DIR")]
    save_tests: Option<PathBuf>,
    /// Vote without an account, with a pre-registered key file from the credential authority
    #[arg(long, value_name = "FILE")]
    credential: Option<PathBuf>,
    /// Sign and store the ballot, and print the request body instead of sending it
    #[arg(long)]
    sign_only: bool,
    /// How many seconds to wait for the outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 120, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    wait: u64,
}

impl Args {
    fn has_choice(&self) -> bool {
        self.blank || !self.contest.is_empty() || single_answer(self).is_some()
    }
}

/// The output for a recorded ballot. It omits the choice, because others may see the screen.
#[derive(Debug, Serialize)]
struct VoteSummary {
    election: ElectionId,
    title: String,
    /// The member for whom it was cast by proxy.
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    for_member: Option<String>,
    ballot_hash: BallotHash,
    code: String,
    height: Height,
    index: u32,
    recorded_at: Timestamp,
    signers: Vec<String>,
    sequence: u32,
    /// Whether it was cast by this run, or recorded before.
    new: bool,
    /// Present if the command named a choice and did not cast it, because an earlier sealed ballot stands.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    choice_not_cast: bool,
    /// What has become of a ballot that an earlier run signed, if the server has said.
    #[serde(skip_serializing_if = "Option::is_none")]
    fate: Option<BallotFate>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let out = &context.out;
    let (voter, booth) = match enter(&args, context).await {
        Ok(entered) => entered,
        Err(error) => {
            let error = lost::explain(error, &args.election, context).await;
            return Err(detours::explain_early(error, &args.election, context).await);
        }
    };
    let needs_partner = booth.election().partner().is_some() && booth.election().phase < Phase::Tallied;
    cast_all(&voter, booth, &args, out).await?;
    // Afterwards, so that nothing about the partner can hold up a ballot.
    if needs_partner
        && !args.sign_only
        && let Some(stop) = partner::stop_for_voter(voter.client(), voter.election_id()).await
    {
        out.warn(stop);
    }
    Ok(())
}

/// Casts the ballots that the command asks for, and prints their outcomes. `booth` is for the voter's own.
async fn cast_all(voter: &Voter, booth: Booth, args: &Args, out: &Output) -> Result<()> {
    let ballots = match &args.for_member {
        Some(name) => vec![meeting::ballot_for(voter, name).await?],
        None if args.for_all => meeting::ballots_left(voter, out).await?,
        None => {
            let left = standing::proxies_left(&booth.election().standing());
            let is_in_meeting = booth.election().full.meeting.is_some();
            let outcome = match cast(voter, booth, args, out).await {
                Err(error) if is_in_meeting => return Err(meeting::advise_holder(error, voter).await),
                outcome => outcome?,
            };
            let Some(summary) = outcome else { return Ok(()) };
            out.result(&summary, || summary.describe())?;
            if let Some(left) = left {
                out.note(left);
            }
            return Ok(());
        }
    };
    drop(booth); // it locks the voter's own part of the wallet
    let mut summaries = Vec::new();
    for ballot in ballots {
        let for_member = meeting::member_of(&ballot);
        out.note(for_member.as_ref().map_or_else(|| "your own ballot:".to_owned(), |name| format!("the ballot of {name}:")));
        let summary = cast(&ballot.voter, ballot.voter.booth().await?, args, out).await?;
        summaries.extend(summary.map(|summary| VoteSummary { for_member, ..summary }));
    }
    match summaries.as_slice() {
        [] if args.sign_only => Ok(()),
        [] => out.result(&summaries, || "All your ballots have already been cast elsewhere.".to_owned()),
        [only] if !args.for_all => out.result(only, || only.describe()),
        all => out.result(&all, || all.iter().map(VoteSummary::describe).collect::<Vec<_>>().join("\n")),
    }
}

/// Returns the voter in the election, or in the meeting's vote, and the booth for their own ballot.
async fn enter(args: &Args, context: &Context) -> Result<(Voter, Booth)> {
    let mut voter = identify_voter(&args.election, args, context).await?;
    let booth = match voter.booth().await {
        Err(Error::Vote(VoteError::IsMeeting { meeting })) => {
            voter = meeting::in_vote(&voter, meeting, args.vote.as_deref(), args.has_choice(), &context.out).await?;
            meeting::warn(&voter, meeting, &context.out).await?;
            voter.booth().await?
        }
        Ok(_) if args.vote.is_some() => return Err(CliError::usage("only a meeting has votes to choose from", "leave --vote out")),
        booth => booth?,
    };
    detours::follow(voter, booth, args, context).await
}

/// Casts one ballot. Returns `None` if it is only signed.
async fn cast(voter: &Voter, booth: Booth, args: &Args, out: &Output) -> Result<Option<VoteSummary>> {
    let (election, order_seed) = (booth.election().clone(), booth.order_seed()?);
    let weights_may_reveal = booth.election().full.weights_may_reveal == Some(true);
    let votes = own_votes(&booth);
    for line in mistakes::describe(&election.full).lines() {
        out.warn(line);
    }
    let (terms, is_on_paper) = (booth.terms().clone(), booth.is_on_paper());
    // Settling an earlier ballot needs no questions, so it goes on even if the gateway no longer tells them.
    let questions = booth.questions().map_err(CliError::from);
    let wanted = match args.has_choice() {
        true => Some(booth.complete(choices(
            args,
            &questions.clone()?,
            &terms,
            election.contests.len(),
            order_seed,
            &election.full.corrections,
        )?)?),
        false => None,
    };
    let terms = mistakes::marked_terms(terms, &election.full);
    let edition = question::edition_of(&election.full);
    let plan = match booth.plan(wanted).await {
        Err(Error::Vote(VoteError::NoChoice)) => {
            let questions = mistakes::marked(questions?, &election.full.corrections);
            let has_rules = questions.iter().any(|(at, contest)| terms.rules_for(*at, contest).has_rules_to_state());
            // Otherwise the error names all that the ballot has.
            if questions.len() > 1 || !terms.questions().is_empty() || has_rules {
                out.note(ballot_paper(&questions, &terms, edition, order_seed));
            }
            return Err(no_choice(&questions, &terms, order_seed));
        }
        Err(Error::Vote(VoteError::NoQuestion { .. } | VoteError::NotEntitled { .. }))
            if questions.as_ref().is_ok_and(Vec::is_empty) =>
        {
            return Err(no_choice(&[], &terms, order_seed));
        }
        plan => plan?,
    };
    let is_resent = matches!(plan, Plan::Resend(_));
    let signed = match plan {
        Plan::Recorded(vote) => return Ok(Some(VoteSummary::of(&election, &vote).with_fate(voter).await)),
        Plan::Resend(signed) => {
            out.note("sending the ballot signed earlier again, byte for byte");
            if signed.is_earlier_seal() {
                out.warn("the earlier ballot is sent unchanged; if you chose differently this time, that choice is not cast");
            }
            *signed
        }
        Plan::Sign(new) => {
            let questions = mistakes::marked(questions?, &election.full.corrections);
            out.note(filled_in(&new, &questions, &terms, edition).trim_end());
            introduce(&election, &questions, &terms, votes, out);
            if weights_may_reveal {
                out.warn(REVEALING_WEIGHTS);
            }
            for reason in election.full.small_sums.iter().flat_map(crate::disclosure::warnings) {
                out.warn(format!("your vote may not stay secret: {reason}"));
            }
            if is_on_paper {
                out.warn("you have also voted on paper; this ballot will count instead");
            }
            confirm(*new, &election, &questions, &terms, args, out).await?.sign()?
        }
    };
    if args.sign_only {
        out.note(format!("the ballot is signed and not sent; `voting vote {}` sends it or asks for its receipt", args.election));
        return out.raw(format!("{}\n", json_body(&CastBallot::from(signed.ballot()))?).as_bytes()).map(|()| None);
    }
    let summary = VoteSummary::of(&election, &signed.send().await?);
    Ok(Some(if is_resent { summary.with_fate(voter).await } else { summary }))
}

/// Identifies the voter. A link or a pre-registered key needs no account.
async fn identify_voter(named: &str, args: &Args, context: &Context) -> Result<Voter> {
    let timeout = Duration::from_secs(args.wait);
    if let Some(link) = Link::parse(named)? {
        if args.credential.is_some() {
            return Err(CliError::usage("a link says whose ballot it is, and so does --credential", "give one of them"));
        }
        return Ok(Client::new(&link.server, context.out)?.with_link(named).await?.with_timeout(timeout));
    }
    let client = context.client()?;
    let credential = args.credential.as_deref().map(read_key).transpose().map_err(key_file_error)?;
    if credential.is_none() {
        client.user()?;
    }
    client.genesis().await?;
    let election = resolve(&client, named).await?;
    let voter = match credential {
        Some(key) => client.with_key(election, key).await,
        None => client.voter(election)?,
    };
    Ok(voter.with_timeout(timeout))
}

/// Formats the voter's questions, with the options in the voter's order.
fn ballot_paper(questions: &[OwnQuestion], terms: &Terms, edition: Edition, order_seed: Digest) -> String {
    let describe = |(at, contest): &OwnQuestion| {
        let order = options_in_order(contest, lot(order_seed, *at)).map(|(option, _)| option);
        question::describe(*at, contest, terms, edition, order)
    };
    questions.iter().map(describe).collect::<Vec<_>>().join("\n")
}

/// Formats what the ballot will hold, each answer with its question's wording and rules.
fn filled_in(new: &NewBallot, questions: &[OwnQuestion], terms: &Terms, edition: Edition) -> String {
    let describe = |((at, contest), answer): (&OwnQuestion, String)| {
        let question = terms.question(*at);
        let rules = [decision::rules(contest, terms, *at), own_rules(contest, terms, *at, edition)].concat();
        format!("{answer}\n{}{}", indented(wording(question)), indented(rules))
    };
    questions.iter().zip(read_back(questions, terms, new.selections())).map(describe).collect()
}

/// Returns the voter's weight, unless it is one vote.
fn own_votes(booth: &Booth) -> Option<String> {
    let weight = booth.election().full.my_weight.filter(|weight| *weight != 1)?;
    let scale = Some(booth.election().full.units).filter(|units| units.is_known())?.scale();
    (weight != scale.one()).then(|| scale.format(weight))
}

/// Tells the voter what applies to the whole ballot.
fn introduce(election: &ParsedElection, questions: &[OwnQuestion], terms: &Terms, votes: Option<String>, out: &Output) {
    if questions.iter().any(|(at, _)| has_files(terms.question(*at))) {
        out.note(format!("to read the files first: voting elections files {} -o DIR", election.id));
    }
    if terms.paper() == Some(Precedence::PaperWins) {
        out.note("if you also vote on paper, the paper ballot counts instead of this one");
    }
    let has_weights = questions.iter().any(|(at, _)| terms.weighing(*at).is_weighted());
    if let Some(votes) = votes.filter(|_| has_weights) {
        out.note(format!("your votes: {votes}"));
    }
    let Some(definition) = &election.definition else { return };
    match definition.secrecy {
        Secrecy::Open if terms.vote().is_some() => out.note("this is a vote by name: the record shows how you vote"),
        Secrecy::Open => out.note("ballots are open: the office can see how you vote"),
        _ => out.note(format!("ballots are {}", describe_secrecy(definition))),
    }
}

/// Returns the ballot once the voter wants it cast, after any tests of its seal.
async fn confirm(
    new: NewBallot,
    election: &ParsedElection,
    questions: &[OwnQuestion],
    terms: &Terms,
    args: &Args,
    out: &Output,
) -> Result<Marked> {
    if election.full.sealing.is_none() {
        if args.test_seal > 0 {
            return Err(VoteError::NoSeal.into());
        }
        args.consent.confirm(out, "Cast this ballot?", NOTHING_CAST)?;
    }
    let (mut marked, mut tests) = (new.mark().await?, args.test_seal);
    while let Some(code) = marked.sealed_hash().map(|hash| hash.code()) {
        out.note(format!("encrypted; the code of this ballot is {code}"));
        let answer = match tests {
            0 if args.consent.needs_prompt(out) => {
                out.ask("Cast it (y), test its seal first (t), or stop (n)? ").unwrap_or_default()
            }
            0 => "y".to_owned(),
            _ => "t".to_owned(),
        };
        tests = tests.saturating_sub(1);
        let test = match answer.as_str() {
            "y" | "yes" => break,
            "t" | "test" => marked.open_seal()?,
            _ => return Err(declined(NOTHING_CAST)),
        };
        hand_over(&test, questions, terms, args, out)?;
    }
    Ok(marked)
}

/// Shows what a tested ballot held, and how to check that on a second device.
fn hand_over(test: &SealTest, questions: &[OwnQuestion], terms: &Terms, args: &Args, out: &Output) -> Result<()> {
    out.note(format!("the ballot {} was opened on this machine only, and is void; it contained:", test.code()));
    for line in read_back(questions, terms, test.selections()) {
        out.note(format!("  {line}"));
    }
    out.note("to be sure, open this link on a second device, or give it to `voting check-seal` there; it shows what you chose:");
    out.note(format!("  {test}"));
    if let Some(folder) = &args.save_tests {
        std::fs::create_dir_all(folder).map_err(|error| state::io_error("make", folder, &error))?;
        let path = folder.join(format!("seal-test-{}.txt", test.code()));
        files::write(&path, format!("{test}\n").as_bytes())?;
        out.note(format!("the test is saved in {}", path.display()));
    }
    Ok(())
}

impl VoteSummary {
    fn of(election: &ParsedElection, vote: &Vote) -> Self {
        Self {
            election: election.id,
            title: election.full.title.clone(),
            for_member: None,
            ballot_hash: vote.hash(),
            code: vote.code(),
            height: vote.recorded.height,
            index: vote.recorded.index,
            recorded_at: vote.recorded.timestamp,
            signers: vote.recorded.signers.clone(),
            sequence: vote.ballot.ballot.sequence,
            new: vote.is_new,
            choice_not_cast: vote.is_earlier_seal,
            fate: None,
        }
    }

    /// Asks whether an earlier ballot still counts. Its receipt holds whatever the answer, so a failure is no error.
    async fn with_fate(mut self, voter: &Voter) -> Self {
        self.fate = voter.client().fate(self.ballot_hash).await.ok().flatten();
        self
    }

    fn heading(&self) -> String {
        if let Some(fate) = self.fate
            && let Some(reason) = fate.reason()
        {
            return format!("Your vote was already recorded, but it does not count: {reason}{}.", advice_on_fate(fate));
        }
        let heading = match (self.new, self.choice_not_cast) {
            (true, false) => "Your vote is recorded.",
            (true, true) => {
                "Your vote is recorded, as you filled it in earlier. If you chose differently this time, that choice was not cast."
            }
            (false, false) => "Your vote was already recorded.",
            (false, true) => "Your vote was already recorded. The choice that you gave now was not cast: the first ballot counts.",
        };
        heading.to_owned()
    }

    fn describe(&self) -> String {
        let mut rows = vec![
            ("election", self.title.clone()),
            ("code", self.code.clone()),
            ("place", format!("block {}, entry {}", self.height, self.index)),
            ("time", self.recorded_at.to_string()),
            ("proved by", describe_signers(&self.signers)),
        ];
        rows.extend(self.for_member.clone().map(|name| ("cast for", name)));
        format!("{}\n{}", self.heading(), fields(&rows))
    }
}
