//! Lets one server at a time own a copy, with nothing but reads and writes of the place.
//!
//! ```text
//!  a new owner:   take the next term ─▶ list the pieces ─▶ go on only if nothing of them would be lost
//!  the old one:   write a piece ─▶ look for the next term ─▶ confirm its ballots only if there is none
//! ```
//!
//! Each writes before it reads, so at least one sees the other, however long either is paused. Pieces carry their term, and a
//! recovery prefers the highest, so what a former owner still writes does no harm. See `docs/adr/0041-a-copy-has-one-owner.md`.

use std::sync::Arc;

use futures_util::future::try_join;
use tokio::sync::watch;

use super::listing::{Listing, Pieces};
use super::marks::{Claim, MAX_CLAIM_BYTES, Mark};
use super::piece::PieceName;
use super::{CopyError, Creation, PlaceError};

/// An object that is created twice, to see whether the place refuses the second time.
const PROBE: &str = "probe";

/// One process's hold on a copy.
pub(super) struct Fence {
    pieces: Arc<Pieces>,
    claim: Claim,
    /// The newest end that was written while this process still owned the copy.
    confirmed: watch::Sender<Option<PieceName>>,
}

impl Fence {
    pub(super) fn new(pieces: Arc<Pieces>, claim: Claim) -> Self {
        Self { pieces, claim, confirmed: watch::Sender::new(None) }
    }

    pub(super) fn token(&self) -> &str {
        &self.claim.token
    }

    pub(super) fn confirmed(&self) -> Option<PieceName> {
        self.confirmed.borrow().filter(|end| end.term == self.pieces.term())
    }

    pub(super) fn watch_confirmed(&self) -> watch::Receiver<Option<PieceName>> {
        self.confirmed.subscribe()
    }

    /// Takes the term after `held` and all that are in `seen`, which ends every earlier one. Returns what the place holds after that.
    pub(super) async fn take_term(&self, seen: &Listing, held: u64) -> Result<Listing, CopyError> {
        let (place, term) = (&self.pieces.place, seen.highest_mention().max(held) + 1);
        let (name, bid) = (Mark::Term(term).to_string(), Mark::Bid { term, token: self.claim.token.clone() });
        let is_rival = |mark: &Mark| mark.term() >= term && *mark != bid;
        if self.has_conditional_writes().await {
            // A request that is repeated finds its own first attempt.
            let is_new = place.create(&name, self.claim.to_bytes()).await? == Creation::Created;
            if !is_new && self.claim_of(term).await?.as_ref() != Some(&self.claim) {
                return Err(self.contended());
            }
        } else {
            place.put(&bid.to_string(), Vec::new()).await?;
            if self.pieces.list().await?.marks().any(is_rival) {
                return Err(self.contended());
            }
            place.put(&name, self.claim.to_bytes()).await?;
        }
        let mut listing = self.pieces.list().await?;
        if listing.marks().any(|mark| is_rival(mark) && *mark != Mark::Term(term)) {
            return Err(self.contended());
        }
        if listing.term() != term {
            return Err(self.failed("the place does not list what was just written to it").into());
        }
        // An owner looks only for the term after its own, and a bid that came to nothing leaves a gap there.
        let gaps = listing.gaps_below(term);
        for gap in &gaps {
            place.put(&Mark::Term(*gap).to_string(), self.claim.to_bytes()).await?;
        }
        if !gaps.is_empty() {
            listing = self.pieces.list().await?;
        }
        self.pieces.begin_term(term, &listing).await?;
        Ok(listing)
    }

    /// Some providers refuse the condition, and others ignore it.
    async fn has_conditional_writes(&self) -> bool {
        for _ in 0..2 {
            match self.pieces.place.create(PROBE, Vec::new()).await {
                Ok(Creation::Created) => {}
                answer => return answer == Ok(Creation::Exists),
            }
        }
        false
    }

    /// Makes sure that the copy was still this process's own after `end` was written. It takes one round trip.
    pub(super) async fn confirm(&self, end: Option<PieceName>) -> Result<(), CopyError> {
        if end == self.confirmed() {
            return Ok(());
        }
        let checked = self.check().await;
        match (&checked, end) {
            (Ok(()), _) => drop(self.confirmed.send_replace(end)),
            // It has the same term as the other's pieces, so a recovery could prefer it.
            (Err(CopyError::Twin), Some(end)) => drop(self.pieces.place.delete(&end.to_string()).await),
            (Err(_), _) => {}
        }
        checked
    }

    /// Makes sure that the copy is there, and that nobody else writes to it.
    pub(super) async fn check(&self) -> Result<(), CopyError> {
        let term = self.pieces.term();
        let ((), noted) = try_join(self.check_successor(), async { Ok(self.pieces.newest().await?) }).await?;
        match noted.filter(|noted| noted.term == term) {
            // A machine that was cloned with its memory has this very term.
            Some(noted) if Some(noted) > *self.confirmed.borrow() => Err(CopyError::Twin),
            None if self.claim_of(term).await?.is_none() => Err(self.vanished()),
            _ => Ok(()),
        }
    }

    /// Makes sure that no other server has taken the copy.
    pub(super) async fn check_successor(&self) -> Result<(), CopyError> {
        match self.claim_of(self.pieces.term() + 1).await? {
            None => Ok(()),
            // This process has taken the copy again in the meantime.
            Some(claim) if claim == self.claim => Err(self.contended()),
            Some(other) => Err(self.lost_to(&other)),
        }
    }

    pub(super) async fn claim_of(&self, term: u64) -> Result<Option<Claim>, PlaceError> {
        let bytes = self.pieces.place.get(&Mark::Term(term).to_string(), MAX_CLAIM_BYTES).await?;
        Ok(bytes.as_deref().map(Claim::from_bytes))
    }

    pub(super) fn lost_to(&self, other: &Claim) -> CopyError {
        match other.restored_at.filter(|_| other.restored_at > self.claim.restored_at) {
            Some(at) => CopyError::Replaced { at },
            None => CopyError::TakenOver { at: other.at },
        }
    }

    pub(super) fn vanished(&self) -> CopyError {
        CopyError::Vanished { place: self.pieces.place.name().to_owned() }
    }

    /// The next attempt finds out who has won, if anyone has.
    fn contended(&self) -> CopyError {
        self.failed("another server is asking for this copy at the same moment").into()
    }

    fn failed(&self, reason: &str) -> PlaceError {
        PlaceError { place: self.pieces.place.name().to_owned(), reason: reason.to_owned() }
    }
}
