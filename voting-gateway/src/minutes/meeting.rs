//! A meeting and its votes, as the minutes record them.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_api::NamedBallot;
use voting_core::election::{self, Phase, Secrecy};
use voting_core::ids::ElectionId;
use voting_core::state::{Call, ElectionState, LedgerState, VoteState};
use voting_minutes::{End, Headcount, HeldVote, Meeting, Quorum, Vote};

use super::{Reader, roll, secrecy};
use crate::ledger::visibility::is_visible;
use crate::meetings::{announced_at, is_held, vote_model};

/// How each member voted, for the votes in which the minutes name them.
pub(crate) type RollCalls = BTreeMap<ElectionId, Vec<NamedBallot>>;

impl Reader {
    pub(super) fn meeting(self, meeting: &ElectionState, votes: &[Arc<ElectionState>], mut names: RollCalls) -> Meeting {
        let votes = || votes.iter().filter(|vote| is_visible(vote, true));
        let called = in_order_of_call(votes());
        let mut recorded: Vec<Vote> = Vec::new();
        for (vote, call) in &called {
            let earlier = vote.terms().vote().and_then(|term| term.follows);
            let follows = called
                .iter()
                .position(|(other, _)| Some(other.id()) == earlier && other.is_repeated_by(vote.definition(), vote.terms()));
            // A repeat or a run-off is set up during the meeting, but its subject is as old as that of the first round.
            let is_from_floor = match follows.and_then(|at| recorded.get(at)) {
                Some(first) => first.is_from_floor,
                None => !vote.vote().is_some_and(VoteState::is_prepared),
            };
            let entitled = vote_model(vote).entitled.map(|entitled| Headcount { people: entitled.voters, votes: entitled.weight });
            recorded.push(Vote {
                title: self.title(vote),
                is_secret: vote.definition().secrecy != Secrecy::Open,
                is_from_floor,
                follows,
                called: self.time(call.timestamp),
                closed: self.entered(vote, Phase::Closed),
                present: headcount(call.present),
                represented: meeting.terms().proxies().map(|_| headcount(call.represented)),
                early: call.ahead.voters,
                entitled: entitled.unwrap_or_default(),
                quorum: Quorum { needed: headcount(call.quorum.needed), counted: headcount(call.quorum.counted) },
                end: self.end(vote, names.remove(&vote.id()).unwrap_or_default()),
            });
        }
        Meeting {
            opened: self.entered(meeting, Phase::Open),
            closed: self.entered(meeting, Phase::Closed),
            is_cancelled: meeting.phase() == Phase::Cancelled,
            members: roll(meeting),
            secrecy: secrecy(meeting),
            incidents: self.incidents(meeting),
            votes: recorded,
            not_called: votes()
                .filter(|vote| !vote.is_called() && vote.phase() == Phase::Cancelled)
                .map(|vote| self.title(vote))
                .collect(),
        }
    }

    /// Returns the votes whose figures are held, with their outcomes if the chair has announced them.
    pub(super) fn held(self, state: &LedgerState, votes: &[Arc<ElectionState>]) -> Vec<HeldVote> {
        let held = in_order_of_call(votes.iter()).into_iter().enumerate().filter(|(_, (vote, _))| is_held(vote));
        held.map(|(at, (vote, _))| match announced_at(state, vote.id()).and_then(|_| self.count(vote)) {
            Some(count) => HeldVote::new(at).announced(count.questions),
            None => HeldVote::new(at),
        })
        .collect()
    }

    /// Only a published result is recorded, since everybody who sees the meeting may read its minutes.
    fn end(self, vote: &ElectionState, names: Vec<NamedBallot>) -> End {
        let named = |NamedBallot { label, name, by_proxy, choices, .. }| voting_minutes::NamedBallot {
            name,
            label,
            is_by_proxy: by_proxy,
            choices,
        };
        match (vote.phase(), self.count(vote)) {
            (Phase::Published, Some(count)) => End::Counted { count, names: names.into_iter().map(named).collect() },
            (Phase::Cancelled, _) => End::Cancelled(vote.cancel_reason().unwrap_or_default().to_owned()),
            _ => End::Unfinished,
        }
    }

    fn title(self, vote: &ElectionState) -> String {
        vote.charter().definition_in(self.language.tag()).title
    }
}

/// The chair may call the votes in another order than the agenda's.
fn in_order_of_call<'a>(votes: impl Iterator<Item = &'a Arc<ElectionState>>) -> Vec<(&'a Arc<ElectionState>, &'a Call)> {
    let mut called: Vec<_> = votes.filter_map(|vote| Some((vote, vote.vote()?.call()?))).collect();
    called.sort_by_key(|(_, call)| call.position);
    called
}

const fn headcount(members: election::Headcount) -> Headcount {
    Headcount { people: members.voters, votes: members.weight }
}
