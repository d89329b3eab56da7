//! One signed request to a receiver.
//!
//! The name is looked up once, and the connection goes to the very addresses that were checked. No proxy is used, no redirect is
//! followed, and the body of the response is never read.

use std::net::SocketAddr;
use std::time::Duration;

use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::redirect::Policy;
use reqwest::{Client, Response};
use url::Url;
use voting_api::WebhookAttempt;
use voting_client::transport::{parse_url, root_cause, with_tls};
use voting_core::time::Timestamp;
use voting_gateway_base::outbound::Rule;

use crate::address;
use crate::destination::Destination;
use crate::endpoint::{Delivery, Outcome};
use crate::store::to_json;

/// The least that the specification recommends. With the lookup, a test still ends within the time of its request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// The part of an error that is kept. A certificate can put its own words into it.
const MAX_ERROR_CHARS: usize = 300;

/// Returns the addresses that a URL leads to, or why no webhook may go there.
pub(crate) async fn locate(url: &Url, allows_private: bool) -> Result<Vec<SocketAddr>, String> {
    // This refuses HTTPS in a build without TLS.
    parse_url(&url.origin().ascii_serialization()).map_err(|error| error.to_string())?;
    let rule = Rule { is_https: url.scheme() == "https", allows_private, setting: "private_webhooks" };
    let (host, port) = (url.host_str().unwrap_or_default(), url.port_or_known_default().unwrap_or_default());
    rule.locate(host, port).await.map_err(|refusal| refusal.to_string())
}

/// Makes one attempt. `now` is the time that is signed.
pub(crate) async fn send(to: Option<Destination>, delivery: &Delivery, allows_private: bool, now: Timestamp) -> Outcome {
    let answered = match to {
        Some(to) => request(&to, delivery, allows_private, now).await,
        None => Err("its address was stored with other keys than this server's: remove it, and add it again".to_owned()),
    };
    match answered {
        Ok(response) => {
            let seconds = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse::<u64>().ok());
            let attempt = WebhookAttempt::answered(now.to_string(), response.status().as_u16());
            Outcome { attempt, retry_after: Duration::from_secs(seconds.unwrap_or(0)) }
        }
        Err(error) => {
            let error = error.chars().filter(|letter| !letter.is_control()).take(MAX_ERROR_CHARS).collect();
            Outcome { attempt: WebhookAttempt::unanswered(now.to_string(), error), retry_after: Duration::ZERO }
        }
    }
}

async fn request(to: &Destination, delivery: &Delivery, allows_private: bool, now: Timestamp) -> Result<Response, String> {
    let url = address::parse(&to.url)?;
    let addresses = locate(&url, allows_private).await?;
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
