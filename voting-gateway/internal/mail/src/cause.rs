//! Whose trouble a mail server's refusal is. Replies during sending and bounces are read by the same rules.
//!
//! Words count before status codes (RFC 3463), because many servers send no code, or the same one for everything. In doubt the
//! address is not blamed: a needless reminder costs little, and a missing one may cost a vote.

use std::sync::LazyLock;

use regex::Regex;
use voting_api::MailTrouble;

/// What a refusal is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The address takes no mail at all.
    Address,
    /// The address is good, but its mailbox is full or busy, or its server is down.
    Mailbox,
    /// Other voters' mail will meet the same refusal.
    Sender(MailTrouble),
    /// The mail's content, a policy, or nothing that we understand.
    Other,
}

/// Compiles one of this program's own patterns.
pub(super) fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("the tests compile every pattern")
}

/// Addresses, links and host names, whose words say nothing: `relay.example.org` refuses no relaying.
static NAMES: LazyLock<Regex> = LazyLock::new(|| {
    pattern(r"https?://[^ ]+|[^ <(\[:]+@[^ >)\]:]+|[a-z0-9-]+(\.[a-z0-9-]+)*\.[a-z]{2,7}\b|(\d{1,3}\.){3}\d{1,3}")
});
/// Phrases that some servers put before every reason.
static PREAMBLES: LazyLock<Regex> =
    LazyLock::new(|| pattern("unknown address error|recipient address rejected:|they may be blacklisted|blacklisted url"));
static STATUS: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"(?:^|[^0-9.])([45])\.([0-7])\.([0-9]{1,3})(?:$|[^0-9.]|\.(?:$|[^0-9]))"));
static REPLY_CODE: LazyLock<Regex> = LazyLock::new(|| pattern(r#"(?:^|[ :;'"(\[<])([45][0-7][0-9])(?:$|[ ,:-])"#));

/// Words that decide whatever the status says, in order of precedence.
static DECISIVE: LazyLock<[(Regex, Cause); 6]> = LazyLock::new(|| {
    let recipient_busy = "receiving (mail|messages)|receive limit|gr[ae]y ?list|(queue|retry) (life)?time|(mailbox|account) (is )?temporar|has too many messages";
    let limit = concat!(
        "submissionquota|(daily|hourly|sending|send|sender.?s?|outbound|outgoing|submission|relay|rate)[ -]",
        "((user|message|mail|email|sending|recipient|relay|smtp) )*(limit|quota)|ratelimit|throttl|limit for (sending|recipients)|",
        "too (many|much) (messages|e?-?mails?|recipients|connections)|(messages|mails|recipients|failures) (per|an?|this) (hour|day|minute)|",
        "sending rate|unusual rate|(message|recipient)s? (count )?limit (exceeded|reached)|",
        r"\b(limit|quota|max|maximum|allowance|exceeded)\b.{0,40}\b(today|(per|an?|the|this|one|last|24) ?(day|hour)s?)\b|message quota|",
        "(daily|hourly|24.hour).{0,30}(limit|quota|maximum|allowance)|unusual sending|sent too (many|much)|",
        "(sende|versand|tages)-?(limit|kontingent)|zu viele (e-)?(mails|nachrichten)",
    );
    let authentication = concat!(
        r"\b(spf|dkim|dmarc)\b|sender policy framework|unauthenticated (e?mail|sender)|(sender|mail) is unauthenticated|",
        "authentication (checks|level|information)|(not allowed|not authori[sz]ed|not permitted) to send mail (from|for)",
    );
    let relay = concat!(
        "relay(ing)?( access| attempt|( mail)? to +)?( ?is)? (denied|not (permitted|allowed|authori)|prohibited|refused|disallowed|rejected|forbidden)|",
        "(unable|not (permitted|allowed|configured|authori[sz]ed)|refus[a-z]+|not|n't|cannot) (to )?relay|no relaying|open relay|not a gateway|rcpthosts|",
        "(authentication|auth) (is )?required|requires authentication|must (be )?authenticate|client (was )?not authenticated|smtp auth",
    );
    let sender = concat!(
        "sendasdenied|outboundspam|send as this sender|not owned by|sender verif|verify sender|sender callout|",
        r"(sender|\bfrom|envelope|return.path)('?s|:)?( e?-?mail)?( address| domain| ip| identity)?[ <>:]*( is| was| has been)? ",
        "(rejected|refused|denied|blocked|banned|invalid|unknown|suspended|not (allowed|accepted|authori|permitted|verified|found|local)|",
        "does not (exist|match|resolve))|(bad|banned|invalid|unknown|unverified|blocked|unrouteable|unroutable) (outbound )?sender|",
        "blocked using|messages from .{0,40}(n.t|not) sent|domain of sender|address is not verified|verified sender|after mail from|reply to mail from|client host .{0,12}(rejected|blocked)|",
        r"(block|black|deny|ban) ?-?list|\b(dnsbl|rbl)\b|spamhaus|spamcop|reputation|reverse (dns|lookup|host)|\b(ptr|rdns)\b|\bhelo\b.{0,20}(reject|invalid)|",
        r"\b(ip|your server|your network|your account)\b.{0,40}(blocked|listed|banned|suspended|on a list)|absender.{0,30}(abgelehnt|ungültig|gesperrt)",
    );
    let full = concat!(
        "(mail ?box|mailfolder|inbox|account|disk|storage).{0,30}(full|exceed)|full mailbox|quota|(out of|insufficient|not enough) .{0,12}(storage|space)|",
        "exceeded storage|postfach.{0,20}voll|speicherplatz|bo[iî]te.{0,20}pleine",
    );
    [
        (pattern(recipient_busy), Cause::Mailbox),
        (pattern(limit), Cause::Sender(MailTrouble::ProviderLimit)),
        (pattern(authentication), Cause::Sender(MailTrouble::Authentication)),
        (pattern(relay), Cause::Sender(MailTrouble::Relay)),
        (pattern(sender), Cause::Sender(MailTrouble::Sender)),
        (pattern(full), Cause::Mailbox),
    ]
});

/// Words for an address or a domain that does not exist, or no longer does.
static NO_ADDRESS: LazyLock<Regex> = LazyLock::new(|| {
    pattern(concat!(
        "(no such|unknown|invalid|malformed|non-?existent|bad|illegal|inactive|disabled|unroute?able|not a valid|no valid) ",
        "(or illegal |local |virtual |destination |e?-?mail )*(user|recipient|mailbox|address|account|alias|domain|host|person|local.part)|",
        "no mailbox|no account|nosuchuser|recip(ient)?notfound|user_unknown|",
        "(user|recipient|mailbox|address|account|alias|domain|host)(?:[^.;]|\\.\\.\\.){0,45}",
        "(unknown|not (be )?found|n.t (be )?found|not exist|n.t exist|not known|not recogni[sz]ed|not listed|not valid|is invalid|no longer|",
        "disabled|deactivated|discontinued|suspended|inactive|closed|deleted)|mailbox (is )?(unavailable|not available)|",
        "(n.t|not) have an? .{0,20}account|(n.t|not) find (any |the |a )?(host|mail exchanger|domain|user|recipient)|nxdomain|null mx|no mx|",
        r"\bmoved|not our customer|no relevant answers|no smtp service|",
        "(empfänger|benutzer|postfach|adresse).{0,45}(unbekannt|existiert nicht|nicht (gefunden|vorhanden))|unbekannte[rs]? (empfänger|benutzer|postfach)|",
        "(destinataire|utilisateur|adresse).{0,30}(inconnu|invalide|introuvable)",
    ))
});
/// Words for a delivery that was given up because the recipient's server never took it.
static EXPIRED: LazyLock<Regex> = LazyLock::new(|| {
    pattern(
        "time(d| )? ?out|too long|long time|multiple retries|retry time|(message|delivery time|envelope) expired|connection refused|(unable|able) to establish|try again",
    )
});
/// Words for a refusal of this mail.
static CONTENT: LazyLock<Regex> = LazyLock::new(|| {
    pattern("spam|virus|content|polic|prohibit|security|filter|blocked|denied|not allowed|too (large|big)|size|loop|header")
});
static SENDING: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"\b(sender|sending|outgoing|outbound|(allowed|permitted|authori[sz]ed) to send|is listed)\b"));
static RECIPIENT: LazyLock<Regex> = LazyLock::new(|| pattern("user|recipient|mailbox|address|account"));

impl Cause {
    /// Reads a server's reply, or the reason in a bounce.
    pub fn of(reason: &str) -> Self {
        let text = reason.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
        let unnamed = NAMES.replace_all(&text, "");
        let words = PREAMBLES.replace_all(&unnamed, "");
        // Exchange Online puts the codes for a full mailbox on the sender's own.
        if text.contains("storedrv.submission") {
            return Self::Sender(if text.contains("quota") { MailTrouble::ProviderLimit } else { MailTrouble::Sender });
        }
        if let Some((_, cause)) = DECISIVE.iter().find(|(pattern, _)| pattern.is_match(&words)) {
            return *cause;
        }
        let by_status = STATUS.captures_iter(&words).find_map(|found| {
            let number = |place: usize| found.get(place)?.as_str().parse::<u16>().ok();
            of_status(number(1)?, number(2)?, number(3)?)
        });
        let code = REPLY_CODE.captures(&words).and_then(|found| found.get(1)).map(|code| code.as_str());
        match by_status {
            Some(cause) => cause,
            None if code.is_some_and(|code| code.starts_with('4')) => Self::Mailbox,
            None if code.is_some() && SENDING.is_match(&words) => Self::Sender(MailTrouble::Sender),
            None if NO_ADDRESS.is_match(&words) => Self::Address,
            // Exchange Online's only words for an address that is not in its directory.
            None if words.contains("5.4.1") && text.contains("recipient address") => Self::Address,
            None if EXPIRED.is_match(&words) => Self::Mailbox,
            None if CONTENT.is_match(&words) || words.contains("5.7.") => Self::Other,
            None if matches!(code, Some("550" | "551" | "553")) && RECIPIENT.is_match(&words) => Self::Address,
            None => Self::Other,
        }
    }
}

/// Returns the cause that a status code leaves no doubt about. Details above 30 are those of Exchange Online.
const fn of_status(class: u16, subject: u16, detail: u16) -> Option<Cause> {
    Some(match (class, subject, detail) {
        (5, 4, 5) | (5, 1, 90) | (5, 7, 232 | 233 | 705) | (_, 7, 28) => Cause::Sender(MailTrouble::ProviderLimit),
        (_, 7, 20..=24 | 26 | 509 | 515) => Cause::Sender(MailTrouble::Authentication),
        (5, 7, 57 | 64) => Cause::Sender(MailTrouble::Relay),
        (_, 1, 7 | 8) | (5, 7, 25 | 27 | 60 | 501..=503 | 511 | 606..=750) => Cause::Sender(MailTrouble::Sender),
        (4, _, _) | (5, 2, 2) | (5, 4, 7 | 300 | 316) => Cause::Mailbox,
        (5, 1, 1..=3 | 6 | 10) | (5, 2, 1) | (5, 4, 4 | 310) => Cause::Address,
        (5, 2, 3) | (5, 3, 4) | (5, 4, 6 | 14) | (5, 6, _) => Cause::Other,
        _ => return None,
    })
}

/// Whether a line quotes a reply code or a status code of a failure.
pub(super) fn has_code(line: &str) -> bool {
    let line = line.to_lowercase();
    let words = NAMES.replace_all(&line, "");
    STATUS.is_match(&words) || REPLY_CODE.is_match(&words)
}

/// Returns the reply code and the status code in a server's answer, such as `550 5.1.1`. Only these may go into the log: the
/// words can name the recipient, and would then tell for good who was written to, or who voted and when.
pub fn codes_in(answer: &str) -> String {
    let answer = answer.to_lowercase();
    let words = NAMES.replace_all(&answer, "");
    let reply = REPLY_CODE.captures(&words).map(|found| found[1].to_owned());
    let status = STATUS.captures(&words).map(|found| format!("{}.{}.{}", &found[1], &found[2], &found[3]));
    reply.into_iter().chain(status).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn all_are(cause: Cause, reasons: &[&str]) {
        let wrong: Vec<_> = reasons.iter().map(|reason| (reason, Cause::of(reason))).filter(|(_, found)| *found != cause).collect();
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn a_bad_address_is_known_by_its_code_or_its_words() {
        all_are(
            Cause::Address,
            &[
                "550 5.1.1 no such user",
                "550 No such user here",
                "553 5.1.3 bad address",
                "550 5.4.1 Recipient address rejected: Access denied",
                "550 5.1.1 <spf@relay.example.org>: User unknown in relay recipient table",
                "550 5.7.1 no such user",
                "550 Requested action not taken: mailbox unavailable",
                "554 delivery error: this user doesn't have an example.org account",
                "host 192.0.2.7 said: 550 Empfänger unbekannt",
                "Unrouteable address",
                "Host or domain name not found",
                "550 5.2.1 the account is disabled",
            ],
        );
    }

    #[test]
    fn limits_are_the_senders() {
        all_are(
            Cause::Sender(MailTrouble::ProviderLimit),
            &[
                "550 5.4.5 Daily user sending limit exceeded.",
                "550 5.4.5 see the help pages",
                "550 5.1.90 not today",
                "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException",
                "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException.MapiExceptionShutoffQuotaExceeded",
                "454 Throttling failure: Daily message quota exceeded",
                "450 4.7.1 too many messages from this user",
                "550 Domain example.org has exceeded the max emails per hour",
                "550 the quota for today is used up",
                "You have reached a limit for sending mail.",
            ],
        );
    }

    #[test]
    fn refused_relaying_is_the_senders() {
        all_are(
            Cause::Sender(MailTrouble::Relay),
            &[
                "550 relay not permitted",
                "550 5.7.1 relaying denied",
                "454 4.7.1 <ann@example.org>: Relay access denied",
                "550 5.7.1 Unable to relay",
                "553 sorry, that domain isn't in my list of allowed rcpthosts",
                "550 SMTP authentication required",
            ],
        );
    }

    #[test]
    fn a_rejected_sender_is_no_bad_recipient() {
        all_are(
            Cause::Sender(MailTrouble::Sender),
            &[
                "550 5.1.8 bad sender",
                "550 5.1.1 <votes@example.org>: Sender address rejected: User unknown",
                "550 Sender verify failed",
                "550 Account suspended: outgoing mail disabled",
                "554 5.7.1 your server is on a list",
                "554 Service unavailable; Client host [192.0.2.7] blocked using a.example.org",
                "554 Message rejected: Email address is not verified",
            ],
        );
    }

    #[test]
    fn failed_spf_dkim_and_dmarc_are_the_senders() {
        all_are(
            Cause::Sender(MailTrouble::Authentication),
            &["550 SPF check failed", "550 5.7.26 no", "550 5.7.1 rejected by the DMARC policy", "550 5.7.515 Access denied"],
        );
    }

    #[test]
    fn a_passing_trouble_or_a_refused_mail_blames_nobody() {
        all_are(
            Cause::Mailbox,
            &[
                "552 5.2.2 mailbox full",
                "550 user is over quota",
                "550 5.2.1 mailbox temporarily disabled",
                "550 5.2.1 the user is receiving mail at a rate that is too high",
                "450 4.1.1 user unknown",
                "451 4.7.1 come again later",
                "retry timeout exceeded",
            ],
        );
        all_are(Cause::Other, &["552 too large", "550 this looks like spam", "550 5.7.1 recipient refuses this", "550 no", ""]);
    }
}
