//! Copies a question's verdict, and what own rules and the working of its count add to the result, into the minutes' model.

use voting_api::{OptionAccount, QuestionKind, Scale};
use voting_core::count::bylaws::TieStep;
use voting_core::count::findings::{Findings, Seated};
use voting_core::state::ElectionState;
use voting_gateway_mail::template::{self, own_rules};
use voting_gateway_statements::counted::lacks_support;
use voting_minutes::{OwnRules, Standing};
use voting_wording::{Language, Verdict};

use super::sheets;

/// Describes each question. `scale` is that of the roll. The minutes leave out what a held vote must not show.
pub(super) fn of(election: &ElectionState, scale: Scale, is_amendment: bool, language: Language) -> Vec<(usize, OwnRules)> {
    let texts = election.charter().definition_in(language.tag());
    let mut questions = Vec::new();
    for ((account, working), texts) in own_rules::as_read(election, scale, language).iter().zip(&texts.contests) {
        let worded = own_rules::OwnRules {
            account,
            contest: &template::as_shown(texts, account.contest, election, language.into()),
            marked_options: &template::marked_options(account.contest, election, language.into()),
            working,
            edition: election.edition(),
            scale,
            is_in_meeting: election.vote().is_some(),
            language,
        };
        let mut own = described(worded, is_amendment);
        own.sheets = sheets::of(account, election);
        questions.push((usize::from(account.contest), own));
    }
    questions
}

fn described(worded: own_rules::OwnRules<'_>, is_amendment: bool) -> OwnRules {
    let own_rules::OwnRules { account, language, .. } = worded;
    let findings = account.findings().unwrap_or_default();
    let counted = worded.counted();
    let stated = |verdict: Verdict| {
        let mut lines = vec![if is_amendment { language.verdict_on_amendment(&verdict) } else { language.verdict(&verdict) }];
        lines.extend(counted.vacancies(account.unfilled_seats));
        lines.join("\n")
    };
    let mut own = OwnRules::default();
    own.rules = worded.rules();
    own.explanations = worded.explanations();
    own.outcome = Some(stated(counted.verdict()));
    own.announced = Some(stated(counted.announced()));
    own.other_result = counted.other_result();
    own.missed_quorum = worded.missed_quorum();
    own.has_lot = findings.ties.iter().any(|tie| tie.ended_by == TieStep::Lot);
    own.options = account.options.iter().map(|option| standing(option, &findings)).collect();
    if account.kind == QuestionKind::Lists {
        own.people = people(&findings);
    }
    own
}

fn standing(option: &OptionAccount, findings: &Findings) -> Standing {
    let mut standing = Standing::default();
    (standing.against, standing.substitute) = (option.against, option.substitute);
    (standing.list, standing.seat) = (option.list.clone(), option.seat.clone());
    standing.is_passed_over = option.passed_over == Some(true);
    standing.lacks_support = lacks_support(option, findings);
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
