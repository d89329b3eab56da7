//! Asks a browser to approve this program: shows a code, and polls until the user has decided.

use std::time::{Duration, Instant};

use reqwest::{Method, Url};
use voting_gateway::api::{DeviceCodes, DevicePoll, DeviceProgress};

use super::browser::Browser;
use crate::client::{Auth, Body, CallError, Client, Response, json_body};
use crate::exit::{CliError, Exit, Result};
use crate::output::Output;
use crate::session::Session;

/// Long enough for a gateway to restart, or for a laptop to change networks.
const MAX_OUTAGE: Duration = Duration::from_secs(120);
/// The longest pause between polls, whatever the server asks for.
const MAX_INTERVAL: Duration = Duration::from_secs(30);

/// Returns a new session of the person who approves.
pub(crate) async fn sign_in(client: &Client, browser: Browser, out: &Output) -> Result<Session> {
    let (progress, response) = ask(client, Auth::None, browser, out).await?;
    let session = progress.session.ok_or_else(|| client.explain(CallError::Malformed("it has no session".to_owned())))?;
    Ok(response.session(session)?)
}

/// Confirms the client's session.
pub(crate) async fn confirm(client: &Client, browser: Browser, out: &Output) -> Result<()> {
    ask(client, Auth::Confirming, browser, out).await.map(drop)
}

async fn ask(client: &Client, auth: Auth, browser: Browser, out: &Output) -> Result<(DeviceProgress, Response)> {
    let response = client.call_with_retries(Method::POST, "/auth/device", Body::Empty, auth).await;
    let codes: DeviceCodes = response.and_then(|response| response.json()).map_err(|error| match error {
        CallError::Refused(problem) if problem.is_unknown_route() => CliError::new(
            Exit::Refused,
            format!("{} offers no sign-in through a browser: it is an older gateway, or none", client.address()),
            format!("sign in with your password: voting login --email EMAIL{}", crate::address::option(client.address())),
        ),
        error => client.explain(error),
    })?;
    let mut page = page(client.address(), &codes.url).map_err(|error| client.explain(error))?;
    out.instruct(format!("Open this page on any device:  {page}\nEnter or compare this code:    {}", codes.user_code));
    page.set_fragment(Some(&codes.user_code));
    let opened = if browser.open(page).await { "the page opens in your browser; " } else { "" };
    out.note(format!("{opened}waiting for your approval (Ctrl-C cancels) …"));
    poll(client, auth, codes, out).await
}

/// Accepts only web pages: other schemes would let a server start programs on this machine.
fn page(gateway: &str, url: &str) -> Result<Url, CallError> {
    let absolute = if url.starts_with('/') { format!("{gateway}{url}") } else { url.to_owned() };
    let page = Url::parse(&absolute).ok().filter(|page| matches!(page.scheme(), "http" | "https"));
    page.ok_or_else(|| CallError::Malformed(format!("`{url:.200}` is no web page")))
}

/// The server decides when the request expires, because the clocks may differ.
async fn poll(client: &Client, auth: Auth, codes: DeviceCodes, out: &Output) -> Result<(DeviceProgress, Response)> {
    let interval = Duration::from_secs(codes.interval.max(1).into()).min(MAX_INTERVAL);
    let body = json_body(&DevicePoll { device_code: codes.device_code })?;
    let mut outage = None;
    loop {
        tokio::time::sleep(interval).await;
        let response = client.call_with_retries(Method::POST, "/auth/device/poll", Body::Json(&body), auth).await;
        match response.and_then(|response| Ok((response.json::<DeviceProgress>()?, response))) {
            Ok((progress, response)) if progress.approved => return Ok((progress, response)),
            Ok(_) => outage = None,
            Err(error) if is_outage(&error) && outage.is_none_or(|since: Instant| since.elapsed() < MAX_OUTAGE) => {
                if outage.is_none() {
                    out.note("the server does not answer; still trying …");
                    outage = Some(Instant::now());
                }
            }
            Err(CallError::Refused(problem)) if problem.code == "unknown_device_code" => {
                let next = "run the command again, and approve the new code within ten minutes";
                return Err(CliError::new(Exit::Refused, "the code has expired", next).with_code(&problem.code));
            }
            Err(CallError::Lost(reason)) => return Err(client.explain(CallError::Unreachable(reason))),
            Err(error) => return Err(client.explain(error)),
        }
    }
}

fn is_outage(error: &CallError) -> bool {
    match error {
        CallError::Unreachable(_) | CallError::Lost(_) => true,
        CallError::Refused(problem) => problem.is_busy() || problem.status >= 500,
        CallError::Malformed(_) | CallError::Local(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_web_pages_are_opened() {
        let page = |url| page("http://a.example/vote", url).ok().map(String::from);
        assert_eq!(page("/app/device").unwrap(), "http://a.example/vote/app/device");
        assert_eq!(page("https://b.example/app/device").unwrap(), "https://b.example/app/device");
        for other in ["file:///page.html", "javascript:1", "--option", ""] {
            assert_eq!(page(other), None, "{other}");
        }
    }
}
