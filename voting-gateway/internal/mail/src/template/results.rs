//! Collects the results for one mail, and keeps them within its size.

use voting_api::Scale;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Contest, ElectionDefinition, Phase};
use voting_core::entry::Wording;
use voting_core::state::ElectionState;

use super::figures::{Figures, Question, Statement};
use super::html::size_of_text;
use super::{Language, own_rules};
use crate::{one_line, tidy_lines};

/// The most rows for one question. The sentence above them names all winners.
const MAX_ROWS: usize = 15;
/// The most rows in one mail. Gmail cuts a mail off at about 100 kB, and the button comes after them.
const MAX_ROWS_IN_ALL: usize = 100;
/// The most HTML for all wordings, for the same reason.
const MAX_WORDING_BYTES: usize = 25_000;
/// The most for an amendment's. The final wordings matter more.
const MAX_AMENDMENT_BYTES: usize = 1_500;
/// The most HTML for all questions' own rules and their explanations.
const MAX_RULES_BYTES: usize = 15_000;
/// The most decisions without ballots. A meeting can record thousands.
const MAX_DECLARED: usize = 200;

/// What a meeting's agenda adds to a result. By default, nothing.
#[derive(Debug, Clone, Copy, Default)]
pub struct Caption<'a> {
    /// Replaces the question's title.
    pub title: Option<&'a str>,
    /// The id of a label, and the wording that was decided on.
    pub wording: Option<(&'a str, &'a str)>,
    /// A sentence for the small print.
    pub remark: Option<&'a str>,
    /// Whether it is an amendment to a motion.
    pub is_amendment: bool,
}

/// The results in a mail, in the order in which they were added.
#[derive(Debug)]
pub struct Results {
    scale: Scale,
    language: Language,
    all: Vec<Figures>,
    rows_left: usize,
    wording_bytes_left: usize,
    rules_bytes_left: usize,
    declared: usize,
}

impl Results {
    pub const fn new(scale: Scale, language: Language) -> Self {
        Self {
            scale,
            language,
            all: Vec::new(),
            rows_left: MAX_ROWS_IN_ALL,
            wording_bytes_left: MAX_WORDING_BYTES,
            rules_bytes_left: MAX_RULES_BYTES,
            declared: 0,
        }
    }

    /// Adds the questions of an election that is published, or only their outcomes if it is held and the chair has announced them.
    /// Not even an organiser's preview shows any other. Returns whether it added something.
    pub fn add_counted(
        &mut self,
        election: &ElectionState,
        is_announced: bool,
        statements: &[Statement],
        caption: Caption<'_>,
    ) -> bool {
        let (language, is_published) = (self.language, election.phase() == Phase::Published);
        if !is_published && !is_announced {
            return false;
        }
        let (definition, before) = (with_corrected_titles(election, language.as_str()), self.all.len());
        for ((account, working), texts) in own_rules::as_read(election, self.scale, *language).iter().zip(&definition.contests) {
            let statement = statements.iter().find(|statement| statement.contest == account.contest);
            let (texts, is_in_meeting) = (as_shown(texts, account.contest, election, language), election.vote().is_some());
            let marked_options = marked_options(account.contest, election, language);
            let question = Question {
                account,
                texts: &texts,
                marked_options: &marked_options,
                working,
                edition: election.edition(),
                rounds: election.outcomes().get(usize::from(account.contest)).map_or(&[][..], |outcome| outcome.rounds.as_slice()),
                language,
                scale: self.scale,
                is_in_meeting,
                statement: statement.map(|statement| statement.text.as_str()),
                is_amendment: caption.is_amendment,
            };
            let mut figures = if is_published { question.figures(self.rows_left.min(MAX_ROWS)) } else { question.outcome_only() };
            if is_in_meeting {
                figures.title = heading(&definition.title, &texts.title, definition.contests.len());
            }
            self.rows_left -= figures.rows.len();
            self.push(figures, caption);
        }
        if let Some((struck, last)) = own_rules::struck(election, *language).zip(self.all[before..].last_mut()) {
            last.note = format!("{} {struck}", last.note).trim_start().to_owned();
        }
        self.all.len() > before
    }

    /// Adds a decision without ballots. `declaration` states it, and that it is the chair's word.
    pub fn add_declared(&mut self, title: &str, declaration: &str, caption: Caption<'_>) {
        self.declared += 1;
        if self.declared <= MAX_DECLARED {
            self.push(Figures { title: one_line(title), outcome: tidy_lines(declaration), ..Figures::default() }, caption);
        }
    }

    /// Adds what stands on a question in the end. Its rounds follow.
    pub fn add_outcome(&mut self, title: &str, summary: &str) {
        let title = self.language.say("result-outcome-of", &[("title", title)]);
        self.all.push(Figures { title: one_line(&title), outcome: one_line(summary), ..Figures::default() });
    }

    /// Says that a result is held back, without naming its item.
    pub fn add_unpublished(&mut self) {
        let title = self.language.text("mail-figures-unpublished-title");
        self.all.push(Figures { title, outcome: self.language.text("mail-figures-unpublished"), ..Figures::default() });
    }

    pub fn finish(mut self) -> Vec<Figures> {
        if self.declared > MAX_DECLARED {
            self.all.push(Figures {
                title: "…".to_owned(),
                outcome: self.language.text("mail-figures-more-decisions"),
                ..Figures::default()
            });
        }
        self.all
    }

    fn push(&mut self, mut figures: Figures, Caption { title, wording, remark, is_amendment }: Caption<'_>) {
        if let Some(title) = title {
            figures.title = one_line(title);
        }
        if let Some((label, wording)) = wording {
            let (size, most) = (size_of_text(wording), if is_amendment { MAX_AMENDMENT_BYTES } else { MAX_WORDING_BYTES });
            figures.wording = if size <= most.min(self.wording_bytes_left) {
                self.wording_bytes_left -= size;
                self.language.labelled(label, &tidy_lines(wording))
            } else {
                self.language.text("mail-figures-long-wording")
            };
        }
        if let Some(remark) = remark {
            figures.note = format!("{} {remark}", figures.note).trim_start().to_owned();
        }
        let left_out = self.keep_within_room(&mut figures.explanations) + self.keep_within_room(&mut figures.own_rules);
        figures.own_rules.extend((left_out > 0).then(|| self.language.text("mail-figures-more-rules")));
        self.all.push(figures);
    }

    /// Keeps the first sentences for which there is room, and returns how many it has dropped.
    fn keep_within_room(&mut self, sentences: &mut Vec<String>) -> usize {
        let mut kept = 0;
        for sentence in sentences.iter_mut() {
            *sentence = one_line(sentence);
            let Some(left) = self.rules_bytes_left.checked_sub(size_of_text(sentence) + "<br>\n".len()) else { break };
            (self.rules_bytes_left, kept) = (left, kept + 1);
        }
        sentences.drain(kept..).count()
    }
}

/// Returns a question as it is counted, but with its `texts` in the reader's language and with its corrections.
pub fn as_shown(texts: &Contest, question: u16, election: &ElectionState, language: Language) -> Contest {
    let counted = election.rules().contests.get(usize::from(question)).unwrap_or(texts);
    let mut shown = Contest { title: texts.title.clone(), options: texts.options.clone(), ..counted.clone() };
    for (option, named) in (0..=u16::MAX).zip(&mut shown.options) {
        named.name = marked_name(&named.name, Wording::Option { question, option }, election, language);
    }
    shown
}

/// Returns the original name of each option that was corrected, and the name that [`as_shown`] gives it.
pub fn marked_options(question: u16, election: &ElectionState, language: Language) -> Vec<(String, String)> {
    let mut names = Vec::new();
    let Some(contest) = election.rules().contests.get(usize::from(question)) else { return names };
    for (option, named) in (0..=u16::MAX).zip(&contest.options) {
        let marked = marked_name(&named.name, Wording::Option { question, option }, election, language);
        if marked != named.name {
            names.push((named.name.clone(), marked));
        }
    }
    names
}

/// Returns a question's own rules with the corrected names marked. They are only fit to be read back.
pub fn bylaws_as_shown(question: u16, election: &ElectionState, language: Language) -> Bylaws {
    let mut bylaws = election.terms().bylaws(question.into()).clone();
    for (original, marked) in marked_options(question, election, language) {
        bylaws.rename_option(&original, &marked);
    }
    for (person, candidate) in (0..=u16::MAX).zip(&mut bylaws.candidates) {
        candidate.name = marked_name(&candidate.name, Wording::Person { question, person }, election, language);
    }
    bylaws
}

/// Returns an election's texts in a language, with its title and its questions' titles as they were corrected. A translation stays
/// as it is, because only the original is corrected.
pub fn with_corrected_titles(election: &ElectionState, language: &str) -> ElectionDefinition {
    let correct = |title: &mut String, place: Wording| {
        if election.original_wording(&place) == Some(title.as_str())
            && let Some(corrected) = election.wording(&place)
        {
            corrected.clone_into(title);
        }
    };
    let mut texts = election.charter().definition_in(language);
    correct(&mut texts.title, Wording::Title);
    for (question, contest) in (0..=u16::MAX).zip(&mut texts.contests) {
        correct(&mut contest.title, Wording::Question { question });
    }
    texts
}

/// Returns the name of an option or a person with its newest correction. A translation stays as it is, because only the original is corrected.
pub fn marked_name(name: &str, place: Wording, election: &ElectionState, language: Language) -> String {
    match election.wording(&place) {
        Some(new) if new != name && election.original_wording(&place) == Some(name) => {
            language.say("result-correction-name", &[("new", new), ("old", name)])
        }
        _ => name.to_owned(),
    }
}

/// Names a question of a meeting's vote. All rounds ask the same question, and only the vote's title tells them apart.
fn heading(vote: &str, question: &str, questions: usize) -> String {
    if questions == 1 && vote.starts_with(question) { one_line(vote) } else { one_line(&format!("{vote}: {question}")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounds_of_one_question_have_headings_of_their_own() {
        assert_eq!(heading("Vice-chair (round 2)", "Vice-chair", 1), "Vice-chair (round 2)");
        assert_eq!(heading("Discharge", "Treasurer", 2), "Discharge: Treasurer");
    }

    #[test]
    fn rules_beyond_the_room_are_left_to_the_minutes() {
        let (mut results, long) = (Results::new(Scale::WHOLE, Language::ENGLISH), "a".repeat(MAX_RULES_BYTES * 2 / 3));
        results.push(
            Figures { explanations: vec![long.clone()], own_rules: vec![long.clone()], ..Figures::default() },
            Caption::default(),
        );
        let all = results.finish();
        assert_eq!(all[0].explanations, [long]);
        assert_eq!(all[0].own_rules, ["The minutes have more on the rules for this question."]);
    }

    #[test]
    fn wordings_and_decisions_beyond_the_room_are_left_to_the_minutes() {
        let (mut results, long) = (Results::new(Scale::WHOLE, Language::ENGLISH), "a".repeat(20_000));
        for _ in 0..MAX_DECLARED + 5 {
            results.add_declared(
                "Boat",
                "Carried.",
                Caption { wording: Some(("mail-figures-wording", &long)), ..Caption::default() },
            );
        }
        let all = results.finish();
        assert_eq!(all[0].wording, format!("Wording: {long}"));
        assert_eq!(all[1].wording, "The wording is in the minutes.");
        assert_eq!(
            (all.len(), all[MAX_DECLARED].outcome.as_str()),
            (MAX_DECLARED + 1, "The minutes have the remaining decisions.")
        );
    }
}
