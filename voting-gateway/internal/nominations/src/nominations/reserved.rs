//! The reserved seats that a nominee stands for. Each is a label that is published, so it is part of their consent.

use voting_api::NomineeConsent;
use voting_api::published_labels::is_same;
use voting_core::count::bylaws::{Bylaws, Labelled};
use voting_core::election::Charter;
use voting_gateway_base::problem::Problem;

use super::acts::{Moment, invalid};
use super::book::{Actor, Answer, Book, Nomination, Post};
use super::permissions::settled;

/// A value of a label for which a question has a minimum.
#[derive(PartialEq, Eq)]
pub(super) struct ReservedSeat {
    label: String,
    value: String,
}

impl ReservedSeat {
    pub(super) fn all_in(bylaws: &Bylaws) -> Vec<Self> {
        let mut seats = Vec::new();
        for limit in bylaws.limits.iter().filter(|limit| limit.at_least > 0) {
            let Some(value) = &limit.value else { continue };
            let seat = Self { label: limit.label.clone(), value: value.clone() };
            if !seats.contains(&seat) {
                seats.push(seat);
            }
        }
        seats
    }

    pub(super) fn of_post(post: &Post, charter: Option<&Charter>) -> Vec<Self> {
        let Some(charter) = charter else { return Vec::new() };
        for (at, contest) in charter.definition.contests.iter().enumerate() {
            if contest.title == post.title && !charter.terms.question(at).is_motion {
                return Self::all_in(charter.terms.bylaws(at));
            }
        }
        Vec::new()
    }

    /// Returns its name in requests and records, such as `gender=woman`.
    pub(super) fn tag(&self) -> String {
        format!("{}={}", self.label, self.value)
    }
}

/// Gives a candidate the labels of those seats among `tags` that are still reserved. Saving a draft can change the capitals of a
/// reserved value to those of a candidate's label.
pub(super) fn add_labels(bylaws: &mut Bylaws, name: &str, tags: &[String]) {
    for seat in ReservedSeat::all_in(bylaws) {
        if !tags.iter().any(|tag| is_same(tag, &seat.tag())) {
            continue;
        }
        if bylaws.labels_of(name).is_none() {
            bylaws.candidates.push(Labelled::new(name));
        }
        if let Some(row) = bylaws.candidates.iter_mut().find(|row| row.name == name) {
            row.labels.insert(seat.label, seat.value);
        }
    }
}

/// Refuses seats that are not among those `offered`, and two values of one label.
pub(super) fn check_choice(offered: &[ReservedSeat], tags: &[String]) -> Result<(), Problem> {
    let mut labels: Vec<&str> = Vec::new();
    for tag in tags {
        let Some(seat) = offered.iter().find(|seat| seat.tag() == *tag) else {
            let known: Vec<String> = offered.iter().map(|seat| format!("`{}`", seat.tag())).collect();
            let id = if known.is_empty() { "refusal-no-reserved-seat" } else { "refusal-other-reserved-seats" };
            return Err(invalid("stands_for", id, &[("tag", tag), ("others", &known.join(", "))]));
        };
        if labels.contains(&seat.label.as_str()) {
            return Err(invalid("stands_for", "refusal-one-value-of-label", &[("label", &seat.label)]));
        }
        labels.push(&seat.label);
    }
    Ok(())
}

impl Book {
    /// Like [`Self::answer`], with the reserved seats. Choosing others is a new consent, which the office must examine again.
    pub(super) fn consent(&self, actor: &Actor, number: u32, consent: &NomineeConsent, at: &Moment) -> Result<Nomination, Problem> {
        let mut changed = self.answer(actor, number, consent.accepted, at)?;
        let tags = match &consent.stands_for {
            _ if !consent.accepted => Vec::new(),
            Some(tags) => tags.clone(),
            None => return Ok(changed),
        };
        if tags.as_slice() == changed.stands_for() {
            return Ok(changed);
        }
        if changed.is_admitted() {
            return Err(settled("this nomination has been admitted: ask the organiser to change its label on the ballot"));
        }
        changed.revision += 1;
        if let Some(nominee) = &mut changed.nominee {
            nominee.stands_for = tags;
            nominee.answer = Some(Answer { accepts: consent.accepted, at: at.now, on_paper: actor.is_office });
        }
        Ok(changed)
    }
}

#[cfg(test)]
mod tests {
    use voting_core::count::bylaws::Limit;

    use super::*;

    #[test]
    fn a_nominee_keeps_a_seat_whose_capitals_have_changed() {
        let mut bylaws = Bylaws::default();
        bylaws.limits.push(Limit::at_least("gender", 1).only_for("Woman"));
        add_labels(&mut bylaws, "Ada", &["gender=woman".to_owned()]);
        assert_eq!(bylaws.candidates, [Labelled::new("Ada").with("gender", "Woman")]);
    }
}
