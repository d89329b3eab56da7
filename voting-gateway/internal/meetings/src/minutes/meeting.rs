//! A meeting and its votes, as the minutes record them.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_api::{NamedAnswer, ServerReason};
use voting_core::election::{Phase, Secrecy};
use voting_core::ids::ElectionId;
use voting_core::state::{Call, ElectionState, LedgerState};
use voting_gateway_elections::agenda;
use voting_gateway_elections::elections::disclosure::is_held;
use voting_gateway_ledger::ledger::visibility::is_visible;
use voting_gateway_mail::template::with_corrected_titles;
use voting_minutes::{End, Headcount, HeldVote, Meeting, NamedBallot, Vote};

use super::{Reader, headcount, quorum, roll, secrecy};
use crate::meetings::{NamedVote, announced_at, vote_model};

/// How each member voted, for the votes in which the minutes name them.
pub(crate) type RollCalls = BTreeMap<ElectionId, Vec<NamedVote>>;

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
                None => agenda::is_from_floor(vote),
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
                quorum: quorum(call.quorum),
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
    fn end(self, vote: &ElectionState, names: Vec<NamedVote>) -> End {
        match (vote.phase(), self.count(vote)) {
            (Phase::Published, Some(count)) => End::Counted { count, names: self.named(names) },
            (Phase::Cancelled, _) => End::Cancelled(self.reason(vote.cancel_reason().unwrap_or_default())),
            _ => End::Unfinished,
        }
    }

    fn named(self, names: Vec<NamedVote>) -> Vec<NamedBallot> {
        let answer = self.answers();
        let named = |NamedVote { label, name, vote }| NamedBallot {
            name,
            label,
            is_by_proxy: vote.is_by_proxy,
            choices: vote.answers.into_iter().map(&answer).collect(),
        };
        names.into_iter().map(named).collect()
    }

    /// Returns the wording of answers. It looks its phrases up once, because a roll call can have thousands of rows.
    fn answers(self) -> impl Fn(NamedAnswer) -> String {
        let [not_entitled, on_paper] = ["minutes-names-not-entitled", "minutes-names-on-paper"].map(|id| self.words().text(id));
        move |answer| match answer {
            NamedAnswer::Chose(text) => text,
            NamedAnswer::NotEntitled => not_entitled.clone(),
            NamedAnswer::OnPaper => on_paper.clone(),
            _ => String::new(),
        }
    }

    /// Translates the server's own reasons. A person's words stay as they are.
    fn reason(self, reason: &str) -> String {
        let id = match ServerReason::of(reason) {
            Some(ServerReason::NobodyVoted) => "result-reason-nobody-voted",
            Some(ServerReason::TooFewBallots) => "result-reason-too-few-ballots",
            Some(ServerReason::NotCalled) => "result-reason-not-called",
            Some(ServerReason::MeetingCancelled) => "result-reason-meeting-cancelled",
            Some(ServerReason::CalledAgain) => "result-reason-called-again",
            Some(ServerReason::Amended) => "result-reason-amended",
            Some(ServerReason::DecidedWithoutBallot) => "result-reason-decided-without-ballot",
            Some(ServerReason::ErasedLater) => "result-reason-erased-later",
            _ => return reason.to_owned(),
        };
        self.words().text(id)
    }

    pub(super) fn title(self, vote: &ElectionState) -> String {
        with_corrected_titles(vote, self.language.tag()).title
    }
}

/// The chair may call the votes in another order than the agenda's.
pub(super) fn in_order_of_call<'a>(votes: impl Iterator<Item = &'a Arc<ElectionState>>) -> Vec<(&'a Arc<ElectionState>, &'a Call)> {
    let mut called: Vec<_> = votes.filter_map(|vote| Some((vote, vote.vote()?.call()?))).collect();
    called.sort_by_key(|(_, call)| call.position);
    called
}

#[cfg(test)]
mod tests {
    use voting_minutes::Language;

    use super::*;

    fn reader(tag: &str) -> Reader {
        Reader { language: Language::find(tag).unwrap(), zone: chrono_tz::UTC }
    }

    #[test]
    fn the_servers_reasons_are_translated_and_the_chairs_are_not() {
        assert_eq!(reader("en").reason("Nobody voted."), "Nobody voted.");
        assert_eq!(reader("de").reason("Nobody voted."), "Niemand hat abgestimmt.");
        assert_eq!(reader("de").reason("Wrong wording"), "Wrong wording");
    }

    #[test]
    fn only_an_abstention_is_recorded_as_one() {
        let answers = [NamedAnswer::NotEntitled, NamedAnswer::OnPaper, NamedAnswer::Abstained];
        assert_eq!(answers.map(reader("en").answers()), ["Not entitled to vote", "Voted on paper", ""]);
    }
}
