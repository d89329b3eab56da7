//! The remedies for a mistake in an announced election: a correction of its wording, or another election in its place.

use serde::{Deserialize, Serialize};
use voting_core::entry::Wording;

use super::agenda::{TextChange, TextRun};
use super::declare::complete;
use super::fields::{InvalidField, invalid_as_default};

/// A kind of text in an election.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum WordingPlace {
    /// The election's title.
    Title,
    /// Its description.
    Description,
    /// A question.
    Question,
    /// A question's long text, such as the wording of a motion.
    QuestionText,
    /// An option's name.
    Option,
    /// An option's description.
    OptionDescription,
    /// The name of somebody on a closed list.
    Person,
    /// A text that this version does not know.
    #[default]
    Other,
}

/// Returns a text's kind, and the indexes of its question and its option.
const fn parts(place: Wording) -> (WordingPlace, Option<u16>, Option<u16>) {
    match place {
        Wording::Title => (WordingPlace::Title, None, None),
        Wording::Description => (WordingPlace::Description, None, None),
        Wording::Question { question } => (WordingPlace::Question, Some(question), None),
        Wording::QuestionText { question } => (WordingPlace::QuestionText, Some(question), None),
        Wording::Option { question, option } => (WordingPlace::Option, Some(question), Some(option)),
        Wording::OptionDescription { question, option } => (WordingPlace::OptionDescription, Some(question), Some(option)),
        Wording::Person { question, .. } => (WordingPlace::Person, Some(question), None),
        _ => (WordingPlace::Other, None, None),
    }
}

const fn person_of(place: Wording) -> Option<u16> {
    if let Wording::Person { person, .. } = place { Some(person) } else { None }
}

/// A request to correct a typo.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NewCorrection {
    /// Which kind of text has the typo.
    pub place: WordingPlace,
    /// The index of its question, from 0. A title and a description have none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<u16>,
    /// The index of its option, from 0, if it is an option's name or description.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub option: Option<u16>,
    /// For the name of somebody on a closed list, their index among the `candidates` of the question's rules, from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<u16>,
    /// The whole text as it should read.
    pub corrected: String,
    /// An explanation. It is public.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

impl NewCorrection {
    /// Creates a request without a note. `corrected` is the whole text as it should read.
    #[must_use]
    pub fn new(place: Wording, corrected: impl Into<String>) -> Self {
        let person = person_of(place);
        let (place, question, option) = parts(place);
        Self { place, question, option, person, corrected: corrected.into(), note: None }
    }

    /// Returns the text that the request names.
    pub fn wording(&self) -> Result<Wording, InvalidField> {
        if self.place == WordingPlace::Person || self.person.is_some() {
            return match (self.place, self.question, self.option, self.person) {
                (WordingPlace::Person, Some(question), None, Some(person)) => Ok(Wording::Person { question, person }),
                _ => Err(InvalidField::new("person", "a name on a closed list needs the place `person`, `question` and `person`")),
            };
        }
        match (self.place, self.question, self.option) {
            (WordingPlace::Title, None, None) => Ok(Wording::Title),
            (WordingPlace::Description, None, None) => Ok(Wording::Description),
            (WordingPlace::Question, Some(question), None) => Ok(Wording::Question { question }),
            (WordingPlace::QuestionText, Some(question), None) => Ok(Wording::QuestionText { question }),
            (WordingPlace::Option, Some(question), Some(option)) => Ok(Wording::Option { question, option }),
            (WordingPlace::OptionDescription, Some(question), Some(option)) => Ok(Wording::OptionDescription { question, option }),
            _ => Err(InvalidField::new(
                "place",
                "a question's texts need `question`, an option's need `option` too, and the election's own need neither",
            )),
        }
    }
}

/// The correction of a typo. The original words stay, and ballots are bound to them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct CorrectionModel {
    /// The id of the election, meeting or vote that has the typo.
    pub election_id: String,
    /// The title of that vote, if the correction is listed with its meeting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<String>,
    /// When it was made.
    pub at: String,
    /// Which kind of text it corrects.
    #[serde(deserialize_with = "invalid_as_default")]
    pub place: WordingPlace,
    /// The index of that text's question, from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<u16>,
    /// The index of its option, from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub option: Option<u16>,
    /// For the name of somebody on a closed list, their index among the `candidates` of the question's rules, from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<u16>,
    /// The whole text as it should read.
    pub corrected: String,
    /// How that differs from the wording before it. Long passages that stay are shortened with `…`.
    pub changes: Vec<TextRun>,
    /// The organiser's explanation. It may be empty.
    pub note: String,
    /// Whether voting had begun, so that ballots may have been cast before it.
    pub during_voting: bool,
    /// The id of the vote that it was made in, if it is listed with its meeting and only repeats a correction of that earlier round.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub carried_from: Option<String>,
}

impl CorrectionModel {
    /// Starts to describe the correction of a text.
    #[must_use]
    pub fn new(place: Wording) -> Self {
        let person = person_of(place);
        let (place, question, option) = parts(place);
        Self { place, question, option, person, ..Self::default() }
    }

    /// Returns the words around the changes, before and after, each on one line.
    #[must_use]
    pub fn excerpts(&self) -> (String, String) {
        let without = |change: TextChange| {
            let text: String = self.changes.iter().filter(|run| run.change != change).map(|run| run.text.as_str()).collect();
            text.split_whitespace().collect::<Vec<_>>().join(" ")
        };
        (without(TextChange::Added), without(TextChange::Removed))
    }
}

/// A request to replace an election.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NewReplacement {
    /// The public reason with which the election will be cancelled. It is needed unless that has happened already.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Cancel the election now. Otherwise it goes on until its replacement is announced.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stop: Option<bool>,
    /// Let no old link or access code into the replacement, such as when they have reached the wrong people.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub new_links: Option<bool>,
}

impl NewReplacement {
    /// Creates a request that leaves the election running, and keeps its links.
    #[must_use]
    pub fn new(reason: impl Into<String>) -> Self {
        Self { reason: Some(reason.into()), ..Self::default() }
    }
}

complete! {
    /// The election that another one replaces.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct ReplacedElection {
        /// Its id. Omitted if the caller may not see it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub id: Option<String>,
        /// Why it was cancelled. Omitted until then, and for outsiders if only the replacement is public.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub reason: Option<String>,
        /// Whether voting had begun in it, or in one that it replaced. Voters must then vote again.
        pub was_open: bool,
        /// Whether somebody may have seen how that voting stood: its ballots were open, the trustees had begun to unlock them, or its paper
        /// ballots could be counted.
        pub result_may_be_known: bool,
        /// What to do or to know before announcing the replacement. Empty unless that is a draft.
        #[serde(default, deserialize_with = "invalid_as_default")]
        pub notes: Vec<ReplacementNote>,
    }
}

/// Something that the organiser of a replacement should know before announcing it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ReplacementNote {
    /// The earlier election has been counted meanwhile, so the draft cannot be announced.
    Counted,
    /// The earlier election goes on until the draft is announced.
    StillRunning,
    /// The earlier election has had a late voter, a strike, a withdrawal or a correction since the draft was made.
    ChangedSince,
    /// Voters whose keys were made elsewhere are missing from the roll.
    OwnKeys,
    /// The earlier roll was frozen, and this one is not.
    Frozen,
    /// Ballot papers must be printed again.
    Paper,
    /// Proxies carry over.
    Proxies,
    /// Old links and access codes will not work.
    NewLinks,
}

impl ReplacementNote {
    /// Returns the note in English.
    #[must_use]
    pub const fn message(self) -> &'static str {
        match self {
            Self::Counted => "The earlier election has been counted, so it can no longer be replaced. Delete this draft.",
            Self::StillRunning => "The earlier election goes on until you announce this one, which cancels it.",
            Self::ChangedSince => {
                "The earlier election has had a late or struck voter, a withdrawal or a correction since this draft was made. Make the same \
                 change here."
            }
            Self::OwnKeys => "Voters with keys of their own were not copied. Register their keys for this election.",
            Self::Frozen => "The earlier roll was frozen. Freeze this one too, once its keys are registered.",
            Self::Paper => "The earlier ballot papers do not count here. Print new ones.",
            Self::Proxies => "Proxies carry over when you announce this election.",
            Self::NewLinks => "Old links and access codes will not work. Every voter needs a new invitation or letter.",
        }
    }
}

/// What a mailing tells the voters about their election.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ElectionNews {
    /// Its wording has been corrected.
    Corrected,
    /// It has been cancelled.
    Cancelled,
}

/// A request to tell the voters of a correction or a cancellation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct NewsMailing {
    /// What to tell them.
    pub tells: ElectionNews,
}

impl NewsMailing {
    /// Creates a request.
    #[must_use]
    pub const fn new(tells: ElectionNews) -> Self {
        Self { tells }
    }
}
