//! Decides whether a counted contest needs a run-off, and who stands in it.
//!
//! The count supplies the order, and says whom the limits would seat. Candidates whom it does not tell apart stay or go together.

use voting_api::motions::is_proposal;
use voting_api::{RunOffBar, RunOffKeep, takes_all};
use voting_core::count::bylaws::{BallotKind, Bylaws};
use voting_core::count::internal::Seating;
use voting_core::count::{Outcome, Role, TieBreak};
use voting_core::election::{BallotForm, Contest, CountMethodId, Presentation, Question};
use voting_core::tally::{ContestReport, Decision};

use crate::elections::outcome::Offices;

/// What has happened since a contest was counted.
#[derive(Default)]
pub struct Since {
    /// The options that have a seat after the chair's casting vote, if there was one.
    pub seated: Vec<u16>,
    /// The options that were withdrawn in another round.
    pub withdrawn: Vec<u16>,
    /// Their holders do not stand again.
    pub offices: Offices,
}

/// The seats that a contest has left unfilled, and those who could fill them.
#[derive(Debug)]
pub struct Offer {
    /// At least 1. It exceeds the number of candidates only if the rules keep seats for a minimum.
    pub seats: u16,
    /// The seats that nobody has, however few could fill them.
    pub(super) unfilled: u16,
    /// Those who have a seat under the contest's own rules. They count towards its limits.
    pub(super) sitting: Vec<u16>,
    /// Those who are neither elected, withdrawn nor barred, in the count's order. Equals are together.
    ranks: Vec<Vec<u16>>,
    /// Those whom the limits would seat in that order. No run-off leaves them out.
    needed: Vec<u16>,
    /// Options such as *Re-open nominations* and *None of the above*. They are no candidates, and stay on every ballot.
    answers: Vec<u16>,
    /// Those whom the rules keep from standing again.
    pub barred: Vec<(u16, RunOffBar)>,
}

impl Offer {
    /// Whether a contest without rules of its own can leave seats to a run-off: it needs a majority, or a tie has failed.
    pub(super) fn is_due(rules: &Contest, outcome: &Outcome) -> bool {
        rules.thresholds.required().is_some() || outcome.ties.iter().any(|tie| tie.by == TieBreak::Fails)
    }

    /// Returns the offer for a contest's unfilled seats, whatever has left them so. `order` is asked only if there are any.
    pub(super) fn for_unfilled(
        rules: &Contest,
        report: &ContestReport,
        since: &Since,
        order: impl FnOnce() -> Option<Vec<Vec<u16>>>,
    ) -> Option<Self> {
        let has_votes_that_count = !matches!(report.decision(), Decision::NoQuorum | Decision::NoVotes);
        let is_elected = |option: &u16| report.options.iter().any(|line| line.option == *option && line.elected());
        let by_ballots: u16 = report.options.iter().map(|line| line.seats).sum();
        let by_chair = u16::try_from(since.seated.iter().filter(|option| !is_elected(option)).count()).ok()?;
        let unfilled = rules.seats.saturating_sub(by_ballots).saturating_sub(by_chair);
        if is_proposal(rules) || !has_votes_that_count || unfilled == 0 {
            return None;
        }
        let mut answers = Vec::new();
        for (option, role) in (0_u16..).zip(rules.roles(Bylaws::none())) {
            if !rules.withdrawn.contains(&option) && !matches!(role, Role::Person | Role::List) {
                answers.push(option);
            }
        }
        let is_out = |option: &u16| is_elected(option) || since.seated.contains(option) || since.withdrawn.contains(option);
        let mut ranks = order()?;
        for equals in &mut ranks {
            equals.retain(|option| !is_out(option) && !answers.contains(option));
        }
        Self { seats: unfilled, unfilled, sitting: Vec::new(), ranks, needed: Vec::new(), answers, barred: Vec::new() }
            .without(|_| None)
    }

    /// Leaves out those who may not stand, and the seats for which nobody is left.
    pub(super) fn without(mut self, bar: impl Fn(u16) -> Option<RunOffBar>) -> Option<Self> {
        self.barred.extend(self.ranks.iter().flatten().filter_map(|option| Some((*option, bar(*option)?))));
        for equals in &mut self.ranks {
            equals.retain(|option| self.barred.iter().all(|(barred, _)| barred != option));
        }
        self.ranks.retain(|equals| !equals.is_empty());
        self.seats = self.seats.min(u16::try_from(self.candidates().len()).unwrap_or(u16::MAX));
        (self.seats > 0).then_some(self)
    }

    /// Keeps those in every run-off who would get the open seats under their limits, such as the only woman for a reserved seat.
    pub(super) fn keep_contenders(&mut self, seating: Seating<'_>) {
        self.needed = seating.contenders(&self.ranks);
    }

    /// Returns those who may stand again, best first.
    pub(super) fn candidates(&self) -> Vec<u16> {
        self.ranks.concat()
    }

    /// Returns the options of the run-off that leaves nobody out.
    pub(super) fn everyone(&self) -> Vec<u16> {
        self.options(RunOffKeep::All).unwrap_or_default()
    }

    /// Returns the options on the run-off's ballot, ascending. `None` if the last cannot be dropped: they are needed, or voters would
    /// be left no choice.
    pub fn options(&self, keep: RunOffKeep) -> Option<Vec<u16>> {
        let seats = usize::from(self.seats);
        let mut options: Vec<u16> = Vec::new();
        for (rank, equals) in self.ranks.iter().enumerate() {
            let stays = match keep {
                RunOffKeep::All => true,
                RunOffKeep::DropLast => rank + 1 < self.ranks.len(),
                RunOffKeep::TopTwo => options.len() < 2 * seats,
            };
            options.extend(equals.iter().filter(|option| stays || self.needed.contains(option)));
        }
        if keep == RunOffKeep::DropLast && (options.len() <= seats || options.len() == self.candidates().len()) {
            return None;
        }
        options.extend(&self.answers);
        options.sort_unstable();
        Some(options)
    }

    /// Returns the ballot with all candidates, followed by those that leave somebody out.
    pub fn choices(&self) -> impl Iterator<Item = (RunOffKeep, Vec<u16>)> + '_ {
        let all = self.candidates().len() + self.answers.len();
        let choices = [RunOffKeep::All, RunOffKeep::DropLast, RunOffKeep::TopTwo].into_iter();
        choices
            .filter_map(|keep| Some((keep, self.options(keep)?)))
            .filter(move |(keep, options)| *keep == RunOffKeep::All || options.len() < all)
    }
}

/// Returns a defined contest and its question with only these seats and options. The audience is the run-off's first.
pub(super) fn narrowed(
    contest: &Contest,
    question: &Question,
    ballot: BallotKind,
    seats: u16,
    options: &[u16],
) -> (Contest, Question) {
    let renumbered = |option: u16| (0..).zip(options).find(|(_, kept)| **kept == option).map(|(place, _)| place);
    let (min, max) = choices_for(contest, ballot, seats);
    let max = max.min(u16::try_from(options.len()).unwrap_or(u16::MAX));
    let contest = Contest {
        seats,
        min: min.min(max),
        max,
        withdrawn: Vec::new(),
        options: options.iter().filter_map(|option| contest.options.get(usize::from(*option)).cloned()).collect(),
        ..contest.clone()
    };
    let presented =
        |old: &Presentation| Some(Presentation { option: renumbered(old.option)?, photo: old.photo, statement: old.statement });
    let question = Question {
        reopen: question.reopen.and_then(renumbered),
        audience: question.audience.map(|_| 0),
        presentations: question.presentations.iter().filter_map(presented).collect(),
        ..question.clone()
    };
    (contest, question)
}

/// Returns the fewest and the most options that a voter may choose, if a contest is held again for only so many `seats`.
pub(in crate::elections) fn choices_for(contest: &Contest, ballot: BallotKind, seats: u16) -> (u16, u16) {
    // A vote for each seat stays a vote for each seat, and so does a yes. The limits of other methods do not depend on the seats.
    let max = match contest.method {
        CountMethodId::Plurality if contest.max <= contest.seats => contest.max.min(seats),
        CountMethodId::Plurality => contest.max - contest.seats + seats,
        _ if ballot.is_yes_no() && contest.max <= contest.seats && !takes_all(contest) => contest.max.min(seats),
        _ => contest.max,
    };
    // Voters who had to choose between candidates must not now have to mark them all.
    let min = if contest.method.form() == BallotForm::Marks { contest.min.min(seats) } else { contest.min };
    (min, max)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_core::Digest;
    use voting_core::ballot::Selection;
    use voting_core::count::{RequiredMajority, Thresholds, Ties};
    use voting_core::ranking::Ranking;
    use voting_core::tally::ContestTally;

    use super::*;
    use crate::elections::counted::{asked, counted};

    const NAMES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

    fn majority() -> Thresholds {
        Thresholds::default().with_required(RequiredMajority::SIMPLE)
    }

    fn contest(options: usize, seats: u16, thresholds: Thresholds) -> Contest {
        Contest {
            seats,
            max: seats,
            thresholds,
            ..Contest::new("Board", CountMethodId::Plurality, NAMES[..options].iter().copied())
        }
    }

    /// Counts ballots with one mark each, on a roll of 100.
    fn offer(rules: &Contest, votes: &[u64]) -> Option<Offer> {
        let mut tally = ContestTally::new(rules);
        for (option, votes) in (0u16..).zip(votes).filter(|(option, _)| !rules.withdrawn.contains(option)) {
            (0..*votes).for_each(|_| tally.add(rules, &Selection::Marks(vec![option]), 1).unwrap());
        }
        offer_after(rules, &tally)
    }

    fn offer_after(rules: &Contest, tally: &ContestTally) -> Option<Offer> {
        let (report, outcome) = counted(rules, tally);
        let order = || Some(asked(rules, tally, |question| question.order(&[])));
        if Offer::is_due(rules, &outcome) { Offer::for_unfilled(rules, &report, &Since::default(), order) } else { None }
    }

    /// Returns the seats, and each choice with its candidates.
    fn offered(rules: &Contest, votes: &[u64]) -> String {
        let Some(offer) = offer(rules, votes) else { return String::new() };
        let names = |options: Vec<u16>| options.into_iter().map(|option| NAMES[usize::from(option)]).collect::<String>();
        let choices: Vec<_> = offer.choices().map(|(keep, options)| format!("{keep:?} {}", names(options))).collect();
        format!("{}: {}", offer.seats, choices.join(", "))
    }

    #[test]
    fn candidates_with_equal_votes_stay_or_go_together() {
        let four = contest(4, 1, majority());
        assert_eq!(offered(&four, &[1, 4, 2, 3]), "1: All ABCD, DropLast BCD, TopTwo BD");
        assert_eq!(offered(&four, &[4, 3, 3, 1]), "1: All ABCD, DropLast ABC, TopTwo ABC");
        assert_eq!(offered(&four, &[4, 3, 2, 2]), "1: All ABCD, DropLast AB, TopTwo AB");
        assert_eq!(offered(&four, &[4, 3, 3, 3]), "1: All ABCD");
        let level = offer(&four, &[4, 3, 3, 3]).unwrap();
        assert_eq!((level.options(RunOffKeep::DropLast), level.options(RunOffKeep::TopTwo)), (None, Some(vec![0, 1, 2, 3])));
    }

    #[test]
    fn whoever_lasted_longer_in_a_ranked_count_is_dropped_later() {
        let thresholds = Thresholds::default().with_ties(Ties::Fail);
        let rules = Contest { thresholds, ..Contest::new("Chair", CountMethodId::InstantRunoff, NAMES[..4].iter().copied()) };
        let mut tally = ContestTally::new(&rules);
        for (option, votes) in [(0, 1), (1, 2), (2, 5), (3, 5)] {
            for _ in 0..votes {
                tally.add(&rules, &Selection::Ranking(Ranking::strict([option])), 1).unwrap();
            }
        }
        let offer = offer_after(&rules, &tally).unwrap();
        assert_eq!(offer.options(RunOffKeep::DropLast), Some(vec![1, 2, 3]));
        assert_eq!(offer.options(RunOffKeep::TopTwo), Some(vec![2, 3]));
    }

    #[test]
    fn only_a_missed_majority_or_a_failed_tie_leads_to_a_run_off() {
        let ties_fail = Thresholds::default().with_ties(Ties::Fail);
        assert_eq!(offered(&contest(3, 1, ties_fail), &[4, 4, 1]), "1: All ABC, DropLast AB, TopTwo AB");
        for (thresholds, votes) in [
            (majority(), [6, 4, 1]),
            (majority(), [0, 0, 0]),
            (ties_fail, [5, 4, 4]),
            (Thresholds::default(), [4, 4, 1]),
            (Thresholds { quorum_percent: 50, ..majority() }, [4, 3, 2]),
        ] {
            assert_eq!(offered(&contest(3, 1, thresholds), &votes), "", "{thresholds:?} {votes:?}");
        }
        let question = Contest { thresholds: majority(), ..Contest::new("Shed?", CountMethodId::Plurality, ["Yes", "No"]) };
        assert!(offer(&question, &[3, 3]).is_none() && offer(&contest(2, 1, majority().as_motion()), &[3, 3]).is_none());
    }

    #[test]
    fn an_offer_says_who_is_barred() {
        let all = offer(&contest(3, 1, majority()), &[2, 2, 1]).unwrap();
        let rest = all.without(|option| (option == 0).then_some(RunOffBar::OtherOffice)).unwrap();
        assert_eq!((rest.everyone(), rest.barred), (vec![1, 2], vec![(0, RunOffBar::OtherOffice)]));
    }

    #[test]
    fn the_elected_and_the_withdrawn_do_not_stand_again() {
        assert_eq!(offered(&contest(6, 3, majority()), &[20, 5, 4, 3, 2, 1]), "2: All BCDEF, DropLast BCDE, TopTwo BCDE");
        let withdrawn = |seats, withdrawn| Contest { withdrawn, ..contest(4, seats, majority()) };
        assert_eq!(offered(&withdrawn(1, vec![0]), &[9, 4, 3, 2]), "1: All BCD, DropLast BC, TopTwo BC");
        assert_eq!(offered(&withdrawn(3, vec![2, 3]), &[9, 4, 0, 0]), "1: All B");
    }

    #[test]
    fn reopening_nominations_is_no_candidate_and_its_seats_are_not_contested_again() {
        let rules = contest(4, 1, majority().with_reopen(3));
        assert_eq!(offered(&rules, &[3, 2, 1, 4]), "1: All ABCD, DropLast ABD, TopTwo ABD");
        assert_eq!(offered(&rules, &[3, 2, 1, 7]), "");
        assert_eq!(offered(&Contest { withdrawn: vec![3], ..rules }, &[3, 2, 2, 9]), "1: All ABC");
    }

    #[test]
    fn none_of_the_above_stays_on_every_ballot_and_takes_nobodys_place() {
        let mut rules = contest(4, 1, majority());
        rules.options[3].name = "None of the above".to_owned();
        assert_eq!(offered(&rules, &[3, 2, 1, 4]), "1: All ABCD, DropLast ABD, TopTwo ABD");
        assert_eq!(offered(&rules, &[4, 3, 2, 1]), "1: All ABCD, DropLast ABD, TopTwo ABD");
    }

    #[test]
    fn photos_and_limits_follow_the_options_and_the_seats() {
        let photo = |option: u16, of: u8| Presentation { option, photo: Some(Digest([of; 32])), statement: None };
        let presentations = vec![photo(0, 0), photo(2, 2), photo(4, 4)];
        let question = Question { reopen: Some(5), audience: Some(3), presentations, ..Question::default() };
        let board = Contest { withdrawn: vec![1], ..contest(6, 3, majority()) };
        let (again, asked) = narrowed(&board, &question, BallotKind::Usual, 2, &[2, 3, 4, 5]);
        assert_eq!((again.seats, again.max, again.options[0].name.as_str(), again.withdrawn.len()), (2, 2, "C", 0));
        assert_eq!((asked.reopen, asked.audience, asked.presentations), (Some(3), Some(0), vec![photo(0, 2), photo(2, 4)]));

        let limits = |method, min, max| {
            let (again, _) = narrowed(&Contest { method, min, max, ..board.clone() }, &question, BallotKind::Usual, 1, &[2, 3, 4]);
            (again.min, again.max)
        };
        assert_eq!([(1, 1), (3, 3), (1, 4)].map(|(min, max)| limits(CountMethodId::Plurality, min, max)), [(1, 1), (1, 1), (1, 2)]);
        assert_eq!((limits(CountMethodId::Approval, 3, 6), limits(CountMethodId::Borda, 6, 6)), ((1, 3), (3, 3)));
    }
}
