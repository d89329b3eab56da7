//! Says how one question differs from the one that it was made from.

use voting_api::{VoteDifference, awaits_nominations, is_kept_place};
use voting_core::count::bylaws::Bylaws;
use voting_core::count::internal::is_omitted;
use voting_core::count::{Edition, RequiredMajority};
use voting_core::election::{BallotForm, Contest, CountMethodId, Question};
use voting_core::ids::Digest;
use voting_gateway_mail::template::own_rules::{Place, read_back};
use voting_gateway_statements::counted;
use voting_wording::{Language, Rule};

use super::quorum::{intended_quorum, with_intended_quorum};
use super::sheet::Sheet;
use super::words::{difference, in_every_language, listed, number_of};

pub(super) fn compare(old: &Sheet, new: &Sheet) -> Vec<VoteDifference> {
    // Compared piece by piece, a mended quorum would read as if it had become 0%.
    let is_mended = new.contest.thresholds.quorum_percent == 0
        && intended_quorum(old).is_some_and(|quorum| new.bylaws.conditions.contains(&quorum));
    let mended = is_mended.then(|| with_intended_quorum(old.clone()));
    let mut comparison = Comparison { old: mended.as_ref().unwrap_or(old), new, found: Vec::new() };
    comparison.note(is_mended, "result-change-quorum-of-weight");
    comparison.options();
    comparison.closed_lists();
    comparison.contest();
    comparison.thresholds();
    comparison.question();
    comparison.own_rules();
    comparison.found
}

struct Comparison<'a> {
    old: &'a Sheet,
    new: &'a Sheet,
    found: Vec<VoteDifference>,
}

/// What a ballot shows of one option.
struct Line<'a> {
    name: &'a str,
    is_withdrawn: bool,
    description: &'a str,
    files: Option<(Option<Digest>, Option<Digest>)>,
}

impl Comparison<'_> {
    fn options(&mut self) {
        let old = lines(self.old);
        let new = lines(self.new);
        let mut withdrew = Vec::new();
        let mut left_out = Vec::new();
        let mut back = Vec::new();
        let mut marked = Vec::new();
        let mut presented = Vec::new();
        for before in &old {
            let name = before.name;
            let after = new.iter().find(|line| line.name == name);
            match (before.is_withdrawn, after.map(|line| line.is_withdrawn)) {
                (true, None) => withdrew.push(name),
                (false, None) => left_out.push(name),
                (true, Some(false)) => back.push(name),
                (false, Some(true)) => marked.push(name),
                _ => {}
            }
            if after.is_some_and(|after| (after.description, after.files) != (before.description, before.files)) {
                presented.push(name);
            }
        }
        let old_names: Vec<&str> = old.iter().map(|line| line.name).collect();
        let new_names: Vec<&str> = new.iter().map(|line| line.name).collect();
        self.name(&withdrew, "result-change-withdrew");
        self.name(&left_out, "result-change-left-out");
        self.name(&back, "result-change-back");
        self.name(&marked, "result-change-marked");
        self.name(&only_in(&new_names, &old_names), "result-change-new");
        self.name(&presented, "result-change-presented");
        self.labels(&old_names, &new_names);
        self.note(!are_in_same_order(&old_names, &new_names), "result-change-option-order");
        let now_waits = awaits_nominations(&self.new.contest) && !awaits_nominations(&self.old.contest);
        self.note(now_waits, "result-change-awaits-candidates");
    }

    fn closed_lists(&mut self) {
        let old = people_on_lists(&self.old.bylaws);
        let new = people_on_lists(&self.new.bylaws);
        self.name(&only_in(&old, &new), "result-change-off-list");
        self.name(&only_in(&new, &old), "result-change-on-list");
        self.labels(&old, &new);
        self.note(!are_in_same_order(&old, &new), "result-change-list-order");
    }

    /// Compares the labels of those who stand in both.
    fn labels(&mut self, old_names: &[&str], new_names: &[&str]) {
        for &name in old_names {
            let old = labels_of(name, &self.old.bylaws);
            let new = labels_of(name, &self.new.bylaws);
            if old != new && new_names.contains(&name) {
                self.say("result-change-labels", &[("name", name), ("new", &new), ("old", &old)]);
            }
        }
    }

    fn contest(&mut self) {
        let old = &self.old.contest;
        // Every field is named, so that a new one cannot be overlooked.
        let Contest { title, method, seats, min, max, allow_blank, max_score, options, withdrawn, thresholds: _ } =
            &self.new.contest;
        if *title != old.title {
            self.say("result-change-retitled", &[("title", &old.title)]);
        }
        if *method != old.method {
            self.old_and_new("result-change-method", old.method, *method, method_in);
        }
        if *seats != old.seats {
            self.figures("result-change-seats", old.seats, *seats);
        }
        let takes_all = usize::from(*max) >= options.len();
        let took_all = usize::from(old.max) >= old.options.len();
        if *max != old.max && !(takes_all && took_all) {
            self.figures("result-change-most", old.max, *max);
        } else if *seats > old.seats && max < seats && !takes_all && method.form() == BallotForm::Marks {
            self.figures("result-change-still-most", old.max, *max);
        }
        if *min != old.min {
            self.figures("result-change-least", old.min, *min);
        }
        self.note(*allow_blank && !old.allow_blank, "result-change-blank");
        self.note(!*allow_blank && old.allow_blank, "result-change-no-blank");
        if *max_score != old.max_score {
            self.figures("result-change-score", old.max_score, *max_score);
        }
        let is_short = options.len().saturating_sub(withdrawn.len()) < usize::from(*seats) && !method.is_list_method();
        let has_changed = *seats != old.seats || options.len() != old.options.len();
        self.note(is_short && has_changed, "result-change-few-candidates");
    }

    fn thresholds(&mut self) {
        let is_motion = self.new.question.is_motion;
        let word = |majority: RequiredMajority, language: Language| majority_in(majority, is_motion, language);
        match (majority_of(self.old), majority_of(self.new)) {
            (Some(old), Some(new)) if old != new => self.old_and_new("result-change-majority", old, new, word),
            (Some(old), None) => self.old_and_new("result-change-majority-gone", old, old, word),
            (None, Some(new)) => self.old_and_new("result-change-majority-new", new, new, word),
            _ => {}
        }
        // With the same majority in both, whatever still differs is another setting.
        let old = self.old.contest.thresholds.with_required(RequiredMajority::SIMPLE);
        let new = self.new.contest.thresholds.with_required(RequiredMajority::SIMPLE);
        let so_far = self.found.len();
        if old.quorum_percent != new.quorum_percent {
            let word = |percent: u8, language: Language| language.percent(&percent.to_string());
            self.old_and_new("result-change-quorum-percent", old.quorum_percent, new.quorum_percent, word);
        }
        self.note(old.quorum_of() != new.quorum_of(), "result-change-quorum-base");
        let had_order = !self.old.contest.settings().tie_order.is_empty();
        self.note(had_order && self.new.contest.settings().tie_order.is_empty(), "result-change-tie-order-gone");
        self.note(old.ties() != new.ties(), "result-change-ties");
        self.note(self.old.counted().order() != self.new.counted().order(), "result-change-shown-order");
        self.note(self.found.len() == so_far && old != new, "result-change-counting");
    }

    fn question(&mut self) {
        let old = &self.old.question;
        let Question { is_motion, text, attachments, reopen, is_by_head, majority: _, audience: _, presentations: _ } =
            &self.new.question;
        self.note(*is_motion && !old.is_motion, "result-change-motion");
        self.note(!*is_motion && old.is_motion, "result-change-no-motion");
        self.note(*text != old.text, "result-change-wording");
        self.note(*attachments != old.attachments, "result-change-documents");
        self.note(reopen.is_some() && old.reopen.is_none(), "result-change-reopen");
        self.note(reopen.is_none() && old.reopen.is_some(), "result-change-no-reopen");
        self.note(*is_by_head && !old.is_by_head, "result-change-by-head");
        self.note(!*is_by_head && old.is_by_head, "result-change-by-weight");
        if self.old.audience != self.new.audience {
            match self.new.audience.as_deref() {
                Some(name) => self.say("result-change-audience", &[("name", name)]),
                None => self.say("result-change-everybody", &[]),
            }
        }
        let is_same_original = self.old.contest.title == self.new.contest.title && *text == old.text;
        let has_other_translation = self.new.texts.iter().any(|(language, after)| {
            self.old.texts.get(language).is_some_and(|before| before.title != after.title || before.text != after.text)
        });
        self.note(is_same_original && has_other_translation, "result-change-translation");
    }

    /// Compares the rules as voters read them. Only if that shows nothing is the sentence a general one.
    fn own_rules(&mut self) {
        if without_people(&self.old.bylaws) == without_people(&self.new.bylaws) {
            return;
        }
        let old = rules_of(self.old);
        let new = rules_of(self.new);
        let so_far = self.found.len();
        for (id, rules) in [("result-change-rule-gone", only_in(&old, &new)), ("result-change-rule-new", only_in(&new, &old))] {
            for rule in rules {
                self.found.push(in_every_language(|language| language.say(id, &[("rule", rule.message_in(language.tag()))])));
            }
        }
        self.note(self.found.len() == so_far, "result-change-own-rules");
    }

    fn say(&mut self, id: &str, values: &[(&str, &str)]) {
        self.found.push(difference(id, values));
    }

    fn note(&mut self, applies: bool, id: &str) {
        if applies {
            self.say(id, &[]);
        }
    }

    fn figures(&mut self, id: &str, old: u16, new: u16) {
        self.say(id, &[("old", &old.to_string()), ("new", &new.to_string()), ("number", number_of(new.into()))]);
    }

    /// Says what a setting was and is, where each language has its own words for its values.
    fn old_and_new<T: Copy>(&mut self, id: &str, old: T, new: T, word: impl Fn(T, Language) -> String) {
        let say = |language: Language| language.say(id, &[("old", &word(old, language)), ("new", &word(new, language))]);
        self.found.push(in_every_language(say));
    }

    /// Says something of these people, if there are any.
    fn name(&mut self, names: &[&str], id: &str) {
        if !names.is_empty() {
            let number = number_of(names.len());
            let say = |language: Language| language.say(id, &[("names", &listed(names, language)), ("number", number)]);
            self.found.push(in_every_language(say));
        }
    }
}

fn method_in(method: CountMethodId, language: Language) -> String {
    language.optional(&format!("result-method-{}", method.as_str())).unwrap_or_else(|| method.title().to_owned())
}

/// A motion that names no majority needs a simple one.
fn majority_of(sheet: &Sheet) -> Option<RequiredMajority> {
    match sheet.counted().thresholds.required() {
        None if sheet.question.is_motion => Some(RequiredMajority::SIMPLE),
        required => required,
    }
}

fn majority_in(required: RequiredMajority, is_motion: bool, language: Language) -> String {
    let mut rule = Rule::new("", 1);
    rule.is_motion = is_motion;
    language.majority(counted::majority(required.into(), false), rule)
}

/// Returns a question's own rules as voters read them.
fn rules_of(sheet: &Sheet) -> Vec<VoteDifference> {
    if without_people(&sheet.bylaws).is_empty() {
        return Vec::new();
    }
    let contest = sheet.counted();
    let read = |language: Language| {
        read_back(Edition::LATEST, sheet.question.rules_for(&contest, &sheet.bylaws), Place::Election, language)
    };
    let mut rules = Vec::new();
    for at in 0..read(Language::ENGLISH).len() {
        rules.push(in_every_language(|language| read(language).into_iter().nth(at).unwrap_or_default()));
    }
    rules
}

fn people_on_lists(bylaws: &Bylaws) -> Vec<&str> {
    if !bylaws.has_closed_lists() {
        return Vec::new();
    }
    bylaws.candidates.iter().map(|person| person.name.as_str()).collect()
}

/// Returns somebody's labels as a text such as `gender=woman, list=Red`.
fn labels_of(name: &str, bylaws: &Bylaws) -> String {
    let mut labels = Vec::new();
    for (label, value) in bylaws.labels_of(name).into_iter().flat_map(|person| &person.labels) {
        if !is_omitted(value) {
            labels.push(format!("{label}={value}"));
        }
    }
    if labels.is_empty() { "–".to_owned() } else { labels.join(", ") }
}

fn lines(sheet: &Sheet) -> Vec<Line<'_>> {
    let mut lines = Vec::new();
    for (index, option) in (0_u16..).zip(&sheet.contest.options).filter(|(_, option)| !is_kept_place(&option.name)) {
        let shown = sheet.question.presentations.iter().find(|shown| shown.option == index);
        lines.push(Line {
            name: &option.name,
            is_withdrawn: sheet.contest.withdrawn.contains(&index),
            description: &option.description,
            files: shown.map(|shown| (shown.photo, shown.statement)),
        });
    }
    lines
}

/// Returns the rules without what follows from who stands.
fn without_people(bylaws: &Bylaws) -> Bylaws {
    let mut rules = bylaws.clone();
    rules.candidates.clear();
    rules.allows_vacancies = false;
    rules
}

fn only_in<T: Clone + PartialEq>(these: &[T], others: &[T]) -> Vec<T> {
    these.iter().filter(|one| !others.contains(one)).cloned().collect()
}

/// Whether the names that both have are in the same order.
fn are_in_same_order(old: &[&str], new: &[&str]) -> bool {
    old.iter().filter(|name| new.contains(name)).eq(new.iter().filter(|name| old.contains(name)))
}
