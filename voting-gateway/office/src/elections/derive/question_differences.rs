//! Says how one question differs from the one that it was made from.

use voting_api::{awaits_nominations, is_kept_place};
use voting_core::count::Edition;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{BallotForm, Contest, Question};
use voting_core::ids::Digest;
use voting_core::text::join_with_and;
use voting_gateway_mail::template::Language;
use voting_gateway_mail::template::own_rules::read_back;

use super::sheet::Sheet;

/// The names that one sentence lists.
const MAX_NAMED: usize = 10;

/// Returns a sentence for each difference.
pub(super) fn compare(old: &Sheet, new: &Sheet) -> Vec<String> {
    let mut found = Comparison { old, new, sentences: Vec::new() };
    found.options();
    found.closed_lists();
    found.contest();
    found.thresholds();
    found.question();
    found.own_rules();
    found.sentences
}

struct Comparison<'a> {
    old: &'a Sheet,
    new: &'a Sheet,
    sentences: Vec<String>,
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
        let mut labelled = Vec::new();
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
            if after.is_some() && self.old.bylaws.labels_of(name) != self.new.bylaws.labels_of(name) {
                labelled.push(name);
            }
        }
        let old_names: Vec<&str> = old.iter().map(|line| line.name).collect();
        let new_names: Vec<&str> = new.iter().map(|line| line.name).collect();
        self.name(&withdrew, "has withdrawn, and is not on the ballot", "have withdrawn, and are not on the ballot");
        self.name(&left_out, "is not on the ballot", "are not on the ballot");
        self.name(&back, "had withdrawn, but is on the ballot again", "had withdrawn, but are on the ballot again");
        self.name(&marked, "is marked as withdrawn", "are marked as withdrawn");
        self.name(&only_in(&new_names, &old_names), "is new on the ballot", "are new on the ballot");
        self.name(
            &presented,
            "has a different description, photo or statement",
            "have different descriptions, photos or statements",
        );
        self.name(&labelled, "has different labels", "have different labels");
        self.note(!are_in_same_order(&old_names, &new_names), "The options are in a different order.");
        self.note(awaits_nominations(&self.new.contest) && !awaits_nominations(&self.old.contest), "It is waiting for candidates.");
    }

    fn closed_lists(&mut self) {
        let [old, new] = [self.old, self.new].map(|sheet| {
            let people = sheet.bylaws.candidates.iter().filter(|_| sheet.bylaws.has_closed_lists());
            people.map(|person| person.name.as_str()).collect::<Vec<_>>()
        });
        let mut changed = old.clone();
        changed.retain(|name| new.contains(name) && self.old.bylaws.labels_of(name) != self.new.bylaws.labels_of(name));
        self.name(&only_in(&old, &new), "is no longer on a list", "are no longer on a list");
        self.name(&only_in(&new, &old), "has been added to a list", "have been added to a list");
        self.name(&changed, "has a different list or different labels", "have different lists or labels");
        self.note(!are_in_same_order(&old, &new), "The people on the lists are in a different order.");
    }

    fn contest(&mut self) {
        let old = &self.old.contest;
        // Every field is named, so that a new one cannot be overlooked.
        let Contest { title, method, seats, min, max, allow_blank, max_score, options, withdrawn, thresholds: _ } =
            &self.new.contest;
        self.note(*title != old.title, &format!("It takes the place of “{}”.", old.title));
        self.note(*method != old.method, &format!("The counting method is {}, not {}.", method.title(), old.method.title()));
        self.note(*seats != old.seats, &format!("It fills {}, not {}.", counted(*seats, "seat"), old.seats));
        let takes_all = usize::from(*max) >= options.len();
        let took_all = usize::from(old.max) >= old.options.len();
        if *max != old.max && !(takes_all && took_all) {
            self.sentences.push(format!("Voters can choose up to {}, not {}.", counted(*max, "option"), old.max));
        } else if *seats > old.seats && max < seats && !takes_all && method.form() == BallotForm::Marks {
            self.sentences.push(format!("Voters can still choose only {}.", counted(*max, "option")));
        }
        self.note(*min != old.min, &format!("Voters must choose at least {}, not {}.", counted(*min, "option"), old.min));
        self.note(*allow_blank && !old.allow_blank, "Voters can now leave it blank.");
        self.note(!*allow_blank && old.allow_blank, "Voters can no longer leave it blank.");
        self.note(*max_score != old.max_score, &format!("The highest score is {max_score}, not {}.", old.max_score));
        let is_short = options.len().saturating_sub(withdrawn.len()) < usize::from(*seats) && !method.is_list_method();
        let has_changed = *seats != old.seats || options.len() != old.options.len();
        self.note(is_short && has_changed, "There are fewer candidates than seats.");
    }

    fn thresholds(&mut self) {
        let old = self.old.counted();
        let new = self.new.counted();
        let so_far = self.sentences.len();
        match (old.thresholds.required(), new.thresholds.required()) {
            (Some(before), Some(after)) if before != after => self.sentences.push(format!("It needs {after}, not {before}.")),
            (Some(before), None) => self.sentences.push(format!("It no longer needs {before}.")),
            (None, Some(after)) => self.sentences.push(format!("It now needs {after}.")),
            _ => {}
        }
        let quorum = |contest: &Contest| (contest.thresholds.quorum_percent, contest.thresholds.quorum_of());
        self.note(quorum(&old) != quorum(&new), "The quorum is different.");
        self.note(old.thresholds.ties() != new.thresholds.ties(), "The rule for ties is different.");
        self.note(old.order() != new.order(), "Voters see the options in a different order.");
        let is_unexplained = self.sentences.len() == so_far && self.old.contest.thresholds != self.new.contest.thresholds;
        self.note(is_unexplained, "The settings of its count are different.");
    }

    fn question(&mut self) {
        let old = &self.old.question;
        let Question { is_motion, text, attachments, reopen, is_by_head, majority: _, audience: _, presentations: _ } =
            &self.new.question;
        self.note(*is_motion && !old.is_motion, "It is now a motion.");
        self.note(!*is_motion && old.is_motion, "It is no longer a motion.");
        self.note(*text != old.text, "The wording is different.");
        self.note(*attachments != old.attachments, "The documents are different.");
        self.note(reopen.is_some() && old.reopen.is_none(), "Voters can now choose to re-open nominations.");
        self.note(reopen.is_none() && old.reopen.is_some(), "Voters can no longer choose to re-open nominations.");
        self.note(*is_by_head && !old.is_by_head, "Every voter has one vote, whatever their weight.");
        self.note(!*is_by_head && old.is_by_head, "Votes count by weight, not one for each voter.");
        if self.old.audience != self.new.audience {
            let who = self.new.audience.as_ref().map_or_else(|| "Everybody".to_owned(), |name| format!("Only the group “{name}”"));
            self.sentences.push(format!("{who} may answer it."));
        }
        let is_same_original = self.old.contest.title == self.new.contest.title && *text == old.text;
        let has_other_translation = self.new.texts.iter().any(|(language, after)| {
            self.old.texts.get(language).is_some_and(|before| before.title != after.title || before.text != after.text)
        });
        self.note(is_same_original && has_other_translation, "A translation is different.");
    }

    /// Compares the rules as voters read them. Only if that shows nothing is the sentence a general one.
    fn own_rules(&mut self) {
        if without_people(&self.old.bylaws) == without_people(&self.new.bylaws) {
            return;
        }
        let [old, new] = [self.old, self.new].map(|sheet| {
            let rules = without_people(&sheet.bylaws);
            if rules.is_empty() {
                return Vec::new();
            }
            read_back(Edition::LATEST, &sheet.bylaws, &sheet.counted(), sheet.question.is_by_head, false, *Language::ENGLISH)
        });
        let so_far = self.sentences.len();
        self.sentences.extend(only_in(&old, &new).iter().map(|rule| format!("This rule no longer applies: {rule}")));
        self.sentences.extend(only_in(&new, &old).iter().map(|rule| format!("This rule is new: {rule}")));
        self.note(self.sentences.len() == so_far, "Its own rules are different.");
    }

    fn note(&mut self, applies: bool, sentence: &str) {
        if applies {
            self.sentences.push(sentence.to_owned());
        }
    }

    /// Says something of these people, if there are any.
    fn name(&mut self, names: &[&str], of_one: &str, of_several: &str) {
        let sentence = format!("{} {}.", listed(names), if names.len() == 1 { of_one } else { of_several });
        self.note(!names.is_empty(), &sentence);
    }
}

/// Joins names for a sentence, and only counts those that would make it too long.
pub(crate) fn listed(names: &[impl AsRef<str>]) -> String {
    if names.len() <= MAX_NAMED + 1 {
        return join_with_and(names);
    }
    let first: Vec<&str> = names.iter().take(MAX_NAMED).map(AsRef::as_ref).collect();
    format!("{} and {} others", first.join(", "), names.len() - MAX_NAMED)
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

fn counted(number: u16, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
