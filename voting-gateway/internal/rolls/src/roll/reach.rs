//! Counts the voters whom mail reaches, and those who need a letter.
//!
//! *Today* asks this of every announced election, again and again. So the last count of each roll is kept, together with all that it
//! was made from. It is used only while the store still says just that, which makes it as current as a new one.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Weak};

use parking_lot::Mutex;
use voting_core::ids::ElectionId;

use super::contact::{ContactMethod, LetterMark, MARK_BYTES};
use super::directory::Directory;

/// The most rolls whose count is kept. Far fewer elections are announced at once.
const MAX_ROLLS: usize = 1_024;

/// The number of voters per contact method.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Reach {
    pub by_mail: u64,
    pub by_letter: u64,
    /// The part of `by_letter` whose letter was sent.
    pub letters_out: u64,
    pub own_key: u64,
}

impl Reach {
    /// `letters` are the stored marks of the sent letters, by bucket. Somebody who has been struck needs none.
    pub(super) fn count(directory: &Directory, letters: &[Vec<u8>], sends_mail: bool, is_struck: impl Fn(&str) -> bool) -> Self {
        let marks = letters.iter().flat_map(|bucket| bucket.as_chunks::<MARK_BYTES>().0);
        let sent: BTreeSet<LetterMark> = marks.copied().map(LetterMark).collect();
        let mut reach = Self::default();
        for person in directory.people() {
            match person.contact.without_mail(sends_mail) {
                ContactMethod::Mail => reach.by_mail += 1,
                ContactMethod::OwnKey => reach.own_key += 1,
                ContactMethod::Letter if is_struck(&person.label) => {}
                ContactMethod::Letter => {
                    reach.by_letter += 1;
                    reach.letters_out += u64::from(sent.contains(&person.mark));
                }
            }
        }
        reach
    }
}

/// A count, and what it was made from.
struct Counted {
    /// A roll that has changed has another directory.
    directory: Weak<Directory>,
    /// The marks themselves. Their versions would not do, because a store that has lost a write gives its version to another.
    letters: Vec<Vec<u8>>,
    sends_mail: bool,
    /// The number of struck voters, which only grows.
    struck: u64,
    reach: Reach,
}

/// The last count of each roll.
#[derive(Default)]
pub(super) struct Reaches(Mutex<HashMap<ElectionId, Counted>>);

impl Reaches {
    /// Returns what `count` makes of a directory and its letters. It is called only if they differ from the last ones.
    pub(super) fn get(
        &self,
        election: ElectionId,
        directory: &Arc<Directory>,
        letters: Vec<Vec<u8>>,
        sends_mail: bool,
        struck: u64,
        count: impl FnOnce(&Directory, &[Vec<u8>], bool) -> Reach,
    ) -> Reach {
        let current = Arc::downgrade(directory);
        if let Some(known) = self.0.lock().get(&election)
            && known.directory.ptr_eq(&current)
            && known.sends_mail == sends_mail
            && known.struck == struck
            && known.letters == letters
        {
            return known.reach;
        }
        let reach = count(directory, &letters, sends_mail);
        let mut all = self.0.lock();
        all.retain(|_, other| other.directory.strong_count() > 0);
        if all.len() >= MAX_ROLLS {
            all.clear();
        }
        all.insert(election, Counted { directory: current, letters, sends_mail, struck, reach });
        reach
    }

    pub(super) fn forget(&self, election: ElectionId) {
        self.0.lock().remove(&election);
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;

    use super::*;
    use crate::roll::directory::Directories;
    use crate::roll::{Voter, add};

    const ELECTION: ElectionId = ElectionId([3; 16]);

    #[tokio::test]
    async fn the_voters_are_counted_again_only_after_a_change() {
        for size in [30, 300] {
            let store = MemoryStore::new(Arc::new(ManualClock::default()));
            let voters: Vec<_> = (0..size).map(|number| Voter::new(format!("{number}@example.org"))).collect();
            add(&store, ELECTION, &voters).await.unwrap();
            let directories = Directories::default();
            let reaches = Reaches::default();
            let visited = Cell::new(0);
            let reach = async |sent_to: &[Voter], sends_mail: bool| {
                let directory = directories.get(&store, ELECTION).await.unwrap();
                let letters = sent_to.iter().map(|voter| LetterMark::of(voter).0.to_vec()).collect();
                reaches.get(ELECTION, &directory, letters, sends_mail, 0, |directory, letters, sends_mail| {
                    visited.set(visited.get() + directory.people().len() as u64);
                    Reach::count(directory, letters, sends_mail, |_| false)
                })
            };
            let by_mail = Reach { by_mail: size, ..Reach::default() };
            for _ in 0..3 {
                assert_eq!(reach(&[], true).await, by_mail);
            }
            assert_eq!(visited.get(), size, "only the first request visits anybody");

            let without_address = [Voter::new("17")];
            add(&store, ELECTION, &without_address).await.unwrap();
            assert_eq!(reach(&[], true).await, Reach { by_letter: 1, ..by_mail });
            assert_eq!(reach(&without_address, true).await.letters_out, 1);
            assert_eq!(reach(&voters[..1], true).await.letters_out, 0, "as many marks, but other ones");
            assert_eq!(reach(&voters[..1], false).await, Reach { by_letter: size + 1, letters_out: 1, ..Reach::default() });
        }
    }
}
