//! Maps the different spellings of a name to one candidate.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::HashMap;

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;
use voting_count::internal::SharedSort as _;
use voting_count::text::{distinct_part, is_formula_error, is_garbled, text_of_cell, tidied};
use voting_count::{MAX_OPTIONS, MAX_TITLE_BYTES};

use super::answers::{has_two_meanings, side};
use super::words::non_vote;
use super::{Advice, Finding, Note, ReadError, Reason, Setting};

/// Most spellings stored for one file.
const MAX_SPELLINGS: usize = 50 * MAX_OPTIONS;
/// Shorter names that differ by one letter are assumed to be distinct: `A1` and `A2`.
const MIN_TYPO_LENGTH: usize = 4;
/// Most names reported individually.
const MAX_NOTES: usize = 10;

/// The candidates found so far.
pub(super) struct Names {
    /// Whether only the listed candidates count.
    is_fixed: bool,
    /// Number of listed candidates. They keep their order; the others follow, sorted by name.
    first: usize,
    /// Whether each voter may have written the names in their own way.
    pub(super) are_from_voters: bool,
    by_spelling: HashMap<Box<str>, Spelling>,
    by_key: HashMap<String, u16>,
}

/// One spelling of a name.
struct Spelling {
    /// The candidate's index; `None` if the name is not on the list.
    place: Option<u16>,
    /// Number of ballots with this spelling.
    ballots: u64,
    /// The first line with it.
    line: u64,
    /// Whether it was matched to a listed name that differs by one letter, or by markup.
    is_guessed: bool,
}

/// The final list of candidates.
pub(super) struct Candidates {
    pub(super) names: Vec<String>,
    /// Maps each provisional index to its index in `names`.
    pub(super) places: Vec<u16>,
    pub(super) notes: Vec<Note>,
}

impl Names {
    /// Accepts only the `listed` candidates, or any name if the list is empty.
    pub(super) fn new(listed: &[String]) -> Result<Self, ReadError> {
        let mut names =
            Self { is_fixed: false, first: 0, are_from_voters: false, by_spelling: HashMap::new(), by_key: HashMap::new() };
        for name in listed {
            let before = names.by_key.len();
            names.place(name, 0, 0)?;
            if names.by_key.len() == before {
                let what = format!("the list of candidates has `{name}` twice");
                return Err(ReadError::ambiguous(Setting::Candidates, what, "name everybody once"));
            }
        }
        (names.is_fixed, names.first) = (!listed.is_empty(), names.len());
        Ok(names)
    }

    /// Like [`Names::new`]. If `listed` is empty, the candidates that the file declares come first.
    pub(super) fn of_file(listed: &[String], in_file: impl IntoIterator<Item = impl AsRef<str>>) -> Result<Self, ReadError> {
        let mut names = Self::new(listed)?;
        if !names.is_fixed {
            in_file.into_iter().try_for_each(|name| names.place(name.as_ref(), 0, 0).map(drop))?;
            names.first = names.len();
        }
        Ok(names)
    }

    /// Records that `ballots` ballots use this spelling. Returns the candidate's provisional index, or `None` if the name is not
    /// on the list.
    pub(super) fn place(&mut self, text: &str, line: u64, ballots: u64) -> Result<Option<u16>, ReadError> {
        if let Some(known) = self.by_spelling.get_mut(text) {
            known.ballots = known.ballots.saturating_add(ballots);
            return Ok(known.place);
        }
        let name = tidied(text_of_cell(text));
        if name.is_empty() || name.len() > MAX_TITLE_BYTES {
            return Err(ReadError::wrong(line, format_args!("a name must have between 1 and {MAX_TITLE_BYTES} bytes")));
        }
        let key = key(&name);
        let exact = self.by_key.get(&key).copied();
        if !self.is_fixed && line > 0 {
            check_not_an_error(&name, line)?;
        }
        // A word such as `Spoilt` needs an index even if it is not listed, until `without_non_votes` gives it its meaning.
        let must_be_listed = self.is_fixed && (non_vote(&name).is_none() || has_two_meanings(&name));
        let guessed = if exact.is_none() && must_be_listed { self.unique_near_match(&key) } else { None };
        let place = match exact.or(guessed) {
            None if !must_be_listed => {
                let place = u16::try_from(self.by_key.len()).ok().filter(|place| usize::from(*place) < MAX_OPTIONS);
                let what = format_args!("there are more than {MAX_OPTIONS} different names");
                let next = Advice::NameCandidatesOrRearrange;
                let place = place.ok_or_else(|| ReadError::new(Reason::TooLarge, what, next).at(line))?;
                self.by_key.insert(key, place);
                Some(place)
            }
            found => found,
        };
        if self.by_spelling.len() < MAX_SPELLINGS {
            self.by_spelling.insert(text.into(), Spelling { place, ballots, line, is_guessed: guessed.is_some() });
        }
        Ok(place)
    }

    /// Whether the name belongs to a known candidate.
    pub(super) fn knows(&self, text: &str) -> bool {
        self.by_spelling.get(text).map_or_else(|| self.by_key.contains_key(&key(&tidied(text))), |known| known.place.is_some())
    }

    /// Number of candidates.
    pub(super) fn len(&self) -> usize {
        self.by_key.len()
    }

    /// Returns the listed candidate whose name differs by one letter or by markup, if there is exactly one.
    fn unique_near_match(&self, key: &str) -> Option<u16> {
        let bare = without_markup(key);
        let alike = self.by_key.iter().filter(|(other, _)| **other == bare || differ_by_one_letter(key, other));
        let mut alike = alike.map(|(_, place)| *place).filter(|place| usize::from(*place) < self.first);
        alike.next().filter(|_| alike.next().is_none())
    }

    /// Returns the listed candidates, then the others sorted by name, so that no index depends on the order of the ballots. Each
    /// has the listed spelling, or else the most frequent one.
    pub(super) fn finish(self) -> Candidates {
        let display_names = self.display_names();
        let mut order: Vec<(&DisplayName, usize)> = display_names.iter().zip(0..).collect();
        if let Some(others) = order.get_mut(self.first..) {
            others.shared_sort_by(|(one, _), (other, _)| one.name.cmp(&other.name));
        }
        let mut places = vec![0; order.len()];
        for (place, (_, before)) in (0u16..).zip(&order) {
            places[*before] = place;
        }
        let names = order.into_iter().map(|(display_names, _)| display_names.name.clone()).collect();
        let notes = if self.is_fixed { self.unlisted_notes(&display_names) } else { self.alike(&display_names) };
        Candidates { names, places, notes }
    }

    /// Returns each candidate's display name, by provisional index.
    fn display_names(&self) -> Vec<DisplayName> {
        let mut written = HashMap::<(u16, Cow<'_, str>), (u64, u64)>::new();
        for (text, Spelling { place, ballots, line, is_guessed }) in &self.by_spelling {
            if let Some(place) = place.filter(|_| !is_guessed) {
                let (times, first) = written.entry((place, tidied(text_of_cell(text)))).or_insert((0, *line));
                (*times, *first) = (times.saturating_add(*ballots), (*first).min(*line));
            }
        }
        let mut written: Vec<_> = written.into_iter().collect();
        // Listed names have line 0.
        written.shared_sort_by(|((one, name), (times, line)), ((other, second), (again, after))| {
            (one, Reverse(*line == 0), Reverse(times), name).cmp(&(other, Reverse(*after == 0), Reverse(again), second))
        });
        written.dedup_by_key(|((place, _), _)| *place);
        written.into_iter().map(|((_, name), (_, line))| DisplayName { name: name.into_owned(), line }).collect()
    }

    /// Returns notes on the names that are not on the list.
    fn unlisted_notes(&self, listed: &[DisplayName]) -> Vec<Note> {
        let mut others: Vec<(u64, &str)> = Vec::new();
        for (text, spelling) in &self.by_spelling {
            if spelling.place.is_none() || spelling.is_guessed {
                others.push((spelling.line, text));
            }
        }
        others.sort_unstable();
        let notes = others.iter().take(MAX_NOTES).map(|(line, text)| {
            let Spelling { place, ballots, .. } = &self.by_spelling[*text];
            match place.and_then(|place| listed.get(usize::from(place))) {
                Some(DisplayName { name, .. }) => {
                    let by = if without_markup(&key(text)) == key(name) { "only in formatting" } else { "by one letter" };
                    Note(format!("line {line}: `{text}` differs {by} from `{name}`, and counts for them ({ballots})"))
                }
                None => Note::from(Finding::Unlisted { name: &format!("line {line}: `{text}`"), ballots: Some(*ballots) }),
            }
        });
        let more = others.len().checked_sub(MAX_NOTES + 1).map(|more| Note(format!("{} more names are not on the list", more + 1)));
        notes.chain(more).collect()
    }

    /// Returns notes on similar names that may be one candidate.
    fn alike(&self, display_names: &[DisplayName]) -> Vec<Note> {
        let mut keys: Vec<_> = self.by_key.iter().map(|(key, place)| ((without_markup(key), side(key)), *place)).collect();
        keys.shared_sort_by(|((one, _), first), ((other, _), second)| (one, first).cmp(&(other, second)));
        let pairs = keys.iter().enumerate().flat_map(|(at, one)| keys.iter().skip(at + 1).map(move |other| (one, other)));
        let alike = pairs.filter(|(((one, says), _), ((other, also), _))| {
            one == other || differ_by_one_letter(one, other) || (says.is_some() && says == also)
        });
        let alike = alike.filter_map(|(((_, says), one), (_, other))| {
            let [one, other] = [one, other].map(|place| display_names.get(usize::from(*place)));
            let (one, other) = (one?, other?);
            if one.line == 0 && other.line == 0 {
                return None; // the file lists both itself
            }
            let [one, other] = [one, other]
                .map(|DisplayName { name, line }| if *line == 0 { format!("`{name}`") } else { format!("`{name}` (line {line})") });
            Some(match says {
                Some(_) => Note::from(Finding::SameAnswer { names: &format!("{one} and {other}") }),
                None => Note::with_advice(format_args!("{one} and {other} are nearly the same name"), &Advice::MergeNames),
            })
        });
        let mut notes: Vec<Note> = alike.take(MAX_NOTES).collect();
        for DisplayName { name, .. } in display_names.iter().filter(|display| is_garbled(&display.name)).take(MAX_NOTES) {
            notes.push(Note(format!("`{name}` looks garbled, and is counted as a name of its own; correct its spelling")));
        }
        let plain: Vec<String> = keys.iter().map(|((key, _), _)| without_accents(key)).collect();
        for (at, ((one, says), first)) in keys.iter().enumerate() {
            for (((other, also), second), other_plain) in keys.iter().zip(&plain).skip(at + 1) {
                let is_respelt = plain[at] == *other_plain && one != other && !differ_by_one_letter(one, other);
                if notes.len() < MAX_NOTES
                    && says.is_none()
                    && also.is_none()
                    && (is_respelt
                        || differ_by_remark(one, other)
                        || differ_by_lost_letters(one, other)
                        || (self.are_from_voters && (extends(one, other) || extends(other, one))))
                    && let Some(one) = display_names.get(usize::from(*first))
                    && let Some(other) = display_names.get(usize::from(*second))
                    && one.line + other.line > 0
                {
                    let names = format!("`{}` and `{}`", one.name, other.name);
                    notes.push(Note(format!("{names} are counted as different candidates; check that they are")));
                }
            }
        }
        notes
    }
}

/// The spelling that the result uses for a candidate.
struct DisplayName {
    name: String,
    /// The first line with this spelling; 0 for a listed name.
    line: u64,
}

/// Refuses what a failed formula has left in place of a name.
pub(super) fn check_not_an_error(name: &str, line: u64) -> Result<(), ReadError> {
    if !is_formula_error(name) {
        return Ok(());
    }
    let what = format_args!("`{name}` looks like a formula error rather than a name");
    Err(ReadError::new(Reason::Wrong, what, Advice::NameCandidatesOrCorrect).at(line))
}

/// Returns a name's comparison key, which ignores case, invisible characters and full stops.
pub(super) fn key(tidied: &str) -> String {
    let key: String = distinct_part(tidied).nfkc().filter(|c| *c != '.').flat_map(char::to_lowercase).collect();
    if key.trim().is_empty() { tidied.to_owned() } else { key }
}

/// Whether the readers take two spellings for one name.
#[must_use]
pub fn is_read_as(one: &str, other: &str) -> bool {
    key(&tidied(one)) == key(&tidied(other))
}

/// Strips from a key the Markdown and HTML that come along when a name is copied from a page: `**ada**`, `<b>ada</b>&nbsp;`.
fn without_markup(key: &str) -> String {
    let mut parts = key.split('<');
    let mut bare = parts.next().unwrap_or_default().to_owned();
    parts.for_each(|part| bare.push_str(part.split_once('>').map_or(part, |(_, text)| text)));
    let bare = bare.replace("&nbsp;", " ").replace("&nbsp", " ").replace("&amp;", "&").replace(['*', '_', '`', '~'], "");
    if bare.trim().is_empty() { key.to_owned() } else { tidied(&bare).into_owned() }
}

/// Gives `jörg`, `joerg` and `jorg` one spelling.
fn without_accents(key: &str) -> String {
    let bare: String = key.nfd().filter(|letter| !is_combining_mark(*letter)).collect();
    bare.replace("ae", "a").replace("oe", "o").replace("ue", "u").replace('ß', "ss")
}

/// Whether one key has lost letters of the other to a wrong encoding: `jos?` for `josé`, or `å koda` for `škoda`.
fn differ_by_lost_letters(one: &str, other: &str) -> bool {
    let is_marked = |marked: &str, whole: &str| {
        marked.chars().count() == whole.chars().count()
            && marked.chars().zip(whole.chars()).all(|(mark, letter)| mark == letter || (mark == '?' && !letter.is_ascii()))
    };
    let has_lost = |garbled: &str, whole: &str| is_marked(garbled, whole) || is_marked(&garbled.replace("å ", "?"), whole);
    one != other && (has_lost(one, other) || has_lost(other, one))
}

/// Whether a key has words before or after another: `bob moor` and `moor`.
fn extends(long: &str, short: &str) -> bool {
    long.strip_prefix(short).is_some_and(|rest| rest.starts_with(' '))
        || long.strip_suffix(short).is_some_and(|rest| rest.ends_with(' '))
}

/// Whether two keys agree up to a remark in parentheses, which the later in order has: `ada` and `ada (postal)`.
fn differ_by_remark(earlier: &str, later: &str) -> bool {
    let Some(stem) = later.strip_suffix(')').and_then(|text| text.split('(').next()) else { return false };
    earlier.split('(').next().is_some_and(|other| other.trim_end() == stem.trim_end())
}

/// Whether two keys differ by one substituted, missing or transposed letter.
pub(super) fn differ_by_one_letter(one: &str, other: &str) -> bool {
    if one.len().abs_diff(other.len()) > char::MAX.len_utf8() {
        return false;
    }
    let (one, other): (Vec<char>, Vec<char>) = (one.chars().collect(), other.chars().collect());
    if one.len().min(other.len()) < MIN_TYPO_LENGTH {
        return false;
    }
    let same = one.iter().zip(&other).take_while(|(a, b)| a == b).count();
    let letters = |text: &[char]| text.iter().all(|c| c.is_alphabetic());
    match (&one[same..], &other[same..]) {
        ([a, b, rest @ ..], [c, d, end @ ..]) if (a, b) == (d, c) && rest == end => letters(&[*a, *b]),
        ([a, rest @ ..], [b, end @ ..]) if rest == end => letters(&[*a, *b]),
        ([a, rest @ ..], end) | (end, [a, rest @ ..]) if rest == end => letters(&[*a]),
        (rest, [b, end @ ..]) if rest == end => letters(&[*b]),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(listed: &[&str], names: &[&str]) -> (Vec<Option<u16>>, Candidates) {
        let listed: Vec<String> = listed.iter().map(|name| (*name).to_owned()).collect();
        let mut known = Names::new(&listed).unwrap();
        let places = names.iter().zip(2..).map(|(name, line)| known.place(name, line, 1).unwrap()).collect();
        (places, known.finish())
    }

    #[test]
    fn a_name_is_one_however_it_is_written() {
        let (places, candidates) = read(&[], &["Zoë", "Zoe\u{308}", "Bob", "zoë", "Zo\u{200b}ë\u{feff}", "ZOË ", "Bob\u{a0} "]);
        assert_eq!(read(&[], &["J. R. Moor", "J R Moor", "..."]).0, [0, 0, 1].map(Some));
        assert_eq!(places, [0, 0, 1, 0, 0, 0, 1].map(Some));
        assert_eq!((candidates.names, candidates.places, candidates.notes), (vec!["Bob".into(), "Zoë".into()], vec![1, 0], vec![]));
    }

    #[test]
    fn names_that_differ_by_a_letter_are_pointed_out_but_stay_two() {
        for (one, other) in [("Ada Lark", "Ada Larc"), ("Ada Lark", "Ada Larke"), ("Ada Lark", "Ad Lark"), ("Ada Lark", "Ada Lrak")]
        {
            let (places, candidates) = read(&[], &[one, other]);
            assert_eq!((places, candidates.notes.len()), (vec![Some(0), Some(1)], 1), "{one}, {other}");
        }
        for (one, other) in
            [("List 1", "List 2"), ("Ann", "Anna"), ("Ada Lark", "Ada Mark Lark"), ("Ada Lark", "Bob Moor"), ("Zoë B.", "Zoé C.")]
        {
            assert!(read(&[], &[one, other]).1.notes.is_empty(), "{one}, {other}");
        }
    }

    #[test]
    fn a_list_says_who_stands() {
        let (places, candidates) = read(&["Bob Moor", "Ada Lark"], &["ada lark", "Ada Larc", "Eve", "Eve"]);
        assert_eq!(places, [Some(1), Some(1), None, None]);
        assert_eq!((candidates.names, candidates.places), (vec!["Bob Moor".into(), "Ada Lark".into()], vec![0, 1]));
        let notes: Vec<String> = candidates.notes.iter().map(ToString::to_string).collect();
        assert!(notes[0].contains("line 3: `Ada Larc`") && notes[0].contains("`Ada Lark`"), "{notes:?}");
        assert!(notes[1].contains("line 4: `Eve`") && notes[1].contains("(2)"), "{notes:?}");
        // Two names are equally close, so neither matches.
        assert_eq!(read(&["Jan Meier", "Jan Meyer"], &["Jan Meer"]).0, [None]);
        assert!(Names::new(&["Ada".into(), "ADA".into()]).is_err());
    }
}
