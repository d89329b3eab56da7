//! Rewrites what is valid OpenAPI, but makes client generators drop or misread an operation.
//!
//! The measure is `openapi-python-client`, which `make test-python` runs.

use serde_json::{Map, Value, json};

use super::{fields, methods, released};

/// The one type of file that every generator knows.
const BYTES: &str = "application/octet-stream";
/// The only JSON that the framework describes.
const JSON: &str = "application/json; charset=utf-8";
/// Lists the fields that a model requires, unless its `motion` is true.
pub(crate) const REQUIRED_UNLESS_MOTION: &str = "x-required-unless-motion";

/// Rewrites the fields, requests and responses of a complete description.
pub(super) fn accommodate(spec: &mut Value) {
    let schemas = &mut spec["components"]["schemas"];
    for (model, name, field) in fields(schemas) {
        if !released::has_copied_model(model, name) {
            refer_plainly(field);
        }
    }
    spare_motions(&mut schemas["NewContest"]);
    let may_be_empty = without_required_fields(schemas);
    for operations in spec["paths"].as_object_mut().into_iter().flat_map(Map::values_mut) {
        // The middleware reads an empty `POST` as `{}`.
        if let Some(body) = operations.pointer_mut("/post/requestBody")
            && may_be_empty.contains(&body["content"][JSON]["schema"])
        {
            body["required"] = false.into();
        }
        for operation in methods(operations) {
            if let Some(body) = operation.get_mut("requestBody") {
                take_files_as_bytes(body);
            }
            let responses = operation["responses"].as_object_mut().into_iter().flat_map(Map::values_mut);
            responses.filter_map(|response| response.get_mut("content")?.as_object_mut()).for_each(give_files_as_bytes);
        }
    }
}

/// The framework repeats a field's description as a second part of `allOf`. Generators refuse that for an enum, and copy a model.
fn refer_plainly(field: &mut Value) {
    if let Some(parts) = field.get_mut("allOf").and_then(Value::as_array_mut) {
        parts.truncate(1);
    }
}

/// A motion needs neither a method nor options.
fn spare_motions(contest: &mut Value) {
    let spared = ["method", "options"];
    if let Some(required) = contest["required"].as_array_mut() {
        required.retain(|name| !spared.iter().any(|field| name == field));
    }
    contest[REQUIRED_UNLESS_MOTION] = json!(spared);
}

/// Returns a reference to each model that `{}` satisfies.
fn without_required_fields(schemas: &Value) -> Vec<Value> {
    let models = schemas.as_object().into_iter().flatten();
    let found = models.filter(|(_, schema)| schema["properties"].is_object() && schema["required"].is_null());
    found.map(|(name, _)| json!({"$ref": format!("#/components/schemas/{name}")})).collect()
}

/// A file is recognised by its bytes, so one content type serves. The others move to `x-file-types`, and into the description.
fn take_files_as_bytes(body: &mut Value) {
    let Some(content) = body["content"].as_object_mut().filter(|content| content.contains_key(BYTES)) else { return };
    let others: Vec<String> =
        content.iter().filter(|(kind, media)| *kind != BYTES && is_file(media)).map(|(kind, _)| kind.clone()).collect();
    if others.is_empty() {
        return;
    }
    content.retain(|kind, _| !others.contains(kind));
    let about = body["description"].as_str().unwrap_or_default();
    let description = format!("{about} A file may also be sent as `{}`.", others.join("`, `"));
    body["description"] = description.trim_start().into();
    body["x-file-types"] = others.into();
}

/// Generators read every `text/…` as text, and know no other file than [`BYTES`].
fn give_files_as_bytes(content: &mut Map<String, Value>) {
    if content.keys().all(|kind| kind.starts_with("text/")) {
        content.values_mut().for_each(|media| media["schema"] = json!({"type": "string"}));
    } else if let Some(file) = content.values().find(|media| is_file(media)).cloned() {
        content.insert(BYTES.to_owned(), file);
    }
}

fn is_file(media: &Value) -> bool {
    media["schema"]["format"] == "binary"
}
