//! Says what each phase means.
//!
//! A phase stays a string, and its values are an `x-extensible-enum`. With an `enum`, a generated client would fail at a phase that
//! a later version adds.

use serde_json::{Value, json};
use voting_core::election::Phase;

use super::fields;

/// Adds the schema `Phase`, and makes each field with an election's phase refer to it.
pub(super) fn describe(schemas: &mut Value) {
    // A key ceremony has phases of its own.
    for (_, _, field) in fields(schemas).filter(|(model, name, _)| *name == "phase" && *model != "CeremonyModel") {
        if let Some(keywords) = field.as_object_mut().filter(|keywords| keywords.contains_key("type")) {
            keywords.remove("type");
            keywords.insert("allOf".to_owned(), json!([{"$ref": "#/components/schemas/Phase"}]));
        }
    }
    let phases: Vec<Phase> = std::iter::successors(Some(Phase::Draft), |phase| phase.next()).chain([Phase::Cancelled]).collect();
    let meanings: String = phases.iter().map(|phase| format!("\n- `{phase}`: {}", meaning(*phase))).collect();
    let description = format!("The phase of an election, a meeting or a vote. Later versions may add phases.\n{meanings}");
    schemas["Phase"] = json!({"type": "string", "description": description, "x-extensible-enum": phases});
}

const fn meaning(phase: Phase) -> &'static str {
    match phase {
        Phase::Draft => "It is being prepared, and can still be changed. A meeting's vote is on the agenda.",
        Phase::Ready => "It is complete, but not announced yet. Its trustees, if it has any, make the key now.",
        Phase::Scheduled => "It is announced, and its questions and rules are fixed. Voting has not begun.",
        Phase::Open => "Voters can cast ballots. A meeting is in session, or adjourned.",
        Phase::Closed => "Voting has ended. The ballots are yet to be decrypted or counted.",
        Phase::Tallied => {
            "The count is certified, but not public. A result that would reveal votes stays here until it is released."
        }
        Phase::Published => "The result is public. This phase is final.",
        Phase::Cancelled => "It has ended without a result. This phase is final.",
    }
}
