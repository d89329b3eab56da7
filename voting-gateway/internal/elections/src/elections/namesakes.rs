//! Keeps one person from passing for two under `one_office`. The count knows people by the label `person`, or else by their name
//! exactly as it was announced.

use voting_api::codes::Code;
use voting_core::count::Role;
use voting_core::count::bylaws::{Bylaws, Labelled};
use voting_core::election::{Charter, Contest};
use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::folded;

/// In a shorter name, one letter is most of it.
const MIN_LETTERS: usize = 3;

/// Somebody who stands in a question.
struct Candidate<'a> {
    /// `None` for a person on a list that is itself the option.
    option: Option<u16>,
    name: &'a str,
    letters: Vec<char>,
    label: Option<&'a str>,
}

impl Candidate<'_> {
    fn person(&self) -> &str {
        self.label.unwrap_or(self.name)
    }

    /// Returns the place of their name. `index` is that among the question's [`candidates`].
    const fn place(&self, question: u16, index: u16) -> Wording {
        match self.option {
            Some(option) => Wording::Option { question, option },
            None => Wording::Person { question, person: index },
        }
    }

    /// One label is not enough, since the other may have been forgotten.
    fn is_told_from(&self, other: &Self) -> bool {
        self.label.is_some() && other.label.is_some() && self.label != other.label
    }
}

/// Refuses a ballot on which the count would take two spellings of a name for two people.
pub fn check_spellings(charter: &Charter) -> Result<(), Problem> {
    if !charter.terms.all_bylaws().iter().any(|bylaws| bylaws.one_office) {
        return Ok(());
    }
    let rules = charter.rules();
    let questions: Vec<_> =
        rules.contests.iter().enumerate().map(|(at, contest)| (contest, candidates(contest, charter.terms.bylaws(at)))).collect();
    for (at, (later, again)) in questions.iter().enumerate().filter(|(at, _)| charter.terms.bylaws(*at).one_office) {
        for (earlier, first) in questions.iter().take(at) {
            if let Some((one, other)) = doubtful_pair(first, again) {
                let values = [("one", one), ("other", other), ("earlier", earlier.title.as_str()), ("later", later.title.as_str())];
                return Err(Problem::worded(Code::InvalidDefinition, "refusal-two-spellings", &values));
            }
        }
    }
    Ok(())
}

/// Refuses a correction after which the ballot would show one person where the count has two, or the reverse.
pub(super) fn check_correction(election: &ElectionState, place: Wording, corrected: &str) -> Result<(), Problem> {
    let (Wording::Option { question, .. } | Wording::Person { question, .. }) = place else { return Ok(()) };
    let (terms, contests, own) = (election.terms(), &election.rules().contests, usize::from(question));
    let standing = contests.get(own).into_iter().flat_map(|contest| candidates(contest, terms.bylaws(own)));
    let Some((_, renamed)) = (0..).zip(standing).find(|(index, one)| one.place(question, *index) == place) else { return Ok(()) };
    // Of two questions, it is the later one that bars the winners of the other.
    for (at, contest) in contests.iter().enumerate().filter(|(at, _)| *at != own && terms.bylaws(own.max(*at)).one_office) {
        for (index, other) in (0..).zip(candidates(contest, terms.bylaws(at))) {
            let shown = election.wording(&other.place(at as u16, index)).unwrap_or(other.name);
            if let Some(refusal) = belied(&renamed, corrected, &other, shown) {
                let values = [("corrected", corrected), ("shown", shown), ("title", contest.title.as_str())];
                return Err(Problem::worded(Code::InvalidRules, refusal, &values));
            }
        }
    }
    Ok(())
}

/// Returns the id of a refusal if two names, once they read `corrected` and `shown`, would belie what the count takes them for.
fn belied(renamed: &Candidate<'_>, corrected: &str, other: &Candidate<'_>, shown: &str) -> Option<&'static str> {
    if renamed.person() == other.person() {
        let is_by_name = renamed.label.is_none() && other.label.is_none();
        // The same slip in two questions is mended in one after the other.
        (is_by_name && !are_alike(&letters(corrected), &letters(shown))).then_some("refusal-correct-parts-person")
    } else {
        (!renamed.is_told_from(other) && letters(corrected) == letters(shown)).then_some("refusal-correct-joins-people")
    }
}

fn candidates<'a>(contest: &'a Contest, bylaws: &'a Bylaws) -> Vec<Candidate<'a>> {
    let candidate = |option: Option<u16>, name: &'a str| {
        let label = bylaws.labels_of(name).and_then(|labels| labels.get(Labelled::PERSON));
        Candidate { option, name, letters: letters(name), label }
    };
    if contest.method.is_list_method() {
        return bylaws.candidates.iter().map(|person| candidate(None, person.name.as_str())).collect();
    }
    let roles = contest.roles(bylaws);
    let stands = |option: u16| !contest.withdrawn.contains(&option) && roles.get(usize::from(option)) == Some(&Role::Person);
    let standing = (0_u16..).zip(&contest.options).filter(|(option, _)| stands(*option));
    standing.map(|(option, named)| candidate(Some(option), named.name.as_str())).collect()
}

fn doubtful_pair<'a>(earlier: &[Candidate<'a>], later: &[Candidate<'a>]) -> Option<(&'a str, &'a str)> {
    // Two who stand against each other are two people, however alike their names are.
    let is_among = |all: &[Candidate<'_>], one: &Candidate<'_>| all.iter().any(|other| other.person() == one.person());
    earlier.iter().filter(|one| !is_among(later, one)).find_map(|one| {
        let mut alike = later.iter().filter(|other| are_alike(&one.letters, &other.letters) && !one.is_told_from(other));
        alike.find(|other| !is_among(earlier, other)).map(|other| (one.name, other.name))
    })
}

/// Returns a name without its capitals, spacing, accents and punctuation.
fn letters(name: &str) -> Vec<char> {
    folded(name).chars().filter(|character| character.is_alphanumeric()).collect()
}

/// Whether at most one letter is added, dropped or changed. A digit is no slip: it tells `Delegate 1` from `Delegate 2`.
fn are_alike(one: &[char], other: &[char]) -> bool {
    let head = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    let (left, right) = (&one[head..], &other[head..]);
    let tail = left.iter().rev().zip(right.iter().rev()).take_while(|(a, b)| a == b).count();
    let is_slip = |rest: &[char]| rest.len() <= 1 && rest.iter().all(|character| character.is_alphabetic());
    let is_long = one.len().max(other.len()) >= MIN_LETTERS;
    one == other || (is_long && is_slip(&left[..left.len() - tail]) && is_slip(&right[..right.len() - tail]))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads `name` or `name=label`.
    fn named(text: &str) -> Candidate<'_> {
        let (name, label) = text.split_once('=').map_or((text, None), |(name, label)| (name, Some(label)));
        Candidate { option: None, name, letters: letters(name), label }
    }

    fn is_doubtful(earlier: &[&'static str], later: &[&'static str]) -> bool {
        let [earlier, later] = [earlier, later].map(|names| names.iter().copied().map(named).collect::<Vec<_>>());
        doubtful_pair(&earlier, &later).is_some()
    }

    #[test]
    fn names_that_differ_by_a_slip_need_labels() {
        for other in ["Jörg Muller", "jörg  müller", "Jörg-Müller", "Jörg Mueller", "Jörg Möller", "Jörg Müller=7"] {
            assert!(is_doubtful(&["Jörg Müller"], &[other]), "{other}");
        }
        for (one, other) in [("Ann", "Ann"), ("Ann", "Ada"), ("A", "B"), ("No. 1", "No. 2"), ("Jan=1", "Jon=2"), ("Jan=1", "Jon=1")]
        {
            assert!(!is_doubtful(&[one], &[other]), "{one} {other}");
        }
        assert!(!is_doubtful(&["Jan", "Jon"], &["Jan"]) && !is_doubtful(&["Jan"], &["Jan", "Jon"]));
    }

    #[test]
    fn a_correction_neither_joins_nor_parts_people() {
        let is_refused = |old: &str, new: &str, other: &str| belied(&named(old), new, &named(other), named(other).name).is_some();
        assert!(is_refused("Miler", "Müller", "Müller") && is_refused("Muller", "Schmidt", "Muller"));
        assert!(!is_refused("Muller", "Müller", "Muller"));
        assert!(!is_refused("Muller=1", "Müller", "Muller=1") && !is_refused("Miler=1", "Müller", "Müller=2"));
        assert!(!is_refused("Muller", "Müller", "Cyd"));
    }
}
