//! Reads a message that may be a bounce.
//!
//! A status part (RFC 3464, RFC 6533) is believed. Without one, the headers must show that a mail server wrote the message, and
//! its [prose](super::prose) must speak of a failure. So replies, absence notes, receipts and complaints report nothing.

use std::sync::LazyLock;

use mail_parser::{Message, MessageParser, MessagePart, PartKind, html_to_text};
use regex::Regex;

use super::prose::Prose;
use crate::cause::{Cause, pattern};

/// The part of a message that is read. A report comes first, and then the returned mail, whose headers are enough.
pub const MAX_BYTES: usize = 256 * 1024;
/// The most ids that are looked up, and the most recipients that are read. Our mails have one of each.
const MAX_ITEMS: usize = 16;
/// Longer than any reply that a server may send in one line (RFC 5321, 4.5.3.1.5).
const MAX_REASON_CHARS: usize = 600;

/// The names that mail servers give themselves.
static DAEMON: LazyLock<Regex> = LazyLock::new(|| {
    pattern(
        r"(?i)mail(er)?[-_ .]?daemon|post_?master|mail[ .]?deliver|mail (system|administrator)|system administrator|microsoftexchange",
    )
});
/// What follows a colon is the subject of our own mail.
static BOUNCE_SUBJECT: LazyLock<Regex> = LazyLock::new(|| {
    pattern(concat!(
        r"(?i)^[^:]*(undeliver|returned mail|failure notice|non.?delivery|(mail |message |e-?mail )?delivery (status|fail|report|notif|error|problem)|",
        "(not|n.t) (be )?delivered|(mail|message) (returned|system error)|unzustellbar|nicht zustellbar|non remis)",
    ))
});
static ABSENCE_SUBJECT: LazyLock<Regex> = LazyLock::new(|| {
    pattern(r"(?i)^\W*(auto(matic|matische)?[ -]?(reply|response|antwort)|out of (the )?office|abwesen|complaint|abuse)")
});
/// A header that names the returned mail. `References` does not count here: a mail that quotes ours is somebody else's.
static QUOTED_ID: LazyLock<Regex> = LazyLock::new(|| pattern(r"(?i-u:message-id|voting-id):[\s>]*<?([A-Za-z0-9._+-]+)@"));
static ID: LazyLock<Regex> = LazyLock::new(|| pattern("([A-Za-z0-9._+-]+)@"));
static ESCAPE: LazyLock<Regex> = LazyLock::new(|| pattern(r"\\x\{([0-9A-Fa-f]{2,6})\}"));

/// A failed delivery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// The addresses that the report names, in lower case. After forwarding, none of them need be the one that we wrote to.
    pub recipients: Vec<String>,
    pub reason: String,
    pub cause: Cause,
}

/// What a message reports.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Empty unless the message is a bounce.
    pub failures: Vec<Failure>,
    /// Candidates for the id of the returned mail, without their domains.
    pub ids: Vec<String>,
}

impl Report {
    pub fn read(message: &[u8]) -> Self {
        let bytes = message.get(..MAX_BYTES).unwrap_or(message);
        let Some(message) = MessageParser::default().parse(bytes) else { return Self::default() };
        if own_parts(&message).any(|part| is_receipt_or_complaint(&subtype(part))) {
            return Self::default();
        }
        let failures = failures(&message);
        let ids = if failures.is_empty() { Vec::new() } else { ids(&message, bytes) };
        Self { failures, ids }
    }

    /// Whether a message with these headers can be a bounce. The rest of a person's mail need not be fetched.
    #[cfg(feature = "smtp")]
    pub(super) fn is_announced_by(headers: &[u8]) -> bool {
        MessageParser::default().parse_headers(headers).is_some_and(|message| is_from_a_server(&message))
    }
}

fn is_receipt_or_complaint(kind: &str) -> bool {
    kind == "feedback-report" || kind.ends_with("disposition-notification")
}

/// Leaves out the parts of an attached mail, which may itself be a report.
fn own_parts<'m>(message: &'m Message<'_>) -> impl Iterator<Item = MessagePart<'m>> {
    message.root().parts()
}

fn raw_header<'m>(message: &'m Message<'_>, name: &str) -> Option<&'m str> {
    str::from_utf8(message.headers().get(name)?.raw_value()).ok()
}

fn subtype(part: MessagePart<'_>) -> String {
    part.content_type().and_then(|kind| kind.subtype()).unwrap_or_default().to_ascii_lowercase()
}

fn is_from_a_server(message: &Message<'_>) -> bool {
    let header = |name: &str| raw_header(message, name).map(|value| value.trim().to_ascii_lowercase());
    let subject = message.subject().unwrap_or_default();
    if header("Content-Type").is_some_and(|kind| kind.contains("delivery-status")) || header("X-Failed-Recipients").is_some() {
        return true;
    }
    if ABSENCE_SUBJECT.is_match(subject) || header("X-Autoreply").is_some() {
        return false;
    }
    let from = header("From").unwrap_or_default();
    let is_automatic = header("Return-Path").is_some_and(|path| !path.contains('@') || DAEMON.is_match(&path))
        || header("Auto-Submitted").is_some_and(|value| value != "no")
        || ["no-reply", "noreply", "bounce"].iter().any(|name| from.contains(name));
    DAEMON.is_match(&from) || (is_automatic && BOUNCE_SUBJECT.is_match(subject))
}

fn failures(message: &Message<'_>) -> Vec<Failure> {
    let text = explanation(message);
    let prose = Prose::of(&text);
    let parts = own_parts(message).filter(|part| subtype(*part).ends_with("delivery-status"));
    let mut statuses: Vec<_> = parts.flat_map(|part| statuses(&String::from_utf8_lossy(&part.decoded()))).collect();
    if statuses.is_empty() {
        if !is_from_a_server(message) {
            return Vec::new();
        }
        // Some servers print the fields into the text, and others damage the boundaries between the parts.
        statuses = self::statuses(&text);
    }
    if statuses.is_empty() {
        let is_failure = prose.is_failure(message.subject().unwrap_or_default());
        let named =
            raw_header(message, "X-Failed-Recipients").map_or_else(|| prose.addresses(), |named| Prose::of(named).addresses());
        return is_failure.then(|| Failure::new(named, &prose.reason())).into_iter().collect();
    }
    let failure = |status: Status| {
        let stated = Failure::new(status.recipients.clone(), &status.reason());
        let told = (status.diagnostic.is_empty() && stated.cause == Cause::Other)
            .then(|| Failure::new(status.recipients, &prose.reason()));
        told.filter(|told| told.cause != Cause::Other).unwrap_or(stated)
    };
    statuses.into_iter().filter(Status::has_failed).take(MAX_ITEMS).map(failure).collect()
}

impl Failure {
    fn new(recipients: Vec<String>, reason: &str) -> Self {
        let words = reason.split(|letter: char| letter.is_whitespace() || letter.is_control()).filter(|word| !word.is_empty());
        let reason: String = words.collect::<Vec<_>>().join(" ").chars().take(MAX_REASON_CHARS).collect();
        Self { recipients, cause: Cause::of(&reason), reason }
    }
}

/// Returns the text that is meant for people.
fn explanation(message: &Message<'_>) -> String {
    let plain = |part: MessagePart<'_>| match part.kind() {
        PartKind::Text if !subtype(part).contains("headers") => part.text().map(String::from),
        _ => None,
    };
    let texts: Vec<_> = own_parts(message).filter_map(plain).filter(|text| !text.trim().is_empty()).collect();
    if !texts.is_empty() {
        return texts.join("\n\n");
    }
    let body = || {
        let start = message.root_part().offset_body() as usize;
        String::from_utf8_lossy(message.raw().get(start..).unwrap_or_default()).into_owned()
    };
    own_parts(message).find_map(html).unwrap_or_else(body)
}

fn html(part: MessagePart<'_>) -> Option<String> {
    if let PartKind::Html = part.kind() { Some(html_to_text(&part.text()?)) } else { None }
}

/// The fields about one recipient (RFC 3464, 2.3).
#[derive(Debug, Default)]
struct Status {
    recipients: Vec<String>,
    action: String,
    code: String,
    diagnostic: String,
}

impl Status {
    fn has_failed(&self) -> bool {
        let is_one_of = |words: &[&str]| words.iter().any(|word| self.action.starts_with(word));
        is_one_of(&["fail", "expired"])
            || (self.action.is_empty() && (self.code.starts_with('5') || self.diagnostic.starts_with('5')))
    }

    fn reason(&self) -> String {
        match (self.diagnostic.as_str(), self.code.split(' ').next().unwrap_or_default()) {
            ("", _) => self.code.clone(),
            (words, code) if words.contains(code) || code.ends_with(".0.0") => words.to_owned(),
            (words, code) => format!("{words} ({code})"),
        }
    }
}

/// Reads the groups of fields. A group ends where a field repeats, because not every server separates them with an empty line.
fn statuses(text: &str) -> Vec<Status> {
    let (mut all, mut seen) = (Vec::<Status>::new(), Vec::new());
    for (name, value) in fields(text) {
        if !matches!(name.as_str(), "original-recipient" | "final-recipient" | "action" | "status" | "diagnostic-code") {
            continue;
        }
        if all.is_empty() || seen.contains(&name) {
            all.push(Status::default());
            seen.clear();
        }
        let Some(status) = all.last_mut() else { continue };
        // Addresses and diagnostics are written as `type; value`.
        let untyped =
            value.split_once(';').filter(|(kind, _)| !kind.trim().contains(' ')).map_or(&*value, |(_, value)| value).trim();
        match name.as_str() {
            "action" => status.action = value.trim().to_ascii_lowercase(),
            "status" => status.code = value.trim().to_owned(),
            "diagnostic-code" => status.diagnostic = untyped.to_owned(),
            _ => status.recipients.push(unescape(untyped.trim_matches(['<', '>', '"', ' '])).to_lowercase()),
        }
        seen.push(name);
    }
    all.retain(|status| !status.recipients.is_empty());
    all.retain(|status| !status.action.is_empty() || !status.reason().is_empty());
    all
}

/// Returns the unfolded `name: value` lines, with names in lower case.
fn fields(text: &str) -> Vec<(String, String)> {
    let (mut all, mut is_open) = (Vec::<(String, String)>::new(), false);
    let is_name =
        |name: &str| name.starts_with(char::is_alphabetic) && name.trim_end().chars().all(|c| c.is_alphanumeric() || c == '-');
    for line in text.lines() {
        match (line.split_once(':').filter(|(name, _)| is_name(name)), all.last_mut()) {
            (Some((name, value)), _) => {
                all.push((name.trim_end().to_ascii_lowercase(), value.to_owned()));
                is_open = true;
            }
            // The further lines of a reply are not always indented.
            (None, Some((_, value))) if is_open && line.starts_with([' ', '\t', '4', '5']) => value.extend([" ", line.trim()]),
            _ => is_open = false,
        }
    }
    all
}

/// Decodes the `\x{F6}` of an international address (RFC 6533, 3).
fn unescape(address: &str) -> String {
    let letter = |found: &regex::Captures<'_>| {
        let number = found.get(1).and_then(|digits| u32::from_str_radix(digits.as_str(), 16).ok());
        number.and_then(char::from_u32).map(String::from).unwrap_or_default()
    };
    ESCAPE.replace_all(address, letter).into_owned()
}

fn ids(message: &Message<'_>, bytes: &[u8]) -> Vec<String> {
    let found = |pattern: &Regex, text: &str| -> Vec<String> {
        pattern.captures_iter(text).filter_map(|found| Some(found.get(1)?.as_str().to_owned())).collect()
    };
    let mut ids = Vec::new();
    for name in ["In-Reply-To", "References"] {
        ids.extend(found(&ID, raw_header(message, name).unwrap_or_default()).pop());
    }
    ids.extend(found(&QUOTED_ID, &String::from_utf8_lossy(bytes)));
    // The returned mail may be encoded.
    for part in own_parts(message) {
        ids.extend(found(&QUOTED_ID, &html(part).unwrap_or_else(|| String::from_utf8_lossy(&part.decoded()).into_owned())));
    }
    let mut distinct = Vec::new();
    for id in ids {
        if distinct.len() < MAX_ITEMS && !distinct.contains(&id) {
            distinct.push(id);
        }
    }
    distinct
}

#[cfg(test)]
#[path = "report_tests.rs"]
mod tests;
