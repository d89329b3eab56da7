//! Which mail a member is due, given their deeds and what they have been told.

use serde::{Deserialize, Serialize};
use voting_core::election::Phase;
use voting_core::ids::Digest;
use voting_core::state::ElectionState;

use super::deeds::{Deed, Done};
use crate::guard::Replayed;

/// The mails to one member while voting goes on. What follows waits for the close, so using them up hides nothing.
const MAX_NEWS: u32 = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    Running,
    /// A meeting has been left open after a vote, and its summaries have stopped waiting for its end this many times.
    LeftOpen {
        times: u32,
    },
    /// No ballot or paper mark can be added.
    Closed {
        is_meeting: bool,
    },
    /// No result stands.
    Cancelled,
}

impl Stage {
    /// Returns the stage by the ledger, which knows nothing of [`Self::LeftOpen`].
    pub(super) fn of(replayed: &Replayed) -> Self {
        let takes_marks =
            |one: &ElectionState| one.phase() == Phase::Closed && one.paper().is_some_and(|paper| !paper.is_settled());
        match replayed.election.phase() {
            // Cancelling a meeting does not undo its votes.
            Phase::Cancelled if closed_votes(replayed) > 0 => Self::Closed { is_meeting: true },
            Phase::Cancelled => Self::Cancelled,
            phase if phase < Phase::Closed || replayed.all().any(|one| takes_marks(one)) => Self::Running,
            _ => Self::Closed { is_meeting: replayed.election.is_meeting() },
        }
    }

    /// Whether a member gets a notice at this stage even if they were told of all their deeds.
    pub(super) fn needs_final_notice(self, done: &Done) -> bool {
        matches!(self, Self::Closed { is_meeting } if is_meeting || !done.has_ballot())
    }

    pub(super) const fn has_ended(self) -> bool {
        matches!(self, Self::Closed { .. } | Self::Cancelled)
    }
}

/// Counts the votes of a meeting that have been closed.
pub(super) fn closed_votes(replayed: &Replayed) -> usize {
    replayed.votes.iter().filter(|vote| vote.closed_height().is_some()).count()
}

/// A mail to a member. Each states all that is recorded in their name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Due {
    News {
        latest: Deed,
        is_last: bool,
    },
    /// At the end of a meeting.
    Summary,
    NoBallot,
    /// The same two, for a meeting that is left open.
    SummarySoFar,
    NoBallotSoFar,
}

/// What the last mail to a member has said.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Told {
    news: Option<Digest>,
    deeds: Option<Digest>,
    was_closed: bool,
    mails: u32,
    /// The last [`Stage::LeftOpen`] that was told.
    #[serde(default)]
    left_open: u32,
}

impl Told {
    pub(super) fn due(&self, done: &Done, stage: Stage) -> Option<Due> {
        let is_untold = done.digest != self.deeds;
        match stage {
            Stage::LeftOpen { times } if times > self.left_open => {
                Some(if done.has_ballot() { Due::SummarySoFar } else { Due::NoBallotSoFar })
            }
            Stage::Running | Stage::LeftOpen { .. } => {
                let (latest, _) = done.news.filter(|(_, news)| Some(*news) != self.news && self.mails < MAX_NEWS)?;
                Some(Due::News { latest, is_last: self.mails + 1 == MAX_NEWS })
            }
            Stage::Closed { .. } if !done.has_ballot() => (is_untold || !self.was_closed).then_some(Due::NoBallot),
            Stage::Closed { is_meeting: true } => (is_untold || !self.was_closed).then_some(Due::Summary),
            Stage::Closed { .. } => done.news.filter(|_| is_untold).map(|(latest, _)| Due::News { latest, is_last: false }),
            Stage::Cancelled if !is_untold || done.digest.is_none() => None,
            Stage::Cancelled => Some(match done.news {
                Some((latest, news)) if Some(news) == done.digest => Due::News { latest, is_last: false },
                _ => Due::Summary,
            }),
        }
    }

    /// Returns what has been told after one more mail.
    pub(super) fn after(self, done: &Done, stage: Stage) -> Self {
        let news = done.news.map(|(_, news)| news);
        let left_open = if let Stage::LeftOpen { times } = stage { times } else { self.left_open };
        Self { news, deeds: done.digest, was_closed: stage.has_ended(), mails: self.mails + 1, left_open }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLOSED: Stage = Stage::Closed { is_meeting: false };
    const BALLOT: Option<Due> = Some(Due::News { latest: Deed::Ballot, is_last: false });

    fn done(deeds: &[(Deed, u8)]) -> Done {
        let mut done = Done::default();
        deeds.iter().for_each(|(deed, entry)| done.add(*deed, &[*entry], true));
        done
    }

    /// Returns the mail that is due, and checks that it is not due twice.
    fn tell(told: &mut Told, done: &Done, stage: Stage) -> Option<Due> {
        let due = told.due(done, stage)?;
        *told = told.after(done, stage);
        assert_eq!(told.due(done, stage), None);
        Some(due)
    }

    #[test]
    fn each_ballot_is_told_and_the_close_is_no_news_to_a_voter() {
        let (mut told, twice) = (Told::default(), done(&[(Deed::Ballot, 1), (Deed::Ballot, 2)]));
        assert_eq!(tell(&mut told, &done(&[]), Stage::Running), None);
        assert_eq!(tell(&mut told, &done(&[(Deed::Ballot, 1)]), Stage::Running), BALLOT);
        assert_eq!(tell(&mut told, &twice, Stage::Running), BALLOT);
        assert_eq!(tell(&mut told, &twice, CLOSED), None);
    }

    #[test]
    fn whoever_has_no_ballot_is_told_at_the_close_but_not_after_a_cancellation() {
        for deeds in [done(&[]), done(&[(Deed::KeyChange, 1)]), done(&[(Deed::PaperMark, 1), (Deed::PaperUnmark, 2)])] {
            let mut told = Told::default();
            tell(&mut told, &deeds, Stage::Running);
            assert_eq!(tell(&mut told, &deeds, Stage::Cancelled), None);
            assert_eq!(tell(&mut told, &deeds, CLOSED), Some(Due::NoBallot));
        }
    }

    #[test]
    fn a_ballot_in_place_of_a_lost_one_is_told_and_so_is_none() {
        let mut told = Told::default();
        tell(&mut told, &done(&[(Deed::Ballot, 1)]), Stage::Running);
        assert_eq!(tell(&mut told, &done(&[(Deed::Ballot, 2)]), Stage::Running), BALLOT);
        assert_eq!(tell(&mut told, &done(&[]), CLOSED), Some(Due::NoBallot));
    }

    #[test]
    fn a_cancellation_hides_no_ballot() {
        let mut in_meeting = Done::default();
        in_meeting.add(Deed::Ballot, &[1], false);
        assert_eq!(tell(&mut Told::default(), &done(&[(Deed::Ballot, 1)]), Stage::Cancelled), BALLOT);
        assert_eq!(tell(&mut Told::default(), &in_meeting, Stage::Cancelled), Some(Due::Summary));
    }

    #[test]
    fn a_flood_is_cut_off_and_hides_nothing() {
        let (mut told, mut deeds, mut mails) = (Told::default(), Done::default(), Vec::new());
        for entry in 0..30 {
            deeds.add(Deed::KeyChange, &[entry], true);
            mails.extend(tell(&mut told, &deeds, Stage::Running));
        }
        assert_eq!((mails.len(), mails.pop()), (10, Some(Due::News { latest: Deed::KeyChange, is_last: true })));
        deeds.add(Deed::Ballot, &[0], true);
        assert_eq!(tell(&mut told, &deeds, CLOSED), BALLOT);
    }

    #[test]
    fn a_meeting_has_an_early_proxy_told_at_once_and_the_rest_at_its_end() {
        let (mut told, mut deeds) = (Told::default(), done(&[(Deed::Proxy, 1)]));
        assert_eq!(tell(&mut told, &deeds, Stage::Running), Some(Due::News { latest: Deed::Proxy, is_last: false }));
        deeds.add(Deed::ProxyBallot, &[2], false);
        assert_eq!(tell(&mut told, &deeds, Stage::Running), None);
        assert_eq!(tell(&mut told, &deeds, Stage::Closed { is_meeting: true }), Some(Due::Summary));
    }
}
