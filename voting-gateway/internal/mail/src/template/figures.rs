//! The account of a result, in words and figures for a mail.

use voting_api::{DecidingFigure, OptionAccount, OptionMark, PlainVerdict, QuestionKind, ResultAccount, Scale, TieEnding};
use voting_core::count::working::Working;
use voting_core::count::{CountMethodId, Edition, Round};
use voting_core::election::Contest;
use voting_gateway_statements::counted::{Counted, misleading_sides, with_detail};
use voting_wording::Verdict;

use super::Language;
use super::own_rules::{self, OwnRules};
use crate::{one_line, tidy_lines};

/// The result of one question, or a decision without ballots.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Figures {
    pub(super) title: String,
    /// What was decided on, unless the title says it.
    pub(super) wording: String,
    pub(super) outcome: String,
    /// The headings of the names and of the numbers.
    pub(super) columns: [String; 2],
    pub(super) rows: Vec<Row>,
    /// What the question's own rules did to the result.
    pub(super) explanations: Vec<String>,
    pub(super) note: String,
    pub(super) rule: String,
    /// Those rules, read back.
    pub(super) own_rules: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) name: String,
    /// The votes, and their share if one applies.
    pub(super) votes: String,
    pub(super) has_won: bool,
}

/// What to say of a question in place of its count's verdict, because that is not the last word.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    /// The index of the question.
    pub contest: u16,
    pub text: String,
}

pub(super) struct Question<'a> {
    pub(super) account: &'a ResultAccount,
    /// The contest in the reader's language.
    pub(super) texts: &'a Contest,
    pub(super) marked_options: &'a [(String, String)],
    pub(super) working: &'a Working,
    pub(super) edition: Edition,
    /// Those of the last count.
    pub(super) rounds: &'a [Round],
    pub(super) language: Language,
    /// That of the roll.
    pub(super) scale: Scale,
    pub(super) is_in_meeting: bool,
    /// Takes the place of the verdict, and of the seats that it leaves unfilled.
    pub(super) statement: Option<&'a str>,
    pub(super) is_amendment: bool,
}

impl Question<'_> {
    pub(super) fn figures(&self, max_rows: usize) -> Figures {
        let (account, language) = (self.account, self.language);
        let unit = match account.figure {
            DecidingFigure::Points => "result-points",
            DecidingFigure::FirstPreferences => "result-first-preferences",
            DecidingFigure::FinalRound => "result-final-round",
            DecidingFigure::Victories => "result-victories",
            _ => "result-votes",
        };
        let verdict = self.counted().verdict();
        let (title, outcome, rule) = (one_line(&self.texts.title), self.outcome(&verdict), self.rule());
        let own_rules = self.own().rules();
        let explanations = self.counted().other_result().into_iter().chain(self.own().explanations()).collect();
        let columns = [language.text("result-option"), language.text(unit)];
        if account.verdict == PlainVerdict::Withheld {
            let note = self.counted().unopened().unwrap_or_default();
            return Figures { title, outcome, columns, note, rule, own_rules, ..Figures::default() };
        }
        let mut rows = self.rows();
        let mut note = vec![language.say("mail-figures-ballots", &[("ballots", &language.number(account.ballots))])];
        if account.blank > 0 && !self.is_motion() {
            note.push(language.labelled("result-blank", &self.counted().votes(account.blank)) + ".");
        }
        note.extend(self.quota());
        let withdrawn = account.options.iter().filter(|option| option.mark == Some(OptionMark::Withdrawn));
        note.extend(withdrawn.map(|option| language.labelled("result-withdrawn", &self.name(option)) + "."));
        let unfilled = if self.statement.is_some() { 0 } else { account.unfilled_seats };
        note.extend(self.counted().vacancies(unfilled));
        note.extend(self.counted().unopened());
        // The explanations of findings have every tie.
        let has_lot = account.findings.is_none() && account.tied(TieEnding::Lot).next().is_some();
        note.extend(has_lot.then(|| language.text("result-tie-lot")));
        note.extend((rows.len() > max_rows).then(|| language.text("mail-figures-more")));
        rows.truncate(max_rows);
        Figures { title, outcome, columns, rows, explanations, note: note.join(" "), rule, own_rules, ..Figures::default() }
    }

    /// Nothing here may hint at the figures: no order of finishing, and no reason why nobody has won.
    pub(super) fn outcome_only(&self) -> Figures {
        let caveat = self.account.announced().inconclusive.and_then(|_| self.counted().unopened());
        Figures {
            title: one_line(&self.texts.title),
            outcome: self.outcome(&self.counted().announced()),
            note: caveat.into_iter().chain([self.language.text("result-outcome-only")]).collect::<Vec<_>>().join(" "),
            rule: self.rule(),
            own_rules: self.own().rules(),
            explanations: self.own().missed_quorum(),
            ..Figures::default()
        }
    }

    fn own(&self) -> OwnRules<'_> {
        let Self { account, texts: contest, marked_options, working, edition, scale, is_in_meeting, language, .. } = *self;
        OwnRules { account, contest, marked_options, working, edition, scale, is_in_meeting, language: *language }
    }

    fn counted(&self) -> Counted<'_> {
        self.own().counted()
    }

    /// States the quota of a single transferable vote.
    fn quota(&self) -> Option<String> {
        let quota = self.rounds.last()?.quota?;
        if CountMethodId::from(self.account.method).fills_one_seat() {
            return None;
        }
        let is_the_only_one = self.working.earlier.is_empty() && self.rounds.iter().all(|round| round.quota == Some(quota));
        let label = if is_the_only_one { "result-quota" } else { "result-last-quota" };
        Some(self.language.labelled(label, &self.language.decimal(&self.account.scale().format_amount(quota))) + ".")
    }

    fn outcome(&self, verdict: &Verdict) -> String {
        let language = self.language;
        let outcome = match self.statement {
            Some(statement) => tidy_lines(statement),
            None if self.is_amendment => one_line(&language.verdict_on_amendment(verdict)),
            None => one_line(&language.verdict(verdict)),
        };
        match &self.account.misleading_sides {
            Some(sides) => format!("{outcome}\n{}", one_line(&misleading_sides(sides, *language))),
            None => outcome,
        }
    }

    fn rule(&self) -> String {
        one_line(&self.counted().rule(!self.own().rules().is_empty()))
    }

    fn rows(&self) -> Vec<Row> {
        let row = |option: &OptionAccount| Row {
            name: one_line(&with_detail(&self.name(option), option.list.as_deref())),
            votes: self.figure(option),
            has_won: option.mark == Some(OptionMark::Won),
        };
        let abstentions = self.is_motion().then(|| Row {
            name: self.language.text("result-abstentions"),
            votes: self.counted().votes(self.account.blank),
            has_won: false,
        });
        let standing = self.account.options.iter().filter(|option| option.mark != Some(OptionMark::Withdrawn));
        standing.map(row).chain(abstentions).collect()
    }

    fn figure(&self, option: &OptionAccount) -> String {
        let has_figure = own_rules::has_deciding_figure(self.account, option);
        if option.mark == Some(OptionMark::Excluded) {
            let excluded = self.language.text("result-excluded");
            let votes = self.language.decimal(&option.deciding);
            // The loser of a final tie keeps the figure at that tie.
            return if has_figure && votes != "0" { format!("{votes} ({excluded})") } else { excluded };
        }
        if !has_figure {
            let votes = self.counted().votes(option.votes);
            let id = if option.left_out.is_some() { "mail-figures-left-out" } else { "mail-figures-passed-on" };
            return self.language.say(id, &[("votes", &votes)]);
        }
        let share = option.share.as_ref().map(|share| format!(" ({})", self.language.percent(share)));
        let votes = match option.against {
            Some(no) => self
                .language
                .say("mail-figures-yes-no", &[("yes", &self.counted().votes(option.votes)), ("no", &self.counted().votes(no))]),
            None => self.language.decimal(&option.deciding),
        };
        votes + &share.unwrap_or_default()
    }

    fn name(&self, option: &OptionAccount) -> String {
        // "For" would be the opposite of what those voters chose.
        let has_sides = self.is_motion() && self.account.misleading_sides.is_none();
        match (has_sides, option.option) {
            (true, 0) => self.language.text("result-for"),
            (true, _) => self.language.text("result-against"),
            (false, _) => one_line(&self.counted().name(option)),
        }
    }

    fn is_motion(&self) -> bool {
        self.account.kind == QuestionKind::Motion
    }
}

#[cfg(test)]
mod tests {
    use std::sync::LazyLock;

    use voting_core::Digest;
    use voting_core::ballot::Selection;
    use voting_core::count::bylaws::Bylaws;
    use voting_core::count::{BallotForm, Roll, Thresholds};
    use voting_core::election::{Charter, ElectionDefinition, Phase};
    use voting_core::entry::Act;
    use voting_core::ranking::Ranking;
    use voting_core::tally::ElectionTally;
    use voting_core::testing::chain::pseudonym;
    use voting_core::testing::sealed::SealedChain;
    use voting_core::testing::{TestChain, definition};

    use super::*;
    use crate::template::{Caption, Results};

    static NO_WORKING: LazyLock<Working> = LazyLock::new(Working::default);

    fn question<'a>(account: &'a ResultAccount, texts: &'a Contest) -> Question<'a> {
        Question {
            account,
            texts,
            marked_options: &[],
            working: &NO_WORKING,
            edition: Edition::LATEST,
            rounds: &[],
            language: Language::ENGLISH,
            scale: Scale::WHOLE,
            is_in_meeting: false,
            statement: None,
            is_amendment: false,
        }
    }

    /// Counts ballots with these weights, on a roll of three.
    fn account_of(contest: &Contest, ballots: &[(u64, Selection)]) -> ResultAccount {
        let rules = ElectionDefinition { contests: vec![contest.clone()], ..definition(1, &[]) };
        let mut tally = ElectionTally::new(&rules);
        for (weight, selection) in ballots {
            tally.add(&rules, std::slice::from_ref(selection), *weight).unwrap();
        }
        let roll = Roll { voters: 3, weight: None };
        let (report, outcomes) = tally.count_for(roll, &rules, Digest::ZERO);
        ResultAccount::of_count(contest, &report.contests[0], &outcomes[0], roll)
    }

    #[test]
    fn a_ranked_count_shows_the_round_that_decided() {
        let texts = Contest::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob", "Cyd"]);
        let ballots = [(22, Ranking::strict([0])), (28, Ranking::strict([1])), (13, Ranking::strict([2, 0]))];
        let account = account_of(&texts, &ballots.map(|(weight, ranking)| (weight, Selection::Ranking(ranking))));
        let figures = question(&account, &texts).figures(15);
        let rows: Vec<_> = figures.rows.iter().map(|row| format!("{} {}", row.name, row.votes)).collect();
        assert_eq!(rows, ["Ada 35", "Bob 28", "Cyd excluded"]);
        assert_eq!((figures.outcome.as_str(), figures.columns[1].as_str()), ("Elected: Ada", "Votes in the final round"));
        assert_eq!(figures.rule, "Rule: Instant runoff");
    }

    #[test]
    fn a_motion_that_lists_no_first_keeps_the_names_of_its_options() {
        let texts = Contest { thresholds: Thresholds::default().as_motion(), ..Contest::motion("Roof", ["No", "Yes"]) };
        let account = account_of(&texts, &[(4, Selection::Marks(vec![0])), (1, Selection::Marks(vec![1]))]);
        let names: Vec<_> = question(&account, &texts).figures(15).rows.into_iter().map(|row| row.name).collect();
        assert_eq!(names, ["No", "Yes", "Abstentions"]);
    }

    #[test]
    fn an_announced_outcome_has_no_figures_and_no_order_of_finishing() {
        let texts = Contest { seats: 2, ..Contest::new("Board", CountMethodId::Approval, ["Ada", "Bob", "Cyd"]) };
        let account = account_of(&texts, &[(1, Selection::Marks(vec![0, 2])), (1, Selection::Marks(vec![2]))]);
        let figures = question(&account, &texts).outcome_only();
        assert_eq!((&*figures.outcome, figures.rows.len()), ("Elected: Ada and Cyd", 0));
        assert!(figures.note.starts_with("Only the outcome was announced."), "{figures:?}");
    }

    /// Holds an open election whose voters have these weights and marks, and returns the contest with its account.
    fn under_rules(contest: Contest, rules: &str, ballots: &[(u64, &[u16])]) -> (Contest, ResultAccount) {
        let election = held(&contest, rules, ballots);
        (contest, ResultAccount::of_election(election.election(), Scale::WHOLE).remove(0))
    }

    /// Its ballots are rankings if the method counts those. It names no edition, so the first counts it.
    fn held(contest: &Contest, rules: &str, ballots: &[(u64, &[u16])]) -> SealedChain {
        let bylaws: Bylaws = serde_json::from_str(rules).unwrap();
        let charter = Charter::from(ElectionDefinition { contests: vec![contest.clone()], ..definition(1, &[]) });
        let (id, voters) = (charter.definition.id, || (0_u64..).zip(ballots));
        let mut election = SealedChain { chain: TestChain::new(1), id, dealers: Vec::new() };
        let weight = ballots.iter().map(|(weight, _)| weight).sum();
        let charter = if bylaws.is_empty() { charter } else { charter.with_bylaws(vec![bylaws]) };
        election.act(charter.into_act()).unwrap();
        election.act(Act::WeighRoll { size: ballots.len() as u64, weight }).unwrap();
        election.advance(Phase::Ready).unwrap();
        let certified = election.chain.certification(id, voters().map(|(voter, (weight, _))| (pseudonym(voter), *weight, voter)));
        election.chain.append(&[certified]).unwrap();
        election.advance(Phase::Scheduled).unwrap();
        election.advance(Phase::Open).unwrap();
        let selection = |options: &[u16]| match contest.method.form() {
            BallotForm::Ranking => Selection::Ranking(Ranking::strict(options.iter().copied())),
            _ => Selection::Marks(options.to_vec()),
        };
        let cast: Vec<_> = voters().map(|(voter, (_, options))| election.vote(voter, 1, vec![selection(options)])).collect();
        election.chain.append(&cast).unwrap();
        election.advance(Phase::Closed).unwrap();
        election.chain.certify_and_publish(id).unwrap();
        election
    }

    /// Returns what a mail says of such an election, and its rows as texts.
    fn mailed(contest: &Contest, rules: &str, ballots: &[(u64, &[u16])]) -> (Figures, Vec<String>) {
        let mut results = Results::new(Scale::WHOLE, Language::ENGLISH);
        assert!(results.add_counted(held(contest, rules, ballots).election(), false, &[], Caption::default()));
        let figures = results.finish().remove(0);
        let rows = figures.rows.iter().map(|row| format!("{} {}", row.name, row.votes)).collect();
        (figures, rows)
    }

    #[test]
    fn a_recount_has_its_quota_and_gives_nobody_a_zero() {
        let (figures, rows) = mailed(
            &Contest { seats: 2, ..Contest::new("Board", CountMethodId::ScottishStv, ["Ada", "Bob", "Cyd", "Dan"]) },
            r#"{"limits": [{"label": "employer", "at_most": 1}], "stv_limits": "recount",
                "candidates": [{"name": "Ada", "employer": "Acme"}, {"name": "Bob", "employer": "Acme"}]}"#,
            &[(40, &[0]), (35, &[1, 3]), (15, &[2]), (10, &[3])],
        );
        assert_eq!(rows, ["Dan 45", "Ada 40", "Cyd 15", "Bob left out (first preferences: 35)"]);
        assert!(figures.note.contains("Quota in the last step: 34."), "{figures:?}");
    }

    #[test]
    fn a_poll_has_most_votes_or_a_tie() {
        use voting_core::count::{QuorumOf, Thresholds, Ties};

        let thresholds = Thresholds::default().with_ties(Ties::Fail).with_quorum_of(QuorumOf::Weight);
        let poll = Contest { thresholds, ..Contest::new("Lunch", CountMethodId::Plurality, ["Pizza", "Sushi"]) };
        assert_eq!(mailed(&poll, "{}", &[(2, &[0]), (1, &[1])]).0.outcome, "Most votes: Pizza");
        assert_eq!(mailed(&poll, "{}", &[(1, &[0]), (1, &[1])]).0.outcome, "Nothing is decided, because the vote is tied.");
    }

    #[test]
    fn a_final_tie_keeps_its_figures() {
        let contest = Contest::new("Chair", CountMethodId::ScottishStv, ["Ada", "Bob"]);
        let (figures, rows) = mailed(&contest, "{}", &[(16, &[0]), (16, &[1])]);
        assert!(rows[0].ends_with(" 16") && rows[1].ends_with(" 16 (excluded)"), "{rows:?}");
        assert!(figures.note.contains("Quota: 17.") && figures.note.contains("decided by lot"), "{figures:?}");
    }

    #[test]
    fn a_result_of_the_earlier_rules_names_todays_winners() {
        let names = ["Ada", "None of the above", "Bob", "Cyd"];
        let contest = Contest { seats: 3, ..Contest::new("Board", CountMethodId::Approval, names) };
        let (figures, _) = mailed(&contest, "{}", &[(5, &[0]), (4, &[1]), (2, &[2])]);
        assert_eq!(figures.outcome, "Elected: Ada and Bob");
        assert!(figures.note.contains("1 seat is not filled.") && !figures.note.contains("nominations"), "{figures:?}");
        let other = "This result was certified under the earlier counting rules. Today’s counting rules would elect Ada.";
        assert_eq!(figures.explanations, [other]);
    }

    #[test]
    fn an_abstention_that_wins_a_seat_is_not_elected() {
        let contest = Contest { seats: 2, ..Contest::new("Board", CountMethodId::Approval, ["Ada", "Abstain", "Bob"]) };
        let (figures, _) = mailed(&contest, "{}", &[(5, &[0]), (4, &[1]), (2, &[2])]);
        assert_eq!(figures.outcome, "Elected: Ada");
        assert!(figures.note.contains("1 seat is not filled.") && !figures.note.contains("nominations"), "{figures:?}");
    }

    #[test]
    fn a_motion_with_no_first_has_a_warning_even_without_its_figures() {
        let mut texts = Contest::motion("Roof", ["No", "Yes"]);
        texts.thresholds = texts.thresholds.as_motion();
        let account = account_of(&texts, &[(1, Selection::Marks(vec![0]))]);
        let carried = Language::ENGLISH.verdict(&Verdict::Carried);
        let warning = "This result may not be what the voters meant. Because of the order of the options, votes for “No” count in \
                       favour of the motion, and votes for “Yes” count against it.";
        for figures in [question(&account, &texts).figures(15), question(&account, &texts).outcome_only()] {
            assert_eq!(figures.outcome, format!("{carried}\n{warning}"));
        }
    }

    #[test]
    fn own_rules_are_read_back_and_explained_only_beside_figures() {
        let (texts, account) = under_rules(
            Contest { seats: 2, ..Contest::new("Board", CountMethodId::Approval, ["Cyd", "Bob", "Ada"]) },
            r#"{"limits": [{"label": "employer", "at_most": 1}],
                "named_seats": [{"name": "long term", "seats": 1}, {"name": "short term", "seats": 1}],
                "candidates": [{"name": "Ada", "employer": "Acme"}, {"name": "Bob", "employer": "Acme"}]}"#,
            &[(5, &[1, 2]), (2, &[0, 2])],
        );
        let figures = question(&account, &texts).figures(15);
        assert_eq!(figures.outcome, "Elected: Ada (long term) and Cyd (short term)");
        assert_eq!(figures.explanations[0], "Bob was passed over, because Ada already holds the only seat that Acme may have.");
        assert_eq!(figures.own_rules[0], "No two winners may have the same employer.");

        let held = question(&account, &texts).outcome_only();
        assert_eq!((held.outcome.as_str(), held.explanations.len()), ("Elected: Cyd and Ada", 0));
        assert_eq!(held.own_rules, figures.own_rules);
    }

    #[test]
    fn lists_elect_their_people_by_the_method_that_counted() {
        let (texts, account) = under_rules(
            Contest { seats: 2, ..Contest::new("Council", CountMethodId::Dhondt, ["Red", "Blue"]) },
            r#"{"method": "largest-remainder", "lists": {},
                "candidates": [{"name": "Ada", "list": "Red"}, {"name": "Bob", "list": "Blue"}]}"#,
            &[(4, &[0]), (6, &[1])],
        );
        let figures = question(&account, &texts).figures(15);
        assert_eq!(figures.outcome, "Elected: Bob (Blue) and Ada (Red)");
        assert_eq!(figures.rule, "Rule: Party lists (largest remainders) · Further rules apply · Seats: 2");
        assert_eq!(question(&account, &texts).outcome_only().outcome, "Elected: Ada and Bob");
    }

    #[test]
    fn a_statement_replaces_the_verdict_that_the_tie_alone_would_have() {
        let texts = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
        let mut account = account_of(&texts, &[]);
        (account.verdict, account.unfilled_seats) = (PlainVerdict::Tied, 1);
        let statement = "Elected by the chair: Ada.\nThe ballot was tied.";
        let figures = Question { statement: Some(statement), ..question(&account, &texts) }.figures(15);
        assert_eq!(figures.outcome, statement);
        assert!(!figures.note.contains("not filled"), "{figures:?}");
        let amendment = Question { is_amendment: true, ..question(&account, &texts) };
        assert_eq!(amendment.figures(15).outcome, "The amendment is rejected.");
    }
}
