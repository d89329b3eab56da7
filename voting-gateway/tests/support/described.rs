//! Checks responses against the OpenAPI description: status, content type and body.
//!
//! Each test is a process of its own, and meets few of the responses. So it reads the committed description, which another test
//! compares with the served one, and compiles each schema at its first use.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex};

use async_trait::async_trait;
use boon::{Compiler, Draft, SchemaIndex, Schemas};
use poem::http::{self, Extensions};
use reqwest::{Method, Request, Response};
use reqwest_middleware::{Middleware, Next};
use serde_json::{Map, Value, json};

const PROBLEM: &str = "application/problem+json";
/// The path under which some tests mount the gateway.
const PREFIX: &str = "/voting";
/// The validator needs a URL for each document. It fetches nothing.
const LOCATION: &str = "file:///openapi.json";

static DOCUMENT: LazyLock<Value> =
    LazyLock::new(|| std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/openapi.json")).unwrap().parse().unwrap());

/// The responses that the API may give. As a client's middleware, it fails the test that receives any other.
pub(crate) struct Description;

impl Description {
    /// Says how a response differs from the description. `body` matters only if it is JSON.
    pub(crate) fn check(method: &Method, path: &str, status: u16, content_type: &str, body: &[u8]) -> Result<(), String> {
        let schema = match Self::operation(method, path) {
            Some(operation) => {
                let response = operation["responses"].get(status.to_string()).ok_or("the status is not described")?;
                let response = referenced(response, &DOCUMENT).unwrap_or(response);
                let mut contents = response["content"].as_object().into_iter().flatten();
                match contents.find(|(described, _)| media_type(described) == media_type(content_type)) {
                    Some((_, content)) => content["schema"].clone(),
                    None if content_type.is_empty() && response["content"].is_null() => return Ok(()),
                    None => return Err(format!("the content type `{content_type}` is not described")),
                }
            }
            // Pages and unknown routes are outside the description, but their errors are the same.
            None if content_type == PROBLEM => json!({"$ref": "#/components/schemas/ProblemBody"}),
            None => return Ok(()),
        };
        if method == Method::HEAD || !is_json(content_type) {
            return Ok(());
        }
        let body: Value = serde_json::from_slice(body).map_err(|error| format!("the body is not JSON: {error}"))?;
        Validator::of(&schema).validate(&body)
    }

    fn operation(method: &Method, path: &str) -> Option<&'static Value> {
        let segments: Vec<&str> = path.strip_prefix(PREFIX).unwrap_or(path).split('/').collect();
        let fits = |template: &str| {
            template.split('/').count() == segments.len()
                && template.split('/').zip(&segments).all(|(expected, segment)| expected.starts_with('{') || expected == *segment)
        };
        // As in the router, a literal segment takes precedence over a parameter.
        let fitting = DOCUMENT["paths"].as_object().unwrap().iter().filter(|(template, _)| fits(template));
        let (_, operations) = fitting.min_by_key(|(template, _)| template.matches('{').count())?;
        operations.get(if method == Method::HEAD { "get".to_owned() } else { method.as_str().to_lowercase() })
    }
}

#[async_trait]
impl Middleware for Description {
    async fn handle(&self, request: Request, extensions: &mut Extensions, next: Next<'_>) -> reqwest_middleware::Result<Response> {
        let (method, path) = (request.method().clone(), request.url().path().to_owned());
        let response = next.run(request, extensions).await?;
        let (status, headers) = (response.status(), response.headers().clone());
        let content_type = headers.get("content-type").map_or("", |value| value.to_str().unwrap()).to_owned();
        let check = |body: &[u8]| {
            if let Err(fault) = Self::check(&method, &path, status.as_u16(), &content_type, body) {
                panic!("{method} {path} answered {status}, which does not match openapi.json (is it stale?): {fault}");
            }
        };
        // Other bodies stay unread, because tests watch how they are streamed.
        if !is_json(&content_type) {
            check(&[]);
            return Ok(response);
        }
        let body = response.bytes().await?;
        check(&body);
        let mut copy = http::Response::new(body);
        (*copy.status_mut(), *copy.headers_mut()) = (status, headers);
        Ok(copy.into())
    }
}

/// One compiled schema.
pub(crate) struct Validator {
    schemas: Schemas,
    root: SchemaIndex,
}

impl Validator {
    fn of(schema: &Value) -> Arc<Self> {
        static COMPILED: LazyLock<Mutex<HashMap<String, Arc<Validator>>>> = LazyLock::new(Mutex::default);
        let mut compiled = COMPILED.lock().unwrap();
        Arc::clone(compiled.entry(schema.to_string()).or_insert_with(|| Arc::new(Self::compile(schema, &DOCUMENT))))
    }

    /// Compiles `schema` with only those schemas of `document` that it needs. Panics if one of them is invalid.
    pub(crate) fn compile(schema: &Value, document: &Value) -> Self {
        let (mut root, mut definitions) = (schema.clone(), Map::new());
        translate(&mut root, document, &mut definitions);
        let (mut compiler, mut schemas) = (Compiler::new(), Schemas::new());
        compiler.set_default_draft(Draft::V4); // the draft that OpenAPI 3.0 builds on
        compiler.add_resource(LOCATION, json!({"allOf": [root], "definitions": definitions})).unwrap();
        let root = compiler.compile(LOCATION, &mut schemas).unwrap();
        Self { schemas, root }
    }

    fn validate(&self, body: &Value) -> Result<(), String> {
        self.schemas.validate(body, self.root).map_err(|error| format!("{error:#}"))
    }
}

/// Rewrites OpenAPI's references and `nullable` in the terms of JSON Schema, and collects the schemas that it refers to.
fn translate(value: &mut Value, document: &Value, definitions: &mut Map<String, Value>) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| translate(item, document, definitions)),
        Value::Object(fields) => fields.values_mut().for_each(|field| translate(field, document, definitions)),
        _ => return,
    }
    if let Some(name) = value["$ref"].as_str().and_then(|reference| reference.rsplit('/').next()).map(str::to_owned) {
        if !definitions.contains_key(&name) {
            definitions.insert(name.clone(), Value::Null); // a schema may refer to itself
            let mut definition = referenced(value, document).expect(&name).clone();
            translate(&mut definition, document, definitions);
            definitions.insert(name.clone(), definition);
        }
        value["$ref"] = format!("#/definitions/{name}").into();
    }
    if value["nullable"] == true {
        *value = json!({"anyOf": [{"type": "null"}, value]});
    }
}

/// Returns the part of `document` that `value` refers to, if it is a reference.
fn referenced<'a>(value: &Value, document: &'a Value) -> Option<&'a Value> {
    document.pointer(value["$ref"].as_str()?.strip_prefix('#')?)
}

fn media_type(content_type: &str) -> &str {
    content_type.split(';').next().unwrap_or_default()
}

fn is_json(content_type: &str) -> bool {
    matches!(media_type(content_type), "application/json" | PROBLEM)
}
