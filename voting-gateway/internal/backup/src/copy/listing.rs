//! The pieces that a place has, and the encrypted way to and from it.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use chacha20poly1305::XChaCha20Poly1305;
use thiserror::Error;
use voting_core::time::Timestamp;

use super::marks::Mark;
use super::piece::{self, Change, End, PieceName, time_of};
use super::{Place, PlaceError, RecoveryKey};

/// An object that names a recent end. Without it, nothing would show that the newest pieces are missing.
const NEWEST: &str = "newest";
/// The same, in a copy from before there were terms.
const LATEST: &str = "latest";
/// Programs from that time cannot see newer pieces. With this as its `latest`, they call a copy incomplete, which for them it is.
const BEYOND_OLDER_PROGRAMS: &str = "0253402300799999-0253402300799999-0000000000000000.end";
const MAX_NAME_BYTES: usize = 128;

/// A piece of the copy that cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("the copy is incomplete: the piece {piece}, written on {written_at}, is {}", if *is_missing { "missing" } else { "damaged" })]
#[non_exhaustive]
pub struct Damage {
    /// Its name, or the beginning of that.
    pub piece: String,
    /// When it was written.
    pub written_at: Timestamp,
    /// Whether it is missing rather than changed.
    pub is_missing: bool,
    name: PieceName,
}

impl Damage {
    pub(super) fn missing(name: PieceName) -> Self {
        Self { piece: name.to_string(), written_at: time_of(name.number), is_missing: true, name }
    }

    fn missing_parent(child: PieceName) -> Self {
        Self { piece: format!("{:016}-{:016}", child.generation, child.parent), ..Self::missing(child.least_parent()) }
    }

    /// Whether the way to an end leads through this piece, or may.
    pub(super) fn blocks(&self, end: PieceName) -> bool {
        end.generation == self.name.generation && end >= self.name
    }
}

/// A place, seen through a recovery key.
pub(super) struct Pieces {
    pub(super) place: Arc<dyn Place>,
    cipher: XChaCha20Poly1305,
    /// The term in which this process writes.
    term: AtomicU64,
    /// The highest number that it has used.
    last_number: AtomicU64,
}

impl Pieces {
    pub(super) fn new(place: Arc<dyn Place>, key: &RecoveryKey) -> Self {
        Self { place, cipher: key.cipher(), term: AtomicU64::new(0), last_number: AtomicU64::new(0) }
    }

    pub(super) async fn list(&self) -> Result<Listing, PlaceError> {
        Ok(Listing::of(self.place.list().await?))
    }

    pub(super) fn term(&self) -> u64 {
        self.term.load(Ordering::Relaxed)
    }

    pub(super) async fn begin_term(&self, term: u64, listing: &Listing) -> Result<(), PlaceError> {
        self.term.store(term, Ordering::Relaxed);
        if listing.pieces.first().is_some_and(|oldest| oldest.term == 0) {
            self.place.put(LATEST, BEYOND_OLDER_PROGRAMS.into()).await?;
        }
        Ok(())
    }

    /// Writes the piece after `parent`, or the first of a new generation, and returns its name.
    pub(super) async fn write(
        &self,
        parent: Option<PieceName>,
        changes: &[u8],
        is_end: bool,
        now: Timestamp,
    ) -> Result<PieceName, PlaceError> {
        self.last_number.fetch_max(now.as_millis().saturating_sub(1), Ordering::Relaxed);
        let number = self.last_number.fetch_add(1, Ordering::Relaxed) + 1;
        let (generation, parent_term, parent) = parent.map_or((number, 0, 0), |it| (it.generation, it.term, it.number));
        let name = PieceName { term: self.term(), generation, number, parent_term, parent, is_end };
        let failed = |error: std::io::Error| PlaceError { place: self.place.name().to_owned(), reason: error.to_string() };
        self.place.put(&name.to_string(), piece::seal(&self.cipher, name, changes).map_err(failed)?).await?;
        Ok(name)
    }

    pub(super) async fn read(&self, name: PieceName) -> Result<Result<Vec<Change>, Damage>, PlaceError> {
        let Some(bytes) = self.place.get(&name.to_string(), piece::MAX_BYTES).await? else { return Ok(Err(Damage::missing(name))) };
        Ok(piece::open(&self.cipher, name, &bytes).ok_or_else(|| Damage { is_missing: false, ..Damage::missing(name) }))
    }

    /// Reads the moment that an end completes.
    pub(super) async fn read_end(&self, name: PieceName) -> Result<Result<End, Damage>, PlaceError> {
        Ok(self.read(name).await?.and_then(|mut changes| match changes.pop() {
            Some(Change::End(end)) => Ok(end),
            _ => Err(Damage::missing(name)),
        }))
    }

    /// Returns the end that an owner has last noted as its newest.
    pub(super) async fn newest(&self) -> Result<Option<PieceName>, PlaceError> {
        self.name_in(NEWEST).await
    }

    /// Like [`Self::newest`], for a copy of any age.
    pub(super) async fn last_noted(&self) -> Result<Option<PieceName>, PlaceError> {
        match self.newest().await? {
            None => Ok(self.name_in(LATEST).await?.filter(|name| name.to_string() != BEYOND_OLDER_PROGRAMS)),
            newest => Ok(newest),
        }
    }

    async fn name_in(&self, object: &str) -> Result<Option<PieceName>, PlaceError> {
        let bytes = self.place.get(object, MAX_NAME_BYTES).await?;
        Ok(bytes.and_then(|bytes| String::from_utf8(bytes).ok()?.parse().ok()))
    }

    pub(super) async fn note_newest(&self, name: PieceName) -> Result<(), PlaceError> {
        self.place.put(NEWEST, name.to_string().into_bytes()).await
    }
}

/// The names of all pieces and marks.
#[derive(Debug)]
pub(super) struct Listing {
    pieces: BTreeSet<PieceName>,
    marks: BTreeSet<Mark>,
}

impl Listing {
    pub(super) fn of(names: impl IntoIterator<Item = String>) -> Self {
        let mut listing = Self { pieces: BTreeSet::new(), marks: BTreeSet::new() };
        for name in names {
            listing.pieces.extend(name.parse::<PieceName>());
            listing.marks.extend(name.parse::<Mark>());
        }
        listing
    }

    pub(super) fn marks(&self) -> impl Iterator<Item = &Mark> {
        self.marks.iter()
    }

    /// The highest term that was taken, or 0.
    pub(super) fn term(&self) -> u64 {
        self.marks().filter(|mark| matches!(mark, Mark::Term(_))).map(Mark::term).max().unwrap_or(0)
    }

    /// The highest term that anything here mentions. Somebody may have kept the pieces of a copy, and not its marks.
    pub(super) fn highest_mention(&self) -> u64 {
        self.marks().map(Mark::term).chain(self.pieces.last().map(|newest| newest.term)).max().unwrap_or(0)
    }

    /// Whether the last owner has gone on without this copy.
    pub(super) fn is_abandoned(&self) -> bool {
        self.marks.contains(&Mark::Left(self.term()))
    }

    /// Returns the terms before `term` that nobody has taken, although the owner of the one before may still run.
    pub(super) fn gaps_below(&self, term: u64) -> BTreeSet<u64> {
        let following = self.marks().map(|mark| mark.term() + 1);
        following.filter(|next| *next < term && !self.marks.contains(&Mark::Term(*next))).collect()
    }

    /// Returns the pieces, newest first.
    pub(super) fn pieces(&self) -> impl Iterator<Item = PieceName> {
        self.pieces.iter().rev().copied()
    }

    /// Returns the ends, newest first.
    pub(super) fn ends(&self) -> impl Iterator<Item = PieceName> {
        self.pieces().filter(|name| name.is_end)
    }

    /// Whether the end `last` has everything that the end `noted` has. A machine that was cloned with its memory may have written
    /// beside it, in the same term.
    pub(super) fn includes(&self, last: PieceName, noted: PieceName) -> bool {
        let is_beside = (noted.term, noted.generation) == (last.term, last.generation);
        noted <= last && (!is_beside || self.path_to(last).is_ok_and(|path| path.contains(&noted)))
    }

    /// Returns the pieces that lead up to `last`, oldest first.
    pub(super) fn path_to(&self, last: PieceName) -> Result<Vec<PieceName>, Damage> {
        let (mut path, mut name) = (Vec::new(), *self.pieces.get(&last).ok_or_else(|| Damage::missing(last))?);
        loop {
            path.push(name);
            if name.parent == 0 {
                path.reverse();
                return Ok(path);
            }
            let (least, place) = (name.least_parent(), |name: &PieceName| (name.term, name.generation, name.number));
            let parent = self.pieces.range(least..).next().filter(|found| place(found) == place(&least));
            name = *parent.ok_or_else(|| Damage::missing_parent(name))?;
        }
    }
}
