//! What stands around every request: size, type, time, strict JSON, headers, and one form of error.

use std::any::Any;
use std::sync::{Arc, OnceLock};
use std::time::Instant;

use bytes::Bytes;
use data_encoding::HEXLOWER;
use metrics_exporter_prometheus::{PrometheusBuilder, PrometheusHandle};
use poem::endpoint::BoxEndpoint;
use poem::error::ReadBodyError;
use poem::http::header::{
    ACCESS_CONTROL_ALLOW_ORIGIN, ACCESS_CONTROL_REQUEST_METHOD, ALLOW, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_LENGTH,
    CONTENT_TYPE, ORIGIN, STRICT_TRANSPORT_SECURITY, VARY, WWW_AUTHENTICATE,
};
use poem::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode};
use poem::middleware::{CatchPanic, CookieJarManager};
use poem::{Body, Endpoint, EndpointExt, IntoResponse, Request, Response, Route};
use poem_openapi::OpenApiService;
use voting_cluster::archive::unless_damaged;

use crate::accounts::random_bytes;
use crate::api::Api;
use crate::codes::Code;
use crate::config::{Config, Limits};
use crate::meter::Meter;
use crate::prefix::Prefix;
use crate::problem::{self, Problem, REQUEST_ID};
use crate::shapes::Shapes;
use crate::state::GatewayState;
use crate::{audit, pages, spec, strict_json};

/// Headers of every response. They forbid framing, content sniffing and loading from other origins.
const SECURITY_HEADERS: [(&str, &str); 5] = [
    (
        "content-security-policy",
        "default-src 'self'; object-src 'none'; base-uri 'none'; frame-ancestors 'none'; form-action 'self'",
    ),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "no-referrer"),
    ("cross-origin-opener-policy", "same-origin"),
    ("cross-origin-resource-policy", "same-origin"),
];

/// Additional headers for allowed origins.
const CORS_HEADERS: [(&str, &str); 5] = [
    ("access-control-allow-credentials", "true"),
    ("access-control-allow-headers", "authorization, content-type, if-match"),
    ("access-control-allow-methods", "GET, POST, PUT, DELETE"),
    ("access-control-expose-headers", "location, retry-after, x-request-id"),
    ("access-control-max-age", "600"),
];

/// Passes a voter list's original `Content-Type`, including its parameters, to the handler.
pub(crate) const SAID_TYPE: HeaderName = HeaderName::from_static("x-said-content-type");
/// A voter list may always be this large: enough for 50,000 voters with all the columns of a membership list.
const ROLL_BYTES: usize = 32 * 1024 * 1024;
/// The content types accepted for a voter list. The parser detects the actual format from the bytes.
const FILES: [&str; 7] = [
    "text/csv",
    "text/tab-separated-values",
    "text/plain",
    "application/octet-stream",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "application/vnd.ms-excel",
    "application/vnd.oasis.opendocument.spreadsheet",
];

/// The service's description, as it stands at `/openapi.json`.
#[must_use]
pub(crate) fn service(state: &GatewayState) -> OpenApiService<Api, ()> {
    OpenApiService::new(crate::api::all(state), "Voting gateway", env!("CARGO_PKG_VERSION"))
        .description("Elections that nobody has to trust a server for. Errors are application/problem+json with a stable code.")
}

/// The whole service.
#[must_use]
pub fn build(state: &GatewayState) -> BoxEndpoint<'static> {
    let service = service(state);
    let spec = spec::complete(&service.spec());
    // The API is nested at the root, which would hide the pages there.
    let both = Arc::new((pages::routes(state, &spec).boxed(), Route::new().nest("/", service).boxed()));
    let routes = poem::endpoint::make(move |request: Request| {
        let both = Arc::clone(&both);
        async move {
            let (pages, api) = both.as_ref();
            if pages::is_page(request.uri().path()) { pages.call(request).await } else { api.call(request).await }
        }
    });
    let prefix = Arc::new(Prefix::new(state.post.path(), pages::paths().map(str::to_owned).chain(spec::paths(&spec))));
    let (state, shapes) = (state.clone(), Arc::new(Shapes::of(&spec)));
    let meter = Arc::new(Meter::new(state.metrics.clone()));
    routes
        .with(CookieJarManager::new())
        .with(CatchPanic::new().with_handler(panicked))
        .around(move |endpoint, mut request| {
            let (state, shapes, meter) = (state.clone(), Arc::clone(&shapes), Arc::clone(&meter));
            prefix.take_from(&mut request);
            async move { Ok(answer(endpoint, request, state, &shapes, &meter).await) }
        })
        .map_to_response()
        .boxed()
}

/// Answers a request whatever happens, with every header that answers have.
async fn answer(endpoint: Arc<impl Endpoint>, request: Request, state: GatewayState, shapes: &Shapes, meter: &Meter) -> Response {
    let config = &state.config;
    let (method, started) = (known_method(request.method()), Instant::now());
    let origin = allowed_origin(request.headers(), config);
    let is_preflight = request.method() == Method::OPTIONS && request.headers().contains_key(ACCESS_CONTROL_REQUEST_METHOD);
    let id = random_bytes::<8>().map(|bytes| HEXLOWER.encode(&bytes)).unwrap_or_default();
    let (asked, path) = (request.method().clone(), request.uri().path().to_owned());
    let mut response = if origin.is_some() && is_preflight {
        StatusCode::NO_CONTENT.into_response()
    } else {
        let answer = REQUEST_ID.scope(id.clone(), admit(endpoint, request, config.limits, shapes));
        audit::audited(&state, &asked, &path, answer).await
    };
    let status = response.status();
    let headers = response.headers_mut();
    let mut add = |name: HeaderName, value: HeaderValue| {
        headers.entry(name).or_insert(value);
    };
    for (name, value) in SECURITY_HEADERS {
        add(HeaderName::from_static(name), HeaderValue::from_static(value));
    }
    add(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    if let Ok(id) = HeaderValue::from_str(&id) {
        add(HeaderName::from_static("x-request-id"), id);
    }
    if config.secure_cookies {
        add(STRICT_TRANSPORT_SECURITY, HeaderValue::from_static("max-age=31536000"));
    }
    if status == StatusCode::UNAUTHORIZED {
        add(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    if status == StatusCode::METHOD_NOT_ALLOWED {
        let methods = pages::methods(&path).map_or_else(|| shapes.methods(&path), str::to_owned);
        add(ALLOW, HeaderValue::from_str(&methods).unwrap_or(HeaderValue::from_static("")));
    }
    if let Some(origin) = origin {
        for (name, value) in CORS_HEADERS {
            add(HeaderName::from_static(name), HeaderValue::from_static(value));
        }
        add(ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    }
    if !config.allowed_origins.is_empty() {
        headers.append(VARY, HeaderValue::from_static("origin"));
    }
    meter.note(method, status, started.elapsed());
    response
}

/// Turns a panic into a response that reveals nothing about it.
fn panicked(_: Box<dyn Any + Send + 'static>) -> Problem {
    Problem::internal("a handler panicked")
}

/// Returns the metrics label of a method. Unknown methods share one, because callers can invent any number.
fn known_method(method: &Method) -> &'static str {
    match method.as_str() {
        "GET" => "GET",
        "HEAD" => "HEAD",
        "POST" => "POST",
        "PUT" => "PUT",
        "DELETE" => "DELETE",
        "OPTIONS" => "OPTIONS",
        _ => "other",
    }
}

/// Returns the request's origin if the configuration allows it to call the API.
fn allowed_origin(headers: &HeaderMap, config: &Config) -> Option<HeaderValue> {
    let origin = headers.get(ORIGIN)?;
    config.allowed_origins.iter().any(|allowed| allowed.as_bytes() == origin.as_bytes()).then(|| origin.clone())
}

async fn admit(endpoint: Arc<impl Endpoint>, request: Request, limits: Limits, shapes: &Shapes) -> Response {
    let work = async {
        let (method, path) = (request.method().clone(), request.uri().path().to_owned());
        let (request, body) = match checked(request, limits).await {
            Ok(request) => request,
            Err(problem) => return problem.into_response(),
        };
        match endpoint.call(request).await {
            Ok(response) => response.into_response(),
            Err(error) => match shapes.fault(method.as_str(), &path, &body).filter(|_| problem::is_misread(&error)) {
                Some(fault) => Problem::new(Code::InvalidRequest, fault).into_response(),
                None => problem::answer(error).await,
            },
        }
    };
    match tokio::time::timeout(limits.handler_timeout + limits.body_timeout, unless_damaged(work)).await {
        Ok(Some(response)) => response,
        Ok(None) => Problem::from(Code::ArchiveUnavailable).into_response(),
        Err(_) => Problem::from(Code::Timeout).into_response(),
    }
}

/// Reads the body within its limits, and validates it against its content type. Returns the request and a copy of the body.
async fn checked(mut request: Request, limits: Limits) -> Result<(Request, Bytes), Problem> {
    if request.headers().contains_key(CONTENT_ENCODING) {
        return Err(Problem::new(Code::UnsupportedMediaType, "send the body as it is: no Content-Encoding is accepted"));
    }
    let max = max_body(request.uri().path(), limits);
    let claimed = request.headers().get(CONTENT_LENGTH).and_then(|value| value.to_str().ok()?.parse::<u64>().ok());
    if claimed.is_some_and(|bytes| bytes > max as u64) {
        return Err(Problem::too_large(max));
    }
    let body = request.take_body().into_bytes_limit(max);
    let mut bytes = match tokio::time::timeout(limits.body_timeout, body).await {
        Ok(Ok(bytes)) => bytes,
        Ok(Err(ReadBodyError::PayloadTooLarge)) => return Err(Problem::too_large(max)),
        Ok(Err(_)) => return Err(Code::IncompleteBody.into()),
        Err(_) => {
            return Err(Problem::new(Code::SlowBody, format!("the body was not complete after {:?}", limits.body_timeout)));
        }
    };
    let content_type = request.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let kind = content_type.map(|value| value.split(';').next().unwrap_or_default().trim().to_ascii_lowercase());
    match kind.as_deref() {
        // Treat an empty body as an empty object.
        None | Some("application/json") if bytes.is_empty() && request.method() == Method::POST => {
            request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
            bytes = Bytes::from_static(b"{}");
        }
        _ if bytes.is_empty() => {}
        Some("application/json") => {
            strict_json::check(&bytes).map_err(|detail| Problem::new(Code::InvalidJson, detail))?;
        }
        Some(kind) if is_roll(request.uri().path()) && FILES.contains(&kind) => {
            // The framework needs the content type without parameters.
            let said =
                request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_str(kind).unwrap_or(HeaderValue::from_static("")));
            request.headers_mut().remove(SAID_TYPE);
            said.and_then(|said| request.headers_mut().insert(SAID_TYPE, said));
        }
        Some("text/csv") => {
            std::str::from_utf8(&bytes).map_err(|error| Problem::new(Code::InvalidText, format!("not UTF-8: {error}")))?;
        }
        _ => {
            return Err(Problem::new(
                Code::UnsupportedMediaType,
                "send application/json; a list of voters may be a file, such as text/csv",
            ));
        }
    }
    request.set_body(Body::from(bytes.clone()));
    Ok((request, bytes))
}

/// Whether this path accepts a voter list.
fn is_roll(path: &str) -> bool {
    let path = path.strip_suffix("/preview").unwrap_or(path);
    path.starts_with("/elections/") && (path.ends_with("/voters") || path.ends_with("/late-voters"))
}

fn max_body(path: &str, limits: Limits) -> usize {
    if is_roll(path) {
        limits.list_body_bytes.max(ROLL_BYTES)
    } else if path.starts_with("/votes/") {
        limits.ballot_body_bytes
    } else if path.starts_with("/elections") || path == "/bounces" {
        limits.list_body_bytes
    } else {
        limits.body_bytes
    }
}

/// Returns the process's metrics recorder, and installs it on first use.
pub(crate) fn metrics_handle() -> PrometheusHandle {
    static HANDLE: OnceLock<PrometheusHandle> = OnceLock::new();
    HANDLE
        .get_or_init(|| {
            let recorder = PrometheusBuilder::new().build_recorder();
            let handle = recorder.handle();
            // This fails if an embedding program has its own recorder. That one then gets the metrics, and /metrics is empty.
            let _ = metrics::set_global_recorder(recorder);
            handle
        })
        .clone()
}
