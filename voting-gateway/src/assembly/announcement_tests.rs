//! The check of a draft says what announcing it does, on a real server.

use voting_client::{Draft, Question};
use voting_core::count::bylaws::{Bylaws, Labelled, Limit};
use voting_core::election::Charter;
use voting_core::ids::ElectionId;

use super::Server;

fn board() -> Draft {
    Draft::new("Board").question(Question::choose_any("Board", ["Ada", "Bob", "Cyd"]).seats(2))
}

/// Saves a change to a draft without the gateway's checks, as an earlier release might have.
async fn store(server: &Server, id: ElectionId, change: impl FnOnce(Charter) -> Charter) {
    let ledgers = &server.gateway().ledgers;
    let charter = change(ledgers.chains().election(id).unwrap().charter());
    ledgers.act_if(id, charter.into_act(), &|_| Ok(())).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_label_whose_rule_was_removed_is_named() {
    let server = Server::builder().start().await.unwrap();
    let election = server.office().create(board()).await.unwrap();
    let mut bylaws = Bylaws::default();
    bylaws.limits.push(Limit::at_least("gender", 1).only_for("woman"));
    bylaws.candidates.push(Labelled::new("Ada").with("gender", "woman"));
    let plain = server.gateway().ledgers.chains().election(election.id()).unwrap().charter();
    store(&server, election.id(), |charter| charter.with_bylaws(vec![bylaws])).await;
    assert!(election.check_announcement().await.unwrap().earlier_labels.is_empty());

    store(&server, election.id(), |_| plain).await;
    let lost = election.check_announcement().await.unwrap().earlier_labels;
    let lost: Vec<_> = lost.iter().map(|one| format!("{}: {}", one.label, one.names.join(", "))).collect();
    assert_eq!(lost, ["gender: Ada"]);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn the_check_changes_nothing_and_agrees_with_announcing() {
    let server = Server::builder().start().await.unwrap();
    let election = server.office().create(board()).await.unwrap();
    let acts = || server.gateway().ledgers.chains().election(election.id()).unwrap().acts().len();
    assert_eq!(election.check_announcement().await.unwrap().refusal.unwrap().code, "empty_roll");
    assert!(election.publish().await.unwrap_err().has_code("empty_roll"));

    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
    let before = acts();
    assert_eq!(election.check_announcement().await.unwrap().refusal, None);
    assert_eq!(acts(), before);
    election.publish().await.unwrap();
    assert!(election.check_announcement().await.unwrap_err().has_code("wrong_phase"));
    server.shutdown().await.unwrap();
}
