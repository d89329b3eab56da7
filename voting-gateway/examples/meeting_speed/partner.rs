//! Measures what a partner adds to the time from the close of a secret vote to its result.
//!
//! Both servers run in this process with their data on disk, and the partner keeps its continuous copy in a folder. Only the
//! partner's requests are delayed. The two share this machine's cores and disk, so the difference also includes work that two
//! machines would do side by side. A vote without the delay tells that work from the time on the way.

use std::path::Path;
use std::time::Duration;

use futures_util::{StreamExt as _, stream};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};
use voting_client::office::Meeting;
use voting_client::{MeetingDraft, Voter};
use voting_cluster::deploy::CopySettings;
use voting_gateway::Server;
use voting_gateway::backup::copy::{CopyPlan, RecoveryKey, open_place};

use crate::kind::Kind;
use crate::{AT_ONCE, SETTLING_TIME, assemble, delay, median, time_closing};

const MEMBERS: usize = 500;
/// Votes of each kind. The median is printed.
const RUNS: usize = 5;
/// The distance between the two servers.
const ROUND_TRIP: Duration = Duration::from_millis(50);
/// The most round trips that a partner is meant to add.
const AIM: u32 = 6;
/// Far more than two servers need to get in touch, and the partner to make its first copy.
const PAIRING_TIMEOUT: Duration = Duration::from_secs(60);

pub(crate) async fn measure() {
    let folder = tempfile::tempdir().unwrap();
    let round_trip = watch::Sender::new(ROUND_TRIP);
    let (home, partner) = start_pair(folder.path(), round_trip.subscribe()).await;
    let alone = assemble(&home.office(), &home.client(), MeetingDraft::new("Alone"), MEMBERS).await;
    let guarded = assemble(&home.office(), &home.client(), MeetingDraft::new("Guarded").partner(), MEMBERS).await;
    println!("close to result: a secret vote of {MEMBERS} members, the partner {} ms away", ROUND_TRIP.as_millis());
    println!("vote        alone  partner next door  partner away  round trips more (aim: at most {AIM})  of them on the way");
    for (name, kind) in [("motion", Kind::Motion), ("ranking", Kind::Ranking)] {
        let mut runs = Vec::new();
        for _ in 0..RUNS {
            let without = hold_vote(&home, &alone, kind).await;
            round_trip.send_replace(Duration::ZERO);
            let near = hold_vote(&home, &guarded, kind).await;
            round_trip.send_replace(ROUND_TRIP);
            runs.push([without, near, hold_vote(&home, &guarded, kind).await]);
        }
        let [without, near, away] = [0, 1, 2].map(|figure| median(runs.iter().map(|run| run[figure])).as_secs_f64() * 1e3);
        let [more, on_the_way] = [without, near].map(|less| (away - less) / (ROUND_TRIP.as_secs_f64() * 1e3));
        println!("{name:<7}  {without:>5.0} ms  {near:>14.0} ms  {away:>9.0} ms  {more:>33.1}  {on_the_way:>18.1}");
    }
    partner.shutdown().await.unwrap();
    home.shutdown().await.unwrap();
}

/// Starts a server that can be reached only with a delay, and its partner. Returns once that could guard a meeting.
async fn start_pair(folder: &Path, round_trip: watch::Receiver<Duration>) -> (Server, Server) {
    let on_loopback = |name: &str| Server::builder().organisation(name).data(folder.join(name)).listen(([127, 0, 0, 1], 0));
    let proxy = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let home = on_loopback("Home").public_url(&format!("http://{}", proxy.local_addr().unwrap())).start().await.unwrap();
    tokio::spawn(delay::serve(proxy, home.address().unwrap(), round_trip));

    let (copy, key) = (folder.join("copy"), RecoveryKey::generate().unwrap());
    std::fs::create_dir(&copy).unwrap();
    let place = open_place(&CopySettings::to(copy.display().to_string()), &key).unwrap();
    let plan = CopyPlan::new(&folder.join("Partner"), place, key);
    let partner = on_loopback("Partner").private_partners(true).copy(plan).start().await.unwrap();

    let (office, theirs) = (home.office(), partner.office().client().partners());
    let ours = office.client().partners();
    let pairing = theirs.accept(ours.invite().await.unwrap().link).await.unwrap();
    theirs.confirm(&pairing.id).await.unwrap();
    ours.confirm(&pairing.id).await.unwrap();
    let ready = async {
        while !office.partner().await.unwrap().is_some_and(|partner| partner.is_present && partner.has_copy) {
            sleep(ROUND_TRIP).await;
        }
    };
    timeout(PAIRING_TIMEOUT, ready).await.expect("the partner is not connected, or its copy does not work");
    (home, partner)
}

/// Returns the time from closing to the projector.
async fn hold_vote(home: &Server, (meeting, members): &(Meeting, Vec<Voter>), kind: Kind) -> Duration {
    let vote = meeting.ask(kind.question()).await.unwrap();
    let cast = |(number, member): (usize, Voter)| async move {
        let voter = member.next_question().await.unwrap().unwrap();
        drop(voter.cast([kind.choice(number)]).await.unwrap());
    };
    stream::iter(members.iter().cloned().enumerate()).for_each_concurrent(AT_ONCE, cast).await;
    sleep(SETTLING_TIME).await; // the chair asks whether everybody has voted
    time_closing(&home.client(), meeting.id(), &vote).await
}
