//! Which payload a snapshot or an event has.

use serde::Deserialize;
use serde_json::Value;

use super::channel::{Aspect, Channel};
use super::payloads::{
    LiveBallots, LiveBoard, LiveCertified, LiveElections, LiveOwnVote, LiveOwnVotes, LivePhase, LiveProgress, LiveStatus,
    LiveTally, LiveTurnout,
};
use crate::models::{BlockModel, ElectionResult, NetworkStatus};

/// The state of a channel.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Union))]
#[non_exhaustive]
pub enum LiveSnapshot {
    /// The state of `elections`.
    Elections(LiveElections),
    /// The state of `election:ID:status`.
    Status(LiveStatus),
    /// The state of `election:ID:turnout`.
    Turnout(LiveTurnout),
    /// The state of `election:ID:results`.
    Results(Box<ElectionResult>),
    /// The state of `election:ID:board`.
    Board(LiveBoard),
    /// The state of `me`.
    Me(LiveOwnVotes),
    /// The state of `ballot:HASH`.
    Ballot(LiveProgress),
    /// The state of `network`.
    Network(Box<NetworkStatus>),
}

impl LiveSnapshot {
    pub(super) fn read(channel: Channel, data: &Value) -> serde_json::Result<Self> {
        Ok(match channel {
            Channel::Elections => Self::Elections(Deserialize::deserialize(data)?),
            Channel::Election(_, Aspect::Status) => Self::Status(Deserialize::deserialize(data)?),
            Channel::Election(_, Aspect::Turnout) => Self::Turnout(Deserialize::deserialize(data)?),
            Channel::Election(_, Aspect::Results) => Self::Results(Deserialize::deserialize(data)?),
            Channel::Election(_, Aspect::Board) => Self::Board(Deserialize::deserialize(data)?),
            Channel::Me => Self::Me(Deserialize::deserialize(data)?),
            Channel::Ballot(_) => Self::Ballot(Deserialize::deserialize(data)?),
            Channel::Network => Self::Network(Deserialize::deserialize(data)?),
        })
    }
}

/// A change in a channel.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Union))]
#[non_exhaustive]
pub enum LiveEvent {
    /// An election entered a phase.
    Phase(LivePhase),
    /// Voters' keys were certified.
    Certified(LiveCertified),
    /// An election's status changed within its phase, or its wording was corrected.
    Status(LiveStatus),
    /// More voters have voted.
    Turnout(LiveTurnout),
    /// The running sums changed.
    Tally(LiveTally),
    /// The result was certified or published.
    Result(Box<ElectionResult>),
    /// Ballots were recorded.
    Ballots(LiveBallots),
    /// One of the subscriber's ballots was recorded.
    Voted(LiveOwnVote),
    /// A ballot has come further.
    Progress(LiveProgress),
    /// The network's status, once a second.
    Network(Box<NetworkStatus>),
    /// A block became final.
    Block(BlockModel),
}

impl LiveEvent {
    pub(super) fn read(kind: &str, data: &Value) -> serde_json::Result<Option<Self>> {
        Ok(Some(match kind {
            "phase" => Self::Phase(Deserialize::deserialize(data)?),
            "certified" => Self::Certified(Deserialize::deserialize(data)?),
            "status" | "corrected" => Self::Status(Deserialize::deserialize(data)?),
            "turnout" => Self::Turnout(Deserialize::deserialize(data)?),
            "tally" => Self::Tally(Deserialize::deserialize(data)?),
            "result" => Self::Result(Deserialize::deserialize(data)?),
            "ballots" => Self::Ballots(Deserialize::deserialize(data)?),
            "voted" => Self::Voted(Deserialize::deserialize(data)?),
            "progress" => Self::Progress(Deserialize::deserialize(data)?),
            "network" => Self::Network(Deserialize::deserialize(data)?),
            "block" => Self::Block(Deserialize::deserialize(data)?),
            _ => return Ok(None),
        }))
    }
}
