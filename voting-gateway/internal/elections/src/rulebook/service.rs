//! The service that stores the organisation's saved rules. They are one record, so that its bounds hold with several gateways.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{RulesDocument, SavedRules, SavedRulesList};
use voting_core::formats::rules::{RulesFile, RulesFileError};
use voting_core::seams::store::MAX_VALUE_BYTES;
use voting_core::seams::{Store, StoreError};
use voting_core::text::check_line;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, Stored, to_json};

/// More kinds of election than a federation's statutes have, and few enough for a menu.
const MAX_SAVED: usize = 50;
/// One set of rules as JSON. Without candidates, real ones have well under a kilobyte.
const MAX_DOCUMENT_BYTES: usize = 16 * 1024;
/// A name has to fit a menu.
const MAX_NAME_BYTES: usize = 100;

// A name's quotes and backslashes may double it in JSON.
const _: () = assert!(MAX_SAVED * (MAX_DOCUMENT_BYTES + 3 * MAX_NAME_BYTES) < MAX_VALUE_BYTES);

type Record = BTreeMap<String, RulesDocument>;

/// The rules that an organisation has saved for its next elections.
pub struct Rulebook {
    store: Arc<dyn Store>,
}

impl Rulebook {
    pub const fn new(store: Arc<dyn Store>) -> Self {
        Self { store }
    }

    pub async fn list(&self) -> Result<SavedRulesList, Problem> {
        let rules =
            self.record()?.get().await?.unwrap_or_default().into_iter().map(|(name, document)| described(name, document)).collect();
        Ok(Fields::<SavedRulesList> { rules }.build())
    }

    /// Saves rules without what belongs to one election's candidates, and returns them as they are stored.
    pub async fn save(&self, name: &str, document: &RulesDocument) -> Result<SavedRules, Problem> {
        let name = checked_name(name)?;
        let mut file = RulesFile::from_json(&document.to_value()).map_err(|error| unreadable("document", &error))?;
        (file.name, file.bylaws.candidates, file.bylaws.allows_vacancies) = (Some(name.to_owned()), Vec::new(), false);
        file.bylaws
            .check_alone(file.seats)
            .map_err(|flaw| Problem::about_field(Code::InvalidRules, "document", &flaw).caused_by(flaw.cause()))?;
        let document = RulesDocument::of(&file);
        if to_json(&document)?.len() > MAX_DOCUMENT_BYTES {
            let reason = format!("saved rules can have at most {MAX_DOCUMENT_BYTES} bytes");
            return Err(Problem::about_field(Code::InvalidRules, "document", reason).translated("reason-rules-too-large", &[]));
        }
        self.change(name, Some(&document)).await?;
        Ok(described(name.to_owned(), document))
    }

    pub async fn delete(&self, name: &str) -> Result<(), Problem> {
        self.change(name.trim(), None).await
    }

    async fn change(&self, name: &str, document: Option<&RulesDocument>) -> Result<(), Problem> {
        let apply = |record: &mut Record| {
            let Some(document) = document else {
                record.remove(name);
                return Ok(());
            };
            if record.insert(name.to_owned(), document.clone()).is_none() && record.len() > MAX_SAVED {
                return Err(Problem::worded(Code::TooManyRules, "refusal-too-many-rules", &[("most", &MAX_SAVED.to_string())]));
            }
            Ok(())
        };
        self.record()?.update_or_default(apply).await
    }

    fn record(&self) -> Result<Stored<'_, Record>, StoreError> {
        Ok(Stored::at(self.store.as_ref(), RecordKind::SavedRules.key(&[])?))
    }
}

/// Returns the problem for a file of rules, or a table of labels, in this field of a request.
pub fn unreadable(field: &str, error: &RulesFileError) -> Problem {
    Problem::about_field(Code::InvalidRules, field, error).reworded(error.to_string()).caused_by(Some(&error.cause_with_place()))
}

/// A name is a segment of a path, where dots alone would lead to another route.
fn checked_name(name: &str) -> Result<&str, Problem> {
    let name = name.trim();
    let wrong = |reason: String| Problem::about_field(Code::InvalidRules, "name", reason).translated("reason-rules-name", &[]);
    check_line(name, MAX_NAME_BYTES).map_err(|error| wrong(format!("it {error}")))?;
    if name.contains(char::is_alphanumeric) { Ok(name) } else { Err(wrong("it needs a letter or a digit".to_owned())) }
}

/// Rules that a newer gateway has saved may have keys that this one cannot write as TOML. A rules file may be JSON too.
fn described(name: String, document: RulesDocument) -> SavedRules {
    let json = document.to_value();
    let saved = Fields::<SavedRules> {
        text: RulesFile::from_json(&json).map_or_else(|_| format!("{json:#}"), |file| file.to_toml()),
        name,
        document,
    };
    saved.build()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mistake_in_a_file_is_translated_with_its_place() {
        let error = RulesFile::read(b"method = \"approval\"\nseat = 2\n").unwrap_err();
        let problem = unreadable("text", &error);
        assert_eq!(problem.detail(), "line 2, `seat`: there is no such key; did you mean `seats`?");
        assert_eq!(problem.sentences()["de"], "Zeile 2, „seat“: Diesen Schlüssel gibt es nicht. Meinten Sie „seats“?");
    }

    #[test]
    fn curly_quotation_marks_and_misspelt_methods_are_explained_in_german() {
        for (text, words) in [
            ("method = “schulze”", "Zeile 1: “ ist ein typografisches Anführungszeichen."),
            ("method = \"schultze\"", "Das Verfahren „schultze“ gibt es nicht. Meinten Sie „schulze“?"),
        ] {
            let sentences = unreadable("text", &RulesFile::read(text.as_bytes()).unwrap_err()).sentences();
            assert!(sentences["de"].contains(words), "{sentences:?}");
        }
    }
}
