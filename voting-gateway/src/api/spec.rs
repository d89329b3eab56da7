//! Completes the OpenAPI description that the framework derives from the handlers.

use poem_openapi::registry::Registry;
use serde_json::{Value, json};

use crate::auth::scopes::TokenScope;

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
    "setPassword",
    "forgotPassword",
    "refresh",
    "castBallot",
    "getBallot",
    "getReceipt",
    "getNetwork",
    "getNetworkStatus",
    "getGenesis",
    "listEpochs",
    "listChains",
    "getCeremony",
    "postChallenge",
    "postTrusteeStep",
    "getTrusteeInvitation",
    "putTrusteeKey",
];
/// Operations that work without a session, and show more with one.
const SESSION_OPTIONAL: &[&str] = &[
    "challengePasskey",
    "requestApproval",
    "pollApproval",
    "listElections",
    "getElection",
    "getElectionProof",
    "listCandidates",
    "getResults",
    "listEvents",
    "getBundle",
];

/// Adds the `extra` schemas, security requirements, token scopes and missing response descriptions.
///
/// An operation needs a session unless it is listed above.
pub(crate) fn complete(derived: &str, extra: &Registry) -> String {
    let Ok(mut spec) = serde_json::from_str::<Value>(derived) else { return derived.to_owned() };
    for (name, schema) in &extra.schemas {
        spec["components"]["schemas"][name] = json!(schema);
    }
    spec["components"]["securitySchemes"] = json!({
        "session": {"type": "http", "scheme": "bearer", "description": "The access token that POST /auth/login gives, or a program token."}
    });
    for operation in spec["paths"].as_object_mut().into_iter().flat_map(|paths| paths.values_mut()).flat_map(methods) {
        let id = operation["operationId"].as_str().unwrap_or_default();
        let scope = TokenScope::of(id);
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
        for answer in operation["responses"].as_object_mut().into_iter().flat_map(|answers| answers.values_mut()) {
            if answer["description"] == "" {
                answer["description"] = "Success.".into(); // plain payloads have no text of their own
            }
        }
    }
    let mut text = serde_json::to_string_pretty(&spec).unwrap_or_else(|_| derived.to_owned());
    text.push('\n');
    text
}

/// Returns all paths in the description.
pub(crate) fn paths(spec: &str) -> Vec<String> {
    let spec: Value = serde_json::from_str(spec).unwrap_or_default();
    spec["paths"].as_object().into_iter().flat_map(|paths| paths.keys().cloned()).collect()
}

fn methods(path: &mut Value) -> impl Iterator<Item = &mut Value> {
    path.as_object_mut().into_iter().flat_map(|methods| methods.values_mut()).filter(|operation| operation.is_object())
}
