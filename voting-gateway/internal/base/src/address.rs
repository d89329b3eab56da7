//! Normalises e-mail addresses.

use unicode_normalization::UnicodeNormalization as _;

/// Longest e-mail address in bytes (RFC 5321).
pub const MAX_EMAIL_BYTES: usize = 254;

/// Returns the form in which an address is stored and compared: lower case, with the domain in ASCII.
///
/// Returns `None` unless it has one `@` with something on both sides, no blanks and no control characters.
pub fn normalized(text: &str) -> Option<String> {
    plain(text).or_else(|| international(text))
}

fn plain(text: &str) -> Option<String> {
    let email = text.trim().to_lowercase();
    let (local, host) = email.split_once('@')?;
    let usable = !local.is_empty() && host.contains('.') && !host.contains('@') && !host.starts_with('.') && !host.ends_with('.');
    let printable = email.bytes().all(|byte| byte.is_ascii_graphic()) && !email.contains(['<', '>', '"', ',', ';', '\\', '{', '}']);
    (usable && printable && email.len() <= MAX_EMAIL_BYTES).then_some(email)
}

/// Normalises an address with non-ASCII letters (RFC 6531). The other rules apply unchanged.
fn international(text: &str) -> Option<String> {
    let address: String = text.trim().nfc().collect();
    let (local, domain) = address.rsplit_once('@')?;
    let address = format!("{}@{}", local.to_lowercase(), idna::domain_to_ascii(domain).ok()?);
    let spelled: String = address.chars().map(|c| if !c.is_ascii() && c.is_alphanumeric() { 'x' } else { c }).collect();
    plain(&spelled).filter(|_| address.len() <= MAX_EMAIL_BYTES).map(|_| address)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_one_form_in_every_alphabet() {
        for (text, email) in [
            (" Ann@Example.org ", "ann@example.org"),
            ("Müller@example.org", "müller@example.org"),
            ("mu\u{308}ller@müller.example", "müller@xn--mller-kva.example"),
        ] {
            assert_eq!(normalized(text).as_deref(), Some(email), "{text}");
            assert_eq!(normalized(email).as_deref(), Some(email), "{email}");
        }
        for text in [
            "",
            "ann",
            "ann@host",
            "@example.org",
            "a b@example.org",
            "ä b@example.org",
            "ann@a@example.org",
            "mül<ler@example.org",
        ] {
            assert!(normalized(text).is_none(), "{text}");
        }
    }
}
