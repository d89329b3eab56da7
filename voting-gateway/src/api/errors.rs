//! Describes the error responses once, in `components/responses`.
//!
//! The middleware can refuse any request, even if its handler never fails. So every operation refers to all of them.

use poem::http::StatusCode;
use poem_openapi::ApiResponse as _;
use poem_openapi::registry::Registry;
use serde_json::{Value, json};
use voting_gateway_base::problem::describe_fields;

use crate::released_problem::Problem;

/// Adds the error responses and their schemas, and refers to them wherever an operation has no response of its own for the status.
pub(super) fn describe(spec: &mut Value) {
    let mut registry = Registry::new();
    Problem::register(&mut registry);
    for (name, schema) in &registry.schemas {
        spec["components"]["schemas"][name] = json!(schema);
    }
    describe_fields(&mut spec["components"]["schemas"]["ProblemBody"]);
    // The Rust type is released and cannot grow.
    for name in ["code", "value", "other"] {
        let description = "As in `ListProblem`. Present if the line is one of a voter list.";
        spec["components"]["schemas"]["LineError"]["properties"][name] = json!({"type": "string", "description": description});
    }
    for response in Problem::meta().responses {
        let Some(status) = response.status.and_then(|status| StatusCode::from_u16(status).ok()) else { continue };
        let name = status.canonical_reason().unwrap_or(status.as_str()).replace(' ', "");
        spec["components"]["responses"][&name] = json!(response);
        let reference = json!({"$ref": format!("#/components/responses/{name}")});
        for operation in members(&mut spec["paths"]).flat_map(members) {
            if let Some(responses) = operation.get_mut("responses").and_then(Value::as_object_mut) {
                responses.entry(status.as_str()).or_insert_with(|| reference.clone());
            }
        }
    }
}

fn members(object: &mut Value) -> impl Iterator<Item = &mut Value> {
    object.as_object_mut().into_iter().flat_map(|members| members.values_mut())
}
