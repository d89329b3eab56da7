//! Reads ballots from BLT, CSV, workbooks, PrefLib, ABIF and cast vote records, and writes reports of their count.
//!
//! ```
//! use voting_count::{CountMethodId, Seats};
//!
//! # let folder = tempfile::tempdir()?;
//! # let path = folder.path().join("chair.csv");
//! std::fs::write(&path, "First choice,Second choice\nAda,Bob\nBob,Cyd\nCyd,Bob\nAda,Cyd\nBob,Ada\n")?;
//!
//! let ballots = voting_ballot_files::read(&path)?;
//! let count = voting_count::count(&ballots, CountMethodId::InstantRunoff, Seats(1))?;
//! assert_eq!(count.elected(), ["Bob"]);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `read` detects the format from the content. `Source::open` takes options for a file that is ambiguous, and `Source::count`
//! gives reports as text, HTML and JSON. Errors carry their advice as data, so each front end can word it for its own controls.
//!
//! | feature | adds |
//! |---|---|
//! | none | [`blt`] and [`rankings_csv`], which parse one format each, and the [`sheet`] of a count |
//! | `tables` | `read`, and the modules `ballots`, `table` and `rules`: every format, workbooks, text in any encoding, files of rules |
//! | `reports` (default) | `tables`, and the module `report` |
//! | `testing` | the module `workbooks`, which builds them for tests |

#[cfg(feature = "tables")]
mod any_file;
#[cfg(feature = "tables")]
pub mod ballots;
pub mod blt;
#[cfg(feature = "tables")]
mod deprecated;
#[cfg(feature = "tables")]
mod english;
#[cfg(feature = "tables")]
mod folder;
mod ledger;
mod preferences;
pub mod rankings_csv;
#[cfg(feature = "reports")]
pub mod report;
#[cfg(feature = "tables")]
pub mod rules;
pub mod sample;
pub mod sheet;
#[cfg(feature = "tables")]
mod source;
#[cfg(feature = "tables")]
mod syntax;
#[cfg(feature = "tables")]
pub mod table;
#[cfg(feature = "testing")]
pub mod workbooks;

#[cfg(feature = "tables")]
pub use ballots::{Advice, BallotFile, Format, ReadError, ReadOptions};
#[cfg(feature = "reports")]
pub use report::{FileCount, FileCountError, FileCounter};
#[cfg(feature = "tables")]
pub use source::{OpenError, Source, read};

/// For `voting-core`, `voting-client`, the gateway and the command line only. It may change in any release.
#[doc(hidden)]
pub mod internal {
    #[cfg(feature = "tables")]
    pub use crate::ballots::names::is_read_as;
    pub use crate::ledger::{Choice, FirstPreferences, ReadsSelection};

    /// TOML and JSON as people write them.
    #[cfg(feature = "tables")]
    pub mod syntax {
        pub use crate::syntax::{Flaw, Spot, TWICE, json, shares, tidy, toml, words};
    }
}

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
