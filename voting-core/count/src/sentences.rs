//! Reads [bylaws](crate::bylaws) back, and explains [findings](crate::findings), in plain sentences.
//!
//! ```text
//!  Bylaws::sentences ────┐                    ┌─▶ Display (English)
//!                        ├─▶ Sentence (data) ─┤
//!  Findings::sentences ──┘                    └─▶ Sentence::worded (any Vocabulary)
//! ```
//!
//! What is said is chosen here, once. A language only supplies a phrase for each id in [`ENGLISH`].
//!
//! ```
//! use voting_count::bylaws::{Bylaws, Limit};
//! use voting_count::{Contest, CountMethodId};
//!
//! let contest = Contest::new("Board", CountMethodId::Approval, ["Ada", "Bob", "Cyd"]);
//! let mut bylaws = Bylaws::default();
//! bylaws.limits.push(Limit::at_most("employer", 2));
//! assert_eq!(bylaws.sentences(&contest, false)[0].to_string(), "At most 2 of the winners may have the same employer.");
//! ```

mod cautions;
mod conditions;
mod english;
mod figures;
mod labels;
mod phrases;
mod rules;
mod seats;
pub(crate) mod spelling;
mod stakes;
mod ties;
mod working;

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use self::phrases::Context;
use crate::bylaws::Bylaws;
pub use crate::english::ENGLISH;
use crate::findings::Findings;
use crate::pipeline::QuestionRules;
use crate::text::sanitize;
use crate::working::Working;
use crate::{Amount, Contest, Count, Edition};

/// A statement, or a part of one, that is not yet in any language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentence {
    id: String,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    arguments: BTreeMap<String, Argument>,
}

/// What fills a gap in a [`Sentence`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Argument {
    /// A user's words, such as a name. They are never translated.
    Text(String),
    /// A number.
    Number(Amount),
    /// So many percent.
    Percent(Amount),
    /// A part of the sentence.
    Phrase(Sentence),
    /// Items that are joined with commas and *and*. Without any, the gap stays empty.
    List(Vec<Argument>),
}

/// A language in which sentences can be written.
pub trait Vocabulary {
    /// Returns the phrase with this id and these values in its gaps, or `None` if the language lacks it.
    fn phrase(&self, id: &str, values: &[(&str, &str)]) -> Option<String>;
    /// Writes a number that is given like `1234.5`.
    fn number(&self, figure: &str) -> String;
    /// Writes a percentage that is given like `12.5`.
    fn percent(&self, figure: &str) -> String;
    /// Writes `A, B and C`.
    fn list(&self, items: &[String]) -> String;
}

impl Sentence {
    /// Returns its id in [`ENGLISH`].
    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Returns what fills the gap with this name.
    #[must_use]
    pub fn argument(&self, name: &str) -> Option<&Argument> {
        self.arguments.get(name)
    }

    /// Writes it in a language, or returns `None` if that lacks one of its phrases.
    #[must_use]
    pub fn worded(&self, vocabulary: &dyn Vocabulary) -> Option<String> {
        let worded = self.as_phrase(vocabulary)?;
        if self.arguments.values().any(|argument| argument.has_text_that_begins(&worded)) {
            return Some(worded);
        }
        let mut letters = worded.chars();
        Some(letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect())
    }

    fn as_phrase(&self, vocabulary: &dyn Vocabulary) -> Option<String> {
        let values: Vec<String> = self.arguments.values().map(|argument| argument.worded(vocabulary)).collect::<Option<_>>()?;
        let named: Vec<_> = self.arguments.keys().map(String::as_str).zip(values.iter().map(String::as_str)).collect();
        vocabulary.phrase(&self.id, &named)
    }

    fn new(id: &str) -> Self {
        Self { id: id.to_owned(), arguments: BTreeMap::new() }
    }

    /// A phrase that has a singular, whose id ends in `-one`.
    fn counted(id: &str, is_one: bool) -> Self {
        Self::new(&if is_one { format!("{id}-one") } else { id.to_owned() })
    }

    fn with(mut self, name: &str, argument: impl Into<Argument>) -> Self {
        self.arguments.insert(name.to_owned(), argument.into());
        self
    }

    /// Appends a sentence that makes no sense by itself.
    fn and(self, next: impl Into<Option<Self>>) -> Self {
        let Some(next) = next.into() else { return self };
        Self::new("both").with("first", self).with("second", next)
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A later release may have serialised a sentence that this one does not know.
        f.write_str(self.worded(&english::English).as_ref().unwrap_or(&self.id))
    }
}

impl Argument {
    fn worded(&self, vocabulary: &dyn Vocabulary) -> Option<String> {
        let figure = |amount: &Amount| match amount.to_string() {
            whole if amount.decimals == 0 => whole,
            figure => figure.trim_end_matches('0').trim_end_matches('.').to_owned(),
        };
        Some(match self {
            Self::Text(text) => sanitize(text),
            Self::Number(number) => vocabulary.number(&figure(number)),
            Self::Percent(percent) => vocabulary.percent(&figure(percent)),
            Self::Phrase(phrase) => phrase.as_phrase(vocabulary)?,
            Self::List(items) => vocabulary.list(&items.iter().map(|item| item.worded(vocabulary)).collect::<Option<Vec<_>>>()?),
        })
    }

    /// A name keeps its spelling at the beginning of a sentence.
    fn has_text_that_begins(&self, worded: &str) -> bool {
        match self {
            Self::Text(text) => worded.strip_prefix(text.as_str()).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric)),
            Self::Number(_) | Self::Percent(_) => false,
            Self::Phrase(phrase) => phrase.arguments.values().any(|argument| argument.has_text_that_begins(worded)),
            Self::List(items) => items.iter().any(|item| item.has_text_that_begins(worded)),
        }
    }
}

impl From<&str> for Argument {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<u16> for Argument {
    fn from(number: u16) -> Self {
        Self::Number(Amount::whole(number.into()))
    }
}

impl From<Amount> for Argument {
    fn from(number: Amount) -> Self {
        Self::Number(number)
    }
}

impl From<Sentence> for Argument {
    fn from(phrase: Sentence) -> Self {
        Self::Phrase(phrase)
    }
}

impl From<Option<Sentence>> for Argument {
    fn from(phrase: Option<Sentence>) -> Self {
        phrase.map_or(Self::List(Vec::new()), Self::Phrase)
    }
}

impl Bylaws {
    /// Reads the rules back. `contest` has its clauses, and `is_by_head` says whether it counts heads. A fixed number of
    /// votes is read in the units in which weights are counted.
    #[must_use]
    pub fn sentences(&self, contest: &Contest, is_by_head: bool) -> Vec<Sentence> {
        self.sentences_in(Edition::LATEST, contest, is_by_head)
    }

    /// Like [`Bylaws::sentences`], with what the rules mean in this edition.
    #[must_use]
    pub fn sentences_in(&self, edition: Edition, contest: &Contest, is_by_head: bool) -> Vec<Sentence> {
        Context { bylaws: self, contest, decimals: 0, is_by_head }.rules(edition)
    }

    /// Points out what is allowed but may be a mistake, such as a misspelt label. These are for organisers, not for voters.
    #[must_use]
    pub fn cautions(&self, contest: &Contest) -> Vec<Sentence> {
        Context { bylaws: self, contest, decimals: 0, is_by_head: true }.cautions()
    }
}

impl Findings {
    /// Explains the result. `decimals` are those of the roll's weights, and apply only to figures by weight. Options have the names
    /// that `contest` gives them, so it may be a translation.
    ///
    /// The sentences have figures and an order of finishing. They are not for readers who may only know the outcome.
    #[must_use]
    pub fn sentences(&self, bylaws: &Bylaws, contest: &Contest, decimals: u8, is_by_head: bool) -> Vec<Sentence> {
        let context = Context { bylaws, contest, decimals, is_by_head };
        let mut sentences = context.quorums(self);
        if self.missed_quorum().is_some() {
            sentences.push(Sentence::new("no-quorum"));
            return sentences;
        }
        sentences.extend(context.thresholds(self));
        sentences.extend(context.other_offices(self));
        sentences.extend(self.ties.iter().map(|tie| context.tie(tie, self)));
        match &self.open_tie {
            // Nothing else is final yet.
            Some(tie) => sentences.push(context.open_tie(tie, self)),
            None => sentences.extend(context.seats(self)),
        }
        sentences
    }

    /// Says what becomes of those who are picked in the tie for which the count waits, if there is one.
    #[must_use]
    pub fn stake_of_open_tie(&self, bylaws: &Bylaws, contest: &Contest) -> Option<Sentence> {
        Context { bylaws, contest, decimals: 0, is_by_head: true }.open_stake(self.open_tie.as_ref()?, self)
    }
}

impl QuestionRules<'_> {
    /// [Reads the bylaws back](Bylaws::sentences_in).
    #[must_use]
    pub fn sentences(self, edition: Edition) -> Vec<Sentence> {
        self.bylaws.sentences_in(edition, self.contest, self.is_by_head)
    }

    /// [Explains a result](Findings::sentences). `decimals` are those of the roll's weights.
    #[must_use]
    pub fn explain(self, findings: &Findings, decimals: u8) -> Vec<Sentence> {
        findings.sentences(self.bylaws, self.contest, decimals, self.is_by_head)
    }
}

impl Working {
    /// Explains the seats that the rounds do not. Options have the names that `contest` gives them, so it may be a translation.
    #[must_use]
    pub fn sentences(&self, contest: &Contest, bylaws: &Bylaws) -> Vec<Sentence> {
        Context { bylaws, contest, decimals: 0, is_by_head: true }.working(self)
    }
}

impl Count {
    /// Returns the sentences that read its bylaws back, and those that explain its result. A count without bylaws mostly has neither.
    #[must_use]
    pub fn sentences(&self) -> (Vec<Sentence>, Vec<Sentence>) {
        let contest = Contest {
            seats: self.seats,
            max_score: self.max_score.unwrap_or(0),
            thresholds: self.thresholds,
            withdrawn: self.withdrawn.clone(),
            ..Contest::new("", self.method, &self.candidates)
        };
        let (bylaws, is_by_head) = (&self.bylaws, self.ballots.heads.is_none());
        let explained = self.findings.as_ref().map(|findings| findings.sentences(bylaws, &contest, 0, is_by_head));
        let mut explained = explained.unwrap_or_default();
        explained.extend(self.working.sentences(&contest, bylaws));
        (bylaws.sentences_in(self.edition, &contest, is_by_head), explained)
    }
}
