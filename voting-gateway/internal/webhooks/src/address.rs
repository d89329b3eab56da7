//! Parses and shows the address of an endpoint.

use url::Url;

/// Longer URLs are refused by many servers.
const MAX_URL_BYTES: usize = 2_000;

/// Parses an endpoint's URL. The error does not repeat it, because it may hold a secret.
pub(crate) fn parse(text: &str) -> Result<Url, String> {
    if text.len() > MAX_URL_BYTES {
        return Err(format!("it may have at most {MAX_URL_BYTES} bytes"));
    }
    let url = Url::parse(text.trim()).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    let mut url = url.ok_or("it must be a complete address, such as https://club.example/webhook")?;
    url.set_fragment(None); // it is never sent
    Ok(url)
}

/// Returns the part of a URL that may be shown. User, path and query may hold a secret.
pub(crate) fn masked(url: &Url) -> String {
    let has_more = url.path() != "/" || url.query().is_some();
    format!("{}/{}", url.origin().ascii_serialization(), if has_more { "…" } else { "" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_one_spelling_and_is_shown_without_its_secrets() {
        for disguised in ["http://2130706433/", "http://0x7f.1/", "http://0177.0.0.1/#part"] {
            assert_eq!(parse(disguised).unwrap().as_str(), "http://127.0.0.1/");
        }
        for wrong in ["", "club.example/hook", "ftp://club.example/", "https://", &format!("https://a/{}", "a".repeat(2_000))] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
        let shown = |text: &str| masked(&parse(text).unwrap());
        assert_eq!(shown("https://me:secret@Club.example:8443/secret?secret"), "https://club.example:8443/…");
        assert_eq!(shown("https://club.example"), "https://club.example/");
    }
}
