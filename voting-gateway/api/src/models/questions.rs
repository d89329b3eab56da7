//! What statutes add to a contest: any majority, motions, audiences, and candidates' photos.
//!
//! [`NewQuestion`] and [`QuestionModel`] are deprecated views of the contests in [`full`](crate::full).

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use voting_core::count::{Comparison, MajorityBase, MajorityError, RequiredMajority};
use voting_core::election::{Attachment, Precedence, Presentation, Question};

use super::audiences::{AudienceModel, NewAudience};
use super::fields::{InvalidField, mirror, null_as_default, parse};

/// The share of the votes that a winner needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MajorityModel {
    /// The 3 in three quarters.
    pub numerator: u16,
    /// The 4 in three quarters. At most 10,000.
    pub denominator: u16,
    /// Whether exactly this share is enough.
    pub comparison: MajorityComparison,
    /// What it is a share of.
    pub base: MajorityOf,
}

impl From<RequiredMajority> for MajorityModel {
    fn from(majority: RequiredMajority) -> Self {
        Self {
            numerator: majority.numerator(),
            denominator: majority.denominator(),
            comparison: majority.comparison().into(),
            base: majority.base().into(),
        }
    }
}

impl TryFrom<MajorityModel> for RequiredMajority {
    type Error = MajorityError;

    fn try_from(model: MajorityModel) -> Result<Self, MajorityError> {
        Self::new(model.numerator, model.denominator, model.comparison.into(), model.base.into())
    }
}

/// Whether a majority's exact share is enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum MajorityComparison {
    /// The share must be exceeded.
    MoreThan,
    /// The share must be reached.
    AtLeast,
}

mirror!(MajorityComparison, Comparison: MoreThan, AtLeast);

/// The total that a majority is a share of.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum MajorityOf {
    /// The votes cast, without abstentions.
    Cast,
    /// The votes cast and the abstentions.
    WithAbstentions,
    /// The votes of all who may answer the question.
    Entitled,
    /// The votes of the members who are entitled when a vote is called. Only in a meeting.
    Present,
}

impl From<MajorityOf> for MajorityBase {
    fn from(base: MajorityOf) -> Self {
        match base {
            MajorityOf::Cast => Self::Cast,
            MajorityOf::WithAbstentions => Self::WithAbstentions,
            MajorityOf::Entitled => Self::Entitled,
            MajorityOf::Present => Self::Present,
        }
    }
}

impl From<MajorityBase> for MajorityOf {
    fn from(base: MajorityBase) -> Self {
        match base {
            MajorityBase::WithAbstentions => Self::WithAbstentions,
            MajorityBase::Entitled => Self::Entitled,
            MajorityBase::Present => Self::Present,
            _ => Self::Cast,
        }
    }
}

/// Which ballot counts if somebody votes both on paper and online.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum PaperRule {
    /// The paper ballot.
    PaperWins,
    /// The online ballot.
    OnlineWins,
    /// The one that was recorded first.
    FirstWins,
}

mirror!(PaperRule, Precedence: PaperWins, OnlineWins, FirstWins);

/// A document that belongs to a question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct AttachmentModel {
    /// The name that voters see.
    pub name: String,
    /// SHA-256 of the file.
    pub sha256: String,
    /// Size of the file.
    pub bytes: u32,
}

impl From<&Attachment> for AttachmentModel {
    fn from(attachment: &Attachment) -> Self {
        Self { name: attachment.name.clone(), sha256: attachment.sha256.to_string(), bytes: attachment.bytes }
    }
}

impl AttachmentModel {
    /// Parses the hash.
    pub fn attachment(&self) -> Result<Attachment, InvalidField> {
        Ok(Attachment { name: self.name.clone(), sha256: parse("sha256", &self.sha256)?, bytes: self.bytes })
    }
}

/// A candidate's photo and statement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct PresentationModel {
    /// Index of the option, from 0.
    pub option: u16,
    /// SHA-256 of the photo.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub photo: Option<String>,
    /// SHA-256 of the statement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub statement: Option<String>,
}

impl From<&Presentation> for PresentationModel {
    fn from(Presentation { option, photo, statement }: &Presentation) -> Self {
        Self { option: *option, photo: photo.map(|hash| hash.to_string()), statement: statement.map(|hash| hash.to_string()) }
    }
}

impl PresentationModel {
    /// Parses the hashes.
    pub fn presentation(&self) -> Result<Presentation, InvalidField> {
        Ok(Presentation {
            option: self.option,
            photo: parse("photo", &self.photo)?,
            statement: parse("statement", &self.statement)?,
        })
    }
}

/// The fields of a new contest that [`NewContest`](crate::NewContest) lacks. Most contests have none of them.
///
/// Deprecated: use [`full::NewContest`](crate::full::NewContest), which has every field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct NewQuestion {
    /// Any majority, in place of `majority`. Only for plurality, approval and score.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub required_majority: Option<MajorityModel>,
    /// Whether this is a motion: a plurality contest whose first option is for it and whose second is against it. A blank ballot
    /// abstains. Without `options`, they are For and Against.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub motion: Option<bool>,
    /// The full wording, up to 20,000 bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Up to ten documents.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attachments: Option<Vec<AttachmentModel>>,
    /// Index of the option that means "re-open nominations", from 0. The seats that it wins stay vacant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reopen: Option<u16>,
    /// The candidates' photos and statements.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub presentations: Option<Vec<PresentationModel>>,
    /// Whether every voter has one vote here, whatever their weight.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_head: Option<bool>,
    /// Who may answer. Default: everyone on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audience: Option<NewAudience>,
}

impl NewQuestion {
    /// The names of the fields in JSON.
    pub const FIELDS: [&str; 8] =
        ["required_majority", "motion", "text", "attachments", "reopen", "presentations", "by_head", "audience"];
}

/// Moves the fields of a [`NewQuestion`] out of each contest of a request.
pub(super) fn take_questions(request: &mut Value) -> Vec<Map<String, Value>> {
    let contests = request.get_mut("contests").and_then(Value::as_array_mut).into_iter().flatten();
    contests.map(|contest| contest.as_object_mut().map(take_question).unwrap_or_default()).collect()
}

/// Moves the fields of a [`NewQuestion`] out of a contest.
fn take_question(contest: &mut Map<String, Value>) -> Map<String, Value> {
    complete_motion(contest);
    NewQuestion::FIELDS.iter().filter_map(|field| contest.remove_entry(*field)).collect()
}

/// Adds the required fields that a motion may leave out.
pub(super) fn complete_motion(contest: &mut Map<String, Value>) {
    if contest.get("motion") == Some(&Value::Bool(true)) {
        contest.entry("method").or_insert_with(|| json!("plurality"));
        contest.entry("options").or_insert_with(|| json!([]));
    }
}

/// The fields of a contest that [`ContestModel`](crate::ContestModel) lacks. Most contests have none of them.
///
/// Deprecated: use [`full::ContestModel`](crate::full::ContestModel), which has every field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none, skip_serializing_if_is_empty))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct QuestionModel {
    /// The majority that a winner needs. Present only if `thresholds.majority` cannot express it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub required_majority: Option<MajorityModel>,
    /// Present if this is a motion. The first option is then for it, the second is against it, and a blank ballot abstains.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub motion: Option<bool>,
    /// The full wording.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The documents. Check a file's hash before showing it.
    #[serde(skip_serializing_if = "Vec::is_empty", deserialize_with = "null_as_default")]
    pub attachments: Vec<AttachmentModel>,
    /// Index of the option that means "re-open nominations", from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reopen: Option<u16>,
    /// The candidates' photos and statements, in the order of the options.
    #[serde(skip_serializing_if = "Vec::is_empty", deserialize_with = "null_as_default")]
    pub presentations: Vec<PresentationModel>,
    /// Present if every voter has one vote here, whatever their weight.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_head: Option<bool>,
    /// Who may answer. Omitted if everyone may. The election's terms list the audiences in the order in which they first appear.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audience: Option<AudienceModel>,
}

impl QuestionModel {
    /// Describes a question that has this audience.
    #[must_use]
    pub fn new(question: &Question, audience: Option<AudienceModel>) -> Self {
        Self {
            required_majority: question.majority.map(Into::into),
            motion: question.is_motion.then_some(true),
            text: Some(question.text.clone()).filter(|text| !text.is_empty()),
            attachments: question.attachments.iter().map(Into::into).collect(),
            reopen: question.reopen,
            presentations: question.presentations.iter().map(Into::into).collect(),
            by_head: question.is_by_head.then_some(true),
            audience,
        }
    }
}
