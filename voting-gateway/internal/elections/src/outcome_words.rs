//! Words what stands on a question. The API carries these sentences, so no page, mail, minutes or command works them out again.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use voting_api::{
    DecidedBy, DecisionOutcome, OutcomeRound, OutcomeVerdict, OutcomeWait, OutcomeWinner, PlainVerdict, QuestionOutcome, RoundKind,
    RoundStatus,
};
use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_gateway_statements::counted::misleading_sides;
use voting_gateway_statements::declared::phrase;
use voting_wording::{Language, Verdict};

/// The summary of every question that has not been put. Most of an agenda has it, and a projector asks four times a second.
static NOT_PUT: LazyLock<BTreeMap<String, String>> =
    LazyLock::new(|| Language::all().map(|language| (language.tag().to_owned(), language.text(UNDECIDED))).collect());

const UNDECIDED: &str = "result-outcome-undecided";

/// What an outcome does not say about its own question.
#[derive(Clone, Copy, Default)]
pub(crate) struct Subject<'a> {
    pub(crate) is_amendment: bool,
    /// The votes of its rounds that have translations.
    pub(crate) translated: &'a [&'a ElectionState],
}

/// Adds the sentences to outcomes, in every language.
pub(crate) fn worded(mut outcomes: Vec<QuestionOutcome>, subject: Subject<'_>) -> Vec<QuestionOutcome> {
    for outcome in &mut outcomes {
        if outcome.rounds.is_empty() {
            outcome.summary = NOT_PUT.clone();
            continue;
        }
        let mut summary = BTreeMap::new();
        let mut of_rounds = vec![BTreeMap::new(); outcome.rounds.len()];
        for language in Language::all() {
            let words = Words { outcome: &*outcome, subject, language };
            summary.insert(language.tag().to_owned(), words.summary());
            for (at, of_round) in of_rounds.iter_mut().enumerate() {
                if let Some(sentence) = words.round(at) {
                    of_round.insert(language.tag().to_owned(), sentence);
                }
            }
        }
        outcome.summary = summary;
        for (round, summary) in outcome.rounds.iter_mut().zip(of_rounds) {
            round.summary = summary;
        }
        outcome.has_history |= has_history(outcome);
    }
    outcomes
}

fn has_history(outcome: &QuestionOutcome) -> bool {
    let steps = outcome.rounds.iter().filter(|round| round.status != RoundStatus::Cancelled);
    steps.count() > 1 || outcome.rounds.iter().any(|round| !round.summary.is_empty())
}

/// Whether a round is a vote by ballots that is part of the outcome.
fn is_standing_ballot(round: &OutcomeRound) -> bool {
    round.status == RoundStatus::Stands && round.is_ballot()
}

/// Returns how a round was decided, unless that was by ballots.
const fn manner(kind: RoundKind) -> Option<DecidedBy> {
    match kind {
        RoundKind::Hands => Some(DecidedBy::Hands),
        RoundKind::Unopposed => Some(DecidedBy::Unopposed),
        RoundKind::CastingVote => Some(DecidedBy::CastingVote),
        _ => None,
    }
}

struct Words<'a> {
    outcome: &'a QuestionOutcome,
    subject: Subject<'a>,
    language: Language,
}

impl Words<'_> {
    fn summary(&self) -> String {
        let mut sentences = self.verdict();
        if let Some(wait) = self.outcome.awaits {
            sentences.push(self.wait(wait));
        }
        if self.outcome.inconclusive == Some(true) {
            sentences.push(self.language.text("result-outcome-inconclusive"));
        }
        if let Some(sides) = &self.outcome.misleading_sides {
            sentences.push(misleading_sides(sides, self.language));
        }
        sentences.join(" ")
    }

    fn last_standing(&self) -> Option<&OutcomeRound> {
        self.outcome.rounds.iter().rfind(|round| round.status == RoundStatus::Stands)
    }

    /// Returns the last round of a poll, unless the chair has had the last word.
    fn counted_poll(&self) -> Option<&OutcomeRound> {
        self.last_standing().filter(|round| self.outcome.poll == Some(true) && round.is_ballot())
    }

    fn verdict(&self) -> Vec<String> {
        let outcome = self.outcome;
        let last_round = self.last_standing();
        let last = last_round.map(|round| round.kind);
        let id = match (outcome.verdict, last.and_then(manner)) {
            (OutcomeVerdict::Elected, _) => return self.elected(),
            (OutcomeVerdict::Answered, _) => return self.answered(last),
            (OutcomeVerdict::Carried, Some(by)) => return vec![self.declared(by, DecisionOutcome::Carried, &[])],
            (OutcomeVerdict::Rejected, Some(by)) => return vec![self.declared(by, DecisionOutcome::Rejected, &[])],
            (OutcomeVerdict::Carried, _) if self.subject.is_amendment => "result-amendment-carried",
            (OutcomeVerdict::Rejected, _) if self.subject.is_amendment => "result-amendment-rejected",
            (OutcomeVerdict::Carried, _) => "result-carried",
            (OutcomeVerdict::Rejected, _) => "result-rejected",
            // What it is waiting for says it all.
            _ if outcome.awaits.is_some() => return Vec::new(),
            _ if self.counted_poll().is_some_and(|round| round.counted == Some(PlainVerdict::Tied)) => "result-poll-tied",
            (OutcomeVerdict::Nobody, _) if outcome.kind.is_proposal() => "result-outcome-no-answer",
            (OutcomeVerdict::Nobody, _) => "result-nobody",
            _ => match last_round.and_then(|round| round.counted) {
                Some(PlainVerdict::NoQuorum) => "result-no-quorum",
                Some(PlainVerdict::NoVotes) => "result-no-votes",
                _ => UNDECIDED,
            },
        };
        let mut sentences = vec![self.language.text(id)];
        if last == Some(RoundKind::CastingVote) {
            sentences.push(self.language.text("result-outcome-casting-vote"));
        }
        sentences
    }

    /// Names the winners of all ballots together. Those who have their seats on the chair's word follow, marked as such.
    fn elected(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        let by_ballot = self.winners(OutcomeRound::is_ballot);
        if !by_ballot.is_empty() {
            let verdict = if by_ballot.iter().any(|(_, seats)| *seats > 1) {
                Verdict::Seats(by_ballot)
            } else {
                Verdict::Elected(names(by_ballot))
            };
            sentences.push(self.with_full_stop(&self.language.verdict(&verdict)));
        }
        for by in [DecidedBy::Unopposed, DecidedBy::Hands, DecidedBy::CastingVote] {
            let declared = names(self.winners(|round| manner(round.kind) == Some(by)));
            if !declared.is_empty() {
                sentences.push(self.declared(by, DecisionOutcome::Elected, &declared));
            }
        }
        if self.outcome.rounds.iter().any(|round| self.only_names_seats(round)) {
            sentences.push(self.language.text("result-outcome-casting-seats"));
        }
        sentences.extend(self.language.vacancies(0, self.outcome.open_seats));
        sentences
    }

    /// Whether a round is a casting vote that has elected nobody, but has given the ballot's winners their named seats.
    fn only_names_seats(&self, round: &OutcomeRound) -> bool {
        // One that has rejected a candidate leaves a seat open, or is followed by a run-off.
        round.kind == RoundKind::CastingVote
            && self.last_standing() == Some(round)
            && self.outcome.open_seats == 0
            && self.winners(|other| other == round).is_empty()
            && self.outcome.winners.iter().any(|winner| winner.seat.is_some())
    }

    fn answered(&self, last: Option<RoundKind>) -> Vec<String> {
        let answers = names(self.winners(|_| true));
        let verdict = if self.counted_poll().is_some() { Verdict::MostVotes(answers) } else { Verdict::Answered(answers) };
        let mut sentences = vec![self.with_full_stop(&self.language.verdict(&verdict))];
        if last == Some(RoundKind::CastingVote) {
            sentences.push(self.language.text("result-outcome-casting-vote"));
        }
        sentences
    }

    fn wait(&self, wait: OutcomeWait) -> String {
        let has_result = |round: &OutcomeRound| matches!(round.status, RoundStatus::Stands | RoundStatus::Superseded);
        self.language.text(match wait {
            OutcomeWait::CastingVote if self.subject.is_amendment => "result-amendment-tied",
            OutcomeWait::CastingVote => "result-outcome-awaits-casting-vote",
            OutcomeWait::Publication => "result-outcome-awaits-publication",
            _ if self.outcome.rounds.iter().any(has_result) => "result-outcome-awaits-round",
            _ => "result-outcome-awaits-vote",
        })
    }

    /// Returns what to say of a vote by ballots, if its own verdict would mislead.
    fn round(&self, at: usize) -> Option<String> {
        let (round, later) = self.outcome.rounds.get(at..)?.split_first()?;
        if round.is_ballot() && round.status == RoundStatus::Superseded {
            return Some(self.language.text("result-round-superseded"));
        }
        if !is_standing_ballot(round) {
            return None;
        }
        let won = names(self.winners(|other| other == round));
        let decides_it = |other: &OutcomeRound| {
            other.kind == RoundKind::CastingVote && other.status == RoundStatus::Stands && other.vote == round.vote
        };
        if later.iter().any(|other| decides_it(other) && self.only_names_seats(other)) {
            return Some(self.language.text("result-round-seats-tied"));
        }
        let is_awaiting = self.outcome.awaits == Some(OutcomeWait::CastingVote) && !later.iter().any(is_standing_ballot);
        if is_awaiting && won.is_empty() {
            return Some(self.wait(OutcomeWait::CastingVote));
        }
        if is_awaiting || later.iter().any(decides_it) {
            if won.is_empty() {
                return Some(self.language.text("result-round-tied"));
            }
            return Some(self.language.say("result-round-partly-tied", &[("names", &self.language.list(&won))]));
        }
        // The count says that nobody is elected, or that a proposal has failed, which a run-off may undo.
        let counts = |other: &OutcomeRound| matches!(other.status, RoundStatus::Stands | RoundStatus::Held | RoundStatus::Pending);
        if !later.iter().any(|other| other.is_ballot() && counts(other)) {
            return None;
        }
        match (self.outcome.kind.is_proposal(), won.is_empty()) {
            (true, true) => Some(self.language.text("result-round-undecided")),
            (true, false) => None,
            (false, true) => Some(self.language.text("result-round-run-off")),
            (false, false) => Some(self.language.say("result-round-partly-run-off", &[("names", &self.language.list(&won))])),
        }
    }

    /// Returns the name and the seats of those who have won in some of the rounds.
    fn winners(&self, is_wanted: impl Fn(&OutcomeRound) -> bool) -> Vec<(String, u16)> {
        let mut winners = Vec::new();
        for winner in &self.outcome.winners {
            let Some(round) = self.outcome.rounds.get(usize::from(winner.round)).filter(|round| is_wanted(round)) else { continue };
            let name = self.translation(winner, round).unwrap_or_else(|| winner.name.clone());
            match &winner.seat {
                Some(seat) => winners.push((format!("{name} ({seat})"), winner.seats)),
                None => winners.push((name, winner.seats)),
            }
        }
        winners
    }

    fn translation(&self, winner: &OutcomeWinner, round: &OutcomeRound) -> Option<String> {
        let id = round.vote.as_deref()?;
        let vote = self.subject.translated.iter().find(|vote| vote.id().to_string() == id)?;
        let texts = vote.charter().definition_in(self.language.tag());
        for (option, named) in (0..=u16::MAX).zip(&texts.contests.get(usize::from(round.contest))?.options) {
            let place = Wording::Option { question: round.contest, option };
            if vote.wording(&place) == Some(winner.name.as_str()) && vote.original_wording(&place) != Some(named.name.as_str()) {
                return Some(named.name.clone());
            }
        }
        None
    }

    fn declared(&self, by: DecidedBy, outcome: DecisionOutcome, names: &[String]) -> String {
        self.with_full_stop(&phrase(self.language, by, outcome, names))
    }

    fn with_full_stop(&self, phrase: &str) -> String {
        self.language.say("result-decision-plain", &[("outcome", phrase)])
    }
}

fn names(winners: Vec<(String, u16)>) -> Vec<String> {
    winners.into_iter().map(|(name, _)| name).collect()
}

#[cfg(test)]
mod tests {
    use voting_api::QuestionKind;
    use voting_api::RoundKind::{Ballot, CastingVote, Hands, Repeat, RunOff};
    use voting_api::RoundStatus::{Cancelled, Held, Pending, Stands, Superseded};

    use super::*;

    /// Each ballot has a vote of its own, and a decision is on the vote before it.
    fn outcome(kind: QuestionKind, verdict: OutcomeVerdict, rounds: &[(RoundKind, RoundStatus)]) -> QuestionOutcome {
        let mut outcome = QuestionOutcome::new(0, "Board".to_owned(), kind);
        outcome.verdict = verdict;
        let mut vote = 0;
        for (kind, status) in rounds {
            let mut round = OutcomeRound::default();
            round.kind = *kind;
            round.status = *status;
            vote += u8::from(round.is_ballot());
            round.vote = Some(vote.to_string());
            outcome.rounds.push(round);
        }
        outcome
    }

    fn winner(name: &str, round: u16) -> OutcomeWinner {
        let mut winner = OutcomeWinner::default();
        winner.name = name.to_owned();
        winner.seats = 1;
        winner.round = round;
        winner
    }

    /// Returns the summary, and then what is said of each round.
    fn said(outcome: QuestionOutcome) -> Vec<String> {
        let outcome = worded(vec![outcome], Subject::default()).remove(0);
        assert_eq!(outcome.summary.len(), Language::all().count());
        let rounds = outcome.rounds.iter().map(|round| round.summary_in("en").unwrap_or_default());
        [outcome.summary_in("en")].into_iter().chain(rounds).map(str::to_owned).collect()
    }

    #[test]
    fn a_poll_says_what_has_the_most_votes() {
        let poll = |verdict: OutcomeVerdict, rounds: &[(RoundKind, RoundStatus)]| {
            let mut poll = outcome(QuestionKind::Answers, verdict, rounds);
            poll.poll = Some(true);
            poll
        };
        let mut won = poll(OutcomeVerdict::Answered, &[(Ballot, Stands)]);
        won.winners = vec![winner("Pizza", 0)];
        assert_eq!(said(won)[0], "Most votes: Pizza.");

        let mut tied = poll(OutcomeVerdict::Nobody, &[(Ballot, Stands)]);
        tied.rounds[0].counted = Some(PlainVerdict::Tied);
        assert_eq!(said(tied)[0], "Nothing is decided, because the vote is tied.");

        let mut decided = poll(OutcomeVerdict::Answered, &[(Ballot, Stands), (CastingVote, Stands)]);
        decided.winners = vec![winner("Pizza", 1)];
        assert!(said(decided)[0].starts_with("Decision: Pizza."));
    }

    #[test]
    fn a_tie_is_never_called_a_rejection() {
        let mut awaiting = outcome(QuestionKind::Motion, OutcomeVerdict::Undecided, &[(Ballot, Stands)]);
        awaiting.awaits = Some(OutcomeWait::CastingVote);
        assert_eq!(said(awaiting), ["The vote is tied, so the chair has the casting vote."; 2]);

        let decided = outcome(QuestionKind::Motion, OutcomeVerdict::Carried, &[(Ballot, Stands), (CastingVote, Stands)]);
        assert_eq!(said(decided), ["Carried on the chair’s casting vote.", "The ballot was tied.", ""]);

        let repeated = outcome(QuestionKind::Motion, OutcomeVerdict::Carried, &[(Ballot, Superseded), (Repeat, Stands)]);
        assert_eq!(said(repeated), ["The motion is carried.", "This round no longer counts, because the vote was repeated.", ""]);
    }

    #[test]
    fn the_winners_of_all_rounds_are_named_with_the_seats_that_stay_open() {
        let rounds = [(Ballot, Stands), (RunOff, Stands), (CastingVote, Stands)];
        let mut board = outcome(QuestionKind::Candidates, OutcomeVerdict::Elected, &rounds);
        board.winners = vec![winner("Ada", 0), winner("Bob", 1), winner("Cyd", 2)];
        board.open_seats = 1;
        let summary = "Elected: Ada and Bob. Elected on the chair’s casting vote: Cyd. 1 seat is not filled.";
        let first = "This round elected Ada, and was followed by a run-off.";
        assert_eq!(said(board), [summary, first, "This round elected Bob, and left a tie for the chair to decide.", ""]);
    }

    #[test]
    fn seats_that_the_chair_gave_out_are_not_credited_to_the_ballot() {
        let mut board = outcome(QuestionKind::Candidates, OutcomeVerdict::Elected, &[(Ballot, Stands), (CastingVote, Stands)]);
        board.winners = vec![winner("Bob", 0), winner("Ada", 0)];
        board.winners[0].seat = Some("two years".to_owned());
        let summary = "Elected: Bob (two years) and Ada. The chair’s casting vote decided who gets which seat.";
        assert_eq!(said(board), [summary, "The ballot left a tie over who gets which seat.", ""]);
    }

    #[test]
    fn a_casting_vote_against_a_candidate_has_given_out_no_seat() {
        let mut board = outcome(QuestionKind::Candidates, OutcomeVerdict::Elected, &[(Ballot, Stands), (CastingVote, Stands)]);
        board.winners = vec![winner("Ada", 0)];
        board.winners[0].seat = Some("two years".to_owned());
        board.open_seats = 1;
        let round = "This round elected Ada (two years), and left a tie for the chair to decide.";
        assert_eq!(said(board), ["Elected: Ada (two years). 1 seat is not filled.", round, ""]);
    }

    #[test]
    fn a_casting_vote_that_elects_nobody_is_named() {
        let chair = outcome(QuestionKind::Candidates, OutcomeVerdict::Nobody, &[(Ballot, Stands), (CastingVote, Stands)]);
        assert_eq!(said(chair)[0], "Nobody is elected. This was decided by the chair’s casting vote.");
    }

    #[test]
    fn a_round_that_elected_nobody_points_to_its_run_off() {
        let mut chair = outcome(QuestionKind::Candidates, OutcomeVerdict::Elected, &[(Ballot, Stands), (RunOff, Stands)]);
        chair.winners = vec![winner("Bob", 1)];
        assert_eq!(said(chair), ["Elected: Bob.", "Nobody was elected in this round, so it went to a run-off.", ""]);
    }

    #[test]
    fn an_undecided_question_says_why_if_it_was_put() {
        let mut motion = outcome(QuestionKind::Motion, OutcomeVerdict::Undecided, &[(Ballot, Stands)]);
        motion.rounds[0].counted = Some(PlainVerdict::NoQuorum);
        assert_eq!(said(motion)[0], "Nothing is decided, because the quorum was not met.");
        assert_eq!(said(outcome(QuestionKind::Motion, OutcomeVerdict::Undecided, &[])), ["Nothing has been decided."]);
    }

    #[test]
    fn a_round_that_is_to_come_or_held_back_is_announced() {
        let mut question = outcome(QuestionKind::Answers, OutcomeVerdict::Nobody, &[(Ballot, Stands), (RunOff, Pending)]);
        question.awaits = Some(OutcomeWait::Vote);
        assert_eq!(said(question), ["The result of the next round is not in yet.", "This round did not decide the question.", ""]);

        let mut held = outcome(QuestionKind::Motion, OutcomeVerdict::Undecided, &[(Ballot, Held)]);
        held.awaits = Some(OutcomeWait::Publication);
        assert_eq!(said(held), ["The votes have been counted, but the result has not been published.", ""]);
    }

    #[test]
    fn a_doubt_about_the_count_stays_with_its_outcome() {
        let mut motion = outcome(QuestionKind::Motion, OutcomeVerdict::Carried, &[(Ballot, Stands)]);
        motion.inconclusive = Some(true);
        assert_eq!(said(motion)[0], "The motion is carried. Online ballots that were left sealed might have changed the outcome.");
    }

    #[test]
    fn what_was_cancelled_is_no_history() {
        let has_history = |rounds: &[(RoundKind, RoundStatus)]| {
            worded(vec![outcome(QuestionKind::Motion, OutcomeVerdict::Carried, rounds)], Subject::default())[0].has_history
        };
        assert!(!has_history(&[(Ballot, Cancelled), (Hands, Stands)]));
        assert!(!has_history(&[(Ballot, Stands), (CastingVote, Cancelled)]));
        assert!(has_history(&[(Ballot, Superseded), (Repeat, Stands)]));
    }
}
