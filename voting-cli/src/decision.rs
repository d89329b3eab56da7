//! Describes the rules and the outcome of a contest in words.

use voting_client::api::{Scale, UnopenedBallots};
use voting_core::count::{MajorityBase, QuorumOf, RequiredMajority, Roll, Settings, Ties, Unranked, Verdict, asks_a_question};
use voting_core::election::{BallotForm, Contest, Majority};
use voting_core::tally::Decision;

use crate::output::{join_with_and, pluralize, sanitize};
use crate::units::count_votes;

/// The rule of a contest in which weights do not apply.
pub(crate) const BY_HEAD: &str = "counted by head: every voter has the same weight";
/// What a blank ballot is called in a motion.
pub(crate) const ABSTAIN: &str = "Abstain";

/// A contest with its vote totals, from a server or a bundle.
#[derive(Debug)]
pub(crate) struct ContestSummary<'a> {
    pub(crate) rules: &'a Contest,
    pub(crate) roll: Roll,
    pub(crate) ballots: u64,
    /// Total weight of all ballots. `blank` is the weight of the blank ones.
    pub(crate) weight: u64,
    pub(crate) blank: u64,
    /// Mixed ballots that turned out to hold no valid ranking.
    pub(crate) invalid: u64,
    /// The number of votes that equals 100 %, if shares apply.
    pub(crate) share_of: Option<u128>,
    pub(crate) verdict: Option<Verdict>,
    /// `None` while voting is open.
    pub(crate) decision: Option<Decision>,
    /// Names of the options in an unresolved tie, if known.
    pub(crate) tied: Vec<&'a str>,
    /// The options that have won, each with its seats.
    pub(crate) won: Vec<(u16, u16)>,
    pub(crate) electorate: Electorate<'a>,
}

/// Who answered a contest, and how, where that is not everyone online.
#[derive(Debug, Default)]
pub(crate) struct Electorate<'a> {
    /// The name of the group that may answer.
    pub(crate) audience: Option<&'a str>,
    pub(crate) is_by_head: bool,
    /// The scale of the votes in this contest.
    pub(crate) scale: Scale,
    /// Whether too few have answered for their votes to be decrypted.
    pub(crate) is_withheld: bool,
    /// The number of paper ballots, and the tellers who counted them.
    pub(crate) paper: Option<(u64, Vec<&'a str>)>,
    /// The online ballots that stay sealed beside those.
    pub(crate) unopened: Option<UnopenedBallots>,
}

impl Electorate<'_> {
    /// Whether there are figures to print. A withheld contest has those of its paper, if that was counted.
    pub(crate) const fn has_figures(&self) -> bool {
        !self.is_withheld || self.unopened.is_some()
    }
}

impl ContestSummary<'_> {
    /// Returns the lines to print below the table of options.
    pub(crate) fn lines(&self) -> String {
        let Electorate { audience, is_by_head, is_withheld, .. } = self.electorate;
        let mut lines =
            vec![audience.map(|name| describe_audience(name, self.roll.voters)), is_by_head.then(|| BY_HEAD.to_owned())];
        let unopened = self.electorate.unopened.map(|ballots| ballots.to_string());
        if is_withheld && unopened.is_some() {
            lines.extend([Some(self.turnout()), self.paper(), unopened]);
        } else if is_withheld {
            let ballots = pluralize(self.ballots, "ballot", "ballots");
            lines.push(Some(format!("The result is withheld: with only {ballots}, it could reveal how people voted.")));
        } else {
            lines.extend([Some(self.turnout()), self.paper(), self.invalid(), self.share_base(), self.quorum(), self.majority()]);
            lines.extend([self.outcome(), self.vacancies(), self.unfilled(), unopened]);
        }
        lines.into_iter().flatten().map(|line| line + "\n").collect()
    }

    /// Returns the word for an option's seats, for the table of options. A motion has a sentence instead.
    pub(crate) fn label(&self, option: u16) -> String {
        match self.seats_of(option) {
            0 => String::new(),
            _ if self.rules.thresholds.is_motion() => String::new(),
            seats if self.rules.thresholds.reopen() == Some(option) => pluralize(u64::from(seats), "vacant seat", "vacant seats"),
            1 => "elected".to_owned(),
            seats => format!("{seats} seats"),
        }
    }

    fn seats_of(&self, option: u16) -> u16 {
        self.won.iter().find(|(winner, _)| *winner == option).map_or(0, |(_, seats)| *seats)
    }

    /// Whether a motion is carried, or anything else has a winner.
    fn has_succeeded(&self) -> bool {
        if self.rules.thresholds.is_motion() { self.seats_of(0) > 0 } else { self.decision == Some(Decision::Elected) }
    }

    /// Describes the turnout. The weight is stated separately if it differs from the number of ballots.
    fn turnout(&self) -> String {
        let Self { ballots, weight, blank, .. } = self;
        let scale = self.electorate.scale;
        let ballots_cast = pluralize(*ballots, "ballot", "ballots");
        match (weight == ballots, blank) {
            (true, 0) => ballots_cast,
            (true, blank) if self.rules.thresholds.is_motion() => {
                format!("{ballots_cast}, including {}", pluralize(*blank, "abstention", "abstentions"))
            }
            (true, blank) => format!("{ballots_cast}, {blank} of them blank"),
            (false, 0) => format!("{ballots_cast} with {}", count_votes(*weight, scale)),
            (false, blank) => {
                format!("{ballots_cast} with {}, {} of them blank", count_votes(*weight, scale), scale.format(*blank))
            }
        }
    }

    fn paper(&self) -> Option<String> {
        let (ballots, tellers) = self.electorate.paper.as_ref().filter(|(ballots, _)| *ballots > 0)?;
        Some(format!("{ballots} of them on paper, counted by {}", sanitize(&join_with_and(&tellers[..]))))
    }

    fn invalid(&self) -> Option<String> {
        if self.invalid > 0 && self.electorate.scale != Scale::WHOLE {
            return Some(format!("invalid and not counted: {}", count_votes(self.invalid, self.electorate.scale)));
        }
        (self.invalid > 0)
            .then(|| format!("{} not counted", pluralize(self.invalid, "ballot is invalid and", "ballots are invalid and")))
    }

    /// Describes the base of the percentages, unless it is simply all ballots.
    fn share_base(&self) -> Option<String> {
        let whole =
            self.share_of.filter(|whole| *whole > 0 && (*whole != u128::from(self.ballots) || self.weight != self.ballots))?;
        let scored = self.rules.method.form() == BallotForm::Scores;
        let what = match (self.rules.thresholds.required().map(RequiredMajority::base).unwrap_or_default(), scored) {
            (MajorityBase::Entitled, _) if self.electorate.audience.is_some() => "the votes of the whole group, cast or not",
            (MajorityBase::Entitled, true) => "the most points that one option could get from the whole roll",
            (MajorityBase::Entitled, false) if self.roll.weight.unwrap_or(self.roll.voters) == self.roll.voters => {
                "everyone on the roll, whether they voted or not"
            }
            (MajorityBase::Entitled, false) => "the total weight of the roll, cast or not",
            (MajorityBase::Present, true) => "the most points that one option could get from the members present",
            (MajorityBase::Present, false) => "the votes of the members present or represented, cast or not",
            (MajorityBase::WithAbstentions, true) => "the most points that one option could get from all ballots, blank or not",
            (MajorityBase::WithAbstentions, false) => "all votes, including abstentions",
            (_, true) => "the most points that one option could get from the ballots that are not blank",
            (_, false) if self.weight == self.ballots => "all ballots that are not blank",
            (_, false) => "the total weight of the ballots that are not blank",
        };
        Some(format!("Percentages are of {what}: {}", self.electorate.scale.format(whole)))
    }

    fn quorum(&self) -> Option<String> {
        let percent = self.rules.thresholds.quorum_percent;
        let Verdict { quorum, ballots: cast, .. } = self.verdict.filter(|_| percent > 0 && self.decision.is_some())?;
        let reached = reached(cast >= quorum);
        Some(match self.rules.thresholds.quorum_of() {
            QuorumOf::Voters => {
                let voters = pluralize(self.roll.voters, "voter", "voters");
                let have_voted = pluralize(cast, "has voted", "have voted");
                format!("quorum {reached}: {percent} % of {voters} are {quorum}, and {have_voted}")
            }
            QuorumOf::Weight => {
                let scale = self.electorate.scale;
                let all = self.roll.weight.map(|weight| format!(" ({} in total)", scale.format(weight))).unwrap_or_default();
                let (quorum, cast) = (scale.format(quorum), scale.format(cast));
                format!("quorum {reached}: {percent} % of all votes on the roll{all} are {quorum}, and {cast} were cast")
            }
        })
    }

    /// Describes whether the required majority was reached. It is irrelevant if the turnout was too low.
    fn majority(&self) -> Option<String> {
        let is_relevant = matches!(self.decision, Some(Decision::Elected | Decision::NoMajority));
        let verdict = self.verdict.filter(|_| is_relevant)?;
        let rule = match self.rules.thresholds.majority() {
            Majority::Simple => "simple majority".to_owned(),
            Majority::TwoThirds => "majority of two thirds".to_owned(),
            Majority::Absolute => "absolute majority".to_owned(),
            _ => format!("majority ({})", self.rules.thresholds.required()?),
        };
        let reached = reached(self.has_succeeded());
        Some(match verdict.needed {
            Some(needed) => {
                format!("{rule} {reached}: it takes {}", format_votes(&self.electorate.scale.format(needed), self.rules))
            }
            None => format!("{rule} {reached}: the roll's total weight is not known"),
        })
    }

    /// States the fate of a motion, or explains why no option has won.
    fn outcome(&self) -> Option<String> {
        let is_question = is_question(self.rules);
        let (undecided, failed) =
            if is_question { ("nothing is decided", "the motion has failed") } else { ("nobody is elected", "nobody is elected") };
        Some(match self.decision? {
            Decision::NoQuorum => format!("The quorum was not reached: {undecided}."),
            _ if self.rules.thresholds.is_motion() => {
                format!("The motion is {}.", if self.has_succeeded() { "carried" } else { "rejected" })
            }
            Decision::Elected => return None,
            Decision::NoVotes => format!("No option received any votes: {undecided}."),
            Decision::NoMajority => format!("No option has the required majority: {failed}."),
            Decision::Tied if self.tied.is_empty() => format!("The count ended in a tie: {failed}."),
            Decision::Tied => format!("A tie between {}: {failed}.", join_with_and(&self.tied)),
        })
    }

    fn vacancies(&self) -> Option<String> {
        let seats = u64::from(self.seats_of(self.rules.thresholds.reopen()?));
        (seats > 0).then(|| format!("{} vacant: nominations are re-opened.", pluralize(seats, "seat stays", "seats stay")))
    }

    /// Mentions the seats that nobody has won, if somebody has won others.
    fn unfilled(&self) -> Option<String> {
        let won: u16 = self.won.iter().map(|(_, seats)| seats).sum();
        let left = u64::from(self.rules.seats.saturating_sub(won));
        (won > 0 && left > 0).then(|| format!("{} unfilled.", pluralize(left, "seat is", "seats are")))
    }
}

/// Says who may answer a contest.
pub(crate) fn describe_audience(name: &str, voters: u64) -> String {
    format!("only for: {} ({})", sanitize(name), pluralize(voters, "voter", "voters"))
}

/// Returns one line for each rule of the contest that differs from the default.
pub(crate) fn rules(contest: &Contest) -> Vec<String> {
    let thresholds = contest.thresholds;
    let votes = if contest.method.form() == BallotForm::Scores { "points" } else { "votes" };
    let goal = if thresholds.is_motion() { "to carry the motion" } else { "to win" };
    let majority = match thresholds.majority() {
        Majority::Simple => Some(format!("{goal} takes more than half of the {votes}; blank ballots do not count")),
        Majority::TwoThirds => Some(format!("{goal} takes two thirds of the {votes}; blank ballots do not count")),
        Majority::Absolute => Some(format!("{goal} takes more than half of the {votes} of the whole roll, however many vote")),
        _ => match thresholds.required() {
            Some(required) => Some(format!("{goal} takes {required}")),
            None => thresholds.is_motion().then(|| format!("{goal} takes more votes for it than against it")),
        },
    };
    let quorum = (thresholds.quorum_percent > 0).then(|| match thresholds.quorum_of() {
        QuorumOf::Voters => format!("it is valid if {} % of the voters take part", thresholds.quorum_percent),
        QuorumOf::Weight => format!("it is valid if {} % of all votes on the roll are cast, by weight", thresholds.quorum_percent),
    });
    // The majority alone decides a motion: with some, even a tie carries it.
    let tie = (thresholds.ties() == Ties::Fail && !thresholds.is_motion()).then(|| {
        let outcome = if is_question(contest) { "the motion has failed" } else { "none of those tied wins" };
        format!("if there is a tie, {outcome}")
    });
    let Settings { unranked, tie_order, .. } = contest.settings();
    let listed = (!tie_order.is_empty())
        .then(|| "if there is a tie, whoever is listed first wins: the order was drawn in advance".to_owned());
    let opinion =
        (unranked == Some(Unranked::NoOpinion)).then(|| "your ballot says nothing about anyone you leave unranked".to_owned());
    let reopen = thresholds.reopen().and_then(|option| contest.options.get(usize::from(option)));
    let reopen = reopen.map(|option| format!("a seat that “{}” wins stays vacant", sanitize(&option.name)));
    [majority, quorum, tie, listed, opinion, reopen].into_iter().flatten().collect()
}

fn is_question(contest: &Contest) -> bool {
    contest.thresholds.is_motion() || asks_a_question(contest.options.iter().map(|option| &option.name))
}

const fn reached(is_reached: bool) -> &'static str {
    if is_reached { "reached" } else { "missed" }
}

fn format_votes(number: &str, rules: &Contest) -> String {
    let unit = match (rules.method.form(), number) {
        (BallotForm::Scores, "1") => "point",
        (BallotForm::Scores, _) => "points",
        (_, "1") => "vote",
        _ => "votes",
    };
    format!("{number} {unit}")
}

#[cfg(test)]
mod tests {
    use voting_core::election::Thresholds;
    use voting_core::testing::definition;

    use super::*;

    fn asked(names: &[&str], thresholds: Thresholds) -> Contest {
        Contest { thresholds, ..definition(1, names).contests.remove(0) }
    }

    /// Ten voters; 4 ballots, one of them blank.
    fn summarize(rules: &Contest, decision: Decision) -> ContestSummary<'_> {
        ContestSummary {
            rules,
            roll: Roll { voters: 10, weight: None },
            ballots: 4,
            weight: 4,
            blank: 1,
            invalid: 0,
            share_of: Some(3),
            verdict: Some(Verdict { needed: Some(2), quorum: 5, ballots: 4 }),
            decision: Some(decision),
            tied: vec!["Yes", "No"],
            won: Vec::new(),
            electorate: Electorate::default(),
        }
    }

    #[test]
    fn invalid_ballots_are_named_only_if_there_are_any() {
        let rules = asked(&["Ada", "Bob"], Thresholds { majority: Majority::MostVotes, quorum_percent: 0 });
        let lines = |invalid| ContestSummary { invalid, ..summarize(&rules, Decision::Elected) }.lines();
        assert!(lines(2).contains("2 ballots are invalid and not counted") && !lines(0).contains("invalid"));
    }

    #[test]
    fn a_missed_quorum_is_said_and_no_majority_spoken_of() {
        let rules = asked(&["Yes", "No"], Thresholds { majority: Majority::Simple, quorum_percent: 50 });
        assert_eq!(
            summarize(&rules, Decision::NoQuorum).lines(),
            "4 ballots, 1 of them blank\nPercentages are of all ballots that are not blank: 3\n\
             quorum missed: 50 % of 10 voters are 5, and 4 have voted\nThe quorum was not reached: nothing is decided.\n"
        );
    }

    #[test]
    fn motions_fail_and_people_are_not_elected() {
        let thresholds = Thresholds { majority: Majority::TwoThirds, quorum_percent: 0 };
        let (motion, people) = (asked(&["Yes", "No"], thresholds), asked(&["Ada", "Bob"], thresholds));
        let last = |rules: &Contest, decision| summarize(rules, decision).lines().lines().last().unwrap().to_owned();
        assert_eq!(last(&motion, Decision::Tied), "A tie between Yes and No: the motion has failed.");
        assert_eq!(last(&motion, Decision::NoMajority), "No option has the required majority: the motion has failed.");
        assert_eq!(last(&people, Decision::NoMajority), "No option has the required majority: nobody is elected.");
        assert_eq!(last(&people, Decision::NoVotes), "No option received any votes: nobody is elected.");
        assert_eq!(last(&people, Decision::Elected), "majority of two thirds reached: it takes 2 votes");
    }

    #[test]
    fn a_motion_is_rejected_even_if_its_opponents_have_the_majority() {
        let motion = asked(&["For", "Against"], Thresholds::default().with_required("3/4".parse().unwrap()).as_motion());
        let lines = |winner| ContestSummary { won: vec![(winner, 1)], ..summarize(&motion, Decision::Elected) }.lines();
        assert!(lines(0).ends_with("(at least 3/4 of the votes cast) reached: it takes 2 votes\nThe motion is carried.\n"));
        assert!(lines(1).ends_with("(at least 3/4 of the votes cast) missed: it takes 2 votes\nThe motion is rejected.\n"));
    }

    #[test]
    fn heads_and_weight_are_told_apart() {
        let rules = asked(
            &["Ada", "Bob"],
            Thresholds { majority: Majority::Absolute, quorum_percent: 50 }.with_quorum_of(QuorumOf::Weight),
        );
        let shares = ContestSummary {
            roll: Roll { voters: 3, weight: Some(100) },
            ballots: 2,
            weight: 90,
            blank: 20,
            share_of: Some(100),
            verdict: Some(Verdict { needed: Some(51), quorum: 50, ballots: 90 }),
            ..summarize(&rules, Decision::Elected)
        };
        assert_eq!(
            shares.lines(),
            "2 ballots with 90 votes, 20 of them blank\n\
             Percentages are of the total weight of the roll, cast or not: 100\n\
             quorum reached: 50 % of all votes on the roll (100 in total) are 50, and 90 were cast\n\
             absolute majority reached: it takes 51 votes\n"
        );
    }

    #[test]
    fn what_is_usual_needs_no_words() {
        let usual = asked(&["Ada", "Bob"], Thresholds::default());
        assert!(rules(&usual).is_empty());
        let plain = ContestSummary { blank: 0, share_of: Some(4), verdict: None, ..summarize(&usual, Decision::Elected) };
        assert_eq!(plain.lines(), "4 ballots\n");
        let running = ContestSummary { decision: None, ..summarize(&usual, Decision::Elected) };
        assert_eq!(running.lines().lines().count(), 2, "nothing is reached or missed while votes come in");

        let strict = Thresholds { majority: Majority::Simple, quorum_percent: 40 }.with_ties(Ties::Fail);
        let [majority, quorum, tie] = rules(&asked(&["Yes", "No"], strict)).try_into().unwrap();
        assert!(
            majority.contains("more than half") && quorum.contains("40 % of the voters") && tie.contains("the motion has failed")
        );
        assert!(rules(&asked(&["Ada", "Bob"], strict))[2].contains("none of those tied wins"));
    }
}
