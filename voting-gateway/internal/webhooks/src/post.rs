//! One signed request to a receiver.
//!
//! The name is looked up once, and the connection goes to the very addresses that were checked. No proxy is used, no redirect is
//! followed, and the body of the response is never read.

use std::net::SocketAddr;
use std::time::{Duration, UNIX_EPOCH};

use reqwest::header::{CONTENT_TYPE, DATE, HeaderMap, RETRY_AFTER};
use reqwest::redirect::Policy;
use reqwest::{Client, Response};
use url::Url;
use voting_api::WebhookAttempt;
use voting_client::transport::{parse_url, root_cause, with_tls};
use voting_core::time::Timestamp;
use voting_gateway_base::outbound::{AddressRefusal, Rule};
use voting_gateway_base::store::to_json;

use crate::address;
use crate::destination::Destination;
use crate::endpoint::{Delivery, Outcome};

/// The least that the specification recommends. With the lookup, a test still ends within the time of its request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// The part of an error that is kept. A certificate can put its own words into it.
const MAX_ERROR_CHARS: usize = 300;

/// Why no webhook may go to a URL.
pub(crate) struct Barred {
    pub(crate) reason: String,
    /// The id of the reason in other languages.
    pub(crate) translation: &'static str,
}

impl From<AddressRefusal> for Barred {
    fn from(refusal: AddressRefusal) -> Self {
        let translation = match refusal {
            AddressRefusal::NotFound => "reason-webhook-host",
            AddressRefusal::Private(_) => "reason-webhook-private",
            AddressRefusal::Plain => "reason-webhook-plain",
        };
        Self { reason: refusal.to_string(), translation }
    }
}

/// Returns the addresses that a URL leads to.
pub(crate) async fn locate(url: &Url, allows_private: bool) -> Result<Vec<SocketAddr>, Barred> {
    // This refuses HTTPS in a build without TLS.
    parse_url(&url.origin().ascii_serialization())
        .map_err(|error| Barred { reason: error.to_string(), translation: "reason-webhook-tls" })?;
    let rule = Rule { is_https: url.scheme() == "https", allows_private, setting: "private_webhooks" };
    let (host, port) = (url.host_str().unwrap_or_default(), url.port_or_known_default().unwrap_or_default());
    Ok(rule.locate(host, port).await?)
}

/// Makes one attempt. `now` is the time that is signed.
pub(crate) async fn send(to: Option<Destination>, delivery: &Delivery, allows_private: bool, now: Timestamp) -> Outcome {
    let answered = match to {
        Some(to) => request(&to, delivery, allows_private, now).await,
        None => Err("its address was stored with other keys than this server's: remove it, and add it again".to_owned()),
    };
    match answered {
        Ok(response) => {
            let attempt = WebhookAttempt::answered(now.to_string(), response.status().as_u16());
            Outcome { attempt, retry_after: retry_after(response.headers(), now).unwrap_or_default() }
        }
        Err(error) => {
            let error = error.chars().filter(|letter| !letter.is_control()).take(MAX_ERROR_CHARS).collect();
            Outcome { attempt: WebhookAttempt::unanswered(now.to_string(), error), retry_after: Duration::ZERO }
        }
    }
}

/// Returns the pause that a receiver asks for, in seconds or until a date (RFC 9110, 10.2.3).
fn retry_after(headers: &HeaderMap, now: Timestamp) -> Option<Duration> {
    let asked = headers.get(RETRY_AFTER)?.to_str().ok()?;
    if let Ok(seconds) = asked.parse::<u64>() {
        return Some(Duration::from_secs(seconds));
    }
    let until = httpdate::parse_http_date(asked).ok()?;
    // The date is by the receiver's clock, which may differ from ours.
    let theirs = headers.get(DATE).and_then(|date| httpdate::parse_http_date(date.to_str().ok()?).ok());
    let ours = UNIX_EPOCH + Duration::from_millis(now.as_millis());
    until.duration_since(theirs.unwrap_or(ours)).ok()
}

async fn request(to: &Destination, delivery: &Delivery, allows_private: bool, now: Timestamp) -> Result<Response, String> {
    let url = address::parse(&to.url)?;
    let addresses = locate(&url, allows_private).await.map_err(|barred| barred.reason)?;
    let client = client_for(url.clone(), addresses).await?;
    let (body, seconds) = (to_json(&delivery.payload).map_err(|error| error.to_string())?, now.as_millis() / 1_000);
    let signatures: Vec<String> = to.secrets(now).iter().map(|secret| secret.sign(&delivery.id, seconds, &body)).collect();
    let request = client
        .post(url)
        .header(CONTENT_TYPE, "application/json")
        .header("webhook-id", delivery.id.as_str())
        .header("webhook-timestamp", seconds.to_string())
        .header("webhook-signature", signatures.join(" "))
        .body(body);
    request.send().await.map_err(cause)
}

/// Builds a client that reaches only these addresses. Reading the system's root certificates blocks.
async fn client_for(url: Url, addresses: Vec<SocketAddr>) -> Result<Client, String> {
    let built = tokio::task::spawn_blocking(move || {
        let builder = with_tls(Client::builder(), &url)
            .no_proxy()
            .redirect(Policy::none())
            .http1_only()
            .timeout(REQUEST_TIMEOUT)
            .user_agent(concat!("voting/", env!("CARGO_PKG_VERSION")));
        let builder = match url.domain() {
            Some(name) => builder.resolve_to_addrs(name, &addresses),
            None => builder,
        };
        builder.build().map_err(cause)
    });
    built.await.map_err(|error| error.to_string())?
}

fn cause(error: reqwest::Error) -> String {
    root_cause(&error.without_url())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(asked: &str, date: Option<&str>) -> Option<u64> {
        let mut headers = HeaderMap::new();
        headers.insert(RETRY_AFTER, asked.parse().unwrap());
        if let Some(date) = date {
            headers.insert(DATE, date.parse().unwrap());
        }
        retry_after(&headers, "2027-01-04T10:00:00Z".parse().unwrap()).map(|pause| pause.as_secs())
    }

    #[test]
    fn a_pause_is_given_in_seconds_or_as_a_date_in_any_of_its_three_forms() {
        for asked in ["120", "Mon, 04 Jan 2027 10:02:00 GMT", "Monday, 04-Jan-27 10:02:00 GMT", "Mon Jan  4 10:02:00 2027"] {
            assert_eq!(seconds(asked, None), Some(120), "{asked}");
        }
        for asked in ["Mon, 04 Jan 2027 09:59:00 GMT", "soon", "-5", ""] {
            assert_eq!(seconds(asked, None), None, "{asked}");
        }
    }

    #[test]
    fn a_date_is_compared_with_the_receivers_own_clock() {
        assert_eq!(seconds("Mon, 04 Jan 2027 09:02:00 GMT", Some("Mon, 04 Jan 2027 09:00:00 GMT")), Some(120));
        assert_eq!(seconds("Mon, 04 Jan 2027 10:02:00 GMT", Some("today")), Some(120));
    }
}
