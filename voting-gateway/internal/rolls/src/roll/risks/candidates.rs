//! Finds the seats that a question's candidates cannot fill.

use std::collections::BTreeSet;

use voting_api::{ChangeRisk, RiskKind};
use voting_core::count::Role;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::Contest;
use voting_core::text::pluralize;

/// Returns a risk if too few stand for all seats, and one for each minimum that those who stand cannot meet.
pub(super) fn shortages(contest: &Contest, bylaws: &Bylaws) -> Vec<ChangeRisk> {
    let Some(names) = standing(contest, bylaws) else { return Vec::new() };
    let title = &contest.title;
    let mut risks = Vec::new();
    let left = names.len() as u64;
    let seats = u64::from(contest.seats);
    if left < seats {
        let message = format!(
            "`{title}` would have {} for {}",
            pluralize(left, "candidate", "candidates"),
            pluralize(seats, "seat", "seats")
        );
        let mut risk = ChangeRisk::new(RiskKind::FewCandidates, title.clone(), message);
        risk.left = left;
        risk.needed = seats;
        risks.push(risk);
    }
    for limit in &bylaws.limits {
        let values: BTreeSet<&str> = match &limit.value {
            Some(value) => BTreeSet::from([value.as_str()]),
            None => bylaws.candidates.iter().filter_map(|candidate| candidate.get(&limit.label)).collect(),
        };
        for value in values {
            let has_it = |name: &&&str| bylaws.labels_of(name).and_then(|labels| labels.get(&limit.label)) == Some(value);
            let left = names.iter().filter(has_it).count() as u64;
            let needed = u64::from(limit.at_least.saturating_sub(limit.held.get(value).copied().unwrap_or(0)));
            if left < needed {
                let who = format!("{}={value}", limit.label);
                let reserved = pluralize(needed, "seat", "seats");
                let standing = if left == 0 { "no such candidate".to_owned() } else { format!("only {left}") };
                let message = format!("`{title}` reserves {reserved} for `{who}`, and would have {standing}");
                let mut risk = ChangeRisk::new(RiskKind::ReservedSeats, title.clone(), message);
                risk.groups = vec![who];
                risk.left = left;
                risk.needed = needed;
                risks.push(risk);
            }
        }
    }
    risks
}

/// Returns the people who can be given a seat, or `None` if the question is not about people.
fn standing<'a>(contest: &'a Contest, bylaws: &'a Bylaws) -> Option<Vec<&'a str>> {
    let roles = contest.roles(bylaws);
    let mut options = Vec::new();
    for ((at, option), role) in (0_u16..).zip(&contest.options).zip(&roles) {
        if matches!(role, Role::Person | Role::List) && !contest.withdrawn.contains(&at) {
            options.push(option.name.as_str());
        }
    }
    if bylaws.has_closed_lists() {
        let listed = bylaws.candidates.iter().filter(|person| bylaws.list_of(person).is_some_and(|list| options.contains(&list)));
        return Some(listed.map(|person| person.name.as_str()).collect());
    }
    if roles.contains(&Role::Person) { Some(options) } else { None }
}
