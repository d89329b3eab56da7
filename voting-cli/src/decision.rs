//! Puts the rules of a contest, and the account of its result, into words.

use voting_client::api::motions::is_proposal;
use voting_client::api::{
    MajorityOf, MisleadingSides, OptionAccount, OptionMark, OtherWinnerAccount, PlainVerdict, QuestionKind, QuorumAccount,
    QuorumBase, ResultAccount, RollModel, Scale, TieEnding,
};
use voting_core::count::bylaws::Bylaws;
use voting_core::count::findings::{PassedOver, Reason};
use voting_core::count::{CountMethodId, QuorumOf, RequiredMajority, Role, Settings, Ties, Unranked};
use voting_core::election::{BallotForm, Contest, Majority};

use crate::output::{join_with_and, pluralize, sanitize};
use crate::units::count_votes;

/// The rule of a contest in which weights do not apply.
pub(crate) const BY_HEAD: &str = "counted by head: every voter has the same weight";
/// The rule of a motion that names no majority.
pub(crate) const MORE_FOR: &str = "the motion needs more votes for than against";
/// The choice that leaves a motion blank. Its figure is called abstentions.
pub(crate) const ABSTAIN: &str = "Abstain";

const EARLIER_RULES: &str = "This result was certified under the earlier counting rules, and it stands as certified.";

/// Words an account, from a server or a bundle.
#[derive(Clone, Copy)]
pub(crate) struct Wording<'a>(pub(crate) &'a ResultAccount);

impl Wording<'_> {
    #[cfg(test)]
    fn lines(self) -> String {
        self.lines_on("motion")
    }

    /// Returns the lines to print below the table of options. `proposal` is the word for what is carried or rejected.
    pub(crate) fn lines_on(self, proposal: &str) -> String {
        let account = self.0;
        let audience = account.audience.as_ref().map(|name| describe_audience(name, account.entitled.voters));
        let mut lines = vec![audience, account.by_head.then(|| BY_HEAD.to_owned())];
        let unopened = account.unopened.map(|ballots| ballots.to_string());
        lines.push(account.struck.map(|voters| {
            format!("{} from the roll, and no figure includes them", pluralize(voters, "voter was struck", "voters were struck"))
        }));
        if account.verdict != PlainVerdict::Withheld && account.findings.is_some() && !account.explanations.is_empty() {
            // These have the quorums, the ties and the seats that nobody holds.
            lines.extend([Some(self.turnout()), self.paper(), self.invalid(), self.share_base(), self.majority()]);
            lines.extend(account.explanations.iter().map(|sentence| Some(sanitize(sentence))));
            let vacancies = if self.explains_vacancies() { self.reopening() } else { self.vacancies() };
            if account.verdict != PlainVerdict::NoQuorum {
                lines.push(self.outcome(proposal));
            }
            lines.extend([vacancies, unopened]);
        } else if account.verdict != PlainVerdict::Withheld {
            lines.extend([Some(self.turnout()), self.paper(), self.invalid(), self.share_base(), self.quorum(), self.majority()]);
            lines.extend([self.outcome(proposal), self.vacancies(), self.unfilled(), unopened, self.lot()]);
            lines.extend(self.list_ties().into_iter().map(Some));
            lines.extend(self.own_ties());
            lines.extend(account.explanations.iter().map(|sentence| Some(sanitize(sentence))));
        } else if unopened.is_some() {
            lines.extend([Some(self.turnout()), self.paper(), unopened]);
        } else if account.bylaws().is_some_and(|bylaws| !bylaws.groups().is_empty()) {
            let few = "so few voted in one of its groups, or outside them,";
            lines.push(Some(format!("The result is withheld: {few} that it could reveal how people voted.")));
        } else {
            let ballots = pluralize(account.ballots, "ballot", "ballots");
            lines.push(Some(format!("The result is withheld: with only {ballots}, it could reveal how people voted.")));
        }
        lines.push(account.misleading_sides.as_ref().map(describe_misleading_sides));
        lines.push(self.other_result().map(|other| format!("{EARLIER_RULES} {other}")));
        lines.into_iter().flatten().map(|line| line + "\n").collect()
    }

    /// Says what today's counting rules would decide, if that is not what was certified.
    pub(crate) fn other_result(self) -> Option<String> {
        let other = self.0.other_result.as_ref()?;
        let name = |winner: &OtherWinnerAccount| {
            let shown = self.0.options.iter().find(|option| Some(option.option) == winner.option);
            let name = sanitize(shown.map_or(&winner.name, |option| &option.name));
            let is_list = self.0.kind == QuestionKind::Lists && winner.option.is_some();
            if is_list { format!("{name} ({})", pluralize(winner.seats, "seat", "seats")) } else { name }
        };
        let names = join_with_and(&other.winners.iter().map(name).collect::<Vec<_>>());
        let wait = "wait for a person to decide a tie";
        let decided = match (self.0.kind, other.winners.is_empty()) {
            (_, true) if other.awaits_tie => return Some(format!("Today's count would {wait}.")),
            (QuestionKind::Motion, true) => "reject the motion".to_owned(),
            (QuestionKind::Motion, false) => "carry the motion".to_owned(),
            (QuestionKind::Answers, true) => "adopt no proposal".to_owned(),
            (QuestionKind::Answers, false) => format!("choose {names}"),
            (_, true) => "elect nobody".to_owned(),
            (_, false) => format!("elect {names}"),
        };
        let then = if other.awaits_tie { format!(", and {wait}") } else { String::new() };
        Some(format!("Today's count would {decided}{then}."))
    }

    /// Returns the word for what became of an option, for the table of options. A motion has a sentence instead.
    pub(crate) fn label(self, option: &OptionAccount) -> String {
        match option.mark {
            Some(OptionMark::Won) if self.0.kind == QuestionKind::Lists => pluralize(option.seats, "seat", "seats"),
            // An answer is not elected.
            Some(OptionMark::Won) if self.0.verdict == PlainVerdict::Answered => "wins".to_owned(),
            Some(OptionMark::Won) => option.seat.as_ref().map_or_else(|| "elected".to_owned(), |seat| format!("elected: {seat}")),
            Some(OptionMark::Vacant) => pluralize(option.seats, "vacant seat", "vacant seats"),
            Some(OptionMark::Withdrawn) => "withdrawn".to_owned(),
            _ => {
                let passed_over = option.passed_over.map(|_| self.why_passed_over(option).to_owned());
                let substitute = option.substitute.map(|number| format!("substitute {number}"));
                passed_over.into_iter().chain(substitute).collect::<Vec<_>>().join(", ")
            }
        }
    }

    /// Tells a condition that an option or its list has missed from a rule that gave its seat to another.
    fn why_passed_over(self, option: &OptionAccount) -> &'static str {
        let has_missed = |PassedOver { who, reason, .. }: &PassedOver| {
            let is_meant = who.option.map_or(option.list.as_ref() == Some(&who.name), |index| index == option.option);
            is_meant && matches!(reason, Reason::Condition { .. })
        };
        let lacks_support = self.0.findings().is_some_and(|found| found.passed_over.iter().any(has_missed));
        if lacks_support { "too little support" } else { "passed over" }
    }

    /// Describes the turnout. The weight is stated separately if it differs from the number of ballots.
    fn turnout(self) -> String {
        let (&ResultAccount { ballots, weight, blank, kind, .. }, scale) = (self.0, self.0.scale());
        let ballots_cast = pluralize(ballots, "ballot", "ballots");
        match (weight == ballots, blank) {
            (true, 0) => ballots_cast,
            (true, blank) if kind == QuestionKind::Motion => {
                format!("{ballots_cast}, including {}", pluralize(blank, "abstention", "abstentions"))
            }
            (true, blank) => format!("{ballots_cast}, {blank} of them blank"),
            (false, 0) => format!("{ballots_cast} with {}", count_votes(weight, scale)),
            (false, blank) if kind == QuestionKind::Motion => {
                format!("{ballots_cast} with {}, {} of them abstaining", count_votes(weight, scale), scale.format(blank))
            }
            (false, blank) => format!("{ballots_cast} with {}, {} of them blank", count_votes(weight, scale), scale.format(blank)),
        }
    }

    fn paper(self) -> Option<String> {
        let paper = self.0.paper.as_ref()?;
        Some(format!("{} of them on paper, counted by {}", paper.ballots, sanitize(&join_with_and(&paper.tellers))))
    }

    fn invalid(self) -> Option<String> {
        let (invalid, scale) = (self.0.invalid, self.0.scale());
        if invalid > 0 && scale != Scale::WHOLE {
            return Some(format!("invalid and not counted: {}", count_votes(invalid, scale)));
        }
        (invalid > 0).then(|| format!("{} not counted", pluralize(invalid, "ballot is invalid and", "ballots are invalid and")))
    }

    /// Describes the base of the percentages, unless it is simply all ballots.
    fn share_base(self) -> Option<String> {
        let &ResultAccount { ballots, weight, share_of, majority, roll: RollModel { voters, weight: of_roll }, .. } = self.0;
        let whole = share_of.filter(|whole| *whole != ballots || weight != ballots)?;
        let is_motion = self.0.kind == QuestionKind::Motion;
        let what = match (majority.map_or(MajorityOf::Cast, |majority| majority.rule.base), self.is_scored()) {
            (MajorityOf::Entitled, _) if self.0.audience.is_some() => "the votes of the whole group, cast or not",
            (MajorityOf::Entitled, true) => "the most points that one option could get from the whole roll",
            (MajorityOf::Entitled, false) if of_roll.unwrap_or(voters) == voters => {
                "everyone on the roll, whether they voted or not"
            }
            (MajorityOf::Entitled, false) => "the total weight of the roll, cast or not",
            (MajorityOf::Present, true) => "the most points that one option could get from the members present",
            (MajorityOf::Present, false) => "the votes of the members present or represented, cast or not",
            (MajorityOf::WithAbstentions, true) => "the most points that one option could get from all ballots, blank or not",
            (MajorityOf::WithAbstentions, false) if is_motion => "all votes, including abstentions",
            (MajorityOf::WithAbstentions, false) => "all votes, including blank ones",
            (MajorityOf::Cast, true) => "the most points that one option could get from the ballots that are not blank",
            (MajorityOf::Cast, false) if is_motion => "the votes for and against, without abstentions",
            (MajorityOf::Cast, false) if weight == ballots => "all ballots that are not blank",
            (MajorityOf::Cast, false) => "the total weight of the ballots that are not blank",
        };
        Some(format!("Percentages are of {what}: {}", self.0.scale().format(whole)))
    }

    fn quorum(self) -> Option<String> {
        let QuorumAccount { percent, of, needed, cast, reached: is_reached, .. } =
            self.0.quorum.filter(|quorum| quorum.percent > 0)?;
        let reached = reached(is_reached);
        Some(match of {
            QuorumBase::Voters => {
                let voters = pluralize(self.0.roll.voters, "voter", "voters");
                let have_voted = pluralize(cast, "has voted", "have voted");
                format!("quorum {reached}: {percent} % of {voters} are {needed}, and {have_voted}")
            }
            QuorumBase::Weight => {
                let scale = self.0.scale();
                let all = self.0.roll.weight.map(|weight| format!(" ({} in total)", scale.format(weight))).unwrap_or_default();
                let (needed, cast) = (scale.format(needed), scale.format(cast));
                format!("quorum {reached}: {percent} % of all votes on the roll{all} are {needed}, and {cast} were cast")
            }
        })
    }

    fn majority(self) -> Option<String> {
        let majority = self.0.majority?;
        let reached = reached(majority.reached?);
        let required = RequiredMajority::try_from(majority.rule).ok()?;
        let names = [
            (RequiredMajority::SIMPLE, "simple majority"),
            (RequiredMajority::TWO_THIRDS, "majority of two thirds"),
            (RequiredMajority::ABSOLUTE, "absolute majority"),
        ];
        let name = names.into_iter().find(|(named, _)| *named == required);
        let rule = name.map_or_else(|| format!("majority ({required})"), |(_, name)| name.to_owned());
        Some(match majority.needed {
            Some(needed) => format!("{rule} {reached}: {} needed", self.votes(needed)),
            None => format!("{rule} {reached}: the roll's total weight is not known"),
        })
    }

    /// States the fate of a motion or the winner of a poll, or explains why no option has won.
    fn outcome(self, proposal: &str) -> Option<String> {
        let is_poll = self.0.poll == Some(true);
        let (undecided, failed) = if is_poll {
            ("nothing is decided", "nothing is decided")
        } else if self.0.kind.is_proposal() {
            ("nothing is decided", "the motion has failed")
        } else {
            ("nobody is elected", "nobody is elected")
        };
        Some(match self.0.verdict {
            PlainVerdict::Answered if is_poll => format!("Most votes: {}", sanitize(&join_with_and(&self.0.winner_names()))),
            PlainVerdict::Carried => format!("The {proposal} is carried."),
            PlainVerdict::Rejected => format!("The {proposal} is rejected."),
            PlainVerdict::NoQuorum => format!("The quorum was not reached: {undecided}."),
            PlainVerdict::NoVotes => format!("No option received any votes: {undecided}."),
            PlainVerdict::NoMajority => format!("No option has the required majority: {failed}."),
            PlainVerdict::NobodyQualified => format!("No option qualifies under the question's rules: {undecided}."),
            PlainVerdict::Tied => match self.tied(TieEnding::Nothing) {
                Some(names) => format!("A tie between {names}: {failed}."),
                None => format!("The count ended in a tie: {failed}."),
            },
            _ => return None,
        })
    }

    fn vacancies(self) -> Option<String> {
        let seats = self.0.vacant_seats;
        let reopened = if self.0.without_reopening == Some(true) { "" } else { ": nominations are re-opened" };
        (seats > 0).then(|| format!("{} vacant{reopened}.", pluralize(seats, "seat stays", "seats stay")))
    }

    /// Whether the explanations give the number of all vacant seats. The earlier counting rules miss those of "none of the above".
    fn explains_vacancies(self) -> bool {
        let all = self.0.vacant_seats.saturating_add(self.0.unfilled_seats);
        !self.0.kind.is_proposal() && self.0.findings().is_some_and(|found| found.vacant == all)
    }

    fn reopening(self) -> Option<String> {
        let seats = self.0.vacant_seats;
        let reopens = seats > 0 && self.0.without_reopening != Some(true);
        reopens.then(|| format!("Nominations are re-opened for {}.", pluralize(seats, "seat", "seats")))
    }

    fn unfilled(self) -> Option<String> {
        let seats = self.0.unfilled_seats;
        (seats > 0).then(|| format!("{} unfilled.", pluralize(seats, "seat is", "seats are")))
    }

    fn lot(self) -> Option<String> {
        Some(format!("A tie was decided by lot between {}.", self.tied(TieEnding::Lot)?))
    }

    /// Mentions the ties that the question's own rules have ended, for an account that does not explain them.
    fn own_ties(self) -> [Option<String>; 2] {
        [(TieEnding::Person, "a person"), (TieEnding::Rule, "the question's rules")]
            .map(|(ended_by, how)| Some(format!("A tie between {} was decided by {how}.", self.tied(ended_by)?)))
    }

    fn list_ties(self) -> Vec<String> {
        let name = |at: &u16| self.0.options.iter().find(|option| option.option == *at).map(|option| sanitize(&option.name));
        let names = |options: &[u16]| join_with_and(&options.iter().filter_map(name).collect::<Vec<_>>());
        let ties = self.0.ties.iter().filter(|tie| tie.ended_by == TieEnding::MoreVotes);
        ties.map(|tie| {
            let (tied, picked) = (names(&tie.between), names(&tie.picked));
            format!("{tied} were tied for the last seat. The higher number of votes decided in favour of {picked}.")
        })
        .collect()
    }

    /// Names the options in the ties that ended in this way, if there are any.
    fn tied(self, ended_by: TieEnding) -> Option<String> {
        let names: Vec<_> = self.0.tied(ended_by).map(|option| sanitize(&option.name)).collect();
        (!names.is_empty()).then(|| join_with_and(&names))
    }

    fn votes(self, units: u64) -> String {
        let (number, unit) = (self.0.scale().format(units), if self.is_scored() { "point" } else { "vote" });
        format!("{number} {unit}{}", if number == "1" { "" } else { "s" })
    }

    fn is_scored(self) -> bool {
        CountMethodId::from(self.0.method).form() == BallotForm::Scores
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
    let who = if thresholds.is_motion() { "the motion" } else { "a winner" };
    let blank = if thresholds.is_motion() { "abstentions" } else { "blank ballots" };
    let majority = match thresholds.majority() {
        Majority::Simple => Some(format!("{who} needs more than half of the {votes}; {blank} do not count")),
        Majority::TwoThirds => Some(format!("{who} needs two thirds of the {votes}; {blank} do not count")),
        Majority::Absolute => Some(format!("{who} needs more than half of the {votes} of the whole roll, however many vote")),
        _ => match thresholds.required() {
            Some(required) => Some(format!("{who} needs {required}")),
            None => thresholds.is_motion().then(|| MORE_FOR.to_owned()),
        },
    };
    let quorum = (thresholds.quorum_percent > 0).then(|| match thresholds.quorum_of() {
        QuorumOf::Voters => format!("it is valid if {} % of the voters take part", thresholds.quorum_percent),
        QuorumOf::Weight => format!("it is valid if {} % of all votes on the roll are cast, by weight", thresholds.quorum_percent),
    });
    // The majority alone decides a motion: with some, even a tie carries it.
    let tie = (thresholds.ties() == Ties::Fail && !thresholds.is_motion()).then(|| {
        let outcome = if is_proposal(contest) { "the motion has failed" } else { "none of those tied wins" };
        format!("if there is a tie, {outcome}")
    });
    let Settings { unranked, tie_order, .. } = contest.settings();
    let listed = (!tie_order.is_empty())
        .then(|| "if there is a tie, whoever is listed first wins: the order was drawn in advance".to_owned());
    let opinion =
        (unranked == Some(Unranked::NoOpinion)).then(|| "your ballot says nothing about anyone you leave unranked".to_owned());
    let mut lines: Vec<String> = [majority, quorum, tie, listed, opinion].into_iter().flatten().collect();
    let roles = contest.roles(Bylaws::none());
    for ((index, option), role) in (0u16..).zip(&contest.options).zip(&roles) {
        // Among answers, "none of these" is one more.
        if thresholds.reopen() == Some(index) || (*role == Role::NoneOfThese && roles.contains(&Role::Person)) {
            lines.push(format!("a seat that “{}” wins stays vacant", sanitize(&option.name)));
        }
    }
    lines
}

/// Warns of a motion whose options count against what they say.
pub(crate) fn describe_misleading_sides(sides: &MisleadingSides) -> String {
    format!(
        "WARNING: this result may not be what the voters meant. Because of the order of the options, votes for `{}` count in favour \
         of the motion, and votes for `{}` count against it.",
        sanitize(&sides.in_favour),
        sanitize(&sides.against)
    )
}

const fn reached(is_reached: bool) -> &'static str {
    if is_reached { "reached" } else { "missed" }
}

#[cfg(test)]
mod tests {
    use voting_core::Digest;
    use voting_core::ballot::Selection;
    use voting_core::count::Roll;
    use voting_core::election::{ElectionDefinition, Thresholds};
    use voting_core::tally::ElectionTally;
    use voting_core::testing::definition;

    use super::*;
    use crate::result::options_table;

    const TEN: Roll = Roll { voters: 10, weight: None };

    fn asked(names: &[&str], thresholds: Thresholds) -> Contest {
        Contest { thresholds, ..definition(1, names).contests.remove(0) }
    }

    /// Counts ballots, each of which has an option or is blank, and a weight.
    fn counted(contest: &Contest, roll: Roll, ballots: &[(Option<u16>, u64)]) -> ResultAccount {
        let rules = ElectionDefinition { contests: vec![contest.clone()], ..definition(1, &[]) };
        let mut tally = ElectionTally::new(&rules);
        for (option, weight) in ballots {
            tally.add(&rules, &[option.map_or(Selection::Blank, |option| Selection::Marks(vec![option]))], *weight).unwrap();
        }
        let (report, outcomes) = tally.count_for(roll, &rules, Digest([0; 32]));
        ResultAccount::of_count(contest, &report.contests[0], &outcomes[0], roll)
    }

    fn lines(contest: &Contest, options: &[u16]) -> String {
        let ballots: Vec<_> = options.iter().map(|option| (Some(*option), 1)).collect();
        Wording(&counted(contest, TEN, &ballots)).lines()
    }

    #[test]
    fn answers_are_not_elected() {
        let nobody = counted(&asked(&["Ada", "None of the above"], Thresholds::default()), TEN, &[(Some(1), 1)]);
        assert_eq!(Wording(&nobody).label(&nobody.options[0]), "1 vacant seat");
        assert!(Wording(&nobody).lines().ends_with("1 seat stays vacant.\n"));
        let no = counted(&asked(&["No", "Yes"], Thresholds::default()), TEN, &[(Some(0), 1)]);
        assert_eq!(Wording(&no).label(&no.options[0]), "wins");
    }

    #[test]
    fn a_motion_with_no_first_is_carried_with_a_warning() {
        let motion = |names: &[&str]| asked(names, Thresholds::default().as_motion());
        let text = lines(&motion(&["No", "Yes"]), &[0, 0, 1]);
        let warning = "votes for `No` count in favour of the motion, and votes for `Yes` count against it.\n";
        assert!(text.contains("The motion is carried.\nWARNING") && text.ends_with(warning), "{text}");
        let held = counted(&motion(&["No", "Yes"]), TEN, &[(Some(0), 1)]).announced();
        assert!(crate::disclosure::describe_verdicts(&[held]).contains(warning));
        assert!(!lines(&motion(&["Yes", "No"]), &[0, 0, 1]).contains("WARNING"));
    }

    #[test]
    fn a_vacancy_is_stated_once() {
        let mut account = counted(&asked(&["Ada", "None of the above"], Thresholds::default()), TEN, &[(Some(1), 1)]);
        account.findings = Some(serde_json::from_value(serde_json::json!({"vacant": 1})).unwrap());
        account.explanations = vec!["The count left 1 seat vacant.".to_owned()];
        assert_eq!(Wording(&account).lines(), "1 ballot\nThe count left 1 seat vacant.\n");
        account.without_reopening = None;
        assert_eq!(Wording(&account).lines(), "1 ballot\nThe count left 1 seat vacant.\nNominations are re-opened for 1 seat.\n");

        // The earlier counting rules seat "None of the above", so their findings have no vacancy.
        account.without_reopening = Some(true);
        account.findings = Some(serde_json::from_value(serde_json::json!({"vacant": 0})).unwrap());
        account.explanations = vec!["The substitute is Ada.".to_owned()];
        assert_eq!(Wording(&account).lines(), "1 ballot\nThe substitute is Ada.\n1 seat stays vacant.\n");
    }

    #[test]
    fn what_todays_count_would_decide_is_said() {
        let mut account = counted(&asked(&["Ada", "Bob"], Thresholds::default()), TEN, &[(Some(0), 1)]);
        let bob = serde_json::json!([{"name": "Bob", "option": 1, "seats": 1}]);
        let nobody = serde_json::json!([]);
        for (kind, winners, awaits_tie, said) in [
            (QuestionKind::Candidates, &bob, false, "elect Bob"),
            (QuestionKind::Candidates, &nobody, false, "elect nobody"),
            (QuestionKind::Candidates, &nobody, true, "wait for a person to decide a tie"),
            (QuestionKind::Candidates, &bob, true, "elect Bob, and wait for a person to decide a tie"),
            (QuestionKind::Lists, &bob, false, "elect Bob (1 seat)"),
            (QuestionKind::Motion, &bob, false, "carry the motion"),
            (QuestionKind::Motion, &nobody, false, "reject the motion"),
        ] {
            account.kind = kind;
            account.other_result =
                serde_json::from_value(serde_json::json!({"winners": winners, "awaits_tie": awaits_tie})).unwrap();
            let text = Wording(&account).lines();
            assert!(text.ends_with(&format!("{EARLIER_RULES} Today's count would {said}.\n")), "{text}");
        }
    }

    #[test]
    fn invalid_ballots_are_named_only_if_there_are_any() {
        let mut account = counted(&asked(&["Ada", "Bob"], Thresholds::default()), TEN, &[(Some(0), 1)]);
        assert!(!Wording(&account).lines().contains("invalid"));
        account.invalid = 2;
        assert!(Wording(&account).lines().contains("2 ballots are invalid and not counted"));
    }

    #[test]
    fn a_missed_quorum_is_said_and_no_majority_spoken_of() {
        let rules = asked(&["Yes", "No"], Thresholds { majority: Majority::Simple, quorum_percent: 50 });
        assert_eq!(
            Wording(&counted(&rules, TEN, &[(Some(0), 1), (Some(0), 1), (Some(1), 1), (None, 1)])).lines(),
            "4 ballots, 1 of them blank\nPercentages are of all ballots that are not blank: 3\n\
             quorum missed: 50 % of 10 voters are 5, and 4 have voted\nThe quorum was not reached: nothing is decided.\n"
        );
    }

    #[test]
    fn a_poll_elects_nobody() {
        let poll = asked(&["Pizza", "Sushi"], Thresholds::default().with_ties(Ties::Fail).with_quorum_of(QuorumOf::Weight));
        let last = |options: &[u16]| lines(&poll, options).lines().last().unwrap().to_owned();
        assert_eq!(last(&[0, 0, 1]), "Most votes: Pizza");
        assert_eq!(last(&[0, 1]), "A tie between Pizza and Sushi: nothing is decided.");
        assert_eq!(last(&[]), "No option received any votes: nothing is decided.");
    }

    #[test]
    fn motions_fail_and_people_are_not_elected() {
        let thresholds = Thresholds { majority: Majority::TwoThirds, quorum_percent: 0 };
        let (motion, people) = (asked(&["Yes", "No"], thresholds), asked(&["Ada", "Bob"], thresholds));
        let last = |rules: &Contest, options: &[u16]| lines(rules, options).lines().last().unwrap().to_owned();
        let without_lots = asked(&["Yes", "No"], Thresholds::default().with_ties(Ties::Fail));
        assert_eq!(last(&without_lots, &[0, 1]), "A tie between Yes and No: the motion has failed.");
        assert_eq!(last(&motion, &[0, 1]), "No option has the required majority: the motion has failed.");
        assert_eq!(last(&people, &[0, 1]), "No option has the required majority: nobody is elected.");
        assert_eq!(last(&people, &[]), "No option received any votes: nobody is elected.");
        assert_eq!(last(&people, &[0, 0, 1]), "majority of two thirds reached: 2 votes needed");
    }

    #[test]
    fn a_motion_is_rejected_even_if_its_opponents_have_the_majority() {
        let motion = asked(&["For", "Against"], Thresholds::default().with_required("3/4".parse().unwrap()).as_motion());
        let (carried, rejected) = (lines(&motion, &[0, 0]), lines(&motion, &[1, 1]));
        assert!(carried.ends_with("(at least 3/4 of the votes cast) reached: 2 votes needed\nThe motion is carried.\n"));
        assert!(rejected.ends_with("(at least 3/4 of the votes cast) missed: 2 votes needed\nThe motion is rejected.\n"));
        assert!(Wording(&counted(&motion, TEN, &[(Some(1), 1)])).lines_on("amendment").ends_with("The amendment is rejected.\n"));
    }

    #[test]
    fn a_motion_has_abstentions_and_no_blank_ballots() {
        let motion = asked(&["For", "Against"], Thresholds { majority: Majority::Simple, quorum_percent: 0 }.as_motion());
        for weight in [1, 5] {
            let account = counted(&motion, Roll { voters: 10, weight: Some(50) }, &[(Some(0), weight), (None, weight)]);
            let text = options_table(&account) + &Wording(&account).lines() + &rules(&motion).concat();
            assert!(text.contains("Abstentions") && !text.contains("blank") && !text.contains("Abstain"), "{text}");
        }
    }

    #[test]
    fn heads_and_weight_are_told_apart() {
        let rules = asked(
            &["Ada", "Bob"],
            Thresholds { majority: Majority::Absolute, quorum_percent: 50 }.with_quorum_of(QuorumOf::Weight),
        );
        assert_eq!(
            Wording(&counted(&rules, Roll { voters: 3, weight: Some(100) }, &[(Some(0), 70), (None, 20)])).lines(),
            "2 ballots with 90 votes, 20 of them blank\n\
             Percentages are of the total weight of the roll, cast or not: 100\n\
             quorum reached: 50 % of all votes on the roll (100 in total) are 50, and 90 were cast\n\
             absolute majority reached: 51 votes needed\n"
        );
    }

    #[test]
    fn what_is_usual_needs_no_words() {
        let usual = asked(&["Ada", "Bob"], Thresholds::default());
        assert!(rules(&usual).is_empty());
        assert_eq!(lines(&usual, &[0, 0, 0, 1]), "4 ballots\n");

        let strict = Thresholds { majority: Majority::Simple, quorum_percent: 40 }.with_ties(Ties::Fail);
        let [majority, quorum, tie] = rules(&asked(&["Yes", "No"], strict)).try_into().unwrap();
        assert!(
            majority.contains("more than half") && quorum.contains("40 % of the voters") && tie.contains("the motion has failed")
        );
        assert!(rules(&asked(&["Ada", "Bob"], strict))[2].contains("none of those tied wins"));
    }
}
