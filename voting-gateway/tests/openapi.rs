//! Checks that the API's description and error codes are complete, and that the files generated from Rust are current.

use std::collections::HashSet;
use std::fmt;
use std::path::Path;

use reqwest::Method;
use serde::de::{DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};
use serde_json::{Value, json};
use voting_gateway::CODES;

use crate::support::Gateway;
use crate::support::described::{Description, Validator};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_description_is_complete_and_unambiguous() {
    let gateway = Gateway::start().await;
    let served = fetch(&gateway, "/openapi.json").await;
    let served_spec: Value = serde_json::from_str(&served).unwrap();
    NoDuplicates.deserialize(&mut serde_json::Deserializer::from_str(&served)).unwrap();

    let mut ids = HashSet::new();
    let mut models = Vec::new();
    for (path, methods) in served_spec["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            let text = |name: &str| operation[name].as_str().unwrap_or_default().to_owned();
            assert!(!text("summary").is_empty(), "{method} {path} has a summary");
            assert!(!text("operationId").is_empty() && ids.insert(text("operationId")), "{method} {path} has an id of its own");
            assert!(operation["security"].is_array(), "{method} {path} says whether it needs a session");
            assert!(operation["responses"].as_object().is_some_and(|answers| !answers.is_empty()), "{method} {path}");
            assert_eq!(operation["responses"]["429"], json!({"$ref": "#/components/responses/TooManyRequests"}), "{method} {path}");
        }
        references(methods, &mut models);
    }
    assert!(ids.len() >= 25, "{}", ids.len());
    assert_eq!(served_spec["components"]["securitySchemes"]["session"]["scheme"], "bearer");
    references(&served_spec["components"], &mut models);
    for model in models {
        assert!(served_spec.pointer(model.strip_prefix('#').unwrap()).is_some_and(Value::is_object), "{model} is described");
    }
    // Other tests compile only the schemas that they meet.
    let names = served_spec["components"]["schemas"].as_object().unwrap().keys();
    let all: Vec<Value> = names.map(|name| json!({"$ref": format!("#/components/schemas/{name}")})).collect();
    Validator::compile(&json!({"anyOf": all}), &served_spec);
    gateway.stop().await;
}

/// Every test's client makes this check. Here it gets wrong responses, to show that it can fail.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_response_that_differs_from_the_description_is_noticed() {
    const JSON: &str = "application/json";
    let gateway = Gateway::start().await;
    let id = gateway.open(&gateway.login("admin").await, |election| election["results"] = json!("public")).await;
    let path = format!("/elections/{id}/results");
    let (_, running) = gateway.get(&path, None).await;
    assert_eq!(running.pointer("/candidates/0/total"), Some(&Value::Null), "released clients get a null here");

    let check = |status, kind, body: &Value| Description::check(&Method::GET, &path, status, kind, body.to_string().as_bytes());
    let with = |pointer, value| {
        let mut changed = running.clone();
        *changed.pointer_mut(pointer).unwrap() = value;
        changed
    };
    check(200, JSON, &with("/candidates/0/share", Value::Null)).unwrap();
    for (status, kind, body) in [
        (201, JSON, running.clone()),
        (200, "text/plain", running.clone()),
        (200, "", Value::Null),
        (404, "application/problem+json", json!({})),
        (200, JSON, with("/candidates/0/name", Value::Null)),
        (200, JSON, with("/candidates/0/share", json!(50))),
        (200, JSON, with("/contests/0/method", json!("dice"))),
    ] {
        assert!(check(status, kind, &body).is_err(), "{status} {kind} {body}");
    }
    let (_, problem) = gateway.get("/nothing", None).await;
    Description::check(&Method::GET, "/network", 404, "application/problem+json", problem.to_string().as_bytes()).unwrap();
    gateway.stop().await;
}

/// Client generators take a field with a default for one that is always there.
#[test]
fn what_older_gateways_omit_has_no_default() {
    let spec: Value = serde_json::from_str(include_str!("../openapi.json")).unwrap();
    for (model, schema) in spec["components"]["schemas"].as_object().unwrap() {
        for (name, field) in schema["properties"].as_object().into_iter().flatten() {
            let is_later = field["description"].as_str().is_some_and(|text| text.contains("older gateways"));
            assert!(
                !is_later || field.get("default").is_none(),
                "{model}.{name}: older gateways omit it, so it must not have a default"
            );
        }
    }
}

#[test]
fn every_field_has_a_type() {
    let spec: Value = serde_json::from_str(include_str!("../openapi.json")).unwrap();
    let is_typed = |schema: &Value| ["type", "$ref", "allOf"].iter().any(|keyword| schema.get(keyword).is_some());
    for (model, schema) in spec["components"]["schemas"].as_object().unwrap() {
        for (name, field) in schema["properties"].as_object().into_iter().flatten() {
            assert!(is_typed(field) && field.get("items").is_none_or(is_typed), "{model}.{name}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_code_is_documented() {
    let gateway = Gateway::start().await;
    let page = fetch(&gateway, "/docs").await;
    let section = between(&page, "<h2 id=\"errors\">Errors</h2>", "<h2");
    assert!(section.contains("<li><code>429</code> The caller has exceeded a rate limit."), "{section}");
    assert_eq!(page.matches("<li><code>429</code>").count(), 1, "error responses are stated once");
    let table = between(section, "<tbody>", "</tbody>").replace("<code>", "`").replace("</code>", "`").replace("&#39;", "'");
    let documented: Vec<&str> = table.split_terminator("</tr>").collect();
    let expected: Vec<String> =
        CODES.iter().map(|(code, status, meaning)| format!("<tr><td>`{code}`</td><td>{status}</td><td>{meaning}</td>")).collect();
    assert_eq!(documented, expected);
    let distinct: HashSet<&str> = CODES.iter().map(|(code, ..)| *code).collect();
    assert_eq!(distinct.len(), expected.len(), "a code has one meaning");
    gateway.stop().await;
}

/// Refusals carry data and cannot be enumerated, so this reads the string literals in their `code` methods.
#[test]
fn every_refusal_of_the_ledger_has_a_code() {
    let core = Path::new(env!("CARGO_MANIFEST_DIR")).join("../voting-core/src");
    for module in [
        "entry/verified",
        "state/refusal",
        "state/refusal/correction",
        "state/refusal/determination",
        "sealed/ceremony/error",
        "sealed/decrypt",
        "sealed/group",
        "sealed/refusal",
        "sealed/seal",
    ] {
        let source = std::fs::read_to_string(core.join(module).with_extension("rs")).unwrap();
        let codes: Vec<&str> = between(&source, "fn code(", "\n    }").split('"').skip(1).step_by(2).collect();
        assert!(!codes.is_empty(), "{module} has no codes");
        for code in codes {
            assert!(CODES.iter().any(|(known, ..)| *known == code), "`{code}` of {module} is missing in codes.rs");
        }
    }
}

/// Each test compares a committed file with its source in Rust. `make generate` runs them to rewrite the files.
mod generated {
    use std::fmt::Display;
    use std::path::Path;

    use serde::de::{DeserializeOwned, DeserializeSeed as _};
    use serde_json::{Value, json};
    use voting_core::count::bylaws::FurtherMethod;
    use voting_core::count::{STATUTES, Setting, Settings, Step, internal};
    use voting_core::election::{BallotForm, CountMethodId, Phase};
    use voting_core::sealed::ceremony::CeremonyPhase;
    use voting_core::{count, election, sealed, state};
    use voting_gateway::api::{CannotVoteReason, FileKind, MAX_BALLOT_FILE_BYTES, ServerReason};
    use voting_gateway::testing::voter_list_fields;
    use voting_gateway_accounts::accounts::MIN_PASSWORD_CHARS;
    use voting_gateway_base::limits::{MAX_PAGE_LEN, MAX_TOKEN_DAYS};
    use voting_gateway_nominations::nominations::MAX_WORDS;
    use voting_gateway_office::erasure::MAX_RETENTION_DAYS;

    use super::{NoDuplicates, fetch};
    use crate::support::Gateway;

    /// The environment variable that makes the tests rewrite their files.
    const REGENERATE: &str = "REGENERATE_OPENAPI";

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_committed_description_is_the_one_served() {
        let gateway = Gateway::start().await;
        let served = fetch(&gateway, "/openapi.json").await;
        assert!(served == voting_gateway::testing::description(&gateway.state));
        let committed = read_or_rewrite("openapi.json", &served);
        let parse = |text| serde_json::from_str::<Value>(text).unwrap();
        assert_eq!(parse(&committed), parse(&served), "openapi.json is stale: run `make generate`");
        NoDuplicates.deserialize(&mut serde_json::Deserializer::from_str(&committed)).unwrap();
        gateway.stop().await;
    }

    #[test]
    fn the_forms_have_every_method_setting_and_statute() {
        let by_method =
            |value: fn(CountMethodId) -> String| object(CountMethodId::ALL.map(|method| (method.as_str(), value(method))));
        let methods = CountMethodId::ALL.map(CountMethodId::as_str);
        let paper: Vec<&str> =
            Setting::ALL.iter().filter(|setting| setting.is_paper_only()).map(|setting| setting.name()).collect();
        let statutes = STATUTES.iter().map(|statute| (statute.name, quote(statute.method.as_str())));
        let carriers = FurtherMethod::ALL.iter().map(|method| (method.as_str(), quote(method.carrier().as_str())));
        check_typescript(
            "web/sdk/src/api/counting.ts",
            &[
                ("METHODS", "All count methods. A method's index is its byte in signed definitions.", list(&methods)),
                ("TITLES", "The English title of each method.", by_method(|method| quote(method.title()))),
                (
                    "DESCRIPTIONS",
                    "Each method in one English sentence.",
                    by_method(|method| quote(&format!("{}.", method.about()))),
                ),
                ("FACTS", "The ballot form and the properties of each method.", by_method(facts)),
                ("SETTINGS", "Each method's settings and their values: `N` is any number, `NAMES` are names.", by_method(settings)),
                ("PAPER_SETTINGS", "Settings that apply only to paper ballots.", list(&paper)),
                ("STATUTES", "The method of each statute.", object(statutes)),
                ("CARRIERS", "Each method that only own rules can choose, and the method whose ballot it uses.", object(carriers)),
            ],
        );
    }

    /// The OpenAPI description has these names as plain strings.
    #[test]
    fn the_web_application_has_every_phase_step_and_field() {
        let phases = variants::<Phase>(json!("?"));
        let mut ceremony = variants::<CeremonyPhase>(json!("?"));
        assert_eq!(ceremony.pop(), Some(CeremonyPhase::Done.to_string()));
        let reasons = variants::<CannotVoteReason>(json!("?"));
        let rounds = variants::<Step>(json!({"kind": "?"}));
        check_typescript(
            "web/sdk/src/api/names.ts",
            &[
                (
                    "PHASES",
                    "An election's phases in chronological order, which is also their order in canonical bytes.",
                    list(&phases),
                ),
                ("CANNOT_VOTE_REASONS", "The reasons why someone cannot vote.", list(&reasons)),
                ("CEREMONY_STEPS", "The steps of a key ceremony, in order.", list(&ceremony)),
                ("ROUND_STEPS", "The actions that a round of a count can take.", list(&rounds)),
                ("VOTER_LIST_FIELDS", "The fields that a column of a voter list can hold.", list(&voter_list_fields())),
            ],
        );
    }

    #[test]
    fn the_web_application_reads_the_names_of_answers_as_the_count_does() {
        let names = [internal::YES, internal::NO, internal::ABSTENTIONS].map(|words| words.join("|"));
        let beginnings = |words: &[&str]| format!("/^({})/i", words.join("|").replace('\'', "['’]"));
        check_typescript(
            "web/sdk/src/api/words.ts",
            &[
                (
                    "NAMES",
                    "The names of a yes, of a no and of an abstention. Bars separate them, because every ballot loads them.",
                    list(&names),
                ),
                ("NONE_OF_THESE", "How the names begin that reject all candidates.", beginnings(internal::NONE_OF_THESE)),
                ("ABSTAINING", "How longer names of an abstention begin.", beginnings(internal::ABSTAINING)),
            ],
        );
    }

    #[test]
    fn the_forms_have_the_limits_of_the_ledger_and_the_gateway() {
        check_typescript(
            "web/sdk/src/api/limits.ts",
            &[
                ("MAX_TITLE_BYTES", "The longest title or name.", election::MAX_TITLE_BYTES.to_string()),
                ("MAX_DESCRIPTION_BYTES", "The longest description.", election::MAX_DESCRIPTION_BYTES.to_string()),
                ("MAX_TEXT_BYTES", "The longest text of a question.", election::MAX_TEXT_BYTES.to_string()),
                ("MAX_CONTESTS", "The most questions of an election.", election::MAX_CONTESTS.to_string()),
                ("MAX_OPTIONS", "The most options or seats of a question.", election::MAX_OPTIONS.to_string()),
                ("MAX_RANKED_OPTIONS", "The most options of a ranking.", election::MAX_RANKED_OPTIONS.to_string()),
                ("MAX_ATTACHMENTS", "The most attachments of a question.", election::MAX_ATTACHMENTS.to_string()),
                ("MAX_PROXIES_HELD", "The highest limit on a holder's proxies.", election::MAX_PROXIES_HELD.to_string()),
                (
                    "DEFAULT_MIN_BALLOTS",
                    "The fewest ballots that are decrypted.",
                    election::Trustees::DEFAULT_MIN_BALLOTS.to_string(),
                ),
                ("MAX_MEETING_ROLL", "The most members of a meeting.", state::MAX_MEETING_ROLL.to_string()),
                ("MAX_DENOMINATOR", "The largest denominator of a majority.", count::MAX_DENOMINATOR.to_string()),
                ("MAX_TERM", "The largest term of a fraction in own rules.", internal::MAX_TERM.to_string()),
                ("MAX_ITEMS", "The most own rules of one kind.", internal::MAX_ITEMS.to_string()),
                ("MAX_TRUSTEES", "The most trustees of an election.", sealed::MAX_TRUSTEES.to_string()),
                ("MAX_SEALED_BALLOT_BYTES", "The largest sealed ballot.", sealed::MAX_SEALED_BALLOT_BYTES.to_string()),
                ("MAX_MIXED_OPTIONS", "The most options of a secret ranking.", sealed::mix::MAX_MIXED_OPTIONS.to_string()),
                ("MAX_MIXED_BALLOTS", "The most voters of a secret ranking.", sealed::mix::MAX_MIXED_BALLOTS.to_string()),
                ("MAX_BALLOT_FILE_BYTES", "The largest file of paper ballots.", MAX_BALLOT_FILE_BYTES.to_string()),
                ("MAX_PHOTO_BYTES", "The largest photo.", FileKind::Photo.max_bytes().to_string()),
                ("MAX_PDF_BYTES", "The largest PDF.", FileKind::Pdf.max_bytes().to_string()),
                ("MAX_STATEMENT_BYTES", "The longest statement.", FileKind::Statement.max_bytes().to_string()),
                ("MAX_PAGE_LEN", "The largest page of a list.", MAX_PAGE_LEN.to_string()),
                ("MAX_TOKEN_DAYS", "The longest life of a token.", MAX_TOKEN_DAYS.to_string()),
                ("MIN_PASSWORD_CHARS", "The shortest password.", MIN_PASSWORD_CHARS.to_string()),
                ("MAX_RETENTION_DAYS", "The longest retention period.", MAX_RETENTION_DAYS.to_string()),
                ("MAX_WORDS", "The highest word limit of a nomination.", MAX_WORDS.to_string()),
            ],
        );
    }

    #[test]
    fn the_web_application_knows_why_a_server_cancels() {
        let reasons = ServerReason::ALL.map(|reason| (kebab_case(&format!("{reason:?}")), quote(reason.as_str())));
        let comment = "The sentences with which a server cancels a vote on the ledger. They never change.";
        check_typescript("web/sdk/src/api/reasons.ts", &[("SERVER_REASONS", comment, object(reasons))]);
    }

    /// Returns a file's content, after replacing it with `current` if [`REGENERATE`] is set.
    fn read_or_rewrite(path: &str, current: &str) -> String {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
        if std::env::var_os(REGENERATE).is_some() {
            std::fs::write(&file, current).unwrap();
        }
        std::fs::read_to_string(file).unwrap()
    }

    /// Checks that a file exports exactly these constants, each given as name, comment and value.
    fn check_typescript(path: &str, constants: &[(&str, &str, String)]) {
        let mut text = "/** Generated by `make generate` (voting-gateway/tests/openapi.rs). Do not edit. */\n".to_owned();
        for (name, comment, value) in constants {
            let is_pattern = value.starts_with('/');
            let assertion = if is_pattern { "" } else { " as const" };
            text += &format!("\n/** {comment} */\nexport const {name} = {value}{assertion};\n");
        }
        assert_eq!(read_or_rewrite(path, &text), text, "{path} is stale: run `make generate`");
    }

    /// Returns the names of an enum's variants in order. Serde lists them when it refuses the `unknown` variant.
    fn variants<T: DeserializeOwned>(unknown: Value) -> Vec<String> {
        let error = serde_json::from_value::<T>(unknown).err().unwrap().to_string();
        let (_, names) = error.split_once("expected one of").expect(&error);
        names.split('`').skip(1).step_by(2).map(str::to_owned).collect()
    }

    fn facts(method: CountMethodId) -> String {
        let form = match method.form() {
            BallotForm::Marks => "marks",
            BallotForm::Scores => "scores",
            BallotForm::Ranking => "ranking",
        };
        let (lists, equal, one) = (method.is_list_method(), method.takes_equal_ranks(), method.fills_one_seat());
        let single = method.is_single_choice();
        format!("{{ form: '{form}', lists: {lists}, equalRanks: {equal}, oneSeat: {one}, singleChoice: {single} }}")
    }

    fn settings(method: CountMethodId) -> String {
        let can_be = |setting: Setting, value: &str| {
            let mut settings = Settings::default();
            settings.set(setting, value).is_err() || settings.check(method).is_ok()
        };
        let settings = method.settings().iter().map(|setting| {
            let values: Vec<&str> = setting.values().split('|').filter(|value| can_be(*setting, value)).collect();
            format!("'{}': {}", setting.name(), list(&values))
        });
        format!("{{ {} }}", settings.collect::<Vec<_>>().join(", "))
    }

    fn kebab_case(name: &str) -> String {
        let mut words = String::new();
        for letter in name.chars() {
            if letter.is_ascii_uppercase() && !words.is_empty() {
                words.push('-');
            }
            words.push(letter.to_ascii_lowercase());
        }
        words
    }

    fn quote(text: &str) -> String {
        format!("'{}'", text.escape_debug())
    }

    fn list(words: &[impl AsRef<str>]) -> String {
        format!("[{}]", words.iter().map(|word| quote(word.as_ref())).collect::<Vec<_>>().join(", "))
    }

    fn object(members: impl IntoIterator<Item = (impl Display, String)>) -> String {
        let lines: String = members.into_iter().map(|(key, value)| format!("  '{key}': {value},\n")).collect();
        format!("{{\n{lines}}}")
    }
}

async fn fetch(gateway: &Gateway, path: &str) -> String {
    gateway.http.get(gateway.url(path)).send().await.unwrap().text().await.unwrap()
}

/// Returns the text from the first `start` to the next `end`.
fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    text.split_once(start).expect(start).1.split_once(end).expect(end).0
}

fn references(value: &Value, found: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            found.extend(fields.get("$ref").and_then(Value::as_str).map(str::to_owned));
            fields.values().for_each(|field| references(field, found));
        }
        Value::Array(items) => items.iter().for_each(|item| references(item, found)),
        _ => {}
    }
}

/// Reads JSON and fails where an object has a key twice.
#[derive(Clone, Copy)]
struct NoDuplicates;

impl<'de> DeserializeSeed<'de> for NoDuplicates {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for NoDuplicates {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON without duplicate keys")
    }

    fn visit_bool<E>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_i64<E>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_u64<E>(self, _: u64) -> Result<(), E> {
        Ok(())
    }

    fn visit_f64<E>(self, _: f64) -> Result<(), E> {
        Ok(())
    }

    fn visit_str<E>(self, _: &str) -> Result<(), E> {
        Ok(())
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<(), A::Error> {
        while seq.next_element_seed(self)?.is_some() {}
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let mut keys = HashSet::new();
        while let Some(key) = map.next_key::<String>()? {
            map.next_value_seed(self)?;
            if !keys.insert(key.clone()) {
                return Err(A::Error::custom(format!("`{key}` appears twice")));
            }
        }
        Ok(())
    }
}
