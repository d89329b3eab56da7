//! One person twice, and one address for many.
//!
//! Every pass goes through the list in its own order. In the order of a hash map, each voter of a long list would be a cache miss.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher as _, Hash};

use voting_api::{CellCorrection, ListChoices};

use super::facts::{Facts, caption};
use super::finding::{Finding, Kind, examples};
use crate::ListedVoter;
use crate::columns::grid::{Record, clipped};
use crate::columns::words::{Words, folded, is_digits, plain, words};
use crate::columns::{Field, display_address};

/// More voters than this at one address are no family.
const MAX_FAMILY: usize = 6;
/// Nor are more surnames than this.
const MAX_SURNAMES: usize = 2;
/// The most placeholders that are named.
const MAX_PLACEHOLDERS: usize = 5;
/// In longer lists, namesakes are to be expected.
const MAX_VOTERS_FOR_NAMESAKES: usize = 2_000;

static TITLES: Words = Words::new("dr prof mr mrs ms miss herr frau");
static BIRTH: Words = Words::new("birth dob born geburt gebdat naissance nacimiento nascita geboorte");
/// Mailboxes that are an office's, or too short to be anybody's.
static OFFICE: Words = Words::new(
    "office info admin secretary secretariat membership members contact buero verwaltung geschaeftsstelle sekretariat vorstand verein \
     no na x",
);
/// Mailboxes that are nobody's.
static DUMMY: Words =
    Words::new("none noemail nomail noreply donotreply unknown dummy placeholder keine keinemail keineemail unbekannt");

type Person<'a> = (&'a ListedVoter, Record<'a>);

/// Remembers the first row with each key.
///
/// It keeps a randomly keyed 64-bit hash in place of the key. Among a million keys, the chance of a collision, and so of a needless
/// warning, is 1 in 30 million.
struct FirstRows(HashMap<u64, usize>);

impl FirstRows {
    fn with_capacity(keys: usize) -> Self {
        Self(HashMap::with_capacity(keys))
    }

    /// Returns the index of the first row with this key, which is `row`'s if the key is new.
    fn of(&mut self, key: impl Hash, row: Record<'_>) -> usize {
        let hash = self.0.hasher().hash_one(key);
        *self.0.entry(hash).or_insert(row.at)
    }
}

pub(super) fn find(facts: &Facts<'_>) -> Vec<Finding> {
    let repeats: Vec<_> = facts.repeats.iter().filter_map(|at| facts.grid.row(*at)).collect();
    let remedy = ListChoices { skip_repeats: Some(true), ..ListChoices::default() };
    let repeats = Finding::about(Kind::RepeatedRows, "", &repeats).map(|found| found.remedy(Some(remedy)));
    repeats.into_iter().chain(twins(facts).into_iter().flatten()).chain(placeholders(facts)).collect()
}

fn address(voter: &ListedVoter) -> Option<&str> {
    voter.email.as_deref().or(Some(voter.label.as_str()).filter(|label| label.contains('@')))
}

/// Finds voters who share a name and a way to reach them, or whose numbers differ only in spelling.
fn twins(facts: &Facts<'_>) -> [Option<Finding>; 2] {
    let birth = facts.unread().find(|(_, column)| BIRTH.is_part_of(&plain(&column.heading))).map(|(at, _)| at);
    let born = |row: Record<'_>| birth.map(|at| plain(row.cell(at))).filter(|day| !day.is_empty());
    let earlier = |at: usize, row: Record<'_>| facts.grid.row(at).filter(|_| at != row.at);
    let (mut pairs, mut namesakes) = (Vec::new(), Vec::new());
    let [mut labels, mut names, mut traits] = std::array::from_fn(|_| FirstRows::with_capacity(facts.voters.len()));
    // For each row whose name is shared, the first row with that name.
    let mut shared_names = vec![None; facts.grid.len()];
    for (voter, row) in facts.people() {
        if let Some(first) = earlier(labels.of(spelled_alike(&voter.label), row), row) {
            pairs.push((first, row));
        } else if let Some(name) = voter.name.as_deref().map(name_key).filter(|name| !name.is_empty()) {
            let first = names.of(name, row);
            if first != row.at {
                (shared_names[first], shared_names[row.at]) = (Some(first), Some(first));
            }
        }
    }
    let is_long = facts.voters.len() > MAX_VOTERS_FOR_NAMESAKES;
    for (voter, row) in facts.people() {
        let Some(name) = shared_names[row.at] else { continue };
        // In a long list, namesakes have the same mailbox at different providers.
        let mailbox = address(voter).map(|address| {
            if is_long { spelled_alike(address) } else { plain(address.split(['@', '+']).next().unwrap_or_default()) }
        });
        let home = voter.postal.as_deref().filter(|postal| postal.contains('\n')).map(plain);
        let firsts = [(0, mailbox), (1, home), (2, born(row))].map(|(kind, value)| Some(traits.of((name, kind, value?), row)));
        // A parent and a child can share everything but their birthday.
        let is_same = |other: &Record<'_>| born(*other).zip(born(row)).is_none_or(|(one, two)| one == two);
        match firsts.into_iter().filter_map(|first| earlier(first?, row)).find(is_same) {
            Some(first) => pairs.push((first, row)),
            None if !is_long && birth.is_none() && row.at != name => namesakes.push(row),
            None => {}
        }
    }
    pairs.sort_by_key(|(_, second)| second.at);
    let later: Vec<_> = pairs.iter().map(|(_, second)| *second).collect();
    let both: Vec<_> = pairs.iter().flat_map(|(first, second)| [*first, *second]).collect();
    let label = |row: &Record<'_>| clipped(Some(row.get(Field::Number)).filter(|number| !number.is_empty()).unwrap_or(row.email()));
    let listed =
        examples(pairs.iter().map(|(first, second)| format!("{} ({} + {})", caption(*second), label(first), label(second))));
    [
        Finding::about(Kind::SamePerson, "", &both)
            .map(|found| Finding { count: later.len(), ..found.with(listed).remedy(facts.skipping(&later)) }),
        Finding::about(Kind::SameName, "", &namesakes),
    ]
}

/// The words of a name in any order, without titles, middle initials and umlauts: `Lee, Dr Ann M.` is `ann lee`.
fn name_key(name: &str) -> String {
    let mut words = words(&name.to_lowercase());
    words.retain(|word| !TITLES.has(word));
    if words.iter().filter(|word| word.len() > 1).count() > 1 {
        words.retain(|word| word.len() > 1 || is_digits(word));
    }
    words.sort_unstable();
    words.join(" ").replace("ae", "a").replace("oe", "o").replace("ue", "u")
}

/// One spelling for `17` and `0017`, for `a17` and `A17`, and for the addresses that Gmail delivers to one mailbox.
fn spelled_alike(label: &str) -> String {
    match label.split_once('@') {
        Some((local, "gmail.com" | "googlemail.com")) => format!("{}@gmail.com", local.replace('.', "")),
        None if is_digits(label) => label.trim_start_matches('0').to_owned(),
        _ => label.to_lowercase(),
    }
}

/// Finds addresses that stand in for those of members who have none.
fn placeholders(facts: &Facts<'_>) -> Vec<Finding> {
    let mut seen = HashSet::with_capacity(facts.voters.len());
    let addresses = facts.voters.iter().filter_map(|voter| voter.email.as_deref());
    let suspects = addresses.filter(|address| !seen.insert(*address) || DUMMY.is(local_part(address)));
    let mut by_address: HashMap<&str, Vec<Person<'_>>> = suspects.map(|address| (address, Vec::new())).collect();
    for (voter, row) in facts.people() {
        if let Some(group) = voter.email.as_deref().and_then(|address| by_address.get_mut(address)) {
            group.push((voter, row));
        }
    }
    let mut shared: Vec<_> = by_address.into_iter().filter(|(address, group)| is_placeholder(address, group)).collect();
    shared.sort_by_key(|(address, group)| (std::cmp::Reverse(group.len()), *address));
    let finding = |(address, group): (&str, Vec<Person<'_>>)| {
        let rows: Vec<_> = group.iter().map(|(_, row)| *row).collect();
        let column = *facts.grid.columns_of(Field::Email).first()?;
        let blank = |(row, key): (&Record<'_>, _)| CellCorrection {
            row: key,
            column: facts.grid.columns[column].name.clone(),
            old: Some(row.original(column).to_owned()),
            value: String::new(),
        };
        let corrections = facts.keys(&rows).map(|keys| rows.iter().zip(keys).map(blank).collect());
        let remedy = corrections.map(|corrections| ListChoices { corrections, ..ListChoices::default() });
        Some(Finding::about(Kind::SharedAddress, &display_address(address), &rows)?.remedy(remedy))
    };
    shared.into_iter().take(MAX_PLACEHOLDERS).filter_map(finding).collect()
}

fn local_part(address: &str) -> &str {
    address.split('@').next().unwrap_or_default()
}

fn is_placeholder(address: &str, group: &[Person<'_>]) -> bool {
    let local = local_part(address);
    let surnames: HashSet<String> = group.iter().map(|(voter, row)| folded(surname(voter, *row))).collect();
    DUMMY.is(local) || group.len() > MAX_FAMILY || surnames.len() > if OFFICE.is(local) { 1 } else { MAX_SURNAMES }
}

fn surname<'a>(voter: &'a ListedVoter, row: Record<'a>) -> &'a str {
    let name = voter.name.as_deref().unwrap_or_default();
    let written = name.split_once(',').map_or_else(|| name.rsplit(' ').next().unwrap_or(name), |(surname, _)| surname);
    Some(row.get(Field::LastName)).filter(|last| !last.is_empty()).unwrap_or(written)
}
