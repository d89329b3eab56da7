//! Puts an election's own rules, and what they did to its result, into a reader's language.

use voting_api::{ContestRules, ElectionRules, OpenTieModel, Scale};
use voting_core::count::findings::Findings;
use voting_core::count::sentences::Sentence;
use voting_core::state::ElectionState;
use voting_gateway_mail::template::{self, own_rules::read_back};
use voting_wording::Language;

use crate::rule_words::in_language;

/// Words the rules of each question that has some. With the `scale` of its roll, it also explains the certified result, so pass
/// that only for a reader who may see the figures.
pub fn rules_of(election: &ElectionState, scale: Option<Scale>, language: Option<&str>) -> ElectionRules {
    let (terms, mut all) = (election.terms(), ElectionRules::default());
    let language = found(language);
    let (texts, words) =
        (election.charter().definition_in(language.tag()), template::Language::of(language.tag()).unwrap_or_default());
    for (at, texts) in texts.contests.iter().enumerate().filter(|(at, _)| !terms.bylaws(*at).is_empty()) {
        let contest = template::as_shown(texts, at as u16, election, words);
        let (bylaws, is_by_head) = (terms.bylaws(at), terms.question(at).is_by_head);
        let mut rules = ContestRules::default();
        rules.contest = at as u16;
        rules.rules = read_back(bylaws, &contest, is_by_head, election.vote().is_some(), language);
        if let Some((findings, scale)) = election.findings(at).filter(|_| !election.is_withheld(at)).zip(scale) {
            rules.explanations = in_language(&findings.sentences(bylaws, &contest, scale.decimals(), is_by_head), language);
        }
        all.contests.push(rules);
    }
    all
}

/// Describes the tie at which the count of a contest has stopped, and says what is at stake.
pub fn tie_in_words(election: &ElectionState, at: u16, findings: &Findings, language: Option<&str>) -> Option<OpenTieModel> {
    let (language, mut tie) = (found(language), OpenTieModel::new(election, at, findings.open_tie.as_ref()?));
    let (texts, words) =
        (election.charter().definition_in(language.tag()), template::Language::of(language.tag()).unwrap_or_default());
    let contest = template::as_shown(texts.contests.get(usize::from(at))?, at, election, words);
    let stake = findings.stake_of_open_tie(election.terms().bylaws(at.into()), &contest);
    tie.stake = in_language(stake.as_slice(), language).pop();
    Some(tie)
}

/// Words sentences in the language with this tag.
pub fn in_words(sentences: &[Sentence], language: Option<&str>) -> Vec<String> {
    in_language(sentences, found(language))
}

/// Pages may have languages that the server lacks, so English stands in for those.
fn found(tag: Option<&str>) -> Language {
    tag.and_then(Language::find).unwrap_or(Language::ENGLISH)
}
