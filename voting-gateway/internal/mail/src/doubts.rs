//! Tells the refusal of one mail from the refusal of all mail.
//!
//! "Relaying denied" may come from our own server and hit everybody, or from a misconfigured one and hit a single voter. Only the
//! next mails can tell. Until then the refused ones wait, so that nobody is given up for the sender's trouble, and one odd address
//! holds up nobody else.

use voting_api::MailTrouble;

use super::PostError;
use super::cause::Cause;

/// This many refusals in a row are no coincidence.
const MAX_DOUBTS: usize = 5;

/// A refusal that may be the sender's trouble.
#[derive(Debug, Clone)]
pub struct Refusal {
    pub reason: String,
    /// The trouble that the server's words point to.
    trouble: Option<MailTrouble>,
    is_permanent: bool,
}

impl Refusal {
    pub fn of(error: &PostError) -> Option<Self> {
        let (reason, is_permanent) = match error {
            PostError::Refused(reason) => (reason, true),
            PostError::Later(reason) => (reason, false),
            PostError::Undeliverable(_) | PostError::Closed(_) => return None,
        };
        let trouble = match Cause::of(reason) {
            Cause::Sender(trouble) => Some(trouble),
            Cause::Address | Cause::Other if is_permanent => None,
            _ => return None,
        };
        Some(Self { reason: reason.clone(), trouble, is_permanent })
    }

    pub const fn names_the_sender(&self) -> bool {
        self.trouble.is_some()
    }

    /// A limit needs no second opinion, and further attempts may prolong it.
    pub fn is_limit(&self) -> bool {
        self.trouble == Some(MailTrouble::ProviderLimit)
    }
}

/// What is known about other mails when the doubts are settled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Others {
    Accepted,
    /// None was accepted since sending was paused for refusals.
    Refused,
    Unknown,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    /// It was about this mail, which is given up. The address is not blamed.
    Refused(String),
    /// The mail is tried again.
    Waits(String),
}

/// The mails that were refused since the last one was accepted, each with whether it had waited before.
#[derive(Debug)]
pub struct Doubts<T>(Vec<(T, Refusal, bool)>);

impl<T> Default for Doubts<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> Doubts<T> {
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Notes a refused mail. Returns the trouble if sending must pause; then settle with [`Others::Refused`].
    pub fn add(&mut self, mail: T, refusal: Refusal, has_waited: bool, others: Others) -> Option<MailTrouble> {
        // After a pause, one more refusal is enough, unless it is of a mail that may have been the odd one all along.
        let is_certain = refusal.is_limit() || self.0.len() + 1 >= MAX_DOUBTS || (others == Others::Refused && !has_waited);
        let trouble = refusal.trouble.unwrap_or(MailTrouble::Refusals);
        self.0.push((mail, refusal, has_waited));
        is_certain.then_some(trouble)
    }

    pub fn settle(&mut self, others: Others) -> Vec<(T, Verdict)> {
        let judge = |(mail, refusal, has_waited): (T, Refusal, bool)| {
            let is_final = match others {
                Others::Accepted => !refusal.names_the_sender() || (refusal.is_permanent && !has_waited),
                Others::Unknown => !refusal.names_the_sender(),
                Others::Refused => false,
            };
            (mail, if is_final { Verdict::Refused(refusal.reason) } else { Verdict::Waits(refusal.reason) })
        };
        self.0.drain(..).map(judge).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RELAY: &str = "550 relay not permitted";

    fn refusal(reason: &str) -> Refusal {
        let error = if reason.starts_with('4') { PostError::Later } else { PostError::Refused };
        Refusal::of(&error(reason.to_owned())).unwrap()
    }

    #[test]
    fn a_limit_pauses_at_once_and_other_refusals_when_they_repeat() {
        let first_pause = |reason: &str, others| {
            let mut doubts = Doubts::default();
            (1..=MAX_DOUBTS).find_map(|number| Some((number, doubts.add((), refusal(reason), false, others)?)))
        };
        assert_eq!(first_pause("550 5.4.5 enough", Others::Accepted), Some((1, MailTrouble::ProviderLimit)));
        assert_eq!(first_pause(RELAY, Others::Accepted), Some((MAX_DOUBTS, MailTrouble::Relay)));
        assert_eq!(first_pause(RELAY, Others::Refused), Some((1, MailTrouble::Relay)));
        assert_eq!(first_pause("554 no", Others::Unknown), Some((MAX_DOUBTS, MailTrouble::Refusals)));
    }

    #[test]
    fn a_mail_is_given_up_only_if_the_refusal_was_about_it() {
        for (reason, has_waited, others, is_given_up) in [
            (RELAY, false, Others::Accepted, true),
            (RELAY, true, Others::Accepted, false),
            (RELAY, false, Others::Unknown, false),
            ("454 relay access denied", false, Others::Accepted, false),
            ("554 no", false, Others::Unknown, true),
            ("554 no", true, Others::Refused, false),
        ] {
            let mut doubts = Doubts::default();
            doubts.add((), refusal(reason), has_waited, Others::Unknown);
            let verdicts = doubts.settle(others);
            assert_eq!(matches!(verdicts[..], [((), Verdict::Refused(_))]), is_given_up, "{reason} {has_waited} {others:?}");
        }
    }
}
