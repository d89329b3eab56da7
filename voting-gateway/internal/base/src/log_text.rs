//! Keeps people's addresses out of the log, which no erasure reaches.

use std::borrow::Cow;
use std::sync::LazyLock;

use regex::Regex;

/// A local part, quoted or not, and a domain. It stops at what surrounds an address in a log line, colour codes included.
static ADDRESS: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"(?:\\?"[^"@]*"|[^\s"<>()\[\],;:=@\x1b]+)(?:@|%40)[^\s"<>(),;:\\\x1b]+"#).expect("a test uses it")
});

/// Replaces whatever looks like an email address.
///
/// The errors of stores and of other people's servers can quote anything. A program that embeds the gateway should therefore
/// pass each line of its log through this, as `voting` does.
#[must_use]
pub fn without_addresses(text: &str) -> Cow<'_, str> {
    if text.contains('@') || text.contains("%40") { ADDRESS.replace_all(text, "[address]") } else { text.into() }
}
