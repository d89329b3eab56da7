//! The conformance suite for [`LockManager`].

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;

use super::{HANG_TIMEOUT, Runtime, SHORT_DELAY, poll_once, task};
use crate::seams::lock::MAX_LOCK_NAME_BYTES;
use crate::seams::{FencingToken, Lease, LockError, LockManager};

/// Builds the lock managers under test.
#[async_trait]
pub trait LockBuilder: Runtime {
    /// Owns the backend's resources for the duration of a case.
    type Guard: Send + Sync;

    /// Builds a lock manager with all locks free.
    async fn build(&self) -> (Self::Guard, Arc<dyn LockManager>);
}

/// A lease that outlasts every case.
const LONG_LEASE: Duration = Duration::from_secs(600);
/// A lease short enough to let it expire.
const SHORT_LEASE: Duration = Duration::from_secs(2);

/// Runs every case.
pub async fn run_all<B: LockBuilder>(builder: &B) {
    a_free_lock_is_acquired_at_once(builder).await;
    a_held_lock_is_waited_for_as_long_as_asked(builder).await;
    a_release_wakes_a_waiter(builder).await;
    the_end_of_a_lease_frees_the_lock(builder).await;
    a_waiter_gets_the_lock_when_the_lease_ends(builder).await;
    renewing_prolongs_the_lease(builder).await;
    only_the_owner_releases_and_renews(builder).await;
    impossible_locks_are_refused(builder).await;
    locks_do_not_disturb_each_other(builder).await;
    no_update_is_lost_under_contention(builder).await;
    tokens_fence_off_who_overslept(builder).await;
    a_dropped_acquire_holds_nothing(builder).await;
}

async fn acquire(locks: &Arc<dyn LockManager>, name: &str, lease: Duration) -> Lease {
    locks.acquire(name, lease, HANG_TIMEOUT).await.expect("the lock becomes free")
}

async fn release(locks: &Arc<dyn LockManager>, lease: &Lease) {
    locks.release(lease).await.expect("the lease is held");
}

async fn is_held(locks: &Arc<dyn LockManager>, name: &str) -> bool {
    match locks.acquire(name, LONG_LEASE, Duration::ZERO).await {
        Ok(lease) => {
            release(locks, &lease).await;
            false
        }
        Err(LockError::Timeout { .. }) => true,
        Err(error) => panic!("{error}"),
    }
}

fn lost(name: &str) -> Result<(), LockError> {
    Err(LockError::Lost { name: name.to_owned() })
}

/// A free lock is acquired even with a zero timeout, with a higher token each time.
pub async fn a_free_lock_is_acquired_at_once<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let mut last = None;
    for _ in 0..20 {
        let lease = locks.acquire("a", LONG_LEASE, Duration::ZERO).await.expect("the lock is free");
        assert_eq!((lease.name.as_str(), lease.duration), ("a", LONG_LEASE));
        assert!(last < Some(lease.token), "token {} follows {last:?}", lease.token);
        last = Some(lease.token);
        release(&locks, &lease).await;
    }
}

/// Acquiring a held lock waits for the full timeout, and the error names the lock.
pub async fn a_held_lock_is_waited_for_as_long_as_asked<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let lease = acquire(&locks, "a", LONG_LEASE).await;
    for timeout in [Duration::ZERO, SHORT_DELAY] {
        match locks.acquire("a", LONG_LEASE, timeout).await {
            Err(LockError::Timeout { name, waited }) => {
                assert_eq!(name, "a");
                assert!(waited >= timeout, "waited {waited:?} of {timeout:?}");
            }
            other => panic!("the lock is held, but {other:?}"),
        }
    }
    release(&locks, &lease).await;
    assert!(!is_held(&locks, "a").await, "those who gave up stand in nobody's way");
}

/// A release wakes a waiter long before the lease or the timeout ends.
pub async fn a_release_wakes_a_waiter<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let held = acquire(&locks, "a", LONG_LEASE).await;
    let mut waiting = Box::pin(locks.acquire("a", LONG_LEASE, HANG_TIMEOUT));
    assert_eq!(poll_once(&mut waiting).await, None);
    builder.pass(SHORT_DELAY).await;
    assert_eq!(poll_once(&mut waiting).await, None);
    release(&locks, &held).await;
    let lease = waiting.await.expect("the lock was released");
    assert!(lease.token > held.token);
    assert!(is_held(&locks, "a").await);
}

/// A lock is held until its lease expires. The old holder can then neither renew nor release it.
pub async fn the_end_of_a_lease_frees_the_lock<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let overslept = acquire(&locks, "a", SHORT_LEASE).await;
    builder.pass(SHORT_LEASE / 2).await;
    assert!(is_held(&locks, "a").await);
    builder.pass(SHORT_LEASE / 2 + SHORT_DELAY).await;
    assert_eq!(locks.renew(&overslept).await, lost("a"), "the lease has ended, although nobody else took the lock");
    assert_eq!(locks.release(&overslept).await, lost("a"));
    let lease = locks.acquire("a", LONG_LEASE, Duration::ZERO).await.expect("the lease has ended");
    assert!(lease.token > overslept.token);
    assert_eq!(locks.renew(&overslept).await, lost("a"));
    assert_eq!(locks.release(&overslept).await, lost("a"));
    assert!(is_held(&locks, "a").await, "another's lock is not touched");
    locks.renew(&lease).await.expect("the new holder is not disturbed");
}

/// A waiter gets the lock soon after the lease expires, without a release.
pub async fn a_waiter_gets_the_lock_when_the_lease_ends<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let dead = acquire(&locks, "a", SHORT_LEASE).await;
    let mut waiting = Box::pin(locks.acquire("a", LONG_LEASE, HANG_TIMEOUT));
    assert_eq!(poll_once(&mut waiting).await, None);
    builder.pass(SHORT_LEASE).await;
    for _ in 0..20 {
        if let Some(acquired) = poll_once(&mut waiting).await {
            assert!(acquired.expect("the holder's lease has ended").token > dead.token);
            assert_eq!(locks.release(&dead).await, lost("a"));
            return;
        }
        builder.pass(SHORT_DELAY / 5).await;
    }
    panic!("the lease has ended, but the waiter still waits");
}

/// Each renewal restarts the lease's full duration.
pub async fn renewing_prolongs_the_lease<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let lease = acquire(&locks, "a", SHORT_LEASE).await;
    for _ in 0..3 {
        builder.pass(SHORT_LEASE * 3 / 5).await;
        locks.renew(&lease).await.expect("the lease has not ended");
        assert!(is_held(&locks, "a").await);
    }
    builder.pass(SHORT_LEASE + SHORT_DELAY).await;
    assert_eq!(locks.renew(&lease).await, lost("a"));
    assert!(!is_held(&locks, "a").await);
}

/// Only the current lease can renew or release a lock, and it can release it only once.
pub async fn only_the_owner_releases_and_renews<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let lease = acquire(&locks, "a", LONG_LEASE).await;
    let forged = Lease { owner: lease.owner ^ 1, ..lease.clone() };
    let unknown = Lease { name: "b".to_owned(), ..lease.clone() };
    for (other, name) in [(&forged, "a"), (&unknown, "b")] {
        assert_eq!(locks.release(other).await, lost(name));
        assert_eq!(locks.renew(other).await, lost(name));
    }
    assert!(is_held(&locks, "a").await);
    release(&locks, &lease).await;
    assert_eq!(locks.release(&lease).await, lost("a"));
    assert_eq!(locks.renew(&lease).await, lost("a"));
    assert!(!is_held(&locks, "a").await);
}

/// Empty names, overlong names and zero durations are refused. The longest valid name works.
pub async fn impossible_locks_are_refused<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    for (name, lease) in
        [(String::new(), LONG_LEASE), ("x".repeat(MAX_LOCK_NAME_BYTES + 1), LONG_LEASE), ("a".to_owned(), Duration::ZERO)]
    {
        let refused = locks.acquire(&name, lease, Duration::ZERO).await;
        assert!(matches!(refused, Err(LockError::Invalid(_))), "{refused:?}");
    }
    let longest = acquire(&locks, &"x".repeat(MAX_LOCK_NAME_BYTES), LONG_LEASE).await;
    release(&locks, &longest).await;
}

/// Locks with similar names are independent.
pub async fn locks_do_not_disturb_each_other<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    let names = ["a", "A", "aa", "a:a", "a/b"];
    let mut leases = Vec::new();
    for name in names {
        leases.push(locks.acquire(name, LONG_LEASE, Duration::ZERO).await.expect("this one is free"));
    }
    release(&locks, &leases[0]).await;
    assert!(!is_held(&locks, "a").await);
    for name in &names[1..] {
        assert!(is_held(&locks, name).await);
    }
}

/// A read-modify-write under the lock loses no update. Every task gets a turn, and all tokens are distinct.
pub async fn no_update_is_lost_under_contention<B: LockBuilder>(builder: &B) {
    const TASKS: u64 = 8;
    const EACH: u64 = 10;
    let (_guard, locks) = builder.build().await;
    let counter = Arc::new(AtomicU64::new(0));
    let tokens: Arc<Mutex<BTreeSet<FencingToken>>> = Arc::default();
    let tasks = (0..TASKS).map(|_| {
        let (locks, counter, tokens) = (Arc::clone(&locks), Arc::clone(&counter), Arc::clone(&tokens));
        task(async move {
            for _ in 0..EACH {
                let lease = acquire(&locks, "counter", LONG_LEASE).await;
                let read = counter.load(Ordering::SeqCst);
                for _ in 0..10 {
                    yield_now().await; // others run here, and would read the same
                }
                counter.store(read + 1, Ordering::SeqCst);
                assert!(tokens.lock().insert(lease.token), "a token was given twice");
                release(&locks, &lease).await;
            }
        })
    });
    builder.together(tasks.collect()).await;
    assert_eq!(counter.load(Ordering::SeqCst), TASKS * EACH);
    assert_eq!(tokens.lock().len() as u64, TASKS * EACH);
}

/// Lets the other tasks run.
async fn yield_now() {
    let mut yielded = false;
    std::future::poll_fn(|context| {
        if std::mem::replace(&mut yielded, true) {
            return std::task::Poll::Ready(());
        }
        context.waker().wake_by_ref();
        std::task::Poll::Pending
    })
    .await;
}

/// A holder that pauses beyond its lease has an outdated token, so the protected resource can reject its write.
pub async fn tokens_fence_off_who_overslept<B: LockBuilder>(builder: &B) {
    struct Fenced {
        value: u64,
        seen: Option<FencingToken>,
    }
    impl Fenced {
        fn write(&mut self, value: u64, token: FencingToken) -> bool {
            let accepted = self.seen <= Some(token);
            if accepted {
                *self = Self { value, seen: Some(token) };
            }
            accepted
        }
    }
    let (_guard, locks) = builder.build().await;
    let mut counter = Fenced { value: 0, seen: None };
    let sleeper = acquire(&locks, "counter", SHORT_LEASE).await;
    let read_by_sleeper = counter.value;
    builder.pass(SHORT_LEASE + SHORT_DELAY).await;
    for _ in 0..3 {
        let lease = acquire(&locks, "counter", LONG_LEASE).await;
        assert!(counter.write(counter.value + 1, lease.token));
        release(&locks, &lease).await;
    }
    assert!(!counter.write(read_by_sleeper + 1, sleeper.token), "the sleeper would have undone three updates");
    assert_eq!(counter.value, 3);
}

/// A cancelled `acquire` does not block later waiters. If it had already been granted, its lease expires.
pub async fn a_dropped_acquire_holds_nothing<B: LockBuilder>(builder: &B) {
    let (_guard, locks) = builder.build().await;
    for was_called in [false, true] {
        let held = acquire(&locks, "a", LONG_LEASE).await;
        let mut dropped = Box::pin(locks.acquire("a", SHORT_LEASE, HANG_TIMEOUT));
        let mut behind = Box::pin(locks.acquire("a", LONG_LEASE, HANG_TIMEOUT));
        assert_eq!(poll_once(&mut dropped).await, None);
        assert_eq!(poll_once(&mut behind).await, None);
        if was_called {
            release(&locks, &held).await;
            drop(dropped);
        } else {
            drop(dropped);
            release(&locks, &held).await;
        }
        let lease = behind.await.expect("nobody is before it any more");
        release(&locks, &lease).await;
    }
    assert!(!is_held(&locks, "a").await);
}
