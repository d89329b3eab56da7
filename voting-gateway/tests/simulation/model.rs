//! The rules of one election or meeting, restated without the product's code.

use std::collections::BTreeSet;

use voting_core::election::Phase;

/// The voters on the roll. One more is never on it.
pub(super) const VOTERS: usize = 3;
pub(super) const QUORUM: usize = 2;

/// What a story is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// An election with open ballots, which closing publishes.
    Open,
    /// The same, but it is closed with `publish: false`.
    Unpublished,
    /// A secret election. So few vote that its result is held.
    Secret,
    /// A meeting, whose votes are by name.
    Meeting,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Mark {
    /// The number of a meeting's vote, or `None` in an election.
    pub(super) vote: Option<usize>,
    pub(super) voter: usize,
    pub(super) option: u16,
}

/// What a request asks for. Votes and voters are numbered from zero.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    Create,
    Enrol,
    /// Enrols one more voter, after the announcement.
    EnrolLate,
    Announce,
    Open,
    Cast(Mark),
    Close,
    PublishResult,
    Cancel,
    CheckIn(usize),
    CheckOut(usize),
    OpenVote,
    CloseVote(usize),
    RepeatVote(usize),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Validity {
    Valid,
    Invalid,
    /// Its goal has been reached. It may be accepted or refused, but changes nothing.
    Moot,
}

/// What the ledger holds.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Facts {
    /// The phase of each election or meeting. A story creates only one.
    pub(super) phases: Vec<Phase>,
    /// The number of voters with a key.
    pub(super) enrolled: usize,
    /// Who is at the meeting, while it is open.
    pub(super) present: BTreeSet<usize>,
    /// The phase of each vote, and how many were present when it was called.
    pub(super) votes: Vec<(Phase, usize)>,
    pub(super) ballots: BTreeSet<Mark>,
}

#[derive(Debug, Clone)]
pub(super) struct Model {
    pub(super) kind: Kind,
    pub(super) facts: Facts,
    /// Who may vote in each vote.
    entitled: Vec<BTreeSet<usize>>,
    repeated: BTreeSet<usize>,
}

impl Model {
    pub(super) fn new(kind: Kind) -> Self {
        Self { kind, facts: Facts::default(), entitled: Vec::new(), repeated: BTreeSet::new() }
    }

    pub(super) fn phase(&self) -> Option<Phase> {
        self.facts.phases.first().copied()
    }

    pub(super) fn validity(&self, step: Step) -> Validity {
        let Some(phase) = self.phase() else { return if step == Step::Create { Validity::Valid } else { Validity::Invalid } };
        let Facts { enrolled, present, votes, ballots, .. } = &self.facts;
        let has_reached = |goal: Phase| phase >= goal && phase != Phase::Cancelled;
        let is_ready = phase == Phase::Draft && *enrolled > 0;
        let is_idle = phase == Phase::Open && votes.iter().all(|(phase, _)| *phase != Phase::Open);
        let may_call = is_idle && present.len() >= QUORUM;
        let (is_moot, is_valid) = match step {
            Step::Create => (true, false),
            Step::Enrol => (*enrolled > 0, phase == Phase::Draft),
            Step::EnrolLate => (false, false),
            Step::Announce => (has_reached(Phase::Scheduled), is_ready),
            Step::Open => (has_reached(Phase::Open), phase == Phase::Scheduled || is_ready && self.kind == Kind::Meeting),
            Step::Cast(mark) => (ballots.contains(&mark), self.may_cast(mark)),
            Step::Close => (has_reached(Phase::Closed), is_idle),
            Step::PublishResult => (phase == Phase::Published, phase == Phase::Tallied),
            Step::Cancel => (phase == Phase::Cancelled, phase < Phase::Tallied),
            Step::CheckIn(voter) => (phase > Phase::Open || present.contains(&voter), phase == Phase::Open && voter < VOTERS),
            Step::CheckOut(voter) => (!present.contains(&voter), true),
            Step::OpenVote => (false, may_call),
            Step::CloseVote(vote) => (votes[vote].0 == Phase::Published, votes[vote].0 == Phase::Open),
            Step::RepeatVote(vote) => (self.repeated.contains(&vote), may_call),
        };
        match (is_moot, is_valid) {
            (true, _) => Validity::Moot,
            (_, true) => Validity::Valid,
            _ => Validity::Invalid,
        }
    }

    fn may_cast(&self, Mark { vote, voter, .. }: Mark) -> bool {
        let is_entitled = match vote {
            Some(vote) => self.facts.votes[vote].0 == Phase::Open && self.entitled[vote].contains(&voter),
            None => self.phase() == Some(Phase::Open) && voter < VOTERS,
        };
        is_entitled && !self.facts.ballots.iter().any(|cast| (cast.vote, cast.voter) == (vote, voter))
    }

    /// Returns the model after a step. Only a valid one changes it.
    pub(super) fn after(&self, step: Step) -> Self {
        let mut next = self.clone();
        if self.validity(step) == Validity::Valid {
            next.take(step);
        }
        next
    }

    fn take(&mut self, step: Step) {
        match step {
            Step::Create => self.enter(Phase::Draft),
            Step::Enrol | Step::EnrolLate => self.facts.enrolled = VOTERS,
            Step::Announce => self.enter(Phase::Scheduled),
            Step::Open => self.enter(Phase::Open),
            Step::Cast(mark) => drop(self.facts.ballots.insert(mark)),
            Step::Close => self.enter(match self.kind {
                Kind::Open | Kind::Meeting => Phase::Published,
                Kind::Secret if self.facts.ballots.is_empty() => Phase::Cancelled,
                Kind::Secret | Kind::Unpublished => Phase::Tallied,
            }),
            Step::PublishResult => self.enter(Phase::Published),
            Step::Cancel => {
                self.facts.votes.iter_mut().filter(|vote| vote.0 == Phase::Open).for_each(|vote| vote.0 = Phase::Cancelled);
                self.enter(Phase::Cancelled);
            }
            Step::CheckIn(voter) => drop(self.facts.present.insert(voter)),
            Step::CheckOut(voter) => drop(self.facts.present.remove(&voter)),
            Step::OpenVote => self.call_vote(),
            Step::CloseVote(vote) => self.facts.votes[vote].0 = Phase::Published,
            Step::RepeatVote(vote) => {
                self.repeated.insert(vote);
                self.call_vote();
            }
        }
    }

    fn enter(&mut self, phase: Phase) {
        self.facts.phases = vec![phase];
        self.facts.present.clear();
    }

    fn call_vote(&mut self) {
        self.facts.votes.push((Phase::Open, self.facts.present.len()));
        self.entitled.push(self.facts.present.clone());
    }
}
