//! Finds a setting among a candidate's labels. In TOML, a line at the end of a file belongs to the last `[[candidates]]`.

use serde_json::{Map, Value};
use voting_count::bylaws::Bylaws;

use super::RulesFileError;
use super::spellings::{key, used_labels};
use crate::english::message;

/// The keys of a file of rules, then those of a draft's question and of the command line that nobody would take for a label.
const SETTINGS: [&str; 31] = [
    "method",
    "seats",
    "marks",
    "points",
    "unranked",
    "by_head",
    "motion",
    "ballot",
    "total_points",
    "conditions",
    "default_option",
    "quota",
    "lists",
    "limits",
    "stv_limits",
    "one_office",
    "named_seats",
    "substitutes",
    "allows_vacancies",
    "ties",
    "quorum",
    "quorum_percent",
    "threshold",
    "majority",
    "at_most",
    "at_least",
    "min",
    "max",
    "max_score",
    "allow_blank",
    "reopen",
];

/// A label that only one candidate has, and that is called like a setting.
pub(super) struct Suspect {
    candidate: usize,
    label: String,
    /// Whether its value is a list or a table, which no label has.
    is_nested: bool,
}

impl Suspect {
    /// Finds them in the keys of a document.
    pub(super) fn all_in(keys: &Map<String, Value>) -> Vec<Self> {
        let Some(Value::Array(candidates)) = keys.get("candidates") else { return Vec::new() };
        let mut suspects = Vec::new();
        for setting in SETTINGS {
            let mut holders = Vec::new();
            for (candidate, labels) in candidates.iter().enumerate() {
                let mut labels = labels.as_object().into_iter().flatten();
                if let Some((label, value)) = labels.find(|(label, _)| label.trim().eq_ignore_ascii_case(setting)) {
                    holders.push(Self { candidate, label: label.clone(), is_nested: value.is_array() || value.is_object() });
                }
            }
            if holders.len() == 1 {
                suspects.append(&mut holders);
            }
        }
        suspects
    }

    /// Refuses it if its value cannot be a label's.
    pub(super) fn check_value(&self) -> Result<(), RulesFileError> {
        if self.is_nested { Err(self.refusal()) } else { Ok(()) }
    }

    /// Refuses it unless a rule goes by this label.
    pub(super) fn check_use(&self, bylaws: &Bylaws) -> Result<(), RulesFileError> {
        let is_used = used_labels(bylaws).iter().any(|label| key(label) == key(&self.label));
        if is_used { Ok(()) } else { Err(self.refusal()) }
    }

    fn refusal(&self) -> RulesFileError {
        let label = &self.label;
        let reason = message!("flaw-slipped").with("label", label);
        RulesFileError::new(reason).of_field(&format!("candidates[{}].{label}", self.candidate))
    }
}
