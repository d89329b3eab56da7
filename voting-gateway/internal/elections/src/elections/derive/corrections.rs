//! Carries the corrections of a meeting's vote over to the vote that follows it.

use voting_core::election::{Charter, Contest, ElectionDefinition};
use voting_core::entry::{Correction, Wording};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;

/// Returns the corrections that a charter needs if it repeats questions of `earlier` in their bound words.
pub fn carried_corrections(earlier: &ElectionState, again: &Charter) -> Vec<Correction> {
    let mut carried = Vec::new();
    carry_corrections(&mut carried, earlier, again);
    carried
}

/// Like [`carried_corrections`], on top of those that were `carried` from the rounds before.
pub fn carry_corrections(carried: &mut Vec<Correction>, earlier: &ElectionState, again: &Charter) {
    for made in earlier.corrections() {
        let correction = &made.correction;
        let Some(place) = place_in(again, earlier.definition(), *correction.place()) else { continue };
        carried.retain(|older| *older.place() != place);
        // A second correction may have put the first words back.
        if place.text_in(&again.definition, &again.terms) != Some(correction.corrected()) {
            carried.push(Correction::new(place, correction.corrected().to_owned(), correction.note().to_owned()));
        }
    }
}

/// Returns the round in which a vote's correction with this `index` was first made, if the vote only repeats it. `votes` are
/// those of its meeting, the oldest first.
pub fn carried_from(votes: &[&ElectionState], vote: &ElectionState, index: usize) -> Option<ElectionId> {
    let correction = &vote.corrections().get(index)?.correction;
    if vote.corrections().iter().take(index).any(|older| older.correction.place() == correction.place()) {
        return None;
    }
    let first = first_round(votes, vote);
    for earlier in votes.iter().take_while(|earlier| earlier.id() != vote.id()) {
        if first_round(votes, earlier) != first {
            continue;
        }
        let is_origin = match *correction.place() {
            // Each round numbers the people on its lists anew.
            Wording::Person { question, .. } => earlier.corrections().iter().any(|made| {
                matches!(*made.correction.place(), Wording::Person { question: its, .. } if its == question)
                    && made.correction.corrected() == correction.corrected()
            }),
            _ => carried_corrections(earlier, &vote.charter()).contains(correction),
        };
        if is_origin {
            return Some(earlier.id());
        }
    }
    None
}

fn first_round(votes: &[&ElectionState], vote: &ElectionState) -> ElectionId {
    let Some(follows) = vote.terms().vote().and_then(|vote| vote.follows) else { return vote.id() };
    votes.iter().find(|earlier| earlier.id() == follows).map_or(follows, |earlier| first_round(votes, earlier))
}

/// Returns where a charter has a question's or an option's text of `earlier`, unless it leaves that out.
fn place_in(again: &Charter, earlier: &ElectionDefinition, place: Wording) -> Option<Wording> {
    let contests = &again.definition.contests;
    let new_question = |question: u16| {
        let old = earlier.contests.get(usize::from(question))?;
        let is_in_its_place = contests.get(usize::from(question)).is_some_and(|new| new.title == old.title);
        if contests.len() == earlier.contests.len() && is_in_its_place {
            return Some(question);
        }
        // Either of the two may be a run-off, with fewer options.
        let is_it = |new: &Contest| new.title == old.title && new.options.iter().any(|option| old.options.contains(option));
        u16::try_from(contests.iter().position(is_it)?).ok()
    };
    let new_option = |question: u16, option: u16| {
        let name = earlier.option_name(question, option)?;
        let question = new_question(question)?;
        let option = contests.get(usize::from(question))?.options.iter().position(|option| option.name == name)?;
        Some((question, u16::try_from(option).ok()?))
    };
    match place {
        Wording::Question { question } => new_question(question).map(|question| Wording::Question { question }),
        Wording::QuestionText { question } => new_question(question).map(|question| Wording::QuestionText { question }),
        Wording::Option { question, option } => {
            new_option(question, option).map(|(question, option)| Wording::Option { question, option })
        }
        Wording::OptionDescription { question, option } => {
            new_option(question, option).map(|(question, option)| Wording::OptionDescription { question, option })
        }
        _ => None,
    }
}
