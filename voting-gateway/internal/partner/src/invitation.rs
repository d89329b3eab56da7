//! The link that invites a partner: `PUBLIC_URL/app/partner#TOKEN.GENESIS`.
//!
//! Its secret follows the `#`, so that opening it in a browser leaves it in no log.

use std::fmt;

use data_encoding::HEXLOWER;
use url::Url;
use voting_core::ids::Digest;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;

/// The page that tells whoever opens a link what to do with it.
const PAGE: &str = "/app/partner";
/// Too long to guess.
const TOKEN_BYTES: usize = 16;
/// A server's address is stored, and appears in mails.
const MAX_URL_BYTES: usize = 300;

/// An invitation to guard a server's elections.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    /// Home's address, without a trailing slash.
    pub url: String,
    pub token: String,
    /// The digest of home's genesis.
    pub genesis: Digest,
}

impl Link {
    /// Makes a link with a random token.
    pub(crate) fn new(url: &str, genesis: Digest) -> Result<Self, Problem> {
        let token = HEXLOWER.encode(&random_bytes::<TOKEN_BYTES>().map_err(Problem::internal)?);
        Ok(Self { url: url.trim_end_matches('/').to_owned(), token, genesis })
    }

    /// Reads a pasted link. Mail programs put it in angle brackets, break it into lines, or encode its `#`.
    pub fn parse(text: &str) -> Option<Self> {
        let text: String = text.split_whitespace().collect();
        let text = text.trim_start_matches('<').trim_end_matches('>');
        let (page, secret) = text.split_once('#').or_else(|| text.rsplit_once("%23"))?;
        let (token, genesis) = secret.split_once('.')?;
        HEXLOWER.decode(token.as_bytes()).ok().filter(|bytes| bytes.len() == TOKEN_BYTES)?;
        let url = server_url(page.trim_end_matches('/').strip_suffix(PAGE)?)?;
        Some(Self { url, token: token.to_owned(), genesis: genesis.parse().ok()? })
    }
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{PAGE}#{}.{}", self.url, self.token, self.genesis)
    }
}

/// Returns the one spelling of a server's address, unless it has more than a scheme, a host, a port and a plain path.
pub(crate) fn server_url(text: &str) -> Option<String> {
    let url = Url::parse(text.trim()).ok().filter(|url| matches!(url.scheme(), "http" | "https"))?;
    let is_plain = url.path().bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._~/".contains(&byte));
    let bare = format!("{}{}", url.origin().ascii_serialization(), url.path());
    (is_plain && bare == url.as_str() && bare.len() <= MAX_URL_BYTES).then(|| bare.trim_end_matches('/').to_owned())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_link_chooses_nothing_but_a_server() {
        let link = |url: &str| Link::new(url, Digest([7; 32])).unwrap().to_string();
        for url in ["ftp://a.example", "https://me@a.example", "https://a.example/b?c=", "https://a.example/%2f", "a.example"] {
            assert_eq!(Link::parse(&link(url)), None, "{url}");
        }
        assert_eq!(Link::parse(&link("https://A.example:443/")).unwrap().url, "https://a.example");
    }

    proptest! {
        #[test]
        fn a_link_survives_a_mail_program_but_not_a_cut(
            url in "https?://[a-z]{1,9}\\.example(:8000)?(/[a-z]{1,5}|/app/partner){0,2}",
            genesis in any::<[u8; 32]>(),
            at in any::<prop::sample::Index>(),
        ) {
            let link = Link::new(&url, Digest(genesis)).unwrap();
            let text = link.to_string();
            let (start, end) = text.split_at(at.index(text.len()));
            for pasted in [format!(" <{text}>\n"), text.replace('#', "%23"), format!("{start}\r\n{end}")] {
                prop_assert_eq!(Link::parse(&pasted), Some(link.clone()));
            }
            prop_assert_eq!(Link::parse(start), None);
        }

        #[test]
        fn what_is_read_is_written_back(text in "https?://.{0,20}/app/partner#[0-9a-f]{32}\\.[0-9a-f]{64}") {
            if let Some(link) = Link::parse(&text) {
                prop_assert_eq!(Link::parse(&link.to_string()), Some(link));
            }
        }
    }
}
