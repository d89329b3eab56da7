//! Describes a tie to the person who must decide it: what to ask them, who has which figure, and what each choice leads to.

use voting_api::{AskedFor, OpenTieModel, Scale, TieChoice};
use voting_core::count::bylaws::Bylaws;
use voting_core::count::findings::Findings;
use voting_core::count::internal::{Choice, TieOutlook};
use voting_core::count::{Amount, BallotForm, Edition, TiePurpose};
use voting_core::election::{Contest, CountMethodId};
use voting_core::state::ElectionState;
use voting_gateway_mail::rule_words::in_language;
use voting_gateway_mail::template;
use voting_wording::Language;

use super::consequences::Consequences;
use super::words::found;

/// Describes the tie in the contest `at`, with these of its `choices`. With the `scale` of the roll, it has the figures, so pass that
/// only for a reader who may see them.
pub fn tie_in_words(
    election: &ElectionState,
    at: u16,
    outlook: &TieOutlook,
    choices: &[Choice],
    scale: Option<Scale>,
    language: Option<&str>,
) -> Option<OpenTieModel> {
    let language = found(language);
    let contest = election.rules().contests.get(usize::from(at))?;
    let bylaws = election.terms().bylaws(at.into());
    let mut tie = OpenTieModel::new(election, at, &outlook.tie);

    let texts = election.charter().definition_in(language.tag());
    let shown = template::as_shown(texts.contests.get(usize::from(at))?, at, election, language.into());
    tie.stake = stake_in_words(outlook.so_far.findings.as_ref()?, bylaws, &shown, language);

    tie.ask_for = what_to_ask(outlook, contest, bylaws);
    if let Some(scale) = scale {
        add_figures(&mut tie, outlook, contest.method, scale.in_contest(election.terms(), at.into()), language);
    }
    if !choices.is_empty() {
        tie.choices = Some(choices_in_words(choices, &Consequences::new(election, at, &outlook.so_far, language)?));
    }
    Some(tie)
}

/// Describes a tie in the count of a file, in English, with its figures and choices.
#[must_use]
pub fn tie_without_election(contest: &Contest, bylaws: &Bylaws, edition: Edition, outlook: &TieOutlook) -> Option<OpenTieModel> {
    let language = Language::ENGLISH;
    let name_of = |index: u16| bylaws.contender_name(contest, index).unwrap_or_default().to_owned();
    let mut tie = OpenTieModel::named(0, contest.title.clone(), &outlook.tie, name_of);
    tie.stake = stake_in_words(outlook.so_far.findings.as_ref()?, bylaws, contest, language);
    tie.ask_for = what_to_ask(outlook, contest, bylaws);
    add_figures(&mut tie, outlook, contest.method, Scale::WHOLE, language);
    if !outlook.choices.is_empty() {
        let consequences = Consequences::without_election(contest, bylaws, edition, &outlook.so_far, language)?;
        tie.choices = Some(choices_in_words(&outlook.choices, &consequences));
    }
    Some(tie)
}

/// Lists can be tied with different votes, so their sentence says what they have in common.
fn stake_in_words(findings: &Findings, bylaws: &Bylaws, contest: &Contest, language: Language) -> Option<String> {
    let same_claim = findings.sentences(bylaws, contest, 0, true).into_iter().find(|sentence| sentence.id() == "open-lists");
    let stake = same_claim.or_else(|| findings.stake_of_open_tie(bylaws, contest));
    in_language(stake.as_slice(), language).pop()
}

fn what_to_ask(outlook: &TieOutlook, contest: &Contest, bylaws: &Bylaws) -> Option<AskedFor> {
    if outlook.tie.purpose != TiePurpose::Exclusion {
        return None;
    }
    if bylaws.apportions(contest) {
        return Some(AskedFor::GivingWay);
    }
    is_won_by_whoever_stays(outlook).then_some(AskedFor::Winner)
}

fn add_figures(tie: &mut OpenTieModel, outlook: &TieOutlook, method: CountMethodId, scale: Scale, language: Language) {
    for (tied, contender) in tie.among.iter_mut().zip(&outlook.contenders) {
        let figure = figure_in_words(contender.figure, method, scale, language);
        tied.figure = Some(match contender.divisor {
            Some(divisor) => format!("{figure} ÷ {divisor}"),
            None => figure,
        });
    }
}

fn choices_in_words(choices: &[Choice], consequences: &Consequences<'_>) -> Vec<TieChoice> {
    choices.iter().map(|choice| TieChoice::new(choice.picked.clone(), consequences.of(&choice.counted))).collect()
}

/// Whether two are tied, and the exclusion of either gives the other a seat.
fn is_won_by_whoever_stays(outlook: &TieOutlook) -> bool {
    let seats_the_other = |choice: &Choice| {
        let has_seat = |option: &u16| choice.counted.outcome.seats.get(usize::from(*option)).is_some_and(|seats| *seats > 0);
        outlook.tie.among.iter().all(|option| has_seat(option) != choice.picked.contains(option))
    };
    outlook.tie.among.len() == 2 && outlook.choices.len() == 2 && outlook.choices.iter().all(seats_the_other)
}

fn figure_in_words(figure: Amount, method: CountMethodId, scale: Scale, language: Language) -> String {
    let (one, many) = if matches!(method, CountMethodId::Schulze | CountMethodId::RankedPairs) {
        ("result-choice-one-victory", "result-choice-victories")
    } else if method == CountMethodId::Borda || method.form() == BallotForm::Scores {
        ("result-choice-one-point", "result-choice-points")
    } else {
        ("result-choice-one-vote", "result-choice-votes")
    };
    let number = language.decimal(&scale.of_totals(method).format_amount(figure));
    if number == "1" { language.text(one) } else { language.say(many, &[("number", &number)]) }
}
