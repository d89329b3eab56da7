//! The API stays compatible with every released `tests/released/N/openapi.json`.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

const RELEASED: [(&str, &str); 4] = [
    ("1", include_str!("../../tests/released/1/openapi.json")),
    ("ef10e48b", include_str!("../../tests/released/ef10e48b/openapi.json")),
    ("2bb13a85", include_str!("../../tests/released/2bb13a85/openapi.json")),
    ("ffadef18", include_str!("../../tests/released/ffadef18/openapi.json")),
];

/// A false positive: a trustee's key is optional in requests, whose type this response shares, but every response has it.
const STILL_THERE: [&str; 1] = ["get /network 200.trustees.trustees[].\"key\" is required on one side alone"];

/// The side that writes a value, which determines the changes that are compatible.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Writer {
    Caller,
    Gateway,
}

/// A released description, the current one, and the incompatibilities found.
struct Comparison<'a> {
    old: &'a Value,
    new: &'a Value,
    gone: Vec<String>,
    /// The schemas already compared, so that recursive ones terminate.
    seen: BTreeSet<(Writer, &'a str)>,
}

fn object(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Resolves a schema reference.
fn resolved<'a>(spec: &'a Value, schema: &'a Value) -> &'a Value {
    match schema["$ref"].as_str().or_else(|| schema["allOf"][0]["$ref"].as_str()) {
        Some(name) => &spec["components"]["schemas"][name.rsplit('/').next().unwrap()],
        None => schema,
    }
}

impl<'a> Comparison<'a> {
    fn schema(&mut self, by: Writer, place: &str, old: &'a Value, new: &'a Value) {
        let name = old["$ref"].as_str().or_else(|| old["allOf"][0]["$ref"].as_str());
        if name.is_some_and(|name| !self.seen.insert((by, name))) {
            return;
        }
        // A value that had no schema may get one.
        if object(old).all(|(keyword, _)| keyword == "description") {
            return;
        }
        let (old, new) = (resolved(self.old, old), resolved(self.new, new));
        if old["type"] != new["type"] {
            self.gone.push(format!("{place} was {} and is {}", old["type"], new["type"]));
        }
        for (name, old) in object(&old["properties"]) {
            match new["properties"].get(name) {
                Some(new) => self.schema(by, &format!("{place}.{name}"), old, new),
                None => self.gone.push(format!("{place}.{name}")),
            }
        }
        let (must, may) = if by == Writer::Caller { (new, old) } else { (old, new) };
        let missing = list(&must["required"]).iter().filter(|name| !list(&may["required"]).contains(name));
        self.gone.extend(missing.map(|name| format!("{place}.{name} is required on one side alone")));
        if by == Writer::Caller {
            let words = list(&old["enum"]).iter().filter(|word| !list(&new["enum"]).contains(word));
            self.gone.extend(words.map(|word| format!("{place} may not be {word}")));
        }
        if old["items"].is_object() {
            self.schema(by, &format!("{place}[]"), &old["items"], &new["items"]);
        }
    }

    fn content(&mut self, by: Writer, place: &str, old: &'a Value, new: &'a Value) {
        for (kind, old) in object(&old["content"]) {
            match new["content"].get(kind) {
                Some(new) => self.schema(by, place, &old["schema"], &new["schema"]),
                None if list(&new["x-file-types"]).iter().any(|listed| listed == kind) => {}
                None => self.gone.push(format!("{place} as {kind}")),
            }
        }
    }

    fn operation(&mut self, place: &str, old: &'a Value, new: &'a Value) {
        let named = |parameter: &Value| (parameter["name"].clone(), parameter["in"].clone());
        let parameters = |operation: &'a Value| list(&operation["parameters"]);
        for old in parameters(old) {
            match parameters(new).iter().find(|new| named(new) == named(old)) {
                Some(new) => self.schema(Writer::Caller, &format!("{place} {}", old["name"]), &old["schema"], &new["schema"]),
                None => self.gone.push(format!("{place} {}", old["name"])),
            }
        }
        let more = parameters(new)
            .iter()
            .filter(|new| new["required"] == true && !parameters(old).iter().any(|old| named(old) == named(new)));
        self.gone.extend(more.map(|parameter| format!("{place} without {}", parameter["name"])));
        self.content(Writer::Caller, place, &old["requestBody"], &new["requestBody"]);
        for (status, old) in object(&old["responses"]).filter(|(status, _)| status.starts_with('2')) {
            self.content(Writer::Gateway, &format!("{place} {status}"), old, &new["responses"][status]);
        }
    }
}

/// Returns the changes that would break clients of `old`.
fn gone(old: &Value, new: &Value) -> Vec<String> {
    let mut compared = Comparison { old, new, gone: Vec::new(), seen: BTreeSet::new() };
    for (path, methods) in object(&old["paths"]) {
        for (method, operation) in object(methods) {
            let place = format!("{method} {path}");
            match new["paths"][path].get(method) {
                Some(new) => compared.operation(&place, operation, new),
                None => compared.gone.push(place),
            }
        }
    }
    compared.gone
}

#[test]
fn clients_of_released_versions_find_everything_as_it_was() {
    let new: Value = serde_json::from_str(include_str!("../openapi.json")).unwrap();
    for (version, old) in RELEASED {
        let old: Value = serde_json::from_str(old).unwrap();
        let mut gone = gone(&old, &new);
        gone.retain(|gone| !STILL_THERE.contains(&gone.as_str()));
        assert!(gone.is_empty(), "clients of version {version} miss:\n{}", gone.join("\n"));
    }
}

#[test]
fn whatever_disappears_is_named() {
    let new: Value = serde_json::from_str(include_str!("../openapi.json")).unwrap();
    type Change = fn(&mut Map<String, Value>);
    let changes: [(&str, Change); 5] = [
        ("get /elections", |spec| drop(spec["paths"]["/elections"].as_object_mut().unwrap().remove("get"))),
        (".hasVoted", |spec| {
            drop(spec["components"]["schemas"]["ElectionListItem"]["properties"].as_object_mut().unwrap().remove("hasVoted"));
        }),
        ("may not be \"borda\"", |spec| {
            spec["components"]["schemas"]["Method"]["enum"].as_array_mut().unwrap().retain(|word| word != "borda");
        }),
        ("\"seats\" is required", |spec| {
            spec["components"]["schemas"]["NewContest"]["required"].as_array_mut().unwrap().push("seats".into());
        }),
        (".title was \"string\"", |spec| {
            spec["components"]["schemas"]["NewElection"]["properties"]["title"]["type"] = "integer".into()
        }),
    ];
    for (named, change) in changes {
        let mut changed = new.clone();
        change(changed.as_object_mut().unwrap());
        let gone = gone(&new, &changed);
        assert!(gone.iter().any(|one| one.contains(named)), "{named}: {gone:?}");
    }
}
