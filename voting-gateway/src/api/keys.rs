//! Describes the header `Idempotency-Key`, which the middleware reads and no handler declares.

use serde_json::{Value, json};

use crate::idempotency::MAX_KEY_BYTES;
use crate::idempotency::operations::{Handling, handling};

const RECORDED: &str = "Makes the request safe to repeat for 24 hours: a repetition gets the first response, and does nothing. With \
                        a different request, the response is 422 `idempotency_key_reused`.";
const NAMES_ID: &str = "Makes the request safe to repeat at any time: the same key from the same account returns what the first \
                        request created, in its current state. With a different body, the response is 422 `idempotency_key_reused`.";

/// Gives every `POST` operation either the header, or the reason why it ignores it.
pub(super) fn describe(spec: &mut Value) {
    spec["components"]["parameters"]["IdempotencyKey"] = parameter(RECORDED);
    let paths = spec["paths"].as_object_mut().into_iter().flat_map(|paths| paths.values_mut());
    for operation in paths.filter_map(|methods| methods.get_mut("post")) {
        let key = match handling(operation["operationId"].as_str().unwrap_or_default()) {
            Handling::Resumed | Handling::AtMostOnce => json!({"$ref": "#/components/parameters/IdempotencyKey"}),
            // Released clients look for its name here, and follow no reference.
            Handling::NamesId => parameter(NAMES_ID),
            Handling::Ignored(reason) => {
                operation["x-ignores-idempotency-key"] = reason.into();
                continue;
            }
        };
        match operation["parameters"].as_array_mut() {
            Some(parameters) => parameters.push(key),
            None => operation["parameters"] = json!([key]),
        }
    }
}

fn parameter(meaning: &str) -> Value {
    let description = format!("{meaning} Up to {MAX_KEY_BYTES} visible ASCII characters, such as a UUID.");
    json!({"name": "Idempotency-Key", "in": "header", "required": false, "description": description, "schema": {"type": "string"}})
}
