//! Parses the e-mail addresses in a list, which may include names, brackets and non-ASCII letters.

use crate::issue::Kind;

/// Cell values that mean "no address".
const NONE: [&str; 9] = ["-", "--", "–", "—", "/", "n/a", "none", "keine", "k.a."];

/// An address and its display name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Mailbox {
    pub(super) address: String,
    pub(super) name: Option<String>,
}

/// Parses `ann@example.org`, `Ann Lee <ann@example.org>` or `ann@example.org (Ann Lee)`. Returns `None` for "no address".
pub(super) fn parse(cell: &str) -> Result<Option<Mailbox>, Kind> {
    let cell = cell.trim().trim_end_matches([',', ';']).trim_end();
    if cell.is_empty() || NONE.contains(&cell.to_lowercase().as_str()) {
        return Ok(None);
    }
    // Without a separator between them, a second `@` is a typo in one address.
    if cell.split(is_separator).filter(|word| word.contains('@')).count() > 1 {
        return Err(Kind::SeveralAddresses);
    }
    let with_name = |open: char, close: char| cell.strip_suffix(close).and_then(|cell| cell.rsplit_once(open));
    let (address, name) = match (with_name('<', '>'), with_name('(', ')')) {
        (Some((name, address)), _) | (None, Some((address, name))) => (address, name.trim().trim_matches(['"', '\'']).trim()),
        (None, None) => (cell, ""),
    };
    let address = address.trim();
    let address = address.get(..7).filter(|begin| begin.eq_ignore_ascii_case("mailto:")).map_or(address, |_| &address[7..]);
    let address = normalized(address).ok_or(Kind::Address)?;
    Ok(Some(Mailbox { address, name: Some(name.to_owned()).filter(|name| !name.is_empty()) }))
}

fn is_separator(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, ',' | ';' | '/' | '|' | '<' | '(')
}

/// Returns the stored form of an address.
pub fn normalized(address: &str) -> Option<String> {
    let has_gap = address.rsplit('@').next().is_some_and(|domain| domain.contains(".."));
    // Two dots are a common typo that an account's address accepts.
    voting_gateway_base::address::normalized(address).filter(|_| !has_gap)
}

/// Returns an address for display, with its domain in Unicode.
pub fn display(address: &str) -> String {
    match address.rsplit_once('@') {
        Some((local, domain)) if domain.contains("xn--") => format!("{local}@{}", idna::domain_to_unicode(domain).0),
        _ => address.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn addresses_are_read_as_mail_programs_take_them() {
        for (cell, address, name) in [
            (" Ann@Example.org ", "ann@example.org", None),
            ("Ann Lee <ann@example.org>", "ann@example.org", Some("Ann Lee")),
            ("\"Lee, Ann\" <ann@example.org>", "ann@example.org", Some("Lee, Ann")),
            ("ann@example.org (Ann Lee)", "ann@example.org", Some("Ann Lee")),
            ("<ann@example.org>", "ann@example.org", None),
            ("mailto:ann@example.org", "ann@example.org", None),
            ("ann@example.org;", "ann@example.org", None),
            ("ann@müller.example", "ann@xn--mller-kva.example", None),
            ("ann@mu\u{308}ller.example", "ann@xn--mller-kva.example", None),
            ("José@example.com", "josé@example.com", None),
        ] {
            let read = Mailbox { address: address.to_owned(), name: name.map(str::to_owned) };
            assert_eq!(parse(cell), Ok(Some(read)), "{cell}");
        }
        assert_eq!(display("ann@xn--mller-kva.example"), "ann@müller.example");
        for cell in ["", "-", "n/a", "keine"] {
            assert_eq!(parse(cell), Ok(None), "{cell}");
        }
        for cell in ["ann", "ann@host", "ann@example,org", "a b@example.org", "ann@example..org", "Ann Lee <ann>", "é @c.de"] {
            assert_eq!(parse(cell), Err(Kind::Address), "{cell}");
        }
        for cell in ["ben@@example", "ben@@example.org", "ben@lee@example.org"] {
            assert_eq!(parse(cell), Err(Kind::Address), "{cell}");
        }
        for cell in ["ann@example.org, ben@example.org", "ann@example.org/ben@example.org", "ann@example.org<ben@example.org>"] {
            assert_eq!(parse(cell), Err(Kind::SeveralAddresses), "{cell}");
        }
    }

    proptest! {
        #[test]
        fn an_address_is_kept_in_one_form(cell in "[a-zäé<>(). ]{0,8}@?[a-zäöxn.-]{0,12}") {
            if let Ok(Some(Mailbox { address, .. })) = parse(&cell) {
                prop_assert_eq!(normalized(&address), Some(address.clone()));
                prop_assert!(normalized(&display(&address)).is_none_or(|again| again == address));
            }
        }
    }
}
