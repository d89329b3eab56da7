//! An election's charter as it now reads, after its corrections and withdrawals.

use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Charter, Contest, ElectionDefinition, Question};
use voting_core::entry::{Correction, Wording};
use voting_core::state::ElectionState;

use crate::elections::own_rules::renamed;

/// Returns an election's charter with its typos corrected and its withdrawals marked. Questions and options keep their indexes.
pub fn standing(election: &ElectionState) -> Charter {
    reworded(in_bound_words(election), election.corrections().iter().map(|made| &made.correction))
}

/// Like [`standing`], but questions and options keep their typos.
pub(super) fn in_bound_words(election: &ElectionState) -> Charter {
    let Charter { mut definition, terms } = election.charter();
    for (place, text) in [(Wording::Title, &mut definition.title), (Wording::Description, &mut definition.description)] {
        if let Some(words) = election.wording(&place) {
            words.clone_into(text);
        }
    }
    definition.closes_at = election.closes_at();
    for (contest, counted) in definition.contests.iter_mut().zip(&election.rules().contests) {
        contest.withdrawn.clone_from(&counted.withdrawn);
    }
    let bylaws = (0..=u16::MAX).take(terms.all_bylaws().len()).map(|question| current_bylaws(election, question)).collect();
    Charter { definition, terms: terms.with_bylaws(bylaws) }
}

/// Returns a contest's bylaws with its closed lists as they now read: with corrected names, and without those who have withdrawn.
fn current_bylaws(election: &ElectionState, question: u16) -> Bylaws {
    let mut bylaws = election.terms().bylaws(question.into()).clone();
    if !bylaws.has_closed_lists() {
        return bylaws;
    }
    for (person, candidate) in (0..=u16::MAX).zip(&mut bylaws.candidates) {
        if let Some(name) = election.wording(&Wording::Person { question, person }) {
            name.clone_into(&mut candidate.name);
        }
    }
    let withdrawn: Vec<u16> = election.determinations().withdrawn_in(question).collect();
    bylaws.without_people(&withdrawn).into_owned()
}

/// Applies the corrections of questions and options, the oldest first. Rules that name an option follow it.
pub(super) fn reworded<'a>(charter: Charter, corrections: impl IntoIterator<Item = &'a Correction>) -> Charter {
    let Charter { definition: before, terms } = charter;
    let mut contests = before.contests.clone();
    let mut questions: Vec<Question> = (0..contests.len()).map(|at| terms.question(at).clone()).collect();
    for correction in corrections {
        if let Some(text) = text_at(&mut contests, &mut questions, *correction.place()) {
            correction.corrected().clone_into(text);
        }
    }
    let mut all_bylaws = Vec::new();
    for ((bylaws, old), new) in terms.all_bylaws().iter().zip(&before.contests).zip(&contests) {
        all_bylaws.push(renamed(bylaws, old, new));
    }
    let audiences = terms.audiences().to_vec();
    let terms = terms.with_questions(audiences, questions).with_bylaws(all_bylaws);
    Charter { definition: ElectionDefinition { contests, ..before }, terms }
}

fn text_at<'a>(contests: &'a mut [Contest], questions: &'a mut [Question], place: Wording) -> Option<&'a mut String> {
    Some(match place {
        Wording::Question { question } => &mut contests.get_mut(usize::from(question))?.title,
        Wording::QuestionText { question } => &mut questions.get_mut(usize::from(question))?.text,
        Wording::Option { question, option } => {
            &mut contests.get_mut(usize::from(question))?.options.get_mut(usize::from(option))?.name
        }
        Wording::OptionDescription { question, option } => {
            &mut contests.get_mut(usize::from(question))?.options.get_mut(usize::from(option))?.description
        }
        _ => return None,
    })
}

/// Returns the corrections that a charter needs if it repeats questions of `earlier` in their bound words.
pub(crate) fn carried_corrections(earlier: &ElectionState, again: &Charter) -> Vec<Correction> {
    let mut carried: Vec<Correction> = Vec::new();
    for made in earlier.corrections() {
        let correction = &made.correction;
        let Some(place) = place_in(again, earlier.definition(), *correction.place()) else { continue };
        carried.retain(|older| *older.place() != place);
        // A second correction may have put the first words back.
        if place.text_in(&again.definition, &again.terms) != Some(correction.corrected()) {
            carried.push(Correction::new(place, correction.corrected().to_owned(), correction.note().to_owned()));
        }
    }
    carried
}

/// Returns where a charter has a question's or an option's text of `earlier`, unless it leaves that out.
fn place_in(again: &Charter, earlier: &ElectionDefinition, place: Wording) -> Option<Wording> {
    let contests = &again.definition.contests;
    let new_question = |question: u16| {
        if contests.len() == earlier.contests.len() {
            return Some(question);
        }
        let old = earlier.contests.get(usize::from(question))?;
        let is_it = |new: &Contest| new.title == old.title && new.options.iter().all(|option| old.options.contains(option));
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
