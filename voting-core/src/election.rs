//! An election's definition and its validation.

mod charter;
mod entitlement;
mod languages;
mod level;
mod limits;
mod meeting;
mod misfit;
mod phase;
mod questions;
mod tallied;
mod terms;

use std::collections::HashSet;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use thiserror::Error;
pub use voting_count::{Contest, ContestOption, Order};

pub use self::charter::{Charter, NEWEST_FORMAT};
pub use self::entitlement::{Entitlement, Headcount};
pub use self::languages::{ContestTexts, Languages, Translation};
pub use self::level::{SERVER_TRUSTEE, SecrecyLevel};
pub use self::limits::{
    MAX_ATTACHMENTS, MAX_AUDIENCES, MAX_CONTESTS, MAX_DESCRIPTION_BYTES, MAX_OPTIONS, MAX_PROXIES_HELD, MAX_RANKED_OPTIONS,
    MAX_SCORE, MAX_TEXT_BYTES, MAX_TITLE_BYTES, MAX_TRANSLATIONS, MAX_WEIGHT,
};
pub use self::meeting::{ProxyRules, Quorum, VoteOf};
pub use self::misfit::Misfit;
pub use self::phase::Phase;
#[doc(hidden)]
pub use self::questions::Weighing;
pub use self::questions::{Attachment, Presentation, Question};
pub use self::tallied::FurtherSum;
pub use self::terms::{Precedence, Terms};
use crate::codec::Canonical;
use crate::count::SettingsError;
use crate::count::bylaws::Flaw;
pub use crate::count::{BallotForm, CountMethodId, Majority, Thresholds, UnknownMethod};
use crate::crypto::{KeyError, PublicKey};
use crate::english::TERMS;
use crate::ids::{ChainId, Digest, ElectionId};
use crate::sealed::ceremony::{CeremonySetup, SetupError};
use crate::sealed::{Parameters, SealedContest, UnsealableContest};
use crate::text::{TextError, check_line, check_paragraph, distinct_part, is_same_name};
use crate::time::Timestamp;

/// Which of a voter's ballots counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RevoteRule {
    /// The first; any further ballot is refused.
    FirstCounts,
    /// The last; each further ballot replaces the one before and needs a higher sequence number.
    LastCounts,
}

/// Whether the schedule or an officer opens and closes the election.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Timing {
    /// The stated times: authorities refuse to open before `opens_at` and to close before `closes_at`.
    Fixed,
    /// An officer, at any time; the stated times are an announcement.
    Officer,
}

/// Whether ballots are encrypted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Secrecy {
    /// The ledger holds selections unencrypted, under a pseudonym.
    Open,
    /// Choices are encrypted; after the close, trustees decrypt only sums, and rankings that they have mixed.
    Sealed(Trustees),
}

impl Secrecy {
    /// The trustees of a sealed election.
    #[must_use]
    pub const fn trustees(&self) -> Option<&Trustees> {
        match self {
            Self::Open => None,
            Self::Sealed(trustees) => Some(trustees),
        }
    }
}

/// The trustees of a sealed election, and the conditions for decrypting its sums.
#[derive(Debug, Clone, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trustees {
    /// The number t of trustees needed to decrypt. Fewer learn nothing; the others may be absent.
    pub threshold: u16,
    /// Fewest ballots whose sums may be decrypted, at least 1. A sum of few ballots reveals too much about each.
    pub min_ballots: u64,
    /// The trustees; in the ceremony and in decryptions they are numbered from 1 in this order.
    pub trustees: Vec<Trustee>,
}

/// One trustee.
#[derive(Debug, Clone, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trustee {
    /// The name shown to voters.
    pub name: String,
    /// The key that verifies the trustee's signatures.
    pub key: PublicKey,
}

impl Trustees {
    /// The default of `min_ballots`. With two ballots, each voter would learn the other's.
    pub const DEFAULT_MIN_BALLOTS: u64 = 3;

    /// Creates a set of trustees. `threshold` defaults to the lowest that is not [weak](Secrecy::has_weak_threshold): more than
    /// half of the people, plus the server if it is a trustee. `min_ballots` defaults to [`Trustees::DEFAULT_MIN_BALLOTS`].
    #[must_use]
    pub fn of(trustees: Vec<Trustee>, threshold: Option<u16>, min_ballots: Option<u64>) -> Self {
        let usual = level::safe_threshold(&trustees);
        let min_ballots = min_ballots.unwrap_or(Self::DEFAULT_MIN_BALLOTS);
        Self { threshold: threshold.unwrap_or(usual), min_ballots, trustees }
    }

    /// Returns the number of trustees and the threshold.
    #[must_use]
    pub fn parameters(&self) -> Parameters {
        Parameters { trustees: u16::try_from(self.trustees.len()).unwrap_or(u16::MAX), threshold: self.threshold }
    }

    /// Returns the setup of their key ceremony.
    #[must_use]
    pub fn ceremony(&self, context: Digest, attempt: u32) -> CeremonySetup {
        let trustees = self.trustees.iter().map(|trustee| trustee.key).collect();
        CeremonySetup { parameters: self.parameters(), context, attempt, trustees }
    }

    /// The number of the trustee with this key, from 1.
    #[must_use]
    pub fn number(&self, key: &PublicKey) -> Option<u16> {
        (1..).zip(&self.trustees).find_map(|(number, trustee)| (trustee.key == *key).then_some(number))
    }

    /// Checks that the trustees can hold a ceremony, have distinct names, and that `min_ballots` is positive.
    ///
    /// # Errors
    /// [`DefinitionError`] naming the first problem.
    pub fn check(&self) -> Result<(), DefinitionError> {
        use DefinitionError as E;
        self.ceremony(Digest::ZERO, 0).check().map_err(E::Trustees)?;
        for (at, trustee) in self.trustees.iter().enumerate() {
            let field = || format!("trustees[{at}].name");
            check_line(&trustee.name, MAX_TITLE_BYTES).map_err(|reason| E::Text { field: field(), reason })?;
            if self.trustees[..at].iter().any(|other| is_same_name(&other.name, &trustee.name)) {
                return Err(E::SameTrustee { name: trustee.name.clone() });
            }
        }
        if self.min_ballots == 0 { Err(E::MinBallots) } else { Ok(()) }
    }
}

/// The audience of an election's results, before and after the close.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ResultVisibility {
    /// People who have voted, at any time; everyone after publication.
    Voters,
    /// Everyone, at any time.
    Public,
    /// Organisers after the count; everyone after publication.
    AfterClose,
}

/// Everything about an election that voters rely on. Fixed when it is scheduled.
///
/// Ledgers store its canonical bytes and ballots are bound to their digest, so the encoding of an existing definition must never
/// change.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct ElectionDefinition {
    /// A random identifier.
    pub id: ElectionId,
    /// Title.
    pub title: String,
    /// Description; may be empty.
    pub description: String,
    /// The questions.
    pub contests: Vec<Contest>,
    /// When voting opens.
    pub opens_at: Timestamp,
    /// When voting closes.
    pub closes_at: Timestamp,
    /// Whether those times are binding.
    pub timing: Timing,
    /// Which of a voter's ballots counts.
    pub revote: RevoteRule,
    /// Whether ballots are encrypted.
    pub secrecy: Secrecy,
    /// The audience of the results.
    pub results: ResultVisibility,
    /// Key that certifies voters' keys for this election.
    pub registrar: PublicKey,
    /// The organiser's name as shown to voters; never an e-mail address.
    pub created_by: String,
}

impl Canonical for ElectionDefinition {
    const TAG: &'static str = "voting/election/v1";
    const MAX_BYTES: usize = 60 * 1024;
}

impl ElectionDefinition {
    /// The digest that ballots are bound to: this definition in this chain and no other. For an election with [`Terms`], use
    /// [`Charter::context`].
    #[must_use]
    pub fn context(&self, chain: ChainId) -> Digest {
        Digest::of_parts("voting/election-context/v1", &[&chain.0, &self.digest().0])
    }

    /// Whether the election has secret rankings, which are [mixed](crate::sealed::mix).
    #[must_use]
    pub fn is_mixed(&self) -> bool {
        self.secrecy.trustees().is_some() && self.contests.iter().any(|contest| contest.method.form() == BallotForm::Ranking)
    }

    /// Returns an option's name by the indices of the contest and the option.
    #[must_use]
    pub fn option_name(&self, contest: u16, option: u16) -> Option<&str> {
        Some(self.contests.get(usize::from(contest))?.options.get(usize::from(option))?.name.as_str())
    }

    /// Checks a new definition: a ledger must accept it, and its majorities must be reachable.
    ///
    /// # Errors
    /// [`DefinitionError`] naming the first problem.
    pub fn check(&self) -> Result<(), DefinitionError> {
        self.check_under(&Terms::default())
    }

    /// Like [`ElectionDefinition::check`], where bylaws may allow more seats and other ballots. It does not check the terms.
    ///
    /// # Errors
    /// [`DefinitionError`] naming the first problem.
    pub fn check_under(&self, terms: &Terms) -> Result<(), DefinitionError> {
        self.check_acceptable_under(terms)?;
        (0..).zip(&self.contests).try_for_each(|(index, contest)| check_reachable(contest, index))
    }

    /// Checks that a ledger accepts the definition. Every election in a ledger passes this check, but not necessarily
    /// [`ElectionDefinition::check`].
    ///
    /// # Errors
    /// [`DefinitionError`] naming the first problem.
    pub fn check_acceptable(&self) -> Result<(), DefinitionError> {
        self.check_acceptable_under(&Terms::default())
    }

    fn check_acceptable_under(&self, terms: &Terms) -> Result<(), DefinitionError> {
        use DefinitionError as E;
        let text =
            |field: &str, result: Result<(), TextError>| result.map_err(|reason| E::Text { field: field.to_owned(), reason });
        text("title", check_line(&self.title, MAX_TITLE_BYTES))?;
        text("description", check_paragraph(&self.description, MAX_DESCRIPTION_BYTES))?;
        text("created_by", check_line(&self.created_by, MAX_TITLE_BYTES))?;
        if self.contests.is_empty() || self.contests.len() > MAX_CONTESTS {
            return Err(E::Contests { actual: self.contests.len() });
        }
        for (index, contest) in self.contests.iter().enumerate() {
            check_contest(contest, index, terms.bylaws(index).allows_vacancies)?;
        }
        if self.opens_at >= self.closes_at || self.closes_at > Timestamp::MAX {
            return Err(E::Times { opens_at: self.opens_at, closes_at: self.closes_at });
        }
        self.registrar.check().map_err(E::Registrar)?;
        if let Secrecy::Sealed(trustees) = &self.secrecy {
            trustees.check()?;
            // Bylaws are checked later, and only sound ones have a sealed form.
            if !terms.have_bylaws() {
                self.sealed_contests()?;
            }
        }
        let actual = self.to_canonical().len();
        if actual > Self::MAX_BYTES {
            return Err(E::TooLong { actual });
        }
        Ok(())
    }

    /// Returns the sealed form of each contest, even if this election is open. For an election with [`Terms`], use
    /// [`Charter::sealed_contests`].
    ///
    /// # Errors
    /// [`DefinitionError::Unsealable`] or [`DefinitionError::SealedBallot`] if the contests cannot be sealed.
    pub fn sealed_contests(&self) -> Result<Vec<SealedContest>, DefinitionError> {
        Terms::default().sealed_contests(self)
    }
}

fn check_contest(contest: &Contest, index: usize, allows_vacancies: bool) -> Result<(), DefinitionError> {
    use DefinitionError as E;
    let text = |field: String, result: Result<(), TextError>| result.map_err(|reason| E::Text { field, reason });
    text(format!("contests[{index}].title"), check_line(&contest.title, MAX_TITLE_BYTES))?;
    if contest.options.is_empty() || contest.options.len() > MAX_OPTIONS {
        return Err(E::Options { contest: index, actual: contest.options.len() });
    }
    let mut names = HashSet::new();
    for (at, option) in contest.options.iter().enumerate() {
        text(format!("contests[{index}].options[{at}].name"), check_line(&option.name, MAX_TITLE_BYTES))?;
        text(format!("contests[{index}].options[{at}].description"), check_paragraph(&option.description, MAX_DESCRIPTION_BYTES))?;
        if !names.insert(distinct_part(&option.name)) {
            return Err(E::DuplicateOption { contest: index, name: option.name.clone() });
        }
    }
    let options = contest.options.len();
    if contest.min == 0 || contest.min > contest.max || usize::from(contest.max) > options {
        return Err(E::Limits { contest: index, min: contest.min, max: contest.max, options });
    }
    let seats = if contest.method.is_list_method() || allows_vacancies { MAX_OPTIONS } else { options };
    if contest.seats == 0 || usize::from(contest.seats) > seats {
        return Err(E::Seats { contest: index, seats: contest.seats, most: seats });
    }
    if let Some(misfit) = Misfit::of(contest) {
        return Err(E::Method { contest: index, method: contest.method, reason: misfit.reason() });
    }
    contest.settings().check(contest.method).map_err(|reason| E::Settings { contest: index, reason })
}

/// Seats beyond the number of options stay vacant, so nobody needs a majority for them.
fn most_winners(contest: &Contest) -> u16 {
    contest.seats.min(u16::try_from(contest.options.len()).unwrap_or(u16::MAX))
}

/// Checks that ballots have enough marks to give the required majority to a winner for every seat.
fn check_reachable(contest: &Contest, index: usize) -> Result<(), DefinitionError> {
    let unreachable =
        |reason| Err(DefinitionError::Unreachable { contest: index, majority: contest.thresholds.majority(), reason });
    if contest.thresholds.majority() == Majority::Absolute && contest.method.form() == BallotForm::Scores {
        return unreachable("scores do not say who agrees; choose approval, or a simple majority");
    }
    let reachable = contest.thresholds.required().is_none_or(|required| required.can_fill(most_winners(contest), contest.max));
    if reachable { Ok(()) } else { unreachable("ballots do not have votes enough for so many seats; let them mark more options") }
}

/// The reason why a definition is invalid.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum DefinitionError {
    /// A text breaks a rule.
    #[error("{field} {reason}")]
    Text {
        /// The path of the field.
        field: String,
        /// The rule.
        reason: TextError,
    },
    /// No contest, or too many.
    #[error("{actual} questions; there must be between 1 and {MAX_CONTESTS}")]
    Contests {
        /// Number given.
        actual: usize,
    },
    /// No option, or too many.
    #[error("contests[{contest}] has {actual} options; there must be between 1 and {MAX_OPTIONS}")]
    Options {
        /// Which contest, from 0.
        contest: usize,
        /// Number given.
        actual: usize,
    },
    /// Two options that voters cannot tell apart.
    #[error("contests[{contest}] has two options named `{name}`")]
    DuplicateOption {
        /// Which contest, from 0.
        contest: usize,
        /// The name.
        name: String,
    },
    /// No ballot could satisfy the contest's minimum and maximum number of marks.
    #[error("contests[{contest}]: limits must satisfy 1 ≤ min ≤ max ≤ {options} options, got min {min} and max {max}")]
    Limits {
        /// Which contest, from 0.
        contest: usize,
        /// Fewest marks.
        min: u16,
        /// Most marks.
        max: u16,
        /// Number of options.
        options: usize,
    },
    /// No seats, or too many.
    #[error("contests[{contest}]: seats must be between 1 and {most}, got {seats}")]
    Seats {
        /// Which contest, from 0.
        contest: usize,
        /// Seats asked for.
        seats: u16,
        /// The maximum: the number of options, or a fixed bound for lists.
        most: usize,
    },
    /// The contest violates a constraint of its method. [`Misfit::of`] gives it as data.
    #[error("contests[{contest}]: {method} {reason}")]
    Method {
        /// Which contest, from 0.
        contest: usize,
        /// The count method.
        method: CountMethodId,
        /// The constraint.
        reason: &'static str,
    },
    /// The method does not support a setting.
    #[error("contests[{contest}]: {reason}")]
    Settings {
        /// Which contest, from 0.
        contest: usize,
        /// The cause.
        reason: SettingsError,
    },
    /// The required majority cannot be reached for every seat.
    #[error("contests[{contest}]: {} cannot be reached: {reason}", majority_name(*.majority))]
    Unreachable {
        /// Which contest, from 0.
        contest: usize,
        /// The required majority.
        majority: Majority,
        /// The cause and a remedy.
        reason: &'static str,
    },
    /// The election does not open before it closes.
    #[error("the election must open before it closes: opens_at is {opens_at}, closes_at is {closes_at}")]
    Times {
        /// Opening.
        opens_at: Timestamp,
        /// Closing.
        closes_at: Timestamp,
    },
    /// The trustees or their threshold are invalid for a key ceremony.
    #[error("trustees: {0}")]
    Trustees(SetupError),
    /// Two trustees that voters cannot tell apart.
    #[error("two trustees are named `{name}`")]
    SameTrustee {
        /// The name.
        name: String,
    },
    /// `min_ballots` is 0.
    #[error("min_ballots must be at least 1")]
    MinBallots,
    /// A contest whose ballots cannot be sealed.
    #[error("contests[{contest}]: {method} cannot be sealed: {reason}; choose open ballots for it")]
    Unsealable {
        /// Which contest, from 0.
        contest: usize,
        /// The count method.
        method: CountMethodId,
        /// The cause.
        reason: UnsealableContest,
    },
    /// Ballots that would be too large when sealed.
    #[error("{0}; ask fewer questions or give fewer options")]
    SealedBallot(UnsealableContest),
    /// The terms do not fit the definition, or the act that defines the election is of the wrong format version.
    #[error("{reason}")]
    Terms {
        /// The cause.
        reason: &'static str,
    },
    /// A question's terms do not fit its contest.
    #[error("contests[{contest}].{field}: {reason}")]
    Question {
        /// Which contest, from 0.
        contest: usize,
        /// The name of the term.
        field: &'static str,
        /// The cause.
        reason: &'static str,
    },
    /// A contest's bylaws do not fit it, or contradict each other.
    #[error("contests[{contest}].rules.{}: {flaw}", .flaw.field)]
    Bylaws {
        /// Which contest, from 0.
        contest: usize,
        /// The key at fault, and the cause.
        flaw: Flaw,
    },
    /// An unusable registrar key.
    #[error("registrar: {0}")]
    Registrar(KeyError),
    /// The encoded definition is too large.
    #[error("the whole definition takes {actual} bytes; the limit is {}", ElectionDefinition::MAX_BYTES)]
    TooLong {
        /// Its length in canonical bytes.
        actual: usize,
    },
}

impl DefinitionError {
    /// Returns the catalogue's id for the reason of [`Self::Terms`] or [`Self::Question`].
    ///
    /// Those variants are released and have no room for it. But each reason is a whole message of the catalogue, so it is a key too.
    #[doc(hidden)]
    #[must_use]
    pub fn message_id(&self) -> Option<&'static str> {
        let (Self::Terms { reason } | Self::Question { reason, .. }) = self else { return None };
        TERMS.iter().find(|(_, english)| english == reason).map(|(id, _)| *id)
    }
}

const fn majority_name(majority: Majority) -> &'static str {
    match majority.plain() {
        Majority::MostVotes | Majority::With(_) => "the most votes",
        Majority::Simple => "a simple majority",
        Majority::TwoThirds => "a majority of two thirds",
        Majority::Absolute => "an absolute majority",
    }
}
