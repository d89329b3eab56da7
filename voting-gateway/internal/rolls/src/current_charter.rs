//! An election's charter as it now reads, after its corrections and withdrawals. New votes start from it, and so does the check
//! of a change.

use voting_core::count::bylaws::Bylaws;
use voting_core::declared::ELECTED_ELSEWHERE;
use voting_core::election::{Charter, Contest, ElectionDefinition, Question};
use voting_core::entry::{Correction, Wording};
use voting_core::state::ElectionState;

/// Returns an election's charter with its typos corrected and its withdrawals marked. Questions and options keep their indexes.
pub fn standing(election: &ElectionState) -> Charter {
    let corrections = election.corrections().iter().map(|made| &made.correction);
    // The people on lists are corrected already, and a withdrawal may have renumbered them.
    reworded(in_bound_words(election), corrections.filter(|correction| !matches!(correction.place(), Wording::Person { .. })))
}

/// Whether an option is out of a meeting's vote only because of another office. That may be over by the next round.
pub fn is_withdrawn_for_office(vote: &ElectionState, contest: u16, option: u16) -> bool {
    let withdrawal = vote.withdrawals().iter().find(|made| made.contest == contest && made.option == option);
    vote.meeting_id().is_some() && withdrawal.is_some_and(|made| made.reason.starts_with(ELECTED_ELSEWHERE))
}

/// Like [`standing`], but questions and options keep their typos.
pub fn in_bound_words(election: &ElectionState) -> Charter {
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

/// Applies the corrections of questions, options and people on lists, the oldest first. Rules that name an option follow it.
pub fn reworded<'a>(charter: Charter, corrections: impl IntoIterator<Item = &'a Correction>) -> Charter {
    let Charter { definition: before, terms } = charter;
    let mut contests = before.contests.clone();
    let mut questions: Vec<Question> = (0..contests.len()).map(|at| terms.question(at).clone()).collect();
    let mut all_bylaws = terms.all_bylaws().to_vec();
    for correction in corrections {
        if let Some(text) = text_at(&mut contests, &mut questions, &mut all_bylaws, *correction.place()) {
            correction.corrected().clone_into(text);
        }
    }
    for ((bylaws, old), new) in all_bylaws.iter_mut().zip(&before.contests).zip(&contests) {
        *bylaws = renamed(bylaws, old, new);
    }
    let audiences = terms.audiences().to_vec();
    let terms = terms.with_questions(audiences, questions).with_bylaws(all_bylaws);
    Charter { definition: ElectionDefinition { contests, ..before }, terms }
}

fn text_at<'a>(
    contests: &'a mut [Contest],
    questions: &'a mut [Question],
    bylaws: &'a mut [Bylaws],
    place: Wording,
) -> Option<&'a mut String> {
    Some(match place {
        Wording::Question { question } => &mut contests.get_mut(usize::from(question))?.title,
        Wording::QuestionText { question } => &mut questions.get_mut(usize::from(question))?.text,
        Wording::Option { question, option } => {
            &mut contests.get_mut(usize::from(question))?.options.get_mut(usize::from(option))?.name
        }
        Wording::OptionDescription { question, option } => {
            &mut contests.get_mut(usize::from(question))?.options.get_mut(usize::from(option))?.description
        }
        Wording::Person { question, person } => {
            &mut bylaws.get_mut(usize::from(question))?.candidates.get_mut(usize::from(person))?.name
        }
        _ => return None,
    })
}

/// Returns the rules of `before` for `after`, whose options are the same but may be spelt differently.
pub fn renamed(bylaws: &Bylaws, before: &Contest, after: &Contest) -> Bylaws {
    let rename = |name: &mut String| {
        if let Some((_, new)) = before.options.iter().zip(&after.options).find(|(old, _)| old.name == *name) {
            name.clone_from(&new.name);
        }
    };
    let list_label = label_of_options(bylaws, before);
    let mut bylaws = bylaws.clone();
    for candidate in &mut bylaws.candidates {
        match list_label {
            Some(label) => candidate.labels.get_mut(label).into_iter().for_each(rename),
            None => rename(&mut candidate.name),
        }
    }
    bylaws.default_option.iter_mut().for_each(rename);
    // Where people stand on lists, conditions name the lists.
    if !bylaws.ballot.is_for_people_on_lists() {
        bylaws.conditions.iter_mut().flat_map(|condition| condition.only.iter_mut().chain(&mut condition.except)).for_each(rename);
    }
    bylaws
}

/// Returns the label that names an option, if the options are lists and the candidates are their people.
pub fn label_of_options<'a>(bylaws: &'a Bylaws, contest: &Contest) -> Option<&'a str> {
    if !contest.method.is_list_method() {
        return None;
    }
    bylaws.lists.as_ref().map(|lists| lists.label.as_str())
}
