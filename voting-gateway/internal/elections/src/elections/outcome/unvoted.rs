//! Writes and reads the sentences by which closing nominations tells voters of the seats that they do not vote on.
//!
//! The ledger has no field for a post without a vote, and the nominations' record is erased with the personal data. These sentences
//! are what ballots are bound to, and they follow the organiser's edits and corrections, which an earlier draft does not. Stored
//! elections have them, so their wording must not change. A test pins it, and no edit or correction may make one unreadable.

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{OutcomeVerdict, PostWithoutVote};
use voting_core::election::{Charter, Contest};
use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_core::text::{is_same_name, tidied};
use voting_gateway_base::problem::Problem;
use voting_wording::Language;

/// Stands for each value of a sentence that is to be recognised. No translation has it.
const BLANK: &str = "§";

/// A post that left the ballot.
pub(super) struct Post<'a> {
    pub(super) title: &'a str,
    /// Those who are elected, as the sentence lists them. `None` if nobody stood.
    names: Option<&'a str>,
    sentence: &'a str,
    language: Language,
}

/// Says that nobody stands for a post.
pub fn describe_vacant(language: Language, title: &str) -> String {
    language.say("result-nominations-nobody", &[("post", title)])
}

/// Says who is elected without a vote, and whether some of the `seats` stay vacant.
pub fn describe_unopposed(language: Language, title: &str, names: &[String], seats: u16) -> String {
    let elected = elected(language, title, &language.list(names));
    if names.len() < usize::from(seats) { format!("{elected} {}", describe_vacancies(language, seats)) } else { elected }
}

/// Says that fewer stand than there are seats.
pub fn describe_vacancies(language: Language, seats: u16) -> String {
    vacancies(language, &seats.to_string())
}

fn elected(language: Language, title: &str, names: &str) -> String {
    language.say("result-nominations-elected", &[("post", title), ("names", names)])
}

fn vacancies(language: Language, seats: &str) -> String {
    language.say("result-nominations-vacancies", &[("seats", seats)])
}

/// Returns the posts that an election's description has settled.
pub fn posts_without_vote(election: &ElectionState) -> Vec<PostWithoutVote> {
    let definition = election.definition();
    let description = election.wording(&Wording::Description).unwrap_or_default();
    let mut all = Vec::new();
    for post in posts_in(description, &definition.contests) {
        let mut model = Fields::<PostWithoutVote> {
            title: post.title.to_owned(),
            verdict: if post.is_filled() { OutcomeVerdict::Elected } else { OutcomeVerdict::Nobody },
            summary: Default::default(),
        }
        .build();
        // A translation keeps the typos that the original has lost.
        let is_corrected = !definition.description.contains(post.sentence);
        for language in Language::all() {
            let translated = if is_corrected { None } else { translation(election, post.title, language) };
            model.summary.insert(language.tag().to_owned(), translated.unwrap_or(post.sentence).to_owned());
        }
        all.push(model);
    }
    all
}

/// Returns who won a post without a vote, after any edit or correction of the sentence that says so. `place` is its index among
/// those posts, in case its title has lost a typo, and `nominees` are the names that the sentence had at first.
pub(crate) fn unopposed(election: &ElectionState, title: &str, place: usize, nominees: Vec<String>) -> Vec<String> {
    let description = election.wording(&Wording::Description).unwrap_or_default();
    let posts = posts_in(description, &election.definition().contests);
    let Some(post) = posts.iter().find(|post| post.title == title).or(posts.get(place)) else { return nominees };
    post.winners(&nominees)
}

/// Whether a full stop after this text ends the sentence, and not an initial or a title such as `Dr`.
fn ends_a_sentence(text: &str, nominees: &[String]) -> bool {
    const TITLES: [&str; 12] = ["Dr", "Dra", "Prof", "Rev", "Mr", "Mrs", "Ms", "Sr", "Sra", "Jr", "St", "Hr"];
    if nominees.iter().any(|name| text.ends_with(name.as_str())) {
        return true;
    }
    let word = text.rsplit([' ', '.', '-']).next().unwrap_or_default();
    let is_in_a_name = nominees.iter().any(|name| name.contains(&format!("{word}.")));
    !is_in_a_name && word.chars().count() > 1 && !TITLES.contains(&word)
}

fn translation<'a>(election: &'a ElectionState, title: &str, language: Language) -> Option<&'a str> {
    let description = &election.terms().languages()?.translation(language.tag())?.description;
    posts_in(description, &[]).into_iter().find(|post| post.title == title).map(|post| post.sentence)
}

/// Refuses an edit of a draft after which the result would miss one of its posts without a vote.
pub fn check_posts_are_kept(draft: &ElectionState, new: &Charter) -> Result<(), Problem> {
    let contests = &new.definition.contests;
    let mut before = posts_in(&draft.definition().description, &draft.definition().contests);
    before.retain(|post| !post.is_among(contests));
    let after = posts_in(&new.definition.description, contests);
    let Some(post) = lost_post(&before, &after) else { return Ok(()) };
    let values = [("title", post.title), ("sentence", post.sentence)];
    Err(Problem::worded(Code::InvalidDefinition, "refusal-edit-loses-post", &values).about("description"))
}

/// Refuses a corrected description that would take a post without a vote out of the result, or fill or vacate one.
pub(crate) fn check_corrected_description(election: &ElectionState, corrected: &str) -> Result<(), Problem> {
    let contests = &election.definition().contests;
    let before = posts_in(election.wording(&Wording::Description).unwrap_or_default(), contests);
    let after = posts_in(corrected, contests);
    if let Some(post) = lost_post(&before, &after) {
        let values = [("title", post.title), ("sentence", post.sentence)];
        return Err(Problem::worded(Code::InvalidCorrection, "refusal-correct-loses-post", &values));
    }
    if !before.iter().map(Post::is_filled).eq(after.iter().map(Post::is_filled)) {
        return Err(Problem::worded(Code::InvalidCorrection, "refusal-correct-unvoted-posts", &[]));
    }
    Ok(())
}

/// A title may lose a typo, so a post is only lost if there are fewer of them.
fn lost_post<'p, 'a>(before: &'p [Post<'a>], after: &[Post<'_>]) -> Option<&'p Post<'a>> {
    if after.len() >= before.len() {
        return None;
    }
    before.iter().find(|post| after.iter().all(|kept| kept.title != post.title))
}

/// Refuses an edit of a draft after which the result would miss the seats that nobody was nominated for.
pub fn check_vacancies_are_kept(draft: &ElectionState, new: &Charter) -> Result<(), Problem> {
    for (old_at, old) in (0..=u16::MAX).zip(&draft.definition().contests) {
        let Some(called) = called_seats(draft, old_at) else { continue };
        for (at, contest) in new.definition.contests.iter().enumerate() {
            let is_same_post = contest.title == old.title || (at == usize::from(old_at) && contest.options == old.options);
            if is_same_post && contest.seats < called && seats_in(&new.terms.question(at).text).is_none() {
                let seats = called.to_string();
                let values = [("title", contest.title.as_str()), ("seats", seats.as_str())];
                let problem = Problem::worded(Code::InvalidDefinition, "refusal-edit-loses-vacancy", &values);
                return Err(problem.about(&format!("contests[{at}].text")));
            }
        }
    }
    Ok(())
}

/// Returns the seats that a question had before too few nominees reduced them.
pub(super) fn called_seats(election: &ElectionState, contest: u16) -> Option<u16> {
    seats_in(&election.terms().question(contest.into()).text)
}

fn seats_in(text: &str) -> Option<u16> {
    for line in text.lines() {
        for language in Language::all() {
            if let Some([seats]) = values_in(line, &vacancies(language, BLANK)).as_deref() {
                return seats.parse().ok();
            }
        }
    }
    None
}

/// Reads a description. A post that is among the `contests` has been put back on the ballot.
pub(super) fn posts_in<'a>(description: &'a str, contests: &[Contest]) -> Vec<Post<'a>> {
    let mut posts = Vec::new();
    for line in description.lines().filter(|line| !line.is_empty()) {
        posts.extend(Language::all().find_map(|language| Post::read(line, language)));
    }
    posts.retain(|post| !post.is_among(contests));
    posts
}

impl<'a> Post<'a> {
    fn read(sentence: &'a str, language: Language) -> Option<Self> {
        let filled = elected(language, BLANK, BLANK);
        let partly_filled = format!("{filled} {}", vacancies(language, BLANK));
        let patterns = [partly_filled, filled, describe_vacant(language, BLANK)];
        let values = patterns.iter().find_map(|pattern| values_in(sentence, pattern))?;
        Some(Self { title: values.first().copied()?, names: values.get(1).copied(), sentence, language })
    }

    const fn is_filled(&self) -> bool {
        self.names.is_some()
    }

    fn is_among(&self, contests: &[Contest]) -> bool {
        contests.iter().any(|contest| contest.title == self.title)
    }

    /// Returns the names in it. The `nominees` show which commas and full stops belong to a name.
    fn winners(&self, nominees: &[String]) -> Vec<String> {
        let names = self.names.unwrap_or_default();
        // The organiser may have added a sentence after the last name.
        let end = names.match_indices(". ").map(|(at, _)| at).find(|at| ends_a_sentence(&names[..*at], nominees));
        let parts = self.listed(&names[..end.unwrap_or(names.len())]);
        let mut winners = Vec::new();
        let mut rest = parts.as_slice();
        while rest.first().is_some_and(|part| !part.is_empty()) {
            if let Some(nominee) = nominees.iter().find(|name| rest.starts_with(&self.listed(name))) {
                winners.push(nominee.clone());
                rest = &rest[self.listed(nominee).len()..];
                continue;
            }
            // One half of a name such as `Lee, Ada` may have been corrected.
            let is_half_of =
                |name: &String| matches!((self.listed(name).as_slice(), rest), ([a, b], [c, d, ..]) if a == c || b == d);
            let length = if nominees.iter().any(is_half_of) { 2 } else { 1 };
            winners.push(rest[..length].join(", "));
            rest = &rest[length..];
        }
        winners
    }

    /// Whether it elects somebody of this name.
    pub(super) fn elects(&self, name: &str) -> bool {
        let Some(names) = self.names else { return false };
        // A name can have a comma too, so it is taken apart in the same way as the list.
        let wanted = self.parts(name);
        let is_wanted = |found: &[String]| found.iter().zip(&wanted).all(|(one, other)| is_same_name(one, other));
        self.parts(names).windows(wanted.len()).any(is_wanted)
    }

    fn listed<'t>(&self, names: &'t str) -> Vec<&'t str> {
        let conjunction = self.language.list(&[BLANK, BLANK]).replace(BLANK, "");
        names.split(", ").flat_map(|part| part.split(conjunction.as_str())).collect()
    }

    /// The organiser may have added a sentence after the last name.
    fn parts(&self, names: &str) -> Vec<String> {
        self.listed(names).into_iter().flat_map(|name| name.split(". ")).map(str::to_owned).collect()
    }
}

/// Returns what a line has in place of each [`BLANK`], if it is the pattern otherwise.
fn values_in<'a>(line: &'a str, pattern: &str) -> Option<Vec<&'a str>> {
    let pattern = tidied(pattern);
    let words: Vec<&str> = pattern.split(BLANK).collect();
    let [first, middle @ .., last] = words.as_slice() else { return None };
    let mut rest = line.strip_prefix(*first)?.strip_suffix(*last)?;
    let mut values = Vec::new();
    for &between in middle {
        let (value, after) = rest.split_once(between)?;
        values.push(value);
        rest = after;
    }
    values.push(rest);
    Some(values)
}

#[cfg(test)]
mod tests {
    use voting_core::election::CountMethodId;

    use super::*;

    #[test]
    fn an_edited_sentence_names_its_own_winners() {
        for (nominees, names, expected) in [
            (&["Ada", "Bob"][..], "Ada", &["Ada"][..]),
            (&["Bo Li"], "Bo Li. We thank him", &["Bo Li"]),
            (&["Malcolm X"], "Malcolm X. We thank him", &["Malcolm X"]),
            (&["Lee, Adda", "Ing. Kim"], "Lee, Ada and Ing. Kim", &["Lee, Ada", "Ing. Kim"]),
            (&["Cyd Jr."], "Cyd Jr.. We thank him", &["Cyd Jr."]),
            (&["Mrs. Smyth"], "Mrs. Smith", &["Mrs. Smith"]),
            (&["Lee, Ada", "Bob"], "Lee, Ada and J. R. Ng", &["Lee, Ada", "J. R. Ng"]),
        ] {
            let description = elected(Language::ENGLISH, "Board", names);
            let nominees: Vec<String> = nominees.iter().map(ToString::to_string).collect();
            assert_eq!(posts_in(&description, &[])[0].winners(&nominees), expected);
        }
    }

    #[test]
    fn what_closing_writes_is_read_back_in_every_language() {
        let names = ["Lee, Ada", "Bob", "Cyd Jr."].map(str::to_owned);
        for language in Language::all() {
            for seats in [3, 5] {
                let paragraphs = [describe_unopposed(language, "Board", &names, seats), describe_vacant(language, "Law: 1st year")];
                let description = format!("Please vote.\n\n{}\n\n{}", tidied(&paragraphs[0]), tidied(&paragraphs[1]));
                let posts = posts_in(&description, &[]);
                assert_eq!(posts.iter().map(|post| post.title).collect::<Vec<_>>(), ["Board", "Law: 1st year"], "{description}");
                assert!(names.iter().all(|name| posts[0].elects(name) && !posts[1].elects(name)), "{description}");
                assert!(!posts[0].elects("Cyd") && !posts[0].elects("Bobby"), "{description}");
            }
            assert_eq!(seats_in(&format!("For two years.\n\n{}", tidied(&describe_vacancies(language, 12)))), Some(12));
        }
    }

    #[test]
    fn the_sentences_of_stored_elections_are_still_read() {
        let stored = [
            (
                "Für „Board“ ohne Gegenkandidatur und ohne Abstimmung gewählt: Ada. \
                 Für die 2 Sitze gibt es zu wenige Kandidaturen. Die übrigen Sitze bleiben unbesetzt.",
                "Für „Law“ gibt es keine Kandidatur. Das Amt bleibt unbesetzt.",
            ),
            (
                "Elected unopposed for “Board”, without a vote: Ada. \
                 There are fewer candidates than the 2 seats, so the rest stay vacant.",
                "There are no candidates for “Law”, so it stays vacant.",
            ),
            (
                "Elección sin oposición ni votación para «Board»: Ada. \
                 Hay menos candidaturas que los 2 puestos, por lo que los demás quedan vacantes.",
                "No hay candidaturas para «Law», por lo que el cargo queda vacante.",
            ),
            (
                "Élection sans opposition ni scrutin pour « Board » : Ada. \
                 Il y a moins de candidatures que les 2 sièges à pourvoir : les autres restent vacants.",
                "Il n’y a aucune candidature pour « Law » : le poste reste vacant.",
            ),
        ];
        for (filled, vacant) in stored {
            assert!(posts_in(filled, &[])[0].elects("Ada"), "{filled}");
            assert_eq!(posts_in(vacant, &[])[0].title, "Law");
        }
    }

    #[test]
    fn a_further_sentence_does_not_hide_who_is_elected() {
        assert!(posts_in("Elected unopposed for “Chair”, without a vote: Ada. We wish her well.", &[])[0].elects("Ada"));
    }

    #[test]
    fn neither_other_sentences_nor_posts_that_are_back_on_the_ballot_count() {
        assert!(posts_in("Please vote for “Chair”, without a vote: of thanks.", &[]).is_empty());
        let chair = Contest::new("Chair", CountMethodId::Plurality, ["Ada"]);
        assert!(posts_in(&describe_vacant(Language::ENGLISH, "Chair"), &[chair]).is_empty());
    }
}
