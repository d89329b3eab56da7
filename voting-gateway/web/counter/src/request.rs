//! The JSON request that the page sends.

use std::collections::BTreeMap;

use serde::Deserialize;
use tsify::Tsify;
use voting_ballot_files::ballots::{Best, Meanings, Repeated, WriteIns};
use voting_ballot_files::{BallotFile, ReadOptions};
use voting_count::{CountMethodId, Majority, QuorumOf, Rules, Seed, Setting, Settings, Statute, Thresholds, Ties};

use crate::response::{Refusal, Result};

/// Options for reading and counting a file. Missing fields take their defaults.
#[derive(Debug, Default, Deserialize, Tsify)]
#[serde(default)]
pub(crate) struct CountOptions {
    #[tsify(optional)]
    method: Option<CountMethodId>,
    candidates: Vec<String>,
    candidate_columns: Vec<String>,
    rank_columns: Vec<String>,
    #[tsify(optional)]
    weight_column: Option<String>,
    #[tsify(optional)]
    sheet: Option<String>,
    #[tsify(optional)]
    contest: Option<String>,
    #[tsify(optional)]
    pub(crate) seats: Option<u16>,
    withdrawn: Vec<String>,
    majority: Majority,
    quorum_percent: u8,
    quorum_of: QuorumOf,
    #[tsify(optional)]
    ties: Option<Ties>,
    #[tsify(optional)]
    roll: Option<u64>,
    is_weighted: bool,
    #[tsify(optional)]
    roll_weight: Option<u64>,
    #[tsify(optional)]
    max_score: Option<u16>,
    #[tsify(optional)]
    seed: Option<String>,
    #[tsify(optional)]
    title: Option<String>,
    /// The name of a [`Statute`].
    #[tsify(optional)]
    rules: Option<String>,
    /// Values by the name of their [`Setting`].
    #[tsify(type = "Partial<Record<string, string>>")]
    settings: BTreeMap<String, String>,
    /// Comma-separated names.
    #[tsify(optional)]
    tie_order: Option<String>,
    #[tsify(type = "'exclude' | 'keep'")]
    write_ins: WriteIns,
    #[tsify(type = "'ignore' | 'exhaust'")]
    repeated: Repeated,
    #[tsify(optional, type = "'lowest' | 'highest'")]
    best: Option<Best>,
    #[tsify(type = "'election' | 'motion'")]
    subject: Subject,
    /// The answer that supports a motion.
    #[tsify(optional)]
    in_favour: Option<String>,
}

/// What the ballots decide.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Subject {
    #[default]
    Election,
    Motion,
}

impl CountOptions {
    pub(crate) fn parse(json: &str) -> Result<Self> {
        serde_json::from_str(json).map_err(|error| Refusal::wrong(format!("the page asks for something unknown: {error}")))
    }

    pub(crate) fn read_options(&self) -> ReadOptions {
        ReadOptions {
            method: self.method,
            candidates: self.candidates.clone(),
            candidate_columns: self.candidate_columns.clone(),
            rank_columns: self.rank_columns.clone(),
            weight_column: self.weight_column.clone(),
            sheet: self.sheet.clone(),
            contest: self.contest.clone(),
            ..ReadOptions::default()
        }
    }

    pub(crate) fn meanings(&self) -> Meanings {
        Meanings::default().with_best(self.best)
    }

    /// Applies the rules for irregular marks, and says which answer supports a motion.
    pub(crate) fn apply_to(&self, file: BallotFile) -> Result<BallotFile> {
        let file = file.with_write_ins(self.write_ins).with_repeated(self.repeated);
        match (self.subject, &self.in_favour) {
            (Subject::Motion, Some(answer)) => Ok(file.with_for(answer)),
            // The library takes the first listed candidate as "for", but on the page they are ticked, in no order.
            (Subject::Motion, None) if !self.candidates.is_empty() => Err(Refusal::which_is_for(&self.candidates)),
            _ => Ok(file),
        }
    }

    pub(crate) fn rules(self, method: CountMethodId) -> Result<Rules> {
        let unknown = |what: &str| Refusal::wrong(format!("the page asks for something unknown: {what}"));
        let mut settings = Settings::default();
        for (name, value) in &self.settings {
            let setting = Setting::named(name).ok_or_else(|| unknown(name))?;
            settings.set(setting, value).map_err(|error| unknown(&format!("{name}: {error}")))?;
        }
        let thresholds = Thresholds { majority: self.majority, quorum_percent: self.quorum_percent }.with_quorum_of(self.quorum_of);
        let is_motion = self.subject == Subject::Motion;
        Ok(Rules {
            statute: self.rules.as_deref().and_then(Statute::named),
            settings,
            tie_order: self.tie_order.into_iter().collect(),
            seats: self.seats,
            withdrawn: self.withdrawn,
            thresholds: if is_motion { thresholds.as_motion() } else { thresholds },
            ties: is_motion.then_some(Ties::Fail).or(self.ties),
            roll: self.roll,
            is_weighted: self.is_weighted,
            roll_weight: self.roll_weight,
            max_score: self.max_score,
            seed: self.seed.as_deref().map_or(Seed::File, Seed::parse),
            title: self.title,
            ..Rules::of(method)
        })
    }
}
