//! Measures an organiser's everyday requests with 5,000 and with 50,000 members.
//!
//! Run `cargo run --release -p voting-gateway --example everyday_speed`.
//!
//! The server is embedded, with its store and ledgers on disk. An election is open and a meeting is in session, both with all members
//! on their roll, and a quarter of the members have passed the doors. Each request has the same request at the smaller size as its
//! baseline.

#![allow(clippy::print_stdout, clippy::unwrap_used, reason = "it prints figures, and ends where something is wrong")]

use std::fmt::Write as _;
use std::time::{Duration, Instant};

use futures_util::{StreamExt as _, stream};
use voting_api::{MemberDetails, RollSource};
use voting_client::office::{Meeting, MemberImport};
use voting_client::{Draft, MeetingDraft, Office, ProxyRules, Question};
use voting_gateway::Server;

/// The same as the program's.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const FEW: usize = 5_000;
const MANY: usize = 50_000;
/// How many times as long a request may take with the many.
const AIM: f64 = 2.0;
/// Requests of each kind. The median is printed, so the first one's cold caches do not count.
const RUNS: usize = 21;
/// One member in this many has arrived before the measurement.
const ATTENDING: usize = 4;
/// Check-ins that are under way at once while the hall fills. Those that wait together share an act on the ledger.
const DOORS: usize = 16;

/// The median time of one kind of request.
struct Figure {
    request: &'static str,
    time: Duration,
}

#[tokio::main]
async fn main() {
    let with_few = measure(FEW).await;
    let with_many = measure(MANY).await;
    println!("{:<18} {FEW:>8} members {MANY:>8} members {:>7} {:>5}", "request", "ratio", "aim");
    for (few, many) in with_few.iter().zip(&with_many) {
        let before = few.time.as_secs_f64() * 1e3;
        let after = many.time.as_secs_f64() * 1e3;
        println!("{:<18} {before:>13.2} ms {after:>13.2} ms {:>7.1} {AIM:>5.1}", few.request, after / before);
    }
}

async fn measure(members: usize) -> Vec<Figure> {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::builder().data(folder.path().join("data")).start().await.unwrap();
    let office = server.office();
    let meeting = prepare(&office, members).await;
    let list = office.members();
    let absent = |run: usize| label(members - 1 - run);

    let today = async |_: usize| drop(office.today().await.unwrap());
    let edit = async |run: usize| {
        let moved = details(run).with_postal("New Street 1, Example City");
        assert!(list.put(&label(run), &moved).await.unwrap().has_changed);
    };
    let add = async |run: usize| drop(list.add(&label(members + run), &details(members + run)).await.unwrap());
    let remove = async |run: usize| assert!(list.remove(&label(members + run)).await.unwrap());
    let check_in = async |run: usize| drop(meeting.check_in_full(&absent(run)).await.unwrap());
    let check_out = async |run: usize| drop(meeting.check_out_full(&absent(run)).await.unwrap());
    let figures = vec![
        median("Today", today).await,
        median("editing a member", edit).await,
        median("adding a member", add).await,
        median("removing a member", remove).await,
        median("a check-in", check_in).await,
        median("a check-out", check_out).await,
    ];
    server.shutdown().await.unwrap();
    figures
}

/// Imports the members, opens an election and a meeting for them, and fills the hall.
async fn prepare(office: &Office, members: usize) -> Meeting {
    let mut file = "Member no.;Name;E-mail;Section\r\n".to_owned();
    for number in 0..members {
        let _ = write!(file, "{};{};{};{}\r\n", label(number), name(number), address(number), section(number));
    }
    office.members().import(&MemberImport::new(file).group_by(["Section"])).await.unwrap();

    let election = office.create(Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Ben"]))).await.unwrap();
    election.fill_roll(&RollSource::members([])).await.unwrap();
    election.open().await.unwrap();

    let proxies = ProxyRules { most_held: 2, most_percent: None, is_either: false };
    let meeting = office.convene(MeetingDraft::new("Annual meeting").proxies(proxies)).await.unwrap();
    meeting.roll().fill_roll(&RollSource::members([])).await.unwrap();
    meeting.open_full().await.unwrap();
    let arrive = |number: usize| {
        let meeting = meeting.clone();
        async move { drop(meeting.check_in_full(&label(number)).await.unwrap()) }
    };
    stream::iter(0..members / ATTENDING).for_each_concurrent(DOORS, arrive).await;
    meeting
}

async fn median(request: &'static str, send: impl AsyncFn(usize)) -> Figure {
    let mut times = Vec::new();
    for run in 0..RUNS {
        let started = Instant::now();
        send(run).await;
        times.push(started.elapsed());
    }
    times.sort_unstable();
    Figure { request, time: times[RUNS / 2] }
}

fn details(number: usize) -> MemberDetails {
    MemberDetails::named(name(number)).with_email(address(number)).in_group("Section", section(number))
}

fn label(number: usize) -> String {
    (100_000 + number).to_string()
}

/// The names are not in the order of the numbers, so the members who are edited lie all over the list.
fn name(number: usize) -> String {
    format!("Jörg Müller {}", number * 7_919 % MANY)
}

fn address(number: usize) -> String {
    format!("member-{number}@example.org")
}

fn section(number: usize) -> String {
    format!("Section {}", number % 12)
}
