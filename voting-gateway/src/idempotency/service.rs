//! The service that records requests by their keys, and lets one attempt run at a time.
//!
//! | path under the tag `request:HASH` | value | class |
//! |---|---|---|
//! | `lease` | a random number of the attempt that is running | ephemeral |
//! | `record` | a keyed digest of the request, and whether it is done | survives a restart, but is in no backup |
//! | `response` | see [`super::responses`] | ephemeral |

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::time::sleep;
use voting_api::codes::Code;
use voting_core::ids::Digest;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_gateway_base::jobs;
use voting_gateway_base::kept_responses::{Answer, Locker};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::store::{RecordKind, declared_key, from_json, to_json, was_written};

use super::key::Key;

/// How long a key is remembered. A record takes about 200 bytes.
const RECORD_TTL: Duration = Duration::from_secs(24 * 3_600);
/// A key is blocked this long after its gateway has died. A repetition can wait that out within its own timeout.
const LEASE_TTL: Duration = Duration::from_secs(30);
/// Several renewals in a row may fail before the lease runs out.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(5);
/// How often a repetition looks whether the attempt before it has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The requests that came with a key.
pub(crate) struct Repetitions {
    store: Arc<dyn Store>,
    secret: [u8; 32],
}

/// One attempt at a request.
pub(crate) struct Attempt<'a> {
    pub(crate) key: &'a Key,
    /// The id of the account that the key belongs to.
    pub(crate) account: &'a str,
    /// Whatever must be unchanged for the response to be shown again. No handler checks permissions then.
    pub(crate) credential: &'a str,
    /// The digest of all that makes it the same request.
    pub(crate) content: Digest,
    /// Whether the handler may run again after an attempt whose outcome is unknown.
    pub(crate) may_resume: bool,
}

/// What to do with an attempt.
pub(crate) enum Admission {
    Run(Box<Claim>),
    /// An earlier attempt has succeeded with this response.
    Replay(Answer),
}

/// How the handler ended.
pub(crate) enum Outcome {
    Done(Answer),
    Refused,
    /// The request may have taken effect, or may still do so.
    Unknown,
}

/// The right to run a request. If it is dropped unsettled, as in a crash, the outcome is unknown.
pub(crate) struct Claim {
    store: Arc<dyn Store>,
    lease: StoreKey,
    holder: Vec<u8>,
    record: StoreKey,
    request: Digest,
    locker: Locker,
    /// Whether an earlier attempt may have taken effect.
    pub(crate) is_resumed: bool,
}

#[derive(Serialize, Deserialize)]
struct Record {
    request: Digest,
    is_done: bool,
}

impl Repetitions {
    pub(crate) fn new(store: Arc<dyn Store>, secret: [u8; 32]) -> Self {
        Self { store, secret }
    }

    /// Waits until no other attempt with this key runs, and decides on this one. The request's own timeout bounds the wait.
    pub(crate) async fn admit(&self, attempt: Attempt<'_>) -> Result<Admission, Problem> {
        // Only the tag is stored, so nobody who reads the store can test guesses at a key or at a body.
        let parts: [&[u8]; 4] = [&self.secret, attempt.account.as_bytes(), b"\n", attempt.key.as_bytes()];
        let Digest(seed) = Digest::of_parts("voting/request-key/v1", &parts);
        let tag = format!("request:{}", Digest::of_parts("voting/request-tag/v1", &[&seed]));
        let owner = Digest::of_parts("voting/request-owner/v1", &[&seed, attempt.credential.as_bytes()]);
        let locker = Locker::new(self.store.as_ref(), &tag, owner).await?;
        let mut claim = Box::new(Claim {
            store: Arc::clone(&self.store),
            lease: StoreKey::new(&tag, KeyClass::Ephemeral, "lease")?,
            holder: random_bytes::<16>().map_err(Problem::internal)?.to_vec(),
            record: declared_key(&tag, RecordKind::RepeatedRequest.prefix())?,
            request: Digest::of_parts("voting/request/v1", &[&seed, &attempt.content.0]),
            locker,
            is_resumed: false,
        });
        claim.take_lease().await?;
        let Some(settled) = claim.begin(attempt.may_resume).await.transpose() else { return Ok(Admission::Run(claim)) };
        claim.release().await;
        settled.map(Admission::Replay)
    }
}

impl Claim {
    /// Keeps other attempts waiting for as long as it is polled.
    pub(crate) async fn hold(&self) -> Infallible {
        loop {
            sleep(RENEWAL_INTERVAL).await;
            if let Some(unchanged) = self.own_lease().await {
                // The next renewal makes up for a failure.
                drop(self.store.put(self.lease.clone(), self.holder.clone(), unchanged, Some(LEASE_TTL)).await);
            }
        }
    }

    /// Records the outcome, and lets the next attempt in. If the store fails, the outcome stays unknown.
    pub(crate) async fn settle(&self, outcome: Outcome) {
        let recorded = match outcome {
            Outcome::Done(answer) => {
                let kept = self.locker.put(self.store.as_ref(), &answer).await;
                self.write_record(true).await.and(kept)
            }
            // A refusal does not use up the key. But it says nothing about an earlier attempt.
            Outcome::Refused if !self.is_resumed => self.store.delete(self.record.clone(), Condition::Any).await,
            Outcome::Refused | Outcome::Unknown => Ok(()),
        };
        if let Err(error) = recorded {
            tracing::warn!(%error, "the outcome of a request with an idempotency key was not recorded");
        }
        self.release().await;
    }

    async fn take_lease(&self) -> Result<(), StoreError> {
        while !was_written(self.store.put(self.lease.clone(), self.holder.clone(), Condition::Absent, Some(LEASE_TTL)).await)? {
            jobs::pulse(); // a job may wait for as long as the first attempt takes
            sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }

    /// Returns the response of an earlier attempt, or `None` if the handler is to run.
    async fn begin(&mut self, may_resume: bool) -> Result<Option<Answer>, Problem> {
        let found = self.store.get(&self.record).await?;
        match found.map(|found| from_json::<Record>(&found.value)).transpose()? {
            None => self.write_record(false).await?,
            Some(record) if record.request != self.request => return Err(Code::IdempotencyKeyReused.into()),
            Some(record) if record.is_done => {
                let answer = self.locker.get(self.store.as_ref()).await?;
                return answer.map(Some).ok_or_else(|| Code::AlreadyDone.into());
            }
            Some(_) if may_resume => self.is_resumed = true,
            Some(_) => return Err(Code::MaybeDone.into()),
        }
        Ok(None)
    }

    async fn write_record(&self, is_done: bool) -> Result<(), StoreError> {
        let record = to_json(&Record { request: self.request, is_done })?;
        self.store.put(self.record.clone(), record, Condition::Any, Some(RECORD_TTL)).await
    }

    async fn release(&self) {
        if let Some(unchanged) = self.own_lease().await {
            drop(self.store.delete(self.lease.clone(), unchanged).await); // otherwise it expires
        }
    }

    /// Returns the condition under which the lease may be changed, unless it has run out or cannot be read.
    async fn own_lease(&self) -> Option<Condition> {
        let found = self.store.get(&self.lease).await.ok()??;
        (found.value == self.holder).then_some(Condition::Version(found.version))
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use poem::http::HeaderMap;
    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;
    use voting_gateway_base::kept_responses::forget_responses;

    use super::*;

    const LINK: &[u8] = b"https://vote.example.org/#a-secret-link";

    fn service() -> (Repetitions, Arc<ManualClock>) {
        let clock = Arc::new(ManualClock::default());
        (Repetitions::new(Arc::new(MemoryStore::new(clock.clone())), [7; 32]), clock)
    }

    async fn admit(service: &Repetitions, credential: &str, may_resume: bool) -> Result<Admission, Problem> {
        let mut headers = HeaderMap::new();
        headers.insert("idempotency-key", "k".parse().unwrap());
        let key = Key::of(&headers).unwrap().unwrap();
        service.admit(Attempt { key: &key, account: "ann", credential, content: Digest([1; 32]), may_resume }).await
    }

    async fn claim(service: &Repetitions) -> Box<Claim> {
        let Ok(Admission::Run(claim)) = admit(service, "session", true).await else { panic!("the request does not run") };
        claim
    }

    async fn is_refused(service: &Repetitions, credential: &str, code: Code) -> bool {
        admit(service, credential, false).await.is_err_and(|problem| problem.is(code))
    }

    #[tokio::test]
    async fn a_response_is_unreadable_in_the_store_and_ends_with_an_erasure_or_its_time() {
        for is_erased in [true, false] {
            let (service, clock) = service();
            let first = claim(&service).await;
            first.settle(Outcome::Done(Answer { status: 201, body: Bytes::from_static(LINK) })).await;
            let kept = service.store.list(first.lease.tag(), KeyClass::Ephemeral, "", None, 10).await.unwrap();
            assert!(matches!(&kept[..], [(_, found)] if !found.value.windows(LINK.len()).any(|part| part == LINK)));
            let again = admit(&service, "session", true).await;
            assert!(matches!(again, Ok(Admission::Replay(answer)) if answer.status == 201 && answer.body == LINK));
            assert!(is_refused(&service, "another session", Code::AlreadyDone).await);

            if is_erased {
                forget_responses(service.store.as_ref()).await.unwrap();
            } else {
                clock.advance(Duration::from_secs(16 * 60));
            }
            assert!(is_refused(&service, "session", Code::AlreadyDone).await);
            clock.advance(RECORD_TTL * 2);
            assert!(!claim(&service).await.is_resumed, "the key is forgotten");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn after_a_crash_a_request_is_resumed_or_in_doubt() {
        let (service, clock) = service();
        drop(claim(&service).await);
        assert!(tokio::time::timeout(LEASE_TTL, claim(&service)).await.is_err(), "the first attempt seems to run");
        clock.advance(LEASE_TTL * 2);
        assert!(is_refused(&service, "session", Code::MaybeDone).await);
        let second = claim(&service).await;
        assert!(second.is_resumed);
        second.settle(Outcome::Refused).await;
        assert!(claim(&service).await.is_resumed, "the first attempt is still in doubt");
    }
}
