//! Folds the history of a question into what stands now.

use voting_api::full::Fields;
use voting_api::{
    AnnouncedOutcome, OpenTie, OutcomeRound, OutcomeVerdict, OutcomeWait, OutcomeWinner, QuestionKind, QuestionOutcome, RoundStatus,
};
use voting_core::count::bylaws::Bylaws;
use voting_core::election::Phase;
use voting_core::entry::{Ruling, Wording};
use voting_core::state::ElectionState;

use super::candidate::Candidate;
use super::casting_vote::{place_of, seats_after};
use super::counted::{Counted, Seat};
use super::history::{Ballot, History, Step, is_public};
use super::unvoted::called_seats;

/// What stands on a question.
pub struct Settled {
    pub outcome: QuestionOutcome,
    /// The winners who are people.
    pub(crate) holders: Vec<Candidate>,
    /// Those who stand in a round whose result is not public yet.
    pub(crate) hopefuls: Vec<Candidate>,
}

/// A fold in progress.
struct Fold<'h, 'a> {
    history: &'h History<'a>,
    steps: Vec<Step>,
    settled: Settled,
}

impl Settled {
    pub(crate) fn of(history: &History<'_>) -> Self {
        let counting = history.counting();
        let settled = Self { outcome: unanswered(history), holders: Vec::new(), hopefuls: Vec::new() };
        let mut fold = Fold { history, steps: history.steps(), settled };
        fold.settled.outcome.rounds = fold.steps.iter().map(|step| round(history, *step, &counting)).collect();
        fold.add_decision();
        for at in counting {
            fold.add_ballot(at);
        }
        let outcome = &mut fold.settled.outcome;
        outcome.open_seats = outcome.seats.saturating_sub(outcome.winners.iter().map(|winner| winner.seats).sum());
        if outcome.verdict == OutcomeVerdict::Carried || outcome.verdict == OutcomeVerdict::Rejected {
            outcome.open_seats = 0;
        }
        // No count knows of the seats that were given up for want of nominees.
        outcome.has_history = !outcome.winners.is_empty() && seats_on_ballot(history).is_some_and(|seats| seats < outcome.seats);
        fold.settled
    }

    /// Returns the outcome, given the ties that the chair may still decide.
    pub(crate) fn awaiting(self, ties: &[OpenTie]) -> QuestionOutcome {
        let mut outcome = self.outcome;
        let is_tied = |round: &OutcomeRound| {
            let is_it = |tie: &OpenTie| round.vote.as_ref() == Some(&tie.vote) && round.contest == tie.contest;
            round.status == RoundStatus::Stands && ties.iter().any(is_it)
        };
        if outcome.rounds.iter().any(is_tied) {
            outcome.awaits = Some(OutcomeWait::CastingVote);
            if outcome.winners.is_empty() {
                outcome.verdict = OutcomeVerdict::Undecided;
            }
        }
        outcome
    }
}

impl Fold<'_, '_> {
    /// Adds the decision that stands in place of a ballot, if there is one.
    fn add_decision(&mut self) {
        let history = self.history;
        let Some((at, ruled)) = history.ruling(None) else { return };
        let Ruling::Elected(names) = &ruled.decision.ruling else { return self.rule(&ruled.decision.ruling) };
        let step = Step::Decision(at);
        let Some((vote, question)) = history.question else {
            for name in names {
                self.add_winner(name, None, 1, None, step);
            }
            self.settled.outcome.kind = QuestionKind::Candidates;
            self.settled.outcome.seats = u16::try_from(names.len()).unwrap_or(u16::MAX);
            return self.rule(&ruled.decision.ruling);
        };
        let mut names_of_seats = seat_names(vote.terms().bylaws(question.into())).into_iter();
        let people = Candidate::placed_in(vote, question);
        for name in names {
            let seat = names_of_seats.next();
            match place_of(vote, question, name) {
                Some(place) => self.add_seat(vote, &people, Seat { place, seats: 1, name: seat }, step),
                None => self.add_winner(name, None, 1, seat, step),
            }
        }
        self.rule(&ruled.decision.ruling);
    }

    fn add_ballot(&mut self, at: usize) {
        let history = self.history;
        let Ballot { vote, contest, .. } = history.ballots[at];
        let counted = if is_public(history.state, vote) { Counted::of(vote, contest) } else { None };
        let Some(counted) = counted else {
            let is_held = vote.phase() == Phase::Tallied;
            self.settled.outcome.awaits = Some(if is_held { OutcomeWait::Publication } else { OutcomeWait::Vote });
            self.settled.hopefuls = Candidate::all_in(vote, contest);
            return self.conclude(OutcomeVerdict::Undecided);
        };
        self.settled.outcome.inconclusive = self.settled.outcome.inconclusive.or(counted.inconclusive);
        self.settled.outcome.misleading_sides.clone_from(&counted.misleading_sides);
        self.settled.outcome.poll = counted.poll;
        let casting_vote = history.ruling(Some(at));
        let mut seats = counted.seats.clone();
        if let Some((_, ruled)) = casting_vote
            && matches!(ruled.decision.ruling, Ruling::Elected(_))
        {
            seats = seats_after(vote, ruled.decision);
        } else if counted.announced == AnnouncedOutcome::Answered && !self.settled.outcome.winners.is_empty() {
            // An answer that wins a run-off only leaves its seats open.
            seats.clear();
        }
        if vote.phase() != Phase::Published {
            // The order of finishing is held with the figures, and the names of the seats would show it.
            seats.sort_by_key(Seat::position);
            for seat in &mut seats {
                seat.name = None;
            }
        }
        let people = Candidate::placed_in(vote, contest);
        for seat in seats {
            let is_by_ballots = counted.seats.iter().any(|won| won.place == seat.place);
            let step = match casting_vote {
                Some((decision, _)) if !is_by_ballots => Step::Decision(decision),
                _ => Step::Ballot(at),
            };
            self.add_seat(vote, &people, seat, step);
        }
        match casting_vote {
            Some((_, ruled)) => self.rule(&ruled.decision.ruling),
            None => self.conclude(self.verdict_of(counted.announced)),
        }
    }

    fn verdict_of(&self, announced: AnnouncedOutcome) -> OutcomeVerdict {
        match announced {
            AnnouncedOutcome::Carried => OutcomeVerdict::Carried,
            AnnouncedOutcome::Rejected if self.settled.outcome.kind == QuestionKind::Motion => OutcomeVerdict::Rejected,
            AnnouncedOutcome::Rejected | AnnouncedOutcome::Nobody => OutcomeVerdict::Nobody,
            AnnouncedOutcome::Elected => OutcomeVerdict::Elected,
            AnnouncedOutcome::Answered => OutcomeVerdict::Answered,
            _ => OutcomeVerdict::Undecided,
        }
    }

    /// Concludes with the chair's word.
    fn rule(&mut self, ruling: &Ruling) {
        let is_proposal = self.settled.outcome.kind.is_proposal();
        self.conclude(match ruling {
            Ruling::Carried => OutcomeVerdict::Carried,
            Ruling::Elected(_) if is_proposal => OutcomeVerdict::Answered,
            Ruling::Elected(_) => OutcomeVerdict::Elected,
            _ if is_proposal => OutcomeVerdict::Rejected,
            _ => OutcomeVerdict::Nobody,
        });
    }

    /// Takes a round's verdict, unless an earlier round has elected somebody.
    fn conclude(&mut self, verdict: OutcomeVerdict) {
        let outcome = &mut self.settled.outcome;
        if outcome.verdict != OutcomeVerdict::Elected {
            outcome.verdict = verdict;
        }
    }

    /// `people` are those who stand in the vote's contest.
    fn add_seat(&mut self, vote: &ElectionState, people: &[(Wording, Candidate)], seat: Seat, step: Step) {
        let person = people.iter().find(|(place, _)| *place == seat.place);
        self.settled.holders.extend(person.map(|(_, candidate)| candidate.clone()));
        let option = if let Wording::Option { option, .. } = seat.place { Some(option) } else { None };
        self.add_winner(vote.wording(&seat.place).unwrap_or_default(), option, seat.seats, seat.name, step);
    }

    fn add_winner(&mut self, name: &str, option: Option<u16>, seats: u16, seat: Option<String>, step: Step) {
        let winner = Fields::<OutcomeWinner> {
            name: name.to_owned(),
            option,
            seats,
            seat,
            round: (0..=u16::MAX).zip(&self.steps).find(|(_, other)| **other == step).map_or(0, |(round, _)| round),
        };
        self.settled.outcome.winners.push(winner.build());
    }
}

/// Returns the name of each seat, in the order in which a decision without ballots gives them out.
pub fn seat_names(bylaws: &Bylaws) -> Vec<String> {
    bylaws.named_seats.iter().flat_map(|named| std::iter::repeat_n(named.name.clone(), named.seats.into())).collect()
}

fn seats_on_ballot(history: &History<'_>) -> Option<u16> {
    let (vote, contest) = history.question?;
    Some(vote.rules().contests.get(usize::from(contest))?.seats)
}

/// Returns the outcome of the question before any round.
fn unanswered(history: &History<'_>) -> QuestionOutcome {
    let mut outcome = QuestionOutcome::new(0, history.title.to_owned(), QuestionKind::Motion);
    if let Some((vote, contest)) = history.question
        && let Some(rules) = vote.rules().contests.get(usize::from(contest))
    {
        outcome.contest = contest;
        let bylaws = vote.terms().bylaws(contest.into());
        outcome.kind = QuestionKind::of(rules, &rules.roles(bylaws), bylaws);
        if outcome.kind != QuestionKind::Motion {
            outcome.seats = rules.seats.max(called_seats(vote, contest).unwrap_or_default());
        }
    }
    outcome
}

fn round(history: &History<'_>, step: Step, counting: &[usize]) -> OutcomeRound {
    let mut round = Fields::<OutcomeRound> {
        status: history.status(step, counting),
        kind: Default::default(),
        vote: None,
        contest: 0,
        counted: None,
        decision: None,
        summary: Default::default(),
    }
    .build();
    match step {
        Step::Ballot(at) => {
            let ballot = &history.ballots[at];
            round.kind = ballot.kind();
            round.vote = Some(ballot.vote.id().to_string());
            round.contest = ballot.contest;
            if ballot.vote.phase() == Phase::Published {
                round.counted = Counted::of(ballot.vote, ballot.contest).map(|counted| counted.verdict);
            }
        }
        Step::Decision(at) => {
            let ruled = &history.decisions[at];
            round.kind = ruled.kind();
            round.vote = ruled.on.map(|tied| history.ballots[tied].vote.id().to_string());
            round.contest = ruled.decision.contest;
            round.decision = Some(ruled.minuted.number);
        }
    }
    round
}
