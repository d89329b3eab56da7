//! Compares two charters, and says in English how the new one differs.

use voting_core::election::{Charter, ElectionDefinition, Quorum, Secrecy, Terms};

use super::question_differences::{compare, listed};
use super::sheet::Sheet;

/// Every difference between a new charter and the one that it was made from, in sentences.
#[derive(Debug, Default)]
pub struct Differences {
    /// Those in its title, dates, secrecy and attendance, which a copy is expected to have.
    pub(crate) setting: Vec<String>,
    /// Those in what voters are asked, and in how their answers count.
    pub(crate) ballot: Vec<String>,
}

impl Differences {
    pub(crate) fn between(old: &Charter, new: &Charter) -> Self {
        let mut found = Self::default();
        found.compare_definitions(&old.definition, new);
        found.compare_terms(&old.terms, &new.terms);
        found.compare_questions(&Sheet::all(old), &Sheet::all(new));
        found
    }

    /// Returns them all, those in the ballot first.
    pub fn into_sentences(self) -> Vec<String> {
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
        if *title != old.title {
            self.setting.push(format!("The title is “{title}”."));
        }
        if *created_by != old.created_by {
            self.setting.push(format!("The organiser is {created_by}."));
        }
        // A meeting's vote has no dates of its own.
        if new.terms.vote().is_none() && (*opens_at, *closes_at, *timing) != (old.opens_at, old.closes_at, old.timing) {
            self.setting.push("The dates are different.".to_owned());
        }
        self.setting.extend(secrecy_difference(&old.secrecy, secrecy).map(str::to_owned));
        self.note(*description != old.description, "The description is different.");
        self.note(*revote != old.revote, "The rule on voting again is different.");
        self.note(*results != old.results, "The rule on who may see early figures is different.");
    }

    fn compare_terms(&mut self, old: &Terms, new: &Terms) {
        if old.quorum() != new.quorum() {
            self.setting.push("The quorum is different.".to_owned());
        }
        if old.proxies() != new.proxies() {
            self.setting.push("The rules for proxies are different.".to_owned());
        }
        self.note(old.paper() != new.paper(), "The rule for paper ballots is different.");
        self.note(old.allow_striking() && !new.allow_striking(), "Voters can no longer be struck from the roll.");
        self.note(!old.allow_striking() && new.allow_striking(), "Voters can now be struck from the roll.");
        self.note(languages(old) != languages(new), "The languages are different.");
        self.note(other_terms(old) != other_terms(new), "Some other rules are different.");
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
                self.ballot.push(format!("“{title}” is added to the ballot."));
                continue;
            };
            self.ballot.extend(compare(&old[*at], sheet).into_iter().map(|sentence| format!("“{title}”: {sentence}")));
        }
        let gone: Vec<String> = unmatched.into_iter().map(|at| format!("“{}”", old[at].contest.title)).collect();
        let verb = if gone.len() == 1 { "is" } else { "are" };
        self.note(!gone.is_empty(), &format!("{} {verb} left off the ballot.", listed(&gone)));
        self.note(!sources.iter().flatten().is_sorted(), "The questions are in a different order.");
    }

    fn note(&mut self, applies: bool, sentence: &str) {
        if applies {
            self.ballot.push(sentence.to_owned());
        }
    }
}

/// New keys are no difference: every election gets its own.
fn secrecy_difference(old: &Secrecy, new: &Secrecy) -> Option<&'static str> {
    match (old.trustees(), new.trustees()) {
        (None, None) => None,
        (Some(_), None) => Some("The ballots are no longer secret."),
        (None, Some(_)) => Some("The ballots are now secret."),
        (Some(old), Some(new)) => {
            let has_same_people = old.trustees.iter().map(|one| &one.name).eq(new.trustees.iter().map(|one| &one.name));
            let has_same_rules = (old.threshold, old.min_ballots) == (new.threshold, new.min_ballots);
            (!has_same_people || !has_same_rules).then_some("The trustees, or the rules for unlocking the ballots, are different.")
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
