//! Reads what a mail server has written for people. Every server has its own layout, so this relies on none.

use std::sync::LazyLock;

use regex::Regex;

use crate::cause::{Cause, has_code, pattern};

/// The longest explanations have some fifty lines.
const MAX_LINES: usize = 150;
const MAX_LINE_CHARS: usize = 1_000;
/// A reply of several lines is cut after this many.
const MAX_REASON_LINES: usize = 6;

/// The first line of the returned mail, whose words must not be taken for the server's.
static RETURNED: LazyLock<Regex> = LazyLock::new(|| {
    pattern(concat!(
        r"(?i)^(received|return-path|dkim-signature|mime-version|x-voting-id|auto-submitted) ?:|",
        r"^(--|==|\*\*).*(copy of|original (message|mail)|message (follows|header)|returned message|unsent message|header of)|",
        "^original message (follows|headers)",
    ))
});
/// Headers that servers quote before their explanation. An election's title may have any words.
static QUOTED: LazyLock<Regex> = LazyLock::new(|| pattern("(?i-u)^(subject|betreff|from|sent|date|message-id|content-[a-z-]+): "));
static DELAY: LazyLock<Regex> = LazyLock::new(|| {
    pattern(concat!(
        "(only|just) a warning|warning (message )?only|^warning|(has been|is|was|being) delayed|delayed mail|(mail|delivery) delayed|",
        r"\(delay\)|not yet been delivered|not been delivered yet|(will|to) (keep|continue) (re)?trying|still (being re|be re)?(trying|tried)|",
        "will (be )?retr(y|ied)|attempts will continue|not (need|have) to resend|verzögert|weiter(hin)? versucht",
    ))
});
static GIVEN_UP: LazyLock<Regex> =
    LazyLock::new(|| pattern("permanent (error|failure)|failed permanently|giv(en|ing) up|no (further|more) (delivery )?attempts"));
static FAILURE: LazyLock<Regex> = LazyLock::new(|| {
    pattern(concat!(
        "fail|undeliver|(not|n.t|unable to|trouble|error) (be |been |able to )?deliver|not reach|not sent|returned|rejected|error|",
        "unzustellbar|nicht zu(ge)?stell|non remis",
    ))
});
static ADDRESS: LazyLock<Regex> = LazyLock::new(|| pattern(r#"[^\s<>()\[\]"':;,@]+@[^\s<>()\[\]"':;,@]+"#));

/// A server's explanation, without the mail that it returns.
pub(super) struct Prose<'a>(Vec<&'a str>);

impl<'a> Prose<'a> {
    pub(super) fn of(text: &'a str) -> Self {
        let cut = |line: &'a str| line.char_indices().nth(MAX_LINE_CHARS).and_then(|(end, _)| line.get(..end)).unwrap_or(line);
        let lines = text.lines().take(MAX_LINES).map(|line| cut(line.trim()));
        Self(lines.take_while(|line| !RETURNED.is_match(line)).filter(|line| !QUOTED.is_match(line)).collect())
    }

    /// Whether the server has given up, and is neither still trying nor confirming a delivery.
    pub(super) fn is_failure(&self, subject: &str) -> bool {
        // What follows a colon is the subject of our own mail.
        let topic = subject.split(':').next().unwrap_or_default();
        let text = format!("{topic} {}", self.0.join(" ")).to_lowercase();
        if DELAY.is_match(&text) && !GIVEN_UP.is_match(&text) {
            return false;
        }
        FAILURE.is_match(&text) || self.0.iter().any(|line| has_code(line) || Cause::of(line) != Cause::Other)
    }

    /// Returns the addresses that it names, in lower case.
    pub(super) fn addresses(&self) -> Vec<String> {
        let all = self.0.iter().flat_map(|line| ADDRESS.find_iter(line));
        all.map(|address| address.as_str().trim_end_matches('.').to_lowercase()).collect()
    }

    /// Returns the passage that says most: a quoted reply if it names a cause, else the server's own words.
    pub(super) fn reason(&self) -> String {
        let is_telling = |text: &str| Cause::of(text) != Cause::Other;
        let from = |start: usize| {
            let lines = self.0.iter().skip(start).take(MAX_REASON_LINES).take_while(|line| !line.is_empty());
            lines.copied().collect::<Vec<_>>().join(" ")
        };
        let starts = |test: &dyn Fn(&str) -> bool| -> Vec<usize> {
            self.0.iter().enumerate().filter(|(_, line)| test(line)).map(|(place, _)| place).collect()
        };
        let replies = starts(&has_code);
        // A reply that refuses the sender may read like one about the recipient, so the line before it counts too.
        let answers_sender =
            |start: &usize| start.checked_sub(1).filter(|before| matches!(Cause::of(&from(*before)), Cause::Sender(_)));
        if let Some(start) =
            replies.first().filter(|start| !matches!(Cause::of(&from(**start)), Cause::Sender(_))).and_then(answers_sender)
        {
            return from(start);
        }
        // Beside a reply there is only general advice, which lists every possible cause.
        if let Some(first) = replies.first() {
            let own_paragraph =
                (0..*first).rev().take(2).take_while(|start| self.0.get(*start).is_some_and(|line| !line.is_empty()));
            return replies
                .iter()
                .copied()
                .chain(own_paragraph)
                .map(from)
                .find(|text| is_telling(text))
                .unwrap_or_else(|| from(*first));
        }
        let (telling, others) = (starts(&is_telling), starts(&|line| !line.is_empty()));
        let told = telling.into_iter().chain(others.iter().copied()).map(from).find(|text| is_telling(text));
        told.or_else(|| starts(&|line| line.contains('@')).last().copied().or(others.first().copied()).map(from))
            .unwrap_or_default()
    }
}
