//! Runs each request through the middleware, in order.
//!
//! A future holds its arguments and everything that it awaits, and is copied whole when it is boxed or passed on. So the request is
//! boxed, wrappers get pinned references, and rare branches have boxes of their own.

use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::sync::Arc;
use std::time::Instant;

use bytes::Bytes;
use data_encoding::HEXLOWER;
use futures_util::FutureExt as _;
use futures_util::future::BoxFuture;
use poem::endpoint::{BoxEndpoint, DynEndpoint};
use poem::http::header::{ACCESS_CONTROL_REQUEST_METHOD, ALLOW, AUTHORIZATION, CONTENT_LENGTH};
use poem::http::{HeaderMap, HeaderValue, Method, StatusCode};
use poem::{IntoResponse as _, Request, Response};
use voting_api::LIST_UPLOAD_TYPE;
use voting_api::codes::Code;
use voting_api::uploads::{MAX_LIST_BYTES, upload_time};
use voting_cluster::archive::unless_damaged;
use voting_gateway_accounts::auth::scopes::{REQUIRED_SCOPE, TokenScope, scope_of};
use voting_gateway_accounts::auth::tokens;
use voting_gateway_base::jobs::{self, Activity, LONG_OPERATIONS};
use voting_gateway_base::limits::Limits;
use voting_gateway_base::problem::{self, Problem, REQUEST_ID};
use voting_gateway_base::secrets::random_bytes;

use super::jobs::Candidate;
use super::practice::{self, Addressee};
use super::prefix::Prefix;
use super::schemas::Schemas;
use super::{body, catch_up, headers, idempotency, members_only, wrong_token};
use crate::access::bearer_token;
use crate::access::duties::{REQUIRED_DUTY, duty_of};
use crate::accounts::Role;
use crate::idempotency::{Admission, Key};
use crate::meter::Meter;
use crate::state::GatewayState;

/// The handlers behind the middleware.
pub(crate) struct Routes {
    pub(crate) pages: BoxEndpoint<'static>,
    /// Returns the `Allow` header for the path of a page, and `None` for those of the API.
    pub(crate) page_methods: fn(&str) -> Option<&'static str>,
    pub(crate) api: BoxEndpoint<'static>,
}

impl Routes {
    /// Calls the handler. A panic becomes a response that reveals nothing about it.
    fn call(&self, request: Request) -> impl Future<Output = poem::Result<Response>> {
        let router = if (self.page_methods)(request.uri().path()).is_some() { &self.pages } else { &self.api };
        let handled = AssertUnwindSafe(router.as_ref().call(request)).catch_unwind();
        handled.map(|outcome| outcome.unwrap_or_else(|_| Ok(Problem::internal("a handler panicked").into_response())))
    }
}

/// The middleware of one service.
pub(crate) struct Pipeline {
    state: GatewayState,
    prefix: Prefix,
    schemas: &'static Schemas,
    meter: Meter,
    routes: Routes,
}

struct Service(Arc<Pipeline>);

impl DynEndpoint for Service {
    type Output = Response;

    fn call(&self, request: Request) -> BoxFuture<'_, poem::Result<Response>> {
        Box::pin(self.0.respond(Box::new(request)).map(Ok))
    }
}

impl Pipeline {
    pub(crate) fn new(state: &GatewayState, prefix: Prefix, schemas: &'static Schemas, routes: Routes) -> Self {
        Self { state: state.clone(), prefix, schemas, meter: Meter::new(state.metrics.clone()), routes }
    }

    pub(crate) fn into_endpoint(self) -> BoxEndpoint<'static> {
        Box::new(Service(Arc::new(self)))
    }

    /// Handles one request. Every outcome becomes a response with the common headers.
    async fn respond(self: &Arc<Self>, mut request: Box<Request>) -> Response {
        let (config, started) = (&self.state.config, Instant::now());
        self.prefix.strip(&mut request);
        let has_ended = match practice::addressee(&self.state.practices, &mut request) {
            Addressee::Practice(endpoint) => return Box::pin(practice::forward(endpoint, request)).await,
            Addressee::EndedPractice => true,
            Addressee::ThisGateway => false,
        };
        let (method, uri) = (request.method().clone(), request.uri().clone());
        let origin = headers::allowed_origin(request.headers(), config);
        let is_preflight = method == Method::OPTIONS && request.headers().contains_key(ACCESS_CONTROL_REQUEST_METHOD);
        let id = random_bytes::<8>().map(|bytes| HEXLOWER.encode(&bytes)).unwrap_or_default();
        let mut response = if origin.is_some() && is_preflight {
            StatusCode::NO_CONTENT.into_response()
        } else if has_ended {
            REQUEST_ID.sync_scope(id.clone(), || practice::ended(&self.state.path, &method, uri.path()))
        } else {
            REQUEST_ID.scope(id.clone(), pin!(self.handle(request, &id))).await
        };
        if is_preflight && response.status() == StatusCode::METHOD_NOT_ALLOWED {
            let detail = "this site's pages may not call the API: the server's setting `allowed_origins` does not list it";
            response = REQUEST_ID.sync_scope(id.clone(), || Problem::new(Code::MethodNotAllowed, detail).into_response());
        }
        headers::add_common(&mut response, config, self.state.sites.get(), &id, origin);
        if response.status() == StatusCode::METHOD_NOT_ALLOWED {
            response.headers_mut().entry(ALLOW).or_insert_with(|| self.allowed_methods(uri.path()));
        }
        if self.state.practice.is_none() {
            self.meter.record(&method, response.status(), started.elapsed());
        }
        response
    }

    /// Runs a request and logs it, either at once or as a job.
    async fn handle(self: &Arc<Self>, request: Box<Request>, id: &str) -> Response {
        let (mut limits, operation) =
            (self.state.config.limits, self.schemas.operation_id(request.method().as_str(), request.uri().path()));
        let is_long = request.method() == Method::POST && operation.is_some_and(|operation| LONG_OPERATIONS.contains(&operation));
        // A practice takes no long lists.
        if is_long
            && self.state.practice.is_none()
            && let Some(organiser) = Box::pin(self.organiser(request.headers())).await
        {
            limits = with_room_for_a_list(limits, request.headers());
            if let Some(job) = Candidate::of(&self.state, request.headers(), organiser) {
                let (pipeline, activity) = (Arc::clone(self), Arc::clone(&job.activity));
                let work = Box::pin(async move { pipeline.run(request, operation, &limits, Some(&activity)).await });
                return Box::pin(job.run(&self.state, REQUEST_ID.scope(id.to_owned(), work))).await;
            }
        }
        self.run(request, operation, &limits, None).await
    }

    /// Returns the caller's account id, if they are an organiser. The handler checks the permissions.
    async fn organiser(&self, headers: &HeaderMap) -> Option<String> {
        let caller = self.state.access.authenticate_reader(bearer_token(headers)?).await.ok()??;
        (caller.is(Role::Admin) || caller.is(Role::Organiser)).then_some(caller.account.id)
    }

    /// Dispatches a request within its timeout, and logs it. One with an `activity` has no fixed timeout, but must make progress.
    async fn run(&self, request: Box<Request>, operation: Option<&str>, limits: &Limits, activity: Option<&Activity>) -> Response {
        let (method, uri) = (request.method().clone(), request.uri().clone());
        let work = pin!(self.dispatch(request, (&method, uri.path()), operation, limits));
        let timeout = pin!(async {
            match activity {
                Some(activity) => activity.stalled().await,
                None => tokio::time::sleep(limits.handler_timeout + limits.body_timeout).await,
            }
        });
        let timed = pin!(async {
            tokio::select! {
                biased;
                response = unless_damaged(work) => response.unwrap_or_else(|| Problem::from(Code::ArchiveUnavailable).into_response()),
                () = timeout => Problem::from(Code::Timeout).into_response(),
            }
        });
        super::audited::audited(&self.state.audit, &method, uri.path(), timed).await
    }

    /// Reads the body and calls the handler, unless the request is a repetition.
    async fn dispatch(
        &self,
        mut request: Box<Request>,
        (method, path): (&Method, &str),
        operation: Option<&str>,
        limits: &Limits,
    ) -> Response {
        let body = match body::read(&mut request, *limits).await {
            Ok(body) => body,
            Err(problem) => return problem.into_response(),
        };
        if let Some(Err(problem)) = self.state.practice.as_ref().map(|it| it.allowance.admit((method, path), operation, body.len()))
        {
            return problem.into_response();
        }
        jobs::report(0, 0);
        let is_private = match self.catch_up_and_conceal(&mut request, (method, path), operation).await {
            Ok(is_private) => is_private,
            Err(problem) => return problem.into_response(),
        };
        let program_token = bearer_token(request.headers()).filter(|token| token.starts_with(tokens::PREFIX));
        let scope = program_token.and(operation).and_then(scope_of);
        let keyed = operation.filter(|_| *method == Method::POST && Key::is_in(request.headers()));
        let mut claim = None;
        if let Some(operation) = keyed {
            let admitted = Box::pin(idempotency::admit(&self.state, &mut request, operation, body.clone()));
            match REQUIRED_SCOPE.scope(scope, admitted).await {
                Ok(None) => {}
                Ok(Some(Admission::Run(own))) => claim = Some(own),
                Ok(Some(Admission::Replay(answer))) => return idempotency::replay(answer),
                Err(problem) => return problem.into_response(),
            }
        }
        let authorization = request.headers().get(AUTHORIZATION).filter(|_| wrong_token::may_hide(method, operation)).cloned();
        let handled = pin!(self.call_handler(request, (method, path), body, scope, is_private));
        let handled = pin!(REQUIRED_DUTY.scope(operation.and_then(duty_of), handled));
        let response = match claim {
            Some(claim) => Box::pin(idempotency::run(claim, operation.unwrap_or_default(), handled)).await,
            None => handled.await,
        };
        match authorization {
            Some(authorization) if response.status() == StatusCode::NOT_FOUND => {
                Box::pin(wrong_token::instead_of(response, &self.state.access, authorization)).await
            }
            _ => response,
        }
    }

    /// Brings the replica up to date if need be, and hides members-only elections. Returns whether the response concerns one.
    async fn catch_up_and_conceal(
        &self,
        request: &mut Request,
        (method, path): (&Method, &str),
        operation: Option<&str>,
    ) -> Result<bool, Problem> {
        // This comes first, because an election that arrived after the concealment would not be hidden.
        let has_waited = catch_up::before(&self.state.ledgers, (method, path), operation).await?;
        let is_private = members_only::conceal(&self.state.access, request, operation).await?;
        let concealed = request.uri().path();
        if !has_waited && concealed != path {
            // An unknown id would have waited, so an answer at once would give the election away.
            catch_up::before(&self.state.ledgers, (method, concealed), operation).await?;
        }
        Ok(is_private)
    }

    /// Calls the handler, and turns every error into a problem.
    async fn call_handler(
        &self,
        request: Box<Request>,
        (method, path): (&Method, &str),
        body: Bytes,
        scope: Option<TokenScope>,
        is_private: bool,
    ) -> Response {
        let media_type = if request.content_type() == Some(LIST_UPLOAD_TYPE) { LIST_UPLOAD_TYPE } else { "application/json" };
        match REQUIRED_SCOPE.scope(scope, self.routes.call(*request)).await {
            Ok(mut response) => {
                if is_private {
                    members_only::keep_private(&mut response);
                }
                response
            }
            Err(error) => match self.fault_in_body(&error, method.as_str(), path, media_type, &body) {
                Some(problem) => problem.into_response(),
                None => Box::pin(problem::error_response(error)).await,
            },
        }
    }

    /// Names the field for which the framework has refused a body.
    fn fault_in_body(&self, error: &poem::Error, method: &str, path: &str, media_type: &str, body: &[u8]) -> Option<Problem> {
        if problem::is_schema_mismatch(error) {
            return self.schemas.fault(method, path, media_type, body).map(|fault| Problem::new(Code::InvalidRequest, fault));
        }
        let name = problem::unknown_field(error)?;
        Some(Problem::new(Code::UnknownField, self.schemas.unknown(method, path, media_type, body, &name)))
    }

    fn allowed_methods(&self, path: &str) -> HeaderValue {
        let methods = (self.routes.page_methods)(path).map_or_else(|| self.schemas.methods(path), str::to_owned);
        HeaderValue::from_str(&methods).unwrap_or(HeaderValue::from_static(""))
    }
}

/// Widens the limits on a body to those of the largest list.
fn with_room_for_a_list(limits: Limits, headers: &HeaderMap) -> Limits {
    let claimed = headers.get(CONTENT_LENGTH).and_then(|value| value.to_str().ok()?.parse().ok());
    Limits {
        list_body_bytes: limits.list_body_bytes.max(MAX_LIST_BYTES),
        body_timeout: limits.body_timeout + upload_time(claimed.unwrap_or(0)),
        ..limits
    }
}
