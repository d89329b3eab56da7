//! Keeps a question's own rules in step with its candidates and seats, when those change in a draft or in a copy.

use std::collections::BTreeSet;

use voting_api::published_labels::is_reserved_seat;
use voting_core::count::bylaws::{Bylaws, Condition, Measure, TieStep};
use voting_core::election::Contest;
use voting_gateway_rolls::current_charter::label_of_options;

/// Returns the rules without what they say about options that `contest` no longer has. A condition goes if it was only about those.
pub fn narrowed(bylaws: &Bylaws, contest: &Contest) -> Bylaws {
    let stands = |name: &str| contest.options.iter().any(|option| option.name == name);
    let (mut bylaws, list_label) = (bylaws.clone(), label_of_options(bylaws, contest));
    bylaws.candidates.retain(|candidate| stands(list_label.and_then(|label| candidate.get(label)).unwrap_or(&candidate.name)));
    let lists: Vec<String> = bylaws.list_names(contest).into_iter().map(str::to_owned).collect();
    let is_known = |item: &String| item.contains('=') || stands(item) || lists.contains(item);
    bylaws.conditions.retain_mut(|Condition { only, except, .. }| {
        let is_for_all = only.is_empty();
        only.retain(is_known);
        except.retain(is_known);
        is_for_all || !only.is_empty()
    });
    bylaws
}

/// Keeps the names of so many `seats`, after those that are `taken`.
pub fn name_seats(bylaws: &mut Bylaws, mut taken: u16, mut seats: u16) {
    bylaws.named_seats.retain_mut(|named| {
        let skipped = taken.min(named.seats);
        named.seats = (named.seats - skipped).min(seats);
        (taken, seats) = (taken - skipped, seats - named.seats);
        named.seats > 0
    });
}

/// Returns the labels that limits and steps for ties go by. That of a reserved seat is only for those who stand for it.
pub fn needed_labels(bylaws: &Bylaws) -> BTreeSet<&str> {
    let for_ties = bylaws.ties.iter().filter_map(|step| if let TieStep::Lowest(label) = step { Some(label) } else { None });
    let for_everybody = bylaws.limits.iter().filter(|limit| !is_reserved_seat(limit));
    for_everybody.map(|limit| &limit.label).chain(for_ties).map(String::as_str).collect()
}

/// Whether any candidate has this label.
pub fn is_given(bylaws: &Bylaws, label: &str) -> bool {
    bylaws.candidates.iter().any(|candidate| candidate.get(label).is_some())
}

/// Returns the option that the others must be preferred to, if the rules have one.
pub fn default_option(bylaws: &Bylaws, contest: &Contest) -> Option<u16> {
    let compares = bylaws.conditions.iter().any(|condition| condition.measure == Measure::AboveDefault);
    bylaws.default_index(contest).filter(|_| compares || bylaws.default_option.is_some())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, from_value, json};
    use voting_core::election::CountMethodId;
    use voting_gateway_rolls::current_charter::renamed;

    use super::*;

    fn rules(document: Value) -> Bylaws {
        from_value(document).unwrap()
    }

    fn of(method: CountMethodId, names: &[&str]) -> Contest {
        Contest::new("Board", method, names.iter().copied())
    }

    #[test]
    fn labels_and_conditions_follow_a_corrected_name_and_leave_with_a_candidate() {
        let about = |name: &str| {
            let condition = json!({"measure": "votes", "needs": 5, "only": [name]});
            rules(json!({"conditions": [condition], "candidates": [{"name": name, "employer": "Acme"}]}))
        };
        let [typo, right, without] =
            [&["Adda", "Bob"][..], &["Ada", "Bob"], &["Bob"]].map(|names| of(CountMethodId::Approval, names));
        assert_eq!(renamed(&about("Adda"), &typo, &right), about("Ada"));
        assert_eq!(narrowed(&about("Ada"), &right), about("Ada"));
        assert!(narrowed(&about("Ada"), &without).is_empty());
    }

    #[test]
    fn people_follow_their_list() {
        let on = |list: &str| rules(json!({"lists": {}, "candidates": [{"name": "Ada", "list": list}]}));
        let [typo, right, without] =
            [&["Rde", "Blue"][..], &["Red", "Blue"], &["Blue"]].map(|names| of(CountMethodId::Dhondt, names));
        assert_eq!(renamed(&on("Rde"), &typo, &right), on("Red"));
        assert_eq!(narrowed(&on("Red"), &right), on("Red"));
        assert!(narrowed(&on("Red"), &without).candidates.is_empty());
    }
}
