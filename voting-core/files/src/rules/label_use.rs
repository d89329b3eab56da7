//! Compares the labels that the rules need with those that the candidates have.
//!
//! [`Bylaws::check`] cannot do this. It also judges run-offs and copies, in which a labelled candidate may rightly be gone.

use std::collections::BTreeSet;

use voting_count::bylaws::{Bylaws, Flaw, Labelled, Limit, Lists, TieStep};
use voting_count::internal::{Cause, Message, check_omitted, is_omitted};
use voting_count::text::{is_formula_error, join_with_and};

use super::RulesFile;
use super::spellings::{foreign_list_label, key, labels_of_rules, used_labels};
use crate::english::message;
use crate::syntax::words::{cut, nearest};

/// The most labels or values that a message lists.
const MAX_LISTED: usize = 10;

/// Checks rules that somebody has typed against the options of a complete ballot.
///
/// # Errors
/// A [`Flaw`] if a condition's `only` or `except` selects nobody, if a maximum is for nobody, if a rule's label is misspelt, or if a
/// step for ties would compare numbers with dates. Also as for [`check_values`].
#[doc(hidden)]
pub fn check_labels(bylaws: &Bylaws, options: &[String]) -> Result<(), Flaw> {
    check_values(bylaws)?;
    for (at, condition) in bylaws.conditions.iter().enumerate() {
        for (field, items) in [("only", &condition.only), ("except", &condition.except)] {
            let Some(first) = items.first() else { continue };
            if items.iter().all(|item| selects_nobody(bylaws, options, item)) {
                return Err(Flaw::of(format!("conditions[{at}].{field}"), why_nobody(bylaws, field, first)));
            }
        }
    }
    for (at, limit) in bylaws.limits.iter().enumerate() {
        let field = format!("limits[{at}]");
        let mut alike = given_labels(bylaws);
        if limit.reserves_seats() {
            // Nobody need stand for it, and a `religion` that another rule uses is then no misspelling of `region`.
            let used = used_labels(bylaws);
            alike.retain(|label| *label == limit.label || !used.iter().any(|used| used == label));
        }
        check_spelling(&limit.label, &alike).map_err(|reason| Flaw::of(field.as_str(), reason))?;
        if let Some(value) = value_of_nobody(bylaws, limit) {
            let advice = advice(value, values_of(bylaws, &limit.label), message!("flaw-values-are"));
            let reason = message!("flaw-idle-maximum")
                .with("label", cut(&limit.label))
                .with("value", cut(value))
                .with_part("advice", advice);
            return Err(Flaw::of(field, reason));
        }
    }
    for (at, step) in bylaws.ties.iter().enumerate() {
        if let TieStep::Lowest(label) = step {
            let checked = check_spelling(label, &given_labels(bylaws)).and_then(|()| check_comparable(bylaws, label));
            checked.map_err(|reason| Flaw::of(format!("ties[{at}]"), reason))?;
        }
    }
    Ok(())
}

/// Removes the labels that no rule needs, from bylaws that [`RulesFile::bylaws_for`] has returned.
#[doc(hidden)]
pub fn drop_unused_labels(bylaws: &mut Bylaws) {
    let mut needed = used_labels(bylaws);
    if bylaws.lists.is_none() {
        // It stands there once in case people turn out to be on lists, and again for each rule that uses it.
        let list = Lists::default().label;
        if let Some(at) = needed.iter().position(|label| *label == list) {
            needed.remove(at);
        }
    }
    for candidate in &mut bylaws.candidates {
        candidate.labels.retain(|label, _| needed.contains(label));
    }
}

/// The part of [`check_labels`] that holds even before all candidates are known.
///
/// # Errors
/// A [`Flaw`] if a rule needs a value that was omitted, or in whose place a spreadsheet has left an error.
#[doc(hidden)]
pub fn check_values(bylaws: &Bylaws) -> Result<(), Flaw> {
    check_omitted(bylaws)?;
    for label in used_labels(bylaws) {
        for (at, candidate) in bylaws.candidates.iter().enumerate() {
            if let Some(value) = candidate.get(&label)
                && is_formula_error(value)
            {
                let cause = message!("flaw-formula-error").with("label", &label).with("name", &candidate.name).with("value", value);
                return Err(Flaw::of(format!("candidates[{at}]"), cause));
            }
        }
    }
    Ok(())
}

impl RulesFile {
    /// Returns a sentence that names the labels which no rule uses, among the file's own and those of a `table` that is to be added.
    #[doc(hidden)]
    #[must_use]
    pub fn note_on_unused_labels(&self, table: &[Labelled]) -> Option<String> {
        let mut seen: BTreeSet<String> = used_labels(&self.bylaws).iter().map(|label| key(label)).collect();
        seen.extend(foreign_list_label(&self.bylaws, table).map(str::to_owned));
        let given = self.bylaws.candidates.iter().chain(table).flat_map(|candidate| candidate.labels.keys());
        let mut unused = Vec::new();
        for label in given.clone() {
            if seen.insert(key(label)) {
                unused.push(label.as_str());
            }
        }
        let quoted: Vec<String> = unused.iter().map(|label| format!("`{}`", cut(label))).collect();
        let note = match quoted.as_slice() {
            [] => return None,
            [label] => format!("no rule uses the label {label}, so it is left out"),
            labels => format!("no rule uses the labels {}, so they are left out", join_with_and(labels)),
        };
        let given: BTreeSet<String> = given.map(|label| key(label)).collect();
        for wanted in labels_of_rules(&self.bylaws) {
            if !given.contains(&key(&wanted))
                && let Some(near) = nearest(&wanted, &unused)
            {
                return Some(format!(
                    "{note}. The rules ask for `{}`, which nobody has; did you mean `{}`?",
                    cut(&wanted),
                    cut(near)
                ));
            }
        }
        Some(note)
    }

    /// Returns such a sentence for the label `list`, which is needed only if these `options` are the lists.
    #[doc(hidden)]
    #[must_use]
    pub fn note_on_unused_list(&self, options: &[String]) -> Option<String> {
        let mut bylaws = self.bylaws_for(options).ok()?;
        let label = Lists::default().label;
        let is_given = |bylaws: &Bylaws| bylaws.candidates.iter().any(|candidate| candidate.get(&label).is_some());
        if options.is_empty() || bylaws.lists.is_some() || !is_given(&bylaws) {
            return None;
        }
        drop_unused_labels(&mut bylaws);
        (!is_given(&bylaws))
            .then(|| "the seats do not go to lists, and no rule uses the label `list`, so it is left out".to_owned())
    }
}

/// Removes what [`check_labels`] would refuse in conditions, without changing to whom any of them applies.
pub(super) fn drop_idle_selectors(bylaws: &mut Bylaws, options: &[String]) {
    let is_idle = |items: &[String]| !items.is_empty() && items.iter().all(|item| selects_nobody(bylaws, options, item));
    let mut conditions = Vec::new();
    for condition in &bylaws.conditions {
        if is_idle(&condition.only) {
            continue;
        }
        let mut kept = condition.clone();
        if is_idle(&kept.except) {
            kept.except.clear();
        }
        conditions.push(kept);
    }
    bylaws.conditions = conditions;
}

/// Removes the maximums that [`check_labels`] would refuse. They bind nobody.
pub(super) fn drop_idle_maximums(bylaws: &mut Bylaws) {
    let kept: Vec<Limit> = bylaws.limits.iter().filter(|limit| value_of_nobody(bylaws, limit).is_none()).cloned().collect();
    if kept.is_empty() {
        bylaws.stv_limits = None;
    }
    bylaws.limits = kept;
}

/// Returns the value of a maximum, if candidates have its label but none has this value.
fn value_of_nobody<'a>(bylaws: &Bylaws, limit: &'a Limit) -> Option<&'a str> {
    let value = limit.value.as_deref()?;
    let values = values_of(bylaws, &limit.label);
    (!limit.reserves_seats() && !values.is_empty() && !values.contains(value)).then_some(value)
}

fn given_labels(bylaws: &Bylaws) -> BTreeSet<&str> {
    bylaws.candidates.iter().flat_map(|candidate| candidate.labels.keys()).map(String::as_str).collect()
}

fn values_of<'a>(bylaws: &'a Bylaws, label: &str) -> BTreeSet<&'a str> {
    bylaws.candidates.iter().filter_map(|candidate| candidate.get(label)).collect()
}

/// A plain name is left for [`Bylaws::check`] to judge.
fn selects_nobody(bylaws: &Bylaws, options: &[String], item: &str) -> bool {
    let Some((label, value)) = item.split_once('=') else { return false };
    if bylaws.ballot.is_for_people_on_lists() {
        // Conditions are then about lists, which have no labels.
        return bylaws.candidates.iter().all(|person| bylaws.list_of(person) != Some(item));
    }
    let has_it = |name: &str| bylaws.labels_of(name).is_some_and(|labels| labels.get(label) == Some(value));
    !options.iter().any(|name| name == item || has_it(name))
}

fn why_nobody(bylaws: &Bylaws, field: &str, item: &str) -> Cause {
    let (label, value) = item.split_once('=').unwrap_or((item, ""));
    let effect = if field == "only" { message!("flaw-idle-condition") } else { message!("flaw-idle-exception") };
    if bylaws.lists.is_some() {
        return message!("flaw-list-label").with("item", cut(item)).with_part("effect", effect);
    }
    let values = values_of(bylaws, label);
    if values.contains(value) {
        return message!("flaw-label-absent").with("item", cut(item)).with_part("effect", effect);
    }
    if !values.is_empty() {
        let advice = advice(value, values, message!("flaw-values-are"));
        return message!("flaw-no-value").with("item", cut(item)).with_part("effect", effect).with_part("advice", advice);
    }
    let labels = given_labels(bylaws);
    let advice =
        if labels.is_empty() { message!("flaw-give-label").into() } else { advice(label, labels, message!("flaw-labels-are")) };
    message!("flaw-no-label").with("label", cut(label)).with_part("effect", effect).with_part("advice", advice)
}

fn advice(typed: &str, known: BTreeSet<&str>, listing: &'static Message) -> Cause {
    let known: Vec<&str> = known.into_iter().collect();
    if let Some(near) = nearest(typed, &known)
        && !is_omitted(near)
    {
        return message!("flaw-respell").with("near", cut(near));
    }
    let listed = known.iter().take(MAX_LISTED).map(|word| message!("flaw-quoted").with("text", cut(word)));
    Cause::from(listing).with_list("names", listed.collect())
}

/// [`Bylaws::check`] refuses any label that nobody has, but cannot suggest another.
fn check_spelling(label: &str, given: &BTreeSet<&str>) -> Result<(), Cause> {
    let given: Vec<&str> = given.iter().copied().collect();
    match nearest(label, &given) {
        Some(near) if !given.contains(&label) => {
            Err(message!("flaw-idle-rule-near").with("label", cut(label)).with("near", cut(near)))
        }
        _ => Ok(()),
    }
}

/// The count puts shorter values first, so every year would come before every date.
fn check_comparable(bylaws: &Bylaws, label: &str) -> Result<(), Cause> {
    let values = || bylaws.candidates.iter().filter_map(|candidate| Some((&candidate.name, candidate.get(label)?)));
    let number = values().find(|(_, value)| value.parse::<u64>().is_ok());
    let date = values().find(|(_, value)| value.len() == 10 && value.split('-').map(str::len).eq([4, 2, 2]));
    let (Some((one, number)), Some((other, date))) = (number, date) else { return Ok(()) };
    Err(message!("flaw-number-and-date")
        .with("label", label)
        .with("number", number)
        .with("one", one)
        .with("date", date)
        .with("other", other))
}
