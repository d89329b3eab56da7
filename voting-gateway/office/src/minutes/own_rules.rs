//! Copies what an organisation's own rules add to a result into the minutes' model.

use voting_api::{OptionAccount, QuestionKind, ResultAccount, Scale};
use voting_core::count::bylaws::TieStep;
use voting_core::count::findings::{Findings, Seated};
use voting_core::state::ElectionState;
use voting_gateway_mail::template::{self, own_rules};
use voting_minutes::{OwnRules, Standing};
use voting_wording::{Language, Verdict};

/// Describes each question that has rules of its own. `scale` is that of the roll. The minutes leave out what a held vote must not show.
pub(super) fn of(election: &ElectionState, scale: Scale, language: Language) -> Vec<(usize, OwnRules)> {
    if !election.terms().have_bylaws() {
        return Vec::new();
    }
    let (texts, words) = (election.charter().definition_in(language.tag()), template::Language::of(language.tag()));
    let question = |account: &ResultAccount| {
        let at = usize::from(account.contest);
        let contest = template::as_shown(texts.contests.get(at)?, account.contest, election, words.unwrap_or_default());
        let worded = own_rules::OwnRules { account, contest: &contest, scale, is_in_meeting: election.vote().is_some(), language };
        Some((at, described(worded)))
    };
    ResultAccount::of_election(election, scale).iter().filter(|account| account.rules.is_some()).filter_map(question).collect()
}

fn described(worded: own_rules::OwnRules<'_>) -> OwnRules {
    let own_rules::OwnRules { account, language, .. } = worded;
    let (findings, vacancies) =
        (account.findings().unwrap_or_default(), language.vacancies(account.vacant_seats, account.unfilled_seats));
    let mut own = OwnRules::default();
    (own.rules, own.explanations) = (worded.rules(), worded.explanations());
    own.outcome = worded.verdict().map(|verdict| [vec![language.verdict(&verdict)], vacancies].concat().join("\n"));
    own.announced = worded
        .announced_people()
        .or(account.is_withheld_for_group().then_some(Verdict::WithheldForGroup))
        .map(|verdict| language.verdict(&verdict));
    own.missed_quorum = worded.missed_quorum();
    own.has_lot = findings.ties.iter().any(|tie| tie.ended_by == TieStep::Lot);
    own.options = account.options.iter().map(standing).collect();
    if account.kind == QuestionKind::Lists {
        own.people = people(&findings);
    }
    own
}

fn standing(option: &OptionAccount) -> Standing {
    let mut standing = Standing::default();
    (standing.against, standing.substitute) = (option.against, option.substitute);
    (standing.list, standing.seat) = (option.list.clone(), option.seat.clone());
    standing.is_passed_over = option.passed_over == Some(true);
    standing
}

/// Returns each list's winners, and then its substitutes.
fn people(findings: &Findings) -> Vec<(String, Standing)> {
    let person = |seated: &Seated, substitute: Option<u16>| {
        let mut standing = Standing::default();
        (standing.list, standing.substitute) = (seated.list.clone(), substitute);
        (seated.who.name.clone(), standing)
    };
    let mut people = Vec::new();
    for list in &findings.lists {
        let is_on_it = |seated: &&Seated| seated.list.as_ref() == Some(&list.who.name);
        people.extend(findings.seated.iter().filter(is_on_it).map(|seated| person(seated, None)));
        people.extend(findings.substitutes.iter().filter(is_on_it).zip(1..).map(|(seated, number)| person(seated, Some(number))));
    }
    people
}
