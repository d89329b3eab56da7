//! Keeps the description within what client generators accept. `make test-python` runs a real one, but only in the slow tier.

use serde_json::{Value, json};

const BYTES: &str = "application/octet-stream";

fn description() -> Value {
    serde_json::from_str(include_str!("../openapi.json")).unwrap()
}

fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Returns the model's name, the name and the schema of every field.
fn fields(spec: &Value) -> Vec<(&str, &str, &Value)> {
    let mut found = Vec::new();
    for (model, schema) in entries(&spec["components"]["schemas"]) {
        found.extend(entries(&schema["properties"]).map(|(name, field)| (model.as_str(), name.as_str(), field)));
    }
    found
}

fn is_json(kind: &str) -> bool {
    kind.starts_with("application/json") || kind.ends_with("+json")
}

#[test]
fn no_field_needs_a_class_that_a_generator_cannot_make() {
    let spec = description();
    let schemas = &spec["components"]["schemas"];
    for (model, name, field) in fields(&spec) {
        let has_parts = field["allOf"].as_array().is_some_and(|parts| parts.len() > 1);
        if has_parts {
            let part = field["allOf"][0]["$ref"].as_str().and_then(|reference| reference.rsplit('/').next()).unwrap();
            assert!(schemas[part]["properties"].is_object(), "{model}.{name} extends {part}, which has no fields");
        }
        if has_parts || field["type"] == "object" || field["enum"].is_array() {
            let class = format!("{model}{name}").replace('_', "");
            let taken = entries(schemas).find(|(other, _)| other.replace('_', "").eq_ignore_ascii_case(&class));
            assert!(taken.is_none(), "the class of {model}.{name} would have the name of a model");
        }
    }
}

#[test]
fn a_generated_client_can_send_every_body_and_read_every_response() {
    let spec = description();
    for (_, operation) in entries(&spec["paths"]).flat_map(|(_, methods)| entries(methods)) {
        let id = operation["operationId"].as_str().unwrap();
        assert!(operation["tags"].is_null(), "a tag would move {id} to another module");
        for (kind, _) in entries(&operation["requestBody"]["content"]) {
            assert!(is_json(kind) || [BYTES, "application/x-www-form-urlencoded"].contains(&kind.as_str()), "{id} takes {kind}");
        }
        for (status, response) in entries(&operation["responses"]).filter(|(_, response)| response["content"].is_object()) {
            // The generator reads the first type that it knows.
            let known =
                entries(&response["content"]).find(|(kind, _)| is_json(kind) || *kind == BYTES || kind.starts_with("text/"));
            let (kind, media) = known.unwrap_or_else(|| panic!("{id} {status} cannot be read"));
            assert_eq!(media["schema"]["format"] == "binary", kind == BYTES, "{id} {status} as {kind}");
            let is_mixed = is_json(kind) && entries(&response["content"]).any(|(other, _)| !is_json(other));
            // Its sheet is also `getAttendanceSheet`.
            assert!(!is_mixed || id == "listMeetingMembers", "{id} gives JSON or a file: make it two operations");
        }
    }
}

/// The gateway tells a date by its name, and this test by its description. The tests' client checks the values.
#[test]
fn every_date_has_its_format() {
    let spec = description();
    let starts = ["When ", "Time of ", "The time of ", "The time at ", "Its time", "The last moment", "The start of ", "Since "];
    for (model, name, field) in fields(&spec).into_iter().filter(|(_, _, field)| field["type"] == "string") {
        let text = field["description"].as_str().unwrap_or_default();
        let is_date = name.ends_with("_at") || name.ends_with("_date") || starts.iter().any(|start| text.starts_with(start));
        assert!(!is_date || field["format"] == "date-time", "{model}.{name}: end its name in `_at`, or say `RFC 3339`");
    }
}

#[test]
fn phases_are_explained_and_may_grow() {
    let spec = description();
    let phase = &spec["components"]["schemas"]["Phase"];
    let names = ["draft", "ready", "scheduled", "open", "closed", "tallied", "published", "cancelled"];
    assert_eq!((&phase["type"], &phase["enum"], &phase["x-extensible-enum"]), (&json!("string"), &Value::Null, &json!(names)));
    assert!(names.iter().all(|name| phase["description"].as_str().unwrap().contains(&format!("- `{name}`: "))));
    for (model, _, field) in fields(&spec).into_iter().filter(|(model, name, _)| *name == "phase" && *model != "CeremonyModel") {
        assert_eq!(field["allOf"], json!([{"$ref": "#/components/schemas/Phase"}]), "{model}");
    }
}

#[test]
fn what_the_gateway_fills_in_is_not_required() {
    let spec = description();
    assert_eq!(spec["components"]["schemas"]["NewContest"]["required"], json!(["title"]));
    assert_eq!(spec["paths"]["/elections/{id}/close"]["post"]["requestBody"]["required"], false);
    assert_eq!(spec["paths"]["/elections"]["post"]["requestBody"]["required"], true);
}
