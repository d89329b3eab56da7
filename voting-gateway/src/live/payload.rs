//! The JSON payloads of snapshots and events.

use poem_openapi::types::ToJSON;
use serde_json::{Value, json};
use voting_core::election::Phase;
use voting_core::ids::BallotHash;
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_core::tally::ContestTally;
use voting_core::time::Timestamp;

use crate::accounts::Account;
use crate::api::result_model;
use crate::auth::viewer::Viewer;
use crate::elections::visibility::Turnout;
use crate::ledger::cursor;
use crate::ledger::events::BallotEvent;

/// Ballots on the public list.
pub(super) fn ballots<'a>(ballots: impl IntoIterator<Item = &'a BallotEvent>) -> Vec<Value> {
    ballots.into_iter().filter_map(ToJSON::to_json).collect()
}

/// The elections that a viewer sees.
pub(super) fn elections(state: &LedgerState, viewer: &Viewer) -> Value {
    let visible = state.elections().filter(|election| viewer.sees(election));
    let items: Vec<Value> = visible
        .map(|election| {
            let definition = election.definition();
            json!({
                "id": election.id(),
                "title": definition.title,
                "phase": election.phase(),
                "start_date": definition.opens_at.to_string(),
                "end_date": election.closes_at().to_string(),
                "roll_size": election.roll_size(),
                "voted": Turnout::of(election).voted,
            })
        })
        .collect();
    json!({"elections": items})
}

pub(super) fn status(election: &ElectionState) -> Value {
    let definition = election.definition();
    let mut status = json!({
        "phase": election.phase(),
        "start_date": definition.opens_at.to_string(),
        "end_date": definition.closes_at.to_string(),
        "closes_at": election.closes_at().to_string(),
        "roll_size": election.roll_size(),
        "certified": election.certified(),
        "withdrawals": election.withdrawals().len(),
    });
    if let Some(reason) = election.cancel_reason() {
        status["cancel_reason"] = reason.into();
    }
    status
}

/// An election's turnout at the block time `at`.
pub(super) fn turnout(election: &ElectionState, at: Timestamp) -> Value {
    let Turnout { voted, ballots } = Turnout::of(election);
    json!({
        "election_id": election.id(),
        "at": at.to_string(),
        "roll_size": election.roll_size(),
        "voted": voted,
        "ballots": ballots,
    })
}

/// The running tally. The ledger maintains the sums, so the cost does not depend on the number of ballots.
pub(super) fn tally(election: &ElectionState, at: Timestamp) -> Value {
    let contest = |tally: &ContestTally| {
        json!({
            "ballots": tally.ballots,
            "weight": tally.weight,
            "blank": tally.blank,
            "undervotes": tally.undervotes,
            "votes": tally.options,
        })
    };
    let contests: Vec<Value> = election.tally().into_iter().flat_map(|tally| &tally.0).map(contest).collect();
    json!({"at": at.to_string(), "total_votes": election.voted(), "contests": contests})
}

pub(super) fn result(election: &ElectionState) -> Value {
    result_model(election).to_json().unwrap_or_default()
}

/// The election entered a phase.
pub(super) fn phase(election: &ElectionState, phase: Phase, position: Position, at: Timestamp) -> Value {
    let definition = election.definition();
    let mut change = json!({
        "election_id": election.id(),
        "position": cursor::format(position),
        "at": at.to_string(),
        "phase": phase,
    });
    // The election may be new to the subscriber, so describe it.
    if matches!(phase, Phase::Draft | Phase::Scheduled) {
        change["title"] = definition.title.clone().into();
        change["start_date"] = definition.opens_at.to_string().into();
        change["end_date"] = election.closes_at().to_string().into();
    }
    change
}

/// The ballots of an account that count.
pub(super) fn own_votes(state: &LedgerState, secret: &[u8; 32], account: &Account) -> Value {
    let votes: Vec<Value> = state
        .elections()
        .filter_map(|election| {
            let counted = election.voter(&account.pseudonym_in(secret, election.id())?)?.counted?;
            Some(own_vote(election, counted.position, counted.timestamp, counted.hash))
        })
        .collect();
    json!({"voted": votes})
}

/// One of the account's own ballots.
pub(super) fn own_vote(election: &ElectionState, position: Position, at: Timestamp, hash: BallotHash) -> Value {
    json!({
        "election_id": election.id(),
        "position": cursor::format(position),
        "at": at.to_string(),
        "ballot_hash": hash,
        "code": hash.code(),
    })
}

/// Keys were certified.
pub(super) fn certified(election: &ElectionState, position: Position, at: Timestamp, count: usize) -> Value {
    json!({"election_id": election.id(), "position": cursor::format(position), "at": at.to_string(), "count": count})
}

/// The position of a chain without blocks.
pub(super) const GENESIS_POSITION: Position = Position { height: voting_core::ids::Height(0), index: 0 };
