//! The alarm on a real server. The tests tell it the time and the disk's room.

use std::path::Path;

use async_trait::async_trait;
use parking_lot::Mutex;
use voting_api::PartnerName;
use voting_cluster::store::MemoryStore;
use voting_core::crypto::PublicKey;
use voting_core::ids::Digest;
use voting_core::seams::ManualClock;
use voting_core::time::Timestamp;
use voting_gateway_base::store::faulty::{Fault, FaultyStore};
use voting_gateway_base::troubles::{News, Report};
use voting_gateway_elections::partner::PairingRecord;

use super::*;
use crate::accounts::Role;
use crate::assembly::{Server, ServerBuilder};
use crate::backup::copy::{CopyPlan, RecoveryKey, open_place};
use crate::backup::schedule::{Plan, Schedule};
use crate::mail::{Letter, Post, PostError, Postman};
use crate::settings::CopySettings;

const MINUTE: u64 = 60;
const DAY: u64 = 24 * 60 * MINUTE;
const FULL: Option<Space> = Some(Space { free: 0, total: 10_000_000_000 });

#[derive(Default)]
struct Inbox {
    letters: Mutex<Vec<Letter>>,
    /// The address whose mail is deferred.
    greylisted: Mutex<&'static str>,
}

#[async_trait]
impl Postman for Inbox {
    async fn send(&self, letter: &Letter) -> Result<(), PostError> {
        if letter.address == *self.greylisted.lock() {
            return Err(PostError::Later("451 try later".to_owned()));
        }
        self.letters.lock().push(letter.clone());
        Ok(())
    }
}

/// A server with two administrators and an organiser.
struct Club {
    server: Server,
    inbox: Arc<Inbox>,
}

fn at(seconds: u64) -> Moment {
    Moment { monotonic: Duration::from_secs(seconds), date: Timestamp::from_millis(seconds * 1_000).unwrap() }
}

impl Club {
    async fn start(builder: ServerBuilder, language: &str) -> Self {
        let inbox = Arc::new(Inbox::default());
        let mut post = Post::new(Some("https://vote.example.org".to_owned()), Some(Arc::clone(&inbox) as _), 0);
        post.per_day = 100;
        let server = builder.post(post.in_language(language).unwrap()).start().await.unwrap();
        for (name, role) in [("ann", Role::Admin), ("ben", Role::Admin), ("cem", Role::Organiser)] {
            server.gateway().people.invite(&format!("{name}@example.org"), name, [role].into()).await.unwrap();
        }
        Self { server, inbox }
    }

    async fn alarm(&self, data: Option<&Path>, seconds: u64) -> Alarm {
        Alarm::new(self.server.gateway().clone(), data.map(Path::to_owned), at(seconds)).await
    }

    /// Lets the alarm look at each of these times, and returns the mails by their address.
    async fn mails(&self, alarm: &mut Alarm, space: Option<Space>, seconds: &[u64]) -> Vec<Letter> {
        for second in seconds {
            alarm.look(space, at(*second)).await;
        }
        let mut letters = std::mem::take(&mut *self.inbox.letters.lock());
        letters.sort_by(|a, b| a.address.cmp(&b.address));
        letters
    }
}

fn names(letters: &[Letter]) -> Vec<&str> {
    letters.iter().map(|letter| letter.name.as_str()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn administrators_hear_of_a_failing_copy_once_a_day() {
    let folder = tempfile::tempdir().unwrap();
    let (data, share, key) = (folder.path().join("data"), folder.path().join("share"), RecoveryKey::generate().unwrap());
    std::fs::create_dir(&share).unwrap();
    let place = open_place(&CopySettings::to(share.display().to_string()), &key).unwrap();
    let mut plan = CopyPlan::new(&data, place, key);
    plan.check_every = Duration::from_millis(100);
    let club = Club::start(Server::builder().data(&data).copy(plan), "en").await;
    std::fs::rename(&share, folder.path().join("away")).unwrap();
    club.server.gateway().people.invite("dan@example.org", "dan", [Role::Organiser].into()).await.unwrap();
    let noticed = async {
        while !club.server.gateway().troubles.current().contains_key(&Trouble::Copy) {
            sleep(Duration::from_millis(20)).await; // poll interval
        }
    };
    timeout(Duration::from_secs(50), noticed).await.expect("the server's own alarm sees the copy fail");

    let mut alarm = club.alarm(None, 0).await;
    assert!(club.mails(&mut alarm, None, &[0, 30]).await.is_empty());
    let first = club.mails(&mut alarm, None, &[MINUTE, 10 * MINUTE, DAY - 10 * MINUTE]).await;
    assert_eq!(names(&first), ["ann", "ben"]);
    assert_eq!(first[0].subject, "Your voting server cannot write its continuous copy");
    for words in ["would be lost", "voting doctor", "https://vote.example.org/app/admin"] {
        assert!(first[0].text.contains(words), "{words}: {}", first[0].text);
    }
    let reminders = club.mails(&mut alarm, None, &[DAY + MINUTE, DAY + 10 * MINUTE]).await;
    assert_eq!(names(&reminders), ["ann", "ben"]);
    assert!(reminders[0].subject.starts_with("Reminder: "), "{}", reminders[0].subject);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn administrators_hear_once_that_backups_fail_and_once_that_they_work() {
    let club = Club::start(Server::builder(), "en").await;
    let state = club.server.gateway();
    let outer = tempfile::tempdir().unwrap();
    let plan = Plan { folder: outer.path().join("backups"), every: Duration::from_secs(DAY), keep: 2 };
    std::fs::write(&plan.folder, "in the way").unwrap();
    let cause = Schedule::new(plan.clone()).run_if_due(state).await.unwrap().unwrap_err().to_string();
    let first = club.mails(&mut club.alarm(None, 0).await, None, &[0, MINUTE]).await;
    assert_eq!(names(&first), ["ann", "ben"]);
    assert_eq!(first[0].subject, "Your voting server cannot make backups");
    assert!(first[0].text.contains(&cause), "{}", first[0].text);

    let mut restarted = club.alarm(None, 2 * MINUTE).await;
    Schedule::new(plan.clone()).run_if_due(state).await.unwrap().unwrap_err();
    assert!(club.mails(&mut restarted, None, &[2 * MINUTE, 3 * MINUTE, 60 * MINUTE]).await.is_empty());

    std::fs::remove_file(&plan.folder).unwrap();
    Schedule::new(plan).run_if_due(state).await.unwrap().unwrap();
    let over = club.mails(&mut restarted, None, &[61 * MINUTE, 71 * MINUTE, 81 * MINUTE]).await;
    assert_eq!(names(&over), ["ann", "ben"]);
    assert_eq!(over[0].subject, "Resolved: Backups are no longer failing");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_next_gateway_on_duty_repeats_nothing_and_sends_what_is_owed() {
    let club = Club::start(Server::builder(), "de").await;
    let troubles = &club.server.gateway().troubles;
    troubles.set(Trouble::Certificate, Some("The authority does not answer.".to_owned()));
    *club.inbox.greylisted.lock() = "ben@example.org";
    let first = club.mails(&mut club.alarm(None, 0).await, None, &[0, MINUTE]).await;
    assert_eq!(names(&first), ["ann"]);
    assert!(first[0].subject.contains("Zertifikat") && first[0].text.contains("does not answer"), "{}", first[0].text);

    *club.inbox.greylisted.lock() = "";
    let mut next = club.alarm(None, 2 * MINUTE).await;
    assert_eq!(names(&club.mails(&mut next, None, &[2 * MINUTE, 3 * MINUTE, 9 * MINUTE]).await), ["ben"]);
    troubles.set(Trouble::Certificate, None);
    let over = club.mails(&mut next, None, &[10 * MINUTE, 20 * MINUTE, 30 * MINUTE]).await;
    assert_eq!(names(&over), ["ann", "ben"]);
    assert!(over[0].subject.starts_with("Behoben: "), "{}", over[0].subject);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_further_fault_of_redis_is_mailed_once_even_if_the_duty_changes() {
    let club = Club::start(Server::builder(), "en").await;
    let report = |causes: &[&str]| {
        let report = Report { detail: causes.join(" and "), causes: causes.iter().copied().map(str::to_owned).collect() };
        club.server.gateway().troubles.report(Trouble::Redis, Some(report));
    };
    report(&["policy"]);
    let mut alarm = club.alarm(None, 0).await;
    assert_eq!(names(&club.mails(&mut alarm, None, &[0, MINUTE]).await), ["ann", "ben"]);

    report(&["policy", "memory"]);
    assert!(club.mails(&mut alarm, None, &[10 * MINUTE]).await.is_empty(), "it may pass within a minute");
    let second = club.mails(&mut alarm, None, &[15 * MINUTE, 20 * MINUTE]).await;
    assert_eq!(names(&second), ["ann", "ben"]);
    assert!(second[0].text.contains("policy and memory") && !second[0].subject.starts_with("Reminder"), "{}", second[0].text);

    // A failover also ends the duty.
    report(&["policy", "offline"]);
    let mut next = club.alarm(None, 21 * MINUTE).await;
    assert_eq!(names(&club.mails(&mut next, None, &[21 * MINUTE, 22 * MINUTE]).await), ["ann", "ben"]);

    report(&["policy", "memory", "offline"]);
    let mut third = club.alarm(None, 30 * MINUTE).await;
    assert!(club.mails(&mut third, None, &[30 * MINUTE, 31 * MINUTE, 60 * MINUTE]).await.is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_disk_neither_prevents_the_mail_nor_repeats_it() {
    let store = FaultyStore::new(Arc::new(MemoryStore::new(Arc::new(ManualClock::default()))));
    let data = tempfile::tempdir().unwrap();
    let club = Club::start(Server::builder().store(Arc::clone(&store) as _), "en").await;
    let mut alarm = club.alarm(Some(data.path()), 0).await;
    let mut forgetful = club.alarm(Some(&data.path().join("missing")), 0).await;
    assert!(club.mails(&mut alarm, None, &[0]).await.is_empty() && club.mails(&mut forgetful, None, &[0]).await.is_empty());

    // On a full disk, even reading ends after a failed write.
    store.plan(Fault::Unreadable, "", 0);
    let sent = club.mails(&mut alarm, FULL, &[1]).await;
    assert_eq!(names(&sent), ["ann", "ben"]);
    assert!(sent[0].text.contains("Only 0 MB"), "{}", sent[0].text);
    // If not even the diary can be written, only a server that stays up sends the mail.
    assert!(club.mails(&mut forgetful, FULL, &[1, 2 * MINUTE]).await.is_empty());
    assert_eq!(names(&club.mails(&mut forgetful, FULL, &[6 * MINUTE, 12 * MINUTE, 18 * MINUTE]).await), ["ann", "ben"]);

    store.mend();
    let mut restarted = club.alarm(Some(data.path()), MINUTE).await;
    assert!(club.mails(&mut restarted, FULL, &[MINUTE, 10 * MINUTE]).await.is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partners_administrator_hears_once_that_it_is_away_and_once_that_it_is_back() {
    let club = Club::start(Server::builder(), "en").await;
    let (state, taken) = (club.server.gateway(), || std::mem::take(&mut *club.inbox.letters.lock()));
    let partner = PartnerName::new("Riverside", "https://vote.riverside.example");
    let pairing = PairingRecord {
        contact: Some("rita@riverside.example".to_owned()),
        is_confirmed: true,
        is_confirmed_there: true,
        ..PairingRecord::new("1".to_owned(), PublicKey([0; 32]), Digest::ZERO, partner, Timestamp::default())
    };
    state.partners.insert(&pairing).await.unwrap();
    let (away, nobody) = (BTreeMap::from([(pairing.id.clone(), pairing)]), BTreeMap::new());

    let mut first = PartnerAlarm::new(state.clone(), Duration::ZERO).await;
    first.tell(&away, at(0).monotonic).await.unwrap();
    let mut restarted = PartnerAlarm::new(state.clone(), Duration::ZERO).await;
    restarted.tell(&away, at(DAY).monotonic).await.unwrap();
    let gone = taken();
    assert_eq!(names(&gone), ["Riverside"]);
    assert_eq!(gone[0].address, "rita@riverside.example");
    assert!(gone[0].text.contains("https://vote.riverside.example/app/admin/partners"), "{}", gone[0].text);

    let _visit = state.partners.visit("1");
    restarted.tell(&nobody, at(DAY + 1).monotonic).await.unwrap();
    restarted.tell(&away, at(DAY + 30 * MINUTE).monotonic).await.unwrap();
    let back = taken();
    assert_eq!(names(&back), ["Riverside"], "the next absence comes too soon for a mail");
    assert!(back[0].subject.starts_with("Resolved: "), "{}", back[0].subject);

    let readers = state.mail.readers().await.unwrap();
    for trouble in [Trouble::Partner, Trouble::Guarding] {
        let bulletin = Bulletin { trouble, news: News::Begun, detail: "" };
        assert!(state.mail.send_bulletin(bulletin, &readers.accounts[0], &readers).await);
        let text = taken().remove(0).text;
        assert!(text.contains("“Partners”:\nhttps://vote.example.org/app/admin/partners"), "{text}");
    }
}
