//! The irreversible steps of an election. A user at a terminal confirms each one.

use std::time::Duration;

use serde::Serialize;
use serde_json::json;
use voting_client::ShownElection;
use voting_client::office::{DEFAULT_PATIENCE, Election, WaitsFor};
use voting_core::Timestamp;
use voting_core::election::Phase;
use voting_gateway::api::{AwaitedDecision, AwaitedPaper, ElectionNews, NO_END, ParsedElection, ReplacementNote, StruckModel};

use super::ElectionArg;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::decisions::{awaited_step, note_what_striking_takes};
use crate::disclosure::revealed;
use crate::election::{NO_BACKUP, REVEALING_ROLL};
use crate::exit::{CliError, Exit, Result};
use crate::journey;
use crate::local_time::format_relative;
use crate::naming::managed;
use crate::partner;
use crate::requests::{warn_of_unanswered, warn_of_unanswered_withdrawal};

const SECOND_COUNT: &str = "the server was restored from a backup. If this election was already counted before that, cancel it instead: \
comparing two results can reveal how people voted";
const CLOSE_AGAIN: &str = "it is not known whether the election was closed: run the command again with --hold-revealing, so that a \
result that reveals votes is not published unseen";
const COUNT_AGAIN: Prompt = Prompt { warning: "A decryption cannot be undone.", ask: "Count it", ends_now: false };

/// The arguments that all steps share.
#[derive(Debug, clap::Args)]
pub(super) struct StepArgs {
    #[command(flatten)]
    pub(super) which: ElectionArg,
    #[command(flatten)]
    consent: Consent,
}

/// The argument of the steps that may need the trustees.
#[derive(Debug, clap::Args)]
pub(super) struct Patience {
    /// In a sealed election, how many seconds to wait for the next move of a trustee
    #[arg(long, value_name = "SECONDS", default_value_t = DEFAULT_PATIENCE.as_secs())]
    wait: u64,
}

/// A step that an organiser takes.
#[derive(Debug)]
pub(super) enum Step {
    Announce(Patience),
    Open,
    Close { hold_result: bool, hold_revealing: bool, patience: Patience },
    PublishResult,
    Prolong { until: Timestamp },
    Cancel { reason: String, mail: bool },
}

/// An election after a step. Its own JSON is that of earlier releases, which had neither of the other fields.
#[derive(Serialize)]
struct Report<'a> {
    #[serde(flatten)]
    election: &'a ParsedElection,
    #[serde(skip_serializing_if = "Option::is_none")]
    awaits: Option<AwaitedDecision>,
    #[serde(skip_serializing_if = "Option::is_none")]
    struck: Option<&'a StruckModel>,
}

/// The confirmation prompt for a step.
struct Prompt {
    /// The consequence that cannot be undone.
    warning: &'static str,
    ask: &'static str,
    /// Whether the step overrides the announced closing time.
    ends_now: bool,
}

impl Step {
    /// Takes the step in an election that was like `before`, which is stale if the user has been asked since. Returns the
    /// election afterwards, with what it still waits for.
    async fn take(
        self,
        context: &Context,
        election: Election,
        before: Option<ShownElection>,
        is_stale: bool,
    ) -> Result<(ParsedElection, Option<WaitsFor>)> {
        let was_ready = before.as_ref().is_some_and(|before| before.election.phase == Phase::Ready);
        let was_warned = before.as_ref().is_some_and(|before| before.election.full.discloses.is_some());
        let patient = |Patience { wait }| election.clone().with_patience(Duration::from_secs(wait));
        let current = async {
            match before {
                Some(shown) if !is_stale => Ok(shown),
                _ => election.show().await,
            }
        };
        let progress = match self {
            // If it is too early to open or to publish, the gateway refuses with a code that scripts rely on.
            Self::Open => return Ok((election.open_now().await?.election, None)),
            Self::Prolong { until } => return Ok((election.prolong(until).await?.election, None)),
            Self::Cancel { reason, mail } => {
                let cancelled = election.cancel(reason).await?.election;
                if mail && let Err(error) = election.tell_voters(ElectionNews::Cancelled).await {
                    context.out.warn(format!("the election is cancelled, but its voters were not mailed: {error}"));
                }
                return Ok((cancelled, None));
            }
            Self::PublishResult => return Ok((election.publish_result().await?.election, None)),
            Self::Announce(patience) => match patient(patience).publish_from(current.await?).await? {
                stalled if stalled.waits_for.is_some() && was_ready => return Ok((election.publish_now().await?.election, None)),
                progress => progress,
            },
            Self::Close { hold_result: true, patience, .. } => patient(patience).close_unpublished().await?,
            Self::Close { hold_result: false, hold_revealing, patience } => {
                match patient(patience).close_from(current.await?).await? {
                    // Scripts written for earlier releases close twice. The organiser has just been shown what the result reveals.
                    held if held.waits_for == Some(WaitsFor::Review) && was_warned && !hold_revealing => {
                        context
                            .out
                            .warn("publishing a held result by closing again is deprecated: use `voting elections publish-result`");
                        return Ok((election.publish_result().await?.election, None));
                    }
                    progress => progress,
                }
            }
        };
        Ok((progress.shown.election, progress.waits_for))
    }

    /// Returns the first phase in which the step can be taken.
    const fn earliest_phase(&self) -> Phase {
        match self {
            Self::Announce(_) | Self::Cancel { .. } => Phase::Draft,
            Self::Open | Self::Prolong { .. } => Phase::Scheduled,
            Self::Close { .. } => Phase::Open,
            Self::PublishResult => Phase::Tallied,
        }
    }

    /// Returns the prompt, or `None` if the server would refuse or ignore the step in this phase.
    const fn question(&self, phase: Phase, voters: Option<u64>) -> Option<Prompt> {
        let (warning, ask, ends_now) = match (self, phase) {
            (Self::Announce(_), Phase::Draft | Phase::Ready) if !matches!(voters, Some(0)) => {
                ("Once it is announced, its text and its roll can no longer be changed.", "Announce it", false)
            }
            (Self::Open, Phase::Scheduled) => ("Once it is open, it can only be closed or cancelled.", "Open it", false),
            (Self::Close { .. }, Phase::Open) => ("Once it is closed, nobody can vote any more.", "Close it", true),
            (Self::Close { hold_result: false, .. }, Phase::Closed | Phase::Tallied) | (Self::PublishResult, Phase::Tallied) => {
                ("It is closed. Publishing shows its result to everyone.", "Publish the result", true)
            }
            (Self::Prolong { .. }, Phase::Scheduled | Phase::Open) => {
                ("Everyone will see the new closing time, and it cannot be brought forward again.", "Set it", false)
            }
            (Self::Cancel { .. }, Phase::Published | Phase::Cancelled) => return None,
            (Self::Cancel { .. }, _) => ("Once it is cancelled, it cannot be reopened and has no result.", "Cancel it", true),
            _ => return None,
        };
        Some(Prompt { warning, ask, ends_now })
    }
}

/// Takes a step after confirmation.
pub(super) async fn take(client: &Client, context: &Context, args: &StepArgs, step: Step) -> Result<()> {
    let handle = managed(client, &args.which.election).await?;
    let id = handle.id();
    // A script gets no prompt, but its log should still show these warnings.
    let may_reveal = matches!(step, Step::Announce(_) | Step::PublishResult | Step::Close { hold_result: false, .. });
    let asks = args.consent.needs_prompt(&context.out);
    let holds = matches!(step, Step::Close { hold_result: true, .. });
    let before = if asks || may_reveal || holds { Some(handle.show().await?) } else { None };
    if holds && before.as_ref().is_some_and(|shown| matches!(shown.election.full.results.as_str(), "public" | "voters")) {
        context.out.warn("this election shows its figures early, so holding the result back may not hide them or the bundle");
    }
    if holds && before.as_ref().is_some_and(|shown| shown.election.partner().is_some()) {
        partner::warn_of_shown_result(&handle, &context.out).await;
    }
    if let Some(ShownElection { election, .. }) = before.as_ref().filter(|_| may_reveal) {
        match revealed(election) {
            _ if matches!(step, Step::Announce(_)) && election.full.weights_may_reveal == Some(true) => {
                context.out.warn(REVEALING_ROLL)
            }
            reasons if !asks && !reasons.is_empty() => context.out.warn(reasons.trim_start()),
            _ => {}
        }
    }
    if let Some(draft) = before.as_ref().filter(|_| matches!(step, Step::Announce(_))) {
        super::show::warn_of_audiences(&handle, &draft.election, &context.out).await;
        crate::link_advice::warn_of_addresses(&handle, &context.out).await;
        super::create::warn_of_past_start(&draft.election, &context.out);
        super::show::warn_of_rules(&draft.election, &context.out);
        crate::earlier_labels::warn(&handle, draft.election.phase, &context.out).await;
        client.warn_of_counting_rules(id, &context.out).await;
        super::show::note_single_votes(&draft.election, &context.out);
        super::show::note_public_rankings(&draft.election, &context.out);
        note_what_striking_takes(&draft.election, &context.out);
        for note in draft.election.full.replaces.iter().flat_map(|earlier| &earlier.notes) {
            let cancels = *note == ReplacementNote::StillRunning;
            context.out.warn(if cancels { "Announcing this election cancels the earlier one." } else { note.message() });
        }
        for difference in &draft.election.full.differences {
            context.out.warn(&difference.message);
        }
    }
    if matches!(step, Step::Close { .. }) && before.as_ref().is_some_and(|shown| may_be_decrypted_twice(&shown.election)) {
        context.out.warn(SECOND_COUNT);
    }
    if matches!(step, Step::Close { .. }) && before.as_ref().is_none_or(|shown| shown.election.phase == Phase::Open) {
        warn_of_unanswered(&handle, &context.out).await;
        if before.as_ref().is_none_or(|shown| shown.election.partner().is_some()) {
            crate::partner::warn_of_few_ballots(&handle, &context.out).await;
        }
    } else if matches!(step, Step::Close { .. } | Step::PublishResult | Step::Cancel { .. }) {
        warn_of_unanswered_withdrawal(&handle, &context.out).await;
    }
    if let Some(ShownElection { election, .. }) = before.as_ref().filter(|_| asks) {
        let voters = roll_size(&handle, election).await?;
        let second_count = (holds && may_be_decrypted_twice(election)).then_some(COUNT_AGAIN);
        if let Some(Prompt { warning, ask, ends_now }) = step.question(election.phase, voters).or(second_count) {
            let facts = describe_turnout(election, voters, ends_now) + &revealed(election);
            args.consent.confirm(
                &context.out,
                &format!("{facts} {warning}\n{ask} at {}?", client.address()),
                "the election stays as it is",
            )?;
        }
    }
    let (announces, closes) = (matches!(step, Step::Announce(_)), matches!(step, Step::Close { .. }));
    let announces_proxies = announces && before.as_ref().is_some_and(|draft| draft.election.full.proxies.is_some());
    let prolongs = matches!(step, Step::Prolong { .. });
    let earliest = step.earliest_phase();
    let (election, waits_for) = match step.take(context, handle.clone(), before, asks).await {
        Ok(taken) => taken,
        // Plain `close` would take its repetition for the consent to publish a result that is held.
        Err(error) if closes && error.exit == Exit::Unknown => return Err(CliError { next: CLOSE_AGAIN.to_owned(), ..error }),
        Err(error) => return Err(journey::explain(error, &handle, earliest).await),
    };
    if announces_proxies {
        handle.proxies_full().await?.warnings.iter().for_each(|warning| context.out.warn(&warning.message));
    }
    let report = Report { election: &election, awaits: election.full.awaits, struck: election.full.struck.as_ref() };
    context.out.result(&report, || format!("{} ({id}) is {}", election.full.title, election.phase))?;
    if let Some(reason) = election.full.cancel_reason.as_ref().filter(|_| may_reveal) {
        context.out.note(reason);
    }
    if closes && election.phase == Phase::Cancelled {
        context
            .out
            .warn(format!("a cancelled election has no result and no minutes. To hold it again: voting elections replace {id}"));
    }
    conclude(client, context, &handle, &election, waits_for, !prolongs).await;
    Ok(())
}

/// Whether a restore may have made the server forget that it has counted a secret election.
fn may_be_decrypted_twice(election: &ParsedElection) -> bool {
    election.phase <= Phase::Closed && election.full.sealing.is_some() && !election.full.restores.is_empty()
}

/// Says what an election is waiting for after a step. Otherwise it says what to do next, if `leads_on`.
pub(super) async fn conclude(
    client: &Client,
    context: &Context,
    handle: &Election,
    election: &ParsedElection,
    waits_for: Option<WaitsFor>,
    leads_on: bool,
) {
    let id = election.id;
    if election.full.lacks_backup == Some(true) {
        context.out.warn(NO_BACKUP);
    }
    let status = if election.phase < Phase::Tallied { partner::fetch(client, election, &context.out).await } else { None };
    partner::warn_of_obstacle(status.as_ref(), id, &context.out);
    if let Some(step) = status.and_then(|status| partner::way_out(&status, election)) {
        context.out.next(&[step]);
    } else if let Some(awaited) = waits_for {
        let next = match awaited {
            WaitsFor::Partner(_) if may_be_decrypted_twice(election) => {
                format!(
                    "the count finishes once the partner has done its part; if nobody has closed the election since the server was \
                     restored, do that first: voting elections close {id}"
                )
            }
            WaitsFor::Partner(_) => format!(
                "the count finishes by itself once the partner has done its part; then see the result: voting elections results {id}"
            ),
            WaitsFor::Ceremony { .. } => format!("when it is over, announce the election: voting elections announce {id}"),
            WaitsFor::TooFewBallots { .. } => format!("cancel it: voting elections cancel {id} --reason TEXT"),
            WaitsFor::Paper(AwaitedPaper::Settlement) => format!("when all paper voters are marked: voting paper settle {id}"),
            WaitsFor::Paper(AwaitedPaper::Figures) => format!("see which figures are missing: voting paper status {id}"),
            WaitsFor::Review => format!(
                "see what it reveals: voting elections results {id}; to publish it anyway: voting elections publish-result {id}"
            ),
            _ => awaited_step(election).unwrap_or_else(|| format!("then publish the result: voting elections close {id}")),
        };
        context.out.note(format!("{awaited}\n next: {next}"));
    } else if leads_on {
        journey::lead_on(handle, election, &context.out).await;
    }
}

/// Deletes an election that was never announced.
pub(super) async fn delete(client: &Client, context: &Context, args: &StepArgs) -> Result<()> {
    let handle = managed(client, &args.which.election).await?;
    let id = handle.id();
    if args.consent.needs_prompt(&context.out) {
        let title = handle.show().await?.election.full.title;
        let question = format!("`{title}` will be deleted. This cannot be undone.\nDelete it at {}?", client.address());
        args.consent.confirm(&context.out, &question, "the draft stays as it is")?;
    }
    handle.delete().await?;
    context.out.result(&json!({ "deleted": id }), || format!("{id} is deleted"))
}

/// Ends the current phase of the key ceremony without the missing trustees.
pub(super) async fn leave_out(client: &Client, context: &Context, args: &StepArgs) -> Result<()> {
    let handle = managed(client, &args.which.election).await?;
    let id = handle.id();
    if args.consent.needs_prompt(&context.out) {
        let election = handle.show().await?.election;
        if let Some(WaitsFor::Ceremony { trustees, .. }) = WaitsFor::of(&election) {
            let question = format!(
                "The key ceremony of `{}` waits for {}. Anyone left out takes no further part in this election.\nContinue without them at {}?",
                election.full.title,
                trustees.join(", "),
                client.address()
            );
            args.consent.confirm(&context.out, &question, "the ceremony is still waiting")?;
        }
    }
    let election = handle.leave_out_missing_trustees().await?.election;
    context.out.result(&election, || {
        let step = election.ceremony.map(|step| step.to_string()).unwrap_or_default();
        format!("the ceremony of {} ({id}) continues without them: its step is `{step}`", election.full.title)
    })
}

/// Returns the size of the roll. Before the announcement only the gateway knows it, not the ledger.
async fn roll_size(handle: &Election, election: &ParsedElection) -> Result<Option<u64>> {
    if !matches!(election.phase, Phase::Draft | Phase::Ready) {
        return Ok(Some(election.full.roll_size));
    }
    match handle.roll_size().await {
        Err(error) if error.has_code("scope_required") => Ok(None), // a token may run an election without reading its roll
        size => Ok(Some(size?)),
    }
}

/// Describes the election's title, turnout and closing time.
fn describe_turnout(election: &ParsedElection, voters: Option<u64>, ends_now: bool) -> String {
    let voters = voters.map_or_else(|| "its".to_owned(), |voters| voters.to_string());
    let (have, was) = (if election.full.voted == 1 { "has" } else { "have" }, if ends_now { "was" } else { "is" });
    let end = if election.closes_at == NO_END {
        String::new()
    } else {
        format!("; it {was} to end at {}", format_relative(election.closes_at))
    };
    format!("In `{}`, {} of {voters} voters {have} voted{end}.", election.full.title, election.full.voted)
}
