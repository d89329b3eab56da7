//! Renders the OpenAPI description and the error codes as plain HTML, without scripts or external resources.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use serde_json::{Map, Value};
use voting_api::codes::CODES;
use voting_core::text::escape_html;

use super::outline::{ONE_ELECTION, SECTIONS, section_of};

/// One operation of the description.
struct Operation<'a> {
    id: &'a str,
    method: String,
    path: &'a str,
    described: &'a Value,
}

/// Renders the whole page.
pub(super) fn page(spec: &Value) -> String {
    let all = operations_of(spec);
    let one_election = one_election_html(&all);
    let mut contents = String::new();
    let mut operations = String::new();
    let mut models = String::new();
    for (title, _) in SECTIONS {
        let section: Vec<&Operation<'_>> = all.iter().filter(|operation| section_of(operation.path) == *title).collect();
        if section.is_empty() {
            continue;
        }
        let anchor = title.to_lowercase().replace(' ', "-");
        let _ = write!(contents, "<li><a href=\"#{anchor}\">{title}</a></li>");
        let _ = write!(operations, "<h2 id=\"{anchor}\">{title}</h2><ul>");
        for operation in &section {
            let summary = prose(operation.described["summary"].as_str().unwrap_or_default());
            let _ = write!(operations, "<li><a href=\"#{}\">{summary}</a></li>", escape_html(operation.id));
        }
        operations.push_str("</ul>");
        for operation in section {
            operation_html(&mut operations, spec, operation);
        }
    }
    for (name, schema) in object(&spec["components"]["schemas"]) {
        model_html(&mut models, name, schema);
    }
    let errors = errors_html(spec);
    let introduction = spec["info"]["description"].as_str().unwrap_or_default();
    let (lead, rules) = introduction.split_once("\n\n").unwrap_or((introduction, ""));
    let (lead, rules) = (blocks_html(lead), blocks_html(rules));
    format!(
        "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <title>API – Voting gateway</title><link rel=\"stylesheet\" href=\"style.css\"></head><body><main>\
         <p><a href=\"./\">Start</a></p><h1>API</h1>{lead}\
         <p>Send a program token from <code>voting tokens create</code>, or the access token of a session, as \
         <code>Authorization: Bearer …</code>. To generate a client, use <a href=\"openapi.json\">/openapi.json</a>.</p>\
         <h2 id=\"one-election\">Hold an election</h2><p>Most programs need only these operations, in this order.</p>\
         <ol class=\"steps\">{one_election}</ol><h2>All operations</h2>\
         <nav aria-label=\"Contents\"><ul>{contents}<li><a href=\"#errors\">Errors</a></li>\
         <li><a href=\"#models\">Models</a></li></ul></nav>\
         {rules}{operations}<h2 id=\"errors\">Errors</h2>{errors}<h2 id=\"models\">Models</h2>{models}</main></body></html>"
    )
}

fn operations_of(spec: &Value) -> Vec<Operation<'_>> {
    let mut all = Vec::new();
    for (path, methods) in object(&spec["paths"]) {
        for (method, described) in object(methods) {
            let id = described["operationId"].as_str().unwrap_or_default();
            all.push(Operation { id, method: method.to_uppercase(), path, described });
        }
    }
    all
}

/// Renders the steps of an election as list items that link to their operations.
fn one_election_html(all: &[Operation<'_>]) -> String {
    let mut html = String::new();
    for (id, purpose) in ONE_ELECTION {
        if let Some(operation) = all.iter().find(|operation| operation.id == id) {
            let route = format!("{} {}", operation.method, escape_html(operation.path));
            let _ = write!(html, "<li><a href=\"#{id}\"><code>{route}</code></a><br>{}</li>", prose(purpose));
        }
    }
    html
}

/// Renders paragraphs, `##` headings and `-` lists, which empty lines separate.
fn blocks_html(text: &str) -> String {
    let mut html = String::new();
    for block in text.split_terminator("\n\n") {
        if let Some(title) = block.strip_prefix("## ") {
            let _ = write!(html, "<h2>{}</h2>", escape_html(title));
        } else if let Some(list) = block.strip_prefix("- ") {
            let items: Vec<String> = list.split("\n- ").map(prose).collect();
            let _ = write!(html, "<ul><li>{}</li></ul>", items.join("</li><li>"));
        } else {
            let _ = write!(html, "<p>{}</p>", prose(block));
        }
    }
    html
}

/// Renders the error responses that the operations share, and the table of error codes.
fn errors_html(spec: &Value) -> String {
    let operations = object(&spec["paths"]).flat_map(|(_, methods)| object(methods));
    let responses = operations.flat_map(|(_, operation)| object(&operation["responses"]));
    let shared: BTreeMap<&String, &Value> = responses
        .filter_map(|(status, response)| Some((status, spec.pointer(response["$ref"].as_str()?.strip_prefix('#')?)?)))
        .collect();
    let shared: String = shared.into_iter().map(|(status, response)| answer_html(status, response)).collect();
    let mut rows = String::new();
    for (code, status, meaning) in CODES {
        let _ = write!(rows, "<tr><td><code>{code}</code></td><td>{status}</td><td>{}</td></tr>", prose(meaning));
    }
    format!(
        "<p>Any request can get these responses.</p><ul>{shared}</ul>\
         <p>The <code>code</code> of a <a href=\"#ProblemBody\">ProblemBody</a> is one of these.</p>\
         <article><table><thead><tr><th>Code</th><th>Status</th><th>Meaning</th></tr></thead>\
         <tbody>{rows}</tbody></table></article>"
    )
}

fn operation_html(html: &mut String, spec: &Value, listed: &Operation<'_>) {
    let operation = listed.described;
    let session = match operation["security"].as_array().map(Vec::as_slice) {
        Some([]) => "no session",
        Some([first, ..]) if first.as_object().is_some_and(Map::is_empty) => "a session shows more",
        _ => "needs a session",
    };
    let scope = match operation["x-token-scope"].as_str() {
        Some(scope) => format!("; a program token needs the scope <code>{}</code>", escape_html(scope)),
        None => String::new(),
    };
    let id = escape_html(listed.id);
    let _ = write!(
        html,
        "<article id=\"{id}\"><h3><code><strong>{}</strong> {}</code></h3>\
         <p><strong>{}</strong><br><span class=\"muted\"><code>{id}</code>: {session}{scope}</span></p>",
        listed.method,
        escape_html(listed.path),
        prose(operation["summary"].as_str().unwrap_or_default()),
    );
    if let Some(text) = operation["description"].as_str().filter(|text| !text.is_empty()) {
        let _ = write!(html, "<p>{}</p>", prose(text));
    }
    if let Some(reason) = operation["x-ignores-idempotency-key"].as_str() {
        let _ = write!(html, "<p>Takes no <code>Idempotency-Key</code>: {}.</p>", prose(reason));
    }
    let parameters = operation["parameters"].as_array().into_iter().flatten().map(|parameter| {
        parameter["$ref"].as_str().and_then(|target| spec.pointer(target.trim_start_matches('#'))).unwrap_or(parameter)
    });
    let described = |parameter: &&Value| parameter["in"] != "path" || parameter["description"].is_string();
    for parameter in parameters.filter(described) {
        let place = parameter["in"].as_str().unwrap_or_default();
        let name = escape_html(parameter["name"].as_str().unwrap_or_default());
        let _ = write!(html, "<p><code>{name}</code> in the {place}: {}</p>", description(parameter));
    }
    let content = object(&operation["requestBody"]["content"]);
    let bodies: Vec<String> = content
        .map(|(kind, content)| format!("{} <code>{}</code>", type_html(&content["schema"]), escape_html(media(kind))))
        .collect();
    if !bodies.is_empty() {
        let _ = write!(html, "<p>Takes {}</p>", bodies.join(" or "));
    }
    if operation["requestBody"]["x-file-types"].is_array() {
        let _ = write!(html, "<p>{}</p>", description(&operation["requestBody"]));
    }
    let own = object(&operation["responses"]).filter(|(_, answer)| answer.get("$ref").is_none());
    let answers: String = own.map(|(status, answer)| answer_html(status, answer)).collect();
    let _ = write!(html, "<p>Answers</p><ul>{answers}<li>An <a href=\"#errors\">error</a></li></ul></article>");
}

fn answer_html(status: &str, answer: &Value) -> String {
    let kinds: Vec<String> = object(&answer["content"])
        .map(|(kind, content)| format!("{} <code>{}</code>", type_html(&content["schema"]), escape_html(media(kind))))
        .collect();
    format!("<li><code>{}</code> {} {}</li>", escape_html(status), description(answer), kinds.join(" or "))
}

fn model_html(html: &mut String, name: &str, schema: &Value) {
    // A variant of a union is all of two parts: its tag field, and a reference to its other fields.
    let parts = || schema["allOf"].as_array().into_iter().flatten().chain([schema]);
    let required: Vec<&str> = parts().filter_map(|part| part["required"].as_array()).flatten().filter_map(Value::as_str).collect();
    let about = schema["description"].as_str().unwrap_or_default();
    let _ = write!(html, "<article id=\"{0}\"><h3>{0}</h3>{1}", escape_html(name), blocks_html(about));
    let variants: Vec<String> = ["oneOf", "anyOf"]
        .iter()
        .flat_map(|key| schema[key].as_array().into_iter().flatten())
        .map(type_html)
        .chain(
            schema["enum"]
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(Value::as_str)
                .map(|v| format!("<code>{}</code>", escape_html(v))),
        )
        .collect();
    if !variants.is_empty() {
        let _ = write!(html, "<p>One of {}</p>", variants.join(", "));
    }
    let mut rows = String::new();
    for (field, kind) in parts().flat_map(|part| object(&part["properties"])) {
        let optional = if required.contains(&field.as_str()) { "" } else { ", optional" };
        let _ = write!(
            rows,
            "<tr><td><code>{}</code></td><td>{}{optional}</td><td>{}</td></tr>",
            escape_html(field),
            type_html(kind),
            description(kind)
        );
    }
    if !rows.is_empty() {
        let _ = write!(html, "<table><tbody>{rows}</tbody></table>");
    }
    for part in parts().filter(|part| part["$ref"].is_string()) {
        let _ = write!(html, "<p>Also has the fields of {}</p>", type_html(part));
    }
    html.push_str("</article>");
}

fn type_html(schema: &Value) -> String {
    if let Some(reference) = schema["$ref"].as_str() {
        let name = escape_html(reference.rsplit('/').next().unwrap_or_default());
        return format!("<a href=\"#{name}\">{name}</a>");
    }
    if let Some(all) = schema["allOf"].as_array().and_then(|all| all.first()) {
        return type_html(all);
    }
    if let Some([Value::String(only)]) = schema["enum"].as_array().map(Vec::as_slice) {
        return format!("<code>{}</code>", escape_html(only));
    }
    match schema["type"].as_str() {
        Some("array") => format!("list of {}", type_html(&schema["items"])),
        Some(kind) => match schema["format"].as_str() {
            Some(format) => format!("{} ({})", escape_html(kind), escape_html(format)),
            None => escape_html(kind),
        },
        None => String::new(),
    }
}

/// Iterates over an object's members. Other values have none.
fn object(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Strips the parameters from a content type.
fn media(kind: &str) -> &str {
    kind.split(';').next().unwrap_or(kind)
}

fn description(item: &Value) -> String {
    prose(item["description"].as_str().unwrap_or_default())
}

/// Escapes text and turns backticks into `<code>` elements.
fn prose(text: &str) -> String {
    let escaped = escape_html(text).replace('\n', " ");
    let mut html = String::with_capacity(escaped.len());
    for (i, part) in escaped.split('`').enumerate() {
        html.push_str(match i {
            0 => "",
            i if i % 2 == 1 => "<code>",
            _ => "</code>",
        });
        html.push_str(part);
    }
    if escaped.matches('`').count() % 2 == 1 {
        html.push_str("</code>");
    }
    html
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_cannot_become_markup() {
        assert_eq!(prose("a `b<c` & \"d\""), "a <code>b&lt;c</code> &amp; &quot;d&quot;");
        assert_eq!(prose("odd `x"), "odd <code>x</code>");
    }

    #[test]
    fn a_variant_shows_its_tag_and_links_its_other_fields() {
        let tag = serde_json::json!({ "properties": { "t": { "enum": ["auth"], "type": "string" } }, "required": ["t"] });
        let mut html = String::new();
        model_html(&mut html, "V", &serde_json::json!({ "allOf": [tag, { "$ref": "#/components/schemas/AuthFrame" }] }));
        assert!(html.contains("<code>t</code></td><td><code>auth</code></td>") && html.contains("href=\"#AuthFrame\""), "{html}");
    }

    #[test]
    fn the_introduction_has_headings_paragraphs_and_lists() {
        let html = blocks_html("## A\n\nb\nc\n\n- `d`\n- e<");
        assert_eq!(html, "<h2>A</h2><p>b c</p><ul><li><code>d</code></li><li>e&lt;</li></ul>");
    }

    #[test]
    fn the_page_begins_with_the_operations_of_an_election() {
        let spec: Value = serde_json::from_str(include_str!("../../openapi.json")).unwrap();
        let page = page(&spec);
        let links: Vec<&str> = page.split("href=\"#").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert_eq!(links[..11], ONE_ELECTION.map(|(id, _)| id), "an operation of ONE_ELECTION was renamed or removed");
        let mut targets = std::collections::HashSet::new();
        for target in page.split(" id=\"").skip(1).filter_map(|rest| rest.split('"').next()) {
            assert!(targets.insert(target), "two elements have the id {target}");
        }
        for link in links {
            assert!(targets.contains(link), "#{link} leads nowhere");
        }
        for operation in operations_of(&spec) {
            assert!(
                operation.described.get("tags").is_none(),
                "a tag moves {} to another module of generated clients",
                operation.id
            );
        }
    }

    #[test]
    fn every_operation_has_its_place() {
        let spec: Value = serde_json::from_str(include_str!("../../openapi.json")).unwrap();
        let page = page(&spec);
        for (path, methods) in object(&spec["paths"]) {
            for (method, _) in object(methods) {
                let title = format!("<strong>{}</strong> {}</code>", method.to_uppercase(), escape_html(path));
                assert_eq!(page.matches(&title).count(), 1, "{method} {path}");
            }
        }
        for (name, _) in object(&spec["components"]["schemas"]) {
            assert!(page.contains(&format!("<article id=\"{name}\">")), "{name}");
        }
    }
}
