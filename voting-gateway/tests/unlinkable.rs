//! What is public leads to no name and no choice: tests of the seal, and the order of keys and of paper marks.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use voting_api::PaperVoters;
use voting_client::error::VoteError;
use voting_client::office::Election;
use voting_client::voter::{Plan, SealTest};
use voting_client::{Choice, Draft, Error, Question};
use voting_core::bundle::{BundleItem, BundleReader};
use voting_core::codec::Canonical as _;
use voting_core::election::{CountMethodId, Precedence};
use voting_core::entry::{Act, Entry, MAX_CERTIFIED_PER_ENTRY, PaperStep};
use voting_gateway::Server;

use crate::support::{PATIENCE, key_of};

fn shed() -> Draft {
    Draft::new("Shed").question(Question::choose_one("Build it?", ["Yes", "No"]))
}

fn member(number: usize) -> String {
    format!("member{number:02}@example.org")
}

/// The entries in an election's bundle.
async fn entries(election: &Election) -> Vec<Entry> {
    let (mut download, mut bytes) = (election.export().await.unwrap(), Vec::new());
    while let Some(piece) = download.chunk().await.unwrap() {
        bytes.extend(piece);
    }
    let mut reader = BundleReader::open(bytes.as_slice()).unwrap();
    let items = std::iter::from_fn(|| reader.next_block().unwrap()).flat_map(|block| block.items);
    let own = items.filter_map(|item| if let BundleItem::Own(bytes) = item { Some(bytes) } else { None });
    own.map(|bytes| Entry::from_canonical(bytes.as_slice()).unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_test_of_the_seal_stays_off_the_ledger_and_a_second_device_checks_it() {
    let server = Server::builder().start().await.unwrap();
    let draft = shed().question(Question::new("Chair", CountMethodId::Schulze, ["Ada", "Bob", "Cyd"]));
    let election = server.office().create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol((0..3).map(member)).await.unwrap();
    election.open().await.unwrap();
    let booth = server.voter(&election.invitations().await.unwrap()[0]).await.unwrap().booth().await.unwrap();
    let wanted = booth.selections(&[Choice::one("No"), Choice::ranked(["Cyd", "Ada"])]).unwrap();
    let Plan::Sign(new) = booth.plan(Some(wanted.clone())).await.unwrap() else { panic!("no new ballot") };
    let mut marked = new.mark().await.unwrap();
    let (shown, before) = (marked.sealed_hash().unwrap(), entries(&election).await);

    let link = marked.open_seal().unwrap().to_string();
    assert_eq!(marked.test_seal().await.unwrap(), wanted);
    assert_eq!(entries(&election).await, before);
    let checked = server.client().check_seal(&link.parse().unwrap()).await.unwrap();
    assert_eq!((checked.code, checked.selections), (shown.code(), wanted));
    assert_ne!(marked.sign().unwrap().send().await.unwrap().hash(), shown);

    // A device that has sealed "No" claims "Yes". After the mark come the ranking's kind, its length and two options.
    let (page, test) = link.split_once('#').unwrap();
    let mut bytes = URL_SAFE_NO_PAD.decode(test).unwrap();
    let mark = bytes.len() - 11;
    assert_eq!(std::mem::take(&mut bytes[mark]), 1);
    let lie: SealTest = format!("{page}#{}", URL_SAFE_NO_PAD.encode(bytes)).parse().unwrap();
    assert!(matches!(server.client().check_seal(&lie).await, Err(Error::Vote(VoteError::OtherSeal { .. }))));
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neither_the_place_of_a_key_nor_its_batch_follows_the_list() {
    let server = Server::builder().start().await.unwrap();
    let election = server.office().create(shed()).await.unwrap().with_patience(PATIENCE);
    let keys: Vec<_> = (0..MAX_CERTIFIED_PER_ENTRY as u64 + 20).map(|at| (format!("{at:04}"), key_of(at).public())).collect();
    election.register_keys(&keys, drop).await.unwrap();
    election.publish().await.unwrap();

    let certified = |entry| if let Entry::Certify(signed) = entry { Some(signed.content.voters) } else { None };
    let batches: Vec<_> = entries(&election).await.into_iter().filter_map(certified).collect();
    assert_eq!(batches.iter().map(Vec::len).collect::<Vec<_>>(), [MAX_CERTIFIED_PER_ENTRY, 20]);
    assert!(batches.iter().all(|batch| batch.is_sorted_by_key(|voter| voter.pseudonym)));
    let is_from_the_end = |key| keys[MAX_CERTIFIED_PER_ENTRY..].iter().any(|(_, listed)| *listed == key);
    assert!(batches[1].iter().filter(|voter| is_from_the_end(voter.key)).count() < 5);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paper_marks_are_set_and_taken_back_in_the_order_of_the_pseudonyms() {
    let server = Server::builder().start().await.unwrap();
    let election = server.office().create(shed().paper(Precedence::OnlineWins)).await.unwrap().with_patience(PATIENCE);
    election.enrol((0..8).map(member)).await.unwrap();
    election.open().await.unwrap();
    let all = PaperVoters::with_labels((0..8).map(member));
    election.mark_paper(&all).await.unwrap();
    election.unmark_paper(&all).await.unwrap();

    let (mut marked, mut unmarked) = (Vec::new(), Vec::new());
    for entry in entries(&election).await {
        let Entry::Act(signed) = entry else { continue };
        match signed.content.act {
            Act::Paper(PaperStep::Mark { voters }) => marked.extend(voters.iter().map(|mark| mark.pseudonym)),
            Act::Paper(PaperStep::Unmark { voter }) => unmarked.push(voter),
            _ => {}
        }
    }
    assert!(marked.len() == 8 && marked.is_sorted() && marked == unmarked);
    server.shutdown().await.unwrap();
}
