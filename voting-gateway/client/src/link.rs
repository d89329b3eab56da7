//! Voting links: `https://HOST/vote/ELECTION#SECRET`. Browsers do not send the part after the `#`.
//!
//! The secret is an access code or that of a short link, both from a gateway, or a voter's pre-registered key. A key is written in
//! Crockford's base 32: 32 bytes and a checksum of three bytes.

use std::fmt;
use std::str::FromStr;

use percent_encoding::percent_decode_str;
use voting_api::SHORT_LINK_PREFIX;
use voting_core::ElectionId;
use voting_core::crypto::SigningKey;
use voting_core::ids::{CROCKFORD, Digest, crockford_value};

use crate::error::LinkError;

const CHECKSUM_BYTES: usize = 3;
/// Digits of a key. Access codes have twenty.
const KEY_DIGITS: usize = (32 + CHECKSUM_BYTES) * 8 / 5;
/// A secret with more digits than this is a key or part of one.
const MAX_CODE_DIGITS: usize = 24;

/// A link that opens a ballot. `Display` writes the secret, and `Debug` does not.
#[derive(Clone)]
pub struct Link {
    /// Address of the gateway. It is empty if the link begins with `/vote/`.
    pub server: String,
    /// The election.
    pub election: ElectionId,
    /// What identifies the voter.
    pub secret: Secret,
}

/// The secret that identifies the voter.
#[derive(Clone)]
pub enum Secret {
    /// An access code or the secret of a short link, as it was written.
    Code(String),
    /// A key that was registered beforehand.
    Key(Box<SigningKey>),
}

impl Link {
    /// Parses a link with an address. Returns `None` if the text does not look like one, so that it may be something else.
    pub fn parse(text: &str) -> Result<Option<Self>, LinkError> {
        let is_link = text.rsplit_once("/vote/").is_some_and(|(server, _)| server.contains("://"));
        is_link.then(|| text.parse()).transpose()
    }
}

impl FromStr for Link {
    type Err = LinkError;

    fn from_str(text: &str) -> Result<Self, LinkError> {
        let text = repair(text);
        let (server, rest) = text.rsplit_once("/vote/").ok_or(LinkError::NotForVoting)?;
        let (election, secret) = rest.split_once('#').ok_or(LinkError::NoSecret)?;
        let election = election.parse().map_err(|_| LinkError::NoElection)?;
        let secret = if is_key(secret) {
            Secret::Key(Box::new(read_key(secret).ok_or(LinkError::Mistyped)?))
        } else {
            Secret::Code(secret.to_owned())
        };
        Ok(Self { server: server.to_owned(), election, secret })
    }
}

/// Undoes what mail programs do to a voting link. Any other text is only trimmed.
///
/// They encode the `#` and the hyphens, even twice, add tracking parameters and invisible places to break the line, and take the
/// brackets and punctuation around a link for part of it. `web/sdk/src/vote/link.ts` does the same.
#[must_use]
pub fn repair(text: &str) -> String {
    let Some((server, rest)) = text.rsplit_once("/vote/") else { return text.trim().to_owned() };
    let server = server.trim_start_matches(|letter: char| !letter.is_alphanumeric() && letter != '/');
    let decode = |text: &str| percent_decode_str(text).decode_utf8_lossy().into_owned();
    let rest = decode(&decode(rest)).replace(['\u{ad}', '\u{200b}'], "");
    let (election, secret) = rest.split_once('#').unwrap_or((&rest, ""));
    // The link in a call for nominations is a voting link too.
    let election = bare(election).trim_end_matches("/nominations");
    match bare(secret) {
        "" => format!("{server}/vote/{election}"),
        secret => format!("{server}/vote/{election}#{secret}"),
    }
}

/// Returns a part of a link without parameters after it, and without punctuation around it.
fn bare(part: &str) -> &str {
    part.split(['?', '&']).next().unwrap_or_default().trim_matches(|letter: char| !letter.is_ascii_alphanumeric())
}

impl fmt::Debug for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Link").field("server", &self.server).field("election", &self.election).finish_non_exhaustive()
    }
}

/// Whether a link's secret is a key or part of one. Such a secret must never be sent to a server.
#[must_use]
pub fn is_key(secret: &str) -> bool {
    !secret.starts_with(SHORT_LINK_PREFIX) && secret.chars().filter(|c| !c.is_whitespace() && *c != '-').count() > MAX_CODE_DIGITS
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/vote/{}#", self.server, self.election)?;
        match &self.secret {
            Secret::Code(code) => f.write_str(code),
            Secret::Key(key) => write_key(key, f),
        }
    }
}

fn checksum(seed: &[u8]) -> [u8; CHECKSUM_BYTES] {
    let Digest([first, second, third, ..]) = Digest::of_parts("voting/key-link/v1", &[seed]);
    [first, second, third]
}

fn write_key(key: &SigningKey, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let seed = key.to_seed();
    let bytes = [seed.as_slice(), &checksum(&seed)].concat();
    for five in bytes.as_chunks::<5>().0 {
        let bits = five.iter().fold(0u64, |bits, byte| (bits << 8) | u64::from(*byte));
        for digit in 0..8 {
            write!(f, "{}", char::from(CROCKFORD[(bits >> (35 - 5 * digit)) as usize & 31]))?;
        }
    }
    Ok(())
}

fn read_key(text: &str) -> Option<SigningKey> {
    let digits = text.chars().filter(|c| !c.is_whitespace() && *c != '-').map(crockford_value).collect::<Option<Vec<_>>>()?;
    if digits.len() != KEY_DIGITS {
        return None;
    }
    let (eights, _) = digits.as_chunks::<8>();
    let bytes: Vec<u8> = eights
        .iter()
        .flat_map(|eight| {
            let [_, _, _, bytes @ ..] = eight.iter().fold(0u64, |bits, digit| (bits << 5) | u64::from(*digit)).to_be_bytes();
            bytes
        })
        .collect();
    let (seed, sum) = bytes.split_first_chunk::<32>()?;
    (checksum(seed) == sum).then(|| SigningKey::from_seed(*seed))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const WRITTEN: &str =
        "https://vote.example.org/vote/03030303030303030303030303030303#0W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3KR3V8";

    fn key_of(text: &str) -> SigningKey {
        match Link::parse(text).unwrap().unwrap().secret {
            Secret::Key(key) => *key,
            Secret::Code(code) => panic!("{code}"),
        }
    }

    /// The web application reads the same link in `web/sdk/src/ballot/linkKey.test.ts`.
    #[test]
    fn a_key_is_read_as_it_was_written() {
        let key = SigningKey::from_seed([7; 32]);
        let secret = Secret::Key(Box::new(key.clone()));
        let link = Link { server: "https://vote.example.org".to_owned(), election: ElectionId([3; 16]), secret };
        let written = link.to_string();
        assert_eq!(written, WRITTEN);
        assert_eq!(key_of(&written).public(), key.public());
        let (server, digits) = written.split_once('#').unwrap();
        assert_eq!(key_of(&format!("{server}#{}", digits.to_lowercase())).public(), key.public());
        for at in 0..digits.len() {
            let other = if digits.as_bytes()[at] == b'5' { "6" } else { "5" };
            let wrong = format!("{server}#{}{other}{}", &digits[..at], &digits[at + 1..]);
            assert!(Link::parse(&wrong).is_err(), "{wrong}");
        }
        assert!(Link::parse(&written[..written.len() - 1]).is_err());
    }

    proptest! {
        #[test]
        fn a_link_survives_mail_programs(
            secret in prop::sample::select(vec!["ABCDE-FGHJK-MNPQR-STVWX", WRITTEN.split_once('#').unwrap().1]),
            before in "[ <(\\[\"„]{0,2}",
            hash in "/?(\\?utm_source=mail)?(#|%23|%2523|#%23)",
            hyphen in "-|%2D|%2d|-\u{200b}|-%C2%AD",
            after in "([?&]utm_source=mail)?([.,;:!?)>\\]\"“/ \n]|%3E|%29|%20){0,3}",
        ) {
            let (address, _) = WRITTEN.split_once('#').unwrap();
            let damaged = format!("{before}{address}{hash}{}{after}", secret.replace('-', &hyphen));
            prop_assert_eq!(Link::parse(&damaged).unwrap().unwrap().to_string(), format!("{address}#{secret}"));
        }
    }

    #[test]
    fn other_texts_are_told_apart() {
        for title in ["Board 2026", "3f9a", "Park/vote/now"] {
            assert!(Link::parse(title).unwrap().is_none(), "{title}");
        }
        let code = "http://localhost:8000/vote/03030303030303030303030303030303#ABCDE-FGHJK-MNPQR%2DSTVWX";
        let Some(Link { server, secret: Secret::Code(code), .. }) = Link::parse(code).unwrap() else { panic!("an access code") };
        assert_eq!((server.as_str(), code.as_str()), ("http://localhost:8000", "ABCDE-FGHJK-MNPQR-STVWX"));
        let below = "https://example.org/vote/vote/03030303030303030303030303030303#ABCDE";
        assert_eq!(Link::parse(below).unwrap().unwrap().server, "https://example.org/vote");
        assert!(Link::parse("https://vote.example.org/vote/03030303030303030303030303030303").is_err());
        assert!(Link::parse("https://vote.example.org/vote/1#ABCDE").is_err());
    }
}
