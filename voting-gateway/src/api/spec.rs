//! Completes the OpenAPI description that the framework derives from the handlers.

mod dates;
pub(crate) mod generators;
mod later_fields;
mod phases;
mod released;

use poem_openapi::registry::Registry;
use serde_json::{Value, json};
use voting_gateway_accounts::auth::scopes::scope_of;
use voting_gateway_base::jobs::LONG_OPERATIONS;

use super::{errors, untyped};
use crate::access::duties::duty_of;

/// The introduction of the API reference. `/docs` renders only paragraphs, `##` headings, `-` lists and backticks.
pub(crate) const INTRODUCTION: &str = "\
Verifiable elections that need no trusted server. Errors are application/problem+json with a stable code.

## Conventions

- Request bodies are uncompressed UTF-8 JSON without unknown or duplicate fields. An empty `POST` body means `{}`.
- Times are RFC 3339 in UTC. Ids, hashes and keys are lower-case hexadecimal. Numbers are integers.
- To page a list, send `limit` (up to 1,000), and then each response's `next` as `after`. The last page has no `next`. A list that
  is a bare array has it in the header `x-next`.
- An access token lasts 10 minutes. A refresh token lasts 12 hours and works once. Signed requests, such as ballots and
  trustees' steps, need no session.
- A members-only election exists only for its voters, those who run it, and requests that carry a pass in `x-election-pass`. A
  pass is the election's own, the code of a trustee's link, or the key proof of a trustee. Ballots and receipts need none.
- To retry a `POST` safely, send the same `Idempotency-Key` with every attempt. A repetition waits for the first attempt, and gets
  its response, or 409 `already_done` if that is no longer kept. After a 5xx it goes on from where the first attempt stopped, or
  gets 409 `maybe_done`. Routes that take no key say so.
- Without a key, a repeated `POST` may create a second thing or take a further step. A second `close` of an election publishes
  a result that was held because it reveals votes. That is deprecated: close with `hold_revealing=true`, then use `publish-result`.
- A request may still take effect after a proxy's 502 or 504, and after 503 `no_quorum`, `queue_unavailable` or `timeout`.
- Send a long list with `Prefer: respond-async` (RFC 7240). Unless it is done after a second, or after `wait` seconds, the request
  gets 202 and becomes a job. `GET /jobs/{id}` has its progress, and at last its response.
- Every response has an `x-request-id`. Quote it when you report a problem.
- Codes and fields are stable within a major version. New fields may appear; field order, `title` and `detail` may change.
- `/healthz` shows that the gateway is alive. `/readyz` returns 503 if its store, queue, clock or authorities fail a check.
- Unlike the standards, `If-Match` accepts neither `*` nor a list (RFC 9110 §13.1.1), and `Host` is optional (RFC 9112 §3.2).

## Limits

These are the defaults. Operators can change the numbers of connections and WebSockets, and programs that embed the gateway
configure it with `voting_gateway::Limits`.

- A body may have 64 KiB, a ballot 192 KiB and an organiser's list 128 MiB. Bounces and other bodies under `/elections`, `/meetings` and `/rules`
  may have 4 MiB. Larger ones get 413. JSON that is nested deeper than 32 levels gets 400.
- An uploaded photo or logo may have 20 MB, a PDF 10 MB and a statement 20,000 bytes. All stored files together may have 1 GB.
- Request headers may have 16 KiB, or they get 431. A client that does not send them within 10 s is disconnected.
- The body must arrive within 15 s, or the request gets 408. A list or a file has another 8 s per MiB. After 30 s of handling, a request
  gets 503 `timeout`. A job gets that only after five minutes without progress.
- A gateway takes 2,000 connections, and 1,000 from one address unless that is a trusted proxy. It closes further ones, and
  keeps none alive above half the limit.
- Connections that follow a meeting, and further ones from their address, have a limit of their own: 10,000 in all.
- A connection is closed when it is idle for 150 s, which is longer than proxies keep theirs, or when a response stays unread
  for 120 s.
- A gateway takes 10,000 WebSockets, and 1,000 from one address. Further ones get 429.
- A voter's key may send 10 ballots a minute in each election or vote, and as many for each proxy. Further ones get 429.
- Each gateway allows 20 wrong passwords a minute per address. After five for one account, each address has one attempt a minute
  at it. A device that has signed in before answers only for its own failures. Further attempts get 429.
- After five wrong one-time codes, delays double from 30 seconds to a day. Passkeys and recovery codes still work.
- A gateway holds four practices, for four hours each. A practice takes bodies of 256 KiB, and 32 MiB of them in all.
- A server has ten webhooks, and keeps 1,000 deliveries of each. A gateway makes four tests or retries at a time. Further ones get 429.
- A partner reloads a finished election when somebody asks for it. One address may cause that 20 times a minute, and may send 600
  requests a minute with the codes of members or scrutineers. Further ones get 429.
- When the queue of entries is full, requests get 503 `queue_full`.";

/// Operations that ignore the session.
const WITHOUT_SESSION: &[&str] = &[
    "getSignInMethods",
    "signIn",
    "proveSecondFactor",
    "signInWithPasskey",
    "startProviderSignIn",
    "finishProviderSignIn",
    "acceptProviderLogout",
    "login",
    "enterByLink",
    "getReturnAddress",
    "enterPractice",
    "setPassword",
    "forgotPassword",
    "addFirstAdministrator",
    "resendLink",
    "resendAllLinks",
    "refresh",
    "getBallot",
    "getReceipt",
    "getNetwork",
    "getNetworkStatus",
    "getDateStatus",
    "getGenesis",
    "getOrganisation",
    "getAppearance",
    "getLogo",
    "listEpochs",
    "listChains",
    "listRestores",
    "postTrusteeStep",
    "getTrusteeInvitation",
    "putTrusteeKey",
    "getMemberNotice",
    "setObjection",
    "getScrutinyList",
    "approveList",
];
/// Operations that work without a session, and show more with one.
const SESSION_OPTIONAL: &[&str] = &[
    "castBallot",
    "challengePasskey",
    "requestApproval",
    "pollApproval",
    "listElections",
    "listMeetings",
    "getMeeting",
    "getMeetingNotice",
    "getElection",
    "getElectionProof",
    "getElectionRules",
    "getErasure",
    "getSecrecy",
    "getEntitlement",
    "listCandidates",
    "getResults",
    "getMinutes",
    "getEditableMinutes",
    "listEvents",
    "getBundle",
    "getBallotFile",
    "getFile",
    "getMeetingCalendar",
    "getVisibility",
    "getProxyChair",
    "getCeremony",
    "getTrusteeKeyUse",
    "postChallenge",
    "getElectionPartner",
    "getPartnerConfirmation",
    "getGuarded",
    "getGuardedBundle",
    "getGuardedBallot",
    "getGuardedRules",
];

/// Whether a visitor may call an operation, and a session can change its response.
pub(crate) fn is_session_optional(operation: &str) -> bool {
    SESSION_OPTIONAL.contains(&operation)
}

/// Adds the `extra` schemas, security requirements, token scopes, duties, and missing responses and their descriptions.
///
/// An operation needs a session unless it is listed above.
pub(crate) fn complete(derived: &str, extra: &Registry) -> Value {
    let mut spec: Value = serde_json::from_str(derived).unwrap_or_default();
    for (name, schema) in &extra.schemas {
        spec["components"]["schemas"][name] = json!(schema);
    }
    untyped::describe(&mut spec["components"]["schemas"]);
    // Client generators take a field with a default for one that is always there.
    for date in ["start_date", "end_date"] {
        if let Some(schema) = spec["components"]["schemas"]["NewElection"]["properties"][date].as_object_mut() {
            schema.remove("default");
        }
    }
    later_fields::describe(&mut spec);
    super::keys::describe(&mut spec);
    spec["components"]["securitySchemes"] = json!({
        "session": {"type": "http", "scheme": "bearer", "description": "The access token that POST /auth/login gives, or a program token."}
    });
    for operation in spec["paths"].as_object_mut().into_iter().flat_map(|paths| paths.values_mut()).flat_map(methods) {
        let id = operation["operationId"].as_str().unwrap_or_default();
        let (scope, is_long) = (scope_of(id), LONG_OPERATIONS.contains(&id));
        let duty = duty_of(id);
        operation["security"] = if WITHOUT_SESSION.contains(&id) {
            json!([])
        } else if SESSION_OPTIONAL.contains(&id) {
            json!([{}, {"session": []}])
        } else {
            json!([{"session": []}])
        };
        if let Some(scope) = scope {
            operation["x-token-scope"] = scope.as_str().into();
        }
        if let Some(duty) = duty {
            operation["x-helper-duty"] = json!(duty);
        }
        if is_long {
            describe_job(operation);
        }
        for answer in operation["responses"].as_object_mut().into_iter().flat_map(|answers| answers.values_mut()) {
            if answer["description"] == "" {
                answer["description"] = "Success.".into(); // plain payloads have no text of their own
            }
        }
    }
    errors::describe(&mut spec);
    dates::describe(&mut spec["components"]["schemas"]);
    phases::describe(&mut spec["components"]["schemas"]);
    generators::accommodate(&mut spec);
    spec
}

/// Adds the header and the response by which the middleware turns a request into a job.
fn describe_job(operation: &mut Value) {
    let description = "`respond-async` lets a slow request become a job.";
    let prefer =
        json!({"name": "Prefer", "in": "header", "required": false, "description": description, "schema": {"type": "string"}});
    match operation["parameters"].as_array_mut() {
        Some(parameters) => parameters.push(prefer),
        None => operation["parameters"] = json!([prefer]),
    }
    operation["responses"]["202"] = json!({
        "description": "The request goes on as a job. Only after `Prefer: respond-async`.",
        "content": {"application/json; charset=utf-8": {"schema": {"$ref": "#/components/schemas/Job"}}}
    });
}

/// Iterates over the fields of all models: the model's name, the field's name and its schema.
fn fields(schemas: &mut Value) -> impl Iterator<Item = (&str, &str, &mut Value)> {
    schemas.as_object_mut().into_iter().flatten().flat_map(|(model, schema)| {
        let properties = schema.get_mut("properties").and_then(Value::as_object_mut);
        properties.into_iter().flatten().map(move |(name, field)| (model.as_str(), name.as_str(), field))
    })
}

fn methods(path: &mut Value) -> impl Iterator<Item = &mut Value> {
    path.as_object_mut().into_iter().flat_map(|methods| methods.values_mut()).filter(|operation| operation.is_object())
}
