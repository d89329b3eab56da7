//! Lays out the rules of a contest, and the account of its result.

use voting_client::api::motions::is_proposal;
use voting_client::api::{
    MisleadingSides, OptionAccount, OptionMark, PlainVerdict, QuestionKind, QuorumBase, ResultAccount, UnopenedEffectModel,
};
use voting_core::count::bylaws::Bylaws;
use voting_core::count::{QuorumOf, Role, Settings, Ties, Unranked};
use voting_core::election::{BallotForm, Contest, Terms};
use voting_gateway_statements::counted::{Counted, lacks_support, majority, misleading_sides, weights};
use voting_wording::{Language, Rule};

use crate::output::pluralize;

/// The choice that leaves a motion blank. Its figure is called abstentions.
pub(crate) const ABSTAIN: &str = "Abstain";

/// Words an account, from a server or a bundle.
#[derive(Clone, Copy)]
pub(crate) struct Wording<'a>(pub(crate) &'a ResultAccount);

impl Wording<'_> {
    #[cfg(test)]
    fn lines(self) -> String {
        self.lines_on(false)
    }

    /// Returns the lines to print below the table of options.
    pub(crate) fn lines_on(self, is_amendment: bool) -> String {
        let account = self.0;
        let language = Language::ENGLISH;
        let counted = Counted { account, shown: &[], language };
        let mut lines = Vec::new();
        if counted.has_special_rule() {
            lines.push(counted.rule(account.has_rules_to_state()));
        }
        lines.extend(counted.struck());
        lines.push(counted.ballots());
        lines.extend(counted.paper());

        // Explained findings have the quorums, the ties and the seats that nobody holds.
        let is_explained = account.findings.is_some() && !account.explanations.is_empty();
        if account.verdict != PlainVerdict::Withheld {
            lines.extend(counted.shares());
            if !is_explained && let Some((figures, quorum)) = counted.quorum().zip(account.quorum) {
                lines.push(format!("{figures} · {}", quorum_rule(quorum.percent, quorum.of == QuorumBase::Weight)));
            }
            lines.extend(counted.needed());
            if !is_explained {
                lines.extend(account.ties.iter().map(|tie| counted.tie(tie)));
            }
            lines.extend(account.explanations.iter().cloned());
        }
        match account.verdict {
            PlainVerdict::Pending => {}
            PlainVerdict::NoQuorum if is_explained => {}
            _ if is_amendment => lines.push(language.verdict_on_amendment(&counted.verdict())),
            _ => lines.push(language.verdict(&counted.verdict())),
        }
        if !is_explained || !self.explains_vacancies() {
            lines.extend(counted.vacancies(account.unfilled_seats));
        } else if account.without_reopening.is_none() {
            lines.extend(language.vacancies(account.vacant_seats, 0));
        }
        lines.extend(counted.unopened());
        if account.unopened.is_some_and(|unopened| unopened.effect == Some(UnopenedEffectModel::Decisive)) {
            lines.push("Hold the vote again.".to_owned());
        }
        lines.extend(account.misleading_sides.as_ref().map(describe_misleading_sides));
        lines.extend(counted.other_result().map(|other| other + " The certified result stands."));
        lines.into_iter().map(|line| line + "\n").collect()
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

    fn why_passed_over(self, option: &OptionAccount) -> &'static str {
        if self.0.findings().is_some_and(|findings| lacks_support(option, &findings)) {
            "too little support"
        } else {
            "passed over"
        }
    }

    /// Whether the explanations give the number of all vacant seats. The earlier counting rules miss those of "none of the above".
    fn explains_vacancies(self) -> bool {
        let all = self.0.vacant_seats.saturating_add(self.0.unfilled_seats);
        !self.0.kind.is_proposal() && self.0.findings().is_some_and(|found| found.vacant == all)
    }
}

/// Says who may answer a contest.
pub(crate) fn describe_audience(name: &str, voters: u64) -> String {
    let language = Language::ENGLISH;
    language.say("result-rule-audience", &[("name", name), ("count", &language.number(voters))])
}

/// Returns one line for each usual rule of the question with the index `at` that differs from the default.
pub(crate) fn rules(contest: &Contest, terms: &Terms, at: usize) -> Vec<String> {
    let language = Language::ENGLISH;
    let thresholds = contest.thresholds;
    let mut lines = Vec::new();
    // Beside such a condition, "more for than against" would pass for the majority. The question's own rules state both.
    let has_own_majority = terms.bylaws(at).conditions.iter().any(|condition| condition.measure.is_per_option());
    if let Some(required) = thresholds.required() {
        let mut rule = Rule::new("", contest.seats);
        rule.is_motion = thresholds.is_motion();
        rule.has_points = contest.method.form() == BallotForm::Scores;
        // A majority names the group, and not its size.
        rule.audience = terms.audience_name(at).map(|name| (name, 0));
        let needed = language.majority(majority(required.into(), terms.vote().is_some()), rule);
        lines.push(language.labelled("minutes-question-needed", &needed));
    } else if thresholds.is_motion() && !has_own_majority {
        lines.push(more_for());
    }
    if thresholds.quorum_percent > 0 {
        let is_by_weight = thresholds.quorum_in_effect(terms.question(at).is_by_head) == QuorumOf::Weight;
        let needed = quorum_rule(thresholds.quorum_percent, is_by_weight);
        lines.push(language.labelled("minutes-facts-quorum", &needed));
    }
    // The majority alone decides a motion: with some, even a tie carries it.
    if thresholds.ties() == Ties::Fail && !thresholds.is_motion() {
        lines.push(language.text(if is_proposal(contest) { "sentence-motion-ties-fail" } else { "sentence-ties-fail" }));
    }
    let Settings { unranked, tie_order, .. } = contest.settings();
    if !tie_order.is_empty() {
        let effect = if contest.method.transfers_votes() {
            "wins a tie for a seat, but drops out in a tie for last place"
        } else {
            "wins a tie"
        };
        lines.push(format!("Whoever is listed first {effect}: the order was fixed in advance."));
    }
    if unranked == Some(Unranked::NoOpinion) {
        lines.push("Your ballot says nothing about anyone you leave unranked.".to_owned());
    }
    let roles = contest.roles(Bylaws::none());
    for ((index, option), role) in (0u16..).zip(&contest.options).zip(&roles) {
        // Among answers, "none of these" is one more.
        if thresholds.reopen() == Some(index) || (*role == Role::NoneOfThese && roles.contains(&Role::Person)) {
            lines.push(format!("A seat that “{}” wins stays vacant.", option.name));
        }
    }
    lines.extend(weights(terms, at, language));
    lines
}

/// States the rule of an amendment, and of a motion that names no majority.
pub(crate) fn more_for() -> String {
    Language::ENGLISH.labelled("minutes-question-needed", &Language::ENGLISH.text("result-rule-more-for"))
}

/// Writes `at least 50% of those entitled`.
fn quorum_rule(percent: u8, is_by_weight: bool) -> String {
    let language = Language::ENGLISH;
    let base = language.text(if is_by_weight { "sentence-of-votes-entitled" } else { "sentence-of-entitled" });
    language.say("mail-notice-at-least", &[("part", &language.percent(&percent.to_string())), ("base", &base)])
}

/// Warns of a motion whose options count against what they say.
pub(crate) fn describe_misleading_sides(sides: &MisleadingSides) -> String {
    format!("WARNING: {}", misleading_sides(sides, Language::ENGLISH))
}

#[cfg(test)]
mod tests {
    use voting_core::Digest;
    use voting_core::ballot::Selection;
    use voting_core::count::Roll;
    use voting_core::election::{ElectionDefinition, Majority, Question, Thresholds};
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
        assert!(Wording(&nobody).lines().ends_with("Nobody is elected.\n1 seat is not filled.\n"));
        let no = counted(&asked(&["No", "Yes"], Thresholds::default()), TEN, &[(Some(0), 1)]);
        assert_eq!(Wording(&no).label(&no.options[0]), "wins");
    }

    #[test]
    fn a_motion_with_no_first_is_carried_with_a_warning() {
        let motion = |names: &[&str]| asked(names, Thresholds::default().as_motion());
        let text = lines(&motion(&["No", "Yes"]), &[0, 0, 1]);
        let warning = "votes for “No” count in favour of the motion, and votes for “Yes” count against it.\n";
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
        assert_eq!(Wording(&account).lines(), "Ballots: 1\nThe count left 1 seat vacant.\nNobody is elected.\n");
        account.without_reopening = None;
        assert_eq!(
            Wording(&account).lines(),
            "Ballots: 1\nThe count left 1 seat vacant.\nNobody is elected.\n1 seat stays vacant, and nominations re-open.\n"
        );

        // The earlier counting rules seat "None of the above", so their findings have no vacancy.
        account.without_reopening = Some(true);
        account.findings = Some(serde_json::from_value(serde_json::json!({"vacant": 0})).unwrap());
        account.explanations = vec!["The substitute is Ada.".to_owned()];
        assert_eq!(Wording(&account).lines(), "Ballots: 1\nThe substitute is Ada.\nNobody is elected.\n1 seat is not filled.\n");
    }

    #[test]
    fn what_todays_count_would_decide_is_said() {
        let mut account = counted(&asked(&["Ada", "Bob"], Thresholds::default()), TEN, &[(Some(0), 1)]);
        let bob = serde_json::json!([{"name": "Bob", "option": 1, "seats": 1}]);
        let nobody = serde_json::json!([]);
        for (kind, winners, awaits_tie, said) in [
            (QuestionKind::Candidates, &bob, false, "would elect Bob."),
            (QuestionKind::Candidates, &nobody, false, "would elect nobody."),
            (QuestionKind::Candidates, &nobody, true, "a person would have to decide a tie."),
            (QuestionKind::Candidates, &bob, true, "would elect Bob. A person would then have to decide a tie."),
            (QuestionKind::Lists, &bob, false, "would elect Bob (Seats: 1)."),
            (QuestionKind::Motion, &bob, false, "the motion would be carried."),
            (QuestionKind::Motion, &nobody, false, "the motion would not be carried."),
        ] {
            account.kind = kind;
            account.other_result =
                serde_json::from_value(serde_json::json!({"winners": winners, "awaits_tie": awaits_tie})).unwrap();
            let text = Wording(&account).lines();
            assert!(text.contains("This result was certified under the earlier counting rules. "), "{text}");
            assert!(text.ends_with(&format!("{said} The certified result stands.\n")), "{text}");
        }
    }

    #[test]
    fn only_decisive_sealed_ballots_call_for_another_vote() {
        let mut account = counted(&asked(&["Ada", "Bob"], Thresholds::default()), TEN, &[(Some(0), 1)]);
        for effect in ["harmless", "not-ruled-out", "decisive"] {
            let unopened = serde_json::json!({"contest": 0, "ballots": 2, "weight": 2, "effect": effect});
            account.unopened = serde_json::from_value(unopened).unwrap();
            assert_eq!(Wording(&account).lines().contains("Hold the vote again."), effect == "decisive");
        }
    }

    #[test]
    fn invalid_ballots_are_named_only_if_there_are_any() {
        let mut account = counted(&asked(&["Ada", "Bob"], Thresholds::default()), TEN, &[(Some(0), 1)]);
        assert!(!Wording(&account).lines().contains("Invalid"));
        account.invalid = 2;
        assert!(Wording(&account).lines().contains("Invalid: 2"));
    }

    #[test]
    fn a_missed_quorum_is_said_and_no_majority_spoken_of() {
        let rules = asked(&["Yes", "No"], Thresholds { majority: Majority::Simple, quorum_percent: 50 });
        assert_eq!(
            Wording(&counted(&rules, TEN, &[(Some(0), 1), (Some(0), 1), (Some(1), 1), (None, 1)])).lines(),
            "Rule: More than half of the votes cast, not counting blank ballots\nBallots: 4\nBlank: 1\nBase for percentages: 3\n\
             Quorum: not met (members: 4, needed: 5) · at least 50% of those entitled\n\
             Nothing is decided, because the quorum was not met.\n"
        );
    }

    #[test]
    fn a_poll_elects_nobody() {
        let poll = asked(&["Pizza", "Sushi"], Thresholds::default().with_ties(Ties::Fail).with_quorum_of(QuorumOf::Weight));
        let last = |options: &[u16]| lines(&poll, options).lines().last().unwrap().to_owned();
        assert_eq!(last(&[0, 0, 1]), "Most votes: Pizza");
        assert_eq!(last(&[0, 1]), "Nothing is decided, because the vote is tied.");
        assert!(lines(&poll, &[0, 1]).contains("Pizza and Sushi were tied."));
        assert_eq!(last(&[]), "Nothing is decided, because no valid votes were cast.");
    }

    #[test]
    fn motions_fail_and_people_are_not_elected() {
        let thresholds = Thresholds { majority: Majority::TwoThirds, quorum_percent: 0 };
        let (motion, people) = (asked(&["Yes", "No"], thresholds), asked(&["Ada", "Bob"], thresholds));
        let last = |rules: &Contest, options: &[u16]| lines(rules, options).lines().last().unwrap().to_owned();
        let without_lots = asked(&["Yes", "No"], Thresholds::default().with_ties(Ties::Fail));
        assert_eq!(last(&without_lots, &[0, 1]), "The motion fails, because the vote is tied.");
        assert!(lines(&without_lots, &[0, 1]).contains("Yes and No were tied."));
        assert_eq!(last(&motion, &[0, 1]), "The motion fails, because no answer reached the required majority.");
        assert_eq!(last(&people, &[0, 1]), "Nobody is elected, because nobody reached the required majority.");
        assert_eq!(last(&people, &[]), "Nothing is decided, because no valid votes were cast.");
        let won = lines(&people, &[0, 0, 1]);
        assert!(won.starts_with("Rule: At least two thirds") && won.ends_with("Majority needed: 2\nElected: Ada\n"), "{won}");
    }

    #[test]
    fn a_motion_is_rejected_even_if_its_opponents_have_the_majority() {
        let motion = asked(&["For", "Against"], Thresholds::default().with_required("3/4".parse().unwrap()).as_motion());
        let (carried, rejected) = (lines(&motion, &[0, 0]), lines(&motion, &[1, 1]));
        assert!(carried.starts_with("Rule: At least three quarters of the votes cast"));
        assert!(carried.ends_with("Majority needed: 2\nThe motion is carried.\n"));
        assert!(rejected.ends_with("Majority needed: 2\nThe motion is rejected.\n"));
        assert!(Wording(&counted(&motion, TEN, &[(Some(1), 1)])).lines_on(true).ends_with("The amendment is rejected.\n"));
    }

    #[test]
    fn a_motion_has_abstentions_and_no_blank_ballots() {
        let motion = asked(&["For", "Against"], Thresholds { majority: Majority::Simple, quorum_percent: 0 }.as_motion());
        for weight in [1, 5] {
            let account = counted(&motion, Roll { voters: 10, weight: Some(50) }, &[(Some(0), weight), (None, weight)]);
            let text = options_table(&account) + &Wording(&account).lines() + &rules(&motion, &Terms::default(), 0).concat();
            assert_eq!(text.matches("Abstentions").count(), 1, "{text}");
            assert!(!text.to_lowercase().contains("blank") && !text.contains("Abstain"), "{text}");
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
            "Rule: More than half of the votes of everyone entitled to vote\nBallots: 2 (votes: 90)\nBlank: 20\n\
             Base for percentages: 100\nQuorum: met (votes: 90, needed: 50) · at least 50% of the votes of those entitled\n\
             Majority needed: 51\nElected: Ada\n"
        );
    }

    #[test]
    fn a_quorum_that_counts_heads_is_not_stated_in_votes() {
        let thresholds = Thresholds { quorum_percent: 60, ..Thresholds::default() }.with_quorum_of(QuorumOf::Weight);
        let contest = asked(&["Ada", "Bob"], thresholds);
        let by_head = Terms::default().with_questions(Vec::new(), vec![Question { is_by_head: true, ..Question::default() }]);
        assert_eq!(rules(&contest, &by_head, 0)[0], "Quorum: at least 60% of those entitled");
        assert_eq!(rules(&contest, &Terms::default(), 0)[0], "Quorum: at least 60% of the votes of those entitled");
    }

    #[test]
    fn what_is_usual_needs_no_words() {
        let rules = |contest: &Contest| rules(contest, &Terms::default(), 0);
        let usual = asked(&["Ada", "Bob"], Thresholds::default());
        assert!(rules(&usual).is_empty());
        assert_eq!(lines(&usual, &[0, 0, 0, 1]), "Ballots: 4\nElected: Ada\n");

        let strict = Thresholds { majority: Majority::Simple, quorum_percent: 40 }.with_ties(Ties::Fail);
        let [majority, quorum, tie] = rules(&asked(&["Yes", "No"], strict)).try_into().unwrap();
        assert!(
            majority.contains("More than half") && quorum.contains("40% of those entitled") && tie.contains("not carry the motion")
        );
        assert!(rules(&asked(&["Ada", "Bob"], strict))[2].contains("none of those tied wins"));
    }
}
