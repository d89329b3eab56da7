//! Puts an election's own rules, and what they did to its result, into a reader's language.

use voting_api::full::Fields;
use voting_api::published_labels::drop_unneeded;
use voting_api::{ContestRules, ElectionRules, ResultAccount, Scale};
use voting_core::count::bylaws::Bylaws;
use voting_core::count::sentences::Sentence;
use voting_core::count::working::Working;
use voting_core::election::Contest;
use voting_core::state::ElectionState;
use voting_gateway_mail::rule_words::in_language;
use voting_gateway_mail::template;
use voting_gateway_mail::template::own_rules::{Place, as_read, read_back};
use voting_wording::Language;

/// Words the rules of each question that has some. With the `scale` of its roll, it also explains the certified result, so pass
/// that only for a reader who may see the figures.
pub fn rules_of(election: &ElectionState, scale: Option<Scale>, language: Option<&str>) -> ElectionRules {
    let terms = election.terms();
    let edition = crate::edition::expected_edition(election);
    let mut all = Fields::<ElectionRules> { contests: Vec::new(), problem: None, counting_warning: None }.build();
    let language = found(language);
    let texts = election.charter().definition_in(language.tag());
    let accounts = scale.map(|scale| as_read(election, scale, language)).unwrap_or_default();
    for (at, texts) in texts.contests.iter().enumerate() {
        let contest = template::as_shown(texts, at as u16, election, language.into());
        let bylaws = template::bylaws_as_shown(at as u16, election, language.into());
        let question = terms.question(at).rules_for(&contest, &bylaws);
        let stated = read_back(edition, question, Place::of(election.vote().is_some(), at), language);
        let mut rules = Fields::<ContestRules> { contest: at as u16, rules: stated, explanations: Vec::new() }.build();
        if let Some(((account, working), scale)) = accounts.iter().find(|(account, _)| account.contest == rules.contest).zip(scale)
        {
            rules.explanations = explain(account, working, &contest, scale, language);
        }
        if question.has_rules_to_state() || !rules.explanations.is_empty() {
            all.contests.push(rules);
        }
    }
    all
}

/// Words an account's explanations. `contest` has the names that the reader sees.
fn explain(account: &ResultAccount, working: &Working, contest: &Contest, scale: Scale, language: Language) -> Vec<String> {
    let bylaws = account.bylaws().unwrap_or_default();
    let found = account.findings().map(|findings| account.rules_for(contest, &bylaws).explain(&findings, scale.decimals()));
    let mut sentences = found.unwrap_or_default();
    sentences.extend(working.sentences(contest, &bylaws));
    in_language(&sentences, language)
}

/// Words sentences in the language with this tag.
pub fn in_words(sentences: &[Sentence], language: Option<&str>) -> Vec<String> {
    in_language(sentences, found(language))
}

/// Names each label that a question with these bylaws would leave out, and those who have it.
pub fn unpublished_labels(mut bylaws: Bylaws, language: Option<&str>) -> Vec<String> {
    let language = found(language);
    let mut sentences = Vec::new();
    for (label, names) in drop_unneeded(&mut bylaws, &[]) {
        let names = language.list(&names);
        sentences.push(language.say("result-label-unpublished", &[("label", label.as_str()), ("names", names.as_str())]));
    }
    sentences
}

/// Pages may have languages that the server lacks, so English stands in for those.
pub(super) fn found(tag: Option<&str>) -> Language {
    tag.and_then(Language::find).unwrap_or(Language::ENGLISH)
}
