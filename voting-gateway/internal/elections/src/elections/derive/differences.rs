//! Compares two charters, and says how the new one differs.

use voting_api::VoteDifference;
use voting_core::election::{Charter, ElectionDefinition, Quorum, Secrecy, Terms};

use super::question_differences::compare;
use super::sheet::{Sheet, with_sheets};
use super::words::{difference, in_every_language, listed, number_of};

/// Every difference between a new charter and the one that it was made from, in sentences.
#[derive(Debug, Default)]
pub struct Differences {
    /// Those in its title, dates, secrecy and attendance, which a copy is expected to have.
    pub(crate) setting: Vec<VoteDifference>,
    /// Those in what voters are asked, and in how their answers count.
    pub ballot: Vec<VoteDifference>,
}

impl Differences {
    pub(crate) fn between(old: &Charter, new: &Charter) -> Self {
        let mut found = Self::default();
        found.compare_definitions(&old.definition, new);
        found.compare_terms(&old.terms, &new.terms);
        found.compare_questions(&Sheet::all(old), &Sheet::all(new));
        found
    }

    /// Compares a run-off with the round before it. Its title names its round. One office and the limits hold across both rounds,
    /// although its own rules put that in another way.
    pub(crate) fn of_run_off(earlier: &Charter, run_off: &Charter) -> Self {
        let limits = &run_off.terms.bylaws(0).limits;
        let mut sheets = Sheet::all(earlier);
        for sheet in &mut sheets {
            sheet.bylaws.one_office = run_off.terms.bylaws(0).one_office;
            let is_carried = |label: &str| sheet.bylaws.limits.iter().any(|limit| limit.label == label);
            if !limits.is_empty() && limits.iter().all(|limit| is_carried(&limit.label)) {
                sheet.bylaws.limits.clone_from(limits);
            }
        }
        let mut expected = with_sheets(earlier.clone(), &sheets);
        expected.definition.title.clone_from(&run_off.definition.title);
        Self::between(&expected, run_off)
    }

    /// Returns them all, those in the ballot first.
    pub fn into_sentences(self) -> Vec<VoteDifference> {
        [self.ballot, self.setting].concat()
    }

    fn compare_definitions(&mut self, old: &ElectionDefinition, new: &Charter) {
        // Every field is named, so that a new one cannot be overlooked. Each election has its own id, and its server's registrar.
        let ElectionDefinition {
            id: _,
            registrar: _,
            contests: _,
            title,
            description,
            opens_at,
            closes_at,
            timing,
            revote,
            secrecy,
            results,
            created_by,
        } = &new.definition;
        // A meeting's vote is named after its round, and has no dates of its own.
        let is_election = new.terms.vote().is_none();
        if is_election && *title != old.title {
            self.setting.push(difference("result-change-title", &[("title", title)]));
        }
        if *created_by != old.created_by {
            self.setting.push(difference("result-change-organiser", &[("name", created_by)]));
        }
        if is_election && (*opens_at, *closes_at, *timing) != (old.opens_at, old.closes_at, old.timing) {
            self.setting.push(difference("result-change-dates", &[]));
        }
        if let Some(id) = secrecy_difference(&old.secrecy, secrecy) {
            self.setting.push(difference(id, &[]));
        }
        self.note(*description != old.description, "result-change-description");
        self.note(*revote != old.revote, "result-change-revote");
        self.note(*results != old.results, "result-change-early-figures");
    }

    fn compare_terms(&mut self, old: &Terms, new: &Terms) {
        if old.quorum() != new.quorum() {
            self.setting.push(difference("result-change-quorum", &[]));
        }
        if old.proxies() != new.proxies() {
            self.setting.push(difference("result-change-proxies", &[]));
        }
        self.note(old.paper() != new.paper(), "result-change-paper");
        self.note(old.allow_striking() && !new.allow_striking(), "result-change-no-striking");
        self.note(!old.allow_striking() && new.allow_striking(), "result-change-striking");
        self.note(languages(old) != languages(new), "result-change-languages");
        self.note(other_terms(old) != other_terms(new), "result-change-other-terms");
    }

    fn compare_questions(&mut self, old: &[Sheet], new: &[Sheet]) {
        let mut unmatched: Vec<usize> = (0..old.len()).collect();
        let mut sources = Vec::new();
        for sheet in new {
            let found = unmatched.iter().position(|at| old[*at].contest.title == sheet.contest.title);
            sources.push(found.map(|place| unmatched.remove(place)));
        }
        // If one question has gone and one has come, it is the same one under another title.
        let mut without_source = sources.iter_mut().filter(|source| source.is_none());
        if let (Some(only), None, 1) = (without_source.next(), without_source.next(), unmatched.len()) {
            *only = unmatched.pop();
        }
        for (sheet, source) in new.iter().zip(&sources) {
            let title = &sheet.contest.title;
            let Some(at) = source else {
                self.ballot.push(difference("result-change-question-added", &[("title", title)]));
                continue;
            };
            for found in compare(&old[*at], sheet) {
                self.ballot.push(in_every_language(|language| {
                    let sentence = found.message_in(language.tag());
                    language.say("result-change-in-question", &[("title", title), ("sentence", sentence)])
                }));
            }
        }
        let gone: Vec<&str> = unmatched.into_iter().map(|at| old[at].contest.title.as_str()).collect();
        if !gone.is_empty() {
            self.ballot.push(left_off(&gone));
        }
        self.note(!sources.iter().flatten().is_sorted(), "result-change-question-order");
    }

    fn note(&mut self, applies: bool, id: &str) {
        if applies {
            self.ballot.push(difference(id, &[]));
        }
    }
}

fn left_off(titles: &[&str]) -> VoteDifference {
    in_every_language(|language| {
        let mut quoted = Vec::new();
        for &title in titles {
            quoted.push(language.say("result-change-quoted", &[("title", title)]));
        }
        let names = listed(&quoted, language);
        language.say("result-change-questions-left-off", &[("names", &names), ("number", number_of(titles.len()))])
    })
}

/// Returns the id of a message. New keys are no difference: every election gets its own.
fn secrecy_difference(old: &Secrecy, new: &Secrecy) -> Option<&'static str> {
    match (old.trustees(), new.trustees()) {
        (None, None) => None,
        (Some(_), None) => Some("result-change-no-longer-secret"),
        (None, Some(_)) => Some("result-change-now-secret"),
        (Some(old), Some(new)) => {
            let has_same_people = old.trustees.iter().map(|one| &one.name).eq(new.trustees.iter().map(|one| &one.name));
            let has_same_rules = (old.threshold, old.min_ballots) == (new.threshold, new.min_ballots);
            if has_same_people && has_same_rules { None } else { Some("result-change-trustees") }
        }
    }
}

fn languages(terms: &Terms) -> Vec<&str> {
    let Some(languages) = terms.languages() else { return Vec::new() };
    let others = languages.translations.iter().map(|translation| translation.language.as_str());
    std::iter::once(languages.original.as_str()).chain(others).collect()
}

/// Returns the terms that nothing else here compares. Those for the key, the role and the nominations differ in any new election.
fn other_terms(terms: &Terms) -> Terms {
    let own = terms.clone().with_key_terms_of(&Terms::default()).with_meeting(Quorum::default()).with_nominations(None);
    let rest = own.with_questions(Vec::new(), Vec::new()).with_bylaws(Vec::new()).with_languages(None);
    rest.with_paper(None).with_proxies(None).with_striking(false)
}
