//! Converts command-line choices to selections, and selections back to text.

use voting_client::Choice;
use voting_client::api::CorrectionModel;
use voting_client::error::ChoiceError;
use voting_client::voter::option_named;
use voting_core::Digest;
use voting_core::ballot::{Selection, SelectionError};
use voting_core::count::Lot;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{BallotForm, Contest, CountMethodId, Terms};
use voting_core::ranking::Ranking;

use super::Args;
use crate::decision::ABSTAIN;
use crate::election::Answer;
use crate::exit::{CliError, Exit, Result};
use crate::mistakes::option_ever_named;
use crate::naming::{find_option, options_in_order};

/// What follows a name to say yes, to say no, and to strike it out.
const YES: &str = "=yes";
const NO: &str = "=no";
const STRUCK: &str = "=struck";

/// A contest that the voter may answer, with its index in the election.
pub(super) type OwnQuestion = (usize, Contest);

/// Parses one selection for each of the voter's questions, out of `total` in the election. `order_seed` seeds this voter's order of
/// the options.
pub(super) fn choices(
    args: &Args,
    questions: &[OwnQuestion],
    terms: &Terms,
    total: usize,
    order_seed: Digest,
    corrections: &[CorrectionModel],
) -> Result<Vec<Selection>> {
    let single = single_answer(args);
    match (single.as_ref().map(|(kind, _)| *kind), questions) {
        (_, []) => return Err(no_choice(questions, terms, order_seed)),
        (Some(kind), [(at, contest)]) => {
            let asked = Answer::of(contest, terms.bylaws(*at));
            // A plain mark is a yes, or a whole list.
            if kind != asked && kind != Answer::Usual(contest.method.form()) {
                let what = format!("`{}` asks for {}", contest.title, asked.name());
                return Err(CliError::usage(what, format!("give it with {}", asked.options())));
            }
        }
        (Some(kind), [(first, _), (second, _), ..]) => {
            return Err(CliError::usage(
                format!("your ballot has {} questions, so {} is not clear", questions.len(), kind.options()),
                format!(
                    "say which question: --question {}:NAME --question {}:NAME, and --blank for the rest",
                    first + 1,
                    second + 1
                ),
            ));
        }
        _ => {}
    }
    match args.contest.iter().find(|(number, _)| questions.iter().all(|(at, _)| at + 1 != *number)) {
        Some((number, _)) if *number > total => {
            return Err(CliError::usage(
                format!("there is no question {number}: the election has {total}"),
                "`voting elections show` numbers the questions",
            ));
        }
        Some((number, _)) => {
            let own: Vec<_> = questions.iter().map(|(at, contest)| format!("{} {}", at + 1, contest.title)).collect();
            let next = format!("answer only your own: {}", own.join(", "));
            return Err(CliError::usage(format!("you are not among those who may answer question {number}"), next));
        }
        None => {}
    }
    let given = |at: usize| -> Vec<&str> {
        let numbered = args.contest.iter().filter(|(number, _)| *number == at + 1).map(|(_, choice)| choice.as_str());
        numbered.chain(single.iter().flat_map(|(_, given)| given.iter()).map(String::as_str)).collect()
    };
    let selections = questions.iter().map(|(at, contest)| {
        let given = given(*at);
        if given.is_empty() && !args.blank {
            return Err(CliError::usage(
                format!("no choice for question {} ({})", at + 1, contest.title),
                "give one, or --blank to leave it blank",
            ));
        }
        let given: Vec<_> = given.iter().map(|typed| in_original_words(typed, *at, contest, corrections)).collect();
        selection(contest, terms.bylaws(*at), lot(order_seed, *at), &given.iter().map(String::as_str).collect::<Vec<_>>())
    });
    selections.collect()
}

/// Returns the answer that is given without a question's number, in the words that `--question` takes.
pub(super) fn single_answer(args: &Args) -> Option<(Answer, Vec<String>)> {
    let each = |names: &[String], ending: &str| -> Vec<String> { names.iter().map(|name| format!("{name}{ending}")).collect() };
    let list = Vec::from_iter(args.list.clone());
    let answers = [
        (Answer::Usual(BallotForm::Marks), args.choice.clone()),
        (Answer::Usual(BallotForm::Ranking), args.rank.clone()),
        (Answer::Usual(BallotForm::Scores), args.score.clone()),
        (Answer::YesNo, [each(&args.yes_to, YES), each(&args.no_to, NO)].concat()),
        (
            if args.strike.is_empty() { Answer::Usual(BallotForm::Marks) } else { Answer::StrikeOuts },
            [list, each(&args.strike, STRUCK)].concat(),
        ),
    ];
    answers.into_iter().find(|(_, given)| !given.is_empty())
}

/// Replaces the corrected names in a choice, a rank or a score by those that the ballot of question `at` is bound to.
fn in_original_words(typed: &str, at: usize, contest: &Contest, corrections: &[CorrectionModel]) -> String {
    let original = |name: &str| {
        let index = option_ever_named(at, contest, corrections, name)?;
        contest.options.get(usize::from(index)).map(|option| option.name.clone())
    };
    let part = |part: &str| original(part.trim()).unwrap_or_else(|| part.to_owned());
    // The ending is no name, even if an option is called Yes.
    let ended = [YES, NO, STRUCK].into_iter().find_map(|ending| Some((typed.strip_suffix(ending)?, ending)));
    if let Some((name, ending)) = ended.filter(|_| contest.method == CountMethodId::Approval) {
        return part(name) + ending;
    }
    original(typed).unwrap_or_else(|| typed.split('=').map(part).collect::<Vec<_>>().join("="))
}

/// The lot for a voter's order of one contest's options.
pub(super) const fn lot(seed: Digest, contest: usize) -> Lot {
    Lot { seed, contest: contest as u16 } // an election has far fewer contests
}

/// Whether the voter abstains from a motion, by that word or by its number on the ballot.
fn abstains(contest: &Contest, given: &[&str]) -> bool {
    let is_abstention = |typed: &str| typed.eq_ignore_ascii_case(ABSTAIN) || typed.parse() == Ok(contest.options.len() + 1);
    contest.thresholds.is_motion() && matches!(given, [only] if is_abstention(only) && option_named(contest, only).is_none())
}

/// Adds abstaining to the options that an error lists, if the contest is a motion that allows it.
fn with_abstention(contest: &Contest, mut error: CliError) -> CliError {
    if contest.thresholds.is_motion() && contest.allow_blank {
        error.next = format!("{}, {} {ABSTAIN}", error.next, contest.options.len() + 1);
    }
    error
}

/// Parses one contest's selection from names or numbers.
fn selection(contest: &Contest, bylaws: &Bylaws, lot: Lot, given: &[&str]) -> Result<Selection> {
    let by_names = |choice: Choice| choice.selection_under(contest, bylaws).map_err(|error| refused(contest, bylaws, error));
    let selection = match Answer::of(contest, bylaws) {
        _ if given.is_empty() || abstains(contest, given) => Selection::Blank,
        Answer::YesNo => return by_names(yes_no(contest, lot, given)?),
        Answer::StrikeOuts => return by_names(strike_outs(contest, bylaws, lot, given)?),
        Answer::Usual(BallotForm::Marks) => {
            let marks = given.iter().map(|choice| find_option(contest, lot, choice)).collect::<Result<Vec<u16>>>();
            let mut marks = marks.map_err(|error| with_abstention(contest, error))?;
            marks.sort_unstable();
            Selection::Marks(marks)
        }
        Answer::Usual(BallotForm::Scores) => {
            let mut scores = given.iter().map(|text| score_of(contest, lot, text)).collect::<Result<Vec<_>>>()?;
            scores.sort_unstable();
            Selection::Scores(scores)
        }
        Answer::Usual(BallotForm::Ranking) => {
            let tiers = given.iter().map(|text| tier_of(contest, lot, text)).collect::<Result<Vec<_>>>()?;
            Selection::Ranking(Ranking::from_tiers(tiers))
        }
    };
    let not_allowed = |reason| refused(contest, bylaws, ChoiceError::NotAllowed { question: contest.title.clone(), reason });
    selection.check_under(contest, bylaws).map_err(not_allowed)?;
    Ok(selection)
}

/// Parses `NAME=yes` and `NAME=no`. A name alone is a yes.
fn yes_no(contest: &Contest, lot: Lot, given: &[&str]) -> Result<Choice> {
    let (mut yes, mut no) = (Vec::new(), Vec::new());
    for &text in given {
        match text.strip_suffix(NO) {
            Some(name) => no.push(name_of(contest, lot, name)?),
            None => yes.push(name_of(contest, lot, text.strip_suffix(YES).unwrap_or(text))?),
        }
    }
    Ok(Choice::yes_no(yes, no))
}

/// Parses the name of one list, and `NAME=struck` for each who is struck off it.
fn strike_outs(contest: &Contest, bylaws: &Bylaws, lot: Lot, given: &[&str]) -> Result<Choice> {
    let lists: Vec<&str> = given.iter().copied().filter(|text| !text.ends_with(STRUCK)).collect();
    let [list] = *lists.as_slice() else {
        return Err(CliError::usage(format!("`{}` asks for one list", contest.title), choose_a_list(contest, bylaws)));
    };
    let struck = given.iter().filter_map(|text| text.strip_suffix(STRUCK)).map(|name| name_of(contest, lot, name));
    Ok(Choice::list_without(list, struck.collect::<Result<Vec<_>>>()?))
}

/// Returns the name of the option that a voter means by a name or a number.
fn name_of(contest: &Contest, lot: Lot, typed: &str) -> Result<String> {
    let option = contest.options.get(usize::from(find_option(contest, lot, typed.trim())?));
    Ok(option.map(|option| option.name.clone()).unwrap_or_default())
}

fn choose_a_list(contest: &Contest, bylaws: &Bylaws) -> String {
    format!("choose one of: {}", bylaws.list_names(contest).join(", "))
}

fn refused(contest: &Contest, bylaws: &Bylaws, error: ChoiceError) -> CliError {
    const SEE_RULES: &str = "`voting elections show` has the rules of each question";
    match error {
        ChoiceError::NotAllowed { question, reason } => {
            CliError::usage(format!("{question}: {}", describe_error(contest, bylaws, reason)), SEE_RULES)
        }
        ChoiceError::UnknownList { .. } => CliError::usage(error.to_string(), choose_a_list(contest, bylaws)),
        _ => CliError::usage(error.to_string(), SEE_RULES),
    }
}

/// Describes an error with option names instead of indexes.
fn describe_error(contest: &Contest, bylaws: &Bylaws, error: SelectionError) -> String {
    let name = |option: u16| contest.options.get(usize::from(option)).map_or("?", |option| option.name.as_str());
    match error {
        SelectionError::RankedTwice { option } => format!("`{}` is ranked twice", name(option)),
        SelectionError::Score { option, score, max } => {
            format!("`{}` is given the score {score}, the highest is {max}", name(option))
        }
        SelectionError::Withdrawn { option } => format!("`{}` has withdrawn", name(option)),
        SelectionError::Bound { given, most } if bylaws.ballot.is_yes_no() => {
            format!("you say yes to {given} candidates, but may do so to at most {most}")
        }
        SelectionError::Bound { given, most } => format!("you give {given} points in all, but have only {most}"),
        other => other.to_string(),
    }
}

/// Parses `NAME=SCORE`.
fn score_of(contest: &Contest, lot: Lot, text: &str) -> Result<(u16, u16)> {
    let score = text.rsplit_once('=').and_then(|(name, score)| Some((name.trim(), score.trim().parse::<u16>().ok()?)));
    let (name, score) = score.ok_or_else(|| {
        let example = format!("{}={}", contest.options[0].name, contest.max_score.min(3));
        CliError::usage(
            format!("`{text}` is not in the form NAME=3"),
            format!(
                "give a score between 0 and {most}, as in --score {example}, or --question {number}:{example} if there are several questions",
                most = contest.max_score,
                number = u32::from(lot.contest) + 1
            ),
        )
    })?;
    Ok((find_option(contest, lot, name)?, score))
}

/// Parses one rank: a name, or several joined by `=`.
fn tier_of(contest: &Contest, lot: Lot, text: &str) -> Result<Vec<u16>> {
    match find_option(contest, lot, text) {
        Ok(option) => Ok(vec![option]),
        Err(_) if text.contains('=') => text.split('=').map(|name| find_option(contest, lot, name.trim())).collect(),
        Err(error) => Err(error),
    }
}

pub(super) fn no_choice(questions: &[OwnQuestion], terms: &Terms, order_seed: Digest) -> CliError {
    let how = match questions {
        [] => {
            let next = "if you think that this is a mistake, tell whoever runs the election";
            return CliError::new(Exit::Refused, "you are not entitled to answer any of the election's questions", next);
        }
        [(at, contest)] => {
            let names = options_in_order(contest, lot(order_seed, *at)).map(|(_, name)| name);
            let names: Vec<_> = names.chain(contest.thresholds.is_motion().then_some(ABSTAIN)).collect();
            match Answer::of(contest, terms.bylaws(*at)) {
                answer @ Answer::StrikeOuts => {
                    format!("{}, of the lists: {}", answer.options(), terms.bylaws(*at).list_names(contest).join(", "))
                }
                answer => format!("{}, of: {}", answer.options(), names.join(", ")),
            }
        }
        _ => "--question N:NAME for each question".to_owned(),
    };
    CliError::usage("you have not given a choice", format!("say what you vote for: {how}; or --blank"))
}

pub(super) fn parse_contest_choice(text: &str) -> Result<(usize, String), String> {
    let wrong = || format!("`{text}` is not in the form 2:NAME, the question's number from 1 and an option");
    let (number, choice) = text.split_once(':').ok_or_else(wrong)?;
    let number = number.trim().parse().ok().filter(|number| *number > 0).ok_or_else(wrong)?;
    if choice.is_empty() { Err(wrong()) } else { Ok((number, choice.to_owned())) }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use clap::Parser as _;
    use voting_core::count::bylaws::BallotKind;
    use voting_core::election::Order;
    use voting_core::testing::definition;

    use super::*;

    #[derive(clap::Parser)]
    struct Line {
        #[command(flatten)]
        args: Args,
    }

    fn marks(contests: &[Contest], line: &[&str]) -> Result<Option<Vec<Selection>>> {
        marks_under(contests, &Terms::default(), line)
    }

    fn marks_under(contests: &[Contest], terms: &Terms, line: &[&str]) -> Result<Option<Vec<Selection>>> {
        let args = Line::parse_from(["vote", "e"].iter().chain(line)).args;
        args.has_choice().then(|| choices(&args, &all(contests), terms, contests.len(), Digest::ZERO, &[])).transpose()
    }

    fn all(contests: &[Contest]) -> Vec<OwnQuestion> {
        contests.iter().cloned().enumerate().collect()
    }

    #[test]
    fn names_are_listed_in_the_order_drawn_and_chosen_by_their_numbers() {
        let [contest] = definition(1, &["Ada", "Bob", "Cyd", "Dan"]).contests.try_into().unwrap();
        let drawn = [contest.clone().with_order(Order::Drawn)];
        let lists = |contests: &[Contest]| -> BTreeSet<String> {
            (0..40).map(|voter| no_choice(&all(contests), &Terms::default(), Digest([voter; 32])).next).collect()
        };
        assert_eq!((lists(&[contest]).len(), lists(&drawn).len() > 10), (1, true));
        assert_eq!(marks(&drawn, &["--choice", "3"]).unwrap().unwrap(), [Selection::Marks(vec![2])]);
        let first = usize::from(drawn[0].display_order(Lot { seed: Digest::ZERO, contest: 0 })[0]);
        let listed = format!("choose one of: {} {},", first + 1, drawn[0].options[first].name);
        assert!(marks(&drawn, &["--choice", "Eve"]).unwrap_err().next.starts_with(&listed));
    }

    #[test]
    fn a_choice_is_a_name_or_a_number_from_one() {
        let contests = definition(1, &["Ada", "Bob", "3", "1"]).contests;
        let one = |typed: &str| marks(&contests, &["--choice", typed]).map(|selections| selections.unwrap()[0].clone());
        assert_eq!(one("Ada").unwrap(), Selection::Marks(vec![0]));
        assert_eq!(one("bob").unwrap(), Selection::Marks(vec![1]));
        assert_eq!(one("2").unwrap(), Selection::Marks(vec![1]));
        assert_eq!(one("3").unwrap(), Selection::Marks(vec![2]), "a name wins over a number");
        assert_eq!(one("1").unwrap(), Selection::Marks(vec![3]));
        let joined = definition(1, &["علی\u{200c}رضا", "Bob"]).contests;
        let bare = marks(&joined, &["--choice", "علیرضا"]).unwrap().unwrap();
        assert_eq!(bare, [Selection::Marks(vec![0])], "few keyboards have joiners");
        for wrong in ["0", "5", "Eve", ""] {
            let error = one(wrong).unwrap_err();
            assert!(error.next.contains("1 Ada, 2 Bob"), "{error:?}");
        }
    }

    #[test]
    fn blank_must_be_said_and_the_contest_must_allow_it() {
        let mut contests = definition(1, &["Ada", "Bob"]).contests;
        assert_eq!(marks(&contests, &[]).unwrap(), None);
        assert_eq!(marks(&contests, &["--blank"]).unwrap(), Some(vec![Selection::Blank]));
        contests[0].allow_blank = false;
        assert!(marks(&contests, &["--blank"]).unwrap_err().what.contains("may not be left blank"));
        assert!(marks(&contests, &["--choice", "Ada", "--choice", "Bob"]).unwrap_err().what.contains("at most 1"));
    }

    #[test]
    fn yes_and_no_and_a_total_of_points_follow_the_rules() {
        let under = |method, bylaws: &Bylaws, line: &str| {
            let (contest, terms) =
                (Contest::new("Board", method, ["Ada", "No"]), Terms::default().with_bylaws(vec![bylaws.clone()]));
            marks_under(&[contest], &terms, &line.split(' ').collect::<Vec<_>>()).map(|selections| selections.unwrap())
        };
        let (mut answers, mut points) = (Bylaws::default(), Bylaws::default());
        (answers.ballot, points.total_points) = (BallotKind::YesNo, Some(6));
        for line in ["--yes-to no --no-to 1", "--question 1:Ada=no --question 1:No"] {
            assert_eq!(under(CountMethodId::Approval, &answers, line).unwrap(), [Selection::Marks(vec![1, 2])], "{line}");
        }
        assert_eq!(under(CountMethodId::Approval, Bylaws::none(), "--no-to Ada").unwrap_err().next, "give it with --choice NAME");
        assert!(under(CountMethodId::Score, &points, "--score Ada=5 --score No=2").unwrap_err().what.contains("have only 6"));
    }

    #[test]
    fn several_contests_need_numbers() {
        let mut contests = definition(1, &["Ada", "Bob"]).contests;
        contests.extend(definition(2, &["Yes", "No"]).contests);
        let both = marks(&contests, &["--question", "2:no", "--question", "1:Ada"]).unwrap().unwrap();
        assert_eq!(both, [Selection::Marks(vec![0]), Selection::Marks(vec![1])]);
        let rest = marks(&contests, &["--question", "2:no", "--blank"]).unwrap().unwrap();
        assert_eq!(rest, [Selection::Blank, Selection::Marks(vec![1])]);
        assert!(marks(&contests, &["--choice", "Ada"]).unwrap_err().what.contains("2 questions"));
        assert!(marks(&contests, &["--question", "1:Ada"]).unwrap_err().what.contains("question 2"));
        assert!(marks(&contests, &["--question", "3:Ada", "--blank"]).unwrap_err().what.contains("no question 3"));
        assert!(
            parse_contest_choice("0:Ada").is_err() && parse_contest_choice("Ada").is_err() && parse_contest_choice("1:").is_err()
        );
        assert_eq!(parse_contest_choice("1:a:b").unwrap(), (1, "a:b".to_owned()));
    }
}
