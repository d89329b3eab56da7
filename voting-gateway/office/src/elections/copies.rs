//! What a new election takes from an earlier one: its charter as it stands by now, and its trustees without their keys.

use voting_core::election::{Charter, Contest, ElectionDefinition, Question, SERVER_TRUSTEE, Secrecy, Trustee, Trustees};
use voting_core::entry::Wording;
use voting_core::state::ElectionState;

use super::run_off::narrowed;
use super::service::Elections;
use super::translations;

impl Elections {
    /// Invites a copy's trustees again, except the office's `standing` ones. The others may have lost their keys, or deleted them as
    /// an erasure asks them to. The server makes a new key when the draft is defined.
    pub(crate) fn invite_again(&self, definition: &mut ElectionDefinition, standing: Option<&Trustees>) {
        let invitations = self.invitations(definition.id);
        let Secrecy::Sealed(trustees) = &mut definition.secrecy else { return };
        let is_standing =
            |trustee: &Trustee| trustee.name != SERVER_TRUSTEE && standing.is_some_and(|all| all.trustees.contains(trustee));
        for trustee in trustees.trustees.iter_mut().filter(|trustee| !is_standing(trustee)) {
            trustee.key = invitations.placeholder(&trustee.name);
        }
    }
}

/// Returns an election's charter with its typos corrected, unless no ledger would accept that.
pub(super) fn corrected_charter(election: &ElectionState) -> Charter {
    let whole = election.charter();
    if election.corrections().is_empty() {
        return whole;
    }
    let mut definition = whole.definition.clone();
    let mut questions: Vec<Question> = (0..definition.contests.len()).map(|at| whole.terms.question(at).clone()).collect();
    for made in election.corrections() {
        if let Some(text) = text_at(&mut definition, &mut questions, *made.correction.place()) {
            made.correction.corrected().clone_into(text);
        }
    }
    let terms = whole.terms.clone().with_questions(whole.terms.audiences().to_vec(), questions);
    let charter = Charter { definition, terms };
    if charter.check().is_ok() { charter } else { whole }
}

fn text_at<'a>(definition: &'a mut ElectionDefinition, questions: &'a mut [Question], place: Wording) -> Option<&'a mut String> {
    let contests = &mut definition.contests;
    Some(match place {
        Wording::Title => &mut definition.title,
        Wording::Description => &mut definition.description,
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

/// Returns an election's corrected charter without the candidates who withdrew, unless too few would be left for its seats.
pub(crate) fn current_charter(election: &ElectionState) -> Charter {
    let whole = corrected_charter(election);
    let (mut contests, mut questions) = (Vec::new(), Vec::new());
    for (at, (contest, counted)) in whole.definition.contests.iter().zip(&election.rules().contests).enumerate() {
        let stands = |option: &u16| !counted.withdrawn.contains(option) || counted.is_answer(*option);
        let standing: Vec<u16> = (0_u16..).take(contest.options.len()).filter(stands).collect();
        let question = whole.terms.question(at);
        let (fewer, asked) = narrowed(contest, question, contest.seats, &standing);
        contests.push(Contest { min: contest.min.min(fewer.max), ..fewer });
        questions.push(Question { audience: question.audience, ..asked });
    }
    let names_in = |contest: &Contest| contest.options.iter().map(|option| option.name.clone()).collect::<Vec<_>>();
    let names: Vec<_> = whole.definition.contests.iter().map(names_in).collect();
    let languages = whole.terms.languages().map(|all| translations::fitted(all.clone(), &names, &contests));
    let terms = whole.terms.clone().with_questions(whole.terms.audiences().to_vec(), questions).with_languages(languages);
    let fewer = Charter { definition: ElectionDefinition { contests, ..whole.definition.clone() }, terms };
    let charter = if fewer.check().is_ok() { fewer } else { whole };
    charter.with_nominations_of(&election.charter())
}
