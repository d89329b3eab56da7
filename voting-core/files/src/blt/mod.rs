//! BLT: files of ranked ballots, as OpenSTV, OpaVote, droop and returning officers publish them.
//!
//! ```text
//!  3 1            three candidates, one seat
//!  -2             candidate 2 has withdrawn (optional)
//!  5 1 3 0        five ballots that prefer 1, then 3
//!  2 2=3 - 1 0    two ballots with 2 and 3 equal, a preference skipped, then 1
//!  (a7) 1 3 0     one ballot, whose id is left out (optional)
//!  1 0            one blank ballot
//!  0              end of the ballots
//!  "Ada" "Green"  a name per candidate, quoted or not, and maybe a party
//!  "Bob" ""
//!  "Cyd"
//!  "Board"        the title (optional)
//! ```
//!
//! White space and commas separate numbers, and lines mean nothing. Everything from a `#` on is ignored (in names only where a text begins
//! with it), and so are `/* remarks */`. docs/reference/formats.md has the whole format and its sources.
//!
//! ```text
//!  scan: words ──▶ parse: numbers ──▶ names: candidates and title
//!                    └ layout: the terminator of ballots
//! ```

mod error;
mod layout;
mod names;
mod parse;
mod scan;
mod write;

pub use voting_count::RankedBallot as BltBallot;
use voting_count::{Contest, CountMethodId};

pub use error::{BltError, BltReason};
use parse::Parsed;
pub(crate) use scan::Fault;
#[cfg(feature = "tables")]
pub(crate) use {names::numbered_name, parse::parse as read};

/// What errors call the number that begins a ballot.
pub(crate) const BALLOTS: &str = "a number of ballots";

/// Longest word in bytes: every one of `MAX_OPTIONS` candidates, joined by `=`, fits many times over.
const MAX_WORD_BYTES: usize = 64 * 1024;
/// Most lines of ballots; a national election has fewer distinct ones.
const MAX_BALLOT_LINES: usize = 10_000_000;

/// A file of ranked ballots.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Blt {
    /// Title; empty if the file has none.
    pub title: String,
    /// Names, in the order of their numbers.
    pub candidates: Vec<String>,
    /// Candidates to elect.
    pub seats: u16,
    /// Indices of the withdrawn candidates, from 0, ascending.
    pub withdrawn: Vec<u16>,
    /// The ballots.
    pub ballots: Vec<BltBallot>,
}

/// Shortens a text for a message and replaces its control characters.
pub(crate) fn clip(text: &str) -> String {
    text.chars().take(40).map(|c| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c }).collect()
}

impl Blt {
    /// Reads a file. A ballot that ranks a candidate twice is an error here; the module `ballots` has rules for it.
    ///
    /// # Errors
    /// [`BltError`] naming line, column and rule.
    pub fn parse(bytes: &[u8]) -> Result<Self, BltError> {
        let mut text = bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes);
        let (mut ballots, mut total) = (Vec::new(), 0_u64);
        let parsed = parse::parse_strictly(&mut text, &mut |count, ranking| {
            total = total.checked_add(count).filter(|_| ballots.len() < MAX_BALLOT_LINES).ok_or(BltReason::TooManyBallots)?;
            ballots.push(BltBallot { count, ranking: ranking.ranking() });
            Ok(())
        });
        let parsed = parsed.map_err(|fault| match fault {
            Fault::Rule(error) => error,
            Fault::Io(error) => BltError { line: 1, column: 1, reason: BltReason::Unreadable(error.to_string()) },
        })?;
        let Parsed { title, candidates, seats, withdrawn, .. } = parsed;
        Ok(Self { title, candidates, seats, withdrawn, ballots })
    }

    /// Number of ballots.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.ballots.iter().map(|ballot| ballot.count).sum() // checked while reading
    }

    /// A plurality contest between the candidates, for the seats of the file.
    #[must_use]
    pub fn plurality_contest(&self) -> Contest {
        let title = if self.title.is_empty() { "First preferences" } else { &self.title };
        Contest { seats: self.seats, ..Contest::new(title, CountMethodId::Plurality, &self.candidates) }
    }
}

#[cfg(test)]
mod tests;
