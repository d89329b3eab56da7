//! Removes the defaults from the fields of responses.
//!
//! Such a field has `oai(default)` only because older gateways omit it. Client generators would take it for one that is always there.

use std::collections::BTreeSet;

use serde_json::Value;

/// The fields whose default is part of the published description. This list never grows.
const WITH_DEFAULT: &[(&str, &str)] = &[
    ("MeetingVote", "withdrawals"),
    ("MemberExport", "nominations"),
    ("MemberExport", "struck_from"),
    ("NoticeQuestion", "rules"),
    ("RulesReading", "cautions"),
    ("RunOffOffer", "barred"),
];

/// Removes the defaults of every model that no request contains.
pub(super) fn describe(spec: &mut Value) {
    let mut in_requests = BTreeSet::new();
    for path in spec["paths"].as_object().into_iter().flat_map(|paths| paths.values()) {
        for operation in path.as_object().into_iter().flat_map(|methods| methods.values()) {
            add_models(&operation["requestBody"], &spec["components"]["schemas"], &mut in_requests);
        }
    }
    for (model, schema) in spec["components"]["schemas"].as_object_mut().into_iter().flatten() {
        if in_requests.contains(model) {
            continue;
        }
        for (name, field) in schema.get_mut("properties").and_then(Value::as_object_mut).into_iter().flatten() {
            if let Some(field) = field.as_object_mut()
                && !WITH_DEFAULT.contains(&(model.as_str(), name.as_str()))
            {
                field.remove("default");
            }
        }
    }
}

/// Adds the models that `value` refers to, directly or through other models.
fn add_models(value: &Value, schemas: &Value, found: &mut BTreeSet<String>) {
    match value {
        Value::String(text) => {
            if let Some(model) = text.strip_prefix("#/components/schemas/")
                && found.insert(model.to_owned())
            {
                add_models(&schemas[model], schemas, found);
            }
        }
        Value::Array(items) => {
            for item in items {
                add_models(item, schemas, found);
            }
        }
        Value::Object(fields) => {
            for field in fields.values() {
                add_models(field, schemas, found);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_models_of_requests_keep_their_defaults() {
        let with_default = json!({"properties": {"list": {"default": []}}});
        let mut spec = json!({
            "paths": {"/things": {"post": {"requestBody": {"schema": {"$ref": "#/components/schemas/Request"}}}}},
            "components": {"schemas": {
                "Request": {"allOf": [{"$ref": "#/components/schemas/Part"}]},
                "Part": with_default,
                "Response": with_default,
            }},
        });
        describe(&mut spec);
        assert_eq!(spec["components"]["schemas"]["Part"], with_default);
        assert_eq!(spec["components"]["schemas"]["Response"], json!({"properties": {"list": {}}}));
    }
}
