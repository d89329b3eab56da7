//! Bylaws compare names and labels byte by byte, but people do not type them so. This module makes one spelling of several.

use std::collections::{BTreeSet, HashMap};

use voting_count::bylaws::{Bylaws, Flaw, Labelled, Lists, TieStep};
use voting_count::text::{distinct_part, tidied};

use super::RulesFile;
use crate::english::message;
use crate::syntax::words::{cut, nearest};

/// Returns what is left of a text without its capitals and spaces.
pub(super) fn key(text: &str) -> String {
    distinct_part(&tidied(text)).chars().filter(|letter| *letter != ' ').flat_map(char::to_lowercase).collect()
}

/// The first spelling of each text, in each of several scopes.
#[derive(Default)]
pub(super) struct Spellings(HashMap<(String, String), String>);

impl Spellings {
    /// Replaces a text by the first spelling that its scope has seen.
    pub(super) fn unify(&mut self, scope: &str, text: &mut String) {
        let first = self.0.entry((scope.to_owned(), plain(text))).or_insert_with(|| text.clone());
        text.clone_from(first);
    }
}

/// Returns what all spellings of a text have in common.
fn plain(text: &str) -> String {
    tidied(text).to_lowercase().chars().map(narrow).collect()
}

/// Returns the usual form of a full-width character, as East Asian keyboards type it.
fn narrow(letter: char) -> char {
    match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
        _ => letter,
    }
}

/// Returns the heading that a table has for `list` in another language, unless a rule uses that heading itself.
pub(super) fn foreign_list_label(bylaws: &Bylaws, rows: &[Labelled]) -> Option<&'static str> {
    let used = used_labels(bylaws);
    let is_used = |word: &str| used.iter().any(|label| key(label) == word);
    let is_given = |word: &str| rows.iter().any(|row| row.get(word).is_some());
    if !is_used("list") || is_given("list") {
        return None;
    }
    ["liste", "lista", "lijst", "wahlvorschlag"].into_iter().find(|word| is_given(word) && !is_used(word))
}

impl RulesFile {
    /// Adds the rows of a table of labels, which override what the file says of the same people. Labels are public, so only those
    /// that the rules use are kept: set the rules first.
    pub fn add_labels(&mut self, rows: Vec<Labelled>) {
        let mut used: Vec<String> = used_labels(&self.bylaws).iter().map(|label| key(label)).collect();
        used.extend(misspelt_headings(&self.bylaws, &rows));
        let list = foreign_list_label(&self.bylaws, &rows);
        let candidates = &mut self.bylaws.candidates;
        let stated: HashMap<String, usize> = candidates.iter().map(|candidate| key(&candidate.name)).zip(0..).collect();
        for mut row in rows {
            if let Some(name) = list.and_then(|label| row.labels.remove(label)) {
                row.labels.insert("list".to_owned(), name);
            }
            row.labels.retain(|label, _| used.contains(&key(label)));
            match stated.get(&key(&row.name)).and_then(|at| candidates.get_mut(*at)) {
                Some(known) => {
                    known.labels.retain(|label, _| row.labels.keys().all(|new| key(new) != key(label)));
                    known.labels.extend(row.labels);
                }
                None => candidates.push(row),
            }
        }
    }

    /// Returns a sentence for each value of the file that [`Self::add_labels`] would replace by a different one from this `table`.
    #[doc(hidden)]
    #[must_use]
    pub fn notes_on_replaced_labels(&self, table: &[Labelled]) -> Vec<String> {
        let used: Vec<String> = used_labels(&self.bylaws).iter().map(|label| key(label)).collect();
        let stated: HashMap<String, &Labelled> = self.bylaws.candidates.iter().map(|known| (key(&known.name), known)).collect();
        let mut notes = Vec::new();
        for row in table {
            let Some(known) = stated.get(&key(&row.name)) else { continue };
            for (label, old) in known.labels.iter().filter(|(label, _)| used.contains(&key(label))) {
                let Some((_, new)) = row.labels.iter().find(|(other, _)| key(other) == key(label)) else { continue };
                if plain(new) != plain(old) {
                    notes.push(format!(
                        "the `{}` of `{}` is `{}` in the rules, but `{}` in the table of labels; the table applies",
                        cut(label),
                        cut(&known.name),
                        cut(old),
                        cut(new)
                    ));
                }
            }
        }
        notes
    }
}

/// Returns the [`key`] of each heading that resembles a label which a rule needs and nobody has. Such a column is kept so that
/// the refusal can suggest it.
fn misspelt_headings(bylaws: &Bylaws, rows: &[Labelled]) -> Vec<String> {
    let given: BTreeSet<&String> = bylaws.candidates.iter().chain(rows).flat_map(|row| row.labels.keys()).collect();
    let given: Vec<&str> = given.into_iter().map(String::as_str).collect();
    let mut headings = Vec::new();
    for label in &labels_of_rules(bylaws) {
        if given.iter().all(|heading| key(heading) != key(label)) {
            headings.extend(nearest(label, &given).map(key));
        }
    }
    headings
}

/// Returns the labels that the bylaws mention, and those that have a meaning of their own.
pub(super) fn used_labels(bylaws: &Bylaws) -> Vec<String> {
    let mut labels = vec![Labelled::PERSON.to_owned(), bylaws.lists.clone().unwrap_or_default().label];
    labels.extend(labels_of_rules(bylaws));
    labels
}

/// Returns the labels that limits, steps for ties and conditions go by.
pub(super) fn labels_of_rules(bylaws: &Bylaws) -> Vec<String> {
    let selectors = bylaws.conditions.iter().flat_map(|condition| condition.only.iter().chain(&condition.except));
    let for_ties = bylaws.ties.iter().filter_map(|step| if let TieStep::Lowest(label) = step { Some(label.clone()) } else { None });
    let of_limits = bylaws.limits.iter().map(|limit| limit.label.clone());
    of_limits.chain(for_ties).chain(selectors.filter_map(|item| Some(item.split_once('=')?.0.trim().to_owned()))).collect()
}

/// Spells each label as the rules do, and each value as the first candidate who has it does.
pub(super) fn unify_labels(bylaws: &mut Bylaws) {
    let mut spellings = Spellings::default();
    used_labels(bylaws).iter_mut().for_each(|label| spellings.unify("", label));
    for candidate in &mut bylaws.candidates {
        let unified = |(mut label, mut value): (String, String)| {
            spellings.unify("", &mut label);
            spellings.unify(&label, &mut value);
            (label, value)
        };
        candidate.labels = std::mem::take(&mut candidate.labels).into_iter().map(unified).collect();
    }
    for limit in &mut bylaws.limits {
        spellings.unify("", &mut limit.label);
        limit.value.iter_mut().for_each(|value| spellings.unify(&limit.label, value));
        for (mut value, seats) in std::mem::take(&mut limit.held) {
            spellings.unify(&limit.label, &mut value);
            let held = limit.held.entry(value).or_default();
            *held = held.saturating_add(seats);
        }
    }
    for step in &mut bylaws.ties {
        if let TieStep::Lowest(label) = step {
            spellings.unify("", label);
        }
    }
    for item in bylaws.conditions.iter_mut().flat_map(|condition| condition.only.iter_mut().chain(&mut condition.except)) {
        let Some((label, value)) = item.split_once('=') else { continue };
        let (mut label, mut value) = (label.trim().to_owned(), value.trim().to_owned());
        spellings.unify("", &mut label);
        spellings.unify(&label, &mut value);
        if bylaws.candidates.iter().any(|candidate| candidate.get(&label).is_some()) {
            *item = format!("{label}={value}");
        }
    }
}

/// Whether the options are lists, and the candidates of the bylaws are the people on them.
pub(super) fn are_people_on_these_lists(bylaws: &Bylaws, options: &[String]) -> bool {
    let (options, label) = (Names::new(options), Lists::default().label);
    let is_on_one = |person: &Labelled| person.get(&label).is_some_and(|list| options.find(list).is_some());
    bylaws.candidates.iter().any(|person| is_on_one(person) && options.find(&person.name).is_none())
}

/// Spells the names of options and lists as the ballot does.
pub(super) fn match_names(bylaws: &mut Bylaws, options: &[String]) -> Result<(), Flaw> {
    let names = Names::new(options);
    let list_label = bylaws.lists.as_ref().map(|lists| lists.label.clone());
    let are_options_lists = list_label.is_some() && !bylaws.ballot.is_for_people_on_lists();
    for (at, candidate) in bylaws.candidates.iter_mut().enumerate() {
        let name = match list_label.as_ref().filter(|_| are_options_lists) {
            Some(label) => candidate.labels.get_mut(label),
            None => Some(&mut candidate.name),
        };
        name.map_or(Ok(()), |name| names.respell(name, &format!("candidates[{at}]")))?;
    }
    bylaws.default_option.iter_mut().try_for_each(|name| names.respell(name, "default_option"))?;
    let mut lists: Vec<String> = bylaws.candidates.iter().filter_map(|person| bylaws.list_of(person)).map(str::to_owned).collect();
    lists.sort_unstable();
    lists.dedup();
    let names = if bylaws.ballot.is_for_people_on_lists() { Names::new(&lists) } else { names };
    for (at, condition) in bylaws.conditions.iter_mut().enumerate() {
        for (field, items) in [("only", &mut condition.only), ("except", &mut condition.except)] {
            let mut items = items.iter_mut().filter(|item| !item.contains('='));
            items.try_for_each(|name| names.respell(name, &format!("conditions[{at}].{field}")))?;
        }
    }
    Ok(())
}

/// Some names, each with its [`key`].
struct Names<'a>(Vec<(&'a str, String)>);

impl<'a> Names<'a> {
    fn new(names: &'a [String]) -> Self {
        Self(names.iter().map(|name| (name.as_str(), key(name))).collect())
    }

    /// Finds the very name, or else the only one that is like it.
    fn find(&self, typed: &str) -> Option<&'a str> {
        let wanted = key(typed);
        let mut alike = self.0.iter().filter(|(_, key)| *key == wanted);
        let found = self.0.iter().find(|(name, _)| *name == typed).or_else(|| alike.next().filter(|_| alike.next().is_none()));
        found.map(|(name, _)| *name)
    }

    /// A name that resembles none is left for [`Bylaws::check`] to refuse.
    fn respell(&self, typed: &mut String, field: &str) -> Result<(), Flaw> {
        if let Some(name) = self.find(typed) {
            name.clone_into(typed);
            return Ok(());
        }
        let near = nearest(typed, &self.0.iter().map(|(name, _)| *name).collect::<Vec<_>>());
        near.map_or(Ok(()), |near| Err(Flaw::of(field, message!("flaw-absent-near").with("name", cut(typed)).with("near", near))))
    }
}
