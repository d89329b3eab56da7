//! Describes and recognises the device that a request comes from.

use poem::{FromRequest, Request, RequestBody};
use serde::{Deserialize, Serialize};
use woothee::parser::Parser;
use woothee::woothee::VALUE_UNKNOWN;

use crate::secrets::sha256_hex;
use crate::server::proxies::limit_key;

/// The header with a random secret that a client keeps. It is no cookie, because clients of `/auth/login` expect only one.
const SECRET_HEADER: &str = "x-device";
/// Shorter secrets are ignored, because a stranger might guess them.
const MIN_SECRET_CHARS: usize = 16;
/// Longest name of a program that is no browser.
const MAX_PROGRAM_CHARS: usize = 24;

/// The sender of a request.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Device {
    /// The program and system, such as `Firefox, Linux`.
    pub(crate) name: String,
    /// The client address that rate limits apply to.
    pub(crate) address: String,
    /// The hash of its secret.
    secret: Option<String>,
}

impl Device {
    /// Identifies the device within one account. Without a secret, program and address must do.
    pub(crate) fn fingerprint(&self, email: &str) -> String {
        let identity = self.secret.clone().unwrap_or_else(|| format!("{}\n{}", self.name, self.address));
        sha256_hex(&format!("{email}\n{identity}"))[..32].to_owned()
    }

    /// Whether a stranger at the same address cannot pass as this device.
    pub(crate) const fn has_secret(&self) -> bool {
        self.secret.is_some()
    }
}

impl<'a> FromRequest<'a> for Device {
    async fn from_request(request: &'a Request, _: &mut RequestBody) -> poem::Result<Self> {
        let address = request.remote_addr().as_socket_addr();
        Ok(Self {
            name: describe(request.header("user-agent").unwrap_or_default()),
            address: address.map_or_else(String::new, |address| limit_key(address.ip()).to_string()),
            secret: request.header(SECRET_HEADER).filter(|secret| secret.len() >= MIN_SECRET_CHARS).map(sha256_hex),
        })
    }
}

/// Names a user agent. The name goes into mails, so it takes at most one plain word from the sender.
pub(crate) fn describe(user_agent: &str) -> String {
    let browser = Parser::new().parse(user_agent).filter(|agent| ![agent.name, agent.os].contains(&VALUE_UNKNOWN));
    if let Some(browser) = browser {
        return format!("{}, {}", browser.name, browser.os);
    }
    let word = user_agent.chars().take_while(|letter| letter.is_ascii_alphanumeric() || *letter == '-');
    let program: String = word.take(MAX_PROGRAM_CHARS).collect();
    if program.is_empty() { "?".to_owned() } else { program }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_user_agent_cannot_put_a_link_into_a_mail() {
        assert_eq!(describe("Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"), "Firefox, Linux");
        assert_eq!(describe("voting/0.1.0"), "voting");
        assert_eq!(describe("evil.example/reset"), "evil");
        assert_eq!(describe("<b>"), "?");
    }
}
