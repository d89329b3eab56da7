//! Requests that go on after the gateway has responded with 202.

use serde::Deserialize;

/// A request that the gateway carries out in the background.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct Job {
    /// Its id.
    pub id: String,
    /// Number of completed steps.
    pub done: u64,
    /// Total number of steps, or 0 while it is unknown.
    pub of: u64,
    /// The response to the request. Omitted while the job is running.
    pub response: Option<JobResponse>,
}

/// The response that a request would have got without a job.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct JobResponse {
    /// The HTTP status.
    pub status: u16,
    /// The body, which is JSON.
    pub body: String,
}
