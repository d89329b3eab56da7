//! Format version 2: an election's definition together with its terms.
//!
//! A definition's bytes can never change. So whatever later elections need is a *term* beside it, and an election without terms or
//! secret rankings is exactly what version 1 knows.

use std::io;

use borsh::{BorshDeserialize, BorshSerialize};

use super::meeting::Quorum;
use super::questions::Question;
use super::terms::Terms;
use super::{Contest, CountMethodId, DefinitionError, ElectionDefinition, Timing};
use crate::codec::{Canonical, encode};
use crate::count::bylaws::Bylaws;
use crate::ids::{ChainId, Digest};
use crate::sealed::SealedContest;
use crate::sealed::ceremony::CeremonySetup;

/// The newest format of elections that this program understands.
pub const NEWEST_FORMAT: u8 = 9;

/// Everything about an election that ballots are bound to.
///
/// Its canonical bytes are the definition's, followed by the terms if there are any. So a program that knows only version 1 reads
/// what it can handle, and refuses the rest.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Charter {
    /// The definition.
    pub definition: ElectionDefinition,
    /// The terms.
    pub terms: Terms,
}

impl From<ElectionDefinition> for Charter {
    fn from(definition: ElectionDefinition) -> Self {
        Self { definition, terms: Terms::default() }
    }
}

impl Charter {
    /// Sets the names of the audiences, and one question per contest. A majority that version 1 can state moves into its contest, so
    /// that an election which needs nothing new stays in that version.
    #[must_use]
    pub fn with_questions(mut self, audiences: Vec<String>, mut questions: Vec<Question>) -> Self {
        for (contest, question) in self.definition.contests.iter_mut().zip(&mut questions) {
            let stated = question.majority.map(|majority| contest.thresholds.with_required(majority));
            if let Some(thresholds) = stated.filter(|stated| !stated.has_clauses() && contest.thresholds.required().is_none()) {
                (contest.thresholds, question.majority) = (thresholds, None);
            }
        }
        Self { terms: self.terms.with_questions(audiences, questions), ..self }
    }

    /// Sets the bylaws of each contest. They may be fewer than the contests. One with more seats than candidates gets leave to have
    /// vacancies.
    #[must_use]
    pub fn with_bylaws(self, mut bylaws: Vec<Bylaws>) -> Self {
        bylaws.resize(self.definition.contests.len(), Bylaws::default());
        for (own, contest) in bylaws.iter_mut().zip(&self.definition.contests) {
            own.allows_vacancies = usize::from(contest.seats) > contest.options.len() && !contest.method.is_list_method();
        }
        Self { terms: self.terms.with_bylaws(bylaws), ..self }
    }

    /// Makes it the charter of a meeting. A definition must have a contest, so it gets one that nobody can answer.
    #[must_use]
    pub fn into_meeting(mut self, quorum: Quorum) -> Self {
        self.definition.contests = vec![Contest::new("Attendance", CountMethodId::Plurality, ["Present"])];
        self.definition.timing = Timing::Officer;
        Self { terms: self.terms.with_meeting(quorum), ..self }
    }

    /// Takes over the [nominations' hash](Terms::nominations) of the election that this one is made from, if their options are the
    /// same. Otherwise the record does not account for this ballot, and the charter has no hash.
    #[must_use]
    pub fn with_nominations_of(self, earlier: &Self) -> Self {
        let [own, others] = [&self, earlier].map(|charter| charter.definition.contests.iter().map(|contest| &contest.options));
        let record = if own.eq(others) { earlier.terms.nominations() } else { None };
        Self { terms: self.terms.with_nominations(record), ..self }
    }

    /// Returns the definition as a count needs it: its thresholds also carry the majorities, motions and re-opened nominations of
    /// the terms. It is not a definition that a ledger accepts.
    #[must_use]
    pub fn rules(&self) -> ElectionDefinition {
        self.terms.complete(self.definition.clone())
    }

    /// Returns the definition as a reader of this language sees it. Ballots are not bound to these bytes, but to the whole charter.
    #[must_use]
    pub fn definition_in(&self, language: &str) -> ElectionDefinition {
        let mut definition = self.definition.clone();
        if let Some(translation) = self.terms.languages().and_then(|languages| languages.translation(language)) {
            translation.apply(&mut definition);
        }
        definition
    }

    /// Like [`ElectionDefinition::sealed_contests`], but with the bounds of the bylaws, and ballots may leave out the contests that
    /// have an audience.
    ///
    /// # Errors
    /// [`DefinitionError`] if the contests cannot be sealed.
    pub fn sealed_contests(&self) -> Result<Vec<SealedContest>, DefinitionError> {
        self.terms.sealed_contests(&self.definition)
    }

    /// The lowest format version that can hold this election. All authorities must understand it.
    #[must_use]
    pub fn format(&self) -> u8 {
        let of_definition = if self.definition.is_mixed() { 2 } else { 1 };
        self.terms.format().max(of_definition)
    }

    /// The digest that ballots are bound to: this charter in this chain. Without terms, it is [`ElectionDefinition::context`].
    #[must_use]
    pub fn context(&self, chain: ChainId) -> Digest {
        Digest::of_parts("voting/election-context/v1", &[&chain.0, &self.digest().0])
    }

    /// Checks a new charter, like [`ElectionDefinition::check`].
    ///
    /// # Errors
    /// [`DefinitionError`] naming the first problem.
    pub fn check(&self) -> Result<(), DefinitionError> {
        self.definition.check_under(&self.terms)?;
        self.check_terms(true)
    }

    /// Checks that a ledger accepts the charter, like [`ElectionDefinition::check_acceptable`].
    ///
    /// # Errors
    /// [`DefinitionError`] naming the first problem.
    pub fn check_acceptable(&self) -> Result<(), DefinitionError> {
        self.definition.check_acceptable_under(&self.terms)?;
        self.check_terms(false)
    }

    fn check_terms(&self, is_new: bool) -> Result<(), DefinitionError> {
        let actual = self.to_canonical().len();
        if actual > Self::MAX_BYTES {
            return Err(DefinitionError::TooLong { actual });
        }
        self.terms.check(&self.definition)?;
        self.terms.check_bylaws(&self.definition, is_new)?;
        if self.terms.have_bylaws() && self.definition.secrecy.trustees().is_some() {
            self.sealed_contests()?;
        }
        Ok(())
    }

    /// Whether a ceremony with this setup makes, or made, the key of this election in `chain`.
    #[must_use]
    pub fn has_ceremony(&self, chain: ChainId, setup: &CeremonySetup) -> bool {
        let Some(trustees) = self.definition.secrecy.trustees() else { return false };
        match self.terms.key_record() {
            Some(record) => record.setup == *setup,
            None => {
                setup.is_short() == self.terms.has_short_ceremony()
                    && trustees.ceremony(self.context(chain), setup.attempt) == *setup
            }
        }
    }
}

impl Canonical for Charter {
    const TAG: &'static str = "voting/election/v2";
    const MAX_BYTES: usize = ElectionDefinition::MAX_BYTES;

    /// Without terms, a charter is its definition, and has its tag.
    fn to_tagged(&self) -> Vec<u8> {
        if self.terms.is_empty() {
            return self.definition.to_tagged();
        }
        [voting_count::internal::tag_prefix(Self::TAG), encode(self)].concat()
    }
}

impl BorshSerialize for Charter {
    fn serialize<W: io::Write>(&self, writer: &mut W) -> io::Result<()> {
        BorshSerialize::serialize(&self.definition, writer)?;
        if self.terms.is_empty() { Ok(()) } else { BorshSerialize::serialize(&self.terms, writer) }
    }
}

/// Reads to the end of the input, so a charter cannot be a field of something else.
impl BorshDeserialize for Charter {
    fn deserialize_reader<R: io::Read>(reader: &mut R) -> io::Result<Self> {
        let (definition, mut rest) = (ElectionDefinition::deserialize_reader(reader)?, Vec::new());
        reader.read_to_end(&mut rest)?;
        Ok(Self { definition, terms: if rest.is_empty() { Terms::default() } else { Terms::try_from_slice(&rest)? } })
    }
}
