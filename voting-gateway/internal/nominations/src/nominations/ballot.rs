//! A charter in a form in which questions and candidates can come and go.
//!
//! A charter refers to options and questions by index, in many places. Here each carries what belongs to it.

use voting_api::published_labels::is_reserved_seat;
use voting_api::{is_kept_place, kept_places, takes_all};
use voting_core::count::Role;
use voting_core::count::bylaws::{Bylaws, Measure};
use voting_core::declared::is_unopposed;
use voting_core::election::{Charter, Contest, ContestOption, ContestTexts, Presentation, Question};
use voting_core::ids::Digest;
use voting_core::text::{is_same_name, tidied};
use voting_gateway_elections::elections::own_rules::{name_seats, narrowed};
use voting_gateway_elections::elections::translations::UNTRANSLATED;
use voting_gateway_mail::template::Language;

pub(super) struct Ballot {
    /// Its contests and questions are stale.
    charter: Charter,
    /// The language of the charter's own texts.
    language: Language,
    pub(super) sheets: Vec<Sheet>,
}

/// One question.
#[derive(Clone)]
pub(super) struct Sheet {
    /// Without anything that names options.
    contest: Contest,
    question: Question,
    /// They may still have labels for candidates who have left.
    bylaws: Bylaws,
    /// One for each translation of the charter.
    texts: Vec<ContestTexts>,
    /// `None` if voters may choose all options, however many there are.
    max: Option<u16>,
    lines: Vec<Line>,
    /// Whether it keeps places for nominees.
    pub(super) awaits: bool,
}

/// One option.
#[derive(Clone)]
struct Line {
    option: ContestOption,
    /// One for each translation of the charter, as far as there are any.
    translated: Vec<ContestOption>,
    photo: Option<Digest>,
    statement: Option<Digest>,
    is_withdrawn: bool,
    is_reopen: bool,
}

/// Words something in a given language.
type Words<'a> = &'a dyn Fn(Language) -> String;

impl Ballot {
    /// `usual` is the language of a charter that does not state one.
    pub(super) fn of(charter: &Charter, usual: Language) -> Self {
        let language = charter.terms.languages().and_then(|all| Language::of(&all.original)).unwrap_or(usual);
        let sheets = charter.definition.contests.iter().enumerate().map(|(at, contest)| Sheet::of(charter, at, contest)).collect();
        Self { charter: charter.clone(), language, sheets }
    }

    /// Returns the place of the question on candidates that has this title.
    pub(super) fn post(&self, title: &str) -> Option<usize> {
        self.sheets.iter().position(|sheet| !sheet.question.is_motion && sheet.title() == title)
    }

    /// Whether a post can leave the ballot: no vote could keep its candidates from their seats, and no question needs to know who won.
    pub(super) fn can_elect_without_vote(&self, title: &str) -> bool {
        let Some(at) = self.post(title) else { return false };
        let nominees = self.sheets[at].candidates();
        let is_nominee = |name: &String| nominees.iter().any(|nominee| is_same_name(nominee, name));
        for (place, sheet) in self.sheets.iter().enumerate() {
            if sheet.bylaws.one_office && (place >= at || sheet.candidates().iter().any(is_nominee)) {
                return false;
            }
        }
        self.sheets[at].is_unopposed()
    }

    /// Returns the place that is kept for members' motions, and adds one at the end if there is none.
    pub(super) fn place_for_motions(&mut self) -> usize {
        if let Some(at) = self.sheets.iter().position(Sheet::is_place_for_motions) {
            return at;
        }
        let contest = Contest::motion(self.language.text("result-nominations-motions"), ["", ""]);
        let (question, texts) = (Question { is_motion: true, ..Question::default() }, Vec::new());
        self.sheets.push(Sheet {
            contest,
            question,
            bylaws: Bylaws::default(),
            texts,
            max: Some(1),
            lines: Vec::new(),
            awaits: true,
        });
        self.sheets.len() - 1
    }

    /// Puts a motion before the place for motions, with that place's rules.
    pub(super) fn add_motion(&mut self, title: &str, wording: &str) {
        let at = self.place_for_motions();
        let answer = |id: &str| {
            let translate = |language: Option<Language>| language.map_or(UNTRANSLATED, |language| named(language.text(id)));
            Line { translated: self.translations().into_iter().map(translate).collect(), ..Line::new(self.language.text(id)) }
        };
        let place = self.sheets[at].clone();
        let motion = Sheet {
            contest: Contest { title: title.to_owned(), ..place.contest },
            question: Question { text: wording.to_owned(), attachments: Vec::new(), ..place.question },
            bylaws: place.bylaws,
            texts: Vec::new(),
            max: Some(1),
            lines: vec![answer("result-for"), answer("result-against")],
            awaits: false,
        };
        self.sheets.insert(at, motion);
    }

    /// Adds a paragraph to the description.
    pub(super) fn describe(&mut self, words: Words<'_>) {
        append(&mut self.charter.definition.description, &words(self.language));
        let (translations, original) = (self.translations(), self.language);
        let Some(mut languages) = self.charter.terms.languages().cloned() else { return };
        // Where a translation has no text, the original applies.
        for (translation, language) in languages.translations.iter_mut().zip(translations) {
            if !translation.description.is_empty() {
                append(&mut translation.description, &words(language.unwrap_or(original)));
            }
        }
        self.charter.terms = self.charter.terms.clone().with_languages(Some(languages));
    }

    /// Adds a paragraph to the text of a question.
    pub(super) fn annotate(&mut self, at: usize, words: Words<'_>) {
        let (translations, original) = (self.translations(), self.language);
        let sheet = &mut self.sheets[at];
        let had_text = !sheet.question.text.is_empty();
        append(&mut sheet.question.text, &words(original));
        for (texts, language) in sheet.texts.iter_mut().zip(translations) {
            if !had_text || !texts.text.is_empty() {
                append(&mut texts.text, &words(language.unwrap_or(original)));
            }
        }
    }

    /// The language of each translation, if the server can write in it.
    fn translations(&self) -> Vec<Option<Language>> {
        let all = self.charter.terms.languages().into_iter().flat_map(|languages| &languages.translations);
        all.map(|translation| Language::of(&translation.language)).collect()
    }

    pub(super) fn into_charter(self) -> Charter {
        let Charter { mut definition, terms } = self.charter;
        let mut languages = terms.languages().cloned();
        for (at, translation) in languages.iter_mut().flat_map(|all| &mut all.translations).enumerate() {
            translation.contests = self.sheets.iter().map(|sheet| sheet.translation(at)).collect();
        }
        definition.contests = self.sheets.iter().map(Sheet::contest).collect();
        let mut questions: Vec<Question> = self.sheets.iter().map(Sheet::question).collect();
        let both = self.sheets.iter().zip(&definition.contests);
        let bylaws: Vec<Bylaws> = both.map(|(sheet, contest)| narrowed(&sheet.bylaws, contest)).collect();
        // A vote has all the audiences of its meeting. An election has those that its questions need, in that order.
        let audiences =
            if terms.vote().is_some() { terms.audiences().to_vec() } else { renumber(&mut questions, &bylaws, terms.audiences()) };
        Charter { definition, terms: terms.with_questions(audiences, questions).with_languages(languages) }.with_bylaws(bylaws)
    }
}

impl Sheet {
    fn of(charter: &Charter, at: usize, contest: &Contest) -> Self {
        let question = charter.terms.question(at);
        let translations = charter.terms.languages().into_iter().flat_map(|languages| &languages.translations);
        let texts: Vec<ContestTexts> = translations.map(|all| all.contests.get(at).cloned().unwrap_or_default()).collect();
        let mut lines = Vec::new();
        for (index, option) in (0_u16..).zip(&contest.options).filter(|(_, option)| !is_kept_place(&option.name)) {
            let shown = question.presentations.iter().find(|shown| shown.option == index);
            lines.push(Line {
                option: option.clone(),
                translated: texts.iter().map(|own| own.options.get(usize::from(index)).cloned().unwrap_or(UNTRANSLATED)).collect(),
                photo: shown.and_then(|shown| shown.photo),
                statement: shown.and_then(|shown| shown.statement),
                is_withdrawn: contest.withdrawn.contains(&index),
                is_reopen: question.reopen == Some(index),
            });
        }
        let (max, awaits) = ((!takes_all(contest)).then_some(contest.max), lines.len() < contest.options.len());
        Self {
            contest: contest.clone(),
            question: question.clone(),
            bylaws: charter.terms.bylaws(at).clone(),
            texts,
            max,
            lines,
            awaits,
        }
    }

    pub(super) fn title(&self) -> &str {
        &self.contest.title
    }

    pub(super) const fn seats(&self) -> u16 {
        self.contest.seats
    }

    pub(super) const fn is_motion(&self) -> bool {
        self.question.is_motion && !self.awaits
    }

    pub(super) const fn is_place_for_motions(&self) -> bool {
        self.question.is_motion && self.awaits
    }

    /// Returns the names of those who can be elected.
    pub(super) fn candidates(&self) -> Vec<String> {
        self.lines.iter().filter(|line| !line.is_withdrawn && line.is_person()).map(|line| line.option.name.clone()).collect()
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.lines.iter().any(|line| line.option.name == name)
    }

    /// Adds a candidate, or changes the files of one who is there. Answers such as *None of the above* stay last.
    pub(super) fn put(&mut self, name: &str, photo: Option<Digest>, statement: Option<Digest>) {
        if !self.has(name) {
            let at = self.lines.iter().rposition(Line::is_person).map_or(0, |last| last + 1);
            self.lines.insert(at, Line::new(name.to_owned()));
        }
        for line in self.lines.iter_mut().filter(|line| line.option.name == name) {
            (line.photo, line.statement) = (photo, statement);
        }
    }

    /// Labels a candidate as standing for these reserved seats.
    pub(super) fn add_labels(&mut self, name: &str, tags: &[String]) {
        super::reserved::add_labels(&mut self.bylaws, name, tags);
    }

    pub(super) fn remove(&mut self, is_removed: impl Fn(&str) -> bool) {
        self.lines.retain(|line| !is_removed(&line.option.name));
    }

    /// Ends the wait for nominees. More seats than options need a newer format, so only a question with rules keeps them all. Even
    /// that gives up the empty ones if its few marks would then put a majority out of reach, unless a minimum counts on them.
    pub(super) fn finish(&mut self) {
        let candidates = u16::try_from(self.candidates().len()).unwrap_or(u16::MAX);
        let has_majority = self.question.majority.is_some()
            || self.contest.thresholds.required().is_some()
            || self.bylaws.conditions.iter().any(|condition| condition.measure == Measure::Votes);
        let has_minimum = self.bylaws.limits.iter().any(|limit| limit.at_least > 0);
        if self.bylaws.is_empty() || (has_majority && !has_minimum) {
            self.contest.seats = self.contest.seats.min(candidates.max(1));
            name_seats(&mut self.bylaws, 0, self.contest.seats);
        }
        self.awaits = false;
    }

    fn is_unopposed(&self) -> bool {
        let closed = Self { awaits: false, ..self.clone() };
        let mut contest = closed.contest();
        contest.thresholds = closed.question().complete(contest.thresholds);
        let bylaws = narrowed(&self.bylaws, &contest);
        // Nominees get their other labels after the close, and until then a limit cannot say whom it would stop.
        let has_label = |name: &String, label: &str| bylaws.labels_of(name).is_some_and(|labels| labels.get(label).is_some());
        let mut for_everybody = bylaws.limits.iter().filter(|limit| !is_reserved_seat(limit));
        let are_labelled = for_everybody.all(|limit| self.candidates().iter().all(|name| has_label(name, &limit.label)));
        are_labelled && is_unopposed(&contest, &bylaws)
    }

    fn kept_places(&self) -> Vec<String> {
        let least = self.contest.seats.max(self.contest.min).max(self.max.unwrap_or_default());
        if self.awaits { kept_places(self.lines.len(), least) } else { Vec::new() }
    }

    /// Returns the indexes of the options for which `holds`.
    fn indexes(&self, holds: fn(&Line) -> bool) -> Vec<u16> {
        (0_u16..).zip(&self.lines).filter(|(_, line)| holds(line)).map(|(index, _)| index).collect()
    }

    fn contest(&self) -> Contest {
        let options: Vec<_> =
            self.lines.iter().map(|line| line.option.clone()).chain(self.kept_places().into_iter().map(named)).collect();
        let all = u16::try_from(options.len()).unwrap_or(u16::MAX);
        let max = self.max.unwrap_or(all).min(all);
        let withdrawn = self.indexes(|line| line.is_withdrawn);
        Contest { min: self.contest.min.min(max), max, withdrawn, options, ..self.contest.clone() }
    }

    fn question(&self) -> Question {
        let presented = (0_u16..).zip(&self.lines).filter(|(_, line)| line.photo.or(line.statement).is_some());
        let presentations = presented.map(|(option, line)| Presentation { option, photo: line.photo, statement: line.statement });
        let reopen = self.indexes(|line| line.is_reopen).pop();
        Question { reopen, presentations: presentations.collect(), ..self.question.clone() }
    }

    fn translation(&self, at: usize) -> ContestTexts {
        let mut options: Vec<_> = self.lines.iter().map(|line| line.translated.get(at).cloned().unwrap_or(UNTRANSLATED)).collect();
        options.resize(self.lines.len() + self.kept_places().len(), UNTRANSLATED);
        ContestTexts { options, ..self.texts.get(at).cloned().unwrap_or_default() }
    }
}

impl Line {
    const fn new(name: String) -> Self {
        Self { option: named(name), translated: Vec::new(), photo: None, statement: None, is_withdrawn: false, is_reopen: false }
    }

    /// A question that takes nominations is about people, so each name can be read alone.
    fn is_person(&self) -> bool {
        !self.is_reopen && Role::of_names([&self.option.name]) == [Role::Person]
    }
}

const fn named(name: String) -> ContestOption {
    ContestOption { name, description: String::new() }
}

fn append(text: &mut String, paragraph: &str) {
    if !text.is_empty() {
        text.push_str("\n\n");
    }
    text.push_str(&tidied(paragraph));
}

/// Numbers the audiences in the order in which the questions and their conditions first name them, and returns their names.
fn renumber(questions: &mut [Question], bylaws: &[Bylaws], names: &[String]) -> Vec<String> {
    let mut used: Vec<String> = Vec::new();
    let mut place = |name: &str| {
        used.iter().position(|known| known == name).unwrap_or_else(|| {
            used.push(name.to_owned());
            used.len() - 1
        })
    };
    for (question, bylaws) in questions.iter_mut().zip(bylaws) {
        question.audience = question.audience.and_then(|index| names.get(usize::from(index))).map(|name| place(name) as u8);
        for group in bylaws.groups() {
            place(group);
        }
    }
    used
}
