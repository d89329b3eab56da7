//! Builds the payloads of snapshots and events from the ledger's state.

use poem_openapi::types::ToJSON;
use serde_json::Value;
use voting_api::full::{Fields, LiveTally};
use voting_api::{ResultAccount, Scale};
use voting_core::election::{Contest, Phase};
use voting_core::ids::BallotHash;
use voting_core::state::{ElectionState, Position};
use voting_core::tally::ContestTally;
use voting_core::time::Timestamp;
use voting_gateway_elections::agenda::stated_outcomes;
use voting_gateway_elections::elections::Elections;
use voting_gateway_ledger::keyring::KnownSecrets;
use voting_gateway_ledger::ledger::chains::Snapshot;
use voting_gateway_ledger::ledger::cursor;
use voting_gateway_ledger::ledger::events::BallotEvent;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_ledger::ledger::visibility::{Turnout, counted_voters, is_listed};

use super::models::{
    LiveBallots, LiveBoard, LiveCertified, LiveContestTally, LiveElection, LiveElections, LiveOwnVote, LiveOwnVotes, LivePhase,
    LiveStatus, LiveTurnout,
};
use crate::access::pseudonym_in;
use crate::access::settings::Settings;
use crate::access::viewer::Viewer;
use crate::accounts::Account;
use crate::api::result_model;

/// Converts a model into the `data` of a frame.
pub(super) fn json(model: &impl ToJSON) -> Value {
    model.to_json().unwrap_or_default()
}

/// The size of an election's board.
pub(super) fn board(election: &ElectionState) -> Value {
    json(&LiveBoard { total: Turnout::of(election).ballots })
}

/// New ballots on the board.
pub(super) fn ballots(ballots: &[(Position, BallotEvent)], total: Option<u64>) -> Value {
    json(&LiveBallots { total, ballots: ballots.iter().map(|(_, ballot)| ballot.clone()).collect() })
}

/// The elections that a viewer sees.
pub(super) fn elections(state: &Snapshot, settings: &Settings, viewer: &Viewer) -> Value {
    let elections =
        state.elections().filter(|election| is_listed(election) && viewer.sees(settings, election)).map(|election| LiveElection {
            id: election.id().to_string(),
            title: election.definition().title.clone(),
            phase: election.phase().to_string(),
            start_date: election.definition().opens_at.to_string(),
            end_date: election.closes_at().to_string(),
            roll_size: election.roll().voters,
            voted: Turnout::with_paper(election),
        });
    json(&LiveElections { elections: elections.collect() })
}

pub(super) fn status(election: &ElectionState) -> Value {
    let definition = election.definition();
    json(&LiveStatus {
        phase: election.phase().to_string(),
        start_date: definition.opens_at.to_string(),
        end_date: definition.closes_at.to_string(),
        closes_at: election.closes_at().to_string(),
        roll_size: election.roll().voters,
        certified: election.certified(),
        withdrawals: election.withdrawals().len(),
        cancel_reason: election.cancel_reason().map(str::to_owned),
    })
}

/// An election's turnout at the block time `at`.
pub(super) fn turnout(election: &ElectionState, at: Timestamp) -> Value {
    let Turnout { voted, ballots } = Turnout::of(election);
    json(&LiveTurnout {
        election_id: election.id().to_string(),
        at: at.to_string(),
        roll_size: election.roll().voters,
        voted,
        ballots,
    })
}

/// The running tally. The ledger maintains the sums, so the cost does not depend on the number of ballots.
pub(super) fn tally(election: &ElectionState, scale: Scale, at: Timestamp) -> Value {
    // The tally may have more: cells after a contest's options, and further sums after the last contest.
    let contest = |(tally, contest): (&ContestTally, &Contest)| LiveContestTally {
        ballots: tally.ballots,
        weight: tally.weight,
        blank: tally.blank,
        undervotes: tally.undervotes,
        votes: tally.options.iter().take(contest.options.len()).copied().collect(),
    };
    let model = Fields::<LiveTally> {
        at: at.to_string(),
        total_votes: counted_voters(election),
        contests: election
            .tally()
            .into_iter()
            .flat_map(|tally| &tally.0)
            .zip(&election.definition().contests)
            .map(contest)
            .collect(),
        accounts: ResultAccount::of_election(election, scale),
    };
    json(&model.build())
}

pub(super) fn result(state: &Snapshot, elections: Option<&Elections>, election: &ElectionState, scale: Scale) -> Value {
    let meeting = state.election(roll_id(election)).map_or(election, |meeting| &**meeting);
    let mut result = result_model(election, meeting, scale);
    if let Some((chain, elections)) = state.state_of(election.id()).zip(elections) {
        result.outcomes = stated_outcomes(chain, elections.run_offs(), election);
        result.posts_without_vote = elections.run_offs().posts_without_vote(election);
    }
    json(&result)
}

/// The election entered a phase.
pub(super) fn phase(election: &ElectionState, phase: Phase, position: Position, at: Timestamp) -> Value {
    let definition = election.definition();
    let may_be_new = matches!(phase, Phase::Draft | Phase::Scheduled);
    json(&LivePhase {
        election_id: election.id().to_string(),
        position: cursor::format(position),
        at: at.to_string(),
        phase: phase.to_string(),
        title: may_be_new.then(|| definition.title.clone()),
        start_date: may_be_new.then(|| definition.opens_at.to_string()),
        end_date: may_be_new.then(|| election.closes_at().to_string()),
    })
}

/// The ballots of an account that count.
pub(super) fn own_votes(state: &Snapshot, secrets: &KnownSecrets, account: &Account) -> Value {
    let votes = state.elections().filter_map(|election| {
        let counted = election.voter(&pseudonym_in(account, secrets, roll_id(election))?)?.counted?;
        Some(own_vote_model(election, counted.position, counted.timestamp, counted.hash))
    });
    json(&LiveOwnVotes { voted: votes.collect() })
}

/// One of the account's own ballots.
pub(super) fn own_vote(election: &ElectionState, position: Position, at: Timestamp, hash: BallotHash) -> Value {
    json(&own_vote_model(election, position, at, hash))
}

fn own_vote_model(election: &ElectionState, position: Position, at: Timestamp, hash: BallotHash) -> LiveOwnVote {
    let BallotEvent { position, at, ballot_hash, code } = BallotEvent::new(position, at, hash);
    LiveOwnVote { election_id: election.id().to_string(), position, at, ballot_hash, code }
}

/// Keys were certified.
pub(super) fn certified(election: &ElectionState, position: Position, at: Timestamp, count: usize) -> Value {
    json(&LiveCertified { election_id: election.id().to_string(), position: cursor::format(position), at: at.to_string(), count })
}

/// The position of a chain without blocks.
pub(super) const GENESIS_POSITION: Position = Position { height: voting_core::ids::Height(0), index: 0 };
