//! The endpoints for monitoring: liveness, readiness, version and metrics.

use std::time::Duration;

use poem::http::StatusCode;
use poem::web::Data;
use poem::{IntoResponse as _, Response, handler};
use serde_json::json;
use voting_gateway_base::store::RecordKind;
use voting_gateway_ledger::network::clock;

use super::uncached;
use crate::api::{Readiness, ReadinessCheck, Version};
use crate::state::GatewayState;

/// Liveness: succeeds while the process responds.
#[handler]
pub(crate) fn healthz() -> Response {
    uncached("text/plain; charset=utf-8", "ok\n")
}

/// Readiness: lists every check by name, and responds with 503 if one fails.
#[handler]
pub(crate) async fn readyz(state: Data<&GatewayState>) -> Response {
    let backend = state.backend();
    let store = async {
        let key = RecordKind::Account.key(&[&"0".repeat(64)]);
        match key {
            Ok(key) => backend.store.get(&key).await.map(|_| "reads".to_owned()).map_err(|error| error.to_string()),
            Err(error) => Err(error.to_string()),
        }
    };
    let queue = async {
        match backend.queue.depth().await {
            Ok(depth) if depth.waiting + depth.taken >= depth.capacity => Err(format!("full: {} entries", depth.capacity)),
            Ok(depth) => Ok(format!("{} waiting, {} taken, of {}", depth.waiting, depth.taken, depth.capacity)),
            Err(error) => Err(error.to_string()),
        }
    };
    let patience = Duration::from_secs(2);
    let late = || Err("no answer".to_owned());
    let mut checks = vec![
        ("store", tokio::time::timeout(patience, store).await.unwrap_or_else(|_| late())),
        ("queue", tokio::time::timeout(patience, queue).await.unwrap_or_else(|_| late())),
    ];
    // A doubted date leaves the server ready: voting goes on, and an administrator must reach it to confirm the date.
    let doubt = state.ledgers.date_status().detail.map(|detail| format!(". {detail}")).unwrap_or_default();
    checks.push(("clock", clock::readiness(&backend.network).map(|agreement| agreement + &doubt)));
    checks.extend(backend.checks.iter().map(|(name, check)| (*name, check())));
    let ready = checks.iter().all(|(_, result)| result.is_ok());
    let checks = checks
        .into_iter()
        .map(|(name, result)| ReadinessCheck {
            name: name.to_owned(),
            ok: result.is_ok(),
            detail: result.unwrap_or_else(|reason| reason),
        })
        .collect();
    let status = if ready { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    uncached("application/json", json!(Readiness { ready, checks }).to_string()).with_status(status).into_response()
}

#[handler]
pub(crate) fn version(state: Data<&GatewayState>) -> Response {
    let version = Version {
        name: env!("CARGO_PKG_NAME").to_owned(),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        commit: state.config.commit.map(str::to_owned),
    };
    let mut body = json!(version);
    // An older gateway ignores a key without a word, so clients ask before they repeat a request.
    body["features"] = json!(["idempotency-keys"]);
    uncached("application/json", body.to_string())
}

#[handler]
pub(crate) fn prometheus(state: Data<&GatewayState>) -> Response {
    let snapshot = state.ledgers.chains().snapshot();
    metrics::gauge!("ledger_height").set(state.backend().replica.state().height().0 as f64);
    metrics::gauge!("elections").set(snapshot.elections().count() as f64);
    metrics::gauge!("elections_archived").set(snapshot.elections().filter(|election| election.is_archived()).count() as f64);
    state.monitor.measure_chains();
    state.ledgers.measure_copy();
    clock::measure(&state.config.name, &state.backend().network);
    uncached("text/plain; version=0.0.4; charset=utf-8", state.metrics.render())
}
