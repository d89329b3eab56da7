//! An organisation's own rules: reading them back in sentences, and saving them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use voting_core::count::bylaws::{Bylaws, Flaw};

use super::declare::complete;
use super::documents::RulesDocument;
use super::rules::{Method, UnrankedRule};

/// The method that a question's own rules count by, in place of its `method`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct CountedBy {
    /// Its name in a rules file, such as `ers97`.
    pub name: String,
    /// Its heading, in English.
    pub title: String,
}

impl CountedBy {
    /// Describes the method of these rules, if they have one.
    #[must_use]
    pub fn of(bylaws: &Bylaws) -> Option<Self> {
        bylaws.method.map(|method| Self { name: method.as_str().to_owned(), title: method.title().to_owned() })
    }
}

complete! {
    /// The own rules of an election's questions, in sentences.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct ElectionRules {
        /// One item for each question that has rules of its own, or whose result needs explaining.
        pub contests: Vec<ContestRules>,
        /// Present if a draft cannot be announced because one person might pass for two under `one_office`. It says why, in English.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub problem: Option<String>,
        /// Present if today's counting rules matter for a draft or a meeting's vote, but cannot be had. Only those who run it see this.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub counting_warning: Option<CountingWarning>,
    }

    /// What keeps today's counting rules from an election or a vote. Exactly one of the two lists has names.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct CountingWarning {
        /// The partner and the authorities that run an older version. Unless they are upgraded before the election is announced or the
        /// vote opens, the earlier counting rules apply.
        pub older: Vec<String>,
        /// The authorities whose version is unknown. Until they respond, the election cannot be announced, or the vote opened.
        pub unheard: Vec<String>,
        /// The same in English, with the remedy.
        pub message: String,
    }

    /// One question's own rules, and what they did to its result.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct ContestRules {
        /// Index of the contest, from 0.
        pub contest: u16,
        /// The rules.
        pub rules: Vec<String>,
        /// How they decided the result. Empty unless the caller may see the certified figures.
        pub explanations: Vec<String>,
    }

    /// Rules as the gateway understands them.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct RulesReading {
        /// The rules, for the `rules` of a new question.
        pub document: RulesDocument,
        /// The same as a rules file, in TOML.
        pub text: String,
        /// The fields of the question that they decide.
        pub contest: DecidedByRules,
        /// The rules in sentences.
        pub sentences: Vec<String>,
        /// What is allowed but probably not meant, in sentences. Omitted if there is nothing.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub cautions: Vec<String>,
        /// The columns of the table of `labels` that were left out, because no rule uses them.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub unused_columns: Option<Vec<String>>,
        /// What else that table has that was not read, such as a second sheet, in English sentences.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub table_notes: Option<Vec<String>>,
        /// Why an election would refuse them. Omitted if they are sound, and if there is no question to try them on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub problem: Option<RulesProblem>,
    }
}

/// The fields of a new question that a rules file decides. Those that it leaves open are omitted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct DecidedByRules {
    /// The question's method. If the rules count by another, this only says how a ballot is filled in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<Method>,
    /// Number of seats to fill.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seats: Option<u16>,
    /// Maximum number of options on a ballot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max: Option<u16>,
    /// The highest score.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_score: Option<u16>,
    /// The rule for options that a ballot does not rank.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unranked: Option<UnrankedRule>,
    /// Present if every voter has one vote, whatever their weight.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_head: Option<bool>,
    /// Present if the question is a motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub motion: Option<bool>,
}

/// A rule that does not fit its question, or that contradicts another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct RulesProblem {
    /// The key at fault, such as `limits[0].at_most`.
    pub field: String,
    /// The reason, in English.
    pub reason: String,
    /// The reason as a whole sentence, by language, such as `en`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
    pub translations: Option<BTreeMap<String, String>>,
}

impl From<Flaw> for RulesProblem {
    fn from(flaw: Flaw) -> Self {
        Self { field: flaw.field, reason: flaw.reason, translations: None }
    }
}

complete! {
    /// The rules that the organisation has saved.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct SavedRulesList {
        /// The rules, in the order of their names.
        pub rules: Vec<SavedRules>,
    }

    /// Rules that are saved under a name.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct SavedRules {
        /// The name.
        pub name: String,
        /// The rules, for the `rules` of a new question.
        pub document: RulesDocument,
        /// The same as a rules file, in TOML.
        pub text: String,
    }
}

/// Rules to save.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct RulesToSave {
    /// The rules. Their `candidates` are dropped, because the next election has others.
    pub document: RulesDocument,
}

impl From<RulesDocument> for RulesToSave {
    fn from(document: RulesDocument) -> Self {
        Self { document }
    }
}
