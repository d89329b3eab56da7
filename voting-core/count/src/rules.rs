//! The user's instructions for a count.

use crate::{CountMethodId, Digest, Majority, Settings, Statute, Thresholds, Ties};

/// Instructions for counting a [`BallotBox`](crate::BallotBox). They override those of the file that it comes from.
#[derive(Debug, Clone)]
pub struct Rules {
    /// The method.
    pub method: CountMethodId,
    /// The statute that supplies the settings left unset.
    pub statute: Option<&'static Statute>,
    /// The method's settings.
    pub settings: Settings,
    /// The tie order by name. Each item is a name or a comma-separated list. Overrides `settings.tie_order`.
    pub tie_order: Vec<String>,
    /// Number of seats; defaults to the file's.
    pub seats: Option<u16>,
    /// Names of candidates that withdrew, besides those of the file.
    pub withdrawn: Vec<String>,
    /// The required majority and turnout quorum.
    pub thresholds: Thresholds,
    /// The rule for ties; defaults to [`CountMethodId::default_ties`]. Between lists with equal averages, more votes come first,
    /// unless [`Ties::Lot`] is given here.
    pub ties: Option<Ties>,
    /// Number of eligible voters.
    pub roll: Option<u64>,
    /// Whether each line is one ballot and its number is a weight, not a multiplicity.
    pub is_weighted: bool,
    /// The total weight of the roll.
    pub roll_weight: Option<u64>,
    /// The highest score allowed; defaults to the highest in the file.
    pub max_score: Option<u16>,
    /// The seed of the lots.
    pub seed: Seed,
    /// The report's title; defaults to the file's.
    pub title: Option<String>,
}

impl Rules {
    /// Returns the default rules for a method.
    #[must_use]
    pub fn of(method: CountMethodId) -> Self {
        Self {
            method,
            statute: None,
            settings: Settings::default(),
            tie_order: Vec::new(),
            seats: None,
            withdrawn: Vec::new(),
            thresholds: Thresholds { majority: Majority::MostVotes, quorum_percent: 0 },
            ties: None,
            roll: None,
            is_weighted: false,
            roll_weight: None,
            max_score: None,
            seed: Seed::File,
            title: None,
        }
    }
}

/// The source of the seed for lots.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Seed {
    /// [`BallotBox::digest`](crate::BallotBox::digest): the hash of the file.
    File,
    /// 32 bytes.
    Given(Digest),
    /// The hash of a text.
    Words(String),
}

impl Seed {
    /// Parses 64 hexadecimal digits as bytes, and takes anything else as text.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        text.to_lowercase().parse().map_or_else(|_| Self::Words(text.to_owned()), Self::Given)
    }
}
