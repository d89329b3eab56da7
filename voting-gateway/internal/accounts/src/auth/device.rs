//! Describes and recognises the device that a request comes from.

use serde::{Deserialize, Serialize};
use voting_gateway_base::secrets::sha256_hex;
use woothee::parser::Parser;
use woothee::woothee::VALUE_UNKNOWN;

/// Shorter secrets are ignored, because a stranger might guess them.
const MIN_SECRET_CHARS: usize = 16;
/// Longest name of a program that is no browser.
const MAX_PROGRAM_CHARS: usize = 24;

/// The sender of a request.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Device {
    /// The program and system, such as `Firefox, Linux`.
    pub name: String,
    /// The client address that rate limits apply to.
    pub address: String,
    /// The hash of its secret.
    secret: Option<String>,
}

impl Device {
    /// Describes a sender by what it says of itself, and by its address.
    pub fn new(user_agent: &str, address: String, secret: Option<&str>) -> Self {
        Self {
            name: describe(user_agent),
            address,
            secret: secret.filter(|secret| secret.len() >= MIN_SECRET_CHARS).map(sha256_hex),
        }
    }

    /// Identifies the device within one account. Without a secret, program and address must do.
    pub fn fingerprint(&self, email: &str) -> String {
        let identity = self.secret.clone().unwrap_or_else(|| format!("{}\n{}", self.name, self.address));
        sha256_hex(&format!("{email}\n{identity}"))[..32].to_owned()
    }

    /// Whether a stranger at the same address cannot pass as this device.
    pub(crate) const fn has_secret(&self) -> bool {
        self.secret.is_some()
    }
}

/// Names a user agent. The name goes into mails, so it takes at most one plain word from the sender.
pub fn describe(user_agent: &str) -> String {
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
