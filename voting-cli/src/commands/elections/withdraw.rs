//! `voting elections withdraw`: excludes an option, or somebody on a closed list, from the count after publication.

use voting_client::api::full::WithdrawalRequest;
use voting_core::election::Phase;
use voting_core::text::is_same_name;
use voting_gateway::api::ParsedElection;

use super::ElectionArg;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::mistakes::{corrected, corrected_person, option_ever_named};
use crate::naming::{find_listed_option, managed};
use crate::output::table;
use crate::requests::{describe_state, is_too_late_to_withdraw, note_who_can_agree, warn_of_risks};

/// The option to withdraw, or the request to answer.
#[derive(Debug, clap::Args)]
pub(super) struct WithdrawArgs {
    #[command(flatten)]
    pub(super) which: ElectionArg,
    /// The option to withdraw, by name or number, or the name of somebody on a closed list
    #[arg(long = "candidate", alias = "option", value_name = "NAME", requires = "reason")]
    option: Option<String>,
    /// The question's number from 1; needed where there are several
    #[arg(long, value_name = "NUMBER", requires = "option")]
    question: Option<usize>,
    /// The reason, which is public
    #[arg(long, value_name = "TEXT", requires = "option")]
    reason: Option<String>,
    /// Agree to another organiser's request, by its number
    #[arg(long, value_name = "NUMBER", conflicts_with_all = ["option", "decline"])]
    agree: Option<u32>,
    /// Decline a request, or take back your own
    #[arg(long, value_name = "NUMBER", conflicts_with = "option")]
    decline: Option<u32>,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(client: &Client, context: &Context, args: &WithdrawArgs) -> Result<()> {
    let election = managed(client, &args.which.election).await?;
    if let Some(number) = args.decline {
        let request = election.decline_withdrawal(number).await?;
        return context.out.result(&request, || format!("{} still stands.\n", request.name));
    }
    if let Some(number) = args.agree {
        let requests = election.withdrawals_full().await?;
        if let Some(request) = requests.requests.iter().find(|request| request.number == number && request.may_agree) {
            warn_of_risks(number, &request.risks, &context.out);
            if args.consent.needs_prompt(&context.out) {
                let contests = election.show().await?.election.contests;
                let is_option = contests
                    .get(usize::from(request.contest))
                    .is_some_and(|asked| usize::from(request.option) < asked.options.len());
                let effect = if is_option { "Votes for them will not be counted." } else { "Their list keeps its votes." };
                let question = format!(
                    "{} would be left out of the count: {}\n{effect} This cannot be undone.\nLeave them out at {}?",
                    request.name,
                    request.reason,
                    client.address()
                );
                args.consent.confirm(&context.out, &question, "the election stays as it is")?;
            }
        }
        let request = election.agree_to_withdrawal(number).await?;
        return context.out.result(&request, || format!("{} is left out of the count.\n", request.name));
    }
    let Some((name, reason)) = args.option.as_ref().zip(args.reason.as_ref()) else {
        let requests = election.withdrawals_full().await?;
        for request in &requests.requests {
            warn_of_risks(request.number, &request.risks, &context.out);
        }
        let is_too_late = is_too_late_to_withdraw(&election).await;
        return context.out.result(&requests, || describe(&requests.requests, is_too_late));
    };
    let id = election.id();
    let shown = election.show().await?.election;
    let contest = match (args.question, shown.contests.len()) {
        (None, 1) => 0,
        (Some(number), questions) if (1..=questions).contains(&number) => number - 1,
        (_, questions) => {
            return Err(CliError::usage(
                format!("the election has {questions} questions, and it is not clear which is meant"),
                "say which with --question: `voting elections show` numbers them",
            ));
        }
    };
    let option = find_withdrawn(&shown, contest, name)?;
    let request = election.request_withdrawal_full(contest as u16, option, reason).await?;
    context.out.result(&request, || {
        format!(
            "Asked to leave {} out of the count.\nThis takes effect when another organiser agrees: voting elections withdraw {id} --agree {}\n",
            request.name, request.number
        )
    })?;
    warn_of_risks(request.number, &request.risks, &context.out);
    // A warning stops neither a script nor somebody who has passed it already.
    if shown.phase == Phase::Closed {
        context
            .out
            .warn("voting has closed, so this request lapses as soon as the count finishes: ask any tellers or trustees to wait");
    }
    note_who_can_agree(id, &context.out);
    Ok(())
}

/// Finds an option, or else somebody on a closed list. Those are numbered on from the last list.
/// A name may be any that they have had.
fn find_withdrawn(election: &ParsedElection, at: usize, typed: &str) -> Result<u16> {
    let contest = &election.contests[at];
    let terms = election.full.terms()?;
    let bylaws = terms.bylaws(at);
    let corrections = &election.full.corrections;
    let (renamed, _) = corrected(at, contest, bylaws, corrections);
    if let Some(option) = option_ever_named(at, contest, corrections, typed) {
        return Ok(option);
    }
    let error = match find_listed_option(&renamed, typed) {
        Err(error) if bylaws.has_closed_lists() => error,
        Err(error) if terms.question(at).is_motion => return Err(CliError { next: advice_for_motion(election), ..error }),
        outcome => return outcome,
    };
    for (index, person) in bylaws.candidates.iter().enumerate() {
        let mut later = (1..=corrections.len()).filter_map(|made| corrected_person(&corrections[..made], at, index));
        if is_same_name(&person.name, typed) || later.any(|name| is_same_name(name, typed)) {
            return Ok((contest.options.len() + index) as u16);
        }
    }
    Err(CliError {
        what: format!("`{typed}` is neither a list in `{}` nor on one", contest.title),
        next: format!("copy the name from: voting elections show {}", election.id),
        ..error
    })
}

/// A candidate who stands alone may be put as a motion, whose only options are its two sides.
fn advice_for_motion(election: &ParsedElection) -> String {
    let id = election.id;
    let step = match &election.full.meeting {
        Some(meeting) => format!("cancel the vote: voting meetings cancel-vote {meeting} {id} --reason TEXT"),
        None => format!("cancel or replace the election: voting elections cancel {id} --reason TEXT"),
    };
    format!("nobody can be withdrawn from a vote for or against. If its candidate no longer stands, {step}")
}

fn describe(requests: &[WithdrawalRequest], is_too_late: bool) -> String {
    if requests.is_empty() {
        return "Nobody has asked to leave anybody out of the count.\n".to_owned();
    }
    let rows = requests.iter().map(|request| {
        [
            request.number.to_string(),
            (u32::from(request.contest) + 1).to_string(),
            request.name.clone(),
            request.reason.clone(),
            request.asked_by.clone(),
            describe_state(&request.state, is_too_late),
            request.answered_by.clone().unwrap_or_default(),
        ]
    });
    table(["number", "question", "left out", "reason", "asked by", "state", "answered by"], rows) + "\n"
}
