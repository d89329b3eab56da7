//! Checks requests against the OpenAPI description, to name the invalid field and to suggest what was meant. The framework
//! reports only the expected type.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use poem_openapi::registry::MetaApi;
use serde_json::{Map, Value};
use voting_api::full::NewContest;
use voting_ballot_files::internal::syntax::words::{cut, nearest};

use crate::api::spec::generators::REQUIRED_UNLESS_MOTION;

/// The most unknown fields of an object that are compared with the known ones. Anybody can send a body with many thousands.
const MAX_COMPARED: usize = 20;

/// The API's operations and the schemas of their request bodies.
pub(crate) struct Schemas {
    /// By the first segment of their paths, which is never a parameter.
    operations: BTreeMap<String, Vec<Operation>>,
    /// Only [`Self::fault`] makes it.
    description: &'static LazyLock<Value>,
}

struct Operation {
    id: String,
    method: String,
    path: Template,
    /// The path as the description has it.
    described: String,
}

/// The segments of a path such as `/elections/{id}`, with `None` for each parameter. Every request is compared with many templates,
/// so they are split only once.
#[derive(Clone, PartialEq, Eq)]
struct Template(Vec<Option<String>>);

impl Template {
    fn of(described: &str) -> Self {
        Self(described.split('/').map(|segment| (!segment.starts_with('{')).then(|| segment.to_owned())).collect())
    }

    fn matches(&self, path: &[&str]) -> bool {
        self.0.len() == path.len()
            && self.0.iter().zip(path).all(|(literal, segment)| literal.as_ref().is_none_or(|literal| literal == segment))
    }

    fn parameters(&self) -> usize {
        self.0.iter().filter(|literal| literal.is_none()).count()
    }
}

impl Schemas {
    /// Lists the operations of `apis`, which `description` describes.
    pub(crate) fn new(apis: Vec<MetaApi>, description: &'static LazyLock<Value>) -> Self {
        let mut operations = BTreeMap::<String, Vec<Operation>>::new();
        for route in apis.into_iter().flat_map(|api| api.paths) {
            let related = operations.entry(route.path.split('/').nth(1).unwrap_or_default().to_owned()).or_default();
            related.extend(route.operations.iter().map(|operation| Operation {
                id: operation.operation_id.unwrap_or_default().to_owned(),
                method: operation.method.to_string(),
                path: Template::of(&route.path),
                described: route.path.clone(),
            }));
        }
        // As in the router, a literal segment takes precedence over a parameter.
        for related in operations.values_mut() {
            related.sort_by_cached_key(|one| (one.path.parameters(), one.described.clone(), one.method.clone()));
        }
        Self { operations, description }
    }

    /// Returns the path of each operation.
    pub(crate) fn paths(&self) -> impl Iterator<Item = String> {
        self.operations.values().flatten().map(|operation| operation.described.clone())
    }

    /// Returns the `Allow` header for a path.
    pub(crate) fn methods(&self, path: &str) -> String {
        let methods = self.operations_at(path).map(|Operation { method, .. }| if method == "GET" { "GET, HEAD" } else { method });
        methods.collect::<Vec<_>>().join(", ")
    }

    /// Returns the id of the operation that a request calls.
    pub(crate) fn operation_id(&self, method: &str, path: &str) -> Option<&str> {
        let method = if method == "HEAD" { "GET" } else { method };
        self.operations_at(path).find(|operation| operation.method == method).map(|operation| operation.id.as_str())
    }

    fn operations_at(&self, path: &str) -> impl Iterator<Item = &Operation> {
        let path = segments(path);
        let related = path.get(1).and_then(|first| self.operations.get(*first)).map_or(&[][..], Vec::as_slice);
        let mut rest = related.iter().skip_while(move |operation| !operation.path.matches(&path)).peekable();
        // The operations of one path stand together.
        let best = rest.peek().copied();
        rest.take_while(move |operation| best.is_some_and(|best| operation.path == best.path))
    }

    /// Describes the first field of `body` that does not match the schema, if any.
    pub(crate) fn fault(&self, method: &str, path: &str, media_type: &str, body: &[u8]) -> Option<String> {
        self.fault_of(self.body_schema(method, path, media_type)?, &serde_json::from_slice(body).ok()?, "")
    }

    /// Describes the unknown field `name`, with its place in `body` and the nearest known field if those can be found.
    pub(crate) fn unknown(&self, method: &str, path: &str, media_type: &str, body: &[u8], name: &str) -> String {
        let value: Value = serde_json::from_slice(body).unwrap_or_default();
        let found = self.body_schema(method, path, media_type).and_then(|schema| self.place_of(name, schema, &value));
        let (place, advice) = found.unwrap_or_default();
        match place.trim_start_matches('.') {
            "" => format!("unknown field `{name}`{advice}"),
            place => format!("{place}: unknown field `{name}`{advice}"),
        }
    }

    /// Finds the first object that has the field but should not. Returns its path within `value`, such as `.members[0]`, and the
    /// [`suggestion`] for the field.
    fn place_of(&self, field: &str, schema: &Value, value: &Value) -> Option<(String, String)> {
        let name = schema["$ref"].as_str().and_then(|name| name.rsplit('/').next());
        if let Some(schema) = name.and_then(|name| self.description["components"]["schemas"].get(name)) {
            return self.place_of(field, schema, value);
        }
        if let Some(parts) = schema["allOf"].as_array() {
            return parts.iter().find_map(|part| self.place_of(field, part, value));
        }
        if let Value::Array(items) = value {
            return items.iter().enumerate().find_map(|(at, item)| {
                let (place, advice) = self.place_of(field, &schema["items"], item)?;
                Some((format!("[{at}]{place}"), advice))
            });
        }
        let fields = value.as_object()?;
        let known = schema["properties"].as_object()?;
        if fields.contains_key(field) && !known.contains_key(field) {
            return Some((String::new(), suggestion(field, &absent(known, fields)).unwrap_or_default()));
        }
        fields.iter().find_map(|(name, value)| {
            let (place, advice) = self.place_of(field, known.get(name)?, value)?;
            Some((format!(".{name}{place}"), advice))
        })
    }

    fn body_schema(&self, method: &str, path: &str, media_type: &str) -> Option<&Value> {
        let operation = self.operations_at(path).find(|operation| operation.method == method)?;
        let content = &self.description["paths"][&operation.described][method.to_lowercase()]["requestBody"]["content"];
        let (_, json) = content.as_object()?.iter().find(|(kind, _)| kind.starts_with(media_type))?;
        json.get("schema")
    }

    fn fault_of(&self, schema: &Value, value: &Value, place: &str) -> Option<String> {
        let name = schema["$ref"].as_str().and_then(|name| name.rsplit('/').next());
        if let Some(schema) = name.and_then(|name| self.description["components"]["schemas"].get(name)) {
            return self.fault_of(schema, value, place);
        }
        if let Some(parts) = schema["allOf"].as_array() {
            return parts.iter().find_map(|part| self.fault_of(part, value, place));
        }
        let is = |kind: &str| {
            let place = if place.is_empty() { "the body" } else { place };
            Some(format!("{place} must be {kind}"))
        };
        match schema["type"].as_str()? {
            "object" => {
                let Value::Object(fields) = value else { return is("an object") };
                let within = |name: &str| if place.is_empty() { name.to_owned() } else { format!("{place}.{name}") };
                let also = schema[REQUIRED_UNLESS_MOTION].as_array();
                let completed = also.map(|_| NewContest::completed_json(value.clone()));
                let given = completed.as_ref().unwrap_or(value);
                let mut required = schema["required"].as_array().into_iter().chain(also).flatten().filter_map(Value::as_str);
                if let Some(name) = required.find(|name| given[*name].is_null()) {
                    // The framework stops at a missing field, and never gets to the misspelling that caused it.
                    let cause = misspelling(schema, fields).or_else(|| misspelling_in_rules(name, value));
                    return Some(format!("{} is missing{}", within(name), cause.unwrap_or_default()));
                }
                fields.iter().find_map(|(name, value)| {
                    let schema = schema["properties"].get(name).filter(|_| !value.is_null())?;
                    self.fault_of(schema, value, &within(name))
                })
            }
            "array" => {
                let Value::Array(items) = value else { return is("a list") };
                items.iter().enumerate().find_map(|(at, item)| self.fault_of(&schema["items"], item, &format!("{place}[{at}]")))
            }
            "string" => match schema["enum"].as_array() {
                Some(words) if !words.contains(value) => {
                    let words: Vec<&str> = words.iter().filter_map(Value::as_str).collect();
                    let advice = value.as_str().and_then(|typed| suggestion(typed, &words)).unwrap_or_default();
                    is(&format!("one of {}{advice}", words.join(", ")))
                }
                None if !value.is_string() => is("text"),
                _ => None,
            },
            "boolean" if !value.is_boolean() => is("true or false"),
            "integer" if !value.is_i64() && !value.is_u64() => is("a whole number"),
            "integer" if schema["format"].as_str().is_some_and(|format| !fits(format, value)) => is("a smaller number, from 0"),
            "number" if !value.is_number() => is("a number"),
            _ => None,
        }
    }
}

/// Returns the end of a message that suggests the known word nearest to `typed`, if one is near.
fn suggestion(typed: &str, known: &[&str]) -> Option<String> {
    nearest(typed, known).map(|word| format!("; did you mean `{word}`?"))
}

/// Returns the end of a message that names the first of an object's `fields` that looks misspelt.
fn misspelling(schema: &Value, fields: &Map<String, Value>) -> Option<String> {
    let known = schema["properties"].as_object()?;
    let candidates = absent(known, fields);
    let mut unknown = fields.keys().filter(|name| !known.contains_key(name.as_str())).take(MAX_COMPARED);
    unknown.find_map(|name| Some(format!(", and the field `{}` is unknown{}", cut(name), suggestion(name, &candidates)?)))
}

/// Like [`misspelling`], for the method, which a contest's rules may give in its place.
fn misspelling_in_rules(missing: &str, contest: &Value) -> Option<String> {
    let rules = contest["rules"].as_object().filter(|_| missing == "method")?;
    let mut others = rules.keys().filter(|name| name.as_str() != missing).take(MAX_COMPARED);
    others
        .find_map(|name| Some(format!(", and the field `{}` of its rules is unknown{}", cut(name), suggestion(name, &[missing])?)))
}

/// Returns the known fields that an object does not have. Only one of those can have been meant.
fn absent<'a>(known: &'a Map<String, Value>, fields: &Map<String, Value>) -> Vec<&'a str> {
    known.keys().map(String::as_str).filter(|name| !fields.contains_key(*name)).collect()
}

/// Whether `value` fits an unsigned integer format. True for all other formats.
fn fits(format: &str, value: &Value) -> bool {
    let Some(bits) = format.strip_prefix("uint").and_then(|bits| bits.parse::<u32>().ok()) else { return true };
    value.as_u64().is_some_and(|number| number.checked_shr(bits).unwrap_or(0) == 0)
}

fn segments(path: &str) -> Vec<&str> {
    path.trim_end_matches('/').split('/').collect()
}

#[cfg(test)]
mod tests {
    use poem_openapi::OpenApi;

    use super::*;
    use crate::api::Api;

    const JSON: &str = "application/json";

    #[test]
    fn routing_does_not_need_the_description() {
        static DESCRIPTION: LazyLock<Value> = LazyLock::new(|| panic!("the description was made"));
        let schemas = Schemas::new(<Api as OpenApi>::meta(), &DESCRIPTION);
        assert_eq!(schemas.operation_id("HEAD", "/elections/0a"), Some("getElection"));
        assert_eq!(schemas.methods("/elections"), "GET, HEAD, POST");
        assert!(schemas.paths().any(|path| path == "/auth/login"));
    }

    #[test]
    fn the_field_at_fault_is_named() {
        static DESCRIPTION: LazyLock<Value> = LazyLock::new(|| include_str!("../../openapi.json").parse().unwrap());
        let schemas = Schemas::new(<Api as OpenApi>::meta(), &DESCRIPTION);
        let fault = |method: &str, path: &str, body: &str| schemas.fault(method, path, JSON, body.as_bytes());
        let election = |contests: &str| {
            let body = format!(r#"{{"title": "x", "start_date": "x", "end_date": "x", "contests": {contests}}}"#);
            fault("POST", "/elections", &body).unwrap_or_default()
        };
        assert_eq!(fault("POST", "/elections", r#"{"start_date": "x"}"#).unwrap(), "title is missing");
        assert_eq!(
            fault("PUT", "/elections/0a", r#"{"title": 7, "start_date": "", "end_date": ""}"#).unwrap(),
            "title must be text"
        );
        assert_eq!(
            election(r#"[{"title": "x", "method": "borda", "options": [{"name": "a"}, {}]}]"#),
            "contests[0].options[1].name is missing"
        );
        assert_eq!(election(r#"[{"title": "x", "options": []}]"#), "contests[0].method is missing");
        assert_eq!(election(r#"[{"title": "x", "motion": true, "text": 7}]"#), "contests[0].text must be text");
        assert_eq!(election(r#"[{"title": "x", "method": "borda", "options": "a"}]"#), "contests[0].options must be a list");
        assert!(
            election(r#"[{"title": "x", "method": "stv", "options": []}]"#)
                .starts_with("contests[0].method must be one of plurality,")
        );
        for (seats, kind) in [
            ("\"2\"", "a whole number"),
            ("1.5", "a whole number"),
            ("70000", "a smaller number, from 0"),
            ("-1", "a smaller number, from 0"),
        ] {
            let fault = election(&format!(r#"[{{"title": "x", "method": "borda", "options": [], "seats": {seats}}}]"#));
            assert_eq!(fault, format!("contests[0].seats must be {kind}"));
        }
        assert_eq!(election(r#"[{"title": "x", "method": "borda", "options": [], "seats": null}]"#), "");
        assert_eq!(fault("POST", "/elections", "[]").unwrap(), "the body must be an object");
        assert_eq!(fault("POST", "/nowhere", "[]"), None);

        let unknown = |body: &str| schemas.unknown("POST", "/members", JSON, body.as_bytes(), "emial");
        assert_eq!(
            unknown(r#"{"members": [{"number": "1"}, {"emial": "a"}]}"#),
            "members[1]: unknown field `emial`; did you mean `email`?"
        );
        assert_eq!(unknown(r#"{"emial": "a"}"#), "unknown field `emial`");
    }

    #[test]
    fn a_misspelling_gets_a_suggestion() {
        static DESCRIPTION: LazyLock<Value> = LazyLock::new(|| include_str!("../../openapi.json").parse().unwrap());
        let schemas = Schemas::new(<Api as OpenApi>::meta(), &DESCRIPTION);
        for (body, expected) in [
            (r#"{"titel": "x"}"#, "title is missing, and the field `titel` is unknown; did you mean `title`?"),
            (r#"{"zzz": "x"}"#, "title is missing"),
            (
                r#"{"title": "x", "contests": [{"title": "x", "motoin": true}]}"#,
                "contests[0].method is missing, and the field `motoin` is unknown; did you mean `motion`?",
            ),
            (
                r#"{"title": "x", "contests": [{"title": "x", "options": [], "rules": {"metod": "stv"}}]}"#,
                "contests[0].method is missing, and the field `metod` of its rules is unknown; did you mean `method`?",
            ),
            (r#"{"title": "x", "contests": [{"title": "x", "rules": {"method": "stv"}}]}"#, "contests[0].options is missing"),
            (r#"{"title": "x", "secrecy": "secrt"}"#, "secrecy must be one of open, sealed, secret; did you mean `secret`?"),
            (r#"{"title": "x", "secrecy": 7}"#, "secrecy must be one of open, sealed, secret"),
        ] {
            assert_eq!(schemas.fault("POST", "/elections", JSON, body.as_bytes()).unwrap(), expected);
        }
    }
}
