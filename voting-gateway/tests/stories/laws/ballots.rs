//! Compares the receipts that members hold with the ballots that a verifier counts.

use std::collections::BTreeMap;

use voting_api::full::ElectionResult;
use voting_api::{BallotFate, RoundStatus};
use voting_client::Client;
use voting_core::bundle::{BundleReader, ballots_that_count};
use voting_core::state::ElectionState;

use crate::fault::{Checked, ensure};
use crate::stage::{Confirmed, Counted};
use crate::story::{Person, Who};

/// After a restore, each device says that its ballot is lost, and why.
pub(crate) async fn check_told_of_loss(lost: &[Confirmed]) -> Checked {
    for Confirmed { voter, caster, .. } in lost {
        let missing = voter.client().check_last_recorded(voter.wallet()).await?;
        ensure!(
            missing.as_ref().is_some_and(|missing| missing.restore.is_some()),
            NoBallotVanishes,
            "{} learns: {missing:?}",
            Person(*caster)
        );
    }
    Ok(())
}

/// The server says that a ballot counts exactly if the verifier counts it, in a round that is not superseded.
pub(crate) async fn check_fates(
    client: &Client,
    confirmed: &[Confirmed],
    result: &ElectionResult,
    bundle: &[u8],
    verified: &ElectionState,
) -> Checked {
    let mut counted = Vec::new();
    ballots_that_count(BundleReader::open(bundle).unwrap(), verified, |ballot, _| counted.push(ballot)).unwrap();
    let mut rounds = result.outcomes.iter().map(|outcome| outcome.round_of(&result.election_id));
    let is_superseded =
        !result.outcomes.is_empty() && rounds.all(|round| round.is_some_and(|round| round.status == RoundStatus::Superseded));
    let has_sealed_contest = !result.unopened.is_empty() || result.contests.iter().any(|contest| contest.withheld == Some(true));
    for Confirmed { who, ballot, .. } in confirmed.iter().filter(|confirmed| confirmed.ballot.election == verified.id()) {
        let fate = client.fate(ballot.hash()).await?;
        let is_right = match fate {
            Some(BallotFate::Counts) => counted.contains(ballot) && !is_superseded,
            Some(BallotFate::LeftSealed) => counted.contains(ballot) && !is_superseded && has_sealed_contest,
            Some(BallotFate::SetAside) => counted.contains(ballot) && is_superseded,
            Some(_) => !counted.contains(ballot),
            None => false,
        };
        ensure!(is_right, AllRecordsAgree, "A ballot of {} is said to have the fate {fate:?}.", Person(*who));
    }
    Ok(())
}

pub(crate) fn check(counted: &Counted<'_>, confirmed: &[Confirmed], bundle: &[u8], verified: &ElectionState) -> Checked {
    ensure!(verified.breaches().is_empty(), AllRecordsAgree, "The verifier points out {:?}.", verified.breaches());
    let mut ballots = Vec::new();
    ballots_that_count(BundleReader::open(bundle).unwrap(), verified, |ballot, _| ballots.push(ballot)).unwrap();

    let in_this_vote = confirmed.iter().filter(|confirmed| confirmed.ballot.election == counted.id);
    let mut last: BTreeMap<Who, &Confirmed> = in_this_vote.map(|confirmed| (confirmed.who, confirmed)).collect();
    let struck = &counted.model.votes[counted.item].struck;
    for Confirmed { who, ballot, .. } in confirmed.iter().filter(|confirmed| struck.contains(&confirmed.who)) {
        ensure!(
            !ballots.contains(ballot),
            AStruckBallotCountsNowhere,
            "{} was struck, but has a ballot that counts.",
            Person(*who)
        );
    }
    last.retain(|who, confirmed| !confirmed.is_known_to_be_replaced && !struck.contains(who));
    for (who, confirmed) in &last {
        ensure!(ballots.contains(&confirmed.ballot), NoBallotVanishes, "The last ballot of {} does not count.", Person(*who));
    }
    ensure!(ballots.len() == last.len(), NobodyCountsTwice, "{} online ballots count, for {} members.", ballots.len(), last.len());

    let Some(caps) = counted.model.story.proxies else { return Ok(()) };
    let (model, vote) = (&counted.model, &counted.model.votes[counted.item]);
    for holder in last.values().map(|confirmed| confirmed.caster) {
        let held =
            last.values().filter(|confirmed| confirmed.caster == holder && confirmed.who != holder).map(|confirmed| confirmed.who);
        let (number, weight) = (held.clone().count(), held.chain([holder]).map(|who| model.weight(who)).sum::<u64>());
        let all: u64 = vote.roll.iter().map(|who| model.weight(*who)).sum();
        let limits =
            [number <= caps.most_held.into(), caps.most_percent.is_none_or(|percent| 100 * weight <= u64::from(percent) * all)];
        let is_within = number == 0 || if caps.either { limits.contains(&true) } else { !limits.contains(&false) };
        ensure!(is_within, NoCapIsExceeded, "{} has cast {number} ballots for others.", Person(holder));
    }
    Ok(())
}
