//! The checks on the final state and the report: 10, 11, 14, 16, 17 and 18.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::check::Checklist;
use super::recount::{CountedBallot, Recount, check_codes, check_tally};
use super::replay::Replay;
use super::{AuthoritySummary, BallotFinding, Check, Failure, KnownBlock, Location, Options, Runner, Summary, Verified, sealed};
use crate::block::BlockHeader;
use crate::bundle::{Closing, Manifest};
use crate::codec::Canonical;
use crate::election::ElectionDefinition;
use crate::epoch::Authority;
use crate::ids::{BallotHash, Digest, Height};
use crate::sealed::Aggregate;
use crate::state::{ElectionState, LedgerState, PaperState, SealedState};
use crate::tally::{ElectionReport, ElectionTally};

/// Number of stored ballots to load and tally at a time, in elections that allow re-voting.
const TALLY_BATCH_BALLOTS: usize = 1 << 14;

/// Runs the checks that follow the replay of the last block.
pub(super) fn finish(
    mut replay: Replay,
    (closing, format): (&Closing, u8),
    options: &Options,
    runner: &Runner<'_>,
    checklist: &mut Checklist,
    byte: u64,
) -> Result<Verified, Failure> {
    let at = Location::byte(byte);
    if replay.state.election(replay.election()).is_some_and(|election| election.format() != format) {
        return Err(Failure::new(
            Check::Format,
            at,
            format!("the bundle claims format version {format}, but its election has another"),
        ));
    }
    let counted = std::mem::take(&mut replay.recount);
    let (Some(first), Some((last, certified))) = (&replay.first, &replay.last) else {
        return Err(Failure::new(Check::Format, at, "the bundle has no block"));
    };
    let at_last = Location { height: Some(last.height), ..at };
    if !certified {
        return Err(Failure::new(Check::Certificates, at_last, "the last block has no certificate"));
    }
    checklist.pass(Check::Certificates);
    let election = replay.state.election(replay.election());
    let election = election.ok_or_else(|| Failure::new(Check::LifeCycle, at, "the election is never defined"))?;

    check_complete(&replay, closing, election, last, at_last)?;
    checklist.pass(Check::Complete);
    check_extends(options, first, last, at_last, checklist)?;
    check_counts(&replay, closing, election, at)?;
    checklist.pass(Check::Counts);
    check_codes(election, at)?;
    checklist.pass(Check::Codes);
    let counted = tally_last_ballots(counted, &replay, election, runner, at)?;
    let decrypted = sealed::check((replay.chain, &replay.sealed), election, &counted, at, checklist)?;
    let recount = check_tally(election, counted, decrypted, at)?;
    checklist.pass(Check::LastVote);
    let report = check_report(closing, election, recount.as_ref(), at, checklist)?;
    for (vote, history) in replay.votes_with_histories(election) {
        history.check((replay.chain, vote), runner, at, checklist)?;
    }
    let summary = summary(&replay, election, first, last, closing, report, options);
    Ok(Verified { summary, election: Arc::clone(election), state: replay.state.clone() })
}

pub(super) fn check_complete(
    replay: &Replay,
    closing: &Closing,
    election: &ElectionState,
    last: &BlockHeader,
    at: Location,
) -> Result<(), Failure> {
    let leaf = LedgerState::election_leaf(replay.election(), election.digest());
    if closing.path.root(leaf) == last.state_root {
        return Ok(());
    }
    let reason = "the entries in the bundle lead to another digest of this election than the one certified: \
                  an entry is missing, hidden, or in another order";
    Err(Failure::new(Check::Complete, at, reason))
}

/// Checks the known blocks outside the bundle's range. Those inside were compared during the replay.
fn check_extends(
    options: &Options,
    first: &BlockHeader,
    last: &BlockHeader,
    at: Location,
    checklist: &mut Checklist,
) -> Result<(), Failure> {
    let mut compared = false;
    for KnownBlock { height, hash } in &options.known {
        if *height > last.height {
            let reason = format!("the bundle ends at height {}, before the block known at height {height}", last.height);
            return Err(Failure::new(Check::Extends, at, reason));
        }
        let child = Height(height.0.saturating_add(1));
        if child == first.height && first.parent.hash != *hash {
            let reason = format!("the first block's parent is {}, known from elsewhere is {hash}", first.parent.hash);
            return Err(Failure::new(Check::Extends, at, reason));
        }
        compared |= child >= first.height;
    }
    if compared {
        checklist.pass(Check::Extends)
    } else {
        checklist.not_applicable(Check::Extends)
    }
    Ok(())
}

fn check_counts(replay: &Replay, closing: &Closing, election: &ElectionState, at: Location) -> Result<(), Failure> {
    let (counts, claimed) = (&replay.counts, &closing.manifest);
    let voted =
        counts.voted.saturating_sub(election.paper().map_or(0, PaperState::replaced) + election.determinations().struck_ballots());
    let compared = [
        ("blocks", claimed.blocks, counts.blocks),
        ("certificates", claimed.certificates, counts.certificates),
        ("entries of other elections", claimed.foreign, counts.foreign),
        ("acts", claimed.acts, counts.acts),
        ("certifications", claimed.certifications, counts.certifications),
        ("ballots", claimed.ballots, counts.ballots),
        ("voters entitled", claimed.roll_size, election.roll_size()),
        ("voters certified", claimed.certified, replay.voters.len() - counts.replaced),
        ("voters who voted", claimed.voted, voted),
    ];
    if let Some((what, claimed, actual)) = compared.into_iter().find(|(_, claimed, actual)| claimed != actual) {
        return Err(Failure::new(Check::Counts, at, format!("the bundle claims {claimed} {what}, it has {actual}")));
    }
    if claimed.phase != election.phase() {
        let reason = format!("the bundle claims that the election is {}, it is {}", claimed.phase, election.phase());
        return Err(Failure::new(Check::Counts, at, reason));
    }
    let sealed = election.sealed().and_then(SealedState::sums).map(Aggregate::ballots);
    let open = election.tally().and_then(|tally| tally.0.first()).map(|contest| contest.ballots);
    // With audiences or paper, no contest's tally need have exactly the ballots of all who voted online.
    let counted = sealed.or(if election.terms().affect_the_count() { Some(voted) } else { open }).unwrap_or_default();
    if counted != voted || voted > claimed.certified || claimed.certified > claimed.roll_size {
        let reason = format!(
            "{counted} ballots counted, {voted} voters voted, {} certified, {} entitled",
            claimed.certified, claimed.roll_size
        );
        return Err(Failure::new(Check::Counts, at, reason));
    }
    Ok(())
}

/// Tallies each voter's last ballot, unless it was already tallied during the replay.
fn tally_last_ballots(
    mut counted: Recount,
    replay: &Replay,
    election: &ElectionState,
    runner: &Runner<'_>,
    at: Location,
) -> Result<Recount, Failure> {
    let replaceable = election.may_replace_ballots().then(|| counted_ballots(replay, election));
    let mut last = replaceable.into_iter().flatten().filter_map(|(weight, ballot)| Some((weight, ballot.content?)));
    loop {
        let some: Vec<_> = last.by_ref().take(TALLY_BATCH_BALLOTS).collect();
        counted.add(some.iter().map(|(weight, content)| (*weight, content)), election, runner, at)?; // also if empty: that creates the tally
        if some.len() < TALLY_BATCH_BALLOTS {
            return Ok(counted);
        }
    }
}

/// Returns each voter's last ballot with its certified weight, unless a paper ballot has replaced it or the voter was struck.
fn counted_ballots(replay: &Replay, election: &ElectionState) -> impl Iterator<Item = (u64, CountedBallot)> {
    let paper = election.paper();
    let online =
        replay.voters.iter().filter(move |(_, voter)| paper.is_none_or(|paper| !paper.has_replaced_ballot(&voter.pseudonym)));
    let online = online.filter(|(_, voter)| !election.determinations().is_struck(&voter.pseudonym));
    online.filter_map(|(_, voter)| Some((voter.weight, voter.counted?)))
}

fn check_report(
    closing: &Closing,
    election: &ElectionState,
    recount: Option<&ElectionTally>,
    at: Location,
    checklist: &mut Checklist,
) -> Result<Option<ElectionReport>, Failure> {
    let recounted = election
        .report()
        .zip(election.lot_seed())
        .zip(recount)
        .map(|((certified, seed), recount)| (recount, election.count_as_certified(recount, certified.digest(), seed).report));
    let (claimed, (recount, recounted)) = match (&closing.report, recounted) {
        (Some(claimed), Some(recounted)) => (claimed, recounted),
        (None, None) => {
            [Check::Labels, Check::Totals, Check::Recount].into_iter().for_each(|check| checklist.not_applicable(check));
            return Ok(None);
        }
        (Some(_), None) => return Err(Failure::new(Check::Recount, at, "a result is claimed, but the election is not tallied")),
        (None, Some(_)) => return Err(Failure::new(Check::Recount, at, "the election is tallied, but the result is missing")),
    };
    check_labels(claimed, election.definition()).map_err(|reason| Failure::new(Check::Labels, at, reason))?;
    checklist.pass(Check::Labels);
    check_totals(claimed, recount, election.definition()).map_err(|reason| Failure::new(Check::Totals, at, reason))?;
    checklist.pass(Check::Totals);
    if *claimed != recounted {
        return Err(Failure::new(Check::Recount, at, first_difference(claimed, &recounted)));
    }
    checklist.pass(Check::Recount);
    Ok(Some(recounted))
}

fn check_labels(claimed: &ElectionReport, definition: &ElectionDefinition) -> Result<(), String> {
    if claimed.election != definition.id {
        return Err(format!("the result is of election {}", claimed.election));
    }
    if claimed.contests.len() != definition.contests.len() {
        return Err(format!(
            "the result has {} questions, but the election has {}",
            claimed.contests.len(),
            definition.contests.len()
        ));
    }
    for (report, contest) in claimed.contests.iter().zip(&definition.contests) {
        if (&report.title, report.method, report.seats) != (&contest.title, contest.method, contest.seats) {
            return Err(format!("the question `{}` has a different title, method or number of seats in the result", contest.title));
        }
        if report.options.len() != contest.options.len() {
            return Err(format!("the question `{}` has a different number of options in the result", contest.title));
        }
        for line in &report.options {
            let named = contest.options.get(usize::from(line.option)).map(|option| &option.name);
            if named != Some(&line.name) {
                return Err(format!("the result calls option {} of `{}` by the name `{}`", line.option, contest.title, line.name));
            }
        }
    }
    Ok(())
}

/// Checks that no total exceeds the maximum that the recorded ballots allow.
fn check_totals(claimed: &ElectionReport, recount: &ElectionTally, definition: &ElectionDefinition) -> Result<(), String> {
    for ((report, counted), contest) in claimed.contests.iter().zip(&recount.0).zip(&definition.contests) {
        let counts = &report.counts;
        let most = counted.weight.saturating_mul(u64::from(contest.max_score.max(1)));
        if let Some(line) = report.options.iter().find(|line| line.votes > most) {
            return Err(format!("`{}` has a total of {}, those who voted can give {most}", report.title, line.votes));
        }
        let special = [counts.weight, counts.blank, counts.undervotes, counts.overvotes];
        if let Some(sum) = special.into_iter().find(|sum| *sum > counted.weight) {
            return Err(format!("`{}` has a total of {sum}, those who voted weigh {}", report.title, counted.weight));
        }
        if counts.ballots > counted.ballots {
            return Err(format!("`{}` has {} ballots, {} were counted", report.title, counts.ballots, counted.ballots));
        }
    }
    Ok(())
}

fn first_difference(claimed: &ElectionReport, recounted: &ElectionReport) -> String {
    for (claimed, recounted) in claimed.contests.iter().zip(&recounted.contests) {
        for (claim, count) in claimed.options.iter().zip(&recounted.options) {
            if claim != count {
                return format!(
                    "`{}`: claimed is `{}` with {} votes{}, counted was `{}` with {}{}",
                    recounted.title,
                    claim.name,
                    claim.votes,
                    if claim.elected() { ", elected" } else { "" },
                    count.name,
                    count.votes,
                    if count.elected() { ", elected" } else { "" },
                );
            }
        }
        if claimed != recounted {
            return format!("`{}`: sums, rounds or lots differ from the recount", recounted.title);
        }
    }
    format!("the result claims lots drawn by {}, they are drawn by {}", claimed.seed, recounted.seed)
}

/// Returns those of `ballots` that count for their voters.
fn ballots_that_count(replay: &Replay, election: &ElectionState, ballots: &[BallotHash]) -> BTreeSet<BallotHash> {
    let wanted: BTreeSet<_> = ballots.iter().copied().collect();
    if wanted.is_empty() {
        return wanted;
    }
    let in_votes =
        replay.votes_with_histories(election).flat_map(|(vote, history)| history.counted(vote).map(|(_, hash, _)| *hash));
    counted_ballots(replay, election).map(|(_, ballot)| ballot.hash).chain(in_votes).filter(|hash| wanted.contains(hash)).collect()
}

fn summary(
    replay: &Replay,
    election: &ElectionState,
    first: &BlockHeader,
    last: &BlockHeader,
    closing: &Closing,
    report: Option<ElectionReport>,
    options: &Options,
) -> Summary {
    let genesis = &replay.opening.genesis;
    let mut authorities: Vec<&Authority> = Vec::new();
    for (begins, epoch) in replay.epochs.iter() {
        let in_office = *begins <= last.height && replay.epochs.at(first.height).number <= epoch.number;
        for authority in epoch.authorities.iter().filter(|_| in_office) {
            if authorities.iter().all(|known| known.key != authority.key) {
                authorities.push(authority);
            }
        }
    }
    let epoch = replay.epochs.at(last.height);
    let counting = ballots_that_count(replay, election, &options.ballots);
    let counts: Manifest = closing.manifest;
    let report_digest: Option<Digest> = report.as_ref().map(Canonical::digest);
    Summary {
        network: genesis.network.clone(),
        genesis: replay.genesis,
        genesis_pinned: options.genesis.is_some(),
        chain: replay.chain,
        partition: replay.opening.partition,
        partitions: genesis.partitions,
        authorities: authorities
            .into_iter()
            .map(|authority| AuthoritySummary {
                name: authority.name.clone(),
                fingerprint: authority.key.fingerprint(),
                signatures: replay.signatures.get(&authority.key).copied().unwrap_or_default(),
            })
            .collect(),
        epoch: epoch.number,
        quorum: epoch.quorum,
        first_height: first.height,
        last: KnownBlock { height: last.height, hash: last.hash() },
        last_timestamp: last.timestamp,
        state_root: last.state_root,
        election: election.id(),
        title: election.definition().title.clone(),
        phase: election.phase(),
        cancel_reason: election.cancel_reason().map(str::to_owned),
        roll_extensions: election.roll_extensions().to_vec(),
        withdrawals: election.withdrawals().to_vec(),
        counts,
        report,
        report_digest,
        ballots: options
            .ballots
            .iter()
            .map(|ballot| BallotFinding {
                ballot: *ballot,
                position: election
                    .ballot_position(*ballot)
                    .or_else(|| replay.state.votes_of(election).find_map(|vote| vote.ballot_position(*ballot))),
                counts: counting.contains(ballot),
            })
            .collect(),
    }
}
