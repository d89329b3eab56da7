//! What statutes say about each contest: its kind, its majority, who may answer it, and what voters are given to read.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use voting_count::internal::QuestionRules;

use super::limits::{MAX_ATTACHMENTS, MAX_AUDIENCES, MAX_TEXT_BYTES, MAX_TITLE_BYTES};
use super::{Contest, DefinitionError};
use crate::count::bylaws::Bylaws;
use crate::count::{BallotForm, CountMethodId, MajorityBase, RequiredMajority, Thresholds, Ties};
use crate::english::message;
use crate::ids::Digest;
use crate::text::{TextError, check_line, check_paragraph};

/// The terms of one contest. The default has none.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Question {
    /// Whether it is a motion. Its contest is then a [`Contest::motion`].
    pub is_motion: bool,
    /// A long text, such as the wording of a motion; may be empty.
    pub text: String,
    /// Documents that voters can open.
    pub attachments: Vec<Attachment>,
    /// The majority that winners need, unless the contest's thresholds can state it.
    pub majority: Option<RequiredMajority>,
    /// The option that means *re-open nominations*.
    pub reopen: Option<u16>,
    /// The index of the audience that may answer, or `None` for everyone.
    pub audience: Option<u8>,
    /// Whether every voter has one vote here, whatever their weight.
    pub is_by_head: bool,
    /// Candidates' photos and statements, ascending by option.
    pub presentations: Vec<Presentation>,
}

/// Whose ballots a sum has, and what each of them weighs in it.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Weighing {
    pub(super) audience: Option<u8>,
    pub(super) is_by_head: bool,
}

impl Weighing {
    /// Whether the voters' weights count.
    #[must_use]
    pub const fn is_weighted(self) -> bool {
        !self.is_by_head
    }

    /// Returns what some voters weigh in the sum, given their number and their weight on the roll.
    #[must_use]
    pub fn weigh<T>(self, voters: T, weight: T) -> T {
        if self.is_by_head { voters } else { weight }
    }
}

impl From<Weighing> for Question {
    fn from(Weighing { audience, is_by_head }: Weighing) -> Self {
        Self { audience, is_by_head, ..Self::default() }
    }
}

/// A document that belongs to a question. The ledger has only its hash.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Attachment {
    /// The name shown to voters.
    pub name: String,
    /// The plain SHA-256 of the file.
    pub sha256: Digest,
    /// Its length.
    pub bytes: u32,
}

/// The files that present a candidate, by their plain SHA-256.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Presentation {
    /// The candidate's index.
    pub option: u16,
    /// A photo.
    pub photo: Option<Digest>,
    /// A statement, in UTF-8.
    pub statement: Option<Digest>,
}

/// The content of the term for questions.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Questions {
    pub(super) audiences: Vec<String>,
    pub(super) questions: Vec<Question>,
}

impl Questions {
    /// A meeting shares its audiences with its votes, so there they need no question. Nor do the `groups` that conditions name.
    pub(super) fn check(&self, contests: &[Contest], shares_audiences: bool, groups: &[&str]) -> Result<(), DefinitionError> {
        let wrong = |reason| Err(DefinitionError::Terms { reason });
        let says_nothing = self.questions.iter().all(Question::is_plain)
            && ((!shares_audiences && groups.is_empty()) || self.audiences.is_empty());
        if self.questions.len() != contests.len() || says_nothing {
            return wrong(message!("terms-questions"));
        }
        if self.audiences.len() > MAX_AUDIENCES {
            return wrong(message!("terms-many-groups"));
        }
        for (index, (question, contest)) in self.questions.iter().zip(contests).enumerate() {
            question.check(contest, index, &self.audiences)?;
        }
        if shares_audiences {
            let text = |reason| DefinitionError::Text { field: "audiences".to_owned(), reason };
            return self.audiences.iter().try_for_each(|name| check_line(name, MAX_TITLE_BYTES).map_err(text));
        }
        let is_used = |audience: usize| {
            groups.contains(&self.audiences[audience].as_str())
                || self.questions.iter().any(|question| question.audience.map(usize::from) == Some(audience))
        };
        if (0..self.audiences.len()).all(is_used) { Ok(()) } else { wrong(message!("terms-idle-group")) }
    }
}

impl Question {
    /// The question of a contest without terms.
    pub(super) const PLAIN: &'static Self = &Self {
        is_motion: false,
        text: String::new(),
        attachments: Vec::new(),
        majority: None,
        reopen: None,
        audience: None,
        is_by_head: false,
        presentations: Vec::new(),
    };

    /// Whether it adds nothing to its contest.
    #[must_use]
    pub fn is_plain(&self) -> bool {
        self == Self::PLAIN
    }

    /// Adds the rules that a count needs to a contest's thresholds.
    #[must_use]
    pub fn complete(&self, thresholds: Thresholds) -> Thresholds {
        let thresholds = self.majority.map_or(thresholds, |majority| thresholds.with_required(majority));
        let thresholds = self.reopen.map_or(thresholds, |option| thresholds.with_reopen(option));
        if self.is_motion { thresholds.as_motion() } else { thresholds }
    }

    /// Joins it with its contest and its bylaws. Unless the contest is [complete](Self::complete), it may lack its majority.
    #[doc(hidden)]
    #[must_use]
    pub const fn rules_for<'a>(&self, contest: &'a Contest, bylaws: &'a Bylaws) -> QuestionRules<'a> {
        QuestionRules { contest, bylaws, is_by_head: self.is_by_head }
    }

    fn check(&self, contest: &Contest, index: usize, audiences: &[String]) -> Result<(), DefinitionError> {
        let text = |field: &str, result: Result<(), TextError>| {
            result.map_err(|reason| DefinitionError::Text { field: format!("contests[{index}].{field}"), reason })
        };
        let field = |field, result: Result<(), &'static str>| {
            result.map_err(|reason| DefinitionError::Question { contest: index, field, reason })
        };
        text("text", check_paragraph(&self.text, MAX_TEXT_BYTES))?;
        field("attachments", require(self.attachments.len() <= MAX_ATTACHMENTS, message!("terms-attachments")))?;
        for (at, attachment) in self.attachments.iter().enumerate() {
            text(&format!("attachments[{at}].name"), check_line(&attachment.name, MAX_TITLE_BYTES))?;
        }
        if let Some(audience) = self.audience {
            let name = audiences.get(usize::from(audience));
            field("audience", require(name.is_some(), message!("terms-no-group")))?;
            text("audience.name", name.map_or(Ok(()), |name| check_line(name, MAX_TITLE_BYTES)))?;
        }
        field("motion", if self.is_motion { self.check_motion(contest) } else { Ok(()) })?;
        field("required_majority", self.majority.map_or(Ok(()), |majority| check_majority(majority, contest)))?;
        field("reopen", self.reopen.map_or(Ok(()), |option| check_reopen(option, contest)))?;
        field("presentations", self.check_presentations(contest))
    }

    fn check_motion(&self, contest: &Contest) -> Result<(), &'static str> {
        let form = (contest.method, contest.options.len(), contest.seats, contest.max);
        require(form == (CountMethodId::Plurality, 2, 1, 1), message!("terms-motion-options"))?;
        require(contest.allow_blank, message!("terms-motion-abstention"))?;
        require(contest.thresholds.ties() == Ties::Fail, message!("terms-motion-lot"))?;
        require(self.reopen.is_none(), message!("terms-motion-reopen"))
    }

    fn check_presentations(&self, contest: &Contest) -> Result<(), &'static str> {
        let ascend = self.presentations.is_sorted_by(|one, next| one.option < next.option);
        let exist = self.presentations.iter().all(|shown| usize::from(shown.option) < contest.options.len());
        require(ascend && exist, message!("terms-presentation-order"))?;
        let have_files = self.presentations.iter().all(|shown| shown.photo.or(shown.statement).is_some());
        require(have_files, message!("terms-presentation-empty"))
    }
}

fn check_majority(majority: RequiredMajority, contest: &Contest) -> Result<(), &'static str> {
    require(majority.is_canonical(), message!("terms-majority-fraction"))?;
    require(contest.method.takes_thresholds(), message!("terms-majority-method"))?;
    require(contest.thresholds.required().is_none(), message!("terms-majority-twice"))?;
    require(contest.thresholds.with_required(majority).has_clauses(), message!("terms-majority-plain"))?;
    let scores_of_all =
        matches!(majority.base(), MajorityBase::Entitled | MajorityBase::Present) && contest.method.form() == BallotForm::Scores;
    require(!scores_of_all, message!("terms-majority-scores"))?;
    require(majority.can_fill(super::most_winners(contest), contest.max), message!("terms-majority-seats"))
}

fn check_reopen(option: u16, contest: &Contest) -> Result<(), &'static str> {
    require(usize::from(option) < contest.options.len(), message!("terms-no-option"))?;
    require(!contest.method.is_list_method(), message!("terms-reopen-lists"))
}

const fn require(holds: bool, reason: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(reason) }
}
