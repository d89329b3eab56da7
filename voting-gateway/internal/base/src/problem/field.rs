//! Names the field that makes an election invalid, and the limit that it breaks, so that a form can lead to it.

use std::fmt::Display;

use serde_json::{Value, json};
use voting_api::codes::Code;
use voting_core::election::{Contest, DefinitionError, MAX_ATTACHMENTS, MAX_CONTESTS, MAX_OPTIONS, Misfit};
use voting_core::sealed::MAX_TRUSTEES;
use voting_core::sealed::ceremony::SetupError;
use voting_core::text::TextError;

use super::Problem;

/// The part of a request that is at fault.
#[derive(Debug, Clone)]
pub(super) struct Field {
    /// For example `contests[0].title`.
    path: String,
    /// The most that is allowed there.
    limit: Option<usize>,
}

impl Field {
    /// Adds `field` and `limit` to the body of a problem.
    pub(super) fn add_to(self, body: &mut Value) {
        body["field"] = self.path.into();
        if let Some(limit) = self.limit {
            body["limit"] = limit.into();
        }
    }
}

impl Problem {
    /// Returns the problem for a field of an election, given by its path in the request.
    pub fn invalid_field(field: impl Into<String>, reason: impl Display) -> Self {
        let field: String = field.into();
        Self::about_field(Code::InvalidDefinition, &field, reason)
    }

    /// Like [`Self::invalid_field`], for a request that is not an election.
    pub fn about_field(code: Code, field: &str, reason: impl Display) -> Self {
        Self::new(code, reason.to_string()).about(field)
    }

    /// Names the field that is at fault, also at the start of the `detail`.
    pub fn about(mut self, field: &str) -> Self {
        self.0.reason = Some(self.detail().to_owned());
        self.0.body.detail = format!("{field}: {}", self.detail());
        self.at(field.to_owned(), None)
    }

    /// Like [`Self::invalid_field`], with the whole detail.
    pub fn invalid_at(field: impl Into<String>, detail: impl Into<String>) -> Self {
        Self::new(Code::InvalidDefinition, detail).at(field.into(), None)
    }

    /// Returns the problem for a definition with these contests. With them, it can name the field that does not suit a method.
    pub fn invalid_definition(error: &DefinitionError, contests: &[Contest]) -> Self {
        let Some((path, limit)) = locate(error, contests) else { return explained(error, None) };
        let mut problem = explained(error, limit);
        problem.0.reason = Some(problem.detail().to_owned());
        problem.0.body.detail = error.to_string();
        problem.at(path, limit)
    }

    /// Returns the path of the field that is at fault, if the problem names one.
    pub fn field_path(&self) -> Option<&str> {
        self.0.field.as_ref().map(|field| field.path.as_str())
    }

    fn at(mut self, path: String, limit: Option<usize>) -> Self {
        self.0.field = Some(Field { path, limit });
        self
    }
}

impl From<DefinitionError> for Problem {
    fn from(error: DefinitionError) -> Self {
        Self::invalid_definition(&error, &[])
    }
}

/// Says what is wrong, but not where. `limit` is the most that is allowed there.
fn explained(error: &DefinitionError, limit: Option<usize>) -> Problem {
    use DefinitionError as E;
    let invalid = |reason: String| Problem::new(Code::InvalidDefinition, reason);
    match error {
        E::Text { reason, .. } => {
            let id = match reason {
                TextError::Empty => "reason-text-empty",
                TextError::TooLong { .. } => "reason-text-too-long",
                TextError::Untrimmed => "reason-text-untrimmed",
                _ => "reason-text-characters",
            };
            invalid(format!("this text {reason}")).translated(id, &[])
        }
        E::Contests { .. } | E::Options { .. } | E::Limits { .. } | E::Seats { .. } => {
            let most = limit.unwrap_or_default().to_string();
            Problem::worded(Code::InvalidDefinition, "refusal-number-range", &[("most", &most)])
        }
        E::DuplicateOption { name, .. } => Problem::worded(Code::InvalidDefinition, "refusal-named-twice", &[("name", name)]),
        E::Method { method, reason, .. } => invalid(format!("{method} {reason}")).translated("reason-method", &[]),
        E::Settings { reason, .. } => invalid(reason.to_string()).translated("reason-method", &[]),
        E::Unreachable { reason, .. } => invalid((*reason).to_owned()).translated("reason-unreachable", &[]),
        E::Unsealable { reason, .. } => invalid(reason.to_string()).translated("reason-unsealable", &[]),
        E::Terms { reason } | E::Question { reason, .. } => {
            let problem = invalid((*reason).to_owned());
            match error.message_id() {
                Some(id) => problem.translated(id, &[]),
                None => problem,
            }
        }
        E::Bylaws { flaw, .. } => invalid(flaw.to_string()).caused_by(flaw.cause()),
        E::Trustees(reason) => {
            let problem = invalid(error.to_string());
            match reason {
                SetupError::Parameters(_) => problem.translated("reason-trustees", &[("most", &MAX_TRUSTEES.to_string())]),
                SetupError::Key { index, .. } => problem.translated("reason-trustee-key", &[("number", &index.to_string())]),
                SetupError::SameKey { index } => problem.translated("reason-same-key", &[("number", &index.to_string())]),
                _ => problem.translated("reason-trustee-keys", &[]),
            }
        }
        E::MinBallots => invalid(error.to_string()).translated("reason-min-ballots", &[]),
        E::Registrar(_) => invalid(error.to_string()).translated("reason-registrar", &[]),
        E::Times { .. } => invalid(error.to_string()).translated("reason-times", &[]),
        E::SameTrustee { name } => invalid(error.to_string()).translated("reason-same-trustee", &[("name", name)]),
        E::SealedBallot(_) | E::TooLong { .. } => invalid(error.to_string()).translated("reason-ballot-too-large", &[]),
        _ => invalid(error.to_string()),
    }
}

/// Returns the path in the request that an error is about, and the most that is allowed there.
fn locate(error: &DefinitionError, contests: &[Contest]) -> Option<(String, Option<usize>)> {
    use DefinitionError as E;
    let within = |contest: &usize, field: &str| format!("contests[{contest}].{field}");
    Some(match error {
        E::Text { field, reason } => {
            let field = if field.starts_with("trustees") { format!("sealing.{field}") } else { field.clone() };
            (field, if let TextError::TooLong { max, .. } = reason { Some(*max) } else { None })
        }
        E::Contests { .. } => ("contests".to_owned(), Some(MAX_CONTESTS)),
        E::Options { contest, .. } => (within(contest, "options"), Some(MAX_OPTIONS)),
        E::DuplicateOption { contest, .. } => (within(contest, "options"), None),
        E::Limits { contest, max, options, .. } if *max == 0 || usize::from(*max) > *options => {
            (within(contest, "max"), Some(*options))
        }
        E::Limits { contest, max, .. } => (within(contest, "min"), Some(usize::from(*max))),
        E::Seats { contest, most, .. } => (within(contest, "seats"), Some(*most)),
        E::Method { contest, .. } => {
            let misfit = contests.get(*contest).and_then(Misfit::of);
            (within(contest, misfit.map_or("method", Misfit::field)), misfit.and_then(Misfit::limit))
        }
        E::Settings { contest, .. } | E::Unsealable { contest, .. } => (within(contest, "method"), None),
        E::Unreachable { contest, .. } => (within(contest, "majority"), None),
        E::Question { contest, field, .. } => (within(contest, field), (*field == "attachments").then_some(MAX_ATTACHMENTS)),
        E::Bylaws { contest, flaw } => (within(contest, &format!("rules.{}", flaw.field)), None),
        E::Times { .. } => ("end_date".to_owned(), None),
        E::Trustees(_) | E::SameTrustee { .. } => ("sealing.trustees".to_owned(), None),
        E::MinBallots => ("sealing.min_ballots".to_owned(), None),
        E::SealedBallot(_) | E::TooLong { .. } => ("contests".to_owned(), None),
        _ => return None,
    })
}

/// Adds the members that stand beside [`ProblemBody`](super::ProblemBody) to the schema of a problem.
pub fn describe_fields(schema: &mut Value) {
    let field = "The path of the invalid field in the request, such as `contests[0].title`; with `invalid_definition`, `invalid_member`, `invalid_organisation` and `invalid_rules`.";
    let limit = "The most that `field` may have: bytes of UTF-8 for a text, items for a list, or else its value.";
    schema["properties"]["field"] = json!({"type": "string", "description": field});
    schema["properties"]["limit"] = json!({"type": "integer", "format": "uint64", "description": limit});
    let election = "The election that was set up in spite of the error; with `poll_unfinished`.";
    schema["properties"]["election_id"] = json!({"type": "string", "description": election});
    let translations = "The reason and the advice in whole sentences, by language, such as `de`; with many refusals that organisers get. Show `detail` for a language that is missing.";
    schema["properties"]["translations"] =
        json!({"type": "object", "additionalProperties": {"type": "string"}, "description": translations});
}

#[cfg(test)]
mod tests {
    use voting_core::count::bylaws::{Bylaws, Flaw, Limit};
    use voting_core::crypto::KeyError;
    use voting_core::election::CountMethodId;
    use voting_core::formats::rules::{RulesFile, check_labels};
    use voting_core::state::Refusal;

    use super::*;

    #[test]
    fn a_page_gets_sentences_without_the_path_and_the_detail_keeps_it() {
        let error = DefinitionError::Seats { contest: 1, seats: 9, most: 3 };
        let problem = Problem::from(error.clone());
        assert_eq!(problem.detail(), error.to_string());
        assert_eq!(problem.sentences()["en"], "The number must be between 1 and 3.");
        assert_eq!(problem.sentences()["de"], "Die Zahl muss zwischen 1 und 3 liegen.");

        let untrimmed = Problem::from(DefinitionError::Text { field: "title".to_owned(), reason: TextError::Untrimmed });
        assert_eq!(untrimmed.sentences()["de"], "Der Text beginnt oder endet mit einem Leerzeichen.");

        let flaw = Flaw::new("limits[0]", "no candidate has the label `employer`");
        let flawed = Problem::from(DefinitionError::Bylaws { contest: 0, flaw });
        assert_eq!(flawed.sentences()["en"], "No candidate has the label “employer”.");
    }

    fn german(error: DefinitionError) -> String {
        Problem::from(error).sentences()["de"].clone()
    }

    #[test]
    fn a_flaw_is_translated_and_still_equals_its_english() {
        let mut bylaws = Bylaws::default();
        bylaws.limits.push(Limit::at_most("employer", 1));
        let flaw = bylaws.check(&Contest::new("Board", CountMethodId::Approval, ["Ada", "Bob"])).unwrap_err();
        assert_eq!(flaw, Flaw::new("limits[0]", "no candidate has the label `employer`, so this rule would do nothing"));

        let sentences = Problem::from(DefinitionError::Bylaws { contest: 0, flaw }).sentences();
        assert_eq!(sentences.keys().collect::<Vec<_>>(), ["de", "en"]);
        assert_eq!(sentences["en"], "No candidate has the label “employer”, so this rule would do nothing.");
        assert_eq!(sentences["de"], "Niemand hat das Merkmal „employer“. Diese Regel hätte deshalb keine Wirkung.");
    }

    #[test]
    fn the_parts_and_lists_of_a_flaw_are_translated_too() {
        let rules = r#"
            conditions = [{ measure = "votes", needs = "1/3", only = ["region=Quay"] }]
            candidates = [{ name = "Ada", region = "North" }, { name = "Bob", region = "South" }]
        "#;
        let options = ["Ada".to_owned(), "Bob".to_owned()];
        let bylaws = RulesFile::read(rules.as_bytes()).unwrap().bylaws_for(&options).unwrap();
        let flaw = check_labels(&bylaws, &options).unwrap_err();
        assert_eq!(
            german(DefinitionError::Bylaws { contest: 0, flaw }),
            "Niemand hat „region=Quay“. Diese Bedingung würde deshalb für niemanden gelten. Es gibt nur „North“ und „South“. \
             Korrigieren Sie die Schreibweise, oder entfernen Sie die Regel."
        );
    }

    #[test]
    fn terms_questions_and_keys_are_refused_in_german() {
        let terms = DefinitionError::Terms { reason: "an open election has no key" };
        assert_eq!(german(terms.clone()), "Eine offene Wahl hat keinen Schlüssel.");
        assert_eq!(Problem::from(terms.clone()).sentences()["en"], "An open election has no key.");
        assert_eq!(Problem::from(Refusal::Definition(terms.clone())).sentences()["de"], german(terms));

        let question = DefinitionError::Question { contest: 0, field: "reopen", reason: "there is no such option" };
        assert_eq!(german(question), "Diese Option gibt es nicht.");
        let same_key = DefinitionError::Trustees(SetupError::SameKey { index: 2 });
        assert_eq!(german(same_key), "Der Schlüssel von Treuhänder 2 ist doppelt angegeben.");
        assert_eq!(german(DefinitionError::MinBallots), "Die Mindestzahl an Stimmzetteln muss 1 oder größer sein.");
        assert_eq!(
            german(DefinitionError::Registrar(KeyError::Weak)),
            "Der Schlüssel, der das Verzeichnis signiert, ist ungültig."
        );
    }
}
