//! Requests that a follower sends to every authority, and their responses.
//!
//! ```text
//!  follower ── Inquiry: which of these do you hold? ──▶ every authority
//!  follower ◀── Response: these ─────────────────────── each that answers
//! ```
//!
//! Responses are unsigned. Holding an entry is only a progress hint for a waiting voter: certificates alone prove that it is
//! recorded. A checkpoint signature can be verified on its own. A height only says how long to wait for blocks.

use std::collections::{BTreeSet, HashMap};
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use borsh::{BorshDeserialize, BorshSerialize};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout_at};
use tracing::debug;
use voting_core::codec::Canonical;
use voting_core::crypto::Signature;
use voting_core::ids::{AuthorityIndex, ElectionId, EntryHash, Height};
use voting_core::seams::{Envelope, MessageKind, NodeName, Transport};

/// The maximum number of entries in one inquiry. Answering that many takes microseconds.
pub const MAX_INQUIRY: usize = 256;

/// How long to wait for the remaining authorities once enough have answered.
const GRACE_PERIOD: Duration = Duration::from_millis(50);

/// An inquiry is resent after this timeout: it may have been lost.
const RESEND_TIMEOUT: Duration = Duration::from_millis(500);
/// The delay before asking again when authorities are behind.
const RETRY_DELAY: Duration = Duration::from_millis(20);

/// How long to wait for the authorities' heights: several round trips between continents.
const HEIGHT_PATIENCE: Duration = Duration::from_millis(500);
/// The least time from one inquiry about heights to the next. Anybody can cause one, with a request that is refused.
const HEIGHT_INTERVAL: Duration = Duration::from_millis(10);

/// The content of an inquiry.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) enum Question {
    /// Which of these entries does an authority hold? At most [`MAX_INQUIRY`].
    Holding(Vec<EntryHash>),
    /// Requests a signature on the checkpoint of an election's log.
    Checkpoint {
        /// The election.
        election: ElectionId,
        /// Number of entries.
        size: u64,
    },
    /// How far is an authority's final state? Authorities up to 0.1.2 do not answer.
    Height,
}

/// The content of a response.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) enum Answer {
    /// Whether the authority holds each entry, in the order of the question.
    Holding(Vec<bool>),
    /// The signature on the checkpoint's text, or `None` if the authority's log is shorter.
    Checkpoint(Option<Signature>),
    /// The height of its last final block.
    Height(Height),
}

/// A question, as it is sent.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct Inquiry {
    /// Repeated in the answer.
    pub(crate) number: u64,
    pub(crate) question: Question,
}

impl Canonical for Inquiry {
    const TAG: &'static str = "voting/inquiry/v1";
    const MAX_BYTES: usize = 8 + 1 + 4 + MAX_INQUIRY * EntryHash::LEN;
}

/// An answer, as it is sent.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct Response {
    /// Number of the inquiry.
    pub(crate) number: u64,
    pub(crate) answer: Answer,
}

impl Canonical for Response {
    const TAG: &'static str = "voting/response/v1";
    const MAX_BYTES: usize = 8 + 1 + 4 + MAX_INQUIRY;
}

/// Asks a node in this process. Returns `None` if the node has stopped.
pub(crate) type Responder = Arc<dyn Fn(&Question) -> Option<Answer> + Send + Sync>;

/// The recipients of inquiries.
#[derive(Clone)]
pub(crate) enum Authorities {
    /// Nodes in this process, in the order of the epoch.
    Local(Arc<[Responder]>),
    /// Nodes reached through a transport.
    Remote(Arc<Inquiries>),
}

impl Authorities {
    /// Asks every authority and passes each answer to `take`, which returns `true` once it has enough.
    ///
    /// Returns when all have answered, when `patience` expires, or [`GRACE_PERIOD`] after there were enough.
    async fn ask(&self, question: &Question, patience: Duration, mut take: impl FnMut(AuthorityIndex, Answer) -> bool) {
        match self {
            Self::Local(nodes) => {
                for (index, node) in (0u16..).zip(nodes.iter()) {
                    node(question).map(|answer| take(AuthorityIndex(index), answer));
                }
            }
            Self::Remote(inquiries) => inquiries.ask(question, patience, take).await,
        }
    }

    /// Returns the authorities that hold each entry.
    pub(crate) async fn holders(&self, entries: &[EntryHash], patience: Duration) -> Vec<Vec<AuthorityIndex>> {
        let mut holders = vec![Vec::new(); entries.len()];
        let take = |authority, answer| {
            if let Answer::Holding(held) = answer
                && held.len() == entries.len()
            {
                holders.iter_mut().zip(held).filter(|(_, held)| *held).for_each(|(holders, _)| holders.push(authority));
            }
            false
        };
        self.ask(&Question::Holding(entries.to_vec()), patience, take).await;
        for holders in &mut holders {
            holders.sort_unstable();
        }
        holders
    }

    /// Returns the final height of each authority that answers in time. Every answer is given after this call has begun.
    pub(crate) async fn heights(&self, quorum: usize) -> Vec<Height> {
        let Self::Remote(inquiries) = self else { return self.ask_heights(quorum).await };
        // The round that is under way may have been answered too early. So callers wait for it, and share the next.
        let begun = inquiries.height_rounds.load(Ordering::SeqCst);
        let shared = async {
            let mut last = inquiries.last_heights.lock().await;
            if last.number <= begun {
                if Instant::now() < last.next_at {
                    tokio::time::sleep_until(last.next_at).await;
                }
                let number = inquiries.height_rounds.fetch_add(1, Ordering::SeqCst) + 1;
                last.next_at = Instant::now() + HEIGHT_INTERVAL;
                last.heights = self.ask_heights(quorum).await;
                last.number = number;
            }
            last.heights.clone()
        };
        // Two rounds, and time for their sends.
        tokio::time::timeout(3 * HEIGHT_PATIENCE, shared).await.unwrap_or_default()
    }

    async fn ask_heights(&self, quorum: usize) -> Vec<Height> {
        let mut heights = Vec::new();
        let take = |_: AuthorityIndex, answer: Answer| {
            if let Answer::Height(height) = answer {
                heights.push(height);
            }
            heights.len() >= quorum
        };
        self.ask(&Question::Height, HEIGHT_PATIENCE, take).await;
        heights
    }

    /// Collects signatures on a checkpoint. `take` verifies each one and returns `true` once it has enough. Until then the
    /// inquiry is repeated, because an authority may be slightly behind.
    pub(crate) async fn sign(
        &self,
        election: ElectionId,
        size: u64,
        patience: Duration,
        mut take: impl FnMut(AuthorityIndex, Signature) -> bool,
    ) {
        let until = Instant::now() + patience;
        let (mut signed, mut enough) = (BTreeSet::new(), false);
        while !enough && Instant::now() < until {
            let take = |authority, answer| {
                if let Answer::Checkpoint(Some(signature)) = answer
                    && signed.insert(authority)
                {
                    enough = take(authority, signature);
                }
                enough
            };
            let round = (until - Instant::now()).min(RESEND_TIMEOUT);
            self.ask(&Question::Checkpoint { election, size }, round, take).await;
            if !enough {
                tokio::time::sleep(RETRY_DELAY).await;
            }
        }
    }
}

impl fmt::Debug for Authorities {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Local(_) => "Authorities::Local",
            Self::Remote(_) => "Authorities::Remote",
        })
    }
}

type AnswerSender = mpsc::Sender<(AuthorityIndex, Answer)>;

/// The last inquiry about heights that has ended.
struct HeightRound {
    number: u64,
    heights: Vec<Height>,
    /// When the next one may begin.
    next_at: Instant,
}

/// Sends a follower's inquiries and routes the responses to the waiting callers.
pub(crate) struct Inquiries {
    transport: Arc<dyn Transport>,
    authorities: Mutex<Arc<[NodeName]>>,
    next: AtomicU64,
    waiting: Mutex<HashMap<u64, AnswerSender>>,
    /// How many inquiries about heights have begun.
    height_rounds: AtomicU64,
    /// Locked during such an inquiry.
    last_heights: tokio::sync::Mutex<HeightRound>,
}

impl Inquiries {
    pub(crate) fn new(transport: Arc<dyn Transport>, authorities: Vec<NodeName>) -> Self {
        Self {
            transport,
            authorities: Mutex::new(authorities.into()),
            next: AtomicU64::new(1),
            waiting: Mutex::default(),
            height_rounds: AtomicU64::new(0),
            last_heights: tokio::sync::Mutex::new(HeightRound { number: 0, heights: Vec::new(), next_at: Instant::now() }),
        }
    }

    /// Replaces the recipients after an epoch change.
    pub(crate) fn set_authorities(&self, authorities: &[NodeName]) {
        *self.authorities.lock() = authorities.into();
    }

    fn authorities(&self) -> Arc<[NodeName]> {
        Arc::clone(&self.authorities.lock())
    }

    async fn ask(&self, question: &Question, patience: Duration, mut take: impl FnMut(AuthorityIndex, Answer) -> bool) {
        let mut until = Instant::now() + patience;
        let authorities = self.authorities();
        let number = self.next.fetch_add(1, Ordering::Relaxed);
        let (sender, mut answers) = mpsc::channel(authorities.len().max(1));
        self.waiting.lock().insert(number, sender);
        let _pending = PendingInquiry { inquiries: self, number };
        let bytes = Bytes::from(Inquiry { number, question: question.clone() }.to_canonical());
        for name in authorities.iter() {
            if let Err(error) = self.transport.send(name, MessageKind::Inquiry, bytes.clone()).await {
                debug!(%name, %error, "an authority was not asked");
            }
        }
        let mut answered = BTreeSet::new();
        while answered.len() < authorities.len()
            && let Ok(Some((authority, answer))) = timeout_at(until, answers.recv()).await
        {
            if answered.insert(authority) && take(authority, answer) {
                until = until.min(Instant::now() + GRACE_PERIOD);
            }
        }
    }

    /// Passes a response to the caller that waits for it.
    pub(crate) fn receive_response(&self, envelope: &Envelope) {
        let Some(from) = self.authorities().iter().position(|name| *name == envelope.from) else { return };
        match Response::from_canonical(&envelope.bytes) {
            Ok(Response { number, answer }) => {
                if let Some(answers) = self.waiting.lock().get(&number) {
                    let _ = answers.try_send((AuthorityIndex(from as u16), answer)); // full only if an authority answers twice
                }
            }
            Err(error) => debug!(from = %envelope.from, %error, "not an answer to an inquiry"),
        }
    }
}

/// Unregisters an inquiry when dropped.
struct PendingInquiry<'a> {
    inquiries: &'a Inquiries,
    number: u64,
}

impl Drop for PendingInquiry<'_> {
    fn drop(&mut self) {
        self.inquiries.waiting.lock().remove(&self.number);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::MemoryNetwork;

    const ENTRIES: [EntryHash; 3] = [EntryHash([1; 32]), EntryHash([2; 32]), EntryHash([3; 32])];

    async fn answer(authority: &dyn Transport, held: &[bool]) {
        let envelope = authority.receive().await.unwrap();
        assert_eq!(envelope.kind, MessageKind::Inquiry);
        let asked = Inquiry::from_canonical(&envelope.bytes).unwrap();
        assert_eq!(asked.question, Question::Holding(ENTRIES.to_vec()));
        let answer = Response { number: asked.number, answer: Answer::Holding(held.to_vec()) };
        authority.send(&envelope.from, MessageKind::Response, answer.to_canonical().into()).await.unwrap();
    }

    /// Sends an inquiry from a gateway to four authorities that give these answers.
    async fn asked(patience: Duration, answers: [Option<&[bool]>; 4]) -> Vec<Vec<AuthorityIndex>> {
        let network = MemoryNetwork::new();
        let names: Vec<NodeName> = (0..4).map(|index| NodeName(format!("a{index}"))).collect();
        let authorities: Vec<_> = names.iter().map(|name| network.join(name.clone())).collect();
        let stranger = network.join("stranger".into());
        let gateway: Arc<dyn Transport> = Arc::new(network.join("gateway".into()));
        let inquiries = Arc::new(Inquiries::new(Arc::clone(&gateway), names));
        let handed_on = Arc::clone(&inquiries);
        let receive = async move {
            while let Ok(envelope) = gateway.receive().await {
                handed_on.receive_response(&envelope);
            }
        };
        let work = async {
            let lie = Response { number: 1, answer: Answer::Holding(vec![true; 3]) };
            for (authority, held) in authorities.iter().zip(answers) {
                if let Some(held) = held {
                    answer(authority, held).await;
                }
                stranger.send(&"gateway".into(), MessageKind::Response, lie.to_canonical().into()).await.unwrap();
            }
            std::future::pending::<()>().await;
        };
        let authorities_asked = Authorities::Remote(Arc::clone(&inquiries));
        let found = tokio::select! {
            found = authorities_asked.holders(&ENTRIES, patience) => found,
            () = receive => unreachable!(),
            () = work => unreachable!(),
        };
        assert!(inquiries.waiting.lock().is_empty(), "nothing is kept of an inquiry that has ended");
        found
    }

    #[tokio::test(start_paused = true)]
    async fn everyone_answers_for_itself() {
        let (yes, some): (&[bool], &[bool]) = (&[true, true, false], &[false, true, false]);
        let began = Instant::now();
        let found = asked(Duration::from_secs(1), [Some(yes), Some(some), Some(some), Some(yes)]).await;
        assert_eq!(found, [vec![AuthorityIndex(0), AuthorityIndex(3)], (0..4).map(AuthorityIndex).collect(), vec![]]);
        assert_eq!(began.elapsed(), Duration::ZERO, "all have answered, so nobody waits");
    }

    #[tokio::test(start_paused = true)]
    async fn who_is_silent_or_answers_something_else_holds_nothing() {
        let (yes, wrong): (&[bool], &[bool]) = (&[true; 3], &[true; 4]);
        let began = Instant::now();
        let found = asked(Duration::from_secs(1), [Some(yes), None, Some(wrong), None]).await;
        assert_eq!(found, vec![vec![AuthorityIndex(0)]; 3]);
        assert_eq!(began.elapsed(), Duration::from_secs(1));
    }

    #[tokio::test(start_paused = true)]
    async fn who_is_silent_is_not_waited_for_once_enough_have_signed() {
        let network = MemoryNetwork::new();
        let names: Vec<NodeName> = (0..4).map(|index| NodeName(format!("a{index}"))).collect();
        let authorities: Vec<_> = names.iter().map(|name| network.join(name.clone())).collect();
        let gateway: Arc<dyn Transport> = Arc::new(network.join("gateway".into()));
        let inquiries = Arc::new(Inquiries::new(Arc::clone(&gateway), names));
        let handed_on = Arc::clone(&inquiries);
        let receive = async move {
            while let Ok(envelope) = gateway.receive().await {
                handed_on.receive_response(&envelope);
            }
        };
        let work = async {
            for authority in &authorities[..3] {
                let envelope = authority.receive().await.unwrap();
                let asked = Inquiry::from_canonical(&envelope.bytes).unwrap();
                assert_eq!(asked.question, Question::Checkpoint { election: ElectionId([1; ElectionId::LEN]), size: 9 });
                let answer = Response { number: asked.number, answer: Answer::Checkpoint(Some(Signature([2; 64]))) };
                authority.send(&envelope.from, MessageKind::Response, answer.to_canonical().into()).await.unwrap();
            }
            std::future::pending::<()>().await;
        };
        let (began, mut signed) = (Instant::now(), Vec::new());
        let take = |authority, _| {
            signed.push(authority);
            signed.len() == 3
        };
        let all = Authorities::Remote(inquiries);
        tokio::select! {
            () = all.sign(ElectionId([1; ElectionId::LEN]), 9, Duration::from_secs(5), take) => {}
            () = receive => unreachable!(),
            () = work => unreachable!(),
        }
        assert_eq!(signed, (0..3).map(AuthorityIndex).collect::<Vec<_>>());
        assert_eq!(began.elapsed(), GRACE_PERIOD);
    }

    #[tokio::test(start_paused = true)]
    async fn callers_share_an_inquiry_about_heights_but_none_that_began_before_them() {
        let network = MemoryNetwork::new();
        let authority = network.join("a0".into());
        let inquiries = Arc::new(Inquiries::new(Arc::new(network.join("gateway".into())), vec![NodeName::from("a0")]));
        let all = Authorities::Remote(Arc::clone(&inquiries));
        let answer_in_turn = async {
            for height in [Height(1), Height(2)] {
                let asked = Inquiry::from_canonical(&authority.receive().await.unwrap().bytes).unwrap();
                assert_eq!(asked.question, Question::Height);
                let bytes = Response { number: asked.number, answer: Answer::Height(height) }.to_canonical().into();
                inquiries.receive_response(&Envelope { from: NodeName::from("a0"), kind: MessageKind::Response, bytes });
            }
        };
        let began = Instant::now();
        let (first, second, third, ()) = tokio::join!(all.heights(1), all.heights(1), all.heights(1), answer_in_turn);
        assert_eq!([first, second, third], [1, 2, 2].map(|height| vec![Height(height)]));
        assert_eq!(began.elapsed(), HEIGHT_INTERVAL);
        assert!(all.heights(1).await.is_empty(), "an older authority does not answer");
    }

    /// Local authorities. Authority `i` signs from its question number `from[i]` on.
    fn signing(from: [usize; 4]) -> Authorities {
        let node = |from: usize| -> Responder {
            let asked = std::sync::atomic::AtomicUsize::new(0);
            Arc::new(move |question| {
                assert!(matches!(question, Question::Checkpoint { size: 9, .. }));
                let has_come_so_far = asked.fetch_add(1, Ordering::Relaxed) >= from;
                Some(Answer::Checkpoint(has_come_so_far.then_some(Signature([2; 64]))))
            })
        };
        Authorities::Local(from.map(node).into())
    }

    #[tokio::test(start_paused = true)]
    async fn who_is_a_moment_behind_is_asked_again_and_nobody_counts_twice() {
        for (from, patience, expected, rounds) in [
            ([0, 1, 3, 9], 1_000, vec![0, 1, 2], 3),
            ([0, 0, 0, 0], 1_000, vec![0, 1, 2, 3], 0),
            ([0, 1, 99, 99], 100, vec![0, 1], 5),
        ] {
            let (began, mut signed) = (Instant::now(), Vec::new());
            let take = |authority: AuthorityIndex, _| {
                signed.push(authority.0);
                signed.len() >= 3
            };
            signing(from).sign(ElectionId([1; ElectionId::LEN]), 9, Duration::from_millis(patience), take).await;
            signed.sort_unstable();
            assert_eq!(signed, expected, "{from:?}");
            assert_eq!(began.elapsed(), RETRY_DELAY * rounds, "{from:?}");
        }
    }
}
