//! `voting elections show`: prints an election.

use voting_client::office::Election;
use voting_core::election::{BallotForm, CountMethodId, Order, Phase};
use voting_gateway::api::{
    AudienceSize, ContestAudience, ParsedElection, RollExtensionModel, Scale, VotingStatus, WithdrawalModel,
};

use super::{ElectionArg, format_time};
use crate::context::Context;
use crate::decision::describe_audience;
use crate::decisions::{awaited_step, describe_strikes};
use crate::election::{describe_secrecy, is_meeting, vote_options};
use crate::exit::{CliError, Result};
use crate::mistakes;
use crate::naming::readable;
use crate::output::{Output, fields, pluralize};
use crate::partner::{self, WithPartner};
use crate::question::{self, describe_paper, describe_proxies, has_files, indented};
use crate::restores;
use crate::standing;
use crate::units;

pub(super) async fn run(context: &Context, which: &ElectionArg) -> Result<()> {
    let (client, id) = readable(context, &which.election).await?;
    let client = &client;
    let election = &client.election(id).await?.election;
    if is_meeting(election) {
        return Err(CliError::usage(
            format!("`{}` is a meeting", election.full.title),
            format!("voting meetings show {}", election.id),
        ));
    }
    let units = election.full.units;
    let mut warnings = restores::describe(&election.full.restores) + units::doubt(units);
    if election.full.weights_may_reveal == Some(true) {
        warnings.push_str("Votes have different weights, so the result may reveal how some people voted.\n");
    }
    if election.full.terms()?.questions().iter().any(has_files) {
        warnings.push_str(&format!("Save its files with: voting elections files {} -o DIR\n", election.id));
    }
    if election.phase.is_finished() {
        warnings.push_str(&crate::erasure::note(&client.office().election(election.id)).await);
    }
    let text = describe(election, units.scale(), &context.out)?;
    let status = partner::fetch(client, election, &context.out).await;
    let guard = status.as_ref().map(|status| partner::describe(status, election.phase)).unwrap_or_default();
    let shown = WithPartner { shown: &election.full, partner: status.as_ref() };
    context.out.result(&shown, || format!("{text}{guard}\n{warnings}{}\n", describe_eligibility(election, units.scale())))?;
    warn_of_audiences(&client.office().election(election.id), election, &context.out).await;
    Ok(())
}

/// Warns the organiser of a draft about groups that are so small that votes could be told apart.
pub(super) async fn warn_of_audiences(handle: &Election, election: &ParsedElection, out: &Output) {
    let has_audiences = election.full.contests.iter().any(|question| question.audience.is_some() || !question.groups.is_empty());
    if !has_audiences || election.phase != Phase::Draft || election.full.roll_size == 0 {
        return;
    }
    if election.full.contests.iter().any(|question| !question.groups.is_empty()) {
        for group in out.checked("whether the groups' sums could reveal votes", handle.groups_at_risk().await).unwrap_or_default() {
            let title = election.contests.get(usize::from(group.contest)).map_or("?", |contest| contest.title.as_str());
            out.warn(format!("in `{title}`, {group}"));
        }
    }
    // A token may run an election without reading its roll. The gateway still refuses to publish what cannot work.
    let audiences = out.checked("whether the groups are large enough", handle.audiences().await);
    for ContestAudience { contest, voters, size, exposes_others, problem, .. } in audiences.unwrap_or_default() {
        let title = election.contests.get(usize::from(contest)).map_or("?", |contest| contest.title.as_str());
        let may_answer = format!("only {} may answer `{title}`", pluralize(voters, "voter", "voters"));
        match (problem, size) {
            (Some(problem), _) => out.warn(problem),
            (None, AudienceSize::TooSmall) => out.warn(format!("{may_answer}, which is too few for a result")),
            (None, AudienceSize::Small) => out.warn(format!("{may_answer}, so its result may reveal how they vote")),
            (None, AudienceSize::Fine) => {}
        }
        if exposes_others == Some(true) {
            out.warn(format!("ballots are open, so those of the few who may not answer `{title}` will be easy to recognise"));
        }
    }
    partner::warn_of_proxy_risks(handle, election, None, out).await;
}

/// Points out the questions in which a voter has one vote for several seats, because few organisers expect that default.
pub(super) fn note_single_votes(election: &ParsedElection, out: &Output) {
    for (contest, shown) in election.contests.iter().zip(&election.full.contests) {
        let is_for_lists = shown.bylaws().is_ok_and(|bylaws| bylaws.apportions(contest));
        if contest.method == CountMethodId::Plurality && contest.seats > 1 && contest.max <= 1 && !is_for_lists {
            let (title, seats) = (&contest.title, contest.seats);
            out.note(format!(
                "`{title}` has {seats} seats, but each voter may mark only one name. For one vote per seat, create it with --max {seats}"
            ));
        }
    }
}

/// Says that secret rankings become public, which "secret" does not suggest.
pub(super) fn note_public_rankings(election: &ParsedElection, out: &Output) {
    if election.full.sealing.is_some() && election.contests.iter().any(|contest| contest.method.form() == BallotForm::Ranking) {
        out.note(
            "After the count, anyone who can see the election can read all the rankings, without names. Someone who buys votes \
             could dictate a rare order and then look for it.",
        );
    }
}

/// Warns of own rules that are valid, but may not do what their author means.
pub(super) fn warn_of_rules(election: &ParsedElection, out: &Output) {
    let terms = election.full.terms().unwrap_or_default();
    for (at, (contest, shown)) in election.contests.iter().zip(&election.full.contests).enumerate() {
        let bylaws = shown.bylaws().unwrap_or_default();
        let mut contest = contest.clone();
        contest.thresholds = terms.question(at).complete(contest.thresholds);
        for caution in bylaws.cautions(&contest) {
            out.warn(format!("{}: {caution}", contest.title));
        }
    }
}

/// Formats an election as text.
pub(super) fn describe(election: &ParsedElection, scale: Scale, out: &Output) -> Result<String> {
    let terms = election.full.terms()?;
    let mut rows = vec![
        ("id", election.id.to_string()),
        ("title", election.full.title.clone()),
        ("phase", election.phase.to_string()),
        ("opens", format_time(election.opens_at, out)),
        ("closes", format_time(election.closes_at, out)),
    ];
    if election.phase != Phase::Cancelled {
        let online = if terms.paper().is_some() { " online" } else { "" };
        rows.push(("turnout", format!("{} of {} voters{online}", election.full.voted, election.full.roll_size)));
    }
    rows.extend(
        election
            .full
            .roll_weight
            .filter(|weight| scale.is_weighted(election.full.roll_size, *weight))
            .map(|weight| ("total votes", scale.format(weight))),
    );
    let secrecy = election.definition.as_ref().map_or_else(|| election.full.secrecy.clone(), describe_secrecy);
    rows.extend([("set up by", election.full.created_by.clone()), ("ballots", secrecy)]);
    rows.extend(terms.paper().map(|precedence| ("paper", describe_paper(precedence).to_owned())));
    rows.extend(terms.proxies().map(|rules| ("proxies", describe_proxies(rules))));
    rows.extend(terms.languages().map(|all| {
        let translated = all.translations.iter().map(|translation| translation.language.as_str());
        ("languages", std::iter::once(all.original.as_str()).chain(translated).collect::<Vec<_>>().join(", "))
    }));
    rows.extend(election.full.struck.as_ref().map(|struck| {
        let rule =
            if struck.is_final { "the roll is final" } else { "voters may be struck from the roll until it is declared final" };
        ("striking", rule.to_owned())
    }));
    let mut text = fields(&rows);
    let time = |text: &str| text.parse().map_or_else(|_| text.to_owned(), |moment| format_time(moment, out));
    for RollExtensionModel { voters, reason, at: added, .. } in &election.full.roll_extensions {
        text.push_str(&format!("{} added at {}: {reason}\n", pluralize(*voters, "voter was", "voters were"), time(added)));
    }
    for repair in &election.full.roll_repairs {
        text.push_str(&format!("The roll was repaired at {}: {}\n", time(&repair.repaired_at), repair.reason));
    }
    if election.full.roll_outdated == Some(true) {
        text.push_str("The server has lost recent changes to the roll. Some voters may be unable to vote until it is repaired.\n");
    }
    for strike in election.full.struck.iter().flat_map(|struck| describe_strikes(struck, time)) {
        text.push_str(&format!("{strike}\n"));
    }
    text.extend(awaited_step(election).map(|step| format!("the count is waiting for an organiser; {step}\n")));
    let from_lists = election.full.contests.iter().flat_map(|contest| &contest.withdrawn_people);
    for WithdrawalModel { name, reason, at: since, .. } in election.full.withdrawals.iter().chain(from_lists) {
        text.push_str(&(mistakes::describe_withdrawal(name, &time(since), reason) + "\n"));
    }
    let awaited =
        election.full.sealing.iter().flat_map(|sealing| &sealing.trustees).filter(|trustee| trustee.awaited == Some(true));
    for (name, link) in awaited.filter_map(|trustee| Some((&trustee.name, trustee.link.as_ref()?))) {
        text.push_str(&format!("link for {name} to make a key: {link}\n"));
    }
    if let Some(reason) = &election.full.cancel_reason {
        text.push_str(&format!("cancelled: {reason}\n"));
    }
    text.push_str(&mistakes::describe(&election.full));
    if !election.full.description.is_empty() {
        text.push_str(&format!("\n{}\n", election.full.description));
    }
    let terms = mistakes::marked_terms(terms, &election.full);
    for (at, contest) in mistakes::marked(election.rules()?.into_iter().enumerate().collect(), &election.full.corrections) {
        let edition = question::edition_of(&election.full);
        text.push_str(&format!("\n{}", question::describe(at, &contest, &terms, edition, 0..contest.options.len())));
        let drawn = (contest.order() == Order::Drawn).then(|| "each voter sees the names in random order".to_owned());
        let audience = election.full.contests.get(at).and_then(|question| question.audience.as_ref());
        text.push_str(&indented(drawn.into_iter().chain(audience.map(|group| describe_audience(&group.name, group.voters)))));
        let groups = election.full.contests.get(at).into_iter().flat_map(|question| &question.groups);
        text.push_str(&indented(
            groups.map(|group| format!("group {}: {}", group.name, pluralize(group.voters, "voter", "voters"))),
        ));
    }
    Ok(text)
}

/// Describes whether and how the caller can vote.
fn describe_eligibility(election: &ParsedElection, scale: Scale) -> String {
    let standing = election.standing();
    let mut lines = standing::describe(&standing, election.full.reason.as_deref());
    if standing.status == VotingStatus::CanVote && election.full.reason.is_none() {
        let how = vote_options(election);
        let weight = election.full.my_weight.filter(|weight| *weight != scale.one());
        lines.extend(weight.map(|weight| format!("Your votes: {}.", scale.format(weight))));
        lines.push(format!("Vote with: voting vote {} {how}", election.id));
    }
    lines.join("\n")
}
