//! Decides which of the candidates' labels a question publishes: those that its count can depend on.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::count::bylaws::{Bylaws, Labelled, Limit, TieStep};
use voting_core::count::internal::{is_omitted, may_be_same_value, none_of};
use voting_core::election::MAX_TITLE_BYTES;
use voting_core::formats::rules::drop_unused_labels;
use voting_core::text::{join_with_and, tidied};

use crate::EarlierLabel;

/// The most values that a note lists.
const MAX_LISTED: usize = 10;

/// Whether a limit does nothing but reserve seats for one value. Only those who stand for them need its label.
#[must_use]
pub fn is_reserved_seat(limit: &Limit) -> bool {
    limit.reserves_seats() && limit.at_most.is_none()
}

/// Removes the labels that no count depends on. Returns each, as `born` or `gender=man`, with the names of those who had it.
pub fn drop_unneeded(bylaws: &mut Bylaws, options: &[String]) -> BTreeMap<String, Vec<String>> {
    let given = bylaws.clone();
    drop_unused_labels(bylaws);
    let mut dropped: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (before, candidate) in given.candidates.iter().zip(&mut bylaws.candidates) {
        for (label, value) in &before.labels {
            if candidate.get(label).is_none() {
                dropped.entry(label.clone()).or_default().push(before.name.clone());
                continue;
            }
            match fate_of(&given, label, value) {
                Fate::Kept => continue,
                Fate::Removed => candidate.labels.remove(label),
                Fate::Replaced => match stand_in(&given, label) {
                    Some(stand_in) => candidate.labels.insert(label.clone(), stand_in),
                    None => candidate.labels.remove(label),
                },
            };
            dropped.entry(format!("{label}={value}")).or_default().push(before.name.clone());
        }
    }
    // Files and the editor leave out bare names, and would see a change in them. A name that was given bare stays, because it says that
    // a nominee has no label. So does one that is no option, which is then refused.
    if bylaws.lists.is_none() {
        let had_labels = |name: &str| given.labels_of(name).is_some_and(|row| !row.labels.is_empty());
        bylaws.candidates.retain(|row| !(row.labels.is_empty() && had_labels(&row.name) && options.contains(&row.name)));
    }
    dropped
}

/// Returns sentences that name the values which no limit is about. One of them may be a misspelling that changes who wins.
/// They do not call them unpublished, because an earlier version of the draft may have them.
#[must_use]
pub fn notes_on_unselected_values(bylaws: &Bylaws) -> Vec<String> {
    let mut notes = Vec::new();
    match tags_of(bylaws, Fate::Removed).as_slice() {
        [] => {}
        [tag] => notes.push(format!("no seat is reserved for {tag}, so that label is left out")),
        tags => notes.push(format!("no seat is reserved for {}, so those labels are left out", join_with_and(tags))),
    }
    match tags_of(bylaws, Fate::Replaced).as_slice() {
        [] => {}
        [tag] => notes.push(format!("no limit applies to {tag}, so that value is left out")),
        tags => notes.push(format!("no limit applies to {}, so those values are left out", join_with_and(tags))),
    }
    notes
}

fn tags_of(bylaws: &Bylaws, fate: Fate) -> Vec<String> {
    let mut tags = Vec::new();
    for (label, value) in bylaws.candidates.iter().flat_map(|candidate| &candidate.labels) {
        let tag = format!("`{label}={value}`");
        if fate_of(bylaws, label, value) == fate && !tags.contains(&tag) {
            tags.push(tag);
        }
        if tags.len() > MAX_LISTED {
            tags[MAX_LISTED] = "others".to_owned();
            break;
        }
    }
    tags
}

/// What becomes of one value of a label that the rules use.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Kept,
    /// Only reserved seats use the label, and none is for this value.
    Removed,
    /// There is a maximum for another value, and no limit for this one.
    Replaced,
}

fn fate_of(bylaws: &Bylaws, label: &str, value: &str) -> Fate {
    let mut fate = Fate::Kept;
    for limit in bylaws.limits.iter().filter(|limit| is_same(&limit.label, label)) {
        let Some(limited) = &limit.value else { return Fate::Kept };
        if is_same(limited, value) {
            return Fate::Kept;
        }
        if !is_reserved_seat(limit) {
            // A likely misspelling stays, and so does the caution about it.
            if may_be_same_value(limited, value) || is_omitted(value) {
                return Fate::Kept;
            }
            fate = Fate::Replaced;
        } else if fate == Fate::Kept {
            fate = Fate::Removed;
        }
    }
    if has_other_use(bylaws, label) { Fate::Kept } else { fate }
}

/// Returns what replaces the values of a label that no limit is about. With very many limits, it is too long for a label.
fn stand_in(bylaws: &Bylaws, label: &str) -> Option<String> {
    let mut values = Vec::new();
    for limit in bylaws.limits.iter().filter(|limit| is_same(&limit.label, label)) {
        if let Some(value) = limit.value.as_deref()
            && !values.contains(&value)
        {
            values.push(value);
        }
    }
    let stand_in = none_of(&values);
    (stand_in.len() <= MAX_TITLE_BYTES).then_some(stand_in)
}

/// Whether anything but a limit goes by a label.
fn has_other_use(bylaws: &Bylaws, label: &str) -> bool {
    let mut selectors = bylaws.conditions.iter().flat_map(|condition| condition.only.iter().chain(&condition.except));
    is_same(label, Labelled::PERSON)
        || bylaws.lists.as_ref().is_some_and(|lists| is_same(&lists.label, label))
        || bylaws.ties.iter().any(|step| matches!(step, TieStep::Lowest(own) if is_same(own, label)))
        || selectors.any(|item| item.split_once('=').is_some_and(|(own, _)| is_same(own, label)))
}

/// Compares labels or values whatever their capitals. A file's spellings are unified only when it meets its options.
#[must_use]
pub fn is_same(one: &str, other: &str) -> bool {
    folded(one) == folded(other)
}

fn folded(text: &str) -> String {
    tidied(text).to_lowercase()
}

/// Returns the labels that candidates had under the `earlier` bylaws, and do not have with the same value under the `current` ones.
#[must_use]
pub fn lost_labels(earlier: &[Bylaws], current: &[Bylaws]) -> Vec<EarlierLabel> {
    let mut kept = BTreeSet::new();
    for candidate in current.iter().flat_map(|bylaws| &bylaws.candidates) {
        for (label, value) in &candidate.labels {
            kept.insert([folded(&candidate.name), folded(label), folded(value)]);
        }
    }
    let mut lost: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for candidate in earlier.iter().flat_map(|bylaws| &bylaws.candidates) {
        for (label, value) in &candidate.labels {
            if !is_omitted(value) && !kept.contains(&[folded(&candidate.name), folded(label), folded(value)]) {
                lost.entry(label.clone()).or_default().insert(candidate.name.clone());
            }
        }
    }
    lost.into_iter().map(|(label, names)| EarlierLabel { label, names: names.into_iter().collect() }).collect()
}

#[cfg(test)]
mod tests {
    use voting_core::count::bylaws::{Condition, Lists, Measure};

    use super::*;

    fn with_reserved_seat() -> Bylaws {
        let mut bylaws = Bylaws::default();
        bylaws.limits.push(Limit::at_least("gender", 1).only_for("woman"));
        bylaws.candidates.push(Labelled::new("Ada").with("gender", "woman").with("born", "1961"));
        bylaws.candidates.push(Labelled::new("Bob").with("gender", "man"));
        bylaws
    }

    fn options() -> Vec<String> {
        vec!["Ada".to_owned(), "Bob".to_owned()]
    }

    #[test]
    fn a_reserved_seat_labels_only_those_who_stand_for_it() {
        let mut bylaws = with_reserved_seat();
        assert_eq!(notes_on_unselected_values(&bylaws), ["no seat is reserved for `gender=man`, so that label is left out"]);
        let dropped = drop_unneeded(&mut bylaws, &options());
        assert_eq!(format!("{dropped:?}"), r#"{"born": ["Ada"], "gender=man": ["Bob"]}"#);
        assert_eq!(bylaws.candidates, [Labelled::new("Ada").with("gender", "woman")]);
        assert!(drop_unneeded(&mut bylaws, &options()).is_empty());
    }

    fn with_maximum(employers: [&str; 3]) -> Bylaws {
        let mut bylaws = Bylaws::default();
        bylaws.limits.push(Limit::at_most("employer", 1).only_for("Acme"));
        for (name, employer) in ["Ada", "Bob", "Cyd"].into_iter().zip(employers) {
            bylaws.candidates.push(Labelled::new(name).with("employer", employer));
        }
        bylaws
    }

    #[test]
    fn a_maximum_for_one_value_publishes_no_other() {
        let mut bylaws = with_maximum(["Acme", "Unemployed", "Globex"]);
        let note = "no limit applies to `employer=Unemployed` and `employer=Globex`, so those values are left out";
        assert_eq!(notes_on_unselected_values(&bylaws), [note]);
        let dropped = drop_unneeded(&mut bylaws, &options());
        assert_eq!(format!("{dropped:?}"), r#"{"employer=Globex": ["Cyd"], "employer=Unemployed": ["Bob"]}"#);
        assert_eq!(bylaws, with_maximum(["Acme", "≠ acme", "≠ acme"]));
        assert!(notes_on_unselected_values(&bylaws).is_empty());
        assert!(drop_unneeded(&mut bylaws, &options()).is_empty());
    }

    #[test]
    fn an_omitted_value_rules_out_that_of_every_limit() {
        let mut bylaws = with_maximum(["Acme", "Globex", "Initech"]);
        bylaws.limits.push(Limit::at_least("employer", 1).only_for("Globex"));
        drop_unneeded(&mut bylaws, &options());
        assert_eq!(bylaws.candidates, with_maximum(["Acme", "Globex", "≠ acme ≠ globex"]).candidates);
    }

    #[test]
    fn a_value_is_not_published_because_its_stand_in_is_too_long() {
        let mut bylaws = with_maximum(["Acme", "Unemployed", "Acme"]);
        for number in 0..12 {
            bylaws.limits.push(Limit::at_most("employer", 1).only_for(format!("Consolidated Widgets {number}")));
        }
        assert_eq!(format!("{:?}", drop_unneeded(&mut bylaws, &options())), r#"{"employer=Unemployed": ["Bob"]}"#);
        assert!(!format!("{bylaws:?}").contains("Unemployed"));
    }

    #[test]
    fn a_likely_misspelling_of_a_maximum_is_not_hidden() {
        let mut bylaws = with_maximum(["Acme", "Acme, Inc.", "Amce"]);
        assert!(drop_unneeded(&mut bylaws, &options()).is_empty());
    }

    #[test]
    fn an_omitted_value_is_not_lost_when_it_is_entered_again() {
        assert!(lost_labels(&[with_maximum(["Acme", "≠ acme", "≠ acme"])], &[with_maximum(["Acme", "Acme", "≠ acme"])]).is_empty());
    }

    #[test]
    fn a_name_that_was_given_without_labels_stays_when_another_loses_theirs() {
        let mut bylaws = with_reserved_seat();
        bylaws.candidates.push(Labelled::new("Cyd"));
        drop_unneeded(&mut bylaws, &["Ada", "Bob", "Cyd"].map(str::to_owned));
        assert_eq!(bylaws.candidates, [Labelled::new("Ada").with("gender", "woman"), Labelled::new("Cyd")]);
    }

    #[test]
    fn a_label_is_lost_if_it_is_gone_or_has_another_value() {
        let mut current = Bylaws::default();
        current.candidates.push(Labelled::new("Ada").with("Gender", "Woman"));
        current.candidates.push(Labelled::new("Bob").with("gender", "other"));
        let lost = lost_labels(&[with_reserved_seat(), with_reserved_seat()], &[current]);
        let lost: Vec<_> = lost.iter().map(|one| format!("{}: {}", one.label, one.names.join(", "))).collect();
        assert_eq!(lost, ["born: Ada", "gender: Bob"]);
    }

    #[test]
    fn every_value_stays_if_another_rule_uses_the_label() {
        let changes: [fn(&mut Bylaws); 6] = [
            |bylaws| bylaws.limits.push(Limit::at_most("gender", 2)),
            |bylaws| bylaws.limits.push(Limit::at_least("gender", 1)),
            |bylaws| bylaws.limits.push(Limit::at_least("gender", 1).only_for("man")),
            |bylaws| bylaws.ties.push(TieStep::Lowest("gender".to_owned())),
            |bylaws| "gender".clone_into(&mut bylaws.lists.insert(Lists::default()).label),
            |bylaws| {
                let Ok(needs) = "1/2".parse() else { return };
                let mut condition = Condition::new(Measure::Votes, needs);
                condition.except.push("gender=man".to_owned());
                bylaws.conditions.push(condition);
            },
        ];
        for (at, change) in changes.into_iter().enumerate() {
            let mut bylaws = with_reserved_seat();
            change(&mut bylaws);
            drop_unneeded(&mut bylaws, &options());
            assert_eq!(bylaws.labels_of("Bob").and_then(|bob| bob.get("gender")), Some("man"), "change {at}");
        }
    }
}
