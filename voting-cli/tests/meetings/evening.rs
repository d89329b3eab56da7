//! A whole evening through `voting-client`: twenty votes, while members come and go. The test keeps its own register, and every
//! result must equal its count. `VOTING_MEETING_MEMBERS` sets the size, a multiple of 20.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures_util::future::join_all;
use tokio::task::JoinSet;
use voting_client::api::{NewMeeting, ProxyRulesModel, QuorumRule, RunOffKeep};
use voting_client::audit::Extent;
use voting_client::meeting::MeetingChanges;
use voting_client::office::{Meeting, MeetingVote, Member, VoteDraft};
use voting_client::sign_in::SignIn;
use voting_client::{Choice, Client, Question, Voter};
use voting_core::ElectionId;
use voting_core::count::RequiredMajority;

use crate::support::PATIENCE;
use crate::support::network::Network;

/// The size in the ordinary suite. `make soak` has 300.
const MEMBERS: usize = 40;
const VOTES: usize = 20;
/// The vote that fills no seat, so that the next one is its run-off.
const ELECTION: usize = 15;
/// The vote during which the server is killed.
const KILLED: usize = 12;

/// What is chosen for each entitled member. `None` abstains.
type Answers = BTreeMap<usize, Option<&'static str>>;
/// The votes of each option that has any.
type Count = BTreeMap<String, u64>;

/// The meeting, and the register that the test keeps apart from it. A member's number ends in that of their group.
struct Hall {
    meeting: Meeting,
    members: Vec<Voter>,
    present: BTreeSet<usize>,
    holders: BTreeMap<usize, usize>,
}

fn label(member: usize) -> String {
    format!("m{member:04}@example.org")
}

fn name(member: usize) -> String {
    format!("Member {member:04}")
}

const fn weight(member: usize) -> u64 {
    1 + member as u64 % 3
}

impl Hall {
    async fn announce(url: &str, size: usize) -> Self {
        let admin = Client::new(url).unwrap();
        assert!(matches!(admin.sign_in("admin@example.com", "adminpass").await.unwrap(), SignIn::Done(_)));
        let new = NewMeeting {
            title: "Evening".to_owned(),
            quorum: Some(QuorumRule {
                of_members: Some("1/2".parse::<RequiredMajority>().unwrap().into()),
                ..QuorumRule::default()
            }),
            proxies: Some(ProxyRulesModel { most_held: 2, most_percent: None, either: None }),
            ..NewMeeting::default()
        };
        let meeting = admin.office().create_meeting(&new).await.unwrap();
        meeting.roll().enrol((0..size).map(|at| Member::new(label(at)).named(name(at)).weighing(weight(at)))).await.unwrap();
        meeting.announce().await.unwrap();
        let mut invitations = meeting.roll().invitations().await.unwrap();
        invitations.sort_by(|one, other| one.label.cmp(&other.label));
        let hall = Client::new(url).unwrap();
        hall.genesis().await.unwrap();
        let members = join_all(invitations.iter().map(|link| hall.with_link(link))).await.into_iter().map(Result::unwrap).collect();
        Self { meeting, members, present: BTreeSet::new(), holders: BTreeMap::new() }
    }

    fn groups(&self, groups: &[usize]) -> Vec<usize> {
        (0..self.members.len()).filter(|member| groups.contains(&(member % 10))).collect()
    }

    /// Groups 3 and 4 pass the door. The others use their phones.
    async fn pass(&mut self, groups: &[usize], is_arrival: bool) {
        let (moving, hall) = (self.groups(groups), &*self);
        join_all(moving.iter().map(|&member| async move {
            match (matches!(member % 10, 3 | 4), is_arrival) {
                (true, true) => drop(hall.meeting.check_in(&label(member)).await.unwrap()),
                (true, false) => drop(hall.meeting.check_out(&label(member)).await.unwrap()),
                (false, true) => assert!(hall.members[member].check_in().await.unwrap().present),
                (false, false) => assert!(!hall.members[member].check_out().await.unwrap().present),
            }
        }))
        .await;
        self.present.retain(|member| !moving.contains(member));
        self.present.extend(moving.into_iter().filter(|_| is_arrival));
    }

    /// Each member of a group names the one in another group, or revokes. Group 7 does so in writing.
    async fn grant(&mut self, group: usize, to: Option<usize>) {
        let hall = &*self;
        let grants: Vec<_> = self.groups(&[group]).into_iter().map(|member| (member, to.map(|to| member - group + to))).collect();
        join_all(grants.iter().map(|&(member, holder)| async move {
            let voter = &hall.members[member];
            match holder {
                _ if group == 7 => {
                    drop(hall.meeting.roll().record_proxy(&label(member), holder.map(label).as_deref()).await.unwrap())
                }
                Some(holder) => drop(voter.grant_proxy(&voter.find_holders(&name(holder)).await.unwrap()[0]).await.unwrap()),
                None => drop(voter.revoke_proxy().await.unwrap()),
            }
        }))
        .await;
        for (member, holder) in grants {
            self.holders.remove(&member);
            self.holders.extend(holder.map(|holder| (member, holder)));
        }
    }

    fn entitled(&self) -> impl Iterator<Item = usize> {
        let is_represented = |member| self.holders.get(&member).is_some_and(|holder| self.present.contains(holder));
        (0..self.members.len()).filter(move |member| self.present.contains(member) || is_represented(*member))
    }

    async fn before_vote(&mut self, number: usize) {
        match number {
            6 => self.grant(6, None).await,
            7 => self.grant(9, Some(3)).await,
            8 => self.pass(&[8], true).await,
            9 => {
                self.pass(&[0, 1, 3], false).await;
                assert!(!self.meeting.show().await.unwrap().quorum.met);
                let refused = self.meeting.ask(Question::motion("Without a quorum")).await.unwrap_err();
                assert!(refused.has_code("inquorate"), "{refused}");
                self.pass(&[1, 3], true).await;
            }
            13 => self.grant(7, None).await,
            14 => self.grant(0, Some(4)).await,
            18 => self.pass(&[8], false).await,
            _ => {}
        }
    }

    /// Closes a vote, and returns the result that the gateway reports.
    async fn close(&self, vote: &MeetingVote) -> Count {
        let (client, id) = (vote.election().client().clone(), vote.id().to_string());
        vote.close().await.unwrap();
        let (mut shown, since) = (self.meeting.show().await.unwrap(), Instant::now());
        while shown.votes.iter().any(|vote| vote.id == id && vote.phase != "published") {
            assert!(since.elapsed() < PATIENCE, "{shown:#?}");
            shown = client.meeting_after(&shown, MeetingChanges::Votes).await.unwrap();
        }
        let result = client.reported_result(vote.id()).await.unwrap();
        count(result.contests[0].options.iter().map(|option| (option.name.as_str(), option.votes)))
    }
}

fn count<'a>(votes: impl Iterator<Item = (&'a str, u64)>) -> Count {
    let mut count = Count::new();
    for (option, votes) in votes.filter(|(_, votes)| *votes > 0) {
        *count.entry(option.to_owned()).or_default() += votes;
    }
    count
}

fn answers(hall: &Hall, vote: usize) -> Answers {
    let answer = |place: usize, member: usize| match vote {
        ELECTION => Some(["Ada", "Bob", "Cyd", "Ada", "Bob", "Ada", "Bob", "Cyd", "Ada"][place % 9]),
        _ if vote == ELECTION + 1 => Some(["Ada", "Bob", "Bob"][place % 3]),
        _ => [Some("For"), Some("Against"), Some("For"), None, Some("Against")][(member / 10 + member * vote + place) % 5],
    };
    hall.entitled().enumerate().map(|(place, member)| (member, answer(place, member))).collect()
}

/// Repeats a call while the server is down.
async fn patiently<T, F: Future<Output = voting_client::Result<T>>>(call: impl Fn() -> F) -> T {
    let since = Instant::now();
    loop {
        match call().await {
            Err(error) if error.is_transient() && since.elapsed() < PATIENCE => {
                tokio::time::sleep(Duration::from_millis(100)).await; // poll interval
            }
            outcome => return outcome.unwrap(),
        }
    }
}

/// Waits for the next question, and casts every ballot that the member is offered. Returns the members whom they were for.
async fn attend(own: usize, member: Voter, answers: Arc<Answers>) -> (ElectionId, Vec<usize>) {
    let voter = patiently(|| member.next_question()).await.unwrap();
    let mut cast = Vec::new();
    for ballot in patiently(|| voter.ballots()).await {
        let whose = ballot.for_member.as_deref().map_or(own, |name| name.trim_start_matches("Member ").parse().unwrap());
        let choice = answers[&whose].map_or(Choice::Blank, Choice::one);
        patiently(|| ballot.voter.cast([choice.clone()])).await;
        assert_eq!(ballot.voter.wallet().ballots().unwrap().len(), 1, "no second ballot is signed");
        cast.push(whose);
    }
    (voter.election_id(), cast)
}

/// Lets the independent verifier replay the meeting. It recounts every vote, and refuses a result that differs.
async fn verify_in_python(auditor: &Client, meeting: ElectionId, held: &[(MeetingVote, Count, usize)]) {
    let (mut download, mut file) =
        (auditor.export(meeting, Extent::NewestBlock).await.unwrap(), tempfile::NamedTempFile::new().unwrap());
    while let Some(chunk) = download.chunk().await.unwrap() {
        file.write_all(&chunk).unwrap();
    }
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../voting-core/tests/peer/verify_bundle.py");
    let output = Command::new("python3").args(["-B", script]).arg(file.path()).output().expect("python3 runs");
    let said = String::from_utf8(output.stdout).unwrap();
    assert!(output.status.success(), "{said}");
    let turnouts: Vec<_> =
        said.lines().filter_map(|line| line.strip_suffix(" voted, the vote is published.")?.rsplit(": ").next()).collect();
    assert_eq!(turnouts, held.iter().map(|(.., entitled)| format!("{entitled} of {entitled}")).collect::<Vec<_>>());
}

#[tokio::test(flavor = "multi_thread")]
async fn every_result_of_a_long_meeting_equals_a_count_done_apart() {
    let size = std::env::var("VOTING_MEETING_MEMBERS").map_or(MEMBERS, |size| size.parse().unwrap());
    let (mut network, started) = (Network::durable(), Instant::now());
    let mut hall = Hall::announce(&network.url, size).await;
    for (group, holder) in [(6, 0), (7, 1), (8, 2)] {
        hall.grant(group, Some(holder)).await;
    }
    hall.meeting.open().await.unwrap();
    hall.pass(&[0, 1, 2, 3, 4], true).await;

    let mut held: Vec<(MeetingVote, Count, usize)> = Vec::new();
    for number in 0..VOTES {
        hall.before_vote(number).await;
        let answers = Arc::new(answers(&hall, number));
        let mut phones: JoinSet<_> =
            hall.present.iter().map(|&at| attend(at, hall.members[at].clone(), Arc::clone(&answers))).collect();
        let motion = VoteDraft::new(Question::motion(format!("Motion {number}")));
        let vote = match number {
            ELECTION => {
                hall.meeting
                    .ask(Question::choose_one("Chair", ["Ada", "Bob", "Cyd"]).required(RequiredMajority::SIMPLE).by_head())
                    .await
            }
            _ if number == ELECTION + 1 => held[ELECTION].0.repeat(RunOffKeep::TopTwo).await,
            _ if number % 2 == 0 => hall.meeting.ask(motion).await,
            _ => hall.meeting.ask(motion.by_name()).await,
        };
        let vote = vote.unwrap();
        if number == 4 {
            hall.pass(&[5], true).await;
            let late = hall.members[5].in_vote(vote.id()).cast([Choice::one("For")]).await.unwrap_err();
            assert!(late.has_code("not_entitled"), "{late}");
        }
        let mut cast = Vec::new();
        while let Some(phone) = phones.join_next().await {
            if number == KILLED && cast.is_empty() {
                network = tokio::task::block_in_place(|| network.kill_and_restart());
            }
            let (id, members) = phone.unwrap();
            assert_eq!(id, vote.id());
            cast.extend(members);
        }
        cast.sort_unstable();
        assert!(cast.iter().eq(answers.keys()), "vote {number}: {cast:?}");
        let weigh = |member| if number == ELECTION || number == ELECTION + 1 { 1 } else { weight(member) };
        let expected = count(answers.iter().filter_map(|(member, answer)| Some(((*answer)?, weigh(*member)))));
        assert_eq!(hall.close(&vote).await, expected, "vote {number}");
        if number == 1 {
            assert_eq!(vote.names().await.unwrap().iter().filter(|ballot| ballot.by_proxy).count(), size * 3 / 10);
        }
        held.push((vote, expected, cast.len()));
    }
    hall.meeting.close().await.unwrap();
    assert!(hall.members[1].next_question().await.unwrap().is_none());

    let auditor = Client::new(&network.url).unwrap();
    let verified = auditor.audit(hall.meeting.id()).await.unwrap();
    assert_eq!(verified.votes().len(), VOTES);
    for (replayed, (vote, expected, entitled)) in verified.votes().iter().zip(&held) {
        let options = &replayed.report().unwrap().contests[0].options;
        assert_eq!(&count(options.iter().map(|option| (option.name.as_str(), option.votes))), expected);
        assert_eq!((replayed.id(), replayed.roll_size(), replayed.voted()), (vote.id(), *entitled as u64, *entitled as u64));
    }
    assert_eq!(held[ELECTION + 1].0.election().result().await.unwrap().contests[0].options[0].name, "Bob");
    verify_in_python(&auditor, hall.meeting.id(), &held).await;
    println!("{size} members cast {} ballots in {:.1?}", held.iter().map(|(.., cast)| cast).sum::<usize>(), started.elapsed());
}
